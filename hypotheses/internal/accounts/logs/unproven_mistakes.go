package logs

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// These mistakes are common in a hand-written Raft. Each also has a harmless explanation, so none is ever confirmed.

// findOddProgress reads each follower's Progress rows in a node's last tenure. Exactly read logs have the audit for that.
func (in *input) findOddProgress(l *timeline.Lane) (spans []*span) {
	if !in.shows.IsAllGuessed() || len(l.Tenures()) == 0 {
		return nil
	}
	last := l.Tenures()[len(l.Tenures())-1]
	rows := map[model.NodeID][]timeline.Proof{}
	for _, p := range l.All(model.ProgressRow, last.Begin, last.End) {
		rows[p.Event().Peer] = append(rows[p.Event().Peer], p)
	}
	for _, peer := range generic.SortedKeys(rows) {
		spans = slices.Concat(spans, in.findOscillatingNext(rows[peer]), in.findRejectBelowMatch(rows[peer], last.Term))
	}
	return spans
}

// newSuspicion returns the span for a cause that the lines suggest and do not prove.
func (in *input) newSuspicion(h *catalogue.Hypothesis, at timeline.Proof, c cause, ask string) *span {
	r := in.newSpan(check.Open, at, termAt(at), c.summary, c)
	r.SuspectAny([]*catalogue.Hypothesis{h}, c.evidence, ask)
	return r
}

// findOscillatingNext looks for a follower whose next index repeatedly falls back to the same value, while its match index
// does not advance again.
func (in *input) findOscillatingNext(rows []timeline.Proof) []*span {
	falls := map[model.Index][]timeline.Proof{}
	var next, match, newest model.Index
	for _, p := range rows {
		e := p.Event()
		if e.Match > match {
			match = e.Match
			clear(falls)
		}
		if !e.Has(model.HasNext) {
			continue
		}
		if e.Next < next {
			newest = e.Next
			falls[e.Next] = append(falls[e.Next], p)
		}
		next = e.Next
	}

	if list := falls[newest]; len(list) > in.patience.Rounds {
		first := list[0]
		peer := list[0].Event().Peer
		return one(in.newSuspicion(catalogue.NoQuorum, first, cause{causes.Rejected, []model.NodeID{peer},
			fmt.Sprintf("the next index of node %s oscillates: it rises and falls back to %d (%s), and its match index does not advance",
				peer, newest, phrase.Times(len(list))),
			check.AddQuotes(in.quote(first, "next falls to %d", newest), in.quote(list[len(list)-1], "next falls to %d again", newest)...)},
			"log the term, index and result of each append and response to show what resets the next index"))
	}
	return nil
}

// findRejectBelowMatch looks for a follower whose last response rejects an entry at or below its match index.
func (in *input) findRejectBelowMatch(rows []timeline.Proof, term model.Term) []*span {
	l := rows[0].Lane
	peer := rows[0].Event().Peer
	responses := l.Receives(timeline.Channel{From: peer, To: l.Node, Type: model.MsgAppResp})
	if len(responses) == 0 {
		return nil
	}

	last := l.Proof(int(responses[len(responses)-1]))
	e := last.Event()
	if !e.Reject || e.Term != term || !e.Has(model.HasIndex|model.HasHint) {
		return nil
	}

	i := slices.IndexFunc(rows, func(p timeline.Proof) bool { return p.I < last.I && p.Event().Match >= max(e.Index, e.Hint+1) })
	if i < 0 {
		return nil
	}

	match := rows[i].Event().Match
	found := cause{causes.LogLost, []model.NodeID{peer},
		in.timeline.Sprintf("node %s reports that its log ends at %d, below its match index %d, unless that response is stale",
			peer, e.Hint, match),
		check.AddQuotes(in.quote(rows[i], "match is %d", match), in.quote(last, "entry %d is rejected", e.Index)...)}
	ask := fmt.Sprintf("log the accepted appends of node %s, and its last index after each", peer)
	return one(in.newSuspicion(catalogue.NoQuorum, last, found, ask))
}

// findAppliedAgain finds an applied index that falls, or repeats in a log that prints each
// entry once. A fall to the first index is a restart that was not logged.
func (in *input) findAppliedAgain(l *timeline.Lane) []*span {
	if !in.shows.IsAllGuessed() {
		return nil
	}

	lo, hi := l.Bounds()
	list := l.All(model.Applied, lo, hi)
	var single, odd, at int
	for i := 1; i < len(list); i++ {
		before := list[i-1].Event().Index
		now := list[i].Event().Index
		switch {
		case now == before+1:
			single++
		case now <= before && now > list[0].Event().Index && !l.RestartBetween(list[i-1].I, list[i].I):
			odd++
			if at == 0 || now < before {
				at = i
			}
		}
	}

	if at == 0 {
		return nil
	}

	before := list[at-1].Event().Index
	now := list[at].Event().Index
	summary := in.timeline.Sprintf("node %s applies entry %d after entry %d", l.Node, now, before)
	if now == before {
		if single < 3*odd {
			return nil // the lines are samples of the applied index
		}
		summary = in.timeline.Sprintf("node %s applies entry %d twice", l.Node, now)
	}

	return one(in.newSuspicion(catalogue.ApplyStalled, list[at], cause{causes.AppliedOutOfOrder, []model.NodeID{l.Node}, summary,
		check.AddQuotes(in.quote(list[at-1], "entry %d is applied", before), in.quote(list[at], "then entry %d is applied", now)...)},
		"log each start of the node, and log each entry once, while holding the lock under which it is applied"))
}

// findCommitBeyondLog finds a line whose commit index is above its last index. Entries may be lost, or either index may be wrong.
func (in *input) findCommitBeyondLog(l *timeline.Lane) []*span {
	for _, p := range l.BrokenRows() {
		e := p.Event()
		if e.Applied > e.Commit {
			continue
		}

		summary := in.timeline.Sprintf("node %s reports commit index %d, above its last index %d", l.Node, e.Commit, e.Last)
		found := cause{causes.LogLost, []model.NodeID{l.Node}, summary, in.quote(p, "commit %d, last index %d", e.Commit, e.Last)}
		r := in.newSuspicion(catalogue.NoQuorum, p, found, "log the node's accepted appends, and its last index at each start")
		r.Causes[0].Suggested = true
		return one(r)
	}
	return nil
}
