package serverlogs

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/members"
	"github.com/raftdiag/raftdiag/hypotheses/internal/serverlogs/conditions"
	"github.com/raftdiag/raftdiag/hypotheses/internal/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/serverlogs/patterns"
	"github.com/raftdiag/raftdiag/internal/phrase"
)

// judgeSymptoms judges what the symptoms of one cluster add up to. Groups that suffer
// alike are one row: the first of them stands for all, with their number.
func judgeSymptoms(h *history.History) []Result {
	table := members.ReadLogs(h)
	r := &groupBuilder{History: h, incidents: patterns.Explain(h, table), conditions: conditions.New(h, table, h.Options.Packs)}
	out := r.buildGroups()
	if len(out) > 0 {
		out[0].Notes = append(out[0].Notes, h.Notes...)
	}
	return out
}

// A Result is a group of logs without messages, with the result about their end.
type Result struct {
	raftdiag.Group
	End *check.Result
}

// A groupBuilder makes the report's groups from logs without messages.
type groupBuilder struct {
	*history.History
	incidents  []*patterns.ExplainedIncident
	conditions *conditions.Judge
}

// buildGroups returns one group for each set of groups that have the same trouble.
func (r *groupBuilder) buildGroups() []Result {
	harm := map[string]int{}
	for _, f := range r.Facts {
		if f.Group != "" {
			n := 0
			if history.IsError[f.Sign] {
				n = f.Times
			}
			harm[f.Group] += n
		}
	}
	names := slices.Collect(maps.Keys(harm))
	if r.Options.Groups != nil {
		names = slices.DeleteFunc(names, func(n string) bool { return !slices.Contains(r.Options.Groups, n) })
	}
	if len(names) == 0 {
		return []Result{r.buildGroup("")}
	}
	slices.Sort(names)
	touched := map[string][]int{} // by group, the incidents that name it
	for i, t := range r.incidents {
		own := map[string]bool{}
		for _, f := range t.Errors {
			own[f.Group] = true
		}
		for _, s := range t.OutagesNear {
			own[s.Group] = true
		}
		if own[""] {
			continue // it concerns them all
		}
		for g := range own {
			touched[g] = append(touched[g], i)
		}
	}
	alike, row := map[string][]string{}, []string{}
	since := map[string]raftdiag.Stamp{} // when a group that has no leader lost it
	for _, n := range names {
		stuck, _ := r.LeaderlessAtEnd(n)
		leaderless := len(stuck) > 0
		if leaderless {
			since[n] = slices.MinFunc(stuck, func(a, b *history.Span) int { return cmp.Compare(a.From, b.From) }).From
		}
		key := fmt.Sprint(leaderless, touched[n])
		if !leaderless {
			key += r.conditions.Summarize(n)
		}
		if r.Options.Groups != nil {
			key = n
		}
		if alike[key] == nil {
			row = append(row, key)
		}
		alike[key] = append(alike[key], n)
	}
	var out []Result
	for _, key := range row {
		list := alike[key]
		g := r.buildGroup(list[0])
		// The group that has been without a leader longest may prove more, and so may one that lost its leader.
		longest := slices.MinFunc(list, func(a, b string) int { return cmp.Compare(since[a], since[b]) })
		for _, i := range []int{slices.Index(list, longest), slices.IndexFunc(list, r.hadOutage)} {
			if i <= 0 {
				continue
			}
			if other := r.buildGroup(list[i]); other.Verdict.Worse(g.Verdict) {
				g, list[0], list[i] = other, list[i], list[0]
			}
		}
		if n := len(list); n > 1 {
			g.Alike = n
			g.Summary = fmt.Sprintf("%s; %s are affected in the same way (--group NAME shows one)", g.Summary, phrase.CountOf(n, "group"))
			for _, o := range list[1:min(n, 4)] {
				g.Notes = append(g.Notes, raftdiag.Note{Name: "alike", Summary: "group " + o + ": same finding", Evidence: []raftdiag.Quote{}})
			}
		}
		out = append(out, g)
	}
	slices.SortStableFunc(out, func(a, b Result) int {
		switch {
		case a.Verdict.Worse(b.Verdict):
			return -1
		case b.Verdict.Worse(a.Verdict):
			return 1
		}
		return cmp.Compare(harm[b.Group.Group], harm[a.Group.Group])
	})
	return out
}

