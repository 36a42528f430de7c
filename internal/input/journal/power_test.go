package journal

import (
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

func TestStaleReadAroundBlindLoss(t *testing.T) {
	at := func(second int) time.Time { return time.Unix(int64(second), 0) }
	const cut, nextStep = 20, 30

	for name, c := range map[string]struct {
		put, get int
		want     model.StressOutcome
	}{
		"before the cut":  {11, 12, model.StressNonlinearizable},
		"across the cut":  {11, 21, model.StressUnproven},
		"of an older put": {11, 31, model.StressUnproven},
		"in a later step": {31, 32, model.StressNonlinearizable},
	} {
		put, get := formatTime(at(c.put)), formatTime(at(c.get))
		j := &Journal{steps: []Record{{Time: at(10)}}}
		j.notePowerLoss(Record{Time: at(cut), Disks: []model.StressDisk{{Files: []model.StressFile{{Writes: 1}}}}})
		j.steps = append(j.steps, Record{Time: at(nextStep)})
		j.Run = model.StressRun{Outcome: model.StressNonlinearizable, Witness: &model.StressWitness{Operations: []model.StressOperation{
			{IsWitness: true, IsPut: true, Began: put, Ended: put}, {IsWitness: true, IsWrong: true, Began: get, Ended: get}}}}

		if j.doubtOutcome(); j.Run.Outcome != c.want {
			t.Errorf("%s: got %s, want %s", name, j.Run.Outcome, c.want)
		}
	}
}
