package workload

import (
	"io"
	"log/slog"
	"time"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
	"github.com/raftdiag/raftdiag/model"
)

// A node writes one log.
type node struct {
	gen     *generator
	id      model.NodeID
	voice   *voice
	loop    simlog.ReadyLoop
	printer simlog.Printer
	object  []byte      // the JSON form of the last event
	fields  []slog.Attr // of the last line
	clock   int64       // of the last line

	out          io.Writer
	buf          []byte
	bytes, lines int64 // bytes without those in buf
	err          error
}

// skews are the clock offsets of a cell's nodes in nanoseconds, and drifts their clock drifts in ppm.
var (
	skews  = [Nodes]int64{0, 800e3, -1300e3}
	drifts = [Nodes]int64{0, 12, -7}
)

// tick returns the time of the node's next line, which strictly increases.
func (n *node) tick() time.Time {
	now, i := n.gen.now, (n.id-1)%Nodes
	now += skews[i] + (now-start)/1e6*drifts[i]
	n.clock = max(now, n.clock+2e3+int64(n.gen.rand.Uint32()&1023))
	return time.Unix(0, n.clock).UTC()
}

func (n *node) printJSON(level slog.Level, text string, fields ...slog.Attr) {
	n.buf = slogJSON.Append(n.buf, &simlog.Record{Time: n.tick(), Level: level, Text: text, Fields: fields})
	n.endLine()
}

func (n *node) printText(level slog.Level, logger, text string) {
	n.buf = n.voice.text.Append(n.buf, &simlog.Record{Time: n.tick(), Level: level, Logger: logger, Text: text})
	n.endLine()
}

// state logs a documented statement in the group of an event.
func (n *node) state(e *model.Event, s *stage.Stage, f simlog.Fields) {
	n.buf = n.printer.Append(n.buf, simlog.NodeID(e.Node), &simlog.Statement{Time: n.tick(), Group: e.Group, Stage: s, Fields: f})
	n.endLine()
}

func (n *node) endLine() {
	n.buf = append(n.buf, '\n')
	n.lines++
	if len(n.buf) >= 1<<16 {
		n.flush()
	}
}

func (n *node) flush() {
	if n.err == nil {
		_, n.err = n.out.Write(n.buf)
	}
	n.bytes += int64(len(n.buf))
	n.buf = n.buf[:0]
}
