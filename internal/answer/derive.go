package answer

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/causes"
	"github.com/raftdiag/raftdiag/internal/phrase"
	"github.com/raftdiag/raftdiag/internal/reword"
)

// derive makes a group's answer from its other fields.
func (s *Source) derive(g *raftdiag.Group) raftdiag.Answer {
	if g.Replay != nil {
		return s.deriveReplayed(g)
	}
	return s.deriveFromFindings(g)
}

func (s *Source) deriveFromFindings(g *raftdiag.Group) raftdiag.Answer {
	var a raftdiag.Answer
	v, e := MainFinding(g)
	switch {
	case v != nil:
		a = s.OfViolation(g, v)
	case e != nil:
		a = s.OfEpisode(g, e)
	case g.Verdict == raftdiag.Healthy:
		a = s.deriveFine(g)
	default:
		a = raftdiag.Answer{State: raftdiag.Open, Certainty: raftdiag.Proven, Headline: say("commits-unknown", values{}), Detail: toSentence(g.Summary)}
		a.Steps = AskSteps(g.ToDecide)
	}
	for i := range g.Violations {
		if o := &g.Violations[i]; o.Name != deref(a.Cause) {
			addAlso(&a, sayCause(o.Name, o.Title, about(g, o.Nodes)))
		}
	}
	for _, n := range g.Notes {
		if n.Name == "needless-election" && n.Name != deref(a.Cause) {
			addAlso(&a, "Hint: "+n.Summary+". Check that heartbeats reset the election timer.")
		}
	}
	isExact := func(q raftdiag.Quote) bool { return !s.isHeuristic(q.Source) }
	if a.Certainty == raftdiag.Possible || len(a.Proof) > 0 && !slices.ContainsFunc(a.Proof, isExact) {
		DropLosses(&a)
	}
	guardUnjustifiedLosses(&a, g)
	s.addOtherEpisodes(&a, g, e)
	if missing := nodesWithoutLog(g); len(missing) > 0 && deref(e).Mistake != "wrong-member-id" {
		key := "logs-missing"
		wasPassed := slices.ContainsFunc(missing, func(n string) bool { return FindUnreadLog(g, n) != "" })
		if wasPassed || g.IsOfTest() { // a test's output covers every node
			key = "unattributed"
		}
		a.Unknown = append(a.Unknown, say(key, about(g, missing)))
	}
	reword.ForLibrary(&a, g.Library)
	return a
}

// deriveFine is the answer where nothing was found.
func (s *Source) deriveFine(g *raftdiag.Group) raftdiag.Answer {
	a := raftdiag.Answer{State: raftdiag.Fine, Scope: raftdiag.NodeScope, Certainty: raftdiag.Proven}
	key := "fine"
	switch {
	case SeesCommits(g):
		a.Scope, key = raftdiag.ClusterScope, "fine-commits"
	case hasNote(g, "nothing-waits"):
		key = "fine-status"
	default:
		a.Unknown = []string{say("commits-unknown", values{})}
	}
	a.Headline = say(key, values{count: s.lines})
	if l := lastLeader(g); l != nil {
		a.Detail = say("last-leader", about(g, []string{*l.Leader}))
	}
	if g.Test != "" {
		a.State, a.Headline, a.Detail = raftdiag.Open, say("test-open", values{}), a.Headline
	} else if key == "fine" && lastLeader(g) == nil && s.IsAllHeuristic() { // no line is a sign of health
		a.State, a.Headline, a.Unknown = raftdiag.Open, CommitsUnknown, nil
	} else if len(a.Unknown)+len(nodesWithoutLog(g)) > 0 {
		a.Steps = withCondition(AskSteps(g.ToDecide), "writes fail")
		a.Steps = a.Steps[:min(len(a.Steps), 1)]
	}
	return a
}

