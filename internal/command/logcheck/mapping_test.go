package logcheck

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/report"
)

// ownWords has a line for the mapping below in place of each statement that it covers.
var ownWords = strings.NewReplacer("sending message", "out", "received message", "in", " node=", " me=", "proposed", "took",
	"committed", "safe", "progress", "knows", "role changed", "now", "type=AppendEntriesReply", "ack", "type=AppendEntries", "push")

const rightMapping = `mapping:
  every: ['^{time}', 'me={node}', 'peer={peer}', 'term={term}']
  rules:
    - {is: append_sent, text: 'out {} push {} prev_log_index={prev} {} entries={entries} commit={commit}'}
    - {is: append_received, text: 'in {} push {} prev_log_index={prev} {} entries={entries} commit={commit}'}
    - {is: response_sent, text: 'out {} ack {} success={ok}'}
    - {is: response_received, text: 'in {} ack {} success={ok}'}
    - {is: proposal, text: 'took {} index={index}'}
    - {is: commit, text: 'safe {} commit={commit}'}
    - {is: match, text: 'knows {} match={match}'}
    - {is: role, text: 'now {} role={role}'}
`

// checkMapped checks a healthy run in other words. Each pair of texts in edits replaces one in the mapping and in the logs.
func checkMapped(t *testing.T, edits ...string) *Result {
	t.Helper()
	edit := strings.NewReplacer(edits...)
	r := healthyRun().printedAs(func(l line) string {
		return edit.Replace(ownWords.Replace(fmt.Sprintf("%d %s%s", l.time.UnixMicro(), l.text, pairs(l, false))))
	})

	dir := t.TempDir()
	for name, text := range r.files() {
		if err := os.WriteFile(filepath.Join(dir, string('a'+name[4]-'1')+"x.log"), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	formats, err := parser.ParseFormats("my.yaml", []byte(edit.Replace(rightMapping)))
	if err != nil {
		t.Fatal(err)
	}

	var c Collector
	logs, err := c.Read(t.Context(), []string{dir}, diagnose.Options{Formats: formats})
	if err != nil {
		t.Fatal(err)
	}
	defer logs.Close()
	return c.Check(logs.Result)
}

func TestRightMapping(t *testing.T) {
	r := checkMapped(t)
	if len(r.Mistakes)+len(r.Hints) > 0 {
		t.Errorf("got the mistakes %v and the hints %v", r.Mistakes, r.Hints)
	}

	var b strings.Builder
	if err := r.Screen(&b, report.Options{}); err != nil {
		t.Fatal(err)
	}
	if screen := strings.Join(strings.Fields(b.String()), " "); !strings.Contains(screen, "5 6 proposal node=1 index=1 term=1") {
		t.Errorf("the rule for proposals has no count and no line in\n%s", &b)
	}
}

func TestMappingRules(t *testing.T) {
	for _, c := range []struct {
		rule  *rule
		text  string
		edits []string
	}{
		{matchesNothing, "matches no line", []string{"text: '", "text: 'absent "}},
		{shadowedRule, "Rule 6 (commit) gets no line, since rule 5", []string{"took {} index={index}", "me={node}"}},
		{missingHole, "Rule 6 (commit) has lines without {commit}", []string{"safe {} commit={commit}", "safe"}},
		{missingHole, "without {node}", []string{"'me={node}', ", ""}},
		{wrongWriter, "3 files have the lines of 1 node", []string{"me={node}", "on={node}", " me=", " on=x me="}},
		{unknownPeer, "has the peer x", []string{" peer=2", " peer=x"}},
		{impossibleValue, "no append with entries", []string{"entries=1", "entries=0"}},
		{impossibleValue, "each response as a rejection", []string{"success=true", "success=good"}},
		{swappedEnds, "in both directions", []string{"'out {} push", "'in {} push", "'in {} push", "'out {} push"}},
		{offByOne, "match", []string{"match={match}", "next={match}"}},
		{unusedPattern, "it matches up to 'knows {} match={match}", []string{"match={match}", "match={match} nxt"}},
		{unusedPattern, "Under every: 'who={alias}' is in no line", []string{"'^{time}'", "'^{time}', 'who={alias}'"}},
		{unusedPattern, "is in none of its lines", []string{"role={role}'", "role={role}', maybe: 'was={error}'"}},
		{unusedPattern, "no line fits all its patterns", []string{"'now {} role={role}'", "['now {} role={role}', took]"}},
		{unreadVariant, "Rule 1 (append_sent) misses lines", []string{"{is: append_sent,", "{is: append_sent, unless: 'entries=0',"}},
		{oddValue, "drops the role boss", []string{"role=leader", "role=boss"}},
		{oddValue, "negative {prev}", []string{"{prev}", "{prev-1}"}},
		{oddValue, "without its optional {ok}", []string{"{} success={ok}'", "term', maybe: 'success={ok}'", "=3 ack term=1 success=true",
			"=3 ack term=1"}},
		{oddValue, "proposed on three nodes", []string{"took {} index", "applied {} index"}},
		{timeUnit, "By {time}", []string{"  rules:", "  time: ns\n  rules:"}},
		{unmappedStage, "No line is read as match", []string{"    - {is: match", "# "}},
		{indexTooHigh, "{commit} above", []string{"safe {} commit={commit}", "safe {} commit={commit+5}"}},
	} {
		r := checkMapped(t, c.edits...)
		found := r.Mistakes
		if c.rule.isHint {
			found = r.Hints
		}
		if !slices.ContainsFunc(found, func(f Finding) bool { return f.Rule == c.rule.name && strings.Contains(f.Text, c.text) }) {
			t.Errorf("%q: want %s with %q; got the mistakes %v and the hints %v", c.edits, c.rule.name, c.text, r.Mistakes, r.Hints)
		}
	}
}

// A mapping may count the entries of heartbeats only. Its other appends may then have any.
func TestUncountedAppendsMayHaveEntries(t *testing.T) {
	r := checkMapped(t, "entries=1", "batch",
		" {} entries={entries} commit={commit}'", "', maybe: ['entries={entries}', 'commit={commit}']")
	if slices.ContainsFunc(r.Mistakes, func(f Finding) bool { return strings.Contains(f.Text, "no append with entries") }) {
		t.Errorf("got the mistakes %v", r.Mistakes)
	}
}

func TestRepliesHaveTheirOwnMeaning(t *testing.T) {
	const text = `"sending message" for AppendEntriesReply and "sending message" for AppendEntries`
	if got := inWordsOfMapping.Replace(text); got != "response_sent and append_sent" {
		t.Errorf("got %q", got)
	}
}

func TestRuleWithoutLinesIsNamed(t *testing.T) {
	r := checkMapped(t, "'safe {} commit", "'save {} commit")
	if !slices.ContainsFunc(r.Hints, func(f Finding) bool { return strings.HasPrefix(f.Text, "Rule 6 (commit)") }) {
		t.Errorf("got the hints %+v", r.Hints)
	}
}
