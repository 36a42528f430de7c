package logs

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A cluster describes a group at the end of its logs.
type cluster struct {
	Timeline *timeline.Timeline // valid during the visit of the group
	Patience timeline.Patience
	Voters   timeline.Voters
	Nodes    []model.NodeState // one for each of Timeline.Nodes
	Ledgers  model.Ledgers
	Remarks  []model.Note // on membership and clocks

	IsCommitStatic bool // see model.Group
	IsInstrumented bool
	HidesCommits   bool              // the logs would not show a commit
	Library        model.System      // of an instrumented program
	MessageNames   map[string]string // see model.Group
}

func (in *input) describe() cluster {
	c := cluster{
		Timeline:       in.timeline,
		Patience:       in.patience,
		Voters:         in.allVoters(),
		Ledgers:        in.timeline.Summary(),
		IsInstrumented: in.isInstrumented(),
		HidesCommits:   in.options.Hidden.Has(stage.Commits),
	}
	c.IsCommitStatic = slices.ContainsFunc(in.timeline.Lanes, (*timeline.Lane).Committed) && !in.advancesCommit()
	if c.IsInstrumented {
		c.Library = in.shows.Library
	}
	c.MessageNames = in.shows.Names().Own

	c.Nodes = make([]model.NodeState, len(in.timeline.Nodes))
	for i, n := range in.timeline.Nodes {
		c.Nodes[i] = in.describeNode(n)
	}

	c.Remarks = in.noteMemberChanges()
	for _, clock := range c.Ledgers.Clocks {
		if clock.Steps > 0 && in.options.Journal == nil { // the nodes of a stress run share a clock, and are paused
			summary := say.Format("the clock offset between nodes {} and {} jumps {} times; this does not affect Raft, "+
				"and durations are only measured within one log", say.Part(clock.From), say.Part(clock.To), say.Total(clock.Steps))
			c.Remarks = append(c.Remarks, model.Note{Name: causes.ClockStep, Summary: summary, Evidence: []model.Quote{}})
		}
	}
	return c
}

// noteMemberChanges returns a note for each voter that a configuration change added or removed.
func (in *input) noteMemberChanges() (notes []model.Note) {
	type change struct {
		name string
		node model.NodeID
	}
	isNoted := map[change]bool{}
	note := func(name string, verb say.Phrase, n model.NodeID, p timeline.Proof) {
		if !isNoted[change{name, n}] {
			isNoted[change{name, n}] = true
			notes = append(notes, model.Note{Name: name, Summary: say.Format("node {} {} the voters", say.ID(in, n), say.Words(verb)),
				Evidence: in.quote(p, "the configuration from here on")})
		}
	}

	for _, l := range in.timeline.Lanes {
		if !l.Reconfigured() {
			continue
		}

		var before *model.Config
		for _, p := range l.Configs() {
			now := p.Event().Config
			added, removed := compareVoters(before, now)
			for _, n := range added {
				note(causes.MemberAdded, "joins", n, p)
			}
			if isReplayed(p) {
				removed = nil
			}
			for _, n := range removed {
				note(causes.MemberRemoved, "leaves", n, p)
			}
			before = now
		}
	}
	return notes
}

// isReplayed reports whether a configuration precedes the first message that its process receives. A library then applies the entries of
// its bootstrap, which add the voters one by one.
func isReplayed(config timeline.Proof) bool {
	l := config.Lane
	start, hasStart := l.Last(model.Booted, config.I)
	return hasStart && l.Shows(model.Received) > 0 && l.Count(model.Received, start.I, config.I) == 0
}

// compareVoters returns the voters that a change adds and removes, if both configurations show theirs. before may be nil.
func compareVoters(before, now *model.Config) (added, removed []model.NodeID) {
	if before == nil || len(before.Voters) == 0 || len(now.Voters) == 0 {
		return nil, nil
	}

	added = generic.Filter(now.Voters, func(n model.NodeID) bool { return !slices.Contains(before.Voters, n) })
	removed = generic.Filter(before.Voters, func(n model.NodeID) bool {
		return !slices.Contains(now.Voters, n) && !slices.Contains(now.VotersOutgoing, n)
	})
	return added, removed
}

func (in *input) describeNode(n model.NodeID) model.NodeState {
	s := model.NodeState{Node: in.NodeName(n), Role: model.UnknownRole.String(), Also: []string{}, Sources: []string{}}
	l := in.timeline.Lane(n)
	if l == nil {
		s.Summary = "its log was not provided"
		return s
	}

	s.Logged, s.CountsFromZero = true, l.IsShifted()
	_, hi := l.Bounds()
	numbers := make([]uint64, 0, 3) // one allocation for the three indexes that s points to
	start := l.Proof(l.Incarnations[len(l.Incarnations)-1].Begin)
	put := func(to **uint64, v model.Index, ok bool) {
		if logged := start.Logged(v); ok && logged >= 0 { // a report cannot hold -1
			numbers = append(numbers, uint64(logged))
			*to = &numbers[len(numbers)-1]
		}
	}

	if r, ok := l.RoleAt(hi); ok {
		if r.Role == model.UnknownRole && l.AcceptsAfter(r) {
			r.Role = model.Follower
		}
		s.Role = r.Role.String()
		if r.Term > 0 {
			s.Term = new(uint64(r.Term))
		}
	}

	commit, ok := l.CommitAt(hi)
	put(&s.Commit, commit, ok && (commit > 0 || l.LogsCommitZero()) && !l.HasOutdatedCommit())
	applied, ok := l.AppliedAt(hi)
	put(&s.Applied, applied, ok)

	// A last index below the applied one is outdated: the later entries, or a snapshot, have come without a line.
	_, last, ok := l.LastRow(hi-l.Len(), hi)
	if !ok {
		last, ok = l.LastAt(hi)
	}
	put(&s.Last, last, ok && last >= applied)

	var remarks []string
	if runs := len(l.Incarnations); runs > 1 {
		remarks = append(remarks, say.Format("{} runs", say.Count(runs)))
	}
	if by, why := in.timeline.DownProof(n, in.patience); by.OK() {
		remarks = append(remarks, "down: "+why)
	}
	s.Summary = strings.Join(remarks, "; ")
	return s
}

