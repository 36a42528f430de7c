package status

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
)

// read returns the events of the outputs in a text, with their line numbers.
func read(text string) string {
	var out []string
	var f Finder
	line := 1
	for at := 0; at < len(text); {
		end := strings.IndexByte(text[at:], '\n') + 1
		if end == 0 {
			end = len(text) - at
		}
		raw := []byte(strings.TrimSuffix(text[at:at+end], "\n"))
		if Opens(raw) {
			if o := f.At([]byte(text), at); o != nil {
				for _, e := range o.Events {
					out = append(out, fmt.Sprintf("%d %s", line+int(e.Pos.Line)-1, e.String()))
				}
				at, line = at+o.Bytes, line+o.Lines
				continue
			}
		}
		at, line = at+end, line+1
	}
	return strings.Join(out, "\n")
}

// A sample is an output and its expected events, one per line, as formatted by Event.String.
type sample struct{ text, means string }

// readSamples returns the samples by the name of their format.
func readSamples(t testing.TB) map[string][]sample {
	archive, err := txtar.ParseFile("testdata/samples.txtar")
	if err != nil {
		t.Fatal(err)
	}

	all := map[string][]sample{}
	for pair := range slices.Chunk(archive.Files, 2) {
		output, events := pair[0], pair[1]
		all[output.Name] = append(all[output.Name], sample{string(output.Data), strings.TrimSuffix(string(events.Data), "\n")})
	}
	return all
}

func TestEveryFormatHasSamples(t *testing.T) {
	var names []string
	for _, f := range formats {
		if f != &boxOutput && f != &jsonOutput { // these two pass an output on to the boxes and the documents
			names = append(names, f.name)
		}
	}
	for _, d := range documents {
		names = append(names, d.name)
	}
	for _, b := range boxes {
		names = append(names, b.name)
	}

	samples := readSamples(t)
	for _, name := range names {
		if len(samples[name]) == 0 {
			t.Errorf("%s has no sample (hint: add one to testdata/samples.txtar)", name)
		}
	}
}

// Each sample yields its expected events, wherever it is pasted.
func TestSamples(t *testing.T) {
	for name, list := range readSamples(t) {
		for _, s := range list {
			if got := read(s.text); got != s.means {
				t.Errorf("%s\n%s\nmeans %s\nand not %s", name, s.text, got, s.means)
				continue
			}
			quoted := "> " + strings.ReplaceAll(strings.TrimSuffix(s.text, "\n"), "\n", "\n> ") + "\n"
			if got := read(quoted); got != s.means {
				t.Errorf("%s, quoted\n%s\nmeans %s\nand not %s", name, quoted, got, s.means)
			}
			between := "2026-03-02 10:14:29 INFO before\n```\n" + s.text + "```\n2026-03-02 10:14:30 INFO after\n"
			if got := read(between); strings.Count(got, "\n") != strings.Count(s.means, "\n") {
				t.Errorf("%s between log lines means %s", name, got)
			}
			if got := read(strings.ReplaceAll(s.text, "\n", "\r\n")); got != s.means {
				t.Errorf("%s with returns means %s", name, got)
			}
		}
	}
}

// The heading provides the target and the time, and passwords are redacted.
func TestHeading(t *testing.T) {
	const vars = `{"id":"7c1d09e2b4a86f35","term":7,"commit":51,"lead":"0","raftState":"StateFollower","progress":{}}` + "\n"
	for _, c := range []struct{ above, asked, time, command string }{
		{"root@cp1:~# curl -s http://127.0.0.1:2379/debug/vars\n", "cp1", "", "curl -s http://127.0.0.1:2379/debug/vars"},
		{"[root@cp1 ~]$ curl -su admin:pw https://10.0.0.12:2379/debug/vars\n2026-03-02T10:14:20Z\n", "10.0.0.12:2379", "2026-03-02T10:14:20Z", "curl -su *** https://10.0.0.12:2379/debug/vars"},
		{"Every 2.0s: curl -s localhost:2379/debug/vars  cp2: Mon Mar  2 10:14:20 2026\n\n", "cp2", "2026-03-02T10:14:20Z", "curl -s localhost:2379/debug/vars"},
		{"$ curl -u admin:pw https://u:p@10.0.0.12:2379/debug/vars\n", "10.0.0.12:2379", "", "curl -u *** https://***@10.0.0.12:2379/debug/vars"},
		{"it hangs:\n\n", "", "", ""},
	} {
		var f Finder
		o := f.At([]byte(c.above+vars), len(c.above))
		if o == nil || len(o.Events) != 1 {
			t.Fatalf("%q: no output", c.above)
		}
		e := o.Events[0]
		asked := strings.Join(e.Status.Self[1:], " ")
		if asked != c.asked || e.Time.String() != c.time || e.Status.Command != c.command {
			t.Errorf("%q: asked %q at %q by %q", c.above, asked, e.Time, e.Status.Command)
		}
	}
}

// A text is never split between an output and its heading.
func TestWhole(t *testing.T) {
	const log = "2026-03-02 10:14:29 INFO before\n"
	const out = "$ date; curl -s http://127.0.0.1:2379/debug/vars\n2026-03-02T10:14:20Z\n" + `{"id":"7c1d09e2b4a86f35","term":7,"commit":51,"lead":"0","raftState":"StateFollower","progress":{}}` + "\n"
	for _, c := range []struct {
		text string
		want int
	}{{log, len(log)}, {log + out, len(log)}, {log + out + log, len(log + out + log)}, {log + out[:len(out)-30] + "\n", len(log)},
		{log + "2026-03-02T10:14:20Z\n" + strings.Repeat("etcd_a 1\ngrpc_b{code=\"OK\"} 7\n", 900), len(log)}} {
		if got := Whole([]byte(c.text)); got != c.want {
			t.Errorf("%q is whole up to %d, and not %d", c.text, got, c.want)
		}
	}
}

// A user may have blanked the addresses and IDs before sharing a table.
func TestLeaderRowWithoutIdentity(t *testing.T) {
	got := read("| ENDPOINT | ID | IS LEADER | RAFT TERM | RAFT INDEX |\n| | | true | 7 | 8 |\n")
	if !strings.Contains(got, "Role:Leader") || strings.Contains(got, "NoLeader") {
		t.Errorf("got %q", got)
	}
}
