package screen

import (
	"cmp"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
)

// The notes on a run of raftdiag stress.
const (
	StepNote         NoteKind = "Step"
	WritesNote       NoteKind = "Writes"
	ClientOutputNote NoteKind = "Client"
	StacksNote       NoteKind = "Stacks"
	PowerLossNote    NoteKind = "Power loss"
	CrashNote        NoteKind = "Survived"
	NamesNote        NoteKind = "Names"
	NetworkNote      NoteKind = "Network"
	ShrunkNote       NoteKind = "Shrunk"
	KeptDataNote     NoteKind = "Kept"
	NotTestedNote    NoteKind = "Not tested"
	RepeatNote       NoteKind = "Repeat" // a command, which must not be wrapped
)

// mostClientOutput keeps the output of a client within two rows.
const mostClientOutput = 140

const mostClientsOfStart = 3

// addStressNotes adds what the clients of a failed step saw, and the command that repeats it. For a pass, it adds what that does not prove.
func (b *builder) addStressNotes(s *Screen) {
	run := b.group.Stress
	if run == nil {
		return
	}

	if run.Step != "" {
		b.addFailedStep(s)
	}
	if run.Shrunk != nil {
		s.addNote(true, ShrunkNote, describeShrink(run.Shrunk))
	}
	s.addNote(true, RepeatNote, b.repeatCommand())
	if run.Data != nil {
		s.addNote(false, KeptDataNote, fmt.Sprintf("the nodes' data, %s, in %s", phrase.Bytes(run.Data.Bytes), run.Data.Path))
	}

	addCrashes(s, run.Crashes)
	if len(run.Untested) > 0 {
		s.addNote(true, NotTestedNote, strings.Join(run.Untested, "; ")+".")
	}
	if len(run.Others) > 0 && run.Step == "" {
		verb := phrase.Plural(len(run.Others), " is no member, and was", " are no members, and were")
		s.addNote(true, InputNote, phrase.List(run.Others)+verb+" left alone.")
	}

	// A process that exits before the first write may have statements that it has not reached.
	exitsAtStart := run.Outcome == model.StressExited && run.Acknowledged == 0
	if b.group.Audit == nil && !b.isTraced() && !exitsAtStart {
		s.addNote(run.Outcome.IsFailure() && !b.isExplained(), HintNote,
			`to name a bug, log the statements of "raftdiag explain logging", or try --trace.`)
	}

	// These are the first notes.
	for i := range s.Notes {
		s.Notes[i].IsOfStress = true
	}
}

// addCrashes lists what the nodes of a run that passed have survived.
func addCrashes(s *Screen, crashes []model.StressCrash) {
	const mostOnScreen, mostInFull = 2, 20
	for i, c := range crashes[:min(len(crashes), mostInFull)] {
		text := fmt.Sprintf("%.*s", mostClientOutput, c.Message)
		if c.Frame != nil {
			text += fmt.Sprintf(" at %s:%d", c.Frame.File, c.Frame.Line)
		}
		text += fmt.Sprintf(", %s, as in %s:%d.", phrase.CountOf(c.Times, "time"), filepath.Base(c.Source), c.Line)

		if others := len(crashes) - mostOnScreen; i == mostOnScreen-1 && others > 0 {
			text += " The logs have " + phrase.CountOf(others, "other kind") + " of crash."
		}
		s.addNote(i < mostOnScreen, CrashNote, text)
	}
}

// repeatCommand returns the command that repeats a failed run of raftdiag stress, or "". A journal of 0.11 has only the whole one.
func (b *builder) repeatCommand() string {
	run := deref(b.group.Stress)
	return cmp.Or(run.RepeatFrom, run.Repeat)
}

// addFailedStep adds what the journal has on the step that failed or did not finish.
func (b *builder) addFailedStep(s *Screen) {
	run := b.group.Stress
	if !b.showsStep() {
		s.addNote(false, StepNote, b.describeStep())
	}
	s.addNote(false, WritesNote, fmt.Sprintf("Clients saw %s succeed in this run.", phrase.CountOf(run.Acknowledged, "write")))

	// Where the logs name a cause, or the stacks a blocked call, the clients' errors are its consequence.
	namesCall := slices.ContainsFunc(run.Stacks, func(s model.StressStacks) bool { return s.Blocked != "" })
	isOnlyLead := len(b.answer.Deviations) == 0 && !namesCall
	for i, line := range slices.Collect(strings.Lines(strings.TrimSpace(run.Output))) {
		displacesNetwork := run.MayNeedHost && i >= mostClientsOfStart
		s.addNote(isOnlyLead && !displacesNetwork, ClientOutputNote, shortenClientOutput(strings.TrimSpace(line)))
	}

	addPowerLoss(s, run)
	if len(run.Stacks) > 0 {
		s.addNote(namesCall, StacksNote, describeStacks(run.Stacks))
	}
	s.addNote(true, NamesNote, b.describeNames())

	// After a write has succeeded, a cause that the logs name is more likely.
	if run.MayNeedHost {
		s.addNote(run.Acknowledged == 0 || run.Outcome == model.StressExited || isOnlyLead, NetworkNote, journal.IsolationHint+".")
	}
}

// showsStep reports whether the step that failed is part of the symptom. A breach is shown by its lines, whichever step has revealed it.
func (b *builder) showsStep() bool {
	run := deref(b.group.Stress)
	return run.Step != "" && run.Outcome != model.StressBreach
}

