package parser

import "testing"

func TestFindRounds(t *testing.T) {
	for _, c := range []struct {
		name  string
		times []int64
		end   int64
		since int
		want  bool
	}{
		{"a steady pace", []int64{0, 50, 100, 150}, 190, 1, true},
		{"it has stopped", []int64{0, 50, 100, 150}, 400, 1, false},
		{"a backoff", []int64{0, 10, 30, 70, 150}, 300, 2, true},
		{"two loops that alternate", []int64{0, 40, 300, 340, 600, 640}, 890, 3, true},
		{"an earlier outage, and a short one that is over", []int64{0, 80, 81, 90}, 140, 0, false},
		{"too few", []int64{0, 50}, 50, 0, false},
	} {
		since, got := findRounds(c.times, c.end, 3, 1000)
		if got != c.want || got && since != c.since {
			t.Errorf("%s: got %v since %d, want %v since %d", c.name, got, since, c.want, c.since)
		}
	}
}
