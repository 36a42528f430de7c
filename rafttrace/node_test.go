package rafttrace

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"runtime"
	"strings"
	"sync"
	"testing"
)

var timeField = regexp.MustCompile(`"time":"[^"]+",`)

// origin matches the last fields of an event from these tests.
var origin = regexp.MustCompile(`,"seq":\d+,"at":"node_test.go:\d+","func":"Test\w+"$`)

// events returns the lines of a trace without times, origins, quotes and outer braces.
func events(t *testing.T, trace string) string {
	t.Helper()
	var lines []string
	for _, line := range strings.Split(strings.TrimSpace(trace), "\n") {
		if !json.Valid([]byte(line)) || !timeField.MatchString(line) {
			t.Fatalf("not a JSON line with a time: %s", line)
		}
		lines = append(lines, strings.ReplaceAll(timeField.ReplaceAllString(origin.ReplaceAllString(line[1:len(line)-1], ""), ""), `"`, ""))
	}
	return strings.Join(lines, "\n")
}

func TestEvents(t *testing.T) {
	for _, c := range []struct {
		name   string
		config Config
		calls  func(*Node)
		want   string
	}{
		{"a restart, a vote and a truncation", Config{ID: 2, Voters: []int{3, 1, 2}, State: State{4, 0, 7, 3}}, func(n *Node) {
			m := RequestVote{Term: 5, LastLogIndex: 6, LastLogTerm: 4}
			n.Received(1, m)
			n.Persisted(State{5, 1, 7, 3})
			n.Persisted(State{5, 1, 7, 3})
			n.Sent(1, m.Reply(5, true))
			n.Persisted(State{5, 1, 6, 4})
			n.Stop()
			n.Applied(1)
		}, `
node:2,kind:boot,term:4,vote:0,last:7,config:{voters:[1,2,3]},tracer:rafttrace
node:2,kind:appended,term:3,index:7,last:7
node:2,kind:received,type:MsgVote,from:1,to:2,term:5,log_term:4,index:6
node:2,kind:hardstate,term:5,vote:1
node:2,kind:sent,type:MsgVoteResp,from:2,to:1,term:5,reject:false
node:2,kind:appended,term:4,index:6,last:6
node:2,kind:stop`},
		{"IDs and indexes from 0", Config{ZeroIndexed: true, State: State{0, -1, -1, -1}}, func(n *Node) {
			n.Persisted(State{1, 0, -1, -1})
			n.Proposed(0, 1, nil)
			m := AppendEntries{Term: 1, PrevLogIndex: -1, PrevLogTerm: -1, Entries: 3, LeaderCommit: -1}
			n.Sent(1, m)
			n.Received(1, m.Reply(1, true))
			n.Received(2, m.Reply(1, false))
			n.Matched(1, -1, 0)
			n.Committed(-1, -1)
			n.Committed(2, 1)
			n.Committed(2, 1)
			n.Applied(2)
		}, `
node:0,kind:boot,term:0,vote:0,tracer:rafttrace,counts_from_zero:true,minus_one:[last]
node:0,kind:hardstate,term:1,counts_from_zero:true
node:0,kind:proposing,counts_from_zero:true
node:0,kind:proposed,term:1,index:0,counts_from_zero:true
node:0,kind:sent,type:MsgApp,from:0,to:1,term:1,log_term:0,entries:3,counts_from_zero:true,minus_one:[index,commit]
node:0,kind:received,type:MsgAppResp,from:1,to:0,term:1,index:2,reject:false,counts_from_zero:true
node:0,kind:received,type:MsgAppResp,from:2,to:0,term:1,reject:true,counts_from_zero:true,minus_one:[index]
node:0,kind:progress,peer:1,next:0,counts_from_zero:true,minus_one:[match]
node:0,kind:committed,first:0,last:2,count:3,counts_from_zero:true
node:0,kind:entry,term:1,index:2,counts_from_zero:true
node:0,kind:applied,index:2,counts_from_zero:true`},
		{"failures", Config{ID: 1}, func(n *Node) {
			n.SendFailed(2, InstallSnapshot{Term: 2, LastIncludedIndex: 9}, errors.New("bad\nframe"))
			n.SendFailed(2, RequestVote{Term: 3, PreVote: true}, nil)
			n.Proposed(0, 2, errors.New("not the leader"))
			n.Proposed(10, 2, context.DeadlineExceeded)
			n.Reconfigured([]int{1, 4})
		}, `
node:1,kind:boot,term:0,last:0,tracer:rafttrace
node:1,kind:send_failed,type:MsgSnap,from:1,to:2,term:2,snapshot:9,text:bad\nframe
node:1,kind:send_failed,type:MsgPreVote,from:1,to:2,term:3,log_term:0,index:0
node:1,kind:proposing
node:1,kind:proposal_dropped,term:2,text:not the leader
node:1,kind:proposal_timeout,index:10,text:context deadline exceeded
node:1,kind:config,config:{voters:[1,4]}`},
		{"optional facts", Config{ID: 1}, func(n *Node) {
			n.Became(Leader, 2)
			n.ProposedCommand(1, 2, []byte("a"))
			m := WithID(AppendEntries{Term: 2, PrevLogIndex: 5}, 7)
			n.Sent(2, m)
			n.Received(2, WithHint(m.Reply(2, false), 3))
			n.AppliedCommand(1, []byte("a"))
			n.AppliedSnapshot(4)
			n.Disconnected()
			n.Connected()
			n.Crashed()
			n.Stop()
		}, `
node:1,kind:boot,term:0,last:0,tracer:rafttrace
node:1,kind:role,role:Leader,term:2
node:1,kind:proposing
node:1,kind:proposed,term:2,index:1,hash:e40c292c
node:1,kind:sent,type:MsgApp,from:1,to:2,term:2,log_term:0,index:5,entries:0,commit:0,request:7
node:1,kind:received,type:MsgAppResp,from:2,to:1,term:2,index:5,reject:true,hint:3,request:7
node:1,kind:applied,index:1,hash:e40c292c
node:1,kind:applied,index:4,snapshot:4
node:1,kind:injected,text:disconnected
node:1,kind:injected,text:connected
node:1,kind:injected,text:crashed
node:1,kind:stop`},
		{"bad arguments", Config{1, nil, State{}, false, nil}, func(n *Node) {
			n.Sent(2, nil)
			n.Received(2, (*AppendEntries)(nil))
			n.Became(9, 1)
			n.SendFailed(2, InstallSnapshot{1, 2}, (*os.PathError)(nil))
			n.Proposed(0, 1, errors.New("\x01\\\xff"))
		}, `
node:1,kind:boot,term:0,last:0,tracer:rafttrace
node:1,kind:send_failed,type:MsgSnap,from:1,to:2,term:1,snapshot:2,text:<nil>
node:1,kind:proposing
node:1,kind:proposal_dropped,term:1,text:\u0001\\` + "\ufffd"},
	} {
		var out bytes.Buffer
		c.config.Output = &out
		c.calls(Start(c.config))
		if got := events(t, out.String()); got != c.want[1:] {
			t.Errorf("%s:\n%s\nwant:%s", c.name, got, c.want)
		}
		c.config.Output = io.Discard
		c.calls(Start(c.config)) // a nil Node accepts every call
	}
}

