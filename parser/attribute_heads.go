package parser

import (
	"time"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// threadHeads are the heads of one thread that may still get rows.
type threadHeads struct {
	thread uint32
	rings  [3]ring // progress, messages, entries
}

// A ring holds the most recent heads of one kind.
type ring struct {
	heads [4]head
	n     int // total opened so far
}

// A head is the header line of a list, such as "Outgoing messages from G:". Its rows do not repeat the group.
type head struct {
	group   string
	id      *identity
	time    model.Stamp
	touched int64 // the line of the head or of its newest row, counted over all sources
	next    int64 // number of the next row
	total   int64 // announced number of rows, or -1
	first   model.Index
	seen    [8]model.NodeID
	nseen   int
	node    model.NodeID // the node named in the header, or 0
	over    bool         // the group's Ready loop has moved past this list
	block   *readyBlock
}

// headLife is how many lines a head waits for its next row.
const headLife = 200

// open returns a new head, evicting the oldest.
func (r *ring) open() *head {
	p := &r.heads[r.n%len(r.heads)]
	*p = head{}
	r.n++
	return p
}

// fit finds the head of a row. It prefers the newest head that expects exactly this row, then one that fits if rows were
// lost. If the writer is a single node (alone), a finished progress list accepts no more rows.
func (r *ring) fit(it *item.Item, at int64, alone bool) *head {
	n := min(r.n, len(r.heads))
	var best, loose *head
	score := 0
	for k := range n {
		h := &r.heads[(r.n-1-k)%len(r.heads)]
		isFinished := h.over && alone && it.Role == item.ProgressRow
		if at-h.touched > headLife || isFinished {
			continue
		}

		exact, may := h.fits(it)
		// A row whose own head is late or lost must not join another group's head that happens to expect its number.
		followsDirectly := exact && at-h.touched <= 1 && !h.isLate(it)
		if may && !followsDirectly && h.contradicts(it) {
			continue
		}

		switch {
		case !exact:
			if may && loose == nil {
				loose = h
			}
		case best == nil:
			best = h
		case h.group != best.group && (h.isEmpty() || at-h.touched <= 4):
			// The lists of two groups are interleaved.
			if score == 0 {
				score = best.score(it)
			}
			if other := h.score(it); other > score {
				best, score = h, other
			}
		}
	}

	if best == nil {
		return loose
	}
	return best
}

func (h *head) isEmpty() bool { return h.next == 0 && h.nseen == 0 }

// contradicts reports whether the node's role or term in the head's group rules out the message in the row.
func (h *head) contradicts(it *item.Item) bool {
	e, id := &it.Event, h.id
	if it.Role != item.MessageRow || !id.canCheck(e) {
		return false
	}
	return !canSend(id.role, e.Type) || isOtherTerm(id, e)
}

// canCheck reports whether message e can be checked against the node's role and term.
func (id *identity) canCheck(e *model.Event) bool {
	return id.states && e.Has(model.HasType) && e.Type.IsNetwork()
}

// isLate reports whether the row was logged unusually long after the head.
func (h *head) isLate(it *item.Item) bool {
	return it.Event.Time != model.NoStamp && h.time != model.NoStamp && it.Event.Time-h.time > model.Stamp(10*time.Millisecond)
}

func isOtherTerm(id *identity, e *model.Event) bool {
	return e.Has(model.HasTerm) && uint64(e.Term) != id.now[0] && !isPreVote(e.Type)
}

// score rates how well a row matches the known state of the head's group. Higher is better.
func (h *head) score(it *item.Item) int {
	const plausible = 100
	e, id := &it.Event, h.id
	if e.Time != model.NoStamp && h.time != model.NoStamp && e.Time < h.time {
		return 1 // no row is older than its head
	}

	grade := plausible
	if h.isLate(it) {
		grade -= 60
	}

	switch it.Role {
	case item.MessageRow:
		if id.canCheck(e) {
			if !canSend(id.role, e.Type) {
				grade -= 50
			}
			if isOtherTerm(id, e) {
				grade -= 50
			}
			if e.Has(model.HasCommit) && uint64(e.Commit) == id.now[1] {
				grade++
			}
		}

		if !id.rows || !e.Has(model.HasIndex|model.HasType) || e.Reject {
			return grade
		}

		covers := e.Index
		switch e.Type {
		case model.MsgApp:
			covers = e.LastIndex()
		case model.MsgAppResp, model.MsgVote, model.MsgPreVote:
		default:
			return grade
		}

		switch {
		case covers > id.last:
			grade -= 40
		case covers == id.last:
			grade += 5
		}
	case item.ProgressRow:
		if id.rows && e.Has(model.HasNext) {
			switch {
			case e.Next > id.last+1:
				grade -= 40
			case e.Next == id.last+1:
				grade += 5
			}
		}
	}
	return grade
}

func (h *head) fits(it *item.Item) (exact, may bool) {
	if it.Role == item.ProgressRow {
		for _, p := range h.seen[:min(h.nseen, len(h.seen))] {
			if p == it.Event.Peer {
				return false, false
			}
		}
		return true, true
	}

	if h.total >= 0 && it.Row >= h.total {
		return false, false
	}

	canCheckIndex := it.Role == item.EntryRow && h.first > 0 && it.Event.Has(model.HasIndex)
	if canCheckIndex && it.Event.Index != h.first+model.Index(it.Row) {
		return false, false
	}
	return it.Row == h.next, it.Row >= h.next
}

func (h *head) addRow(it *item.Item, at int64) {
	h.touched = at
	if it.Role == item.ProgressRow {
		h.seen[h.nseen%len(h.seen)] = it.Event.Peer
		h.nseen++
		return
	}
	h.next = it.Row + 1
}

// A lastRow is the latest row, kept to detect duplicated lines.
type lastRow struct {
	by   *writer
	line int64
	role item.Role
	time model.Stamp
	head *head
	model.Message
	model.Progress
}

func (l *lastRow) isRepeatedBy(w *writer, it *item.Item, at int64) bool {
	e := &it.Event
	isNextRow := l.by == w && l.line == at-1 && l.role == it.Role
	if !isNextRow {
		return false
	}
	return l.time == e.Time && l.Message == e.Message && l.Progress == e.Progress
}

// maxThreads limits the threads tracked per writer.
const maxThreads = 128

func (w *writer) ring(thread uint32, which int) *ring {
	for i := range w.heads {
		if w.heads[i].thread == thread {
			return &w.heads[i].rings[which]
		}
	}

	if len(w.heads) < maxThreads {
		w.heads = append(w.heads, threadHeads{thread: thread})
		return &w.heads[len(w.heads)-1].rings[which]
	}

	w.evicted++
	old := &w.heads[w.evicted%maxThreads]
	*old = threadHeads{thread: thread}
	return &old.rings[which]
}

// endProgressList closes a group's progress lists when the thread logs the next line of its Ready loop.
func (w *writer) endProgressList(thread uint32, group string) {
	for i := range w.heads {
		if w.heads[i].thread != thread {
			continue
		}
		r := &w.heads[i].rings[0]
		for k := range min(r.n, len(r.heads)) {
			if h := &r.heads[k]; h.group == group {
				h.over = true
			}
		}
		return
	}
}
