package diagnose_test

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/diagnose"
)

// lossyRun returns the files of a stress run in which healthy logs hide a lost write, and node3 is down at the end.
func lossyRun() map[string]string {
	files := map[string]string{
		"journal.jsonl": `{"schema":"raftdiag/stress/v1","time":"2026-01-01T10:00:00Z","what":"began","processes":["node1","node2","node3"]}
{"time":"2026-01-01T10:00:00Z","what":"step","step":"follower-restart"}
{"time":"2026-01-01T10:00:00Z","what":"started","processes":["node1","node2","node3"]}
{"time":"2026-01-01T10:00:01Z","what":"write","n":1,"processes":["node1"],"since":"2026-01-01T10:00:00.9Z","ok":true}
{"time":"2026-01-01T10:00:03.1Z","what":"killed","processes":["node3"]}
{"time":"2026-01-01T10:00:03.2Z","what":"ended","outcome":"lost","summary":"1 acknowledged write was lost.","writes":[1]}
`,
		"node1/old.log": "time=2026-01-01T10:00:00Z level=INFO msg=committed node=9 commit=4\n",
	}

	for line := range strings.Lines(ledBy(1, 0, 5)) {
		_, fields, _ := strings.Cut(line, " node=")
		files["node"+fields[:1]+".log"] += line
	}
	return files
}

func compress(t *testing.T, text string) string {
	var b bytes.Buffer
	z := gzip.NewWriter(&b)
	if _, err := z.Write([]byte(text)); err != nil || z.Close() != nil {
		t.Fatal(err)
	}
	return b.String()
}

// moved returns files under a prefix, of which those with some ending are compressed.
func moved(t *testing.T, files map[string]string, prefix string, compressed ...string) map[string]string {
	result := map[string]string{}
	for name, text := range files {
		if slices.Contains(compressed, filepath.Ext(name)) {
			name, text = name+".gz", compress(t, text)
		}
		result[prefix+name] = text
	}
	return result
}

func archive(t *testing.T, files map[string]string) map[string]string {
	var b bytes.Buffer
	w := tar.NewWriter(&b)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if err := w.WriteHeader(&tar.Header{Name: name, Size: int64(len(files[name])), Mode: 0o600}); err != nil {
			t.Fatal(err)
		}
		if _, err := w.Write([]byte(files[name])); err != nil {
			t.Fatal(err)
		}
	}

	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	return map[string]string{"run.tar.gz": compress(t, b.String())}
}

func writeTree(t *testing.T, files map[string]string) (dir string) {
	dir = t.TempDir()
	for name, text := range files {
		path := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func TestStressFolderInAnyPacking(t *testing.T) {
	run := lossyRun()
	withOther := moved(t, run, "out/")
	withOther["proxy.log"] = "2026-01-01T10:00:01Z INFO listening on :8080\n"

	want, err := diagnose.Files(t.Context(), writeTree(t, run))
	if err != nil || !want.Answer.Unsafe {
		t.Fatalf("got %+v, want a lost write: %v", want, err)
	}

	for name, c := range map[string]struct {
		files  map[string]string
		inputs []string
	}{
		"compressed logs":         {moved(t, run, "", ".log"), []string{"."}},
		"all compressed":          {moved(t, run, "", ".log", ".jsonl"), []string{"."}},
		"the journal by name":     {moved(t, run, "", ".log", ".jsonl"), []string{"journal.jsonl.gz"}},
		"an archive":              {archive(t, moved(t, run, "out/")), []string{"run.tar.gz"}},
		"compressed and archived": {archive(t, moved(t, run, "", ".log", ".jsonl")), []string{"run.tar.gz"}},
		"beside another input":    {withOther, []string{"proxy.log", "out"}},
		"inside a folder":         {withOther, []string{"."}},
	} {
		t.Run(name, func(t *testing.T) {
			dir := writeTree(t, c.files)
			for i, input := range c.inputs {
				c.inputs[i] = filepath.Join(dir, input)
			}

			r, err := diagnose.Files(t.Context(), c.inputs...)
			if err != nil {
				t.Fatal(err)
			}
			if a := r.Answer; !a.Unsafe || a.Headline != want.Answer.Headline || len(a.Members) != len(want.Answer.Members) {
				t.Fatalf("got %q with %d members, want %q", a.Headline, len(a.Members), want.Answer.Headline)
			}
			for i, m := range r.Answer.Members {
				if m.Status != want.Answer.Members[i].Status {
					t.Errorf("node %s is %s, want %s", m.Name, m.Status, want.Answer.Members[i].Status)
				}
			}
		})
	}
}

func TestTwoStressRunsInOneFolder(t *testing.T) {
	files := moved(t, lossyRun(), "a/")
	maps.Copy(files, moved(t, lossyRun(), "b/", ".jsonl"))
	if _, err := diagnose.Files(t.Context(), writeTree(t, files)); err == nil || !strings.Contains(err.Error(), "different runs") {
		t.Errorf("got %v", err)
	}
}

// A node's trace replaces the Raft lines of its log, wherever the folder lies.
func TestTracedStressFolderInAnyPacking(t *testing.T) {
	run := lossyRun()
	for _, node := range []string{"1", "2", "3"} {
		run["node"+node+".trace/calls-etcd-"+node+"-1-1-0000000001.jsonl"] =
			`{"time":"2026-01-01T10:00:02Z","node":"` + node + `","kind":"committed","commit":77}` + "\n"
	}

	for name, c := range map[string]struct {
		files map[string]string
		input string
	}{
		"plain":      {run, "."},
		"compressed": {moved(t, run, "", ".log", ".jsonl"), "."},
		"archived":   {archive(t, moved(t, run, "out/", ".jsonl")), "run.tar.gz"},
		"nested":     {moved(t, run, "ci/out/"), "."},
	} {
		r, err := diagnose.Files(t.Context(), filepath.Join(writeTree(t, c.files), c.input))
		if err != nil {
			t.Fatal(name, err)
		}
		if len(r.Inputs) != 6 || len(r.Groups[0].Ledgers.Pairs) > 0 {
			t.Errorf("%s: got %d inputs and %d links, want 3 traces beside 3 logs without their messages",
				name, len(r.Inputs), len(r.Groups[0].Ledgers.Pairs))
		}
	}
}
