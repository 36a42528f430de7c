package record

import (
	"bytes"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
	"github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// The head of a line is what precedes its first word: a time, a level, a topic, a logger, threads, and often the writer.
//
//	012345 VOTE S2 [Leader: 16] ...
//	23:05:29.884 [Raft-1] DEBUG - [RaftNode] node3<default> ...
//
// Each name in it becomes a slot whose key is its form, such as @s or @[raft. Only the whole log can tell a node from a thread.

// keyOfHead proposes a meaning for a key in the head.
func keyOfHead(name string) vocabulary.Key {
	form := strings.TrimLeft(name, "@[")
	switch k := vocabulary.KeyOf(vocabulary.Split([]byte(form))); {
	case name == "@[number", form == "address", name == "@name":
		return vocabulary.Key{Field: vocabulary.ID}
	case k.Field == vocabulary.Term:
		return vocabulary.Key{Field: vocabulary.OwnTerm}
	case k.Field == vocabulary.Self, vocabulary.IsNoun(form):
		return vocabulary.Key{Field: vocabulary.Self}
	default:
		return k
	}
}

// CutCounter cuts the number that a line begins with, if it may count ticks or microseconds. See [Record.Counter].
func CutCounter(text []byte) (counter uint64, rest []byte) {
	const fewestDigits = 3 // a shorter number may be the writer
	n, width := ascii.ReadUint(text)
	if width < fewestDigits || n >= phrase.MostCounts || ascii.At(text, width) != ' ' || !ascii.IsLetter(ascii.At(text, width+1)) {
		return 0, text
	}
	return n + 1, text[width:]
}

// withoutPythonLogger removes the logger of Python's default format, "INFO:root:". header has what precedes text.
func withoutPythonLogger(header, text []byte) []byte {
	level, isClosed := bytes.CutSuffix(header[bytes.LastIndexByte(header, ' ')+1:], []byte(":"))
	if !isClosed {
		return text
	}

	logger := inKey.Span(text, maxKeyBytes)
	if _, isLevel := model.LevelByName(string(level)); isLevel && logger > 0 && ascii.At(text, logger) == ':' {
		return text[logger+1:]
	}
	return text
}

// scanHeader reads the names in brackets that an envelope has passed over.
func (s *Scanner) scanHeader(header []byte) {
	for {
		_, after, ok := bytes.Cut(header, []byte("["))
		if !ok {
			return
		}

		var name []byte
		name, header, _ = bytes.Cut(after, []byte("]"))
		if ClassOf(name) == Name && ascii.IsLetter(name[0]) {
			s.addName(name, true)
		}
	}
}

// addName adds a name of the head under its form.
func (s *Scanner) addName(name []byte, isInBracket bool) {
	letters := bytes.TrimRight(name, ascii.Digits+"-_")
	s.name = append(s.name[:0], '@')
	if isInBracket {
		s.name = append(s.name, '[')
	}

	switch class := ClassOf(name); {
	case class == Number:
		s.name = append(s.name, "number"...)
	case class == Word:
		s.name = append(s.name, "word"...)
	case !hasDigit(letters) && len(letters) < len(name):
		s.name = vocabulary.AppendSpelling(s.name, letters)
	case !ascii.IsLetter(name[0]) && bytes.ContainsAny(name, ":/") || ascii.HasPrefix(name, "localhost"):
		s.name = append(s.name[:1], "address"...)
	default:
		s.name = append(s.name, "other"...)
	}
	s.add(s.child(s.head, s.name), name)
}

// scanHead reads a token of the head, and reports false if it is the first word instead. after follows the token itself, and
// rest its punctuation.
func (t *prose) scanHead(token, after, rest []byte) bool {
	class := ClassOf(token)
	var room [24]byte
	word := string(vocabulary.AppendSpelling(room[:0], token[:min(len(token), len(room))]))
	next, _ := cutToken(bytes.TrimLeft(rest, " [(:"))
	isBeforeName := ClassOf(next) == Number || ClassOf(next) == Name

	timeOfDay := token
	if ascii.HasLayout(token, "0000-00-00T") {
		timeOfDay = token[len("2006-01-02T"):]
	}

	_, timeLength := stamp.ReadTimeOfDay(timeOfDay)
	_, isLevel := model.LevelByName(string(token))
	switch {
	case timeLength > 0: // the numbers before it are its date
		t.record.Slots = slices.DeleteFunc(t.record.Slots, func(x Slot) bool { return x.Key.Path == "@number" })
		t.hasWriter = false
	case t.noun == "@group":
		t.add(t.child(t.head, []byte(t.noun)), token)
		t.noun = ""
	case isUpperLevel(token), isLevel && len(token) > 2 && t.isInBracket, dateWords[string(token)], t.isLogger(token, after):
	case class == Word && isUpperLevel(next) && !vocabulary.IsNoun(word) && t.Phrase(token).Naming == 0: // a logger before the level
	case t.Phrase(token).Classes == 0 && class != Number && class != Name && t.Phrase(token).Naming == 0: // punctuation
	case isTopic(token) && (t.isInBracket || isBeforeName || vocabulary.IsNoun(strings.ToLower(string(next)))) && !t.hasWriter:
	case class == Word && vocabulary.IsNoun(word) && (isBeforeName && !t.hasWriter || t.isInBracket || ascii.HasPrefix(trimBlanks(rest), "(")):
		t.scanNoun(word, token, rest)
	case class == Word && word == "term" && t.hasWriter && ClassOf(next) == Number:
		t.noun = "@term"
	case class == Word && word == "group" && t.isInBracket:
		t.noun = "@group"
	case t.noun != "":
		t.add(t.child(t.head, []byte(t.noun)), token)
		t.hasWriter, t.noun = true, ""
	case class == Number && (t.hasWriter || len(token) > 2 && !t.isInBracket): // a counter or a process
	case class == Name && token[0] == 'T' && ClassOf(token[1:]) == Number:
		return false
	case class == Number, class == Name && len(token) > 1, t.isInBracket:
		t.addName(token, t.isInBracket)
		t.hasWriter = t.hasWriter || class != Word && t.record.Slots[len(t.record.Slots)-1].Key.Field != vocabulary.None
	default: // hclog and tracing print the logger's name before the text, as in "kv: node started term=1"
		f := t.Phrase(token)
		return ascii.HasPrefix(after, ": ") && f.SaysOnly(vocabulary.Unlisted|vocabulary.Node) && f.Role == model.UnknownRole && t.depth == 0
	}
	return true
}

// scanNoun reads the word before a name, as in "Server 2". A role beside brackets is the writer's: "candidate[1]", "S2 [Leader: 16]".
func (t *prose) scanNoun(word string, token, rest []byte) {
	_, isRole := vocabulary.ParseRole(token)
	if isRole && (t.hasWriter || t.isInBracket || ascii.HasPrefix(rest, "[")) {
		t.add(t.child(t.head, []byte("@role")), token)
	}

	next, _ := cutToken(bytes.TrimLeft(rest, " [(:"))
	switch class := ClassOf(next); {
	case class != Number && class != Name, ascii.HasPrefix(rest, "]"):
	case isRole && t.hasWriter:
		t.noun = "@term"
	case word != "id" || t.noun == "":
		t.noun = "@node"
	}
}

// scanHeadStruct reads the writer in "RaftServer{2-orders}" and the role in "{role=FOLLOWER}". It reports whether it did.
func (t *prose) scanHeadStruct(name, inside []byte) bool {
	if _, digits := ascii.ReadUint(inside); digits > 0 && vocabulary.IsNoun(strings.ToLower(string(name))) {
		t.add(t.child(t.head, []byte("@node")), inside[:digits])
		t.hasWriter = true
		return true
	}
	return t.hasWriter && len(name) == 0 && ascii.HasPrefix(inside, "role=")
}

// scanHeadRole reads the writer's role under a tag of its own, as in "S2 state(Leader)". text follows the tag.
func (t *prose) scanHeadRole(tag, text []byte) (rest []byte, ok bool) {
	if !t.isInHead || !t.hasWriter || len(tag) == 0 || ascii.At(text, 0) != '(' || t.Phrase(tag).Says(vocabulary.Becomes) {
		return nil, false
	}

	inside, rest, _ := cutGroup(text)
	if _, ok = vocabulary.ParseRole(inside); ok {
		t.add(t.child(t.head, []byte("@role")), inside)
	}
	return rest, ok
}

var dateWords = ascii.WordSet("Mon Tue Wed Thu Fri Sat Sun Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec GMT UTC AM PM")

func isUpperLevel(token []byte) bool {
	_, isLevel := model.LevelByName(string(token))
	return isLevel && len(token) > 2 && ascii.IsUpper(token[1])
}

// isTopic reports whether a token is a short tag in upper case, as in "VOTE S2" and "LOG1 S2".
func isTopic(token []byte) bool {
	letters := len(bytes.TrimRight(token, ascii.Digits))
	return letters >= 3 && len(token) <= len("ELECTION") &&
		!slices.ContainsFunc(token[:letters], func(c byte) bool { return !ascii.IsUpper(c) })
}

// isLogger reports whether a token is the name of a module, a class or a source file. A dotted name is that of the event instead if
// it is the whole text, or only pairs follow, as in "rpc.append.sent to=2".
func (t *prose) isLogger(token, after []byte) bool {
	if bytes.Contains(token, []byte("::")) && token[0] != '[' {
		return true
	}
	dot := bytes.LastIndexByte(token, '.')
	if dot <= 0 || !ascii.IsLetter(token[0]) || !ascii.IsLetter(ascii.At(token, dot+1)) || ascii.HasPrefix(after, "=") {
		return false
	}

	rest := trimBlanks(after)
	switch {
	case !t.isInHead, ClassOf(token) != Word:
		return true
	case len(rest) == 0:
		return false
	case len(rest) == len(after):
		return true
	}
	_, separator, _ := cutKey(rest)
	return separator != '='
}
