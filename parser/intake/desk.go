package intake

import (
	"archive/tar"
	"archive/zip"
	"bufio"
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"strings"
	"sync"
	"time"
)

// Limits bound the resources of one Desk, so that no input can exhaust memory or disk.
type Limits struct {
	Text   int64 // bytes of text that are kept, before compression
	Memory int64 // bytes of it that are kept in memory, compressed
	Disk   int64 // bytes in the temporary file
	Files  int   // members of an archive
	Depth  int   // nesting of archives
	Record int   // bytes of one record of an export
}

// Ordinary returns the default limits, which the command uses.
func Ordinary() Limits {
	return Limits{Text: 16 << 30, Memory: 64 << 20, Disk: 4 << 30, Files: 200_000, Depth: 2, Record: 32 << 20}
}

// maxCompressionLayers limits the nested layers of compression.
const maxCompressionLayers = 3

// headSize is how many bytes of a file are inspected to detect its format.
const headSize = 1 << 16

// A Desk inspects inputs and stores the text of those that have to be converted.
type Desk struct {
	// Plain, if set, reports whether a text starting with head must be left unconverted even though it looks like a table or
	// a document.
	Plain func(head []byte) bool

	limits Limits
	kept   store
}

// New returns a Desk with the given limits. It must be closed.
func New(l Limits) *Desk {
	d := &Desk{limits: l}
	d.kept.limits = &d.limits
	return d
}

// Close releases the stored texts.
func (d *Desk) Close() error { return d.kept.close() }

// Keep stores a copy of r and returns a seekable reader of it.
func (d *Desk) Keep(r io.Reader) (io.ReadSeekCloser, error) {
	t := &storedText{in: &d.kept}
	_, err := io.Copy(t, r)
	if err := errors.Join(err, t.finish()); err != nil {
		return nil, err
	}
	return t.reader(), nil
}

// Found is the content of an input that is not plain text.
type Found struct {
	Logs    []*Log
	Form    string // of an archive: tar in gzip
	Passed  int    // archive members that were skipped
	Archive bool
	Err     error // why it was not read to its end

	files  int
	unread error // names the first member that matters and was left unread, such as an archive that is nested too deeply
}

// A Log is a sequence of text lines in chronological order.
type Log struct {
	Name    string    // its path in the archive, "" if the input is no archive
	Written time.Time // modification time in the archive, or zero
	Form    string    // the original format: "CSV, message in column 4"; "" for plain text
	Turned  bool      // the original is sorted newest first
	Counted bool      // positions count records, because the original has them on one line
	Err     error     // why an archive member has no lines, although it may be a log

	text      *storedText
	positions lineMap
	joined    bitSet // lines that continue the previous one
	lines     int64
	last      int64 // the last position in the original
}

// Places returns the number of lines in the original file, or of records if Counted is set.
func (l *Log) Places() int64 { return l.last }

// Open returns a reader of the lines.
func (l *Log) Open() io.ReadSeekCloser { return l.text.reader() }

// Place returns the position in the original file of line n, counted from 1.
func (l *Log) Place(n int64) int64 { return l.positions.positionOf(n) }

// Line returns the first line at a position of the original file, or 0.
func (l *Log) Line(pos int64) int64 { return l.positions.firstLineAt(pos) }

// Look inspects a file. It returns nil for plain text, compressed or not, that needs no conversion.
func (d *Desk) Look(ctx context.Context, name string) (*Found, error) {
	file, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()

	in := bufio.NewReaderSize(file, headSize)
	head, err := in.Peek(headSize)
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}

	f := &Found{}
	if isZip(head) {
		info, err := file.Stat()
		if err != nil {
			return nil, err
		}
		f.Form, f.Archive = "zip", true
		f.Err = cmp.Or(d.readZip(ctx, f, file, info.Size(), "", 1), f.unread)
		return f, nil
	}
	return d.inspect(ctx, f, streamOrigin{}, in)
}

// Take inspects an unread stream. It returns nil for plain text, and has then consumed nothing from in.
func (d *Desk) Take(ctx context.Context, in *bufio.Reader) (*Found, error) {
	// Avoid waiting for a live log: its first bytes usually show that it is plain text.
	if _, err := in.Peek(512); err == nil {
		if start, _ := in.Peek(in.Buffered()); plainStart(start) {
			return nil, nil
		}
	}
	return d.inspect(ctx, &Found{}, streamOrigin{isPipe: true}, in)
}

