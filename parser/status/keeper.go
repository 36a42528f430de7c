package status

import (
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// ClickHouse Keeper answers four-letter words. target_committed_log_idx is its commit, and
// last_committed_log_idx what it has applied.

var keeperLog = format{
	name:  "keeper lgif",
	heads: []string{"first_log_idx"},
	read: func(p *page) []*answer {
		values, lines := p.takeTabbedPairs()
		if lines["target_committed_log_idx"] == 0 {
			return nil
		}
		a := p.newAnswer(lines["target_committed_log_idx"])
		a.System = model.Keeper
		ifNumber(values["last_log_idx"], a.setLast)
		ifNumber(values["target_committed_log_idx"], a.setCommit)
		ifNumber(values["last_committed_log_idx"], a.setApplied)
		a.Lines = []int64{int64(lines["last_log_idx"])}
		return []*answer{a}
	},
}

// takeTabbedPairs consumes tab-separated keys and values, and returns the value and the line of each key.
func (p *page) takeTabbedPairs() (map[string]string, map[string]int) {
	values, lines := map[string]string{}, map[string]int{}
	for {
		line, ok := p.peek()
		fields := strings.Fields(line)
		isPair := len(fields) >= 2 && !strings.HasSuffix(fields[0], ":") && strings.Contains(fields[0], "_")
		if !ok || !isPair || values[fields[0]] != "" {
			return values, lines
		}
		p.next()
		values[fields[0]], lines[fields[0]] = strings.Join(fields[1:], " "), p.lines
	}
}

// keeperMonitor is mntr. ZooKeeper prints the same keys and is not Raft.
var keeperMonitor = format{
	name:  "keeper mntr",
	heads: []string{"zk_version"},
	read: func(p *page) []*answer {
		values, lines := p.takeTabbedPairs()
		isZooKeeper := lines["zk_quorum_size"] > 0 || lines["zk_peer_state"] > 0 || strings.Contains(values["zk_version"], ", built on")
		if lines["zk_server_state"] == 0 || isZooKeeper {
			return nil
		}
		a := p.newAnswer(lines["zk_server_state"])
		a.System = model.Keeper
		a.setRole(values["zk_server_state"])
		if n := indexOf(values["zk_outstanding_requests"]); n != nil {
			a.Waiting = new(uint64(*n))
		}
		return []*answer{a}
	},
}

var keeperIdle = format{
	name:  "keeper mntr",
	heads: []string{"This instance is not currently serving requests"},
	read: func(p *page) []*answer {
		p.next()
		a := p.newAnswer(1)
		a.System = model.Keeper
		a.setLeader()
		return []*answer{a}
	},
}

// redisRaft is RedisRaft's INFO raft. last_conn_secs is the age of the connection, not the time since the last contact.
var redisRaft = format{
	name:  "redis-cli INFO raft",
	heads: []string{"raft_role:", "raft_node_id:", "role:", "node_id:", "# raft"},
	read: func(p *page) []*answer {
		values, lines := map[string]string{}, map[string]int{}
		a := p.newAnswer(1)
		a.System = model.RedisRaft
		for {
			line, ok := p.peek()
			key, value, found := strings.Cut(line, ":")
			isSectionBreak := strings.HasPrefix(line, "# ") || line == "" && len(values) > 0
			if !ok || !found && !isSectionBreak {
				break
			}
			p.next()
			key, value = strings.TrimPrefix(key, "raft_"), strings.TrimSpace(value)
			if strings.HasPrefix(key, "node") && strings.HasPrefix(value, "id=") {
				a.Peers = append(a.Peers, redisNode(value, p.lines))
				continue
			}
			values[key], lines[key] = value, p.lines
		}

		if values["current_index"] == "" || values["commit_index"] == "" {
			return nil
		}

		a.System, a.Pos.Line = model.UnknownSystem, int64(lines["commit_index"])
		a.setRole(values["role"])
		ifNumber(values["current_term"], a.setTerm)
		ifNumber(values["current_index"], a.setLast)
		ifNumber(values["commit_index"], a.setCommit)
		ifNumber(values["last_applied_index"], a.setApplied)

		if id := values["node_id"]; id != "" {
			a.Self = []string{id}
			a.Peers = append(a.Peers, model.Standing{Words: []string{id}, Self: true, Learner: values["is_voting"] == "no", Line: int64(lines["node_id"])})
			a.Complete = true
		}

		if leader := values["leader_id"]; leader == "-1" || leader == "0" {
			a.setLeader()
		} else if leader != "" {
			a.setLeader(leader)
		}

		a.Lines = []int64{int64(lines["current_index"])}
		return []*answer{a}
	},
}

func redisNode(value string, line int) model.Standing {
	s := model.Standing{Line: int64(line)}
	fields := map[string]string{}
	for f := range strings.SplitSeq(value, ",") {
		k, v, _ := strings.Cut(f, "=")
		fields[k] = v
	}

	s.Words = []string{fields["id"]}
	if fields["addr"] != "" {
		s.Words = append(s.Words, fields["addr"]+":"+fields["port"])
	}

	s.Learner, s.Down = fields["voting"] == "no", fields["state"] == "connecting" || fields["state"] == "disconnected"
	return s
}
