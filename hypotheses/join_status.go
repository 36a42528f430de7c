package hypotheses

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
)

// withStatuses adds what status outputs show to the groups that the logs show. What the
// logs prove stays: an output holds for its moment only, and one that was made after the
// end of an incident shows health.
func withStatuses(groups []raftdiag.Group, answers []*raftdiag.Event, o Options) []raftdiag.Group {
	byGroup := map[string][]*raftdiag.Event{}
	hosts := groupsByHost(answers)
	for _, e := range answers {
		names := []string{e.Group}
		if y := e.Status; e.Group == "" && y.Failed != "" && len(y.Self) > 0 && len(hosts[hostIn(y.Self[0])]) > 0 {
			names = sortedKeys(hosts[hostIn(y.Self[0])]) // a node that gives no answer names no group
		}
		for _, name := range names {
			byGroup[name] = append(byGroup[name], e)
		}
	}
	for _, name := range sortedKeys(byGroup) {
		if o.Groups != nil && !slices.Contains(o.Groups, name) && name != "" {
			continue
		}
		at := groupOf(groups, name, byGroup[name])
		if at < 0 && o.Groups != nil && !slices.Contains(o.Groups, name) {
			continue
		}
		if at < 0 {
			groups = append(groups, raftdiag.Group{
				Group: name, Voters: []string{}, Nodes: []raftdiag.NodeState{}, Hypotheses: []raftdiag.Finding{}, Violations: []raftdiag.Violation{},
				Episodes: []raftdiag.Episode{}, Notes: []raftdiag.Note{},
				Ledgers: raftdiag.Ledgers{Pairs: []raftdiag.PairRow{}, Leadership: []raftdiag.TermRow{}, Membership: []raftdiag.MemberRow{}, Clocks: []raftdiag.ClockRow{}},
			})
			at = len(groups) - 1
		}
		g := &groups[at]
		s := observed(byGroup[name], g.Nodes, o)
		j := &joining{sight: s, group: g, alone: g.Verdict == ""}
		j.join()
	}
	return groups
}

// groupsByHost returns the named groups that list each host as a peer.
func groupsByHost(answers []*raftdiag.Event) map[string]map[string]bool {
	hosts := map[string]map[string]bool{}
	for _, e := range answers {
		if e.Group == "" {
			continue
		}
		for _, p := range e.Status.Peers {
			for _, w := range p.Words {
				if w = hostIn(w); hosts[w] == nil {
					hosts[w] = map[string]bool{}
				}
				hosts[w][e.Group] = true
			}
		}
	}
	return hosts
}

// hostIn is a word for a node without its port.
func hostIn(word string) string { return cmp.Or(hostOf(plainWord(word)), word) }

// groupOf is the place of the group that outputs are of, or -1. An output that names no
// group is of the only one, or of the one whose nodes it names.
func groupOf(groups []raftdiag.Group, name string, answers []*raftdiag.Event) int {
	if i := slices.IndexFunc(groups, func(g raftdiag.Group) bool { return g.Group == name }); i >= 0 || name != "" {
		return i
	}
	if len(groups) == 1 {
		return 0
	}
	said := map[string]bool{}
	for _, e := range answers {
		for _, w := range e.Status.Self {
			said[plainWord(w)] = true
		}
	}
	return slices.IndexFunc(groups, func(g raftdiag.Group) bool {
		return slices.ContainsFunc(g.Nodes, func(n raftdiag.NodeState) bool {
			return said[n.Node] || slices.ContainsFunc(n.Also, func(w string) bool { return said[plainWord(w)] })
		})
	})
}

// A joining adds what outputs show to one group.
type joining struct {
	*sight
	group *raftdiag.Group
	alone bool // no log speaks of the group
}

