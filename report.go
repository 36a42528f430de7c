package raftdiag

import (
	"slices"
	"time"
)

// ReportSchema is the version of the report's JSON form, docs/report.schema.json.
const ReportSchema = "raftdiag/report/v1"

// A RunVerdict sums up a run or a group; the worst of its parts decides.
type RunVerdict string

// The run verdicts, worst first.
const (
	Unsafe    RunVerdict = "unsafe"    // a safety property of Raft is broken
	Fault     RunVerdict = "fault"     // a failure point is confirmed, healed or not
	Undecided RunVerdict = "undecided" // a stall is proven and its point is not, or nothing shows that what was proposed commits
	Degraded  RunVerdict = "degraded"  // a fault that cost no write
	Healthy   RunVerdict = "healthy"   // no sign of a fault in what the logs carry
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

// A Verdict is what a hypothesis came to.
type Verdict string

// The verdicts on a hypothesis.
const (
	Confirmed Verdict = "confirmed"
	RuledOut  Verdict = "ruled_out"
	Unknown   Verdict = "unknown"
)

// An Impact is what an episode cost its proposals.
type Impact string

// The impacts.
const (
	NoImpact Impact = "none"
	SlowedBy Impact = "slow"    // committed, late
	Blocked  Impact = "blocked" // not committed while the log lasts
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

	System   System     `json:"system" schema:"optional"`   // UnknownSystem where the logs do not tell, or are of several
	Harmless []Harmless `json:"harmless" schema:"optional"` // the most alarming first
	Headline string     `json:"headline" schema:"optional"` // the worst finding in a few words
	Ongoing  bool       `json:"ongoing" schema:"optional"`  // an episode is not over when the logs end

	// HealthyGroups are, in the JSON form, the groups that are [Group.Short].
	HealthyGroups []HealthyGroup `json:"healthy_groups,omitempty"`
}

// MostWhole is how many groups a report tells in full. Where there are more, healthy
// ones but for the first group are short.
const MostWhole = 1000

// MostTables is how many groups a report may have for healthy ones to keep their member tables.
// The first group always does.
const MostTables = 16

// A HealthyGroup is the row of a healthy group among very many.
type HealthyGroup struct {
	Group   string `json:"group"`
	Summary string `json:"summary"`
}

// Short reports whether a group is one of very many and healthy, so that only its
// name, verdict and summary are kept.
func (g *Group) Short() bool { return g.Verdict == Healthy && g.Nodes == nil && g.Hypotheses == nil }

// An Input is one source and what was read from it.
type Input struct {
	Source        string  `json:"source"`
	Node          *string `json:"node"`   // nil if unknown or several
	Format        string  `json:"format"` // empty if not recognised
	Lines         int64   `json:"lines"`
	Events        int64   `json:"events"`
	Garbled       int64   `json:"garbled"`
	Unknown       int64   `json:"unattributed"` // events whose node could not be told
	First         *string `json:"first"`        // RFC 3339
	Last          *string `json:"last"`
	LastLine      string  `json:"last_line,omitempty"`    // where lines that say nothing of Raft follow the last event
	IsDateGuessed bool    `json:"date_guessed,omitempty"` // its lines print no year, or no date
	Incarnation   int     `json:"incarnations"`
	Error         *string `json:"error"`
	System        System  `json:"system" schema:"optional"`
	Missed        int64   `json:"missed" schema:"optional"` // of its first lines, those about Raft that were not understood; counted where few were

	// IsHeuristic says that no exact rule recognised a line of it: all its events were parsed heuristically.
	IsHeuristic bool `json:"heuristic,omitempty"`

	// IsPassedOver says that it is a file of another program, beside the logs of servers. Such rows come last.
	IsPassedOver bool `json:"passed_over,omitempty"`

	// WithoutRaft is set if nothing was read, and the log is of a known program that has no Raft.
	WithoutRaft *WithoutRaft `json:"without_raft,omitempty"`
}

// WithoutRaft describes a program that elects a leader in another way, such as ZooKeeper.
type WithoutRaft struct {
	Program string `json:"program"`
	Says    string `json:"says"` // whole sentences
	Hint    string `json:"hint"` // where to look instead
}

// A Group is the findings of one Raft group.
type Group struct {
	Group      string      `json:"group"`
	Verdict    RunVerdict  `json:"verdict"`
	Summary    string      `json:"summary"`
	Answer     *Answer     `json:"answer,omitempty"`
	Test       string      `json:"test,omitempty"` // the Go test that failed, where these are its logs
	Alike      int         `json:"alike"`          // how many groups it stands for, itself among them, where one is told for all
	Voters     []string    `json:"voters"`         // as far as known
	Nodes      []NodeState `json:"nodes"`
	Hypotheses []Finding   `json:"hypotheses"` // over the whole log
	Violations []Violation `json:"violations"`
	Episodes   []Episode   `json:"episodes"`
	Notes      []Note      `json:"notes"`
	Ledgers    Ledgers     `json:"ledgers"`
	Headline   string      `json:"headline" schema:"optional"`
	Ongoing    bool        `json:"ongoing" schema:"optional"` // an episode is not over when the logs end
	Lanes      []Lane      `json:"lanes" schema:"optional"`   // of the group that is worst off, where analyze writes JSON

	// Members is the status of each member at the end of the logs. It is nil in reports of older
	// releases, and for the healthy ones of more than [MostTables] groups.
	Members Members `json:"members,omitzero"`

	// IsInstrumented says that a program's author has made it log Raft messages or proposals.
	// The advice is then about its code.
	IsInstrumented bool `json:"instrumented,omitempty"`

	// Library is the Raft library of an instrumented program, if its trace or its log shows one. The advice uses its terms.
	Library System `json:"library,omitempty"`

	// TestRun is the run of a Go test that wrote these logs; zero for other logs.
	TestRun TestRun `json:"test_run,omitzero"`

	// Replay is set for the trace of a hand-written Raft.
	Replay *Replay `json:"replay,omitempty"`

	// History folds the incidents and events of logs without messages by kind, the newest first.
	History []HistoryRow `json:"history,omitzero"`

	// Messages are those around the beginning of the incident, where Lanes are.
	Messages []MessageRow `json:"messages" schema:"optional"`

	// ToDecide is what would decide the hypotheses that are unknown; nil if none is.
	ToDecide *Question `json:"to_decide,omitempty"`
}

// A NodeState is where a node stood at the end of its log.
type NodeState struct {
	Node    string  `json:"node"`
	Logged  bool    `json:"logged"` // its own log is among the inputs
	Role    string  `json:"role"`
	Term    *uint64 `json:"term"`
	Commit  *uint64 `json:"commit"`
	Last    *uint64 `json:"last_index"`
	Applied *uint64 `json:"applied"`
	Summary string  `json:"summary"`

	Also    []string `json:"also"`    // other words for it: ids, addresses
	Sources []string `json:"sources"` // the inputs that it wrote, where their words told

	// For the commands of remedies.
	OwnWords   []string `json:"own_words,omitzero"`    // those by which it called itself, the latest last
	DataDir    string   `json:"data_dir,omitempty"`    // with which it started last; empty if no line tells
	PeerScheme string   `json:"peer_scheme,omitempty"` // of its peer URL, http or https; likewise

	// ZoneSeconds is how far its log's stamps are ahead of the others', through a time zone or a
	// guessed year. The report's times are without it.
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
}

// Position is the quote's place.
func (q Quote) Position() Position { return Position{q.Source, q.Line} }

// A Finding is one hypothesis weighed.
type Finding struct {
	ID       *string  `json:"id"` // H1 to H5, or nil
	Name     string   `json:"name"`
	Verdict  Verdict  `json:"verdict"`
	Summary  string   `json:"summary"`
	Evidence []Quote  `json:"evidence"`
	Missing  []string `json:"missing"`
	Ask      string   `json:"ask"`

	// IsConsequence says that the verdict is ruled_out only because what the logs show of it follows from an impossible state.
	IsConsequence bool `json:"consequence,omitempty"`
}

// A Violation is an impossible state.
type Violation struct {
	Name     string   `json:"name"`
	Nodes    []string `json:"nodes"`
	Summary  string   `json:"summary"`
	Evidence []Quote  `json:"evidence"`
	Unsafe   bool     `json:"unsafe"`
	Remedy   string   `json:"remedy"`                  // what to do now
	Title    string   `json:"title" schema:"optional"` // what the name means
	Rule     string   `json:"rule,omitempty"`          // of the Raft paper, where code that shows this breaks one

	// SelfReported says that the program's own check found it, so it does not depend on how lines were attributed.
	SelfReported bool `json:"self_reported,omitempty"`

	// Mistake is as in [Episode].
	Mistake string `json:"mistake,omitempty"`
}

// A Cause is what lies beneath a failure point, by a name of the catalogue.
type Cause struct {
	Name     string   `json:"name"`
	Nodes    []string `json:"nodes"`
	Summary  string   `json:"summary"`
	Evidence []Quote  `json:"evidence"`
	Remedy   string   `json:"remedy"`
	Title    string   `json:"title" schema:"optional"` // what the name means
	// Proven says that a line proves it, such as a full disk, also where the failure
	// point stays open.
	Proven bool `json:"proven" schema:"optional"`
	// Suggested says that a line fits this cause among others, and nothing speaks for one of them.
	Suggested bool   `json:"suggested,omitempty"`
	Rule      string `json:"rule,omitempty"` // of the Raft paper, where code that shows this breaks one
}

// A Suspect is a hypothesis that was not ruled out. Scores of one episode are
// comparable with one another, between 0 and 1, and are no probabilities.
type Suspect struct {
	Name  string  `json:"name"`
	Score float64 `json:"score"`
}

// A Place is how far one voter's lane came for the stuck entry.
type Place struct {
	Node     string   `json:"node"`
	Leader   bool     `json:"leader"`
	Voter    bool     `json:"voter"`
	Logged   bool     `json:"logged"`
	Gate     string   `json:"gate"`   // the gate at which the lane stopped, or "matched"
	Status   string   `json:"status"` // passed, late, blocked, unknown, down
	Summary  string   `json:"summary"`
	Passed   []string `json:"passed"` // gates passed, in order
	Evidence []Quote  `json:"evidence"`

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
}

// Where is a line without its text.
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

	// Served is a line that shows a commit or a served write after an episode began that
	// cost none; null where no line does: then nothing tells whether writes went on.
	Served *Where `json:"served" schema:"optional"`

	// MemberPoint names the hypothesis that holds for single members, where a quorum commits without
	// them. FailurePoint is then nil, and the episode is no fault.
	MemberPoint string `json:"member_point,omitempty"`

	// Assumes is set where the episode rests on the absence of a kind of line that the logs never
	// show, such as "the program logs every MsgApp that it sends". It is then likely, not proven.
	Assumes string `json:"assumes,omitempty"`

	// IsTentative says that the entry is not committed where the logs end, and has not been shown to wait for too long.
	IsTentative bool `json:"tentative,omitempty"`

	// Mistake identifies what a program on a Raft library did wrong, more narrowly than the cause does: snapshot-not-restored,
	// joiner-bootstraps. If it is set, Summary is the answer's headline and Remedy its next step.
	Mistake string `json:"mistake,omitempty"`

	// ToDecide is what would name the failure point; nil if it is confirmed, or if
	// the episode cost nothing.
	ToDecide *Question `json:"to_decide,omitempty"`
}

