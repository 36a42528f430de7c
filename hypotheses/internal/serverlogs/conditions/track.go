package conditions

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/members"
	"github.com/raftdiag/raftdiag/hypotheses/internal/serverlogs/history"
	"github.com/raftdiag/raftdiag/systems"
)

// The signals that the history gives. All others come from signs.yaml and from rules.
const (
	leaderSignal  = "leader"
	startedSignal = "started"
	answersSignal = "peer-answers"
)

// unknownError is the condition of an error that no rule knows.
const unknownError = "unknown-error"

// A Judge holds the conditions that the lines of a history raised.
type Judge struct {
	*history.History
	*tables
	Table   *members.Logs
	packs   systems.Set
	led     []*history.Fact // the lines that tell of a leader
	newest  map[key]*condition
	counted map[key]*condition // the newest of each that counted and was then replaced
	keys    map[string][]key   // by group, in the order in which they appear
	open    map[scope][]*condition
	about   map[*history.Member][]*condition // those that end when this member knows a leader

	foldedRecoveries map[*history.Member]*history.Fact // the newest run in which a node regains its leader again and again
}

// New raises and ends conditions by the lines of h, in their order.
func New(h *history.History, table *members.Logs, packs systems.Set) *Judge {
	j := &Judge{History: h, tables: loadTables(), Table: table, packs: packs, newest: map[key]*condition{},
		counted: map[key]*condition{}, keys: map[string][]key{}, open: map[scope][]*condition{}, about: map[*history.Member][]*condition{},
		foldedRecoveries: map[*history.Member]*history.Fact{}}
	found := map[*history.Fact][]scope{} // who finds a leader by a line, also by one that names none
	for _, m := range h.Members {
		for _, s := range h.Leaderless[m.Index] {
			if s.Last != nil && !s.Last.BeginsRun {
				found[s.Last] = append(found[s.Last], scope{m, s.Group})
			}
		}
	}
	for _, f := range withHints(h) {
		if j.IsPartOfStop(f) {
			continue
		}
		for _, s := range found[f] {
			j.show(s, leaderSignal, f)
		}
		j.take(f)
	}
	return j
}

// withHints returns the facts of h and the errors that no rule knows, in the order of time.
func withHints(h *history.History) []*history.Fact {
	facts := slices.Clone(h.Facts)
	for _, m := range h.Members {
		for _, sp := range m.Logs {
			for i := range sp.Hints {
				s := &sp.Hints[i]
				if s.Symptom.What != raftdiag.Hint || s.Symptom.Level < raftdiag.Warn {
					continue
				}
				at := cmp.Or(s.Until, raftdiag.Stamp(s.LastPos.Line)*raftdiag.Stamp(time.Second))
				facts = append(facts, &history.Fact{Sighting: s, At: at, End: at, Sign: s.Symptom.Sign, Trouble: s.Symptom.Trouble, By: m})
			}
		}
	}
	slices.SortStableFunc(facts, func(a, b *history.Fact) int { return cmp.Compare(a.At, b.At) })
	return facts
}

// take ends and raises conditions by one line.
func (j *Judge) take(f *history.Fact) {
	own := scope{f.By, f.Group}
	if f.BeginsRun {
		j.show(own, startedSignal, f)
	}
	if f.View == history.Leads || f.View == history.KnowsLeader {
		j.show(own, leaderSignal, f)
		j.showRunning(f)
		j.led = append(j.led, f)
	}
	row := j.findRow(f)
	if row == nil {
		return
	}
	for _, signal := range row.Shows {
		j.show(own, signal, f)
	}
	if len(row.Raises) == 0 || f.Sign != raftdiag.ShuttingDown && !f.BeginsRun && (f.Trouble == raftdiag.Cancelled || j.IsRoutine(f) && j.endsInTime(f)) {
		return
	}
	for _, name := range row.Raises {
		if c := j.raise(name, f, row.Lags); c != nil {
			j.countFoldedRecurrences(c, f)
			c.until, c.isProven = row.Until, c.isProven || row.Proves
			c.isGuessed = name != unknownError && f.What() == raftdiag.Hint && (c.isGuessed || c.first == f)
		}
	}
}

// endsInTime reports whether the trouble of a line that looks routine came to an end.
// A node that is left without a leader is in trouble, whatever began it.
func (j *Judge) endsInTime(f *history.Fact) bool {
	return f.View != history.Leaderless && f.What() != "not part of stable configuration" || j.Groups[f.Group] == nil || j.Groups[f.Group].OpenLeaderless[f.By] == nil || j.KnowsLeaderSince(f.By, f.At)
}

