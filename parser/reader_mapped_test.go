package parser

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func readByRule(t *testing.T, rule, log string) []model.Event {
	formats, err := ParseFormats("my.yaml", []byte("mapping: {every: ['^{time}', 'me={node}'], rules: ["+rule+"]}"))
	if err != nil {
		t.Fatal(err)
	}
	_, events := collect(t, []string{write(t, "kv.log", []byte(log))}, Options{Formats: formats})
	return events
}

func TestMappedTimeBehindCollector(t *testing.T) {
	for _, times := range []string{"2026-04-01T11:00:00.1Z 2026-04-01T10:00:04.5Z", "2026-04-01T11:00:00.1Z [2026-04-01 10:00:04,500]",
		"2026-04-01T10:00:04.5Z 1775037600"} {
		got := readByRule(t, "{is: commit, text: 'upto={commit}'}", times+" me=1 upto=3\n")
		if got[0].Time.String() != "2026-04-01T10:00:04.5Z" {
			t.Errorf("%s: got %s", times, got[0].Time)
		}
	}
}

func TestMappedListInBrackets(t *testing.T) {
	got := readByRule(t, "{is: start, text: 'all=[{voters}] more=[{learners}]'}", "2026-04-01T10:00:04Z me=1 all=[1, 2, 3] more=[]\n")
	if len(got) != 1 || got[0].Config.String() != "voters=(1 2 3)" {
		t.Errorf("got %v", got)
	}
}

func TestBroadcastIsBounded(t *testing.T) {
	const lines = 200
	log := ""
	for n := range lines {
		log += fmt.Sprintf("2026-04-01T10:00:04Z me=%d ping\n", n+1)
	}
	if got := readByRule(t, "{is: append_sent, text: ping, set: {peer: all}}", log); len(got) > lines {
		t.Errorf("got %d events from %d lines", len(got), lines)
	}
}

// A mapping describes the program's line, also within the record of a container runtime.
func TestMappedLineInRuntimeRecord(t *testing.T) {
	for _, record := range []string{
		`2026-04-01T11:00:00.000000001Z stdout F 2026-04-01T10:00:04Z me=1 "upto"=3`,
		`{"log":"2026-04-01T10:00:04Z me=1 \"upto\"=3\n","stream":"stdout","time":"2026-04-01T11:00:00.000000001Z"}`,
	} {
		got := readByRule(t, `{is: commit, text: '"upto"={commit}'}`, record+"\n")
		if len(got) != 1 || got[0].Commit != 3 || got[0].Time.String() != "2026-04-01T10:00:04Z" {
			t.Errorf("%s: got %v", record, got)
		}
	}
}

// The commit index cannot advance if every response is a rejection, so the mapping must be wrong.
func TestMappingThatOnlyRejects(t *testing.T) {
	var log string
	for i := 1; i <= 8; i++ {
		log += fmt.Sprintf("time=2026-04-01T10:00:0%[1]d.1Z msg=send node=1 type=MsgApp to=2 term=1 index=%[1]d entries=1 commit=%[1]d\n"+
			"time=2026-04-01T10:00:0%[1]d.2Z msg=recv node=1 type=MsgAppResp from=2 term=1 flag=true\n", i)
	}

	for field, want := range map[string]bool{"success": false, "reject": true} {
		formats, err := ParseFormats("my.yaml", []byte("fields: {keys: {flag: "+field+"}}"))
		if err != nil {
			t.Fatal(err)
		}

		path := write(t, "kv.log", []byte(log))
		res, _ := collect(t, []string{path}, Options{Formats: formats})
		if v := res.Verification(path); strings.Contains(v.Problem, "every response rejects") != want {
			t.Errorf("the flag means %s: got %+v", field, v)
		}
	}
}

func TestRuleWithoutLinesIsNamed(t *testing.T) {
	formats, err := ParseFormats("my.yaml", []byte("mapping: {every: ['^{time}', 'me={node}'], rules: ["+
		"{is: commit, text: 'upto={commit}'}, {is: proposal, text: 'tok={index}'}, {is: ignore, text: noise}]}"))
	if err != nil {
		t.Fatal(err)
	}

	log := "2026-04-01T10:00:04.5Z me=1 took=3\n2026-04-01T10:00:04.6Z me=1 upto=3\n"
	r, _ := collect(t, []string{write(t, "kv.log", []byte(log))}, Options{Formats: formats})
	namesRule := func(note string) bool { return strings.HasPrefix(note, "in my.yaml, rule 2 (proposal) reads no line") }
	if !slices.ContainsFunc(r.Notes, namesRule) {
		t.Errorf("got the notes %q", r.Notes)
	}
}
