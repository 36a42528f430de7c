package ordinary

import (
	"math"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
)

// The ranges of the draws.
const (
	maxNodes = 7

	leastDelay, mostDelay                 = time.Millisecond, 800 * time.Millisecond // of the network and of disks
	leastWriteInterval, mostWriteInterval = time.Second / 5000, time.Minute
)

// The parts of a run, in the longest election timeouts.
const (
	firstWriteElections = 2 // the first election may need a second round
	warmUpElections     = 3 // so that some writes commit before anything happens
	settleElections     = 2 // after an event: for an election, and for a follower to catch up
	lastingElections    = stuckElections + 2
)

// These bound the lines of a run, which grow with its nodes times its writes or heartbeats.
const (
	peakNodeWrites   = 150 // a load above the steady one lasts for this many writes, divided by the nodes
	steadyNodeWrites = 4   // in one election timeout, divided by the nodes
	beatsPerWrite    = 60  // at most, on average: a cluster with one write a minute has a heartbeat a second
)

// Each aspect has a random stream of its own, apart from those of the simulators and of simapp.
const (
	clusterStream = iota + 200
	scheduleStream
	logStream
	programStream
	faultStream
	stressStream
	backlogStream
	journalStream
	serverStream
)

func stream(seed, aspect uint64) *rand.Rand { return rand.New(rand.NewPCG(seed, aspect)) }

// Draw returns the conditions of a seed. They are drawn independently of each other and of the fault, as far as they fit together.
func Draw(seed uint64) *Conditions {
	c := &Conditions{Seed: seed}

	rng := stream(seed, clusterStream)
	c.drawMembers(rng)
	c.drawSpeeds(rng)
	c.WriteEvery = drawBetween(rng, leastWriteInterval, mostWriteInterval)
	c.Pipelines = !oneIn(rng, 3)
	c.drawTimeouts(rng)

	rng = stream(seed, scheduleStream)
	c.drawSchedule(rng)
	c.drawWrites(rng)

	c.drawLogging(stream(seed, logStream))
	return c
}

// DrawHealthy returns conditions without a fault.
func DrawHealthy(seed uint64) *Conditions {
	return drawUntil(seed, func(c *Conditions) bool { return !c.HasFault() })
}

// DrawSteady returns conditions under which nothing happens to three or more voters that log everything. By the time turn, writes
// have succeeded. The run ends at a random time after a failure from then on has outlasted any patience.
func DrawSteady(seed uint64) (c *Conditions, turn time.Duration) {
	rng := stream(seed, clusterStream)
	c = &Conditions{Seed: seed, Voters: pick(rng, 3, 3, 3, 5), Pipelines: oneIn(rng, 2)}
	c.drawSpeeds(rng)
	c.Speeds = c.Speeds[:1]
	c.drawTimeouts(rng)

	longest := c.longestElection()
	turn = (warmUpElections + settleElections) * longest
	c.Duration = turn + scale(rng, longest, lastingElections, harmElections)
	c.WriteEvery = scale(rng, longest, 0.25, 1)
	for at := firstWriteElections * longest; at < c.Duration; at += scale(rng, c.WriteEvery, 0.75, 1.25) {
		c.Writes = append(c.Writes, at)
	}
	return c, turn
}

// drawUntil returns the first conditions that fit, in a sequence that begins with those of seed.
func drawUntil(seed uint64, fits func(*Conditions) bool) *Conditions {
	for ; ; seed += 1 << 40 { // above the seeds of tests and of earlier runs
		if c := Draw(seed); fits(c) {
			return c
		}
	}
}

func (c *Conditions) drawMembers(rng *rand.Rand) {
	c.Voters = pick(rng, 1, 2, 3, 3, 3, 3, 3, 4, 5, 5, 6, 7)
	if oneIn(rng, 4) {
		c.Learners = min(pick(rng, 1, 1, 2), maxNodes-c.Voters)
	}

	c.Joins = oneIn(rng, 6) && c.nodes() < maxNodes
	c.Promotes = oneIn(rng, 3) && c.finalLearners() > 0
	c.Leaves = oneIn(rng, 6) && c.finalVoters() > 2
}

