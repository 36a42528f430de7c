package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestFindStatements(t *testing.T) {
	for _, c := range []struct{ begins, holes, code, text, fields string }{
		{`lg\.(?P<level>Warn)\(`, "none", `lg.Warn("lost the peer", zap.String("peer", f(a, "b")), zap.Error(err))`, "lost the peer", "peer error"},
		{`\.(?P<level>Error)\(`, "none", `l.Error(fmt.Sprintf("cannot open %q", name), "error", err)`, "cannot open {}", "error"},
		{`\.(?P<level>Warnf)\(`, "printf", `s.Warnf("%d%% of {a} in "+"use", n)`, "{}% of {{a} in use", ""},
		{`log\.(?P<level>error)\(`, "braces", "log.error(\"Node \" + id + \" lost {}\",\n peer, e);", "Node {} lost {}", ""},
		{`\?(?P<level>WARN)\(`, "erlang", `?WARN("~ts: cannot read "  "~p~nmore", [Id, {a, b}])`, "{}: cannot read {}", ""},
		{`LOG\((?P<level>ERROR)\)`, "stream", `LOG(ERROR) << "cannot sync " << path << "; giving up";`, "cannot sync {}; giving up", ""},
	} {
		call := &call{Begins: c.begins, Holes: c.holes}
		if err := call.Validate(); err != nil {
			t.Fatal(err)
		}
		list := call.findStatements("a", "// "+strings.ReplaceAll(c.code, "\n", "")+"\n"+c.code)
		if len(list) != 1 || list[0].Line != 2 || list[0].Text != c.text || !slices.Equal(list[0].Fields, strings.Fields(c.fields)) {
			t.Errorf("%s: got %+v, want %q with the fields %q", c.code, list, c.text, c.fields)
		}
	}
}

func TestListsWhatHasNoRule(t *testing.T) {
	checkout := t.TempDir()
	file := filepath.Join(checkout, "server", "etcdserver", "a.go")
	code := `lg.Warn("apply request took too long")` + "\n" + `lg.Warn("failed to paint the fence")`
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(file, []byte(code), 0o644); err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	if err := run(&out, "../../..", []string{"etcd", checkout}, false, false); err != nil {
		t.Fatal(err)
	}
	if want := "server/etcdserver/a.go:2\twarn\tfailed to paint the fence\n"; out.String() != want {
		t.Errorf("got %q, want %q", out.String(), want)
	}
}
