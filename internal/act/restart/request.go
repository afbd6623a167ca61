package restart

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/internal/act"
	"guestclustering.io/operator/internal/request"
)

// clockSkew is how far in the future the time of a request may be. A later one would count as new after a restore.
const clockSkew = 10 * time.Minute

// requestLife is how old a new request may be. An older one has probably come back from Git after a restore of etcd.
const requestLife = 24 * time.Hour

// everyMember is what a request names instead of one member.
const everyMember = "ALL"

// again is the end of a refusal.
const again = "; to restart now, write all# or <member>#, followed by a new text, such as all#1"

// nextRequest returns the last request to restart members, with those that are left. It is nil if there never was one.
func (r *restarter) nextRequest(last *v1alpha1.RestartRequest) *v1alpha1.RestartRequest {
	value, out := request.Restart.In(r.Source.Object), last.DeepCopy()
	switch {
	case value != "" && (last == nil || last.Value != value):
		return r.newRequest(value, last)
	case last == nil || last.State != v1alpha1.RestartRunning:
	case value == "":
		out.State, out.Members = v1alpha1.RestartWithdrawn, nil
	default:
		out.Members = slices.DeleteFunc(out.Members, func(name string) bool { return !slices.Contains(r.restartable(), name) })
	}
	return out
}

// restartable returns the names of the members that stay and are set up.
func (r *restarter) restartable() []string {
	var out []string
	for _, m := range r.Where(func(m act.Member) bool { return !m.Leaving && m.SetUp }) {
		out = append(out, m.Name)
	}
	return out
}

// parse returns the member that a request names, or "" for all. The time is zero in a request with a #. ok is false if it has neither, or
// if the name is empty, as a script's unset variable leaves it.
func parse(value string) (member string, at time.Time, ok bool) {
	if member, _, hasText := strings.Cut(value, "#"); hasText {
		if member = strings.ToUpper(strings.TrimSpace(member)); member == everyMember {
			return "", time.Time{}, true
		}
		return member, time.Time{}, member != ""
	}
	if before, after, isOne := strings.Cut(value, "/"); isOne && before != "" {
		member, value = strings.ToUpper(before), after
	}
	at, err := time.Parse(time.RFC3339, value)
	return member, at.Truncate(time.Second), err == nil
}

func (r *restarter) newRequest(value string, last *v1alpha1.RestartRequest) *v1alpha1.RestartRequest {
	out := &v1alpha1.RestartRequest{Value: value, State: v1alpha1.RestartRefused}
	if last != nil {
		out.AcceptedTime = last.AcceptedTime
	}
	member, at, ok := parse(value)
	members := r.restartable()
	switch {
	case member != "" && len(members) > 0 && !slices.Contains(members, member):
		out.Message = fmt.Sprintf("there is no member %q that is set up; choose one of %s", member, strings.Join(members, ", "))
	case !ok:
		out.Message = "write all# or <member>#, followed by any text, such as all#1; or write the present time, such as 2030-01-05T22:00:00Z"
	default:
		out.Message = cmp.Or(r.refusalAt(at, out.AcceptedTime), r.refusal())
	}
	if out.Message != "" {
		return out
	}
	if out.State, out.Members = v1alpha1.RestartRunning, members; member != "" {
		out.Members = []string{member}
	}
	if !at.IsZero() {
		out.AcceptedTime = new(metav1.NewTime(at))
	}
	return out
}

// refusalAt says why the operator does not accept the time of a request, or returns "".
func (r *restarter) refusalAt(at time.Time, accepted *metav1.Time) string {
	switch {
	case at.IsZero():
		return ""
	case r.isBeforeObject(at):
		return "the request is older than this object" + again
	case accepted != nil && !at.After(accepted.Time):
		return "the request is not newer than the last one" + again
	case at.After(r.Now.Add(clockSkew)):
		return "the time of the request is in the future, and a restart cannot be scheduled" + again
	case at.Before(r.Now.Add(-requestLife)):
		return "the request is more than a day old" + again
	default:
		return ""
	}
}

func (r *restarter) isBeforeObject(at time.Time) bool {
	return !at.IsZero() && at.Before(r.Source.Object.CreationTimestamp.Time)
}

// refusal says why the operator accepts no request now, or returns "".
func (r *restarter) refusal() string {
	switch {
	case r.Source.Object.Spec.PowerState == v1alpha1.PowerStopped:
		return "no member restarts, because spec.powerState is Stopped"
	case r.Paused:
		return "the operator does not manage the members now; repeat the request once management is Managed"
	case len(r.restartable()) == 0:
		return "no member is set up yet"
	default:
		return ""
	}
}

// whileStopped returns the status in a guest cluster that stops. A request is done once all members are off, because the stop may be taken back before.
func (r *restarter) whileStopped() *v1alpha1.RestartStatus {
	out := &v1alpha1.RestartStatus{State: v1alpha1.RestartComplete}
	if last := r.Status().Restart; last != nil {
		out.Request, out.OperatorVersion = last.Request, last.OperatorVersion
	}
	switch out.Request = r.nextRequest(out.Request); {
	case out.Request == nil && out.OperatorVersion == "":
		return nil
	case out.Request != nil && out.Request.State == v1alpha1.RestartRunning && r.Phase() == v1alpha1.PhaseStopped:
		out.Request.State, out.Request.Members = v1alpha1.RestartComplete, nil
	}
	return out
}

// answer returns the answer to the last request.
func (r *restarter) answer() v1alpha1.RequestStatus {
	last := r.status.Request
	if last == nil {
		return v1alpha1.RequestStatus{}
	}
	switch _, at, _ := parse(last.Value); {
	case last.State == v1alpha1.RestartRunning:
		return request.Restart.Answer(last.Value, v1alpha1.RequestRunning, "status.restart shows the progress")
	case last.State == v1alpha1.RestartComplete:
		return request.Restart.Answer(last.Value, v1alpha1.RequestDone, "")
	case last.State == v1alpha1.RestartWithdrawn:
		return request.Restart.Answer(last.Value, v1alpha1.RequestIgnored, "the request was withdrawn"+again)
	case r.isBeforeObject(at):
		return request.Restart.Answer(last.Value, v1alpha1.RequestIgnored, last.Message)
	default:
		return request.Restart.Answer(last.Value, v1alpha1.RequestRefused, last.Message)
	}
}
