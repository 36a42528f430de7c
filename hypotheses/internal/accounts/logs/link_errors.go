package logs

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/internal/catalog/mistakes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// An error that the program keeps logging about a link outranks a guess about the network.

// repeatedErrorCause returns the cause that l's send errors to a peer in [lo, hi) state, if there are several.
func (in *input) repeatedErrorCause(l *timeline.Lane, to model.NodeID, lo, hi int) (cause, bool) {
	failures := l.Failures(to, lo, hi)
	if len(failures) < in.patience.Rounds {
		return cause{}, false
	}

	last := in.sendErrorCause(failures[len(failures)-1], to)
	// An error that names its message is from this group. One that names only the peer may be from another.
	for _, p := range slices.Backward(failures[max(0, len(failures)-lookBack):]) {
		if e := p.Event(); e.Has(model.HasType) && errclass.Of(e.Text).InTransport == last.name {
			return in.sendErrorCause(p, to), true
		}
	}
	return last, true
}

// preferRepeatedError returns the send error that keeps recurring after the one at p and before hi, if it is of the same class,
// or else p. The first error often only reports the end of the old connection.
func (in *input) preferRepeatedError(p timeline.Proof, to model.NodeID, hi int) timeline.Proof {
	failures := p.Lane.Failures(to, p.I, hi)
	if len(failures) <= in.patience.Rounds {
		return p
	}
	text := failures[len(failures)-1].Event().Text
	same := generic.Filter(failures, func(q timeline.Proof) bool { return q.Event().Text == text })
	if 2*len(same) > len(failures) && errclass.Of(text).InTransport == errclass.Of(p.Event().Text).InTransport {
		return same[0]
	}
	return p
}

// dropBriefRefusals returns some send errors without their few refused connections, if another class of error keeps recurring after
// those. A peer refuses a connection or two while it reopens its port.
func (in *input) dropBriefRefusals(failures []timeline.Proof) []timeline.Proof {
	classOf := func(p timeline.Proof) string { return errclass.Of(p.Event().Text).InTransport }
	isRefusal := func(p timeline.Proof) bool { return classOf(p) == causes.ConnectionRefused }

	few := min(in.patience.Rounds, len(failures))
	early, later := failures[:few], failures[few:]
	if len(later) < in.patience.Rounds || !slices.ContainsFunc(early, isRefusal) {
		return failures
	}
	if slices.ContainsFunc(later, isRefusal) || classOf(later[len(later)-1]) == "" {
		return failures
	}
	return slices.Concat(slices.DeleteFunc(slices.Clone(early), isRefusal), later)
}

// sendErrorCause returns the cause for the send error at p. An error without a class only shows that the peer is unreachable.
func (in *input) sendErrorCause(p timeline.Proof, to model.NodeID) cause {
	text := p.Event().Text
	who := []model.NodeID{p.Lane.Node, to}
	name := cmp.Or(errclass.Of(text).InTransport, causes.Unreachable)
	if name == causes.StepError || name == causes.Unreachable { // these describe the receiver
		who = who[1:]
	}
	return cause{name, who, describeSendError(in, p, to), in.cite(p, text)}
}

// lacksGroup reports whether voter n keeps responding to the candidate of v that it does not run this group.
func (in *input) lacksGroup(n model.NodeID, v timeline.Vacancy) bool {
	c, ok := in.repeatedErrorCause(v.Lane, n, v.From, v.To)
	return ok && c.name == causes.StepError && !v.Lane.Heard(n, model.MsgVoteResp, model.MsgPreVoteResp)
}

// unsentVoteCause explains a candidate whose own log shows that its requests never leave: its Ready counts messages that it
// does not list, or a thread panics in every campaign.
func (in *input) unsentVoteCause(v timeline.Vacancy) (cause, bool) {
	l := v.Lane
	who := []model.NodeID{v.Lane.Node}
	if l.ShowsIn() {
		return cause{}, false // messages do travel in this program
	}

	if ready, ok := l.Unlisted(v.From, v.To, in.patience); ok && in.areUnsent(ready, v.To, model.MsgVote) {
		return in.unlistedCause(causes.DroppedBeforeSend, ready), true
	}

	panics := l.All(model.Panicked, v.From, v.To)
	if len(panics) >= max(v.Campaigns, in.patience.Rounds) && !l.RestartBetween(v.From, v.To-1) {
		in.assume("the thread that panics is the one that sends", panics[0])
		in.senderPanics = append(in.senderPanics, panics[0].Position())
		return cause{causes.DroppedBeforeSend, who, say.Format("a thread of node {} panics in every campaign", say.ID(in, l.Node)),
			in.quote(panics[0], "{} panics in {} campaigns", say.Count(len(panics)), say.Count(v.Campaigns))}, true
	}
	return cause{}, false
}

// nameElectionMistake gives the causes of a leaderless period a specific summary and step, if the errors in v's log state them.
func (in *input) nameElectionMistake(found []model.Cause, v timeline.Vacancy) explanation {
	missing := generic.Filter(in.timeline.Nodes, func(n model.NodeID) bool { return in.lacksGroup(n, v) })

	why := explanation{causes: found}
	switch {
	case slices.ContainsFunc(found[0].Evidence, in.isSenderPanic):
		why.mistake, why.says = "sender-panics", "no leader: a thread panics in every campaign, and no vote request arrives"
	case len(missing) > 0 && found[0].Name == causes.StepError:
		why.mistake, why.says = "group-not-created", say.Format("no leader: this Raft group does not exist on {}", say.Nodes(in, missing))
	default:
		return in.suggestUnsentVotes(found)
	}

	why.remedy = mistakes.Advice(why.mistake, in.shows.Library)
	return why
}

func (in *input) isSenderPanic(q model.Quote) bool {
	return slices.Contains(in.senderPanics, q.Position())
}

// hidesFailedSends reports whether the last leader of a hand-written Raft keeps logging refused connections after its last logged send.
// It then logs a send only once it is connected, so a missing line is no missing attempt.
func (in *input) hidesFailedSends() bool {
	const reach = 100 // lines; each heartbeat adds an error

	ten := in.lastTenure()
	if ten == nil || !in.shows.IsOwnRaft() || in.options.Text == nil {
		return false
	}
	last, ok := ten.Lane.Last(model.Sent, ten.End)
	if !ok || !ten.Lane.Overdue(in.patience, last.I, ten.End-1) || len(in.othersInStream(ten.Lane)) > 0 {
		return false
	}

	at, refusals := last.Position(), 0
	read := in.options.ReadErrors(at.Source)
	for line := at.Line + 1; line < min(at.Line+reach, ten.Lane.Position(ten.End-1).Line); line++ {
		if errclass.Of(read(line)).InTransport == causes.ConnectionRefused {
			refusals++
		}
	}
	return refusals >= manyRounds*in.patience.Rounds
}
