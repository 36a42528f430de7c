package lab_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
	"github.com/raftdiag/raftdiag/model"
)

// In each case, the write with entry 3 is lost. The lines follow that write, in the notation of testdata/audit.txt.
func TestLostWriteHistory(t *testing.T) {
	const (
		restart  = "2 starting node: term=1 last_index=3 voters=[1,2,3]"
		snapshot = "1>2 type=InstallSnapshot term=1 last_included_index=4 last_included_term=1"
		stale    = "1>2 type=InstallSnapshot term=1 last_included_index=3 last_included_term=1"
	)
	replay := []string{"2 applied: index=1", "2 applied: index=2", "2 applied: index=3"}
	batches := []string{restart, "without 2", "serve 12", "1=2 append term=1 prev=3/1 entries=12 commit=15",
		"2 applied: index=6", "2 applied: index=9", "2 applied: index=12", "2 applied: index=15"}
	onNode2 := journal.Record{Nodes: []string{"node2"}, Lacking: "node2"}
	foundEarlier := func(nodes ...string) journal.Record {
		return journal.Record{Nodes: nodes, Summary: journal.FoundEarlier}
	}

	for name, c := range map[string]struct {
		lines []string
		loss  journal.Record
		want  []string
	}{
		"restart":                 {[]string{restart}, onNode2, []string{"state-not-restored"}},
		"replay":                  {slices.Concat([]string{restart}, replay), onNode2, nil},
		"replay before the start": {append(replay, restart), onNode2, nil},
		"snapshot":                {[]string{"without 2", "serve 1", snapshot, "2 applied: index=5"}, onNode2, []string{"snapshot-not-loaded"}},
		"replay in batches":       {batches, onNode2, nil},
		"outdated snapshot":       {[]string{stale}, onNode2, nil},
		"never found":             {[]string{restart}, journal.Record{Nodes: []string{"node2"}}, nil},
		"found earlier":           {[]string{restart}, foundEarlier("node2"), []string{"state-not-restored"}},
		"lost on another too":     {[]string{restart}, foundEarlier("node2", "node3"), nil},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScript().serve(2)
			write := journal.Record{Kind: journal.Wrote, N: 3, OK: true, Nodes: []string{"node1"}, Since: s.clock()}
			write.Time = s.serve(1).clock()
			for _, line := range c.lines {
				s.perform(line)
			}
			s.serve(2)

			c.loss.Kind, c.loss.Time, c.loss.Outcome, c.loss.Writes = journal.Ended, s.clock(), model.StressLost, []int{3}
			r := analyze(t, strings.ReplaceAll(name, " ", "-"), append(s.files(), formatJournal(t, write, c.loss)))
			if got := listBreaches(r); !slices.Equal(got, c.want) || !r.Answer.Unsafe {
				t.Errorf("got %v, want %v:\n%s", got, c.want, render(t, r, "screen"))
			}
		})
	}
}

// All nodes keep their logs and forget their term, so the entries of term 2 follow those of term 3, and replace none.
func TestReusedTermLosesNoWrite(t *testing.T) {
	s := newScript()
	for _, line := range []string{
		"2=3 ask term=3 last=0/0", "2 proposed: index=3 term=3", "2=3 append term=3 prev=0/0 entries=3 commit=0",
		"2 committed: commit=3", "2 proposal done: index=3",
		"23 starting node: term=1 last_index=3 voters=[1,2,3]",
		"3=2 ask term=2 last=3/3", "3 proposed: index=4 term=2", "3=2 append term=2 prev=3/3 entries=1 commit=3",
		"3 committed: commit=4", "3 proposal done: index=4",
	} {
		s.perform(line)
	}

	end := journal.Record{Kind: journal.Ended, Time: s.clock(), Outcome: model.StressBreach}
	r := analyze(t, "reused-term", append(s.files(), formatJournal(t, end)))
	if got := listBreaches(r); !slices.Equal(got, []string{"term-forgotten"}) {
		t.Errorf("got %v:\n%s", got, render(t, r, "screen"))
	}
}

// formatJournal returns the journal of a run on three nodes that has the given records.
func formatJournal(t *testing.T, records ...journal.Record) simlog.File {
	nodes, start := []string{"node1", "node2", "node3"}, new(script).clock()
	file := simlog.File{Name: journal.FileName}
	for _, r := range slices.Concat([]journal.Record{
		{Schema: "raftdiag/stress/v1", Time: start, Kind: journal.Began, Nodes: nodes},
		{Time: start, Kind: journal.StepBegan, Step: "steady"},
		{Time: start, Kind: journal.Started, Nodes: nodes},
	}, records) {
		line, err := json.Marshal(r)
		if err != nil {
			t.Fatal(err)
		}
		file.Data = append(append(file.Data, line...), '\n')
	}
	return file
}
