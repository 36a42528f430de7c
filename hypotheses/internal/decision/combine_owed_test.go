package decision

import (
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/causes"
)

func TestTestedRulesReplaceGuesses(t *testing.T) {
	for _, c := range []struct {
		broken         *raftdiag.Deviation
		replaced, want []string
		remedy         string
	}{
		{nil, nil, []string{causes.SplitVote, causes.ElectionStorm}, "first"},
		{nil, []string{causes.SplitVote}, []string{causes.ElectionStorm}, "second"},
		{nil, []string{causes.SplitVote, causes.ElectionStorm}, nil, causes.Get(causes.NoLeader).Remedy},
		{&raftdiag.Deviation{Cause: new(causes.NoTick), NextStep: "own"}, nil, []string{causes.NoTick}, "own"},
	} {
		e := &raftdiag.Episode{FailurePoint: new(causes.NoLeader), Remedy: "first",
			Causes: []raftdiag.Cause{{Name: causes.SplitVote, Remedy: "first"}, {Name: causes.ElectionStorm, Remedy: "second"}}}

		kept, remedy := listCauses(&raftdiag.Group{}, e, c.broken, c.replaced)
		isWanted := slices.EqualFunc(kept, c.want, func(got raftdiag.Cause, want string) bool { return got.Name == want })
		if !isWanted || remedy != c.remedy {
			t.Errorf("with %v tested: got %v and %q, want %v and %q", c.replaced, kept, remedy, c.want, c.remedy)
		}
	}
}
