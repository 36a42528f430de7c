package diagnose

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/base/text/shell"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
)

// The meaning of a program's own words is a guess, and the answer says so. If the guess fails a test that no fault of the cluster can
// fail, the findings rest on misread lines, and are withdrawn.

// A guess is what the guesser has read in all logs.
type guess struct {
	parser.RecordStats // the sums
	sources            []string
	exact              int64 // events that are no guess
	contradiction      string
	unreadLog          string // one whose lines look like messages, of which none was read
}

// findGuess returns nil unless the answer rests on guessed lines. A few beside exact ones matter only if they are messages or writes.
func (l *Logs) findGuess() *guess {
	g := &guess{}
	for _, in := range l.Inputs {
		stats, v := l.Records(in.Source), l.Verification(in.Source)
		if l.IsLeftOut(in.Source) || v.IsMapped {
			continue
		}

		if v.IsOfProgram || stats.Guessed > 0 || stats.Unread.Lines > 0 {
			g.sources = append(g.sources, in.Source)
		}
		g.Guessed, g.GuessedWrites = g.Guessed+stats.Guessed, g.GuessedWrites+stats.GuessedWrites
		g.GuessedLines += cmp.Or(stats.GuessedLines, stats.Guessed) // the scan of an older release has only the events
		g.exact += in.Events - stats.Guessed

		// Each node runs the same code, so such lines are the stages of the other nodes' messages.
		const regularLines = 10
		if stats.Unread.Lines >= regularLines && in.Events == 0 {
			g.unreadLog = in.Source
		}
		if v.IsContradicted {
			g.contradiction = v.Problem
		}
	}

	if g.GuessedWrites == 0 && g.Guessed <= g.exact {
		return nil
	}
	return g
}

// findProblem returns the test that the guess fails, as a clause, or the empty string.
func (g *guess) findProblem(r *model.Report) string {
	switch {
	case g.unreadLog != "":
		return fmt.Sprintf("no line of %s was read, although many look like Raft messages", g.unreadLog)
	case g.contradiction != "":
		return g.contradiction
	case len(r.Groups) == 1 && hasSpareNode(r.Groups[0].Nodes, len(g.sources)):
		return fmt.Sprintf("%d logs give %d nodes, so some number or name is probably taken for a node", len(g.sources), len(g.sources)+1)
	}
	return ""
}

// hasSpareNode reports whether there is one node more than an odd number of logs. Clusters seldom have four or six.
func hasSpareNode(nodes []model.NodeState, logs int) bool {
	const smallestCluster = 3
	return logs >= smallestCluster && logs%2 == 1 && len(nodes) == logs+1
}

// withdrawBadGuess replaces the groups of a report by undecided ones if its guess has a problem.
func (l *Logs) withdrawBadGuess(r *model.Report) {
	g := l.findGuess()
	if g == nil || r.Verdict == nil || slices.ContainsFunc(r.Groups, isStatedFault) {
		return
	}
	problem := g.findProblem(r)
	if problem == "" {
		return
	}

	l.withdraw(r, "the guessed reading of these logs fails its check: "+problem,
		"say what the lines mean in a mapping (raftdiag formats learn --mapping LOG...)", problem)
}

// withdraw replaces the groups of a report by undecided ones. badGuess is empty unless a guess is the reason.
func (l *Logs) withdraw(r *model.Report, summary, ask, badGuess string) {
	for i, was := range r.Groups {
		r.Groups[i] = hypotheses.Unjudged(summary, ask)
		r.Groups[i].Group, r.Groups[i].TestRun, r.Groups[i].BadGuess = was.Group, was.TestRun, badGuess
	}

	r.Harmless = r.Harmless[:0]
	hypotheses.SetVerdict(r)

	// What the clients of a stress run have seen needs no reading of the logs.
	if run := l.stressRun(); run != nil {
		hypotheses.LeaveToJournal(r, run)
	}
}

// isStatedFault reports whether a line states what is wrong with a group, as a panic or a test's own check does. That is no guess.
func isStatedFault(g model.Group) bool {
	isStated := func(c model.Cause) bool { return c.Kind == model.StatedCause }
	return g.Server != nil && g.Server.Cause != nil && g.Server.Cause.Basis == model.ObservedBasis ||
		slices.ContainsFunc(g.Episodes, func(e model.Episode) bool { return slices.ContainsFunc(e.Causes, isStated) })
}

// askForMapping returns the step that continues from lines that were not understood.
func askForMapping(says string, sources []string) model.AnswerStep {
	files := shell.Files(sources...)
	return model.AnswerStep{Says: says, Run: []string{"raftdiag formats learn --mapping " + files + " > mapping.yaml",
		"raftdiag analyze --format-file mapping.yaml " + files}}
}

// quoteCrash returns the last crash of the first log that has one, which no guess is needed to see.
func (l *Logs) quoteCrash() []model.Quote {
	for _, in := range l.Inputs {
		if at := (model.Position{Source: in.Source, Line: l.LastCrash(in.Source)}); at.Line > 0 {
			return []model.Quote{{Source: at.Source, Line: at.Line, Text: l.Text(at), Says: "a crash"}}
		}
	}
	return []model.Quote{}
}

// quoteStopped returns the last lines of the regular kinds that stop before the logs end. They need no meaning to hint at a stall.
func (l *Logs) quoteStopped() []model.Quote {
	const mostQuotes = 3
	stops, quotes := l.StoppedKinds(context.Background()), []model.Quote{}
	for _, stop := range stops[:min(len(stops), mostQuotes)] {
		quotes = append(quotes, model.Quote{Source: stop.Last.Source, Line: stop.Last.Line, Text: l.Text(stop.Last),
			Says: fmt.Sprintf("the last of %s, %s before the logs end", phrase.CountOf(int(stop.Lines), "such line"), phrase.Duration(stop.Before))})
	}
	return quotes
}

// explainNothingRead gives a report without a verdict the kinds of line that stopped, unless the logs are of a known program.
func (l *Logs) explainNothingRead(r *model.Report) {
	if r.Verdict != nil || slices.ContainsFunc(r.Inputs, func(in model.Input) bool { return in.WithoutRaft != nil }) {
		return
	}

	var sources []string
	for _, in := range l.Inputs {
		sources = append(sources, in.Source)
	}
	if quotes := l.quoteStopped(); len(quotes) > 0 {
		r.Stopped = &model.StoppedLines{Lines: quotes, Run: askForMapping("", sources).Run}
	}
}
