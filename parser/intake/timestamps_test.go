package intake

import (
	"testing"
	"time"
)

func TestParseTimeCell(t *testing.T) {
	want := time.Date(2025, 3, 4, 17, 6, 0, 0, time.UTC)
	for _, cell := range []string{
		"2025-03-04T17:06:00Z", "2025-03-04 19:06:00,000 +0200", "2025.03.04_17:06:00 GMT", "2025-3-4 17:06:00", "2025/3/4 17:06",
		"Mar 4, 2025 @ 17:06:00.000", "March 4, 2025 at 17:06:00", "Mar 4, 2025, 5:06:00\u202fPM", "4 Mar 2025, 17:06:00",
		"04/Mar/2025:19:06:00 +0200", "Tue, 04 Mar 2025 17:06:00 GMT", "Tue Mar  4 17:06:00 2025", "Tue Mar  4 18:06:00 CET 2025",
		"4.3.2025, 17:06:00", "3/4/2025 5:06 PM", "3/4/25 17:06:00", "1741107960", "1741107960.000", "1741107960000.0", "1741107960000000",
	} {
		if got, ok := parseTimeCell(cell); !ok || !got.Equal(want) {
			t.Errorf("%s: got %v, %v", cell, got, ok)
		}
	}

	for _, cell := range []string{"17:06:00", "Mar  4 17:06:00", "2025-03-04", "12345678", "10.0.0.1:8300", "at 2025-03-04 17:06:00"} {
		if got, ok := parseTimeCell(cell); ok {
			t.Errorf("%s: got %v", cell, got)
		}
	}
}

func TestFindTimestamp(t *testing.T) {
	for line, want := range map[string]string{
		"raft2025/03/04 17:06:00 INFO: x":        "2025-03-04 17:06:00",
		"2025.03.04 17:06:00.123456 [ 7 ] x":     "2025-03-04 17:06:00",
		"n1 | 2000-01-01T00:00:01Z x":            "2000-01-01 00:00:01",
		"Mar  4 17:06:00 n1 etcd: x":             "2000-03-04 17:06:00",
		"I0304 17:06:00.123456 1 raft.go:1] x":   "2000-03-04 17:06:00",
		`{"level":"info","ts":1741107960.5}`:     "2025-03-04 17:06:00",
		"Exported on March 4, 2025 17:06:00 UTC": "",
		"revision 1741107960 took 00:00:01":      "",
	} {
		if got, ok := findTimestamp(line); ok != (want != "") || ok && got.Format(time.DateTime) != want {
			t.Errorf("%s: got %v, %v", line, got, ok)
		}
	}
}
