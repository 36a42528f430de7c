package instrument

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/internal/trace/instrument/probe"
)

// span returns the records between which a handler did its work. Other goroutines change the state while it waits for the lock
// and after it has unlocked. A long wait stays visible, and so does one for another goroutine, which may do the work.
func (r *run) span(c *call) (from, to *record) {
	from, to = c.entered, c.left
	if c.first == nil || !r.program.worksAlone[c.entered.site] {
		return from, to
	}

	if c.first.time-from.time < maxSchedulingDelay {
		from = c.first
	}
	if to != nil && to.time-c.last.time < maxSchedulingDelay {
		to = c.last
	}
	return from, to
}

func (c *call) hasReturned() bool {
	return c.returned != nil && c.returned.hasSucceeded()
}

func (c *call) isAccepted() bool {
	return c.left != nil && c.hasReturned() && c.left.values[probe.ResponseOK] == 1
}

// isIgnoredAsStale reports whether the handler had a higher term and kept its log. A reply to InstallSnapshot has no flag for
// that, and its term may be left unset.
func (c *call) isIgnoredAsStale() bool {
	if c.entered == nil {
		return false
	}

	before, after := cmp.Or(c.first, c.entered).state, cmp.Or(c.last, c.entered).state
	return after[probe.SlotTerm] > c.sent.values[probe.HeaderTerm] && changed(before, after)&logMask == 0
}

func (c *call) voteType() string {
	if c.sent.values[probe.HeaderIsPreVote] == 1 {
		return "MsgPreVote"
	}
	return "MsgVote"
}

func (r *run) envelope(c *call, typ string, from, to, term int64) string {
	return fmt.Sprintf(`,"type":"%s","from":%q,"to":%q,"request":%d,"term":%d`, typ, r.names[from], r.names[to], c.number, max(term, 0))
}

// sentIndex is requestIndex, except that a negative index is no index 0 if it has underflowed, or if the program itself rejects it.
func (r *run) sentIndex(h []int64) uint64 {
	kind := int(h[probe.HeaderType])
	if r.hasUnsignedIndex(kind) && !r.acceptsMinusOne[kind] || kind == probe.TypeAppend && r.rejectsNegative {
		return uint64(h[probe.HeaderIndex] + r.requestShift[kind])
	}
	return uint64(r.requestIndex(h))
}

// hasUnsignedIndex takes the type of a request.
func (r *run) hasUnsignedIndex(kind int) bool { return r.hasUnsignedHeader(kind, probe.HeaderIndex) }

func (r *run) hasUnsignedHeader(kind, slot int) bool {
	for _, request := range r.program.requests {
		if request.kind == kind && isUnsigned(request.header[slot]) {
			return true
		}
	}
	return false
}

// toIndex returns a value that is counted from 1 as an index of the trace. If it is negative, an unsigned one has underflowed,
// and a signed one stands for no entry.
func toIndex(value int64, isUnsigned bool) uint64 {
	if isUnsigned {
		return uint64(value)
	}
	return uint64(max(value, 0))
}

// signedField keeps a negative value, which the key of an index cannot hold. One that the shift makes 0 is the program's own way of
// saying "no entry".
func signedField(key string, value, shift int64, isUnsigned bool) string {
	if isUnsigned || value >= 0 || value+shift >= 0 {
		return ""
	}
	return fmt.Sprintf(`,"signed_%s":%d`, key, value+max(shift, 0))
}

func (r *run) signedRequestField(key string, h []int64) string {
	kind := int(h[probe.HeaderType])
	return signedField(key, h[probe.HeaderIndex], r.requestShift[kind], r.hasUnsignedIndex(kind))
}

// commitIndex is toIndex for a value of commitIndex, leaderCommit or lastApplied. An exclusive 0 has been made negative here.
func (r *run) commitIndex(value int64, isUnsigned bool) uint64 {
	return toIndex(value+r.commitShift, isUnsigned && !r.hasExclusiveCommit)
}

