package logs

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// responseCauses explains H2: the blocked voters receive the append but do not respond.
func responseCauses(c *stalledEntry, blocked []*timeline.Place) (out []cause) {
	for _, p := range blocked {
		if p.Lane == nil {
			continue
		}

		v := newSilentVoter(c, p)
		found := slices.Concat(v.errorCauses(), v.termCauses())
		if len(found) == 0 {
			found = v.loopCauses()
		}
		out = append(out, found...)
	}
	return out
}

// A silentVoter has received the append of a stalled entry, and does not respond.
type silentVoter struct {
	*timeline.Place
	entry    *stalledEntry
	in       *input
	from, to int // the part of its log that can explain that
}

func newSilentVoter(c *stalledEntry, p *timeline.Place) *silentVoter {
	_, end := p.Lane.Bounds()
	v := &silentVoter{Place: p, entry: c, in: c.in, from: end, to: end}

	if p.Receipt.OK() {
		v.from = p.Receipt.I
	} else if reply := p.Marks[timeline.Answered].Proof; reply.OK() {
		v.from = reply.I
	}

	// The loop iteration that sends the response cannot explain its delay.
	if p.Reply.OK() && p.Reply.Lane == p.Lane && p.Reply.I > v.from {
		v.to = max(v.from+1, p.Lane.Turn(p.Reply.I))
	}
	return v
}

// blame returns a cause on the voter, whose evidence begins with the receipt of the append.
func (v *silentVoter) blame(name string, evidence []model.Quote, template say.Phrase, values ...say.Value) cause {
	return v.afterReceipt(cause{name, []model.NodeID{v.Node}, say.Format(template, values...), evidence})
}

func (v *silentVoter) afterReceipt(c cause) cause {
	c.evidence = check.AddQuotes(v.in.quote(v.Receipt, "node {} received the append", say.ID(v.entry, v.Node)), c.evidence...)
	return c
}

// errorCauses returns the errors that the voter logs.
func (v *silentVoter) errorCauses() (out []cause) {
	if q, ok := v.Lane.First(model.StepFailed, v.from, v.to); ok {
		text := q.Event().Text
		name := causes.StepError
		if errclass.Of(text).InTransport == causes.Undecodable {
			name = causes.Undecodable
		}
		out = append(out, v.blame(name, v.in.cite(q, text), "node {} did not pass it to Raft[[: {}]]", say.ID(v.entry, v.Node), sayText(q)))
	}

	if q, ok := v.Lane.First(model.StorageFailed, v.from, v.to); ok {
		out = append(out, v.afterReceipt(v.in.storageErrorCause(q)))
	}
	return out
}

// termCauses explains the silence of a voter that is in a later term than the leader.
func (v *silentVoter) termCauses() []cause {
	const eventsToNextReady = 16
	f := v.Lane
	term := v.entry.Stall.Tenure.Term

	// The voter's later term counts if it precedes the receipt, or shows in the next Ready. A voter that campaigns in
	// between may not have processed the append.
	role, ok := f.RoleAt(v.from)
	if (!ok || role.Term <= term) && !v.in.patience.MayUseCalls {
		next := min(v.from+eventsToNextReady, v.to)
		role, ok = f.RoleAt(next)
		ok = ok && f.Elections(v.from, next) == 0
	}
	if !ok || role.Term <= term {
		return nil
	}

	at := f.Proof(int(role.At))
	later := sayTerm(at, role.Term)
	shown := v.in.quote(at, "node {} is in term {}", say.ID(v.entry, v.Node), later)
	out := []cause{v.blame(causes.TermMismatch, shown, "node {} is in term {}, but the leader is in term {}",
		say.ID(v.entry, v.Node), later, v.entry.sayTerm())}

	if n, q := v.entry.findDisruptor(f, role); n != 0 {
		out = append(out, cause{causes.DisruptiveNode, []model.NodeID{n},
			say.Format("node {}, which never becomes leader, requested node {}'s vote in term {} and so moved it past the leader's term",
				say.ID(v.entry, n), say.ID(v.entry, v.Node), later),
			v.in.quote(q, "its vote request")})
	}
	return out
}

