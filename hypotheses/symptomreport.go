package hypotheses

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/timeline"
)

// symptomGroups judges what the speakers' symptoms add up to. Groups that suffer
// alike are one row: the first of them stands for all, with their number.
func symptomGroups(speakers []*timeline.Speaker, o Options) []raftdiag.Group {
	if len(speakers) == 0 {
		return nil
	}
	speakers = slices.Clone(speakers) // the order of the inputs is no matter
	slices.SortStableFunc(speakers, func(a, b *timeline.Speaker) int {
		return cmp.Or(strings.Compare(a.Source, b.Source), strings.Compare(a.Writer, b.Writer))
	})
	e := gather(speakers, o)
	var notes []raftdiag.Note
	if offsets := e.clockOffsets(); len(offsets) > 0 {
		notes = e.clockNotes(offsets)
		e = gather(e.setClocks(speakers, offsets), o)
	}
	dropped := 0
	for _, sp := range speakers {
		dropped += sp.Dropped
	}
	if dropped > 0 {
		notes = append(notes, raftdiag.Note{Name: "too-many", Evidence: []raftdiag.Quote{},
			Summary: fmt.Sprintf("%s beyond what is kept of one log were not judged (hint: give a shorter stretch of it)", counted(dropped, "line"))})
	}
	h := recount(e)
	r := &rows{history: h, trials: h.try()}
	if n := len(r.trials); n > 0 {
		r.troubled = r.trials[n-1].last && r.trials[n-1].lasts()
	}
	out := r.groups()
	if len(out) > 0 {
		out[0].Notes = append(out[0].Notes, notes...)
	}
	return out
}

// rows makes the report's groups.
type rows struct {
	*history
	trials   []*trial
	troubled bool // the logs end in trouble
}

