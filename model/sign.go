package model

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
	"time"
)

// A Symptom is the meaning of a server log line that shows no Raft message, such as a campaign, an unreachable peer or a slow operation;
// terms, indexes, durations, roles, configurations and text are in the event itself.
//
// The event's Node is unused, because such logs refer to nodes by IDs, names and addresses interchangeably. The tags have the keys of an
// event line, which gives the first four fields by their names.
type Symptom struct {
	Sign    Sign    `json:"sign"`              // what the line shows, by a name that is the same in every system
	Trouble Trouble `json:"trouble,omitempty"` // the class of the error
	Level   Level   `json:"level,omitempty"`   // the level at which it was logged
	Way     Way     `json:"way,omitempty"`     // the direction of a link, seen from the node that speaks

	// Self is what the line calls the node that wrote it, the best word first; all words refer to the same node.
	Self []string `json:"self,omitempty"`

	Peer    []string `json:"peer,omitempty"`    // what the line calls the other node, the best word first; all words refer to the same node
	Members []Member `json:"members,omitempty"` // the nodes that a list of members names
	What    string   `json:"what,omitempty"`    // the link, file or step of which the line speaks

	// Condition is the condition that the line raises, or the signal that it shows, where its sign does not say enough; docs/FORMATS.md
	// lists them.
	Condition string `json:"condition,omitempty"`

	// Election is the election timeout of the node that wrote the line, where it prints it, as etcd does at startup.
	Election time.Duration `json:"election_ns,omitempty"`
	// Heartbeat is the heartbeat interval of the node that wrote the line, where it prints it.
	Heartbeat time.Duration `json:"heartbeat_ns,omitempty"`
}

// A Member is one of the nodes in a line that lists several.
type Member struct {
	Words   []string `json:"words"`             // what the line calls it, the best word first
	Learner bool     `json:"learner,omitempty"` // it has no vote
}

// EndsSilently is the What of a StartedUp whose program logs nothing on a clean shutdown, so that a crash cannot be
// distinguished from a restart.
const EndsSilently = "ends silently"

// Suspended is the What of a ShuttingDown after which the process keeps running without Raft, until its next Serving.
const Suspended = "sealed"

// The What of a line from a client of the cluster, about its connection to a server or a response that it received.
const (
	ClientLink    = "client"
	ClientRequest = "client request"
)

// ClientServed is the What of a NoiseLine which shows that a client's request has succeeded.
const ClientServed = "served"

// MemberAddress is the What of a PeerRefuses from a node whose address differs from the one in the member list.
const MemberAddress = "member address"

// AnyCaller is the What of a PeerRefused that a client or a starting peer can also cause. It matters only if the node has no
// leader afterwards.
const AnyCaller = "peer or client"

// The What of an UnknownError in which an application reports, in free-form text, a failed request or a failed send to a
// peer.
const (
	OwnRequest = "own request"
	OwnSend    = "own send"
)

// Hint is the What of a failure that a Raft server reports in a line that matches no rule. It suggests causes and proves
// none. Logs that end with one, or have nothing else, are undecided.
const Hint = "hint"

// Joined is the What of a LinkUp with which a node has joined its cluster.
const Joined = "joined"

// Connection is the What of a NamesPeer whose last identifier is the remote address of one connection, not an address on
// which the peer listens.
const Connection = "connection"

// InCluster is the What of a NamesItself whose text is the id of the node's cluster.
const InCluster = "cluster"

// RecoveryFile is the What of a Membership with which a node takes its members from a file.
const RecoveryFile = "recovery file"

// NoState is the What of a LogRecovered that finds no stored Raft state.
const NoState = "no state"

// Tally is the What of a NoiseLine in which a candidate counts its votes.
const Tally = "tally"

// VotedAlready is the What of a VoteRefused by a node that has voted in that term.
const VotedAlready = "voted already"

// NotInConfiguration is the What of a VoteRefused for a candidate that is not a member.
const NotInConfiguration = "not in configuration"

// Unconfirmed is the What of a RequestSlow whose client stopped waiting for its write.
const Unconfirmed = "publish"

