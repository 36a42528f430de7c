package calltrace

import "slices"

// A Node of etcd's raft learns that its Ready was taken only afterwards, when a peer may already have stepped its messages.
// Such a line is late. It moves to when the Ready was offered, which is right after the node's previous line.

// mostAhead is by how many lines a late one may move.
const mostAhead = 4096

// leastSpare is after how many calls the list of those that are read ahead is allocated again.
const leastSpare = 256

// A lateness measures how far the late lines of a process move. Reading no further ahead keeps the calls in the processor's cache.
type lateness struct {
	lines      int
	lastOnTime Recent[uint64, int] // the line, by instance
	mostLines  int                 // to read ahead; 0 if no line is late
}

func (l *lateness) add(c *Call) {
	l.lines++
	if c.isLate {
		l.mostLines = min(max(l.mostLines, l.lines-l.lastOnTime.Get(c.instance)+1), mostAhead)
		return
	}

	l.lastOnTime.Size = mostAhead
	l.lastOnTime.Put(c.instance, l.lines)
}

// readReordered is read for a process with late lines.
func (r *cursor) readReordered() *Call {
	for len(r.ahead) < r.process.mostLate {
		c := r.read()
		if c == nil {
			break
		}

		if len(r.ahead) == cap(r.ahead) { // append would make room for too few
			r.ahead = slices.Grow(r.ahead, r.process.mostLate+leastSpare)
		}

		i := len(r.ahead)
		if c.isLate && i > 0 {
			for i > 0 && r.ahead[i-1].instance != c.instance {
				i--
			}
			c.Time = r.ahead[max(i-1, 0)].Time
		}
		r.ahead = slices.Insert(r.ahead, i, c)
	}
	if len(r.ahead) == 0 {
		return nil
	}

	c := r.ahead[0]
	r.ahead = r.ahead[1:]
	return c
}
