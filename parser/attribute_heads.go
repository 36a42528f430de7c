package parser

import (
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// threadHeads are the heads of one thread that may still get rows.
type threadHeads struct {
	thread uint32
	rings  [3]ring // progress, messages, entries
}

// A ring holds the newest heads of one sort.
type ring struct {
	heads [4]head
	n     int // ever opened
}

// A head is a line that rows belong to.
type head struct {
	group   string
	id      *identity
	time    raftdiag.Stamp
	touched int64 // the line of the head or of its newest row, counted over all sources
	next    int64 // number of the next row
	total   int64 // rows, or -1
	first   raftdiag.Index
	seen    [8]raftdiag.NodeID
	nseen   int
	node    raftdiag.NodeID // that the head names
	over    bool            // another line of its group's loop came after its list
	block   *readyBlock
}

// headLife is how many lines a head waits for its next row.
const headLife = 200

// open is a new head, in place of the oldest.
func (r *ring) open() *head {
	p := &r.heads[r.n%len(r.heads)]
	*p = head{}
	r.n++
	return p
}

// fit finds the newest head that the row fits: first one that waits for just
// this row, then one that it may belong to although rows are missing. Where alone
// says that one node writes, rows of progress do not go to a list that is over.
func (r *ring) fit(it *item.Item, at int64, alone bool) *head {
	n := min(r.n, len(r.heads))
	var best, loose *head
	score := 0
	for k := range n {
		h := &r.heads[(r.n-1-k)%len(r.heads)]
		if at-h.touched > headLife || h.over && alone && it.Role == item.ProgressRow {
			continue
		}
		exact, may := h.fits(it)
		// A row whose own head is late or lost must not go to another group's,
		// which may wait for just this number.
		if may && (!exact || at-h.touched > 1 || h.isLate(it)) && h.contradicts(it) {
			continue
		}
		switch {
		case !exact:
			if may && loose == nil {
				loose = h
			}
		case best == nil:
			best = h
		case h.group != best.group && (h.next == 0 && h.nseen == 0 || at-h.touched <= 4):
			// Lists of two groups are being printed at a time.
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

// contradicts reports whether the head's group is in a role in which its node does
// not send such a message, or in another term.
func (h *head) contradicts(it *item.Item) bool {
	e, id := &it.Event, h.id
	return it.Role == item.MessageRow && id.states && e.Has(raftdiag.HasType) && e.Type.IsNetwork() && (!canSend(id.role, e.Type) || isOtherTerm(id, e))
}

// isLate reports whether the row was printed well after the head, which other rows
// are not.
func (h *head) isLate(it *item.Item) bool {
	return it.Event.Time != raftdiag.NoStamp && h.time != raftdiag.NoStamp && it.Event.Time-h.time > raftdiag.Stamp(10*time.Millisecond)
}

func isOtherTerm(id *identity, e *raftdiag.Event) bool {
	return e.Has(raftdiag.HasTerm) && uint64(e.Term) != id.now[0] && e.Type != raftdiag.MsgPreVote && e.Type != raftdiag.MsgPreVoteResp
}

// score grades, above 0, how well a row goes with what its head's group is
// known to be.
func (h *head) score(it *item.Item) int {
	const plausible = 100
	e, id := &it.Event, h.id
	if e.Time != raftdiag.NoStamp && h.time != raftdiag.NoStamp && e.Time < h.time {
		return 1 // no row is older than its head
	}
	grade := plausible
	if h.isLate(it) {
		grade -= 60
	}
	switch it.Role {
	case item.MessageRow:
		if id.states && e.Has(raftdiag.HasType) && e.Type.IsNetwork() {
			if !canSend(id.role, e.Type) {
				grade -= 50
			}
			if isOtherTerm(id, e) {
				grade -= 50
			}
			if e.Has(raftdiag.HasCommit) && uint64(e.Commit) == id.now[1] {
				grade++
			}
		}
		if !id.rows || !e.Has(raftdiag.HasIndex|raftdiag.HasType) || e.Reject {
			return grade
		}
		covers := e.Index
		switch e.Type {
		case raftdiag.MsgApp:
			covers = e.LastIndex()
		case raftdiag.MsgAppResp, raftdiag.MsgVote, raftdiag.MsgPreVote:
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
		if id.rows && e.Has(raftdiag.HasNext) {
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
	if it.Role == item.EntryRow && h.first > 0 && it.Event.Has(raftdiag.HasIndex) && it.Event.Index != h.first+raftdiag.Index(it.Row) {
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
