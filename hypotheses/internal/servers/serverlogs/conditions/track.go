package conditions

import (
	"cmp"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/members"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/systems"
)

// The signals that are derived from the history. All others come from signs.yaml and from rules.
const (
	leaderSignal  = "leader"
	startedSignal = "started"
	answersSignal = "peer-answers"
)

// commitsSignal comes from a rule whose line shows that a write was committed.
const commitsSignal = "commits"

// unknownError is the condition for an error that matches no rule.
const unknownError = "unknown-error"

// A Judge holds the conditions that the lines of a history raised.
type Judge struct {
	*history.History
	*tables
	Table   *members.Logs
	logged  []*history.Member // those with a log
	packs   systems.Set
	wasLed  bool // a line so far has shown a leader
	newest  map[key]*condition
	counted map[key]*condition // the last condition that counted before a newer one replaced it
	keys    map[string][]key   // by group, in the order in which they appear
	open    map[scope][]*condition
	about   map[*history.Member]map[key]*condition // the conditions that are cleared when this peer has a leader

	unweighed      []*history.Fact // the warnings that raise no condition
	lastCommit     *history.Fact   // the last line that shows a committed write; may be nil
	hasHealthyLine func() bool     // ShowsHealth, computed once

	Interleaved *history.Member // the only log, if it mixes several nodes; otherwise nil

	foldedRecoveries map[*history.Member]*history.Fact // the newest folded run in which a node repeatedly regains its leader
}

// New replays the facts of h in order, raising and clearing conditions.
func New(h *history.History, table *members.Logs, packs systems.Set) *Judge {
	j := &Judge{History: h, tables: loadTables(), Table: table, packs: packs, newest: map[key]*condition{},
		counted: map[key]*condition{}, keys: map[string][]key{}, open: map[scope][]*condition{},
		about: map[*history.Member]map[key]*condition{}, foldedRecoveries: map[*history.Member]*history.Fact{}}
	j.logged = generic.Filter(h.Members, (*history.Member).HasLog)
	j.hasHealthyLine = sync.OnceValue(h.ShowsHealth)
	j.Interleaved = h.FindInterleaved()

	found := map[*history.Fact][]scope{} // the nodes whose leaderless span a line ends
	for _, m := range h.Members {
		for _, s := range h.Leaderless[m.Index] {
			if s.Last != nil && !s.Last.BeginsRun {
				found[s.Last] = append(found[s.Last], scope{m, s.Group})
			}
		}
	}

	for _, f := range withHints(h) {
		isRejoining := f.Sign == model.LinkUp && j.IsRetired(f.By, f.At) && !j.IsRetired(f.By, history.Forever)
		if j.IsPartOfStop(f) && !isRejoining {
			continue
		}
		for _, s := range found[f] {
			j.emit(s, leaderSignal, f)
		}
		j.apply(f)
	}
	return j
}

// withHints returns the facts of h together with the heuristically parsed errors, in time order.
func withHints(h *history.History) []*history.Fact {
	facts := slices.Clone(h.Facts)
	for _, m := range h.Members {
		for _, log := range m.Logs {
			for i := range log.Hints {
				s := &log.Hints[i]
				if s.Symptom.What != model.Hint || s.Symptom.Level < model.Warn {
					continue
				}
				at := cmp.Or(s.Until, model.Stamp(s.LastPos.Line)*model.Stamp(time.Second))
				facts = append(facts, &history.Fact{Sighting: s, At: at, End: at, Sign: s.Symptom.Sign, Trouble: s.Symptom.Trouble, By: m})
			}
		}
	}

	slices.SortStableFunc(facts, func(a, b *history.Fact) int { return cmp.Compare(a.At, b.At) })
	return facts
}

// apply clears and raises the conditions of one line.
func (j *Judge) apply(f *history.Fact) {
	own := scope{f.By, f.Group}
	if f.BeginsRun {
		for group := range j.keys { // the whole process starts, whichever group logs that first
			j.emit(scope{f.By, group}, startedSignal, f)
		}
	}

	if f.ShowsLeader() {
		j.emit(own, leaderSignal, f)
		j.clearPeerConditions(f)
		j.wasLed = true
	}

	j.measureCompaction(f)

	row := j.findRow(f)
	if (row == nil || len(row.Raises)+len(row.Shows) == 0) && isAlarming(f) && f.What() != model.Hint {
		j.unweighed = append(j.unweighed, f)
	}
	if row == nil {
		return
	}

	for _, signal := range row.Shows {
		j.emit(own, signal, f)
	}

	showsCommit := f.Sign == model.MemberPromoted || slices.Contains(row.Shows, commitsSignal)
	if showsCommit && (j.lastCommit == nil || f.End > j.lastCommit.End) {
		j.lastCommit = f
	}

	if len(row.Raises) == 0 || j.isExpected(f) {
		return
	}

	for _, name := range row.Raises {
		if c := j.raise(name, f, row.Lags); c != nil {
			j.countFoldedRecurrences(c, f)
			c.until, c.isProven = row.Until, c.isProven || row.Proves
			hasOnlyHints := f.What() == model.Hint && (c.isGuessed || c.first == f)
			c.isGuessed = hasOnlyHints && name != unknownError
		}
	}
}

