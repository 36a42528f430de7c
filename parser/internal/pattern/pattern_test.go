package pattern

import (
	"fmt"
	"strings"
	"testing"
)

func compile(t *testing.T, text string) *Pattern {
	t.Helper()
	p, err := Compile(text)
	if err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	return p
}

func describeHoles(f *Finder, p *Pattern, line string) string {
	var values []string
	for i := range p.Holes {
		values = append(values, line[f.Holes[i].From:f.Holes[i].To])
	}
	return strings.Join(values, "|")
}

func TestFind(t *testing.T) {
	const none = "no match"
	for _, c := range []struct{ pattern, line, want string }{
		{"to {peer}: n={entries}", "sent to 10.0.0.2:7000: n=3", "10.0.0.2:7000|3"},
		{"to {peer}", "to n-2.", "n-2"},
		{"{peer}x", "12x", "12"},
		{"sent", "resent", none},
		{"sent", "sentinel", none},
		{"term={term}", "entry.term=3 term=4", "4"},
		{".term={term}", "entry.term=3 term=4", "3"},
		{"prev {prev}", "prev -1", "-1"},
		{"{}{index} done", "123 done", "123"},
		{"n={entries}", "n=" + strings.Repeat("1", 21), none},
		{"a {_} c={commit}", "a b b c=1", none},
		{"a {} c={commit}", "a b b c=1 c=2", "1"},
		{"^a {term}", "b a 1", none},
		{"^a {term}", "raft-1 | a 1", "1"},
		{"^a {term}", "[pod/raft-0/server] a 1", "1"},
		{"a {term}$", "a 1 a 2", "2"},
		{"failed: {error}", "failed: no route", "no route"},
		{"Vote{Term:{term}}", "Vote{Term:7}", "7"},
		{"a  b {ok}", "a b True,", "True"},
		{"voters {voters} x", "voters [1 2 3] x", "[1 2 3]"},
		{"voters [{voters}] x", "voters [1, 2, 3] x", "1, 2, 3"},
		{"voters {voters}", "voters a,b.", "a,b"},
		{`re:n(?P<peer>\d)( t(?P<term>\d))?`, "n4", "4|"},
		{"^{time} x", "2025-10-20T12:00:00.123+02:00 x", "2025-10-20T12:00:00.123+02:00"},
		{"^{time} x", "Mon, Oct 20 2025 3:00:00 PM x", "Mon, Oct 20 2025 3:00:00 PM"},
		{"^I{time}", "I1020 12:00:00,5 x", "1020 12:00:00,5"},
		{"[{time}]", "[20/Oct/2025:12:00:00]", "20/Oct/2025:12:00:00"},
		{"ts={time}", "ts=1.7609616e+09", "1.7609616e+09"},
		{"^{time}:{node}", "12:00:00:3", "12:00:00|3"},
	} {
		f, p, got := new(Finder), compile(t, c.pattern), none
		if f.Find(p, []byte(c.line)) {
			got = describeHoles(f, p, c.line)
		}
		if got != c.want {
			t.Errorf("%q in %q: got %q, want %q", c.pattern, c.line, got, c.want)
		}
	}
}

func TestFindEach(t *testing.T) {
	const line = "<a, 1> <b, x> <c, 3>"
	for _, text := range []string{"<{peer}, {match}>", `re:<(?P<peer>\w), (?P<match>\d)>`} {
		f, p := new(Finder), compile(t, text)
		var got []string
		f.FindEach(p, []byte(line), func() bool {
			got = append(got, describeHoles(f, p, line))
			return true
		})
		if fmt.Sprint(got) != "[a|1 c|3]" {
			t.Errorf("%s: got %v", text, got)
		}
	}
}

// A search that tried a part twice at one offset would not end within the time limit of the tests.
func TestSearchTakesLinearTime(t *testing.T) {
	const n = 1 << 17
	for text, line := range map[string]string{
		"aa{}a{}a{}a{}a{}a{}b":       strings.Repeat("a", n),
		"aa{_}a{_}a{_}a{_}b":         strings.Repeat("a", n),
		"..{node}a{peer}a{alias}a!":  strings.Repeat("..a", n),
		"=={ok}{role}{_}{}{reject}!": "==" + strings.Repeat("a", n),
	} {
		if new(Finder).Find(compile(t, text), []byte(line)) {
			t.Errorf("%s matches", text)
		}
	}
}

func TestMistakes(t *testing.T) {
	for text, want := range map[string]string{
		" ":                          "empty",
		"^$":                         "only anchors",
		"{trem}":                     "there is no hole {trem} (valid holes: time, node,",
		"{term} {term}":              "twice",
		"{peer+1}":                   "no number",
		"{prev+99999}":               "too large",
		"re:(?=a)":                   "no lookaround",
		`re:(?P<trem>\d)`:            "no hole {trem}",
		"re:a{1000}b{1000}c{1000}":   "more than 2048 steps",
		strings.Repeat("a", 1025):    "the limit is 1024",
		strings.Repeat("a {_} ", 33): "the limit is 64",
	} {
		if _, err := Compile(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.30q: got %v, want %q", text, err, want)
		}
	}
}
