package picture

import (
	"strconv"
	"time"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/screen"
)

// decimalID converts a hexadecimal ID from a log to the decimal form that events use.
func decimalID(word string) (string, bool) {
	if len(word) < 12 || len(word) > 16 {
		return "", false
	}
	n, err := strconv.ParseUint(word, 16, 64)
	return strconv.FormatUint(n, 10), err == nil
}

// Names maps every alias of a group's nodes (names, addresses and decimal IDs) to the node's name in the report.
func Names(g *model.Group) map[string]string {
	names := map[string]string{}
	for _, n := range g.Nodes {
		for _, w := range append([]string{n.Node}, n.Also...) {
			names[w] = n.Node
			if id, ok := decimalID(w); ok {
				names[id] = n.Node
			}
		}
	}
	return names
}

func number(n uint64) string { return strconv.FormatUint(n, 10) }

// parse reads a time of the report.
func parse(s *string) (model.Stamp, bool) {
	if s == nil {
		return 0, false
	}
	t, err := time.Parse(time.RFC3339Nano, *s)
	return model.Stamp(t.UnixNano()), err == nil
}

// nodeName returns a node's name for use in a sentence.
func (b *builder) nodeName(i int) string {
	if _, err := strconv.ParseUint(b.names[i], 10, 64); err == nil {
		return "node " + screen.HexIDs(b.Group).Replace(b.names[i])
	}
	return b.names[i]
}
