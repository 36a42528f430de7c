package logtext

import (
	"cmp"
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
)

// Essence returns the most informative part of a log line: the message and the error of a JSON line, or else the text after
// the timestamp and the level.
func Essence(text string) string {
	if call := describeCall(text); call != "" {
		return call
	}

	text = strings.TrimSpace(Safe(text))
	if statement := describeStatement(text); statement != "" {
		return statement
	}

	open := strings.IndexByte(text, '{')
	if open < 0 || len(text) > maxJSONBytes {
		return withoutPrefix(text)
	}

	fields, isComplete := objectFields(text[open:])
	if record := describeFields(text[open:], fields); record != "" {
		return record
	}

	slices.SortStableFunc(fields, func(a, b field) int { return cmp.Compare(a.weight(), b.weight()) })
	if i := slices.IndexFunc(fields, func(f field) bool { return f.key == "kind" }); i >= 0 && fields[0].weight() > 0 {
		fields = slices.Concat(fields[i:i+1], fields[:i], fields[i+1:]) // an event without a message
	} else if len(fields) == 0 || fields[0].weight() > 1 { // it has no message, like the output of a status command
		return withoutPrefix(text)
	}

	const minMessage = 12 // a shorter message is less informative than the other fields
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

	if fields[0].value() == "raft" || fields[0].key == "kind" {
		return describeEvent(message, rest) + reason
	}

	isTerse := len(fields[0].value()) < minMessage && reason == ""
	for _, f := range rest {
		isLocator := f.key == "peer" || f.key == "path" || strings.HasSuffix(f.key, "cluster-id")
		isFigure := figure.MatchString(f.value()) || strings.HasSuffix(f.key, "-index")
		if isTerse || isLocator || isFigure {
			message += " " + f.key + "=" + f.value()
		}
	}

	if reason != "" {
		message = strings.TrimSuffix(message, ":")
	} else if !isComplete && !strings.HasSuffix(message, "…") { // the rest of the line may have an error
		message += " …"
	}
	return message + reason
}

// figure matches a duration or a size.
var figure = regexp.MustCompile(`^(?:[0-9.]+(?:ns|µs|us|ms|s|m|h))+$|^[0-9.]+ ?[kKMGT]?i?B$`)

// tracerKeys describe where an event comes from, not what happened.
var tracerKeys = []string{"seq", "request", "at", "func", "guards", "tracer", "tracer_process", "covers", "sites"}