// plainStart reports whether a text begins with log lines in chronological order.
func plainStart(start []byte) bool {
	if PackingOf(start) != Unpacked || IsArchive(start) || !isText(start) {
		return false
	}

	line, _, _ := bytes.Cut(start, []byte{'\n'})
	mayBeExport := isOneOf(start[0], `"[`) || start[0] == '{' && !bytes.HasSuffix(bytes.TrimSpace(line), []byte{'}'})
	if _, ok := findTimestamp(string(line)); !ok || mayBeExport {
		return false
	}

	var o timeOrder
	for line := range bytes.Lines(start) {
		if t, ok := findTimestamp(string(line)); ok {
			o.add("", t)
		}
	}
	return o.rises > o.falls && !detectFormat(start, false).needsConversion()
}

func (d *Desk) inspect(ctx context.Context, f *Found, p streamOrigin, in *bufio.Reader) (*Found, error) {
	plain, err := d.readStream(ctx, f, p, in)
	if plain {
		return nil, nil
	}
	if len(f.Logs) == 0 && !f.Archive && err != nil {
		return nil, err
	}
	f.Err = cmp.Or(err, f.unread)
	return f, nil
}

// A streamOrigin describes where a stream comes from.
type streamOrigin struct {
	name    string // within the archive
	written time.Time
	depth   int  // archives around it
	packed  int  // layers of compression around it
	isPipe  bool // it may be endless
}

// errNotLog marks an archive member that is not a log.
var errNotLog = errors.New("not a log")

// readStream extracts the logs from in. If in is a top-level input (not an archive member) of plain
// text, it reads nothing and returns true.
func (d *Desk) readStream(ctx context.Context, f *Found, p streamOrigin, in *bufio.Reader) (plain bool, err error) {
	if p.depth > 0 || p.packed > 0 {
		discardZeros(in)
	}

	head, err := in.Peek(headSize)
	if err != nil && len(head) == 0 {
		if errors.Is(err, io.EOF) {
			return p.depth == 0, errNotLog
		}
		return false, err
	}

	whole := err != nil
	switch packing := PackingOf(head); {
	case packing != Unpacked && p.packed >= maxCompressionLayers:
		return false, &Refusal{fmt.Sprintf("it has more than %d layers of compression", maxCompressionLayers), "unpack it first"}
	case packing != Unpacked:
		if p.depth == 0 && p.packed == 0 {
			// The caller decompresses a plain log itself, so this check must not consume the stream.
			ok, err := d.plainWithin(ctx, p, in, packing)
			if ok {
				return true, err
			}
		}

		z, err := Unpack(in, packing)
		if err != nil {
			return false, explainTruncation(err)
		}
		defer z.Close()

		inner := p
		inner.packed++
		before := len(f.Logs)
		_, err = d.readStream(ctx, f, inner, bufio.NewReaderSize(z, headSize))
		if p.depth == 0 {
			if f.Archive {
				f.Form += " in " + packing.String()
			} else if len(f.Logs) > before {
				f.Logs[before].Form = strings.TrimPrefix(f.Logs[before].Form+", in "+packing.String(), ", ")
			}
		}
		return false, explainTruncation(err)
	case isZip(head):
		raw := &storedText{in: &d.kept}
		if _, err := io.Copy(raw, contextReader{ctx, in}); err != nil {
			return false, explainTruncation(err)
		}
		if err := raw.finish(); err != nil {
			return false, err
		}
		f.Archive = true
		if p.depth == 0 {
			f.Form = "zip"
		}
		return false, d.readZip(ctx, f, raw.reader(), raw.size, p.name, p.depth+1)
	case isTar(head):
		f.Archive = true
		if p.depth == 0 {
			f.Form = "tar"
		}
		return false, d.readTar(ctx, f, contextReader{ctx, in}, p.name, p.depth+1)
	case HidesLog(Foreign(head)):
		return false, Foreign(head)
	case Foreign(head) != nil:
		return p.depth == 0 && p.packed == 0, errNotLog
	}
	return d.readText(ctx, f, p, in, whole)
}

