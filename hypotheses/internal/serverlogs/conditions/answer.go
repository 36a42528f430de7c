package conditions

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/serverlogs/history"
	"github.com/raftdiag/raftdiag/internal/causes"
	"github.com/raftdiag/raftdiag/internal/phrase"
	"github.com/raftdiag/raftdiag/systems"
)

const mostProofs = 4

// newAnswer returns an answer about some nodes, with the sentence of that name as its headline.
func (v *view) newAnswer(state raftdiag.AnswerState, sentence string, nodes []*history.Member) *raftdiag.Answer {
	a := &raftdiag.Answer{State: state, Scope: raftdiag.NodeScope, Certainty: raftdiag.Proven, Nodes: []string{}, CauseNodes: []string{}, Also: []string{}, Unknown: []string{},
		Proof: []raftdiag.Quote{}, Harmless: []raftdiag.Harmless{}, Steps: []raftdiag.AnswerStep{}}
	for _, m := range nodes {
		a.Nodes = append(a.Nodes, m.Name)
	}
	a.Headline = values{nodes: v.nameNodes(nodes)}.fill(v.States[sentence])
	if kind, ok := headlineClaims[sentence]; ok {
		a.Claim = &raftdiag.Claim{Kind: kind, Nodes: a.Nodes}
	}
	return a
}

// headlineClaims says what the headlines state about their nodes.
var headlineClaims = map[string]raftdiag.ClaimKind{
	stopped: raftdiag.ClaimDown, "stopped-in-trouble": raftdiag.ClaimDown, "restarts": raftdiag.ClaimCrashLoop,
	leaderless: raftdiag.ClaimNoLeader, "voters-down": raftdiag.ClaimMajorityDown,
}

// setHeadline makes the sentence of a condition the headline.
func (v *view) setHeadline(a *raftdiag.Answer, c *condition) {
	if a.Headline, a.Claim = v.valuesOf(c).fill(c.Says), nil; strings.Contains(c.Says, "{count}") {
		a.Claim = &raftdiag.Claim{Kind: raftdiag.ClaimCount, Count: c.events}
	} else if strings.Contains(c.Says, "{took}") {
		a.Claim = &raftdiag.Claim{Kind: raftdiag.ClaimDuration, Nodes: []string{c.node.Name}, Count: int(c.took.Milliseconds())}
	}
}

// answerVotersDown answers that too many voters are down for a quorum.
func (v *view) answerVotersDown(dead []*history.Member) *raftdiag.Answer {
	a := v.newAnswer(raftdiag.Down, "voters-down", dead)
	size := v.Table.OfGroup(v.group).CountVoters()
	a.Scope = raftdiag.ClusterScope
	sentence := "voters-down"
	if !v.HasVoterList(v.group) {
		sentence = "named-voters-down"
	}
	a.Claim.Count = len(dead)
	a.Headline = values{nodes: v.nameNodes(dead), count: len(dead), voters: size}.fill(v.States[sentence])
	isDead := func(m *history.Member) bool { return slices.Contains(dead, m) }
	var root *condition
	if c := findWorst(generic.Filter(v.open, func(c *condition) bool { return isDead(c.node) && c.Effect == stopped })); c != nil {
		root = v.findRoot(c, v.open)
	}
	missed := generic.Filter(v.open, func(c *condition) bool { return c.CostsVote && isDead(c.peer) })
	if len(missed) > 0 && root == nil {
		root = v.findRoot(slices.MaxFunc(missed, compareRanks), v.open)
	}
	if root != nil && (root.isStated() || root.depth() < 2 || root.reason == v.reasons["name_unknown"] || root.is("stop-loop")) {
		v.setCause(a, root)
	} else {
		v.setMeaning(a, meaningOf("dead-voters"), values{nodes: v.nameNodes(dead)})
	}
	since := max(v.finding.First.At, v.findLastQuorum(dead))
	for _, c := range v.open {
		if c.is("no-leader") {
			since = min(since, v.findSince(c))
		}
	}
	v.setSince(a, since)
	isProven := true
	for _, m := range dead {
		isProven = isProven && v.hasExited(m)
		if f := v.findEnd(m); f != nil {
			v.addProof(a, f)
		} else if len(missed) > 0 {
			v.addProof(a, findWorst(missed).best)
		}
	}
	switch {
	case generic.Deref(a.Cause) != "dead-voters":
	case isProven:
		a.Certainty = raftdiag.Proven
		a.Headline = values{nodes: v.nameNodes(dead), count: len(dead), voters: size}.fill(v.States[sentence+"-proven"])
	default:
		a.Certainty = lower(a.Certainty, raftdiag.Likely)
	}
	if len(a.Proof) < len(dead) {
		v.addProof(a, v.finding.First)
	}
	return a
}

