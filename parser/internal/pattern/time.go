package pattern

import (
	"slices"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// {time} is a clock with any date before it, or a number:
//
//	2025-10-20T12:00:00.123Z    20/Oct/2025:12:00:00    1020 12:00:00,123    Mon, Oct 20 2025 3:00:00 PM    545    1.7609616e+09

// maxTimeLengths is how many ends a time may have: a clock with and without its fraction, PM and zone, and a number's three.
const maxTimeLengths = 7

// appendTimeLengths appends the lengths of the times with which s begins, the longest first.
func appendTimeLengths(lengths []int, s []byte) []int {
	const longestTime = 64
	s = s[:min(len(s), longestTime)]

	lengths = appendNumberLengths(lengths, s)
	for _, from := range [...]int{0, measureNumericDate(s), measureShortDate(s), measureSpeltDate(s)} {
		if n := measureClock(s[from:]); n > 0 {
			lengths = appendClockLengths(lengths, s, from+n)
			break
		}
	}

	slices.Reverse(lengths)
	return lengths
}

// ClockLength returns the length of the date and clock with which s begins, or 0.
func ClockLength(s []byte) int {
	var room [maxTimeLengths]int
	lengths := appendTimeLengths(room[:0], s)
	if len(lengths) == 0 || !slices.Contains(s[:lengths[0]], ':') {
		return 0
	}
	return lengths[0]
}

func appendNumberLengths(lengths []int, s []byte) []int {
	n := countDigits(s, 0)
	if n == 0 {
		return lengths
	}

	lengths = append(lengths, n)
	if ascii.At(s, n) == '.' && countDigits(s, n+1) > 0 {
		n += 1 + countDigits(s, n+1)
		lengths = append(lengths, n)
	}
	for _, e := range [...]string{"e+", "e"} {
		if ascii.HasPrefix(s[n:], e) && countDigits(s, n+len(e)) > 0 {
			return append(lengths, n+len(e)+countDigits(s, n+len(e)))
		}
	}
	return lengths
}

// appendClockLengths appends n, which is the end of the seconds, and the end of each optional part that follows.
func appendClockLengths(lengths []int, s []byte, n int) []int {
	lengths = append(lengths, n)
	if c := ascii.At(s, n); (c == '.' || c == ',' || c == ':') && countDigits(s, n+1) > 0 {
		n += 1 + countDigits(s, n+1)
		lengths = append(lengths, n)
	}
	if ascii.HasAnyPrefix(s[n:], " AM", " PM") && !ascii.InIdentifier[ascii.At(s, n+len(" PM"))] {
		n += len(" PM")
		lengths = append(lengths, n)
	}

	switch c := ascii.At(s, n); {
	case c == 'Z':
		return append(lengths, n+1)
	case c != '+' && c != '-':
	case ascii.HasLayout(s[n+1:], "00:00"):
		return append(lengths, n+len("+00:00"))
	case ascii.HasLayout(s[n+1:], "0000"):
		return append(lengths, n+len("+0000"))
	}
	return lengths
}

func countDigits(s []byte, from int) int { return digits.Span(s[min(from, len(s)):], len(s)) }

func measureClock(s []byte) int {
	hours := countDigits(s, 0)
	if hours < 1 || hours > 2 || !ascii.HasLayout(s[hours:], ":00:00") {
		return 0
	}
	return hours + len(":00:00")
}

var (
	inDate    = ascii.NewSet("-/.")
	afterDate = ascii.NewSet("T _:-")
)

// measureNumericDate measures 2025-10-20T and 20/Oct/2025:, with the byte that follows the date.
func measureNumericDate(s []byte) int {
	first := countDigits(s, 0)
	if first == 0 || !inDate[ascii.At(s, first)] {
		return 0
	}

	second := first + 1 + ascii.InIdentifier.Span(s[first+1:], len(s))
	if second == first+1 || !inDate[ascii.At(s, second)] {
		return 0
	}

	third := second + 1 + countDigits(s, second+1)
	switch {
	case third == second+1:
	case ascii.HasPrefix(s[third:], ", "):
		return third + len(", ")
	case afterDate[ascii.At(s, third)]:
		return third + 1
	}
	return 0
}

// measureShortDate measures "1020 ", "10-20 " and "20251020 ".
func measureShortDate(s []byte) int {
	for _, layout := range [...]string{"0000 ", "00-00 ", "00/00 ", "00000000 "} {
		if ascii.HasLayout(s, layout) {
			return len(layout)
		}
	}
	return 0
}

// measureSpeltDate measures "Oct 20 " and "20 Oct ", with any weekday before it and any year after it.
func measureSpeltDate(s []byte) int {
	name := func(at int) int {
		if len(s) < at+3 || !ascii.IsUpper(s[at]) || !ascii.IsLower(s[at+1]) || !ascii.IsLower(s[at+2]) {
			return 0
		}
		return endOfDatePart(s, at+3)
	}
	day := func(at int) int {
		if n := countDigits(s, at); n == 1 || n == 2 {
			return endOfDatePart(s, at+n)
		}
		return 0
	}

	for _, from := range [...]int{name(0), 0} {
		end := 0
		if month := name(from); month > 0 {
			end = day(month)
		} else if d := day(from); d > 0 {
			end = name(d)
		}

		if end > 0 && ascii.HasLayout(s[end:], "0000 ") {
			return end + len("0000 ")
		} else if end > 0 {
			return end
		}
	}
	return 0
}

// endOfDatePart returns the offset after the space, or the comma and the space, at an offset. It is 0 if there is none.
func endOfDatePart(s []byte, at int) int {
	for _, separator := range [...]string{" ", ", "} {
		if ascii.HasPrefix(s[at:], separator) {
			return at + len(separator)
		}
	}
	return 0
}
