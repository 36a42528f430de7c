package instrument

import (
	"go/types"
	"slices"

	"github.com/raftdiag/raftdiag/internal/trace/instrument/probe"
)

// generateClock writes the method that returns the clock which an untagged node is given, or nil.
func (w *rewriter) generateClock() {
	w.method("Clock() interface{}")
	if f := w.fieldsOf(w.raft).take("clock", types.IsInterface, `\b(clock|clk)$`); f != nil && w.isUntagged {
		w.printf("%s", f.guarded("return x."+f.String()))
	}
	w.printf("return nil\n}")
}

// hasFakeClock reports whether the test decides when the nodes' timers fire. Real time then says nothing about a timeout, so
// the trace has a constant time, as that of a simulator does.
func (r *run) hasFakeClock() bool {
	return slices.ContainsFunc(r.records, func(e *record) bool { return e.what == probe.FakedClock })
}