// drawSpeeds leaves the times of the changes to drawSchedule.
func (c *Conditions) drawSpeeds(rng *rand.Rand) {
	for range pick(rng, 1, 1, 1, 1, 2, 3) {
		// Each is fast in half of the runs, so that either is also slow alone.
		c.Speeds = append(c.Speeds, Speed{
			Latency: drawBetween(rng, leastDelay, pick(rng, fastTime, mostDelay)),
			Disk:    drawBetween(rng, leastDelay, pick(rng, fastTime, mostDelay)),
		})
	}
}

// drawTimeouts fits the timers to the slowest phase, as an operator would.
func (c *Conditions) drawTimeouts(rng *rand.Rand) {
	c.Beats = 4 + rng.IntN(4)
	if c.nodes() <= 3 && oneIn(rng, 4) {
		c.Beats = 10 + rng.IntN(11) // on a slow link, several heartbeats are then in flight
	}

	// With fewer than three round trips in an election timeout, votes split and healthy leaders are deposed.
	usual := drawBetween(rng, 150*time.Millisecond, time.Second)
	election := max(usual, scale(rng, c.slowestRoundTrip(), 3, 5))
	c.Heartbeat = max(election/time.Duration(c.Beats), c.WriteEvery/beatsPerWrite).Truncate(time.Millisecond) + time.Millisecond
}

// drawSchedule draws what happens when, and the end of the run.
func (c *Conditions) drawSchedule(rng *rand.Rand) {
	longest := c.longestElection()
	c.ChangesAt = scale(rng, longest, warmUpElections, warmUpElections+0.5)

	// A change takes a few heartbeats and round trips.
	at := c.ChangesAt + time.Duration(count(c.Joins)+count(c.Promotes)+count(c.Leaves))*longest
	for _, e := range c.drawEvents(rng) {
		e.At = at
		c.Events = append(c.Events, e)
		at += e.For + settleElections*longest
	}

	// However rare writes are, one arrives after all else has happened.
	nextWrite := c.steadyInterval() * 5 / 4
	if oneIn(rng, 3) {
		c.Duration = at + nextWrite + settleElections*longest
	} else {
		c.FaultAt = at
		c.Duration = at + nextWrite + lastingElections*longest
	}

	// The last speed has become steady by the end.
	span := (c.Duration - (firstWriteElections+settleElections)*longest) / time.Duration(max(1, len(c.Speeds)-1))
	for i := 1; i < len(c.Speeds); i++ {
		c.Speeds[i].From = firstWriteElections*longest + scale(rng, span, float64(i-1), float64(i))
	}
}

// drawEvents returns events without their start. Those that stop a node leave a majority running.
func (c *Conditions) drawEvents(rng *rand.Rand) (events []Event) {
	spare := (c.finalVoters() - 1) / 2

	if oneIn(rng, 4) && spare > 0 {
		e := Event{Kind: LeaderStops, IsClean: oneIn(rng, 2), For: pick(rng, 0, scale(rng, c.longestElection(), 1, 2))}
		spare -= count(e.For == 0)
		events = append(events, e)
	}

	if oneIn(rng, 4) {
		kind := LeaderPauses
		if c.finalVoters() > 1 {
			kind = pick(rng, LeaderPauses, LeaderPauses, FollowerPauses, FollowersPause)
		}
		events = append(events, Event{Kind: kind, For: scale(rng, c.longestElection(), 0.2, 2.5)})
	}

	if oneIn(rng, 4) && spare > 0 {
		events = append(events, Event{Kind: FollowerStops, IsClean: oneIn(rng, 2)})
	}
	if oneIn(rng, 3) && c.finalLearners() > 0 {
		events = append(events, Event{Kind: LearnersStop, IsClean: oneIn(rng, 2)})
	}
	return events
}

