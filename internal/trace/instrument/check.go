package instrument

import (
	"errors"
	"fmt"
	"slices"
	"strconv"

	"github.com/raftdiag/raftdiag/internal/trace/instrument/probe"
)

// coverWords are what a trace can declare that it covers.
var coverWords = []string{"term", "vote", "log", "commit", "apply", "persist", "propose", "role", "messages", "faults"}

// slotNames has the cover word and the label of each slot of the state. The last applies to all slots of the log.
var slotNames = [...]struct{ word, label string }{
	probe.SlotTerm:    {"term", "currentTerm"},
	probe.SlotVote:    {"vote", "votedFor"},
	probe.SlotCommit:  {"commit", "commitIndex"},
	probe.SlotApplied: {"apply", "lastApplied"},
	probe.SlotRole:    {"role", "role"},
	probe.SlotLength:  {"log", "log"},
}

// untrace notes why the trace does not cover a word. The first reason stays.
func (r *run) untrace(word, format string, args ...any) {
	if r.covers(word) {
		r.untraced[word] = fmt.Sprintf(format, args...)
	}
}

// covers reports whether something was recognised and has passed its checks.
func (r *run) covers(word string) bool {
	w := r.program
	if r.untraced[word] != "" {
		return false
	}

	switch word {
	case "apply":
		return w.applyMessage != nil || w.state[probe.SlotApplied] != nil
	case "persist":
		isSaved := w.savedMask == durableMask || w.persister != nil
		return isSaved && r.covers("term") && r.covers("vote") && r.covers("log")
	case "propose":
		return w.propose != nil && (w.propose.returnsIndex() || r.covers("log"))
	case "faults":
		return r.harness.hasFaults
	}

	for slot, name := range slotNames {
		if name.word == word {
			return w.state[slot] != nil
		}
	}
	return true
}

// checkMessages finds the destination of each request. Every rule needs the messages, so a doubt about them is an error.
func (r *run) checkMessages() error {
	// An empty log may hold one dummy entry. Terms that start at -1 have been shifted by now.
	if empty := r.emptyState(); empty[probe.SlotTerm] < 0 || empty[probe.SlotLength] > 1 {
		return errors.New("the first node does not start with an empty log and a term of at least -1")
	}

	first := r.nodes[0].boot
	for id := range first.peerCount() {
		r.names[id] = strconv.FormatInt(id, 10)
	}

	reached, areIDs := r.findReached()
	founders := r.findFirstVoters()
	for _, c := range r.calls {
		switch id, isKnown := reached[c.to]; {
		case c.entered != nil:
			c.to = c.entered.node.id
		case isKnown && id != severalNodes:
			c.to = id
		case !areIDs || r.names[c.to] == "":
			return errors.New("the destination of the RPC at " + r.where(c.sent) + " is unknown")
		}

		// A peer that is first called after a commit may have been added, and majorities would then be miscounted. The lab's
		// membership is fixed.
		if c.sent.state[probe.SlotCommit] <= first.state[probe.SlotCommit] {
			founders[c.to] = true
			founders[c.sent.node.id] = true
		} else if !founders[c.to] && !r.program.isCourseLab() {
			return errors.New("a node joins the cluster, and membership changes are not traced (hint: use rafttrace)")
		}
	}
	return nil
}

const severalNodes = -1

// findReached returns the node that handled the calls to each destination, or severalNodes. A destination is what the caller knows
// of its peer, such as an address. areIDs reports whether that always was the node's ID.
func (r *run) findReached() (reached map[int64]int64, areIDs bool) {
	reached = map[int64]int64{}
	areIDs = true
	for _, c := range r.calls {
		if c.entered == nil {
			continue
		}

		id := c.entered.node.id
		areIDs = areIDs && c.to == id
		if other, ok := reached[c.to]; ok && other != id {
			id = severalNodes
		}
		reached[c.to] = id
	}
	return reached, areIDs
}

// findFirstVoters returns the nodes that a candidate with an empty log asks in an untagged program. They are members from the start,
// although the goroutine that asks the last peer may run only after the first commit.
func (r *run) findFirstVoters() map[int64]bool {
	voters := map[int64]bool{}
	for _, c := range r.calls {
		if h := c.sent.values; r.program.isUntagged && h[probe.HeaderType] == probe.TypeVote && h[probe.HeaderLogTerm] <= 0 {
			voters[c.to] = true
		}
	}
	return voters
}

// check takes out of the trace what the records contradict.
func (r *run) check() {
	for _, n := range r.nodes {
		r.checkAssignments(n)
	}

	r.checkMeanings()
	r.checkApplies()
	r.checkCommitBase()
}

