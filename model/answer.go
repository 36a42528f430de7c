package model

import (
	"slices"
	"time"
)

// An Answer is the conclusion of a report: whether the cluster is down at the end of the logs, why, and what to do; every output format
// starts with it.
type Answer struct {
	// State is the state at the end of the logs. down: writes fail, or the node is down; impaired: writes succeed, but a problem persists;
	// open (UNKNOWN): the logs are inconclusive; recovered: a line shows that the incident ended; fine (OK): no line shows a fault.
	State AnswerState `json:"state"`

	Scope        Scope     `json:"scope"`         // whether the lines prove the state of the answer's nodes only, or of the cluster
	Group        string    `json:"group"`         // the Raft group; empty where the system names none
	Nodes        []string  `json:"nodes"`         // the nodes that the state is about
	Cause        *string   `json:"cause"`         // a cause that raftdiag explain knows, or null; later releases may add names
	CauseNodes   []string  `json:"cause_nodes"`   // the nodes that the cause concerns, and so those to repair; if empty, those of nodes
	Certainty    Certainty `json:"certainty"`     // how well the logs support the cause; without a cause, the state
	FailurePoint *string   `json:"failure_point"` // the hypothesis that is confirmed, for the group or for the members named; else null
	Unsafe       bool      `json:"unsafe"`        // whether the cause is a broken safety property; true only with the verdict unsafe

	// CauseKind is how the cause is known, also if it is a deviation without a name in the catalogue: a line states it, the messages or
	// data prove it, or it is inferred from symptoms; absent without a cause.
	CauseKind CauseKind `json:"cause_kind,omitempty"`
	// PossibleCauses are at most three causes, each a clause, that fit what was observed; because is then that observation, and the first
	// step separates them.
	PossibleCauses []string `json:"possible_causes,omitzero"`

	// OpenPoints are the hypotheses between which the lines do not decide, if a write is stuck; failure_point is then null.
	OpenPoints []string `json:"open_points,omitzero"`

	// Hypotheses are the rows H1 to H5, as every output prints them; absent without Raft messages.
	Hypotheses []HypothesisRow `json:"hypotheses,omitzero"`

	// Episode is the index, among the episodes of its group, of the one that the answer is about; its first cause is that of the answer.
	Episode *int `json:"episode,omitempty"`

	// Findings are those from which the answer was made: the symptom, then its cause, then the others; absent in reports of older releases.
	Findings []Finding `json:"findings,omitzero"`

	// Claim is what the headline states beyond the state; absent if it states nothing more.
	Claim *Claim `json:"claim,omitempty"`
	// Withdrawn are the claims that the events did not support, which the answer no longer makes; absent if there are none.
	Withdrawn []Claim `json:"withdrawn,omitzero"`

	// Each of these is one or more whole sentences.

	Headline string   `json:"headline"` // the state, in whole sentences
	Because  string   `json:"because"`  // the cause, in whole sentences; empty if there is none, or the headline has it
	Detail   string   `json:"detail"`   // figures, such as the commit index; may be empty
	Rule     string   `json:"rule"`     // the rule of the Raft paper or of the library that is broken, for the author of a Raft; else empty
	Also     []string `json:"also"`     // other problems, which the cause does not explain
	Unknown  []string `json:"unknown"`  // what the logs do not show

	// UnknownKinds has the kind of each of unknown; absent if all are other; later releases may add kinds.
	UnknownKinds []UnknownKind `json:"unknown_kinds,omitzero"`

	Since    *string    `json:"since"`    // the time of the first line of the incident, RFC 3339; null if unknown
	Until    *string    `json:"until"`    // the time of the line that shows its end; null while it lasts, and without timestamps
	Proof    []Quote    `json:"proof"`    // the evidence, strongest first
	Harmless []Harmless `json:"harmless"` // lines that look alarming and are not the cause
	// Steps say what to do, in order; the first destroys nothing unless the cause is proven.
	//
	// Without that proof, the first is read-only.
	Steps []AnswerStep `json:"steps"`

	// Deviations are the rules that a program broke, best first; logs give one and the breaches; absent for a server, and if neither a
	// trace nor exactly read logs show one.
	Deviations []Deviation `json:"deviations,omitzero"`
	// TestFailure is the message of the failed test that the answer is about, which is the symptom and not the cause; absent otherwise.
	TestFailure *TestFailure `json:"test_failure,omitempty"`
	// Pending is the oldest work that was still open when a traced test failed, if nothing explains that.
	Pending []Obligation `json:"pending,omitzero"`

	IsStartUnknown bool `json:"start_unknown,omitempty"` // the logs do not show the state before since, so the incident may be older

	// Guess is set if the answer rests on lines whose meaning was guessed from their words.
	Guess *Guess `json:"guess,omitempty"`

	// Data says whose data to keep; absent if no node is affected, or the inputs show nothing about the nodes' data.
	Data    *Data   `json:"data,omitempty"`
	Members Members `json:"members,omitzero"` // the member table of the answer's group; in the report's answer only
	Means   string  `json:"means,omitempty"`  // what the first line of proof means, if its rule has a note; in the report's answer only

	// Bugs are documented bugs of the version that a log prints, of which the report quotes a line; in the report's answer only.
	Bugs []KnownBug `json:"bugs,omitzero"`

	UnknownError *ErrorLine `json:"unknown_error,omitempty"` // the last unrecognised error in a server's log; in the report's answer only

	// Untested is a sentence, set if raftdiag has not been run against the system, or against its commands; in the report's answer only.
	Untested string `json:"untested,omitempty"`
}

