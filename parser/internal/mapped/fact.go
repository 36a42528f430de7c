package mapped

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// A Fact is one meaning of a line, with its values. The values refer to the buffers of a [Matcher]; see [Fact.Clone].
//
// Invariant: a number is decimal, and -1 if it is negative. The first index is 1. OKHole is true or false. A role is one that
// package vocabulary knows. RejectHole and LastHole have been turned into OKHole and EntriesHole.
type Fact struct {
	Rule    *Rule          // nil if no rule fits; only the patterns under every have filled the values then
	Meaning *stage.Meaning // likewise
	Values  [stage.NumHoles]string

	oddRole string // a word that is no role
}

// A capture is the text that a pattern has found for a hole.
type capture struct {
	hole  stage.Hole
	shift int64
	value []byte
}

// take gives a fact the value of a capture. It returns scratch, to which it may have appended the value.
func (m *Rules) take(f *Fact, c capture, scratch []byte) []byte {
	value := ascii.String(c.value)
	switch h := c.hole; h.Form() {
	case stage.LogIndex, stage.TermNumber, stage.Count:
		f.Values[h], scratch = shiftNumber(value, c.shift, scratch)

	case stage.Flag:
		isTrue := m.translate(value) == "true"
		if h == stage.RejectHole {
			h, isTrue = stage.OKHole, !isTrue
		}
		f.Values[h] = strconv.FormatBool(isTrue)
	case stage.RoleName:
		f.Values[h], f.oddRole = m.translate(value), ""
		if !isRole(f.Values[h]) {
			f.Values[h], f.oddRole = "", value
		}
	default:
		f.Values[h] = value
	}
	return scratch
}

// shiftNumber adds to a number in text. The result is empty if the text is none. A huge one stands for "no index" in some programs.
func shiftNumber(text string, by int64, scratch []byte) (string, []byte) {
	const safeDigits = 18
	if by == 0 && len(text) <= safeDigits && ascii.AllDigits(text) {
		return text, scratch
	}

	n, err := strconv.ParseInt(text, 10, 64)
	switch {
	case err != nil || len(text) > safeDigits:
		return "", scratch
	case n+by < 0:
		return "-1", scratch
	}

	from := len(scratch)
	scratch = strconv.AppendInt(scratch, n+by, 10)
	return ascii.String(scratch[from:]), scratch
}

// countEntries turns the index of the last entry into the number of entries.
func (f *Fact) countEntries(scratch []byte) []byte {
	prev, hasPrev := f.number(stage.PrevHole)
	if last, ok := f.number(stage.LastHole); ok && hasPrev {
		f.Values[stage.EntriesHole], scratch = shiftNumber("0", last-prev, scratch)
	}
	if f.Values[stage.EntriesHole] == "-1" {
		f.Values[stage.EntriesHole] = ""
	}
	f.Values[stage.LastHole] = ""
	return scratch
}

func (f *Fact) number(h stage.Hole) (int64, bool) {
	if f.Values[h] == "" {
		return 0, false
	}
	n, err := strconv.ParseInt(f.Values[h], 10, 64)
	return n, err == nil
}

// Lacks returns a hole without which the fact gives no event.
func (f *Fact) Lacks() (stage.Hole, bool) {
	i := slices.IndexFunc(f.Meaning.Needs, func(h stage.Hole) bool { return f.Values[h] == "" })
	if i < 0 {
		return 0, false
	}
	return f.Meaning.Needs[i], true
}

// IsStatement reports whether the fact has a meaning that gives events.
func (f *Fact) IsStatement() bool { return f.Meaning != nil && f.Meaning.Stage != nil }

func (f *Fact) isMessage() bool { return f.IsStatement() && f.Meaning.Stage.IsMessage() }

// isOfLeader reports whether the fact is a message that only a leader sends.
func (f *Fact) isOfLeader() bool {
	if !f.isMessage() {
		return false
	}
	t := f.Meaning.Type.Message
	return t == model.MsgApp || t == model.MsgHeartbeat || t == model.MsgSnap
}

// lacksSender reports whether the fact is such a message as it arrives, and does not name the leader.
func (f *Fact) lacksSender() bool {
	return f.isOfLeader() && f.Meaning.Stage == stage.Received && f.Values[stage.PeerHole] == ""
}

// Clone returns a copy that shares no memory with the line.
func (f *Fact) Clone() *Fact {
	c := *f
	all := strings.Join(f.Values[:], "")
	if slices.Contains(f.Values[:], all) { // Join does not copy a single text
		all = strings.Clone(all)
	}
	for h, value := range f.Values {
		c.Values[h], all = all[:len(value)], all[len(value):]
	}
	c.oddRole = strings.Clone(f.oddRole)
	return &c
}

// String returns the holes that the meaning uses: "node=1 peer=2 term=3".
func (f *Fact) String() string {
	var pairs []string
	for _, k := range f.Meaning.Keys() {
		if value := f.Values[k.Hole()]; value != "" && k != stage.Error {
			pairs = append(pairs, k.Hole().String()+"="+value)
		}
	}
	return strings.Join(pairs, " ")
}

// startOfClock is the time that stands for 0, if a log counts from its own start.
var startOfClock = stamp.FromDate(stamp.UnknownYear, 1, 1, 0)

// ReadTime returns the time of a fact, or NoStamp. isSinceStart is set if it is a number that is too small for a Unix time.
func (m *Rules) ReadTime(c *stamp.Clock, f *Fact) (t model.Stamp, guess stamp.Guess, isSinceStart bool) {
	text := ascii.Bytes(f.Values[stage.TimeHole])
	if t, n := c.Read(text); n == len(text) {
		return t, stamp.Exact, false
	}
	if slices.Contains(text, ':') {
		found, _ := c.Find(text, 0)
		return found.Time, found.Guess, false
	}

	t, ok := m.readNumericTime(ascii.String(text))
	if ok && t < startOfClock {
		return startOfClock + t, stamp.Exact, true
	}
	return t, stamp.Exact, false
}

// readNumericTime returns the nanoseconds that a number stands for.
func (m *Rules) readNumericTime(text string) (model.Stamp, bool) {
	if t, ok := stamp.ParseUnixSeconds(text); ok && (m.unit == 0 || m.unit == time.Second) {
		return t, true
	}

	n, err := strconv.ParseFloat(text, 64)
	unit := m.unit
	if unit == 0 {
		// No Unix time in seconds has eleven digits, and each smaller unit adds three.
		for unit = time.Second; unit > 1 && n*float64(unit) >= 1e19; unit /= 1000 {
		}
	}
	if err != nil || !(n >= 0 && n*float64(unit) < math.MaxInt64) {
		return model.NoStamp, false
	}

	if whole, ok := ascii.ParseUint(ascii.Bytes(text)); ok { // a float has too few digits for nanoseconds
		return model.Stamp(whole) * model.Stamp(unit), true
	}
	return model.Stamp(math.Round(n * float64(unit))), true
}

// HasTimeUnit reports whether the times are numbers, so that a clock elsewhere in a line cannot stand in for one.
func (m *Rules) HasTimeUnit() bool { return m.unit != 0 }
