package gates

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"go.etcd.io/raft/v3/quorum"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// describeCommits says in words that proposals went through, or is empty if none
// shows.
func (j *judgement) describeCommits() string {
	var first, last raftdiag.Index
	seen := false
	for _, l := range j.t.Lanes {
		if !printsRoutineLines(l) {
			continue // the state that it boots with shows no commit
		}
		for _, i := range l.CommitRange() {
			if !seen || i < first {
				first = i
			}
			last, seen = max(last, i), true
		}
	}
	switch {
	case !seen || last == 0:
		return ""
	case first == last:
		return fmt.Sprintf("commit is %d and nothing waits beyond patience", last)
	}
	return fmt.Sprintf("commit rose from %d to %d, and nothing waited beyond patience", first, last)
}

// isForwardedAndCommitted reports whether all that a node forwards from a place on arrives
// at nodes whose commit rises after it: then the group goes on, and only this
// node does not see it.
func (j *judgement) isForwardedAndCommitted(l *timeline.Lane, from int) bool {
	some := false
	for _, c := range l.Channels(timeline.Out) {
		if c.Type != raftdiag.MsgProp {
			continue
		}
		p := j.t.Pair(c)
		for k, i := range p.Sends {
			if int(i) < from {
				continue
			}
			r := p.ReceiveOf[k]
			if r < 0 {
				return false
			}
			_, hi := p.To.Bounds()
			before, _ := p.To.CommitAt(int(p.Receives[r]))
			if after, ok := p.To.CommitAt(hi); !ok || after <= before {
				return false
			}
			some = true
		}
	}
	return some
}

// doubts is for logs that show proposals or appends and nothing that says
// whether they commit.
func (j *judgement) doubts() {
	if len(j.episodes) > 0 || len(j.group.Violations) > 0 {
		return
	}
	if !slices.ContainsFunc(j.t.Lanes, printsRoutineLines) {
		j.troubles()
		return
	}
	committed := slices.ContainsFunc(j.t.Lanes, (*timeline.Lane).Committed)
	if (!committed || j.isProbingMajority()) && j.early() {
		return
	}
	for _, l := range j.t.Lanes {
		var at timeline.Proof
		var what string
		var ok bool
		if committed {
			var n int
			if at, n, ok = l.Unanswered(j.pat); ok && !j.isForwardedAndCommitted(l, at.I) {
				what = fmt.Sprintf("%d proposals after its last commit", n)
			} else {
				ok = false
			}
		} else {
			at, what, ok = l.FirstEntry()
		}
		if !ok {
			continue
		}
		role, _ := l.RoleAt(at.I + 1)
		ep := j.plain(catalogue.NoBroadcast, timeline.Sent, at, role.Term, fmt.Sprintf("%s shows %s, and nothing in these logs shows that it commits", phrase.Node(l.Node), what))
		entry := !committed
		if role.Lead != 0 {
			ep.Leader = new(role.Lead.String())
		}
		ep.FailurePoint, ep.Gate = nil, nil
		ep.Suspects = []raftdiag.Suspect{}
		ep.Hypotheses = ep.Hypotheses[:0]
		missing := j.votersWithoutLog()
		ask := "log more: the commit index with every Ready, and give more of the logs"
		if len(missing) > 0 {
			ask = "give the log of " + phrase.Nodes(missing)
		}
		check.SetQuestion(&ep.Episode, ask)
		for _, h := range catalogue.Points {
			if entry && (h == catalogue.NoLeader || h == catalogue.ProposalDropped) || h == catalogue.ApplyStalled {
				ep.Hypotheses = append(ep.Hypotheses, check.NewFinding(h, raftdiag.RuledOut, "an entry is there, and not committed"))
				continue
			}
			f := check.NewFinding(h, raftdiag.Unknown, "the log ends, or says too little, before patience runs out")
			f.Missing, f.Ask = append([]string{}, h.Lines...), ask
			ep.Hypotheses = append(ep.Hypotheses, f)
			ep.Suspects = append(ep.Suspects, raftdiag.Suspect{Name: h.Name, Score: 0.2})
		}
		j.episodes = append(j.episodes, ep)
		return
	}
}

