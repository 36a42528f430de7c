package workload

import (
	"bytes"
	"io"
	"testing"
)

func TestWriteIncidents(t *testing.T) {
	var got bytes.Buffer
	size, err := WriteIncidents(&got, 2, 100_000)
	if want := Incidents(2, 100_000); err != nil || size != int64(len(want)) || !bytes.Equal(got.Bytes(), want) {
		t.Errorf("got %d bytes and error %v, want the %d bytes of Incidents", size, err, len(want))
	}

	_, closed := io.Pipe()
	closed.Close()
	if _, err := WriteIncidents(closed, 2, 100_000); err == nil {
		t.Error("a failed write gives no error")
	}
}