func (j *joining) join() {
	g := j.group
	j.states()
	rulings, asks := j.rulings()
	for i := range rulings {
		j.rule(&rulings[i])
	}
	moved, moves := j.moves()
	if moves {
		j.reassure(moved)
	}
	rest, well := j.rests(), j.healthy()
	works := moves || rest != nil || well != nil
	costly := slices.ContainsFunc(g.Episodes, func(e raftdiag.Episode) bool { return e.Impact != raftdiag.NoImpact })
	if works && !costly {
		for _, r := range j.missing() {
			j.rule(&r)
		}
	}
	if j.alone {
		g.Verdict = raftdiag.Healthy
		switch {
		case costly || moves:
		case rest != nil:
			g.Notes = append(g.Notes, raftdiag.Note{Name: "nothing-waits", Evidence: j.figures(rest),
				Summary: fmt.Sprintf("leader %s has committed all that it has, and a majority has it: nothing waits at that moment", rest.by.name)})
		case well != nil:
			g.Notes = append(g.Notes, raftdiag.Note{Name: "nothing-waits", Evidence: well, Summary: "a majority of the members is healthy: a quorum served them at that moment"})
		default:
			j.leaveOpen(asks)
		}
		sum(g, j.activity(moved, moves), nil)
		return
	}
	if g.Verdict == raftdiag.Healthy {
		if i := slices.IndexFunc(asks, func(q question) bool { return slices.Contains(q.about, noLeader) }); i >= 0 { // a busy leader is no doubt, and none is one
			j.leaveOpen(asks[i : i+1])
		}
	}
	for _, q := range asks {
		g.Notes = append(g.Notes, raftdiag.Note{Name: "status-open", Summary: q.summary + "; to decide it, " + q.ask, Evidence: q.evidence})
		for i := range g.Hypotheses {
			if f := &g.Hypotheses[i]; f.Verdict == raftdiag.Unknown && slices.ContainsFunc(q.about, func(h *Hypothesis) bool { return h.Name == f.Name }) {
				f.Ask = q.ask
			}
		}
	}
	j.resum()
}

// activity words what a group without logs does.
func (j *joining) activity(m movement, moves bool) string {
	if moves {
		return fmt.Sprintf("the commit index rises from %d to %d between two outputs", m.a.commit.n, m.b.commit.n)
	}
	for _, n := range j.group.Notes {
		if n.Name == "nothing-waits" {
			return n.Summary
		}
	}
	return ""
}

// resum ranks the group anew after episodes were added or decided.
func (j *joining) resum() {
	g := j.group
	before := g.Verdict
	for _, e := range g.Episodes {
		v := raftdiag.Undecided
		switch {
		case e.FailurePoint != nil:
			v = raftdiag.Fault
		case e.Impact == raftdiag.NoImpact:
			v = raftdiag.Degraded
		}
		if v.Worse(g.Verdict) {
			g.Verdict = v
		}
	}
	for i := range g.Hypotheses {
		f := &g.Hypotheses[i]
		for k := range g.Episodes {
			for _, x := range g.Episodes[k].Hypotheses {
				if x.Name == f.Name && x.Verdict == raftdiag.Confirmed && f.Verdict != raftdiag.Confirmed {
					*f = x
				}
			}
		}
	}
	if g.Verdict != before {
		if e := worst(g); e != nil {
			g.Summary = e.Summary
		}
	}
}

// states adds where the nodes stood when they answered last.
func (j *joining) states() {
	g := j.group
	newest := map[*member]*look{}
	for _, l := range j.looks {
		if l.by != nil && l.silent == nil {
			newest[l.by] = l
		}
	}
	for _, m := range j.members {
		l := newest[m]
		i := slices.IndexFunc(g.Nodes, func(n raftdiag.NodeState) bool { return n.Node == m.name })
		if i < 0 {
			if l == nil && !slices.Contains(j.voters, m) && !j.alone {
				continue
			}
			g.Nodes = append(g.Nodes, raftdiag.NodeState{Node: m.name, Role: raftdiag.UnknownRole.String(), Summary: "its log is not among the inputs",
				Also: slices.DeleteFunc(slices.Clone(m.words), func(w string) bool { return w == m.name || w[0] == 0 }), Sources: []string{}})
			i = len(g.Nodes) - 1
		}
		n := &g.Nodes[i]
		if l == nil {
			continue
		}
		put := func(to **uint64, f figure) {
			if f.ok() && (*to == nil || **to < f.n) {
				*to = ptr(f.n)
			}
		}
		if !n.Logged && l.role != raftdiag.UnknownRole {
			n.Role = l.role.String()
		}
		put(&n.Term, l.term)
		put(&n.Commit, l.commit)
		put(&n.Last, l.last)
		put(&n.Applied, l.applied)
	}
	if len(g.Voters) == 0 {
		for _, m := range j.voters {
			g.Voters = append(g.Voters, m.name)
		}
	}
}

