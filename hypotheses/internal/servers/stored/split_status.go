package stored

import (
	"net"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// findLeaderBehind finds a leader whose status, taken after that of its followers, lacks entries that they have committed.
func (s *replicaSet) findLeaderBehind() *dataRisk {
	for _, n := range s.filter(func(n *node) bool { return len(n.statuses) > 0 }) {
		leader := n.statuses[len(n.statuses)-1]
		ahead := s.filter(func(o *node) bool { return o != n && o.ClusterID == n.ClusterID && o.staysAheadOf(leader) })
		if leader.Role != model.Leader || len(ahead) == 0 {
			continue
		}
		follower := ahead[0].statuses[0]
		r := s.newSplit(causes.CommittedConflict, []*node{n}, ahead)
		r.Headline = say.Format("The data is split: {} leads without the writes of {}", name(n), name(ahead...))
		r.Because = say.Format("The leader is at index {}, but {} had already committed index {}.",
			say.Stated(leader.Pos, max(leader.Last, leader.Commit)), name(ahead[0]), say.Listed(follower, model.HasCommit))
		r.Proof = slices.Concat(s.quote(locate(leader.Pos), "the leader"), s.quote(locate(follower.Pos), "a follower"))
		return r
	}
	return nil
}

// staysAheadOf reports whether a follower's commit index is beyond a leader's log, in that leader's term. Outputs are
// not simultaneous and clocks differ, so the index must be the same in two outputs, of which one precedes the leader's.
func (n *node) staysAheadOf(leader *model.Event) bool {
	if len(n.statuses) < 2 {
		return false
	}
	first, last := n.statuses[0], n.statuses[len(n.statuses)-1]
	isLeaderAlias := func(w string) bool { return slices.Contains(leader.Status.Self, w) }
	follows := termOf(last) == termOf(leader) && slices.ContainsFunc(last.Status.Leader, isLeaderAlias)
	isEarlier := first.Time != model.NoStamp && first.Time < min(leader.Time, last.Time)
	isAhead := first.Commit == last.Commit && first.Commit > max(leader.Last, leader.Commit)
	return follows && isEarlier && isAhead
}

// termOf returns the term of a status output. etcd prints only that of its last entry.
func termOf(e *model.Event) model.Term { return max(e.Term, e.LogTerm) }

// defaultEtcdID is the ID of every etcd member that is started or restored without a peer URL and a member list.
const defaultEtcdID = "8e9e05c52164694d"

// findSharedLeaderID finds endpoints that lead under one member ID. They are several processes if the commit index
// decreases within one output, and probably so if the ID is the default.
func (s *replicaSet) findSharedLeaderID() (likely *dataRisk) {
	for _, n := range s.nodes {
		led := generic.Filter(n.statuses, func(e *model.Event) bool { return e.Role == model.Leader && findHost(e) != "" })
		for i := 1; i < len(led); i++ {
			a, b := led[i-1], led[i]
			isOneOutput := a.Pos.Source == b.Pos.Source && a.Status.Begin == b.Status.Begin
			if !isOneOutput || findHost(a) == findHost(b) {
				continue
			}

			r := s.newSplit(causes.OneNodeGroups, nil, nil)
			r.Headline = findHost(a) + " and " + findHost(b) + " both lead, under one member ID"
			r.Proof = check.AddQuotes(s.quote(locate(a.Pos), ""), s.quote(locate(b.Pos), "")...)
			if termOf(b) <= termOf(a) && b.Commit < a.Commit {
				r.Because = say.Format("The data is split between separate clusters, at index {} and {}.",
					say.Listed(a, model.HasCommit), say.Listed(b, model.HasCommit))
				return r
			}
			if a.Status.Self[0] == defaultEtcdID {
				r.Because = "Each is a separate cluster, unless these addresses belong to one machine."
				r.Violation, r.Certainty, r.Now, likely = "", model.Likely, "", r
			}
		}
	}
	return likely
}

// findHost returns the host of the endpoint that gave a status output. It is empty if that is unknown or the local one.
func findHost(e *model.Event) string {
	for _, word := range e.Status.Self {
		host, _, err := net.SplitHostPort(word[strings.LastIndexByte(word, '/')+1:])
		if err == nil && host != "localhost" && !net.ParseIP(host).IsLoopback() {
			return host
		}
	}
	return ""
}
