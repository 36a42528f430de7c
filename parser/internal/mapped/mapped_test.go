package mapped

import (
	"fmt"
	"hash/crc32"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
	"github.com/raftdiag/raftdiag/systems"
)

func load(text string) (*Rules, error) {
	var m systems.Mapping
	if err := systems.Decode("my.yaml", []byte(text), &m); err != nil {
		return nil, err
	}
	return Compile(&m)
}

func mustLoad(t *testing.T, text string) *Rules {
	t.Helper()
	rules, err := load(text)
	if err != nil {
		t.Fatal(err)
	}
	return rules
}

// readLogs returns the complete facts of some logs, whose lines are one second apart. Their names are node1.log and so on.
func readLogs(rules *Rules, logs ...string) string {
	m := NewMatcher(rules)
	eachFact := func(visit func(Origin, *Fact, model.Stamp)) {
		for i, log := range logs {
			for at, line := range strings.Split(log, "\n") {
				_, facts := m.Read([]byte(line))
				for _, f := range facts {
					visit(Origin{Log: i, Node: m.NodeOfFile(fmt.Sprintf("logs/node%d.log", i+1))}, f.Clone(), model.Stamp(at+1)*1e9)
				}
			}
		}
	}

	var survey Survey
	eachFact(func(o Origin, f *Fact, _ model.Stamp) { survey.Add(o, f) })
	id := func(name string) model.NodeID { return model.NodeID(crc32.ChecksumIEEE([]byte(name))) }
	c := NewCluster(rules, id, nil, &survey)

	var got []string
	for _, use := range []func(*Fact, model.Stamp){c.Leaders.Add, func(f *Fact, _ model.Stamp) {
		if _, lacks := f.Lacks(); f.IsStatement() && !lacks {
			got = append(got, strings.TrimSpace(f.Meaning.Name+" "+f.String()))
		}
	}} {
		histories := make([]History, len(logs))
		eachFact(func(o Origin, f *Fact, at model.Stamp) {
			if c.Resolve(o, f); f.Rule != nil {
				histories[o.Log].Complete(c, *f, "", at, func(whole *Fact) { use(whole, at) })
			}
		})
	}
	return strings.Join(got, "; ")
}

