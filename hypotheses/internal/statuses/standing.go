package statuses

import (
	"slices"

	"github.com/raftdiag/raftdiag"
)

// A standing is what the newest outputs say of one member.
type standing struct {
	Node        string
	At          raftdiag.Stamp   // of its newest answer; NoStamp if it has no time, or gave none
	Answers     bool             // its process answered the last time that it was asked
	HasLeader   bool             // it names a leader then, and reports no trouble
	Proof       []raftdiag.Quote // that answer
	LacksLeader []raftdiag.Quote // it says then that it knows none
	IsSealed    bool
	NeverJoined []raftdiag.Quote // the newest list of members has it as a voter that never started
}

// listStandings returns where each member stands that was asked or is listed.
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
				if isSealed || e.Status.Failed == "" && !x.IsSealed && (x.Proof == nil || len(e.Status.Leader) > 0) {
					x.Answers, x.IsSealed, x.Proof = true, isSealed, s.quote(e, "%s responds", m.Name)
				}
				hasTrouble = hasTrouble || len(e.Status.Troubles) > 0
			}
			if l.noLeader != nil {
				x.LacksLeader = s.quoteLeader(l.noLeader, m.Name+" has no leader")
			}
			x.HasLeader = !hasTrouble && (l.leader != nil || l.isLeader() || l.healthy != nil)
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
