package model

import "slices"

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
	Schema  string      `json:"schema"`                   // version of this form
	Verdict *RunVerdict `json:"verdict"`                  // the worst of the groups' verdicts; null if no input yielded a Raft event
	Summary string      `json:"summary"`                  // the worst finding, in one sentence
	Answer  *Answer     `json:"answer" schema:"optional"` // the answer of the worst affected group; null if no input yielded a Raft event
	Inputs  []Input     `json:"inputs"`                   // what was read
	Groups  []Group     `json:"groups"`                   // the findings of each Raft group

	// Notes are remarks on the inputs as a whole: what could not be attributed, ranges that do not overlap.
	Notes []string `json:"notes"`

	// RoutineNotes are those of Notes that only say how an input was read, and limit no answer. The first screen leaves them out.
	RoutineNotes []string `json:"-"`
	// UnreadNotes are those of Notes that count unrecognised lines. They do not limit a fault that other lines show.
	UnreadNotes []string `json:"-"`

	System   System     `json:"system" schema:"optional"`   // the system that wrote the logs; empty if unknown, or if there are several
	Harmless []Harmless `json:"harmless" schema:"optional"` // lines that look alarming and are not the cause, the most alarming first
	Headline string     `json:"headline" schema:"optional"` // the worst finding in a few words
	Ongoing  bool       `json:"ongoing" schema:"optional"`  // whether an episode is still in progress when the logs end

	// ShowsPayloads is set if the outputs for people are to show credentials, as its quotes then show payloads.
	ShowsPayloads bool `json:"-"`

	// Stopped is set if nothing was read, and some regular kinds of line stop before the logs end.
	Stopped *StoppedLines `json:"stopped,omitempty"`

	// HealthyGroups are the healthy groups except the first, if there are more than 1,000 groups; these are omitted from groups.
	//
	// Only the JSON form has them. They are the groups that are [Group.Short].
	HealthyGroups []HealthyGroup `json:"healthy_groups,omitempty"`
}

// MostWhole is the maximum number of groups for which a report keeps every detail. Beyond it, all healthy groups except the
// report's first group are reduced to a summary; see [Group.Short].
const MostWhole = 1000

// MostTables is the maximum number of groups for which healthy groups keep their member tables. The first group always keeps
// its table.
const MostTables = 16

// A HealthyGroup is a healthy group among more than 1,000.
//
// That limit is [MostWhole].
type HealthyGroup struct {
	Group   string `json:"group"`   // its name
	Summary string `json:"summary"` // the finding in a sentence
}

// Short reports whether the group was reduced to its name, verdict and summary; see [MostWhole].
func (g *Group) Short() bool { return g.Verdict == Healthy && g.Nodes == nil && g.Hypotheses == nil }

// An Input is one source and what was read from it.
type Input struct {
	Source        string  `json:"source"`                 // file name as given or found, or - for standard input
	Node          *string `json:"node"`                   // the node that wrote it; null if unknown or several
	Format        string  `json:"format"`                 // how it was read; empty if not recognised
	Lines         int64   `json:"lines"`                  // lines read
	Events        int64   `json:"events"`                 // facts read from them
	Garbled       int64   `json:"garbled"`                // lines that begin like a Raft line and cannot be read
	Unknown       int64   `json:"unattributed"`           // events that could not be attributed to a node
	First         *string `json:"first"`                  // earliest time, RFC 3339; null without times
	Last          *string `json:"last"`                   // latest time
	LastLine      string  `json:"last_line,omitempty"`    // time of the last line, if unrelated lines follow the last Raft event
	IsDateGuessed bool    `json:"date_guessed,omitempty"` // its lines print no year, or no date
	Incarnation   int     `json:"incarnations"`           // runs of the process
	Error         *string `json:"error"`                  // why nothing, or not all, was read; null if all went well

	// System is the system that wrote it, or the distribution that runs it (raftdiag explain systems); empty if unknown; later releases may
	// add names.
	System System `json:"system" schema:"optional"`

	// Missed is how many of its first 8192 lines mention Raft and were not recognised; counted only if fewer than a third of all lines were
	// recognised, else 0.
	Missed int64 `json:"missed" schema:"optional"`

	// IsHeuristic is set if no exact rule recognised a line: all its events were parsed heuristically.
	IsHeuristic bool `json:"heuristic,omitempty"`

	// IsPassedOver is set for another program's file that was found among server logs, and skipped; such inputs come last.
	IsPassedOver bool `json:"passed_over,omitempty"`

	// WithoutRaft is set if nothing was read, and the log is of a known program without Raft.
	WithoutRaft *WithoutRaft `json:"without_raft,omitempty"`

	// LastError is set if nothing was read, and one of the last lines reports an error.
	LastError *LastError `json:"last_error,omitempty"`

	// LastText is the last line of standard input, if that has neither an event nor an error.
	LastText *Quote `json:"last_text,omitempty"`
}

