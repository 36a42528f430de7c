package record

import (
	"bytes"
	"unicode"
	"unicode/utf8"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// A prose is the state of the scan of one text, in which words, values, pairs and objects alternate:
//
//	[debug ] raft{id=1}: kv::net: sending message to peer 2 term=2 msg=Message { index: 7 }
type prose struct {
	*Scanner
	parent *Key // of its pairs
	depth  int
	start  int // of its words in the record
	recent int // where the words begin that name the next value

	noun         string // the key of the head's next token
	isInHead     bool   // no word has been added
	hasWriter    bool   // the head has a name
	isInBracket  bool
	isAfterPair  bool // later words belong to an unquoted value, and not to the text
	isAfterComma bool
	isAfterValue bool
}

// maxProseBytes limits the words of a record. What a line reports is at its start.
const maxProseBytes = 256

func (s *Scanner) scanText(text []byte, depth int) {
	words := len(s.record.Words)
	t := prose{Scanner: s, parent: s.root, depth: depth, start: words, recent: words, isInHead: true}
	if depth == 0 {
		s.record.Counter, text = CutCounter(text)
	}

	for len(text) > 0 && depth <= maxDepth && len(s.record.Slots) < maxSlots && len(s.record.Words) < maxProseBytes {
		if n := arrowLength(text); n > 0 {
			text = t.scanArrow(text[:n], text[n:])
			continue
		}
		if isIdeograph(text) {
			text = t.scanIdeographs(text)
			continue
		}
		if endsToken[text[0]] && text[0] != '{' && !(text[0] == '(' && isStruct(text)) {
			t.scanSeparator(text[0])
			text = text[1:]
			continue
		}

		t.isAfterValue = false
		rest, ok := t.scanPair(text)
		if !ok {
			rest, ok = t.scanStruct(text)
		}
		if !ok {
			rest = t.scanToken(text)
		}
		text = rest
		t.isAfterComma = false
	}
}

var endsToken = ascii.NewSet(" \t\r\n,;()[]{}\"|")

func (t *prose) scanSeparator(c byte) {
	t.isInBracket = c == '[' || t.isInBracket && c != ']'
	t.isAfterComma = c == ',' || t.isAfterComma && c == ' '
	if c == ',' || c == ';' || c == '|' {
		t.recent = len(t.record.Words)
	}
}

// isIdeograph reports whether text begins with a character of Chinese, Japanese or Korean, or with their punctuation.
func isIdeograph(text []byte) bool {
	return text[0] >= "　"[0] && text[0] <= "，"[0] && !ascii.HasPrefix(text, "\uFEFF")
}

// scanIdeographs reads such characters as one word, since no blanks set them off from values. The word means nothing, but tells
// its statement from others.
func (t *prose) scanIdeographs(text []byte) (rest []byte) {
	n := 0
	for n < len(text) && isIdeograph(text[n:]) {
		r, width := utf8.DecodeRune(text[n:])
		if !unicode.IsLetter(r) {
			t.addWord(text[:n])
			t.scanSeparator(',')
			return text[n+width:]
		}
		n += width
	}

	t.addWord(text[:n])
	return text[n:]
}

// arrowLength returns the length of the arrow that text begins with, or 0.
func arrowLength(text []byte) int {
	if c := text[0]; c != '-' && c != '=' && c != '<' && c != '>' && c != "→"[0] {
		return 0
	}
	for _, arrow := range [...]string{"-->", "==>", "<--", "<==", "->", "=>", ">>", "<-", "<<", "→", "←"} {
		if ascii.HasPrefix(text, arrow) {
			return len(arrow)
		}
	}
	return 0
}

// scanArrow reads a change of a value, as in "commitIndex 4 => 5", or a direction.
func (t *prose) scanArrow(arrow, rest []byte) []byte {
	isLeft := arrow[0] == '<' || string(arrow) == "←"
	if n := len(t.record.Slots) - 1; t.isAfterValue && !isLeft {
		last := &t.record.Slots[n]
		value, after := cutToken(trimBlanks(rest))
		_, isRole := vocabulary.ParseRole(value)
		if last.Key.Field.IsNumber() && ClassOf(value) == Number || last.Key.Field == vocabulary.Role && isRole {
			last.Value = value
			return after
		}
	}

	t.recent = len(t.record.Words)
	t.addWord([]byte(map[bool]string{false: "->", true: "<-"}[isLeft]))
	return rest
}

// cutToken cuts a word or a value from the start of text, without its quotes and its punctuation.
func cutToken(text []byte) (token, rest []byte) {
	n := 0
	for n < len(text) && !endsToken[text[n]] && !isIdeograph(text[n:]) && (n == 0 || arrowLength(text[n:]) == 0 && text[n] != '<') {
		n++
	}
	if ascii.At(text, n) == '<' && arrowLength(text[n:]) == 0 { // node1<group>
		_, rest = cutUntil(text[n:], &endsToken)
		return text[:n], rest
	}

	token = bytes.Trim(bytes.TrimRight(text[:n], ":.!?"), "'`")
	if len(token) > 1 && (token[0] == '#' || token[0] == ':' && len(token) < len(":7000")) {
		token = token[1:]
	}
	return token, text[n:]
}

// cutPair cuts a key from the start of text. It also reads "key = ", "key := " and "key[2]: ".
func cutPair(text []byte) (name, subscript []byte, separator byte, rest []byte) {
	name, separator, rest = cutKey(text)
	if separator == ':' && ascii.HasPrefix(rest, "= ") {
		return name, nil, '=', rest[2:]
	}
	if separator != 0 {
		return name, nil, separator, rest
	}

	name, rest = text[:inKey.Span(text, maxKeyBytes)], text[inKey.Span(text, maxKeyBytes):]
	if n := inKey.Span(rest[min(1, len(rest)):], maxKeyBytes); ascii.At(rest, 0) == '[' && ascii.At(rest, n+1) == ']' {
		subscript, rest = rest[1:n+1], rest[n+2:]
	}

	rest = trimBlanks(rest)
	for _, sign := range [...]string{":= ", "= ", "=", ":", "-->", "->"} {
		if ascii.HasPrefix(rest, sign) && len(name) > 0 && (subscript != nil || ascii.HasSuffix(ascii.Bytes(sign), " ")) {
			return name, subscript, '=', trimBlanks(rest[len(sign):])
		}
	}
	return nil, nil, 0, text
}

func (t *prose) scanPair(text []byte) (rest []byte, ok bool) {
	if startsProtobuf(text) {
		t.record.OmitsZeros = true
		t.parent = t.child(t.parent, []byte("message"))
	}

	name, subscript, separator, rest := cutPair(text)
	if separator == 0 {
		return t.scanBracketedPair(text)
	}
	if ascii.IsDigit(name[0]) || isAddress(name, separator, rest) {
		return nil, false
	}
	if startsProtobuf(rest) && separator == '=' { // tracing does not quote it
		return rest, true
	}

	k := t.child(t.parent, name)
	isInProtobuf := t.record.OmitsZeros && t.parent != t.root
	switch {
	case subscript != nil && k.Field != vocabulary.Match && k.Field != vocabulary.Next:
		return nil, false
	case subscript != nil:
		t.add(t.child(t.root, []byte("peer")), subscript)
	case separator == ':' && !isInProtobuf && !t.isValueOf(k, rest):
		return nil, false
	}

	if k.Spelling == "new" && !k.IsMapped && k.Parent == t.root { // "update match index old=4 new=5"
		t.name = append(append(t.name[:0], t.record.Words[t.start:]...), "to"...)
		if named := t.child(t.prose, t.name); named.Field.IsNumber() {
			k = named
		}
	}
	if separator == ':' && !isInProtobuf || t.isInHead && t.isInBracket || k.Field == vocabulary.Term {
		k = t.keyInContext(k, separator)
	}
	t.isAfterPair = !t.isInHead && !t.isInBracket && separator == '='
	t.recent = len(t.record.Words)
	if k.Field == vocabulary.Error && !isQuote(ascii.At(rest, 0)) {
		value := rest[:nextPairAt(rest)]
		t.add(k, bytes.TrimRight(value, ")]}"))
		return rest[len(value):], true
	}

	slots := len(t.record.Slots)
	rest = t.scanValue(rest, k, t.depth)
	t.isAfterValue = len(t.record.Slots) > slots
	return rest, true
}

// scanBracketedPair reads a known key that has its value in brackets, as in "prevLogIndex[7]".
func (t *prose) scanBracketedPair(text []byte) (rest []byte, ok bool) {
	n := inKey.Span(text, maxKeyBytes)
	if n == 0 || t.isInHead || ascii.At(text, n) != '[' || !ascii.IsLetter(text[0]) {
		return nil, false
	}

	k := t.child(t.parent, text[:n])
	inside, rest, isClosed := cutGroup(text[n:])
	isOfWords := k.Field == vocabulary.Self || k.Field == vocabulary.ID // "to node[2]" is named by the words before it
	switch {
	case !isClosed, isOfWords:
		return nil, false
	case k.Field == vocabulary.Entries && ListLength(inside) == len(inside) && len(inside) > 0:
		t.addList(k, inside)
	case t.isBracketedValue(k, inside) && !t.nameKey().Field.IsNode():
		t.bracketsValues = true
		t.add(k, inside)
	case k.Field == vocabulary.None && ClassOf(inside) == Number && vocabulary.KeyOfProse(vocabulary.Split(text[:n])).IsNumber():
		t.add(k, inside) // maxTerm is not the term
	default:
		return nil, false
	}

	t.recent = len(t.record.Words)
	return rest, true
}

// keyInContext returns the key of a pair that the words before it qualify, as in "match index: 7" and "entry term=2".
func (t *prose) keyInContext(k *Key, separator byte) *Key {
	if t.isInHead && t.isInBracket && !k.IsMapped {
		return t.child(t.head, append([]byte("@"), k.Name...))
	}

	before := t.recentWords(2)
	if len(before) == 0 || k.IsMapped || separator == '=' && !ascii.HasSuffix(before, "entry ") {
		return k
	}
	t.name = append(append(append(t.name[:0], before...), k.Name...), ':')
	longer := t.child(t.prose, t.name)
	isBetter := longer.Field != k.Field && (longer.Field != vocabulary.None || k.Field.IsNumber() && k.Field != vocabulary.Entries)
	if isBetter && (k.Field == vocabulary.None || k.Field.IsNumber()) || longer.IsMapped {
		return longer
	}
	return k
}

// nextPairAt returns the offset of the blank before the next key=, or len(s).
func nextPairAt(s []byte) int {
	before, _, hasPair := bytes.Cut(s, []byte("="))
	if blank := bytes.LastIndexByte(before, ' '); hasPair && blank >= 0 {
		return blank
	}
	return len(s)
}

// isValueOf reports whether the text after "k:" is its value. In "became leader: term=2", the colon only ends the sentence.
func (t *prose) isValueOf(k *Key, text []byte) bool {
	value, _ := cutToken(text)
	switch f, class := k.Field, ClassOf(value); {
	case hasDigit(ascii.Bytes(k.Name)):
		return false
	case t.isAfterComma && f != vocabulary.None && f != vocabulary.Text:
		return true
	case ascii.At(text, 0) == '[':
		if inside, _, _ := cutGroup(text); t.isBracketedValue(k, inside) {
			return true
		}
		return f == vocabulary.Entries || f == vocabulary.Match || f == vocabulary.Next || f == vocabulary.Voters
	case bytes.ContainsAny(value, "="):
		return false
	case f == vocabulary.Type:
		return t.Phrase(value).Naming > 0
	case f == vocabulary.Role:
		_, isRole := vocabulary.ParseRole(value)
		return isRole
	case f.IsNode() || f == vocabulary.Group:
		return class == Number || class == Name
	default:
		return (class == Number || class == Flag) && (f != vocabulary.None || !t.isInHead || t.hasWriter) && f != vocabulary.Text
	}
}

// isStruct reports whether the brackets at the start of text hold fields.
func isStruct(text []byte) bool {
	inside, _, _ := cutGroup(text)
	if inside = trimBlanks(inside); len(inside) == 0 {
		return false
	}
	name, separator, rest := cutKey(inside)
	return separator != 0 && !isAddress(name, separator, rest) && ascii.IsLetter(name[0])
}

// scanStruct reads an object without a key: the record's own, a printed message, or a span.
func (t *prose) scanStruct(text []byte) (rest []byte, ok bool) {
	name, text := cutTypeName(text)
	c := ascii.At(text, 0)
	if rest, ok := t.scanHeadRole(name, text); ok {
		return rest, true
	}
	if c != '{' && !(ascii.IsOpenBracket(c) && isStruct(text)) {
		return nil, false
	}

	inside, rest, isClosed := cutGroup(text)
	t.record.IsCut = t.record.IsCut || !isClosed
	switch {
	case t.isInHead && len(name) > 0 && ascii.HasPrefix(rest, ":") && isStruct(text):
		t.scanObject(inside, t.child(t.child(t.parent, []byte("span")), name), t.depth)
		return rest[1:], true
	case t.isInHead && t.scanHeadStruct(name, inside):
	case len(name) == 0 && ascii.HasPrefix(trimBlanks(inside), `"`) && t.depth == 0 && t.record.HasFields:
		t.scanObject(inside, t.parent, t.depth)
	default:
		t.addWord(bytes.Trim(name, "&*"))
		wasInDump := t.isInDump
		t.isInDump = wasInDump || t.depth > 0 || !t.isInHead
		t.scanObject(inside, t.child(t.parent, []byte("message")), t.depth)
		t.isInDump = wasInDump
	}

	t.recent = len(t.record.Words)
	return rest, true
}

// scanToken reads a word or a value.
func (t *prose) scanToken(text []byte) (rest []byte) {
	token, rest := cutToken(text)
	if len(rest) == len(text) {
		return text[1:]
	}
	if len(token) == 0 || t.isInHead && t.scanHead(token, text[len(token):], rest) {
		return rest
	}

	class := ClassOf(token)
	isLetter := class == Name && len(token) == 1
	switch {
	case class == Number, class == Flag, class == Name && !isLetter, string(token) == "no" && countsEntries(rest):
		return t.scanProseValue(token, rest)
	case isLetter && t.nameKey().Field.IsNode():
		t.addValue(t.nameKey(), token)
	case t.isAfterPair && t.Phrase(token).Says(vocabulary.Unlisted) && !vocabulary.IsNoun(ascii.String(token)):
	case t.isLogger(token, text[len(token):]) && t.Phrase(token).Naming == 0:
	default:
		t.addWordOrName(token, class)
	}
	return rest
}

// addWordOrName adds a word. After "to" or "from" it gets a slot as well, which counts if a node has that name.
func (t *prose) addWordOrName(word []byte, class Class) {
	if f := t.Phrase(word); class == Word && f.SaysOnly(vocabulary.Unlisted) && f.Role == 0 {
		if k := t.nameKey(); k.Field == vocabulary.To || k.Field == vocabulary.From {
			t.add(k, word)
		}
	}
	t.addWord(word)
}

// countsEntries reports whether text, which follows a number, says that this is a number of entries.
func countsEntries(text []byte) bool {
	for range 3 { // "3 new log entries"
		var word []byte
		word, text = cutToken(trimBlanks(text))
		switch string(word) {
		case "entries", "entry":
			return ascii.At(text, 0) != '=' && !ascii.HasSuffix(word[:len(word)+min(1, cap(word)-len(word))], ":")
		case "new", "log":
		default:
			return false
		}
	}
	return false
}

// scanProseValue gives a value the name of the words around it.
func (t *prose) scanProseValue(token, rest []byte) []byte {
	k := t.nameKey()
	if _, digits := ascii.ReadUint(token[1:]); token[0] == 'T' && digits > 0 && digits == len(token)-1 {
		t.addValue(t.child(t.prose, []byte("term")), token[1:])
		return rest
	}

	switch {
	case string(token) == "no":
		t.addValue(t.child(t.prose, []byte("entries:")), []byte("0"))
	case ClassOf(token) == Number && countsEntries(rest) && !k.Field.IsNode():
		t.addValue(t.child(t.prose, []byte("entries:")), token)
	case k.Field.IsNumber() && ascii.HasSuffix(t.recentWords(1), "from ") && ascii.HasPrefix(rest, " to "): // the new value follows
	default:
		t.addValue(k, token)
	}
	return rest
}

func (t *prose) addValue(k *Key, value []byte) {
	t.add(k, value)
	t.recent = len(t.record.Words)
	t.isAfterValue = true
}

// nameKey returns the key that the last words give a value.
func (t *prose) nameKey() *Key {
	const longestName = 5 // "commit index is now at"
	name := bytes.TrimSuffix(t.recentWords(longestName), []byte(" "))
	if len(name) == 0 {
		name = []byte("#")
	}
	return t.child(t.prose, name)
}

// recentWords returns at most n words since the last value, each with a blank after it.
func (t *prose) recentWords(n int) []byte {
	words := t.record.Words[min(t.recent, len(t.record.Words)):]
	from := len(words)
	for ; n > 0 && from > 0; n-- {
		from = bytes.LastIndexByte(words[:from-1], ' ') + 1
	}
	return words[from:]
}

// isForeign reports whether a word begins with a letter of another script.
func isForeign(word []byte) bool {
	r, _ := utf8.DecodeRune(word)
	return r >= utf8.RuneSelf && unicode.IsLetter(r)
}

func (t *prose) addWord(word []byte) {
	if f := t.Phrase(word); f.Classes != 0 || f.Naming > 0 || string(word) == "!=" || isForeign(word) {
		t.record.Words = append(append(t.record.Words, word...), ' ')
		t.isInHead = false
	}
}
