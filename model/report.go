package model

import (
	"slices"
	"time"
)

// ReportSchema is the version of the report's JSON form, docs/report.schema.json.
const ReportSchema = "raftdiag/report/v1"

// A RunVerdict is the overall result for a run or a group: the worst verdict of its parts.
type RunVerdict string

// The run verdicts, worst first.
const (
	Unsafe    RunVerdict = "unsafe"    // a safety property of Raft is broken
	Fault     RunVerdict = "fault"     // a failure point is confirmed or narrowed to its open points, healed or not, or an invariant is broken
	Undecided RunVerdict = "undecided" // a stall is proven but not its failure point, the state is down or open, or a test has failed
	Degraded  RunVerdict = "degraded"  // a fault that cost no write
	Healthy   RunVerdict = "healthy"   // the logs show no fault
)

var runVerdicts = []RunVerdict{Unsafe, Fault, Undecided, Degraded, Healthy}

// Worse reports whether v is worse than w. Any verdict is worse than none.
func (v RunVerdict) Worse(w RunVerdict) bool { return v.rank() < w.rank() }

func (v RunVerdict) rank() int {
	for i, r := range runVerdicts {
		if r == v {
			return i
		}
	}
	return len(runVerdicts)
}

// A Verdict is the result of testing a hypothesis.
type Verdict string

// The verdicts on a hypothesis.
const (
	Confirmed Verdict = "confirmed"
	RuledOut  Verdict = "ruled_out"
	Unknown   Verdict = "unknown"
)

// An Impact is the effect of an episode on its proposals.
type Impact string

// The impacts.
const (
	NoImpact Impact = "none"
	SlowedBy Impact = "slow"    // committed, late
	Blocked  Impact = "blocked" // not committed by the end of the logs
	Lost     Impact = "lost"    // replaced by another leader's entry
)

// A Report is everything that one analysis found.
type Report struct {
	Schema  string      `json:"schema"`
	Verdict *RunVerdict `json:"verdict"` // nil if no input yielded a Raft event
	Summary string      `json:"summary"`
	Answer  *Answer     `json:"answer" schema:"optional"` // nil if no input yielded a Raft event
	Inputs  []Input     `json:"inputs"`
	Groups  []Group     `json:"groups"`
	Notes   []string    `json:"notes"` // about the inputs as a whole: what could not be attributed, ranges that do not overlap

	System   System     `json:"system" schema:"optional"`   // UnknownSystem if it is unidentified, or the logs mix systems
	Harmless []Harmless `json:"harmless" schema:"optional"` // the most alarming first
	Headline string     `json:"headline" schema:"optional"` // the worst finding in a few words
	Ongoing  bool       `json:"ongoing" schema:"optional"`  // an episode is not over when the logs end

	// ShowsPayloads is set if the outputs for people are to show credentials, as its quotes then show payloads.
	ShowsPayloads bool `json:"-"`

	// Stopped is set if nothing was read, and some regular kinds of line stop before the logs end.
	Stopped *StoppedLines `json:"stopped,omitempty"`

	// HealthyGroups are, in the JSON form, the groups that are [Group.Short].
	HealthyGroups []HealthyGroup `json:"healthy_groups,omitempty"`
}

// MostWhole is the maximum number of groups for which a report keeps every detail. Beyond it, all healthy groups except the
// report's first group are reduced to a summary; see [Group.Short].
const MostWhole = 1000

// MostTables is the maximum number of groups for which healthy groups keep their member tables. The first group always keeps
// its table.
const MostTables = 16

// A HealthyGroup summarises a healthy group in a report with more than [MostWhole] groups.
type HealthyGroup struct {
	Group   string `json:"group"`
	Summary string `json:"summary"`
}

// Short reports whether the group was reduced to its name, verdict and summary; see [MostWhole].
func (g *Group) Short() bool { return g.Verdict == Healthy && g.Nodes == nil && g.Hypotheses == nil }

