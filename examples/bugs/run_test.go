package main

import (
	"os"
	"slices"
	"strings"
	"testing"
)

func TestEditsApplyOnce(t *testing.T) {
	for _, r := range runs {
		if _, err := r.editedFiles(".."); err != nil {
			t.Errorf("%s: %v", r.name, err)
		}
	}
	for _, b := range safetyBugs {
		if _, err := b.editedFiles(".."); err != nil {
			t.Errorf("%s: %v", b.name, err)
		}
	}
}

// Each recording shows the symptoms of its run, and has the nodes that the truth refers to.
func TestRecordingsShowTheirBugs(t *testing.T) {
	for _, r := range runs {
		o := readOutcome(t, r)
		for _, check := range r.shows {
			if !check.holds(o) {
				t.Errorf("%s: want %q, got %+v", r.name, check.says, o)
			}
		}
		for role := range strings.FieldsSeq(r.truth.nodes + " " + r.truth.also) {
			if len(o.resolve(role)) == 0 {
				t.Errorf("%s: no node has the role %q", r.name, role)
			}
		}
	}
}

func TestNoStaleNames(t *testing.T) {
	recordings, err := os.ReadDir("testdata")
	if err != nil {
		t.Fatal(err)
	}
	var names []string
	for _, dir := range recordings {
		names = append(names, dir.Name())
	}
	for _, name := range names {
		if name != "rings" && !slices.ContainsFunc(runs, func(r run) bool { return r.name == name }) {
			t.Errorf("%s is in testdata, and is not a run", name)
		}
	}
}
