package payload

import (
	"regexp"
	"slices"
	"strings"
)

// A Mapped is a line that a rule of a mapping reads. It may show the literals and the placeholders of the patterns, and what a
// statement may show. What the patterns skip or leave unread is masked, in prose too:
//
//	order taken me=1 user=ann                      order taken me=1 user=***
//	10:00:01 INFO applied 7: set ann 41            10:00:01 INFO applied 7: ***
type Mapped struct {
	Line string // without colours

	// ReadsAlike reports whether the same rule takes the same values from another line.
	ReadsAlike func(other string) bool

	// Read is the result of [Mapped.FindRead] for this line, or for one that differs only in its digits.
	Read []bool
}

// FindRead returns, for each byte of the line, whether it is in a word that the mapping needs. It changes words and reads the line
// again, which works for any pattern and any notation. Most words of a payload are cleared together.
func (l Mapped) FindRead() []bool {
	read, probe := make([]bool, len(l.Line)), []byte(l.Line)

	// Words that are not read stay changed, so that of two equal parts one is found to be read.
	areUnread := func(words [][2]int, shift byte) bool {
		for _, w := range words {
			for i := w[0]; i < w[1]; i++ {
				probe[i] = shifted(l.Line[i], shift)
			}
		}
		if l.ReadsAlike(string(probe)) {
			return true
		}

		from, to := words[0][0], words[len(words)-1][1]
		copy(probe[from:], l.Line[from:to])
		return false
	}

	var test func(words [][2]int)
	test = func(words [][2]int) {
		switch {
		case len(words) == 0 || areUnread(words, 3):
		case len(words) > 1:
			test(words[len(words)/2:])
			test(words[:len(words)/2])
		case !areUnread(words, 7): // the first change may have made a word of a pattern
			for i := words[0][0]; i < words[0][1]; i++ {
				read[i] = true
			}
		}
	}

	test(splitWords(l.Line))
	return read
}

// shifted returns another digit for a digit, and another letter of the same case for a letter.
func shifted(c, by byte) byte {
	switch {
	case isDigit(c):
		return '0' + (c-'0'+by)%10
	case isUpper(c):
		return 'A' + (c-'A'+by)%26
	case isLetter(c):
		return 'a' + (c-'a'+by)%26
	}
	return 'q'
}

// splitWords returns the ranges of the words of a line. An escape is no part of one.
func splitWords(line string) (words [][2]int) {
	for at := 0; at < len(line); {
		end := at
		for end < len(line) && isInWord(line[end]) {
			end++
		}

		if end > at {
			words, at = append(words, [2]int{at, end}), end
		} else {
			_, n := unescape(line[at:])
			at += n
		}
	}
	return words
}

// Mask returns the line without what it may not show. The mapping reads the result as it reads the line.
func (l Mapped) Mask() string {
	secrets := l.findSecrets()
	masked := replace(l.Line, secrets, secret.mask)
	if len(secrets) > 0 && !l.ReadsAlike(masked) {
		masked = l.maskToFit(secrets)
	}
	return l.maskErrors(masked)
}

// maskErrors applies the masking of other lines, for an error that quotes a write, unless that would hide what the mapping reads.
func (l Mapped) maskErrors(masked string) string {
	if more := maskPayloads(masked); more != masked && l.ReadsAlike(more) {
		return more
	}
	return masked
}

// Shorten is [Shorten] for a mapped line.
func (l Mapped) Shorten(limit int) string { return shorten(l.Line, l.findSecrets(), limit) }

// maskToFit is for a pattern that skips a certain number of words, or only letters or digits. It gives each secret the first mask
// that the pattern accepts.
func (l Mapped) maskToFit(secrets []secret) string {
	line := l.Line
	for _, s := range slices.Backward(secrets) {
		text, chosen := l.Line[s.from:s.to], s.mask()
		for _, mask := range []string{chosen, maskEachWord(text, Hidden), maskEachWord(text, "xxx"), maskEachWord(text, "000")} {
			if l.ReadsAlike(line[:s.from] + mask + line[s.to:]) {
				chosen = mask
				break
			}
		}
		line = line[:s.from] + chosen + line[s.to:]
	}
	return line
}

