package envelope

import (
	"time"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// A Record is a log line with its envelopes stripped.
type Record struct {
	Time       model.Stamp
	Writer     string // what a collector calls the process
	Level      model.Level
	Priority   model.Level // from journald, which gives all output of a service the same priority
	Logger     []byte      // the component that logs: etcdserver, raft, agent.server.raft
	Caller     []byte      // the file and line in a JSON record of zap
	Msg        []byte
	Fields     []Field // structured fields, in order
	Body       []byte  // the text that has both Msg and Fields, with the keys that Fields omits; nil if there is none
	Self       []byte  // the node, where the envelope names it
	Group      []byte  // the group, where the envelope names it
	Envelope   Kind
	IsCut      bool // the line's end is missing
	IsWrapped  bool // a collector's envelope was stripped
	IsOfSystem bool // the header identifies a system with built-in rules; see IsKnownSystem
	IsOfRaft   bool // the caller is in etcd's transport or WAL
	IsNested   bool // found inside another record
	IsHeadless bool // the message was found without a recognised header
	IsIndented bool // it continues the message of an Erlang process

	IsCompactSlog bool // it has slog-term's header, and may be below a heading with more fields

	isCollected bool // the last JSON object was a collector's

	Guess stamp.Guess // of its time
	Zone  stamp.Zone
}

// A Field is a key and value of a structured log line, without quotes and escapes.
type Field struct{ Key, Value []byte }

// Get is the value of a field, nil if it is not there.
func (r *Record) Get(key string) []byte {
	for _, f := range r.Fields {
		if string(f.Key) == key {
			return f.Value
		}
	}
	return nil
}

// dropFields removes the fields whose bit is set. Bit 0 is the field at from.
func (r *Record) dropFields(from int, bits uint64) {
	kept := r.Fields[:from]
	for i, f := range r.Fields[from:] {
		if bits>>i&1 == 0 {
			kept = append(kept, f)
		}
	}
	r.Fields = kept
}

// setEnvelope records a stripped envelope. The generic Text never replaces a specific kind.
func (r *Record) setEnvelope(e Kind) {
	if e != Text || r.Envelope == Bare {
		r.Envelope = e
	}
}

// setMonthDay sets a time without a year, unless an outer envelope has supplied a time.
func (r *Record) setMonthDay(p *Reader, month, day int, since time.Duration) {
	if r.Time == model.NoStamp {
		r.Time, r.Guess = p.clock.FromMonthDay(month, day, since), stamp.YearGuessed
	}
}

// setTime sets the time. The innermost envelope wins.
func (r *Record) setTime(t model.Stamp) {
	if t != model.NoStamp {
		if r.Guess != stamp.Exact {
			r.Zone, r.Guess = stamp.ZoneBetween(r.Time, t), stamp.Exact
		}
		r.Time = t
	}
}

// setWriter sets the process name. The outermost envelope wins.
func (r *Record) setWriter(writer string) {
	if r.Writer == "" {
		r.Writer = writer
	}
}
