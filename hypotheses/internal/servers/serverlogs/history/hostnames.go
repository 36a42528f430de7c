package history

import (
	"maps"
	"net"
	"slices"
	"strings"
)

// joinByHostName matches an anonymous log, such as db3.log, to the node that its peers call db3.example.org or db3.example.org:8201.
// That node would otherwise be two members, of which one runs and one has no log.
func (r *resolver) joinByHostName() {
	byLabel := map[string]map[string]bool{}
	for _, log := range r.logs {
		for k := range log.Seen {
			y := log.Seen[k].Symptom
			if y == nil || len(y.Peer) == 0 {
				continue
			}

			if label, _, ok := strings.Cut(y.Peer[0], "."); ok && KindOf(label) == NameAlias {
				if byLabel[label] == nil {
					byLabel[label] = map[string]bool{}
				}
				byLabel[label][y.Peer[0]] = true
			}
		}
	}

	for i, log := range r.logs {
		aliases := slices.Sorted(maps.Keys(byLabel[logNames(log)[0]]))
		hasLog := slices.ContainsFunc(aliases, func(w string) bool {
			_, isKnown := r.Parent[w]
			return isKnown && r.owner[r.Find(w)] != 0
		})
		if r.isAnonymous(i) && !hasLog && areOfOneProcess(aliases) {
			for _, w := range aliases {
				r.tryJoin(logAlias(i), w)
			}
		}
	}
}

// areOfOneProcess reports whether some names have one host, and at most one port.
func areOfOneProcess(names []string) bool {
	hosts, ports := map[string]bool{}, map[string]bool{}
	for _, name := range names {
		if host, port, err := net.SplitHostPort(name); err == nil {
			name, ports[port] = host, true
		}
		hosts[name] = true
	}
	return len(hosts) == 1 && len(ports) <= 1
}
