package watch

import (
	"context"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/command/pace"
	"github.com/raftdiag/raftdiag/model"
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

// recordPreview reports whether a preview confirms the last diagnosis, and so makes an update.
func (w *watcher) recordPreview(l *diagnosis, now time.Time) (isConfirmed bool) {
	isConfirmed = w.schedule.NotePreview(l.Report, l.Cost, now)
	if isConfirmed {
		w.preview = l.Report
	}
	return isConfirmed
}

// withProgress returns g with the indexes that its nodes have in a preview, which may be nil. It returns nil unless the preview has
// all of them, since a lag between indexes of different times would be false.
func withProgress(g *model.Group, preview *model.Report) *model.Group {
	if preview == nil {
		return nil
	}
	i := slices.IndexFunc(preview.Groups, func(o model.Group) bool { return o.Group == g.Group })
	if i < 0 {
		return nil
	}

	newest := map[string]model.NodeState{}
	for _, n := range preview.Groups[i].Nodes {
		newest[n.Node] = n
	}

	renewed := *g
	renewed.Nodes = slices.Clone(g.Nodes)
	for k := range renewed.Nodes {
		n := &renewed.Nodes[k]
		now := newest[n.Node]
		hasApplied := n.Applied != nil && *n.Applied > 0 // an index of 0 is that of its start, which a preview lacks
		lacksApplied := hasApplied && now.Applied == nil
		lacksCommit := n.Commit != nil && now.Commit == nil
		if lacksCommit || lacksApplied {
			return nil
		}
		n.Commit, n.Applied = now.Commit, now.Applied
	}
	return &renewed
}
