package gates

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// suspicions looks for mistakes that are common in a program's own Raft, where nothing
// else was found. Each has an innocent explanation too, and so stays an open question.
func (j *judgement) suspicions() {
	if len(j.episodes)+len(j.group.Violations) > 0 || !j.isAllReadByWords() {
		return
	}
	for _, l := range j.t.Lanes {
		j.appliedAgain(l)
		tenures := l.Tenures()
		if len(tenures) == 0 {
			continue
		}
		last := tenures[len(tenures)-1]
		rows := map[raftdiag.NodeID][]timeline.Proof{}
		for _, p := range l.All(raftdiag.ProgressRow, last.Begin, last.End) {
			rows[p.Event().Peer] = append(rows[p.Event().Peer], p)
		}
		for _, peer := range generic.SortedKeys(rows) {
			j.nextOscillates(rows[peer])
			j.endsBelowMatch(rows[peer], last.Term)
		}
	}
}

// suspect files a cause that the lines suggest and do not prove.
func (j *judgement) suspect(h *catalogue.Hypothesis, at timeline.Proof, c cause, ask string) {
	role, _ := at.Lane.RoleAt(at.I + 1)
	ep := j.plain(h, h.Gates[0], at, role.Term, c.summary)
	ep.Impact = raftdiag.SlowedBy // no line shows a write that failed
	j.settle(ep, []cause{c})
	j.leaveUnknown(ep, []*catalogue.Hypothesis{h}, c.summary, ask, c.evidence)
}

// nextOscillates finds that next of a follower falls to one index again and again, to the
// end of its rows, while its match stands still.
func (j *judgement) nextOscillates(rows []timeline.Proof) {
	falls := map[raftdiag.Index][]timeline.Proof{}
	var next, match, newest raftdiag.Index
	for _, p := range rows {
		e := p.Event()
		if e.Match > match {
			match = e.Match
			clear(falls)
		}
		if !e.Has(raftdiag.HasNext) {
			continue
		}
		if e.Next < next {
			newest, falls[e.Next] = e.Next, append(falls[e.Next], p)
		}
		next = e.Next
	}
	if list := falls[newest]; len(list) > j.pat.Rounds {
		first, peer := list[0], list[0].Event().Peer
		j.suspect(catalogue.NoQuorum, first, cause{"rejected", []raftdiag.NodeID{peer},
			fmt.Sprintf("next of node %s oscillates: it rises and falls back to %d, %s, and its match does not move", peer, newest, phrase.Times(len(list))),
			check.AddQuotes(j.quote(first, "next falls to %d", newest), j.quote(list[len(list)-1], "next falls to %d again", newest)...)},
			"log each append and each response with term, index and success: they show what sets next back")
	}
}

// endsBelowMatch finds that a follower's last response rejects an entry that its match covers.
func (j *judgement) endsBelowMatch(rows []timeline.Proof, term raftdiag.Term) {
	l, peer := rows[0].Lane, rows[0].Event().Peer
	heard := l.Receives(timeline.Channel{From: peer, To: l.Node, Type: raftdiag.MsgAppResp})
	if len(heard) == 0 {
		return
	}
	answer := l.Proof(int(heard[len(heard)-1]))
	e := answer.Event()
	if !e.Reject || e.Term != term || !e.Has(raftdiag.HasIndex|raftdiag.HasHint) {
		return
	}
	if i := slices.IndexFunc(rows, func(p timeline.Proof) bool { return p.I < answer.I && p.Event().Match >= max(e.Index, e.Hint+1) }); i >= 0 {
		match := rows[i].Event().Match
		j.suspect(catalogue.NoQuorum, answer, cause{"log-lost", []raftdiag.NodeID{peer},
			fmt.Sprintf("node %s answers that its log ends at %d, below its match %d; or that answer is an old one", peer, e.Hint, match),
			check.AddQuotes(j.quote(rows[i], "match is %d", match), j.quote(answer, "entry %d is rejected", e.Index)...)},
			fmt.Sprintf("log the accepted appends of node %s, and its last index after each", peer))
	}
}

// appliedAgain finds an applied index that falls, or repeats in a log that prints each
// entry once. A fall to the first index is a restart that was not logged.
func (j *judgement) appliedAgain(l *timeline.Lane) {
	lo, hi := l.Bounds()
	list := l.All(raftdiag.Applied, lo, hi)
	var single, odd, at int
	for i := 1; i < len(list); i++ {
		before, now := list[i-1].Event().Index, list[i].Event().Index
		switch {
		case now == before+1:
			single++
		case now <= before && now > list[0].Event().Index && !l.RestartBetween(list[i-1].I, list[i].I):
			if odd++; at == 0 || now < before {
				at = i
			}
		}
	}
	if at == 0 {
		return
	}
	before, now := list[at-1].Event().Index, list[at].Event().Index
	summary := fmt.Sprintf("node %s applies entry %d after entry %d", l.Node, now, before)
	if now == before {
		if single < 3*odd {
			return // the lines are samples of the applied index
		}
		summary = fmt.Sprintf("node %s applies entry %d twice", l.Node, now)
	}
	j.suspect(catalogue.ApplyStalled, list[at], cause{"applied-out-of-order", []raftdiag.NodeID{l.Node}, summary,
		check.AddQuotes(j.quote(list[at-1], "entry %d is applied", before), j.quote(list[at], "then entry %d is applied", now)...)},
		"log each start of the node, and each entry once, under the lock with which it is applied")
}
