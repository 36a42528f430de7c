package check

import (
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestErrorLinesAreReadOnce(t *testing.T) {
	reads := 0
	o := Options{ErrorLines: &ErrorLines{}, Text: func(at model.Position) string {
		reads++
		if at.Line == errorBlock || at.Line == errorBlock+1 {
			return "ERROR in " + at.Source
		}
		return "INFO routine"
	}}

	for _, source := range []string{"a.log", "b.log", "a.log"} {
		read := o.ReadErrors(source)
		for line, want := range []string{"", "ERROR in " + source, "ERROR in " + source, ""} {
			if got := read(int64(errorBlock - 1 + line)); got != want {
				t.Errorf("%s, line %d: got %q, want %q", source, errorBlock-1+line, got, want)
			}
		}
	}
	if want := 4 * errorBlock; reads != want {
		t.Errorf("got %d reads, want %d", reads, want)
	}
}
