// Package pipes reads the output of a running program.
package pipes

import (
	"bytes"
	"io"
	"iter"
)

const chunkSize = 64 << 10

// Chunks yields the result of each read from a pipe, up to the first error, which is io.EOF at its end. The caller may keep the bytes.
// A live program writes one line at a time, so a chunk takes only the memory that it needs.
func Chunks(in io.Reader) iter.Seq2[[]byte, error] {
	return func(yield func([]byte, error) bool) {
		buf := make([]byte, chunkSize)
		for {
			n, err := in.Read(buf)
			if !yield(bytes.Clone(buf[:n]), err) || err != nil {
				return
			}
		}
	}
}
