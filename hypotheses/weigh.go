package hypotheses

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag"
)

// An explanation is a cause with the nodes that have it, and the lines that speak
// for it and against it.
type explanation struct {
	cause   *symptomCause
	nodes   []*member // nil stands for the whole group
	weight  int
	pros    []reason
	lines   []*fact // all that speaks for it
	from    raftdiag.Stamp
	similar bool // it weighs nearly as much as the one before, on the same lines
	proven  bool // one of its lines is enough
	hearsay bool // it rests on what one other node said of it at one moment
}

// A reason is an observation with the lines that show it.
type reason struct {
	*observation
	of    *member
	lines []*fact
}

var pronoun = regexp.MustCompile(`\bits?\b`)

// naming is what the observation says, with its member's name for the first "it" or "its".
func (r reason) naming() string {
	at := pronoun.FindStringIndex(r.says)
	if at == nil || r.of == nil {
		return r.says
	}
	name := r.of.name
	if r.says[at[0]:at[1]] == "its" {
		name += "'s"
	}
	return r.says[:at[0]] + name + r.says[at[1]:]
}

// weigh finds the causes for which the lines about a member speak, apart from
// those that are explained.
func (c *incident) weigh(m *member, explained map[*fact]bool) []*explanation {
	floor := strong
	if c.question {
		floor = weak
	}
	var out []*explanation
	for _, cause := range symptomCauses() {
		list := cause.shows
		if m == nil {
			list = cause.whole
		}
		x := &explanation{cause: cause, nodes: []*member{m}, from: forever}
		for _, e := range list {
			all := c.observe(e.see, m)
			fresh := filter(all, func(f *fact) bool { return !explained[f] })
			switch {
			case len(fresh) > 0, len(all) > 0 && e.yes == excludes:
				x.weight += e.yes
				if e.yes > 0 {
					x.pros, x.lines = append(x.pros, reason{e.see, m, fresh}), append(x.lines, fresh...)
					x.from = min(x.from, fresh[0].at)
					x.proven = x.proven || e.yes >= proves
				}
			case e.no != 0 && len(all) == 0 && (e.told == nil || e.told(c, m)):
				x.weight += e.no
			}
		}
		if x.weight >= floor && len(x.pros) > 0 {
			out = append(out, x)
		}
	}
	return out
}

// explain finds the causes of an incident, the first one first. Each takes its
// lines away, and all link trouble of its node; the next explains the rest.
func (c *incident) explain() []*explanation {
	var out []*explanation
	explained := map[*fact]bool{}
	suspects := []*member{nil}
	for _, m := range c.members {
		if m.logged() || len(c.cases[m]) > 0 || len(c.observe(notListed, m))+len(c.observe(appendsWait, m))+len(c.observe(deposes, m)) > 0 {
			suspects = append(suspects, m)
		}
	}
	for {
		var found []*explanation
		for _, m := range suspects {
			for _, x := range c.weigh(m, explained) {
				if !slices.ContainsFunc(out, func(o *explanation) bool { return o.cause == x.cause && slices.Contains(o.nodes, m) }) {
					found = append(found, x)
				}
			}
		}
		first := func(x *explanation) bool { return !x.cause.after }
		if !c.question && slices.ContainsFunc(slices.Concat(found, out), first) {
			found = filter(found, first) // what others lead to waits until nothing else is found
		}
		if len(found) == 0 {
			break
		}
		counts := func(x *explanation) int {
			if !x.proven && c.hearsay(x) {
				return weak // it does not outweigh what several lines show
			}
			return x.weight
		}
		best := slices.MinFunc(found, func(a, b *explanation) int {
			return cmp.Or(cmp.Compare(counts(b), counts(a)), cmp.Compare(b.weight, a.weight), cmp.Compare(a.from, b.from))
		})
		round := []*explanation{best}
		for _, x := range found {
			if x.cause != best.cause && x.nodes[0] == best.nodes[0] && x.weight >= best.weight-weak {
				x.similar = true
				round = append(round, x)
			}
		}
		slices.SortStableFunc(found, func(a, b *explanation) int { return cmp.Compare(a.from, b.from) })
		for _, x := range found { // the same happened to several nodes
			if x.cause == best.cause && x != best {
				best.nodes, best.pros, best.lines = append(best.nodes, x.nodes...), append(best.pros, x.pros...), append(best.lines, x.lines...)
			}
		}
		for _, x := range round {
			for _, f := range x.lines {
				// That a node is down does not explain the error of storage with which it died.
				explained[f] = explained[f] || x.proven || f.sign != raftdiag.Died || !f.has(raftdiag.DiskFull, raftdiag.DiskBroken)
			}
			for _, m := range x.nodes {
				list := c.cases[m]
				if m == nil {
					list = c.troubles
				}
				for _, f := range list {
					if m == nil && !f.has(raftdiag.Refused, raftdiag.NameUnknown) || m != nil && (isLink[f.sign] || f.sign == raftdiag.LeaderLost) {
						explained[f] = true // that one member is not there has its own cause
					}
				}
			}
		}
		out = append(out, round...)
	}
	for _, x := range out {
		x.hearsay = !x.proven && c.hearsay(x)
	}
	return c.absentFirst(out)
}