// advancesCommit reports whether a line shows that an entry commits under a leader.
func (in *input) advancesCommit() bool {
	return slices.ContainsFunc(in.timeline.Lanes, func(l *timeline.Lane) bool {
		// A bootstrap commits its own entries without a leader. An excerpt may just lack the lines that name one. So does the
		// lane of a library's debug log, whose roles are judged with the symptoms.
		isDebugLog := l.Shows(model.LogRow) > 0 && l.Shows(model.State)+l.Shows(model.RoleChanged) == 0
		if l.BeginsWithBoot() && len(in.timeline.Leaders()) == 0 && !isDebugLog {
			return false
		}

		commits := l.CommitRange()
		if len(commits) == 0 {
			return false
		}
		// The only commit index of a log counts if a line reports it as news. A trace of calls has the one before it too.
		isReported := l.Shows(model.EntryCommitted)+l.Shows(model.Committed) > 0 && !in.shows.HasEachCall()
		return commits[1] > commits[0] || isReported
	})
}

// describeCommits returns a sentence on the progress of the commit index, or "" if the logs show no commit.
func (in *input) describeCommits() string {
	var first, last model.Index
	var firstAt, lastAt timeline.Proof
	for _, l := range in.timeline.Lanes {
		if !printsRoutineLines(l) {
			continue // the commit index in a boot line is no evidence of progress
		}
		for _, i := range l.CommitRange() {
			if !firstAt.OK() || i < first {
				first, firstAt = i, cmp.Or(l.Reaches(l.CommitAt, i), l.End())
			}
			if i > last {
				last, lastAt = i, cmp.Or(l.Reaches(l.CommitAt, i), l.End())
			}
		}
	}

	switch {
	case last == 0:
		return ""
	case first == last:
		return say.Format("the commit index is {}, and no entry is stuck", sayIndex(lastAt, last))
	}
	return say.Format("the commit index rose from {} to {}, and no entry was stuck", sayIndex(firstAt, first), sayIndex(lastAt, last))
}

// findCommitSince returns the first line after at that raises a commit index. It prefers at's own log, and aligns the others
// by timestamp.
func (in *input) findCommitSince(at timeline.Proof) timeline.Proof {
	if !at.OK() {
		return timeline.Proof{}
	}

	rise := func(l *timeline.Lane, from int) timeline.Proof {
		_, hi := l.Bounds()
		before, known := l.CommitAt(from)
		if !known && len(l.Incarnations) > 1 { // after a restart, take the first index that it shows
			from += sort.Search(hi-from, func(i int) bool { _, ok := l.CommitAt(from + i); return ok })
			before, known = l.CommitAt(from)
		} else if !known {
			known = l.BeginsWithBoot() && l.Shows(model.EntryCommitted) > 0 // it has committed nothing so far
		}
		if after, ok := l.CommitAt(hi); !known || !ok || after <= before {
			return timeline.Proof{}
		}
		return l.Proof(from + sort.Search(hi-from-1, func(i int) bool { now, _ := l.CommitAt(from + i + 1); return now > before }))
	}

	if p := rise(at.Lane, at.I); p.OK() {
		return p
	}

	when := at.Lane.StampNear(at.I)
	for _, l := range slices.DeleteFunc(slices.Clone(in.timeline.Lanes), func(l *timeline.Lane) bool { return l == at.Lane }) {
		if from, isWithin := l.PlaceAt(when); isWithin || when == model.NoStamp {
			if p := rise(l, from); p.OK() {
				return p
			}
		}
	}
	return timeline.Proof{}
}

func (in *input) isInstrumented() bool {
	return slices.ContainsFunc(in.timeline.Lanes, func(l *timeline.Lane) bool {
		samplesState := l.BeginsWithBoot() && l.Shows(model.State) >= in.patience.Rounds // all that a node without peers can trace
		if l.Tracer() != "" || l.IsRaftlog() {
			return true
		}
		tracesActivity := l.Shows(model.Sent)+l.Shows(model.Received)+l.Shows(model.Ready)+l.Shows(model.Proposing) > 0
		// A Ready loop that never has a Ready logs only its start and the proposals that it rejects.
		staysIdle := l.BeginsWithBoot() && l.Shows(model.RoleChanged) > 0 && l.Shows(model.ProposalDropped) > 0
		return !in.shows.Log(l).IsSelective && (samplesState || tracesActivity || staysIdle)
	})
}
