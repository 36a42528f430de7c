package status

import (
	"cmp"
	"regexp"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// etcdctl endpoint health reads through a quorum and, since 3.5, writes an entry of its
// own: a healthy answer of these versions shows that a proposal committed just then.

const endpointHealth = "etcdctl endpoint health"

var healthLine = regexp.MustCompile(`^(\S+) is (healthy|unhealthy): (?:successfully committed proposal|failed to commit proposal)(?:: (.*))?$`)

var healthText = format{
	name:  endpointHealth,
	heads: endpointHeads,
	opens: func(line []byte) bool { return strings.Contains(string(line[:min(len(line), 120)]), "healthy: ") },
	read: func(p *page) []*answer {
		var out []*answer
		for {
			line, _ := p.peek()
			m := healthLine.FindStringSubmatch(line)
			if m == nil {
				return out
			}
			p.next()
			out = append(out, p.newHealthAnswer(p.lines, m[1], m[2] == "healthy", m[3]))
		}
	},
}

func (p *page) newHealthAnswer(line int, who string, healthy bool, why string) *answer {
	if healthy {
		a := p.newAnswer(line)
		a.System, a.Self, a.Healthy = model.Etcd, []string{who}, true
		return a
	}
	a := p.newFailedAnswer(line, who, why)
	a.etcdErrors(why)
	return a
}

var healthTable = boxed{
	name:    endpointHealth,
	columns: []string{"ENDPOINT", "HEALTH", "TOOK", "ERROR"},
	read: func(p *page, t *table) []*answer {
		var out []*answer
		for _, r := range t.rows {
			out = append(out, p.newHealthAnswer(r.line, t.cell(r, "ENDPOINT"), t.cell(r, "HEALTH") == "true", t.cell(r, "ERROR")))
		}
		return out
	},
}

var healthJSON = document{
	name: endpointHealth,
	keys: []string{"endpoint"},
	is: func(v value) bool {
		l := v.list()
		return len(l) > 0 && l[0].has("endpoint", "health", "took")
	},
	read: func(p *page, v value) []*answer {
		var out []*answer
		for _, x := range v.list() {
			who := x.field("endpoint").text()
			out = append(out, p.newHealthAnswer(p.lineWith(`"`+who+`"`), who, x.field("health").isTrue(), x.field("error").text()))
		}
		return out
	},
}

// healthPage is the response of etcd's /health endpoint.
var healthPage = document{
	name: "etcd /health",
	keys: []string{"health"},
	is:   func(v value) bool { h := v.field("health").text(); return h == "true" || h == "false" },
	read: func(p *page, v value) []*answer {
		a := p.newAnswer(1)
		a.System = model.Etcd
		if v.field("health").text() == "false" {
			a.Failed = v.field("reason").text()
			a.Failed = cmp.Or(a.Failed, "unhealthy")
			a.etcdErrors(strings.ToLower(a.Failed))
			a.etcdErrors(a.Failed)
		}
		return []*answer{a}
	},
}

var oldHealth = regexp.MustCompile(`^member (\w+) is (healthy|unhealthy|unreachable)(?:: (.*))?$`)

// clusterHealth is what etcdctl of etcd 2 prints.
var clusterHealth = format{
	name:  "etcdctl cluster-health",
	heads: []string{"member ", "cluster is "},
	opens: func(line []byte) bool {
		s := string(line[:min(len(line), 60)])
		hasVerdict := strings.Contains(s, " is healthy") || strings.Contains(s, " is unhealthy") || strings.Contains(s, " is unreachable")
		return hasVerdict || s == "cluster is degraded" || s == "cluster is unavailable"
	},
	read: func(p *page) []*answer {
		var out []*answer
		for {
			line, _ := p.peek()
			m := oldHealth.FindStringSubmatch(line)
			if m == nil {
				if strings.HasPrefix(line, "cluster is ") && len(line) < 40 {
					p.next()
					continue
				}
				return shareMemberList(out)
			}
			p.next()
			out = append(out, p.newHealthAnswer(p.lines, m[1], m[2] == "healthy", cmp.Or(m[3], m[2])))
		}
	},
}

const memberList = "etcdctl member list"

var memberTable = boxed{
	name:    memberList,
	columns: []string{"ID", "STATUS", "NAME", "PEER ADDRS"},
	read: func(p *page, t *table) []*answer {
		a := p.newAnswer(1)
		for _, r := range t.rows {
			a.addMember(r.line, t.cell(r, "ID"), t.cell(r, "STATUS"), t.cell(r, "NAME"), t.cell(r, "PEER ADDRS"), t.cell(r, "CLIENT ADDRS"), t.cell(r, "IS LEARNER") == "true")
		}
		return a.asMemberList()
	},
}

// addMember adds a row of a member list.
func (a *answer) addMember(line int, id, state, name, peer, client string, learner bool) {
	s := model.Standing{Words: []string{id}, Learner: learner, Unknown: state == "unstarted", Line: int64(line)}
	for _, w := range []string{name, peer, client} {
		for u := range strings.SplitSeq(w, ",") {
			if u != "" {
				s.Words = append(s.Words, u)
			}
		}
	}

	if len(a.Peers) == 0 {
		a.Pos.Line = int64(line)
	}
	a.Peers = append(a.Peers, s)
}

// asMemberList marks the answer as a complete member list. It returns nil if there are no members.
func (a *answer) asMemberList() []*answer {
	if len(a.Peers) == 0 {
		return nil
	}
	a.System, a.Complete = model.Etcd, true
	return []*answer{a}
}

var memberLine = regexp.MustCompile(`^([0-9a-f]{8,16}), (started|unstarted), ([^,]*), (\S*?), (\S*?)(?:, (true|false))?$`)

var memberText = format{
	name:  memberList,
	heads: strings.Split("0123456789abcdef", ""),
	opens: func(line []byte) bool {
		for i := 13; i <= 16 && i+9 < len(line); i++ {
			if line[i] == ',' {
				return line[i+1] == ' ' && (line[i+2] == 's' || line[i+2] == 'u')
			}
		}
		return false
	},
	read: func(p *page) []*answer {
		a := p.newAnswer(1)
		for {
			line, _ := p.peek()
			m := memberLine.FindStringSubmatch(line)
			if m == nil {
				return a.asMemberList()
			}
			p.next()
			a.addMember(p.lines, m[1], m[2], m[3], m[4], m[5], m[6] == "true")
		}
	},
}

// memberJSON is the JSON form of member list, and the response of /members on the peer URL.
var memberJSON = document{
	name: memberList,
	keys: []string{"header", "id"},
	is: func(v value) bool {
		l := v.field("members").list()
		if len(l) == 0 {
			l = v.list()
		}
		return len(l) > 0 && l[0].field("peerURLs").exists()
	},
	read: func(p *page, v value) []*answer {
		l := v.field("members").list()
		if len(l) == 0 {
			l = v.list()
		}
		a := p.newAnswer(1)
		for _, x := range l {
			id, name, state := x.field("ID|id").text(), x.field("name").text(), "started"
			if name == "" {
				state = "unstarted"
			}
			a.addMember(p.lineWith(id), toHexID(id), state, name, joinTexts(x.field("peerURLs")), joinTexts(x.field("clientURLs")), x.field("isLearner").isTrue())
		}
		return a.asMemberList()
	},
}

func joinTexts(v value) string {
	var out []string
	for _, x := range v.list() {
		out = append(out, x.text())
	}
	return strings.Join(out, ",")
}
