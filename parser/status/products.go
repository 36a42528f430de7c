package status

import (
	"regexp"
	"strings"

	"github.com/raftdiag/raftdiag/model"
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
			s := model.Standing{Words: []string{id}, Line: int64(all.line)}
			s.Down = strings.Contains(" "+strings.Trim(down.value, "[]")+" ", " "+id+" ")
			if s.Down {
				s.Line = int64(down.line)
			}
			a.Peers, a.Complete = append(a.Peers, s), true
		}
		return []*answer{a}
	},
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
}
