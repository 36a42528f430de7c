package watch

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/parser/intake"
)

const (
	headSize  = 1 << 10     // leading bytes that identify a copy of a log
	minHead   = 32          // how many of them a copy must share
	goneAfter = time.Hour   // how long the lines of a removed file stay buffered
	shutAfter = time.Minute // after this, a removed file is closed, and a growing file no longer counts as a copy
	maxIdle   = 1 << 20     // bytes buffered for a file without Raft lines
	unpacksTo = 10          // the estimated compression ratio
)

// A logFile is the buffered content of one log file, current or rotated.
type logFile struct {
	logBuffer
	name  string // of the file now
	real  string // the path when it was opened, without links
	label string
	log   string // shared by a log and its rotated files
	age   int    // higher for newer parts of a log
	place int    // its position among the inputs

	isSegment bool // it is a file of the flight recorder
	isEvicted bool // it is such a file, and no longer read

	pipe    bool
	ended   bool     // of a pipe
	file    *os.File // nil for a pipe, and once the file is gone
	info    fs.FileInfo
	read    int64     // bytes of the file that were read
	written time.Time // when the file was last changed
	head    []byte    // its first bytes, unpacked
	whole   bool      // compressed or an archive, so it must be read from the start
	copied  bool      // a copy of lines that are already buffered; it is not read
	idle    bool      // it has no line about Raft
	gone    time.Time // when its lines disappeared from disk
	err     error     // of a pipe
}

// bufferShare returns the file's share of the memory limit.
func (p *logFile) bufferShare() int64 {
	if p.whole {
		return p.size * unpacksTo
	}
	return p.size
}

// A fileSet is the set of logs being followed.
type fileSet struct {
	inputs    []string
	stdin     io.Reader
	limit     int64 // the most bytes of text to buffer
	arrived   int64 // bytes that have been appended to any log
	parts     []*logFile
	ages      int
	errors    map[string]error      // of inputs that cannot be read now
	inspected map[string]inspection // by name
	arrivals  chan pipeChunk        // from pipes
	started   bool                  // the first scan is over
	clock     func() time.Time
}

func newFiles(inputs []string, stdin io.Reader, limit int64) *fileSet {
	return &fileSet{inputs: inputs, stdin: stdin, limit: limit, errors: map[string]error{}, arrivals: make(chan pipeChunk, 4),
		clock: time.Now}
}

// close closes all files.
func (f *fileSet) close() {
	for _, p := range f.parts {
		p.closeFile()
	}
}

func (p *logFile) closeFile() {
	if p.file != nil {
		p.file.Close()
		p.file = nil
	}
}

// scan finds new, renamed and removed files, and reports whether anything changed.
func (f *fileSet) scan(ctx context.Context) bool {
	changed, now := false, f.clock()
	names := map[string]*logFile{}
	for _, p := range f.parts {
		names[p.name] = p
	}

	listed, logs, places := map[*logFile]bool{}, map[string]bool{}, map[string]int{}
	inspected := map[string]inspection{}
	clear(f.errors)
	for _, x := range slices.Backward(parser.Find(f.inputs)) { // a log before its rotated files
		newest := !logs[x.Log]
		logs[x.Log], places[x.Name] = true, x.Place
		if x.Err != nil {
			f.errors[x.Name] = x.Err
			continue
		}

		p := names[x.Name] // most files keep their names
		if f.isOwnOutput(x, inspected) {
			// It may have been empty at the previous scan.
			if p != nil && p.info != nil && os.SameFile(p.info, x.Info) {
				p.closeFile()
				f.parts = slices.DeleteFunc(f.parts, func(other *logFile) bool { return other == p })
			}
			changed = changed || !f.inspected[x.Name].isOwnOutput
			continue
		}

		isFollowed := p != nil && !p.copied && p.info != nil
		if !isFollowed || x.Pipe || !os.SameFile(p.info, x.Info) {
			p = f.findTracked(x, now)
		}
		if p == nil {
			p = f.open(ctx, x, newest, now)
			changed = true
		}
		if p != nil {
			changed = changed || p.name != x.Name
			p.name, p.log, p.place, listed[p] = x.Name, x.Log, x.Place, true
		}
	}

	// The recorder has decided which segments are worth keeping, and an open one would still take its room on the disk.
	f.parts = slices.DeleteFunc(f.parts, func(p *logFile) bool {
		isRemoved := p.isSegment && !listed[p]
		if isRemoved {
			p.closeFile()
			changed = true
		}
		return isRemoved
	})

	for _, p := range f.parts {
		if !listed[p] && !p.pipe && p.gone.IsZero() {
			was := p.name
			f.findRotatedName(p, now)
			changed = changed || p.name != was
			if at, ok := places[p.name]; ok { // the name of a copy
				p.place = at
			}
		}
	}

	f.parts = slices.DeleteFunc(f.parts, func(p *logFile) bool {
		isDisposable := p.size == 0 || p.copied || now.Sub(p.gone) > goneAfter
		over := !p.gone.IsZero() && isDisposable
		if over || !p.gone.IsZero() && now.Sub(p.gone) > shutAfter {
			changed = changed || over && p.size > 0
			p.closeFile()
			p.info = nil // its inode may be reused
		}
		return over
	})

	f.started, f.inspected = true, inspected
	return changed
}

