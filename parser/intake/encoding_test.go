package intake

import (
	"bufio"
	"bytes"
	"errors"
	"strings"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"
)

func take(t *testing.T, content []byte) (*Found, error) {
	d := New(Ordinary())
	t.Cleanup(func() { d.Close() })
	return d.Take(t.Context(), bufio.NewReaderSize(bytes.NewReader(content), headSize))
}

// An encoding that is not read is named, in a compressed file and in an archive too.
func TestOtherEncodingsAreRefused(t *testing.T) {
	for _, e := range []encoding.Encoding{
		unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM), unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM),
		utf32.UTF32(utf32.LittleEndian, utf32.IgnoreBOM), utf32.UTF32(utf32.BigEndian, utf32.IgnoreBOM),
		utf32.UTF32(utf32.LittleEndian, utf32.UseBOM), utf32.UTF32(utf32.BigEndian, utf32.UseBOM),
	} {
		text, err := e.NewEncoder().Bytes([]byte(strings.Repeat(inOrder, 9)))
		if err != nil {
			t.Fatal(err)
		}

		for _, content := range [][]byte{text, pack(t, Gzip, text)} {
			if _, err := take(t, content); !errors.Is(err, errEncoding) {
				t.Errorf("%v: got %v", e, err)
			}
		}

		f := look(t, "a", tarOf(t, member{"n1.log", string(text)}, member{"n2.log", inOrder}))
		if len(f.Logs) != 2 || !errors.Is(f.Logs[0].Err, errEncoding) || lines(t, f.Logs[0]) != "" || f.Logs[1].Err != nil {
			t.Errorf("%v in an archive: got %+v", e, f)
		}
	}
}

func TestZerosAndInvalidBytesRejectNoLog(t *testing.T) {
	zeros := strings.Repeat("\x00", 2*headSize+1)
	for i, text := range []string{
		zeros + inOrder, zeros[:3] + inOrder, first + zeros + inOrder, "x" + zeros + inOrder, inOrder + zeros,
		"\xff\x95\\ caf\xe9\n" + inOrder, "\ufeff\xe9\n" + inOrder, inOrder + "e\x00n\x00d\x00e\x00d\x00\n\x00",
	} {
		if f, err := take(t, []byte(text)); f != nil || err != nil && !errors.Is(err, errNotLog) {
			t.Errorf("%d is no plain text: %+v, %v", i, f, err)
		}

		f := look(t, "a", tarOf(t, member{"n1.log", text}))
		if f.Err != nil || len(f.Logs) != 1 || !strings.Contains(lines(t, f.Logs[0]), third) {
			t.Errorf("%d in an archive: got %+v", i, f)
		}
	}
}

func TestOnlyByteOrderMark(t *testing.T) {
	if _, err := take(t, []byte("\xff\xfe")); !errors.Is(err, errOnlyMark) {
		t.Errorf("got %v", err)
	}
}
