// Package draws makes property tests repeatable.
package draws

import (
	"flag"
	"os"
	"testing"
)

// Main runs the tests of a package with a fixed seed for pgregory.net/rapid, unless
// -rapid.seed or -rapid.checks asks for other draws.
func Main(m *testing.M) {
	flag.Parse()
	seed, checks := flag.Lookup("rapid.seed"), flag.Lookup("rapid.checks")
	if seed.Value.String() == seed.DefValue && checks.Value.String() == checks.DefValue {
		if err := seed.Value.Set("20261125"); err != nil {
			panic(err)
		}
	}
	os.Exit(m.Run())
}
