package follow

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/shows"
	"github.com/raftdiag/raftdiag/internal/catalog/msgname"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A sideOfSend says on which side of the attempt to send a message ends.
type sideOfSend int

// The sides.
const (
	unknownSide sideOfSend = iota // as when a test delivers messages directly
	BeforeSend                    // H1 or H2
	AfterSend                     // H3
)

// A Link is one direction between two nodes.
type Link struct{ From, To model.NodeID }

// A Loss is the needed messages of one type that end at one statement.
type Loss struct {
	Type      model.MessageType
	Links     []Link
	Side      sideOfSend
	Deviation model.Deviation // a hint, which the decision may raise

	IsInTest    bool // the statement is in a _test.go file, so the test may have injected the fault
	IsExact     bool // they are known to end there, and were not just last seen there
	IsSelective bool // they are dropped or refused while later messages arrive, so their link is not cut

	whereabouts say.Wording // for a loss that is not reported as a deviation
}

// Probes returns the losses as evidence for the ledger.
func (f Findings) Probes() *timeline.Probes {
	probes := &timeline.Probes{}
	for _, loss := range f.Losses {
		for _, link := range loss.Links {
			if loss.Side == BeforeSend {
				probes.Held = append(probes.Held, timeline.Channel{From: link.From, To: link.To, Type: loss.Type})
			}
		}
	}
	return probes
}

// A lost is a pending message with its end.
type lost struct {
	*pending
	end
	record *record
}

// repeatTicks is how long the repeated drop of a message must last. Anything else may be under way for an election timeout.
const repeatTicks = 3

// manyAttempts is how often a send must fail while others succeed, for that to be no chance.
const manyAttempts = 3

func (r *Result) findLosses(lives []*timeline.Timeline, o check.Options) (losses []Loss) {
	byLink := r.findEnds()

	type place struct {
		kind model.MessageType
		site *site
		fate fate
		side sideOfSend
	}
	var places []place
	byPlace, proofs := map[place][]lost{}, map[place]timeline.AbsenceProof{}

	for _, link := range slices.SortedFunc(maps.Keys(byLink), compareLinks) {
		for _, kind := range typesByImportance {
			chosen := r.chooseEnd(byLink[link], kind, o.Test)
			if len(chosen) == 0 {
				continue
			}
			unstepped := r.findMissingStep(chosen).Prove(lives)
			if !unstepped.OK() {
				continue
			}

			at := place{kind, chosen[0].site, chosen[0].fate, r.sideOf(chosen[0])}
			if byPlace[at] == nil {
				places, proofs[at] = append(places, at), unstepped
			}
			byPlace[at] = append(byPlace[at], chosen...)
		}
	}

	for _, at := range places {
		losses = append(losses, r.newLoss(o, byPlace[at], at.side, proofs[at]))
	}

	// The loss of an append, a snapshot or their response explains better why a follower is behind.
	if slices.ContainsFunc(losses, func(l Loss) bool { return pointOf(l.Type, AfterSend) != nil }) {
		losses = slices.DeleteFunc(losses, func(l Loss) bool { return l.Type == model.MsgHeartbeatResp })
	}

	slices.SortStableFunc(losses, func(a, b Loss) int {
		return cmp.Or(len(b.Links)-len(a.Links), slices.Index(typesByImportance, a.Type)-slices.Index(typesByImportance, b.Type))
	})
	return losses
}

// typesByImportance lists causes before their effects.
var typesByImportance = []model.MessageType{model.MsgPreVote, model.MsgPreVoteResp, model.MsgVote, model.MsgVoteResp,
	model.MsgSnap, model.MsgApp, model.MsgAppResp, model.MsgHeartbeatResp, model.MsgProp, model.MsgReadIndex,
	model.MsgReadIndexResp}

func compareLinks(a, b Link) int { return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(a.To, b.To)) }

