package envelope

import (
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// A Record is a line of a system's log with its envelopes taken off.
type Record struct {
	Time       raftdiag.Stamp
	Writer     string // what a collector calls the process
	Level      raftdiag.Level
	Priority   raftdiag.Level // of the journal, which gives all output of a service the same
	Logger     []byte         // the component that logs: etcdserver, raft, agent.server.raft
	Caller     []byte         // the file and line in a JSON record of zap
	Msg        []byte
	Fields     []Field // what stands beside the message, in order
	Self       []byte  // the node, where the envelope names it
	Group      []byte  // the group, where the envelope names it
	Envelope   Kind
	IsCut      bool // the line's end is missing
	IsWrapped  bool // a collector's envelope was taken off
	IsOfSystem bool // its head tells that a system with a dialect here wrote it; see IsKnownSystem
	IsOfRaft   bool // the line of code that wrote it is of etcd's transport or log
	IsNested   bool // it was found within another one
	IsHeadless bool // its words were found without any known head
	IsIndented bool // it continues the message of an Erlang process

	Guess stamp.Guess // of its time
	Zone  stamp.Zone
}

// A Field stands beside a message, without its quotes and escapes.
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

// setEnvelope takes the name of an envelope that was taken off.
func (r *Record) setEnvelope(e Kind) {
	if e != Text || r.Envelope == Bare {
		r.Envelope = e
	}
}

// setMonthDay takes a time without a year, unless an envelope around it tells one
// with a year.
func (r *Record) setMonthDay(p *Reader, month, day int, since time.Duration) {
	if r.Time == raftdiag.NoStamp {
		r.Time, r.Guess = p.clock.FromMonthDay(month, day, since), stamp.YearGuessed
	}
}

// setTime takes a time: of several envelopes, the innermost knows best.
func (r *Record) setTime(t raftdiag.Stamp) {
	if t != raftdiag.NoStamp {
		if r.Guess != stamp.Exact {
			r.Zone, r.Guess = stamp.ZoneBetween(r.Time, t), stamp.Exact
		}
		r.Time = t
	}
}

// setWriter takes what a collector calls the process: the outermost knows best.
func (r *Record) setWriter(writer string) {
	if r.Writer == "" {
		r.Writer = writer
	}
}