// WithoutRaft describes a program that elects a leader without Raft, such as ZooKeeper, or a test runner's output in which no node ran.
type WithoutRaft struct {
	Program string `json:"program"` // its name
	Says    string `json:"says"`    // what it does in place of Raft, in whole sentences
	Hint    string `json:"hint"`    // where to look instead
}

// StoppedLines are a hint at a stall in logs whose meaning is unknown.
type StoppedLines struct {
	Lines []Quote  `json:"lines"` // the last line of each kind that stopped
	Run   []string `json:"run"`   // the commands that read the logs through a mapping
}

// A Group holds the findings of one Raft group.
type Group struct {
	// BadGuess is set if its findings were withdrawn, and says why. The answer has it as the problem of its [Guess].
	BadGuess string `json:"-"`

	// Server is set if the answer is to be made from these findings, and not from the episodes.
	Server *ServerFindings `json:"-"`

	// VerdictOfFindings is set if its answer has made Verdict worse. The answer is made from this one.
	VerdictOfFindings RunVerdict `json:"-"`

	Group   string     `json:"group"`            // its name; may be empty
	Verdict RunVerdict `json:"verdict"`          // the worst of what was found in it
	Summary string     `json:"summary"`          // the same in one sentence
	Answer  *Answer    `json:"answer,omitempty"` // the answer for this group; absent in reports of older releases
	Test    string     `json:"test,omitempty"`   // the Go test that failed, where these are its logs; else absent

	// Alike is how many groups with the same finding it represents, including itself; 0 or 1 for itself only.
	Alike int `json:"alike"`

	Voters     []string           `json:"voters"`                     // the voters, as far as known
	Nodes      []NodeState        `json:"nodes"`                      // the state of each node at the end of its log
	Hypotheses []HypothesisResult `json:"hypotheses"`                 // all eight, in the order of the gates, over the whole log
	Violations []Violation        `json:"violations"`                 // impossible states
	Episodes   []Episode          `json:"episodes"`                   // stalls, in order of time
	Notes      []Note             `json:"notes"`                      // observations that are not faults
	Ledgers    Ledgers            `json:"ledgers"`                    // message counts, elections, membership and clock offsets
	Headline   string             `json:"headline" schema:"optional"` // the worst finding in a few words
	Ongoing    bool               `json:"ongoing" schema:"optional"`  // whether an episode is still in progress when the logs end

	// Lanes have the activity of each node over time; only for the worst affected group, from raftdiag analyze, and if the logs have
	// timestamps.
	Lanes []Lane `json:"lanes" schema:"optional"`

	// Incidents are the episodes that overlap, joined into incidents, the oldest first; set for logs with messages and for recordings.
	Incidents []Incident `json:"incidents,omitzero"`

	// Latency is absent unless the logs time several committed writes, and for the healthy ones of more than 16 groups.
	Latency *Latency `json:"latency,omitempty"`

	// Members has the status of each member at the end of the logs; of more than 16 groups, healthy ones but for the first have none.
	//
	// That limit is [MostTables].
	Members Members `json:"members,omitzero"`

	// Accounts is set for a program's exactly read logs with timestamps; absent where members is.
	Accounts *Accounts `json:"accounts,omitempty"`

	// Audit has the invariants of Raft over the whole run; set for a program's exactly read logs that are no trace;
	// absent where members is.
	Audit *Audit `json:"audit,omitempty"`

	// Allowed has the findings that --allow has accepted; they count for neither the verdict nor the answer.
	Allowed []AllowedFinding `json:"allowed,omitzero"`

	// IsStatusInferred is set if the statuses of its members are inferred from the logs of an untested or unidentified server; no recording
	// confirms them, so screens show last_role instead.
	IsStatusInferred bool `json:"status_inferred,omitempty"`

	// LastErrors has the last fatal or storage error of each node that logs one; absent where members is.
	LastErrors []LastError `json:"last_errors,omitzero"`

	// IsInstrumented is set if the program's author made it log Raft messages or proposals, and the advice is about its code; absent
	// otherwise.
	IsInstrumented bool `json:"instrumented,omitempty"`

	// Library is the Raft library of an instrumented program, whose terms the advice uses; absent if neither its trace nor its log shows
	// one.
	Library System `json:"library,omitempty"`

	// MessageNames are the program's own names for MsgApp and MsgAppResp; set only if its logs identify no library, and name its messages
	// as none does; the advice then uses the terms of the Raft paper.
	MessageNames map[string]string `json:"message_names,omitempty"`

	// TestRun is the run of a Go test that wrote these logs; absent for other logs.
	TestRun TestRun `json:"test_run,omitzero"`

	// Stress is set for the worst group in the folder of a run of raftdiag stress.
	Stress *StressRun `json:"stress,omitempty"`

	// Explanation is what a program's logs add to the outcome of a failed run of raftdiag stress.
	Explanation *Explanation `json:"explanation,omitempty"`

	// Replay is absent unless the logs are the trace of a hand-written Raft, or of the calls into a library.
	Replay *Replay `json:"replay,omitempty"`

	// LastWrite has the rows H1 to H5 at the end of a trace, whatever its answer; they confirm nothing, and are absent for logs.
	LastWrite []HypothesisRow `json:"last_write,omitzero"`

	IsCommitStatic bool `json:"commit_static,omitempty"` // the logs show a commit index, but never that it advances under a leader

	// History counts the incidents and events of logs without messages by kind, the newest first; absent if there are none.
	History []HistoryRow `json:"history,omitzero"`

	// Messages are up to 200 messages around the beginning of the incident, where lanes are and the logs show messages.
	Messages []MessageRow `json:"messages" schema:"optional"`

	// ToDecide is what would decide the hypotheses that are unknown; absent if none is.
	ToDecide *Question `json:"to_decide,omitempty"`
}

