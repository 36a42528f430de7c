package stamp

import (
	"encoding/binary"
	"time"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// A Clock parses timestamps. It caches the last minute, which consecutive lines usually share. The zero value is ready for
// use. It is not safe for concurrent use.
type Clock struct {
	minute minute // as text
	base   int64  // nanoseconds of that minute
	valid  bool

	Written  time.Time // when the source was last written, for timestamps without a year
	Yearless int64     // number of such timestamps read
	DayOrder DayOrder  // of the source's dates with slashes
	Style    Style     // notation of the timestamp that Read last parsed
}

// A minute is the text of a minute, 2025-10-20T12:00, as two machine words.
type minute struct{ day, time uint64 }

// UnknownYear is used when the year cannot be inferred. It is a leap year, so 29 February is valid.
const UnknownYear = 2000

// IsMonthDay reports whether month and day are in range. It allows 31 days in every month.
func IsMonthDay(month, day int) bool { return inRange(month, 1, 12) && inRange(day, 1, 31) }

func inRange(n, lo, hi int) bool { return lo <= n && n <= hi }

// hasFraction reports whether s begins with fractional seconds.
func hasFraction(s []byte) bool {
	return ascii.IsDigit(ascii.At(s, 1)) && (s[0] == '.' || s[0] == ',')
}

// FromDate combines a date in UTC and a time since midnight.
func FromDate(year, month, day int, since time.Duration) model.Stamp {
	return model.Stamp(time.Date(year, time.Month(month), day, 0, 0, 0, 0, time.UTC).Add(since).UnixNano())
}

// FromMonthDay combines a date without a year and a time since midnight. It chooses the latest year in which the result is
// not after c.Written.
func (c *Clock) FromMonthDay(month, day int, since time.Duration) model.Stamp {
	c.Yearless++
	year := UnknownYear
	at := func() time.Time { return time.Date(year, time.Month(month), day, 0, 0, 0, 0, time.UTC).Add(since) }
	if !c.Written.IsZero() {
		year = c.Written.UTC().Year()
		if at().After(c.Written.Add(48 * time.Hour)) { // allow for any time zone
			year--
		}
	}
	return model.Stamp(at().UnixNano())
}

// FromTimeOfDay places a time without a date on the day of c.Written.
func (c *Clock) FromTimeOfDay(since time.Duration) model.Stamp {
	day := time.Date(UnknownYear, 1, 1, 0, 0, 0, 0, time.UTC)
	if !c.Written.IsZero() {
		day = c.Written.UTC().Truncate(24 * time.Hour)
	}
	return model.Stamp(day.Add(since).UnixNano())
}

// ReadMonth returns the month whose English abbreviation s begins with, as in May, or 0.
func ReadMonth(s []byte) int {
	if len(s) < 3 {
		return 0
	}

	switch string(s[:3]) {
	case "Jan":
		return 1
	case "Feb":
		return 2
	case "Mar":
		return 3
	case "Apr":
		return 4
	case "May":
		return 5
	case "Jun":
		return 6
	case "Jul":
		return 7
	case "Aug":
		return 8
	case "Sep":
		return 9
	case "Oct":
		return 10
	case "Nov":
		return 11
	case "Dec":
		return 12
	}
	return 0
}

// ReadTimeOfDay reads 10:11:12.123456, and returns the time since midnight and the length of the
// text.
func ReadTimeOfDay(s []byte) (time.Duration, int) {
	if !startsWithTimeOfDay(s) {
		return 0, 0
	}

	t := time.Duration(ascii.TwoDigits(s)*3600+ascii.TwoDigits(s[3:])*60+ascii.TwoDigits(s[6:])) * time.Second
	n := 8
	if hasFraction(s[n:]) {
		unit := time.Second
		for n++; n < len(s) && ascii.IsDigit(s[n]); n++ {
			unit /= 10
			t += time.Duration(s[n]-'0') * unit
		}
	}
	return t, n
}

// Read reads a date with time at the start of s, as in 2025-10-20T12:00:00.123Z, and returns it
// with its length, or 0. T or a space separates day and time, and - or / the parts of the date.
// Without a zone it is UTC.
func (c *Clock) Read(s []byte) (model.Stamp, int) {
	if len(s) < 19 {
		return 0, 0
	}

	text := minute{binary.LittleEndian.Uint64(s), binary.LittleEndian.Uint64(s[8:])}
	isCached := text == c.minute && c.valid
	if !isCached && !c.setMinute(s, text) {
		return 0, 0
	}
	if s[16] != ':' || !ascii.IsDigit(s[17]) || !ascii.IsDigit(s[18]) {
		return 0, 0
	}

	t := c.base + int64(ascii.TwoDigits(s[17:]))*int64(time.Second)
	n := 19
	if hasFraction(s[n:]) {
		n++
		var frac, digits int64
		if len(s)-n >= 8 { // usually six or nine digits
			if v, w := ascii.EightDigits(binary.LittleEndian.Uint64(s[n:])); w >= 2 {
				frac, digits, n = int64(v), int64(w), n+w
			}
		}

		for ; n < len(s) && ascii.IsDigit(s[n]); n++ {
			if digits < 9 {
				frac = frac*10 + int64(s[n]-'0')
				digits++
			}
		}
		t += frac * powersOfTen[9-digits]
	}

	c.Style = 0
	if s[10] == 'T' {
		c.Style = withT
	}
	if n < len(s) && s[n] == 'Z' {
		c.Style |= withZone
		return model.Stamp(t), n + 1
	}

	offset, zone := ReadOffset(s[n:])
	if zone > 0 {
		c.Style |= withZone
	}
	return model.Stamp(t - offset), n + zone
}

// setMinute remembers the minute that s begins with, and reports whether it is valid. text holds
// the same bytes.
func (c *Clock) setMinute(s []byte, text minute) bool {
	if !ascii.HasLayout(s, "0000-00-00") && !ascii.HasLayout(s, "0000/00/00") {
		return false
	}
	if !ascii.HasLayout(s[10:], "T00:00") && !ascii.HasLayout(s[10:], " 00:00") {
		return false
	}

	year, month, day := ascii.FourDigits(s), ascii.TwoDigits(s[5:]), ascii.TwoDigits(s[8:])
	hour, mins := ascii.TwoDigits(s[11:]), ascii.TwoDigits(s[14:])
	isDate := inRange(year, 1970, 2200) && IsMonthDay(month, day)
	if !isDate || hour > 24 || mins > 59 {
		return false
	}

	c.base = time.Date(year, time.Month(month), day, hour, mins, 0, 0, time.UTC).UnixNano()
	c.minute, c.valid = text, true
	return true
}

// ReadOffset reads Z, +01:00, +0100, " UTC" or " CEST", and returns the offset in nanoseconds and
// the length of the text.
func ReadOffset(s []byte) (offset int64, n int) {
	if len(s) == 0 {
		return 0, 0
	}

	switch s[0] {
	case 'Z':
		return 0, 1
	case '+', '-':
		if len(s) < 5 || !ascii.IsDigit(s[1]) || !ascii.IsDigit(s[2]) {
			return 0, 0
		}

		hours, rest, n := ascii.TwoDigits(s[1:]), s[3:], 5
		if rest[0] == ':' {
			rest, n = rest[1:], 6
		}
		if !ascii.HasLayout(rest, "00") || hours > 14 {
			return 0, 0
		}

		offset = int64(hours*60+ascii.TwoDigits(rest)) * int64(time.Minute)
		if s[0] == '-' {
			offset = -offset
		}
		return offset, n
	case ' ':
		if len(s) >= 4 && string(s[1:4]) == "UTC" {
			return 0, 4
		}
		if len(s) > 5 && (ascii.HasPrefix(s[3:], "T ") || ascii.HasPrefix(s[4:], "T ")) { // CET, CEST
			end := 4
			if s[4] != ' ' {
				end = 5
			}
			if minutes, ok := zoneOffsets[string(s[1:end])]; ok {
				return int64(minutes) * int64(time.Minute), end
			}
		}
	}
	return 0, 0
}

// FromUnixFloat converts seconds, milliseconds, microseconds or nanoseconds since 1970. The size
// of f decides the unit.
func FromUnixFloat(f float64) model.Stamp {
	switch {
	case f <= 0:
		return model.NoStamp
	case f < 1e11:
		return model.Stamp(f * 1e9)
	case f < 1e14:
		return model.Stamp(f * 1e6)
	case f < 1e17:
		return model.Stamp(f * 1e3)
	case f < 9e18:
		return model.Stamp(f)
	}
	return model.NoStamp
}

// FromUnix is FromUnixFloat for integers, without rounding.
func FromUnix(n uint64) model.Stamp {
	switch {
	case n < 1e11:
		return model.Stamp(n * 1e9)
	case n < 1e14:
		return model.Stamp(n * 1e6)
	case n < 1e17:
		return model.Stamp(n * 1e3)
	case n < 9e18:
		return model.Stamp(n)
	}
	return model.NoStamp
}

// ParseUnixSeconds reads 1715000000.1234 without rounding.
func ParseUnixSeconds(s string) (model.Stamp, bool) {
	whole, n := ascii.ReadUint([]byte(s))
	if n < 9 || n > 10 {
		return 0, false
	}

	t := int64(whole) * int64(time.Second)
	if n < len(s) {
		if s[n] != '.' {
			return 0, false
		}
		unit := int64(time.Second)
		for _, c := range s[n+1:] {
			if c < '0' || c > '9' {
				return 0, false
			}
			unit /= 10
			t += int64(c-'0') * unit
		}
	}
	return model.Stamp(t), true
}

var powersOfTen = [...]int64{1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9}

// startsWithTimeOfDay is ascii.HasLayout(s, "00:00:00") without the loop, since it runs for every line.
func startsWithTimeOfDay(s []byte) bool {
	return len(s) >= 8 && s[2] == ':' && s[5] == ':' &&
		ascii.IsDigit(s[0]) && ascii.IsDigit(s[1]) && ascii.IsDigit(s[3]) && ascii.IsDigit(s[4]) && ascii.IsDigit(s[6]) && ascii.IsDigit(s[7])
}
