package hypotheses

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/phrase"
	"github.com/raftdiag/raftdiag/hypotheses/internal/snapshots"
)

// combineStatuses adds what status outputs show to the groups that the logs show. What the
// logs prove stays: an output holds for its moment only, and one that was made after the
// end of an incident shows health.
func combineStatuses(groups []raftdiag.Group, answers []*raftdiag.Event, o Options) []raftdiag.Group {
	byGroup := map[string][]*raftdiag.Event{}
	hosts := groupsByHost(answers)
	for _, e := range answers {
		names := []string{e.Group}
		if y := e.Status; e.Group == "" && y.Failed != "" && len(y.Self) > 0 && len(hosts[hostIn(y.Self[0])]) > 0 {
			names = generic.SortedKeys(hosts[hostIn(y.Self[0])]) // a node that gives no answer names no group
		}
		for _, name := range names {
			byGroup[name] = append(byGroup[name], e)
		}
	}
	for _, name := range generic.SortedKeys(byGroup) {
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
		s := snapshots.Read(byGroup[name], g.Nodes, o.forChecks())
		j := &joining{Outputs: s, group: g, alone: g.Verdict == ""}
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
func hostIn(word string) string { return cmp.Or(snapshots.HostOf(snapshots.TrimScheme(word)), word) }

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
			said[snapshots.TrimScheme(w)] = true
		}
	}
	return slices.IndexFunc(groups, func(g raftdiag.Group) bool {
		return slices.ContainsFunc(g.Nodes, func(n raftdiag.NodeState) bool {
			return said[n.Node] || slices.ContainsFunc(n.Also, func(w string) bool { return said[snapshots.TrimScheme(w)] })
		})
	})
}

// A joining adds what outputs show to one group.
type joining struct {
	*snapshots.Outputs
	group *raftdiag.Group
	alone bool // no log speaks of the group
}

func (j *joining) join() {
	g := j.group
	j.states()
	rulings, asks := j.Rulings()
	for i := range rulings {
		j.rule(&rulings[i])
	}
	moved, moves := j.Moves()
	if moves {
		j.reassure(moved)
	}
	rest, well := j.Rests(), j.Healthy()
	works := moves || rest != nil || well != nil
	costly := slices.ContainsFunc(g.Episodes, func(e raftdiag.Episode) bool { return e.Impact != raftdiag.NoImpact })
	if works && !costly {
		for _, r := range j.Missing() {
			j.rule(&r)
		}
	}
	if j.alone {
		g.Verdict = raftdiag.Healthy
		switch {
		case costly || moves:
		case rest != nil:
			g.Notes = append(g.Notes, raftdiag.Note{Name: "nothing-waits", Evidence: j.QuoteIndexes(rest),
				Summary: fmt.Sprintf("leader %s has committed all that it has, and a majority has it: nothing waits at that moment", rest.By.Name)})
		case well != nil:
			g.Notes = append(g.Notes, raftdiag.Note{Name: "nothing-waits", Evidence: well, Summary: "a majority of the members is healthy: a quorum served them at that moment"})
		default:
			j.leaveOpen(asks)
		}
		sumUp(g, j.activity(moved, moves), nil)
		return
	}
	if g.Verdict == raftdiag.Healthy {
		if i := slices.IndexFunc(asks, func(q snapshots.Question) bool { return slices.Contains(q.About, catalogue.NoLeader) }); i >= 0 { // a busy leader is no doubt, and none is one
			j.leaveOpen(asks[i : i+1])
		}
	}
	for _, q := range asks {
		g.Notes = append(g.Notes, raftdiag.Note{Name: "status-open", Summary: q.Summary + "; to decide it, " + q.Ask, Evidence: q.Evidence})
		for i := range g.Hypotheses {
			if f := &g.Hypotheses[i]; f.Verdict == raftdiag.Unknown && slices.ContainsFunc(q.About, func(h *catalogue.Hypothesis) bool { return h.Name == f.Name }) {
				f.Ask = q.Ask
			}
		}
	}
	j.resum()
}

