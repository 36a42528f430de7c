package rules

import (
	"bytes"
)

// readRaServers takes the group from the logging ra server, and the peer node from any other.
func readRaServers(l *line) bool {
	for _, c := range l.captures {
		switch c.Name {
		case "server":
			if bytes.Contains(c.Value, []byte("] <")) {
				return false // the capture includes the level and the process from the log header
			}
			if l.ev.Group == "" {
				l.ev.Group = l.p.Names.String(raGroup(c.Value))
			}
		case "other":
			l.fill("peer", raOther(c.Value))
		}
	}

	if _, rest, ok := bytes.Cut(l.Msg, []byte("Forcing cluster change. New cluster #{")); ok { // it has a single member
		if server, _, ok := bytes.Cut(rest, []byte(" =>")); ok {
			l.member(false, raOther(server))
		}
	}
	return true
}

// raGroup returns the group of an ra server. For a queue, that is its name, prefixed with the virtual host unless that is
// "/".
//
//	queue 'q1' in vhost '/'
func raGroup(s []byte) []byte {
	rest, ok := bytes.CutPrefix(s, []byte("queue '"))
	if !ok {
		if node := raOther(s); len(node) < len(s) { // {name,node}
			name, _, _ := bytes.Cut(bytes.Trim(s, "{}"), []byte(","))
			return bytes.Trim(name, "'")
		}
		return s
	}

	name, vhost, ok := bytes.Cut(rest, []byte("' in vhost '"))
	if !ok {
		return s
	}

	vhost = bytes.TrimSuffix(vhost, []byte("'"))
	if string(vhost) == "/" {
		return name
	}
	return append(append(bytes.Clone(vhost), '/'), name...)
}

// raOther is the node in {'%2F_q1',rabbit@host2} and 'rabbit@host2'.
func raOther(s []byte) []byte {
	s = bytes.TrimSpace(s)
	if len(s) > 0 && s[0] == '{' {
		if i := bytes.LastIndexByte(s, ','); i > 0 {
			s = s[i+1:]
		}
	}
	return bytes.Trim(s, "{}' ")
}

// readMnesiaPartition reads the node on the other side of a network partition: {inconsistent_database,
// running_partitioned_network, 'rabbit@host2'}.
func readMnesiaPartition(l *line) bool {
	text := l.get("text")
	if !bytes.Contains(text, []byte("partitioned")) {
		return false
	}
	l.fill("peer", raOther(text))
	return true
}
