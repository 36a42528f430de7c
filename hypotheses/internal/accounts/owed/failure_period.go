package owed

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/recent"
	"github.com/raftdiag/raftdiag/model"
)

// Most tests do not log the faults that they inject, so those are inferred from the starts, the stops and the messages that do not arrive.

const (
	// longestDelivery is the time after which a message counts as lost. It spans a few heartbeats, so that a test's random loss of
	// single messages is no partition.
	longestDelivery = 400 * time.Millisecond
	// teardownStep is how long a test's cleanup may take to stop one node.
	teardownStep = 500 * time.Millisecond
)

// A period is the time before a test's failure in which no node started or stopped, and no link changed.
type period struct {
	begin, end time.Duration
	first      *recent.Line   // at which it begins
	connected  []model.NodeID // a running node, and those that it reaches
}

func (p *period) has(n model.NodeID) bool { return slices.Contains(p.connected, n) }

// beginAt moves the beginning forward to a line, which may be nil.
func (p *period) beginAt(l *recent.Line) {
	if l != nil && l.At > p.begin {
		p.begin, p.first = l.At, l
	}
}

// A route is what became of the messages from one node to another. Each line may be nil.
type route struct {
	delivered *recent.Line // the last receipt
	waiting   *recent.Line // the first send after that
	healed    *recent.Line // the last receipt that ended a loss
}

type routes map[[2]model.NodeID]route

func followRoutes(lines recent.Lines) routes {
	all := routes{}
	deliver := func(from, to model.NodeID, l *recent.Line) {
		r := all[[2]model.NodeID{from, to}]
		if r.isCutAt(l.At) {
			r.healed = l
		}
		r.delivered, r.waiting = l, nil
		all[[2]model.NodeID{from, to}] = r
	}

	for _, l := range lines {
		out := [2]model.NodeID{l.Node, l.Peer}
		switch r := all[out]; l.Kind {
		case model.Received:
			deliver(l.Peer, l.Node, l)
			if l.Type.IsResponse() { // the peer's own lines may be missing
				deliver(l.Node, l.Peer, l)
			}
		case model.Sent:
			// Lines with one timestamp are sorted by node, so a receipt may precede its send.
			if r.waiting == nil && (r.delivered == nil || r.delivered.At < l.At) {
				r.waiting = l
				all[out] = r
			}
		}
	}
	return all
}

func (r route) isCutAt(at time.Duration) bool {
	return r.waiting != nil && at-r.waiting.At > longestDelivery
}

// between returns both directions of a link.
func (all routes) between(a, b model.NodeID) []route {
	return []route{all[[2]model.NodeID{a, b}], all[[2]model.NodeID{b, a}]}
}

// findFailure returns the time just before the stops with which a log ends.
func findFailure(log *recent.Log) time.Duration {
	end := log.End
	for _, l := range slices.Backward(log.All.Of(model.Stopped, model.Booted)) {
		if l.Kind == model.Booted || end-l.At > teardownStep {
			break
		}
		end = l.At - 1
	}
	return end
}

func (j *Judge) findLastPeriod(log *recent.Log) period {
	p := period{begin: log.All[0].At, first: log.All[0], end: findFailure(log)}
	lines := log.All.Until(p.end)

	// A tracer may record the faults. The messages that a test drops or delays at random are then no partition.
	if injected := lines.Of(model.Injected).Last(); injected != nil {
		p.beginAt(injected)
		p.beginAt(lines.Of(model.Booted, model.Stopped).Last())
		p.connected = generic.Filter(j.voters, func(n model.NodeID) bool {
			last := log.Of(n).Until(p.end).Last()
			return last != nil && last.Kind != model.Stopped && recent.FindInjected(last.Proof.Lane, last.Proof.I+1) == ""
		})
		return p
	}

	links := followRoutes(lines)
	p.connected = j.findConnected(log, links, p.end)

	p.beginAt(lines.Of(model.Booted, model.Stopped).Last())
	for _, a := range p.connected {
		for _, b := range j.voters {
			for _, r := range links.between(a, b) {
				p.beginAt(r.healed)
				if !p.has(b) && r.delivered != nil && p.end-r.delivered.At > longestDelivery { // else it is cut off in one direction only
					p.beginAt(r.delivered)
				}
			}
		}
	}
	return p
}

// findConnected returns the running voters that the newest leader reaches, if they are a quorum, and otherwise the most that any voter
// reaches. A link without a lost message counts as working.
func (j *Judge) findConnected(log *recent.Log, links routes, end time.Duration) (most []model.NodeID) {
	running := generic.Filter(j.voters, func(n model.NodeID) bool {
		lines := log.Of(n).Until(end)
		if last := lines.Of(model.Booted, model.Stopped).Last(); len(lines) == 0 || last != nil && last.Kind == model.Stopped {
			return false
		}

		// Without a stop line, a node that was killed only falls silent as the messages to it are lost.
		_, isStoppedLater := j.t.Lane(n).FinalStop()
		return isStoppedLater || !slices.ContainsFunc(j.voters, func(peer model.NodeID) bool {
			r := links[[2]model.NodeID{peer, n}]
			return r.isCutAt(end) && lines.Last().At <= r.waiting.At
		})
	})

	for _, n := range running {
		reached := generic.Filter(running, func(peer model.NodeID) bool {
			return !slices.ContainsFunc(links.between(n, peer), func(r route) bool { return r.isCutAt(end) })
		})
		isQuorum := j.isQuorum(func(peer model.NodeID) bool { return slices.Contains(reached, peer) })
		if r := log.LastTenure(); r != nil && r.Leader == n && isQuorum {
			return reached
		}
		if len(reached) > len(most) {
			most = reached
		}
	}
	return most
}
