package wordset

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

func TestAgreesWithContains(t *testing.T) {
	words := []string{"abz", "zza", "baab"}
	contains := func(text string) bool {
		return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(text, word) })
	}

	exact, anyCase := New(words...), AnyCase(words...)
	rng := rand.New(rand.NewPCG(1, 1))
	for range 10_000 {
		text := ""
		for range rng.IntN(12) {
			text += string("abzAZ "[rng.IntN(6)])
		}
		if exact.IsIn(text) != contains(text) || anyCase.IsIn(text) != contains(strings.ToLower(text)) {
			t.Fatalf("%q: %v, and %v in any case", text, exact.IsIn(text), anyCase.IsIn(text))
		}
	}
}
