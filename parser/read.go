package parser

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"runtime/debug"
	"slices"
	"sync"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/intake"
	"github.com/raftdiag/raftdiag/parser/internal/intern"
	"github.com/raftdiag/raftdiag/parser/internal/meaning"
)

// Options configure Read.
type Options struct {
	// Stdin is read when an input is "-".
	Stdin io.Reader
	// Open is called once for each source, before its events; sources of
	// higher order come later. The function that it returns is called in the
	// order of the lines, by one goroutine at a time, and must not keep the
	// event. A crash may come late, but precedes the next event of its node.
	Open func(source string, order int) func(*model.Event)
	// Continue, if set, is called instead of Open for a source that is the next
	// piece of the same log, as after a rotation.
	Continue func(source string, order int) func(*model.Event)
	// Workers is the number of parsing goroutines; 0 means one per processor.
	Workers int
	// Formats are the user's formats, which take precedence over the built-in ones. It may be nil.
	Formats *Described
	// Held are logs to read in addition to the inputs.
	Held []Held
	// Rename, if set, returns the name that a file has in the result.
	Rename func(name string) string
	// Converted, if set, is called before Open if the lines of a source are not those
	// of a file: it is a pipe, an export, in an archive or in another encoding.
	Converted func()
	// Progress, if set, is called with the bytes read so far and the total, which is 0 if unknown.
	Progress func(done, total int64)
	// Skip, if set, is offered the files that were found, with the logs of an archive in its place, and returns the names of those
	// not to read. They have only Name and Open, which gives a compressed file as it is stored. An error ends Read.
	Skip func([]Held) (names []string, err error)
	// Intercept, if set, is offered the inputs before they are parsed, with the logs of an archive in its place. If it returns
	// true, nothing is parsed, and they can be opened until the result is closed. A compressed file is offered as it is stored.
	// It is not called if an input is unreadable, labelled, converted from an export, or a pipe of plain text.
	Intercept func([]Held) bool

	block     int  // bytes that are read at a time; for tests
	window    int  // lines that are seen before the first event; for tests
	parsesAll bool // no line is skipped by the filter; for tests
	listsAll  bool // the statements of any log are counted
}

// A Result holds everything that Read learned apart from the events.
type Result struct {
	Inputs []model.Input
	// PassedOver are the files that were skipped because they are not logs of Raft servers. Of those inside archives, only
	// raftdiag's own outputs are listed.
	PassedOver []model.Input
	// Notes are warnings with hints, for example about unattributed lines or logs that do not overlap in time.
	Notes []string
	// RoutineNotes are those of Notes that only say how an input was read, with no line of a log lost.
	RoutineNotes []string
	// UnreadNotes are those of Notes that count the unrecognised lines of an input.
	UnreadNotes []string

	disjoint []disjointNote
	all      []*source // in the order of the inputs
	sources  map[string]*source
	streams  map[*source]*resolver
	spools   []*spool
	segments []*os.File
	desk     *intake.Desk
	copies   *intake.Desk // of compressed files that are quoted often
	archives []*archive
	texts    sync.Mutex
	lost     []error // errors from rereading the lines of restored sources
	cursors  map[string]*cursor
	formats  *Described
	zeros    map[string]bool // name stems that are numbered from 0

	masker     *Masker // see [Result.Masker]
	maskerOnce sync.Once

	ownOutputs []string // the names of the files that raftdiag has written, which are no sources
	damaged    []string // see AddDamaged

	hasServer   bool // some log proves to be that of a Raft server
	hasExactLog bool // exact rules read the Raft lines of some source
}

// defaultBlock keeps a block and its items in a processor's cache.
const defaultBlock = 1 << 16

