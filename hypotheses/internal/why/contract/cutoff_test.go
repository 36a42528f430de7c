package contract_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

const twoWithLeader = `etcd: 2 new; 1 campaign Role="Leader" Term=1 Lead=1; 1 ready number=1 messages=[MsgHeartbeat(1,2,1,0)]; 1 advance number=1
	2 step message=MsgHeartbeat(1,2,1,0) Term=1 Lead=1; 1 tick; 2 tick;`

func TestCutoff(t *testing.T) {
	const (
		unstored = "1 ready number=2 entries=[[1,1,0,5,0]]; 1 advance number=2 stored_for=2 stored_log=[1,0,0]"
		nested   = "1 ready number=2 entries=[[1,1,0,5,0]]; 1 ready number=3; 1 advance number=3;"
	)
	for name, c := range map[string]struct {
		before, after, rule string // the test fails between the two scripts
		isFound             bool
	}{
		"a fault before the failure":    {unstored, "", "entries-not-stored", true},
		"a fault after it":              {"", unstored, "entries-not-stored", false},
		"a violation after it":          {"", `2 tick Role="Leader" Lead=2; 2 ready number=1 hard_state=[1,2,0]`, "two-leaders", true},
		"a slow teardown":               {"1 drop; wait; 2 drop", "", "loop-stopped", false},
		"a loop that stops before that": {"wait; 1 drop; wait; 2 drop", "", "loop-stopped", true},
		"an outer Ready is advanced":    {nested + "1 advance number=2", "", "no-advance", false},
		"an outer Ready is forgotten":   {nested, "", "no-advance", true},
		"a long line":                   {`1 tick other="` + strings.Repeat("x", 3<<20) + `";` + unstored, "", "entries-not-stored", true},
	} {
		found := judge(t, model.TestFailed, save(t, failBetween(c.before, c.after))).Groups[0].Replay.Deviations
		if slices.ContainsFunc(found, func(d model.Deviation) bool { return d.Rule == c.rule }) != c.isFound {
			t.Errorf("%s: want %s: %t, got %+v", name, c.rule, c.isFound, found)
		}
	}
}

// A trace is judged a second time only if the calls after the failure may break safety. Each kind of violation is then found.
func TestSafetyAfterCutoff(t *testing.T) {
	const (
		commits       = "1 ready number=2 committed_entries=[[1,1,0,5,0]];"
		commitsSame   = "2 ready number=1 entries=[[2,1,0,7,0]] committed_entries=[[1,1,0,5,0]];"
		commitsOther  = "2 ready number=1 committed_entries=[[1,1,0,6,0]];"
		votesTwice    = "3 new; 2 ready number=1 messages=[MsgVoteResp(2,1,1,0),MsgVoteResp(2,3,1,0)]; 1 step message=MsgVoteResp(2,1,1,0);"
		stepsLastVote = "3 step message=MsgVoteResp(2,3,1,0)"
	)
	for name, c := range map[string]struct{ before, after, rule string }{
		"replication goes on":          {commits, commitsSame, ""},
		"a conflict with an old one":   {commits, commitsOther, "committed-conflict"},
		"a conflict of two later ones": {"", commits + commitsOther, "committed-conflict"},
		"a second vote arrives":        {votesTwice, stepsLastVote, "double-vote"},
		"a second leader":              {"", `2 tick Role="Leader" Lead=2`, "two-leaders"},
	} {
		path := save(t, failBetween(c.before, c.after))
		g := judge(t, model.TestFailed, path).Groups[0]

		isFound := slices.ContainsFunc(g.Replay.Deviations, func(d model.Deviation) bool { return d.Unsafe && d.Rule == c.rule })
		if isUnsafe := c.rule != ""; isFound != isUnsafe || (g.Verdict == model.Unsafe) != isUnsafe {
			t.Errorf("%s: want %q, got %s with %+v", name, c.rule, g.Verdict, g.Replay.Deviations)
		}

		logs, err := diagnose.Open(t.Context(), []string{path}, diagnose.Options{})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { logs.Close() })
		if isJudgedTwice := logs.Calls.Uncut(timeline.New().Open) != nil; isJudgedTwice != (c.rule != "") {
			t.Errorf("%s: is judged twice: %t", name, isJudgedTwice)
		}
	}
}

// failBetween returns the trace of a test that fails between two scripts.
func failBetween(before, after string) string {
	lines := slices.Collect(strings.Lines(expand(twoWithLeader + before)))
	failed := gjson.Get(lines[len(lines)-1], "time").Time()
	return expand(twoWithLeader+before+";"+after) + calltrace.FormatMarks(failed, time.Time{})
}

func TestMessagesBeforeRestart(t *testing.T) {
	const lost = `etcd: 1 new; 2 new; 2 ready number=1 messages=[MsgApp(2,1,1,0)]; 2 advance number=1; 1 step message=MsgApp(2,1,1,0)
		1 ready number=1 messages=[MsgApp(1,2,2,0),MsgApp(1,2,2,1),MsgApp(1,2,2,2)]; 1 advance number=1; 2 tick;`

	for end, isBlamed := range map[string]bool{"": true, "2 drop; 2b new": false} {
		found := judge(t, model.TestFailed, save(t, expand(lost+end))).Groups[0].Replay.Deviations
		if slices.ContainsFunc(found, func(d model.Deviation) bool { return d.Rule == "never-stepped" }) != isBlamed {
			t.Errorf("with %q: want never-stepped: %t, got %+v", end, isBlamed, found)
		}
	}
}
