package intake

import (
	"strconv"
	"strings"
	"time"
)

// parseTimeCell parses a cell that holds only a timestamp, in the formats of log services and
// spreadsheets.
func parseTimeCell(s string) (time.Time, bool) {
	s = strings.Trim(s, " \t\"'\u00a0\u202f")
	if len(s) < 8 || len(s) > 64 {
		return time.Time{}, false
	}
	if t, n := parseTimestamp(s); n > 0 && strings.Trim(s[n:], " \t") == "" {
		return t, true
	}
	if t, ok := sinceEpoch(s); ok {
		return t, true
	}

	signs, digits := 0, 0
	for i := range len(s) {
		switch {
		case isDigit(s[i]):
			digits++
		case s[i] == ':':
			signs++
		}
	}

	if signs == 0 || digits < 7 { // 1/2/06 3:04 PM
		return time.Time{}, false
	}

	s = spaces.Replace(s)
	for _, layout := range layouts {
		if t, err := time.Parse(layout, s); err == nil && t.Year() > 1990 {
			return t, true
		}
	}
	return time.Time{}, false
}

// spaces normalises the separators that log services put between date and time.
var spaces = strings.NewReplacer("\u202f", " ", "\u00a0", " ", " @ ", " ", " at ", " ")

// layouts are the formats that parseTimestamp does not handle. Dates with slashes are tried month first, which is good enough to
// detect the sort order. The parser decides from all the log's dates; see hasSlashDate.
var layouts = []string{
	"Jan 2, 2006 15:04:05.999999999", "Jan 2, 2006 15:04:05.999999999 MST", "Jan 2, 2006, 3:04:05.999999999 PM", "Jan 2, 2006 3:04:05.999999999 PM",
	"January 2, 2006 15:04:05.999999999", "January 2nd 2006, 15:04:05.999999999", "January 2nd 2006, 15:04:05.999",
	"2 Jan 2006 15:04:05.999999999", "2 Jan 2006, 15:04:05.999999999", "02/Jan/2006:15:04:05 -0700", "02/Jan/2006:15:04:05.999999999 -0700",
	"Mon, 02 Jan 2006 15:04:05 MST", "Mon, 02 Jan 2006 15:04:05 -0700", "Mon Jan _2 15:04:05 2006", "Mon Jan _2 15:04:05 MST 2006",
	"2.1.2006 15:04:05.999999999", "2.1.2006 15:04", "2.1.2006, 15:04:05.999999999",
	"1/2/2006 3:04:05.999999999 PM", "1/2/2006, 3:04:05.999999999 PM", "1/2/2006 3:04 PM",
	"1/2/2006 15:04:05.999999999", "1/2/2006, 15:04:05.999999999", "1/2/2006 15:04",
	"2/1/2006 15:04:05.999999999", "2/1/2006, 15:04:05.999999999", "2/1/2006 15:04",
	"1/2/06 3:04:05.999999999 PM", "1/2/06 15:04:05.999999999", "2006/1/2 15:04:05.999999999", "2006/1/2 15:04", "2006-1-2 15:04:05", "2006-01-02 15:04",
}

// hasSlashDate reports whether a time has a date such as 05/06/2024.
func hasSlashDate(s string) bool {
	day, rest, _ := strings.Cut(s, "/")
	month, year, _ := strings.Cut(rest, "/")
	isDayOrMonth := func(s string) bool { return len(s) <= 2 && parseDigits(s) > 0 }
	hasYear := len(year) > 4 && parseDigits(year[:4]) > 0
	return hasYear && isDayOrMonth(day) && isDayOrMonth(month)
}

// sinceEpoch reads seconds, milliseconds, microseconds or nanoseconds since 1970.
func sinceEpoch(s string) (time.Time, bool) {
	whole, part, _ := strings.Cut(s, ".")
	n, err := strconv.ParseInt(whole, 10, 64)
	if err != nil || len(whole) < 9 {
		return time.Time{}, false
	}

	for _, c := range part {
		if c < '0' || c > '9' {
			return time.Time{}, false
		}
	}

	var t time.Time
	switch {
	case n < 1e11:
		nanos, _ := strconv.ParseInt((part + "000000000")[:9], 10, 64)
		t = time.Unix(n, nanos)
	case n < 1e14:
		t = time.UnixMilli(n)
	case n < 1e17:
		t = time.UnixMicro(n)
	default:
		t = time.Unix(0, n)
	}
	return t.UTC(), t.Year() > 1990 && t.Year() < 2100
}

func isDigit(c byte) bool { return c-'0' <= 9 }

// parseDigits returns the value of a string of decimal digits, or -1.
func parseDigits(s string) int {
	n := 0
	for i := range len(s) {
		if !isDigit(s[i]) {
			return -1
		}
		n = n*10 + int(s[i]-'0')
	}
	return n
}

