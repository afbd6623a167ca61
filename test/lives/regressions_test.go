package lives_test

// regressions has lives that once failed, as `make lives` prints them.
var regressions = map[string]life{
	"move-to-unfit-member": {Kind: "sql-server", Events: []event{
		{4, "cut-off", 2},
		{60, "request-move", 2},
		{10, "heal", 1},
	}},
	"request-replayed": {Kind: "generic-application", Events: []event{
		{60, "request-move", 1},
		{60, "request-any-move", 3},
		{46, "git-restores-request", 2},
	}},
	"restart-upgrades-sql": {Kind: "sql-server", Events: []event{
		{0, "patch-sql", 1},
		{200, "roll-out-memory", 1},
	}},
	"quarantine-behind-restart": {Kind: "files", Events: []event{
		{0, "flap", 2},
		{40, "roll-out-memory", 1},
	}},
	"account-of-returning-member": {Kind: "sql", Larger: true, Events: []event{
		{0, "change-network", 1},
		{40, "approve", 1},
		{3, "remove-member", 1},
		{60, "git-restores-all", 1},
		{360, "stop", 1},
	}},
	"start-before-take-over": {Kind: "adopted-messy", Events: []event{
		{0, "change-network", 1},
		{0, "stop", 1},
		{1, "approve", 1},
		{180, "restore-from-git", 1},
	}},
	"answer-file-on-old-disk": {Kind: "sql-server", Early: true, Events: []event{
		{113, "request-replacement", 1},
	}},
	"quarantine-behind-rollout": {Kind: "files", Events: []event{
		{0, "flap", 2},
		{40, "change-network", 1},
	}},
	"replacement-needs-patch": {Kind: "sql-server", Larger: true, Events: []event{
		{180, "break-windows", 2},
		{10, "request-replacement", 2},
		{59, "patch-sql", 2},
	}},
	"node-left-after-take-over": {Kind: "files", Events: []event{
		{0, "roll-out-memory", 1},
		{20, "revert", 2},
		{0, "remove-member", 1},
		{300, "restore-from-git", 1},
		{300, "request-restart", 1},
	}},
	"domain-away-at-a-start": {Kind: "files", Events: []event{
		{10, "flap", 2},
		{11, "remove-member", 1},
		{0, "request-clearing", 2},
		{5, "restart-manager", 2},
		{0, "stop-domain", 2},
		{303, "heal", 1},
	}},
	"adopted-stop-and-restore": {Kind: "adopted-messy", Events: []event{
		{100, "stop", 2},
		{1, "approve", 3},
		{4, "restore-with-velero", 1},
	}},
	"new-member-in-a-stop": {Kind: "scale-out-file-server", Events: []event{
		{0, "add-member", 2},
		{30, "pause-hosts", 2},
		{10, "heal", 2},
		{10, "stall-boot", 2},
		{40, "stop", 2},
		{1, "approve", 1},
		{20, "pause", 2},
		{906, "restore-from-git", 2},
	}},
	"domain-away-after-take-over": {Kind: "generic-service", Larger: true, Early: true, Events: []event{
		{3, "add-member", 3},
		{90, "git-restores-all", 1},
		{30, "restore-from-git", 2},
		{30, "stop-domain", 1},
		{60, "break-windows", 1},
		{320, "heal", 1},
	}},
	"drain-before-manager-restart": {Kind: "web-servers", Larger: true, Events: []event{
		{0, "roll-out-memory", 3},
		{10, "change-vlan", 1},
		{1, "api-away", 3},
		{61, "restart-manager", 2},
	}},
}