// findTracked returns the tracked file that corresponds to x, or nil.
func (f *fileSet) findTracked(x parser.File, now time.Time) *logFile {
	for _, p := range f.parts {
		switch {
		case x.Pipe:
			if p.pipe && p.name == x.Name {
				return p
			}
		case p.info != nil && os.SameFile(p.info, x.Info):
			if p.copied && !p.whole && x.Info.Size() != p.info.Size() {
				p.info = x.Info
				if now.Sub(p.written) > shutAfter { // still growing, so it is a separate log
					p.copied, p.written = false, time.Time{}
					p.file, _ = os.Open(x.Name)
				}
			}
			return p
		}
	}
	return nil
}

// open starts following a file. During the first scan, only the tail of a long log is read.
func (f *fileSet) open(ctx context.Context, x parser.File, newest bool, now time.Time) *logFile {
	f.ages++
	p := &logFile{name: x.Name, real: x.Name, label: x.Label, log: x.Log, age: f.ages, pipe: x.Pipe}
	if !f.started {
		p.age = -f.ages // older files are opened later
	}

	if x.Pipe {
		f.parts = append(f.parts, p)
		f.readPipe(ctx, p)
		return p
	}

	_, _, p.isSegment = intake.Segment(x.Name)
	file, err := os.Open(x.Name)
	if p.isSegment && errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		f.errors[x.Name] = err
		return nil
	}

	if p.info, err = file.Stat(); err != nil {
		file.Close()
		f.errors[x.Name] = err
		return nil
	}

	if real, err := filepath.EvalSymlinks(x.Name); err == nil {
		p.real = real
	}

	p.head, p.whole = headOf(file)
	if p.whole && len(p.head) == 0 && f.started { // it is still being compressed
		file.Close()
		return nil
	}

	p.file = file
	f.parts = append(f.parts, p)
	p.copied = !newest && !p.isSegment && f.isBuffered(p)
	if p.copied {
		p.closeFile()
		p.written = now
		return p
	}

	held := int64(0)
	for _, o := range f.parts {
		if o.log == p.log {
			held += o.bufferShare()
		}
	}

	if !newest && !p.isSegment && held >= f.limit { // no room for this rotated file
		p.read = p.info.Size()
		return p
	}
	if !p.whole && !startsSegment(p.head) {
		p.skip(ctx, p.info.Size()-f.limit)
	}

	f.readAppended(ctx, p)
	return p
}

// isBuffered reports whether the lines of p are already buffered, because rotation copied or
// compressed them.
func (f *fileSet) isBuffered(p *logFile) bool {
	return slices.ContainsFunc(f.parts, func(o *logFile) bool { return o != p && o.log == p.log && isPrefixOfOther(o.head, p.head) })
}

// isPrefixOfOther reports whether one of a and b is a prefix of the other.
func isPrefixOfOther(a, b []byte) bool {
	n := min(len(a), len(b))
	return n >= minHead && bytes.Equal(a[:n], b[:n])
}

