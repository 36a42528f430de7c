package logcheck

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/internal/stage"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
)

// offByOne finds an index that is always 1 away from the last entry of the appends when the cluster is idle, such as a next
// index that is logged as match.
//
//	sending message node=1 peer=2 type=AppendEntries prev_log_index=6 entries=1
//	progress node=1 peer=2 match=8
var offByOne = &rule{name: "off-by-one", readsMessages: true, after: []*rule{swappedEnds, loggedTwice}, find: inFirstGroup(findOffByOne)}

func findOffByOne(in *logs, g *group) *Finding {
	// A follower that hears only heartbeats looks idle while its leader still waits for a quorum.
	wasLeaderIdle := slices.ContainsFunc(g.lanes, func(l *lane) bool { return l.indexes.wasIdleAsLeader })

	for _, isLeader := range []bool{true, false} {
		for _, l := range g.lanes {
			var off []*series
			compared := 0
			for _, s := range l.indexes.series {
				if s.isLeader != isLeader || !s.isCompared() || in.guessed[s.statement] {
					continue
				}

				compared++
				isConclusive := s.offset() > 0 || s.offset() < 0 && wasLeaderIdle
				if isConclusive && (len(off) == 0 || s.offset() == off[0].offset()) {
					off = append(off, s)
				}
			}

			if len(off) > 0 {
				return describeOffset(in, l, off, len(off) == compared)
			}
		}
	}
	return nil
}

// describeOffset reports the series of a lane that have the same offset. If all have it, the appends are the odd ones.
func describeOffset(in *logs, l *lane, off []*series, areAll bool) *Finding {
	var names []string
	for _, s := range off {
		if name := fmt.Sprintf("%v in %q", s.key, s.statement.Text); !slices.Contains(names, name) {
			names = append(names, name)
		}
	}

	first, appends := off[0], stage.Received
	if first.isLeader {
		appends = stage.Sending
	}
	side, opposite := "above", "below"
	if first.offset() < 0 {
		side, opposite = opposite, side
	}

	end := fmt.Sprintf("%v + %v", stage.PrevLogIndex, stage.Entries)
	f := &Finding{Otherwise: "the program's index is off by one", Evidence: in.quote(first.evidence[:]...)}
	if areAll && len(names) > 1 && first.above+first.below > 0 { // under load, only some are compared
		f.Text = fmt.Sprintf("On %s, %s in %q is 1 %s its other indexes.", in.nodes(l.node), end, appends.Text, opposite)
		f.Remedy = fmt.Sprintf("Log the index before the first entry as %v, and the number of entries as %v.", stage.PrevLogIndex, stage.Entries)
		return f
	}

	if most := 3; len(names) > most { // more would fill the screen
		names = append(names[:most-1], fmt.Sprintf("%d other indexes", len(names)-most+1))
	}
	f.Text = fmt.Sprintf("On %s, %s %s 1 %s the last entry of the appends, %s.",
		in.nodes(l.node), phrase.List(names), phrase.Plural(len(names), "is", "are"), side, end)
	f.Remedy = "Log the entry's own index, not the next one, a length or a position in an array."
	return f
}

// neverIdle says that offByOne had nothing to compare, although the logs have writes and the replies to their appends.
var neverIdle = &rule{name: "never-idle", isHint: true,
	after: []*rule{swappedEnds, peerIsSelf, foreignMessage, twoSpellings, loggedTwice, offByOne, missingLog, oneEnd, missingKeys, noWrites}, find: findNeverIdle}

func findNeverIdle(in *logs) []Finding {
	wasIdle := func(l *lane) bool { return l.indexes.wasIdleAsLeader }
	hasWrites := func(l *lane) bool { return l.indexes.rises > 0 }
	if !in.hasStep(replyReceived) || slices.ContainsFunc(in.lanes, wasIdle) || !slices.ContainsFunc(in.lanes, hasWrites) {
		return nil
	}

	return []Finding{{
		Text:   "The leader is not idle for long enough to compare all its indexes.",
		Remedy: "Let it run for ten heartbeats after the last write.",
	}}
}
