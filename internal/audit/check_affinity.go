package audit

import (
	"fmt"
	"slices"
	"strings"

	"guestclustering.io/operator/internal/discovery"
	"guestclustering.io/operator/internal/spelling"
	"guestclustering.io/operator/pkg/hyperv"
)

const affinityRules = "the affinity rules of the host cluster"

func antiAffinity(in *inspection) {
	members := in.withKnownRole()
	if len(members) < 2 {
		in.isIrrelevant = true
		return
	}
	rules, _ := need(in, in.details.hostCluster.rules, affinityRules)
	for _, r := range rules {
		if tied := r.among(members); r.joins && len(tied) > 1 {
			in.find(Finding{
				Severity: Critical, Found: fmt.Sprintf("Affinity rule %s keeps %s on the same host.", r.name, names(tied)),
				Why: "One host failure stops these nodes together, and moving one of them takes the others along.",
				Fix: Fix{Advice: "Disable the rule. This also frees the other VMs in it.", Steps: []Step{in.setRule(r, "-Enabled 0")}},
			})
		}
	}
	isSeparating := func(r rule) bool { return r.separates && len(r.among(members)) == len(members) }
	if common := those(in.ClassNames, func(class string) bool { return len(without(class, members)) == 0 }); len(common) > 0 {
		if !slices.ContainsFunc(rules, isSeparating) {
			in.crowdedClassNames(common, members)
		}
		return
	}
	f := Finding{
		Severity: Warning, Found: names(members) + " have no anti-affinity class name in common.",
		Why: "When a host fails or is drained, the host cluster may put them on the same host, and leave them there.",
		Fix: Fix{Advice: "Give their roles one class name." + roleFirst(members), Steps: []Step{addClassName(in.bestClassName(members), members)}}, Corrected: true,
	}
	if i := slices.IndexFunc(rules, isSeparating); i >= 0 {
		f.Severity, f.Found = Note, fmt.Sprintf("Affinity rule %s keeps the members apart, but they have no class name in common.", rules[i].name)
		f.Why = "The rule is enough for Windows. The operator goes by class names."
	}
	in.find(f)
}

// crowdedClassNames finds members that share their class names with so many other VMs that these cannot keep them apart.
func (in *inspection) crowdedClassNames(classes []string, members []discovery.Member) {
	if len(those(classes, in.isCrowded)) < len(classes) {
		return
	}
	in.find(Finding{
		Severity: Warning, Found: fmt.Sprintf("The members share class name %s with other VMs: %d have it, on %s.", classes[0], len(in.rolesWith(classes[0])), counted(len(in.hosts.Hosts), "host")),
		Why: "The host cluster cannot keep all these VMs apart, and does not know which belong together. So it may put members on the same host.",
		Fix: Fix{Advice: "Give the members' roles a further class name that only they have.", Steps: []Step{addClassName(ownClassName(members), members)}},
	})
}

func (s subject) rolesWith(class string) []hyperv.Group {
	return those(s.hosts.Groups, func(g hyperv.Group) bool { return spelling.ContainsFold(g.ClassNames, class) })
}

// isCrowded reports whether more VMs have a class name than there are hosts, and some of them are certainly not members.
func (s subject) isCrowded(class string) bool {
	n := len(s.rolesWith(class))
	return n > len(s.hosts.Hosts) && n > len(s.Members)+len(s.Unseen)
}

// among returns the members that the rule names.
func (r rule) among(members []discovery.Member) []discovery.Member {
	return those(members, func(m discovery.Member) bool { return m.Role != nil && spelling.ContainsFold(r.groups, m.Role.Name) })
}

// without returns the members that lack a class name.
func without(class string, members []discovery.Member) []discovery.Member {
	return those(members, func(m discovery.Member) bool {
		return m.Role == nil || !spelling.ContainsFold(m.Role.ClassNames, class)
	})
}

// bestClassName returns a class name that some members have and that can keep them apart, or else a new one.
func (s subject) bestClassName(members []discovery.Member) string {
	if i := slices.IndexFunc(s.ClassNames, func(class string) bool { return !s.isCrowded(class) }); i >= 0 {
		return s.ClassNames[i]
	}
	return ownClassName(members)
}

// ownClassName returns a class name that no other guest cluster can have.
func ownClassName(members []discovery.Member) string { return "guest-cluster-" + members[0].VM.ID }

// addClassName returns the step that gives all members a class name.
func addClassName(class string, members []discovery.Member) Step {
	ids := each(without(class, members), func(m discovery.Member) string { return string(literal(m.VM.ID)) })
	return onAnyHost(
		ps("$class = %s", class),
		ps("foreach ($id in %s) {", code(strings.Join(ids, ", "))),
		"  $group = Get-ClusterGroup -VMId $id",
		"  $names = [Collections.Specialized.StringCollection]::new()",
		"  $names.AddRange([string[]] (@($group.AntiAffinityClassNames | Where-Object { $_ -and $_ -ne $class }) + $class))",
		"  $group.AntiAffinityClassNames = $names",
		"}",
	).changing(without(class, members)...)
}

func (s subject) setRule(r rule, setting code) Step {
	return s.inHostCluster(ps("Get-ClusterAffinityRule | Where-Object Name -eq %s | Set-ClusterAffinityRule %s", r.name, setting))
}

const whySpareHost = "A VM without a permitted host stays offline after a host fails, and draining a host for updates fails."

func spareHost(in *inspection) {
	hosts := len(in.hosts.Hosts)
	if enforces, _ := need(in, in.details.hostCluster.enforces, "ClusterEnforcedAntiAffinity of the host cluster"); enforces {
		in.enforcedClassNames(hosts)
	}
	rules, _ := need(in, in.details.hostCluster.rules, affinityRules)
	for _, r := range rules {
		if !r.separates || r.isSoft || len(r.groups) < hosts || len(r.among(in.withKnownRole())) == 0 {
			continue
		}
		fix := Fix{Advice: "Add a host. Or give the VMs a class name, which Windows may ignore in need, and disable the rule.", Steps: []Step{in.setRule(r, "-Enabled 0")}}
		if r.canBeSoft {
			fix = Fix{Advice: "Add a host, or make the rule soft.", Steps: []Step{in.setRule(r, "-SoftAntiAffinity 1")}}
		}
		in.find(Finding{
			Severity: Warning, Found: fmt.Sprintf("Affinity rule %s strictly separates %d VMs on %s.", r.name, len(r.groups), counted(hosts, "host")),
			Why: whySpareHost, Fix: fix,
		})
	}
}

func (in *inspection) enforcedClassNames(hosts int) {
	var classes []string
	for _, m := range in.withKnownRole() {
		if m.Role != nil {
			classes = append(classes, m.Role.ClassNames...)
		}
	}
	for _, class := range classes {
		groups := in.rolesWith(class)
		if len(groups) < max(hosts, 2) {
			continue
		}
		in.find(Finding{
			Severity: Warning, Found: fmt.Sprintf("The host cluster enforces anti-affinity, and %d VMs on %s have class name %s.", len(groups), counted(hosts, "host"), class),
			Why: whySpareHost,
			Fix: Fix{
				Advice: "Add a host, or stop enforcing it. This setting applies to all VMs of the host cluster.",
				Steps:  []Step{in.inHostCluster("(Get-Cluster).ClusterEnforcedAntiAffinity = 0")},
			},
		})
		return
	}
}
