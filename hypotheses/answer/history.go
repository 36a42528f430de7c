package answer

import (
	"fmt"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// eventNouns name one and several events of the kinds that are no causes.
var eventNouns = map[string][2]string{
	model.KindIncident:      {"incident without a known cause", "incidents without a known cause"},
	model.KindOutage:        {"write outage", "write outages"},
	model.KindLeaderChange:  {"leader change", "leader changes"},
	model.KindHandover:      {"planned leader change", "planned leader changes"},
	model.KindStop:          {"clean shutdown", "clean shutdowns"},
	model.KindMemberAdded:   {"member added", "members added"},
	model.KindMemberRetired: {"member removed", "members removed"},
}

// NameHistoryRow returns what a row counts, as the head of a line in a table.
func NameHistoryRow(row *model.HistoryRow) string {
	switch {
	case row.Says != "" && row.Certainty != model.Proven:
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

// CountByNode lists up to most nodes of a row with their counts.
func CountByNode(row *model.HistoryRow, most int) string {
	var parts []string
	for _, n := range row.Nodes[:min(len(row.Nodes), most)] {
		parts = append(parts, fmt.Sprintf("%s (%s)", phrase.Node(n.Node), phrase.Count(n.Count)))
	}
	if rest := len(row.Nodes) - most; rest > 0 {
		parts = append(parts, phrase.Count(rest)+" more")
	}
	return strings.Join(parts, ", ")
}
