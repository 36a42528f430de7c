package systems

import (
	"strings"
	"testing"
)

func TestFindFix(t *testing.T) {
	bug := Bug{Affects: []Releases{{"3.4.0", "3.4.9"}, {"3.5", "3.5.10"}}}
	for version, want := range map[Version]Version{"3.3.27": "", "3.4.0": "3.4.9", "3.4.9": "", "3.4.30": "", "3.5.9": "3.5.10", "3.5.10": "", "main": "", "": ""} {
		if got := bug.FindFix(version); got != want {
			t.Errorf("%q: the fix is %q, want %q", version, got, want)
		}
	}
}

func TestIsShownBy(t *testing.T) {
	bug := Bug{Signature: []string{"page {} already freed"}}
	if !bug.IsShownBy("panic: page 8 already freed") || bug.IsShownBy("already freed: page 8 ") {
		t.Error("the parts of a signature must stand in their order")
	}
}

func TestBugMistakes(t *testing.T) {
	for want, bug := range map[string]string{
		"is not a version": "affects: [{from: v1.0, fixed: 1.2}], signature: [a long enough text]",
		"is not later":     "affects: [{from: 1.10, fixed: 1.2}], signature: [a long enough text]",
		"has fewer than":   "affects: [{from: 1.0, fixed: 1.2}], signature: [error]",
	} {
		err := Decode(bugsFile, []byte("- {says: It fails., source: x, "+bug+"}"), new([]Bug))
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", bug, err, want)
		}
	}
}