// A Question is what would decide a verdict that is open: a command that asks the
// system itself, and logs. Text in capitals stands for what the logs do not tell.
type Question struct {
	Logs string `json:"logs"` // the log, the lines or the log level that would decide, as a request

	// A command that only reads. Run is empty where none decides: what is over cannot
	// be asked, and no output has the messages that were sent.
	Run     string   `json:"run"`
	Shows   string   `json:"shows"`   // what its output has
	Decides []string `json:"decides"` // hypotheses and causes that the output confirms or rules out
	On      string   `json:"on"`      // where to run it
	Takes   string   `json:"takes"`   // how long
	Heed    string   `json:"heed"`    // what misleads, or fails
	Read    bool     `json:"read"`    // raftdiag reads the output beside the logs
	Collect string   `json:"collect"` // prints a script that gathers such outputs and the logs of all nodes; empty if none does
}

// A Remedy is one way to mend a cause in the system that the logs are of. Text
// in capitals, such as MEMBER_ID, stands for what the logs do not tell.
type Remedy struct {
	Cause    string       `json:"cause"` // a name of the catalogue
	Title    string       `json:"title"`
	Destroys string       `json:"destroys"` // what is lost if all goes well; empty if nothing
	NotWhen  string       `json:"not_when"` // when not to do it
	Keep     string       `json:"keep"`     // whose data must stay
	Steps    []RemedyStep `json:"steps"`
	Versions string       `json:"versions"` // of the system, where it matters
	Source   string       `json:"source"`   // address of the page that describes it; empty if no official one does

	If    string `json:"if,omitempty"`    // what must be true for it, where its cause is not proven
	Tried string `json:"tried,omitempty"` // the servers on which a drill has run it; empty if none has

	// The parts of a Title that has a condition.
	When          string `json:"when,omitempty"`
	Action        string `json:"action,omitempty"`
	IsSpecialCase bool   `json:"special_case,omitempty"` // another remedy is the usual one
}

