package history

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/logpath"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// logAlias returns a synthetic alias for the writer of log i. Synthetic aliases begin with a NUL byte.
func logAlias(i int) string { return "\x00" + strconv.Itoa(i) }

// A resolver works out which aliases and logs belong to the same node.
type resolver struct {
	*AliasSets
	logs       []*timeline.Speaker
	isShared   []bool         // by log: several nodes write to it
	owner      map[string]int // by root alias: 1 + the index of the node's log, or 0 if it has none
	duplicates []Duplicate

	hasNamedWriters bool // the writers of a shared log have names instead of IDs
}

// IdentifyMembers finds the members. Aliases that a line lists together belong to one node, and the aliases
// that a log uses for itself belong to its writer, unless several nodes share the log.
func IdentifyMembers(logs []*timeline.Speaker) ([]*Member, []Duplicate) {
	r := &resolver{AliasSets: NewAliasSets(), logs: logs, owner: map[string]int{}}
	for i, log := range logs {
		r.owner[r.Find(logAlias(i))] = i + 1
		kind := findWriterKind(log)
		r.isShared = append(r.isShared, hasSeveralWriters(log, kind))
		r.hasNamedWriters = r.hasNamedWriters || r.isShared[i] && kind == NameAlias
	}

	r.joinLoggedAliases()
	r.joinByLogName()
	r.joinByHostName()
	r.joinSideFiles()
	hosts := r.joinHostLogs()
	r.identifyByElimination()
	return r.listMembers(hosts), r.duplicates
}

// isAnonymous reports whether log i has a single writer that has not been identified yet.
func (r *resolver) isAnonymous(i int) bool {
	return !r.isShared[i] && len(r.AliasesOf(logAlias(i))) == 1
}

// tryJoin merges the nodes of two aliases. Nodes with concurrent logs are merged only if a log claims the other's
// ID, since every host has addresses like 127.0.0.1:2380. Two live processes with one ID are recorded as a Duplicate.
func (r *resolver) tryJoin(a, b string) {
	rootA, rootB := r.Find(a), r.Find(b)
	if rootA == rootB {
		return
	}

	ownerA, ownerB := r.owner[rootA], r.owner[rootB]
	if ownerA != 0 && ownerB != 0 {
		if logA, logB := r.logs[ownerA-1], r.logs[ownerB-1]; runAtSameTime(logA, logB) && !isCopy(logA, logB) {
			if len(logA.Spans) == 0 || len(logB.Spans) == 0 || a[0] != 0 || KindOf(b) != IDAlias {
				return
			}
			if areTwoProcesses(logA, logB) {
				r.duplicates = append(r.duplicates, Duplicate{b, logA, logB})
				return
			}
		}
	}

	r.Join(rootA, rootB)
	r.owner[r.Find(rootA)] = cmp.Or(ownerA, ownerB)
}