// findEnds returns the lost messages that a statement has seen, oldest first.
func (r *Result) findEnds() map[Link][]lost {
	byLink := map[Link][]lost{}
	for _, p := range r.pending {
		outbound, inbound := usual(p.outbound), usual(p.inbound)
		if outbound == nil || !r.isLost(p) {
			continue
		}

		e := newPath(outbound, inbound).findEnd(func(s *site) bool { return r.delivered[s] })
		e.isSent = e.isSent || r.isOfRecipient(e.site)

		link := (Link{p.From, p.To})
		if e.site != nil && r.isInFiles(p, e) {
			byLink[link] = append(byLink[link], lost{p, e, cmp.Or(inbound, outbound)})
		}
	}

	for _, all := range byLink {
		r.doubtWaiting(all)
		slices.SortFunc(all, func(a, b lost) int {
			return cmp.Or(cmp.Compare(a.first.Time, b.first.Time), cmp.Compare(a.first.Pos.Line, b.first.Pos.Line), cmp.Compare(a.Type, b.Type),
				cmp.Compare(a.Index, b.Index), cmp.Compare(a.Commit, b.Commit), cmp.Compare(a.Entries, b.Entries), cmp.Compare(a.Data, b.Data))
		})
	}
	return byLink
}

// doubtWaiting weakens the end of the messages on a link that seem to wait in a channel or a slice, if the program may have taken
// them and dropped them unread.
func (r *Result) doubtWaiting(onLink []lost) {
	counts := map[*site]int{}
	for _, m := range onLink {
		counts[m.site] += m.count
	}

	for i, m := range onLink {
		unknown := r.lastUnknown[m.record.Of]
		if m.fate != queued && m.fate != passedBy || unknown == nil || unknown.Time <= m.first.Time {
			continue
		}

		// Whenever a trace ends, a goroutine may have taken some message that it is about to read. A few cannot account for many.
		// Half is enough for doubt, because a reader that drops all messages may lag behind.
		if unknown.Unidentified == 0 || 2*unknown.Unidentified >= uint64(counts[m.site]) {
			onLink[i].fate = lastSeen
		}
	}
}

// isInFiles reports whether the traces show that a message ends at e. After the end of the recipient's file, they do so only for an
// append that its sender drops, and for which it gets no acknowledgement.
func (r *Result) isInFiles(p *pending, e end) bool {
	to := r.nodes[p.To]
	return !to.EndsEarly || p.first.Time <= to.End || p.Type == model.MsgApp && e.isFinal() && !e.isSent
}

// findWitness returns the node whose trace shows for how long m has been missed.
func (r *Result) findWitness(m lost) *node {
	if to := r.nodes[m.To]; !to.EndsEarly || m.first.Time <= to.End {
		return to
	}
	return r.nodes[m.From]
}

// findMissingStep returns the Step that some messages of one link lack, oldest first, or that of their response.
func (r *Result) findMissingStep(all []lost) shows.MissingCall {
	witness := r.findWitness(all[0])
	missing := shows.MissingCall{Node: witness.ID, Due: all[0].first.call, Until: witness.End}
	for _, m := range all {
		missing.Count += m.count
	}
	return missing
}

// chooseEnd returns the needed messages of one type on a link that share the most frequent end, or nil if none is overdue.
func (r *Result) chooseEnd(onLink []lost, kind model.MessageType, test model.TestOutcome) []lost {
	var best []lost
	bySite := map[*site][]lost{}
	counts := map[*site]int{}
	for _, m := range onLink {
		if m.Type != kind || !r.isNeeded(m.pending) {
			continue
		}

		bySite[m.site] = append(bySite[m.site], m)
		counts[m.site] += m.count
		if best == nil || counts[m.site] >= counts[best[0].site] {
			best = bySite[m.site]
		}
	}
	if best == nil {
		return nil
	}

	oldest := best[0]
	to := r.nodes[best[0].To]
	ticks := to.ElectionTick
	if oldest.fate == dropped && counts[oldest.site] > 1 {
		ticks = min(ticks, repeatTicks)
	}

	// Patience allows for a message in flight, and for a retry. A failed test in which nothing ever arrived has had neither.
	isBeyondRepair := test == model.TestFailed && oldest.fate == dropped && len(r.lastStep) == 0
	if !isBeyondRepair && !r.findWitness(oldest).hasWaited(oldest.first, ticks) {
		return nil
	}
	if !oldest.isFinal() && r.isBacklogged(oldest.pending) {
		return nil
	}

	if cause := findBlockage(onLink, oldest); cause != oldest.end {
		for i := range best {
			best[i].end = cause
		}
	}
	return best
}