// headOf returns the first bytes of a file, unpacked, and whether it has to be
// read as a whole.
func headOf(file *os.File) (head []byte, whole bool) {
	raw := make([]byte, 1<<16)
	n, _ := file.ReadAt(raw, 0)
	raw = raw[:n]
	packing := intake.PackingOf(raw)
	if packing == intake.Unpacked {
		return bytes.Clone(raw[:min(n, headSize)]), intake.IsArchive(raw)
	}

	z, err := intake.Unpack(bytes.NewReader(raw), packing)
	if err != nil {
		return nil, true
	}
	defer z.Close()

	head = make([]byte, headSize)
	n, _ = io.ReadFull(z, head)
	return head[:n], true
}

// findRotatedName finds the current name of a file that rotation renamed, copied or compressed.
func (f *fileSet) findRotatedName(p *logFile, now time.Time) {
	dir, base := filepath.Split(p.real)
	stem, _, _ := strings.Cut(base, ".")
	entries, _ := os.ReadDir(cmp.Or(dir, "."))
	for _, same := range []func(path string, info fs.FileInfo) bool{
		func(_ string, info fs.FileInfo) bool { return p.info != nil && os.SameFile(p.info, info) },
		func(path string, _ fs.FileInfo) bool {
			if p.copied || path == p.real {
				return false
			}
			file, err := os.Open(path)
			if err != nil {
				return false
			}
			defer file.Close()
			head, _ := headOf(file)
			return isPrefixOfOther(head, p.head)
		},
	} {
		for _, e := range entries {
			if !strings.HasPrefix(e.Name(), stem) {
				continue
			}
			if info, err := e.Info(); err == nil && info.Mode().IsRegular() && same(dir+e.Name(), info) {
				p.name = dir + e.Name()
				return
			}
		}
	}

	p.gone = now
	if slices.ContainsFunc(f.parts, func(o *logFile) bool { return o != p && o.name == p.name }) {
		p.name += "-" + now.UTC().Format("2006-01-02T15:04:05") // which sorts before its successor
	}
}

// skip passes over the first n bytes, up to the end of a line.
func (p *logFile) skip(ctx context.Context, n int64) {
	buf := make([]byte, 1<<18)
	for n > 0 && ctx.Err() == nil {
		got, err := p.file.ReadAt(buf, p.read)
		b := buf[:got]
		if int64(got) >= n {
			end := bytes.IndexByte(b[n-1:], '\n')
			if end >= 0 {
				b, n = b[:n+int64(end)], 0
			}
		}

		p.read += int64(len(b))
		p.before += int64(bytes.Count(b, []byte{'\n'}))
		if n > 0 {
			n = max(n-int64(len(b)), 1)
		}
		if err != nil {
			return
		}
	}
}

// readAll reads the new data of all files, and reports whether there was any.
func (f *fileSet) readAll(ctx context.Context) bool {
	grew := false
	for _, p := range slices.Clone(f.parts) {
		if p.file != nil && !p.isEvicted && f.readAppended(ctx, p) {
			grew = true
		}
	}
	return grew
}

// readAppended reads the data appended to a file.
func (f *fileSet) readAppended(ctx context.Context, p *logFile) bool {
	info, err := p.file.Stat()
	if err != nil || info.Size() == p.read && info.ModTime().Equal(p.written) {
		return false
	}
	if f.wasTruncated(p, info) {
		f.splitAtTruncation(p, f.clock())
	}

	p.written = info.ModTime()
	buf := make([]byte, 1<<18)
	grew := false
	for ctx.Err() == nil && !p.isEvicted {
		n, err := p.file.ReadAt(buf, p.read)
		if n > 0 {
			grew = true
			p.read += int64(n)
			p.add(buf[:n])
			f.arrived += int64(n)
			f.trimToLimit()
		}
		if err != nil || n == 0 {
			break
		}
	}

	if !p.whole && len(p.head) < headSize {
		p.head, _ = headOf(p.file)
	}
	return grew
}

// wasTruncated reports whether a file was truncated and rewritten.
func (f *fileSet) wasTruncated(p *logFile, info fs.FileInfo) bool {
	if p.read == 0 {
		return false
	}
	if info.Size() < p.read {
		return true
	}

	now := make([]byte, len(p.head))
	if p.whole {
		return info.Size() != p.read
	}

	n, _ := p.file.ReadAt(now, 0)
	return !bytes.Equal(now[:n], p.head)
}