// parseTimestamp parses a year-first timestamp at the start of s and returns its length, or 0: 2024-05-06T10:11:12.123Z, 2024/05/06
// 10:11:12,123 +0200.
func parseTimestamp(s string) (time.Time, int) {
	hasClock := len(s) >= 19 && s[13] == ':' && s[16] == ':'
	if !hasClock || !hasDateSeparators(s) {
		return time.Time{}, 0
	}

	y, m, d, h, mi, sec := parseDigits(s[:4]), parseDigits(s[5:7]), parseDigits(s[8:10]), parseDigits(s[11:13]), parseDigits(s[14:16]),
		parseDigits(s[17:19])
	isValidDate := y >= 1990 && inRange(m, 1, 12) && inRange(d, 1, 31)
	isValidTime := inRange(h, 0, 24) && inRange(mi, 0, 59) && inRange(sec, 0, 60)
	if !isValidDate || !isValidTime {
		return time.Time{}, 0
	}

	n, nanos := 19, 0
	if n+1 < len(s) && isOneOf(s[n], ".,") && isDigit(s[n+1]) {
		unit := int(1e8)
		for n++; n < len(s) && isDigit(s[n]); n++ {
			nanos += int(s[n]-'0') * unit
			unit /= 10
		}
	}

	t := time.Date(y, time.Month(m), d, h, mi, sec, nanos, time.UTC)
	rest := s[n:]
	space := len(rest) > 1 && rest[0] == ' '
	if space {
		rest = rest[1:]
	}

	switch {
	case strings.HasPrefix(rest, "Z"), strings.HasPrefix(rest, "UTC"), strings.HasPrefix(rest, "GMT"):
		n += 1
		if rest[0] != 'Z' {
			n += 2
		}
		if space {
			n++
		}
	case len(rest) >= 5 && isOneOf(rest[0], "+-") && parseDigits(rest[1:3]) >= 0:
		w, minutes := 5, rest[3:5]
		if rest[3] == ':' && len(rest) >= 6 {
			w, minutes = 6, rest[4:6]
		}

		if m := parseDigits(minutes); m >= 0 {
			off := time.Duration(parseDigits(rest[1:3])*60+m) * time.Minute
			if rest[0] == '-' {
				off = -off
			}
			t = t.Add(-off)
			n += w
			if space {
				n++
			}
		}
	}
	return t, n
}

func hasDateSeparators(s string) bool {
	return isOneOf(s[4], "-/.") && s[7] == s[4] && isOneOf(s[10], "T _")
}

func inRange(n, low, high int) bool { return n >= low && n <= high }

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
	for i := 0; i+8 < len(line) && i < 200; i++ {
		if i > 0 && isAlphanumeric(line[i-1]) && line[i-1] != 'T' && !mayTouchTimestamp(line[:i]) {
			continue
		}

		switch c := line[i]; {
		case c == '2' || c == '1' && line[i+1] == '9':
			if t, n := parseTimestamp(line[i:]); n > 0 {
				return t, i + n
			}
		case c >= 'A' && c <= 'S': // May 11 14:18:36
			if i+15 <= len(line) && line[i+3] == ' ' && line[i+9] == ':' {
				if t, err := time.Parse("Jan _2 15:04:05", line[i:i+15]); err == nil {
					return t.AddDate(noYear, 0, 0), i + 15
				}
			}
			hasKlogLayout := i+21 <= len(line) && line[i+5] == ' ' && line[i+8] == ':'
			if hasKlogLayout && isOneOf(c, "IWEF") {
				if t, err := time.Parse("0102 15:04:05.000000", line[i+1:i+21]); err == nil {
					return t.AddDate(noYear, 0, 0), i + 21
				}
			}
		}
	}
	return time.Time{}, 0
}

// mayTouchTimestamp reports whether loggers print s without a space before the time: the prefix of etcd's raft, or a terminal's code
// for a colour.
func mayTouchTimestamp(s string) bool {
	code, ok := strings.CutSuffix(s, "m")
	return s == "raft" || ok && strings.HasSuffix(strings.TrimRight(code, "0123456789;"), "\x1b[")
}

// normalTime converts the time in a cell to RFC 3339. It keeps a date with slashes, since the parser infers the order of day and
// month from the whole log.
func normalTime(cell string) string {
	t, ok := parseTimeCell(cell)
	if !ok || hasSlashDate(cell) {
		return cell
	}
	return t.UTC().Format(time.RFC3339Nano)
}

// noYear is the placeholder year of timestamps that have none.
const noYear = 2000

func isLetter(c byte) bool { return c|0x20 >= 'a' && c|0x20 <= 'z' }

func isAlphanumeric(c byte) bool { return isDigit(c) || isLetter(c) }

func isOneOf(c byte, set string) bool { return strings.IndexByte(set, c) >= 0 }