// findBlockage returns the end of m, or what it waits for: a queue is full because it is not read, and it is not read because
// its reader waits for the network.
func findBlockage(onLink []lost, m lost) end {
	e := m.end
	if e.site.Kind == calltrace.SiteFull {
		isSameQueue := func(o lost) bool {
			return o.site.IsInScopeOf(e.site) && o.site.Line == e.site.Guard && o.fate == queued
		}
		if i := slices.IndexFunc(onLink, isSameQueue); i >= 0 {
			e = onLink[i].end
		}
	}
	isWaiting := e.fate == queued || e.fate == passedBy || e.site.Kind == calltrace.SiteFull || e.fate == lastSeen && e.isPending
	if !isWaiting || e.isSent {
		return e
	}

	// A reader that has failed once may have returned. One that fails again is still at work.
	var failed []lost
	for _, o := range onLink {
		if o.fate == sent && o.isPending && o.first.Time <= m.first.Time {
			return o.end
		}
		if o.fate == sendError {
			failed = append(failed, o)
		}
	}
	if len(failed) > 1 || len(failed) == 1 && e.fate != queued {
		return failed[len(failed)-1].end
	}
	if len(failed) == 1 {
		e.err = failed[0].err
	}
	return e
}

func (r *Result) newLoss(o check.Options, all []lost, side sideOfSend, unstepped timeline.AbsenceProof) Loss {
	m := all[0]
	l := Loss{Type: m.Type, Side: side, IsInTest: strings.HasSuffix(m.site.File, "_test.go"), IsExact: m.fate != lastSeen}

	var senders, recipients []nodeID
	total := 0
	for _, one := range all {
		if link := (Link{one.From, one.To}); !slices.Contains(l.Links, link) {
			l.Links = append(l.Links, link)
		}
		senders, recipients = append(senders, one.From), append(recipients, one.To)
		total += one.count

		// A network may lose one message, but not the same one again and again.
		isRejected := one.fate == dropped || one.fate == sendError && one.count >= manyAttempts
		l.IsSelective = l.IsSelective || isRejected && r.isOvertaken(one.pending)
	}

	nodes := senders
	if m.isSent && m.fate != sent && m.fate != sendError {
		nodes = recipients
	}

	subject := "{type} from {senders} to {recipients}"
	if slices.Equal(say.NodeNames(o.Names, senders...), say.NodeNames(o.Names, recipients...)) {
		subject = "{type} between {senders}"
	}
	values := say.Values{"type": say.Message(msgname.Names{Library: model.EtcdRaft}, m.Type),
		"senders": say.Named(say.NodeNames(o.Names, senders...)), "recipients": say.Named(say.NodeNames(o.Names, recipients...)),
		"line": say.Recorded(m.record.Call, &m.site.Location)}
	l.whereabouts = say.Wording{Template: subject + " was last seen at {line}, and its recipient still needs it", Values: values}

	w := say.Wording{Template: subject + " " + describe(m, side), Values: values}
	if l.IsInTest {
		w.Template += ". The test may cause that on purpose"
	}

	undecoded := r.findUndecoded(m)
	if m.err != nil {
		values["error"] = say.RecordedText(m.record.Call, m.err.Text)
	} else if undecoded != nil {
		values["error"] = say.RecordedText(undecoded.Call, undecoded.Errors[0].Text)
		w.Template += ". Decoding a message failed " + withError
	}

	d := newDeviation(o.Names, MessageLost, unstepped.Basis(), nodes, &m.site.Location, w)
	d.Count = total
	d.IsNear = m.fate == lastSeen
	if kind := m.Type; pointOf(kind, side) != nil {
		d.Loss = &model.MessageLoss{Point: pointOf(kind, side).Name, Type: kind.String()}
	}
	d.NextStep = cmp.Or(nextSteps[m.fate], d.NextStep)

	if m.fate == dropped {
		addCondition(&d, m.site)
	}
	if m.result != nil {
		addRelated(&d, "decided at", model.Location{File: m.result.File, Line: m.result.Guard, Function: m.result.Function})
	}
	if m.err != nil && m.fate == queued {
		addRelated(&d, "error at", m.err.Site.Location)
	}

	addProof(&d, o, m.From, m.first.call)
	addProof(&d, o, m.record.Of.ID, m.record.Call)
	if undecoded != nil {
		addRelated(&d, "decoding fails at", undecoded.Errors[0].Site.Location)
		addProof(&d, o, m.To, undecoded.Call)
	}

	l.Deviation = d
	return l
}

// pointOf returns the hypothesis that holds for a lost message, or nil.
func pointOf(kind model.MessageType, side sideOfSend) *catalogue.Hypothesis {
	switch {
	case side == unknownSide, kind != model.MsgApp && kind != model.MsgSnap && kind != model.MsgAppResp:
		return nil
	case side == AfterSend:
		return catalogue.NoDelivery
	case kind == model.MsgAppResp:
		return catalogue.NoResponse
	}
	return catalogue.NoBroadcast
}

