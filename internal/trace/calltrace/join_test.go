package calltrace

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/base/limit"
	"github.com/raftdiag/raftdiag/model"
)

// A recorder writes calls into a trace. Its clock stands still unless a test advances it.
type recorder struct {
	trace Trace
	add   func(*model.Event)
	now   model.Stamp
	seq   map[int]uint64 // by process
	lines int64
}

// A replica is an instance as its calls name it.
type replica struct{ pid, instance, id int }

func newRecorder(t *testing.T) *recorder {
	r := &recorder{now: 1e18, seq: map[int]uint64{}}
	r.add = r.trace.Tap(func(*model.Event) {})
	t.Cleanup(func() { _ = r.trace.Close() })
	return r
}

func (r *recorder) call(n replica, fields string, args ...any) {
	r.seq[n.pid]++
	r.lines++

	raw := fmt.Sprintf(`{"pid":%d,"instance":%d,%s,"state":["Follower",1,0,0,0,0,0,0,0,0]}`, n.pid, n.instance, fmt.Sprintf(fields, args...))
	r.add(&model.Event{
		Kind:  model.Called,
		Time:  r.now,
		Node:  model.NodeID(n.id),
		Pos:   model.Position{Source: "trace.log", Line: r.lines},
		Trace: model.EventTrace{Seq: r.seq[n.pid], Call: &raw},
	})
}

// create starts n with a log that ends at last.
func (r *recorder) create(n replica, last int) {
	r.call(n, `"op":"new","library":"etcd-raft","last":%d,"last_term":%d,"conf":[[1,2],[],[]]`, last, min(last, 1))
}

// replicate has both nodes write entry 1 with some data.
func (r *recorder) replicate(from, to replica, data int) {
	entries := fmt.Sprintf(`[[1,1,0,%d,0]]`, data)
	message := fmt.Sprintf(`["MsgApp",%d,%d,1,0,0,0,0,false,0,0,%s,null]`, from.id, to.id, entries)

	r.call(from, `"op":"ready","number":1,"entries":%s,"messages":[%s]`, entries, message)
	r.call(to, `"op":"step","message":%s`, message)
	r.call(to, `"op":"ready","number":1,"entries":%s`, entries)
}

// run creates two nodes with empty logs, and replicates an entry.
func (r *recorder) run(a, b replica, data int) {
	r.create(a, 0)
	r.create(b, 0)
	r.replicate(a, b, data)
}

// join returns the clusters, which must have the given numbers of instances.
func (r *recorder) join(t *testing.T, sizes ...int) []*Cluster {
	t.Helper()
	if err := r.trace.Join(TestOfThread); err != nil {
		t.Fatal(err)
	}

	var got []int
	for _, c := range r.trace.Clusters {
		got = append(got, len(c.Instances))
	}
	if !slices.Equal(got, sizes) {
		t.Fatalf("the clusters have %v instances, want %v", got, sizes)
	}
	return r.trace.Clusters
}

func TestRestartOnAFrozenClock(t *testing.T) {
	r := newRecorder(t)
	leader, follower, restarted := replica{1, 1, 1}, replica{1, 2, 2}, replica{1, 3, 2}
	r.run(leader, follower, 5)
	r.call(follower, `"op":"drop"`)
	r.create(restarted, 1)
	r.replicate(leader, restarted, 6)

	c := r.join(t, 3)[0]
	if c.Instances[2].Previous != c.Instances[1] || c.IsGuessed {
		t.Errorf("the third instance is not known to be the restart of the second")
	}
}

func TestRestartOfAllServers(t *testing.T) {
	r := newRecorder(t)
	r.run(replica{1, 1, 1}, replica{2, 1, 2}, 5)
	r.now++
	r.create(replica{3, 1, 1}, 0)
	r.create(replica{4, 1, 2}, 0)

	if c := r.join(t, 4)[0]; !c.IsRestartedEmpty {
		t.Error("the loss of the logs is not noted")
	}
}

