package answer

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/causes"
	"github.com/raftdiag/raftdiag/internal/trait"
	"github.com/raftdiag/raftdiag/internal/verify"
)

// AddAdvice appends steps to those that an answer has. With a proven cause they are the
// safest of its remedies. Otherwise a command that only reads comes first, and the remedy
// stands under a condition. The remedies for worse cases follow, each under its own. q may be nil.
func AddAdvice(a *raftdiag.Answer, g *raftdiag.Group, remedies []raftdiag.Remedy, q *raftdiag.Question) {
	if g.IsOfTest() { // a test has no machines to repair
		remedies, q = slices.DeleteFunc(slices.Clone(remedies), func(m raftdiag.Remedy) bool { return len(m.Steps) > 0 }), nil
	}
	own, m := a.Steps, chooseRemedy(a, remedies)
	var steps []raftdiag.AnswerStep
	switch {
	case m == nil && isProven(a) && len(own) > 0: // nothing is left to decide
	case m == nil:
		steps = askSteps(q)
	case len(m.Steps) == 0 && (isProven(a) || a.FailurePoint != nil): // the catalogue's sentence says where to look
		steps = remedySteps(m)
	case len(own) > 0 && len(m.Steps) > 0 && !isSettled(a) && !isWorthOffering(a, m):
		steps = askSteps(q)
		if len(probeSteps(q)) > 0 && len(steps) > 1 { // more logs tell more than a probe
			steps[0], steps[1] = steps[1], steps[0]
		}
		steps = steps[:min(len(steps), 2)]
	case a.State == raftdiag.Recovered && len(m.Steps) > 0 && trait.Has(m.Cause, trait.NodeIsDown): // they would start a node that runs again
	case a.State == raftdiag.Recovered && m.Destroys != "":
		steps = withCondition(remedySteps(m), "it happens again")
	case isSettled(a) || isProven(a) && len(own) == 0:
		steps = append(provenSteps(a, g, m, q), alternativeSteps(a, g, m, remedies)...)
		if len(own) == 1 && len(own[0].Run) == 0 && (trait.Has(m.Cause, trait.NodeIsDown) || len(g.Voters) == 1 && m.Tried != "") {
			own = nil // the remedy says the same in the system's words
		}
	default:
		steps = append(confirmingSteps(a, g, m, q), alternativeSteps(a, g, m, remedies)...)
	}
	a.Steps = slices.Concat(own, withoutRepeats(steps, own))
	guardUnjustifiedLosses(a, g)
}

// guardUnjustifiedLosses puts the steps that destroy data under a condition, unless the cause is proven and no data is at stake
// that only the node to repair has.
func guardUnjustifiedLosses(a *raftdiag.Answer, g *raftdiag.Group) {
	if !isProven(a) || trait.Has(*a.Cause, trait.RemedyMovesData) && !verify.HasBetterCopy(a, g, CauseNodes(a)) {
		a.Steps = guardLosses(a.Steps)
	}
}

// addFirstStep gives every answer but fine and recovered a first step that destroys nothing, unless the cause is proven and a
// better copy exists. Where the cluster is down and the figures do not say whose data to keep, it is to copy all data.
func addFirstStep(a *raftdiag.Answer, g *raftdiag.Group) {
	if a.Data != nil && len(a.Data.Keep) == 0 && a.State == raftdiag.Down && DestroysData(a) {
		PutCopyFirst(a)
	}
	lacks := len(a.Steps) == 0 && !IsCalm(a)
	risks := len(a.Steps) > 0 && a.Steps[0].Destroys && !(isProven(a) && verify.HasBetterCopy(a, g, CauseNodes(a)))
	if lacks || risks {
		a.Steps = slices.Insert(slices.Clone(a.Steps), 0, readingStep(a, g))
	}
}

func isProven(a *raftdiag.Answer) bool { return a.Cause != nil && a.Certainty == raftdiag.Proven }

// isSettled reports whether the cause is proven, and says what to repair. A lost quorum does not.
func isSettled(a *raftdiag.Answer) bool { return isProven(a) && *a.Cause != "quorum-lost" }