func TestNodesShareAWriter(t *testing.T) {
	var out bytes.Buffer
	var wg sync.WaitGroup
	for id := range 4 {
		wg.Add(1)
		go func() {
			defer wg.Done()
			n := Start(Config{ID: id, Output: Group(&out, "shard")})
			for i := range 99 {
				n.Applied(i)
			}
		}()
	}
	wg.Wait()
	if n := strings.Count(events(t, out.String()), "group:shard"); n != 400 {
		t.Errorf("%d events, want 400", n)
	}
}

func TestOrigins(t *testing.T) {
	var out bytes.Buffer
	_, _, line, _ := runtime.Caller(0)
	n := StartFromSnapshot(Config{ID: 1, Output: &out}, 4)
	func() { n.Proposed(5, 1, nil) }()
	Start(Config{ID: 1, Output: &out})
	lines := strings.Split(out.String(), "\n")
	for i, want := range []struct{ seq, line int }{{1, line + 1}, {2, line + 2}, {3, line + 2}, {1, line + 3}} {
		if end := fmt.Sprintf(`"seq":%d,"at":"node_test.go:%d","func":"TestOrigins"}`, want.seq, want.line); !strings.HasSuffix(lines[i], end) {
			t.Errorf("%s does not end in %s", lines[i], end)
		}
	}
	if !strings.Contains(lines[0], `"snapshot":4`) {
		t.Errorf("no snapshot in %s", lines[0])
	}
	for _, name := range []string{"a.b/c.(*R[...]).tick.func1.2", "c.tick[...].gowrap1", "c.R.tick-range1"} {
		if got := declaredName(name); got != "tick" {
			t.Errorf("%s is declared as %s", name, got)
		}
	}
}

type panickingWriter struct{ calls int }

func (w *panickingWriter) Write([]byte) (int, error) {
	w.calls++
	panic("the test has completed")
}

func TestOutputPanics(t *testing.T) {
	var w panickingWriter
	Start(Config{Output: &w}).Stop()
	if w.calls != 2 {
		t.Errorf("%d writes, want 2", w.calls)
	}
}
