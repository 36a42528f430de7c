package logcheck

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/parser"
)

// A rule is one test of the logging.
type rule struct {
	name   string // fixed once released
	isHint bool

	// after lists earlier rules whose findings would also cause this one's. It is skipped if any of them has one.
	after []*rule

	// readsMessages is set if a misread message can cause a finding, which is then only a hint for guessed lines.
	readsMessages bool

	find func(*logs) []Finding
}

// rules are in the order in which an author should fix their findings.
var rules = []*rule{
	matchesNothing, shadowedRule, missingHole, wrongWriter, unknownPeer, impossibleValue,
	droppedFields, badValue, swappedEnds, peerIsSelf, foreignMessage, twoSpellings, votersWithoutSelf, loggedTwice, offByOne,
	endsDisagree,
	unusedPattern, unreadVariant, oddValue, timeUnit, unmappedStage,
	unreadLines, missingLog, indexTooHigh, oneEnd, missingKeys, unequalCounts, coarseTimes, noWrites, neverIdle,
}

// Read reads logs for [Collector.Check]. If ctx is cancelled, it returns the part read so far.
// The caller must close the result.
func (c *Collector) Read(ctx context.Context, paths []string, o diagnose.Options) (*diagnose.Logs, error) {
	o.Tap = c.tap
	logs, err := diagnose.Open(ctx, paths, o)
	if err != nil {
		return nil, err
	}

	c.mapping = logs.TryMapping(context.WithoutCancel(ctx)) // an interrupt only ends the reading of a pipe
	if c.Diagnoses {
		c.report, _ = logs.Report(o) // logs that cannot be diagnosed need their check all the more
	}
	return logs, nil
}

// Check applies the rules, once all events are collected. read must still be open.
func (c *Collector) Check(read *parser.Result) *Result {
	in := c.join(read)
	r := &Result{Groups: in.countGroups(), Nodes: in.countByNode(), Guessed: []string{}, Mistakes: []Finding{}, Hints: []Finding{},
		Implied: in.implied, Missing: in.findMissing(), Run: in.summariseRun(), WithoutStatements: in.listWithoutStatements()}

	var all tally
	for _, f := range in.feeds {
		all.join(f.lines)
	}
	r.Lines, r.Seconds = all.lines, time.Duration(all.last-all.first).Seconds()

	for _, s := range stage.All {
		if in.guessed[s] && in.lines[s] > 0 {
			r.Guessed = append(r.Guessed, s.Text)
		}
	}
	if in.areVotesGuessed {
		r.Guessed = append(r.Guessed, "votes")
	}

	in.applyRules(r)
	r.Hypotheses, r.Bugs = in.listHypotheses(r.Mistakes), in.listBugClasses()
	if facts := in.listFacts(); facts != nil {
		r.Untested = hypotheses.UntestedInvariants(facts)
	}
	if in.mapping != nil {
		r.Mapping = in.summariseMapping(in.mapping)
	}
	if in.mapping != nil && !in.isMapped() { // all else is about guessed lines
		r.Lines, r.Seconds, r.Nodes, r.Guessed, r.Missing = 0, 0, []Node{}, []string{}, nil
	}
	return r
}

func (in *logs) applyRules(r *Result) {
	hasFound := map[*rule]bool{}

	for _, u := range rules {
		isAboutGuess := hasFound[matchesNothing] && u != unusedPattern // the logs were read without the mapping
		if isAboutGuess || slices.ContainsFunc(u.after, func(earlier *rule) bool { return hasFound[earlier] }) {
			continue
		}

		for _, f := range u.find(in) {
			hasFound[u], f.Rule = true, u.name
			if in.isMapped() {
				rewordForMapping(u, &f)
			}
			if f.Evidence == nil {
				f.Evidence = []Quote{}
			}

			mayBeFault := f.isCorroborated || mayBeOfProgram(f) && in.showsFailure()
			if u.isHint || mayBeFault || u.readsMessages && in.restsOnGuess(f) {
				r.Hints = append(r.Hints, f)
			} else {
				r.Mistakes = append(r.Mistakes, f)
			}
		}
	}
}

// restsOnGuess reports whether messages were guessed, and a finding quotes anything but statements that were read exactly.
func (in *logs) restsOnGuess(f Finding) bool {
	isGuessed := func(q Quote) bool {
		return !slices.ContainsFunc(stage.All, func(s *stage.Stage) bool {
			return s.IsMessage() && !in.guessed[s] && strings.Contains(q.Text, s.Text)
		})
	}
	return (in.guessed[stage.Sending] || in.guessed[stage.Received]) && slices.ContainsFunc(f.Evidence, isGuessed)
}

// inFirstGroup makes a rule's function from one that examines a group. All groups run the same code, so one finding is enough.
func inFirstGroup(find func(*logs, *group) *Finding) func(*logs) []Finding {
	return func(in *logs) []Finding {
		for _, g := range in.groups {
			if f := find(in, g); f != nil {
				f.Group = g.name
				return []Finding{*f}
			}
		}
		return nil
	}
}

// countByNode adds up the statements of each node in all groups.
func (in *logs) countByNode() []Node {
	counts := map[string]map[string]int64{}
	for _, l := range in.lanes {
		name := "?"
		if l.node != 0 {
			name = in.name(l.node)
		}

		if counts[name] == nil {
			counts[name] = map[string]int64{}
		}
		for s, n := range l.statements {
			counts[name][s.Text] += n
		}
	}

	nodes := []Node{}
	for _, name := range slices.SortedFunc(maps.Keys(counts), compareNames) {
		nodes = append(nodes, Node{name, counts[name]})
	}
	return nodes
}