// early follows the entry that waits under the newest leader though patience has
// not run out: where it stands so far is worth knowing, and decides nothing.
func (j *judgement) early() bool {
	tenures := j.t.Tenures()
	if len(tenures) == 0 {
		return false
	}
	stall, ok := tenures[len(tenures)-1].Waiting()
	if !ok {
		return false
	}
	j.weigh(&stall)
	ep := j.episodes[len(j.episodes)-1]
	ep.Summary = fmt.Sprintf("entry %d of leader %s in term %d is not committed when the log ends, before patience runs out", stall.Index, stall.Tenure.Leader, stall.Tenure.Term)
	ask := "give more of the log, or say --complete if its end is final"
	if missing := j.votersWithoutLog(); len(missing) > 0 {
		ask += "; give the log of " + phrase.Nodes(missing)
	}
	if ep.FailurePoint != nil {
		ep.FailurePoint, ep.Gate = nil, nil
	}
	check.SetQuestion(&ep.Episode, ask)
	for i := range ep.Hypotheses {
		if f := &ep.Hypotheses[i]; f.Verdict == raftdiag.Confirmed {
			f.Verdict, f.Ask = raftdiag.Unknown, ask
			f.Summary = "so far the entry stops here, and patience has not run out"
			f.Missing = []string{"more of the log"}
		}
	}
	return true
}

// votersWithoutLog are the voters whose logs are not among the inputs.
func (j *judgement) votersWithoutLog() []raftdiag.NodeID {
	var out []raftdiag.NodeID
	voters := j.allVoters()
	for _, n := range voters.All() {
		if j.t.Lane(n) == nil {
			out = append(out, n)
		}
	}
	return out
}

// slight files what went wrong and cost no write.
func (j *judgement) slight(at timeline.Proof, found []cause, summary string) {
	role := timeline.RoleStep{}
	if at.OK() {
		role, _ = at.Lane.RoleAt(at.I + 1)
	}
	ep := j.plain(catalogue.NoQuorum, timeline.Matched, at, role.Term, summary)
	ep.FailurePoint, ep.Gate, ep.Impact = nil, nil, raftdiag.NoImpact
	ep.Suspects = []raftdiag.Suspect{}
	for i := range ep.Hypotheses {
		f := &ep.Hypotheses[i]
		*f = check.NewFinding(catalogue.Points[i], raftdiag.RuledOut, "no write was held up: a quorum went on")
	}
	ep.Causes = mergeCauses(found)
	if len(ep.Causes) > 0 {
		ep.Remedy = ep.Causes[0].Remedy
	}
	j.episodes = append(j.episodes, ep)
}

