package history

import (
	"fmt"
	"slices"
	"sort"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// deriveSpans takes the spans from the member's facts, if its log has no stamps.
func (m *Member) deriveSpans(said []*Fact) {
	if len(m.Spans) > 0 {
		return
	}
	for _, f := range said {
		m.Spans = append(m.Spans, timeline.Span{From: f.At, To: max(f.End, f.At), FromPos: f.Pos, ToPos: f.LastPos})
	}
}

// FirstLineAt returns when the member's log begins, or Forever if it has none.
func (m *Member) FirstLineAt() raftdiag.Stamp {
	if len(m.Spans) == 0 {
		return Forever
	}
	return m.Spans[0].From
}

// LastLineAt returns when the member's log ends, or 0 if it has none.
func (m *Member) LastLineAt() raftdiag.Stamp {
	if len(m.Spans) == 0 {
		return 0
	}
	return m.Spans[len(m.Spans)-1].To
}

// NextLineAt is when a member writes its next line after a moment.
func (m *Member) NextLineAt(at raftdiag.Stamp) (raftdiag.Stamp, bool) {
	i := sort.Search(len(m.Spans), func(i int) bool { return m.Spans[i].To > at })
	if i == len(m.Spans) {
		return 0, false
	}
	return max(at, m.Spans[i].From), true
}

// JoinNames lists members for a sentence: "a, b and c".
func JoinNames(list []*Member) string {
	names := make([]string, len(list))
	for i, m := range list {
		names[i] = m.String()
	}
	return phrase.List(names)
}

// A Member is a node as logs without messages show it. It has several aliases, and either has a
// log or only appears in the logs of others.
type Member struct {
	Index   int      // its position in Evidence.Members, and in all lists by member
	Aliases []string // ids, names, addresses; sorted
	Logs    []*timeline.Speaker
	Lines   []*timeline.Sighting // what it says, in the order of its log
	Spans   []timeline.Span      // when its log has lines
	Name    string

	IsWitness bool // it is a client or a host, and only its lines count; see witness.go
}

// HasLog reports whether the member's own log is among the inputs.
func (m *Member) HasLog() bool { return len(m.Lines) > 0 }

// ChooseName returns the alias by which a member is called: a name before an id before an address,
// and the name of its log if no line names it.
func (m *Member) ChooseName() string {
	best := ""
	shape := WildcardAlias
	for _, w := range m.Aliases {
		s := KindOf(w)
		switch s { // a name says most
		case NameAlias:
			s = IDAlias
		case IDAlias:
			s = NameAlias
		}
		if best == "" || s < shape || s == shape && isPlainName(w) && !isPlainName(best) {
			best, shape = w, s
		}
	}
	if best == "" && len(m.Logs) > 0 {
		names := speakerNames(m.Logs[0])
		if best = names[0]; best == "-" {
			best = "stdin"
		}
	}
	return best
}

// preferLogNames calls a member that has only a UUID by the name of its log, if that is one like node2 and no other
// member has it. A server's commands need its id, so this is only for programs on a library.
func preferLogNames(members []*Member) {
	for _, m := range members {
		if !isUUID(m.Name) || len(m.Logs) == 0 {
			continue
		}
		name := speakerNames(m.Logs[0])[0]
		if isPlainName(name) && !slices.ContainsFunc(members, func(o *Member) bool { return o.Name == name || o.HasAlias(name) }) {
			m.Name = name
		}
	}
}

// isPlainName reports whether an alias is a name as people give it: letters, then a number.
func isPlainName(w string) bool {
	letters := strings.TrimRight(w, "0123456789")
	return len(letters) < len(w) && len(letters) > 0 && strings.Trim(letters, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ-_.") == ""
}

// HasAlias reports whether w is an alias of the member.
func (m *Member) HasAlias(w string) bool { _, ok := slices.BinarySearch(m.Aliases, w); return ok }

// String returns the member's name, with its id behind it if that differs.
func (m *Member) String() string {
	for _, w := range m.Aliases {
		if w != m.Name && KindOf(w) == IDAlias {
			return fmt.Sprintf("%s (%s)", m.Name, w)
		}
	}
	return m.Name
}
