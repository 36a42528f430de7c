package watch

import (
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// Each case is a series of diagnoses, a second apart, and the expected changes. A diagnosis lists incidents as
// CAUSE:FROM-TO, in seconds; without TO they are open. The input ends with the case.
func TestNews(t *testing.T) {
	for _, c := range []struct{ name, looks, want string }{
		{"an incident is told when it has held for a while, and its end later", "; a:2-; a:2-; a:2-; a:2-; a:2-7" + strings.Repeat("; a:2-7", 12), "3 begins a, 15 ended a"},
		{"an election that is over at once is not told", "; a:1-; ; ; ; ", ""},
		{"what was over before is not told", "a:1-5; a:1-5; a:1-5; a:1-5", ""},
		{"what was open before is told", "a:1-; a:1-; a:1-", "2 begins a"},
		{"another cause is told once it holds", "; a:1-; a:1-; a:1-; b:1-; a:1-; b:1-; b:1-; b:1-; b:1-", "3 begins a, 8 cause b"},
		{"later lines move the beginning", "; a:2-; a:3-; a:3-; a:3-", "3 begins a"},
		{"trouble that comes back is one incident", "; a:1-; a:1-; a:1-; a:1-5; a:1-5; a:1-; a:1-; a:1-", "3 begins a"},
		{"one that begins and ends between looks is told", "; a:1-3; a:1-3; a:1-3", "3 begins a, 3 ended a"},
		{"what is not found any more is taken back", "; a:1-; a:1-; a:1-; ; ; ; ", "3 begins a, 6 withdrawn a"},
		{"two incidents one after the other", "; a:1-2; a:1-2 b:9-; a:1-2 b:9-; a:1-2 b:9-", "3 begins a, 4 ended a, 4 begins b"},
		{"an end that moves is told once", "; a:1-; a:1-; a:1-" + strings.Repeat("; a:1-4", 12) + strings.Repeat("; a:1-16", 12), "3 begins a, 14 ended a"},
		{"a stated cause is not traded for a symptom", "; disk-full:1-; disk-full:1-; disk-full:1-; node-down:1-; node-down:1-; quorum-lost:1-; quorum-lost:1-; quorum-lost:1-8", "3 begins disk-full, 8 ended disk-full"},
		{"the end of the input tells all", "; a:1-", "1 begins a"},
	} {
		t.Run(c.name, func(t *testing.T) {
			start := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
			var l incidentTracker
			var got []string
			looks := strings.Split(c.looks, ";")
			for i, look := range looks {
				now := start.Add(time.Duration(i) * time.Second)
				l.observe(parse(t, look, start), now, now)
				for _, n := range l.takeChanges(now, i == len(looks)-1) {
					got = append(got, strconv.Itoa(i)+" "+string(n.News)+" "+n.Cause)
				}
			}
			if s := strings.Join(got, ", "); s != c.want {
				t.Errorf("%s\nwant %s", s, c.want)
			}
		})
	}
}

// A pipe's backlog causes no announcements, however slowly it arrives.
func TestOldLines(t *testing.T) {
	start := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	var l incidentTracker
	for i := range 30 {
		end := start.Add(time.Duration(min(i, 10)*60+i) * time.Second) // a fast backlog for ten seconds, then real time
		look := ""
		switch {
		case i > 2 && i < 6:
			look = "a:130-"
		case i >= 6:
			look = "a:130-300"
		}
		if i > 15 {
			look += " b:616-"
		}
		now := start.Add(time.Duration(i) * time.Second)
		l.observe(parse(t, look, start), end, now)
		for _, n := range l.takeChanges(now, false) {
			if n.Cause != "b" || i < 16 {
				t.Errorf("after %d s: %s %s", i, n.News, n.Cause)
			}
		}
	}
	if l.past != 1 || len(l.entries) != 2 || l.entries[1].announced == nil {
		t.Errorf("%d incidents before, %d in all", l.past, len(l.entries))
	}
}

func parse(t *testing.T, look string, start time.Time) []incident {
	t.Helper()
	var out []incident
	for _, word := range strings.Fields(look) {
		cause, span, _ := strings.Cut(word, ":")
		from, to, _ := strings.Cut(span, "-")
		x := incident{Groups: []string{"g"}, Cause: cause, What: cause, Verdict: model.Fault, Open: to == "", Start: after(t, start, from)}
		if cause == "disk-full" {
			x.stated = "The disk was full."
		}
		if to != "" {
			x.End = after(t, start, to)
		}
		out = append(out, x)
	}
	return out
}

func after(t *testing.T, start time.Time, seconds string) time.Time {
	t.Helper()
	d, err := time.ParseDuration(seconds + "s")
	if err != nil {
		t.Fatal(err)
	}
	return start.Add(d)
}

// A ring moves past the start of a stall, and then past its end. Its sentence changes with each diagnosis.
func TestIncidentInRing(t *testing.T) {
	var l incidentTracker
	var news []Change
	start := time.Unix(1000, 0)
	for second := range 30 {
		now := start.Add(time.Duration(second) * time.Second)
		var found []incident
		if second < 10 {
			found = []incident{{Groups: []string{""}, Verdict: model.Fault, What: now.String(), Start: now, Open: true,
				place: "kv.go:7", mayVanish: true}}
		}

		l.isAllClear = found == nil
		l.observe(found, now, now)
		news = append(news, l.takeChanges(now, false)...)
	}

	if len(news) != 2 || news[0].News != Opened || news[1].News != Ended || news[1].End.Sub(news[1].Start) != 10*time.Second {
		t.Errorf("got %v", news)
	}
}

// Later lines may show that two incidents are one. The second has then neither ended nor been withdrawn.
func TestMergedIncidentEndsOnce(t *testing.T) {
	start := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	looks := strings.Split(strings.Repeat("a:1- b:20-;", 4)+strings.Repeat("a:1-;", 4)+"a:1-38", ";")

	var l incidentTracker
	var got []string
	for i, look := range looks {
		found := parse(t, look, start)
		for k := range found {
			found[k].isListed = true
		}

		now := start.Add(time.Duration(30+i) * time.Second)
		l.observe(found, now, now)
		for _, n := range l.takeChanges(now, i == len(looks)-1) {
			got = append(got, string(n.News)+" "+n.Cause)
		}
	}

	if s := strings.Join(got, ", "); s != "begins a, begins b, ended a" || len(l.list()) != 1 {
		t.Errorf("got %s, and %d incidents remain", s, len(l.list()))
	}
}
