package parser

import (
	"bytes"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
	"github.com/raftdiag/raftdiag/parser/internal/template"
)

// A list of envelopes never ends: editors, shells, wrappers and web pages put
// something of their own before a line. Where no known envelope is left and no
// rule fits, the words of the rules are looked for within the text, by their
// anchors. Before them a known
// head is sought, from the inside out: an object of JSON, then the last stamp. What
// is before that head is the prefix; its stamp, level and writer are taken by
// what they look like, and the rest is dropped.

// endsAtMessage are the envelopes whose message begins where they end: nothing else is
// before it.
var endsAtMessage = [numEnvelopes]bool{jsonLog: true, zapConsole: true, capnslog: true, hclog: true, logfmt: true, natsLog: true, ovsLog: true}

// readAfterPrefix reads a record in whose message the words of a dialect, or another
// record, begin after something unknown.
func (p *reader) readAfterPrefix(outer *record, it *item) outcome {
	s := outer.msg
	if len(s) < 12 || outer.nested || outer.level != raftdiag.UnknownLevel && endsAtMessage[outer.env] {
		return notRaft
	}
	p.found = p.packs.rules().index().Find(s[:min(len(s), mostSearched)], p.found[:0])
	places, n := p.packs.rules().within(s, p.found)
	if n == 0 {
		return notRaft
	}
	if !p.isRepairing && p.repair(s) != nil {
		return notRaft // it will come again without its damage
	}
	at := places[0]
	line, object := it.line, bytes.Index(s[:at], []byte(`{"`))
	before := s[:at]
	if object >= 0 {
		before = s[:object]
	}
	around := p.parsePrefix(before)
	try := func(from int, rec record) bool {
		inner := &p.deeper
		fields := inner.fields[:0]
		*inner = rec
		inner.fields, inner.cut, inner.nested = fields, outer.cut, true
		inner.msg = s[from:]
		if inner.isHeadless {
			inner.msg, inner.fields = splitFields(inner.msg, inner.cut, inner.fields)
		} else {
			inner.open(p)
		}
		if inner.time == raftdiag.NoStamp {
			inner.time, inner.guess = around.time, around.guess
			if inner.time == raftdiag.NoStamp {
				inner.time, inner.guess = outer.time, outer.guess
			}
		}
		if inner.level == raftdiag.UnknownLevel {
			if inner.level = around.level; inner.level == raftdiag.UnknownLevel {
				inner.level = outer.level
			}
		}
		if outer.writer != "" {
			inner.writer = outer.writer
		}
		if inner.writer == "" && around.writerAt < from {
			inner.writer = around.writer
		}
		if inner.env == bare {
			inner.env = outer.env
		}
		if outer.guess != stamp.Exact && inner.guess == stamp.Exact {
			inner.zone = stamp.ZoneBetween(outer.time, inner.time)
		}
		if p.recorded(inner, it) == raft && it.dialect != anyDialect {
			it.guess, it.zone = inner.guess, inner.zone
			return true
		}
		*it = item{line: line, row: -1}
		return false
	}
	if object >= 0 {
		if object > 0 && try(object, record{}) {
			return raft
		}
		return notRaft
	}
	if stamp := around.stamp; stamp.To > 0 {
		if from := headStart(s, stamp.From); from > 0 && try(from, record{}) {
			return raft
		}
		if try(stamp.To, record{time: stamp.Time, guess: stamp.Guess}) {
			return raft
		}
	}
	if bracket := bytes.LastIndexByte(s[:at], '['); bracket > 0 && try(bracket, record{time: around.time, guess: around.guess}) {
		return raft
	}
	for _, at := range places[:n] {
		if at > 0 && canStartMessage(s[:at], around) && try(at, record{time: around.time, guess: around.guess, isHeadless: true, logger: loggerBefore(s[:at])}) {
			return raft
		}
	}
	return notRaft
}

