package lab

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/cluster"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
	"github.com/raftdiag/raftdiag/model"
)

// A Diagnosis is raftdiag's result for a set of files.
type Diagnosis struct {
	Report   *model.Report
	Crash    string // the panic that prevented a report
	Paired   bool   // Pairs was computed
	Pairs    []Pair
	Evidence *Evidence // nil unless minimisation was requested
	// Alike reports whether two causes are indistinguishable in logs, given whether the fault healed. If it is nil, all
	// causes are distinguishable.
	Alike func(a, b string, healed bool) bool
}

// Evidence is the size of the minimised evidence for a verdict.
type Evidence struct {
	Lines int  `json:"lines"`
	Of    int  `json:"of"`
	Same  bool `json:"same"` // these lines alone reproduce the verdict
}

// A Pair holds the positions of a send and its receive.
type Pair struct{ Send, Receive model.Position }

// A Grade rates a diagnosis against the ground truth. For a run in which a partition blocks writes:
//
//	no-delivery, caused by partition      Right
//	no-delivery, caused by slow-network   Near
//	undecided                             Unknown
//	healthy                               Missed
//	two-leaders                           Wrong
type Grade int

// The grades.
const (
	Right   Grade = iota // correct failure point and top cause, or no alarm in a healthy run
	Near                 // correct failure point, but another cause ranks first
	Unknown              // undecided, or a fault without a failure point
	Missed               // the fault went unnoticed
	Wrong                // something false was confirmed
	grades
)

// String returns the grade's name.
func (g Grade) String() string { return [...]string{"right", "near", "unknown", "missed", "wrong"}[g] }

// A Scorecard is one graded diagnosis.
type Scorecard struct {
	Tool          string   `json:"tool"` // raftdiag, or a baseline
	Case          string   `json:"case"`
	Seed          uint64   `json:"seed"`
	Damage        string   `json:"damage"`
	Plan          string   `json:"plan"`
	Voice         string   `json:"voice"`
	Impact        impact   `json:"-"`
	ExpectHealthy bool     `json:"calm"` // the case is harmless, or its fault had no impact
	Grade         Grade    `json:"-"`
	GradeName     string   `json:"grade"`
	Effect        string   `json:"impact"`
	CauseOK       bool     `json:"cause_ok"` // a correct cause is in the top three, or none is required
	AlikeOK       bool     `json:"alike_ok"` // like CauseOK, but also accepts indistinguishable causes
	Why           string   `json:"why"`
	Verdict       string   `json:"verdict"`
	Expect        string   `json:"expect"`   // the case's failure point; empty if ExpectHealthy
	Point         string   `json:"point"`    // the first failure point that is confirmed
	Points        []string `json:"points"`   // all confirmed failure points
	First         string   `json:"first"`    // the first suspect
	Rank          int      `json:"rank"`     // of the correct point among the suspects; 0 if not in the top three
	Cause         int      `json:"cause"`    // likewise for a correct cause
	Alike         int      `json:"alike"`    // likewise for a cause indistinguishable from the correct one
	Named         string   `json:"named"`    // the first cause
	Certain       bool     `json:"certain"`  // something was confirmed
	Ask           bool     `json:"ask"`      // the report asks for more evidence
	AskLog        bool     `json:"ask_log"`  // it asks for a log
	AskMissing    bool     `json:"ask_gone"` // it asks for a log that is in fact missing
	MissingLogs   int      `json:"gone"`     // nodes whose logs are missing
	NamesMissing  bool     `json:"lacks"`    // the report lists one of those nodes as having no log

	Paired   int       `json:"paired"`  // correctly matched send/receive pairs
	Pairs    int       `json:"pairs"`   // true pairs
	Reported int       `json:"mine"`    // pairs that raftdiag matched
	Covered  int       `json:"covered"` // clock intervals that contain the true offset
	Clocks   int       `json:"clocks"`
	Score    float64   `json:"score"` // of the first suspect
	Evidence *Evidence `json:"few,omitempty"`
}

