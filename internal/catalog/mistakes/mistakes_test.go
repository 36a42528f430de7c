package mistakes

import (
	"regexp"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestNoTermsOfAnotherLibrary(t *testing.T) {
	foreign := regexp.MustCompile(`\b(Step|HardState|Ready|ConfState|ApplyConfChange|Tick)\b|\{`)
	for _, r := range Rules {
		name := r.Name
		// Only a Ready loop can make the mistakes that are named after it.
		if text := Advice(name, model.HashicorpRaft); foreign.MatchString(text) && !strings.Contains(name, "ready-") {
			t.Errorf("%s: %s", name, text)
		}
	}
}
