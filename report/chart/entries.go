package chart

import (
	"slices"
	"sort"

	statements "github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// entries is a node's log as its own lines report it: what it appends, what its requests name, and what it accepts.
//
// The terms of a log never decrease, so two entries of one term show those between them. Nothing else is inferred.
type entries struct {
	runs       []run       // in order; the entries between two runs have unknown terms
	last       model.Index // it has the entries up to this one
	isEndKnown bool        // and no others

	applied    model.Index // the last entry whose term it has logged on applying it; no accepted append outranks that
	withdrawn  model.Index // the last entry that it has denied, and may still have
	proposedIn model.Term  // the last term in which it logs the entries that it appends

	position int   // of the line that is being read
	losses   []int // the positions of the lines that show an entry to be gone or replaced
}

// A run is a range of entries with one term.
type run struct {
	first, last model.Index
	term        model.Term
}

// longestReplay is how many lines are read for a log. The terms of older entries stay unknown.
const longestReplay = 200_000

// readEntries returns the log of a node before a position, which may be no proof.
func (b *builder) readEntries(end timeline.Proof) *entries {
	log, l := &entries{}, end.Lane
	if !end.OK() {
		return log
	}

	lo, _ := l.Bounds()
	lo = max(lo, end.I-longestReplay)
	requestOf := map[int]int{}
	for pair := range l.Pairs(lo, end.I) {
		if pair.IsCertain {
			requestOf[pair.Response] = pair.Request
		}
	}

	firstOwn := listFirstEntries(b.lifeOf[l])
	for log.position = lo; log.position < end.I; log.position++ {
		e := readLogged(l, log.position)
		if e.Kind != model.Sent || e.Type != model.MsgAppResp {
			log.read(&e)
			continue
		}

		var request model.Event
		i, isPaired := requestOf[log.position]
		if isPaired {
			request = readLogged(l, i)
		}

		switch {
		case e.Reject:
			log.reject(&request, &e)
		case isPaired && e.Has(model.HasReject):
			log.accept(&request, &e, firstOwn[leadership{request.From, request.Term}])
		default:
			log.isEndKnown = false
		}
	}

	// Without lines for the appends that arrive, the log may have grown at any time.
	logsReceipts := func(l *timeline.Lane) bool { return l.Prints(timeline.In, model.MsgApp) > 0 }
	if !slices.ContainsFunc(b.lifeOf[l].Lanes, logsReceipts) && b.covered[l.Proof(end.I-1)] == nil {
		log.isEndKnown = false
	}
	return log
}

// readLogged returns an event without its inferred and implausible values.
func readLogged(l *timeline.Lane, i int) model.Event {
	e := l.Event(i)
	e.Set = statements.LoggedFields(&e)
	if !isPlausible(max(uint64(e.Index), uint64(e.Last), e.Entries)) {
		e.Set &^= model.HasIndex | model.HasLast
	}
	return e
}

type leadership struct {
	node model.NodeID
	term model.Term
}

// listFirstEntries returns the first entry that each leader logs as proposed in its term.
func listFirstEntries(t *timeline.Timeline) map[leadership]model.Index {
	first := map[leadership]model.Index{}
	for _, ten := range t.Tenures() {
		if p, ok := ten.Lane.First(model.Proposed, ten.Begin, ten.End); ok {
			if e := readLogged(p.Lane, p.I); e.Has(model.HasIndex | model.HasTerm) {
				first[leadership{ten.Leader, e.Term}] = e.Index
			}
		}
	}
	return first
}

// read takes in a line other than the response to an append.
func (x *entries) read(e *model.Event) {
	hasIndex := e.Has(model.HasIndex)
	switch e.Kind {
	case model.Booted:
		x.restart(e)
	case model.Proposed, model.Appended:
		x.isEndKnown = false // concurrent proposals may be logged in any order
		if hasIndex && e.Has(model.HasTerm) {
			x.put(e.Index, e.Term)
			x.proposedIn = e.Term
		} else if hasIndex {
			x.put(e.Index, 0)
		}
	case model.Applied:
		x.isEndKnown = x.isEndKnown && e.Index <= x.last
		if hasIndex && e.Has(model.HasEntryTerm) {
			x.put(e.Index, e.EntryTerm)
			x.applied = e.Index
		}
	case model.Committed, model.EntryCommitted, model.HardStateSaved, model.State, model.LogRow:
		x.isEndKnown = x.isEndKnown && max(e.Commit, e.Last, e.Index) <= x.last
	case model.Proposing, model.ConfigChanged: // a bootstrap appends its configuration without a line
		x.isEndKnown = false
	case model.RoleChanged: // a leader may append an entry of its own without a line
		x.isEndKnown = x.isEndKnown && e.Role != model.Leader
	case model.Received, model.Sent:
		x.readMessage(e)
	}
}

func (x *entries) readMessage(e *model.Event) {
	isEmpty := e.Has(model.HasEntries) && e.Entries == 0
	mayExtend := e.Type == model.MsgApp && !isEmpty && e.Index <= x.last
	if e.Type == model.MsgSnap || mayExtend {
		x.isEndKnown = false
	}
	if e.Kind != model.Sent || !e.Has(model.HasIndex) {
		return
	}

	switch e.Type {
	case model.MsgVote, model.MsgPreVote:
		x.put(e.Index, e.LogTerm)
		x.endAt(e.Index)
	case model.MsgApp: // a wrong previous entry is a common bug, so the node's other lines outrank it
		mayAdd := !isEmpty && (x.proposedIn == 0 || x.proposedIn != e.Term)
		if x.fits(e.Index, e.LogTerm) && (mayAdd || e.LastIndex() <= x.last) {
			x.put(e.Index, e.LogTerm)
			x.put(e.LastIndex(), e.EntryTerm)
		}
	}
}

// restart keeps the terms only if the log is as long as before. Which entries a shorter one lacks is not logged.
func (x *entries) restart(e *model.Event) {
	x.applied, x.withdrawn = 0, 0
	if !e.Has(model.HasLast) {
		x.runs, x.last, x.isEndKnown = nil, 0, false
		return
	}

	if e.Last < x.last {
		x.runs = nil
	}
	x.endAt(e.Last)
}

// accept takes in an append that the node has accepted. firstOwn is an entry that its leader is known to have appended itself, or 0.
func (x *entries) accept(request, response *model.Event, firstOwn model.Index) {
	// etcd's raft accepts an outdated append by naming its own commit index. A faulty node accepts one that does not fit its log.
	first, last := max(request.Index, x.applied)+1, request.LastIndex()
	isOfOther := response.Has(model.HasIndex) && response.Index != last
	isBeyondEnd := x.isEndKnown && request.Index > x.last
	isFitting := request.Has(model.HasIndex) && x.fits(request.Index, request.LogTerm)
	if isOfOther || isBeyondEnd || !isFitting {
		x.isEndKnown = x.isEndKnown && request.Entries == 0
		return
	}

	x.put(request.Index, request.LogTerm)
	if last < first {
		return
	}

	term := request.EntryTerm
	isOwn := firstOwn != 0 && last >= firstOwn
	if term == 0 && (isOwn || request.LogTerm == request.Term) {
		term = request.Term
	}

	// No line shows whether the node has really replaced the entries that it had there.
	had := max(x.last, x.withdrawn)
	if had >= first && (term == 0 || x.termAt(min(had, last)) != term) {
		if isOwn && had >= firstOwn && x.termAt(had) != 0 && x.termAt(had) < request.Term {
			x.losses, term = append(x.losses, x.position), 0
		}
		x.forgetAfter(first - 1)
	}

	x.put(last, 0)
	if last > had {
		x.put(last, term)
	}
	if last > had && isOwn && term == request.Term {
		x.put(max(first, firstOwn, had+1), term)
	}
}

// reject withdraws an entry that the node denies to have, and those after its hint. request is zero if it is unknown.
func (x *entries) reject(request, response *model.Event) {
	index := request.Index
	if response.Has(model.HasIndex) {
		index = response.Index
	}

	isForTerm := request.Term != 0 && request.Term != response.Term
	isKnown := index > 0 && index <= x.last
	if !isKnown || isForTerm || !x.fits(index, request.LogTerm) {
		return
	}

	kept := index - 1
	if response.Has(model.HasHint) {
		kept = min(kept, response.Hint)
	}
	x.withdrawn = max(x.withdrawn, x.last)
	x.forgetAfter(kept)
	x.isEndKnown = false
}

// find returns the number of the first run that reaches an index.
func (x *entries) find(index model.Index) int {
	return sort.Search(len(x.runs), func(k int) bool { return x.runs[k].last >= index })
}

// termAt returns the term of an entry, or 0 if it is unknown.
func (x *entries) termAt(index model.Index) model.Term {
	if k := x.find(index); k < len(x.runs) && x.runs[k].first <= index {
		return x.runs[k].term
	}
	return 0
}

// contradicts reports whether no log has both r and an entry.
func (r run) contradicts(index model.Index, term model.Term) bool {
	return r.first <= index && r.term > term || r.last >= index && r.term < term
}

// fits reports whether the log may have an entry. Term 0 is unknown.
func (x *entries) fits(index model.Index, term model.Term) bool {
	k := x.find(index)
	near := x.runs[max(k-1, 0):min(k+1, len(x.runs))]
	return term == 0 || index == 0 || !slices.ContainsFunc(near, func(r run) bool { return r.contradicts(index, term) })
}

// put records an entry. If the log had another one there, it is unknown from where on it has changed.
func (x *entries) put(index model.Index, term model.Term) {
	if !isPlausible(term) {
		term = 0
	}
	if !x.fits(index, term) {
		x.runs, x.last, x.losses = nil, 0, append(x.losses, x.position)
	}
	if index > x.last {
		x.last, x.isEndKnown = index, false
	}

	switch k := x.find(index); {
	case term == 0 || index == 0:
	case k < len(x.runs) && x.runs[k].term == term:
		x.runs[k].first = min(x.runs[k].first, index)
	case k > 0 && x.runs[k-1].term == term:
		x.runs[k-1].last = index
	default:
		x.runs = slices.Insert(x.runs, k, run{index, index, term})
	}
}

func (x *entries) endAt(index model.Index) {
	if index < x.last {
		x.losses = append(x.losses, x.position)
	}
	x.forgetAfter(index)
	x.isEndKnown = true
}

func (x *entries) forgetAfter(index model.Index) {
	k := x.find(index)
	if k < len(x.runs) && x.runs[k].first <= index {
		x.runs[k].last = index
		k++
	}
	x.runs, x.last = x.runs[:k], index
}

// describe gives a node the log.
func (x *entries) describe(n *model.SceneNode) {
	n.Log, n.IsEndUnknown = []model.EntryRange{}, !x.isEndKnown
	next := model.Index(1)
	addThrough := func(last model.Index, term *uint64) {
		if last >= next {
			n.Log, next = append(n.Log, model.EntryRange{First: uint64(next), Last: uint64(last), Term: term}), last+1
		}
	}

	for _, r := range x.runs {
		addThrough(r.first-1, nil)
		addThrough(r.last, new(uint64(r.term)))
	}
	addThrough(x.last, nil)
}