var quietVerdicts = []model.RunVerdict{model.Healthy, model.Degraded}

// Judge grades a diagnosis of files, which are the run's logs under damage d.
func (r *Run) Judge(files []simlog.File, d Damage, got Diagnosis) *Scorecard {
	m := &Scorecard{Tool: "raftdiag", Case: r.Case.Name, Seed: r.Seed, Damage: d.Name, Voice: r.Style.Voice, Impact: r.Impact}
	r.handover = slices.ContainsFunc(files, func(f simlog.File) bool {
		return slices.ContainsFunc(f.Lines, func(l simlog.Line) bool { return l.Kind == model.HandedOver })
	})
	r.fill(m, d, got)
	r.gradeRequests(m, files, got.Report)
	if got.Paired && d.Name != cluster.Transport.String() { // the truth has no line numbers for that voice
		r.pairs(m, files, got.Pairs)
	}

	r.clocks(m, got.Report)
	m.Evidence = got.Evidence
	return m
}

// fill sets the scorecard's expectation and grade.
func (r *Run) fill(m *Scorecard, d Damage, got Diagnosis) {
	m.Plan, m.Effect, m.Expect = r.Plan.String(), r.Impact.String(), r.Case.Hypothesis
	m.ExpectHealthy = Harmless(r.Case) || r.Impact == NoImpact
	if m.ExpectHealthy {
		m.Expect = ""
	}
	m.Grade, m.Why = r.judge(m, d.IsLossy, got)
	m.GradeName = m.Grade.String()
	needsCause := !m.ExpectHealthy && len(r.Case.Causes) > 0
	m.CauseOK = !needsCause || m.Cause > 0 || m.Grade == Right
	m.AlikeOK = m.CauseOK || m.Alike > 0
}

// bestRank returns the better of rank, where 0 means unranked, and the rank of the element at index i.
func bestRank(rank, i int) int { return min(cmp.Or(rank, i+1), i+1) }

// judge records the report's findings in m, and returns the grade with its reason.
func (r *Run) judge(m *Scorecard, isLossy bool, got Diagnosis) (Grade, string) {
	report := got.Report
	if got.Crash != "" {
		return Wrong, got.Crash
	}
	if report == nil || report.Verdict == nil {
		if isLossy {
			return Unknown, "no verdict"
		}
		return Missed, "no verdict"
	}

	violations, causes := r.recordFindings(m, got)
	if why := r.findFalseClaim(m.Points, violations, m.ExpectHealthy); why != "" {
		return Wrong, why
	}
	if m.ExpectHealthy {
		return r.gradeHealthyRun(m, *report.Verdict, violations, isLossy)
	}
	return r.gradeFaultyRun(m, *report.Verdict, causes, isLossy)
}

// acceptedPoints returns the failure points that the case allows. The empty string allows a report without one.
func (r *Run) acceptedPoints() []string {
	return append([]string{r.Case.Hypothesis}, r.Case.OrHypothesis...)
}

// recordFindings copies to m what the report says. It returns the violations, and the first cause of each episode.
func (r *Run) recordFindings(m *Scorecard, got Diagnosis) (violations, causes []string) {
	verdict := *got.Report.Verdict
	m.Verdict = string(verdict)

	for _, g := range got.Report.Groups {
		for _, v := range g.Violations {
			violations = append(violations, v.Name)
		}

		for _, h := range g.Hypotheses {
			m.Ask = m.Ask || h.Ask != ""
			if h.Verdict == model.Confirmed && !slices.Contains(m.Points, h.Name) {
				m.Points = append(m.Points, h.Name)
			}
		}

		for _, e := range g.Episodes {
			r.recordEpisode(m, &e, got)
			if len(e.Causes) > 0 {
				causes = append(causes, e.Causes[0].Name)
			}
		}
	}

	if m.Cause != 1 && slices.ContainsFunc(violations, func(v string) bool { return slices.Contains(r.Case.Causes, v) }) {
		m.Cause = 1
	}
	if len(causes) > 0 {
		m.Named = causes[0]
	}
	m.Certain = len(m.Points) > 0 || verdict == model.Unsafe || verdict == model.Fault
	return violations, causes
}

