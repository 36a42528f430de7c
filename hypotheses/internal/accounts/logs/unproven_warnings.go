package logs

import (
	"cmp"
	"slices"

	"go.etcd.io/raft/v3/quorum"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// findRepeatedWarnings judges logs that contain only warnings and errors. They cannot confirm a failure point, but the group
// is not healthy if proposals are repeatedly rejected or time out, or if failing links leave no quorum. The transport errors
// supply the possible causes.
func (in *input) findRepeatedWarnings() []*span {
	if in.hasRoutineLines() {
		return nil
	}

	var at timeline.Proof
	var what []string
	total := 0
	for _, l := range in.timeline.Lanes {
		lo, hi := l.Bounds()
		for _, k := range []struct {
			kind model.Kind
			says say.Phrase
		}{{model.ProposalDropped, "node {} rejects proposals ({})"}, {model.ProposalTimedOut, "clients of node {} time out ({})"}} {
			list := l.All(k.kind, lo, hi)
			total += len(list)
			if len(list) < in.patience.Rounds {
				continue
			}
			if !at.OK() {
				at = list[0]
			}
			what = append(what, say.Format(k.says, say.ID(in, l.Node), say.Times(len(list))))
		}
	}

	suspects := []*catalogue.Hypothesis{catalogue.NoLeader, catalogue.ProposalDropped}
	found, cut := in.findBrokenLinks()
	if cut {
		suspects = []*catalogue.Hypothesis{catalogue.NoDelivery, catalogue.NoLeader}
		what = append(what, "so many transports report errors that every quorum includes one of them")
		if !at.OK() && len(found) > 0 {
			at = found[0].at
		}
	}

	areWritesFailing := total >= in.patience.Rounds || cut
	if !areWritesFailing || !at.OK() {
		return nil
	}

	summary := what[0]
	if len(what) > 1 {
		summary += "; and " + what[1]
	}

	var links []cause
	for _, l := range found {
		links = append(links, in.transportCause(l.to, l.at)...)
	}

	r := in.newSpan(check.Down, at, 0, summary+"; warnings and errors alone do not show why writes fail to commit", links...)
	gap, _ := in.findWarningsOnly()
	r.Ask(gap.Ask)
	for i, h := range suspects {
		r.AddSuspect(h, 0.4-0.1*float64(i))
	}

	for _, h := range catalogue.Points {
		*r.Finding(h) = check.Finding{Says: gap.Why, Missing: []string{gap.Missing}, Ask: gap.Ask}
		if !slices.Contains(suspects, h) {
			r.AddSuspect(h, 0.1)
		}
	}
	return one(r)
}

// A brokenLink is a direction between two nodes in which sends fail repeatedly.
type brokenLink struct {
	at timeline.Proof // the first error
	to model.NodeID
}

// findBrokenLinks returns the broken links, and whether they leave no node connected to a quorum.
func (in *input) findBrokenLinks() (list []brokenLink, cut bool) {
	broken := map[[2]model.NodeID]bool{}
	for _, l := range in.timeline.Lanes {
		lo, hi := l.Bounds()
		n := map[model.NodeID]int{}
		first := map[model.NodeID]timeline.Proof{}
		for _, p := range l.All(model.SendFailed, lo, hi) {
			e := p.Event()
			to := cmp.Or(e.Peer, e.To)
			n[to]++
			if n[to] == 1 {
				first[to] = p
			}
		}

		for _, to := range generic.SortedKeys(n) {
			if to != 0 && n[to] >= manyRounds*in.patience.Rounds {
				list = append(list, brokenLink{first[to], to})
				broken[[2]model.NodeID{l.Node, to}] = true
			}
		}
	}

	voters := in.allVoters()
	for _, n := range voters.All() {
		votes := map[model.NodeID]bool{}
		for _, o := range voters.All() {
			votes[o] = !broken[[2]model.NodeID{n, o}] && !broken[[2]model.NodeID{o, n}]
		}
		if voters.Vote(votes) == quorum.VoteWon {
			return list, false
		}
	}
	return list, len(list) > 0
}
