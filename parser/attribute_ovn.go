package parser

import (
	"strings"

	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// ovnDatabase is the database of OVN that a file, a container or a process is named
// after. Each is a cluster of its own, on the same machines: its lines never say which.
func ovnDatabase(name string) string {
	for word := range strings.FieldsFuncSeq(strings.ToLower(name), func(r rune) bool { return r < 'a' || r > 'z' }) {
		switch word {
		case "nb", "nbdb", "ovnnb", "northbound":
			return "OVN_Northbound"
		case "sb", "sbdb", "ovnsb", "southbound":
			return "OVN_Southbound"
		}
	}
	return ""
}

// setOVNGroup gives a line of ovsdb-server the group of its database, as far as names tell.
func (r *resolver) setOVNGroup(it *item.Item) {
	if e := &it.Event; it.Envelope == envelope.OVS && e.Group == "" {
		if e.Group = ovnDatabase(e.Writer); e.Group == "" {
			e.Group = r.db
		}
	}
}