// findEnd returns the line that shows a member to be down: its own end, or a connection to it
// that is refused or closed after its last line. It returns nil if there is none.
func (v *view) findEnd(m *history.Member) *history.Fact {
	if c := cmp.Or(v.find(m, func(c *condition) bool { return c.Effect == stopped }), v.findStop(m)); c != nil {
		return c.best
	}
	said := history.Between(v.FactsAbout[m.Index], max(v.finding.First.At, m.LastLineAt()-v.Timeouts(history.AtOnce)), history.Forever)
	for _, trouble := range []raftdiag.Trouble{raftdiag.Refused, raftdiag.Closed} {
		if i := slices.IndexFunc(said, func(f *history.Fact) bool { return f.Trouble == trouble && !v.IsConnectedSince(m, f.End) }); i >= 0 {
			return said[i]
		}
	}
	return nil
}

// answerTrouble answers with the worst of the conditions that hold at the end.
func (v *view) answerTrouble(worst *condition, counted []*condition, hasLeader bool) *raftdiag.Answer {
	root := v.findRoot(worst, v.open)
	if root == worst && worst.is("no-leader") { // the peer that it misses may be the one that it needs
		root = cmp.Or(v.find(worst.node, func(c *condition) bool { return c.reason == v.reasons["name_unknown"] }), root)
	}
	nodes := v.listNodes(func(c *condition) bool {
		return c.Effect == worst.Effect && slices.Contains(counted, c) && (c.isDown() || c.name == worst.name)
	})
	sentence := worst.Effect
	switch {
	case worst.is("stop-loop") && worst.isDown():
		sentence = "stop-loop"
	case worst.isDown() && v.isRestarted(worst) && worst.Every == 0 && !worst.is("no-leader") && worst.events == 1:
		sentence, nodes = "restarted", []*history.Member{worst.node}
	case worst.Effect == stopped && v.isRestarted(worst):
		sentence, nodes = "restarts", []*history.Member{worst.node}
	case worst.Effect == stopped && v.HasStamps && worst.node.LastLineAt()-worst.last.End > v.Timeouts(history.Quiet):
		sentence, nodes = "runs-after-crash", []*history.Member{worst.node}
	case worst.isDown() && v.findStop(worst.node) != nil && !v.failsAfterStop(worst):
		sentence, nodes = "stopped-in-trouble", generic.Filter(nodes, func(m *history.Member) bool { return v.findStop(m) != nil })
	}
	a := v.newAnswer(raftdiag.Down, sentence, nodes)
	if sentence == leaderless && worst.group != "" {
		a.Headline = values{nodes: v.nameNodes(nodes)}.fill(v.States["group-leaderless"])
	}
	since := v.findSince(worst)
	for _, c := range counted { // what the same node has logged all along belongs to it
		if c.node == worst.node && worst.Effect != stopped && (c.Effect == worst.Effect || c == root || slices.Contains(root.parts, c)) {
			since = min(since, v.findSince(c))
		}
	}
	v.setSince(a, since)
	v.setCause(a, root)
	if root != worst && !(worst.Effect == stopped && root.node == worst.node) && root.Effect != noEffect && !root.isStated() {
		a.Certainty = lower(a.Certainty, raftdiag.Likely)
	}
	isFound := v.preferFinding(a, root)
	if generic.Deref(a.Cause) == "quorum-lost" && !hasLeader && v.areAllRunning() { // no voter is missing
		isFound = v.explainByPartition(a, worst.node, v.Members) || isFound
	}
	v.addProof(a, worst.best, worst.first)
	voters, size := v.Voters(v.group)
	out := generic.Filter(v.listNodes(func(c *condition) bool { return c.isDown() && slices.Contains(counted, c) }), func(m *history.Member) bool { return slices.Contains(voters, m) })
	switch {
	case !worst.isDown():
		a.State = raftdiag.Impaired
		v.setHeadline(a, worst)
		if root == worst && !isFound {
			a.Because = v.valuesOf(root).fill(root.reasonSays())
		}
		if worst.name == unknownError && worst.isStated() {
			a.Headline = v.valuesOf(worst).fill(v.States["logs-error"])
		}
	case worst.node.IsWitness && sentence == leaderless:
		if a.Headline = v.States["client-leaderless"]; hasLeader {
			a.State, a.Claim = raftdiag.Impaired, nil
		}
		if worst.isReworded() {
			a.Headline = v.valuesOf(worst).fill(worst.Says)
		}
		if root == worst && !isFound {
			a.Because = v.States["client-few-votes"]
		}
		a.Unknown = append(a.Unknown, v.Unknown["cluster"])
	case hasLeader && !slices.Contains(worst.Until, "alarm-off") && !worst.is("commits-wait") && v.countLogs() > 1:
		a.State, a.Headline, a.Claim = raftdiag.Impaired, values{nodes: v.nameNodes(nodes)}.fill(v.States["member-out"]), nil
		if generic.Deref(a.Cause) == "quorum-lost" { // the others have one
			v.explainExclusion(a, worst)
		}
	case size-len(out) < v.Quorum(v.group) && (size >= usualVoters || v.HasVoterList(v.group)) && !v.isRefusedByPeers(worst):
		if a.Scope = raftdiag.ClusterScope; sentence == leaderless {
			a.Headline = v.States["cluster-leaderless"]
		}
	case worst.Effect == stopped || len(a.Unknown) == 0:
		a.Unknown = append(a.Unknown, v.Unknown["cluster"])
	}
	if hasLeader && a.State == raftdiag.Impaired {
		a.Scope = raftdiag.ClusterScope
	} else if a.State == raftdiag.Impaired {
		a.Unknown = append(a.Unknown, v.Unknown["commits"])
	}
	if root == worst && !isFound {
		v.dropRepeatedCause(a, worst, sentence)
	}
	v.addOtherTrouble(a, worst, root)
	return a
}

