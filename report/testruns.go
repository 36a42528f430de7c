package report

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/charmbracelet/lipgloss"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/base/text/termtext"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/screen"
)

// A FailedRun is a run of a test that failed, or that passed and broke an invariant.
type FailedRun struct {
	model.TestRun
	Report  *model.Report      // nil if the run has no Raft logs
	Timeout *model.TestTimeout // nil unless go test's -timeout ended it

	Logs      string // the path of its kept logs
	Arguments string // Options.Arguments for its report
}

// A failureKind is the runs that failed for the same reason.
type failureKind struct {
	reason string
	runs   []*FailedRun
}

// TestRuns groups failed test runs by their diagnosis, or by the rule that they broke and its location. It writes the report on
// the first run of each kind with write, which is Brief or Text, and then the summary. total counts all finished runs, and is 0 if
// that is unknown. With a single run the report comes last, so that it stays on the screen.
//
// A test's message and the path of its logs appear once: in its report, or else in the summary.
func TestRuns(w io.Writer, total int, runs []FailedRun, write func(io.Writer, *model.Report, Options) error, o Options) error {
	runs = maskInput(runs, o)
	kinds := sortIntoKinds(runs)
	p := newPage(o)

	if len(runs) == 1 {
		p.writeSingleRun(total, kinds[0])
		if err := p.writeKind(kinds[0], write, o, true); err != nil {
			return err
		}
		_, err := io.WriteString(w, p.b.String())
		return err
	}

	for _, k := range kinds {
		p.blank()
		p.wrap([]span{styled(faint, "=== ")}, styled(strong, phrase.CountOf(len(k.runs), "run")+":"), styled(normal, nameRuns(k.runs)))
		p.writeUnreported(k)
		if err := p.writeKind(k, write, o, false); err != nil {
			return err
		}
	}

	p.blank()
	p.wrap(nil, styled(badStrong, summarizeRuns(total, runs, kinds)))
	_, err := io.WriteString(w, p.b.String())
	return err
}

// writeSingleRun writes what precedes the report on the only failed run.
func (p *page) writeSingleRun(total int, k *failureKind) {
	run := k.runs[0]
	switch {
	case run.Report == nil || run.isCutOff():
		p.blank()
		p.wrap(nil, styled(badStrong, summarizeRuns(total, []FailedRun{*run}, []*failureKind{k})))
		p.wrap([]span{styled(normal, "  ")}, styled(normal, nameRuns(k.runs)))
	case run.Outcome == model.TestPassed:
		finding := "broke an invariant of Raft"
		if run.answer().Unsafe {
			finding = "violated the safety of Raft"
		}
		p.blank()
		p.wrap(nil, styled(badStrong, countRuns(total, 1)+" "+finding+", although its test passed."))
	case total > 1:
		p.blank()
		p.wrap(nil, styled(badStrong, countRuns(total, 1)+" failed."))
	}
	p.writeUnreported(k)
}

// writeUnreported writes the messages and the path that the report on a kind does not show.
func (p *page) writeUnreported(k *failureKind) {
	indent := []span{styled(normal, "    ")}
	for _, text := range k.unreportedMessages() {
		p.wrap(indent, styled(normal, text))
	}
	if first := k.runs[0]; first.Report == nil || first.Arguments == "" {
		p.line(indent[0], span{text: first.Logs, tone: place, whole: true})
	}
}

// writeKind writes the report on the first run of a kind, and the commands that say more. If isLast is set, all of that fits on
// one screen.
func (p *page) writeKind(k *failureKind, write func(io.Writer, *model.Report, Options) error, o Options, isLast bool) error {
	first, below := k.runs[0], newPage(o)
	if d := first.deviation(); first.Timeout != nil && (d == nil || len(d.Stacks) == 0) {
		below.writeTestTimeout(first.Timeout)
	}

	if first.Report != nil {
		// The screen would drop a long path, or print it twice, so its last rows are written here.
		below.writeMore(first)
		o.Command, o.Arguments, o.hasOwnRerun = "", "", true
		if isLast { // the command has scrolled off, so only the prompt needs a row
			o.Rows = min(screenRows, screenRows+1-below.terminalRows())
		}

		p.blank()
		if err := write(&p.b, first.Report, o); err != nil {
			return err
		}
	}

	p.b.WriteString(below.b.String())
	return nil
}

