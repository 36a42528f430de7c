package catalogue

import "testing"

func TestTraitsNameEntries(t *testing.T) {
	for name := range traits {
		if _, ok := Lookup(name); !ok {
			t.Errorf("%s has a trait and is not in the catalogue", name)
		}
	}
}
