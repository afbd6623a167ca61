package inventory

import (
	"encoding/json"
	"errors"
	"slices"
	"strings"

	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/hyperv"
)

// addPool adds the stamped folders of a pool, and what cannot be read there. A missing pool is neither seen nor unread.
func (c *Cluster) addPool(pool string, results hostagent.Results, id string, folder func(hostagent.Object) hyperv.Folder) {
	r := results.ByID(id)
	if isMissing(pool, r) {
		return
	}
	unread, listed := unreadFolders(pool, r)
	if listed {
		c.PoolsSeen = append(c.PoolsSeen, pool)
	} else {
		unread[pool] = results.Need(id)
	}
	for path, err := range unread {
		c.noteUnread(path, err)
	}
	// An error that names no folder may concern any of them.
	if slices.ContainsFunc(r.Errors, func(e hostagent.CallError) bool { return e.Property == "" && folderOfError(pool, e) == "" }) {
		return
	}
	for i, o := range r.Values {
		if r.Unreadable(i) == nil && unread[o.Text("Path")] == nil {
			c.Folders = append(c.Folders, folder(o))
		}
	}
}

func isMissing(pool string, r hostagent.Result) bool {
	return len(r.Errors) == 1 && len(r.Values) == 0 && errors.Is(r.Err(), hostagent.NotFound) && folderOfError(pool, r.Errors[0]) == ""
}

func (c *Cluster) noteUnread(path string, err error) {
	if c.UnreadFolders == nil {
		c.UnreadFolders = map[string]error{}
	}
	c.UnreadFolders[path] = err
}

// unreadFolders returns the folders that the errors of a call name, and whether the call has listed all others.
func unreadFolders(pool string, r hostagent.Result) (unread map[string]error, listed bool) {
	unread, listed = map[string]error{}, r.State == hostagent.Done || r.State == hostagent.Failed && len(r.Errors) > 0
	for i, e := range r.Errors {
		path := folderOfError(pool, e)
		if e.Property != "" && e.Index < len(r.Values) {
			path = r.Values[e.Index].Text("Path")
		}
		if path != "" && unread[path] == nil {
			unread[path] = &r.Errors[i]
		}
		listed = listed && path != "" && goesOn(e)
	}
	return unread, listed
}

// goesOn reports whether Get-StampedFolder continues with the next folder after an error. Executors of earlier versions pass on the error
// of Get-ChildItem.
func goesOn(e hostagent.CallError) bool {
	id, _, _ := strings.Cut(e.FullyQualifiedErrorID, ",")
	return e.Property != "" || id == "FolderUnreadable" || id == "DirUnauthorizedAccessError"
}

// folderOfError returns the folder directly below a pool that an error is about, or "".
func folderOfError(pool string, e hostagent.CallError) string {
	for path := e.Target; hyperv.Within(pool, path); path = hyperv.DirName(path) {
		if hyperv.SamePath(hyperv.DirName(path), pool) {
			return path
		}
	}
	return ""
}

func folderWithStampText(o hostagent.Object) hyperv.Folder {
	return hyperv.Folder{Path: o.Text("Path"), StampText: o.Text("Stamp")}
}

func wholeFolder(o hostagent.Object) hyperv.Folder {
	f := folderWithStampText(o)
	if stamp, err := hyperv.ParseStamp(f.StampText); err == nil {
		f.Stamp, f.Readable = stamp, true
	}
	for _, file := range o.Objects("Files") {
		f.Files = append(f.Files, hyperv.File{Name: file.Text("Name"), Length: file.Int("Length")})
	}
	f.Folders = o.Texts("Folders")
	for _, text := range o.Texts("Work") {
		var w hyperv.Work
		// The next poll reads a work file that is being written now.
		if json.Unmarshal([]byte(text), &w) == nil {
			f.Work = append(f.Work, w)
		}
	}
	return f
}
