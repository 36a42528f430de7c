package raftdiag

// A HistoryRow counts the incidents of one cause, or the events of one kind, over the whole logs.
type HistoryRow struct {
	Kind      string `json:"kind"`    // a cause of the catalogue, or one of the kinds below
	IsRoutine bool   `json:"routine"` // it is no fault
	Count     int    `json:"count"`

	// Of incidents only: their cause as a sentence about the past, and the certainty of the least certain.
	Says      string    `json:"says,omitempty"`
	Certainty Certainty `json:"certainty,omitempty"`

	First  *string     `json:"first"` // RFC 3339; nil where the logs print no times
	Last   *string     `json:"last"`  // when the newest began
	LastAt Where       `json:"last_at"`
	Days   []DayCount  `json:"days"`  // in order, without those on which nothing happened
	Nodes  []NodeCount `json:"nodes"` // the most first
}

// A DayCount says how often something happened on one day.
type DayCount struct {
	Day   string `json:"day"` // 2006-01-02, in UTC
	Count int    `json:"count"`
}

// A NodeCount says how often something happened to one node.
type NodeCount struct {
	Node  string `json:"node"`
	Count int    `json:"count"`
}

// The kinds of a HistoryRow that are no causes. The What of a [Maintenance] line is a kind too.
const (
	KindIncident      = "incident"      // no line names its cause
	KindOutage        = "outage"        // writes were held up, and no line proves why
	KindLeaderChange  = "leader-change" // nobody asked for it; its node is the leader that was replaced
	KindHandover      = "handover"      // a change of leader after a transfer or an orderly stop
	KindStart         = "start"         // the first in the logs of a node that nobody knew to run before
	KindRestart       = "restart"
	KindStop          = "stop"
	KindMemberAdded   = "member-added"
	KindMemberRetired = "member-retired" // it was removed on purpose
)