// OfViolation derives an answer from one impossible state of a group.
func (s *Source) OfViolation(g *raftdiag.Group, v *raftdiag.Violation) raftdiag.Answer {
	a := raftdiag.Answer{State: raftdiag.Open, Scope: raftdiag.NodeScope, Nodes: v.Nodes, Cause: ptr(v.Name), Certainty: raftdiag.Proven, Unsafe: v.Unsafe,
		Headline: sayCause(v.Name, v.Title, about(g, v.Nodes)), Proof: selectProof(v.Evidence)}
	a.Detail = toSentence(v.Summary)
	e := mainEpisode(g)
	switch {
	case e != nil && s.stateOf(g, e) == raftdiag.Down:
		a.State = raftdiag.Down
		if e.FailurePoint != nil {
			a.FailurePoint = e.FailurePoint
		}
		if e.FailurePoint != nil && (FollowsEntry(e) || len(e.Causes) > 0) { // else it only restates the impossible state
			a.Also = []string{s.headlineOf(g, e)}
		}
	case SeesCommits(g):
		a.State = raftdiag.Impaired
	case causes.Has(v.Name, causes.StopsNode):
		a.State = raftdiag.Down
	}
	if len(a.Proof) > 0 && a.Proof[0].Time != "" {
		a.Since = ptr(a.Proof[0].Time)
	}
	if !IsProduct(s.report.System) {
		a.Rule = v.Rule
	}
	if v.Mistake != "" {
		a.Headline, a.Detail, a.Rule, a.Also = a.Detail, "", "", nil
	}
	if g.IsInstrumented && v.Remedy != "" {
		a.Steps = []raftdiag.AnswerStep{{Says: toSentence(v.Remedy)}}
	} else if v.Remedy != "" {
		a.Steps = []raftdiag.AnswerStep{{Says: toSentence(v.Remedy), Destroys: causes.Has(v.Name, causes.RemedyMovesData)}}
	} else if v.Unsafe {
		a.Steps = []raftdiag.AnswerStep{{Says: say("stop-writes", values{})}}
	}
	return a
}

// OfEpisode derives an answer from one episode of a group.
func (s *Source) OfEpisode(g *raftdiag.Group, e *raftdiag.Episode) raftdiag.Answer {
	a := raftdiag.Answer{State: s.stateOf(g, e), Scope: scopeOf(g, e), Nodes: InvolvedNodes(e), Certainty: raftdiag.Proven, FailurePoint: e.FailurePoint,
		Headline: s.headlineOf(g, e), Detail: s.detailOf(g, e), Since: e.Start, Until: e.End, Proof: proofOf(g, e)}
	for i := range g.Episodes {
		if e == &g.Episodes[i] {
			a.Episode = &i
		}
	}
	if len(e.Causes) > 0 {
		c := &e.Causes[0]
		a.Cause, a.CauseNodes, a.Certainty = ptr(c.Name), c.Nodes, certaintyOf(g, e, c)
		if because := causeOf(g, e); because != a.Headline {
			a.Because = because
		}
	}
	a.IsStartUnknown = e.Start != nil && len(g.Ledgers.Pairs) == 0 && phrase.ParseTime(e.Start).Equal(s.from)
	if e.MemberPoint != "" {
		a.FailurePoint = ptr(e.MemberPoint)
	}
	if e.Leader != nil && isLeadersFault(&a) {
		a.CauseNodes = []string{*e.Leader}
	}
	if out := s.listAbsent(g, e); len(out) > 0 {
		a.Headline += " " + say("not-back", about(g, out))
	} else if behind := nodesBehind(g, e); a.State == raftdiag.Impaired && len(behind) > 0 {
		a.Headline += " " + say("behind", about(g, behind))
	}
	switch {
	case e.Impact == raftdiag.NoImpact && e.Served != nil:
		a.Detail = say("served", values{})
	case a.State == raftdiag.Open && !isOngoing(e):
		a.Unknown = []string{say("end-unknown", values{})}
	case e.Impact == raftdiag.NoImpact:
		a.Unknown = []string{say("commits-unknown", values{})}
	}
	if limitCause(&a, g); s.isForAuthor(g, e) {
		addAuthorsAdvice(&a, g, e)
	}
	if e.Mistake != "" {
		a.Because, a.Rule, a.Steps = "", "", []raftdiag.AnswerStep{{Says: e.Remedy}}
	}
	if a.Detail == a.Headline {
		a.Detail = ""
	}
	if e.Assumes != "" {
		if a.Cause == nil {
			a.Certainty = raftdiag.Likely
		}
		a.Unknown = append(a.Unknown, say("assumes", values{what: e.Assumes}))
	}
	if len(a.Steps) == 0 {
		AddAdvice(&a, g, e.Remedies, cmp.Or(e.ToDecide, g.ToDecide))
	}
	if len(a.Steps)+len(e.Remedies) == 0 && e.Remedy != "" { // a report without remedies and questions
		a.Steps = []raftdiag.AnswerStep{{Says: toSentence(e.Remedy), Destroys: causes.Has(deref(a.Cause), causes.RemedyMovesData)}}
	}
	return a
}

