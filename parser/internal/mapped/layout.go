package mapped

import (
	"bytes"
	"encoding/binary"
	"hash/maphash"
	"slices"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/flat"
)

// Most lines of a log differ from an earlier one only in their digits. Neither package flat nor a pattern tells digits apart, except
// where a pattern's text has one. So such a line has the same match, with other digits in its captures. TestLayoutsChangeNothing
// checks that.

// A layout is the match of all records with the same bytes apart from their digits.
type layout struct {
	zeroed []byte // the record with 0 for each digit
	fixed  []digit
	next   *layout // with the same hash, and other fixed digits

	match  match  // its captures refer to values
	values []byte // overwritten for each record
	runs   []run
}

// A digit is one that a record must have at an offset.
type digit struct {
	at    int
	value byte
}

// A run is some bytes of a record that are a part of a capture.
type run struct{ inRecord, inValues, length int }

// layouts is the cache of a matcher.
type layouts struct {
	byHash map[uint64]*layout
	seed   maphash.Seed
	size   int // in bytes

	sightings []sighting // of records without a layout, by hash

	// These are about the last record.
	zeroed []byte // nil if it cannot have a layout
	hash   uint64
	buffer []byte
}

type sighting struct {
	hash  uint64
	count int
}

const (
	maxLayoutBytes = 2048    // of a record
	maxCacheBytes  = 8 << 20 // beyond it, the cache is cleared
	maxVariants    = 16      // with the same hash

	// Learning a layout costs as much as several searches, and a payload repeats once for each peer and retry.
	minSightings = 12
)

// find returns the match of a record from its layout, or nil. isOff disables the cache.
func (c *layouts) find(record []byte, isOff bool) *match {
	c.zeroed = nil
	if isOff || len(record) > maxLayoutBytes {
		return nil
	}
	if c.byHash == nil {
		c.byHash, c.seed, c.buffer = map[uint64]*layout{}, maphash.MakeSeed(), make([]byte, maxLayoutBytes)
		c.sightings = make([]sighting, 1<<12)
	}

	c.zeroed = zeroDigits(c.buffer, record)
	c.hash = maphash.Bytes(c.seed, c.zeroed)
	for l := c.byHash[c.hash]; l != nil; l = l.next {
		if bytes.Equal(l.zeroed, c.zeroed) && !slices.ContainsFunc(l.fixed, func(d digit) bool { return record[d.at] != d.value }) {
			for _, r := range l.runs {
				copy(l.values[r.inValues:r.inValues+r.length], record[r.inRecord:])
			}
			return &l.match
		}
	}
	return nil
}

// zeroDigits writes s to the start of dst, with 0 for each digit, and returns that part.
func zeroDigits(dst, s []byte) []byte {
	const ones, tops = 0x0101010101010101, 0x8080808080808080
	dst = dst[:len(s)]

	i := 0
	for ; i+8 <= len(s); i += 8 {
		x := binary.LittleEndian.Uint64(s[i:])
		distance := x ^ '0'*ones // below 10 in the bytes that are digits
		isDigit := ^(distance&^tops + (0x80-10)*ones | distance) & tops
		binary.LittleEndian.PutUint64(dst[i:], x&^(isDigit>>7*0x0f))
	}

	for ; i < len(s); i++ {
		dst[i] = s[i]
		if ascii.IsDigit(s[i]) {
			dst[i] = '0'
		}
	}
	return dst
}

// learn notes the record that m has just searched, and stores its layout once it is frequent.
func (c *layouts) learn(record []byte, m *Matcher) {
	if c.zeroed == nil {
		return
	}

	seen := &c.sightings[c.hash%uint64(len(c.sightings))]
	if seen.hash != c.hash {
		*seen = sighting{hash: c.hash}
	}
	seen.count++
	if seen.count%minSightings != 0 || seen.count > minSightings*maxVariants {
		return
	}

	l := newLayout(record, m)
	if l == nil {
		return
	}

	const overhead = 512 // the structs and the entry of the map
	c.size += 3*len(record) + overhead
	if c.size > maxCacheBytes {
		clear(c.byHash)
		clear(c.sightings)
		c.size = 0
	}

	l.zeroed, l.next = bytes.Clone(c.zeroed), c.byHash[c.hash]
	c.byHash[c.hash] = l
}

