package parser

import "bytes"

// A token is a piece of a line that is read by its words.
type token struct {
	kind     byte // 'w' a word, 'n' a number, '>' and '<' arrows, else the sign itself
	at, end  int  // in the text
	num      uint64
	numbered bool // num is the number itself, or what a word ends with: S2, node-3
	quoted   bool
	key      slot // what a word names, if it names a field
	isKey    bool // a value follows it
	from, to int  // its small words
}

// mostTokens is how much of a message is read by its words: a list of a thousand entries.
const mostTokens = 1 << 14

// lex cuts a text into tokens, and its words into small words in lower case:
// AppendEntriesRequest, append_entries_request and "append entries request" are
// the same.
func (o *ownText) lex(s []byte) {
	o.text, o.lower = s, append(o.lower[:0], s...)
	for i, c := range o.lower {
		if c >= 'A' && c <= 'Z' {
			o.lower[i] = c | 0x20
		}
	}
	o.tokens, o.small = o.tokens[:0], o.small[:0]
	for i := 0; i < len(s) && len(o.tokens) < mostTokens; {
		c := s[i]
		t := token{kind: c, at: i, end: i + 1}
		switch {
		case c == ' ' || c == '\t':
			i++
			continue
		case digit(c):
			n, w := uintAt(s[i:])
			if w == 0 {
				for w < len(s)-i && digit(s[i+w]) {
					w++
				}
			}
			t.kind, t.num, t.numbered, t.end = 'n', n, w < 20, i+w
			for t.end < len(s)-1 && (s[t.end] == '.' || s[t.end] == ':') && digit(s[t.end+1]) { // 1.5, 10.0.0.1:5103
				t.numbered = false
				t.end += 2
				for t.end < len(s) && digit(s[t.end]) {
					t.end++
				}
			}
			if t.end < len(s) && wordLetter(s[t.end]) { // 12ms, 3fa9
				t.numbered = false
				for t.end < len(s) && (wordLetter(s[t.end]) || digit(s[t.end])) {
					t.end++
				}
			}
		case wordLetter(c):
			o.word(&t, i)
		case c == '"' || c == '\'' || c == '`':
			// A quoted word is a word: JSON's keys, and names.
			if e := bytes.IndexByte(s[i+1:], c); e > 0 && e < 40 && plainWord(s[i+1:i+1+e]) {
				if digit(s[i+1]) {
					t.kind, t.at = 'n', i+1
					t.num, t.numbered = whole(s[i+1 : i+1+e])
				} else {
					o.word(&t, i+1)
				}
				t.quoted, t.end = true, i+2+e
			} else {
				i++
				continue
			}
		case has(s[i:], "-->") || has(s[i:], "==>"):
			t.kind, t.end = '>', i+3
		case has(s[i:], "->") || has(s[i:], "=>"):
			t.kind, t.end = '>', i+2
		case has(s[i:], "→"):
			t.kind, t.end = '>', i+len("→")
		case has(s[i:], "<--") || has(s[i:], "<=="):
			t.kind, t.end = '<', i+3
		case has(s[i:], "<-"):
			t.kind, t.end = '<', i+2
		case has(s[i:], "←"):
			t.kind, t.end = '<', i+len("←")
		case has(s[i:], "<nil>"):
			t.kind, t.at = 'w', i+1
			t.end = i + 5
			t.from, t.to = len(o.small), len(o.small)
		case c == '<' || c == '>':
			t.kind = '|'
		}
		o.tokens = append(o.tokens, t)
		i = t.end
	}
}

func wordLetter(c byte) bool { return c|0x20 >= 'a' && c|0x20 <= 'z' || c == '_' }

func plainWord(s []byte) bool {
	for _, c := range s {
		if !wordLetter(c) && !digit(c) && c != '-' && c != '.' {
			return false
		}
	}
	return len(s) > 0
}

// word reads a word with its small words.
func (o *ownText) word(t *token, i int) {
	s := o.text
	t.kind, t.at, t.from = 'w', i, len(o.small)
	for i < len(s) {
		for i < len(s) && s[i] == '_' {
			i++
		}
		begin := i
		for i < len(s) && wordLetter(s[i]) && s[i] != '_' {
			// AppendEntries, RPCReply: a capital before a small letter begins a word.
			if up := s[i] < 'a'; i > begin && up && (s[i-1] >= 'a' || i+1 < len(s) && s[i+1] >= 'a' && wordLetter(s[i+1]) && s[i+1] != '_') {
				break
			}
			i++
		}
		if i > begin {
			o.small = append(o.small, smallWord{begin, i, len(o.tokens)})
		}
		if i < len(s) && digit(s[i]) {
			n, w := uintAt(s[i:])
			for w == 0 || i+w < len(s) && digit(s[i+w]) {
				w++
			}
			t.num, t.numbered = n, true
			i += w
			if i < len(s) && (wordLetter(s[i]) || s[i] == '-' && i+1 < len(s) && wordLetter(s[i+1])) && s[i] != '_' { // 3fa9, node2-east
				t.numbered = s[i] == '-'
				continue
			}
			break
		}
		// node-2 is one word; so is raft-worker, whose hyphen parts no sentence.
		if i < len(s)-1 && s[i] == '-' && i > t.at && (digit(s[i+1]) || wordLetter(s[i+1])) {
			i++
			continue
		}
		if i == begin || i < len(s) && !wordLetter(s[i]) {
			break
		}
	}
	t.end, t.to = max(i, t.at+1), len(o.small)
	t.key = o.slotOf(t)
}

// A smallWord is a part of a token, in the lower text.
type smallWord struct{ at, end, token int }

// said is a small word; empty behind the last.
func (o *ownText) said(i int) string {
	if i < 0 || i >= len(o.small) {
		return ""
	}
	return string(o.lower[o.small[i].at:o.small[i].end])
}

// plain is the token's text.
func (o *ownText) plain(t *token) []byte {
	s := o.text[t.at:t.end]
	if t.quoted && len(s) > 0 && !wordLetter(s[len(s)-1]) && !digit(s[len(s)-1]) {
		s = s[:len(s)-1]
	}
	return s
}
