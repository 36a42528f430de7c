package audit

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/base/majority"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// wrongReplyCounted is broken where a leader keeps taking the reply to an earlier request for that to an append. Replies may overtake each
// other, so the follower's log must also show that the append took far longer than the leader has waited. That still assumes that the
// requests arrive in order.
//
//	10:00:01.000 node1.log  sending message  peer=2 type=AppendEntries entries=0
//	10:00:01.008 node1.log  sending message  peer=2 type=AppendEntries prev_log_index=4 entries=1
//	10:00:01.010 node1.log  received message peer=2 type=AppendEntriesReply success=true
//	10:00:01.011 node1.log  committed        commit=5     node 2 receives the two requests 60 ms apart
var wrongReplyCounted = &invariant{
	Rule: &rules.CommitUnacknowledged.Rule, OtherPart: rules.ProgressPart, Certainty: model.Possible, least: repeated,
	Step:  "Set matchIndex to prevLogIndex + len(entries) of the request that a reply answers, and not to the end of the log",
	Basis: model.InferredBasis,
	Says:  "{leader} committed entry {index} on the reply to an earlier request, unless the network reordered those messages",
}

const (
	mostOverlaps = 256 // of each tenure; a leader with this bug has it from the start
	farLonger    = 4   // times; no two clocks differ that much in their rates
)

// noteOverlap notes a commit whose majority needs a peer that still owes a reply.
func (n *node) noteOverlap(commit sighting) {
	settled := 1
	for _, k := range n.links {
		if k.accepted >= commit.value && k.unanswered <= 0 {
			settled++
		}
	}
	if g := n.tenure; len(g.overlaps) < mostOverlaps && !majority.Reached(settled, len(n.timeline.Nodes)) {
		g.overlaps = append(g.overlaps, commit)
	}
}

// An overlap is what the links show of one commit.
type overlap struct {
	copies           int            // that peers may have had
	request, arrival timeline.Proof // of an append that has arrived too late
}

func (r *run) checkOverlaps(g *tenure) {
	isReported := r.found[accusation{minorityCommit, g.Leader, g.Leader}] != nil
	if len(g.overlaps) < repeated || !r.IsOfProgram || isReported {
		return
	}

	overlaps := make([]overlap, len(g.overlaps))
	for _, c := range g.Lane.Channels(timeline.Out) {
		switch {
		case c.Type == model.MsgSnap && len(g.Lane.MessagesAround(timeline.Out, c, model.Term(g.term))) > 0:
			return // its replies cannot be told from those to appends
		case c.Type == model.MsgApp:
			r.addLink(overlaps, g, c)
		}
	}

	for k, o := range overlaps {
		commit := g.overlaps[k]
		if !o.arrival.OK() || r.mayUseLibrary() {
			continue
		}

		voters := r.fewestVoters(commit.at)
		if len(voters) > 0 && !majority.Reached(o.copies+1, len(voters)) && r.isComplete(g.begin, commit.at) {
			r.blame(wrongReplyCounted, commit.at, g.term, say.Values{"index": commit.asIndex()},
				mark(o.request, "an earlier request has no reply yet"), mark(commit.at, "too early"), mark(o.arrival, "it seems to arrive later"))
		}
	}
}

// addLink adds what the appends to one peer show of each overlap of a tenure.
func (r *run) addLink(overlaps []overlap, g *tenure, c timeline.Channel) {
	term, follower := model.Term(g.term), r.timeline.Lane(c.To)
	sends := g.Lane.MessagesAround(timeline.Out, c, term)
	replies := g.Lane.MessagesAround(timeline.In, timeline.Channel{From: c.To, To: c.From, Type: model.MsgAppResp}, term)
	var receipts []int32
	if follower != nil {
		receipts = follower.MessagesAround(timeline.In, c, term)
	}

	sent, received := 0, 0 // how many appends precede the first with the entry, at each end
	for k, commit := range g.overlaps {
		index := commit.value - r.commitSlack()
		sent = r.skipShortAppends(g.Lane, sends, sent, index)
		if sent == len(sends) || int(sends[sent]) > commit.at.I {
			continue
		}

		received = r.skipShortAppends(follower, receipts, received, index)
		heard, _ := slices.BinarySearch(replies, int32(commit.at.I))
		isSameAppend := sent > 0 && received == sent && received < len(receipts)
		if !isSameAppend || heard > sent {
			overlaps[k].copies++
			continue
		}

		// Each duration is on one clock, and begins with the request before that append.
		waited := elapsed(g.Lane, int(sends[sent-1]), commit.at.I) + max(r.timeline.Resolution(), time.Millisecond)
		isSameStart := headerAt(g.Lane, sends[sent-1]) == headerAt(follower, receipts[sent-1])
		if isSameStart && elapsed(follower, int(receipts[sent-1]), int(receipts[sent])) > farLonger*waited {
			overlaps[k].request, overlaps[k].arrival = g.Lane.Proof(int(sends[sent])), follower.Proof(int(receipts[sent]))
		} else {
			overlaps[k].copies++
		}
	}
}

// skipShortAppends returns the first of some appends, from the given one on, that may reach an index.
func (r *run) skipShortAppends(lane *timeline.Lane, appends []int32, k int, index int64) int {
	var l line
	for ; k < len(appends); k++ {
		l.read(lane.Proof(int(appends[k])))
		if r.mostEnd(&l) >= index {
			break
		}
	}
	return k
}
