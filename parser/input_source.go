package parser

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/intake"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/rules"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// A source is one input file, or a pipe, and what was read from it.
type source struct {
	isSavedReport bool // it lies in a folder, and is listed only to be named as skipped

	name       string // as the user gave it, or as a directory or glob expands it
	path       string // the file to open; for a pipe, its copy, or empty if there is none
	label      string
	node       model.NodeID // from the label
	copies     []string     // names of files with the same name and bytes
	writerName string       // derived from the path
	piece      int          // 1-based index among the files that joinPieces found to be one log
	firstPiece string       // the name of the first of them
	order      int
	info       fs.FileInfo
	pipe       bool
	kind       intake.Packing
	in         *spooled     // set for a pipe, once it has been inspected
	held       *Held        // set if the caller supplies the text
	segment    *openSegment // set for a file of the flight recorder
	copy       *spool       // the saved content of a pipe
	log        *intake.Log  // set if the text had to be converted
	archive    *archive     // the archive that it is in
	emit       func(*model.Event)
	marks      []mark

	hasRuleLines  atomic.Bool                 // rules matched lines in the window
	nodeless      map[string]NodelessFailures // by group
	recordStats   RecordStats
	badStatements []BadStatement
	statements    statementTallies
	mapped        mappedLines

	lines, events, garbled int64
	lostEvents             int64 // garbled lines in raftdiag's own event format
	flawed                 flawedEvents
	orphans                int64 // rows without a header, and lines with an ambiguous group
	undirected             int64 // messages not marked as sent or received
	capped                 int64 // lines longer than maxLine
	erased                 int64 // lines of raftdiag's own output
	lostToCap              longLines
	yearless               int64 // timestamps without a year
	first, last            model.Stamp
	lastOther              model.Stamp // latest time of the lines unrelated to Raft
	stamped                int64
	firstLine              int64 // of the first line that is not empty, 0 if there is none
	export                 bool  // journalctl's export form
	dayOrder               stamp.DayOrder
	binary                 int64 // control bytes near the start
	sniffed                int64
	hasTextLine            bool // it begins with a line without control bytes
	formats                [dialect.Count][envelope.Count]int64
	namesLibrary           [dialect.Count]bool // it has a line that only the library of that dialect prints
	alarms                 map[uint16]*alarmCount
	versions               rules.Versions
	writerVersions         map[string]rules.Versions // by Event.Writer
	errorTallies           []errorTally
	failureTallies         []failureTally
	tests                  []TestLine
	failedTest             int64 // the position of the first line that reports a failed test, or 0
	ending                 ending
	hasServerText          bool         // see guess.Reader.IsServerText
	markers                []int32      // sorted IDs of the system markers found in it
	described              *Described   // the formats by which it is read
	statusSystem           model.System // the system of its status outputs
	outputs                []lineRange  // the lines of its status outputs
	diagnostics            []lineRange  // those of the Rust compiler and of raftdiag, as far as a survey reads
	routine                lineSet      // see hasNoError
	err                    error
	coverage               *Coverage // of its first lines; set if few lines were recognised

	damage        Damage
	cutWidth      int  // see findDamage
	hasOwnRaft    bool // see meaning.Reading.HasOwnRaft
	isOnLibrary   bool // see meaning.Reading.IsOnLibrary
	isDamaged     bool // err may hide lines of a log: the file is cut, corrupt, refused or cannot be opened
	isSkipped     bool // it is the log of another program; see passOver
	hasBystanders bool // other programs write in it too; see markBystanders

	restored *restored // of a source that was read elsewhere, see Join

	freeformLines, lastFreeformLine int64 // the count of heuristically parsed lines, and the latest one
	examples                        []freeformExample
}

// written returns the source's modification time, or zero if it is unknown.
func (s *source) written() time.Time {
	if s != nil && s.restored != nil {
		return s.restored.written
	}
	if s != nil && s.log != nil && !s.log.Written.IsZero() {
		return s.log.Written
	}
	if s == nil || s.pipe || s.info == nil {
		return time.Time{}
	}
	return s.info.ModTime()
}

