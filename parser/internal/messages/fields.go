package messages

import (
	"bytes"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

// withoutRemark strips a trailing annotation that starts with an arrow.
func withoutRemark(s []byte) []byte {
	for _, arrow := range [...]string{" ←", " <-", " →", " ⟵"} {
		if i := bytes.Index(s, []byte(arrow)); i >= 0 {
			s = s[:i]
		}
	}
	s = bytes.TrimRight(s, " \t`")
	if len(s) > 0 && s[len(s)-1] == '"' && bytes.Count(s, []byte{'"'})%2 == 1 {
		s = s[:len(s)-1]
	}
	return s
}

// lineExtras holds the fields that are not stored directly in the event: the parts of the group name, the error and the
// node.
type lineExtras struct {
	topic, partition, group []byte
	text                    []byte
	node                    model.NodeID
}

// readFields reads the key=value pairs of s into e. It reports false if a field of e's kind is invalid. In a truncated line
// it ignores the last value, which may be incomplete.
func (p *Reader) readFields(s []byte, e *model.Event, x *lineExtras) bool {
	at := &p.stepRoots[e.Kind&63].begin
	for len(s) > 0 {
		if !p.IsCut {
			if s, at = followSteps(s, e, at); len(s) == 0 {
				return true
			}
		}

		key, val, rest := scan.CutPair(s)
		if key == nil {
			return true
		}
		if p.IsCut && len(rest) == 0 && !isLastKey(e.Kind, key) {
			return true
		}
		if !p.readField(key, val, e, x) {
			return false
		}
		if !p.IsCut && cap(s) >= stepRoom {
			at = p.learnStep(at, e.Kind, s, key, val, len(s)-len(rest))
		}
		s = rest
	}
	return true
}

// hardStateAt reads raft-rs's "HardState { term: 2, vote: 2, commit: 908 })" at s[i], and returns the index after it, or 0.
func hardStateAt(s []byte, i int, e *model.Event) int {
	var n [3]uint64
	for k := range n {
		const term, vote, commit = "HardState { term: ", ", vote: ", ", commit: "
		switch { // constants are compared without a call
		case i > len(s):
			return 0
		case k == 0 && ascii.HasPrefix(s[i:], term):
			i += len(term)
		case k == 1 && ascii.HasPrefix(s[i:], vote):
			i += len(vote)
		case k == 2 && ascii.HasPrefix(s[i:], commit):
			i += len(commit)
		default:
			return 0
		}

		num, w := ascii.ReadUint(s[i:])
		if w == 0 {
			return 0
		}
		n[k], i = num, i+w
	}

	const end = " })"
	if !ascii.HasPrefix(s[i:], end) {
		return 0
	}

	i += len(end)
	if !endsValue(s, i) {
		return 0
	}

	e.Term, e.Vote, e.Commit = model.Term(n[0]), model.NodeID(n[1]), model.Index(n[2])
	e.Set |= model.HasTerm | model.HasVote | model.HasCommit
	return i
}

// endsValue reports whether i is the end of s or the index of a separator.
func endsValue(s []byte, i int) bool { return i == len(s) || i < len(s) && scan.IsPairSeparator(s[i]) }

// isLastKey reports whether a line of the kind ends with this key, so that the
// value is whole even if the line has no newline.
func isLastKey(k model.Kind, key []byte) bool {
	switch string(key) {
	case "leader":
		return k == model.State
	case "entries", "reject":
		return k == model.Sent || k == model.Received
	case "recent_active":
		return true
	case "unstable_entries":
		return k == model.LogRow
	case "total", "data_len", "data.len()":
		return true
	}
	return false
}

func (p *Reader) readField(key, val []byte, e *model.Event, x *lineExtras) bool {
	v := val
	if len(v) > 0 && !ascii.IsDigit(v[0]) {
		v = scan.BareValue(v)
	}

	may := scan.KindFields[e.Kind&63]
	if scan.IsPlaceholder(v) {
		switch string(key) {
		case "leader", "leader_id", "lead":
			if string(v) == "None" && may.Has(model.HasLead) {
				e.Lead, e.Set = 0, e.Set|model.HasLead
			}
		}
		return true
	}

	switch string(key) {
	case "type", "msg_type":
		if may.Has(model.HasEntryType) {
			if t, ok := scan.EntryType(v); ok {
				e.EntryType, e.Set = t, e.Set|model.HasEntryType
			}
		} else if may.Has(model.HasType) {
			if t, ok := scan.MessageType(v); ok {
				e.Type, e.Set = t, e.Set|model.HasType
			}
		}
	case "from":
		return !may.Has(model.HasFrom) || scan.SetNumber(e, model.HasFrom, &e.From, v)
	case "to":
		return !may.Has(model.HasTo) && !may.Has(model.HasPeer) || p.readReceiver(e, may, v)
	case "term":
		return !may.Has(model.HasTerm) || scan.SetNumber(e, model.HasTerm, &e.Term, v)
	case "log_term", "logterm":
		return !may.Has(model.HasLogTerm) || scan.SetNumber(e, model.HasLogTerm, &e.LogTerm, v)
	case "index":
		return !may.Has(model.HasIndex) || scan.SetNumber(e, model.HasIndex, &e.Index, v)
	case "commit", "committed":
		switch {
		case e.Kind == model.Ready:
			return scan.SetNumber(e, model.HasCount, &e.Count, v)
		case may.Has(model.HasCommit):
			return scan.SetNumber(e, model.HasCommit, &e.Commit, v)
		}
	case "entries":
		switch {
		case may.Has(model.HasEntries):
			return scan.SetNumber(e, model.HasEntries, &e.Entries, v)
		case may.Has(model.HasUnstable):
			return scan.SetNumber(e, model.HasUnstable, &e.Unstable, v)
		}
	case "unstable_entries", "unstable":
		return !may.Has(model.HasUnstable) || scan.SetNumber(e, model.HasUnstable, &e.Unstable, v)
	case "applied":
		return !may.Has(model.HasApplied) || scan.SetNumber(e, model.HasApplied, &e.Applied, v)
	case "last_index", "lastindex", "last":
		return !may.Has(model.HasLast) || scan.SetNumber(e, model.HasLast, &e.Last, v)
	case "first_index", "firstindex", "first":
		return !may.Has(model.HasFirst) || scan.SetNumber(e, model.HasFirst, &e.First, v)
	case "reject":
		return !may.Has(model.HasReject) || scan.SetFlag(e, model.HasReject, &e.Reject, v)
	case "reject_hint", "hint":
		return !may.Has(model.HasHint) || scan.SetNumber(e, model.HasHint, &e.Hint, v)
	case "snapshot", "snapshot_index":
		if n, ok := ascii.ParseUint(v); ok && may.Has(model.HasSnapshot) {
			e.Snapshot, e.Set = model.Index(n), e.Set|model.HasSnapshot
		}
	case "raft_state", "role", "new_role", "state":
		switch {
		case may.Has(model.HasProgressState):
			if s, ok := scan.ProgressState(v); ok {
				e.State, e.Set = s, e.Set|model.HasProgressState
			}
		case may.Has(model.HasRole):
			if r, ok := scan.Role(v); ok {
				e.Role, e.Set = r, e.Set|model.HasRole
			}
		}
	case "old_role":
		if r, ok := scan.Role(v); ok && may.Has(model.HasOldRole) {
			e.OldRole, e.Set = r, e.Set|model.HasOldRole
		}
	case "leader", "leader_id", "lead":
		return !may.Has(model.HasLead) || scan.SetNumber(e, model.HasLead, &e.Lead, v)
	case "vote":
		return !may.Has(model.HasVote) || scan.SetNumber(e, model.HasVote, &e.Vote, v)
	case "peer", "peer_id":
		return !may.Has(model.HasPeer) || scan.SetNumber(e, model.HasPeer, &e.Peer, v)
	case "matched", "match":
		return !may.Has(model.HasMatch) || scan.SetNumber(e, model.HasMatch, &e.Match, v)
	case "next_idx", "next", "next_index":
		return !may.Has(model.HasNext) || scan.SetNumber(e, model.HasNext, &e.Next, v)
	case "paused":
		return !may.Has(model.HasPaused) || scan.SetFlag(e, model.HasPaused, &e.Paused, v)
	case "recent_active":
		return !may.Has(model.HasRecentActive) || scan.SetFlag(e, model.HasRecentActive, &e.RecentActive, v)
	case "is_learner", "learner":
		return !may.Has(model.HasLearner) || scan.SetFlag(e, model.HasLearner, &e.Learner, v)
	case "pending_snapshot":
		return !may.Has(model.HasPendingSnapshot) || scan.SetNumber(e, model.HasPendingSnapshot, &e.PendingSnapshot, v)
	case "inflight", "inflights", "ins":
		if n, ok := ascii.ParseUint(v); ok && may.Has(model.HasInflight) {
			e.Inflight, e.Set = n, e.Set|model.HasInflight
		}
	case "immediate_msgs", "msgs", "messages":
		return !may.Has(model.HasImmediate) || scan.SetNumber(e, model.HasImmediate, &e.Immediate, v)
	case "persisted_msgs":
		return !may.Has(model.HasPersisted) || scan.SetNumber(e, model.HasPersisted, &e.Persisted, v)
	case "count", "total":
		return !may.Has(model.HasCount) || scan.SetNumber(e, model.HasCount, &e.Count, v)
	case "data_len", "data.len()", "len", "size":
		return !may.Has(model.HasSize) || scan.SetNumber(e, model.HasSize, &e.Size, v)
	case "soft_state":
		scan.NestedState(v, e)
	case "hard_state":
		scan.NestedState(v, e)
	case "topic":
		x.topic = v
	case "partition":
		x.partition = v
	case "group", "group_id":
		x.group = v
	case "node_id":
		if n, ok := ascii.ParseUint(v); ok {
			x.node = model.NodeID(n)
		}
	case "error", "err", "reason":
		x.text = v
	}
	return true
}

// readReceiver stores "to" as the receiver of a message, the peer of a transport event, or both.
func (p *Reader) readReceiver(e *model.Event, may model.Field, v []byte) bool {
	n, ok := ascii.ParseUint(v)
	if !ok {
		return false
	}
	if may.Has(model.HasTo) {
		e.To, e.Set = model.NodeID(n), e.Set|model.HasTo
	}
	if may.Has(model.HasPeer) {
		e.Peer, e.Set = model.NodeID(n), e.Set|model.HasPeer
	}
	return true
}

// durationAt reads 123ms, 1.5s, 200µs.
func durationAt(s []byte) (time.Duration, bool) {
	n := 0
	for n < len(s) && strings.IndexByte(" ,):", s[n]) < 0 {
		n++
	}
	if n == 0 || n > 24 || !ascii.IsDigit(s[0]) {
		return 0, false
	}
	d, err := time.ParseDuration(string(s[:n]))
	return d, err == nil
}