// loopCauses infers where the voter's Raft loop stops, from the last step that its log shows.
func (v *silentVoter) loopCauses() []cause {
	f := v.Lane
	unstable, isUnstable := f.StaysUnstable(v.from, v.to)
	ready, isUnlisted := f.Unlisted(v.from, v.to, v.in.patience)
	grown := f.Grew(v.from, v.to, v.HeadLast)
	row, last, hasRow := f.LastRow(v.from, v.to)

	reply := v.Marks[timeline.Answered].Proof
	isReplyCreated := reply.OK() && reply.Event().Kind == model.Sent

	switch {
	case isUnlisted && !isUnstable:
		return []cause{v.afterReceipt(v.in.unlistedCause(causes.AnswerNotSent, ready))}

	case isReplyCreated && v.entry.countTurnsAfter(reply) == 0:
		caption := heldCaption
		if f.Shows(model.HandedOver) == 0 {
			caption = "created; the Raft loop logs nothing after this"
		}
		created := v.in.cite(reply, caption)
		return []cause{
			v.blame(causes.LoopStalled, created, "node {} creates its response, then its Raft loop stops logging: it is blocked before the send, "+
				"at the point where entries are persisted", say.ID(v.entry, v.Node)),
			v.blame(causes.SlowDisk, created, "node {} may be blocked writing the entry, which must finish before it responds",
				say.ID(v.entry, v.Node)),
		}

	case isReplyCreated:
		return []cause{v.blame(causes.AnswerNotSent, v.in.quote(reply, heldCaption),
			"node {} creates its response but never hands it to the transport", say.ID(v.entry, v.Node))}

	case isUnstable:
		return []cause{v.blame(causes.SlowDisk, v.in.quote(unstable, "entries remain unstable"),
			"node {}'s entries remain unstable: its storage does not persist them", say.ID(v.entry, v.Node))}

	case grown.OK():
		return []cause{v.blame(causes.AnswerNotSent, v.in.quote(grown, "node {}'s log has grown", say.ID(v.entry, v.Node)),
			"node {} stored the entry but sends no response", say.ID(v.entry, v.Node))}

	case f.Elections(v.from, v.to) > 0:
		return []cause{
			v.blame(causes.StepError, nil, "node {} receives the leader's messages but still campaigns: they do not reach its Raft module",
				say.ID(v.entry, v.Node)),
			v.blame(causes.WrongState, nil, "node {} is a candidate while the leader's messages arrive", say.ID(v.entry, v.Node)),
		}

	case v.isLoopSilent():
		return []cause{v.blame(causes.LoopStalled, nil, "node {} logs incoming messages but no further {}: its Raft loop is stalled",
			say.ID(v.entry, v.Node), say.Part(v.in.word("Ready", "message or state")))}

	// If other voters have no gap and are silent too, the gap is not the reason.
	case !slices.ContainsFunc(v.entry.StoppedAt(timeline.Answered), func(p *timeline.Place) bool { return !v.entry.hasLogGap(p) }) &&
		v.entry.hasLogGap(v.Place):
		return []cause{v.blame(causes.LogMismatch, nil,
			"node {}'s log ends before the append's previous entry, but it sends no rejection", say.ID(v.entry, v.Node))}

	case hasRow && row.Event().Kind == model.LogRow && last < v.HeadLast:
		return []cause{v.blame(causes.StepError, v.in.quote(row, "node {}'s log still ends at {}", say.ID(v.entry, v.Node), sayIndex(row, last)),
			"node {} keeps running, and its log does not grow", say.ID(v.entry, v.Node))}
	}

	return nil
}

// isLoopSilent reports whether the voter's Raft loop logs at other times, but not after the append.
func (v *silentVoter) isLoopSilent() bool {
	f := v.Lane
	for _, kind := range []model.Kind{model.State, model.Ready, model.LogRow, model.Sent} {
		if f.Count(kind, v.from, v.to) > 0 {
			return false
		}
	}

	// Where responses are all that a follower sends, their absence is H2 itself, and no sign of a cause.
	if v.in.shows.IsOwnRaft() {
		return f.Shows(model.State) >= 3*manyRounds*v.in.patience.Rounds // it logs its state on a timer
	}
	return f.Shows(model.State)+f.Shows(model.Ready)+f.Shows(model.Sent) > 0
}

// findDisruptor returns the candidate that moved a voter into its term, and the vote request, if that candidate never led.
func (c *stalledEntry) findDisruptor(f *timeline.Lane, role timeline.RoleStep) (model.NodeID, timeline.Proof) {
	for _, ch := range f.Channels(timeline.In) {
		if ch.Type != model.MsgVote || ch.From == f.Node ||
			slices.ContainsFunc(c.in.timeline.Leaders(), func(l timeline.Claim) bool { return l.Leader == ch.From }) {
			continue
		}
		for _, i := range f.Receives(ch) {
			p := f.Proof(int(i))
			if term, ok := p.Term(); ok && term == role.Term && i <= role.At {
				return ch.From, p
			}
		}
	}
	return 0, timeline.Proof{}
}

// countTurnsAfter counts the State and Ready events after a message, which show that the Raft loop is still running.
func (c *stalledEntry) countTurnsAfter(made timeline.Proof) int {
	l := made.Lane
	_, hi := l.Bounds()
	return l.Count(model.State, made.I, hi) + l.Count(model.Ready, made.I, hi)
}

// hasLogGap reports whether the voter's log ends before the previous entry of the pending append, or of several later ones.
// The later ones count only if a Ready follows most of them: if appends are never stepped, the gap is a consequence and not
// the cause.
func (c *stalledEntry) hasLogGap(p *timeline.Place) bool {
	if !p.Receipt.OK() {
		return false
	}

	beyond := func(at timeline.Proof) bool {
		e := at.Event()
		last, ok := p.Lane.LastAt(at.I)
		commit, _ := p.Lane.CommitAt(at.I) // the entries of a bootstrap show only as they commit
		return ok && e.Type == model.MsgApp && e.Has(model.HasIndex) && e.Index > max(last, commit)
	}

	if beyond(p.Receipt) {
		return true
	}

	_, hi := p.Lane.Bounds()
	n, stepped := 0, 0
	list := p.Lane.All(model.Received, p.Receipt.I+1, hi)
	for k, at := range list {
		if e := at.Event(); e.From != c.Stall.Tenure.Leader || e.Term != c.Stall.Tenure.Term || !beyond(at) {
			continue
		}
		n++
		until := hi
		if k+1 < len(list) {
			until = list[k+1].I
		}
		if p.Lane.Count(model.Ready, at.I+1, until) > 0 {
			stepped++
		}
	}
	return stepped >= c.in.patience.Rounds && 4*stepped >= 3*n
}
