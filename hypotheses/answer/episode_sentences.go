package answer

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// hasMessages reports whether an episode is based on Raft messages or indexes rather than on servers' error lines.
func hasMessages(g *model.Group, e *model.Episode) bool {
	return len(g.Ledgers.Pairs) > 0 || e.Gate != nil || FollowsEntry(e)
}

// listAbsent returns the voters that are still absent after an episode that is over. A group without a member table, as
// in an old file of raftdiag judge, shows that only for the nodes of the cause, by the end of their logs.
func (s *Source) listAbsent(g *model.Group, e *model.Episode) []string {
	switch {
	case e.IsOngoing():
		return nil
	case g.Members != nil:
		return g.Members.AbsentAfter(phrase.ParseTime(e.End))
	case len(e.Causes) == 0 || !causes.Has(e.Causes[0].Name, causes.NodeIsDown|causes.StopsNode):
		return nil
	}

	return slices.DeleteFunc(slices.Clone(e.Causes[0].Nodes), func(n string) bool {
		last, hasLog := s.lastLine[n]
		return !hasLog || !last.Before(phrase.ParseTime(e.End))
	})
}

// nodesBehind are the voters whose own logs end before they commit the entry of an episode that is over.
func nodesBehind(g *model.Group, e *model.Episode) []string {
	var out []string
	for _, n := range g.Nodes {
		if deref(n.Commit) == 0 && deref(n.Last) >= deref(e.Index) { // it may log its commit index only at its start
			continue
		}

		// A program may log commits only on its leader.
		isBehind := n.Commit != nil && max(*n.Commit, deref(n.Applied)) < deref(e.Index)
		if !e.IsOngoing() && n.Logged && isBehind && slices.Contains(g.Voters, n.Node) {
			out = append(out, n.Node)
		}
	}
	return out
}

func scopeOf(g *model.Group, e *model.Episode) model.Scope {
	seesAll := len(g.Nodes) > 1 && len(NodesWithoutLog(g)) == 0
	affectsAll := seesAll && deref(e.Gate) != "forwarded"
	if FollowsEntry(e) || deref(e.FailurePoint) == causes.NoQuorum || affectsAll || e.Overdue != nil {
		return model.ClusterScope
	}
	return model.NodeScope
}

// certaintyOf takes a cause for proven if a line states it. Messages prove what they
// show, such as an append that is never sent, but not why a link loses them.
func certaintyOf(g *model.Group, e *model.Episode, c *model.Cause) model.Certainty {
	isDecided := e.FailurePoint != nil || e.Impact == model.NoImpact
	isObserved := len(c.Evidence) > 0 && !causes.Has(c.Name, causes.IsInferred)
	switch {
	case c.Suggested:
		return model.Possible
	case e.Assumes != "", e.IsOngoing() && causes.Has(c.Name, causes.NodeIsDown) && mayStillRun(g, c.Nodes):
		return model.Likely
	case c.Proven, c.Name == causes.DeadVoters && deref(e.FailurePoint) == causes.NoQuorum:
		return model.Proven
	case hasMessages(g, e) && isDecided && isObserved:
		return model.Proven
	}
	return model.Likely
}

// causeOf returns the sentence for the first cause of an episode.
func (s *Source) causeOf(g *model.Group, e *model.Episode) string {
	c := &e.Causes[0]
	v := About(g, c.Nodes)
	v.IsPast = !e.IsOngoing()
	if text := causes.For(c.Name, LibraryOf(g, s.report.System)).Under(deref(e.FailurePoint)).Says; text != "" {
		return fill(text, v)
	}
	return SayCause(c.Name, c.Title, v)
}

// sayEpisode returns the headline for the symptom of an episode, without a state.
func (s *Source) sayEpisode(g *model.Group, e *model.Episode) Headline {
	v := About(g, InvolvedNodes(e))
	if getsOnlySnapshots(e, v.Nodes) {
		v.Response = "reply to " + NameMessages(g).Snapshot
	}
	v.IsPast, v.Leader, v.Index = !e.IsOngoing(), deref(e.Leader), deref(e.Index)

	switch {
	case e.Mistake != "", e.Overdue != nil && e.FailurePoint == nil:
		return Headline{Says: ToSentence(e.Summary)}
	case e.FailurePoint != nil && e.Impact != model.NoImpact:
		return s.sayFailurePoint(g, e, *e.FailurePoint, v)
	case e.MemberPoint != "" && s.isForAuthor(g, e):
		return s.sayFailurePoint(g, e, e.MemberPoint, v)
	}
	return Headline{Says: s.sayUnlocated(g, e, v)}
}

