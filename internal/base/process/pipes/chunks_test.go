package pipes

import (
	"bytes"
	"errors"
	"io"
	"strings"
	"testing"
	"testing/iotest"
)

func TestChunksOfSmallWrites(t *testing.T) {
	const text = "one\ntwo\n"
	var kept [][]byte
	var last error
	for data, err := range Chunks(iotest.DataErrReader(iotest.OneByteReader(strings.NewReader(text)))) {
		if cap(data) > 64 {
			t.Errorf("%d bytes take %d", len(data), cap(data))
		}
		kept, last = append(kept, data), err
	}

	if got := bytes.Join(kept, nil); string(got) != text || !errors.Is(last, io.EOF) {
		t.Errorf("got %q and %v", got, last)
	}
}
