// Package repo tests the repository itself: its documentation, the direction of its imports and its size.
package repo

import (
	"log"
	"os"
	"testing"
)

// TestMain runs the tests in the repository's root, so that they name files as the documentation does.
func TestMain(m *testing.M) {
	if err := os.Chdir("../../.."); err != nil {
		log.Fatal(err)
	}
	m.Run()
}
