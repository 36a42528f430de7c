package where

import (
	"cmp"
	"slices"

	"go.etcd.io/raft/v3/quorum"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// Locate returns where the entry stops, without rows, and the voters that it stops there for.
func (e *Entry) Locate() (Ruling, []*timeline.Place) {
	p := &Path{}
	absent, why := e.findAbsentMajority()
	noLog := say.Format("node {}'s log was not provided", say.ID(e.Timeline, e.Stall.Tenure.Leader))

	// Without the leader's log, only a follower's receipt shows that the entry was sent.
	if e.someFollowerPasses(timeline.Sent) {
		p.gates[timeline.Sent] = passed
	}

	switch hasLog := e.Stall.Tenure.Lane != nil; {
	case !hasLog && !e.Voters.Printed():
		p.why = noLog + ", and the voters are not logged"
	case !hasLog && !e.Stall.Open:
		p.why = noLog
	case e.hidesFollowers():
		p.why, p.ask = "the leader's appends are logged without their recipient", "log the sender and the recipient of each message"
	case absent != nil: // voters that do not run decide the question, wherever the messages to them stop
		p = &Path{isStated: true, why: why}
		p.gates[timeline.Matched] = failed
		return p.locate(), absent
	default:
		e.followMessages(p)
		e.allowForStoppedVoters(p)
	}

	r := p.locate()
	if r.Point == nil {
		return r, nil
	}
	return r, e.StoppedAt(r.Gate)
}

// hidesFollowers reports whether the leader sends appends, and no line names a follower. It needs the leader's log or printed voters.
func (e *Entry) hidesFollowers() bool {
	return !e.Voters.Printed() && len(e.Places) == 1 && e.Stall.Tenure.Lane.Prints(timeline.Out, model.MsgApp) > 0
}

// followMessages fills the gates with the votes of the voters.
func (e *Entry) followMessages(p *Path) {
	for g := timeline.Sent; g <= timeline.Matched; g++ {
		switch e.Vote(g) {
		case quorum.VoteWon:
			p.gates[g] = passed
		case quorum.VoteLost:
			p.gates[g] = failed
		default:
			p.gates[g] = unknown
			p.why = cmp.Or(p.why, e.PendingWhy(g))
		}
	}

	switch {
	case p.locate().Point == catalogue.NoQuorum:
		e.doubtQuorum(p)
	case p.gates[timeline.Matched] == passed:
		p.gates[timeline.Committed] = failed
		e.doubtCommit(p)
	}
}

const endsEarly = "the {log|logs} of {node} {ends|end} early, and the leader hears nothing from {it|them}"

// allowForStoppedVoters leaves H4 open if the quorum depends on voters that may not be running.
func (e *Entry) allowForStoppedVoters(p *Path) {
	r := p.locate()
	ended := e.placesWhere(func(v *timeline.Place) bool { return v.EndsEarly })
	refusing := e.refusingVoters()
	unheard := e.placesWhere(func(v *timeline.Place) bool { return v.IsUnheard })

	switch down := e.DownVoters(); {
	case r.Point == nil && e.LacksQuorumWithout(slices.Concat(down, ended)):
		p.leaveOpen(min(r.From, timeline.Received), timeline.Matched, sayOf(e.Timeline, ended, endsEarly))

		// A log that never has a response may also be silent while its node receives appends.
		hidesResponses := func(v *timeline.Place) bool { return v.Lane.Prints(timeline.Out, model.MsgAppResp) == 0 }
		if !slices.ContainsFunc(ended, hidesResponses) {
			p.set(unreached, timeline.Answered, timeline.Heard)
		}

	case r.Point == nil && e.LacksQuorumWithout(slices.Concat(down, unheard)):
		p.leaveOpen(r.From, max(r.To, timeline.Matched), r.Why)

	case r.Point == nil:
	case r.Gate == timeline.Heard && !e.LacksQuorumWithout(e.stoppedExcept(r.Gate, ended)): // a last response may die with its process
		p.leaveOpen(timeline.Heard, timeline.Matched, sayOf(e.Timeline, ended, endsEarly))
	case r.Gate == timeline.Received && !e.LacksQuorumWithout(e.stoppedExcept(r.Gate, refusing)):
		p.leaveOpen(timeline.Received, timeline.Matched, sayOf(e.Timeline, refusing,
			"{node} {refuses|refuse} connections; to find out whether {it is|they are} down or unreachable, check {its|their} own log"))
		p.set(unreached, timeline.Answered, timeline.Heard)
	}
}

// PendingWhy says why the lines do not show whether a voter passes gate g.
func (e *Entry) PendingWhy(g timeline.Gate) string {
	for _, p := range e.Places {
		if m := p.Marks[g]; e.Answer(&p, g) == timeline.CannotSay && m.Why != "" {
			return m.Why
		}
	}
	return "the logs do not show it"
}

// sayOf fills a template with the nodes of some places.
func sayOf(namer model.Namer, places []*timeline.Place, template say.Phrase) string {
	return say.ForIDs(namer, template, NodesOf(places))
}