// Origin says whether a drill has run the remedy, as a clause.
func (r *Remedy) Origin() string {
	switch {
	case r.Tried != "":
		return "tested on " + r.Tried
	case r.Source != "":
		return "from the documentation, untested"
	}
	return "untested"
}

// A RemedyStep is one thing to do, or to look at.
type RemedyStep struct {
	Run      string `json:"run"`      // the command as typed; empty where there is none
	Does     string `json:"does"`     // what it does, and where to run it
	Destroys string `json:"destroys"` // what this step destroys; empty if nothing

	// The parts of a Does that names a place.
	Place    string `json:"place,omitempty"` // as in "on m1, one at a time"
	On       string `json:"on,omitempty"`    // the nodes of that place
	Action   string `json:"action,omitempty"`
	ReadOnly bool   `json:"read_only,omitempty"`
}

// Harmless is a kind of line that looks alarming and is not the cause here.
type Harmless struct {
	System System `json:"system"`
	Kind   string `json:"kind"` // the words by which the line is known
	Level  string `json:"level"`
	Times  int64  `json:"times"`
	First  Quote  `json:"first"`
	Why    string `json:"why"`
	Unless string `json:"unless"` // when it would count
}

// A Note is something worth knowing that is no fault, such as entries of an
// older term that wait, legally, for one of the leader's own.
type Note struct {
	Name     string  `json:"name"`
	Summary  string  `json:"summary"`
	Evidence []Quote `json:"evidence"`
}

