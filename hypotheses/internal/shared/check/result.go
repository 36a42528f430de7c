package check

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A State is the outcome of the writes.
type State uint8

// The states.
const (
	Open     State = iota // no line shows whether writes committed
	Down                  // they do not commit
	Lost                  // they were dropped, or replaced by another leader's entries
	Delayed               // they committed late
	Impaired              // there is a fault, but it blocked no write
)

// Impact returns the state as reports print it. They have no value for Open.
func (s State) Impact() model.Impact {
	switch s {
	case Down:
		return model.Blocked
	case Lost:
		return model.Lost
	case Impaired:
		return model.NoImpact
	}
	return model.SlowedBy
}

// A Moment is a time and a line. Either is nil if it is not known.
type Moment struct {
	Time *string
	Line *model.Where
}

// A Finding is what a result says of one failure point. Its zero value is "unknown".
type Finding struct {
	IsRuledOut    bool
	IsConsequence bool // of an impossible state, and ruled out for that reason alone
	Says          string
	Proof         []model.Quote
	Missing       []string // the logs or lines that would decide
	Ask           string   // how to get them
}

// A Result is what a check found. In its zero value the state is open and every failure
// point is unknown. Only Confirm gives it a failure point.
type Result struct {
	State       State
	Says        string
	From, To    Moment
	Opening     []model.Quote // see model.Episode
	Leader      *string
	Term, Index *uint64
	Gate        timeline.Gate // before which writes stop; it counts only with a failure point
	Causes      []model.Cause
	Suspects    []model.Suspect
	Followers   []model.Place
	Remedy      string
	ToDecide    *model.Question
	Served      *model.Where   // a line that shows a commit after From
	MemberPoint string         // where replication to one member stops, while a quorum commits
	Assumes     string         // what the program must log for the result to hold; empty if the lines prove it
	Mistake     string         // see model.Episode
	Period      int            // likewise
	Overdue     *model.Overdue // likewise
	IsTentative bool           // its entry has not been shown to wait for too long

	Absence timeline.AbsenceProof // set if it rests on a missing line

	Claim  *Claim           // what it states about the end of the logs; nil if that follows from its episode
	Began  model.Stamp      // the time of the claim's Since; NoStamp if it has none
	Breaks *model.Violation // the safety property that the claim finds broken

	point    *catalogue.Hypothesis
	findings []Finding // in the order of catalogue.Points; nil while all are unknown
}

// IsOngoing reports whether no line shows that it ended.
func (r *Result) IsOngoing() bool { return r.To == Moment{} }

// Point returns the confirmed failure point, or nil.
func (r *Result) Point() *catalogue.Hypothesis { return r.point }

// Finding returns what r says of a failure point, to read or to change.
func (r *Result) Finding(h *catalogue.Hypothesis) *Finding {
	if r.findings == nil {
		r.findings = make([]Finding, len(catalogue.Points))
	}
	return &r.findings[slices.Index(catalogue.Points, h)]
}

// SetCauses sets the causes, and the remedy of the first one.
func (r *Result) SetCauses(causes []model.Cause) {
	r.Causes = causes
	if len(causes) > 0 {
		r.Remedy = causes[0].Remedy
	}
}

// Confirm makes h the failure point, at its last gate. Without a line of proof, h is only suspected.
func (r *Result) Confirm(h *catalogue.Hypothesis, proof []model.Quote) {
	if len(proof) == 0 {
		r.Suspect(h, nil, h.Ask, slices.Clone(h.Lines)...)
		return
	}
	r.point, r.Gate = h, h.Gates[len(h.Gates)-1]
	r.Suspects = []model.Suspect{{Name: h.Name, Score: 1}}
	r.Remedy = cmp.Or(r.Remedy, h.Remedy)
	*r.Finding(h) = Finding{Says: r.Says, Proof: proof}
}

// Suspect makes h the only suspect: the lines point to it and do not prove it. ask says what
// would decide, and missing names those logs or lines.
func (r *Result) Suspect(h *catalogue.Hypothesis, lines []model.Quote, ask string, missing ...string) {
	r.Suspects = []model.Suspect{{Name: h.Name, Score: 1}}
	*r.Finding(h) = Finding{Says: r.Says, Proof: lines, Missing: missing, Ask: ask}
	r.Ask(ask)
}

// SuspectAny makes the failure points in open equal suspects, and rules out the others.
func (r *Result) SuspectAny(open []*catalogue.Hypothesis, lines []model.Quote, ask string) {
	r.RuleOutAll("the logs contain no evidence for it")
	for _, h := range catalogue.Points {
		if !slices.Contains(open, h) {
			continue
		}

		// Where every point is open, the logs may well have all kinds of lines.
		missing := slices.Clone(h.Lines)
		if len(open) == len(catalogue.Points) {
			missing = []string{ask}
		}
		*r.Finding(h) = Finding{Says: r.Says, Proof: AddQuotes(nil, lines...), Missing: missing, Ask: ask}
		r.AddSuspect(h, 1/float64(len(open)))
	}
	r.Ask(ask)
}

// AddSuspect appends a suspect with its score.
func (r *Result) AddSuspect(h *catalogue.Hypothesis, score float64) {
	r.Suspects = append(r.Suspects, model.Suspect{Name: h.Name, Score: score})
}

// Lower turns the confirmed failure point into a suspect.
func (r *Result) Lower(ask string, missing ...string) {
	f := r.Finding(r.point)
	r.point, f.Ask, f.Missing = nil, ask, missing
	r.Ask(ask)
}

// RuleOut rules out one failure point.
func (r *Result) RuleOut(h *catalogue.Hypothesis, why string, proof ...model.Quote) {
	*r.Finding(h) = Finding{IsRuledOut: true, Says: why, Proof: proof}
}

// RuleOutAll rules out every failure point. Confirm or Suspect may follow.
func (r *Result) RuleOutAll(why string) {
	for _, h := range catalogue.Points {
		r.RuleOut(h, why)
	}
}

// Ask sets what would decide the result, such as "give the log of node 2".
func (r *Result) Ask(ask string) {
	r.Remedy, r.ToDecide = "to narrow this down, "+ask, &model.Question{Logs: answer.Capitalize(ask, nil)}
}
