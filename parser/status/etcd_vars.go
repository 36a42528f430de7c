package status

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// debugVars is etcd's /debug/vars, which has the Raft library's Status. Its term and commit are accurate, and the leader's
// match and commit come from one snapshot. Its applied index is omitted: those entries were handed to the application, but
// not necessarily executed. Learners appear in the progress without being marked.
var debugVars = document{
	name: "etcd /debug/vars",
	keys: []string{"id", "cmdline", "raft.status", "term"},
	is: func(v value) bool {
		s := v.field("raft.status")
		if !s.exists() {
			s = v
		}
		return s.has("raftState", "commit")
	},
	read: func(p *page, v value) []*answer {
		section := `"commit"`
		if s := v.field("raft.status"); s.exists() {
			v, section = s, `"raft.status"`
		} else if head := p.head(); len(v.field("id").text()) < 8 && head.command == "" && head.time == model.NoStamp {
			return nil // an application logged its library's Status
		}
		peerLine := func(peer string) int { return p.lineWith(section, `"progress"`, `"`+peer+`"`, `"match"`) }
		return []*answer{p.libraryStatus(v, p.lineWith(section, `"commit"`), peerLine)}
	},
}

// libraryStatus converts the Status of etcd's Raft library. line is the line of its commit index, and row returns the line
// of a peer's progress.
func (p *page) libraryStatus(v value, line int, row func(peer string) int) *answer {
	id := v.field("id").text()
	a := p.newAnswer(line)
	a.System, a.Self = model.Etcd, []string{id}
	a.setRole(v.field("raftState").text())
	v.field("term").ifNumber(a.setTerm)
	v.field("commit").ifNumber(a.setCommit)
	a.setLeader(v.field("lead").text())
	progress := v.field("progress").object()

	for _, peer := range slices.Sorted(maps.Keys(progress)) {
		x := value{progress[peer]}
		s := model.Standing{Words: []string{peer}, Self: peer == id, Match: x.field("match").index(), Next: x.field("next").index(), State: x.field("state").text(),
			Line: int64(row(peer))}
		if s.Self && s.Match != nil {
			a.setLast(uint64(*s.Match))
		}
		a.Peers = append(a.Peers, s)
	}

	a.Complete = len(a.Peers) > 0
	return a
}

// Within parses the Status of etcd's Raft library at the start of text; some programs embed it in their errors. called maps
// its IDs to node names, and down lists the nodes that the error reports as down.
func Within(text []byte, system model.System, called map[string]string, down []string) *model.Event {
	p := &page{text: text, format: &format{name: "raft status"}}
	v, ok := p.takeJSON()
	if !ok || !v.has("raftState", "commit") {
		return nil
	}

	a := p.libraryStatus(v, 1, func(string) int { return 1 })
	a.System = system
	rename := func(words []string) {
		if len(words) > 0 && called[words[0]] != "" {
			words[0] = called[words[0]]
		}
	}

	rename(a.Self)
	rename(a.Leader)
	for i := range a.Peers {
		rename(a.Peers[i].Words)
		a.Peers[i].Down = slices.Contains(down, a.Peers[i].Words[0])
	}
	return new(a.toEvent(&heading{}, true))
}

// varsLine is the line of /debug/vars that grep finds.
var varsLine = format{
	name:  debugVars.name,
	heads: []string{`"raft.status": {`},
	read: func(p *page) []*answer {
		line, _ := p.next()
		inner := &page{text: []byte(strings.TrimPrefix(line, `"raft.status": `)), format: p.format}
		v, ok := inner.takeJSON()
		if !ok || !v.field("raftState").exists() {
			return nil
		}
		return []*answer{p.libraryStatus(v, 1, func(string) int { return 1 })}
	},
}

var curlFailure = regexp.MustCompile(`^curl: \((\d+)\) (.+)$`)

// noAnswer is the line that the raftdiag collect script writes when a node does not respond.
var noAnswer = format{
	name:  "collect",
	heads: []string{"no answer within "},
	read: func(p *page) []*answer {
		line, _ := p.next()
		head := p.head()
		if head.command == "" || head.target == "" {
			return nil
		}
		a := p.newAnswer(1)
		a.Failed = line
		return []*answer{a}
	},
}

// A webPage is a URL fragment that identifies a system's status endpoint.
type webPage struct {
	path   string
	system model.System
}

var pages = []webPage{{"/debug/vars", model.Etcd}, {":2379/", model.Etcd}, {":2380/", model.Etcd}, {"/raftz", model.NATS}, {"/jsz", model.NATS},
	{"/_status/range", model.CockroachDB}, {":4001/status", model.Rqlite}, {"/status", model.UnknownSystem}}

// curlError is curl's error message for a failed status request.
var curlError = format{
	name:  "curl",
	heads: []string{"curl: ("},
	read: func(p *page) []*answer {
		line, _ := p.next()
		m := curlFailure.FindStringSubmatch(line)
		if m == nil {
			return nil
		}
		at := slices.IndexFunc(pages, func(x webPage) bool { return strings.Contains(p.head().command, x.path) })
		if at < 0 {
			return nil
		}
		a := p.newAnswer(1)
		a.System, a.Failed, a.Refused = pages[at].system, m[2], m[1] == "7" && strings.Contains(strings.ToLower(m[2]), "refused")
		return []*answer{a}
	},
}
