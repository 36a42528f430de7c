package traced

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// mostListed is how many deviations a report has, apart from violations.
const mostListed = 10

// A Result is what the rules have found in the trace of a group.
type Result struct {
	model.Replay
	Violations []model.Violation

	// Stall is the incident that the first deviation causes. It is nil for damage and for a panic.
	Stall      *check.Result
	StallBasis model.Basis // that of its deviation

	// These are set for a failed test.
	Ending      Ending
	HasHeldLock bool // its stacks show a blocked goroutine that seems to hold a mutex
}

// Judge checks a group whose [Profile] has each step, and explains why its test failed. Outside a test the run is not known
// to have failed, so Judge explains only the ongoing episode stuck, which may be nil.
func Judge(lives []*timeline.Timeline, o check.Options, stuck *model.Episode) *Result {
	result := &Result{Replay: model.Replay{Deviations: []model.Deviation{}}}
	if f := o.Failure; f != nil && f.IsPanic {
		result.addPanic(f)
	}

	traces := splitRuns(lives, o.Test)
	for i, t := range slices.Backward(traces) {
		r := newRun(t, o)
		switch isLast := i == len(traces)-1; {
		case isLast && o.Test == model.TestFailed:
			result.addFailure(r)
		case isLast && stuck != nil:
			result.add(r, r.explainEpisode(stuck))
		default:
			result.add(r, nil)
		}
	}
	return result
}

// addFailure judges the cluster with which a test failed.
func (result *Result) addFailure(r *run) {
	r.readEnd()
	result.Ending, result.Replay.Ending = r.ending(), r.describeEnding()
	result.add(r, r.explainFailure())

	// Without a cause, the trace may still clear Raft, or show where a write is stuck.
	if !result.IsExplained() {
		result.Agreed = uint64(max(r.findAgreed(generic.Deref(result.Replay.Ending).Pending), 0))
		if x := r.findStuckWrite(); x != nil {
			result.Stall, result.StallBasis = r.describeStall(x), x.Basis
		}
	}
	result.addStacks(r)
}

func (result *Result) addPanic(f *model.TestFailure) {
	message := strings.TrimSuffix(strings.TrimPrefix(f.Message, "panic: "), ".")
	result.Deviations = append(result.Deviations, model.Deviation{
		Rule:     rules.Panic.Name,
		Basis:    model.ObservedBasis,
		Parts:    []string{string(rules.PanicPart)},
		Nodes:    []string{},
		Count:    1,
		Must:     true,
		Explains: true,
		Location: f.Location,
		Proof:    []model.Quote{f.Shown},
		Summary:  "The process panicked: " + message + ".",
		NextStep: rules.Panic.NextStep(),
	})
}

// add takes the findings of one run, with those that explain its failure. Later runs come first.
func (result *Result) add(r *run, explaining []*suspect) {
	result.Untraced = r.untraced
	result.IsIncomplete = result.IsIncomplete || r.isIncomplete

	for _, x := range r.rank(explaining) {
		if x.violation == nil && len(result.Deviations) >= mostListed {
			continue
		}

		if x.violation != nil {
			result.Violations = append(result.Violations, *x.violation)
		}
		result.Deviations = append(result.Deviations, x.Deviation)
		if len(result.Deviations) == 1 {
			result.addHeadline(r, x)
		}
	}
}

// addHeadline adds the scene and the stall of the first deviation. Beside a failure that it does not explain, only a safety
// violation is the headline.
func (result *Result) addHeadline(r *run, x *suspect) {
	hasFailed := r.options.Test == model.TestFailed
	if !x.Explains && !x.Unsafe && (x.violation == nil || hasFailed) {
		return
	}

	result.Scene = r.drawScene(x.at)
	if x.stall != 0 {
		result.Stall, result.StallBasis = r.describeStall(x), x.Basis
	}
}