// steadyInterval returns the time between writes outside the peak.
func (c *Conditions) steadyInterval() time.Duration {
	return max(c.WriteEvery, c.election()*time.Duration(c.nodes())/steadyNodeWrites)
}

// drawWrites draws the times of the writes. Half of the healthy runs are then cut while a write is in flight.
func (c *Conditions) drawWrites(rng *rand.Rand) {
	first := firstWriteElections * c.longestElection()
	peakFrom, peakUntil := c.drawPeak(rng)

	for at := first; at < c.Duration; {
		c.Writes = append(c.Writes, at)

		next := at + scale(rng, c.steadyInterval(), 0.75, 1.25)
		switch {
		case peakFrom <= at && at < peakUntil:
			next = at + scale(rng, c.WriteEvery, 0.75, 1.25)
		case at < peakFrom:
			next = min(next, peakFrom)
		}
		at = next
	}

	if !c.HasFault() && oneIn(rng, 2) {
		c.cutAtLastWrite(rng)
	}
}

// drawPeak returns when the load is above the steady one: around the fault, near the end, or around an event.
func (c *Conditions) drawPeak(rng *rand.Rand) (from, until time.Duration) {
	if c.WriteEvery == c.steadyInterval() {
		return 0, 0
	}

	// A peak at the very end is still in flight when the logs end.
	middle := c.Duration - pick(rng, 0, c.longestElection())
	if c.HasFault() {
		middle = c.FaultAt
	}
	if len(c.Events) > 0 && oneIn(rng, 4) {
		middle = pick(rng, c.Events...).At
	}

	// The lines of the writes themselves outweigh those of messages in a cluster of fewer than three.
	length := c.WriteEvery * time.Duration(peakNodeWrites/max(3, c.nodes()))
	return middle - length*2/3, middle + length/3
}

// cutAtLastWrite ends the run within a round trip of its last write, unless an event or a change of speed would not be over.
func (c *Conditions) cutAtLastWrite(rng *rand.Rand) {
	speed := c.Speeds[len(c.Speeds)-1]
	end := slices.Max(c.Writes) + scale(rng, speed.roundTrip(), 0, 1)
	if end > speed.From+settleElections*c.longestElection() {
		c.Duration = min(c.Duration, end)
	}
}

// hideable are the statements that a run may lack. The others tell of starts, stops and members.
var hideable = []*stage.Stage{
	stage.Sending, stage.Received, stage.Progress, stage.Committed,
	stage.Proposing, stage.Proposed, stage.ProposalDone, stage.Applied, stage.RoleChanged,
}

func (c *Conditions) drawLogging(rng *rand.Rand) {
	if oneIn(rng, 8) {
		c.EarlierRuns = pick(rng, 1, 1, 2)
	}

	switch rng.IntN(8) {
	case 0:
		c.Sampler = pick(rng, Sampler{First: 100, Every: 100}, Sampler{First: 10, Every: 10}, Sampler{Every: 3}, Sampler{Every: 10})
	case 1:
		c.Hidden = pick(rng, hideable...)
	}
}

// drawBetween draws a time whose logarithm is uniform. It overshoots by a twentieth of the range, so that both ends occur.
func drawBetween(rng *rand.Rand, least, most time.Duration) time.Duration {
	share := 1.1*rng.Float64() - 0.05
	d := time.Duration(float64(least) * math.Pow(float64(most)/float64(least), share))
	return min(max(d, least), most).Round(time.Microsecond)
}

// scale returns d times a random factor from least to most.
func scale(rng *rand.Rand, d time.Duration, least, most float64) time.Duration {
	return time.Duration((least + rng.Float64()*(most-least)) * float64(d)).Round(time.Microsecond)
}

func oneIn(rng *rand.Rand, n int) bool { return rng.IntN(n) == 0 }

func pick[T any](rng *rand.Rand, choices ...T) T { return choices[rng.IntN(len(choices))] }
