package parser

import (
	"bytes"
	"slices"
	"strconv"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// convertFabricPeer writes an id as the library does: Fabric's own are decimal.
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

// ignoreOwnAnswer leaves out what a node's own storage threads answer late.
func ignoreOwnAnswer(l *line) bool {
	if s := l.ev.Symptom; len(s.Peer) > 0 && len(s.Self) > 0 && s.Peer[0] == s.Self[0] {
		s.Sign = raftdiag.NoiseLine
	}
	return true
}

// classifyLostEntries tells a log that ends too early from one that holds what it
// should not.
func classifyLostEntries(l *line) bool {
	e := l.ev
	want := e.Commit
	if !e.Has(raftdiag.HasCommit) {
		want = e.Index
	}
	if want <= e.Last {
		e.Symptom.Trouble = raftdiag.Corrupted
	}
	l.quote()
	return true
}

// classifyIndexBeyondEnd is classifyLostEntries for the index behind the last one that is asked for.
func classifyIndexBeyondEnd(l *line) bool {
	if l.ev.Index > 0 {
		l.ev.Index--
	}
	return classifyLostEntries(l)
}

// classifyIndexBeyondUnstable is classifyIndexBeyondEnd where the log's end is given that way too.
func classifyIndexBeyondUnstable(l *line) bool {
	if l.ev.Last > 0 {
		l.ev.Last--
	}
	return classifyIndexBeyondEnd(l)
}

// readEtcdConfig reads voters=(1 2)&&(1 3) learners=(4).
func readEtcdConfig(l *line) bool {
	self, _ := hexAt(l.get("self"))
	l.ev.Config, l.ev.Set = etcdVoters(l.get("text"), self), l.ev.Set|raftdiag.HasConfig
	return true
}

// etcdVoters reads a configuration whose ids are decimal up to raft 3.6, and
// hexadecimal from 3.7 on. An id with a letter tells; else it is that way of
// reading by which the node that speaks is among them.
func etcdVoters(s []byte, self uint64) *raftdiag.Config {
	base := 10
	for w := range bytes.FieldsFuncSeq(s[:bytes.LastIndexByte(s, ')')+1], betweenIDs) {
		if isHexID(w) {
			base = 16
		}
	}
	c := votersIn(s, base)
	if base == 10 && self > 9 && !c.names(self) {
		if x := votersIn(s, 16); x.names(self) {
			return x.Config
		}
	}
	return c.Config
}

// A config is a configuration that is being read.
type config struct{ *raftdiag.Config }

// names reports whether a node is in the configuration.
func (c config) names(id uint64) bool {
	for _, list := range [...][]raftdiag.NodeID{c.Voters, c.VotersOutgoing, c.Learners, c.LearnersNext} {
		if slices.Contains(list, raftdiag.NodeID(id)) {
			return true
		}
	}
	return false
}

func votersIn(s []byte, base int) config {
	list := func(after string) (out []raftdiag.NodeID) {
		i := bytes.Index(s, []byte(after))
		if i < 0 {
			return nil
		}
		rest := s[i+len(after):]
		end := bytes.IndexByte(rest, ')')
		if end < 0 {
			return nil
		}
		for w := range bytes.FieldsSeq(rest[:end]) {
			n, err := strconv.ParseUint(string(w), base, 64)
			if err != nil {
				return nil
			}
			out = append(out, raftdiag.NodeID(n))
		}
		return out
	}
	return config{&raftdiag.Config{AutoLeave: bytes.Contains(s, []byte("autoleave")),
		Voters: list("voters=("), VotersOutgoing: list("&&("), Learners: list("learners=("), LearnersNext: list("learners_next=(")}}
}

// isHexID reports whether a word is an id with a letter, or of sixteen digits.
func isHexID(w []byte) bool {
	letters := false
	for _, c := range w {
		switch {
		case ascii.IsDigit(c):
		case c >= 'a' && c <= 'f':
			letters = true
		default:
			return false
		}
	}
	return letters && len(w) <= 16
}
