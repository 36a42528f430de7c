package answer

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// Advise returns the steps for some findings: their own, and then the remedies. A proven cause gets its safest remedy. Otherwise a
// read-only check comes first, and the remedy is conditional. Remedies for worse cases follow, each with its own condition. q may be nil.
func Advise(g *model.Group, found *model.Findings, own []model.AnswerStep, remedies []model.Remedy, q *model.Question) []model.AnswerStep {
	if g.IsOfTest() { // a test has no machines to repair
		remedies, q = slices.DeleteFunc(slices.Clone(remedies), func(m model.Remedy) bool { return len(m.Steps) > 0 }), nil
	}

	m, symptom := chooseRemedy(found, remedies), found.Symptom
	isCrashLoop := deref(symptom.Claim).Kind == model.ClaimCrashLoop
	hasNoStep, wouldRestart := m == nil && len(own) == 0, m != nil && causes.Has(m.Cause, causes.NeedsStart)
	if isCrashLoop && (hasNoStep || wouldRestart) {
		return []model.AnswerStep{{Says: Say("fix-crash", About(g, symptom.Nodes))}} // another start would fail in the same way
	}

	var steps []model.AnswerStep
	isPremature := m != nil && !isSettled(found) && !isWorthOffering(found, m)
	isOver := symptom.State == model.Recovered
	switch {
	case m == nil && found.IsProven() && len(own) > 0: // nothing is left to decide
	case m == nil:
		steps = AskSteps(q)
	case len(m.Steps) == 0 && (found.IsProven() || found.Point() != ""): // the catalogue's sentence says where to look
		steps = RemedySteps(m)
	case len(own) > 0 && len(m.Steps) > 0 && isPremature:
		steps = AskSteps(q)
		if len(probeSteps(q)) > 0 && len(steps) > 1 { // more logs are more informative than a probe
			steps[0], steps[1] = steps[1], steps[0]
		}
		steps = steps[:min(len(steps), 2)]
	case isOver && len(m.Steps) > 0 && causes.Has(m.Cause, causes.NodeIsDown): // they would start a node that runs again
	case isOver && m.Destroys != "":
		steps = WithCondition(RemedySteps(m), "it happens again")
	case isSettled(found) || found.IsProven() && len(own) == 0:
		steps = append(provenSteps(g, found, m, q), alternativeSteps(found, m, remedies)...)
		isCovered := causes.Has(m.Cause, causes.NodeIsDown) || len(g.Voters) == 1 && m.Tried != ""
		if len(own) == 1 && len(own[0].Run) == 0 && !own[0].IsFromQuote && isCovered {
			own = nil // the system's remedy replaces the generic sentence
		}
	default:
		steps = append(confirmingSteps(len(own) > 0, m, q), alternativeSteps(found, m, remedies)...)
	}
	return guardLosses(g, found, slices.Concat(own, withoutRepeats(steps, own)))
}

// isSettled reports whether the cause is proven, and says what to repair. A lost quorum does not.
func isSettled(found *model.Findings) bool {
	return found.IsProven() && found.CauseName() != causes.QuorumLost
}

// isWorthOffering reports whether the remedy of an unproven cause may follow the check for it. The cause must be likely and
// ongoing, and the remedy may destroy data only on a node that cannot start anyway.
func isWorthOffering(found *model.Findings, m *model.Remedy) bool {
	isSafe := m.Destroys == "" || causes.Has(m.Cause, causes.StopsNode)
	return found.Certainty() != model.Possible && found.IsFailing() && isSafe
}

// provenSteps are the remedy of a proven cause. If it destroys data and no line shows that a
// better copy exists, a step that reads comes first.
func provenSteps(g *model.Group, found *model.Findings, m *model.Remedy, q *model.Question) []model.AnswerStep {
	if m.Destroys == "" || hasBetterCopy(g, found.Suspects()) {
		return RemedySteps(m)
	}
	return append(findCheck(m, q), RemedySteps(m)...)
}