// isExpected reports whether an error is part of normal operation, and so raises nothing. Starts and stops are always tracked.
func (j *Judge) isExpected(f *history.Fact) bool {
	if f.Sign == model.ShuttingDown || f.BeginsRun {
		return false
	}
	return f.Trouble == model.Cancelled || j.IsLateVoteTimeout(f) || j.IsRoutine(f) && !j.staysLeaderless(f)
}

// staysLeaderless reports whether a node has no leader from f on. That is a fault even if a routine event began it.
func (j *Judge) staysLeaderless(f *history.Fact) bool {
	isLeaderless := f.View == history.Leaderless || f.What() == "not part of stable configuration"
	l := j.Groups[f.Group]
	return isLeaderless && l != nil && l.OpenLeaderless[f.By] != nil && !j.KnowsLeaderSince(f.By, f.At)
}

// findRow returns the first row for the line's sign that fits. A condition or signal that the line's rule names takes
// precedence.
func (j *Judge) findRow(f *history.Fact) *signRow {
	var row *signRow
	if i := slices.IndexFunc(j.signs[f.Sign], func(r *signRow) bool { return r.fits(j.History, f) }); i >= 0 {
		row = j.signs[f.Sign][i]
	}
	if row != nil && len(row.Raises) > 0 && row.Raises[0] != unknownError && f.What() == model.Hint {
		return &signRow{Raises: []string{row.Raises[0], unknownError}}
	}
	hasKnownReason := f.Condition() == unknownError && row != nil && row.When != "" // its rule accepts any error
	if f.Condition() == "" || hasKnownReason {
		return row
	}
	if systems.IsSignal(f.Symptom.Condition) {
		return &signRow{Shows: []string{f.Symptom.Condition}}
	}

	if j.packs.Condition(f.Symptom.Condition) == nil { // stored events may name a pack that is not given
		return row
	}

	named := &signRow{Raises: []string{f.Symptom.Condition}}
	if row != nil {
		named.Shows, named.Until, named.Lags = row.Shows, row.Until, row.Lags
		named.Raises = append(named.Raises, row.Raises[min(1, len(row.Raises)):]...)
		keepsEffect := f.Sign == model.Died || f.View == history.Leaderless // whatever the cause
		if keepsEffect && len(row.Raises) == 1 && row.Raises[0] != f.Symptom.Condition {
			named.Raises = append(named.Raises, row.Raises[0])
		}
	}
	return named
}

// raise adds a line to the condition of that name. It returns nil for a line that comes
// less than lags election timeouts after the condition ended.
func (j *Judge) raise(name string, f *history.Fact, lags int) *condition {
	row := j.packs.Condition(name)
	if f.By.IsWitness {
		row = cmp.Or(j.findOwnRow(witnessPrefix+name), row)
	}

	k := keyOf(row, name, f)
	c := j.newest[k]
	if c != nil {
		j.endByFoldedRecovery(c, f.At)
	}

	switch {
	case lags > 0 && j.isStale(c, f, j.Timeouts(float64(lags))):
		return nil
	case c == nil:
		j.keys[k.group] = append(j.keys[k.group], k)
	case j.continues(c, f):
		c.add(j.History, f, j.reasonOf(f))
		return c
	case c.counts():
		j.counted[k] = c
	}

	before := c
	c = &condition{NodeCondition: row, key: k}
	if row.About == "peer" && f.About != f.By {
		c.peer = f.About
	}

	c.add(j.History, f, j.reasonOf(f))
	j.newest[k] = c
	j.open[k.scope] = append(slices.DeleteFunc(j.open[k.scope], func(o *condition) bool { return o == before }), c)
	if c.peer != nil && slices.Contains(row.Until, answersSignal) {
		if j.about[c.peer] == nil {
			j.about[c.peer] = map[key]*condition{}
		}
		j.about[c.peer][k] = c
	}
	if row.Recurs != "" && j.recurs(before, f) {
		j.countRecurrence(row.Recurs, before.first, f)
	}
	return c
}

// isStale reports whether f comes within lag of a recovery. c is the newest condition of its key, or nil.
func (j *Judge) isStale(c *condition, f *history.Fact, lag model.Stamp) bool {
	if c != nil && c.endedBy == nil {
		return false
	}
	hasJustEnded := c != nil && f.At-c.endedBy.At < lag
	return hasJustEnded || f.About != nil && j.IsConnectedSince(f.About, f.At-lag)
}

