package payload

import (
	"regexp"
	"strings"
)

var (
	// describedEntries matches a list of raft.DescribeMessage, which maskFormatted and maskAfter deal with.
	describedEntries = regexp.MustCompile(`^\[\s*\d+/\d+ Entry`)

	// entryHead matches the term of an entry that is printed without keys, and for etcd's raft its index and type too.
	entryHead = regexp.MustCompile(`^[^{(]*[{(]\d{1,6}(?: \d+ Entry\w+)?[ ,]+`)
)

// maskEntryList masks a list of entries, and keeps their number, terms and indexes. It reports false, and does nothing, for a value
// that is no such list. jsonQuote is that of its key.
func (m *masker) maskEntryList(x excerpt, jsonQuote string) bool {
	switch {
	case describedEntries.MatchString(x.s):
		return true
	case x.s == "" || !opensGroup(x.s):
		return false
	case x.s[0] == '{' || x.s[0] == '<': // the text form of protobuf repeats the key
		m.maskInside(x, inEntry)
		return true
	}

	before := len(m.secrets)
	for at := 1; at < len(x.s); {
		n := measureToken(x.s[at:])
		switch entry := x.s[at : at+n]; {
		case n == 0 || entry == "…":
		case entry[0] != '[' && quoteOf(entry) == "" && strings.ContainsAny(entry, "{("):
			m.maskEntry(x.open(at, at+n))
		case quoteOf(entry) == "" && (entry[0] == '.' || isLetter(entry[0]) && !isUpper(entry[0])): // a summary, as in [3 entries]
			m.secrets = m.secrets[:before]
			return false
		default:
			m.secrets = append(m.secrets, x.secretValue(at, at+n, jsonQuote))
		}
		at += max(n, 1)
	}
	return true
}

func (m *masker) maskEntry(x excerpt) {
	name := strings.IndexAny(x.s, "{(")
	if f, ok := findField(x.s, name, equalsOrColons); ok && f.key != "" && strings.TrimSpace(x.s[name+1:f.at]) == "" {
		m.maskFields(x, name, inEntry)
		return
	}

	from := max(len(entryHead.FindString(x.s)), name+1)
	if to := len(strings.TrimSuffix(strings.TrimSuffix(x.s, "}"), ")")); to > from && !blank.MatchString(x.s[from:to]) {
		m.secrets = append(m.secrets, secret{from: x.origin(from), to: x.origin(to)})
	}
}