// Ledgers are the group's books.
type Ledgers struct {
	Pairs      []PairRow   `json:"pairs"`
	Leadership []TermRow   `json:"leadership"`
	Membership []MemberRow `json:"membership"`
	Clocks     []ClockRow  `json:"clocks"`
}

// A PairRow counts the messages of one type between two nodes. Lost counts
// those proven lost, Open those of which the log cannot tell.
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

// LogEnd is how a leadership ended that lasts as long as the logs.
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
	From       *string  `json:"from,omitempty" schema:"optional"` // since when it is known that the leader leads
	To         *string  `json:"to,omitempty" schema:"optional"`   // until when it led, or took itself for the leader; null at the end of the logs
}

// A MemberRow is whom one node takes for a voter.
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
// confirmed, Degraded if it cost no write, and else Undecided.
func (e *Episode) Verdict() RunVerdict {
	switch {
	case e.FailurePoint != nil:
		return Fault
	case e.Impact == NoImpact:
		return Degraded
	}
	return Undecided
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

// Rank returns the worst verdict of the group's violations and episodes, or Healthy if it
// has none. A deviation that explains a failure is a fault, unless it cost no write. It does not read g.Verdict.
func (g *Group) Rank() RunVerdict {
	worst := Healthy
	if g.Replay.IsExplained() && !slices.ContainsFunc(g.Episodes, func(e Episode) bool { return e.Impact == NoImpact }) {
		worst = Fault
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

// WorstEpisode returns the episode that sums the group up, or nil if it has none. A failure
// point counts most, then that writes were held up, then that the episode has not ended,
// then that writes failed. Of equal episodes it returns the first.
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
	if e.FailurePoint != nil {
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

// A TestOutcome says whether logs come from a run of a Go test, and how that run ended.
type TestOutcome string

// The outcomes of a test run.
const (
	NoTest         TestOutcome = ""           // the logs are not known to come from a test
	TestUnfinished TestOutcome = "unfinished" // still running, skipped, or its output is cut off
	TestPassed     TestOutcome = "passed"
	TestFailed     TestOutcome = "failed" // also by a panic or a timeout
)

// IsFinished reports whether the run has ended, so that no line of it is still to come.
func (o TestOutcome) IsFinished() bool { return o == TestPassed || o == TestFailed }

// A TestRun is one run of a Go test. The zero value stands for logs that are not of a test.
type TestRun struct {
	Outcome TestOutcome `json:"outcome"`
	Package string      `json:"package,omitempty"`
	Name    string      `json:"name,omitempty"` // TestA or TestA/case; empty if unknown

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
}

// A TestTimeout is the end of a test binary at the -timeout of go test.
type TestTimeout struct {
	Limit   time.Duration // for all runs of the package together
	Ran     time.Duration // how long the test that was running had taken
	Blocked []BlockedCall // the most suspect first
}

// IsHang reports whether the running test used up a large part of the limit, which earlier runs otherwise did.
func (t *TestTimeout) IsHang() bool { return t.Ran >= min(t.Limit/4, time.Minute) }

// A BlockedCall is a place in a program at which goroutines wait.
type BlockedCall struct {
	Call       string // such as sync.(*Mutex).Lock, or chan send
	Function   string // of the program, which makes the call
	Position   string // FILE:LINE
	Goroutines int
	IsTest     bool // it is the goroutine of a test function
}

// IsOfTest reports whether the group's lines come from a Go test, whatever its outcome.
func (g *Group) IsOfTest() bool { return g.Test != "" || g.TestRun.Outcome != NoTest }
