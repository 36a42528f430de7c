package messages

import (
	"bytes"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

// readStop reads "Shutting down Raft node 2: reason" and "Stopping Raft replica
// for G".
func (p *Reader) readStop(s []byte, it *item.Item) item.Outcome {
	e := &it.Event
	e.Kind = model.Stopped
	what, why, _ := bytes.Cut(s, []byte(": "))
	if at := bytes.Index(what, []byte(" for ")); at >= 0 {
		var ok bool
		if e.Group, _, ok = p.groupName(what[at+len(" for "):]); !ok {
			return item.Unreadable
		}
	}

	if at := bytes.Index(what, []byte(" node ")); at >= 0 {
		if n, w := ascii.ReadUint(what[at+len(" node "):]); w > 0 {
			e.Node = model.NodeID(n)
		}
	}

	p.setTrimmedText(it, withoutRemark(why))
	return item.Raft
}

// readReplicaStart reads "G: node_id=2, term=1, commit=1, ..., conf_state=ConfState {
// voters: [1, 2, 3], ... }": a replica comes up.
func (p *Reader) readReplicaStart(s []byte, it *item.Item) item.Outcome {
	at := bytes.Index(s, []byte("ConfState { voters: ["))
	if got := p.readGroupFields(s, it, model.Booted, 0); got != item.Raft || at < 0 {
		return got
	}

	c := scan.Config(s[at:])
	if c == nil && ascii.HasPrefix(s[at:], "ConfState { voters: []") {
		c = &model.Config{} // bootstrapped without voters
	}

	e := &it.Event
	if c != nil {
		e.Config, e.Set = c, e.Set|model.HasConfig
	}
	return item.Raft
}

func (p *Reader) readSlow(s []byte, it *item.Item, what string) item.Outcome {
	d, ok := durationAt(s)
	if !ok {
		return item.Unreadable
	}
	e := &it.Event
	e.Kind, e.Duration, e.Text, e.Set = model.Slow, d, what, model.HasDuration|model.HasText
	return item.Raft
}

// readPanic reads the lines of a crash:
//
//	thread 'main' panicked at src/raft_log.rs:321:13:
//	panic: tocommit(7) is out of range [lastIndex(1)]. Was the raft log ...
func (p *Reader) readPanic(s []byte, it *item.Item) item.Outcome {
	text := s
	switch {
	case ascii.HasPrefix(s, "thread '"):
		if !bytes.Contains(s, []byte("' panicked at ")) && !bytes.Contains(s, []byte(") panicked at ")) {
			return item.NotRaft
		}
	case ascii.HasPrefix(s, "panic: "):
		text = s[len("panic: "):]
	case ascii.HasAnyPrefix(s, "fatal error: ", "fatal runtime error: ", "SIGBUS: ", "SIGSEGV: ", "SIGABRT: ", "SIGILL: "):
	case ascii.HasPrefix(s, "tocommit("), ascii.HasPrefix(s, "to_commit "):
	default:
		return item.NotRaft
	}

	if at := bytes.Index(text, []byte(" stacktrace=")); at > 0 { // zap logs the stack trace as a field
		text = text[:at]
	}

	e := &it.Event
	e.Kind, it.Role = model.Panicked, item.PanicPart
	p.setTrimmedText(it, text)
	if _, id, ok := bytes.Cut(text, []byte(", raft_id: ")); ok { // raft-rs appends its logger's fields
		n, _ := ascii.ReadUint(id)
		e.Node = model.NodeID(n)
	}

	for _, opening := range [...]string{"tocommit(", "to_commit ", "state.commit ", "hs.commit "} {
		at := bytes.Index(s, []byte(opening))
		if at < 0 {
			continue
		}

		rest := s[at+len(opening):]
		n, w := ascii.ReadUint(rest)
		if w == 0 || !bytes.Contains(rest[w:], []byte("out of range")) {
			break
		}

		e.Commit, e.Set = model.Index(n), e.Set|model.HasCommit
		for _, last := range [...]string{"lastIndex(", "last_index ", ", "} { // state.commit 9 is out of range [3, 7]
			if at := bytes.Index(rest, []byte(last)); at >= 0 {
				if n, w := ascii.ReadUint(rest[at+len(last):]); w > 0 {
					e.Last, e.Set = model.Index(n), e.Set|model.HasLast
					break
				}
			}
		}
	}

	if (ascii.HasPrefix(s, "tocommit(") || ascii.HasPrefix(s, "to_commit ")) && !e.Has(model.HasCommit) {
		return item.NotRaft
	}
	return item.Raft
}

// readBoot reads the line that etcd raft and raft-rs log when a node starts:
//
//	newRaft 1 [peers: [1,2,3], term: 5, commit: 7, applied: 7, lastindex: 8, lastterm: 5]
//	newRaft, term: 5, commit: 7, last index: 8, peers: Configuration { ... }, raft_id: 1
func (p *Reader) readBoot(s []byte, it *item.Item) item.Outcome {
	e := &it.Event
	e.Kind, it.Role = model.Booted, item.OnlyGroup
	if ascii.HasPrefix(s, " ") {
		if n, w := ascii.ReadHex(s[1:]); w > 0 && ascii.HasPrefix(s[1+w:], " [") {
			e.Node = model.NodeID(n)
		}
	}

	for _, f := range [...]struct {
		key string
		bit model.Field
		at  *uint64
	}{
		{" term: ", model.HasTerm, (*uint64)(&e.Term)},
		{", term: ", model.HasTerm, (*uint64)(&e.Term)}, // slog-term prints "last term" first
		{"commit: ", model.HasCommit, (*uint64)(&e.Commit)},
		{"applied: ", model.HasApplied, (*uint64)(&e.Applied)}, {"lastindex: ", model.HasLast, (*uint64)(&e.Last)},
		{"last_index: ", model.HasLast, (*uint64)(&e.Last)}, {"last index: ", model.HasLast, (*uint64)(&e.Last)},
		{"raft_id: ", 0, (*uint64)(&e.Node)},
	} {
		if at := bytes.Index(s, []byte(f.key)); at >= 0 {
			if n, w := ascii.ReadUint(s[at+len(f.key):]); w > 0 {
				*f.at = n
				e.Set |= f.bit
			}
		}
	}

	if !e.Has(model.HasTerm) {
		return item.NotRaft
	}

	if at := bytes.Index(s, []byte("peers: [")); at >= 0 {
		if voters := scan.IDList(s[at+len("peers: "):], true); len(voters) > 0 {
			e.Config, e.Set = &model.Config{Voters: voters}, e.Set|model.HasConfig
		}
	} else if c := scan.Config(s); c != nil {
		e.Config, e.Set = c, e.Set|model.HasConfig
	}
	return item.Raft
}
