package lab

import (
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/cluster"
)

// A GroundTruth is the content of truth.json.
type GroundTruth struct {
	Plan      string          `json:"plan"`
	Seed      uint64          `json:"seed"`
	Impact    string          `json:"impact"`
	Settings  Settings        `json:"settings"`
	Faults    []TruthFault    `json:"faults"`
	Proposals []TruthProposal `json:"proposals"`
	Messages  []TruthMessage  `json:"messages"`
	States    []TruthState    `json:"states"`
}

// Settings is the cluster's configuration.
type Settings struct {
	Nodes       []uint64 `json:"nodes"`
	Learners    int      `json:"learners"`
	Groups      []string `json:"groups"`
	Tick        string   `json:"tick"`
	Heartbeat   int      `json:"heartbeat_ticks"`
	Election    int      `json:"election_ticks"`
	PreVote     bool     `json:"pre_vote"`
	CheckQuorum bool     `json:"check_quorum"`
	AsyncWrites bool     `json:"async_writes"`
	Latency     string   `json:"latency"`
	Jitter      string   `json:"jitter"`
	Streams     bool     `json:"streams"` // the transport does not acknowledge messages
	Rate        float64  `json:"proposals_a_second"`
	Voice       string   `json:"voice"`
	Layout      string   `json:"layout"`
}

// A TruthFault is an injected fault. Times are in seconds since the start.
type TruthFault struct {
	Fault string              `json:"fault"`
	Nodes map[string][]uint64 `json:"nodes"`
	At    float64             `json:"at"`
	Until *float64            `json:"until"` // null: to the end
}

// A TruthProposal is the outcome of a proposal.
type TruthProposal struct {
	Node  uint64  `json:"node"`
	Group string  `json:"group"`
	At    float64 `json:"at"`
	Fate  string  `json:"fate"`
	Index uint64  `json:"index"` // 0 if unknown
	Took  float64 `json:"took"`
}

// A TruthMessage is the outcome of a message. Events are numbered from 1 in each node's log.
type TruthMessage struct {
	From    uint64  `json:"from"`
	To      uint64  `json:"to"`
	Group   string  `json:"group"`
	Type    string  `json:"type"`
	Term    uint64  `json:"term"`
	Index   uint64  `json:"index"`
	Entries int     `json:"entries,omitempty"`
	Reject  bool    `json:"reject,omitempty"`
	At      float64 `json:"at"`
	Event   int     `json:"event"`
	Fate    string  `json:"fate"`
	Why     string  `json:"why,omitempty"`
	Arrived []struct {
		At    float64 `json:"at"`
		Event int     `json:"event"`
	} `json:"arrived,omitempty"`
}

// A TruthState is a state that a replica reached.
type TruthState struct {
	At      float64 `json:"at"`
	Node    uint64  `json:"node"`
	Group   string  `json:"group"`
	Role    string  `json:"role"`
	Term    uint64  `json:"term"`
	Lead    uint64  `json:"lead"`
	Commit  uint64  `json:"commit"`
	Last    uint64  `json:"last"`
	Applied uint64  `json:"applied"`
}

// GroundTruth returns the run's outcome in serialisable form.
func (r *Run) GroundTruth() *GroundTruth {
	o, c := r.Truth, &r.Config
	since := func(t time.Time) float64 { return float64(t.Sub(o.Start).Microseconds()) / 1e6 }
	s := &GroundTruth{
		Plan: r.Plan.String(), Seed: r.Seed, Impact: r.Impact.String(),
		Settings: Settings{c.IDs, c.Learners, c.Names, c.Tick.String(), c.Heartbeat, c.Election, c.PreVote, c.CheckQuorum, c.AsyncWrites,
			c.Latency.String(), c.Virtual.Jitter.String(), c.Virtual.Streams, c.Rate, r.Style.Voice, string(r.Style.Layout)},
	}

	for _, f := range o.Faults {
		sf := TruthFault{Fault: f.Fault.String(), Nodes: f.Nodes, At: since(f.At)}
		if !f.Until.IsZero() {
			sf.Until = new(since(f.Until))
		}
		s.Faults = append(s.Faults, sf)
	}

	for _, p := range o.Proposals {
		s.Proposals = append(s.Proposals, TruthProposal{p.Node, p.Group, since(p.At), p.Fate.String(), p.Index, p.Took.Seconds()})
	}

	for i := range o.Messages {
		m := &o.Messages[i]
		sm := TruthMessage{From: m.From, To: m.To, Group: m.Group, Type: m.Type.String(), Term: m.Term, Index: m.Index,
			Entries: m.Entries, Reject: m.Reject, At: since(m.Made), Event: m.Line, Fate: m.Fate.String(), Why: m.Why}
		for _, a := range m.Arrivals {
			sm.Arrived = append(sm.Arrived, struct {
				At    float64 `json:"at"`
				Event int     `json:"event"`
			}{since(a.At), a.Line})
		}
		s.Messages = append(s.Messages, sm)
	}

	for _, m := range o.States {
		s.States = append(s.States, TruthState{since(m.At), m.Node, m.Group, role(m), m.Term, m.Lead, m.Commit, m.Last, m.Applied})
	}
	return s
}

func role(m cluster.Moment) string { return strings.TrimPrefix(m.Role.String(), "State") }
