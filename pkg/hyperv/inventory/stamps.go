package inventory

import (
	"maps"

	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/hyperv"
	"guestclustering.io/operator/pkg/hyperv/cmdlet"
)

// Stamps returns the part of ClusterState that reads the folders in the pools.
func Stamps(host string, pools []string) hostagent.Batch { return read(host, poolCalls(pools)...) }

// poolCalls has a call for each pool, so that a missing pool does not hide the others.
func poolCalls(pools []string) []hostagent.Call {
	var calls []hostagent.Call
	for i, pool := range pools {
		calls = append(calls, cmdlet.StampedFolders(poolCall(i), pool))
	}
	return calls
}

// HasSameStamps reports whether the answer to Stamps for the same pools has exactly these folders, each with the same stamp.
func HasSameStamps(folders []hyperv.Folder, pools []string, results hostagent.Results) bool {
	var now Cluster
	for i, pool := range pools {
		now.addPool(pool, results, poolCall(i), folderWithStampText)
	}
	return maps.Equal(stampsByPath(folders), stampsByPath(now.Folders))
}

func stampsByPath(folders []hyperv.Folder) map[string]string {
	stamps := map[string]string{}
	for _, f := range folders {
		stamps[f.Path] = f.StampText
	}
	return stamps
}
