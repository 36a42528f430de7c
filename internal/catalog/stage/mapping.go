package stage

import "slices"

// A mapping says that a program's own lines are some of the statements. This file has its names for those, and for their keys.
//
//	is: append_sent             the Meaning: "sending message" with the type AppendEntries
//	text: 'AE prev={prev}'      the Hole: the key prev_log_index

// A Meaning is what a rule of a mapping says that its lines are.
type Meaning struct {
	Name  string
	Stage *Stage // nil if the lines give no event
	Type  *Type  // nil unless it is a message
	Needs []Hole // without which a line gives no event
}

// The meanings that are more than a name for a statement.
var (
	// Proposal is [Proposed] if the line has an index, and otherwise [Proposing].
	Proposal = &Meaning{Name: "proposal", Stage: Proposed}

	// context only supplies holes to other lines.
	context = &Meaning{Name: "context"}

	// Ignore keeps later rules and the built-in formats from a line.
	Ignore = &Meaning{Name: "ignore"}
)

// Meanings has all meanings in the order of the manual.
var Meanings = slices.Concat(
	bothEnds("append", "AppendEntries"), bothEnds("response", "AppendEntriesReply"),
	bothEnds("vote", "RequestVote"), bothEnds("vote_response", "RequestVoteReply"),
	bothEnds("pre_vote", "PreVote"), bothEnds("pre_vote_response", "PreVoteReply"),
	bothEnds("heartbeat", "Heartbeat"), bothEnds("heartbeat_response", "HeartbeatReply"),
	bothEnds("snapshot", "InstallSnapshot"), bothEnds("snapshot_response", "InstallSnapshotReply"),
	bothEnds("timeout_now", "TimeoutNow"),
	atLibrary("append", "AppendEntries"), atLibrary("response", "AppendEntriesReply"),
	[]*Meaning{
		Proposal,
		{Name: "proposal_done", Stage: ProposalDone},
		{Name: "proposal_failed", Stage: ProposalFailed},
		{Name: "commit", Stage: Committed, Needs: []Hole{CommitHole}},
		{Name: "applied", Stage: Applied, Needs: []Hole{IndexHole}},
		{Name: "match", Stage: Progress, Needs: []Hole{PeerHole, MatchHole}},
		{Name: "role", Stage: RoleChanged, Needs: []Hole{RoleHole}},
		{Name: "send_failed", Stage: SendFailed},
		{Name: "start", Stage: Starting},
		{Name: "stop", Stage: Stopping},
		{Name: "membership", Stage: MembershipChanged, Needs: []Hole{VotersHole}},
		context,
		Ignore,
	})

func bothEnds(name, typeName string) []*Meaning {
	t := typeByName(typeName)
	return []*Meaning{{Name: name + "_sent", Stage: Sending, Type: t}, {Name: name + "_received", Stage: Received, Type: t}}
}

func atLibrary(name, typeName string) []*Meaning {
	t := typeByName(typeName)
	return []*Meaning{{Name: name + "_created", Stage: Created, Type: t}, {Name: name + "_stepped", Stage: Stepped, Type: t}}
}

func typeByName(name string) *Type {
	return Types[slices.IndexFunc(Types, func(t *Type) bool { return t.Name == name })]
}

// MeaningByName returns the meaning with a name, or nil.
func MeaningByName(name string) *Meaning {
	if i := slices.IndexFunc(Meanings, func(m *Meaning) bool { return m.Name == name }); i >= 0 {
		return Meanings[i]
	}
	return nil
}

// Keys returns the keys of the meaning's statement, with Node and Group, that a hole can fill.
func (m *Meaning) Keys() []Key {
	if m.Stage == nil {
		return nil
	}

	keys := slices.Concat([]Key{Node, Group}, m.Stage.Keys, m.Stage.Optional)
	if m.Type != nil {
		keys = slices.Concat(keys, m.Type.Keys, m.Type.Optional)
	}
	if m.Type != nil && m.Type.Name == "Heartbeat" { // the reader of statements takes it too
		keys = append(keys, Commit)
	}
	return slices.DeleteFunc(keys, func(k Key) bool { return k == MessageType })
}

// A Hole is a value that a pattern of a mapping captures.
type Hole uint8

