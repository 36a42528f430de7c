package status

import (
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

const quorumStatus = "rabbitmq-queues quorum_status"

// rabbitStatus is the line above the table. It names the queue.
var rabbitStatus = format{
	name:  quorumStatus,
	heads: []string{"Status of quorum queue "},
	read: func(p *page) []*answer {
		line, _ := p.next()
		queue, _, _ := strings.Cut(strings.TrimPrefix(line, "Status of quorum queue "), " on node ")
		t := p.takeBoxTable()
		if !t.hasColumns("NODE NAME", "RAFT STATE") {
			return nil
		}
		list := replicas.read(p, &t)
		for _, a := range list {
			a.Group = queue
		}
		return list
	},
}

// Each row is queried from its own node. A leader does not step down when it loses quorum, so the other rows matter.
var replicas = boxed{
	name:    quorumStatus,
	columns: []string{"NODE NAME", "RAFT STATE", "COMMIT INDEX"},
	read: func(p *page, t *table) []*answer {
		var out []*answer
		for _, r := range t.rows {
			out = append(out, p.newReplicaAnswer(r.line, func(columns ...string) string { return t.cell(r, columns...) }))
		}
		return shareMemberList(out)
	},
}

// shareMemberList gives each answer the full member list. If all members responded and none leads, there is no leader.
func shareMemberList(list []*answer) []*answer {
	var peers []model.Standing
	for _, a := range list {
		learner := len(a.Peers) > 0 && a.Peers[0].Learner
		peers = append(peers, model.Standing{Words: a.Self, Learner: learner, Line: a.Pos.Line})
	}

	mayLead := slices.ContainsFunc(list, func(a *answer) bool { return a.Role == model.Leader || a.Failed != "" })
	for _, a := range list {
		a.NoLeader = a.NoLeader || !mayLead
		a.Peers, a.Complete = append([]model.Standing{}, peers...), true
	}
	return list
}

func (p *page) newReplicaAnswer(line int, cell func(columns ...string) string) *answer {
	a := p.newAnswer(line)
	a.System, a.Self = model.RabbitMQ, []string{cell("NODE NAME")}
	state := cell("RAFT STATE")
	a.setRole(state)
	ifNumber(cell("TERM"), a.setTerm)
	ifNumber(cell("LAST LOG INDEX", "LOG INDEX"), a.setLast)
	ifNumber(cell("COMMIT INDEX"), a.setCommit)
	ifNumber(cell("LAST APPLIED"), a.setApplied)

	switch {
	case state == "leader":
		a.setLeader(a.Self[0])
	case state == "candidate" || state == "pre_vote":
		a.setLeader()
	case state == "await_condition" || state == "recover" || state == "receive_snapshot": // running, but in no Raft role
	case a.Role == model.UnknownRole:
		a.Failed = state
	}

	if m := cell("MEMBERSHIP"); m != "" && m != "voter" {
		a.Peers = []model.Standing{{Words: a.Self, Learner: true}}
	}
	return a
}

var replicasJSON = document{
	name: quorumStatus,
	keys: []string{"Node Name", "Commit Index"},
	is: func(v value) bool {
		l := v.list()
		return len(l) > 0 && l[0].field("Node Name").exists() && l[0].field("Raft State").exists()
	},
	read: func(p *page, v value) []*answer {
		var out []*answer
		for _, x := range v.list() {
			cells := map[string]string{}
			for key, field := range x.object() {
				text := value{field}.text()
				for _, part := range (value{field}).list() {
					text = strings.Trim(text+","+part.text(), ",")
				}
				cells[strings.ToUpper(key)] = text
			}

			out = append(out, p.newReplicaAnswer(p.lineWith(`"`+cells["NODE NAME"]+`"`), func(columns ...string) string {
				for _, c := range columns {
					if t, ok := cells[c]; ok {
						return t
					}
				}
				return ""
			}))
		}
		return shareMemberList(out)
	},
}

var rabbitAlarm = regexp.MustCompile(`^(Memory|Free disk space|File descriptor) alarm on node (\S+)`)

// rabbitAlarms are the alarms of rabbitmq-diagnostics cluster_status: publishers are
// blocked before Raft.
var rabbitAlarms = format{
	name:  "rabbitmq-diagnostics cluster_status",
	heads: []string{"Memory alarm on node ", "Free disk space alarm on node "},
	read: func(p *page) []*answer {
		var out []*answer
		for {
			line, _ := p.peek()
			m := rabbitAlarm.FindStringSubmatch(line)
			if m == nil {
				return out
			}
			p.next()
			a := p.newAnswer(p.lines)
			a.System, a.Self = model.RabbitMQ, []string{m[2]}
			a.Troubles = []string{causes.Overloaded}
			if m[1] == "Free disk space" {
				a.Troubles = []string{causes.DiskFull}
			}
			out = append(out, a)
		}
	},
}
