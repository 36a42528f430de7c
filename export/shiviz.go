package export

import (
	"bufio"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/report"
)

// mostShown bounds the steps of a log for ShiViz, which draws each as one or two
// events, and a browser bears some hundred of them.
const mostShown = 200

// shivizForm is the regular expression by which ShiViz reads the log. It takes it
// from the first line of a file; the second line is empty, for one execution.
const shivizForm = `(?<host>\S+) (?<clock>{.*?}) (?<time>\S+) (?<event>.*)`

// ShiViz writes the incident as a log for ShiViz: an event a line, with a vector
// clock that is rebuilt from the messages whose two ends are known. A host of its own
// has the verdict, the incident and what is left out.
func ShiViz(w io.Writer, r *Run) error {
	d := r.excerpt()
	steps, cut := middle(d.steps, mostShown)
	s := &shiviz{excerpt: d, hosts: hosts(r)}
	s.lanes = make([][]*happening, len(s.hosts))
	s.add(len(r.Model.Nodes), &happening{at: d.from, text: cmp.Or(r.Model.Headline, r.Model.Summary, "no verdict")})
	sends := map[send]*happening{}
	for i := range steps {
		s.step(&steps[i], sends)
	}
	if left := d.left(cut); left != "" {
		s.add(len(r.Model.Nodes), &happening{at: d.to, text: left})
	}
	out := bufio.NewWriter(w)
	fmt.Fprintf(out, "%s\n\n", shivizForm)
	for _, h := range s.order() {
		clock, err := s.clockOf(h)
		if err != nil {
			return err
		}
		fmt.Fprintf(out, "%s %s %s %s\n", s.hosts[h.host], clock, d.clock(h.at), report.Safe(h.text))
	}
	return out.Flush()
}

type shiviz struct {
	*excerpt
	hosts []string // of the nodes, and last the one of the incident
	lanes [][]*happening
}

// A happening is one event on one host.
type happening struct {
	host  int
	at    int64
	line  int64
	text  string
	cause *happening // the send of what was received; nil if it is unknown
	clock []int      // by host; nil until it has its place in the order
}

// A send is what makes two messages of the model one that was received twice.
type send struct {
	from, to int
	line, at int64
	index    uint64
	kind     string
}

func (s *shiviz) add(host int, h *happening) *happening {
	h.host = host
	s.lanes[host] = append(s.lanes[host], h)
	return h
}

// step adds the one or two events of a step.
func (s *shiviz) step(x *step, sends map[send]*happening) {
	m := x.message
	if m == nil {
		host, text := x.from, x.text
		if host < 0 {
			host = len(s.hosts) - 1
		}
		if x.gap {
			text = "steps omitted"
		}
		s.add(host, &happening{at: x.at, text: text})
		return
	}
	var sent *happening
	if m.SentLine > 0 {
		key := send{m.From, m.To, m.SentLine, m.Sent, m.Index, m.Type}
		if sent = sends[key]; sent == nil {
			sent = s.add(m.From, &happening{at: m.Sent, line: m.SentLine, text: x.what() + " to " + s.call(m.To) + x.came()})
			sends[key] = sent
		}
	}
	if m.ReadLine > 0 {
		at := m.Sent
		if m.Arrived {
			at = m.Received
		}
		text := x.what() + " from " + s.call(m.From)
		if m.Fate == raftdiag.Unsent {
			text += x.came()
		}
		s.add(m.To, &happening{at: at, line: m.ReadLine, text: text, cause: sent})
	}
}

// order puts the events in an order in which each host's agree with its log, and no
// message is received before it is sent. Where the logs allow none, the message that
// stands in the way is no cause any more.
func (s *shiviz) order() []*happening {
	var out []*happening
	for _, lane := range s.lanes {
		slices.SortStableFunc(lane, func(x, y *happening) int { return cmp.Or(cmp.Compare(x.at, y.at), cmp.Compare(x.line, y.line)) })
	}
	next := make([]int, len(s.lanes))
	latest := make([][]int, len(s.lanes))
	for i := range latest {
		latest[i] = make([]int, len(s.lanes))
	}
	for {
		var first, stuck *happening
		for i, lane := range s.lanes {
			if next[i] == len(lane) {
				continue
			}
			h := lane[next[i]]
			if h.cause != nil && h.cause.clock == nil {
				if stuck == nil || h.at < stuck.at {
					stuck = h
				}
			} else if first == nil || h.at < first.at {
				first = h
			}
		}
		if first == nil {
			if stuck == nil {
				return out
			}
			stuck.cause, first = nil, stuck
		}
		own := latest[first.host]
		own[first.host]++
		if first.cause != nil {
			for i, n := range first.cause.clock {
				own[i] = max(own[i], n)
			}
		}
		first.clock = slices.Clone(own)
		next[first.host]++
		out = append(out, first)
	}
}

// clockOf is the vector clock of an event, without the hosts that it knows nothing of.
func (s *shiviz) clockOf(h *happening) ([]byte, error) {
	clock := map[string]int{}
	for i, n := range h.clock {
		if n > 0 {
			clock[s.hosts[i]] = n
		}
	}
	return json.Marshal(clock)
}

// hosts names the nodes by words without spaces and braces, each by another.
func hosts(r *Run) []string {
	var out []string
	add := func(name string) {
		name = strings.Map(func(r rune) rune {
			if unicode.IsLetter(r) || unicode.IsDigit(r) || strings.ContainsRune("._-", r) {
				return r
			}
			return '_'
		}, report.Safe(name))
		for base, n := name, 2; slices.Contains(out, name); n++ {
			name = fmt.Sprintf("%s_%d", base, n)
		}
		out = append(out, name)
	}
	for _, n := range r.Model.Nodes {
		add(cmp.Or(n.Name, "unnamed"))
	}
	add("incident")
	return out
}
