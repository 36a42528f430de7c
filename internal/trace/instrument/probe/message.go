package probe

import (
	"reflect"
	"strings"

	"github.com/raftdiag/raftdiag/internal/trace/inject/host"
)

// The types of requests.
const (
	TypeVote = iota + 1
	TypeAppend
	TypeSnapshot
)

// The slots of a [Header]. The tag is the field that is added to each request. It is positive once the request is built,
// and negative in the copy that is sent.
const (
	HeaderType = iota
	HeaderTag
	HeaderFrom
	HeaderTerm
	HeaderIndex
	HeaderLogTerm
	HeaderEntries
	HeaderCommit
	HeaderIsPreVote
	HeaderVariant // a hash of the method and of the field, if any, that selects a kind of vote
	HeaderSlots
)

// The slots of a [Response].
const (
	ResponseTerm = iota
	ResponseOK
	ResponseHint
	ResponseSlots
)

type (
	// A Header describes a request.
	Header [HeaderSlots]int64
	// A Response describes a reply.
	Response [ResponseSlots]int64
)

// indirect follows pointers, as gob does.
func indirect(x interface{}) interface{} {
	for v := reflect.ValueOf(x); v.IsValid(); v = v.Elem() {
		if v.Kind() != reflect.Ptr && v.Kind() != reflect.Interface {
			return v.Interface()
		}
	}
	return nil
}

func headerOf(args interface{}) (h Header) {
	if r, ok := indirect(args).(interface{ raftdiagDescribe(*Header) }); ok {
		r.raftdiagDescribe(&h)
	}
	return h
}

func responseOf(reply interface{}) (out Response) {
	if r, ok := indirect(reply).(interface{ raftdiagDescribe(*Response) }); ok {
		r.raftdiagDescribe(&out)
	}
	return out
}

// Build records that the fields of a request are set, and returns its tag.
//
//go:norace
func Build(site int) int64 {
	acquire()
	defer release()

	serial++
	emit(Built, site, 0, 0, nil, serial)
	return serial
}

// Send records a request. It returns a tagged copy, because the program may send one value to several peers.
// The tag is 0 if an outer call has recorded the request.
func Send(site int, owner, to interface{}, method string, args interface{}) (tagged interface{}, tag int64) {
	h := headerOf(args)
	if h[HeaderTag] < 0 {
		return args, 0
	}

	if h[HeaderType] == TypeVote {
		name := strings.ToLower(method)
		h[HeaderIsPreVote] |= Flag(strings.Contains(name, "prevote") || strings.Contains(name, "prerequest"))
		h[HeaderVariant] += Hash(method)
	}

	tag = recordCall(site, owner, to, h)
	if h[HeaderType] == 0 {
		return args, tag
	}

	value := reflect.ValueOf(indirect(args))
	clone := reflect.New(value.Type())
	clone.Elem().Set(value)
	clone.Elem().FieldByName("Raftdiag").SetInt(tag)
	if reflect.TypeOf(args) == value.Type() {
		clone = clone.Elem()
	}
	return clone.Interface(), tag
}

//go:norace
func recordCall(site int, owner, to interface{}, h Header) int64 {
	built := h[HeaderTag]
	destination := Number(to)

	acquire()
	defer release()

	serial++
	h[HeaderTag] = -serial

	for n := nodes; n != nil; n = n.older {
		isSender := n.has(owner) || owner == nil && n.id == h[HeaderFrom]
		if !isSender {
			continue
		}
		if peer := n.raft.raftdiagPeer(to); peer >= 0 {
			destination = peer
		}
		emit(Called, site, n.incarnation, 0, h[:], built, destination)
		break
	}
	return -serial
}

// AfterSend records the reply as the caller sees it, which in a reused struct is not what the handler sent.
func AfterSend(site int, tag int64, reply interface{}, ok bool) {
	var r Response
	if ok {
		r = responseOf(reply)
	}

	acquire()
	defer release()

	emit(Returned, site, 0, 0, r[:], tag, Flag(ok))
}

// A Handling is a running call of an RPC handler or of the method that takes commands.
type Handling struct {
	Exit      int // the site of the return; 0 in a panic
	owner     *node
	reply     interface{}
	goroutine int64
	decision  int       // the site that last set the reply's success
	older     *Handling // in the list of its node
	isHandler bool      // of an untagged request
	outer     *Handling // the handler that has called this one, and records for both
}

// Handle records the arrival of a request.
func Handle(site int, owner, args, reply interface{}) *Handling {
	h := headerOf(args)
	return Enter(Entered, site, owner, reply, h[:]...)
}

// Enter records the start of a call.
//
//go:norace
func Enter(what, site int, owner, reply interface{}, values ...int64) *Handling {
	c := &Handling{reply: reply, goroutine: host.GoroutineID()}

	acquire()
	defer release()

	c.owner = find(owner)
	if c.owner != nil {
		c.older = c.owner.handlings
		c.owner.handlings = c
		emit(what, site, c.owner.incarnation, c.goroutine, values)
	}
	return c
}

// Decide notes where the success of a reply is set.
//
//go:norace
func Decide(site int, reply interface{}) {
	acquire()
	defer release()

	for n := nodes; n != nil; n = n.older {
		for c := n.handlings; c != nil; c = c.older {
			if c.reply == reply {
				c.decision = site
			}
		}
	}
}

// Respond is deferred in a handler. err points to its result, or is nil.
func (c *Handling) Respond(err *error) {
	r := responseOf(c.reply)
	c.leave(Answered, append(r[:], Flag(err != nil && *err != nil)))
}

// Accept is deferred in the method that takes commands, with pointers to its results.
func (c *Handling) Accept(results ...interface{}) {
	var values []int64
	for _, result := range results {
		values = append(values, Number(indirect(result)))
	}
	c.leave(Proposed, values)
}

//go:norace
func (c *Handling) leave(what int, values []int64) {
	acquire()
	defer release()

	if c.owner == nil {
		return
	}

	link := &c.owner.handlings
	for *link != c {
		link = &(*link).older
	}
	*link = c.older

	if c.decision == 0 {
		c.decision = c.Exit
	}
	if c.Exit != 0 {
		emit(what, c.decision, c.owner.incarnation, c.goroutine, values)
	}
}
