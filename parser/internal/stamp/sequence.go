package stamp

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// The lines of a log are in the order of time, but not all of their timestamps are: a banner prints
// a build date, and a second logger prints another time zone. A line whose time jumps is held until
// the next lines show whether the log jumped with it. If it did not, the line is shifted by a time
// zone, or takes the time of its neighbour.

// A Line is the timestamp of one line, as it is printed.
type Line struct {
	Time    model.Stamp // NoStamp if it has none
	Guess   Guess
	Zone    Zone // between its two timestamps
	Format  Format
	IsOther bool   // the line is not about Raft
	IsNoise bool   // a rule matches it, and gives it no meaning
	Writer  string // the process, if the line names it
}

// A Format distinguishes the loggers of one log.
type Format uint8

// A Style is how a timestamp is written.
type Style uint8

const (
	withZone Style = 1 << iota
	withT
	withoutYear
	numStyles
)

// FormatOf returns the format of a timestamp within an envelope, which is a number below 32.
func FormatOf(envelope uint8, s Style, g Guess) Format {
	if g != Exact {
		s = withoutYear
	}
	return Format(envelope)*Format(numStyles) + Format(s)
}

func (f Format) style() Style { return Style(f) % numStyles }

const (
	day  = 24 * time.Hour
	year = 365 * day

	maxStep      = time.Minute // the largest gap that is not a jump
	lookahead    = 32          // timestamps after a jump that are searched for a return
	maxHeld      = 256         // lines, with or without a timestamp
	maxOddInARow = 2           // the longest run of outliers among Raft lines, or at the end of the log
	minStepsBack = 2           // within the lookahead, to show skew; one is also where two logs were concatenated
)

// A sequence is the state of the check, for one stream.
type sequence struct {
	previous  Line // the newest accepted line
	isAtStart bool // previous is a later line, since none was accepted yet
	held      []Line
	stamped   int  // held lines that have a timestamp
	isSkewed  bool // the log interleaves clocks that disagree, so a jump may fit a time zone by chance

	syslogZone Zone
	ahead      [256]int8   // by format, in quarters of an hour
	weight     [256]uint64 // by format: its lines; one with a Raft event outweighs all others
	isRebased  bool
}

// Pass returns the time of the next line, unless the line has to wait for later ones. Then the
// caller keeps it, and calls Release until that reports false.
func (c *Calendar) Pass(l *Line) (model.Stamp, bool) {
	if l.Zone != 0 && l.Zone != c.syslogZone {
		c.setSyslogZone(l.Zone)
	}

	if len(c.held) == 0 {
		if l.Time == model.NoStamp {
			return l.Time, true
		}
		isNear := time.Duration(l.Time-c.previous.Time).Abs() <= maxStep && c.previous.Time != model.NoStamp
		if isNear && l.Guess == Exact || c.align(l) {
			return c.accept(l), true
		}
	}

	c.held = append(c.held, *l)
	if l.Time != model.NoStamp {
		c.stamped++
	}
	return model.NoStamp, false
}

// Release returns the time of the oldest held line, once it is decided. isEnd means that no more lines follow.
func (c *Calendar) Release(isEnd bool) (model.Stamp, bool) {
	if len(c.held) == 0 {
		return model.NoStamp, false
	}

	l, t := c.held[0], model.NoStamp
	if l.Time != model.NoStamp {
		isValid := c.align(&l)
		canWait := !isEnd && c.stamped <= lookahead && len(c.held) < maxHeld
		if !isValid && canWait {
			return model.NoStamp, false
		}
		if c.previous.Time == model.NoStamp {
			c.previous, c.isAtStart = c.findAnchor(), true
			isValid = c.align(&l)
		}

		c.stamped--
		if isValid || c.checkJump(&l, c.held[1:]) {
			t = c.accept(&l)
		} else {
			t = c.complete(c.previous.Time, c.previous.Guess)
		}
	}

	c.held = slices.Delete(c.held, 0, 1)
	return t, true
}

// Restart marks the next line as the start of another log. No line may be held.
func (c *Calendar) Restart() { c.previous, c.isSkewed = Line{}, false }

// setSyslogZone replaces the offsets that were inferred by the one that a line prints.
func (s *sequence) setSyslogZone(z Zone) {
	s.syslogZone = z
	if z != sameZone {
		clear(s.ahead[:])
		s.previous = Line{}
	}
}

func (c *Calendar) accept(l *Line) model.Stamp {
	c.weight[l.Format]++
	if !l.IsOther && !l.IsNoise {
		c.weight[l.Format] += 1 << 30
	}
	c.previous, c.isAtStart = *l, false
	return c.complete(l.Time, l.Guess)
}

// rewind makes the clock of the dominant format that of the stream, after the first pass.
func (s *sequence) rewind() {
	if most := slices.Max(s.weight[:]); most > 0 && !s.isRebased {
		s.isRebased = true
		base := s.ahead[slices.Index(s.weight[:], most)]
		for f, w := range s.weight {
			if w > 0 {
				s.ahead[f] -= base
			}
		}
	}
	*s = sequence{syslogZone: s.syslogZone, ahead: s.ahead, isRebased: s.isRebased}
}

