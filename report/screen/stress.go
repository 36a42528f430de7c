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
	ClientOutputNote NoteKind = "Client"
	StacksNote       NoteKind = "Stacks"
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

// stressNotes returns the step that failed, what its clients saw, and the command that repeats it. For a pass, they say what it
// does not prove.
func (b *builder) stressNotes() (notes []Note) {
	run := b.group.Stress
	if run == nil {
		return nil
	}
	add := func(kind NoteKind, text string) {
		if text != "" {
			notes = append(notes, Note{Kind: kind, Text: text, IsOfStress: true})
		}
	}

	if run.Step != "" {
		add(StepNote, b.describeStep(run))

		// The first screen has room for only some notes, and the one on the network must not displace the last.
		outputs := slices.Collect(strings.Lines(strings.TrimSpace(run.Output)))
		if run.MayNeedHost {
			outputs = outputs[:min(len(outputs), mostClientsOfStart)]
		}

		// Where the logs name a cause, its evidence comes before what the clients have printed.
		for _, line := range outputs {
			text := shortenClientOutput(strings.TrimSpace(line))
			notes = append(notes, Note{Kind: ClientOutputNote, Text: text, IsOfStress: len(b.answer.Deviations) == 0})
		}
		if len(run.Stacks) > 0 {
			// Stacks that name no call give way to the evidence.
			namesCall := slices.ContainsFunc(run.Stacks, func(s model.StressStacks) bool { return s.Blocked != "" })
			notes = append(notes, Note{Kind: StacksNote, Text: describeStacks(run.Stacks), IsOfStress: namesCall})
		}
		add(NamesNote, b.describeNames())

		// After a write has succeeded, a cause that the logs name is more likely.
		if run.MayNeedHost {
			isLikely := run.Acknowledged == 0 || run.Outcome == model.StressExited || len(b.answer.Deviations) == 0
			notes = append(notes, Note{Kind: NetworkNote, Text: journal.IsolationHint + ".", IsOfStress: isLikely})
		}
	}

	if run.Shrunk != nil {
		add(ShrunkNote, describeShrink(run.Shrunk))
	}

	// A journal of 0.11 has only the whole command.
	add(RepeatNote, cmp.Or(run.RepeatFrom, run.Repeat))
	if run.Data != nil {
		add(KeptDataNote, fmt.Sprintf("the nodes' data, %s, in %s", phrase.Bytes(run.Data.Bytes), run.Data.Path))
	}

	if len(run.Untested) > 0 {
		add(NotTestedNote, strings.Join(run.Untested, "; ")+".")
	}
	if len(run.Others) > 0 && run.Step == "" {
		verb := phrase.Plural(len(run.Others), " is no member, and was", " are no members, and were")
		add(InputNote, phrase.List(run.Others)+verb+" left alone.")
	}

	// A process that exits before the first write may have statements that it has not reached.
	exitsAtStart := run.Outcome == model.StressExited && run.Acknowledged == 0
	if b.group.Audit == nil && !b.isTraced() && !exitsAtStart {
		add(HintNote, `to name a bug, log the statements of "raftdiag explain logging", or try --trace.`)
	}
	return notes
}

func (b *builder) isTraced() bool {
	isRecorded := func(n model.NodeState) bool {
		return slices.ContainsFunc(n.Sources, func(source string) bool { return journal.LogBeside(source) != source })
	}
	return b.group.Replay != nil || slices.ContainsFunc(b.group.Nodes, isRecorded)
}

func (b *builder) describeStep(run *model.StressRun) string {
	text := run.Step
	if run.Staged != "" {
		text += " (" + run.Staged + ")"
	}
	isOfBreach := len(b.answer.Deviations) > 0 && b.answer.Deviations[0].IsInvariant
	if isOfBreach && run.BreachIn != "" && run.BreachIn != run.Step {
		text = run.BreachIn + " logged the breach. The run failed in " + text
	}

	// The headline has the loss already. A breach is the answer itself, and no client has seen it.
	saw := run.Summary
	switch {
	case IsOfWitness(b.answer, run):
		return text + "."
	case len(run.AcknowledgedIn) > 0:
		saw = "Reads miss what was acknowledged in " + phrase.List(run.AcknowledgedIn) + "."
	case saw == "" || saw == b.answer.Headline || run.Outcome == model.StressBreach:
		saw = fmt.Sprintf("Clients saw %s succeed in this run.", phrase.CountOf(run.Acknowledged, "write"))
	}
	return text + ". " + saw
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
		return "no blocked call was recognised in " + files + "."
	}

	// A hung follower also blocks the leader's clients, so one node may not be enough. More would take the room of the evidence.
	const mostNodes = 2
	return strings.Join(clauses[:min(len(clauses), mostNodes)], "; ") + ". See " + files + "."
}

// describeNames says which process each member is, if a name could be taken for that of another, as when IDs start at 0.
func (b *builder) describeNames() string {
	number := func(name string) string { return name[len(strings.TrimRight(name, "0123456789")):] }

	var pairs []string
	isConfusing := false
	for _, m := range b.group.Members {
		if m.LastLine == nil {
			continue
		}

		process := journal.NodeOf(m.LastLine.Source)
		if slices.Contains(b.group.Stress.Nodes, process) {
			pairs = append(pairs, phrase.Node(m.Name)+" is "+process)
			isConfusing = isConfusing || process != m.Name && (number(process) == "" || number(process) != number(m.Name))
		}
	}

	if !isConfusing {
		return ""
	}
	return strings.Join(pairs, ", ") + "."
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
