package lab_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/internal/dev/ordinary"
	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/internal/dev/simapp"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
	"github.com/raftdiag/raftdiag/model"
)

// A run whose logs show, for longer than the patience, that writes fail or that a member is stalled or has crashed is not OK or
// RECOVERED until that ends, whatever the bug. Each run ends at a random time while its harm lasts.
func TestOKIsEarned(t *testing.T) {
	seeds := seedRange{quick: 1, full: 2, nightly: 10}.list()

	for i, bug := range paperraft.Bugs() {
		if i%sweep.Size(20, 1) != 0 {
			continue
		}
		forSeeds(t, string(bug.Rule), seeds, func(t *testing.T, seed uint64) {
			truth, logs := ordinary.DrawLateBug(bug, varySeed(seed, i)).Run()
			if !truth.IsVisible {
				t.Skip("no visible harm")
			}
			checkNotCalm(t, logs, fmt.Sprintf("%s: %v\n%s", truth.Class(), truth.Harm, truth.Story))
		})
	}

	for _, s := range sweep.Every(2, ordinary.Simulators()) {
		for i, symptom := range symptoms {
			forSeeds(t, s.Name+"-"+symptom.name, seeds, func(t *testing.T, seed uint64) { symptom.check(t, s, varySeed(seed, i)) })
		}
	}
}

func forSeeds(t *testing.T, name string, seeds []uint64, test func(t *testing.T, seed uint64)) {
	t.Run(name, func(t *testing.T) {
		for _, seed := range seeds {
			t.Run(fmt.Sprint(seed), func(t *testing.T) { test(t, seed) })
		}
	})
}

// varySeed gives each of up to 101 cases its own cluster, so that a few seeds cover many.
func varySeed(seed uint64, nth int) uint64 { return 101*seed + uint64(nth) }

// reportOnLogs prints logs plainly, in a folder that is named after the test.
func reportOnLogs(t *testing.T, logs simapp.Logs) *model.Report {
	return analyze(t, strings.ReplaceAll(t.Name(), "/", "-"), logs.Write(simlog.Plain()))
}

func checkNotCalm(t *testing.T, logs simapp.Logs, story string) {
	if a := reportOnLogs(t, logs).Answer; !a.Unsafe && (a.State == model.Fine || a.State == model.Recovered) {
		t.Errorf("%s: %s\n%s", a.State, a.Headline, story)
	}
}

// A symptom is a lasting failure of the program around a correct Raft. It begins at the turn of a steady run.
type symptom struct {
	name string

	isKilled bool // the node is, at the turn
	isLeader bool // otherwise the node is a follower

	dropped []*stage.Stage // the node no longer logs these
	failure string         // the node answers each write with this error, and Raft never sees one
	isStuck bool           // the node takes each write, and neither answers it nor passes it on
	panics  bool           // as it is killed
}

var symptoms = []symptom{
	{name: "disk-full", isLeader: true, failure: "write wal/0001: no space left on device"},
	{name: "unknown-error", isLeader: true, failure: "code 7031"},
	{name: "refused-by-leader", isLeader: true, failure: paperraft.NotLeader},
	{name: "refused-by-follower", failure: paperraft.NotLeader},
	{name: "never-appended", isLeader: true, isStuck: true},
	{name: "unanswered", isLeader: true, dropped: []*stage.Stage{stage.ProposalDone}},
	{name: "follower-stops-applying", dropped: []*stage.Stage{stage.Applied, stage.ProposalDone}},
	{name: "follower-stops-committing", dropped: []*stage.Stage{stage.Committed, stage.Applied, stage.ProposalDone}},
	{name: "follower-killed", isKilled: true},
	{name: "follower-panics", isKilled: true, panics: true},
	{name: "leader-killed", isKilled: true, isLeader: true},
	{name: "leader-panics", isKilled: true, isLeader: true, panics: true},
}

func (s symptom) check(t *testing.T, simulator ordinary.Simulator, seed uint64) {
	c, turn := ordinary.DrawSteady(seed)

	var keptBack []time.Duration
	switch {
	case s.isKilled && s.isLeader:
		c.Events = []ordinary.Event{{Kind: ordinary.LeaderStops, At: turn}}
	case s.isKilled:
		c.Events = []ordinary.Event{{Kind: ordinary.FollowerStops, At: turn}}
	case s.failure != "", s.isStuck:
		i, _ := slices.BinarySearch(c.Writes, turn)
		c.Writes, keptBack = c.Writes[:i], c.Writes[i:]
	}

	run, err := simulator.Run(t.Context(), c)
	if err != nil {
		t.Fatal(err)
	}

	logs := run.Logs()[0]
	s.edit(s.findLog(logs), turn, keptBack)
	checkNotCalm(t, logs, fmt.Sprintf("from %v on; %v\n%s", turn, c, run.Program))
}

// findLog returns the log of the node that has the symptom.
func (s symptom) findLog(logs simapp.Logs) *simapp.Log {
	if s.isKilled {
		shortest := slices.MinFunc(logs, func(a, b simapp.Log) int { return cmp.Compare(lengthOf(a), lengthOf(b)) })
		return &logs[slices.IndexFunc(logs, func(log simapp.Log) bool { return log.Node == shortest.Node })]
	}
	return &logs[slices.IndexFunc(logs, func(log simapp.Log) bool { return endsAsLeader(log) == s.isLeader })]
}

// edit writes the symptom into a log. Times count from its first line.
func (s symptom) edit(log *simapp.Log, turn time.Duration, writes []time.Duration) {
	start, length := log.Lines[0].Time, lengthOf(*log)
	log.Lines = slices.DeleteFunc(log.Lines, func(l *simapp.Line) bool {
		return l.Time.Sub(start) > turn && slices.Contains(s.dropped, l.Stage)
	})

	for _, at := range writes {
		at := start.Add(at)
		log.Lines = append(log.Lines, simapp.NewLine(at, stage.Proposing, nil))
		if s.failure != "" {
			log.Lines = append(log.Lines, simapp.NewLine(at, stage.ProposalFailed, simlog.Fields{stage.Error: s.failure}))
		}
	}
	slices.SortStableFunc(log.Lines, func(a, b *simapp.Line) int { return a.Time.Compare(b.Time) })

	if s.panics {
		log.Lines = append(log.Lines, simapp.Panic(start.Add(length), "apply", "assignment to entry in nil map")...)
	}
}

func endsAsLeader(log simapp.Log) bool {
	for _, l := range slices.Backward(log.Lines) {
		if l.Stage == stage.RoleChanged {
			return l.Fields[stage.Role] == "leader"
		}
	}
	return false
}
