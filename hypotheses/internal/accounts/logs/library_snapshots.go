package logs

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A snapshot is taken, sent, received, stored, restored, reported and acknowledged. These checks find the first stage that fails.

// snapshotPatience is how many times the patience one stage of a snapshot may take.
const snapshotPatience = 3

// findFailedSnapshots looks for nodes whose last attempt to take, store or open a snapshot failed.
func (in *input) findFailedSnapshots() []*span {
	var who []model.NodeID
	var first timeline.Proof
	var proof []model.Quote
	for _, l := range in.timeline.Lanes {
		p, ok := l.Last(model.SnapshotFailed, l.End().I+1)
		if !ok || !in.isSnapshotNeeded(p) {
			continue
		}
		if !cmp.Or(p.Next(model.SnapshotCreated, nil), p.Next(model.SnapshotRestoring, nil), p.Next(model.Sent, isSnapshot)).OK() {
			who = append(who, l.Node)
			first = cmp.Or(first, p)
			proof = append(proof, in.cite(p, p.Event().Text)...)
		}
	}

	if len(who) == 0 {
		return nil
	}

	stage := "taken"
	if last, ok := first.Lane.Last(model.Received, first.I); ok && isSnapshot(last.Event()) {
		stage = "stored"
	}

	return one(in.newMistake("snapshot-not-"+stage, causes.SnapshotFailed, who, first, proof,
		say.Format("snapshot not {} on {}[[: {}]]", say.Part(stage), say.Nodes(in, who), sayText(first))))
}

// emptyStore is what hashicorptrace reports when the library finds no snapshot to send. Its early releases also report it when
// BootstrapCluster checks that a node is new.
const emptyStore = "SnapshotStore.List returns no snapshot"

// isSnapshotNeeded reports whether the error at p withholds a snapshot that matters. A state machine also returns an error to
// decline one.
func (in *input) isSnapshotNeeded(p timeline.Proof) bool {
	l := p.Lane
	role, _ := l.RoleAt(p.I)
	if p.Event().Text == emptyStore {
		return role.Role == model.Leader
	}
	if last, ok := l.Last(model.Received, p.I); ok && isSnapshot(last.Event()) {
		return true
	}

	since, _ := l.Bounds()
	created, hasCreated := l.Last(model.SnapshotCreated, p.I)
	if hasCreated {
		since = created.I
	}
	if in.hasFollowerBehind(l) {
		return true
	}

	isUnchanged := l.Shows(model.Applied) > 0 && l.Count(model.EntryCommitted, since, p.I) == 0
	isAtShutdown := l.Count(model.SnapshotFailed, since, p.I) == 0 && p.I < l.End().I && l.Event(p.I+1).Kind == model.Stopped
	return !isUnchanged && !isAtShutdown && in.test != model.TestPassed
}

// hasFollowerBehind reports whether l is the last leader, and replication to one of its followers has stopped.
func (in *input) hasFollowerBehind(l *timeline.Lane) bool {
	ten := in.lastTenure()
	return ten != nil && ten.Lane == l && slices.ContainsFunc(in.timeline.Nodes, func(n model.NodeID) bool {
		_, responds := check.RespondsSince(ten, n, in.patience)
		return n != l.Node && responds && in.isLagging(n)
	})
}

func isSnapshot(e model.Event) bool { return e.Type == model.MsgSnap }

func snapshotIndex(p timeline.Proof) model.Index {
	return cmp.Or(p.Event().Snapshot, p.Event().Index)
}

// saySnapshot returns "snapshot 7", or "a snapshot" if a line lacks its index.
func saySnapshot(p timeline.Proof) say.Value {
	return say.Part(cmp.Or(say.Format("snapshot {}", sayNonzeroIndex(p, snapshotIndex(p))), "a snapshot"))
}

// A transfer holds the logs needed to follow a snapshot to one follower.
type transfer struct {
	*input
	follower *timeline.Lane
	tenure   *timeline.Tenure // may be nil
}

// findStuckSnapshot looks for the stage at which the snapshot for a node stops.
func (in *input) findStuckSnapshot(l *timeline.Lane) []*span {
	x := transfer{in, l, in.lastTenure()}
	r := cmp.Or(x.checkStored(), x.checkRestored())
	if r == nil && x.tenure != nil && x.tenure.Lane != l && in.findAwaitedTransfer(l.Node) == nil {
		r = x.checkSent()
	}
	if r == nil || in.isRemoved(l.Node) {
		return nil
	}
	return one(r)
}

// fail returns the span for a stage. gate is where that stops replication to the follower.
func (x transfer) fail(stage, causeName string, gate timeline.Gate, at, then timeline.Proof,
	template say.Phrase, values ...say.Value) *span {
	r := x.newMistake("snapshot-not-"+stage, causeName, []model.NodeID{x.follower.Node}, at,
		append(x.cite(at, ""), x.cite(then, "")...), "snapshot not "+stage+": "+say.Format(template, values...))
	if x.tenure != nil {
		r.stopMember(gate, x.tenure.Leader)
	}
	return r
}