// confirmingSteps are a step that tests an unproven cause, unless the findings have their own, and then its remedy under a condition.
func confirmingSteps(hasOwn bool, m *model.Remedy, q *model.Question) []model.AnswerStep {
	first := findCheck(m, q)
	if hasOwn && m.Destroys == "" {
		first = nil
	} else if !hasOwn && len(first) == 0 {
		first = AskSteps(q)
	}
	return append(first, WithCondition(RemedySteps(m), conditionOf(m))...)
}

// SayPlace returns the sentence that ends a step whose other words do not say where to run it.
func SayPlace(on string) string { return "Run this on " + on + "." }

// findCheck returns the read-only step with which a remedy begins, as a step of its own, or else the probe.
func findCheck(m *model.Remedy, q *model.Question) []model.AnswerStep {
	steps := RemedySteps(m)[1:]
	var setup []string // a distribution's alias for the client
	if len(steps) > 1 && len(steps[0].Run) == 1 && strings.HasPrefix(steps[0].Run[0], "alias ") {
		setup = steps[0].Run
		if on := steps[0].On; on != nil && steps[1].On == nil {
			steps[1].On, steps[1].Says = on, JoinSentences(steps[1].Says, SayPlace(*on))
		}
		steps = steps[1:]
	}
	if len(steps) == 0 || !steps[0].ReadOnly {
		return probeSteps(q)
	}

	check := steps[0]
	check.When, check.IsPart, check.Run = nil, false, append(setup, check.Run...)
	return []model.AnswerStep{check}
}

// alternativeSteps are the remedies of the cause that follow m and have a condition of their
// own, and the first without one if m is only for a special case.
func alternativeSteps(found *model.Findings, m *model.Remedy, list []model.Remedy) (steps []model.AnswerStep) {
	if !found.IsFailing() || found.Certainty() == model.Possible {
		return nil
	}

	lacksUsual := m.IsSpecialCase
	for i := range list {
		other := &list[i]
		isConditional := other.When != ""
		isAlternative := other != m && other.Cause == m.Cause && len(other.Steps) > 0
		if !isAlternative || !isConditional && !lacksUsual {
			continue
		}
		lacksUsual = lacksUsual && isConditional
		more := RemedySteps(other)
		if !found.IsProven() && !causes.Has(m.Cause, causes.LacksQuorum|causes.NodeIsDown) { // the reader knows who is permanently lost
			more = WithCondition(more, conditionOf(other))
		}
		steps = append(steps, more...)
	}
	return steps
}

// conditionOf says what must be true for the remedy of a cause that is not proven.
func conditionOf(m *model.Remedy) string { return cmp.Or(m.If, "the cause is confirmed") }

// generalTool matches the programs that show the same, whatever their arguments.
var generalTool = regexp.MustCompile(`^(df|iostat|vmstat|nc|ping|openssl|dmesg|getent) `)

// withoutRepeats leaves out the single steps and the whole procedures whose commands all appear in earlier steps.
func withoutRepeats(steps, earlier []model.AnswerStep) (kept []model.AnswerStep) {
	keyOf := func(command string) string { return cmp.Or(generalTool.FindString(command), command) }
	given := map[string]bool{}
	for _, step := range earlier {
		for _, command := range step.Run {
			given[keyOf(command)] = true
		}
	}

	isNew := func(s model.AnswerStep) bool {
		hasNewCommand := slices.ContainsFunc(strings.Split(strings.Join(s.Run, "; "), "; "), func(c string) bool { return !given[keyOf(c)] })
		return s.Destroys || hasNewCommand && s.Heading == nil
	}

	for len(steps) > 0 {
		n := 1
		for n < len(steps) && steps[n].IsPart {
			n++
		}
		if slices.ContainsFunc(steps[:n], isNew) {
			kept = append(kept, steps[:n]...)
		}
		steps = steps[n:]
	}
	return kept
}

// chooseRemedy returns the first remedy of the cause, or without one that of the failure point. The list has the safest first.
func chooseRemedy(found *model.Findings, list []model.Remedy) *model.Remedy {
	name := cmp.Or(found.CauseName(), found.Point())
	if i := slices.IndexFunc(list, func(m model.Remedy) bool { return m.Cause == name && name != "" }); i >= 0 {
		return &list[i]
	}
	if i := slices.IndexFunc(list, func(m model.Remedy) bool { return m.Cause != "" }); i >= 0 && causes.Has(name, causes.EndsProcess) {
		return &list[i] // what keeps the node from starting
	}
	return nil
}