// countStamp widens the time range of the source to t, the time of one of its events.
func (s *source) countStamp(t model.Stamp) {
	if t == model.NoStamp {
		return
	}
	s.stamped++
	if s.first == model.NoStamp || t < s.first {
		s.first = t
	}

	// An unrelated line that is over half a day ahead of a later event has only a time of day, and was given the wrong date.
	const halfDay = model.Stamp(12 * time.Hour)
	if t >= s.last && s.lastOther > t+halfDay {
		s.lastOther = model.NoStamp
	}
	s.last = max(s.last, t)
}

// A mark is a line number and its byte offset.
type mark struct{ line, offset int64 }

// A stream is the sequence of sources that one process wrote: a log and its rotated files, oldest first.
type stream struct {
	name    string
	sources []*source
}

// expand resolves the inputs to sources. An input that cannot be found yields a source with err set.
func expand(inputs []string, held ...Held) []*source {
	list := newSources()
	for _, in := range inputs {
		expandOne(in, "", list.add)
	}
	for i := range held {
		list.add(held[i].source())
	}
	return list.all
}

// sources is a deduplicated list of sources, in the order found.
type sources struct {
	all       []*source
	byName    map[string]*source
	byInfo    map[fileInfo][]*source // those that may be one file under several names
	byCopyKey map[copyKey][]*source  // those that may be copies of one another

	unopened bool // do not open files to detect copies
}

func newSources() *sources {
	return &sources{byName: map[string]*source{}, byInfo: map[fileInfo][]*source{}, byCopyKey: map[copyKey][]*source{}}
}

// A fileInfo is equal for one file under several names.
type fileInfo struct{ size, written int64 }

// A copyKey is equal for a file and its copies, and for few others.
type copyKey struct {
	size        int64
	base, label string
	node        uint64
	head        string // the first bytes
}

func (l *sources) add(s *source) {
	if s.err == nil && !s.pipe && s.info != nil {
		info := fileInfo{s.info.Size(), s.info.ModTime().UnixNano()}
		for _, have := range l.byInfo[info] {
			if os.SameFile(have.info, s.info) {
				if have.label == "" {
					have.label, have.node = s.label, s.node
				}
				return
			}
		}

		key := copyKey{}
		if s.info.Size() > 0 && !l.unopened {
			key = s.copyKey()
		}

		for _, have := range l.byCopyKey[key] {
			if have.isCopy(s) {
				have.copies = append(have.copies, s.name)
				return
			}
		}

		l.byInfo[info] = append(l.byInfo[info], s)
		if s.info.Size() > 0 && !l.unopened {
			l.byCopyKey[key] = append(l.byCopyKey[key], s)
		}
	}

	if have := l.byName[s.name]; have != nil && have.pipe == s.pipe {
		return
	}

	l.byName[s.name] = s
	l.all = append(l.all, s)
}

// copyKey includes the start of the file, where the timestamps of different logs differ.
func (s *source) copyKey() copyKey {
	l := copyKey{size: s.info.Size(), base: filepath.Base(s.name), label: s.label, node: fileNumber(s.name).n}
	if f, err := s.open(); err == nil {
		var head [256]byte
		n, _ := io.ReadFull(f, head[:])
		l.head = string(head[:n])
		f.Close()
	}
	return l
}

// isCopy reports whether two files with the same copyKey have the same content, and so are one log given twice.
func (s *source) isCopy(o *source) bool {
	if s.label != o.label { // s may have been labelled after its key was computed
		return false
	}

	a, err := s.open()
	if err != nil {
		return false
	}
	defer a.Close()

	b, err := o.open()
	if err != nil {
		return false
	}
	defer b.Close()

	var x, y [1 << 16]byte
	for {
		n, errA := io.ReadFull(a, x[:])
		m, errB := io.ReadFull(b, y[:])
		if !bytes.Equal(x[:n], y[:m]) {
			return false
		}
		if errA != nil || errB != nil {
			return n == m && errA == errB
		}
	}
}

