package lab_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/internal/dev/ordinary"
	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/internal/dev/simapp"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
)

// Without the head of a log, one node's log or one kind of line, no new alarm or broken invariant appears, and no correct code is
// blamed. A stall may then look idle, but is never said to commit writes.
func TestFewerLinesFewerClaims(t *testing.T) {
	sweep.OnlyFull(t)
	seeds := seedRange{quick: 1, full: 12, nightly: 60}.list()

	for _, s := range ordinary.Simulators() {
		forSeeds(t, s.Name, seeds, func(t *testing.T, seed uint64) {
			// The whole logs lack nothing, so that only one thing is missing afterwards.
			c := ordinary.Draw(seed)
			c.EarlierRuns, c.Sampler, c.Hidden = 0, ordinary.Sampler{}, nil
			run, err := s.Run(t.Context(), c)
			if err != nil {
				t.Fatal(err)
			}

			w := wholeRun{logs: run.Logs()[0], isStalled: run.Truth.IsStalled, isCommitting: run.Truth.IsServing}
			w.story = fmt.Sprintf("%v\n%s", c, run.Program)
			if !c.HasFault() { // a fault may stand for a bug in any part
				w.findBlame = ordinary.FindBlame
			}
			w.check(t, seed)
		})
	}

	forSeeds(t, "restarts", seeds, func(t *testing.T, seed uint64) {
		runStress(ordinary.DrawStress(seed), ordinary.FindBlame).check(t, seed)
	})

	forSeeds(t, "unsafe", seeds, func(t *testing.T, seed uint64) { drawUnsafeRun(seed).check(t, seed) })

	forSeeds(t, "bug", seeds, func(t *testing.T, seed uint64) {
		bug := pickOne(rand.New(rand.NewPCG(seed, 1)), paperraft.Bugs())
		w := runStress(ordinary.DrawLateBug(bug, seed), func(a *model.Answer) string { return ordinary.FindOtherBlame(a, bug) })
		w.story = fmt.Sprintf("%s; %s", bug.Rule, w.story)
		w.check(t, seed)
	})
}

// A wholeRun is a run with all its lines.
type wholeRun struct {
	logs                    simapp.Logs
	story                   string
	isStalled, isCommitting bool // at the end

	findBlame func(*model.Answer) string // of correct code; nil if none is known to be correct
}

func runStress(s *ordinary.Stress, findBlame func(*model.Answer) string) *wholeRun {
	truth, logs := s.Run()
	h := truth.Harm
	return &wholeRun{logs: logs, story: truth.Story, isStalled: h.WritesFail && !h.IsCommitting, isCommitting: h.IsCommitting, findBlame: findBlame}
}

func (w *wholeRun) check(t *testing.T, seed uint64) {
	whole := reportOnLogs(t, w.logs)
	for _, r := range drawReductions(rand.New(rand.NewPCG(seed, 0)), w.logs) {
		t.Run(r.name, func(t *testing.T) {
			fewer := reportOnLogs(t, r.apply(w.logs))
			if claim := w.findNewClaim(whole, fewer, r); claim != "" {
				a, b := whole.Answer, fewer.Answer
				t.Errorf("%s\nwhole: %s: %s\nfewer: %s: %s %s\n%s", claim, a.State, a.Headline, b.State, b.Headline, b.Because, w.story)
			}
		})
	}
}

// saysCommits matches the statement that writes commit now. A count of those that have succeeded is none.
var saysCommits = regexp.MustCompile(`(Writes|Entries|(and|but) (writes|entries)) (still )?(commit|succeed)\b`)

// findNewClaim describes what the report on fewer lines must not claim, or returns "".
func (w *wholeRun) findNewClaim(whole, fewer *model.Report, r reduction) string {
	before, after := whole.Answer, fewer.Answer
	for _, name := range listViolations(fewer) {
		if !slices.Contains(listViolations(whole), name) {
			return "new broken invariant: " + name
		}
	}

	switch {
	case after.Unsafe && !before.Unsafe:
		return "new broken invariant: unsafe"
	case w.isStalled && saysCommits.MatchString(after.Headline+" "+after.Detail):
		return "a stall is said to commit writes"
	case w.isStalled && hasNewestSucceeded(fewer) && !hasNewestSucceeded(whole):
		return "the newest writes of a stall are said to succeed"
	case r.dropsMessages && !w.isCommitting:
		// A message type that never appears while the commit index stands still may be taken for the fault.
		return ""
	case rankAlarm(after) > rankAlarm(before):
		return "new alarm"
	case w.findBlame != nil && w.findBlame(after) != "" && w.findBlame(after) != w.findBlame(before):
		return "new blame: " + w.findBlame(after)
	}
	return ""
}