// AnyWriteError is the What of a StorageBroken that is logged after any failed write, so that its error class is only the
// most common one.
const AnyWriteError = "any write"

// Backlog is the What of a CommitStuck in which a leader has proposed far more than it has applied.
const Backlog = "backlog"

// MeasuredPause is the What of a LoopSlow in which the whole process was paused.
const MeasuredPause = "JVM pause"

// A Sign is the type of a symptom.
type Sign uint8

// The signs. [Sign.Info] gives the meaning of each.
const (
	NoSign Sign = iota
	OtherLine
	NoiseLine

	StartedUp
	Serving
	ShuttingDown
	Died
	NamesItself
	NamesPeer
	TellsSettings

	CampaignBegun
	RoleTaken
	LeaderKnown
	LeaderLost
	QuorumLost
	VoteAsked
	VoteGranted
	VoteRefused
	VoteIgnored
	VoteGot
	VoteDenied
	HigherTermSeen
	LowerTermIgnored
	TransferBegun
	TransferDone
	TransferFailed
	CampaignBarred
	NoLeaderKnown

	LinkUp
	LinkDown
	ContactLost
	SendDropped
	PeerRefuses
	PeerRefused
	LinkSlow
	ClockSkew
	HeartbeatLate

	DiskSlow
	AppendSlow
	ApplySlow
	ReadSlow
	RequestSlow
	LoopSlow
	Overload
	StorageBroken
	EntriesLost
	QuotaExceeded
	QuotaCleared
	LogRecovered
	ApplyBroken
	ApplyBehind

	MemberAdded
	MemberRemoved
	MemberPromoted
	SelfRemoved
	Membership
	MembershipRefused
	JoinFailed
	IDConflict

	SnapshotMade
	SnapshotSent
	SnapshotSendFailed
	SnapshotArrived
	SnapshotApplied

	AppendRefused
	LogConflict
	CommitStuck
	RequestFailed
	UnknownError
	Maintenance
	numSigns
)

// A SignInfo describes a sign.
type SignInfo struct {
	Sign Sign
	Name string // in JSON
	Doc  string
}

