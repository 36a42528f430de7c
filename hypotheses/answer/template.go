package answer

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// About returns the values of a sentence about some nodes.
func About(g *model.Group, nodes []string) phrase.Values {
	nodes = slices.SortedFunc(slices.Values(nodes), func(a, b string) int { return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b)) })
	names := NameMessages(g)
	v := phrase.Values{Nodes: nodes, Who: phrase.SomeNodes(nodes, "a node"), Append: names.Append, Response: names.Response}
	if len(nodes) == 1 && (IsNamedByFile(g, nodes[0]) || nodes[0] == model.NodeID(0).String()) {
		v.Who = "this node"
	}
	return v
}

// Say fills in the sentence with this key.
func Say(key string, v phrase.Values) string { return fill(sentences[key], v) }

// SayCause returns the sentence for a cause, or its title if it has none.
func SayCause(name, title string, v phrase.Values) string {
	if text := causes.Get(name).Says; text != "" {
		return fill(text, v)
	}
	return ToSentence(cmp.Or(title, name))
}

// fill fills in a sentence. A node's own name keeps its case at the beginning.
func fill(template string, v phrase.Values) string {
	text := v.Fill(template)
	if len(v.Nodes) > 0 && strings.HasPrefix(text, v.Nodes[0]) && strings.HasPrefix(v.Who, v.Nodes[0]) {
		return text
	}
	return capitalize(text)
}

// ToSentence gives a clause its capital and its full stop. A first word that is no plain
// word may be a name, and keeps its case.
func ToSentence(clause string) string {
	clause = strings.TrimSpace(clause)
	if clause == "" {
		return ""
	}
	if first, _, _ := strings.Cut(clause, " "); isPlainWord(strings.TrimRight(first, ",:")) {
		clause = capitalize(clause)
	}
	if !strings.ContainsAny(clause[len(clause)-1:], ".?!") {
		clause += "."
	}
	return clause
}

func isPlainWord(word string) bool {
	return !strings.ContainsFunc(word, func(r rune) bool { return !unicode.IsLower(r) })
}

func capitalize(text string) string {
	first, size := utf8.DecodeRuneInString(text)
	if first == utf8.RuneError {
		return text
	}
	return string(unicode.ToUpper(first)) + text[size:]
}

// Uncapitalize lowers the first letter of a sentence that begins with a plain word.
func Uncapitalize(text string, names []string) string {
	first, _, _ := strings.Cut(text, " ")
	if first == "" || slices.Contains(names, first) || !isPlainWord(strings.TrimRight(first[1:], ",.")) {
		return text
	}
	return strings.ToLower(text[:1]) + text[1:]
}

// SayDeviation describes a deviation in one sentence, with its location and its count.
func SayDeviation(d *model.Deviation) string {
	var facts []string
	if d.Location != nil {
		facts = append(facts, d.Location.String())
	}
	if d.Count > 1 {
		facts = append(facts, phrase.Times(d.Count))
	}
	if len(facts) == 0 {
		return d.Summary
	}
	return fmt.Sprintf("%s (%s).", strings.TrimSuffix(d.Summary, "."), strings.Join(facts, ", "))
}

// SayPastCause returns the sentence for a cause in the past tense.
func SayPastCause(g *model.Group, name string, nodes []string) string {
	v := About(g, nodes)
	v.IsPast = true
	return SayCause(name, causes.Get(name).Title, v)
}

var hypothesisIDs = []string{causes.NoBroadcast, causes.NoResponse, causes.NoDelivery, causes.NoQuorum, causes.NoCommitAdvance}

// WithID is a hypothesis with its number, if it has one: H3 no-delivery.
func WithID(name string) string {
	if i := slices.Index(hypothesisIDs, name); i >= 0 {
		return "H" + strconv.Itoa(i+1) + " " + name
	}
	return name
}

// PointTitles say what a failure point means for the cluster, in a few words.
var PointTitles = map[string]string{
	causes.ProposalDropped: "proposals are rejected",
	causes.NoLeader:        "no leader",
	causes.NoBroadcast:     "the leader does not send appends",
	causes.NoDelivery:      "Raft messages are lost between nodes",
	causes.NoResponse:      "followers do not respond to appends",
	causes.NoQuorum:        "no quorum",
	causes.NoCommitAdvance: "the commit index does not advance",
	causes.ApplyStalled:    "committed entries are not applied",
}

// MostInHeadline is how many nodes a headline names at most.
const MostInHeadline = 3

// DescribeNodes names the nodes of a finding, or counts them.
func DescribeNodes(ids []string) string {
	switch {
	case len(ids) == 0:
		return ""
	case len(ids) > MostInHeadline:
		return fmt.Sprintf(" (%s nodes)", phrase.Count(len(ids)))
	}
	return " (" + phrase.Nodes(ids) + ")"
}
