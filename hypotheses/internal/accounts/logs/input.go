package logs

import (
	"sync"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/accounts/owed"
	"github.com/raftdiag/raftdiag/hypotheses/internal/audit"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/members"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/shows"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// An input is one life of one group, or a part of it.
type input struct {
	previous   *timeline.Timeline // the life before this one, or nil
	life       *input             // the whole life, if this is a part of it, and otherwise itself
	violations []*violation       // the proven ones of the life
	suspected  []*violation       // those that rest on guessed or inferred values
	periods    []period           // of the life; nil for a part of it
	period     *period            // that this part is, if the cluster has recovered from it; otherwise nil

	test model.TestOutcome // of the Go test that wrote the logs; NoTest for other logs

	timeline *timeline.Timeline
	options  check.Options
	shows    *shows.Group
	patience timeline.Patience
	audit    *audit.Result // of the whole life; nil for a period
	owed     *owed.Judge   // of the end of the logs; nil for an earlier period or life, and for logs that do not suit it

	shutdown     func() map[*timeline.Lane]int     // where it begins in each lane of the life
	releases     []func()                          // of its windows
	stalled      *[]*stalledEntry                  // cached by listStalledEntries
	voters       *timeline.Voters                  // cached by allVoters
	vacancies    *vacancies                        // cached by sortVacancies
	silentLeader members.Silence                   // see confirmLeaderless
	inferred     map[model.Position]bool           // quoted lines that are weak evidence; see restsOnInference
	quoted       map[model.Position]timeline.Proof // see withKinds
	assumed      map[model.Position]string         // see assume
	senderPanics []model.Position                  // panics that are taken for those of the thread that sends
}

// NodeName implements [model.Namer].
func (in *input) NodeName(id model.NodeID) string { return in.timeline.NodeName(id) }

// newInput returns the input for one life of a group.
func newInput(t *timeline.Timeline, o check.Options) *input {
	in := &input{test: o.Test, timeline: t, options: o, shows: shows.Of(t.Lanes, &o)}
	in.life, in.shutdown, in.patience = in, sync.OnceValue(t.ShutdownBegins), in.shows.Patience()
	in.patience.FindUncaught = func(l *timeline.Lane, from, to int) timeline.Proof {
		return owed.FindUncaught(&in.options, t.Lanes, l, from, to)
	}
	in.shows.MarkOutlasted()
	in.patience.CreatedOnly = in.logsCreationOnly()
	return in
}

// Patience returns the patience with which one life of a group is judged.
func Patience(t *timeline.Timeline, o check.Options) timeline.Patience {
	return newInput(t, o).patience
}

// Voters returns the final voters of one life of a group.
func Voters(t *timeline.Timeline, o check.Options) timeline.Voters { return newInput(t, o).allVoters() }

// assume records an assumption about the logging, which a span inherits if p is its first evidence. An empty one is
// ignored.
func (in *input) assume(assumption string, p timeline.Proof) {
	if assumption == "" {
		return
	}
	if in.assumed == nil {
		in.assumed = map[model.Position]string{}
	}
	in.assumed[p.Position()] = assumption
}

// heldCaption is for the line of a message that was not sent. That line may well say "sent".
const heldCaption = answer.HeldCaption

// quote returns the line of p as evidence, with a caption that is left out if it lacks a value. It returns nil if p has no line.
func (in *input) quote(p timeline.Proof, caption say.Phrase, values ...say.Value) []model.Quote {
	if !p.OK() {
		return nil
	}
	return in.cite(p, say.Format(caption, values...))
}

// reportIndex returns the index of an entry as the logs have it.
func (in *input) reportIndex(i model.Index) *uint64 {
	return new(uint64(max(in.timeline.Logged(i), 0)))
}

// cite is quote with a literal caption.
func (in *input) cite(p timeline.Proof, says string) []model.Quote {
	if !p.OK() {
		return nil
	}

	pos := p.Position()
	if in.restsOnInference(p) {
		if in.inferred == nil {
			in.inferred = map[model.Position]bool{}
		}
		in.inferred[pos] = true
	}

	if in.life.quoted == nil {
		in.life.quoted = map[model.Position]timeline.Proof{}
	}
	in.life.quoted[pos] = p

	q := model.Quote{Source: pos.Source, Line: pos.Line, Says: says, IsHeuristic: in.isHeuristic(p)}
	if in.options.Text != nil {
		q.Text = in.options.Text(pos)
	}
	return []model.Quote{q}
}

// allVoters returns the group's final voters, from the best source among the logs.
func (in *input) allVoters() timeline.Voters {
	if in.voters == nil {
		in.voters = new(in.findVoters())
	}
	return *in.voters
}

func (in *input) findVoters() timeline.Voters {
	if tenures := in.timeline.Tenures(); len(tenures) > 0 { // the newest leader has the newest configuration
		l := tenures[len(tenures)-1].Lane
		_, hi := l.Bounds()
		if v := in.timeline.VotersOf(l, hi); v.From == "config" && v.At.Lane == l {
			return v
		}
	}

	for _, l := range in.timeline.Lanes {
		_, hi := l.Bounds()
		if v := in.timeline.VotersOf(l, hi); v.From == "config" {
			return v
		}
	}

	if len(in.timeline.Lanes) > 0 {
		l := in.timeline.Lanes[0]
		_, hi := l.Bounds()
		return in.widenByLeader(in.timeline.VotersOf(l, hi))
	}
	return timeline.Voters{Incoming: in.timeline.Nodes, From: "seen"}
}

// widenByLeader returns the voters of the newest leader if it has more. A candidate may log no request to a voter that it cannot reach.
func (in *input) widenByLeader(v timeline.Voters) timeline.Voters {
	tenures := in.timeline.Tenures()
	if len(tenures) == 0 {
		return v
	}

	l := tenures[len(tenures)-1].Lane
	_, hi := l.Bounds()
	if own := in.timeline.VotersOf(l, hi); len(own.Incoming) > len(v.Incoming) {
		return own
	}
	return v
}

// votersWithoutLog returns the voters whose logs are not among the inputs.
func (in *input) votersWithoutLog() []model.NodeID {
	var out []model.NodeID
	voters := in.allVoters()
	for _, n := range voters.All() {
		if in.timeline.Lane(n) == nil {
			out = append(out, n)
		}
	}
	return out
}

// manyRounds multiplies the patience where stronger evidence is needed, as for a leaderless period that ended.
const manyRounds = 2

// testElection is how long the nodes of a Go test may take for their first campaign. Tests
// use short election timeouts, and give up after a few of them.
const testElection = 500 * time.Millisecond

// isDown reports whether a line proves that n is down at the end of the logs.
func (in *input) isDown(n model.NodeID) bool {
	by, _ := in.timeline.DownProof(n, in.patience)
	return by.OK()
}

// window returns the part of a life between two cuts. to is nil for the end of the logs.
// The part is valid until it or the life is released.
func (in *input) window(from, to timeline.Cut) *input {
	t, release := in.timeline.Window(from, to)
	release = sync.OnceFunc(release)
	in.releases = append(in.releases, release)

	w := &input{life: in, test: in.test, timeline: t, options: in.options, shows: in.shows, patience: in.patience,
		violations: in.violations, owed: in.owed, releases: []func(){release}}

	// What is known about the end of the logs says nothing about an earlier moment.
	if to != nil {
		w.owed = nil
		w.options.Complete, w.options.Quiet, w.options.Probes = false, 0, nil
		w.patience.Complete, w.patience.Probes = false, nil
	}
	return w
}

func (in *input) release() {
	for _, release := range in.releases {
		release()
	}
}

// isTrace reports whether the lines record each step or call. What a log only suggests is then decided by the rules of the paper, or
// of the library's contract.
func (in *input) isTrace() bool { return in.shows.HasEachCall() || in.shows.HasEachStep() }

// hasResults reports whether package owed follows the clients' results and the crashes, which it does more exactly than this one can.
func (in *input) hasResults() bool { return in.life.owed != nil && in.life.owed.HasRules() }

// isServedSince reports whether writes succeed from some time after a line to the end of the logs.
func (in *input) isServedSince(at timeline.Proof) bool {
	return in.owed != nil && in.owed.FindService(in.inLife(at)).OK()
}

// inLife returns a line of a window as one of the whole life.
func (in *input) inLife(p timeline.Proof) timeline.Proof {
	if !p.OK() {
		return p
	}
	return in.life.timeline.Lane(p.Lane.Node).Proof(p.I)
}
