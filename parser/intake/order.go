package intake

import (
	"bytes"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// newestFirst reports whether the lines' timestamps decrease.
func newestFirst(head []byte) bool {
	var o recordOrder
	for line := range bytes.Lines(head) {
		if o.outer.rises >= 3 && o.outer.falls <= o.outer.rises {
			break
		}

		text := string(bytes.TrimSuffix(line, []byte{'\n'}))
		t, end := locateTimestamp(text)
		if end == 0 {
			continue
		}
		if isOnlyTime(text) {
			o.outer.add("alone", t)
			continue
		}

		o.outer.add("", t)
		if prefix, own, ok := findInnerTime(text[end:]); ok {
			o.inner.add(prefix, own)
		}
	}
	return o.isNewestFirst(3)
}

// isOnlyTime reports whether a line has nothing but a timestamp. Such lines are tracked separately: the web pages of log services put
// one above each line, in the viewer's time zone.
func isOnlyTime(line string) bool {
	_, isAlone := parseTimeCell(line)
	return isAlone || strings.HasPrefix(line, journalTime)
}

// findInnerTime returns the program's own time in what follows a collector's. The prefix before it identifies the writer, and so
// the clock.
func findInnerTime(s string) (prefix string, t time.Time, ok bool) {
	if at := strings.Index(s, `{"`); at >= 0 {
		t, ok = findTimestamp(s[at:])
		return s[:at], t, ok
	}

	t, end := locateTimestamp(s)
	prefix, _, _ = strings.Cut(s[:end], t.Format("2006"))
	return prefix, t, end > 0
}

// A recordOrder follows the times of a container and those of the lines in it.
type recordOrder struct{ outer, inner timeOrder }

// isNewestFirst reports whether at least least records are sorted newest first. A container's times may be whole seconds, and then
// hardly change within the start of a busy log. The lines' own times decide only then, since the clocks of nodes differ.
func (o *recordOrder) isNewestFirst(least int) bool {
	return o.outer.isNewestFirst(least) || o.outer.rises == 0 && o.inner.isNewestFirst(least)
}

// A timeOrder counts how often timestamps rise and fall between consecutive records of each writer.
type timeOrder struct {
	last         map[string]time.Time
	rises, falls int
	fallen       time.Duration
}

func (o *timeOrder) add(writer string, t time.Time) {
	if o.last == nil {
		o.last = map[string]time.Time{}
	}

	was, ok := o.last[writer]
	if !ok && len(o.last) > 1<<12 {
		return
	}

	o.last[strings.Clone(writer)] = t // the record's buffer is reused
	switch {
	case !ok, (was.Year() == stamp.UnknownYear) != (t.Year() == stamp.UnknownYear):
	case t.After(was):
		o.rises++
	case t.Before(was):
		o.falls++
		o.fallen += was.Sub(t)
	}
}

// isNewestFirst reports whether at least least records are sorted newest first. It tolerates the
// few falls caused by interleaved threads or concatenated logs.
func (o *timeOrder) isNewestFirst(least int) bool {
	exceedsJitter := o.falls > 2 || o.fallen > time.Millisecond
	return o.falls >= least-1 && o.falls > 10*o.rises && exceedsJitter
}
