package history

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/logpath"
	"github.com/raftdiag/raftdiag/timeline"
)

// speakerAlias returns an alias that stands for the writer of log i.
func speakerAlias(i int) string { return "\x00" + strconv.Itoa(i) }

// IdentifyMembers finds the members: aliases that stand together in a line mean one node, and all
// that a log says of itself means the node that wrote it, unless several nodes write in it. An
// alias does not join two logs that run at the same time and have ids of their own, since every
// host has addresses like 127.0.0.1:2380.
func IdentifyMembers(speakers []*timeline.Speaker) (list []*Member, doubles []Duplicate) {
	sets := NewAliasSets()
	owner := map[string]int{} // by root: the speaker whose log it is, from 1
	join := func(a, b string) {
		ra, rb := sets.Find(a), sets.Find(b)
		if ra == rb {
			return
		}
		oa, ob := owner[ra], owner[rb]
		if oa != 0 && ob != 0 && runAtSameTime(speakers[oa-1], speakers[ob-1]) && !isCopy(speakers[oa-1], speakers[ob-1]) {
			timed := len(speakers[oa-1].Spans) > 0 && len(speakers[ob-1].Spans) > 0
			if !timed || a[0] != 0 || KindOf(b) != IDAlias {
				return
			}
			if areTwoProcesses(speakers[oa-1], speakers[ob-1]) { // the log of a says that it is b
				doubles = append(doubles, Duplicate{b, speakers[oa-1], speakers[ob-1]})
				return
			}
		}
		sets.Join(ra, rb)
		if root := sets.Find(ra); oa != 0 || ob != 0 {
			owner[root] = cmp.Or(oa, ob)
		}
	}
	type link struct {
		a, b  string
		shape AliasKind
	}
	var links []link
	pair := func(a, b string) {
		if shape := max(KindOf(a), KindOf(b)); shape < WildcardAlias {
			links = append(links, link{a, b, shape})
		}
	}
	several := map[int]bool{}
	for i, sp := range speakers {
		owner[speakerAlias(i)] = i + 1
		sets.Find(speakerAlias(i))
		several[i] = hasSeveralWriters(sp)
	}
	for i, sp := range speakers {
		for k := range sp.Seen {
			y := sp.Seen[k].Symptom
			if y == nil {
				if n := sp.Seen[k].Node; n != 0 && !several[i] {
					links = append(links, link{speakerAlias(i), strconv.FormatUint(uint64(n), 16), IDAlias})
				}
				continue
			}
			if len(y.Peer) > 0 && (y.Sign == raftdiag.LeaderKnown || y.Sign == raftdiag.LeaderLost || y.Sign == raftdiag.HigherTermSeen) && KindOf(y.Peer[0]) < WildcardAlias {
				sets.Find(y.Peer[0]) // a leader, or a node with a term, is a member, though no other line speaks of it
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
			if !several[i] && isOwnGossipJoin(sp.Seen[:k+1]) {
				links = append(links, link{speakerAlias(i), y.Peer[0], KindOf(y.Peer[0])})
			}
			if len(y.Self) > 0 && several[i] {
				sets.Find(y.Self[0]) // each writer is a member
			}
			if len(y.Self) > 0 && !several[i] {
				for _, w := range y.Self {
					if shape := KindOf(w); shape < WildcardAlias {
						links = append(links, link{speakerAlias(i), w, shape})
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
		votes := listOwnVotes(sp)
		for _, w := range append(speakerNames(sp), votes...) {
			if _, known := sets.Parent[w]; !known && !slices.Contains(votes, w) || several[i] || owner[sets.Find(w)] != 0 {
				continue
			}
			own := sets.AliasesOf(speakerAlias(i))
			if lacksNameAndID(own) || !hasAliasOfKind(own, NameAlias) && KindOf(w) == NameAlias && !hasAliasOfKind(sets.AliasesOf(w), IDAlias) {
				join(speakerAlias(i), w)
			}
		}
	}
	joinSideFiles(sets, speakers, several, owner)
	hosts := joinHostLogs(sets, speakers, several)
	identifyByElimination(sets, speakers, several, owner, join)
	by := map[string]*Member{}
	of := func(word string) *Member {
		root := sets.Find(word)
		m := by[root]
		if m == nil {
			m = &Member{}
			by[root] = m
			list = append(list, m)
		}
		return m
	}
	for w := range sets.Parent {
		if w[0] != 0 {
			m := of(w)
			m.Aliases = append(m.Aliases, w)
		}
	}
	for i, sp := range speakers {
		if several[i] {
			for k := range sp.Seen {
				s := &sp.Seen[k]
				if s.Symptom != nil && len(s.Symptom.Self) > 0 {
					m := of(s.Symptom.Self[0])
					m.Lines = append(m.Lines, s)
				}
			}
			continue
		}
		if hosts[i] {
			continue
		}
		m := of(speakerAlias(i))
		m.Logs = append(m.Logs, sp)
		for k := range sp.Seen {
			m.Lines = append(m.Lines, &sp.Seen[k])
		}
		m.Spans = append(m.Spans, sp.Spans...)
	}
	for i, sp := range speakers {
		if hosts[i] {
			of(speakerAlias(i)).addHostLog(sp)
		}
	}
	list = slices.DeleteFunc(list, func(m *Member) bool { return len(m.Aliases) == 0 && !m.HasLog() })
	for _, m := range list {
		slices.Sort(m.Aliases)
		if len(m.Logs) > 1 {
			slices.SortStableFunc(m.Lines, func(a, b *timeline.Sighting) int { return cmp.Compare(a.Time, b.Time) })
			m.Spans = mergeSpans(m.Spans)
		}
		m.Name = m.ChooseName()
	}
	slices.SortStableFunc(list, func(a, b *Member) int {
		return cmp.Or(strings.Compare(a.Name, b.Name), slices.Compare(a.Aliases, b.Aliases))
	})
	for i, m := range list {
		m.Index = i
	}
	return list, doubles
}

// listOwnVotes returns the names that a log mentions only as the first vote of its campaigns: a candidate votes for itself.
func listOwnVotes(sp *timeline.Speaker) []string {
	isOwn := map[string]bool{}
	for i := range sp.Seen {
		if s := &sp.Seen[i]; s.Symptom != nil && len(s.Symptom.Peer) > 0 {
			soFar, isSeen := isOwn[s.Symptom.Peer[0]]
			isOwn[s.Symptom.Peer[0]] = (soFar || !isSeen) && s.Symptom.Sign == raftdiag.VoteGot && s.Has(raftdiag.HasCount) && s.Count == 1
		}
	}
	return slices.DeleteFunc(slices.Sorted(maps.Keys(isOwn)), func(w string) bool { return !isOwn[w] })
}

// isOwnGossipJoin reports whether the last of some lines is the first that names a member of gossip, right
// after the start of Raft: serf adds its own node before any other.
func isOwnGossipJoin(seen []timeline.Sighting) bool {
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

// A Duplicate is an id that two processes use at one time.
type Duplicate struct {
	ID   string
	a, b *timeline.Speaker
}

// isCopy reports whether two logs tell the same: one is a copy of part of the
// other.
func isCopy(a, b *timeline.Speaker) bool {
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

// identifyByElimination finds out who writes the logs that never say so: of the members that
// others speak of, the one that a log never addresses is its own.
func identifyByElimination(sets *AliasSets, speakers []*timeline.Speaker, several map[int]bool, owner map[string]int, join func(a, b string)) {
	known := map[string]bool{} // aliases of members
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
			if !several[i] && len(sets.AliasesOf(speakerAlias(i))) == 1 {
				nameless++
			}
		}
		roots := map[string]bool{}
		for w := range known {
			if root := sets.Find(w); owner[root] == 0 {
				roots[root] = true
			}
		}
		for i := range speakers {
			if several[i] || len(sets.AliasesOf(speakerAlias(i))) > 1 {
				continue
			}
			addressed := map[string]bool{}
			for w := range named[i] {
				addressed[sets.Find(w)] = true
			}
			var left []string
			for root := range roots {
				if !addressed[root] {
					left = append(left, root)
				}
			}
			if len(left) == 1 && (len(addressed) > 0 || nameless == 1 && isSilentWhileMissed(sets, speakers, i, left[0])) {
				join(speakerAlias(i), left[0])
				changed = true
				break
			}
		}
	}
}

// isSilentWhileMissed reports whether a log falls silent before others begin to miss a node, and
// goes on, if at all, with a start once they miss it no more: it may be that node's.
func isSilentWhileMissed(sets *AliasSets, speakers []*timeline.Speaker, i int, root string) bool {
	from, to := Forever, raftdiag.NoStamp
	for _, sp := range speakers {
		for k := range sp.Seen {
			if s := &sp.Seen[k]; s.Symptom != nil && IsLink[s.Symptom.Sign] && len(s.Symptom.Peer) > 0 && sets.Find(s.Symptom.Peer[0]) == root {
				from, to = min(from, s.Time), max(to, s.Until)
			}
		}
	}
	spans := speakers[i].Spans
	if from == Forever || len(spans) == 0 {
		return false
	}
	next := slices.IndexFunc(spans, func(s timeline.Span) bool { return s.To >= from })
	return next < 0 || next > 0 && spans[next].From >= to && slices.ContainsFunc(speakers[i].Seen, func(s timeline.Sighting) bool {
		return s.Time >= to && s.Time <= spans[next].To && SignOf(&s.Event) == raftdiag.StartedUp
	})
}

// runAtSameTime reports whether two logs run at the same time for longer than the
// seam of a rotation.
func runAtSameTime(a, b *timeline.Speaker) bool {
	if a == b || len(a.Spans) == 0 || len(b.Spans) == 0 {
		return a != b
	}
	from := max(a.Spans[0].From, b.Spans[0].From)
	to := min(a.Spans[len(a.Spans)-1].To, b.Spans[len(b.Spans)-1].To)
	return to-from > 5e7
}

// hasSeveralWriters reports whether the ids by which a log's writer calls itself alternate.
func hasSeveralWriters(sp *timeline.Speaker) bool {
	turns, last := 0, ""
	first := map[string]int{}
	for k := range sp.Seen {
		y := sp.Seen[k].Symptom
		if y == nil || len(y.Self) == 0 || KindOf(y.Self[0]) != IDAlias {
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

// speakerNames returns what a log is called: its prefix, or its file's name
// without the ending, then the directories that it is in.
func speakerNames(sp *timeline.Speaker) []string {
	if sp.Writer != "" {
		names := []string{strings.ToLower(sp.Writer)}
		if namespace, _ := logpath.Container("", sp.Writer); namespace != "" {
			names[0] = strings.Split(sp.Writer, "/")[1] // the pod
		}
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
