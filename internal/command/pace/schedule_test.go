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