// shift returns l on the clock of the stream, by the offsets that are known.
func (s *sequence) shift(l Line) Line {
	if l.Guess == YearGuessed && s.syslogZone != sameZone {
		l.Time -= model.Stamp(time.Duration(s.syslogZone) * quarter)
	}
	shifted := l
	shifted.Time -= model.Stamp(time.Duration(s.ahead[l.Format]) * quarter)
	if shifted.Time != l.Time && s.agrees(&l) && !s.isAtStart {
		return l // two loggers may have one format
	}
	return shifted
}

func (s *sequence) agrees(l *Line) bool {
	return s.previous.Time != model.NoStamp && distance(&s.previous, l).Abs() <= maxStep
}

// align shifts l and reports true, if it then agrees with the previous line.
func (s *sequence) align(l *Line) bool {
	shifted := s.shift(*l)
	if !s.agrees(&shifted) {
		return false
	}
	*l = shifted
	return true
}

// findAnchor returns the line with which the first lines are compared: the first about Raft, or
// else the first of the most frequent format. It skips a line that is years from the two after it.
func (s *sequence) findAnchor() Line {
	lines := slices.DeleteFunc(slices.Clone(s.held), func(l Line) bool { return l.Time == model.NoStamp })
	if len(lines) > 2 && distance(&lines[0], &lines[1]).Abs() > 5*year && distance(&lines[1], &lines[2]).Abs() < day {
		lines = lines[1:]
	}

	var count [256]int
	for _, l := range lines {
		count[l.Format]++
		if !l.IsOther {
			return s.shift(l)
		}
	}
	return s.shift(slices.MaxFunc(lines, func(a, b Line) int { return count[a.Format] - count[b.Format] }))
}

// checkJump shifts a line that disagrees with the previous one, and reports false if its timestamp is an outlier.
func (s *sequence) checkJump(l *Line, later []Line) bool {
	*l = s.shift(*l)
	before := &s.previous
	jump := distance(before, l)
	next, run := s.findReturn(l, jump, later)
	isOtherWriter := l.Writer != before.Writer && l.Writer != "" && before.Writer != ""
	isInterleaved := l.IsOther && next != nil
	isOtherLogger := l.Format != before.Format && (!isOtherWriter || isInterleaved)
	s.isSkewed = s.isSkewed || showsSkew(s.held)

	if isOtherLogger && !s.isSkewed {
		if zone := findZone(before, l, next); zone != 0 && (zone+time.Duration(s.ahead[l.Format])*quarter).Abs() <= maxZone {
			s.ahead[l.Format] += int8(zone / quarter)
			l.Time -= model.Stamp(zone)
			return true
		}
	}

	isForeign := l.IsOther && l.Format != before.Format
	switch isAtEdge := s.isAtStart && jump < 0 || next == nil; {
	case isOtherWriter:
		return true
	case isAtEdge: // the jump may be a real gap in the log
		isStray := isForeign && (s.weight[l.Format] == 0 || jump.Abs() >= day)
		return run > maxOddInARow || jump.Abs() < 5*year && !isStray
	case isForeign:
		return false
	}
	return jump.Abs() < day || !l.IsOther && run > maxOddInARow // excerpts may be pasted in any order
}

// showsSkew reports whether the Raft lines of what seems one logger repeatedly step back by an amount that is no time zone.
func showsSkew(lines []Line) bool {
	var last *Line
	steps := 0
	for i := range lines {
		l := &lines[i]
		if l.Time == model.NoStamp || l.IsOther {
			continue
		}

		if last != nil && l.Format == last.Format && l.Writer == last.Writer {
			back := distance(l, last)
			isZone := (back - back.Round(quarter)).Abs() <= maxStep
			if back > maxStep && !isZone {
				steps++
			}
		}
		last = l
	}
	return steps >= minStepsBack
}

// findReturn returns the first later line that resumes the time from before l's jump, or nil. run counts l and the lines
// that jumped with it.
func (s *sequence) findReturn(l *Line, jump time.Duration, later []Line) (next *Line, run int) {
	run = 1
	for _, n := range later {
		if n.Time == model.NoStamp {
			continue
		}
		n = s.shift(n)
		if distance(&s.previous, &n) >= -maxStep && (jump < 0 || distance(l, &n) < -maxStep) {
			return new(n), run
		}
		if n.Time != l.Time || n.IsOther != l.IsOther || !l.IsOther { // count a line once even if it also produced a hint
			run++
		}
	}
	return nil, run
}

// findZone returns the time zone by which l is ahead of the lines around it, or 0. Without a next
// line, a pause of the log would explain the jump too, so more is required.
func findZone(before, l, next *Line) time.Duration {
	fit := func(d, step, slack time.Duration) time.Duration {
		if zone := d.Round(step); (d-zone).Abs() <= slack && zone.Abs() <= maxZone {
			return zone
		}
		return 0
	}

	switch {
	case next == nil && l.Format.style() == before.Format.style():
		return 0
	case next == nil:
		return fit(distance(before, l), 2*quarter, 5*time.Second)
	}

	if zone := fit(distance(before, l), quarter, maxStep); zone != 0 {
		return zone
	}
	return fit(distance(next, l), quarter, maxStep)
}

// distance returns how much later b is than a, without the years or days that one of them does not print.
func distance(a, b *Line) time.Duration {
	d := time.Duration(b.Time - a.Time)
	switch guess := max(a.Guess, b.Guess); {
	case guess == DayGuessed:
		return d - d.Round(day)
	case guess == YearGuessed && d.Abs() > year/2:
		return b.Time.Time().AddDate(-int(d.Round(year)/year), 0, 0).Sub(a.Time.Time())
	}
	return d
}
