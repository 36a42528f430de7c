package digest

import "slices"

// A series is the lines of one kind that one node logged about one group.
type series struct {
	seriesKey
	runs  runs
	slots []slotValues
}

type seriesKey struct {
	node  *node
	group string
}

// maxValues is how many values of a slot get their own runs, so that the page can show that a
// node stops hearing one of its peers.
const maxValues = 5

// maxValueBytes is how much of a value is kept.
const maxValueBytes = 120

// slotValues are the values that one slot of a series had.
type slotValues struct {
	first   string
	last    []byte
	few     []valueRuns // nil once there are more than maxValues
	counter counter
}

// shown returns the values that the page may show.
func (v *slotValues) shown() []string {
	values := []string{v.first, string(v.last)}
	for _, x := range v.few {
		values = append(values, x.value)
	}
	return values
}

type valueRuns struct {
	value string
	runs  runs
}

func (s *series) add(at int64, slots []slot) {
	isFirst := len(s.runs) == 0
	s.runs.add(at)
	if isFirst {
		s.slots = make([]slotValues, len(slots))
	}

	for i := range min(len(slots), len(s.slots)) {
		v, value := &s.slots[i], slots[i].value[:min(len(slots[i].value), maxValueBytes)]
		v.last = append(v.last[:0], value...)
		if isFirst {
			v.first = string(value)
			v.few = []valueRuns{{value: v.first}}
		}
		if n, ok := parseCount(value); ok {
			v.counter.add(at, n)
		}

		switch k := slices.IndexFunc(v.few, func(x valueRuns) bool { return x.value == string(value) }); {
		case k >= 0:
			v.few[k].runs.add(at)
		case v.few != nil && len(v.few) < maxValues:
			v.few = append(v.few, valueRuns{string(value), runs{{at, at, 1}}})
		default:
			v.few = nil
		}
	}
}

// A counter follows a slot of whole numbers.
type counter struct {
	now, longest plateau
	rises, falls int
	fall         struct{ at, from, to int64 } // the last one
}

// A plateau is a run of consecutive lines with the same value.
type plateau struct {
	run
	value int64
}

func (c *counter) add(at, value int64) {
	switch {
	case c.now.count > 0 && value == c.now.value:
		c.now.to, c.now.count = at, c.now.count+1
		if c.now.to-c.now.from > c.longest.to-c.longest.from {
			c.longest = c.now
		}
		return
	case c.now.count == 0:
	case value > c.now.value:
		c.rises++
	case value < c.now.value-1: // two threads may log neighbours out of order
		c.falls++
		c.fall.at, c.fall.from, c.fall.to = at, c.now.value, value
	}
	c.now = plateau{run{at, at, 1}, value}
}

// countsUp reports whether the values rise steadily, as an index does and a duration does not.
func (c *counter) countsUp() bool { return c.rises >= 3+c.falls*steadyCount && c.falls <= 2 }
