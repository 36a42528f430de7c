package parser

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
)

// readRecords returns the events of a log, and the warnings about its records.
func readRecords(t *testing.T, path string, o Options, show func(*model.Event) string) (lines []string) {
	o.Workers = 1
	o.Open = func(string, int) func(*model.Event) {
		return func(e *model.Event) {
			if e.Kind != model.SymptomSeen {
				lines = append(lines, show(e))
			}
		}
	}

	res, err := Read(t.Context(), []string{path}, o)
	if err != nil {
		t.Fatal(err)
	}
	defer res.Close()
	return slices.Concat(lines, res.all[0].recordNotes(), res.all[0].badValueNotes())
}

// TestRecords runs testdata/records.txt: "read" prints the events of its lines, and "map" sets a format file for the next one.
func TestRecords(t *testing.T) { runRecordScript(t, "testdata/records.txt", showWithNames) }

// TestDocumented runs such a script on the documented statements, and also prints each event's time.
func TestDocumented(t *testing.T) {
	runRecordScript(t, "testdata/documented.txt", func(e *model.Event) string {
		return e.Time.Time().Format("15:04:05.000 ") + showWithNames(e)
	})
}

func runRecordScript(t *testing.T, script string, show func(*model.Event) string) {
	var o Options
	datadriven.RunTest(t, script, func(t *testing.T, d *datadriven.TestData) string {
		path := filepath.Join(t.TempDir(), "app.log")
		err := os.WriteFile(path, []byte(d.Input+"\n"), 0o600)
		if err != nil {
			t.Fatal(err)
		}

		out := "ok"
		switch d.Cmd {
		case "map":
			o.Formats, err = ParseFormats("my.yaml", []byte(d.Input))
		default:
			out = strings.Join(readRecords(t, path, o, show), "\n")
			o.Formats = nil
		}
		if err != nil {
			return err.Error()
		}
		return strings.ReplaceAll(out, path, "app.log")
	})
}

func showWithNames(e *model.Event) string {
	names := model.NodeNames{}
	if e.Trace.Names != nil {
		for _, name := range *e.Trace.Names {
			names.Add(name)
		}
	}
	return names.Replace(e.Node.String() + ": " + e.String())
}

// The fast path and the size of the blocks change no event.
func TestLayoutsChangeNothing(t *testing.T) {
	paths, err := filepath.Glob("../fixtures/loggers/*/appends-rejected/*")
	if err != nil || len(paths) == 0 {
		t.Fatal("no recordings", err)
	}

	for _, path := range sweep.Every(8, paths) {
		slow := readRecords(t, path, Options{parsesAll: true}, (*model.Event).Line)
		fast := readRecords(t, path, Options{block: 1000}, (*model.Event).Line)
		if len(slow) == 0 || !slices.Equal(slow, fast) {
			t.Errorf("%s: the %d events of the general path differ from the %d of the fast one", path, len(slow), len(fast))
		}
	}
}

// In any notation, the fast path takes each value from its own line.
func TestLayoutsOfStatements(t *testing.T) {
	script, err := os.ReadFile("testdata/documented.txt")
	if err != nil {
		t.Fatal(err)
	}

	_, notations, _ := strings.Cut(string(script), "Each line is the same append.\nread\n")
	notations, _, _ = strings.Cut(notations, "----")
	value := regexp.MustCompile(`(node|peer|term)(['"]?[=:] ?"?)\d`)
	for notation := range strings.Lines(notations) {
		var log strings.Builder
		for i := range 40 {
			log.WriteString(value.ReplaceAllStringFunc(notation, func(pair string) string {
				n := map[byte]int{'n': 1 + i%3, 'p': 1 + (i+1)%3, 't': 1 + i/8}[pair[0]]
				return fmt.Sprint(pair[:len(pair)-1], n)
			}))
		}

		path := write(t, "app.log", []byte(log.String()))
		slow := readRecords(t, path, Options{parsesAll: true}, (*model.Event).Line)
		fast := readRecords(t, path, Options{}, (*model.Event).Line)
		if len(slow) != 40 || !slices.Equal(slow, fast) {
			t.Errorf("%sthe general path gives\n%s\nand the fast one\n%s", notation, strings.Join(slow, "\n"), strings.Join(fast, "\n"))
		}
	}
}
