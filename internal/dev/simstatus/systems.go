package simstatus

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// A statusStyle is the status command of a system other than etcd.
type statusStyle struct {
	command string                                         // %d is the node's number
	print   func(b *strings.Builder, s *moment, id uint64) // the output for a live node
}

var statusStyles = map[model.System]statusStyle{
	model.Consul:   {"ssh node%d consul info", consulInfo},
	model.NATS:     {"curl -Sm2 http://node%d:8222/raftz", natsRaftz},
	model.OVN:      {"ssh node%d ovs-appctl cluster/status OVN_Northbound", ovnStatus},
	model.RabbitMQ: {"ssh node%d rabbitmq-queues quorum_status orders", rabbitStatus},
	model.Kafka:    {"kafka-metadata-quorum.sh --bootstrap-controller node%d:9093 describe --replication", kafkaReplication},
}

// A moment holds the state of all nodes at one time.
type moment struct {
	now   model.Stamp
	ids   []uint64
	nodes map[uint64]*nodeState // only those that respond
}

// StatusOf is like Status for Consul, NATS, OVN, RabbitMQ or Kafka.
func (r Run) StatusOf(system model.System, at time.Time) string {
	s := &moment{now: model.Stamp(at.UnixNano()), ids: slices.Clone(r.Config.IDs), nodes: map[uint64]*nodeState{}}
	for i := 0; i < len(s.ids); i++ { // the list grows by the members that were added later
		if p := r.nodeState(s.ids[i], s.now); p.alive && p.state != nil {
			s.nodes[s.ids[i]] = p
			for _, n := range p.voters {
				if !slices.Contains(s.ids, uint64(n)) {
					s.ids = append(s.ids, uint64(n))
				}
			}
		}
	}

	var b strings.Builder
	style := statusStyles[system]
	for _, id := range s.ids {
		fmt.Fprintf(&b, "$ date -u +%%FT%%TZ; "+style.command+"\n%s\n", s.number(id), at.UTC().Format(time.RFC3339Nano))
		if s.nodes[id] == nil {
			fmt.Fprintln(&b, "no answer within 5 seconds") // as raftdiag collect writes it
			continue
		}
		style.print(&b, s, id)
	}
	return b.String()
}

func (s *moment) number(id uint64) int { return 1 + slices.Index(s.ids, id) }

// votersOf returns the voters according to a node.
func (s *moment) votersOf(id uint64) []uint64 {
	return slices.DeleteFunc(slices.Clone(s.ids), func(n uint64) bool { return !slices.Contains(s.nodes[id].voters, model.NodeID(n)) })
}

// silence returns the time since a node last received a message from a peer.
func (s *moment) silence(id, peer uint64) time.Duration {
	return min(time.Duration(s.now-s.nodes[id].heard[peer]), time.Hour)
}

// role is Leader, Follower or Candidate.
func (p *nodeState) role() string { return strings.TrimPrefix(p.state.Role.String(), "Pre") }

func consulInfo(b *strings.Builder, s *moment, id uint64) {
	p := s.nodes[id]
	var voters []string
	for _, peer := range s.votersOf(id) {
		voters = append(voters, fmt.Sprintf("{Suffrage:Voter ID:node%d Address:10.0.0.%[1]d:8300}", s.number(peer)))
	}

	leader := ""
	if p.state.Lead != 0 {
		leader = fmt.Sprintf("10.0.0.%d:8300", s.number(uint64(p.state.Lead)))
	}

	fmt.Fprintf(b, "consul:\n\tleader = %t\n\tleader_addr = %s\n", p.state.Role == model.Leader, leader)
	fmt.Fprintf(b, "raft:\n\tapplied_index = %d\n\tcommit_index = %[1]d\n\tfsm_pending = %d\n\tlast_log_index = %d\n"+
		"\tlatest_configuration = %v\n\tnum_peers = %d\n\tstate = %s\n\tterm = %d\n",
		p.state.Commit, p.state.Commit-p.state.Applied, p.last, voters, max(len(voters)-1, 0), p.role(), p.state.Term)
}

func natsRaftz(b *strings.Builder, s *moment, id uint64) {
	p := s.nodes[id]
	name := func(id uint64) string { return fmt.Sprintf("aBcDeFg%d", s.number(id)) }
	var peers []string
	for _, peer := range s.votersOf(id) {
		if peer == id {
			continue
		}
		match := ""
		if row := p.rows[peer]; row != nil {
			match = fmt.Sprintf(`,"last_replicated_index":%d,"last_seen":%q`, row.Match, s.silence(id, peer))
		}
		peers = append(peers, fmt.Sprintf(`%q:{"name":"node%d","known":true%s}`, name(peer), s.number(peer), match))
	}

	leader := ""
	if p.state.Lead != 0 {
		leader = fmt.Sprintf(`"leader":%q,`, name(uint64(p.state.Lead)))
	}

	fmt.Fprintf(b, `{"$SYS":{"_meta_":{"id":%q,"state":%q,"size":%d,"quorum_needed":%d,"committed":%d,"applied":%d,%s"term":%d,`+
		`"pterm":%d,"pindex":%d,"peers":{%s}}}}`+"\n",
		name(id), strings.ToUpper(p.role()), len(peers)+1, (len(peers)+1)/2+1, p.state.Commit, p.state.Applied, leader, p.state.Term,
		p.lastTerm, p.last, strings.Join(peers, ","))
}

