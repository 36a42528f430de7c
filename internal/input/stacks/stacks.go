// Package stacks explains a failed Go test by its stacks: a panic, a data race, a blocked call or a held mutex.
package stacks

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/internal/input/godump"
	"github.com/raftdiag/raftdiag/internal/input/testfail"
	"github.com/raftdiag/raftdiag/model"
)

// A Program is what is known beyond a test's output. The zero value is nothing.
type Program struct {
	Record    Record
	AtFailure []*godump.Goroutine            // see ParseFailure
	Channel   func(model.Location) *Channel  // that of the send at the location, or nil if it is unknown; may be nil
	Sections  func(model.Location) []Section // those of the location's file, if its source is available; may be nil
	Refuse    func(error)                    // is told why the dump in the output is ignored; may be nil
}

// Explain returns what the stacks in a test's output show about a failure of some kind, best first.
func Explain(f *model.TestFailure, kind testfail.Kind, output *godump.Reader, p Program) (found []model.Deviation) {
	if d := explainGoroutines(f, kind, output, p); d != nil {
		// A held mutex can make a test wait, but cannot give it a wrong result.
		d.IsSuspect = !d.Explains && (kind.IsStall() || kind == testfail.Unknown)
		found = append(found, *d)
	}

	race := explainRace(output.Races)
	switch {
	case race == nil:
	case kind == testfail.Race:
		race.Explains = true
		found = slices.Insert(found, 0, *race)
	default: // a race can cause any failure, and many cause none
		race.IsSuspect = true
		race.Certainty = model.Possible
		found = append(found, *race)
	}
	return found
}

// explainGoroutines chooses between the dump in the output and the stacks that run --trace has recorded. It may return nil.
func explainGoroutines(f *model.TestFailure, kind testfail.Kind, output *godump.Reader, p Program) (d *model.Deviation) {
	printed := output.Goroutines
	if kind == testfail.Panic {
		return explainPanic(f, printed)
	}

	if output.Err != nil {
		printed = nil
		if p.Refuse != nil {
			p.Refuse(output.Err)
		}
	}

	switch {
	case len(printed) > 0 && kind == testfail.Hang:
		held := newDump(printed, p, true).explain()
		d = cmp.Or(explainHiddenPanic(printed, true), preferCertain(held, explainDeadlock(f.Message, printed)))
	case len(printed) > 0 && len(p.Record.Holds) == 0: // the cleanup hung after an assertion failed
		d = cmp.Or(explainHiddenPanic(printed, false), newDump(printed, p, false).explain())
	default:
		d = cmp.Or(explainHiddenPanic(p.AtFailure, false), newDump(p.Record.Goroutines, p, false).explain())
	}

	if d == nil {
		return explainUnreadSend(p.AtFailure, p)
	}
	return d
}

// preferCertain returns a, unless that is nil or a guess and there is b.
func preferCertain(a, b *model.Deviation) *model.Deviation {
	if a != nil && a.Certainty == model.Possible {
		return cmp.Or(b, a)
	}
	return cmp.Or(a, b)
}

func isHarness(f godump.Frame) bool { return testfail.Harness.MatchString(f.Name + " " + f.File) }
func isTest(f godump.Frame) bool    { return strings.HasSuffix(f.File, "_test.go") || isHarness(f) }

// lockWrapper matches the wrappers of a mutex: if one blocks or panics, its caller is at fault.
var lockWrapper = regexp.MustCompile(`(?i)\.[rw]?(un)?lock$`)

// userFrames returns the frames in which the user may have made a mistake, or else all in the module.
func userFrames(g *godump.Goroutine) []godump.Frame {
	frames := slices.DeleteFunc(g.Own(), func(f godump.Frame) bool { return isHarness(f) || lockWrapper.MatchString(f.Name) })
	if len(frames) == 0 {
		return g.Own()
	}
	return frames
}

// top returns the innermost of userFrames, of which g must have one.
func top(g *godump.Goroutine) model.Location { return userFrames(g)[0].Location() }

// newDeviation returns a deviation at the top of g, whose part in it is label.
func newDeviation(broken *rule.Rule, g *godump.Goroutine, label, summary string) *model.Deviation {
	at := godump.Locations(userFrames(g))
	d := &model.Deviation{Rule: broken.Name, Parts: []string{testfail.Part}, Count: 1, Nodes: []string{}, Location: &at[0],
		Basis: model.ObservedBasis, Callers: at[1:], Summary: summary, NextStep: broken.NextStep(model.UnknownSystem)}
	addStack(d, g, label)
	return d
}

// addStack adds a goroutine to a deviation, where equal stacks are counted. The first two are also its proof.
func addStack(d *model.Deviation, g *godump.Goroutine, label string) {
	const (
		mostStacks = 8
		mostQuotes = 2
	)

	s := g.Stack(label)
	for i, o := range d.Stacks {
		if o.Label == label && slices.EqualFunc(o.Frames, s.Frames, isSameLine) {
			d.Stacks[i].Count++
			return
		}
	}

	if len(d.Stacks) < mostStacks {
		d.Stacks = append(d.Stacks, s)
	}

	if len(d.Proof) < mostQuotes {
		q := g.Shown
		q.Says = label
		d.Proof = append(d.Proof, q)
	}
}

func isSameLine(a, b model.Location) bool { return a.File == b.File && a.Line == b.Line }

func relate(d *model.Deviation, label string, at model.Location) {
	d.Related = append(d.Related, model.RelatedLocation{Label: label, Location: at})
}

func explainPanic(f *model.TestFailure, all []*godump.Goroutine) *model.Deviation {
	// The runtime prints the goroutine that panicked first.
	if len(all) == 0 || len(all[0].Own()) == 0 {
		return nil
	}
	panicked := &rule.Rule{Name: "panic", Step: "Read the code at the top frame of the panic, and check what its callers pass to it"}
	d := newDeviation(panicked, all[0], "panicked",
		"The process panicked: "+strings.TrimSuffix(strings.TrimPrefix(f.Message, "panic: "), ".")+".")
	d.Parts = []string{"panic"}
	d.Must = true
	d.Explains = true
	d.Proof = []model.Quote{f.Shown}
	return d
}

// explainRace leads with the function that is in most reports, which is probably the one without the lock; on a tie, with the read.
func explainRace(races []godump.Race) *model.Deviation {
	var sides []godump.Race
	reports := map[string]int{}
	for _, r := range races {
		for i, g := range r {
			if len(g.Own()) == 0 {
				continue
			}
			sides = append(sides, godump.Race{g, r[1-i]})
			if !isHarness(userFrames(g)[0]) {
				reports[top(g).Function]++
			}
		}
	}

	if len(sides) == 0 {
		return nil
	}

	best := slices.MaxFunc(sides, func(a, b godump.Race) int {
		return cmp.Or(reports[top(a[0]).Function]-reports[top(b[0]).Function], prefer(a[0].State == "read", b[0].State == "read"))
	})
	g, other := best[0], best[1]
	d := newDeviation(testfail.DataRace, g, "one access",
		fmt.Sprintf("Data race: a %s in %s is not synchronized with a %s in ", g.State, top(g).Function, other.State))
	if len(other.Own()) == 0 {
		d.Summary += "another goroutine."
		return d
	}

	d.Summary += top(other).Function + "."
	relate(d, "races with the "+other.State+" at", top(other))
	addStack(d, other, "the other access")
	return d
}

// prefer orders true above false.
func prefer(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return 1
	}
	return -1
}