// writeMore offers the explanation of a run's rule or cause, its full report, and the command that narrows an answer without a cause.
func (p *page) writeMore(r *FailedRun) {
	var commands []string
	if d := r.deviation(); d != nil {
		commands = append(commands, "raftdiag explain "+d.Rule)
	} else if cause := r.answer().Cause; cause != nil && r.isDiagnosed() {
		commands = append(commands, "raftdiag explain "+*cause)
	}
	if r.Arguments != "" {
		commands = append(commands, "raftdiag analyze --full "+r.Arguments)

		a, g := answer.OfReport(r.Report)
		if s := screen.New(r.Report, a, g, screen.Options{HasFlags: true}); s != nil && s.Narrow != "" {
			commands = append(commands, "raftdiag "+s.Narrow+" "+r.Arguments)
		}
	}

	rerun := ""
	if _, g := answer.OfReport(r.Report); g != nil {
		rerun = g.TestRun.Rerun
	}

	// The command for the test completes the next step. It takes the place of the blank row, and so costs no line of evidence.
	if rerun != "" {
		p.writeRerun(rerun)
	} else if len(commands) > 0 {
		p.blank()
	}

	label := "More: "
	for _, command := range commands {
		p.line(styled(strong, label), span{text: command, whole: true})
		label = strings.Repeat(" ", len(label))
	}
}

// writeRerun writes the command that runs a failed test alone.
func (p *page) writeRerun(command string) {
	p.line(styled(strong, "Rerun: "), span{text: command, whole: true})
}

// terminalRows counts the rows of the page once the terminal has wrapped its long lines.
func (p *page) terminalRows() (rows int) {
	for line := range strings.Lines(p.b.String()) {
		rows += 1 + max(lipgloss.Width(line)-1, 0)/p.width
	}
	return rows
}

// unreportedMessages returns the message of each test's first run, with its name if the kind has several tests. It omits the run
// whose report is shown.
func (k *failureKind) unreportedMessages() (texts []string) {
	hasSeveral := slices.ContainsFunc(k.runs, func(r *FailedRun) bool { return r.Name != k.runs[0].Name })
	seen := map[string]bool{}
	for i, r := range k.runs {
		isReported := i == 0 && r.Report != nil
		switch {
		case r.Failure == nil || isReported || seen[r.Package+" "+r.Name]:
		case hasSeveral:
			texts = append(texts, describeFailure(r.TestRun))
		default:
			texts = append(texts, r.Failure.Message)
		}
		seen[r.Package+" "+r.Name] = true
	}
	return texts
}

// sortIntoKinds returns the kinds: safety violations first, then the most frequent.
func sortIntoKinds(runs []FailedRun) (kinds []*failureKind) {
	byKey := map[string]*failureKind{}
	for i := range runs {
		r := &runs[i]
		key := r.key()
		if byKey[key] == nil {
			byKey[key] = &failureKind{}
			kinds = append(kinds, byKey[key])
		}
		byKey[key].runs = append(byKey[key].runs, r)
	}

	for _, k := range kinds { // the first run is shown, and must not hide a safety violation in a later one
		if i := slices.IndexFunc(k.runs, func(r *FailedRun) bool { return r.answer().Unsafe }); i > 0 {
			k.runs = slices.Concat(k.runs[i:i+1], k.runs[:i], k.runs[i+1:])
		}
		k.reason = k.runs[0].reason()
	}

	for _, k := range kinds { // two causes under one failure point need their names
		isAlike := func(o *failureKind) bool { return o != k && o.runs[0].reason() == k.runs[0].reason() }
		if cause := k.runs[0].answer().Cause; cause != nil && slices.ContainsFunc(kinds, isAlike) {
			k.reason += " (" + *cause + ")"
		}
	}

	rank := func(k *failureKind) int {
		if k.runs[0].answer().Unsafe {
			return -len(runs) - len(k.runs)
		}
		return -len(k.runs)
	}

	slices.SortStableFunc(kinds, func(a, b *failureKind) int { return rank(a) - rank(b) })
	return kinds
}

