package timeline

import (
	"math"
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag/model"
)

// A missingLines describes the lines that one lane lacks: messages that other lanes received from
// the node, but that its own log does not show as sent. Its receive lines may be missing too, so
// their absence does not prove that a message was lost.
type missingLines struct {
	sends int     // number of logged sends that another lane received
	shown []int32 // their positions; set only if there are gaps
	gaps  []gap
	holes []gap // gaps with enough consecutive missing lines to suggest that a section of the log is missing

	gapEnds, holeEnds gapEnds
}

// A gap locates a missing line between two positions of a lane.
type gap struct{ after, before int32 }

// gapEnds are the two ends of some gaps, each sorted. The fates ask for the gaps around every run of lost messages.
type gapEnds struct{ afters, befores []int32 }

func sortEnds(gaps []gap) (x gapEnds) {
	for _, g := range gaps {
		x.afters, x.befores = append(x.afters, g.after), append(x.befores, g.before)
	}
	slices.Sort(x.afters)
	slices.Sort(x.befores)
	return x
}

// countTouching counts the gaps that neither end before position lo nor begin after hi.
func (x gapEnds) countTouching(lo, hi int) int {
	begun := sort.Search(len(x.afters), func(k int) bool { return int(x.afters[k]) > hi })
	ended := sort.Search(len(x.befores), func(k int) bool { return int(x.befores[k]) >= lo })
	return max(begun-ended, 0)
}

// lossesOf finds the lines that a lane lacks.
func (t *Timeline) lossesOf(l *Lane) *missingLines {
	t.mu.Lock()
	x := l.losses
	t.mu.Unlock()
	if x != nil {
		return x
	}

	x = &missingLines{}
	pairings := make([]*Pairing, 0, 16)
	for _, other := range t.Lanes {
		if other == l {
			continue
		}

		for _, c := range other.receives.channels {
			if c.From != l.Node || c.To != other.Node || l.Prints(Out, c.Type) == 0 {
				continue
			}
			if c.Type != model.MsgApp && c.Type != model.MsgAppResp {
				continue // other types repeat their headers, so the missing line cannot be located
			}

			p := t.Pair(c)
			pairings = append(pairings, p)
			before := int32(l.lo - 1)
			open := len(x.gaps) // gaps from this index have no end yet
			for j, k := range p.SendOf {
				switch {
				case k >= 0:
					if !p.isCertainReceive(j) {
						continue
					}
					before = p.Sends[k]
					for ; open < len(x.gaps); open++ {
						x.gaps[open].before = before
					}
					x.sends++
				case !p.Blurred || !p.vagueR[j]:
					x.gaps = append(x.gaps, gap{before, int32(l.hi)})
				}
			}
		}
	}

	if len(x.gaps) > 0 {
		x.shown = make([]int32, 0, x.sends)
		for _, p := range pairings {
			for j, k := range p.SendOf {
				if k >= 0 && p.isCertainReceive(j) {
					x.shown = append(x.shown, p.Sends[k])
				}
			}
		}
		slices.Sort(x.shown)
		x.findHoles()
		x.gapEnds, x.holeEnds = sortEnds(x.gaps), sortEnds(x.holes)
	}

	t.mu.Lock()
	l.losses = x
	t.mu.Unlock()
	return x
}

// isCertainReceive reports whether the paired receive j certainly belongs to its send and arrived
// in order.
func (p *Pairing) isCertainReceive(j int) bool {
	return !p.Twice[j] && !p.Overtaken[j] && !p.Vague(int(p.SendOf[j]))
}

// findHoles finds the ranges in which a whole piece of the log is missing.
func (x *missingLines) findHoles() {
	least := max(6, runBeyondChance(len(x.gaps), len(x.gaps)+len(x.shown), 1e-4))
	for i := 0; i < len(x.gaps); {
		k := i
		for k < len(x.gaps) && x.gaps[k] == x.gaps[i] {
			k++
		}
		if k-i >= least {
			x.holes = append(x.holes, x.gaps[i])
		}
		i = k
	}
}

// overlapsHole reports whether a missing section overlaps the range from lo to hi.
func (x *missingLines) overlapsHole(lo, hi int) bool {
	return x.holeEnds.countTouching(lo+1, hi-1) > 0
}

// lossSample is the minimum sample size for estimating the rate of lost lines.
const lossSample = 32

