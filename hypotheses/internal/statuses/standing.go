package statuses

import (
	"slices"

	"github.com/raftdiag/raftdiag"
)

// A finalState is the state of one member according to the newest outputs.
type standing struct {
	Node        string
	At          raftdiag.Stamp   // of its newest output; NoStamp if unknown
	Answers     bool             // it responded to the last query
	HasLeader   bool             // that output shows a leader, and no failure or alarm
	Proof       []raftdiag.Quote // that output
	LacksLeader []raftdiag.Quote // set if that output reports no leader
	IsSealed    bool
	NeverJoined []raftdiag.Quote // the newest list of members has it as a voter that never started
}

// listFinalStates returns the state of each member that was queried or is a voter.
func (s *Outputs) listStandings() (list []standing) {
	for _, m := range s.members {
		x := standing{Node: m.Name}
		isListed := slices.Contains(s.voters, m)
		for _, l := range s.snapshots {
			if l.by != m {
				continue
			}
			isListed, x = true, standing{Node: m.Name, At: l.at}
			hasTrouble := l.silent != nil || l.noLeader != nil
			for _, e := range l.answers {
				isSealed := slices.Contains(e.Status.Troubles, "sealed")
				isBetterProof := !x.IsSealed && (x.Proof == nil || len(e.Status.Leader) > 0)
				if isSealed || e.Status.Failed == "" && isBetterProof {
					x.Answers, x.IsSealed, x.Proof = true, isSealed, s.quote(e, "%s responds", m.Name)
				}
				hasTrouble = hasTrouble || len(e.Status.Troubles) > 0
			}
			if l.noLeader != nil {
				x.LacksLeader = s.quoteLeader(l.noLeader, m.Name+" has no leader")
			}
			x.HasLeader = !hasTrouble && l.hasLeader()
		}
		if s.listed != nil {
			for _, p := range s.listed.Status.Peers {
				if p.Unknown && !p.Learner && s.findMember(p.Words) == m {
					x.NeverJoined = s.cite(s.listed.Pos.Source, p.Line, m.Name+" has never started")
				}
			}
		}
		if isListed {
			list = append(list, x)
		}
	}
	return list
}