// groups makes one row for each way in which groups fare.
func (r *rows) groups() []raftdiag.Group {
	harm, errs := map[string]int{}, map[string]bool{}
	for _, f := range r.facts {
		if f.Group != "" {
			n := 0
			if isTrouble[f.sign] {
				n = f.Times
			}
			harm[f.Group] += n
			errs[f.Group] = errs[f.Group] || f.sign == raftdiag.UnknownError
		}
	}
	names := slices.Collect(maps.Keys(harm))
	if r.o.Groups != nil {
		names = slices.DeleteFunc(names, func(n string) bool { return !slices.Contains(r.o.Groups, n) })
	}
	if len(names) == 0 {
		return []raftdiag.Group{r.group("")}
	}
	slices.Sort(names)
	touched := map[string][]int{} // by group, the incidents that name it
	for i, t := range r.trials {
		own := map[string]bool{}
		for _, f := range t.troubles {
			own[f.Group] = true
		}
		for _, s := range t.outs {
			own[s.group] = true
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
		stuck, _ := r.stuck(n)
		leaderless := len(stuck) > 0
		if leaderless {
			since[n] = slices.MinFunc(stuck, func(a, b *span) int { return cmp.Compare(a.from, b.from) }).from
		}
		unfit := len(r.trials) > 0 && r.trials[len(r.trials)-1].leaderUnfit(n)
		key := fmt.Sprint(leaderless, !leaderless && cmp.Or(r.leaderStopped(n), r.lastLinks(n), r.restless(n), r.lastElection(n), r.lastRequest(n), r.lastWait(n), r.lastRefusal(n)) != nil, unfit, errs[n], touched[n])
		if r.o.Groups != nil {
			key = n
		}
		if alike[key] == nil {
			row = append(row, key)
		}
		alike[key] = append(alike[key], n)
	}
	var out []raftdiag.Group
	for _, key := range row {
		list := alike[key]
		g := r.group(list[0])
		// The group that has been without a leader longest may prove more, and so may one that lost its leader.
		longest := slices.MinFunc(list, func(a, b string) int { return cmp.Compare(since[a], since[b]) })
		for _, i := range []int{slices.Index(list, longest), slices.IndexFunc(list, r.hadOutage)} {
			if i <= 0 {
				continue
			}
			if other := r.group(list[i]); other.Verdict.Worse(g.Verdict) {
				g, list[0], list[i] = other, list[i], list[0]
			}
		}
		if n := len(list); n > 1 {
			g.Alike = n
			g.Summary = fmt.Sprintf("%s; %s are alike (--group NAME shows one)", g.Summary, counted(n, "group"))
			for _, o := range list[1:min(n, 4)] {
				g.Notes = append(g.Notes, raftdiag.Note{Name: "alike", Summary: "group " + o + ": the same", Evidence: []raftdiag.Quote{}})
			}
		}
		out = append(out, g)
	}
	slices.SortStableFunc(out, func(a, b raftdiag.Group) int {
		switch {
		case a.Verdict.Worse(b.Verdict):
			return -1
		case b.Verdict.Worse(a.Verdict):
			return 1
		}
		return cmp.Compare(harm[b.Group], harm[a.Group])
	})
	return out
}

// hadOutage reports whether a group was without a leader, and nobody meant that. While links still fail
// just after it, it does not count yet: the next lines may show the same of the groups like it.
func (r *rows) hadOutage(group string) bool {
	l := r.history.groups[group]
	return l != nil && slices.ContainsFunc(l.outages, func(s *span) bool {
		return s.forced && (r.end-s.to > r.times(missed) || !slices.ContainsFunc(between(r.facts, r.end-r.times(around), r.end), signs(linkSigns...)))
	})
}

// concerns reports whether an incident is of a group: a line of it names the
// group, or none.
func (t *trial) concerns(group string) bool {
	if group == "" {
		return true
	}
	of := func(g string) bool { return g == "" || g == group }
	return slices.ContainsFunc(t.troubles, func(f *fact) bool { return of(f.Group) }) || slices.ContainsFunc(t.outs, func(s *span) bool { return of(s.group) })
}

// group reports on one group.
func (r *rows) group(name string) raftdiag.Group {
	group := raftdiag.Group{
		Group: name, Verdict: raftdiag.Healthy, Voters: []string{}, Nodes: []raftdiag.NodeState{},
		Hypotheses: []raftdiag.Finding{}, Violations: []raftdiag.Violation{}, Episodes: []raftdiag.Episode{}, Notes: []raftdiag.Note{},
		Ledgers: raftdiag.Ledgers{Pairs: []raftdiag.PairRow{}, Leadership: []raftdiag.TermRow{}, Membership: []raftdiag.MemberRow{}, Clocks: []raftdiag.ClockRow{}},
	}
	g := &group
	voters, _ := r.voters(name)
	for _, m := range r.members {
		g.Nodes = append(g.Nodes, r.nodeState(m))
		if slices.Contains(voters, m) {
			g.Voters = append(g.Voters, m.name)
		}
	}
	r.ledgers(g, name)
	end := r.ending(name)
	for _, t := range r.trials {
		if !t.concerns(name) {
			continue
		}
		for _, x := range t.causes {
			if x.cause.name == "log-lost" && x.proven {
				c := t.report(x)
				g.Violations = append(g.Violations, raftdiag.Violation{Name: c.Name, Nodes: c.Nodes, Summary: c.Summary, Evidence: c.Evidence, Remedy: c.Remedy})
			}
		}
		o := t.outcome(name)
		if t.last && end != nil && (o.point == nil || !o.open || !o.held) {
			o.join(end)
			end = nil
		}
		e := r.episode(t, &o, name)
		r.quoteOpen(&e, name, t.from)
		g.Episodes = append(g.Episodes, e)
	}
	if end == nil {
		end = cmp.Or(r.lastErrors(name), r.afterShutdown(name), r.lastRequest(name), r.lastWait(name), r.lastRefusal(name), r.lastGivenUp(), r.lastHint())
	}
	if end != nil && !slices.ContainsFunc(g.Episodes, func(e raftdiag.Episode) bool {
		return e.FailurePoint != nil && e.End == nil && e.EndAt == nil && e.Impact == raftdiag.Blocked
	}) {
		from := raftdiag.Stamp(0)
		if end.first != nil {
			from = end.first.at
		}
		e := r.open(end.first, end, end.words, r.withSuggestions(end.causes, name, from))
		r.quoteOpen(&e, name, from)
		g.Episodes = append(g.Episodes, e)
	}
	g.Notes = append(g.Notes, r.twoLeaders(name)...)
	if len(g.Episodes) > 0 {
		g.Notes = append(g.Notes, r.campaigners(name)...)
	}
	blanks := r.blanks()
	sum(g, r.activity(name), nil)
	if !slices.ContainsFunc(g.Episodes, func(e raftdiag.Episode) bool { return e.Impact != raftdiag.NoImpact }) {
		if len(g.Episodes) == 0 && len(g.Violations) == 0 {
			g.Summary = "no fault found; Raft messages are not recorded at this log level, so no write can be followed"
			if activity := r.activity(name); activity != "" {
				g.Summary = activity + "; " + g.Summary
			}
			for _, b := range blanks {
				g.Summary += "; " + b.told
			}
		}
		for i := range g.Hypotheses {
			f := &g.Hypotheses[i]
			f.Verdict, f.Summary = raftdiag.Unknown, "Raft messages are not recorded at this log level, and the other lines contain no evidence for it"
			f.Missing, f.Ask = noMessages, askMessages
			if l := r.history.groups[name]; f.Name == noLeader.Name && l != nil && l.leader != nil {
				f.Verdict, f.Summary, f.Missing, f.Ask = raftdiag.RuledOut, "a leader was there", []string{}, ""
				continue
			}
			leaveOpen(f, hypotheses[i], blanks)
		}
	}
	return group
}

// episode reports an incident.
func (r *rows) episode(t *trial, o *outcome, group string) raftdiag.Episode {
	list := slices.Clone(o.causes)
	if len(o.dead) > 0 {
		_, size := t.voters("")
		doc, _ := Lookup("dead-voters")
		c := raftdiag.Cause{Name: "dead-voters", Nodes: []string{}, Evidence: []raftdiag.Quote{}, Remedy: doc.Remedy,
			Summary: fmt.Sprintf("%d of %d voters are down (%s), so no quorum can form", len(o.dead), size, names(o.dead))}
		for _, m := range o.dead {
			c.Nodes = append(c.Nodes, m.name)
			if lost := t.missing(m); len(lost) > 0 {
				c.Evidence = add(c.Evidence, t.quote(lost[0], "the others lost contact with "+m.name))
			}
		}
		list = append(list, c)
	}
	for _, x := range t.causes {
		c := t.report(x)
		if i := slices.IndexFunc(list, func(o raftdiag.Cause) bool { return o.Name == c.Name }); i >= 0 {
			for _, n := range c.Nodes {
				if !slices.Contains(list[i].Nodes, n) {
					list[i].Nodes = append(list[i].Nodes, n)
				}
			}
			list[i].Summary += "; " + c.Summary
			list[i].Evidence = add(list[i].Evidence, c.Evidence...)
			continue
		}
		list = append(list, c)
	}
	t.storageFirst(list)
	what := ""
	if len(o.outs) > 0 {
		longest := o.outs[0]
		for _, s := range o.outs {
			if s.to-s.from > longest.to-longest.from {
				longest = s
			}
		}
		switch {
		case o.open:
			what = "no leader is known, to the end of the logs"
		case !r.timed || longest.to-longest.from < r.times(atOnce):
			what = "the leader was lost and another elected"
		default:
			what = "there was no leader for " + lasting(time.Duration(longest.to-longest.from))
		}
	}
	first, from := t.troubles[0], t.from
	if lines := t.speaking(); !r.measured && len(lines) > 0 {
		first, from = lines[0], lines[0].at // without a measure of time, more lines were put together than belong
	}
	if len(o.outs) > 0 && o.outs[0].first.at < first.at {
		first = o.outs[0].first
	}
	if o.words != "" {
		what = o.words
	}
	if what == "" && len(list) == 0 {
		what = "signs of trouble, and no line names a cause"
	}
	if t.last && (o.open || o.unsure) {
		list = r.withSuggestions(list, group, t.from)
	}
	ep := r.open(first, o, what, list)
	for _, s := range o.outs {
		from = min(from, s.from)
	}
	ep.Start = r.stampOf(from)
	if ep.Impact == raftdiag.NoImpact {
		ep.Served = r.served(from)
		for i := range ep.Hypotheses {
			if ep.Served == nil {
				ep.Hypotheses[i].Summary = "no sign that a write was held up, and a leader is known"
			}
		}
	}
	if !o.open && (len(o.outs) > 0 || !t.goesOn()) { // a new leader ended an outage
		to := t.to
		for _, s := range o.outs {
			to = max(to, s.to)
		}
		if ep.End = r.stampOf(to); !r.timed && len(o.outs) > 0 { // without stamps, only a line shows an end
			end := o.outs[len(o.outs)-1].last.Pos
			ep.EndAt = &raftdiag.Where{Source: end.Source, Line: end.Line}
		}
	}
	return ep
}

// storageFirst moves to the front why the storage of nodes that are down failed: they come back when
// that is mended, and no member has to be removed.
func (t *trial) storageFirst(list []raftdiag.Cause) {
	if len(list) == 0 || list[0].Name != "dead-voters" && list[0].Name != "node-down" {
		return
	}
	for _, x := range t.causes {
		if x.proven && x.cause.unfit && slices.ContainsFunc(x.nodes, func(m *member) bool { return m != nil && slices.Contains(list[0].Nodes, m.name) }) {
			i := slices.IndexFunc(list, func(c raftdiag.Cause) bool { return c.Name == x.cause.name })
			first := list[i]
			copy(list[1:], list[:i])
			list[0] = first
			return
		}
	}
}

// speaking are the lines that speak for the causes of an incident, in order.
func (t *trial) speaking() []*fact {
	var out []*fact
	for _, x := range t.causes {
		out = append(out, x.lines...)
	}
	slices.SortFunc(out, func(a, b *fact) int { return a.no - b.no })
	return out
}

// open makes an episode of what is known of it.
func (r *rows) open(at *fact, o *outcome, what string, causes []raftdiag.Cause) raftdiag.Episode {
	if len(causes) == 0 {
		causes = o.behind
	}
	ep := raftdiag.Episode{Impact: raftdiag.NoImpact, Summary: what, Suspects: []raftdiag.Suspect{}, Causes: causes, Hypotheses: []raftdiag.Finding{}, Followers: []raftdiag.Place{}}
	if causes == nil {
		ep.Causes = []raftdiag.Cause{}
	}
	switch {
	case o.held:
		ep.Impact = raftdiag.Blocked
	case o.point != nil || len(causes) == 0 || o.unsure:
		ep.Impact = raftdiag.SlowedBy
	}
	if at != nil {
		ep.Start = r.stampOf(at.at)
		ep.StartAt = &raftdiag.Where{Source: at.Pos.Source, Line: at.Pos.Line}
	}
	for _, s := range o.outs {
		if s.old != nil && ep.Leader == nil {
			ep.Leader = ptr(s.old.name)
		}
	}
	if len(causes) > 0 {
		ep.Summary = strings.TrimPrefix(what+": "+causes[0].Summary, ": ")
		ep.Remedy = causes[0].Remedy
	}
	blanks := r.blanks()
	if o.point != nil {
		ep.FailurePoint = ptr(o.point.Name)
		if len(causes) == 0 {
			ep.Remedy = o.point.Remedy
		}
	} else if ep.Remedy == "" {
		ep.Remedy = "to settle it, " + askMessages
		for _, b := range blanks {
			toDecide(&ep, b.ask)
		}
	}
	for _, h := range hypotheses {
		f := finding(h, raftdiag.Unknown, "Raft messages are not recorded at this log level")
		f.Missing, f.Ask = noMessages, askMessages
		switch {
		case h == o.point:
			f = finding(h, raftdiag.Confirmed, ep.Summary)
			if at != nil {
				f.Evidence = []raftdiag.Quote{r.quote(at, "it begins here")}
			}
			if len(causes) > 0 {
				f.Evidence = add(f.Evidence, causes[0].Evidence...)
			}
		case ep.Impact == raftdiag.NoImpact:
			f = finding(h, raftdiag.RuledOut, "no sign that a write was held up: a quorum went on")
		case h == noLeader && o.point == noQuorum:
			f = finding(h, raftdiag.RuledOut, "no leader can be elected without a quorum")
		case o.point != nil && h != noLeader && (o.point == noQuorum || o.open):
			f = finding(h, raftdiag.RuledOut, "without a leader that a quorum follows, proposals do not come this far")
		default:
			leaveOpen(&f, h, blanks)
		}
		ep.Hypotheses = append(ep.Hypotheses, f)
		if f.Verdict != raftdiag.RuledOut {
			score := 0.1
			if h == o.point {
				score = 1
			}
			ep.Suspects = append(ep.Suspects, raftdiag.Suspect{Name: h.Name, Score: score})
		}
	}
	slices.SortStableFunc(ep.Suspects, func(a, b raftdiag.Suspect) int { return cmp.Compare(b.Score, a.Score) })
	return ep
}

// blanks are the members whose logs are missing.
func (e *evidence) blanks() []blank {
	var missing []*member
	for _, m := range e.members {
		if !m.logged() {
			missing = append(missing, m)
		}
	}
	if len(missing) == 0 {
		return nil
	}
	return []blank{lacksLogs(names(missing), hypotheses)}
}

// noMessages is what logs without messages lack for every hypothesis.
var noMessages = []string{"Raft messages (MsgApp and others)"}

const askMessages = "log messages and progress: raftdiag explain logging says how"

// activity words who led.
func (r *rows) activity(group string) string {
	l := r.history.groups[group]
	if l == nil || l.leader == nil {
		return ""
	}
	leaders := 0
	for i, c := range l.changes {
		if i == 0 || c.new != l.changes[i-1].new {
			leaders++
		}
	}
	if leaders <= 1 {
		return fmt.Sprintf("%s led all the time", l.leader)
	}
	return fmt.Sprintf("%d leaders, the last one %s", leaders, l.leader)
}

func (r *rows) nodeState(m *member) raftdiag.NodeState {
	s := raftdiag.NodeState{Node: m.name, Logged: m.logged(), Role: raftdiag.UnknownRole.String(), Also: []string{}, Sources: []string{}}
	var died *fact
	for _, f := range r.said[m.no] {
		if f.Has(raftdiag.HasTerm) && (s.Term == nil || uint64(f.Term) > *s.Term) {
			s.Term = ptr(uint64(f.Term))
		}
		if f.Has(raftdiag.HasRole) && f.sign == raftdiag.RoleTaken {
			s.Role = f.Role.String()
		}
		if f.Has(raftdiag.HasCommit) && f.Symptom != nil && !f.is(raftdiag.Died, raftdiag.EntriesLost) {
			s.Commit = ptr(uint64(f.Commit))
		}
		switch {
		case f.sign == raftdiag.Died:
			died = f
		case f.begins:
			died = nil
		}
	}
	n := len(r.runs[m.no])
	switch {
	case !m.logged():
		s.Summary = "its log is not among the inputs"
	case died != nil:
		s.Summary = "its process died"
	case r.stopped[m.no] != nil && !r.startsAgain(m, r.stopped[m.no].at):
		s.Summary = "it was stopped"
	case r.gone(m):
		s.Summary = "presumed dead: its log ends without a shutdown message"
	case n > 1:
		s.Summary = fmt.Sprintf("it runs, after %s", counted(n-1, "restart"))
	default:
		s.Summary = "it runs"
	}
	if len(m.words) > 1 {
		s.Also = slices.DeleteFunc(slices.Clone(m.words), func(w string) bool { return w == m.name })
	}
	listed := map[string]bool{}
	for _, sp := range m.speakers {
		for _, name := range append([]string{sp.Source}, sp.Later...) {
			if !listed[name] {
				listed[name], s.Sources = true, append(s.Sources, name)
			}
		}
	}
	return s
}

// gone reports whether a member was found down at the end of the logs.
func (r *rows) gone(m *member) bool {
	n := len(r.trials)
	return n > 0 && slices.Contains(r.trials[n-1].down, m) && r.trials[n-1].gone(m)
}
