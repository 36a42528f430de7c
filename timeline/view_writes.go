package timeline

import (
	"iter"
	"slices"
	"sort"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// Writes are the entries that a leader is seen to append and to commit, in order. Each is measured when it is asked for, with a few
// binary searches, so a sample costs the same in a log of any length. Writes are not safe for concurrent use.
type Writes struct {
	tenures []*tenureWrites
	count   int
}

// A Write is one committed entry, with its time by step.
type Write struct {
	model.WriteTime
	Tenure *Tenure
	Index  model.Index

	Resolution time.Duration // of the leader's timestamps

	Start     Proof // the proposal, or else the leader's first line with the entry
	Committed Proof // the leader's first line whose commit index covers it
	Links     []WriteLink
}

// Writes returns the writes of all tenures. A leader whose timestamps are counters or whole seconds has none.
func (t *Timeline) Writes() *Writes {
	w := &Writes{}
	for _, ten := range t.Tenures() {
		if x := t.newTenureWrites(ten); x != nil {
			x.before = w.count
			w.tenures = append(w.tenures, x)
			w.count += int(x.last-x.first) + 1
		}
	}
	return w
}

// Len returns the number of writes.
func (w *Writes) Len() int { return w.count }

// At measures write number k, from 0. It returns nil if the lines do not show its time.
func (w *Writes) At(k int) *Write {
	x, index := w.locate(k)
	return x.measure(index)
}

func (w *Writes) locate(k int) (*tenureWrites, model.Index) {
	x := w.tenures[sort.Search(len(w.tenures), func(n int) bool { return w.tenures[n].before > k })-1]
	return x, x.first + model.Index(k-x.before)
}

// Range returns the numbers [first, end) of the writes that are appended in the time range of f.
func (w *Writes) Range(f Filter) (first, end int) {
	countBefore := func(at model.Stamp) int {
		return sort.Search(w.count, func(k int) bool {
			x, index := w.locate(k)
			return x.l.StampNear(positionReaching(x.lasts, index)) >= at
		})
	}

	end = w.count
	if f.Since != model.NoStamp {
		first = countBefore(f.Since)
	}
	if f.Until != model.NoStamp {
		end = max(first, countBefore(f.Until+1))
	}
	return first, end
}

// Find measures the write at an index. It returns nil if there is none, or the lines do not show its time.
func (w *Writes) Find(index model.Index) *Write {
	for _, x := range slices.Backward(w.tenures) {
		if x.first <= index && index <= x.last {
			return x.measure(index)
		}
	}
	return nil
}

// All yields the writes that can be measured and begin in the time range of f. Of a huge batch, such as a garbled count makes, it
// yields only the first entries.
func (w *Writes) All(f Filter) iter.Seq[*Write] {
	const largestBatch = 1024
	return func(yield func(*Write) bool) {
		for _, x := range w.tenures {
			for k := 1; k < len(x.lasts); k++ {
				first := max(x.lasts[k-1].Value+1, x.first)
				for index := first; index <= min(x.lasts[k].Value, x.last) && index-first < largestBatch; index++ {
					if write := x.measure(index); write != nil && f.includesTime(write.Start.Time()) && !yield(write) {
						return
					}
				}
			}
		}
	}
}

// tenureWrites has what the writes of one tenure share.
type tenureWrites struct {
	t          *Timeline
	ten        *Tenure
	l          *Lane
	resolution time.Duration

	first, last             model.Index
	before                  int // the writes of earlier tenures
	lasts, commits, applies []Step

	// logsCommits is set if the leader logs a commit when it happens. Its next append may show one a heartbeat later.
	logsCommits bool

	links  []*linkWrites   // nil until the first write is measured
	voters map[int]*Voters // by the number of earlier configurations
}

// newTenureWrites returns nil if the tenure has no write that could be timed.
func (t *Timeline) newTenureWrites(ten *Tenure) *tenureWrites {
	l := ten.Lane
	x := &tenureWrites{t: t, ten: ten, l: l, resolution: time.Duration(l.timeResolution()),
		lasts:   stepsBetween(l.lasts, ten.Begin-1, ten.End),
		commits: stepsBetween(l.commits, ten.Begin, ten.End),
		applies: stepsBetween(l.machine, ten.Begin, ten.End)}
	hasClock := x.resolution < time.Second && phrase.Counter(l.StampNear(ten.Begin).Time()) == ""
	if len(x.lasts) < 2 || len(x.commits) == 0 || !hasClock {
		return nil
	}

	// The entries that the leader shows first are inherited, or waited for the followers to be probed.
	x.first = x.lasts[0].Value + 1
	x.last = min(x.lasts[len(x.lasts)-1].Value, x.commits[len(x.commits)-1].Value)

	const mostWrites = 1 << 30 // more than a lane has rows: some index is garbled
	if x.first == 0 || x.last < x.first || x.last-x.first > mostWrites {
		return nil
	}

	for _, k := range [...]model.Kind{model.Committed, model.EntryCommitted, model.Ready, model.HardStateSaved} {
		x.logsCommits = x.logsCommits || l.Count(k, ten.Begin, ten.End) > 0
	}
	return x
}

// measure returns nil if the lines do not show the time of the entry.
func (x *tenureWrites) measure(index model.Index) *Write {
	start, committed := x.findStart(index), positionReaching(x.commits, index)
	if start == absent || committed <= start {
		return nil
	}

	w := &Write{Tenure: x.ten, Index: index, Resolution: x.resolution, Start: Proof{x.l, start}, Committed: Proof{x.l, committed}}
	w.StartsAtSend, w.EndsAtQuorum = x.l.rec(start).kind == model.Sent, !x.logsCommits

	if x.links == nil {
		x.links, x.voters = x.listLinks(), map[int]*Voters{}
	}
	w.Links = make([]WriteLink, len(x.links))
	for k, link := range x.links {
		w.Links[k] = link.follow(w)
	}

	if !x.split(w) {
		return nil
	}
	return w
}

// findStart returns the position at which the time of an entry begins, or absent.
func (x *tenureWrites) findStart(index model.Index) int {
	k := sort.Search(len(x.lasts), func(k int) bool { return x.lasts[k].Value >= index })
	if k == 0 || k == len(x.lasts) {
		return absent
	}

	previous, shown := x.lasts[k-1], x.lasts[k]
	if x.l.rec(int(shown.At)).kind == model.ProgressRow { // a follower has it already
		return absent
	}

	// A proposal without an index belongs to the entry if each one since the previous entry has become an entry.
	proposals := x.l.positionsOf(model.Proposing, int(previous.At), int(shown.At))
	areAllAppended := model.Index(len(proposals)) == shown.Value-previous.Value
	if areAllAppended && x.l.Count(model.ProposalDropped, int(previous.At), int(shown.At)) == 0 {
		return int(proposals[index-previous.Value-1])
	}
	return int(shown.At)
}

// findApply returns the position at which the leader applies a write, or absent. An entry without a command may have no such line, and
// that of a later entry says nothing of its time.
func (x *tenureWrites) findApply(w *Write) int32 {
	k := sort.Search(len(x.applies), func(k int) bool { return x.applies[k].Value >= w.Index })
	if k == len(x.applies) {
		return absent
	}

	commit, _ := valueBefore(x.commits, w.Committed.I+1)
	if x.applies[k].Value > commit {
		return absent
	}
	return x.applies[k].At
}

// votersAt returns the voters at a position.
func (x *tenureWrites) votersAt(i int) *Voters {
	k := lastIndexBefore(x.l.configs, i)
	if x.voters[k] == nil {
		// Without a configuration, later rows show more of the voters.
		if k < 0 && len(x.l.configs) == 0 {
			i = x.ten.End
		}
		x.voters[k] = new(x.t.VotersOf(x.l, i))
	}
	return x.voters[k]
}