// An Input is one source and what was read from it.
type Input struct {
	Source        string  `json:"source"`
	Node          *string `json:"node"`   // nil if unknown or several
	Format        string  `json:"format"` // empty if not recognised
	Lines         int64   `json:"lines"`
	Events        int64   `json:"events"`
	Garbled       int64   `json:"garbled"`
	Unknown       int64   `json:"unattributed"` // events that could not be attributed to a node
	First         *string `json:"first"`        // RFC 3339
	Last          *string `json:"last"`
	LastLine      string  `json:"last_line,omitempty"`    // set if lines unrelated to Raft follow the last event
	IsDateGuessed bool    `json:"date_guessed,omitempty"` // its lines print no year, or no date
	Incarnation   int     `json:"incarnations"`
	Error         *string `json:"error"`
	System        System  `json:"system" schema:"optional"`
	Missed        int64   `json:"missed" schema:"optional"` // unrecognised Raft lines near its start; counted if few were recognised

	// IsHeuristic is set if no exact rule matched any line, so that all events were parsed heuristically.
	IsHeuristic bool `json:"heuristic,omitempty"`

	// IsPassedOver marks another program's file that was found among server logs. Such rows come last.
	IsPassedOver bool `json:"passed_over,omitempty"`

	// WithoutRaft is set if no event was read and the log comes from a known program that does not use Raft.
	WithoutRaft *WithoutRaft `json:"without_raft,omitempty"`

	// LastError is set if no event was read, and one of the last lines reports an error.
	LastError *LastError `json:"last_error,omitempty"`

	// LastText is the last line of standard input, if that has neither an event nor an error.
	LastText *Quote `json:"last_text,omitempty"`
}

// WithoutRaft describes a program that elects a leader in another way, such as ZooKeeper, or a test runner's output in which no node ran.
type WithoutRaft struct {
	Program string `json:"program"`
	Says    string `json:"says"` // whole sentences
	Hint    string `json:"hint"` // where to look instead
}

// StoppedLines hint at a stall in logs whose meaning is unknown.
type StoppedLines struct {
	Lines []Quote  `json:"lines"` // the last of each kind
	Run   []string `json:"run"`   // the commands that read the logs through a mapping
}

// A Group holds the findings for one Raft group.
type Group struct {
	// BadGuess is set if its findings were withdrawn, and says why. The answer has it as the problem of its [Guess].
	BadGuess string `json:"-"`

	// VerdictOfFindings is set if its answer has made Verdict worse. The answer is made from this one.
	VerdictOfFindings RunVerdict `json:"-"`

	Group      string      `json:"group"`
	Verdict    RunVerdict  `json:"verdict"`
	Summary    string      `json:"summary"`
	Answer     *Answer     `json:"answer,omitempty"`
	Test       string      `json:"test,omitempty"` // the failed Go test that wrote these logs, if any
	Alike      int         `json:"alike"`          // the number of similar groups that it represents, including itself
	Voters     []string    `json:"voters"`         // as far as known
	Nodes      []NodeState `json:"nodes"`
	Hypotheses []Finding   `json:"hypotheses"` // over the whole log
	Violations []Violation `json:"violations"`
	Episodes   []Episode   `json:"episodes"`
	Notes      []Note      `json:"notes"`
	Ledgers    Ledgers     `json:"ledgers"`
	Headline   string      `json:"headline" schema:"optional"`
	Ongoing    bool        `json:"ongoing" schema:"optional"` // an episode is not over when the logs end
	Lanes      []Lane      `json:"lanes" schema:"optional"`   // set for the worst group, in the JSON output of analyze

	// Incidents joins the episodes that overlap, in the order of time. It is set for logs with messages and for recordings, and
	// is nil in reports of older releases.
	Incidents []Incident `json:"incidents,omitzero"`

	// Latency is nil unless the logs time several committed writes, and for the healthy ones of more than [MostTables] groups.
	Latency *Latency `json:"latency,omitempty"`

	// Members is the status of each member at the end of the logs. It is nil in reports of older
	// releases, and for the healthy ones of more than [MostTables] groups.
	Members Members `json:"members,omitzero"`

	// Accounts is nil unless the logs are those of a program, are read exactly, and have timestamps. It is also nil where Members is.
	Accounts *Accounts `json:"accounts,omitempty"`

	// Audit is nil unless the logs are those of a program, are read exactly, and are no trace. It is also nil where Members is.
	Audit *Audit `json:"audit,omitempty"`

	// Allowed has the findings that the user has accepted. They count for neither the verdict nor the answer.
	Allowed []AllowedFinding `json:"allowed,omitzero"`

	// IsStatusInferred is set if Members comes from the logs of an untested or unidentified server. No recording confirms
	// such statuses, so screens show each member's LastRole in their place.
	IsStatusInferred bool `json:"status_inferred,omitempty"`

	// LastErrors has the last fatal or storage error of each node that logs one. It is nil where Members is.
	LastErrors []LastError `json:"last_errors,omitzero"`

	// IsInstrumented is set if the program's author made it log Raft messages or proposals. The advice is then about its
	// code.
	IsInstrumented bool `json:"instrumented,omitempty"`

	// Library is the Raft library of an instrumented program, if its trace or its log shows one. The advice uses its terms.
	Library System `json:"library,omitempty"`

	// MessageNames has the program's own names for MsgApp and MsgAppResp. It is set only if the program's logs identify no library
	// and name its messages as none does. The advice then uses the terms of the Raft paper.
	MessageNames map[string]string `json:"message_names,omitempty"`

	// TestRun is the run of a Go test that wrote these logs; zero for other logs.
	TestRun TestRun `json:"test_run,omitzero"`

	// Stress is set for the worst group in the folder of a run of raftdiag stress.
	Stress *StressRun `json:"stress,omitempty"`

	// Explanation is what a program's logs add to the outcome of a failed run of raftdiag stress.
	Explanation *Explanation `json:"explanation,omitempty"`

	// Replay is set for the trace of a hand-written Raft, or of the calls into a library.
	Replay *Replay `json:"replay,omitempty"`

	// LastWrite are the rows H1 to H5 at the end of a trace, whatever its answer. They confirm nothing, and are nil for logs.
	LastWrite []HypothesisRow `json:"last_write,omitzero"`

	// IsCommitStatic is set if the logs show a commit index, but never that it advances under a leader.
	IsCommitStatic bool `json:"commit_static,omitempty"`

	// History groups the incidents and events of logs without messages by kind, newest first.
	History []HistoryRow `json:"history,omitzero"`

	// Messages are those around the start of the incident. They are set together with Lanes.
	Messages []MessageRow `json:"messages" schema:"optional"`

	// ToDecide is the evidence that would decide the unknown hypotheses; nil if there are none.
	ToDecide *Question `json:"to_decide,omitempty"`
}

