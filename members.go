package raftdiag

import (
	"slices"
	"time"
)

// A MemberStatus is the state of a member's process at the end of the logs.
type MemberStatus string

// The statuses.
const (
	MemberRunning     MemberStatus = "running"     // it logs or responds
	MemberDown        MemberStatus = "down"        // it logged a fatal error, or refuses connections
	MemberStopped     MemberStatus = "stopped"     // it shut down cleanly
	MemberUnreachable MemberStatus = "unreachable" // it does not respond, and no line shows whether it runs
	MemberUnknown     MemberStatus = "unknown"     // no recent line shows any of these
)

// IsAbsent reports whether a member with this status is known not to vote.
func (s MemberStatus) IsAbsent() bool {
	return s == MemberDown || s == MemberStopped || s == MemberUnreachable
}

// A MemberState is one row of the member table.
type MemberState struct {
	Name      string       `json:"name"`
	Status    MemberStatus `json:"status"`
	Role      *string      `json:"role"` // leader, follower, candidate or pre-candidate; nil if unknown, or if it is not running
	Voter     bool         `json:"voter"`
	Joint     string       `json:"joint,omitempty"` // "old" or "new" for a voter of only that half of a joint configuration
	LastIndex *uint64      `json:"last_index"`
	LastLine  *LineTime    `json:"last_line"` // of its own log; nil without one
	Evidence  *LineTime    `json:"evidence"`  // the newest line that shows the status; nil if there is none
}

// A LineTime is the position of a line, with its time.
type LineTime struct {
	Source string    `json:"source"`
	Line   int64     `json:"line"`
	Time   time.Time `json:"time,omitzero"` // zero if the log prints none
}

// Members is the member table of one group. Clients and other programs are not in it.
type Members []MemberState

// Find returns the row of a member, or nil.
func (t Members) Find(name string) *MemberState {
	if i := slices.IndexFunc(t, func(m MemberState) bool { return m.Name == name }); i >= 0 {
		return &t[i]
	}
	return nil
}

// StatusOf returns the status of a member, which is unknown for a name that is not in the table.
func (t Members) StatusOf(name string) MemberStatus {
	if m := t.Find(name); m != nil {
		return m.Status
	}
	return MemberUnknown
}

// CountVoters returns the number of voters. It is a lower bound where no line lists them.
func (t Members) CountVoters() (n int) {
	for _, m := range t {
		if m.Voter {
			n++
		}
	}
	return n
}

// AbsentVoters returns the names of the voters that are down, stopped or unreachable.
func (t Members) AbsentVoters() (names []string) {
	for _, m := range t {
		if m.Voter && m.Status.IsAbsent() {
			names = append(names, m.Name)
		}
	}
	return names
}

// AbsentAfter returns the voters that are still absent after an incident that ended at a time, which may be zero.
// A clean shutdown counts only if it came before that time: a later one is no part of the incident.
func (t Members) AbsentAfter(end time.Time) (names []string) {
	isBefore := func(line *LineTime) bool { return line != nil && !line.Time.IsZero() && line.Time.Before(end) }
	for _, m := range t {
		if m.Voter && m.Status.IsAbsent() && (m.Status != MemberStopped || isBefore(m.Evidence)) {
			names = append(names, m.Name)
		}
	}
	return names
}

// LacksQuorum reports whether so many voters are absent that the others are no majority. A joint
// configuration needs one in each half.
func (t Members) LacksQuorum() bool {
	return slices.ContainsFunc([]string{"old", "new"}, func(otherHalf string) bool {
		half := slices.DeleteFunc(slices.Clone(t), func(m MemberState) bool { return m.Joint == otherHalf })
		absent := len(half.AbsentVoters())
		return absent > 0 && 2*absent >= half.CountVoters()
	})
}