// A NodeState is the state of a node at the end of its log.
type NodeState struct {
	Node    string  `json:"node"`       // the node
	Logged  bool    `json:"logged"`     // whether its own log is among the inputs
	Role    string  `json:"role"`       // its Raft role, or Unknown
	Term    *uint64 `json:"term"`       // its term
	Commit  *uint64 `json:"commit"`     // its commit index
	Last    *uint64 `json:"last_index"` // its last index
	Applied *uint64 `json:"applied"`    // its applied index
	Summary string  `json:"summary"`    // further remarks

	Also    []string `json:"also"`    // its other names: IDs and addresses
	Sources []string `json:"sources"` // the inputs that it wrote, if their content shows that

	CountsFromZero bool `json:"-"` // its indexes of 0 are those of the first entry, and not of an empty log
	IsUnattributed bool `json:"-"` // it stands for a log of one of the members, and no line shows of which

	// For the commands of remedies.

	OwnWords   []string `json:"own_words,omitzero"`    // the names, IDs and addresses that it logged for itself, the latest last
	DataDir    string   `json:"data_dir,omitempty"`    // the data directory with which it started last; absent if unknown
	PeerScheme string   `json:"peer_scheme,omitempty"` // the scheme of its peer URL, http or https; absent if unknown

	// ZoneSeconds is how far its timestamps are ahead of the others', because of a time zone, a guessed year or clock skew; the report's
	// times are corrected for it.
	ZoneSeconds int64 `json:"zone_seconds,omitempty"`

	// UnreadLog is an input that is named after it, and in which no line was recognised; set only for a node without events.
	UnreadLog string `json:"unread_log,omitempty"`
}

