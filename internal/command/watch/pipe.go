package watch

import (
	"context"
	"errors"
	"io"
	"os"
	"time"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/base/process/pipes"
	"github.com/raftdiag/raftdiag/internal/command/pace"
)

// A pipeChunk is the result of one read from a pipe.
type pipeChunk struct {
	part *logFile
	data []byte
	err  error // io.EOF at its end
}

// readPipe reads a pipe until it ends. A blocked read is abandoned when ctx ends.
func (f *fileSet) readPipe(ctx context.Context, p *logFile) {
	in, name := f.stdin, p.name
	send := func(data []byte, err error) bool {
		select {
		case f.arrivals <- pipeChunk{p, data, err}:
			return true
		case <-ctx.Done():
			return false
		}
	}

	go func() {
		defer abort.ExitOnPanic()

		if name != "-" {
			file, err := os.Open(name) // it waits for a writer
			if err != nil {
				send(nil, err)
				return
			}
			defer file.Close()
			in = file
		}

		if in == nil {
			send(nil, errors.New("no standard input"))
			return
		}
		pipes.Batches(in, capacityOf(in))(send)
	}()
}

// addChunk buffers a chunk from a pipe and reports whether anything changed.
func (f *fileSet) addChunk(a pipeChunk) bool {
	a.part.add(a.data)
	f.arrived += int64(len(a.data))
	f.trimToLimit()
	if a.err != nil {
		a.part.ended = true
		if !errors.Is(a.err, io.EOF) {
			a.part.err = a.err
		}
	}
	return len(a.data) > 0
}

// hasReadBacklog reports whether the pipes have slowed down, or bring current lines. piped bytes have come since the last tick.
func (w *watcher) hasReadBacklog(ctx context.Context, piped int, now time.Time) bool {
	if piped < backlogRate {
		return w.files.size() > 0
	}
	if now.Sub(w.sampled) < pace.SampleEvery {
		return false
	}
	w.sampled = now

	sample := w.files.snapshotOf(func(p *logFile) *logBuffer {
		if !p.pipe || p.ended {
			return nil
		}
		return p.tail(pace.SampleSize)
	})
	if len(sample) == 0 {
		return true // all have just ended
	}

	r, _ := diagnose.Read(ctx, nil, w.optionsFor(sample)) // the diagnosis reports any error that lasts
	return pace.IsCurrent(r, now)
}

// allPipesEnded reports whether no more input can arrive: all inputs are pipes at EOF.
func (f *fileSet) allPipesEnded() bool {
	for _, p := range f.parts {
		if !p.pipe || !p.ended {
			return false
		}
	}
	return len(f.parts) > 0 && len(f.errors) == 0
}