// A NodeState is the state of a node at the end of its log.
type NodeState struct {
	Node    string  `json:"node"`
	Logged  bool    `json:"logged"` // its own log is among the inputs
	Role    string  `json:"role"`
	Term    *uint64 `json:"term"`
	Commit  *uint64 `json:"commit"`
	Last    *uint64 `json:"last_index"`
	Applied *uint64 `json:"applied"`
	Summary string  `json:"summary"`

	Also    []string `json:"also"`    // its aliases: IDs and addresses
	Sources []string `json:"sources"` // the inputs that it wrote, if their content identifies it

	// For the commands of remedies.
	OwnWords   []string `json:"own_words,omitzero"`    // the identifiers that it logged for itself, newest last
	DataDir    string   `json:"data_dir,omitempty"`    // at its last start; empty if unknown
	PeerScheme string   `json:"peer_scheme,omitempty"` // of its peer URL, http or https; empty if unknown

	// ZoneSeconds is how far its timestamps are ahead of the other nodes', because of a time zone or a guessed year. The
	// report's times are already corrected for it.
	ZoneSeconds int64 `json:"zone_seconds,omitempty"`

	// UnreadLog is an input that is named after a node without events, and in which no line was recognised.
	UnreadLog string `json:"unread_log,omitempty"`
}

// A Quote is a line of an input.
type Quote struct {
	Source string `json:"source"`
	Line   int64  `json:"line"`
	Text   string `json:"text"`
	Says   string `json:"says,omitempty"` // what it proves, in a few words
	Time   string `json:"time,omitempty"` // RFC 3339; empty if the line prints none
	Node   string `json:"node,omitempty"` // who wrote it; empty if unknown

	// IsHeuristic is set if the line is from a log of Raft messages that was parsed heuristically, and so may be misread.
	IsHeuristic bool `json:"heuristic,omitempty"`

	// IsDecisive marks the line of a broken rule that has the wrong value, or the program's own error.
	IsDecisive bool `json:"decisive,omitempty"`

	// ShowsPayload is set if the outputs for people are to quote the line whole, with the contents of its entries.
	ShowsPayload bool `json:"-"`

	// Masked is Text without its payloads, for a line that only a mapping explains. Otherwise it is empty.
	Masked string `json:"-"`
}

// Position returns the source and line of the quote.
func (q Quote) Position() Position { return Position{q.Source, q.Line} }

// A Finding is the verdict on one hypothesis, with its evidence.
type Finding struct {
	ID       *string  `json:"id"` // H1 to H5, or nil
	Name     string   `json:"name"`
	Verdict  Verdict  `json:"verdict"`
	Summary  string   `json:"summary"`
	Evidence []Quote  `json:"evidence"`
	Missing  []string `json:"missing"`
	Ask      string   `json:"ask"`

	// IsConsequence is set if the verdict is ruled_out only because the hypothesis's symptoms follow from a [Violation].
	IsConsequence bool `json:"consequence,omitempty"`
}

