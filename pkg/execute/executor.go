// Package execute runs the steps of a plan. Each failed step is tried again with its own back-off, while other steps
// continue. The same back-off applies to a successful step that is planned again unchanged, because it did not help or
// because someone undoes it.
//
// A failure on a host is an outcome, not an error of the reconciler: the work queue would repeat it ten times within
// seconds.
package execute

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"log/slog"
	"reflect"
	"slices"
	"sync"
	"time"

	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/clock"

	"guestclustering.io/operator/api/v1alpha1"
	"guestclustering.io/operator/pkg/hostagent"
	"guestclustering.io/operator/pkg/plan"
)

const (
	backoffBase = 5 * time.Second
	backoffCap  = 10 * time.Minute
	// parallel limits how many steps of one plan run at the same time.
	parallel = 8
)

// Runner runs a batch on a host cluster, and then reads what the batch changed.
type Runner interface {
	Run(ctx context.Context, b hostagent.Batch) (hostagent.Results, error)
}

// Sender sends a step to its host or VM, and then reads what the step changed.
type Sender interface {
	Send(ctx context.Context, step plan.Step) (hostagent.Results, error)
	Locator
}

// Failure is a failed step. Each step of a plan can fail differently.
type Failure struct {
	Step  plan.Step
	Class hostagent.Class
	Err   error
}

// Outcome is the result of running a plan.
type Outcome struct {
	Ran      []plan.Step
	Failures []Failure
	// RetryAfter is the delay until a step is due again, or 0.
	RetryAfter time.Duration
}

// Executor remembers the steps of each object. It is safe for concurrent use.
type Executor struct {
	// Log receives a line for each step, and Observer counts the steps. Both are optional; set them before the first Run.
	Log      *slog.Logger
	Observer Observer

	clock   clock.PassiveClock
	limiter workqueue.TypedRateLimiter[string]

	mu    sync.Mutex
	steps map[string]map[string]memory
}

// memory is the last result of a step.
type memory struct {
	// outcome is empty if the step succeeded. Then only the digest of its batch stays, which is small and has no secrets.
	outcome    Failure
	succeeded  digest
	generation int64
	ran, until time.Time
}

// New returns an Executor.
func New(c clock.PassiveClock) *Executor {
	return &Executor{
		clock: c, steps: map[string]map[string]memory{},
		limiter: workqueue.NewTypedItemExponentialFailureRateLimiter[string](backoffBase, backoffCap),
	}
}

// Run runs the steps of a plan in parallel and waits for all of them. It skips a step during its back-off if the object's generation is
// the same, and reports the failure of a skipped step again.
//
// Deprecated: The manager calls Due and Send, so that it can check the steps in between.
func (e *Executor) Run(ctx context.Context, object string, generation int64, on Runner, p plan.Plan) Outcome {
	due, skipped := e.Due(object, generation, p.Steps)
	out := e.Send(ctx, object, generation, batchSender{on}, due)
	if skipped.RetryAfter > 0 {
		out.retryIn(skipped.RetryAfter)
	}
	out.Failures = byKey(append(out.Failures, skipped.Failures...))
	return out
}

// batchSender is a Runner as a Sender.
type batchSender struct{ on Runner }

func (s batchSender) Send(ctx context.Context, step plan.Step) (hostagent.Results, error) {
	return s.on.Run(ctx, step.Batch)
}

func (s batchSender) Locate(t hostagent.Target) (hostCluster, host string) {
	if at, ok := s.on.(Locator); ok {
		return at.Locate(t)
	}
	return "", t.Host
}

// Send runs steps in parallel, waits for all of them, and starts their back-off.
func (e *Executor) Send(ctx context.Context, object string, generation int64, to Sender, steps []plan.Step) Outcome {
	outcomes := make([]Failure, len(steps))
	slots := make(chan struct{}, parallel)
	var wait sync.WaitGroup
	for i, step := range steps {
		wait.Go(func() {
			slots <- struct{}{}
			defer func() { <-slots }()
			began := e.clock.Now()
			err := send(ctx, to, step)
			outcomes[i] = Failure{Step: step, Class: hostagent.ClassOf(err), Err: err}
			e.report(ctx, object, to, outcomes[i], e.clock.Since(began))
		})
	}
	wait.Wait()
	var out Outcome
	e.remember(object, generation, outcomes, &out)
	out.Failures = byKey(out.Failures)
	return out
}

func byKey(failures []Failure) []Failure {
	slices.SortFunc(failures, func(a, b Failure) int { return cmp.Compare(a.Step.Key, b.Step.Key) })
	return failures
}

