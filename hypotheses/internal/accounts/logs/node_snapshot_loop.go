package logs

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// findSnapshotLoops looks for followers that get one snapshot after another.
func (in *input) findSnapshotLoops() (spans []*span) {
	for _, l := range in.timeline.Lanes {
		for _, ten := range l.Tenures() {
			for _, c := range l.Channels(timeline.Out) {
				if c.Type == model.MsgSnap && !in.isDown(c.To) {
					spans = append(spans, in.findSnapshotLoop(ten, c)...)
				}
			}
		}
	}
	return spans
}

// findSnapshotLoop judges the snapshots that one leader sends on c. They may be newer each time, or the same again.
func (in *input) findSnapshotLoop(ten *timeline.Tenure, c timeline.Channel) []*span {
	sent := findNewerSnapshots(ten, c)
	repeated := in.findRepeatedSnapshot(ten, c)
	if len(sent) <= in.patience.Rounds {
		return repeated
	}

	// If the follower kept up between the last two, only the repeats of the last one are a loop.
	first, last := sent[0], sent[len(sent)-1]
	hasKeptUp := repeated != nil && countAccepts(ten, c, sent[len(sent)-2].I, last.I) > in.patience.Rounds
	if hasKeptUp || in.catchesUp(ten, c.To, sent) {
		return repeated
	}

	found := cause{causes.SnapshotLoop, []model.NodeID{c.To},
		say.Format("node {} is sent {} snapshots, each newer than the previous one", say.ID(in, c.To), say.Count(len(sent))),
		check.AddQuotes(in.quote(first, "the first snapshot"), in.quote(last, "the last snapshot")...)}
	r := in.newDegraded(first, []cause{found},
		say.Format("node {} is repeatedly sent snapshots while a quorum continues without it", say.ID(in, c.To)))
	return one(r)
}

// catchesUp reports whether a follower acknowledges the last of the snapshots, and few of the others were futile. A snapshot is
// futile if the follower accepts it and then gets no further without the next. One that was sent while it was down is not.
func (in *input) catchesUp(ten *timeline.Tenure, follower model.NodeID, sent []timeline.Proof) bool {
	var accepted []model.Index
	for _, p := range ten.Lane.All(model.Received, sent[0].I, ten.End) {
		if e := p.Event(); e.Type == model.MsgAppResp && e.From == follower && !e.Reject {
			accepted = append(accepted, e.Index)
		}
	}

	// A reply need not have an index. The leader's rows show how far the follower has got then, and so do its appends.
	for _, p := range ten.Lane.Rows(follower, sent[0].I, ten.End) {
		accepted = append(accepted, p.Event().Match)
	}
	for pair := range ten.Lane.Pairs(sent[0].I, ten.End) {
		e, reply := ten.Lane.Event(pair.Request), ten.Lane.Event(pair.Response)
		isAccept := pair.IsCertain && reply.Has(model.HasReject) && !reply.Reject
		if isAccept && e.Type == model.MsgApp && e.To == follower {
			accepted = append(accepted, e.Index+model.Index(e.Entries))
		}
	}

	// The last snapshot may have been under way when the tenure ended. A later leader has then made up for it.
	if l := in.timeline.Lane(follower); l != nil && ten != in.lastTenure() {
		commit, _ := l.CommitAt(l.End().I + 1)
		accepted = append(accepted, commit)
	}

	slices.Sort(accepted)
	accepted = slices.Compact(accepted)
	if len(accepted) == 0 || accepted[len(accepted)-1] < sent[len(sent)-1].Event().Snapshot {
		return false
	}

	futile := 0
	for k, next := range sent[1:] {
		if i, ok := slices.BinarySearch(accepted, sent[k].Event().Snapshot); ok && accepted[i+1] >= next.Event().Snapshot {
			futile++
		}
	}
	return futile < in.patience.Rounds
}

// countAccepts counts the follower's accepts between two positions, or returns 0 if the leader sends it an append there.
// Several accepts of one snapshot show that the leader ignores them, however often it compacts its log.
func countAccepts(ten *timeline.Tenure, c timeline.Channel, from, to int) (n int) {
	for _, p := range ten.Lane.All(model.Sent, from, to) {
		if e := p.Event(); e.Type == model.MsgApp && e.To == c.To {
			return 0
		}
	}

	for _, p := range ten.Lane.All(model.Received, from, to) {
		if e := p.Event(); e.Type == model.MsgAppResp && e.From == c.To && !e.Reject {
			n++
		}
	}
	return n
}

// findRepeatedSnapshot looks for a follower that accepts snapshots, yet is sent more of them and no append until the log
// ends.
func (in *input) findRepeatedSnapshot(ten *timeline.Tenure, c timeline.Channel) []*span {
	l, from := ten.Lane, ten.Begin
	if appends := l.Sends(timeline.Channel{From: c.From, To: c.To, Type: model.MsgApp}); len(appends) > 0 {
		from = max(from, int(appends[len(appends)-1]))
	}

	accepts := slices.DeleteFunc(l.All(model.Received, from, ten.End), func(p timeline.Proof) bool {
		e := p.Event()
		return e.Type != model.MsgAppResp || e.From != c.To || e.Reject
	})

	snapshots := l.Sends(c)
	last := l.Proof(int(snapshots[len(snapshots)-1]))
	if ten.Ended != "log end" || len(accepts) <= 3*in.patience.Rounds || last.I <= accepts[len(accepts)-2].I {
		return nil
	}

	// The repeated snapshots are logged. Only the clause on the appends rests on a missing line.
	proof := in.prove(expectUntil(accepts[0], ten.End, timeline.SendLine(model.MsgApp), len(accepts)), timeline.LineOf(model.Sent))
	says := say.Phrase("node {} keeps accepting snapshots, and leader {} keeps sending them")
	if proof.OK() {
		says = "node {} keeps accepting snapshots, but leader {} sends it no append afterwards"
	}

	summary := say.Format(says, say.ID(in, c.To), say.ID(in, ten.Leader))
	r := in.newDegraded(accepts[0], []cause{{causes.ProgressUninitialised, []model.NodeID{c.To}, summary,
		check.AddQuotes(in.quote(accepts[0], "the first accepted snapshot"), in.quote(last, "another snapshot")...)}}, summary)
	r.stopMember(timeline.Matched, ten.Leader)
	r.Absence, r.Assumes = proof, proof.Assumes()
	return one(r)
}

// findNewerSnapshots returns the snapshots of a tenure on a channel that are newer than all before them.
func findNewerSnapshots(ten *timeline.Tenure, c timeline.Channel) (sent []timeline.Proof) {
	newest := model.Index(0)
	for _, i := range ten.Lane.Sends(c) {
		if p := ten.Lane.Proof(int(i)); p.I >= ten.Begin && p.I < ten.End && p.Event().Snapshot > newest {
			newest = p.Event().Snapshot
			sent = append(sent, p)
		}
	}
	return sent
}