// The holes.
const (
	TimeHole Hole = iota
	NodeHole
	GroupHole
	PeerHole
	AliasHole // another name of the writer
	TermHole
	PrevHole
	PrevTermHole
	EntriesHole
	LastHole // the index of an append's last entry, from which EntriesHole follows
	CommitHole
	MatchHole
	NextHole
	IndexHole
	LastIndexHole
	LastTermHole
	OKHole
	RejectHole // the opposite of OKHole
	RoleHole
	VotersHole
	LearnersHole
	ErrorHole
	EntryTermHole
	HashHole
	DoneHole
	OutgoingVotersHole
	StateHole
	PausedHole
	RecentActiveHole
	InflightHole
	PendingSnapshotHole
	NumHoles
)

var holes = [NumHoles]struct {
	name string
	form Form
}{
	TimeHole:            {"time", AnyText},
	NodeHole:            {"node", NodeID},
	GroupHole:           {"group", NodeID},
	PeerHole:            {"peer", NodeID},
	AliasHole:           {"alias", NodeID},
	TermHole:            {"term", TermNumber},
	PrevHole:            {"prev", LogIndex},
	PrevTermHole:        {"prev_term", TermNumber},
	EntriesHole:         {"entries", Count},
	LastHole:            {"last", LogIndex},
	CommitHole:          {"commit", LogIndex},
	MatchHole:           {"match", LogIndex},
	NextHole:            {"next", LogIndex},
	IndexHole:           {"index", LogIndex},
	LastIndexHole:       {"last_index", LogIndex},
	LastTermHole:        {"last_term", TermNumber},
	OKHole:              {"ok", Flag},
	RejectHole:          {"reject", Flag},
	RoleHole:            {"role", RoleName},
	VotersHole:          {"voters", NodeList},
	LearnersHole:        {"learners", NodeList},
	ErrorHole:           {"error", AnyText},
	EntryTermHole:       {"entry_term", TermNumber},
	HashHole:            {"hash", Checksum},
	DoneHole:            {"done", Flag},
	OutgoingVotersHole:  {"outgoing_voters", NodeList},
	StateHole:           {"state", ProgressState},
	PausedHole:          {"paused", Flag},
	RecentActiveHole:    {"recent_active", Flag},
	InflightHole:        {"inflight", Count},
	PendingSnapshotHole: {"pending_snapshot", LogIndex},
}

// String returns the hole's name, without braces.
func (h Hole) String() string { return holes[h].name }

// Form returns the kind of value that the hole captures.
func (h Hole) Form() Form { return holes[h].form }

// IsNumber reports whether the hole captures an integer.
func (h Hole) IsNumber() bool {
	form := h.Form()
	return form == TermNumber || form == LogIndex || form == Count
}

// HoleByName returns the hole with a name.
func HoleByName(name string) (Hole, bool) {
	for h := range NumHoles {
		if h.String() == name {
			return h, true
		}
	}
	return 0, false
}

// HoleNames returns the names of all holes.
func HoleNames() (names []string) {
	for h := range NumHoles {
		names = append(names, h.String())
	}
	return names
}

// Hole returns the hole that fills the key. The keys MessageType and Raft have none, and must not be asked.
func (k Key) Hole() Hole { return holeOfKey[k] }

var holeOfKey = [NumKeys]Hole{
	Node: NodeHole, Group: GroupHole, Peer: PeerHole, Term: TermHole,
	PrevLogIndex: PrevHole, PrevLogTerm: PrevTermHole, Entries: EntriesHole, Commit: CommitHole,
	Success: OKHole, Granted: OKHole, Match: MatchHole, Next: NextHole,
	LastLogIndex: LastIndexHole, LastLogTerm: LastTermHole, LastIndex: LastIndexHole,
	LastIncludedIndex: IndexHole, LastIncludedTerm: LastTermHole,
	Voters: VotersHole, Learners: LearnersHole, Index: IndexHole, Role: RoleHole, Error: ErrorHole,
	EntryTerm: EntryTermHole, Hash: HashHole, Done: DoneHole, OutgoingVoters: OutgoingVotersHole,
	State: StateHole, Paused: PausedHole, RecentActive: RecentActiveHole, Inflight: InflightHole, PendingSnapshot: PendingSnapshotHole,
}
