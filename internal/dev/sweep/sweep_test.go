package sweep

import (
	"flag"
	"slices"
	"testing"
)

func TestSample(t *testing.T) {
	run := flag.Lookup("test.run").Value
	defer run.Set(run.String())

	all := []int{1, 2, 3, 4, 5}
	for _, c := range []struct {
		variable, run string
		want          []int
	}{
		{"", "", []int{1, 4}},
		{"1", "", all},
		{"", "TestX/case", all},
	} {
		t.Setenv("RAFTDIAG_FULL", c.variable)
		if err := run.Set(c.run); err != nil {
			t.Fatal(err)
		}

		if got := Every(3, all); !slices.Equal(got, c.want) || Size(2, 5) != len(c.want) {
			t.Errorf("RAFTDIAG_FULL=%s, -run %q: got %v and the size %d, want %v", c.variable, c.run, got, Size(2, 5), c.want)
		}
	}
}