// rule makes an episode of what outputs prove, or decides one that the logs leave open.
func (j *joining) rule(r *statusProof) {
	g := j.group
	e := raftdiag.Episode{Impact: raftdiag.Blocked, Summary: r.summary, Suspects: []raftdiag.Suspect{}, Causes: []raftdiag.Cause{}, Hypotheses: []raftdiag.Finding{}, Followers: []raftdiag.Place{}}
	switch {
	case r.slight || r.point == nil && len(r.among) == 0:
		e.Impact = raftdiag.NoImpact
	case r.slow || r.until != nil:
		e.Impact = raftdiag.SlowedBy
	}
	if r.from != nil {
		first := r.from.answers[0]
		e.Start, e.StartAt = stamp(r.from.at), &raftdiag.Where{Source: first.Pos.Source, Line: first.Pos.Line}
	}
	if r.until != nil {
		first := r.until.answers[0]
		e.End, e.EndAt = stamp(r.until.at), &raftdiag.Where{Source: first.Pos.Source, Line: first.Pos.Line}
	}
	if r.leader != nil {
		e.Leader = ptr(r.leader.name)
	}
	if r.term.ok() {
		e.Term = ptr(r.term.n)
	}
	if r.index > 0 {
		e.Index = ptr(r.index)
	}
	for _, c := range r.causes {
		doc, _ := Lookup(c.name)
		x := raftdiag.Cause{Name: c.name, Nodes: []string{}, Summary: c.summary, Evidence: append([]raftdiag.Quote{}, c.evidence...), Remedy: doc.Remedy}
		for _, m := range c.who {
			x.Nodes = append(x.Nodes, m.name)
		}
		e.Causes = append(e.Causes, x)
	}
	if len(r.behind) > 0 {
		e.Followers = r.behind
	}
	j.findings(&e, r)
	if open := j.undecided(r); open != nil {
		decideBy(open, &e)
		return
	}
	if i := slices.IndexFunc(g.Episodes, func(o raftdiag.Episode) bool {
		return r.point != nil && o.FailurePoint != nil && o.End == nil && o.EndAt == nil && (*o.FailurePoint == r.point.Name || explains(*o.FailurePoint, r.point))
	}); i >= 0 {
		old := &g.Episodes[i] // the logs say so as well
		for k := range old.Hypotheses {
			if f := &old.Hypotheses[k]; f.Name == r.point.Name && f.Verdict == raftdiag.Confirmed {
				f.Evidence = add(f.Evidence, r.evidence...)
			}
		}
		for _, c := range e.Causes {
			if !slices.ContainsFunc(old.Causes, func(o raftdiag.Cause) bool { return o.Name == c.Name }) {
				old.Causes = append(old.Causes, c)
			}
		}
		return
	}
	g.Episodes = append(g.Episodes, e)
}

// explains reports whether a failure point that the logs prove has another as its
// consequence: without a quorum nobody leads for long, and what waits goes on waiting.
func explains(proven string, h *Hypothesis) bool {
	return proven == noQuorum.Name && h == noLeader || proven == noLeader.Name && h == noQuorum ||
		(proven == noDelivery.Name || proven == noResponse.Name || proven == noBroadcast.Name) && (h == noQuorum || h == noLeader)
}

