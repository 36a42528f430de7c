package report

import (
	"cmp"
	"encoding/json"
	"regexp"
	"slices"
	"strings"

	"github.com/charmbracelet/lipgloss"
)

// essence is the part of a log line that tells most: the message and the error of a line
// in JSON, else what follows the time and the level.
func essence(text string) string {
	text = strings.TrimSpace(Safe(text))
	open := strings.IndexByte(text, '{')
	if open < 0 || len(text) > mostBrief {
		return withoutPrefix(text)
	}
	fields, _ := objectFields(text[open:])
	slices.SortStableFunc(fields, func(a, b field) int { return cmp.Compare(a.weight(), b.weight()) })
	if len(fields) < 2 || fields[0].weight() > 1 { // it has no words, as the output of a status command
		return withoutPrefix(text)
	}
	const telling = 12 // a shorter message says less than the other fields
	message, reason := fields[0].value(), ""
	var rest []field
	for _, f := range fields[1:] {
		switch w := f.weight(); {
		case w <= 1:
			reason += ": " + f.value()
		case f.key == "kind" && message == "raft": // an event line
			message = f.value()
		case w == 3 && f.key != "node" && f.key != "group":
			rest = append(rest, f)
		}
	}
	for _, f := range rest {
		if len(fields[0].value()) < telling && reason == "" || f.key == "peer" {
			message += " " + f.key + "=" + f.value()
		}
	}
	return message + reason
}

// value is the field's value, a string without its quotes.
func (f field) value() string {
	_, value, _ := strings.Cut(f.text, ":")
	value = strings.TrimSpace(value)
	if plain := ""; json.Unmarshal([]byte(value), &plain) == nil {
		return Safe(plain)
	}
	return value
}

// writerHead is the head that syslog and journald put before a program's line.
var writerHead = regexp.MustCompile(`^(?:[^\[\]{}"]{0,80} [\w./@-]+\[[0-9]+\]|[A-Z][a-z]{2} [ 0-9]{2} [0-9:]{8} \S+ [\w./@-]+): `)

// linePrefix is what loggers put before a message: times, a level, and the module or the caller.
//
//	raft 2026/11/22 19:07:46.470953 DEBUG:
//	2026-01-02T15:04:01.637271Z  INFO app::raft::replica:
//	2019-03-01 10:00:00.1 W |
var linePrefix = regexp.MustCompile(`^(?:raft ?|\[[0-9]+\] )?(?:[\[(]?(?:[IWEFD][0-9]{4,6}|[0-9]+[-/:][-0-9/:.,+TZ]+|[-+][0-9]{2}:[0-9]{2}|(?i:debug|dbg|info|inf|warn|warning|wrn|error|err|fatal|ftl|trace|trc))[\])]?:? +|[IWECND] \| )+` +
	`(?:\w+(?:::\w+)+: |(?:[0-9]+ )?\[?[\w/.-]+\.(?:go|rs|cc):[0-9]+[\]:] )?`)

// withoutPrefix is a log line without the heads of syslog and of its logger.
func withoutPrefix(text string) string {
	rest := text[len(writerHead.FindString(text)):]
	if rest = rest[len(linePrefix.FindString(rest)):]; len(rest) < 8 {
		return text
	}
	return rest
}

var (
	quotedError = regexp.MustCompile(`\berr(?:or)?[= ]"(?:[^"\\]|\\.)+"`)
	payload     = regexp.MustCompile(`([!-~]{24})[!-~]{76,}`)
)

// shorten leaves out the middle of shown text that is wider than n columns. Most of the
// room goes to its end, where the reason stands, or to the end of an error in quotes.
func shorten(text string, n int, ellipsis string) string {
	fits := func() bool { return len(text) <= n || len(text) <= 8*n && lipgloss.Width(text) <= n }
	if fits() {
		return text
	}
	if at := quotedError.FindStringIndex(text); at != nil && at[1] < len(text)-1 {
		text = text[:at[1]] + " " + ellipsis
	}
	if text = payload.ReplaceAllString(text, "$1"+ellipsis); fits() {
		return text
	}
	start := prefix(text, n*2/5)
	if i := strings.LastIndexByte(start, ' '); i > len(start)/2 {
		start = start[:i]
	}
	start += " " + ellipsis + " "
	room := max(n-lipgloss.Width(start), 1)
	end := strings.ToValidUTF8(text[max(len(text)-room, 0):], "") // no rune is wider than its bytes
	if i := strings.IndexByte(end, ' '); i >= 0 && i < len(end)/2 {
		end = end[i+1:]
	}
	return start + end
}
