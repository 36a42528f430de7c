package rules

import (
	"bytes"
	"strings"
)

// splitSofaNodes splits group/address.
func splitSofaNodes(l *line) bool {
	s := l.ev.Symptom
	for i, w := range s.Peer {
		s.Peer[i] = strings.TrimRight(w, ".,>")
	}

	l.readAddressList(l.get("conf"))
	for i, w := range s.Self {
		w = strings.TrimRight(w, ">")
		slash := strings.LastIndexByte(w, '/')
		colon := strings.LastIndexByte(w, ':')
		switch {
		case slash >= 0:
			if l.ev.Group == "" {
				l.ev.Group = w[:slash]
			}
			s.Self[i] = w[slash+1:]
		case colon >= 0 && strings.Count(w, ":") == 2: // group:ip:port
			at := strings.IndexByte(w, ':')
			if l.ev.Group == "" {
				l.ev.Group = w[:at]
			}
			s.Self[i] = w[at+1:]
		}
	}
	return true
}

// trimGroupStop strips a trailing full stop from the group name.
func trimGroupStop(l *line) bool {
	l.ev.Group = l.p.Names.String(bytes.TrimRight([]byte(l.ev.Group), "."))
	return true
}
