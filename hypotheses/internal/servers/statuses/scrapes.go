package statuses

import (
	"cmp"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/model"
)

// identifyScrapes attributes scrapes to members. Only etcd's metrics name their member, and grep often removes that line.
// known are the nodes of the logs, and named has their names by alias.
func (s *outputSet) identifyScrapes(outputs []*model.Event, known []model.NodeState, named map[string]string) {
	scrapes := slices.DeleteFunc(slices.Clone(outputs), func(e *model.Event) bool { return len(e.Status.Timings) == 0 })
	nameOf := func(word string) string { return cmp.Or(named[word], named[inDecimal(word)], word) }
	asked := s.findAsked(scrapes, nameOf)
	var all []string
	for _, n := range known {
		all = append(all, n.Node)
	}
	for _, e := range scrapes {
		for _, peer := range listTimedPeers(e) {
			all = append(all, nameOf(peer))
		}
	}
	all = slices.Compact(slices.Sorted(slices.Values(all)))

	owners, newest, deduced := map[*model.Event]string{}, map[string]*model.Event{}, map[*model.Event]string{}
	for _, e := range scrapes {
		peers, before := listTimedPeers(e), newest[e.Pos.Source]
		rest := slices.DeleteFunc(slices.Clone(all), func(name string) bool { return timesPeer(e, name, nameOf) })
		if len(peers) > 1 && len(rest) == 1 { // a member has round-trip times for all members but itself
			deduced[e] = rest[0]
		}

		switch {
		case asked[e] != nil:
			owners[e] = asked[e][0]
		case deduced[e] != "":
			owners[e] = deduced[e]
		case len(peers) > 1:
			owners[e] = "\x00peers " + strings.Join(peers, " ")
		case before != nil && mayFollow(before, e):
			owners[e] = owners[before]
		default:
			owners[e] = fmt.Sprintf("\x00%s:%d", e.Pos.Source, e.Pos.Line)
		}
		newest[e.Pos.Source] = e
	}
	names := nameByFile(scrapes, owners, named)
	isID := func(word string) bool { return history.KindOf(word) == history.IDAlias }
	for _, e := range scrapes {
		owner, name, words := owners[e], names[owners[e]], slices.Clip(asked[e])
		switch {
		case owner[0] == 0:
			words = []string{cmp.Or(name, owner)}
		case words == nil:
			words = []string{owner}
		case deduced[e] != "" && isID(deduced[e]) && !slices.ContainsFunc(words, isID):
			words = append(words, deduced[e])
		}

		hasOnlyID := len(words) == 1 && isID(nameOf(owner))
		isNameCredible := name != "" && (named[name] != "" || len(names) > 1)
		if hasOnlyID && isNameCredible {
			words = append(words, name)
		}
		s.inferredSelf[e] = words
	}
}

// findAsked returns the aliases that a scrape, its prompt or its label give its member. Vault's standbys return the metrics
// of the active server, so there a name counts only if the scrape does not list it as a peer, and no other name has the same
// peers.
func (s *outputSet) findAsked(scrapes []*model.Event, nameOf func(string) string) map[*model.Event][]string {
	asked, byPeers := map[*model.Event][]string{}, map[string][]string{}
	keyOf := func(e *model.Event) string { return strings.Join(listTimedPeers(e), " ") }
	for _, e := range scrapes {
		if self := s.self(e); self[0][0] != 0 && !timesPeer(e, nameOf(self[0]), nameOf) {
			asked[e] = self
			if !slices.Contains(byPeers[keyOf(e)], self[0]) {
				byPeers[keyOf(e)] = append(byPeers[keyOf(e)], self[0])
			}
		}
	}

	for _, e := range scrapes {
		if key := keyOf(e); e.Status.System == model.Vault && key != "" {
			asked[e] = nil
			if len(byPeers[key]) == 1 {
				asked[e] = byPeers[key]
			}
		}
	}
	return asked
}

