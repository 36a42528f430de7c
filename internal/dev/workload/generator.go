package workload

import (
	"fmt"
	"math/rand/v2"

	"github.com/raftdiag/raftdiag/model"
)

// A generator runs the groups of one cell.
type generator struct {
	config Config
	cell   int
	rand   *rand.Rand
	nodes  [Nodes]*node
	now    int64 // nanoseconds since 1970
	stuck  bool
	event  model.Event // the one that is being logged, so that it needs no allocation
}

const (
	start   = 1760961601e9 // 2025-10-20T12:00:01Z
	step    = 2e6          // nanoseconds between two phases of a round
	phases  = 8
	spacing = 2 * phases // steps from one round of a group to its next, at least
)

func (g *generator) written() (size int64) {
	for _, n := range g.nodes {
		size += n.bytes + int64(len(n.buf))
	}
	return size
}

// run boots the nodes, elects a leader for each group, and plays rounds until
// enough is written. A step runs the first phase of one group's round, the
// second phase of the round before it, and so on, so that the rounds of the
// groups overlap as they do in a real log.
func (g *generator) run() {
	groups := make([]*group, g.config.Groups)
	for i := range groups {
		groups[i] = g.boot(i)
	}
	for _, gr := range groups {
		gr.elect()
	}

	cycle := max(len(groups), spacing)
	threshold := int64(g.config.Stuck * float64(g.config.Size))
	for s := 0; g.written() < g.config.Size; s++ {
		g.stuck = g.config.Stuck < 1 && g.written() >= threshold
		for phase := 0; phase < phases && phase <= s; phase++ {
			if i := (s - phase) % cycle; i < len(groups) {
				groups[i].runPhase(phase)
			}
		}
		g.now += step
	}
}

var topics = [...]string{"orders", "payments", "__meta", "user-events", "audit", "clicks", "inventory", "mail"}

func (g *generator) boot(i int) *group {
	gr := &group{generator: g, name: fmt.Sprint("g-", i), base: 100 + model.Index(g.rand.IntN(5000))}
	if g.nodes[0].voice.text != nil {
		gr.name = fmt.Sprint(topics[i%len(topics)], "-", i/len(topics))
	}
	if g.config.Cells > 1 {
		gr.name = fmt.Sprint(g.cell, "-", gr.name)
	}

	members := &model.Config{}
	for k, n := range g.nodes {
		gr.replicas[k] = &replica{node: n, last: gr.base, commit: gr.base, next: gr.base + 1}
		members.Voters = append(members.Voters, n.id)
	}
	gr.leader = gr.replicas[i%Nodes]
	gr.followers = [2]*replica{gr.replicas[(i+1)%Nodes], gr.replicas[(i+2)%Nodes]}

	for _, r := range gr.replicas {
		e := gr.newEvent(r, model.HasTerm|model.HasVote|model.HasConfig|hasLog)
		e.Term, e.Config = term-1, members
		r.log(model.Booted, e)
		g.now += 3e3
	}
	return gr
}
