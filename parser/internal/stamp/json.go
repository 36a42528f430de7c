package stamp

import (
	"encoding/binary"
	"time"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// A JSONClock reads the times of raftdiag's own events. Unlike a Clock, it accepts only what
// encoding/json accepts. It remembers the newest minute; the zero value is ready for use.
type JSONClock struct {
	minute [2]uint64 // as text
	base   int64     // the minute, in nanoseconds since 1970
}

// Read reads the time at i, a JSON string in RFC 3339, and returns the index after it, or -1 for
// any other spelling.
func (c *JSONClock) Read(b []byte, i int) (model.Stamp, int) {
	const plain = len(`"2006-01-02T15:04:05Z"`)
	if len(b)-i < plain || b[i] != '"' || b[i+17] != ':' {
		return 0, -1
	}

	i++
	minute := [2]uint64{binary.LittleEndian.Uint64(b[i:]), binary.LittleEndian.Uint64(b[i+8:])}
	if minute != c.minute {
		if !c.setMinute(b[i:i+16], minute) {
			return 0, -1
		}
	}

	i += 17
	tens, ones := b[i]-'0', b[i+1]-'0'
	if tens > 5 || ones > 9 {
		return 0, -1
	}

	ns := c.base + int64(tens*10+ones)*1e9
	i += 2
	if b[i] == '.' {
		i++
		start, fraction := i, int64(0)
		if len(b)-i >= 8 {
			if v, w := ascii.EightDigits(binary.LittleEndian.Uint64(b[i:])); w >= 2 {
				fraction, i = int64(v), i+w
			}
		}

		for i < len(b) && b[i]-'0' <= 9 {
			fraction = fraction*10 + int64(b[i]-'0')
			i++
		}

		if i == start || i-start > 9 {
			return 0, -1
		}
		ns += fraction * powersOfTen[9-(i-start)]
	}

	if i+1 < len(b) && b[i] == 'Z' && b[i+1] == '"' {
		return model.Stamp(ns), i + 2
	}

	// An offset, as in +02:00.
	if !ascii.HasLayout(b[i:], `?00:00"`) || b[i] != '+' && b[i] != '-' {
		return 0, -1
	}

	hours, minutes := int64(ascii.TwoDigits(b[i+1:])), int64(ascii.TwoDigits(b[i+4:]))
	if hours > 23 || minutes > 59 {
		return 0, -1
	}

	offset := (hours*60 + minutes) * 60e9
	if b[i] == '-' {
		offset = -offset
	}
	return model.Stamp(ns - offset), i + 7
}

// setMinute remembers a minute, as in 2006-01-02T15:04, and reports whether it is valid.
func (c *JSONClock) setMinute(text []byte, minute [2]uint64) bool {
	if !ascii.HasLayout(text, "0000-00-00T00:00") {
		return false
	}

	year, month, day := ascii.FourDigits(text), time.Month(ascii.TwoDigits(text[5:])), ascii.TwoDigits(text[8:])
	hour, mins := ascii.TwoDigits(text[11:]), ascii.TwoDigits(text[14:])
	t := time.Date(year, month, day, hour, mins, 0, 0, time.UTC)
	isDate := t.Month() == month && t.Day() == day
	if !isDate || hour > 23 || mins > 59 {
		return false
	}

	c.minute, c.base = minute, t.UnixNano()
	return true
}
