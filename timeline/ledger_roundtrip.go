package timeline

import (
	"slices"
	"sort"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// Slow is not stuck: the patience also covers the recent round trips. A message that is younger than a few of them is in flight.

// steadyTrips is how many round trips in a row show the pace of a link. The fastest counts, so that one stall excuses no other.
const steadyTrips = 3

// slowFactor is how many of its usual round trips a message may take.
const slowFactor = 3

// A pace holds how many rounds the last entries waited for their commit, one entry for each round trip.
type pace struct {
	waits [steadyTrips]int
	n     int
	end   int // the position of the last of those commits
}

// add notes a wait between two positions, unless it overlaps the previous one: the entries of a backlog all wait long.
func (p *pace) add(from, to, rounds int) {
	if from >= p.end {
		p.waits[p.n%steadyTrips] = rounds
		p.n++
		p.end = to
	}
}

// steady returns the shortest of the last waits, or 0 if there are too few.
func (p *pace) steady() int { return slices.Min(p.waits[:]) }

// roundTrip returns the shortest time that a peer took to acknowledge one of its last entries in the tenure. It is 0 if the lines do
// not show that, or if it is so long that the peer was catching up.
func (ten *Tenure) roundTrip(n model.NodeID) time.Duration {
	l := ten.Lane
	lines := positionsIn(l.progressRows(n), ten.Begin, ten.End)
	matchAt := func(k int) model.Index { return model.Index(l.rec(int(lines[k])).a) }
	if len(lines) == 0 {
		lines = positionsIn(l.Receives(Channel{n, ten.Leader, model.MsgAppResp}), ten.Begin, ten.End)
		matchAt = func(k int) model.Index { return l.rec(int(lines[k])).index() }
	}

	entries := stepsBetween(l.lasts, ten.Begin-1, ten.End)
	var trips []time.Duration
	for end := len(lines); end > 0 && len(trips) < steadyTrips; {
		match := matchAt(end - 1)
		end = sort.Search(end-1, func(k int) bool { return matchAt(k) >= match })
		if created := positionReaching(entries, match); created >= 0 && match > 0 {
			trips = append(trips, l.elapsed(created, int(lines[end])+1))
		}
	}

	if len(trips) < steadyTrips || slices.Min(trips) > DefaultPatience.Clock {
		return 0
	}
	return slices.Min(trips)
}

// commitTime returns the shortest time that one of the last commits of the tenure before position i took from its newest entry, or 0.
// If there are too few commits, early stands in for the missing ones.
func (ten *Tenure) commitTime(i int, early time.Duration) time.Duration {
	l := ten.Lane
	entries, commits := stepsBetween(l.lasts, ten.Begin-1, i), stepsBetween(l.commits, ten.firstAppend(), i)

	var times []time.Duration
	for _, c := range commits[max(0, len(commits)-steadyTrips):] {
		// An entry that only its match index shows has an unknown age.
		created := positionReaching(entries, c.Value)
		if created >= 0 && created < int(c.At) && l.rec(created).kind != model.ProgressRow {
			times = append(times, l.elapsed(created, int(c.At)+1))
		}
	}

	if len(times) < steadyTrips {
		times = append(times, early)
	}
	if slices.Min(times) > DefaultPatience.Clock {
		return 0
	}
	return slices.Min(times)
}

// electionTime returns the time from the leader's last vote requests to the start of its tenure, or 0.
func (ten *Tenure) electionTime() time.Duration {
	l, asked := ten.Lane, ten.Begin
	for c, positions := range l.sends.all() {
		if k := lastIndexBefore(positions, ten.Begin); c.Type == model.MsgVote && k >= 0 && l.rec(int(positions[k])).hasTerm(ten.Term) {
			asked = min(asked, int(positions[k]))
		}
	}
	return l.elapsed(asked, ten.Begin+1)
}

// isInFlight reports whether an entry that appears at position from is too young at position to for its commit to be due. Commits that
// are slower than the responses excuse nothing: the leader may wait for the next write.
func (ten *Tenure) isInFlight(from, to int) bool {
	l := ten.Lane
	usual := ten.commitTime(to, ten.electionTime())

	var slowest time.Duration
	for _, c := range l.receives.channels {
		if c.Type == model.MsgAppResp && usual > 0 {
			slowest = max(slowest, ten.roundTrip(c.From))
		}
	}
	if slowest > 0 {
		usual = min(usual, slowest)
	}
	return l.elapsed(from, to) < slowFactor*max(usual, ten.heartbeatLag(from, to))
}

// heartbeatLag returns how far the responses to heartbeats have fallen behind between the last commit and position from, or 0. With rare
// writes, only that shows that the network has become slow. Lost heartbeats look the same, so every peer that responds must lag,
// and must still respond before position to.
func (ten *Tenure) heartbeatLag(from, to int) time.Duration {
	l, since := ten.Lane, ten.Begin
	if commits := stepsBetween(l.commits, ten.Begin, from); len(commits) > 0 {
		since = int(commits[len(commits)-1].At)
	}

	var lags []time.Duration
	for _, c := range l.receives.channels {
		request, isResponse := heartbeatAnsweredBy[c.Type]
		if !isResponse || len(positionsIn(l.Receives(c), from, to)) == 0 {
			continue
		}

		// The responses keep the order of the heartbeats. The newest shows a round trip, and the next heartbeat still waits.
		sent, heard := positionsIn(l.Sends(Channel{ten.Leader, c.From, request}), since, from), positionsIn(l.Receives(c), since, from)
		var lag time.Duration
		if n := len(heard); n > 0 && n <= len(sent) && sent[n-1] < heard[n-1] {
			lag = l.elapsed(int(sent[n-1]), int(heard[n-1])+1)
		}
		if len(heard) < len(sent) {
			lag = max(lag, l.elapsed(int(sent[len(heard)]), from+1))
		}
		lags = append(lags, lag)
	}

	if len(lags) == 0 || slices.Min(lags) > DefaultPatience.Clock {
		return 0
	}
	return slices.Min(lags)
}

var heartbeatAnsweredBy = map[model.MessageType]model.MessageType{
	model.MsgHeartbeatResp: model.MsgHeartbeat,
	model.MsgAppResp:       model.MsgApp,
}

// isUsualWait reports whether an entry that has committed waited no longer than a burst of writes does at the pace before it.
func (ten *Tenure) isUsualWait(from, to int) bool {
	usual := ten.commitTime(from, 0) // a slow election is often part of the same incident
	return usual > 0 && ten.Lane.elapsed(from, to+1) < healedFactor*slowFactor*usual
}

// isRejectedSince reports whether a peer's rejection arrives after position i. Its answer is then no longer in flight.
func (ten *Tenure) isRejectedSince(n model.NodeID, i int) bool {
	l := ten.Lane
	responses := positionsIn(l.Receives(Channel{n, ten.Leader, model.MsgAppResp}), i, ten.End)
	return slices.ContainsFunc(responses, func(at int32) bool { return l.rec(int(at)).isReject() })
}
