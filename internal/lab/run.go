package lab

import (
	"context"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/cluster"
	"github.com/raftdiag/raftdiag/internal/base/eventlog"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
	"github.com/raftdiag/raftdiag/model"
	"go.etcd.io/raft/v3"
)

// A Run is the result of a simulation: the nodes' events and the ground truth.
type Run struct {
	*Plan
	simlog.Stream
	Truth   *cluster.Outcome
	Control *cluster.Outcome // of the same run without the fault
	// Impact is the effect of the fault, relative to Control.
	Impact impact

	handover bool // the graded logs show hand-overs to the transport
}

// In returns a copy of the run with another style. The nodes keep their names.
func (r *Run) In(style simlog.Style) *Run {
	p, other := *r.Plan, *r
	p.Style, other.Plan = p.Style.As(style), &p
	return &other
}

// An impact is how much a run differs from its control run.
type impact int

// The impacts.
const (
	NoImpact impact = iota
	Harm            // a node or its lag differs, and every client was served
	Slow            // clients waited longer
	Blocked         // requests were rejected, timed out or are still pending
)

// String returns the impact's name.
func (i impact) String() string { return [...]string{"none", "harm", "slow", "blocked"}[i] }

// Stage draws and runs the plan for the named case and a seed.
func Stage(ctx context.Context, name string, seed uint64) (*Run, error) {
	c, ok := cluster.Lookup(name)
	if !ok {
		return nil, fmt.Errorf("lab: unknown case %q", name)
	}
	p, err := Draw(c, seed)
	if err != nil {
		return nil, err
	}
	return p.Do(ctx)
}

// Do runs the plan, and a control run if it has a fault.
func (p *Plan) Do(ctx context.Context) (*Run, error) {
	r := &Run{Plan: p, Stream: simlog.Stream{Nodes: p.Config.IDs, HasSeveralGroups: len(p.Config.Names) > 1}}
	var err error
	conf := p.Config
	conf.Library, conf.Transport = r.collect(&r.Library), r.collect(&r.Transport)
	if r.Truth, err = runCluster(ctx, conf, &r.Events); err != nil {
		return nil, err
	}

	if len(p.Config.Faults) == 0 {
		r.Control = r.Truth
		return r, nil
	}

	r.expectNoLeader()
	faultless := p.Config
	faultless.Faults = nil
	if r.Control, err = runCluster(ctx, faultless, nil); err != nil {
		return nil, err
	}

	r.Impact = measureImpact(r.Truth, r.Control, &p.Config)
	return r, nil
}

// collect returns a logger that appends to lines.
func (r *Run) collect(lines *[]simlog.LoggerLine) func(uint64, cluster.LibraryLine) {
	return func(node uint64, l cluster.LibraryLine) {
		line := simlog.LoggerLine{Node: node, After: len(r.Events), Time: l.Time, Group: l.Group, Level: l.Level, Text: l.Text}
		*lines = append(*lines, line)
	}
}

// expectNoLeader changes the right answer where a fault from boot has prevented the first
// election, although it normally stops a later step.
func (r *Run) expectNoLeader() {
	if r.Case.At == 0 || slices.ContainsFunc(r.Truth.States, func(m cluster.Moment) bool { return m.Role == raft.StateLeader }) {
		return
	}
	plan := *r.Plan
	c := &plan.Case
	c.Verdict, c.OrVerdict, c.Hypothesis, c.OrHypothesis = model.Fault, nil, "no-leader", []string{"proposal-dropped"}
	r.Plan = &plan
}

// runCluster runs a cluster and appends its events to events, unless that is nil. Recording does not affect the outcome.
func runCluster(ctx context.Context, conf cluster.Config, events *[]simlog.NodeEvent) (*cluster.Outcome, error) {
	recorders := map[uint64]*eventRecorder{}
	conf.Log = func(node uint64) io.Writer {
		recorders[node] = &eventRecorder{node: node, events: events}
		return recorders[node]
	}
	conf.Sink = func(node uint64, w io.Writer) eventlog.Sink { return eventSink{recorders[node], w, events != nil} }
	return cluster.Run(ctx, conf)
}

// An eventSink writes one line per event through the cluster's log writer, which forwards it to the recorder unless the
// process has exited.
type eventSink struct {
	eventRecorder *eventRecorder
	w             io.Writer
	open          bool
}

func (m eventSink) Enabled() bool { return m.open }

func (m eventSink) Emit(e *model.Event) {
	m.eventRecorder.event = e
	_, _ = m.w.Write(newline) // eventRecorder.Write never fails
}

var newline = []byte{'\n'}

// An eventRecorder records a node's pending event on each Write.
type eventRecorder struct {
	node   uint64
	events *[]simlog.NodeEvent
	event  *model.Event
	count  int
}

func (e *eventRecorder) Write(b []byte) (int, error) {
	e.count++
	*e.events = append(*e.events, simlog.NodeEvent{Node: e.node, Number: e.count, Event: *e.event})
	return len(b), nil
}

// measureImpact compares run a with its control run b.
func measureImpact(a, b *cluster.Outcome, conf *cluster.Config) impact {
	served := func(o *cluster.Outcome) (bad int, waits []time.Duration) {
		// Two kinds of pending proposal do not count: those made just before the end, which a healthy run has too, and those
		// whose process exited.
		last := o.End.Add(-conf.Timeout / 2)
		for _, p := range o.Proposals {
			switch {
			case p.Fate == cluster.Committed:
				waits = append(waits, p.Took)
			case p.Fate == cluster.Waits && (p.At.After(last) || o.End.Sub(p.At) > conf.Timeout+2*conf.Tick):
			default:
				bad++
			}
		}
		slices.Sort(waits)
		return bad, waits
	}

	badA, waitsA := served(a)
	badB, waitsB := served(b)
	if badA > badB {
		return Blocked
	}

	longest := func(l []time.Duration) time.Duration {
		if len(l) == 0 {
			return 0
		}
		return l[len(l)-1]
	}

	beat := time.Duration(conf.Heartbeat) * conf.Tick
	if longest(waitsA) > 2*longest(waitsB) && longest(waitsA) > 2*beat {
		return Slow
	}

	for i, n := range a.Nodes {
		m := b.Nodes[i]
		if n.Alive != m.Alive {
			return Harm
		}
		for _, r := range n.Replicas {
			s := b.Replica(n.Node, r.Group)
			lead := a.Replica(r.Lead, r.Group)
			isLagging := lead != nil && r.Applied+10 < lead.Commit
			if s == nil || !slices.Equal(r.Voters, s.Voters) || isLagging {
				return Harm
			}
		}
	}

	if terms(a) > terms(b) {
		return Harm
	}
	return NoImpact
}

// heals reports whether the run's fault ends before the run does.
func (r *Run) heals() bool {
	return len(r.Config.Faults) > 0 && r.Config.Faults[0].For > 0
}

// terms returns the highest term of an outcome.
func terms(o *cluster.Outcome) (t uint64) {
	for _, n := range o.Nodes {
		for _, r := range n.Replicas {
			t = max(t, r.Term)
		}
	}
	return t
}
