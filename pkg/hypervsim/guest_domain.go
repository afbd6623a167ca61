package hypervsim

import (
	"errors"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/hypervsim/windows"
)

func init() {
	inGuests(map[string]command{
		"Add-Computer":    {changing, needsHost, addComputer},
		"Get-ADComputer":  {reading, needsHost, needsFeature(windows.ADPowerShell, getADComputer)},
		"Get-ADObject":    {reading, needsHost, needsFeature(windows.ADPowerShell, getADObject)},
		"Remove-ADObject": {changing, needsHost, needsFeature(windows.ADPowerShell, removeADObject)},
		"Set-ADObject":    {changing, needsHost, needsFeature(windows.ADPowerShell, setADObject)},
		"Resolve-DnsName": {reading, needsHost, resolveName},
	})
}

// addComputer answers Add-Computer for a domain. Every refusal of the domain is the same error; only its message has the reason.
func addComputer(c *call) error {
	m, s := c.guest.machine, c.system()
	name := c.text("DomainName")
	if s.Membership() != nil && s.Membership().Domain.Is(name) {
		return refuse("InvalidOperation", hresultInvalidState, "AddComputerToSameDomain", s.Name(),
			"Cannot add computer '%s' to domain '%s' because it is already in that domain.", s.Name(), name)
	}
	begun := c.joinRequest()
	if err := c.lastsInGuest(c.w.durations.JoinDomain); err != nil {
		if _, refused := s.BeginJoin(begun); refused == nil {
			c.w.happened("the interrupted join of VM " + m.name + " left computer object " + s.Name())
		}
		return err
	}
	if err := s.Join(c.joinRequest()); err != nil {
		return refuse("OperationStopped", hresultInvalidState, "FailToJoinDomainFromWorkgroup", s.Name(),
			"Computer '%s' failed to join domain '%s' from its current workgroup 'WORKGROUP' with following error message: %s", s.Name(), name, err)
	}
	c.did("joined VM " + m.name + " as " + s.Name() + " to domain " + c.w.domain.Name)
	return nil
}

// joinRequest returns the request of a call of Add-Computer, with the domain that the VM reaches now.
func (c *call) joinRequest() windows.JoinRequest {
	credential, _ := c.args["credential"].(hostagent.Credential)
	request := windows.JoinRequest{Container: c.text("OUPath"), User: credential.User, Password: credential.Password.Reveal()}
	if c.w.domain != nil && c.w.domain.Is(c.text("DomainName")) && c.w.reachesDomain(c.guest.machine) {
		request.Domain = c.w.domain
	}
	return request
}

// askDirectory returns the domain that a call queries, and the account that it uses.
func (c *call) askDirectory() (*windows.Domain, *windows.DomainAccount, error) {
	return c.askDirectoryAt(c.text("Server"))
}

func (c *call) askDirectoryAt(server string) (*windows.Domain, *windows.DomainAccount, error) {
	d := c.w.domain
	if d == nil || !c.w.reachesDomain(c.guest.machine) || server != "" && !d.Is(server) {
		return nil, nil, refuse("ResourceUnavailable", hresultItemNotFound, "ActiveDirectoryServer:0", server,
			"Unable to contact the server. This may be because this server does not exist, it is currently down, or it does not have the Active Directory Web Services running.")
	}
	credential, _ := c.args["credential"].(hostagent.Credential)
	account, err := d.LogOn(credential.User, credential.Password.Reveal())
	if err != nil {
		return nil, nil, refuse("SecurityError", hresultItemNotFound, "ActiveDirectoryCmdlet:System.Security.Authentication.AuthenticationException", server,
			"The server has rejected the client credentials.")
	}
	return d, account, nil
}

func noIdentity(identity string, d *windows.Domain) *refusal {
	return refuse("ObjectNotFound", hresultItemNotFound, "ActiveDirectoryCmdlet:Microsoft.ActiveDirectory.Management.ADIdentityNotFoundException", identity,
		"Cannot find an object with identity: '%s' under: '%s'.", identity, d.DistinguishedName())
}

