package payload

import (
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"
)

// An excerpt is a line, or the contents of one of its strings without their escapes. A collector puts a whole line into a string.
type excerpt struct {
	s       string
	origins []int  // the offset in the line of each byte of s, and of its end; nil if s begins at start and has no escapes
	start   int    // in the line
	quotes  string // of the strings that contain it, the innermost first
}

// origin returns the offset in the line of s[i].
func (x excerpt) origin(i int) int {
	if x.origins == nil {
		return x.start + i
	}
	return x.origins[i]
}

// upTo returns the excerpt without what follows an offset.
func (x excerpt) upTo(end int) excerpt {
	x.s = x.s[:end]
	return x
}

// open returns the value x.s[from:to] without its quotes, escapes and colours.
func (x excerpt) open(from, to int) excerpt {
	inner := excerpt{quotes: x.quotes}
	quote := quoteOf(x.s[from:to])
	if quote != "" {
		inner.quotes = quote[len(quote)-1:] + x.quotes
		from, to = from+len(quote), from+len(quote)+len(unquote(x.s[from:to]))
	}

	if quote == "" || !strings.Contains(x.s[from:to], `\`) {
		inner.s, inner.start = x.s[from:to], x.origin(from)
		if x.origins != nil {
			inner.origins = x.origins[from : to+1]
		}
		return inner
	}

	var b strings.Builder
	for i := from; i < to; {
		text, n := unescape(x.s[i:to])
		b.WriteString(text)
		for range len(text) {
			inner.origins = append(inner.origins, x.origin(i))
		}
		i += n
	}
	inner.s, inner.origins = b.String(), append(inner.origins, x.origin(to))
	return inner
}

// unescape returns the character with which s begins, and its length in s.
func unescape(s string) (text string, n int) {
	switch next := byteAt(s, 1); {
	case s[0] != '\\':
		return s[:1], 1
	case next == '"' || next == '\'' || next == '/':
		return s[1:2], 2
	}

	c, _, rest, err := strconv.UnquoteChar(s, 0)
	if err != nil {
		return s[:1], 1
	}
	return string(c), len(s) - len(rest)
}

// escape returns a quote as the line has to spell it within the excerpt.
func (x excerpt) escape(quote string) string {
	for _, outer := range x.quotes {
		quote = strings.ReplaceAll(strings.ReplaceAll(quote, `\`, `\\`), string(outer), `\`+string(outer))
	}
	return quote
}

// A secret is a range of a line that may not be shown. Its mask gets the quotes that keep the line's syntax.
type secret struct {
	from, to    int
	open, close string
}

// secretValue returns the secret for the value x.s[from:to]. jsonQuote is that of its key.
func (x excerpt) secretValue(from, to int, jsonQuote string) secret {
	value := x.s[from:to]
	quote := quoteOf(value)
	switch {
	case quote != "":
		return secret{x.origin(from + len(quote)), x.origin(to), "", x.escape(quote[len(quote)-1:])}
	case jsonQuote == "" && (value[0] == '[' || value[0] == '{'):
		jsonQuote = `"`
	}

	quote = x.escape(jsonQuote)
	return secret{x.origin(from), x.origin(to), quote, quote}
}

// replace returns a line with another text in place of each secret, which must be in the order of the line.
func replace(line string, secrets []secret, with func(secret) string) string {
	if len(secrets) == 0 {
		return line
	}

	var b strings.Builder
	at := 0
	for _, s := range secrets {
		b.WriteString(line[at:s.from])
		b.WriteString(with(s))
		at = s.to
	}
	return b.String() + line[at:]
}

func (s secret) mask() string { return s.open + Hidden + s.close }

// shorten returns a line in which the secrets are cut until it has at most limit bytes, or until nothing is left of them.
func shorten(line string, secrets []secret, limit int) string {
	if !slices.ContainsFunc(secrets, func(s secret) bool { return s.to-s.from > len(s.mask()) }) {
		return line
	}

	for keep := limit / 2; ; keep /= 2 {
		short := replace(line, secrets, func(s secret) string {
			if s.to-s.from <= keep+len(s.mask()) {
				return line[s.from:s.to]
			}
			return s.open + strings.Map(withoutSyntax, line[s.from:s.from+keep]) + "…" + s.close
		})
		if len(short) <= limit || keep == 0 {
			return short
		}
	}
}

// withoutSyntax drops the characters that would make a cut value swallow the fields after it.
func withoutSyntax(c rune) rune {
	if c == utf8.RuneError || strings.ContainsRune(`"'\[]{}()<`, c) {
		return -1
	}
	return c
}