// degraded looks for voters that are down, stay behind, or are cut off while a
// quorum goes on without them.
func (j *judgement) degraded() {
	blamed := map[string]bool{}
	held := false
	for _, e := range j.episodes {
		held = held || e.Impact != raftdiag.NoImpact
		for _, c := range e.Causes {
			for _, n := range c.Nodes {
				blamed[n] = true
			}
		}
	}
	for _, v := range j.group.Violations {
		for _, n := range v.Nodes {
			blamed[n] = true
		}
	}
	for _, l := range j.t.Lanes {
		for _, ten := range l.Tenures() {
			j.snapshotLoops(ten, blamed)
		}
	}
	voters := j.allVoters()
	down := map[raftdiag.NodeID]timeline.Proof{}
	for _, n := range j.t.Nodes {
		if by, _ := j.t.DownProof(n, j.pat); by.OK() {
			down[n] = by
		}
	}
	counted := voters.Printed() || len(voters.All()) > 1 // one log that lists no voters may be of any cluster
	if counted && lacksQuorum(down, &voters) && !j.areStoppedTogether(down) {
		j.quorumDown(down, &voters)
	}
	for _, n := range j.t.Nodes {
		if blamed[n.String()] {
			continue
		}
		if by, why := j.t.DownProof(n, j.pat); by.OK() && j.canOthersCommit(n, down, &voters) {
			found := []cause{{"node-down", []raftdiag.NodeID{n}, fmt.Sprintf("node %s is down: %s", n, why), j.cite(by, why)}}
			j.slight(by, append(found, j.panicCauses(n)...), fmt.Sprintf("node %s is down, and a quorum goes on without it", n))
			continue
		}
		if _, refused := j.t.Refusal(n); refused.OK() {
			j.cameBack(j.t.Lane(n), refused)
			continue
		}
		if at, found, ok := j.findUnknownVoter(n); ok {
			j.slight(at, []cause{found}, fmt.Sprintf("node %s takes itself for a voter, and the leader does not know it", n))
			continue
		}
		if found, at := j.findLagCauses(n, voters); len(found) > 0 {
			j.slight(at, found, fmt.Sprintf("node %s stays behind, and a quorum goes on without it", n))
			continue
		}
		l := j.t.Lane(n)
		if l == nil || held {
			continue // the others went without a leader too
		}
		for _, v := range l.Vacancies() {
			if v.Rounds < ManyRounds*j.pat.Rounds || v.Campaigns < ManyRounds*j.pat.Rounds {
				continue
			}
			found := j.vacancyCauses([]timeline.Vacancy{v}, voters)
			found = slices.DeleteFunc(found, func(c cause) bool { return c.name == "election-storm" || c.name == "quorum-lost" })
			if len(found) == 0 {
				found = []cause{{"partition", []raftdiag.NodeID{n}, fmt.Sprintf("node %s campaigns alone while the others have a leader", n), j.quote(l.Proof(v.From), "it knows no leader from here on")}}
			}
			if len(j.t.Lanes) == 1 {
				j.lonely(v, found)
				break
			}
			j.slight(l.Proof(v.From), found, fmt.Sprintf("node %s was cut off and campaigned, %s, while the others had a leader", n, phrase.Times(v.Campaigns)))
			break
		}
	}
	for _, l := range j.t.Lanes {
		if !blamed[l.Node.String()] {
			j.slowStorage(l)
			j.overloaded(l)
			j.paused(l)
		}
	}
	for _, l := range j.t.Lanes {
		if blamed[l.Node.String()] || len(l.Incarnations) < 2 {
			continue
		}
		for _, p := range l.All(raftdiag.Panicked, l.Incarnations[0].Begin, l.Incarnations[len(l.Incarnations)-1].Begin) {
			found := append([]cause{{"node-restart", []raftdiag.NodeID{l.Node}, fmt.Sprintf("node %s died and was started again", l.Node), j.quote(p, "it died here")}}, j.panicCauses(l.Node)...)
			j.slight(p, found, fmt.Sprintf("node %s panicked and was started again", l.Node))
			break
		}
	}
}

// findUnknownVoter looks for a node that counts itself among the voters, campaigns and
// hears from no leader, while a leader's configurations and Progress rows never
// had it. One that was removed was in them once.
func (j *judgement) findUnknownVoter(n raftdiag.NodeID) (at timeline.Proof, found cause, ok bool) {
	l := j.t.Lane(n)
	if l == nil || l.Elections(l.Bounds()) < j.pat.Rounds {
		return at, found, false
	}
	if l.Prints(timeline.In, raftdiag.MsgApp)+l.Prints(timeline.In, raftdiag.MsgHeartbeat)+l.Prints(timeline.In, raftdiag.MsgSnap) > 0 {
		return at, found, false
	}
	own := l.Configs()
	if len(own) == 0 || !slices.Contains(own[len(own)-1].Event().Config.Voters, n) {
		return at, found, false
	}
	for _, ten := range slices.Backward(j.t.Tenures()) {
		theirs := ten.Lane.Configs()
		if len(theirs) == 0 || ten.Leader == n || !slices.ContainsFunc(ten.Lane.Peers(), func(p raftdiag.NodeID) bool { return p != ten.Leader }) {
			continue
		}
		if slices.Contains(ten.Lane.Peers(), n) || slices.ContainsFunc(theirs, func(p timeline.Proof) bool {
			c := p.Event().Config
			return slices.Contains(slices.Concat(c.Voters, c.VotersOutgoing, c.Learners, c.LearnersNext), n)
		}) {
			return at, found, false
		}
		at = own[len(own)-1]
		return at, cause{"not-a-voter", []raftdiag.NodeID{n}, fmt.Sprintf("leader %s has no Progress row for node %s, and its configuration lacks it", ten.Leader, n),
			check.AddQuotes(j.quote(at, "what node %s takes for the configuration", n), j.quote(theirs[len(theirs)-1], "the configuration of leader %s", ten.Leader)...)}, true
	}
	return at, found, false
}

