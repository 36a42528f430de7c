package status

import (
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// dockerNodes is docker node ls. Only MANAGER STATUS concerns Raft; it is empty for workers. No index is printed.
var dockerNodes = format{
	name:  "docker node ls",
	heads: []string{"ID "},
	opens: func(line []byte) bool { return strings.Contains(string(line), "MANAGER STATUS") },
	read: func(p *page) []*answer {
		t := p.takeColumns()
		a := p.newAnswer(1)
		a.System = model.Swarm
		for _, r := range t.rows {
			state := t.cell(r, "MANAGER STATUS")
			if state == "" {
				continue
			}
			id, asked := strings.CutSuffix(t.cell(r, "ID"), "*")
			s := model.Standing{Words: []string{strings.TrimSpace(id), t.cell(r, "HOSTNAME")}, Down: state == "Unreachable", Line: int64(r.line)}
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
		a.System = model.Swarm
		a.setLeader()
		return []*answer{a}
	},
}