// HasCommitted reports whether the commit index of the node is known to cover an entry.
func (n *NodeState) HasCommitted() bool {
	return n.Commit != nil && (*n.Commit > 0 || n.CountsFromZero)
}

// A Quote is a line of an input.
type Quote struct {
	Source string `json:"source"` // the input
	Line   int64  `json:"line"`   // the line, from 1

	// Text is the line's text, made safe, capped in length, and masked unless --payloads is set; for a Rust panic, a space and the next
	// line (its message) follow.
	Text string `json:"text"`

	Says string `json:"says,omitempty"` // what it proves, in a few words
	Time string `json:"time,omitempty"` // when it was logged, RFC 3339; absent if the line prints no time
	Node string `json:"node,omitempty"` // the node that logged it; absent if unknown

	// IsHeuristic is set if the line is from a log of Raft messages that was parsed heuristically, and so may be misread; absent otherwise.
	IsHeuristic bool `json:"heuristic,omitempty"`

	// IsDecisive is set for the line of a broken rule that has the wrong value, or the program's own error; absent otherwise.
	IsDecisive bool `json:"decisive,omitempty"`

	// ShowsPayload is set if the outputs for people are to quote the line whole, with the contents of its entries.
	ShowsPayload bool `json:"-"`

	// Masked is Text without its payloads, if the line alone does not show what those are, as for a mapped line. Otherwise it is empty.
	Masked string `json:"-"`
}

// Position returns the source and line of the quote.
func (q Quote) Position() Position { return Position{q.Source, q.Line} }

// A HypothesisResult is the verdict on one hypothesis, with its evidence.
type HypothesisResult struct {
	ID       *string  `json:"id"`       // H1 to H5, or null
	Name     string   `json:"name"`     // the hypothesis
	Verdict  Verdict  `json:"verdict"`  // the verdict
	Summary  string   `json:"summary"`  // why
	Evidence []Quote  `json:"evidence"` // the lines that show it
	Missing  []string `json:"missing"`  // what would settle it, if it is unknown
	Ask      string   `json:"ask"`      // what to do so that it can be settled

	// IsConsequence is set if it is ruled out only because what the logs show of it follows from an impossible state.
	IsConsequence bool `json:"consequence,omitempty"`
}

// A Violation is an impossible state: one that a correct Raft cannot reach.
type Violation struct {
	Name     string   `json:"name"`                    // its name
	Nodes    []string `json:"nodes"`                   // the nodes involved
	Summary  string   `json:"summary"`                 // the details of this case
	Evidence []Quote  `json:"evidence"`                // the lines that show it
	Unsafe   bool     `json:"unsafe"`                  // whether it breaks a safety property of Raft
	Remedy   string   `json:"remedy"`                  // what to do now
	Title    string   `json:"title" schema:"optional"` // what the name means

	// Rule is the rule of the Raft paper that code with this finding breaks; absent for other findings.
	Rule string `json:"rule,omitempty"`

	// SelfReported is set if the program's own check found it, so it does not depend on how lines were attributed; absent otherwise.
	SelfReported bool `json:"self_reported,omitempty"`

	// Mistake is as in an episode.
	Mistake string `json:"mistake,omitempty"`

	// Explanation is as in an episode; set if exactly read logs show what led to it.
	Explanation *Explanation `json:"explanation,omitempty"`
}

// A Cause is the underlying reason for a failure point.
type Cause struct {
	Name     string   `json:"name"`                    // a cause that raftdiag explain knows; later releases may add names
	Nodes    []string `json:"nodes"`                   // the nodes that it concerns
	Summary  string   `json:"summary"`                 // the details of this case
	Evidence []Quote  `json:"evidence"`                // the lines that show it
	Remedy   string   `json:"remedy"`                  // what to do about it
	Title    string   `json:"title" schema:"optional"` // what the name means
	// Proven is set if a line proves it, such as a full disk, also where the failure point stays open.
	Proven bool `json:"proven" schema:"optional"`
	// Suggested is set if the evidence fits it and other causes equally; absent otherwise.
	Suggested bool `json:"suggested,omitempty"`

	// Rule is the rule of the Raft paper that code with this finding breaks; absent for other findings.
	Rule string `json:"rule,omitempty"`

	// Kind is how it is known: a line states it, the messages or data prove it, or it is inferred from symptoms.
	Kind CauseKind `json:"kind,omitempty"`
}

