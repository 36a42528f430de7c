package stress

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
)

// confirmations is how often the shortest list is run again.
const confirmations = 3

// A shrinker runs shorter lists of steps. The folder of the run always has the shortest failure so far.
type shrinker struct {
	*Options
	best summary
}

// shrink follows a failure. It takes o.ShrinkTime at most, and keeps the shortest failure so far if ctx ends.
func (o *Options) shrink(ctx context.Context, first summary) error {
	s := &shrinker{o, first}
	result := model.StressShrink{From: countSteps(first.steps)}
	fmt.Fprintf(o.Progress, "Shrinking %s, for up to %s\n", phrase.CountOf(result.From, "step"), phrase.Duration(o.ShrinkTime))

	timed, cancel := context.WithTimeout(ctx, o.ShrinkTime)
	defer cancel()

	err := shorten(first.steps, func(steps []Step) ([]Step, error) { return s.search(timed, steps) })
	result.To, result.IsCutShort = countSteps(s.best.steps), err != nil
	s.warn(ctx, err)

	for result.Runs < confirmations && timed.Err() == nil {
		isAlike, err := s.try(timed, s.best.steps, false)
		if s.warn(ctx, err); err != nil {
			break
		}
		result.Runs++
		if isAlike {
			result.Failures++
		}
	}

	return explainStorage(journal.Append(o.Dir, journal.Record{Kind: journal.Shrunk, Shrink: &result}))
}

// warn reports the error of a further run, which must not hide the failure that was found.
func (s *shrinker) warn(ctx context.Context, err error) {
	if err != nil && ctx.Err() == nil && !errors.Is(err, context.DeadlineExceeded) {
		fmt.Fprintln(s.Errors, "raftdiag: warning: --shrink:", err)
	}
}

// search tries a list in the time that the confirmations leave. It returns the steps up to its failure, or nil if that is not alike.
func (s *shrinker) search(ctx context.Context, steps []Step) ([]Step, error) {
	deadline, _ := ctx.Deadline()
	reserve := min((confirmations+1)*s.best.took, s.ShrinkTime/2)
	ctx, cancel := context.WithDeadline(ctx, deadline.Add(-reserve))
	defer cancel()

	if isAlike, err := s.try(ctx, steps, true); !isAlike {
		return nil, err
	}
	return s.best.steps, nil
}

// try reports whether some steps fail like the best run. If so, and replaces is set, that run becomes the best.
func (s *shrinker) try(ctx context.Context, steps []Step, replaces bool) (isAlike bool, err error) {
	// A partition that is impossible this time only keeps the list from failing.
	trial := *s.Options
	trial.Steps, trial.Progress, trial.Errors = chosen(byDraw, withStart(steps)), io.Discard, io.Discard

	// In the same folder, the files can be renamed.
	if trial.Dir, err = abort.Track(func() (string, error) { return os.MkdirTemp(s.Dir, ".shrink-") }); err != nil {
		return false, explainStorage(err)
	}
	defer abort.RemoveAll(trial.Dir)

	result, err := trial.runAnywhere(ctx)
	defer func() { removeData(result) }()
	if err != nil {
		return false, err
	}

	isAlike = result.outcome == s.best.outcome && result.rule == s.best.rule
	status, remark := "FAIL", ""
	switch {
	case result.outcome == model.StressPassed:
		status = "ok"
	case !isAlike:
		remark = " (in another way: " + strings.TrimSpace(string(result.outcome)+" "+result.rule) + ")"
	}
	fmt.Fprintf(s.Progress, "%-4s  %5.1f s  %s%s\n", status, result.took.Seconds(), abridgeSteps(steps), remark)

	if !isAlike || !replaces {
		return isAlike, nil
	}
	s.best, result = result, s.best
	return true, explainStorage(s.adopt(trial.Dir))
}

// adopt replaces the files of the run with those in dir.
func (s *shrinker) adopt(dir string) error {
	return abort.Delay(func() error {
		entries, err := os.ReadDir(dir)
		if err == nil {
			err = s.removeFiles()
		}
		for _, e := range entries {
			if err == nil {
				err = os.Rename(filepath.Join(dir, e.Name()), filepath.Join(s.Dir, e.Name()))
			}
		}
		return err
	})
}

func removeData(s summary) {
	if s.data != nil {
		_ = os.RemoveAll(s.data.Path) // a leftover does no harm
	}
}

// removeFiles removes what a run has written to its folder.
func (o *Options) removeFiles() error {
	err := os.RemoveAll(filepath.Join(o.Dir, journal.FileName))
	for _, name := range o.Procfile.Names {
		for _, path := range []string{journal.LogOf(o.Dir, name), journal.StacksOf(o.Dir, name), journal.TraceOf(o.Dir, name)} {
			err = errors.Join(err, os.RemoveAll(path))
		}
	}
	return err
}

// withoutPlainStart returns the steps that --steps would list.
func withoutPlainStart(steps []Step) []Step {
	if len(steps) > 1 && steps[0].Name == plainStart.Name {
		return steps[1:]
	}
	return steps
}

func countSteps(steps []Step) int { return len(withoutPlainStart(steps)) }

func joinSteps(steps []Step) string {
	var names []string
	for _, s := range withoutPlainStart(steps) {
		names = append(names, s.Name)
	}
	return strings.Join(names, ",")
}

// abridgeSteps keeps a list within one row.
func abridgeSteps(steps []Step) string {
	const most = 3
	if countSteps(steps) <= most+1 {
		return joinSteps(steps)
	}
	return fmt.Sprintf("%d steps, then %s", countSteps(steps)-most, joinSteps(steps[len(steps)-most:]))
}

// shorten leaves out steps before the last, until none can go. try returns a list up to the step at which it has failed, or nil.
//
// A list that passes takes all its time. So the short ends of the list come first, and then ever smaller parts are left out.
func shorten(steps []Step, try func([]Step) ([]Step, error)) (err error) {
	steps = withoutPlainStart(steps)
	wasTried := map[string]bool{}
	attempt := func(candidate []Step) (hasFailed bool) {
		if err != nil || wasTried[joinSteps(candidate)] {
			return false
		}
		wasTried[joinSteps(candidate)] = true

		var failed []Step
		if failed, err = try(candidate); failed != nil {
			steps = withoutPlainStart(failed)
		}
		return failed != nil
	}

	for length := 1; length < len(steps); length *= 2 {
		if attempt(steps[len(steps)-length:]) {
			break
		}
	}

	for size := len(steps) / 2; size > 0; {
		before := len(steps)
		for from := 0; from < len(steps)-1; {
			if !attempt(slices.Concat(steps[:from], steps[min(from+size, len(steps)-1):])) {
				from += size
			}
		}

		// Without one step, another may have become needless.
		if size > 1 || len(steps) == before {
			size /= 2
		}
	}
	return err
}
