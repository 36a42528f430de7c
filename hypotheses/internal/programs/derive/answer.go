package derive

import (
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/choose"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/finding"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

func (s Source) answer(c choose.Choice) *model.Answer {
	symptom := c.Symptom.Claim()
	point, open := split(symptom)
	findings := []model.Finding{s.finding(c.Symptom, model.SymptomRole)}
	proof := s.quotes(c.Symptom)

	var cause finding.Claim
	var causeKind model.CauseKind
	if c.Cause != nil {
		cause, causeKind = c.Cause.Claim(), c.Cause.Basis().Kind()
		findings = append(findings, s.finding(*c.Cause, model.CauseRole))
		proof = append(s.quotes(*c.Cause), proof...)
	}
	causeName, _ := split(cause)

	also := []string{}
	for _, f := range c.Others {
		findings, also = append(findings, s.finding(f, model.OtherRole)), append(also, f.Claim().Says)
	}

	var period finding.Period // only a wait has a beginning
	if symptom.Subject.IsWait() {
		period = symptom.Period
	}

	scope := model.ClusterScope
	if stateOf(symptom) == model.Impaired {
		scope = model.NodeScope
	}

	return &model.Answer{
		State: stateOf(symptom), Scope: scope, Group: s.Timeline.Group, Nodes: s.ListNames(symptom.Nodes), Certainty: model.Proven,
		FailurePoint: point, OpenPoints: open, Hypotheses: rowsOf(symptom),
		Cause: causeName, CauseKind: causeKind, CauseNodes: s.ListNames(cause.Nodes), Because: cause.Says,
		Headline: symptom.Says, Detail: symptom.Detail, Findings: findings, Also: also, Proof: proof,
		Since: timeOf(period.From), Until: timeOf(period.To), Steps: stepsOf(cause, symptom),
		Unknown: []string{}, Harmless: []model.Harmless{},
	}
}

// stepsOf returns one step, with the checks of the first claim that has some.
func stepsOf(claims ...finding.Claim) []model.AnswerStep {
	for _, c := range claims {
		if len(c.Checks) > 0 {
			return []model.AnswerStep{{Says: strings.Join(c.Checks, " "), Run: []string{}}}
		}
	}
	return []model.AnswerStep{}
}

func rowsOf(c finding.Claim) (rows []model.HypothesisRow) {
	for _, row := range c.Rows {
		rows = append(rows, model.HypothesisRow{ID: row.ID, Step: row.Step, Point: row.Rule, Mark: row.Mark, Counts: row.Counts})
	}
	return rows
}

func (s Source) finding(f finding.Finding, role model.FindingRole) model.Finding {
	c, rule := f.Claim(), ""
	if only, _ := split(c); only != nil {
		rule = *only
	}
	return model.Finding{Role: role, Rule: rule, Basis: f.Basis(), Nodes: s.ListNames(c.Nodes), Summary: c.Says, Lines: s.quotes(f)}
}

func (s Source) quotes(f finding.Finding) (quotes []model.Quote) {
	for _, line := range f.Lines() {
		at, text := line.Position(), ""
		if s.Text != nil {
			text = s.Text(at)
		}
		quotes = append(quotes, model.Quote{Source: at.Source, Line: at.Line, Text: text, Says: line.Shows,
			Time: line.Event().Time.String(), Node: s.NodeName(line.Lane.Node)})
	}
	return quotes
}

func timeOf(line timeline.Proof) *string {
	if !line.OK() {
		return nil
	}
	return phrase.Stamp(line.Time())
}

func placeOf(line timeline.Proof) *model.Where {
	if !line.OK() {
		return nil
	}
	at := line.Position()
	return &model.Where{Source: at.Source, Line: at.Line}
}
