package picture

import (
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/chart"
	"github.com/raftdiag/raftdiag/report/screen"
)

// A Model is the data that the page draws. Times are microseconds after Start, as logged. Nodes are referred to by their
// index in Nodes, or -1 for none.
type Model struct {
	Version  int    `json:"version"`
	Start    int64  `json:"start"` // microseconds since 1970, UTC
	End      int64  `json:"end"`
	Verdict  string `json:"verdict"`
	Group    string `json:"group"`
	Headline string `json:"headline"`
	Summary  string `json:"summary"`
	Remedy   string `json:"remedy"`
	Command  string `json:"command"` // shows more of the same logs

	CountScale *CountScale `json:"count_scale,omitempty"` // nil unless the logs have a counter in place of a clock

	Label  string   `json:"label"`           // the first word of the screen
	Unread []string `json:"unread,omitzero"` // the lines below the headline, if nothing was read

	// Screen is the report in the layout that all outputs share; nil if nothing was read.
	// Proof has an element for each line of its evidence, in the same order.
	Screen *screen.Screen `json:"screen"`

	Deviation *brokenStep   `json:"deviation,omitempty"` // nil unless a replay has found one
	Scenes    []model.Scene `json:"scenes,omitzero"`     // of the findings in logs, the main one first

	Sequence  *chart.Diagram `json:"sequence,omitempty"` // of the write that the answer is about; may be nil
	Incidents []Incident     `json:"incidents,omitzero"` // one for each row of Screen.Incidents
	Latency   *latencyPlot   `json:"latency,omitempty"`  // nil unless the logs time their writes

	Nodes    []Node       `json:"nodes"`    // in the order of the lanes
	Clock    int          `json:"clock"`    // the node whose clock the others are aligned to, or -1
	Culprits []int        `json:"culprits"` // of the first cause
	Episodes []Episode    `json:"episodes"`
	History  []HistoryRow `json:"history"` // the newest first
	Stuck    *Stuck       `json:"stuck"`   // the entry that did not commit, if one is known
	Proof    []Proof      `json:"proof"`
	Troubles []Trouble    `json:"troubles"`
	Messages Messages     `json:"messages"`
	Entries  []Entry      `json:"entries"`

	Faults []Period `json:"faults,omitzero"` // that a stress run has staged
	Calls  []Period `json:"calls,omitzero"`  // its clients' operations on the keys that its failure is about

	Sources   []string `json:"sources"`    // the inputs, without the directory that they share
	Lines     []Line   `json:"lines"`      // by time
	LeftLines int      `json:"left_lines"` // those far from the finding, which are not in Lines

	Groups []GroupRow `json:"groups"`
	Notes  []string   `json:"notes"`
}

// A CountScale converts the times of a model back to the counts that its logs have.
type CountScale struct {
	Origin int64 `json:"origin"` // the time of count 0
	Length int64 `json:"length"` // of one count
}

// A brokenStep is the step at which a hand-written Raft broke a rule.
type brokenStep struct {
	Node    string       `json:"node"` // empty for a panic
	Summary string       `json:"summary"`
	Scene   *model.Scene `json:"scene"`
}

// An Incident is the period of a row in the screen's table of incidents, with its write.
type Incident struct {
	From     int64          `json:"from"`
	To       int64          `json:"to"`
	IsMain   bool           `json:"main"`               // the answer is about it
	Sequence *chart.Diagram `json:"sequence,omitempty"` // nil if it follows no write
	View     *View          `json:"view,omitempty"`     // nil for the main one, which the model itself describes
}

// A View has the fields of a [Model] that change when the reader selects another incident.
type View struct {
	Screen   *screen.Screen `json:"screen"`
	Proof    []Proof        `json:"proof"`
	Culprits []int          `json:"culprits"`
	Stuck    *Stuck         `json:"stuck"`
	Command  string         `json:"command"`
	Episode  int            `json:"episode"` // the index of the main one in Model.Episodes, or -1

	Scenes []model.Scene `json:"scenes,omitzero"`
}

// A Node is one lane.
type Node struct {
	Name   string    `json:"name"`
	Says   string    `json:"says"`   // its state at the end of its log
	Logged bool      `json:"logged"` // its own log was given
	Shift  int64     `json:"shift"`  // added to its timestamps, to bring them onto the clock of Model.Clock
	Drift  float64   `json:"drift"`  // microseconds a second, on top of Shift, from the middle of the log on
	Runs   []Run     `json:"runs"`
	Roles  []Role    `json:"roles"`
	Pause  *[2]int64 `json:"pause"` // when the process was paused
}

