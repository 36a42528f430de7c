package gates

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// unserved keeps a group from passing for healthy where clients are refused or wait
// in vain, over and over, and what the logs carry does not explain it: they print
// no state with each step, as those of known systems do, and what they leave out
// may have happened.
func (j *judgement) unserved() {
	if len(j.group.Violations) > 0 || j.heldUp() || !j.isSparse() {
		return
	}
	var first, last timeline.Proof // of the node with most of them
	n, all := 0, 0
	for _, l := range j.t.Lanes {
		from, to, own := j.countUnserved(l)
		if own > n {
			first, last, n = from, to, own
		}
		all += own
	}
	if n < j.pat.Rounds || all < ManyRounds*j.pat.Rounds {
		return
	}
	l := first.Lane
	role, _ := l.RoleAt(last.I + 1)
	if roles := j.quoteIdleFollowers(); roles != nil {
		summary := fmt.Sprintf("none of %d nodes leads or hears a leader since it started, and clients of %s are refused or time out, %s", len(j.t.Lanes), phrase.Node(l.Node), phrase.Times(n))
		ep := j.plain(catalogue.NoLeader, timeline.Proposed, first, role.Term, summary)
		j.settle(ep, nil)
		ep.Hypotheses[slices.Index(catalogue.Points, catalogue.NoLeader)].Evidence = check.AddQuotes(j.quote(last, "a client is not served"), roles...)
		ep.Remedy = "No node campaigns: check that the election timer runs, and that each node is a voter in its own configuration."
		return
	}
	summary := fmt.Sprintf("clients of %s are refused or time out, %s, and these logs do not show why", phrase.Node(l.Node), phrase.Times(n))
	ep := j.plain(catalogue.ProposalDropped, timeline.Proposed, first, role.Term, summary)
	ask, open := "log who leads: role, term and leader of each node when they change (fields role, term and lead), and the commit index", []*catalogue.Hypothesis{catalogue.ProposalDropped, catalogue.NoLeader, catalogue.NoBroadcast, catalogue.ApplyStalled}
	if l.Shows(raftdiag.State) > 0 {
		ask = "log each proposal where it is made, forwarded and appended, with its index, and the reply to its client"
	}
	if isCampaigning(role) && !hearsLeader(l, int(role.At), last.I) {
		summary = fmt.Sprintf("%s campaigns, hears of no leader, and its clients are refused or time out, %s", phrase.Node(l.Node), phrase.Times(n))
		ask, open = "give the logs of all nodes, with the requests for votes and their answers", []*catalogue.Hypothesis{catalogue.NoLeader, catalogue.NoBroadcast, catalogue.NoQuorum}
	}
	ep.Summary = summary
	j.settle(ep, nil)
	j.leaveUnknown(ep, open, summary, ask, j.quote(first, "the first client that is not served"), j.quote(last, "the last such client"))
}

// quoteIdleFollowers quotes the last role of each node, if the logs of at least three, and of
// all that are named, begin with their starts and show no campaign, leader or commit.
func (j *judgement) quoteIdleFollowers() (roles []raftdiag.Quote) {
	if len(j.t.Lanes) < max(3, len(j.t.Nodes)) {
		return nil
	}
	for _, l := range j.t.Lanes {
		lo, hi := l.Bounds()
		role, ok := l.RoleAt(hi)
		commits := l.CommitRange()
		if !ok || !l.BeginsWithBoot() || role.Lead != 0 || isCampaigning(role) || l.Shows(raftdiag.Sent) > 0 || len(l.Tenures()) > 0 || hearsLeader(l, lo, hi) || len(commits) > 1 && commits[0] < commits[len(commits)-1] {
			return nil
		}
		roles = check.AddQuotes(roles, j.quote(l.Proof(int(role.At)), "the last role of node %s", l.Node)...)
	}
	return roles
}

// heldUp reports whether an episode tells of writes that were held up.
func (j *judgement) heldUp() bool {
	for _, e := range j.episodes {
		if e.Impact != raftdiag.NoImpact {
			return true
		}
	}
	return false
}

// isSparse reports whether the logs leave out what known systems print: they are
// read by their words, or no line of them shows a node's state.
func (j *judgement) isSparse() bool {
	if j.isAllReadByWords() {
		return true
	}
	for _, l := range j.t.Lanes {
		if l.Shows(raftdiag.State)+l.Shows(raftdiag.RoleChanged)+l.Shows(raftdiag.SymptomSeen) > 0 {
			return false
		}
	}
	return len(j.t.Lanes) > 0
}

// countUnserved counts the proposals of a node that were refused or timed out, unless
// it took more of them meanwhile.
func (j *judgement) countUnserved(l *timeline.Lane) (first, last timeline.Proof, n int) {
	lo, hi := l.Bounds()
	for _, k := range [...]raftdiag.Kind{raftdiag.ProposalDropped, raftdiag.ProposalTimedOut} {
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
	if n > 0 && j.countAccepted(l, first, last) > n {
		return first, last, 0
	}
	return first, last, n
}

func isCampaigning(r timeline.RoleStep) bool {
	return r.Role == raftdiag.Candidate || r.Role == raftdiag.PreCandidate
}

// leaveUnknown makes an episode an open question: some hypotheses may explain it,
// and ask says what would decide.
func (j *judgement) leaveUnknown(ep *episode, open []*catalogue.Hypothesis, summary, ask string, evidence ...[]raftdiag.Quote) {
	ep.FailurePoint, ep.Gate = nil, nil
	check.SetQuestion(&ep.Episode, ask)
	ep.Suspects = []raftdiag.Suspect{}
	for i, h := range catalogue.Points {
		f := check.NewFinding(h, raftdiag.RuledOut, "the logs contain no evidence for it")
		for _, o := range open {
			if o != h {
				continue
			}
			f = check.NewFinding(h, raftdiag.Unknown, summary)
			f.Ask, f.Missing = ask, append([]string{}, h.Lines...)
			for _, q := range evidence {
				f.Evidence = check.AddQuotes(f.Evidence, q...)
			}
			ep.Suspects = append(ep.Suspects, raftdiag.Suspect{Name: h.Name, Score: 1 / float64(len(open))})
		}
		ep.Hypotheses[i] = f
	}
}
