package failover_test

import (
	"slices"
	"testing"
	"time"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/pkg/guest"
	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/plan"
	"guestclustering.io/operator/pkg/plan/failover"
)

func computer(name string) guest.ComputerAccount {
	return guest.ComputerAccount{Name: name, GUID: "f0000000-0000-0000-0000-000000000000", DistinguishedName: "CN=" + name + "," + unit, Enabled: true}
}

// prepared returns a prepared computer object.
func prepared(name string) guest.ComputerAccount {
	a := computer(name)
	a.Enabled = false
	return a
}

// noDirectory makes the domain fail to answer.
func (s *stage) noDirectory(class hostagent.Class) {
	s.seen.Directory, s.seen.DirectoryFailure = nil, &guest.DirectoryFailure{Class: class, Account: `CORP\join`, Secret: "corp-join", Why: "no"}
}

func TestExistingAccountOfAMember(t *testing.T) {
	installed := time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)
	// exists adds the account that an interrupted join leaves, with a difference.
	exists := func(differ func(*guest.ComputerAccount, *guest.Member)) func(*stage) {
		return func(s *stage) {
			a := computer("FILES-1")
			a.Created = installed.Add(10 * time.Minute)
			s.member(1, func(m *guest.Member) {
				m.InstallTime = installed
				differ(&a, m)
			})
			s.seen.Directory.Computers = append(s.seen.Directory.Computers, a)
		}
	}
	joins := []string{
		"set-up/FILES-1: FILES-1: add administrators, join corp.example, restart (JoiningDomain)",
		"set-up/FILES-2: FILES-2: add administrators, join corp.example, restart (JoiningDomain)",
	}
	taken := []string{
		"wait (JoiningDomain): FILES-1 joins corp.example once all names are free and all accounts exist there",
		"wait (JoiningDomain): FILES-2 joins corp.example once all names are free and all accounts exist there",
		"block (NameTaken): computer account FILES-1 already exists and does not belong to this guest cluster; rename the member, remove the account if nothing uses it, " +
			"or, if it was prepared for this member, disable it and move it to the members' organizational unit",
	}
	checkMoments(t, readyToJoin, map[string]moment{
		"left by its join": {plan: joins, differs: exists(func(*guest.ComputerAccount, *guest.Member) {})},
		"prepared":         {plan: joins, differs: exists(func(a *guest.ComputerAccount, _ *guest.Member) { *a = prepared("FILES-1") })},
		"prepared, and enabled by its join": {plan: joins, differs: exists(func(a *guest.ComputerAccount, _ *guest.Member) {
			a.Created, a.PasswordSet = installed.Add(-time.Hour), installed.Add(time.Hour)
		})},
		"in use":                        {plan: taken, differs: exists(func(a *guest.ComputerAccount, _ *guest.Member) { a.Used = true })},
		"older than the member":         {plan: taken, differs: exists(func(a *guest.ComputerAccount, _ *guest.Member) { a.Created = installed.Add(-time.Hour) })},
		"the member's age is not known": {plan: taken, differs: exists(func(_ *guest.ComputerAccount, m *guest.Member) { m.InstallTime = time.Time{} })},
		"disabled in another unit": {plan: taken, differs: exists(func(a *guest.ComputerAccount, _ *guest.Member) {
			a.Enabled, a.DistinguishedName = false, "CN=FILES-1,OU=Retired,DC=corp,DC=example"
		})},
	})
}

func TestAJoinNamesNoUnitForTheRecordedAccount(t *testing.T) {
	moved := computer("FILES-1")
	moved.DistinguishedName = "CN=FILES-1,OU=Servers,DC=corp,DC=example"
	for name, tc := range map[string]struct {
		accounts             []guest.ComputerAccount
		lacksUnit, namesUnit bool
	}{
		"replace-account-other-unit": {accounts: []guest.ComputerAccount{moved}},
		"the earlier unit is gone":   {accounts: []guest.ComputerAccount{moved}, lacksUnit: true},
		"the account is gone":        {namesUnit: true},
	} {
		t.Run(name, func(t *testing.T) {
			s := readyToJoin(t)
			s.want.Members[0].OldObjectGUID = moved.GUID
			s.seen.Directory.Computers, s.seen.Directory.LacksUnit = tc.accounts, tc.lacksUnit
			p := failover.Plan(s.want, s.seen, s.hosts)
			if len(p.Steps) == 0 || p.Steps[0].Key != "set-up/FILES-1" {
				t.Fatalf("the member does not join: %v", describe(p))
			}
			calls := p.Steps[0].Batch.Calls
			join := calls[slices.IndexFunc(calls, func(c hostagent.Call) bool { return c.Cmdlet == "Add-Computer" })]
			if got := join.Parameters["OUPath"]; (got != nil) != tc.namesUnit {
				t.Errorf("the join names the unit %v", got)
			}
		})
	}
}