// dropRepeatedCause leaves one sentence where the cause of a condition only restates the headline of that name.
func (v *view) dropRepeatedCause(a *raftdiag.Answer, c *condition, headline string) {
	switch {
	case a.State != raftdiag.Down || c.reason != nil || c.node.IsWitness:
	case headline == leaderless && c.name == "no-leader":
		a.Because = ""
	case headline == stopped && c.name == "exited" && len(a.Nodes) == 1:
		a.Headline, a.Because = a.Because, ""
	}
}

// explainExclusion gives the cause of a node's missing leader while the others have one.
func (v *view) explainExclusion(a *raftdiag.Answer, c *condition) {
	stated := generic.Filter(slices.Concat(v.open, v.past), func(o *condition) bool {
		return o.isStated() && o.last.End >= c.first.At-v.Timeouts(history.Quiet) && (o.node == c.node || o.peer == c.node || o.Layer != "storage" && o.Layer != "process")
	})
	if len(stated) > 0 {
		a.Proof = nil
		v.setCause(a, slices.MaxFunc(stated, compareRanks))
		v.addProof(a, c.best)
		return
	}
	v.suspects = []*history.Member{c.node}
	if !v.explainByPartition(a, c.node, v.suspects) {
		v.setMeaning(a, v.Excluded, v.valuesOf(c))
	}
}

// explainByPartition blames a partition of some nodes, and returns true, if a link of m fails in both directions.
func (v *view) explainByPartition(a *raftdiag.Answer, m *history.Member, nodes []*history.Member) bool {
	from, to := v.findCutLink(m)
	if from == nil {
		return false
	}
	x := values{nodes: v.nameNodes(nodes), addresses: []string{findAddress(m, to.best)}, isFromPeers: true}
	if len(nodes) == len(v.Members) {
		x.nodes = []string{"each member"}
	}
	a.Proof, v.suspects = nil, nodes
	v.setMeaning(a, meaningOf("partition"), x)
	v.addProof(a, from.best, to.best)
	return true
}

// findSince returns when a condition began, within the last run of its process that it concerns.
func (v *view) findSince(c *condition) raftdiag.Stamp {
	if c.Effect == stopped && c.first.Text == c.last.Text && c.first.Text != "" {
		return c.first.At // a crash loop
	}
	if c.Effect == stopped {
		return v.findFirstFailedRun(c).At
	}
	if runs := history.Between(v.Runs[c.node.Index], c.first.At+1, c.last.At); len(runs) > 0 {
		return runs[len(runs)-1].At
	}
	return c.first.At
}

