package parser

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/raftdiag/raftdiag/internal/dev/packgen"
	"github.com/raftdiag/raftdiag/parser/internal/builtin"
	"github.com/raftdiag/raftdiag/systems"
)

// allPacks reads the built-in packs as it would a user's, with their samples and positions.
var allPacks = sync.OnceValues(func() (*Described, error) {
	var folders []string
	for _, name := range systems.Names() {
		folders = append(folders, filepath.Join("..", "systems", string(name)))
	}
	return ReadFormats(folders...)
})

func loadAllPacks(t testing.TB) *Described {
	t.Helper()
	f, err := allPacks()
	if err != nil {
		t.Fatal(err)
	}
	return f
}

// Each sample matches its own rule, not an earlier one, and yields the expected event.
func TestPackSamples(t *testing.T) {
	for _, trial := range loadAllPacks(t).Try() {
		if len(trial.Problems) > 0 {
			t.Errorf("%s: %s\ngives %s\n%s", trial.At, trial.Line, trial.Got, strings.Join(trial.Problems, "\n"))
		}
	}
}

func TestPacksAreGenerated(t *testing.T) {
	files, err := packgen.Files("..")
	if err != nil {
		t.Fatal(err)
	}
	for name, want := range files {
		got, err := os.ReadFile(filepath.Join("..", name))
		if err != nil || !bytes.Equal(got, want) {
			t.Errorf("%s is stale: run go generate ./systems", name)
		}
	}
}

// maxUnverified is how many built-in rules have no sample. It may only fall.
const maxUnverified = 878

func TestPackRulesHaveSamples(t *testing.T) {
	rules, unverified := 0, 0
	for _, d := range loadAllPacks(t).set.Dialects {
		for _, r := range rulesOf(d) {
			rules++
			if r.Unverified {
				unverified++
			} else if len(r.Samples) == 0 {
				t.Errorf("%s: the rule has no sample, and is not marked as unverified", r.At)
			}
		}
	}
	t.Logf("%d rules: %d with a sample, %d unverified", rules, rules-unverified, unverified)
	if unverified > maxUnverified {
		t.Errorf("%d rules are unverified, and at most %d may be: give each new rule a real line as its sample", unverified, maxUnverified)
	}
}

// Every name in order.yaml exists, since one that does not would order nothing.
func TestPackOrder(t *testing.T) {
	order := builtin.Table.Order
	for _, name := range order.Dialects {
		if !slices.Contains(Shown(), name) {
			t.Errorf("unknown format %q", name)
		}
	}
	for _, row := range order.Detection {
		name, text, _ := strings.Cut(row, " ")
		if !slices.ContainsFunc(builtin.Table.Entries, func(e systems.Entry) bool {
			return string(e.Name) == name && (text == "" || slices.Contains(e.Detect, text))
		}) {
			t.Errorf("detection: no pack has %q", row)
		}
	}
	for _, name := range order.Systems {
		if systems.Builtin(name) == nil {
			t.Errorf("no pack is called %q", name)
		}
	}
}

func TestSampleWithoutItsTimeAndLevel(t *testing.T) {
	formats, err := ParseFormats("my.yaml", []byte(`envelopes:
  - name: ferry-log
    line: "ferry <{self:name}> {msg}"
    samples: [{line: "ferry <dock2> hello", time: 2025-10-20T12:00:00Z, level: warn}]`))
	if err != nil {
		t.Fatal(err)
	}

	want := []string{"level is none, not warn", "time is none, not 2025-10-20T12:00:00Z"}
	if trials := formats.Try(); len(trials) != 1 || !slices.Equal(trials[0].Problems, want) {
		t.Errorf("got %+v, want %q", trials, want)
	}
}

func TestOwnPrintIsNoLineOfRaftRs(t *testing.T) {
	for line, isRead := range map[string]bool{
		"committing index 93": true, "committing index 93, of 95": false, "persisted index 93 to a file": false,
	} {
		if _, ok := loadAllPacks(t).ReadLine("[worker 1] " + line); ok != isRead {
			t.Errorf("%q is read: %t", line, ok)
		}
	}
}
