package main

import (
	"io/fs"
	"os"
	"runtime/debug"
	"strconv"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"guestclustering.io/operator/internal/difference"
)

// heapGrowth is by how many percent the heap grows between two collections. Most garbage is the answers of one poll, and Go's default of 100
// would let a large fleet take a third more memory.
const heapGrowth = 50

// limitMemory makes Go collect garbage more often, and again more often before the container reaches its memory limit, unless GOGC or
// GOMEMLIMIT is set. A fifth of the limit stays for what Go does not count, such as the program itself.
func limitMemory() {
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(heapGrowth)
	}
	if limit, ok := containerLimit(os.DirFS("/sys/fs/cgroup")); ok && os.Getenv("GOMEMLIMIT") == "" {
		debug.SetMemoryLimit(limit - limit/5)
	}
}

// containerLimit returns the container's memory limit in bytes, from version 2 or 1 of control groups. Without a limit, version 2 has the
// word max, and version 1 a number that no process reaches.
func containerLimit(cgroup fs.FS) (int64, bool) {
	for _, name := range []string{"memory.max", "memory/memory.limit_in_bytes"} {
		if text, err := fs.ReadFile(cgroup, name); err == nil {
			limit, err := strconv.ParseInt(strings.TrimSpace(string(text)), 10, 64)
			return limit, err == nil && limit > 0
		}
	}
	return 0, false
}

// dropManagedFields removes from an object, before the cache stores it, the managed fields that no controller reads.
func dropManagedFields(in any) (any, error) {
	if obj, ok := in.(client.Object); ok && obj.GetManagedFields() != nil {
		obj.SetManagedFields(difference.ApprovalsFromGit(obj))
	}
	return in, nil
}