// answerHint answers that the logs end in trouble of which they show too little.
func (v *view) answerHint(worst *condition) *raftdiag.Answer {
	root := v.findRoot(worst, v.open)
	if others := generic.Filter(v.open, func(c *condition) bool {
		return c.node == worst.node && (c.reason != nil || c.isGuessed) && c.rank() > root.rank()
	}); len(others) > 0 {
		root = slices.MaxFunc(others, compareRanks)
	}
	a := v.newAnswer(raftdiag.Open, "leader-just-lost", []*history.Member{worst.node})
	v.isAtStart = v.isStarting(worst.node) && len(v.Runs[worst.node.Index]) == 1
	v.setCause(a, root)
	isFound := v.preferFinding(a, root)
	switch {
	case worst.Effect == stopped:
		a.Headline = v.valuesOf(worst).fill(v.States["restarted"])
	case v.isQuotaUnsettled(worst):
		a.Headline, a.Because = v.States["quota-unsettled"], ""
	case !worst.is("no-leader"):
		if v.setHeadline(a, worst); root == worst && !isFound {
			a.Because = v.valuesOf(root).fill(root.reasonSays())
		}
		a.Unknown = append(a.Unknown, v.Unknown["lasts"])
	case root == worst && !isFound && worst.last.Sign != raftdiag.NoLeaderKnown: // any election begins so
		a.Cause, a.Because, a.Certainty, a.Unknown = nil, "", raftdiag.Proven, []string{}
	case root == worst && !isFound:
		a.Because = v.States["few-votes"]
	}
	if v.setSince(a, worst.first.At); a.Cause != nil && (root.Effect != noEffect || root.Certainty != raftdiag.Proven || isFound) && worst.Effect != stopped && (!isFound || v.countLogs() == 1 || causes.Has(*a.Cause, causes.NeedsBothEnds) && a.Certainty != raftdiag.Proven) {
		a.Certainty = raftdiag.Possible
	}
	restatesHeadline := a.Certainty == raftdiag.Possible || v.isRefusedByPeers(worst) || v.areAllRunning()
	if generic.Deref(a.Cause) == "quorum-lost" && restatesHeadline {
		v.setMeaning(a, systems.Meaning{}, values{})
		a.Certainty = raftdiag.Proven
	}
	if v.IsUndatedTail(worst.first) {
		a.Since = nil
	}
	v.addProof(a, worst.best)
	if root == worst {
		v.addOtherTrouble(a, worst, root)
	}
	return a
}

// answerCalm answers for logs without an open condition. It returns the first line of
// trouble that the weights take to last.
func (v *view) answerCalm(hasLeader bool) (*raftdiag.Answer, *history.Fact) {
	logged := generic.Filter(v.Members, (*history.Member).HasLog)
	f := v.finding
	if f != nil && f.IsOngoing && v.isLongAgo(f.Last.End, history.LongQuiet) && v.areLogging(f.Nodes) {
		f.IsOngoing, f.To = false, f.Last.End // the present outranks the past
	}
	past := findWorst(generic.Filter(v.past, func(c *condition) bool {
		return c.Effect != noEffect && (f == nil && c.depth() < 3 || f != nil && f.First.At-c.last.End <= v.Timeouts(history.LongQuiet))
	}))
	if f != nil && f.Certainty == raftdiag.Possible && !f.HadOutage && !f.IsOngoing {
		f = nil
	}
	if f != nil && (f.Cause == "" || hasLeader && v.hasOnlyBriefWaits(f)) && !f.HadOutage && past == nil && !f.IsOngoing {
		f = nil
	}
	if c := v.findJustEnded(); past == nil && f == nil && c != nil {
		a := v.newAnswer(raftdiag.Open, "just-ended", []*history.Member{c.node})
		v.addProof(a, c.best, c.endedBy)
		v.isTooSoon = true
		return a, nil
	}
	if past == nil && f == nil {
		return v.answerFine(logged, hasLeader, 0), nil
	}
	a := v.newAnswer(raftdiag.Open, "lapsed", logged)
	var first *history.Fact
	var last raftdiag.Stamp
	var root *condition
	if past != nil {
		root = v.findRoot(past, v.past)
		v.setCause(a, root)
		first, last = past.first, past.last.End
	}
	if f != nil {
		v.preferFinding(a, root)
		first, last = f.First, f.To
	}
	v.addProof(a, first)
	if v.setSince(a, first.At); past != nil && past.Effect == leaderless && past.first.At < first.At && first.At <= past.last.End {
		v.setSince(a, past.first.At)
	}
	proof := v.findRecovery(past, first, last)
	if v.isBygone(past, f, last, proof != nil && hasLeader) {
		return v.answerFine(logged, hasLeader, last), nil
	}
	switch {
	case f != nil && f.IsOngoing && proof == nil:
		a.Headline, a.Certainty = v.States["too-little"], lower(a.Certainty, raftdiag.Possible)
		if past == nil && f.Cause == "node-restart" {
			a.Headline = v.States["just-restarted"]
		}
		return a, first
	case hasLeader && f != nil && causes.Has(f.Cause, causes.NodeIsDown) && !v.areBack(f) && !slices.ContainsFunc(f.Nodes, func(m *history.Member) bool { return !m.HasLog() || m.LastLineAt() > f.First.At }):
		out := v.newAnswer(raftdiag.Impaired, "member-out", f.Nodes)
		a.State, a.Scope, a.Headline, a.Nodes = out.State, raftdiag.ClusterScope, out.Headline, out.Nodes
		return a, first
	case proof != nil && past != nil && past.endedBy == proof && past.About == "" && !v.HasKnownLeader(v.group) && !v.IsLeaderlessAtEnd(v.group):
		a.State, a.Headline, a.Until, a.Unknown = raftdiag.Recovered, v.States["recovered"], v.FormatStamp(proof.At), []string{v.Unknown["commits"]}
		a.Proof = check.AddQuotes(a.Proof[:min(len(a.Proof), 2)], v.Quote(proof, "end of the incident"))
	case proof != nil && hasLeader && (f == nil || v.areBack(f)):
		a.State, a.Scope, a.Headline, a.Until = raftdiag.Recovered, raftdiag.ClusterScope, v.States["recovered"], v.FormatStamp(proof.At)
		a.Proof = check.AddQuotes(a.Proof[:min(len(a.Proof), 2)], v.Quote(proof, "end of the incident"))
	}
	if a.State == raftdiag.Open && v.isLongAgo(last, history.LongQuiet) {
		a.Unknown = []string{} // it is about a cause that lasts
	}
	if v.isPast = true; a.State == raftdiag.Recovered {
		a.Steps = []raftdiag.AnswerStep{}
		if a.Scope == raftdiag.ClusterScope {
			a.Unknown = []string{} // it is about a cause that lasts
		}
	}
	return a, nil
}

