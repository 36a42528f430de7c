package probe

import (
	"reflect"
	"runtime"
	"strings"

	"github.com/raftdiag/raftdiag/internal/trace/inject/host"
)

// The probes in this file are for requests that get no tag. They record the fields at both ends, by which the ends are paired later.

// mostHints keeps a record within the buffer of emit.
const mostHints = 24

// A ReplyReader is the generated function that describes a reply. exists is false for a nil pointer.
type ReplyReader func(reply interface{}) (r Response, exists bool)

// Identify reduces an ID, an address or a connection to an integer, and anything else to -1. It follows no pointer.
func Identify(x interface{}) int64 {
	kind := reflect.ValueOf(x).Kind()
	if kind == reflect.String || kind == reflect.Ptr || kind >= reflect.Int && kind <= reflect.Uint64 {
		return Number(x)
	}
	return -1
}

// isFake reports whether the type of a clock is named as those of tests are.
func isFake(clock interface{}) bool {
	if clock == nil {
		return false
	}

	name := strings.ToLower(reflect.TypeOf(clock).String())
	for _, word := range []string{"fake", "mock", "manual", "sim", "virtual", "test"} {
		if strings.Contains(name[strings.LastIndex(name, ".")+1:], word) {
			return true
		}
	}
	return false
}

// BuildHeader records a request whose fields have been set.
//
//go:norace
func BuildHeader(site int, h Header) {
	acquire()
	defer release()
	emit(Built, site, 0, 0, []int64{0}, h[:]...)
}

// SendHeader records a request with the values that may name its destination, and returns the tag of the call.
// mayNest says that one send may call another, which their goroutine then shows.
//
//go:norace
func SendHeader(site int, owner interface{}, h Header, method string, mayNest bool, hints []int64) int64 {
	if h[HeaderType] == TypeVote {
		name := strings.ReplaceAll(strings.ToLower(method), "_", "")
		h[HeaderIsPreVote] |= Flag(strings.Contains(name, "prevote") || strings.Contains(name, "prerequest"))
		h[HeaderVariant] += Hash(method)
	}

	if len(hints) > mostHints {
		hints = hints[:mostHints]
	}
	rest := append([]int64{0, -1}, hints...) // the Built record and the destination are not known yet

	var goroutine int64
	if mayNest {
		goroutine = host.GoroutineID()
	}

	acquire()
	defer release()

	serial++
	h[HeaderTag] = -serial
	if n := find(owner); n != nil {
		emit(Called, site, n.incarnation, goroutine, h[:], rest...)
	}
	return -serial
}

// AfterReply records the reply as the caller sees it. That of a failed call is not read, since the transport may still write it.
func AfterReply(site int, tag int64, read ReplyReader, reply interface{}, ok bool) {
	var r Response
	if ok {
		r, ok = read(reply)
	}

	acquire()
	defer release()
	emit(Returned, site, 0, 0, r[:], tag, Flag(ok))
}

// Serve records the arrival of a request, unless another handler of the node has called this one.
//
//go:norace
func Serve(site int, owner interface{}, h Header, isPreVote int64) *Handling {
	h[HeaderIsPreVote] |= isPreVote
	c := &Handling{goroutine: host.GoroutineID(), isHandler: true}

	acquire()
	defer release()

	n := find(owner)
	if n == nil {
		return c
	}

	for running := n.handlings; running != nil; running = running.older {
		if running.goroutine == c.goroutine && running.isHandler {
			c.outer = running
			return c
		}
	}

	c.owner = n
	c.older = n.handlings
	n.handlings = c
	emit(Entered, site, n.incarnation, c.goroutine, h[:])
	return c
}

// AfterLockIn is AfterLock where the source shows which call takes the lock, or that none does: c is then nil. That saves
// finding the goroutine, which would be half the cost of all probes.
//
//go:norace
func AfterLockIn(c *Handling, owner interface{}) {
	var goroutine int64
	if c != nil {
		goroutine = c.goroutine
	}

	acquire()
	defer release()

	if n := find(owner); n != nil {
		n.isLocked = true
		if n.handlings != nil {
			emit(Locked, 0, n.incarnation, goroutine, nil)
		}
	}
}

// DecideAt notes where the success of the reply is set.
//
//go:norace
func (c *Handling) DecideAt(site int) {
	acquire()
	defer release()

	if c.outer != nil {
		c = c.outer
	}
	c.decision = site
}

// Reply is deferred in a handler. err points to its error, or is nil.
//
//go:norace
func (c *Handling) Reply(read ReplyReader, reply interface{}, err *error) {
	// The exit is noted before the return statement is evaluated, which may still panic.
	if pc, _, _, ok := runtime.Caller(1); ok && runtime.FuncForPC(pc).Name() == "runtime.gopanic" {
		c.Exit = 0
	}

	if c.outer != nil {
		if c.outer.decision == 0 {
			c.DecideAt(c.Exit)
		}
		return
	}

	r, exists := read(reply)
	hasFailed := !exists || err != nil && *err != nil
	c.leave(Answered, []int64{r[ResponseTerm], r[ResponseOK], r[ResponseHint], Flag(hasFailed)})
}
