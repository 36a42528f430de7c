package watch

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
)

// segmentLines is the length of a segment, which is no multiple of a block.
const segmentLines = 3000

func segmentText() []byte {
	return append(fmt.Appendf(nil, "%-99s\n", `{"call":{"pid":1,"op":"segment","started":1}}`), lines("a", 1, segmentLines-1)...)
}

func segmentPath(dir string, number int) string {
	return filepath.Join(dir, fmt.Sprintf("calls-etcd-1-1-1-%08d.jsonl", number))
}

// expectSegments checks that a text is a number of whole segments.
func expectSegments(t *testing.T, h parser.Held, count int) {
	t.Helper()
	if text, _ := io.ReadAll(h.Open()); !bytes.Equal(text, bytes.Repeat(segmentText(), count)) || h.Before%segmentLines != 0 {
		t.Errorf("%s has %d bytes from line %d, want %d segments", h.Name, len(text), h.Before+1, count)
	}
}

// Two hosts have files of equal names, which come and go between two diagnoses.
func TestRing(t *testing.T) {
	const onDisk = 5
	for limit, kept := range map[int64]int{1: leastSegments, 1_900_000: 3, DefaultHold: onDisk} {
		hosts := []string{t.TempDir(), t.TempDir()}
		w := newWatcher(Options{Inputs: hosts, Hold: limit})
		defer w.files.close()

		for newest := 1; newest <= 12; newest++ {
			var want []string
			for _, dir := range hosts {
				write(t, segmentPath(dir, newest), append(segmentText(), `{"time":`...))
				os.Remove(segmentPath(dir, newest-onDisk))
				for i := newest - kept + 1; i <= newest; i++ {
					want = append(want, segmentPath(dir, i))
				}
			}
			if newest < 6 || newest%3 != 0 {
				continue
			}
			if !w.files.started {
				w.files.scan(t.Context())
			}

			var got []string
			for _, h := range w.snapshot(t.Context()) {
				got = append(got, h.Name)
				expectSegments(t, h, 1)
			}
			if !slices.Equal(got, want) || len(w.files.parts) != 2*onDisk || len(w.files.readErrors()) > 0 {
				t.Errorf("limit %d: %d files are open\n got %v\nwant %v", limit, len(w.files.parts), got, want)
			}
		}
	}
}

func TestSegmentsInOneFile(t *testing.T) {
	for limit, kept := range map[int64]int{1: leastSegments, 1_100_000: 3} {
		path := filepath.Join(t.TempDir(), "trace.log")
		write(t, path, bytes.Repeat(segmentText(), 7))
		f := newFiles([]string{path}, nil, limit)
		defer f.close()
		f.scan(t.Context())

		for range 3 {
			expectSegments(t, f.snapshot()[0], kept)
			write(t, path, segmentText())
			f.readAll(t.Context())
		}
	}
}

func TestOutageOfRingIsOneIncident(t *testing.T) {
	for state, want := range map[model.AnswerState]int{model.Down: 1, model.Impaired: 2} {
		g := model.Group{
			Verdict: model.Fault,
			Replay:  &model.Replay{Contract: string(model.EtcdRaft), IsIncomplete: true},
			Answer:  &model.Answer{State: state, Episode: new(0)},
			Episodes: []model.Episode{
				{Ongoing: true, Impact: model.Blocked, FailurePoint: new("no-quorum")},
				{Ongoing: true, Impact: model.NoImpact},
			},
		}
		if got := listIncidents(&model.Report{Groups: []model.Group{g}}); len(got) != want {
			t.Errorf("%s: got %d incidents, want %d", state, len(got), want)
		}
	}
}
