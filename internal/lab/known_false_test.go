package lab_test

import (
	"flag"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/dev/sweep"
)

// knownFalse lists the graded runs whose answer is false. A line has the name of a run, a space and the class of its answer.
const knownFalse = "testdata/known-false.txt"

var (
	isNightly = flag.Bool("nightly", false, "grade the larger fixed ranges of seeds")
	prunes    = flag.Bool("prune", false, "remove the runs that are no longer false from "+knownFalse)
)

// A seedRange is how many seeds a test grades in each kind of run. The fixed ranges begin at 1.
type seedRange struct{ quick, full, nightly uint64 }

// list returns the seeds of this run. With -runs they are fresh, unless -seed is given.
func (r seedRange) list() (seeds []uint64) {
	first, count := uint64(1), sweep.Size(r.quick, r.full)
	if *isNightly {
		count = r.nightly
	}
	if isFlagSet("runs") {
		first, count = 1e6+rand.Uint64N(1e9), *runs // above the fixed ranges
	}
	if isFlagSet("seed") {
		first = *firstSeed
	}

	for i := range count {
		seeds = append(seeds, first+i)
	}
	return seeds
}

func isFlagSet(name string) (isSet bool) {
	flag.Visit(func(f *flag.Flag) { isSet = isSet || f.Name == name })
	return isSet
}

// checkKnown fails the test unless the list has the named run with this class. The class is "" if its answer is not false.
func checkKnown(t *testing.T, name, class, description string) {
	t.Helper()
	text, err := os.ReadFile(knownFalse)
	if err != nil {
		t.Fatal(err)
	}

	switch listed, rest := cutKnown(string(text), name); {
	case class == "" && listed == "":
	case class == listed:
		t.Logf("known false %q: %s", class, description)
	case class != "":
		t.Errorf("false, and not in %s: %s %s\n%s", knownFalse, name, class, description)
	case *prunes:
		if err := os.WriteFile(knownFalse, []byte(rest), 0o644); err != nil {
			t.Fatal(err)
		}
	default:
		t.Errorf("%s is no longer false, but still in %s (hint: run make prune)", name, knownFalse)
	}
}

// cutKnown returns the class that a list has for a run, or "", and the list without that run.
func cutKnown(list, name string) (class, rest string) {
	lines := slices.Collect(strings.Lines(list))
	for i, line := range lines {
		if class, ok := strings.CutPrefix(line, name+" "); ok {
			return strings.TrimSpace(class), strings.Join(slices.Delete(lines, i, i+1), "")
		}
	}
	return "", list
}

func TestCutKnown(t *testing.T) {
	const first, second = "TestX/12 unsafe\n", "TestX/1 fine in a stall\n"
	for name, want := range map[string][2]string{
		"TestX/1":  {"fine in a stall", first},
		"TestX/12": {"unsafe", second},
		"TestX/2":  {"", first + second},
	} {
		if class, rest := cutKnown(first+second, name); [2]string{class, rest} != want {
			t.Errorf("%s: got %q and %q, want %q", name, class, rest, want)
		}
	}
}
