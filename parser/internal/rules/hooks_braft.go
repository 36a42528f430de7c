package rules

import "strings"

// splitBraftNodes splits the group from braft's node IDs, and reads the member list.
func splitBraftNodes(l *line) bool {
	y := l.ev.Symptom
	part := func(words []string) {
		for i, w := range words {
			if group, node, ok := strings.Cut(w, ":"); ok && strings.Count(w, ":") == 3 {
				if l.ev.Group == "" {
					l.ev.Group = group
				}
				words[i] = node
			}
		}
	}

	part(y.Self)
	if other := l.get("other"); other != nil {
		l.fill("peer", other)
		part(y.Peer)
	}

	l.readAddressList(l.get("conf"))
	return true
}
