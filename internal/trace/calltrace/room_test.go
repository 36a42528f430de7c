package calltrace

import (
	"iter"
	"math"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func joinRecording(t *testing.T, path string) *Trace {
	trace := &Trace{}
	t.Cleanup(func() { trace.Close() })

	if err := trace.readFile(saveFiles(t, strings.Join(readLines(t, path, math.MaxInt), "\n"))[0]); err != nil {
		t.Fatal(err)
	}
	if err := trace.Join(TestOfThread); err != nil {
		t.Fatal(err)
	}
	return trace
}

// erasing overwrites the parts of each borrowed call as soon as the loop goes on, which the next call may or may not do.
func erasing(calls iter.Seq2[*Call, *Record]) iter.Seq2[*Call, *Record] {
	return func(yield func(*Call, *Record) bool) {
		for c, r := range calls {
			if !yield(c, r) {
				return
			}
			if c != nil && c.Op != New && c.room != nil {
				clear(c.room.arguments)
				clear(c.room.works)
				clear(c.room.stored)
				clear(c.room.details)
				clear(c.room.hardStates)
				clear(c.room.messages)
				clear(c.room.entries)
				clear(c.room.progress)
			}
		}
	}
}

// No event is derived from a part of a borrowed call that a later one has overwritten, and no pass writes to a shared part.
func TestBorrowedCallsGiveSameEvents(t *testing.T) {
	paths, _ := filepath.Glob("../../dev/calls/testdata/traces/*/*/trace.log.gz") // the pattern is valid
	compared := 0
	for _, path := range paths {
		trace := joinRecording(t, path)
		eventsOf := func(life lifetime) (events []model.Event) {
			for _, s := range trace.segments {
				s.emit = func(e *model.Event) { events = append(events, *e) }
			}
			trace.emit(erasing(trace.replay(life)))
			return events
		}

		want := eventsOf(owned)
		if !reflect.DeepEqual(eventsOf(borrowed), want) {
			t.Errorf("%s: the events of borrowed calls differ", path)
		}
		compared += len(want)

		d := &trace.dictionary
		shared := []any{d.noArguments, d.noWork, d.noStored, d.noDetails, d.noTrouble}
		if !reflect.DeepEqual(shared, []any{Arguments{}, Work{}, Stored{}, Details{}, Trouble{}}) {
			t.Errorf("%s: a shared part is not empty", path)
		}
	}

	if compared < 10_000 {
		t.Errorf("only %d events were compared", compared)
	}
}

func TestBorrowedCallsSeldomAllocate(t *testing.T) {
	trace := joinRecording(t, "../../dev/calls/testdata/traces/hashicorp/store-failed/trace.log.gz")
	allocations := testing.AllocsPerRun(1, func() {
		for range trace.merge(borrowed) {
		}
	})

	if calls := trace.Clusters[0].Calls; int(allocations) > calls/4 {
		t.Errorf("%v allocations for %d calls", allocations, calls)
	}
}
