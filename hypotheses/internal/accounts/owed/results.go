package owed

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/why/recent"
	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A result is a line that ends a client's wait.
type result struct {
	timeline.Proof
	outcome model.WriteOutcome
}

var resultKinds = [...]model.Kind{model.Replied, model.ProposalDropped, model.ProposalTimedOut}

// A meaning is what the text of a client's error says, whichever node returns it.
type meaning uint8

const (
	unknownError meaning = iota
	redirect
	requestFault // the client asked for something that the application does not allow
	systemFault  // of the disk, the network or the process
)

func meaningOf(text string) meaning {
	switch class := errclass.Of(text); {
	case errclass.IsRedirect(text):
		return redirect
	case errclass.IsFaultOfRequest(text):
		return requestFault
	case class.InTransport != "", class.InStorage != "":
		return systemFault
	}
	return unknownError
}

// outcomeOf returns the outcome that a line of one of resultKinds gives its write.
func (j *Judge) outcomeOf(p timeline.Proof) model.WriteOutcome {
	e := p.Event()
	switch {
	case e.Kind == model.ProposalTimedOut:
		return model.WriteFailed
	case e.Kind == model.Replied && !e.Has(model.HasText):
		return model.WriteSucceeded
	}

	m := meaningOf(e.Text)
	switch isUnknown := m == unknownError && e.Kind == model.Replied; {
	case m == redirect && !e.Has(model.HasIndex) && !keepsLeading(p):
		return model.WriteRefused
	case m == requestFault, isUnknown && p.FollowsOwnCommit():
		return model.WriteRejected
	case isUnknown && !leadsAt(p):
		return model.WriteRefused
	}
	return model.WriteFailed
}

func leadsAt(p timeline.Proof) bool {
	role, _ := p.Lane.RoleAt(p.I + 1)
	return role.Role == model.Leader
}

// keepsLeading reports whether a line's node leads, and sends as a leader after it. One that has stepped down without a line does not.
func keepsLeading(p timeline.Proof) bool {
	l := p.Lane
	role, _ := l.RoleAt(p.I + 1)
	return role.Role == model.Leader && slices.ContainsFunc(l.Channels(timeline.Out), func(c timeline.Channel) bool {
		sends := l.Sends(c)
		next, _ := slices.BinarySearch(sends, int32(p.I))
		return slices.Contains(recent.FromLeader, c.Type) && next < len(sends) && l.Event(int(sends[next])).Term <= role.Term
	})
}

// listResultsAfter returns the results that follow a line, in the order of time.
func (j *Judge) listResultsAfter(p timeline.Proof) []result {
	var results []result
	for _, line := range j.listAfter(p, resultKinds[:]...) {
		results = append(results, result{line, j.outcomeOf(line)})
	}
	return results
}

// withOutcome returns the lines of the results that have one of some outcomes.
func withOutcome(results []result, outcomes ...model.WriteOutcome) (lines []timeline.Proof) {
	for _, r := range results {
		if slices.Contains(outcomes, r.outcome) {
			lines = append(lines, r.Proof)
		}
	}
	return lines
}

// countWrites fills the totals of the account of writes, and finds the newest success.
func (j *Judge) countWrites() {
	w := &j.writes
	var taken, entries, answered int
	var direct, forwarded []timeline.Proof // the successes on a leader, and on other nodes
	for _, l := range j.t.Lanes {
		lo, hi := l.Bounds()
		entries += l.Count(model.Proposed, lo, hi)
		for _, ten := range l.Tenures() {
			taken += l.Count(j.demand, findElection(ten), ten.End)
		}

		var last timeline.Proof
		for _, kind := range resultKinds {
			for _, p := range l.All(kind, lo, hi) {
				outcome, leads := j.outcomeOf(p), leadsAt(p)
				if leads || outcome != model.WriteRefused {
					answered++
				}

				switch outcome {
				case model.WriteSucceeded:
					w.Succeeded++
					last = p
					if leads {
						direct = append(direct, p)
					} else {
						forwarded = append(forwarded, p)
					}
				case model.WriteRejected:
					w.Rejected++
				case model.WriteRefused:
					w.Refused++
				default:
					w.Failed++
				}
			}
		}
		j.lastSuccess = j.later(j.lastSuccess, last)
	}

	// A forwarded write may have a result on both nodes. There are then more results than entries.
	if entries == 0 {
		entries = int(j.commit) + 1 // a log may count from zero
	}
	if w.Succeeded > entries {
		w.Succeeded -= countAnsweredTwice(direct, forwarded)
	}

	w.Commit = uint64(max(j.t.Logged(j.commit), 0))
	switch {
	case j.lastSuccess.OK() && !j.isHandOver(j.lastSuccess):
		w.Stage, w.Unanswered = model.ToResult, max(0, taken-answered)
	case j.logs(j.demand):
		w.Stage = model.ToCommit
		j.countCommittedWrites()
	default:
		w.Stage, w.Succeeded = model.EntriesOnly, 0
	}

	w.InFlight = min(w.Unanswered, j.countInFlight())
	w.Unanswered -= w.InFlight
}

