package hypotheses

import (
	"cmp"
	"fmt"
	"net"
	"slices"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/timeline"
)

// A member is a node as logs without messages show it: under several words,
// with a log of its own or only in the words of others.
type member struct {
	no       int
	words    []string // ids, names, addresses; sorted
	speakers []*timeline.Speaker
	seen     []*timeline.Sighting // what it says, in the order of its log
	spans    []timeline.Span
	name     string
}

func (m *member) logged() bool { return len(m.seen) > 0 }

// A wordSets joins words that mean one node: a forest of sets, with the words of
// each at its root.
type wordSets struct {
	parent map[string]string
	words  map[string][]string
}

func newWordSets() *wordSets {
	return &wordSets{parent: map[string]string{}, words: map[string][]string{}}
}

func (w *wordSets) find(s string) string {
	p, ok := w.parent[s]
	if !ok {
		w.parent[s], w.words[s] = s, []string{s}
		return s
	}
	if p == s {
		return s
	}
	root := w.find(p)
	w.parent[s] = root
	return root
}

func (w *wordSets) join(a, b string) {
	a, b = w.find(a), w.find(b)
	if a == b {
		return
	}
	if len(w.words[a]) > len(w.words[b]) {
		a, b = b, a
	}
	w.parent[a], w.words[b] = b, append(w.words[b], w.words[a]...)
	delete(w.words, a)
}

// with returns the words that mean the same node as s.
func (w *wordSets) with(s string) []string { return w.words[w.find(s)] }

// A wordShape says what sort of word names a node. Earlier ones are surer.
type wordShape uint8

const (
	idShape wordShape = iota
	nameShape
	addressShape
	anyAddress // a listener's address that every host has
)

// shapeOf tells ids, names and addresses apart.
func shapeOf(w string) wordShape {
	if host, port, err := net.SplitHostPort(w); err == nil && port != "" && strings.Trim(port, "0123456789") == "" {
		if host == "" || host == "localhost" {
			return anyAddress
		}
		if ip := net.ParseIP(host); ip != nil && (ip.IsUnspecified() || ip.IsLoopback()) {
			if ip.IsUnspecified() {
				return anyAddress
			}
			return addressShape
		}
		return addressShape
	}
	if net.ParseIP(w) != nil {
		return addressShape
	}
	if len(w) >= 6 && strings.Trim(w, "0123456789abcdef") == "" || strings.Trim(w, "0123456789") == "" {
		return idShape
	}
	if len(w) == 36 && strings.Count(w, "-") == 4 || hashShape(w) {
		return idShape
	}
	return nameShape
}

// hashShape reports whether a word is eight letters and digits of both cases at
// random, as NATS calls its nodes: aB3dE5gH.
func hashShape(w string) bool {
	if len(w) != 8 {
		return false
	}
	upper, other := false, false
	for i := range len(w) {
		switch c := w[i]; {
		case c >= 'A' && c <= 'Z':
			upper = upper || i > 0
		case c >= 'a' && c <= 'z' || c >= '0' && c <= '9':
			other = true
		default:
			return false
		}
	}
	return upper && other
}

// speakerWord stands for a speaker among the words.
func speakerWord(i int) string { return "\x00" + strconv.Itoa(i) }

