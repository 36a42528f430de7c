package paperraft

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

const (
	// One write may be lost in a routine change of leader, and the next may be far off.
	leastFailedWrites = 2

	// After a scenario, a correct cluster may need one more election, and rarely two.
	leastReplacements = 3
)

// Harm is what is wrong at the end of a run with a service, by the simulator's records alone.
type Harm struct {
	WritesFail      bool     // none has succeeded for as long as a stall takes
	Stalled         []NodeID // members that have crashed, or have not applied what was committed that long ago
	ReplacesLeaders bool     // again and again, after the scenario and up to the end
	Violation       string   // of safety, at any time, or ""

	IsServing    bool // writes have succeeded for that long, under one leader
	IsCommitting bool // a commit index has risen in that time, whether or not clients have noticed
	LacksEntries bool // a stalled member's log is behind, and not only its commit or applied index
	IsIntact     bool // all members run

	Since time.Duration // the start of that time
}

// IsVisible reports whether anything is wrong.
func (h *Harm) IsVisible() bool {
	return h.WritesFail || h.Stalled != nil || h.ReplacesLeaders || h.Violation != ""
}

// String describes the harm for a failed test.
func (h *Harm) String() string {
	var words []string
	add := func(applies bool, word string) {
		if applies {
			words = append(words, word)
		}
	}

	add(h.WritesFail, "writes fail")
	add(h.IsServing, "writes succeed")
	add(h.Stalled != nil, fmt.Sprint("nodes ", h.Stalled, " are stalled"))
	add(h.ReplacesLeaders, "leaders keep being replaced")
	add(h.Violation != "", h.Violation)
	add(words == nil, "some writes fail")
	return strings.Join(words, ", ")
}

// Harm works out what is wrong at the end of a run that has [Config.HasService] set.
func (run *Run) Harm() *Harm {
	h := &Harm{Since: run.End - stuckElections*run.LongestElection(), Violation: run.findViolation()}
	h.IsCommitting = run.lastCommit(run.End).At > h.Since

	elections := run.listTimes(func(r *Record) bool { return r.Kind == RoleChanged && r.Role == Leader })
	hasRecentElection := countAfter(elections, h.Since) > 0
	h.ReplacesLeaders = hasRecentElection && countAfter(elections, run.ScenarioEnd+run.LongestElection()) >= leastReplacements

	overdue := run.listOverdueWrites()
	failures := run.listTimes(func(r *Record) bool { return r.Kind == Answered && r.Error != "" })
	h.WritesFail = len(overdue) >= leastFailedWrites && overdue[0] < h.Since
	h.IsServing = len(overdue) == 0 && countAfter(failures, h.Since) == 0 && !hasRecentElection

	run.findStalled(h)
	return h
}

func (run *Run) listTimes(is func(*Record) bool) (times []time.Duration) {
	for i := range run.Records {
		if r := &run.Records[i]; is(r) {
			times = append(times, r.At)
		}
	}
	return times
}

// countAfter returns how many of some sorted times are later than since.
func countAfter(times []time.Duration, since time.Duration) int {
	i, _ := slices.BinarySearch(times, since+1)
	return len(times) - i
}

// listOverdueWrites returns the times of the writes since the last success whose clients have given up.
func (run *Run) listOverdueWrites() (times []time.Duration) {
	for _, r := range run.Records {
		switch {
		case r.Kind == Answered && r.Error == "":
			times = nil
		case r.Kind == Requested && r.At+run.LongestElection() < run.End:
			times = append(times, r.At)
		}
	}
	return times
}

// findStalled sets the fields of h that are about members.
func (run *Run) findStalled(h *Harm) {
	var goal Index
	last, applied, hasPanicked := map[NodeID]Record{}, map[NodeID]Index{}, map[NodeID]bool{}
	for _, r := range run.Records {
		last[r.Node] = r
		switch {
		case r.Kind == Committed && r.Role == Leader && r.At <= h.Since:
			goal = r.Commit
		case r.Kind == Started:
			applied[r.Node], hasPanicked[r.Node] = r.Commit, false
		case r.Kind == Applied:
			applied[r.Node] = r.Index
		case r.Kind == Panicked:
			hasPanicked[r.Node] = true
		}
	}

	h.IsIntact = true
	for _, id := range run.Members.all() {
		isDown := last[id].Kind == Stopped || last[id].Kind == Crashed
		h.IsIntact = h.IsIntact && !isDown

		if hasPanicked[id] || !isDown && applied[id] < goal {
			h.Stalled = append(h.Stalled, id)
			h.LacksEntries = h.LacksEntries || hasPanicked[id] || last[id].Last < goal
		}
	}
}

// findViolation describes the first breach of election safety or state machine safety, or returns "".
func (run *Run) findViolation() string {
	leaders, entries, applied := map[Term]NodeID{}, map[Index]Term{}, map[NodeID]Index{}
	for _, r := range run.Records {
		switch {
		case r.Kind == Started:
			delete(applied, r.Node)
		case r.Kind == RoleChanged && r.Role == Leader:
			if other, ok := leaders[r.Term]; ok && other != r.Node {
				return fmt.Sprintf("nodes %d and %d lead term %d", other, r.Node, r.Term)
			}
			leaders[r.Term] = r.Node
		case r.Kind == Applied:
			if term, ok := entries[r.Index]; ok && term != r.EntryTerm {
				return fmt.Sprintf("two different entries are applied at index %d", r.Index)
			}
			if r.Index <= applied[r.Node] {
				return fmt.Sprintf("node %d applies index %d twice", r.Node, r.Index)
			}
			entries[r.Index], applied[r.Node] = r.EntryTerm, r.Index
		}
	}
	return ""
}
