package template

import (
	"fmt"
	"strings"
	"testing"
)

func TestTemplate(t *testing.T) {
	for _, c := range []struct{ template, line, want string }{
		{"{self:hex} became leader at term {term:int}", "8e9e05c52164694d became leader at term 12", "self=8e9e05c52164694d term=12"},
		{"{self:hex} became leader at term {term:int}", "x became leader at term 12", "none"},
		{"{self:hex} became leader at term {term:int}", "1 became leader at term twelve", "none"},
		{"lost {what} with {peer:word} ({err})", "lost stream (a) with b (c) with 2 (i/o timeout (x))", "what=stream (a) peer=b err=c"},
		{"took {dur:word} too long", "took 1.2s too long, and more", "dur=1.2s"},
		{"a {} b {rest}", "a 1 b 2 b 3", "-=1 rest=2 b 3"},
		{"peer {peer} closed", "peer  closed", "peer="},
		{"peer {peer:word} closed", "peer  closed", "none"},
		{"took {dur:ms} to sync", "took 12.5 to sync", "dur:ms=12.5"},
	} {
		tm, err := ParseAnchored(c.template)
		if err != nil {
			t.Fatal(err)
		}
		got := "none"
		if caught, ok := tm.Fit([]byte(c.line), nil); ok {
			var words []string
			for _, x := range caught {
				words = append(words, x.Name+"="+string(x.Value))
			}
			got = strings.Join(words, " ")
		}
		if got != c.want {
			t.Errorf("%s\n%s\ngot  %s\nwant %s", c.template, c.line, got, c.want)
		}
	}
	for _, bad := range []string{"{a}{b} text", "{a:odd} text", "{open", "{a} x", "took {dur=1:ms}"} {
		if _, err := ParseAnchored(bad); err == nil {
			t.Errorf("template %q is taken", bad)
		}
	}
}

func TestIndex(t *testing.T) {
	texts := []string{"became leader", "leader", "lead", "ader at", "x", "became leader"}
	a := NewIndex(texts)
	for _, s := range []string{"", "lea", "1 became leader at term 2", "became lead", "xleaderx", "日本 lead"} {
		var want []int32
		for i, text := range texts {
			if strings.Contains(s, text) {
				want = append(want, int32(i))
			}
		}
		if got := a.Find([]byte(s), nil); fmt.Sprint(got) != fmt.Sprint(want) {
			t.Errorf("in %q: got %v, want %v", s, got, want)
		}
	}
}

func TestWholeTemplate(t *testing.T) {
	for _, c := range []struct {
		template, value string
		want            bool
	}{
		{"0", "0", true}, {"0", "01", false}, {"", "", true}, {"", "x", false},
		{"{}.wal", "a.wal.wal", true}, {"{}.wal", "a.wal.broken", false},
		{"{n:int}", "12", true}, {"{n:int}", "12ms", false}, {"{}lost{}", "lost", true},
	} {
		tm, err := Parse(c.template)
		if err != nil {
			t.Fatal(err)
		}
		tm.IsWhole = true
		if _, got := tm.Fit([]byte(c.value), nil); got != c.want {
			t.Errorf("%q fits %q: got %t", c.template, c.value, got)
		}
	}
}
