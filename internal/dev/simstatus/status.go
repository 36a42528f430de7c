// Package simstatus simulates the status outputs of etcd and of other systems, for a run of the reference cluster.
package simstatus

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/lab"
	"github.com/raftdiag/raftdiag/model"
)

// A Run is a run whose nodes can be asked for their status.
type Run struct{ *lab.Run }

// A nodeState is a node's latest logged state in one group at some time.
type nodeState struct {
	at     model.Stamp
	alive  bool
	state  *model.Event
	voters []model.NodeID // of the latest configuration; only the incoming half, since the other systems have no joint ones
	rows   map[uint64]*model.Event
	heard  map[uint64]model.Stamp // by peer

	last     model.Index
	lastTerm model.Term // in which the log last grew
}

// Status simulates querying every node for the first group's status at a given time, in the formats of etcd's /debug/vars
// and endpoint status. A node with a hung Raft loop times out, and one that exited refuses connections. The run's clocks
// must be accurate.
func (r Run) Status(at time.Time) string {
	var b strings.Builder
	address := func(node uint64) string {
		return fmt.Sprintf("https://10.0.0.%d:2379", 1+slices.Index(r.Config.IDs, node))
	}
	var endpoints []string

	for _, id := range r.Config.IDs {
		endpoints = append(endpoints, address(id))
	}

	patience := r.silenceLimit()
	now := model.Stamp(at.UnixNano())
	states := map[uint64]*nodeState{}
	for _, id := range r.Config.IDs {
		p := r.nodeState(id, now)
		states[id] = p
		fmt.Fprintf(&b, "$ date -u +%%FT%%TZ; curl -Sm2 %s/debug/vars | jq -c '.\"raft.status\"'\n%s\n",
			address(id), at.UTC().Format(time.RFC3339Nano))
		switch {
		case !p.alive || p.state == nil:
			fmt.Fprintf(&b, "curl: (7) Failed to connect to 10.0.0.%d port 2379 after 0 ms: Connection refused\n", 1+slices.Index(r.Config.IDs, id))
		case now-p.at > patience:
			fmt.Fprintln(&b, "curl: (28) Operation timed out after 2001 milliseconds with 0 bytes received")
		default:
			fmt.Fprintf(&b, "%s\n", p.vars(id))
		}
	}

	fmt.Fprintf(&b, "$ date -u +%%FT%%TZ; etcdctl --endpoints=%s endpoint status\n%s\n",
		strings.Join(endpoints, ","), at.UTC().Format(time.RFC3339Nano))
	table := ""
	for _, id := range r.Config.IDs {
		p := states[id]
		if !p.alive || p.state == nil || now-p.at > patience {
			fmt.Fprintf(&b, "Failed to get the status of endpoint %s (context deadline exceeded)\n", address(id))
			continue
		}
		e, fault := p.state, ""
		if e.Lead == 0 {
			fault = "etcdserver: no leader"
		}
		table += fmt.Sprintf("%s, %s, 3.5.21, 104 MB, %t, false, %d, %d, %d, %s\n",
			address(id), hexID(id), uint64(e.Lead) == id, uint64(e.Term), uint64(e.Commit), uint64(e.Applied), fault)
	}

	b.WriteString(table)
	return b.String()
}

// Led reports whether the first group has a live leader at the given time.
func (r Run) Led(at time.Time) bool {
	return slices.ContainsFunc(r.Config.IDs, func(id uint64) bool {
		p := r.nodeState(id, model.Stamp(at.UnixNano()))
		return p.alive && p.state != nil && p.state.Role == model.Leader
	})
}

func hexID(n uint64) string { return strconv.FormatUint(n, 16) }

// silenceLimit is how long a node may go without logging its state before it counts as unresponsive.
func (r Run) silenceLimit() model.Stamp {
	return model.Stamp(time.Duration(4*r.Config.Heartbeat+4) * r.Config.Tick)
}

// nodeState replays a node's events up to until.
func (r Run) nodeState(node uint64, until model.Stamp) *nodeState {
	p := &nodeState{rows: map[uint64]*model.Event{}, heard: map[uint64]model.Stamp{}}
	for i := range r.Events {
		w := &r.Events[i]
		if w.Node != node || w.Time > until {
			continue
		}
		if w.Config != nil && w.Group == r.Config.Names[0] {
			p.voters = w.Config.Voters
		}

		switch e := &w.Event; {
		case e.Kind == model.Booted:
			p.alive = true
		case e.Kind == model.Stopped || e.Kind == model.Panicked:
			p.alive = false
		case e.Group != r.Config.Names[0]:
		case e.Kind == model.State:
			p.state, p.at = new(*e), e.Time
			clear(p.rows)
		case e.Kind == model.Applied && p.state != nil:
			p.state.Applied = min(e.Index, p.state.Commit)
		case e.Kind == model.Received:
			p.heard[uint64(e.From)] = e.Time
		case e.Kind == model.LogRow && e.Last != p.last && p.state != nil:
			p.last, p.lastTerm = e.Last, p.state.Term
		case e.Kind == model.ProgressRow:
			p.rows[uint64(e.Peer)] = e
		}
	}

	// A killed node does not log its exit.
	isSilent := p.state != nil && until-p.at > r.silenceLimit()
	for _, n := range r.Truth.Nodes {
		if n.Node == node && !n.Alive && isSilent {
			p.alive = false
		}
	}
	return p
}

// vars returns the library's Status in the format of /debug/vars.
func (p *nodeState) vars(id uint64) []byte {
	type row struct {
		Match uint64 `json:"match"`
		Next  uint64 `json:"next"`
		State string `json:"state"`
	}

	e := p.state
	rows := map[string]row{}
	if e.Role == model.Leader {
		for peer, x := range p.rows {
			rows[hexID(peer)] = row{uint64(x.Match), uint64(x.Next), "State" + x.Progress.State.String()}
		}
	}

	out, err := json.Marshal(struct {
		ID       string         `json:"id"`
		Term     uint64         `json:"term"`
		Vote     string         `json:"vote"`
		Commit   uint64         `json:"commit"`
		Lead     string         `json:"lead"`
		State    string         `json:"raftState"`
		Applied  uint64         `json:"applied"`
		Progress map[string]row `json:"progress"`
		Transfer string         `json:"leadtransferee"`
	}{hexID(id), uint64(e.Term), hexID(uint64(e.Vote)), uint64(e.Commit), hexID(uint64(e.Lead)), "State" + e.Role.String(),
		uint64(e.Commit), rows, "0"})

	if err != nil {
		panic(err) // it has only numbers and strings
	}
	return out
}
