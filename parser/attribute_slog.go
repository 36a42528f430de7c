package parser

import (
	"bytes"
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// slog's compact format, which raft::default_logger uses, prints a logger's fields as a heading, and only when they change:
//
//	raft_id: 2
//	 May 06 10:11:12.004 INFO became leader at term 1, term: 1

// readCompactSlog reads such a heading, or a line of raft-rs below it. It leaves any other record unchanged.
func (p *reader) readCompactSlog(rec *envelope.Record, it *item.Item) bool {
	if value, ok := bytes.CutPrefix(rec.Msg, []byte("raft_id: ")); ok && rec.Level == model.UnknownLevel {
		id, ok := ascii.ParseUint(value)
		if ok {
			it.Event, it.Role = model.Event{Node: model.NodeID(id), Writer: rec.Writer}, item.SlogHead
			it.SetOtherLine(rec.Time, rec.Envelope)
		}
		return ok
	}

	if !rec.IsCompactSlog || len(rec.Fields)+len(rec.Logger) > 0 {
		return false
	}

	whole, event := *rec, it.Event
	rec.SplitSlogFields()
	rec.Logger = []byte("raft::raft") // the format omits the module, which the rules of raft-rs require without raft_id
	if r := p.rules.Match(rec, &it.Event); r != nil {
		p.rules.Accept(r, rec, it)
		p.hit = r
		return true
	}

	*rec, it.Event = whole, event
	return false
}

// A slogHeading is the last raft_id heading of a writer.
type slogHeading struct {
	node model.NodeID
	// isContradicted is set once a line below a heading is from another node. Processes that share one stream do not repeat
	// their headings, so those identify no line. It is kept after the first pass.
	isContradicted bool
}

// apply attributes a line of raft-rs that names no node to the heading's.
func (h *slogHeading) apply(it *item.Item) {
	e := &it.Event
	isOfLibrary := it.Dialect == dialect.RaftRs || e.Kind == model.Booted || e.Kind == model.ConfigChanged
	isVote := e.Kind == model.Sent && e.Has(model.HasTerm) // raft-rs logs the term of votes only
	if h.isContradicted && isOfLibrary && isVote {
		// Its outcome is in a line without a node, so the election would appear never to end.
		*e = model.Event{Time: e.Time, Writer: e.Writer}
		it.SetOtherLine(e.Time, it.Envelope)
	}

	if h.node == 0 || h.isContradicted || !isOfLibrary {
		return
	}

	name, s := h.node.String(), e.Symptom
	isVoteForIt := s != nil && s.Sign == model.VoteGranted && slices.Contains(s.Peer, name)
	h.isContradicted = isVoteForIt || e.Node != 0 && e.Node != h.node
	if h.isContradicted {
		return
	}

	e.Node = h.node
	if s != nil && len(s.Self) == 0 {
		e.Symptom = new(*s) // other lines may share it
		e.Symptom.Self = []string{name}
	}
}
