package libtrace

import (
	"flag"
	"go/format"
	"os"
	"regexp"
	"strings"
	"testing"
)

var update = flag.Bool("update", false, "rewrite hooks/hashicorp_gen.go")

// The hooks number nodes and translate messages with the adapter's code. It is copied, because a module cannot embed another's files.
func TestHooksShareTheAdaptersCode(t *testing.T) {
	const path = "hooks/hashicorp_gen.go"
	text := "// Code generated from rafttrace by go test -run TestHooksShare -update. DO NOT EDIT.\n\n//go:build ignore\n\n" +
		"package hooks\n\nimport (\n\"hash/fnv\"\n\"strconv\"\n\"strings\"\n)\n"
	shared := regexp.MustCompile(`(?ms)^var idPrefixes[^\n]*|^(type Message|func (\(m Message\) Response|request|response|number)\().*?^}`)
	names := regexp.MustCompile(`\b(Message|request|response|number|idPrefixes)\b`)
	for _, file := range []string{"internal/sink/message.go", "hashicorptrace/message.go", "hashicorptrace/raft.go"} {
		source, err := os.ReadFile("../../../rafttrace/" + file)
		if err != nil {
			t.Fatal(err)
		}
		for _, decl := range shared.FindAllString(string(source), -1) {
			decl = strings.NewReplacer("raft.", "", "sink.", "", " any)", " interface{})").Replace(decl)
			decl = regexp.MustCompile(` *//.*`).ReplaceAllString(decl, "")
			text += "\n" + names.ReplaceAllStringFunc(decl, func(s string) string {
				return "raftdiag" + strings.ToUpper(s[:1]) + s[1:]
			}) + "\n"
		}
	}
	want, err := format.Source([]byte(text))
	if err == nil && *update {
		err = os.WriteFile(path, want, 0o666)
	}
	if got, _ := os.ReadFile(path); err != nil || string(got) != string(want) {
		t.Errorf("%s is out of date (hint: add -update); error: %v", path, err)
	}
}
