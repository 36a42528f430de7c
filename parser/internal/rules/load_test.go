package rules

import (
	"os"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/systems"
)

// Artefacts of web pages and editors in a format file are either tolerated or reported clearly.
func TestFormatFileText(t *testing.T) {
	const plain = "dialects:\n  - name: x\n    rules:\n      - text: lost peer\n        sign: link_down\n"
	for name, text := range map[string]string{
		"fence":    "```yaml\n" + plain + "```\n",
		"no-break": strings.ReplaceAll(plain, "text: ", "text:\u00a0"),
	} {
		f := &Formats{}
		if err := f.add("my.yaml", []byte(text)); err != nil || len(f.Dialects) != 1 || len(f.Dialects[0].Rules) != 1 {
			t.Errorf("%s: %v, %+v", name, err, f)
		}
	}
	for text, want := range map[string]string{
		"dialects:\n\t- name: x\n":         "my.yaml:2: the line is indented with a tab",
		"dialects:\n  - name: caf\xe9 x\n": "my.yaml:2: the line is not valid UTF-8",
	} {
		if err := (&Formats{}).add("my.yaml", []byte(text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q gives %v, not %s", text, err, want)
		}
	}
}

// The copies that released versions print name built-in rules by their texts, so these texts must stay.
func TestReleasedCopiesLoad(t *testing.T) {
	list, err := os.ReadFile("testdata/released-likes.txt")
	if err != nil {
		t.Fatal(err)
	}
	c := &checker{}
	for row := range strings.Lines(string(list)) {
		dialect, text, _ := strings.Cut(strings.TrimSuffix(row, "\n"), "\t")
		c.resolveLikes(&systems.Dialect{Like: dialect, Rules: []systems.Rule{{Like: text}}})
		if c.err() != nil {
			t.Errorf("%s: %v", row, c.err())
			c.problems = nil
		}
	}
}