// ifMissing returns r with the proof that a stage has no line, or nil without that proof. The account of members then still says that the
// follower lags.
func (x transfer) ifMissing(r *span, e timeline.Expectation, alternatives ...timeline.Statement) *span {
	r.Absence = x.prove(e, alternatives...)
	if !r.Absence.OK() {
		return nil
	}
	return r
}

// isOverdue reports whether the stage that begins at p has taken too long. A blocked node may stop logging, so the leader's
// log counts too.
func (x transfer) isOverdue(p timeline.Proof) bool {
	if p.Lane.Passed(x.patience, snapshotPatience, p.I, p.Lane.End().I+1) {
		return !p.Next(model.Booted, nil).OK()
	}

	mayBlock := p.Event().Kind == model.SnapshotRestoring || endsLoop(p)
	if x.tenure == nil || !mayBlock || x.isDown(p.Lane.Node) {
		return false
	}

	since, ok := x.tenure.Lane.PlaceAt(p.Time())
	match, _ := x.tenure.Match(p.Lane.Node)
	commit, _ := x.tenure.Lane.CommitAt(x.tenure.End)
	return ok && match < commit && x.tenure.Lane.Passed(x.patience, snapshotPatience, since, x.tenure.End)
}

// endsLoop reports whether p is a snapshot in the last Ready of a node that an adapter traces, and that has not stopped.
func endsLoop(p timeline.Proof) bool {
	return p.Event().Kind == model.SnapshotReceived && p.Lane.Tracer() != "" &&
		!cmp.Or(p.Next(model.Ready, nil), p.Next(model.Stopped, nil), p.Next(model.Booted, nil)).OK()
}

// checkStored follows the last snapshot that Raft has accepted into the follower's storage.
func (x transfer) checkStored() *span {
	l := x.follower
	accepted, ok := l.Last(model.SnapshotReceived, l.End().I+1)
	if !ok || !l.IsRaftlog() {
		return nil
	}

	index := snapshotIndex(accepted)
	stored := accepted.Next(model.SnapshotInstalled, nil)
	endsBefore := func(e model.Event) bool { return e.Has(model.HasLast) && e.Last < index }
	if stored.OK() {
		if short := cmp.Or(stored.Next(model.Booted, endsBefore), stored.Next(model.LogRow, endsBefore)); short.OK() {
			return x.fail("stored", causes.LogLost, timeline.Matched, accepted, short,
				"node {} accepted {}, but its log then ends at {}", say.ID(x, l.Node), saySnapshot(accepted), sayIndex(short, short.Event().Last))
		}
		return nil
	}

	crash := accepted.Next(model.Panicked, nil)
	isWatched := l.Shows(model.Appended) > 0 || l.Tracer() != ""
	if !isWatched || accepted.Next(model.Appended, nil).OK() {
		return nil
	}
	if !crash.OK() && !x.isOverdue(accepted) {
		return nil
	}

	if !crash.OK() && endsLoop(accepted) && !accepted.Next(model.Received, nil).OK() {
		r := x.fail("restored", causes.SnapshotFailed, timeline.Answered, accepted, crash,
			"the {} of node {} stops at {}", say.Part(x.word("{Ready loop}")), say.ID(x, l.Node), saySnapshot(accepted))
		r.Assumes = "its log is complete"
		return x.ifMissing(r, expectAfter(accepted, timeline.LineOf(model.Ready), 1))
	}

	r := x.fail("stored", causes.SnapshotFailed, timeline.Matched, accepted, crash,
		"node {} accepted {}, which never reaches its storage", say.ID(x, l.Node), saySnapshot(accepted))
	if crash.OK() {
		return r
	}

	// An adapter that logs each Ready logs what is stored of it too.
	unstored := expectAfter(accepted, timeline.LineOf(model.SnapshotInstalled), 1)
	return x.ifMissing(r, unstored, timeline.LineOf(model.Appended), timeline.LineOf(model.Ready))
}

// firstAttempt returns the first of the failed restores that end with p.
func firstAttempt(p timeline.Proof) timeline.Proof {
	from, _ := p.Lane.Bounds()
	for _, k := range [...]model.Kind{model.Applied, model.Appended} {
		if done, ok := p.Lane.Last(k, p.I); ok {
			from = max(from, done.I)
		}
	}
	return p.Lane.All(p.Event().Kind, from, p.I+1)[0]
}

