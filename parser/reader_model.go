package parser

import (
	"bytes"
	"reflect"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/rules"
	"github.com/raftdiag/raftdiag/parser/internal/shape"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// A lineModel is a parsed line and its result. A matching line has the same result, apart from the time.
//
// Times of day may always differ. If no rule's text matches the line, other numbers and IDs may differ too, except for
// dates, the writer's name and digits that a rule requires. Before a model is used, it must predict the results of two lines
// with different digits in all these positions.
type lineModel struct {
	line, mask []byte // a line matches if it has the same shape, and the same bits under the mask
	setting    setting
	written    time.Time // of its source
	wasUsed    bool
	parsed

	numbers   []int       // where bare numbers of JSON with several digits begin: a leading zero would make the line invalid
	stamps    []int       // where the times of day begin
	clock     int         // which of them gives the items their time; -1 if they have none
	midnight  model.Stamp // added to that time of day
	isGuessed bool        // a timestamp lacks its year or day
	hasZone   bool        // the first timestamp is syslog's, and reveals the time zone
}

// parsed is the complete result of parsing one line.
type parsed struct {
	verdict  verdict
	items    []item.Item // the line's own item, then the extra ones
	hit      *rules.Rule
	yearless int64
}

// The values in the mask of a model.
const (
	sameByte = 0xff
	anyDigit = 0xf0
	anyHex   = 0
)

// maxStamps is how many times of day a model may have.
const maxStamps = 4

// isFor reports whether the model holds for the reader's block. The pieces of a rotated log share
// their models, unless a year or a day is guessed from when the piece was written.
func (m *lineModel) isFor(p *reader) bool {
	return m.setting == p.setting && (!m.isGuessed || m.written.Equal(p.Clock.Written))
}

// repeat applies the model's result to a matching line. It reports false if a timestamp or JSON number is invalid.
func (m *lineModel) repeat(p *reader, s []byte, it *item.Item) bool {
	at, zone, ok := m.readTime(s)
	if !ok || slices.ContainsFunc(m.numbers, func(i int) bool { return (s[i] == '0') != (m.line[i] == '0') }) {
		return false
	}

	line := it.Line
	m.copyItem(it, 0, at, zone)
	it.Line = line
	for i := 1; i < len(m.items); i++ {
		p.Extra = append(p.Extra, item.Item{})
		m.copyItem(&p.Extra[len(p.Extra)-1], i, at, zone)
	}

	p.Clock.Yearless += m.yearless
	if m.hit != nil {
		p.rules.NoteMarker(m.hit)
	}
	return true
}

// readTime returns the time of a matching line, and the zone offset between its timestamps.
func (m *lineModel) readTime(s []byte) (at model.Stamp, zone stamp.Zone, ok bool) {
	for _, i := range m.stamps {
		if !isValidTimeOfDay(s[i:]) {
			return 0, 0, false
		}
	}

	if m.clock >= 0 {
		at = m.midnight + readTimeOfDay(s[m.stamps[m.clock]:])
	}
	if m.hasZone {
		zone = stamp.ZoneBetween(readTimeOfDay(s[m.stamps[0]:]), at)
	}
	return at, zone, true
}

// copyItem makes a copy of an item of the model, at another time.
func (m *lineModel) copyItem(to *item.Item, i int, at model.Stamp, zone stamp.Zone) {
	*to = m.items[i]
	if to.Event.Time != model.NoStamp {
		to.Event.Time, to.Zone = at, zone
	}

	// Noise is most of a debug log. No later stage edits its symptom, so all its lines share one.
	if y := to.Event.Symptom; y != nil && y != &item.OtherLine && y.Sign != model.NoiseLine {
		to.Event.Symptom = new(*y)
	}
}

func readTimeOfDay(s []byte) model.Stamp {
	since, _ := stamp.ReadTimeOfDay(s)
	return model.Stamp(since)
}

// isValidTimeOfDay reports whether the digits of 10:11:12 are within their ranges.
func isValidTimeOfDay(s []byte) bool { return ascii.TwoDigits(s) < 24 && s[3] < '6' && s[6] < '6' }

// learnModel returns a model of a line, or nil if its result cannot be repeated.
func (p *reader) learnModel(s []byte) *lineModel {
	m := &lineModel{line: ascii.CloneWithSpareCapacity(s), setting: p.setting, written: p.Clock.Written, stamps: findTimesOfDay(s)}
	var ok bool
	if m.parsed, ok = p.parseIsolated(m.line); !ok || len(m.stamps) > maxStamps {
		return nil
	}

	m.isGuessed = m.yearless > 0 || slices.ContainsFunc(m.items, func(it item.Item) bool { return it.Guess != stamp.Exact })
	if !p.rules.HasFitted && p.custom == nil { // a user's envelope may depend on any digit
		m.mask, m.numbers = maskNumbers(s), findJSONNumbers(s)
		keepWhereFound(m.mask, s, ascii.Bytes(m.items[0].Event.Writer))
		if from, to := p.meaning.FindWriter(m.line); p.unread.Shape != nil { // the line is counted for that node
			fillBytes(m.mask[from:to], sameByte)
		}
		m.keepRequiredDigits(p.rules.DigitTexts())
		m.maskStamps()
		if m.findClock(p) {
			return m
		}
	}

	m.mask = bytes.Repeat([]byte{sameByte}, len(s))
	m.maskStamps()
	if m.findClock(p) {
		return m
	}
	return nil
}

// parseIsolated parses a line without affecting the reader's results. It reports false if the line yields anything but
// symptoms.
func (p *reader) parseIsolated(s []byte) (r parsed, ok bool) {
	extra, yearless, markers, versions := p.Extra, p.Clock.Yearless, p.rules.Markers, p.rules.Versions
	p.Extra, p.rules.Markers, p.rules.Versions, p.rules.HasFitted = nil, nil, nil, false
	it := item.Item{Row: -1}
	r.verdict = p.readAndGuess(s, &it)
	if r.verdict.outcome == item.NotRaft {
		it = item.Item{Row: -1}
	}

	r.items, r.hit, r.yearless = append([]item.Item{it}, p.Extra...), p.hit, p.Clock.Yearless-yearless
	found := p.rules.Markers
	hasOnlyRuleMarker := len(found) == 1 && r.hit != nil && found[0] == r.hit.Marker()
	canRepeatEffects := p.rules.Versions == nil && (len(found) == 0 || hasOnlyRuleMarker)
	ok = r.verdict.outcome != item.Unreadable && canRepeatEffects

	for i := range r.items {
		if isDropped := i == 0 && r.verdict.outcome == item.NotRaft; !isDropped {
			ok = ok && (r.items[i].Event.Kind == model.SymptomSeen || r.items[i].Role == item.UnreadLine) && r.items[i].Part == item.NoPart
		}
	}

	p.Extra, p.Clock.Yearless, p.rules.Markers, p.rules.Versions = extra, yearless, markers, versions
	return r, ok
}

// findTimesOfDay returns where a line has a valid time such as 10:11:12.
func findTimesOfDay(s []byte) (offsets []int) {
	for i := 0; i+8 <= len(s); i++ {
		if s[i+2] != ':' {
			continue
		}
		if _, n := stamp.ReadTimeOfDay(s[i:]); n > 0 && isValidTimeOfDay(s[i:]) && !isYearEnd(s, i) {
			offsets = append(offsets, i)
			i += n - 1
		}
	}
	return offsets
}

// findJSONNumbers returns where unquoted values with several digits begin.
func findJSONNumbers(s []byte) (offsets []int) {
	for i := 2; i+1 < len(s); i++ {
		if string(s[i-2:i]) == `":` && ascii.IsDigit(s[i]) && ascii.IsDigit(s[i+1]) {
			offsets = append(offsets, i)
		}
	}
	return offsets
}

// isYearEnd reports whether the two digits at i end a longer number, as in 06/May/2024:10:11:12.
func isYearEnd(s []byte, i int) bool { return i > 0 && ascii.IsDigit(s[i-1]) }

// maskNumbers returns a mask that lets the digits of a line differ, and the letters of its ids.
func maskNumbers(s []byte) []byte {
	const shortestID = 4
	mask := bytes.Repeat([]byte{sameByte}, len(s))
	for from := 0; from < len(s); from++ {
		end, digits := from, 0
		for ; end < len(s) && shape.IsHex(s[end]); end++ {
			if ascii.IsDigit(s[end]) {
				mask[end] = anyDigit
				digits++
			}
		}
		if n := end - from; n >= shortestID && digits > 0 && digits < n {
			fillBytes(mask[from:end], anyHex)
		}
		from = end
	}
	return mask
}

func fillBytes(s []byte, c byte) {
	for i := range s {
		s[i] = c
	}
}

// maskStamps lets the times of day differ. The date and the zone around them must stay.
func (m *lineModel) maskStamps() {
	const dateBytes = len("2006-01-02, ")
	for _, at := range m.stamps {
		_, n := stamp.ReadTimeOfDay(m.line[at:])
		zone := bytes.TrimPrefix(m.line[at+n:], []byte(" "))
		_, zoneBytes := stamp.ReadOffset(zone)
		fillBytes(m.mask[max(at-dateBytes, 0):len(m.line)-len(zone)+zoneBytes], sameByte)
	}

	for _, at := range m.stamps {
		_, n := stamp.ReadTimeOfDay(m.line[at:])
		for i := at; i < at+n; i++ {
			if ascii.IsDigit(m.line[i]) {
				m.mask[i] = anyDigit
			}
		}
	}
}

// keepWhereFound requires an exact match wherever s contains text.
func keepWhereFound(mask, s, text []byte) {
	for from := 0; len(text) > 0; from++ {
		i := bytes.Index(s[from:], text)
		if i < 0 {
			return
		}
		from += i
		fillBytes(mask[from:from+len(text)], sameByte)
	}
}

// keepRequiredDigits requires an exact match wherever different digits could match a rule, an error class or a timestamp.
func (m *lineModel) keepRequiredDigits(texts []rules.DigitText) {
	s := shape.Fold(m.line)
	keepWhereFound(m.mask, s, []byte("00:00:00"))
	for _, t := range texts {
		if !slices.ContainsFunc(t.Parts, func(part []byte) bool { return !bytes.Contains(s, part) }) {
			for _, part := range t.WithDigits {
				keepWhereFound(m.mask, s, part)
			}
		}
	}
}

// findClock finds the timestamp that determines the items' time. It reports whether the model then predicts its own line and
// two variants that differ in every variable position.
func (m *lineModel) findClock(p *reader) bool {
	lines, results := [][]byte{m.line}, []parsed{m.parsed}
	for _, digit := range []byte("01") { // ten ones are a valid Unix time
		line := m.vary(digit)
		r, ok := p.parseIsolated(line)
		if !ok {
			return false
		}
		lines, results = slices.Insert(lines, 0, line), slices.Insert(results, 0, r) // a variant refutes a wrong model sooner
	}

	at := model.NoStamp
	if i := slices.IndexFunc(m.items, func(it item.Item) bool { return it.Event.Time != model.NoStamp }); i >= 0 {
		at = m.items[i].Event.Time
	}

	for m.clock = len(m.stamps) - 1; m.clock >= -1; m.clock-- {
		if m.clock >= 0 {
			m.midnight = at - readTimeOfDay(m.line[m.stamps[m.clock]:])
		}
		for _, m.hasZone = range []bool{false, m.clock > 0} {
			if slices.EqualFunc(lines, results, m.predicts) {
				return true
			}
		}
	}
	return false
}

// vary returns the model's line with digit in every variable position. Its timestamps are a few seconds apart, by a
// different amount for each digit.
func (m *lineModel) vary(digit byte) []byte {
	line := ascii.CloneWithSpareCapacity(m.line)
	for i, bits := range m.mask {
		if bits == sameByte {
			continue
		}
		line[i] = digit
		startsNumber := i == 0 || m.mask[i-1] == sameByte
		if startsNumber && i+1 < len(line) && m.mask[i+1] != sameByte {
			line[i] = '1' // JSON has no leading zeros
		}
	}

	for i, at := range m.stamps {
		copy(line[at:], []byte{'1', digit, ':', '3', digit, ':', '0' + byte(i)*(digit&1), '1' + byte(i)})
	}
	return line
}

// predicts reports whether the model gives a line the result that parsing gave.
func (m *lineModel) predicts(line []byte, r parsed) bool {
	at, zone, _ := m.readTime(line)
	if m.verdict != r.verdict || m.hit != r.hit || m.yearless != r.yearless || len(m.items) != len(r.items) {
		return false
	}

	var predicted item.Item
	for i := range r.items {
		m.copyItem(&predicted, i, at, zone)
		if predicted.Event.Time != r.items[i].Event.Time || !reflect.DeepEqual(&predicted, &r.items[i]) {
			return false
		}
	}
	return true
}