// A Suspect is a hypothesis that was not ruled out.
type Suspect struct {
	Name  string  `json:"name"`  // the hypothesis
	Score float64 `json:"score"` // from 0 to 1, and comparable within one episode; no probability
}

// A Place is how far the stuck entry got on one voter; a gate is a step that every write must pass, such as sent, received or matched.
type Place struct {
	Node     string   `json:"node"`     // the voter
	Leader   bool     `json:"leader"`   // whether it is the leader
	Voter    bool     `json:"voter"`    // whether it has a vote
	Logged   bool     `json:"logged"`   // whether its own log is among the inputs
	Gate     string   `json:"gate"`     // the stage at which the entry stopped, or matched
	Status   string   `json:"status"`   // the outcome of that stage
	Summary  string   `json:"summary"`  // why
	Passed   []string `json:"passed"`   // the gates that it passed, in order
	Evidence []Quote  `json:"evidence"` // the lines that show it

	// IsSendUnseen is set if the message that is missing at the gate was created, and no line shows whether it was sent.
	IsSendUnseen bool `json:"send_unseen,omitempty"`

	// IsSilent is set if its log ends just as its responses stop: it is stopped, paused or blocked, unless the log was cut.
	IsSilent bool `json:"silent,omitempty"`

	// Traffic counts the messages between the leader and this follower; absent for the leader, and without the leader's log.
	Traffic *Traffic `json:"traffic,omitempty"`
}

// Traffic has the message counts between the leader and one follower while the entry waited; a count is null if no log would show it.
type Traffic struct {
	AppendsSent     *int `json:"appends_sent"`     // MsgApp created by the leader, with those that were held
	AppendsHeld     int  `json:"appends_held"`     // those of them that were never passed to the transport
	AppendsReceived *int `json:"appends_received"` // MsgApp received by the follower

	// SnapshotsSent is the number of MsgSnap created by the leader, which a follower acknowledges with MsgAppResp too.
	SnapshotsSent int `json:"snapshots_sent"`

	ResponsesSent      *int    `json:"responses_sent"`      // MsgAppResp created by the follower, with those that were held
	ResponsesHeld      int     `json:"responses_held"`      // those of them that were never passed to the transport
	ResponsesReceived  *int    `json:"responses_received"`  // MsgAppResp received by the leader
	Rejections         int     `json:"rejections"`          // those of them that reject the append
	HeartbeatResponses int     `json:"heartbeat_responses"` // MsgHeartbeatResp received by the leader
	Match              *uint64 `json:"match"`               // the follower's match index on the leader, at the end

	IsAcknowledged bool `json:"acknowledged,omitempty"` // the leader received an accept that covers the entry, whether or not it counted it

	// WithEntries counts only the appends that carry what the follower lacks; set where the other appends are heartbeats.
	WithEntries *ExchangeCounts `json:"with_entries,omitempty"`
}

// ExchangeCounts say how many appends got how far; a count is null if no log would show it.
type ExchangeCounts struct {
	Sent     *int `json:"sent"`     // sent by the leader
	Received *int `json:"received"` // received by the follower
	Answered *int `json:"answered"` // the follower sent a response
	Heard    *int `json:"heard"`    // the leader received that response
}

// Where is the position of a line, without its text.
type Where struct {
	Source string `json:"source"` // the input
	Line   int64  `json:"line"`   // the line, from 1
}

