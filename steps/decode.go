package steps

import (
	"encoding/binary"
	"encoding/json"
	"errors"
	"math/bits"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag"
)

// errDamaged is returned for malformed input.
var errDamaged = errors.New("damaged")

// A decoder reads the events of one file.
type decoder struct {
	b      []byte
	bad    bool
	shapes []shape
	lanes  []laneName
	texts  []string
	lane   uint64
	time   raftdiag.Stamp
	line   int64
	source string
	ev     raftdiag.Event
	traces map[string]raftdiag.EventTrace // by their shared text
}

// A laneName identifies a lane within a file.
type laneName struct {
	writer, group string
	node          raftdiag.NodeID
	source        string // of its first event
}

// events calls each for every event of section b. each must not retain the event.
func (r *decoder) events(b []byte, each func(*raftdiag.Event)) error {
	r.b, r.bad = b, false
	for len(r.b) > 0 && !r.bad {
		id := r.number()
		if id == 0 {
			r.source = r.string()
			r.time, r.line = 0, 0
			continue
		}

		if id == uint64(len(r.shapes)+1) {
			r.shapes = append(r.shapes, shape{kind: raftdiag.Kind(r.number()), set: raftdiag.Field(r.number()), what: r.number()})
		}
		if id > uint64(len(r.shapes)) {
			return errDamaged
		}

		s := r.shapes[id-1]
		lane := r.number()
		switch {
		case lane == 0:
			lane = r.lane
		case lane == uint64(len(r.lanes)+1):
			r.lanes = append(r.lanes, laneName{writer: r.string(), group: r.string(), node: raftdiag.NodeID(r.number()), source: r.source})
		}

		if lane == 0 || lane > uint64(len(r.lanes)) {
			return errDamaged
		}

		r.lane = lane
		r.time += raftdiag.Stamp(r.signed())
		r.line += r.signed()
		l, e := &r.lanes[lane-1], &r.ev
		*e = raftdiag.Event{Kind: s.kind, Set: s.set, Pos: raftdiag.Position{Source: r.source, Line: r.line}, Time: r.time,
			Node: l.node, Group: l.group, Writer: l.writer}

		for m := s.what & (1<<isReject - 1); m != 0; m &= m - 1 {
			r.put(bits.TrailingZeros64(m))
		}

		if s.what>>isReject != 0 {
			e.Reject, e.Paused = s.what>>isReject&1 != 0, s.what>>isPaused&1 != 0
			e.RecentActive, e.Learner = s.what>>isActive&1 != 0, s.what>>isLearner&1 != 0
			if s.what>>hasText != 0 {
				if err := r.rest(s.what); err != nil {
					return err
				}
			}
		}

		if !r.bad {
			each(e)
		}
	}

	if r.bad {
		return errDamaged
	}
	return nil
}

func (r *decoder) put(bit int) {
	v, e := r.number(), &r.ev
	switch bit {
	case numType:
		e.Type = raftdiag.MessageType(v)
	case numFrom:
		e.From = raftdiag.NodeID(v)
	case numTo:
		e.To = raftdiag.NodeID(v)
	case numTerm:
		e.Term = raftdiag.Term(v)
	case numLogTerm:
		e.LogTerm = raftdiag.Term(v)
	case numIndex:
		e.Index = raftdiag.Index(v)
	case numCommit:
		e.Commit = raftdiag.Index(v)
	case numEntries:
		e.Entries = v
	case numEntryTerm:
		e.EntryTerm = raftdiag.Term(v)
	case numHint:
		e.Hint = raftdiag.Index(v)
	case numSnapshot:
		e.Snapshot = raftdiag.Index(v)
	case numPeer:
		e.Peer = raftdiag.NodeID(v)
	case numMatch:
		e.Match = raftdiag.Index(v)
	case numNext:
		e.Next = raftdiag.Index(v)
	case numState:
		e.State = raftdiag.ProgressState(v)
	case numPending:
		e.PendingSnapshot = raftdiag.Index(v)
	case numInflight:
		e.Inflight = v
	case numRole:
		e.Role = raftdiag.Role(v)
	case numOldRole:
		e.OldRole = raftdiag.Role(v)
	case numVote:
		e.Vote = raftdiag.NodeID(v)
	case numLead:
		e.Lead = raftdiag.NodeID(v)
	case numApplied:
		e.Applied = raftdiag.Index(v)
	case numFirst:
		e.First = raftdiag.Index(v)
	case numLast:
		e.Last = raftdiag.Index(v)
	case numUnstable:
		e.Unstable = v
	case numCount:
		e.Count = v
	case numImmediate:
		e.Immediate = v
	case numPersisted:
		e.Persisted = v
	case numEntryType:
		e.EntryType = raftdiag.EntryType(v)
	case numSize:
		e.Size = v
	case numDuration:
		e.Duration = time.Duration(v)
	}
}

