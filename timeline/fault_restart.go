package timeline

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// A Restart is what the responses of a process had promised, and the state with which its successor starts. Each line may be missing.
type Restart struct {
	Ack          Proof // the accept with the highest term and index
	Acknowledged model.Index
	Promise      Proof // the first vote or accept of the highest term
	Promised     model.Term

	LastRow Proof
	Last    model.Index
	TermRow Proof // it is unset if that line may precede the loading of the term
	Term    model.Term
}

// LosesLog reports whether the node restarts without an entry that it had acknowledged.
func (r *Restart) LosesLog() bool { return r.LastRow.OK() && r.Last < r.Acknowledged }

// LosesTerm reports whether the node restarts in a lower term than that of a vote or an accept that it had sent.
func (r *Restart) LosesTerm() bool { return r.TermRow.OK() && r.Term < r.Promised }

// RestartOf describes the start of incarnation k of a lane. It is zero if no process is known to precede that.
func (t *Timeline) RestartOf(l *Lane, k int) (r Restart) {
	if k == 0 || l.Incarnations[k].Opened == "file" {
		return r
	}

	r.readPromises(t, l, l.Incarnations[k-1])
	r.readState(l, l.Incarnations[k])
	if r.LosesLog() && r.Last == 0 && t.WasRemovedAfter(r.Ack) {
		return Restart{}
	}
	return r
}

func (r *Restart) readPromises(t *Timeline, l *Lane, inc Incarnation) {
	var ackTerm model.Term
	for c, positions := range l.sends.all() {
		if c.Type != model.MsgVoteResp && c.Type != model.MsgAppResp || c.From != l.Node {
			continue
		}

		for _, i := range positionsIn(positions, inc.Begin, inc.End) {
			sent := l.rec(int(i))
			if sent.isReject() || !sent.has(model.HasTerm) {
				continue
			}

			isNewer := sent.term() > ackTerm || sent.term() == ackTerm && sent.index() > r.Acknowledged
			if c.Type == model.MsgAppResp && sent.isAccept() && isNewer && t.responseWasSent(l, int(i), inc.End) {
				r.Ack, r.Acknowledged, ackTerm = Proof{l, int(i)}, sent.index(), sent.term()
			}
			if sent.term() > r.Promised && t.responseWasSent(l, int(i), inc.End) {
				r.Promise, r.Promised = Proof{l, int(i)}, sent.term()
			}
		}
	}
}

func (r *Restart) readState(l *Lane, inc Incarnation) {
	hasTerm := false
	for i := inc.Begin; i < min(inc.End, inc.Begin+4*blockRows); i++ {
		e := l.Event(i)
		isStart := e.Kind == model.Booted
		if (isStart || e.Kind == model.LogRow) && e.Has(model.HasLast) && !r.LastRow.OK() {
			r.LastRow, r.Last = Proof{l, i}, e.Last
		}

		if (isStart || e.Kind == model.State) && e.Has(model.HasTerm) && !hasTerm {
			hasTerm = true

			// An author may log the start before the term is loaded.
			if hasLog := isStart && e.Last > 1 && !e.Has(model.InferredOrder); hasLog || e.Term > 0 {
				r.TermRow, r.Term = Proof{l, i}, e.Term
			}
		}
	}
}

func (t *Timeline) findRestart(l *Lane, fits func(*Restart) bool) (Restart, bool) {
	for k := 1; k < len(l.Incarnations); k++ {
		if r := t.RestartOf(l, k); fits(&r) {
			return r, true
		}
	}
	return Restart{}, false
}

// TermLostAfterRestart returns the first restart for which [Restart.LosesTerm] holds.
func (t *Timeline) TermLostAfterRestart(l *Lane) (vote, row Proof, was, now model.Term, ok bool) {
	r, ok := t.findRestart(l, (*Restart).LosesTerm)
	return r.Promise, r.TermRow, r.Promised, r.Term, ok
}

// RestartBetween reports whether the node restarted in (i, j], or may have: a leader became a follower in the same term.
func (l *Lane) RestartBetween(i, j int) bool {
	if l.incarnationAt(i) != l.incarnationAt(j) {
		return true
	}
	a, _ := l.RoleAt(i + 1)
	b, _ := l.RoleAt(j + 1)
	return a.Role == model.Leader && b.Role == model.Follower && a.Term == b.Term
}

// WasRemovedAfter reports whether a configuration change removed the sender of an accept after that entry had committed, and
// a later one added it again. It is then a new member, which starts with an empty log.
func (t *Timeline) WasRemovedAfter(ack Proof) bool {
	e := ack.Event()
	e.From = cmp.Or(e.From, ack.Lane.Node)
	for _, l := range t.Lanes {
		wasMember, wasRemoved := false, false
		for _, p := range l.Configs() {
			c := p.Event().Config
			isMember := slices.Contains(c.Voters, e.From) || slices.Contains(c.Learners, e.From)
			if isMember && wasRemoved {
				return true
			}
			commit, _ := l.CommitAt(p.I)
			isRemoval := wasMember && !isMember && len(c.Voters) > 0 // a node that starts empty lists no voters
			wasMember, wasRemoved = isMember, wasRemoved || isRemoval && commit >= e.Index
		}
	}
	return false
}
