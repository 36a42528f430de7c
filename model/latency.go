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

// A Latency sums up the times of a group's writes. In a long log, its figures come from an even sample.
type Latency struct {
	Writes   int64 `json:"writes"`   // that were appended and committed within the logs
	Measured int   `json:"measured"` // the size of the sample

	Median     time.Duration `json:"median_ns"` // of the commit latency
	P99        time.Duration `json:"p99_ns"`
	Resolution time.Duration `json:"resolution_ns"` // of the timestamps; 0 if they have nanoseconds

	// These are as in [WriteTime], for most writes.
	StartsAtSend bool `json:"starts_at_send,omitempty"`
	EndsAtQuorum bool `json:"ends_at_quorum,omitempty"`

	Steps []StepLatency `json:"steps"` // along the path that completed each quorum
	Nodes []StepLatency `json:"nodes"` // by step and node, also for followers that no quorum waited for

	Slowdown *Slowdown `json:"slowdown,omitempty"`

	Slow *SlowWrites `json:"slow,omitempty"` // nil if no write takes much longer than the median

	// SlowFollowers are the steps of the followers that are often far slower than the commits, which did not wait for them.
	SlowFollowers []StepLatency `json:"slow_followers,omitzero"`

	// Since and Until are RFC 3339. They are set if the figures cover only the writes that begin in a time range.
	Since string `json:"since,omitempty"`
	Until string `json:"until,omitempty"`
}

// SlowWrites are the measured writes that take several times the median latency.
type SlowWrites struct {
	Count  int           `json:"count"`
	Median time.Duration `json:"median_ns"`

	// Step is where they spend most of their time. It is empty if there is no such step, or the logs do not show it.
	Step    LatencyStep `json:"step,omitempty"`
	Percent int         `json:"percent,omitempty"` // of their time
	Nodes   []string    `json:"nodes,omitzero"`    // as in [StepTime]
}

// A StepLatency sums up one step.
type StepLatency struct {
	Step   LatencyStep   `json:"step"`
	Node   string        `json:"node,omitempty"` // as in [StepTime]; empty for all nodes
	Count  int           `json:"count"`          // the measured writes that have the step
	OnPath int           `json:"on_path"`        // those of them whose quorum this node completed or led
	Median time.Duration `json:"median_ns"`
	P99    time.Duration `json:"p99_ns"`
}

// A Slowdown is a severalfold rise of the latency that lasts until the last commit. Its durations are medians.
type Slowdown struct {
	Since  string        `json:"since"` // RFC 3339, by the leader's clock: the start of the first slow write
	Before time.Duration `json:"before_ns"`
	After  time.Duration `json:"after_ns"`

	// IncludesApply is set if only applying has slowed down. Before and After then last until the entry is applied.
	IncludesApply bool `json:"includes_apply,omitempty"`

	Steps []SlowStep `json:"steps"` // that account for the rise, the largest first; empty if the logs do not show them
}

// A SlowStep is a step that takes longer since a [Slowdown].
type SlowStep struct {
	Step   LatencyStep   `json:"step"`
	Nodes  []string      `json:"nodes"` // on which it is slow
	Before time.Duration `json:"before_ns"`
	After  time.Duration `json:"after_ns"`
}
