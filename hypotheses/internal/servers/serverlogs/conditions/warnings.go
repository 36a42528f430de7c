package conditions

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/model"
)

// isAlarming reports whether a line is a warning, an error or a failed operation, and no rule declares it to be noise.
func isAlarming(f *history.Fact) bool {
	if f.Symptom == nil || f.Sign == model.NoiseLine {
		return false
	}
	return f.Symptom.Level >= model.Warn || f.HasSign(model.MembershipRefused, model.TransferFailed)
}

// longestExcerpt is the number of lines up to which somebody has probably picked each of them.
const longestExcerpt = 30

// listWarnings returns the warnings of an excerpt whose symptom has no cause or only a guess, the newest first. One
// that is too rare to count as a fault may still be the reason.
func (v *view) listWarnings(s symptom, c candidate) (warnings []*history.Fact) {
	isExplained := c.name != "" && c.certainty != model.Possible
	isLong := slices.ContainsFunc(v.Facts, func(f *history.Fact) bool { return f.LastPos.Line > longestExcerpt })
	if isExplained || isLong || s.state == model.Fine || s.isPast {
		return nil
	}

	for _, f := range slices.Backward(v.Facts) {
		isOfGroup := f.Group == v.group || f.Group == ""
		if isOfGroup && isAlarming(f) && !v.IsHealthyAfter(f.By, f.LastPos, f.End) {
			warnings = append(warnings, f)
		}
	}
	return warnings
}