// A Violation is a state that a correct Raft cannot reach.
type Violation struct {
	Name     string   `json:"name"`
	Nodes    []string `json:"nodes"`
	Summary  string   `json:"summary"`
	Evidence []Quote  `json:"evidence"`
	Unsafe   bool     `json:"unsafe"`
	Remedy   string   `json:"remedy"`                  // what to do now
	Title    string   `json:"title" schema:"optional"` // what the name means
	Rule     string   `json:"rule,omitempty"`          // the rule of the Raft paper that this breaks, if any

	// SelfReported is set if the program's own check found it, so it does not depend on how lines were attributed.
	SelfReported bool `json:"self_reported,omitempty"`

	// Mistake is as in [Episode].
	Mistake string `json:"mistake,omitempty"`

	// Explanation is set if exactly read logs show what led to it.
	Explanation *Explanation `json:"explanation,omitempty"`
}

// A Cause is the underlying reason for a failure point. Its Name is from the cause catalogue.
type Cause struct {
	Name     string   `json:"name"`
	Nodes    []string `json:"nodes"`
	Summary  string   `json:"summary"`
	Evidence []Quote  `json:"evidence"`
	Remedy   string   `json:"remedy"`
	Title    string   `json:"title" schema:"optional"` // what the name means
	// Proven is set if a line proves the cause, such as a full disk, even if the failure point is undecided.
	Proven bool `json:"proven" schema:"optional"`
	// Suggested is set if a line fits several causes, including this one, and nothing favours any of them.
	Suggested bool   `json:"suggested,omitempty"`
	Rule      string `json:"rule,omitempty"` // the rule of the Raft paper that this breaks, if any

	Kind CauseKind `json:"kind,omitempty"` // empty in reports of older releases
}

// A Suspect is a hypothesis that was not ruled out. Scores range from 0 to 1 and are comparable within an episode. They are
// not probabilities.
type Suspect struct {
	Name  string  `json:"name"`
	Score float64 `json:"score"`
}

// A Place is how far the stuck entry got with one node. A gate is a step that every write must pass, such as sent, received
// or matched.
type Place struct {
	Node     string   `json:"node"`
	Leader   bool     `json:"leader"`
	Voter    bool     `json:"voter"`
	Logged   bool     `json:"logged"`
	Gate     string   `json:"gate"`   // the gate at which the entry stopped, or "matched"
	Status   string   `json:"status"` // passed, late, blocked, unknown, down
	Summary  string   `json:"summary"`
	Passed   []string `json:"passed"` // gates passed, in order
	Evidence []Quote  `json:"evidence"`

	// IsSendUnseen is set if the message that is missing at Gate was created, and no line shows whether it was sent.
	IsSendUnseen bool `json:"send_unseen,omitempty"`

	// IsSilent is set if the node's log ends just as its responses stop: it is stopped, paused or blocked, unless the log was cut.
	IsSilent bool `json:"silent,omitempty"`

	// Traffic is nil for the leader, without the leader's log, and in reports of older releases.
	Traffic *Traffic `json:"traffic,omitempty"`
}

// Traffic counts the messages between the leader and one follower while an entry waited.
// A count is nil if the log that would show it is missing, or does not log that message type.
type Traffic struct {
	AppendsSent        *int    `json:"appends_sent"` // MsgApp, with those that were held
	AppendsHeld        int     `json:"appends_held"` // created, but never passed to the transport
	AppendsReceived    *int    `json:"appends_received"`
	SnapshotsSent      int     `json:"snapshots_sent"` // MsgSnap, which a follower acknowledges with MsgAppResp too
	ResponsesSent      *int    `json:"responses_sent"` // MsgAppResp, with those that were held
	ResponsesHeld      int     `json:"responses_held"`
	ResponsesReceived  *int    `json:"responses_received"`
	Rejections         int     `json:"rejections"`          // among the responses received
	HeartbeatResponses int     `json:"heartbeat_responses"` // received by the leader
	Match              *uint64 `json:"match"`               // the follower's match index on the leader, at the end

	IsAcknowledged bool `json:"acknowledged,omitempty"` // the leader received an accept that covers the entry

	// WithEntries counts only the appends that carry what the follower lacks. It is set where the other appends are heartbeats.
	WithEntries *ExchangeCounts `json:"with_entries,omitempty"`
}

// ExchangeCounts say how many appends got how far. A count is nil if no log would show it.
type ExchangeCounts struct {
	Sent     *int `json:"sent"`
	Received *int `json:"received"`
	Answered *int `json:"answered"` // the follower sent a response
	Heard    *int `json:"heard"`    // the leader received that response
}

// Where is the position of a line.
type Where struct {
	Source string `json:"source"`
	Line   int64  `json:"line"`
}