// members finds who is who: words that stand together mean one node, and all
// that a log says of itself means the node that wrote it, unless several nodes
// write in it.
//
// A word may not join two logs that run at the same time and have ids of their
// own: addresses like 127.0.0.1:2380 are everybody's.
func members(speakers []*timeline.Speaker) (list []*member, doubles []double) {
	sets := newWordSets()
	owner := map[string]int{} // by root: the speaker whose log it is, from 1
	join := func(a, b string) {
		ra, rb := sets.find(a), sets.find(b)
		if ra == rb {
			return
		}
		oa, ob := owner[ra], owner[rb]
		if oa != 0 && ob != 0 && together(speakers[oa-1], speakers[ob-1]) && !copied(speakers[oa-1], speakers[ob-1]) {
			timed := len(speakers[oa-1].Spans) > 0 && len(speakers[ob-1].Spans) > 0
			if !timed || a[0] != 0 || shapeOf(b) != idShape {
				return
			}
			if areTwoProcesses(speakers[oa-1], speakers[ob-1]) { // the log of a says that it is b
				doubles = append(doubles, double{b, speakers[oa-1], speakers[ob-1]})
				return
			}
		}
		sets.join(ra, rb)
		if root := sets.find(ra); oa != 0 || ob != 0 {
			owner[root] = cmp.Or(oa, ob)
		}
	}
	type link struct {
		a, b  string
		shape wordShape
	}
	var links []link
	pair := func(a, b string) {
		if shape := max(shapeOf(a), shapeOf(b)); shape < anyAddress {
			links = append(links, link{a, b, shape})
		}
	}
	several := map[int]bool{}
	for i, sp := range speakers {
		owner[speakerWord(i)] = i + 1
		sets.find(speakerWord(i))
		several[i] = mixed(sp)
	}
	for i, sp := range speakers {
		for k := range sp.Seen {
			y := sp.Seen[k].Symptom
			if y == nil {
				if n := sp.Seen[k].Node; n != 0 && !several[i] {
					links = append(links, link{speakerWord(i), strconv.FormatUint(uint64(n), 16), idShape})
				}
				continue
			}
			if len(y.Peer) > 0 && (y.Sign == raftdiag.LeaderKnown || y.Sign == raftdiag.LeaderLost || y.Sign == raftdiag.HigherTermSeen) && shapeOf(y.Peer[0]) < anyAddress {
				sets.find(y.Peer[0]) // a leader, or a node with a term, is a member, though no other line speaks of it
			}
			for _, list := range [...][]string{y.Self, y.Peer} {
				for n := 1; n < len(list); n++ {
					pair(list[0], list[n])
				}
			}
			for _, x := range y.Members {
				for n := 1; n < len(x.Words); n++ {
					pair(x.Words[0], x.Words[n])
				}
			}
			if !several[i] && joinsItself(sp.Seen[:k+1]) {
				links = append(links, link{speakerWord(i), y.Peer[0], shapeOf(y.Peer[0])})
			}
			if len(y.Self) > 0 && several[i] {
				sets.find(y.Self[0]) // who speaks is somebody
			}
			if len(y.Self) > 0 && !several[i] {
				for _, w := range y.Self {
					if shape := shapeOf(w); shape < anyAddress {
						links = append(links, link{speakerWord(i), w, shape})
					}
				}
			}
		}
	}
	slices.SortStableFunc(links, func(a, b link) int { return cmp.Compare(a.shape, b.shape) })
	done := map[link]bool{}
	for _, l := range links {
		if !done[l] {
			done[l] = true
			join(l.a, l.b)
		}
	}
	// A log that never says who writes it, but for an address or an id, is of the
	// node that its name means, unless that one is known to have another id.
	for i, sp := range speakers {
		for _, w := range speakerNames(sp) {
			if _, known := sets.parent[w]; !known || several[i] || owner[sets.find(w)] != 0 {
				continue
			}
			own := sets.with(speakerWord(i))
			if nameless(own) || !hasShape(own, nameShape) && shapeOf(w) == nameShape && !hasShape(sets.with(w), idShape) {
				join(speakerWord(i), w)
			}
		}
	}
	eliminate(sets, speakers, several, owner, join)
	by := map[string]*member{}
	of := func(word string) *member {
		root := sets.find(word)
		m := by[root]
		if m == nil {
			m = &member{}
			by[root] = m
			list = append(list, m)
		}
		return m
	}
	for w := range sets.parent {
		if w[0] != 0 {
			m := of(w)
			m.words = append(m.words, w)
		}
	}
	for i, sp := range speakers {
		if several[i] {
			for k := range sp.Seen {
				s := &sp.Seen[k]
				if s.Symptom != nil && len(s.Symptom.Self) > 0 {
					m := of(s.Symptom.Self[0])
					m.seen = append(m.seen, s)
				}
			}
			continue
		}
		m := of(speakerWord(i))
		m.speakers = append(m.speakers, sp)
		for k := range sp.Seen {
			m.seen = append(m.seen, &sp.Seen[k])
		}
		m.spans = append(m.spans, sp.Spans...)
	}
	list = slices.DeleteFunc(list, func(m *member) bool { return len(m.words) == 0 && !m.logged() })
	for _, m := range list {
		slices.Sort(m.words)
		if len(m.speakers) > 1 {
			slices.SortStableFunc(m.seen, func(a, b *timeline.Sighting) int { return cmp.Compare(a.Time, b.Time) })
			slices.SortStableFunc(m.spans, func(a, b timeline.Span) int { return cmp.Compare(a.From, b.From) })
		}
		m.name = m.call()
	}
	slices.SortFunc(list, func(a, b *member) int { return strings.Compare(a.name, b.name) })
	for i, m := range list {
		m.no = i
	}
	return list, doubles
}

