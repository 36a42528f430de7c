// Package nodenames restores the names of nodes in a report. The judges know a named node only by the hash of its name.
//
// It changes the fields that name nodes and the sentences that may mention them, but no file name, quoted line or source code.
package nodenames

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// A Restorer replaces hashes by the names that it holds.
type Restorer model.NodeNames

// Report restores the names in r and in its groups.
func (n Restorer) Report(r *model.Report) {
	n.texts(&r.Summary, &r.Headline)
	n.lists(&r.Notes, &r.RoutineNotes, &r.UnreadNotes)
	n.answer(r.Answer)
	each(r.Groups, n.Group)
	each(r.Harmless, n.harmless)
	each(r.Inputs, func(in *model.Input) {
		n.texts(in.Node)
		n.lastError(in.LastError)
		if in.LastText != nil {
			n.quote(in.LastText)
		}
	})
	each(r.HealthyGroups, func(g *model.HealthyGroup) { n.texts(&g.Summary) })
}

// Group restores the names in g.
func (n Restorer) Group(g *model.Group) {
	n.texts(&g.Summary, &g.Headline)
	n.lists(&g.Voters)
	n.answer(g.Answer)
	n.server(g.Server)
	n.texts(&g.BadGuess)
	n.question(g.ToDecide)
	n.ledgers(&g.Ledgers)
	n.replay(g.Replay)
	n.latency(g.Latency)
	each(g.Hypotheses, n.finding)
	each(g.LastWrite, n.row)
	each(g.Episodes, n.episode)
	each(g.Members, n.member)
	each(g.LastErrors, n.lastError)
	if a := g.Accounts; a != nil {
		each(a.Members, func(m *model.MemberAccount) { n.texts(&m.Name, &m.Crash) })
	}

	each(g.Lanes, func(l *model.Lane) {
		n.texts(&l.Node)
		each(l.Troubles, func(c *model.Complaint) {
			n.texts(&c.Says)
			n.lists(&c.Peers)
		})
	})

	each(g.Incidents, func(x *model.Incident) {
		n.texts(&x.Headline)
		n.lists(&x.Nodes)
		each(x.Evidence, n.quote)
	})

	each(g.Messages, func(m *model.MessageRow) { n.texts(&m.From, &m.To) })
	each(g.Nodes, func(s *model.NodeState) {
		n.texts(&s.Node, &s.Summary)
		n.lists(&s.Also, &s.OwnWords)
	})

	n.explanation(g.Explanation)
	each(g.Breaches(), n.deviation)
	each(g.Allowed, func(f *model.AllowedFinding) {
		n.texts(&f.Summary)
		n.lists(&f.Nodes)
		each(f.Evidence, n.quote)
	})
	each(g.Violations, func(v *model.Violation) {
		n.texts(&v.Summary, &v.Remedy, &v.Title)
		n.lists(&v.Nodes)
		each(v.Evidence, n.quote)
		n.explanation(v.Explanation)
	})

	each(g.Notes, func(note *model.Note) {
		n.texts(&note.Summary)
		each(note.Evidence, n.quote)
	})

	each(g.History, func(h *model.HistoryRow) {
		n.texts(&h.Says)
		each(h.Nodes, func(c *model.NodeCount) { n.texts(&c.Node) })
	})
}

func (n Restorer) row(r *model.HypothesisRow) { n.texts(&r.Counts) }

func (n Restorer) answer(a *model.Answer) {
	if a == nil {
		return
	}

	n.texts(&a.Headline, &a.Because, &a.Detail)
	n.lists(&a.Nodes, &a.CauseNodes, &a.Also, &a.Unknown, &a.PossibleCauses)
	n.claim(a.Claim)
	each(a.Hypotheses, n.row)
	each(a.Withdrawn, n.claim)
	each(a.Proof, n.quote)
	each(a.Harmless, n.harmless)
	each(a.Deviations, n.deviation)
	each(a.Pending, n.obligation)
	each(a.Members, n.member)
	each(a.Bugs, func(b *model.KnownBug) { n.quote(&b.Shown) })

	each(a.Findings, n.statement)
	each(a.Steps, n.step)
	n.data(a.Data)
	n.errorLine(a.UnknownError)
}