func maskEachWord(text, mask string) string {
	for _, w := range slices.Backward(splitWords(text)) {
		text = text[:w[0]] + mask + text[w[1]:]
	}
	return text
}

// A mappedMasker is a masker that knows which bytes are read.
type mappedMasker struct {
	masker
	isRead       []bool
	isPastPrefix bool // a word of the message has been read
}

func (l Mapped) findSecrets() []secret {
	m := mappedMasker{masker: masker{line: l.Line, read: func() Reading { return Reading{} }}, isRead: l.Read}
	m.maskText(excerpt{s: l.Line})
	return m.secrets
}

// reads reports whether the mapping needs a word of x.s[from:to].
func (m *mappedMasker) reads(x excerpt, from, to int) bool {
	return slices.Contains(m.isRead[x.origin(from):x.origin(to)], true)
}

// maskText masks a line, or a value of which a part is read.
func (m *mappedMasker) maskText(x excerpt) {
	for at := 0; ; {
		f, ok := findField(x.s, at, equalsOnly)
		if !ok {
			m.maskProse(x, at, len(x.s))
			return
		}

		m.maskProse(x, at, f.at)
		at = m.maskField(x, f)
	}
}

// maskField masks one field, and returns the offset up to which it has dealt with the text.
func (m *mappedMasker) maskField(x excerpt, f field) int {
	token := x.s[f.from:f.to]
	switch {
	case m.reads(x, f.from, f.to) && quoteOf(token) != "":
		m.maskText(x.open(f.from, f.to))
		return f.to
	case m.reads(x, f.from, f.to):
		return f.from // its other words are prose, or further fields
	case strings.HasPrefix(token, "[") && m.reads(x, f.at, f.from) && m.maskEntryList(x.open(f.from, f.to), jsonQuoteOf(x, f)):
		return f.to // a pattern may read its length
	}

	if m.reads(x, f.to, f.end) {
		f.end = f.to
	}
	return m.masker.maskField(x, f, inRecord)
}

var (
	// timePart matches a word of a time, with the level that klog puts before it, and what a container runtime puts after it.
	timePart = regexp.MustCompile(`^(?:[IWEFD]?[\d:./+TZ-]+|Jan|Feb|Mar|Apr|May|Ju[nl]|Aug|Sep|Oct|Nov|Dec|[AP]M|UTC|stdout|stderr|P):?$`)

	// loggerName matches a word and what follows it, if that shows it to be the name of a logger.
	loggerName = regexp.MustCompile(`^[A-Za-z][\w$-]*(?:(?:\.|::)[A-Za-z]|:| +- )`)

	plainWord = regexp.MustCompile(`[A-Za-z]{3}`)
)

// maskProse masks the words of x.s[from:to] that are not read, apart from the header of the line.
func (m *mappedMasker) maskProse(x excerpt, from, to int) {
	m.maskRuns(x, from, to, func(at, end int) bool {
		word := strings.TrimSuffix(x.s[at:end], ":")
		m.hasTime = m.hasTime || timeOfDay.MatchString(word)
		isHeader := isLevel(word) || timePart.MatchString(word) || loggerName.MatchString(x.s[at:])
		switch {
		case isHeader && !m.isPastPrefix, sourceFile.MatchString(word):
			return true
		case !m.reads(x, at, end):
			return false
		}

		m.isPastPrefix = m.isPastPrefix || plainWord.MatchString(word)
		for _, w := range splitWords(word) {
			if !m.reads(x, at+w[0], at+w[1]) {
				m.secrets = append(m.secrets, secret{from: x.origin(at + w[0]), to: x.origin(at + w[1])})
			}
		}
		return true
	})
}