// countAnsweredTwice counts the forwarded successes that the leader may have logged as well. A library forwards a write without
// the leader's program seeing it, so that only the follower logs a result for that index.
func countAnsweredTwice(direct, forwarded []timeline.Proof) int {
	onLeader := map[model.Index]bool{}
	for _, p := range direct {
		e := p.Event()
		if !e.Has(model.HasIndex) {
			return min(len(direct), len(forwarded))
		}
		onLeader[e.Index] = true
	}

	twice := 0
	for _, p := range forwarded {
		if e := p.Event(); !e.Has(model.HasIndex) || onLeader[e.Index] {
			twice++
		}
	}
	return min(len(direct), twice)
}

// countInFlight counts the writes that the lasting leader took within its last grace, and that have not reached the account's stage.
func (j *Judge) countInFlight() int {
	ten := j.lastingTenure()
	if ten == nil {
		return 0
	}

	l, from := ten.Lane, findElection(ten)
	last, _ := l.LastAt(ten.End)
	open := int(last) - int(j.commit)
	if j.writes.Stage == model.ToResult {
		open = l.Count(j.demand, from, ten.End)
		for _, kind := range resultKinds {
			open -= l.Count(kind, from, ten.End)
		}
	}
	return max(0, min(open, l.Count(j.demand, j.dueIn(ten), ten.End)))
}

// isHandOver reports whether a success may only say that Raft has been given the write.
func (j *Judge) isHandOver(success timeline.Proof) bool {
	return !success.Event().Set.Has(model.HasIndex) && !slices.ContainsFunc(j.t.Lanes, (*timeline.Lane).AnswersAfterCommit)
}

// countCommittedWrites counts the entries of writes that their own leader commits. Without their indexes, it counts none.
func (j *Judge) countCommittedWrites() {
	j.writes.Succeeded = 0
	arrived, forwarded := -j.writes.Refused, 0
	for _, l := range j.t.Lanes {
		arrived += l.Shows(j.demand)
		forwarded += l.Prints(timeline.In, model.MsgProp)
	}
	if forwarded > 0 && !j.hasRules { // a library's helper logs no index for those
		return
	}

	for _, ten := range j.t.Tenures() {
		commit, _ := ten.Lane.CommitAt(ten.End - 1)
		if final, _ := ten.Lane.CommitAt(ten.End); ten == j.lastTenure() {
			commit = max(commit, final, j.commit)
		}

		for _, p := range ten.Lane.All(model.Proposed, findElection(ten), ten.End) {
			if e := p.Event(); e.Index > commit || !j.committed.OK() {
				j.writes.Unanswered++
			} else if e.Has(model.HasIndex) {
				j.writes.Succeeded++
			}
		}
	}

	// A leader may also log its empty entry and each change of membership as proposed.
	j.writes.Succeeded = max(0, min(j.writes.Succeeded, arrived-j.writes.Unanswered))
}

// findElection returns the position from which a leader takes writes. If it logs no role, its tenure begins only with its first entry or
// append, and the vote that elected it is its last receipt before that.
func findElection(ten *timeline.Tenure) int {
	vote, ok := ten.Lane.Last(model.Received, ten.Begin)
	if ok && vote.Event().Type == model.MsgVoteResp && ten.Lane.Shows(model.RoleChanged) == 0 {
		return vote.I
	}
	return ten.Begin
}
