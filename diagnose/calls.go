package diagnose

import (
	"errors"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
)

type opener = func(source string, order int) func(*raftdiag.Event)

// divertCalls holds back the calls into a library, whose groups are known only when all sources are read. It first
// passes each to tap, which may be nil.
func divertCalls(calls *calltrace.Trace, open opener, tap func(*raftdiag.Event)) opener {
	return func(source string, order int) func(*raftdiag.Event) {
		next := calls.Tap(open(source, order))
		if tap == nil {
			return next
		}

		return func(e *raftdiag.Event) {
			if e.Kind == raftdiag.Called {
				tap(e)
			}
			next(e)
		}
	}
}

// Close releases the inputs and removes temporary files.
func (l Logs) Close() error { return errors.Join(l.Result.Close(), l.Calls.Close()) }
