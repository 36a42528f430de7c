package screen

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/input/testfail"
	"github.com/raftdiag/raftdiag/model"
)

// shortest is the least duration that is worth stating.
const shortest = 10 * time.Millisecond

// head returns the headline and the lines below it.
func (b *builder) head(s *Screen) (headline string, lines []string) {
	a := b.answer
	headline, cause, when := a.Headline, b.describeCause(s), b.describeTime()
	switch e := b.episode; {
	case a.State == model.Fine:
		when = b.describeExtent()
	case answer.HasRecoveryHeadline(a, b.group):
		headline, cause, when = Summary(a), "", b.describeLeader()
		if a.Certainty == model.Proven && a.Because != "" && len(a.PossibleCauses) == 0 {
			headline = strings.TrimSuffix(a.Headline, ".") + ": " + answer.Uncapitalize(a.Because, slices.Concat(a.Nodes, a.CauseNodes))
		}
	case s.IsOfRows && detailHasDuration(a, e):
		when = ""
	}

	lines = []string{cause, b.describePossibleCauses(), strings.TrimSpace(a.Detail + " " + when), b.describeTest(), b.describeUnsplit(),
		b.describeGroup()}
	return headline, slices.DeleteFunc(lines, func(line string) bool { return line == "" })
}

// detailHasDuration reports whether the answer's detail already states how long the commit index has been stuck. e may be nil.
func detailHasDuration(a *model.Answer, e *model.Episode) bool {
	hasStuckEntry := e != nil && e.IsOngoing() && e.Index != nil
	return hasStuckEntry && a.Detail != "" && !a.Unsafe
}

// describeCause labels the cause with its certainty. It is empty if the cause repeats the headline, or is only a
// guess beside an unknown state.
func (b *builder) describeCause(s *Screen) string {
	a := b.answer
	areVotersProvenDead := deref(a.Cause) == causes.DeadVoters && a.Certainty == model.Proven
	switch {
	case a.Because == "" || a.Because == a.Headline, isIdleGuess(a):
		return ""
	case areVotersProvenDead && b.namesCauseNodes(s):
		return ""
	}
	return causeLine(a)
}

// namesCauseNodes reports whether the headline, the rows or the table have the voters that are down.
func (b *builder) namesCauseNodes(s *Screen) bool {
	if !s.IsOfRows {
		return len(b.group.Members) > 1
	}
	return b.episode == nil || !b.episode.IsOngoing() || answer.FollowsEntry(b.episode) // without an entry, the rows only count them
}

// isIdleGuess reports whether an answer offers a single possible cause for a state that it does not know.
func isIdleGuess(a *model.Answer) bool {
	return LabelOf(a) == Unknown && a.Certainty == model.Possible && len(a.PossibleCauses) == 0
}

// describePossibleCauses lists what would explain an observation. A recovery has that in its headline.
func (b *builder) describePossibleCauses() string {
	if answer.HasRecoveryHeadline(b.answer, b.group) {
		return ""
	}
	return answer.SayPossibleCauses(b.answer)
}

func causeLine(a *model.Answer) string {
	label := "Likely cause: "
	switch {
	case a.Cause == nil && !isOfLoggedDeviation(a), len(a.PossibleCauses) > 0: // an observation
		return a.Because
	case a.Certainty == model.Proven && !isOfLoggedDeviation(a):
		label = "Cause: "
	case a.Certainty == model.Possible:
		label = "Possible cause: "
	}
	return label + answer.Uncapitalize(a.Because, slices.Concat(a.Nodes, a.CauseNodes))
}

// isOfLoggedDeviation reports whether a rule that is broken in logs is the likely cause. It need not have a name among the causes.
func isOfLoggedDeviation(a *model.Answer) bool {
	return len(a.Deviations) > 0 && a.Deviations[0].Certainty == model.Likely && a.Deviations[0].Summary == a.Because
}

// Summary is an answer's headline and its cause in one text, for alerts and CI annotations.
func Summary(a *model.Answer) string {
	text := a.Headline
	if a.Because != "" && a.Because != a.Headline && !isIdleGuess(a) {
		text += " " + causeLine(a)
	}
	return strings.TrimSpace(text + " " + answer.SayPossibleCauses(a))
}

