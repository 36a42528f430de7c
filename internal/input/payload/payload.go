// Package payload masks users' data in a quoted log line. A program that logs its messages logs that data too, and a report is pasted
// into tickets and pull requests.
//
// A statement or a mapped line shows only the fields that shown.go lists:
//
//	proposing node=1 user=ann card=4111                  proposing node=1 user=*** card=***
//
// In any other line, only a key or a list of entries identifies a payload. The terms, the indexes and the number of entries stay:
//
//	entries=[{"Term":2,"Index":139,"Data":"azEzNg=="}]   entries=[{"Term":2,"Index":139,"Data":"***"}]
//	Entries:[2/5 EntryNormal "put k v"]                  Entries:[2/5 EntryNormal "***"]
//	Entries:[{Term:8 Command:set x}]                     Entries:[{Term:8 Command:***}]
//	entries=[T1-N1.2:normal:set x]                       entries=[T1-N1.2:normal:***]
package payload

import (
	"regexp"
	"slices"
	"strings"
)

// Hidden stands in the place of a payload.
const Hidden = "***"

// separator matches what follows a key. A colon and a space are prose, unless a quote or a bracket follows.
const separator = `(?:\\*["'])?(?:=|:(?: ?(?:b?\\*["']|[\[{(]|\w+[({])|\S))`

var (
	// Only a line about entries may have a payload. In others, data and command mean a directory or a program.
	entryWords  = []string{"propos", "append", "entry", "entries", "commit", "apply", "applied", "submit", "sending message", "received message"}
	entryPhrase = newSearch(`(?i)\bMsg[A-Z]|client.?request|\bpayload[:=] ?Normal\(`, "msg", "client", "payload")

	// key matches what precedes a payload.
	key = newSearch(`(?i)(?:\b(?:data|payload|command|cmd|proposal)`+separator+`|\bEntry(?:Normal|ConfChange|ConfChangeV2) \\*")`,
		"data", "payload", "command", "cmd", "proposal", "entrynormal", "entryconf")

	// proposalKey matches the further names that a payload has in a line about a proposal, in any words.
	proposalKey = newSearch(`(?i)\b(?:key|value|val|args|content)`+separator, "key", "val", "args", "content")

	// formatted matches the start of an entry that raft.DescribeMessage prints with the program's own formatter, so without quotes.
	// nextEntry matches what follows one that is not the last.
	formatted = regexp.MustCompile(`\b\d+/\d+ EntryNormal `)
	nextEntry = regexp.MustCompile(`(?:,|\\n|\s)*\b\d+/\d+ Entry(?:Normal|ConfChange)`)

	// list matches the start of a list of entries, or of one entry.
	list = newSearch(`(?i)\b(?:entries|ents|entry)(?:\\*["'])?[:=] ?(?:\\*")?[\[{]`, "entr", "ents")

	// innerKey matches the further names that a payload has within an entry.
	innerKey = newSearch(`(?i)\b(?:key|value|val|op|operation|args|body|content|item|bytes)(?:\\*["'])?[:=]`,
		"key", "val", "op", "args", "body", "content", "item", "bytes")

	// These match a payload without a key: a string in a list, a list of bytes, or what follows the numbers of a struct dump.
	unnamedString = regexp.MustCompile(`([\[,] ?)(\\*["'])[^"']*?\\*["']( ?:)?`)
	unnamedField  = regexp.MustCompile(`\{((?:\d+ )+(?:Entry\w+ )?)(?:[^\d{}:=][^{}:=]*)\}`)

	harmless = regexp.MustCompile(`^(?:-?\d+|null|nil|<nil>|None|true|false|\[\]|\{\}|b?\\*["']\\*["']|)$`)
)

// Mask returns a line without its payloads. The line may be cut short. Where a parser is at hand, [MaskRead] keeps more evidence.
func Mask(line string) string { return MaskRead(line, readAlone) }

// MaskRead is [Mask] that keeps the fields which read returns. That is called at most once, and only for a statement.
func MaskRead(line string, read func(line string) Reading) string {
	plain := WithoutColour(line)
	if masked := maskPayloads(MaskFields(plain, read)); masked != plain {
		return masked
	}
	return line
}

