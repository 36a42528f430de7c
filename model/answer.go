package model

import (
	"slices"
	"time"
)

// An Answer is the conclusion of a report: whether the cluster is down at the end of the logs, why, and what to do. Every
// output format starts with it.
type Answer struct {
	State        AnswerState `json:"state"`
	Scope        Scope       `json:"scope"`
	Group        string      `json:"group"`         // empty if the system does not name its groups
	Nodes        []string    `json:"nodes"`         // the nodes that the state is about
	Cause        *string     `json:"cause"`         // a name from the cause catalogue
	CauseNodes   []string    `json:"cause_nodes"`   // the nodes to repair; if empty, those of Nodes
	Certainty    Certainty   `json:"certainty"`     // of the cause; without one, of the state
	FailurePoint *string     `json:"failure_point"` // the hypothesis that is confirmed, for the group or for the members named
	Unsafe       bool        `json:"unsafe"`        // the cause is a broken safety property

	// CauseKind says how the cause is known, also if it is a deviation without a name in the catalogue. It is empty without
	// a cause, and in reports of older releases.
	CauseKind CauseKind `json:"cause_kind,omitempty"`
	// PossibleCauses are at most three clauses, each of which would explain what was observed. If there are any, Because is
	// that observation and no cause, and the first step is the check that separates them.
	PossibleCauses []string `json:"possible_causes,omitzero"`

	// OpenPoints are the hypotheses between which the lines do not decide, if a write is stuck. FailurePoint is then nil.
	OpenPoints []string `json:"open_points,omitzero"`

	// Hypotheses are the rows H1 to H5, which every output prints. They are nil without Raft messages.
	Hypotheses []HypothesisRow `json:"hypotheses,omitzero"`

	// Episode is the index, among the group's episodes, of the one that the answer is about; nil if there is none.
	// Its first cause is the answer's.
	Episode *int `json:"episode,omitempty"`

	// Claim is what the headline states beyond the state, in a form that can be checked; nil if it states nothing more.
	Claim *Claim `json:"claim,omitempty"`
	// Withdrawn are the claims that the events did not support. The answer no longer makes them.
	Withdrawn []Claim `json:"withdrawn,omitzero"`

	// Each of these is one or more whole sentences.
	Headline string   `json:"headline"` // the state
	Because  string   `json:"because"`  // the cause; empty if there is none, or the headline has it
	Detail   string   `json:"detail"`   // figures, such as the commit index; may be empty
	Rule     string   `json:"rule"`     // the relevant rule of the Raft paper or the library; may be empty
	Also     []string `json:"also"`     // other problems, which the cause does not explain
	Unknown  []string `json:"unknown"`  // what the logs do not show

	Since    *string      `json:"since"` // RFC 3339: the first line of the incident
	Until    *string      `json:"until"` // RFC 3339: the line that shows its end
	Proof    []Quote      `json:"proof"` // the strongest evidence first
	Harmless []Harmless   `json:"harmless"`
	Steps    []AnswerStep `json:"steps"` // in order; the first is read-only unless the cause is proven

	// Deviations are the rules that a program broke, best first. Its logs give one and the breaches, and a server's give none.
	Deviations []Deviation `json:"deviations,omitzero"`
	// TestFailure is the message of the failed test that the answer is about. It is the symptom, and not the cause. It may be nil.
	TestFailure *TestFailure `json:"test_failure,omitempty"`
	// Pending is the oldest work that was still open when a traced test failed, if nothing explains that.
	Pending []Obligation `json:"pending,omitzero"`

	// IsStartUnknown is set if the logs do not show the state before Since, so the incident may be older.
	IsStartUnknown bool `json:"start_unknown,omitempty"`

	// Guess is set if the answer rests on lines whose meaning was guessed from their words.
	Guess *Guess `json:"guess,omitempty"`

	// Data identifies whose data to keep. It is nil if no node has a problem, or nothing is known about their data.
	Data *Data `json:"data,omitempty"`
	// These are set in the report's answer only.
	Members      Members    `json:"members,omitzero"` // those of its group
	Means        string     `json:"means,omitempty"`  // the pack's note on the first line of proof
	Bugs         []KnownBug `json:"bugs,omitzero"`
	UnknownError *ErrorLine `json:"unknown_error,omitempty"`
	Untested     string     `json:"untested,omitempty"` // a sentence, if raftdiag has not been run against the system
}