func (r *run) requestFields(c *call, h []int64) string {
	typ := c.voteType()
	index := r.requestIndex(h)
	fields := fmt.Sprintf(`,"log_term":%d,"index":%d`, max(h[probe.HeaderLogTerm], 0)*probe.Flag(index > 0), r.sentIndex(h))
	fields += r.signedRequestField("index", h)

	switch h[probe.HeaderType] {
	case probe.TypeAppend:
		typ = "MsgApp"
		if !r.isEncoded {
			fields += fmt.Sprintf(`,"entries":%d`, h[probe.HeaderEntries])
		}
		isUnsigned := r.hasUnsignedHeader(probe.TypeAppend, probe.HeaderCommit)
		fields += fmt.Sprintf(`,"commit":%d`, r.commitIndex(h[probe.HeaderCommit], isUnsigned))
		fields += signedField("commit", h[probe.HeaderCommit], r.commitShift, isUnsigned)
	case probe.TypeSnapshot:
		typ = "MsgSnap"
		fields = fmt.Sprintf(`,"snapshot":%d`, index) + r.signedRequestField("snapshot", h)
	}
	return r.envelope(c, typ, c.sent.node.id, c.to, h[probe.HeaderTerm]) + fields
}

func (r *run) responseFields(c *call, response []int64) string {
	h := c.sent.values
	index := r.requestIndex(h)
	isAccepted := response[probe.ResponseOK] == 1

	typ := "MsgAppResp"
	fields := ""
	switch h[probe.HeaderType] {
	case probe.TypeVote:
		typ = c.voteType() + "Resp"
	case probe.TypeSnapshot:
		isAccepted = response[probe.ResponseTerm] <= h[probe.HeaderTerm] && !c.isIgnoredAsStale()
		fields = fmt.Sprintf(`,"index":%d`, index)
	case probe.TypeAppend:
		fields = fmt.Sprintf(`,"index":%d`, index+h[probe.HeaderEntries])
		if !isAccepted {
			fields = fmt.Sprintf(`,"index":%d`, r.sentIndex(h)) + r.signedRequestField("index", h)
		}
		if conflict := response[probe.ResponseHint]; !isAccepted && conflict > 0 {
			fields += fmt.Sprintf(`,"hint":%d`, conflict+r.requestShift[probe.TypeAppend]-1)
		}
	}

	return fmt.Sprintf(`%s%s,"reject":%t`, r.envelope(c, typ, c.to, c.sent.node.id, response[probe.ResponseTerm]), fields, !isAccepted)
}

// addRequests places an append where it was built, because the leader's state may change before it is sent.
// A vote request stays where it is sent: the candidate may build it before it saves its vote.
func (r *run) addRequests() {
	type use struct{ builtTag, to int64 }
	used := map[use]bool{}
	newest := 0

	for _, c := range r.calls {
		at, n := c.sent, c.sent.node
		if b := c.built; b != nil && c.sent.values[probe.HeaderType] != probe.TypeVote {
			// A request that is reused for a retry, or sent long after it was built, is a send of that later moment.
			key := use{b.builtTag(), c.to}
			if !used[key] && at.time-b.time < maxSchedulingDelay && b.position > n.boot.position {
				at = b
				used[key] = true
			}
		}

		if c.number > newest { // not a duplicate
			newest = c.number
			at.emit(n, cmp.Or(c.built, c.sent).site, "sent", "%s", r.requestFields(c, c.sent.values))
		}

		// Tests on net/rpc cut a link by having the handler return an error at once. Such a request never reached Raft.
		if e := c.entered; e != nil && (!c.hasFailed || c.abandoned != nil) {
			at, _ = r.span(c)
			at.emit(e.node, e.site, "received", "%s", r.requestFields(c, e.values))
		}
	}
}

func (r *run) addResponses() {
	for _, c := range r.calls {
		if e := c.left; e != nil {
			_, at := r.span(c)
			at.emit(e.node, e.site, "sent", "%s", r.responseFields(c, e.values))
		}

		reason := ""
		if c.hasFailed {
			reason = `,"text":"the handler returned an error"`
		}
		if e := c.abandoned; e != nil {
			e.emit(e.node, e.site, "step_failed", "%s%s", r.requestFields(c, c.sent.values), reason)
		}

		if e := c.returned; c.hasReturned() {
			e.emit(c.sent.node, r.program.readerOf(c, e.site), "received", "%s", r.responseFields(c, e.values))
		} else if e != nil {
			e.emit(c.sent.node, e.site, "send_failed", "%s%s", r.requestFields(c, c.sent.values), reason)
		}
	}
}

// hashField shortens a hash, which for an integer would otherwise be the command itself.
func hashField(hash int64) string {
	return fmt.Sprintf(`,"hash":"%08x"`, uint64(probe.Mix(probe.Mix(hash+1)))>>32|1)
}

