package meaning

import (
	"bytes"
	"slices"
	"strings"
	"unsafe"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/record"
	v "github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// A plan makes one event from a record of its shape: it copies a constant event, and then some slots into that.
type plan struct {
	item.Shape
	shape *shape
	event model.Event
	steps []step

	isImplied bool // the response is not logged, but follows from the line
	isProse   bool // words name one of its values, and no key
	subject   slot // of a symptom
	rows      slot // a table of Progress, which gives an event for each peer
}

// A step copies one slot.
type step struct {
	slot, rival slot // if the two differ, the field is unknown
	form        form
	only        v.Class // Accepts or Rejects, if it applies to one outcome alone
	bit         model.Field
	offset      uintptr // of the field in an event
}

func (s *step) isOfOtherOutcome(e *model.Event) bool {
	return s.only != 0 && e.Reject != (s.only == v.Rejects)
}

// A form says how a step reads its value.
type form uint8

const (
	writerForm form = iota // the three forms of nodes have the numbers of their nodeUse
	endForm
	mentionForm
	countForm
	termForm
	indexForm
	nextForm // the index after the one that is wanted
	entriesForm
	flagForm
	successForm // the opposite of the field
	roleForm
	stateForm
	textForm
	groupForm
	votersForm
	peersForm

	statedWriterForm // this form and those below are of documented statements
	statedPeerForm
	libraryEndForm
	statedVotersForm
	learnersForm
	outgoingVotersForm
	hashForm
)

func (s *shape) newPlan(kind model.Kind) *plan {
	p := &plan{shape: s, Shape: item.Shape{Statement: &s.Statement, Wording: s.Wording}}
	p.event.Kind = kind
	take(p, &p.event.Group, 0, groupForm, v.Group)
	take(p, &p.event.Node, 0, writerForm, v.Self)
	return p
}

// take adds a step that fills a field of p.event from the first of some fields that the shape has, and reports whether it has one.
func take[T any](p *plan, to *T, bit model.Field, form form, fields ...v.Field) bool {
	return takeIf(p, 0, to, bit, form, fields...)
}

func takeIf[T any](p *plan, outcome v.Class, to *T, bit model.Field, form form, fields ...v.Field) bool {
	s := p.shape
	i := slices.IndexFunc(fields, func(f v.Field) bool {
		if !s.has(f) {
			return false
		}
		isTable := form == indexForm && s.slot(s.at[f]).Class == record.List
		isOfWriter := p.IsMessage && s.key(f).Origin == record.InHead && f.IsNumber() && f != v.OwnTerm // its state, not the message's
		return !isTable && !isOfWriter
	})
	if i < 0 {
		return false
	}

	f := fields[i]
	offset := uintptr(unsafe.Pointer(to)) - uintptr(unsafe.Pointer(&p.event))
	p.steps = append(p.steps, step{s.at[f], s.rivals[f], form, outcome, bit, offset})
	p.isProse = p.isProse || s.isInProse(f)
	s.used[s.at[f]-1] = f
	return true
}

// sets reports whether the plan's events have a field, unless its value is missing.
func (p *plan) sets(bit model.Field) bool {
	return p.event.Has(bit) || slices.ContainsFunc(p.steps, func(s step) bool { return s.bit == bit })
}

// name returns the meaning of the plan in the words of a format file.
func (p *plan) name() string {
	e := &p.event
	switch {
	case !p.IsMessage:
		return e.Kind.String()
	case p.IsFailure && e.Kind == model.Received:
		return model.StepFailed.String()
	case p.IsFailure:
		return model.SendFailed.String()
	case e.Kind == model.NoKind:
		return "message"
	}
	return e.Kind.String()
}

// isRemark reports whether a fact is in the words of a debug print. A sign of trouble is never a mere remark.
func (p *plan) isRemark() bool {
	s, kind := p.shape, p.event.Kind
	if s.mapped != nil || s.IsDocumented || p.IsMessage || isFailure(kind) && kind != model.SendFailed || kind == model.Waiting {
		return false
	}
	return kind == model.RuleBroken || p.isProse || s.has(v.Self) && s.key(v.Self).Origin == record.InHead || !s.hasKeys()
}

// stages returns what the plan's events may show.
func (p *plan) stages() (stages item.Stages) {
	e := &p.event
	switch {
	case e.Kind == model.Created, e.Kind == model.Stepped:
		return 0
	case p.IsFailure:
	case e.Type == model.MsgApp:
		stages = map[model.Kind]item.Stages{model.NoKind: Sent | Received, model.Sent: Sent, model.Received: Received}[e.Kind]
	case e.Type == model.MsgAppResp:
		stages = map[model.Kind]item.Stages{model.NoKind: Answered | Heard, model.Sent: Answered, model.Received: Heard}[e.Kind]
	case e.Kind == model.Proposing, e.Kind == model.Proposed, e.Type == model.MsgProp:
		stages = item.Proposed
	}

	if p.sets(model.HasCommit) && e.Kind != model.Booted || e.Kind == model.Applied {
		stages |= item.Committed
	}
	return stages
}

// fill makes the event of a record. It returns the step whose two slots differ, or nil.
func (p *Reader) fill(e *model.Event, plan *plan, r *record.Record) (tie *step) {
	*e = plan.event
	for i := range plan.steps {
		s := &plan.steps[i]
		x := &r.Slots[s.slot-1]

		switch {
		case s.isOfOtherOutcome(e):
		case s.rival != 0 && !bytes.Equal(x.Value, r.Slots[s.rival-1].Value):
			tie = s
			e.Set &^= s.bit
		case p.copyValue(e, s, x, plan):
			e.Set |= s.bit
		default:
			e.Set &^= s.bit
		}
	}

	if plan.IsDocumented {
		p.finishStated(e, r.Stated.Stage)
	} else if !plan.IsMessage || plan.IsFailure || plan.isImplied {
		p.finishFact(e, plan, r)
	}
	return tie
}

// copyValue copies the value of a slot into an event, and reports whether the field is known.
func (p *Reader) copyValue(e *model.Event, s *step, x *record.Slot, plan *plan) bool {
	to := unsafe.Add(unsafe.Pointer(e), s.offset)
	switch s.form {
	case writerForm, endForm, mentionForm:
		id := p.parseNode(x.Value, nodeUse(s.form), e)
		*(*model.NodeID)(to) = id
		isZero := string(x.Value) == "0" || string(x.Value) == "0.0"
		return id != 0 || isZero && (s.bit != model.HasFrom || e.Kind != model.Sent) // raft-rs sets it late

	case countForm, termForm:
		n, isMinusOne, _ := record.ParseNumber(x.Value)
		*(*uint64)(to) = n
		if isMinusOne && s.form == termForm && s.bit != model.HasEntryTerm {
			e.Set |= model.NegativeTerm
		}
		return !isMinusOne || s.form == termForm

	case indexForm, nextForm:
		return p.copyIndex(e, s, x, (*uint64)(to))
	case entriesForm:
		return copyEntries(e, x, plan.shape.lesson.listsCount)

	case flagForm, successForm:
		yes, ok := p.parseFlag(x.Value)
		*(*bool)(to) = ok && yes != (s.form == successForm)
		return ok

	case roleForm:
		role, ok := v.ParseRole(x.Value)
		e.Role = role
		return ok
	case stateForm:
		return copyProgressState(e, x.Value)

	case textForm:
		p.SetText(e, x.Value)
	case groupForm:
		e.Group = p.Names.String(x.Value)
	case votersForm, peersForm:
		return p.copyVoters(e, x.Value, s.form == peersForm)

	case statedWriterForm:
		e.Node = p.parseStatedNode(x.Value, asWriter, e)
	case statedPeerForm:
		*(*model.NodeID)(to) = p.parseStatedNode(x.Value, asEnd, e)
	case libraryEndForm:
		n, _, _ := record.ParseNumber(x.Value)
		*(*uint64)(to) = n
		return n != 0 // raft-rs sets the sender late
	case statedVotersForm, learnersForm, outgoingVotersForm:
		return p.copyStatedMembers(e, x, s.form)
	case hashForm:
		e.Trace.Hash = parseChecksum(x.Value)
	}
	return true
}

// copyIndex reads an index. A log that starts at 0 has -1 before its first entry.
func (p *Reader) copyIndex(e *model.Event, s *step, x *record.Slot, to *uint64) bool {
	n, isMinusOne, _ := record.ParseNumber(x.Value)
	switch {
	case p.reading.IsShifted && !isMinusOne:
		n++
	case isMinusOne && !p.reading.IsShifted && s.bit == model.HasCommit: // 0 says the same once the first entries have committed
		e.Set |= model.InferredCommit
	case isMinusOne && !p.reading.IsShifted:
		meansNoEntry := s.bit == model.HasMatch || s.bit == model.HasLast && e.Kind == model.Booted // as 0 does
		if meansNoEntry || s.bit == model.HasIndex {
			e.Set |= model.NegativeIndex
		}
		return meansNoEntry
	}

	if s.form == nextForm {
		n = max(n, 1) - 1
	}
	*to = n
	return true
}

// copyEntries reads a number of entries or their list, and the term of the last one.
func copyEntries(e *model.Event, x *record.Slot, listsCount bool) bool {
	if x.Class != record.List {
		e.Entries, _, _ = record.ParseNumber(x.Value)
		return true
	}

	n, last := record.CountElements(x.Value)
	if listsCount {
		n, _ = ascii.ParseUint(last)
	}
	e.Entries = n

	if _, after, ok := bytes.Cut(last, []byte("erm")); ok {
		if term, _ := ascii.ReadUint(bytes.TrimLeft(after, `"':= `)); term > 0 {
			e.EntryTerm = model.Term(term)
			e.Set |= model.HasEntryTerm
		}
	}
	return last != nil
}

// parseFlag reads true, 1, ok and their opposites.
func (p *Reader) parseFlag(value []byte) (yes, ok bool) {
	switch string(value) {
	case "true", "True", "TRUE", "yes":
		return true, true
	case "false", "False", "FALSE", "no":
		return false, true
	}
	if n, _, ok := record.ParseNumber(value); ok {
		return n != 0, true
	}

	f := p.scanner.Phrase(value[:min(len(value), len("successfully "))])
	return f.Says(v.Accepts), f.Classes != 0 && f.Classes&^(v.Decides|v.Fails|v.Finishes) == 0
}

func copyProgressState(e *model.Event, value []byte) bool {
	var room [32]byte
	name := strings.TrimPrefix(string(v.AppendSpelling(room[:0], value)), "state")
	for state := model.Probe; state <= model.Snapshot; state++ {
		if strings.EqualFold(name, state.String()) {
			e.State = state
			return true
		}
	}
	return false
}

// copyVoters reads a list of voters, or of the writer's peers.
func (p *Reader) copyVoters(e *model.Event, list []byte, lacksWriter bool) bool {
	var voters []model.NodeID
	forms := map[string]bool{}
	for element := range record.Elements(record.Inside(list)) {
		name := bytes.Trim(element, `"'`)
		if !isNodeID(name, record.ClassOf(name)) {
			return false
		}

		_, unnumbered := p.reading.spell(name, p.reading.areEndsHex)
		forms[formOf(unnumbered)] = true

		// If only some of the names are those of nodes, the others are members without messages. If none is, they are second names.
		voters = append(voters, p.parseNode(name, asEnd, e))
	}

	isKnown := func(n model.NodeID) bool { return p.reading.nodes[n] }
	hasOtherNames := e.Trace.Names != nil && len(p.reading.nodes) > 0 && !slices.ContainsFunc(voters, isKnown)
	hasPairs := forms[""] && len(forms) > 1 // each ID has its address beside it
	if len(voters) < 2 || hasPairs || lacksWriter && e.Node == 0 || hasOtherNames || slices.Contains(voters, 0) {
		return false
	}
	if lacksWriter {
		voters = append(voters, e.Node)
	}

	slices.Sort(voters)
	e.Config = &model.Config{Voters: slices.Compact(voters)}
	return true
}

// finishFact applies what depends on the values of a line. An event that loses its kind is dropped.
func (p *Reader) finishFact(e *model.Event, plan *plan, r *record.Record) {
	switch e.Kind {
	case model.State: // in "became leader, leader=2", the subject may be another node
		if e.Role == model.Leader && e.Lead != 0 && e.Lead != e.Node && plan.event.Has(model.HasRole) {
			e.Role = model.UnknownRole
			e.Set &^= model.HasRole
		}
	case model.ConfigChanged:
		if e.Config == nil {
			e.Kind = model.NoKind
		}
	case model.ProgressRow, model.SendFailed:
		if e.Peer == 0 {
			e.Kind = model.NoKind
		}
	case model.Sent:
		if plan.isImplied && e.To != 0 && e.To == e.Node { // "S1 votes for S1"
			*e = model.Event{Kind: model.State, Node: e.Node, Group: e.Group, Role: model.Candidate, Trace: e.Trace,
				Message: model.Message{Term: e.Term}, Set: e.Set&model.HasTerm | model.HasRole}
		}
	case model.RuleBroken:
		finishViolation(e)
	case model.SymptomSeen:
		p.finishSymptom(e, plan, r)
	}

	if isFailure(e.Kind) || plan.IsFailure {
		p.SetText(e, reasonIn(r.Text))
	}
}

func isFailure(k model.Kind) bool {
	return slices.Contains([]model.Kind{model.SendFailed, model.ProposalDropped, model.ProposalTimedOut, model.ApplyFailed,
		model.StorageFailed}, k)
}

// reasonIn returns the part of a text that says why something has failed, as in "cannot send {...}: queue full".
func reasonIn(text []byte) []byte {
	if end := bytes.LastIndex(text, []byte("}: ")); end >= 0 {
		return text[end+len("}: "):]
	}
	if before, after, ok := bytes.Cut(text, []byte(": ")); ok && bytes.IndexByte(before, ' ') > 0 && len(after) > 0 {
		return after
	}
	return text
}

// addRows adds an item for each peer in a table of Progress. It reads each row as a line of its own.
//
//	"progress":{"2":{"match":9,"next":10},"3":{"match":4,"next":5}}
//	"progress":[{"peer":2,"match":9},{"peer":3,"match":4}]
//	matchIndex := map[2:9 3:4]
//	match indices [<B, 9>, <C, 4>]
func (p *Reader) addRows(it *item.Item, table []byte) {
	p.prepareInner()

	var cells [][]byte
	for element := range record.Elements(bytes.ReplaceAll(record.Inside(table), []byte(`":`), []byte(`" `))) {
		if name, value, isPair := bytes.Cut(element, []byte(":")); isPair && !ascii.IsOpenBracket(element[0]) {
			cells = append(cells, name, value)
		} else if element = bytes.Trim(element, `"<>`); len(element) > 0 {
			cells = append(cells, element)
		}
	}

	isByName := len(cells) > 0 && !ascii.IsOpenBracket(cells[0][0])
	if isByName && !bytes.ContainsAny(table, ":<") { // an array, whose positions need not be the IDs
		return
	}

	for len(cells) > 0 {
		line := []byte("progress ")
		if isByName {
			line = slices.Concat(line, []byte("peer="), cells[0], []byte(" "))
			cells = cells[1:]
		}
		if len(cells) == 0 {
			return
		}

		if ascii.IsOpenBracket(ascii.At(cells[0], 0)) {
			line = append(line, bytes.ReplaceAll(cells[0], []byte(`" `), []byte(`":`))...)
		} else {
			line = append(append(line, "match="...), cells[0]...)
		}
		cells = cells[1:]
		p.addRow(it, line)
	}
}

func (p *Reader) addRow(it *item.Item, line []byte) {
	r := p.inner.scanner.Scan(&envelope.Record{Msg: line}, nil)
	s := p.inner.shapeOf(r)
	plan := s.newPlan(model.ProgressRow)
	if !s.planProgress(plan, true) {
		return
	}

	x := *it
	p.fill(&x.Event, plan, r)
	e := &x.Event
	e.Time, e.Node, e.Group, e.Writer = it.Event.Time, it.Event.Node, it.Event.Group, it.Event.Writer
	if e.Kind != model.NoKind {
		p.Extra = append(p.Extra, x)
	}
}
