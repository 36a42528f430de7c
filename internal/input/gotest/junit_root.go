package gotest

import (
	"bytes"
	"encoding/xml"
	"errors"
	"io"
)

var (
	// ErrOwnReport is the error for a JUnit report of raftdiag.
	ErrOwnReport = errors.New("this JUnit report is raftdiag's own (hint: pass the test runner's report, or the logs)")

	errNoRoot = errors.New("it has no root element")
)

// byteOrderMark may precede the XML.
const byteOrderMark = "\ufeff"

// findRoot reads past the declaration, comments, DOCTYPE and processing instructions. It returns the root and its offset.
func findRoot(in *xml.Decoder) (root xml.StartElement, offset int64, err error) {
	for {
		offset = in.InputOffset()
		token, err := in.Token()
		if errors.Is(err, io.EOF) {
			return root, offset, errNoRoot
		}
		if err != nil {
			return root, offset, err
		}

		switch t := token.(type) {
		case xml.StartElement:
			return t, offset, nil
		case xml.CharData:
			if len(trimBlank(t)) > 0 {
				return root, offset, errNoRoot
			}
		}
	}
}

func trimBlank(text []byte) []byte { return bytes.TrimLeft(text, byteOrderMark+" \t\r\n") }

func beginsLikeXML(head []byte) bool { return bytes.HasPrefix(trimBlank(head), []byte("<")) }

func rootOf(head []byte) (xml.StartElement, error) {
	root, _, err := findRoot(newXMLDecoder(bytes.NewReader(head)))
	return root, err
}

func isJUnitRoot(e xml.StartElement) bool {
	return e.Name.Local == "testsuites" || e.Name.Local == "testsuite"
}

func isOwnRoot(e xml.StartElement) bool { return isJUnitRoot(e) && attribute(e, "name") == "raftdiag" }

// IsJUnit reports whether head is the beginning of a report in JUnit XML. It may end within the tag of the root.
func IsJUnit(head []byte) bool {
	if !beginsLikeXML(head) {
		return false
	}
	root, err := rootOf(head)
	return isJUnitRoot(root) || err != nil && bytes.Contains(head, []byte("<testsuite"))
}

// IsOwnJUnit reports whether raftdiag has written that report. It quotes logs, but is none.
func IsOwnJUnit(head []byte) bool {
	if !beginsLikeXML(head) {
		return false
	}
	root, _ := rootOf(head)
	return isOwnRoot(root)
}

// IsProlog reports whether head is the beginning of XML, and ends before the root.
func IsProlog(head []byte) bool {
	start := trimBlank(head)
	if !bytes.HasPrefix(start, []byte("<?")) && !bytes.HasPrefix(start, []byte("<!")) {
		return false
	}

	in := newXMLDecoder(bytes.NewReader(head))
	_, _, err := findRoot(in)
	return err != nil && in.InputOffset() == int64(len(head))
}

// ReadHead returns up to size bytes from the start of an output. If those are all before the root of some XML, it returns the bytes
// from that root on.
func ReadHead(text *io.SectionReader, size int) []byte {
	readAt := func(offset int64) []byte {
		head := make([]byte, size)
		n, _ := text.ReadAt(head, offset) // it may be shorter, and an error shows when the text is read in full
		return head[:n]
	}

	head := readAt(0)
	if IsProlog(head) {
		if _, offset, err := findRoot(newXMLDecoder(io.NewSectionReader(text, 0, text.Size()))); err == nil {
			return readAt(offset)
		}
	}
	return head
}

// HasRoot reports whether head is the beginning of XML that gets as far as its root element.
func HasRoot(head []byte) bool {
	_, err := rootOf(head)
	return err == nil
}
