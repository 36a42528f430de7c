package main

import (
	"slices"
	"strings"
	"testing"
)

// The index and the full list both have every fault.
func TestListFaultsOmitsNone(t *testing.T) {
	for _, args := range [][]string{nil, {"all"}} {
		var b strings.Builder
		if err := listFaults(&b, args); err != nil {
			t.Fatal(err)
		}

		words := strings.Fields(strings.ReplaceAll(b.String(), ",", ""))
		for _, name := range faultNames() {
			if !slices.Contains(words, name) {
				t.Errorf("--list-faults %v lacks %s", args, name)
			}
		}
	}
}