// hadOutage reports whether a group was without a leader, and nobody meant that. While links still fail
// just after it, it does not count yet: the next lines may show the same of the groups like it.
func (r *groupBuilder) hadOutage(group string) bool {
	l := r.Groups[group]
	return l != nil && slices.ContainsFunc(l.Outages, func(s *history.Span) bool {
		return s.IsUnplanned && (r.End-s.To > r.Timeouts(history.Missed) ||
			!slices.ContainsFunc(history.Between(r.Facts, r.End-r.Timeouts(history.Around), r.End), history.WithSign(history.LinkSigns...)))
	})
}

// buildGroup returns the report of one group.
func (r *groupBuilder) buildGroup(name string) Result {
	group := check.NewGroup(name)
	g := &group
	voters, _ := r.Voters(name)
	for _, m := range r.Members {
		g.Nodes = append(g.Nodes, r.describeNode(m))
		if slices.Contains(voters, m) {
			g.Voters = append(g.Voters, m.Name)
		}
	}
	g.Members = r.conditions.Table.OfGroup(name)
	r.addLeaderships(g, name)
	end := r.addEpisodes(g)
	g.History = r.listHistory(g)
	g.Notes = append(g.Notes, r.noteTwoLeaders(name)...)
	if len(g.Episodes) > 0 {
		g.Notes = append(g.Notes, r.noteCampaigner(name)...)
	}
	blanks := r.findGaps()
	check.SumUp(g, r.describeLeaders(name), nil)
	if !slices.ContainsFunc(g.Episodes, func(e raftdiag.Episode) bool { return e.Impact != raftdiag.NoImpact }) {
		if len(g.Episodes) == 0 && len(g.Violations) == 0 {
			g.Summary = "no fault found; Raft messages are not recorded at this log level, so no write can be traced"
			if activity := r.describeLeaders(name); activity != "" {
				g.Summary = activity + "; " + g.Summary
			}
			for _, b := range blanks {
				g.Summary += "; " + b.Summary
			}
		}
		for i := range g.Hypotheses {
			f := &g.Hypotheses[i]
			f.Verdict, f.Summary = raftdiag.Unknown,
				"Raft messages are not recorded at this log level, and the other lines contain no evidence for it"
			f.Missing, f.Ask = check.MissingMessages, check.AskMessages
			if l := r.Groups[name]; f.Name == catalogue.NoLeader.Name && l != nil && l.Leader != nil {
				f.Verdict, f.Summary, f.Missing, f.Ask = raftdiag.RuledOut, "there was a leader", []string{}, ""
				continue
			}
			check.LeaveOpen(f, catalogue.Points[i], blanks)
		}
	}
	return Result{group, end}
}

