package timeline

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// Orphans returns the stalls that only followers see: entries arrive, and the leader's commit index stays below them for longer than
// the patience. The leader's log is missing, or does not show those entries. An open stall counts only if no lane shows its entry
// committed.
func (t *Timeline) Orphans(p Patience) []Stall {
	var committed model.Index
	for _, l := range t.Lanes {
		for _, s := range l.commits {
			committed = max(committed, s.Value)
		}
	}

	var out []Stall
	for _, c := range t.Leaders() {
		k := slices.IndexFunc(t.tenures, func(ten *Tenure) bool { return ten.Term == c.Term })
		if k >= 0 && !t.outgrowsLeader(t.tenures[k]) || k < 0 && t.Lane(c.Leader) != nil {
			continue
		}

		for _, s := range t.joinHeardStalls(&Tenure{Leader: c.Leader, Term: c.Term}, p, committed) {
			if s.Open || k < 0 { // the leader's own log shows how long an entry took that has committed
				out = append(out, s)
			}
		}
	}
	return out
}

// outgrowsLeader reports whether the last append that a follower receives in a tenure carries entries, while the leader's log shows
// none that waits.
func (t *Timeline) outgrowsLeader(ten *Tenure) bool {
	known, _ := ten.Lane.LastAt(ten.End)
	commit, _ := ten.Lane.CommitAt(ten.End)
	return known <= commit && slices.ContainsFunc(t.Lanes, func(f *Lane) bool {
		receipts := f.Receives(Channel{ten.Leader, f.Node, model.MsgApp})
		if len(receipts) == 0 {
			return false
		}
		r := f.rec(int(receipts[len(receipts)-1]))
		return r.hasTerm(ten.Term) && r.has(model.HasIndex|model.HasEntries) && lastIndexCarried(r) > commit
	})
}

// A heardStall is a stall as one follower's lane shows it.
type heardStall struct {
	Stall
	lanes int // how many lanes show it

	// A heartbeat's commit index is capped at its receiver's match index. The stall is proven for the other followers only
	// by an append, or if no lane ever sees the commit.
	isProven bool
}

// joinHeardStalls returns the stalls of a tenure that one lane proves, or that all of the leader's followers observe.
func (t *Timeline) joinHeardStalls(ten *Tenure, p Patience, committed model.Index) []Stall {
	var heard []heardStall
	followers := 0
	for _, l := range t.Lanes {
		if l.Heard(ten.Leader, model.MsgApp, model.MsgHeartbeat) {
			followers++
		}

		for _, s := range l.findHeardStalls(ten, p, committed) {
			k := slices.IndexFunc(heard, func(o heardStall) bool { return s.Index <= o.Last && o.Index <= s.Last })
			if k < 0 {
				heard = append(heard, s)
				continue
			}
			o := &heard[k]
			o.lanes, o.isProven = o.lanes+1, o.isProven || s.isProven
			if s.Index < o.Index {
				o.Stall = s.Stall
			}
		}
	}

	var out []Stall
	for _, s := range heard {
		if s.isProven || s.lanes >= followers {
			out = append(out, s.Stall)
		}
	}
	return out
}

// findHeardStalls returns the stalls that the appends and heartbeats of a tenure show in
// a follower's lane. The entries up to committed are known to have committed in the end.
func (l *Lane) findHeardStalls(ten *Tenure, p Patience, committed model.Index) []heardStall {
	positions := slices.Concat(l.Receives(Channel{ten.Leader, l.Node, model.MsgApp}),
		l.Receives(Channel{ten.Leader, l.Node, model.MsgHeartbeat}))
	slices.Sort(positions)
	var out []heardStall
	var waiting []Step // the appends whose entries the leader has not committed
	var commit model.Index
	lastAppend, lastMessage, lastRise := 0, 0, 0

	newStall := func() heardStall {
		from := int(waiting[0].At)
		s := Stall{Tenure: ten, Index: commit + 1, Last: waiting[len(waiting)-1].Value, Commit: commit,
			Rounds: l.Rounds(from, lastMessage+1), Receipt: Proof{l, from}}
		return heardStall{Stall: s, lanes: 1, isProven: l.Rounds(from, lastAppend+1) >= healedFactor*p.Rounds}
	}

	for _, position := range positions {
		i, r := int(position), l.rec(int(position))
		if !r.has(model.HasTerm|model.HasCommit) || r.term() != ten.Term {
			continue
		}

		if now := model.Index(r.c); now > commit {
			if len(waiting) > 0 {
				s := newStall()
				if s.Rounds >= healedFactor*p.Rounds && (len(out) == 0 || out[len(out)-1].Last < s.Index) {
					s.CommitHeard = Proof{l, i}
					out = append(out, s)
				}
			}
			commit, lastRise = now, i
			for len(waiting) > 0 && waiting[0].Value <= commit {
				waiting = waiting[1:]
			}
		}

		lastMessage = i
		if r.mtype != model.MsgApp {
			continue
		}

		lastAppend = i
		carriesUncommitted := r.has(model.HasIndex|model.HasEntries) && lastIndexCarried(r) > commit
		if n := len(waiting); carriesUncommitted && (n == 0 || lastIndexCarried(r) > waiting[n-1].Value) {
			// Entries that arrive in one batch have been waiting since they were forwarded.
			forwarded := positionsIn(l.Sends(Channel{l.Node, ten.Leader, model.MsgProp}), lastRise, i)
			if n == 0 && min(len(forwarded), int(lastIndexCarried(r)-commit)) >= p.Rounds {
				position = forwarded[0]
			}
			waiting = append(waiting, Step{position, lastIndexCarried(r)})
		}
	}

	waiting = slices.DeleteFunc(waiting, func(s Step) bool { return s.Value <= committed })
	if len(waiting) > 0 {
		commit = max(commit, committed)
		if s := newStall(); s.Rounds >= p.Rounds {
			s.Open, s.isProven = true, true
			out = append(out, s)
		}
	}
	return out
}