// undecided is the episode at the end of the logs whose failure point is open, if the
// outputs can be of it.
func (j *joining) undecided(r *statusProof) *raftdiag.Episode {
	if r.point == nil && len(r.among) == 0 || r.slight {
		return nil
	}
	for i := range slices.Backward(j.group.Episodes) {
		e := &j.group.Episodes[i]
		if e.FailurePoint == nil && e.Impact != raftdiag.NoImpact && e.End == nil && e.EndAt == nil {
			return e
		}
	}
	return nil
}

// decideBy gives an open episode the point and the causes that outputs prove.
func decideBy(open, by *raftdiag.Episode) {
	open.FailurePoint, open.Gate, open.Summary, open.Suspects, open.Hypotheses = by.FailurePoint, by.Gate, by.Summary, by.Suspects, by.Hypotheses
	open.Impact = by.Impact
	if open.StartAt == nil {
		open.Start, open.StartAt = by.Start, by.StartAt
	}
	open.End, open.EndAt = by.End, by.EndAt
	open.Leader, open.Term, open.Index = cmp.Or(by.Leader, open.Leader), cmp.Or(by.Term, open.Term), cmp.Or(by.Index, open.Index)
	for _, c := range open.Causes {
		if !slices.ContainsFunc(by.Causes, func(o raftdiag.Cause) bool { return o.Name == c.Name }) {
			by.Causes = append(by.Causes, c)
		}
	}
	open.Causes, open.Remedy = by.Causes, by.Remedy
	if len(by.Followers) > 0 {
		open.Followers = by.Followers
	}
}

// findings fills in the hypotheses: the point is confirmed, and what the outputs rule
// out is. A status shows no messages, so it never tells H1, H2 and H3 apart.
func (j *joining) findings(e *raftdiag.Episode, r *statusProof) {
	if r.point != nil && !r.slight {
		e.FailurePoint = ptr(r.point.Name)
		if len(r.point.Gates) > 0 {
			e.Gate = ptr(r.point.Gates[len(r.point.Gates)-1].String())
		}
		e.Suspects = append(e.Suspects, raftdiag.Suspect{Name: r.point.Name, Score: 1})
		e.Remedy = r.point.Remedy
	}
	if len(e.Causes) > 0 {
		e.Remedy = e.Causes[0].Remedy
	}
	if r.ask != "" {
		toDecide(e, r.ask)
		if e.ToDecide.Read = true; r.on != "" {
			e.ToDecide = &raftdiag.Question{On: r.on}
		}
	}
	for _, h := range r.among {
		e.Suspects = append(e.Suspects, raftdiag.Suspect{Name: h.Name, Score: 1 / float64(len(r.among))})
	}
	for _, h := range hypotheses {
		f := finding(h, raftdiag.RuledOut, "")
		switch {
		case slices.Contains(r.among, h):
			f = finding(h, raftdiag.Unknown, r.summary)
			f.Evidence, f.Missing, f.Ask = append(f.Evidence, r.evidence...), noMessages, r.ask
		case h == r.point && !r.slight:
			f = finding(h, raftdiag.Confirmed, r.summary)
			f.Evidence = append(f.Evidence, r.evidence...)
		case e.Impact == raftdiag.NoImpact:
			f.Summary = "no sign that a write was held up"
		case r.point == noLeader:
			f.Summary = "without a leader that a quorum follows, proposals do not come this far"
		case r.point == proposalDropped:
			f.Summary = "writes are refused before they become entries"
		case r.point == applyStalled:
			f.Summary = "the entries are committed"
		case h == proposalDropped:
			f.Summary = "the entry that waits has an index"
		case h == noLeader:
			f.Summary = "a leader is there"
		case h == applyStalled:
			f.Summary = "the entry that waits is not committed"
		case r.point == noCommitAdvance:
			f.Summary = "a majority has the entry"
		case r.point == noDelivery && h == noQuorum:
			f.Summary = "the voters are there, and the network keeps them apart"
		case h == noCommitAdvance:
			f.Summary = "no majority has the entry"
		default: // H1 to H3 beneath H4
			f = finding(h, raftdiag.Unknown, "a status shows no messages, so it does not tell at which gate the followers stop")
			f.Missing, f.Ask = noMessages, askMessages
		}
		e.Hypotheses = append(e.Hypotheses, f)
	}
}

