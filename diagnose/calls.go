package diagnose

import (
	"errors"

	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
)

type opener = func(source string, order int) func(*model.Event)

// divertCalls holds back the calls into a library, whose groups are known only when all sources are read. It first
// passes each to tap, which may be nil.
func divertCalls(calls *calltrace.Trace, open opener, tap func(*model.Event)) opener {
	return func(source string, order int) func(*model.Event) {
		next := calls.Tap(open(source, order))
		if tap == nil {
			return next
		}

		return func(e *model.Event) {
			if e.Kind == model.Called {
				tap(e)
			}
			next(e)
		}
	}
}

// Close releases the inputs and removes temporary files.
func (l Logs) Close() error { return errors.Join(l.Result.Close(), l.Calls.Close()) }
