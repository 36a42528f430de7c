package timeline

import (
	"slices"
	"sort"
	"sync"

	"github.com/raftdiag/raftdiag/model"
)

// A Pairing matches the receives of one channel to their sends.
//
// Messages of one type between two nodes normally arrive in order, with losses, so the pairing is a non-crossing matching of
// equal headers. A leftover receive is matched to a skipped send (it was reordered) or to a paired one (it was duplicated).
// The method is send-receive correlation (Scheuermann et al. 2009). Instead of computing a longest common subsequence, it
// bridges gaps within a bounded window. If that fails, it anchors on the longest ascending chain of headers that both sides
// log equally often.
type Pairing struct {
	Channel   Channel
	From, To  *Lane // nil if that log is missing
	Sends     []int32
	Receives  []int32
	ReceiveOf []int32 // by send: index of its receive, or -1; several sends may share a deduplicated row
	SendOf    []int32 // by receive: index of its send, or -1
	Twice     []bool  // by receive: another receive has its send
	Overtaken []bool  // by receive: it came after a message that was sent later
	Blurred   bool    // the pairing is ambiguous: the two sides log some header a different number of times

	vague     []bool  // by send: its header is ambiguous
	vagueR    []bool  // by receive
	vagueFrom []int32 // by send, where vague: the first send with the header
	vagueTo   []int32 // the last
}

// Vague reports whether send k could belong to another receive, or to none: its
// header recurs, and the two logs print it a different number of times.
func (p *Pairing) Vague(k int) bool { return p.Blurred && p.vague[k] }

// isDelivered reports whether send k certainly arrived.
func (p *Pairing) isDelivered(k int) bool { return p.ReceiveOf[k] >= 0 && !p.Vague(k) }

// Gaps of up to pairWindow messages are bridged directly. After a longer one, the next pairBlock messages are searched for
// anchors.
const (
	pairWindow = 256
	pairBlock  = 2048
)

// Pair pairs one channel's messages.
func (t *Timeline) Pair(c Channel) *Pairing {
	t.mu.Lock()
	defer t.mu.Unlock()
	i, ok := slices.BinarySearchFunc(t.pairs, c, func(p *Pairing, c Channel) int { return compareChannels(p.Channel, c) })
	if !ok {
		t.pairs = slices.Insert(slices.Grow(t.pairs, max(0, 16-len(t.pairs))), i, t.pairChannel(c))
	}
	return t.pairs[i]
}

func (t *Timeline) pairChannel(c Channel) *Pairing {
	sends, receives := 0, 0
	from, to := t.Lane(c.From), t.Lane(c.To)
	if from != nil {
		sends = len(from.Sends(c))
	}
	if to != nil {
		receives = len(to.Receives(c))
	}

	p, none, marks := t.arena.allocPairing(sends+receives, 2*receives)
	*p = Pairing{Channel: c, From: from, To: to}
	if p.From != nil {
		p.Sends = p.From.Sends(c)
	}
	if p.To != nil {
		p.Receives = p.To.Receives(c)
	}

	for i := range none {
		none[i] = -1
	}

	p.ReceiveOf, p.SendOf = none[:sends:sends], none[sends:]
	p.Twice, p.Overtaken = marks[:receives:receives], marks[receives:]
	if len(p.Sends) == 0 || len(p.Receives) == 0 {
		return p
	}

	// Fast path: everything arrived, in order, with the same fields.
	mask := model.Field(p.From.rec(int(p.Sends[0])).set&p.To.rec(int(p.Receives[0])).set) & headerFields
	numbers := model.Field(0)
	if p.hasRequestNumbers() {
		numbers = byRequest
	}

	mask |= numbers
	n := p.inOrder(mask)
	if n == len(p.Sends) && n == len(p.Receives) {
		return p
	}
	if all := p.commonFields() | numbers; all != mask {
		mask = all
		n = p.inOrder(mask)
	}

	mem := pairMemories.Get().(*pairMemory)
	defer pairMemories.Put(mem)

	mem.a, mem.b = appendHeaderKeys(mem.a[:0], p.From, p.Sends, mask), appendHeaderKeys(mem.b[:0], p.To, p.Receives, mask)
	a, b := mem.a, mem.b
	failed := p.findFailedSends(a, b, mask)
	if len(failed) > 0 {
		for ; n > failed[0]; n-- {
			p.ReceiveOf[n-1], p.SendOf[n-1] = -1, -1
		}
	}

	toggleKeys(a, failed)
	for i, j := n, n; i < len(a) && j < len(b); {
		if i, j = p.pairInOrder(a, b, i, len(a), j, len(b), true); i >= len(a) || j >= len(b) {
			break
		}

		// Resynchronize on anchors in the next block or, if it has too few, in all remaining messages.
		ni, nj := min(i+pairBlock, len(a)), min(j+pairBlock, len(b))
		list := findAnchors(a[i:ni], b[j:nj])
		if len(list) >= pairBlock/8 {
			// Header counts are unreliable near the end of the block.
			list = list[:len(list)/2]
			ni, nj = i+int(list[len(list)-1][0])+1, j+int(list[len(list)-1][1])+1
		} else {
			ni, nj = len(a), len(b)
			list = findAnchors(a[i:], b[j:])
		}

		di, dj := i, j
		for _, at := range list {
			s, r := int(at[0])+di, int(at[1])+dj
			p.pairInOrder(a, b, i, s, j, r, false)
			p.ReceiveOf[s], p.SendOf[r] = int32(r), int32(s)
			i, j = s+1, r+1
		}

		p.pairInOrder(a, b, i, ni, j, nj, false)
		i, j = ni, nj
	}

	toggleKeys(a, failed)
	counts := mem.emptyTallies()
	p.countUnpaired(a, b, counts)
	p.markAmbiguous(a, b, counts)
	p.pairLeftovers(a, b, counts)
	p.pairEqualMessagesInOrder(a, b, counts)
	p.pairDeduplicated(a)
	p.markReordered()
	return p
}

