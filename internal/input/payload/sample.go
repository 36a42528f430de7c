package payload

import (
	"regexp"
	"strings"
)

var (
	// sampleKey matches the keys of a write in any line, since a table of samples shows the state machine's lines too.
	sampleKey = newSearch(`(?i)\b(?:key|value|val|body|args|content)`+separator, "key", "val", "body", "args", "content")

	// anyKey matches all keys after which Mask hides a value.
	anyKey = regexp.MustCompile(`(?i)\b(?:data|payload|command|cmd|proposal|args|content|body)` + separator)

	// proseValue matches a payload in a sentence, up to the next clause. Its second group is the payload.
	proseValue = regexp.MustCompile(`(?i)(\b(?:entry|command|cmd|payload): )([^\d\s.,\[{("'].*?)([.,] |\.?$)`)
	ofPosition = regexp.MustCompile(`(?i)index|idx|term|\*\*\*`)

	// messageField matches a key that only a Raft message has.
	messageField = regexp.MustCompile(`(?i)prev_?(?:log_?)?(?:index|term)|leader_?(?:commit|id)|vote_?granted|candidate_?id|` +
		`last_?log_?(?:index|term)|\bterm\W.*\bsuccess|\bsuccess\W.*\bterm`)
)

// MaskSample is [Mask] for a line from which a pattern will be written. It hides more, and keeps the structure: a whole message
// under a key such as payload stays, without the contents of its entries.
func MaskSample(line string) string {
	const guard = "\x00" // between a key and its separator, it hides the key from Mask
	line = strings.ReplaceAll(line, guard, "")

	var b strings.Builder
	for {
		at := anyKey.FindStringIndex(line)
		if at == nil {
			break
		}

		end := at[0] + strings.IndexAny(line[at[0]:], `:="'\`)
		value := strings.TrimLeft(line[end:], `:="'\ `)
		b.WriteString(line[:end])
		if messageField.MatchString(value[:measureValue(value)]) {
			b.WriteString(guard)
		}
		line = line[end:]
	}

	line = maskAfter(sampleKey, maskAfter(key, Mask(b.String()+line)))
	return maskProse(strings.ReplaceAll(line, guard, ""))
}

// MaskValues masks the value of each field of a flat line that isKnown rejects. It keeps the header, errors, flags and small numbers,
// and searches messages and objects for fields. Words without a key stay.
func MaskValues(line string, isKnown func(key, value string) bool) string {
	m := masker{line: line}
	m.maskValues(excerpt{s: line}, equalsOnly, isKnown)
	return replace(line, m.secrets, secret.mask)
}

var (
	// smallValue matches a count, a term, an early index, a duration, a short name with a number, or a list of those.
	smallValue = regexp.MustCompile(`^[\[(]?(?:-?[A-Za-z]{0,4}-?\d{1,5}(?:\.\d{1,6})?(?:[mµn]?s)?(?:[ ,/:]+|[\])]?[.;]?$))+$`)
	address    = regexp.MustCompile(`^[\w.-]*:\d{2,5}$`)
)

func (m *masker) maskValues(x excerpt, keys bareKeys, isKnown func(key, value string) bool) {
	for f, ok := findField(x.s, 0, keys); ok; f, ok = findField(x.s, f.to, keys) {
		if quoteOf(x.s[f.from:]) != "" { // a flat line has no escapes, so a string may have quotes
			f.to = f.end
		}

		name, value := lastName(f.key), unquote(x.s[f.from:f.to])
		isPlain := blank.MatchString(value) || flag.MatchString(value) || smallValue.MatchString(value) || address.MatchString(value)
		isObject := strings.ContainsAny(value, "{(") && strings.ContainsAny(value, ":=")

		switch {
		case isPlain, value == Hidden, name == "error", name == "err", m.isOfLogger(name, value), isKnown(name, value):
		case isObject && quoteOf(x.s[f.from:]) != "":
			m.maskValues(x.open(f.from, f.to), equalsOrColons, isKnown)
		case isObject && quoteOf(x.s[f.from:]) == "":
			m.maskValues(x.open(f.from+strings.IndexAny(value, "{(")+1, f.to), equalsOrColons, isKnown)
		case messageKeys[name] || f.key == "" && keys == equalsOnly:
			if quoteOf(x.s[f.from:]) != "" {
				m.maskValues(x.open(f.from, f.to), equalsOnly, isKnown)
			}
		default:
			m.secrets = append(m.secrets, x.secretValue(f.from, f.to, ""))
		}
	}
}

// maskProse masks "command: set k v", unless the text has the position of an entry, which a pattern needs.
func maskProse(line string) string {
	return proseValue.ReplaceAllStringFunc(line, func(match string) string {
		parts := proseValue.FindStringSubmatch(match)
		if ofPosition.MatchString(parts[2]) {
			return match
		}
		return parts[1] + Hidden + parts[3]
	})
}
