package history

import (
	"net"
	"slices"
	"strings"
)

// AliasSets joins the aliases of one node. It is a union-find structure with the aliases of each
// set at its root.
type AliasSets struct {
	Parent  map[string]string
	aliases map[string][]string
}

// NewAliasSets returns empty sets.
func NewAliasSets() *AliasSets {
	return &AliasSets{Parent: map[string]string{}, aliases: map[string][]string{}}
}

// Find returns the root of the set of s, which it adds if it is new.
func (w *AliasSets) Find(s string) string {
	p, ok := w.Parent[s]
	if !ok {
		w.Parent[s], w.aliases[s] = s, []string{s}
		return s
	}
	if p == s {
		return s
	}

	root := w.Find(p)
	w.Parent[s] = root
	return root
}

// Join unites the sets of a and b.
func (w *AliasSets) Join(a, b string) {
	a, b = w.Find(a), w.Find(b)
	if a == b {
		return
	}
	if len(w.aliases[a]) > len(w.aliases[b]) {
		a, b = b, a
	}
	w.Parent[a], w.aliases[b] = b, append(w.aliases[b], w.aliases[a]...)
	delete(w.aliases, a)
}

// AliasesOf returns all aliases of the node that has the alias s.
func (w *AliasSets) AliasesOf(s string) []string { return w.aliases[w.Find(s)] }

// An AliasKind classifies an alias. Lower values identify a node more reliably.
type AliasKind uint8

const (
	IDAlias AliasKind = iota
	NameAlias
	AddressAlias
	WildcardAlias // a listen address that is the same on every host, such as 0.0.0.0:2380
)

// KindOf classifies an alias by its form.
func KindOf(w string) AliasKind {
	if host, port, err := net.SplitHostPort(w); err == nil && port != "" && strings.Trim(port, "0123456789") == "" {
		if host == "" || net.ParseIP(host).IsUnspecified() {
			return WildcardAlias
		}
		return AddressAlias
	}

	if net.ParseIP(w) != nil {
		return AddressAlias
	}
	if len(w) >= 6 && strings.Trim(w, "0123456789abcdef") == "" || strings.Trim(w, "0123456789") == "" {
		return IDAlias
	}
	if isUUID(w) || isHash(w) {
		return IDAlias
	}
	return NameAlias
}

func isUUID(w string) bool { return len(w) == 36 && strings.Count(w, "-") == 4 }

// isHash reports whether an alias looks like a NATS node hash, eight random mixed-case letters and digits: aB3dE5gH.
func isHash(w string) bool {
	if len(w) != 8 {
		return false
	}

	upper, other := false, false
	for i := range len(w) {
		switch c := w[i]; {
		case c >= 'A' && c <= 'Z':
			upper = upper || i > 0
		case c >= 'a' && c <= 'z', c >= '0' && c <= '9':
			other = true
		default:
			return false
		}
	}
	return upper && other
}

// lacksNameAndID reports whether none of the aliases is a name or an id.
func lacksNameAndID(words []string) bool {
	return !slices.ContainsFunc(words, func(w string) bool { return w[0] != 0 && KindOf(w) < AddressAlias })
}

// hasAliasOfKind reports whether one of the aliases is of that kind.
func hasAliasOfKind(words []string, kind AliasKind) bool {
	return slices.ContainsFunc(words, func(w string) bool { return w[0] != 0 && KindOf(w) == kind })
}