// checkRestored follows the follower's last stored snapshot into its state machine.
func (x transfer) checkRestored() *span {
	l := x.follower
	begun, ok := l.Last(model.SnapshotRestoring, l.End().I+1)
	if !ok && l.IsRaftlog() {
		begun, ok = l.Last(model.SnapshotInstalled, l.End().I+1)
	}
	if !ok || cmp.Or(begun.Next(model.Applied, nil), begun.Next(model.Ready, nil)).OK() {
		return nil
	}

	if failed := cmp.Or(begun.Next(model.ApplyFailed, nil), begun.Next(model.Panicked, nil)); failed.OK() {
		r := x.fail("restored", causes.SnapshotFailed, timeline.Answered, begun, failed,
			"node {} fails to restore {}[[: {}]]", say.ID(x, l.Node), saySnapshot(begun), sayText(failed))
		r.From = momentAt(firstAttempt(begun))
		return r
	}

	if !x.isOverdue(begun) {
		return nil
	}

	r := x.fail("restored", causes.StateMachineBlocked, timeline.Answered, begun, timeline.Proof{},
		"node {} has stored {}, and has not finished restoring it", say.ID(x, l.Node), saySnapshot(begun))
	return x.ifMissing(r, expectAfter(begun, timeline.LineOf(model.Applied), 1), timeline.LineOf(model.Ready))
}

// checkSent follows the snapshots that the leader sends to a follower that is behind and responds.
func (x transfer) checkSent() *span {
	ten := x.tenure
	l := x.tenure.Lane
	n := x.follower.Node
	channel := timeline.Channel{From: l.Node, To: n, Type: model.MsgSnap}
	row, hasRow := l.Last(model.LogRow, ten.End)
	if len(l.Sends(channel)) == 0 && (!hasRow || row.Event().First <= 2) {
		return nil
	}

	match, _ := ten.Match(n)
	since, isResponding := check.RespondsSince(ten, n, x.patience)
	if !isResponding {
		return nil
	}

	var progress, sent timeline.Proof
	if rows := l.Rows(n, since, ten.End); len(rows) > 0 {
		progress = rows[len(rows)-1]
	}

	isPaused := progress.OK() && progress.Event().State == model.Snapshot
	for _, i := range slices.Backward(l.Sends(channel)) {
		// A transfer that failed while the follower was away counts only if the leader still waits for it.
		isCurrent := int(i) >= since || isPaused && !sent.OK()
		if p := l.Proof(int(i)); isCurrent && snapshotIndex(p) > match {
			sent = p
		}
	}

	if !sent.OK() {
		return x.checkTaken(row, progress)
	}
	if !x.isOverdue(l.Proof(max(sent.I, since))) {
		return nil
	}
	if held := l.HeldBack(channel, sent.I, ten.End, x.patience); len(held) > 0 {
		r := x.fail("sent", causes.DroppedBeforeSend, timeline.Sent, held[0], progress,
			"leader {} never hands {} for node {} to the transport", say.ID(x, l.Node), saySnapshot(sent), say.ID(x, n))
		return x.ifMissing(r, timeline.ExpectHandOver(held[0], ten.End, len(held)))
	}
	return x.checkReceived(sent, progress, isPaused)
}

// checkTaken looks for a leader that has compacted the entries that the follower needs, and has no snapshot that covers them.
func (x transfer) checkTaken(row, progress timeline.Proof) *span {
	if !row.OK() || !progress.OK() || progress.Event().Match+1 >= row.Event().First {
		return nil
	}

	l := row.Lane
	n := x.follower.Node
	since, _ := check.RespondsSince(x.tenure, n, x.patience)
	if appends := l.Sends(timeline.Channel{From: l.Node, To: n, Type: model.MsgApp}); len(appends) > 0 {
		since = max(since, int(appends[len(appends)-1]))
	}
	if progress.Event().Next >= row.Event().First || !x.isOverdue(l.Proof(since)) || progress.Event().State == model.Replicate {
		return nil
	}

	r := x.fail("taken", causes.SnapshotFailed, timeline.Sent, progress, row,
		"leader {} has compacted entry {}, which node {} needs, and sends no snapshot that covers it",
		say.ID(x, l.Node), sayIndex(progress, progress.Event().Next), say.ID(x, n))
	r.From = momentAt(l.Proof(since))
	r.At = l.Proof(since)
	r.Causes[0].Nodes = formatIDs(x, []model.NodeID{l.Node})
	return x.ifMissing(r, expectAfter(r.At, timeline.SendLine(model.MsgSnap), 1), timeline.LineOf(model.Sent))
}

