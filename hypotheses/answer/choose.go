package answer

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// This is the only file that makes an Answer. TestAnswerIsMadeOnce in internal/dev/repo checks that.

// An Input is all that the answer of one group is made from.
type Input struct {
	Group *model.Group

	// Logs are the verified findings of the group's logs and traces. They have a symptom.
	Logs model.Findings
	// Run is what raftdiag stress observed. It is nil for other logs.
	Run *model.Findings

	Withdrawn []model.Claim // that the verifier has taken out of Logs
	Gaps      []Gap         // what the logs of the group lack, whatever is found in them
	Remarks   []string      // sentences that are no findings, such as a count of other incidents

	// Locate follows the write that the chosen findings are about. If it is nil, the answer has no rows.
	Locate func(*model.Findings) Location

	Reading Reading

	// IsOfIncident is set for the answer about one incident, whose caller prints its times. Its headline is the symptom's own sentence.
	IsOfIncident bool
}

// A Location is where writes stop.
type Location struct {
	Rows  []model.HypothesisRow
	Point string   // the hypothesis that the rows confirm; empty if there is none
	Open  []string // the hypotheses between which they do not decide; Point is then empty

	Ask       string            // with Open, the sentence that says what would decide; may be empty
	Step      *model.AnswerStep // or that as the first step; may be nil
	Withdrawn []model.Claim
}

// Choose returns the answer of a group. It chooses the symptom and its cause among the findings, and lists the others.
func (s *Source) Choose(in Input) *model.Answer {
	g, found := in.Group, chooseFindings(in)
	symptom, cause := found.Symptom, deref(found.Cause)

	at := Location{Point: found.Point()}
	if in.Locate != nil {
		at = in.Locate(&found)
	}
	shown := in.Reading.relate(g, &found, at)

	server := deref(g.Server)
	isStartUnknown := server.IsStartUnknown || s.beginsWithLogs(g, &found)

	headline := symptom.Summary
	if isOfRunner := in.Run != nil && symptom == in.Run.Symptom; !isOfRunner && !in.IsOfIncident {
		headline = s.sayHeadline(g, &found, at, isStartUnknown)
	}

	history, figures := symptom.History, symptom.Detail
	if found.Cause != nil {
		history = ""
	}
	if found.Support.IsHeuristic && found.Support.IsRefuted { // they describe that cause, and may be misread
		figures = ""
	}

	unknown, unknownKinds := s.listUnknown(g, &found, in.Gaps)

	return &model.Answer{
		State:    found.State(),
		Scope:    found.Scope(),
		Group:    g.Group,
		Nodes:    orEmpty(found.Nodes()),
		Unsafe:   symptom.IsUnsafe,
		Headline: headline,
		Detail:   JoinSentences(history, figures, shown.detail),
		Episode:  found.Episode(),
		Claim:    symptom.Claim,

		Since:          found.Since(),
		Until:          symptom.Until,
		IsStartUnknown: isStartUnknown,

		FailurePoint: orNil(at.Point),
		OpenPoints:   at.Open,
		Hypotheses:   at.Rows,

		Cause:          orNil(cause.Rule),
		CauseNodes:     orEmpty(findNodesToRepair(g, &found)),
		CauseKind:      kindOfCause(&cause),
		Certainty:      found.Certainty(),
		Because:        cause.Summary,
		PossibleCauses: cause.Possible,
		Rule:           cmp.Or(cause.Requirement, symptom.Requirement),

		Findings:   listFindings(g, &found, headline),
		Deviations: found.Deviations,
		Also:       orEmpty(slices.Concat(listSummaries(found.Others), in.Remarks)),
		Withdrawn:  slices.Concat(in.Withdrawn, at.Withdrawn),
		Pending:    found.Pending,

		Unknown:      orEmpty(unknown),
		UnknownKinds: unknownKinds,

		Proof:    orEmpty(shown.lines),
		Harmless: orEmpty(symptom.Harmless),
		Steps:    publish(shown.arrange(listSteps(g, &found, at))),

		TestFailure:  g.TestRun.Failure,
		Guess:        in.Reading.Guess,
		Data:         server.Data,
		UnknownError: symptom.UnknownError,
	}
}

// chooseFindings returns the symptom of an answer, its cause, and the other findings.
func chooseFindings(in Input) model.Findings {
	if in.Run == nil {
		return in.Logs
	}
	return joinWithRun(in.Group, in.Run, &in.Logs)
}

// sayHeadline returns the symptom's sentence, unless the time or the location says more than its judge could know.
func (s *Source) sayHeadline(g *model.Group, found *model.Findings, at Location, isStartUnknown bool) string {
	symptom := found.Symptom
	switch {
	case hasCeased(symptom):
		return Say("ceased", phrase.Values{What: s.Clock(phrase.ParseTime(symptom.Claim.Until))})
	case subjectOfFindings(found).isDatedRecovery(g):
		return s.sayRecovery(g, found, isStartUnknown)
	case at.Open != nil:
		return JoinSentences(Headline{Says: symptom.Summary, Clause: symptom.Clause}.under(at.Open).Says, at.Ask)
	}
	return symptom.Summary
}