// plainWithin reports whether a packed stream unpacks to plain text. It consumes nothing.
func (d *Desk) plainWithin(ctx context.Context, p streamOrigin, in *bufio.Reader, packing Packing) (bool, error) {
	head, _ := in.Peek(headSize)
	z, err := Unpack(strings.NewReader(string(head)), packing)
	if err != nil {
		return true, nil // the caller's reader will report the error
	}
	defer z.Close()

	inner := make([]byte, headSize)
	n, err := io.ReadFull(z, inner)
	inner = inner[:n]
	if n == 0 {
		return packing != Bzip2 && packing != XZ || errors.Is(err, io.EOF), nil // blocks of these are longer than the head
	}
	if PackingOf(inner) != Unpacked || IsArchive(inner) {
		return false, nil
	}
	if d.detectFormat(inner, errors.Is(err, io.EOF)).needsConversion() {
		return false, nil
	}
	return !d.isNewestFirstAhead(ctx, p, in, packing, inner, false), nil
}

// explainTruncation rewords the error of truncated data.
func explainTruncation(err error) error {
	if err != nil && endsEarly(err) {
		return &Refusal{"the compressed data is truncated; the readable part was used", "copy the file again"}
	}
	return err
}

// A contextReader is a reader that stops when its context is done. Data read until then is kept.
type contextReader struct {
	ctx context.Context
	r   io.Reader
}

func (r contextReader) Read(b []byte) (int, error) {
	if r.ctx.Err() != nil {
		return 0, io.EOF
	}
	return r.r.Read(b)
}

// admitMember counts an archive member, and reports whether its name allows it to be read.
func (d *Desk) admitMember(f *Found, name string) (bool, error) {
	f.files++
	if f.files > d.limits.Files {
		f.Logs = nil // a partial result would omit the nodes whose logs come later
		tooMany := &Refusal{fmt.Sprintf("it contains more than %d files", d.limits.Files), "unpack it and pass the log directory"}
		return false, archiveLimitError{tooMany}
	}

	if strings.HasPrefix(path.Base(name), ".") || NoLog(path.Ext(name)) {
		f.Passed++
		return false, nil
	}
	return true, nil
}

// readMember reads one archive member. It returns only errors that abort the whole archive.
func (d *Desk) readMember(ctx context.Context, f *Found, p streamOrigin, r io.Reader) error {
	in, release := borrowReader(&headReaders, r, headSize)
	defer release()

	head, _ := in.Peek(headSize)
	isPacked, before := PackingOf(head) != Unpacked, len(f.Logs)

	_, err := d.readStream(ctx, f, p, in)
	_, isRefused := errors.AsType[*Refusal](err)
	switch {
	case err == nil, errors.As(err, &archiveLimitError{}), endsEarly(err):
		return err
	case errors.Is(err, errNotLog), errors.Is(err, errOnlyMark):
		f.Passed++
	case isRefused && len(f.Logs) == before:
		f.Logs = append(f.Logs, &Log{Name: p.name, Err: err, text: &storedText{in: &d.kept}})
	case isRefused, isPacked:
		f.noteUnread(p.name, err)
	default:
		f.Passed++
	}
	return nil
}

// noteUnread records that a member which may be a log was not read to its end.
func (f *Found) noteUnread(name string, why error) {
	f.Passed++
	f.unread = cmp.Or(f.unread, fmt.Errorf("%s: %w", name, why))
}

// isTooDeep reports whether the archive of this name is not opened, and notes it in f.
// The files beside it are still read.
func (d *Desk) isTooDeep(f *Found, name string, depth int) bool {
	if depth <= d.limits.Depth {
		return false
	}
	f.Passed++
	if f.unread == nil {
		f.unread = &Refusal{fmt.Sprintf("%s was not opened, because archives are read only %d levels deep", name, d.limits.Depth),
			"unpack the outer archive and pass the directory"}
	}
	return true
}

// An archive may hold many small files, for which new buffers would cost more than the reading.
var headReaders, lineReaders sync.Pool

// borrowReader returns a buffered reader of r from a pool whose readers all have this size.
func borrowReader(pool *sync.Pool, r io.Reader, size int) (in *bufio.Reader, release func()) {
	in, ok := pool.Get().(*bufio.Reader)
	if !ok {
		in = bufio.NewReaderSize(nil, size)
	}
	in.Reset(r)
	return in, func() {
		in.Reset(nil)
		pool.Put(in)
	}
}