// checkReceived follows a snapshot that was sent but not acknowledged. isPaused is true if the leader is waiting for its
// result.
func (x transfer) checkReceived(sent, progress timeline.Proof, isPaused bool) *span {
	f := x.follower
	leader := x.tenure.Leader
	index, snapshot := snapshotIndex(sent), saySnapshot(sent)
	start := f.Proof(f.Incarnations[len(f.Incarnations)-1].Begin)
	received := start.Next(model.Received, func(e model.Event) bool { return isSnapshot(e) && cmp.Or(e.Snapshot, e.Index) >= index })
	if !received.OK() {
		return x.judgeLost(sent, progress, isPaused)
	}

	isAck := func(e model.Event) bool { return e.Type == model.MsgAppResp && !e.Reject }
	response := received.Next(model.Sent, isAck)
	accept := received.Next(model.Sent, func(e model.Event) bool { return isAck(e) && e.Index >= index })
	applyError := received.Next(model.ApplyFailed, nil)
	stepError := received.Next(model.StepFailed, isSnapshot)

	// A library answers a snapshot that it ignores with its old commit index.
	isIgnored := x.shows.IsOnReadyLibrary() && response.OK() && new(response.Event()).Has(model.HasIndex)
	switch {
	case !x.isOverdue(cmp.Or(accept, received)):
		return nil
	case accept.OK() && isPaused:
		r := x.fail("reported", causes.SnapshotPending, timeline.Heard, accept, progress,
			"node {} has installed {}, but leader {} gets neither its response nor a report on the transfer",
			say.ID(x, f.Node), snapshot, say.ID(x, leader))
		return x.ifMissing(r, expectAfter(sent, timeline.ReceiptLine(model.MsgAppResp), 1))
	case accept.OK():
		r := x.fail("acknowledged", causes.SnapshotFailed, timeline.Heard, accept, sent,
			"node {} has installed {}, but its response does not reach leader {}", say.ID(x, f.Node), snapshot, say.ID(x, leader))
		return x.ifMissing(r, expectAfter(sent, timeline.ReceiptLine(model.MsgAppResp), 1))
	case applyError.OK():
		return x.fail("restored", causes.SnapshotFailed, timeline.Answered, received, applyError,
			"node {} fails to restore {}[[: {}]]", say.ID(x, f.Node), snapshot, sayText(applyError))
	case stepError.OK():
		return x.fail("stored", causes.SnapshotFailed, timeline.Answered, received, stepError,
			"node {} refuses {}[[: {}]]", say.ID(x, f.Node), snapshot, sayText(stepError))
	case !f.IsRaftlog() && !isIgnored:
		r := x.fail("restored", causes.SnapshotFailed, timeline.Answered, received, sent,
			"node {} has received {}, and has not finished storing and restoring it", say.ID(x, f.Node), snapshot)
		return x.ifMissing(r, expectAfter(received, timeline.SendLine(model.MsgAppResp), 1))
	case !response.OK():
		r := x.fail("received", causes.StepError, timeline.Answered, received, progress,
			"{} arrives at node {}, but Raft does not process it", snapshot, say.ID(x, f.Node))
		return x.ifMissing(r, expectAfter(received, timeline.SendLine(model.MsgAppResp), 1))
	}

	// etcd's raft ignores a snapshot above the commit index for one reason only.
	r := x.newMistake("snapshot-lacks-member", causes.SnapshotFailed, []model.NodeID{leader, f.Node}, received,
		append(x.cite(received, ""), x.cite(response, "its log is unchanged")...),
		say.Format("snapshot not stored: node {} ignores {} from leader {}, whose member list lacks it",
			say.ID(x, f.Node), snapshot, say.ID(x, leader)))
	r.stopMember(timeline.Matched, leader)
	return r
}

// judgeLost judges a snapshot that the follower's log does not show, although it shows later messages.
func (x transfer) judgeLost(sent, progress timeline.Proof, isPaused bool) *span {
	f := x.follower
	leader := x.tenure.Leader
	since, hasLaterLines := f.PlaceAt(sent.Time())
	if !hasLaterLines || !x.isOverdue(f.Proof(since)) {
		return nil
	}

	_, hi := f.Bounds()
	unreceived := expectIn(f, since, hi, sent, timeline.ReceiptLine(model.MsgSnap), 1)

	says := say.Phrase("{} from leader {} does not reach node {}, although heartbeats do")
	name := causes.SnapshotFailed
	failure := sent.Next(model.SendFailed, func(e model.Event) bool { return isSnapshot(e) && e.To == f.Node })
	if isPaused && !sent.Next(model.Sent, func(e model.Event) bool { return isSnapshot(e) && e.To == f.Node }).OK() {
		says = "{} from leader {} did not reach node {}, and is not sent again because no failure was reported"
		name = causes.SnapshotPending
	}

	report := sent.Next(model.SnapshotReported, func(e model.Event) bool { return e.Peer == f.Node })
	r := x.fail("received", name, timeline.Received, sent, cmp.Or(failure, report, progress), says, saySnapshot(sent), say.ID(x, leader),
		say.ID(x, f.Node))
	return x.ifMissing(r, unreceived)
}
