package main

import (
	"bytes"
	"strings"
	"testing"
	"time"
)

// Costs are compared run by run, so that a load spike affects both sides.
func TestRelative(t *testing.T) {
	runs := func(speeds ...float64) *command {
		c := &command{}
		for _, s := range speeds {
			c.samples = append(c.samples, sampleOf{cpu: time.Second, speed: s})
		}
		return c
	}
	if got := relative(runs(300, 100, 200), runs(150, 50, 200)); got != 2 {
		t.Errorf("%v", got)
	}
}

func TestWriteComparisons(t *testing.T) {
	var b bytes.Buffer
	writeComparisons(&b, []comparison{{Input: "etcd", Speed: 500, Peak: 90 << 20, Ratios: []ratio{{"DuckDB", 0.754}, {"ripgrep", 3.21}, {"wc -l", 12.4}}}}, nil)
	if want := "| peak MiB | DuckDB | ripgrep | wc -l |\n| --- | ---: | ---: | ---: | ---: | ---: |\n| etcd | 500 | 90 | 0.75 | 3.2 | 12 |\n"; !strings.HasSuffix(b.String(), want) {
		t.Error(b.String())
	}
}
