package logs

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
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
		peer, low := first.Event().Peer, sayIndex(first, newest)
		return one(in.newSuspicion(catalogue.NoQuorum, first, cause{causes.Rejected, []model.NodeID{peer},
			say.Format("the next index of node {} oscillates: it rises and falls back to {} ({}), and its match index does not advance",
				say.ID(in, peer), low, say.Times(len(list))),
			check.AddQuotes(in.quote(first, "next falls to {}", low), in.quote(list[len(list)-1], "next falls to {} again", low)...)},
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

	match := sayIndex(rows[i], rows[i].Event().Match)
	found := cause{causes.LogLost, []model.NodeID{peer},
		say.Format("node {} reports that its log ends at {}, below its match index {}, unless that response is stale",
			say.ID(in, peer), sayIndex(last, e.Hint), match),
		check.AddQuotes(in.quote(rows[i], "match is {}", match), in.quote(last, "entry {} is rejected", sayIndex(last, e.Index))...)}
	ask := say.Format("log the accepted appends of node {}, and its last index after each", say.ID(in, peer))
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

	isRepeat := list[at-1].Event().Index == list[at].Event().Index
	before, now := sayIndex(list[at-1], list[at-1].Event().Index), sayIndex(list[at], list[at].Event().Index)
	summary := say.Format("node {} applies entry {} after entry {}", say.ID(in, l.Node), now, before)
	if isRepeat {
		if single < 3*odd {
			return nil // the lines are samples of the applied index
		}
		summary = say.Format("node {} applies entry {} twice", say.ID(in, l.Node), now)
	}

	return one(in.newSuspicion(catalogue.ApplyStalled, list[at], cause{causes.AppliedOutOfOrder, []model.NodeID{l.Node}, summary,
		check.AddQuotes(in.quote(list[at-1], "entry {} is applied", before), in.quote(list[at], "then entry {} is applied", now)...)},
		"log each start of the node, and log each entry once, while holding the lock under which it is applied"))
}

// findCommitBeyondLog finds a line whose commit index is above its last index. Entries may be lost, or either index may be wrong.
func (in *input) findCommitBeyondLog(l *timeline.Lane) []*span {
	for _, p := range l.BrokenRows() {
		e := p.Event()
		if e.Applied > e.Commit {
			continue
		}

		commit, last := sayIndex(p, e.Commit), sayIndex(p, e.Last)
		summary := say.Format("node {} reports commit index {}, above its last index {}", say.ID(in, l.Node), commit, last)
		found := cause{causes.LogLost, []model.NodeID{l.Node}, summary, in.quote(p, "commit {}, last index {}", commit, last)}
		r := in.newSuspicion(catalogue.NoQuorum, p, found, "log the node's accepted appends, and its last index at each start")
		r.Causes[0].Suggested = true
		return one(r)
	}
	return nil
}
