package parser

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/kinds"
	"github.com/raftdiag/raftdiag/parser/internal/meaning"
	"github.com/raftdiag/raftdiag/parser/internal/pattern"
)

// DraftMapping returns a format file with a mapping for the kinds of line in the logs. A kind that the guesser reads gets its
// proposal as a rule, and any other a commented one. mask hides what must not be in the file. name appears in the first line.
func (r *Result) DraftMapping(ctx context.Context, name string, mask func(LineSample) string) (string, error) {
	table, _ := r.UnknownKinds(ctx)
	if len(table.Kinds) == 0 {
		return "", fmt.Errorf("known formats already cover all lines (hint: raftdiag formats LOG shows which)")
	}

	d := &mappingDraft{read: r, mask: mask}
	for _, k := range table.Kinds {
		d.addKind(k)
	}

	d.comment(name + ": what each kind of line means. Correct the rules, which are guesses. To add one, remove the # before it, " +
		"replace the ? and turn each {_} that matters into a hole. Then run raftdiag check --format-file FILE LOG...")
	d.comment("Meanings: " + listMeanings() + ".")
	d.comment("Holes: " + strings.Join(stage.HoleNames(), ", ") + ". {_} skips a word, and {} any text.")
	d.WriteString("mapping:\n")
	d.addHead(table)
	d.WriteString("  rules:\n" + d.proposed.String() + d.others.String())
	return d.String(), nil
}

func listMeanings() string {
	var names []string
	for _, m := range stage.Meanings {
		if name, ok := strings.CutSuffix(m.Name, "_sent"); ok {
			names = append(names, name+"_sent/_received")
		} else if m.Stage != stage.Received {
			names = append(names, m.Name)
		}
	}
	return strings.Join(names, ", ")
}

// A mappingDraft is the section mapping of a format file.
type mappingDraft struct {
	strings.Builder
	read *Result
	mask func(LineSample) string

	proposed, others strings.Builder
	patterns         []*pattern.Pattern // of the rules so far
	commented        int

	hasNodes  bool // some rule captures the writer
	isShifted bool
}

// comment writes text in lines of a terminal's width.
func (d *mappingDraft) comment(text string) {
	const width = 100
	line := "#"
	for word := range strings.FieldsSeq(text) {
		if len(line)+len(word) >= width {
			d.WriteString(line + "\n")
			line = "#"
		}
		line += " " + word
	}
	d.WriteString(line + "\n")
}

// mostCommented limits the rules without a meaning. The table ranks the kinds, so further ones are chatter.
const mostCommented = 40

func (d *mappingDraft) addKind(k *kinds.Kind) {
	hasRule := false
	for _, s := range k.Samples {
		text := d.mask(s)
		fits := func(p *pattern.Pattern) bool { return new(pattern.Finder).Find(p, []byte(s.Text)) }
		if slices.ContainsFunc(d.patterns, fits) {
			hasRule = true
			continue
		}

		proposal := d.propose(&s)
		if proposal == nil {
			continue
		}

		holes := placeHoles(text, proposal)
		if p, err := pattern.Compile(k.Pattern(text, holes)); err == nil && fits(p) && hasNeededHoles(p, proposal) {
			hasRule, d.patterns, d.hasNodes = true, append(d.patterns, p), d.hasNodes || p.Fills(stage.NodeHole)
			fmt.Fprintf(&d.proposed, "\n%s    - {is: %s, text: %s%s}\n", describeSample(s.Lines, text), proposal.Meaning.Name,
				quoteYAML(p.Text), formatSet(proposal.Set))
		}
	}

	text := d.mask(k.Samples[0])
	if p := k.Pattern(text, nil); !hasRule && p != "" && d.commented < mostCommented {
		d.commented++
		fmt.Fprintf(&d.others, "\n%s    # - {is: ?, text: %s}\n", describeSample(k.Lines, text), quoteYAML(p))
	}
}

// propose returns the guess about a sample, or nil.
func (d *mappingDraft) propose(s *kinds.Sample) *meaning.Proposal {
	res := d.read.streams[d.read.sources[s.At.Source]]
	if res == nil || s.Record() == "" {
		return nil
	}

	p := d.read.formats.reader()
	p.follow(res)
	it, _ := p.readRecordAlone([]byte(s.Record()))
	if it.Shape == nil {
		return nil
	}

	d.isShifted = d.isShifted || p.reading.IsShifted
	return p.meaning.Propose(&it.Event)
}

func hasNeededHoles(p *pattern.Pattern, x *meaning.Proposal) bool {
	return !slices.ContainsFunc(x.Meaning.Needs, func(h stage.Hole) bool {
		return !p.Fills(h) && !slices.ContainsFunc(x.Set, func(pair [2]string) bool { return pair[0] == h.String() })
	})
}

