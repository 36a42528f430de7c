package logcheck

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
)

// A tally counts lines.
type tally struct {
	lines       int64
	at          model.Position // of the first
	first, last model.Stamp
}

func (t *tally) add(e *model.Event) { t.join(tally{1, e.Pos, e.Time, e.Time}) }

func (t *tally) join(u tally) {
	t.lines, t.at, t.last = t.lines+u.lines, cmp.Or(t.at, u.at), max(t.last, u.last)
	if t.first == model.NoStamp || u.first != model.NoStamp && u.first < t.first {
		t.first = u.first
	}
}

// A channelKey identifies the lines of a lane about one type of message, to or from one peer.
type channelKey struct {
	peer    model.NodeID // 0 if the lines name none
	message model.MessageType
	step    step
}

// A channel counts lines of one kind, and pairs each with an earlier line that says the same.
type channel struct {
	channelKey
	tally
	fields model.Field // that any line prints
	sample sample

	unpaired  []content
	pairs     int64
	pairsTime model.Stamp       // the sum of the times between the lines of a pair
	firstPair [2]model.Position // for the evidence
}

// A content is a line that awaits its repeat.
type content struct {
	values [5]uint64
	line   int64
	time   model.Stamp
}

// maxUnpaired is the longest batch of messages to one peer whose repeat is noticed.
const maxUnpaired = 8

func (c *channel) add(e *model.Event) {
	set := stage.LoggedFields(e)
	c.tally.add(e)
	c.fields |= set

	// An event cannot hold -1, but its line has that key.
	for _, f := range [...]model.Field{model.HasIndex, model.HasCommit} {
		if !set.Has(f) && isNegative(e, f) {
			c.fields |= f
		}
	}

	now := content{[5]uint64{0, 0, e.Entries, uint64(e.Commit), uint64(e.Last)}, e.Pos.Line, e.Time}
	if set.Has(model.HasTerm) {
		now.values[0] = uint64(e.Term)
	}
	if set.Has(model.HasIndex) {
		now.values[1] = uint64(e.Index)
	}

	i := slices.IndexFunc(c.unpaired, func(old content) bool { return old.values == now.values })
	if i < 0 {
		if len(c.unpaired) == maxUnpaired {
			c.unpaired = slices.Delete(c.unpaired, 0, 1)
		}
		c.unpaired = append(c.unpaired, now)
		return
	}

	if c.pairs == 0 {
		c.firstPair = [2]model.Position{{Source: e.Pos.Source, Line: c.unpaired[i].line}, e.Pos}
	}
	c.pairs++
	c.pairsTime += now.time - c.unpaired[i].time
	c.unpaired = slices.Delete(c.unpaired, i, i+1)
}

func isNegative(e *model.Event, f model.Field) bool {
	n, isLogged := e.Logged(f)
	return isLogged && n < 0
}

// isPaired reports whether the lines come in pairs that say the same.
func (c *channel) isPaired() bool {
	// Five pairs in a row are no coincidence. One line in ten may be single, as at the ends of a log.
	areMostPaired := c.pairs >= 5 && 20*c.pairs >= 9*c.lines
	// Heartbeats say the same too. They are evenly spaced, so their pairs take half of the time.
	arePairsClose := 4*c.pairsTime <= c.last-c.first
	return areMostPaired && arePairsClose
}