func expandOne(in, label string, add func(*source)) {
	if in == "-" {
		add(&source{name: in, label: label, node: numberIn(label), pipe: true})
		return
	}

	info, err := os.Stat(in)
	switch {
	case err == nil && info.IsDir():
		walk(in, label, add)
		return
	case err == nil:
		add(fileSource(in, label, info))
		return
	}

	if strings.ContainsAny(in, "*?[") {
		if names, globErr := filepath.Glob(strings.TrimRight(in, "/")); globErr == nil && len(names) > 0 {
			for _, name := range names {
				expandOne(name, label, add)
			}
			return
		}
	}

	if at := strings.IndexByte(in, '='); at > 0 && label == "" && !strings.ContainsAny(in[:at], "/\\") {
		expandOne(in[at+1:], in[:at], add)
		return
	}

	hint := "pass files, directories, LABEL=FILE, or - for standard input"
	mayHideLog := !errors.Is(err, fs.ErrNotExist)
	switch {
	case strings.ContainsAny(in, "*?["):
		err = errors.New("no file matches")
	case errors.Is(err, fs.ErrNotExist):
		err = errors.New("no such file or directory")
	case errors.Is(err, fs.ErrPermission):
		err, hint = errors.New("permission denied"), "run raftdiag as a user with read access, or copy the file"
	}
	add(&source{name: in, label: label, err: fmt.Errorf("read %s: %w (hint: %s)", in, err, hint), isDamaged: mayHideLog})
}

func fileSource(name, label string, info fs.FileInfo) *source {
	s := &source{name: name, path: name, label: label, node: numberIn(label), info: info, writerName: intake.Writer(name)}
	if !info.Mode().IsRegular() {
		// A named pipe or a device is read once, like standard input.
		s.pipe = true
	}
	return s
}

func walk(dir, label string, add func(*source)) {
	found := 0
	addLog := func(path string, info fs.FileInfo) {
		switch ext := filepath.Ext(path); {
		case !intake.NoLog(ext):
			found++
			add(fileSource(path, label, info))
		case slices.Contains(reportExtensions, ext) && info.Mode().IsRegular() && IsOwnOutput(path):
			s := fileSource(path, label, info)
			s.isSavedReport = true
			add(s)
		}
	}
	addError := func(path string, err error) {
		// The root of a mounted volume has this directory, which only the superuser can list.
		mayHideLog := filepath.Base(path) != "lost+found"
		add(&source{name: path, err: fmt.Errorf("read %s: %w", path, unwrapPath(err)), isDamaged: mayHideLog})
	}

	if err := eachFile(dir, map[string]bool{}, addLog, addError); err != nil {
		addError(dir, err)
	} else if found == 0 {
		add(&source{name: dir,
			err: fmt.Errorf("read %s: no logs in this directory (hint: hidden files, executables and data files are skipped; "+
				"pass a file by name to read it anyway)", dir)})
	}
}

// A rotation is a parsed file name: the name of the log, and the file's position among its rotated files.
type rotation struct {
	stem    string
	rotated bool
	age     int    // numeric suffix; 1 is the most recent
	date    string // sorts chronologically
}

// rotationOf takes a name apart: node1.log.2.gz, node1.log-20251020,
// app-2025-10-20T00-00-00.000.log, node1.log.2025-10-20.
func rotationOf(path string) rotation {
	dir, base := filepath.Split(path)
	for _, end := range []string{".gz", ".zst", ".zstd", ".xz", ".bz2"} {
		base = strings.TrimSuffix(base, end)
	}

	if ring, order, ok := intake.Segment(dir + base); ok {
		return rotation{stem: ring, rotated: true, date: order}
	}

	at, end := dateIn(base)
	run, piece := base, "~" // the kubelet's 0.log.20251020-120000 comes before 0.log
	if at > 0 && end == len(base) {
		run, piece = base[:at-1], "-"+base[at:]
	}
	if stem, n, ok := intake.Run(dir + run); ok {
		return rotation{stem: stem, rotated: true, date: strconv.Itoa(n) + piece}
	}

	i := strings.LastIndexByte(base, '.')
	hasNumericSuffix := i > 0 && ascii.AllDigits(base[i+1:]) && len(base)-i-1 <= 4
	if hasNumericSuffix && (end < len(base) || !isIndexedDate(base[at:])) {
		n, _ := strconv.Atoi(base[i+1:])
		return rotation{stem: dir + base[:i], rotated: true, age: n}
	}

	if at >= 0 {
		stem := strings.TrimRight(base[:at], ".-_") + base[end:]
		if stem != "" && stem[0] != '.' {
			return rotation{stem: dir + stem, rotated: true, date: base[at:end]}
		}
	}
	return rotation{stem: dir + base}
}