// An Episode is one stall, from the first stuck entry to its commit or the end.
type Episode struct {
	Start        *string            `json:"start"`         // RFC 3339, or null without clocks
	End          *string            `json:"end"`           // RFC 3339, or null without clocks or while it lasts
	StartAt      *Where             `json:"start_at"`      // the line at which it begins
	EndAt        *Where             `json:"end_at"`        // the line at which it ends; null while it lasts
	Opening      []Quote            `json:"-"`             // the line of StartAt, if no cause or hypothesis has evidence
	Leader       *string            `json:"leader"`        // the leader whose entry is stuck
	Term         *uint64            `json:"term"`          // the term
	Index        *uint64            `json:"index"`         // the index of the first stuck entry
	Impact       Impact             `json:"impact"`        // what it cost
	FailurePoint *string            `json:"failure_point"` // a hypothesis that is confirmed, else null
	Gate         *string            `json:"gate"`          // the gate at which the quorum is lost; it gives no-delivery its direction
	Summary      string             `json:"summary"`       // what happened, in one sentence
	Remedy       string             `json:"remedy"`        // what to do now, or what would decide
	Suspects     []Suspect          `json:"suspects"`      // hypotheses not ruled out, best first
	Causes       []Cause            `json:"causes"`        // causes, best first
	Hypotheses   []HypothesisResult `json:"hypotheses"`    // all eight, in the order of the gates
	Followers    []Place            `json:"followers"`     // each voter's place

	System   System   `json:"system" schema:"optional"`   // the system whose logs show it; empty if unknown
	Remedies []Remedy `json:"remedies" schema:"optional"` // ways to repair its causes in that system, the safest first
	Headline string   `json:"headline" schema:"optional"` // what happened, in a few words
	Ongoing  bool     `json:"ongoing" schema:"optional"`  // whether it is still in progress when the logs end

	// Served is a line that shows a commit or a served write after the episode began, if it blocked no write; null if there is none, in
	// which case it is unknown whether writes continued.
	Served *Where `json:"served" schema:"optional"`

	// Period is the number, from 1, of its part of the logs, between two moments at which every voter was in step with the leader; it
	// orders episodes without comparing the clocks of two nodes, and is absent if the logs have no such parts.
	Period int `json:"period,omitempty"`

	// MemberPoint is the hypothesis that holds for single members, where a quorum commits without them; failure_point is then null, and the
	// episode is not a fault.
	MemberPoint string `json:"member_point,omitempty"`

	// OpenPoints is set in place of failure_point or member_point if the stall is proven, but an earlier step on the path is not shown:
	// those steps, and last the one at which the entry is seen to stop.
	OpenPoints []string `json:"open_points,omitzero"`

	// Basis is as in a finding, for its symptom and its hypothesis; absent in reports of older releases.
	Basis Basis `json:"basis,omitempty"`

	// Assumes is what the program must log for the episode to hold, such as "the program logs every MsgApp that it sends", where it rests
	// on a kind of line that the logs never show; it is then likely, not proven; absent if the lines prove it.
	Assumes string `json:"assumes,omitempty"`

	// IsTentative is set if its entry is not committed where the logs end, and has not been shown to wait for too long.
	IsTentative bool `json:"tentative,omitempty"`

	// IsLossUntraced is set if messages go missing between a Ready and a peer's Step, and the trace cannot show where.
	IsLossUntraced bool `json:"loss_untraced,omitempty"`

	// Mistake is what a program on a Raft library did wrong, such as snapshot-not-restored or joiner-bootstraps; summary is then the
	// answer's headline, and remedy its next step; absent if only the cause is known.
	Mistake string `json:"mistake,omitempty"`

	// Span is set for logs with messages; absent for the episodes of servers' own logs and status outputs.
	Span *AccountSpan `json:"span,omitempty"`

	// Overdue is set if the episode rests on what is still owed at the end of the logs.
	Overdue *Overdue `json:"overdue,omitempty"`

	// Explanation is set for the ongoing episode of exactly read logs; absent unless the answer is about this episode, and a rule or an
	// error says more.
	Explanation *Explanation `json:"explanation,omitempty"`

	// Stretch is the code in which its messages end; absent unless it lasts, and the program logs the documented statements.
	Stretch *Stretch `json:"stretch,omitempty"`

	// ToDecide is what would name the failure point; absent if it is confirmed, or if the episode cost nothing.
	ToDecide *Question `json:"to_decide,omitempty"`
}