// splitAtTruncation separates a file's content before truncation from what follows.
func (f *fileSet) splitAtTruncation(p *logFile, now time.Time) {
	old := *p
	old.file, old.info = nil, nil
	f.ages++
	p.logBuffer, p.read, p.head, p.before, p.age = logBuffer{}, 0, nil, 0, f.ages
	if p.whole || p.isSegment || old.size == 0 {
		return
	}
	f.parts = append(f.parts, &old)
	f.findRotatedName(&old, now)
}

// trimToLimit drops the oldest lines of the largest log until the total is within the limit, so a
// quiet log is kept longer.
func (f *fileSet) trimToLimit() {
	total := int64(0)
	for _, p := range f.parts {
		for p.idle && !p.whole && !p.startsSegment() && p.size > maxIdle {
			p.dropOldest()
		}
		total += p.bufferShare()
	}

	if total <= f.limit {
		return
	}

	logs := map[string]int64{}
	for _, p := range f.parts {
		logs[p.log] += p.bufferShare()
	}

	share := f.limit / int64(len(logs))
	for total > f.limit && len(logs) > 0 {
		longest := ""
		for log, n := range logs {
			if n > logs[longest] || n == logs[longest] && log < longest {
				longest = log
			}
		}

		var oldest *logFile
		for _, p := range f.parts {
			isOlder := oldest == nil || p.isOlderThan(oldest)
			if p.log == longest && p.size > 0 && isOlder {
				oldest = p
			}
		}

		if oldest == nil {
			return
		}

		// Such a trace counts only with an equal share of the limit, so that the logs beside it keep their lines.
		if f.isAtLeastSegments(oldest) {
			total -= max(logs[longest]-share, 0)
			delete(logs, longest)
			continue
		}

		was := oldest.bufferShare()
		oldest.evict()

		logs[longest] -= was - oldest.bufferShare()
		total -= was - oldest.bufferShare()
	}
}

// snapshot returns the buffered texts as they are now.
func (f *fileSet) snapshot() []parser.Held {
	return f.snapshotOf(func(p *logFile) *logBuffer {
		if p.isSegment {
			return p.wholeLines()
		}
		return &p.logBuffer
	})
}

// snapshotOf returns the text that choose selects of each file, unless that is nil.
func (f *fileSet) snapshotOf(choose func(*logFile) *logBuffer) []parser.Held {
	var out []parser.Held
	parts := slices.Clone(f.parts)
	slices.SortStableFunc(parts, func(a, b *logFile) int { return cmp.Compare(a.place, b.place) })
	for _, p := range parts {
		text := choose(p)
		if text == nil {
			continue
		}

		hasNoLines := text.size == 0 && (p.isSegment || p.before > 0 || p.read > 0)
		if p.copied || hasNoLines {
			continue
		}
		out = append(out, parser.Held{Name: p.name, Label: p.label, Pipe: p.pipe, Written: p.written, Size: text.size, Before: text.before,
			Open: text.snapshot()})
	}
	return out
}

// lastWriteTime returns when any file was last written, or the zero time.
func (f *fileSet) lastWriteTime() time.Time {
	var last time.Time
	for _, p := range f.parts {
		if p.written.After(last) && !p.copied {
			last = p.written
		}
	}
	return last
}

// hasDroppedLines reports whether the limit has cost a Raft log its oldest lines.
func (f *fileSet) hasDroppedLines() bool {
	return slices.ContainsFunc(f.parts, func(p *logFile) bool { return p.before > 0 && !p.idle })
}

// size returns the number of buffered bytes.
func (f *fileSet) size() int64 {
	n := int64(0)
	for _, p := range f.parts {
		n += p.size
	}
	return n
}

// markNonRaftFiles records which files have no Raft lines.
func (f *fileSet) markNonRaftFiles(r *model.Report) {
	events := map[string]int64{}
	for _, in := range r.Inputs {
		events[in.Source] += in.Events
	}
	for _, p := range f.parts {
		n, ok := events[p.name]
		p.idle = ok && n == 0
	}
}

// readErrors returns the errors of the inputs that cannot be read.
func (f *fileSet) readErrors() map[string]error {
	out := maps.Clone(f.errors)
	for _, p := range f.parts {
		if p.err != nil {
			out[p.name] = p.err
		}
	}
	return out
}