// describeEvent writes one of raftdiag's own events as in "sent MsgAppResp 2->1 term=2 index=55", without flags at their defaults.
func describeEvent(kind string, fields []field) string {
	values, rest := map[string]string{}, ""
	for _, f := range fields {
		values[f.key] = f.value()
	}

	isMessage := values["type"] != "" && values["from"] != "" && values["to"] != ""
	if isMessage {
		kind += " " + values["type"] + " " + values["from"] + "->" + values["to"]
	}

	for _, f := range fields {
		if slices.Contains(tracerKeys, f.key) {
			continue
		}
		pair := f.key + "=" + f.value()
		isDefault := slices.Contains([]string{"reject=false", "paused=false", "learner=false", "pending_snapshot=0", "recent_active=true"}, pair)
		if !isDefault && !(isMessage && slices.Contains([]string{"type", "from", "to"}, f.key)) {
			rest += " " + pair
		}
	}
	return kind + rest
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

// writerHead matches the prefix that syslog and journald put before a program's line.
var writerHead = regexp.MustCompile(`^(?:[^\[\]{}"]{0,80} [\w./@-]+\[[0-9]+\]|[A-Z][a-z]{2} [ 0-9]{2} [0-9:]{8} \S+ [\w./@-]+): `)

// linePrefix is what loggers put before a message: times, a level, and the module or the caller.
//
//	raft 2026/11/22 19:07:46.470953 DEBUG:
//	2026-01-02T15:04:01.637271Z  INFO app::raft::replica:
//	2019-03-01 10:00:00.1 W |
var linePrefix = regexp.MustCompile(`^(?:raft ?|\[(?:[0-9]+|[a-z-]+)\] )?(?:[\[(]?(?:[IWEFD][0-9]{4,6}|[0-9]+[-/:][-0-9/:.,+TZ]+|[-+][0-9]{2}:[0-9]{2}|(?i:debug|dbg|info|inf|warn|warning|wrn|error|err|fatal|ftl|trace|trc))[\])]?:? +|[IWECND] \| )+` +
	`(?:\w+(?:::\w+)+: |\w+(?:::\w+)*\] |(?:[0-9]+ ){0,2}\[?[\w/.-]+\.(?:go|rs|cc|cpp):[0-9]+[\]:] )?`)

// ovsPrefix is the time, sequence number, module and level of Open vSwitch.
var ovsPrefix = regexp.MustCompile(`^[-0-9T:.]+Z\|[0-9]+\|[^|]+\|[A-Z]+\|`)

// openraftPrefix is the spans and the target of a line of openraft.
var openraftPrefix = regexp.MustCompile(`^(?:\w+(?:\{[^{}]*\})?:)+ openraft(?:::\w+)+: `)

// logfmtPrefix is the time, the level and the message of logrus and slog. It captures the message.
var logfmtPrefix = regexp.MustCompile(`^(?:time|ts|t)="?[0-9][^ "]*"? (?:level|lvl)=\w+ msg=(?:"((?:[^"\\]|\\.)*)")?`)

// withoutPrefix strips the prefixes of syslog and of the logger from a line.
func withoutPrefix(text string) string {
	rest := text[len(writerHead.FindString(text)):]
	if head := logfmtPrefix.FindStringSubmatch(rest); head != nil && len(rest) > len(head[0])-len(head[1]) {
		return strings.ReplaceAll(head[1], `\"`, `"`) + rest[len(head[0]):]
	}

	rest = rest[len(ovsPrefix.FindString(rest)):]
	rest = rest[len(linePrefix.FindString(rest)):]
	if len(rest) < 8 {
		return text
	}
	return rest[len(openraftPrefix.FindString(rest)):]
}

var (
	quotedError = regexp.MustCompile(`\berr(?:or)?[= ]"(?:[^"\\]|\\.)+"`)
	payload     = regexp.MustCompile(`([!-~]{24})[!-~]{76,}`)

	// laterEntries matches a list of several entries as JSON prints it. It captures the key and the first entry.
	laterEntries = regexp.MustCompile(`(?i)(\bentries=\[\{[^{}]*\})(?:, ?\{[^{}]*\})+\]`)

	// maskedEntries matches what is left of such a list if its contents are masked. It captures the key.
	maskedEntries = regexp.MustCompile(`(?i)(\bentries=)\[\{[^{}]*"\*\*\*"[^{}]*\}[^\[\]{}]*\]`)

	// byteList matches a payload as Go and Rust print it, even in a truncated line. A list of members is shorter than 16.
	byteList = regexp.MustCompile(`(\[(?:[0-9]{1,3}[, ]+){4})[0-9]{1,3}(?:[, ]+[0-9]{1,3}\b){11,}(?:,? ?…)?`)
)

// Shorten cuts text that has more than n characters. It drops the fields after a quoted error, then the bulk of
// encoded payloads and of entries, and then the beginning: the reason and the figures are at the end.
func Shorten(text string, n int, ellipsis string) string {
	fits := func() bool { return utf8.RuneCountInString(text) <= n }
	if fits() {
		return text
	}
	if at := quotedError.FindStringIndex(text); at != nil && at[1] < len(text)-1 {
		text = text[:at[1]] + " " + ellipsis
	}

	text = byteList.ReplaceAllString(text, "$1"+ellipsis)
	text = payload.ReplaceAllString(text, "$1"+ellipsis)
	text = laterEntries.ReplaceAllString(text, "$1,"+ellipsis+"]")
	if fits() {
		return text
	}

	text = maskedEntries.ReplaceAllString(text, "$1["+ellipsis+"]")
	if fits() {
		return text
	}

	runes := []rune(text)
	end := string(runes[len(runes)-max(n-utf8.RuneCountInString(ellipsis)-1, 1):])
	if i := strings.IndexByte(end, ' '); i >= 0 && i < len(end)/3 {
		end = end[i+1:]
	}
	return ellipsis + " " + end
}
