package stamp

import (
	"bytes"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// A Match is a timestamp that Find found within a line.
type Match struct {
	From, To int // byte offsets in the line
	Time     model.Stamp
	Guess    Guess
}

// Find returns the first timestamp in s at or after from:
//
//	2024-05-06T10:11:12.123+02:00    06/May/2024:10:11:12 +0200    May 6, 2024 10:11:12 AM
//	24/05/06 10:11:12                6.5.2024, 10:11:12            Mo 06 Mai 2024 10:11:12 CEST
//	1715000000.123    1.715e+09      10:11:12.123                  10:11:12 2024-05-06
//
// The date may precede or follow the time, with its parts in any order. An ambiguous date is read year first if possible.
// Otherwise dates with slashes follow c.DayOrder, month first by default, and all others are day first.
func (c *Clock) Find(s []byte, from int) (Match, bool) {
	for i := from; i < len(s); i++ {
		switch {
		case !ascii.IsDigit(s[i]):
		case ascii.IsDigit(ascii.At(s, i-1)), ascii.At(s, i-1) == '.' && ascii.IsDigit(ascii.At(s, i-2)):
			// within a number
		default:
			n := i
			for n < len(s) && ascii.IsDigit(s[n]) {
				n++
			}

			if n-i <= 2 && n+2 < len(s) && s[n] == ':' {
				if f, ok := c.readAroundTime(s, i); ok {
					return f, true
				}
			}

			if n-i >= 10 || n-i == 1 && ascii.At(s, n) == '.' {
				if t, w := readUnixTime(s[i:]); w > 0 && !ascii.IsWordByte(ascii.At(s, i-1)) && !isCounter(s[:i], s[i+w:]) {
					return Match{From: i, To: i + w, Time: t}, true
				}
			}
			i = n - 1
		}
	}
	return Match{}, false
}

// IsUnixWidth reports whether a Unix time in milliseconds, microseconds or nanoseconds has this many digits.
func IsUnixWidth(digits int) bool { return digits == 13 || digits == 16 || digits == 19 }

// continuesFloat reports whether s[i] continues a number such as 1.715e+09.
func continuesFloat(s []byte, i int) bool {
	switch s[i] {
	case 'e':
		return i > 2
	case '+':
		return s[i-1] == 'e'
	}
	return ascii.IsDigit(s[i]) || s[i] == '.'
}

// readUnixTime reads a whole word that is a Unix time in seconds or a finer unit, including zap's 1.715e+09.
func readUnixTime(s []byte) (model.Stamp, int) {
	n := 0
	for n < len(s) && n < 32 && continuesFloat(s, n) {
		n++
	}

	if n < len(s) && ascii.IsWordByte(s[n]) || n < 10 {
		return model.NoStamp, 0
	}

	text := string(s[:n])
	t, ok := ParseUnixSeconds(text)
	switch {
	case ok:
	case strings.Contains(text, "e+"):
		whole, ok := parseExponentSeconds(text)
		if !ok {
			return model.NoStamp, 0
		}
		t = whole
	default:
		v, w := ascii.ReadUint(s[:n])
		if w != n || !IsUnixWidth(n) {
			return model.NoStamp, 0
		}
		t = FromUnix(v)
	}

	if year := t.Time().Year(); year < 2005 || year > 2100 {
		return model.NoStamp, 0
	}
	return t, n
}

// parseExponentSeconds reads 1.795624157131866e+09 as seconds, without loss.
func parseExponentSeconds(text string) (model.Stamp, bool) {
	digits, power, _ := strings.Cut(text, "e+")
	head, tail, _ := strings.Cut(digits, ".")
	if strings.TrimPrefix(power, "0") != "9" || len(head) != 1 || strings.Contains(tail, ".") {
		return 0, false
	}
	for len(tail) < 9 {
		tail += "0"
	}
	return ParseUnixSeconds(head + tail[:9] + "." + tail[9:])
}

// readAroundTime reads the time of day that begins at i, and the date beside it.
func (c *Clock) readAroundTime(s []byte, i int) (Match, bool) {
	hour, n := ascii.ReadUint(s[i:])
	n += i
	if hour > 24 || !ascii.HasLayout(s[n:], ":00") || ascii.At(s, i-1) == '.' {
		return Match{}, false
	}

	// The only number that may precede the hour with a colon is a year, as in 06/May/2024:10:11:12.
	if i > 1 && ascii.HasLayout(s[i-2:], "0:") && !ascii.IsDigit(ascii.At(s, i-4)) {
		return Match{}, false
	}

	since := time.Duration(hour)*time.Hour + time.Duration(ascii.TwoDigits(s[n+1:]))*time.Minute
	n += 3
	exact := false
	if ascii.HasLayout(s[n:], ":00") {
		since += time.Duration(ascii.TwoDigits(s[n+1:])) * time.Second
		n += 3
		exact = true
		if hasFraction(s[n:]) || ascii.HasLayout(s[n:], ":0") {
			unit := time.Second
			for n++; n < len(s) && ascii.IsDigit(s[n]); n++ {
				unit /= 10
				since += time.Duration(s[n]-'0') * unit
			}
		}
	}

	if n < len(s) && (ascii.IsDigit(s[n]) || s[n] == ':') {
		return Match{}, false // an IPv6 or MAC address
	}

	if half := readMeridiem(s[n:]); half != 0 {
		if hour%12 == 0 && hour != 0 {
			since -= 12 * time.Hour
		}
		if half == 'P' {
			since += 12 * time.Hour
		}
		n += bytes.IndexAny(s[n:], "mM.") + 1
		if ascii.HasAnyPrefix(s[n-1:], ".m", ".M") {
			n += min(2, len(s)-n)
		}
		exact = true
	}

	f := Match{From: i, To: n}
	offset, w := readZone(s[n:])
	f.To += w
	d, from := dateBefore(s, i)

	if d.month == 0 {
		var to int
		if d, to = dateAfter(s, f.To); d.month > 0 {
			f.To = to
		}
	} else {
		f.From = from
		if d.year == 0 { // Mon May  6 10:11:12 UTC 2024
			if rest := bytes.TrimLeft(s[f.To:], " "); len(rest) >= 4 && len(s)-f.To-len(rest) == 1 {
				if y, w := ascii.ReadUint(rest); w == 4 && isPlausibleYear(int(y)) && !ascii.IsWordByte(ascii.At(rest, 4)) {
					d.year = int(y)
					f.To += 5
				}
			}
		}
	}

	if d.slashed && d.day <= 12 && c.DayOrder == dayFirst {
		d.month, d.day = d.day, d.month
	}

	switch {
	case d.month == 0 && !exact:
		return Match{}, false
	case d.month == 0:
		f.Time = c.FromTimeOfDay(since)
		f.Guess = DayGuessed
	case d.year == 0:
		guessed := c.Yearless
		f.Time = c.FromMonthDay(d.month, d.day, since)
		c.Yearless = guessed
		f.Guess = YearGuessed
	default:
		f.Time = FromDate(d.year, d.month, d.day, since)
	}

	f.Time -= model.Stamp(offset)
	return f, true
}

func isPlausibleYear(y int) bool { return y >= 1990 && y < 2100 }

// readMeridiem returns 'A' or 'P' if s begins with AM or PM, else 0.
func readMeridiem(s []byte) byte {
	t := bytes.TrimPrefix(bytes.TrimPrefix(s, []byte("\u202f")), []byte(" "))
	if len(t) < 2 || t[0]|0x20 != 'a' && t[0]|0x20 != 'p' {
		return 0
	}
	if t[1] == '.' || t[1]|0x20 == 'm' && !ascii.IsLetter(ascii.At(t, 2)) {
		return t[0] &^ 0x20
	}
	return 0
}

// zoneOffsets maps zone abbreviations to minutes from UTC. Ambiguous ones (CST is both Chicago and Shanghai) map to 0, like
// a missing zone.
var zoneOffsets = map[string]int{"UTC": 0, "GMT": 0, "Z": 0, "WET": 0, "BST": 60, "WEST": 60, "CET": 60, "CEST": 120, "MEZ": 60,
	"MESZ": 120, "EET": 120, "EEST": 180, "SAST": 120, "MSK": 180, "IST": 0, "ICT": 420, "WIB": 420, "SGT": 480, "HKT": 480,
	"AWST": 480, "JST": 540, "KST": 540, "AEST": 600, "AEDT": 660, "NZST": 720, "NZDT": 780, "BRT": -180, "ART": -180, "EST": -300,
	"EDT": -240, "CST": 0, "CDT": -300, "MST": -420, "MDT": -360, "PST": -480, "PDT": -420, "AKST": -540, "AKDT": -480, "HST": -600}

// readZone reads a zone after a time, as a number or by its name.
func readZone(s []byte) (offset int64, n int) {
	for n < len(s) && n < 1 && s[n] == ' ' {
		n++
	}

	open := n < len(s) && (s[n] == '(' || s[n] == '[')
	if open {
		n++
	}
	if off, w := ReadOffset(s[n:]); w > 0 && (n+w == len(s) || !ascii.InIdentifier[s[n+w]]) {
		return off, n + w
	}

	end := n
	for end < n+5 && ascii.IsUpper(ascii.At(s, end)) {
		end++
	}

	if next := ascii.At(s, end); ascii.InIdentifier[next] || next == ':' || next == '/' {
		return 0, 0
	}

	minutes, ok := zoneOffsets[string(s[n:end])]
	if !ok {
		return 0, 0
	}
	return int64(minutes) * int64(time.Minute), end
}

// A date is the date beside a time of day. A part that is not printed is 0.
type date struct {
	year, month, day int
	slashed          bool // has slashes and was read month first, so DayOrder may swap it
}

// A datePart is a number, or the name of a month.
type datePart struct {
	n, digits, month int
	from, to         int  // byte offsets in the line
	next             byte // the character that follows
}

// readDatePart reads the part of a date that begins at i; to is 0 if there is none.
func readDatePart(s []byte, i int) datePart {
	p := datePart{from: i}
	if ascii.IsDigit(s[i]) {
		v, w := ascii.ReadUint(s[i:])
		if w == 0 || w > 8 {
			return p
		}
		p.n, p.digits, p.to = int(v), w, i+w
		switch rest := s[p.to:]; {
		case ascii.HasPrefix(rest, "月"), ascii.HasPrefix(rest, "월"): // 5 and the character for month
			p.month, p.to = int(v), p.to+3
		case ascii.HasPrefix(rest, "年"), ascii.HasPrefix(rest, "년"), ascii.HasPrefix(rest, "日"), ascii.HasPrefix(rest, "일"): // year, day
			p.to += 3
		}
	} else {
		for isNameByte(ascii.At(s, i)) && i-p.from < 24 {
			i++
		}
		p.month = parseMonth(s[p.from:i])
		if p.month == 0 {
			return p
		}
		p.to = i
	}

	if p.to < len(s) {
		p.next = s[p.to]
	}
	return p
}

// isNameByte reports whether c may occur in the name of a month, in any language.
func isNameByte(c byte) bool { return ascii.IsLetter(c) || c >= utf8.RuneSelf }

// isPartByte reports whether c belongs to a word or a number rather than to a separator.
func isPartByte(c byte) bool { return ascii.InIdentifier[c] || c >= utf8.RuneSelf }

// countSeparators returns how many characters at i may separate the parts of a date and the time.
func countSeparators(s []byte, i int) int {
	n := 0
	for i+n < len(s) && n < 3 && strings.IndexByte(" ,:_-./", s[i+n]) >= 0 {
		n++
	}
	return n
}

// dateBefore reads the date that ends before a time, and where it begins.
func dateBefore(s []byte, end int) (date, int) {
	var parts [4]datePart
	n, i := 0, max(0, end-32)
	for i > 0 && i < end && isPartByte(s[i-1]) { // do not start inside a word
		i++
	}

	for i < end {
		if !isPartByte(s[i]) {
			i++
			if countSeparators(s, i-1) == 0 {
				n = 0
			}
			continue
		}

		if s[i] == 'T' && i+1 == end {
			break
		}

		p := readDatePart(s[:end], i)
		if p.to == 0 {
			n = 0
			for i++; i < end && isNameByte(s[i]); i++ {
			}
			continue
		}

		if n == len(parts) {
			copy(parts[:], parts[1:])
			n--
		}

		parts[n] = p
		n++
		i = p.to
	}

	for k := min(n, 3); k > 0; k-- { // prefer the longest date
		if d, ok := orderDateParts(parts[n-k : n]); ok {
			return d, parts[n-k].from
		}
	}
	return date{}, end
}

// dateAfter reads a date that follows a time.
func dateAfter(s []byte, at int) (date, int) {
	var parts [3]datePart
	i := at
	for n := range parts {
		w := countSeparators(s, i)
		if w == 0 || !isPartByte(ascii.At(s, i+w)) {
			return date{}, at
		}
		parts[n] = readDatePart(s, i+w)
		if parts[n].to == 0 {
			return date{}, at
		}
		i = parts[n].to
	}

	if d, ok := orderDateParts(parts[:]); ok && d.year > 0 && !ascii.IsWordByte(ascii.At(s, i)) {
		return d, i
	}
	return date{}, at
}

// orderDateParts puts the parts of a date in order.
func orderDateParts(parts []datePart) (date, bool) {
	var d date
	numbers := parts[:0:0]
	for _, p := range parts {
		if p.month > 0 {
			if d.month > 0 {
				return d, false
			}
			d.month = p.month
		} else {
			numbers = append(numbers, p)
		}
	}

	fits := func(y, m, day int) bool {
		return (y == 0 || isPlausibleYear(y)) && IsMonthDay(m, day)
	}
	full := func(p datePart) int {
		if p.digits <= 2 {
			return 2000 + p.n
		}
		return p.n
	}

	if d.month > 0 {
		switch len(numbers) {
		case 1:
			d.day = numbers[0].n
		case 2:
			a, b := numbers[0], numbers[1]
			if a.digits == 4 {
				a, b = b, a
			}
			d.day, d.year = a.n, full(b)
		default:
			return d, false
		}
		return d, fits(d.year, d.month, d.day)
	}

	switch len(numbers) {
	case 1:
		n := numbers[0].n
		switch numbers[0].digits {
		case 8:
			d.year, d.month, d.day = n/10000, n/100%100, n%100
		case 6:
			d.year, d.month, d.day = 2000+n/10000, n/100%100, n%100
		default:
			return d, false
		}
		return d, fits(d.year, d.month, d.day)
	case 2:
		a, b := numbers[0], numbers[1]
		if a.next == ' ' || a.next == ':' || max(a.digits, b.digits) > 2 {
			return d, false
		}
		d.month, d.day = a.n, b.n
		if a.next == '.' || a.n > 12 {
			d.month, d.day = b.n, a.n
		}
		return d, fits(0, d.month, d.day)
	case 3:
		a, b, c := numbers[0], numbers[1], numbers[2]
		if a.next != b.next || a.next == ' ' || a.next == ':' || b.digits > 2 {
			return d, false
		}

		orders := [...]date{{year: full(a), month: b.n, day: c.n}, {year: full(c), month: a.n, day: b.n, slashed: a.next == '/'},
			{year: full(c), month: b.n, day: a.n}}
		if a.next != '/' {
			orders[1], orders[2] = orders[2], orders[1]
		}

		startsWithDayOrMonth := a.digits <= 2 && (a.n < 15 || a.next == '.')
		mayBeYearFirst, mayBeYearLast := c.digits != 4 && !startsWithDayOrMonth, a.digits != 4
		for i, o := range orders {
			switch {
			case i == 0 && !mayBeYearFirst, i > 0 && !mayBeYearLast:
			case fits(o.year, o.month, o.day) && o.year >= 2005:
				return o, true
			}
		}
	}
	return d, false
}

// monthNames are the prefixes of month names in the locales of date and journalctl.
var monthNames = [12][]string{
	{"jan", "ene", "gen", "sty", "янв", "січ", "tammi", "oca", "led"},
	{"feb", "fev", "fév", "lut", "фев", "лют", "helmi", "şub", "úno"},
	{"mar", "mär", "mrz", "mrt", "maa", "мар", "бер", "bře"},
	{"apr", "avr", "abr", "kwi", "апр", "кві", "huhti", "nis", "dub"},
	{"may", "mai", "mei", "maj", "mag", "май", "мая", "тра", "touko", "kvě"},
	{"jun", "juin", "giu", "cze", "июн", "чер", "kesä", "haz", "čvn", "červn"},
	{"jul", "juil", "lug", "lip", "июл", "лип", "heinä", "tem", "čvc", "červenc"},
	{"aug", "ago", "aoû", "aou", "sie", "авг", "сер", "elo", "ağu", "srp"},
	{"sep", "set", "wrz", "сен", "вер", "syys", "eyl", "zář"},
	{"oct", "okt", "out", "ott", "paź", "окт", "жов", "loka", "eki", "říj"},
	{"nov", "lis", "ноя", "marras", "kas"},
	{"dec", "dez", "dic", "déc", "des", "gru", "дек", "гру", "joulu", "ara", "pro"},
}

// parseMonth is the month that a word names, or 0.
func parseMonth(w []byte) int {
	if len(w) < 3 || len(w) > 20 {
		return 0
	}
	if n := ReadMonth(w); n > 0 {
		return n
	}
	if !utf8.Valid(w) {
		return 0
	}

	word := strings.ToLower(string(w))
	for i, names := range monthNames {
		for _, name := range names {
			if strings.HasPrefix(word, name) && utf8.RuneCountInString(word) <= 10 {
				return i + 1
			}
		}
	}
	return 0
}
