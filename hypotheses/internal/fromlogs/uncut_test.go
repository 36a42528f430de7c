package fromlogs

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/model"
)

func TestViolationAfterCutoff(t *testing.T) {
	const start = `{"node":"1","kind":"boot","term":0,"tracer":"overlay","config":{"voters":["1","2","3"]}}
{"node":"2","kind":"boot","term":0,"tracer":"overlay"}
{"node":"1","kind":"injected","text":"judged"}
{"node":"3","kind":"boot","term":0,"tracer":"overlay"}
{"node":"1","kind":"role","role":"Leader","term":1}
`
	for _, end := range []string{"", `{"node":"2","kind":"role","role":"Leader","term":1}` + "\n"} {
		path := filepath.Join(t.TempDir(), "trace.log")
		if err := os.WriteFile(path, []byte(start+end), 0o666); err != nil {
			t.Fatal(err)
		}
		r, err := diagnose.Read(t.Context(), []string{path}, diagnose.Options{Test: model.TestRun{Outcome: model.TestFailed}})
		if err != nil {
			t.Fatal(err)
		}

		g := r.Groups[0]
		if isUnsafe := end != ""; r.Answer.Unsafe != isUnsafe || len(g.Ledgers.Leadership) > 0 != isUnsafe {
			t.Errorf("with %q: %s; leaders: %v", end, r.Answer.Headline, g.Ledgers.Leadership)
		}
	}
}
