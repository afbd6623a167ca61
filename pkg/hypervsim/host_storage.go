package hypervsim

import (
	"maps"
	"regexp"
	"slices"
	"strings"
)

// storageObject is an object of Windows storage management on a host: a disk or a partition.
type storageObject struct {
	record
	class string
	mount *mount
}

func (o storageObject) identity() any {
	return [...]any{o.class, o.mount, o.record["number"], o.record["partitionnumber"]}
}
func (o storageObject) names() []string { return slices.Sorted(maps.Keys(o.record)) }

// The simulated classes of storage management on hosts, and the values that are used ("MSFT_Disk class",
// "MSFT_Partition class").
const (
	diskClass      = "MSFT_Disk"
	partitionClass = "MSFT_Partition"

	busSAS        = int64(10)
	busFileBacked = int64(15)

	systemPartition   = "{c12a7328-f81f-11d2-ba4b-00a0c93ec93b}"
	reservedPartition = "{e3c9e316-0b5c-4db8-817d-f92df00215ae}"
	dataPartition     = "{ebd0a0a2-b9e5-4433-87c0-68b6b72699c7}"

	notSupported     = int64(1)
	invalidParameter = int64(5)
	accessPathInUse  = int64(42002)
	hiddenPartition  = int64(42004)
)

// layout has the partitions that Windows Setup creates on a disk ("UEFI/GPT-based hard drive partitions").
var layout = []string{systemPartition, reservedPartition, dataPartition}

// disks returns a host's own disk, the disks that it has mounted and, without a number, those that other nodes have mounted.
func (h *host) disks() []storageObject {
	own := record{"number": int64(0), "bustype": busSAS, "location": "PCI Slot 1 : Adapter 0 : Port 0", "isoffline": false}
	out := []storageObject{{class: diskClass, record: own}}
	for _, m := range h.mounts {
		r := record{
			"number": m.number, "bustype": busFileBacked, "location": m.file.path, "guid": m.file.disk.partitions.GUID,
			"isoffline": m.offline, "isreadonly": m.readOnly,
		}
		out = append(out, storageObject{class: diskClass, mount: m, record: r})
	}
	if !h.world.facts.Holds("vhd-foreign-mounts") {
		return out
	}
	for _, other := range h.world.hosts {
		for _, m := range other.mounts {
			if other != h && h.world.volumeOf(m.file.path) != nil {
				r := record{"number": nil, "bustype": busFileBacked, "location": m.file.path, "isoffline": false}
				out = append(out, storageObject{class: diskClass, mount: m, record: r})
			}
		}
	}
	return out
}

// partitions returns the partitions of mounted disks with Windows. Those of other disks are not simulated.
func (h *host) partitions() []storageObject {
	var out []storageObject
	for _, m := range h.mounts {
		if m.file.disk.windows == 0 {
			continue
		}
		for i, kind := range layout {
			r := record{"disknumber": m.number, "partitionnumber": int64(i + 1), "gpttype": kind, "mbrtype": nil, "driveletter": nil}
			if kind == dataPartition && m.letter != "" {
				r["driveletter"] = m.letter[:1]
			}
			out = append(out, storageObject{class: partitionClass, mount: m, record: r})
		}
	}
	return out
}

// numberFilter is the only supported kind of filter.
var numberFilter = regexp.MustCompile(`^(\w+) = (\d+)$`)

// storageManagement answers Get-CimInstance for objects of storage management.
func (c *call) storageManagement(objects []storageObject) error {
	filter := numberFilter.FindStringSubmatch(c.text("Filter"))
	if c.has("Filter") && filter == nil {
		return refuse("InvalidArgument", "0x80041017", "HRESULT 0x80041017", c.text("Filter"), "Invalid query.")
	}
	for _, o := range objects {
		if filter == nil || asText(o.property(strings.ToLower(filter[1]))) == filter[2] {
			c.emit(o)
		}
	}
	return nil
}

// storageMethods are the methods that named functions call, by class and name in lower case. Like those of Windows, they return errors as
// numbers.
var storageMethods = map[string]func(*call, storageObject) int64{
	"msft_disk.online": (*call).online, "msft_disk.setattributes": (*call).setAttributes, "msft_partition.addaccesspath": (*call).addAccessPath,
}

// invokeCIMMethod answers Invoke-CimMethod.
func invokeCIMMethod(c *call) error {
	name := c.text("MethodName")
	o, _ := c.args["inputobject"].(storageObject)
	method, known := storageMethods[strings.ToLower(o.class+"."+name)]
	switch {
	case !known:
		return refuse("MetadataError", "0x80041055", "HRESULT 0x80041055", name, "The simulator does not support method %q.", name)
	case !slices.Contains(c.host.mounts, o.mount):
		c.emit(record{"returnvalue": invalidParameter})
	default:
		c.emit(record{"returnvalue": method(c, o)})
	}
	return nil
}

// methodFlag returns a Boolean argument of a method, and whether the call has it.
func (c *call) methodFlag(name string) (value, given bool) {
	arguments, _ := c.args["arguments"].(map[string]any)
	value, given = arguments[name].(bool)
	return value, given
}

// online is the method of MSFT_Disk ("Online method of the MSFT_Disk class").
func (c *call) online(o storageObject) int64 {
	o.mount.bringOnline()
	c.did("brought " + o.mount.file.path + " online")
	return 0
}

// setAttributes is the method of MSFT_Disk. Only IsReadOnly is simulated ("SetAttributes method of the MSFT_Disk class").
func (c *call) setAttributes(o storageObject) int64 {
	readOnly, given := c.methodFlag("IsReadOnly")
	if !given {
		return invalidParameter
	}
	o.mount.readOnly = readOnly
	c.did("changed the attributes of " + o.mount.file.path)
	return 0
}

// addAccessPath is the method of MSFT_Partition. It assigns the next free drive letter ("AddAccessPath method of the
// MSFT_Partition class").
func (c *call) addAccessPath(o storageObject) int64 {
	wantsLetter, _ := c.methodFlag("AssignDriveLetter")
	switch {
	case !wantsLetter:
		return invalidParameter
	case o.record["gpttype"] != dataPartition:
		return hiddenPartition
	case o.mount.letter != "":
		return accessPathInUse
	case o.mount.offline, o.mount.duplicate:
		return notSupported
	}
	o.mount.giveLetter()
	c.did("assigned drive " + o.mount.letter + " to " + o.mount.file.path)
	return 0
}
