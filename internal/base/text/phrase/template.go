package phrase

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
)

// Values fill the placeholders of a template:
//
//	{node} {peer}             the nodes or peers; {Node} and {Peer} begin a sentence; {who} is {node}
//	{leader} {what}           words
//	{append} {response}       names of messages
//	{count} {voters} {index}  numbers
//	{took}                    a duration
//	{is|are}                  by the number of the nodes or peers named last, else named next, else by {count}
//	[is|was]                  while the fault lasts, and after it
//	[[ for {took}]]           left out if there is no duration
type Values struct {
	Nodes, Peers     []string
	Who              string // replaces the names of Nodes
	Leader, What     string
	Append, Response string // the names of those messages
	Count            int64
	Voters           int
	Index            uint64
	Took             time.Duration
	IsPast           bool
}

var (
	optionalPart = regexp.MustCompile(`\[\[(.*?)\]\]`)
	tensePart    = regexp.MustCompile(`\[((?:[^][{}|]|\{[^{}]*\})*)\|([^][]*)\]`)
	placeholder  = regexp.MustCompile(`\{[^{}]*\}`)
)

// Fill fills in a template. Text that it inserts is never read as a placeholder.
func (v Values) Fill(template string) string {
	optional, tense := "", "$1"
	if v.Took > 0 {
		optional = "$1"
	}
	if v.IsPast {
		tense = "$2"
	}

	// Every group fills dozens of templates, and few of them have brackets.
	if strings.Contains(template, "[") {
		template = tensePart.ReplaceAllString(optionalPart.ReplaceAllString(template, optional), tense)
	}
	if !strings.Contains(template, "{") {
		return strings.TrimSpace(template)
	}

	number := v.firstNumber(strings.ToLower(template))
	return strings.TrimSpace(placeholder.ReplaceAllStringFunc(template, func(p string) string {
		name := p[1 : len(p)-1]
		switch strings.ToLower(name) {
		case "node", "who":
			number = len(v.Nodes)
			return matchCase(cmp.Or(v.Who, SomeNodes(v.Nodes, "a node")), name)
		case "peer":
			number = len(v.Peers)
			return matchCase(SomeNodes(v.Peers, "a peer"), name)
		case "leader":
			if v.Leader == "" {
				return "the leader"
			}
			return "leader " + v.Leader
		case "append":
			return v.Append
		case "response":
			return v.Response
		case "what":
			return v.What
		case "count":
			return Count(v.Count)
		case "voters":
			return strconv.Itoa(v.Voters)
		case "index":
			return strconv.FormatUint(v.Index, 10)
		case "took":
			return Duration(v.Took)
		}

		one, several, _ := strings.Cut(name, "|")
		return Plural(max(number, 1), one, several)
	}))
}

// Clause fills in the template of a sentence for use inside another: no capital, no full stop.
func (v Values) Clause(template string) string {
	template = strings.NewReplacer("{Node}", "{node}", "{Peer}", "{peer}").Replace(strings.TrimSuffix(template, "."))
	if len(template) > 1 && !unicode.IsUpper(rune(template[1])) { // an acronym keeps its case
		template = strings.ToLower(template[:1]) + template[1:]
	}
	return v.Fill(template)
}

// firstNumber is the number that {one|several} follows until the template names nodes or peers.
func (v Values) firstNumber(template string) int {
	for _, rest := range strings.Split(template, "{")[1:] {
		switch name, _, _ := strings.Cut(rest, "}"); name {
		case "node", "who":
			return len(v.Nodes)
		case "peer":
			return len(v.Peers)
		}
	}

	if strings.Contains(template, "{count}") && v.Count != 1 {
		return 2
	} else if strings.Contains(template, "{count}") {
		return 1
	}
	return cmp.Or(len(v.Peers), len(v.Nodes))
}

// matchCase capitalises the words for some nodes if their placeholder is capitalised. A node's name keeps its case.
func matchCase(text, placeholder string) string {
	hasPrefix := func(words string) bool { return strings.HasPrefix(text, words) }
	if placeholder[0] < 'a' && slices.ContainsFunc([]string{"a node", "a peer", "the ", "this ", "node ", "nodes "}, hasPrefix) {
		return strings.ToUpper(text[:1]) + text[1:]
	}
	return text
}

// MostNamed is how many nodes a sentence names.
const MostNamed = 4

// SomeNodes is Nodes for at most MostNamed names, with a count of the rest. Without names it returns unnamed.
func SomeNodes(names []string, unnamed string) string {
	if len(names) == 0 {
		return unnamed
	}
	return Nodes(limitNames(names))
}

// SomeNodeIDs is NodeIDs for at most MostNamed nodes, with a count of the rest. It is empty if there is none.
func SomeNodeIDs(ids []string) string {
	if len(ids) == 0 {
		return ""
	}
	return NodeIDs(limitNames(ids))
}

func limitNames(names []string) []string {
	if n := len(names); n > MostNamed {
		return append(names[:MostNamed-1:MostNamed-1], Count(n-MostNamed+1)+" more")
	}
	return names
}
