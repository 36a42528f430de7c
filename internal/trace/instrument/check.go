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
	probe.SlotTerm: {"term", "currentTerm"}, probe.SlotVote: {"vote", "votedFor"}, probe.SlotCommit: {"commit", "commitIndex"},
	probe.SlotApplied: {"apply", "lastApplied"}, probe.SlotRole: {"role", "role"}, probe.SlotLength: {"log", "log"},
}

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
		isSaved := w.saved == durableMask || w.persister != nil
		return isSaved && !slices.ContainsFunc(coverWords[:3], func(part string) bool { return !r.covers(part) })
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
	first := r.nodes[0].boot
	// An empty log may hold one dummy entry. Terms that start at -1 have been shifted by now.
	if empty := r.emptyState(); empty[probe.SlotTerm] < 0 || empty[probe.SlotLength] > 1 {
		return errors.New("the first node does not start with an empty log and a term of at least -1")
	}

	for id := range first.peerCount() {
		r.names[id] = strconv.FormatInt(id, 10)
	}

	reached, areIDs := map[int64]int64{}, true // by what the caller knows of its peer, such as an address
	for _, c := range r.calls {
		if c.entered != nil {
			if other, ok := reached[c.to]; ok && other != c.entered.node.id {
				reached[c.to] = -1
			} else {
				reached[c.to] = c.entered.node.id
			}
			areIDs = areIDs && c.to == c.entered.node.id
		}
	}

	founders := map[int64]bool{}
	for _, c := range r.calls {
		// The goroutine that asks the last peer for its vote may run only after the first commit.
		if h := c.sent.values; r.program.isUntagged && h[probe.HeaderType] == probe.TypeVote && h[probe.HeaderLogTerm] <= 0 {
			founders[c.to] = true
		}
	}

	for _, c := range r.calls {
		switch id, isKnown := reached[c.to]; {
		case c.entered != nil:
			c.to = c.entered.node.id
		case isKnown && id != -1:
			c.to = id
		case !areIDs || r.names[c.to] == "":
			return errors.New("the destination of the RPC at " + r.where(c.sent) + " is unknown")
		}

		// A peer that is first called after a commit may have been added, and majorities would then be miscounted. The lab's
		// membership is fixed.
		if c.sent.state[probe.SlotCommit] <= first.state[probe.SlotCommit] {
			founders[c.to], founders[c.sent.node.id] = true, true
		} else if !founders[c.to] && !r.program.isCourseLab() {
			return errors.New("a node joins the cluster, and membership changes are not traced (hint: use rafttrace)")
		}
	}
	return nil
}

func (r *run) check() {
	for _, n := range r.nodes {
		r.checkAssignments(n)
	}

	r.checkMeanings()
	r.checkApplies()

	// With a commit index that counts from the snapshot, each compaction lowers it.
	var keepsCommit tally
	for _, pair := range r.compactions() {
		keepsCommit = keepsCommit.with(pair[1].state[probe.SlotCommit] >= pair[0].state[probe.SlotCommit] ||
			pair[1].state[probe.SlotCommit] > pair[1].state[probe.SlotLength])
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
			if actual == e.state[slot] || slot == probe.Slots-1 && r.layout.offset != slot {
				continue
			}
			// A goroutine that does not use this lock may be between its assignment and its probe.
			later := slices.IndexFunc(n.records[i:min(i+50, len(n.records))], func(o *record) bool { return o.state[slot] != e.state[slot] })
			if later < 0 || n.records[i+later].state[slot] != actual || n.records[i+later].time-e.time > maxSchedulingDelay {
				slot = min(slot, probe.SlotLength)
				r.untrace(slotNames[slot].word, "%s changed without a traced assignment before %s", r.program.state[slot], r.where(e))
			}
		}
	}
}

// checkMeanings compares the fields with the requests that are built from them.
func (r *run) checkMeanings() {
	var tallies [len(slotNames)]tally
	count := func(slot int, agrees bool) { tallies[slot] = tallies[slot].with(agrees) }
	seen := map[[4]int64]bool{} // so that a bug that repeats one request is outvoted
	for _, c := range r.calls {
		h, s, id := c.sent.values, c.sent.state, c.sent.node.id
		key := [4]int64{id, h[probe.HeaderType], h[probe.HeaderTerm], h[probe.HeaderCommit]}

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
			r.untrace(slotNames[slot].word, "%s does not fit the requests that are sent (hint: if it is the wrong field, mark the right one with //raftdiag:%s)",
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
		var waiting *record
		for _, e := range n.records {
			switch v := e.values; {
			case e.what == probe.Delivered && waiting != nil && waiting.goroutine == e.goroutine:
				waiting = nil
			case e.what != probe.Offered:
			case !isCommand(v) && r.program.delivery[probe.DeliverySnapshot] == nil && r.compactedFrom < len(r.records):
				r.untrace("apply", "the snapshot applied at %s has no index (hint: mark the field with //raftdiag:snapshotIndex)", r.where(e))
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
