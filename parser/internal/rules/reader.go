package rules

import (
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/template"
)

// A Reader applies rules to records. It is not safe for concurrent use.
type Reader struct {
	*item.Context
	formats *Formats // nil if the user describes none
	packs   *PackSet

	IsCutInText bool     // the line was repaired, and may have been cut within its message
	HasFitted   bool     // a rule may have matched, even if it then rejected the line; the caller resets it
	Markers     []int32  // indexes of the markers found in the block
	Versions    Versions // versions found in the block

	found    []int32            // the rules whose anchors the message has
	ruled    line               // the record that a rule reads
	captures []template.Capture // of the holes of a rule
	tested   []template.Capture // of the holes of a condition
	folded   []byte             // a message without letter case; see respell.go
}

// NewReader returns a reader that shares a context. formats may be nil.
func NewReader(c *item.Context, formats *Formats) *Reader {
	return &Reader{Context: c, formats: formats, packs: formats.PacksInForce()}
}

// Match fills an event by the first rule that fits a record, and returns that rule or nil.
func (p *Reader) Match(rec *envelope.Record, e *model.Event) *Rule {
	if f := p.formats; f != nil && f.copiesIndex != nil {
		if r := f.copiesIndex.read(p, rec, e); r != nil {
			return r
		}
	}
	return p.packs.rules().read(p, rec, e)
}

// Accept completes an item whose event Match has filled.
func (p *Reader) Accept(r *Rule, rec *envelope.Record, it *item.Item) {
	it.Dialect, it.Envelope, it.Role = r.of.dialect, rec.Envelope, item.Plain
	if r.StatesFact() && it.Event.Group == "" {
		it.Role = item.Ungrouped(r.kind)
	}
	it.IsDistinctive, it.IsOfLibraryPack, it.NamesLibrary = r.of.isDistinctive, r.of.isOfLibrary, r.namesLibrary
	it.Harmless = r.findHarmless(&it.Event)
	p.NoteMarker(r)
}

// MatchOwn fills an item by the dialects of format files, and returns the rule that fits or nil.
func (p *Reader) MatchOwn(rec *envelope.Record, it *item.Item) *Rule {
	if p.formats.ownIndex == nil || len(rec.Msg) == 0 {
		return nil
	}

	r := p.formats.ownIndex.read(p, rec, &it.Event)
	if r == nil {
		it.Event = model.Event{}
		return nil
	}

	it.Dialect, it.Envelope, it.Role, it.Row = dialect.Custom, rec.Envelope, item.Plain, -1
	if it.Event.Group == "" && it.Event.Kind != model.SymptomSeen {
		it.Role = item.Ungrouped(it.Event.Kind)
	}
	return r
}

// FindMarkers sets the markers to those whose texts a block holds.
func (p *Reader) FindMarkers(data []byte) { p.Markers = p.packs.detector.index.Find(data, nil) }

// DigitTexts returns the texts with digits that decide whether a rule fits.
func (p *Reader) DigitTexts() []DigitText { return p.packs.rules().digitTexts() }

// FindWithin returns the first n offsets in s at which a rule's template matches, in ascending order.
func (p *Reader) FindWithin(s []byte) (offsets [maxOffsets]int, n int) {
	p.HasRuleText(s)
	return p.packs.rules().within(s, p.found)
}

// HasRuleText reports whether a text has the anchor of a rule. It leaves those rules in p.found.
func (p *Reader) HasRuleText(s []byte) bool {
	p.found = p.packs.rules().index().Find(s[:min(len(s), maxSearched)], p.found[:0])
	return len(p.found) > 0
}