func TestNextClusterOfATest(t *testing.T) {
	r := newRecorder(t)
	r.run(replica{1, 1, 1}, replica{1, 2, 2}, 5)
	r.run(replica{1, 3, 1}, replica{1, 4, 2}, 6)

	if all := r.join(t, 2, 2); !all[0].IsFinished || all[1].IsFinished {
		t.Errorf("finished: %v and %v, want only the first", all[0].IsFinished, all[1].IsFinished)
	}
}

// Each node creates its replicas in an order of its own, so only the messages tell the groups apart.
func TestCrowdOfGroups(t *testing.T) {
	const groups = 3 * mostCandidates
	r := newRecorder(t)
	for g := range groups {
		r.create(replica{1, 1 + g, 1}, 0)
	}
	for g := range groups {
		r.create(replica{1, 2*groups - g, 2}, 0)
	}
	for g := range groups {
		r.replicate(replica{1, 1 + g, 1}, replica{1, 1 + groups + g, 2}, 1+g)
	}

	for _, c := range r.join(t, slices.Repeat([]int{2}, groups)...) {
		a, b := c.Instances[0].Creation.instance, c.Instances[1].Creation.instance
		if b != a+groups || c.IsGuessed || c.IsFinished {
			t.Fatalf("got the instances %d and %d (guessed: %v, finished: %v)", a, b, c.IsGuessed, c.IsFinished)
		}
	}
}

func TestLimits(t *testing.T) {
	starts := func(r *recorder, n int) {
		for i := range n {
			r.call(replica{1, 1 + i, 1 + i}, `"op":"tick"`)
		}
	}
	ids := func(r *recorder, n int) {
		for id := 1; id <= n; id++ {
			r.call(replica{1, id, id}, `"op":"new","conf":[[1,%d],[],[]]`, id)
		}
	}

	for most, write := range map[int]func(*recorder, int){mostInstances: starts, mostIDs: ids} {
		for _, n := range []int{most, most + 1} {
			r := newRecorder(t)
			write(r, n)

			err := r.trace.Join(TestOfThread)
			refusal, isRefused := errors.AsType[*limit.Error](err)
			if isRefused != (n > most) || isRefused && refusal.Most != most {
				t.Errorf("%d nodes with a limit of %d: %v", n, most, err)
			}
		}
	}
}

// The calls of a long trace come back from the temporary file, and those of concurrent processes in the order of time.
func TestLongTrace(t *testing.T) {
	const (
		processes = 5
		calls     = 3000
	)
	text := strings.Repeat("x", 2*mostInMemory/calls)

	r := newRecorder(t)
	for i := range calls {
		r.now++
		r.call(replica{1 + i%processes, 1, 1}, `"op":"propose","number":%d,"error":%q`, i, text)
	}
	r.join(t, slices.Repeat([]int{1}, processes)...)

	var all []*Call
	for c := range r.trace.CallsAndRecords() {
		all = append(all, c)
	}
	if len(all) != calls || r.trace.spool.inFile == 0 {
		t.Fatalf("got %d calls, and %d bytes in the file", len(all), r.trace.spool.inFile)
	}
	for i, c := range all {
		if c.Number != uint64(i) || c.Error != text || c.Time != all[0].Time+model.Stamp(i) {
			t.Fatalf("call %d has the number %d and the time %v", i, c.Number, c.Time)
		}
	}
}

func TestLateLinesMove(t *testing.T) {
	r := newRecorder(t)
	a, b := replica{1, 1, 1}, replica{1, 2, 2}
	r.create(a, 0)
	r.create(b, 0)

	// Each number is the place of its call. The second late line follows the first, and so moves further.
	r.call(a, `"op":"tick","number":1`)
	r.call(b, `"op":"tick","number":4`)
	r.call(a, `"op":"ready","number":2,"late":true`)
	r.call(b, `"op":"tick","number":5`)
	r.call(b, `"op":"tick","number":6`)
	r.call(a, `"op":"ready","number":3,"late":true`)
	r.call(a, `"op":"tick","number":7`)
	r.join(t, 2)

	var got []uint64
	for c := range r.trace.CallsAndRecords() {
		got = append(got, c.Number)
	}
	if !slices.Equal(got, []uint64{0, 0, 1, 2, 3, 4, 5, 6, 7}) {
		t.Errorf("got the order %v", got)
	}
}
