package timeline

import (
	"fmt"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// Each group gets a copy of the lines that name no group. With many groups, a flood is cut to its ends, and a rare line stays.
func TestCommonLinesAreThinned(t *testing.T) {
	const flood, keptAtEachEnd = manyCommon + 1, 64

	for groups, want := range map[int]int{manyGroups: flood, manyGroups + 1: 2 * keptAtEachEnd} {
		var events []model.Event
		add := func(kind model.Kind, group string) {
			events = append(events, model.Event{Kind: kind, Node: 1, Group: group,
				Pos: model.Position{Source: "n1.log", Line: int64(len(events) + 1)}})
		}
		for g := range groups {
			add(model.Booted, fmt.Sprint("g", g))
		}
		for i := range flood {
			if i == flood/2 {
				add(model.StorageFailed, "")
			}
			add(model.SendFailed, "")
		}

		all := load(events)
		lane := all.Build("g0")[0].Lane(1)
		lo, hi := lane.Bounds()
		if got := lane.Count(model.SendFailed, lo, hi); got != want || all.Thinned != int64(flood-want) {
			t.Errorf("%d groups: %d lines kept and %d left out, want %d kept", groups, got, all.Thinned, want)
		}
		if lane.Count(model.StorageFailed, lo, hi) != 1 || lane.End().Event().Pos.Line != int64(len(events)) {
			t.Errorf("%d groups: the rare line or the last one is missing", groups)
		}
	}
}

func TestWindowHasItsRows(t *testing.T) {
	life := buildScript(t, "1 1 proposing; 1 2 proposing; 1 3 proposing; 1 4 proposing")

	w, release := life.Window(Cut{1: 1}, Cut{1: 3})
	defer release()
	if lo, hi := w.Lane(1).Bounds(); lo != 1 || hi != 3 {
		t.Errorf("the window has the rows [%d, %d), want [1, 3)", lo, hi)
	}
}
