package screen

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strconv"

	"github.com/raftdiag/raftdiag/model"
)

// HexIDs returns the hexadecimal form of a group's long node IDs, if it is a trace of etcd's raft. etcd and Swarm draw their IDs
// at random, and both their logs and the library's print them in that form. g may be nil.
func HexIDs(g *model.Group) model.NodeNames {
	if g == nil || g.Replay == nil || g.Replay.Contract != string(model.EtcdRaft) {
		return nil
	}

	nodes := slices.Clone(g.Voters)
	for _, n := range g.Nodes {
		nodes = append(nodes, n.Node)
	}

	names := model.NodeNames{}
	for _, node := range nodes {
		// A small ID was chosen by hand, and could also be an index or a count in the same sentence.
		if id, err := strconv.ParseUint(node, 10, 64); err == nil && id > math.MaxUint32 {
			names[node] = strconv.FormatUint(id, 16)
		}
	}
	return names
}

// WithHexIDs returns a copy of names with the [HexIDs] of all groups of r. Both may be nil.
func WithHexIDs(names model.NodeNames, r *model.Report) model.NodeNames {
	all := model.NodeNames{}
	for i := range deref(r).Groups {
		maps.Copy(all, HexIDs(&r.Groups[i]))
	}
	maps.Copy(all, names)
	return all
}

func (s *Screen) useHexIDs(names model.NodeNames) {
	if len(names) == 0 {
		return
	}
	for _, text := range s.sentences() {
		*text = names.Replace(*text)
	}

	s.Details = append(s.Details, Note{Kind: InputNote, Text: "Node IDs are shown in hexadecimal. The trace and JSON have them in decimal."})
}

// sentences returns the texts that may name a node.
func (s *Screen) sentences() []*string {
	texts := []*string{&s.Headline, &s.shortTest}
	for i := range s.Lines {
		texts = append(texts, &s.Lines[i])
	}
	for i := range s.Hypotheses {
		texts = append(texts, &s.Hypotheses[i].Counts)
	}
	for i := range s.Evidence {
		texts = append(texts, &s.Evidence[i].Text, &s.Evidence[i].Note)
	}
	for i := range s.Notes {
		texts = append(texts, &s.Notes[i].Text)
		if x := s.Notes[i].Line; x != nil {
			texts = append(texts, &x.Text, &x.Note)
		}
	}

	for _, row := range deref(cmp.Or(s.Members, s.AllMembers)).Rows {
		texts = append(texts, &row.Cells[0])
	}
	if s.Next != nil {
		texts = append(texts, &s.Next.Title)
	}
	for i := range s.Pointers {
		texts = append(texts, &s.Pointers[i].Text)
	}
	return texts
}
