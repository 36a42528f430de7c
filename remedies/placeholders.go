package remedies

import (
	"net"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/answer"
	"github.com/raftdiag/raftdiag/internal/phrase"
	"github.com/raftdiag/raftdiag/internal/shell"
	"github.com/raftdiag/raftdiag/systems"
)

// values are what an incident's logs put in the place of placeholders. In commands, a
// placeholder for which there is no single word stays:
//
//	NODE       the node that the cause concerns
//	NODE_ID    its id in the system's own form: a hexadecimal number or a UUID
//	NODE_ADDR  its address, with the port; PEER_HOST and PEER_PORT are its parts
//	DATA_DIR   its data directory, in the steps of an answer that destroy nothing
//	HEALTHY    the node that leads when the logs end, if it is not the one concerned
//
// Prose names all nodes that the cause concerns; MISSING are those in a loss of
// the quorum.
type values struct {
	words map[string]string // for commands
	prose *strings.Replacer
}

var (
	hexID        = regexp.MustCompile(`^[0-9a-f]{12,16}$`)
	uuidID       = regexp.MustCompile(`^[0-9a-f]{8}-([0-9a-f]{4}-){3}[0-9a-f]{12}$`)
	address      = regexp.MustCompile(`^(\[[0-9a-fA-F:]+\]|[0-9A-Za-z.-]+):[0-9]{2,5}$`)
	absolutePath = regexp.MustCompile(`(?:^|[ "'=])(/[\w./-]+)`)
	// placeholder is a word in capitals that may be filled in.
	placeholder = regexp.MustCompile(`\b(NODE_ID|NODE_ADDR|NODE|HEALTHY|PEER_HOST|PEER_PORT|DATA_DIR)\b`)
)

// findValues finds the values for a cause that concerns these nodes.
func findValues(g *raftdiag.Group, nodes []string) values {
	v := values{words: map[string]string{}}
	isFileName := len(nodes) == 1 && answer.IsNamedByFile(g, nodes[0])
	if len(nodes) == 1 && !isFileName {
		v.add("NODE", nodes[0])
		for _, s := range g.Nodes {
			if s.Node != nodes[0] {
				continue
			}
			for _, word := range append([]string{s.Node}, s.Also...) {
				switch {
				case hexID.MatchString(word) || uuidID.MatchString(word):
					v.add("NODE_ID", word)
				case address.MatchString(word):
					v.add("NODE_ADDR", word)
					host, port, _ := net.SplitHostPort(word)
					v.add("PEER_HOST", host)
					v.add("PEER_PORT", port)
				}
			}
		}
	}
	for _, s := range g.Nodes {
		if s.Role == "Leader" && s.Logged && !slices.Contains(nodes, s.Node) && !answer.IsNamedByFile(g, s.Node) {
			v.add("HEALTHY", s.Node)
		}
	}
	one, missing, healthy := "the node", "the missing members", "a healthy member"
	switch {
	case isFileName:
		one, missing = "this node", "this node"
	case len(nodes) > 5:
		one = phrase.Nodes(append(nodes[:4:4], "others"))
		missing = one
	case len(nodes) > 0:
		one = phrase.Nodes(nodes)
		missing = one
	}
	if h := v.words["HEALTHY"]; h != "" {
		healthy = h
	}
	v.prose = strings.NewReplacer("NODE", one, "MISSING", missing, "HEALTHY", healthy)
	return v
}

// addDataDir takes the data directory from the first line with a path into its folder:
//
//	write /var/lib/etcd/member/wal/0.tmp: no space left on device
func (v values) addDataDir(folder string, lines []raftdiag.Quote) {
	for _, q := range lines {
		for _, path := range absolutePath.FindAllStringSubmatch(q.Text, -1) {
			dir, _, found := strings.Cut(path[1]+"/", "/"+folder+"/")
			if found && folder != "" && dir != "" && len(dir) <= 128 && !strings.Contains(dir, "..") {
				v.words["DATA_DIR"] = dir
				return
			}
		}
	}
}

// add keeps the first value of a placeholder that is safe in a command and is no path.
func (v values) add(key, word string) {
	if _, ok := v.words[key]; !ok && isSafeArgument(word) && !strings.Contains(word, "/") {
		v.words[key] = word
	}
}

// isSafeArgument reports whether a word from a log may replace a placeholder. A word that
// needs quotes may not, since the placeholder can stand within quotes; nor may one that
// looks like a flag or a relative path.
func isSafeArgument(word string) bool {
	return len(word) <= 128 && shell.IsPlain(word) && word[0] != '-' && word[0] != '.'
}

// fillGroup puts the name of a Raft group into a command, as far as the probe says how.
func fillGroup(command string, how *systems.GroupName, group string) string {
	if how == nil {
		return command
	}
	match := how.Match.FindStringSubmatchIndex(group)
	if match == nil {
		return command
	}
	var pairs []string
	for _, p := range how.Fill {
		if word := string(how.Match.ExpandString(nil, p.Value, group, match)); isSafeArgument(word) {
			pairs = append(pairs, p.Key, word)
		}
	}
	return strings.NewReplacer(pairs...).Replace(command)
}

// fillCommand puts the values into a command.
func (v values) fillCommand(s string) string {
	return placeholder.ReplaceAllStringFunc(s, func(key string) string {
		if word, ok := v.words[key]; ok {
			return word
		}
		return key
	})
}

// fillRemedy puts the values into a remedy.
func (v values) fillRemedy(r raftdiag.Remedy) raftdiag.Remedy {
	for _, s := range []*string{&r.Title, &r.Destroys, &r.NotWhen, &r.Keep} {
		*s = v.prose.Replace(*s)
		if dir, ok := v.words["DATA_DIR"]; ok {
			*s = strings.ReplaceAll(*s, "DATA_DIR", dir)
		}
	}
	for i := range r.Steps {
		s := &r.Steps[i]
		s.Run, s.Does, s.Destroys = v.fillCommand(s.Run), v.prose.Replace(s.Does), v.prose.Replace(s.Destroys)
	}
	return r
}