// A Guess describes the lines of a program that no statement, mapping or built-in format has read.
type Guess struct {
	Lines int64 `json:"lines"`

	// Problem is the check that the reading fails, whatever the state of the cluster. The answer is then open. It may be empty.
	Problem string `json:"problem,omitempty"`
}

// An AnswerState is the state of a cluster or a node at the end of the logs.
type AnswerState string

// The states, worst first.
const (
	Down      AnswerState = "down"      // writes fail, or the node is down and will not recover by itself
	Impaired  AnswerState = "impaired"  // it works, but a problem persists
	Open      AnswerState = "open"      // the logs are inconclusive
	Recovered AnswerState = "recovered" // there was an incident, and a later line shows that it ended
	Fine      AnswerState = "fine"      // the lines were understood, and none shows a fault
)

// A Scope is the part of the cluster that a state is proven for.
type Scope string

// The scopes.
const (
	NodeScope    Scope = "node" // only the answer's nodes
	ClusterScope Scope = "cluster"
)

// A Certainty is how strongly the logs support a cause.
type Certainty string

// The certainties.
const (
	Proven   Certainty = "proven"   // a line states it, or several lines rule out everything else
	Likely   Certainty = "likely"   // it explains the lines best
	Possible Certainty = "possible" // it is one of several that fit
)

// A CauseKind says how a cause is known. Whether that cause explains the incident is a matter of its [Certainty].
type CauseKind string

// The kinds of causes.
const (
	StatedCause   CauseKind = "stated"   // a line says it: an error, a panic or a field of a status output
	ProvenCause   CauseKind = "proven"   // messages, calls, stacks, metrics or stored data show it
	InferredCause CauseKind = "inferred" // it would explain the symptoms, which are mostly silence
)

// An AnswerStep is one recommended action or check.
type AnswerStep struct {
	Says     string   `json:"says"`     // a whole sentence
	Run      []string `json:"run"`      // commands as typed, without comments
	On       *string  `json:"on"`       // where to run them: a node, or words such as "every member"
	When     *string  `json:"when"`     // the condition under which to take it; nil for always
	Destroys bool     `json:"destroys"` // it moves or deletes data, or is part of a repair that does

	// Heading is set on the step that introduces a procedure. Says has the same facts as sentences.
	Heading *Heading `json:"heading,omitempty"`
	// IsPart is set if the step belongs to the procedure of the preceding heading.
	IsPart   bool `json:"in_procedure,omitempty"`
	ReadOnly bool `json:"read_only,omitempty"` // its commands are known to change nothing
	IsBackup bool `json:"backup,omitempty"`    // it copies the data of every member before any other step

	// IsFromQuote is set while the answer is built, if the step follows from a quoted line. Advice for the cause then comes second.
	IsFromQuote bool `json:"-"`
}

// A Heading describes a procedure and its risks.
type Heading struct {
	Title    string `json:"title"`              // an imperative sentence, without its condition
	Destroys string `json:"destroys,omitempty"` // what is lost even if it succeeds
	NotWhen  string `json:"not_when,omitempty"` // when not to do it
	Keep     string `json:"keep,omitempty"`     // whose data must be kept
	Versions string `json:"versions,omitempty"` // of the system, where it matters
	Origin   string `json:"origin,omitempty"`   // whether it was tested, and on what
	Source   string `json:"source,omitempty"`   // the URL of its documentation
}

// A KnownBug is a documented defect that matches both the version and a line of a log.
type KnownBug struct {
	Product   string `json:"product"`
	Version   string `json:"version"`
	Fixed     string `json:"fixed"` // the first version of the same branch, or of a later one, without it
	Says      string `json:"says"`  // a whole sentence
	LosesData bool   `json:"loses_data"`
	Source    string `json:"source"` // the URL of the upstream changelog entry, advisory or fix
	Shown     Quote  `json:"shown"`
}

// An ErrorLine is the last unrecognised line at level error or above in a server's log.
type ErrorLine struct {
	Lines   int64  `json:"lines"` // how many such lines that log has
	Last    Quote  `json:"last"`
	Message string `json:"message"` // of that line, with its error
	Reason  string `json:"reason"`  // what an error of its class means; may be empty
}

// A ClaimKind is a kind of statement that an answer makes. Package hypotheses/internal/decision/verify defines when each holds.
type ClaimKind string