func TestAccountOfAnInterruptedJoinIsRemoved(t *testing.T) {
	installed := time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)
	ends := map[string]func(*failover.Clustering){
		"the guest cluster is deleted": func(c *failover.Clustering) { c.Deleting = true },
		"the member leaves":            func(c *failover.Clustering) { c.Members[1].Leaving = true },
	}
	accounts := map[string]struct{ enabled, used, protected, removed bool }{
		"left by the join": {enabled: true, removed: true}, "prepared": {}, "in use": {enabled: true, used: true}, "protected": {enabled: true, protected: true},
	}
	for end, change := range ends {
		for name, tc := range accounts {
			t.Run(end+", "+name, func(t *testing.T) {
				s, a := readyToJoin(t), computer("FILES-2")
				a.Created, a.Enabled, a.Used, a.Protected = installed.Add(time.Minute), tc.enabled, tc.used, tc.protected
				s.member(2, func(m *guest.Member) { m.InstallTime = installed })
				s.seen.Directory.Computers = append(s.seen.Directory.Computers, a)
				change(&s.want)
				want := failover.Record(s.want, s.seen)
				steps := failover.Plan(want, s.seen, s.hosts).Steps
				if got := slices.ContainsFunc(steps, func(s plan.Step) bool { return s.Describe == "remove the computer accounts of FILES-2" }); got != tc.removed {
					t.Errorf("the account is removed: %v", got)
				}
				if got := failover.Evicted(want, s.seen, "FILES-2"); got == tc.removed {
					t.Errorf("the VM can be removed: %v", got)
				}
			})
		}
	}
}

