package rules

import (
	"bytes"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// readOpenraftVote distinguishes a granted vote from a rejection: the response carries the peer's current vote.
func readOpenraftVote(l *line) bool {
	if !strings.Contains(l.ev.Text, "-N"+string(l.get("vote"))+">") {
		l.ev.Symptom.Sign = model.VoteDenied
	}
	return true
}

// openraftNode reads a node ID. openraft's may be 0.
func openraftNode(text []byte) (model.NodeID, bool) {
	n, ok := ascii.ParseUint(text)
	return vocabulary.NodeID(n), ok
}

// openraftSelf returns the ID in the message, or else that of the innermost span. An outer span may be the program's.
func openraftSelf(l *line) []byte {
	if self := l.get("self"); self != nil {
		return self
	}
	for _, f := range slices.Backward(l.Fields) {
		if string(f.Key) == "id" {
			return f.Value
		}
	}
	return nil
}

// openraftIndex reads the index of a log ID: T1-N2.5, Some(1-5) or None. Entry 0, the initial membership, counts as None,
// so that reports show openraft's own indexes.
func openraftIndex(id []byte) (model.Index, bool) {
	id = bytes.Trim(id, "=: )")
	n, ok := ascii.ParseUint(id[bytes.LastIndexAny(id, ".-")+1:])
	return model.Index(n), ok || string(id) == "None"
}

var openraftEntry = regexp.MustCompile(`[\[,]((?:T\d+-N\d+|\d+)[.-]\d+)(?::(?:blank|normal|membership)|[,\]])`)

// openraftEntries returns the list of entries in a message, with its brackets.
func openraftEntries(l *line) []byte {
	list, _, _ := bytes.Cut(l.Msg[max(bytes.IndexByte(l.Msg, '['), 0):], []byte(" now=Instant"))
	return list
}

// lastOpenraftEntry returns the index of the last entry in the list that ends a message. A long list omits entries before it.
func lastOpenraftEntry(l *line) (last model.Index, ok bool) {
	list := openraftEntries(l)
	all := openraftEntry.FindAllSubmatch(list, -1)
	if len(all) == 0 || l.IsCut || !bytes.HasSuffix(list, []byte("]")) {
		return 0, false
	}
	return openraftIndex(all[len(all)-1][1])
}

// readOpenraftAppend converts an AppendEntries request to a message event. A sent one has its receiver in the span.
func readOpenraftAppend(kind model.Kind) hook {
	return func(l *line) bool {
		e, receiver := l.ev, openraftSelf(l)
		if kind == model.Sent {
			receiver = l.get("target")
		}

		from, hasFrom := openraftNode(l.get("leader"))
		to, hasTo := openraftNode(receiver)
		prev, hasPrev := openraftIndex(l.get("prev"))
		commit, hasCommit := openraftIndex(l.get("committed"))
		last, hasLast := lastOpenraftEntry(l)
		if string(openraftEntries(l)) == "[]" {
			last, hasLast = prev, true
		}

		hasEnds, hasEntries := hasFrom && hasTo, hasPrev && hasLast && last >= prev
		if !hasEnds || !hasEntries || !hasCommit {
			return true
		}

		convertSymptom(e, kind, model.HasTerm)
		e.Set |= model.HasType | model.HasFrom | model.HasTo | model.HasIndex | model.HasCommit | model.HasEntries
		e.Type, e.From, e.To, e.Index, e.Commit, e.Entries = model.MsgApp, from, to, prev, commit, uint64(last-prev)
		e.Node = to
		if kind == model.Sent {
			e.Node = from
		}
		return true
	}
}

// readOpenraftResponse converts a response that a leader of 0.9 received. The line repeats the request's range.
func readOpenraftResponse(l *line) bool {
	e, result := l.ev, string(l.get("result"))
	self, hasSelf := openraftNode(openraftSelf(l))
	peer, hasPeer := openraftNode(l.get("target"))
	isKnown := result == "Success" || result == "Conflict"
	if !isKnown || !hasSelf || !hasPeer {
		return true
	}

	readOpenraftIndexes(l)
	e.Reject = result == "Conflict"
	if !e.Reject {
		e.Index = e.Last
	}

	convertSymptom(e, model.Received, model.HasIndex)
	e.Set |= model.HasType | model.HasFrom | model.HasTo | model.HasReject
	e.Type, e.Node, e.From, e.To, e.Last = model.MsgAppResp, self, peer, self, 0
	return true
}

// readOpenraftSavedVote derives the node's role from its saved vote. A committed vote, <T2-N1:Q>, identifies the leader.
func readOpenraftSavedVote(l *line) bool {
	e := l.ev
	self, hasSelf := openraftNode(l.get("self"))
	vote, hasVote := openraftNode(l.get("vote"))
	if !hasSelf || !hasVote {
		return true
	}

	isCommitted := string(l.get("committed")) == "Q"
	convertSymptom(e, model.State, model.HasTerm)
	e.Node, e.Role, e.Set = self, model.Follower, e.Set|model.HasRole|model.HasLead
	if isCommitted {
		e.Lead = vote
	}

	if vote == self && isCommitted {
		e.Role = model.Leader
	} else if vote == self {
		e.Role = model.Candidate
	}
	return true
}

var (
	openraftMembership = regexp.MustCompile(`membership: ?\{voters:\[\{(.*?)\}(?:,\{(.*?)\})?\], learners:\[(.*?)\]\}`)
	openraftMember     = regexp.MustCompile(`(?:^|,)(\d+):`)
)

// readOpenraftEntries reads the entries that a node submits to its storage. A membership entry gives the
// configuration, which takes effect at once. Other entries are proposals if the node is their leader.
func readOpenraftEntries(l *line) bool {
	e := l.ev
	self, hasSelf := openraftNode(openraftSelf(l))
	last, hasLast := lastOpenraftEntry(l)
	if !hasSelf || !hasLast {
		return true
	}

	if all := openraftMembership.FindAllSubmatch(l.Msg, -1); len(all) > 0 {
		var lists [3][]model.NodeID
		for i, text := range all[len(all)-1][1:] {
			for _, m := range openraftMember.FindAllSubmatch(text, -1) {
				id, _ := openraftNode(m[1])
				lists[i] = append(lists[i], id)
			}
		}
		convertSymptom(e, model.ConfigChanged, 0)
		e.Node, e.Set, e.Config = self, model.HasConfig, &model.Config{Voters: lists[0], Learners: lists[2]}
		if lists[1] != nil { // joint: the new voters come last
			e.Config.Voters, e.Config.VotersOutgoing = lists[1], lists[0]
		}
	} else if leader, ok := openraftNode(l.get("leader")); ok && leader == self && last > 0 {
		convertSymptom(e, model.Proposed, model.HasTerm)
		e.Node, e.Index, e.Set = self, last, e.Set|model.HasIndex
	}
	return true
}
