package report

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/internal/health"
	"guestclustering.io/operator/pkg/execute"
	"guestclustering.io/operator/pkg/guest"
	"guestclustering.io/operator/pkg/plan"
	"guestclustering.io/operator/pkg/status"
)

// judge decides one condition. s has the members and disks already, and next is what the guest cluster needs next to become ready.
type judge func(in *Input, s *v1alpha1.GuestClusterStatus, next plan.Wait) status.Fact

// judges has every condition except Ready, Reconciling and Stalled, which depend on the others.
var judges = map[v1alpha1.ConditionType]judge{
	v1alpha1.ConditionMachinesReady:      machinesReady,
	v1alpha1.ConditionStorageReady:       storageReady,
	v1alpha1.ConditionNetworksReady:      networksReady,
	v1alpha1.ConditionPlacementSatisfied: placementSatisfied,
	v1alpha1.ConditionAvailable:          available,
	v1alpha1.ConditionFormed:             formed,
	v1alpha1.ConditionQuorumHealthy:      quorumHealthy,
	v1alpha1.ConditionServing:            serving,
	v1alpha1.ConditionValidated:          validated,
	v1alpha1.ConditionSurvivesHostLoss:   survivesHostLoss,
	v1alpha1.ConditionBackupReady:        backupReady,
}

// conditions returns the facts that determine the conditions. While the state of the members is unknown, all of them are Unknown.
func (in *Input) conditions(s v1alpha1.GuestClusterStatus) status.Findings {
	out := status.Findings{
		Declared: in.Object.ConditionTypes(), Parts: map[v1alpha1.ConditionType]status.Fact{}, Informing: map[v1alpha1.ConditionType]status.Fact{},
		Doing: in.doing(), Blocks: in.blocks(), Held: in.Differences.Held, Paused: in.Paused, PausedBy: in.PausedBy,
		Observed: in.Object.Spec.Management == v1alpha1.ManagementObserve, Service: in.service(s),
	}
	next, informing := nextOf(out.Doing, out.Blocks), informing(in.Object)
	for _, t := range out.Declared {
		decide, ok := judges[t]
		if !ok {
			continue
		}
		fact := status.Unknown(next.Reason, next.Message)
		if by := in.judgedBy(t); by != nil {
			fact = by.withPower(t, decide(by, &s, next), &s, next)
		}
		if slices.Contains(informing, t) || fact.Reason == v1alpha1.ReasonStopped {
			out.Informing[t] = fact
		} else {
			out.Parts[t] = fact
		}
	}
	out.Cause = in.causeOfWait(out)
	out.Blocks = in.withQuestions(out.Blocks, out.Informing[v1alpha1.ConditionAvailable])
	explainMigrations(out.Doing, out.Informing[v1alpha1.ConditionPlacementSatisfied])
	return excused(out, s)
}

// causeOfWait returns a part that a person must put right, while an act waits to begin. The wait would hide it for as long as it lasts.
func (in *Input) causeOfWait(f status.Findings) v1alpha1.ConditionType {
	for _, t := range f.Declared {
		part := f.Parts[t]
		needsPerson := part.Reason.Actor() == v1alpha1.ActorUser || part.Reason.Actor() == v1alpha1.ActorPlatformTeam
		// A change that applies at the next start holds up no act.
		if part.Status == metav1.ConditionFalse && needsPerson && part.Reason != v1alpha1.ReasonWaitingForPowerOff && in.anActWaits() {
			return t
		}
	}
	return ""
}

// anActWaits reports whether a restart, a change of networks, a removal or a join has yet to begin with its next member.
func (in *Input) anActWaits() bool {
	return in.Restart != nil && in.Restart.State == v1alpha1.RestartWaiting || in.Rollout != nil && in.Rollout.State == v1alpha1.RolloutChanging ||
		in.allLeavingWait() || in.aNodeWaits()
}

