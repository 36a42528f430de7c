package lab_test

import (
	"fmt"
	"testing"

	"github.com/raftdiag/raftdiag/internal/dev/corpus"
	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
)

func analyzePaper(t *testing.T, seed uint64) (*paperraft.Run, *model.Report) {
	run := paperraft.Simulate(paperraft.Draw(seed))
	return run, analyze(t, fmt.Sprint("paper-", seed), run.Logs())
}

// Each of these seeds once had a false answer.
func TestGeneratedPaperRegressions(t *testing.T) {
	sweep.OnlyFull(t)
	for seed, story := range map[uint64]string{
		109:  "ignored accepts of a follower that is several appends behind",
		121:  "empty appends at a rising index to a voter that is down",
		173:  "replies without an index that stop, long after others were lost",
		1211: "lost appends, and a new leader in every election timeout",
		1378: "ignored accepts for a while, with the match index logged on change",
		2436: "lost entries to one follower, which rejects the appends that follow them",
		2478: "equal responses after some were lost",

		700026: "a healthy cluster whose first entry has index 0",
		700212: "killed followers, and a leader that sends nothing",
		700774: "no node sends anything, and roles are not logged",
		800384: "a new leader whose followers reject the entries before the stuck one",
		800447: "lost replies, long after some empty appends got none",
		800666: "an entry that is sent late because earlier ones are sent again",
		800923: "a leader that steps down without a line, just after a proposal",
	} {
		run, r := analyzePaper(t, seed)
		truth := run.Truth()
		if g := truth.Grade(r); g.False != nil || truth.Points != nil && !g.IsRight {
			t.Errorf("seed %d, %s: got %q: %+v", seed, story, r.Answer.Headline, g)
		}
	}
}

func testGeneratedPaper(t *testing.T, analyzeSeed func(*testing.T, uint64) (*paperraft.Run, *model.Report)) {
	var stuck, right, wrong, otherUndecided int
	for seed := *firstSeed; seed < *firstSeed+countRuns(); seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			run, r := analyzeSeed(t, seed)
			truth := run.Truth()
			g := truth.Grade(r)
			if len(r.Groups) > 0 {
				g.False = append(g.False, corpus.CheckRows(r.Answer, &r.Groups[0])...)
			}

			description := fmt.Sprintf("-seed %d -runs 1: %v; want %v, got %s %v: %s",
				seed, run.Config, truth, r.Answer.State, g.Named, r.Answer.Headline)
			isStuck := truth.Points != nil
			if isStuck {
				stuck++
			}

			switch {
			case g.False != nil:
				wrong++
				t.Errorf("false %q: %s", g.False, description)
			case !g.IsRight:
				t.Logf("undecided: %s", description)
				if !isStuck {
					otherUndecided++
				}
			case isStuck:
				right++
			}
		})
	}

	t.Logf("%d runs, %d with a false statement; %d stuck, %d of those right; %d of the others undecided",
		countRuns(), wrong, stuck, right, otherUndecided)
	if 100*right < 95*stuck {
		t.Error("fewer than 95 % of the stuck runs are right")
	}
}