// isLeadersFault reports whether the node to repair is the leader, although the cause names the followers that it affects.
func isLeadersFault(a *raftdiag.Answer) bool {
	point, cause := deref(a.FailurePoint), deref(a.Cause)
	return causes.Has(cause, causes.IsOfLeader) && point != "no-leader" || cause == "" && (point == "no-broadcast" || point == "no-commit-advance")
}

// HasMessages reports whether an episode was judged by Raft messages or indexes, and not
// by what servers say of their troubles.
func HasMessages(g *raftdiag.Group, e *raftdiag.Episode) bool {
	return len(g.Ledgers.Pairs) > 0 || e.Gate != nil || FollowsEntry(e)
}

// stateOf is the state in which an episode leaves its group.
func (s *Source) stateOf(g *raftdiag.Group, e *raftdiag.Episode) raftdiag.AnswerState {
	isDecided := e.FailurePoint != nil || e.Impact == raftdiag.NoImpact || e.Index != nil
	switch {
	case isOngoing(e):
		return ongoingStateOf(g, e)
	case !isDecided || !s.showsSuccess(g, e):
		return raftdiag.Open
	case len(s.listAbsent(g, e))+len(nodesBehind(g, e)) > 0:
		return raftdiag.Impaired
	}
	return raftdiag.Recovered
}

func ongoingStateOf(g *raftdiag.Group, e *raftdiag.Episode) raftdiag.AnswerState {
	hasProvenCause := len(e.Causes) > 0 && certaintyOf(g, e, &e.Causes[0]) == raftdiag.Proven
	switch {
	case e.Impact == raftdiag.NoImpact:
		return raftdiag.Impaired
	case e.IsTentative && e.FailurePoint == nil:
		return raftdiag.Open
	case deref(e.Gate) == "forwarded": // the leader still commits what reaches it
		return raftdiag.Impaired
	case deref(e.FailurePoint) == "apply-stalled" && len(e.Causes) > 0 && isOfFollowers(g, e.Causes[0].Nodes):
		return raftdiag.Impaired
	case e.FailurePoint != nil && e.Impact == raftdiag.SlowedBy && (FollowsEntry(e) || *e.FailurePoint == "no-leader" && len(g.Ledgers.Pairs) > 0):
		return raftdiag.Impaired
	case e.FailurePoint != nil, e.Index != nil && e.Impact == raftdiag.Blocked:
		return raftdiag.Down
	case hasProvenCause && causes.Has(e.Causes[0].Name, causes.NodeIsDown|causes.StopsNode) && !hasLeaderWithQuorum(g):
		return raftdiag.Down
	case hasProvenCause:
		return raftdiag.Impaired
	}
	return raftdiag.Open
}

// hasLeaderWithQuorum reports whether the member table has a majority of the voters as running, with a leader among them.
func hasLeaderWithQuorum(g *raftdiag.Group) bool {
	running := slices.DeleteFunc(slices.Clone(g.Members), func(m raftdiag.MemberState) bool { return m.Status != raftdiag.MemberRunning })
	hasLeader := slices.ContainsFunc(running, func(m raftdiag.MemberState) bool { return deref(m.Role) == "leader" })
	return hasLeader && 2*running.CountVoters() > g.Members.CountVoters()
}

