package lab_test

import (
	"bytes"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
)

// A powerCase has the moments of a run at which nodes forget their term and a write is acknowledged, and how the run ends.
type powerCase struct {
	breachAt, writeAt powerMoment
	outcome           model.StressOutcome
	disk              model.StressDisk
	countsLines       bool // which journals of 0.13 do not

	want model.StressOutcome
	is   model.RunVerdict
}

type powerMoment int

const (
	never powerMoment = iota
	inEarlierStep
	beforeCut
	afterCut
	inLaterStep
)

func TestPowerLossThatCannotSeeSyncs(t *testing.T) {
	const lost, breach, unproven = model.StressLost, model.StressBreach, model.StressUnproven
	files := []model.StressFile{{Path: "log", Writes: 2, WasSynced: true}}
	blind := model.StressDisk{Node: "node2", HasSynced: true, Files: files}
	seeing := model.StressDisk{Node: "node2", SeesSyncs: true, Files: files}
	intact := model.StressDisk{Node: "node2"}

	for name, c := range map[string]powerCase{
		"loss":                  {writeAt: beforeCut, outcome: lost, disk: blind, want: unproven, is: model.Undecided},
		"loss of an old write":  {writeAt: inEarlierStep, outcome: lost, disk: blind, want: unproven, is: model.Undecided},
		"loss of a later write": {writeAt: inLaterStep, outcome: lost, disk: blind, want: lost, is: model.Unsafe},
		"loss with syncs seen":  {writeAt: beforeCut, outcome: lost, disk: seeing, want: lost, is: model.Unsafe},
		"loss with none undone": {writeAt: beforeCut, outcome: lost, disk: intact, want: lost, is: model.Unsafe},

		"breach":                 {breachAt: afterCut, outcome: breach, disk: blind, want: unproven, is: model.Undecided},
		"breach, by line counts": {breachAt: afterCut, outcome: breach, disk: blind, countsLines: true, want: unproven, is: model.Undecided},
		"breach, interrupted":    {breachAt: afterCut, outcome: model.StressUnfinished, disk: blind, want: unproven, is: model.Undecided},
		"breach with syncs seen": {breachAt: afterCut, outcome: breach, disk: seeing, want: breach, is: model.Unsafe},
		"breach in a later step": {breachAt: inLaterStep, outcome: breach, disk: blind, want: breach, is: model.Unsafe},

		"breach in an earlier step": {breachAt: inEarlierStep, outcome: breach, disk: blind, want: breach, is: model.Unsafe},
		"breach before the cut":     {breachAt: beforeCut, outcome: breach, disk: blind, want: breach, is: model.Unsafe},
		"the same, by line counts":  {breachAt: beforeCut, outcome: breach, disk: blind, countsLines: true, want: breach, is: model.Unsafe},

		"loss and breach":         {breachAt: afterCut, writeAt: beforeCut, outcome: lost, disk: blind, want: unproven, is: model.Undecided},
		"loss and earlier breach": {breachAt: beforeCut, writeAt: beforeCut, outcome: lost, disk: blind, want: unproven, is: model.Unsafe},
	} {
		t.Run(name, func(t *testing.T) {
			s, records := c.play()
			r := analyze(t, "power-loss", append(s.files(), formatJournal(t, records...)))
			screen := strings.Join(strings.Fields(render(t, r, "screen")), " ")

			if got := r.Groups[0].Stress.Outcome; got != c.want || *r.Verdict != c.is || r.Answer.Unsafe != (c.is == model.Unsafe) {
				t.Errorf("got %s and %s, want %s and %s:\n%s", got, *r.Verdict, c.want, c.is, screen)
			}
			if c.is == model.Undecided && (!strings.HasPrefix(screen, "UNKNOWN") || !strings.Contains(screen, "syncfs")) {
				t.Errorf("got\n%s", screen)
			}
		})
	}
}

func (c powerCase) play() (s *script, records []journal.Record) {
	s = newScript().serve(2)
	add := func(r journal.Record, countsLines bool) {
		s.now += 10 * time.Millisecond
		r.Time = s.clock()
		s.now += 10 * time.Millisecond

		if countsLines {
			r.Lines = map[string]int64{}
			for _, f := range s.files() {
				r.Lines[journal.NodeOf(f.Name)] = int64(bytes.Count(f.Data, []byte("\n")))
			}
		}
		records = append(records, r)
	}
	reach := func(moment powerMoment) {
		if c.writeAt == moment {
			write := s.recordWrite(3, "node1", func() { s.serve(1) })
			write.N = 1
			records = append(records, write)
		}
		if c.breachAt == moment {
			s.forgetTerm()
		}
	}

	reach(inEarlierStep)
	add(journal.Record{Kind: journal.StepBegan, Step: journal.PowerLossStep}, true)
	reach(beforeCut)
	add(journal.Record{Kind: journal.PowerLost, Disks: []model.StressDisk{c.disk}}, c.countsLines)
	reach(afterCut)
	if slices.Contains([]powerMoment{c.writeAt, c.breachAt}, inLaterStep) {
		add(journal.Record{Kind: journal.StepBegan, Step: "steady"}, true)
		reach(inLaterStep)
	}

	end := journal.Record{Kind: journal.Ended, Outcome: c.outcome}
	if c.outcome == model.StressLost {
		end.Nodes, end.Writes, end.Summary = []string{"node2"}, []int{1}, "1 acknowledged write was lost."
	}
	add(end, false)
	return s, records
}

// forgetTerm has node 3 campaign in a term below one in which it has voted.
func (s *script) forgetTerm() {
	for _, line := range []string{
		"2=3 ask term=4 last=3/1", "3 starting node: term=0 last_index=3 voters=[1,2,3]", "3-1 ask term=2 last=3/1",
	} {
		s.perform(line)
	}
}
