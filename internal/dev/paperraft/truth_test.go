package paperraft

import (
	"slices"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/internal/dev/sweep"
)

// withFaults returns the program of a seed with other faults, which begin after the given number of election timeouts.
func withFaults(seed uint64, elections int, faults ...Fault) Config {
	c := Draw(seed)
	at := time.Duration(elections) * c.LongestElection()
	c.WritesUntil = 0
	c.Duration = at + (1+lastingElections)*c.LongestElection()

	c.Faults = nil
	for _, f := range faults {
		f.At = at
		c.Faults = append(c.Faults, f)
	}
	return c
}

// Each fault has the same truth in every dialect, from the start and after healthy traffic.
func TestTruth(t *testing.T) {
	appends, replies := []Type{Append}, []Type{AppendReply}
	for _, c := range []struct {
		fault          Fault
		want           string
		isAcknowledged bool
	}{
		{Fault{Effect: DropBeforeSend, Types: appends}, H1, false},
		{Fault{Effect: DropBeforeSend, OnlyFull: true}, H1, false},
		{Fault{Effect: DropAfterReceive, Types: appends}, H2, false},
		{Fault{Effect: DropAfterReceive, OnlyFull: true}, H2, false},
		{Fault{Effect: DropBeforeSend, Types: replies}, H2, false},
		{Fault{Effect: DropOnWire, Types: appends}, H3, false},
		{Fault{Effect: DropOnWire, OnlyFull: true}, H3, false},
		{Fault{Effect: DropOnWire, Types: replies}, H3, false},
		{Fault{Effect: Kill, On: Majority}, H4, false},
		{Fault{Effect: ShutDown, On: Followers}, H4, false},
		{Fault{Effect: RejectAppends}, H4, false},
		{Fault{Effect: DropAfterReceive, Types: replies}, H4, true},
		{Fault{Effect: IgnoreAcks}, H4, true},
		{Fault{Effect: IgnoreAcks, AdvancesNext: true}, H4, true},
		{Fault{Effect: FreezeCommit}, H5, true},
	} {
		for seed := range sweep.Size[uint64](6, 100) {
			run := Simulate(withFaults(seed, 4*int(seed%2), c.fault))
			truth := run.Truth()

			if !truth.IsStalled || !slices.Equal(truth.Points, []string{c.want}) {
				t.Errorf("seed %d: %v: got %v, want %s", seed, run.Config, truth.Points, c.want)
			}

			mustBeOpen := c.isAcknowledged && run.Logging.Matches == Never
			mayBeOpen := c.isAcknowledged && (c.want == H4 || mustBeOpen)
			if isOpen := truth.Open != nil; isOpen && !mayBeOpen || !isOpen && mustBeOpen {
				t.Errorf("seed %d: %v: open points %v", seed, run.Config, truth.Open)
			}
		}
	}
}

func TestTruthWithoutStall(t *testing.T) {
	for _, faults := range [][]Fault{
		nil,
		{{Effect: CampaignEarly, On: OneFollower}},
		{{Effect: Kill, On: TheLeader}},
		{{Effect: ShutDown, On: OneFollower}},
		{{Effect: Kill, On: Followers, For: 100 * time.Millisecond}},
		{{Effect: RejectAppends, On: OneFollower}},
	} {
		for seed := range sweep.Size[uint64](6, 100) {
			run := Simulate(withFaults(seed, 4, faults...))
			if truth := run.Truth(); !truth.IsServing || truth.IsStalled || truth.Points != nil {
				t.Errorf("seed %d: %v: got %+v", seed, run.Config, truth)
			}
		}
	}
}