// A pairMemory holds buffers that are reused between channels.
type pairMemory struct {
	a, b   []uint64
	counts map[uint64]tally
}

var pairMemories = sync.Pool{New: func() any { return &pairMemory{counts: map[uint64]tally{}} }}

// emptyTallies returns an empty map. A large one is not reused, since clearing it costs time in
// proportion to its size.
func (m *pairMemory) emptyTallies() map[uint64]tally {
	if len(m.counts) > pairBlock {
		m.counts = map[uint64]tally{}
	}
	clear(m.counts)
	return m.counts
}

// inOrder pairs the longest prefix of messages that log and agree in the fields f, and returns its length.
func (p *Pairing) inOrder(f model.Field) int {
	n := 0
	for ; n < len(p.Sends) && n < len(p.Receives); n++ {
		s, r := p.From.rec(int(p.Sends[n])), p.To.rec(int(p.Receives[n]))
		if !s.has(f&headerFields) || !r.has(f&headerFields) || !sameHeader(s, r, f) {
			break
		}
		if f&byRequest != 0 && p.From.requestOf(s) != p.To.requestOf(r) {
			break
		}
		p.ReceiveOf[n], p.SendOf[n] = int32(n), int32(n)
	}
	return n
}

const headerFields = model.HasTerm | model.HasLogTerm | model.HasIndex | model.HasCommit | model.HasEntries |
	model.HasEntryTerm | model.HasReject | model.HasHint | model.HasSnapshot

// byRequest joins the header fields where a tracer has numbered the requests. It tells equal headers apart.
const byRequest model.Field = 1 << 63

// commonFields returns the header fields that every line on both sides has.
func (p *Pairing) commonFields() model.Field {
	mask := uint64(headerFields)
	for _, i := range p.Sends {
		mask &= p.From.rec(int(i)).set
	}
	for _, i := range p.Receives {
		mask &= p.To.rec(int(i)).set
	}
	return model.Field(mask)
}

// sameHeader reports whether two messages of a channel agree in the fields.
func sameHeader(s, r *record, f model.Field) bool {
	switch {
	case f&model.HasIndex != 0 && s.b != r.b,
		f&model.HasCommit != 0 && s.c != r.c,
		f&model.HasTerm != 0 && s.a>>32 != r.a>>32,
		f&model.HasLogTerm != 0 && uint32(s.a) != uint32(r.a),
		f&(model.HasEntries|model.HasHint|model.HasSnapshot) != 0 && uint32(s.d) != uint32(r.d),
		f&model.HasEntryTerm != 0 && s.d>>32 != r.d>>32,
		f&model.HasReject != 0 && s.isReject() != r.isReject():
		return false
	}
	return true
}

// A tally is how often each side prints one header.
type tally struct{ sent, received int32 }

// isAmbiguous reports whether the header recurs and its counts differ between the sides.
func (t tally) isAmbiguous() bool {
	return t.sent != t.received && t.sent > 0 && t.received > 0
}

