package watch

import (
	"github.com/raftdiag/raftdiag/internal/base/ownoutput"
	"github.com/raftdiag/raftdiag/parser"
)

// An inspection is what a file was found to be at some size. A buffer may lack the start of its file, so the parser cannot tell.
type inspection struct {
	size        int64
	isOwnOutput bool
}

// isOwnOutput reports whether a file is a saved output of raftdiag, such as that of this watch. It records the result in next.
func (f *fileSet) isOwnOutput(x parser.File, next map[string]inspection) bool {
	if x.Pipe {
		return false
	}

	// A log remains one however much is appended to it.
	size := x.Info.Size()
	last, isKnown := f.inspected[x.Name]
	hasLogGrown := !last.isOwnOutput && last.size >= ownoutput.HeadSize && size > last.size
	if !isKnown || size != last.size && !hasLogGrown {
		last.isOwnOutput = parser.IsOwnOutput(x.Name)
	}

	next[x.Name] = inspection{size, last.isOwnOutput}
	return last.isOwnOutput
}

// listOwnOutputs returns the names of the files that are skipped as such.
func (f *fileSet) listOwnOutputs() (names []string) {
	for name, found := range f.inspected {
		if found.isOwnOutput {
			names = append(names, name)
		}
	}
	return names
}
