// Package assistant has the user's own assistant write a mapping. It opens no connection, and holds no key.
//
//	prompt.go   the instruction, and the table of the kinds of line
//	reply.go    takes the mapping from a reply, and nothing else
//	loop.go     asks, checks, and returns the findings
//	command.go  runs the user's command
package assistant

import (
	_ "embed"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/report"
)

// Instruction describes the language of mappings.
//
//go:embed instruction.md
var Instruction string

// maxPrompt is the most bytes of a prompt, for logs of any size.
const maxPrompt = 16_000

// A Mask returns a sample as it may be shown.
type Mask func(parser.LineSample) string

// MaskForUser hides the payloads and the recognised secrets in the samples of some logs, and keeps their structure.
func MaskForUser(logs *parser.Result) Mask {
	return func(s parser.LineSample) string { return secrets.MaskCredentials(logs.MaskFlat(s.At, s.Text)) }
}

// MaskForAssistant also hides the values under unknown keys, since the samples leave the machine.
func MaskForAssistant(logs *parser.Result) Mask {
	return func(s parser.LineSample) string {
		masked := MaskForUser(logs)(s)
		if logs.Masker().IsListed(s.Text) {
			return masked
		}
		return parser.MaskUnknown(masked)
	}
}

// Unmasked is the Mask of --payloads.
func Unmasked(s parser.LineSample) string { return s.Text }

// A layout says how much of each kind is shown.
type layout struct{ samples, width int }

// layouts are tried in turn, until all kinds fit. With the last, the least telling kinds are left out.
var layouts = []layout{{3, 600}, {2, 500}, {2, 400}}

// Prompt returns the instruction and the table.
func Prompt(t *parser.KindTable, mask Mask) string {
	w := &tableWriter{mask: mask, shown: map[string]string{}}
	head := fmt.Sprintf("[lines in %s] a sample; indented: its variants, with their counts.\n", w.nameLogs(t.Logs))
	write := w.describeWrite(t.Write)

	const footer = 64 // the count of the kinds that are left out
	room := maxPrompt - len(Instruction) - len("\n") - len(head) - len(write) - footer

	var rows []string
	for _, l := range layouts {
		if rows = w.fill(t.Kinds, l, room); len(rows) == len(t.Kinds) {
			break
		}
	}

	if n := len(t.Kinds) - len(rows); n > 0 {
		rows = append(rows, fmt.Sprintf("(%s left out)\n", phrase.CountOf(n, "less telling kind")))
	}
	return Instruction + "\n" + head + strings.Join(rows, "") + write
}

type tableWriter struct {
	mask  Mask
	shown map[string]string // a cache, since masking is slow
}

// show returns a line as it may leave the machine.
func (w *tableWriter) show(s parser.LineSample) string {
	if _, ok := w.shown[s.Text]; !ok {
		w.shown[s.Text] = report.Safe(w.mask(s))
	}
	return w.shown[s.Text]
}

func showName(file string) string { return report.Safe(secrets.MaskCredentials(file)) }

// nameLogs lists the names of the files, with their folders if those tell them apart.
func (w *tableWriter) nameLogs(paths []string) string {
	const longest = 60
	var names []string
	for _, path := range paths {
		name := filepath.Base(path)
		if slices.ContainsFunc(paths, func(other string) bool { return other != path && filepath.Base(other) == name }) {
			name = filepath.Base(filepath.Dir(path)) + "/" + name
		}
		names = append(names, cut(showName(name), longest))
	}
	return strings.Join(names, " ")
}

// fill returns the rows of the first kinds, as many as fit into room bytes.
func (w *tableWriter) fill(kinds []*parser.LineKind, l layout, room int) (rows []string) {
	for _, k := range kinds {
		row := w.describeKind(k, l)
		room -= len(row)
		if room < 0 {
			break
		}
		rows = append(rows, row)
	}
	return rows
}

func (w *tableWriter) describeKind(k *parser.LineKind, l layout) string {
	first := w.show(k.Samples[0])
	row := fmt.Sprintf("%v %s\n", k.ByLog, cut(first, l.width))
	for _, s := range k.Samples[1:min(len(k.Samples), l.samples)] {
		row += fmt.Sprintf("   (%d) %s\n", s.Lines, cut(withoutSharedStart(w.show(s), first), l.width*2/3))
	}

	// A mapping must also fit the lines that no sample shows.
	seen := parser.WordsOf(row)
	var unseen []string
	for _, line := range k.Others() {
		for _, word := range parser.WordsOf(w.show(line)) {
			if !slices.Contains(seen, word) && !slices.Contains(unseen, word) {
				unseen = append(unseen, word)
			}
		}
	}

	const longestList = 80
	if len(unseen) > 0 {
		row += "   also with: " + cut(strings.Join(unseen, " "), longestList) + "\n"
	}
	return row
}

// describeWrite lists the lines around one write. Their order and their indexes show what the table cannot.
func (w *tableWriter) describeWrite(lines []parser.LineSample) string {
	const room = 2400
	if len(lines) == 0 {
		return ""
	}

	text := "\nThe first line of each kind from what looks like one write to the next, in the order of time:\n"
	for _, s := range lines {
		name := cut(showName(filepath.Base(s.At.Source)), 24) + ": "
		text += name + cut(withoutTime(w.show(s)), room/len(lines)-len(name)-len("…\n")) + "\n"
	}
	return text
}

// withoutTime cuts the start of a line up to its clock, which the table has shown.
func withoutTime(line string) string {
	const headTokens = 3
	tokens := strings.Split(line, " ")
	if i := slices.IndexFunc(tokens[:min(len(tokens), headTokens)], func(t string) bool { return strings.Count(t, ":") >= 2 }); i >= 0 {
		return "… " + strings.Join(tokens[i+1:], " ")
	}
	return line
}

// withoutSharedStart cuts the words with which a variant begins like the first sample, apart from the digits of its time.
func withoutSharedStart(line, first string) string {
	const fewWords = 2
	isAlike := func(a, b string) bool {
		isTime := strings.Count(a, ":") >= 2 || len(a) > 10 && strings.Trim(a, "0123456789.ts=") == ""
		return a == b || isTime
	}

	tokens, others := strings.Split(line, " "), strings.Split(first, " ")
	n := 0
	for n < min(len(tokens), len(others)) && isAlike(tokens[n], others[n]) {
		n++
	}
	if n <= fewWords {
		return line
	}
	return "… " + strings.Join(tokens[n-1:], " ")
}

// cut removes the middle of a text that has more than about width bytes. Its end often has the peer or the outcome.
func cut(text string, width int) string {
	if len(text) <= width {
		return text
	}
	return strings.ToValidUTF8(text[:width*3/4], "") + "…" + strings.ToValidUTF8(text[len(text)-width/4:], "")
}
