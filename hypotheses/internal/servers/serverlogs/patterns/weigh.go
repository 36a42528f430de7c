package patterns

import (
	"cmp"
	"regexp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/tested"
	"github.com/raftdiag/raftdiag/model"
)

// An Explanation is a cause with the affected nodes and the supporting lines.
type Explanation struct {
	Cause            *Cause
	Nodes            []*history.Member // a nil element means the whole group
	weight           int
	reasons          []reason
	Lines            []*history.Fact // all lines that support it
	from             model.Stamp
	isAlternative    bool // it explains the same lines nearly as well as the preceding one
	IsProven         bool // one of its lines is enough
	hasSingleWitness bool // it rests on a single report by one peer
}

// A reason is an observation with the lines that show it.
type reason struct {
	*observation
	of    *history.Member
	lines []*history.Fact
}

var pronoun = regexp.MustCompile(`\bits?\b`)

// describe returns the observation's text, with the member's name in place of the first "it" or "its".
func (r reason) describe() string {
	at := pronoun.FindStringIndex(r.text)
	if at == nil || r.of == nil {
		return r.text
	}
	name := nameSubject(r.of.Name, 1)
	if r.text[at[0]:at[1]] == "its" {
		name += "'s"
	}
	return r.text[:at[0]] + name + r.text[at[1]:]
}

// weigh scores every cause for m, and returns those that reach the threshold. Lines that are already explained count only to
// exclude a cause.
func (c *incident) weigh(m *history.Member, explained map[*history.Fact]bool) []*Explanation {
	floor := strong
	if c.isTentative {
		floor = weak
	}

	var out []*Explanation
	for _, cause := range allCauses() {
		// The member that wrote an unattributed log may be down under its own name too, and would be counted twice.
		if m != nil && m.IsUnattributed && cause.Name == causes.NodeDown {
			continue
		}

		list := cause.ofMember
		if m == nil {
			list = cause.ofGroup
		}

		x := &Explanation{Cause: cause, Nodes: []*history.Member{m}, from: history.Forever}
		for _, e := range list {
			all := c.observe(e.see, m)
			fresh := generic.Filter(all, func(f *history.Fact) bool { return !explained[f] })
			switch {
			case len(fresh) > 0, len(all) > 0 && e.yes == excludes:
				x.weight += e.yes
				if e.yes > 0 {
					x.reasons, x.Lines = append(x.reasons, reason{e.see, m, fresh}), append(x.Lines, fresh...)
					x.from = min(x.from, fresh[0].At)
					x.IsProven = x.IsProven || e.yes >= proves
				}
			case len(all) > 0 || e.no == 0:
			case e.canShow == nil || e.canShow(c, m):
				x.weight += e.no
			}
		}

		if x.weight >= floor && len(x.reasons) > 0 {
			out = append(out, x)
		}
	}
	return out
}