// describeTime gives the start and the duration of the incident, if the logs show its start.
func (b *builder) describeTime() string {
	end, logs := b.To, b.Logs
	if last := b.group.TestRun.LastLine; last != "" { // the other inputs belong to other runs
		end, logs = phrase.ParseTime(&last), 1
	}

	from, to := phrase.ParseTime(b.answer.Since), phrase.ParseTime(b.answer.Until)
	switch {
	case from.IsZero(), b.answer.IsStartUnknown:
		return ""
	case to.Sub(from) >= shortest:
		return fmt.Sprintf("Lasted %s from %s.", phrase.Duration(to.Sub(from)), b.Clock(from))
	case !to.IsZero() || end.Sub(from) < shortest:
		return "At " + b.Clock(from) + "."
	}

	start, lasted := b.Clock(from), phrase.Duration(end.Sub(from))
	if answer.MayLackStart(b.group) {
		start, lasted = start+" or earlier", "at least "+lasted
	}
	if logs > 1 && b.MayEndOnOtherClock(from) {
		return "Since " + start + "."
	}
	return fmt.Sprintf("Since %s, %s before the %s.", start, lasted, phrase.Plural(logs, "log ends", "logs end"))
}

// describeExtent gives the period that an all-clear covers, so that a short log is not mistaken for a healthy cluster.
func (b *builder) describeExtent() string {
	// Only a library's lines at the start may have a time.
	isUntimed := func(m model.MemberState) bool { return m.LastLine != nil && m.LastLine.Time.IsZero() }
	if b.From.IsZero() || b.To.Sub(b.From) < shortest || slices.ContainsFunc(b.answer.Members, isUntimed) {
		return ""
	}
	logs := phrase.Plural(b.Logs, "The analysed lines cover", "The analysed lines of "+phrase.Count(b.Logs)+" logs cover")
	return fmt.Sprintf("%s %s up to %s.", logs, phrase.Duration(b.To.Sub(b.From)), b.Moment(b.To))
}

// describeLeader names the leader whose term lasts to the end of the logs.
func (b *builder) describeLeader() string {
	terms := b.group.Ledgers.Leadership
	if len(terms) == 0 {
		return ""
	}

	last := terms[len(terms)-1]
	since := phrase.ParseTime(last.From)
	isCurrent := last.Leader != nil && last.To == nil && !b.group.Members.StatusOf(*last.Leader).IsAbsent()
	if !isCurrent || since.IsZero() {
		return ""
	}
	return fmt.Sprintf("%s has been the leader since %s.", phrase.Subject([]string{*last.Leader}), b.Clock(since))
}

// describeGroup names the group among the report's others.
func (b *builder) describeGroup() string {
	g := b.group
	name := "Group " + g.Group
	if g.Group == "" {
		name = "The unnamed group"
	}

	switch {
	case b.Groups <= 1:
		return ""
	case g.TestRun.Outcome != model.NoTest && len(b.testRuns()) > 1:
		return b.describeTestRuns()
	case b.deviation != nil && testfail.IsFromStacks(*b.deviation) && !b.answer.Unsafe: // a stack names no group
		return ""
	case b.Unhealthy == 0 || b.answer.State == model.Fine:
		return fmt.Sprintf("None of %s groups shows a fault.", phrase.Count(b.Groups))
	case g.Alike > 1:
		name += fmt.Sprintf(" and %s more like it", phrase.Count(g.Alike-1))
	}

	if b.Groups == max(g.Alike, 1) {
		return name + "."
	}

	verb := phrase.Plural(b.Unhealthy, "has", "have")
	if b.answer.State == model.Open {
		verb = "may have"
	}
	return fmt.Sprintf("%s; %s of %s groups %s a problem.", name, phrase.Count(b.Unhealthy), phrase.Count(b.Groups), verb)
}

