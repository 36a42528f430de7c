package steps

import (
	"cmp"
	"fmt"
	"sync"

	"github.com/klauspost/compress/zstd"
)

// lines holds the compressed log lines that were stored with the events.
type lines struct {
	mu       sync.Mutex
	blocks   map[string][]lineBlock // by source
	unpack   *zstd.Decoder
	open     map[int64]string // lines of the block that was read last
	newest   *byte            // that block
	firstErr error
}

type lineBlock struct {
	first, last int64
	packed      []byte
}

// add indexes a section of lines.
func (l *lines) add(b []byte) error {
	d := &decoder{b: b}
	source := d.string()
	first, last := d.number(), d.number()
	if d.bad || len(d.b) == 0 {
		return errDamaged
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.blocks[source] = append(l.blocks[source], lineBlock{int64(first), int64(last), d.b})
	return nil
}

// text returns a line; false if it was not kept.
func (l *lines) text(source string, line int64) (string, bool) {
	l.mu.Lock()
	defer l.mu.Unlock()

	for _, b := range l.blocks[source] {
		if line < b.first || line > b.last {
			continue
		}
		if l.newest != &b.packed[0] {
			if err := l.read(b); err != nil {
				l.firstErr = cmp.Or(l.firstErr, fmt.Errorf("read the stored lines of %s: %w", source, err))
				return "", false
			}
		}
		if t, ok := l.open[line]; ok {
			return t, true
		}
	}
	return "", false
}

func (l *lines) read(b lineBlock) error {
	if l.unpack == nil {
		var err error
		if l.unpack, err = zstd.NewReader(nil, zstd.WithDecoderConcurrency(1), zstd.WithDecoderMaxMemory(1<<28)); err != nil {
			return err
		}
	}

	text, err := l.unpack.DecodeAll(b.packed, nil)
	if err != nil {
		return err
	}

	l.open, l.newest = map[int64]string{}, &b.packed[0]
	d := &decoder{b: text}
	for line := b.first; len(d.b) > 0; {
		line += int64(d.number())
		l.open[line] = d.string()
	}

	if d.bad {
		return errDamaged
	}
	return nil
}

// err is the first error of reading kept lines.
func (l *lines) err() error {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.firstErr
}
