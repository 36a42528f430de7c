package history

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// markUnattributedLogs marks the logs that are known only by their file names, if the members that the lines name already fill
// the configuration. Such a log is usually a rotated piece of one of theirs, and no line says whose. peers holds the members
// that log or are mentioned as peers.
func (h *History) markUnattributedLogs(peers map[*Member]bool) {
	named := generic.Filter(h.Members, func(m *Member) bool { return peers[m] && len(m.Aliases) > 0 })
	isListed := h.HasVoterList("") && len(h.Groups[""].voters) == h.Groups[""].size
	if !isListed && !slices.ContainsFunc(named, func(m *Member) bool { return h.leadsExactly(m, named) }) {
		return
	}

	// An exit needs a row in the table: without one, the member that exited would pass for running, perhaps as the leader.
	nameless := generic.Filter(h.Members, (*Member).isKnownOnlyByFile)
	if slices.ContainsFunc(nameless, func(m *Member) bool { return slices.ContainsFunc(h.FactsBy[m.Index], h.isExit) }) {
		return
	}

	for _, m := range nameless {
		m.IsUnattributed = true
	}
}

// isExit reports whether a line ends its process.
func (h *History) isExit(f *Fact) bool {
	if f.HasSign(model.Died, model.ShuttingDown) {
		return true
	}
	c := h.Options.Packs.Condition(f.Condition())
	return c != nil && c.Effect == "stopped"
}

// isKnownOnlyByFile reports whether no line, label or collector's prefix says who wrote a member's logs.
func (m *Member) isKnownOnlyByFile() bool {
	hasWriter := slices.ContainsFunc(m.Logs, func(log *timeline.Speaker) bool { return log.Writer != "" })
	if len(m.Aliases) > 0 || hasWriter || m.IsWitness {
		return false
	}

	// A second process with a member's ID gets no alias, although its lines name it.
	isSpecific := func(w string) bool { return KindOf(w) < WildcardAlias }
	return !slices.ContainsFunc(m.Lines, func(s *timeline.Sighting) bool {
		return s.Symptom != nil && slices.ContainsFunc(s.Symptom.Self, isSpecific)
	})
}

// leadsExactly reports whether the log of m shows that the named members are the whole cluster. A leader dials every member, so
// a log that has its start and its connections would mention any other.
func (h *History) leadsExactly(m *Member, named []*Member) bool {
	if len(h.Runs[m.Index]) == 0 {
		return false
	}

	leads, connects := false, false
	dialled := map[*Member]bool{m: true}
	for _, f := range Between(h.FactsBy[m.Index], h.Runs[m.Index][0].At, Forever) {
		isConnection := f.Sign == model.LinkUp && f.IsAboutPeer() && f.What() != "gossip"
		leads = leads || f.View == Leads
		connects = connects || isConnection
		if isConnection || impliesMembership(f) {
			dialled[f.About] = true
		}
	}
	return leads && connects && !slices.ContainsFunc(named, func(o *Member) bool { return !dialled[o] })
}
