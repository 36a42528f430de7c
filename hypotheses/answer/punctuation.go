package answer

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// This is the only file that looks into a finished sentence, and it changes only the first letter and the full stop. Any code may make a
// sentence from its own clause. Only an output makes a clause from a sentence. TestSentencesAreNotParsed in internal/dev/repo checks that.

// ToSentence gives a clause its capital and its full stop. A first word that is no plain word may be a name, and keeps its case.
func ToSentence(clause string) string {
	clause = strings.TrimSpace(clause)
	if clause == "" {
		return ""
	}
	if first, _, _ := strings.Cut(clause, " "); isPlainWord(strings.TrimRight(first, ",:")) {
		clause = Capitalize(clause, nil)
	}
	if !strings.ContainsAny(clause[len(clause)-1:], ".?!") {
		clause += "."
	}
	return clause
}

func isPlainWord(word string) bool {
	return !strings.ContainsFunc(word, func(r rune) bool { return !unicode.IsLower(r) })
}

// Capitalize raises the first letter of a text, unless it begins with one of some names.
func Capitalize(text string, names []string) string {
	first, size := utf8.DecodeRuneInString(text)
	if first == utf8.RuneError || slices.ContainsFunc(names, func(name string) bool { return strings.HasPrefix(text, name) }) {
		return text
	}
	return string(unicode.ToUpper(first)) + text[size:]
}

// Uncapitalize lowers the first letter of a sentence that begins with a plain word, and not with one of some names.
func Uncapitalize(text string, names []string) string {
	first, _, _ := strings.Cut(text, " ")
	if first == "" || slices.Contains(names, first) || !isPlainWord(strings.TrimRight(first[1:], ",.")) {
		return text
	}
	return strings.ToLower(text[:1]) + text[1:]
}

// WithoutStop returns a sentence without its full stop, so that it can go on.
func WithoutStop(sentence string) string { return strings.TrimSuffix(sentence, ".") }

// IsExcerpt reports whether a caption only repeats words of its log line. It may end in dots.
func IsExcerpt(caption, line string) bool {
	return strings.Contains(line, strings.TrimSuffix(caption, "..."))
}
