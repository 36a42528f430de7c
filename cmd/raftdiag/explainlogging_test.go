package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/catalog/snippet"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
)

// Each language's page has every statement, fits 80 columns, and ends with the check. .ci/loggers runs its code.
func TestLanguageGuides(t *testing.T) {
	for _, language := range snippet.Languages {
		text := languageGuide(language)
		for _, s := range stage.All {
			if s.Level == stage.OnLibrary { // see TestLibraryGuides
				continue
			}

			types := []*stage.Type{nil}
			if s.IsMessage() {
				types = stage.Types
			}
			for _, typ := range types {
				if code := snippet.Code(language, s, typ); !strings.Contains(text, "\n"+code+"\n") {
					t.Errorf("the guide for %s lacks\n%s", language, code)
				}
			}
		}

		lines := strings.Split(strings.TrimSpace(text), "\n")
		for _, line := range lines {
			if len(line) > 80 {
				t.Errorf("the guide for %s has a line of %d columns: %s", language, len(line), line)
			}
		}
		if last := lines[len(lines)-1]; !strings.HasPrefix(last, "    raftdiag check ") {
			t.Errorf("the guide for %s ends with %q", language, last)
		}
	}

	for name := range typeNotes {
		if !slices.ContainsFunc(stage.Types, func(t *stage.Type) bool { return t.Name == name }) {
			t.Errorf("%s has a note, and is no type of message", name)
		}
	}
}

// A library's guide has every statement that locates a stall, in one block of code. .ci/loggers runs that.
func TestLibraryGuides(t *testing.T) {
	const mostRows = 45 // a terminal of full height

	for _, name := range []string{"etcd.md", "raft-rs.md"} {
		parts := strings.Split(loggingFile(name), "```")
		if len(parts) != 3 || strings.Count(parts[1], "\n") > mostRows {
			t.Fatalf("%s has no single block of at most %d rows", name, mostRows)
		}

		for _, s := range stage.All {
			if s.Level != stage.Why && !strings.Contains(parts[1], `"`+s.Text) {
				t.Errorf("%s lacks %q", name, s.Text)
			}
		}
		for line := range strings.SplitSeq(loggingFile(name), "\n") {
			if len(line) > 80 {
				t.Errorf("%s has a line of %d columns: %s", name, len(line), line)
			}
		}
	}
}

func TestReleasedLoggingTopics(t *testing.T) {
	for topic := range strings.FieldsSeq("etcd-raft hashicorp-raft raft-rs openraft json go golang rust rs java c++ cpp python py typescript ts") {
		p := page{width: 80}
		if err := p.loggingIn(topic); err != nil || p.Len() == 0 {
			t.Errorf("explain logging %s prints %d bytes: %v", topic, p.Len(), err)
		}
	}
}

// A try describes how to run a helper: the program around the calls, and the commands to build and run it.
type try struct {
	file          string // of the program
	helper        string // its file, beside the program
	before, after string
	name          func(string) string
	no            string // false, in this language
	commands      [][]string
}

func camel(s string) string { return s }

func snake(s string) string { return strings.ToLower(strings.Replace(s, "raft", "raft_", 1)) }

var tries = map[string]try{
	"Rust":   {"main.rs", "event.rs", "mod event;\nuse event::*;\nfn main() {\n", "}\n", snake, "false", [][]string{{"rustc", "main.rs"}, {"./main"}}},
	"Java":   {"Main.java", "RaftEvents.java", "class Main {\npublic static void main(String[] a) {\n", "}\n}\n", func(s string) string { return "RaftEvents." + s }, "false", [][]string{{"javac", "Main.java", "RaftEvents.java"}, {"java", "Main"}}},
	"C++":    {"main.cpp", "event.hpp", "#include \"event.hpp\"\nint main() {\n", "}\n", snake, "false", [][]string{{"c++", "-std=c++23", "-Wall", "-Wextra", "-Werror", "main.cpp"}, {"./a.out"}}},
	"Python": {"main.py", "event.py", "from event import *\n", "", snake, "False", [][]string{{"python3", "main.py"}}},
	// Stripping the types leaves JavaScript.
	"TypeScript": {"main.mjs", "event.mjs", "import { raftFact, raftMessage, raftState } from './event.mjs';\n", "", camel, "false",
		[][]string{{"node", "main.mjs"}}},
}

var typeOfTypeScript = regexp.MustCompile(`: (number|string|boolean|object)\b`)