// lacksValues matches a probe with unfilled placeholders.
var lacksValues = regexp.MustCompile(`URL|_IP\b|ACCOUNT`).MatchString

// probeSteps are the command of a question, if it has one. The script of collect takes the place of one that lacks values.
func probeSteps(q *model.Question) []model.AnswerStep {
	hasProbe := q != nil && q.Run != ""
	if !hasProbe || q.Collect != "" && lacksValues(q.Run) {
		return nil
	}
	key := "probe"
	if q.Read {
		key = "probe-read"
	}
	text := Say(key, phrase.Values{Who: q.On, What: q.Shows})
	return []model.AnswerStep{{Says: text, Run: []string{q.Run}, On: new(q.On), ReadOnly: true}}
}

// AskSteps are all that would decide a question: its command, and more logs.
func AskSteps(q *model.Question) []model.AnswerStep {
	steps := probeSteps(q)
	if q != nil && q.Logs != "" {
		steps = append(steps, model.AnswerStep{Says: ToSentence(q.Logs)})
	}
	if q != nil && q.Collect != "" {
		steps = append(steps, model.AnswerStep{Says: Say("collect", phrase.Values{}), Run: []string{q.Collect}})
	}
	return steps
}

// RemedySteps returns a remedy's title with its risks as one step, and then its own steps.
func RemedySteps(m *model.Remedy) []model.AnswerStep {
	title := ToSentence(cmp.Or(m.Action, m.Title))
	head := model.AnswerStep{Says: title, Destroys: m.Destroys != "" || len(m.Steps) == 0 && causes.Has(m.Cause, causes.RemedyMovesData)}
	if m.When != "" {
		head.When = new(m.When)
	}

	for _, risk := range [][2]string{{"this destroys ", m.Destroys}, {"do not do this if ", m.NotWhen}, {"keep ", m.Keep}} {
		if risk[1] != "" {
			head.Says += " " + ToSentence(risk[0]+risk[1])
		}
	}

	origin := ""
	if m.Tried != "" || m.Source != "" || m.Destroys != "" {
		origin = m.Origin()
		head.Says += " (" + ToSentence(origin) + ")"
	}
	if len(m.Steps) > 0 || m.Destroys != "" {
		head.Heading = &model.Heading{Title: title, On: m.On, Destroys: m.Destroys, NotWhen: m.NotWhen, Keep: m.Keep,
			Versions: m.Versions, Origin: origin, Source: m.Source}
	}

	steps := []model.AnswerStep{head}
	for _, s := range m.Steps {
		step := model.AnswerStep{Says: describeStep(s), When: head.When, IsPart: true, ReadOnly: s.ReadOnly,
			Destroys: s.Destroys != "" || m.Destroys != "" && !s.ReadOnly}
		if s.Run != "" {
			step.Run = strings.Split(s.Run, "\n")
		}
		if s.On != "" {
			step.On = new(s.On)
		}
		if s.Destroys != "" {
			step.Says += " " + ToSentence("this destroys "+s.Destroys)
		}
		steps = append(steps, step)
	}
	return steps
}

// describeStep makes a sentence of a step's place and action.
func describeStep(s model.RemedyStep) string {
	switch {
	case s.Place == "":
		return ToSentence(s.Does)
	case s.Action != "":
		return ToSentence(s.Place + ", " + s.Action)
	case s.Run != "":
		return ToSentence("run this " + s.Place)
	}
	return ToSentence(s.Place)
}

// WithCondition puts steps under a condition, beside those that they have.
func WithCondition(steps []model.AnswerStep, when string) []model.AnswerStep {
	for i := range steps {
		if own := steps[i].When; own != nil {
			steps[i].When = new(*own + ", and " + when)
		} else {
			steps[i].When = new(when)
		}
	}
	return steps
}

// FirstCommand returns the first unconditional, non-destructive command of an answer, or the empty string.
func FirstCommand(a *model.Answer) string {
	for _, step := range a.Steps {
		if step.Destroys || step.When != nil {
			break
		}
		if len(step.Run) == 1 {
			return step.Run[0]
		}
	}
	return ""
}