// countUnpaired counts the headers of unpaired messages into m. All other headers are equally
// frequent on both sides.
func (p *Pairing) countUnpaired(a, b []uint64, m map[uint64]tally) {
	if !slices.Contains(p.ReceiveOf, -1) && !slices.Contains(p.SendOf, -1) {
		return
	}

	var bloom [1 << 10]uint64 // avoids a map lookup for most headers
	note := func(k uint64) {
		m[k] = tally{}
		bloom[k>>6&(1<<10-1)] |= 1 << (k & 63)
	}

	for i, j := range p.ReceiveOf {
		if j < 0 {
			note(a[i])
		}
	}

	for j, i := range p.SendOf {
		if i < 0 {
			note(b[j])
		}
	}

	for _, k := range a {
		if bloom[k>>6&(1<<10-1)]&(1<<(k&63)) == 0 {
			continue
		}
		if t, ok := m[k]; ok {
			t.sent++
			m[k] = t
		}
	}

	for _, k := range b {
		if bloom[k>>6&(1<<10-1)]&(1<<(k&63)) == 0 {
			continue
		}
		if t, ok := m[k]; ok {
			t.received++
			m[k] = t
		}
	}
}

// findAnchors returns the pairs of a send and a receive whose header is equally frequent on both
// sides, ascending in both.
func findAnchors(a, b []uint64) [][2]int32 {
	counts := make(map[uint64]tally, max(len(a), len(b)))
	for _, k := range a {
		t := counts[k]
		t.sent++
		counts[k] = t
	}

	for _, k := range b {
		t := counts[k]
		t.received++
		counts[k] = t
	}

	positions := make(map[uint64][]int32)
	for j, k := range b {
		if t := counts[k]; t.sent == t.received {
			positions[k] = append(positions[k], int32(j))
		}
	}

	var pairs [][2]int32
	for i, k := range a {
		if list := positions[k]; len(list) > 0 {
			pairs = append(pairs, [2]int32{int32(i), list[0]})
			positions[k] = list[1:]
		}
	}
	return longestAscendingChain(pairs)
}

// longestAscendingChain returns the longest subsequence of pairs that ascends in the second number.
// pairs must ascend in the first.
func longestAscendingChain(pairs [][2]int32) [][2]int32 {
	var tails []int32 // ends of the best chain of each length
	before := make([]int32, len(pairs))
	for k, p := range pairs {
		n := sort.Search(len(tails), func(n int) bool { return pairs[tails[n]][1] >= p[1] })
		before[k] = -1
		if n > 0 {
			before[k] = tails[n-1]
		}
		if n == len(tails) {
			tails = append(tails, int32(k))
		} else {
			tails[n] = int32(k)
		}
	}

	out := make([][2]int32, len(tails))
	if len(tails) == 0 {
		return out
	}

	for n, k := len(tails)-1, tails[len(tails)-1]; k >= 0; n, k = n-1, before[k] {
		out[n] = pairs[k]
	}
	return out
}

// inStep is how many messages must agree before a gap counts as bridged.
const inStep = 4

// pairInOrder pairs the sends [i, ni) with the receives [j, nj) in order, and returns where it stopped. With strict, it
// stops at a gap that it cannot bridge within the window.
func (p *Pairing) pairInOrder(a, b []uint64, i, ni, j, nj int, strict bool) (int, int) {
	need := 1
	if strict {
		need = inStep
	}

	for i < ni && j < nj {
		if a[i] == b[j] {
			p.ReceiveOf[i], p.SendOf[j] = int32(j), int32(i)
			i++
			j++
			continue
		}

		skip := findResync(a[i:ni], b[j:nj], need)  // sends to skip for this receive
		extra := findResync(b[j:nj], a[i:ni], need) // receives to skip for this send
		switch {
		case skip < 0 && extra < 0:
			if strict {
				return i, j
			}
			i++
			j++
		case extra < 0 || skip >= 0 && skip <= extra:
			i += skip
		default:
			j += extra
		}
	}
	return i, j
}

// findResync returns the first offset into in, within the window, that matches the first need keys or all keys up to the end
// of either list. It returns -1 if there is none.
func findResync(in, keys []uint64, need int) int {
	for k := 1; k < len(in) && k < pairWindow; k++ {
		if n := min(need, len(in)-k, len(keys)); n > 0 && slices.Equal(in[k:k+n], keys[:n]) {
			return k
		}
	}
	return -1
}

