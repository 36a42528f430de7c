package simapp

import (
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
)

// Placements are a set of the ways in which correct programs depart from the manual. None may cause an alarm.
// The empty set logs each statement as documented.
type Placements uint32

// The placements.
const (
	StartAfterReplay   Placements = 1 << iota // "starting node" follows the applied lines of a replay
	StartAtTermZero                           // it is logged before the term is loaded
	StartWithoutVoters                        // the first one precedes the bootstrap
	ReplayedMembership                        // each start is followed by the voters [1], [1 2] and [1 2 3]

	ReceiptBeforeLock // a receipt is logged on arrival, and not at the dequeue
	ZeroHeartbeats    // a heartbeat is an AppendEntries full of zeros, as in hashicorp/raft

	RoleBeforeTerm // role and term are logged after each is set, so "leader" appears with the next term
	StaleRoleTerm  // a role has the term from before the change

	ForwardedWrites  // a forwarded write is logged on the follower and on the leader
	RefusedWrites    // a follower refuses a write, and the client retries elsewhere
	DoneBeforeCommit // "proposal done" follows the append, as a hand-over; with an index it would be a breach
	NoTimeouts       // a client waits for ever

	SkippedNoOps        // a leader's empty entry has no applied line
	AppliedAtHandOver   // "applied" is logged when a batch is passed to the state machine
	AppliedBeforeCommit // it precedes "committed"

	NoCommits
	LeaderCommitsOnly
	NoProgress

	FailureWithoutPeer
	FailureWithoutType
	FailureWithoutError
	FailureAfterStop // "send failed" follows "stopping node"
)

// placements has the name of each placement, and its change to a node's lines, in the order in which those apply.
// Writes that involve two nodes are left to the simulators' adapters.
var placements = []struct {
	is    Placements
	name  string
	apply func([]*Line) []*Line
}{
	{ForwardedWrites, "forwarded-writes", nil},
	{RefusedWrites, "refused-writes", nil},
	{DoneBeforeCommit, "done-before-commit", finishAtAppend},
	{NoTimeouts, "no-timeouts", dropIf(func(l *Line) bool { return l.isTimeout })},
	{SkippedNoOps, "skipped-no-ops", dropIf(func(l *Line) bool { return l.isNoOp })},
	{AppliedAtHandOver, "applied-at-hand-over", applyAtHandOver},
	{AppliedBeforeCommit, "applied-before-commit", commitAfterApply},
	{LeaderCommitsOnly, "leader-commits-only", dropFollowerCommits},
	{NoCommits, "no-commits", dropIf(func(l *Line) bool { return l.Stage == stage.Committed })},
	{NoProgress, "no-progress", dropIf(func(l *Line) bool { return l.Stage == stage.Progress })},
	{StaleRoleTerm, "stale-role-term", logStaleTerms},
	{RoleBeforeTerm, "role-before-term", splitRoleChanges},
	{ReceiptBeforeLock, "receipt-before-lock", receiveOnArrival},
	{ZeroHeartbeats, "zero-heartbeats", zeroHeartbeats},
	{ReplayedMembership, "replayed-membership", replayMembership},
	{StartWithoutVoters, "start-without-voters", startBeforeBootstrap},
	{StartAfterReplay, "start-after-replay", replayBeforeStart},
	{StartAtTermZero, "start-at-term-zero", setField(stage.Starting, stage.Term, int64(0))},
	{FailureAfterStop, "failure-after-stop", failAfterStop},
	{FailureWithoutPeer, "failure-without-peer", setField(stage.SendFailed, stage.Peer, nil)},
	{FailureWithoutType, "failure-without-type", setField(stage.SendFailed, stage.MessageType, nil)},
	{FailureWithoutError, "failure-without-error", setField(stage.SendFailed, stage.Error, nil)},
}

// EachPlacement lists the placements one by one.
func EachPlacement() (list []Placements) {
	for _, p := range placements {
		list = append(list, p.is)
	}
	return list
}

// DrawPlacements returns the empty set for one seed in five, and otherwise about a quarter of the placements.
// Any 30 consecutive seeds have all of them.
func DrawPlacements(seed uint64) Placements {
	if seed%5 == 0 {
		return 0
	}

	rng := rand.New(rand.NewPCG(seed, placementStream))
	set := placements[(seed-seed/5)%uint64(len(placements))].is
	for _, p := range placements {
		if oneIn(rng, 5) {
			set |= p.is
		}
	}
	return set
}

// Has reports whether the set has any of those placements.
func (set Placements) Has(those Placements) bool { return set&those != 0 }

