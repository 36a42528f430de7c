package locktrace

import (
	_ "embed"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/internal/input/godump"
	"github.com/raftdiag/raftdiag/internal/input/stacks"
	"github.com/raftdiag/raftdiag/internal/input/testfail"
	"github.com/raftdiag/raftdiag/internal/trace/goshim"
	"github.com/raftdiag/raftdiag/model"
)

//go:embed testdata/main.go
var program string

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// build returns the traced program.
func build(t *testing.T, tracer *Tracer, flags ...string) string {
	dir := t.TempDir()
	check(t, os.WriteFile(filepath.Join(dir, "go.mod"), []byte("module kv\ngo 1.15\n"), 0o666))
	check(t, os.WriteFile(filepath.Join(dir, "main.go"), []byte(program), 0o666))
	c, o := &goshim.Call{Go: "go", Dir: dir, Env: os.Environ(), Args: []string{"build"}, IsTraced: true}, goshim.NewOverlay()
	check(t, c.Load(t.Context()))
	check(t, tracer.Rewrite(t.Context(), c, o))
	overlay, err := goshim.WriteOverlays(t.TempDir(), o)
	check(t, err)
	_, err = c.Tool(t.Context(), append([]string{"build", overlay, "-o=kv.exe"}, flags...)...)
	check(t, err)
	return filepath.Join(dir, "kv.exe")
}

func describe(found []model.Deviation) (text string) {
	comment := func(at model.Location) string {
		_, name, _ := strings.Cut(strings.Split(program, "\n")[at.Line-1], "// ")
		return strings.TrimSpace(name)
	}
	for _, d := range found {
		text += d.Rule + " " + comment(*d.Location)
		for _, r := range d.Related {
			text += ", " + r.Label + " " + comment(r.Location)
		}
	}
	return text
}

func TestHolders(t *testing.T) { testHolders(t) }

func testHolders(t *testing.T, flags ...string) {
	var tracer Tracer
	binary, dirs := build(t, &tracer, flags...), map[string]string{}
	wants := map[string]string{
		"twice": "locks-twice get, locked at twice",
		"leak":  "lock-not-released leak, returns at stale, a goroutine waits at get",
		"send":  "sends-while-locked send, locked at sender",
		"read":  "waits-while-locked select, locked at reader",
		"order": "lock-order other, locked at forward, the other's holder waits at get, after locking at backward",
	}
	for name := range wants {
		dirs[name] = t.TempDir()
		cmd := exec.CommandContext(t.Context(), binary, name)
		cmd.Env, cmd.Stderr = append(os.Environ(), goshim.DirVariable+"="+dirs[name], "GORACE=halt_on_error=1"), os.Stderr
		check(t, cmd.Start())
		t.Cleanup(func() { _ = cmd.Wait() })
	}
	deadline := time.Now().Add(time.Minute)
	for name, want := range wants {
		var record stacks.Record
		for got := ""; got != want; time.Sleep(10 * time.Millisecond) {
			tracer.Finish(&goshim.Test{Dir: dirs[name]})
			if time.Now().After(deadline) {
				t.Fatalf("%s: got %q, want %q", name, got, want)
			}
			if text, err := os.ReadFile(filepath.Join(dirs[name], stacks.RecordFile)); err == nil {
				record, err = stacks.ParseRecord("", string(text))
				check(t, err)
				got = describe(stacks.Explain(nil, testfail.NoLeader, new(godump.Reader), stacks.Program{Record: record}))
			}
		}
		if name == "leak" || name == "read" {
			continue
		}
		// The source alone finds the others.
		p := stacks.Program{Sections: func(at model.Location) []stacks.Section { return Sections(at.File, []byte(program)) }}
		dump := &godump.Reader{Goroutines: record.Goroutines}
		if got := describe(stacks.Explain(new(model.TestFailure), testfail.Hang, dump, p)); got != want {
			t.Errorf("%s, without the record: got %q, want %q", name, got, want)
		}
	}
}

func TestReleasedHold(t *testing.T) {
	tracer := Tracer{dirs: map[string]string{"kv": "testdata"}}
	text := fmt.Sprintf("\ntaken 1\nheld 7 16 1000 \"kv/main.go\" 22 \"\"\nreleased 7 %d\n", 10*time.Second)
	for returned, want := range map[time.Time]int{time.Unix(10, 1e6): 1, time.Unix(20, 0): 0, {}: 0} {
		if got := tracer.readSnapshot(text, &goshim.Test{Returned: returned}).holds; len(got) != want {
			t.Errorf("for a test that returned at %v: %v, want %d holds", returned, got, want)
		}
	}
}