// isIndexedDate reports whether s is like 2025-10-20.3, as logback numbers the files of a day upwards.
func isIndexedDate(s string) bool {
	return strings.IndexByte(s, '.') == len(time.DateOnly) && s[4] == '-'
}

// dateIn finds a date, with or without a time, that begins after a separator.
func dateIn(s string) (from, to int) {
	for i := 1; i+8 <= len(s); i++ {
		if !strings.HasPrefix(s[i:], "20") || !isOneOf(s[i-1], ".-_") {
			continue
		}
		j := skipDigits(ascii.Bytes(s), i, "-_T:.")
		if j < len(s) && s[j] == 'Z' {
			j++
		}
		if j-i >= 8 {
			return i, j
		}
	}
	return -1, -1
}

// streams groups the sources by log, oldest first. The order of the streams does not depend on the order of the inputs.
func streams(all []*source) []*stream {
	byStem := map[string][]*source{}
	bare := map[string]bool{}
	for _, s := range all {
		if s.err == nil && !s.pipe && !rotationOf(s.name).rotated {
			bare[rotationOf(s.name).stem] = true
		}
	}

	key := func(s *source) string {
		if s.pipe {
			return s.name
		}
		if s.piece > 0 {
			return s.label + "\x00" + s.firstPiece
		}
		r := rotationOf(s.name)
		// raft.1 and raft.2 are two nodes unless there is a raft or a .log.
		if r.rotated && r.date == "" && !bare[r.stem] && !strings.Contains(filepath.Base(r.stem), ".") {
			return s.name
		}
		return s.label + "\x00" + r.stem
	}

	for _, s := range all {
		if s.err == nil {
			k := key(s)
			byStem[k] = append(byStem[k], s)
		}
	}

	var out []*stream
	for k, list := range byStem {
		slices.SortFunc(list, func(a, b *source) int {
			ra, rb := rotationOf(a.name), rotationOf(b.name)
			switch {
			case a.piece != b.piece:
				return cmp.Compare(a.piece, b.piece)
			case ra.rotated != rb.rotated:
				if ra.rotated {
					return -1
				}
				return 1
			case ra.date != rb.date:
				return compareNatural(ra.date, rb.date)
			}
			return cmp.Or(cmp.Compare(rb.age, ra.age), cmp.Compare(a.name, b.name))
		})

		_, name, ok := strings.Cut(k, "\x00")
		if !ok {
			name = k
		}
		out = append(out, &stream{name: name, sources: list})
	}

	slices.SortFunc(out, func(a, b *stream) int {
		return cmp.Or(compareNatural(a.name, b.name), cmp.Compare(a.sources[0].name, b.sources[0].name),
			cmp.Compare(a.sources[0].label, b.sources[0].label))
	})

	n := 0
	for _, st := range out {
		for _, s := range st.sources {
			s.order = n
			n++
		}
	}
	return out
}

// compareNatural orders names so that node2 comes before node10.
func compareNatural(a, b string) int {
	for i, j := 0, 0; i < len(a) && j < len(b); {
		if ascii.IsDigit(a[i]) && ascii.IsDigit(b[j]) {
			m, n := i, j
			for m < len(a) && ascii.IsDigit(a[m]) {
				m++
			}
			for n < len(b) && ascii.IsDigit(b[n]) {
				n++
			}
			x, y := strings.TrimLeft(a[i:m], "0"), strings.TrimLeft(b[j:n], "0")
			if c := cmp.Or(cmp.Compare(len(x), len(y)), cmp.Compare(x, y)); c != 0 {
				return c
			}
			i, j = m, n
			continue
		}

		if a[i] != b[j] {
			return cmp.Compare(a[i], b[j])
		}
		i, j = i+1, j+1
	}
	return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b))
}