// explain finds the causes of an incident greedily, best first. Each cause consumes its own lines and the link errors of its
// nodes, and the next one has to explain the rest.
func (c *incident) explain() []*Explanation {
	var out []*Explanation
	explained := map[*history.Fact]bool{}
	suspects := []*history.Member{nil}
	for _, m := range c.Members {
		if m.HasLog() || len(c.errorsOf[m]) > 0 || len(c.observe(notListed, m))+len(c.observe(appendsWait, m))+len(c.observe(deposes, m)) > 0 {
			suspects = append(suspects, m)
		}
	}

	for {
		var found []*Explanation
		for _, m := range suspects {
			for _, x := range c.weigh(m, explained) {
				if !slices.ContainsFunc(out, func(o *Explanation) bool { return o.Cause == x.Cause && slices.Contains(o.Nodes, m) }) {
					found = append(found, x)
				}
			}
		}

		if !c.isTentative && slices.ContainsFunc(slices.Concat(found, out), isRootCause) {
			found = generic.Filter(found, isRootCause)
		}
		if len(found) == 0 {
			break
		}

		counts := func(x *Explanation) int {
			if !x.IsProven && c.hasSingleWitness(x) {
				return weak // it does not outweigh what several lines show
			}
			return x.weight
		}

		best := slices.MinFunc(found, func(a, b *Explanation) int {
			return cmp.Or(cmp.Compare(counts(b), counts(a)), cmp.Compare(b.weight, a.weight), cmp.Compare(a.from, b.from))
		})
		round := []*Explanation{best}
		for _, x := range found {
			if x.Cause != best.Cause && x.Nodes[0] == best.Nodes[0] && x.weight >= best.weight-weak {
				x.isAlternative = true
				round = append(round, x)
			}
		}

		slices.SortStableFunc(found, func(a, b *Explanation) int { return cmp.Compare(a.from, b.from) })
		for _, x := range found { // the same happened to several nodes
			if x.Cause == best.Cause && x != best {
				best.Nodes, best.reasons, best.Lines = append(best.Nodes, x.Nodes...),
					append(best.reasons, x.reasons...), append(best.Lines, x.Lines...)
			}
		}

		for _, x := range round {
			c.markExplained(x, explained)
		}
		out = append(out, round...)
	}

	for _, x := range out {
		x.hasSingleWitness = !x.IsProven && c.hasSingleWitness(x)
	}
	return c.moveAbsentFirst(out)
}

// markExplained adds the lines that x accounts for to explained.
func (c *incident) markExplained(x *Explanation, explained map[*history.Fact]bool) {
	for _, f := range x.Lines {
		// "Node down" does not explain the disk error that crashed the node.
		isDiskCrash := f.Sign == model.Died && f.HasTrouble(model.DiskFull, model.DiskBroken)
		explained[f] = explained[f] || x.IsProven || !isDiskCrash
	}

	for _, m := range x.Nodes {
		for _, f := range c.attributedTo(m) {
			isCovered := isLostContact(f)
			if m == nil { // a group-wide cause covers everything except a missing member
				isCovered = !f.HasTrouble(model.Refused, model.NameUnknown)
			}
			if isCovered {
				explained[f] = true
			}
		}
	}
}

// moveAbsentFirst ranks a member that was already down ahead of a group-wide cause, since its absence left the group unable
// to lose another voter.
func (c *incident) moveAbsentFirst(list []*Explanation) []*Explanation {
	if len(list) == 0 || !slices.Contains(list[0].Nodes, nil) {
		return list
	}

	at := slices.IndexFunc(list, func(x *Explanation) bool {
		cameFirst := x.Nodes[0] != nil && (x.from < list[0].from-c.Timeouts(history.Around) || c.wasLeader(x.Nodes[0]))
		return cameFirst && slices.ContainsFunc(x.reasons, func(r reason) bool { return r.observation == refuses })
	})

	if at < 0 {
		return list
	}

	end := at + 1
	for end < len(list) && list[end].isAlternative {
		end++
	}
	return slices.Concat(list[at:end], list[:at], list[end:])
}

// wasLeader reports whether one of the incident's outages began with the loss of m as leader.
func (c *incident) wasLeader(m *history.Member) bool {
	return slices.ContainsFunc(c.OutagesNear, func(o *history.Span) bool { return o.OldLeader == m })
}

// hasSingleWitness reports whether an explanation rests on one node's report, at one moment, about a peer whose log is
// missing. Such a report has many possible causes.
func (c *incident) hasSingleWitness(x *Explanation) bool {
	if slices.ContainsFunc(x.Nodes, func(m *history.Member) bool { return m == nil || m.HasLog() }) {
		return false
	}

	lines := slices.Clone(x.Lines)
	slices.SortFunc(lines, func(a, b *history.Fact) int { return a.Seq - b.Seq })
	for _, f := range lines {
		if f.By != lines[0].By {
			return false
		}
	}
	return history.CountEvents(lines, c.Timeouts(history.AtOnce)) == 1
}

