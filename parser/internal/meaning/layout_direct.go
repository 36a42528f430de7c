package meaning

import (
	"slices"
	"unsafe"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/record"
	v "github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// A directPlan is what remains of the plan of a documented statement once its layout is known: copy the event of the first such line,
// and overwrite the fields whose values vary. TestDirectPlans checks it against the general path.
type directPlan struct {
	plan    *plan
	event   model.Event
	row     int64
	numbers []numberStep
	others  []valueStep
}

// A numberStep stores a number that was parsed while the line was matched.
type numberStep struct {
	value  int
	offset uintptr // of the field in an event
	shift  uint64
	zero   uint64 // stands for 0
}

// A valueStep is a step of the plan that reads the text of a value.
type valueStep struct {
	value int
	*step
}

// newDirectPlan returns the direct plan of a layout from which it was read, or nil if a value may change more than its own field.
func (p *Reader) newDirectPlan(l *layout, it *item.Item) *directPlan {
	if !l.shape.IsDocumented {
		return nil
	}

	d := &directPlan{plan: l.shape.plans[0], event: it.Event, row: it.Row}
	filled := map[uintptr]bool{}
	for i := range d.plan.steps {
		s := &d.plan.steps[i]
		if s.isOfOtherOutcome(&it.Event) {
			continue
		}
		if filled[s.offset] { // the order of the two steps matters
			return nil
		}
		filled[s.offset] = true

		value := slices.Index(l.slots, s.slot)
		if value >= 0 && !d.addStep(s, value, p.variableOf(s.slot, it), p.reading) {
			return nil
		}
	}
	return d
}

// addStep adds the step of a value that varies, and reports whether that is possible.
func (d *directPlan) addStep(s *step, value int, kind variable, r *Reading) bool {
	number := numberStep{value: value, offset: s.offset}
	switch s.form {
	case groupForm, hashForm, libraryEndForm:
		d.others = append(d.others, valueStep{value, s})
		return true

	case termForm, entriesForm:
	case indexForm:
		number.shift = uint64(flagByte(r.IsShifted))
	case statedWriterForm, statedPeerForm:
		hasOtherNames := len(r.mapping.nodes)+len(r.writers)+len(r.aliases) > 0
		if hasOtherNames || r.isSelfHex || r.areEndsHex {
			return false
		}
		number.zero = uint64(v.NodeID(0))
	default:
		return false
	}

	d.numbers = append(d.numbers, number)
	return kind == numberValue
}

// buildDirectly makes the item of the line s, whose values are in p.values.
func (p *Reader) buildDirectly(d *directPlan, s []byte, it *item.Item) {
	e := &it.Event
	*e = d.event
	it.Dialect, it.Shape, it.Row = dialect.Fields, &d.plan.Shape, d.row

	for _, x := range d.numbers {
		n := p.values[x.value].number + x.shift
		if n == 0 {
			n = x.zero
		}
		*(*uint64)(unsafe.Add(unsafe.Pointer(e), x.offset)) = n
	}

	for _, x := range d.others {
		e.Set &^= x.bit
		if p.copyValue(e, x.step, &record.Slot{Value: p.values[x.value].in(s)}, d.plan) {
			e.Set |= x.bit
		}
	}
}
