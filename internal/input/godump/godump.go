// Package godump reads the stacks that a Go program prints: panics, goroutine dumps and reports of the race detector.
//
// The maintained parsers do not fit. gostackparse drops the arguments, which identify a mutex and a receiver. panicparse does
// not say on which line of the input a frame is, which a quote needs.
package godump

import (
	"cmp"
	"errors"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// These bound the memory for any input. The runtime prints at most 100 frames of a goroutine.
const (
	mostGoroutines = 200_000
	mostFrames     = 100
	mostRaces      = 200
)

// errTooLarge refuses a dump with more than mostGoroutines.
var errTooLarge = errors.New("the dump has more than 200,000 goroutines (hint: look for a goroutine leak)")

// A Goroutine is one stack of a dump, or one access of a data race.
type Goroutine struct {
	ID       int
	State    string      // such as "chan send"; for an access, "read" or "write"
	Others   int         // goroutines with an equal stack, which the tracer has left out
	Minutes  int         // for which it has been blocked; the runtime prints no shorter wait
	Frames   []Frame     // innermost first; after a panic, from the call that panicked
	Deferred []Frame     // after a panic, the user's frames of the deferred call that is running
	Creator  *Frame      // the go statement; may be nil
	Shown    model.Quote // its first line

	IsInBubble bool // of testing/synctest
}

// A Race is the two accesses of a data race, the later one first. An access whose stack was lost has no frames.
type Race [2]*Goroutine

// A Reader collects stacks from lines of output, and skips other lines. The zero value is ready to use.
type Reader struct {
	Goroutines []*Goroutine
	Races      []Race

	// Err is nil or errTooLarge. Goroutines then has only the first, which is the one that panicked, if any did.
	// A larger part would look as if the others had ended.
	Err error

	current *Goroutine
	access  *Goroutine // the first of a race
	call    string     // the previous line
	frames  frameCache
}

var (
	goroutineHead = regexp.MustCompile(`^goroutine (\d+) [^[]*\[([^,\]]+?)(?: labels:.*|,(?: (\d+) minutes)?.*)?\].*:$`)
	accessHead    = regexp.MustCompile(`(?i)^(previous )?(?:atomic )?(read|write) at 0x\w+ by (?:main goroutine|goroutine (\d+)):$`)
	framePosition = regexp.MustCompile(`^\s+(\S.*):(\d+)(?: \+0x\w+)?(?: fp=.*)?$`)
)

// Parse returns the goroutines in the result of runtime.Stack, or none if there are too many.
func Parse(dump string) []*Goroutine {
	all, _ := ParseAll(dump) // the error says only that
	return all
}

// ParseAll is Parse with the error of a [Reader].
func ParseAll(dump string) ([]*Goroutine, error) {
	var r Reader
	var number int64
	for line := range strings.SplitSeq(dump, "\n") {
		number++
		r.Read(model.Quote{Line: number, Text: strings.TrimSuffix(line, "\r")})
		if r.Err != nil {
			return nil, r.Err
		}
	}
	return r.Goroutines, nil
}

// Read takes the next line, without its newline.
func (r *Reader) Read(q model.Quote) {
	call := r.call
	r.call = strings.TrimSpace(q.Text)
	switch {
	case r.call == "":
		r.current = nil
	case strings.HasSuffix(q.Text, ":"):
		r.readHead(q)
	case r.current != nil:
		if f, ok := r.frames.position(q.Text); ok {
			r.addFrame(call, f)
		}
	}
}

// readHead takes a line that may begin a stack.
func (r *Reader) readHead(q model.Quote) {
	if m := accessHead.FindStringSubmatch(q.Text); m != nil {
		r.addAccess(&Goroutine{ID: number(m[3]), State: strings.ToLower(m[2]), Shown: q}, m[1] != "")
		return
	}
	if r.Err != nil {
		return
	}

	if m := goroutineHead.FindStringSubmatch(q.Text); m != nil {
		r.addGoroutine(&Goroutine{
			ID:         number(m[1]),
			State:      strings.TrimSuffix(m[2], " (durable)"),
			Minutes:    number(m[3]),
			Others:     countOthers(q.Text),
			Shown:      q,
			IsInBubble: strings.Contains(q.Text, ", synctest "),
		})
	}
}

// countOthers reads a heading such as "goroutine 7 [select, and 2499 more]:".
func countOthers(heading string) int {
	_, rest, _ := strings.Cut(heading, ", and ")
	digits, _, _ := strings.Cut(rest, " more]")
	return max(number(digits), 0)
}

func (r *Reader) addGoroutine(g *Goroutine) {
	if len(r.Goroutines) == mostGoroutines {
		r.Err = errTooLarge
		r.Goroutines = []*Goroutine{r.Goroutines[0]}
		r.current = nil
		return
	}

	r.Goroutines = append(r.Goroutines, g)
	r.current = g
}

// addAccess takes one side of a race. The previous access is printed second.
func (r *Reader) addAccess(g *Goroutine, isPrevious bool) {
	r.current = g
	switch {
	case !isPrevious:
		r.access = g
	case r.access != nil && len(r.Races) < mostRaces:
		r.Races = append(r.Races, Race{r.access, g})
		r.access = nil
	}
}

func number(digits string) int {
	n, _ := strconv.Atoi(digits) // 0 if absent
	return n
}

// addFrame adds a call, whose position is in f, to the current stack.
func (r *Reader) addFrame(call string, f Frame) {
	g := r.current
	creator, isCreator := strings.CutPrefix(call, "created by ")
	switch open := strings.LastIndexByte(call, '('); {
	case isCreator:
		f.Name, _, _ = strings.Cut(creator, " ")
		g.Creator = &f
	case open <= 0 || !strings.HasSuffix(call, ")") || g.Creator != nil:
	case call[:open] == "panic": // the frames above it are deferred calls, which pass the panic on unless they block
		g.Deferred = append(g.Deferred, g.Own()...)
		g.Frames = nil
	case len(g.Frames) < mostFrames:
		f.Name = call[:open]
		f.function = r.frames.classify(f)

		first, _, _ := strings.Cut(call[open+1:len(call)-1], ",")
		if pointer, err := strconv.ParseUint(first, 0, 64); err == nil && f.function.hasReceiver {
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
		if strings.Contains(f.Name, "Mutex).") && lockCall.MatchString(f.Name) {
			address = max(address, f.Receiver)
			isWaiting = true
		}
	}
	return address, isWaiting
}

// Stack returns the goroutine's own frames for a report.
func (g *Goroutine) Stack(label string) model.Stack {
	return model.Stack{Label: label, State: g.State, Count: 1 + g.Others, Frames: Locations(g.Own())}
}
