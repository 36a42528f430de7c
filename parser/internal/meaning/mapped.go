package meaning

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/mapped"
	"github.com/raftdiag/raftdiag/parser/internal/record"
	v "github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// This file makes the event of a fact that a mapping has read. The fact becomes the record of its statement, and gets the plan of
// that. No survey guesses anything about the logs of a mapping; [Close] stands in for [Decide].

// A mappedKind identifies the facts that share a shape.
type mappedKind struct {
	rule    *mapped.Rule
	meaning *stage.Meaning
	holes   uint32 // a bit for each that is filled
}

// A mappedShape has the record that is filled for each fact of its kind.
type mappedShape struct {
	mappedKind
	*shape
	holes []stage.Hole // of each slot
}

// ReadFact fills an item from a fact, and reports whether that gives an event. The item has the time and the writer of the line.
func (p *Reader) ReadFact(rules *mapped.Rules, f *mapped.Fact, it *item.Item) bool {
	if !f.IsStatement() {
		return false
	}
	if _, lacks := f.Lacks(); lacks {
		return false
	}

	s := p.shapeOfFact(rules, f)
	for i, h := range s.holes {
		s.example.Slots[i].Value = ascii.Bytes(f.Values[h])
		if h.Form() == stage.NodeList {
			s.example.Slots[i].Class = classOfNodes(f.Values[h])
		}
	}

	e := &it.Event
	it.Dialect = dialect.Fields
	p.buildOne(s.plans[0], s.example, it)
	if s.example.Stated.Stage == stage.ProposalFailed && f.Values[stage.ErrorHole] == "" { // a mapping documents it as a timeout
		e.Kind, e.Text, e.Set = model.ProposalTimedOut, "", e.Set&^(model.HasText|model.InferredOrder)
	}

	// A broadcast or a table of match indexes may include the node itself, whose own element many programs never update.
	isOwnProgress := e.Kind == model.ProgressRow && e.Match > 0 && !f.Rule.ReadsTable()
	isAboutItself := e.Node != 0 && (e.From == e.Node || e.To == e.Node || e.Peer == e.Node)
	return !isAboutItself || isOwnProgress
}

// classOfNodes tells a list in brackets from one that only has commas.
func classOfNodes(list string) record.Class {
	if len(list) > 1 && ascii.IsCloseBracket(list[len(list)-1]) {
		return record.List
	}
	return record.Word
}

func (p *Reader) shapeOfFact(rules *mapped.Rules, f *mapped.Fact) *mappedShape {
	kind := mappedKind{rule: f.Rule, meaning: f.Meaning}
	for h := range f.Values {
		if f.Values[h] != "" {
			kind.holes |= 1 << h
		}
	}

	if p.mappedShapes == nil {
		p.mappedShapes = make([][]*mappedShape, len(rules.List))
	}
	known := &p.mappedShapes[f.Rule.Number-1]
	for _, s := range *known {
		if s.mappedKind == kind {
			return s
		}
	}

	const maxKinds = 64 // of one rule; each optional hole doubles them
	if len(*known) == maxKinds {
		*known = nil
	}
	*known = append(*known, p.newMappedShape(rules, f, kind))
	return (*known)[len(*known)-1]
}

func (p *Reader) newMappedShape(rules *mapped.Rules, f *mapped.Fact, kind mappedKind) *mappedShape {
	r := &record.Record{Stated: record.Stated{Stage: f.Meaning.Stage}}
	st := &r.Stated
	if f.Meaning == stage.Proposal && f.Values[stage.IndexHole] == "" {
		st.Stage = stage.Proposing
	}
	if f.Meaning.Type != nil {
		st.Type, st.OfSnapshot = f.Meaning.Type.Message, f.Meaning.Type.OfSnapshot
	}

	s := &mappedShape{mappedKind: kind, shape: &shape{reading: p.reading, example: r}}
	for _, key := range f.Meaning.Keys() {
		if f.Values[key.Hole()] == "" || st.Stage == stage.Proposing && key == stage.Term {
			continue
		}

		s.holes = append(s.holes, key.Hole())
		r.Slots = append(r.Slots, record.Slot{Key: &record.Key{Path: key.Hole().String()}, Class: record.Word})
		*st.SlotOf(key) = uint8(len(r.Slots))
	}
	for field, i := range st.At {
		s.at[field] = slot(i)
	}

	s.used = make([]v.Field, len(r.Slots))
	s.Text, s.Label, s.Rule = st.Stage.Text, f.Meaning.Name, f.Rule.Number
	s.Key, s.IsDocumented, s.IsVerified, s.MentionsRaft = s.Label, true, true, true

	only := s.planStated()
	only.IsOfOneType = !mapsAllStages(rules)
	s.plans, s.Meaning, s.Stages = []*plan{only}, only.name(), only.stages()
	if st.Stage.HasMessage() {
		s.Message = st.Type.String()
	}
	return s
}

// These name the meanings of the four stages of an exchange.
var (
	appendMeanings = [len(exchangeStages)]string{"append_sent", "append_received", "response_sent", "response_received"}
	voteMeanings   = [len(exchangeStages)]string{"vote_sent", "vote_received", "vote_response_sent", "vote_response_received"}
)

