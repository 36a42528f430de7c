package messages

import (
	"bytes"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

// readReady reads the lines that begin with ready() or ready_non_blocking().
func (p *Reader) readReady(s []byte, it *item.Item) item.Outcome {
	switch {
	case ascii.HasPrefix(s, "ready() "):
		s = s[len("ready() "):]
	case ascii.HasPrefix(s, "ready_non_blocking() "):
		s = s[len("ready_non_blocking() "):]
	default:
		return item.NotRaft
	}

	switch {
	case ascii.HasPrefix(s, "HAS_READY for "):
		return p.readGroupFields(s[len("HAS_READY for "):], it, model.State,
			model.HasRole|model.HasTerm|model.HasCommit|model.HasLead)
	case ascii.HasPrefix(s, "EXTRACTING for "):
		return p.readGroupFields(s[len("EXTRACTING for "):], it, model.Ready,
			model.HasImmediate|model.HasEntries|model.HasCount|model.HasPersisted)
	case ascii.HasPrefix(s, "for "):
		if bytes.Contains(s, []byte("raft_state=")) {
			return p.readGroupFields(s[len("for "):], it, model.State, model.HasRole|model.HasTerm|model.HasCommit)
		}
	}
	return item.NotRaft
}

// readPeerRow reads "1: matched=0, next_idx=1, state=Replicate, ...".
func (p *Reader) readPeerRow(s []byte, it *item.Item) item.Outcome {
	n, w := ascii.ReadUint(s)
	if w == 0 || w == len(s) || s[w] != ':' {
		return item.NotRaft
	}

	e := &it.Event
	e.Kind, it.Role = model.ProgressRow, item.ProgressRow
	e.Peer, e.Set = model.NodeID(n), model.HasPeer
	var x lineExtras
	if !p.readFields(s[w+1:], e, &x) {
		return item.Unreadable
	}
	if e.Set == model.HasPeer {
		return item.NotRaft
	}

	p.finish(it, &x)
	return item.Raft
}

// readTransition reads " node_id=1 topic=T ... old_role=A new_role=B" and
// " for G: A -> B (leader=2)".
func (p *Reader) readTransition(s []byte, it *item.Item) item.Outcome {
	e := &it.Event
	e.Kind = model.RoleChanged
	var x lineExtras
	if ascii.HasPrefix(s, " for ") {
		var ok bool
		if e.Group, s, ok = p.groupName(s[len(" for "):]); !ok {
			return item.Unreadable
		}

		from, to, ok := arrow(s)
		if !ok {
			return item.Unreadable
		}
		if r, ok := scan.Role(lastWord(from)); ok {
			e.OldRole, e.Set = r, e.Set|model.HasOldRole
		}
		if r, ok := scan.Role(firstWord(to)); ok {
			e.Role, e.Set = r, e.Set|model.HasRole
		}
		s = to
	}

	if !p.readFields(s, e, &x) || e.Set == 0 {
		return item.Unreadable
	}

	p.finish(it, &x)
	return item.Raft
}

func (p *Reader) readBecameLeader(s []byte, it *item.Item) item.Outcome {
	e := &it.Event
	e.Kind = model.RoleChanged
	var x lineExtras
	s, ok := p.cutGroup(s, e)
	if !ok {
		return item.Unreadable
	}
	if !p.readFields(s, e, &x) {
		return item.Unreadable
	}

	e.Role, e.Set = model.Leader, e.Set|model.HasRole
	p.finish(it, &x)
	if e.Group == "" {
		it.Role = item.OnlyGroup
	}
	return item.Raft
}

// readLeaderChange reads ": 1 → 2 (term=3)".
func (p *Reader) readLeaderChange(s []byte, it *item.Item) item.Outcome {
	e := &it.Event
	e.Kind = model.RoleChanged
	s, ok := p.cutGroup(s, e)
	if !ok {
		return item.Unreadable
	}

	_, to, ok := arrow(s)
	if !ok {
		return item.Unreadable
	}

	w := scan.BareValue(firstWord(to))
	if n, ok := ascii.ParseUint(w); ok {
		e.Lead, e.Set = model.NodeID(n), model.HasLead
	} else if string(w) == "None" || string(w) == "none" {
		e.Lead, e.Set = 0, model.HasLead
	}

	var x lineExtras
	if !p.readFields(to, e, &x) || e.Set == 0 {
		return item.Unreadable
	}

	p.finish(it, &x)
	if e.Group == "" {
		it.Role = item.OnlyGroup
	}
	return item.Raft
}

// arrow splits s at -> or →.
func arrow(s []byte) (before, after []byte, ok bool) {
	if before, after, ok = bytes.Cut(s, []byte("->")); ok {
		return before, after, true
	}
	return bytes.Cut(s, []byte("→"))
}

func firstWord(s []byte) []byte {
	s = bytes.TrimLeft(s, " :")
	n := 0
	for n < len(s) && s[n] != ' ' && s[n] != ',' {
		n++
	}
	return s[:n]
}

func lastWord(s []byte) []byte {
	s = bytes.TrimRight(s, " ")
	return s[bytes.LastIndexAny(s, " :")+1:]
}

// readVoterIDs reads "G: [1, 2, 3]". The list may be empty.
func (p *Reader) readVoterIDs(s []byte, it *item.Item) item.Outcome {
	group, list, ok := p.groupName(s)
	list = bytes.TrimLeft(list, ": ")
	if !ok || !ascii.HasPrefix(list, "[") || bytes.IndexByte(list, ']') < 0 {
		return item.Unreadable
	}
	e := &it.Event
	e.Kind, e.Group, e.Set = model.ConfigChanged, group, model.HasConfig
	e.Config = &model.Config{Voters: scan.IDList(list, false)}
	return item.Raft
}

// readConfigChange reads a line that reports the current configuration:
//
//	1 switched to configuration voters=(1 2 3)&&(1 2) learners=(4)
//	switched to configuration, config: Configuration { voters: ... }
//	conf state for __meta-0: ConfState { voters: [1, 2, 3], learners: [] }
func (p *Reader) readConfigChange(s []byte, it *item.Item) item.Outcome {
	e := &it.Event
	if at := bytes.Index(s, []byte("switched to configuration")); at >= 0 {
		var c *model.Config

		// The library's text begins with its node, also where another logger has quoted it.
		from := bytes.LastIndexByte(s[:at], '"') + 1
		if ascii.HasPrefix(s[from:], "INFO: ") {
			from += len("INFO: ")
		}
		self, w := ascii.ReadHex(s[from:])
		if from+w+1 != at || s[from+w] != ' ' {
			self, w = 0, 0
		}

		if bytes.Contains(s[at:], []byte("voters=(")) {
			c = scan.EtcdVoters(s[at:], self)
		} else {
			c = scan.Config(s[at:])
		}

		if c == nil || len(c.Voters) == 0 {
			return item.NotRaft
		}

		e.Kind, e.Config, e.Set, it.Role = model.ConfigChanged, c, model.HasConfig, item.OnlyGroup
		if w > 0 {
			e.Node = model.NodeID(self)
		}
		return item.Raft
	}

	at := bytes.Index(s, []byte("ConfState { voters: ["))
	if at < 0 || bytes.Contains(s[:at], []byte("napshot")) {
		return item.NotRaft
	}

	before := bytes.ToLower(s[:at])
	if !bytes.Contains(before, []byte("conf")) {
		return item.NotRaft
	}

	c := scan.Config(s[at:])
	if c == nil {
		return item.NotRaft
	}

	e.Kind, e.Config, e.Set, it.Role = model.ConfigChanged, c, model.HasConfig, item.OnlyGroup
	if i := bytes.LastIndex(s[:at], []byte(" for ")); i >= 0 {
		if g, _, ok := p.groupName(s[i+len(" for "):]); ok && bytes.IndexByte([]byte(g), '-') > 0 {
			e.Group, it.Role = g, item.Plain
		}
	}
	return item.Raft
}
