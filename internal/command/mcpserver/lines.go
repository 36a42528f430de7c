package mcpserver

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/report"
)

type linesArguments struct {
	selection
	Place   string `json:"place,omitempty" jsonschema:"FILE:LINE for that line and three on each side, FILE:FROM-TO, or FILE"`
	Pattern string `json:"pattern,omitempty" jsonschema:"a regular expression (RE2); (?i) ignores case"`
}

const (
	contextLines = 3
	maxLineBytes = 700 // of a line among others
	maxFiles     = 8   // whose lines are shown
)

// A lineRange is a range of lines in the files whose names end with file.
type lineRange struct {
	file     string
	from, to int64
}

var placeSyntax = regexp.MustCompile(`^(.+):([0-9]{1,15})(?:-([0-9]{1,15}))?$`)

func parsePlace(text string) (lineRange, error) {
	m := placeSyntax.FindStringSubmatch(text)
	if m == nil {
		return lineRange{text, 1, math.MaxInt64}, nil
	}

	from, _ := strconv.ParseInt(m[2], 10, 64)
	if m[3] == "" {
		return lineRange{m[1], from - contextLines, from + contextLines}, nil
	}

	to, _ := strconv.ParseInt(m[3], 10, 64)
	if to < from {
		return lineRange{}, fmt.Errorf("the place %q ends before it begins", text)
	}
	return lineRange{m[1], from, to}, nil
}

// matches are the matching lines of one file.
type matches struct {
	file string
	rowList
}

// lines replies with the lines that fit all arguments. The pattern must match a line as it is shown, so that it cannot test for a
// real name or a secret.
func (s *Server) lines(ctx context.Context, in linesArguments) (string, error) {
	if cmp.Or(in.Place, in.Pattern, in.Since, in.Until) == "" {
		return "", errors.New("no lines selected (hint: set place, pattern, since or until)")
	}

	pattern, err := regexp.Compile(in.Pattern)
	if err != nil {
		return "", fmt.Errorf("pattern: %w", err)
	}

	at, err := parsePlace(in.Place)
	if err != nil {
		return "", err
	}

	r, err := s.read(ctx, in.selection)
	if err != nil {
		return "", err
	}
	defer r.Close()

	if s.options.Redactor != nil && at.to-at.from > 1000 {
		if err := s.learnLines(ctx, r); err != nil {
			return "", err
		}
	}

	sources := s.findSources(r, at.file)
	if len(sources) == 0 {
		return "", fmt.Errorf("no log named %q (hint: diagnose lists the logs)", at.file)
	}

	limit := maxLineBytes
	if at.from == at.to {
		limit = linesBudget / 2 / len(sources)
	}

	isSelected := r.selectLines(ctx)
	var found []*matches
	var failures []string
	for _, source := range sources {
		m := &matches{file: s.hideFile(source)}
		err := eachRecord(r, source, func(first, last int64, record string) bool {
			if last < at.from || first > at.to || !isSelected(source, first) || !pattern.MatchString(s.rename(record)) {
				return last < at.to && ctx.Err() == nil
			}

			// Otherwise the count of matches would reveal what the mask hides, letter by letter.
			if in.Pattern == "" || pattern.MatchString(s.rename(s.mask(r.Result, record))) {
				m.add(fmt.Sprintf("%d: %s", first, record))
			}
			return last < at.to && ctx.Err() == nil
		})

		// Masking is too slow for every line, and must see a line before it is renamed and cut.
		for i, row := range m.rows {
			number, record, _ := strings.Cut(row, ": ")
			line := strings.ReplaceAll(s.rename(s.mask(r.Result, record)), "\n", " ")
			m.rows[i] = number + ": " + report.Safe(cutMiddle(line, limit))
		}

		if err != nil {
			failures = append(failures, report.Safe(s.hide(err.Error())))
		}
		if m.count > 0 {
			found = append(found, m)
		}
	}

	unread := fitRows(failures, 500, "more files could not be read")
	return unread + writeMatches(found, linesBudget-len(unread)), nil
}

