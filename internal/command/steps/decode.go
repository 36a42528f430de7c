package steps

import (
	"encoding/binary"
	"encoding/json"
	"errors"
	"math/bits"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/model"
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
	time   model.Stamp
	line   int64
	source string
	ev     model.Event
	traces map[string]model.EventTrace // by their shared text
}

// A laneName identifies a lane within a file.
type laneName struct {
	writer, group string
	node          model.NodeID
	source        string // of its first event
}

// events calls each for every event of section b. each must not retain the event.
func (r *decoder) events(b []byte, each func(*model.Event)) error {
	r.b, r.bad = b, false
	for len(r.b) > 0 && !r.bad {
		id := r.number()
		if id == 0 {
			r.source = r.string()
			r.time, r.line = 0, 0
			continue
		}

		if id == uint64(len(r.shapes)+1) {
			r.shapes = append(r.shapes, shape{kind: model.Kind(r.number()), set: model.Field(r.number()), what: r.number()})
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
			r.lanes = append(r.lanes, laneName{writer: r.string(), group: r.string(), node: model.NodeID(r.number()), source: r.source})
		}

		if lane == 0 || lane > uint64(len(r.lanes)) {
			return errDamaged
		}

		r.lane = lane
		r.time += model.Stamp(r.signed())
		r.line += r.signed()
		l, e := &r.lanes[lane-1], &r.ev
		*e = model.Event{Kind: s.kind, Set: s.set, Pos: model.Position{Source: r.source, Line: r.line}, Time: r.time,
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
		e.Type = model.MessageType(v)
	case numFrom:
		e.From = model.NodeID(v)
	case numTo:
		e.To = model.NodeID(v)
	case numTerm:
		e.Term = model.Term(v)
	case numLogTerm:
		e.LogTerm = model.Term(v)
	case numIndex:
		e.Index = model.Index(v)
	case numCommit:
		e.Commit = model.Index(v)
	case numEntries:
		e.Entries = v
	case numEntryTerm:
		e.EntryTerm = model.Term(v)
	case numHint:
		e.Hint = model.Index(v)
	case numSnapshot:
		e.Snapshot = model.Index(v)
	case numPeer:
		e.Peer = model.NodeID(v)
	case numMatch:
		e.Match = model.Index(v)
	case numNext:
		e.Next = model.Index(v)
	case numState:
		e.State = model.ProgressState(v)
	case numPending:
		e.PendingSnapshot = model.Index(v)
	case numInflight:
		e.Inflight = v
	case numRole:
		e.Role = model.Role(v)
	case numOldRole:
		e.OldRole = model.Role(v)
	case numVote:
		e.Vote = model.NodeID(v)
	case numLead:
		e.Lead = model.NodeID(v)
	case numApplied:
		e.Applied = model.Index(v)
	case numFirst:
		e.First = model.Index(v)
	case numLast:
		e.Last = model.Index(v)
	case numUnstable:
		e.Unstable = v
	case numCount:
		e.Count = v
	case numImmediate:
		e.Immediate = v
	case numPersisted:
		e.Persisted = v
	case numEntryType:
		e.EntryType = model.EntryType(v)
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
		c := &model.Config{}
		e.Config = c
		for _, list := range [...]*[]model.NodeID{&c.Voters, &c.VotersOutgoing, &c.Learners, &c.LearnersNext} {
			n := r.number()
			if n == 0 || n-1 > uint64(len(r.b)) {
				r.bad = r.bad || n > 0
				continue
			}
			*list = make([]model.NodeID, n-1)
			for i := range *list {
				(*list)[i] = model.NodeID(r.number())
			}
		}
		c.AutoLeave = r.number() != 0
	}

	if what>>hasSymptom&1 != 0 {
		y := &model.Symptom{}
		e.Symptom = y
		y.Sign, y.Trouble = model.Sign(r.number()), model.Trouble(r.number())
		y.Level, y.Way = model.Level(r.number()), model.Way(r.number())
		y.Self, y.Peer = r.list(), r.list()
		for n := r.length(); n > 0 && !r.bad; n-- {
			y.Members = append(y.Members, model.Member{Words: r.list(), Learner: r.number() != 0})
		}
		y.What, y.Condition, _ = strings.Cut(r.text(), conditionMark)
		y.Election, y.Heartbeat = time.Duration(r.number()), time.Duration(r.number())
	}

	if what>>hasStatus&1 != 0 {
		e.Status = &model.Status{}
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
		var shared model.Event
		if shared.UnmarshalJSON([]byte(text)) != nil {
			return errDamaged
		}
		if r.traces == nil {
			r.traces = map[string]model.EventTrace{}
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
