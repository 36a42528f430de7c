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

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/intake"
	"github.com/raftdiag/raftdiag/internal/process/abort"
	"github.com/raftdiag/raftdiag/parser/internal/intern"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// Options configure Read.
type Options struct {
	// Stdin is read when an input is "-".
	Stdin io.Reader
	// Open is called once for each source, before its events; sources of
	// higher order come later. The function that it returns is called in the
	// order of the lines, by one goroutine at a time, and must not keep the
	// event.
	Open func(source string, order int) func(*raftdiag.Event)
	// Continue, if set, is called instead of Open for a source that is the next
	// piece of the same log, as after a rotation.
	Continue func(source string, order int) func(*raftdiag.Event)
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
	// Intercept, if set, is offered the inputs before they are parsed, with the logs of an archive in its place. If it returns
	// true, nothing is parsed, and they can be opened until the result is closed. A compressed file is offered as it is stored.
	// It is not called if an input is unreadable, labelled, converted from an export, or a pipe of plain text.
	Intercept func([]Held) bool

	block     int  // bytes that are read at a time; for tests
	window    int  // lines that are seen before the first event; for tests
	parsesAll bool // no line is skipped by the filter; for tests
}

// A Result holds everything that Read learned apart from the events.
type Result struct {
	Inputs []raftdiag.Input
	// PassedOver are the files that were skipped because they are not logs of Raft servers. Files inside archives are not
	// listed.
	PassedOver []raftdiag.Input
	// Notes are warnings with hints, for example about unattributed lines or logs that do not overlap in time.
	Notes []string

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
		jobs = append(jobs, &streamJob{r: r, done: map[int]*block{},
			feed: blockReader{ctx: ctx, st: st, o: &o, total: total, size: o.block, res: res}})
	}

	for _, s := range all {
		if _, ok := res.sources[s.name]; !ok {
			res.sources[s.name] = s
		}
	}

	p := &workerPool{jobs: jobs, limit: 2*o.Workers + 2, formats: o.Formats, parsesAll: o.parsesAll,
		names: intern.Shared{Names: map[string]string{}}}
	p.cond.L = &p.mu
	var wg sync.WaitGroup
	for range o.Workers {
		wg.Add(1)
		go func() {
			defer abort.ExitOnPanic()
			defer wg.Done()
			p.work()
		}()
	}

	wg.Wait()
	if p.panicValue != nil {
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

	// Guarded by workerPool.mu.
	feeding, resolving bool
	fed                bool // all blocks have been read
	over               bool
	inFlight           int // blocks read but not yet resolved
	done               map[int]*block
	next               int // the block to resolve

	// Owned by the worker that is resolving.
	pending []*block  // within the window
	lines   int64     // lines in pending
	open    bool      // the first pass is done
	one     [1]*block // backing array for the result of resolve
}

// needsFinish reports whether no block is outstanding and finish has not run yet.
func (f *streamJob) needsFinish() bool { return f.inFlight == 0 && !f.over }

