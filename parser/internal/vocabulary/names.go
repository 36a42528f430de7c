package vocabulary

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// A name that the table lacks is often a listed one with more words around it: destinationNodeId, candidate_last_log_index,
// "commit index is now". Any other word changes the meaning, as in globalIndex, so only the listed qualifiers are dropped.

// A qualifier is a kind of word that leaves the meaning of a name unchanged.
type qualifier uint8

// The qualifiers.
const (
	beforeAny qualifier = iota
	afterNode
	afterEntries
	beforeValue // in a text, between a name and its value
)

var qualifiers = func() (of [beforeValue + 1][]string) {
	for q, list := range table.around {
		of[q] = strings.Fields(list)
	}
	return of
}()

func qualifies(q qualifier, word string) bool { return slices.Contains(qualifiers[q], word) }

// KeyOf returns the meaning of a key with the given words.
func KeyOf(words []string) Key {
	if k, ok := Keys[strings.Join(words, "")]; ok || len(words) < 2 {
		return k
	}

	first, last := words[0], words[len(words)-1]
	head := KeyOf(words[:len(words)-1])
	if head.Field.IsNode() && qualifies(afterNode, last) || head.Field == Entries && qualifies(afterEntries, last) {
		return head
	}
	if qualifies(afterEntries, first) && KeyOf(words[1:]).Field == Entries {
		return Key{Field: Entries}
	}
	if !qualifies(beforeAny, first) {
		return Key{}
	}

	tail := KeyOf(words[1:])
	switch {
	case tail.Field == Term && first != "new":
		tail.Field = OwnTerm
	case !tail.Field.IsNumber() || tail.Field == Index: // "leader index" may be any of the leader's
		return Key{}
	}
	tail.IsWeak = true
	return tail
}

// KeyOfProse returns the meaning of a value that follows some words in a text.
func KeyOfProse(words []string) Field {
	if n := len(words) - 1; n > 0 && words[n] == "id" && numberAfter(words[:n]).IsNumber() { // as in TermId(2)
		words = words[:n]
	}

	end := len(words)
	for end > 0 && (IsNoun(words[end-1]) || words[end-1] == "the") {
		end--
	}
	if end < len(words) {
		return nodeAfter(words[:end], words[end:])
	}

	for end > 0 && qualifies(beforeValue, words[end-1]) {
		end--
	}
	name, fillers := words[:end], words[end:]
	has := func(word string) bool { return slices.Contains(fillers, word) }
	isPreposition := len(fillers) == 1 && (has("to") || has("from"))

	switch f := numberAfter(name); {
	case f == Term && len(name) > 1 && name[len(name)-2] == "of": // "entry 7 of term 2"
		return LogTerm
	case f == Leader && !isPreposition, f.IsNumber() && (f != Entries && f != Index || !isPreposition || name[end-1] == "index"):
		return f
	case has("up"), has("at"), has("through"), has("until"):
		return Index
	}
	return nodeAfter(words, nil)
}

// numberAfter returns the field that the last words of a text name, if that is a number or the leader.
func numberAfter(words []string) Field {
	const longestName = 3
	for n := min(len(words), longestName); n > 0; n-- {
		name := words[len(words)-n:]
		f := Keys[strings.Join(name, "")].Field
		if n == 1 && (name[0] == "entry" || name[0] == "log") {
			f = Index
		}

		// "prev commit" and "quorum match index" are not the commit index and a match index.
		if before := len(words) - n - 1; before >= 0 && f.IsNumber() && slices.Contains([]string{"prev", "old", "quorum"}, words[before]) {
			return None
		}
		if f.IsNumber() && f != Entries || f == Leader {
			return f
		}
	}
	return None
}

// nodeAfter returns the meaning of a node's name by the preposition that ends words, and by the nouns after that.
func nodeAfter(words, nouns []string) Field {
	last := func(n int) string {
		if len(words) < n {
			return ""
		}
		return words[len(words)-n]
	}

	switch last(1) {
	case "to", "towards", "->":
		return To
	case "from", "by", "<-":
		return From
	case "for":
		if strings.HasPrefix(last(2), "vot") {
			return Vote
		}
		return Peer
	}

	switch {
	case slices.Contains(nouns, "leader"):
		return Leader
	case slices.Contains(nouns, "candidate"):
		return Candidate
	case len(nouns) > 0:
		return Peer
	}
	return None
}

// IsNoun reports whether a word in lower case may introduce the name of a node.
func IsNoun(word string) bool {
	return Words[word]&Node != 0 || roles[word] != model.UnknownRole || word == "id"
}
