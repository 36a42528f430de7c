package paperraft

import (
	"fmt"
	"slices"
	"time"
)

// stuckElections is for how many of the longest election timeouts a write waits in a stall. Fewer may just be a change of
// leader, followed by a pause between sparse writes.
const stuckElections = 4

// A Truth is the state of a run at its end, by the simulator's records alone.
type Truth struct {
	// At most one of these is set. Neither is if a write has waited, but not for long.
	IsStalled bool
	IsServing bool

	// Wait is for how long the oldest demand has waited that the last commit does not cover.
	Wait time.Duration

	// Points are the hypotheses that explain a stall; each is right. There are none if no entry is stuck, as when no leader
	// is ever elected.
	Points []string

	// Open are the hypotheses that no line of the run can separate, or nil. They are H4 and H5 if a majority's
	// acknowledgements arrive, and no stuck leader logs a match index: a leader may count them and not commit, or not count
	// them, and send the same appends.
	Open []string

	// Touched are the hypotheses at which any fault of the run had an effect, even a passing one.
	Touched []string

	run     *Run
	entries []*stuckEntry // of each leader since the last commit
}

// String describes the truth for a failed test.
func (t *Truth) String() string {
	switch {
	case t.Open != nil:
		return fmt.Sprintf("%v or open %v", t.Points, t.Open)
	case t.Points != nil:
		return fmt.Sprint(t.Points)
	case t.IsStalled:
		return "a stall without a stuck entry"
	case t.IsServing:
		return "writes commit"
	}
	return "a short wait"
}

// Truth works out what happened in the run.
func (run *Run) Truth() *Truth {
	t := &Truth{run: run, Touched: run.listTouched(), Wait: run.waitAt(run.End)}
	leaderships := run.listLeaderships()
	t.IsServing = run.isServing(leaderships)

	// If all nodes fall silent together, their logs just end, and cannot show a stall.
	t.IsStalled = t.Wait-(run.End-run.lastLine()) > stuckElections*run.LongestElection()
	if !t.IsStalled {
		return t
	}

	// The elections since the last commit are a consequence of the stall, so each leader's entry is an example of it.
	last := run.lastCommit(run.End)
	for _, l := range leaderships {
		if index := l.oldestUncommitted(); index > 0 && l.term >= last.Term {
			t.entries = append(t.entries, run.followEntry(l, index))
		}
	}

	if run.hasRunningMajority() {
		t.explainEntries()
	} else {
		t.Points = []string{H4}
	}
	return t
}

// explainEntries sets Points and Open from the stuck entries.
func (t *Truth) explainEntries() {
	var isAcknowledged, showsMatch bool
	for _, e := range t.entries {
		if e.isStopped {
			continue
		}
		t.Points = append(t.Points, e.points(t.run.Members)...)

		// A single voter has no acknowledgements to count.
		if len(e.links) > 0 && t.run.Members.isMajority(1+e.count(uncounted, counted)) {
			isAcknowledged = true
			showsMatch = showsMatch || t.run.showsMatch(e.leader)
		}
	}

	slices.Sort(t.Points)
	t.Points = slices.Compact(t.Points)
	if isAcknowledged && !showsMatch {
		t.Open = []string{H4, H5}
	}
}

// lastCommit returns the record with which the highest commit index up to the given time was first reached.
func (run *Run) lastCommit(until time.Duration) (last Record) {
	for _, r := range run.Records {
		if r.At <= until && r.Commit > last.Commit {
			last = r
		}
	}
	return last
}

// waitAt returns for how long, at the given time, the oldest demand has waited that the last commit does not cover.
func (run *Run) waitAt(at time.Duration) time.Duration {
	last := run.lastCommit(at)
	for _, r := range run.Records {
		isEntry := r.Kind == Proposed || r.Kind == NoOpAdded
		isUncovered := isEntry && r.Term >= last.Term && r.Last > last.Commit || r.Kind == Requested && r.At > last.At
		if isUncovered && r.At <= at {
			return at - max(r.At, last.At)
		}
	}
	return 0
}

// isServing reports whether writes commit at the end, and have done so for long enough for a heartbeat to show it.
func (run *Run) isServing(leaderships []*leadership) bool {
	if len(leaderships) == 0 {
		return false
	}

	// Under a lasting fault, only a commit of the present leader shows that it can commit.
	l := leaderships[len(leaderships)-1]
	shown := run.End - 2*run.Heartbeat
	isProven := run.lastCommit(shown).Term == l.term || !slices.ContainsFunc(run.Faults, Fault.isLasting)
	return l.to == run.End && isProven && max(run.waitAt(shown), run.waitAt(run.End)) < run.Election/2
}

// lastLine returns the time of the last line in any log.
func (run *Run) lastLine() time.Duration {
	for _, r := range slices.Backward(run.Records) {
		if run.Logging.Shows(r) {
			return r.At
		}
	}
	return 0
}

// showsMatch reports whether a node's log has any match index, and so shows that the program logs them.
func (run *Run) showsMatch(node NodeID) bool {
	return slices.ContainsFunc(run.Records, func(r Record) bool {
		return r.Node == node && r.Kind == Progressed && run.Logging.Shows(r)
	})
}

func (run *Run) hasRunningMajority() bool {
	running := slices.DeleteFunc(slices.Clone(run.Members.Voters), func(id NodeID) bool { return run.isDown(id, run.End) })
	return run.Members.isMajority(len(running))
}

func (run *Run) listTouched() (points []string) {
	for _, m := range run.Messages {
		if m.Request == nil && endOf(m) != pending {
			points = append(points, endOf(m).point())
		}
		if m.Fate == Undeliverable {
			points = append(points, H4)
		}
	}

	if slices.ContainsFunc(run.Faults, func(f Fault) bool { return f.Effect == FreezeCommit }) {
		points = append(points, H5)
	}
	slices.Sort(points)
	return slices.Compact(points)
}
