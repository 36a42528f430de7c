package contract

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
)

const (
	// lasting is how long a wait must persist to be a fault: two default election timeouts of hashicorp/raft. Repeated errors need one.
	lasting = 2 * time.Second
	// repeated is how many errors in a row rule out a race with a shutdown or a change of leader.
	repeated = 3
)

// callbackState follows the calls that hashicorp/raft makes into the program.
type callbackState struct {
	entered, blocked map[string]*call // by method
	failing          map[string]*streak
	start            *call
	lastPersist      *call // that succeeded
	hasStopped       bool
	lastStoreLogs    *call // that succeeded
	snapshotIndex    index // the newest snapshot, up to which the library may delete entries
	rejectsCommands  bool  // the last StoreLogs that failed had one
}

// A streak is failures without a success in between.
type streak struct {
	first, last *call
	count       int
}

// extend adds a failure to the streak of a key.
func extend[K comparable](streaks map[K]*streak, key K, c *call) {
	if streaks[key] == nil {
		streaks[key] = &streak{first: c}
	}

	s := streaks[key]
	s.last = c
	s.count++
}

func (s *streak) isLasting() bool {
	return s.count >= repeated && time.Duration(s.last.Time-s.first.Time) >= lasting/2
}

// checkHashicorp is check for hashicorp/raft.
func (n *node) checkHashicorp(c *call) {
	switch {
	case c.Op == calltrace.New:
		n.entered = map[string]*call{}
		n.blocked = map[string]*call{}
		n.failing = map[string]*streak{}
		n.sendFailures = map[nodeID]*streak{}
		n.state = *cmp.Or(c.State, &n.state)
	case c.Op == calltrace.Overdue:
		// A cleanup may block a call, so only one that was blocked before it counts.
		if !c.IsInTeardown() || n.blocked[c.Method] != nil {
			n.blocked[c.Method] = c
		}
	case c.IsInTeardown(): // it may release a blocked call, and close the stores
	case c.Op == calltrace.Return:
		// The program may close its stores after Shutdown, and calls that were running then fail.
		delete(n.blocked, c.Method)
		if !n.hasStopped {
			n.checkReturn(c)
		}
	case c.Op == calltrace.Enter:
		n.entered[c.Method] = c
		n.checkData(c)
		for _, e := range c.Committed {
			n.checkAgreement(calltrace.Entry{Index: e.Index, Term: e.Term}, n.atCreation(c))
		}
	case c.Op == calltrace.Send:
		n.checkSent(c)
	case c.Op == calltrace.Start:
		n.start = c
		n.checkKept(c)
	case c.Op == calltrace.Drop:
		n.hasStopped = true
	case c.Op == calltrace.SetRole:
		changed := n.atCreation(c)
		changed.State = &calltrace.State{Role: c.Role, HardState: n.state.HardState}
		n.checkElection(changed)
		n.state.Role = c.Role
	case c.Op == calltrace.SetTerm:
		n.state.Term = c.Term
	case c.Op == calltrace.SetCommit:
		n.state.Commit = c.Index
	}

	if !c.IsInTeardown() {
		n.checkServers(c)
		n.lastCallOf[c.Op] = c
	}
}

func (n *node) checkReturn(c *call) {
	if c.Error != "" || c.HasFailed && c.Method == calltrace.GetLog {
		extend(n.failing, c.Method, c)
		if c.Method == calltrace.StoreLogs {
			n.rejectsCommands = hasCommand(n.entered[c.Method])
		}
		return
	}

	// A store that rejects commands may still take the empty entry of each new leader, which is no recovery.
	if c.Method != calltrace.StoreLogs || !n.rejectsCommands || hasCommand(n.entered[c.Method]) {
		delete(n.failing, c.Method)
	}
	n.noteStored(c)

	switch {
	case c.Method == calltrace.Persist:
		n.lastPersist = c
	case c.HasFailed && n.lastPersist != nil && c.Method == calltrace.ListSnapshots:
		n.deviate(snapshotNotKept, fault, c, values{"index": sayIndex(n.lastPersist)})
	case c.HasFailed && n.lastPersist != nil:
		n.deviate(snapshotNotKept, fault, n.lastPersist, values{"index": sayIndex(n.lastPersist)}).because(c)
	case c.Method == calltrace.FSMRestore && c.Size == 0:
		// An FSM may keep its state elsewhere, so an empty snapshot is a hint.
		if i := slices.IndexFunc(n.cluster.nodes, func(o *node) bool { return o.lastPersist != nil && o.lastPersist.Index == c.Index }); i >= 0 {
			writer := n.cluster.nodes[i]
			writer.deviate(snapshotEmpty, hint, writer.lastPersist, values{"index": sayIndex(c), "peer": say.ID(n, n.ID)})
		}
	}
}