// An UnknownKind says what the logs do not show.
type UnknownKind string

// The kinds.
const (
	UnknownPoint UnknownKind = "failure-point" // which of several hypotheses holds
	UnknownRuns  UnknownKind = "earlier-runs"  // the runs of the cluster before the last
	UnknownLogs  UnknownKind = "missing-logs"  // what the members without a log did
	UnknownOther UnknownKind = "other"
)

// A Guess describes the lines that no statement, mapping or built-in format has read.
type Guess struct {
	Lines int64 `json:"lines"` // how many were guessed

	// Problem is the check that the guess fails, whatever the state of the cluster; the state is then open.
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

// An AnswerStep is one action or check; words in capitals are placeholders for values that the logs do not show.
type AnswerStep struct {
	Says     string   `json:"says"`     // what to do, in whole sentences
	Run      []string `json:"run"`      // the commands as typed, without remarks
	On       *string  `json:"on"`       // where to run them: a node, or words such as "every member"; null for anywhere
	When     *string  `json:"when"`     // the condition under which to take the step; null for always
	Destroys bool     `json:"destroys"` // whether it moves or deletes data, or is part of a repair that does

	// Heading is set on the step that introduces a procedure; says has the same facts as sentences.
	Heading *Heading `json:"heading,omitempty"`
	// IsPart says whether it belongs to the procedure of the last heading before it.
	IsPart   bool `json:"in_procedure,omitempty"`
	ReadOnly bool `json:"read_only,omitempty"` // whether its commands are known to change nothing
	IsBackup bool `json:"backup,omitempty"`    // whether it copies the data of every member before any other step

	// IsFromQuote is set while the answer is built, if the step follows from a quoted line. Advice for the cause then comes second.
	IsFromQuote bool `json:"-"`

	// IsForHost is set once Says tells that the commands do not fit a pod.
	IsForHost bool `json:"-"`
}

// A Heading says what a procedure does, and what it risks.
type Heading struct {
	Title    string `json:"title"`              // an imperative sentence, without its condition
	On       string `json:"on,omitempty"`       // the nodes that the title names, as in the on of a step
	Destroys string `json:"destroys,omitempty"` // what is lost even if all goes well
	NotWhen  string `json:"not_when,omitempty"` // when not to do it
	Keep     string `json:"keep,omitempty"`     // whose data must stay
	Versions string `json:"versions,omitempty"` // the versions of the system that it is for
	Origin   string `json:"origin,omitempty"`   // whether it was tested, and on what
	Source   string `json:"source,omitempty"`   // address of the page that describes it
}

// A KnownBug is a documented defect of a release that matches both the version and a line of a log.
type KnownBug struct {
	Product   string `json:"product"`    // the system that has it
	Version   string `json:"version"`    // the version that the log prints
	Fixed     string `json:"fixed"`      // the first later version without it, of the same branch or of a later one
	Says      string `json:"says"`       // what goes wrong, as a sentence
	LosesData bool   `json:"loses_data"` // it can lose or change committed data
	Source    string `json:"source"`     // the URL of the project's changelog entry, advisory or fix
	Shown     Quote  `json:"shown"`      // the line that has its signature
}

// An ErrorLine is an unrecognised line at level error or above: the last one in a server's log.
type ErrorLine struct {
	Lines   int64  `json:"lines"`   // how many such lines its log has
	Last    Quote  `json:"last"`    // the last of them
	Message string `json:"message"` // its message, with its error
	Reason  string `json:"reason"`  // what an error of its class means; may be empty

	// IsOngoing is set if such errors recur until their log ends; absent otherwise.
	IsOngoing bool `json:"ongoing,omitempty"`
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
)

// A Claim is one statement of an answer, in a form that can be checked against the events.
type Claim struct {
	Kind   ClaimKind `json:"kind"`             // what it states, such as down, no-leader or recovered; later releases may add kinds
	Nodes  []string  `json:"nodes,omitzero"`   // the nodes that it is about
	Count  int       `json:"count,omitempty"`  // the figure that it states
	Until  *string   `json:"until,omitempty"`  // RFC 3339: when the errors stopped; only for the kind ceased
	Reason string    `json:"reason,omitempty"` // why it does not hold; only for a withdrawn claim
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

// A MemberState is one member at the end of the logs: a row of the member table.
type MemberState struct {
	Name string `json:"name"` // its name

	// Status is the state of its process. down: it logged a fatal error or refuses connections; stopped: it shut down cleanly; unreachable:
	// it does not respond.
	Status MemberStatus `json:"status"`

	Role      *string   `json:"role"`            // its Raft role; null if unknown, or if it is not running
	Voter     bool      `json:"voter"`           // whether it has a vote
	Joint     string    `json:"joint,omitempty"` // for a voter of only one half of a joint configuration, which; else absent
	LastIndex *uint64   `json:"last_index"`      // the last index of its Raft log; null if unknown
	LastLine  *LineTime `json:"last_line"`       // the last line of its own log; null without one
	Evidence  *LineTime `json:"evidence"`        // the newest line that shows the status; null if that is unknown

	// IsInFinalShutdown is set if it was stopped with the whole cluster. Its clock may differ, so the times need not show that.
	IsInFinalShutdown bool `json:"-"`

	// Version is the last version that its log states, such as 3.6.4, or etcd 3.5.21 for an embedded server; else absent.
	Version string `json:"version,omitempty"`

	// LastRole is the last role that its log states; only in a group with status_inferred.
	LastRole *LoggedRole `json:"last_role,omitempty"`
}

// A LineTime is the position of a line, with its time.
type LineTime struct {
	Source string    `json:"source"`        // the input
	Line   int64     `json:"line"`          // the line, from 1
	Time   time.Time `json:"time,omitzero"` // RFC 3339; absent if the log prints none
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

// Data is what the nodes have stored, compared, and a recommendation of whose data to keep.
type Data struct {
	// Risk is what has happened to the data. lost: the nodes that serve lack committed entries that they once had; diverged: nodes hold
	// different entries at one index, or belong to different clusters; forced: a node was forced to form a cluster, and others hold entries
	// that it lacks.
	Risk DataRisk `json:"risk"`

	Keep  []string   `json:"keep"`  // the nodes that each have every entry of the compared nodes; empty if that cannot be determined
	Says  string     `json:"says"`  // whose data to keep and why, in whole sentences
	Nodes []NodeData `json:"nodes"` // one row for each node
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

// NodeData is what one node has stored, by its log, a status output or its data directory; null is unknown.
type NodeData struct {
	Node      string  `json:"node"`       // its name
	LastTerm  *uint64 `json:"last_term"`  // the term of its last entry
	LastIndex *uint64 `json:"last_index"` // the index of its last entry
	Commit    *uint64 `json:"commit"`     // the newest commit index that it shows
	Applied   *uint64 `json:"applied"`    // the newest entry that its database shows as applied

	// IsCurrent says whether last_index holds at the end; else it is a lower bound: the node may have got more entries since.
	IsCurrent bool `json:"current"`

	ClusterID    string `json:"cluster_id"`    // the id of its cluster; empty if unknown
	StartedEmpty bool   `json:"started_empty"` // whether it started without data after the group had had a leader
	Forced       bool   `json:"forced"`        // whether it was forced to form a cluster, by a flag or a recovery file
	Damage       string `json:"damage"`        // what cannot be read or is missing; empty if nothing shows any
	IsOut        bool   `json:"out"`           // whether it has exited or is unreachable
	IsStored     bool   `json:"stored"`        // whether the figures were read from its data directory
	From         *Where `json:"from"`          // the line that gives last_index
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

// A Replay is the result of checking a trace against the rules of the Raft paper, or the contract of a library.
type Replay struct {
	Deviations []Deviation `json:"deviations"`      // best first
	Scene      *Scene      `json:"scene,omitempty"` // of the first deviation; absent if that is a panic or only a hint

	// Untraced has the fields whose trace failed its self-check, such as commit; the rules that need them were skipped.
	Untraced []string `json:"untraced,omitzero"`
	// IsIncomplete is set if lines are missing from the trace; a deviation that rests on an absent line may be wrong.
	IsIncomplete bool `json:"incomplete,omitempty"`
	// Agreed is set if a test of a service failed although Raft did its part: the index up to which Raft committed and applied the same
	// commands in order.
	Agreed uint64 `json:"agreed,omitempty"`

	Ending *Ending `json:"ending,omitempty"` // how far the cluster had got when the run failed

	// These are set for a trace of calls.

	Contract  string  `json:"contract,omitempty"` // for a trace of calls: the library whose contract was checked
	Cut       *Where  `json:"cut,omitempty"`      // the line from which calls are missing; nothing after it was judged
	IsAtLimit bool    `json:"at_limit,omitempty"` // the cut is where the tracer reached its size limit
	Errors    []Quote `json:"errors,omitzero"`    // the program's panics, and its most frequent errors from the last write to the failure
}

// IsExplained reports whether the first deviation leads to the failure at the end of the trace. r may be nil.
func (r *Replay) IsExplained() bool {
	return r != nil && len(r.Deviations) > 0 && r.Deviations[0].Explains
}

// A Deviation is one rule that was broken at one place in the code; also a panic, a hang or a data race; node, summary and proof describe
// the occurrence that explains the failure best.
type Deviation struct {
	Rule string `json:"rule"` // a name that raftdiag explain knows
	// Parts are the rule's part of Raft, and possibly the running handler or a part that looks the same; none for a mere harm.
	Parts    []string  `json:"parts"`
	Node     string    `json:"node"`     // of the occurrence that is described; empty for a panic, a hang or a data race
	Must     bool      `json:"must"`     // the rule protects safety; any other is needed for progress
	Count    int       `json:"count"`    // how often it occurred
	Location *Location `json:"location"` // the code that acted, or should have; null if the trace does not say
	Proof    []Quote   `json:"proof"`    // the lines that prove it, in the order of the trace or the logs

	// Basis is as in a finding; absent in reports of older releases.
	Basis Basis `json:"basis,omitempty"`

	Nodes    []string `json:"nodes"`    // all nodes that broke the rule there
	Unsafe   bool     `json:"unsafe"`   // the trace proves a safety violation
	Explains bool     `json:"explains"` // it can have caused the failure
	Cause    *string  `json:"cause"`    // the name of the catalogue that fits it, or null

	// RuleTitle is the requirement, as an imperative. Only the deviation that CI formats annotate has it.
	RuleTitle string `json:"-"`

	IsInvariant bool `json:"invariant,omitempty"` // the audit of the whole run found it

	// Each of these is one or more whole sentences.

	Summary  string `json:"summary"`           // what happened, as a sentence
	Earlier  string `json:"earlier,omitempty"` // the first occurrence of a violation, if that reads differently
	NextStep string `json:"next_step"`         // how to meet the rule, with its place in the Raft paper or in the library's documentation

	Call string `json:"call,omitempty"` // for a library's contract: the method or field that is missing or misused

	// Level is set for a library's contract: fault (work or data was lost), latent (no harm yet) or hint (a correct program can do this).
	Level DeviationLevel `json:"level,omitempty"`

	// IsNear is set if the mistake may be in Storage, the transport or the state machine, and location is where it shows.
	IsNear bool `json:"near,omitempty"`

	IsSuspect bool `json:"suspect,omitempty"` // it can stop writes, but the trace does not prove it to be a mistake
	// Loss is set for appends, snapshots or their responses that are known to end before or after they are sent.
	Loss *MessageLoss `json:"loss,omitempty"`
	// StopsWrites is set if no write can take effect although Raft commits it, as when every node skips every command.
	StopsWrites bool `json:"stops_writes,omitempty"`

	// Certainty is likely or possible, if it is not proven that the deviation caused the failure; absent if that is proven, or not claimed.
	Certainty Certainty `json:"certainty,omitempty"`

	// These are set where stacks were read.

	Callers []Location `json:"callers,omitzero"` // the callers of location in the user's code, innermost first; absent without a stack

	// Related has further lines that it involves, such as the one that took a lock; the first screen shows them below location.
	Related []RelatedLocation `json:"related,omitzero"`

	Stacks []Stack `json:"stacks,omitzero"` // of the goroutines in a hang or a data race
}

// A MessageLoss has the hypothesis that holds for the messages that end at the line of a deviation.
type MessageLoss struct {
	Point string `json:"failure_point"` // no-broadcast, no-response or no-delivery
	Type  string `json:"type"`          // the type of the messages
}

// A RelatedLocation is a further line that a deviation involves.
type RelatedLocation struct {
	Label    string   `json:"label"`    // the words that precede the location, such as: locked at
	Location Location `json:"location"` // the line
}

// A Stack is the calls in the user's code of one or more goroutines.
type Stack struct {
	Label  string     `json:"label"`  // their part in the deviation, such as "holds the mutex"
	State  string     `json:"state"`  // as the Go runtime prints it; read or write for a data race
	Count  int        `json:"count"`  // how many goroutines have this stack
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