func TestRules(t *testing.T) {
	for _, c := range []struct{ name, mapping, logs, want string }{
		{"the first rule wins", "rules: [{is: ignore, text: old}, {is: commit, text: 'c={commit}'}]", "old c=1\nc=2", "commit commit=2"},
		{"all texts in any order", "rules: [{is: commit, text: ['c={commit}', up]}]", "up c=1\nc=2", "commit commit=1"},
		{"unless", "rules: [{is: commit, text: 'c={commit}', unless: old}]", "c=1 old\nc=2", "commit commit=2"},
		{"text outranks every", "{every: 't={term}', rules: [{is: vote_sent, text: 'for {term}'}]}", "t=1 for 2", "vote_sent term=2"},
		{"maybe outranks set", "rules: [{is: response_sent, text: re, maybe: 'ok={ok}', set: {ok: false}}]", "re\nre ok=1",
			"response_sent ok=false; response_sent ok=true"},
		{"reject", "rules: [{is: response_sent, text: 'no={reject}'}]", "no=True", "response_sent ok=false"},
		{"words", "{words: {L: leader, Yes: true}, rules: [{is: role, text: 'am {role}'}, {is: response_sent, text: 'say {ok}'}]}",
			"am L\nam odd\nsay yes\nsay other", "role role=leader; response_sent ok=true; response_sent ok=false"},
		{"shifts", "{first_index: 0, rules: [{is: append_sent, text: '{term} {prev-1} {entries} {commit}'}]}", "1 4 2 -1",
			"append_sent term=1 prev=3 entries=2 commit=-1"},
		{"no index", "rules: [{is: append_sent, text: 'p={prev}'}]", "p=18446744073709551615", "append_sent"},
		{"the last index", "rules: [{is: append_sent, text: '{prev}..{last}'}]", "4..7", "append_sent prev=4 entries=3"},
		{"count", "rules: [{is: append_sent, text: AE, count: 'Entry('}]", "AE Entry(a) Entry(b)\nAE",
			"append_sent entries=2; append_sent entries=0"},
		{"each", "rules: [{is: match, text: table, each: '{peer}:{match}'}]", "table a:1 b:2\ntable",
			"match peer=a match=1; match peer=b match=2"},
		{"two meanings", "rules: [{is: [commit, applied], text: '{commit}/{index}'}]", "2/1", "commit commit=2; applied index=1"},
		{"carry", "rules: [{is: context, text: 'from {peer}'}, {is: response_sent, text: done, carry: peer}]", "from a\nfrom b\ndone",
			"response_sent peer=b"},
		{"carry keeps nodes apart", "{every: '^{node}:', rules: [{is: context, text: 'T{term}'}, {is: vote_sent, text: ask, carry: term}]}",
			"a: T1\nb: T2\na: ask", "vote_sent node=a term=1"},
		{"the writer of a log", "{every: 'me={node}', rules: [{is: stop, text: bye}]}", "bye\nme=a", "stop node=a"},
		{"a log of two writers", "{every: 'me={node}', rules: [{is: stop, text: bye}]}", "me=a\nme=b\nbye", "stop"},
		{"file", "{file: 'node{node}.log', rules: [{is: stop, text: bye}]}", "|bye", "stop node=2"},
		{"alias", "{file: 'node{node}.log', rules: [{is: context, text: 'on :{alias}'}, {is: vote_sent, text: 'ask :{peer}'}]}",
			"ask :7002|on :7002", "vote_sent node=1 peer=2"},
		{"names", "{names: {x: b}, rules: [{is: membership, text: 'now {voters}'}]}", "now [a x]", "membership voters=[a,b]"},
		{"a broadcast", "{file: 'node{node}.log', rules: [{is: vote_sent, text: ask, set: {peer: all}}, {is: stop, text: bye}]}",
			"ask|bye", "vote_sent node=1 peer=2; stop node=2"},
		{"the leader of a term", "{file: 'node{node}.log', rules: [{is: role, text: '{role} {term}'}, {is: append_received, text: 'T{term}'}]}",
			"T1|leader 1|leader 2", "append_received node=1 peer=2 term=1; role node=2 role=leader term=1; role node=3 role=leader term=2"},
		{"the newest leader", "{file: 'node{node}.log', rules: [{is: role, text: 'am {role}'}, {is: append_received, text: got}]}",
			"\ngot\n\ngot|am leader|\n\nam leader",
			"append_received node=1 peer=2; append_received node=1 peer=3; role node=2 role=leader; role node=3 role=leader"},
	} {
		if got := readLogs(mustLoad(t, c.mapping), strings.Split(c.logs, "|")...); got != c.want {
			t.Errorf("%s:\n got %s\nwant %s", c.name, got, c.want)
		}
	}
}

func TestMistakesHaveTheirPlace(t *testing.T) {
	const rule = "\nrules: [{is: stop, text: a}]"
	for mapping, want := range map[string]string{
		"rules:\n  - {is: sent, text: a}":                     `my.yaml:2:10: a line cannot be "sent" (valid values: append_sent,`,
		"rules:\n  - {is: stop, text: '{trem}'}":              "my.yaml:2:22: there is no hole {trem} (valid holes: time,",
		"rules:\n  - {is: stop, txt: a}":                      "my.yaml:2:16: ",
		"rules:\n  - {is: stop, text: []}":                    "a rule needs a meaning under is, and a pattern under text",
		"rules:\n  - {is: stop, text: a, carry: pear}":        `my.yaml:2:32: there is no hole "pear"`,
		"rules:\n  - {is: stop, text: a, set: {ok: maybe}}":   `my.yaml:2:35: ok cannot be "maybe" (valid values: true or false)`,
		"rules:\n  - {is: stop, text: a, set: {term: x}}":     "(valid values: an integer)",
		"rules:\n  - {is: stop, text: a, set: {role: baron}}": "(valid values: leader, candidate or follower)",
		"time: days" + rule:                                   `my.yaml:1:7: "days" is no unit of time (valid values: s, ms,`,
		"first_index: 2" + rule:                               `my.yaml:1:14: first_index cannot be "2" (valid values: 0, 1)`,
		"words: {L: baron}" + rule:                            `my.yaml:1:12: "L" cannot mean "baron" (valid values: true,`,
		"file: a.log" + rule:                                  "my.yaml:1:7: a pattern under file needs {node}",
		"rules:\n  # - {is: stop, text: a}":                   "has 0 rules enabled",
		"rules: []":                                           "has 0 rules",

		"rules:" + strings.Repeat("\n- {is: stop, text: a}", maxRules+1): "may have 1 to 256",
		"every:" + strings.Repeat("\n- a", maxPatterns) + rule:           "more than 1024 patterns",
	} {
		if _, err := load(mapping); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.60q: got %v, want %q", mapping, err, want)
		}
	}
}

