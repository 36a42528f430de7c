package stamp

import (
	"bytes"
	"regexp"
	"strconv"
	"time"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// A DayOrder is what comes first in dates such as 05/06/2024.
type DayOrder uint8

const (
	noSlashedDates DayOrder = iota // there are no such dates
	monthFirst                     // the default
	dayFirst
	AmbiguousOrder // both readings fit all dates; the month is taken to be first
)

var slashedDate = regexp.MustCompile(`\b(\d{1,2})/(\d{1,2})/(\d{4})[ ,T]{1,2}(\d{1,2}):(\d\d)(?::(\d\d))?`)

// FindDayOrder infers the day order from all dates in text. A number above 12 must be the day. Otherwise it prefers the
// order in which time runs backwards less often, and then the one with a much shorter time span.
func FindDayOrder(text []byte) DayOrder {
	first := text[:min(len(text), 1<<13)]
	if !hasSlashedYear(first) {
		return noSlashedDates
	}

	var last, begin [2]time.Time
	var falls [2]int
	differ := false
	for _, m := range slashedDate.FindAllSubmatch(text, 1<<16) {
		var n [7]int
		for i := 1; i < len(m); i++ {
			n[i], _ = strconv.Atoi(string(m[i]))
		}

		a, b := n[1], n[2]
		switch {
		case a > 12 && b <= 12:
			return dayFirst
		case b > 12 && a <= 12:
			return monthFirst
		}

		differ = differ || a != b
		for i, month := range [...]int{a, b} {
			t := time.Date(n[3], time.Month(month), a+b-month, n[4], n[5], n[6], 0, time.UTC)
			if begin[i].IsZero() {
				begin[i] = t
			} else if t.Before(last[i]) {
				falls[i]++
			}
			last[i] = t
		}
	}

	month, day := last[0].Sub(begin[0]).Abs(), last[1].Sub(begin[1]).Abs()
	switch {
	case !differ:
		return monthFirst // both are the same
	case falls[0] < falls[1], falls[0] == falls[1] && month < day/10:
		return monthFirst
	case falls[1] < falls[0], day < month/10:
		return dayFirst
	}
	return AmbiguousOrder
}

// hasSlashedYear reports whether text matches slashedDate, without running the slow regexp over all of it.
func hasSlashedYear(text []byte) bool {
	for i := 0; ; i++ {
		n := bytes.IndexByte(text[i:], '/')
		i += n
		if n < 0 || i+4 >= len(text) {
			return false
		}
		isBeforeYear := i > 0 && ascii.HasLayout(text[i-1:], "0/0000")
		if isBeforeYear && slashedDate.Match(text[max(i-6, 0):min(i+16, len(text))]) {
			return true
		}
	}
}