// isWorthOffering reports whether the remedy of an unproven cause may follow the step that tests
// it: for a likely cause of trouble that lasts. It may destroy data only on a node that cannot go on.
func isWorthOffering(a *raftdiag.Answer, m *raftdiag.Remedy) bool {
	return a.Certainty != raftdiag.Possible && IsTrouble(a) && (m.Destroys == "" || trait.Has(m.Cause, trait.StopsNode))
}

// provenSteps are the remedy of a proven cause. If it destroys data and no line shows that a
// better copy exists, a step that reads comes first.
func provenSteps(a *raftdiag.Answer, g *raftdiag.Group, m *raftdiag.Remedy, q *raftdiag.Question) []raftdiag.AnswerStep {
	if m.Destroys == "" || verify.HasBetterCopy(a, g, CauseNodes(a)) {
		return remedySteps(m)
	}
	first, rest := splitReading(m, q)
	return append(first, rest...)
}

// confirmingSteps are a step that tests an unproven cause, unless the answer has its own, and
// then its remedy under a condition.
func confirmingSteps(a *raftdiag.Answer, g *raftdiag.Group, m *raftdiag.Remedy, q *raftdiag.Question) []raftdiag.AnswerStep {
	first, rest := splitReading(m, q)
	if len(a.Steps) > 0 && m.Destroys == "" {
		first, rest = nil, remedySteps(m)
	} else if len(a.Steps)+len(first) == 0 {
		first = askSteps(q)
	}
	return append(first, withCondition(rest, conditionOf(a, g, m))...)
}

// splitReading returns the reading step with which a remedy begins, or else the probe, and the remedy's other steps.
func splitReading(m *raftdiag.Remedy, q *raftdiag.Question) (first, rest []raftdiag.AnswerStep) {
	steps := remedySteps(m)
	if len(m.Steps) == 0 || !onlyReads(m.Steps[0]) {
		return probeSteps(q), steps
	}
	steps[1].When, steps[1].IsPart = nil, false
	return steps[1:2:2], slices.Concat(steps[:1], steps[2:])
}

// alternativeSteps are the remedies of the cause that follow m and have a condition of their
// own, and the first without one if m is only for a special case.
func alternativeSteps(a *raftdiag.Answer, g *raftdiag.Group, m *raftdiag.Remedy, list []raftdiag.Remedy) (steps []raftdiag.AnswerStep) {
	if !IsTrouble(a) || a.Certainty == raftdiag.Possible {
		return nil
	}
	lacksUsual := strings.HasPrefix(m.Title, "Only if ")
	for i := range list {
		other := &list[i]
		isConditional := conditionalTitle.MatchString(other.Title)
		if other == m || other.Cause != m.Cause || len(other.Steps) == 0 || !isConditional && !lacksUsual {
			continue
		}
		lacksUsual = lacksUsual && isConditional
		more := remedySteps(other)
		if !isProven(a) && !trait.Has(m.Cause, trait.LacksQuorum|trait.NodeIsDown) { // who is lost for good, the reader knows
			more = withCondition(more, conditionOf(a, g, other))
		}
		steps = append(steps, more...)
	}
	return steps
}

// conditionOf says what must be true for the remedy of a cause that is not proven.
func conditionOf(a *raftdiag.Answer, g *raftdiag.Group, m *raftdiag.Remedy) string {
	if m.If != "" {
		return m.If
	}
	cause := a.Because
	if causes.Get(m.Cause).Says != "" || cause == "" {
		cause = sayCause(m.Cause, "the cause is "+m.Cause, about(g, CauseNodes(a)))
	}
	for _, end := range []string{". ", ", so ", ": "} {
		cause, _, _ = strings.Cut(cause, end)
	}
	return "it is confirmed that " + Uncapitalize(strings.TrimSuffix(cause, "."), CauseNodes(a))
}

// generalTool matches the programs that show the same, whatever their arguments.
var generalTool = regexp.MustCompile(`^(df|iostat|vmstat|nc|ping|openssl|dmesg|getent) `)