// activity words what a group without logs does.
func (j *joining) activity(m snapshots.Movement, moves bool) string {
	if moves {
		return fmt.Sprintf("the commit index rises from %d to %d between two outputs", m.A.Commit.N, m.B.Commit.N)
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
		if v := e.Verdict(); v.Worse(g.Verdict) {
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
		if e := g.WorstEpisode(); e != nil {
			g.Summary = e.Summary
		}
	}
}

// states adds where the nodes stood when they answered last.
func (j *joining) states() {
	g := j.group
	newest := map[*history.Member]*snapshots.Snapshot{}
	for _, l := range j.Snapshots {
		if l.By != nil && l.Silent == nil {
			newest[l.By] = l
		}
	}
	for _, m := range j.Members {
		l := newest[m]
		i := slices.IndexFunc(g.Nodes, func(n raftdiag.NodeState) bool { return n.Node == m.Name })
		if i < 0 {
			if l == nil && !slices.Contains(j.Voters, m) && !j.alone {
				continue
			}
			g.Nodes = append(g.Nodes, raftdiag.NodeState{Node: m.Name, Role: raftdiag.UnknownRole.String(), Summary: "its log is not among the inputs",
				Also: slices.DeleteFunc(slices.Clone(m.Aliases), func(w string) bool { return w == m.Name || w[0] == 0 }), Sources: []string{}})
			i = len(g.Nodes) - 1
		}
		n := &g.Nodes[i]
		if l == nil {
			continue
		}
		put := func(to **uint64, f snapshots.Number) {
			if f.Ok() && (*to == nil || **to < f.N) {
				*to = new(f.N)
			}
		}
		if !n.Logged && l.Role != raftdiag.UnknownRole {
			n.Role = l.Role.String()
		}
		put(&n.Term, l.Term)
		put(&n.Commit, l.Commit)
		put(&n.Last, l.Last)
		put(&n.Applied, l.Applied)
	}
	if len(g.Voters) == 0 {
		for _, m := range j.Voters {
			g.Voters = append(g.Voters, m.Name)
		}
	}
}

// rule makes an episode of what outputs prove, or decides one that the logs leave open.
func (j *joining) rule(r *snapshots.StatusProof) {
	g := j.group
	e := raftdiag.Episode{Impact: raftdiag.Blocked, Summary: r.Summary, Suspects: []raftdiag.Suspect{}, Causes: []raftdiag.Cause{}, Hypotheses: []raftdiag.Finding{}, Followers: []raftdiag.Place{}}
	switch {
	case r.Slight || r.Point == nil && len(r.Among) == 0:
		e.Impact = raftdiag.NoImpact
	case r.Slow || r.Until != nil:
		e.Impact = raftdiag.SlowedBy
	}
	if r.From != nil {
		first := r.From.Answers[0]
		e.Start, e.StartAt = phrase.Stamp(r.From.At), &raftdiag.Where{Source: first.Pos.Source, Line: first.Pos.Line}
	}
	if r.Until != nil {
		first := r.Until.Answers[0]
		e.End, e.EndAt = phrase.Stamp(r.Until.At), &raftdiag.Where{Source: first.Pos.Source, Line: first.Pos.Line}
	}
	if r.Leader != nil {
		e.Leader = new(r.Leader.Name)
	}
	if r.Term.Ok() {
		e.Term = new(r.Term.N)
	}
	if r.Index > 0 {
		e.Index = new(r.Index)
	}
	for _, c := range r.Causes {
		doc, _ := catalogue.Lookup(c.Name)
		x := raftdiag.Cause{Name: c.Name, Nodes: []string{}, Summary: c.Summary, Evidence: append([]raftdiag.Quote{}, c.Evidence...), Remedy: doc.Remedy}
		for _, m := range c.Who {
			x.Nodes = append(x.Nodes, m.Name)
		}
		e.Causes = append(e.Causes, x)
	}
	if len(r.Behind) > 0 {
		e.Followers = r.Behind
	}
	j.findings(&e, r)
	if open := j.undecided(r); open != nil {
		decideBy(open, &e)
		return
	}
	if i := slices.IndexFunc(g.Episodes, func(o raftdiag.Episode) bool {
		return r.Point != nil && o.FailurePoint != nil && o.End == nil && o.EndAt == nil && (*o.FailurePoint == r.Point.Name || explains(*o.FailurePoint, r.Point))
	}); i >= 0 {
		old := &g.Episodes[i] // the logs say so as well
		for k := range old.Hypotheses {
			if f := &old.Hypotheses[k]; f.Name == r.Point.Name && f.Verdict == raftdiag.Confirmed {
				f.Evidence = check.AddQuotes(f.Evidence, r.Evidence...)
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
func explains(proven string, h *catalogue.Hypothesis) bool {
	return proven == catalogue.NoQuorum.Name && h == catalogue.NoLeader || proven == catalogue.NoLeader.Name && h == catalogue.NoQuorum ||
		(proven == catalogue.NoDelivery.Name || proven == catalogue.NoResponse.Name || proven == catalogue.NoBroadcast.Name) && (h == catalogue.NoQuorum || h == catalogue.NoLeader)
}

// undecided is the episode at the end of the logs whose failure point is open, if the
// outputs can be of it.
func (j *joining) undecided(r *snapshots.StatusProof) *raftdiag.Episode {
	if r.Point == nil && len(r.Among) == 0 || r.Slight {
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
func (j *joining) findings(e *raftdiag.Episode, r *snapshots.StatusProof) {
	if r.Point != nil && !r.Slight {
		e.FailurePoint = new(r.Point.Name)
		if len(r.Point.Gates) > 0 {
			e.Gate = new(r.Point.Gates[len(r.Point.Gates)-1].String())
		}
		e.Suspects = append(e.Suspects, raftdiag.Suspect{Name: r.Point.Name, Score: 1})
		e.Remedy = r.Point.Remedy
	}
	if len(e.Causes) > 0 {
		e.Remedy = e.Causes[0].Remedy
	}
	if r.Ask != "" {
		check.SetQuestion(e, r.Ask)
		if e.ToDecide.Read = true; r.On != "" {
			e.ToDecide = &raftdiag.Question{On: r.On}
		}
	}
	for _, h := range r.Among {
		e.Suspects = append(e.Suspects, raftdiag.Suspect{Name: h.Name, Score: 1 / float64(len(r.Among))})
	}
	for _, h := range catalogue.Points {
		f := check.NewFinding(h, raftdiag.RuledOut, "")
		switch {
		case slices.Contains(r.Among, h):
			f = check.NewFinding(h, raftdiag.Unknown, r.Summary)
			f.Evidence, f.Missing, f.Ask = append(f.Evidence, r.Evidence...), check.MissingMessages, r.Ask
		case h == r.Point && !r.Slight:
			f = check.NewFinding(h, raftdiag.Confirmed, r.Summary)
			f.Evidence = append(f.Evidence, r.Evidence...)
		case e.Impact == raftdiag.NoImpact:
			f.Summary = "no sign that a write was held up"
		case r.Point == catalogue.NoLeader:
			f.Summary = "without a leader that a quorum follows, proposals do not come this far"
		case r.Point == catalogue.ProposalDropped:
			f.Summary = "writes are refused before they become entries"
		case r.Point == catalogue.ApplyStalled:
			f.Summary = "the entries are committed"
		case h == catalogue.ProposalDropped:
			f.Summary = "the entry that waits has an index"
		case h == catalogue.NoLeader:
			f.Summary = "a leader is there"
		case h == catalogue.ApplyStalled:
			f.Summary = "the entry that waits is not committed"
		case r.Point == catalogue.NoCommitAdvance:
			f.Summary = "a majority has the entry"
		case r.Point == catalogue.NoDelivery && h == catalogue.NoQuorum:
			f.Summary = "the voters are there, and the network keeps them apart"
		case h == catalogue.NoCommitAdvance:
			f.Summary = "no majority has the entry"
		default: // H1 to H3 beneath H4
			f = check.NewFinding(h, raftdiag.Unknown, "a status shows no messages, so it does not tell at which gate the followers stop")
			f.Missing, f.Ask = check.MissingMessages, check.AskMessages
		}
		e.Hypotheses = append(e.Hypotheses, f)
	}
}

// reassure notes that writes committed between two outputs, and rules out for that span
// what the logs leave open.
func (j *joining) reassure(m snapshots.Movement) {
	g := j.group
	words := fmt.Sprintf("writes commit between two outputs: the commit index of %s rises from %d to %d", m.B.By.Name, m.A.Commit.N, m.B.Commit.N)
	ev := check.AddQuotes(j.Quote(m.A.Commit.From, "commit %d", m.A.Commit.N), j.Quote(m.B.Commit.From, "commit %d", m.B.Commit.N)...)
	g.Notes = append(g.Notes, raftdiag.Note{Name: "writes-commit", Summary: words, Evidence: ev})
	clear := func(list []raftdiag.Finding) {
		for i := range list {
			if f := &list[i]; f.Verdict == raftdiag.Unknown && f.Name != catalogue.ApplyStalled.Name && f.Name != catalogue.ProposalDropped.Name {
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
		if e.FailurePoint == nil && e.Impact != raftdiag.NoImpact && e.End == nil && e.EndAt == nil && after(m.A.At, e.Start) {
			first := m.A.Answers[0]
			e.End, e.EndAt = phrase.Stamp(m.A.At), &raftdiag.Where{Source: first.Pos.Source, Line: first.Pos.Line}
			e.Summary += "; " + words
		}
	}
}

// after reports whether a moment is known to be behind the start of an episode.
func after(at raftdiag.Stamp, start *string) bool {
	return at != raftdiag.NoStamp && start != nil && at.String() > *start
}

// leaveOpen makes a group without logs undecided, with what would decide it.
func (j *joining) leaveOpen(asks []snapshots.Question) {
	g := j.group
	q := snapshots.Question{Summary: "these outputs do not show whether writes commit", Ask: "run the same command again after 5 seconds, with the time above each output (date -u)", About: catalogue.Points}
	if len(j.Snapshots) > 0 {
		first := j.Snapshots[0].Answers[0]
		q.Ask = "run the same command again after 5 seconds, with the time above each output (date -u; " + snapshots.CommandOf(first.Status) + ")"
		q.Evidence = j.Quote(first, "the first answer")
	}
	for _, l := range slices.Backward(j.Snapshots) {
		if l.IsLeader() && l.Last.Ok() && l.Commit.Ok() && l.Last.N == l.Commit.N {
			q.Summary = fmt.Sprintf("leader %s had committed all that it had: nothing was stuck at that moment, and one output does not show whether writes commit since", l.By.Name)
			q.Evidence = j.QuoteIndexes(l)
			break
		}
	}
	if len(asks) > 0 {
		q = asks[0]
	}
	e := raftdiag.Episode{Impact: raftdiag.SlowedBy, Summary: q.Summary, Remedy: "to settle it, " + q.Ask, Suspects: []raftdiag.Suspect{}, Causes: []raftdiag.Cause{},
		Hypotheses: []raftdiag.Finding{}, Followers: []raftdiag.Place{}}
	for _, h := range catalogue.Points {
		f := check.NewFinding(h, raftdiag.Unknown, q.Summary)
		f.Missing, f.Ask = []string{"a second output, some seconds later"}, q.Ask
		f.Evidence = append(f.Evidence, q.Evidence...)
		e.Hypotheses = append(e.Hypotheses, f)
	}
	g.Episodes = append(g.Episodes, e)
}
