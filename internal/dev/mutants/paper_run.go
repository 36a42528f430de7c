package main

import (
	"fmt"
	"io"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/dev/ordinary"
	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/internal/dev/simapp"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
)

// A run's directory has these.
const (
	truthFile = "truth.json"
	logsDir   = "logs"
)

// triesPerMutant is how many programs and schedules a mutant gets. Many do harm only in one dialect or scenario.
const triesPerMutant = 3

// A paperRun is the run of a mutant of the simulated Raft, as in its truthFile.
type paperRun struct {
	Mutant   string // its place and its change
	Function string
	Parts    []string
	Mutation paperraft.Mutation
	Seed     uint64 // of its ordinary.Stress
	*ordinary.StressTruth

	logs simapp.Logs
}

// measurePaper draws a sample of runs, and grades them.
func measurePaper(o options, out io.Writer) (err error) {
	dir := o.keep
	if dir == "" {
		if dir, err = abort.MkdirTemp("raftdiag-mutants-*"); err != nil {
			return err
		}
		defer abort.RemoveAll(dir)
	}
	if len(listRuns(dir)) > 0 {
		return fmt.Errorf("%s has runs already (hint: use -regrade, or another directory)", dir)
	}

	if err := drawRuns(o, dir, out); err != nil {
		return err
	}
	return gradeRuns(o, dir, out)
}

// drawRuns tries mutants in a random order until enough have done visible harm. It saves their runs in dir, and also those of
// mutants that are only unsafe.
func drawRuns(o options, dir string, out io.Writer) error {
	_, all, err := readPaper(paperDir)
	if err != nil {
		return err
	}

	var tried, visible, runaways int
	rng := rand.New(rand.NewPCG(o.seed, 0))
	for _, i := range rng.Perm(len(all)) {
		if o.sample > 0 && visible == o.sample {
			break
		}

		tried++
		r, isRunaway := findHarm(all[i], rng)
		if isRunaway {
			runaways++
		}
		if r == nil {
			continue
		}

		if r.IsVisible {
			visible++
		}
		if err := r.save(filepath.Join(dir, fmt.Sprintf("%s-%d", r.Function, r.Mutation.Number))); err != nil {
			return err
		}
	}

	fmt.Fprintf(out, "%d of %d mutants, seed %d: %d do visible harm, %d run without end\n\n", tried, len(all), o.seed, visible, runaways)
	if visible < o.sample {
		return fmt.Errorf("fewer than %d mutants do visible harm", o.sample)
	}
	return nil
}

// findHarm returns the first run of a mutant with visible harm, or else an unsafe one, or nil.
func findHarm(m *mutant, rng *rand.Rand) (found *paperRun, isRunaway bool) {
	for range triesPerMutant {
		seed := uint64(rng.Uint32())
		s := ordinary.DrawServer(seed)
		s.Mutate(m.number)

		truth, logs := s.Run()
		if truth == nil {
			return nil, true
		}
		if !truth.IsVisible && !truth.IsUnsafe() {
			continue
		}

		// Harm that the schedule does anyway is not the mutant's.
		if control, _ := ordinary.DrawServer(seed).Run(); !control.IsHealthy() {
			continue
		}

		found = &paperRun{m.String(), m.function, m.parts, s.Config.Mutation, seed, truth, logs}
		if truth.IsVisible {
			break
		}
	}
	return found, false
}

func (r *paperRun) save(dir string) error {
	if err := os.MkdirAll(filepath.Join(dir, logsDir), 0o777); err != nil {
		return err
	}
	for _, f := range r.logs.Write(simlog.Plain()) {
		if err := os.WriteFile(filepath.Join(dir, logsDir, f.Name), f.Data, 0o666); err != nil {
			return err
		}
	}
	return writeJSON(filepath.Join(dir, truthFile), r)
}

// listRuns returns the names of the runs that are saved in dir.
func listRuns(dir string) (names []string) {
	truths, _ := fs.Glob(os.DirFS(dir), "*/"+truthFile) // the pattern is valid
	for _, truth := range truths {
		names = append(names, filepath.Dir(truth))
	}
	return names
}
