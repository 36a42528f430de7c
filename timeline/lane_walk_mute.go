package timeline

import "github.com/raftdiag/raftdiag/model"

// A muteTerm is a term that a node leads without a line that says so: it logs no role, and sends no append. Only the leader of a
// term creates entries of that term, so its next vote request proves the leadership:
//
//	sending RequestVote         term=17 lastLogIndex=160 lastLogTerm=14
//	received RequestVote reply  term=17 voteGranted=true
//	received proposal
//	sending RequestVote         term=21 lastLogIndex=163 lastLogTerm=17
type muteTerm struct {
	term     model.Term // 0 if there is none
	elected  int        // the position of the last vote for it
	appended int        // the position of its first proposal after that, or else elected
}

// findMuteTerm looks ahead from the vote request at position i, with which the node begins a campaign in a term. Nearly every
// campaign is followed by an append or by another campaign within a few rows, which ends the search.
func (w *walker) findMuteTerm(i int, term model.Term) muteTerm {
	m, isCurrent := muteTerm{term: term}, true
	for k := i + 1; k < w.l.Incarnations[w.inc].End; k++ {
		r := w.l.rec(k)
		isMessage := !r.isWide() && (r.kind == model.Sent || r.kind == model.Received)
		isLater := isMessage && r.has(model.HasTerm) && r.term() > term

		switch {
		case r.kind == model.Proposing && isCurrent && m.appended == m.elected && m.elected > 0:
			m.appended = k
		case !isMessage:
		case isLeaderMessage(r.mtype) && (isLater || r.mayHaveTerm(term)):
			return muteTerm{}
		case r.kind == model.Sent && r.mtype == model.MsgVote && isLater:
			if m.elected == 0 || !r.has(model.HasLogTerm) || model.Term(uint32(r.a)) != term {
				return muteTerm{}
			}
			return m
		case isLater:
			isCurrent = false
		case r.kind == model.Received && r.mtype == model.MsgVoteResp && isCurrent && !r.isReject() && r.mayHaveTerm(term):
			m.elected, m.appended = k, k
		}
	}
	return muteTerm{}
}

// visitMuteTerm notes the leadership and its first entry, if the row at position i stands for one of them.
func (w *walker) visitMuteTerm(i int) {
	if i == w.mute.elected && w.role.Role == model.Candidate && w.role.Term == w.mute.term {
		w.setRole(i, model.Leader, w.mute.term, w.l.Node)
	}
	if i == w.mute.appended && w.ten != nil && w.voteTerm == w.mute.term {
		w.noteLastIndex(i, w.voteLast+1)
	}
}
