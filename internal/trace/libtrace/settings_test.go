package libtrace

import (
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/trace/goshim"
)

// runtime.RaceDisable exists only in a build with the race detector.
func TestRaceFlag(t *testing.T) {
	for flags, want := range map[string]bool{
		"": false, "-race": true, "--race=1": true, "-race=false": false, "-race=0": false, "-race -race=F": false,
	} {
		c := &goshim.Call{Packages: []*goshim.Package{{}}}
		c.BuildFlags = strings.Fields(flags)
		if got := strings.Contains(settings(c, c.Packages[0]), "RaceDisable"); got != want {
			t.Errorf("%q: the hooks call RaceDisable: %t, want %t", flags, got, want)
		}
	}
}