// joinLoggedAliases joins the aliases that log lines associate, the most reliable kind first.
func (r *resolver) joinLoggedAliases() {
	type link struct {
		a, b string
		kind AliasKind
	}

	var links []link
	known := map[link]bool{} // most lines repeat a few links
	add := func(l link) {
		if !known[l] {
			known[l], links = true, append(links, l)
		}
	}

	pair := func(a, b string) {
		if kind := max(KindOf(a), KindOf(b)); kind < WildcardAlias {
			add(link{a, b, kind})
		}
	}

	for i, log := range r.logs {
		for k := range log.Seen {
			y := log.Seen[k].Symptom
			if y == nil {
				if n := log.Seen[k].Node; n != 0 && !r.isShared[i] {
					add(link{logAlias(i), strconv.FormatUint(uint64(n), 16), IDAlias})
				}
				continue
			}

			provesMembership := y.Sign == model.LeaderKnown || y.Sign == model.LeaderLost || y.Sign == model.HigherTermSeen
			if provesMembership && len(y.Peer) > 0 && KindOf(y.Peer[0]) < WildcardAlias {
				r.Find(y.Peer[0]) // register the peer, even if no other line mentions it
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

			if !r.isShared[i] && isOwnGossipJoin(log.Seen[:k+1]) {
				add(link{logAlias(i), y.Peer[0], KindOf(y.Peer[0])})
			}
			if len(y.Self) > 0 && r.isShared[i] {
				r.Find(y.Self[0]) // each writer is a member
			}

			if len(y.Self) > 0 && !r.isShared[i] {
				for _, w := range y.Self {
					if kind := KindOf(w); kind < WildcardAlias {
						add(link{logAlias(i), w, kind})
					}
				}
			}
		}
	}

	slices.SortStableFunc(links, func(a, b link) int { return cmp.Compare(a.kind, b.kind) })
	for _, l := range links {
		r.tryJoin(l.a, l.b)
	}
}

// joinByLogName matches a log that identifies its writer by at most an address or an ID to the node that has the
// log's name, unless that node is known to have another ID.
func (r *resolver) joinByLogName() {
	for i, log := range r.logs {
		votes := listOwnVotes(log)
		for _, w := range append(logNames(log), votes...) {
			_, isAlias := r.Parent[w]
			if isKnown := isAlias || slices.Contains(votes, w); !isKnown || r.isShared[i] {
				continue
			}
			if r.owner[r.Find(w)] != 0 && !r.continuesLogs(i, w) {
				continue
			}

			own := r.AliasesOf(logAlias(i))
			suppliesName := !hasAliasOfKind(own, NameAlias) && KindOf(w) == NameAlias
			if lacksNameAndID(own) || suppliesName && !hasAliasOfKind(r.AliasesOf(w), IDAlias) {
				r.tryJoin(logAlias(i), w)
			}
		}
	}
}

// continuesLogs reports whether log i is anonymous, and covers another time than each log of the node with that name. Only the
// file with a start may name its writer.
func (r *resolver) continuesLogs(i int, name string) bool {
	if !r.isAnonymous(i) || KindOf(name) != NameAlias {
		return false
	}

	return !slices.ContainsFunc(r.AliasesOf(name), func(w string) bool {
		k, err := strconv.Atoi(w[1:])
		return w[0] == 0 && err == nil && runAtSameTime(r.logs[i], r.logs[k])
	})
}

// listMembers returns a member for each set of aliases, sorted by name. hosts is the result of joinHostLogs.
func (r *resolver) listMembers(hosts map[int]bool) (list []*Member) {
	by := map[string]*Member{}
	of := func(word string) *Member {
		root := r.Find(word)
		m := by[root]
		if m == nil {
			m = &Member{}
			by[root] = m
			list = append(list, m)
		}
		return m
	}

	for w := range r.Parent {
		if w[0] != 0 {
			m := of(w)
			m.Aliases = append(m.Aliases, w)
		}
	}

	for i, log := range r.logs {
		if r.isShared[i] {
			for k := range log.Seen {
				s := &log.Seen[k]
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

		m := of(logAlias(i))
		m.Logs = append(m.Logs, log)
		for k := range log.Seen {
			m.Lines = append(m.Lines, &log.Seen[k])
		}
		m.Spans = append(m.Spans, log.Spans...)
	}

	for i, log := range r.logs {
		if hosts[i] {
			of(logAlias(i)).addHostLog(log)
		}
	}

	list = slices.DeleteFunc(list, func(m *Member) bool {
		// Where the writers of a shared log have IDs, a name that no line ties to one is one of them again.
		isUntied := m.HasLog() && len(m.Logs) == 0 && !hasAliasOfKind(m.Aliases, IDAlias) && !r.hasNamedWriters
		return len(m.Aliases) == 0 && !m.HasLog() || isUntied
	})

	nameUses := countLogNames(r.logs)
	for _, m := range list {
		slices.Sort(m.Aliases)
		if len(m.Logs) > 1 {
			slices.SortStableFunc(m.Lines, func(a, b *timeline.Sighting) int { return cmp.Compare(a.Time, b.Time) })
			m.Spans = mergeSpans(m.Spans)
		}
		m.Name = m.ChooseName()
		if len(m.Aliases) == 0 && len(m.Logs) > 0 {
			m.Name = cmp.Or(findOwnDirectory(m, nameUses), m.Name)
		}
	}

	slices.SortStableFunc(list, func(a, b *Member) int {
		return cmp.Or(strings.Compare(a.Name, b.Name), slices.Compare(a.Aliases, b.Aliases))
	})
	for i, m := range list {
		m.Index = i
	}
	return list
}

// findOwnDirectory returns the directory that tells the log of m from another node's file of the same name, or "". uses counts
// the names of all logs.
func findOwnDirectory(m *Member, uses map[string]int) string {
	if m.Logs[0].Writer != "" {
		return ""
	}

	names, ownUses := logNames(m.Logs[0]), countLogNames(m.Logs)
	if i := slices.IndexFunc(names, func(name string) bool { return ownUses[name] == uses[name] }); i > 0 {
		return names[i]
	}
	return ""
}

func countLogNames(logs []*timeline.Speaker) map[string]int {
	uses := map[string]int{}
	for _, log := range logs {
		for _, name := range logNames(log) {
			uses[name]++
		}
	}
	return uses
}

// listOwnVotes returns the names that a log mentions only as the first vote of its campaigns: a candidate votes for itself.
func listOwnVotes(log *timeline.Speaker) []string {
	isOwn := map[string]bool{}
	for i := range log.Seen {
		if s := &log.Seen[i]; s.Symptom != nil && len(s.Symptom.Peer) > 0 {
			soFar, isSeen := isOwn[s.Symptom.Peer[0]]
			isFirstVote := s.Symptom.Sign == model.VoteGot && s.Has(model.HasCount) && s.Count == 1
			isOwn[s.Symptom.Peer[0]] = (soFar || !isSeen) && isFirstVote
		}
	}
	return slices.DeleteFunc(slices.Sorted(maps.Keys(isOwn)), func(w string) bool { return !isOwn[w] })
}

// isOwnGossipJoin reports whether the last line of seen is the first gossip join right after Raft started. Serf adds its own
// node before any other.
func isOwnGossipJoin(seen []timeline.Sighting) bool {
	const within = 6 // lines
	joins := func(y *model.Symptom) bool {
		return y != nil && y.Sign == model.LinkUp && y.What == "gossip" && len(y.Peer) > 0
	}
	last := &seen[len(seen)-1]
	if !joins(last.Symptom) {
		return false
	}

	for i := len(seen) - 2; i >= 0 && last.Pos.Line-seen[i].Pos.Line <= within && !joins(seen[i].Symptom); i-- {
		if y := seen[i].Symptom; y != nil && y.Sign == model.StartedUp && y.What == model.EndsSilently {
			return true
		}
	}
	return false
}

// A Duplicate is an ID that two processes use concurrently.
type Duplicate struct {
	ID   string
	a, b *timeline.Speaker
}

// isCopy reports whether most lines of the shorter log also appear in the longer one.
func isCopy(a, b *timeline.Speaker) bool {
	if len(a.Seen) > len(b.Seen) {
		a, b = b, a
	}

	type line struct {
		at   model.Stamp
		sign model.Sign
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

// identifyByElimination identifies the writers of anonymous logs. If a log addresses all members without a log
// except one, that one wrote it.
func (r *resolver) identifyByElimination() {
	known := map[string]bool{} // aliases of members
	named := make([]map[string]bool, len(r.logs))
	for i, log := range r.logs {
		named[i] = map[string]bool{}
		for k := range log.Seen {
			y := log.Seen[k].Symptom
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
			case model.LinkUp, model.LinkDown, model.ContactLost, model.VoteAsked, model.VoteGot, model.VoteDenied,
				model.VoteGranted, model.VoteRefused, model.VoteIgnored, model.AppendRefused, model.SendDropped,
				model.SnapshotSent:
				named[i][y.Peer[0]] = true
				if y.What != "gossip" {
					known[y.Peer[0]] = true
				}
			}
		}
	}

	for changed := true; changed; {
		changed = false
		anonymous := 0
		for i := range r.logs {
			if r.isAnonymous(i) {
				anonymous++
			}
		}

		roots := map[string]bool{}
		for w := range known {
			if root := r.Find(w); r.owner[root] == 0 {
				roots[root] = true
			}
		}

		for i := range r.logs {
			if !r.isAnonymous(i) {
				continue
			}

			addressed := map[string]bool{}
			for w := range named[i] {
				addressed[r.Find(w)] = true
			}

			var left []string
			for root := range roots {
				if !addressed[root] {
					left = append(left, root)
				}
			}

			if len(left) != 1 {
				continue
			}

			if len(addressed) > 0 || anonymous == 1 && r.isSilentWhileMissed(i, left[0]) {
				r.tryJoin(logAlias(i), left[0])
				changed = true
				break
			}
		}
	}
}

// isSilentWhileMissed reports whether log i could belong to the node root: it falls silent before peers lose
// contact with that node, and resumes, if at all, with a start after their last error.
func (r *resolver) isSilentWhileMissed(i int, root string) bool {
	from, to := Forever, model.NoStamp
	for _, log := range r.logs {
		for k := range log.Seen {
			s := &log.Seen[k]
			if IsLink[SignOf(&s.Event)] && len(s.Symptom.Peer) > 0 && r.Find(s.Symptom.Peer[0]) == root {
				from, to = min(from, s.Time), max(to, s.Until)
			}
		}
	}

	spans := r.logs[i].Spans
	if from == Forever || len(spans) == 0 {
		return false
	}

	next := slices.IndexFunc(spans, func(s timeline.Span) bool { return s.To >= from })
	if next < 0 {
		return true
	}

	return next > 0 && spans[next].From >= to && slices.ContainsFunc(r.logs[i].Seen, func(s timeline.Sighting) bool {
		return s.Time >= to && s.Time <= spans[next].To && SignOf(&s.Event) == model.StartedUp
	})
}

// runAtSameTime reports whether two logs overlap by more than the 50 ms that log rotation can explain. Logs without
// timestamps are assumed to overlap.
func runAtSameTime(a, b *timeline.Speaker) bool {
	if a == b || len(a.Spans) == 0 || len(b.Spans) == 0 {
		return a != b
	}
	from := max(a.Spans[0].From, b.Spans[0].From)
	to := min(a.Spans[len(a.Spans)-1].To, b.Spans[len(b.Spans)-1].To)
	return to-from > 5e7
}

// logNames returns the candidate names of a log, best first: its line prefix, or else its file name without the
// extension, followed by its parent directories.
func logNames(log *timeline.Speaker) []string {
	if log.Writer != "" {
		names := []string{strings.ToLower(log.Writer)}
		if namespace, _ := logpath.Container("", log.Writer); namespace != "" {
			names[0] = strings.Split(log.Writer, "/")[1] // the pod
		}
		for part := range strings.SplitSeq(log.Writer, "/") { // pod/raft-0/app
			names = append(names, strings.ToLower(part))
		}
		return names
	}

	parts := strings.Split(strings.ReplaceAll(log.Source, "\\", "/"), "/")
	base := parts[len(parts)-1]
	if i := strings.IndexByte(base, '.'); i > 0 {
		base = base[:i]
	}

	names := []string{base, strings.ToLower(base)}
	for i := len(parts) - 2; i >= 0 && i >= len(parts)-4; i-- { // node1/app.log
		name := logpath.FolderName(parts[i])
		names = append(names, name, strings.ToLower(name))
	}
	return names
}
