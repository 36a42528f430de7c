package hypotheses

import (
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// judged returns the report for the events of one group, treated as heuristically parsed.
func judged(events ...model.Event) *model.Report { return judgeEvents(true, events) }

func judgeEvents(byWords bool, events []model.Event) *model.Report {
	s := timeline.New()
	add := s.Open("all.log", 0)
	for i, e := range events {
		e.Pos = model.Position{Source: "all.log", Line: int64(i + 1)}
		add(&e)
	}
	return Judge(s.Finish(nil), Options{Workers: 1, ByWords: func(string) bool { return byWords }})
}

func TestRules(t *testing.T) {
	reject := model.Event{Kind: model.Received, Node: 1, Set: model.HasType | model.HasFrom | model.HasTo | model.HasTerm | model.HasIndex | model.HasReject,
		Message: model.Message{Type: model.MsgAppResp, From: 3, To: 1, Term: 4, Index: 7, Reject: true}}
	apply := func(i model.Index) model.Event {
		return model.Event{Kind: model.Applied, Node: 2, Set: model.HasIndex, Message: model.Message{Index: i}}
	}
	for _, c := range []struct {
		name    string
		events  []model.Event
		verdict model.RunVerdict
		names   string // the first cause or violation
	}{
		{"rejections without end", []model.Event{reject, reject, reject, reject, reject}, model.Undecided, "rejected"},
		{"an own check", []model.Event{{Kind: model.RuleBroken, Node: 1, Set: model.HasText, Text: "committed-conflict"}}, model.Unsafe, "committed-conflict"},
		{"entries out of order", []model.Event{apply(1), apply(2), apply(3), apply(4), apply(9), apply(5), apply(10)}, model.Undecided, "applied-out-of-order"},
		{"entries in order", []model.Event{apply(1), apply(2), apply(3), apply(4), apply(9), apply(10)}, model.Undecided, ""},
		{"next at 0", []model.Event{{Kind: model.ProgressRow, Node: 1, Set: model.HasPeer | model.HasNext, Progress: model.Progress{Peer: 2}}}, model.Fault, "progress-broken"},
	} {
		r := judged(c.events...)
		name := ""
		for _, g := range r.Groups {
			for _, e := range g.Episodes {
				for _, x := range e.Causes {
					name = x.Name
				}
			}
			for _, v := range g.Violations {
				name = v.Name
			}
		}
		if r.Verdict == nil || *r.Verdict != c.verdict || name != c.names {
			t.Errorf("%s: %v %q, and not %s %q", c.name, generic.Deref(r.Verdict), name, c.verdict, c.names)
		}
	}
}

// A finding based on inferred fields is undecided, unless the peer's log confirms the message.
func TestInferred(t *testing.T) {
	grant := func(kind model.Kind, node, to model.NodeID, inferred model.Field) model.Event {
		return model.Event{Kind: kind, Node: node, Set: model.HasType | model.HasFrom | model.HasTo | model.HasTerm | model.HasReject | inferred,
			Message: model.Message{Type: model.MsgVoteResp, From: 3, To: to, Term: 4}}
	}
	const term = model.InferredTerm
	for _, c := range []struct {
		name    string
		events  []model.Event
		verdict model.RunVerdict
	}{
		{"printed", []model.Event{grant(model.Sent, 3, 1, 0), grant(model.Sent, 3, 2, 0)}, model.Unsafe},
		{"inferred", []model.Event{grant(model.Sent, 3, 1, 0), grant(model.Sent, 3, 2, term)}, model.Undecided},
		{"both ends", []model.Event{grant(model.Sent, 3, 1, 0), grant(model.Sent, 3, 2, term), grant(model.Received, 2, 2, 0)}, model.Unsafe},
	} {
		if r := judged(c.events...); generic.Deref(r.Verdict) != model.Undecided {
			t.Errorf("%s, read by its words: %v, and not undecided", c.name, generic.Deref(r.Verdict))
		}
		r := judgeEvents(false, c.events)
		if r.Verdict == nil || *r.Verdict != c.verdict || c.verdict == model.Undecided && r.Groups[0].Episodes[0].Causes[0].Name != "double-vote" {
			t.Errorf("%s: %v, and not %s: %+v", c.name, generic.Deref(r.Verdict), c.verdict, r.Groups)
		}
	}
}
