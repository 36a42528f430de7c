package report_test

import (
	"bytes"
	"encoding/json"
	"flag"
	"os"
	"strings"
	"testing"

	"github.com/santhosh-tekuri/jsonschema/v6"

	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
)

var update = flag.Bool("update", false, "rewrite golden files")

// golden compares with a committed file, or writes it.
func golden(t *testing.T, path string, got []byte) {
	t.Helper()
	if *update {
		if err := os.WriteFile(path, got, 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	want, err := os.ReadFile(path)
	if err != nil {
		t.Fatalf("%v (hint: go test ./report -update)", err)
	}
	if !bytes.Equal(got, want) {
		t.Errorf("%s differs (hint: go test ./report -update, then read the diff)%s", path, firstDifference(string(got), string(want)))
	}
}

func firstDifference(got, want string) string {
	g, w := strings.Split(got, "\n"), strings.Split(want, "\n")
	for i := range g {
		if i >= len(w) || g[i] != w[i] {
			old := ""
			if i < len(w) {
				old = w[i]
			}
			return "\n got: " + g[i] + "\nwant: " + old
		}
	}
	return "\nthe rest is missing"
}

func compile(t *testing.T, path string) *jsonschema.Schema {
	t.Helper()
	c := jsonschema.NewCompiler()
	c.AssertFormat()
	s, err := c.Compile(path)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func instance(t *testing.T, raw []byte) any {
	t.Helper()
	v, err := jsonschema.UnmarshalJSON(bytes.NewReader(raw))
	if err != nil {
		t.Fatalf("%v in %s", err, raw)
	}
	return v
}

// full sets every field that the kind may set.
func full(k model.KindInfo) *model.Event {
	return &model.Event{
		Kind: k.Kind, Set: k.Fields, Pos: model.Position{Source: "n1.log", Line: 7}, Time: 1760961605120000000, Node: 1<<64 - 1, Group: "g", Writer: "w",
		Message:  model.Message{Type: model.MsgApp, From: 1, To: 2, Term: 1<<64 - 1, LogTerm: 2, Index: 3, Commit: 2, Entries: 1, EntryTerm: 3, Hint: 1, Snapshot: 9},
		Progress: model.Progress{Peer: 2, Match: 1, Next: 2, State: model.Probe, Paused: true},
		Role:     model.Leader, OldRole: model.Candidate, Vote: 1, Lead: 1, Applied: 1, First: 1, Last: 2, Unstable: 1, Count: 1, Immediate: 1, Persisted: 1,
		EntryType: model.EntryConfChange, Size: 3, Duration: -1, Config: &model.Config{Voters: []model.NodeID{1, 2}, Learners: []model.NodeID{3}, AutoLeave: true}, Text: "why",
		Symptom: &model.Symptom{Sign: model.LinkDown, Trouble: model.Refused, Level: model.Warn, Way: model.Inbound, Self: []string{"a"}, Peer: []string{"b", "b:1"}, What: "stream"},
		Status: &model.Status{System: model.OVN, Format: "cluster/status", Begin: 3, Self: []string{"a"}, Leader: []string{"b"}, Complete: true, Waiting: new(uint64), Election: 1e9,
			Peers:   []model.Standing{{Words: []string{"b", "b:1"}, Match: new(model.Index), Next: new(model.Index), State: "Replicate", Contact: &model.Contact{Ago: 1e9}, Down: true, Line: 4}},
			Contact: &model.Contact{Never: true}, Troubles: []string{"quota-exceeded"}, Failed: "timeout", Refused: true, Lines: []int64{5}, Saved: 1},
	}
}

// Events of every kind fit the schema, both bare and with all their fields. Other objects do not.
func TestEventsFitTheSchema(t *testing.T) {
	s := compile(t, "../docs/event.schema.json")
	for _, k := range model.Kinds() {
		for _, e := range []*model.Event{{Kind: k.Kind}, full(k)} {
			raw := e.AppendJSON(nil)
			if err := s.Validate(instance(t, raw)); err != nil {
				t.Errorf("%s: %v", raw, err)
			}
		}
	}
	for _, raw := range []string{`{}`, `{"kind":"rumour"}`, `{"kind":"sent","term":-1}`, `{"kind":"sent","from":"n1"}`, `{"kind":"sent","reject":"no"}`, `[]`} {
		if s.Validate(instance(t, []byte(raw))) == nil {
			t.Errorf("%s fits", raw)
		}
	}
	if err := s.Validate(instance(t, []byte(`{"kind":"sent","level":"INFO","msg":"sent","from":1,"to":"2"}`))); err != nil {
		t.Errorf("what a logger adds: %v", err)
	}
}

// The sample reports fit the schema, and stop fitting if a key is missing, mistyped or added.
func TestReportsFitTheSchema(t *testing.T) {
	s := compile(t, "../docs/report.schema.json")
	for _, sample := range sweep.Every(5, samples) {
		t.Run(sample.name, func(t *testing.T) {
			var b bytes.Buffer
			if err := report.JSON(&b, sample.make()); err != nil {
				t.Fatal(err)
			}
			if err := s.Validate(instance(t, b.Bytes())); err != nil {
				t.Fatal(err)
			}
			if sample.name == "many" {
				return
			}
			var doc any
			if err := json.Unmarshal(b.Bytes(), &doc); err != nil {
				t.Fatal(err)
			}
			mutateKeys(t, doc, func(how string) {
				if s.Validate(doc) == nil {
					t.Errorf("still fits with %s", how)
				}
			})
		})
	}
}

// optional are the keys that a report may lack.
var optional = map[string]bool{"proven": true, "says": true, "system": true, "remedies": true, "harmless": true,
	"headline": true, "ongoing": true, "title": true, "missed": true, "lanes": true, "messages": true, "to_decide": true, "served": true, "answer": true,
	"own_words": true, "data_dir": true, "peer_scheme": true, "if": true, "tried": true}

// mutateKeys corrupts one key at a time, calls check, and restores the key.
func mutateKeys(t *testing.T, v any, check func(how string)) {
	var walk func(v any, path string)
	walk = func(v any, path string) {
		switch v := v.(type) {
		case map[string]any:
			for key, old := range v {
				if !optional[key] {
					delete(v, key)
					check("no " + path + "." + key)
				}
				v[key] = map[string]any{"a": 1}
				check("an object at " + path + "." + key)
				v[key] = old
				walk(old, path+"."+key)
			}
			v["surprise"] = 1
			check("a surprise in " + path)
			delete(v, "surprise")
		case []any:
			for i := range v {
				walk(v[i], path+"[]")
			}
		}
	}
	walk(v, "")
}