func TestJoin(t *testing.T) {
	checkMoments(t, readyToJoin, map[string]moment{
		"all names are free": {plan: []string{
			"set-up/FILES-1: FILES-1: add administrators, join corp.example, restart (JoiningDomain)",
			"set-up/FILES-2: FILES-2: add administrators, join corp.example, restart (JoiningDomain)",
		}, differs: func(*stage) {}},
		"the domain was not asked": {plan: []string{
			"wait (JoiningDomain): looking up names in corp.example",
		}, differs: func(s *stage) { s.seen.Directory = nil }},
		"the domain refuses the join account": {plan: []string{
			`block (GuestCredentialsRefused): domain corp.example refuses the account CORP\join; correct the username and password in Secret corp-join, or the account in the domain; to avoid a lockout, the operator tries the same password only every 30 to 60 minutes`,
		}, differs: func(s *stage) { s.noDirectory(hostagent.Unauthenticated) }},
		"the join account may not read": {plan: []string{
			`block (GuestRefused): domain corp.example does not answer the queries of CORP\join (no); allow that account to read computer objects there`,
		}, differs: func(s *stage) { s.noDirectory(hostagent.Forbidden) }},
		"no domain controller answers": {plan: []string{
			"wait (DomainUnreachable): the members cannot find a domain controller of corp.example; make sure that one is running, and that their client network reaches it and its DNS servers",
		}, differs: func(s *stage) { s.noDirectory(hostagent.Unreachable) }},
		"no domain controller answers a member that has joined": {plan: []string{
			"wait (DomainUnreachable): the members cannot find a domain controller of corp.example; make sure that one is running, and that their client network reaches it and its DNS servers" +
				"; they have refused the account of guestAccess meanwhile, so to avoid a lockout, the operator tries again only every 30 to 60 minutes",
		}, differs: func(s *stage) {
			s.noDirectory(hostagent.Unreachable)
			s.want.Members[1].SetUp = true
			refuse(s, guest.DomainAccount)
		}},
		"a domain controller does not know something yet": {plan: []string{
			"wait (ConfiguringCluster): not every domain controller of corp.example has the new objects yet: no",
		}, differs: func(s *stage) { s.noDirectory(hostagent.NotFound) }},
		"a member's name is taken": {plan: []string{
			"wait (JoiningDomain): FILES-1 joins corp.example once all names are free and all accounts exist there",
			"wait (JoiningDomain): FILES-2 joins corp.example once all names are free and all accounts exist there",
			"block (NameTaken): computer account FILES-1 already exists and does not belong to this guest cluster; rename the member, remove the account if nothing uses it, or, if it was prepared for this member, disable it and move it to the members' organizational unit",
		}, differs: func(s *stage) { s.seen.Directory.Computers = append(s.seen.Directory.Computers, computer("files-1")) }},
		"the cluster's name is taken": {plan: []string{
			"wait (JoiningDomain): FILES-1 joins corp.example once all names are free and all accounts exist there",
			"wait (JoiningDomain): FILES-2 joins corp.example once all names are free and all accounts exist there",
			"block (NameTaken): computer account FILES-CL already exists and does not belong to this guest cluster; set another name in clustering.failover.name, remove the account if nothing uses it, or, if it was prepared for this cluster, disable it",
		}, differs: func(s *stage) { s.seen.Directory.Computers = append(s.seen.Directory.Computers, computer("FILES-CL")) }},
		"the cluster's and the role's accounts are prepared": {plan: []string{
			"set-up/FILES-1: FILES-1: add administrators, join corp.example, restart (JoiningDomain)",
			"set-up/FILES-2: FILES-2: add administrators, join corp.example, restart (JoiningDomain)",
		}, differs: func(s *stage) {
			s.seen.Directory.Computers = append(s.seen.Directory.Computers, prepared("FILES-CL"), prepared("FILES-FS"))
		}},
		"a role's name is taken": {plan: []string{
			"wait (JoiningDomain): FILES-1 joins corp.example once all names are free and all accounts exist there",
			"wait (JoiningDomain): FILES-2 joins corp.example once all names are free and all accounts exist there",
			"block (NameTaken): computer account FILES-FS already exists and does not belong to this guest cluster; rename the role, remove the account if nothing uses it, or, if it was prepared for this cluster, disable it",
		}, differs: func(s *stage) { s.seen.Directory.Computers = append(s.seen.Directory.Computers, computer("FILES-FS")) }},
		"five names are taken": {plan: []string{
			"wait (JoiningDomain): FILES-1 joins corp.example once all names are free and all accounts exist there",
			"wait (JoiningDomain): FILES-2 joins corp.example once all names are free and all accounts exist there",
			"block (NameTaken): computer accounts FILES-1, FILES-2, FILES-CL, FILES-FS, SQL-FS already exist and do not belong to this guest cluster; remove those that nothing uses, or choose other names; disable those that were prepared for this guest cluster",
		}, differs: func(s *stage) {
			s.want.Roles = append(s.want.Roles, failover.Role{Name: "SQL-FS", Type: v1alpha1.RoleFileServer})
			for _, name := range []string{"FILES-1", "FILES-2", "FILES-CL", "FILES-FS", "SQL-FS"} {
				s.seen.Directory.Computers = append(s.seen.Directory.Computers, computer(name))
			}
		}},
		"a name may belong to a restarting member": {plan: []string{
			"wait (JoiningDomain): FILES-1 joins corp.example once all names are free and all accounts exist there",
			"wait (WaitingForGuest): Windows in FILES-2 does not answer: no route",
		}, differs: func(s *stage) {
			s.seen.Directory.Computers = append(s.seen.Directory.Computers, computer("FILES-2"))
			s.silence(2)
		}},
		"a join waits for its restart": {plan: []string{
			"restart/FILES-2: FILES-2: restart (JoiningDomain)",
			"wait (JoiningDomain): FILES-1 joins corp.example once all names are free and all accounts exist there",
		}, differs: func(s *stage) {
			s.seen.Directory.Computers = append(s.seen.Directory.Computers, computer("FILES-2"))
			s.member(2, func(m *guest.Member) { m.RestartPending = true })
		}},
		"its own account still exists": {plan: []string{
			"set-up/FILES-1: FILES-1: add administrators, join corp.example, restart (JoiningDomain)",
			"set-up/FILES-2: FILES-2: add administrators, join corp.example, restart (JoiningDomain)",
		}, differs: func(s *stage) {
			s.seen.Directory.Computers = append(s.seen.Directory.Computers, computer("FILES-2"))
			s.want.Members[1].ObjectGUID = "F0000000-0000-0000-0000-000000000000"
		}},
		"its account has another GUID": {plan: []string{
			"wait (JoiningDomain): FILES-1 joins corp.example once all names are free and all accounts exist there",
			"wait (JoiningDomain): FILES-2 joins corp.example once all names are free and all accounts exist there",
			"block (NameTaken): computer account FILES-2 already exists and does not belong to this guest cluster; rename the member, remove the account if nothing uses it, or, if it was prepared for this member, disable it and move it to the members' organizational unit",
		}, differs: func(s *stage) {
			s.seen.Directory.Computers = append(s.seen.Directory.Computers, computer("FILES-2"))
			s.want.Members[1].ObjectGUID = "e0000000-0000-0000-0000-000000000000"
		}},
		"the cluster's account has another GUID": {plan: []string{
			"wait (JoiningDomain): FILES-1 joins corp.example once all names are free and all accounts exist there",
			"wait (JoiningDomain): FILES-2 joins corp.example once all names are free and all accounts exist there",
			"block (NameTaken): computer account FILES-CL already exists and does not belong to this guest cluster; set another name in clustering.failover.name, remove the account if nothing uses it, or, if it was prepared for this cluster, disable it",
			"block (ClusterLost): failover cluster FILES-CL (ID c1) is gone from its members, and the operator never forms a second one; restore the members from a backup, or create a new guest cluster",
		}, differs: func(s *stage) {
			s.want.ClusterID, s.want.ClusterObjectGUID = "c1", "e0000000-0000-0000-0000-000000000000"
			s.seen.Directory.Computers = append(s.seen.Directory.Computers, computer("FILES-CL"))
		}},
		"an account is not known": {plan: []string{
			"wait (JoiningDomain): FILES-1 joins corp.example once all names are free and all accounts exist there",
			"wait (JoiningDomain): FILES-2 joins corp.example once all names are free and all accounts exist there",
			"block (InvalidSpec): domain corp.example has no account ops; correct the username in its Secret",
		}, differs: func(s *stage) { delete(s.seen.Directory.SIDs, "ops") }},
		"the join account is missing": {plan: []string{
			"block (SecretMissing): the account that joins members to corp.example is missing; add a username and a password to its Secret",
		}, differs: func(s *stage) { s.want.Domain.Join = hostagent.Credential{} }},
		"it is in another domain": {plan: []string{
			"set-up/FILES-1: FILES-1: add administrators, join corp.example, restart (JoiningDomain)",
			"block (InvalidSpec): FILES-2 is in domain other.example, but clustering.failover.domain.name is corp.example; write other.example if that is the domain, or remove the member from it (Remove-Computer) and restart it",
		}, differs: func(s *stage) { s.member(2, func(m *guest.Member) { m.Domain = "other.example" }) }},
		"it left its domain for another one": {plan: []string{
			"set-up/FILES-1: FILES-1: add administrators, join corp.example, restart (JoiningDomain)",
			"block (GuestRefused): FILES-2 is in domain other.example instead of corp.example; remove it from that domain (Remove-Computer) and restart it",
		}, differs: func(s *stage) {
			s.want.Members[1].ObjectGUID = "e0000000-0000-0000-0000-000000000000"
			s.member(2, func(m *guest.Member) { m.Domain = "other.example" })
		}},
		"the spec has the domain's short name": {plan: []string{
			"block (InvalidSpec): clustering.failover.domain.name: CORP is not the full name of the domain; write corp.example",
		}, differs: func(s *stage) { s.want.Domain.Name, s.seen.Directory.Domain = "CORP", domain }},
		"its organizational unit does not exist": {plan: []string{
			"block (InvalidSpec): clustering.failover.domain.organizationalUnit: domain corp.example has no OU=Clusters,DC=corp,DC=example; correct the name, or create it there",
		}, differs: func(s *stage) { s.seen.Directory.LacksUnit = true }},
		"its administrators are set": {plan: []string{
			"set-up/FILES-1: FILES-1: add administrators, join corp.example, restart (JoiningDomain)",
			"set-up/FILES-2: FILES-2: join corp.example, restart (JoiningDomain)",
		}, differs: func(s *stage) { s.member(2, func(m *guest.Member) { m.Administrators = []string{sidOps, sidForm} }) }},
	})
}

