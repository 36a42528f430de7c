package stage

import "github.com/raftdiag/raftdiag/model"

// Facts is a set of things that a log can show: a statement, or some keys of one. A rule declares which it needs.
type Facts uint32

// The facts.
const (
	Sends Facts = 1 << iota
	Receipts
	AppendIndexes
	AppendTerms
	AppendCommits
	AppendOutcomes
	Votes
	VoteLogs
	MatchIndexes
	Commits
	Proposals
	NewEntries
	Results
	Applies
	Roles
	Starts
	AppliedTerms
	AppliedHashes
	DeclaredVoters
	ResultIndexes

	// Only a tracer shows these.

	States      // each change of the term and the vote
	LogEnds     // each change of a log's last entry
	Saves       // each write to stable storage
	Assignments // those changes as they are made in memory, and not only as they are saved
)

// OfTracers are the facts that no statement shows.
const OfTracers = States | LogEnds | Saves | Assignments

// factTexts completes "log ...", in the order of the facts.
var factTexts = [...]string{
	`"sending message"`,
	`"received message"`,
	"prev_log_index and entries of each AppendEntries",
	"prev_log_term of each AppendEntries",
	"commit of each AppendEntries",
	"success of each AppendEntriesReply",
	"each RequestVote with its reply",
	"last_log_index and last_log_term of each RequestVote",
	`"progress"`,
	`"committed"`,
	`"proposing"`,
	`"proposed"`,
	`"proposal done" and "proposal failed"`,
	`"applied"`,
	`"role changed"`,
	`"starting node" with last_index`,
	`"applied" with entry_term`,
	`"applied" with hash`,
	`"starting node" with voters`,
	`"proposal done" with index`,
}

// Has reports whether the set has all of some facts.
func (f Facts) Has(some Facts) bool { return f&some == some }

// List returns what to log for each of the facts.
func (f Facts) List() (texts []string) {
	for k, text := range factTexts {
		if f.Has(1 << k) {
			texts = append(texts, text)
		}
	}
	return texts
}

// FactsOf returns the facts that one event shows.
func FactsOf(e *model.Event) Facts {
	switch e.Kind {
	case model.Sent:
		return Sends | factsOfMessage(e)
	case model.Received:
		return Receipts | factsOfMessage(e)
	case model.ProgressRow:
		return MatchIndexes.given(e, model.HasMatch)
	case model.Committed, model.EntryCommitted:
		return Commits
	case model.Proposing:
		return Proposals
	case model.Proposed:
		return NewEntries.given(e, model.HasIndex)
	case model.Replied:
		return Results | ResultIndexes.given(e, model.HasIndex)
	case model.ProposalDropped, model.ProposalTimedOut:
		return Results
	case model.Applied:
		facts := Applies | AppliedTerms.given(e, model.HasEntryTerm)
		if e.Trace.Hash != 0 {
			facts |= AppliedHashes
		}
		return facts
	case model.RoleChanged:
		return Roles
	case model.Booted:
		return Starts.given(e, model.HasLast) | DeclaredVoters.given(e, model.HasConfig)
	case model.ConfigChanged:
		return DeclaredVoters.given(e, model.HasConfig)
	}
	return 0
}

func factsOfMessage(e *model.Event) Facts {
	switch e.Type {
	case model.MsgApp:
		return AppendIndexes.given(e, model.HasIndex|model.HasEntries) |
			AppendTerms.given(e, model.HasLogTerm) | AppendCommits.given(e, model.HasCommit)
	case model.MsgAppResp:
		return AppendOutcomes.given(e, model.HasReject)
	case model.MsgVote, model.MsgPreVote:
		return Votes | VoteLogs.given(e, model.HasLogTerm) // a log that counts from zero starts with an index of -1, which is dropped
	}
	return 0
}

// given returns f if an event has all of some fields.
func (f Facts) given(e *model.Event, fields model.Field) Facts {
	if e.Set&fields != fields {
		return 0
	}
	return f
}

// LoggedFields returns the fields that the line of e has itself.
func LoggedFields(e *model.Event) model.Field {
	set := e.Set
	if e.Has(model.InferredTerm) {
		set &^= model.HasTerm
	}
	if e.Has(model.InferredIndex) {
		set &^= model.HasIndex
	}
	if e.Has(model.InferredCommit) {
		set &^= model.HasCommit
	}
	return set
}

// IsTurnOfLoop reports whether a kind of line only shows a turn of a library's loop. Those are a third of such a log, and have no fact
// that a rule or an invariant reads.
func IsTurnOfLoop(k model.Kind) bool {
	return k == model.Ready || k == model.LogRow || k == model.Outgoing
}