// MaskFields is the first step of [MaskRead], and the faster one. It masks the fields that a statement may not show, and the
// payloads of openraft, which a part of the line would no longer identify.
func MaskFields(line string, read func(line string) Reading) string {
	plain := WithoutColour(line)
	if secrets := findSecrets(plain, read); len(secrets) > 0 {
		return maskOpenraft(replace(plain, secrets, secret.mask))
	}
	if masked := maskOpenraft(plain); masked != plain {
		return masked
	}
	return line
}

// Shorten cuts the values that a statement may not show, so that it has about limit bytes. A cut at its end could remove the text or
// a key, without which nothing would know it for a statement. Other lines stay as they are.
func Shorten(line string, read func(line string) Reading, limit int) string {
	plain := WithoutColour(line)
	if secrets := findSecrets(plain, read); len(secrets) > 0 {
		return shorten(plain, secrets, limit)
	}
	return line
}

// IsStatement reports whether [Mask] takes a line for a statement.
func IsStatement(line string) bool { return findStatement(WithoutColour(line)).Stage != nil }

// WithoutColour returns a line without its colours, which would separate the keys from their values.
func WithoutColour(line string) string {
	if !strings.Contains(line, "\x1b") && !strings.Contains(line, `\u001`) { // the pattern is slow
		return line
	}
	return colour.ReplaceAllString(line, "")
}

func isAboutEntries(line string) bool {
	lower := toLowerASCII(line)
	return slices.ContainsFunc(entryWords, func(word string) bool { return strings.Contains(lower, word) }) || entryPhrase.find(line) != nil
}

var colour = regexp.MustCompile(`(?:\x1b|\\u001[bB])\[[\d;]*m`)

// maskPayloads masks what a key or a list of entries shows to be a payload. In a statement, that may be a part of an error.
func maskPayloads(line string) string {
	if !isAboutEntries(line) {
		return line
	}
	if strings.Contains(strings.ToLower(line), "propos") {
		line = maskAfter(proposalKey, line)
	}
	return maskEntries(maskAfter(key, line))
}

// maskEntries masks the contents of each list of entries.
func maskEntries(line string) string {
	line = maskFormatted(line)
	if hasList := strings.LastIndexAny(line, "[{") > 0; !hasList { // the pattern is slow
		return line
	}

	var b strings.Builder
	for {
		at := list.find(line)
		if at == nil {
			return b.String() + line
		}

		begin := at[1] - 1
		end := begin + measureValue(line[begin:])
		b.WriteString(line[:begin] + maskUnnamed(maskStrings(maskAfter(innerKey, line[begin:end]))))
		line = line[end:]
	}
}

// maskFormatted masks the entries of raft.DescribeMessage that have no quotes. The last one ends at the last bracket.
func maskFormatted(line string) string {
	if !strings.Contains(line, " EntryNormal ") { // the pattern is slow
		return line
	}

	var b strings.Builder
	for {
		at := formatted.FindStringIndex(line)
		if at == nil {
			return b.String() + line
		}

		b.WriteString(line[:at[1]])
		line = line[at[1]:]
		if openingQuote(line) != "" {
			continue
		}

		end := len(line)
		if next := nextEntry.FindStringIndex(line); next != nil {
			end = next[0]
		} else if last := strings.LastIndexByte(line, ']'); last >= 0 {
			end = last
		}
		if end > 0 {
			b.WriteString(Hidden)
		}
		line = line[end:]
	}
}

// namedString matches a field of JSON or of Python that has a string, up to its opening quote. Its group is the key.
var namedString = regexp.MustCompile(`["'](\w+)\\*["']: ?(?:b?\\*["'])`)

// maskStrings masks each string in entries that is under a key of the program's own.
func maskStrings(entries string) string {
	var b strings.Builder
	for {
		m := namedString.FindStringSubmatchIndex(entries)
		if m == nil {
			return b.String() + entries
		}

		begin := m[3] + strings.IndexByte(entries[m[3]:], ':') + 1
		if entries[begin] == ' ' {
			begin++
		}
		end := begin + measureValue(entries[begin:])
		value := entries[begin:end]

		// Protobuf's JSON has its numbers in strings.
		name := lastName(entries[m[2]:m[3]])
		if !strings.HasSuffix(name, "type") && !isFigure(name, unquote(value)) {
			value = maskValue(value)
		}
		b.WriteString(entries[:begin] + value)
		entries = entries[end:]
	}
}

