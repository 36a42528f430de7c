package payload

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
)

// This file finds the text of a statement. It accepts more lines than the parser, since masking too much does little harm.

// maxDepth limits the nesting of brackets and strings that is searched. What lies deeper is masked whole.
const maxDepth = 12

// A statement is a line with the text of one.
type statement struct {
	*stage.Stage
	at, end int // of the text in the line
}

// findStatement returns the statement of a line. Its Stage is nil if there is none.
func findStatement(line string) statement {
	// A line about a proposal may have the write under any key, even if it lacks a key of the statement.
	mayBeOne := strings.Contains(line, "node") || strings.Contains(line, "propos")
	if !mayBeOne || !hasText(line) {
		return statement{}
	}

	found, lower := findText(excerpt{s: line}, 0), toLowerASCII(line)
	switch {
	case found.Stage == nil || strings.HasPrefix(found.Text, "propos"):
		return found
	case !hasKey(lower, stage.Node), found.HasMessage() && !hasMessage(lower, found.end):
		return statement{}
	case found.Stage == stage.Applied || found.Stage == stage.Committed || found.HasMessage() || found.isComplete(lower):
		return found
	}
	return statement{}
}

func hasText(s string) bool {
	return slices.ContainsFunc(stage.All, func(st *stage.Stage) bool { return strings.Contains(s, st.Text) })
}

// isComplete reports whether a line in lower case has the keys that the statement requires.
func (st statement) isComplete(lower string) bool {
	if st.HasMessage() {
		return hasKey(lower, stage.Peer) || hasKey(lower, stage.Raft)
	}
	return !slices.ContainsFunc(st.Defining, func(key stage.Key) bool { return !hasKey(lower, key) })
}

// findText returns the statement whose text is the message of a record, or of a record in one of its strings.
func findText(x excerpt, depth int) statement {
	if depth > maxDepth || !hasText(x.s) {
		return statement{}
	}

	var inProse, inOtherValue statement
	proseFrom := 0
	searchProse := func(to int) {
		if inProse.Stage == nil {
			inProse = findInProse(x, proseFrom, to)
		}
	}

	for f := range scanFields(x.s, 0, equalsOnly) {
		searchProse(f.at)
		proseFrom = f.to

		value, name := x.s[f.from:f.to], lastName(f.key)
		isGroup := value != "" && opensGroup(value)
		switch {
		case textKeys[name] && !isGroup:
			if found := findText(x.open(f.from, f.end), depth+1); found.Stage != nil && messageKeys[name] {
				return found
			} else if inOtherValue.Stage == nil {
				inOtherValue = found
			}
		case inOtherValue.Stage != nil:
		case isGroup && f.keyQuote == "" && f.to == len(x.s): // a prefix may leave a bracket open
			inOtherValue = findText(x.open(f.from+1, f.to), depth+1)
		case isGroup, f.key == "", quoteOf(value) != "" && strings.Contains(value, "node"):
			inOtherValue = findText(x.open(f.from, f.to), depth+1)
		}
	}

	searchProse(len(x.s))
	if inProse.Stage != nil {
		return inProse
	}
	return inOtherValue
}

// findInProse returns the first text in x.s[from:to] that only fields follow.
func findInProse(x excerpt, from, to int) (found statement) {
	first := to
	for _, st := range stage.All {
		for at := from; at < first; at++ {
			n := strings.Index(x.s[at:to], st.Text)
			if n < 0 {
				break
			}

			at += n
			end := at + len(st.Text)
			if at < first && !isInWord(byteAt(x.s, at-1)) && startsFields(x.s[end:]) {
				found, first = statement{st, x.origin(at), x.origin(end)}, at
			}
		}
	}
	return found
}

// startsFields reports whether s, which follows a text, is empty, or a separator and then a field or an object.
func startsFields(s string) bool {
	rest := strings.TrimLeft(s, " \t\r\n:,;|-\"'[](")
	if rest == "" || rest[0] == '{' {
		return true
	}

	_, separator := readKey(rest, 0)
	isSetOff := len(rest) < len(s) && s[0] != '-'

	// After a colon, the other notation would be a sentence: "proposal failed: invalid value: too long".
	return isSetOff && (separator == "=" || separator == ": " && (s[0] != ':' || strings.Contains(rest, "node: ")))
}

// findValues returns what follows each occurrence of a key in a line in lower case. It ignores the line's structure, which a
// payload with a stray quote or bracket would spoil.
func findValues(lower string, key stage.Key) (rests []string) {
	name := key.String()
	for at := 0; ; {
		n := strings.Index(lower[at:], name)
		if n < 0 {
			return rests
		}

		isInLongerKey := isInWord(byteAt(lower, at+n-1)) && byteAt(lower, at+n-2) != '\\'
		at += n + len(name)
		rest := strings.TrimLeft(lower[at:], `\"' `)
		if c := byteAt(rest, 0); !isInLongerKey && (c == '=' || c == ':' || c == '.' && key == stage.Raft) {
			rests = append(rests, strings.TrimLeft(rest[1:], `\"' `))
		}
	}
}

func hasKey(lower string, key stage.Key) bool { return len(findValues(lower, key)) > 0 }

// hasMessage reports whether a line in lower case has a documented type or a library's message. textEnd is where its text ends.
func hasMessage(lower string, textEnd int) bool {
	isLoggerName := strings.Count(lower[:textEnd], "raft: ") == len(findValues(lower, stage.Raft))
	return !isLoggerName || slices.ContainsFunc(findValues(lower, stage.MessageType), func(rest string) bool {
		end := 0
		for isInKey(byteAt(rest, end)) {
			end++
		}
		return typeNames[spell(rest[:end])]
	})
}
