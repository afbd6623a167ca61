package hypervsim

import (
	"regexp"
	"slices"
	"strings"

	"guestclustering.io/operator/pkg/hyperv"
)

// grantStampedFolderAccess answers Grant-StampedFolderAccess.
func grantStampedFolderAccess(c *call) error {
	path := c.text("Path")
	if f := c.w.folderAt(c.host, path); f == nil || f.files[hyperv.StampFile] == nil {
		return refused("PermissionDenied", path, "%s has no stamp of the operator.", path)
	}
	if code := c.grantFolder(path, c.text("VMId")); code != 0 {
		return refused("PermissionDenied", path, `Backups on the hosts fail until you give NT VIRTUAL MACHINE\%s full control of %s: icacls ended with %d.`,
			c.text("VMId"), path, code)
	}
	return nil
}

// fullControl is the only command line of icacls that hosts simulate.
var fullControl = regexp.MustCompile(`^"([^"]+)" /grant "NT VIRTUAL MACHINE\\([^":]+):\(OI\)\(CI\)F"$`)

// startIcacls answers Start-Process on a host, as with -Wait and -PassThru.
func startIcacls(c *call) error {
	program, arguments := c.text("FilePath"), fullControl.FindStringSubmatch(strings.Join(c.texts("ArgumentList"), " "))
	if !strings.HasSuffix(strings.ToLower(program), `\icacls.exe`) || arguments == nil {
		return refuse("NotImplemented", hresultUnsupported, "NotImplemented", program, "The simulator runs only icacls, to give a VM full control of a folder.")
	}
	c.emit(record{"exitcode": c.grantFolder(arguments[1], arguments[2])})
	return nil
}

// The exit codes of icacls are Windows error codes.
const (
	exitFileNotFound   = 2
	exitUnknownAccount = 1332
)

// grantFolder gives a VM full control of a folder, and returns the exit code of icacls. Only the VM's host knows its account.
func (c *call) grantFolder(path, vmID string) int64 {
	f, m := c.w.folderAt(c.host, path), c.w.machineByID(vmID)
	switch {
	case !c.host.has(m):
		return exitUnknownAccount
	case f == nil:
		return exitFileNotFound
	case !slices.Contains(f.granted, m.id):
		f.granted = append(f.granted, m.id)
		c.did("gave VM " + m.name + " full control of " + f.path)
	}
	return 0
}