// An Episode is one stall, from the first stuck entry to its commit or the end.
type Episode struct {
	Start        *string   `json:"start"`
	End          *string   `json:"end"`
	StartAt      *Where    `json:"start_at"`
	EndAt        *Where    `json:"end_at"`
	Leader       *string   `json:"leader"`
	Term         *uint64   `json:"term"`
	Index        *uint64   `json:"index"`
	Impact       Impact    `json:"impact"`
	FailurePoint *string   `json:"failure_point"`
	Gate         *string   `json:"gate"`
	Summary      string    `json:"summary"`
	Remedy       string    `json:"remedy"` // what to do now, or what would decide
	Suspects     []Suspect `json:"suspects"`
	Causes       []Cause   `json:"causes"`
	Hypotheses   []Finding `json:"hypotheses"`
	Followers    []Place   `json:"followers"`

	System   System   `json:"system" schema:"optional"`
	Remedies []Remedy `json:"remedies" schema:"optional"` // of its causes, the safest first
	Headline string   `json:"headline" schema:"optional"`
	Ongoing  bool     `json:"ongoing" schema:"optional"` // not over when the logs end

	// Served is a line that shows a commit or a served write after the start of an episode without impact. If it is nil, it
	// is unknown whether writes continued.
	Served *Where `json:"served" schema:"optional"`

	// Period numbers the parts of a log between which every voter was in step with the leader, from 1. It orders episodes without
	// comparing the clocks of two nodes, and is 0 if the log has no such parts.
	Period int `json:"period,omitempty"`

	// MemberPoint names the hypothesis that holds for individual members while a quorum commits without them. FailurePoint
	// is then nil, and the episode is not a fault.
	MemberPoint string `json:"member_point,omitempty"`

	// OpenPoints is set in place of FailurePoint or MemberPoint if the stall is proven, but an earlier step on its path is not
	// shown. It lists those steps, and last the one at which the entry is seen to stop.
	OpenPoints []string `json:"open_points,omitzero"`

	// Assumes is set where the episode rests on the absence of a kind of line that the logs never
	// show, such as "the program logs every MsgApp that it sends". It is then likely, not proven.
	Assumes string `json:"assumes,omitempty"`

	// IsTentative is set if the entry is uncommitted at the end of the logs, but is not known to be overdue.
	IsTentative bool `json:"tentative,omitempty"`

	// IsLossUntraced is set if messages go missing between a Ready and a peer's Step, and a trace of calls cannot show where.
	IsLossUntraced bool `json:"loss_untraced,omitempty"`

	// Mistake identifies what a program on a Raft library did wrong, more narrowly than the cause does: snapshot-not-restored,
	// joiner-bootstraps. If it is set, Summary is the answer's headline and Remedy its next step.
	Mistake string `json:"mistake,omitempty"`

	// Span is set for logs with messages. It is nil for the episodes of servers' own logs and status outputs.
	Span *AccountSpan `json:"span,omitempty"`

	// Overdue is set if the episode rests on what the cluster still owes. Explanation is set for the ongoing episode of exactly read logs.
	Overdue     *Overdue     `json:"overdue,omitempty"`
	Explanation *Explanation `json:"explanation,omitempty"`

	// ToDecide is the evidence that would identify the failure point; nil if that is confirmed, or if the episode had no
	// impact.
	ToDecide *Question `json:"to_decide,omitempty"`
}

// A Question requests the evidence that would decide an open verdict: more logs, and a command that queries the system. Text
// in capitals is a placeholder for a value that the logs do not provide.
type Question struct {
	Logs string `json:"logs"` // the log, the lines or the log level that would decide, as a request

	// Run is a read-only command. It is empty if no command would help: a past incident cannot be queried, and no status
	// output lists the messages that were sent.
	Run     string   `json:"run"`
	Shows   string   `json:"shows"`   // what its output contains
	Decides []string `json:"decides"` // hypotheses and causes that the output confirms or rules out
	On      string   `json:"on"`      // where to run it
	Takes   string   `json:"takes"`   // how long it takes
	Heed    string   `json:"heed"`    // caveats: how it can mislead or fail
	Read    bool     `json:"read"`    // raftdiag accepts the output together with the logs
	Collect string   `json:"collect"` // prints a script that gathers such outputs and the logs of all nodes; empty if none does
}

