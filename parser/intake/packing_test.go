package intake

import (
	"io"
	"strings"
	"testing"
)

// Zeros may compress far better than text before a stream is refused.
func TestGrowthLimit(t *testing.T) {
	for fill, isRefused := range map[string]bool{"a": true, "\x00": false} {
		u := &decompressReader{in: &byteCounter{n: 100}, r: strings.NewReader(strings.Repeat(fill, 1<<20)), n: growthAllowance - 1<<19}
		if _, err := io.Copy(io.Discard, u); (err != nil) != isRefused {
			t.Errorf("%q: error %v", fill, err)
		}
	}
}