func sayIndex(c *call) say.Value  { return say.Recorded(c, c.Index) }
func sayMethod(c *call) say.Value { return say.Recorded(c, c.Method) }
func sayError(c *call) say.Value  { return say.RecordedError(c, c.Error) }

// noteStored takes the successful return of a method.
func (n *node) noteStored(c *call) {
	switch c.Method {
	case calltrace.StoreLogs:
		n.lastStoreLogs = n.entered[c.Method]
	case calltrace.Persist, calltrace.FSMRestore:
		n.snapshotIndex = max(n.snapshotIndex, c.Index)
	}
}

// mustHave reports whether the store has just taken entry i, and the library can have neither truncated nor compacted it.
func (n *node) mustHave(i index) bool {
	isStored := n.lastStoreLogs != nil && slices.ContainsFunc(n.lastStoreLogs.Entries, func(e calltrace.Entry) bool { return e.Index == i })
	isInstalled := n.lastCallOf[calltrace.Installed] != nil && i <= n.lastCallOf[calltrace.Installed].Index
	return isStored && i <= n.state.Commit && i > n.snapshotIndex && !isInstalled
}

// hasCommand reports whether a call of StoreLogs, which may be nil, has an entry that the program proposed.
func hasCommand(c *call) bool {
	return c != nil && slices.ContainsFunc(c.Entries, func(e calltrace.Entry) bool { return e.Type == model.EntryNormal && e.Data != 0 })
}

// checkData compares the entries that are stored or applied with their first copy.
func (n *node) checkData(c *call) {
	first := &n.cluster.firstStored
	for _, e := range slices.Concat(c.Entries, c.Committed) {
		key := calltrace.Entry{Index: e.Index, Term: e.Term}
		isProposal := n.state.Role == model.Leader && c.Method == calltrace.StoreLogs
		origin := first.Get(key)
		if isProposal {
			first.Put(key, c)
		} else if origin != nil && !slices.Contains(origin.Entries, e) {
			// A store may transform payloads on purpose, as for encryption.
			n.deviate(dataChanged, hint, n.atCreation(c),
				values{"index": say.Recorded(origin, e.Index), "term": say.Recorded(origin, e.Term), "peer": say.ID(n, origin.Instance.ID)})
		}
	}
}

// checkSent compares the entries that a leader sends, which it has read from its store, with those that it stored.
func (n *node) checkSent(c *call) {
	for _, e := range c.Message.Log {
		origin := n.cluster.firstStored.Get(calltrace.Entry{Index: e.Index, Term: e.Term})
		if origin != nil && origin.Instance == n.Instance && !slices.Contains(origin.Entries, e) {
			at := cmp.Or(n.lastCallOf[calltrace.Declare], n.Creation)
			n.deviate(dataMisread, fault, at, values{"index": say.Recorded(c, e.Index)}).only(origin)
		}
	}
}

// checkKept compares the state at a restart with that before it.
func (n *node) checkKept(c *call) {
	old := n.cluster.nodeOf[n.Previous]
	if old == nil || c.HasFailed || c.IsCheckpoint {
		return
	}
	if last := max(n.state.Last, c.Index); last < old.state.Commit || n.state.Term < old.state.Term {
		// A test or an operator may wipe a node on purpose, so this is a hint.
		shown := func(op calltrace.Op) *call { return cmp.Or(old.lastCallOf[op], old.Creation) }
		n.deviate(stateNotKept, hint, n.Creation, values{
			"last": say.Recorded(n.Creation, last), "oldCommit": say.Recorded(shown(calltrace.SetCommit), old.state.Commit),
			"term": say.Recorded(n.Creation, n.state.Term), "oldTerm": say.Recorded(shown(calltrace.SetTerm), old.state.Term)})
	}
}

// atCreation returns c with the location of NewRaft, which is where the program passes its stores and its transport.
func (n *node) atCreation(c *call) *call {
	located := *c
	located.Site = n.Creation.Site
	return &located
}

