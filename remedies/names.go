package remedies

import (
	"net"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/shell"
)

// Names are what this incident's logs put in the place of placeholders. In
// commands, a placeholder for which there is no single word stays:
//
//	NODE       the node that the cause concerns
//	NODE_ID    its id in the system's own form: etcd's hexadecimal one, a UUID
//	NODE_ADDR  its address, with the port; PEER_HOST and PEER_PORT are its parts
//	HEALTHY    the node that leads when the logs end, if it is not the one concerned
//
// Prose names all nodes that the cause concerns; MISSING are those in a loss of
// the quorum.
type names struct {
	words map[string]string // for commands
	prose *strings.Replacer
}

var (
	hexID   = regexp.MustCompile(`^[0-9a-f]{12,16}$`)
	uuidID  = regexp.MustCompile(`^[0-9a-f]{8}-([0-9a-f]{4}-){3}[0-9a-f]{12}$`)
	address = regexp.MustCompile(`^(\[[0-9a-fA-F:]+\]|[0-9A-Za-z.-]+):[0-9]{2,5}$`)
	// placeholder is a word in capitals that may be filled in.
	placeholder = regexp.MustCompile(`\b(NODE_ID|NODE_ADDR|NODE|HEALTHY|PEER_HOST|PEER_PORT)\b`)
)

// known finds the names for a cause.
func known(g *raftdiag.Group, nodes []string) names {
	n := names{words: map[string]string{}}
	if len(nodes) == 1 {
		n.put("NODE", nodes[0])
		for _, s := range g.Nodes {
			if s.Node != nodes[0] {
				continue
			}
			for _, word := range append([]string{s.Node}, s.Also...) {
				switch {
				case hexID.MatchString(word) || uuidID.MatchString(word):
					n.put("NODE_ID", word)
				case address.MatchString(word):
					n.put("NODE_ADDR", word)
					host, port, _ := net.SplitHostPort(word)
					n.put("PEER_HOST", host)
					n.put("PEER_PORT", port)
				}
			}
		}
	}
	for _, s := range g.Nodes {
		if s.Role == "Leader" && s.Logged && !slices.Contains(nodes, s.Node) {
			n.put("HEALTHY", s.Node)
		}
	}
	one, missing, healthy := "the node", "the missing members", "a healthy member"
	switch {
	case len(nodes) > 5:
		one = list(nodes[:4]) + " and others"
		missing = one
	case len(nodes) == 1 && strings.Trim(nodes[0], "0123456789") == "":
		one = "node " + nodes[0]
		missing = one
	case len(nodes) > 0:
		one = list(nodes)
		missing = one
	}
	if h := n.words["HEALTHY"]; h != "" {
		healthy = h
	}
	n.prose = strings.NewReplacer("NODE", one, "MISSING", missing, "HEALTHY", healthy)
	return n
}

// list words a set of nodes: "a", "a and b", "a, b and c".
func list(nodes []string) string {
	if n := len(nodes) - 1; n > 0 {
		return strings.Join(nodes[:n], ", ") + " and " + nodes[n]
	}
	return nodes[0]
}

// put takes a name, unless there is one. A name that needs quotes, or looks like a flag
// or a path, is left out: logs can hold anything, and a placeholder may stand within quotes.
func (n names) put(key, word string) {
	if _, ok := n.words[key]; !ok && len(word) <= 128 && shell.IsPlain(word) && !strings.Contains(word, "/") && !strings.ContainsAny(word[:1], "-.") {
		n.words[key] = word
	}
}

// command fills a command in.
func (n names) command(s string) string {
	return placeholder.ReplaceAllStringFunc(s, func(key string) string {
		if word, ok := n.words[key]; ok {
			return word
		}
		return key
	})
}

// fill puts the names into a remedy.
func (n names) fill(r raftdiag.Remedy) raftdiag.Remedy {
	for _, s := range []*string{&r.Title, &r.Destroys, &r.NotWhen, &r.Keep} {
		*s = n.prose.Replace(*s)
	}
	for i := range r.Steps {
		s := &r.Steps[i]
		s.Run, s.Does, s.Destroys = n.command(s.Run), n.prose.Replace(s.Does), n.prose.Replace(s.Destroys)
	}
	return r
}
