package main

import (
	"bytes"
	"encoding/json"
	"io"
	"sync"
	"testing"
)

// An answer has the fields of raftdiag's answer that name a bug.
type answer struct {
	State, Headline string
	Cause           string
	Deviations      []struct {
		Rule     string
		Explains bool
	}
}

// TestBugs wants the rule that each bug breaks from the pipe, and for one of them the same cause from watch.
func TestBugs(t *testing.T) {
	server, raftdiag := build(t, "."), buildRaftdiag(t)

	// The clusters mostly wait, so all run at once.
	var runs sync.WaitGroup
	for f, rule := range map[fault]string{lowMatch: "ack-not-counted", keptVote: "vote-refused", lostWakeup: "client-not-told"} {
		runs.Go(func() {
			t.Run(string(f), func(t *testing.T) {
				cluster := command(t, server, "-fault", string(f))
				var log io.Reader = start(t, cluster)

				// watch follows the running cluster, and the pipe then gets the same lines.
				var watched *answer
				if f == lowMatch {
					var lines bytes.Buffer
					watched = readLastAnswer(t, io.TeeReader(log, &lines), raftdiag, "watch", "-o", "json")
					checkRule(t, "watch", watched, rule)
					log = &lines
				}

				piped := readLastAnswer(t, log, raftdiag, "-o", "json", "-")
				checkRule(t, "the pipe", piped, rule)
				if watched != nil && watched.Cause != piped.Cause {
					t.Errorf("watch has the cause %q, and the pipe %q", watched.Cause, piped.Cause)
				}

				if err := cluster.Wait(); err != nil {
					t.Errorf("run the cluster: %v", err)
				}
			})
		})
	}
	runs.Wait()
}

// readLastAnswer pipes a log into raftdiag, and returns the answer of its report, or of its last alert that has one.
func readLastAnswer(t *testing.T, log io.Reader, raftdiag string, args ...string) (last *answer) {
	t.Helper()
	diagnosis := command(t, raftdiag, args...)
	diagnosis.Stdin = log
	output, exit := diagnosis.Output() // its exit code is 1 for a fault

	for values := json.NewDecoder(bytes.NewReader(output)); values.More(); {
		var value struct{ Answer *answer }
		if err := values.Decode(&value); err != nil {
			t.Fatalf("raftdiag %v: %v in:\n%s", args, err, output)
		}
		if value.Answer != nil {
			last = value.Answer
		}
	}

	if last == nil {
		t.Fatalf("raftdiag %v has no answer (error: %v):\n%s", args, exit, output)
	}
	return last
}

func checkRule(t *testing.T, source string, a *answer, rule string) {
	t.Helper()
	namesRule := len(a.Deviations) > 0 && a.Deviations[0].Explains && a.Deviations[0].Rule == rule
	if a.State != "down" || !namesRule {
		t.Errorf("%s: want down, explained by %s, got %+v", source, rule, *a)
	}
}
