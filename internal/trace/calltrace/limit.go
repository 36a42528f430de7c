package calltrace

import (
	"fmt"

	"github.com/raftdiag/raftdiag/internal/phrase"
)

// MostInstances is how many starts of nodes a trace may have. Each stays in memory, with the judges' model of it.
const MostInstances = 100_000

// A LimitError refuses a trace that is too large to judge.
type LimitError struct {
	Source string // in which the limit is passed
	Limit  int
	What   string // is counted
}

func (e *LimitError) Error() string {
	return fmt.Sprintf("read %s: the trace has more than %s %s (hint: trace fewer tests or a shorter run, or pass fewer traces)",
		e.Source, phrase.Count(int64(e.Limit)), e.What)
}
