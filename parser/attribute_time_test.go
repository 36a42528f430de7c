package parser

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// Events and the lines of a digest get the same times, whatever the size of the blocks.
func TestTimesOfLines(t *testing.T) {
	const (
		failed = ` [ERROR] raft: failed to heartbeat to: peer=10.0.0.2:8300 error="i/o timeout"`
		other  = " [INFO]  agent: synced checks"
		noise  = "2025/03/04 03:00:01 Rollback failed: tx closed"
	)
	at := func(time, text string) string { return "2025-03-04T" + time + "Z" + text }
	local := func(time string) string { return "2025/03/04 " + time + failed }
	for name, c := range map[string]struct {
		lines []string
		want  string
	}{
		"old date at the start": {[]string{"1970-01-01 00:00:01 helper started", at("10:00:00", failed), at("10:00:01", failed)},
			"10:00:00 10:00:00 10:00:01"},
		"build date": {[]string{"  Build Date: '1970-01-01 00:00:01 +0000 UTC'", at("10:00:00", failed), at("10:00:01", failed)},
			"10:00:00 10:00:00 10:00:01"},
		"old date in the middle": {[]string{at("10:00:00", failed), "1970-01-01 00:00:01 helper started", at("10:00:01", failed)},
			"10:00:00 10:00:00 10:00:01"},
		"later date in the middle": {[]string{at("10:00:00", failed), "2025-03-04 13:07:00 backup due", at("10:20:00", failed)},
			"10:00:00 10:00:00 10:20:00"},
		"later date at the end": {[]string{at("10:00:00", failed), at("10:00:01", failed), "2025-06-01 08:12:00 license ends"},
			"10:00:00 10:00:01 10:00:01"},
		"wrong year in a line about Raft": {[]string{at("10:00:00", failed), "2085-03-04T10:00:01Z" + failed, at("10:00:02", failed)},
			"10:00:00 10:00:00 10:00:02"},
		"first line before the clock is set": {[]string{"1970-01-01T00:00:09Z" + failed, at("10:00:00", failed), at("10:00:02", failed)},
			"10:00:00 10:00:00 10:00:02"},
		"pause": {[]string{at("10:00:00", failed), at("13:00:00", other), at("17:00:00", other)},
			"10:00:00 13:00:00 17:00:00"},
		"excerpts in any order": {[]string{at("10:30:00", failed), at("10:00:00", failed), at("10:40:00", failed)},
			"10:30:00 10:00:00 10:40:00"},
		"second logger with a zone": {[]string{local("10:00:00"), "2025-03-04T10:00:05-0300" + failed, local("10:00:06"), local("10:00:07")},
			"10:00:00 10:00:05 10:00:06 10:00:07"},
		"second logger first and last": {[]string{"2025-03-04T09:50:00+0530" + failed, local("10:00:00"), local("10:00:01"),
			"2025-03-04T10:00:02+0530" + failed, local("10:00:03"), local("10:00:04"), "2025-03-04T10:09:00+0530" + failed},
			"09:50:00 10:00:00 10:00:01 10:00:02 10:00:03 10:00:04 10:09:00"},
		"second logger with more lines, all noise": {[]string{"2025-03-04T03:00:00-0700" + failed, noise, noise, noise,
			"2025-03-04T03:00:02-0700" + failed}, "10:00:00 10:00:01 10:00:01 10:00:01 10:00:02"},
		"second logger without a year": {[]string{at("10:00:00", failed), "W0304 12:00:01.000000 7 sync.go:9] slow", at("10:00:02", failed)},
			"10:00:00 10:00:01 10:00:02"},
		"skewed clocks, two of them nearly a zone apart": {[]string{at("10:20:00", failed), at("10:00:00", failed), at("10:20:01", failed),
			at("10:00:01", failed), at("10:20:02", failed), local("10:05:30"), at("10:20:03", failed), at("10:00:03", failed)},
			"10:20:00 10:00:00 10:20:01 10:00:01 10:20:02 10:05:30 10:20:03 10:00:03"},
		"second logger in concatenated logs": {[]string{at("10:20:00", failed), local("12:20:01"), at("10:20:02", failed),
			at("10:20:03", failed), at("10:00:00", failed)}, "10:20:00 10:20:01 10:20:02 10:20:03 10:00:00"},
		"counter": {[]string{"alloc_bytes_total 1.715e+09", "compacted revision=1715000000 in 20ms"}, ""},
	} {
		path := filepath.Join(t.TempDir(), "app.log")
		if err := os.WriteFile(path, []byte(strings.Join(c.lines, "\n")+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		for _, block := range []int{16, defaultBlock} {
			ofEvents := map[int64]model.Stamp{}
			res, err := Read(context.Background(), []string{path}, Options{block: block, Open: func(string, int) func(*model.Event) {
				return func(e *model.Event) { ofEvents[e.Pos.Line] = e.Time }
			}})
			if err != nil {
				t.Fatal(err)
			}
			var got []string
			res.Lines(context.Background(), func(l *Line) {
				if at, ok := ofEvents[l.Pos.Line]; ok && at != l.Time {
					t.Errorf("%s: line %d is at %s, its event at %s", name, l.Pos.Line, l.Time, at)
				}
				if l.Time != model.NoStamp {
					got = append(got, strings.TrimSuffix(strings.TrimPrefix(l.Time.String(), "2025-03-04T"), "Z"))
				}
			})
			if strings.Join(got, " ") != c.want {
				t.Errorf("%s: got %s, want %s", name, got, c.want)
			}
			res.Close()
		}
	}
}

func TestMisdatedLineIsNotTheEnd(t *testing.T) {
	const hour = model.Stamp(time.Hour)
	for name, c := range map[string]struct{ last, other, event, want model.Stamp }{
		"a day ahead of the next event": {last: hour, other: 25 * hour, event: hour + 1, want: model.NoStamp},
		"a little ahead":                {last: hour, other: 2 * hour, event: hour + 1, want: 2 * hour},
		"before another node's log":     {last: 24 * hour, other: 25 * hour, event: hour, want: 25 * hour},
	} {
		s := source{last: c.last, lastOther: c.other}
		s.countStamp(c.event)
		if s.lastOther != c.want {
			t.Errorf("%s: got %d, want %d", name, s.lastOther, c.want)
		}
	}
}