// reassure notes that writes committed between two outputs, and rules out for that span
// what the logs leave open.
func (j *joining) reassure(m movement) {
	g := j.group
	words := fmt.Sprintf("writes commit between two outputs: the commit index of %s rises from %d to %d", m.b.by.name, m.a.commit.n, m.b.commit.n)
	ev := add(j.quote(m.a.commit.from, "commit %d", m.a.commit.n), j.quote(m.b.commit.from, "commit %d", m.b.commit.n)...)
	g.Notes = append(g.Notes, raftdiag.Note{Name: "writes-commit", Summary: words, Evidence: ev})
	clear := func(list []raftdiag.Finding) {
		for i := range list {
			if f := &list[i]; f.Verdict == raftdiag.Unknown && f.Name != applyStalled.Name && f.Name != proposalDropped.Name {
				f.Verdict, f.Summary, f.Evidence, f.Missing, f.Ask = raftdiag.RuledOut, words, append([]raftdiag.Quote{}, ev...), []string{}, ""
			}
		}
	}
	if !slices.ContainsFunc(g.Episodes, func(e raftdiag.Episode) bool { return e.Impact != raftdiag.NoImpact }) {
		clear(g.Hypotheses)
		return
	}
	for i := range g.Episodes {
		e := &g.Episodes[i]
		if e.FailurePoint == nil && e.Impact != raftdiag.NoImpact && e.End == nil && e.EndAt == nil && after(m.a.at, e.Start) {
			first := m.a.answers[0]
			e.End, e.EndAt = stamp(m.a.at), &raftdiag.Where{Source: first.Pos.Source, Line: first.Pos.Line}
			e.Summary += "; " + words
		}
	}
}

// after reports whether a moment is known to be behind the start of an episode.
func after(at raftdiag.Stamp, start *string) bool {
	return at != raftdiag.NoStamp && start != nil && at.String() > *start
}

// leaveOpen makes a group without logs undecided, with what would decide it.
func (j *joining) leaveOpen(asks []question) {
	g := j.group
	q := question{summary: "these outputs do not show whether writes commit", ask: "run the same command again after 5 seconds, with the time above each output (date -u)", about: hypotheses}
	if len(j.looks) > 0 {
		first := j.looks[0].answers[0]
		q.ask = "run the same command again after 5 seconds, with the time above each output (date -u; " + commandOf(first.Status) + ")"
		q.evidence = j.quote(first, "the first answer")
	}
	for _, l := range slices.Backward(j.looks) {
		if l.leads() && l.last.ok() && l.commit.ok() && l.last.n == l.commit.n {
			q.summary = fmt.Sprintf("leader %s had committed all that it had: nothing was stuck at that moment, and one output does not show whether writes commit since", l.by.name)
			q.evidence = j.figures(l)
			break
		}
	}
	if len(asks) > 0 {
		q = asks[0]
	}
	e := raftdiag.Episode{Impact: raftdiag.SlowedBy, Summary: q.summary, Remedy: "to settle it, " + q.ask, Suspects: []raftdiag.Suspect{}, Causes: []raftdiag.Cause{},
		Hypotheses: []raftdiag.Finding{}, Followers: []raftdiag.Place{}}
	for _, h := range hypotheses {
		f := finding(h, raftdiag.Unknown, q.summary)
		f.Missing, f.Ask = []string{"a second output, some seconds later"}, q.ask
		f.Evidence = append(f.Evidence, q.evidence...)
		e.Hypotheses = append(e.Hypotheses, f)
	}
	g.Episodes = append(g.Episodes, e)
}