func send(ctx context.Context, to Sender, step plan.Step) error {
	results, err := to.Send(ctx, step)
	if err == nil {
		err = slices.DeleteFunc(results, func(r hostagent.Result) bool { return r.ID == step.Optional && r.State == hostagent.Failed }).Err()
	}
	if err != nil {
		return fmt.Errorf("%s: %w", step.Describe, err)
	}
	return nil
}

// Due returns those of all planned steps of an object that are not in their back-off. The outcome has the failures of the others, and when
// the first of them is due.
func (e *Executor) Due(object string, generation int64, planned []plan.Step) ([]plan.Step, Outcome) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.forgetPast(object, generation, planned)
	var due []plan.Step
	var out Outcome
	for _, step := range planned {
		m, ok := e.steps[object][step.Key]
		left := m.until.Sub(e.clock.Now())
		if !ok || left <= 0 || m.isOver(step) {
			due = append(due, step)
			continue
		}
		out.retryIn(left)
		if m.outcome.Err != nil {
			out.Failures = append(out.Failures, m.outcome)
		}
	}
	return due, out
}

// Failures returns the steps of this generation of an object whose last run failed.
func (e *Executor) Failures(object string, generation int64) []Failure {
	e.mu.Lock()
	defer e.mu.Unlock()
	var out []Failure
	for _, m := range e.steps[object] {
		if m.outcome.Err != nil && m.generation == generation {
			out = append(out, m.outcome)
		}
	}
	return byKey(out)
}

// isOver reports whether the last result no longer applies to a step: a different batch succeeded, or the refused account has a new
// password.
func (m memory) isOver(now plan.Step) bool {
	if m.outcome.Err == nil {
		return m.succeeded != digestOf(now.Batch)
	}
	return m.outcome.Class == hostagent.Unauthenticated && !reflect.DeepEqual(m.outcome.Step.Batch, now.Batch)
}

// forgetPast drops the results of earlier generations, and of steps that are no longer planned: failures at once, because the step turned
// out to be unnecessary, and successes after a while.
func (e *Executor) forgetPast(object string, generation int64, steps []plan.Step) {
	for key, m := range e.steps[object] {
		planned := slices.ContainsFunc(steps, func(s plan.Step) bool { return s.Key == key })
		old := m.outcome.Err != nil || e.clock.Since(m.ran) > backoffCap
		if m.generation != generation || !planned && old {
			e.forget(object, key)
		}
	}
}

func (e *Executor) forget(object, key string) {
	delete(e.steps[object], key)
	e.limiter.Forget(object + "/" + key)
}

func (e *Executor) remember(object string, generation int64, outcomes []Failure, out *Outcome) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.steps[object] == nil {
		e.steps[object] = map[string]memory{}
	}
	for _, o := range outcomes {
		out.Ran = append(out.Ran, o.Step)
		m := memory{outcome: o, generation: generation, ran: e.clock.Now()}
		if o.Err == nil {
			m.outcome, m.succeeded = Failure{}, digestOf(o.Step.Batch)
			if m.succeeded != e.steps[object][o.Step.Key].succeeded {
				e.limiter.Forget(object + "/" + o.Step.Key)
			}
		}
		delay := e.limiter.When(object + "/" + o.Step.Key)
		m.until = m.ran.Add(delay)
		e.steps[object][o.Step.Key] = m
		if o.Err != nil {
			out.Failures = append(out.Failures, o)
			out.retryIn(delay)
		}
	}
}

// digest identifies a batch without its secrets. A successful step is not repeated just because a password changed.
type digest [sha256.Size]byte

func digestOf(b hostagent.Batch) digest {
	withoutSecrets := hostagent.Parameters{"batch": hostagent.Nested{Batch: b}}.ReplaceSecrets(func(hostagent.Secret) hostagent.Secret { return hostagent.Secret{} })
	text, _ := json.Marshal(withoutSecrets) // A batch that cannot be encoded cannot be sent either, so it never succeeds.
	return sha256.Sum256(text)
}

func (o *Outcome) retryIn(d time.Duration) {
	if o.RetryAfter == 0 || d < o.RetryAfter {
		o.RetryAfter = d
	}
}

// Done returns the successful steps with one of these reasons.
func (o Outcome) Done(reasons ...v1alpha1.Reason) []plan.Step {
	var done []plan.Step
	for _, step := range o.Ran {
		failed := slices.ContainsFunc(o.Failures, func(f Failure) bool { return f.Step.Key == step.Key })
		if !failed && slices.Contains(reasons, step.Reason) {
			done = append(done, step)
		}
	}
	return done
}

// Forget drops the results of a deleted object.
func (e *Executor) Forget(object string) {
	e.mu.Lock()
	defer e.mu.Unlock()
	for key := range e.steps[object] {
		e.limiter.Forget(object + "/" + key)
	}
	delete(e.steps, object)
}
