// Package sink encodes raftdiag's events as JSON lines and decides where they go.
//
// The adapters are modules of their own and may be older than this package, so its exported names never change.
package sink

import (
	"io"
	"os"
	"strconv"
	"sync"
	"time"
	"unicode/utf8"
)

// A Log writes the events of one incarnation of a node. A nil Log discards them.
type Log struct {
	out  io.Writer
	head []byte // the fields that identify the node

	mu     mutex // held from Begin to Flush
	closed Cell[bool]
	seq    Cell[uint64] // of the latest event
	batch  Batch

	countsFromZero Cell[bool] // the program's first entry has index 0
}

// Grouped is a writer whose events belong to a named Raft group.
type Grouped struct {
	io.Writer // nil is the default output
	Name      string
}

// Open returns the log of a node. name is the node's own ID if that is not a number, and otherwise empty.
// A nil w is the running test's trace, or else standard error. Open returns nil for io.Discard.
func Open(w io.Writer, node uint64, name string) *Log { return open(w, node, name, false) }

// OpenHidden is Open for a log whose lock the race detector does not see. State that
// the caller guards with a batch must be in a [Cell].
func OpenHidden(w io.Writer, node uint64) *Log { return open(w, node, "", canHide) }

func open(w io.Writer, node uint64, name string, isHidden bool) *Log {
	l := &Log{head: []byte(`","node":"` + strconv.FormatUint(node, 10) + `"`), mu: mutex{isHidden: isHidden}}
	if g, ok := w.(Grouped); ok {
		w, l.head = g.Writer, appendString(append(l.head, `,"group":`...), g.Name)
	}
	if name != "" {
		l.head = appendString(append(l.head, `,"writer":`...), name)
	}
	if w == nil {
		w = defaultOutput()
	}

	switch out := w.(type) {
	case *File:
		out.adopt(l)
	case *os.File: // it has a lock of its own
	default:
		if w == io.Discard {
			return nil
		}
		w = serialized{w}
	}

	l.out, l.batch.log = w, l
	return l
}

// serialized lets the nodes of a process share a writer that is not safe for concurrent use.
type serialized struct{ io.Writer }

var writing sync.Mutex

func (s serialized) Write(p []byte) (int, error) {
	writing.Lock()
	defer writing.Unlock()
	defer func() { _ = recover() }() // a writer that calls t.Log panics if a node outlives its test
	return s.Writer.Write(p)
}

// A Batch collects events for one write. The methods of a nil Batch do nothing.
type Batch struct {
	log  *Log
	buf  []byte
	time []byte
	site Site

	minusOne []string // the keys of the current event whose index is -1
}

// A Site is a line of the traced program. The zero value is unknown.
type Site struct {
	File     string
	Line     int
	Function string
}

// Begin locks the log until Flush. It returns nil if the log discards events.
func (l *Log) Begin() *Batch {
	if l == nil {
		return nil
	}

	l.mu.Lock()
	if l.closed.Get() {
		l.mu.Unlock()
		return nil
	}

	b := &l.batch
	if l.mu.isHidden { // a shared buffer would look like a race
		b = &Batch{log: l, buf: make([]byte, 0, 256)}
	}

	b.site = Site{}
	b.buf, b.time = b.buf[:0], time.Now().UTC().AppendFormat(b.time[:0], time.RFC3339Nano)
	return b
}

// Stop writes that the node shuts down. Later events are discarded: they come from goroutines that outlive the node.
func (l *Log) Stop() { l.Begin().Stop() }

// Stop ends the batch and its log with a stop event.
func (b *Batch) Stop() {
	if b != nil {
		b.log.closed.Set(true)
		b.Event("stop").Flush()
	}
}

// Flush writes the events at once, so that a crash loses none. A write error must not change how the program runs, and is ignored.
func (b *Batch) Flush() {
	if b == nil {
		return
	}
	defer b.log.mu.Unlock()
	if len(b.buf) > 0 {
		b.endEvent()
		_, _ = b.log.out.Write(b.buf)
	}
}

