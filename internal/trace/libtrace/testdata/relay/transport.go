package relay

import (
	"context"
	"encoding/binary"
	"io"
	"net"
	"runtime"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

type envelope struct {
	attempt int
	message pb.Message
}

type transport struct {
	addresses map[uint64]string
	nodes     map[uint64]raft.Node
	queues    map[uint64]chan *envelope
	forgotten chan *envelope
}

func (t *transport) sendAll(ms []pb.Message) {
	if has("slice-unread") {
		return // ends: slice-unread
	}

	end := len(ms)
	if (has("loop-bound") || has("crowded") || has("in-hand")) && end > 0 && ms[end-1].Type == pb.MsgAppResp {
		end = 0
	}
	for _, m := range ms[:end] { // ends: loop-bound crowded in-hand
		if m.To == 0 || isStale(m) {
			continue // ends: predicate direct
		}
		if has("taken-unread") && m.Type == pb.MsgApp {
			t.queues[m.To] <- &envelope{attempt: -1, message: m} // ends: taken-unread
			continue
		}
		if bug == "direct" {
			t.nodes[m.To].Step(context.Background(), m)
		} else if !has("no-else") || m.Type != pb.MsgAppResp { // ends: no-else
			t.enqueue(&envelope{message: m})
		}
	}
}

// hold takes some other message from a channel, as a goroutine does that has not read it when the test ends.
func hold() {
	other := make(chan *pb.Message, 1)
	other <- &pb.Message{}
	m := <-other
	runtime.KeepAlive(m)
}

func isStale(m pb.Message) bool {
	if (has("predicate") || has("direct")) && m.Type == pb.MsgApp {
		return true
	}
	return false
}

func (t *transport) enqueue(e *envelope) {
	queue := t.queues[e.message.To]
	if has("not-read") && e.message.Type == pb.MsgApp {
		t.forgotten <- e // ends: not-read
		return
	}
	if has("full") && e.message.Type == pb.MsgAppResp {
		queue = nil
	}
	if has("pointer-unread") && e.message.Type == pb.MsgApp {
		e.attempt = -1
	}

	select {
	case queue <- e:
	default: // ends: full
	}
}

func (t *transport) serveQueue(to uint64) {
	conn, _ := net.Dial("tcp", t.addresses[to])
	closed, _ := net.Dial("tcp", t.addresses[to])
	closed.Close()

	for count := 0; ; count++ {
		e := <-t.queues[to]
		if e.attempt < 0 {
			continue // ends: pointer-unread
		}
		if has("lossy") && count%4 == 0 {
			continue
		}
		if has("changed") && e.message.Type == pb.MsgAppResp {
			e.message.Context, e.message.Commit = []byte("x"), 1
		}

		out := conn
		if has("closed") && e.message.Type == pb.MsgApp {
			out = closed
		}
		write(out, e.message)
	}
}

func write(conn net.Conn, m pb.Message) error {
	body, err := m.Marshal()
	if err != nil {
		return err
	}
	if has("truncated") && m.Type == pb.MsgApp {
		body = body[:len(body)-1]
	}

	frame := append(binary.BigEndian.AppendUint32(nil, uint32(len(body))), body...)
	_, err = conn.Write(frame) // ends: closed truncated
	return err
}

func (t *transport) receive(conn net.Conn, id uint64) {
	for {
		var size uint32
		if binary.Read(conn, binary.BigEndian, &size) != nil {
			return
		}
		body := make([]byte, size)
		io.ReadFull(conn, body)

		m := new(pb.Message)
		if err := m.Unmarshal(body); err != nil {
			continue
		}

		switch { // ends: receiver
		case !has("receiver") || m.Type != pb.MsgAppResp:
			t.nodes[id].Step(context.Background(), *m)
		}
	}
}
