package status

import (
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// /raftz has one object for each Raft group, under its account. pindex is the last index
// of the log; last_replicated_index is match, on the leader only, and absent for 0.
var raftz = document{
	name: "NATS /raftz",
	is: func(v value) bool {
		_, _, ok := firstGroup(v)
		return ok
	},
	read: func(p *page, v value) []*answer {
		var out []*answer
		for _, account := range slices.Sorted(maps.Keys(v.object())) {
			groups := value{v.object()[account]}
			for _, name := range slices.Sorted(maps.Keys(groups.object())) {
				if g := (value{groups.object()[name]}); isGroup(g) {
					out = append(out, p.natsGroup(account, name, g))
				}
			}
		}
		return out
	},
}

func isGroup(g value) bool { return g.field("pindex").exists() && g.field("quorum_needed").exists() }

// firstGroup finds the first group of an answer.
func firstGroup(v value) (account, name string, ok bool) {
	for account, groups := range v.object() {
		for name, g := range (value{groups}).object() {
			if isGroup(value{g}) {
				return account, name, true
			}
		}
	}
	return "", "", false
}

func (p *page) natsGroup(account, name string, g value) *answer {
	in := []string{`"` + account + `"`, `"` + name + `"`}
	at := func(keys ...string) int { return p.lineWith(append(slices.Clone(in), keys...)...) }
	a := p.newAnswer(at(`"committed"`))
	a.System, a.Group = model.NATS, name
	id := g.field("id").text()
	a.Self = []string{id}
	a.setRole(strings.ToLower(g.field("state").text()))
	g.field("term").ifNumber(a.setTerm)
	g.field("pindex").ifNumber(a.setLast)
	g.field("committed").ifNumber(a.setCommit)
	g.field("applied").ifNumber(a.setApplied)
	if term, ok := g.field("pterm").number(); ok {
		a.setEntry(uint64(a.Last), term)
	}

	a.setLeader(g.field("leader").text())
	if n, ok := g.field("ipq_apply_len").number(); ok {
		a.Undone = &n
	}
	if g.field("wal_error").exists() {
		a.Troubles = append(a.Troubles, causes.DiskFailed)
	}

	a.Lines = []int64{int64(at(`"pindex"`))}
	leads := a.Role == model.Leader
	zero := model.Index(0)
	peers := g.field("peers").object()
	for _, peer := range slices.Sorted(maps.Keys(peers)) {
		x := value{peers[peer]}
		s := model.Standing{Words: []string{peer}, Line: int64(at(`"peers"`, `"`+peer+`"`, `"last_seen"`))}
		if w := x.field("name").text(); w != "" {
			s.Words = append(s.Words, w)
		}
		if leads {
			s.Match = x.field("last_replicated_index").index()
			if s.Match == nil {
				s.Match = &zero
			}
		}
		s.Contact = parseContact(x.field("last_seen").text())
		a.Peers = append(a.Peers, s)
	}

	own := model.Standing{Words: []string{id}, Self: true, Line: a.Pos.Line}
	if leads {
		own.Match = new(a.Last)
	}

	a.Peers = append(a.Peers, own)
	size, _ := g.field("size").number()
	a.Complete = len(a.Peers) == int(size)
	return a
}

// /jsz describes the meta group. Its replica data is accurate only on the leader, and it does not name the responding
// server, so only the absence of a leader is evidence.
var jsz = document{
	name: "NATS /jsz",
	keys: []string{"server_id", "now", "memory", "disabled"},
	is:   func(v value) bool { return v.field("meta_cluster").exists() },
	read: func(p *page, v value) []*answer {
		meta := v.field("meta_cluster")
		a := p.newAnswer(p.lineWith(`"meta_cluster"`))
		a.System, a.Group = model.NATS, "_meta_"
		if id := v.field("server_id").text(); id != "" {
			a.Self = []string{id}
		}

		a.setLeader(meta.field("leader").text())
		if t, err := time.Parse(time.RFC3339Nano, v.field("now").text()); err == nil {
			a.Time = model.Stamp(t.UnixNano())
		}
		if n, ok := meta.field("pending").number(); ok {
			a.Undone = &n
		}
		return []*answer{a}
	},
}

// natsMeta is the second table of nats server report jetstream: the view of the leader of
// the meta group, which alone answers it.
var natsMeta = boxed{
	name:    "nats server report jetstream",
	columns: []string{"LEADER", "CURRENT", "ACTIVE", "LAG"},
	read: func(p *page, t *table) []*answer {
		a := p.newAnswer(1)
		a.System, a.Group = model.NATS, "_meta_"
		for _, r := range t.rows {
			s := model.Standing{Line: int64(r.line), Contact: parseContact(t.cell(r, "ACTIVE"))}
			for _, column := range []string{"ID", "CONNECTION NAME", "NAME"} {
				if w := t.cell(r, column); w != "" {
					s.Words = append(s.Words, w)
				}
			}

			if len(s.Words) == 0 {
				continue
			}

			s.Down = t.cell(r, "ONLINE") == "false" || t.cell(r, "OFFLINE") == "true"
			if t.cell(r, "LEADER") == "yes" {
				s.Self, s.Contact, a.Pos.Line = true, nil, int64(r.line)
				a.Self = s.Words
				a.setRole("Leader")
				a.setLeader(s.Words...)
			}
			a.Peers = append(a.Peers, s)
		}

		if len(a.Peers) == 0 {
			return nil
		}

		a.Complete = true
		return []*answer{a}
	},
}

var noMetaLeader = format{
	name:  "nats server report jetstream",
	heads: []string{"WARNING: No cluster meta leader found"},
	read: func(p *page) []*answer {
		p.next()
		a := p.newAnswer(1)
		a.System, a.Group = model.NATS, "_meta_"
		a.setLeader()
		return []*answer{a}
	},
}
