package rules

import (
	"slices"
	"testing"
)

func TestEveryRuleIsACandidate(t *testing.T) {
	x := BuiltinPacks().rules()
	for n, r := range x.rules {
		for _, value := range []string{"1", "12", "123", "1234"} {
			var s []byte
			for _, part := range r.t.Parts {
				s = append(s, part.Text...)
				if part.Text == "" {
					s = append(s, value...)
				}
			}
			if !slices.Contains(x.of[anyHead]().Find(s, nil), int32(n)) {
				t.Errorf("%q is no candidate for %q", r.Text, s)
			}
		}
	}
}
