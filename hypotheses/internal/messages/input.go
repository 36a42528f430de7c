package messages

import (
	"fmt"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/internal/answer"
	"github.com/raftdiag/raftdiag/timeline"
)

// An Input is one life of one group, as the checks see it.
type Input struct {
	// Two facts come from earlier checks, since they change what a later one finds.
	// Steps of combine set them.
	DuplicateIDs []raftdiag.Violation // proven; a cause of any time without a leader
	Stalls       []*timeline.Stall    // what a leader refuses during one is its consequence

	Test raftdiag.TestOutcome // how the Go test ended that wrote the logs; NoTest for other logs

	t   *timeline.Timeline
	o   check.Options
	pat timeline.Patience

	voters       *timeline.Voters             // cached by allVoters
	campaigns    map[campaign]timeline.Proof  // cached by findCampaign
	vacancies    *vacancies                   // cached by sortVacancies
	leaderMissed timeline.Proof               // shows that the last leader has fallen silent; see confirmLeaderless
	inferred     map[raftdiag.Position]bool   // quoted lines that prove little, see restsOnInference
	guessed      map[raftdiag.Position]bool   // quoted lines that were read by their words
	assumed      map[raftdiag.Position]string // see assume
}

// NewInput returns the input for one life of a group.
func NewInput(t *timeline.Timeline, o check.Options) *Input {
	pat := timeline.DefaultPatience
	if o.Patience > 0 {
		pat.Rounds = o.Patience
	}
	pat.Complete, pat.Whole, pat.OneProcess = o.Complete, o.Test.IsFinished(), o.Test.IsFinished()
	pat.InfersTypes = len(o.Packs) == 0 && !slices.ContainsFunc(t.Lanes, func(l *timeline.Lane) bool { return logsSelectively(l, &o) })
	return &Input{Test: o.Test, t: t, o: o, pat: pat}
}

// logsSelectively reports whether each message type of a lane has a log statement of its own, so
// that one type says nothing about another. So it is with debug prints, and with the servers that packs describe.
func logsSelectively(l *timeline.Lane, o *check.Options) bool {
	lo, hi := l.Bounds()
	if hi == lo {
		return false
	}
	source := l.Position(lo).Source
	return o.ByWords != nil && o.ByWords(source) || o.SystemOf != nil && answer.IsProduct(o.SystemOf(source)) && l.Shows(raftdiag.Ready) == 0
}

// assume notes that what a line is quoted for rests on an assumption about the logging, unless that is empty.
func (in *Input) assume(words string, p timeline.Proof) {
	if words == "" {
		return
	}
	if in.assumed == nil {
		in.assumed = map[raftdiag.Position]string{}
	}
	in.assumed[p.Position()] = words
}

// quote returns the line of p as evidence, with a format for what it says; nil if p has no line.
func (in *Input) quote(p timeline.Proof, says string, args ...any) []raftdiag.Quote {
	if p.OK() && len(args) > 0 {
		says = fmt.Sprintf(says, args...)
	}
	return in.cite(p, says)
}

// cite is quote with a plain text.
func (in *Input) cite(p timeline.Proof, says string) []raftdiag.Quote {
	if !p.OK() {
		return nil
	}
	pos := p.Position()
	if in.restsOnInference(p) {
		if in.inferred == nil {
			in.inferred = map[raftdiag.Position]bool{}
		}
		in.inferred[pos] = true
	}
	if in.isReadByWords(p) {
		if in.guessed == nil {
			in.guessed = map[raftdiag.Position]bool{}
		}
		in.guessed[pos] = true
	}
	q := raftdiag.Quote{Source: pos.Source, Line: pos.Line, Says: says}
	if in.o.Text != nil {
		q.Text = in.o.Text(pos)
	}
	return []raftdiag.Quote{q}
}

// allVoters returns the voters as any log shows them.
func (in *Input) allVoters() timeline.Voters {
	if in.voters == nil {
		v := in.findVoters()
		in.voters = &v
	}
	return *in.voters
}

func (in *Input) findVoters() timeline.Voters {
	if tenures := in.t.Tenures(); len(tenures) > 0 { // the newest leader has the newest configuration
		l := tenures[len(tenures)-1].Lane
		_, hi := l.Bounds()
		if v := in.t.VotersOf(l, hi); v.From == "config" && v.At.Lane == l {
			return v
		}
	}
	for _, l := range in.t.Lanes {
		_, hi := l.Bounds()
		if v := in.t.VotersOf(l, hi); v.From == "config" {
			return v
		}
	}
	if len(in.t.Lanes) > 0 {
		l := in.t.Lanes[0]
		_, hi := l.Bounds()
		return in.t.VotersOf(l, hi)
	}
	return timeline.Voters{Incoming: in.t.Nodes, From: "seen"}
}

// votersWithoutLog returns the voters whose logs are not among the inputs.
func (in *Input) votersWithoutLog() []raftdiag.NodeID {
	var out []raftdiag.NodeID
	voters := in.allVoters()
	for _, n := range voters.All() {
		if in.t.Lane(n) == nil {
			out = append(out, n)
		}
	}
	return out
}

// isAllReadByWords reports whether all that a group's logs say was told by their words: no
// dialect knows them, and what was not understood may be what matters.
func (in *Input) isAllReadByWords() bool {
	if in.o.ByWords == nil {
		return false
	}
	for _, l := range in.t.Lanes {
		if lo, hi := l.Bounds(); hi > lo && !in.o.ByWords(l.Position(lo).Source) {
			return false
		}
	}
	return len(in.t.Lanes) > 0
}

// manyRounds is how many times the patience a time without a leader must have lasted
// to count although a leader was found in the end.
const manyRounds = 2

// testElection is how long the nodes of a Go test may take for their first campaign. Tests
// use short election timeouts, and give up after a few of them.
const testElection = 500 * time.Millisecond

// IsDown reports whether a line proves that a node is down where the logs end.
func (in *Input) IsDown(n raftdiag.NodeID) bool {
	by, _ := in.t.DownProof(n, in.pat)
	return by.OK()
}
