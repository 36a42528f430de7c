package timeline

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// findFailedSends returns the numbers of the sends that must not take the receive of a later resend, in order.
// A send_failed line belongs to the latest send with its header. The call may also have lost only its response,
// so no more sends are returned than are left over. a and b are the keys of the sends and the receives.
func (p *Pairing) findFailedSends(a, b []uint64, mask model.Field) (failed []int) {
	failures := slices.DeleteFunc(slices.Clone(p.From.failures[p.Channel.To]), func(i int32) bool {
		r := p.From.rec(int(i))
		return r.mtype != p.Channel.Type || r.isWide() || !r.has(mask&headerFields)
	})

	if len(failures) == 0 {
		return nil
	}

	keys := appendHeaderKeys(nil, p.From, failures, mask)
	sent, received := countKeys(a, keys), countKeys(b, keys)
	open, next := map[uint64][]int{}, 0
	for k, key := range keys {
		for ; next < len(a) && p.Sends[next] < failures[k]; next++ {
			if received[a[next]] > 0 {
				open[a[next]] = append(open[a[next]], next)
			}
		}
		if last := len(open[key]) - 1; last >= 0 && sent[key] > received[key] {
			failed, open[key] = append(failed, open[key][last]), open[key][:last]
			sent[key]--
		}
	}

	slices.Sort(failed)
	return failed
}

// countKeys counts how often each wanted key occurs.
func countKeys(keys, wanted []uint64) map[uint64]int {
	counts := map[uint64]int{}
	for _, key := range wanted {
		counts[key] = 0
	}
	for _, key := range keys {
		if n, ok := counts[key]; ok {
			counts[key] = n + 1
		}
	}
	return counts
}

// toggleKeys makes some keys match nothing. A second call restores them.
func toggleKeys(keys []uint64, at []int) {
	for _, i := range at {
		keys[i] = ^keys[i]
	}
}
