package agree

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

var hypothesisIDs = []string{"H1", "H2", "H3", "H4", "H5"}

// symbols are the marks as the first screen prints them.
var symbols = map[model.Mark]string{
	model.MarkShown:      "✓",
	model.MarkBroken:     "✗",
	model.MarkUndecided:  "?",
	model.MarkNotReached: "-",
}

func checkRows(s *subject) (breaches []string, applies bool) {
	a := s.report.Answer
	isFault := a.State == model.Down || a.State == model.Impaired
	if !isFault || !s.census.isExact() || len(s.census.counts) == 0 {
		return nil, false
	}

	for _, id := range hypothesisIDs {
		i := slices.IndexFunc(a.Hypotheses, func(row model.HypothesisRow) bool { return row.ID == id })
		if i < 0 {
			return []string{"the answer has no row " + id}, true
		}

		want := symbols[a.Hypotheses[i].Mark] + " " + id
		switch isShown := strings.Contains(s.screen, want); {
		case isShown && a.IsNoStall():
			return []string{fmt.Sprintf("the first screen has %q, although the finding is not a stall", want)}, true
		case !isShown && !a.IsNoStall():
			return []string{fmt.Sprintf("the first screen lacks %q", want)}, true
		}
	}
	return nil, true
}

// namedHypothesis matches a headline that begins with one hypothesis, and not with "H2 or H3".
var namedHypothesis = regexp.MustCompile(`^(H[1-5]) (\w+)`)

func checkPoint(s *subject) (breaches []string, applies bool) {
	a := s.report.Answer
	var named string
	if m := namedHypothesis.FindStringSubmatch(a.Headline); m != nil && m[2] != "or" {
		named = m[1]
	}

	for _, row := range a.Hypotheses {
		if row.ID == "" {
			continue
		}

		isBroken := row.Mark == model.MarkBroken
		if isPoint := a.FailurePoint != nil && *a.FailurePoint == row.Point; isPoint != isBroken {
			breaches = append(breaches, fmt.Sprintf("%s is %s, although it is the failure point: %v", row.ID, row.Mark, isPoint))
		}
		if row.ID == named && !isBroken {
			breaches = append(breaches, fmt.Sprintf("the headline names %s, which is %s", row.ID, row.Mark))
		}
		if a.State == model.Down && row.Mark == model.MarkShown && s.confirms(row.Point) {
			breaches = append(breaches, fmt.Sprintf("%s is shown to work, and its group confirms it", row.ID))
		}
		if row.Count != nil && row.Total != nil && *row.Count > *row.Total {
			breaches = append(breaches, fmt.Sprintf("%s counts %d of %d", row.ID, *row.Count, *row.Total))
		}
	}
	return breaches, len(a.Hypotheses) > 0
}

// confirms reports whether the group of the answer confirms a hypothesis.
func (s *subject) confirms(point string) bool {
	for _, g := range s.report.Groups {
		if g.Group == s.report.Answer.Group {
			return slices.ContainsFunc(g.Hypotheses, func(f model.HypothesisResult) bool { return f.Name == point && f.Verdict == model.Confirmed })
		}
	}
	return false
}
