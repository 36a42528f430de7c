package lab_test

import (
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/internal/dev/ordinary"
	"github.com/raftdiag/raftdiag/internal/dev/simapp"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
)

// forBacklogs tests correct runs whose partitions and pauses heal with a backlog, with and without their start lines.
func forBacklogs(t *testing.T, test func(*testing.T, *ordinary.StressTruth, simapp.Logs)) {
	seeds := seedRange{quick: 1, full: 30, nightly: 200}.list()
	for _, name := range []string{"starts", "no-starts"} {
		forSeeds(t, name, seeds, func(t *testing.T, seed uint64) {
			truth, logs := ordinary.DrawBacklogs(seed).Run()
			if truth.IsUnsafe() || truth.Harm.WritesFail || truth.Harm.Stalled != nil {
				t.Fatalf("the simulated Raft does not recover: %v\n%s", truth.Harm, truth.Story)
			}

			isOmitted := func(l *simapp.Line) bool { return name == "no-starts" && l.Stage == stage.Starting }
			for i := range logs {
				logs[i].Lines = slices.DeleteFunc(logs[i].Lines, isOmitted)
			}
			test(t, truth, logs)
		})
	}
}

func TestBacklogsAreOneRun(t *testing.T) {
	sweep.OnlyFull(t)
	forBacklogs(t, func(t *testing.T, truth *ordinary.StressTruth, logs simapp.Logs) {
		// A run needs most of the nodes, which would hide a mistake about one.
		for _, f := range logs.Write(simlog.Plain()) {
			if got := countClusterRuns(t, f); got != 1 {
				t.Errorf("%s has %d runs\n%s", f.Name, got, truth.Story)
			}
		}
	})
}

func countClusterRuns(t *testing.T, files ...simlog.File) int {
	dir := writeLogs(t, t.Name()+"-"+files[0].Name, files)
	logs, err := diagnose.Open(t.Context(), []string{dir}, diagnose.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer logs.Close()
	return len(logs.Timelines.Build(""))
}

// A follower gets appends up to index 30. Then it gets an election of the same term, and appends that rise from a lower index.
func TestBacklogOrNewRun(t *testing.T) {
	for _, c := range []struct {
		name          string
		first, second int // the index at which each series of appends begins
		starts        int // how many of the series follow a start line, which shows no state
		want          int
	}{
		{"the log begins again", 0, 0, 0, 2},
		{"it does so after the leader's empty entry", 0, 1, 0, 2},
		{"after the bootstrap of more members", 3, 5, 0, 2},
		{"after the same initial snapshot", 10, 10, 0, 2},
		{"after another start", 0, 0, 2, 2},
		{"a backlog begins within the log", 0, 3, 0, 1},
		{"also in one with bootstrap entries", 3, 12, 0, 1},
		{"also after a restart", 0, 3, 2, 1},
		{"a node that logs its starts has not started again", 0, 0, 1, 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := &script{}
			for series, from := range []int{c.first, c.second} {
				if series < c.starts {
					s.log(2, "starting node", "voters=[1,2,3]")
				}
				s.log(2, "received message", "peer=1 type=RequestVote term=2 last_log_index=%d", from)
				for index := from; index <= 30; index++ {
					s.log(2, "received message", "peer=1 type=AppendEntries term=2 prev_log_index=%d entries=1 commit=%[1]d", index)
				}
			}

			if got := countClusterRuns(t, s.files()...); got != c.want {
				t.Errorf("got %d runs, want %d", got, c.want)
			}
		})
	}
}
