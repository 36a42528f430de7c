// Member is one of three processes on etcd's raft, whose leader writes all the time. Its argument is its ID. It prints its address,
// reads those of all members, and then reads the name of a fault. A comment marks the line that an alert must name for that fault.
package main

import (
	"context"
	"fmt"
	"io"
	"log"
	"net"
	"os"
	"strconv"
	"sync/atomic"
	"time"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

var (
	ctx      = context.Background()
	node     raft.Node
	conn     *net.UDPConn
	peers    [4]net.Conn
	fault    atomic.Value
	commands = make(chan pb.Entry, 1<<16)
	applied  = make(chan int, 1)
)

func main() {
	id, err := strconv.ParseUint(os.Args[1], 10, 64)
	if err == nil {
		conn, err = net.ListenUDP("udp", &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1)})
	}
	if err != nil {
		log.Fatal(err)
	}

	fmt.Println(conn.LocalAddr())
	for i := 1; i <= 3; i++ {
		if peers[i], err = net.Dial("udp", nextWord()); err != nil {
			log.Fatal(err)
		}
	}

	storage := raft.NewMemoryStorage()
	storage.ApplySnapshot(pb.Snapshot{Metadata: pb.SnapshotMetadata{Index: 1, Term: 1, ConfState: pb.ConfState{Voters: []uint64{1, 2, 3}}}})
	node = raft.RestartNode(&raft.Config{ID: id, ElectionTick: 40, HeartbeatTick: 2, Storage: storage, MaxSizePerMsg: 1024,
		MaxInflightMsgs: 16, PreVote: true, Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)}})

	go run(storage)
	go receive()
	go applyAll()
	if id == 1 {
		node.Campaign(ctx)
		go write()
	}
	for {
		fault.Store(nextWord())
	}
}

// nextWord ends the process with its test.
func nextWord() (word string) {
	if _, err := fmt.Scan(&word); err != nil {
		os.Exit(0)
	}
	return word
}

func write() {
	for i := 0; ; i++ {
		node.Propose(ctx, []byte(strconv.Itoa(i)))
		select {
		case <-applied:
		case <-time.After(time.Second):
		}
	}
}

func run(storage *raft.MemoryStorage) {
	for ticks := time.Tick(50 * time.Millisecond); ; {
		select {
		case <-ticks:
			node.Tick()
		case rd := <-node.Ready():
			if !raft.IsEmptyHardState(rd.HardState) {
				storage.SetHardState(rd.HardState)
			}
			storage.Append(rd.Entries)
			send(rd.Messages)
			for _, e := range rd.CommittedEntries {
				commands <- e
			}
			node.Advance()
		}
	}
}

func applyAll() {
	for e := range commands {
		number, _ := strconv.Atoi(string(e.Data))
		acknowledge(number)
	}
}

func acknowledge(number int) {
	select {
	case applied <- number:
	default:
	}
}

func send(messages []pb.Message) {
	for _, m := range messages {
		if fault.Load() == "H1" && m.Type == pb.MsgApp {
			continue // H1
		}
		if fault.Load() == "H2" && m.Type == pb.MsgAppResp {
			continue // H2
		}
		data, _ := m.Marshal()
		if _, err := peers[m.To].Write(data); err != nil {
			node.ReportUnreachable(m.To)
		}
	}
}

func receive() {
	data := make([]byte, 1<<16)
	for {
		size, _ := conn.Read(data)
		var m pb.Message
		if err := m.Unmarshal(data[:size]); err != nil {
			continue
		}
		if fault.Load() == "H3" && m.Type == pb.MsgAppResp {
			continue // H3
		}
		node.Step(ctx, m)
	}
}
