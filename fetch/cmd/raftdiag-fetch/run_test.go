package main

import (
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/spf13/cobra"

	"github.com/raftdiag/raftdiag/fetch"
)

func TestRange(t *testing.T) {
	now := time.Date(2026, 12, 2, 12, 0, 0, 0, time.UTC)
	for _, x := range []struct{ since, until, want string }{
		{"1h", "", "from 2026-12-02 11:00:00 UTC to 2026-12-02 12:00:00 UTC"},
		{"90m", "1h", "from 2026-12-02 09:30:00 UTC to 2026-12-02 11:00:00 UTC"},
		{"2d", "", "from 2026-11-30 12:00:00 UTC to 2026-12-02 12:00:00 UTC"},
		{"2026-12-01T10:00:00+02:00", "2026-12-01 09:00", "from 2026-12-01 08:00:00 UTC to 2026-12-01 09:00:00 UTC"},
		{"2026-12-03", "", "the range ends before it begins: from 2026-12-03 00:00:00 UTC to 2026-12-02 12:00:00 UTC"},
		{"yesterday", "", "--since: expected a time such as 2026-12-01T15:04:05Z, or a duration such as 90m or 2d"},
		{"-5m", "", "--since: expected a time such as 2026-12-01T15:04:05Z, or a duration such as 90m or 2d"},
	} {
		r, err := fetch.ParseRange(x.since, x.until, now)
		got := r.String()
		if err != nil {
			got = err.Error()
		}
		if got != x.want {
			t.Errorf("--since %q --until %q: got %s, want %s", x.since, x.until, got, x.want)
		}
	}
}

// A source gives some lines and then maybe an error.
type source struct {
	lines int
	err   error
}

func (s source) Fetch(_ context.Context, r fetch.Range, to fetch.Sink) error {
	for range s.lines {
		if err := to.Line(fetch.Line{Writer: fetch.Writer{Name: "etcd-0"}, Time: r.Since, Text: "raft"}); err != nil {
			return err
		}
	}
	return s.err
}

// By default, the range ends before the lines that a collector may not have delivered, and the copy is private.
func TestDefaults(t *testing.T) {
	var j job
	j.flags(&cobra.Command{})

	now := time.Now()
	if r, err := fetch.ParseRange(j.since, j.until, now); err != nil || now.Sub(r.Until) != time.Minute {
		t.Errorf("got %s, %v; want an end one minute ago", r, err)
	}

	j.out = filepath.Join(t.TempDir(), "logs")
	if err := j.run(t.Context(), io.Discard, nil, source{lines: 1}); err != nil {
		t.Fatal(err)
	}
	info, err := os.Stat(filepath.Join(j.out, "etcd-0.log"))
	if err != nil || runtime.GOOS != "windows" && info.Mode().Perm() != 0o600 {
		t.Errorf("got %v, %v; want a file that only its owner can read", info, err)
	}
}

// An incomplete result is never visible to raftdiag.
func TestIncomplete(t *testing.T) {
	broken := errors.New("the server is gone")
	for _, x := range []struct {
		source
		files int
		say   string
	}{
		{source{2, nil}, 1, "2 lines of 1 writer, from 2026-12-01 10:00:00 UTC to 2026-12-01 11:00:00 UTC\nnext: raftdiag analyze "},
		{source{2, broken}, 0, "the server is gone\nThe logs are incomplete. The partial files are in "},
		{source{0, broken}, 0, "the server is gone"},
		{source{0, nil}, 0, "nothing found from 2026-12-01 10:00:00 UTC to 2026-12-01 11:00:00 UTC"},
	} {
		out := filepath.Join(t.TempDir(), "my logs")
		j := job{since: "1h", until: "2026-12-01T11:00:00Z", out: out}
		var messages bytes.Buffer
		if err := j.run(t.Context(), &messages, nil, x.source); err != nil {
			messages.WriteString(err.Error())
		}
		if !strings.Contains(messages.String(), x.say) {
			t.Errorf("%+v: says %s, want %s", x.source, messages.String(), x.say)
		}
		files, err := filepath.Glob(filepath.Join(out, "*"))
		if err != nil {
			t.Fatal(err)
		}
		seen := 0
		for _, f := range files {
			if !strings.HasPrefix(filepath.Base(f), ".") {
				seen++
			}
		}
		if seen != x.files {
			t.Errorf("%+v: files %v", x.source, files)
		}
		if x.lines > 0 && x.err != nil {
			if hidden, _ := os.ReadDir(out); len(hidden) != 1 {
				t.Errorf("what came was not kept: %v", hidden)
			}
		}
	}
}
