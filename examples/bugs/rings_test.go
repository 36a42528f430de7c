package main

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/model"
)

var (
	ringsDir  = flag.String("rings", "testdata/rings", "the folder with a folder for each recording of the flight recorder")
	ringSeeds = flag.Uint64("seeds", 1, "variants for each law and recording")
)

// ringLaws are the changes to a recording that must not lead to another diagnosis.
var ringLaws = []struct {
	name       string
	variations []variation
	mayWeaken  bool
}{
	{"clocks", []variation{shiftClock}, false},
	{"ends", []variation{copyEarly}, true},
	{"window", []variation{keepTenSeconds}, true},
	{"starts", []variation{wrapAnywhere}, true},
	{"hole", []variation{keepBothEnds, copyEarly}, true},
	{"all", []variation{keepTenSeconds, copyEarly, shiftClock}, true},
}

// A diagnosis is the part of an answer that the laws compare. A guess is no cause.
type diagnosis struct {
	state       model.AnswerState
	points      string // the failure point, or those that are left open
	cause, line string
	isUnsafe    bool
	effects     string // what the report finds beside that line; naming only one of those is weaker
}

func diagnoseRings(t *testing.T, rings []ring) (diagnosis, string) {
	dir := t.ArtifactDir()
	writeRings(t, dir, rings)
	report, err := diagnose.Files(t.Context(), dir)
	if err != nil {
		t.Fatal(err)
	}

	a := report.Answer
	if len(a.Withdrawn) > 0 {
		t.Errorf("withdrawn claims: %+v", a.Withdrawn)
	}

	if report.Groups[0].Replay.IsIncomplete && strings.Contains(a.Detail, "been stuck") && !strings.Contains(a.Detail, "at least") {
		t.Errorf("a window states an exact wait: %s", a.Detail)
	}

	d := diagnosis{state: a.State, points: strings.Join(a.OpenPoints, " "), isUnsafe: a.Unsafe}
	if a.State == model.Recovered || a.State == model.Fine { // a window may lack a past incident
		return diagnosis{state: model.Fine}, a.Headline
	}
	if a.FailurePoint != nil && d.points == "" {
		d.points = *a.FailurePoint
	}

	if len(a.Deviations) > 0 && a.Deviations[0].Explains {
		d.cause = a.Deviations[0].Rule
		d.effects = strings.Join(listCauses(&report.Groups[0]), " ")
		if at := a.Deviations[0].Location; at != nil {
			d.line = fmt.Sprint(at.File, ":", at.Line)
		}
	} else if a.Cause != nil && a.Certainty != model.Possible {
		d.cause = *a.Cause
	}
	return d, a.Headline + " " + a.Because
}

// listCauses returns all the causes that a report finds in a group.
func listCauses(g *model.Group) (names []string) {
	for _, d := range g.Replay.Deviations {
		if d.Cause != nil {
			names = append(names, *d.Cause)
		}
	}
	for _, e := range g.Episodes {
		for _, c := range e.Causes {
			names = append(names, c.Name)
		}
	}
	return names
}

// isWeakerThan reports whether d leaves out parts of whole, and contradicts none.
func (d diagnosis) isWeakerThan(whole diagnosis) bool {
	isPart := func(part, of string) bool { return part == "" || part == of }
	excludes := func(point string) bool { return !slices.Contains(strings.Fields(d.points), point) }

	fitsState := d.state == whole.state || d.state == model.Open
	fitsPoints := d.points == "" || !slices.ContainsFunc(strings.Fields(whole.points), excludes)
	fitsCause := isPart(d.cause, whole.cause) || slices.Contains(strings.Fields(whole.effects), d.cause)
	return fitsState && fitsPoints && fitsCause && isPart(d.line, whole.line) && (whole.isUnsafe || !d.isUnsafe)
}

// TestRingLaws varies the recordings of TestRecordRings. With -artifacts, it keeps the files of each variant.
func TestRingLaws(t *testing.T) {
	dirs, _ := filepath.Glob(filepath.Join(*ringsDir, "*"))
	if len(dirs) == 0 {
		t.Fatalf("no recording in %s", *ringsDir)
	}

	for i, dir := range dirs {
		t.Run(filepath.Base(dir), func(t *testing.T) {
			t.Parallel()

			rings := readRings(t, dir)
			whole, text := diagnoseRings(t, rings)
			t.Logf("whole: %v: %s", whole, text)
			if isHealthy := strings.Contains(filepath.Base(dir), "healthy"); isHealthy != (whole.state == model.Fine) {
				t.Fatal("the whole recording has the wrong state")
			}

			for _, law := range ringLaws {
				for seed := range *ringSeeds {
					t.Run(fmt.Sprint(law.name, "-", seed), func(t *testing.T) {
						got, text := diagnoseRings(t, vary(rings, rand.New(rand.NewPCG(seed, uint64(i))), law.variations))
						got.effects = whole.effects

						switch {
						case got == whole:
						case law.mayWeaken && got.isWeakerThan(whole):
							t.Logf("weaker: %v: %s", got, text)
						default:
							t.Errorf("got %v: %s", got, text)
						}
					})
				}
			}
		})
	}
}
