package inventory

import (
	"cmp"
	"errors"
	"fmt"
	"net/netip"
	"strings"

	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/hyperv"
	"guestclustering.io/operator/pkg/hyperv/cmdlet"
)

// HostState returns a batch that reads a host and the cheap properties of everything on it. It also checks which of the files exist.
func HostState(host string, files []string) hostagent.Batch {
	calls := []hostagent.Call{
		cmdlet.OperatingSystem("os"), cmdlet.Host("host"), cmdlet.Switches("switches"), cmdlet.Machines("machines"), cmdlet.Adapters("adapters"),
	}
	if len(files) > 0 {
		calls = append(calls, cmdlet.Files("files", files...))
	}
	return read(host, calls...)
}

// DecodeHostState decodes the answer to HostState. The State of the host stays empty, because only the host cluster knows it.
func DecodeHostState(name string, results hostagent.Results) (hyperv.Host, error) {
	if err := complete(results); err != nil {
		return hyperv.Host{}, fmt.Errorf("reading host %s: %w", name, err)
	}
	h := hyperv.Host{Name: name, Answered: true}
	for _, o := range results.ByID("os").Values {
		h.Build = int(parseInt(o.Text("BuildNumber")))
		h.MemoryBytes = o.Int("TotalVisibleMemorySize") << 10
		h.FreeMemoryBytes = o.Int("FreePhysicalMemory") << 10
		booted, err := o.Time("LastBootUpTime")
		if err != nil {
			return hyperv.Host{}, fmt.Errorf("reading host %s: %w", name, err)
		}
		h.BootTime = booted
	}
	for _, o := range results.ByID("host").Values {
		pool, err := hyperv.ParseMACRange(o.Text("MacAddressMinimum"), o.Text("MacAddressMaximum"))
		if err != nil {
			return hyperv.Host{}, fmt.Errorf("reading host %s: %w: %w", name, hostagent.Protocol, err)
		}
		h.MACPool = pool
		h.Processors = o.Int("LogicalProcessorCount")
		h.SupportedVersions = o.Texts("SupportedVmVersions")
	}
	for _, o := range results.ByID("switches").Values {
		h.Switches = append(h.Switches, o.Text("Name"))
	}
	for _, o := range results.ByID("files").Values {
		h.Files = append(h.Files, hyperv.File{Name: o.Text("FullName"), Length: o.Int("Length")})
	}
	addMachines(&h, results)
	return h, nil
}

// complete returns an error if an answer is not complete. A single VM with a broken registration is enough to make Get-VM fail on a host.
func complete(results hostagent.Results) error {
	if err := results.Need("os", "host", "switches"); err != nil {
		return err
	}
	if err := results.Need("machines"); errors.Is(err, hostagent.Forbidden) {
		return err
	} else if err != nil {
		return fmt.Errorf("Get-VM fails on this host, perhaps because the registration of one VM is broken; find that VM in the host's event log Microsoft-Windows-Hyper-V-VMMS-Admin, and repair or remove it: %w", err)
	}
	if err := results.Need("adapters"); err != nil {
		return err
	}
	return cmp.Or(rows(results, "os", "host"), hostConfirmed(results))
}

func addMachines(h *hyperv.Host, results hostagent.Results) {
	position := map[string]int{}
	for _, o := range results.ByID("machines").Values {
		position[hyperv.Key(o.Text("Id"))] = len(h.Machines)
		h.Machines = append(h.Machines, hyperv.Machine{
			ID: strings.ToLower(o.Text("Id")), Name: o.Text("Name"), HostName: h.Name, State: o.Text("State"), Heartbeat: o.Text("Heartbeat"),
			OperationalStatus: o.Texts("OperationalStatus"), Location: o.Text("ConfigurationLocation"),
			Generation: o.Int("Generation"), Version: o.Text("Version"), Clustered: o.Bool("IsClustered"), AssignedBytes: o.Int("MemoryAssigned"),
		})
	}
	for _, o := range results.ByID("adapters").Values {
		a := adapter(o)
		if i, ok := position[hyperv.Key(o.Text("VMId"))]; ok && !o.Bool("IsManagementOs") {
			h.Machines[i].Adapters = append(h.Machines[i].Adapters, a)
			continue
		}
		h.ForeignAdapters = append(h.ForeignAdapters, a)
	}
}

