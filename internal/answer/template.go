package answer

import (
	"cmp"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/causes"
	"github.com/raftdiag/raftdiag/internal/phrase"
)

// values are the phrase.Values of an answer's sentences.
type values struct {
	nodes        []string
	who          string // the nodes in words
	leader, what string
	count        int64
	total        int
	index        uint64
	took         time.Duration
	isPast       bool
}

const mostNamed = phrase.MostNamed

// about returns the values of a sentence about some nodes.
func about(g *raftdiag.Group, nodes []string) values {
	nodes = slices.SortedFunc(slices.Values(nodes), func(a, b string) int { return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b)) })
	v := values{nodes: nodes, who: phrase.SomeNodes(nodes, "a node")}
	if len(nodes) == 1 && (IsNamedByFile(g, nodes[0]) || nodes[0] == raftdiag.NodeID(0).String()) {
		v.who = "this node"
	}
	return v
}

// say fills in the sentence with this key.
func say(key string, v values) string { return fill(sentences[key], v) }

// sayCause words a cause. One that the table lacks is called by its title.
func sayCause(name, title string, v values) string {
	if text := causes.Get(name).Says; text != "" {
		return fill(text, v)
	}
	return toSentence(cmp.Or(title, name))
}

// fill fills in a sentence. A node's own name keeps its case at the beginning.
func fill(template string, v values) string {
	text := fillClause(template, v)
	if len(v.nodes) > 0 && strings.HasPrefix(text, v.nodes[0]) && strings.HasPrefix(v.who, v.nodes[0]) {
		return text
	}
	return capitalize(text)
}

func fillClause(template string, v values) string {
	return phrase.Values{Nodes: v.nodes, Who: v.who, Leader: v.leader, What: v.what, Count: v.count, Voters: v.total, Index: v.index,
		Took: v.took, IsPast: v.isPast}.Fill(template)
}

// toSentence gives a clause its capital and its full stop. A first word that is no plain
// word may be a name, and keeps its case.
func toSentence(clause string) string {
	if clause = strings.TrimSpace(clause); clause == "" {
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
