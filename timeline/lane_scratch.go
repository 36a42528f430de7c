package timeline

import (
	"slices"
	"sync"

	"github.com/raftdiag/raftdiag/model"
)

// A channelScan is what a pass over a lane records about one channel.
type channelScan struct {
	Channel
	sends, receives int    // indexes in scratch.lists plus one; 0 if there is none
	newest          resend // the newest append, or request for a pre-vote, or rejection
	known           bool   // newest is set
	refused         bool   // for appends: a new rejection arrived since newest
	grown           int    // for appends without a time: how many in a row had the same index and more entries

	commit model.Index // the highest that its appends carried
}

// A scratch holds the pooled buffers for a pass over a lane. The lane owns it until Lane.release.
type scratch struct {
	lane      laneLists
	lists     [][]int32 // of channels and peers
	used      int       // number of lists in use
	scans     []channelScan
	peers     []peerRows
	channels  []Channel
	positions [][]int32
	contacts  []int32 // for Vacancies, as is spare
	spare     []int32
	numbers   map[Channel]int // indexes in scans
	nearby    [64]int         // direct-mapped cache of indexes in scans, plus one
}

var scratches = sync.Pool{New: func() any { return &scratch{numbers: map[Channel]int{}} }}

// reset discards the state of the previous lane.
func (s *scratch) reset() {
	clear(s.numbers)
	s.lane.reset()
	s.used, s.scans, s.peers, s.nearby = 0, s.scans[:0], s.peers[:0], [64]int{}
}

// scanOf returns the record of a channel. It is valid until the next new channel is added.
func (s *scratch) scanOf(c Channel) *channelScan {
	slot := &s.nearby[(uint(c.From)*7+uint(c.To)*17+uint(c.Type))%64]
	if *slot > 0 && s.scans[*slot-1].Channel == c {
		return &s.scans[*slot-1]
	}

	n, ok := s.numbers[c]
	if !ok {
		n = len(s.scans)
		s.numbers[c] = n
		s.scans = append(s.scans, channelScan{Channel: c})
	}

	*slot = n + 1
	return &s.scans[n]
}

// appendPosition appends position i to a list, which it creates if *list is 0.
func (s *scratch) appendPosition(list *int, i int) {
	if *list == 0 {
		if s.used == len(s.lists) {
			s.lists = append(s.lists, nil)
		}
		s.lists[s.used] = s.lists[s.used][:0]
		s.used++
		*list = s.used
	}
	l := &s.lists[*list-1]
	push(l, int32(i))
}

// push appends to a list that may grow as long as a lane. It doubles the room, where append would copy each item five times.
func push[T any](list *[]T, item T) {
	if n := len(*list); n == cap(*list) {
		*list = append(make([]T, 0, 2*n+4), *list...)
	}
	*list = append(*list, item)
}

// addPeer records a Progress row for peer n at position i.
func (s *scratch) addPeer(n model.NodeID, i int) {
	for k := range s.peers {
		if p := &s.peers[k]; p.node == n {
			s.appendPosition(&p.list, i)
			return
		}
	}
	s.peers = append(s.peers, peerRows{node: n})
	s.appendPosition(&s.peers[len(s.peers)-1].list, i)
}

// lendTo gives the lane its lists in the scratch's memory, until the lane releases it.
func (s *scratch) lendTo(l *Lane) {
	slices.SortFunc(s.scans, func(a, b channelScan) int { return compareChannels(a.Channel, b.Channel) })
	s.channels, s.positions = s.channels[:0], s.positions[:0]
	for k := range s.scans {
		if p := &s.scans[k]; p.sends > 0 {
			s.channels, s.positions = append(s.channels, p.Channel), append(s.positions, s.lists[p.sends-1])
		}
	}

	n := len(s.channels)
	for k := range s.scans {
		if p := &s.scans[k]; p.receives > 0 {
			s.channels, s.positions = append(s.channels, p.Channel), append(s.positions, s.lists[p.receives-1])
		}
	}

	l.sends, l.receives = traffic{s.channels[:n:n], s.positions[:n:n]}, traffic{s.channels[n:], s.positions[n:]}
	for k := range s.peers {
		p := &s.peers[k]
		p.rows = s.lists[p.list-1]
	}

	l.peers = s.peers
	s.lane = l.laneLists
	l.scratch = s
}

// detachFromScratch copies the lane's lists to their own memory, with one allocation per element
// type.
func (l *Lane) detachFromScratch() {
	var positions []*[]int32
	for _, x := range [...]*traffic{&l.sends, &l.receives} {
		x.channels, x.positions = slices.Clone(x.channels), slices.Clone(x.positions)
		for k := range x.positions {
			positions = append(positions, &x.positions[k])
		}
	}

	l.peers = slices.Clone(l.peers)
	for k := range l.peers {
		positions = append(positions, &l.peers[k].rows)
	}

	positions = append(positions, &l.samples, &l.busy, &l.sampled)
	for k := range l.rounds {
		positions = append(positions, &l.rounds[k])
	}

	for k := range l.byKind {
		positions = append(positions, &l.byKind[k])
	}

	copyToSharedArray(positions...)
	copyToSharedArray(&l.commits, &l.lasts, &l.applies, &l.machine)
	copyToSharedArray(&l.roles)
	copyToSharedArray(&l.voted)
	l.release()
}

// release returns the scratch to the pool. This invalidates the lane's lists unless they were detached.
func (l *Lane) release() {
	scratches.Put(l.scratch)
	l.scratch = nil
}

// copyToSharedArray copies the lists into one new backing array.
func copyToSharedArray[T any](lists ...*[]T) {
	n := 0
	for _, list := range lists {
		n += len(*list)
	}
	all := make([]T, 0, n)
	for _, list := range lists {
		all = append(all, *list...)
		k := len(*list)
		*list = all[len(all)-k : len(all) : len(all)]
	}
}
