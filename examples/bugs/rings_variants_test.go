package main

import (
	"bytes"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/klauspost/compress/zstd"
	"github.com/tidwall/gjson"
)

// A ringLine is one line of a recorder.
type ringLine struct {
	time     time.Time
	rest     string // after the time
	isHeader bool   // of a segment
}

// A ring is the lines of one node, across its restarts.
type ring []ringLine

// readRings reads the segments below dir. A file may be compressed, and have several of one node.
func readRings(t *testing.T, dir string) (rings []ring) {
	var nodes []string
	err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || !strings.HasPrefix(d.Name(), "calls-") {
			return err
		}
		text, err := os.ReadFile(path)
		if err == nil && filepath.Ext(path) == ".zst" {
			text, err = zstd.DecodeTo(nil, text)
		}

		node, lines := parseRing(text)
		if !slices.Contains(nodes, node) {
			nodes = append(nodes, node)
			rings = append(rings, nil)
		}
		i := slices.Index(nodes, node)
		rings[i] = append(rings[i], lines...)
		return err
	})
	if err != nil || len(rings) == 0 {
		t.Fatalf("read the rings in %s: got %d, %v", dir, len(rings), err)
	}
	return rings
}

func parseRing(text []byte) (node string, lines ring) {
	for line := range strings.Lines(string(text[:bytes.LastIndexByte(text, '\n')+1])) {
		if node == "" {
			node = gjson.Get(line, "node").Str
		}
		_, rest, _ := strings.Cut(line, `",`)
		lines = append(lines, ringLine{gjson.Get(line, "time").Time(), rest, strings.Contains(rest, `"op":"segment"`)})
	}
	return node, lines
}

func (r ring) format() (text []byte) {
	for _, l := range r {
		text = fmt.Appendf(text, `{"time":%q,%s`, l.time.UTC().Format(time.RFC3339Nano), l.rest)
	}
	return text
}

// writeRings writes a folder for each host, with a file for each segment.
func writeRings(t *testing.T, dir string, rings []ring) {
	for i, r := range rings {
		host := filepath.Join(dir, fmt.Sprint("host-", string(rune('a'+i))))
		if err := os.MkdirAll(host, 0o777); err != nil {
			t.Fatal(err)
		}

		for number := 1; len(r) > 0; number++ {
			end := 1
			for end < len(r) && !r[end].isHeader {
				end++
			}
			name := fmt.Sprintf("calls-raft-%d-%d-1-%010d.jsonl", i+1, gjson.Get("{"+r[0].rest, "call.started").Int(), number)
			if err := os.WriteFile(filepath.Join(host, name), r[:end].format(), 0o666); err != nil {
				t.Fatal(err)
			}
			r = r[end:]
		}
	}
}

// until returns r as a copy would have it that was made at a time.
func (r ring) until(end time.Time) ring {
	return slices.DeleteFunc(slices.Clone(r), func(l ringLine) bool { return l.time.After(end) })
}

// since returns r without the segments that end before a time.
func (r ring) since(start time.Time) ring {
	first := 0
	for i, l := range r {
		if l.isHeader && !l.time.After(start) {
			first = i
		}
	}
	return r[first:]
}

// A variation changes the ring of one node. end is the last time in any ring.
type variation func(r ring, end time.Time, rng *rand.Rand) ring

// shiftClock sets the clock wrong, and lets it drift by up to 0.1 %, which is twenty times what quartz does.
func shiftClock(r ring, end time.Time, rng *rand.Rand) ring {
	offsets := []time.Duration{0, time.Millisecond, 5 * time.Millisecond, 300 * time.Millisecond, 2 * time.Second, time.Hour}
	offset := offsets[rng.IntN(len(offsets))]
	drift := float64(rng.IntN(3)-1) / 1000

	r = slices.Clone(r)
	for i, l := range r {
		r[i].time = l.time.Add(offset + time.Duration(drift*float64(l.time.Sub(end))))
	}
	return r
}

func copyEarly(r ring, end time.Time, rng *rand.Rand) ring {
	return r.until(end.Add(-time.Duration(rng.Int64N(int64(5 * time.Second)))))
}

func keepTenSeconds(r ring, end time.Time, _ *rand.Rand) ring {
	return r.since(end.Add(-10 * time.Second))
}

// wrapAnywhere lets the rings begin at different times, such as in the middle of a rolling restart.
func wrapAnywhere(r ring, end time.Time, rng *rand.Rand) ring {
	return r.since(end.Add(-10*time.Second - time.Duration(rng.Int64N(int64(25*time.Second)))))
}

// keepBothEnds leaves a hole, as a ring does that keeps the start of a stall.
func keepBothEnds(r ring, end time.Time, rng *rand.Rand) ring {
	newest := keepTenSeconds(r, end, rng)
	oldest := len(r) - len(r.since(r[0].time.Add(10*time.Second)))
	return slices.Concat(r[:min(oldest, len(r)-len(newest))], newest)
}

// vary applies variations to each ring.
func vary(rings []ring, rng *rand.Rand, variations []variation) (varied []ring) {
	var end time.Time
	for _, r := range rings {
		if last := r[len(r)-1].time; last.After(end) {
			end = last
		}
	}

	for _, r := range rings {
		for _, v := range variations {
			r = v(r, end, rng)
		}
		varied = append(varied, r)
	}
	return varied
}
