package stress

import (
	"bytes"
	"os"
	"sync"

	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/parser/intake"
)

// MaxLogMiB limits the log of each node. A run that reaches it ends, since a log that is cut would look like a node that hangs.
const MaxLogMiB = 256

// A nodeLog stores what all processes of a node print. Its file has only whole lines, so it can be read at any time.
type nodeLog struct {
	file  *os.File
	limit int64

	mu      sync.Mutex
	partial []byte
	extent  extent
	err     error

	isDiverted bool
	rest       []byte // what was printed since then
}

// mostDiverted is enough for the stacks of about 20,000 goroutines.
const mostDiverted = 32 << 20

// An extent is the size of a log.
type extent struct{ bytes, lines int64 }

// Write never fails, so that the node does not block before the run has noticed the error.
func (l *nodeLog) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()

	if l.isDiverted {
		l.rest = append(l.rest, p[:min(len(p), mostDiverted-len(l.rest))]...)
		return len(p), nil
	}

	l.partial = append(l.partial, p...)
	end := bytes.LastIndexByte(l.partial, '\n') + 1
	l.store(l.partial[:end])
	l.partial = append(l.partial[:0], l.partial[end:]...)

	if len(l.partial) > intake.MaxLine {
		l.store(append(l.partial, '\n'))
		l.partial = nil
	}
	return len(p), nil
}

func (l *nodeLog) store(lines []byte) {
	switch {
	case l.err != nil:
	case l.extent.bytes+int64(len(lines)) > l.limit:
		l.err = exit.Usagef("%s has reached the limit of %d MiB (hint: look for a line that repeats, or run fewer steps)",
			l.file.Name(), l.limit>>20)
	default:
		_, err := l.file.Write(lines)
		l.err = explainStorage(err)
		l.extent.bytes += int64(len(lines))
		l.extent.lines += int64(bytes.Count(lines, []byte{'\n'}))
	}
}

// endProcess ends the last line of a process. A kill may have cut that in the middle of a number, so it is dropped then.
func (l *nodeLog) endProcess(wasKilled bool) {
	l.mu.Lock()
	defer l.mu.Unlock()

	if !wasKilled && len(l.partial) > 0 {
		l.store(append(l.partial, '\n'))
	}
	l.partial = nil
}

// divert ends the file. What the node prints from now on is kept for diverted.
func (l *nodeLog) divert() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.isDiverted = true
}

func (l *nodeLog) diverted() []byte {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.rest
}

func (l *nodeLog) size() extent {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.extent
}

func (l *nodeLog) check() error {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.err
}
