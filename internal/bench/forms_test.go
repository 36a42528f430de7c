package main

import (
	"bytes"
	"strings"
	"testing"
	"time"
)

// A form's cost is compared run by run, so that a busy moment concerns both.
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

func TestSpeeds(t *testing.T) {
	list := []formSpeed{{Bin: "a", Form: "events JSON", Speed: 200, Cost: 1, Than: "events JSON", First: 1}, {Bin: "a", Form: "NATS text", Speed: 100, Cores: 1.8, Cost: 2, Bar: 1.5, Than: "events JSON", First: 1}}
	var one, two bytes.Buffer
	speeds(&one, list)
	if !strings.HasSuffix(one.String(), "| NATS text | 100 | 1.80 | 2.00 times events JSON | at most 1.5 | not met |\n") {
		t.Error(one.String())
	}
	speeds(&two, append(list, formSpeed{Bin: "b", Form: "NATS text", Speed: 150, Cores: 1.7, Cost: 1.4, Bar: 1.5, Than: "events JSON", First: 1.5}))
	if !strings.HasSuffix(two.String(), "| b: NATS text | 150 | 1.70 | 1.40 times events JSON | at most 1.5 | met (1.50 times the speed of the first build) |\n") {
		t.Error(two.String())
	}
}