// describeTest names the run of a test that the group's lines come from, and its outcome.
func (b *builder) describeTest() string {
	g := b.group
	if !g.IsOfTest() {
		return ""
	}

	run, runs := g.TestRun, b.testRuns()
	if len(runs) > 1 && b.answer.State == model.Fine {
		if slices.ContainsFunc(runs, func(r model.TestRun) bool { return r.Unsplit != "" }) { // a test may start several
			return fmt.Sprintf("No test failed. Each of their %s clusters was analysed separately.", phrase.Count(len(b.report.Groups)))
		}
		if slices.ContainsFunc(runs, func(r model.TestRun) bool { return r.Outcome != model.TestPassed }) {
			return fmt.Sprintf("%s test runs, each analysed separately. Not all of them finished.", phrase.Count(len(runs)))
		}
		return fmt.Sprintf("%s test runs passed, each analysed separately.", phrase.Count(len(runs)))
	}

	outcome := "failed"
	switch run.Outcome {
	case model.TestPassed:
		outcome = "passed"
	case model.TestUnfinished:
		outcome = "did not finish"
		if !g.IsInstrumented && g.Replay == nil && run.Failure == nil { // the lines may be an excerpt of its output
			outcome = "has no result in these lines"
		}
	}

	text := cmp.Or(g.Test, run.Name, run.Package, "The test") + " " + outcome
	if b.isOfCalls() && run.Name+run.Package == "" { // it may be a server or a script
		text = "The run " + outcome
	}
	if run.Runner != "" && run.Name == "" {
		text = nameUnnamed(run) + " " + outcome
	}
	if run.Runs > 1 {
		text += fmt.Sprintf(" in run %d of %d", run.Number, run.Runs)
	}
	if run.Failures > 1 {
		text += fmt.Sprintf(" (%d of its runs failed)", run.Failures)
	}

	text += describePackage(run)
	isOfDeviation := b.deviation != nil && b.deviation.Summary == b.answer.Headline && !b.isOfCalls()
	if f := run.Failure; f != nil && !(f.IsPanic && isOfDeviation) { // a panic is in the headline
		return text + ": " + f.Message
	}
	return text + "."
}

// nameUnnamed returns the subject for a run whose runner has not named its test.
func nameUnnamed(run model.TestRun) string {
	switch {
	case run.Runner == model.PlainCommand:
		return "The command"
	case run.Outcome == model.TestFailed:
		return "A test"
	}
	return "The tests"
}

// describeUnsplit is the caveat on a fault that the lines of any of several tests may show.
func (b *builder) describeUnsplit() string {
	step := b.group.TestRun.Unsplit
	if step == "" || b.answer.State == model.Fine || len(b.group.Nodes) == 0 {
		return ""
	}
	return "The output does not show which test printed these lines. To find out, " + step + "."
}

// describeTestRuns counts the report's test runs that have the same finding.
func (b *builder) describeTestRuns() string {
	a := b.answer
	if a.State == model.Fine {
		return ""
	}

	alike := map[model.TestRun]bool{}
	for i := range b.report.Groups {
		g := &b.report.Groups[i]
		if g.Short() {
			continue
		}
		o := deref(g.Answer)
		hasSameCause := deref(o.Cause) == deref(a.Cause) && deref(o.FailurePoint) == deref(a.FailurePoint)
		if o.State == a.State && o.Unsafe == a.Unsafe && hasSameCause {
			alike[runKey(g.TestRun)] = true
		}
	}

	runs := "test runs"
	if slices.ContainsFunc(b.testRuns(), func(r model.TestRun) bool { return r.Unsplit != "" }) { // a test may start several
		runs = "clusters"
	} else if b.group.Test != "" {
		runs = "failed runs with Raft logs"
	}
	if slices.ContainsFunc(b.report.Groups,
		func(g model.Group) bool { return g.TestRun.Failure != nil && !g.Short() && len(g.Nodes) == 0 }) {
		return fmt.Sprintf("Group %s; --full lists all failed tests.", b.group.Group) // some have no logs to compare
	}
	return fmt.Sprintf("Group %s. Same result in %d of %d %s.", b.group.Group, len(alike), len(b.testRuns()), runs)
}

// runKey makes runs comparable: in a redacted report, each group has its own copy of the failure.
func runKey(r model.TestRun) model.TestRun {
	r.Failure = nil
	return r
}

// testRuns returns the distinct runs that the report's groups come from.
func (b *builder) testRuns() []model.TestRun {
	var runs []model.TestRun
	for i := range b.report.Groups {
		runs = append(runs, runKey(b.report.Groups[i].TestRun))
	}
	return slices.Compact(runs)
}
