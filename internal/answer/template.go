package answer

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/phrase"
)

// values fill the holes of a sentence:
//
//	{who} {leader} {what}     words
//	{count} {total} {index}   numbers
//	{is|are}                  by the number of nodes, or by count if there is one
//	[sends|sent]              while the trouble lasts, and after it
type values struct {
	nodes        []string
	who          string // the nodes in words
	leader, what string
	count        int64
	total        int
	index        uint64
	isPast       bool
}

// mostNamed is how many nodes a sentence names.
const mostNamed = 4

// about returns the values of a sentence about some nodes.
func about(g *raftdiag.Group, nodes []string) values {
	nodes = slices.SortedFunc(slices.Values(nodes), func(a, b string) int { return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b)) })
	v := values{nodes: nodes}
	switch {
	case len(nodes) == 0:
		v.who = "a node"
	case len(nodes) == 1 && (IsNamedByFile(g, nodes[0]) || nodes[0] == raftdiag.NodeID(0).String()):
		v.who = "this node"
	case len(nodes) > mostNamed:
		v.who = phrase.Nodes(append(nodes[:mostNamed-1:mostNamed-1], phrase.Count(len(nodes)-mostNamed+1)+" more"))
	default:
		v.who = phrase.Nodes(nodes)
	}
	return v
}

// say fills in the sentence with this key.
func say(key string, v values) string { return fill(sentences[key], v) }

// sayCause words a cause. One that the table lacks is called by its title.
func sayCause(name, title string, v values) string {
	if c, ok := causes[name]; ok {
		return fill(c, v)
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
	template = replaceHoles(template, "[", "]", func(hole string) string { return choose(hole, v.isPast) })
	return replaceHoles(template, "{", "}", func(hole string) string {
		switch hole {
		case "who":
			return v.who
		case "leader":
			if v.leader == "" {
				return "the leader"
			}
			return "leader " + v.leader
		case "what":
			return v.what
		case "count":
			return phrase.Count(v.count)
		case "total":
			return strconv.Itoa(v.total)
		case "index":
			return strconv.FormatUint(v.index, 10)
		}
		if strings.Contains(template, "{count}") {
			return choose(hole, v.count != 1)
		}
		return choose(hole, len(v.nodes) > 1)
	})
}

// replaceHoles replaces what stands between the marks. It does not look into the replacements.
func replaceHoles(template, open, end string, replace func(hole string) string) string {
	var b strings.Builder
	for {
		before, rest, found := strings.Cut(template, open)
		if b.WriteString(before); !found {
			return b.String()
		}
		var hole string
		hole, template, _ = strings.Cut(rest, end)
		b.WriteString(replace(hole))
	}
}

// choose returns one side of "a|b". A bar within braces belongs to its side.
func choose(hole string, second bool) string {
	depth := 0
	for i, c := range hole {
		switch {
		case c == '{':
			depth++
		case c == '}':
			depth--
		case c == '|' && depth == 0 && second:
			return hole[i+1:]
		case c == '|' && depth == 0:
			return hole[:i]
		}
	}
	return hole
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