// The supported LDAP filters: one comparison, or alternatives of comparisons.
var (
	ldapFilter = regexp.MustCompile(`^(\(\|(\([A-Za-z]+=[^()]+\))+\)|\([A-Za-z]+=[^()]+\))$`)
	ldapTerm   = regexp.MustCompile(`\(([A-Za-z]+)=([^()]+)\)`)
	ldapEscape = regexp.MustCompile(`\\[0-9a-fA-F]{2}`)
)

// matcher returns a function that reports whether an object matches an LDAP filter. At least one of the comparisons in the filter must
// match.
func matcher(filter string) (func(object) bool, error) {
	if !ldapFilter.MatchString(filter) {
		return nil, refuse("InvalidArgument", hresultParameter, "ActiveDirectoryCmdlet:Microsoft.ActiveDirectory.Management.ADFilterParsingException", filter,
			"The search filter cannot be recognized: the simulator supports only comparisons and alternatives of them.")
	}
	type term struct{ attribute, escaped, value string }
	var terms []term
	for _, t := range ldapTerm.FindAllStringSubmatch(filter, -1) {
		terms = append(terms, term{strings.ToLower(t[1]), t[2], unescapeLDAP(t[2])})
	}
	return func(o object) bool {
		return slices.ContainsFunc(terms, func(t term) bool {
			switch value := o.property(t.attribute).(type) {
			case []any:
				return slices.ContainsFunc(value, func(v any) bool { return matchesPrefix(asText(v), t.escaped) })
			case string:
				return strings.EqualFold(value, t.value)
			default:
				return false
			}
		})
	}, nil
}

// matchesPrefix reports whether a value matches a pattern that may end with a star.
func matchesPrefix(value, pattern string) bool {
	prefix, isOpen := strings.CutSuffix(strings.ToLower(pattern), "*")
	return strings.EqualFold(value, prefix) || isOpen && strings.HasPrefix(strings.ToLower(value), prefix)
}

func unescapeLDAP(text string) string {
	return ldapEscape.ReplaceAllStringFunc(text, func(escaped string) string {
		b, err := strconv.ParseUint(escaped[1:], 16, 8)
		if err != nil {
			return escaped
		}
		return string([]byte{byte(b)})
	})
}

func computerRecord(d *windows.Domain, computer *windows.Computer) record {
	return record{
		"name": computer.Name, "cn": computer.Name, "samaccountname": computer.Name + "$", "objectguid": computer.GUID, "objectsid": computer.SID, "sid": computer.SID,
		"distinguishedname": computer.DistinguishedName, "enabled": computer.Enabled, "objectclass": "computer", "tokengroups": list(d.GroupSIDs(computer)),
	}
}

// directoryObjects returns the containers, computers and accounts of the domain that match.
func directoryObjects(d *windows.Domain, matches func(object) bool) []record {
	var out []record
	for _, container := range slices.Sorted(maps.Keys(d.Rights)) {
		out = append(out, record{"distinguishedname": container, "objectclass": "organizationalUnit"})
	}
	for _, computer := range d.Computers {
		if matches(computerObject{d, computer}) {
			out = append(out, computerRecord(d, computer))
		}
	}
	for _, name := range slices.Sorted(maps.Keys(d.Managed)) {
		out = append(out, record{
			"name": name, "cn": name, "samaccountname": name + "$", "objectclass": "msDS-GroupManagedServiceAccount",
			"distinguishedname": "CN=" + name + ",CN=Managed Service Accounts," + d.DistinguishedName(),
		})
	}
	for _, a := range d.Accounts {
		out = append(out, record{
			"name": a.Name, "cn": a.Name, "samaccountname": a.Name, "objectsid": a.SID, "objectclass": "user",
			"distinguishedname": "CN=" + a.Name + ",CN=Users," + d.DistinguishedName(), "tokengroups": list(d.GroupSIDs(nil)),
		})
	}
	for _, r := range out {
		r["serviceprincipalname"] = principalNames(d, asText(r["samaccountname"]))
	}
	return slices.DeleteFunc(out, func(r record) bool { return !matches(r) })
}