var signTable = [numSigns]SignInfo{
	NoSign:    {NoSign, "none", "no sign; never emitted"},
	OtherLine: {OtherLine, "other", "a line that is unrelated to Raft and shows that its process is running"},
	NoiseLine: {NoiseLine, "noise", "a line about Raft that is known to be harmless"},

	StartedUp: {StartedUp, "started",
		"a process, or one group on it, started; term, commit, applied and last if they are logged, config for the members that it knows"},
	Serving:       {Serving, "serving", "a process is ready for clients"},
	ShuttingDown:  {ShuttingDown, "stopping", "a process shuts down cleanly: on a signal, a command or its removal"},
	Died:          {Died, "died", "a process exits with the fatal error or panic in text; its numbers are as for the kind panic"},
	NamesItself:   {NamesItself, "self", "a node logs its own names and addresses"},
	NamesPeer:     {NamesPeer, "peer", "a node logs the names and addresses of another node"},
	TellsSettings: {TellsSettings, "settings", "a node logs its settings: its election timeout or heartbeat interval"},

	CampaignBegun: {CampaignBegun, "campaign",
		"a node campaigns; term is its own before or during the election, type is MsgPreVote for a pre-vote"},
	RoleTaken:   {RoleTaken, "role", "a node takes a role in a term; peer is the leader where it is named"},
	LeaderKnown: {LeaderKnown, "leader", "a node knows that peer is the leader"},
	LeaderLost: {LeaderLost, "leader_lost",
		"a node has lost its leader, or has not heard from it for an election timeout; peer is the old leader"},
	QuorumLost: {QuorumLost, "quorum_lost", "a leader, or a group, reports that a majority does not respond"},
	VoteAsked: {VoteAsked, "vote_asked",
		"a candidate requests peer's vote; index and log_term are those of the candidate's last entry"},
	VoteGranted: {VoteGranted, "vote_granted", "a node votes for peer"},
	VoteRefused: {VoteRefused, "vote_refused",
		"a node rejects peer's vote request; index and log_term are the candidate's, last is its own"},
	VoteIgnored:      {VoteIgnored, "vote_ignored", "a node ignores peer's vote request because it has an active leader"},
	VoteGot:          {VoteGot, "vote_got", "a candidate received peer's vote"},
	VoteDenied:       {VoteDenied, "vote_denied", "a candidate's vote request was rejected by peer"},
	HigherTermSeen:   {HigherTermSeen, "higher_term", "a message from peer carried a higher term"},
	LowerTermIgnored: {LowerTermIgnored, "lower_term", "a message from peer carried an old term"},
	TransferBegun:    {TransferBegun, "transfer", "leadership is being transferred to peer"},
	TransferDone:     {TransferDone, "transferred", "leadership was transferred to peer"},
	TransferFailed:   {TransferFailed, "transfer_failed", "leadership could not be transferred to peer"},
	CampaignBarred:   {CampaignBarred, "campaign_barred", "a node is not allowed to campaign; text is the reason"},
	NoLeaderKnown:    {NoLeaderKnown, "no_leader", "work was rejected or is waiting because there is no leader"},

	LinkUp:        {LinkUp, "link_up", "a connection to or from peer works"},
	LinkDown:      {LinkDown, "link_down", "a connection to or from peer fails; the fields trouble and text give the reason"},
	ContactLost:   {ContactLost, "contact_lost", "there was no contact with peer, for duration if it is logged"},
	SendDropped:   {SendDropped, "send_dropped", "a message to peer was dropped before it reached the network"},
	PeerRefuses:   {PeerRefuses, "peer_refuses", "peer rejected this node's connection or message; the field trouble gives its reason"},
	PeerRefused:   {PeerRefused, "peer_refused", "this node rejected peer's connection or message; the field trouble gives the reason"},
	LinkSlow:      {LinkSlow, "link_slow", "the latency to peer is duration"},
	ClockSkew:     {ClockSkew, "clock_skew", "peer's clock differs by duration"},
	HeartbeatLate: {HeartbeatLate, "heartbeat_late", "this node's own heartbeats or ticks were late by duration, due to disk, CPU or a pause"},

	DiskSlow:      {DiskSlow, "disk_slow", "a write or sync of the log took duration"},
	AppendSlow:    {AppendSlow, "append_slow", "an append took duration, which may be due to disk, CPU or a lock"},
	ApplySlow:     {ApplySlow, "apply_slow", "applying took duration"},
	ReadSlow:      {ReadSlow, "read_slow", "a linearizable read waited for duration"},
	RequestSlow:   {RequestSlow, "request_slow", "a request took duration"},
	LoopSlow:      {LoopSlow, "loop_slow", "a step of the Raft loop took duration"},
	Overload:      {Overload, "overload", "the process is overloaded, or rejects work for that reason"},
	StorageBroken: {StorageBroken, "storage_broken", "storage failed; the field trouble gives the type of failure"},
	EntriesLost:   {EntriesLost, "entries_lost", "required entries are missing: commit (or index) is requested, but the log ends at last"},
	QuotaExceeded: {QuotaExceeded, "quota_exceeded", "writes are rejected because a space quota is exceeded"},
	QuotaCleared:  {QuotaCleared, "quota_cleared", "the quota alarm was cleared"},
	LogRecovered:  {LogRecovered, "recovered", "a log was replayed at startup, up to last if it is logged"},
	ApplyBroken:   {ApplyBroken, "apply_broken", "the state machine failed; text is the reason"},
	ApplyBehind:   {ApplyBehind, "apply_behind", "applied is far behind commit"},

	MemberAdded:       {MemberAdded, "member_added", "peer became a member"},
	MemberRemoved:     {MemberRemoved, "member_removed", "peer is no longer a member"},
	MemberPromoted:    {MemberPromoted, "member_promoted", "peer became a voter"},
	SelfRemoved:       {SelfRemoved, "self_removed", "this node learned that it is no longer a member"},
	Membership:        {Membership, "membership", "the current members, in members, text or config; peer if the line names one"},
	MembershipRefused: {MembershipRefused, "membership_refused", "a membership change was rejected; text is the reason"},
	JoinFailed:        {JoinFailed, "join_failed", "this node could not join; text is the reason"},
	IDConflict:        {IDConflict, "id_conflict", "an ID or a name is used twice"},

	SnapshotMade:       {SnapshotMade, "snapshot_made", "a snapshot was created"},
	SnapshotSent:       {SnapshotSent, "snapshot_sent", "a snapshot is being sent, or was sent, to peer"},
	SnapshotSendFailed: {SnapshotSendFailed, "snapshot_send_failed", "a snapshot did not reach peer"},
	SnapshotArrived:    {SnapshotArrived, "snapshot_arrived", "a snapshot is being received from peer"},
	SnapshotApplied:    {SnapshotApplied, "snapshot_applied", "a snapshot replaced this node's state up to index"},

	AppendRefused: {AppendRefused, "append_refused",
		"entries do not match peer's log: the sender reports a rejection, or the receiver reports that it rejects them"},
	LogConflict:   {LogConflict, "log_conflict", "entries of this node's log are replaced by a leader's"},
	CommitStuck:   {CommitStuck, "commit_stuck", "entries are waiting to commit, for duration if it is logged"},
	RequestFailed: {RequestFailed, "request_failed", "a client's request failed or timed out"},
	UnknownError:  {UnknownError, "unknown_error", "an unrecognised error that may concern Raft, in text"},

	Maintenance: {Maintenance, "maintenance",
		"maintenance that an operator requested has finished, after duration; what is backup, defragmentation or upgrade"},
}

