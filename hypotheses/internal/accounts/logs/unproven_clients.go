package logs

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// findUnservedClients looks for repeatedly rejected or timed-out client requests in logs that omit the Raft state. Such logs
// cannot show the reason, but the group must not be reported as healthy.
func (in *input) findUnservedClients() []*span {
	if !in.isSparse() || in.hasResults() {
		return nil
	}

	var first, last timeline.Proof // on the node with the most failed requests
	n, all := 0, 0
	for _, l := range in.timeline.Lanes {
		from, to, own := in.countUnserved(l)
		if own > n {
			first = from
			last = to
			n = own
		}
		all += own
	}

	areTooFew := n < in.patience.Rounds || all < manyRounds*in.patience.Rounds
	if areTooFew || in.isServedSince(first) || in.patience.InfersTypes && in.isServedAfter(first, last) {
		return nil
	}

	l := first.Lane
	role, _ := l.RoleAt(last.I + 1)
	summary := say.Format("client requests to {} are rejected or time out ({}); these logs do not show why",
		say.Node(in, l.Node), say.Times(n))
	ask := "log each node's role, term and leader whenever they change (fields role, term and lead), and the commit index"
	open := []*catalogue.Hypothesis{catalogue.ProposalDropped, catalogue.NoLeader, catalogue.NoBroadcast, catalogue.ApplyStalled}
	if l.Shows(model.State) > 0 {
		ask = "log each proposal with its index when it is created, forwarded and appended, and log the reply to the client"
	}

	if isCampaigning(role) && !hearsLeader(l, int(role.At), last.I) {
		summary = say.Format("{} campaigns without finding a leader, and client requests to it are rejected or time out ({})",
			say.Node(in, l.Node), say.Times(n))
		ask = "add the logs of all nodes, including vote requests and responses"
		open = []*catalogue.Hypothesis{catalogue.NoLeader, catalogue.NoBroadcast, catalogue.NoQuorum}
	}

	r := in.newSpan(check.Down, first, role.Term, summary)
	r.SuspectAny(open, append(in.quote(first, "the first failed client request"), in.quote(last, "the last failed client request")...), ask)
	return one(r)
}

// isServedAfter reports whether a node's clients were only refused, as by a follower or during an
// election, and an entry committed after the last refusal.
func (in *input) isServedAfter(first, last timeline.Proof) bool {
	return first.Lane.Count(model.ProposalTimedOut, first.I, last.I+1) < in.patience.Rounds && in.findCommitSince(last).OK()
}

// isSparse reports whether the logs omit what known systems print: they are parsed heuristically, or no line shows a node's
// state.
func (in *input) isSparse() bool {
	if in.shows.IsAllGuessed() {
		return true
	}
	for _, l := range in.timeline.Lanes {
		if l.Shows(model.State)+l.Shows(model.RoleChanged)+l.Shows(model.SymptomSeen) > 0 {
			return false
		}
	}
	return len(in.timeline.Lanes) > 0
}

// countUnserved counts a node's rejected and timed-out proposals. The count is 0 if the node accepted more than that in the
// same period.
func (in *input) countUnserved(l *timeline.Lane) (first, last timeline.Proof, n int) {
	lo, hi := l.Bounds()
	for _, k := range [...]model.Kind{model.ProposalDropped, model.ProposalTimedOut} {
		list := l.All(k, lo, hi)
		if len(list) == 0 {
			continue
		}
		n += len(list)
		if !first.OK() || list[0].I < first.I {
			first = list[0]
		}
		if p := list[len(list)-1]; !last.OK() || p.I > last.I {
			last = p
		}
	}

	if n > 0 && in.countAccepted(l, first, last) > n {
		return first, last, 0
	}
	return first, last, n
}

// showsClientFailure reports whether the test failed, or a proposal timed out between two positions of l.
func (in *input) showsClientFailure(l *timeline.Lane, from, to int) bool {
	return in.test == model.TestFailed || l.Count(model.ProposalTimedOut, from, to) > 0
}

func isCampaigning(r timeline.RoleStep) bool {
	return r.Role == model.Candidate || r.Role == model.PreCandidate
}