// Read reads the inputs and passes every event to the function that o.Open returned for its source. A problem with one input
// is recorded in its Error and does not affect the others. If ctx is cancelled, Read returns the partial result without an
// error.
func Read(ctx context.Context, inputs []string, o Options) (*Result, error) {
	if len(inputs)+len(o.Held) == 0 {
		return nil, errors.New("read: no input (hint: pass files, directories, LABEL=FILE, or - for standard input)")
	}
	if o.Workers <= 0 {
		o.Workers = runtime.GOMAXPROCS(0)
	}
	if o.block <= 0 {
		o.block = defaultBlock
	}
	if o.window <= 0 {
		o.window = defaultWindow
	}

	res := &Result{sources: map[string]*source{}, streams: map[*source]*resolver{}, cursors: map[string]*cursor{}}
	all := res.openArchives(ctx, applyRename(o.Rename, res.openSegments(expand(inputs, o.Held...))), &o)
	all, err := res.skip(res.dropOwnOutputs(all), o.Skip)
	if err != nil {
		return nil, errors.Join(err, res.Close())
	}
	if o.Intercept != nil {
		if files := res.hold(all); files != nil && o.Intercept(files) {
			return res, nil
		}
	}

	joinPieces(all, o.Formats)
	res.formats, res.all = o.Formats, slices.Clone(all)
	if o.Converted != nil && slices.ContainsFunc(all, (*source).isConverted) {
		o.Converted()
	}

	total := &progress{report: o.Progress}
	for _, s := range all {
		s.described = o.Formats
		if s.err != nil {
			continue
		}
		if s.pipe {
			total.unknown = true
		} else if s.info != nil {
			total.size += s.info.Size()
		}
	}

	var jobs []*streamJob
	for _, st := range streams(all) {
		r := newResolver(st, int64(o.window))
		for i, s := range st.sources {
			switch {
			case i > 0 && o.Continue != nil:
				s.emit = o.Continue(s.name, s.order)
			case o.Open != nil:
				s.emit = o.Open(s.name, s.order)
			}
			res.streams[s] = r
		}
		jobs = append(jobs, &streamJob{r: r, done: map[int]*block{}, sampling: sampling{isSampling: true}, mayBeSampling: true,
			feed: blockReader{ctx: ctx, st: st, o: &o, total: total, size: o.block, res: res}})
	}

	for _, s := range all {
		if _, ok := res.sources[s.name]; !ok {
			res.sources[s.name] = s
		}
	}

	p := &workerPool{limit: 2*o.Workers + 2, names: intern.Shared{Names: map[string]string{}}, reading: o.Formats.byWords(),
		formats: o.Formats}
	p.cond.L = &p.mu
	if p.run(jobs, &o); p.panicValue != nil {
		_ = res.Close()
		panic(p.panicValue)
	}

	total.flush()
	res.summarize(all, ctx.Err() != nil)
	for _, sp := range res.spools {
		if n := sp.note(); n != "" {
			res.Notes = append(res.Notes, n)
		}
	}
	return res, nil
}

// A streamJob is a stream being read: blocks are fed in order, parsed in any order,
// and resolved in order.
type streamJob struct {
	r    *resolver
	feed blockReader
	sampling

	// Guarded by workerPool.mu.
	feeding, resolving bool
	fed                bool // all blocks have been read
	over               bool
	waits              bool // for a reading
	mayBeSampling      bool // a recent value of isSampling
	taken              int  // blocks
	inFlight           int  // blocks read but not yet resolved
	done               map[int]*block
	next               int // the block to resolve

	// Owned by the worker that is resolving.
	crashes crashReader
	pending []*block  // within the window
	lines   int64     // lines in pending
	open    bool      // the first pass is done
	one     [1]*block // backing array for the result of resolve
}

// needsFinish reports whether no block is outstanding and finish has not run yet.
func (f *streamJob) needsFinish() bool {
	return f.fed && f.inFlight == 0 && len(f.again) == 0 && !f.over && !f.waits
}

// A workerPool holds the workers and what they share.
type workerPool struct {
	mu    sync.Mutex
	cond  sync.Cond
	jobs  []*streamJob
	limit int

	formats    *Described
	reading    *meaning.Reading // the latest
	names      intern.Shared
	free       []*block // for reuse
	panicValue any      // the first panic of a worker
}

// runRecovering calls do, and must be called without the lock. A panic stops all workers; Read then panics with the same
// message, so that its caller can recover.
func (p *workerPool) runRecovering(do func()) {
	defer func() {
		if r := recover(); r != nil {
			p.mu.Lock()
			if p.panicValue == nil {
				p.panicValue = fmt.Sprintf("%v\n%s", r, debug.Stack())
			}
			p.cond.Broadcast()
			p.mu.Unlock()
		}
	}()
	do()
}

