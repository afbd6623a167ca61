package audit

import (
	"fmt"

	"guestclustering.io/operator/internal/backup"
	"guestclustering.io/operator/internal/discovery"
	"guestclustering.io/operator/internal/spelling"
	"guestclustering.io/operator/pkg/guest"
	"guestclustering.io/operator/pkg/hyperv"
)

const backUpInside = "Back up with an agent in the members."

func hostBackup(in *inspection) {
	in.isIrrelevant = len(in.Files) == 0
	if in.isIrrelevant || in.excludesHostBackup() {
		return
	}
	in.collectionsFolder()
	in.folderRights()
	in.versionsForBackup()
	in.serviceForBackup()
	in.clusterForBackup()
}

// excludesHostBackup finds the designs that no backup on the hosts supports. Nothing else matters then.
func (in *inspection) excludesHostBackup() bool {
	if files := those(in.Files, func(f discovery.File) bool { return !isSet(f) }); len(files) > 0 {
		in.find(Finding{
			Severity: Note, Found: "A backup on the hosts cannot include " + fileNames(files) + ": only VHD Sets support one.",
			Why: "It skips such a disk or fails, so the data may have no backup. These disks cannot grow while members run, either.",
			Fix: Fix{Advice: backUpInside + " Or, on hosts from Windows Server 2016 on, convert each disk with Convert-VHD while all members are off."},
		})
		return true
	}
	c := in.Cluster()
	volumes := those(in.Files, func(f discovery.File) bool { return c != nil && f.Resource != nil && c.IsShared(f.Resource.Name) })
	if len(volumes) > 0 {
		in.find(Finding{
			Severity: Note, Found: "The failover cluster has cluster shared volumes on " + fileNames(volumes) + ".",
			Why: "A backup on the hosts fails for such a guest cluster, usually with error 32770.", Fix: Fix{Advice: backUpInside},
		})
	}
	return len(volumes) > 0
}

func fileNames(files []discovery.File) string {
	return listed(each(files, func(f discovery.File) string { return hyperv.BaseName(f.Path) }))
}

func (in *inspection) collectionsFolder() {
	switch folder, known := need(in, in.details.hostCluster.collections, "ConfigStoreRootPath of the host cluster"); {
	case !known || folder.exists:
	case folder.path == "":
		in.find(Finding{
			Severity: Note, Found: "The host cluster has no folder for collections of VMs (ConfigStoreRootPath).",
			Why: "A backup on the hosts needs it for VMs with VHD Sets.",
			Fix: Fix{Advice: "If you back up on the hosts, choose a permanent folder on a cluster shared volume: you can set it only once.", Steps: []Step{in.inHostCluster(
				"$folder = Get-Item -LiteralPath (Read-Host 'An existing folder on a cluster shared volume')",
				"Get-ClusterResource -Name 'Virtual Machine Cluster WMI' | Set-ClusterParameter -Name ConfigStoreRootPath -Value $folder.FullName",
			)}},
		})
	default:
		in.find(Finding{
			Severity: Warning, Found: "The host cluster's folder for collections of VMs, " + folder.path + ", does not exist.",
			Why: "Every backup of VHD Sets on the hosts fails without it.",
			Fix: Fix{Advice: "Bring its volume back under this name. If only the folder is gone, create it again.", Steps: []Step{in.inHostCluster(
				ps("New-Item -ItemType Directory -Path %s", folder.path),
			)}},
		})
	}
}

// foldersOfSets returns the folders of the VHD Sets on which the VMs need rights.
func foldersOfSets(files []discovery.File) []string {
	var folders []string
	for _, f := range files {
		if folder := hyperv.DirName(f.Path); backup.NeedsRights(f.Path) && !spelling.ContainsFold(folders, folder) {
			folders = append(folders, folder)
		}
	}
	return folders
}

func (in *inspection) folderRights() {
	severity := Warning
	if folder := in.details.hostCluster.collections; folder.known && folder.value.path == "" {
		severity = Note // No one backs up VHD Sets on these hosts yet.
	}
	for _, folder := range foldersOfSets(in.Files) {
		sddl, known := need(in, in.details.clusters[in.Name].rights[hyperv.Key(folder)], "the rights of "+folder)
		found := those(in.members(), func(m discovery.Member) bool { return !backup.HasFullControl(sddl, m.VM.ID) })
		if !known || len(found) == 0 {
			continue
		}
		in.find(Finding{
			Severity: severity, Found: sentence(found, "lacks", "lack") + " full control of folder " + folder + ".",
			Why: "After a backup on the hosts, Hyper-V cannot merge the VHD Sets in it (event 19100), and their checkpoint files keep growing.",
			Fix: Fix{Advice: "If you back up on the hosts, grant it to each VM.", Steps: each(found, func(m discovery.Member) Step {
				return onHostOf(m, ps("icacls %s /grant %s", folder, `NT VIRTUAL MACHINE\`+m.VM.ID+":(OI)(CI)F"))
			})},
		})
	}
}

func (in *inspection) versionsForBackup() {
	if found := those(in.configured(hyperv.FactVersion), func(m discovery.Member) bool { return !hasVersion2016(m) }); len(found) > 0 {
		in.find(Finding{
			Severity: Note, Found: "The configuration version of " + names(found) + " is older than 6.2.",
			Why: "A backup of VHD Sets on the hosts needs that version, and so does PowerShell Direct.",
			Fix: Fix{
				Advice: "Raise the version, which needs the VM off. Older hosts can never run it again.", Interrupts: Failover,
				Steps: each(found, func(m discovery.Member) Step { return whileOff(m, "Update-VMVersion -VM $vm") }),
			},
		})
	}
	if found := those(in.members(), func(m discovery.Member) bool { return backup.IsOldWindows(m.Build) }); len(found) > 0 {
		in.find(Finding{
			Severity: Note, Found: sentence(found, "runs", "run") + " a Windows older than Windows Server 2016.",
			Why: "Microsoft does not support backups of VHD Sets on the hosts with it.", Fix: Fix{Advice: backUpInside},
		})
	}
}

func (in *inspection) clusterForBackup() {
	if found := those(in.answering(), func(m discovery.Member) bool { return m.Windows.ClusterService != guest.ServiceRunning }); len(found) > 0 {
		in.find(Finding{
			Severity: Note, Found: "The cluster service does not seem to run in " + names(found) + ".",
			Why: "A backup on the hosts asks it in every member, and otherwise fails, usually with error 32768.",
			Fix: Fix{Advice: "Start it.", Steps: each(found, startClusterService)},
		})
	}
	if in.cluster(guest.TopicStates) == nil {
		return
	}
	for _, f := range in.Files {
		switch {
		case f.Resource == nil:
			in.unknown("%s was not found among the disks of the failover cluster", in.FileName(f))
		case f.Resource.State != "Online":
			in.find(Finding{
				Severity: Warning, Found: fmt.Sprintf("Disk %s (%s) is not online in the failover cluster.", f.Resource.Name, in.FileName(f)),
				Why: "A backup on the hosts needs one owner for each VHD Set, and otherwise fails, usually with error 32775.",
				Fix: Fix{Advice: "Bring it online, unless someone stopped it on purpose.", Steps: []Step{startResource(in.Cluster(), *f.Resource)}},
			})
		}
	}
}
