package lab_test

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/internal/dev/statementlog"
	"github.com/raftdiag/raftdiag/internal/lab"
	"github.com/raftdiag/raftdiag/parser"
)

// The same facts give the same state and hypothesis as statements and as event lines.
func TestOneJudge(t *testing.T) {
	for seed := *firstSeed; seed < *firstSeed+*runs; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			placed := statementlog.DrawPlacements(seed)
			run, logs := statementlog.SimulatePaper(paperraft.Draw(seed), placed)
			files, _ := writeStatements(seed, logs, placed)

			stated := analyze(t, fmt.Sprint("stated-", seed), files).Answer
			converted := analyze(t, fmt.Sprint("converted-", seed), toEventLines(t, files)).Answer
			if describeAnswer(stated) != describeAnswer(converted) {
				t.Errorf("-seed %d -runs 1: the statements give %s (%s), and the event lines %s (%s); %v; %v",
					seed, describeAnswer(stated), stated.Headline, describeAnswer(converted), converted.Headline, placed, run.Config)
			}
		})
	}
}

func describeAnswer(a *raftdiag.Answer) string {
	points := a.OpenPoints
	if a.FailurePoint != nil {
		points = []string{*a.FailurePoint}
	}
	return fmt.Sprintf("%s %v, unsafe: %t", a.State, points, a.Unsafe)
}

// toEventLines converts each file as raftdiag events does.
func toEventLines(t *testing.T, files []lab.File) []lab.File {
	dir := t.TempDir()
	paths, converted := make([]string, len(files)), make([]lab.File, len(files))
	ofPath := map[string]*lab.File{}
	for i, f := range files {
		paths[i], converted[i].Name = filepath.Join(dir, f.Name), f.Name
		ofPath[paths[i]] = &converted[i]
		if err := os.WriteFile(paths[i], f.Data, 0o600); err != nil {
			t.Fatal(err)
		}
	}

	read, err := parser.Read(t.Context(), paths, parser.Options{Workers: 1, Open: func(source string, _ int) func(*raftdiag.Event) {
		f := ofPath[source]
		return func(e *raftdiag.Event) { f.Data = append(e.AppendJSON(f.Data), '\n') }
	}})
	if err != nil {
		t.Fatal(err)
	}
	read.Close()
	return converted
}
