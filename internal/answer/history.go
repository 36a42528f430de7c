package answer

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/phrase"
)

// eventNouns name one and several events of the kinds that are no causes.
var eventNouns = map[string][2]string{
	raftdiag.KindIncident:      {"incident without a known cause", "incidents without a known cause"},
	raftdiag.KindOutage:        {"interruption of writes", "interruptions of writes"},
	raftdiag.KindLeaderChange:  {"change of leader", "changes of leader"},
	raftdiag.KindHandover:      {"planned change of leader", "planned changes of leader"},
	raftdiag.KindStop:          {"orderly stop", "orderly stops"},
	raftdiag.KindMemberAdded:   {"member added", "members added"},
	raftdiag.KindMemberRetired: {"member removed", "members removed"},
}

// NameHistoryRow returns what a row counts, as the head of a line in a table.
func NameHistoryRow(row *raftdiag.HistoryRow) string {
	switch {
	case row.Says != "" && row.Certainty != raftdiag.Proven:
		return row.Kind + " (likely)"
	case row.Says != "":
		return row.Kind
	}
	return NameEvents(row.Kind, 2)
}

// NameEvents returns the noun for n events of a kind.
func NameEvents(kind string, n int) string {
	nouns, ok := eventNouns[kind]
	if !ok {
		nouns = [2]string{kind, kind + "s"}
	}
	return phrase.Plural(n, nouns[0], nouns[1])
}

// describeEarlier words each kind of trouble that began before the incident of an answer, the newest first.
func (s *Source) describeEarlier(a *raftdiag.Answer, g *raftdiag.Group) (texts []string) {
	now := phrase.ParseTime(a.Since)
	if e := FindIncident(a, g); e != nil && e.Start != nil && (now.IsZero() || phrase.ParseTime(e.Start).Before(now)) {
		now = phrase.ParseTime(e.Start)
	}
	for i := range g.History {
		row := &g.History[i]
		isAtEnd := row.First != nil && !phrase.ParseTime(row.First).Before(s.to)
		if !row.IsRoutine && !isAtEnd && (a.State == raftdiag.Fine || row.First != nil && phrase.ParseTime(row.First).Before(now)) {
			texts = append(texts, s.describeHistoryRow(row))
		}
	}
	return texts
}

// FindIncident returns the episode that an answer is about, or nil. For a stored answer that
// names none, it is the last one with a beginning.
func FindIncident(a *raftdiag.Answer, g *raftdiag.Group) *raftdiag.Episode {
	if i := a.Episode; i != nil && *i >= 0 && *i < len(g.Episodes) {
		return &g.Episodes[*i]
	}
	for i := range slices.Backward(g.Episodes) {
		if e := &g.Episodes[i]; a.State != raftdiag.Fine && (i == 0 || hasBeginning(e)) {
			return e
		}
	}
	return nil
}

// describeHistoryRow words a row, as in "431 changes of leader in 51 days, 12 on the last day, the last at …".
func (s *Source) describeHistoryRow(row *raftdiag.HistoryRow) string {
	text := phrase.Count(row.Count) + " " + NameEvents(row.Kind, row.Count)
	if row.Says != "" {
		text = strings.TrimSuffix(row.Says, ".")
		if row.Certainty != raftdiag.Proven {
			text = "It is likely that " + Uncapitalize(text, nil)
		}
		if row.Count > 1 {
			text += ", " + phrase.Times(row.Count)
		}
	}
	first, last := phrase.ParseTime(row.First), phrase.ParseTime(row.Last)
	switch n := len(row.Days); {
	case last.IsZero():
	case row.Count == 1:
		text += ", at " + s.moment(last)
	case n > 1 && row.Days[n-1].Day == s.to.UTC().Format(time.DateOnly):
		text += fmt.Sprintf(" in %s, %s on the last day, the last at %s", phrase.Duration(last.Sub(first)), phrase.Count(row.Days[n-1].Count), last.UTC().Format(time.TimeOnly))
	default:
		text += fmt.Sprintf(" in %s, the last at %s", phrase.Duration(last.Sub(first)), s.moment(last))
	}
	if row.Count > 1 && len(row.Nodes) > 1 && row.Nodes[0].Count > row.Nodes[len(row.Nodes)-1].Count {
		lead := ". By node: "
		if row.Kind == raftdiag.KindLeaderChange {
			lead = ". By old leader: "
		}
		text += lead + CountByNode(row, 3)
	}
	return text + "."
}

// CountByNode lists up to most nodes of a row with their counts.
func CountByNode(row *raftdiag.HistoryRow, most int) string {
	var parts []string
	for _, n := range row.Nodes[:min(len(row.Nodes), most)] {
		parts = append(parts, fmt.Sprintf("%s (%s)", phrase.Node(n.Node), phrase.Count(n.Count)))
	}
	if rest := len(row.Nodes) - most; rest > 0 {
		parts = append(parts, phrase.Count(rest)+" more")
	}
	return strings.Join(parts, ", ")
}

// describeRoutine counts the routine events in one sentence. It is empty where the
// logs have no more than a first start and a last stop.
func (s *Source) describeRoutine(g *raftdiag.Group) string {
	var parts []string
	var last time.Time
	hasMore := false
	for _, row := range g.History {
		if row.IsRoutine && row.Kind != raftdiag.KindStart {
			parts = append(parts, phrase.Count(row.Count)+" "+NameEvents(row.Kind, row.Count))
			hasMore = hasMore || row.Kind != raftdiag.KindStop
			if at := phrase.ParseTime(row.Last); at.After(last) {
				last = at
			}
		}
	}
	switch {
	case !hasMore:
		return ""
	case last.IsZero():
		return phrase.List(parts) + "."
	}
	return phrase.List(parts) + ", up to " + s.moment(last) + "."
}
