package check

import (
	"sync"

	"github.com/raftdiag/raftdiag/internal/base/text/wordset"
	"github.com/raftdiag/raftdiag/model"
)

// ErrorLines remembers which lines of the inputs may report an error. Groups that share a file and stall together search the same lines.
// It is safe for concurrent use, and its zero value is empty.
type ErrorLines struct {
	blocks sync.Map // from the position of a block's first line to its map[int64]string
}

// errorBlock is how many lines are read at once: well below the window that one search covers.
const errorBlock = 64

// errorWords has a part of each usual text for an exception, and for the levels from warning up.
var errorWords = wordset.New("rror", "ERROR", "xception", "panic", "fatal", "FATAL", "CRITICAL", "ssertion", "warn", "WARN")

// ReadErrors returns a function that gives the text of a line of one source if it may report an error, and otherwise "".
func (o *Options) ReadErrors(source string) func(line int64) string {
	var block map[int64]string
	var first int64
	return func(line int64) string {
		if start := (line-1)/errorBlock*errorBlock + 1; start != first {
			first, block = start, o.readErrorBlock(model.Position{Source: source, Line: start})
		}
		return block[line]
	}
}

func (o *Options) readErrorBlock(first model.Position) map[int64]string {
	if o.ErrorLines != nil {
		if known, ok := o.ErrorLines.blocks.Load(first); ok {
			return known.(map[int64]string)
		}
	}

	search := o.Search
	if search == nil {
		search = o.searchTexts
	}

	block := search(first.Source, first.Line, first.Line+errorBlock, errorWords.IsIn)
	if o.ErrorLines != nil {
		o.ErrorLines.blocks.Store(first, block)
	}
	return block
}

// searchTexts stands in for Search.
func (o *Options) searchTexts(source string, from, to int64, has func(string) bool) map[int64]string {
	found := map[int64]string{}
	for line := from; line < to; line++ {
		if text := o.Text(model.Position{Source: source, Line: line}); has(text) {
			found[line] = text
		}
	}
	return found
}
