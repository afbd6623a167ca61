// Package answerfile creates the answer file for the unattended first start of a generalized Windows.
package answerfile

import (
	"cmp"
	"encoding/xml"
	"fmt"
	"net/netip"
	"regexp"
	"strconv"
	"strings"
	"unicode/utf8"

	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/hyperv"
)

// Settings are the contents of an answer file.
type Settings struct {
	// ComputerName is a NetBIOS name of at most 15 characters.
	ComputerName string
	// Administrator is the new name of the built-in local administrator, whose default name depends on the language of Windows. Empty keeps
	// the default.
	Administrator string
	// Password is the password of the local administrator.
	Password hostagent.Secret
	// DNSSuffix is the computer's primary DNS suffix. Empty leaves it to the domain that the computer joins.
	DNSSuffix string
	// TimeZone is a time zone as Windows names it, such as "W. Europe Standard Time".
	TimeZone string
	// Locale is the language tag of keyboards and formats, such as en-GB.
	Locale string
	// DisplayLanguage is the language tag of Windows' texts, which the image must have. Empty means Locale.
	DisplayLanguage string
	// ProductKey is left out if it is empty: then the image has one, or the hosts activate Windows.
	ProductKey hostagent.Secret
	// Adapters get their addresses from Windows' set-up. They are for a guest that the operator reaches over the network from the first
	// start on. In other guests, the operator sets addresses later.
	Adapters []Adapter
}

// Adapter is a network adapter with static addresses.
type Adapter struct {
	MAC       hyperv.MAC
	Addresses []netip.Prefix
	Gateways  []netip.Addr
}

// The parts of an answer file ("Unattended Windows Setup Reference": Microsoft-Windows-Shell-Setup,
// Microsoft-Windows-International-Core, Microsoft-Windows-Deployment, Microsoft-Windows-DNS-Client,
// Microsoft-Windows-TCPIP, whose settings have an order). Lists are pointers, because encoding/xml writes the parent in a path such as a>b
// even for a nil slice, and Windows refuses an element that a component does not define.
type (
	document struct {
		XMLName xml.Name `xml:"urn:schemas-microsoft-com:unattend unattend"`
		// Actions is the XML namespace of the attributes of list items.
		Actions  string     `xml:"xmlns:wcm,attr"`
		Settings []settings `xml:"settings"`
	}
	settings struct {
		Pass       string      `xml:"pass,attr"`
		Components []component `xml:"component"`
	}
	component struct {
		Name         string `xml:"name,attr"`
		Architecture string `xml:"processorArchitecture,attr"`
		Token        string `xml:"publicKeyToken,attr"`
		Language     string `xml:"language,attr"`
		Scope        string `xml:"versionScope,attr"`

		ComputerName string `xml:"ComputerName,omitempty"`
		ProductKey   string `xml:"ProductKey,omitempty"`

		InputLocale  string `xml:"InputLocale,omitempty"`
		SystemLocale string `xml:"SystemLocale,omitempty"`
		UILanguage   string `xml:"UILanguage,omitempty"`
		UserLocale   string `xml:"UserLocale,omitempty"`

		OOBE         *oobe         `xml:"OOBE"`
		TimeZone     string        `xml:"TimeZone,omitempty"`
		UserAccounts *userAccounts `xml:"UserAccounts"`

		DNSDomain string `xml:"DNSDomain,omitempty"`

		Interfaces *interfaces `xml:"Interfaces"`

		Commands *commands `xml:"RunSynchronous"`
	}
	commands struct {
		List []command `xml:"RunSynchronousCommand"`
	}
	// command runs as SYSTEM during set-up.
	command struct {
		item
		Order int    `xml:"Order"`
		Path  string `xml:"Path"`
	}
	interfaces struct {
		List []networkInterface `xml:"Interface"`
	}
	networkInterface struct {
		item
		DHCP       bool         `xml:"Ipv4Settings>DhcpEnabled"`
		Identifier string       `xml:"Identifier"`
		Addresses  *ipAddresses `xml:"UnicastIpAddresses"`
		Routes     *routes      `xml:"Routes"`
	}
	ipAddresses struct {
		List []ipAddress `xml:"IpAddress"`
	}
	routes struct {
		List []route `xml:"Route"`
	}
	ipAddress struct {
		item
		Text string `xml:",chardata"`
	}
	route struct {
		item
		Identifier int    `xml:"Identifier"`
		NextHop    string `xml:"NextHopAddress"`
		Prefix     string `xml:"Prefix"`
	}
	// item is an item of a list. Items without a name of their own have a key.
	item struct {
		Action string `xml:"wcm:action,attr"`
		Key    string `xml:"wcm:keyValue,attr,omitempty"`
	}
	oobe struct {
		HideEULAPage bool `xml:"HideEULAPage"`
	}
	userAccounts struct {
		Password password `xml:"AdministratorPassword"`
	}
	password struct {
		Value     string `xml:"Value"`
		PlainText bool   `xml:"PlainText"`
	}
)

