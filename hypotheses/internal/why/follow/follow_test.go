package follow

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A script writes the trace of nodes 1 and 2, of which 1 leads.
type script struct {
	trace     calltrace.Trace
	store     *timeline.Store
	add       func(*model.Event)
	line      int64
	seq       map[int]uint64
	instances map[int]int // by node
	isOne     bool        // both run in one process
	last      map[int]int // the last index of each node
}

func newScript(library string, isOneProcess bool) *script {
	s := &script{seq: map[int]uint64{}, instances: map[int]int{}, last: map[int]int{1: 5, 2: 4}, isOne: isOneProcess}
	s.store = timeline.New()
	s.add = s.trace.Tap(s.store.Open("trace", 0))
	for node := 1; node <= 2; node++ {
		s.start(node, library)
	}
	return s
}

func (s *script) write(node int, fields string) {
	pid := node
	if s.isOne {
		pid = 1
	}
	s.line++
	s.seq[pid]++

	raw := fmt.Sprintf(`{"pid":%d,%s}`, pid, fields)
	s.add(&model.Event{Kind: model.Called, Time: model.Stamp(s.line * int64(time.Millisecond)), Node: model.NodeID(node),
		Pos: model.Position{Source: "trace", Line: s.line}, Trace: model.EventTrace{Seq: s.seq[pid], Call: &raw}})
}

func (s *script) call(node int, op, fields string) {
	role := map[int]string{1: "Leader", 2: "Follower"}[node]
	s.write(node, fmt.Sprintf(`"instance":%d,"op":%q%s,"state":[%q,1,1,1,4,4,4,%d,0,0]`, s.instances[node], op, fields, role, s.last[node]))
}

func (s *script) record(node int, op, fields string) {
	s.write(node, fmt.Sprintf(`"of":%d,"op":%q%s`, s.instances[node], op, fields))
}

func (s *script) start(node int, library string) {
	s.instances[node] = int(s.line) + 1
	s.call(node, "new", fmt.Sprintf(`,"library":%q,"election_tick":5,"last":0,"conf":[[1,2],[],[]]`, library))
	s.record(node, "probed", "")
}

func (s *script) tick(times int, nodes ...int) {
	for range times {
		for _, node := range nodes {
			s.call(node, "tick", "")
		}
	}
}

const (
	appendMessage = `["MsgApp",1,2,1,1,4,4,0,false,0,0,[[5,1,0,7,0]],null]`
	appendHeader  = `,"headers":[["MsgApp",1,2,1,1,4,4,false,0,1,0]]`
	heartbeat     = `["MsgHeartbeat",1,2,1,0,0,4,0,false,0,0,[],null]`
)

var shortSite = regexp.MustCompile(`^([a-z]+)(\d)(\d)(?::(\w+))?$`)

// formatSites expands words such as exit12, which is at line 12 in the scope that starts at line 10, or error12:TEXT.
func formatSites(path string) string {
	var all, errors []string
	for word := range strings.FieldsSeq(path) {
		m := shortSite.FindStringSubmatch(word)
		text := strconv.Quote(fmt.Sprintf("%s %s0 0 f node.go:%s%s", m[1], m[2], m[2], m[3]))
		all = append(all, text)
		if m[4] != "" {
			errors = append(errors, fmt.Sprintf(`{"site":%s,"content":%q}`, text, m[4]))
		}
	}
	return fmt.Sprintf(`,"sites":[%s],"errors":[%s]`, strings.Join(all, ","), strings.Join(errors, ","))
}

// lose makes the leader create an append that takes a path, after a heartbeat has joined the nodes.
func (s *script) lose(path string) {
	s.call(1, "ready", `,"messages":[`+heartbeat+`,`+appendMessage+`]`)
	s.call(2, "step", `,"message":`+heartbeat)
	s.record(1, "followed", appendHeader+formatSites(path))
}

func (s *script) find(t *testing.T, test model.TestOutcome) Findings {
	t.Helper()
	s.trace.Join(calltrace.TestOfThread)
	if len(s.trace.Clusters) != 1 || s.trace.Clusters[0].Gap != nil {
		t.Fatalf("the script makes %d clusters, or has a gap", len(s.trace.Clusters))
	}

	checker := NewChecker(s.trace.Clusters)
	for c, rec := range s.trace.CallsAndRecords() {
		if rec != nil {
			checker.AddRecord(rec)
		} else {
			checker.Add(c)
		}
	}

	s.trace.Emit()
	return checker.Finish()[""].Find(s.store.Finish(nil).Build(""), check.Options{Test: test})
}

