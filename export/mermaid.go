package export

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/report"
)

const (
	mostDiagram = 45_000 // characters; GitHub and GitLab draw up to 50,000
	mostSteps   = 120    // lines of the diagram that can be read
	mostLabel   = 240    // characters of a label
)

// Mermaid writes a sequence diagram of the incident, for a Markdown page on GitHub
// or GitLab. Without an incident it is about the whole log.
//
// Where there are too many messages, those of one type between two nodes become
// one arrow until something else happens. What is left out is counted in a note.
func Mermaid(w io.Writer, r *Run) error {
	d := &diagram{excerpt: r.excerpt(), used: map[int]bool{}}
	steps := d.merge(func(x, y *step) bool { return false })
	if len(steps) > mostSteps {
		steps = d.merge(func(x, y *step) bool { return x.link == y.link })
	}
	steps, cut := middle(steps, mostSteps)
	text := d.write(steps, cut)
	for len(text) > mostDiagram && len(steps) > 2 {
		var more int
		steps, more = middle(steps, len(steps)*3/4)
		cut += more
		text = d.write(steps, cut)
	}
	_, err := io.WriteString(w, text)
	return err
}

type diagram struct {
	*excerpt
	used map[int]bool // the nodes that take part
}

// merge makes one arrow of messages that are alike, as far as no note stands
// between them: always of those next to one another, and of others if far says so.
func (d *diagram) merge(far func(x, y *step) bool) []step {
	var out []step
	since := 0 // the first arrow after the last note
	for _, s := range d.steps {
		if s.note {
			out = append(out, s)
			since = len(out)
			continue
		}
		k := len(out) - 1
		if k < since || out[k].link != s.link {
			k = since + slices.IndexFunc(out[since:], func(o step) bool { return far(&o, &s) })
			if k < since {
				out = append(out, s)
				continue
			}
		}
		out[k].times++
		out[k].index = max(out[k].index, s.index)
	}
	return out
}

// write puts the diagram into text.
func (d *diagram) write(steps []step, cut int) string {
	clear(d.used)
	for _, s := range steps {
		d.used[s.from], d.used[s.to] = true, true
	}
	delete(d.used, -1)
	var b strings.Builder
	b.WriteString("sequenceDiagram\n")
	first, last := -1, -1
	for i := range d.Model.Nodes {
		if d.used[i] || len(d.used) == 0 {
			fmt.Fprintf(&b, "    participant n%d as %s\n", i, label(d.call(i)))
			if last = i; first < 0 {
				first = i
			}
		}
	}
	if first < 0 {
		first, last = 0, 0
		b.WriteString("    participant n0 as raftdiag\n")
	}
	over := fmt.Sprintf("n%d,n%d: wrap", first, last) // long texts break into lines
	if first == last {
		over = fmt.Sprintf("n%d", first)
	}
	fmt.Fprintf(&b, "    Note over %s:%s\n", over, label(cmp.Or(d.Model.Headline, d.Model.Summary, "no verdict")))
	for _, s := range steps {
		switch {
		case s.gap:
			fmt.Fprintf(&b, "    Note over %s:… steps omitted …\n", over)
		case s.note && s.from < 0:
			fmt.Fprintf(&b, "    Note over %s:%s\n", over, label(d.clock(s.at)+" "+s.text))
		case s.note:
			fmt.Fprintf(&b, "    Note over n%d: %s\n", s.from, label(d.clock(s.at)+" "+s.text))
		default:
			fmt.Fprintf(&b, "    n%d%sn%d: %s\n", s.from, arrow(&s), s.to, label(s.says()))
		}
	}
	if left := d.left(cut); left != "" {
		fmt.Fprintf(&b, "    Note over %s:%s\n", over, label(left))
	}
	return b.String()
}

// arrow is solid for a message that arrived, ends in a cross for one that did not,
// and is dotted where the logs do not tell.
func arrow(s *step) string {
	switch s.fate {
	case raftdiag.LostOnWay, raftdiag.NotSent:
		return "-x"
	case raftdiag.Delivered, raftdiag.Duplicated, raftdiag.Reordered, raftdiag.Unsent:
		return "->>"
	}
	return "--)"
}

// label is text that has no meaning in Mermaid: what is no letter, digit or plain
// punctuation is written as its number. A colon stays only in a time and at the end
// of a word: Mermaid breaks a number that follows one without a space, in a line that
// it takes for a style.
func label(s string) string {
	s = report.Safe(s)
	if r := []rune(s); len(r) > mostLabel {
		s = string(r[:mostLabel-1]) + "…"
	}
	words := strings.Fields(s)
	for i, w := range words {
		if strings.Trim(w, "0123456789:.") == "" {
			continue
		}
		var b strings.Builder
		for k, r := range w {
			if r == ':' && k == len(w)-1 && !strings.HasSuffix(w, "wrap:") { // which is an option
				b.WriteByte(':')
				continue
			}
			if r < unicode.MaxASCII && !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune(".,()/'_-", r) {
				fmt.Fprintf(&b, "#%d;", r)
				continue
			}
			b.WriteRune(r)
		}
		words[i] = b.String()
	}
	return cmp.Or(strings.Join(words, " "), "-")
}