// The kinds of claims.
const (
	ClaimMember       ClaimKind = "member"        // the nodes are members, not clients or other programs
	ClaimDown         ClaimKind = "down"          // the nodes have exited or refuse connections
	ClaimAbsent       ClaimKind = "absent"        // no line shows the nodes running
	ClaimRunning      ClaimKind = "running"       // the nodes have not exited
	ClaimMajorityDown ClaimKind = "majority-down" // too many voters are absent for a quorum
	ClaimQuorumLost   ClaimKind = "quorum-lost"
	ClaimFailurePoint ClaimKind = "failure-point" // one of H1 to H5
	ClaimPath         ClaimKind = "path"          // the steps before the failure point are shown
	ClaimNoLeader     ClaimKind = "no-leader"
	ClaimLeader       ClaimKind = "leader"    // the cluster has a leader and a majority without the nodes
	ClaimTable        ClaimKind = "table"     // the state of the cluster agrees with the member table
	ClaimReported     ClaimKind = "reported"  // the headline restates what the nodes log
	ClaimCeased       ClaimKind = "ceased"    // the errors stopped at Until
	ClaimUnled        ClaimKind = "unled"     // no line shows that the nodes have a leader now
	ClaimLed          ClaimKind = "led"       // each of the nodes has been a leader
	ClaimRestarted    ClaimKind = "restarted" // the nodes have started again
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
	ClaimStated       ClaimKind = "stated"   // a quoted line says the cause, and is more than an assertion
	ClaimInferred     ClaimKind = "inferred" // an inferred cause is offered no more firmly than its evidence allows
	ClaimExact        ClaimKind = "exact"    // the cause does not rest on heuristically parsed lines alone
	ClaimUnsafe       ClaimKind = "unsafe"
	ClaimDestructive  ClaimKind = "destructive" // a step that destroys data is justified
)

// A Claim is one statement of an answer, in a form that can be checked against the events.
type Claim struct {
	Kind   ClaimKind `json:"kind"`
	Nodes  []string  `json:"nodes,omitzero"`
	Count  int       `json:"count,omitempty"`
	Until  *string   `json:"until,omitempty"`  // RFC 3339
	Reason string    `json:"reason,omitempty"` // why it does not hold; set in Answer.Withdrawn only
}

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

	// IsInFinalShutdown is set if it was stopped with the whole cluster. Its clock may differ, so the times need not show that.
	IsInFinalShutdown bool `json:"-"`

	// Version is the last that its log states, such as 3.6.4. That of an embedded server follows its name: etcd 3.5.21.
	Version string `json:"version,omitempty"`

	// LastRole is set if the group has IsStatusInferred, and the member's log states a role or a start.
	LastRole *LoggedRole `json:"last_role,omitempty"`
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

// CountVoters returns the number of voters. It is a lower bound if no line lists them.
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

// AbsentAfter returns the voters that are still absent after an incident that ended at end, which may be zero. A clean
// shutdown counts only if it precedes end: a later one is not part of the incident.
func (t Members) AbsentAfter(end time.Time) (names []string) {
	isBefore := func(line *LineTime) bool { return line != nil && !line.Time.IsZero() && line.Time.Before(end) }
	for _, m := range t {
		isUnrelatedShutdown := m.Status == MemberStopped && (m.IsInFinalShutdown || !isBefore(m.Evidence))
		if m.Voter && m.Status.IsAbsent() && !isUnrelatedShutdown {
			names = append(names, m.Name)
		}
	}
	return names
}

// LacksQuorum reports whether too many voters are absent for a majority. A joint configuration needs a majority in each
// half.
func (t Members) LacksQuorum() bool {
	return slices.ContainsFunc([]string{"old", "new"}, func(otherHalf string) bool {
		half := slices.DeleteFunc(slices.Clone(t), func(m MemberState) bool { return m.Joint == otherHalf })
		absent := len(half.AbsentVoters())
		return absent > 0 && 2*absent >= half.CountVoters()
	})
}

// Data compares what the nodes of a group have stored, and recommends whose data to keep.
type Data struct {
	Risk  DataRisk   `json:"risk"`
	Keep  []string   `json:"keep"` // nodes that have every entry of the compared nodes; empty if inconclusive
	Says  string     `json:"says"` // whose data to keep and why, in whole sentences
	Nodes []NodeData `json:"nodes"`
}

// A DataRisk is what has happened to the data of a group.
type DataRisk string

// The risks. With any but NoRisk, starting or replacing a member can destroy the only copy of a write.
const (
	NoRisk       DataRisk = "none"     // the figures show no loss
	DataLost     DataRisk = "lost"     // the serving nodes lack committed entries that they once had
	DataDiverged DataRisk = "diverged" // nodes hold different entries at one index, or belong to different clusters
	DataForced   DataRisk = "forced"   // a node was forced to form a cluster, and others hold entries that it lacks
)

