package parser

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// Node returns the node for the events of a source, writer and group that carry none, or 0 if it is unknown. The evidence,
// in order of precedence: a label (2=app.log); the sender of its messages (from=, or leader= while it leads); lines of the
// same writer that name their node; the prefix; the file name; the sender in the writer's other groups; the common receiver
// of all incoming messages. Sent messages outrank file names, which only show how a log was collected.
func (r *Result) Node(source, writer, group string) model.NodeID {
	s := r.sources[source]
	if s == nil {
		return 0
	}
	n, _ := r.node(s, writer, group)
	return n
}

// node is Node, and also returns which evidence decided.
func (r *Result) node(s *source, writerName, group string) (model.NodeID, string) {
	n, how := r.nodeByEvidence(s, writerName, group)
	if n == 0 && how == "" {
		if res := r.streams[s]; res != nil && res.writers[writerName] != nil {
			n = res.writers[writerName].list[0].assignedNode
			if n != 0 {
				how = "guest"
			}
		}
	}
	return n, how
}

// nodeByEvidence is node without the numbers that unnamed logs were given.
func (r *Result) nodeByEvidence(s *source, writerName, group string) (model.NodeID, string) {
	res := r.streams[s]
	if res == nil {
		return 0, ""
	}
	if res.node != 0 {
		return res.node, "label"
	}

	all := res.writers[writerName]
	if all == nil {
		return r.nodeByName(s, writerName)
	}
	if all.isBystander {
		return 0, "bystander"
	}
	if all.merged {
		return 0, "merged"
	}
	if selves := all.nodes(); len(selves) > 1 {
		return 0, "parts"
	}

	w := all.firstSender()
	id := w.idents[group]
	if id != nil && id.self != 0 {
		return id.self, "sends"
	}
	if w.namedNode != 0 {
		return w.namedNode, "line"
	}

	elsewhere := w.self()
	if group == "" && elsewhere != 0 {
		return elsewhere, "sends"
	}
	if n, how := r.nodeByName(s, writerName); n != 0 {
		return n, how
	}
	if elsewhere != 0 {
		return elsewhere, "sends elsewhere"
	}
	if id != nil && id.toAll {
		return id.to, "receives"
	}

	if group == "" {
		var all model.NodeID
		for _, other := range w.idents {
			if !other.toAll || all != 0 && all != other.to {
				return 0, ""
			}
			all = other.to
		}
		return all, "receives"
	}
	return 0, ""
}

// firstSender returns the first part that sends a message, which identifies the writer.
func (p *writerParts) firstSender() *writer {
	w := p.list[0]
	for _, later := range p.list[1:] {
		if w.self() == 0 {
			w = later
		}
	}
	return w
}

// nodes returns the distinct sender IDs of a writer's parts.
func (p *writerParts) nodes() []model.NodeID {
	var out []model.NodeID
	for _, w := range p.list {
		if n := w.self(); n != 0 && !slices.Contains(out, n) {
			out = append(out, n)
		}
	}
	return out
}

// self returns the sender ID that all the writer's groups share, or 0.
func (w *writer) self() model.NodeID {
	if !w.isComplete {
		return w.findSelf()
	}
	return w.sends
}

func (w *writer) findSelf() model.NodeID {
	var all model.NodeID
	for _, id := range w.idents {
		if id.self == 0 {
			continue
		}
		if all != 0 && all != id.self {
			return 0
		}
		all = id.self
	}
	return all
}

// nodeByName derives the node from the prefix, or else from the file name.
func (r *Result) nodeByName(s *source, writer string) (model.NodeID, string) {
	zeros := r.streams[s] != nil && r.streams[s].countsFromZero() // its program counts nodes from 0
	if n := writerNumber(writer); n.ok {
		if zeros {
			return vocabulary.NodeID(n.n), "prefix"
		}
		if n.n != 0 && !r.zeros[n.stem] {
			return model.NodeID(n.n), "prefix"
		}
		return 0, ""
	}

	if s.pipe {
		return 0, ""
	}

	if n := s.nameNumber(); n.ok && zeros {
		return vocabulary.NodeID(n.n), "file name"
	} else if n.ok && n.n != 0 && !r.zeros[n.stem] {
		return model.NodeID(n.n), "file name"
	}
	return 0, ""
}
