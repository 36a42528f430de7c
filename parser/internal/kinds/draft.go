package kinds

import (
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/pattern"
)

// A Hole replaces some bytes of a sample in a pattern.
type Hole struct {
	pattern.Span
	Text string // such as {prev-1}
}

// These stand for the holes of a pattern while it is made, since a line may have braces of its own.
const (
	someWord = "\x00"
	someText = "\x01"
	someHole = "\x02"
)

var (
	// varying matches what differs between the lines of a kind, however few were seen: values, and a node with a one-letter name.
	varying = regexp.MustCompile(`-?\b\w*\d\w*(?:[-.:/]\w*\d\w*)*|\b(?:[Tt]rue|[Ff]alse|[A-Z])\b`)

	header    = regexp.MustCompile(`^(?:\W*(?:(?:time|ts|timestamp|asctime|level|levelname)=\S+|(?i:trace|debug|info|warn|warning|error)\b|[\x00\x01])\S* )+`)
	skips     = regexp.MustCompile(`\x01(?:[\x00\x01 ]*\x01)?`)
	innerHole = regexp.MustCompile(`\{[a-z_]*([+-]\d+)?\}`)
	keyOfPair = regexp.MustCompile(`^[\w.]+[=:]`)
)

// Pattern returns a pattern for the lines of the kind, made from the text of one of its samples. holes must be in their order.
// Whatever else may vary is skipped.
func (k *Kind) Pattern(text string, holes []Hole) string {
	for _, h := range slices.Backward(holes) {
		text = text[:h.From] + someHole + text[h.To:]
	}
	text = innerHole.ReplaceAllString(text, someText)

	tokens := strings.Split(text, " ")
	for i, token := range tokens {
		tokens[i] = k.generalise(token)
	}

	text = strings.Join(shorten(tokens), " ")
	if at := header.FindStringIndex(text); at != nil && !strings.Contains(text[:at[1]], someHole) {
		text = text[at[1]:]
	}

	text = strings.Trim(skips.ReplaceAllString(text, someText), " "+someText)
	text = strings.NewReplacer(" "+someText+" ", "{}", someText, "{}", someWord, "{_}").Replace(text)
	for _, h := range holes {
		text = strings.Replace(text, someHole, h.Text, 1)
	}

	// These would be taken for anchors.
	return strings.TrimPrefix(strings.TrimRight(strings.TrimLeft(text, "^"), "$"), "re:")
}

// generalise replaces the values in a token, or all of it after its key if it has a word that other lines of the kind lack.
func (k *Kind) generalise(token string) string {
	token = varying.ReplaceAllString(token, someWord)
	isOwn := func(w []byte) bool { return !slices.Contains(k.common, string(w)) }
	if !slices.ContainsFunc(appendWords(nil, ascii.Bytes(token)), isOwn) && !strings.Contains(token, "***") && !strings.Contains(token, "…") {
		return token
	}
	if strings.Contains(token, someHole) { // the line is then a variant with a rule of its own
		return strings.NewReplacer("***", someText, "…", someText).Replace(token)
	}

	key := keyOfPair.FindString(token)
	if slices.ContainsFunc(appendWords(nil, ascii.Bytes(key)), isOwn) {
		key = ""
	}
	return key + someText
}

// shorten skips the values that follow the last hole, and cuts a pattern that would be too long to read.
func shorten(tokens []string) []string {
	const mostTokens, mostValues = 24, 12
	values, last := 0, -1
	for i, token := range tokens {
		if strings.Contains(token, someHole) {
			last = i
			continue
		}

		values += strings.Count(token, someWord)
		if values > mostValues && strings.Contains(token, someWord) {
			tokens[i] = someText
		}
	}
	return tokens[:min(len(tokens), max(mostTokens, last+1))]
}
