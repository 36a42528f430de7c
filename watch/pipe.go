package watch

import (
	"context"
	"errors"
	"io"
	"os"

	"github.com/raftdiag/raftdiag/internal/abort"
)

// An arrival is what came through a pipe.
type arrival struct {
	part *part
	data []byte
	err  error // io.EOF at its end
}

// listen reads a pipe until it ends. A read that blocks is left behind when ctx
// ends.
func (f *files) listen(ctx context.Context, p *part) {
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
			a := arrival{part: p, err: err}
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

// take keeps what came through a pipe and reports whether that was anything.
func (f *files) take(a arrival) bool {
	a.part.add(a.data)
	f.trim()
	if a.err != nil {
		a.part.ended = true
		if !errors.Is(a.err, io.EOF) {
			a.part.err = a.err
		}
	}
	return len(a.data) > 0
}

// ended reports whether nothing more can come: all inputs are pipes, at their end.
func (f *files) ended() bool {
	for _, p := range f.parts {
		if !p.pipe || !p.ended {
			return false
		}
	}
	return len(f.parts) > 0 && len(f.errors) == 0
}
