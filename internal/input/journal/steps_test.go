package journal

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

func TestStepsOfAFailure(t *testing.T) {
	dir := t.TempDir()
	w, err := Create(dir, []string{"a"}, Origin{Arguments: []string{"Procfile", "--put", "put $K"}})
	if err != nil {
		t.Fatal(err)
	}
	for i, step := range []string{"start", "steady", "steady", "idle"} {
		w.Add(Record{Kind: StepBegan, Step: step, Lines: map[string]int64{"a": int64(10 * i)}})
		w.Add(Record{Kind: Wrote, N: i, OK: true})
		if step != "idle" {
			w.Add(Record{Kind: StepPassed, Step: step})
		}
	}
	w.Add(Record{Kind: Ended, Outcome: model.StressLost, Writes: []int{0, 1, 2}})
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}

	j, err := Read(filepath.Join(dir, FileName))
	if err != nil {
		t.Fatal(err)
	}
	if want := "raftdiag stress Procfile --put 'put $K' --steps steady:2,idle"; j.Run.Repeat != want {
		t.Errorf("got %s, want %s", j.Run.Repeat, want)
	}
	if got := strings.Join(j.Run.AcknowledgedIn, " "); got != "start steady" || j.Run.Step != "idle" {
		t.Errorf("got writes from %q, which fail %s", got, j.Run.Step)
	}

	first, late := model.Quote{Source: LogOf(dir, "a"), Line: 10}, model.Quote{Source: LogOf(dir, "a"), Line: 11}
	elsewhere := model.Quote{Source: "b.log", Time: time.Now().Add(time.Hour).Format(time.RFC3339Nano)}
	for want, lines := range map[string][]model.Quote{"start": {first}, "steady": {late, first}, "": {first, elsewhere}} {
		if got := j.FindStep(lines); got != want {
			t.Errorf("got %q for %+v, want %q", got, lines, want)
		}
	}
}