// A Question is what would settle an undecided verdict: more logs, and a command that queries the system; words in capitals are
// placeholders for values that the logs do not show.
type Question struct {
	Logs string `json:"logs"` // the log, the lines or the log level that would decide, as a request

	// Run is a command that only reads, as typed; empty where no command decides: a past incident cannot be queried, and no status output
	// lists the messages that were sent.
	Run     string   `json:"run"`
	Shows   string   `json:"shows"`   // what its output has
	Decides []string `json:"decides"` // the hypotheses and causes that the output confirms or rules out
	On      string   `json:"on"`      // where to run it
	Takes   string   `json:"takes"`   // how long it takes if the nodes respond
	Heed    string   `json:"heed"`    // pitfalls: how it can mislead or fail; empty if there are none
	Read    bool     `json:"read"`    // whether raftdiag reads the output, given beside the logs

	// Collect is the command that prints a script which gathers such outputs and the logs of all nodes; empty if none does.
	Collect string `json:"collect"`
}

// A Remedy is one way to repair a cause in the system that wrote the logs; words in capitals, such as MEMBER_ID, are placeholders for
// values that the logs do not show.
type Remedy struct {
	Cause    string       `json:"cause"`    // the cause, by its name in the catalogue; empty for what helps to find one
	Title    string       `json:"title"`    // what is done, in one line
	Destroys string       `json:"destroys"` // what is lost even if all goes well; empty if nothing
	NotWhen  string       `json:"not_when"` // when not to do it
	Keep     string       `json:"keep"`     // whose data must stay
	Steps    []RemedyStep `json:"steps"`    // what to do, in order
	Versions string       `json:"versions"` // the versions of the system that it is for; empty if all
	Source   string       `json:"source"`   // address of the page that describes it; empty if no official page does

	If    string `json:"if,omitempty"`    // what must be true for it, where its cause is not proven
	Tried string `json:"tried,omitempty"` // the servers on which a drill has run it; absent if none has

	When          string `json:"when,omitempty"`         // the condition in its title
	Action        string `json:"action,omitempty"`       // the rest of a title that has a condition
	IsSpecialCase bool   `json:"special_case,omitempty"` // whether another remedy is the usual one

	On        string `json:"-"` // see Heading
	IsForHost bool   `json:"-"` // see AnswerStep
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
	Run      string `json:"run"`      // the command as typed; empty where there is none
	Does     string `json:"does"`     // what it does, and where to run it
	Destroys string `json:"destroys"` // what this step destroys; empty if nothing

	Place    string `json:"place,omitempty"`     // where and how to take the step, such as "on m1, one at a time"
	On       string `json:"on,omitempty"`        // the nodes of that place
	Action   string `json:"action,omitempty"`    // the rest of a text that has a place
	ReadOnly bool   `json:"read_only,omitempty"` // whether the command changes nothing
}

// Harmless is a kind of line that looks alarming and is not the cause here.
type Harmless struct {
	System System `json:"system"` // the system that writes it; empty if unknown
	Kind   string `json:"kind"`   // the words by which the line is known
	Level  string `json:"level"`  // the level at which it was logged; empty if none was printed
	Times  int64  `json:"times"`  // how often it occurs in the logs
	First  Quote  `json:"first"`  // its first occurrence
	Why    string `json:"why"`    // why it is harmless here
	Unless string `json:"unless"` // when to investigate it
}

// A Note is an observation that is not a fault, such as entries of an older term that correctly wait for an entry of the leader's own term.
type Note struct {
	Name     string  `json:"name"`     // its name
	Summary  string  `json:"summary"`  // the details of this case
	Evidence []Quote `json:"evidence"` // the lines that show it

	Basis Basis `json:"-"` // set if an answer may list it as a finding
}

// Ledgers are the message counts, elections, membership and clock offsets of a group.
type Ledgers struct {
	Pairs      []PairRow   `json:"pairs"`      // messages between two nodes, by type
	Leadership []TermRow   `json:"leadership"` // elections and leaders, by term
	Membership []MemberRow `json:"membership"` // the voters according to each node
	Clocks     []ClockRow  `json:"clocks"`     // how far the nodes' clocks differ
}