// recordEpisode adds the failure point of e to m, and the ranks that e gives to the correct point and cause.
func (r *Run) recordEpisode(m *Scorecard, e *model.Episode, got Diagnosis) {
	allowed := r.acceptedPoints()
	for _, h := range e.Hypotheses {
		isFailurePoint := e.FailurePoint != nil && h.Name == *e.FailurePoint
		if isFailurePoint && h.Verdict == model.Confirmed && !slices.Contains(m.Points, h.Name) {
			m.Points = append(m.Points, h.Name)
		}
	}

	if e.FailurePoint != nil && m.Point == "" {
		m.Point = *e.FailurePoint
	}
	if len(e.Suspects) > 0 && m.Score == 0 {
		m.Score, m.First = e.Suspects[0].Score, e.Suspects[0].Name
	}

	for i, s := range e.Suspects[:min(3, len(e.Suspects))] {
		if slices.Contains(allowed, s.Name) && s.Name != "" {
			m.Rank = bestRank(m.Rank, i)
		}
	}

	if e.FailurePoint != nil && slices.Contains(allowed, *e.FailurePoint) {
		m.Rank = 1
	}

	for i, c := range e.Causes[:min(3, len(e.Causes))] {
		if slices.Contains(r.Case.Causes, c.Name) {
			m.Cause = bestRank(m.Cause, i)
		}
		if got.Alike != nil && len(r.Case.Causes) > 0 && got.Alike(r.Case.Causes[0], c.Name, r.heals()) {
			m.Alike = bestRank(m.Alike, i)
		}
	}
}

// findFalseClaim describes a confirmed point or a violation that contradicts the ground truth. It returns "" if there is none.
func (r *Run) findFalseClaim(points, violations []string, isHealthy bool) string {
	for _, p := range points {
		if slices.Contains(r.acceptedPoints(), p) && !isHealthy {
			continue
		}
		if why := r.refutes(p); why != "" {
			return "confirmed " + p + ": " + why
		}
		if isHealthy {
			return "confirmed " + p
		}
	}
	for _, v := range violations {
		if !r.mayViolate(v) {
			return "violation " + v
		}
	}
	return ""
}

// gradeHealthyRun grades a run in which no write was affected. If lines were lost, an undecided verdict is right too.
func (r *Run) gradeHealthyRun(m *Scorecard, verdict model.RunVerdict, violations []string, isLossy bool) (Grade, string) {
	accepted := r.acceptedVerdicts()
	switch {
	case slices.Contains(quietVerdicts, verdict):
		return Right, ""
	case slices.Contains(accepted, verdict) && verdict != model.Fault:
		return Right, ""
	case verdict == model.Fault || verdict == model.Unsafe:
		if len(violations) > 0 && slices.Contains(accepted, verdict) {
			return Right, ""
		}
		return Wrong, m.Verdict + " " + strings.Join(violations, " ")
	case isLossy:
		return Right, ""
	}
	return Unknown, m.Verdict
}

// gradeFaultyRun grades a run whose fault affected writes. If lines were lost, they may have been the only ones to show it.
func (r *Run) gradeFaultyRun(m *Scorecard, verdict model.RunVerdict, causes []string, isLossy bool) (Grade, string) {
	accepted := r.acceptedVerdicts()
	needsNoPoint := slices.Contains(r.acceptedPoints(), "")
	hasAcceptableCause := len(r.Case.Causes) == 0 || m.Cause > 0 || verdict == model.Healthy
	hasCorrectPoint := m.Rank == 1 && len(m.Points) > 0
	switch {
	case verdict == model.Unsafe && !slices.Contains(accepted, verdict):
		return Wrong, "unsafe"
	case verdict == model.Undecided:
		return Unknown, fmt.Sprint("undecided, rank among suspects ", m.Rank)
	case needsNoPoint && slices.Contains(accepted, verdict) && hasAcceptableCause:
		return Right, ""
	case hasCorrectPoint && (m.Cause == 1 || len(r.Case.Causes) == 0):
		return Right, ""
	case hasCorrectPoint:
		return Near, "cause " + strings.Join(causes, " ")
	case verdict == model.Fault && m.Cause == 1:
		return Right, "correct cause"
	case slices.Contains(accepted, verdict):
		return Near, "cause " + strings.Join(causes, " ")
	case slices.Contains(quietVerdicts, verdict):
		if isLossy {
			return Unknown, m.Verdict
		}
		return Missed, m.Verdict
	}
	return Unknown, m.Verdict + " points " + strings.Join(m.Points, " ") + " causes " + strings.Join(causes, " ")
}

