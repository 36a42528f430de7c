// Package moment reads the values of --since and --until.
package moment

import (
	"fmt"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// Parse reads one end of a window in logs that end at end: RFC 3339, HH:MM:SS on the day on
// which they end (or the day before, if that is still to come), or a duration before the end.
// It returns NoStamp for the empty string. An error begins with option.
func Parse(option, s string, end time.Time) (model.Stamp, error) {
	if s == "" {
		return model.NoStamp, nil
	}
	if t, err := time.Parse(time.RFC3339Nano, s); err == nil {
		return model.Stamp(t.UnixNano()), nil
	}

	clock, clockErr := time.Parse("15:04:05", s)
	ago, agoErr := time.ParseDuration(strings.TrimPrefix(s, "-"))
	if clockErr != nil && (agoErr != nil || ago < 0) {
		return 0, fmt.Errorf("%s %s: invalid time (hint: 2025-10-20T12:00:00Z, 12:00:00, or 30s for the last 30 seconds)", option, s)
	}
	if end.IsZero() {
		return 0, fmt.Errorf("%s %s: the logs have no timestamps (hint: omit the option)", option, s)
	}
	if clockErr != nil {
		return model.Stamp(end.Add(-ago).UnixNano()), nil
	}

	end = end.UTC()
	t := time.Date(end.Year(), end.Month(), end.Day(), clock.Hour(), clock.Minute(), clock.Second(), clock.Nanosecond(), time.UTC)
	if t.After(end) {
		t = t.AddDate(0, 0, -1)
	}
	return model.Stamp(t.UnixNano()), nil
}