// buildEpisode reports an incident.
func (r *groupBuilder) buildEpisode(t *patterns.ExplainedIncident, o *patterns.Outcome) raftdiag.Episode {
	var list []raftdiag.Cause
	if len(o.Dead) > 0 {
		_, size := t.Voters("")
		doc, _ := catalogue.Lookup("dead-voters")
		c := raftdiag.Cause{Name: "dead-voters", Nodes: []string{}, Evidence: []raftdiag.Quote{}, Remedy: doc.Remedy,
			Summary: fmt.Sprintf("%d of %d voters are down (%s), so no quorum can form", len(o.Dead), size, history.JoinNames(o.Dead))}
		for _, m := range o.Dead {
			c.Nodes = append(c.Nodes, m.Name)
			if lost := t.LinesMissing(m); len(lost) > 0 {
				c.Evidence = check.AddQuotes(c.Evidence, t.Quote(lost[0], "the others lost contact with "+m.Name))
			}
		}
		list = append(list, c)
	}
	for _, x := range t.Causes {
		c := t.DescribeCause(x)
		if i := slices.IndexFunc(list, func(o raftdiag.Cause) bool { return o.Name == c.Name }); i >= 0 {
			for _, n := range c.Nodes {
				if !slices.Contains(list[i].Nodes, n) {
					list[i].Nodes = append(list[i].Nodes, n)
				}
			}
			list[i].Summary += "; " + c.Summary
			list[i].Evidence = check.AddQuotes(list[i].Evidence, c.Evidence...)
			continue
		}
		list = append(list, c)
	}
	t.MoveStorageFirst(list)
	what := ""
	if len(o.Outages) > 0 {
		longest := slices.MaxFunc(o.Outages, func(a, b *history.Span) int { return cmp.Compare(a.To-a.From, b.To-b.From) })
		switch {
		case o.IsOngoing:
			what = "there is no leader up to the end of the logs"
		case !r.HasStamps || longest.To-longest.From < r.Timeouts(history.AtOnce):
			what = "the leader was lost and a new one was elected"
		default:
			what = "there was no leader for " + phrase.Duration(time.Duration(longest.To-longest.From))
		}
	}
	first, from := t.Errors[0], t.From
	if lines := t.SupportingLines(); !r.IsTimeoutKnown && len(lines) > 0 {
		first, from = lines[0], lines[0].At // without a measure of time, more lines were put together than belong
	}
	if len(o.Outages) > 0 && o.Outages[0].First.At < first.At {
		first = o.Outages[0].First
	}
	if o.Summary != "" {
		what = o.Summary
	}
	if what == "" && len(list) == 0 {
		what = "there are errors, but no line identifies a cause"
	}
	list = check.PutFirst(list, o.Cause)
	ep := r.describeOutcome(first, o, what, list)
	for _, s := range o.Outages {
		from = min(from, s.From)
	}
	ep.Start = r.FormatStamp(from)
	if ep.Impact == raftdiag.NoImpact {
		ep.Served = r.FindCommitSince(from)
		for i := range ep.Hypotheses {
			if ep.Served == nil {
				ep.Hypotheses[i].Summary = "there is a leader, and no sign that a write was delayed"
			}
		}
	}
	if !o.IsOngoing {
		to := t.To
		for _, s := range o.Outages {
			to = max(to, s.To)
		}
		if ep.End = r.FormatStamp(to); !r.HasStamps && len(o.Outages) > 0 { // without stamps, only a line shows an end
			end := o.Outages[len(o.Outages)-1].Last.Pos
			ep.EndAt = &raftdiag.Where{Source: end.Source, Line: end.Line}
		}
	}
	return ep
}

// describeOutcome returns the episode of an outcome that begins at a line. at may be nil if the
// outcome has no failure point.
func (r *groupBuilder) describeOutcome(at *history.Fact, o *patterns.Outcome, what string, causes []raftdiag.Cause) raftdiag.Episode {
	res := check.Result{State: check.Impaired, Says: what}
	switch {
	case o.IsBlocked:
		res.State = check.Down
	case o.Point != nil || len(causes) == 0 || o.IsUncertain:
		res.State = check.Open
	}
	var proof []raftdiag.Quote
	if at != nil {
		res.From = check.Moment{Time: r.FormatStamp(at.At), Line: &raftdiag.Where{Source: at.Pos.Source, Line: at.Pos.Line}}
		proof = append(proof, r.Quote(at, "the incident starts here"))
	}
	if i := slices.IndexFunc(o.Outages, func(s *history.Span) bool { return s.OldLeader != nil }); i >= 0 {
		res.Leader = new(o.Outages[i].OldLeader.Name)
	}
	if res.SetCauses(causes); len(causes) > 0 {
		res.Says = strings.TrimPrefix(what+": "+causes[0].Summary, ": ")
		proof = check.AddQuotes(proof, causes[0].Evidence...)
	}
	gaps := r.findGaps()
	if o.Point != nil {
		res.Confirm(o.Point, proof)
	} else if res.Remedy == "" {
		res.Remedy = "to narrow this down, " + check.AskMessages
		for _, gap := range gaps {
			res.Ask(gap.Ask)
		}
	}
	for _, h := range catalogue.Points {
		switch {
		case h == o.Point:
		case res.State == check.Impaired:
			res.RuleOut(h, "no sign that a write was delayed: a quorum kept working")
		case h == catalogue.NoLeader && o.Point == catalogue.NoQuorum:
			res.RuleOut(h, "no leader can be elected without a quorum")
		case o.Point != nil && h != catalogue.NoLeader && (o.Point == catalogue.NoQuorum || o.IsOngoing):
			res.RuleOut(h, "without a leader and a quorum, proposals do not get this far")
		default:
			*res.Finding(h) = check.Finding{Says: "Raft messages are not recorded at this log level",
				Missing: check.MissingMessages, Ask: check.AskMessages}
			res.AddSuspect(h, 0.1)
		}
	}
	ep := check.NewEpisode(&res)
	ep.Gate = nil // only messages show a gate
	for i, h := range catalogue.Points {
		if f := &ep.Hypotheses[i]; f.Verdict == raftdiag.Unknown {
			check.LeaveOpen(f, h, gaps)
		}
	}
	return ep
}

