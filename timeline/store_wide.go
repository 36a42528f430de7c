package timeline

import (
	"encoding/binary"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// A wideEvents holds the events that do not fit into a record. Every replica of every group has one
// for its start; these differ in only a few numbers, so they share the rest.
type wideEvents struct {
	rows    []wideRow
	rests   []*model.Event
	shared  map[model.Event]uint32 // the rests that have a configuration
	configs map[string]*model.Config
	key     []byte
}

// A wideRow has no pointers, so the garbage collector does not scan it.
type wideRow struct {
	rest                         uint32
	time                         model.Stamp
	term                         model.Term
	commit, applied, first, last model.Index
}

// add stores an event and returns its index. It omits the position, group and writer, which the record and the lane hold.
func (w *wideEvents) add(event *model.Event) uint64 {
	e := *event
	row := wideRow{time: e.Time, term: e.Term, commit: e.Commit, applied: e.Applied, first: e.First, last: e.Last}
	e.Time, e.Term, e.Commit, e.Applied, e.First, e.Last = 0, 0, 0, 0, 0, 0
	e.Pos, e.Group, e.Writer = model.Position{}, "", ""
	known := false
	if e.Config != nil {
		e.Config = w.internConfig(e.Config)
		row.rest, known = w.shared[e]
	}

	if !known {
		rest := e
		rest.Text = strings.Clone(e.Text) // it may be part of a large buffer
		row.rest, w.rests = uint32(len(w.rests)), append(w.rests, &rest)
		if e.Config != nil && len(w.shared) < maxShared {
			w.shared[rest] = row.rest
		}
	}

	w.rows = append(w.rows, row)
	return uint64(len(w.rows) - 1)
}

// maxShared bounds the interning maps, for logs in which no two events are alike.
const maxShared = 1 << 15

// internConfig returns the first configuration that was equal to c.
func (w *wideEvents) internConfig(c *model.Config) *model.Config {
	if w.configs == nil {
		w.configs, w.shared = map[string]*model.Config{}, map[model.Event]uint32{}
	}

	w.key = w.key[:0]
	for _, list := range [...][]model.NodeID{c.Voters, c.VotersOutgoing, c.Learners, c.LearnersNext} {
		w.key = binary.AppendUvarint(w.key, uint64(len(list)))
		for _, n := range list {
			w.key = binary.AppendUvarint(w.key, uint64(n))
		}
	}

	if c.AutoLeave {
		w.key = append(w.key, 1)
	}
	if first := w.configs[string(w.key)]; first != nil {
		return first
	}
	if len(w.configs) < maxShared {
		w.configs[string(w.key)] = c
	}
	return c
}

// at returns event n.
func (w *wideEvents) at(n uint64) model.Event {
	row := &w.rows[n]
	e := *w.rests[row.rest]
	e.Time, e.Term, e.Commit, e.Applied, e.First, e.Last = row.time, row.term, row.commit, row.applied, row.first, row.last
	return e
}

// contentIDs numbers the events so that those with the same content and timestamp share a number.
// No event may be added afterwards.
func (w *wideEvents) contentIDs() []uint64 {
	w.shared, w.configs = nil, nil
	contentIDs := make([]uint64, len(w.rows))
	type moment struct {
		time model.Stamp
		kind model.Kind
	}

	// Most events have a unique time and kind, and need not be serialized for comparison.
	first := make(map[moment]int, len(w.rows))
	seen := map[string]uint64{}
	identify := func(i int) {
		e := w.at(uint64(i))
		key := string(e.AppendJSON(nil))
		if _, ok := seen[key]; !ok {
			seen[key] = uint64(i)
		}
		contentIDs[i] = seen[key]
	}

	for i, row := range w.rows {
		at := moment{row.time, w.rests[row.rest].Kind}
		switch other, ok := first[at]; {
		case !ok:
			first[at] = i
			contentIDs[i] = uint64(i)
			continue
		case other >= 0:
			identify(other)
			first[at] = -1
		}
		identify(i)
	}
	return contentIDs
}
