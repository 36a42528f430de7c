package timeline

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// filled returns the timelines of three sources that were added concurrently.
func filled(limit int) *Timelines {
	s := New()
	s.parts.limit = limit
	var wg sync.WaitGroup
	for node := range model.NodeID(3) {
		add := s.Open(fmt.Sprint("node", node+1), int(node))
		wg.Go(func() {
			groups := []string{"a", "b", "a", "c", "a"}
			for i := range 30000 {
				add(&model.Event{Kind: model.Applied, Set: model.HasIndex, Node: node + 1, Group: groups[i%len(groups)],
					Message: model.Message{Index: model.Index(i + 1)}, Time: model.Stamp(1e9 + i*1e6), Pos: model.Position{Line: int64(i + 1)}})
			}
		})
	}
	wg.Wait()
	return s.Finish(nil)
}

func allRows(t *Timelines) (rows []record) {
	for _, group := range t.Groups() {
		for _, l := range t.Build(group)[0].Lanes {
			rows = append(rows, l.col.all()...)
		}
	}
	return rows
}

func TestSpill(t *testing.T) {
	const limit = 32 << 10
	unlimited := filled(0)
	want := allRows(unlimited)
	if len(want) != 90000 {
		t.Fatalf("%d rows", len(want))
	}
	dir := t.TempDir()
	t.Run("rows beyond the limit go to a file without a name", func(t *testing.T) {
		t.Setenv("TMPDIR", dir)
		got := filled(limit)
		if !slices.Equal(allRows(got), want) {
			t.Error("the rows differ")
		}
		if used := got.store.parts.cut; used > 4*limit {
			t.Errorf("%d bytes of memory; %d without a limit", used, unlimited.store.parts.cut)
		}
		if left, _ := os.ReadDir(dir); len(left) > 0 {
			t.Errorf("left in the temporary directory: %v", left)
		}
	})
	t.Run("without temporary space they stay in memory", func(t *testing.T) {
		t.Setenv("TMPDIR", filepath.Join(dir, "missing"))
		if !slices.Equal(allRows(filled(limit)), want) {
			t.Error("the rows differ")
		}
	})
}