// joinsItself reports whether the last of some lines is the first that names a member of gossip, right
// after the start of Raft: serf adds its own node before any other.
func joinsItself(seen []timeline.Sighting) bool {
	const within = 6 // lines
	joins := func(y *raftdiag.Symptom) bool {
		return y != nil && y.Sign == raftdiag.LinkUp && y.What == "gossip" && len(y.Peer) > 0
	}
	last := &seen[len(seen)-1]
	if !joins(last.Symptom) {
		return false
	}
	for i := len(seen) - 2; i >= 0 && last.Pos.Line-seen[i].Pos.Line <= within && !joins(seen[i].Symptom); i-- {
		if y := seen[i].Symptom; y != nil && y.Sign == raftdiag.StartedUp && y.What == raftdiag.EndsSilently {
			return true
		}
	}
	return false
}

// A double is an id under which two logs speak at one time.
type double struct {
	id   string
	a, b *timeline.Speaker
}

// copied reports whether two logs tell the same: one is a copy of part of the
// other.
func copied(a, b *timeline.Speaker) bool {
	if len(a.Seen) > len(b.Seen) {
		a, b = b, a
	}
	type line struct {
		at   raftdiag.Stamp
		sign raftdiag.Sign
	}
	have := map[line]bool{}
	key := func(s *timeline.Sighting) line {
		l := line{at: s.Time}
		if s.Symptom != nil {
			l.sign = s.Symptom.Sign
		}
		return l
	}
	for i := range b.Seen {
		have[key(&b.Seen[i])] = true
	}
	same := 0
	for i := range a.Seen {
		if have[key(&a.Seen[i])] {
			same++
		}
	}
	return same*2 > len(a.Seen)
}

// nameless reports whether of a log's words none is a name or an id.
func nameless(words []string) bool {
	return !slices.ContainsFunc(words, func(w string) bool { return w[0] != 0 && shapeOf(w) < addressShape })
}

// eliminate finds out who writes the logs that never say so: of the members that
// others speak of, the one that a log never addresses is its own.
func eliminate(sets *wordSets, speakers []*timeline.Speaker, several map[int]bool, owner map[string]int, join func(a, b string)) {
	known := map[string]bool{} // words for members
	named := make([]map[string]bool, len(speakers))
	for i, sp := range speakers {
		named[i] = map[string]bool{}
		for k := range sp.Seen {
			y := sp.Seen[k].Symptom
			if y == nil {
				continue
			}
			for _, m := range y.Members {
				if len(m.Words) > 0 && !m.Learner {
					known[m.Words[0]] = true
				}
			}
			if len(y.Peer) == 0 {
				continue
			}
			switch y.Sign {
			case raftdiag.LinkUp, raftdiag.LinkDown, raftdiag.ContactLost, raftdiag.VoteAsked, raftdiag.VoteGot, raftdiag.VoteDenied, raftdiag.VoteGranted,
				raftdiag.VoteRefused, raftdiag.VoteIgnored, raftdiag.AppendRefused, raftdiag.SendDropped, raftdiag.SnapshotSent:
				named[i][y.Peer[0]] = true
				if y.What != "gossip" {
					known[y.Peer[0]] = true
				}
			}
		}
	}
	for changed := true; changed; {
		changed = false
		nameless := 0 // logs of which nothing says whose they are
		for i := range speakers {
			if !several[i] && len(sets.with(speakerWord(i))) == 1 {
				nameless++
			}
		}
		roots := map[string]bool{}
		for w := range known {
			if root := sets.find(w); owner[root] == 0 {
				roots[root] = true
			}
		}
		for i := range speakers {
			if several[i] || len(sets.with(speakerWord(i))) > 1 {
				continue
			}
			addressed := map[string]bool{}
			for w := range named[i] {
				addressed[sets.find(w)] = true
			}
			var left []string
			for root := range roots {
				if !addressed[root] {
					left = append(left, root)
				}
			}
			if len(left) == 1 && (len(addressed) > 0 || nameless == 1 && silentWhileMissed(sets, speakers, i, left[0])) {
				join(speakerWord(i), left[0])
				changed = true
				break
			}
		}
	}
	matchAddress(sets, known, owner, speakers)
}

// silentWhileMissed reports whether a log falls silent before others begin to miss a node, and
// goes on, if at all, with a start once they miss it no more: it may be that node's.
func silentWhileMissed(sets *wordSets, speakers []*timeline.Speaker, i int, root string) bool {
	from, to := forever, raftdiag.NoStamp
	for _, sp := range speakers {
		for k := range sp.Seen {
			if s := &sp.Seen[k]; s.Symptom != nil && isLink[s.Symptom.Sign] && len(s.Symptom.Peer) > 0 && sets.find(s.Symptom.Peer[0]) == root {
				from, to = min(from, s.Time), max(to, s.Until)
			}
		}
	}
	spans := speakers[i].Spans
	if from == forever || len(spans) == 0 {
		return false
	}
	next := slices.IndexFunc(spans, func(s timeline.Span) bool { return s.To >= from })
	return next < 0 || next > 0 && spans[next].From >= to && slices.ContainsFunc(speakers[i].Seen, func(s timeline.Sighting) bool {
		return s.Time >= to && s.Time <= spans[next].To && signOf(&s.Event) == raftdiag.StartedUp
	})
}

