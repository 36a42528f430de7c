package instrument

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/trace/instrument/probe"
)

// conventions describe how a program numbers its entries. Field names do not establish that, so it is derived from the
// records.
type conventions struct {
	empty probe.State // of a node that starts for the first time

	// What to add to an index so that the first entry has index 1.
	commitShift, applyShift, entryShift int64
	requestShift                        [probe.TypeSnapshot + 1]int64 // by the type of request
	acceptsMinusOne                     [probe.TypeSnapshot + 1]bool  // likewise; that index then stands for an empty log

	rejectsNegative    bool // see isNegativeRejected
	hasExclusiveCommit bool // see makeCommitInclusive
	isEncoded          bool // the number of entries in a request is unknown

	compactedFrom int // the position of the first sign of a snapshot
	layout        layout
}

// A layout defines how to compute the last index of a log.
type layout struct {
	usesIndex  bool  // from the index field of the last entry
	offsetSlot int   // or from the length and this slot,
	constant   int64 // plus this, once the slot has changed
}

// A witness is a moment at which the program shows where its log ends.
type witness struct {
	at          *record
	kind        int
	index, term int64 // term is 0 if it is not shown
}

// The kinds of witnesses.
const (
	byVoteRequest = iota
	bySentAppend
	byAcceptedAppend
	byProposal
	byInstall
	byCompaction
)

// emptyState returns the state of the first node at its boot. In an untagged program, that is before a bootstrap adds entries.
func (r *run) emptyState() probe.State {
	boot := r.nodes[0].boot
	if r.program.isUntagged {
		return probe.State(boot.values)
	}
	return *boot.state
}

// calibrate derives the conventions from the records.
func (r *run) calibrate() {
	r.empty = r.emptyState()
	r.isEncoded = r.program.hasEncodedEntries()

	r.calibrateState()
	r.calibrateRequests()
	if r.program.state[probe.SlotLength] != nil {
		r.chooseLayout()
	}
}

func (r *run) hasDummyEntry() bool { return r.empty[probe.SlotLength] > 0 }

// calibrateState finds how commits, applies and entries are counted, and when compaction begins.
func (r *run) calibrateState() {
	r.commitShift = probe.Flag(r.empty[probe.SlotCommit] == -1)

	// The course's tests require commands to count from 1.
	mayApplyFromZero := !r.program.isCourseLab()
	if mayApplyFromZero {
		r.applyShift = r.commitShift
	}

	r.compactedFrom = len(r.records)
	for _, e := range r.records {
		if e.node == nil {
			continue
		}

		if mayApplyFromZero && !r.hasDummyEntry() && e.what == probe.Offered && isCommand(e.values) {
			r.applyShift |= probe.Flag(e.values[probe.DeliveryIndex] == 0) // commitIndex may count the committed entries
		}
		if e.what == probe.Compacted || r.hasCompacted(e.state) {
			r.compactedFrom = min(r.compactedFrom, e.position)
		}

		hasOneEntry := e.position < r.compactedFrom && e.state[probe.SlotLength] == r.empty[probe.SlotLength]+1
		if hasOneEntry && r.commitShift == 1 {
			r.entryShift = probe.Flag(e.state[probe.SlotLastIndex] == 0)
		}
	}
}

// calibrateRequests finds how each type of request counts. A program that counts from 1 may still send -1 for an empty log.
// One that counts from 0 also sends index 0 with a term.
func (r *run) calibrateRequests() {
	for kind := probe.TypeVote; kind <= probe.TypeAppend; kind++ {
		var sendsMinusOne, countsFromOne bool
		for _, c := range r.calls {
			h := c.sent.values
			if h[probe.HeaderType] != int64(kind) || c.sent.position >= r.compactedFrom {
				continue
			}

			length := c.sent.state[probe.SlotLength] - r.empty[probe.SlotLength]
			sendsMinusOne = sendsMinusOne || h[probe.HeaderIndex] == -1
			if h[probe.HeaderIndex] == -1 && c.isAccepted() {
				r.acceptsMinusOne[kind] = true
			}
			countsFromOne = countsFromOne || length > 0 && h[probe.HeaderIndex]+h[probe.HeaderEntries] == length
		}

		hasUnderflowed := r.hasUnsignedIndex(kind) && !r.acceptsMinusOne[kind]
		countsFromZero := sendsMinusOne && !countsFromOne && !hasUnderflowed
		r.requestShift[kind] = probe.Flag(countsFromZero && (!r.hasDummyEntry() || r.commitShift == 1))
	}

	r.requestShift[probe.TypeSnapshot] = r.requestShift[probe.TypeAppend]
	r.rejectsNegative = r.isNegativeRejected()
}