// String lists the names of the placements.
func (set Placements) String() string {
	var names []string
	for _, p := range placements {
		if set.Has(p.is) {
			names = append(names, p.name)
		}
	}
	return "[" + strings.Join(names, " ") + "]"
}

// place moves the statements from their documented places.
func (set Placements) place(logs Logs) Logs {
	for i := range logs {
		for _, p := range placements {
			if set.Has(p.is) && p.apply != nil {
				logs[i].Lines = p.apply(logs[i].Lines)
			}
		}
	}
	return logs
}

func dropIf(is func(*Line) bool) func([]*Line) []*Line {
	return func(lines []*Line) []*Line { return slices.DeleteFunc(lines, is) }
}

// setField gives a key one value in each statement of a stage. A nil value removes the key.
func setField(s *stage.Stage, key stage.Key, value any) func([]*Line) []*Line {
	return func(lines []*Line) []*Line {
		for i, l := range lines {
			if l.Stage == s {
				lines[i] = l.with(key, value)
			}
		}
		return lines
	}
}

func finishAtAppend(lines []*Line) (placed []*Line) {
	for _, l := range lines {
		_, wasAppended := l.Fields[stage.Index]
		switch {
		case l.Stage == stage.Proposed:
			placed = append(placed, l, l.derive(stage.ProposalDone, simlog.Fields{}))
		case l.Stage == stage.ProposalDone, l.Stage == stage.ProposalFailed && (wasAppended || l.isTimeout):
		default:
			placed = append(placed, l)
		}
	}
	return placed
}

func applyAtHandOver(lines []*Line) (placed []*Line) {
	for _, l := range lines {
		if l.Stage != stage.Applied {
			placed = append(placed, l)
		}
		if l.Stage == stage.Committed {
			placed = append(placed, l.derive(stage.Applied, simlog.Fields{stage.Index: l.Fields[stage.Commit]}))
		}
	}
	return placed
}

// commitAfterApply moves each commit behind the line that applies its index, unless another commit or a stop comes first.
func commitAfterApply(lines []*Line) []*Line {
	for i := len(lines) - 1; i >= 0; i-- {
		commit := lines[i]
		if commit.Stage != stage.Committed {
			continue
		}

		rest := lines[i+1:]
		n := slices.IndexFunc(rest, func(l *Line) bool {
			isItsIndex := l.Stage == stage.Applied && l.Fields[stage.Index] == commit.Fields[stage.Commit]
			isBoundary := l.Stage == stage.Committed || l.Stage == stage.Starting
			return l.Stage == stage.Stopping || l.Group == commit.Group && (isItsIndex || isBoundary)
		})
		if n < 0 || rest[n].Stage != stage.Applied {
			continue
		}

		moved := rest[n].derive(stage.Committed, commit.Fields)
		copy(lines[i:], rest[:n+1])
		rest[n] = moved
	}
	return lines
}

func dropFollowerCommits(lines []*Line) (placed []*Line) {
	leads := map[string]bool{}
	for _, l := range lines {
		if l.Stage == stage.RoleChanged || l.Stage == stage.Starting {
			leads[l.Group] = l.Fields[stage.Role] == leader
		}
		if l.Stage != stage.Committed || leads[l.Group] {
			placed = append(placed, l)
		}
	}
	return placed
}

func logStaleTerms(lines []*Line) []*Line {
	terms := map[string]any{}
	for i, l := range lines {
		if l.Stage == stage.RoleChanged {
			lines[i] = l.with(stage.Term, terms[l.Group])
		}
		if l.Stage == stage.RoleChanged || l.Stage == stage.Starting {
			terms[l.Group] = l.Fields[stage.Term]
		}
	}
	return lines
}

// splitRoleChanges logs the state between the two assignments. A candidate sets its role first, and a follower its term.
func splitRoleChanges(lines []*Line) (placed []*Line) {
	before := map[string]*Line{}
	for _, l := range lines {
		switch old := before[l.Group]; {
		case l.Stage == stage.Starting:
			before[l.Group] = l.with(stage.Role, follower)
		case l.Stage == stage.RoleChanged:
			before[l.Group] = l

			bothChange := l.Fields[stage.Role] != old.Fields[stage.Role] && l.Fields[stage.Term] != old.Fields[stage.Term]
			if bothChange && l.Fields[stage.Role] == follower {
				placed = append(placed, l.with(stage.Role, old.Fields[stage.Role]))
			} else if bothChange {
				placed = append(placed, l.with(stage.Term, old.Fields[stage.Term]))
			}
		}
		placed = append(placed, l)
	}
	return placed
}

