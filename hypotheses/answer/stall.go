package answer

import (
	"cmp"

	"github.com/raftdiag/raftdiag/model"
)

// FindStall returns the episode that the rows H1 to H5 and the timeline of an answer follow. It returns nil if the answer
// does not rest on where an episode stops.
func FindStall(a *model.Answer, g *model.Group) *model.Episode {
	return subjectOfAnswer(a).findStall(g)
}

// StallOf is [FindStall] for the findings from which an answer is made.
func StallOf(found *model.Findings, g *model.Group) *model.Episode {
	return subjectOfFindings(found).findStall(g)
}

func (about subject) findStall(g *model.Group) *model.Episode {
	e := about.findIncident(g)
	if e == nil {
		return nil
	}

	point, confirmed := about.point, deref(e.FailurePoint)
	if point != confirmed && point != cmp.Or(confirmed, e.MemberPoint) {
		return nil
	}
	return e
}

// countVoters returns the number of voters during an episode: those that its entry was followed to, or else the group's.
func countVoters(g *model.Group, e *model.Episode) int {
	followed := 0
	for _, f := range e.Followers {
		if f.Voter {
			followed++
		}
	}
	return cmp.Or(followed, g.Members.CountVoters(), len(g.Voters))
}
