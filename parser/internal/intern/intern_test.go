package intern

import (
	"fmt"
	"strings"
	"testing"
)

// The table stays bounded, and looking up a cached name does not allocate.
func TestInterner(t *testing.T) {
	in := NewTable()
	for i := range 3 * maxNames {
		name := fmt.Sprintf("group-%d", i)
		if got := in.String([]byte(name)); got != name {
			t.Fatalf("%q became %q", name, got)
		}
	}
	if len(in.names) > maxNames {
		t.Errorf("%d places, the limit is %d", len(in.names), maxNames)
	}
	for n := range 40 {
		name := strings.Repeat("x", n)
		if in.String([]byte(name)) != name {
			t.Errorf("length %d", n)
		}
		if a := testing.AllocsPerRun(10, func() { in.String([]byte(name)) }); a != 0 {
			t.Errorf("length %d: %v allocations for a known name", n, a)
		}
	}
}
