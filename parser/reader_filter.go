package parser

import (
	"hash/maphash"
	"slices"
	"unsafe"

	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/shape"
)

// A long log comes from few log statements. Most lines are unrelated to Raft and differ only in numbers and IDs, and the
// lines of a persistent fault differ only in their timestamps. The filter recognises such lines by their shape and produces
// their items without parsing them.
//
// It learns from the reader itself (reader_model.go), so it needs no list of envelopes and never changes a result;
// TestFilterChangesNothing checks that.

// A filter holds the models of a reader's most frequent line shapes.
type filter struct {
	shapes map[uint64]*knownShape // by a hash of the shape and the log
	seed   maphash.Seed
	buf    [maxModelBytes]byte
	size   int // bytes that the shapes and their models take
	debt   int // cost of learning that is not yet amortised, in parsed lines
	hits   int // lines of the current trial that were not parsed
	tried  int // lines of the current trial; negative during a pause

	isAfterWindow bool
}

// A knownShape has the models of lines with one shape, such as one for each peer.
type knownShape struct {
	models  []*lineModel // the newest first
	misses  int          // lines that no model matched, since the last attempt to learn
	backoff int          // the misses before the next attempt; it grows while models do not help
}

const (
	maxModelBytes  = 2048    // of a line
	maxFilterBytes = 8 << 20 // beyond it, the filter is cleared
	maxModels      = 16      // of one shape
	minBackoff     = 3

	// Learning a model takes as long as parsing twenty lines. It is charged twenty times that, so a
	// log without repeats pays a twentieth more at most.
	modelCost = 400
	hitGain   = 4
	maxDebt   = 256 * modelCost

	// After a trial in which too few lines were skipped to pay for the search, the filter pauses.
	trialLines = 1 << 11
	minHits    = trialLines / 6
	pauseLines = 8 * trialLines
)

// readFiltered is readAndGuess, which it skips for a line that matches a model.
func (p *reader) readFiltered(s []byte, it *item.Item) verdict {
	f := p.filter
	isEligible := len(s) <= maxModelBytes && !p.IsCut && p.sampled == nil && envelope.JournalBytes(s) == nil // its numbers are words
	if f == nil || !isEligible || f.isPaused(!p.isSampling) {
		return p.readAndGuess(s, it)
	}

	known := f.find(s, p.log)
	for _, m := range known.models {
		if m.isFor(p) && shape.Matches(s, m.line, m.mask) && m.repeat(p, s, it) {
			f.hits, m.wasUsed = f.hits+1, true
			f.debt, known.backoff = max(f.debt-hitGain, 0), max(known.backoff-1, minBackoff)
			return m.verdict
		}
	}

	f.debt = max(f.debt-1, 0)
	known.misses++
	if known.misses >= known.backoff && f.debt < maxDebt {
		known.misses, known.backoff, f.debt = 0, 3*known.backoff, f.debt+modelCost
		if m := p.learnModel(s); m != nil {
			used := slices.DeleteFunc(known.models, func(old *lineModel) bool { return !old.wasUsed })
			known.models = slices.Insert(used[:min(len(used), maxModels-1)], 0, m)
			f.size += 2*len(s) + len(m.items)*int(unsafe.Sizeof(item.Item{})) + int(unsafe.Sizeof(*m))
		}
	}
	return p.readAndGuess(s, it)
}

// isPaused counts a line and reports whether the filter is paused. A new trial starts after a log's sample, since a reading
// changes which lines can be skipped.
func (f *filter) isPaused(isAfterWindow bool) bool {
	if f.isAfterWindow != isAfterWindow {
		f.isAfterWindow, f.tried, f.hits = isAfterWindow, 0, 0
	}

	f.tried++
	if f.tried == trialLines {
		f.tried = 0
		if f.hits < minHits {
			f.tried = -pauseLines
		}
		f.hits = 0
	}
	return f.tried < 0
}

func newFilter() *filter {
	return &filter{shapes: map[uint64]*knownShape{}, seed: maphash.MakeSeed()}
}

// find returns the entry for a line's shape, creating it if necessary.
func (f *filter) find(s []byte, log int) *knownShape {
	key := maphash.Bytes(f.seed, shape.Write(f.buf[:], s)) + uint64(log)
	known := f.shapes[key]
	if known == nil {
		const bytesOfShape = 128 // including its map entry
		f.size += bytesOfShape
		if f.size > maxFilterBytes {
			clear(f.shapes)
			f.size = 0
		}
		known = &knownShape{backoff: minBackoff}
		f.shapes[key] = known
	}
	return known
}
