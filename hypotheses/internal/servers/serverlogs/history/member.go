package history

import (
	"slices"
	"sort"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// deriveSpans builds the member's spans from its facts if its log has no timestamps.
func (m *Member) deriveSpans(facts []*Fact) {
	if len(m.Spans) > 0 {
		return
	}
	for _, f := range facts {
		m.Spans = append(m.Spans, timeline.Span{From: f.At, To: max(f.End, f.At), FromPos: f.Pos, ToPos: f.LastPos})
	}
}

// FirstLineAt returns when the member's log begins, or Forever if it has none.
func (m *Member) FirstLineAt() model.Stamp {
	if len(m.Spans) == 0 {
		return Forever
	}
	return m.Spans[0].From
}

// LastLineAt returns when the member's log ends, or 0 if it has none.
func (m *Member) LastLineAt() model.Stamp {
	if len(m.Spans) == 0 {
		return 0
	}
	return m.Spans[len(m.Spans)-1].To
}

// NextLineAt returns when the member next logs after at, or false if it never does.
func (m *Member) NextLineAt(at model.Stamp) (model.Stamp, bool) {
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

// A Member is a node as seen in server logs. It has several aliases, and either has a log or only appears in the logs of
// others.
type Member struct {
	Index   int      // its position in Evidence.Members, and in all lists by member
	Aliases []string // ids, names, addresses; sorted
	Logs    []*timeline.Speaker
	Lines   []*timeline.Sighting // its own lines, in log order
	Spans   []timeline.Span      // the periods in which it was logging
	Name    string

	IsWitness bool // a client or a host, which provides evidence but has no vote; see witness.go

	// IsUnattributed marks a log that one of the other members wrote; see unattributed.go. Its lines are evidence, but it is no
	// further member, and its end does not show that a process fell silent.
	IsUnattributed bool
}

// HasLog reports whether the member's own log is among the inputs.
func (m *Member) HasLog() bool { return len(m.Lines) > 0 }

// IsExtraLog reports whether m only provides lines, and must not be counted or listed as a member.
func (m *Member) IsExtraLog() bool { return m.IsWitness || m.IsUnattributed }

// ChooseName returns the member's display name. It prefers a name to an ID and an ID to an address, and falls back to the
// name of its log.
func (m *Member) ChooseName() string {
	best := ""
	kind := WildcardAlias
	for _, w := range m.listCurrentAliases() {
		s := KindOf(w)
		switch s { // for display, names rank above IDs
		case NameAlias:
			s = IDAlias
		case IDAlias:
			s = NameAlias
		}
		isPlainer := s == kind && isPlainName(w) && !isPlainName(best)
		if best == "" || s < kind || isPlainer {
			best, kind = w, s
		}
	}

	if best == "" && len(m.Logs) > 0 {
		names := logNames(m.Logs[0])
		best = names[0]
		if best == "-" {
			best = "stdin"
		}
	}
	return best
}

// listCurrentAliases returns the member's aliases, without those that a later run has replaced in the same kind of line.
func (m *Member) listCurrentAliases() []string {
	type field struct {
		sign model.Sign
		kind AliasKind
		at   int
	}

	last, usedInRun, isFormer, run := map[field]string{}, map[string]int{}, map[string]bool{}, 0
	for _, s := range m.Lines {
		if s.Symptom == nil {
			continue
		}
		if s.Symptom.Sign == model.StartedUp {
			run++
		}
		for i, w := range s.Symptom.Self {
			k := field{s.Symptom.Sign, KindOf(w), i}
			if old := last[k]; usedInRun[old] < run && m.HasAlias(w) {
				isFormer[old] = true
			}
			last[k], usedInRun[w], isFormer[w] = w, run, false
		}
	}
	return generic.Filter(m.Aliases, func(w string) bool { return !isFormer[w] })
}

// preferLogNames renames a member known only by a UUID after its log, if that has a plain, unused name like node2. It is
// only for programs that embed a library, since a server's commands need the ID.
func preferLogNames(members []*Member) {
	for _, m := range members {
		if !isUUID(m.Name) || len(m.Logs) == 0 {
			continue
		}
		name := logNames(m.Logs[0])[0]
		if isPlainName(name) && !slices.ContainsFunc(members, func(o *Member) bool { return o.Name == name || o.HasAlias(name) }) {
			m.Name = name
		}
	}
}

// isPlainName reports whether an alias looks chosen by a person: letters, then a number.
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
			return m.Name + " (" + w + ")"
		}
	}
	return m.Name
}
