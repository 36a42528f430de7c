package main

import (
	"slices"
	"strconv"
	"time"

	"github.com/raftdiag/raftdiag/examples/internal/kv"
)

// tail is the end of a run, by which its final state is judged.
const tail = 4 * time.Second

// An outcome is what the client and the servers' own status showed, without raftdiag. It is stored as run.json.
type outcome struct {
	Roles      map[string][]string    `json:"roles"`
	Writes     tally                  `json:"writes"`
	LastWrites tally                  `json:"last_writes"` // those started in the tail
	Elections  int                    `json:"elections"`   // leaders seen, by node and term
	Nodes      map[string]nodeOutcome `json:"nodes"`       // those that should be running
}

type tally struct {
	OK     int `json:"ok"`
	Failed int `json:"failed"`
}

// A nodeOutcome has the first and the last status of the tail. Both are zero if the node did not respond.
type nodeOutcome struct {
	Responds bool      `json:"responds"`
	Before   kv.Status `json:"before"`
	End      kv.Status `json:"end"`
}

func (t *tally) add(w write) {
	if w.ok {
		t.OK++
	} else {
		t.Failed++
	}
}

func (c *cluster) outcome() outcome {
	o := outcome{Roles: c.roles(), Nodes: map[string]nodeOutcome{}}
	c.mu.Lock()
	defer c.mu.Unlock()
	since := time.Now().Add(-tail)
	for _, w := range c.writes {
		o.Writes.add(w)
		if w.start.After(since) {
			o.LastWrites.add(w)
		}
	}
	for id, s := range c.nodes {
		terms := map[uint64]bool{}
		for _, sample := range s.samples {
			if sample.Leader {
				terms[sample.Term] = true
			}
		}
		o.Elections += len(terms)
		var n nodeOutcome
		if i := slices.IndexFunc(s.samples, func(s sample) bool { return s.at.After(since) }); i >= 0 {
			n = nodeOutcome{true, s.samples[i].Status, s.samples[len(s.samples)-1].Status}
		}
		if !s.retired {
			o.Nodes[strconv.Itoa(id)] = n
		}
	}
	return o
}

// resolve returns the nodes with the given role or ID.
func (o outcome) resolve(name string) []string {
	if _, err := strconv.Atoi(name); err == nil {
		return []string{name}
	}
	return o.Roles[name]
}

func (o outcome) count(has func(nodeOutcome) bool) (n int) {
	for _, node := range o.Nodes {
		if has(node) {
			n++
		}
	}
	return n
}

func (o outcome) leaders() int { return o.count(func(n nodeOutcome) bool { return n.End.Leader }) }

// current reports whether a node has the acknowledged writes, except those that may be in flight.
func (o outcome) current(n nodeOutcome) bool { return n.Responds && n.End.Keys >= o.Writes.OK-4 }

// A check is one symptom of a bug, or one property of a healthy run.
type check struct {
	says  string
	holds func(outcome) bool
}

var (
	noWriteFails   = check{"no write fails", func(o outcome) bool { return o.Writes.OK > 0 && o.Writes.Failed == 0 }}
	neverWrites    = check{"every write fails", func(o outcome) bool { return o.Writes.OK == 0 && o.Writes.Failed > 0 }}
	stopsWriting   = check{"writes succeed, then fail", func(o outcome) bool { return o.Writes.OK > 0 && o.LastWrites.OK == 0 }}
	writesSucceed  = check{"the last writes succeed", func(o outcome) bool { return o.LastWrites.OK > 0 && o.LastWrites.Failed == 0 }}
	someWritesFail = check{"some of the last writes fail", func(o outcome) bool { return o.LastWrites.OK > 0 && o.LastWrites.Failed > 1 }}

	neverLeads    = check{"no leader is elected", func(o outcome) bool { return o.Elections == 0 }}
	oneElection   = check{"one leader is elected", func(o outcome) bool { return o.Elections == 1 }}
	manyElections = check{"three or more leaders are elected", func(o outcome) bool { return o.Elections >= 3 }}
	noLeader      = check{"no node leads at the end", func(o outcome) bool { return o.leaders() == 0 }}
	allLead       = check{"every node leads", func(o outcome) bool { return o.leaders() == len(o.Nodes) }}
	stableLeader  = check{"one node leads throughout the tail", func(o outcome) bool {
		stays := func(n nodeOutcome) bool { return n.Before.Leader && n.End.Leader && n.Before.Term == n.End.Term }
		return o.leaders() == 1 && o.count(stays) == 1
	}}

	commitStuck = check{"no commit index advances", func(o outcome) bool {
		return o.count(func(n nodeOutcome) bool { return n.End.Commit > n.Before.Commit }) == 0
	}}
	commitAdvances = check{"a commit index advances", func(o outcome) bool { return !commitStuck.holds(o) }}
	compacted      = check{"a node has a snapshot", func(o outcome) bool {
		return o.count(func(n nodeOutcome) bool { return n.End.Snapshot > 0 }) > 0
	}}
	converged = check{"writes succeed and reach every node", func(o outcome) bool {
		return writesSucceed.holds(o) && stableLeader.holds(o) && o.count(o.current) == len(o.Nodes)
	}}
)

// behind checks that the leader takes writes, and exactly the nodes of a role lack them.
func behind(role string) check {
	return check{"only " + role + " must lack acknowledged writes", func(o outcome) bool {
		for id, n := range o.Nodes {
			if o.current(n) == slices.Contains(o.resolve(role), id) {
				return false
			}
		}
		return o.LastWrites.OK > 0
	}}
}

// follows checks that a node whose id is written into an edit did not win the election.
func follows(id string) check {
	return check{"node " + id + " is a follower", func(o outcome) bool { return slices.Contains(o.Roles["followers"], id) }}
}

// The symptoms that many bugs share.
var (
	leaderless   = []check{neverLeads, neverWrites}
	stuckAtBoot  = []check{oneElection, stableLeader, commitStuck, neverWrites}
	stuckLater   = []check{oneElection, stableLeader, commitStuck, stopsWriting}
	thirdBehind  = []check{oneElection, follows("3"), behind("3")}
	noCatchUp    = []check{oneElection, compacted, behind("stopped")}
	joinerBehind = []check{stableLeader, behind("4")}
)
