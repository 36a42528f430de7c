package payload

import (
	"regexp"
	"strings"
)

// openraft 0.10 prints a payload with the program's own Display or Debug, without quotes or escapes:
//
//	entries=[T1-N1.1:blank,T1-N1.2:normal:Set{key:a, value:[b]},..,T1-N1.9:normal:put k]
//	entries:[T1-N1.2:normal:put k], my_vote: <T1-N1:Q>, my_last_log_id: T1-N1.1
//	Entry { log_id: LogId { .. }, payload: normal:Set { key: "a" } }
//
// Its brackets need not be balanced, so a payload ends only where openraft's own text follows, or else with the message.
var (
	// openraftPayload matches what precedes a payload.
	openraftPayload = regexp.MustCompile(`(?:[.-]\d+:|\bpayload[:=] ?)normal:`)

	// openraftNext matches the start of the next entry, or of a membership in the same one. A masked log needs both for its diagnosis.
	openraftNext = regexp.MustCompile(`,(?:\.\.,)?(?:T\d+(?:-N\w+)?|\d+)[.-]\d+:(?:normal:|blank[,\]]|membership:\{voters:)|` +
		`,membership:\{voters:`)

	// openraftEnd matches the end of a list that ends its message.
	openraftEnd = regexp.MustCompile(`\](?:, my_vote: <[\w:-]+>, my_last_log_id: [\w.-]+| now=Instant \{ tv_sec: \d+, tv_nsec: \d+ \})?` +
		`(?:\\+[rn]|\s)*$`)

	// stringField matches a key of JSON or of logfmt, and the opening quote of its value. The groups are the = of logfmt and that quote.
	stringField = regexp.MustCompile(`\w(?:\\*" ?: ?|(=))(\\*")`)
)

// maskOpenraft masks the payloads of openraft's entries, and keeps their log IDs.
func maskOpenraft(line string) string {
	if !strings.Contains(line, "normal:") { // the pattern is slow
		return line
	}

	var secrets []secret
	for at, end := 0, 0; ; {
		m := openraftPayload.FindStringIndex(line[at:])
		if m == nil {
			return replace(line, secrets, secret.mask)
		}

		from := at + m[1]
		if from > end {
			end = findListEnd(line, from)
		}

		at = end
		if next := openraftNext.FindStringIndex(line[from:end]); next != nil {
			at = from + next[0]
		}
		if at > from {
			secrets = append(secrets, secret{from: from, to: at})
		}
	}
}

// findListEnd returns where the last payload of a list ends, given the start of its first.
func findListEnd(line string, from int) int {
	end := findMessageEnd(line, from)
	if tail := openraftEnd.FindStringIndex(line[from:end]); tail != nil {
		return from + tail[0]
	}
	return end
}

// findMessageEnd returns the end of the innermost string field that contains an offset, or else that of the line.
func findMessageEnd(line string, at int) int {
	end := len(line)
	for _, m := range stringField.FindAllStringSubmatchIndex(line[:at], -1) {
		isJSON, begin, quote := m[2] < 0, m[4], line[m[4]:m[5]]
		closing := begin + measureString(line[begin:], quote) - len(quote)
		if closing < at || !strings.HasPrefix(line[closing:], quote) {
			continue
		}

		// Outside JSON, a quote may be a part of the payload.
		if isJSON || openraftEnd.MatchString(line[at:closing]) {
			end = min(end, closing)
		}
	}
	return end
}