// isOfFollowers reports whether none of some nodes has led, and they are a minority of the voters or the leader applies all its entries.
func isOfFollowers(g *raftdiag.Group, nodes []string) bool {
	leader := lastLeader(g)
	isLeaderCurrent := leader != nil && slices.ContainsFunc(g.Nodes, func(n raftdiag.NodeState) bool {
		return n.Node == *leader.Leader && n.Applied != nil && *n.Applied >= deref(n.Commit)
	})
	hasLed := func(t raftdiag.TermRow) bool { return slices.Contains(nodes, deref(t.Leader)) }
	return (2*len(nodes) < len(g.Voters) || isLeaderCurrent) && leader != nil && !slices.ContainsFunc(g.Ledgers.Leadership, hasLed)
}

// showsSuccess reports whether a line shows that what failed in an episode works again: a
// commit of its entry, or a word from the nodes that were out.
func (s *Source) showsSuccess(g *raftdiag.Group, e *raftdiag.Episode) bool {
	if e.Index != nil {
		if !slices.ContainsFunc(g.Nodes, func(n raftdiag.NodeState) bool { return n.Commit != nil }) {
			return e.Impact == raftdiag.SlowedBy
		}
		return slices.ContainsFunc(g.Nodes, func(n raftdiag.NodeState) bool { return deref(n.Commit) >= *e.Index })
	}
	if e.FailurePoint != nil || len(e.Causes) == 0 || !causes.Has(e.Causes[0].Name, causes.NodeIsDown) {
		return true // a leader, a quorum or a write is what ended it
	}
	return !slices.ContainsFunc(e.Causes[0].Nodes, func(n string) bool {
		return g.Members.StatusOf(n) == raftdiag.MemberUnknown && s.lastLine[n].IsZero()
	})
}

