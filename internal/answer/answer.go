// Package answer chooses the answer of a group and checks it. Package screen lays it out.
//
// [Source.Choose] is the only function that decides an answer. It weighs the judges' claims by the table in
// choose.go. Without claims it derives the answer from the group's episodes and violations, as it does for Raft
// messages, status outputs, stored reports and reports that a program built. Every answer then passes the same checks.
package answer

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/phrase"
	"github.com/raftdiag/raftdiag/internal/verify"
)

// A Source makes the answers of one report. It does not change the report.
type Source struct {
	report           *raftdiag.Report
	lines            int64     // of the inputs that yielded events
	logs             int       // the number of those inputs
	groups, troubled int       // all groups, and those that are not healthy
	from, to         time.Time // what they span; zero without times
	isDateGuessed    bool
	lastLine         map[string]time.Time // by node, where an input is of one node
}

// NewSource prepares to answer for a report.
func NewSource(r *raftdiag.Report) *Source {
	s := &Source{report: r, lastLine: map[string]time.Time{}, groups: len(r.HealthyGroups)}
	for i := range r.Groups {
		g := &r.Groups[i]
		if g.Group == "" && len(r.Groups) > 1 { // lines of the process, beside those of its groups
			continue
		}
		if s.groups += max(g.Alike, 1); g.Verdict != raftdiag.Healthy {
			s.troubled += max(g.Alike, 1)
		}
	}
	for _, in := range r.Inputs {
		if in.Events == 0 {
			continue
		}
		s.lines += in.Lines
		s.logs++
		s.isDateGuessed = s.isDateGuessed || in.IsDateGuessed
		first, last := phrase.ParseTime(in.First), phrase.ParseTime(ptr(cmp.Or(in.LastLine, deref(in.Last))))
		if !first.IsZero() && (s.from.IsZero() || first.Before(s.from)) {
			s.from = first
		}
		if last.After(s.to) {
			s.to = last
		}
		if in.Node != nil && last.After(s.lastLine[*in.Node]) {
			s.lastLine[*in.Node] = last
		}
	}
	return s
}

// Fill sets the answers of a report and of its groups, but for those that are short.
// A group keeps the answer that it has, as far as that passes the checks.
func Fill(r *raftdiag.Report) {
	s := NewSource(r)
	for i := range r.Groups {
		if g := &r.Groups[i]; r.Verdict != nil && !g.Short() {
			g.Answer = s.OfGroup(g)
		}
	}
	r.Answer = nil
	r.Answer, _ = s.OfReport()
}

// OfGroup returns the checked answer of a group.
func (s *Source) OfGroup(g *raftdiag.Group) *raftdiag.Answer {
	if g.Answer == nil || hidesVerdict(g.Answer, g.Verdict) {
		chosen, _ := s.Choose(g, nil)
		return s.complete(chosen.Answer, g)
	}
	return s.complete(*g.Answer, g)
}

// hidesVerdict reports whether an answer is silent on what another judge has proven.
func hidesVerdict(a *raftdiag.Answer, v raftdiag.RunVerdict) bool {
	return v == raftdiag.Unsafe && !a.Unsafe || v == raftdiag.Fault && a.State == raftdiag.Fine
}

// complete verifies an answer and gives it its first step. A completed answer passes unchanged.
func (s *Source) complete(a raftdiag.Answer, g *raftdiag.Group) *raftdiag.Answer {
	a.Group = g.Group
	a.Scope, a.Certainty = cmp.Or(a.Scope, raftdiag.NodeScope), cmp.Or(a.Certainty, raftdiag.Likely)
	if !slices.Contains(statesWorstFirst, a.State) {
		a.State = raftdiag.Open
	}
	excuseStoppedNodes(&a, g)
	reportPanic(&a, g)
	Verify(verify.Input{Answer: &a, Group: g, Inputs: s.report.Inputs})
	addFirstStep(&a, g)
	s.nameRecovery(&a, g)
	return &a
}

// OfReport returns the report's answer and its group. Where the report has none, it is that
// of the group that is worst off, with the report's harmless lines. The answer is nil if nothing was read, the group if there is none.
func (s *Source) OfReport() (*raftdiag.Answer, *raftdiag.Group) {
	r := s.report
	if r.Verdict == nil {
		return nil, nil
	}
	if r.Answer != nil && !hidesVerdict(r.Answer, *r.Verdict) {
		if i := slices.IndexFunc(r.Groups, func(g raftdiag.Group) bool { return g.Group == r.Answer.Group }); i >= 0 {
			return s.complete(*r.Answer, &r.Groups[i]), &r.Groups[i]
		}
	}
	var worst *raftdiag.Answer
	var group *raftdiag.Group
	for i := range r.Groups {
		g := &r.Groups[i]
		if worst != nil && g.Short() {
			continue
		}
		if a := s.OfGroup(g); worst == nil || isWorse(a, g, worst, group) {
			worst, group = a, g
		}
	}
	if worst == nil {
		worst = s.OfGroup(&raftdiag.Group{Verdict: *r.Verdict, Summary: r.Summary})
	}
	if group != nil {
		worst.Members = group.Members
	}
	worst.Harmless = slices.Clip(worst.Harmless)
	for _, h := range r.Harmless {
		if !slices.ContainsFunc(worst.Harmless, func(o raftdiag.Harmless) bool { return o.Kind == h.Kind }) {
			worst.Harmless = append(worst.Harmless, h)
		}
	}
	return worst, group
}

var statesWorstFirst = []raftdiag.AnswerState{raftdiag.Down, raftdiag.Impaired, raftdiag.Open, raftdiag.Recovered, raftdiag.Fine}

// isWorse orders answers by safety, then state, then verdict. Of two that are fine, the
// one that leaves more unknown is worse.
func isWorse(a *raftdiag.Answer, g *raftdiag.Group, than *raftdiag.Answer, thanGroup *raftdiag.Group) bool {
	if a.Unsafe != than.Unsafe {
		return a.Unsafe
	}
	if order := cmp.Compare(slices.Index(statesWorstFirst, a.State), slices.Index(statesWorstFirst, than.State)); order != 0 {
		return order < 0
	}
	if g.Verdict != thanGroup.Verdict {
		return g.Verdict.Worse(thanGroup.Verdict)
	}
	return a.State == raftdiag.Fine && len(a.Unknown) > len(than.Unknown)
}

func ptr[T any](v T) *T { return &v }

func deref[T any](p *T) (v T) {
	if p != nil {
		v = *p
	}
	return v
}
