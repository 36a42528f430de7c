package model

// Owed is something that a cluster owes its clients or its members.
type Owed string

// What a cluster owes, in the order of a write.
const (
	OwedLeader         Owed = "leader"
	OwedSteadyLeader   Owed = "steady-leader" // one that leads for long enough to commit
	OwedRedirect       Owed = "redirect"      // of the writes that reach a follower
	OwedEntry          Owed = "entry"         // for each proposal that reaches the leader
	OwedCommit         Owed = "commit"
	OwedDurability     Owed = "durability" // of what has committed
	OwedFollowerCommit Owed = "follower-commit"
	OwedApply          Owed = "apply"
	OwedResult         Owed = "result"  // for the client
	OwedSuccess        Owed = "success" // of all writes, and not only of a share
	OwedMember         Owed = "member"  // that runs, and replicates the leader's log
)

// IsOfMembers reports whether single members owe it, whatever becomes of the writes.
func (o Owed) IsOfMembers() bool { return o == OwedFollowerCommit || o == OwedApply || o == OwedMember }

// An Overdue is what is still owed at the end of a program's logs, where no single entry shows that.
type Overdue struct {
	What     Owed     `json:"what"`     // the first step of a write that is overdue
	Nodes    []string `json:"nodes"`    // the nodes that owe it; empty if the whole cluster does
	Evidence []Quote  `json:"evidence"` // the lines that show it
}

// An Explanation is what the rules of Raft and the program's own errors say of an ongoing finding in its logs.
type Explanation struct {
	// Deviation is the first broken rule of the step at which writes stop; absent if none is; that it is broken is a fact, and that it is
	// the cause is likely.
	Deviation *Deviation `json:"deviation,omitempty"`
	Errors    []Quote    `json:"errors,omitzero"`   // the program's own errors that begin with the finding
	Assumes   string     `json:"assumes,omitempty"` // what the program must log for the deviation to hold, if its logs do not show that

	Missing []string `json:"missing,omitzero"` // without a deviation: what to log so that another rule of that step can be tested

	// History is set without a deviation: what the node at fault has gone through since it was last right, in sentences.
	History      string  `json:"history,omitempty"`
	HistoryLines []Quote `json:"history_lines,omitzero"` // the lines of that history
	NextStep     string  `json:"next_step,omitempty"`    // without a deviation: the measurement that narrows the finding down
}

// Quotes returns the lists of lines that x quotes. x may be nil.
func (x *Explanation) Quotes() [][]Quote {
	switch {
	case x == nil:
		return nil
	case x.Deviation == nil:
		return [][]Quote{x.Errors, x.HistoryLines}
	}
	return [][]Quote{x.Deviation.Proof, x.Errors}
}
