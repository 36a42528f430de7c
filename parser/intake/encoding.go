package intake

import (
	"bytes"
	"io"
	"regexp"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// errEncoding is the error of a text in UTF-32, or in UTF-16 without a byte-order mark. A warning has no hint, so the reason
// names iconv too.
var errEncoding = &Refusal{"it is in UTF-32, or in UTF-16 without a byte-order mark, so convert it with iconv",
	"iconv -f UTF-16LE -t UTF-8 FILE, or with -f UTF-32"}

// errEncodingOfOther is [errEncoding] for a file that is no log: other text, or binary data that resembles such an encoding.
var errEncodingOfOther = &Refusal{errEncoding.Why, errEncoding.Hint}

// logSign matches a time of day, the key of a time, or a term of Raft.
var logSign = regexp.MustCompile(`(?i)\d:\d\d:\d\d|\b(?:ts|time|timestamp)["=]|raft|leader|vote|append|commit|\bterm\b`)

// refuseEncoding returns the error for a file in an encoding that is not read, given its start.
func refuseEncoding(head []byte) error {
	narrow := bytes.ReplaceAll(head, []byte{0}, nil)
	if isText(narrow) && logSign.Match(narrow) {
		return errEncoding
	}
	return errEncodingOfOther
}

// newDecoder removes a byte-order mark, and converts UTF-16 that has one to UTF-8. All other bytes stay, even invalid ones.
func newDecoder() transform.Transformer { return unicode.BOMOverride(transform.Nop) }

// NewTextReader returns the text of r in UTF-8, without its byte-order mark.
func NewTextReader(r io.Reader) io.Reader { return transform.NewReader(r, newDecoder()) }

// DecodeText returns the text of data as [NewTextReader] reads it, or [errEncoding].
func DecodeText(data []byte) ([]byte, error) {
	text, _, err := transform.Bytes(newDecoder(), data)
	if hasWideCharacters(text) {
		return nil, errEncoding
	}
	return text, err
}

// HasUTF16Mark reports whether a text begins with a byte-order mark of UTF-16. Any other text can be read in place.
func HasUTF16Mark(head []byte) bool {
	return hasPrefix(head, "\xff\xfe") || hasPrefix(head, "\xfe\xff")
}

// hasWideCharacters reports whether most bytes at the start of a text, zeros aside, are ASCII characters with a zero after them.
func hasWideCharacters(text []byte) bool {
	const fewest, inspected = 4, 4096
	text = text[:min(len(text), inspected)]

	wide := 0
	for i := 1; i < len(text); i++ {
		if text[i] == 0 && text[i-1] >= ' ' && text[i-1] <= '~' {
			wide++
		}
	}
	return wide >= fewest && 2*wide > len(text)-bytes.Count(text, []byte{0})
}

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