// withoutRepeats leaves out the steps whose commands all stand in earlier ones.
func withoutRepeats(steps, earlier []raftdiag.AnswerStep) []raftdiag.AnswerStep {
	keyOf := func(command string) string { return cmp.Or(generalTool.FindString(command), command) }
	given := map[string]bool{}
	for _, step := range earlier {
		for _, command := range step.Run {
			given[keyOf(command)] = true
		}
	}
	return slices.DeleteFunc(steps, func(step raftdiag.AnswerStep) bool {
		isNew := func(command string) bool { return !given[keyOf(command)] }
		return len(step.Run) > 0 && !step.Destroys && !slices.ContainsFunc(strings.Split(strings.Join(step.Run, "; "), "; "), isNew)
	})
}

// CauseNodes are the nodes that an answer's remedy is for.
func CauseNodes(a *raftdiag.Answer) []string {
	if len(a.CauseNodes) > 0 {
		return a.CauseNodes
	}
	return a.Nodes
}

// chooseRemedy returns the first remedy of the answer's cause, or without a cause that of
// its failure point. The list has the safest first.
func chooseRemedy(a *raftdiag.Answer, list []raftdiag.Remedy) *raftdiag.Remedy {
	name := deref(a.Cause)
	if name == "" {
		name = deref(a.FailurePoint)
	}
	if i := slices.IndexFunc(list, func(m raftdiag.Remedy) bool { return m.Cause == name && name != "" }); i >= 0 {
		return &list[i]
	}
	if i := slices.IndexFunc(list, func(m raftdiag.Remedy) bool { return m.Cause != "" }); i >= 0 && trait.Has(name, trait.EndsProcess) {
		return &list[i] // what keeps the node from starting
	}
	return nil
}

// lacksValues matches a probe that has words to be filled in.
var lacksValues = regexp.MustCompile(`URL|_IP\b|ACCOUNT`).MatchString

// probeSteps are the command of a question, if it has one. The script of collect takes the place of one that lacks values.
func probeSteps(q *raftdiag.Question) []raftdiag.AnswerStep {
	if q == nil || q.Run == "" || q.Collect != "" && lacksValues(q.Run) {
		return nil
	}
	key := "probe"
	if q.Read {
		key = "probe-read"
	}
	return []raftdiag.AnswerStep{{Says: say(key, values{who: q.On, what: q.Shows}), Run: []string{q.Run}, On: ptr(q.On), ReadOnly: true}}
}

// askSteps are all that would decide a question: its command, and more logs.
func askSteps(q *raftdiag.Question) []raftdiag.AnswerStep {
	steps := probeSteps(q)
	if q != nil && q.Logs != "" {
		steps = append(steps, raftdiag.AnswerStep{Says: toSentence(q.Logs)})
	}
	if q != nil && q.Collect != "" {
		steps = append(steps, raftdiag.AnswerStep{Says: say("collect", values{}), Run: []string{q.Collect}})
	}
	return steps
}

// readingStep is a step that changes nothing, for an answer that has no better one.
func readingStep(a *raftdiag.Answer, g *raftdiag.Group) raftdiag.AnswerStep {
	key := "read-logs"
	switch steps := probeSteps(g.ToDecide); {
	case g.Test != "":
		key = "read-test"
	case len(steps) > 0:
		return steps[0]
	case len(a.Proof) > 0:
		key = "read-proof"
	}
	return raftdiag.AnswerStep{Says: say(key, values{})}
}

var (
	// Only if the disk of m2 is lost: put a new member in its place
	conditionalTitle = regexp.MustCompile(`^(?:Only if|If) (.+?): (.+)$`)
	// on every member: check free space and inodes
	placedRemark = regexp.MustCompile(`^((?:on|from|between|for) (?:[^:.]|[:.]\S)+)(?:: (.+))?$`)
	// on m1, m2 and m3, after they were stopped: the comma that is not part of a list of nodes
	remarkAfterPlace = regexp.MustCompile(`, (?:after|if|unless|once|one|for|from|with|when|while|before|since|the|as|and|then|not|but|where|until|at|in)\b`)
	// on m1: check the free space. Packs written for earlier releases say "shows".
	readsOnly = regexp.MustCompile(`^(?:(?:on|from|between|for) .+?: )?(?:check|shows) `)
	// on m1: check that writes succeed
	checksResult = regexp.MustCompile(`(?:^|: )(?:check that|shows that it worked)`)
	// shows, starts, copies: the remark says what the command does, not what to do
	thirdPerson = regexp.MustCompile(`^[a-z]+[^s\W]s\b`)
)

