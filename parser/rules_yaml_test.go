package parser

import (
	"strings"
	"testing"
)

// A format file is read with what pages and editors put into it, and a mistake that they
// make is named.
func TestFormatFileText(t *testing.T) {
	const plain = "dialects:\n  - name: x\n    rules:\n      - text: lost peer\n        sign: link_down\n"
	for name, text := range map[string]string{
		"fence":    "```yaml\n" + plain + "```\n",
		"no-break": strings.ReplaceAll(plain, "text: ", "text:\u00a0"),
	} {
		f := &Described{}
		if err := f.add("my.yaml", []byte(text)); err != nil || len(f.dialects) != 1 || len(f.dialects[0].Rules) != 1 {
			t.Errorf("%s: %v, %+v", name, err, f)
		}
	}
	for text, want := range map[string]string{
		"dialects:\n\t- name: x\n":         "my.yaml:2: the line is indented with a tab",
		"dialects:\n  - name: caf\xe9 x\n": "my.yaml:2: the line is not valid UTF-8",
	} {
		if err := (&Described{}).add("my.yaml", []byte(text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q gives %v, not %s", text, err, want)
		}
	}
}
