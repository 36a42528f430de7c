package intake

import (
	"bytes"
	"regexp"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// parseTimeCell parses a cell that holds only a timestamp with a year, as log services and spreadsheets write it. Dates with
// slashes are tried month first, which is good enough to detect the sort order.
func parseTimeCell(s string) (time.Time, bool) {
	s = strings.Trim(s, " \t\"'\u00a0\u202f")
	if len(s) < 8 || len(s) > 64 {
		return time.Time{}, false
	}
	if !strings.Contains(s, ":") {
		return plausibleTime(parseUnixTime(s))
	}

	var clock stamp.Clock
	if t, n := clock.Read(ascii.Bytes(s)); n == len(s) {
		return plausibleTime(t)
	}

	text := ascii.Bytes(spaces.Replace(s))
	m, ok := clock.Find(text, 0)
	beginsCell := m.From == 0 || stamp.IsWeekday(bytes.TrimRight(text[:m.From], ", "))
	if !ok || m.Guess != stamp.Exact || !beginsCell || m.To != len(text) {
		return time.Time{}, false
	}
	return plausibleTime(m.Time)
}

// spaces normalises the separators that log services put between date and time.
var spaces = strings.NewReplacer("\u202f", " ", "\u00a0", " ", "_", " ", " @ ", " ", " at ", " ")

// parseUnixTime reads seconds, milliseconds, microseconds or nanoseconds since 1970, or returns NoStamp.
func parseUnixTime(s string) model.Stamp {
	if t, ok := stamp.ParseUnixSeconds(s); ok {
		return t
	}

	whole, fraction, _ := strings.Cut(s, ".")
	n, ok := ascii.ParseUint(ascii.Bytes(whole))
	if !ok || strings.Trim(fraction, "0123456789") != "" {
		return model.NoStamp
	}
	return stamp.FromUnix(n)
}

// plausibleTime rejects the years in which no log is written, since a counter may look like a Unix time.
func plausibleTime(s model.Stamp) (time.Time, bool) {
	t := s.Time()
	return t, t.Year() > 1990 && t.Year() < 2100
}

// findTimestamp finds the time that a line of a log prints near its start, or anywhere in a JSON object.
func findTimestamp(line string) (time.Time, bool) {
	t, end := locateTimestamp(line)
	return t, end > 0
}

// timeKeys precede the time in a JSON object.
var timeKeys = [...]string{`"ts":`, `"time":`, `"timestamp":`, `"@timestamp":`, `"t":`, `"date":`, `"__REALTIME_TIMESTAMP":`}

// locateTimestamp is findTimestamp, and returns where the time ends, or 0.
func locateTimestamp(line string) (t time.Time, end int) {
	if value, ok := strings.CutPrefix(line, journalTime); ok {
		if t, ok := parseTimeCell(value); ok {
			return t, len(line)
		}
	}

	for _, key := range timeKeys {
		if !strings.HasPrefix(line, "{") {
			break
		}
		if _, value, ok := strings.Cut(line, key); ok {
			value = strings.TrimPrefix(strings.TrimLeft(value, " "), `"`)
			n := max(strings.IndexAny(value, `",}`), 0)
			if t, ok := parseTimeCell(value[:n]); ok {
				return t, len(line) - len(value) + n
			}
		}
	}

	line = line[:min(len(line), 400)]
	for i := range min(len(line), 200) {
		isInWord := i > 0 && ascii.IsAlnum(line[i-1]) && line[i-1] != 'T' && !mayTouchTimestamp(line[:i])
		if isInWord {
			continue
		}
		if t, n := readHeaderTime(ascii.Bytes(line[i:])); n > 0 {
			return t, i + n
		}
	}
	return time.Time{}, 0
}

// readHeaderTime reads the timestamp at the start of s, and returns its length, or 0. It takes only the usual notations of loggers,
// since the title of an export has a date in one of the others.
func readHeaderTime(s []byte) (time.Time, int) {
	var clock stamp.Clock
	switch {
	case ascii.HasLayout(s, "0000?00?00?00:00:00"):
		at, n := clock.Read(s)
		if n == 0 { // other separators, as in 2024.05.06
			if m, _ := clock.Find(s, 0); m.From == 0 {
				at, n = m.Time, m.To
			}
		}
		if t, ok := plausibleTime(at); ok {
			return t, n
		}

	case stamp.ReadMonth(s) > 0 && ascii.HasLayout(s, "??? ?0 00:00:00"): // syslog
		const length = len(time.Stamp)
		if m, _ := clock.Find(s[:length], 0); m.Guess == stamp.YearGuessed {
			return m.Time.Time(), length
		}

	case isOneOf(s[0], "IWEF") && ascii.HasLayout(s[1:], "0000 00:00:00.000000"): // klog
		const dateLength = len("I0506 ")
		since, n := stamp.ReadTimeOfDay(s[dateLength:])
		return clock.FromMonthDay(ascii.TwoDigits(s[1:]), ascii.TwoDigits(s[3:]), since).Time(), dateLength + n
	}
	return time.Time{}, 0
}

// mayTouchTimestamp reports whether loggers print s without a space before the time: the prefix of etcd's raft, or a terminal's code
// for a colour.
func mayTouchTimestamp(s string) bool {
	code, ok := strings.CutSuffix(s, "m")
	return s == "raft" || ok && strings.HasSuffix(strings.TrimRight(code, "0123456789;"), "\x1b[")
}

// slashDate matches a date such as 05/06/2024.
var slashDate = regexp.MustCompile(`^\d\d?/\d\d?/\d{4}`)

// normalTime converts the time in a cell to RFC 3339. It keeps a date with slashes, since the parser infers the order of day and
// month from the whole log.
func normalTime(cell string) string {
	t, ok := parseTimeCell(cell)
	if !ok || slashDate.MatchString(cell) {
		return cell
	}
	return t.UTC().Format(time.RFC3339Nano)
}

func isOneOf(c byte, set string) bool { return strings.IndexByte(set, c) >= 0 }
