package logs

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// listSent returns the messages of the given types that l's node sent and logged with a term, in log order.
func listSent(l *timeline.Lane, types ...model.MessageType) []timeline.Proof {
	var positions []int32
	for _, c := range l.Channels(timeline.Out) {
		if c.From == l.Node && slices.Contains(types, c.Type) {
			positions = append(positions, l.Sends(c)...)
		}
	}

	slices.Sort(positions)
	var sent []timeline.Proof
	for _, i := range positions {
		if term, ok := l.Proof(int(i)).Term(); ok && term > 0 {
			sent = append(sent, l.Proof(int(i)))
		}
	}
	return sent
}

// lookBack is how many messages of a channel findLastBefore examines, so that the checks take linear time.
const lookBack = 64

// findLastBefore returns the last message before p, within the same run of the process, whose channel satisfies isOf and
// whose event satisfies keep.
func findLastBefore(p timeline.Proof, d timeline.Direction, isOf func(timeline.Channel) bool,
	keep func(*model.Event) bool) timeline.Proof {
	l := p.Lane
	last := timeline.Proof{}
	begin := incarnationAt(p).Begin
	var e model.Event // it escapes, so all messages share one
	for _, c := range l.Channels(d) {
		if !isOf(c) {
			continue
		}

		positions := l.Sends(c)
		if d == timeline.In {
			positions = l.Receives(c)
		}

		n, _ := slices.BinarySearch(positions, int32(p.I))
		for _, i := range slices.Backward(positions[max(0, n-lookBack):n]) {
			if int(i) < begin || last.OK() && int(i) < last.I {
				break
			}
			if e = l.Event(int(i)); keep(&e) {
				last = l.Proof(int(i))
				break
			}
		}
	}
	return last
}

func incarnationAt(p timeline.Proof) timeline.Incarnation {
	all := p.Lane.Incarnations
	k, _ := slices.BinarySearchFunc(all, p.I+1, func(inc timeline.Incarnation, i int) int { return inc.Begin - i })
	return all[max(k-1, 0)]
}
