package instrument

import (
	"errors"
	"go/types"
	"slices"

	"github.com/raftdiag/raftdiag/internal/trace/instrument/probe"
)

// lastChunkSlot is the slot of an untagged snapshot's header that is 1 in the last chunk, as the field done of the paper is.
const lastChunkSlot = probe.HeaderVariant

func (w *rewriter) storeLastChunk(snapshot types.Type) {
	w.store(lastChunkSlot, w.fieldsOf(snapshot).take("done", isBool, `^(is)?(done|last|final)(chunk)?$`))
}

// dropEarlyChunks keeps only the last chunk of each snapshot, because the reply to any other does not mean that the follower
// has the snapshot. A program that never marks a last chunk sends its snapshots whole.
func (r *run) dropEarlyChunks() error {
	isChunk := func(e *record, isLast int64) bool {
		isRequest := e.what == probe.Called || e.what == probe.Entered
		return isRequest && e.values[probe.HeaderType] == probe.TypeSnapshot && e.values[lastChunkSlot] == isLast
	}
	if !r.program.isUntagged || !slices.ContainsFunc(r.records, func(e *record) bool { return isChunk(e, 1) }) {
		return nil
	}

	var kept []*record
	serving := map[goroutineKey]*record{} // the handlers of early chunks
	for _, e := range r.records {
		goroutine := e.goroutineKey()
		switch {
		case isChunk(e, 0):
			if e.what == probe.Entered {
				serving[goroutine] = e
			}
			continue
		case serving[goroutine] == nil:
		case e.what == probe.Assigned:
			return errors.New("a chunk of a snapshot other than the last changes the state at " + r.where(e))
		case e.what == probe.Answered:
			delete(serving, goroutine)
			continue
		}

		e.position = len(kept)
		kept = append(kept, e)
	}

	r.records = kept
	return nil
}