// judgedAfter returns for how long the node ran after c, not counting a teardown.
func (n *node) judgedAfter(c *call) time.Duration {
	return time.Duration(min(n.End, cmp.Or(n.cluster.Teardown, n.End)) - c.Time)
}

// checkHashicorpEnd reports what has not recovered by the end of the trace.
func (n *node) checkHashicorpEnd() {
	// A restart ends the failures of an instance, and a gap may hide its recovery.
	if n.Next != nil || n.cluster.Gap != nil {
		return
	}

	for _, method := range slices.Sorted(maps.Keys(n.blocked)) {
		n.reportBlocked(n.blocked[method])
	}

	for _, method := range slices.Sorted(maps.Keys(n.failing)) {
		n.reportFailing(n.failing[method])
	}

	if n.start != nil && n.start.Error != "" && len(n.failing) == 0 {
		n.deviate(startRefused, hint, n.start, values{"error": sayError(n.start)}) // a test may expect it
	}
	n.checkServersEnd()
}

func (n *node) reportBlocked(c *call) {
	waited := say.Waited(c)
	if c.Method == calltrace.NotifyCh {
		n.deviate(notifyUnread, faultIf(c.Waited >= lasting, hint), n.atCreation(c), values{"took": waited})
		return
	}

	what := sayMethod(c)
	entered := n.entered[c.Method]
	if entered != nil && len(entered.Committed) == 1 {
		what = say.Clause("{} of entry {}", what, say.Recorded(entered, entered.Committed[0].Index))
	}

	b := readBlockage(c)
	var activity say.Value
	isStuck := false
	if w := b.worker; w != nil {
		activity = say.Recorded(c, b.describe())

		// Large snapshots and slow disks take their time.
		isWorking := w.IsRunning() || slices.Contains([]string{"syscall", "IO wait", "sleep"}, w.State)
		isStuck = !isWorking && c.Waited >= lasting
	}

	rule := callbackBlocked.naming(c.Method)
	switch c.Method {
	case calltrace.StoreLogs:
		rule.Part = "persist"
		rule.Cause = causes.LoopStalled
		rule.Docs = "LogStore"
	case calltrace.Persist:
		// Persist runs beside the FSM, so it delays only the next snapshot. If it holds a lock that Apply needs, Apply is reported.
		rule = rule.advising("Unless the snapshot is only slow, find what this line waits for: Raft takes no other until then")
		rule.Part = "snapshot"
		rule.Cause = causes.SnapshotFailed
		rule.Docs = "FSMSnapshot"
		isStuck = false
	default:
		rule.Cause = causes.StateMachineBlocked
	}

	o := n.deviate(rule, faultIf(isStuck, hint), n.atCreation(c), values{"method": what, "took": waited, "activity": activity})
	o.blockage = b
	o.because(entered)
}

func (n *node) reportFailing(s *streak) {
	c := s.last
	preventsStart := n.start == nil || n.start.HasFailed
	level := faultIf(preventsStart || s.isLasting(), hint)

	switch {
	case c.Method == calltrace.GetLog: // its successes are not traced
		// The library backs off between retries, so a silence that is shorter than the failures so far is no recovery.
		silence := n.judgedAfter(c)
		mayBackOff := s.count >= repeated && silence < time.Duration(c.Time-s.first.Time)
		if silence < lasting || mayBackOff {
			reason := say.RecordedError(c, cmp.Or(c.Error, "it returned an entry with another index"))
			n.deviate(entryUnreadable, faultIf(n.mustHave(c.Index), level), c, values{"index": sayIndex(c), "error": reason})
		}

	case c.Method == calltrace.FSMRestore:
		n.deviate(restoreFailed, fault, c, values{"index": sayIndex(c), "size": say.Recorded(c, c.Size), "error": sayError(c)})

	case c.Method == calltrace.FSMSnapshot:
		// An FSM also declines a snapshot with an error. The log is then kept, so no follower needs that snapshot.
		n.deviate(snapshotDeclined, hint, c, values{"method": sayMethod(c), "error": sayError(c)})

	case strings.Contains(c.Method, "Snapshot"):
		n.deviate(snapshotNotWritten, level, c, values{"method": sayMethod(c), "error": sayError(c)})

	default:
		o := n.deviate(storeFailed, level, c, values{"method": sayMethod(c), "error": sayError(c)})
		o.because(s.first)
		o.reach.From = min(o.reach.From, s.first.Time)
		o.reach.Errors += s.count
	}
}
