package scan

import (
	"strings"
	"testing"
	"time"
)

func TestCutPair(t *testing.T) {
	for text, want := range map[string]string{
		"term=1, commit=20":                    "term:1 commit:20",
		`error="no route, retrying" peer=2`:    "error:no route, retrying peer:2",
		"lead=Some(2), state=Hard { term: 1 }": "lead:2 state:Hard",
		"voters=[1, 2] index=7":                "voters:[1, 2] index:7",
		"last=1 <- should be last=2":           "last:1",
		"no pairs here":                        "",
	} {
		var pairs []string
		for key, value, rest := CutPair([]byte(text)); key != nil; key, value, rest = CutPair(rest) {
			pairs = append(pairs, string(key)+":"+string(BareValue(value)))
		}
		if got := strings.Join(pairs, " "); got != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}

func TestDuration(t *testing.T) {
	for text, want := range map[string]time.Duration{
		"1m3.5s":           63500 * time.Millisecond,
		`"250ms"`:          250 * time.Millisecond,
		"300 milliseconds": 300 * time.Millisecond,
		"PT1.5S":           1500 * time.Millisecond,
		"0.25":             250 * time.Millisecond,
		"3 retries":        0,
		"soon":             0,
	} {
		if got, ok := Duration([]byte(text)); got != want || ok != (want != 0) {
			t.Errorf("%s: got %v, %v; want %v", text, got, ok, want)
		}
	}
}

// etcd raft prints the voters in decimal up to 3.6, and in hexadecimal from 3.7.
func TestEtcdVotersBase(t *testing.T) {
	for _, c := range []struct {
		text       string
		self, last uint64
	}{
		{"voters=(1 16)", 16, 16},
		{"voters=(1 10)", 16, 16},
		{"voters=(a 10)", 0, 16},
		{"voters=(1 10)", 1, 10},
	} {
		if got := EtcdVoters([]byte(c.text), c.self).Voters; len(got) != 2 || uint64(got[1]) != c.last {
			t.Errorf("%s on node %d: got %v, want %d last", c.text, c.self, got, c.last)
		}
	}
}
