package lab_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"testing"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/internal/dev/ordinary"
	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/internal/dev/simapp"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
)

// omittedKeys are the numbers of the messages and of the progress that rules compare.
var omittedKeys = []stage.Key{stage.Term, stage.PrevLogIndex, stage.PrevLogTerm, stage.Entries, stage.Commit, stage.Match,
	stage.LastLogIndex, stage.LastLogTerm}

// A number that only some lines have must not be compared where it is missing. Without it, no further correct code is blamed.
func TestUnknownValuesAccuseNobody(t *testing.T) {
	sweep.OnlyFull(t)
	forSeeds(t, "bug", seedRange{quick: 1, full: 6, nightly: 60}.list(), func(t *testing.T, seed uint64) {
		rng := rand.New(rand.NewPCG(seed, 2))
		bug := pickOne(rng, paperraft.Bugs())
		truth, logs := ordinary.DrawLateBug(bug, seed).Run()
		before := ordinary.FindOtherBlame(reportOnLogs(t, logs).Answer, bug)

		for _, key := range omittedKeys {
			from := pickOne(rng, []*stage.Stage{stage.Sending, stage.Received})
			if key == stage.Match {
				from = stage.Progress
			}

			t.Run(fmt.Sprint(key, " of ", from.Text), func(t *testing.T) {
				a := reportOnLogs(t, omitKey(logs, from, key)).Answer
				if blame := ordinary.FindOtherBlame(a, bug); blame != "" && before == "" {
					t.Errorf("%s: %s\n%s %s\n%s", bug.Rule, blame, a.Headline, a.Because, truth.Story)
				}
			})
		}
	})
}

// omitKey returns a copy of logs in which one statement lacks a key.
func omitKey(logs simapp.Logs, from *stage.Stage, key stage.Key) (rest simapp.Logs) {
	for _, log := range logs {
		changed := simapp.Log{Node: log.Node}
		for _, l := range log.Lines {
			if l.Stage == from {
				l = new(*l)
				l.Fields = maps.Clone(l.Fields)
				delete(l.Fields, key)
			}
			changed.Lines = append(changed.Lines, l)
		}
		rest = append(rest, changed)
	}
	return rest
}