// MembersOf returns the members of an explanation: all with a log if it concerns the group.
func (c *incident) MembersOf(x *Explanation) []*history.Member {
	if !slices.Contains(x.Nodes, nil) {
		return x.Nodes
	}
	return slices.DeleteFunc(slices.Clone(c.Members), func(m *history.Member) bool { return !m.HasLog() || m.IsUnattributed })
}

// DescribeCause returns an explanation as a cause of a report.
func (c *incident) DescribeCause(x *Explanation) model.Cause {
	who := c.MembersOf(x)
	doc, _ := catalogue.Lookup(x.Cause.Name)
	out := model.Cause{Name: x.Cause.Name, Nodes: []string{}, Evidence: []model.Quote{},
		Remedy: doc.Remedy, Proven: x.IsProven && !x.isAlternative}
	isInferred := causes.Has(out.Name, causes.FromSymptoms) && !slices.ContainsFunc(x.Lines, history.WithSign(model.Died))
	out.Proven = out.Proven && (!isInferred || tested.HasLogs(c.Options.Packs.Info(c.Options.System)))

	// A complete lack of connections fits a wrong address and a firewall alike, and a failed start has many causes besides the data.
	out.Suggested = !slices.ContainsFunc(x.reasons, func(r reason) bool { return r.observation != neverJoins && r.observation != diesAtStart })
	for _, m := range who {
		out.Nodes = append(out.Nodes, m.Name)
	}

	out.Summary = x.Cause.describe(who) + ": " + c.describeReason(x, x.reasons[0])
	switch {
	case x.isAlternative:
		out.Summary = "it would look the same if " + out.Summary
	case c.isTentative && !x.IsProven || x.hasSingleWitness:
		out.Summary, out.Suggested = "perhaps "+out.Summary, true
	}

	for _, r := range x.reasons {
		first, last := r.lines[0], r.lines[len(r.lines)-1]
		text := r.describe()
		if n := history.CountLines(r.lines); n > 1 {
			var span say.Value
			if d := time.Duration(last.End - first.At); c.HasStamps && d >= 10*time.Millisecond {
				span = say.Period(d)
			}
			text += say.Format(" ({}[[ in {}]] from here)", say.CountOf(n, "line"), span)
		}
		if len(out.Evidence) < 6 {
			out.Evidence = check.AddQuotes(out.Evidence, c.Quote(first, text))
		}
	}
	return out
}

// describeReason returns the text of a reason, with the error message of its first line where that helps.
func (c *incident) describeReason(x *Explanation, r reason) string {
	f := r.lines[0]
	text := r.text
	if len(x.Nodes) > 1 {
		text = r.describe()
	}

	if f.Sign == model.EntriesLost || f.Sign == model.Died {
		if lost, ok := describeLostEntries(&f.Event); ok {
			return lost
		}
	}

	if f.Text != "" && (history.IsFatal[f.Sign] || history.IsIdentity[f.Trouble]) {
		text += ": " + phrase.Shorten(f.Text)
	}
	return text
}

// describeLostEntries describes an index that a line reports beyond the end of the log.
func describeLostEntries(e *model.Event) (string, bool) {
	want := e.Commit
	if e.Has(model.HasIndex) && !e.Has(model.HasCommit) {
		want = e.Index
	}
	if !e.Has(model.HasLast) || want <= e.Last {
		return "", false
	}

	if e.Last == 0 {
		return say.Format("entry {} is requested, but its log is empty", say.Stated(e.Pos, want)), true
	}
	return say.Format("entry {} is requested, but its log ends at {}", say.Stated(e.Pos, want), say.Listed(e, model.HasLast)), true
}

// The weights of observations. The score of a cause is their sum.
const (
	proves   = 9   // sufficient even with two observations against
	strong   = 3   // enough to name the cause
	weak     = 1   // decides between causes that are equal otherwise
	against  = -3  // cancels one strong observation
	excludes = -99 // outweighs any sum
)
