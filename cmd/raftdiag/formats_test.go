package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
)

// A homeGrown system has its own vocabulary for events, nodes and roles, and omits the local node from its messages.
type homeGrown struct {
	names bool // each line names its node; else only the file's name does
}

var homeWords = map[string]map[string]string{
	"type":  {"MsgProp": "ASK", "MsgApp": "PUSH", "MsgAppResp": "PUSHED", "MsgVote": "ELECT", "MsgVoteResp": "ELECTED", "MsgSnap": "COPY", "MsgHeartbeat": "BEAT", "MsgHeartbeatResp": "BEATEN", "MsgPreVote": "SOUND", "MsgPreVoteResp": "SOUNDED", "MsgTransferLeader": "GIVE", "MsgTimeoutNow": "TAKE"},
	"role":  {"Leader": "captain", "Follower": "hand", "Candidate": "hopeful", "PreCandidate": "keen"},
	"node":  {"1": "ada", "2": "bob", "3": "cyd", "4": "dan", "5": "eve"},
	"state": {"Probe": "looking", "Replicate": "flowing", "Snapshot": "copying"},
}

// verb returns the system's term for a kind of event.
func (h homeGrown) verb(k model.Kind) string { return "does <" + strings.ToUpper(k.String()) + ">" }

// yaml describes the system's log.
func (h homeGrown) yaml() string {
	var b strings.Builder
	b.WriteString("envelopes:\n  - name: home\n    line: '{time}; ")
	if h.names {
		b.WriteString("{self:name}; ")
	}
	b.WriteString("{msg} @ {fields}'\n    time: '2006-01-02 15h04m05.000000000'\ndialects:\n  - name: home\n    words:\n")
	words := func(hole, of string) {
		fmt.Fprintf(&b, "      %s: {", hole)
		for i, known := range sortedKeys(set(homeWords[of])) {
			if i > 0 {
				b.WriteString(", ")
			}
			fmt.Fprintf(&b, "%s: %q", homeWords[of][known], known)
		}
		b.WriteString("}\n")
	}
	words("type", "type")
	words("role", "role")
	words("old_role", "role")
	words("node", "node")
	words("state", "state")
	b.WriteString("    rules:\n")
	for _, k := range model.Kinds() {
		if k.Kind == model.SymptomSeen || k.Kind == model.Garbled {
			continue
		}
		fmt.Fprintf(&b, "      - text: %q\n        kind: %s\n        keys: {", h.verb(k.Kind), k.Name)
		for i, hole := range parser.Holes(k.Kind) {
			if i > 0 {
				b.WriteString(", ")
			}
			fmt.Fprintf(&b, "my_%s: %s", hole, hole)
		}
		b.WriteString("}\n")
	}
	return b.String()
}

func set(m map[string]string) map[string]bool {
	out := map[string]bool{}
	for k := range m {
		out[k] = true
	}
	return out
}

func (h homeGrown) name(n model.NodeID) string { return homeWords["node"][n.String()] }

// line formats an event.
func (h homeGrown) line(e *model.Event) string {
	var b strings.Builder
	b.WriteString(e.Time.Time().Format("2006-01-02 15h04m05.000000000") + "; ")
	if h.names {
		b.WriteString(h.name(e.Node) + "; ")
	}
	b.WriteString(h.verb(e.Kind) + " @")
	field := func(hole, value string) { fmt.Fprintf(&b, " my_%s=%s", hole, value) }
	field("group", e.Group)
	ids := func(list []model.NodeID) string { return strings.ReplaceAll(fmt.Sprint(list), " ", ",") }
	for _, f := range model.FieldList() {
		if !e.Has(f.Bit) {
			continue
		}
		switch f.Bit {
		case model.HasType:
			field("type", homeWords["type"][e.Type.String()])
		case model.HasRole:
			field("role", homeWords["role"][e.Role.String()])
		case model.HasOldRole:
			field("old_role", homeWords["role"][e.OldRole.String()])
		case model.HasProgressState:
			field("state", homeWords["state"][e.Progress.State.String()])
		case model.HasFrom:
			if e.Kind != model.Sent {
				field("from", h.name(e.From))
			}
		case model.HasTo:
			if e.Kind != model.Received {
				field("to", h.name(e.To))
			}
		case model.HasPeer:
			field("peer", h.name(e.Peer))
		case model.HasVote:
			field("vote", nameOrZero(h, e.Vote))
		case model.HasLead:
			field("lead", nameOrZero(h, e.Lead))
		case model.HasReject:
			field("accept", fmt.Sprint(!e.Reject))
		case model.HasDuration:
			field("dur", e.Duration.String())
		case model.HasText:
			field("text", fmt.Sprintf("%q", e.Text))
		case model.HasConfig:
			field("voters", ids(e.Config.Voters))
			field("outgoing", ids(e.Config.VotersOutgoing))
			field("learners", ids(e.Config.Learners))
		default:
			field(f.Key, strings.Trim(jsonField(e, f.Key), `"`))
		}
	}
	return b.String() + "\n"
}