// hasOnlyBriefWaits reports whether a finding rests on delays that every busy server logs.
func (v *view) hasOnlyBriefWaits(f *Finding) bool {
	return !slices.ContainsFunc(append([]*history.Fact{f.First, f.Last}, f.Lines...), func(x *history.Fact) bool { return !v.IsBriefWait(x) })
}

// isBygone reports whether the last trouble belongs to the history alone: it stopped no node
// and no write, and the logs go on for long after its last line. Trouble that is more than
// slowness, and whose end a line shows, is recovered instead. past or f may be nil.
func (v *view) isBygone(past *condition, f *Finding, last raftdiag.Stamp, hasRecovered bool) bool {
	if f != nil && (f.HadOutage || f.IsOngoing || !v.areBack(f)) || v.IsLeaderlessAtEnd(v.group) ||
		past != nil && (past.isDown() || past.isStated() || past.CostsVote && past.endedBy == nil) {
		return false
	}
	if past != nil && v.isOneBurst(past) && (f == nil || f.To-past.last.End <= v.Timeouts(history.Quiet)) {
		return v.isLongAgo(past.last.End, missedPeriods*history.Quiet)
	}
	if past == nil && f.First.Duration > 0 && f.To-f.First.At <= v.Timeouts(history.Quiet) {
		return v.isLongAgo(f.To, missedPeriods*history.Quiet)
	}
	isTelling := past != nil && past.Harmless.Why == "" || f != nil && (f.Certainty == raftdiag.Proven || causes.Has(f.Cause, causes.NodeIsDown|causes.LooksLikeDown))
	return !(hasRecovered && isTelling) && v.isLongAgo(last, history.LongQuiet)
}

// findJustEnded returns a missing peer or leader that was found in the last moments of the logs,
// other than during a start, or nil.
func (v *view) findJustEnded() *condition {
	for _, k := range slices.Concat(v.keys[""], v.keys[v.group]) {
		c := v.newest[k]
		isTelling := c.CostsVote && c.reason != nil || c.Effect == leaderless && (c.Needs <= 1 || c.events > 1 && c.last.End-c.first.At > v.Timeouts(history.AtOnce))
		if isTelling && c.endedBy != nil && v.HasStamps && v.End-c.last.End < v.Timeouts(history.Missed) && !slices.ContainsFunc(v.Runs, func(runs []*history.Fact) bool { return len(runs) > 0 }) {
			return c
		}
	}
	return nil
}