// run reads the streams, a batch at a time. See read_sample.go.
func (p *workerPool) run(jobs []*streamJob, o *Options) {
	readers := make([]*reader, o.Workers)
	for batch := range slices.Chunk(jobs, batchStreams) {
		for _, f := range batch {
			f.reading, f.r.reading = p.reading, p.reading
		}

		p.jobs = batch
		for isWaiting := true; isWaiting && p.panicValue == nil; {
			var wg sync.WaitGroup
			for i := range readers {
				wg.Go(func() {
					defer abort.ExitOnPanic()
					if readers[i] == nil {
						readers[i] = p.newReader(o)
					}
					p.work(readers[i])
				})
			}
			wg.Wait()
			p.runRecovering(func() { isWaiting = p.decide(batch) })
		}

		for _, f := range batch {
			f.sample = nil
		}
	}
}

func (p *workerPool) newReader(o *Options) *reader {
	r := o.Formats.reader()
	r.Names.Shared = &p.names
	if !o.parsesAll {
		r.filter = newFilter()
	}
	return r
}

// work reads and parses blocks until all jobs are finished or wait.
func (p *workerPool) work(r *reader) {
	for {
		f, b, seq := p.take()
		if f == nil {
			return
		}

		ok := b.src != nil // it is parsed again
		if !ok {
			p.runRecovering(func() { ok = f.feed.read(b) })
		}

		p.mu.Lock()
		f.feeding, f.fed = false, f.fed || !ok || b.end
		b.reading, b.isSampling = f.r.reading, f.mayBeSampling
		if !ok {
			f.inFlight--
			f.taken--
		}
		p.cond.Broadcast()
		p.mu.Unlock()

		if ok {
			p.runRecovering(func() { b.parse(r) })
		} else {
			b = nil
		}
		p.deliver(r, f, b, seq)
	}
}

// take claims a job to read from. It prefers the first, so that few files are open at a time.
func (p *workerPool) take() (f *streamJob, b *block, seq int) {
	p.mu.Lock()
	defer p.mu.Unlock()

	for p.panicValue == nil {
		isDone := true
		for _, f := range p.jobs {
			isDone = isDone && (f.over || f.waits && f.inFlight == 0)
			if f.fed && len(f.again) == 0 || f.feeding || f.waits || f.inFlight >= p.limit {
				continue
			}

			b := &block{}
			if n := len(p.free); len(f.again) > 0 {
				b, f.again = f.again[0], f.again[1:]
			} else if n > 0 {
				b, p.free = p.free[n-1], p.free[:n-1]
				b.src = nil
			}

			f.feeding = true
			f.inFlight++
			f.taken++
			return f, b, f.taken - 1
		}

		if isDone {
			break
		}
		p.cond.Wait()
	}
	return nil, nil, 0
}

// deliver resolves the block once all blocks before it are resolved. b is nil at the end of the stream.
func (p *workerPool) deliver(r *reader, f *streamJob, b *block, seq int) {
	p.mu.Lock()
	defer p.mu.Unlock()

	if b != nil {
		f.done[seq] = b
	}
	if f.resolving {
		return
	}

	f.resolving = true
	for p.panicValue == nil && (f.done[f.next] != nil || f.needsFinish()) {
		next := f.done[f.next]
		delete(f.done, f.next)
		p.mu.Unlock()

		var free []*block
		var waits bool
		if next != nil {
			p.runRecovering(func() { free, waits = f.admit(r, next) })
		} else {
			p.runRecovering(func() { waits = f.finish(r) })
		}

		p.mu.Lock()
		f.waits, f.mayBeSampling, f.over = waits, f.isSampling, next == nil && !waits
		if next != nil {
			f.next++
			f.inFlight--
		}

		// A window releases many blocks at once.
		p.free = append(p.free, free[:min(len(free), max(p.limit-len(p.free), 0))]...)
		p.cond.Broadcast()
	}
	f.resolving = false
}

