package export

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
)

const (
	// Mermaid refuses a text of more than 50,000 characters. GitLab draws one of more than 2,000 only after a click.
	// That is about 25 arrows, which is too few for an incident, so it is not the limit.
	maxDiagram = 45_000

	maxSteps = 120 // a longer diagram is unreadable
	maxLabel = 240 // characters of a label
)

// Mermaid writes a sequence diagram of the incident, for a Markdown page on GitHub
// or GitLab. Without an incident it is about the whole log.
//
// Where there are too many messages, those of one type between two nodes become
// one arrow until something else happens. What is left out is counted in a note.
func Mermaid(w io.Writer, r *Run) error {
	d := &diagram{excerpt: r.excerpt(), used: map[int]bool{}}
	steps := d.merge(false)
	if len(steps) > maxSteps {
		steps = d.merge(true)
	}

	steps, cut := cutMiddle(steps, maxSteps)
	text := d.write(steps, cut)
	for len(text) > maxDiagram && len(steps) > 2 {
		var more int
		steps, more = cutMiddle(steps, len(steps)*3/4)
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

// merge combines similar messages into one arrow, but never across a note. Adjacent ones are always merged, and others if
// mergesFar is set.
func (d *diagram) merge(mergesFar bool) []step {
	var out []step
	since := 0 // the first arrow after the last note
	for _, s := range d.steps {
		if s.note {
			out = append(out, s)
			since = len(out)
			continue
		}

		k := len(out) - 1
		if mergesFar {
			k = since + slices.IndexFunc(out[since:], func(o step) bool { return o.link == s.link })
		}
		if k < since || out[k].link != s.link {
			out = append(out, s)
			continue
		}

		out[k].times++
		out[k].index = max(out[k].index, s.index)
	}
	return out
}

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
			fmt.Fprintf(&b, "    participant n%d as %s\n", i, label(d.nodeName(i)))
			last = i
			if first < 0 {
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
			fmt.Fprintf(&b, "    n%d%sn%d: %s\n", s.from, arrow(&s), s.to, label(s.describe()))
		}
	}

	if left := d.describeOmitted(cut); left != "" {
		fmt.Fprintf(&b, "    Note over %s:%s\n", over, label(left))
	}
	return b.String()
}

// arrow is solid for a message that arrived, ends in a cross for one that did not, and is dotted if its fate is unknown.
func arrow(s *step) string {
	switch s.fate {
	case model.LostOnWay, model.NotSent:
		return "-x"
	case model.Delivered, model.Duplicated, model.Reordered, model.Unsent:
		return "->>"
	}
	return "--)"
}

// label escapes text for Mermaid: anything but letters, digits and plain punctuation becomes a numeric entity. A colon is
// kept only in a time and at the end of a word, because Mermaid corrupts an entity that directly follows a colon in a line
// that it mistakes for a style.
func label(s string) string {
	s = report.Safe(s)
	if r := []rune(s); len(r) > maxLabel {
		s = string(r[:maxLabel-1]) + "…"
	}

	words := strings.Fields(s)
	for i, w := range words {
		if strings.Trim(w, "0123456789:.") == "" {
			continue
		}

		var b strings.Builder
		for k, r := range w {
			if r == ':' && k == len(w)-1 && !strings.HasSuffix(w, "wrap:") { // wrap: is a Mermaid option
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