// areLogging reports whether the logs of these nodes go on to the end.
func (v *view) areLogging(nodes []*history.Member) bool {
	return !slices.ContainsFunc(nodes, func(m *history.Member) bool { return !m.HasLog() || v.isLongAgo(m.LastLineAt(), history.Retried) })
}

// areBack reports whether a line shows each node at work again that a finding takes to be down or cut off.
func (v *view) areBack(f *Finding) bool {
	return !causes.Has(f.Cause, causes.NodeIsDown|causes.LooksLikeDown) || !slices.ContainsFunc(f.Nodes, func(m *history.Member) bool {
		return !v.KnowsLeaderSince(m, f.First.At) && !v.IsConnectedSince(m, f.First.End) && !v.IsRetired(m, history.Forever) && !v.isDropped(m)
	})
}

// findRecovery returns the line that shows the end of the trouble from a line to a moment, or nil.
func (v *view) findRecovery(past *condition, first *history.Fact, last raftdiag.Stamp) *history.Fact {
	var proof *history.Fact
	for _, c := range v.past {
		if c.endedBy != nil && c.endedBy.At >= first.At && c.Effect != noEffect && (proof == nil || c.endedBy.At > proof.At) && c.first.At <= last {
			proof = c.endedBy
		}
	}
	if proof != nil && (past == nil || past.endedBy != nil) {
		return proof
	}
	later := history.Between(v.Facts, last-v.Timeouts(history.Around), v.ShutdownAt)
	if i := slices.IndexFunc(later, func(f *history.Fact) bool {
		isLedLater := v.finding != nil && (v.finding.HadOutage || v.finding.Cause == "node-restart") && v.isLedAfter(f) // it ends with a leader
		return f.Seq > first.Seq && !history.IsError[f.Sign] && (f.ShowsLeader() || history.IsRecovery[f.Sign] && f.Sign != raftdiag.StartedUp && !isLedLater)
	}); i >= 0 {
		return later[i]
	}
	return nil
}

// answerFine answers for logs without trouble since a moment, which is 0 if they have none at
// all. Those that end during a start are open.
func (v *view) answerFine(logged []*history.Member, hasLeader bool, since raftdiag.Stamp) *raftdiag.Answer {
	x, calm, stopped := values{}, "calm", "stopped-calmly"
	if since > 0 {
		x.took, calm, stopped = time.Duration(min(v.End, v.ShutdownAt)-since), "calm-since", "stopped-after-calm"
	}
	if c := v.findUnexcusedError(); c != nil {
		a := v.newAnswer(raftdiag.Open, "unexcused", []*history.Member{c.node})
		v.addProof(a, c.last)
		v.setMeaning(a, systems.Meaning{}, values{})
		return a
	}
	a := v.newAnswer(raftdiag.Fine, calm, logged)
	a.Headline = x.fill(v.States[calm])
	if stops := v.listNodes(func(c *condition) bool { return c == v.findStop(c.node) }); len(stops) > 0 {
		a = v.newAnswer(raftdiag.Fine, stopped, stops)
		x.nodes = v.nameNodes(stops)
		a.Headline = x.fill(v.States[stopped])
		a.Cause = new("stopped")
		v.addProof(a, v.findStop(stops[0]).first)
		v.askWhoStopped(a, stops[0])
	} else if starting := generic.Filter(logged, func(m *history.Member) bool { return len(v.Runs[m.Index]) > 0 && !v.isServing(m) }); len(starting) > 0 && !v.HasKnownLeader(v.group) {
		a = v.newAnswer(raftdiag.Open, "starting", starting)
		if !slices.ContainsFunc(starting, func(m *history.Member) bool {
			return (!v.HasStamps || v.isStarting(m)) && !slices.ContainsFunc(v.listLastRun(m), history.WithSign(raftdiag.Serving))
		}) {
			a.Headline = v.States["leader-not-logged"]
		}
		v.addProof(a, v.lastStart(starting[0]))
		v.setMeaning(a, systems.Meaning{}, values{})
	} else if alone := generic.Filter(logged, func(m *history.Member) bool { return v.findSoleLeadership(m) != nil }); len(alone) > 1 {
		a, v.isInconclusive = v.newAnswer(raftdiag.Open, "separate-runs", alone), true
		v.addProof(a, v.findSoleLeadership(alone[0]), v.findSoleLeadership(alone[1]))
		v.setMeaning(a, systems.Meaning{}, values{})
	} else if f := v.findUnfinishedElection(); f != nil {
		a = v.newAnswer(raftdiag.Open, "leader-not-logged", []*history.Member{f.By})
		v.addProof(a, f)
		v.setMeaning(a, systems.Meaning{}, values{})
	}
	if hasLeader {
		a.Scope = raftdiag.ClusterScope
	}
	if a.State == raftdiag.Fine {
		a.Unknown = append(a.Unknown, v.Unknown["commits"])
	}
	for _, k := range slices.Concat(v.keys[""], v.keys[v.group]) {
		c := v.newest[k]
		if c.Harmless.Why != "" && !c.counts() && v.counted[k] == nil && !slices.ContainsFunc(a.Harmless, func(h raftdiag.Harmless) bool { return h.Why == c.Harmless.Why }) {
			a.Harmless = append(a.Harmless, raftdiag.Harmless{System: v.Options.System, Kind: c.Harmless.Kind, Level: c.first.Symptom.Level.String(),
				Times: int64(c.lines), First: v.Quote(c.first, ""), Why: c.Harmless.Why, Unless: c.Harmless.Unless})
		}
	}
	// A clean shutdown, and lines that are known to be harmless, are an answer however short the excerpt is.
	if isBare := !hasLeader && a.Cause == nil && len(a.Harmless) == 0; isBare && a.State == raftdiag.Fine && v.IsTooShort() {
		a = v.newAnswer(raftdiag.Open, "too-short", logged)
		v.setMeaning(a, systems.Meaning{}, values{})
	}
	return a
}