// lonely files a time without a leader of the only node whose log is given:
// whether the others had one, and went on, theirs would show.
func (j *judgement) lonely(v timeline.Vacancy, found []cause) {
	n, at := v.Lane.Node, v.Lane.Proof(v.From)
	role, _ := v.Lane.RoleAt(v.From + 1)
	ask := "give the logs of the other nodes"
	if missing := j.votersWithoutLog(); len(missing) > 0 {
		ask = "give the log of " + phrase.Nodes(missing)
	}
	ep := j.plain(catalogue.NoLeader, timeline.Proposed, at, role.Term, fmt.Sprintf("node %s knew no leader and campaigned, %s; whether the others had one their logs would show", n, phrase.Times(v.Campaigns)))
	ep.Impact = raftdiag.SlowedBy
	if _, hi := v.Lane.Bounds(); !v.Open {
		ep.End, ep.EndAt = phrase.Stamp(v.Lane.StampNear(v.To)), where(v.Lane.Proof(min(v.To, hi-1)))
	}
	j.settle(ep, slices.DeleteFunc(found, func(c cause) bool { return c.name == "partition" && len(c.nodes) == 1 }))
	j.unsettle(ep, catalogue.NoLeader, ask, []string{strings.TrimPrefix(ask, "give ")})
	ep.Suspects = []raftdiag.Suspect{{Name: catalogue.NoLeader.Name, Score: 0.5}, {Name: catalogue.NoDelivery.Name, Score: 0.3}, {Name: catalogue.NoQuorum.Name, Score: 0.2}}
	for i := range ep.Hypotheses {
		if f := &ep.Hypotheses[i]; f.Name == catalogue.NoDelivery.Name || f.Name == catalogue.NoQuorum.Name {
			f.Verdict, f.Summary, f.Ask, f.Missing = raftdiag.Unknown, "what the other nodes did meanwhile is not known", ask, []string{strings.TrimPrefix(ask, "give ")}
		}
	}
}

// overloaded files what a node says of its own ticks and of its processor.
func (j *judgement) overloaded(l *timeline.Lane) {
	lo, hi := l.Bounds()
	var late []timeline.Proof
	for _, p := range l.All(raftdiag.Slow, lo, hi) {
		low := strings.ToLower(p.Event().Text)
		if slices.ContainsFunc([]string{"overload", "tick", "cpu", "starv"}, func(w string) bool { return strings.Contains(low, w) }) {
			late = append(late, p)
		}
	}
	if len(late) < j.pat.Rounds {
		return
	}
	first, last := late[0], late[len(late)-1]
	j.slight(first, []cause{{"overloaded", []raftdiag.NodeID{l.Node}, fmt.Sprintf("node %s is late, %s: %s", l.Node, phrase.Times(len(late)), first.Event().Text),
		check.AddQuotes(j.quote(first, "the first time"), j.quote(last, "the last time")...)}}, fmt.Sprintf("node %s cannot keep up", l.Node))
}

// snapshotLoops files followers that get one snapshot after another.
func (j *judgement) snapshotLoops(ten *timeline.Tenure, blamed map[string]bool) {
	for _, c := range ten.Lane.Channels(timeline.Out) {
		if c.Type != raftdiag.MsgSnap || blamed[c.To.String()] {
			continue
		}
		if by, _ := j.t.DownProof(c.To, j.pat); by.OK() {
			continue
		}
		var sent []timeline.Proof
		newest := raftdiag.Index(0)
		for _, i := range ten.Lane.Sends(c) {
			if p := ten.Lane.Proof(int(i)); p.I >= ten.Begin && p.I < ten.End && p.Event().Snapshot > newest {
				newest = p.Event().Snapshot
				sent = append(sent, p)
			}
		}
		if len(sent) <= j.pat.Rounds {
			continue
		}
		blamed[c.To.String()] = true
		first, last := sent[0], sent[len(sent)-1]
		j.slight(first, []cause{{"snapshot-loop", []raftdiag.NodeID{c.To}, fmt.Sprintf("node %s gets %d snapshots, each newer than the one before", c.To, len(sent)),
			check.AddQuotes(j.quote(first, "the first snapshot"), j.quote(last, "the last snapshot")...)}}, fmt.Sprintf("node %s gets snapshot after snapshot, and a quorum goes on without it", c.To))
	}
}