func (r *run) addProposals(n *incarnation) {
	for i, e := range n.records {
		c := e.call
		if c == nil || c.sent != nil || !r.covers("propose") {
			continue
		}

		if e.hasResults() {
			r.addProposalResult(n, e)
		} else if !r.program.propose.returnsIndex() && e.state[probe.SlotLength] > n.records[max(i-1, 0)].state[probe.SlotLength] {
			// Without results, only the log shows what the method has accepted.
			index, term := r.lastEntry(e)
			e.emit(n, e.site, "proposing", "")
			e.emit(n, e.site, "proposed", `,"term":%d,"index":%d`, term, index)
		}
	}
}

// addProposalResult places a proposal at the end of its work, if no other goroutine can have done that.
func (r *run) addProposalResult(n *incarnation, e *record) {
	c := e.call
	at := e
	if r.program.worksAlone[c.entered.site] {
		at = cmp.Or(c.last, e)
	}

	at.emit(n, e.site, "proposing", "")
	if e.isAccepted() {
		at.emit(n, e.site, "proposed", `,"term":%d,"index":%d%s`,
			max(e.proposedTerm(), 0), max(e.index()+r.applyShift, 0), hashField(c.entered.hash()))
	} else {
		at.emit(n, e.site, "proposal_dropped", `,"term":%d,"text":"not leader"`, max(at.state[probe.SlotTerm], 0))
	}
}

func (r *run) addApplies(n *incarnation) {
	if !r.covers("apply") {
		return
	}

	sites := map[probe.Delivery]int{} // of the sends
	offers := map[int64]*record{}     // by goroutine
	snapshots := map[int64]*record{}  // the applied ones, by index

	apply := func(e *record) {
		d := probe.Delivery(e.values)
		if isCommand(e.values) {
			isUnsigned := isUnsigned(r.program.delivery[probe.DeliveryIndex])
			index := toIndex(d[probe.DeliveryIndex]+r.applyShift, isUnsigned)
			signed := signedField("index", d[probe.DeliveryIndex], r.applyShift, isUnsigned)
			e.emit(n, sites[d], "applied", `,"index":%d%s%s`, index, signed, hashField(d[probe.DeliveryHash]))
		} else if index := d[probe.DeliverySnapshot] + r.applyShift; index > 0 {
			snapshots[d[probe.DeliverySnapshot]] = e
			e.emit(n, sites[d], "applied", `,"index":%d,"snapshot":%[1]d`, index)
		}
	}

	for i, e := range n.records {
		switch {
		case e.what == probe.Offered:
			sites[probe.Delivery(e.values)] = e.site
			offers[e.goroutine] = e
		case e.what == probe.Taken:
			apply(e)
		case e.what == probe.Delivered && !n.hasReceiver && offers[e.goroutine] != nil:
			apply(offers[e.goroutine])
		case e.what == probe.Declined && snapshots[e.index()] != nil:
			at := snapshots[e.index()]
			at.events = slices.DeleteFunc(at.events, func(v event) bool { return v.kind == "applied" })
		case e.what == probe.Assigned && e.state[probe.SlotApplied] != n.records[i-1].state[probe.SlotApplied]:
			r.addAppliedField(e, n.records[i-1].state[probe.SlotApplied]+r.commitShift)
		}
	}
}

// addAppliedField follows lastApplied in a program without an apply channel. One assignment may cover a batch.
func (r *run) addAppliedField(e *record, before int64) {
	isUnsigned := isUnsigned(r.program.state[probe.SlotApplied])
	applied := r.commitIndex(e.state[probe.SlotApplied], isUnsigned)
	index := int64(applied)
	if signed := signedField("index", e.state[probe.SlotApplied], r.commitShift, isUnsigned); index < 0 || signed != "" {
		e.emit(e.node, e.site, "applied", `,"index":%d%s`, applied, signed)
		return
	}

	isInstalling := e.call != nil && e.call.sent != nil && e.call.sent.values[probe.HeaderType] == probe.TypeSnapshot

	// A jump by more entries than the log holds can only come from a snapshot.
	if isInstalling || index-before > e.state[probe.SlotLength] {
		e.emit(e.node, e.site, "applied", `,"index":%d,"snapshot":%[1]d`, index)
		return
	}

	for i := min(max(before+1, 0), index); i <= index; i++ {
		e.emit(e.node, e.site, "applied", `,"index":%d`, i)
	}
}