// A Remedy is one way to fix a cause in the system that wrote the logs. Text in capitals, such as MEMBER_ID, is a
// placeholder for a value that the logs do not provide.
type Remedy struct {
	Cause    string       `json:"cause"` // a name from the cause catalogue
	Title    string       `json:"title"`
	Destroys string       `json:"destroys"` // what is lost even if it succeeds; empty if nothing
	NotWhen  string       `json:"not_when"` // when not to do it
	Keep     string       `json:"keep"`     // whose data must be kept
	Steps    []RemedyStep `json:"steps"`
	Versions string       `json:"versions"` // of the system, where it matters
	Source   string       `json:"source"`   // the URL of its official documentation, if any

	If    string `json:"if,omitempty"`    // its precondition, if the cause is not proven
	Tried string `json:"tried,omitempty"` // the servers on which a drill has run it; empty if none has

	// The parts of a Title that has a condition.
	When          string `json:"when,omitempty"`
	Action        string `json:"action,omitempty"`
	IsSpecialCase bool   `json:"special_case,omitempty"` // another remedy is the usual one
}

// Origin returns a clause that states whether the remedy was tested.
func (r *Remedy) Origin() string {
	switch {
	case r.Tried != "":
		return "tested on " + r.Tried
	case r.Source != "":
		return "from the documentation, untested"
	}
	return "untested"
}

// A RemedyStep is one action or check of a remedy.
type RemedyStep struct {
	Run      string `json:"run"`      // the command as typed, if there is one
	Does     string `json:"does"`     // what it does, and where to run it
	Destroys string `json:"destroys"` // what this step destroys; empty if nothing

	// The parts of a Does that states where to run the step.
	Place    string `json:"place,omitempty"` // as in "on m1, one at a time"
	On       string `json:"on,omitempty"`    // the nodes in Place
	Action   string `json:"action,omitempty"`
	ReadOnly bool   `json:"read_only,omitempty"`
}

// Harmless is a kind of line that looks alarming and is not the cause here.
type Harmless struct {
	System System `json:"system"`
	Kind   string `json:"kind"` // the text that identifies the line
	Level  string `json:"level"`
	Times  int64  `json:"times"`
	First  Quote  `json:"first"`
	Why    string `json:"why"`
	Unless string `json:"unless"` // when it would matter
}

// A Note is a relevant observation that is not a fault, such as entries of an older term that correctly wait for an entry of
// the leader's own term.
type Note struct {
	Name     string  `json:"name"`
	Summary  string  `json:"summary"`
	Evidence []Quote `json:"evidence"`
}

// Ledgers are a group's tables of message counts, terms, membership and clock offsets.
type Ledgers struct {
	Pairs      []PairRow   `json:"pairs"`
	Leadership []TermRow   `json:"leadership"`
	Membership []MemberRow `json:"membership"`
	Clocks     []ClockRow  `json:"clocks"`
}

// A PairRow counts the messages of one type between two nodes. Lost counts those proven lost, and Open those whose fate is
// unknown.
type PairRow struct {
	From      string `json:"from"`
	To        string `json:"to"`
	Type      string `json:"type"`
	Sent      int64  `json:"sent"`
	Delivered int64  `json:"delivered"`
	Lost      int64  `json:"lost"`
	Open      int64  `json:"open"`
	Refused   int64  `json:"refused"`
	First     *Where `json:"first"`
	Last      *Where `json:"last"`
}

// LogEnd is the [TermRow.Ended] of a leadership that lasts until the end of the logs.
const LogEnd = "log end"

// A TermRow is one term's election and leadership.
type TermRow struct {
	Term       uint64   `json:"term"`
	Leader     *string  `json:"leader"`
	Candidates []string `json:"candidates"`
	Grants     []string `json:"grants"` // voter for candidate, as "2 for 1"
	Refusals   []string `json:"refusals"`
	Ended      string   `json:"ended"`
	At         *Where   `json:"at"`
	From       *string  `json:"from,omitempty" schema:"optional"` // the earliest time at which the leader is known to lead
	To         *string  `json:"to,omitempty" schema:"optional"`   // until when it led, or believed that it did; nil at the end of the logs
}

// A MemberRow is one node's view of the voters.
type MemberRow struct {
	Node   string   `json:"node"`
	Voters []string `json:"voters"`
	From   string   `json:"from"` // config, progress or seen
	At     *Where   `json:"at"`
}

// A ClockRow bounds how far the clock of To is ahead of From's, in
// nanoseconds, over the paired messages.
type ClockRow struct {
	From    string   `json:"from"`
	To      string   `json:"to"`
	Low     *int64   `json:"low_ns"`
	High    *int64   `json:"high_ns"`
	DriftPM *float64 `json:"drift_ppm"`
	Grade   string   `json:"grade"` // accurate, approximate, one-way, none, contradictory
	Pairs   int      `json:"pairs"`
	Steps   int      `json:"steps"`
}

