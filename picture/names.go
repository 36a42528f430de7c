package picture

import (
	"strconv"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag"
)

// decimalID returns an id that logs print in hexadecimal as events have it.
func decimalID(word string) (string, bool) {
	if len(word) < 12 || len(word) > 16 {
		return "", false
	}
	n, err := strconv.ParseUint(word, 16, 64)
	return strconv.FormatUint(n, 10), err == nil
}

// Names returns what a group calls its nodes, by every word that its logs have for
// them: names, addresses, and ids as events have them.
func Names(g *raftdiag.Group) map[string]string {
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
func parse(s *string) (raftdiag.Stamp, bool) {
	if s == nil {
		return 0, false
	}
	t, err := time.Parse(time.RFC3339Nano, *s)
	return raftdiag.Stamp(t.UnixNano()), err == nil
}

// call is a node's name in a sentence.
func (b *builder) call(i int) string {
	if _, err := strconv.ParseUint(b.names[i], 10, 64); err == nil {
		return "node " + b.names[i]
	}
	return b.names[i]
}

// list joins names as a sentence does.
func list(words []string) string {
	if n := len(words); n > 1 {
		return strings.Join(words[:n-1], ", ") + " and " + words[n-1]
	}
	return strings.Join(words, "")
}

// capital begins a sentence with a capital letter, unless a node's name does.
func (b *builder) capital(head string) string {
	for _, n := range b.names {
		if strings.HasPrefix(head, n) {
			return head
		}
	}
	if head == "" {
		return ""
	}
	return strings.ToUpper(head[:1]) + head[1:]
}