var signByName = func() map[string]Sign {
	m := make(map[string]Sign, numSigns)
	for _, s := range signTable[1:] {
		m[s.Name] = s.Sign
	}
	return m
}()

// Signs lists the signs in a fixed order.
func Signs() []SignInfo { return append([]SignInfo(nil), signTable[1:]...) }

// Info describes the sign.
func (s Sign) Info() SignInfo {
	if s >= numSigns {
		return SignInfo{Sign: s, Name: fmt.Sprintf("sign(%d)", uint8(s))}
	}
	return signTable[s]
}

// String is the sign's name in JSON.
func (s Sign) String() string { return s.Info().Name }

// SignByName finds a sign by its name in JSON.
func SignByName(name string) (Sign, bool) {
	s, ok := signByName[name]
	return s, ok
}

// A Trouble is an error class, independent of how a system words the error.
type Trouble uint8

// The error classes.
const (
	NoTrouble        Trouble = iota
	Refused                  // connection refused
	TimedOut                 // no response in time
	Reset                    // the connection broke
	Closed                   // the peer closed the connection
	NoRoute                  // the host or network is unreachable
	NameUnknown              // the host name does not resolve
	TLSExpired               // a certificate is not valid at this time
	TLSAuthority             // a certificate is signed by an authority that is not trusted
	TLSHost                  // a certificate is for another host
	TLSOther                 // any other TLS error, or only one side uses TLS
	ClusterMismatch          // the peer belongs to another cluster
	PeerMismatch             // the peer is not the intended node
	PeerRemoved              // the peer or this node was removed from the cluster
	VersionMismatch          // the peer's version is incompatible
	AddressUnknown           // no address is known for the peer
	BufferFull               // a queue is full
	DiskFull                 // no space left
	DiskBroken               // an I/O error
	Corrupted                // corrupt data
	PermissionDenied         // denied by the operating system or the peer
	Cancelled                // cancelled locally, usually during shutdown
	TooLarge                 // a size limit is exceeded
	Unavailable              // the peer reports that it cannot serve now
	UnclearTrouble           // an error of no known class
	FileMissing              // no such file or directory
	FileLocked               // another process holds a lock
	TooManyFiles             // no file descriptor is left
	OutOfMemory              // no memory is left
	PortInUse                // another process listens on the port
	AddressNotLocal          // the machine does not have the address
	Sealed                   // the peer is sealed
	LeaderUnknown            // the peer has no leader
	NotAuthorized            // the sender's principal may not make the request
	numTroubles
)

