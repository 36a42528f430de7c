package lab

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/cluster"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
	"github.com/raftdiag/raftdiag/model"
)

// Plain returns the plan of a small, readable run for examples and tests: three nodes, one group, a few seconds, accurate
// clocks and ordinary logs. The seed still varies the fault's parameters.
func Plain(c cluster.FaultInfo, seed uint64) (*Plan, error) {
	p := &Plan{Case: c, Seed: seed}
	conf := &p.Config
	conf.Nodes, conf.Groups = 3, 1
	conf.IDs, conf.Names = []uint64{1, 2, 3}, []string{"orders-0"}
	conf.Tick, conf.Heartbeat, conf.Election = 50*time.Millisecond, 3, 10
	conf.Latency = 2 * time.Millisecond
	conf.Rate, conf.Size, conf.Timeout = 4, 64, time.Second
	conf.Virtual = &cluster.Virtual{Seed: seed, Start: time.Date(2026, 1, 2, 15, 4, 0, 0, time.UTC), Jitter: time.Millisecond}
	election := time.Duration(conf.Election) * conf.Tick
	at := 3 * election
	conf.Duration = at + 7*election
	if err := p.inject(at, election); err != nil {
		return nil, err
	}

	if f := conf.Faults[0]; f.For > 0 {
		conf.Duration = max(conf.Duration, f.At+f.For+3*election)
	}
	if err := conf.Check(); err != nil {
		return nil, fmt.Errorf("lab: %s: %w", p, err)
	}

	p.Style = simlog.Style{Voice: "slog", Grain: time.Microsecond, Layout: simlog.FilePerNode, File: "node%d.log"}
	if source(seed, "voice "+c.Name).IntN(3) == 0 {
		p.Style.Voice, p.Style.Prefix, p.Style.Types = "text", "tracing", "rs"
	}
	return p, nil
}

// An Expected is the correct diagnosis of a run, in the format of the fixtures' expect.json.
type Expected struct {
	Verdict []model.RunVerdict       `json:"verdict"`
	Groups  map[string]ExpectedGroup `json:"groups"`
}

// An ExpectedGroup holds the expectations for one group. FailurePoint and Causes list acceptable alternatives.
type ExpectedGroup struct {
	FailurePoint []string `json:"failure_point"`
	Causes       []string `json:"causes,omitempty"`
	NotConfirmed []string `json:"not_confirmed"`
	MayViolate   []string `json:"may_violate,omitempty"`
}

// Expect returns the findings that the run's case requires and those that its ground truth forbids.
func (r *Run) Expect() Expected {
	r.handover = true // the style of Plain logs hand-overs
	c := r.Case
	allowed := append([]string{c.Hypothesis}, c.OrHypothesis...)
	g := ExpectedGroup{FailurePoint: []string{}, NotConfirmed: []string{}, Causes: c.Causes}
	for _, p := range allowed {
		p = cmp.Or(p, "none")
		g.FailurePoint = append(g.FailurePoint, p)
	}

	for _, p := range pointNames {
		if !slices.Contains(allowed, p) && r.refutes(p) != "" {
			g.NotConfirmed = append(g.NotConfirmed, p)
		}
	}

	for _, v := range violationNames {
		if r.mayViolate(v) {
			g.MayViolate = append(g.MayViolate, v)
		}
	}
	return Expected{Verdict: r.acceptedVerdicts(), Groups: map[string]ExpectedGroup{r.Config.Names[0]: g}}
}

var violationNames = []string{"two-leaders", "committed-conflict", "double-vote", "term-regressed", "commit-regressed", "log-regressed",
	"log-lost", "leader-unmatched", "progress-broken", "applied-ahead", "wrong-peer-address", "duplicate-id"}

// JSON returns the content of expect.json.
func (e Expected) JSON() ([]byte, error) {
	b, err := json.MarshalIndent(e, "", "  ")
	return append(b, '\n'), err
}