// checkCommitBase finds a commit index that counts from the snapshot, which each compaction lowers.
func (r *run) checkCommitBase() {
	var keepsCommit tally
	for _, c := range r.compactions() {
		commit := c.after.state[probe.SlotCommit]
		keepsCommit = keepsCommit.with(commit >= c.before.state[probe.SlotCommit] || commit > c.after.state[probe.SlotLength])
	}

	if keepsCommit.isRefuted() {
		r.untrace("commit", "%s counts from the snapshot", r.program.state[probe.SlotCommit])
	}
}

// checkAssignments compares the recorded assignments with the real fields at each unlock and save.
func (r *run) checkAssignments(n *incarnation) {
	for i, e := range n.records {
		if e.what != probe.Unlocked && e.what != probe.Saved {
			continue
		}

		for slot, actual := range e.values[:probe.Slots] {
			isUnused := slot == probe.Slots-1 && r.layout.offsetSlot != slot
			if actual == e.state[slot] || isUnused || isAssignedSoon(n.records[i:], slot, actual) {
				continue
			}

			slot = min(slot, probe.SlotLength)
			r.untrace(slotNames[slot].word, "%s changed without a traced assignment before %s", r.program.state[slot], r.where(e))
		}
	}
}

// isAssignedSoon reports whether the next change of a slot after records[0] comes at once, and gives it the value. A goroutine that
// does not use the node's lock may be between its assignment and its probe.
func isAssignedSoon(records []*record, slot int, value int64) bool {
	const mostBetween = 50

	now := records[0]
	i := slices.IndexFunc(records[:min(mostBetween, len(records))], func(o *record) bool { return o.state[slot] != now.state[slot] })
	return i >= 0 && records[i].state[slot] == value && records[i].time-now.time <= maxSchedulingDelay
}

// checkMeanings compares the fields with the requests that are built from them.
func (r *run) checkMeanings() {
	var tallies [len(slotNames)]tally
	count := func(slot int, agrees bool) { tallies[slot] = tallies[slot].with(agrees) }

	// Equal requests count once, so that a bug that repeats one is outvoted.
	type request struct{ sender, kind, term, commit int64 }
	seen := map[request]bool{}

	for _, c := range r.calls {
		h, s, id := c.sent.values, c.sent.state, c.sent.node.id
		key := request{id, h[probe.HeaderType], h[probe.HeaderTerm], h[probe.HeaderCommit]}

		// A pre-vote may carry the next term, and its sender has not voted for itself.
		if seen[key] || h[probe.HeaderIsPreVote] == 1 {
			continue
		}
		seen[key] = true

		count(probe.SlotTerm, s[probe.SlotTerm] == h[probe.HeaderTerm])
		switch vote := s[probe.SlotVote]; {
		case h[probe.HeaderType] != probe.TypeVote:
			count(probe.SlotRole, roles[s[probe.SlotRole]] == "Leader")
		case vote != r.empty[probe.SlotVote]:
			count(probe.SlotVote, vote == id)
		}

		if h[probe.HeaderCommit] > 0 {
			// commitIndex may rise between building a request and sending it.
			count(probe.SlotCommit, s[probe.SlotCommit] >= h[probe.HeaderCommit])
		}
	}

	for slot, t := range tallies {
		if t.isRefuted() {
			const hint = "(hint: if it is the wrong field, mark the right one with //raftdiag:%s)"
			r.untrace(slotNames[slot].word, "%s does not fit the requests that are sent "+hint,
				r.program.state[slot], slotNames[slot].label)
		}
	}
}

// checkApplies checks that the apply channel shows what is applied, and in which order.
func (r *run) checkApplies() {
	if r.program.hasCommandIndex || r.hidesNoOps() {
		r.untrace("apply", "commands and log entries have separate indexes")
		r.untrace("propose", "commands and log entries have separate indexes")
	}

	for _, n := range r.nodes {
		var waiting *record // an offer that is not delivered yet
		for _, e := range n.records {
			switch v := e.values; {
			case e.what == probe.Delivered && waiting != nil && waiting.goroutine == e.goroutine:
				waiting = nil
			case e.what != probe.Offered:
			case !isCommand(v) && r.program.delivery[probe.DeliverySnapshot] == nil && r.compactedFrom < len(r.records):
				r.untrace("apply", "the snapshot applied at %s has no index (hint: mark the field with //raftdiag:snapshotIndex)",
					r.where(e))
			case waiting != nil && waiting.goroutine != e.goroutine && !n.hasReceiver:
				r.untrace("apply", "several goroutines send at once at %s, so the order is unknown", r.where(e))
			default:
				waiting = e
			}
		}
	}
}

func isCommand(delivery []int64) bool {
	return delivery[probe.DeliveryIsCommand] == 1 && delivery[probe.DeliveryIsSnapshot] == 0
}