// isNegativeRejected reports whether followers reject a negative prevLogIndex of their own term, and never accept one.
func (r *run) isNegativeRejected() (isRejected bool) {
	for _, c := range r.calls {
		h := c.sent.values
		if h[probe.HeaderType] != probe.TypeAppend || h[probe.HeaderIndex]+r.requestShift[probe.TypeAppend] >= 0 || c.left == nil {
			continue
		}
		if c.left.values[probe.ResponseOK] == 1 {
			return false
		}
		isRejected = isRejected || !c.isIgnoredAsStale()
	}
	return isRejected
}

// countTermsFromZero adds 1 to all terms of a program whose nodes start in term -1.
func (r *run) countTermsFromZero() {
	if r.records[0].values[probe.SlotTerm] != -1 {
		return
	}

	for _, e := range r.records {
		var slots []int
		switch e.what {
		case probe.Booted, probe.Assigned, probe.Unlocked, probe.Saved:
			slots = []int{probe.SlotTerm, probe.SlotLastTerm, probe.SlotSnapshotTerm}

			// The tail of the log has pairs of a count and a term.
			for i := probe.Slots + 2; e.what == probe.Assigned && i < len(e.values); i += 2 {
				slots = append(slots, i)
			}
		case probe.Called, probe.Entered:
			slots = []int{probe.HeaderTerm, probe.HeaderLogTerm}
		case probe.Returned, probe.Answered:
			slots = []int{probe.ResponseTerm}
		case probe.Proposed:
			slots = []int{proposedTermSlot}
		}

		for _, slot := range slots {
			if slot < len(e.values) {
				e.values[slot]++
			}
		}
	}
}

func (r *run) hasCompacted(s *probe.State) bool {
	// The last slot is left out, since it holds the command of a dummy entry.
	const from, to = probe.SlotOffset, probe.Slots - 1
	return s[probe.SlotLastIndex] > s[probe.SlotLength] || !slices.Equal(s[from:to], r.empty[from:to])
}

// requestIndex returns the index in a request's header, counted from 1.
func (r *run) requestIndex(header []int64) int64 {
	return max(header[probe.HeaderIndex]+r.requestShift[header[probe.HeaderType]], 0)
}

// lastEntry returns the end of the log at a record. The term is 0 if the state does not have it.
func (r *run) lastEntry(e *record) (index, term int64) {
	s, l := e.state, r.layout
	length := s[probe.SlotLength]
	offset := s[l.offsetSlot]
	isOffset := e.position >= r.compactedFrom && offset != r.empty[l.offsetSlot]

	index = length - r.empty[probe.SlotLength]
	switch {
	case l.usesIndex && e.position >= r.compactedFrom:
		index = s[probe.SlotLastIndex] + r.entryShift
		if length <= 1 && isOffset {
			index = max(index, offset+r.entryShift)
		} else if length == 0 {
			index = 0
		}
	case isOffset:
		index = length + offset + l.constant
	}

	// The term of a dummy entry need not be kept up to date.
	term = s[probe.SlotLastTerm]
	if length == 0 || length == 1 && index == offset+r.commitShift {
		term = max(term, s[probe.SlotSnapshotTerm])
	}

	if index <= 0 {
		return 0, 0
	}
	return index, max(term, 0)
}

func (r *run) witnesses() (all []witness) {
	for _, e := range r.records {
		c, v := e.call, e.values
		switch {
		case e.node == nil:
		case e.what == probe.Called && v[probe.HeaderType] == probe.TypeVote:
			all = append(all, witness{e, byVoteRequest, r.requestIndex(v), v[probe.HeaderLogTerm]})
		case e.what == probe.Called && v[probe.HeaderType] == probe.TypeAppend && v[probe.HeaderEntries] > 0:
			all = append(all, witness{e, bySentAppend, r.requestIndex(v) + v[probe.HeaderEntries], 0})
		case c == nil || c.last == nil:
		case e.isAccepted():
			all = append(all, witness{c.last, byProposal, e.index() + r.applyShift, e.proposedTerm()})
		case e.what == probe.Answered && changed(c.first.state, c.last.state)&logMask != 0:
			if h := c.sent.values; h[probe.HeaderEntries] > 0 && v[probe.ResponseOK] == 1 {
				all = append(all, witness{c.last, byAcceptedAppend, r.requestIndex(h) + h[probe.HeaderEntries], 0})
			} else if h[probe.HeaderType] == probe.TypeSnapshot {
				all = append(all, witness{c.last, byInstall, r.requestIndex(h), 0})
			}
		}
	}
	return all
}