func adapter(o hostagent.Object) hyperv.Adapter {
	// An adapter without an address has only zeros, which are in no range.
	mac, _ := hyperv.ParseMAC(o.Text("MacAddress"))
	a := hyperv.Adapter{Name: o.Text("Name"), MAC: mac, Dynamic: o.Bool("DynamicMacAddressEnabled"), SwitchName: o.Text("SwitchName"), Spoofs: o.Text("MacAddressSpoofing") == "On"}
	if o.Text("VlanSetting.OperationMode") == "Access" {
		a.VLAN = int32(o.Int("VlanSetting.AccessVlanId"))
	}
	return a
}

// idVM begins the IDs of the calls that each read one VM.
const idVM = "vm"

// Configurations returns a batch that reads the properties that Windows reads separately for each VM, for the VMs with these IDs on a host.
func Configurations(host string, ids []string) hostagent.Batch {
	var calls []hostagent.Call
	var names []string
	for i, id := range ids {
		name := fmt.Sprint(idVM, i)
		names = append(names, name)
		vm := cmdlet.MachineConfiguration(name, id)
		vm.Select = append(vm.Select, ownDrives, ownDVDDrives, ownAdapters)
		calls = append(calls, vm)
	}
	calls = append(calls, cmdlet.Drives("drives", names), cmdlet.DVDDrives("dvdDrives", names), cmdlet.Controllers("controllers", names), cmdlet.Addresses("addresses", names))
	return read(host, append(calls, cmdlet.FurtherSettings(names)...)...)
}

// AddConfigurations adds the answer to Configurations to the host's VMs. A VM that has left the host in the meantime has no configuration.
func AddConfigurations(h *hyperv.Host, results hostagent.Results) error {
	found := configurations(results)
	if len(found) == 0 {
		// If all VMs have left, the calls for the drives had nothing to read.
		return nil
	}
	if err := cmp.Or(results.Need("drives", "dvdDrives", "controllers"), devicesConfirmed(h, results)); err != nil {
		return fmt.Errorf("reading configurations on host %s: %w", h.Name, err)
	}
	each := func(id string, add func(*hyperv.Configuration, hostagent.Object)) {
		for _, o := range results.ByID(id).Values {
			if c := found[hyperv.Key(o.Text("VMId"))]; c != nil {
				add(c, o)
			}
		}
	}
	each("drives", func(c *hyperv.Configuration, o hostagent.Object) { c.Drives = append(c.Drives, drive(o)) })
	each("dvdDrives", func(c *hyperv.Configuration, o hostagent.Object) { c.DVDDrives = append(c.DVDDrives, drive(o)) })
	each("controllers", func(c *hyperv.Configuration, o hostagent.Object) {
		c.Controllers = append(c.Controllers, int32(o.Int("ControllerNumber")))
	})
	each("addresses", addAddresses)
	for _, group := range hyperv.MachineSettings {
		if group.Reader != "" {
			each(group.Reader, group.Read)
		}
	}
	for i := range h.Machines {
		h.Machines[i].Configuration = found[hyperv.Key(h.Machines[i].ID)]
	}
	return nil
}

// addAddresses adds the IP addresses that a guest reported for one adapter.
func addAddresses(c *hyperv.Configuration, o hostagent.Object) {
	mac, err := hyperv.ParseMAC(o.Text("MacAddress"))
	if err != nil {
		return // before its first start, an adapter has neither a MAC address nor IP addresses
	}
	for _, text := range o.Texts("IPAddresses") {
		if a, err := netip.ParseAddr(text); err == nil {
			if c.Addresses == nil {
				c.Addresses = map[hyperv.MAC][]netip.Addr{}
			}
			c.Addresses[mac] = append(c.Addresses[mac], a)
		}
	}
}

func configurations(results hostagent.Results) map[string]*hyperv.Configuration {
	found := map[string]*hyperv.Configuration{}
	for _, o := range configured(results) {
		found[hyperv.Key(o.Text("Id"))] = settings(o)
	}
	return found
}

// configured returns the VMs in the answer to Configurations.
func configured(results hostagent.Results) []hostagent.Object {
	var machines []hostagent.Object
	for _, r := range results {
		if strings.HasPrefix(r.ID, idVM) {
			machines = append(machines, r.Values...)
		}
	}
	return machines
}

func settings(vm hostagent.Object) *hyperv.Configuration {
	c := &hyperv.Configuration{}
	for _, group := range hyperv.MachineSettings {
		if group.Reader == "" {
			group.Read(c, vm)
		}
	}
	return c
}