func principalNames(d *windows.Domain, account string) []any {
	return list(slices.DeleteFunc(slices.Sorted(maps.Keys(d.PrincipalNames)), func(name string) bool { return !strings.EqualFold(d.PrincipalNames[name], account) }))
}

// computerObject is a computer for a search. A record for each of thousands of computers would take too long.
type computerObject struct {
	domain   *windows.Domain
	computer *windows.Computer
}

func (o computerObject) String() string { return o.computer.DistinguishedName }

func (o computerObject) property(name string) any {
	switch name {
	case "name", "cn":
		return o.computer.Name
	case "samaccountname":
		return o.computer.Name + "$"
	case "objectguid":
		return o.computer.GUID
	case "distinguishedname":
		return o.computer.DistinguishedName
	case "serviceprincipalname":
		return principalNames(o.domain, o.computer.Name+"$")
	default:
		return computerRecord(o.domain, o.computer)[name]
	}
}

func getADComputer(c *call) error {
	d, _, err := c.askDirectory()
	if err != nil {
		return err
	}
	show := func(computer *windows.Computer) {
		r := computerRecord(d, computer)
		for _, name := range c.texts("Properties") {
			if value, ok := onRequest(computer)[strings.ToLower(name)]; ok {
				r[strings.ToLower(name)] = value
			}
		}
		c.emit(r)
	}
	if c.has("Identity") {
		computer := computerMeant(d, c.text("Identity"))
		if computer == nil {
			return noIdentity(c.text("Identity"), d)
		}
		show(computer)
		return nil
	}
	matches, err := matcher(c.text("LDAPFilter"))
	if err != nil {
		return err
	}
	for _, computer := range d.Computers {
		if matches(computerObject{d, computer}) {
			show(computer)
		}
	}
	return nil
}

const protection = "protectedfromaccidentaldeletion"

// onRequest returns the properties of a computer object that Get-ADComputer returns only if the call asks for them.
func onRequest(computer *windows.Computer) record {
	r := record{protection: computer.Protected, "whencreated": computer.Created, "passwordlastset": computer.Created, "lastlogondate": nil}
	if !computer.PasswordSet.IsZero() {
		r["passwordlastset"] = computer.PasswordSet
	}
	if computer.Used {
		r["lastlogondate"] = computer.Created // a domain updates it only about every two weeks
	}
	return r
}

// computerMeant returns the computer object with a GUID, SID, name or distinguished name, or nil.
func computerMeant(d *windows.Domain, identity string) *windows.Computer {
	if computer := d.ComputerByGUID(identity); computer != nil {
		return computer
	}
	i := slices.IndexFunc(d.Computers, func(o *windows.Computer) bool {
		return slices.ContainsFunc([]string{o.SID, o.Name, o.Name + "$", o.DistinguishedName}, func(s string) bool { return strings.EqualFold(s, identity) })
	})
	if i < 0 {
		return nil
	}
	return d.Computers[i]
}

// always lists the properties that Get-ADObject returns by default.
var always = []string{"name", "objectguid", "distinguishedname", "objectclass"}

func getADObject(c *call) error {
	d, by, err := c.askDirectory()
	if err != nil {
		return err
	}
	found, err := c.objectsMeant(d, by)
	if err != nil {
		return err
	}
	wanted := slices.Clone(always)
	for _, name := range c.texts("Properties") {
		wanted = append(wanted, strings.ToLower(name))
	}
	for _, r := range found {
		shown := record{}
		for _, name := range wanted {
			shown[name] = r[name]
		}
		c.emit(shown)
	}
	return nil
}

// containerRecord returns the domain itself or a container in it, as an account sees it.
func containerRecord(d *windows.Domain, by *windows.DomainAccount, identity string) record {
	name, _, _ := strings.Cut(identity, ",")
	_, name, _ = strings.Cut(name, "=")
	if !d.HasContainer(identity) {
		return record{"name": name, "distinguishedname": identity, "objectclass": "domainDNS", "ms-ds-machineaccountquota": int64(d.Quota())}
	}
	classes := []any{}
	if d.MayCreate(by.SID, identity) {
		classes = append(classes, "computer")
	}
	return record{
		"name": name, "distinguishedname": identity, "objectclass": "organizationalUnit",
		"ntsecuritydescriptor": record{"sddl": d.Descriptor(identity)}, "allowedchildclasseseffective": classes,
	}
}