// A Run is the lifetime of one process.
type Run struct {
	From int64  `json:"from"`
	To   int64  `json:"to"`
	Last int64  `json:"last"` // its last line
	End  string `json:"end"`  // runs, stopped or died
}

// A Role is a period as leader or candidate.
type Role struct {
	From  int64  `json:"from"`
	To    int64  `json:"to"`
	Role  string `json:"role"` // leader or candidate
	Term  uint64 `json:"term"`
	Times int    `json:"times"` // elections that a candidate began
}

// An Episode is the period of one incident.
type Episode struct {
	From   int64  `json:"from"`
	To     int64  `json:"to"`
	IsMain bool   `json:"main"` // the answer is about it
	Open   bool   `json:"open"` // it is ongoing at the end of the logs
	Impact string `json:"impact"`
	Point  string `json:"point"`
	Says   string `json:"says"`
}

// A HistoryRow counts the incidents or events of one kind.
type HistoryRow struct {
	Name      string           `json:"name"`
	Says      string           `json:"says"` // of incidents
	IsRoutine bool             `json:"routine"`
	Count     int              `json:"count"`
	Last      int64            `json:"last"` // when the newest began
	Days      []model.DayCount `json:"days"`
	Nodes     string           `json:"nodes"` // with their counts
}

// Stuck is how far one entry got.
type Stuck struct {
	Index  uint64 `json:"index"` // 0 if unknown
	Leader int    `json:"leader"`
	Gate   string `json:"gate"`
}

// A Proof is a log line that proves the finding.
type Proof struct {
	At    *int64 `json:"at"`
	Node  int    `json:"node"`
	Says  string `json:"says"`
	Text  string `json:"text"`
	Place string `json:"place"` // file:line, with the file as in Model.Sources
}

// A Trouble is a period in which a node logged errors or lost messages.
type Trouble struct {
	Node  int    `json:"node"`
	Peers []int  `json:"peers"` // of a link
	From  int64  `json:"from"`
	To    int64  `json:"to"`    // the last line that reports it
	Until int64  `json:"until"` // when the logs show that it was over
	Times int    `json:"times"`
	Kind  string `json:"kind"` // link, lost (messages) or a sign's name
	Says  string `json:"says"`

	IsUnreachable bool `json:"unreachable,omitempty"` // the errors of a link show that there is no connection
	InFlight      int  `json:"in_flight,omitempty"`   // the messages after the lost ones that may still arrive when the logs end

	reason string // of a link
}

// Messages are columns, one value for each message, in the order in which they
// were sent.
type Messages struct {
	Sent     []int64  `json:"sent"`    // delta from the previous message
	Latency  []int64  `json:"latency"` // received minus sent; noTime if it is not known to have arrived
	From     []int    `json:"from"`
	To       []int    `json:"to"`
	Type     []int    `json:"type"` // an index into Types
	Fate     []int    `json:"fate"` // an index into Fates
	Term     []uint64 `json:"term"`
	Index    []uint64 `json:"index"`
	MinusOne []int    `json:"minus_one,omitempty"` // the messages, in order, whose index was logged as -1; Index has 0 there
	Entries  []uint64 `json:"entries"`
	SentLine []int64  `json:"sent_line"`
	ReadLine []int64  `json:"read_line"`
	SentIn   []int    `json:"sent_in"` // the index in Model.Sources of the line that SentLine counts
	ReadIn   []int    `json:"read_in"`
	Why      []int    `json:"why"` // an index into Whys
	Types    []string `json:"types"`
	Labels   []string `json:"labels"` // the display name of each of Types
	Names    []string `json:"names"`  // the same in the program's own words, where one message type has that label
	Fates    []string `json:"fates"`
	Whys     []string `json:"whys"`
	Left     int64    `json:"left"` // messages far from the incidents that are not in the columns
}

// noTime is the latency of a message that is not known to have arrived.
const noTime = -1 << 40

// An Entry is the path of one proposal.
type Entry struct {
	Index  uint64 `json:"index"`
	Term   uint64 `json:"term"`
	Leader int    `json:"leader"`
	Fate   string `json:"fate"`
	Steps  []Step `json:"steps"`
}

// A Step is a gate that an entry passed with a node.
type Step struct {
	Node int    `json:"node"`
	Gate string `json:"gate"`
	At   int64  `json:"at"`
}

// A GroupRow is one group of the run.
type GroupRow struct {
	Name    string `json:"name"`
	Verdict string `json:"verdict"`
	Says    string `json:"says"`
	Alike   int    `json:"alike"`
}