func hasNewestSucceeded(r *model.Report) bool {
	return slices.ContainsFunc(r.Groups, func(g model.Group) bool {
		return g.Accounts != nil && g.Accounts.Writes.Newest == model.WriteSucceeded
	})
}

// rankAlarm returns 2 if the cluster is said to be down or unsafe, 1 for any other alarm, and otherwise 0.
func rankAlarm(a *model.Answer) int {
	switch {
	case a.Unsafe, a.State == model.Down && a.Scope == model.ClusterScope:
		return 2
	case a.State == model.Down, a.State == model.Impaired:
		return 1
	}
	return 0
}

func listViolations(r *model.Report) (names []string) {
	for _, g := range r.Groups {
		for _, v := range g.Violations {
			names = append(names, v.Name)
		}
	}
	return append(names, paperraft.ListBreaches(r)...)
}

// A reduction removes lines.
type reduction struct {
	name          string
	drops         func(simapp.Log, *simapp.Line) bool
	dropsMessages bool // all of some type, at one end or at both
}

// removableStages lacks the starts and the memberships, which go only with the head of their log. Without its stop, a node would be
// a silent voter, which may raise an alarm.
var removableStages = []*stage.Stage{
	stage.Sending, stage.Received, stage.SendFailed, stage.Progress, stage.Committed, stage.Applied, stage.RoleChanged,
	stage.Proposing, stage.Proposed, stage.ProposalDone, stage.ProposalFailed,
}

// drawReductions returns one reduction of each kind that applies to logs.
func drawReductions(rng *rand.Rand, logs simapp.Logs) []reduction {
	type (
		log  = simapp.Log
		line = simapp.Line
	)

	one := pickOne(rng, logs)
	head := time.Duration(0.9 * rng.Float64() * float64(lengthOf(one)))
	isInHead := func(of log, l *line) bool { return l.Time.Sub(of.Lines[0].Time) < head }

	stages, types := listKindsOfLines(logs)
	s := pickOne(rng, stages)
	list := []reduction{
		{"no-heads", isInHead, false},
		{"no-" + strings.ReplaceAll(s.Text, " ", "-"), func(_ log, l *line) bool { return l.Stage == s }, s.IsMessage()},
	}
	if len(logs) == 1 || types == nil {
		return list
	}

	name := pickOne(rng, types)
	return append(list,
		reduction{fmt.Sprint("no-head-of-", one.Node), func(of log, l *line) bool { return of.Node == one.Node && isInHead(of, l) }, false},
		reduction{fmt.Sprint("no-log-of-", one.Node), func(of log, _ *line) bool { return of.Node == one.Node }, false},
		reduction{"no-" + name, func(_ log, l *line) bool { return l.Fields[stage.MessageType] == name }, true})
}

// listKindsOfLines returns the removable statements that logs have, and their types of messages.
func listKindsOfLines(logs simapp.Logs) (stages []*stage.Stage, types []string) {
	for _, log := range logs {
		for _, l := range log.Lines {
			if slices.Contains(removableStages, l.Stage) && !slices.Contains(stages, l.Stage) {
				stages = append(stages, l.Stage)
			}
			if name, ok := l.Fields[stage.MessageType].(string); ok && !slices.Contains(types, name) {
				types = append(types, name)
			}
		}
	}
	return stages, types
}

func (r reduction) apply(logs simapp.Logs) (rest simapp.Logs) {
	for _, log := range logs {
		lines := slices.DeleteFunc(slices.Clone(log.Lines), func(l *simapp.Line) bool { return r.drops(log, l) })
		if len(lines) > 0 {
			rest = append(rest, simapp.Log{Node: log.Node, Lines: lines})
		}
	}
	return rest
}

func pickOne[T any](rng *rand.Rand, items []T) T { return items[rng.IntN(len(items))] }