// appendHeaderKeys appends a key for each message, made of the header fields f.
func appendHeaderKeys(out []uint64, l *Lane, positions []int32, f model.Field) []uint64 {
	out = slices.Grow(out, len(positions))
	for _, i := range positions {
		r := l.rec(int(i))
		h := uint64(14695981039346656037)
		add := func(v uint64) { h = (h ^ v) * 1099511628211; h ^= h >> 29 }
		if f&model.HasTerm != 0 {
			add(r.a >> 32)
		}
		if f&model.HasLogTerm != 0 {
			add(r.a & 0xffffffff)
		}
		if f&model.HasIndex != 0 {
			add(r.b)
		}

		if f&model.HasCommit != 0 {
			add(r.c)
		}
		if f&(model.HasEntries|model.HasHint|model.HasSnapshot) != 0 {
			add(r.d & 0xffffffff)
		}
		if f&model.HasEntryTerm != 0 {
			add(r.d >> 32)
		}
		if f&model.HasReject != 0 && r.isReject() {
			add(1)
		}

		if f&byRequest != 0 {
			add(l.requestOf(r))
		}
		out = append(out, h)
	}
	return out
}

// pairLeftovers finds the sends of the receives that in-order pairing left over. A header counts as
// duplicated only if its sends lie between others of the channel, since more sends may be missing
// at either end of the sender's log.
func (p *Pairing) pairLeftovers(a, b []uint64, counts map[uint64]tally) {
	if !slices.Contains(p.SendOf, -1) {
		return
	}

	type candidates struct {
		free        []int32
		first, last int32 // of the paired sends
	}

	byKey := make(map[uint64]*candidates)
	for i, key := range a {
		if t, ok := counts[key]; !ok || t.received == 0 {
			continue // none of its receives is left over
		}

		pl := byKey[key]
		if pl == nil {
			pl = &candidates{first: -1}
			byKey[key] = pl
		}
		if p.ReceiveOf[i] < 0 {
			pl.free = append(pl.free, int32(i))
			continue
		}
		if pl.first < 0 {
			pl.first = int32(i)
		}
		pl.last = int32(i)
	}

	for j, key := range b {
		if p.SendOf[j] >= 0 {
			continue
		}
		pl := byKey[key]
		switch {
		case pl == nil:
		case len(pl.free) > 0:
			i := pl.free[0]
			pl.free = pl.free[1:]
			p.SendOf[j], p.ReceiveOf[i] = i, int32(j)
		case pl.first > 0 && int(pl.last) < len(a)-1 && int32(j) > p.ReceiveOf[pl.first]:
			p.SendOf[j], p.Twice[j] = pl.last, true
		}
	}
}

// pairDeduplicated pairs leftover sends with a receive whose repeats were dropped. Equal messages that arrive within one
// tick of the receiver's clock look like a duplicated line.
func (p *Pairing) pairDeduplicated(a []uint64) {
	for j, i := range p.SendOf {
		if i < 0 || p.Twice[j] {
			continue
		}
		n := p.To.rec(int(p.Receives[j])).repeatCount()
		for k := int(i) + 1; n > 0 && k < len(a) && k <= int(i)+pairWindow; k++ {
			if p.ReceiveOf[k] < 0 && a[k] == a[i] {
				p.ReceiveOf[k] = int32(j)
				n--
			}
		}
	}
}

// markReordered marks the receives that arrived after a message that was sent later. An ambiguous
// header proves no order.
func (p *Pairing) markReordered() {
	newest := int32(-1)
	for j, i := range p.SendOf {
		if i < 0 || p.Twice[j] || p.Vague(int(i)) {
			continue
		}
		p.Overtaken[j] = i < newest
		newest = max(newest, i)
	}
}

// markAmbiguous marks the recurring headers whose counts differ between the sides.
func (p *Pairing) markAmbiguous(a, b []uint64, counts map[uint64]tally) {
	for _, t := range counts {
		if t.isAmbiguous() {
			p.Blurred = true
			break
		}
	}

	if !p.Blurred {
		return
	}

	marks, positions := make([]bool, len(a)+len(b)), make([]int32, 2*len(a))
	p.vague, p.vagueR = marks[:len(a)], marks[len(a):]
	p.vagueFrom, p.vagueTo = positions[:len(a)], positions[len(a):]
	type span struct{ from, to int32 }
	spans := map[uint64]span{}

	for i, k := range a {
		p.vague[i] = counts[k].isAmbiguous()
		if !p.vague[i] {
			continue
		}
		s, ok := spans[k]
		if !ok {
			s.from = int32(i)
		}
		s.to = int32(i)
		spans[k] = s
	}

	for i, k := range a {
		if p.vague[i] {
			p.vagueFrom[i], p.vagueTo[i] = spans[k].from, spans[k].to
		}
	}

	for j, k := range b {
		p.vagueR[j] = counts[k].isAmbiguous()
	}
}
