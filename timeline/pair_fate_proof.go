package timeline

import (
	"sort"

	"github.com/raftdiag/raftdiag/model"
)

// A fate that rests on a missing line needs the proof of that absence. One proof serves each run of such sends, so that the cost stays
// linear.

// restsOnAbsence reports whether only a missing receipt or hand-over shows a fate.
func (v messageFate) restsOnAbsence() bool {
	return v.fate == notSent || v.fate == lost && v.isMissing()
}

// proveFates withdraws the fates of a channel's sends that rest on a missing line, unless its absence is proven.
func (r *directedLink) proveFates(p *Pairing, sends []messageFate) {
	for first := 0; first < len(sends); {
		end := first + 1
		if !sends[first].restsOnAbsence() {
			first = end
			continue
		}

		for end < len(sends) && sends[end].restsOnAbsence() && sends[end].fate == sends[first].fate {
			end++
		}
		if sends[first].fate == notSent {
			r.proveUnsent(p, sends, first, end)
		} else {
			r.proveUnreceived(p, sends, first, end)
		}
		first = end
	}
}

// proveUnsent takes the sends [first, end), for which no line shows a hand-over.
func (r *directedLink) proveUnsent(p *Pairing, sends []messageFate, first, end int) {
	// A hand-over would precede the next message, and the next iteration of the loop.
	to := r.from.hi
	if end < len(p.Sends) {
		to = int(p.Sends[end])
	}
	for _, kind := range [...]model.Kind{model.Ready, model.State} {
		if next, hasNext := r.from.First(kind, int(p.Sends[end-1]), to); hasNext {
			to = next.I
		}
	}

	if !r.t.ProveAbsence(ExpectHandOver(Proof{r.from, int(p.Sends[first])}, to, end-first), DefaultPatience).OK() {
		withdrawFates(sends[first:end], handOverNotShown)
	}
}

// proveUnreceived takes the sends [first, end), for which no line shows a receipt.
func (r *directedLink) proveUnreceived(p *Pairing, sends []messageFate, first, end int) {
	e, patience := r.expectReceipts(p, first, end), DefaultPatience
	if r.tracesReceipts {
		e.Wait, patience.IsTrace = minOverdue, true
	}
	if sends[end-1].reason == laterOthersShow {
		e.To = max(e.From, min(e.To, r.lastHeard))
	}

	prove := func(k int) AbsenceProof {
		e.Due = Proof{r.from, int(p.Sends[k])}
		return r.t.ProveAbsence(e, patience)
	}

	switch proof := prove(first); {
	case proof.Doubt() == Interrupted:
		withdrawFates(sends[first:end], receiverInterrupted)
	case proof.Doubt() == LacksLines:
		withdrawFates(sends[first:end], receiverLacksLines)
	case !proof.OK():
		withdrawFates(sends[first:end], receiptNotShown)
	case e.To == r.to.hi: // the receiver's log may end during the run
		covered := sort.Search(end-first, func(k int) bool { return !prove(first + k).OK() })
		withdrawFates(sends[first+covered:end], receiverEnds)
	}
}

// expectReceipts returns the receipts of the sends [first, end). They would lie between those of their neighbours.
func (r *directedLink) expectReceipts(p *Pairing, first, end int) Expectation {
	e := Expectation{Line: ReceiptLine(p.Channel.Type), Count: end - first, Log: r.to, From: r.to.lo, To: r.to.hi}

	// A search that passed other runs would take quadratic time, and a wider part only asks more of the log.
	const reach = 16
	for k := first - 1; k >= max(0, first-reach) && e.From == r.to.lo; k-- {
		if j := p.ReceiveOf[k]; j >= 0 {
			e.From = int(p.Receives[j])
		}
	}
	for k := end; k < min(len(p.Sends), end+reach) && e.To == r.to.hi; k++ {
		if j := p.ReceiveOf[k]; j >= 0 {
			e.To = max(e.From, int(p.Receives[j]))
		}
	}
	return e
}

func withdrawFates(sends []messageFate, reason fateReason) {
	for k := range sends {
		sends[k].fate, sends[k].reason = undetermined, reason
	}
}
