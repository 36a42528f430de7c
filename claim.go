package raftdiag

// A ClaimKind is a kind of statement that an answer makes. docs/REPORT.md says when each holds.
type ClaimKind string

// The kinds of claims.
const (
	ClaimMember       ClaimKind = "member"        // the nodes are members, and no other programs
	ClaimDown         ClaimKind = "down"          // the nodes have exited or refuse connections
	ClaimAbsent       ClaimKind = "absent"        // no line shows the nodes running
	ClaimRunning      ClaimKind = "running"       // the nodes have not exited
	ClaimMajorityDown ClaimKind = "majority-down" // so many voters are absent that the others are no quorum
	ClaimQuorumLost   ClaimKind = "quorum-lost"
	ClaimFailurePoint ClaimKind = "failure-point" // one of H1 to H5
	ClaimNoLeader     ClaimKind = "no-leader"
	ClaimPartition    ClaimKind = "partition"
	ClaimRecovered    ClaimKind = "recovered"
	ClaimFine         ClaimKind = "fine"
	ClaimVerdict      ClaimKind = "verdict"    // the state is no worse than the verdict allows
	ClaimSince        ClaimKind = "since"      // the problem began at Answer.Since
	ClaimCurrent      ClaimKind = "current"    // the evidence is not from before a restart that ended the problem
	ClaimDuration     ClaimKind = "duration"   // something took Count milliseconds
	ClaimCount        ClaimKind = "count"      // something happened Count times
	ClaimCrashLoop    ClaimKind = "crash-loop" // the nodes exit again after a restart
	ClaimRepair       ClaimKind = "repair"     // the nodes are those to repair
	ClaimProven       ClaimKind = "proven"
	ClaimUnsafe       ClaimKind = "unsafe"
	ClaimDestructive  ClaimKind = "destructive" // a step that destroys data is justified
)

// A Claim is one statement of an answer, in a form that can be checked against the events.
type Claim struct {
	Kind   ClaimKind `json:"kind"`
	Nodes  []string  `json:"nodes,omitzero"`
	Count  int       `json:"count,omitempty"`
	Reason string    `json:"reason,omitempty"` // why it does not hold; set in Answer.Withdrawn only
}
