package where

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/internal/answer"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
)

// weighByLedgers decides a step where no entry is followed. Its counts are those of the whole logs.
func (s *Stop) weighByLedgers(st step) (raftdiag.Mark, fact) {
	e := s.Episode
	counts := describeLedgers(s.Group, st)
	isOfMember := e != nil && e.MemberPoint != "" && e.MemberPoint == s.Point
	switch {
	case isOfMember && st.point == s.Point:
		return raftdiag.MarkBroken, say("fails for %s", (&phrase.Values{Nodes: answer.InvolvedNodes(e)}).Fill("{node}"))
	case isOfMember && s.isBeforeStop(st) && counts.text != "":
		return raftdiag.MarkShown, counts
	case isOfMember: // a quorum passes the other steps
	case st.point == s.Point && s.Point == "no-quorum" && !s.IsMiscounted:
		return raftdiag.MarkBroken, s.describeAbsentVoters()
	case st.point == s.Point && counts.text == "":
		return raftdiag.MarkBroken, say("fails")
	case st.point == s.Point:
		return raftdiag.MarkBroken, say("fails (whole log: %s)", counts.text)
	case s.Point == "no-quorum" && !s.IsMiscounted: // without a majority, there is no write to follow
		return raftdiag.MarkNotReached, notReached
	case s.isBeforeStop(st) && counts.text == "":
		return raftdiag.MarkUndecided, notLogged
	case s.isBeforeStop(st):
		return raftdiag.MarkShown, counts
	case s.Point != "":
		return raftdiag.MarkNotReached, notReached
	}

	findings := s.Group.Hypotheses
	if e != nil {
		findings = e.Hypotheses
	}
	mark := raftdiag.MarkUndecided
	if f := findHypothesis(findings, st); f != nil {
		mark = answer.MarkOf(s.Group, e, f)
	}

	switch {
	case mark == raftdiag.MarkNotReached:
		return mark, notReached
	case counts.text == "" || mark == raftdiag.MarkBroken: // in another episode
		return raftdiag.MarkUndecided, notLogged
	case mark == raftdiag.MarkUndecided, s.IsDown, s.IsUnsafe && st.id == "H4":
		return mark, counts.after("undecided: ")
	}
	return mark, counts
}

// describeAbsentVoters counts the absent voters, without those that were only shut down after the start of the stall.
func (s *Stop) describeAbsentVoters() fact {
	absent := answer.AbsentVotersDuring(s.Group, s.Episode)
	if len(absent) == 0 {
		return say("no majority responds")
	}
	return say("%d of %d voters unavailable", len(absent), s.Group.Members.CountVoters())
}

// describeLedgers gives the counts of a step over the whole logs. Its text is empty if they have no line about the step.
func describeLedgers(g *raftdiag.Group, st step) fact {
	appends, responses := sumPairs(g, "MsgApp"), sumPairs(g, "MsgAppResp")
	names := answer.NameMessages(g)
	if snapshots := sumPairs(g, "MsgSnap"); appends.Sent+appends.Delivered == 0 && snapshots.Sent > 0 { // a follower acknowledges those too
		appends = snapshots
		names.Append = names.Snapshot
	}
	received := appends.Delivered + responses.Delivered

	var commits []uint64
	for _, n := range g.Nodes {
		if commit := generic.Deref(n.Commit); commit > 0 {
			commits = append(commits, commit)
		}
	}

	switch {
	case st.id == "H1" && appends.Sent > 0:
		return say("%s %s sent", phrase.Count(appends.Sent), names.Append).counting(int(appends.Sent))
	case st.id == "H2" && responses.Sent > 0:
		return say("%s %s sent", phrase.Count(responses.Sent), names.Responses).counting(int(responses.Sent))
	case st.id == "H3" && received > 0:
		return say("%s %s and %s %s received", phrase.Count(appends.Delivered), names.Append,
			phrase.Count(responses.Delivered), names.Responses).counting(int(received))
	case st.id < "H4" || len(commits) == 0 || g.IsCommitStatic:
		return fact{}
	}

	highest := slices.Max(commits)
	switch {
	case st.id == "H4":
		return say("a majority acknowledged entry %d", highest)
	case len(commits) > 1 && slices.Min(commits) == highest:
		return say("commit reached %d on %d nodes", highest, len(commits)).counting(int(highest))
	}
	return say("commit reached %d", highest).counting(int(highest))
}

func sumPairs(g *raftdiag.Group, messageType string) (sum raftdiag.PairRow) {
	for _, p := range g.Ledgers.Pairs {
		if p.Type == messageType {
			sum.Sent += p.Sent
			sum.Delivered += p.Delivered
			sum.Lost += p.Lost
		}
	}
	return sum
}