// chooseLayout takes the layout that most witnesses confirm.
func (r *run) chooseLayout() {
	witnesses := r.witnesses()
	compactions := r.compactions()

	var chosen layout
	best := -1
	for _, l := range r.possibleLayouts() {
		r.layout = l

		score := 0
		for _, w := range witnesses {
			score += 2 * int(probe.Flag(r.confirms(w)))
		}
		for _, c := range compactions {
			score += int(probe.Flag(r.keepsEnd(c)))
		}

		if score > best {
			best, chosen = score, l
		}
	}

	r.layout = chosen
	r.checkLayout(witnesses, compactions)
}

// possibleLayouts returns the likeliest first.
func (r *run) possibleLayouts() (all []layout) {
	for slot := probe.SlotOffset; slot < probe.Slots; slot++ {
		if r.program.state[probe.SlotLastIndex] != nil {
			all = append(all, layout{usesIndex: true, offsetSlot: slot})
		}

		// The offset may name the last compacted entry or the first one kept, and a dummy entry may or may not remain.
		usual := -r.empty[probe.SlotLength] - r.empty[slot]
		for _, constant := range []int64{usual, 0, -1, 1} {
			all = append(all, layout{offsetSlot: slot, constant: constant})
		}
	}
	return all
}

// checkLayout distinguishes a bug, which falsifies one kind of witness, from a wrong layout, which contradicts several.
// Before compaction there is little to get wrong, so one kind that agrees is enough.
func (r *run) checkLayout(witnesses []witness, compactions []compaction) {
	tallies := map[bool]map[int]tally{false: {}, true: {}} // by whether a log was compacted, and the kind of witness
	for _, w := range witnesses {
		// A vote request for a log of at most one entry says little about how entries are counted.
		if w.index > 1 || w.kind != byVoteRequest {
			byKind := tallies[w.at.position >= r.compactedFrom]
			byKind[w.kind] = byKind[w.kind].with(r.confirms(w))
		}
	}
	for _, c := range compactions {
		tallies[true][byCompaction] = tallies[true][byCompaction].with(r.keepsEnd(c))
	}

	for isCompacted, byKind := range tallies {
		var agreeing, disagreeing int
		for kind, t := range byKind {
			// A few witnesses may differ, because the log can change between building a request and sending it.
			if t.agreed*10 >= t.total*9 {
				agreeing++
			} else if kind != bySentAppend { // an append need not reach the end of the log
				disagreeing++
			}
		}

		isContested := isCompacted && disagreeing > 1
		if isContested || disagreeing > 0 && agreeing == 0 {
			const hint = "(hint: mark its offset with //raftdiag:lastIncludedIndex)"
			r.untrace("log", "the length of %s does not fit the indexes in the messages "+hint, r.program.state[probe.SlotLength])
		}
	}
}

func (r *run) confirms(w witness) bool {
	index, term := r.lastEntry(w.at)
	if w.kind == byInstall { // the entries after the snapshot may stay
		return index >= w.index
	}
	return index == w.index && (w.term <= 0 || term == w.term)
}

// A compaction is the records before and after a critical section in which the service's snapshot shortened a log.
type compaction struct{ before, after *record }

func (r *run) compactions() (all []compaction) {
	for _, n := range r.nodes {
		before := n.boot
		var isAsked, isInHandler bool
		for _, e := range n.records {
			isAsked = isAsked || e.what == probe.Compacted
			isInHandler = isInHandler || e.what == probe.Assigned && e.call != nil
			if e.what != probe.Unlocked {
				continue
			}

			if isAsked && !isInHandler && e.state[probe.SlotLength] < before.state[probe.SlotLength] {
				all = append(all, compaction{before: before, after: e})
				isAsked = false
			}

			before = e
			isInHandler = false
		}
	}
	return all
}

func (r *run) keepsEnd(c compaction) bool {
	before, _ := r.lastEntry(c.before)
	after, _ := r.lastEntry(c.after)
	return before == after
}

// changed returns the mask of the slots that differ.
func changed(a, b *probe.State) (mask int) {
	for slot := range a {
		mask |= int(probe.Flag(a[slot] != b[slot])) << slot
	}
	return mask
}

// A tally counts how often a reading of a field agrees with other evidence.
type tally struct{ agreed, total int }

func (t tally) with(agrees bool) tally { return tally{t.agreed + int(probe.Flag(agrees)), t.total + 1} }

// isRefuted tolerates exceptions, which are the program's own bugs and races.
func (t tally) isRefuted() bool { return t.agreed*4 < t.total }