// matchAddress joins the one node without a log that is known by its name or id only
// and the one that is known by its address only, if each log's writer has an address:
// they are the same.
func matchAddress(sets *wordSets, known map[string]bool, owner map[string]int, speakers []*timeline.Speaker) {
	for i := range speakers {
		if !hasShape(sets.with(speakerWord(i)), addressShape) {
			return
		}
	}
	named, placed := map[string]bool{}, map[string]bool{}
	for w := range known {
		switch root := sets.find(w); {
		case owner[root] != 0:
		case nameless(sets.words[root]):
			placed[root] = true
		case !hasShape(sets.words[root], addressShape):
			named[root] = true
		}
	}
	if len(named) == 1 && len(placed) == 1 {
		for a := range named {
			for b := range placed {
				sets.join(a, b)
			}
		}
	}
}

// together reports whether two logs run at the same time for longer than the
// seam of a rotation.
func together(a, b *timeline.Speaker) bool {
	if a == b || len(a.Spans) == 0 || len(b.Spans) == 0 {
		return a != b
	}
	from := max(a.Spans[0].From, b.Spans[0].From)
	to := min(a.Spans[len(a.Spans)-1].To, b.Spans[len(b.Spans)-1].To)
	return to-from > 5e7
}

// mixed reports whether the words by which a log's writer calls itself take
// turns: then several nodes write in it.
func mixed(sp *timeline.Speaker) bool {
	turns, last := 0, ""
	first := map[string]int{}
	for k := range sp.Seen {
		y := sp.Seen[k].Symptom
		if y == nil || len(y.Self) == 0 || shapeOf(y.Self[0]) != idShape {
			continue
		}
		w := y.Self[0]
		if w != last {
			if _, again := first[w]; again {
				turns++
			}
			last = w
		}
		first[w]++
	}
	return len(first) > 1 && turns >= 2
}

// hasShape reports whether one of a node's words is an id, a name or an address.
func hasShape(words []string, shape wordShape) bool {
	return slices.ContainsFunc(words, func(w string) bool { return w[0] != 0 && shapeOf(w) == shape })
}

// speakerNames are what a log is called: its prefix, or its file's name
// without the ending, then the directories that it is in.
func speakerNames(sp *timeline.Speaker) []string {
	if sp.Writer != "" {
		names := []string{strings.ToLower(sp.Writer)}
		for part := range strings.SplitSeq(sp.Writer, "/") { // pod/raft-0/app
			names = append(names, strings.ToLower(part))
		}
		return names
	}
	parts := strings.Split(strings.ReplaceAll(sp.Source, "\\", "/"), "/")
	base := parts[len(parts)-1]
	if i := strings.IndexByte(base, '.'); i > 0 {
		base = base[:i]
	}
	names := []string{base, strings.ToLower(base)}
	for i := len(parts) - 2; i >= 0 && i >= len(parts)-4; i-- { // node1/app.log
		names = append(names, parts[i], strings.ToLower(parts[i]))
	}
	return names
}

// call chooses the word for a member: a name before an id before an address,
// and the name of its log if no line names it.
func (m *member) call() string {
	best := ""
	shape := anyAddress
	for _, w := range m.words {
		s := shapeOf(w)
		switch s { // a name says most
		case nameShape:
			s = idShape
		case idShape:
			s = nameShape
		}
		if best == "" || s < shape || s == shape && plainName(w) && !plainName(best) {
			best, shape = w, s
		}
	}
	if best == "" && len(m.speakers) > 0 {
		names := speakerNames(m.speakers[0])
		if best = names[0]; best == "-" {
			best = "stdin"
		}
	}
	return best
}

// plainName reports whether a word is a name as people give it: letters, then a
// number behind a sign or at the end.
func plainName(w string) bool {
	letters := strings.TrimRight(w, "0123456789")
	return len(letters) < len(w) && len(letters) > 0 && strings.Trim(letters, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ-_.") == ""
}

// is reports whether a word means the member.
func (m *member) is(w string) bool { _, ok := slices.BinarySearch(m.words, w); return ok }

// String is the member's name with its id behind it where that is another word.
func (m *member) String() string {
	for _, w := range m.words {
		if w != m.name && shapeOf(w) == idShape {
			return fmt.Sprintf("%s (%s)", m.name, w)
		}
	}
	return m.name
}