func (r *FailedRun) answer() *model.Answer {
	if r.Report == nil || r.Report.Answer == nil {
		return &model.Answer{}
	}
	return r.Report.Answer
}

// isCutOff reports whether the run merely reached the -timeout of its package, which earlier runs had used up.
func (r *FailedRun) isCutOff() bool { return r.Timeout != nil && !r.Timeout.IsHang() }

// deviation returns the broken rule that the run's answer is about, or nil.
func (r *FailedRun) deviation() *model.Deviation {
	if len(r.answer().Deviations) == 0 || r.isCutOff() && !r.answer().Unsafe {
		return nil
	}
	for i := range r.Report.Groups {
		if g := &r.Report.Groups[i]; g.Group == r.answer().Group {
			return answer.MainDeviation(g)
		}
	}
	return nil
}

// key is equal for the runs of one kind. One bug has different effects from run to run, so a deviation alone decides.
func (r *FailedRun) key() string {
	if d := r.deviation(); d != nil {
		return deviationKey(d)
	}
	return r.reason() + "\x00" + deref(r.answer().Cause)
}

// deviationKey returns the rule and its location: "double-vote at raft.go:171".
func deviationKey(d *model.Deviation) string {
	if d.Location == nil {
		return d.Rule
	}
	return d.Rule + " at " + d.Location.String()
}

// reason describes a run's diagnosis as a phrase that can follow a number of runs.
func (r *FailedRun) reason() string {
	a, reason := r.answer(), ""
	switch point, d := deref(a.FailurePoint), r.deviation(); {
	case d != nil && d.Unsafe:
		return "with the safety violation " + deviationKey(d)
	case d != nil:
		return "with " + deviationKey(d)
	case a.Unsafe:
		return "with the safety violation " + deref(a.Cause)
	case r.isCutOff():
		return "cut off by -timeout"
	case !r.isDiagnosed() && r.Timeout != nil:
		return "timed out"
	case r.Report == nil:
		return "without Raft logs"
	case !r.isDiagnosed():
		return "not explained by the Raft logs"
	case point == causes.NoLeader:
		reason = "without a leader"
	case len(a.OpenPoints) > 0:
		reason = "with " + answer.NamePoints(a.OpenPoints, "or")
	case point != "":
		reason = "with " + strings.ReplaceAll(answer.WithID(point), "-", " ")
	default:
		reason = "with " + deref(a.Cause)
	}

	if r.Timeout != nil {
		return "timed out " + reason
	}
	return reason
}

// isDiagnosed reports whether the answer names a fault that lasts until the run ends.
func (r *FailedRun) isDiagnosed() bool {
	a := r.answer()
	namesFault := answer.IsFailing(a) && (a.FailurePoint != nil || len(a.OpenPoints) > 0 || a.Cause != nil)
	return a.Unsafe || namesFault && !r.isCutOff()
}

// label is the reason, with the node at fault if that is the same one in all runs.
func (k *failureKind) label() string {
	if d := k.runs[0].deviation(); d != nil && d.Location != nil { // all nodes run that code
		return k.reason
	}

	nodes := answer.CauseNodes(k.runs[0].answer())
	differs := func(r *FailedRun) bool {
		return !r.isDiagnosed() || !slices.Equal(answer.CauseNodes(r.answer()), nodes)
	}
	isLeaderless := deref(k.runs[0].answer().FailurePoint) == causes.NoLeader && !k.runs[0].answer().Unsafe
	if len(nodes) != 1 || isLeaderless || slices.ContainsFunc(k.runs, differs) {
		return k.reason
	}
	return k.reason + " on " + phrase.Node(nodes[0])
}

