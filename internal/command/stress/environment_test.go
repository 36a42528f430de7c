package stress

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func writeEnv(t *testing.T, text string) string {
	path := filepath.Join(t.TempDir(), ".env")
	if err := os.WriteFile(path, []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestReadEnvFile(t *testing.T) {
	for text, want := range map[string]string{
		"\uFEFF# note\r\n\r\nexport A = x y # z\r\nB=#1\nC=\nD= # none": "map[A:x y B:#1 C: D:] <nil>",
		"A='$x \"\nB=1'\nC=\"a\\n\\\"b\" # c":                           "map[A:$x \"\nB=1 C:a\n\"b] <nil>",
		"\xff\xfeA\x00=\x00$\x00B\x00":                                  "map[A:$B] <nil>",
		"A\x00=\x00$\x00B\x00":                                          "or with -f UTF-32)",
		"A=1\r# note\rB=2\r":                                            "map[A:1 B:2] <nil>",
		"I=9\nDATA=/srv":                                                "map[] <nil>",
		"A=1\n\nB='open":                                                ".env:3: want NAME=VALUE, with each quote closed",
		"A=a\x00b":                                                      ".env:1: want NAME=VALUE, with each quote closed",
	} {
		got := fmt.Sprint(readEnvFile(writeEnv(t, text), func(string) bool { return true }))
		if !strings.HasSuffix(got, want) {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

func TestLoadEnvironment(t *testing.T) {
	t.Setenv("STRESS_SET", "mine")
	path := writeEnv(t, "STRESS_PEERS=a,b\nSTRESS_BASE=1\nSTRESS_SET=theirs\nSTRESS_URL=production\nno assignment")
	newOptions := func() *Options {
		return &Options{Write: "put $STRESS_URL",
			Procfile: &Procfile{Dir: filepath.Dir(path), Commands: []string{"kv ${STRESS_PEERS:-} $STRESS_SET $((STRESS_BASE + I))"}}}
	}

	o := newOptions()
	notes, err := o.LoadEnvironment("")
	if got := fmt.Sprint(o.Env, o.Origin.Variables, err); got != "[STRESS_BASE=1 STRESS_PEERS=a,b] [STRESS_SET] <nil>" {
		t.Errorf("got %s", got)
	}
	if len(notes) != 1 || !strings.HasSuffix(notes[0], ": STRESS_BASE, STRESS_PEERS") {
		t.Errorf("got the notes %q", notes)
	}
	unset := o.ListUnset([]string{"STRESS_PEERS", "STRESS_SET", "STRESS_URL", "STRESS_UNUSED"})
	if !slices.Equal(unset, []string{"STRESS_URL"}) {
		t.Errorf("got %q as unset", unset)
	}

	o = newOptions()
	if _, err := o.LoadEnvironment(writeEnv(t, "STRESS_OTHER=1")); err != nil || !slices.Equal(o.Env, []string{"STRESS_OTHER=1"}) {
		t.Errorf("got %q from a whole file: %v", o.Env, err)
	}
}

func TestUnclosedQuoteIsRefused(t *testing.T) {
	path := writeEnv(t, "OTHER='open\nexport STRESS_FAULT=\"h3\n")
	if _, err := readMentioned(path, []string{"STRESS_FAULT"}); err == nil || !strings.Contains(err.Error(), ".env:2:") {
		t.Errorf("got %v for a variable that the Procfile needs", err)
	}
	if _, err := readMentioned(path, []string{"STRESS_PEERS"}); err != nil {
		t.Errorf("got %v for the lines of another tool", err)
	}
}
