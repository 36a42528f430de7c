package screen

import (
	"slices"
	"testing"
)

func TestProcedureLines(t *testing.T) {
	p := &Procedure{Title: "Replace m3.", Destroys: "the data of m3", NotWhen: "there is no leader", Keep: "a copy of its directory.",
		Steps: []Step{{Text: "Remove it.", Run: []string{"etcdctl member remove 3"}}, {Text: "Start it again."}}}

	want := []string{
		"Replace m3. Loses the data of m3. Do not do this if there is no leader. Keep a copy of its directory.",
		"1. Remove it.",
		"    etcdctl member remove 3",
		"2. Start it again.",
	}
	if got := p.Lines(); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