// NodeData is what one node has stored, as far as its log, a status output or its data
// directory shows. A figure that none of them gives is nil.
type NodeData struct {
	Node         string  `json:"node"`
	LastTerm     *uint64 `json:"last_term"` // of its last entry
	LastIndex    *uint64 `json:"last_index"`
	Commit       *uint64 `json:"commit"`
	Applied      *uint64 `json:"applied"`
	IsCurrent    bool    `json:"current"` // LastIndex is final; otherwise it is a lower bound
	ClusterID    string  `json:"cluster_id"`
	StartedEmpty bool    `json:"started_empty"` // it started without data after the group had had a leader
	Forced       bool    `json:"forced"`        // it was forced to form a cluster, by a flag or a recovery file
	Damage       string  `json:"damage"`        // what is unreadable or missing; empty if no damage is known
	IsOut        bool    `json:"out"`           // it has exited or is unreachable
	IsStored     bool    `json:"stored"`        // the figures were read from its data directory
	From         *Where  `json:"from"`          // the line that gives LastIndex
}

// FindNewest returns one of nodes that has all the data of the others, or "" if the figures are inconclusive. d may be nil.
func (d *Data) FindNewest(nodes []string) string {
	if d == nil || d.Risk == DataDiverged || d.Risk == DataForced {
		return ""
	}

	rows := slices.DeleteFunc(slices.Clone(d.Nodes), func(n NodeData) bool { return !slices.Contains(nodes, n.Node) })
	if len(rows) < len(nodes) {
		return ""
	}

	for _, n := range rows {
		isBehind := slices.ContainsFunc(rows, func(o NodeData) bool {
			if o.Node == n.Node || o.IsEmpty() {
				return false
			}
			return n.Forced != o.Forced || !n.Covers(&o)
		})
		hasIntactData := !n.IsEmpty() && n.Damage == ""
		isNewest := d.Risk == NoRisk && hasIntactData && !isBehind
		if isNewest || slices.Contains(d.Keep, n.Node) {
			return n.Node
		}
	}
	return ""
}

// IsEmpty reports whether the node is known to have no entry.
func (n *NodeData) IsEmpty() bool {
	showsNoEntries := orZero(n.LastIndex) == 0 && orZero(n.Applied) == 0
	return showsNoEntries && n.IsCurrent && n.Damage == ""
}

// Covers reports whether the log of n is at least as up to date as that of o (Raft section 5.4.1).
// The figures of n may be lower bounds; those of o must be current.
func (n *NodeData) Covers(o *NodeData) bool {
	last, otherLast := orZero(n.LastIndex), orZero(o.LastIndex)
	switch {
	case !o.IsCurrent || orZero(o.Applied) > max(last, orZero(n.Commit), orZero(n.Applied)):
		return false
	case n.LastTerm != nil && o.LastTerm != nil:
		return *n.LastTerm > *o.LastTerm || *n.LastTerm == *o.LastTerm && last >= otherLast
	}
	return orZero(n.Commit) >= otherLast
}

func orZero(n *uint64) uint64 {
	if n == nil {
		return 0
	}
	return *n
}

// A Replay is the result of checking the trace of a hand-written Raft against the rules of the Raft paper,
// or the calls of a program against the contract of its Raft library.
type Replay struct {
	Deviations []Deviation `json:"deviations"`      // best first
	Scene      *Scene      `json:"scene,omitempty"` // of the first deviation, unless that is only a hint

	// Untraced lists the fields whose trace failed its self-check, such as commit. The rules that need them were skipped.
	Untraced []string `json:"untraced,omitzero"`
	// IsIncomplete is set if lines are missing from the trace. A deviation that rests on an absent line may be wrong.
	IsIncomplete bool `json:"incomplete,omitempty"`
	// Agreed is set if a test of a service failed although Raft did its part: it is the index up to which the
	// trace shows the same commands committed and applied in order.
	Agreed uint64 `json:"agreed,omitempty"`

	Ending *Ending `json:"ending,omitempty"` // of a run that has failed; may be nil

	// These are set for a trace of calls.
	Contract  string  `json:"contract,omitempty"` // the library whose contract was checked
	Cut       *Where  `json:"cut,omitempty"`      // the line from which calls are missing; nothing after it was judged
	IsAtLimit bool    `json:"at_limit,omitempty"` // the cut is where the tracer reached its size limit
	Errors    []Quote `json:"errors,omitzero"`    // the program's panics, and its errors from the last write to the failure
}

