package parser

import (
	"cmp"
	"path"
	"strings"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// A node that dies while it loads its state logs nothing but the crash. Only the name of its file or its prefix identifies it:
// node3.log beside node1.log and node2.log is a node, and client3.log is not.

// findSilentNode returns the node of a crash whose writer has logged no event, or 0.
func (r *resolver) findSilentNode(c *pendingCrash) model.NodeID {
	if c.isBare {
		return r.crashes.nodeOf
	}

	var siblings []namedLog
	for _, n := range r.crashes.nodes {
		siblings = append(siblings, namedLog{writerNumber(n.writer), n.node})
	}
	return r.findNodeAmong(siblings, c.Event.Writer, writerNumber(c.Event.Writer))
}

// A namedLog is the number in the name of a log, and the node that its statements name.
type namedLog struct {
	nameNumber
	node model.NodeID
}

// findNodeAmong returns the node for the name of a log, or 0. If the node has another log too, nothing shows when it crashed.
func (r *resolver) findNodeAmong(siblings []namedLog, name string, number nameNumber) model.NodeID {
	node := model.HashName(name)
	isKnown := r.reading.IsMember(node)
	if !isKnown {
		node = vocabulary.NodeID(number.n)
	}

	for _, s := range siblings {
		if s.node == node {
			return 0
		}
		isNamedAlike := number.ok && s.ok && s.stem == number.stem
		isKnown = isKnown || isNamedAlike && s.node == vocabulary.NodeID(s.n)
	}
	if !isKnown {
		return 0
	}
	return node
}

// findFirstNode returns the writer of the first statement in the held blocks, or 0.
func (f *streamJob) findFirstNode() model.NodeID {
	for _, b := range f.held {
		for i := range b.items {
			if it := &b.items[i]; isDeclared(it) && it.Event.Node != 0 {
				return it.Event.Node
			}
		}
	}
	return 0
}

// chooseCrashLogs decides in which of the streams crashes are read. They have their new reading, and still hold their blocks.
func chooseCrashLogs(jobs []*streamJob) {
	var siblings []namedLog
	for _, f := range jobs {
		siblings = append(siblings, namedLog{f.r.st.sources[0].nameNumber(), f.findFirstNode()})
	}

	for _, f := range jobs {
		r, s := f.r, f.r.st.sources[0]
		isOfProgram := r.reading.UseOf(r.order()).IsOfProgram()
		if !isOfProgram {
			name, _, _ := strings.Cut(path.Base(s.name), ".")
			r.crashes.nodeOf = cmp.Or(r.node, r.findNodeAmong(siblings, cmp.Or(s.label, name), s.nameNumber()))
		}
		r.crashes.isRead = r.reading.IsDeclared() && (isOfProgram || r.crashes.nodeOf != 0)
	}
}
