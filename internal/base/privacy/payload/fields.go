package payload

import (
	"regexp"
	"strings"
)

// A line about one write has the write itself under any key that its author likes, so there only the known fields stay.

var (
	// writeText matches the text of a statement about one write: as the message of a record, before its fields, or after them.
	// Its group is the text.
	writeText = regexp.MustCompile(`(?i:msg|message|event|text|body)\\*["']: ?\\*["'](?:[^"']*[ |:\]])?(` + writeTexts + `)\\*["']|` +
		`(?i:msg|message|event)=(?:\\*")?(` + writeTexts + `)(?:\\*"|\s|$)|` +
		`(?:^|[\s|:\]"])(` + writeTexts + `)(?:[,:]?(?:\s|\\t)+(?:\{|\[?[\w.-]+=))`)

	// nodeKey tells the statements "applied" and "committed" from a server's sentence that ends with such a word.
	nodeKey = regexp.MustCompile(`\bnode(?:=|\\*["']?:)`)

	// field matches a key and its separator. One of its two groups is the key.
	field = regexp.MustCompile(`\\*["']([^"'\\=]{1,64})\\*["'] ?: ?|([\pL_@][\pL\d_.@-]*)=`)

	// nextPair ends a value without quotes, which may have spaces and commas.
	nextPair = regexp.MustCompile(`,?\s+[\pL_@][\pL\d_.@-]*=`)

	// These match a key as plainKey returns it. A logger or a collector adds a header, and puts fields into a wrapper.
	// A figure is about Raft if it is a number or a duration, whereas from=ann is a part of the write.
	headerKey = regexp.MustCompile(`^(?:t|ts|time|timestamp|asctime|date|level|levelname|lvl|severity|msg|message|event|logger|loggername|target|` +
		`module|caller|source|thread|threadname|hostname|pod|podname|stream|node|group|peer|leader|role|type|entrytype|kind)$`)
	errorKey   = regexp.MustCompile(`^(?:err|error|reason)$`)
	wrapperKey = regexp.MustCompile(`^(?:fields|span|spans|attributes|extra|context|mdc|labels|kubernetes)$`)
	figureKey  = regexp.MustCompile(`^(?:\w*(?:index|idx|term)|commit|committed|applied|match|next|slot|seq|from|to|id|nodeid|pid|line|v|` +
		`entries|count|size|bytes|len|(?:took|duration|elapsed|latency|timeout)(?:[mun]?s)?)$`)

	figure   = regexp.MustCompile(`^-?(?:\d{1,12}|(?:[\d.]+(?:h|m|s|ms|µs|us|ns))+|\d{1,9}\.\d+)$`)
	checksum = regexp.MustCompile(`^(?:-|0x)?[[:xdigit:]]+$`)
	blank    = regexp.MustCompile(`^(?:null|nil|<nil>|None|[Tt]rue|[Ff]alse|\[\]|\{\}|)$`)
)

const writeTexts = `proposing|proposed|proposal done|proposal failed|applied|committed`

// findWriteText returns the position of the text of a statement about one write, or -1.
func findWriteText(line string) int {
	mayHaveText := strings.Contains(line, "propos") || strings.Contains(line, "applied") || strings.Contains(line, "committed")
	if !mayHaveText { // the pattern is slow
		return -1
	}

	m := writeText.FindStringSubmatchIndex(line)
	if m == nil {
		return -1
	}

	at := max(m[2], m[4], m[6])
	if !strings.HasPrefix(line[at:], "propos") && !nodeKey.MatchString(line) {
		return -1
	}
	return at
}

// maskFields masks the value of each field that is not known to be about the logger or about Raft. textAt is the position of the
// statement's text, or -1. A value that contains it is a collector's copy of the whole line.
// keepsFigures leaves the numbers under any key.
func maskFields(text string, textAt int, keepsFigures bool) string {
	// The hash of an applied entry is the evidence that two nodes differ.
	keepsHash := textAt >= 0 && strings.HasPrefix(text[min(textAt, len(text)):], "applied")

	var b strings.Builder
	for {
		m := field.FindStringSubmatchIndex(text)
		if m == nil {
			return b.String() + text
		}

		name, begin, isQuotedKey := plainKey(text[max(m[2], m[4]):max(m[3], m[5])]), m[1], m[2] >= 0
		end := begin + measureField(text[begin:], name, isQuotedKey, textAt >= begin)
		value := text[begin:end]
		quote, content := unquote(value)

		switch isNested := quote == "" && strings.IndexAny(value, "[{") == 0; {
		case textAt >= begin && textAt < end:
			value = quote + maskFields(content, textAt-begin-len(quote), keepsFigures) + value[len(quote)+len(content):]
		case isNested && wrapperKey.MatchString(name):
			value = maskFields(value, -1, keepsFigures)
		case isKnownField(name, content), keepsFigures && figure.MatchString(content):
		case keepsHash && name == "hash" && checksum.MatchString(content):
		case isQuotedKey && quote == "": // so that the record can still be parsed
			quote = openingQuote(text[m[0]:])
			value = quote + Hidden + quote
		default:
			value = hideValue(value)
		}

		b.WriteString(text[:begin] + value)
		text, textAt = text[end:], textAt-end
	}
}

func isKnownField(name, value string) bool {
	return headerKey.MatchString(name) || errorKey.MatchString(name) || blank.MatchString(value) ||
		figureKey.MatchString(name) && figure.MatchString(value)
}

// measureField returns the length of the value at the start of text.
func measureField(text, name string, isQuotedKey, isBeforeText bool) int {
	from := 0
	switch {
	case isQuotedKey:
		return measureValue(text)
	case openingQuote(text) != "" || strings.IndexAny(text, "[{(") == 0:
		from = measureValue(text)
		if firstWord(text[from:]) == "" { // otherwise it has quotes that were not escaped
			return from
		}
	case isBeforeText || headerKey.MatchString(name) || figureKey.MatchString(name) && figure.MatchString(firstWord(text)):
		return len(firstWord(text))
	}

	if next := nextPair.FindStringIndex(text[from:]); next != nil {
		return from + next[0]
	}
	return len(text)
}

func firstWord(text string) string {
	if end := strings.IndexAny(text, " \t,]}"); end >= 0 {
		return text[:end]
	}
	return text
}

// unquote returns the opening quote of a value and the text within its quotes. The closing quote may be cut off.
func unquote(value string) (quote, content string) {
	quote = openingQuote(value)
	return quote, strings.TrimSuffix(value[len(quote):], strings.TrimPrefix(quote, "b"))
}

// plainKey returns the last part of a dotted key, in lower case and without punctuation.
func plainKey(key string) string {
	key = key[strings.LastIndexByte(key, '.')+1:]
	return strings.ToLower(keyPunctuation.Replace(key))
}

var keyPunctuation = strings.NewReplacer("_", "", "-", "", "@", "")
