package hypotheses

import (
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// Logs under one id whose times overlap are two processes only if both are shown alive at one time.
func TestTwoProcesses(t *testing.T) {
	const id, here, there = "8e9e05c52164694d", "10.0.0.1:2380", "10.0.0.2:2380"
	write := func(c *logBuilder, log string, sign model.Sign, from, to float64) {
		for at := from; at <= to; at += 3 {
			c.put(log, at, model.Event{Symptom: &model.Symptom{Sign: sign, Self: []string{id}}})
		}
	}
	run := func(c *logBuilder, log, address string, from, to float64) {
		c.put(log, from, model.Event{Symptom: &model.Symptom{Sign: model.StartedUp, Self: []string{id, address}}})
		write(c, log, model.CampaignBegun, from+1, to)
	}
	for _, x := range []struct {
		name  string
		isTwo bool
		write func(c *logBuilder)
	}{
		{"a copy starts while the original runs", true, func(c *logBuilder) {
			run(c, "a.log", here, 0, 90)
			run(c, "b.log", here, 20, 80)
		}},
		{"the original's log begins after its start", true, func(c *logBuilder) {
			write(c, "a.log", model.CampaignBegun, 1, 90)
			run(c, "b.log", there, 20, 80)
		}},
		{"both logs are in one file", true, func(c *logBuilder) {
			run(c, "all.log", here, 0, 90)
			run(c, "all.log", there, 20, 80)
		}},
		{"one file has the first and the third run", false, func(c *logBuilder) {
			run(c, "a.log", here, 0, 18)
			run(c, "b.log", there, 20, 38)
			run(c, "a.log", here, 40, 90)
		}},
		{"two loggers write their own files", false, func(c *logBuilder) {
			run(c, "server.log", here, 0, 90)
			write(c, "controller.log", model.LeaderKnown, 2, 80)
		}},
		{"the last stamp of the first run is hours ahead", false, func(c *logBuilder) {
			run(c, "a.log", here, 0, 18)
			write(c, "a.log", model.CampaignBegun, 7200, 7200)
			run(c, "b.log", there, 20, 80)
		}},
		{"the clock goes back within a file", false, func(c *logBuilder) {
			run(c, "a.log", here, 0, 90)
			write(c, "a.log", model.CampaignBegun, 20, 80)
		}},
		{"a second file has the same lines in another zone", false, func(c *logBuilder) {
			run(c, "a.log", here, 0, 2000)
			run(c, "b.log", here, 1800, 3800)
		}},
		{"the node restarts in another zone", false, func(c *logBuilder) {
			run(c, "a.log", here, 0, 2000)
			run(c, "b.log", here, 2010.5-1800, 2500)
		}},
	} {
		c := newLogBuilder()
		x.write(c)
		if got := c.describeMembers(); strings.Contains(got, "double") != x.isTwo {
			t.Errorf("%s: two processes should be %v:\n%s", x.name, x.isTwo, got)
		}
	}
}
