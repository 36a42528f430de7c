package digest_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/internal/command/digest"
)

// logOf returns a line a second for ten minutes; an empty text leaves that second out.
func logOf(text func(second int) string) string {
	var b strings.Builder
	for i := range 600 {
		if t := text(i); t != "" {
			fmt.Fprintf(&b, "%s %s\n", time.Date(2025, 3, 4, 10, 0, i, 0, time.UTC).Format(time.RFC3339), t)
		}
	}
	return b.String()
}

func writeLogs(t *testing.T, files map[string]string) []string {
	dir := t.TempDir()
	for name, text := range files {
		path := filepath.Join(dir, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(text), 0o600)); err != nil {
			t.Fatal(err)
		}
	}
	return []string{dir}
}

func TestPage(t *testing.T) {
	ticks := logOf(func(i int) string { return fmt.Sprintf("INFO tick %d", i) })
	groups := logOf(func(i int) string { return fmt.Sprintf("INFO flushed shard-%d", i%2) })
	writes := logOf(func(i int) string {
		return fmt.Sprintf("INFO proposed node=1 index=%d sql=zebra card=4111%d", i, min(i, 300))
	}) + logOf(func(i int) string {
		return fmt.Sprintf("INFO handed over Entries:[2/5 EntryNormal zebra 4111%d, 2/6 EntryNormal zebra %d]", i, 41110+i/500)
	})
	for name, c := range map[string]struct {
		files     map[string]string
		options   digest.Options
		want, not []string
	}{
		"a kind has its count, times and first line": {files: map[string]string{"a.log": ticks},
			want: []string{"10:00:00.0 a.log:1 INFO tick 0\n  values: tick 0..599\n  a 600x 10:00:00.0-10:09:59.0\n"}, not: []string{"STOPS", "STANDS", "silent"}},
		"payloads are masked in examples, values, labels and notes": {files: map[string]string{"a.log": writes},
			want: []string{"proposed node=1 index=0 sql=*** card=***", "values: index 0..599\n", `EntryNormal ***]`}, not: []string{"zebra",
				"4111"}},
		"payloads on request": {files: map[string]string{"a.log": writes}, options: digest.Options{ShowPayloads: true},
			want: []string{"zebra 41110", "41110..4111599"}, not: []string{"***"}},
		"a silence and an early end": {files: map[string]string{"a.log": ticks, "b.log": logOf(func(i int) string {
			if i > 100 && i < 200 || i > 400 {
				return ""
			}
			return "INFO alive"
		})}, want: []string{"silent 10:01:40.0-10:03:20.0", "before the last log", "PAUSES"}, not: []string{"STOPS"}},
		"steady lines stop": {files: map[string]string{"a.log": logOf(func(i int) string {
			if i < 300 && i%2 == 0 {
				return "INFO wrote a block"
			}
			return "INFO alive"
		})}, want: []string{"a 150x 10:00:00.0-10:04:58.0, STOPS"}},
		"the lines about one peer stop": {files: map[string]string{"a.log": logOf(func(i int) string {
			if i < 300 && i%2 == 0 {
				return "INFO pong from 10.0.0.2:80"
			}
			return "INFO pong from 10.0.0.3:80"
		})}, want: []string{"with from 10.0.0.2:80 ONLY 150x 10:00:00.0-10:04:58.0"}},
		"a counter stands": {files: map[string]string{"a.log": logOf(func(i int) string { return fmt.Sprintf("INFO height=%d", min(i, 400)) })},
			want: []string{"height 400 STANDS 10:06:40.0-10:09:59.0"}},
		"a counter falls": {files: map[string]string{"a.log": logOf(func(i int) string { return fmt.Sprintf("INFO at height %d", i%400) })},
			want: []string{"height 399 FALLS to 0 at 10:06:40.0"}},
		"rotated files are one node": {files: map[string]string{"a.log.1": ticks[:strings.Index(ticks, "2025-03-04T10:05")], "a.log": ticks[strings.Index(ticks, "2025-03-04T10:05"):]},
			want: []string{"a: 600 lines"}},
		"a stack belongs to its panic": {files: map[string]string{"a.log": ticks + "panic: out of range\n\ngoroutine 1:\nmain.run()\n"},
			want: []string{"10:09:59.0 a.log:601 FATAL panic: out of range / goroutine 1: / main.run()"}},
		"errors with other words are other kinds": {files: map[string]string{"a.log": logOf(func(i int) string {
			return fmt.Sprintf(`{"level":"warn","msg":"call failed","user":"%c","error":"%s"}`, 'a'+i%26, []string{"reset", "refused"}[i%2])
		})}, want: []string{"error=reset", "error=refused", "Shown: 2 of 2 kinds"}},
		"a dump of a cluster shows its servers": {files: map[string]string{"dump.txt": "==== START logs for container app of pod shop/web-1 ====\n" + ticks +
			"==== START logs for container vault of pod db/vault-0 ====\nbanner\n2025-03-04T10:00:00.000Z [INFO]  storage.raft: entering candidate state: term=2\n==== END logs for container vault of pod db/vault-0 ====\n"},
			want: []string{"vault-0: 2 lines"}, not: []string{"tick", "END"}},
		"no times": {files: map[string]string{"a.log": "opened file 1\nopened file 2\n"}, want: []string{"no timestamps", "2x line 1-2"}},
		"a window": {files: map[string]string{"a.log": ticks}, options: digest.Options{Since: "1m", Until: "10:09:29"},
			want: []string{"a 31x 10:08:59.0-10:09:29.0", "569 lines outside the time range"}},
		"a group of an unknown log": {files: map[string]string{"a.log": groups}, options: digest.Options{Group: "shard-1"},
			want: []string{"a 300x"}, not: []string{"shard-0"}},
		"escapes are removed": {files: map[string]string{"a.log": "2025-03-04T10:00:00Z INFO a \x1b]0;title\a##[error]b\n" + ticks}, not: []string{"\x1b", "##["}},
	} {
		t.Run(name, func(t *testing.T) {
			page, err := digest.Page(t.Context(), writeLogs(t, c.files), c.options)
			if err != nil {
				t.Fatal(err)
			}
			for _, text := range c.want {
				if !strings.Contains(page, text) {
					t.Errorf("no %q in\n%s", text, page)
				}
			}
			for _, text := range c.not {
				if strings.Contains(page, text) {
					t.Errorf("%q in\n%s", text, page)
				}
			}
		})
	}
}

