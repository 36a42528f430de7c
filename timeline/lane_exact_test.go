package timeline

import (
	"slices"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// readTrace reads events as readEvents does, and makes them the trace of one process: they share a source, and each node
// numbers its own from its boot.
func readTrace(t *testing.T, tracer, text string) []model.Event {
	t.Helper()

	events := readEvents(t, text)
	seq := map[model.NodeID]uint64{}
	for i := range events {
		e := &events[i]
		if e.Kind == model.Booted {
			seq[e.Node] = 0
			e.Trace.Tracer = &model.Tracer{Name: tracer, Process: 1}
		}
		seq[e.Node]++
		e.Trace.Seq = seq[e.Node]
		e.Pos = model.Position{Source: "trace.log", Line: int64(i + 1)}
	}
	return events
}

// build returns the only timeline of events, with their lines in the order of the list.
func build(events []model.Event) *Timeline {
	events = slices.Clone(events)
	for i := range events {
		events[i].Pos.Line = int64(i + 1)
	}
	return load(events).Build("")[0]
}

func listFates(tl *Timeline) (fates []model.Fate) {
	for _, p := range tl.Transcript(Filter{}).Passages {
		fates = append(fates, p.Fate)
	}
	return fates
}

func listSeqs(l *Lane) (numbers []uint64) {
	for i := range l.Len() {
		numbers = append(numbers, l.Event(i).Trace.Seq)
	}
	return numbers
}

const equalResponses = `
	1 0 boot
	2 0 boot
	2 .000101 sent 2->1 MsgAppResp term=1 index=2
	2 .000101 sent 2->1 MsgAppResp term=1 index=2
	1 .002101 received 2->1 MsgAppResp term=1 index=2
	1 .003101 received 2->1 MsgAppResp term=1 index=2`

func TestEqualMessagesOfATraceAreKept(t *testing.T) {
	events := readTrace(t, "calltrace", equalResponses)
	want := []model.Fate{model.Delivered, model.Delivered}

	var eachTwice []model.Event
	for _, e := range events {
		eachTwice = append(eachTwice, e, e)
	}
	for name, events := range map[string][]model.Event{
		"once":            events,
		"each line twice": eachTwice,
		"the file twice":  slices.Concat(events, events),
	} {
		if got := listFates(build(events)); !slices.Equal(got, want) {
			t.Errorf("%s: got the fates %v, want %v", name, got, want)
		}
	}
}

func TestRestartOnAFrozenClockIsNoCopy(t *testing.T) {
	const run = `
		1 0 boot term=1
		1 0 state term=1 role=Follower
		1 0 log last=1`
	l := build(readTrace(t, "calltrace", run+run)).Lane(1)

	if l.Len() != 6 || len(l.Incarnations) != 2 {
		t.Errorf("got %d events in %d incarnations, want 6 in 2", l.Len(), len(l.Incarnations))
	}
}

func TestNumbersOrderATrace(t *testing.T) {
	events := readTrace(t, "calltrace", `
		1 0 boot
		1 1 state term=1 role=Candidate
		1 1 state term=1 role=Leader`)
	events[1], events[2] = events[2], events[1]

	if got := listSeqs(build(events).Lane(1)); !slices.Equal(got, []uint64{1, 2, 3}) {
		t.Errorf("got the order %v", got)
	}
}

func TestOneProcessHasOneClock(t *testing.T) {
	events := readTrace(t, "calltrace", equalResponses)
	for i, p := range build(events).Transcript(Filter{}).Passages {
		want := time.Duration(2+i) * time.Millisecond
		if p.Low == nil || p.High == nil || *p.Low != want || *p.High != want {
			t.Errorf("message %d: got %v to %v, want exactly %v", i, p.Low, p.High, want)
		}
	}

	events[1].Trace.Tracer.Process = 2
	if c := build(events).Clock(1, 2); c.Grade != oneWay {
		t.Errorf("the clocks of two processes have the grade %s, want %s", c.Grade, oneWay)
	}
}

func TestStatedRoleIsNotInferred(t *testing.T) {
	const elected = `
		1 0 boot
		1 1 role role=Candidate term=2
		1 1 role role=Leader term=2
	`
	const deposed = elected + "1 2 role role=Follower term=2\n"

	for name, c := range map[string]struct {
		tracer, events string
		want           model.Role
	}{
		"a late pre-vote":          {"hashicorptrace", elected + "1 1 sent 1->2 MsgPreVote term=2", model.Leader},
		"a queued vote request":    {"calltrace", deposed + "1 2 sent 1->2 MsgVote term=2", model.Follower},
		"a queued append":          {"calltrace", deposed + "1 2 sent 1->2 MsgApp term=2", model.Follower},
		"a follower's new term":    {"hashicorptrace", "1 0 boot\n1 1 hardstate term=3", model.Follower},
		"calls that a user placed": {"rafttrace", deposed + "1 3 sent 1->2 MsgVote term=3", model.Candidate},
		"roles that were withdrawn": {
			"calltrace", deposed + "1 3 untraced text=role\n1 3 sent 1->2 MsgVote term=3", model.Candidate,
		},
	} {
		l := build(readTrace(t, c.tracer, c.events)).Lane(1)
		if got, _ := l.RoleAt(l.Len()); got.Role != c.want {
			t.Errorf("%s: the node ends as %s, want %s", name, got.Role, c.want)
		}
	}
}

func TestTraceShowsWhatWasNeverReceived(t *testing.T) {
	events := readTrace(t, "calltrace", `
		1 0 boot
		2 0 boot
		2 0 log last=0
		2 0 log last=0
		1 1 sent 1->2 MsgVote term=1
		1 3 sent 1->2 MsgVote term=2`)

	want := []model.Fate{model.LostOnWay, model.InFlight}
	if got := listFates(build(events)); !slices.Equal(got, want) {
		t.Errorf("got the fates %v, want %v", got, want)
	}

	// A line that is missing may be the receipt.
	want = []model.Fate{model.CannotTell, model.CannotTell}
	if got := listFates(build(slices.Delete(events, 2, 3))); !slices.Equal(got, want) {
		t.Errorf("with a gap: got the fates %v, want %v", got, want)
	}
}

func TestRequestNumbersPairEqualHeaders(t *testing.T) {
	tl := build(readTrace(t, "overlay", `
		1 0 boot
		2 0 boot
		1 1 sent 1->2 MsgApp term=1 index=0 request=1
		1 2 sent 1->2 MsgApp term=1 index=0 request=2
		1 3 sent 1->2 MsgApp term=1 index=0 request=3
		2 3 received 1->2 MsgApp term=1 index=0 request=3
		2 4 received 1->2 MsgApp term=1 index=0 request=2`))

	p := tl.Pair(Channel{From: 1, To: 2, Type: model.MsgApp})
	if want := []int32{-1, 1, 0}; !slices.Equal(p.ReceiveOf, want) || p.Blurred {
		t.Errorf("the sends have the receives %v (ambiguous: %v), want %v", p.ReceiveOf, p.Blurred, want)
	}
}

func TestOvertakingMessageKeepsItsReceive(t *testing.T) {
	events := readTrace(t, "calltrace", `
		1 0 boot
		2 0 boot
		2 1 sent 2->1 MsgAppResp term=1 index=7
		2 1 sent 2->1 MsgAppResp term=1 index=8
		2 1 sent 2->1 MsgAppResp term=1 index=0
		1 1 received 2->1 MsgAppResp term=1 index=0
		1 1 received 2->1 MsgAppResp term=1 index=7
		1 1 received 2->1 MsgAppResp term=1 index=8
		2 2 sent 2->1 MsgAppResp term=1 index=0
		1 2 received 2->1 MsgAppResp term=1 index=0
		2 3 sent 2->1 MsgAppResp term=1 index=0
		1 3 received 2->1 MsgAppResp term=1 index=0`)

	passages := build(events).Transcript(Filter{}).Passages
	if len(passages) != 5 {
		t.Fatalf("got %d messages, want 5", len(passages))
	}
	for _, p := range passages {
		if p.Sent == nil || p.Received == nil || p.Sent.Time != p.Received.Time {
			t.Errorf("got the send %v and the receive %v, want both at one time", p.Sent, p.Received)
		}
	}
}