// sayUnlocated returns the sentence for an episode without a failure point.
func (s *Source) sayUnlocated(g *model.Group, e *model.Episode, v phrase.Values) string {
	isFromStatus := len(g.Nodes) > 0 && !slices.ContainsFunc(g.Nodes, func(n model.NodeState) bool { return n.Logged })
	switch {
	case e.Index != nil && e.IsTentative:
		return Say("entry-pending", v)
	case e.Index != nil && e.Impact == model.SlowedBy:
		return Say("entry-slow", v)
	case e.Index != nil && e.Impact != model.NoImpact:
		return Say("entry-stuck", v)
	case len(e.Causes) > 0 && certaintyOf(g, e, &e.Causes[0]) == model.Proven:
		return s.causeOf(g, e)
	case e.Impact == model.NoImpact && (g.IsInstrumented || isFromStatus):
		return ToSentence(e.Summary)
	case e.Impact == model.NoImpact:
		return Say("minor-trouble", v)
	case HasBeginning(e) && !g.IsInstrumented:
		return Say("trouble-open", v)
	case e.Impact == model.SlowedBy && len(e.Suspects) == 1 && SeesCommits(g): // writes commit, and the doubt is about one step
		return ToSentence(e.Summary)
	case !HasBeginning(e) && ShowsCommit(g): // the doubt is about the input, such as a damaged file
		return Say("health-unknown", v)
	}
	return Say("commits-unknown", v)
}

// respondsToEmpty reports whether a follower responds to the appends without entries.
func respondsToEmpty(f model.Place) bool {
	return deref(f.Traffic).WithEntries != nil && PassesHeartbeats(&f)
}

// narrowToMessages returns the key of the sentence for a lagging member of whose messages only one kind fails. It is "" otherwise.
func narrowToMessages(e *model.Episode, point string, members []string) string {
	if len(e.Followers) != 1 || !slices.Equal(members, []string{e.Followers[0].Node}) {
		return ""
	}

	switch f := e.Followers[0]; {
	case point == causes.NoResponse && PassesHeartbeats(&f):
		return "no-response/some"
	case point == causes.NoDelivery && f.Gate == "heard":
		return "member/no-delivery/heard"
	}
	return ""
}

