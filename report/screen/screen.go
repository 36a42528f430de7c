// Package screen is the layout that every output shares: a headline, the five hypotheses or the member table,
// quoted evidence, and one next step. Every sentence can be false, so whatever is no finding and does not limit the answer is left
// to the full report.
//
// A [Screen] is built from the typed fields of a report, and can be serialised as JSON. It holds more than 22 rows
// can show; an output with little room drops notes and evidence, and replaces a procedure by its pointer. Its texts
// may come from logs, so an output must sanitise and escape them.
package screen

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// A Screen is the answer for one group, in the order in which it is shown.
type Screen struct {
	Label    Label  `json:"label"`
	Headline string `json:"headline"`
	// Lines follow the headline: the cause, the time and the figures, the step or test that failed, and the group. Each is whole sentences.
	Lines []string `json:"lines"`

	// IsOfDeviation is set if the answer is a broken rule of Raft. Code is its location, if the trace has one.
	IsOfDeviation bool  `json:"-"`
	IsOfLogs      bool  `json:"-"` // that rule is broken in logs, so the hypotheses stay the centre
	Code          *Code `json:"code,omitempty"`

	// IsOfCall is set if the answer is about a call into a library. Its sentence then says all that its evidence does.
	IsOfCall bool `json:"-"`

	// IsOfRows is set if the hypotheses are the centre of the screen. There is no table then.
	IsOfRows bool `json:"-"`

	Hypotheses []Hypothesis `json:"hypotheses,omitempty"` // nil for a crash or a breach that stalls no commit
	Members    *Table       `json:"members,omitempty"`
	Witness    *Witness     `json:"witness,omitempty"` // of a stress run whose reads are not linearizable

	EvidenceTitle string     `json:"evidence_title"`
	Evidence      []Evidence `json:"evidence"` // the strongest first
	Notes         []Note     `json:"notes"`    // the most important first

	// Next is the one next step. It is nil if there is nothing to do, or if that destroys data: the first pointer then names it.
	Next     *Procedure `json:"next"`
	Pointers []Pointer  `json:"pointers"`
	// Rerun is the command that runs the failed test alone. It may be empty.
	Rerun string `json:"rerun,omitempty"`
	// More are commands that show more. The last narrows an answer without a cause, and is otherwise that of the full report.
	More []string `json:"more"`
	// Narrow is the command that narrows an answer without a cause, without the program and the inputs. It is empty for any other.
	Narrow string `json:"-"`

	// These belong to the full report only.
	AllMembers *Table         `json:"all_members,omitempty"` // the member table, if the first screen does without it
	Further    string         `json:"-"`                     // the command whose place in More goes to the one that repeats the failure
	Incidents  *IncidentTable `json:"incidents,omitempty"`
	Latency    *LatencyTable  `json:"latency,omitempty"`
	Details    []Note         `json:"details"`
	Procedures []Procedure    `json:"procedures"` // all of them, with the next step

	kinds     []lineKind // of Lines
	shortTest string     // see Abridge; empty if the test's line has no shorter form
}

// A Label is the first word of a screen.
type Label string

// The labels.
const (
	Down      Label = "DOWN"
	Impaired  Label = "IMPAIRED"
	Recovered Label = "RECOVERED"
	OK        Label = "OK"
	Unknown   Label = "UNKNOWN"
	Unsafe    Label = "UNSAFE"
)

func (l Label) isFault() bool { return l != OK && l != Unknown }

// LabelOf returns the label of an answer.
func LabelOf(a *model.Answer) Label {
	if a.Unsafe {
		return Unsafe
	}

	return LabelOfState(a.State)
}

// LabelOfState returns the label of a state.
func LabelOfState(state model.AnswerState) Label {
	switch state {
	case model.Down:
		return Down
	case model.Impaired:
		return Impaired
	case model.Recovered:
		return Recovered
	case model.Fine:
		return OK
	}
	return Unknown
}

// Options describe the command that produced the report.
type Options struct {
	// Arguments are the inputs as the user typed them, with the flags that select what is read, quoted for a shell.
	// Without them a screen has no More.
	Arguments string
	// HasFlags is set if Arguments holds flags of raftdiag analyze, which only timeline shares.
	HasFlags bool
	// Program is how the user calls raftdiag, if not by that name.
	Program string
	// IsAlone is set if the output names the group itself, and says how many others there are.
	IsAlone bool
}

// New lays out the answer a of group g of a report. It returns nil if a is nil, as when no input had a Raft event.
func New(r *model.Report, a *model.Answer, g *model.Group, o Options) *Screen {
	if a == nil {
		return nil
	}
	return Of(answer.NewSource(r), r, a, g, o)
}

// Of lays out one answer of a report. source must be that of r; g may be nil.
func Of(source *answer.Source, r *model.Report, a *model.Answer, g *model.Group, o Options) *Screen {
	if g == nil {
		g = &model.Group{}
	}

	b := &builder{Source: source, Extent: source.Extent(), report: r, answer: a, group: g, episode: answer.FindIncident(a, g)}
	if o.IsAlone {
		b.Groups = 1
	}
	if len(a.Deviations) > 0 {
		b.deviation = answer.MainDeviation(g)
	}

	s := &Screen{Label: LabelOf(a), IsOfDeviation: b.deviation != nil, Code: b.code(), Rerun: g.TestRun.Rerun, More: []string{}}
	s.IsOfLogs = b.deviation != nil && g.Replay == nil && len(b.deviation.Stacks) == 0
	d := cmp.Or(b.deviation, b.suspect())
	s.IsOfCall = d != nil && (b.isOfCalls() || len(d.Stacks) > 0)

	b.addCentre(s)
	b.addHead(s)
	s.EvidenceTitle, s.Evidence = b.evidence()
	s.shortTest = b.abridgeTest(s)
	b.addNotes(s)
	b.addLatency(s)
	s.Incidents, s.Procedures = ListIncidents(source, g, a), Procedures(a.Steps)
	s.Next, s.Pointers = b.chooseNext(s.Procedures)
	s.useHexIDs(HexIDs(g))
	s.useShortIDs(ShortenIDs(g))

	b.addMore(s, o)
	return s
}

// addCentre adds the witness, the hypotheses or the table.
func (b *builder) addCentre(s *Screen) {
	// With a witness, no entry is stuck, and the members are as the step has left them.
	s.Witness = WitnessOf(b.group.Stress)
	if IsOfWitness(b.answer, b.group.Stress) {
		s.Witness.IsAnswer = true
		return
	}

	if !b.answer.IsNoStall() && !b.isOnlyCrash() {
		s.Hypotheses, s.IsOfRows = b.hypotheses(), b.isOfRows()
	}
	if !s.IsOfRows {
		b.addTable(s)
	}
}

// isOnlyCrash reports whether a crash is the cause, and no line decides any of the hypotheses.
func (b *builder) isOnlyCrash() bool {
	isDecided := func(row model.HypothesisRow) bool { return row.Mark != model.MarkUndecided }
	isCrash := deref(b.deviation).Rule == "panic" || causes.Has(deref(b.answer.Cause), causes.EndsProcess)
	return isCrash && !slices.ContainsFunc(b.answer.Hypotheses, isDecided)
}

// A builder holds the inputs of a screen.
type builder struct {
	*answer.Source
	answer.Extent
	report    *model.Report
	answer    *model.Answer
	group     *model.Group
	episode   *model.Episode   // that the answer is about; may be nil
	deviation *model.Deviation // likewise
}

func deref[T any](p *T) (v T) {
	if p != nil {
		v = *p
	}
	return v
}
