package status

import (
	"regexp"
	"strings"

	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// consul info, nomad agent-info and rqlite's /status print the Stats of hashicorp/raft.
// Their applied_index follows commit_index at once, whatever the state machine does, and
// is left out; fsm_pending counts the batches that wait for it.

var infoBlocks = format{
	name:  "consul info",
	heads: []string{"agent:", "build:", "client:", "consul:", "nomad:", "raft:", "license:"},
	opens: func(line []byte) bool { return len(line) < 12 },
	read: func(p *page) []*answer {
		blocks, in := map[string]map[string]pair{}, ""
		for {
			line, ok := p.peek()
			key, value, found := strings.Cut(line, " = ")
			if !found && strings.HasSuffix(strings.TrimSpace(line), " =") {
				key, found = strings.TrimSuffix(strings.TrimSpace(line), " ="), true
			}

			key = strings.TrimSpace(key)
			name, hasColon := strings.CutSuffix(strings.TrimSpace(line), ":")
			isBlockName := hasColon && name != "" && !strings.ContainsAny(name, " \t")
			switch {
			case !ok:
			case found && in != "":
				p.next()
				blocks[in][key] = pair{key: key, value: strings.TrimSpace(value), line: p.lines}
				continue
			case !found && isBlockName && blocks[name] == nil:
				p.next()
				in, blocks[name] = name, map[string]pair{}
				continue
			}
			break
		}

		raft := blocks["raft"]
		if raft["last_log_index"].value == "" {
			return nil
		}

		a := p.hashiRaft(func(key string) (string, int) { return raft[key].value, raft[key].line })
		switch {
		case blocks["consul"] != nil:
			a.System = model.Consul
			if addr := blocks["consul"]["leader_addr"].value; addr != "" {
				a.Leader, a.NoLeader = nil, false
				a.setLeader(addr)
				if blocks["consul"]["leader"].value == "true" {
					a.Self = append(a.Self, addr)
				}
			} else if blocks["consul"]["leader_addr"].line > 0 && a.Role != model.Leader {
				a.setLeader()
			}
		case blocks["nomad"] != nil:
			a.System, a.Format = model.Nomad, "nomad agent-info"
			if addr := blocks["nomad"]["leader_addr"].value; addr != "" {
				a.Leader, a.NoLeader = nil, false
				a.setLeader(addr)
				if blocks["nomad"]["leader"].value == "true" {
					a.Self = append(a.Self, addr)
				}
			}
		}
		return []*answer{a}
	},
}

var serverOf = regexp.MustCompile(`\{Suffrage:(\w+) ID:(\S+) Address:([^\s}]+)\}`)

// hashiRaft converts the Stats of hashicorp/raft. get returns a key's value and its line.
func (p *page) hashiRaft(get func(key string) (string, int)) *answer {
	_, line := get("commit_index")
	a := p.newAnswer(max(line, 1))
	number := func(key string, set func(uint64)) uint64 {
		text, _ := get(key)
		n := indexOf(text)
		if n == nil {
			return 0
		}
		if set != nil {
			set(uint64(*n))
		}
		return uint64(*n)
	}

	state, _ := get("state")
	a.setRole(state)
	number("term", a.setTerm)
	last := number("last_log_index", a.setLast)
	if term := number("last_log_term", nil); term > 0 {
		a.setEntry(last, term)
	}

	number("commit_index", a.setCommit)
	if text, _ := get("fsm_pending"); indexOf(text) != nil {
		a.Undone = new(uint64(*indexOf(text)))
	}
	if state != "Leader" {
		text, _ := get("last_contact")
		a.Contact = parseContact(text)
	}

	if state == "Candidate" {
		a.setLeader()
		_, line := get("state")
		a.LeaderLine = int64(line)
	}

	if _, line := get("last_log_index"); line > 0 {
		a.Lines = append(a.Lines, int64(line))
	}

	servers, at := get("latest_configuration")
	for _, m := range serverOf.FindAllStringSubmatch(servers, -1) {
		a.Peers = append(a.Peers, model.Standing{Words: []string{m[2], m[3]}, Learner: m[1] != "Voter", Line: int64(at)})
		a.Complete = true
	}

	if state == "Shutdown" {
		a.Failed = "its Raft is shut down"
	}
	return a
}

const listPeers = "consul operator raft list-peers"

// What list-peers calls the commit index of a server is the last index of its log, as the
// leader polled it some seconds ago; 0 is a server that it never reached.
var peerColumns = format{
	name:  listPeers,
	heads: []string{"Node "},
	opens: func(line []byte) bool {
		s := string(line[:min(len(line), 200)])
		return strings.Contains(s, "  State  ") && strings.Contains(s, "  Voter")
	},
	read: func(p *page) []*answer {
		t := p.takeColumns()
		a := p.newAnswer(1)
		a.System = model.Consul
		if !t.hasColumns("RAFTPROTOCOL") {
			a.System, a.Format = model.Vault, "vault operator raft list-peers"
		}

		for i, r := range t.rows {
			if i == 0 {
				a.Pos.Line = int64(r.line)
			}

			s := model.Standing{Learner: t.cell(r, "VOTER") == "false", Line: int64(r.line)}
			for _, column := range []string{"ID", "NODE", "ADDRESS"} {
				if w := t.cell(r, column); w != "" && w != "(unknown)" {
					s.Words = append(s.Words, w)
				}
			}

			if n := indexOf(t.cell(r, "COMMIT INDEX")); n != nil && *n > 0 {
				s.Last = n
			}
			if len(s.Words) == 0 {
				continue
			}
			if t.cell(r, "STATE") == "leader" {
				a.Leader, a.Pos.Line = s.Words, int64(r.line)
			}
			a.Peers = append(a.Peers, s)
		}

		if len(a.Peers) == 0 {
			return nil
		}

		a.Complete, a.NoLeader = true, len(a.Leader) == 0
		return []*answer{a}
	},
}

// noClusterLeader is the error of commands that need a leader.
var noClusterLeader = format{
	name:  listPeers,
	heads: []string{"Error getting peers:", "Error retrieving server list:", "Error retrieving Autopilot", "Error querying Autopilot state", "Error determining leaders:", "Failed to retrieve raft configuration"},
	read: func(p *page) []*answer {
		line, _ := p.next()
		if lower := strings.ToLower(line); !strings.Contains(lower, "no cluster leader") && !strings.Contains(lower, "no leader") {
			return nil
		}
		a := p.newAnswer(1)
		a.System = model.Consul
		a.setLeader()
		return []*answer{a}
	},
}

// isAutopilotKey reports whether key is a top-level key of autopilotState.
func isAutopilotKey(key string) bool {
	switch key {
	case "Healthy", "Leader", "Voters", "Non-Voters", "Servers":
		return true
	}
	return strings.Contains(key, "Failure Tolerance") || strings.Contains(key, "Redundancy") || strings.Contains(key, "Upgrade")
}

// autopilotState is the leader's view of the servers. Last Contact is each server's own report of when it heard from the
// leader, and "alive" comes from gossip.
var autopilotState = format{
	name:  "consul operator autopilot state",
	heads: []string{"Healthy: ", "Failure Tolerance: "},
	read: func(p *page) []*answer {
		a := p.newAnswer(1)
		a.System = model.Consul
		var now *model.Standing
		inside := false
		for {
			line, ok := p.peek()
			key, value, found := strings.Cut(line, ":")
			key, value = strings.TrimSpace(key), strings.TrimSpace(value)
			belongsToOutput := strings.HasPrefix(line, " ") || found && isAutopilotKey(key)
			if !ok || strings.TrimSpace(line) == "" || !belongsToOutput {
				break
			}

			p.next()
			switch {
			case !strings.HasPrefix(line, " ") && key == "Leader":
				a.setLeader(value)
				a.Self = []string{value}
				a.setRole("Leader")
				a.Pos.Line = int64(p.lines)
			case !strings.HasPrefix(line, " "):
				inside = key == "Servers"
			case !inside:
			case !found:
				a.Peers = append(a.Peers, model.Standing{Words: []string{key}, Line: int64(p.lines)})
				now = &a.Peers[len(a.Peers)-1]
			case now == nil:
			default:
				switch key {
				case "Name", "Address":
					if value != "" {
						now.Words = append(now.Words, value)
					}
				case "Status":
					now.Learner = value == "non-voter" || value == "staging"
				case "Node Status":
					now.Down = value == "failed" || value == "left"
				case "Last Contact":
					now.Contact, now.Line = parseContact(value), int64(p.lines)
				case "Last Index":
					now.Last = indexOf(value)
				}
			}
		}

		if len(a.Peers) == 0 {
			return nil
		}

		a.Complete = true
		return []*answer{a}
	},
}

// vaultStatus shows the state of one node. A sealed node does not participate in Raft.
var vaultStatus = format{
	name:  "vault status",
	heads: []string{"Key "},
	opens: func(line []byte) bool {
		return strings.HasSuffix(strings.TrimSpace(string(line[:min(len(line), 80)])), " Value")
	},
	read: func(p *page) []*answer {
		t := p.takeColumns()
		if len(t.head) != 2 {
			return nil
		}

		values, lines := map[string]string{}, map[string]int{}
		for _, r := range t.rows {
			values[r.cells[0]], lines[r.cells[0]] = r.cells[1], r.line
		}

		if values["Sealed"] == "" {
			return nil
		}

		a := p.newAnswer(max(lines["Raft Committed Index"], lines["Sealed"]))
		a.System = model.Vault
		ifNumber(values["Raft Committed Index"], a.setCommit)
		ifNumber(values["Raft Applied Index"], a.setApplied)
		switch values["HA Mode"] {
		case "active":
			a.setRole("Leader")
		case "standby", "perf-standby":
			a.setRole("Follower")
		}

		switch active := values["Active Node Address"]; {
		case active == "<none>":
			a.setLeader()
		case active != "" && values["HA Mode"] != "active":
			a.setLeader(active)
		}

		if values["Sealed"] == "true" {
			a.Failed, a.Pos.Line = "it is sealed", int64(lines["Sealed"])
			a.Troubles = listSealed(values["Initialized"] == "true")
		}
		return []*answer{a}
	},
}

// listSealed returns the problems of a sealed server. An uninitialised server also reports itself as sealed, but cannot be
// unsealed.
func listSealed(isInitialized bool) []string {
	if !isInitialized {
		return nil
	}
	return []string{causes.Sealed}
}

// vaultJSON is vault status -format=json.
var vaultJSON = document{
	name: "vault status",
	keys: []string{"type", "initialized", "sealed"},
	is: func(v value) bool {
		return v.field("sealed").exists() && (v.field("ha_enabled").exists() || v.field("raft_committed_index").exists())
	},
	read: func(p *page, v value) []*answer {
		a := p.newAnswer(p.lineWith(`"sealed"`))
		a.System = model.Vault
		if n, ok := v.field("raft_committed_index").number(); ok && n > 0 {
			a.setCommit(n)
			a.Pos.Line = int64(p.lineWith(`"raft_committed_index"`))
		}
		if n, ok := v.field("raft_applied_index").number(); ok && n > 0 {
			a.setApplied(n)
		}

		switch leader := v.field("leader_address").text(); {
		case v.field("sealed").isTrue():
			a.Failed, a.Troubles, a.Pos.Line = "it is sealed", listSealed(v.field("initialized").isTrue()), int64(p.lineWith(`"sealed"`))
		case v.field("is_self").isTrue():
			a.setRole("leader")
			a.setLeader(leader)
		case v.field("ha_enabled").isTrue():
			a.setRole("follower")
			a.setLeader(leader)
		}
		return []*answer{a}
	},
}

// gossipMembers shows gossip state. A failed server is down or partitioned, but an alive one may still be unable to
// participate in Raft.
var gossipMembers = format{
	name:  "consul members",
	heads: []string{"Node ", "Name "},
	opens: func(line []byte) bool {
		s := string(line[:min(len(line), 200)])
		isConsul := strings.Contains(s, "  Type  ") && strings.Contains(s, "  Protocol")
		return strings.Contains(s, "  Status  ") && (isConsul || strings.Contains(s, "  Raft Version"))
	},
	read: func(p *page) []*answer {
		t := p.takeColumns()
		var out []*answer
		for _, r := range t.rows {
			if kind := t.cell(r, "TYPE"); kind != "" && kind != "server" || t.cell(r, "STATUS") != "failed" {
				continue
			}
			a := p.newAnswer(r.line)
			a.System = model.Consul
			if t.column("RAFT VERSION") >= 0 {
				a.System, a.Format = model.Nomad, "nomad server members"
			}
			a.Self, a.Failed = []string{t.cell(r, "NODE", "NAME")}, "gossip calls it failed"
			if addr := t.cell(r, "ADDRESS"); addr != "" {
				a.Self = append(a.Self, addr)
			}
			out = append(out, a)
		}
		return out
	},
}
