package calltrace

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

// ringSegment returns segment k, from 0, of a node whose process has the PID 1. It covers second k, and has one tick.
func ringSegment(node, k int) (text string) {
	started := time.Unix(1e9, int64(node))
	fields := []string{
		fmt.Sprintf(`"op":"segment","started":%d`, started.UnixNano()),
		fmt.Sprintf(`"instance":1,"op":"new","library":"raft-rs","checkpoint":%t,"conf":[[1,2],[],[]]`, k > 0),
		`"instance":1,"op":"tick"`,
	}

	for i, f := range fields {
		at := started.Add(time.Duration(k)*time.Second + time.Duration(i)*time.Second/4).UTC().Format(time.RFC3339Nano)
		text += fmt.Sprintf(`{"time":%q,"node":"%d","kind":"call","seq":%d,"call":{"pid":1,%s,"state":["Follower",1,0,0,0,0,0,0,0,0]}}`+"\n",
			at, node, len(fields)*k+i+1, f)
	}
	return text
}

func saveFiles(t *testing.T, texts ...string) (paths []string) {
	for _, text := range texts {
		path := filepath.Join(t.TempDir(), "calls")
		if err := os.WriteFile(path, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
		paths = append(paths, path)
	}
	return paths
}

func joinFiles(t *testing.T, paths ...string) *Trace {
	trace := &Trace{}
	for _, path := range paths {
		if err := trace.readFile(path); err != nil {
			t.Fatal(err)
		}
	}
	if err := trace.Join(TestOfThread); err != nil || len(trace.Clusters) != 1 {
		t.Fatalf("got %d clusters, and the error %v", len(trace.Clusters), err)
	}
	return trace
}

// describeWindows lists the calls of each window with their second, the judged window first.
func describeWindows(t *Trace) string {
	var windows []string
	for _, w := range slices.Concat([]*Trace{t}, t.OtherWindows()) {
		var calls []string
		for c := range callsOf(w) {
			calls = append(calls, fmt.Sprint(c.Op, c.Time.Time().Unix()-1e9))
		}
		windows = append(windows, strings.Join(calls, " "))
	}
	return strings.Join(windows, "; ")
}

func TestSegments(t *testing.T) {
	s := func(k int) string { return ringSegment(1, k) }
	failure := func(second int64) string { return FormatMarks(time.Unix(1e9+second, 4e8), time.Time{}) }

	for _, c := range []struct {
		name     string
		files    []string
		want     string
		isWindow bool
	}{
		{"in any order", []string{s(2), s(0), s(1)}, "new0 tick0 tick1 tick2", false},
		{"concatenated", []string{s(1) + s(0)}, "new0 tick0 tick1", false},
		{"with an earlier copy", []string{s(0), s(1)[:len(s(1))-9], s(1)}, "new0 tick0 tick1", false},
		{"wrapped", []string{s(5), s(6)}, "new5 tick5 tick6", true},
		{"with a hole", []string{s(0), s(1), s(6)}, "new6 tick6; new0 tick0 tick1", true},
		{"damaged", []string{strings.Replace(s(0), `"op":"tick"`, `"op":""`, 1), s(1)}, "new1 tick1; new0", true},
		{"failed before the hole", []string{s(0) + s(6) + failure(0)}, "new0 tick0; new6 tick6", true},
		{"failed in the hole", []string{s(0) + s(6) + failure(3)}, "new6 tick6; new0 tick0", true},
		{"with a peer that died long ago", []string{s(9), ringSegment(2, 1)}, "new1 tick1 new9 tick9", true},
	} {
		t.Run(c.name, func(t *testing.T) {
			trace := joinFiles(t, saveFiles(t, c.files...)...)
			if got := describeWindows(trace); got != c.want {
				t.Errorf("got %s, want %s", got, c.want)
			}
			if got := trace.Clusters[0]; got.IsWindow != c.isWindow || got.IsHeadless || got.Gap != nil || got.StartsAfterFailure() {
				t.Errorf("got the cluster %+v", got)
			}
		})
	}
}

func TestSplitKeepsWindows(t *testing.T) {
	path := filepath.Join(t.TempDir(), "trace.log")
	segments := saveFiles(t, ringSegment(1, 2), ringSegment(1, 3), ringSegment(1, 7))
	if _, err := Split(segments, TestOfThread, func(_, _ string) string { return path }); err != nil {
		t.Fatal(err)
	}

	if got, want := describeWindows(joinFiles(t, path)), "new7 tick7; new2 tick2 tick3"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestFullDiskEndsOneFile(t *testing.T) {
	cut := strings.Replace(ringSegment(2, 0), `"op":"tick"`, `"op":"cut"`, 1)

	c := joinFiles(t, saveFiles(t, ringSegment(1, 0), ringSegment(1, 1), cut)...).Clusters[0]
	if c.Gap != nil || !c.Instances[1].EndsEarly {
		t.Errorf("beside a peer that goes on: got the gap %v, and EndsEarly %t", c.Gap, c.Instances[1].EndsEarly)
	}
	if c := joinFiles(t, saveFiles(t, cut)...).Clusters[0]; c.Gap == nil {
		t.Error("alone: got no gap")
	}
}

func TestEndOfRingCoversNothing(t *testing.T) {
	trace := joinFiles(t, saveFiles(t, ringSegment(1, 0)+ringSegment(1, 1)+ringSegment(1, 2), ringSegment(2, 0)+ringSegment(2, 2))...)
	first := trace.Clusters[0].Instances[0]

	for c := range callsOf(trace) {
		if isOwn := c.Instance == first; first.Covers(c) != isOwn {
			t.Errorf("%s of node %v: covered is %t", c.Op, c.Instance.ID, !isOwn)
		}
	}
}
