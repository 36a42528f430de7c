package systems

import (
	"fmt"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"
)

// Words that are special in YAML are text, a list may be its only item, and aliases have the positions of their values.
func TestDecodeKeepsTexts(t *testing.T) {
	const text = `shared: {a: &lost lost}
dialects:
  - name: "007"
    messages: "true"
    words: {role: {null: ~, <<: 1.50}, none: }
    rules:
      - {text: *lost, set: {vote: null, vote: }, applies: {level: [~, *lost], msg: true}}
`
	utf16, err := unicode.UTF16(unicode.BigEndian, unicode.UseBOM).NewEncoder().String("```yaml\n" + text + "```\n")
	if err != nil {
		t.Fatal(err)
	}

	for line, content := range map[int]string{7: text, 8: utf16} {
		var file FormatFile
		if err := Decode("f", []byte(content), &file); err != nil {
			t.Fatal(err)
		}

		d := file.Dialects[0]
		got := fmt.Sprintln(d.Name, d.Messages, d.Words, d.Rules[0].At, d.Rules[0].Text, d.Rules[0].Set, d.Rules[0].Applies)
		want := "007 true map[none:map[] role:map[<<:1.50 null:~]] @ lost [{@ vote null} {@ vote }] [[{@ level [~ lost]} {@ msg [true]}]]\n"
		if want = strings.ReplaceAll(want, "@", fmt.Sprint("f:", line)); got != want {
			t.Errorf("got  %swant %s", got, want)
		}
	}
}

// Stored files have flags and numbers as package strconv reads them, with quotes or without. A text keeps its spelling.
func TestDecodeReadsScalarsByType(t *testing.T) {
	for text, want := range map[string]string{
		`{rank: "50", says: "60", costs_vote: "True"}`:  "50 60 true",
		`{rank: 010, says: 010, costs_vote: t}`:         "10 010 true",
		`{rank: "+5", says: T, costs_vote: T}`:          "5 T true",
		`{rank: "-08", says: f, costs_vote: f}`:         "-8 f false",
		`{rank: &n 0, says: *n, costs_vote: *n}`:        "0 0 false",
		`{rank: &n 1, says: !!int one, costs_vote: *n}`: "1 one true",
	} {
		var c NodeCondition
		if err := Decode("f", []byte(text), &c); err != nil || fmt.Sprint(c.Rank, " ", c.Says, " ", c.CostsVote) != want {
			t.Errorf("%s: got %d %s %t and error %v, want %s", text, c.Rank, c.Says, c.CostsVote, err, want)
		}
	}
}

func TestDecodeTakesLastOfEqualKeys(t *testing.T) {
	var file FormatFile
	err := Decode("f", []byte("dialects: [{name: a, words: {role: {x: leader}, role: {L: follower, L: leader}}}]"), &file)
	if err != nil || fmt.Sprint(file.Dialects[0].Words) != "map[role:map[L:leader]]" {
		t.Errorf("got %+v, %v", file.Dialects, err)
	}

	var rows map[string]NodeCondition
	err = Decode("f", []byte("slow: {rank: 1, needs: 3}\nslow: {rank: 2}\n"), &rows)
	if c := rows["slow"]; err != nil || c.Rank != 2 || c.Needs != 0 || c.At.Line != 2 {
		t.Errorf("got %+v, %v", c, err)
	}
}

func TestDecodeTakesEmptyValues(t *testing.T) {
	for text, into := range map[string]any{
		"dialects: [{name: a, words: null, keys: ~, applies: [~]}]": &FormatFile{},
		"dialects: [{name: a, words: {role: ~}}]":                   &FormatFile{},
		"mapping: {rules: null, names: ~}":                          &FormatFile{},
		"match:\nfill:\n":                                           &GroupName{},
	} {
		if err := Decode("f", []byte(text), into); err != nil {
			t.Errorf("%q: %v", text, err)
		}
	}
}

func TestDecodeIgnoresUnusedAnchors(t *testing.T) {
	var file FormatFile
	err := Decode("f", []byte("shared: {loop: &a [*a], name: &b app}\ndialects: [{name: *b}]"), &file)
	if err != nil || file.Dialects[0].Name != "app" {
		t.Errorf("got %+v, %v", file.Dialects, err)
	}
}

func TestDecodeNamesMistakes(t *testing.T) {
	for text, want := range map[string]string{
		"mapping: {rules: [{is: stop, text: {node}}]}":              "f:1:36: expected a string (hint: quote",
		"mapping: {words: {a: [b]}}":                                "f:1:22: expected a string",
		"mapping: {words: a}":                                       "f:1:18: expected a mapping (key: value)",
		"mapping:\n rules:\n  - is: stop\n    text: a\n    each: #": "f:5: expected a list",
		"mapping:\n":                          "f:1:9: expected a mapping (valid keys: every, ",
		"dialects: [{name: a, name: b}]":      `f:1:22: mapping key "name" already defined`,
		"mapping: {}":                         "f:1: the mapping has no rules",
		"mapping: {at: 1}":                    `f:1:11: the mapping has no key "at" (valid keys: every, `,
		"dialects: [x]":                       "f:1:12: expected a mapping (valid keys: applies, ",
		"dialects: [{messages: 2}]":           "f:1:23: expected true or false",
		"dialects: &a [{rules: *a}]":          "f:1: aliases repeat too much",
		"d\x00i\x00a\x00l\x00e\x00c\x00t\x00": "iconv",
	} {
		if err := Decode("f", []byte(text), &FormatFile{}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", text, err, want)
		}
	}
}
