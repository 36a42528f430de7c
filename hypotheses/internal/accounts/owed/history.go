package owed

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/audit"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// Without a cause, an explanation says what the node at fault has gone through between the last moment at which it was right and the
// symptom: its restarts, snapshots, truncations, changes of role and errors. Those are facts, and accuse no code.

// A moment is the first event of one kind in a history.
type moment struct {
	timeline.Proof
	says  say.Value // a predicate, such as "restarted"
	count int       // of its kind
}

// ExplainHarm returns the history of the nodes that a breach without a cause is about, and its measurement. j may be nil.
func (j *Judge) ExplainHarm(b *audit.Breach) *model.Explanation {
	x := &model.Explanation{NextStep: b.Measurement}
	if j == nil || b.Life != j.t.Life {
		return x
	}

	// Only a node that has applied the index shows when it was last right.
	for _, m := range b.Lines {
		if e := m.At.Event(); e.Kind == model.Applied && e.Index > 0 {
			since, from := findLastRight(m.At.Lane, m.At.I, e.Index-1)
			j.addHistory(x, m.At.Lane, from, m.At.I, since)
		}
	}
	return x
}

// ExplainRun returns what the logs add to the outcome of a failed stress run: the history of the first lost write, or else an error that
// keeps coming at the end. It is nil without such a run.
func (j *Judge) ExplainRun() *model.Explanation {
	run := j.options.Journal
	if !run.HasFailed() {
		return nil
	}

	x := &model.Explanation{}
	if run.FirstLost != nil {
		j.addHistoryOfLoss(x, run.FirstLost)
	} else if run.EndsInStall() || run.Outcome == model.StressUnreliable {
		x.Errors = j.quoteLastingError()
	}

	switch w := j.writes; {
	case run.Acknowledged == 0 && w.Stage == model.ToCommit && w.Succeeded > 0:
		x.History = say.Format("{} committed, and no client saw a success.", countOf(w.Succeeded, "write", "writes"))
	case run.Outcome == model.StressNoWrites && len(run.Successes) > 0:
		j.addUnseenSuccesses(x)
	case run.Outcome == model.StressBehind:
		j.addRemovals(x)
	}

	// The lines of the history come first, since its sentence refers to them and a screen has room for few.
	for _, m := range audit.QuoteRun(j.t, run) {
		x.HistoryLines = append(x.HistoryLines, j.quote([]mark{{m.At, m.Says}})...)
	}

	if x.History == "" && x.HistoryLines == nil && x.Errors == nil {
		return nil
	}
	return x
}

// addUnseenSuccesses says so if a node has kept logging successes while no client saw one.
func (j *Judge) addUnseenSuccesses(x *model.Explanation) {
	run := j.options.Journal
	since := max(phrase.DecodeStamp(&run.LastAction), run.Successes[len(run.Successes)-1].Ended)
	for _, lane := range j.t.Lanes {
		from, _ := lane.PlaceAt(since)
		lo, hi := lane.Bounds()
		done := generic.Filter(lane.All(model.Replied, from, hi), func(p timeline.Proof) bool { return p.Event().Text == "" })
		if !j.isLasting(done) || !journal.SharesClock(run.StressRun, lane.StampNear(lo), lane.StampNear(hi-1)) {
			continue
		}

		x.History = say.Format("Node {} logged {} proposals as done in that time.", say.ID(j, lane.Node), say.Count(len(done)))
		x.HistoryLines = j.quote([]mark{{done[len(done)-1], "no client saw a success"}})
		x.NextStep = "Follow a write from the quoted statement to its client, and find where the reply waits or is lost."
		return
	}
}

// addRemovals names the members that the program has removed by itself. A stress run changes no membership.
func (j *Judge) addRemovals(x *model.Explanation) {
	removed := generic.Filter(j.t.Nodes, j.isRemoved)
	if len(removed) == 0 {
		return
	}

	x.History = say.Format("The cluster has removed {} from its members.", say.Nodes(j, removed))
	x.HistoryLines = j.quote([]mark{{j.config.At, "the final voters"}})
	x.NextStep = "Find the code that removes a member, such as after failed calls. A node that returns must stay one, or be added again."
}

// addHistoryOfLoss tells the history of the node that lacks a write which others have. If none has it, that is the node that took it.
func (j *Judge) addHistoryOfLoss(x *model.Explanation, loss *model.StressLoss) {
	run := j.options.Journal
	log := loss.SentTo
	if run.Lacking != "" {
		log = loss.MissingIn[0]
	}

	lane := run.FindLane(j.t, log)
	if lane == nil {
		return
	}
	from, _ := lane.PlaceAt(phrase.DecodeStamp(&loss.Began))
	_, hi := lane.Bounds()
	j.addHistory(x, lane, from, hi, "since that write began")
}

// addHistoryOfMember tells the history of the one member that an episode is about.
func (j *Judge) addHistoryOfMember(x *model.Explanation, nodes []model.NodeID) {
	if len(nodes) != 1 || j.t.Lane(nodes[0]) == nil {
		return
	}

	lane := j.t.Lane(nodes[0])
	_, hi := lane.Bounds()
	if since, from := findLastRight(lane, hi, ^model.Index(0)); since != "" {
		j.addHistory(x, lane, from, hi, since)
	}
}

