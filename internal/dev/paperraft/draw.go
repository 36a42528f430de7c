package paperraft

import (
	"math/rand/v2"
	"time"
)

// lastingElections is for how many of the longest election timeouts the last faults of a run are in effect.
const lastingElections = 8

// Draw returns a random program and its faults: one or two that last to the end, and in a third of the runs an earlier one
// that has healed. One run in eight has no lasting fault.
func Draw(seed uint64) Config {
	rng := rand.New(rand.NewPCG(seed, 0))
	c := drawCluster(rng)
	c.Seed = seed
	elections := func(least, most float64) time.Duration { return scale(rng, c.LongestElection(), least, most) }

	at := elections(3, 4)
	hasEarlier := oneIn(rng, 3)
	if hasEarlier {
		earlier := DrawFault(rng, c.Dialect, at)
		earlier.For = elections(0.5, 3)
		c.Faults = append(c.Faults, earlier)
		at += earlier.For + elections(3, 4)
	}

	if oneIn(rng, 8) {
		drawHealthyEnd(rng, &c, at)
	} else {
		if !hasEarlier && oneIn(rng, 3) {
			at = 0
		}
		for range pick(rng, 1, 1, 2) {
			c.Faults = append(c.Faults, DrawFault(rng, c.Dialect, at))
		}
	}

	// Without healthy traffic before it, a fault has nothing to break until the first election is over.
	c.Duration = max(at, c.LongestElection()) + lastingElections*c.LongestElection()
	return c
}

// drawCluster draws everything but the faults and the duration.
func drawCluster(rng *rand.Rand) Config {
	c := Config{Nodes: pick(rng, 3, 3, 5)}
	c.Heartbeat = time.Duration(2+rng.IntN(19)) * 10 * time.Millisecond
	c.Election = time.Duration(4+rng.IntN(3)) * c.Heartbeat
	c.Latency = time.Duration(100+rng.IntN(1900)) * time.Microsecond
	c.Jitter = c.Latency / time.Duration(pick(rng, 1, 2, 10))

	busy, sparse := scale(rng, c.Heartbeat, 1.5, 4), scale(rng, c.LongestElection(), 1, 2)
	c.WriteEvery = pick(rng, busy, sparse)

	c.Dialect = DrawDialect(rng, c.Heartbeat)
	c.Logging = drawLogging(rng, c.Nodes)
	c.Logging.CallErrors = c.Dialect.RPC && oneIn(rng, 2)

	// The limit keeps the lines short.
	if c.Logging.ListsEntries {
		c.Dialect.MaxEntries = 4
	}
	return c
}

// DrawDialect draws the choices of a program with the given heartbeat interval.
func DrawDialect(rng *rand.Rand, heartbeat time.Duration) Dialect {
	d := Dialect{
		RPC:            oneIn(rng, 2),
		OwnHeartbeats:  oneIn(rng, 3),
		SendsAtOnce:    oneIn(rng, 2),
		RetriesAtOnce:  oneIn(rng, 2),
		AdvancesOnSend: oneIn(rng, 3),
		NoOp:           oneIn(rng, 2),
		ChecksQuorum:   oneIn(rng, 3),
		Reply:          pick(rng, NoIndex, LastIndex, MatchIndex),
	}

	if d.RPC {
		d.OneInFlight = oneIn(rng, 2)
		d.CallTimeout = scale(rng, heartbeat, 1, 3)
	}
	return d
}

func drawLogging(rng *rand.Rand, nodes int) Logging {
	l := Logging{
		Matches:       pick(rng, Never, Never, OnChange, OnReply),
		Commits:       !oneIn(rng, 3),
		Roles:         !oneIn(rng, 3),
		ProposalIndex: oneIn(rng, 2),
		FromZero:      oneIn(rng, 3),
		ListsEntries:  oneIn(rng, 4),
		Nanoseconds:   oneIn(rng, 2),
	}

	if most := pick(rng, 0, 0, 5*time.Millisecond, 500*time.Millisecond); most > 0 {
		l.ClockOffsets = map[NodeID]time.Duration{}
		for i := range nodes {
			l.ClockOffsets[NodeID(i+1)] = time.Duration((2*rng.Float64() - 1) * float64(most))
		}
	}
	return l
}

// drawHealthyEnd lets the cluster stay busy, become idle or change its leader at the given time.
func drawHealthyEnd(rng *rand.Rand, c *Config, at time.Duration) {
	switch pick(rng, "busy", "idle", "leader change") {
	case "idle":
		c.WritesUntil = at
	case "leader change":
		c.Faults = append(c.Faults, Fault{Effect: CampaignEarly, On: OneFollower, At: at})
	}
}

// DrawFault draws a fault that lasts. Most choices concern a majority, so that most runs get stuck.
func DrawFault(rng *rand.Rand, d Dialect, at time.Duration) Fault {
	followers := pick(rng, Followers, Followers, Followers, Majority, OneFollower, OtherFollowers)

	switch rng.IntN(16) {
	case 0, 1:
		return Fault{Effect: pick(rng, Kill, ShutDown), At: at, On: pick(rng, followers, followers, followers, TheLeader)}
	case 2:
		return Fault{Effect: IgnoreAcks, At: at, On: pick(rng, All, All, TheLeader), AdvancesNext: oneIn(rng, 2)}
	case 3:
		return Fault{Effect: RejectAppends, At: at, On: pick(rng, All, followers)}
	case 4:
		return Fault{Effect: FreezeCommit, At: at, On: pick(rng, All, All, TheLeader)}
	}
	return drawLoss(rng, d, at, followers)
}

// drawLoss draws a fault that drops messages between the leader and some followers.
func drawLoss(rng *rand.Rand, d Dialect, at time.Duration, followers Nodes) Fault {
	f := Fault{Effect: pick(rng, DropBeforeSend, DropOnWire, DropAfterReceive), At: at, On: TheLeader, To: followers}
	appends, heartbeats := Append, Heartbeat
	if rng.IntN(5) < 2 {
		f.On, f.To = followers, TheLeader
		appends, heartbeats = AppendReply, HeartbeatReply
	}

	switch kinds := pick(rng, "appends", "appends", "appends", "both", "heartbeats", "all"); {
	case kinds == "heartbeats" && d.OwnHeartbeats:
		f.Types = []Type{heartbeats}
	case kinds == "heartbeats":
		f.Types = []Type{appends}
		f.OnlyEmpty = true
	case kinds == "both" && d.OwnHeartbeats:
		f.Types = []Type{appends, heartbeats}
	case kinds != "all":
		f.Types = []Type{appends}
	}

	if appends == Append && !f.OnlyEmpty {
		choice := rng.IntN(8)
		f.OnlyFull = choice < 3
		f.OnlyEmpty = choice == 3
	}

	// A bug in the program affects every link, and so each later leader too. Without pre-votes, and with appends for
	// heartbeats, an election ends most other faults, so this is drawn more often than for etcd's raft.
	if oneIn(rng, 2) {
		f.On, f.To = All, All
	}
	return f
}

func oneIn(rng *rand.Rand, n int) bool { return rng.IntN(n) == 0 }

func pick[T any](rng *rand.Rand, choices ...T) T { return choices[rng.IntN(len(choices))] }

// scale returns d times a random factor from least to most, in whole milliseconds.
func scale(rng *rand.Rand, d time.Duration, least, most float64) time.Duration {
	factor := least + rng.Float64()*(most-least)
	return time.Duration(factor * float64(d)).Round(time.Millisecond)
}
