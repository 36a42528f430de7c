package spool

import (
	"io"
	"os"

	"github.com/raftdiag/raftdiag/intake"
)

// OpenUnpacked returns the text of a file, which may be compressed, and the function that closes it.
func OpenUnpacked(name string) (*io.SectionReader, func(), error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, nil, err
	}

	head := make([]byte, 16)
	n, _ := f.ReadAt(head, 0)
	if packing := intake.PackingOf(head[:n]); packing != intake.Unpacked {
		defer f.Close()

		text, err := intake.Unpack(f, packing)
		if err != nil {
			return nil, nil, err
		}
		defer text.Close()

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

	size, err := f.Seek(0, io.SeekEnd)
	if err != nil {
		f.Close()
		return nil, nil, err
	}
	return io.NewSectionReader(f, 0, size), func() { f.Close() }, nil
}
