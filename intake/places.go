package intake

import (
	"bytes"
	"cmp"
	"io"
	"slices"
	"sort"
)

// places say where lines stand in the file that they come from: runs of lines
// whose places are evenly apart.
type places struct {
	runs   []run
	n      int64
	sorted []run // by place, made when first asked for
}

type run struct {
	line, n     int64 // the first line, counted from 1, and how many
	place, step int64
}

// add notes where the next line stands.
func (p *places) add(place int64) {
	p.n++
	if len(p.runs) > 0 {
		r := &p.runs[len(p.runs)-1]
		switch {
		case r.n == 1:
			r.step = place - r.place
			r.n = 2
			return
		case place == r.place+r.n*r.step:
			r.n++
			return
		}
	}
	p.runs = append(p.runs, run{line: p.n, n: 1, place: place})
}

func (p *places) of(line int64) int64 {
	i := sort.Search(len(p.runs), func(i int) bool { return p.runs[i].line > line }) - 1
	if i < 0 {
		return line
	}
	r := p.runs[i]
	return r.place + (line-r.line)*r.step
}

// least is the lowest place of a run.
func (r run) least() int64 { return min(r.place, r.place+(r.n-1)*r.step) }

func (r run) most() int64 { return max(r.place, r.place+(r.n-1)*r.step) }

// find is the first line at a place, or 0.
func (p *places) find(place int64) int64 {
	if len(p.runs) == 0 {
		return place
	}
	if p.sorted == nil {
		p.sorted = slices.Clone(p.runs)
		slices.SortFunc(p.sorted, func(a, b run) int { return cmp.Or(cmp.Compare(a.least(), b.least()), cmp.Compare(a.line, b.line)) })
	}
	// Runs overlap where records were taken out of one another: look back a little.
	i := sort.Search(len(p.sorted), func(i int) bool { return p.sorted[i].least() > place })
	found := int64(0)
	for k := i - 1; k >= 0 && k > i-64; k-- {
		r := p.sorted[k]
		if place > r.most() {
			continue
		}
		line := r.line
		if r.step != 0 {
			if (place-r.place)%r.step != 0 {
				continue
			}
			line += (place - r.place) / r.step
		}
		if found == 0 || line < found {
			found = line
		}
	}
	return found
}

// distinct is how many places there are, where runs do not overlap.
func (p *places) distinct() int64 {
	n := int64(0)
	for i, r := range p.runs {
		switch {
		case r.step != 0:
			n += r.n
		case i == 0 || p.runs[i-1].most() != r.place:
			n++
		}
	}
	return n
}

// bits are numbers from 0 on that are in a set.
type bits []uint64

func (b *bits) set(n int64) {
	for int64(len(*b)) <= n/64 {
		*b = append(*b, 0)
	}
	(*b)[n/64] |= 1 << (n % 64)
}

func (b bits) has(n int64) bool { return n/64 < int64(len(b)) && b[n/64]>>(n%64)&1 == 1 }

// counting counts the lines that are read through it.
type counting struct {
	r    io.Reader
	ends int64
	open bool // the last line has no end yet
}

func (c *counting) Read(b []byte) (int, error) {
	n, err := c.r.Read(b)
	if n > 0 {
		c.ends += int64(bytes.Count(b[:n], []byte{'\n'}))
		c.open = b[n-1] != '\n'
	}
	return n, err
}

func (c *counting) lines() int64 {
	if c.open {
		return c.ends + 1
	}
	return c.ends
}