// Encode returns the text of the answer file, which contains the password. A missing value, or one that XML cannot represent, is an error
// that names the setting and not its value.
func Encode(s Settings) (hostagent.Secret, error) {
	for name, value := range map[string]string{
		"the computer name": s.ComputerName, "the administrator's password": s.Password.Reveal(), "the time zone": s.TimeZone, "the locale": s.Locale,
	} {
		if value == "" {
			return hostagent.Secret{}, fmt.Errorf("answer file: %s is missing", name)
		}
		if err := check(name, value); err != nil {
			return hostagent.Secret{}, err
		}
	}
	if err := check("the product key", s.ProductKey.Reveal()); err != nil {
		return hostagent.Secret{}, err
	}
	if s.Administrator != "" && !isName(s.Administrator, accountName, 20) {
		return hostagent.Secret{}, fmt.Errorf("answer file: the administrator's name must have 1 to 20 letters, digits, spaces, dots, dashes or underscores")
	}
	if s.DNSSuffix != "" && !isName(s.DNSSuffix, dnsName, 155) {
		return hostagent.Secret{}, fmt.Errorf("answer file: the DNS suffix must have at most 155 letters, digits, dots, dashes or underscores")
	}
	text, err := xml.MarshalIndent(s.document(), "", "  ")
	if err != nil {
		return hostagent.Secret{}, fmt.Errorf("answer file: %w", err)
	}
	return hostagent.NewSecret(xml.Header + string(text) + "\n"), nil
}

func (s Settings) document() document {
	shell := func() component { return of("Microsoft-Windows-Shell-Setup") }
	specialize, user, language := shell(), shell(), of("Microsoft-Windows-International-Core")
	specialize.ComputerName, specialize.ProductKey = s.ComputerName, s.ProductKey.Reveal()
	language.InputLocale, language.SystemLocale, language.UserLocale = s.Locale, s.Locale, s.Locale
	language.UILanguage = cmp.Or(s.DisplayLanguage, s.Locale)
	// Without this, Windows with a desktop waits at the license page.
	user.OOBE = &oobe{HideEULAPage: true}
	user.TimeZone = s.TimeZone
	user.UserAccounts = &userAccounts{Password: password{Value: s.Password.Reveal(), PlainText: true}}
	first := []component{specialize}
	if lines := s.commandLines(); len(lines) > 0 {
		first = append(first, deployment(lines))
	}
	if s.DNSSuffix != "" {
		names := of("Microsoft-Windows-DNS-Client")
		names.DNSDomain = s.DNSSuffix
		first = append(first, names)
	}
	if len(s.Adapters) > 0 {
		first = append(first, network(s.Adapters))
	}
	return document{Actions: "http://schemas.microsoft.com/WMIConfig/2002/State", Settings: []settings{
		{Pass: "specialize", Components: first},
		{Pass: "oobeSystem", Components: []component{language, user}},
	}}
}

// isName checks the length outside the pattern, where each repetition would take the memory for all letters of Unicode.
func isName(text string, pattern *regexp.Regexp, longest int) bool {
	return pattern.MatchString(text) && utf8.RuneCountInString(text) <= longest
}

// accountName matches names of local accounts without characters that have a meaning on a command line.
var accountName = regexp.MustCompile(`^[\p{L}\p{N} ._-]+$`)

// dnsName matches DNS names, which have no such characters either.
var dnsName = regexp.MustCompile(`^[\p{L}\p{N}._-]+$`)

const (
	// rename gives the built-in administrator a new name. Its SID ends with -500 in every language ("Well-known SIDs"). If that fails, set-up
	// continues.
	rename = `powershell.exe -NoProfile -Command "Get-LocalUser | Where-Object { $_.SID -like '*-500' } | Rename-LocalUser -NewName '%s'; exit 0"`
	// setSuffix sets the primary DNS suffix from the next start on, because DNSDomain may only be one for searches.
	setSuffix = `reg.exe add HKLM\SYSTEM\CurrentControlSet\Services\Tcpip\Parameters /v "NV Domain" /t REG_SZ /d %s /f`
)

func (s Settings) commandLines() []string {
	var lines []string
	if s.Administrator != "" {
		lines = append(lines, fmt.Sprintf(rename, s.Administrator))
	}
	if s.DNSSuffix != "" {
		lines = append(lines, fmt.Sprintf(setSuffix, s.DNSSuffix))
	}
	return lines
}

func deployment(lines []string) component {
	c := of("Microsoft-Windows-Deployment")
	c.Commands = &commands{}
	for i, line := range lines {
		c.Commands.List = append(c.Commands.List, command{item: item{Action: "add"}, Order: i + 1, Path: line})
	}
	return c
}

func network(adapters []Adapter) component {
	const add = "add"
	c := of("Microsoft-Windows-TCPIP")
	c.Interfaces = &interfaces{}
	for _, a := range adapters {
		// The MAC address identifies the adapter, because names and numbers may change at each start.
		i := networkInterface{item: item{Action: add}, Identifier: a.MAC.Dashed()}
		for n, address := range a.Addresses {
			i.Addresses = cmp.Or(i.Addresses, &ipAddresses{})
			i.Addresses.List = append(i.Addresses.List, ipAddress{item: item{Action: add, Key: strconv.Itoa(n + 1)}, Text: address.String()})
		}
		for n, gateway := range a.Gateways {
			everywhere := netip.PrefixFrom(gateway, 0).Masked()
			i.Routes = cmp.Or(i.Routes, &routes{})
			i.Routes.List = append(i.Routes.List, route{item: item{Action: add}, Identifier: n + 1, NextHop: gateway.String(), Prefix: everywhere.String()})
		}
		c.Interfaces.List = append(c.Interfaces.List, i)
	}
	return c
}

func of(name string) component {
	return component{Name: name, Architecture: "amd64", Token: "31bf3856ad364e35", Language: "neutral", Scope: "nonSxS"}
}

// check refuses characters that an encoder would replace silently, and line ends, which a parser would convert.
func check(name, value string) error {
	bad := func(r rune) bool { return r < ' ' || r == utf8.RuneError || r == 0xFFFE || r == 0xFFFF }
	if !utf8.ValidString(value) || strings.ContainsFunc(value, bad) {
		return fmt.Errorf("answer file: %s contains a control character or invalid text; choose another value", name)
	}
	return nil
}
