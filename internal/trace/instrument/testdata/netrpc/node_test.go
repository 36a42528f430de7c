package netrpc

import (
	"encoding/json"
	"net"
	"net/rpc"
	"sync"
	"testing"
)

func elect(t *testing.T) *Node {
	leader := New("a", make(chan Commit, 10))
	for _, id := range []string{"b", "c"} {
		server := rpc.NewServer()
		server.Register(New(id, make(chan Commit, 10)))
		near, far := net.Pipe()
		go server.ServeConn(far)
		leader.clients[id] = rpc.NewClient(near)
		t.Cleanup(func() { near.Close() })
	}
	leader.Campaign()
	return leader
}

func TestCommit(t *testing.T) {
	leader := elect(t)
	for _, data := range []string{"x", "y", "z"} {
		leader.Submit(data)
	}
}

func TestReusedReply(t *testing.T) {
	elect(t).ask("Node.Vote", Ballot{"a", 1, -1, -1}, &Answer{OK: true})
}

func TestParallel(t *testing.T) {
	var started sync.WaitGroup
	started.Add(2)
	for _, name := range []string{"a", "b"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			started.Done()
			started.Wait()
			elect(t)
		})
	}
}

func TestGroups(t *testing.T) {
	first, second := elect(t), elect(t)
	second.Submit("x")
	first.Submit("y")
}

func TestEncoding(t *testing.T) {
	if text, _ := json.Marshal(Ballot{"a", 1, 2, 3}); string(text) != `{"Candidate":"a","Term":1,"LastIndex":2,"LastTerm":3}` {
		t.Errorf("got %s", text)
	}
}
