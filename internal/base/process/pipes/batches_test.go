package pipes

import (
	"io"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

// Single lines are read at intervals, but not if the pipe may fill up. The clock is simulated.
func TestBatchesPauseOnlyWithRoom(t *testing.T) {
	const line = "a line\n"
	for _, c := range []struct {
		capacity int
		first    string
		want     time.Duration
	}{
		{64 << 10, line, 2 * pause},
		{64 << 10, strings.Repeat(line, 5000), 0},
		{8 << 10, strings.Repeat(line, 600), 0},
		{0, line, 0},
	} {
		synctest.Test(t, func(t *testing.T) {
			began, got := time.Now(), ""
			for data := range Batches(io.MultiReader(strings.NewReader(c.first), strings.NewReader(line)), c.capacity) {
				got += string(data)
			}
			if took := time.Since(began); took != c.want || got != c.first+line {
				t.Errorf("%d bytes in a pipe of %d: got %d in %v", len(c.first+line), c.capacity, len(got), took)
			}
		})
	}
}
