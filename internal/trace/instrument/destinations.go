package instrument

import (
	"errors"
	"maps"
	"slices"
)

// findDestinations chooses, for each send in the source, the hint that names the peer. It fails rather than guess.
func (p *pairing) findDestinations() error {
	var sites [][]*half
	index := map[[2]int]int{} // by site and number of hints, since a line may have two sends
	for _, c := range p.calls {
		key := [2]int{c.begin.site, len(c.begin.hints())}
		if _, ok := index[key]; !ok {
			index[key] = len(sites)
			sites = append(sites, nil)
		}
		sites[index[key]] = append(sites[index[key]], c)
	}

	receivers := p.findReceivers()
	addresses := p.learnAddresses(receivers)
	for _, calls := range sites {
		to := p.chooseIDs(calls, receivers)
		if to == nil {
			to = p.chooseAddresses(calls, receivers, addresses)
		}
		if to == nil {
			return errors.New("the destination of the RPC at " + p.where(calls[0].begin) + " is unknown, or is no node of the test")
		}

		for i, c := range calls {
			c.to = to[i]
		}
	}
	return nil
}

// findReceivers returns, for each call with a reply, the nodes that handled an equal request meanwhile. One is its destination.
func (p *pairing) findReceivers() map[*half][]int64 {
	receivers := map[*half][]int64{}
	for _, c := range p.calls {
		if !c.isAnswered() || c.hasEmptyReply() {
			continue
		}
		for _, h := range during(p.byContent[c.content()], c) {
			if !slices.Contains(receivers[c], h.node) {
				receivers[c] = append(receivers[c], h.node)
			}
		}
	}
	return receivers
}

// chooseIDs returns the destinations of the calls at one site if a hint is always the ID of a node that may have got the
// request. Otherwise, or if two such hints differ, it returns nil.
func (p *pairing) chooseIDs(calls []*half, receivers map[*half][]int64) (best []int64) {
	columns := make([][]int64, len(calls[0].begin.hints()))
	for _, c := range calls {
		for slot, hint := range c.begin.hints() {
			columns[slot] = append(columns[slot], hint)
		}
	}

	// A constant, such as the term, may equal the ID of the only peer that answers. The failed calls may have gone elsewhere.
	anyVaries := slices.ContainsFunc(columns, func(values []int64) bool { return varies(calls, values) })
	mustVary := anyVaries && hasFailures(calls, receivers) && len(p.nodeIDs) > 2

	bestRank := 0
	isTied := false
	for _, to := range columns {
		if mustVary && !varies(calls, to) {
			continue
		}

		switch rank := p.rankIDs(calls, to, receivers); {
		case rank > bestRank:
			best, bestRank = to, rank
			isTied = false
		case rank == bestRank && !slices.Equal(to, best):
			isTied = true
		}
	}

	if isTied {
		return nil
	}
	return best
}

// rankIDs returns 0 if the values cannot be the destinations of the calls. A position in the list of peers may pass for an ID,
// but then it has fewer values, or is sometimes the sender's.
func (p *pairing) rankIDs(calls []*half, to []int64, receivers map[*half][]int64) int {
	toSelf := 0
	for i, c := range calls {
		if !p.nodeIDs[to[i]] || receivers[c] != nil && !slices.Contains(receivers[c], to[i]) {
			return 0
		}
		if to[i] == c.node {
			toSelf++
		}
	}

	switch {
	case toSelf == len(calls):
		return 0
	case toSelf > 0: // a program may call itself like any other peer, but then it gets a reply
		isProven := slices.ContainsFunc(calls, func(c *half) bool { return slices.Contains(receivers[c], c.node) })
		if !isProven {
			return 0
		}
		return countDistinct(to)
	}
	return len(p.nodeIDs) + countDistinct(to)
}

// varies reports whether two calls of one node have different values.
func varies(calls []*half, values []int64) bool {
	bySender := map[int64]int64{}
	for i, c := range calls {
		if before, ok := bySender[c.node]; ok && before != values[i] {
			return true
		}
		bySender[c.node] = values[i]
	}
	return false
}

func countDistinct(values []int64) int {
	return len(slices.Compact(slices.Sorted(slices.Values(values))))
}

// An address is a hint that is no ID.
type address struct{ sender, value int64 }

func isSmall(hint int64) bool { return -1 <= hint && hint < 1<<10 }

func addressOf(c *half, hint int64) address {
	// A small number may be a position in the sender's own list. A hash or a pointer means the same to all nodes.
	if isSmall(hint) {
		return address{c.node, hint}
	}
	return address{value: hint}
}

// learnAddresses returns, for each hint, the nodes that handled the request during every answered call with that hint.
func (p *pairing) learnAddresses(receivers map[*half][]int64) map[address][]int64 {
	learned := map[address][]int64{}
	for _, c := range p.calls {
		if receivers[c] == nil {
			continue
		}
		for _, hint := range c.begin.hints() {
			key := addressOf(c, hint)
			if _, ok := learned[key]; !ok {
				learned[key] = slices.Clone(receivers[c])
			}
			learned[key] = slices.DeleteFunc(learned[key], func(id int64) bool { return !slices.Contains(receivers[c], id) })
		}
	}
	return learned
}

// chooseAddresses returns the destinations of the calls at one site by the first hint that always leads to one node, or nil.
func (p *pairing) chooseAddresses(calls []*half, receivers map[*half][]int64, learned map[address][]int64) []int64 {
	for slot := range calls[0].begin.hints() {
		books := p.addressBooks(calls, slot, learned)

		var to []int64
		for _, c := range calls {
			if id, ok := books[c.node][c.begin.hints()[slot]]; ok {
				to = append(to, id)
			}
		}

		// If only one peer ever answers, any constant leads to that peer, also in the failed calls to the others.
		if len(to) == len(calls) && (varies(calls, to) || !hasFailures(calls, receivers) || len(p.nodeIDs) == 2) {
			return to
		}
	}
	return nil
}

// addressBooks returns, by sender, the node that each value of one hint stands for. It omits those that are not known.
func (p *pairing) addressBooks(calls []*half, slot int, learned map[address][]int64) map[int64]map[int64]int64 {
	books := map[int64]map[int64]int64{}
	unknown := map[int64][]int64{} // by sender; two show that there are several
	for _, c := range calls {
		if books[c.node] == nil {
			books[c.node] = map[int64]int64{}
		}

		hint := c.begin.hints()[slot]
		if nodes := learned[addressOf(c, hint)]; len(nodes) == 1 {
			books[c.node][hint] = nodes[0]
		} else if len(unknown[c.node]) < 2 && !slices.Contains(unknown[c.node], hint) {
			unknown[c.node] = append(unknown[c.node], hint)
		}
	}

	// Nobody calls the first leader until it has failed. If a node has one value for each peer, the last is known from the others.
	for sender, book := range books {
		known := append(slices.Collect(maps.Values(book)), sender)
		rest := slices.DeleteFunc(slices.Collect(maps.Keys(p.nodeIDs)), func(id int64) bool { return slices.Contains(known, id) })
		hasOneForEach := len(book) > 0 && len(known) == len(p.nodeIDs)-1 && len(unknown[sender]) == 1 && len(rest) == 1
		if hasOneForEach && !isSmall(unknown[sender][0]) { // a small number may be anything, such as a term
			book[unknown[sender][0]] = rest[0]
		}
	}
	return books
}

func hasFailures(calls []*half, receivers map[*half][]int64) bool {
	return slices.ContainsFunc(calls, func(c *half) bool { return receivers[c] == nil })
}