// resolve processes the next block in order and returns the blocks that can be reused.
func (f *streamJob) resolve(p *reader, b *block) []*block {
	if f.r.crashes.isRead {
		f.crashes.addCrashes(p, b)
	}
	if b.firstLine > 0 && b.src.firstLine == 0 {
		b.src.firstLine = b.src.lines + b.firstLine
	}

	b.src.marks = append(b.src.marks, mark{b.src.lines, b.offset})
	for _, o := range b.outputs {
		if len(b.src.outputs) < maxOutputs {
			b.src.outputs = append(b.src.outputs, lineRange{b.src.lines + o.from, b.src.lines + o.to})
		}
	}

	b.src.routine.addAll(b.routine, b.src.lines)
	b.src.addDiagnostics(b.diagnostics)
	b.src.addErased(b.erased)
	for _, t := range b.errorTallies {
		t.last += b.src.lines
		b.src.errorTallies = addTally(b.src.errorTallies, t)
	}
	for _, t := range b.failureTallies {
		b.src.failureTallies = addFailures(b.src.failureTallies, t, b.src.lines)
	}

	for _, t := range b.tests {
		b.src.tests = append(b.src.tests, TestLine{b.src.lines + t.Line, t.Text})
	}

	if b.failedTest > 0 && b.src.failedTest == 0 {
		b.src.failedTest = b.src.originalLine(b.src.lines + b.failedTest)
	}

	b.src.ending.HasExit = b.src.ending.HasExit || b.ending.HasExit
	if b.ending.Crash > 0 {
		b.src.ending.Crash = b.src.originalLine(b.src.lines + b.ending.Crash)
	}

	b.src.versions.AddAll(b.versions)
	if lost := b.lostToCap; lost.Lines > 0 {
		b.src.lostToCap = longLines{b.src.lostToCap.Lines + lost.Lines, b.src.originalLine(b.src.lines + lost.Last)}
	}
	b.src.lines += b.lines
	b.src.capped += b.capped
	b.src.mapped.add(b.mapped)
	b.src.yearless += b.yearless
	f.r.st.addMarkers(b.src, b.markers)
	b.src.hasServerText = b.src.hasServerText || b.hasServerText
	if f.open {
		f.r.addBlock(b, 0)
		return append(f.one[:0], b)
	}

	b.data = nil // the items hold all that is needed
	f.pending = append(f.pending, b)
	f.lines += b.lines
	if f.lines < f.r.window && !b.end {
		return nil
	}
	return f.closeWindow()
}

// closeWindow runs the first pass over the window, then replays the window to emit its events.
func (f *streamJob) closeWindow() []*block {
	f.open = true
	f.r.firstPass = true
	lines := int64(0)
	for _, b := range f.pending {
		f.r.addBlock(b, lines)
		lines += b.lines
	}

	f.r.releaseItems(true)
	f.r.firstPass = false
	for _, s := range f.r.st.sources {
		s.hasRuleLines.Store(!f.r.isProse() && f.r.census.exact > 0)
	}

	f.r.reset()
	for _, b := range f.pending {
		f.r.addBlock(b, 0)
	}

	done := f.pending
	f.pending = nil
	return done
}

// finish ends the stream, and reports whether it has to wait for a reading first.
func (f *streamJob) finish(p *reader) (waits bool) {
	for f.isSampling {
		if f.endSampling(p); f.hasSample {
			return true
		}
	}

	if !f.open {
		f.closeWindow()
	}
	f.r.finish()
	return false
}

// progress counts bytes.
type progress struct {
	mu       sync.Mutex
	report   func(done, total int64)
	done     int64
	reported int64
	size     int64
	unknown  bool
}

func (p *progress) add(n int64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.done += n
	if p.report != nil && p.done-p.reported >= 1<<20 {
		p.notify()
	}
}

func (p *progress) flush() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.report != nil {
		p.notify()
	}
}

func (p *progress) notify() {
	p.reported = p.done
	total := p.size
	if p.unknown {
		total = 0
	}
	p.report(p.done, total)
}

// formatTimeRange prints a range of time for a note.
func formatTimeRange(first, last model.Stamp) string {
	const layout = "2006-01-02 15:04:05"
	a, b := first.Time(), last.Time()
	if a.Truncate(24 * time.Hour).Equal(b.Truncate(24 * time.Hour)) {
		return phrase.FormatTime(a, layout) + " to " + phrase.FormatTime(b, time.TimeOnly)
	}
	return phrase.FormatTime(a, layout) + " to " + phrase.FormatTime(b, layout)
}
