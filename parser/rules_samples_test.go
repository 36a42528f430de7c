package parser

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/raftdiag/raftdiag/internal/packgen"
	"github.com/raftdiag/raftdiag/parser/internal/builtin"
	"github.com/raftdiag/raftdiag/systems"
)

// mostUnverified is how many built-in rules have no sample. It may only fall.
const mostUnverified = 878

// allPacks reads the built-in packs as it would a user's, with their samples and positions.
var allPacks = sync.OnceValues(func() (*Described, error) {
	f := &Described{}
	var problems []error
	for _, name := range systems.Names() {
		problems = append(problems, f.addPack(systems.Builtin(name)))
	}
	f.index()
	return f, errors.Join(problems...)
})

func loadAllPacks(t testing.TB) *Described {
	t.Helper()
	f, err := allPacks()
	if err != nil {
		t.Fatal(err)
	}
	return f
}

// Each sample reaches its own rule and no earlier one, and means what it says.
func TestPackSamples(t *testing.T) {
	for _, trial := range loadAllPacks(t).Try() {
		if len(trial.Problems) > 0 {
			t.Errorf("%s: %s\ngives %s\n%s", trial.At, trial.Line, trial.Got, strings.Join(trial.Problems, "\n"))
		}
	}
}

func TestPackRulesHaveSamples(t *testing.T) {
	rules, unverified, hooked := 0, 0, 0
	for _, d := range loadAllPacks(t).dialects {
		for _, r := range rulesOf(d) {
			rules++
			if r.Unverified {
				unverified++
			} else if len(r.Samples) == 0 {
				t.Errorf("%s: the rule has no sample, and is not marked as unverified", r.At)
			}
			if len(hooksOf(r)) > 0 {
				hooked++
			}
		}
	}
	t.Logf("%d rules: %d with a sample, %d unverified, %d with one of %d hooks", rules, rules-unverified, unverified, hooked, len(hooks))
	if unverified > mostUnverified {
		t.Errorf("%d rules are unverified, and at most %d may be: give each new rule a real line as its sample", unverified, mostUnverified)
	}
}

func hooksOf(r *systems.Rule) []string {
	names := []string{r.Hook}
	for _, c := range r.Cases {
		names = append(names, c.Hook)
	}
	return slices.DeleteFunc(names, func(name string) bool { return name == "" })
}

func TestPacksUseEveryHook(t *testing.T) {
	var used []string
	for _, d := range loadAllPacks(t).dialects {
		used = append(used, d.Hook, d.Finish)
		for _, r := range rulesOf(d) {
			used = append(used, hooksOf(r)...)
		}
	}
	for name := range hooks {
		if !slices.Contains(used, name) {
			t.Errorf("no pack names the hook %s", name)
		}
	}
}

func TestPacksAreGenerated(t *testing.T) {
	files, err := packgen.Files()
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
