package meaning

import (
	"bytes"
	"cmp"
	"fmt"
	"math/bits"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/record"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
	v "github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// A shape is the meaning of all records with one signature. It is made from the first of them.
//
// Invariant: nothing in it depends on a value that [Reader.appendSignature] leaves out.
type shape struct {
	v.Phrase // of the text, the type and the direction together
	item.Statement
	reading *Reading
	example *record.Record

	id      string // of its statement and its type, for lessons
	wording string // its text and its direction, without its type
	lesson  lesson
	mapped  *mappedStage // by the user; may be nil

	at, rivals   [v.NumFields]slot // each field's best slot, and another of the same rank
	typeSlot     slot              // 0 if the text has the type
	typeIn       *record.Key       // the object that has the type
	isNumbered   bool              // its type is a number, which means nothing unless the library is known
	isSpecific   bool              // only Raft has its type's name or one of its fields
	isRemarkOnly bool              // see plan.isRemark
	used         []v.Field         // by slot: what its events take it for

	plans  []*plan
	unread *item.Shape // see Reader.Unread
}

// A slot is an index into the slots of a record, plus one.
type slot uint8

func (s *shape) slot(i slot) *record.Slot { return &s.example.Slots[i-1] }

func (s *shape) key(f v.Field) *record.Key { return s.slot(s.at[f]).Key }

func (s *shape) has(fields ...v.Field) bool {
	return slices.ContainsFunc(fields, func(f v.Field) bool { return s.at[f] != 0 })
}

// isInProse reports whether a field is there, and is named by the words before it rather than by a key.
func (s *shape) isInProse(f v.Field) bool { return s.has(f) && s.key(f).Origin == record.InProse }

// fieldOf returns the meaning of a key: the user's, else the one that values have shown, else that of its words.
func (r *Reading) fieldOf(k *record.Key) v.Field {
	if len(r.keys) > 0 && !k.IsMapped {
		if f, ok := r.keys[k.Path]; ok {
			return f
		}
	}
	return k.Field
}

// appendSignature appends all that decides the meaning of a record.
func (p *Reader) appendSignature(b []byte, r *record.Record) []byte {
	if r.Stated.Stage != nil {
		return appendStatedSignature(b, r)
	}

	b = append(b, r.Words...)
	b = append(b, 0, flagByte(r.HasFields), flagByte(r.OmitsZeros), flagByte(r.IsCut))
	for i := range r.Slots {
		x := &r.Slots[i]
		f := p.reading.fieldOf(x.Key)
		b = append(append(b, x.Key.Path...), 0, byte(x.Key.Origin), flagByte(x.Class == record.Flag), flagByte(x.Class == record.List))

		switch {
		case p.isLabel(x, f):
			b = append(b, x.Value...)
		case f == v.Error:
			b = append(b, byte(scan.Trouble(x.Value)), flagByte(isDropError(x.Value)), flagByte(isSocketError(x.Value)))
		case f == v.Role || f == v.To:
			_, isRole := v.ParseRole(x.Value[:min(len(x.Value), len("StatePreCandidate"))])
			b = append(b, flagByte(isRole))
		}
		b = append(b, flagByte(p.isValid(x, f, r)), flagByte(x.Class == record.Null))
	}
	return b
}

func flagByte(is bool) byte {
	if is {
		return 1
	}
	return 0
}

// isLabel reports whether a value is a part of its statement, as a type or a direction is.
func (p *Reader) isLabel(x *record.Slot, f v.Field) bool {
	const longestLabel = 96
	switch {
	case len(x.Value) > longestLabel, x.Class == record.List, x.Key.Origin != record.InField && f != v.Type:
		return false
	case x.Class == record.Tag, f == v.Type, f == v.Way:
		return true
	case x.Class != record.Word || len(x.Value) < len("MsgApp") || x.Key.Scope == v.OfContext:
		return false
	case f != v.None && v.Words[x.Key.Spelling]&v.Write == 0: // hashicorp/raft calls its RPCs commands
		return false
	}

	// Under any other key, only a name that Raft alone has is a type.
	name := p.scanner.Phrase(withoutPackage(x.Value))
	return (name.Naming > v.Generic || name.Naming > 0 && !name.IsLoose) && name.Classes&^(v.Request|v.Response) == 0
}

// withoutPackage returns the last part of *raft.AppendEntriesRequest.
func withoutPackage(name []byte) []byte { return name[bytes.LastIndexAny(name, ".:*$/")+1:] }

// isValid reports whether a value can be that of field f.
func (p *Reader) isValid(x *record.Slot, f v.Field, r *record.Record) bool {
	k := x.Key
	switch {
	case k.IsVague && r.HasFields && k.Origin == record.InField && f == k.Field, x.Class == record.Tag:
		return false
	case f == v.Entries:
		return x.Class == record.Number || x.Class == record.List || x.Class == record.Null && len(x.Value) > 0 // a nil slice
	case f == v.Match, f == v.Next:
		return x.Class == record.Number || x.Class == record.List
	case f == v.Voters, f == v.Peers:
		return x.Class == record.List // a number is only their count
	case f.IsNumber():
		return x.Class == record.Number
	case f.IsFlag():
		_, isFlag := p.parseFlag(x.Value)
		return isFlag && (x.Class != record.Number || !k.IsWeak)
	case f == v.ID && ascii.HasAnyPrefix(x.Value, v.RequestPrefixes...):
		return false
	case f.IsNode() && x.Class == record.Word && k.Origin == record.InProse: // any word may follow "to"
		id, _ := p.reading.spell(x.Value, false)
		return p.reading.nodes[id]
	case f.IsNode():
		return isNodeID(x.Value, x.Class)
	case f == v.Group: // a cloud's region differs between the members of one group
		isPlace := k.Spelling == "region" && !k.IsMapped && x.Class != record.Number
		return !isPlace && x.Class.IsToken()
	}
	return (f == v.Time || f > v.Way) && x.Class != record.Null
}

// newShape decides the meaning of a record and of all like it.
func (p *Reader) newShape(r *record.Record) *shape {
	if r.Stated.Stage != nil {
		return p.newStatedShape(r)
	}

	s := &shape{reading: p.reading, example: new(r.Clone()), used: make([]v.Field, len(r.Slots))}
	s.Text = string(r.Words)
	s.wording = s.Text
	p.addLabels(s)
	s.addText(p.scanner.Phrase(r.Words))
	p.chooseSlots(s)

	s.nameByFields()
	s.Key = strings.TrimSpace(s.Text + " " + s.Label)
	s.id = fmt.Sprint(s.Key, s.messageType(), s.Naming == 0 && s.hasClass(record.Flag))

	var isKnown bool
	s.lesson, isKnown = p.reading.statements[s.id]
	s.IsNew = !isKnown
	if s.lesson.name.Naming > 0 {
		s.TypeName, s.IsLoose, s.isNumbered = s.lesson.name, false, false
		s.IsNamedRequest, s.IsNamedResponse = !s.Type.IsResponse(), s.Type.IsResponse()
	}
	if s.lesson.notPeer != "" || s.lesson.writer != "" || len(p.reading.appendKeys) > 0 {
		p.chooseSlots(s)
	}

	if isIgnored := s.lesson.isIgnored && s.mapped == nil || s.mapped != nil && s.mapped.kind == model.NoKind; !isIgnored {
		s.plan()
	}

	s.compareWithStatements()
	s.describe()
	return s
}

// hasKeys reports whether the line has fields, or values with keys in its text.
func (s *shape) hasKeys() bool {
	return s.example.HasFields || slices.ContainsFunc(s.example.Slots, func(x record.Slot) bool { return x.Key.Origin == record.InField })
}

func (s *shape) hasClass(c record.Class) bool {
	return slices.ContainsFunc(s.example.Slots, func(x record.Slot) bool { return x.Class == c })
}

// addLabels reads the values of keys such as type and direction, and the names of structs.
func (p *Reader) addLabels(s *shape) {
	var labels []string
	for i := range s.example.Slots {
		x := &s.example.Slots[i]
		f := s.reading.fieldOf(x.Key)
		if !p.isLabel(x, f) || x.Class == record.Null {
			continue
		}

		name := p.readLabel(s, x, f)
		switch isType := f == v.Type && x.Class != record.Tag; {
		case name.Naming > s.Naming:
			s.TypeName, s.Outcome, s.IsLoose = name.TypeName, name.Outcome, false
			s.IsNamedRequest, s.IsNamedResponse = name.IsNamedRequest, name.IsNamedResponse
			s.typeSlot, s.typeIn, s.isNumbered = slot(i+1), x.Key.Parent, x.Class == record.Number
			if x.Class == record.Tag {
				s.typeIn = x.Key
			}
		case name.Naming == 0 && name.Way == 0 && isType && s.typeSlot == 0:
			s.typeSlot = slot(i + 1)
		case name.Naming == 0 && x.Class != record.Tag:
			s.wording += " " + string(x.Value)
		}

		if name.Way != 0 {
			s.used[i] = v.Way
		}
		if isPointer := string(x.Value) == "&"; !isPointer && !slices.Contains(labels, string(x.Value)) {
			labels = append(labels, string(x.Value))
		}
		name.Classes &^= v.Unlisted
		s.addWords(name)
	}
	s.Label = strings.Join(labels, " ")
}

// readLabel returns the meaning of one label.
func (p *Reader) readLabel(s *shape, x *record.Slot, f v.Field) v.Phrase {
	if mapped, ok := s.reading.mapping.types[string(x.Value)]; ok {
		return mapped
	}
	if n, _, _ := record.ParseNumber(x.Value); x.Class == record.Number && f == v.Type && n <= uint64(model.MsgForgetLeader) {
		return v.Phrase{TypeName: v.TypeName{Type: model.MessageType(n), Naming: v.Generic}}
	}

	name := p.scanner.Phrase(x.Value)
	switch { // as the value of a direction, "in" and "out" leave no doubt
	case f == v.Way && name.Classes == v.MaySend:
		name.Way = v.Sends
	case f == v.Way && name.Classes&^v.Filler == v.MayReceive:
		name.Way = v.Receives
	}
	return name
}

// addText adds the meaning of the text to that of the labels.
func (s *shape) addText(text v.Phrase) {
	isUnnamed := s.Naming == 0 || s.isNumbered && !s.reading.knowsTypeNumbers && !text.Says(v.Unlisted) // a program's own numbers
	if text.Naming > v.Generic && text.Naming > s.Naming || isUnnamed && text.Naming > 0 {
		text, s.Phrase = s.Phrase, text
		s.typeSlot, s.typeIn, s.isNumbered = 0, nil, false
		s.wording = fmt.Sprint(s.Wording, strings.TrimPrefix(s.wording, s.Text))
	} else {
		s.Role = text.Role
	}
	s.addWords(text)

	name, isNamed := s.reading.mapping.types[s.typeInText()]
	if mapped, ok := s.reading.mapping.texts[s.Text]; ok {
		s.mapped = &mapped
		if mapped.message != 0 {
			name, isNamed = v.Phrase{TypeName: v.TypeName{Type: mapped.message, Naming: v.OfPaper}, Outcome: mapped.outcome}, true
		}
	}
	if isNamed {
		s.TypeName, s.Outcome, s.IsLoose, s.isNumbered = name.TypeName, name.Outcome, false, false
		s.IsNamedRequest, s.IsNamedResponse = !name.Type.IsResponse(), name.Type.IsResponse()
	}
}

// typeInText returns the first word of the text that the user maps to a type, or the empty string.
func (s *shape) typeInText() string {
	for word := range strings.FieldsSeq(s.Text) {
		if _, ok := s.reading.mapping.types[word]; ok {
			return word
		}
	}
	return ""
}

func (s *shape) addWords(f v.Phrase) {
	s.Classes |= f.Classes
	s.Way = cmp.Or(s.Way, f.Way)
	s.Wording = bits.RotateLeft32(s.Wording, 5) ^ f.Wording
}

// chooseSlots gives each field the slot with its best key.
func (p *Reader) chooseSlots(s *shape) {
	isAppend := s.id != "" && s.messageType() == model.MsgApp
	s.at, s.rivals = [v.NumFields]slot{}, [v.NumFields]slot{}
	for i := range s.example.Slots {
		x := &s.example.Slots[i]
		f := s.reading.fieldOf(x.Key)
		if learnt, ok := s.reading.appendKeys[x.Key.Path]; ok && isAppend && !x.Key.IsMapped {
			f = learnt
		}
		if x.Key.Path == s.lesson.writer && !x.Key.IsMapped {
			f = v.Self
		}
		if !p.isValid(x, f, s.example) || x.Key.Path == s.lesson.notPeer && !x.Key.IsMapped {
			continue
		}

		lead := 1
		if s.has(f) {
			lead = s.rank(x.Key, f) - s.rank(s.key(f), f)
		}
		switch {
		case lead > 0:
			s.at[f], s.rivals[f] = slot(i+1), 0
		case lead == 0 && x.Key != s.key(f) && x.Key.Origin == record.InField && f >= v.From && f < v.Role:
			s.rivals[f] = slot(i + 1)
		}
	}
}

// rank orders the keys that give the same field.
func (s *shape) rank(k *record.Key, f v.Field) int {
	scope := k.Scope
	if k.Parent == s.typeIn && scope == v.OfUnknown {
		scope = v.OfMessage
	}

	switch {
	case f == v.Self && scope == v.OfMessage && !k.IsMapped: // a node inside a message is its sender, who need not be the writer
		return 1
	case k.IsWeak || f != k.Field:
		return 2 * int(scope)
	}
	return 2*int(scope) + 1
}

// plan makes the plans of the shape's events.
func (s *shape) plan() {
	if s.planViolation(false) || s.planSymptom() {
		return
	}

	isMessage := s.planMessage()
	if !isMessage && !s.IsUnread {
		s.planFact()
	}
	if len(s.plans) == 0 && s.lesson.problem != "" && s.mapped == nil {
		s.IsUnread, s.Problem = true, s.lesson.problem
	}
	if len(s.plans) == 0 && s.Problem == "" && s.mapped != nil && s.mapped.kind != model.NoKind {
		s.Problem = fmt.Sprintf(`a line that is %s needs an index or a node, and no value has that meaning; name one under "keys"`, s.mapped.name)
	}
	if len(s.plans) == 0 && !s.has(v.Match, v.Next) && !s.listsProgress() {
		return
	}

	s.planSideFacts(isMessage)
	for i, p := range s.plans {
		p.IsAdditional = i > 0
	}
}

// describe fills the statement for the user.
func (s *shape) describe() {
	s.IsVerified = s.lesson.isVerified
	s.MentionsRaft = s.Naming > 0 || s.has(v.Term, v.Index, v.Commit, v.Match) ||
		s.Says(v.Sends|v.Receives|v.Request|v.Response|v.Proposal|v.Write|v.Commits|v.Appends)
	s.IsRepeat = s.IsRepeat || s.lesson.isRepeat && s.mapped == nil
	if len(s.plans) > 0 {
		p := s.plans[0]
		s.Meaning, s.Stages, s.isRemarkOnly = p.name(), p.stages(), p.isRemark()
		if p.IsMessage {
			s.Message = p.event.Type.String()
		}
	}
	if s.typeSlot != 0 {
		s.used[s.typeSlot-1] = v.Type
	}

	for i, x := range s.example.Slots {
		f := s.reading.fieldOf(x.Key)
		if s.IsUnread && s.at[f] == slot(i+1) {
			s.used[i] = f
		}
		if s.used[i] == v.None && (f == v.Ignored || f == v.Time || x.Class == record.Tag ||
			x.Class == record.Word && x.Key.Origin != record.InField) {
			continue
		}

		use := item.FieldUse{Key: x.Key.Path}
		if s.used[i] != v.None && x.Class != record.Tag {
			use.Meaning = s.used[i].String()
		}
		if x.Class != record.Tag && !slices.ContainsFunc(s.Fields, func(o item.FieldUse) bool { return o.Key == use.Key }) {
			s.Fields = append(s.Fields, use)
		}
	}
}
