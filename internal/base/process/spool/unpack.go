package spool

import (
	"bufio"
	"bytes"
	"io"
	"os"
	"regexp"
	"strings"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/htmlindex"

	"github.com/raftdiag/raftdiag/parser/intake"
)

// OpenUnpacked returns the text of a file in UTF-8, and the function that closes it. The file may be compressed, or in UTF-16 as
// PowerShell writes it.
func OpenUnpacked(name string) (*io.SectionReader, func(), error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, nil, err
	}

	text, err := Decode(f)
	if text != nil || err != nil {
		defer f.Close()
		if err != nil {
			return nil, nil, err
		}
		defer text.Close()
		return copyToFile(text)
	}

	size, err := f.Seek(0, io.SeekEnd)
	if err != nil {
		f.Close()
		return nil, nil, err
	}
	return io.NewSectionReader(f, 0, size), func() { f.Close() }, nil
}

// headSize is enough for the magic number of a compression, and for the declaration of XML.
const headSize = 512

// Decode returns a reader of the text of f in UTF-8, or nil if f is neither compressed nor in another encoding. Closing it leaves f open.
func Decode(f *os.File) (io.ReadCloser, error) {
	head := make([]byte, headSize)
	n, _ := f.ReadAt(head, 0)
	head = head[:n]

	packing := intake.PackingOf(head)
	if packing == intake.Unpacked && !intake.HasUTF16Mark(head) && !IsEncodedXML(head) {
		return nil, nil
	}

	unpacked, err := intake.Unpack(f, packing)
	if err != nil {
		return nil, err
	}
	return struct {
		io.Reader
		io.Closer
	}{NewDecoder(unpacked), unpacked}, nil
}

// xmlDeclaration matches the start of XML that names its encoding, without the zero bytes of UTF-16.
var xmlDeclaration = regexp.MustCompile(`^<\?xml\s[^>]*encoding\s*=\s*["']([^"']+)["']`)

// findEncoding returns the encoding that the XML beginning with head declares, or nil if it needs no conversion.
func findEncoding(head []byte) encoding.Encoding {
	head = head[:min(len(head), headSize)]
	m := xmlDeclaration.FindSubmatch(bytes.ReplaceAll(head, []byte{0}, nil))
	if m == nil {
		return nil
	}

	// .NET declares UTF-16 in a string, which is then saved in UTF-8.
	label := strings.ToLower(string(m[1]))
	if label == "utf-8" || strings.HasPrefix(label, "utf-16") && !bytes.Contains(head, []byte{0}) {
		return nil
	}

	declared, _ := htmlindex.Get(label) // an unknown one is read as far as it is ASCII
	return declared
}

// IsEncodedXML reports whether head is the beginning of XML that is not in UTF-8.
func IsEncodedXML(head []byte) bool {
	if intake.HasUTF16Mark(head) {
		return bytes.HasPrefix(bytes.Trim(head[2:], "\x00"), []byte("<"))
	}
	return findEncoding(head) != nil
}

// NewDecoder returns the text of r in UTF-8. Its encoding is that of its byte-order mark, or the one that it declares as XML.
func NewDecoder(r io.Reader) io.Reader {
	in := bufio.NewReader(r)
	head, _ := in.Peek(headSize) // an error recurs when it is read
	if declared := findEncoding(head); declared != nil {
		return declared.NewDecoder().Reader(in)
	}
	return intake.NewTextReader(in)
}

func copyToFile(text io.Reader) (*io.SectionReader, func(), error) {
	copied, err := CreateUnlinked("")
	if err != nil {
		return nil, nil, err
	}

	size, err := io.Copy(copied, text)
	if err != nil {
		Remove(copied)
		return nil, nil, err
	}
	return io.NewSectionReader(copied, 0, size), func() { Remove(copied) }, nil
}
