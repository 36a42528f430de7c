package watch

import (
	"context"
	"errors"
	"io"
	"os"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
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
	go func() {
		defer abort.ExitOnPanic()

		var err error
		if name != "-" {
			var file *os.File
			if file, err = os.Open(name); err == nil { // it waits for a writer
				defer file.Close()
				in = file
			}
		} else if in == nil {
			err = errors.New("no standard input")
		}

		for {
			a := pipeChunk{part: p, err: err}
			if err == nil {
				buf := make([]byte, 1<<16)
				n, readErr := in.Read(buf)
				a.data, a.err = buf[:n], readErr
			}

			select {
			case f.arrivals <- a:
			case <-ctx.Done():
				return
			}

			if a.err != nil {
				return
			}
		}
	}()
}

// addChunk buffers a chunk from a pipe and reports whether anything changed.
func (f *fileSet) addChunk(a pipeChunk) bool {
	a.part.add(a.data)
	f.trimToLimit()
	if a.err != nil {
		a.part.ended = true
		if !errors.Is(a.err, io.EOF) {
			a.part.err = a.err
		}
	}
	return len(a.data) > 0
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