func (n Restorer) server(found *model.ServerFindings) {
	if found == nil {
		return
	}

	n.symptom(found.Symptom)
	n.symptom(found.Support.Incident)
	n.cause(found.Cause)
	n.cause(found.Support.LeftOut)

	n.lists(&found.Limits)
	n.data(found.Data)
	each(found.Others, n.statement)
	each(found.Deviations, n.deviation)
	each(found.Pending, n.obligation)
	each(found.Withdrawn, n.claim)
	each(found.Advice, n.step)
}

func (n Restorer) symptom(s *model.StateFinding) {
	if s == nil {
		return
	}

	n.statement(&s.Finding)
	n.texts(&s.Clause, &s.Detail, &s.History)
	n.claim(s.Claim)
	n.errorLine(s.UnknownError)
	each(s.Steps, n.step)
	each(s.Harmless, n.harmless)
}

func (n Restorer) cause(c *model.CauseFinding) {
	if c == nil {
		return
	}

	n.statement(&c.Finding)
	n.lists(&c.Possible)
	each(c.Steps, n.step)
	if c.Deviation != nil {
		n.deviation(c.Deviation)
	}
}

func (n Restorer) statement(f *model.Finding) {
	n.texts(&f.Summary)
	n.lists(&f.Nodes)
	each(f.Lines, n.quote)
}

func (n Restorer) step(s *model.AnswerStep) {
	n.texts(&s.Says, s.On, s.When)
	n.lists(&s.Run)
	if h := s.Heading; h != nil {
		n.texts(&h.Title, &h.On, &h.Destroys, &h.NotWhen, &h.Keep)
	}
}

func (n Restorer) data(d *model.Data) {
	if d != nil {
		n.texts(&d.Says)
		n.lists(&d.Keep)
		each(d.Nodes, func(d *model.NodeData) { n.texts(&d.Node) })
	}
}

func (n Restorer) errorLine(e *model.ErrorLine) {
	if e != nil {
		n.quote(&e.Last)
	}
}

func (n Restorer) episode(e *model.Episode) {
	n.texts(e.Leader, &e.Summary, &e.Headline, &e.Remedy, &e.Assumes)
	n.question(e.ToDecide)
	n.explanation(e.Explanation)
	each(e.Opening, n.quote)
	if span := e.Span; span != nil {
		n.lists(&span.Nodes)
	}
	if o := e.Overdue; o != nil {
		n.lists(&o.Nodes)
		each(o.Evidence, n.quote)
	}

	each(e.Hypotheses, n.finding)
	each(e.Causes, func(c *model.Cause) {
		n.texts(&c.Summary, &c.Remedy, &c.Title)
		n.lists(&c.Nodes)
		each(c.Evidence, n.quote)
	})

	each(e.Followers, func(p *model.Place) {
		n.texts(&p.Node, &p.Summary)
		each(p.Evidence, n.quote)
	})

	each(e.Remedies, func(r *model.Remedy) {
		n.texts(&r.Title, &r.On, &r.Destroys, &r.NotWhen, &r.Keep, &r.If, &r.When)
		each(r.Steps, func(s *model.RemedyStep) { n.texts(&s.Run, &s.Does, &s.Destroys, &s.On, &s.Place) })
	})
}

func (n Restorer) explanation(x *model.Explanation) {
	if x == nil {
		return
	}

	n.texts(&x.History, &x.NextStep, &x.Assumes)
	each(x.Errors, n.quote)
	each(x.HistoryLines, n.quote)
	if x.Deviation != nil {
		n.deviation(x.Deviation)
	}
}

