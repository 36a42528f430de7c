package systems

import (
	"strings"
	"testing"
	"testing/fstest"
)

func TestInvalidConditions(t *testing.T) {
	for keys, want := range map[string]string{
		"layer: cable, effect: none":                 "layer: want one of storage,",
		"layer: link, effect: sad":                   "effect: want one of stopped,",
		"layer: link, effect: none, until: [dawn]":   `until: "dawn" is not one of leader,`,
		"layer: link, effect: none, certainty: sure": "want proven, likely or possible",
		"layer: link, effect: blocked":               "says: want a sentence",
	} {
		p := &Pack{Dir: "mine", files: fstest.MapFS{conditionsFile: {Data: []byte("cut: {" + keys + "}")}}}

		if _, err := p.Conditions(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", keys, err, want)
		}
	}
}