// isOfRun reports whether the headline of an answer is what the runner observed.
func isOfRun(a *model.Answer, run *model.StressRun) bool {
	if len(a.Findings) == 0 { // a report of an older release
		return a.Headline == run.Summary
	}
	return a.Findings[0].Basis == model.ObservedBasis
}

func (b *builder) isTraced() bool {
	isRecorded := func(n model.NodeState) bool {
		return slices.ContainsFunc(n.Sources, func(source string) bool { return journal.LogBeside(source) != source })
	}
	return b.group.Replay != nil || slices.ContainsFunc(b.group.Nodes, isRecorded)
}

// describeStep names the step with its faults, and says how it failed unless the headline does.
func (b *builder) describeStep() string {
	run := b.group.Stress
	text := run.Step
	if run.Staged != "" {
		text += " (" + run.Staged + ")"
	}

	isOfBreach := len(b.answer.Deviations) > 0 && b.answer.Deviations[0].IsInvariant
	if isOfBreach && run.BreachIn != "" && run.BreachIn != run.Step {
		text = run.BreachIn + " logged the breach. The run failed in " + text
	}

	isLossEarlier := slices.ContainsFunc(run.AcknowledgedIn, func(step string) bool { return step != run.Step })
	isUnsaid := !isOfRun(b.answer, run) && run.Outcome != model.StressBreach
	switch {
	case isLossEarlier, isUnsaid && len(run.AcknowledgedIn) > 0:
		return text + ". Reads miss some writes of " + phrase.List(run.AcknowledgedIn) + "."
	case isUnsaid && run.Summary != "":
		return text + ". " + run.Summary
	}
	return text + "."
}

func describeShrink(s *model.StressShrink) string {
	text := fmt.Sprintf("from %s to %d", phrase.CountOf(s.From, "step"), s.To)
	if s.From == 1 {
		text = "it took only one step"
	} else if s.To >= s.From {
		text = "no shorter list failed alike"
	}
	if s.IsCutShort {
		text += ", in an unfinished search"
	}

	if s.Runs == 0 {
		return text + ". No further run finished."
	}
	return fmt.Sprintf("%s. The list failed again in %d of %s.", text, s.Failures, phrase.CountOf(s.Runs, "run"))
}

// describeStacks names the calls that are blocked, and where the stacks are.
func describeStacks(all []model.StressStacks) string {
	files := all[0].File
	if len(all) > 1 {
		files = journal.StacksOf(filepath.Dir(files), "*")
	}

	var clauses []string
	for _, s := range all {
		if s.Blocked != "" {
			clauses = append(clauses, "on "+s.Node+", "+s.Blocked)
		}
	}
	if len(clauses) == 0 {
		return "see " + files + "."
	}

	// A hung follower also blocks the leader's clients, so one node may not be enough. More would take the room of the evidence.
	const mostNodes = 2
	return strings.Join(clauses[:min(len(clauses), mostNodes)], "; ") + ". See " + files + "."
}

// describeNames says which process each member is, if a name could be taken for that of another, as when IDs start at 0.
func (b *builder) describeNames() string {
	var pairs []string
	isConfusing := false
	for _, m := range b.group.Members {
		if process := b.findProcess(&m); process != "" {
			pairs = append(pairs, phrase.Node(m.Name)+" is "+process)
			isConfusing = isConfusing || !isEvident(m.Name, process)
		}
	}

	if !isConfusing {
		return ""
	}
	return strings.Join(pairs, ", ") + "."
}

// isEvident reports whether a member's name shows its process: it is that, with or without a port, or it ends in the same number.
func isEvident(member, process string) bool {
	number := func(name string) string { return name[len(strings.TrimRight(name, "0123456789")):] }
	host, _, _ := strings.Cut(member, ":")
	return host == process || number(process) != "" && number(process) == number(member)
}

// findProcess returns the name of a member in the Procfile of a stress run, or "".
func (b *builder) findProcess(m *model.MemberState) string {
	process := m.Name
	if m.LastLine != nil {
		process = journal.NodeOf(m.LastLine.Source)
	}

	if !slices.Contains(deref(b.group.Stress).Nodes, process) {
		return ""
	}
	return process
}

func (b *builder) nameMember(m *model.MemberState) string { return cmp.Or(b.findProcess(m), m.Name) }

// findStagedStop says whether a stress run has left a member killed or paused. It returns "" for neither.
func (b *builder) findStagedStop(m *model.MemberState) model.StressFaultKind {
	for _, f := range deref(b.group.Stress).Faults {
		stopsProcess := f.Kind == model.StressKilled || f.Kind == model.StressPaused
		if stopsProcess && f.Until == "" && slices.Contains(f.Nodes, b.findProcess(m)) {
			return f.Kind
		}
	}
	return ""
}

// jsonReason matches a field of a JSON object that may say why a request has failed.
var jsonReason = regexp.MustCompile(`"(?i:err|error|errors|message|msg|reason|detail|cause)": ?\[?"(?:[^"\\]|\\.)+"?`)

// shortenClientOutput cuts a line at its end. In a JSON object the reason often comes last, so the other fields go first.
func shortenClientOutput(line string) string {
	call, object, hasObject := strings.Cut(line, "{")
	if reasons := jsonReason.FindAllString(object, -1); hasObject && len(reasons) > 0 && len(line) > mostClientOutput {
		// The last is the most specific, as a message is after the name of an HTTP status.
		for len(reasons) > 1 && len(call)+len(strings.Join(reasons, ","))+len("{… }") > mostClientOutput {
			reasons = reasons[1:]
		}
		line = call + "{… " + strings.Join(reasons, ",") + "}"
	}
	return fmt.Sprintf("%.*s", mostClientOutput, line)
}