// findGaps are the members whose logs are missing.
func (r *groupBuilder) findGaps() []check.CoverageGap {
	var missing []*history.Member
	for _, m := range r.Members {
		if !m.HasLog() {
			missing = append(missing, m)
		}
	}
	if len(missing) == 0 {
		return nil
	}
	return []check.CoverageGap{check.NewLogGap(history.JoinNames(missing), catalogue.Points)}
}

// describeLeaders says who led.
func (r *groupBuilder) describeLeaders(group string) string {
	l := r.Groups[group]
	if l == nil || l.Leader == nil {
		return ""
	}
	leaders := 0
	for i, c := range l.Changes {
		if i == 0 || c.New != l.Changes[i-1].New {
			leaders++
		}
	}
	if leaders <= 1 {
		return fmt.Sprintf("%s was the leader throughout", l.Leader)
	}
	return fmt.Sprintf("%d leaders, most recently %s", leaders, l.Leader)
}

func (r *groupBuilder) describeNode(m *history.Member) raftdiag.NodeState {
	s := raftdiag.NodeState{Node: m.Name, Logged: m.HasLog(), Role: raftdiag.UnknownRole.String(), Also: []string{}, Sources: []string{}}
	s.ZoneSeconds = int64(r.Zones[m.Name] / 1e9)
	for _, f := range r.FactsBy[m.Index] {
		if f.Has(raftdiag.HasTerm) && (s.Term == nil || uint64(f.Term) > *s.Term) {
			s.Term = new(uint64(f.Term))
		}
		if f.Has(raftdiag.HasRole) && f.Sign == raftdiag.RoleTaken {
			s.Role = f.Role.String()
		}
		if f.Has(raftdiag.HasCommit) && f.Symptom != nil && !f.HasSign(raftdiag.Died, raftdiag.EntriesLost) {
			s.Commit = new(uint64(f.Commit))
		}
		noteOwnWords(&s, f)
	}
	if start, _ := r.FindOutdatedEntry(m); start != nil { // commands need the address in its settings, not the stored one
		noteOwnWords(&s, start)
	}
	n := len(r.Runs[m.Index])
	switch status := r.conditions.Table.StatusOf(m); {
	case !m.HasLog():
		s.Summary = "its log was not provided"
	case status == raftdiag.MemberDown && r.conditions.Table.LoggedExit(m):
		s.Summary = "its process crashed"
	case status == raftdiag.MemberStopped:
		s.Summary = "it was shut down"
	case status == raftdiag.MemberDown:
		s.Summary = "presumed down: its log ends without a shutdown message"
	case status == raftdiag.MemberUnreachable:
		s.Summary = "it is unreachable"
	case status == raftdiag.MemberUnknown:
		s.Summary = "no recent line shows whether it is running"
	case n > 1:
		s.Summary = fmt.Sprintf("running, after %s", phrase.CountOf(n-1, "restart"))
	default:
		s.Summary = "running"
	}
	if len(m.Aliases) > 1 {
		s.Also = slices.DeleteFunc(slices.Clone(m.Aliases), func(w string) bool { return w == m.Name })
	}
	listed := map[string]bool{}
	for _, sp := range m.Logs {
		for _, name := range append([]string{sp.Source}, sp.Later...) {
			if !listed[name] {
				listed[name], s.Sources = true, append(s.Sources, name)
			}
		}
	}
	return s
}

// noteOwnWords keeps what a node's own line says of its id, its address and its data directory.
func noteOwnWords(s *raftdiag.NodeState, f *history.Fact) {
	if f.Symptom == nil {
		return
	}
	if dir := f.DataDir(); dir != "" {
		s.DataDir = dir
	} else if scheme, _, isURL := strings.Cut(strings.TrimLeft(f.What(), `["`), "://"); isURL && f.Sign == raftdiag.NamesItself {
		s.PeerScheme = scheme
	}
	for _, word := range f.Symptom.Self {
		if n := len(s.OwnWords); (n == 0 || s.OwnWords[n-1] != word) && history.KindOf(word) != history.WildcardAlias {
			s.OwnWords = append(slices.DeleteFunc(s.OwnWords, func(w string) bool { return w == word }), word)
		}
	}
}
