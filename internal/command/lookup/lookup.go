// Package lookup explains a log line, an error message or a state label, from the rules, conditions, messages and bugs of
// the packs. It serves raftdiag explain, the paste page and the site.
package lookup

import (
	"cmp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/systems"
)

// An Entry explains one kind of line.
type Entry struct {
	Text    string         // the line's text, with "..." for variable parts
	Also    []string       // other spellings of a well-known message
	Dialect string         // who prints it; empty for an error of any program
	Pack    model.System   // the pack that explains it
	Systems []model.System // whose remedies apply; empty for a library
	Source  string         // its location in the system's source
	Sample  string         // the line that was explained
	Level   model.Level    // of its sample
	Note    string         // the beginning of Means, if that is specific to this line
	Excuse  string         // the text of the pack's row that calls it often harmless
	hypotheses.Explanation
	Bugs []Bug // that print it
}

// A Bug is a documented bug, and the product that has it.
type Bug struct {
	systems.Bug
	Product string
}

// An Index holds the rules of all packs, with their samples.
type Index struct {
	masker  *parser.Masker
	formats *parser.Described
	packs   systems.Set
	rules   []rule

	messages []message
}

// A rule is a pack's rule, with its pack and dialect.
type rule struct {
	*systems.Rule
	pack     *systems.Pack
	dialect  string
	harmless []systems.HarmlessLine // of its pack
	words    string                 // its text in lower case, with "..." for the holes
}

// NewIndex reads the lines of the built-in packs and of the user's. formats may be nil.
func NewIndex(formats *parser.Described) (*Index, error) {
	x, err := NewMessageIndex(formats)
	if err != nil {
		return nil, err
	}

	for _, pack := range x.packs.All() {
		lines, err := pack.Lines()
		if err != nil {
			return nil, err
		}

		for _, d := range lines.Dialects {
			for i := range d.Rules {
				x.rules = append(x.rules, rule{&d.Rules[i], pack, d.Name, lines.Harmless, strings.ToLower(parser.DescribeTemplate(d.Rules[i].Text))})
			}
		}
	}
	return x, nil
}

// NewMessageIndex returns an index that serves only [Index.FindMessages] and [Index.Messages]. It omits the rules, whose
// decoding takes most of the time of [NewIndex].
func NewMessageIndex(formats *parser.Described) (*Index, error) {
	x := &Index{formats: formats, masker: parser.NewMasker(formats), packs: formats.Packs()}
	for _, pack := range x.packs.All() {
		messages, err := pack.Messages()
		if err != nil {
			return nil, err
		}
		for _, m := range messages {
			x.messages = append(x.messages, message{m, pack})
		}
	}
	return x, nil
}

// All explains every rule that has a sign, in the order of the packs.
func (x *Index) All() (entries []Entry) {
	for _, r := range x.rules {
		if r.Sign != "" {
			entries = append(entries, x.explainRule(r, ""))
		}
	}
	return entries
}

// Find explains a whole line, or else the messages and kinds of lines of which the text is a
// part, the closest first. A known system leaves out the lines of others.
func (x *Index) Find(text string, system model.System) []Entry {
	text = strings.TrimSpace(text)
	// A bare error message may happen to fit a loose rule of another system.
	if exact := x.selectMessages(system, func(known string) bool { return strings.EqualFold(known, text) }); exact != nil {
		return exact
	}
	if entries := x.FindLine(text, system); entries != nil {
		return entries
	}

	message := x.formats.ReadMessage(text)
	matches := x.search(message, system)
	isWholeMessage := len(matches) > 0 && matches[0].rate(message) == fitsText
	var entries []Entry
	for _, match := range matches {
		e := x.explainRule(match, message)
		if !slices.ContainsFunc(entries, func(o Entry) bool { return o.Dialect == e.Dialect && o.Means == e.Means && o.Matters == e.Matters }) {
			entries = append(entries, e)
		}
	}

	known := x.FindMessages(text, system)
	if len(known) == 0 {
		known = x.completeMessage(message, system)
	}

	reason := hypotheses.ExplainError(parser.ClassifyError(message))
	switch {
	case isWholeMessage && len(known) > 0:
		return addMessages(entries[0], known)
	case len(known) > 0:
		return known
	case !isWholeMessage && reason.Means != "":
		// An error such as "permission denied" appears in many lines, and means the same in all.
		return slices.Insert(entries, 0, Entry{Text: message, Explanation: reason, Bugs: x.findBugs(text)})
	}
	return entries
}

// FindLine explains a whole line that a rule reads, and the well-known errors in it. It returns nil for any other line.
func (x *Index) FindLine(line string, system model.System) []Entry {
	reading, ok := x.formats.ReadLine(line)
	isFiltered := ok && system != model.UnknownSystem && reading.Rule != nil
	if !ok || isFiltered && !x.isPrintedBy(x.packs.Find(reading.Pack), system) {
		return nil
	}
	e := x.explainReading(reading, line)
	if s := reading.Event.Symptom; s != nil && s.Sign == model.NoiseLine {
		return []Entry{e}
	}
	return addMessages(e, x.FindMessages(line, system))
}

// isPrintedBy reports whether a system's log may have the lines of a pack.
func (x *Index) isPrintedBy(pack *systems.Pack, system model.System) bool {
	if pack == nil || pack.Name == systems.CommonPack {
		return true
	}
	return slices.ContainsFunc(x.packs.Lineage(system), func(p *systems.Pack) bool {
		return p == pack || slices.ContainsFunc(x.formats.Families(pack.Name), func(family string) bool { return slices.Contains(p.Writes, family) })
	})
}