// remedySteps returns a remedy's title with its risks as one step, and then its own steps.
func remedySteps(m *raftdiag.Remedy) []raftdiag.AnswerStep {
	head := raftdiag.AnswerStep{Says: toSentence(m.Title), Destroys: m.Destroys != "" || len(m.Steps) == 0 && trait.Has(m.Cause, trait.RemedyMovesData)}
	if match := conditionalTitle.FindStringSubmatch(m.Title); match != nil && len(m.Steps) > 0 {
		head.When, head.Says = ptr(match[1]), toSentence(match[2])
	}
	if len(m.Steps) > 0 {
		head.Heading = &raftdiag.Heading{Title: head.Says, Destroys: m.Destroys, NotWhen: m.NotWhen, Keep: m.Keep, Versions: m.Versions, Source: m.Source}
		if m.Tried != "" || m.Source != "" || m.Destroys != "" {
			head.Heading.Origin = m.Origin()
		}
	}
	for _, risk := range [][2]string{{"destroys", m.Destroys}, {"not-when", m.NotWhen}, {"keep", m.Keep}} {
		if risk[1] != "" {
			head.Says += " " + say(risk[0], values{what: strings.TrimSuffix(risk[1], ".")})
		}
	}
	if m.Tried != "" || m.Source != "" || m.Destroys != "" {
		head.Says += " (" + toSentence(m.Origin()) + ")"
	}
	steps := []raftdiag.AnswerStep{head}
	for _, s := range m.Steps {
		step := raftdiag.AnswerStep{When: head.When, Destroys: s.Destroys != "" || m.Destroys != "" && !onlyReads(s), IsPart: true, ReadOnly: onlyReads(s)}
		if s.Run != "" {
			step.Run = strings.Split(s.Run, "\n")
		}
		step.Says, step.On = describeStep(s)
		if s.Run != "" && checksResult.MatchString(s.Does) && !strings.Contains(s.Does, " If ") {
			step.Says += " " + say("if-not", values{})
		}
		if s.Destroys != "" {
			step.Says += " " + say("destroys", values{what: s.Destroys})
		}
		steps = append(steps, step)
	}
	return steps
}

// describeStep makes a sentence of the remark on a step, and finds where it is taken.
func describeStep(s raftdiag.RemedyStep) (says string, on *string) {
	place, does := "", s.Does
	if match := placedRemark.FindStringSubmatch(does); match != nil {
		place, does = match[1], match[2]
	}
	if where, ok := strings.CutPrefix(place, "on "); ok {
		if i := remarkAfterPlace.FindStringIndex(where); i != nil {
			where = where[:i[0]]
		}
		on = &where
	}
	if s.Run != "" && thirdPerson.MatchString(does) && !strings.HasPrefix(does, "this ") {
		does = "this " + does
	}
	switch {
	case place == "" && s.Run != "" && strings.HasPrefix(does, "on "):
		return toSentence("run this " + does), nil
	case place == "":
		return toSentence(does), nil
	case does == "" && s.Run != "":
		return toSentence("run this " + place), on
	case does == "":
		return toSentence(place), on
	}
	return toSentence(place + ", " + does), on
}

// onlyReads reports whether a step is a read-only command. Packs mark one by starting its text with "check".
func onlyReads(s raftdiag.RemedyStep) bool {
	return s.Run != "" && s.Destroys == "" && readsOnly.MatchString(s.Does)
}

// withCondition puts steps under a condition, beside those that they have.
func withCondition(steps []raftdiag.AnswerStep, when string) []raftdiag.AnswerStep {
	for i := range steps {
		if own := steps[i].When; own != nil {
			steps[i].When = ptr(*own + ", and " + when)
		} else {
			steps[i].When = ptr(when)
		}
	}
	return steps
}
