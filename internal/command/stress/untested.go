package stress

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/journal"
)

// noteUntested adds to what the steps had to leave out.
func (r *run) noteUntested(what string) {
	if !slices.Contains(r.untested, what) {
		r.untested = append(r.untested, what)
	}
}

// listUntested returns what a run that has passed did not exercise.
func (r *run) listUntested() []string {
	hasCut := slices.ContainsFunc(r.begun, func(s Step) bool { return s.cutsLinks })
	hasLostPower := slices.ContainsFunc(r.begun, func(s Step) bool { return s.cutsPower })

	kinds := []string{"disk faults"}
	if hasLostPower {
		kinds = []string{"torn writes", "disk errors"}
	}
	if !hasCut && r.noPartitions == "" {
		kinds = slices.Insert(kinds, 0, "partitions")
	}
	if !r.IsLinearizable {
		kinds = append(kinds, "stale reads")
	}

	var list []string
	if r.noPartitions != "" {
		list = append(list, "partitions ("+r.noPartitions+")")
	}
	if r.noPowerLoss != "" && !hasLostPower {
		list = append(list, "power loss ("+r.noPowerLoss+")")
	}
	list = append(list, phrase.List(kinds))

	omitted := filter(AllSteps(), func(s Step) bool {
		isListed := s.cutsLinks && !hasCut || s.cutsPower || slices.Contains(r.Skipped, s.Name)
		return !isListed && !slices.ContainsFunc(r.begun, func(ran Step) bool { return ran.Name == s.Name })
	})
	if len(omitted) > 0 {
		list = append(list, phrase.CountOf(len(omitted), "step")+" that --steps omits")
	}
	if len(r.Skipped) > 0 {
		list = append(list, phrase.List(r.Skipped)+" (--skip)")
	}
	if !r.seen.showsSnapshot {
		list = append(list, "snapshots (no transfer was recognised in the logs)")
	}
	return slices.Concat(list, r.untested, r.listUntestedReads())
}

func (r *run) listUntestedReads() (list []string) {
	if r.Read == "" {
		return []string{"lost writes (no " + r.flagOf(journal.ReadFrom) + ")"}
	}

	if unread := filter(r.nodes, func(n *node) bool { return len(n.hasFound) == 0 }); len(unread) > 0 {
		list = append(list, "reads through "+phrase.List(namesOf(unread))+" (none succeeded)")
	}

	if slow := filter(r.nodes, func(n *node) bool { return n.hasUnreadWrites }); len(slow) > 0 {
		list = append(list, "some reads through "+phrase.List(namesOf(slow))+" (they did not fit into --timeout)")
	}

	voters, _ := r.listVoters()
	switch followers := filter(voters, func(n *node) bool { return !n.hasLed }); {
	case len(followers) == 0, slices.Contains(r.Skipped, EachLeader.Name):
	case len(followers) == len(voters):
		list = append(list, "reads under each leader (the logs show none)")
	default:
		list = append(list, "the final reads under "+phrase.Or(namesOf(followers))+" as the leader")
	}
	return list
}