// sayFailurePoint returns the headline for a confirmed failure point. It has the hypothesis ID if messages show it.
func (s *Source) sayFailurePoint(g *model.Group, e *model.Episode, point string, v phrase.Values) Headline {
	key, cause := point, ""
	if len(e.Causes) > 0 {
		cause = e.Causes[0].Name
	}

	isNumbered := len(g.Ledgers.Pairs) > 0 || s.isForAuthor(g, e)
	countsDeadVoters := cause == causes.DeadVoters && len(e.Causes[0].Nodes) > 0 && len(g.Voters) >= len(e.Causes[0].Nodes)
	isInTransit := deref(e.Gate) == "received" || deref(e.Gate) == "heard"
	rejectsOthers := func(f model.Place) bool { return deref(f.Traffic).Rejections > 0 } // appends that follow the missing one
	getsEmpty := func(f model.Place) bool {
		return e.IsOngoing() && deref(deref(f.Traffic).AppendsSent) > deref(f.Traffic).AppendsHeld
	}
	hasBothEnds := e.Leader != nil && len(e.Followers) > 0
	switch {
	case e.FailurePoint == nil:
		key = "member/" + key
		// The cause of a link names both of its ends, and the sentence has the leader already.
		if others := slices.DeleteFunc(slices.Clone(v.Nodes), func(n string) bool { return n == v.Leader }); point == causes.NoDelivery &&
			len(others) > 0 {
			v.Nodes, v.Who = others, About(g, others).Who
		} else if len(others) == 0 && len(e.Followers) == 1 { // the cause is the leader's
			v.Nodes = []string{e.Followers[0].Node}
			v.Who = About(g, v.Nodes).Who
		}
		key = cmp.Or(narrowToMessages(e, point, v.Nodes), key)
	case key == causes.NoQuorum && countsDeadVoters:
		key, v.Count, v.Voters = "no-quorum/dead", int64(len(e.Causes[0].Nodes)), countVoters(g, e)
		v.Nodes, v.Who = e.Causes[0].Nodes, About(g, e.Causes[0].Nodes).Who
		if e.IsOngoing() && mayStillRun(g, e.Causes[0].Nodes) || !e.IsOngoing() && e.Causes[0].Suggested {
			key = "no-quorum/unreachable"
		}
	case key == causes.NoLeader && cause == causes.OneNodeGroups:
		key = "no-leader/several"
	case key == causes.NoLeader && e.IsOngoing() && (e.Impact == model.SlowedBy || cause == causes.LeaderFlapping),
		deref(e.Overdue).What == model.OwedSteadyLeader:
		key = "no-leader/unstable"
	case key == causes.NoBroadcast && cause == causes.NoTick && e.Explanation == nil: // a rule names that cause for a follower
		key = "no-broadcast/silent"
	case key == causes.NoBroadcast && e.IsOngoing() && isDeposed(g, e):
		key = "no-broadcast/deposed"
	case key == causes.NoLeader && scopeOf(g, e) == model.NodeScope:
		key = "no-leader/seen"
	case key == causes.NoResponse && (slices.ContainsFunc(e.Followers, rejectsOthers) || slices.ContainsFunc(e.Followers, respondsToEmpty)):
		key = "no-response/some"
	case key == causes.NoBroadcast && slices.ContainsFunc(e.Followers, rejectsOthers),
		key == causes.NoBroadcast && slices.ContainsFunc(e.Followers,
			func(f model.Place) bool { return !f.Leader && !slices.Contains(v.Nodes, f.Node) }):
		key = "no-broadcast/some"
	case key == causes.NoBroadcast && slices.ContainsFunc(e.Followers, getsEmpty):
		key = "no-broadcast/empty"
	case key == causes.NoQuorum && !FollowsEntry(e) && cause == causes.ProgressBroken:
		key = "no-quorum/progress"
	case key == causes.NoQuorum && !FollowsEntry(e):
		key = "no-quorum/leaderless"
	case key == causes.NoDelivery && hasBothEnds && isInTransit:
		key += "/" + *e.Gate
	}

	text, isKnown := sentences[key]
	if !isKnown {
		return Headline{Says: ToSentence(e.Summary)}
	}

	var h Headline
	switch plain := cmp.Or(sentences["plain/"+key], sentences["plain/"+point]); {
	case !isNumbered && plain != "":
		h = Headline{Says: fill(plain, v)}
	case key == "member/no-quorum": // the cluster has its quorum
		h = titled("H4 for "+v.Who, v.Fill(text))
	case TitleOf(point) != "":
		h = titled(TitleOf(point), v.Fill(text))
	default:
		h = Headline{Says: fill(text, v)}
	}

	if len(e.OpenPoints) > 0 {
		return h.under(e.OpenPoints)
	}
	return h
}

// isDeposed reports whether the leader of an episode has moved to a later term, and does not lead that.
func isDeposed(g *model.Group, e *model.Episode) bool {
	return e.Term != nil && slices.ContainsFunc(g.Nodes, func(n model.NodeState) bool {
		return n.Node == deref(e.Leader) && deref(n.Term) > *e.Term && n.Role != model.Leader.String()
	})
}

// detailOf gives the figures of an episode: its entry, or the judge's own summary.
func (s *Source) detailOf(g *model.Group, e *model.Episode) string {
	if e.Overdue != nil {
		return ToSentence(e.Summary)
	}
	if len(e.Followers) == 0 || e.Index == nil {
		isInHeadline := deref(e.FailurePoint) == causes.NoLeader || deref(e.FailurePoint) == causes.NoQuorum
		isRepeated := isInHeadline || !hasMessages(g, e) && len(e.Causes) > 0
		if isRepeated {
			return ""
		}
		return ToSentence(e.Summary)
	}

	v := phrase.Values{Index: *e.Index}
	switch {
	case e.Impact == model.Lost:
		return Say("entry-replaced", v)
	case e.FailurePoint == nil:
		return ""
	case e.Impact == model.SlowedBy:
		return Say("entry-late", v)
	}

	for _, n := range g.Nodes {
		if n.Node == deref(e.Leader) && e.IsOngoing() && n.Commit != nil && deref(n.Last) > *n.Commit {
			// The count is a lower bound: a log of messages does not show the entries that the leader has not sent.
			v = phrase.Values{Index: *n.Commit, Count: int64(*n.Last - *n.Commit)}
			if start := phrase.ParseTime(e.Start); !start.IsZero() && !g.IsOfTest() { // the other inputs may be of other runs
				v.Took = s.endOfLog(g, n.Node).Sub(start).Truncate(time.Millisecond)
			}
			if beginsStuck := g.IsCommitStatic && *n.Commit > 0; beginsStuck || MayLackStart(g) {
				return Say("entries-waited", v)
			}
			return Say("entries-wait", v)
		}
	}
	return ""
}