// findUnfinishedElection returns the last vote of a group whose logs never identify a leader, or nil.
func (v *view) findUnfinishedElection() *history.Fact {
	i := generic.LastIndex(v.Facts, func(f *history.Fact) bool {
		return f.Group == v.group && f.HasSign(raftdiag.VoteGot, raftdiag.VoteDenied)
	})
	if i < 0 || v.HasKnownLeader(v.group) {
		return nil
	}
	return v.Facts[i]
}

// findUnexcusedError returns the condition with the last error line that is not known to be harmless, and that
// neither a line of its own kind nor a sign of health follows. It returns nil if there is none.
func (v *view) findUnexcusedError() (last *condition) {
	for _, k := range slices.Concat(v.keys[""], v.keys[v.group]) {
		c := v.newest[k]
		if c.last.Sign == raftdiag.UnknownError && v.HasOutlived(c.node, c.last.End) {
			continue
		}
		isError := c.last.Symptom != nil && c.last.Symptom.Level >= raftdiag.Error && c.Harmless.Why == "" && c.endedBy == nil
		if isError && (last == nil || c.last.End > last.last.End) && !v.isLedAfter(c.last) && !v.IsHealthyAfter(c.node, c.last.LastPos, c.last.End) {
			last = c
		}
	}
	return last
}

// isServing reports whether the last run of a member misses no leader, and either has loaded its
// replicated state or has long accepted clients.
func (v *view) isServing(m *history.Member) bool {
	return !v.IsLeaderlessAtEnd(v.group) && slices.ContainsFunc(v.listLastRun(m), func(f *history.Fact) bool {
		return f.IsReady() || f.Sign == raftdiag.Serving && v.HasStamps && m.LastLineAt()-f.At > v.Timeouts(history.Retried)
	})
}

// listLastRun returns the lines of a member since its last start. It must have one.
func (v *view) listLastRun(m *history.Member) []*history.Fact {
	return generic.Filter(v.FactsBy[m.Index], func(f *history.Fact) bool { return f.Seq >= v.lastStart(m).Seq })
}

// setCause gives an answer the cause, the sentences, the step and the proof of a condition.
func (v *view) setCause(a *raftdiag.Answer, c *condition) {
	v.setMeaning(a, c.findMeaning(), v.valuesOf(c))
	if c.best.What() == raftdiag.Hint && causes.Has(generic.Deref(a.Cause), causes.RemedyMovesData) {
		a.Certainty = raftdiag.Possible // no rule recognises the line, so only its words suggest the cause
	}
	if c.detail != "" {
		a.Because += " " + c.detail
	}
	v.suspects = nil
	for _, p := range append(slices.Clip(c.parts), c) {
		if p.peer != nil {
			v.suspects = append(v.suspects, p.peer)
		}
	}
	if v.isOutvoted(c) {
		v.suspects, a.Unknown = []*history.Member{c.node}, []string{}
	} else if len(v.suspects) == 0 && !v.blamePeers(a, c) && c.About != "peer" && len(c.parts) == 0 {
		v.suspects = v.listAlike(c)
		if others := v.suspects[1:]; len(others) > 0 && !c.isCollective() && strings.Contains(strings.ToLower(c.Says), "{node}") {
			a.Because += " " + values{nodes: v.nameNodes(others)}.fill(v.States["same-elsewhere"])
		}
	}
	v.addProof(a, c.best)
	for _, p := range c.parts {
		v.addProof(a, p.best)
	}
}