func ovnStatus(b *strings.Builder, s *moment, id uint64) {
	p := s.nodes[id]
	name := func(id uint64) string { return fmt.Sprintf("a0b%x", s.number(id)) }
	leader := "unknown"
	if lead := uint64(p.state.Lead); lead == id {
		leader = "self"
	} else if lead != 0 {
		leader = name(lead)
	}

	last := max(p.last, p.state.Commit)
	fmt.Fprintf(b, "Name: OVN_Northbound\nCluster ID: c1d0 (c1d00000-0000-4000-8000-000000000000)\n"+
		"Server ID: %s (%[1]s0000-0000-4000-8000-000000000000)\nAddress: tcp:node%d:6643\nStatus: cluster member\nRole: %s\nTerm: %d\n"+
		"Leader: %s\n\n",
		name(id), s.number(id), strings.ToLower(p.role()), p.state.Term, leader)

	fmt.Fprintf(b, "Election timer: 1000\nLog: [2, %d]\nEntries not yet committed: %d\nEntries not yet applied: %d\nServers:\n",
		last+1, last-p.state.Commit, last-p.state.Applied)
	for _, peer := range s.votersOf(id) {
		fmt.Fprintf(b, "    %s (%[1]s at tcp:node%d:6643)", name(peer), s.number(peer))
		if peer == id {
			b.WriteString(" (self)")
		}
		if row := p.rows[peer]; row != nil {
			fmt.Fprintf(b, " next_index=%d match_index=%d", row.Next, row.Match)
		}
		if peer != id {
			fmt.Fprintf(b, " last msg %d ms ago", s.silence(id, peer).Milliseconds())
		}
		b.WriteString("\n")
	}
}

func rabbitStatus(b *strings.Builder, s *moment, id uint64) {
	fmt.Fprintf(b, "Status of quorum queue orders on node rabbit@node%d ...\n┌──┬──┬──┬──┬──┬──┐\n"+
		"│ Node Name │ Raft State │ Last Log Index │ Last Applied │ Commit Index │ Term │\n", s.number(id))
	newest := id // the rows come from the queue's metadata, which all nodes share, and not from this replica's log
	for _, n := range s.ids {
		if p := s.nodes[n]; p != nil && p.state.Commit > s.nodes[newest].state.Commit {
			newest = n
		}
	}

	for _, peer := range s.votersOf(newest) {
		if p := s.nodes[peer]; p != nil {
			fmt.Fprintf(b, "│ rabbit@node%d │ %s │ %d │ %d │ %d │ %d │\n",
				s.number(peer), strings.ToLower(p.role()), p.last, p.state.Applied, p.state.Commit, p.state.Term)
		} else {
			fmt.Fprintf(b, "│ rabbit@node%d │ {nodedown,'rabbit@node%[1]d'} │ │ │ │ │\n", s.number(peer))
		}
	}
	b.WriteString("└──┴──┴──┴──┴──┴──┘\n")
}

// kafkaReplication is answered by a leader only. Its offsets are exclusive.
func kafkaReplication(b *strings.Builder, s *moment, id uint64) {
	p := s.nodes[id]
	if p.state.Role != model.Leader {
		return
	}

	fmt.Fprintf(b, "NodeId\tLogEndOffset\tLag\tLastFetchTimestamp\tLastCaughtUpTimestamp\tStatus\n%d\t%d\t0\t%d\t%[3]d\tLeader\n",
		s.number(id), p.last+1, s.now/1e6)
	for _, peer := range slices.Sorted(maps.Keys(p.rows)) {
		match := p.rows[peer].Match
		if peer != id && slices.Contains(s.votersOf(id), peer) {
			fmt.Fprintf(b, "%d\t%d\t%d\t%d\t%[4]d\tFollower\n", s.number(peer), match+1, p.last-min(match, p.last), p.heard[peer]/1e6)
		}
	}

	fmt.Fprintf(b, "$ kafka-metadata-quorum.sh describe --status\nLeaderId: %d\nLeaderEpoch: %d\nHighWatermark: %d\n",
		s.number(id), p.state.Term, p.state.Commit+1)
}
