package hypotheses

import (
	"fmt"

	"github.com/raftdiag/raftdiag"
)

// lastElection returns that the logs end within an election, though no node says that it
// lacks a leader, or nil.
func (r *rows) lastElection(name string) *outcome {
	if l := r.history.groups[name]; l != nil && l.yielded != nil && min(r.end, r.over)-l.yielded.at <= r.times(missed) {
		// It may have given way to another candidate. Only a quiet time after it shows heartbeats.
		return &outcome{open: true, unsure: true, first: l.yielded, words: fmt.Sprintf("%s stops campaigning where the logs end, and no line names a leader", l.yielded.by)}
	}
	if f := r.lastVote(name); f != nil {
		return &outcome{open: true, unsure: true, first: f, words: fmt.Sprintf("%s votes where the logs end, and no line names a leader after that", f.by)}
	}
	if f := r.newerTerm(name); f != nil {
		o := &outcome{open: true, unsure: true, first: f, words: fmt.Sprintf("%s learns of term %d where the logs end, and no line names a leader of it", f.by, f.Term)}
		if f.of != nil && (f.Type == raftdiag.MsgAppResp || f.Type == raftdiag.MsgHeartbeatResp) {
			o.causes = []raftdiag.Cause{perhaps("disruptive-node", []*member{f.of}, r.quote(f, f.of.name+" answers the leader in a higher term"))}
		}
		return o
	}
	return nil
}

// newerTerm is the line with which a node learns of a term after that of every leader that
// is known, if no line tells of a leader since.
func (h *history) newerTerm(group string) *fact {
	l := h.groups[group]
	if l == nil || l.higher == nil || l.named == nil || !l.named.Has(raftdiag.HasTerm) {
		return nil
	}
	if f := l.higher; f.no > l.named.no && f.Term > l.named.Term && l.terms[f.Term] == nil && !h.excused(f) {
		return f
	}
	return nil
}

// lastVote is a vote that is granted just before the logs end, and after the last line that
// tells of a leader.
func (h *history) lastVote(group string) *fact {
	l := h.groups[group]
	if l == nil || l.named == nil || !h.aligned {
		return nil
	}
	end := min(h.end, h.over)
	for _, f := range between(l.turns, max(l.named.until+h.times(atOnce)+1, end-h.times(around)), h.over-1) {
		if f.sign == raftdiag.VoteGranted && !h.excused(f) && (f.Type == raftdiag.MsgPreVote || l.terms[f.Term] == nil) {
			return f
		}
	}
	return nil
}
