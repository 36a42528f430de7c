package meaning

import (
	"bytes"
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/record"
	v "github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// isNodeID reports whether a value can identify a node. Loggers use the keys source and target for a file and a module.
func isNodeID(value []byte, c record.Class) bool {
	isModule := bytes.Contains(value, []byte("::")) && value[0] != '['
	return c.IsToken() && !isModule && !bytes.Contains(value, []byte(".go:"))
}

// spell returns the ID for 2, 0x2, node-2 or 8e9e05c52164694d. Any other name is hashed, and returned too. -1 is no node.
func (r *Reading) spell(value []byte, isHex bool) (id model.NodeID, name []byte) {
	if len(r.mapping.nodes) > 0 {
		if alias, ok := r.mapping.nodes[string(value)]; ok {
			value = ascii.Bytes(alias)
		}
	}
	if isHex {
		if n, ok := record.ParseHex(value); ok {
			return v.NodeID(n), nil
		}
	}

	if n, isMinusOne, ok := record.ParseNumber(value); isMinusOne {
		return 0, nil
	} else if ok {
		return v.NodeID(n), nil
	}
	if n, ok := parseNumberedNode(value); ok && (len(r.named) == 0 || !r.named[model.HashName(ascii.String(value))]) {
		return v.NodeID(n), nil
	}

	// A shorter word, such as "a", may be a name. The rest of the log decides that.
	const shortestRandomID = 14
	if n, ok := record.ParseHex(value); ok && len(value) >= shortestRandomID {
		return model.NodeID(n), nil
	}
	return model.HashName(ascii.String(value)), value
}

// parseNumberedNode reads n2 or node-2, but not east-2, which may have a peer west-2.
func parseNumberedNode(value []byte) (uint64, bool) {
	var room [16]byte
	noun := bytes.TrimRight(value, ascii.Digits)
	if len(noun) > len(room) || v.Words[string(v.AppendSpelling(room[:0], noun))]&v.Node == 0 || ascii.HasSuffix(noun, ":") {
		return 0, false
	}
	return ascii.ParseUint(value[len(noun):])
}

// AddNames notes the names of an event line. That format keeps each name whole, so the statements beside it must do the same.
func (x *Exact) AddNames(names []string) {
	for _, name := range names {
		if _, isNumbered := parseNumberedNode(ascii.Bytes(name)); !isNumbered {
			continue
		}

		if x.Named == nil {
			x.Named = map[model.NodeID]bool{}
		}
		x.Named[model.HashName(name)] = true
	}
}

// formOf returns the punctuation of a name, which the names of one cluster share. That of a number, which is nil, is empty.
func formOf(name []byte) string {
	if len(name) == 0 {
		return ""
	}
	return "#" + string(slices.DeleteFunc(slices.Clone(name), ascii.IsAlnum))
}

// A nodeUse is the part that a node plays in a line.
type nodeUse uint8

const (
	asWriter  nodeUse = iota
	asEnd             // of a message, so it may be a new member
	asMention         // in any other line, which makes no name a member
)

// parseNode returns the node with a name, or 0. A hashed name is noted in e.
func (p *Reader) parseNode(value []byte, use nodeUse, e *model.Event) model.NodeID {
	r := p.reading
	id, name := r.spell(value, use == asWriter && r.isSelfHex || use != asWriter && r.areEndsHex)

	joined := r.aliases
	if use == asWriter {
		joined = r.writers
	}
	if len(joined) > 0 {
		if node, ok := joined[id]; ok {
			id, name = node, ascii.Bytes(r.names[node])
		}
	}

	switch {
	case id == model.NodeZero && !r.CountsFromZero:
		return 0
	case use != asWriter && len(r.forms) > 0 && !r.nodes[id] && !r.forms[formOf(name)]:
		return 0
	case len(name) == 0:
	case use == asMention && len(r.nodes) > 0 && !r.nodes[id]:
		return 0
	default:
		p.noteName(name, e)
	}
	return id
}

// noteName adds a name to those of an event. Events with the same names share one list.
func (p *Reader) noteName(name []byte, e *model.Event) {
	var before []string
	if e.Trace.Names != nil {
		before = *e.Trace.Names
	}
	if slices.Contains(before, ascii.String(name)) {
		return
	}

	p.scratch = p.scratch[:0]
	for _, s := range before {
		p.scratch = append(append(p.scratch, s...), ' ')
	}
	p.scratch = append(p.scratch, name...)

	e.Trace.Names = p.nameLists[string(p.scratch)]
	if e.Trace.Names == nil {
		if p.nameLists == nil || len(p.nameLists) > record.MaxCached {
			p.nameLists = map[string]*[]string{}
		}
		e.Trace.Names = new(append(slices.Clone(before), string(name)))
		p.nameLists[string(p.scratch)] = e.Trace.Names
	}
}
