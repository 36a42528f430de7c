package status

import (
	"regexp"
	"strings"

	"github.com/raftdiag/raftdiag"
)

// The member lists and health summaries of products that show no indexes.

// rpkHealth is about Redpanda's controller group. Its controller is -1 without a leader.
var rpkHealth = format{
	name:  "rpk cluster health",
	heads: []string{"CLUSTER HEALTH OVERVIEW"},
	read: func(p *page) []*answer {
		p.next()
		p.next() // the underline
		fields := indexPairs(p.takePairs(":"))
		all, down, controller := fields["All nodes"], fields["Nodes down"], fields["Controller ID"]
		if controller.line == 0 {
			return nil
		}

		a := p.newAnswer(controller.line)
		a.System, a.NoLeader = "redpanda", controller.value == "-1"
		if !a.NoLeader {
			a.Leader = []string{controller.value} // not setLeader: 0 is a valid broker ID
		}

		for id := range strings.FieldsSeq(strings.Trim(all.value, "[]")) {
			s := raftdiag.Standing{Words: []string{id}, Line: int64(all.line)}
			s.Down = strings.Contains(" "+strings.Trim(down.value, "[]")+" ", " "+id+" ")
			if s.Down {
				s.Line = int64(down.line)
			}
			a.Peers, a.Complete = append(a.Peers, s), true
		}
		return []*answer{a}
	},
	samples: []sample{{`CLUSTER HEALTH OVERVIEW
=======================
Healthy:                          false
Unhealthy reasons:                [nodes_down]
Controller ID:                    0
All nodes:                        [0 1 2]
Nodes down:                       [2]
Leaderless partitions (0):        []
`, "5 status Status:rpk cluster health Leader:0 Peer:0 Peer:1 Peer:2"}},
}

func indexPairs(pairs []pair) map[string]pair {
	byKey := map[string]pair{}
	for _, x := range pairs {
		byKey[x.key] = x
	}
	return byKey
}

// microk8sStatus lists dqlite's voters as masters. They come from a local file, so they do not prove a quorum.
var microk8sStatus = format{
	name:  "microk8s status",
	heads: []string{"microk8s is running", "microk8s is not running"},
	read: func(p *page) []*answer {
		line, _ := p.next()
		a := p.newAnswer(1)
		a.System = "microk8s"
		if strings.Contains(line, " not ") {
			a.Failed = "microk8s is not running"
			return []*answer{a}
		}

		fields := indexPairs(p.takePairs(":"))
		for _, key := range []string{"datastore master nodes", "datastore standby nodes"} {
			for address := range strings.FieldsSeq(strings.TrimPrefix(fields[key].value, "none")) {
				a.addMember(fields[key].line, address, "", "", "", "", strings.Contains(key, "standby"))
			}
		}

		a.Complete = len(a.Peers) > 0
		return []*answer{a}
	},
	samples: []sample{{`microk8s is running
high-availability: yes
  datastore master nodes: 10.0.0.61:19001 10.0.0.62:19001
  datastore standby nodes: none
`, "3 status Status:microk8s status Peer:10.0.0.61:19001 Peer:10.0.0.62:19001"},
		{"microk8s is not running. Use microk8s inspect for a deeper inspection.\n",
			"1 status Status:microk8s status Failed:microk8s is not running"}},
}

var (
	controlPlaneNode = regexp.MustCompile(`(\S+) \(([\w-]+)\)`)
	k8sStatusLine    = regexp.MustCompile(`^[a-z][a-z -]+:?  +\S|^ +\S+ \([\w-]+\),?$`)
)

// k8sStatus is that of Canonical Kubernetes. Its list of nodes may continue on indented lines.
var k8sStatus = format{
	name:  "k8s status",
	heads: []string{"cluster status:  "},
	read: func(p *page) []*answer {
		a, isList := p.newAnswer(1), false
		a.System = "canonical-kubernetes"
		for line, _ := p.peek(); k8sStatusLine.MatchString(line); line, _ = p.peek() {
			p.next()
			isList = strings.HasPrefix(line, "control plane nodes:") || isList && line[0] == ' '
			if !isList {
				continue
			}
			for _, m := range controlPlaneNode.FindAllStringSubmatch(line, -1) {
				a.addMember(p.lines, m[1], "", "", "", "", m[2] != "voter")
			}
		}

		a.Complete = len(a.Peers) > 0
		if !a.Complete {
			return nil
		}
		return []*answer{a}
	},
	samples: []sample{{`cluster status:           ready
control plane nodes:      10.0.0.71:6400 (voter), 10.0.0.72:6400 (voter),
                          10.0.0.73:6400 (spare)
high availability:        no
datastore:                k8s-dqlite
`, "2 status Status:k8s status Peer:10.0.0.71:6400 Peer:10.0.0.72:6400 Peer:10.0.0.73:6400"}},
}

// lxdMembers has a column ROLES, or DATABASE in older releases. A member is OFFLINE if it misses the leader's heartbeats.
var lxdMembers = boxed{
	name:    "lxc cluster list",
	columns: []string{"NAME", "URL", "STATE", "MESSAGE"},
	read: func(p *page, t *table) []*answer {
		a := p.newAnswer(1)
		a.System = "lxd"
		for _, r := range t.rows {
			roles := " " + t.cell(r, "ROLES") + " "
			isLeader := strings.Contains(roles, " database-leader ")
			hasVoterRole := strings.Contains(roles, " database ") || strings.Contains(roles, " database-voter ")
			isVoter := isLeader || hasVoterRole || t.cell(r, "DATABASE") == "YES"
			a.addMember(r.line, t.cell(r, "NAME"), "", "", t.cell(r, "URL"), "", !isVoter)
			s := &a.Peers[len(a.Peers)-1]
			s.Down = t.cell(r, "STATE") == "OFFLINE"
			if isLeader {
				a.Leader = s.Words
			}
		}

		a.Complete = len(a.Peers) > 0
		if !a.Complete {
			return nil
		}
		return []*answer{a}
	},
	samples: []sample{{`+------+------------------------+-----------------+---------+------------------------+
| NAME |          URL           |      ROLES      |  STATE  |        MESSAGE         |
+------+------------------------+-----------------+---------+------------------------+
| lxd1 | https://10.0.0.81:8443 | database-leader | ONLINE  | Fully operational      |
|      |                        | database        |         |                        |
+------+------------------------+-----------------+---------+------------------------+
| lxd2 | https://10.0.0.82:8443 | database        | OFFLINE | No heartbeat for 4m12s |
+------+------------------------+-----------------+---------+------------------------+
`, "4 status Status:lxc cluster list Leader:lxd1 Peer:lxd1 Peer:lxd2"}},
}

// fabricChannel shows that an orderer is running and has joined a channel. Its height counts blocks, not Raft entries.
var fabricChannel = document{
	name: "osnadmin channel list",
	keys: []string{"name"},
	is:   func(v value) bool { return v.field("consensusRelation").exists() && v.field("status").exists() },
	read: func(p *page, v value) []*answer {
		a := p.newAnswer(p.lineWith(`"status"`))
		a.System, a.Group = "fabric", v.field("name").text()
		if status := v.field("status").text(); status == "failed" || status == "inactive" {
			a.Failed = "its status in the channel is " + status
		}
		return []*answer{a}
	},
	samples: []sample{{`{
	"name": "orders",
	"url": "/participation/v1/channels/orders",
	"consensusRelation": "consenter",
	"status": "failed",
	"height": 12
}
`, "5 status Status:osnadmin channel list Failed:its status in the channel is failed"}},
}
