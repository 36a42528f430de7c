package lab

import (
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/lab/simlog"
	"github.com/raftdiag/raftdiag/model"
)

// A thin style describes an application that logs less than the cluster. It omits kinds of lines and fields consistently, as
// opposed to losing lines at random.
type thin struct {
	heartbeats    bool
	proposals     bool // client requests and their results
	ready         bool // the numbers of each Ready
	handover      bool // messages that go to the transport
	ownProgress   bool // the leader's progress row for itself
	leaderOnly    bool // only the leader logs its sends
	errorsOnly    bool // only states, warnings and errors
	omittedKinds  []string
	omittedFields model.Field
}

func drawThin(rng *rand.Rand) thin {
	t := thin{
		heartbeats:  rng.IntN(4) > 0,
		proposals:   rng.IntN(3) > 0,
		ready:       rng.IntN(2) == 0,
		handover:    rng.IntN(3) == 0,
		ownProgress: rng.IntN(2) == 0,
		leaderOnly:  rng.IntN(6) == 0,
		errorsOnly:  rng.IntN(10) == 0,
	}

	if rng.IntN(4) == 0 {
		t.omittedKinds = pick(rng, []string{"progress"}, []string{"sent"}, []string{"received"}, []string{"state"}, []string{"log"},
			[]string{"committed", "entry"})
	}
	if rng.IntN(4) == 0 {
		t.omittedFields = pick(rng, model.HasLogTerm, model.HasCommit, model.HasLogTerm|model.HasCommit)
	}
	return t
}

// thinned removes the events and fields that a random thin style omits.
func thinned(rng *rand.Rand, _ *Run, events []simlog.NodeEvent) []simlog.NodeEvent {
	t := drawThin(rng)
	roles := map[string]model.Role{} // by node and group
	events = slices.DeleteFunc(events, func(w simlog.NodeEvent) bool {
		key := model.NodeID(w.Node).String() + " " + w.Group
		if w.Kind == model.State {
			roles[key] = w.Role
		}
		return !t.prints(&w.Event, roles[key])
	})

	for i := range events {
		switch events[i].Kind {
		case model.Sent, model.Received, model.HandedOver:
			events[i].Set &^= t.omittedFields
		}
	}
	return events
}

// prints reports whether a node with the given role logs the event.
func (t *thin) prints(e *model.Event, role model.Role) bool {
	isBelowLevel := t.errorsOnly && e.Kind != model.State && !survivesLevelFilter(e.Kind)
	if isBelowLevel || slices.Contains(t.omittedKinds, e.Kind.String()) {
		return false
	}

	switch e.Kind {
	case model.Sent, model.Received, model.HandedOver:
		printsType := t.heartbeats || e.Type != model.MsgHeartbeat && e.Type != model.MsgHeartbeatResp
		printsKind := t.handover || e.Kind != model.HandedOver
		printsInRole := !t.leaderOnly || e.Kind == model.Received || role == model.Leader
		return printsType && printsKind && printsInRole
	case model.Proposing, model.Proposed, model.Waiting, model.Replied, model.ProposalDropped, model.ProposalTimedOut:
		return t.proposals
	case model.Ready:
		return t.ready
	case model.ProgressRow:
		return t.ownProgress || e.Peer != e.Node
	}
	return true
}

// unusualStyle sometimes switches to a rare prefix, a rare layout or one-second timestamps.
func unusualStyle(rng *rand.Rand, l simlog.Style) simlog.Style {
	if l.Voice == "text" && rng.IntN(6) == 0 {
		l.Prefix = "doc"
	}
	if rng.IntN(6) == 0 {
		l.Layout = simlog.Grep
	}
	if rng.IntN(3) == 0 {
		l.Grain = time.Second
	}
	return l
}

// cutShort sometimes truncates one file in mid-line.
func cutShort(rng *rand.Rand, _ *Run, files []simlog.File) []simlog.File {
	if len(files) == 0 || rng.IntN(4) != 0 {
		return files
	}
	f := &files[rng.IntN(len(files))]
	if n := len(f.Lines); n > 1 && f.Lines[n-1].Text != "" {
		f.Lines = slices.Clone(f.Lines)
		last := &f.Lines[n-1]
		last.Text = strings.ToValidUTF8(last.Text[:rng.IntN(len(last.Text))], "")
	}
	return files
}
