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

func TestDecodeQuotedNumber(t *testing.T) {
	var c NodeCondition
	if err := Decode("f", []byte(`{rank: "50", says: "60"}`), &c); err != nil || c.Rank != 50 || c.Says != "60" {
		t.Errorf("got %+v, %v", c, err)
	}
}

func TestDecodeNamesMistakes(t *testing.T) {
	for text, want := range map[string]string{
		"mapping: {rules: [{is: stop, text: {node}}]}":              "f:1:36: expected a string (hint: quote",
		"mapping: {words: {a: [b]}}":                                "f:1:22: expected a string",
		"mapping: {words: a}":                                       "f:1:18: expected a mapping (key: value)",
		"mapping:\n rules:\n  - is: stop\n    text: a\n    each: #": "f:5: expected a list",
		"mapping:\n":                          "f:1: the mapping has no rules",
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
