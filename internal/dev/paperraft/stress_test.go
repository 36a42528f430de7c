package paperraft

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
)

func stressWith(bug Rule, seed uint64, plan StressPlan) (*Run, []journal.Record) {
	c := drawCluster(rand.New(rand.NewPCG(seed, 0)))
	c.Seed, c.Bug, c.Dialect.SkipsBack, c.Dialect.MaxEntries = seed, bug, true, 0
	plan.Timeout = 30 * time.Second
	return SimulateStress(c, plan)
}

// A correct program passes all steps, and its journal agrees with what its nodes did.
func TestStressJournal(t *testing.T) {
	for seed := range sweep.Size[uint64](4, 40) {
		plan := StressPlan{Steps: append([]string{"late-start"}, StressSteps()...), ReadsBack: true, Compacts: seed%2 == 0}
		run, records := stressWith("", seed, plan)
		if end := records[len(records)-1]; end.Outcome != model.StressPassed || end.ReadBack == 0 {
			t.Errorf("seed %d: %s after %d reads: %s", seed, end.Outcome, end.ReadBack, end.Summary)
		}
		if _, again := stressWith("", seed, plan); !reflect.DeepEqual(records, again) {
			t.Errorf("seed %d: two runs have different journals", seed)
		}

		kinds := map[Kind]journal.Kind{Started: journal.Started, Crashed: journal.Killed, Suspended: journal.Paused,
			Resumed: journal.Resumed, Answered: journal.Wrote}
		var happened, recorded []string
		for _, r := range run.Records {
			if kind, ok := kinds[r.Kind]; ok && r.Error == "" {
				happened = append(happened, string(kind)+" "+ProcessName(r.Node))
			}
		}
		for _, r := range records[1:] {
			for _, name := range r.Nodes {
				if r.Kind != journal.Wrote || r.OK {
					recorded = append(recorded, string(r.Kind)+" "+name)
				}
			}
		}

		// A write may succeed between the record of an action and its effect.
		slices.Sort(happened)
		slices.Sort(recorded)
		if !slices.Equal(happened, recorded) {
			t.Errorf("seed %d: the journal has %v, want %v", seed, recorded, happened)
		}
	}
}

func TestStressOutcomes(t *testing.T) {
	for _, c := range []struct {
		bug  Rule
		plan StressPlan
		want model.StressOutcome
	}{
		{"", StressPlan{Steps: []string{"start"}, Interrupt: writeInterval}, model.StressUnfinished},
		{noCampaign, StressPlan{Steps: []string{"start", "leader-pause"}}, model.StressNoWrites},
		{commitNotLearned, StressPlan{Steps: []string{"start"}}, model.StressBehind},
		{panics, StressPlan{Steps: []string{"start", "lagging-voter"}}, model.StressExited},
		{logLost, StressPlan{Steps: []string{"start", "all-restart"}, ReadsBack: true}, model.StressLost},
		{logLost, StressPlan{Steps: []string{"start", "all-restart"}}, model.StressBreach},
	} {
		_, records := stressWith(c.bug, 1, c.plan)
		if got := records[len(records)-1].Outcome; got != c.want {
			t.Errorf("%q in %v: got %s, want %s", c.bug, c.plan.Steps, got, c.want)
		}
	}
}