// readyToJoin is the moment when members are set up and have not joined a domain.
func readyToJoin(t *testing.T) *stage {
	t.Helper()
	want := files()
	s := begin(want)
	for range 2 {
		p, _ := s.poll(true)
		for _, step := range p.Steps {
			if err := s.run(step.Batch, len(step.Batch.Calls)); err != nil {
				t.Fatal(err)
			}
		}
		s.w.pass()
	}
	if err := s.run(hostagent.Batch{Target: hostagent.Target{VM: vmID(2)}, Calls: []hostagent.Call{{ID: "rescan", Cmdlet: "Update-HostStorageCache"}}}, 1); err != nil {
		t.Fatal(err)
	}
	seen := s.w.snapshot()
	want = failover.Record(s.want, seen)
	return &stage{want: want, seen: seen, hosts: rack(want)}
}

func TestAdministratorsAreKept(t *testing.T) {
	checkMoments(t, func(t *testing.T) *stage { return before(t, files(), "") }, map[string]moment{
		"one is missing": {plan: []string{"set-up/FILES-2: FILES-2: add administrators (Repairing)"}, differs: func(s *stage) { s.member(2, func(m *guest.Member) { m.Administrators = []string{sidOps} }) }},
		"the domain was not asked": {plan: nil, differs: func(s *stage) {
			s.seen.Directory = nil
			s.member(2, func(m *guest.Member) { m.Administrators = m.Administrators[:1] })
		}},
		"Windows cannot list them": {plan: nil, differs: func(s *stage) { s.member(2, func(m *guest.Member) { m.Administrators = nil }) }},
	})
}