// headStart is where the word that holds a stamp begins, with the number of a
// process before it: [7] 2024/05/06 10:11:12.
func headStart(s []byte, at int) int {
	for at > 0 && s[at-1] > ' ' && s[at-1] != '|' && s[at-1] != ')' && s[at-1] != ']' && s[at-1] != '>' {
		at--
	}
	if at > 4 && s[at-1] == ' ' && s[at-2] == ']' {
		i := at - 2
		for i > 0 && ascii.IsDigit(s[i-1]) {
			i--
		}
		if i < at-2 && i > 0 && s[i-1] == '[' {
			return i - 1
		}
	}
	return at
}

// canStartMessage reports whether a message may begin after this text: punctuation separates them, or
// the text is no more than a head.
func canStartMessage(before []byte, a prefix) bool {
	t := bytes.TrimRight(before, " \t")
	if len(t) == 0 {
		return true
	}
	if len(before)-len(t) > 1 || before[len(before)-1] == '\t' || bytes.IndexByte([]byte(":|]>)}-=\"'"), t[len(t)-1]) >= 0 {
		return a.time != raftdiag.NoStamp || a.level != raftdiag.UnknownLevel || bytes.Count(t, []byte(" ")) < 8
	}
	return a.stamp.To >= len(t) || bytes.Count(t, []byte(" ")) < 2 && !negations[string(bytes.ToLower(t[bytes.LastIndexByte(t, ' ')+1:]))]
}

// negations turn the meaning of the words after them: "failed to send", "not elected".
var negations = map[string]bool{"to": true, "not": true, "no": true, "never": true, "cannot": true, "can't": true, "couldn't": true, "failed": true}

// loggerBefore is the word with a colon that is before a message.
func loggerBefore(s []byte) []byte {
	s = bytes.TrimRight(s, " ")
	if len(s) < 2 || s[len(s)-1] != ':' {
		return nil
	}
	s = s[:len(s)-1]
	i := len(s)
	for i > 0 && ascii.IsWordByte(s[i-1]) {
		i--
	}
	if i == len(s) || ascii.IsDigit(s[len(s)-1]) {
		return nil
	}
	return s[i:]
}

// A prefix is what is before a record, by what its words look like.
type prefix struct {
	stamp    stamp.Match // the last one
	time     raftdiag.Stamp
	guess    stamp.Guess
	level    raftdiag.Level
	writer   string
	writerAt int
}

// parsePrefix reads a prefix.
func (p *reader) parsePrefix(s []byte) prefix {
	var a prefix
	if len(s) > 400 {
		s = s[:400]
	}
	var writer []byte
	words := func(t []byte, first bool) {
		for len(t) > 0 {
			for len(t) > 0 && !ascii.IsWordByte(t[0]) {
				first = first && (t[0] == ' ' || t[0] == '[')
				t = t[1:]
			}
			n := 0
			for n < len(t) && (ascii.IsWordByte(t[n]) || t[n] == ':' && n+1 < len(t) && ascii.IsWordByte(t[n+1])) {
				n++
			}
			if n == 0 {
				return
			}
			w := t[:n]
			t = t[n:]
			if n > 2 && a.level == raftdiag.UnknownLevel {
				if l, ok := raftdiag.LevelByName(string(w)); ok {
					a.level = l
					continue
				}
			}
			if writer == nil && isNodeName(w) {
				writer, a.writerAt = w, cap(s)-cap(w)
			}
		}
	}
	rest := 0
	for range 4 {
		f, ok := p.clock.Find(s, rest)
		if !ok {
			break
		}
		words(s[rest:max(rest, f.From)], rest == 0)
		if (a.time == raftdiag.NoStamp || f.Guess == stamp.Exact) && !stamp.EndsInProse(s[rest:max(rest, f.From)]) {
			a.time, a.guess = f.Time, f.Guess
		}
		a.stamp = f
		rest = f.To
	}
	words(s[rest:], rest == 0)
	if f := a.stamp; f.Guess != stamp.Exact && f.Time == a.time {
		p.clock.Yearless++
	}
	if writer != nil {
		a.writer = p.in.string(writer)
	}
	return a
}