// absentFirst puts a member that was not there before the whole group was in trouble
// ahead of what befell the group: without it, the others had no vote to spare.
func (c *incident) absentFirst(list []*explanation) []*explanation {
	if len(list) == 0 || !slices.Contains(list[0].nodes, nil) {
		return list
	}
	at := slices.IndexFunc(list, func(x *explanation) bool {
		return !x.similar && x.nodes[0] != nil && (x.from < list[0].from-c.times(around) || c.ledBefore(x.nodes[0])) && slices.ContainsFunc(x.pros, func(r reason) bool { return r.observation == refuses || r.observation == unnamed })
	})
	if at < 0 {
		return list
	}
	end := at + 1
	for end < len(list) && list[end].similar {
		end++
	}
	return slices.Concat(list[at:end], list[:at], list[end:])
}

// ledBefore reports whether a member is the leader with whose loss an outage of the incident begins.
func (c *incident) ledBefore(m *member) bool {
	return slices.ContainsFunc(c.outs, func(o *span) bool { return o.old == m })
}

// hearsay reports whether an explanation rests on what one node says of another at
// one moment, whose own log is missing: that it does not hear it, or cannot reach it.
// That has many causes.
func (c *incident) hearsay(x *explanation) bool {
	if slices.ContainsFunc(x.nodes, func(m *member) bool { return m == nil || m.logged() }) {
		return false
	}
	lines := slices.Clone(x.lines)
	slices.SortFunc(lines, func(a, b *fact) int { return a.no - b.no })
	for _, f := range lines {
		if f.by != lines[0].by {
			return false
		}
	}
	return moments(lines, c.times(atOnce)) == 1
}

// who are the members of an explanation: all with a log if it concerns the group.
func (c *incident) who(x *explanation) []*member {
	if !slices.Contains(x.nodes, nil) {
		return x.nodes
	}
	return slices.DeleteFunc(slices.Clone(c.members), func(m *member) bool { return !m.logged() })
}

// report words an explanation.
func (c *incident) report(x *explanation) raftdiag.Cause {
	who := c.who(x)
	doc, _ := Lookup(x.cause.name)
	out := raftdiag.Cause{Name: x.cause.name, Nodes: []string{}, Evidence: []raftdiag.Quote{}, Remedy: doc.Remedy, Proven: x.proven && !x.similar}
	// That a node has no connection at all fits a wrong address and a firewall alike.
	out.Suggested = !slices.ContainsFunc(x.pros, func(r reason) bool { return r.observation != neverJoins })
	for _, m := range who {
		out.Nodes = append(out.Nodes, m.name)
	}
	out.Summary = x.cause.tell(who)
	pros := slices.Clone(x.pros)
	if len(pros) > 0 {
		out.Summary += ": " + c.because(x, pros[0])
	}
	switch {
	case x.similar:
		out.Summary = "it would look the same if " + out.Summary
	case c.question && !x.proven || x.hearsay:
		out.Summary = "perhaps " + out.Summary
	}
	for _, r := range pros {
		first, last := r.lines[0], r.lines[len(r.lines)-1]
		says := r.naming()
		if n := occurrences(r.lines); n > 1 {
			says += fmt.Sprintf(" (%s", counted(n, "line"))
			if d := time.Duration(last.until - first.at); c.timed && d >= 10*time.Millisecond {
				says += " in " + lasting(d)
			}
			says += ")"
		}
		if len(out.Evidence) < 6 {
			out.Evidence = add(out.Evidence, c.quote(first, says))
		}
	}
	return out
}

// because words the first reason, with what the line itself prints.
func (c *incident) because(x *explanation, r reason) string {
	f := r.lines[0]
	says := r.says
	if len(x.nodes) > 1 {
		says = r.naming()
	}
	if f.sign == raftdiag.EntriesLost || f.sign == raftdiag.Died {
		if lost, ok := lostBy(&f.Event); ok {
			return lost
		}
	}
	if f.Text != "" && (isFatal[f.sign] || isIdentity[f.trouble]) {
		says += ": " + short(f.Text)
	}
	return says
}

// lostBy words which entries a line finds missing.
func lostBy(e *raftdiag.Event) (string, bool) {
	want := e.Commit
	if e.Has(raftdiag.HasIndex) && !e.Has(raftdiag.HasCommit) {
		want = e.Index
	}
	if !e.Has(raftdiag.HasLast) || want <= e.Last {
		return "", false
	}
	n := uint64(want - e.Last)
	switch {
	case e.Last <= 1:
		return fmt.Sprintf("it is asked for entry %d and its log is empty: all of its entries are missing", want), true
	case n == 1:
		return fmt.Sprintf("entry %d is missing, its log ends at %d", want, e.Last), true
	}
	return fmt.Sprintf("the last %d entries up to %d are missing, its log ends at %d", n, want, e.Last), true
}

// perhaps words a cause that lines fit and do not prove.
func perhaps(name string, who []*member, lines ...raftdiag.Quote) raftdiag.Cause {
	doc, _ := Lookup(name)
	c := raftdiag.Cause{Name: name, Nodes: []string{}, Evidence: lines, Remedy: doc.Remedy, Summary: "perhaps " + doc.Title}
	for _, m := range who {
		c.Nodes = append(c.Nodes, m.name)
	}
	return c
}
