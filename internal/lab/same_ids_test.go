package lab_test

import (
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/internal/lab/simlog"
	"github.com/raftdiag/raftdiag/model"
)

// newLaterScript is newScript for a cluster that starts after the other one has elected its leader.
func newLaterScript() *script {
	s := &script{followers: []int{2, 3}, now: 37 * time.Millisecond}
	s.start()
	s.elect(1)
	return s
}

// inFolder returns copies of files in a folder, with the lines that edit returns. edit may be nil.
func inFolder(folder string, files []simlog.File, edit func(lines []string) []string) (moved []simlog.File) {
	for _, f := range files {
		lines := slices.Collect(strings.Lines(string(f.Data)))
		if edit != nil {
			lines = edit(lines)
		}
		moved = append(moved, simlog.File{Name: path.Join(folder, f.Name), Data: []byte(strings.Join(lines, ""))})
	}
	return moved
}

func replacing(pairs ...string) func([]string) []string {
	return func(lines []string) []string {
		return []string{strings.NewReplacer(pairs...).Replace(strings.Join(lines, ""))}
	}
}

// keeping keeps the lines that contain a word if has is set, and else the others.
func keeping(has bool, word string) func([]string) []string {
	return func(lines []string) []string {
		return slices.DeleteFunc(lines, func(line string) bool { return strings.Contains(line, word) != has })
	}
}

// cutting keeps the tenths [from, to) of a log.
func cutting(from, to int) func([]string) []string {
	return func(lines []string) []string { return lines[len(lines)*from/10 : len(lines)*to/10] }
}

func TestClustersWithSameIDs(t *testing.T) {
	healthy := inFolder("a", newScript().serve(30).files(), nil)
	stalled := newLaterScript().serve(3).stall(12, func() {}).files()
	otherLeader := replacing("node=1", "node=2", "node=2", "node=1", "peer=1", "peer=2", "peer=2", "peer=1")
	ledByTwo := inFolder("b", newLaterScript().serve(30).files(), otherLeader)
	ledByTwo[0].Name, ledByTwo[1].Name = ledByTwo[1].Name, ledByTwo[0].Name

	for name, files := range map[string][]simlog.File{
		"another leader":  slices.Concat(healthy, ledByTwo),
		"one stalls":      slices.Concat(healthy, inFolder("b", stalled, nil)),
		"two of its logs": slices.Concat(healthy, inFolder("b", stalled[:2], nil)),
		"no starts":       slices.Concat(inFolder("", healthy, cutting(1, 10)), inFolder("b", stalled, cutting(2, 10))),
	} {
		r := analyze(t, name, files)
		screen := strings.Join(strings.Fields(render(t, r, "screen")), " ")
		for _, want := range []string{"several clusters with the same IDs", "a/node1.log", "b/node1.log", "one cluster's folder"} {
			if r.Answer.State != model.Open || !strings.Contains(screen, want) {
				t.Errorf("%s: want UNKNOWN and %q:\n%s", name, want, screen)
			}
		}
	}
}

func TestSeveralLogsOfOneProcess(t *testing.T) {
	files := newScript().serve(10).stall(20, func() {}).files()
	split := func(a, b func([]string) []string) []simlog.File {
		return slices.Concat(inFolder("a", files, a), inFolder("b", files, b))
	}
	otherClock := replacing("Z ", "4Z ")

	twin := newLaterScript().serve(30).files()[1]
	twin.Name = "other.log"

	for name, files := range map[string][]simlog.File{
		"a copy":                    split(nil, nil),
		"a copy with another clock": split(nil, otherClock),
		"a less verbose copy":       split(keeping(false, "entries=0"), nil),
		"overlapping pieces":        split(cutting(0, 7), func(lines []string) []string { return otherClock(cutting(3, 10)(lines)) }),
		"consecutive pieces":        split(cutting(0, 5), cutting(5, 10)),
		"heartbeats apart":          split(keeping(true, "entries=0"), keeping(false, "entries=0")),
		"sends apart":               split(keeping(true, "sending"), keeping(false, "sending")),
		"fewer fields":              split(nil, replacing("Z ", "4Z ", " commit=", " c=", " prev_log_index=", " p=")),
		"one ID twice, and a copy":  slices.Concat(split(nil, nil), []simlog.File{twin}),
	} {
		if screen := render(t, analyze(t, name, files), "screen"); strings.Contains(screen, "several clusters") {
			t.Errorf("%s:\n%s", name, screen)
		}
	}
}