// explainReading explains a line as the parser has read it.
func (x *Index) explainReading(reading parser.Reading, line string) Entry {
	i := slices.IndexFunc(x.rules, func(r rule) bool {
		isSameRule := reading.Rule != nil && r.Text == reading.Rule.Text && r.Note == reading.Rule.Note
		return isSameRule && r.pack.Name == reading.Pack && r.dialect == reading.Dialect
	})

	if i >= 0 {
		return x.explainEvent(x.rules[i], &reading.Event, line)
	}

	own := rule{Rule: cmp.Or(reading.Rule, &systems.Rule{}), pack: x.packs.Find(model.UnknownSystem), dialect: reading.Dialect}
	e := x.explainEvent(own, &reading.Event, line)
	e.Text = cmp.Or(e.Text, x.formats.ReadMessage(x.masker.Line(line)))
	if reading.Event.Kind == model.Panicked {
		e.Dialect = "a panic"
	}
	return e
}

// explainRule explains a rule from the sample that contains text, or else from its sign alone. It uses an error in text, but
// not the error of another sample, which the user never saw.
func (x *Index) explainRule(r rule, text string) Entry {
	event := model.Event{Kind: model.SymptomSeen, Symptom: &model.Symptom{What: r.What, Condition: r.Raises}}
	event.Symptom.Sign, _ = model.SignByName(r.Sign)
	trouble, _ := model.TroubleByName(r.Trouble)
	event.Symptom.Trouble = cmp.Or(trouble, parser.ClassifyError(text))
	if r.Kind != "" {
		event.Kind, _ = model.KindByName(r.Kind)
	}

	sample, shown := "", *r.Rule
	isGenericExit := r.Sign == model.Died.String() && r.Raises == ""
	dependsOnError := len(r.Cases) > 0 || r.Hook != "" || isGenericExit
	if len(r.Samples) > 0 {
		sample = r.Samples[0].Line
		if reading, ok := x.formats.ReadLine(sample); ok && reading.Event.Symptom != nil {
			event.Symptom.Level = reading.Event.Symptom.Level
		}
	}

	if line := r.findSample(text); line != "" && r.rate(text) == inSample {
		if reading, ok := x.formats.ReadLine(line); ok && reading.Event.Symptom != nil {
			y := *reading.Event.Symptom
			y.Peer = nil
			event.Symptom, sample, dependsOnError = &y, line, false
		}
		shown.Text = strings.TrimSpace(shown.Text) + " {} " + strings.ReplaceAll(text, "{", "{{")
	}

	r.Rule = &shown
	e := x.explainEvent(r, &event, text)
	e.IsProven = e.IsProven && !dependsOnError
	e.Sample = sample
	if text == "" {
		e.Bugs = x.findBugs(e.Text)
	}
	return e
}

// quoteWords adapts a step that is written for a report, which quotes the line, to the line by itself.
var quoteWords = strings.NewReplacer("the quoted lines", "such lines", "the quoted ", "this ")

// explainEvent joins the rule's note, its harmless row and the explanation of the event.
func (x *Index) explainEvent(r rule, event *model.Event, line string) Entry {
	e := Entry{Text: parser.DescribeTemplate(r.Text), Dialect: r.dialect, Pack: r.pack.Name, Source: r.Source, Sample: line}
	e.Bugs = x.findBugs(line)
	if isShared := strings.Contains(r.dialect, ", "); !isShared && !r.pack.Name.IsLibrary() && r.pack.Name != systems.CommonPack {
		e.Systems = []model.System{r.pack.Name}
	}
	if event.Symptom != nil {
		e.Level = event.Symptom.Level
	}

	e.Explanation = hypotheses.ExplainEvent(event, x.packs)
	if isNoise := event.Symptom != nil && event.Symptom.Sign == model.NoiseLine; isNoise == (r.Sign == model.NoiseLine.String()) {
		e.Note, e.Means = r.Note, strings.TrimSpace(r.Note+" "+e.Means) // unless one of the rule's cases changed the line's meaning
	}
	if cause, ok := hypotheses.Lookup(e.Cause); ok && e.Step == "" {
		e.Step = cause.Remedy
	}

	e.Step = quoteWords.Replace(e.Step)
	if e.Means == "" {
		e.Means = describeEvent(event)
	}

	isClassified := event.Symptom != nil && event.Symptom.Trouble != model.NoTrouble && event.Symptom.Trouble != model.UnclearTrouble
	i := slices.IndexFunc(r.harmless, func(h systems.HarmlessLine) bool {
		isOtherError := isClassified && h.Troubles != nil && !slices.Contains(h.Troubles, event.Symptom.Trouble.String())
		return strings.Contains(r.words, strings.ToLower(h.Text)) && !isOtherError
	})

	if i >= 0 && !e.IsStated {
		e.Excuse, e.Matters, e.IsProven = r.harmless[i].Text, hypotheses.DescribeExcuse(r.harmless[i].Why, r.harmless[i].Unless), false
	}
	return e
}

func (x *Index) findBugs(line string) (found []Bug) {
	for _, pack := range x.packs.All() {
		bugs, _ := pack.Bugs() // checked when the pack was loaded
		for _, b := range bugs {
			if b.IsShownBy(line) {
				found = append(found, Bug{b, pack.Title})
			}
		}
	}
	return found
}
