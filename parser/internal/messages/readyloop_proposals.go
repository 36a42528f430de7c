package messages

import (
	"bytes"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// readCommitted reads the structured form of the header above committed entries.
func (p *Reader) readCommitted(s []byte, it *item.Item) item.Outcome {
	it.Role = item.EntryHead
	e := &it.Event
	e.Kind = model.Committed
	var x lineExtras
	s, ok := p.cutGroup(s, e)
	if !ok {
		return item.Unreadable
	}
	if !p.readFields(s, e, &x) {
		return item.Unreadable
	}

	p.finish(it, &x)
	if e.Group == "" && e.Set == 0 {
		return item.Unreadable
	}
	return item.Raft
}

// readProposing reads "123 bytes to G (with wait)".
func (p *Reader) readProposing(s []byte, it *item.Item) item.Outcome {
	e := &it.Event
	n, w := ascii.ReadUint(s)
	if w == 0 || !ascii.HasPrefix(s[w:], " bytes to ") {
		return item.Unreadable
	}

	var ok bool
	if e.Group, _, ok = p.groupName(s[w+len(" bytes to "):]); !ok {
		return item.Unreadable
	}

	e.Kind, e.Size, e.Set = model.Proposing, n, model.HasSize
	return item.Raft
}

// readIndexed reads "7 ... to G". before is the text that precedes the group, here " to ".
func (p *Reader) readIndexed(s []byte, before string, it *item.Item, k model.Kind) item.Outcome {
	e := &it.Event
	n, w := ascii.ReadUint(s)
	if w == 0 {
		return item.Unreadable
	}

	at := bytes.Index(s[w:], []byte(before))
	if at < 0 {
		if k != model.Applied || w == len(s) {
			return item.Unreadable
		}
		it.Role = item.Groupless
	} else {
		rest := s[w+at+len(before):]
		var ok bool
		if e.Group, rest, ok = p.groupName(rest); !ok {
			return item.Unreadable
		}
		s, w = rest, 0
	}

	e.Kind, e.Index, e.Set = k, model.Index(n), model.HasIndex
	switch k {
	case model.ApplyFailed:
		p.setTrimmedText(it, withoutRemark(bytes.TrimLeft(s, ": ")))
	case model.Proposed:
		var x lineExtras
		if !p.readFields(s, e, &x) {
			return item.Unreadable
		}
	}
	return item.Raft
}

// readEntryCommitted reads "7 committed on G", which is logged when the waiting proposer wakes up.
func (p *Reader) readEntryCommitted(s []byte, it *item.Item) item.Outcome {
	n, w := ascii.ReadUint(s)
	if w == 0 || !ascii.HasPrefix(s[w:], " committed on ") {
		return item.NotRaft
	}

	e := &it.Event
	var ok bool
	if e.Group, _, ok = p.groupName(s[w+len(" committed on "):]); !ok {
		return item.Unreadable
	}

	e.Kind, e.Index, e.Set = model.Replied, model.Index(n), model.HasIndex
	return item.Raft
}

// readClientError reads "G: error". The error may be a follower's redirect or the application's own, so it only ends the client's wait.
func (p *Reader) readClientError(s []byte, it *item.Item) item.Outcome {
	e := &it.Event
	var ok bool
	if e.Group, s, ok = p.groupName(s); !ok {
		return item.Unreadable
	}

	text := bytes.TrimLeft(s, ": ")
	if len(text) == 0 { // a reply without an error is a success
		text = []byte("proposal failed")
	}
	p.setTrimmedText(it, text)

	if bytes.Contains(text, []byte("proposal dropped")) { // the library's own error
		e.Kind = model.ProposalDropped
	} else {
		e.Kind, e.Set = model.Replied, e.Set|model.InferredOrder
	}
	return item.Raft
}

// readRefusedProposal reads "to G: error" and "entry of 123 bytes to G: error".
func (p *Reader) readRefusedProposal(s []byte, it *item.Item) item.Outcome {
	e := &it.Event
	at := bytes.Index(s, []byte("to "))
	startsWord := at == 0 || ascii.At(s, at-1) == ' '
	if !startsWord || at > 40 {
		return item.NotRaft
	}

	if what := s[:at]; ascii.HasPrefix(what, "entry of ") {
		if n, w := ascii.ReadUint(what[len("entry of "):]); w > 0 {
			e.Size, e.Set = n, model.HasSize
		}
	}

	var ok bool
	if e.Group, s, ok = p.groupName(s[at+len("to "):]); !ok {
		return item.Unreadable
	}

	e.Kind = model.ProposalDropped
	p.setTrimmedText(it, withoutRemark(bytes.TrimLeft(s, ": ")))
	return item.Raft
}

// readProposalTimeout reads "Timed out waiting for entry 7 to commit on G" and "Timed out
// after 1s waiting for entry to commit on G".
func (p *Reader) readProposalTimeout(s []byte, it *item.Item) item.Outcome {
	e := &it.Event
	at := bytes.Index(s, []byte("waiting for entry "))
	if at < 0 || at > 40 {
		return item.NotRaft
	}

	if after := bytes.Index(s[:at], []byte(" after ")); after >= 0 {
		if d, ok := durationAt(s[after+len(" after "):]); ok {
			e.Duration, e.Set = d, model.HasDuration
		}
	}

	s = s[at+len("waiting for entry "):]
	if n, w := ascii.ReadUint(s); w > 0 {
		e.Index, e.Set = model.Index(n), e.Set|model.HasIndex
		s = bytes.TrimLeft(s[w:], " ")
	}
	if !ascii.HasPrefix(s, "to commit on ") {
		return item.NotRaft
	}

	var ok bool
	if e.Group, _, ok = p.groupName(s[len("to commit on "):]); !ok {
		return item.Unreadable
	}

	e.Kind = model.ProposalTimedOut
	return item.Raft
}

// readPersistFailure reads "Failed to persist Raft state for G: error".
func (p *Reader) readPersistFailure(s []byte, it *item.Item) item.Outcome {
	e := &it.Event
	at := bytes.Index(s, []byte(" for "))
	if at < 0 || at > 60 {
		return item.NotRaft
	}

	rest := s[at+len(" for "):]
	var ok bool
	if e.Group, rest, ok = p.groupName(rest); !ok {
		return item.Unreadable
	}

	e.Kind = model.StorageFailed
	p.setTrimmedText(it, withoutRemark(bytes.TrimLeft(rest, ": ")))
	return item.Raft
}
