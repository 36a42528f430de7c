package parser

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestLostHead(t *testing.T) {
	for _, c := range []struct{ first, rest, lost string }{
		{"024-06-03T11:13:51Z [WARN] raft: a", "2024-06-03T11:13:52Z [INFO] raft: b", "2"},
		{"06-03T11:13:51Z [WARN] raft: a", "2024-06-03T11:13:52Z [INFO] raft: b", "2024-"},
		{"2024-06-03T11:13:51Z a", "2024-06-03T11:13:52Z b", ""},
		{"0506 10:11:12.100000       1 a.go:1] a", "E0506 10:11:13.100000       1 a.go:1] b", "I"},
		{"de1  | 10:11:12 a", "node2  | 10:11:13 b", "no"},
		{"10:11:12 a", "2024-06-03 10:11:13 b", ""},                     // a different layout
		{"2024-06-03 10:11:12 a", "node2  | 2024-06-03 10:11:13 b", ""}, // a prefix that it never had
		{"a title", "2024-06-03 10:11:13 b", ""},
		{"024/06/03 10:11:12 a", "goes on\n\t here\n2024/06/03 10:11:13 b", "2"},
	} {
		if got := string(findLostHead([]byte(c.first), []byte(c.rest))); got != c.lost {
			t.Errorf("%q before %q has lost %q, not %q", c.first, c.rest, got, c.lost)
		}
	}
}

// A first line that has lost its whole date gets the date of the following lines.
func TestFirstLineWithoutItsDay(t *testing.T) {
	const log = `9:05:17.648120 1341 server/server_engine_health.go:78  [n2] disk stall detected: unable to write to /data within 10s
W241103 09:06:03.265061 1341 storage/replica_write.go:199  [n2,s2,r2/4:/System/NodeLiveness{-Max}] have been waiting 60.00s for proposing command RequestLease
`
	name := filepath.Join(t.TempDir(), "n2.log")
	if err := os.WriteFile(name, []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
	var got []string
	res, err := Read(context.Background(), []string{name}, Options{Open: func(string, int) func(*model.Event) {
		return func(e *model.Event) { got = append(got, e.Time.String()) }
	}})
	if err != nil {
		t.Fatal(err)
	}
	defer res.Close()
	if want := "2024-11-03T09:05:17.64812Z 2024-11-03T09:06:03.265061Z"; strings.Join(got, " ") != want {
		t.Errorf("got %s, want %s", strings.Join(got, " "), want)
	}
}
