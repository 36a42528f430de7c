package status

import (
	"regexp"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// etcdctl endpoint status asks each endpoint for its own view. Its raft index is the commit index, and its raft term is that
// of the last applied entry, so it is no evidence of an election or of two leaders. It prints no last index and no match
// index.

const endpointStatus = "etcdctl endpoint status"

var endpointTable = boxed{
	name:    endpointStatus,
	columns: []string{"ENDPOINT", "ID", "RAFT TERM", "RAFT INDEX"},
	read: func(p *page, t *table) []*answer {
		var out []*answer
		for _, r := range t.rows {
			out = append(out, p.newEndpointAnswer(r.line, endpointRow{
				endpoint: t.cell(r, "ENDPOINT"), id: t.cell(r, "ID"), leads: t.cell(r, "IS LEADER"), learns: t.cell(r, "IS LEARNER"),
				term: t.cell(r, "RAFT TERM"), commit: t.cell(r, "RAFT INDEX"), applied: t.cell(r, "RAFT APPLIED INDEX"), errors: t.cell(r, "ERRORS"),
			}))
		}
		return out
	},
}

// An endpointRow holds the unparsed values of one endpoint.
type endpointRow struct{ endpoint, id, leads, learns, term, commit, applied, errors, cluster string }

func (p *page) newEndpointAnswer(line int, r endpointRow) *answer {
	a := p.newAnswer(line)
	a.System, a.Cluster = model.Etcd, r.cluster
	for _, w := range []string{r.id, r.endpoint} {
		if w != "" {
			a.Self = append(a.Self, w)
		}
	}

	if n := indexOf(r.commit); n != nil {
		a.setCommit(uint64(*n))
	}

	if n := indexOf(r.applied); n != nil {
		a.setApplied(uint64(*n))
		if term := indexOf(r.term); term != nil {
			a.setEntry(uint64(*n), uint64(*term))
		}
	}

	if r.leads == "true" {
		a.setRole("Leader")
		if len(a.Self) > 0 {
			a.setLeader(a.Self[0])
		}
	}

	if r.learns == "true" {
		a.Peers = []model.Standing{{Words: a.Self, Self: true, Learner: true, Line: int64(line)}}
	}

	a.etcdErrors(r.errors)
	return a
}

// etcdErrors records the errors and alarms that a member reports.
func (a *answer) etcdErrors(text string) {
	if strings.Contains(text, "no leader") {
		a.setLeader()
	}
	if strings.Contains(text, "NOSPACE") {
		a.Troubles = append(a.Troubles, causes.QuotaExceeded)
	}
	if strings.Contains(text, "CORRUPT") {
		a.Troubles = append(a.Troubles, causes.LogCorrupt)
	}
}

// talosStatus is etcd's endpoint status as talosctl prints it, with ids padded by zeros.
var talosStatus = format{
	name:  "talosctl etcd status",
	heads: []string{"NODE  ", "MEMBER  "},
	opens: func(line []byte) bool { return strings.Contains(string(line), "  RAFT APPLIED INDEX  ") },
	read: func(p *page) (out []*answer) {
		t := p.takeColumns()
		for _, r := range t.rows {
			id, leader := strings.TrimLeft(t.cell(r, "MEMBER"), "0"), strings.TrimLeft(t.cell(r, "LEADER"), "0")
			if id == "" || indexOf(t.cell(r, "RAFT INDEX")) == nil {
				continue
			}
			a := p.newEndpointAnswer(r.line, endpointRow{endpoint: t.cell(r, "NODE"), id: id, leads: strconv.FormatBool(id == leader),
				learns: t.cell(r, "LEARNER"), term: t.cell(r, "RAFT TERM"), commit: t.cell(r, "RAFT INDEX"),
				applied: t.cell(r, "RAFT APPLIED INDEX"), errors: t.cell(r, "ERRORS")})
			a.System = "talos"
			if id != leader && !a.NoLeader {
				a.setLeader(leader)
			}
			out = append(out, a)
		}
		return out
	},
}

// endpointHeads are the common prefixes of endpoint addresses.
var endpointHeads = []string{"http://", "https://", "unix://", "127.0.0.1:", "localhost:", "10.", "192.168.", "172."}

var endpointLine = regexp.MustCompile(`^(\S+), ([0-9a-f]{1,16}), (\d+\.\d+\.\S+), (.*?)(true|false), (true|false), (\d+), (\d+), (\d+), ?(.*)$`)

var endpointSimple = format{
	name:  endpointStatus,
	heads: endpointHeads,
	opens: func(line []byte) bool { return strings.Contains(string(line[:min(len(line), 120)]), ", ") },
	read: func(p *page) []*answer {
		var out []*answer
		for {
			line, ok := p.peek()
			m := endpointLine.FindStringSubmatch(line)
			if !ok || m == nil {
				return out
			}
			p.next()
			out = append(out, p.newEndpointAnswer(p.lines, endpointRow{endpoint: m[1], id: m[2], leads: m[5], learns: m[6], term: m[7], commit: m[8], applied: m[9], errors: m[10]}))
		}
	},
}

var endpointFields = format{
	name:  endpointStatus,
	heads: []string{`"ClusterID" :`},
	read: func(p *page) []*answer {
		var out []*answer
		for {
			at, lines := p.at, p.lines
			if line, _ := p.peek(); !strings.HasPrefix(line, `"ClusterID" :`) {
				return out
			}

			fields, line := map[string]string{}, 0
			for _, x := range p.takePairs(" : ") {
				key := strings.Trim(x.key, `"`)
				fields[key] = strings.Trim(x.value, `"`)
				if key == "RaftIndex" {
					line = x.line
				}
			}

			if line == 0 {
				p.at, p.lines = at, lines
				return out
			}

			r := endpointRow{endpoint: fields["Endpoint"], id: toHexID(fields["MemberID"]), learns: fields["IsLearner"], term: fields["RaftTerm"],
				commit: fields["RaftIndex"], applied: fields["RaftAppliedIndex"], errors: fields["Errors"], cluster: toHexID(fields["ClusterID"])}
			out = append(out, p.newEndpointAnswer(line, r).setLeaderByID(fields["MemberID"], fields["Leader"]))
			for {
				if line, ok := p.peek(); !ok || strings.TrimSpace(line) != "" {
					break
				}
				p.next()
			}
		}
	},
}

// setLeaderByID records the leader that an endpoint reports. The IDs are decimal; 0 means none.
func (a *answer) setLeaderByID(self, leader string) *answer {
	a.Leader = nil
	if leader == "0" || leader == "" {
		a.setLeader()
		return a
	}
	if leader == self {
		a.setRole("Leader")
	}
	a.setLeader(toHexID(leader))
	return a
}

// toHexID converts a decimal ID to hexadecimal, as in etcd's logs and tables.
func toHexID(decimal string) string {
	n, err := strconv.ParseUint(decimal, 10, 64)
	if err != nil {
		return decimal
	}
	return strconv.FormatUint(n, 16)
}

var endpointJSON = document{
	name: endpointStatus,
	keys: []string{"Endpoint"},
	is: func(v value) bool {
		l := v.list()
		return len(l) > 0 && l[0].field("Endpoint").exists() && l[0].field("Status", "header").exists()
	},
	read: func(p *page, v value) []*answer {
		var out []*answer
		for _, x := range v.list() {
			s := x.field("Status")
			if !s.field("header").exists() {
				continue
			}

			errors := ""
			for _, e := range s.field("errors").list() {
				errors += e.text() + ", "
			}

			id, endpoint := s.field("header", "member_id").text(), x.field("Endpoint").text()
			r := endpointRow{endpoint: endpoint, id: toHexID(id), commit: s.field("raftIndex").text(), applied: s.field("raftAppliedIndex").text(), term: s.field("raftTerm").text(), errors: errors,
				cluster: toHexID(s.field("header", "cluster_id").text())}
			if s.field("isLearner").isTrue() {
				r.learns = "true"
			}
			out = append(out, p.newEndpointAnswer(p.lineWith(endpoint, `"raftIndex"`), r).setLeaderByID(id, s.field("leader").text()))
		}
		return out
	},
}

var failedEndpoint = regexp.MustCompile(`^Failed to get the status of endpoint (\S+) \((.*)\)`)

// endpointError lists the endpoints that did not respond, followed by the status of the others.
var endpointError = format{
	name:  endpointStatus,
	heads: []string{"Failed to get the status of endpoint "},
	read: func(p *page) []*answer {
		var out []*answer
		for {
			line, _ := p.peek()
			m := failedEndpoint.FindStringSubmatch(line)
			if m == nil {
				break
			}
			p.next()
			out = append(out, p.newFailedAnswer(p.lines, m[1], m[2]))
		}

		at, lines := p.at, p.lines
		for _, f := range []*format{&boxOutput, &endpointSimple, &endpointFields, &jsonOutput} {
			if more := f.read(p); len(more) > 0 && more[0].Format == endpointStatus {
				return append(out, more...)
			}
			p.at, p.lines = at, lines
		}
		return out
	},
}

// newFailedAnswer returns the answer for an endpoint whose request failed.
func (p *page) newFailedAnswer(line int, who, why string) *answer {
	a := p.newAnswer(line)
	a.System, a.Self, a.Failed = model.Etcd, []string{who}, why
	a.Refused = strings.Contains(why, "connection refused")
	return a
}