// continues reports whether f belongs to c, as opposed to raising a new condition. Until a leader
// has been seen, some conditions bridge any gap, since pasted logs are often only samples.
func (j *Judge) continues(c *condition, f *history.Fact) bool {
	mayBeSample := !j.wasLed && c.took == 0
	bridgesGaps := mayBeSample && (!c.counts() || c.Effect == leaderless)
	isOver := c.endedBy != nil || j.hasEndedWithElection(c, f)
	return !isOver && (bridgesGaps || !c.hasLapsed(j.History, f.At) && !(c.CostsVote && j.Table.FollowsPause(f)))
}

// hasEndedWithElection reports whether a node's slow requests stopped when it found a leader: the last of them waited for that
// leader and f began afterwards, or f comes long after it. Those requests belong to the outage, and neither make a later one count
// nor give its duration.
func (j *Judge) hasEndedWithElection(c *condition, f *history.Fact) bool {
	if !c.is("slow-requests") || !j.HasStamps {
		return false
	}

	quiet := j.Timeouts(history.Quiet)
	until := c.last.End
	if f.At-c.last.End > 2*quiet {
		until += quiet // the last requests of an outage are routine, so the leader can follow the last one that counts by some seconds
	} else if f.At-model.Stamp(f.Duration) <= c.last.End {
		return false
	}

	around := history.Between(j.FactsBy[c.node.Index], c.last.End-model.Stamp(c.last.Duration), until)
	return slices.ContainsFunc(around, history.WithSign(model.LeaderKnown))
}

// recurs reports whether f is a new failure after a real recovery from before, which may be nil.
func (j *Judge) recurs(before *condition, f *history.Fact) bool {
	hadRecovered := before != nil && before.endedBy != nil && before.endedBy.View != history.Yields
	return hadRecovered && !j.IsRoutine(f) && f.At-before.first.At > j.Timeouts(history.Around)
}

// countRecurrence records the recurrence of another condition in the condition of that name.
func (j *Judge) countRecurrence(name string, before, again *history.Fact) {
	row := j.packs.Condition(name)
	if row == nil || again.At-before.At > members.MissedPeriods*j.Timeouts(float64(row.Every)) {
		return
	}

	if again.Recurrences > 0 { // countFoldedRecurrences counts the rest of the run
		first, line := *again, *again.Sighting
		first.Sighting, line.Times, line.Recurrences = &line, 1, 0
		again = &first
	}

	if c := j.raise(name, again, 0); c.first == again {
		c.first, c.events, c.isRecurrence = before, 2, true
	} else {
		c.events = max(c.events, c.lines+1)
	}
}

// keyOf returns the key of the condition with that name to which f belongs.
func keyOf(row *systems.NodeCondition, name string, f *history.Fact) key {
	k := key{scope: scope{f.By, f.Group}, name: name}
	if row.About == "peer" {
		k.peerName = f.PeerName()
	}

	// No node refuses its own vote request. That line is another node's, pasted into the candidate's log.
	if row.About == "peer" && f.Sign == model.VoteRefused && f.About == f.By {
		k.peerName = f.By.Name
	}
	return k
}

// emit clears the node's conditions that wait for a signal, both in the line's group and for the whole process.
func (j *Judge) emit(s scope, signal string, f *history.Fact) {
	if isPeerSignal(signal) && f.About == f.By { // its own vote
		return
	}

	peerName := f.PeerName()
	for _, s := range slices.Compact([]scope{s, {node: s.node}}) {
		if len(j.open[s]) == 0 {
			continue
		}

		j.open[s] = slices.DeleteFunc(j.open[s], func(c *condition) bool {
			isLostAtStart := signal == startedSignal && c.peerName != "" && c.Every == 0 // a new process has no connection to lose
			if f.By != s.node && c.last.Sign == model.Died && len(history.Between(j.Runs[s.node.Index], c.last.At, f.At)) == 0 {
				return c.endedBy != nil // another node's election does not bring back a process that has exited
			}
			isCleared := isLostAtStart || c.isEndedBy(signal, peerName)
			if isCleared && c.endedBy == nil && f.End >= c.last.End {
				c.endedBy = f
			}
			return c.endedBy != nil
		})
	}
}

// clearPeerConditions clears the earlier conditions of peers about a node that now has a leader.
func (j *Judge) clearPeerConditions(f *history.Fact) {
	if !j.IsAligned || !f.HasSign(model.LeaderKnown, model.RoleTaken) {
		return
	}
	if f.Recurrences > 0 {
		j.foldedRecoveries[f.By] = f
	}

	maps.DeleteFunc(j.about[f.By], func(_ key, c *condition) bool {
		if c.endedBy == nil && c.Every > 0 && f.At > c.last.End {
			c.endedBy = f
		}
		return c.endedBy != nil
	})
}
