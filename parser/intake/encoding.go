package intake

import (
	"bytes"
	"io"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"
	"golang.org/x/text/transform"
)

// An encoding is a character encoding or line-ending convention.
type encoding uint8

const (
	utf8Text encoding = iota // or any ASCII-compatible code page
	utf16Little
	utf16Big
	utf32Little
	utf32Big
	returns // lines end with a carriage return alone
)

func (e encoding) String() string {
	return [...]string{"", "UTF-16", "UTF-16", "UTF-32", "UTF-32", "lines that end with CR"}[e]
}

// encodingOf detects the encoding from a byte-order mark, or from the positions of zero bytes, since logs are mostly ASCII.
func encodingOf(head []byte) encoding {
	switch {
	case hasPrefix(head, "\xff\xfe\x00\x00") && len(head)%4 == 0:
		return utf32Little
	case hasPrefix(head, "\x00\x00\xfe\xff"):
		return utf32Big
	case hasPrefix(head, "\xff\xfe"):
		return utf16Little
	case hasPrefix(head, "\xfe\xff"):
		return utf16Big
	}

	s := head[:min(len(head), 4096)&^3]
	if len(s) < 16 {
		return utf8Text
	}

	var zeros [4]int
	for i, c := range s {
		if c == 0 {
			zeros[i&3]++
		}
	}

	quarter := len(s) / 4
	most, few := quarter*3/4, quarter/8
	switch {
	case zeros[0] <= few && min(zeros[1], zeros[2], zeros[3]) >= most:
		return utf32Little
	case zeros[3] <= few && min(zeros[0], zeros[1], zeros[2]) >= most:
		return utf32Big
	case zeros[0]+zeros[2] <= 2*few && zeros[1]+zeros[3] >= 2*most:
		return utf16Little
	case zeros[1]+zeros[3] <= 2*few && zeros[0]+zeros[2] >= 2*most:
		return utf16Big
	}

	if n := bytes.IndexByte(head, '\r'); n >= 0 && n < len(head)-1 && bytes.IndexByte(head, '\n') < 0 {
		return returns
	}
	return utf8Text
}

// AsUTF8 returns a reader of the UTF-16 or UTF-32 text r in UTF-8, or nil if head, its start, shows no such encoding.
func AsUTF8(r io.Reader, head []byte) io.Reader {
	e := encodingOf(head)
	if e == utf8Text || e == returns {
		return nil
	}
	return newUTF8Reader(r, e)
}

// newUTF8Reader converts text in the encoding e to UTF-8 with \n line ends.
func newUTF8Reader(r io.Reader, e encoding) io.Reader {
	var t transform.Transformer
	switch e {
	case utf16Little:
		t = unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewDecoder()
	case utf16Big:
		t = unicode.UTF16(unicode.BigEndian, unicode.UseBOM).NewDecoder()
	case utf32Little:
		t = utf32.UTF32(utf32.LittleEndian, utf32.UseBOM).NewDecoder()
	case utf32Big:
		t = utf32.UTF32(utf32.BigEndian, utf32.UseBOM).NewDecoder()
	case returns:
		return crToLFReader{r}
	default:
		return r
	}
	return transform.NewReader(r, t)
}

// A crToLFReader replaces \r line ends with \n.
type crToLFReader struct{ r io.Reader }

func (s crToLFReader) Read(b []byte) (int, error) {
	n, err := s.r.Read(b)
	for i, c := range b[:n] {
		if c == '\r' {
			b[i] = '\n'
		}
	}
	return n, err
}

// mark is the byte-order mark of UTF-8.
const mark = "\ufeff"

// isText reports whether head has few enough control bytes to be a log.
func isText(head []byte) bool {
	odd, zeros := 0, 0
	for _, c := range head {
		switch {
		case c == 0:
			zeros++ // a log that was truncated while open starts with many
		case c < ' ' && !isOneOf(c, "\n\r\t\x1b\f\b\v"):
			odd++
		}
	}
	return (odd*50 <= len(head)-zeros) && len(head) > zeros
}
