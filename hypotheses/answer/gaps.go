package answer

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// A Gap is something that the logs do not show, and that limits only some answers. An output tells which by its kind.
type Gap struct {
	Kind model.UnknownKind
	Says string
}

// listUnknown returns what the logs do not show, and the kind of each. The kinds are nil if all are limits of the findings.
func (s *Source) listUnknown(g *model.Group, found *model.Findings, ofGroup []Gap) (texts []string, kinds []model.UnknownKind) {
	gaps := slices.Concat(s.listSuspectPoints(g, found), ofGroup)
	if len(gaps) == 0 {
		return orEmpty(found.Limits), nil
	}

	texts, kinds = slices.Clone(found.Limits), slices.Repeat([]model.UnknownKind{model.UnknownOther}, len(found.Limits))
	for _, gap := range gaps {
		texts, kinds = append(texts, gap.Says), append(kinds, gap.Kind)
	}
	return texts, kinds
}

// listSuspectPoints names the failure points that are still possible, for the author of a program whose stall nothing locates or explains.
func (s *Source) listSuspectPoints(g *model.Group, found *model.Findings) []Gap {
	e := episodeAt(g, found.Episode())
	isKnown := found.Point() != "" || deref(found.Cause).Deviation != nil
	if e == nil || isKnown || g.Server != nil {
		return nil
	}

	if says := SaySuspects(e); says != "" && s.isForAuthor(g, e) {
		return []Gap{{model.UnknownPoint, says}}
	}
	return nil
}
