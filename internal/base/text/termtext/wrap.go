// Package termtext lays out text for a terminal, as wrapped paragraphs and as tables. Widths are in columns: a wide character takes
// two, and a colour none.
package termtext

import (
	"regexp"
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"
)

// Fill groups words into lines of at most width columns. A word is never broken: one that is too long gets a line of its own.
// describe returns the text of a word, and the number of spaces before it unless it begins a line.
func Fill[W any](words []W, width int, describe func(W) (text string, spaces int)) (lines [][]W) {
	if len(words) == 0 {
		return nil
	}

	// The library breaks at every hyphen, as in --full and no-quorum. So it gets a placeholder of the same width for each word.
	var placeholders strings.Builder
	for i, w := range words {
		text, spaces := describe(w)
		if i > 0 {
			placeholders.WriteString(strings.Repeat(" ", max(spaces, 1)))
		}
		placeholders.WriteString(strings.Repeat("x", max(ansi.StringWidth(text), 1)))
	}

	const narrowest = 2 // below which the library breaks nowhere
	for line := range strings.SplitSeq(ansi.Wordwrap(placeholders.String(), max(width, narrowest), ""), "\n") {
		n := len(strings.Fields(line))
		lines = append(lines, slices.Clip(words[:n]))
		words = words[n:]
	}
	return lines
}

// spacedWord matches a word with the spaces before it.
var spacedWord = regexp.MustCompile(` *[^ ]+`)

// Wrap breaks one line of text at its spaces. The first line has first columns, and the others have rest.
// The first line is empty if text is, or if it is shorter than the others and has no room for the first word.
func Wrap(text string, first, rest int) []string {
	describe := func(spaced string) (string, int) {
		word := strings.TrimLeft(spaced, " ")
		return word, len(spaced) - len(word)
	}
	words := spacedWord.FindAllString(strings.TrimLeft(text, " "), -1)

	var head []string
	if len(words) > 0 && (first >= rest || ansi.StringWidth(words[0]) <= first) {
		head = Fill(words, first, describe)[0]
	}

	lines := []string{strings.Join(head, "")}
	for _, line := range Fill(words[len(head):], rest, describe) {
		lines = append(lines, strings.TrimLeft(strings.Join(line, ""), " "))
	}
	return lines
}

// Hang wraps text behind a label to width columns, and begins each further line with indent. It adds no final line break.
func Hang(label, indent, text string, width int) string {
	lines := Wrap(text, width-ansi.StringWidth(label), width-ansi.StringWidth(indent))
	lines[0] = strings.TrimRight(label+lines[0], " ")
	return strings.Join(lines, "\n"+indent)
}

// Clip keeps at most limit lines, unless limit is 0. The last one is then filled up to width columns, and ends with ellipsis.
func Clip(lines []string, limit, width int, ellipsis string) []string {
	if limit == 0 || len(lines) <= limit {
		return lines
	}

	rest := strings.TrimLeft(strings.Join(lines[limit-1:], " "), " ")
	return append(slices.Clip(lines[:limit-1]), ansi.Truncate(rest, width, ellipsis))
}

// Squeeze separates the words of text by single spaces.
func Squeeze(text string) string { return strings.Join(strings.Fields(text), " ") }

// SplitLongWords puts spaces into each word of more than width columns, so that it can be wrapped to that width.
func SplitLongWords(text string, width int) string {
	words := strings.Split(text, " ")
	for i, word := range words {
		if len(word) > width { // no character is wider than its bytes
			words[i] = splitWord(word, width)
		}
	}
	return strings.Join(words, " ")
}

// splitWord is ansi.Hardwrap for plain text. That function takes a digit for one column, even if it begins an emoji.
func splitWord(word string, width int) string {
	var split strings.Builder
	used := 0
	for word != "" {
		character, columns := ansi.FirstGraphemeCluster(word, ansi.GraphemeWidth)
		if used > 0 && used+columns > width {
			split.WriteByte(' ')
			used = 0
		}

		split.WriteString(character)
		word, used = word[len(character):], used+columns
	}
	return split.String()
}
