package diagnose

import (
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestProminentLineIsNoLastError(t *testing.T) {
	for _, c := range []struct {
		text string
		line int64
		want bool
	}{
		{"CRITICAL now following node 2", 5, true},
		{"CRITICAL now following node 2", 100, false},
		{"CRITICAL cannot write the log", 5, false},
	} {
		e := &model.LastError{Line: model.Quote{Text: c.text, Line: c.line}}
		if got := isOnlyProminent(&model.Input{Lines: 100}, e); got != c.want {
			t.Errorf("%q at line %d of 100: got %t", c.text, c.line, got)
		}
	}
}
