package paths

import (
	"cmp"
	"fmt"
	"slices"

	"go.etcd.io/raft/v3/quorum"

	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/exchange"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/finding"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/run"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A stop is where the exchanges of one node end.
type stop struct {
	run run.Run

	// End is the exchange that decides: with it, no majority is left.
	*exchange.End

	alike []*exchange.End // it and the others that end at the same step
	all   []*exchange.End
}

// findStop returns the first step that no majority of the voters passes. The sender counts for itself. ends must not be empty.
func findStop(r run.Run, voters timeline.Voters, ends []*exchange.End) stop {
	ends = slices.Clone(ends)
	slices.SortStableFunc(ends, func(a, b *exchange.End) int { return cmp.Compare(a.Step(), b.Step()) })

	deciding := ends[len(ends)-1]
	passes := map[model.NodeID]bool{}
	for _, end := range ends {
		passes[end.To] = false
		if voters.Vote(passes) == quorum.VoteLost {
			deciding = end
			break
		}
	}

	alike := slices.DeleteFunc(slices.Clone(ends), func(e *exchange.End) bool { return !slices.Equal(e.Open, deciding.Open) })
	return stop{run: r, End: deciding, alike: alike, all: ends}
}

// stopOf returns the stop of a single exchange.
func stopOf(r run.Run, end *exchange.End) stop {
	only := []*exchange.End{end}
	return stop{run: r, End: end, alike: only, all: only}
}

// sender returns "leader 1", or "candidate 1".
func (s stop) sender() string {
	if s.IsVote() {
		return "candidate " + s.run.NodeName(s.From())
	}
	return "leader " + s.run.NodeName(s.From())
}

func (s stop) peerIDs() (nodes []model.NodeID) {
	for _, end := range s.alike {
		nodes = append(nodes, end.To)
	}
	slices.Sort(nodes)
	return nodes
}

func (s stop) peers() string { return s.run.Name(s.peerIDs()...) }
func (s stop) request() string {
	return s.spell(exchange.RequestSent, model.MsgApp, model.MsgHeartbeat)
}
func (s stop) reply() string {
	return s.spell(exchange.ReplySent, model.MsgAppResp, model.MsgHeartbeatResp)
}

// spell returns the type of the message that a step moves, or both given ones if heartbeats and appends are followed together.
func (s stop) spell(step exchange.Step, ofAppend, ofHeartbeat model.MessageType) string {
	for _, end := range s.alike {
		for _, line := range slices.Concat(end.Lines[exchange.RequestCreated], end.Lines[exchange.RequestSent]) {
			if (line.Event().Type == model.MsgHeartbeat) != (s.Type(exchange.RequestSent) == model.MsgHeartbeat) {
				return s.run.Spell(ofAppend) + " or " + s.run.Spell(ofHeartbeat)
			}
		}
	}
	return s.run.Spell(s.Type(step))
}

// verb returns the form that fits the peers.
func (s stop) verb(ofOne, ofSeveral string) string {
	return phrase.Plural(len(s.alike), ofOne, ofSeveral)
}

// count returns the number of lines of a step on the links that end here.
func (s stop) count(step exchange.Step) string {
	total := 0
	for _, end := range s.alike {
		total += len(end.Lines[step])
	}
	return phrase.Count(total)
}

// places returns the links at whose ends the open steps happen. Both ends take part in a delivery.
func (s stop) places() (places []finding.Place) {
	for _, end := range s.alike {
		own, peer := finding.Place{Node: end.From(), Peer: end.To}, finding.Place{Node: end.To, Peer: end.From()}
		for _, step := range end.Open {
			switch {
			case step == exchange.RequestReceived, step == exchange.ReplyReceived:
				places = append(places, own, peer)
			case step.IsOnPeer():
				places = append(places, peer)
			default:
				places = append(places, own)
			}
		}
	}
	return places
}

// isDecided reports whether the lines leave a single step.
func (s stop) isDecided() bool {
	return s.Step() >= exchange.Accepted || len(s.Open) == 1 && s.Absence.OK()
}

// describe returns a clause that says where the exchange ends.
func (s stop) describe() string {
	if s.isDecided() || len(s.Emptied) > 0 {
		return hypothesisOf(s.Step()).describe(s)
	}

	var verbs []string
	for _, step := range s.Open {
		if step.IsOfReply() == s.Step().IsOfReply() {
			verbs = append(verbs, step.Verb())
		}
	}

	if s.Step().IsOfReply() {
		return fmt.Sprintf("no line shows a reply of %s to the %s of %s %s", s.peers(), s.request(), s.sender(), phrase.Or(verbs))
	}
	return fmt.Sprintf("no line shows the %s of %s for %s %s", s.request(), s.sender(), s.peers(), phrase.Or(verbs))
}

// lines returns the last line that the exchange has passed, and then the line from which it was due.
func (s stop) lines() []finding.Line {
	due := finding.Line{Proof: s.Since, Shows: "the wait begins"}
	step, passed := s.Passed()
	if len(passed) == 0 {
		return []finding.Line{due}
	}

	lines := []finding.Line{{Proof: passed[len(passed)-1], Shows: "the last step that is passed: " + step.Verb()}}
	if n := len(s.Emptied); n > 0 {
		lines = append(lines, finding.Line{Proof: s.Emptied[n-1], Shows: "it arrives without entries"})
	}
	if lines[0].Proof != due.Proof {
		lines = append(lines, due)
	}
	return lines
}

// conclude returns the finding with a claim about the stop, and the causes that stand there.
func (s stop) conclude(c finding.Claim) []finding.Finding {
	c.Places = s.places()
	c.Rows = s.rows()
	c.Checks = hypothesisOf(s.Step()).checks(s)

	lines := s.lines()
	found := finding.Proven(c, lines[0], lines[1:]...)
	if s.isDecided() && s.Step() < exchange.Accepted {
		found = finding.Absent(c, s.Absence, lines[0], lines[1:]...)
	}
	return append(s.listCauses(), found)
}
