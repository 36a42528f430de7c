package parser

import (
	"strings"
	"unicode"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// These end the name of a request or of its response, in lower case.
var (
	requestEndings  = []string{"request", "req", "args"}
	responseEndings = []string{"response", "resp", "reply", "result"}
)

// SpellType returns the word with which a line names a type of message, or the empty string if it has no word for that type
// alone. A plain word such as "append" may just be prose, and does not count.
func SpellType(line string, t model.MessageType) string {
	isSeparator := func(c rune) bool { return c > unicode.MaxASCII || !unicode.IsLetter(c) && c != '_' }
	for word := range strings.FieldsFuncSeq(line, isSeparator) {
		whole := strings.ToLower(strings.ReplaceAll(word, "_", ""))
		stem, isResponse := cutEnding(whole, responseEndings)
		if !isResponse {
			stem, _ = cutEnding(whole, requestEndings)
		}

		name := vocabulary.Types[stem]
		if name.Naming == 0 || name.Naming == vocabulary.Generic && stem == whole {
			continue
		}

		if isResponse && name.Type == model.MsgSnap { // it shares its type with the response to an append
			continue
		}
		if isResponse {
			name.Type = vocabulary.Responses[name.Type]
		}
		if name.Type == t {
			return strings.TrimLeft(word, "_")
		}
	}
	return ""
}

// cutEnding removes one of some endings from a longer word, and reports whether it did.
func cutEnding(word string, endings []string) (string, bool) {
	for _, ending := range endings {
		if stem, ok := strings.CutSuffix(word, ending); ok && stem != "" {
			return stem, true
		}
	}
	return word, false
}
