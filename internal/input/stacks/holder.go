package stacks

import (
	"cmp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/input/godump"
	"github.com/raftdiag/raftdiag/model"
)

// A holder is the goroutine that holds a mutex. A dump does not say which that is.
type holder struct {
	*goroutine          // nil if the function that locked has returned
	section    *Section // nil if the line that locked is unknown
	millis     int      // see Hold; 0 unless it was recorded
	certainty  model.Certainty
}

// holderOf returns the holder of m, or nil if nothing fits. isSought is false once it has been asked about mostHolders others.
func (d *dump) holderOf(m *mutex) (h *holder, isSought bool) {
	if h, ok := d.holders[m]; ok {
		return h, true
	}
	if len(d.holders) == mostHolders {
		return nil, false
	}

	m.surveyWaiters()
	d.holders[m] = d.findHolder(m)
	return d.holders[m], true
}

// findHolder uses the recorded lock site, or else the source and the stacks.
func (d *dump) findHolder(m *mutex) *holder {
	for _, h := range d.Record.Holds {
		if h.Mutex == m.address {
			return d.findRecorded(m, h)
		}
	}

	var best *holder
	highest := 0
	for _, g := range d.goroutines {
		h, score := d.guess(m, g)
		switch {
		case score > highest:
			best = h
			highest = score
		case score == highest && best != nil && !isSameLine(g.top(), best.top()): // nodes that wait at the same line give the same answer
			best.certainty = model.Possible
		}
	}
	return best
}

// findRecorded finds the goroutine that is in the section of a recorded hold.
func (d *dump) findRecorded(m *mutex, h Hold) *holder {
	found := &holder{section: &h.Section, millis: h.Millis, certainty: model.Proven}

	inside := d.findAt(m, h.Lock.File, h.Always)
	if len(inside) == 0 {
		inside = d.findAt(m, h.Lock.File, h.Maybe)
		found.certainty = model.Likely
	}

	switch {
	case len(inside) == 0 && len(h.Exits) == 0: // the dump was cut, or the mutex has been released since
		return nil
	case len(inside) == 0: // it is recorded as held, and no goroutine is in its section
		found.certainty = model.Proven
		return found
	}

	// Each node may have a goroutine in this section. One in Cond.Wait has released its mutex, which outweighs the receiver.
	found.goroutine = slices.MaxFunc(inside, func(a, b *goroutine) int {
		return cmp.Or(prefer(!a.isInCond(), !b.isInCond()), int(m.relationOf(a)-m.relationOf(b)), prefer(!a.IsRunning(), !b.IsRunning()))
	})
	if slices.ContainsFunc(inside, func(g *goroutine) bool { return !isSameLine(g.top(), found.top()) }) {
		found.certainty = model.Likely
	}
	return found
}

// findAt returns the goroutines that have one of some lines on their stack, and may be in the object of m.
func (d *dump) findAt(m *mutex, file string, lines []int) (found []*goroutine) {
	isThere := func(f godump.Frame) bool { return f.File == file && slices.Contains(lines, f.Line) }
	for _, g := range d.goroutines {
		if slices.ContainsFunc(g.Frames, isThere) && m.relationOf(g) != inOtherObject {
			found = append(found, g)
		}
	}
	return found
}

// The scores of a goroutine that may hold a mutex, by what it does. Being in the mutex's own object adds 1.
const (
	scoreWaits     = 2
	scoreNests     = 4 // it waits for a mutex
	scoreSends     = 6
	scoreInSection = 8
)

// guess scores g as the holder of m; 0 rules it out.
func (d *dump) guess(m *mutex, g *goroutine) (h *holder, score int) {
	methods := g.methodsOf(m.owner)
	if len(methods) == 0 || g.isInCond() || m.relationOf(g) == inOtherObject {
		return nil, 0
	}

	section, hasSource := d.findSection(m, methods)
	certainty := model.Possible

	// A goroutine that has run since the waiters blocked is not what has held them up.
	isMoving := g.IsRunning() || g.State == "sleep" || g.Minutes == 0 && m.isOld

	switch {
	case section != nil:
		score = scoreInSection
		certainty = model.Likely
	case hasSource, isMoving: // the source shows that g is outside every section
		return nil, 0
	case g.isSending():
		score = scoreSends
		// An apply loop rightly sends without the lock, and does so from its outermost function.
		if len(methods) > 1 || m.reader != nil {
			certainty = model.Likely
		}
	case g.awaits == nil:
		score = scoreWaits
	case g.awaits.owner == m.owner && (g.awaits != m || len(methods) < 2): // it has just entered its object
		return nil, 0
	case g.hasTwin: // only one goroutine can have passed a lock
		return nil, 0
	default:
		score = scoreNests // any caller of a getter that locks looks the same
	}

	if m.relationOf(g) == inSameObject {
		score++
	}
	return &holder{goroutine: g, section: section, certainty: certainty}, score
}

// findSection returns the section of m that one of the frames is in, according to the source.
func (d *dump) findSection(m *mutex, frames []godump.Frame) (_ *Section, hasSource bool) {
	at := m.waiters[0].top()
	sections := d.sectionsAt(at)
	i := slices.IndexFunc(sections, func(s Section) bool { return s.Lock.Line == at.Line })
	if i < 0 {
		return nil, false
	}

	awaited := sections[i].field()
	for _, f := range frames {
		for _, s := range d.sectionsAt(f.Location()) {
			isSame := s.field() == awaited || s.field() == "" || awaited == "" // a wrapper names no field
			if isSame && slices.Contains(s.Always, f.Line) {
				return new(s), true
			}
		}
	}
	return nil, true
}

// field returns the name of the mutex without its receiver, which each method may name differently.
func (s *Section) field() string {
	_, name, _ := strings.Cut(s.Name, ".")
	return name
}

func (d *dump) sectionsAt(at model.Location) []Section {
	sections, ok := d.sections[at.File]
	if !ok && d.Sections != nil {
		sections = d.Sections(at)
		d.sections[at.File] = sections
	}
	return sections
}