var troubleNames = [numTroubles]string{"", "refused", "timed_out", "reset", "closed",
	"no_route", "name_unknown", "tls_expired", "tls_authority",
	"tls_host", "tls_other", "cluster_mismatch", "peer_mismatch", "peer_removed",
	"version_mismatch", "address_unknown", "buffer_full", "disk_full",
	"disk_broken", "corrupted", "permission_denied", "cancelled", "too_large", "unavailable", "unclear",
	"file_missing", "file_locked", "too_many_files", "out_of_memory", "port_in_use", "address_not_local", "sealed", "no_leader",
	"not_authorized"}

// String is the error class's name in JSON, empty for none.
func (t Trouble) String() string {
	if t < numTroubles {
		return troubleNames[t]
	}
	return fmt.Sprintf("trouble(%d)", uint8(t))
}

// Troubles returns the names of all error classes.
func Troubles() []string { return append([]string(nil), troubleNames[1:]...) }

// TroubleByName finds an error class by its name in JSON.
func TroubleByName(name string) (Trouble, bool) {
	for i, n := range troubleNames {
		if n == name {
			return Trouble(i), true
		}
	}
	return NoTrouble, false
}

// A Level is the severity of a log line.
type Level uint8

// The levels. UnknownLevel means that none was printed.
const (
	UnknownLevel Level = iota
	Trace
	Debug
	Info
	Warn
	Error
	Fatal
)

var levelNames = [...]string{"", "trace", "debug", "info", "warn", "error", "fatal"}

// String is the level's name in JSON, empty for UnknownLevel.
func (l Level) String() string {
	if int(l) < len(levelNames) {
		return levelNames[l]
	}
	return fmt.Sprintf("level(%d)", uint8(l))
}

// LevelByName reads a level in any of the loggers' spellings.
func LevelByName(s string) (Level, bool) {
	var lower [12]byte
	if len(s) > len(lower) {
		return UnknownLevel, false
	}

	for i := range len(s) {
		lower[i] = s[i]
		if c := s[i]; c >= 'A' && c <= 'Z' {
			lower[i] = c + 'a' - 'A'
		}
	}

	switch string(lower[:len(s)]) {
	case "t", "trace", "trc", "finest", "finer":
		return Trace, true
	case "d", "debug", "dbg", "debg", "fine":
		return Debug, true
	case "i", "info", "inf", "information", "notice", "n", "ntc", "note":
		return Info, true
	case "w", "warn", "warning", "wrn":
		return Warn, true
	case "e", "error", "err", "eror", "erro":
		return Error, true
	case "f", "fatal", "ftl", "p", "panic", "dpanic", "c", "crit", "critical", "emer", "emerg", "alert":
		return Fatal, true
	}
	return UnknownLevel, false
}

// A Way is the direction of a link, seen from the node that wrote the line.
type Way uint8

// The directions.
const (
	AnyWay   Way = iota
	Outbound     // towards the peer
	Inbound      // from the peer
)

var wayNames = [...]string{"", "out", "in"}

// String is the direction's name in JSON, empty for AnyWay.
func (w Way) String() string {
	if int(w) < len(wayNames) {
		return wayNames[w]
	}
	return fmt.Sprintf("way(%d)", uint8(w))
}

// wireSymptom is a symptom in JSON.
type wireSymptom struct {
	Sign    string   `json:"sign"`
	Trouble string   `json:"trouble,omitempty"`
	Level   string   `json:"level,omitempty"`
	Way     string   `json:"way,omitempty"`
	Self    []string `json:"self,omitempty"`
	Peer    []string `json:"peer,omitempty"`
	Members []Member `json:"members,omitempty"`
	What    string   `json:"what,omitempty"`

	Condition string `json:"condition,omitempty"`

	Election  time.Duration `json:"election_ns,omitempty"`
	Heartbeat time.Duration `json:"heartbeat_ns,omitempty"`
}

