package rules

import (
	"strconv"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

// convertFabricPeer converts Fabric's decimal IDs to the library's hexadecimal.
func convertFabricPeer(l *line) bool {
	peer := l.ev.Symptom.Peer
	for i, w := range peer {
		n, err := strconv.ParseUint(w, 10, 64)
		if err != nil {
			return false
		}
		peer[i] = strconv.FormatUint(n, 16)
	}
	return true
}

// ignoreOwnAnswer marks late responses from a node's own storage threads as noise.
func ignoreOwnAnswer(l *line) bool {
	if s := l.ev.Symptom; len(s.Peer) > 0 && len(s.Self) > 0 && s.Peer[0] == s.Self[0] {
		s.Sign = model.NoiseLine
	}
	return true
}

// classifyLostEntries reads an assertion that an index lies within the log. An index beyond its end speaks for itself. One
// before its start was compacted, as happens to intact data too, unless it is the commit index that was stored with that log.
func classifyLostEntries(l *line) bool {
	e := l.ev
	if e.Has(model.HasCommit) && e.Commit <= e.Last {
		e.Symptom.Trouble = model.Corrupted
	}

	l.quote()
	return true
}

// classifyIndexBeyondEnd is classifyLostEntries for a requested range with an exclusive upper bound.
func classifyIndexBeyondEnd(l *line) bool {
	if l.ev.Index > 0 {
		l.ev.Index--
	}
	return classifyLostEntries(l)
}

// classifyIndexBeyondUnstable is classifyIndexBeyondEnd for lines in which the end of the log is exclusive too.
func classifyIndexBeyondUnstable(l *line) bool {
	if l.ev.Last > 0 {
		l.ev.Last--
	}
	return classifyIndexBeyondEnd(l)
}

// readEtcdConfig reads voters=(1 2)&&(1 3) learners=(4).
func readEtcdConfig(l *line) bool {
	self, _ := ascii.ReadHex(l.get("self"))
	l.ev.Config, l.ev.Set = scan.EtcdVoters(l.get("text"), self), l.ev.Set|model.HasConfig
	return true
}
