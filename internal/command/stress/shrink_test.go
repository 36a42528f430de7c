//go:build unix

package stress

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
)

func drawSteps(t *testing.T, list string, seed uint64, skipped ...string) []Step {
	steps, err := ParseSteps(strings.Split(list, ","), false)
	if err != nil || !DrawSteps(steps, seed, skipped...) {
		t.Fatal(err)
	}
	return steps
}

// A seed in a bug report must give the same steps on any machine.
func TestSeedRepeatsSteps(t *testing.T) {
	if got := joinSteps(drawSteps(t, "steady,random:3", 3)); got != "steady,concurrent,stale-leader,bridge" {
		t.Errorf("got %s", got)
	}

	// These are the steps of 0.12.
	if got := joinSteps(drawSteps(t, "steady,random:3", 3, "power-loss")); got != "steady,deposed-leader,one-way,one-way" {
		t.Errorf("got %s without power-loss", got)
	}
}

// The cluster fails at the last of some steps, if they all run in their order.
func TestShorten(t *testing.T) {
	for seed := range uint64(200) {
		steps := drawSteps(t, "random:20", seed)
		needed := []Step{steps[1+seed%7], steps[8+seed%11], steps[20]}[seed%3:]

		fails := func(list []Step) []Step {
			rest := needed
			for i, s := range list {
				if s.Name == rest[0].Name {
					rest = rest[1:]
				}
				if len(rest) == 0 {
					return list[:i+1]
				}
			}
			return nil
		}

		best, tries := fails(steps), 0
		err := shorten(best, func(list []Step) ([]Step, error) {
			tries++
			failed := fails(list)
			if failed != nil {
				best = failed
			}
			return failed, nil
		})
		if err != nil || joinSteps(best) != joinSteps(needed) || tries > 30 {
			t.Errorf("seed %d: got %s in %d runs, want %s (error: %v)", seed, joinSteps(best), tries, joinSteps(needed), err)
		}
	}
}

func TestShrink(t *testing.T) {
	sweep.OnlyFull(t)
	temporary := t.TempDir()
	t.Setenv("TMPDIR", temporary)

	// The third start fails. Alone, all-restart passes.
	out := ""
	c := mockCase{node: `echo >>"$DATA/starts"; [ $(wc -l <"$DATA/starts") -lt 3 ] || exit 1; ` + mockNode,
		steps: "all-restart,steady,all-restart,steady", edit: func(o *Options) { o.ShrinkTime, out = time.Hour, o.Dir }}
	j, err := c.run(t.Context(), t, t.TempDir())
	if err != nil {
		t.Fatal(err)
	}

	want := model.StressShrink{From: 3, To: 2, Runs: confirmations, Failures: confirmations}
	if j.Run.Shrunk == nil || *j.Run.Shrunk != want || !slices.Equal(j.ListSteps(), []string{"all-restart:2"}) {
		t.Errorf("got %+v for %v", j.Run.Shrunk, j.ListSteps())
	}

	files, _ := os.ReadDir(out)
	kept, _ := filepath.Glob(filepath.Join(temporary, "raftdiag-data-*"))
	if len(files) != 4 || !slices.Equal(kept, []string{j.Run.Data.Path}) {
		t.Errorf("got the files %v and the data %v", files, kept)
	}
}

func TestShrinkKeepsFailureAtItsEnd(t *testing.T) {
	c := mockCase{node: "exit 1", edit: func(o *Options) { o.ShrinkTime = time.Nanosecond }}
	j, err := c.run(t.Context(), t, t.TempDir())
	if err != nil || j.Run.Outcome != model.StressExited || j.Run.Shrunk == nil || j.Run.Shrunk.Runs > 0 {
		t.Errorf("got %+v: %v", j.Run, err)
	}
}