func appendSymptom(b []byte, e *Event) []byte {
	s := e.Symptom
	if s == nil {
		s = &Symptom{}
	}

	list := func(b []byte, key string, words []string) []byte {
		if len(words) == 0 {
			return b
		}
		return appendStrings(append(append(append(b, `,"`...), key...), `":`...), words)
	}

	b = append(append(append(b, `{"sign":"`...), s.Sign.String()...), '"')
	for _, f := range [...]struct{ key, value string }{{"trouble", s.Trouble.String()}, {"level", s.Level.String()}, {"way", s.Way.String()}} {
		if f.value != "" {
			b = append(append(append(append(append(b, `,"`...), f.key...), `":"`...), f.value...), '"')
		}
	}

	b = list(b, "self", s.Self)
	b = list(b, "peer", s.Peer)
	for i, m := range s.Members {
		if i == 0 {
			b = append(b, `,"members":[{"words":`...)
		} else {
			b = append(b, `,{"words":`...)
		}
		b = appendStrings(b, m.Words)
		if m.Learner {
			b = append(b, `,"learner":true`...)
		}
		b = append(b, '}')
	}

	if len(s.Members) > 0 {
		b = append(b, ']')
	}
	if s.What != "" {
		b = appendString(append(b, `,"what":`...), s.What)
	}
	if s.Condition != "" {
		b = appendString(append(b, `,"condition":`...), s.Condition)
	}
	if s.Election != 0 {
		b = strconv.AppendInt(append(b, `,"election_ns":`...), int64(s.Election), 10)
	}

	if s.Heartbeat != 0 {
		b = strconv.AppendInt(append(b, `,"heartbeat_ns":`...), int64(s.Heartbeat), 10)
	}
	return append(b, '}')
}

func readSymptom(e *Event, raw json.RawMessage) error {
	var w wireSymptom
	if err := json.Unmarshal(raw, &w); err != nil {
		return err
	}

	s := &Symptom{Self: w.Self, Peer: w.Peer, Members: w.Members, What: w.What,
		Condition: w.Condition, Election: w.Election, Heartbeat: w.Heartbeat}
	var ok bool
	if s.Sign, ok = SignByName(w.Sign); !ok {
		return fmt.Errorf("unknown sign %q", w.Sign)
	}
	if s.Trouble, ok = TroubleByName(w.Trouble); !ok {
		return fmt.Errorf("unknown trouble %q", w.Trouble)
	}

	for i, n := range levelNames {
		if n == w.Level {
			s.Level = Level(i)
		}
	}

	for i, n := range wayNames {
		if n == w.Way {
			s.Way = Way(i)
		}
	}

	e.Symptom = s
	return nil
}

// String formats the symptom for the events command and for error messages.
func (s *Symptom) String() string {
	if s == nil {
		return "none"
	}

	var w words
	w.add(s.Sign.String())
	for _, part := range [...]string{s.Trouble.String(), s.Way.String()} {
		if part != "" {
			w.add(part)
		}
	}

	if len(s.Self) > 0 {
		w.add("Self:" + strings.Join(s.Self, "="))
	}
	if len(s.Peer) > 0 {
		w.add("Peer:" + strings.Join(s.Peer, "="))
	}

	for i, m := range s.Members {
		word := strings.Join(m.Words, "=")
		if m.Learner {
			word += "(learner)"
		}
		if i == 0 {
			word = "Members:" + word
		}
		w.add(word)
	}

	if s.What != "" {
		w.add("What:" + s.What)
	}
	if s.Condition != "" {
		w.add("Condition:" + s.Condition)
	}
	if s.Election != 0 {
		w.add("Election:" + s.Election.String())
	}
	if s.Heartbeat != 0 {
		w.add("Heartbeat:" + s.Heartbeat.String())
	}
	return w.String()
}

// An Alarm summarises one input's lines of a kind that looks alarming but is often harmless. Its statistics decide whether
// they are harmless in that input.
type Alarm struct {
	Harmless
	Only     Occasion
	From, To Stamp         // of its first and last line; NoStamp if they print none
	End      Stamp         // the last timestamp of the input
	Gap      time.Duration // the longest time between two of its lines
	Busiest  int64         // the highest number of its lines within one minute
	Longest  time.Duration // the longest duration that its lines print
}

// An Occasion is the condition under which an alarm is harmless.
type Occasion uint8

// The occasions.
const (
	AnyTime Occasion = iota // always
	Passing                 // if it stops before the log ends, as after a start, a restart or an election
	Rarely                  // if it occurs only a few times and reports short waits
)
