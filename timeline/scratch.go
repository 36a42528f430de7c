package timeline

import (
	"slices"
	"sync"

	"github.com/raftdiag/raftdiag"
)

// A channelScan is what a pass over a lane records about one channel.
type channelScan struct {
	Channel
	sends, receives int    // indexes in scratch.lists plus one; 0 if there is none
	newest          resend // the newest append, or request for a pre-vote, or rejection
	known           bool   // newest is set
	refused         bool   // for appends: a new rejection arrived since newest

	commit raftdiag.Index // the highest that its appends carried
}

// A scratch holds the pooled buffers for a pass over a lane. The lane owns it until Lane.giveBack.
type scratch struct {
	lane     laneLists
	lists    [][]int32 // of channels and peers
	used     int       // number of lists in use
	passages []channelScan
	peers    []peerRows
	channels []Channel
	places   [][]int32
	contacts []int32 // for Vacancies, as is spare
	spare    []int32
	numbers  map[Channel]int // indexes in scans
	nearby   [64]int         // direct-mapped cache of indexes in scans, plus one
}

var scratches = sync.Pool{New: func() any { return &scratch{numbers: map[Channel]int{}} }}

// reset discards the state of the previous lane.
func (s *scratch) reset() {
	clear(s.numbers)
	s.lane.reset()
	s.used, s.passages, s.peers, s.nearby = 0, s.passages[:0], s.peers[:0], [64]int{}
}

// scanOf returns the record of a channel. It is valid until the next new channel is added.
func (s *scratch) scanOf(c Channel) *channelScan {
	slot := &s.nearby[(uint(c.From)*7+uint(c.To)*17+uint(c.Type))%64]
	if *slot > 0 && s.passages[*slot-1].Channel == c {
		return &s.passages[*slot-1]
	}
	n, ok := s.numbers[c]
	if !ok {
		n = len(s.passages)
		s.numbers[c] = n
		s.passages = append(s.passages, channelScan{Channel: c})
	}
	*slot = n + 1
	return &s.passages[n]
}

// appendPlace appends position i to a list, which it creates if *list is 0.
func (s *scratch) appendPlace(list *int, i int) {
	if *list == 0 {
		if s.used == len(s.lists) {
			s.lists = append(s.lists, nil)
		}
		s.lists[s.used] = s.lists[s.used][:0]
		s.used++
		*list = s.used
	}
	l := &s.lists[*list-1]
	*l = append(*l, int32(i))
}

// addPeer records a Progress row for peer n at position i.
func (s *scratch) addPeer(n raftdiag.NodeID, i int) {
	for k := range s.peers {
		if p := &s.peers[k]; p.node == n {
			s.appendPlace(&p.list, i)
			return
		}
	}
	s.peers = append(s.peers, peerRows{node: n})
	s.appendPlace(&s.peers[len(s.peers)-1].list, i)
}

// lendTo gives the lane its lists in the scratch's memory, until the lane releases it.
func (s *scratch) lendTo(l *Lane) {
	slices.SortFunc(s.passages, func(a, b channelScan) int { return compareChannels(a.Channel, b.Channel) })
	s.channels, s.places = s.channels[:0], s.places[:0]
	for k := range s.passages {
		if p := &s.passages[k]; p.sends > 0 {
			s.channels, s.places = append(s.channels, p.Channel), append(s.places, s.lists[p.sends-1])
		}
	}
	n := len(s.channels)
	for k := range s.passages {
		if p := &s.passages[k]; p.receives > 0 {
			s.channels, s.places = append(s.channels, p.Channel), append(s.places, s.lists[p.receives-1])
		}
	}
	l.sends, l.receives = traffic{s.channels[:n:n], s.places[:n:n]}, traffic{s.channels[n:], s.places[n:]}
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
	var places []*[]int32
	for _, x := range [...]*traffic{&l.sends, &l.receives} {
		x.channels, x.places = slices.Clone(x.channels), slices.Clone(x.places)
		for k := range x.places {
			places = append(places, &x.places[k])
		}
	}
	l.peers = slices.Clone(l.peers)
	for k := range l.peers {
		places = append(places, &l.peers[k].rows)
	}
	places = append(places, &l.samples, &l.busy, &l.sampled)
	for k := range l.rounds {
		places = append(places, &l.rounds[k])
	}
	for k := range l.byKind {
		places = append(places, &l.byKind[k])
	}
	copyToSharedArray(places...)
	copyToSharedArray(&l.commits, &l.lasts, &l.applies, &l.machine)
	copyToSharedArray(&l.roles)
	copyToSharedArray(&l.voted)
	l.giveBack()
}

// giveBack returns the scratch to the pool. This invalidates the lane's lists unless they were detached.
func (l *Lane) giveBack() {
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
