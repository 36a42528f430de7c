package timeline

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// ConcurrentLogs are two logs of one node that cover the same time, with messages in the same format and at different timestamps.
type ConcurrentLogs struct {
	Node    model.NodeID
	Sources [2]string // the last file of each

	// Differ is set if each has messages that the other lacks, so two processes wrote them. Otherwise they may also be copies with the
	// timestamps of different collectors.
	Differ bool
}

// ListConcurrentLogs returns at most one pair of logs for each node in the lives of a group, sorted by node.
func ListConcurrentLogs(lives []*Timeline) (all []ConcurrentLogs) {
	for _, t := range lives {
		for _, l := range t.Lanes {
			if l.col.concurrent != nil {
				logs := *l.col.concurrent
				logs.Node = l.Node
				all = append(all, logs)
			}
		}
	}

	slices.SortFunc(all, func(a, b ConcurrentLogs) int { return cmp.Compare(a.Node, b.Node) })
	return slices.Compact(all)
}

// findConcurrentLogs returns a pair of the logs, preferably one that differs, or nil. They must be sorted by their first timestamps,
// and not yet merged, since that drops the lines which copies have in common.
func findConcurrentLogs(logs []nodeLog) (found *ConcurrentLogs) {
	const mostPairs = 16 // each costs several passes over both logs

	pairs := 0
	for i, a := range logs {
		if a.time == 0 {
			continue
		}

		end := a.col.lastTime()
		for _, b := range logs[i+1:] {
			if b.time >= end || pairs == mostPairs {
				break
			}

			pairs++
			if a.isTraced != b.isTraced || !haveSameStatements(a.col, b.col) {
				continue
			}

			both := overlap{a.col, b.col, b.time, min(end, b.col.lastTime())}
			if !both.differsBy(hashTimedMessage) {
				continue
			}

			found = &ConcurrentLogs{Sources: [2]string{a.feed.name, b.feed.name}, Differ: both.differsBy(hashMessage)}
			if found.Differ {
				return found
			}
		}
	}
	return found
}

// A lineKind holds the attributes by which a program may choose the statement, and so the log level, of a line.
type lineKind struct {
	kind                 model.Kind
	mtype                model.MessageType
	isReject, hasEntries bool
}

// A lineShape is what the lines of one logging statement about one peer have in common.
type lineShape struct {
	lineKind
	fields   uint64
	from, to uint16
}

func (c *column) listShapes() map[lineShape]bool {
	shapes := map[lineShape]bool{}
	for i := range c.n {
		r := c.at(i)
		shape := lineShape{lineKind: lineKind{kind: r.kind, mtype: r.mtype}, fields: r.set & setMask}
		if r.isMessage() {
			shape.from, shape.to = r.from, r.to
			shape.isReject, shape.hasEntries = r.isReject(), r.mtype == model.MsgApp && r.d != 0
		}
		shapes[shape] = true
	}
	return shapes
}

// haveSameStatements reports whether two logs look like whole logs of one program. A process that divides its lines between stdout and
// stderr writes no statement to both, and a program and its library log the same message with different fields.
func haveSameStatements(a, b *column) bool {
	first, second := a.listShapes(), b.listShapes()
	fields := map[lineKind][]uint64{}
	hasCommonShape := false
	for shape := range first {
		hasCommonShape = hasCommonShape || second[shape]
		if shape.kind == model.Sent || shape.kind == model.Received {
			fields[shape.lineKind] = append(fields[shape.lineKind], shape.fields)
		}
	}

	hasEqualFields := map[lineKind]bool{} // by each kind of message that both log
	for shape := range second {
		if k := shape.lineKind; fields[k] != nil {
			hasEqualFields[k] = hasEqualFields[k] || slices.Contains(fields[k], shape.fields)
		}
	}

	for _, isEqual := range hasEqualFields {
		if !isEqual {
			return false
		}
	}
	return hasCommonShape
}

// An overlap is the period [from, to] that two logs both cover.
type overlap struct {
	a, b     *column
	from, to int64
}

// differsBy reports whether each log has messages in the period that the other has nowhere. That is not so if one is a partial or less
// verbose copy of the other, even with another clock.
func (o overlap) differsBy(hash func(*record) uint64) bool {
	return o.hasOwnMessages(o.a, o.b, hash) && o.hasOwnMessages(o.b, o.a, hash)
}

func (o overlap) hasOwnMessages(own, other *column, hash func(*record) uint64) bool {
	const (
		least       = 4       // lines
		leastShare  = 20      // one line in so many; copies may each lack a few
		mostBuckets = 1 << 20 // this bounds the memory, and a collision can only hide a difference
	)

	counts := make([]int32, min(8*other.n+1, mostBuckets))
	count := func(r *record) *int32 { return &counts[hash(r)%uint64(len(counts))] }

	var isLogged [1 << 8]bool // by kind
	for i := range other.n {
		if r := other.at(i); r.isMessage() && !r.isWide() {
			isLogged[r.kind] = true
			*count(r)++
		}
	}

	compared, missing := 0, 0
	for i := range own.n {
		r := own.at(i)
		isInPeriod := o.from <= r.time && r.time <= o.to
		if !isInPeriod || !isLogged[r.kind] || r.isWide() {
			continue
		}

		compared++
		if n := count(r); *n > 0 {
			*n--
		} else {
			missing++
		}
	}
	return missing >= least && missing*leastShare >= compared
}

// hashMessage hashes the direction, type, ends, terms, index and commit index of a packed message. It leaves out inferred values, which
// depend on the other lines of the log.
func hashMessage(r *record) uint64 {
	printed := func(v uint64, inferred model.Field) uint64 {
		if r.has(inferred) {
			return 0
		}
		return v
	}

	h := mixHash(0, uint64(r.kind)<<40|uint64(r.mtype)<<32|uint64(r.from)<<16|printed(uint64(r.to), model.InferredTo))
	h = mixHash(h, printed(r.a, model.InferredTerm))
	h = mixHash(h, printed(r.b, model.InferredIndex))
	return mixHash(h, printed(r.c, model.InferredCommit))
}

func hashTimedMessage(r *record) uint64 { return mixHash(hashMessage(r), uint64(r.time)) }

// mixHash adds v to the hash h. It has no random seed, so that the same logs always get the same answer.
func mixHash(h, v uint64) uint64 {
	h = (h ^ v) * 0x9e3779b97f4a7c15
	return h ^ h>>32
}