// eachRecord calls each for every line of a log, until it returns false. The indented lines below a statement or a mapped line are
// passed with it, since they have its fields.
func eachRecord(r *reading, source string, each func(first, last int64, record string) bool) error {
	const mostLines = 1000
	var lines []string
	var first int64

	flush := func() bool {
		defer func() { lines = lines[:0] }()
		if record := strings.Join(lines, "\n"); len(lines) > 1 && r.Masker().MeasureRecord([]byte(record)) == len(record) {
			return each(first, first+int64(len(lines))-1, record)
		}

		for i, line := range lines {
			if number := first + int64(i); !each(number, number, line) {
				return false
			}
		}
		return true
	}

	goesOn := true
	err := r.Raw(source, func(number int64, raw []byte) bool {
		if !parser.Continues(raw) || number != first+int64(len(lines)) || len(lines) == mostLines {
			goesOn = flush()
			first = number
		}
		lines = append(lines, strings.TrimRight(string(raw), "\r\n"))
		return goesOn
	})

	if goesOn {
		flush()
	}
	return err
}

// findSources returns the logs with that name, or else those whose paths end with it. An empty name means all.
func (s *Server) findSources(r *reading, name string) (sources []string) {
	for _, in := range r.report.Inputs {
		shown := s.hideFile(in.Source)
		if shown == name || in.Source == name {
			return []string{in.Source}
		}
		if name == "" || strings.HasSuffix(shown, "/"+name) {
			sources = append(sources, in.Source)
		}
	}
	return sources
}

// selectLines returns a function that reports whether a line is in the window and may be about the group.
func (r *reading) selectLines(ctx context.Context) func(source string, number int64) bool {
	if r.since == model.NoStamp && r.until == model.NoStamp && r.group == "" {
		return func(string, int64) bool { return true }
	}

	type change struct {
		number     int64
		isSelected bool
	}

	changes := map[string][]change{}
	r.Lines(ctx, func(l *parser.Line) {
		isInGroup := r.group == "" || l.Group == "" || l.Group == r.group
		list, isSelected := changes[l.Pos.Source], isInGroup && !r.isOutside(l.Time, l.Time)
		if len(list) == 0 || list[len(list)-1].isSelected != isSelected {
			changes[l.Pos.Source] = append(list, change{l.Pos.Line, isSelected})
		} else if last := &list[len(list)-1]; l.Pos.Line < last.number { // an export may have its newest line first
			last.number = l.Pos.Line
		}
	})

	for _, list := range changes {
		slices.SortFunc(list, func(a, b change) int { return cmp.Compare(a.number, b.number) })
	}

	return func(source string, number int64) bool {
		list := changes[source]
		i, _ := slices.BinarySearchFunc(list, number+1, func(c change, n int64) int { return cmp.Compare(c.number, n) })
		return i > 0 && list[i-1].isSelected
	}
}

// writeMatches shares the budget among the files.
func writeMatches(found []*matches, budget int) string {
	if len(found) == 0 {
		return "No line matches."
	}

	var others []string
	for _, m := range found[min(len(found), maxFiles):] {
		others = append(others, report.Safe(fmt.Sprintf("%s, matching lines: %d (not shown)", m.file, m.count)))
	}

	found = found[:min(len(found), maxFiles)]
	var b strings.Builder
	rest := fitRows(others, 500, "name fewer paths")
	for i, m := range found {
		share := (budget - len(rest) - b.Len()) / (len(found) - i)
		head := report.Safe(fmt.Sprintf("%s, matching lines: %d", m.file, m.count)) + "\n"
		b.WriteString(head + m.fit(share-len(head), "narrow the place, pattern or time"))
	}
	return b.String() + rest
}

// cutMiddle shortens a line to about limit bytes. It keeps the end, where the error usually is.
func cutMiddle(line string, limit int) string {
	if len(line) <= limit {
		return line
	}
	return strings.ToValidUTF8(line[:limit/2], "") + " [...] " + strings.ToValidUTF8(line[len(line)-limit/2:], "")
}