func (r *decoder) rest(what uint64) error {
	e := &r.ev
	if what>>hasText&1 != 0 {
		e.Text = r.text()
	}

	if what>>hasConfig&1 != 0 {
		c := &raftdiag.Config{}
		e.Config = c
		for _, list := range [...]*[]raftdiag.NodeID{&c.Voters, &c.VotersOutgoing, &c.Learners, &c.LearnersNext} {
			n := r.number()
			if n == 0 || n-1 > uint64(len(r.b)) {
				r.bad = r.bad || n > 0
				continue
			}
			*list = make([]raftdiag.NodeID, n-1)
			for i := range *list {
				(*list)[i] = raftdiag.NodeID(r.number())
			}
		}
		c.AutoLeave = r.number() != 0
	}

	if what>>hasSymptom&1 != 0 {
		y := &raftdiag.Symptom{}
		e.Symptom = y
		y.Sign, y.Trouble = raftdiag.Sign(r.number()), raftdiag.Trouble(r.number())
		y.Level, y.Way = raftdiag.Level(r.number()), raftdiag.Way(r.number())
		y.Self, y.Peer = r.list(), r.list()
		for n := r.length(); n > 0 && !r.bad; n-- {
			y.Members = append(y.Members, raftdiag.Member{Words: r.list(), Learner: r.number() != 0})
		}
		y.What, y.Condition, _ = strings.Cut(r.text(), conditionMark)
		y.Election, y.Heartbeat = time.Duration(r.number()), time.Duration(r.number())
	}

	if what>>hasStatus&1 != 0 {
		e.Status = &raftdiag.Status{}
		if err := json.Unmarshal([]byte(r.string()), e.Status); err != nil {
			return errDamaged
		}
	}

	if what>>hasTrace&1 != 0 {
		if err := r.trace(); err != nil {
			return err
		}
	}

	if what>>hasCall&1 != 0 {
		r.ev.Trace.Call = new(r.string())
	}
	return nil
}

func (r *decoder) trace() error {
	seq, request, hash, text := r.number(), r.number(), r.number(), r.text()
	t, ok := r.traces[text]
	if !ok {
		var shared raftdiag.Event
		if shared.UnmarshalJSON([]byte(text)) != nil {
			return errDamaged
		}
		if r.traces == nil {
			r.traces = map[string]raftdiag.EventTrace{}
		}
		t, r.traces[text] = shared.Trace, shared.Trace
	}

	t.Seq, t.Request, t.Hash = seq, request, hash
	r.ev.Trace = t
	return nil
}

func (r *decoder) number() uint64 {
	if len(r.b) > 0 && r.b[0] < 0x80 {
		v := r.b[0]
		r.b = r.b[1:]
		return uint64(v)
	}

	v, n := binary.Uvarint(r.b)
	if n <= 0 {
		r.b, r.bad = nil, true
		return 0
	}

	r.b = r.b[n:]
	return v
}

func (r *decoder) signed() int64 {
	v := r.number()
	return int64(v>>1) ^ -int64(v&1)
}

// length reads an element count. Each element takes at least one byte, so a count above the remaining size is corrupt.
func (r *decoder) length() uint64 {
	n := r.number()
	if n > uint64(len(r.b)) {
		r.b, r.bad = nil, true
		return 0
	}
	return n
}

func (r *decoder) string() string {
	n := r.length()
	s := string(r.b[:n])
	r.b = r.b[n:]
	return s
}

func (r *decoder) text() string {
	id := r.number()
	if id == 0 {
		s := r.string()
		if len(r.texts) < maxTexts {
			r.texts = append(r.texts, s)
		}
		return s
	}

	if id > uint64(len(r.texts)) {
		r.b, r.bad = nil, true
		return ""
	}
	return r.texts[id-1]
}

func (r *decoder) list() []string {
	n := r.number()
	if n == 0 || n-1 > uint64(len(r.b)) {
		r.bad = r.bad || n > 0
		return nil
	}
	out := make([]string, 0, n-1)
	for range n - 1 {
		out = append(out, r.text())
	}
	return out
}