// findRow returns what a line raises and shows: what its rule names, else the first row of its sign that fits.
func (j *Judge) findRow(f *history.Fact) *signRow {
	var row *signRow
	if i := slices.IndexFunc(j.signs[f.Sign], func(r *signRow) bool { return r.fits(j.History, f) }); i >= 0 {
		row = j.signs[f.Sign][i]
	}
	if f.What() == raftdiag.Hint && row != nil && len(row.Raises) > 0 && row.Raises[0] != unknownError {
		return &signRow{Raises: []string{row.Raises[0], unknownError}}
	}
	if f.Symptom == nil || f.Symptom.Condition == "" {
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
		if len(row.Raises) == 1 && (f.Sign == raftdiag.Died || f.View == history.Leaderless) && row.Raises[0] != f.Symptom.Condition {
			named.Raises = append(named.Raises, row.Raises[0]) // the process ends, or has no leader, all the same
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
	case lags > 0 && f.About != nil && (c == nil || c.endedBy != nil) && j.IsConnectedSince(f.About, f.At-j.Timeouts(float64(lags))):
		return nil
	case c == nil:
		j.keys[k.group] = append(j.keys[k.group], k)
	case c.endedBy != nil && lags > 0 && f.At-c.endedBy.At < j.Timeouts(float64(lags)):
		return nil
	case c.endedBy == nil && (!c.hasLapsed(j.History, f.At) || (!c.counts() || c.Effect == leaderless) && len(j.led) == 0 && c.took == 0): // a paste is often a sample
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
		j.about[c.peer] = append(slices.DeleteFunc(j.about[c.peer], func(o *condition) bool { return o == before }), c)
	}
	if before != nil && before.endedBy != nil && before.endedBy.View != history.Yields && row.Recurs != "" && !j.IsRoutine(f) && f.At-before.first.At > j.Timeouts(history.Around) {
		j.countRecurrence(row.Recurs, before.first, f)
	}
	return c
}

// countRecurrence counts, in the condition of that name, that another one came again.
func (j *Judge) countRecurrence(name string, before, again *history.Fact) {
	row := j.packs.Condition(name)
	if row == nil || again.At-before.At > missedPeriods*j.Timeouts(float64(row.Every)) {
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
		k.peerName = namePeer(f)
	}
	return k
}

// namePeer returns what a line calls the other node, or nothing.
func namePeer(f *history.Fact) string {
	switch {
	case f.About != nil && f.About != f.By:
		return f.About.Name
	case f.About == nil && f.Symptom != nil && len(f.Symptom.Peer) > 0:
		return f.Symptom.Peer[0]
	}
	return ""
}

// show ends the conditions of a node, in the line's group and of its whole process, that wait for a signal.
func (j *Judge) show(s scope, signal string, f *history.Fact) {
	if isAboutPeer(signal) && f.About == f.By { // its own vote
		return
	}
	peerName := namePeer(f)
	for _, s := range slices.Compact([]scope{s, {node: s.node}}) {
		if len(j.open[s]) == 0 {
			continue
		}
		j.open[s] = slices.DeleteFunc(j.open[s], func(c *condition) bool {
			isLostAtStart := signal == startedSignal && c.peerName != "" && c.Every == 0 // a new process has no connection to lose
			if f.By != s.node && c.last.Sign == raftdiag.Died && len(history.Between(j.Runs[s.node.Index], c.last.At, f.At)) == 0 {
				return c.endedBy != nil // another node's election does not bring back a process that has exited
			}
			if c.endedBy == nil && f.End >= c.last.End && (c.isEndedBy(signal, peerName) || isLostAtStart) {
				c.endedBy = f
			}
			return c.endedBy != nil
		})
	}
}

// showRunning ends what other nodes said of a node before it knew a leader.
func (j *Judge) showRunning(f *history.Fact) {
	if !j.IsAligned || !f.HasSign(raftdiag.LeaderKnown, raftdiag.RoleTaken) {
		return
	}
	if f.Recurrences > 0 {
		j.foldedRecoveries[f.By] = f
	}
	j.about[f.By] = slices.DeleteFunc(j.about[f.By], func(c *condition) bool {
		if c.endedBy == nil && c.Every > 0 && f.At > c.last.End {
			c.endedBy = f
		}
		return c.endedBy != nil
	})
}