// mapsAllStages reports whether appends and votes have a rule at each stage. Only then does one type show that another would be logged.
func mapsAllStages(rules *mapped.Rules) bool {
	for k := range exchangeStages {
		if !rules.Has(appendMeanings[k]) || !rules.Has(voteMeanings[k]) {
			return false
		}
	}
	return true
}

// A MappedLog is what the exact readers find in the first lines of a log, if there is a mapping.
type MappedLog struct {
	Order       int
	Survey      mapped.Survey
	IsMatched   bool // a rule with events fits one of its lines
	UsesLibrary bool // see Exact

	hasStatements bool
	hasCommits    bool
	commit        model.Index
	rises         int

	facts     item.Facts
	shown     item.Stages // those with a message of any type
	ofAppends item.Stages
	unmapped  item.Stages // those of ofAppends that documented statements show
}

// Add notes an item.
func (l *MappedLog) Add(it *item.Item) {
	e, s := &it.Event, it.Shape
	if s == nil || !s.IsDocumented {
		return
	}

	l.hasStatements, l.facts = true, l.facts|item.StatedBy(e, s.IsOfLibrary)
	if e.Kind != model.Booted && e.Has(model.HasCommit) {
		l.hasCommits, l.rises, l.commit = true, l.rises+int(flagByte(e.Commit > l.commit)), max(l.commit, e.Commit)
	}
	if !s.IsMessage {
		return
	}

	at := exchangeStages[2*flagByte(e.Type.IsResponse())+flagByte(e.Kind == model.Received)]
	l.shown, l.ofAppends = l.shown|at, l.ofAppends|s.Stages&at
	if s.Rule == 0 {
		l.unmapped |= s.Stages & at
	}
}

// Close returns the reading of logs in which a mapping has matched. Nothing else is guessed in them.
func Close(previous *Reading, rules *mapped.Rules, logs []*MappedLog) *Reading {
	r := ByWords(previous.mapping)
	r.IsVerified, r.CountsFromZero = true, true
	if previous.IsClosed() {
		r.logs = slices.Clone(previous.logs)
	}

	var all MappedLog
	var surveys []*mapped.Survey
	for _, l := range logs {
		surveys, r.Stated = append(surveys, &l.Survey), r.Stated|l.facts
		all.shown, all.ofAppends, all.unmapped = all.shown|l.shown, all.ofAppends|l.ofAppends, all.unmapped|l.unmapped
		all.rises, all.UsesLibrary = max(all.rises, l.rises), all.UsesLibrary || l.UsesLibrary
	}

	for _, l := range logs {
		if l.IsMatched || l.hasStatements {
			hasCommits := l.hasCommits || rules.Has("commit")
			r.setLog(l.Order, &logReading{use: AsRecords, hasCommits: hasCommits, hasRPCs: true, hasOwnRaft: !all.UsesLibrary})
		}
	}

	r.Cluster = mapped.NewCluster(rules, r.idOf, previous.Cluster, surveys...)
	for _, name := range r.Cluster.Members() {
		if id, hashed := r.spell([]byte(name), false); hashed != nil {
			r.names[id] = name
		}
	}

	r.trustRules(rules, &all)
	if name, ok := r.Cluster.FindStranger(); ok {
		r.IsVerified, r.Problem = false, fmt.Sprintf("nothing shows which node has the name %s", name)
		r.Untrusted, r.Generic = Sent|Received|Answered|Heard, 0
	}

	// As in findFirstIndex, indexes are shifted only if the first entry may be the stuck one. A later log must not change that.
	r.IsShifted = rules.StartsAtZero && all.rises == 0
	if previous.IsClosed() {
		r.IsShifted = previous.IsShifted
	}
	return r
}

// trustRules says at which stages a missing line is a missing message.
func (r *Reading) trustRules(rules *mapped.Rules, all *MappedLog) {
	for k, at := range exchangeStages {
		name := appendMeanings[k]
		readsOnlySome := rules.IsAlways(name, stage.EntriesHole, "0") || rules.IsAlways(name, stage.OKHole, "true") ||
			rules.IsAlways(name, stage.OKHole, "false")
		missesAll := all.rises >= fewLines && all.ofAppends&at == 0 // entries commit without such lines

		switch {
		case all.unmapped&at == 0 && (!rules.Has(name) || readsOnlySome):
			r.Untrusted |= at
		case all.shown&at != 0 && !missesAll:
			r.Generic |= at
		}
	}
}

// EmptyCluster returns what is known of the logs before a mapping has matched.
func (r *Reading) EmptyCluster(rules *mapped.Rules) *mapped.Cluster {
	return mapped.NewCluster(rules, r.idOf, nil)
}

// IsClosed reports whether a mapping has matched, so that no line is guessed.
func (r *Reading) IsClosed() bool { return r.Cluster != nil }

func (r *Reading) idOf(name string) model.NodeID {
	id, _ := r.spell(ascii.Bytes(name), false)
	return id
}