// findLastRight returns the position at which a node first applied the highest entry up to an index, and a phrase for that. Its lines
// before position end count. If none has such an entry, the phrase is empty.
func findLastRight(lane *timeline.Lane, end int, most model.Index) (since string, from int) {
	from, _ = lane.Bounds()
	var highest model.Index
	for _, applied := range lane.All(model.Applied, from, end) {
		if index := applied.Event().Index; index > highest && index <= most {
			highest, from = index, applied.I
		}
	}

	if highest == 0 {
		return "", from
	}
	return say.Format("since it first applied entry {}", say.Index(lane.Proof(from), int64(highest))), from
}

// addHistory adds a sentence and its lines for the events of a lane in [from, to), if there are any.
func (j *Judge) addHistory(x *model.Explanation, lane *timeline.Lane, from, to int, since string) {
	if from >= to {
		return
	}

	moments := []moment{findRestarts(lane, from, to), findSnapshots(lane, from, to), findTruncations(lane, from, to),
		findRoleChanges(lane, from, to)}
	moments = slices.DeleteFunc(moments, func(m moment) bool { return m.count == 0 })
	slices.SortStableFunc(moments, func(a, b moment) int { return cmp.Compare(a.I, b.I) })

	var clauses []string
	var lines []mark
	for _, m := range moments {
		if m.count > 1 {
			m.says = say.Clause("{} (the first of {})", m.says, say.Count(m.count))
		}
		clauses, lines = append(clauses, say.Format("{}", m.says)), append(lines, mark{m.Proof, ""})
	}

	if first, last := lane.Position(from), lane.Position(to-1); first.Source == last.Source {
		if own := j.findCommonError(first.Source, first.Line, last.Line); own != nil {
			clauses = append(clauses, "logged the quoted error")
			x.HistoryLines = append(x.HistoryLines, own.quoteCounted("{}"))
		}
	}
	if len(clauses) == 0 {
		return
	}

	node, events := say.ID(j, lane.Node), say.Words(say.Phrase(phrase.List(clauses)))
	sentence := say.Format("Node {} {}.", node, events)
	if since != "" {
		sentence = say.Format("History of node {} {}: it {}.", node, say.Words(say.Phrase(since)), events)
	}
	if x.History != "" {
		x.History += " "
	}
	x.History += sentence
	x.HistoryLines = append(x.HistoryLines, j.quote(lines)...)
}

// note counts an event, and keeps the words of the earliest.
func (m *moment) note(at timeline.Proof, says say.Phrase, values ...say.Value) {
	if m.count == 0 || at.I < m.I {
		m.Proof, m.says = at, say.Clause(says, values...)
	}
	m.count++
}

func findRestarts(lane *timeline.Lane, from, to int) (m moment) {
	for _, process := range lane.Incarnations[1:] {
		if process.Begin < from || process.Begin >= to || process.Opened != "boot" {
			continue
		}

		at := lane.Proof(process.Begin)
		if start := at.Event(); start.Has(model.HasLast) {
			m.note(at, "restarted with last index {}", say.Index(at, int64(start.Last)))
		} else {
			m.note(at, "restarted")
		}
	}
	return m
}

// listReceipts returns the messages of a type that a lane receives in [from, to), by sender.
func listReceipts(lane *timeline.Lane, t model.MessageType, from, to int) (list []timeline.Proof) {
	for _, c := range lane.Channels(timeline.In) {
		for _, i := range lane.Receives(c) {
			if c.Type == t && from <= int(i) && int(i) < to {
				list = append(list, lane.Proof(int(i)))
			}
		}
	}
	return list
}

func findSnapshots(lane *timeline.Lane, from, to int) (m moment) {
	for _, at := range listReceipts(lane, model.MsgSnap, from, to) {
		if index := at.Event().Snapshot; index > 0 {
			m.note(at, "received a snapshot at {}", say.Index(at, int64(index)))
		} else {
			m.note(at, "received a snapshot")
		}
	}
	return m
}

// findTruncations finds the first append of a later term that starts below an entry which the node has created as a leader, and which
// it has not committed. No statement logs a truncation itself.
func findTruncations(lane *timeline.Lane, from, to int) (m moment) {
	for _, ten := range lane.Tenures() {
		proposed, hasProposed := lane.Last(model.Proposed, ten.End)
		if !hasProposed || proposed.I < max(from, ten.Begin) {
			continue
		}

		own := proposed.Event().Index
		commit, _ := lane.CommitAt(ten.End)
		overlaps := func(at timeline.Proof) bool {
			e := at.Event()
			startsBelow := e.Has(model.HasIndex) && e.Index < own
			return startsBelow && e.Entries > 0 && e.Term > ten.Term
		}

		if appends := generic.Filter(listReceipts(lane, model.MsgApp, ten.End, to), overlaps); len(appends) > 0 && commit < own {
			first := slices.MinFunc(appends, func(a, b timeline.Proof) int { return a.I - b.I })
			m.note(first, "got entries of term {} while its own entry {} was uncommitted",
				say.Term(first, int64(first.Event().Term)), say.Index(proposed, int64(own)))
		}
	}
	return m
}

// findRoleChanges finds the beginnings and the ends of a node's leaderships. Its other roles change nothing in its log.
func findRoleChanges(lane *timeline.Lane, from, to int) (m moment) {
	for _, ten := range lane.Tenures() {
		term := say.Term(lane.Proof(ten.Begin), int64(ten.Term))
		if from < ten.Begin && ten.Begin < to {
			m.note(lane.Proof(ten.Begin), "became the leader of term {}", term)
		}
		if wasKilled := lane.RestartBetween(ten.End-1, min(ten.End, to-1)); from < ten.End && ten.End < to && !wasKilled {
			m.note(lane.Proof(ten.End), "stopped leading term {}", term)
		}
	}
	return m
}
