package stress

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/base/process/exit"
)

func TestReadProcfile(t *testing.T) {
	for text, want := range map[string]string{
		"\uFEFF# nodes\r\n\na: x :1\r\nb-2:y\nc_3: z # z": "[a b-2 c_3] [x :1 y z # z]",
		"a: x\rb: y\rc: z\r":                              "[a b c] [x y z]",

		"a: x\n\n./kv --port :1":          "Procfile:3: want NAME: COMMAND",
		"\xfe\xff\x00a\x00:\x00x":         "has 1 node",
		"../a: x":                         "Procfile:1: want NAME: COMMAND",
		"a: x\nb:":                        "Procfile:2: b has no command",
		"a: x\nA: y":                      "Procfile:2: the name A is used twice",
		"a: x\nb: y":                      "has 2 nodes",
		"\n" + strings.Repeat("x", 1<<17): "Procfile:2: ",
	} {
		path := filepath.Join(t.TempDir(), "Procfile")
		if err := os.WriteFile(path, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
		if got := fmt.Sprint(ReadProcfile(path)); !strings.Contains(got, want) {
			t.Errorf("%.40q: got %s, want %s", text, got, want)
		}
	}
}

func TestCheckData(t *testing.T) {
	const safe = `./kv -dir "$DATA"`
	for _, c := range []struct {
		commands, members []string
		want              string
	}{
		{[]string{safe, "cd ${DATA} && kv", `DATA="$DATA" ./start.sh`}, nil, "<nil>"},
		{[]string{safe, safe, "DATA=data ./start.sh"}, nil, "the command of c does not mention"},
		{[]string{"kv -dir $DATA_DIR", safe, "kv $DATABASE"}, nil, "the commands of a and c do not mention"},
		{[]string{safe, safe, safe, "proxy"}, nil, "pass --nodes a,b,c"},
		{[]string{safe, safe, safe, "proxy"}, []string{"a", "b", "c"}, "<nil>"},
	} {
		o := Options{Procfile: &Procfile{Names: []string{"a", "b", "c", "d"}[:len(c.commands)], Commands: c.commands}, Members: c.members}
		if got := fmt.Sprint(o.CheckData()); !strings.Contains(got, c.want) {
			t.Errorf("%q: got %s, want %s", c.commands, got, c.want)
		}
	}
}

func TestParseSteps(t *testing.T) {
	for list, want := range map[string]string{
		"steady:2,all-restart,steady": "start steady steady all-restart steady <nil>",
		"late-start,steady":           "late-start steady <nil>",
		"steady,late-start":           "late-start starts the cluster",
		"steady:0":                    "the count",
		"partition":                   "unknown step",
		"each-leader":                 "each-leader needs --get",

		"idle with reads":             "start idle each-leader <nil>",
		"idle,each-leader with reads": "start idle each-leader <nil>",
	} {
		names, hasReads := strings.CutSuffix(list, " with reads")
		steps, err := ParseSteps(strings.Split(names, ","), hasReads)
		got := ""
		for _, s := range steps {
			got += s.Name + " "
		}
		got += fmt.Sprint(err)
		if !strings.HasPrefix(got, want) {
			t.Errorf("%s: got %s, want %s", list, got, want)
		}
	}
}

func TestUnwritableLogIsNoInternalError(t *testing.T) {
	file, err := os.Create(filepath.Join(t.TempDir(), "a.log"))
	if err != nil || file.Close() != nil {
		t.Fatal(err)
	}

	l := &nodeLog{file: file, limit: 20}
	fmt.Fprintln(l, "ready")
	if got, _ := errors.AsType[exit.Error](l.check()); got.Code != exit.Usage {
		t.Errorf("got %v with the exit code %d", l.check(), got.Code)
	}
}

func TestLogKeepsWholeLinesUpToItsLimit(t *testing.T) {
	file, err := os.Create(filepath.Join(t.TempDir(), "a.log"))
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()

	l := &nodeLog{file: file, limit: 20}
	fmt.Fprint(l, "index=1")
	fmt.Fprint(l, "1\nindex=1")
	l.endProcess(true)
	fmt.Fprint(l, "fatal")
	l.endProcess(false)
	fmt.Fprint(l, "too much\n")

	text, _ := os.ReadFile(file.Name())
	if string(text) != "index=11\nfatal\n" || l.size().lines != 2 || l.check() == nil {
		t.Errorf("got %q in %d lines, and the error %v", text, l.size().lines, l.check())
	}
}
