package fetch

import (
	"regexp"
	"strings"
	"time"
)

var (
	// dated finds a date with a time of day near the beginning of a line: in ISO's
	// order, in Go's, in syslog's, in klog's (I0506 10:11:12) and others.
	dated = regexp.MustCompile(`(?:\d{4}[-/.]\d{1,2}[-/.]\d{1,2}|\d{1,2}[-/. ](?:\d{1,2}|[A-Za-z]{3})[-/. ]\d{2,4}|[A-Z][a-z]{2} +\d{1,2}(?: \d{4},?)?|\b[DIWECF]\d{4,6})[T ,_:]*\d{1,2}:\d{2}`)
	// epoch matches a leading Unix time, in seconds or a finer unit.
	epoch = regexp.MustCompile(`^\[?(?:1\d{9}(?:\.\d+)?|1\d{12}|1\d{15}|1\d{18}|1\.\d+e\+?09)\b`)
	// timeKey finds a field that holds the time, in JSON and logfmt.
	timeKey = regexp.MustCompile(`(?:"(?:@?timestamp|time|ts|t|@t|date|datetime|asctime|eventTime|timeMillis|__REALTIME_TIMESTAMP)" ?: ?["\d{]|\b(?:ts|time|t|timestamp)="?\d)`)
)

// dateSearchBytes is how much of a line is searched for a date.
const dateSearchBytes = 160

func hasTimestamp(line string) bool {
	head := line
	if len(head) > dateSearchBytes {
		head = head[:dateSearchBytes]
	}
	if dated.MatchString(head) || epoch.MatchString(head) {
		return true
	}
	if strings.HasPrefix(line, "{") {
		head = line // keys may be in any order
	}
	return timeKey.MatchString(head)
}

// withTimestamp returns the text of a record, prefixed with the store's time if it has none. Indented lines continue the
// previous record and are left unchanged.
func withTimestamp(l Line) string {
	if l.Time.IsZero() || l.Text == "" || strings.ContainsAny(l.Text[:1], " \t") {
		return l.Text
	}
	first, _, _ := strings.Cut(l.Text, "\n")
	if hasTimestamp(first) {
		return l.Text
	}
	return l.Time.UTC().Format(time.RFC3339Nano) + " " + l.Text
}