// Event starts an event of a kind that docs/event.schema.json defines.
func (b *Batch) Event(kind string) *Batch {
	if b == nil {
		return nil
	}
	if len(b.buf) > 0 {
		b.endEvent()
	}
	b.buf = append(append(append(b.buf, `{"time":"`...), b.time...), b.log.head...)
	b.Word("kind", kind)

	// Only the test's own process writes its trace. Any other output may be merged with that of other machines.
	if _, isOfTest := b.log.out.(*File); isOfTest && kind == "boot" {
		b.Num("tracer_process", 1)
	}
	return b
}

// At sets the location of the batch's events.
func (b *Batch) At(site Site) *Batch {
	if b != nil {
		b.site = site
	}
	return b
}

func (b *Batch) endEvent() {
	b.endNumbering()

	seq := b.log.seq.Get() + 1
	b.log.seq.Set(seq)
	b.Num("seq", seq)
	if s := b.site; s.Line > 0 {
		b.buf = appendString(b.key("at"), s.File+":"+strconv.Itoa(s.Line))
		b.buf = appendString(b.key("func"), s.Function)
	}
	b.buf = append(b.buf, "}\n"...)
}

func (b *Batch) key(name string) []byte {
	return append(append(append(b.buf, `,"`...), name...), `":`...)
}

// Word adds a string that needs no escaping.
func (b *Batch) Word(key, word string) *Batch {
	if b != nil {
		b.buf = append(append(append(b.key(key), '"'), word...), '"')
	}
	return b
}

// Num adds a number.
func (b *Batch) Num(key string, n uint64) *Batch {
	if b != nil {
		b.buf = strconv.AppendUint(b.key(key), n, 10)
	}
	return b
}

// Flag adds a boolean.
func (b *Batch) Flag(key string, value bool) *Batch {
	if b != nil {
		b.buf = strconv.AppendBool(b.key(key), value)
	}
	return b
}

// ID adds a node ID. It is quoted because many JSON readers round 64-bit numbers.
func (b *Batch) ID(key string, id uint64) *Batch {
	if b != nil {
		b.buf = appendID(b.key(key), id)
	}
	return b
}

// Err adds the text of err, unless it is nil.
func (b *Batch) Err(err error) *Batch {
	if b != nil && err != nil {
		b.buf = appendString(b.key("text"), errorText(err))
	}
	return b
}

// Unordered marks an event that proves nothing about the steps before it, such as a reply with an error.
func (b *Batch) Unordered() *Batch {
	if b != nil {
		b.buf = append(b.key("inferred"), `["order"]`...)
	}
	return b
}

func errorText(err error) (text string) {
	defer func() {
		if recover() != nil { // a nil pointer, as package fmt prints it
			text = "<nil>"
		}
	}()
	return err.Error()
}

// Members is a group's configuration. Outgoing and LearnersNext are empty unless it is joint.
type Members struct{ Voters, Outgoing, Learners, LearnersNext []uint64 }

// Config adds a configuration.
func (b *Batch) Config(m Members) *Batch {
	if b == nil {
		return nil
	}

	b.buf = b.key("config")
	b.ids(`{"voters":[`, m.Voters)
	for i, ids := range [][]uint64{m.Outgoing, m.Learners, m.LearnersNext} {
		if len(ids) > 0 {
			b.ids([]string{`,"voters_outgoing":[`, `,"learners":[`, `,"learners_next":[`}[i], ids)
		}
	}

	b.buf = append(b.buf, '}')
	return b
}

func (b *Batch) ids(opening string, ids []uint64) {
	b.buf = append(b.buf, opening...)
	for i, id := range ids {
		if i > 0 {
			b.buf = append(b.buf, ',')
		}
		b.buf = appendID(b.buf, id)
	}
	b.buf = append(b.buf, ']')
}

func appendID(buf []byte, id uint64) []byte {
	return append(strconv.AppendUint(append(buf, '"'), id, 10), '"')
}

// appendString appends a JSON string. The sync.Pool of encoding/json would hide data races.
func appendString(buf []byte, s string) []byte {
	const hex = "0123456789abcdef"
	buf = append(buf, '"')
	for _, r := range s {
		switch {
		case r == '"', r == '\\':
			buf = append(buf, '\\', byte(r))
		case r == '\n':
			buf = append(buf, `\n`...)
		case r < ' ':
			buf = append(buf, '\\', 'u', '0', '0', hex[r>>4], hex[r&15])
		default:
			buf = utf8.AppendRune(buf, r)
		}
	}
	return append(buf, '"')
}
