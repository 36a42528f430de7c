package status

import (
	"strings"

	"github.com/raftdiag/raftdiag"
)

// dockerNodes is docker node ls. Only MANAGER STATUS concerns Raft; it is empty for workers. No index is printed.
var dockerNodes = format{
	name:  "docker node ls",
	heads: []string{"ID "},
	opens: func(line []byte) bool { return strings.Contains(string(line), "MANAGER STATUS") },
	read: func(p *page) []*answer {
		t := p.takeColumns()
		a := p.newAnswer(1)
		a.System = raftdiag.Swarm
		for _, r := range t.rows {
			state := t.cell(r, "MANAGER STATUS")
			if state == "" {
				continue
			}
			id, asked := strings.CutSuffix(t.cell(r, "ID"), "*")
			s := raftdiag.Standing{Words: []string{strings.TrimSpace(id), t.cell(r, "HOSTNAME")}, Down: state == "Unreachable", Line: int64(r.line)}
			if asked {
				s.Self, a.Self = true, s.Words
			}
			if state == "Leader" {
				a.Leader, a.Pos.Line = s.Words, int64(r.line)
			}
			a.Peers = append(a.Peers, s)
		}

		if len(a.Peers) == 0 {
			return nil
		}

		a.NoLeader = len(a.Leader) == 0
		if !a.NoLeader && len(a.Self) > 0 && a.Leader[0] == a.Self[0] {
			a.setRole("Leader")
		}

		a.Complete = true
		return []*answer{a}
	},
	samples: []sample{{`ID                            HOSTNAME   STATUS    AVAILABILITY   MANAGER STATUS   ENGINE VERSION
q3m1v0c8r7t2y5u9w4x6z1a2b *   mgr1       Ready     Active         Leader           27.3.1
k8d2f6h4j1l9n3p5r7t0v2x4z     mgr2       Unknown   Active         Unreachable      27.3.1
z9d2f6h4j1l9n3p5r7t0v2x4z     wrk1       Ready     Active                          27.3.1
`, "2 status Role:Leader Status:docker node ls q3m1v0c8r7t2y5u9w4x6z1a2b mgr1 Leader:q3m1v0c8r7t2y5u9w4x6z1a2b Peer:q3m1v0c8r7t2y5u9w4x6z1a2b Peer:k8d2f6h4j1l9n3p5r7t0v2x4z"}},
}

var dockerError = format{
	name:  "docker node ls",
	heads: []string{"Error response from daemon: rpc error:"},
	read: func(p *page) []*answer {
		line, _ := p.next()
		if !strings.Contains(line, "does not have a leader") {
			return nil
		}
		a := p.newAnswer(1)
		a.System = raftdiag.Swarm
		a.setLeader()
		return []*answer{a}
	},
	samples: []sample{{"Error response from daemon: rpc error: code = Unknown desc = The swarm does not have a leader. It's possible that too few managers are online.\n",
		"1 status Status:docker node ls Leader:none"}},
}
