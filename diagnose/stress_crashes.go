package diagnose

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/raftdiag/raftdiag/internal/input/crash"
	"github.com/raftdiag/raftdiag/model"
)

// A crashTally counts the panics and exceptions that the nodes of a stress run have survived. They fail no step, so a pass lists them.
type crashTally struct {
	mu    sync.Mutex
	kinds map[crashKind]*model.StressCrash
}

// A crashKind is the same for the repeats of a crash.
type crashKind struct {
	shape string
	file  string
	line  int
}

var wordWithDigit = regexp.MustCompile(`\w*\d\w*`)

// counting returns an opener that also counts, if the logs are those of a run.
func (t *crashTally) counting(run *journalSearch, open opener) opener {
	return func(source string, order int) func(*model.Event) {
		next := open(source, order)
		if run.found == nil {
			return next
		}

		return func(e *model.Event) {
			// Each kill breaks connections.
			if e.Symptom != nil && e.Symptom.What == crash.Survived && !crash.MayBeOfConnection(e.Text) {
				t.add(e)
			}
			next(e)
		}
	}
}

func (t *crashTally) add(e *model.Event) {
	seen := &model.StressCrash{Message: strings.Clone(e.Text), Source: e.Pos.Source, Line: e.Pos.Line, Times: 1}
	kind := crashKind{shape: wordWithDigit.ReplaceAllString(seen.Message, "#")}
	if site := e.Trace.Site; site != nil {
		seen.Frame, kind.file, kind.line = new(*site), site.File, site.Line
	}

	t.mu.Lock()
	defer t.mu.Unlock()

	// Logs are read in any order, and the example must not depend on that.
	if known := t.kinds[kind]; known != nil {
		times := known.Times + 1
		seen = slices.MinFunc([]*model.StressCrash{known, seen}, compareExamples)
		seen.Times = times
	}
	t.kinds[kind] = seen
}

func compareExamples(a, b *model.StressCrash) int {
	return cmp.Or(cmp.Compare(a.Source, b.Source), cmp.Compare(a.Line, b.Line))
}

// list returns the most frequent first.
func (t *crashTally) list() (crashes []model.StressCrash) {
	byFrequency := func(a, b *model.StressCrash) int { return cmp.Or(b.Times-a.Times, compareExamples(a, b)) }
	for _, c := range slices.SortedFunc(maps.Values(t.kinds), byFrequency) {
		crashes = append(crashes, *c)
	}
	return crashes
}
