package payload

import (
	"regexp"
	"strings"
)

// Some programs log a whole Raft message under a key such as data or payload. Its type, term and indexes are the evidence, so only
// its other fields are masked.

var (
	// objectStart matches the start of an object whose keys have quotes, which quotedKey can then find.
	objectStart = regexp.MustCompile(`^\{ ?\\*["']`)
	quotedKey   = regexp.MustCompile(`\\*["']([^"'\\=]{1,64})\\*["'] ?: ?`)

	// A message has a term, and a field or a type that no entry has.
	termField     = regexp.MustCompile(`(?i)["']term\\*["']: ?\d`)
	raftOnlyField = regexp.MustCompile(`(?i)["'](?:(?:prev|last)_?log_?(?:index|term)|leader_?commit|match_?index|vote_?granted|` +
		`success)\\*["']:|["']type\\*["']: ?\\*["']\w*(?:append|vote|heartbeat)`)

	// These match a key as lastName returns it.
	senderKey  = regexp.MustCompile(`^(?:leader|candidate)(?:id)?$`)
	entriesKey = regexp.MustCompile(`^(?:entries|ents)$`)
	figureKey  = regexp.MustCompile(`^(?:\w*(?:index|idx|term|commit)|match|next|slot|seq|from|to|id|entries|count|size|len)$`)

	// typeName matches the name of a message's type.
	typeName = regexp.MustCompile(`(?i)^\w*(?:append|vote|heartbeat|snap)\w*$`)
)

func isRaftMessage(value string) bool {
	return objectStart.MatchString(value) && termField.MatchString(value) && raftOnlyField.MatchString(value)
}

// maskMessage masks each field of a message that is not known to be about Raft.
func maskMessage(text string) string {
	var b strings.Builder
	for {
		m := quotedKey.FindStringSubmatchIndex(text)
		if m == nil {
			return b.String() + text
		}

		name, begin := lastName(text[m[2]:m[3]]), m[1]
		end := begin + measureValue(text[begin:])
		value := text[begin:end]

		switch quote := openingQuote(value); {
		case isMessageField(name, unquote(value)):
		case entriesKey.MatchString(name) && strings.HasPrefix(value, "[{"):
			value = maskMessage(value)
		case quote == "": // so that the record can still be parsed
			quote = openingQuote(text[m[0]:])
			value = quote + Hidden + quote
		default:
			value = hideValue(value)
		}

		b.WriteString(text[:begin] + value)
		text = text[end:]
	}
}

func isMessageField(name, value string) bool {
	isType := name == "type" && typeName.MatchString(value)
	return isFigure(name, value) || isType || senderKey.MatchString(name) || blank.MatchString(value) || flag.MatchString(value)
}

// isFigure reports whether a field is a number of Raft. from=ann is a part of a write, and so is the number of a card.
func isFigure(name, value string) bool {
	const longest = 12
	return figureKey.MatchString(name) && isNumber(value) && len(value) <= longest
}