var nextSteps = map[fate]string{
	lastSeen:  "Check what happens to these messages from this line on. Each must be sent, and passed to Step() by its recipient.",
	passedBy:  "Check the bounds of this loop, and whether it ends early. Each message of a Ready must be sent.",
	queued:    "Check that a goroutine reads this channel, and that it has neither returned nor blocked.",
	sent:      "Check the way from this call to the recipient's Step(): the address, the decoder and any size limit.",
	sendError: "Check the address and the recipient's handler for the reason of this error.",
	refused:   "Check the context that is passed to Step(), and handle its error.",
}

// describe returns the predicate of the template for m.
func describe(m lost, side sideOfSend) string {
	where := map[sideOfSend]string{BeforeSend: " before it is sent", AfterSend: " on its way to Step()"}[side]

	var text string
	switch m.fate {
	case lastSeen:
		text = "was last seen at this line" + map[sideOfSend]string{AfterSend: ", after it was sent"}[side]
	case dropped:
		text = "is dropped at this line" + where
	case passedBy:
		text = "is never reached by this loop"
	case queued:
		text = "is never taken from this channel"
	case sent:
		text = "is given to the transport at this line, and never reaches Step()"
	case sendError:
		text = "fails to be sent at this line"
	case refused:
		text = "is refused by Step()"
	}

	switch {
	case m.err == nil:
		return text
	case m.fate == queued:
		return text + ". An earlier send failed " + withError
	}
	return text + ", " + withError
}

// findUndecoded returns the record of the error that keeps the recipient from decoding messages, if it has had one since m was sent.
// Otherwise it returns nil.
func (r *Result) findUndecoded(m lost) *record {
	if m.fate != sent && m.fate != sendError {
		return nil
	}

	for _, rec := range slices.Backward(r.undecoded) {
		// Any stream ends in EOF, and the error may be that of another message.
		if rec.Of.IsInProcessOf(r.nodes[m.To].Instance) && rec.Time >= m.first.Time && rec.Errors[0].Text != "EOF" {
			return rec
		}
	}
	return nil
}

// findLastErrors returns the error with which a Ready loop ended, if that kept the messages of its last Ready from being sent.
func (r *Result) findLastErrors(lives []*timeline.Timeline, o check.Options) (found []model.Deviation) {
	bySender := map[nodeID]lost{}
	for _, p := range r.pending {
		rec := usual(p.outbound)
		if rec == nil || !r.isOfUnfinishedReady(p) {
			continue
		}

		e := newPath(rec, nil).findEnd(func(s *site) bool { return r.delivered[s] })
		if e.fate != dropped || e.err == nil || e.isSent {
			continue
		}
		if old, ok := bySender[p.From]; !ok || e.site.Line < old.site.Line {
			bySender[p.From] = lost{p, e, rec}
		}
	}

	for _, sender := range slices.Sorted(maps.Keys(bySender)) {
		m := bySender[sender]
		advance := shows.MissingCall{Node: sender, Due: m.last, Until: r.nodes[sender].End}
		unadvanced := advance.Prove(lives)
		if !unadvanced.OK() {
			continue
		}

		w := say.Wording{Template: "{Node} left its last Ready unfinished " + withError, Nodes: say.NodeNames(o.Names, sender),
			Values: say.Values{"error": say.RecordedText(m.record.Call, m.err.Text)}}
		d := newDeviation(o.Names, MessageLost, unadvanced.Basis(), []nodeID{sender}, &m.site.Location, w)
		d.NextStep = "Fix the cause of this error. A Ready that is not finished stops its node."
		d.IsSuspect = true
		addCondition(&d, m.site)
		addProof(&d, o, m.From, m.last, m.record.Call)
		found = append(found, d)
	}
	return found
}

// isOfUnfinishedReady reports whether p is of its sender's last Ready, and that was neither advanced nor cut short by the shutdown.
func (r *Result) isOfUnfinishedReady(p *pending) bool {
	n := r.nodes[p.From]
	if n == nil || p.last != n.lastReady {
		return false
	}

	isShutDown := n.isDropped && r.isRunning(n)
	isAdvanced := n.lastAdvance.call != nil && n.lastAdvance.Time > p.last.Time
	return !isShutDown && !isAdvanced
}
