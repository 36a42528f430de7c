package pipes

import (
	"io"
	"iter"
	"time"
)

const (
	pause      = 10 * time.Millisecond // for which lines gather in a pipe
	afterBurst = time.Second           // for which they do not, or the writer would have to wait for room
)

// Batches is [Chunks] for a reader that may miss the last milliseconds before it is stopped. It saves a read for each line that a live
// program writes. capacity is how many bytes can wait in the pipe, or 0 if that is unknown.
func Batches(in io.Reader, capacity int) iter.Seq2[[]byte, error] {
	return func(yield func([]byte, error) bool) {
		var lastBurst time.Time
		for data, err := range Chunks(in) {
			if !yield(data, err) || err != nil {
				return
			}

			if len(data) >= min(capacity, chunkSize)/2 {
				lastBurst = time.Now()
			} else if time.Since(lastBurst) > afterBurst {
				time.Sleep(pause)
			}
		}
	}
}