func TestNumericTimes(t *testing.T) {
	unix := model.Stamp(time.Date(2025, 10, 20, 12, 0, 0, 0, time.UTC).UnixNano())
	for _, c := range []struct {
		unit, text string
		want       model.Stamp
	}{
		{"", "1760961600.5", unix + 5e8}, {"", "1760961600500", unix + 5e8}, {"", "1760961600000000007", unix + 7},
		{"", "2.5", startOfClock + 25e8}, {"time: ms", "25", startOfClock + 25e6}, {"time: 0.1ms", "25", startOfClock + 25e5},
	} {
		var f Fact
		f.Values[stage.TimeHole] = c.text
		got, _, isSinceStart := mustLoad(t, c.unit+"\nrules: [{is: stop, text: a}]").ReadTime(new(stamp.Clock), &f)
		if got != c.want || isSinceStart != (c.want < unix) {
			t.Errorf("%s with %q: got %d, want %d; since the start: %t", c.text, c.unit, got, c.want, isSinceStart)
		}
	}
}

// A matcher that has seen many lines with other digits reads each as a new one does.
func TestLayoutsChangeNothing(t *testing.T) {
	const rules = `
every: ['^{time}', 'me={node}']
rules:
  - {is: ignore, text: 'type=1'}
  - {is: append_sent, text: 'type=2 to={peer} e.len={entries} prev={prev+1}', unless: 'n=0'}
  - {is: match, text: table, each: '{peer}:{match}'}
  - {is: append_received, text: 'got <{term}>', count: 'E7'}
  - {is: response_sent, text: 're:ok (?P<ok>\d) at (?P<match>\d+)'}`
	lines := []string{
		`12:0#:1#.### me=# {"type":#,"to":"n#","e":[#,{}],"prev":##,"n":#}`, "##.# me=# table a#:## b:#", "\x1b[3#m# ok # at ##",
		`{"me":#,"m":"got \u003#c##\u003e"}`, `{"me":#,"m":"got \u003c##\u003e E# E#"}`, `{"me":#,"m":"got \u003c1\u003#"}`, "# v#",
	}

	for _, mapping := range []string{rules, rules + "\n  - {is: stop, text: 're:v[0-4]'}"} {
		random, compiled := rand.New(rand.NewPCG(1, 2)), mustLoad(t, mapping)
		m, fromLayouts := NewMatcher(compiled), 0
		for i := range 7000 {
			line := strings.Map(func(r rune) rune {
				if r == '#' {
					return '0' + random.Int32N(10)
				}
				return r
			}, lines[i%len(lines)])

			fresh := NewMatcher(compiled)
			want := fresh.makeFacts(fresh.search(fresh.flat.Line([]byte(line))))
			if _, got := m.Read([]byte(line)); fmt.Sprint(got) != fmt.Sprint(want) {
				t.Fatalf("%q:\n got %v\nwant %v", line, got, want)
			}
			if m.line == nil {
				fromLayouts++
			}
		}

		if mapping == rules && fromLayouts < 3500 {
			t.Errorf("layouts have read only %d lines", fromLayouts)
		}
	}
}