// Verdict returns what the episode means for its group: Fault if its failure point is
// confirmed or narrowed to its open points, or if writes keep failing or a broken rule stops them;
// Degraded if it cost no write, and else Undecided.
func (e *Episode) Verdict() RunVerdict {
	isExplained := e.Overdue != nil || e.Explanation != nil && e.Explanation.Deviation != nil
	switch {
	case e.isLocated(), isExplained && e.Impact == Blocked:
		return Fault
	case e.Impact == NoImpact:
		return Degraded
	}
	return Undecided
}

// isLocated reports whether writes are seen to stop at some step.
func (e *Episode) isLocated() bool {
	return e.FailurePoint != nil || len(e.OpenPoints) > 0 && e.Impact != NoImpact
}

// IsOngoing reports whether no line shows that the episode ended.
func (e *Episode) IsOngoing() bool { return e.End == nil && e.EndAt == nil }

// Verdict returns what the violation means for its group: Unsafe or Fault.
func (v *Violation) Verdict() RunVerdict {
	if v.Unsafe {
		return Unsafe
	}
	return Fault
}

// stallsOnlyMembers reports whether e shows that the explaining deviation cost no write. Of those in the calls into a library, only a
// lost message is confined to the members that miss it.
func (r *Replay) stallsOnlyMembers(e Episode) bool {
	isOfLostMessage := e.IsOngoing() && e.MemberPoint != "" && r.Deviations[0].Loss != nil
	return e.Impact == NoImpact && (r.Contract == "" || isOfLostMessage)
}

// Rank returns the worst verdict of the group's breaches, violations and episodes, or Healthy if it
// has none. A deviation that explains a failure is a fault, unless it cost no write. It does not read g.Verdict.
func (g *Group) Rank() RunVerdict {
	worst := Healthy
	if len(g.Breaches()) > 0 {
		worst = Degraded
	}
	if g.Replay.IsExplained() && !slices.ContainsFunc(g.Episodes, g.Replay.stallsOnlyMembers) {
		worst = Fault
	}
	if g.Stress != nil && g.Stress.Outcome.Verdict().Worse(worst) {
		worst = g.Stress.Outcome.Verdict()
	}

	for i := range g.Violations {
		if v := g.Violations[i].Verdict(); v.Worse(worst) {
			worst = v
		}
	}

	for i := range g.Episodes {
		if v := g.Episodes[i].Verdict(); v.Worse(worst) {
			worst = v
		}
	}
	return worst
}

// WorstEpisode returns the group's most severe episode, or nil if it has none. The criteria, in order, are: a confirmed
// failure point, any impact on writes, being ongoing, and failed writes. The first episode wins a tie.
func (g *Group) WorstEpisode() *Episode {
	var worst *Episode
	for i := range g.Episodes {
		if e := &g.Episodes[i]; worst == nil || e.severity() > worst.severity() {
			worst = e
		}
	}
	return worst
}

func (e *Episode) severity() int {
	n := 0
	if e.isLocated() {
		n += 8
	}
	if e.Impact != NoImpact {
		n += 4
	}
	if e.IsOngoing() {
		n += 2
	}
	if e.Impact == Blocked || e.Impact == Lost {
		n++
	}
	return n
}

// A HistoryRow counts the incidents of one cause, or the events of one kind, over the whole logs.
type HistoryRow struct {
	Kind      string `json:"kind"`    // a cause of the catalogue, or one of the kinds below
	IsRoutine bool   `json:"routine"` // it is not a fault
	Count     int    `json:"count"`

	// Set for incidents only: their cause as a sentence in the past tense, and their lowest certainty.
	Says      string    `json:"says,omitempty"`
	Certainty Certainty `json:"certainty,omitempty"`

	First  *string     `json:"first"` // RFC 3339; nil if the logs have no timestamps
	Last   *string     `json:"last"`  // when the newest began
	LastAt Where       `json:"last_at"`
	Days   []DayCount  `json:"days"`  // in order, without those on which nothing happened
	Nodes  []NodeCount `json:"nodes"` // highest count first

	// The longest period without a leader in any of the incidents, in RFC 3339; nil if there was none, or it has not ended.
	LeaderlessFrom *string `json:"leaderless_from,omitempty"`
	LeaderlessTo   *string `json:"leaderless_to,omitempty"`
}

// A DayCount is the number of occurrences on one day.
type DayCount struct {
	Day   string `json:"day"` // 2006-01-02, in UTC
	Count int    `json:"count"`
}

// A NodeCount is the number of occurrences on one node.
type NodeCount struct {
	Node  string `json:"node"`
	Count int    `json:"count"`
}