func (c *condition) reasonSays() string {
	if c.reason == nil {
		return ""
	}
	return c.reason.Says
}

// setMeaning gives an answer a cause with its sentence, its first step and what stays unknown.
func (v *view) setMeaning(a *raftdiag.Answer, m systems.Meaning, x values) {
	a.Cause, a.Because, a.Unknown = nil, x.fill(m.Says), []string{}
	if m.Cause != "" {
		a.Cause, a.Certainty = &m.Cause, cmp.Or(m.Certainty, raftdiag.Likely)
	}
	if m.Unknown != "" {
		a.Unknown = append(a.Unknown, "These logs do not show "+x.fill(strings.ToLower(m.Unknown[:1])+m.Unknown[1:]))
	}
	step := m.Step
	if a.Steps = []raftdiag.AnswerStep{}; step.Says == "" && (m.Certainty == raftdiag.Proven || v.Options.System.IsLibrary()) {
		return // the system's remedy comes first, or the lines that the program should log
	} else if step.Says == "" {
		step = v.Step
	}
	a.Steps = []raftdiag.AnswerStep{{Says: x.fill(step.Says), Run: x.fillCommands(step.Run)}}
	if len(a.Steps[0].Run) > 0 && len(x.nodes) == 1 && x.nodes[0] != thisNode && !x.isFromPeers {
		a.Steps[0].On = &x.nodes[0]
	}
}

// addOtherTrouble names the most telling open condition that the root does not explain, if
// a line states it or it names a peer that is missing.
func (v *view) addOtherTrouble(a *raftdiag.Answer, worst, root *condition) {
	others := generic.Filter(v.open, func(c *condition) bool {
		other := v.findRoot(c, v.open)
		isOtherPeer := c.peerName != "" && c.peerName != worst.peerName
		isMissed := c.CostsVote && isOtherPeer && c.node == root.node && len(root.parts) == 0 && !root.CostsVote
		isSameCause := c.Cause == generic.Deref(a.Cause) || c.isStated() && c.reason.Cause == generic.Deref(a.Cause)
		return other == c && c.name != root.name && !isSameCause && c.Effect != stopped && !c.isGuessed &&
			(v.isSecondLinkFault(c, root) || c.isStated() || c.Certainty == raftdiag.Proven && c.Effect != noEffect && v.holds(c) || isMissed)
	})
	if len(others) > 0 {
		c := slices.MaxFunc(others, compareRanks)
		a.Also = append(a.Also, v.valuesOf(c).fill(c.Says+" "+c.reasonSays()))
	} else if !worst.is("quota") && slices.ContainsFunc(v.open, v.isQuotaUnsettled) {
		a.Also = append(a.Also, v.States["quota-unsettled"])
	}
}

// addProof quotes lines, but for those that say the same as one that is quoted.
func (v *view) addProof(a *raftdiag.Answer, lines ...*history.Fact) {
	for _, f := range lines {
		note := ""
		if peer := namePeer(f); peer != "" && history.IsLink[f.Sign] {
			note = "about " + peer
		}
		isAlike := slices.ContainsFunc(v.quoted, func(o *history.Fact) bool {
			return o.By == f.By && o.About == f.About && o.Sign == f.Sign && o.Trouble == f.Trouble && o.What() == f.What() &&
				slices.ContainsFunc(a.Proof, func(q raftdiag.Quote) bool { return q.Position() == o.Pos })
		})
		if len(a.Proof) < mostProofs && !isAlike {
			v.quoted = append(v.quoted, f)
			q := v.Quote(f, note)
			if (v.reasons[f.Trouble.String()] != nil || note == "") && strings.HasSuffix(q.Text, "…") && !strings.Contains(q.Text, f.Text) {
				q.Says = phrase.Shorten(f.Text) // the quote is cut before its reason
			}
			a.Proof = check.AddQuotes(check.AddQuotes(a.Proof, q), v.quoteException(f, q)...)
		}
	}
}

// lower returns the lesser of two certainties.
func lower(a, b raftdiag.Certainty) raftdiag.Certainty {
	order := []raftdiag.Certainty{raftdiag.Proven, raftdiag.Likely, raftdiag.Possible}
	return order[max(slices.Index(order, a), slices.Index(order, b), 0)]
}
