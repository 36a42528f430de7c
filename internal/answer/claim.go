package answer

import "github.com/raftdiag/raftdiag"

// A Basis is the evidence on which a claim rests. Claims are weighed in this order.
type Basis uint8

// The bases.
const (
	Episodes       Basis = iota // the group's episodes and violations: Raft messages, status outputs, stored reports
	LogEnd                      // the conditions that are open at the end of logs without messages
	Directories                 // data directories without logs
	UnknownError                // an error that no rule recognises, after the last sign of health
	FatalLine                   // a log in an unknown format ends with a fatal error
	Sealed                      // status outputs: members are sealed
	NoLeaderStatus              // status outputs: members have no leader
	NeverJoined                 // status outputs: a voter has never started
	AllLed                      // status outputs: every voter has a leader after the incident
	Responding                  // status outputs: members respond during the incident
	SlowMetrics                 // metrics: a disk or a link is slow
	NormalMetrics               // metrics: what they measure is not slow
	DataRisk                    // data is lost, diverged or overwritten
	Forced                      // a member was forced to form a new cluster
	Reverted                    // members are back on their data directory after a reset
	Damage                      // a data directory is damaged
	Unread                      // much of a log was not understood
	CutLines                    // the lines of a log are truncated
)

// A Claim is what one judge states about the end of a group's logs. A claim without a state offers only a cause.
type Claim struct {
	raftdiag.Answer
	Basis     Basis
	IsAtStart bool // its lines are those of a node that is starting
}
