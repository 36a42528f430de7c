package parser

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/systems"
)

const ferrySystem = "name: ferry\ntitle: Ferry\n"

// loadPack reads a pack with these two files.
func loadPack(t *testing.T, system, lines string) (*Described, error) {
	t.Helper()
	dir := t.TempDir()
	for file, content := range map[string]string{systems.SystemFile: system, systems.LinesFile: lines} {
		if err := os.WriteFile(filepath.Join(dir, file), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return ReadFormats(dir)
}

func mustLoadPack(t *testing.T, system, lines string) *Described {
	t.Helper()
	f, err := loadPack(t, system, lines)
	if err != nil {
		t.Fatal(err)
	}
	return f
}

// readLog reads one log with a user's formats.
func readLog(t *testing.T, f *Described, log string) *Result {
	t.Helper()
	file := filepath.Join(t.TempDir(), "a.log")
	if err := os.WriteFile(file, []byte(log+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	r, err := Read(context.Background(), []string{file}, Options{Formats: f, Open: func(string, int) func(*model.Event) { return func(*model.Event) {} }})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { r.Close() })
	return r
}

func meaningOf(f *Described, line string) string {
	it := item.Item{}
	if f.reader().readLine([]byte(line), &it) != item.Raft || item.IsUnrecognised(&it) {
		return "nothing"
	}
	return it.Event.String()
}

// oneRule is a lines.yaml with one rule, which begins in line 4.
func oneRule(rule string) string {
	return "dialects:\n  - name: ferry\n    rules:\n      - " + strings.ReplaceAll(rule, "\n", "\n        ") + "\n"
}

func TestRuleKeys(t *testing.T) {
	const link = "text: 'dock {conn} lost: {err}'\nsign: link_down\nway: out\n"
	for _, c := range []struct{ rule, message, want string }{
		{"text: 'dock timer {election:ms}'\nsign: settings", "dock timer 1500", "symptom Symptom:settings Election:1.5s"},
		{"text: 'dock sync {dur:us}'\nsign: disk_slow", "dock sync 2500.5", "symptom Duration:2.5005ms Symptom:disk_slow"},
		{"text: 'dock sunk'\nsign: died\nquote: true", "dock sunk at sea", `symptom Text:"dock sunk at sea" Symptom:died`},
		{"text: 'dock says {x}'\nsign: campaign\nread: [x: '{}t={term:int}{}', x: ['{}who={peer} {}', '{}who={peer}']]", "dock says t=4 who=d2", "symptom Term:4 Symptom:campaign Peer:d2"},
		{link + "cases: [{if: {conn: '{peer:listener}'}}, {sign: noise, clear: [trouble, way, text]}]", "dock ssl:10.0.0.2:6643 lost: EOF", `symptom Text:"EOF" Symptom:link_down closed out Peer:10.0.0.2:6643`},
		{link + "cases: [{if: {conn: '{peer:listener}'}}, {sign: noise, clear: [trouble, way, text]}]", "dock ssl:10.0.0.2:50122 lost: EOF", "symptom Symptom:noise"},
		{link + "cases: [{if: {conn: '{peer}', trouble: refused}, way: in}]", "dock d2 lost: EOF", `symptom Text:"EOF" Symptom:link_down closed out`},
		{link + "cases: [{if: {conn: d2, level: warn}, what: mate, set: {count: 2}}]", "dock d2 lost: EOF", `symptom Count:2 Text:"EOF" Symptom:link_down closed out What:mate`},
		{link + "cases: [{if: {conn: d2}, skip: true}]", "dock d2 lost: EOF", "nothing"},
		{link + "cases: [{if: {conn: d2}, skip: true}]", "dock d22 lost: EOF", `symptom Text:"EOF" Symptom:link_down closed out`},
		{link + "applies: [conn: d1, event.text: '{}OF']", "dock d2 lost: EOF", `symptom Text:"EOF" Symptom:link_down closed out`},
		{link + "applies: {conn: d2, absent: '{}'}", "dock d2 lost: EOF", "nothing"},
		{link + "applies: {conn: d2, absent: ''}", "dock d2 lost: EOF", `symptom Text:"EOF" Symptom:link_down closed out`},
	} {
		f := mustLoadPack(t, ferrySystem, oneRule(c.rule))
		if got := meaningOf(f, fmt.Sprintf(`time=2025-10-20T12:00:00Z level=warn msg=%q`, c.message)); got != c.want {
			t.Errorf("%s\n%s\ngot  %s\nwant %s", c.rule, c.message, got, c.want)
		}
	}
}

func TestPackMistakes(t *testing.T) {
	const rule = "text: 'dock {x} lost'\nsign: link_down\n"
	for _, c := range []struct{ system, lines, want string }{
		{"", oneRule(rule), `lines.yaml:4: a symptom has no "x"`},
		{"", oneRule(rule + "hook: sail"), `lines.yaml:6: unknown hook "sail" (valid values: `},
		{"", oneRule(rule + "read: {x: '{pear}'}"), `lines.yaml:6: a symptom has no "pear"`},
		{"", oneRule(rule + "applies: {x: '{peer}'}"), `lines.yaml:6: applies fills no holes`},
		{"", oneRule(rule + "cases: [{if: {x: a, trouble: late}}]"), `lines.yaml:6: unknown trouble "late"`},
		{"", oneRule(rule + "cases: [{sign: noise}, {if: {x: a}}]"), `lines.yaml:6: a case without if always applies`},
		{"", oneRule(rule + "cases: [{if: {x: a}, clear: term}]"), `lines.yaml:6: unknown value to clear "term"`},
		{"", oneRule("text: dock lost\nkind: sent\nquote: true"), `lines.yaml:6: quote is only for rules with a sign`},
		{"", oneRule("text: dock lost\nsign: noise\nlike: x"), `lines.yaml:6: like is not allowed in packs`},
		{"", oneRule("text: dock lost\nsign: noise\nunverified: true\nsamples: [{line: a, means: b}]"), `lines.yaml:6: the rule has a sample`},
		{"", oneRule("text: dock lost\nsign: noise") + "    applies: {trouble: closed}\n", `lines.yaml:6: trouble is available only in the rules`},
		{"", oneRule("text: dock lost\nsign: noise") + "    family: boats\n", `lines.yaml:6: unknown family "boats"`},
		{"", oneRule("text: dock lost\nsign: noise") + "    otherwise: {sign: died}\n", `lines.yaml:6: otherwise takes a sign and applies`},
		{"", oneRule("text: dock lost\nsign: noise") + "harmless: [{text: sunk, when: always, why: a, unless: b}]\n", `lines.yaml:6: no rule in this file has a text that contains "sunk"`},
		{"detect: ab\n", oneRule("text: dock lost\nsign: noise"), `system.yaml:3: "ab" is too short`},
		{"envelope: paper\n", oneRule("text: dock lost\nsign: noise"), `system.yaml:3: unknown envelope "paper"`},
	} {
		if _, err := loadPack(t, ferrySystem+c.system, c.lines); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s%s\ngot  %v\nwant %s", c.system, c.lines, err, c.want)
		}
	}
}

// A sample must match the rule that it is listed under.
func TestSampleOfShadowedRule(t *testing.T) {
	f := mustLoadPack(t, ferrySystem, oneRule("text: dock lost\nsign: noise\nsamples: [{line: dock lost its way, means: 'symptom Symptom:noise'}]")+
		"      - {text: dock lost its, sign: noise}\n")
	if trials := f.Try(); len(trials) != 1 || !strings.Contains(fmt.Sprint(trials[0].Problems), `another rule matches the line first: "dock lost its"`) {
		t.Errorf("%+v", trials)
	}
}

func TestUserPackIsDetected(t *testing.T) {
	const (
		lost = "2025-10-20 12:00:00.000 WARN dock d2 lost"
		etcd = `{"level":"info","ts":"2025-03-01T10:00:00.5Z","logger":"raft","caller":"etcdserver/zap_raft.go:77","msg":"3c1f is starting a new election at term 7","dir":"/srv/ferry-99"}`
	)
	lines := oneRule("text: 'dock {peer} lost'\nsign: link_down")
	many := "detect:\n"
	for i := range 100 {
		many += fmt.Sprintf("  - ferry-%02d\n", i)
	}
	for _, c := range []struct {
		name, system, log string
		want              model.System
	}{
		{"by its rules", "", lost, "ferry"},
		{"not without its lines", "", etcd, model.Etcd},
		{"not by its text in another system's log", many, etcd, model.Etcd},
		{"a distribution, by the last of many texts", "runs: etcd\n" + many, etcd, "ferry"},
	} {
		if got := readLog(t, mustLoadPack(t, ferrySystem+c.system, lines), c.log).System(); got != c.want {
			t.Errorf("%s: the system is %q, not %q", c.name, got, c.want)
		}
	}
}

// Beside the lines of a distinctive dialect, a program's other lines are not taken for those of a Raft.
func TestDistinctivePack(t *testing.T) {
	const head = "2025-10-20 12:00:00.000 INFO "
	lines := oneRule("text: 'dock {peer} lost'\nsign: link_down") + "      - {text: 'captain is {peer}', sign: leader}\n"
	log := head + "dock d2 lost\n" + head + "captain is d3\n" + strings.Repeat(head+"node 1 sends AppendEntries to node 2 in term 3\n", 20)

	for key, want := range map[string]bool{"": true, "    distinctive: true\n": false, "    family: NATS\n": false} {
		r := readLog(t, mustLoadPack(t, ferrySystem, lines+key), log)
		if got := r.ByWords(r.Inputs[0].Source); got != want {
			t.Errorf("with %q, heuristic parsing is %t", key, got)
		}
	}
}

func TestUserPackReplacesBuiltin(t *testing.T) {
	const (
		head    = "2025-02-11T08:14:02.551Z|00015|raft|WARN|"
		slow    = head + "Unreasonably long 4100ms poll interval"
		elected = head + "term 9: elected leader by 2+ of 3 servers"
	)
	f := mustLoadPack(t, "name: ovn\ntitle: Our OVN\n", oneRule("text: 'Unreasonably long {dur:ms}ms'\nsign: disk_slow")+
		"harmless: [{text: unreasonably long, when: always, why: our disks are slow, unless: never}]\n")
	if got, want := meaningOf(f, slow), "symptom Duration:4.1s Symptom:disk_slow"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	if got := meaningOf(f, elected); got != "nothing" || meaningOf(nil, elected) == "nothing" {
		t.Errorf("a rule of the built-in pack is still in force: %s", got)
	}
	if alarms := readLog(t, f, slow).Alarms(); len(alarms) != 1 || alarms[0].Why != "our disks are slow" || alarms[0].System != model.OVN {
		t.Errorf("the harmless lines are %+v", alarms)
	}
}

// A dialect exported by an earlier release inherits the cases and hooks of the built-in original.
func TestReleasedCopyIsRead(t *testing.T) {
	f := describedBy(t, `
dialects:
  - name: ovsdb-server
    like: ovsdb-server
    rules:
      - {text: 'Timer is now {timer:int}', sign: settings, like: 'Election timer changed from {} to {timer:int}'}`)
	if got, want := meaningOf(f, "2025-02-11T08:14:02.551Z|00021|raft|INFO|Timer is now 5000"), "symptom Symptom:settings Election:5s"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