// objectsMeant returns the objects that Identity, SearchBase or LDAPFilter selects, as an account sees them.
func (c *call) objectsMeant(d *windows.Domain, by *windows.DomainAccount) ([]record, error) {
	identity := c.text("Identity")
	if identity != "" && (d.HasContainer(identity) || strings.EqualFold(identity, d.DistinguishedName())) {
		return []record{containerRecord(d, by, identity)}, nil
	}
	matches, one, err := c.objectMatcher()
	if err != nil {
		return nil, err
	}
	found := directoryObjects(d, matches)
	if len(found) == 0 && one != "" {
		return nil, noIdentity(one, d)
	}
	return found, nil
}

// objectMatcher returns a function that selects the objects of a call. If the call is for one object that must exist, one is its name.
func (c *call) objectMatcher() (matches func(object) bool, one string, err error) {
	identity, base := c.text("Identity"), c.text("SearchBase")
	switch {
	case identity != "" && c.w.facts.Holds("ad-token-groups-query") && slices.Contains(c.texts("Properties"), "tokenGroups"):
		return nil, "", refuse("InvalidOperation", hresultInvalidState, "ActiveDirectoryServer:8333", identity, "Directory object not found: only a search for a single object returns tokenGroups.")
	case identity != "":
		return func(o object) bool {
			return strings.EqualFold(asText(o.property("objectguid")), strings.Trim(identity, "{}")) || strings.EqualFold(asText(o.property("distinguishedname")), identity)
		}, identity, nil
	case strings.EqualFold(c.text("SearchScope"), "Base"):
		return func(o object) bool { return strings.EqualFold(asText(o.property("distinguishedname")), base) }, base, nil
	default:
		matches, err = matcher(c.text("LDAPFilter"))
		return matches, "", err
	}
}

// changeComputer changes the computer object that Identity names.
func (c *call) changeComputer(did string, change func(*windows.Domain, *windows.DomainAccount, *windows.Computer) error) error {
	d, by, err := c.askDirectory()
	if err != nil {
		return err
	}
	computer := computerMeant(d, c.text("Identity"))
	if computer == nil {
		return noIdentity(c.text("Identity"), d)
	}
	switch err := change(d, by, computer); {
	case errors.Is(err, windows.ErrAccessDenied):
		return refuse("PermissionDenied", hresultAccessDenied, "ActiveDirectoryServer:8344", computer.DistinguishedName, "Insufficient access rights to perform the operation")
	case err != nil:
		return refuse("NotSpecified", hresultInvalidState, "ActiveDirectoryServer:8213", computer.DistinguishedName, "%s", err)
	}
	c.did(did + " computer object " + computer.Name + " (" + computer.GUID + ")")
	return nil
}

func removeADObject(c *call) error {
	return c.changeComputer("removed", func(d *windows.Domain, by *windows.DomainAccount, computer *windows.Computer) error {
		if c.flag("Recursive") {
			return d.RemoveTree(by.SID, computer)
		}
		return d.Remove(by.SID, computer)
	})
}

// setADObject answers Set-ADObject for the protection from accidental deletion.
func setADObject(c *call) error {
	if !c.has(protection) {
		return nil
	}
	return c.changeComputer("set the protection of", func(d *windows.Domain, by *windows.DomainAccount, computer *windows.Computer) error {
		return d.Protect(by.SID, computer, c.flag(protection))
	})
}

// resolveName answers Resolve-DnsName for the names of guests.
func resolveName(c *call) error {
	name := c.text("Name")
	m := c.w.services.named(name)
	if m == nil || m.guest.unnamed {
		return refuse("ResourceUnavailable", "0x80004005", "DNS_ERROR_RCODE_NAME_ERROR", name, "%s : DNS name does not exist", name)
	}
	for _, a := range m.guest.system.Adapters() {
		for _, o := range a.Addresses() {
			if a.Registers {
				c.emit(record{"name": name, "type": "A", "ipaddress": o.Prefix.Addr().String()})
			}
		}
	}
	return nil
}