// leastBeyondLoss returns how many lines must be absent between positions lo and hi to rule out log loss. It is 1 if the lane has no
// known losses, and math.MaxInt if a section of the log is missing there.
func (t *Timeline) leastBeyondLoss(l *Lane, lo, hi int) int {
	if l == nil {
		return 1
	}

	x := t.lossesOf(l)
	if len(x.gaps) == 0 {
		return 1 + l.Count(model.Garbled, lo, hi)
	}
	if x.overlapsHole(lo, hi) {
		return math.MaxInt
	}

	a := sort.Search(len(x.shown), func(k int) bool { return int(x.shown[k]) >= lo })
	b := sort.Search(len(x.shown), func(k int) bool { return int(x.shown[k]) > hi })
	for b-a < lossSample && (a > 0 || b < len(x.shown)) {
		a, b = max(a-1, 0), min(b+1, len(x.shown))
	}

	if a > 0 {
		lo = min(lo, int(x.shown[a]))
	} else {
		lo = l.lo
	}

	if b < len(x.shown) {
		hi = max(hi, int(x.shown[b-1]))
	} else {
		hi = l.hi
	}

	missing := x.gapEnds.countTouching(lo, hi)
	return runBeyondChance(missing, missing+b-a, 1e-4)
}

// missingShare returns the fraction of a lane's lines that are missing, among those that other
// lanes imply.
func (t *Timeline) missingShare(l *Lane) float64 {
	x := t.lossesOf(l)
	return float64(len(x.gaps)) / float64(max(len(x.gaps)+x.sends, 1))
}

// lineLossExplains reports whether the lane's general rate of missing lines explains why n out of
// all lines are absent.
func (t *Timeline) lineLossExplains(l *Lane, n, all int) bool {
	r := t.missingShare(l)
	return r > 0 && float64(n) <= 1+r*float64(all)+4*math.Sqrt(r*(1-r)*float64(all))
}

// mayReach reports whether l's last messages to the other lane may have arrived: their headers repeat, and log loss explains
// the number of missing receipts.
func (t *Timeline) mayReach(l, to *Lane) bool {
	for _, c := range l.sends.channels {
		if c.To != to.Node || !isAppendOrHeartbeat(c.Type) {
			continue
		}

		p := t.Pair(c)
		last := len(p.Sends) - 1
		if last < 0 || !p.Vague(last) {
			continue
		}

		n, all := 0, 0
		for k := int(p.vagueFrom[last]); k <= last; k++ {
			if p.Vague(k) && p.vagueFrom[k] == p.vagueFrom[last] {
				all++
				if p.ReceiveOf[k] < 0 {
					n++
				}
			}
		}

		if t.lineLossExplains(to, n, all) {
			return true
		}
	}
	return false
}

// Lacking counts the send lines known to be missing from l: before its first paired send, after its last, and in between.
// shown is the number of paired sends.
func (t *Timeline) Lacking(l *Lane) (head, tail, within, shown int) {
	x := t.lossesOf(l)
	for _, g := range x.gaps {
		switch {
		case int(g.after) < l.lo:
			head++
		case int(g.before) >= l.hi:
			tail++
		default:
			within++
		}
	}
	return head, tail, within, x.sends
}

// expectedReceiveRange returns the range of the receiver's lane in which the sends at positions i to k would arrive.
func (t *Timeline) expectedReceiveRange(from, to model.NodeID, i, k int) (lo, hi int) {
	f, l := t.Lane(from), t.Lane(to)
	if f == nil || l == nil {
		return 0, 0
	}

	lo, hi = l.lo, l.hi
	for _, c := range f.sends.channels {
		if c.From != from || c.To != to || !isNetworkMessage(c.Type) {
			continue
		}

		p := t.Pair(c)
		for n, s := range p.Sends {
			j := p.ReceiveOf[n]
			if j < 0 || p.Vague(n) {
				continue
			}
			r := int(p.Receives[j])
			if int(s) < i {
				lo = max(lo, r)
			} else if int(s) > k {
				hi = min(hi, r)
			}
		}
	}
	return lo, max(lo, hi)
}

// longestChanceRun is how many lines in a row no rate of loss explains.
const longestChanceRun = 64

// runBeyondChance returns the length of the shortest run of missing lines whose probability is at most chance, given a loss
// rate of lost/all.
func runBeyondChance(lost, all int, chance float64) int {
	if lost == 0 || all == 0 {
		return 1
	}
	share, n := float64(lost)/float64(all), 1
	for p := share; p > chance && n < longestChanceRun; p *= share {
		n++
	}
	return n
}
