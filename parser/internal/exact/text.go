package exact

import (
	"bytes"
	"strings"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/template"
	v "github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

var texts = func() *template.Index {
	var list []string
	for _, s := range stage.All {
		list = append(list, s.Text)
	}
	return template.NewIndex(list)
}()

// A place is where a line has the text of a statement.
type place struct {
	stage   *stage.Stage
	prefix  []byte
	text    []byte // from the statement's text on, or the whole record if isKeyed
	isKeyed bool   // the text is the value of a key such as msg
}

// longestPrefix bounds the search in a message. It allows for a collector's prefix, a thread, spans and a class.
const longestPrefix = 1024

// findText returns the first text that is the message of its line, and not a part of a sentence or of a value.
func (f *Finder) findText(rec *envelope.Record) (place, bool) {
	msg := rec.Msg
	isValue := rec.Body != nil && (rec.Envelope == envelope.JSON || rec.Body[0] == '{' || endsInTextKey(before(rec.Body, msg)))
	if s, at := f.first(msg[:min(len(msg), longestPrefix)], msg, isMessage); s != nil {
		endsAtText := at+len(s.Text) == len(msg)
		switch from := ascii.OffsetIn(rec.Body, msg); {
		case isValue && endsAtText:
			return place{stage: s, text: rec.Body, isKeyed: true}, true
		case !isValue && from >= 0: // its envelope has split the fields off
			return place{stage: s, prefix: msg[:at], text: rec.Body[from+at:]}, true
		}
		return place{stage: s, prefix: msg[:at], text: msg[at:]}, true
	}

	// No envelope knows the key of the text, or the record is cut, or it follows an unknown prefix.
	whole := msg
	if rec.Body != nil {
		whole = rec.Body
	}
	s, at := f.first(whole, whole, isValueOfTextKey)
	if s == nil {
		return place{}, false
	}
	if object := bytes.Index(whole[:at], []byte(`{"`)); object > 0 {
		return place{stage: s, prefix: whole[:object], text: whole[object:], isKeyed: true}, true
	}
	return place{stage: s, prefix: whole[:firstPairAt(whole[:at])], text: whole[firstPairAt(whole[:at]):], isKeyed: true}, true
}

// first returns the earliest text in head, which is the start of line, that fits between the parts of the line around it.
func (f *Finder) first(head, line []byte, fits func(left, right []byte) bool) (found *stage.Stage, at int) {
	const mostTries = 4 // of each text; a logger may be named like a statement

	f.found = texts.Find(head, f.found[:0])
	for _, n := range f.found {
		s := stage.All[n]
		for try, from := 0, 0; try < mostTries; try++ {
			i := bytes.Index(head[from:], ascii.Bytes(s.Text))
			if i < 0 || found != nil && from+i > at {
				break
			}

			i, from = from+i, from+i+len(s.Text)
			if fits(line[:i], line[from:]) {
				found, at = s, i
				break
			}
		}
	}
	return found, at
}

// isMessage reports whether a text has only a prefix before it, and only fields after it.
func isMessage(left, right []byte) bool {
	return (len(right) == 0 || startsFields(right)) && isPrefix(left)
}

// isValueOfTextKey reports whether a text is the value of a key such as event, alone or with its fields.
func isValueOfTextKey(left, right []byte) bool {
	if !endsInTextKey(left) {
		return false
	}

	quote := left[len(left)-1]
	if isQuote(quote) && ascii.At(right, 0) == quote {
		return true
	}
	return len(right) == 0 || startsFields(right)
}

func isQuote(c byte) bool { return c == '"' || c == '\'' }

var inKey = ascii.NewSet(ascii.Alnum + "_.-@")

// endsInTextKey reports whether s ends like msg=, msg=" or "event": ".
func endsInTextKey(s []byte) bool {
	key, isAssigned := cutAssignment(s)
	var room [32]byte
	return isAssigned && v.Keys[string(v.AppendSpelling(room[:0], key[bytes.LastIndexByte(key, '.')+1:]))].Field == v.Text
}

// cutAssignment returns the key with which s ends, if what follows s is its value.
func cutAssignment(s []byte) (key []byte, ok bool) {
	if n := len(s) - 1; n >= 0 && isQuote(s[n]) {
		s = s[:n]
	}

	key, ok = bytes.CutSuffix(s, []byte("="))
	if !ok { // a colon after a bare word ends the name of a logger
		key, ok = bytes.CutSuffix(bytes.TrimSuffix(s, []byte(" ")), []byte(":"))
		ok = ok && len(key) > 0 && isQuote(key[len(key)-1])
		key = bytes.TrimRight(key, `"'`)
	}

	start := len(key)
	for start > 0 && inKey[key[start-1]] {
		start--
	}
	return key[start:], ok && start < len(key)
}

// firstPairAt returns the offset of the first key=value in s, or 0.
func firstPairAt(s []byte) int {
	at := max(bytes.IndexByte(s, '='), 0)
	for at > 0 && inKey[s[at-1]] {
		at--
	}
	return at
}

// Loggers set the fields off with these, as in `text: k=v`, `"text" k=v`, `["text"] [k=v]` and `text, k: v`.
var beforeFields = ascii.NewSet(" \t:,;|-\"'[](")

// startsFields reports whether s, which follows a text, is a separator and then a field or an object.
func startsFields(s []byte) bool {
	const longestSeparator = 64 // logrus and structlog pad the text to a column
	n := beforeFields.Span(s, longestSeparator)
	if ascii.At(s, n) == '{' {
		return true
	}

	key := inKey.Span(s[n:], longestSeparator)
	isSetOff := n > 0 && s[0] != '-'
	return isSetOff && key > 0 && ascii.HasAnyPrefix(s[n+key:], "=", ": ")
}

// isPrefix reports whether s, which precedes a text, is a logger's prefix. Otherwise the text is the end of a sentence, as in
// "not proposing" and "snapshot applied", or the value of a key.
func isPrefix(s []byte) bool {
	if len(s) == 0 {
		return true
	}
	if _, isValue := cutAssignment(s); isValue || inKey[s[len(s)-1]] && s[len(s)-1] != '-' {
		return false
	}

	// Only its form tells a sentence from the names of a thread and a logger. Two blanks or a tab end a column.
	s = bytes.TrimSuffix(s, []byte(" "))
	s, hasColon := bytes.CutSuffix(s, []byte(":"))
	const mostNames = 2
	for names := 0; ; names++ {
		start := bytes.LastIndexAny(s, " \t|]") + 1
		word := s[start:]
		if !isPlainWord(word) {
			return true
		}

		isLoggerName := hasColon && names == 0 // any word may be, as in "commit: committed"
		if names == mostNames || !isLoggerName && qualifiesText(word) {
			return false
		}
		s = bytes.TrimSuffix(s[:start], []byte(" "))
	}
}

// isPlainWord reports whether s may be a word of a sentence. A level is none.
func isPlainWord(s []byte) bool {
	for i, c := range s {
		if !ascii.IsLower(c) && (i > 0 || !ascii.IsUpper(c)) {
			return false
		}
	}
	_, isLevel := model.LevelByName(string(s))
	return len(s) > 1 && !isLevel
}

// qualifiers change the meaning of a text that they precede, and name no logger.
var qualifiers = ascii.WordSet(`not no never cannot failed fail fails failure unable while when after before without done finished
	stopped stop skip skipped skipping ignored ignoring dropped dropping retry retrying already still now start started begin
	is was are were be been has have had will to for of on in and or last first previous
	entry entries batch snapshot config configuration change transaction txn offset migration write message`)

func qualifiesText(word []byte) bool { return qualifiers[strings.ToLower(string(word))] }

// before returns what precedes part in s, or nil if part is a copy.
func before(s, part []byte) []byte { return s[:max(ascii.OffsetIn(s, part), 0)] }
