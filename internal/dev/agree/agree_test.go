package agree

import (
	"flag"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/raftdiag/raftdiag/internal/dev/corpus"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
)

const root = "../../.."

// listRecordings returns the files of each stored run by its name, or else the traces that $RECORDINGS matches.
func listRecordings(t *testing.T) map[string][]string {
	runs := map[string][]string{}
	if pattern := os.Getenv("RECORDINGS"); pattern != "" {
		for _, trace := range corpus.Glob(t, pattern) {
			runs[trace] = []string{trace}
		}
		return runs
	}

	for _, trace := range corpus.Glob(t, root+"/internal/dev/calls/testdata/traces/*/*/trace.log.gz") {
		runs[filepath.Dir(trace)] = []string{trace}
	}
	for _, record := range corpus.Glob(t, root+"/examples/bugs/testdata/*/run.json", root+"/fixtures/*/expect.json") {
		folder := filepath.Dir(record)
		runs[folder] = corpus.Glob(t, folder+"/*.log*")
	}
	return runs
}

func TestRecordings(t *testing.T) {
	var mu sync.Mutex
	applied := map[string]int{}

	// A law that applies to nothing proves nothing. -run may select a recording to which some do not apply.
	isWholeRun := sweep.IsFull() && os.Getenv("RECORDINGS") == "" && !strings.Contains(flag.Lookup("test.run").Value.String(), "/")
	t.Cleanup(func() {
		for _, l := range laws {
			t.Logf("%s applies to %d runs", l.name, applied[l.name])
			if applied[l.name] == 0 && isWholeRun {
				t.Errorf("the law %s applies to no recording", l.name)
			}
		}
	})

	runs := listRecordings(t)
	for _, name := range sweep.Every(12, slices.Sorted(maps.Keys(runs))) {
		t.Run(strings.TrimPrefix(name, root+"/"), func(t *testing.T) {
			t.Parallel()

			names, err := Check(t.Context(), model.NoTest, runs[name]...)
			if err != nil {
				t.Error(err)
			}

			mu.Lock()
			defer mu.Unlock()
			for _, name := range names {
				applied[name]++
			}
		})
	}
}

// Each law must notice a report that contradicts it.
func TestLawsNoticeBreaches(t *testing.T) {
	lastRow := func(s *subject) *model.HypothesisRow {
		rows := s.report.Answer.Hypotheses
		return &rows[slices.IndexFunc(rows, func(row model.HypothesisRow) bool { return row.ID == "H5" })]
	}
	damages := map[string]func(*subject){
		"pairs":     func(s *subject) { s.listed = s.passages()[1:] },
		"clock":     func(s *subject) { s.passages()[0].Low = nil },
		"sums":      func(s *subject) { s.report.Groups[0].Ledgers.Pairs[0].Sent++ },
		"rows":      func(s *subject) { s.screen = strings.ReplaceAll(s.screen, "H5", "") },
		"point":     func(s *subject) { lastRow(s).Mark = model.MarkBroken },
		"exit":      func(s *subject) { s.report.Answer.State = model.Fine },
		"outputs":   func(s *subject) { s.report.Answer.State = "stuck" }, // which no output has a label for
		"container": nil,                                                  // it reads the trace again
	}

	for _, l := range laws {
		damage, ok := damages[l.name]
		if !ok {
			t.Errorf("the law %s has no damage", l.name)
		}
		if damage == nil {
			continue
		}

		s, err := open(t.Context(), model.NoTest, root+"/internal/dev/calls/testdata/traces/etcd/never-stepped/trace.log.gz")
		if err != nil {
			t.Fatal(err)
		}
		damage(s)
		if breaches, _ := l.check(s); len(breaches) == 0 {
			t.Errorf("the law %s does not notice its damage", l.name)
		}
		if err := s.logs.Close(); err != nil {
			t.Error(err)
		}
	}
}
