package main

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net/http"
	"time"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

const maxMessageSize = 64 << 20

var client = &http.Client{Timeout: 2 * time.Second}

// A transport sends each message as an HTTP request, in order for each peer.
type transport struct {
	raft  raft.Node
	peers map[uint64]*peer // used by the Ready loop only
}

type peer struct {
	addr  string
	queue chan raftpb.Message
}

func (t *transport) addPeer(id uint64, addr string) {
	if t.peers[id] != nil || addr == "" {
		return
	}
	p := &peer{addr, make(chan raftpb.Message, 256)}
	t.peers[id] = p
	go func() {
		for m := range p.queue {
			t.report(m, post(p.addr, m))
		}
	}()
}

func (t *transport) addrs() map[uint64]string {
	addrs := map[uint64]string{}
	for id, p := range t.peers {
		addrs[id] = p.addr
	}
	return addrs
}

func (t *transport) send(m raftpb.Message) {
	p := t.peers[m.To]
	if p == nil {
		t.report(m, fmt.Errorf("no address for peer %d", m.To))
		return
	}
	select {
	case p.queue <- m:
	default:
		t.report(m, errors.New("send queue is full"))
	}
}

// report tells Raft the result of sending m.
func (t *transport) report(m raftpb.Message, err error) {
	status := raft.SnapshotFinish
	if err != nil {
		t.raft.ReportUnreachable(m.To)
		status = raft.SnapshotFailure
	}
	if m.Type == raftpb.MsgSnap {
		t.raft.ReportSnapshot(m.To, status)
	}
}

func post(addr string, m raftpb.Message) error {
	body, err := m.Marshal()
	if err != nil {
		return err
	}
	resp, err := client.Post("http://"+addr+"/raft", "application/x-protobuf", bytes.NewReader(body))
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		text, _ := io.ReadAll(resp.Body)
		return fmt.Errorf("%s: %s", resp.Status, bytes.TrimSpace(text))
	}
	return nil
}

func (t *transport) listen(addr string) error {
	mux := http.NewServeMux()
	mux.HandleFunc("POST /raft", func(w http.ResponseWriter, r *http.Request) {
		var m raftpb.Message
		body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxMessageSize))
		if err == nil {
			err = m.Unmarshal(body)
		}
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		_ = t.raft.Step(r.Context(), m) // Raft tolerates a lost message
	})
	return http.ListenAndServe(addr, mux)
}
