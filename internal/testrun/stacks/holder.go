package stacks

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/testrun/godump"
)

// A mutex is one that goroutines wait for.
type mutex struct {
	address uint64 // 0 if the stacks do not show it
	waiters []*goroutine
	owner   string // the type whose methods wait for it; may be empty
}

// A holder is the goroutine that holds a mutex. A dump does not say which that is.
type holder struct {
	*goroutine          // nil if the function that locked has returned
	section    *Section // nil if the line that locked is unknown
	millis     int      // see Hold; 0 unless it was recorded
	certainty  raftdiag.Certainty
}

// mostOffset is how far into its struct a mutex may be. Nodes are often allocated next to each other, and are larger.
const mostOffset = 128

// match returns 1 if g is in a method of the mutex's owner, -1 if it is in another instance of that type, and otherwise 0.
func (m *mutex) match(g *goroutine) int {
	own := g.receiver(m.owner)
	if g.awaits == m || own != 0 && m.address-own < mostOffset {
		return 1
	}
	for _, w := range m.waiters {
		if known := w.receiver(m.owner); own != 0 && known != 0 {
			return prefer(own == known, own != known)
		}
	}
	return 0
}

func (g *goroutine) receiver(typ string) uint64 {
	for _, f := range g.frames {
		if f.Type() == typ && f.Receiver != 0 {
			return f.Receiver
		}
	}
	return 0
}

func (g *goroutine) isAt(file string, lines []int) bool {
	return slices.ContainsFunc(g.Frames, func(f godump.Frame) bool { return f.File == file && slices.Contains(lines, f.Line) })
}

// findHolder uses the recorded lock site, or else the source and the stacks. It returns nil if nothing fits.
func (d *dump) findHolder(m *mutex) *holder {
	for _, h := range d.Record.Holds {
		if h.Mutex == m.address {
			return d.findRecorded(m, h)
		}
	}

	var best *holder
	highest := 0
	for _, g := range d.all {
		switch h, score := d.guess(m, g); {
		case score > highest:
			best, highest = h, score
		case score == highest && best != nil && !isSameLine(g.top(), best.top()): // nodes that wait at the same line give the same answer
			best.certainty = raftdiag.Possible
		}
	}
	return best
}

func (d *dump) findRecorded(m *mutex, h Hold) *holder {
	found := &holder{section: &h.Section, millis: h.Millis, certainty: raftdiag.Proven}
	at := func(lines []int) []*goroutine {
		return slices.DeleteFunc(slices.Clone(d.all), func(g *goroutine) bool { return !g.isAt(h.Lock.File, lines) || m.match(g) < 0 })
	}
	inside := at(h.Always)
	if len(inside) == 0 {
		inside, found.certainty = at(h.Maybe), raftdiag.Likely
	}

	switch {
	case len(inside) == 0 && len(h.Exits) == 0: // the dump was cut, or the mutex has been released since
		return nil
	case len(inside) == 0: // it is recorded as held, and no goroutine is in its section
		found.certainty = raftdiag.Proven
		return found
	}

	// Each node may have a goroutine in this section. One in Cond.Wait has released its mutex, which outweighs the receiver.
	found.goroutine = slices.MaxFunc(inside, func(a, b *goroutine) int {
		return 4*prefer(!a.isInCond(), !b.isInCond()) + 2*(m.match(a)-m.match(b)) + prefer(!a.IsRunning(), !b.IsRunning())
	})
	if slices.ContainsFunc(inside, func(g *goroutine) bool { return !isSameLine(g.top(), found.top()) }) {
		found.certainty = raftdiag.Likely
	}
	return found
}

// isInCond reports whether g is in Cond.Wait, which releases the mutex of the condition.
func (g *goroutine) isInCond() bool { return g.Calls("sync.(*Cond).Wait") }

func (g *goroutine) isSending() bool { return strings.HasPrefix(g.State, "chan send") }

// guess scores g as the holder of m; 0 rules it out.
func (d *dump) guess(m *mutex, g *goroutine) (h *holder, score int) {
	const waits, nests, sends, inSection = 2, 4, 6, 8 // a matching receiver adds 1
	inside := slices.DeleteFunc(slices.Clone(g.frames), func(f godump.Frame) bool { return f.Type() != m.owner })
	if len(inside) == 0 || g.isInCond() || m.match(g) < 0 {
		return nil, 0
	}

	h = &holder{goroutine: g, certainty: raftdiag.Possible}
	section, hasSource := d.findSection(m, inside)

	// A goroutine that has run since the waiters blocked is not what has held them up.
	isMoving := g.IsRunning() || g.State == "sleep" || g.Minutes == 0 && m.isOld()
	switch {
	case section != nil:
		h.section, h.certainty, score = section, raftdiag.Likely, inSection
	case hasSource, isMoving: // the source shows that g is outside every section
		return nil, 0
	case g.isSending():
		score = sends
		// An apply loop rightly sends without the lock, and does so from its outermost function.
		if len(inside) > 1 || m.findReader() != nil {
			h.certainty = raftdiag.Likely
		}
	case g.awaits == nil:
		score = waits
	case g.awaits.owner == m.owner && (g.awaits != m || len(inside) < 2): // it has just entered its object
		return nil, 0
	case slices.ContainsFunc(g.awaits.waiters, g.isTwinOf): // only one goroutine can have passed a lock
		return nil, 0
	default:
		score = nests // any caller of a getter that locks looks the same
	}
	return h, score + m.match(g)
}

func (g *goroutine) isTwinOf(o *goroutine) bool { return g != o && slices.Equal(g.frames, o.frames) }

// findSection returns the section of m that one of the frames is in, according to the source.
func (d *dump) findSection(m *mutex, frames []godump.Frame) (_ *Section, hasSource bool) {
	field := func(s Section) string { _, name, _ := strings.Cut(s.Name, "."); return name } // receivers may be named differently
	at := m.waiters[0].top()
	awaited := d.sectionsAt(at)
	i := slices.IndexFunc(awaited, func(s Section) bool { return s.Lock.Line == at.Line })
	if i < 0 {
		return nil, false
	}

	for _, f := range frames {
		for _, s := range d.sectionsAt(f.Location()) {
			isSame := field(s) == field(awaited[i]) || field(s) == "" || field(awaited[i]) == "" // a wrapper names no field
			if isSame && slices.Contains(s.Always, f.Line) {
				return &s, true
			}
		}
	}
	return nil, true
}

func (d *dump) sectionsAt(at raftdiag.Location) []Section {
	sections, ok := d.sections[at.File]
	if !ok && d.Sections != nil {
		sections = d.Sections(at)
		d.sections[at.File] = sections
	}
	return sections
}