func TestBudgetKeepsTheError(t *testing.T) {
	files := map[string]string{}
	for n := range 30 {
		files[fmt.Sprintf("n%d.log", n)] = logOf(func(i int) string {
			if n == 17 && i == 333 {
				return "ERROR the disk is gone"
			}
			return fmt.Sprintf("INFO %c%c happened", 'a'+i%26, 'a'+i/26)
		})
	}
	inputs := writeLogs(t, files)
	for _, budget := range []int{digest.MinBudget, 5000} {
		page, err := digest.Page(t.Context(), inputs, digest.Options{Budget: budget})
		if err != nil || len(page) > budget || !strings.Contains(page, "the disk is gone") || !strings.Contains(page, "more nodes") {
			t.Errorf("budget %d: %d bytes, %v\n%s", budget, len(page), err, page)
		}
	}
}

func TestErrors(t *testing.T) {
	inputs := writeLogs(t, map[string]string{"a.log": logOf(func(int) string { return "INFO alive" })})
	for _, o := range []digest.Options{{Budget: 10}, {Since: "yesterday"}, {Group: "absent"}} {
		if _, err := digest.Page(t.Context(), inputs, o); !errors.As(err, &digest.OptionError{}) {
			t.Errorf("%+v: %v", o, err)
		}
	}
	if _, err := digest.Page(t.Context(), inputs, digest.Options{Until: "2020-01-01T00:00:00Z"}); !errors.Is(err, digest.ErrNoLines) {
		t.Errorf("an empty window: %v", err)
	}
	page, err := digest.Page(t.Context(), append(inputs, "absent.log"), digest.Options{})
	if err != nil || !strings.Contains(page, "absent.log: no such file") {
		t.Errorf("a missing file: %v\n%s", err, page)
	}
}
