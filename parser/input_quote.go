package parser

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/intake"
)

// Close closes open files and removes the temporary copies of pipes.
func (r *Result) Close() error {
	r.texts.Lock()
	defer r.texts.Unlock()

	for _, c := range r.cursors {
		c.close()
	}

	r.cursors = map[string]*cursor{}
	var first error
	for _, s := range r.spools {
		first = cmp.Or(first, s.remove())
	}

	r.spools = nil
	for _, file := range r.segments {
		first = cmp.Or(first, file.Close())
	}

	r.segments = nil
	for _, d := range []*intake.Desk{r.desk, r.copies} {
		if d != nil {
			first = cmp.Or(first, d.Close())
		}
	}
	return first
}

// Again returns the inputs for a second Read, with each pipe replaced by its copy, which exists until Close.
func (r *Result) Again(inputs []string) []string {
	out := make([]string, len(inputs))
	for i, in := range inputs {
		out[i] = in
		label, name, ok := strings.Cut(in, "=")
		if !ok {
			label, name = "", in
		}
		if s := r.sources[name]; s != nil && s.pipe && s.path != "" {
			out[i] = s.path
			if label != "" {
				out[i] = label + "=" + s.path
			}
		}
	}
	return out
}

// Raw calls each for every line of a source, decompressed and with its line ending, until each returns false. The line is
// valid only during the call. Its length is limited as by intake.EachLine.
func (r *Result) Raw(source string, each func(line int64, raw []byte) bool) error {
	s := r.sources[source]
	if s == nil {
		return fmt.Errorf("read %s: no such input", source)
	}
	if s.held != nil {
		return s.raw(func(line int64, raw []byte) bool { return each(s.held.Before+line, raw) })
	}
	return s.raw(each)
}

// raw is Raw without the line offset of a Held log.
func (s *source) raw(each func(line int64, raw []byte) bool) error {
	if s.log != nil {
		return s.log.Raw(each)
	}
	if s.lines == 0 {
		return nil
	}

	f, err := s.open()
	if err != nil {
		return readError(s, unwrapPath(err))
	}
	defer f.Close()

	z, err := intake.Unpack(f, s.kind)
	if err != nil {
		return readError(s, err)
	}
	defer z.Close()

	errDone := errors.New("done")
	err = intake.EachLine(z, func(text []byte, line int64) error {
		if line > s.lines || !each(line, text) || line == s.lines {
			return errDone
		}
		return nil
	})

	if err != nil && err != errDone {
		return readError(s, err)
	}
	return nil
}

const (
	maxQuote     = 400
	cachedQuotes = 4096 // of a source; a finding quotes the same lines several times
)

// Text rereads the line at p for display: truncated, and without colours or control characters. It returns "" if the line is
// no longer available.
func (r *Result) Text(p model.Position) string {
	s := r.sources[p.Source]
	if s == nil || p.Line <= 0 {
		return ""
	}

	if s.restored != nil {
		t, ok := s.restored.line(p.Line)
		if ok {
			return t
		}
		if s.path == "" && s.restored.text != nil { // a search for errors also asks for lines that were not kept, or do not exist
			return ""
		}
		if s.path == "" {
			r.texts.Lock()
			defer r.texts.Unlock()
			r.lost = append(r.lost[:0], fmt.Errorf("read %s again: it came from a pipe or an archive", s.name))
			return ""
		}
	}

	line := s.lineAt(p.Line)
	if line <= 0 || line > s.lines {
		return ""
	}

	r.texts.Lock()
	defer r.texts.Unlock()

	c := r.openCursor(s)
	isNext := c.seekable && c.line == line // as in a search, whose lines would displace the quotes
	if !isNext {
		if t, ok := c.cache[p.Line]; ok {
			return t
		}
	}

	r.makeSeekable(c, s)
	raw, err := c.seek(s, line)
	if err != nil {
		if s.restored != nil && len(r.lost) == 0 {
			r.lost = append(r.lost, fmt.Errorf("read %s again: %w", s.name, unwrapPath(err)))
		}
		c.close()
		return ""
	}

	if s.log != nil && s.log.Form != "" {
		raw = intake.Shown(bytes.TrimRight(raw, "\r\n"))
	}

	raw = restoreColours(withoutJournalBytes(raw))
	var t string
	if s.recordStats.Messages > 0 {
		t = r.quoteRecord(c, s, line, raw)
	} else {
		t = sanitize(r.Masker().shorten(raw, maxQuote))
	}

	t = c.withPanicMessage(s, line, t)
	if isNext {
		return t
	}
	if len(c.cache) == cachedQuotes {
		clear(c.cache)
	}
	c.cache[p.Line] = t
	return t
}

// openCursor returns the cursor of a source. The caller holds r.texts.
func (r *Result) openCursor(s *source) *cursor {
	c := r.cursors[s.name]
	if c == nil {
		c = &cursor{cache: map[int64]string{}}
		r.cursors[s.name] = c
		if err := s.checkUnchanged(); err != nil {
			r.lost = append(r.lost, err)
		}
	}
	return c
}

// sanitize strips escape sequences and control characters, and truncates the line to maxQuote characters.
func sanitize(s []byte) string { return sanitizeUpTo(s, maxQuote) }

// sanitizeUpTo is sanitize with another limit.
func sanitizeUpTo(s []byte, limit int) string {
	if line := bytes.TrimRight(s, "\r\n"); len(line) <= limit && isPrintable(line) {
		return string(bytes.TrimRight(line, " "))
	}

	var b strings.Builder
	b.Grow(min(len(s), limit))
	n := 0
	for i := 0; i < len(s); {
		if s[i] == 0x1b {
			i++
			if i < len(s) && s[i] == '[' {
				for i++; i < len(s) && (s[i] < '@' || s[i] > '~'); i++ {
				}
				i++
			} else if i < len(s) && s[i] == ']' { // a title or a link, up to BEL or ESC
				for i++; i < len(s) && s[i] != 7 && s[i] != 0x1b; i++ {
				}
				if i < len(s) && s[i] == 7 {
					i++
				}
			}
			continue
		}

		c, w := utf8.DecodeRune(s[i:])
		i += w
		switch {
		case c == '\t':
			c = ' '
		case c == utf8.RuneError && w == 1:
			c = '\uFFFD'
		case unicode.IsControl(c), unicode.Is(unicode.Cf, c), c == '\u2028', c == '\u2029':
			continue
		}

		n++
		if n > limit {
			b.WriteString("…")
			break
		}
		b.WriteRune(c)
	}
	return strings.TrimRight(b.String(), " ")
}

// isPrintable reports whether s has only printable ASCII.
func isPrintable(s []byte) bool {
	const ones, tops = 0x0101010101010101, 0x8080808080808080
	for ; len(s) >= 8; s = s[8:] {
		x := binary.LittleEndian.Uint64(s)
		if below, above := x-' '*ones, x|(x+ones); (below|above)&tops != 0 {
			return false
		}
	}

	for _, c := range s {
		if c < ' ' || c > '~' {
			return false
		}
	}
	return true
}