// receiveOnArrival moves each receipt back by the time that it was queued, but not before the start of its process.
func receiveOnArrival(lines []*Line) (placed []*Line) {
	for _, l := range lines {
		if l.queued <= 0 {
			placed = append(placed, l)
			continue
		}

		early := *l
		early.Time = l.Time.Add(-l.queued)
		i := len(placed)
		for i > 0 && placed[i-1].Stage != stage.Starting && placed[i-1].Time.After(early.Time) {
			i--
		}
		if i > 0 && placed[i-1].Time.After(early.Time) {
			early.Time = placed[i-1].Time
		}
		placed = slices.Insert(placed, i, &early)
	}
	return placed
}

// zeroHeartbeats also removes the match index from all replies, since those to heartbeats and to appends have one type.
func zeroHeartbeats(lines []*Line) []*Line {
	for i, l := range lines {
		switch l.Fields[stage.MessageType] {
		case "Heartbeat":
			l = l.with(stage.MessageType, "AppendEntries")
			if l.Stage.IsMessage() {
				for _, key := range simlog.TypeNamed("AppendEntries").Keys {
					l = l.with(key, int64(0))
				}
			}
		case "HeartbeatReply":
			l = l.with(stage.MessageType, "AppendEntriesReply")
			if l.Stage.IsMessage() {
				l = l.with(stage.Success, true)
			}
		case "AppendEntriesReply":
			l = l.with(stage.Match, nil)
		}
		lines[i] = l
	}
	return lines
}

func replayMembership(lines []*Line) (placed []*Line) {
	for _, l := range lines {
		placed = append(placed, l)
		if l.Stage != stage.Starting {
			continue
		}

		voters := l.Fields[stage.Voters].([]simlog.NodeID)
		for n := 1; n < len(voters); n++ {
			f := simlog.Fields{stage.Voters: voters[:n], stage.Learners: []simlog.NodeID(nil)}
			placed = append(placed, l.derive(stage.MembershipChanged, f))
		}
		placed = append(placed, l.deriveMembership())
	}
	return placed
}

// deriveMembership returns the "membership changed" that has the configuration of a start.
func (l *Line) deriveMembership() *Line {
	return l.derive(stage.MembershipChanged, simlog.Fields{stage.Voters: l.Fields[stage.Voters], stage.Learners: l.Fields[stage.Learners]})
}

func startBeforeBootstrap(lines []*Line) (placed []*Line) {
	hasStarted := map[string]bool{}
	for i, l := range lines {
		if l.Stage != stage.Starting || hasStarted[l.Group] {
			placed = append(placed, l)
			continue
		}
		hasStarted[l.Group] = true

		placed = append(placed, l.with(stage.Voters, []simlog.NodeID(nil)).with(stage.Learners, []simlog.NodeID(nil)))
		if isReplayed := i+1 < len(lines) && lines[i+1].Stage == stage.MembershipChanged; !isReplayed {
			placed = append(placed, l.deriveMembership())
		}
	}
	return placed
}

// replayBeforeStart lets a node that restarts apply its entries again before it logs the start, and not afterwards.
func replayBeforeStart(lines []*Line) (placed []*Line) {
	applied := map[string][]*Line{}
	for _, l := range lines {
		switch old := applied[l.Group]; {
		case l.Stage == stage.Starting:
			for _, entry := range old {
				placed = append(placed, l.derive(stage.Applied, entry.Fields))
			}
		case l.Stage != stage.Applied:
		case len(old) > 0 && l.Fields[stage.Index].(int64) <= old[len(old)-1].Fields[stage.Index].(int64):
			continue
		default:
			applied[l.Group] = append(old, l)
		}
		placed = append(placed, l)
	}
	return placed
}

// failAfterStop lets the last send before each stop fail after it.
func failAfterStop(lines []*Line) (placed []*Line) {
	var sent *Line
	for _, l := range lines {
		placed = append(placed, l)
		switch {
		case l.Stage == stage.Sending && l.Fields[stage.MessageType] != nil:
			sent = l
		case l.Stage == stage.Stopping && sent != nil:
			failure := sent.derive(stage.SendFailed, simlog.Fields{
				stage.Peer: sent.Fields[stage.Peer], stage.MessageType: sent.Fields[stage.MessageType], stage.Error: "transport is closing",
			})
			failure.Time = l.Time.Add(time.Millisecond)
			placed = append(placed, failure)
			sent = nil
		}
	}
	return placed
}
