package typed

import (
	"errors"
	"testing"

	"typed/wire"
)

type network struct {
	nodes                  map[string]*Node
	cut, deaf, twice, fake string
	convert                func(*wire.AppendRequest)
}

func start() (net *network, a, b, c *Node) {
	net = &network{convert: func(*wire.AppendRequest) {}}
	a, b, c = New("a", []string{"b", "c"}, net), New("b", []string{"a", "c"}, net), New("c", []string{"a", "b"}, net)
	net.nodes = map[string]*Node{"a": a, "b": b, "c": c}
	a.Start()
	a.Campaign()
	return net, a, b, c
}

var errLost = errors.New("lost")

func (net *network) Vote(to string, req *wire.VoteRequest) (*wire.VoteReply, error) {
	if to == net.cut {
		return nil, errLost
	}
	return net.nodes[to].HandleVote(req)
}

func (net *network) Append(to string, req wire.AppendRequest) (wire.AppendReply, error) {
	net.convert(&req)
	switch to {
	case net.cut:
		return wire.AppendReply{}, errLost
	case net.fake:
		return wire.AppendReply{Term: req.Term, Success: true}, nil
	case net.deaf:
		net.nodes[to].HandleAppend(req)
		return wire.AppendReply{}, errLost
	case net.twice:
		net.nodes[to].HandleAppend(req)
	}
	return net.nodes[to].HandleAppend(req), nil
}

func write(t *testing.T, n *Node) {
	if err := n.Propose("secret"); err != nil {
		t.Fatal(err)
	}
	n.Replicate()
}

func TestFailover(t *testing.T) {
	net, a, b, _ := start()
	write(t, a)
	net.cut = "c"
	write(t, a)

	net.cut = "a"
	b.Campaign()
	write(t, b)
	b.Replicate()

	net.cut = ""
	a.Replicate()
}

func TestUnreliable(t *testing.T) {
	net, a, _, _ := start()
	net.deaf, net.twice = "b", "c"
	write(t, a)
}

func TestLostField(t *testing.T) {
	net, a, _, _ := start()
	net.convert = func(req *wire.AppendRequest) { req.LeaderCommit = 0 }
	write(t, a)
}

func TestPanic(t *testing.T) {
	_, a, _, _ := start()
	defer func() { _ = recover() }()
	isBroken = true
	defer func() { isBroken = false }()
	a.Replicate()
}

func TestFakePeer(t *testing.T) {
	net, a, _, _ := start()
	net.fake = "b"
	write(t, a)
}

func TestDirectCall(t *testing.T) {
	_, _, b, _ := start()
	b.HandleAppend(wire.AppendRequest{Term: 7, LeaderID: "c"})
}

func TestSetState(t *testing.T) {
	_, a, _, _ := start()
	a.currentTerm = 5
	write(t, a)
}

func TestRemove(t *testing.T) {
	_, a, _, _ := start()
	a.RemoveServer("c")
}

func TestResume(t *testing.T) {
	_, a, _, _ := start()
	a.Stop()
	a.Start()
}
