package calltrace

import (
	"iter"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// TracerName is the tracer in the boot events that [Trace.Finish] derives.
const TracerName = "calltrace"

// MostEmitted is how many of a cluster's last calls become ordinary events. A timeline holds all of these in memory.
const MostEmitted = 40_000

// Finish joins the clusters, passes on the events that the calls imply, and returns notes for the report.
// Its errors are those of [Trace.Join].
func (t *Trace) Finish() (notes []string, err error) {
	if err := t.Join(TestOfThread); err != nil {
		return nil, err
	}
	t.cutOff()
	t.Emit()

	if slices.ContainsFunc(t.Clusters, func(c *Cluster) bool { return c.Calls > MostEmitted }) {
		notes = append(notes, "H1 to H5 and the timeline cover only the last "+phrase.Count(MostEmitted)+" calls of a cluster")
	}
	if slices.ContainsFunc(t.Clusters, func(c *Cluster) bool { return c.IsGuessed }) {
		notes = append(notes, "several clusters use the same node IDs, and some nodes were assigned by their order of creation")
	}
	if i := slices.IndexFunc(t.Clusters, func(c *Cluster) bool { return c.StartsAfterFailure() && !c.IsFinished }); i > 0 {
		notes = append(notes, "the test's first failure came before "+t.Clusters[i].Name+" started")
	}

	// Synchronised clocks differ by some milliseconds, which no reader of the timestamps needs to know.
	if slices.ContainsFunc(t.processes, func(p *process) bool { return time.Duration(p.clock.offset).Abs() > time.Second/10 }) {
		notes = append(notes, "the clocks of the traces differ, so their times were corrected by the messages between them")
	}
	return notes, nil
}

// Emit passes the ordinary events that the calls imply to the functions that [Trace.Tap] was given.
// Each has the position of its call, and its cluster as its group.
//
// Other modules can call it through diagnose.Logs.Calls, so it must stay exported.
func (t *Trace) Emit() { t.emit(t.replay(borrowed)) }

func (t *Trace) emit(calls iter.Seq2[*Call, *Record]) {
	converters := make([]*converter, len(t.instances))
	seenCalls := make([]int, len(t.Clusters))
	out := &event{}

	for c, r := range calls {
		if r != nil {
			if v := converters[r.Of.number]; v != nil {
				v.convertRefusal(r)
			}
			continue
		}

		n := c.Instance
		v := converters[n.number]
		if v == nil {
			v = &converter{out: out}
			v.unsent.Size = mostUnsent
			converters[n.number] = v
		}

		seenCalls[n.Cluster.number]++
		wasMuted := v.isMuted
		v.isMuted = n.Cluster.Calls-seenCalls[n.Cluster.number] >= MostEmitted || !c.isInCommonPart()
		v.call = c
		if wasMuted && !v.isMuted && n.Cluster.IsWindow {
			v.emitState()
		}

		if n.IsHashicorp() {
			v.convertHashicorp()
		} else {
			v.convert()
		}

		if c.Op == Drop {
			converters[n.number] = nil
		}
	}
}

// A converter derives the events of one instance.
type converter struct {
	call    *Call // borrowed
	isMuted bool  // the call is too old for the timeline, and only changes the state
	state   State // before the call

	out            *event // all converters share it
	lastSeq        uint64 // also counts the muted events
	hasNamedTracer bool

	readyState
	hashicorpState
}

type (
	event  = model.Event
	header = model.Message
)

const (
	hardFields  = model.HasTerm | model.HasVote | model.HasCommit
	entryFields = model.HasIndex | model.HasTerm
)

// skip counts some events and returns true, if the call is muted. It saves building the most frequent ones.
func (v *converter) skip(events int) bool {
	if v.isMuted {
		v.lastSeq += uint64(events)
	}
	return v.isMuted
}

// emit completes an event with what the call says, and passes it on.
func (v *converter) emit(kind model.Kind, set model.Field, fields event) {
	v.lastSeq++
	if v.isMuted {
		return
	}

	c := v.call
	e := v.out
	*e = fields
	e.Kind = kind
	e.Set = set
	e.Pos = c.Pos
	e.Time = c.Time
	e.Node = c.Instance.ID
	e.Group = c.Instance.Cluster.Name
	e.Trace.Seq = v.lastSeq

	// The first event is the boot, unless that is muted, has failed or is missing.
	if !v.hasNamedTracer {
		e.Trace.Tracer = c.Instance.tracer()
		v.hasNamedTracer = true
	}
	c.segment.emit(e)
}

// emitState begins the events of a node in the middle of its life.
func (v *converter) emitState() {
	s := &v.state
	v.emit(model.State, model.HasRole|model.HasTerm|model.HasCommit|model.HasLast|model.HasApplied,
		event{Role: s.Role, Message: header{Term: s.Term, Commit: s.Commit}, Last: max(s.Last, s.Commit), Applied: s.Applied})
}

// tracer describes the events of n. Those of hashicorp/raft are the ones that its adapter would write.
func (n *Instance) tracer() *model.Tracer {
	tracer := &model.Tracer{Name: TracerName, Process: n.process.number, ClockOffset: n.process.clock.offset}
	if n.IsHashicorp() {
		tracer.Name = "hashicorptrace"
	}
	return tracer
}