// Each helper compiles, and its output parses to the intended events. A commit index is logged
// only on a MsgApp, and only if it is known.
func TestLoggingHelpers(t *testing.T) {
	OnlyLong(t)
	want := []string{
		`{"node":"1","kind":"boot","term":3,"vote":"0","last":7,"text":""}`,
		`{"node":"3","kind":"hardstate","term":3,"last":7}`,
		`{"node":"2","kind":"hardstate","term":3,"vote":"1","last":7}`,
		`{"node":"1","kind":"sent","type":"MsgApp","from":"1","to":"2","term":3,"index":7,"log_term":1,"entries":2,"commit":6,"reject":false}`,
		`{"node":"2","kind":"received","type":"MsgApp","from":"1","to":"2","term":3,"index":7,"log_term":1,` +
			`"entries":2,"commit":0,"reject":false}`,
		`{"node":"2","kind":"sent","type":"MsgAppResp","from":"2","to":"1","term":3,"index":9,"entries":0,"reject":false}`,
		`{"node":"1","kind":"send_failed","type":"MsgApp","from":"1","to":"3","term":3,"index":7,"log_term":1,` +
			`"entries":2,"reject":false,"text":"dial 3: refused"}`,
		`{"node":"2","kind":"appended","term":3,"index":9,"last":9}`,
		`{"node":"1","kind":"entry","term":3,"index":8}`,
		`{"node":"1","kind":"applied","index":8}`,
		`{"node":"3","kind":"panic","term":3,"text":"bad page"}`,
	}
	for _, h := range helpers {
		t.Run(h.language, func(t *testing.T) {
			try := tries[h.language]
			code := h.code()
			if n := strings.Count(code, "\n"); n > 60 {
				t.Errorf("the helper has %d lines", n)
			}
			if tool := try.commands[0][0]; !installed(tool) {
				t.Skipf("%s is not installed", tool)
			}
			if h.language == "TypeScript" {
				code = typeOfTypeScript.ReplaceAllString(code, "")
			}
			end := ";\n"
			if h.language == "Python" {
				end = "\n"
			}
			message, fact, state := try.name("raftMessage"), try.name("raftFact"), try.name("raftState")
			program := try.before + strings.Join([]string{
				state + `(1, "boot", 3, -1, 7)`,
				state + `(3, "hardstate", 3, 0, 7)`,
				state + `(2, "hardstate", 3, 1, 7)`,
				message + `(1, "sent", "MsgApp", 2, 3, 7, 1, 2, 6, ` + try.no + `, "")`,
				message + `(2, "received", "MsgApp", 1, 3, 7, 1, 2, 0, ` + try.no + `, "")`,
				message + `(2, "sent", "MsgAppResp", 1, 3, 9, 0, 0, 0, ` + try.no + `, "")`,
				message + `(1, "send_failed", "MsgApp", 3, 3, 7, 1, 2, -1, ` + try.no + `, "dial 3: refused")`,
				fact + `(2, "appended", 3, 9, "")`,
				fact + `(1, "entry", 3, 8, "")`,
				fact + `(1, "applied", 3, 8, "")`,
				fact + `(3, "panic", 3, 0, "bad\n\"page\\")`,
			}, end) + end + try.after
			dir := t.TempDir()
			for name, text := range map[string]string{try.file: program, try.helper: code} {
				if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
					t.Fatal(err)
				}
			}
			var out []byte
			for _, c := range try.commands {
				cmd := exec.Command(c[0], c[1:]...)
				var stderr bytes.Buffer
				cmd.Dir, cmd.Stderr = dir, &stderr
				var err error
				if out, err = cmd.Output(); err != nil {
					t.Fatalf("%s: %v\n%s", c, err, &stderr)
				}
			}
			log := filepath.Join(dir, "all.log")
			if err := os.WriteFile(log, out, 0o600); err != nil {
				t.Fatal(err)
			}
			var read, warnings bytes.Buffer
			if err := events(t.Context(), []string{log}, parser.Options{}, newMeter(io.Discard, true), &read, &warnings); err != nil || warnings.Len() > 0 {
				t.Fatalf("%v, %s\n%s", err, &warnings, out)
			}
			lines := strings.Split(strings.TrimSpace(read.String()), "\n")
			if len(lines) != len(want) {
				t.Fatalf("%d events of %d lines:\n%s", len(lines), len(want), out)
			}
			for i, l := range lines {
				if got, want := meaning(t, l), meaning(t, want[i]); !reflect.DeepEqual(got, want) {
					t.Errorf("line %d is read as\n%v, not\n%v", i+1, got, want)
				}
			}
			rep, err := analysis.Diagnose(t.Context(), analysis.Query{Inputs: []string{log}})
			if err != nil || rep.Inputs[0].Events != int64(len(want)) {
				t.Errorf("analyze: %v, %+v", err, rep)
			}
		})
	}
}

// installed reports whether a tool runs. Some machines have a stub that only prints installation instructions.
func installed(tool string) bool {
	return exec.Command(tool, "--version").Run() == nil
}

// meaning formats an event without its time and position. Helpers escape JSON differently, so only the words of a text are
// compared.
func meaning(t *testing.T, line string) string {
	t.Helper()
	var e model.Event
	if err := json.Unmarshal([]byte(line), &e); err != nil {
		t.Fatal(err)
	}
	text := strings.Join(strings.FieldsFunc(e.Text, func(r rune) bool { return strings.ContainsRune(" \n\"\\", r) }), " ")
	e.Text = ""
	return fmt.Sprintf("%s %s %s", e.Node, &e, text)
}