func nameOrZero(h homeGrown, n model.NodeID) string {
	if n == 0 {
		return "0"
	}
	return h.name(n)
}

// jsonField returns the JSON value of an event's field.
func jsonField(e *model.Event, key string) string {
	_, rest, _ := strings.Cut(string(e.AppendJSON(nil)), `"`+key+`":`)
	return rest[:strings.IndexAny(rest, ",}")]
}

// Incidents get the same diagnosis when they are logged in a custom format that a format file describes.
func TestHomeGrown(t *testing.T) {
	for _, f := range sweep.Every(7, fixtures(t)) {
		if f.text() {
			continue
		}
		for _, h := range []homeGrown{{names: true}, {names: false}} {
			t.Run(fmt.Sprintf("%s/names=%t", f.name, h.names), func(t *testing.T) {
				t.Parallel()
				dir := t.TempDir()
				yaml := filepath.Join(dir, "home.yaml")
				if err := os.WriteFile(yaml, []byte(h.yaml()), 0o600); err != nil {
					t.Fatal(err)
				}
				described, err := parser.ReadFormats(yaml)
				if err != nil {
					t.Fatal(err)
				}
				original := filepath.Join(dir, "original")
				rendered := filepath.Join(dir, "told")
				if err := os.Mkdir(original, 0o700); err != nil {
					t.Fatal(err)
				}
				if err := os.Mkdir(rendered, 0o700); err != nil {
					t.Fatal(err)
				}
				for _, file := range f.files {
					if err := os.WriteFile(filepath.Join(original, file.name), file.data, 0o600); err != nil {
						t.Fatal(err)
					}
				}
				var mu sync.Mutex
				logs := map[string]*strings.Builder{}
				res, err := parser.Read(context.Background(), []string{original}, parser.Options{Workers: 1, Open: func(source string, _ int) func(*model.Event) {
					b := &strings.Builder{}
					mu.Lock()
					logs[filepath.Base(source)] = b
					mu.Unlock()
					return func(e *model.Event) { b.WriteString(h.line(e)) }
				}})
				if err != nil {
					t.Fatal(err)
				}
				res.Close()
				for name, b := range logs {
					if err := os.WriteFile(filepath.Join(rendered, name), []byte(b.String()), 0o600); err != nil {
						t.Fatal(err)
					}
				}
				want, err := analysis.Diagnose(context.Background(), analysis.Query{Inputs: []string{original}})
				if err != nil {
					t.Fatal(err)
				}
				got, err := analysis.Diagnose(context.Background(), analysis.Query{Inputs: []string{rendered}, Formats: described})
				if err != nil {
					t.Fatal(err)
				}
				for i, in := range got.Inputs {
					if in.Events != want.Inputs[i].Events || in.Events > 0 && in.Format != "custom" {
						t.Errorf("%s is read as %q, %d events", in.Source, in.Format, in.Events)
					}
				}
				if a, b := gist(want, findings), gist(got, findings); a != b {
					t.Errorf("the incident\n%s\nin the custom format\n%s", a, b)
				}
			})
		}
	}
}

// The output of formats show parses for each built-in dialect, including its samples.
func TestShownFormats(t *testing.T) {
	for _, name := range sweep.Every(8, parser.Shown()) {
		text, ok, err := parser.ShowFormat(name)
		if err != nil || !ok {
			t.Errorf("%s: %t, %v", name, ok, err)
			continue
		}
		file := filepath.Join(t.TempDir(), "shown.yaml")
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		f, err := parser.ReadFormats(file)
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		if trials := f.Try(); slices.ContainsFunc(trials, func(t parser.Trial) bool { return len(t.Problems) > 0 }) {
			t.Errorf("%s: a sample that is shown is not read right", name)
		}
	}
}

// The example of docs/FORMATS.md is complete, as a pack and as a format file, and all its samples are right.
func TestFormatsDoc(t *testing.T) {
	b, err := os.ReadFile("../../docs/FORMATS.md")
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	files := map[string]string{
		"system":  filepath.Join(dir, "system.yaml"),
		"example": filepath.Join(dir, "lines.yaml"),
		"keys":    filepath.Join(t.TempDir(), "keys.yaml"),
	}
	for mark, file := range files {
		_, rest, ok := strings.Cut(string(b), "<!-- begin "+mark+" -->\n```yaml\n")
		text, _, ok2 := strings.Cut(rest, "```\n<!-- end "+mark+" -->")
		if !ok || !ok2 {
			t.Fatalf("docs/FORMATS.md has no part %s", mark)
		}
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for _, path := range []string{dir, files["example"], files["keys"]} {
		var out, errOut strings.Builder
		if code := run(context.Background(), []string{"formats", "test", path}, strings.NewReader(""), &out, &errOut); code != 0 {
			t.Errorf("exit code %d\n%s%s", code, &out, &errOut)
		}
		if strings.Contains(out.String(), "note") {
			t.Errorf("a rule without a sample:\n%s", &out)
		}
	}
}
