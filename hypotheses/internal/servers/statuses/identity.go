package statuses

import (
	"cmp"
	"fmt"
	"net"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// trimScheme strips the URL scheme and the trailing slash from an alias.
func trimScheme(w string) string {
	for _, scheme := range []string{"https://", "http://", "tcp:", "ssl:", "unix://"} {
		w = strings.TrimPrefix(w, scheme)
	}
	return strings.TrimSuffix(w, "/")
}

// hostOf returns the host part of an address or name, or "" for a loopback or wildcard address.
func hostOf(w string) string {
	host, _, err := net.SplitHostPort(w)
	if err != nil {
		host = w
	}
	ip := net.ParseIP(strings.Trim(host, "[]"))
	isLocalIP := ip != nil && (ip.IsLoopback() || ip.IsUnspecified())
	if host == "localhost" || isLocalIP {
		return ""
	}
	return host
}

// unnamedFile prefixes the alias of a node that is identified only by the file with its outputs.
const unnamedFile = "\x00file "

// identifyByCommand attributes the outputs that do not name their member. Within one file, the same curl command always
// queries the same node, and so does a command that a loop repeats.
func identifyByCommand(outputs []*model.Event) map[*model.Event][]string {
	key := make([]string, len(outputs))
	named := map[string]string{}
	for i, e := range outputs {
		y := e.Status
		switch {
		case y.Command == "":
			continue
		case strings.Contains(y.Command, "curl ") && strings.Count(y.Command, "://") == 1:
			key[i] = unnamedFile + e.Pos.Source + "\x00" + y.Command
		case i > 0 && isAnonymousRepeat(outputs[i-1], e):
			if key[i-1] == "" {
				key[i-1] = fmt.Sprintf("%s%s\x00%d", unnamedFile, e.Pos.Source, outputs[i-1].Status.Begin)
			}
			key[i] = key[i-1]
		}

		if key[i] != "" && len(y.Self) > 0 && named[key[i]] == "" {
			named[key[i]] = y.Self[0]
		}
	}

	out := map[*model.Event][]string{}
	for i, e := range outputs {
		if key[i] != "" && len(e.Status.Self) == 0 {
			out[e] = []string{cmp.Or(named[key[i]], key[i])}
		}
	}
	return out
}

// isAnonymousRepeat reports whether e comes from a loop's next run of the command of prev, and neither names its member.
func isAnonymousRepeat(prev, e *model.Event) bool {
	a, b := prev.Status, e.Status
	isRerun := prev.Pos.Source == e.Pos.Source && a.Command == b.Command && a.Begin != b.Begin
	areAnonymous := len(a.Self) == 0 && len(b.Self) == 0
	return isRerun && areAnonymous && !b.Typed
}

// fileName returns the name of a file without its directory and extensions.
func fileName(path string) string {
	path = path[strings.LastIndexAny(path, "/\\")+1:]
	name, _, _ := strings.Cut(path, ".")
	return name
}

// inDecimal converts a hexadecimal member ID to decimal, as logs may print it. It returns "" if w is no such ID.
func inDecimal(w string) string {
	var n uint64
	if len(w) < 8 || len(w) > 16 {
		return ""
	}
	if _, err := fmt.Sscanf(w, "%x", &n); err != nil || fmt.Sprintf("%x", n) != w {
		return ""
	}
	return fmt.Sprint(n)
}

// self returns the aliases of the node that produced e.
func (s *outputSet) self(e *model.Event) []string {
	if words := s.inferredSelf[e]; words != nil {
		return words
	}
	words := selfOf(e)
	if len(words) > 0 && len(withoutLocalAddresses(words)) == 0 {
		return []string{unnamedFile + e.Pos.Source + "\x00" + words[0]} // a local address identifies a node only within its file
	}
	return words
}

// withoutLocalAddresses returns the aliases that are not loopback or wildcard addresses.
func withoutLocalAddresses(words []string) []string {
	return slices.DeleteFunc(slices.Clone(words), func(w string) bool { return w != "" && w[0] != 0 && hostOf(trimScheme(w)) == "" })
}

// selfOf returns the aliases that an output gives its own node. An unnamed leader is identified by its term, since a term
// has only one.
func selfOf(e *model.Event) []string {
	switch {
	case len(e.Status.Self) > 0:
		return e.Status.Self
	case e.Writer != "":
		return []string{e.Writer}
	case e.Role == model.Leader && e.Has(model.HasTerm):
		return []string{fmt.Sprintf("%s of term %d", unnamedLeader, e.Term)}
	}
	return []string{fmt.Sprintf("\x00%s:%d", e.Pos.Source, e.Pos.Line)} // a unique alias, since it may be any node
}

// unnamedLeader begins the alias of a leader that no output names.
const unnamedLeader = "\x00leader"

// joinSameHost joins aliases of one host, unless it has several nodes.
func (s *outputSet) joinSameHost(sets *history.AliasSets) {
	hosts := map[string][]string{}
	for w := range sets.Parent {
		if host := hostOf(w); host != "" && w[0] != 0 {
			hosts[host] = append(hosts[host], w)
		}
	}

	for _, host := range generic.SortedKeys(hosts) {
		ids := map[string]bool{}
		for _, w := range hosts[host] {
			for _, o := range sets.AliasesOf(w) {
				if history.KindOf(o) == history.IDAlias {
					ids[o] = true
				}
			}
		}

		if len(ids) > 1 {
			continue
		}

		for _, w := range hosts[host][1:] {
			sets.Join(hosts[host][0], w)
		}
	}
}

// findMember returns the member that has one of the aliases, or nil.
func (s *outputSet) findMember(words []string) *history.Member {
	for _, w := range words {
		if m := s.byAlias[trimScheme(w)]; m != nil {
			return m
		}
	}
	return nil
}

// identifySilent matches addresses that never respond to the voter IDs that have no output, if there are equally many. The
// leader lists IDs, while failed commands show only addresses. With more than one of each, the pairing is arbitrary.
func (s *outputSet) identifySilent() {
	seen, silent := map[*history.Member]bool{}, []*history.Member{}
	for _, l := range s.snapshots {
		if l.by == nil || seen[l.by] {
			continue
		}
		seen[l.by] = true
		if len(s.snapshotsOf(l.by)) == 0 && !slices.Contains(s.voters, l.by) {
			silent = append(silent, l.by)
		}
	}

	unheard := generic.Filter(s.voters, func(m *history.Member) bool { return !seen[m] })
	if len(silent) == 0 || len(silent) != len(unheard) {
		return
	}

	for i, m := range unheard {
		m.Aliases = append(m.Aliases, silent[i].Aliases...)
		m.Name = silent[i].Name
		for _, l := range s.snapshots {
			if l.by == silent[i] {
				l.by = m
			}
		}
		s.paired[m] = len(unheard) > 1
	}
	s.members = slices.DeleteFunc(s.members, func(m *history.Member) bool { return slices.Contains(silent, m) })
}