// A PairRow counts the messages of one type between two nodes.
type PairRow struct {
	From      string `json:"from"`      // sender
	To        string `json:"to"`        // receiver
	Type      string `json:"type"`      // message type, as raftpb names it
	Sent      int64  `json:"sent"`      // sends shown
	Delivered int64  `json:"delivered"` // sends paired with a receipt
	Lost      int64  `json:"lost"`      // sends proven lost
	Open      int64  `json:"open"`      // sends whose outcome the logs do not show
	Refused   int64  `json:"refused"`   // sends that the transport could not deliver
	First     *Where `json:"first"`     // the first
	Last      *Where `json:"last"`      // the last
}

// LogEnd is the [TermRow.Ended] of a leadership that lasts until the end of the logs.
const LogEnd = "log end"

// A TermRow is one term's election and leadership.
type TermRow struct {
	Term       uint64   `json:"term"`                             // the term
	Leader     *string  `json:"leader"`                           // who led, or null
	Candidates []string `json:"candidates"`                       // who campaigned
	Grants     []string `json:"grants"`                           // voter for candidate, as 2 for 1
	Refusals   []string `json:"refusals"`                         // refused votes, and why
	Ended      string   `json:"ended"`                            // how it ended
	At         *Where   `json:"at"`                               // where it begins
	From       *string  `json:"from,omitempty" schema:"optional"` // since when the leader is known to lead, RFC 3339

	// To is the time until which it led, or believed that it did; absent at the end of the logs.
	To *string `json:"to,omitempty" schema:"optional"`
}

// A MemberRow has the voters according to one node.
type MemberRow struct {
	Node   string   `json:"node"`   // the node
	Voters []string `json:"voters"` // its voters
	From   string   `json:"from"`   // where that shows: config, progress or seen
	At     *Where   `json:"at"`     // the line
}

// A ClockRow is how far the clock of one node is ahead of another's.
type ClockRow struct {
	From    string   `json:"from"`      // the node with the reference clock
	To      string   `json:"to"`        // whose clock is measured
	Low     *int64   `json:"low_ns"`    // at least so far ahead, in nanoseconds; null if unbounded
	High    *int64   `json:"high_ns"`   // at most so far ahead
	DriftPM *float64 `json:"drift_ppm"` // drift in parts per million
	Grade   string   `json:"grade"`     // accurate, approximate, one-way, none or contradictory
	Pairs   int      `json:"pairs"`     // paired messages that it rests on
	Steps   int      `json:"steps"`     // clock jumps found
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
	// Kind is a cause; or incident, outage, leader-change, handover, start, restart, stop, member-added, member-retired, backup,
	// defragmentation or upgrade.
	Kind string `json:"kind"`

	IsRoutine bool `json:"routine"` // whether it is normal operation
	Count     int  `json:"count"`   // how often it happened

	Says      string    `json:"says,omitempty"`      // the cause of incidents, as a sentence in the past tense; absent for events
	Certainty Certainty `json:"certainty,omitempty"` // of the least certain of the incidents; absent for events

	First  *string     `json:"first"`   // when the first began, RFC 3339; null where the logs print no times
	Last   *string     `json:"last"`    // when the newest began
	LastAt Where       `json:"last_at"` // the line of the newest
	Days   []DayCount  `json:"days"`    // the days on which it happened, in order
	Nodes  []NodeCount `json:"nodes"`   // the nodes that it concerns, the most frequent first; for a leader change, the old leader

	// LeaderlessFrom is the start of the longest period in these incidents in which a node or the group had no leader, RFC 3339; absent if
	// there was none, or it has not ended.
	LeaderlessFrom *string `json:"leaderless_from,omitempty"`
	LeaderlessTo   *string `json:"leaderless_to,omitempty"` // the end of that period
}

// A DayCount is how often something happened on one day.
type DayCount struct {
	Day   string `json:"day"`   // the date in UTC, such as 2006-01-02
	Count int    `json:"count"` // how often
}

// A NodeCount is how often something happened to one node.
type NodeCount struct {
	Node  string `json:"node"`  // its name
	Count int    `json:"count"` // how often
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