func (n Restorer) ledgers(l *model.Ledgers) {
	each(l.Pairs, func(p *model.PairRow) { n.texts(&p.From, &p.To) })
	each(l.Clocks, func(c *model.ClockRow) { n.texts(&c.From, &c.To) })
	each(l.Leadership, func(t *model.TermRow) {
		n.texts(t.Leader, &t.Ended)
		n.lists(&t.Candidates, &t.Grants, &t.Refusals)
	})
	each(l.Membership, func(m *model.MemberRow) {
		n.texts(&m.Node)
		n.lists(&m.Voters)
	})
}

func (n Restorer) latency(l *model.Latency) {
	if l == nil {
		return
	}

	each(l.Steps, n.stepLatency)
	each(l.Nodes, n.stepLatency)
	each(l.SlowFollowers, n.stepLatency)
	if l.Slow != nil {
		n.lists(&l.Slow.Nodes)
	}
	if l.Slowdown != nil {
		each(l.Slowdown.Steps, func(s *model.SlowStep) { n.lists(&s.Nodes) })
	}
}

func (n Restorer) stepLatency(s *model.StepLatency) { n.texts(&s.Node) }

func (n Restorer) replay(r *model.Replay) {
	if r == nil {
		return
	}

	each(r.Deviations, n.deviation)
	each(r.Errors, n.quote)
	if r.Ending != nil {
		each(r.Ending.Pending, n.obligation)
		if r.Ending.SendError != nil {
			n.quote(r.Ending.SendError)
		}
	}

	if r.Scene != nil {
		n.Scene(r.Scene)
	}
}

// Scene restores the names in a scene.
func (n Restorer) Scene(s *model.Scene) {
	n.texts(&s.Title, &s.Moment)
	n.lists(&s.Notes)
	for _, nodes := range [][]model.SceneNode{s.Nodes, s.Before} {
		each(nodes, func(x *model.SceneNode) { n.texts(&x.Node) })
	}
	each(s.Steps, func(x *model.SceneStep) { n.texts(&x.From, &x.To, &x.Text, &x.Caption) })
}

func (n Restorer) obligation(o *model.Obligation) {
	n.texts(&o.Summary)
	n.lists(&o.Nodes)
	each(o.Proof, n.quote)
}

func (n Restorer) deviation(d *model.Deviation) {
	n.texts(&d.Node, &d.Summary, &d.Earlier, &d.NextStep)
	n.lists(&d.Nodes)
	each(d.Proof, n.quote)
}

func (n Restorer) finding(f *model.HypothesisResult) {
	n.texts(&f.Summary, &f.Ask)
	n.lists(&f.Missing)
	each(f.Evidence, n.quote)
}

func (n Restorer) question(q *model.Question) {
	if q != nil {
		n.texts(&q.Logs, &q.Run, &q.Shows, &q.On, &q.Takes, &q.Heed, &q.Collect)
	}
}

func (n Restorer) lastError(e *model.LastError) {
	if e != nil {
		n.quote(&e.Line)
	}
}

func (n Restorer) claim(c *model.Claim) {
	if c != nil {
		n.texts(&c.Reason)
		n.lists(&c.Nodes)
	}
}

func (n Restorer) quote(q *model.Quote)        { n.texts(&q.Node, &q.Says) }
func (n Restorer) harmless(h *model.Harmless)  { n.quote(&h.First) }
func (n Restorer) member(m *model.MemberState) { n.texts(&m.Name) }

func (n Restorer) texts(texts ...*string) {
	for _, p := range texts {
		if p == nil {
			continue
		}
		if text := model.NodeNames(n).Replace(*p); text != *p { // other groups may be reading it
			*p = text
		}
	}
}

func (n Restorer) lists(lists ...*[]string) {
	for _, list := range lists {
		if len(*list) > 0 {
			*list = slices.Clone(*list) // it may be the catalogue's own
			each(*list, func(text *string) { n.texts(text) })
		}
	}
}

func each[T any](list []T, visit func(*T)) {
	for i := range list {
		visit(&list[i])
	}
}
