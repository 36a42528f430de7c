package parser

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// Lines with only a syslog timestamp are aligned with lines that have their own, whatever the file's year and the host's
// time zone.
func TestLinesWithAndWithoutOwnStamp(t *testing.T) {
	const log = `May  6 18:11:11 alpha-1 etcd[825]: raft: 3b5c7d9e1f20a4b6 became candidate at term 7
May  6 18:11:12 alpha-1 etcd[825]: 2021-05-06 10:11:12.500000 I | raft: 3b5c7d9e1f20a4b6 became leader at term 7
May  6 18:11:13 alpha-1 etcd[825]: raft: 3b5c7d9e1f20a4b6 became follower at term 8
`
	name := filepath.Join(t.TempDir(), "app.log")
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
	if want := "2021-05-06T10:11:11Z 2021-05-06T10:11:12.5Z 2021-05-06T10:11:13Z"; strings.Join(got, " ") != want {
		t.Errorf("got %s, want %s", strings.Join(got, " "), want)
	}
	for _, n := range res.Notes {
		if strings.Contains(n, "no year") {
			t.Errorf("it says %s", n)
		}
	}
}