func (d *Desk) readTar(ctx context.Context, f *Found, r io.Reader, outer string, depth int) error {
	if d.isTooDeep(f, outer, depth) {
		return nil
	}

	t := tar.NewReader(r)
	for ctx.Err() == nil {
		h, err := t.Next()
		switch {
		case errors.Is(err, io.EOF):
			return nil
		case err != nil:
			return fmt.Errorf("the rest of the tar archive cannot be read: %w", explainTruncation(err))
		case h.Typeflag != tar.TypeReg || h.Size == 0:
			continue
		}

		name := memberPath(outer, h.Name)
		if isAdmitted, err := d.admitMember(f, name); err != nil {
			return err
		} else if !isAdmitted {
			if isXML(name) {
				f.noteReport(name, t)
			}
			continue
		}

		if err := d.readMember(ctx, f, streamOrigin{name: name, written: h.ModTime, depth: depth}, t); err != nil {
			return err
		}
	}
	return nil
}

func (d *Desk) readZip(ctx context.Context, f *Found, r io.ReaderAt, length int64, outer string, depth int) error {
	if d.isTooDeep(f, outer, depth) {
		return nil
	}

	z, err := zip.NewReader(r, length)
	if err != nil {
		return &Refusal{"the zip archive cannot be read: " + err.Error(), "copy the file again"}
	}

	locked := 0
	for _, x := range z.File {
		if ctx.Err() != nil {
			break
		}
		if x.FileInfo().IsDir() || !x.Mode().IsRegular() || x.UncompressedSize64 == 0 {
			continue
		}

		name := memberPath(outer, strings.ReplaceAll(x.Name, `\`, "/"))
		if isAdmitted, err := d.admitMember(f, name); err != nil {
			return err
		} else if !isAdmitted {
			f.noteZippedReport(name, x)
			continue
		}

		if x.Flags&1 != 0 {
			locked++
			f.noteUnread(name, &Refusal{"it is encrypted", "unpack the archive and pass the directory"})
			continue
		}

		in, err := x.Open()
		if err != nil {
			f.noteUnread(name, &Refusal{err.Error(), "unpack the archive and pass the directory"})
			continue
		}

		member := &decompressReader{in: &byteCounter{n: min(int64(x.CompressedSize64), length)}, r: in}
		err = d.readMember(ctx, f, streamOrigin{name: name, written: x.Modified, depth: depth}, contextReader{ctx, member})
		in.Close()
		if member.hasGrownTooMuch() {
			return growthRefusal("its file " + name)
		}
		if err != nil {
			return err
		}
	}

	if locked > 0 && len(f.Logs) == 0 {
		return &Refusal{"the zip archive is encrypted", "unpack it and pass the directory"}
	}
	return nil
}

// memberPath returns the path of an archive member, without components that would escape the
// archive.
func memberPath(outer, name string) string {
	name = strings.TrimPrefix(path.Clean("/"+name), "/")
	return strings.TrimPrefix(outer+"/"+name, "/")
}

// NoLog reports whether a file extension belongs to something other than a log: source code, configuration, data, images or
// keys.
func NoLog(ext string) bool {
	switch strings.ToLower(ext) {
	case ".go", ".md", ".yaml", ".yml", ".toml", ".ini", ".conf", ".cfg", ".db", ".png", ".jpg", ".svg", ".pdf",
		".html", ".css", ".js", ".exe", ".so", ".a", ".o", ".pid", ".sock", ".lock", ".wal", ".snap", ".prof", ".pprof", ".trace",
		".sst", ".idx", ".bin", ".pem", ".key", ".crt", ".sh", ".py", ".rs", ".sum", ".mod", ".xml", ".pb", ".proto":
		return true
	}
	return false
}

// Raw calls each with every line and its position, in the order of the original file, until each returns false. Lines with
// the same position are passed together.
func (l *Log) Raw(each func(pos int64, raw []byte) bool) error {
	errEnd := errors.New("enough")
	var whole []byte
	at := int64(0)
	emit := func(line []byte, n int64) error {
		pos := l.Place(n)
		if pos == at {
			whole = append(append(whole, line...), '\n')
			return nil
		}
		if len(whole) > 0 && !each(at, whole) {
			return errEnd
		}
		at, whole = pos, append(append(whole[:0], line...), '\n')
		return nil
	}

	var err error
	if l.Turned {
		err = l.text.eachLineReversed(l.lines, emit)
	} else {
		err = EachLine(l.Open(), func(line []byte, n int64) error { return emit(bytes.TrimSuffix(line, []byte{'\n'}), n) })
	}

	if err == nil && len(whole) > 0 {
		each(at, whole)
	}
	if errors.Is(err, errEnd) {
		err = nil
	}
	return err
}
