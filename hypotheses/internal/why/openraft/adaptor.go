package openraft

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
)

// With the default features of 0.9, a program cannot implement RaftLogStorage and RaftStateMachine. It implements RaftStorage,
// whose methods the Adaptor calls under one lock. The log does not show which of the two a program does.

// usualApply is how long an apply may be open without being suspect: openraft's default heartbeat interval.
const usualApply = model.Stamp(50e6)

// wasApplyingBefore reports whether an apply was overdue when RaftCore was last seen. One that had just begun proves nothing,
// since only RaftCore logs its end.
func (n node) wasApplyingBefore() bool {
	return n.Apply.Times > 1 && n.Apply.Length() >= usualApply && n.Apply.First.Time < n.Blocked.First.Time
}

// blameApply returns the fault of a node whose RaftCore waits behind such an apply.
func (c *cluster) blameApply(n node) fault {
	f := c.newFault("apply-blocks-log", n.ID, &n.Apply.First)
	f.took = say.BetweenEvents(&n.Apply.First, &n.Blocked.Last)
	f.proof = append(f.proof, n.Blocked.First.Pos, n.Blocked.Last.Pos)
	return f
}

// adaptedMethods has the methods of RaftStorage that stand behind those which a condition names.
var adaptedMethods = map[string]string{
	"write-failed":         "append_to_log",
	"vote-failed":          "save_vote",
	"state-machine-failed": "apply_to_state_machine",
	"reply-count":          "apply_to_state_machine",
	"apply-failed":         "apply_to_state_machine",
	"worker-gone":          "apply_to_state_machine",
	"apply-waits":          "apply_to_state_machine",
	"snapshot-missing":     "get_current_snapshot",
	"log-reverted":         "get_log_state",
	"vote-lost":            "save_vote",
	"membership-lost":      "last_applied_state",
	"append-waits":         "append_to_log, or an apply_to_state_machine that holds the lock",
}

// nameForAdaptor returns a sentence for the end of the step of f, or the empty string.
func nameForAdaptor(f fault) string {
	method, ok := adaptedMethods[f.name]
	if !ok {
		return ""
	}
	return " With the Adaptor of 0.9, check RaftStorage::" + method + "."
}
