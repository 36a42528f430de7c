package pace

import (
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

func TestChangingPreviewsLeavePauses(t *testing.T) {
	const cost, tick = time.Second, 250 * time.Millisecond
	var s Schedule
	var busy time.Duration
	began := time.Unix(0, 0)

	states := []model.AnswerState{model.Down, model.Impaired}
	now := began
	for i := 0; now.Sub(began) < time.Hour; now = now.Add(tick) {
		switch {
		case s.IsDiagnosisDue(now):
			now, busy = now.Add(cost), busy+cost
			s.NoteDiagnosis(nil, Cost{Took: cost, CPU: cost}, true, now)
		case s.IsPreviewDue(now):
			i++
			c := Cost{At: now, Took: cost / PreviewShare, CPU: cost / PreviewShare}
			now, busy = now.Add(c.CPU), busy+c.CPU
			s.NotePreview(&model.Report{Answer: &model.Answer{State: states[i%2]}}, c, now)
		}
	}

	if share := float64(busy) / float64(now.Sub(began)); share > 0.22 {
		t.Errorf("diagnoses take %.2f of a core", share)
	}
}

// A diagnosis that had to wait for a processor does not put off the next one by a multiple of that wait.
func TestWaitCountsAsPause(t *testing.T) {
	var s Schedule
	now := time.Unix(0, 0)
	s.NoteDiagnosis(nil, Cost{Took: 6 * time.Second, CPU: 500 * time.Millisecond}, true, now)

	if s.IsDiagnosisDue(now.Add(minGap)) || !s.IsDiagnosisDue(now.Add(minGap+time.Millisecond)) {
		t.Errorf("the next diagnosis is due after %v", s.due.Sub(now))
	}
}

// healthyReport returns a report with one leader, after an edit.
func healthyReport(edit func(*model.Answer, *model.Group)) *model.Report {
	leader := model.NodeState{Node: "1", Role: model.Leader.String(), Term: new(uint64(2))}
	r := &model.Report{
		Answer: &model.Answer{State: model.Fine},
		Groups: []model.Group{{Verdict: model.Healthy, Nodes: []model.NodeState{leader}}},
	}
	if edit != nil {
		edit(r.Answer, &r.Groups[0])
	}
	return r
}

// Only previews without any event put off the next diagnosis, and only as long as the buffer keeps the lines since the last.
func TestPauseAfterAllClear(t *testing.T) {
	const cost, held, usual = time.Second, 1000, longPause * time.Second

	for name, c := range map[string]struct {
		edit    func(*model.Answer, *model.Group) // of the first preview
		arrived int64
		want    time.Duration
	}{
		"no event":      {want: maxHealthyGap},
		"unknown role":  {want: maxHealthyGap, edit: func(_ *model.Answer, g *model.Group) { g.Nodes[0].Role = model.UnknownRole.String() }},
		"half is new":   {want: usual, arrived: held / 2},
		"brief stall":   {want: usual, edit: func(a *model.Answer, _ *model.Group) { a.State = model.Recovered }},
		"undecided":     {want: usual, edit: func(a *model.Answer, _ *model.Group) { a.State = model.Open }},
		"broken rule":   {want: usual, edit: func(_ *model.Answer, g *model.Group) { g.Verdict = model.Fault }},
		"new term":      {want: usual, edit: func(_ *model.Answer, g *model.Group) { *g.Nodes[0].Term++ }},
		"new role":      {want: usual, edit: func(_ *model.Answer, g *model.Group) { g.Nodes[0].Role = model.Follower.String() }},
		"silent node":   {want: usual, edit: func(_ *model.Answer, g *model.Group) { g.Nodes = nil }},
		"another group": {want: usual, edit: func(_ *model.Answer, g *model.Group) { g.Group = "b" }},
	} {
		var s Schedule
		began := time.Unix(0, 0)
		s.NoteBytes(held, held)
		s.NoteDiagnosis(healthyReport(nil), Cost{Took: cost, CPU: cost}, true, began)

		s.NotePreview(healthyReport(c.edit), Cost{At: began}, began)
		s.NotePreview(healthyReport(nil), Cost{At: began}, began)
		s.NoteBytes(held+c.arrived, held)

		if end := began.Add(c.want); s.IsDiagnosisDue(end) || !s.IsDiagnosisDue(end.Add(time.Millisecond)) {
			t.Errorf("%s: the pause does not end after %v", name, c.want)
		}
	}
}

// A stall that begins late in the pause is diagnosed once a preview has decided it, or when none does.
func TestUndecidedPreviewWaitsForNext(t *testing.T) {
	inState := func(state model.AnswerState) *model.Report {
		return healthyReport(func(a *model.Answer, _ *model.Group) { a.State = state })
	}

	var s Schedule
	now := time.Unix(0, 0)
	s.NoteBytes(1000, 1000)
	s.NoteDiagnosis(healthyReport(nil), Cost{Took: time.Second, CPU: time.Second}, true, now)

	now = now.Add(20 * time.Second)
	s.NotePreview(inState(model.Open), Cost{At: now}, now)
	if s.IsDiagnosisDue(now.Add(time.Second)) || !s.IsDiagnosisDue(now.Add(mostUndecided+time.Second)) {
		t.Errorf("after an undecided preview, the diagnosis is due in %v", s.dueIfHealthy.Sub(now))
	}

	now = now.Add(time.Second)
	s.NotePreview(inState(model.Down), Cost{At: now}, now)
	if !s.IsDiagnosisDue(now) {
		t.Error("a stall does not end the pause")
	}
}