// A workerPool holds the workers and what they share.
type workerPool struct {
	mu    sync.Mutex
	cond  sync.Cond
	jobs  []*streamJob
	limit int

	formats    *Described
	parsesAll  bool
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

// work reads and parses blocks until all jobs are finished.
func (p *workerPool) work() {
	reader := p.formats.reader()
	reader.Names.Shared = &p.names
	if !p.parsesAll {
		reader.filter = newFilter()
	}

	for {
		f, b := p.take()
		if f == nil {
			return
		}

		ok := false
		p.runRecovering(func() { ok = f.feed.read(b) })
		p.mu.Lock()
		f.feeding = false
		if !ok || b.end {
			f.fed = true
		}

		if !ok {
			f.inFlight--
			p.free = append(p.free, b)
			if f.needsFinish() && len(f.done) == 0 && !f.resolving {
				f.resolving = true
				p.mu.Unlock()
				p.runRecovering(f.finish)
				p.mu.Lock()
				f.resolving, f.over = false, true
			}
			p.cond.Broadcast()
			p.mu.Unlock()
			continue
		}

		p.cond.Broadcast()
		p.mu.Unlock()
		p.runRecovering(func() { b.parse(reader) })
		p.deliver(f, b)
	}
}

// take claims a job to read from. It prefers the first, so that few files are open at a time.
func (p *workerPool) take() (*streamJob, *block) {
	p.mu.Lock()
	defer p.mu.Unlock()

	for p.panicValue == nil {
		for len(p.jobs) > 0 && p.jobs[0].over {
			p.jobs = p.jobs[1:] // there may be thousands
		}

		over := true
		for _, f := range p.jobs {
			over = over && f.over
			if f.fed || f.feeding || f.inFlight >= p.limit {
				continue
			}
			f.feeding = true
			f.inFlight++
			var b *block
			if n := len(p.free); n > 0 {
				b, p.free = p.free[n-1], p.free[:n-1]
			} else {
				b = &block{}
			}
			return f, b
		}

		if over {
			return nil, nil
		}
		p.cond.Wait()
	}
	return nil, nil
}

// deliver resolves the block once all blocks before it are resolved.
func (p *workerPool) deliver(f *streamJob, b *block) {
	p.mu.Lock()
	defer p.mu.Unlock()

	f.done[b.seq] = b
	if f.resolving {
		return
	}

	f.resolving = true
	for {
		next := f.done[f.next]
		if next == nil || p.panicValue != nil {
			break
		}

		delete(f.done, f.next)
		f.next++
		p.mu.Unlock()
		var free []*block
		p.runRecovering(func() { free = f.resolve(next) })
		p.mu.Lock()
		f.inFlight--

		for _, b := range free {
			if len(p.free) < p.limit { // a window releases many blocks at once
				p.free = append(p.free, b)
			}
		}
		p.cond.Broadcast()
	}

	if f.fed && f.needsFinish() && p.panicValue == nil {
		p.mu.Unlock()
		p.runRecovering(f.finish)
		p.mu.Lock()
		f.over = true
		p.cond.Broadcast()
	}
	f.resolving = false
}

// resolve processes the next block in order and returns the blocks that can be reused.
func (f *streamJob) resolve(b *block) []*block {
	if b.firstLine > 0 && b.src.firstLine == 0 {
		b.src.firstLine = b.src.lines + b.firstLine
	}

	b.src.marks = append(b.src.marks, mark{b.src.lines, b.offset})
	for _, o := range b.outputs {
		if len(b.src.outputs) < maxOutputs {
			b.src.outputs = append(b.src.outputs, lineRange{b.src.lines + o.from, b.src.lines + o.to})
		}
	}

	b.src.addDiagnostics(b.diagnostics)
	for _, t := range b.errorTallies {
		t.last += b.src.lines
		b.src.errorTallies = addTally(b.src.errorTallies, t)
	}

	for _, t := range b.tests {
		b.src.tests = append(b.src.tests, TestLine{b.src.lines + t.Line, t.Text})
	}

	b.src.versions.AddAll(b.versions)
	b.src.lines += b.lines
	b.src.capped += b.capped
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
	f.r.records.take(f.windowItems)
	f.r.freeform.isStructured = f.r.records.isStructured
	f.r.freeform.countsFromZero = f.r.records.ids.countsFromZero

	f.r.firstPass = true
	lines := int64(0)
	for _, b := range f.pending {
		f.r.addBlock(b, lines)
		lines += b.lines
	}

	f.r.releaseItems(true)
	f.r.firstPass = false
	f.r.freeform.end(min(lines, f.r.window))
	if !f.r.freeform.isRaftLog() {
		for _, s := range f.r.st.sources {
			s.skipsFreeform.Store(true)
			s.hasRuleLines.Store(f.r.freeform.exact > 0)
		}
	}

	for _, s := range f.r.st.sources {
		s.recordMode.Store(uint32(f.r.recordMode()))
	}

	f.r.reset()
	for _, b := range f.pending {
		f.r.addBlock(b, 0)
	}

	done := f.pending
	f.pending = nil
	return done
}

// windowItems yields the items of the lines in the window.
func (f *streamJob) windowItems(yield func(*item.Item) bool) {
	lines := int64(0)
	for _, b := range f.pending {
		for i := range b.items {
			if lines+b.items[i].Line >= f.r.window || !yield(&b.items[i]) {
				return
			}
		}
		lines += b.lines
	}
}

func (f *streamJob) finish() {
	if !f.open {
		f.closeWindow()
	}
	f.r.finish()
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
func formatTimeRange(first, last raftdiag.Stamp) string {
	const layout = "2006-01-02 15:04:05"
	a, b := first.Time(), last.Time()
	if a.Truncate(24 * time.Hour).Equal(b.Truncate(24 * time.Hour)) {
		return fmt.Sprintf("%s to %s", a.Format(layout), b.Format("15:04:05"))
	}
	return fmt.Sprintf("%s to %s", a.Format(layout), b.Format(layout))
}
