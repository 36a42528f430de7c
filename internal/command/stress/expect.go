package stress

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
)

// someWrites is how many successes show that writes have resumed.
const someWrites = 3

// expectWrites waits until count new writes have succeeded. The timeout applies to each.
func (r *run) expectWrites(count int) error {
	since := time.Now()
	for done := range count {
		ok, waited, err := r.awaitThroughElections(func() bool { return len(r.clients.servedSince(since)) > done })
		if err != nil {
			return err
		}
		if !ok {
			return cmp.Or(r.checkMajorityRuns(), error(r.describeNoWrites(since, waited)))
		}
	}
	return nil
}

func (r *run) describeNoWrites(since time.Time, waited time.Duration) *failure {
	f := fail(model.StressNoWrites, "No write succeeded within %s, with %d of %d nodes running.",
		phrase.Duration(waited), len(filter(r.nodes, (*node).isRunning)), len(r.nodes))
	if paused := filter(r.nodes, func(n *node) bool { return n.isPaused.Load() }); len(paused) > 0 {
		f.Summary += " Calls to " + phrase.List(namesOf(paused)) + " block during the pause, unless they time out."
	}
	if cutOff := filter(r.nodes, func(n *node) bool { return n.isCutOff.Load() }); len(cutOff) > 0 {
		f.Summary = fmt.Sprintf("No write succeeded through the other nodes within %s, while %s was cut off.",
			phrase.Duration(waited), cutOff[0].name)
	}

	f.Output = r.clients.describeFailures(filter(r.nodes, func(n *node) bool { return n.isRunning() && !n.isCutOff.Load() }), since)
	if r.clients.countAcknowledged() > 0 {
		return f
	}

	if r.clients.hasMissedOKText.Load() {
		f.Summary += " No reply has had the text of --ok."
		return f
	}

	// Some programs log only the writes that arrive at a leader.
	if r.seen.showsMembers && r.seen.leader != nil && !r.seen.showsArrival {
		f.Summary += " No node has logged the arrival of a write, so the command may be wrong."
	}
	return f
}

// fewTerms is how many elections a correct cluster may need, after split votes.
const fewTerms = 3

// awaitThroughElections waits for a write, and begins again after a wait in which the logs show a new term. With election timeouts of
// 10 to 15 s, one split vote uses up the default timeout. More than a few terms are no bad luck.
func (r *run) awaitThroughElections(holds func() bool) (ok bool, waited time.Duration, err error) {
	r.isAwaitingWrite = true
	defer func() { r.isAwaitingWrite = false }()

	first, doing := r.seen.term, "waiting for a write to succeed"
	for {
		before := r.seen.term
		done := r.announce(r.Timeout, "%s", doing)
		ok, err = r.await(r.Timeout, holds)
		done()

		waited += r.Timeout
		if ok || err != nil {
			return ok, waited, err
		}
		if err := r.observe(); err != nil || r.seen.term == before || r.seen.term > first+fewTerms {
			return holds(), waited, err
		}
		doing = fmt.Sprintf("waiting again for a write, since term %d has begun", r.seen.term)
	}
}

// expectNoWrites is called once a majority is confirmed to be stopped. It waits up to limit for the leader's response to a write.
func (r *run) expectNoWrites(leader *node, limit time.Duration) error {
	defer r.announce(limit, "waiting for %s to respond to a write", leader.name)()

	stopped := filter(r.nodes, func(n *node) bool { return !n.isRunning() })
	since := r.noteMajorityStopped(stopped)
	response := r.clients.begin(leader)
	if _, err := r.await(limit, func() bool { return len(response) > 0 && time.Since(since) > r.grace() }); err != nil {
		return err
	}
	return r.checkNoneSucceeded(since, stopped)
}

// noteMajorityStopped returns the time from which no write may begin and succeed. The journal has it in case the run breaks off.
func (r *run) noteMajorityStopped(stopped []*node) time.Time {
	since := time.Now()
	r.journal.Add(journal.Record{Kind: journal.MajorityStopped, Nodes: namesOf(stopped)})
	return since
}

// checkNoneSucceeded returns a failure if a write has begun and succeeded since a majority was stopped.
func (r *run) checkNoneSucceeded(since time.Time, stopped []*node) error {
	succeeded := r.clients.acknowledgedSince(since)
	if len(succeeded) == 0 {
		return nil
	}

	if err := r.observeAll(); err != nil {
		return err
	}
	if leaves, _ := r.leavesMajority(stopped); leaves {
		r.noteUntested("a stopped majority (the logs show other voters than the Procfile)")
		return nil
	}

	succeeded, err := r.dropRefusals(succeeded)
	if err != nil {
		return err
	}

	f := &failure{*journal.DescribeNoMajority(numbersOf(succeeded), namesOf(stopped))}
	f.Output = succeeded[0].output
	return f
}