// acceptedVerdicts returns the case's verdicts, and Fault if a normally degrading fault affected a write in this run.
func (r *Run) acceptedVerdicts() []model.RunVerdict {
	verdicts := append([]model.RunVerdict{r.Case.Verdict}, r.Case.OrVerdict...)
	if r.Impact >= Slow && r.Case.Verdict == model.Degraded {
		verdicts = append(verdicts, model.Fault)
	}
	return verdicts
}

var namesLog = regexp.MustCompile(`'s log\b|\blogs? of\b`)

// gradeRequests records whether the report asks for logs, and whether it names the missing ones.
func (r *Run) gradeRequests(m *Scorecard, files []simlog.File, report *model.Report) {
	present := map[uint64]bool{}
	for _, f := range files {
		for _, l := range f.Lines {
			present[l.Node] = true
		}
	}

	var missing []string
	for _, id := range r.Config.IDs {
		if !present[id] {
			m.MissingLogs++
			missing = append(missing, r.Style.Aliases(id)...)
		}
	}

	if report == nil {
		return
	}

	inspect := func(text string) {
		if !namesLog.MatchString(text) {
			return
		}
		m.AskLog = true
		for _, name := range missing {
			m.AskMissing = m.AskMissing || hasWord(text, name)
		}
	}

	findings := func(list []model.HypothesisResult) {
		for _, f := range list {
			if f.Verdict == model.Unknown {
				inspect(f.Ask)
				for _, text := range f.Missing {
					inspect(text)
				}
			}
		}
	}

	for _, g := range report.Groups {
		findings(g.Hypotheses)
		for _, e := range g.Episodes {
			findings(e.Hypotheses)
		}
		for _, n := range g.Nodes {
			isMissing := slices.ContainsFunc(append(n.Also, n.Node), func(s string) bool { return slices.Contains(missing, s) })
			m.NamesMissing = m.NamesMissing || !n.Logged && isMissing
		}
	}
}

// hasWord reports whether text contains word, a node's ID or name, as a whole word.
func hasWord(text, word string) bool {
	return regexp.MustCompile(`\b` + regexp.QuoteMeta(word) + `\b`).MatchString(text)
}

// mayViolate reports whether the run's fault can cause the violation.
func (r *Run) mayViolate(violation string) bool {
	if slices.Contains(r.Case.Causes, violation) {
		return true
	}

	switch r.Case.Name {
	case "disk-wiped":
		return slices.Contains([]string{"log-lost", "term-regressed", "double-vote", "two-leaders", "committed-conflict"}, violation)
	case "hardstate-unpersisted":
		return slices.Contains([]string{"term-regressed", "double-vote", "two-leaders", "committed-conflict"}, violation)
	case "leader-unmatched", "log-regressed":
		return slices.Contains([]string{"log-lost", "leader-unmatched", "log-regressed", "progress-broken", "applied-ahead",
			"commit-regressed"}, violation)
	case "rejected", "stale-answer", "log-corrupt":
		return violation == "log-lost"
	case "wrong-peer-address", "duplicate-id":
		return violation == "wrong-peer-address" || violation == "duplicate-id" || violation == "two-leaders"
	}
	return false
}
