package intake

import (
	"bytes"
	"cmp"
	"io"
	"slices"
	"sort"
)

// A lineMap maps the lines of a converted log to their positions in the original file. It stores
// runs of evenly spaced positions.
type lineMap struct {
	runs   []lineRun
	n      int64
	sorted []lineRun // by position; built on first use
}

type lineRun struct {
	line, n   int64 // the first line, counted from 1, and how many
	pos, step int64
}

// add records the original position of the next line.
func (p *lineMap) add(pos int64) {
	p.n++
	if len(p.runs) > 0 {
		r := &p.runs[len(p.runs)-1]
		switch {
		case r.n == 1:
			r.step = pos - r.pos
			r.n = 2
			return
		case pos == r.pos+r.n*r.step:
			r.n++
			return
		}
	}
	p.runs = append(p.runs, lineRun{line: p.n, n: 1, pos: pos})
}

func (p *lineMap) positionOf(line int64) int64 {
	i := sort.Search(len(p.runs), func(i int) bool { return p.runs[i].line > line }) - 1
	if i < 0 {
		return line
	}
	r := p.runs[i]
	return r.pos + (line-r.line)*r.step
}

// minPosition returns the lowest position in the run.
func (r lineRun) minPosition() int64 { return min(r.pos, r.pos+(r.n-1)*r.step) }

func (r lineRun) maxPosition() int64 { return max(r.pos, r.pos+(r.n-1)*r.step) }

// firstLineAt returns the first line at an original position, or 0.
func (p *lineMap) firstLineAt(pos int64) int64 {
	if len(p.runs) == 0 {
		return pos
	}

	if p.sorted == nil {
		p.sorted = slices.Clone(p.runs)
		slices.SortFunc(p.sorted, func(a, b lineRun) int {
			return cmp.Or(cmp.Compare(a.minPosition(), b.minPosition()), cmp.Compare(a.line, b.line))
		})
	}

	// Runs overlap if records were nested, so check some earlier ones too.
	i := sort.Search(len(p.sorted), func(i int) bool { return p.sorted[i].minPosition() > pos })
	found := int64(0)
	for k := i - 1; k >= 0 && k > i-64; k-- {
		r := p.sorted[k]
		if pos > r.maxPosition() {
			continue
		}

		line := r.line
		if r.step != 0 {
			if (pos-r.pos)%r.step != 0 {
				continue
			}
			line += (pos - r.pos) / r.step
		}

		if found == 0 || line < found {
			found = line
		}
	}
	return found
}

// countPositions returns the number of distinct positions, provided that runs do not overlap.
func (p *lineMap) countPositions() int64 {
	n := int64(0)
	for i, r := range p.runs {
		switch {
		case r.step != 0:
			n += r.n
		case i == 0 || p.runs[i-1].maxPosition() != r.pos:
			n++
		}
	}
	return n
}

// A bitSet is a set of non-negative integers.
type bitSet []uint64

func (b *bitSet) set(n int64) {
	for int64(len(*b)) <= n/64 {
		*b = append(*b, 0)
	}
	(*b)[n/64] |= 1 << (n % 64)
}

func (b bitSet) has(n int64) bool { return n/64 < int64(len(b)) && b[n/64]>>(n%64)&1 == 1 }

// lineCountingReader counts the lines that are read through it.
type lineCountingReader struct {
	r    io.Reader
	ends int64
	open bool // the last line has no end yet
}

func (c *lineCountingReader) Read(b []byte) (int, error) {
	n, err := c.r.Read(b)
	if n > 0 {
		c.ends += int64(bytes.Count(b[:n], []byte{'\n'}))
		c.open = b[n-1] != '\n'
	}
	return n, err
}

func (c *lineCountingReader) lines() int64 {
	if c.open {
		return c.ends + 1
	}
	return c.ends
}