// expectRecovery ends each step.
func (r *run) expectRecovery(cover coverage) error {
	// A node returns under the full load, but need not catch up under it.
	r.clients.pace.easeAfter(nearWrites)

	since := time.Now()
	if err := r.expectWrites(someWrites); err != nil {
		return err
	}
	r.clients.silences.reset() // calls may wait for as long as the cluster has no leader

	if err := r.observe(); err != nil {
		return err
	}
	if err := r.settleMembers(); err != nil {
		return err
	}
	if err := r.expectCatchUp(); err != nil {
		return err
	}
	if err := r.expectService(); err != nil {
		return err
	}
	if err := r.expectResponses(journal.Wrote); err != nil {
		return err
	}

	// This comes before the audit's result, since it shows whether a breach has lost data.
	if r.Read != "" {
		if err := r.expectReads(since, cover); err != nil {
			return err
		}
		if err := r.expectResponses(journal.ReadFrom); err != nil {
			return err
		}
	}
	if r.IsLinearizable {
		if err := r.expectCheckedRead(since); err != nil {
			return err
		}
	}
	if err := r.expectNoBreach(); err != nil {
		return err
	}
	return r.expectEndOfOutage()
}

// A service is how a node ends writes. Many clients have one exit code for all errors, so their text counts too.
type service struct {
	code              int
	hasReachedNothing bool
}

func serviceOf(r result) service { return service{r.code, r.hasReachedNothing()} }

// expectService waits until each restarted node ends a write as some node did before the restart. A follower may refuse writes,
// but a node whose API never returns gives another exit code, such as that for a refused connection.
func (r *run) expectService() error {
	restarted := filter(r.nodes, func(n *node) bool { return n.isRestarted })
	isUsual := func(x service) bool { return x.code == 0 || slices.Contains(r.usualServices, x) }
	defer r.announce(r.Timeout, "waiting for %s to serve clients again", phrase.List(namesOf(restarted)))()

	var services []service
	pending, deadline := r.nodes, time.Now().Add(r.Timeout)
	ok, err := r.poll(r.Timeout, probeInterval, func() (bool, error) {
		results := mapInParallel(pending, func(n *node) result {
			// Where no node has kept a client waiting, a slow response is worth the wait.
			if n.isRestarted && !isUsual(serviceOf(result{code: noExit})) {
				return r.clients.probe(n, max(time.Until(deadline), r.clients.patience()))
			}
			return r.clients.probe(n, r.clients.patience())
		})

		var failing []*node
		for i, n := range pending {
			if n.isRestarted && !isUsual(serviceOf(results[i])) {
				failing = append(failing, n)
			} else {
				services = append(services, serviceOf(results[i]))
			}
		}
		pending = failing
		return len(pending) == 0, nil
	})
	if err != nil {
		return err
	}

	if !ok {
		f := fail(model.StressBehind, "%s did not come back: for %s after the restart, writes through %s ended as none did before.",
			nameProcesses(pending), phrase.Duration(r.Timeout), phrase.Plural(len(pending), "it", "them"))
		f.Nodes, f.Output = namesOf(pending), r.clients.describeFailures(pending, time.Time{})
		return f
	}

	// A code from the first step may be that of a node that was still starting, so only the newest ones count.
	r.usualServices = services
	for _, n := range restarted {
		n.isRestarted = false
	}
	return nil
}

// nameProcesses returns the subject of a sentence.
func nameProcesses(nodes []*node) string {
	return "The " + phrase.Plural(len(nodes), "process ", "processes ") + phrase.List(namesOf(nodes))
}

// expectNoBreach audits the logs up to now. A line that refutes a breach may have been in its pipe, so a breach has to be found twice.
func (r *run) expectNoBreach() error {
	if err := r.observe(); err != nil || !r.seen.hasBreach && !r.seen.needsAudit {
		return err
	}
	return r.confirmBreach()
}

// auditAll is expectNoBreach for the end of a run. A breach may span more lines than any window has had.
func (r *run) auditAll() error {
	if !r.hasReadWindow {
		return nil
	}
	if err := r.observeAll(); err != nil || !r.seen.hasBreach {
		return err
	}
	return r.confirmBreach()
}

func (r *run) confirmBreach() error {
	sleep(r.ctx, probeInterval)
	if err := r.observeAll(); err != nil || !r.seen.hasBreach {
		return err
	}
	return fail(model.StressBreach, "The logs show a broken invariant.")
}