// cameBack files a node that refused connections, and then restarted and caught up.
func (j *judgement) cameBack(l *timeline.Lane, refused timeline.Proof) {
	start := l.Proof(l.Incarnations[len(l.Incarnations)-1].Begin)
	summary := fmt.Sprintf("node %s was down, then restarted and caught up", l.Node)
	j.slight(refused, []cause{{"node-restart", []raftdiag.NodeID{l.Node}, summary,
		check.AddQuotes(j.quote(refused, "node %s refuses connections", l.Node), j.quote(start, "node %s restarts", l.Node)...)}}, summary)
	ep := j.episodes[len(j.episodes)-1]
	ep.End, ep.EndAt = phrase.Stamp(l.StampNear(start.I)), where(start)
}

// paused files a node that stood still and went on without a restart, while
// others waited for it.
func (j *judgement) paused(l *timeline.Lane) {
	gap, ok := j.t.Pause(l, j.pat)
	if !ok {
		return
	}
	meanwhile := "a quorum went on"
	if gap.Deposed {
		meanwhile = fmt.Sprintf("leader %s stepped down meanwhile", gap.Witness.Lane.Node)
	}
	j.slight(l.Proof(gap.Last), []cause{{"process-paused", []raftdiag.NodeID{l.Node}, fmt.Sprintf("node %s's log is silent for %s and goes on without a restart, while node %s goes on", l.Node, gap.Silence.Round(time.Millisecond), gap.Witness.Lane.Node),
		check.AddQuotes(j.quote(l.Proof(gap.Last), "the last line before the silence"), j.quote(l.Proof(gap.Last+1), "the first line after the silence")...)}}, fmt.Sprintf("node %s was frozen for a while, and %s", l.Node, meanwhile))
}

// canOthersCommit reports whether the voters that are not down are a quorum, and some
// other node than n commits.
func (j *judgement) canOthersCommit(n raftdiag.NodeID, down map[raftdiag.NodeID]timeline.Proof, voters *timeline.Voters) bool {
	return !lacksQuorum(down, voters) && slices.ContainsFunc(j.t.Lanes, func(l *timeline.Lane) bool { return l.Node != n && l.Committed() })
}

// lacksQuorum reports whether so many voters are down that the others cannot
// commit.
func lacksQuorum(down map[raftdiag.NodeID]timeline.Proof, voters *timeline.Voters) bool {
	votes := map[raftdiag.NodeID]bool{}
	for _, v := range voters.All() {
		_, gone := down[v]
		votes[v] = !gone
	}
	return len(down) > 0 && voters.Vote(votes) != quorum.VoteWon
}

// areStoppedTogether reports whether the nodes that are down were stopped on request
// while the logs of all others ended too: in which order they were stopped says
// nothing about the cluster.
func (j *judgement) areStoppedTogether(down map[raftdiag.NodeID]timeline.Proof) bool {
	var last raftdiag.Stamp
	for _, p := range down {
		if p.Event().Kind != raftdiag.Stopped {
			return false
		}
		last = max(last, p.Event().Time)
	}
	return !slices.ContainsFunc(j.t.Lanes, func(l *timeline.Lane) bool {
		_, gone := down[l.Node]
		_, end := l.Bounds()
		return !gone && l.Event(end-1).Time.Time().Sub(last.Time()) > j.pat.Clock
	})
}