func describeLosses(losses []Loss) string {
	if len(losses) == 0 {
		return ""
	}
	l := losses[0]
	side := map[sideOfSend]string{unknownSide: "unknown", BeforeSend: "before", AfterSend: "after"}[l.Side]
	return fmt.Sprint(l.Deviation.Location.Line, " ", side)
}

func TestEnds(t *testing.T) {
	for _, c := range []struct{ name, path, inbound, delivered, want string }{
		{name: "a filter", path: "bind10 exit12", want: "12 before"},
		{name: "an exit that delivered messages reach", path: "bind10 call11 exit12", delivered: "exit12", want: "12 unknown"},
		{name: "an exit after a send", path: "bind10 send11 exit12", want: "11 after"},
		{name: "a helper that declines", path: "bind10 call11 bind20 exit21 send12", want: "12 after"},
		{name: "a queue", path: "bind10 queue11 exit12", want: "11 before"},
		{name: "a return after the queue", path: "bind10 queue11 return12", want: "11 before"},
		{name: "a helper after the queue", path: "bind10 queue11 call12 bind20", want: "11 before"},
		{name: "a reader that blocks", path: "bind10 queue11 take20 reach21", want: "21 unknown"},
		{name: "a default that reports", path: "bind10 full11 call12 bind20 error21:full", want: "11 before"},
		{name: "a default that retries", path: "bind10 full11 queue12 take20 send21", want: "21 after"},
		{name: "a failed dial", path: "bind10 error11:refused exit12", want: "12 after"},
		{name: "a failed encoding", path: "bind10 encode11 error12:invalid exit13", want: "13 before"},
		{name: "a slice that goes on without it", path: "bind10 range11 bind20 exit21 forward12", want: "21 before"},
		{name: "a slice that goes on with it", path: "bind10 range11 bind20 exit21 send12", want: "12 after"},
		{name: "a filtered slice that has it", path: "bind10 call11 bind20 return21 forward11", want: "11 after"},
		{name: "a filter behind a dependency", path: "bind10 call11 bind20 return21 forward11 bind30 exit31", want: "31 after"},
		{name: "a call that is not followed", path: "bind10 skip11 call12", want: "12 unknown"},
		{name: "the receiver's filter", path: "bind10 send11", inbound: "bind20 exit21", want: "21 after"},
		{name: "the receiver's queue", path: "bind10 send11", inbound: "bind20 queue21", want: "21 after"},
		{name: "a jump that stays in the function", path: "bind10 exit11 skip12", want: "12 before"},
		{name: "a filter in the second attempt", path: "bind10 call11 bind20 exit21 error11:refused exit12 exit22", want: "22 before"},
		{name: "a second attempt that blocks", path: "bind10 error11 exit12 reach13", want: "13 unknown"},
		{name: "an exit after its fields were written", path: "bind10 part11 exit12", want: "11 unknown"},
		{name: "a filter after its fields were written", path: "bind10 part11 bind20 exit21", want: "21 unknown"},
		{name: "a filter that others pass after their send", path: "bind10 bind20 exit21", delivered: "step22 bind20 send11 bind10",
			want: "21 after"},
		{name: "a slice that is cut before its send", path: "bind10 discard11 send12", want: "11 before"},
		{name: "a message that survives the cut", path: "bind10 discard11 bind20 send21", want: "21 after"},
		{name: "no statement"},
	} {
		s := newScript("etcd-raft", false)
		s.lose(c.path)
		if c.inbound != "" {
			s.record(2, "followed", appendHeader+`,"inbound":true`+formatSites(c.inbound))
		}
		s.record(1, "followed", `,"stepped":"MsgHeartbeat"`+formatSites(c.delivered))
		s.tick(6, 1, 2)

		if got := describeLosses(s.find(t, model.TestFailed).Losses); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestUnidentified(t *testing.T) {
	const waiting = 10
	for name, c := range map[string]struct {
		node    int
		fields  string
		isExact bool
	}{
		"one is about to be read":     {1, `,"unidentified":1`, true},
		"half may have been dropped":  {1, `,"unidentified":5`, false},
		"an older trace has no count": {1, "", false},
		"they are in another process": {2, `,"unidentified":10`, true},
	} {
		s := newScript("etcd-raft", false)
		for range waiting {
			s.lose("bind10 queue11")
		}
		s.tick(6, 1, 2)
		s.record(c.node, "followed", c.fields+formatSites("take20"))

		if losses := s.find(t, model.TestFailed).Losses; len(losses) != 1 || losses[0].IsExact != c.isExact {
			t.Errorf("%s: got %+v, want one loss with IsExact %t", name, losses, c.isExact)
		}
	}
}

func TestHarmlessLosses(t *testing.T) {
	for name, goOn := range map[string]func(*script){
		"it is still under way":  func(s *script) { s.tick(2, 1, 2) },
		"the recipient is down":  func(s *script) { s.tick(6, 1, 2); s.tick(6, 1) },
		"a retry arrives":        func(s *script) { s.call(2, "step", `,"message":`+appendMessage); s.tick(6, 1, 2) },
		"the recipient restarts": func(s *script) { s.call(2, "drop", ""); s.start(2, "etcd-raft"); s.tick(6, 1, 2) },
		"it arrives changed": func(s *script) {
			s.call(2, "step", `,"message":`+strings.Replace(appendMessage, "4,4", "4,3", 1))
			s.tick(6, 1, 2)
		},
		"another append has the entry": func(s *script) {
			other := strings.Replace(appendMessage, "4,4", "4,3", 1)
			s.last[2] = 5
			s.call(1, "ready", `,"messages":[`+other+`]`)
			s.call(2, "step", `,"message":`+other)
			s.tick(6, 1, 2)
		},
	} {
		s := newScript("etcd-raft", true)
		s.lose("bind10 exit11")
		goOn(s)
		if got := describeLosses(s.find(t, model.TestFailed).Losses); got != "" {
			t.Errorf("%s: a loss at %s", name, got)
		}
	}
}

func TestUnderWay(t *testing.T) {
	for _, c := range []struct {
		path       string
		ticks      int
		isUnderWay bool
	}{{"bind10 send11", 2, true}, {"bind10 send11", 6, false}, {"bind10 exit11", 2, false}, {"bind10 step11 error12:full", 2, false}} {
		s := newScript("etcd-raft", true)
		earlier := strings.Replace(appendMessage, "4,4", "3,3", 1)
		s.call(1, "ready", `,"messages":[`+earlier+`]`)
		s.call(2, "step", `,"message":`+earlier)
		s.lose(c.path)
		s.tick(c.ticks, 1, 2)

		if got := s.find(t, model.TestFailed).UnderWay; len(got) > 0 != c.isUnderWay {
			t.Errorf("%s after %d ticks: under way for %v", c.path, c.ticks, got)
		}
	}
}

func TestReadForFormerLeader(t *testing.T) {
	const read = `["MsgReadIndex",2,1,0,0,0,0,0,false,0,0,[],null]`
	for term, want := range map[int]string{1: "11 after", 2: ""} {
		s := newScript("etcd-raft", true)
		s.call(1, "ready", `,"messages":[`+heartbeat+`]`)
		s.call(2, "step", `,"message":`+heartbeat)
		s.call(2, "ready", `,"messages":[`+read+`]`)
		s.call(1, "step", `,"message":`+read)

		s.call(2, "ready", `,"messages":[`+read+`]`)
		s.record(2, "followed", `,"headers":[["MsgReadIndex",2,1,0,0,0,0,false,0,0,0]]`+formatSites("bind10 send11"))
		s.tick(6, 1, 2)
		s.write(1, fmt.Sprintf(`"instance":1,"op":"tick","state":["Leader",%d,1,1,4,4,4,5,0,0]`, term))

		if got := describeLosses(s.find(t, model.TestFailed).Losses); got != want {
			t.Errorf("in term %d: got %q, want %q", term, got, want)
		}
	}
}

func TestSlowQueueIsNoLoss(t *testing.T) {
	for isMoving, want := range map[bool]string{true: "", false: "11 before"} {
		s := newScript("etcd-raft", false)
		older := strings.Replace(heartbeat, "0,4", "0,3", 1)
		s.call(1, "ready", `,"messages":[`+older+`]`)
		s.lose("bind10 queue11")
		s.tick(6, 1, 2)
		if isMoving {
			s.call(2, "step", `,"message":`+older)
		}

		if got := describeLosses(s.find(t, model.TestFailed).Losses); got != want {
			t.Errorf("older messages arrive: %t: got %q, want %q", isMoving, got, want)
		}
	}
}

func TestDirectDeliveryHasNoSide(t *testing.T) {
	for delivered, want := range map[string]string{"step12": "11 unknown", "send12": "11 before"} {
		s := newScript("etcd-raft", true)
		s.lose("bind10 exit11")
		s.record(1, "followed", `,"stepped":"MsgHeartbeat"`+formatSites(delivered))
		s.tick(6, 1, 2)

		if got := describeLosses(s.find(t, model.TestFailed).Losses); got != want {
			t.Errorf("%s: got %q, want %q", delivered, got, want)
		}
	}
}

func TestUnrecognisedSendHasNoSide(t *testing.T) {
	s := newScript("etcd-raft", true)
	s.lose("bind10 bind20 exit21")
	s.record(1, "followed", `,"stepped":"MsgHeartbeat"`+formatSites("send12 bind10"))
	s.record(1, "followed", `,"stepped":"MsgApp"`+formatSites("step22 bind20 bind10"))
	s.tick(6, 1, 2)

	if got := describeLosses(s.find(t, model.TestFailed).Losses); got != "21 unknown" {
		t.Errorf("got %q", got)
	}
}

func TestHeartbeatResponseOfLaggingFollower(t *testing.T) {
	for last, want := range map[int]string{3: "11 before", 4: ""} {
		s := newScript("etcd-raft", false)
		s.last[2] = last
		s.call(2, "apply_conf_change", `,"conf":[[2,3],[],[]]`) // it does not know the leader yet
		s.call(2, "ready", `,"messages":[["MsgHeartbeatResp",2,1,1,0,0,0,0,false,0,0,[],null]]`)
		s.record(2, "followed", `,"headers":[["MsgHeartbeatResp",2,1,1,0,0,0,false,0,0,0]]`+formatSites("bind10 exit11"))
		s.tick(6, 1, 2)

		if got := describeLosses(s.find(t, model.TestFailed).Losses); got != want {
			t.Errorf("its log ends at %d: got %q, want %q", last, got, want)
		}
	}
}

func TestPassedTestHasNoFindings(t *testing.T) {
	s := newScript("etcd-raft", false)
	s.lose("bind10 exit11")
	s.tick(6, 1, 2)
	if f := s.find(t, model.TestPassed); len(f.Losses)+len(f.Deviations) > 0 {
		t.Errorf("%+v", f)
	}
}

func TestMalformedRecordIsIgnored(t *testing.T) {
	s := newScript("etcd-raft", false)
	s.lose("bind10 exit11")
	for _, fields := range []string{appendHeader + `,"sites":["exit"]`, `,"headers":[[1]]`, `,"errors":[{}]`, `,"commands":["x"]`} {
		s.record(1, "followed", fields)
	}
	s.tick(6, 1, 2)

	if got := describeLosses(s.find(t, model.TestFailed).Losses); got != "11 before" {
		t.Errorf("got %q", got)
	}
}

func describeFirst(all []model.Deviation) string {
	switch {
	case len(all) == 0:
		return ""
	case all[0].Explains:
		return all[0].Rule + " explains"
	case all[0].IsSuspect:
		return all[0].Rule + " suspect"
	}
	return all[0].Rule
}

func TestCommandErrors(t *testing.T) {
	const used = "bind10 use12"
	for name, c := range map[string]struct {
		paths [2][2]string // of each node, for the commands 5 and 6
		want  string
	}{
		"all are used":          {[2][2]string{{used, used}, {used, used}}, ""},
		"an error on all nodes": {[2][2]string{{used, used + " ignore12:missing"}, {used, used + " ignore12:missing"}}, "apply-error"},
		"an error on one":       {[2][2]string{{used, used}, {used + " ignore12:missing", used}}, "apply-error suspect"},
	} {
		s := newScript("etcd-raft", true)
		for i, paths := range c.paths {
			s.call(i+1, "ready", `,"committed_entries":[[5,1,0,7,0],[6,1,0,8,0]]`)
			s.call(i+1, "advance", "")
			s.record(i+1, "followed", `,"commands":[5]`+formatSites(paths[0]))
			s.record(i+1, "followed", `,"commands":[6]`+formatSites(paths[1]))
		}
		s.tick(6, 1, 2)

		if got := describeFirst(s.find(t, model.TestFailed).Deviations); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestHashicorpApplyErrors(t *testing.T) {
	for name, c := range map[string]struct {
		fails func(node, index int) bool
		want  string
	}{
		"early, on all nodes": {func(_, index int) bool { return index == 2 }, ""},
		"last, on all nodes":  {func(_, index int) bool { return index == 9 }, "apply-error"},
		"early, on one":       {func(node, index int) bool { return index == 2 && node == 2 }, "apply-error suspect"},
	} {
		s := newScript("hashicorp-raft", true)
		for index := 1; index <= 9; index++ {
			for node := 1; node <= 2; node++ {
				s.call(node, "enter", fmt.Sprintf(`,"method":"FSM.Apply","committed_entries":[[%d,1,0,7,0]]`, index))
				if c.fails(node, index) {
					s.record(node, "apply_error", fmt.Sprintf(`,"index":%d,"errors":[{"content":"no such key"}]`, index))
				}
				s.call(node, "return", `,"method":"FSM.Apply"`)
			}
		}

		if got := describeFirst(s.find(t, model.TestFailed).Deviations); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

// A lost proposal is harmless if the client has tried again at the leader, and that command has committed.
func TestProposalRetriedAtLeader(t *testing.T) {
	const proposal = `["MsgProp",2,1,0,0,0,0,0,false,0,0,[[0,0,0,77,0]],null]`
	for committedHash, want := range map[int]int{77: 0, 78: 1} {
		s := newScript("etcd-raft", true)
		s.call(1, "ready", `,"messages":[`+heartbeat+`]`)
		s.call(2, "step", `,"message":`+heartbeat)
		s.call(2, "ready", `,"messages":[`+proposal+`]`)
		s.record(2, "followed", `,"headers":[["MsgProp",2,1,0,0,0,0,false,0,1,77]]`+formatSites("bind10 exit11"))

		s.tick(1, 1, 2)
		s.call(1, "ready", fmt.Sprintf(`,"committed_entries":[[5,1,0,%d,0]]`, committedHash))
		s.tick(6, 1, 2)

		if got := len(s.find(t, model.TestFailed).Losses); got != want {
			t.Errorf("command %d commits: %d losses, want %d", committedHash, got, want)
		}
	}
}

// No entry waits for a read, so the accounts find no stall.
func TestDroppedReadIsADoubt(t *testing.T) {
	const read = `["MsgReadIndex",2,1,0,0,0,0,0,false,0,0,[],null]`
	const response = `["MsgHeartbeatResp",2,1,1,0,0,0,0,false,0,0,[],null]`

	for hasLink, want := range map[bool]string{true: DeliveryUnconfirmed, false: ""} {
		s := newScript("etcd-raft", false)
		s.call(1, "ready", `,"messages":[`+heartbeat+`]`)
		s.call(2, "step", `,"message":`+heartbeat)
		s.call(2, "ready", `,"messages":[`+read+`]`)
		s.record(2, "followed", `,"headers":[["MsgReadIndex",2,1,0,0,0,0,false,0,0,0]]`+formatSites("bind10 exit12"))
		if hasLink {
			s.call(2, "ready", `,"messages":[`+response+`]`)
			s.call(1, "step", `,"message":`+response)
		}
		s.tick(6, 1, 2)

		if got := generic.Deref(s.find(t, model.NoTest).Doubt); got.Name != want {
			t.Errorf("with a link that works: %t: got %+v", hasLink, got)
		}
	}
}

func TestPanicOfRecipientIsNoLoss(t *testing.T) {
	s := newScript("etcd-raft", false)
	s.lose("bind10 exit12")
	s.call(2, "tick", `,"panic":"overflow"`)
	s.tick(6, 1, 2)

	if got := describeLosses(s.find(t, model.TestFailed).Losses); got != "" {
		t.Errorf("got %q", got)
	}
}