// isNodeName reports whether a word is what a process or its machine may be called
// by: an address, or a name with a number that is no thread's, file's or version's.
func isNodeName(w []byte) bool {
	if i := bytes.IndexByte(w, ':'); i >= 0 {
		w = w[:i]
	}
	w = bytes.Trim(w, "-./@")
	if len(w) < 2 || len(w) > 100 {
		return false
	}
	dots, digits, letters, hex := 0, 0, 0, true
	for _, c := range w {
		switch {
		case c == '.':
			dots++
		case ascii.IsDigit(c):
			digits++
		case ascii.IsLetter(c):
			letters++
		}
		hex = hex && template.Hex.Takes(c)
	}
	if letters == 0 {
		return dots == 3 && digits+3 == len(w)
	}
	if digits == 0 || hex || !ascii.IsLetter(w[0]) || w[0]|0x20 == 'v' && ascii.IsDigit(w[1]) {
		return false
	}
	low := bytes.ToLower(w)
	for _, k := range threadWords {
		if bytes.Contains(low, k) {
			return false
		}
	}
	i := bytes.LastIndexByte(w, '.')
	return i < 0 || !codeEnds[string(low[i+1:])]
}

// threadWords are in the names of threads, and not of machines.
var threadWords = [][]byte{[]byte("thread"), []byte("worker"), []byte("exec"), []byte("pool"), []byte("task"), []byte("conn"), []byte("queue"), []byte("shard"), []byte("processor"),
	[]byte("appender"), []byte("http"), []byte("ipc"), []byte("timer"), []byte("utf")}

// codeEnds are the ends of the names of source files.
var codeEnds = map[string]bool{"go": true, "rs": true, "java": true, "c": true, "cc": true, "cpp": true, "cxx": true, "h": true, "hpp": true, "py": true, "erl": true, "kt": true, "scala": true, "cs": true}

// maxPlaces is how many places of a line may be tried as the start of its message.
const maxPlaces = 4

// within finds where the words of these rules begin in a text: the first places, in
// order, and their number.
func (x *ruleIndex) within(s []byte, found []int32) (places [maxPlaces]int, n int) {
	for _, k := range found {
		t := x.rules[k].t
		if t.Weight < minWeightWithin {
			continue
		}
		at := findTemplate(t, s)
		i := 0
		for i < n && places[i] < at {
			i++
		}
		if at < 0 || i == maxPlaces || i < n && places[i] == at {
			continue
		}
		n = min(n+1, maxPlaces)
		copy(places[i+1:n], places[i:])
		places[i] = at
	}
	return places, n
}

// minWeightWithin is how much text a rule must have to be looked for within a line.
const minWeightWithin = 9

// findTemplate is where the template fits within a text, or -1.
func findTemplate(t *template.Template, s []byte) int {
	first := t.Parts[0]
	if first.Text == "" {
		if len(t.Parts) < 2 || t.Parts[1].Text == "" {
			return -1
		}
		i := bytes.Index(s, []byte(t.Parts[1].Text))
		if i < 1 {
			return -1
		}
		at := i
		if first.Sort == template.Any || first.Sort == template.Word {
			for at > 0 && s[at-1] > ' ' && s[at-1] != '"' {
				at--
			}
		} else {
			for at > 0 && first.Sort.Takes(s[at-1]) {
				at--
			}
		}
		if _, ok := t.Fit(s[at:], nil); !ok || at == i {
			return -1
		}
		return at
	}
	for from, tries := 0, 0; tries < 4; tries++ {
		i := bytes.Index(s[from:], []byte(first.Text))
		if i < 0 {
			return -1
		}
		from += i
		if from == 0 || !ascii.InIdentifier[s[from-1]] || !ascii.InIdentifier[first.Text[0]] {
			if _, ok := t.Fit(s[from:], nil); ok {
				return from
			}
		}
		from++
	}
	return -1
}

// findRecordStamp finds the stamp of a record that nothing known was taken off.
func (p *reader) findRecordStamp(r *record) bool {
	if r.nested {
		return false
	}
	f, ok := p.clock.Find(r.msg[:min(len(r.msg), 100)], 0)
	if !ok || stamp.IsDateInText(r.msg[:f.From], r.msg[f.To:]) {
		return false
	}
	if f.Guess != stamp.Exact {
		p.clock.Yearless++
	}
	r.time, r.guess = f.Time, f.Guess
	return true
}
