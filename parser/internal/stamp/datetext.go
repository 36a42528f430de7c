package stamp

import (
	"bytes"
	"strings"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// IsDateInText reports whether the date between before and after is part of the message rather than the line's timestamp,
// which is in a header and has a message after it. These are not timestamps:
//
//	Build Date: '2024-10-29 19:04:05 +0000 UTC'
//	Version: 1.15.2, built 2023-11-06T11:33:28Z
//	Active: active (running) since Mon 2024-05-06 10:11:12 UTC; 3 weeks ago
//	Last login: Mon May  6 10:11:12 2024 from 192.0.2.7
func IsDateInText(before, after []byte) bool {
	return EndsInProse(before) || isLabel(before) && !hasMessage(after)
}

// isCounter reports whether the number between before and after is an ordinary value that happens to look like a Unix time.
// A real timestamp has a time-like key, or has no key and precedes a message.
//
//	go_memstats_alloc_bytes_total 1.715e+09
//	compacted revision=1715000000 in 20ms
func isCounter(before, after []byte) bool {
	text := bytes.TrimRight(before, " \t'\"")
	if !bytes.HasSuffix(text, []byte("=")) && !bytes.HasSuffix(text, []byte(`":`)) {
		isValueName := isLabel(text) && len(bytes.Fields(text)) == 1 && isPlainWord(text[:len(text)-1])
		return isValueName || len(text) > 0 && !hasMessage(after)
	}
	key := bytes.ToLower(bytes.TrimRight(text, `=":`))
	key = key[bytes.LastIndexFunc(key, func(r rune) bool { return r < 'a' || r > 'z' })+1:]
	return !bytes.Contains(key, []byte("time")) && !timeKeys[string(key)]
}

var timeKeys = ascii.WordSet("t ts at now date epoch ms us ns")

// isLabel reports whether text ends like "name:" or "name=".
func isLabel(text []byte) bool {
	text = bytes.TrimRight(text, " \t'\"")
	return len(text) > 1 && (text[len(text)-1] == ':' || text[len(text)-1] == '=')
}

// hasMessage reports whether more than a zone and punctuation follows a date.
func hasMessage(after []byte) bool {
	_, zone := readZone(after) // Go prints the offset, then the name
	return len(bytes.Trim(after[zone:], " \t\r'\",;.)]}")) > 0
}

// EndsInProse reports whether text ends in prose that leads up to a date: a word such as "since", a label of several words,
// or three plain words in a row. A log header has levels, brackets, and host and program names instead.
func EndsInProse(text []byte) bool {
	text = bytes.TrimRight(text, "'\"")
	if !bytes.HasSuffix(text, []byte(" ")) && !bytes.HasSuffix(text, []byte("\t")) {
		return false // time="...", [...], raft2024/05/06
	}

	text, word := cutLastWord(text)
	if IsWeekday(bytes.TrimSuffix(word, []byte(","))) { // Find does not include it in the date
		text, word = cutLastWord(text)
	}

	word, labels := bytes.CutSuffix(word, []byte(":"))
	word = bytes.TrimLeft(word, "(")
	if !isPlainWord(word) {
		return false
	}
	if dateWords[strings.ToLower(string(word))] {
		return true
	}

	text, second := cutLastWord(text)
	_, third := cutLastWord(text)
	isPhraseLabel := labels && ascii.IsUpper(ascii.At(second, 0)) // "Last login:", but not "host program:"
	return isPlainWord(second) && (isPhraseLabel || isPlainWord(third))
}

// dateWords introduce a date within a sentence, or name one in a banner.
var dateWords = ascii.WordSet(`at on since until before after from to of is was built compiled released created modified updated
	started expires expired`)

// cutLastWord splits text before its last word, which ends at blanks.
func cutLastWord(text []byte) (rest, word []byte) {
	text = bytes.TrimRight(text, " \t")
	i := bytes.LastIndexAny(text, " \t") + 1
	return text[:i], text[i:]
}

// isPlainWord reports whether word is lower-case or capitalised, has only letters, and is not a log level.
func isPlainWord(word []byte) bool {
	if len(word) < 2 || !ascii.IsLetter(word[0]) || bytes.ContainsFunc(word[1:], func(r rune) bool { return r < 'a' || r > 'z' }) {
		return false
	}
	_, isLevel := model.LevelByName(string(word))
	return !isLevel
}

// IsWeekday reports whether word is the short English name of a day.
func IsWeekday(word []byte) bool {
	switch string(word) {
	case "Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun":
		return true
	}
	return false
}
