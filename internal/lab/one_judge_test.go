package lab_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/internal/dev/simapp"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
)

// The same facts give the same state and hypothesis as statements, as event lines and through a mapping.
func TestOneJudge(t *testing.T) {
	const withoutMessages = 160 // no node ever sends one
	seeds := []uint64{withoutMessages}
	for seed := *firstSeed; seed < *firstSeed+countRuns(); seed++ {
		seeds = append(seeds, seed)
	}

	for _, seed := range seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			placed := simapp.DrawPlacements(seed)
			run, logs := simapp.SimulatePaper(paperraft.Draw(seed), placed)
			files, _ := writeStatements(seed, logs, placed)

			stated := analyze(t, fmt.Sprint("stated-", seed), files).Answer
			converted := analyze(t, fmt.Sprint("converted-", seed), toEventLines(t, files)).Answer
			if describeAnswer(stated) != describeAnswer(converted) {
				t.Errorf("-seed %d -runs 1: the statements give %s (%s), and the event lines %s (%s); %v; %v",
					seed, describeAnswer(stated), stated.Headline, describeAnswer(converted), converted.Headline, placed, run.Config)
			}

			style := simlog.Plain()
			style.Layout = simapp.DrawStyle(seed, logs).Layout
			stated, mapped := analyzeInOtherWords(t, seed, logs.Write(style))
			if describeAnswer(stated) != describeAnswer(mapped) || mapped.Guess != nil {
				t.Errorf("-seed %d -runs 1: the statements give %s (%s), and the mapping %s (%s), with the guess %v; %v; %v",
					seed, describeAnswer(stated), stated.Headline, describeAnswer(mapped), mapped.Headline, mapped.Guess, placed, run.Config)
			}
		})
	}
}

func describeAnswer(a *model.Answer) string {
	points := a.OpenPoints
	if a.FailurePoint != nil {
		points = []string{*a.FailurePoint}
	}
	return fmt.Sprintf("%s %v, unsafe: %t", a.State, points, a.Unsafe)
}

// toEventLines converts each file as raftdiag events does.
func toEventLines(t *testing.T, files []simlog.File) []simlog.File {
	dir := t.TempDir()
	paths, converted := make([]string, len(files)), make([]simlog.File, len(files))
	ofPath := map[string]*simlog.File{}
	for i, f := range files {
		paths[i], converted[i].Name = filepath.Join(dir, f.Name), f.Name
		ofPath[paths[i]] = &converted[i]
		if err := os.WriteFile(paths[i], f.Data, 0o600); err != nil {
			t.Fatal(err)
		}
	}

	read, err := parser.Read(t.Context(), paths, parser.Options{Workers: 1, Open: func(source string, _ int) func(*model.Event) {
		f := ofPath[source]
		return func(e *model.Event) { f.Data = append(e.AppendJSON(f.Data), '\n') }
	}})
	if err != nil {
		t.Fatal(err)
	}
	read.Close()
	return converted
}

// analyzeInOtherWords returns the answer for statements in JSON, and that for the same lines in words that only a mapping explains.
func analyzeInOtherWords(t *testing.T, seed uint64, files []simlog.File) (stated, mapped *model.Answer) {
	words, mapping := inventWords()
	formats, err := parser.ParseFormats("mapping.yaml", []byte(mapping))
	if err != nil {
		t.Fatal(err)
	}

	dir := t.TempDir()
	for _, f := range files {
		if err := os.WriteFile(filepath.Join(dir, f.Name), []byte(words.Replace(string(f.Data))), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	r, err := diagnose.Read(t.Context(), []string{dir}, diagnose.Options{Formats: formats})
	if err != nil {
		t.Fatal(err)
	}
	return analyze(t, fmt.Sprint("plain-", seed), files).Answer, r.Answer
}

// inventWords gives each text, type and key of the statements a number for a name, and returns the mapping for those.
func inventWords() (words *strings.Replacer, mapping string) {
	var pairs []string
	names := map[string]string{}
	rename := func(word, before, after string) string {
		if names[before+word] == "" {
			names[before+word] = fmt.Sprint("w", len(names))
			pairs = append(pairs, before+word+after, before+names[before+word]+after)
		}
		return names[before+word]
	}
	text := func(s *stage.Stage) string { return "'msg=" + rename(s.Text, `"msg":"`, `"`) + "'" }

	mapping = "mapping:\n  every:\n    - 'time={time}'\n"
	for key := range stage.NumKeys {
		if key != stage.MessageType && key != stage.Raft {
			mapping += fmt.Sprintf("    - '%s=\"{%s}\"'\n    - '%[1]s={%[2]s}'\n", rename(key.String(), `,"`, `":`), key.Hole())
		}
	}

	mapping += "  rules:\n    - {is: proposal, text: " + text(stage.Proposing) + "}\n"
	for _, m := range stage.Meanings {
		if m.Type != nil {
			mapping += fmt.Sprintf("    - {is: %s, text: [%s, 'type=%s']}\n", m.Name, text(m.Stage), rename(m.Type.Name, `:"`, `"`))
		} else if m.Stage != nil {
			mapping += fmt.Sprintf("    - {is: %s, text: %s}\n", m.Name, text(m.Stage))
		}
	}
	return strings.NewReplacer(pairs...), mapping
}
