package diagnose

import (
	"errors"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
)

type opener = func(source string, order int) func(*raftdiag.Event)

// divertCalls holds back the calls into a library, whose groups are known only when all sources are read.
func divertCalls(calls *calltrace.Trace, open opener) opener {
	return func(source string, order int) func(*raftdiag.Event) { return calls.Tap(open(source, order)) }
}

// Close releases the inputs and removes temporary files.
func (l Logs) Close() error { return errors.Join(l.Result.Close(), l.Calls.Close()) }
