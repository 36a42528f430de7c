package journal

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// A script is a journal whose clock advances with each record.
type script struct {
	records []Record
	now     time.Time
}

const tick = 100 * time.Millisecond

func newScript() *script {
	s := &script{now: time.Date(2025, 1, 1, 0, 0, 0, 0, time.UTC)}
	s.add(Record{Schema: schema, Kind: Began, Nodes: []string{"a", "b", "c"}})
	s.add(Record{Kind: StepBegan, Step: "steady"})
	return s
}

func (s *script) add(r Record) *Record {
	s.now = s.now.Add(tick)
	r.Time = s.now
	s.records = append(s.records, r)
	return &s.records[len(s.records)-1]
}

// call adds one through the node a, which overlaps no other.
func (s *script) call(kind Kind, n, code int) *Record {
	r := Record{Kind: kind, N: n, Nodes: []string{"a"}, Since: s.now.Add(tick / 2), OK: code == 0, Exit: &code}
	if kind == Put || kind == Got {
		r.Key = "r1"
	}
	return s.add(r)
}

func (s *script) read(t *testing.T) *Journal {
	var text bytes.Buffer
	for _, r := range s.records {
		if err := json.NewEncoder(&text).Encode(r); err != nil {
			t.Fatal(err)
		}
	}

	path := filepath.Join(t.TempDir(), FileName)
	if err := os.WriteFile(path, text.Bytes(), 0o600); err != nil {
		t.Fatal(err)
	}
	j, err := Read(path)
	if err != nil {
		t.Fatal(err)
	}
	return j
}

const (
	missing                   = 22 // an exit code
	suspect, control, unknown = 101, 102, 99
)

func (s *script) readStale() {
	s.call(Put, 1, 0)
	s.call(Put, 2, 0)
	s.call(Got, 1, 0)
}

// runTrial adds a write, a later one that is found, and rounds in which the first is not.
func (s *script) runTrial(rounds int) {
	s.call(Wrote, suspect, 0)
	s.call(Wrote, control, 0)
	s.call(ReadFrom, control, 0)
	s.call(ReadFrom, suspect, missing)

	for range rounds {
		for range 6 {
			s.call(ReadFrom, control, 0)
		}
		s.call(ReadFrom, unknown, missing)
		s.call(ReadFrom, suspect, missing)
	}
}

// editTrial returns a long trial in which each read of n is changed.
func editTrial(n int, edit func(i int, r *Record)) func(*script) {
	return func(s *script) {
		s.runTrial(10)
		for i := range s.records {
			if r := &s.records[i]; r.Kind == ReadFrom && r.N == n {
				edit(i, r)
			}
		}
	}
}

func (s *script) writeWithoutMajority() {
	s.add(Record{Kind: MajorityStopped, Nodes: []string{"b", "c"}})
	s.call(Wrote, 1, 0)
}

func TestUnfinishedIsJudged(t *testing.T) {
	const stale, lost, none = "^nonlinearizable Stale read through a: it returned", "^lost At least 1 .* through a.*N=101", "^unfinished $"
	interrupted := Record{Kind: Ended, Outcome: model.StressUnfinished}

	for name, c := range map[string]struct {
		play func(*script)
		want string
	}{
		"a stale read": {(*script).readStale, stale},
		"a stale read before an interrupt": {func(s *script) {
			s.readStale()
			s.add(interrupted)
		}, stale},
		"a key vanishes": {func(s *script) {
			s.call(Put, 1, 0)
			s.call(Got, 0, 0)
		}, "it found no value"},
		"a put has no record yet": {func(s *script) {
			s.call(Put, 1, 0)
			s.call(Got, 2, 0)
		}, none},
		"a failed put lands late": {func(s *script) {
			s.call(Put, 1, 1)
			s.call(Put, 2, 0)
			s.call(Got, 1, 0)
		}, none},
		"a get fails": {func(s *script) {
			s.call(Put, 1, 0)
			s.call(Got, 0, missing)
		}, none},
		"the clock is set back": {func(s *script) {
			s.now = s.now.Add(time.Minute)
			s.call(Put, 1, 0)
			s.now = s.now.Add(-time.Minute)
			s.call(Put, 2, 0)
			s.now = s.now.Add(2 * time.Minute)
			s.call(Got, 2, 0)
		}, none},

		"a loss":         {func(s *script) { s.runTrial(10) }, lost},
		"too few misses": {func(s *script) { s.runTrial(4) }, none},
		"within the grace": {func(s *script) {
			s.records[0].Arguments = []string{"Procfile", "--timeout", "5m0s"}
			s.runTrial(10)
		}, none},
		"it appears after all": {func(s *script) {
			s.runTrial(10)
			s.call(ReadFrom, suspect, 0)
		}, none},
		"the node has found no later write": {func(s *script) {
			s.runTrial(10)
			s.records[2].N, s.records[3].N = control, suspect
		}, none},
		"another exit code":             {editTrial(suspect, func(_ int, r *Record) { r.Exit = new(7) }), none},
		"another error":                 {editTrial(suspect, func(_ int, r *Record) { r.Ending = 2 }), none},
		"its reads time out":            {editTrial(suspect, func(_ int, r *Record) { r.Exit = nil }), none},
		"errors without numbers differ": {editTrial(suspect, func(i int, r *Record) { r.Output = fmt.Sprint("error ", i) }), none},
		"controls miss too": {editTrial(control, func(i int, r *Record) {
			if i%2 == 1 {
				r.OK, r.Exit = false, new(missing)
			}
		}), none},

		"no majority": {(*script).writeWithoutMajority, "^no-majority 1 write began .* b and c were stopped"},
		"the majority has returned": {func(s *script) {
			s.add(Record{Kind: MajorityStopped, Nodes: []string{"b", "c"}})
			s.add(Record{Kind: Resumed, Nodes: []string{"b", "c"}})
			s.call(Wrote, 1, 0)
		}, none},
		"the stop is not confirmed": {func(s *script) {
			s.add(Record{Kind: Killed, Nodes: []string{"b", "c"}})
			s.call(Wrote, 1, 0)
		}, none},
		"a node has escaped": {func(s *script) {
			s.writeWithoutMajority()
			s.add(interrupted).HasEscaped = true
		}, none},

		"killed while it takes the stacks": {func(s *script) {
			s.add(Record{Kind: Failed, Outcome: model.StressNoWrites, Summary: "No write succeeded."})
		}, "^no-writes No write"},
	} {
		s := newScript()
		c.play(s)

		run := s.read(t).Run
		if got := fmt.Sprint(run.Outcome, " ", run.Summary); !regexp.MustCompile(c.want).MatchString(got) {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