func maskUnnamed(entries string) string {
	entries = unnamedString.ReplaceAllStringFunc(entries, func(match string) string {
		if isKey := strings.HasSuffix(match, ":"); isKey {
			return match
		}
		return unnamedString.ReplaceAllString(match, "$1$2"+Hidden+"$2")
	})
	return unnamedField.ReplaceAllString(entries, "{${1}"+Hidden+"}")
}

// maskAfter masks the value that follows each match of a key.
func maskAfter(key search, text string) string {
	var b strings.Builder
	for {
		begin, end, ok := findValue(key, text)
		if !ok {
			return b.String() + text
		}

		if value := text[begin:end]; isRaftMessage(value) {
			b.WriteString(text[:begin] + maskMessage(value))
		} else {
			b.WriteString(text[:begin] + maskValue(value))
		}
		text = text[end:]
	}
}

// findValue returns the value that follows the first match of a key.
func findValue(key search, text string) (begin, end int, ok bool) {
	at := key.find(text)
	if at == nil {
		return 0, 0, false
	}

	// The match may include the start of the value.
	begin = at[0] + strings.IndexAny(text[at[0]:], ":= ") + 1
	if strings.HasPrefix(text[begin:], " ") && text[begin-1] == ':' {
		begin++
	}
	return begin, begin + measureValue(text[begin:]), true
}

// maskValue hides a value, unless it is empty or a number, which is usually a size.
func maskValue(value string) string {
	if harmless.MatchString(value) {
		return value
	}
	return hideValue(value)
}

// hideValue keeps the quotes of a value, and gives a list or an object of JSON some, so that the line can still be parsed.
func hideValue(value string) string {
	quote := openingQuote(value)
	switch {
	case quote != "":
		return quote + Hidden + strings.TrimPrefix(quote, "b")
	case value[0] == '[' || value[0] == '{':
		return `"` + Hidden + `"`
	}
	return Hidden
}

var opening = regexp.MustCompile(`^b?\\*["']`)

// openingQuote returns the quote with which a value begins, with the backslashes of a record in a record, or "".
func openingQuote(value string) string { return opening.FindString(value) }

// measureValue returns the length of the value at the start of text: a string, or all up to the next separator outside brackets.
func measureValue(text string) int {
	if quote := openingQuote(text); quote != "" {
		return measureString(text, quote)
	}

	isProtobuf := protobufMessage.MatchString(text) // its brackets are elsewhere those of an arrow or a comparison
	depth := 0
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case c == '[' || c == '{' || c == '(' || c == '<' && isProtobuf:
			depth++
		case c == ']' || c == '}' || c == ')' || c == '>' && isProtobuf:
			depth--
			if depth < 0 {
				return i
			} else if depth == 0 {
				return i + 1
			}
		case depth > 0 && (c == '"' || c == '\\' && openingQuote(text[i:]) != ""):
			i += measureString(text[i:], openingQuote(text[i:])) - 1
		case depth == 0 && (c == ',' || c == '"' || c == ' ' && nextField.MatchString(text[i:])):
			return i
		}
	}
	return len(text)
}

// protobufMessage matches the start of a message in the text form of protobuf, as in command:<value:"x" >.
var protobufMessage = regexp.MustCompile(`^<\w+:`)

// nextField matches the key that ends a value without quotes, which may have spaces.
var nextField = regexp.MustCompile(`^ +[\w.-]+[:=]`)

// measureString returns the length of a string that begins with a quote. It ends at a quote with as many backslashes.
func measureString(text, quote string) int {
	closing := strings.TrimPrefix(quote, "b")
	escapes := len(closing) - 1
	for i, run := len(quote), 0; i < len(text); i++ {
		if text[i] == closing[escapes] && run%(2*escapes+2) == escapes {
			return i + 1
		}
		if text[i] == '\\' {
			run++
		} else {
			run = 0
		}
	}
	return len(text)
}
