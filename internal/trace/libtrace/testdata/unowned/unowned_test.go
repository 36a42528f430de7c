package counter

import (
	"syscall"
	"testing"
	"time"
	"unsafe"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

type (
	inline struct{ m pb.Message }
	boxed  struct{ m *pb.Message }
)

var isFilled bool

// relay passes on, queues and drops a message without reading it.
func relay(m *pb.Message) {
	queue := make(chan *pb.Message, 1)
	queue <- m
	taken := <-queue
	if !isFilled || taken.To == 0 {
		return
	}
	queue <- taken
}

//go:noinline
func relayAll(values []pb.Message, pointers []*pb.Message, entries []pb.Entry, a *inline, b *boxed, rd *raft.Ready) {
	for i := range values {
		relay(&values[i])
	}
	for i := range pointers {
		if isFilled {
			relay(pointers[i])
		}
	}
	for i := range entries {
		isFilled = isFilled && entries[i].Index > 0
	}
}

func recipient(m pb.Message) uint64 { return m.To }

// TestUnowned crashes if a probe reads what the program does not.
func TestUnowned(t *testing.T) {
	// The probes do nothing without a node.
	raft.NewRawNode(&raft.Config{ID: 2, ElectionTick: 10, HeartbeatTick: 1, Storage: raft.NewMemoryStorage(), MaxInflightMsgs: 1})

	page, err := syscall.Mmap(-1, 0, 4096, syscall.PROT_NONE, syscall.MAP_ANON|syscall.MAP_PRIVATE)
	if err != nil {
		t.Fatal(err)
	}
	gone := unsafe.Pointer(&page[0])
	entries := unsafe.Slice((*pb.Entry)(gone), 2)

	relay((*pb.Message)(gone))
	relayAll(unsafe.Slice((*pb.Message)(gone), 2), unsafe.Slice((**pb.Message)(gone), 2), entries,
		(*inline)(gone), (*boxed)(gone), (*raft.Ready)(gone))
	for _, m := range []*pb.Message{(*pb.Message)(gone)} {
		relay(m)
	}

	// A copy of a proposal has neither its entries nor their data.
	recipient(pb.Message{Type: pb.MsgProp, From: 1, To: 2, Entries: entries})
	recipient(pb.Message{Type: pb.MsgProp, From: 1, To: 2, Entries: []pb.Entry{{Data: page}}})

	m := &pb.Message{Type: pb.MsgProp, From: 1, To: 2, Entries: []pb.Entry{{Data: []byte("x")}}}
	done := make(chan bool)
	go func() {
		m.Term++
		m.Entries[0].Data[0]++
		done <- true
	}()
	time.Sleep(10 * time.Millisecond) // it would be a race in either order
	relay(m)
	<-done
}
