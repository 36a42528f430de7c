package watch

import (
	"context"
	"slices"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/command/pace"
	"github.com/raftdiag/raftdiag/parser"
)

// These read the newest lines for a preview, which package pace describes.

// canPreview reports whether the newest lines can be read alone. A trace needs the start of its segment, and a compressed log its own.
func (f *fileSet) canPreview() bool {
	return !slices.ContainsFunc(f.parts, func(p *logFile) bool {
		return p.isSegment || p.startsSegment() || p.whole && f.isNewest(p)
	})
}

// isNewest reports whether p has the end of its log.
func (f *fileSet) isNewest(p *logFile) bool {
	return !slices.ContainsFunc(f.parts, func(o *logFile) bool { return o.log == p.log && !o.copied && p.isOlderThan(o) })
}

// newestLines is snapshot for a preview.
func (f *fileSet) newestLines() []parser.Held {
	sizes := map[string]int64{}
	for _, p := range f.parts {
		sizes[p.log] += p.size
	}

	return f.snapshotOf(func(p *logFile) *logBuffer {
		if p.whole || !f.isNewest(p) {
			return nil
		}
		return p.tail(sizes[p.log] / pace.PreviewShare)
	})
}

// tail returns the fewest of the newest blocks that have size bytes, or else all.
func (t *logBuffer) tail(size int64) *logBuffer {
	tail := *t
	for len(tail.pieces) > 0 && tail.size-int64(tail.pieces[0].size) >= size {
		tail.size -= int64(tail.pieces[0].size)
		tail.before += tail.pieces[0].lines
		tail.pieces = tail.pieces[1:]
	}
	return &tail
}

func (w *watcher) runPreview(ctx context.Context, held []parser.Held) *diagnosis {
	l, finish := beginDiagnosis()
	defer finish()

	l.isPreview = true
	l.Report, l.Err = diagnose.Read(ctx, nil, w.optionsFor(held))
	return l
}
