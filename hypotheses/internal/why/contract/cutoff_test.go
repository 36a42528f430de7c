package contract_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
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
		lines := slices.Collect(strings.Lines(expand(twoWithLeader + c.before)))
		failed := gjson.Get(lines[len(lines)-1], "time").Time()
		trace := expand(twoWithLeader+c.before+";"+c.after) + calltrace.FormatMarks(failed, time.Time{})

		found := judge(t, model.TestFailed, save(t, trace)).Groups[0].Replay.Deviations
		if slices.ContainsFunc(found, func(d model.Deviation) bool { return d.Rule == c.rule }) != c.isFound {
			t.Errorf("%s: want %s: %t, got %+v", name, c.rule, c.isFound, found)
		}
	}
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
