package timeline

// pairEqualMessagesInOrder corrects the pairing of a header that recurs, on a link with one clock.
//
// If such a message overtakes others, as a heartbeat does, in-order pairing skips its receive and gives its send the next
// equal one. Each later pair is then off by one, and the last send gets a receive that precedes it. Equal messages cannot
// be told apart, so if all of them arrived, the first send gets the first receive, and so on.
func (p *Pairing) pairEqualMessagesInOrder(a, b []uint64, counts map[uint64]tally) {
	if len(counts) == 0 || !p.To.sharesClock(p.From) {
		return
	}

	listPositions := func(keys []uint64) map[uint64][]int32 {
		positions := map[uint64][]int32{}
		for i, key := range keys {
			if t := counts[key]; t.sent > 1 && t.sent == t.received {
				positions[key] = append(positions[key], int32(i))
			}
		}
		return positions
	}
	sends, receives := listPositions(a), listPositions(b)

	for key := range sends {
		// The counts also agree if one message was duplicated, and a later one was lost.
		if !p.areInCausalOrder(sends[key], receives[key]) {
			continue
		}

		for n, i := range sends[key] {
			j := receives[key][n]
			p.ReceiveOf[i], p.SendOf[j] = j, i
			p.Twice[j] = false
		}
	}
}

// areInCausalOrder reports whether no send is later than the receive at its position.
func (p *Pairing) areInCausalOrder(sends, receives []int32) bool {
	for n, i := range sends {
		if p.From.rec(int(p.Sends[i])).time > p.To.rec(int(p.Receives[receives[n]])).time {
			return false
		}
	}
	return true
}
