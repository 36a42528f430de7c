package intake

import (
	"archive/tar"
	"bufio"
	"bytes"
	"compress/bzip2"
	"compress/gzip"
	"errors"
	"fmt"
	"io"

	"github.com/klauspost/compress/zstd"
	"github.com/ulikunitz/xz"
)

// A Packing is a compression format.
type Packing uint8

const (
	Unpacked Packing = iota
	Gzip
	Zstd
	Bzip2
	XZ
)

func (p Packing) String() string { return [...]string{"plain", "gzip", "zstd", "bzip2", "xz"}[p] }

// PackingOf detects the compression format from the first bytes.
func PackingOf(head []byte) Packing {
	switch {
	case hasPrefix(head, "\x1f\x8b"):
		return Gzip
	case hasPrefix(head, "\x28\xb5\x2f\xfd"):
		return Zstd
	case hasPrefix(head, "BZh") && len(head) > 6 && isOneOf(head[3], "123456789"):
		if hasPrefix(head[4:], "1AY") || hasPrefix(head[4:], "\x17\x72\x45") { // a block, or the end of the stream
			return Bzip2
		}
	case hasPrefix(head, "\xfd7zXZ\x00"):
		return XZ
	}
	return Unpacked
}

// maxWindow limits the memory that a stream can demand of its decompressor.
const maxWindow = 256 << 20

// Unpack returns a decompressing reader. Reading fails with a Refusal if the compression ratio is implausibly high.
func Unpack(r io.Reader, p Packing) (io.ReadCloser, error) {
	if p == Unpacked {
		return io.NopCloser(r), nil
	}

	in := &byteCounter{r: r}
	// Without buffering, the decompressors would read one byte at a time.
	buffered := bufio.NewReaderSize(in, 1<<16)
	out := &decompressReader{in: in, close: func() {}}
	switch p {
	case Gzip:
		z, err := gzip.NewReader(buffered)
		if err != nil {
			return nil, err
		}
		out.r = z
	case Zstd:
		z, err := zstd.NewReader(buffered, zstd.WithDecoderConcurrency(1), zstd.WithDecoderMaxMemory(maxWindow), zstd.WithDecoderLowmem(true))
		if err != nil {
			return nil, err
		}
		out.r, out.close = z, z.Close
	case Bzip2:
		out.r = bzip2.NewReader(buffered)
	case XZ:
		z, err := xz.ReaderConfig{DictCap: maxWindow}.NewReader(buffered)
		if err != nil {
			return nil, err
		}
		out.r = z
	}
	return out, nil
}

type byteCounter struct {
	r io.Reader
	n int64
}

func (c *byteCounter) Read(b []byte) (int, error) {
	n, err := c.r.Read(b)
	c.n += int64(n)
	return n, err
}

type decompressReader struct {
	in    *byteCounter
	r     io.Reader
	n     int64
	close func()
}

// Logs compress about 20:1, or 100:1 if they repeat one line. A stream that expands by more than maxGrowth is treated as a
// decompression bomb.
const (
	maxGrowth       = 1000
	growthAllowance = 256 << 20 // bytes of output that are allowed at any ratio
)

// zeroDiscount is how many zero bytes count as one. Ballast files and the holes of sparse logs
// compress by more than maxGrowth, and take no memory.
const zeroDiscount = 64

func (u *decompressReader) Read(b []byte) (int, error) {
	n, err := u.r.Read(b)
	if len(TrimZeros(b[:n])) == 0 {
		u.n += int64(n+zeroDiscount-1) / zeroDiscount
	} else {
		u.n += int64(n)
	}
	if u.hasGrownTooMuch() {
		return n, growthRefusal("it")
	}
	return n, err
}

func (u *decompressReader) hasGrownTooMuch() bool {
	return u.n > growthAllowance && u.n/maxGrowth > u.in.n
}

func growthRefusal(subject string) error {
	return &Refusal{fmt.Sprintf("%s expands to more than %d times its size", subject, maxGrowth),
		"logs do not compress that well; check that it is the right file"}
}

func (u *decompressReader) Close() error {
	u.close()
	return nil
}

// A Refusal explains why an input, or the rest of it, is not read.
type Refusal struct{ Why, Hint string }

func (r *Refusal) Error() string { return r.Why + " (hint: " + r.Hint + ")" }

// HidesLog reports whether err refuses an input that may be a log, or contain one.
func HidesLog(err error) bool {
	r, ok := errors.AsType[*Refusal](err)
	return ok && r != errOnlyMark && r != errEncodingOfOther
}

// An archiveLimitError reports that a limit shared by all members of an archive was exceeded.
type archiveLimitError struct{ *Refusal }

func (e archiveLimitError) Unwrap() error { return e.Refusal }

// Foreign returns an error naming the file type if the first bytes show that a file is not a log. It is a [Refusal] if the file may
// contain one.
func Foreign(head []byte) error {
	type fileType struct{ magic, what, hint string }
	for _, m := range [...]fileType{
		{"7z\xbc\xaf\x27\x1c", "a 7-Zip archive", "unpack it and pass the directory"},
		{"Rar!\x1a\x07", "a RAR archive", "unpack it and pass the directory"},
		{"\x04\x22\x4d\x18", "compressed with lz4", "unpack it first, as in lz4 -dc FILE | raftdiag analyze"},
		{"LPKSHHRH", "a systemd journal", "export it as text, as in journalctl --file FILE -o json"},
	} {
		if hasPrefix(head, m.magic) {
			return &Refusal{m.what + ", not a log", m.hint}
		}
	}

	for _, m := range [...]fileType{
		{"\x7fELF", "a program", "pass the log that it wrote"},
		{"SQLite format 3", "a database", "pass the log, not the data"},
		{"\x89PNG", "a picture", "pass the log as text"},
		{"\xff\xd8\xff", "a picture", "pass the log as text"},
		{"%PDF", "a PDF document", "pass the log as text"},
	} {
		if hasPrefix(head, m.magic) {
			return fmt.Errorf("%s, not a log (hint: %s)", m.what, m.hint)
		}
	}
	return nil
}

func hasPrefix(s []byte, start string) bool {
	return len(s) >= len(start) && string(s[:len(start)]) == start
}

// isTar reports whether head is the start of a tar archive.
func isTar(head []byte) bool {
	if len(head) < 512 {
		return false
	}
	if string(head[257:262]) == "ustar" {
		return true
	}

	// Old archives have no magic string, but their headers have a checksum.
	_, err := tar.NewReader(bytes.NewReader(head[:512])).Next()
	return err == nil
}

func isZip(head []byte) bool { return hasPrefix(head, "PK\x03\x04") || hasPrefix(head, "PK\x05\x06") }

// formatSize formats a size limit in bytes.
func formatSize(n int64) string {
	switch {
	case n >= 1<<30:
		return fmt.Sprintf("%d GiB", n>>30)
	case n >= 1<<20:
		return fmt.Sprintf("%d MiB", n>>20)
	}
	return fmt.Sprintf("%d KiB", n>>10)
}

// endsEarly reports whether err indicates truncated compressed data.
func endsEarly(err error) bool { return errors.Is(err, io.ErrUnexpectedEOF) }

// IsArchive reports whether head is the start of a tar or zip archive.
func IsArchive(head []byte) bool { return isTar(head) || isZip(head) }