// placeHoles finds the values of a proposal in the flat line. A value that is not found gets no hole.
func placeHoles(text string, x *meaning.Proposal) (holes []kinds.Hole) {
	from := 0
	if at := findClock(text); at.To > 0 && at.From < len(text)/2 { // its numbers are no values
		from = at.To
	}

	for _, value := range x.Values {
		at, ok := findValue(text, from, value)
		overlaps := func(h kinds.Hole) bool { return h.From < at.To && at.From < h.To }
		if !ok || slices.ContainsFunc(holes, overlaps) {
			if isEmptyList := value.Value == "[]" || value.Value == "null"; isEmptyList && value.Hole == stage.EntriesHole {
				x.Set = append(x.Set, [2]string{value.Hole.String(), "0"})
			}
			continue
		}

		name := value.Hole.String()
		if value.Shift != 0 {
			name += fmt.Sprintf("%+d", value.Shift)
		}
		holes, from = append(holes, kinds.Hole{Span: at, Text: "{" + name + "}"}), at.To
	}

	slices.SortFunc(holes, func(a, b kinds.Hole) int { return cmp.Compare(a.From, b.From) })
	return holes
}

// findValue returns the place of a value: directly after its key, or else its next occurrence from an offset on.
func findValue(text string, from int, x meaning.ProposedValue) (at pattern.Span, ok bool) {
	key, value := `\b`+regexp.QuoteMeta(x.Key), regexp.QuoteMeta(x.Value)
	expressions := []string{key + `\W{1,4}?(` + value + `)(?:\W|$)`, `(?:^|\W|[A-Za-z])(` + value + `)(?:\W|$)`}
	switch {
	case x.Hole == stage.EntriesHole && x.IsList:
		expressions = []string{key + `\.len=(\d+)`}
	case x.Hole == stage.EntriesHole && !ascii.AllDigits(x.Value):
		return at, false
	}

	for _, expression := range expressions {
		find, err := regexp.Compile(expression)
		if err != nil { // the line is not valid UTF-8
			return at, false
		}
		for _, start := range []int{from, 0} {
			if m := find.FindStringSubmatchIndex(text[start:]); m != nil {
				return pattern.Span{From: start + m[2], To: start + m[3]}, true
			}
		}
	}
	return at, false
}

// findClock returns the place of the first date and clock in a line. It is zero if there is none.
func findClock(text string) pattern.Span {
	for i := range len(text) {
		if i > 0 && ascii.InIdentifier[text[i-1]] {
			continue
		}
		if n := pattern.ClockLength(ascii.Bytes(text[i:])); n > 0 {
			return pattern.Span{From: i, To: i + n}
		}
	}
	return pattern.Span{}
}

var (
	beforeTime  = regexp.MustCompile(`(?:^\W?|[A-Za-z_]+[=:] ?"?)$`)
	numericTime = regexp.MustCompile(`^(\W?)\d[\d.]*\W|\b((?:ts|time|timestamp)=)\d`)
	firstNumber = regexp.MustCompile(`\d+`)
)

// addHead adds the keys that precede the rules.
func (d *mappingDraft) addHead(table *kinds.Table) {
	text := table.Kinds[0].Samples[0].Text
	clock := findClock(text)
	before := beforeTime.FindStringIndex(text[:clock.From])
	switch m := numericTime.FindStringSubmatch(text); {
	case clock.To > 0 && before != nil:
		d.addEvery(text[before[0]:clock.From], before[0] == 0)
	case clock.To > 0: // the readers of envelopes find it
	case m != nil:
		d.addEvery(m[1]+m[2], m[2] == "")
		d.WriteString("  # time: ms  # the unit, if it is not a Unix time\n")
	default:
		d.WriteString("  # every: ['^{time}', 'id={node}']  # patterns that are tried on each line\n")
	}

	if name := filepath.Base(table.Logs[0]); !d.hasNodes && len(table.Logs) > 1 {
		stem, _, _ := strings.Cut(name, ".log")
		if at := firstNumber.FindStringIndex(stem); at != nil {
			fmt.Fprintf(d, "  # file: %s  # the writer, spelled as its peers call it\n",
				quoteYAML(stem[:at[0]]+"{node}"+name[at[1]:len(stem)]))
		}
	}
	if d.isShifted {
		d.WriteString("  first_index: 0\n")
	}

	for i, joined := range d.read.JoinedNames() {
		if i == 0 {
			d.WriteString("  names:\n")
		}
		fmt.Fprintf(d, "    %s: %s\n", quoteYAML(joined.Name), quoteYAML(joined.Node))
	}
}

func (d *mappingDraft) addEvery(before string, isAtStart bool) {
	if isAtStart && !strings.ContainsAny(before, "=:") {
		before = "^" + before
	}
	d.WriteString("  every: [" + quoteYAML(before+"{time}") + "]\n")
}

func describeSample(lines int64, text string) string {
	const longest = 200
	if runes := []rune(text); len(runes) > longest {
		text = string(runes[:longest]) + "…"
	}
	return fmt.Sprintf("    # %s like: %s\n", count(lines, "line"), sanitize([]byte(text)))
}

func quoteYAML(text string) string {
	return "'" + strings.ReplaceAll(sanitizeUpTo([]byte(text), 2*pattern.MaxBytes), "'", "''") + "'"
}

func formatSet(pairs [][2]string) string {
	var items []string
	for _, pair := range pairs {
		items = append(items, pair[0]+": "+pair[1])
	}
	if len(items) == 0 {
		return ""
	}
	return ", set: {" + strings.Join(items, ", ") + "}"
}