// beginsWithLogs reports whether the incident of some findings begins with the first line, so that it may be older.
func (s *Source) beginsWithLogs(g *model.Group, found *model.Findings) bool {
	isOfEpisode := g.Server == nil && found.Episode() != nil && len(g.Ledgers.Pairs) == 0
	return isOfEpisode && found.Since() != nil && phrase.ParseTime(found.Since()).Equal(s.from)
}

// findNodesToRepair returns the nodes of the cause. Without one, H1 and H5 are the leader's.
func findNodesToRepair(g *model.Group, found *model.Findings) []string {
	if c := found.Cause; c != nil && (c.Rule != "" || len(c.Nodes) > 0) {
		return c.Nodes
	}

	e, point := episodeAt(g, found.Episode()), found.Point()
	if e != nil && e.Leader != nil && (point == causes.NoBroadcast || point == causes.NoCommitAdvance) {
		return []string{*e.Leader}
	}
	return nil
}

// kindOfCause returns how a cause is known. A sentence or a list of possibilities that names neither a cause nor a rule has no kind.
func kindOfCause(c *model.CauseFinding) model.CauseKind {
	isUnnamed := c.Rule == "" && c.Deviation == nil
	if isUnnamed && (c.Summary != "" || len(c.Possible) > 0) {
		return ""
	}
	return c.Basis.Kind()
}

// listFindings returns the findings with their roles.
func listFindings(g *model.Group, found *model.Findings, headline string) (list []model.Finding) {
	add := func(role model.FindingRole, f model.Finding, rule, summary string) {
		list = append(list, model.Finding{Role: role, Rule: rule, Basis: f.Basis, Nodes: orEmpty(f.Nodes), Summary: summary,
			Lines: orEmpty(f.Lines)})
	}

	add(model.SymptomRole, found.Symptom.Finding, found.Symptom.Rule, headline)
	if c := deref(found.Cause); c.Rule != "" || c.Summary != "" || c.Deviation != nil {
		add(model.CauseRole, c.Finding, cmp.Or(deref(c.Deviation).Rule, c.Rule), c.Summary)
	}
	for _, f := range found.Others {
		add(model.OtherRole, f, f.Rule, f.Summary)
	}
	return list
}

// publish returns steps as a report has them: with a list of commands, and without the mark that only served to order them.
func publish(steps []model.AnswerStep) []model.AnswerStep {
	published := make([]model.AnswerStep, len(steps))
	for i, step := range steps {
		step.Run, step.IsFromQuote = orEmpty(step.Run), false
		published[i] = step
	}
	return published
}

func listSummaries(findings []model.Finding) (sentences []string) {
	for _, f := range findings {
		sentences = append(sentences, f.Summary)
	}
	return sentences
}

// Footnotes are what the packs and the inputs add to the one answer that a report shows.
type Footnotes struct {
	Proof        []model.Quote // the answer's lines, with the rest of each record
	Means        string
	Untested     string
	Bugs         []model.KnownBug // those that lose data first
	UnknownError *model.ErrorLine
}

// ForReport returns the answer of a report, from that of its worst group. notes may be nil.
func ForReport(r *model.Report, g *model.Group, ofGroup *model.Answer, notes *Footnotes) *model.Answer {
	a := *ofGroup
	a.Members = g.Members

	a.Harmless = slices.Clip(a.Harmless)
	for _, h := range r.Harmless {
		if !slices.ContainsFunc(a.Harmless, func(o model.Harmless) bool { return o.Kind == h.Kind }) {
			a.Harmless = append(a.Harmless, h)
		}
	}

	if notes != nil {
		a.Proof, a.Means, a.Untested = notes.Proof, notes.Means, notes.Untested
		a.Bugs, a.UnknownError = notes.Bugs, notes.UnknownError
	}
	if len(a.Bugs) > 0 && a.Bugs[0].LosesData {
		a.Steps = withCopyFirst(a.Steps)
	}
	return &a
}

// The functions below return a copy of an answer for a caller that shows it in another setting. None changes what it concludes.

// Renamed returns the answer of a group that has moved to another report, in which it has a new name.
func Renamed(g *model.Group) *model.Answer {
	a := *g.Answer
	a.Group = g.Group
	return &a
}

// WithCommands returns an answer with the steps that fit another kind of installation.
func WithCommands(of *model.Answer, steps []model.AnswerStep) *model.Answer {
	a := *of
	a.Steps = steps
	return &a
}

// WithStart returns an answer with the start that its incident had in lines which are no longer kept.
func WithStart(of *model.Answer, start time.Time) *model.Answer {
	a := *of
	a.Since, a.IsStartUnknown = new(start.UTC().Format(time.RFC3339Nano)), false
	return &a
}
