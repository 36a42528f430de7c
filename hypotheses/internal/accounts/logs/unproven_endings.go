package logs

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// findTroubledEnding prevents an all-clear if a node ends its log with many rejections or campaigns, and nothing commits meanwhile.
// Debug prints often lack the indexes and the receivers by which the other checks would follow those.
func (in *input) findTroubledEnding() []*span {
	if !in.patience.MayUseCalls && !in.shows.IsAllGuessed() {
		return nil
	}

	for _, l := range in.timeline.Lanes {
		first, rejections, campaigns := countFinalTrouble(l)
		_, hi := l.Bounds()
		switch {
		case !first.OK() || l.Count(model.Committed, first.I, hi) > 0 || in.findCommitSince(first).OK():
		case rejections >= manyRounds*in.patience.Rounds:
			return one(in.judgeUncommitted(l, first, "repeated rejections after the last commit"))
		case campaigns >= in.patience.Rounds:
			return one(in.judgeUncommitted(l, first, "repeated campaigns after the last commit"))
		}
	}
	return nil
}

// findOutlastedEntry prevents an all-clear if a proposed entry does not commit, although its log goes on in lines
// that were not recognised. The wait is then longer than the events show.
func (in *input) findOutlastedEntry() []*span {
	for _, l := range in.timeline.Lanes {
		lo, hi := l.Bounds()
		commit, isKnown := l.CommitAt(hi)
		var at timeline.Proof
		for _, p := range slices.Backward(l.All(model.Proposed, lo, hi)) {
			if p.Event().Index <= commit {
				break
			}
			at = p
		}

		if !at.OK() || !isKnown || at.Time() == model.NoStamp || in.findCommitSince(at).OK() {
			continue
		}

		end, isKnown := in.shows.EndAfter(at)
		if isKnown && time.Duration(end-at.Time()) >= in.patience.Clock && l.Count(model.Stopped, at.I, hi) == 0 {
			return one(in.judgeUncommitted(l, at, "a proposal after its last commit"))
		}
	}
	return nil
}

// countFinalTrouble counts the rejections and the campaigns that a node sends after its last append or accept.
func countFinalTrouble(l *timeline.Lane) (first timeline.Proof, rejections, campaigns int) {
	lo, hi := l.Bounds()
	var term model.Term
	for _, p := range slices.Backward(l.All(model.Sent, lo, hi)) {
		switch e := p.Event(); {
		case e.Type == model.MsgAppResp && e.Reject:
			first, rejections = p, rejections+1
		case e.Type == model.MsgVote && e.Term != term && !isFollowing(l, p.I):
			first, campaigns, term = p, campaigns+1, e.Term
		case e.Type == model.MsgApp, e.Type == model.MsgAppResp, e.Type == model.MsgHeartbeat, e.Type == model.MsgHeartbeatResp:
			return first, rejections, campaigns
		}
	}
	return first, rejections, campaigns
}

// isFollowing reports whether a node hears from a leader after position i. Its responses may not be logged.
func isFollowing(l *timeline.Lane, i int) bool {
	return slices.ContainsFunc(l.Channels(timeline.In), func(c timeline.Channel) bool {
		at := l.Receives(c)
		return (c.Type == model.MsgApp || c.Type == model.MsgHeartbeat) && len(at) > 0 && int(at[len(at)-1]) > i
	})
}

// findRisingTerms prevents a healthy verdict if a log ends many terms after the last leader. Each term is an election, whether or not
// its lines were recognised. One term is enough if the node campaigns alone.
func (in *input) findRisingTerms() []*span {
	last := in.lastLeaderTerm()
	for _, l := range in.timeline.Lanes {
		if in.isRemoved(l.Node) {
			continue
		}

		isFarAhead := l.Term() >= last+model.Term(in.patience.Rounds)
		if last == 0 || !isFarAhead && (l.Term() <= last || !in.campaignsAlone(l)) {
			continue
		}

		const missing = "each change of role, and each vote request with its response"
		r := in.newSpan(check.Open, l.End(), l.Term(),
			say.Format("node {} has reached term {}, and the last term with a known leader is {}",
				say.ID(in, l.Node), sayTerm(l.End(), l.Term()), sayTerm(in.findClaim(last), last)))
		r.SuspectAny([]*catalogue.Hypothesis{catalogue.NoLeader}, in.quote(l.End(), "in term {}", sayTerm(l.End(), l.Term())), "log "+missing)
		return one(r)
	}
	return nil
}

// campaignsAlone reports whether a node's log ends in a campaign, long after the last event of every other node. A campaign soon after
// them is ordinary while a cluster is shut down.
func (in *input) campaignsAlone(l *timeline.Lane) bool {
	_, hi := l.Bounds()
	role, _ := l.RoleAt(hi)
	if !isCampaigning(role) {
		return false
	}

	othersEnd := model.NoStamp
	for _, o := range in.timeline.Lanes {
		if o != l && o.Len() > 0 {
			othersEnd = max(othersEnd, o.StampNear(o.End().I))
		}
	}
	return othersEnd != model.NoStamp && time.Duration(l.StampNear(int(role.At))-othersEnd) >= in.patience.Clock
}