func timesPeer(e *model.Event, name string, nameOf func(string) string) bool {
	return slices.ContainsFunc(e.Status.Timings, func(t model.Timing) bool { return t.Peer != "" && nameOf(t.Peer) == name })
}

func listTimedPeers(e *model.Event) (peers []string) {
	for _, t := range e.Status.Timings {
		if t.Peer != "" {
			peers = append(peers, t.Peer)
		}
	}
	slices.Sort(peers)
	return peers
}

// mayFollow reports whether two scrapes in one file can come from the same member. In a loop over the members, scrapes are
// less than 2 s apart, and some counters usually fall from one to the next.
func mayFollow(a, b *model.Event) bool {
	if a.Time != model.NoStamp && b.Time != model.NoStamp && b.Time-a.Time < model.Stamp(2*time.Second) {
		return false
	}
	return slices.Equal(listTimedPeers(a), listTimedPeers(b)) && !haveCountersFallen(a, b)
}

// haveCountersFallen reports whether a cumulative counter is lower in b than in a, which implies different processes.
func haveCountersFallen(a, b *model.Event) bool {
	return slices.ContainsFunc(b.Status.Timings, func(t model.Timing) bool {
		old := findTiming(a, &t)
		isComparable := t.Period == 0 && old != nil
		return isComparable && (t.Count < old.Count || t.Total < old.Total)
	})
}

// findTiming returns the timing of a scrape that has the kind, the peer and the period of another, or nil.
func findTiming(e *model.Event, like *model.Timing) *model.Timing {
	for i := range e.Status.Timings {
		if t := &e.Status.Timings[i]; t.Kind == like.Kind && t.Peer == like.Peer && t.Period == like.Period {
			return t
		}
	}
	return nil
}

// nameByFile returns the names that files give their scrapes' owners. A name counts if its files hold one member,
// and that member has no other such name.
func nameByFile(scrapes []*model.Event, owners map[*model.Event]string, named map[string]string) map[string]string {
	names, isAmbiguous, ownerOfFile, ownerOfName := map[string]string{}, map[string]bool{}, map[string]string{}, map[string]string{}
	for _, e := range scrapes {
		owner, name := owners[e], findNameInPath(e.Pos.Source, named)
		if other := cmp.Or(ownerOfFile[e.Pos.Source], owner); other != owner {
			isAmbiguous[name] = true
		}
		if other := cmp.Or(names[owner], name); other != name {
			isAmbiguous[name], isAmbiguous[other] = true, true
		}
		ownerOfFile[e.Pos.Source], names[owner] = owner, name
		if !strings.HasPrefix(owner, "\x00"+e.Pos.Source) { // otherwise only the name links two files to one member
			isAmbiguous[name] = isAmbiguous[name] || cmp.Or(ownerOfName[name], owner) != owner
			ownerOfName[name] = owner
		}
	}

	for owner, name := range names {
		if name == "" || isAmbiguous[name] {
			delete(names, owner)
		}
	}
	return names
}

var (
	// scrapeWords matches the parts of a file name that describe its content, with an optional serial number.
	scrapeWords = regexp.MustCompile(`(?i)(^|[-_.])(metrics?|status|scrape|before|after|first|second|disk|out|prom|txt|json|log|gz)` +
		`([-_.]?\d\b)?`)
	numberedName = regexp.MustCompile(`^[a-zA-Z][\w.-]*\d[\w.-]*$|^\d+(\.\d+){3}$`)
)

// findNameInPath returns the member that a file or its directory is named after: one of the logs, or a name such as etcd-0.
func findNameInPath(source string, named map[string]string) string {
	dir, file := path.Split(strings.ReplaceAll(source, `\`, "/"))
	name := strings.Trim(scrapeWords.ReplaceAllString(file, ""), "-_.")
	if numberedName.MatchString(name) || named[name] != "" {
		return name
	}
	name = path.Base(dir)
	if named[name] != "" {
		return name
	}
	return ""
}
