package steps

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// Out takes the files of a scan. Dir writes them into a directory.
type Out interface {
	// Create starts a file. It replaces an earlier one of the same name only on Commit.
	Create(name string) (File, error)
}

// A File is an output file in progress. Closing it without Commit discards it.
type File interface {
	io.Writer
	Commit() error
	Close() error
}

// Dir is an output directory. It is created with the first file. No file in it is replaced that [Scan] or [Judge] has not written.
type Dir string

// Create implements Out. The file has a temporary name until it is committed. Only its owner can read it, since nothing in it is masked.
func (d Dir) Create(name string) (File, error) {
	if err := os.MkdirAll(string(d), 0o777); err != nil {
		return nil, err
	}
	f, err := os.CreateTemp(string(d), "."+name+".*.tmp")
	if err != nil {
		return nil, err
	}
	return &diskFile{File: f, name: filepath.Join(string(d), name)}, nil
}

type diskFile struct {
	*os.File
	name string
	done bool
}

func (f *diskFile) Commit() error {
	f.done = true
	if err := errors.Join(f.File.Close(), CheckReplaceable(f.name)); err != nil {
		return errors.Join(err, os.Remove(f.File.Name()))
	}
	return os.Rename(f.File.Name(), f.name)
}

func (f *diskFile) Close() error {
	if f.done {
		return nil
	}
	f.done = true
	return errors.Join(f.File.Close(), os.Remove(f.File.Name()))
}

// A file consists of a header, sections and a checksum:
//
//	raftdiag steps 1      followed by a newline
//	tag, length, bytes    for each section
//	Z, 4 bytes            CRC-32C of all preceding bytes
//
// Readers reject files of any other version.

// version is the version of the files that Scan and Judge write.
const version = 1

const fileHead = "raftdiag steps %d\n"

// The tags of sections. Files of older releases also have 'P', which is skipped.
const (
	tagHeader = 'H' // JSON
	tagEvents = 'E'
	tagTraces = 'T'
	tagLines  = 'L'
	tagGroups = 'G'
	tagEnd    = 'Z'
)

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// A sectionWriter writes a file section by section.
type sectionWriter struct {
	to  io.Writer
	sum uint32
	err error
}

func newSectionWriter(to io.Writer) *sectionWriter {
	w := &sectionWriter{to: to}
	w.write(fmt.Appendf(nil, fileHead, version))
	return w
}

func (w *sectionWriter) write(b []byte) {
	if w.err == nil {
		w.sum = crc32.Update(w.sum, castagnoli, b)
		_, w.err = w.to.Write(b)
	}
}

func (w *sectionWriter) section(tag byte, b []byte) {
	w.write(binary.AppendUvarint([]byte{tag}, uint64(len(b))))
	w.write(b)
}

// end writes the checksum and returns the first write error.
func (w *sectionWriter) end() error {
	w.write([]byte{tagEnd})
	w.write(binary.LittleEndian.AppendUint32(nil, w.sum))
	return w.err
}

// A versionError is returned for a file of another version.
type versionError struct {
	Name string
	Head string
}

func (e *versionError) Error() string {
	return fmt.Sprintf("read %s: not a version %d file; it starts with %q (hint: run scan and judge again with this version of raftdiag)",
		e.Name, version, e.Head)
}

// sections calls each for every section whose tag is in want, or for all if want is empty. each may retain the bytes.
func sections(fsys fs.FS, name string, want string, each func(tag byte, b []byte) error) error {
	f, err := fsys.Open(name)
	if err != nil {
		return err
	}
	defer f.Close()
	return readSections(f, name, want, each)
}

func readSections(f io.Reader, name, want string, each func(tag byte, b []byte) error) error {
	in := &checksumReader{r: bufio.NewReaderSize(f, 1<<16)}
	short := func(err error) error {
		if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
			return fmt.Errorf("read %s: the file is truncated (hint: copy it again, or repeat the step that wrote it)", name)
		}
		return fmt.Errorf("read %s: %w", name, err)
	}

	head := fmt.Appendf(nil, fileHead, version)
	got := make([]byte, len(head))
	if n, err := io.ReadFull(in, got); err != nil || !bytes.Equal(got, head) {
		if err != nil && !errors.Is(err, io.ErrUnexpectedEOF) && !errors.Is(err, io.EOF) {
			return fmt.Errorf("read %s: %w", name, err)
		}
		return &versionError{name, string(got[:n])}
	}

	for {
		tag, err := in.ReadByte()
		if err != nil {
			return short(err)
		}

		if tag == tagEnd {
			sum := in.sum
			var b [4]byte
			if _, err := io.ReadFull(in, b[:]); err != nil {
				return short(err)
			}
			if binary.LittleEndian.Uint32(b[:]) != sum {
				return fmt.Errorf("read %s: the file is corrupt (hint: copy it again, or repeat the step that wrote it)", name)
			}
			return nil
		}

		size, err := binary.ReadUvarint(in)
		if err != nil {
			return short(err)
		}

		if want != "" && !strings.Contains(want, string(rune(tag))) {
			if _, err := io.CopyN(io.Discard, in, int64(size&(1<<62-1))); err != nil {
				return short(err)
			}
			continue
		}

		var b []byte
		if size <= 1<<24 {
			b = make([]byte, size)
			_, err = io.ReadFull(in, b)
		} else { // the length may be corrupt, so allocate only as data arrives
			var grown bytes.Buffer
			_, err = io.CopyN(&grown, in, int64(size&(1<<62-1)))
			b = grown.Bytes()
		}

		if err != nil {
			return short(err)
		}
		if err := each(tag, b); err != nil {
			return fmt.Errorf("read %s: %w", name, err)
		}
	}
}

// A checksumReader computes the checksum of the bytes read.
type checksumReader struct {
	r   *bufio.Reader
	sum uint32
	one [1]byte
}

func (s *checksumReader) Read(b []byte) (int, error) {
	n, err := s.r.Read(b)
	s.sum = crc32.Update(s.sum, castagnoli, b[:n])
	return n, err
}

func (s *checksumReader) ReadByte() (byte, error) {
	c, err := s.r.ReadByte()
	if err == nil {
		s.one[0] = c
		s.sum = crc32.Update(s.sum, castagnoli, s.one[:])
	}
	return c, err
}