// quorumDown files that so many voters are down that nothing can commit, though
// no entry waits for it.
func (j *judgement) quorumDown(down map[raftdiag.NodeID]timeline.Proof, voters *timeline.Voters) {
	who := slices.DeleteFunc(generic.SortedKeys(down), func(n raftdiag.NodeID) bool { return !voters.Has(n) })
	if slices.ContainsFunc(j.episodes, func(e *episode) bool {
		return e.FailurePoint != nil && (*e.FailurePoint == catalogue.NoQuorum.Name || e.End == nil)
	}) || len(who) == 0 {
		return
	}
	last := down[who[0]]
	var why []raftdiag.Quote
	for _, n := range who {
		why = check.AddQuotes(why, j.quote(down[n], "node %s is down", n)...)
		if down[n].Event().Time > last.Event().Time {
			last = down[n]
		}
	}
	role, _ := last.Lane.RoleAt(last.I + 1)
	summary := fmt.Sprintf("%s of %d voters are down, and the others are no quorum: no write can commit", phrase.Nodes(who), len(voters.All()))
	ep := j.plain(catalogue.NoQuorum, timeline.Matched, last, role.Term, summary)
	ep.Impact = raftdiag.Blocked
	ep.Causes = mergeCauses([]cause{{"dead-voters", who, summary, why}})
	ep.Remedy = ep.Causes[0].Remedy
	j.episodes = append(j.episodes, ep)
}

// findLagCauses finds why the newest leader's commit went on without a voter's match.
func (j *judgement) findLagCauses(n raftdiag.NodeID, voters timeline.Voters) ([]cause, timeline.Proof) {
	tenures := j.t.Tenures()
	if len(tenures) == 0 || !voters.Has(n) {
		return nil, timeline.Proof{}
	}
	ten := tenures[len(tenures)-1]
	if ten.Leader == n || ten.Lane == nil {
		return nil, timeline.Proof{}
	}
	s, ok := ten.Behind(n, j.pat)
	if !ok {
		return nil, timeline.Proof{}
	}
	c := &stalledEntry{j: j, s: &s, voters: voters}
	c.places = []timeline.Place{j.t.Place(&s, n, j.pat)}
	p := &c.places[0]
	if p.Stop == timeline.Committed || p.Marks[p.Stop].Answer != timeline.No {
		return nil, timeline.Proof{}
	}
	found := gateCauses(catalogue.PointAt(p.Stop), c, []*timeline.Place{p})
	at := timeline.Proof{Lane: ten.Lane, I: s.From}
	if p.Head.OK() {
		at = p.Head
	}
	return found, at
}

// addNodeCauses adds the causes that may stand under any hypothesis: nodes that
// are down, slow or failing storage.
func (c *stalledEntry) addNodeCauses(found []cause) []cause {
	has := func(name string) bool {
		return slices.ContainsFunc(found, func(o cause) bool { return o.name == name })
	}
	for _, p := range c.places {
		who := []raftdiag.NodeID{p.Node}
		if p.Down.OK() && !has("node-down") {
			found = append(found, cause{"node-down", who, fmt.Sprintf("node %s is down: %s", p.Node, p.DownWhy), c.j.cite(p.Down, p.DownWhy)})
		}
		if p.Down.OK() {
			found = append(found, c.j.panicCauses(p.Node)...)
		}
		if p.Lane == nil || p.Stop == timeline.Committed {
			continue
		}
		lo, hi := p.Lane.Bounds()
		if p.Lane == c.s.Tenure.Lane {
			lo, hi = c.s.From, c.s.To
		}
		if q, ok := p.Lane.Last(raftdiag.StorageFailed, hi); ok && q.I >= lo && !has("slow-disk") && !has("disk-full") {
			name := storageCause(q.Event().Text)
			found = append(found, cause{name, who, fmt.Sprintf("node %s's storage failed: %s", p.Node, q.Event().Text), c.j.cite(q, q.Event().Text)})
		}
		if q, ok := p.Lane.Last(raftdiag.Slow, hi); ok && q.I >= lo && !has("slow-disk") {
			if isAboutStorage(q.Event().Text) {
				found = append(found, cause{"slow-disk", who, fmt.Sprintf("node %s says: %s took %s", p.Node, q.Event().Text, q.Event().Duration), c.j.quote(q, "slow storage")})
			}
		}
	}
	return found
}
