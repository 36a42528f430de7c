package parser

import (
	"strings"

	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// ovnDatabase returns the OVN database that a file, container or process is named after. Each database is a separate cluster
// on the same machines, and its log lines do not identify it.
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

// setOVNGroup sets the group of an ovsdb-server line to its database, if a name identifies it.
func (r *resolver) setOVNGroup(it *item.Item) {
	if e := &it.Event; it.Envelope == envelope.OVS && e.Group == "" {
		e.Group = ovnDatabase(e.Writer)
		if e.Group == "" {
			e.Group = r.db
		}
	}
}
