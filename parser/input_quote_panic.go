package parser

import (
	"regexp"
	"strings"
)

var (
	// rustPanicHead matches a line whose message is on the next one, as since Rust 1.73. It captures a collector's prefix.
	rustPanicHead = regexp.MustCompile(`^(.*?)thread '[^']*' (?:\(\d+\) )?panicked at .*:\d+:\d+:$`)
	timeOfLine    = regexp.MustCompile(`\d\d:\d\d:\d\d[.\d]*`)
)

// withPanicMessage returns the quote of a line, followed by its message if it begins a Rust panic. It is unchanged if
// the next line is from another writer.
func (c *cursor) withPanicMessage(s *source, line int64, quote string) string {
	mayBeHead := strings.HasSuffix(quote, ":") && strings.Contains(quote, "panicked at ")
	if !mayBeHead || line >= s.lines {
		return quote
	}

	head := rustPanicHead.FindStringSubmatch(quote)
	if head == nil {
		return quote
	}

	raw, err := c.seek(s, line+1)
	if err != nil {
		c.close()
		return quote
	}

	next, n := sanitize(raw), len(head[1])
	if len(next) <= n || timeOfLine.ReplaceAllString(next[:n], "") != timeOfLine.ReplaceAllString(head[1], "") {
		return quote
	}
	return sanitize([]byte(quote + " " + next[n:]))
}
