package hostpool

import "guestclustering.io/operator/pkg/hyperv"

// folderIndex finds the stamped folders that a VM or file concerns.
type folderIndex struct {
	// byKey has the folders by the Key of their paths.
	byKey map[string]*hyperv.Folder
	// naming has the keys of the folders whose stamps name a VM or file, by the Key of its ID or path.
	naming map[string][]string
}

func indexFolders(s *hyperv.Snapshot) folderIndex {
	x := folderIndex{byKey: make(map[string]*hyperv.Folder, len(s.Folders)), naming: map[string][]string{}}
	for i := range s.Folders {
		f := &s.Folders[i]
		key := hyperv.Key(f.Path)
		x.byKey[key] = f
		if named := namedBy(f); named != "" {
			x.naming[named] = append(x.naming[named], key)
		}
	}
	return x
}

// namedBy returns the Key of the VM or file that the stamp of a folder names, or "".
func namedBy(f *hyperv.Folder) string { return hyperv.Key(f.Stamp.VM + f.Stamp.File) }

// of returns the keys of the folders that name a VM or file, by its ID or path, or else the key of the folder that contains its location.
func (x folderIndex) of(idOrPath, location string) []string {
	if keys := x.naming[hyperv.Key(idOrPath)]; keys != nil {
		return keys
	}
	for key := hyperv.Key(location); key != ""; key = hyperv.DirName(key) {
		if _, ok := x.byKey[key]; ok {
			return []string{key}
		}
	}
	return nil
}