// listAbsent returns the voters that are still absent after an episode that is over. A stored report
// without a member table shows that only for the nodes of the cause, by the end of their logs.
func (s *Source) listAbsent(g *raftdiag.Group, e *raftdiag.Episode) []string {
	switch {
	case isOngoing(e):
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
func nodesBehind(g *raftdiag.Group, e *raftdiag.Episode) []string {
	var out []string
	for _, n := range g.Nodes {
		if !isOngoing(e) && n.Logged && n.Commit != nil && *n.Commit < deref(e.Index) && slices.Contains(g.Voters, n.Node) {
			out = append(out, n.Node)
		}
	}
	return out
}

func scopeOf(g *raftdiag.Group, e *raftdiag.Episode) raftdiag.Scope {
	seesAll := len(g.Nodes) > 1 && len(nodesWithoutLog(g)) == 0
	if FollowsEntry(e) || deref(e.FailurePoint) == "no-quorum" || seesAll && deref(e.Gate) != "forwarded" {
		return raftdiag.ClusterScope
	}
	return raftdiag.NodeScope
}

// certaintyOf takes a cause for proven if a line states it. Messages prove what they
// show, such as an append that is never sent, but not why a link loses them.
func certaintyOf(g *raftdiag.Group, e *raftdiag.Episode, c *raftdiag.Cause) raftdiag.Certainty {
	isDecided := e.FailurePoint != nil || e.Impact == raftdiag.NoImpact
	switch {
	case c.Suggested:
		return raftdiag.Possible
	case e.Assumes != "", isOngoing(e) && causes.Has(c.Name, causes.NodeIsDown) && mayStillRun(g, c.Nodes):
		return raftdiag.Likely
	case c.Proven, c.Name == "dead-voters" && deref(e.FailurePoint) == "no-quorum":
		return raftdiag.Proven
	case HasMessages(g, e) && isDecided && len(c.Evidence) > 0 && !causes.Has(c.Name, causes.IsInferred):
		return raftdiag.Proven
	}
	return raftdiag.Likely
}

// causeOf words the first cause of an episode.
func causeOf(g *raftdiag.Group, e *raftdiag.Episode) string {
	c := &e.Causes[0]
	v := about(g, c.Nodes)
	v.isPast = !isOngoing(e)
	if text := causes.Get(c.Name).Under(deref(e.FailurePoint)).Says; text != "" {
		return fill(text, v)
	}
	return sayCause(c.Name, c.Title, v)
}

// SayPastCause words a cause of trouble that does not last.
func SayPastCause(g *raftdiag.Group, name string, nodes []string) string {
	v := about(g, nodes)
	v.isPast = true
	return sayCause(name, causes.Get(name).Title, v)
}

// headlineOf words the state of an episode.
func (s *Source) headlineOf(g *raftdiag.Group, e *raftdiag.Episode) string {
	v := about(g, InvolvedNodes(e))
	v.isPast, v.leader, v.index = !isOngoing(e), deref(e.Leader), deref(e.Index)
	switch {
	case e.Mistake != "":
		return toSentence(e.Summary)
	case e.FailurePoint != nil && e.Impact != raftdiag.NoImpact:
		return s.sayFailurePoint(g, e, *e.FailurePoint, v)
	case e.MemberPoint != "" && s.isForAuthor(g, e):
		return s.sayFailurePoint(g, e, e.MemberPoint, v)
	case e.Index != nil && e.IsTentative:
		return say("entry-pending", v)
	case e.Index != nil && e.Impact == raftdiag.SlowedBy:
		return say("entry-slow", v)
	case e.Index != nil && e.Impact != raftdiag.NoImpact:
		return say("entry-stuck", v)
	case len(e.Causes) > 0 && certaintyOf(g, e, &e.Causes[0]) == raftdiag.Proven:
		return causeOf(g, e)
	case e.Impact == raftdiag.NoImpact && g.IsInstrumented:
		return toSentence(e.Summary)
	case e.Impact == raftdiag.NoImpact:
		return say("minor-trouble", v)
	case hasBeginning(e) && !g.IsInstrumented:
		return say("trouble-open", v)
	}
	return say("commits-unknown", v)
}

// sayFailurePoint words a confirmed failure point, with its hypothesis where messages show it.
func (s *Source) sayFailurePoint(g *raftdiag.Group, e *raftdiag.Episode, point string, v values) string {
	key, cause := point, ""
	if len(e.Causes) > 0 {
		cause = e.Causes[0].Name
	}
	isNumbered := len(g.Ledgers.Pairs) > 0 || s.isForAuthor(g, e)
	switch {
	case e.FailurePoint == nil:
		key = "member/" + key
	case key == "no-quorum" && cause == "dead-voters" && len(e.Causes[0].Nodes) > 0 && len(g.Voters) >= len(e.Causes[0].Nodes):
		key, v.count, v.total = "no-quorum/dead", int64(len(e.Causes[0].Nodes)), cmp.Or(g.Members.CountVoters(), len(g.Voters))
		v.nodes, v.who = e.Causes[0].Nodes, about(g, e.Causes[0].Nodes).who
		if isOngoing(e) && mayStillRun(g, e.Causes[0].Nodes) {
			key = "no-quorum/unreachable"
		}
	case key == "no-leader" && cause == "one-node-groups":
		key = "no-leader/several"
	case key == "no-leader" && e.Impact == raftdiag.SlowedBy && isOngoing(e):
		key = "no-leader/unstable"
	case key == "no-broadcast" && cause == "no-tick":
		key = "no-broadcast/silent"
	case key == "no-leader" && scopeOf(g, e) == raftdiag.NodeScope:
		key = "no-leader/seen"
	case key == "no-broadcast" && slices.ContainsFunc(e.Followers, func(f raftdiag.Place) bool { return !f.Leader && !slices.Contains(v.nodes, f.Node) }):
		key = "no-broadcast/some"
	case key == "no-quorum" && !FollowsEntry(e) && cause == "progress-broken":
		key = "no-quorum/progress"
	case key == "no-quorum" && !FollowsEntry(e):
		key = "no-quorum/leaderless"
	case key == "no-delivery" && e.Leader != nil && len(e.Followers) > 0 && (deref(e.Gate) == "received" || deref(e.Gate) == "heard"):
		key += "/" + *e.Gate
	}
	text, isKnown := sentences[key]
	if !isKnown {
		return toSentence(e.Summary)
	}
	if !isNumbered {
		text = cmp.Or(sentences["plain/"+key], sentences["plain/"+point], text)
	}
	return fill(text, v)
}

// detailOf gives the figures of an episode: its entry, or the judge's own summary.
func (s *Source) detailOf(g *raftdiag.Group, e *raftdiag.Episode) string {
	if len(e.Followers) == 0 || e.Index == nil {
		isRepeated := deref(e.FailurePoint) == "no-leader" || deref(e.FailurePoint) == "no-quorum" || !HasMessages(g, e) && len(e.Causes) > 0
		if isRepeated {
			return ""
		}
		return toSentence(e.Summary)
	}
	v := values{index: *e.Index}
	switch {
	case e.Impact == raftdiag.Lost:
		return say("entry-replaced", v)
	case e.FailurePoint == nil:
		return ""
	case e.Impact == raftdiag.SlowedBy:
		return say("entry-late", v)
	}
	for _, n := range g.Nodes {
		if n.Node == deref(e.Leader) && isOngoing(e) && n.Commit != nil && deref(n.Last) > *n.Commit {
			v = values{index: *n.Commit, count: int64(*n.Last - *n.Commit)}
			if start := phrase.ParseTime(e.Start); !start.IsZero() && !g.IsOfTest() { // the other inputs may be of other runs
				v.took = cmp.Or(s.lastLine[n.Node], s.to).Sub(start).Truncate(time.Millisecond)
			}
			return say("entries-wait", v)
		}
	}
	return ""
}

// addOtherEpisodes tells of the episodes beside the main one. Trouble that lasts keeps
// the state from being recovered.
func (s *Source) addOtherEpisodes(a *raftdiag.Answer, g *raftdiag.Group, main *raftdiag.Episode) {
	over := 0
	for i := range g.Episodes {
		e := &g.Episodes[i]
		switch {
		case e == main || !hasBeginning(e), e.Mistake != "" && a.Unsafe:
		case !isOngoing(e):
			if e.Impact != raftdiag.NoImpact {
				over++
			}
		case a.State == raftdiag.Recovered:
			a.State, a.Headline = raftdiag.Impaired, a.Headline+" "+s.headlineOf(g, e)
		case len(a.Also) < mostAlso && !isAlike(e, main):
			addAlso(a, s.headlineOf(g, e))
		}
	}
	if over > 0 {
		a.Also = append(a.Also, say("other-incidents", values{count: int64(over)}))
	}
}

// mostAlso is how many other findings an answer words.
const mostAlso = 3

func addAlso(a *raftdiag.Answer, text string) {
	if len(a.Also) < mostAlso && text != a.Headline && !slices.Contains(a.Also, text) {
		a.Also = append(a.Also, text)
	}
}

// isAlike reports whether an episode adds nothing to the main one: it has the same failure
// point, or none and no proven cause.
func isAlike(e, main *raftdiag.Episode) bool {
	if e.FailurePoint == nil {
		return len(e.Causes) == 0 || !e.Causes[0].Proven && e.Impact != raftdiag.NoImpact
	}
	return main != nil && *e.FailurePoint == deref(main.FailurePoint)
}

var hypothesisIDs = []string{"no-broadcast", "no-response", "no-delivery", "no-quorum", "no-commit-advance"}

// WithID is a hypothesis with its number, if it has one: H3 no-delivery.
func WithID(name string) string {
	if i := slices.Index(hypothesisIDs, name); i >= 0 {
		return "H" + strconv.Itoa(i+1) + " " + name
	}
	return name
}
