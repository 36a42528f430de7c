package fetch

import (
	"errors"
	"fmt"
	"time"
)

// A Range is the half-open time range [Since, Until).
type Range struct {
	Since, Until time.Time
}

// Holds reports whether t is in the range.
func (r Range) Holds(t time.Time) bool {
	return !t.Before(r.Since) && t.Before(r.Until)
}

// String returns "from TIME to TIME".
func (r Range) String() string {
	const layout = "2006-01-02 15:04:05 UTC"
	return "from " + r.Since.UTC().Format(layout) + " to " + r.Until.UTC().Format(layout)
}

// DefaultUntil is the default of --until. Collectors deliver late, and a node whose newest lines are missing looks stopped.
const DefaultUntil = "1m"

// ParseRange parses the values of --since and --until. Each is a time or a duration: since counts back from the end of the
// range, and until from now. An empty until means now.
func ParseRange(since, until string, now time.Time) (Range, error) {
	r := Range{Until: now}
	var err error
	if until != "" {
		if r.Until, err = readTime(until, now); err != nil {
			return r, fmt.Errorf("--until: %w", err)
		}
	}

	if r.Since, err = readTime(since, r.Until); err != nil {
		return r, fmt.Errorf("--since: %w", err)
	}
	if !r.Since.Before(r.Until) {
		return r, fmt.Errorf("the range ends before it begins: %s", r)
	}
	return r, nil
}

func readTime(text string, before time.Time) (time.Time, error) {
	if d, err := time.ParseDuration(text); err == nil && d >= 0 {
		return before.Add(-d), nil
	}

	var days int
	if n, err := fmt.Sscanf(text+"\n", "%dd\n", &days); n == 1 && err == nil && days >= 0 {
		return before.AddDate(0, 0, -days), nil
	}

	for _, layout := range []string{time.RFC3339Nano, "2006-01-02T15:04:05", "2006-01-02 15:04:05",
		"2006-01-02T15:04", "2006-01-02 15:04", "2006-01-02"} {
		if t, err := time.Parse(layout, text); err == nil {
			return t, nil
		}
	}
	return time.Time{}, errors.New("expected a time such as 2026-12-01T15:04:05Z, or a duration such as 90m or 2d")
}
