package session

import (
	"crypto/sha256"
	"embed"
	"encoding/hex"
	"io/fs"
	"strings"
	"sync"
)

//go:embed executor
var scripts embed.FS

var (
	// Functions is the PowerShell text of the named functions, first those for hosts, then those for guests, and of what they share. Calls use
	// them like cmdlets for tasks that no single cmdlet does. Calls are checked against their param blocks, which have one parameter per line.
	Functions = joined("host/*.ps1", "guest/*.ps1", "shared/*.ps1")
	// Executor is the text that runs on a host. It begins with what an administrator reads first: what a request can run. It needs Windows
	// PowerShell 5.1.
	Executor = joined("executor.ps1") + "\n" + Functions + "\n" + joined("transport/*.ps1", "start.ps1")
	// ExecutorHash is the SHA-256 of Executor in hexadecimal digits. The hello of a host must have the same.
	ExecutorHash = hashOf(Executor)
)

// packedExecutor returns Executor as it is sent at the start of every session.
var packedExecutor = sync.OnceValues(func() ([]byte, error) { return PackText([]byte(Executor)) })

// joined returns the scripts that match the patterns, as one text.
func joined(patterns ...string) string {
	var texts []string
	for _, pattern := range patterns {
		names, _ := fs.Glob(scripts, "executor/"+pattern) // only a malformed pattern fails
		for _, name := range names {
			text, _ := scripts.ReadFile(name) // embedded files are always readable
			texts = append(texts, string(text))
		}
	}
	return strings.Join(texts, "\n")
}

func hashOf(text string) string {
	sum := sha256.Sum256([]byte(text))
	return hex.EncodeToString(sum[:])
}