// aNodeWaits reports whether the operator has no step for the members, while one has yet to leave the failover cluster, or only to join it.
func (in *Input) aNodeWaits() bool {
	v := in.health()
	return v.Cluster != nil && len(in.MemberPlan.Steps) == 0 && slices.ContainsFunc(v.Members, func(m health.Member) bool {
		if m.Leaves {
			return m.Node == guest.NodeUp && !m.RunsSetUp
		}
		return m.Answers() && m.SetUp && m.Node == "" && len(v.NodesAway()) > 0
	})
}

// informing returns the conditions that do not affect Ready.
func informing(gc *v1alpha1.GuestCluster) []v1alpha1.ConditionType {
	types := []v1alpha1.ConditionType{v1alpha1.ConditionAvailable, v1alpha1.ConditionSurvivesHostLoss, v1alpha1.ConditionBackupReady}
	if !isRequired(gc) {
		types = append(types, v1alpha1.ConditionPlacementSatisfied)
	}
	if f := gc.Spec.Failover(); f != nil && f.Validation == v1alpha1.ValidationReport {
		types = append(types, v1alpha1.ConditionValidated)
	}
	return types
}

// doing returns the work in progress and what it waits for.
func (in *Input) doing() []plan.Wait {
	waits, _ := in.Outcome.Verdicts()
	for _, step := range in.Plan.Steps {
		failed := slices.ContainsFunc(in.Outcome.Failures, func(failure execute.Failure) bool { return failure.Step.Key == step.Key })
		if !failed && !slices.Contains(in.Differences.Withheld, step.Key) {
			waits = append(waits, plan.Wait{Reason: step.Reason, Message: step.Describe})
		}
	}
	if held := in.Differences.Held; held != nil && len(waits) == 0 && len(in.Differences.Withheld) > 0 {
		// What else is waited for probably follows these steps.
		return slices.Concat([]plan.Wait{*held}, in.Objects.Waits, in.Plan.Waits)
	}
	waits = append(waits, in.Plan.Waits...)
	out := slices.Concat(in.Objects.Waits, in.conversions(), in.atStage(waits), waits)
	if in.isDeleting() && len(out) == 0 {
		out = append(out, plan.Wait{Reason: v1alpha1.ReasonDeleting, Message: in.work("being deleted")})
	}
	return out
}

// blocks returns the problems that a person must resolve, the most important first.
func (in *Input) blocks() []plan.Block {
	_, blocks := in.Outcome.Verdicts()
	all := in.allLost(slices.Concat(in.pausedByPool(), in.Objects.Blocks, in.Plan.Blocks, blocks, in.refusedEnforcement(), in.diskBlocks(), in.powerBlocks()))
	// A missing HostCluster, and what an earlier object left, cause other problems, whose advice would mislead.
	isCause := func(b plan.Block) bool {
		return b.Reason == v1alpha1.ReasonHostClusterNotFound || b.Reason == v1alpha1.ReasonOwnedByPrevious
	}
	if i := slices.IndexFunc(in.Plan.Blocks, isCause); i >= 0 && !in.isDeleting() {
		return slices.Insert(all, 0, in.Plan.Blocks[i])
	}
	return all
}

// withQuestions adds the requests for approvals to the other blocks. They come first, unless clients get no service.
func (in *Input) withQuestions(blocks []plan.Block, available status.Fact) []plan.Block {
	if available.Status == metav1.ConditionFalse {
		return slices.Concat(blocks, in.Differences.Blocks)
	}
	return slices.Concat(in.Differences.Blocks, blocks)
}

// nextOf returns what the guest cluster needs next to become ready: a problem that a person must resolve, or else the work in progress.
func nextOf(doing []plan.Wait, blocks []plan.Block) plan.Wait {
	switch {
	case len(blocks) > 0:
		return plan.Wait(status.Together(blocks))
	case len(doing) > 0:
		return doing[0]
	default:
		return plan.Wait{Reason: v1alpha1.ReasonWaitingForHost, Message: "waiting for the hosts"}
	}
}

// explainMigrations replaces the message of a migration that repairs the placement with the reason for it.
func explainMigrations(doing []plan.Wait, placement status.Fact) {
	for i, w := range doing {
		if w.Reason == v1alpha1.ReasonMigrating && placement.Message != "" {
			doing[i].Message = placement.Message
		}
	}
}
