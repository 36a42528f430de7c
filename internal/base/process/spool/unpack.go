package spool

import (
	"io"
	"os"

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

// Decode returns a reader of the text of f in UTF-8, or nil if f is neither compressed nor in UTF-16. Closing it leaves f open.
func Decode(f *os.File) (io.ReadCloser, error) {
	head := make([]byte, 16)
	n, _ := f.ReadAt(head, 0)
	packing := intake.PackingOf(head[:n])
	if packing == intake.Unpacked && !intake.HasUTF16Mark(head[:n]) {
		return nil, nil
	}

	unpacked, err := intake.Unpack(f, packing)
	if err != nil {
		return nil, err
	}
	return struct {
		io.Reader
		io.Closer
	}{intake.NewTextReader(unpacked), unpacked}, nil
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
