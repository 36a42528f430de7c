package trait_test

import (
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/internal/trait"
)

func TestNamesAreInCatalogue(t *testing.T) {
	for name := range trait.Table {
		if _, ok := hypotheses.Lookup(name); !ok {
			t.Errorf("%s has a trait and is not in the catalogue", name)
		}
	}
}
