package check

import (
	"time"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/systems"
	"github.com/raftdiag/raftdiag/timeline"
)

// Options are those of hypotheses.Options that the judges need.
type Options struct {
	// Search returns the texts of the lines from from to to-1 that satisfy has, and may skip routine Raft events. It may be nil.
	Search func(source string, from, to int64, has func(text string) bool) map[int64]string

	Names model.NodeNames // as in the timelines, for the judges that read none

	IsOneRun bool
	Patience int                         // rounds; 0 means the default of three
	Complete bool                        // the end of the input is final
	Quiet    time.Duration               // for how long no line has followed the last one; 0 if unknown
	Test     model.TestOutcome           // how the Go test ended that wrote the logs
	Failure  *model.TestFailure          // why it failed; may be nil
	Text     func(model.Position) string // the line at a position, for quotes; may be nil
	Groups   []string                    // only these; nil means all
	System   model.System
	SystemOf func(source string) model.System // may be nil
	Packs    systems.Set                      // a user's packs; nil for the built-in ones alone
	ByWords  func(source string) bool         // whether any line of a source was parsed heuristically; may be nil

	HasRecords, MayOmitTypes, HasUnreadMessages, HasPaperNames, GuessesMessages func(source string) bool // see hypotheses.Options
	Trust                                                                       func(source string) (untrusted, generic timeline.Gates)
	EndOf                                                                       func(source string) model.Stamp
	SpellType                                                                   func(line string, t model.MessageType) string

	UnreadLines   func(source string) []timeline.UnreadLines // may be nil
	MapsProposals bool                                       // see hypotheses.Options

	ErrorLines *ErrorLines // shared by all groups; may be nil

	Speakers  []*timeline.Speaker              // with the symptoms in a library's own lines
	LibraryOf func(source string) model.System // may be nil
	Trace     TraceKind                        // of the group that is judged

	HasUnreadMember bool // an input in which nothing was recognised may be the log of a member
	HasCutEnds      bool // the lines of some log have lost their ends, and so their errors

	// LastVersion returns the last version of a system that a writer states in the log of a source. It may be nil.
	LastVersion func(system model.System, source, writer string) systems.Version

	Probes *timeline.Probes // of a trace of calls; may be nil

	// These are set for the trace of a hand-written Raft.
	Traced stage.Facts // what it records on every occasion, even if there is none
	Hidden stage.Facts // what it does not record, or with another meaning, so that no rule may rest on it

	IsCommitExclusive bool // its commit index is that of the first entry which has not committed

	SkipsExplainers bool // see hypotheses.Options

	Journal *Journal // of the stress run that wrote the logs; may be nil
	Staging Staging  // of the trace that is judged; may be nil
}

// A TraceKind says what the lines of a group record beyond those of a log.
type TraceKind uint8

// The kinds.
const (
	NoTrace    TraceKind = iota
	PaperTrace           // each step of a hand-written Raft
	CallTrace            // every call into a library
)

// A Staging is what a trace records of the faults that its test has staged.
type Staging interface {
	// Expects reports whether those faults account for a span, which is given as an episode without explanation.
	Expects(*model.Episode, Origin) bool
}

// An Origin says what can give the lines of a span.
type Origin uint8

// The origins.
const (
	MayBeStaged Origin = iota // stopped nodes, cut links or a busy machine
	OwnStep                   // only a running node that leaves out a step
	OwnError                  // its sends fail with an error that no missing peer causes
)
