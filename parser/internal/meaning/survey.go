package meaning

import (
	"github.com/raftdiag/raftdiag/parser/internal/record"
	v "github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// A survey is the guesser's view of a sample. It takes the meaning of keys and wordings from their values.
type survey struct {
	*sample
	hasRisingCommit bool
}

// guess decides the reading of logs whose messages are not the documented statements.
func (s *survey) guess(previous *Reading) {
	s.run(s.findBases, s.findWriters, s.findWritersInText, s.ignoreStrayWriters,
		s.findNodeZero, s.joinOwnEnds, s.findPeers, s.findGroupKey,
		s.findLabels, s.nameOpaqueTypes, s.findDirections,
		s.nameVoices, s.findDirections, s.joinNames, s.refutePeers, s.listNodes,
		s.findFlags, s.findOmittedZeros, s.findPositions, s.findFirstIndex,
		s.chooseStatements, s.checkCommits, s.checkStarts, s.findProposals,
		s.verify, s.withdrawStrangers, s.ignoreOtherTypes,
		func() { s.chooseLogs(previous) })
}

// A column has the values of one key.
type column struct {
	key   *record.Key
	lines []*line
	slots []*record.Slot // one for each line
}

// columns returns those of the slots that accept takes, in the order of their first lines.
func columns(lines []*line, accept func(*record.Slot) bool) (list []*column) {
	byPath := map[string]*column{}
	for _, l := range lines {
		for i := range l.Slots {
			x := &l.Slots[i]
			if !accept(x) {
				continue
			}

			c := byPath[x.Key.Path]
			if c == nil {
				c = &column{key: x.Key}
				byPath[x.Key.Path], list = c, append(list, c)
			}
			if len(c.lines) == 0 || c.lines[len(c.lines)-1] != l {
				c.lines, c.slots = append(c.lines, l), append(c.slots, x)
			}
		}
	}
	return list
}

// isUnused reports whether a slot has no meaning so far.
func (s *survey) isUnused(x *record.Slot) bool {
	f := s.fieldOf(x.Key)
	return !x.Key.IsMapped && (f == v.None || f == v.ID || f == v.Member)
}

// distinct returns the number of different values.
func (c *column) distinct() int {
	seen := map[string]bool{}
	for _, x := range c.slots {
		seen[string(x.Value)] = true
	}
	return len(seen)
}
