// Package godump reads the stacks that a Go program prints: panics, goroutine dumps and reports of the race detector.
//
// The maintained parsers do not fit. gostackparse drops the arguments, which identify a mutex and a receiver. panicparse does
// not say on which line of the input a frame is, which a quote needs.
package godump

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag"
)

// These bound the memory for any input. The runtime prints at most 100 frames of a goroutine.
const (
	mostGoroutines = 100_000
	mostFrames     = 100
	mostRaces      = 200
)

// A Goroutine is one stack of a dump, or one access of a data race.
type Goroutine struct {
	ID       int
	State    string         // such as "chan send"; for an access, "read" or "write"
	Minutes  int            // for which it has been blocked; the runtime prints no shorter wait
	Frames   []Frame        // innermost first; after a panic, from the call that panicked
	Deferred []Frame        // after a panic, the user's frames of the deferred call that is running
	Creator  *Frame         // the go statement; may be nil
	Shown    raftdiag.Quote // its first line

	IsInBubble bool // of testing/synctest
}

// A Race is the two accesses of a data race, the later one first. An access whose stack was lost has no frames.
type Race [2]*Goroutine

// A Reader collects stacks from lines of output, and skips other lines. The zero value is ready to use.
type Reader struct {
	Goroutines []*Goroutine
	Races      []Race

	current *Goroutine
	access  *Goroutine // the first of a race
	call    string     // the previous line
}

var (
	goroutineHead = regexp.MustCompile(`^goroutine (\d+) [^[]*\[([^,\]]+?)(?: labels:.*|,(?: (\d+) minutes)?.*)?\].*:$`)
	accessHead    = regexp.MustCompile(`(?i)^(previous )?(?:atomic )?(read|write) at 0x\w+ by (?:main goroutine|goroutine (\d+)):$`)
	framePosition = regexp.MustCompile(`^\s+(\S.*):(\d+)(?: \+0x\w+)?(?: fp=.*)?$`)
)

// Parse returns the goroutines in the result of runtime.Stack.
func Parse(dump string) []*Goroutine {
	var r Reader
	for i, line := range strings.Split(dump, "\n") {
		r.Read(raftdiag.Quote{Line: int64(i + 1), Text: strings.TrimSuffix(line, "\r")})
	}
	return r.Goroutines
}

// Read takes the next line, without its newline.
func (r *Reader) Read(q raftdiag.Quote) {
	call := r.call
	r.call = strings.TrimSpace(q.Text)
	switch {
	case r.call == "":
		r.current = nil
	case strings.HasSuffix(q.Text, ":"):
		r.readHead(q)
	case r.current != nil:
		if m := framePosition.FindStringSubmatch(q.Text); m != nil {
			r.current.add(call, Frame{File: m[1], Line: number(m[2])})
		}
	}
}

func (r *Reader) readHead(q raftdiag.Quote) {
	if m := goroutineHead.FindStringSubmatch(q.Text); m != nil {
		r.current = &Goroutine{ID: number(m[1]), State: strings.TrimSuffix(m[2], " (durable)"), Minutes: number(m[3]), Shown: q}
		r.current.IsInBubble = strings.Contains(q.Text, ", synctest ")
		if len(r.Goroutines) < mostGoroutines {
			r.Goroutines = append(r.Goroutines, r.current)
		}
	} else if m := accessHead.FindStringSubmatch(q.Text); m != nil {
		r.current = &Goroutine{ID: number(m[3]), State: strings.ToLower(m[2]), Shown: q}
		if m[1] == "" {
			r.access = r.current
		} else if r.access != nil && len(r.Races) < mostRaces {
			r.Races, r.access = append(r.Races, Race{r.access, r.current}), nil
		}
	}
}

func number(digits string) int {
	n, _ := strconv.Atoi(digits) // 0 if absent
	return n
}

func (g *Goroutine) add(call string, f Frame) {
	creator, isCreator := strings.CutPrefix(call, "created by ")
	switch open := strings.LastIndexByte(call, '('); {
	case isCreator:
		f.Name, _, _ = strings.Cut(creator, " ")
		g.Creator = &f
	case open <= 0 || !strings.HasSuffix(call, ")") || g.Creator != nil:
	case call[:open] == "panic": // the frames above it are deferred calls, which pass the panic on unless they block
		g.Deferred, g.Frames = append(g.Deferred, g.Own()...), nil
	case len(g.Frames) < mostFrames:
		f.Name = call[:open]
		first, _, _ := strings.Cut(call[open+1:len(call)-1], ",")
		if pointer, err := strconv.ParseUint(first, 0, 64); err == nil && strings.Contains(f.Name, "(*") && !closure.MatchString(f.Name) {
			f.Receiver = pointer // a value with a question mark may be stale, and does not parse
		}
		g.Frames = append(g.Frames, f)
	}
}

// Calls reports whether the full name of a function on the stack ends in suffix, such as "raft.(*node).run".
func (g *Goroutine) Calls(suffix string) bool {
	return slices.ContainsFunc(g.Frames, func(f Frame) bool { return strings.HasSuffix(f.Name, suffix) })
}

// Own returns the frames in the user's module, innermost first.
func (g *Goroutine) Own() []Frame {
	return slices.DeleteFunc(slices.Clone(g.Frames), func(f Frame) bool { return !f.IsOwn() })
}

// IsRunning reports whether the goroutine waits for nothing but a processor.
func (g *Goroutine) IsRunning() bool { return g.State == "running" || g.State == "runnable" }

// IsTest reports whether the goroutine runs a test function, and does not just wait for another test.
func (g *Goroutine) IsTest() bool {
	return g.Calls("testing.tRunner") &&
		!slices.ContainsFunc([]string{"testing.(*M).Run", "testing.(*T).Run", "testing.(*T).Parallel"}, g.Calls)
}

var lockCall = regexp.MustCompile(`^(internal/)?sync\.\(\*(RW)?Mutex\)\.(R?Lock|lockSlow)$`)

// Mutex reports whether the goroutine waits for a mutex. The address is 0 if the stack does not show it.
func (g *Goroutine) Mutex() (address uint64, isWaiting bool) {
	for _, f := range g.Frames {
		if isWaiting && strings.Contains(f.Name, ".(*raftdiagMutex).") { // the probe of run --trace, which also shows that of a RWMutex
			return cmp.Or(f.Receiver, address), true
		}
		if g.IsRunning() || !f.IsStandard() {
			break
		}
		if lockCall.MatchString(f.Name) {
			address, isWaiting = max(address, f.Receiver), true
		}
	}
	return address, isWaiting
}

// Stack returns the goroutine's own frames for a report.
func (g *Goroutine) Stack(label string) raftdiag.Stack {
	return raftdiag.Stack{Label: label, State: g.State, Count: 1, Frames: Locations(g.Own())}
}
