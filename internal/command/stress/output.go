package stress

import (
	"bytes"
	"slices"
	"strings"
)

// mostQuoted is how many bytes of a client's output are kept.
const mostQuoted = 1000

// An output is what a client has printed, or a server has replied. A get may list a whole store, so the output is searched as it
// arrives, whatever its length, and only its start is kept.
type output struct {
	workload workload
	sought   []byte // the text of --ok

	head      []byte
	values    []int // the $N of each value in it; may have repeats
	hasSought bool
	lacksEnd  bool   // it is the last line of a --client, which may have exited in the middle of it
	overlap   []byte // its end, where a value or the text may have begun
}

func (c *clients) newOutput() *output {
	o := &output{workload: c.workload, hasSought: true}
	if c.OKText != nil && *c.OKText != "" {
		o.sought, o.hasSought = []byte(*c.OKText), false
	}
	return o
}

// outputOf returns an output with a text that has no value, such as an error.
func outputOf(text []byte) *output { return &output{head: text[:min(len(text), mostQuoted)]} }

// Write never fails.
func (o *output) Write(p []byte) (int, error) {
	o.head = append(o.head, p[:min(len(p), mostQuoted-len(o.head))]...)

	part := append(o.overlap, p...)
	o.values = append(o.values, o.workload.findValues(part)...)
	o.hasSought = o.hasSought || bytes.Contains(part, o.sought)

	kept := min(len(part), max(longestValue, len(o.sought)))
	o.overlap = append(part[:0], part[len(part)-kept:]...)
	return len(p), nil
}

// listValues returns the $N of each value, once.
func (o *output) listValues() []int { return slices.Compact(slices.Sorted(slices.Values(o.values))) }

// quote returns the start of the output, on one line.
func (o *output) quote() string { return strings.Join(strings.Fields(string(o.head)), " ") }