// IsExplained reports whether the first deviation leads to the failure at the end of the trace. r may be nil.
func (r *Replay) IsExplained() bool {
	return r != nil && len(r.Deviations) > 0 && r.Deviations[0].Explains
}

// A Deviation is one rule that nodes broke at one place in the code. Node, Summary and Proof describe the
// occurrence that explains the failure best.
type Deviation struct {
	Rule string `json:"rule"` // a name that raftdiag explain knows
	// Parts has the part of Raft that the rule belongs to. A second part is the handler that was running,
	// or one that the trace cannot distinguish from the first.
	Parts    []string  `json:"parts"`
	Node     string    `json:"node"` // empty for a panic
	Must     bool      `json:"must"` // the rule protects safety; any other is needed for progress
	Count    int       `json:"count"`
	Location *Location `json:"location"` // nil if the trace has none
	Proof    []Quote   `json:"proof"`    // in the order of the trace

	Nodes    []string `json:"nodes"`    // all that broke the rule there
	Unsafe   bool     `json:"unsafe"`   // the trace proves a safety violation
	Explains bool     `json:"explains"` // it can have caused the failure
	Cause    *string  `json:"cause"`    // the matching name from the cause catalogue

	// IsInvariant is set for a breach that the [Audit] found.
	IsInvariant bool `json:"invariant,omitempty"`

	// Each of these is one or more whole sentences.
	Summary  string `json:"summary"`
	Earlier  string `json:"earlier,omitempty"` // the first occurrence, if that reads differently
	NextStep string `json:"next_step"`         // cites the Raft paper, or the library's documentation

	// These are set for a rule of a library's contract.
	Call   string         `json:"call,omitempty"` // the method or field that is missing or misused
	Level  DeviationLevel `json:"level,omitempty"`
	IsNear bool           `json:"near,omitempty"` // the mistake may be in untraced code, and Location is where it shows
	// IsSuspect is set if the deviation can stop writes, but the trace does not prove it to be a mistake.
	IsSuspect bool `json:"suspect,omitempty"`
	// Loss is set for appends, snapshots or their responses that are known to end before or after they are sent.
	Loss *MessageLoss `json:"loss,omitempty"`
	// StopsWrites is set if no write can take effect although Raft commits it, as when every node skips every command.
	StopsWrites bool `json:"stops_writes,omitempty"`

	// Certainty says how sure it is that the deviation caused the failure. It is empty if that is proven, or not claimed.
	Certainty Certainty `json:"certainty,omitempty"`

	// These are set where stacks were read.
	Callers []Location        `json:"callers,omitzero"` // of Location, in the user's code, innermost first
	Related []RelatedLocation `json:"related,omitzero"` // the first screen shows these below Location
	Stacks  []Stack           `json:"stacks,omitzero"`  // of the goroutines that are involved
}

// A MessageLoss says which hypothesis holds for the messages that end at the line of a deviation.
type MessageLoss struct {
	Point string `json:"failure_point"` // no-broadcast, no-response or no-delivery
	Type  string `json:"type"`          // of the messages
}

// A RelatedLocation is a further line that a deviation involves, such as the one that took a lock.
type RelatedLocation struct {
	Label    string   `json:"label"` // precedes the location: "locked at"
	Location Location `json:"location"`
}

// A Stack is the calls in the user's code of one or more goroutines.
type Stack struct {
	Label  string     `json:"label"` // their part in the deviation: "holds the mutex"
	State  string     `json:"state"` // as the runtime prints it; read or write for a data race
	Count  int        `json:"count"`
	Frames []Location `json:"frames"` // innermost first
}

// Locations returns every location in the deviation, for the caller to edit.
func (d *Deviation) Locations() (all []*Location) {
	if d.Location != nil {
		all = append(all, d.Location)
	}

	for i := range d.Callers {
		all = append(all, &d.Callers[i])
	}

	for i := range d.Related {
		all = append(all, &d.Related[i].Location)
	}

	for _, s := range d.Stacks {
		for i := range s.Frames {
			all = append(all, &s.Frames[i])
		}
	}
	return all
}

// A DeviationLevel says what a trace proves about a deviation from a library's contract.
type DeviationLevel string

// The levels.
const (
	FaultLevel  DeviationLevel = "fault"  // the contract is broken, and work or data was lost
	LatentLevel DeviationLevel = "latent" // it is broken, without harm in this run
	HintLevel   DeviationLevel = "hint"   // a correct program, or a passing test, can do this too
)
