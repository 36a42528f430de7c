package model

import (
	"strings"
	"time"
)

// A LatencyStep is a part of a write's time. Steps that a log does not separate are joined by a plus sign.
type LatencyStep string

// The steps of a write, in order. Each is measured on one clock.
const (
	LeaderStep   LatencyStep = "leader"   // from the proposal until the leader sends it to a follower
	NetworkStep  LatencyStep = "network"  // the round trip minus the follower's time, so also a queue before a logged receipt
	FollowerStep LatencyStep = "follower" // from the follower's receipt to its response
	CommitStep   LatencyStep = "commit"   // from the response that completes the quorum to the commit
	ApplyStep    LatencyStep = "apply"    // from the commit until the leader has applied the entry

	RoundTripStep   = NetworkStep + "+" + FollowerStep
	ReplicationStep = LeaderStep + "+" + RoundTripStep
	UnsplitStep     = ReplicationStep + "+" + CommitStep
	CommitApplyStep = CommitStep + "+" + ApplyStep
)

// LatencySteps lists the steps that a report can have, in the order in which they end.
func LatencySteps() []LatencyStep {
	return []LatencyStep{LeaderStep, NetworkStep, FollowerStep, RoundTripStep, ReplicationStep, CommitStep, UnsplitStep,
		ApplyStep, CommitApplyStep}
}

// Includes reports whether part is s, or lies within it.
func (s LatencyStep) Includes(part LatencyStep) bool {
	return strings.Contains(string(s), string(part))
}

// IsOfLink reports whether the step belongs to the exchange with one follower, and not to the leader.
func (s LatencyStep) IsOfLink() bool { return RoundTripStep.Includes(s) }

// A WriteTime splits the time of one committed write, along the path that completed its quorum.
//
// Invariant: the steps that do not include ApplyStep add up to Latency.
type WriteTime struct {
	Latency time.Duration `json:"latency_ns"` // from the proposal to the commit
	Steps   []StepTime    `json:"steps"`

	StartsAtSend bool `json:"starts_at_send,omitempty"` // the proposal is not logged, so the time begins with the first append
	EndsAtQuorum bool `json:"ends_at_quorum,omitempty"` // the commit is not logged, so Latency ends with the quorum's last response
}

// A StepTime is how long one step of a write took.
type StepTime struct {
	Step LatencyStep   `json:"step"`
	Node NodeID        `json:"node"` // the follower for a step of a link, and otherwise the leader
	Took time.Duration `json:"took_ns"`
}

// Total returns the sum of all steps, which includes applying where that is logged.
func (w *WriteTime) Total() (sum time.Duration) {
	for _, s := range w.Steps {
		sum += s.Took
	}
	return sum
}

// A Latency is how long the writes of a group take; in a long log, the figures come from an even sample.
type Latency struct {
	Writes   int64 `json:"writes"`   // the entries that were appended and committed within the logs
	Measured int   `json:"measured"` // the size of the sample

	Median     time.Duration `json:"median_ns"`     // the median time from a proposal to its commit, by the leader's clock
	P99        time.Duration `json:"p99_ns"`        // its 99th percentile
	Resolution time.Duration `json:"resolution_ns"` // the resolution of the timestamps; 0 if they have nanoseconds

	StartsAtSend bool `json:"starts_at_send,omitempty"` // for most writes, proposals are not logged, so times begin with the first append

	// EndsAtQuorum is set if for most writes commits are not logged, so the latency ends with the response that completes the quorum.
	EndsAtQuorum bool `json:"ends_at_quorum,omitempty"`

	Steps []StepLatency `json:"steps"` // the steps along the path that completed each quorum
	Nodes []StepLatency `json:"nodes"` // the steps by node, also of followers that no quorum waited for

	Slowdown *Slowdown `json:"slowdown,omitempty"` // set if the latency has risen severalfold, and stayed there until the last commit

	Slow *SlowWrites `json:"slow,omitempty"` // the writes that take several times the median; absent if there are none

	// SlowFollowers are the steps of the followers that are often far slower than the commits, which did not wait for them.
	SlowFollowers []StepLatency `json:"slow_followers,omitzero"`

	Since string `json:"since,omitempty"` // with --since, the start of the time range in which the writes begin, RFC 3339
	Until string `json:"until,omitempty"` // with --until, its end
}

// SlowWrites are the measured writes that take several times the median latency.
type SlowWrites struct {
	Count  int           `json:"count"`     // their number
	Median time.Duration `json:"median_ns"` // their median latency

	// Step is the step in which they spend most of their time; absent if the logs show none.
	Step    LatencyStep `json:"step,omitempty"`
	Percent int         `json:"percent,omitempty"` // its share of their time

	// Nodes are the nodes on which they spend it: the followers for a step of a link, and otherwise the leader.
	Nodes []string `json:"nodes,omitzero"`
}

// A StepLatency is how long one step of the writes takes.
type StepLatency struct {
	Step   LatencyStep   `json:"step"`           // the step; those that the logs do not separate are joined by a plus sign
	Node   string        `json:"node,omitempty"` // the follower for network and follower, and otherwise the leader; absent for all nodes
	Count  int           `json:"count"`          // the measured writes that have the step
	OnPath int           `json:"on_path"`        // those of them whose quorum this node completed or led
	Median time.Duration `json:"median_ns"`      // the median time
	P99    time.Duration `json:"p99_ns"`         // its 99th percentile
}

// A Slowdown is a severalfold rise of the latency that lasts until the last commit; it changes no state or verdict.
type Slowdown struct {
	Since  string        `json:"since"`     // the start of the first slow write, by the leader's clock, RFC 3339
	Before time.Duration `json:"before_ns"` // the median latency before it
	After  time.Duration `json:"after_ns"`  // the median latency since then

	IncludesApply bool `json:"includes_apply,omitempty"` // only applying has slowed down, so both medians last until the entry is applied

	Steps []SlowStep `json:"steps"` // the steps that account for the rise, the largest first; empty if the logs do not show them
}

// A SlowStep is a step that takes longer since a slowdown.
type SlowStep struct {
	Step   LatencyStep   `json:"step"`      // the step; those that the logs do not separate are joined by a plus sign
	Nodes  []string      `json:"nodes"`     // the nodes on which it is slow
	Before time.Duration `json:"before_ns"` // its median before the slowdown
	After  time.Duration `json:"after_ns"`  // its median since then
}