// newLayout returns the layout of the record that m has just searched, or nil.
func newLayout(record []byte, m *Matcher) *layout {
	l := &layout{match: m.found, fixed: listEscapedDigits(record)}
	origins := findOrigins(record, m.line, l.fixed)
	if origins == nil {
		return nil
	}

	l.fixDigitsOfPatterns(m.line, origins, m.digitTexts)
	l.match.captures, l.match.rows = slices.Clone(m.found.captures), slices.Clone(m.found.rows)
	for _, c := range l.match.captures {
		if from := ascii.OffsetIn(m.line, c.value); from >= 0 {
			l.addRuns(record, c.value, origins[from:from+len(c.value)])
		}
		l.values = append(l.values, c.value...)
	}

	rest := l.values
	for i := range l.match.captures {
		c := &l.match.captures[i]
		c.value, rest = rest[:len(c.value)], rest[len(c.value):]
	}
	return l
}

// listEscapedDigits returns the digits in the escapes of JSON strings, such as \u003c.
func listEscapedDigits(record []byte) (list []digit) {
	for i := range record {
		if !ascii.HasPrefix(record[i:], `\u`) {
			continue
		}
		for at := i; at < min(i+len(`\u003c`), len(record)); at++ {
			if ascii.IsDigit(record[at]) {
				list = append(list, digit{at, record[at]})
			}
		}
	}
	return list
}

// findOrigins returns, for each byte of a flat line, the offset in its record of the digit that it is a copy of, or -1.
// It flattens copies of the record in which each digit is one of the decimal digits of its own offset.
func findOrigins(record, line []byte, fixed []digit) []int {
	var w flat.Writer
	flatten := func(replace func(at int) int) []byte {
		probe := bytes.Clone(record)
		for at, c := range record {
			if ascii.IsDigit(c) {
				probe[at] = '0' + byte(replace(at)%10)
			}
		}
		for _, d := range fixed {
			probe[d.at] = d.value
		}
		return w.Line(probe)
	}

	origins := make([]int, len(line))
	for place := 1; place < maxLayoutBytes; place *= 10 {
		probed := flatten(func(at int) int { return at / place })
		if len(probed) != len(line) {
			return nil
		}
		for i, c := range probed {
			origins[i] += int(c-'0') * place
		}
	}

	// A byte that stays when all digits change is no copy of one, such as the length of a list.
	for i, c := range flatten(func(at int) int { return int(record[at]-'0') + 1 }) {
		if i < len(line) && c == line[i] {
			origins[i] = -1
		}
	}
	return origins
}

// fixDigitsOfPatterns requires the same digits wherever some other digits would make the line contain one of the texts, or not.
func (l *layout) fixDigitsOfPatterns(line []byte, origins []int, texts []string) {
	zeroed := zeroDigits(make([]byte, len(line)), line)
	for _, text := range texts {
		wanted := zeroDigits(make([]byte, len(text)), []byte(text))
		for from := range zeroed {
			if !bytes.HasPrefix(zeroed[from:], wanted) {
				continue
			}
			for i := from; i < from+len(wanted); i++ {
				if d := (digit{origins[i], line[i]}); d.at >= 0 && !slices.Contains(l.fixed, d) {
					l.fixed = append(l.fixed, d)
				}
			}
		}
	}
}

// addRuns adds the runs of a value that is about to be appended to l.values.
func (l *layout) addRuns(record, value []byte, origins []int) {
	first := len(l.runs)
	for i, at := range origins {
		if at < 0 {
			continue
		}

		// One run may span the punctuation of a time, if the record has that too.
		if len(l.runs) > first {
			last := &l.runs[len(l.runs)-1]
			from := last.inValues - len(l.values)
			if at-last.inRecord == i-from && bytes.Equal(record[last.inRecord:at], value[from:i]) {
				last.length = i - from + 1
				continue
			}
		}
		l.runs = append(l.runs, run{at, len(l.values) + i, 1})
	}
}