// summarizeRuns counts the runs of each kind: "3 of 500 runs failed: 2 with H2 no response, 1 timed out."
func summarizeRuns(total int, runs []FailedRun, kinds []*failureKind) string {
	var parts []string
	for _, k := range kinds {
		parts = append(parts, phrase.Count(len(k.runs))+" "+k.label())
	}

	if !slices.ContainsFunc(runs, func(r FailedRun) bool { return r.Outcome != model.TestPassed }) {
		return countRuns(total, len(runs)) + " passed, but broke an invariant: " + strings.Join(parts, ", ") + "."
	}
	return countRuns(total, len(runs)) + " failed: " + strings.Join(parts, ", ") + "." + describePassed(runs)
}

// countRuns returns "3 of 500 runs", or "3 runs" if the total says nothing more.
func countRuns(total, some int) string {
	if total > 1 {
		return fmt.Sprintf("%s of %s runs", phrase.Count(some), phrase.Count(total))
	}
	return phrase.CountOf(some, "run")
}

// describePassed returns a further sentence if some runs failed only by a broken invariant.
func describePassed(runs []FailedRun) string {
	passed := 0
	for _, r := range runs {
		if r.Outcome == model.TestPassed {
			passed++
		}
	}

	tool := "go test"
	if len(runs) > 0 && runs[0].IsRust {
		tool = "cargo test"
	} else if len(runs) > 0 && runs[0].Runner != "" {
		tool = "The runner"
	}

	if passed == 0 {
		return ""
	}
	return " " + tool + " passed " + phrase.Count(passed) + " of them."
}

// nameRuns lists the first few runs: "TestA#4, #8, TestB#2 and 7 more".
func nameRuns(runs []*FailedRun) string {
	const most = 6
	var names []string
	for i, r := range runs[:min(len(runs), most)] {
		name := cmp.Or(r.Name, r.Package, "the test")
		if r.Number > 0 && i > 0 && runs[i-1].Name == r.Name {
			name = ""
		}
		if r.Number > 0 {
			name += "#" + strconv.Itoa(r.Number)
		}
		names = append(names, name)
	}

	text := strings.Join(names, ", ")
	if len(runs) > most {
		text += " and " + phrase.Count(len(runs)-most) + " more"
	}
	return text
}

// writeTestTimeout writes where the goroutines of a test that timed out are blocked.
func (p *page) writeTestTimeout(t *model.TestTimeout) {
	const most = 4
	p.blank()
	if !t.IsHang() {
		p.wrap(nil, styledf(warn, "The -timeout of %s covers all runs of a package, and this run had taken only %s. "+
			"It may not be stuck: raise -timeout.", t.Limit, t.Ran))
	}
	if len(t.Blocked) == 0 {
		p.wrap(nil, styledf(normal, "No goroutine of the program was blocked at the timeout (%s).", t.Limit))
		return
	}

	p.line(styledf(strong, "Blocked at the timeout (%s)", t.Limit))
	for _, c := range t.Blocked[:min(len(t.Blocked), most)] {
		who := phrase.CountOf(c.Goroutines, "goroutine")
		if c.IsTest {
			who = "the test"
		}
		p.wrap([]span{styled(normal, "  "+termtext.Pad(who+" ", 15))}, keepTogether(bad, c.Call), keepTogether(normal, "in "+c.Function),
			keepTogether(place, c.Position))
	}

	if more := len(t.Blocked) - most; more > 0 {
		p.line(styledf(faint, "  and at %s", phrase.CountOf(more, "other call")))
	}
}