// The kinds of a HistoryRow that are not causes. The What of a [Maintenance] line is a kind too.
const (
	KindIncident      = "incident"      // no line identifies its cause
	KindOutage        = "outage"        // writes were blocked, and no line proves why
	KindLeaderChange  = "leader-change" // unplanned; its node is the leader that was replaced
	KindHandover      = "handover"      // a change of leader after a transfer or a clean shutdown
	KindStart         = "start"         // the first start of a node that is not known to have run before
	KindRestart       = "restart"
	KindStop          = "stop"
	KindMemberAdded   = "member-added"
	KindMemberRetired = "member-retired" // it was removed on purpose
)

// A TestOutcome records whether logs come from a run of a Go test, and how that run ended.
type TestOutcome string

// The outcomes of a test run.
const (
	NoTest         TestOutcome = ""           // the logs are not known to come from a test
	TestUnfinished TestOutcome = "unfinished" // still running, skipped, or its output is cut off
	TestPassed     TestOutcome = "passed"
	TestFailed     TestOutcome = "failed" // also by a panic or a timeout
)

// IsFinished reports whether the run has ended, so that its output is complete.
func (o TestOutcome) IsFinished() bool { return o == TestPassed || o == TestFailed }

// A TestRunner is the program that ran a test which is in neither Go nor Rust.
type TestRunner string

// The runners. More may be added.
const (
	Pytest       TestRunner = "pytest"
	Maven        TestRunner = "maven"
	Gradle       TestRunner = "gradle"
	JUnitReport  TestRunner = "junit"   // any other that wrote JUnit XML
	PlainCommand TestRunner = "command" // only the exit code of a command is known, and it may have run no test
)

// A TestRun is one run of a test. The zero value means that the logs do not come from a test.
type TestRun struct {
	Outcome TestOutcome `json:"outcome"`
	Package string      `json:"package,omitempty"`
	Name    string      `json:"name,omitempty"`   // TestA or TestA/case; empty if unknown
	IsRust  bool        `json:"rust,omitempty"`   // Package is then the crate name of a cargo target, or nextest's ID for that
	Runner  TestRunner  `json:"runner,omitempty"` // under Pytest, Package is the test's file

	// Rerun is the shell command that runs a failed test alone. It is empty if that is not known, and in a redacted report.
	Rerun string `json:"rerun,omitempty"`

	// Unsplit is set if the output does not show which test printed the lines, so that they may be another test's. It says how to
	// get an output that does.
	Unsplit string `json:"unsplit,omitempty"`

	// These are set where the output shows several runs of the test, as with go test -count.
	Number   int `json:"number,omitempty"` // of this run, from 1
	Runs     int `json:"runs,omitempty"`
	Failures int `json:"failures,omitempty"` // how many of the runs failed

	// LastLine is the time of the run's last log line, in RFC 3339. It is set in a report on several runs.
	LastLine string `json:"last_line,omitempty"`

	// Failure is nil unless the test's output shows why the run failed.
	Failure *TestFailure `json:"failure,omitempty"`
}

// A TestFailure is the reason that a failed test printed.
type TestFailure struct {
	Message  string    `json:"message"`            // "raft_test.go:241: ...", the line of log.Fatal, or "panic: ..."
	IsPanic  bool      `json:"is_panic"`           // also a fatal error of the runtime, but not the timeout of go test
	Location *Location `json:"location,omitempty"` // of a panic: the top frame in the user's code
	Shown    Quote     `json:"shown"`              // the line of the output

	Context *FailureContext `json:"-"` // an input of the diagnosis; may be nil
}

// A FailureContext is what a test's output shows beyond the message of its failure.
type FailureContext struct {
	Package    string      // the import path of the test; empty if unknown
	Deviations []Deviation // the panic, hang or data race in its stacks, best first
	Goroutines []Stack     // those of the test when it failed, if run --trace took their stacks
}

// A TestTimeout describes a test binary that exceeded the -timeout of go test.
type TestTimeout struct {
	Limit   time.Duration // for all runs of the package together
	Ran     time.Duration // how long the test that was running had taken
	Blocked []BlockedCall // the most suspect first
}

// IsHang reports whether the running test used a large part of the limit. If not, earlier runs used it up.
func (t *TestTimeout) IsHang() bool { return t.Ran >= min(t.Limit/4, time.Minute) }

// A BlockedCall is a place in a program at which goroutines wait.
type BlockedCall struct {
	Call       string // such as sync.(*Mutex).Lock, or chan send
	Function   string // the program's function that makes the call
	Position   string // FILE:LINE
	Goroutines int
	IsTest     bool // it is the goroutine of a test function
}

// IsOfTest reports whether the group's lines come from a test, whatever its outcome.
func (g *Group) IsOfTest() bool { return g.Test != "" || g.TestRun.Outcome != NoTest }
