package conditions

import (
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/serverlogs/history"
	"github.com/raftdiag/raftdiag/systems"
)

// A condition is one trouble of a node, or of a node with a peer, from its first line
// to the line that ends it. It keeps three of its lines.
type condition struct {
	*systems.NodeCondition
	key
	peer *history.Member // nil if there is none, or no other line knows it

	first, last *history.Fact
	best        *history.Fact // the newest line with the most telling reason
	reason      *reason       // of best; nil if it takes none
	until       []string      // the signals that end it, beside those of its row
	endedBy     *history.Fact

	lines        int
	events       int         // the lines of one moment are one event
	statements   []statement // of the newest event
	eventAt      raftdiag.Stamp
	longestGap   raftdiag.Stamp // between two events
	took         time.Duration  // the longest that a line prints
	isGuessed    bool           // no rule knows its lines: it only suggests a cause
	isRecurrence bool           // it counts how often another came again
	isProven     bool           // one of its lines is enough

	folded map[string]foldedRuns // of a recurrence, by the name of the condition that recurs

	detail string // a sentence with the values that were compared; may be empty

	parts []*condition // the conditions of which it is made
}

// A key tells the conditions of one kind apart.
type key struct {
	scope
	name, peerName string
}

// A scope is a node in a group. The group is empty for the whole process.
type scope struct {
	node  *history.Member
	group string
}

// A statement tells the lines of one event apart: when one comes again, so does the event.
type statement struct {
	sign raftdiag.Sign
	what string
	peer *history.Member
}

// missedPeriods is for how many of its periods a log goes on without a condition before it lapses.
const missedPeriods = 3

// sameMoment is the time within which equal lines tell of one event, as those of two streams to one peer do.
const sameMoment = raftdiag.Stamp(20 * time.Millisecond)

// add counts a line.
func (c *condition) add(h *history.History, f *history.Fact, r *reason) {
	s := statement{f.Sign, f.What(), f.About}
	isAgain := slices.Contains(c.statements, s) && (!h.HasStamps || f.At-c.eventAt > sameMoment)
	if c.events == 0 || isAgain || h.HasStamps && f.At-c.eventAt > h.Timeouts(history.Missed) {
		if c.events > 0 {
			c.longestGap = max(c.longestGap, f.At-c.last.End)
		}
		c.events, c.eventAt, c.statements = c.events+1, f.At, c.statements[:0]
	}
	if !slices.Contains(c.statements, s) {
		c.statements = append(c.statements, s)
	}
	if f.Times > 1 {
		c.events += min(int((f.End-f.At)/sameMoment), f.Times-1)
		c.longestGap = max(c.longestGap, (f.End-f.At)/raftdiag.Stamp(f.Times-1))
	}
	if c.first == nil {
		c.first = f
	}
	if c.last == nil || f.End >= c.last.End {
		c.last = f
	}
	if r != nil && !slices.Contains(c.Takes, r.Family) {
		r = nil
	}
	if c.reason != nil && r != nil && isRefusalOutdated(h, c.best, f) {
		c.reason = nil
	}
	if c.reason == nil && (r != nil || f.Text != "" || c.best == nil || c.best.Text == "") || r != nil && r.Rank >= c.reason.Rank {
		c.best, c.reason = f, r
	}
	c.lines += f.Times
	c.took = max(c.took, f.Duration)
	c.isProven = c.isProven || c.isStated() || r != nil && r.Proves && c.CostsVote
}

// isRefusalOutdated reports whether a peer that refused a connection has started again before a later line.
func isRefusalOutdated(h *history.History, refusal, later *history.Fact) bool {
	return refusal.Trouble == raftdiag.Refused && refusal.About != nil && len(history.Between(h.Runs[refusal.About.Index], refusal.End, later.End)) > 0
}

// is reports whether the condition has that name, or is like the one that has.
func (c *condition) is(name string) bool { return c.name == name || c.IsLike(name) }

// isCollective reports whether the condition's sentence has a plural, and so names all nodes that have it.
func (c *condition) isCollective() bool {
	return c.About != "peer" && len(c.parts) == 0 && strings.Contains(c.Says, "|")
}

// isStated reports whether the error in a line of the condition names the fault itself.
func (c *condition) isStated() bool { return c.reason != nil && c.reason.Rank >= statedRank }

// counts reports whether the condition is more than what a healthy cluster shows now and then.
func (c *condition) counts() bool { return !c.isGuessed && (c.isProven || c.events >= c.Needs) }

// hasLapsed reports whether a log that goes on until a moment would have repeated the condition.
func (c *condition) hasLapsed(h *history.History, at raftdiag.Stamp) bool {
	return c.Every > 0 && at-c.last.End > missedPeriods*max(h.Timeouts(float64(c.Every)), min(c.longestGap, h.Timeouts(float64(c.Every*history.Quiet))))
}

// isEndedBy reports whether a signal, about a peer where it names one, ends the condition.
func (c *condition) isEndedBy(signal, peerName string) bool {
	isOtherPeer := isAboutPeer(signal) && c.peerName != "" && peerName != "" && c.peerName != peerName
	return !isOtherPeer && (slices.Contains(c.Until, signal) || slices.Contains(c.until, signal))
}

func isAboutPeer(signal string) bool { return len(signal) > 5 && signal[:5] == "peer-" }

// rank says how much the condition tells of the fault.
func (c *condition) rank() int {
	if c.reason != nil {
		return max(c.Rank, c.reason.Rank)
	}
	return c.Rank
}

// findMeaning joins what the condition means with what its reason adds.
func (c *condition) findMeaning() systems.Meaning {
	m := c.Meaning
	if r := c.reason; r != nil {
		if m.Says += " " + r.Says; c.name == unknownError && c.isStated() {
			m.Says = r.Says
		}
		isGuessAboutRunningNode := r.Certainty == raftdiag.Possible && c.Certainty == raftdiag.Proven && c.Effect == impaired
		if r.Rank >= c.Rank && !isGuessAboutRunningNode || len(c.parts) > 0 {
			m.Cause, m.Certainty, m.Unknown = r.Cause, r.Certainty, r.Unknown
			if c.Cause == "" { // the line itself says too little
				m.Certainty = lower(m.Certainty, raftdiag.Likely)
			}
			if r.Step.Says != "" && !c.isReworded() {
				m.Step = r.Step
			}
		}
		if len(c.parts) > 0 && r.Majority != "" {
			m.Cause = r.Majority
		}
	}
	return m
}
