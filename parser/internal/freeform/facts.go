package freeform

import (
	"bytes"
	"slices"

	"github.com/raftdiag/raftdiag"
)

// readVote reads a sentence about a vote: "votes for 2", "got vote from S0",
// "Requesting vote from node 1 for term 5".
func (l *Line) readVote(m messageName, s *verbSet, from, to raftdiag.NodeID, e *raftdiag.Event, row *int) bool {
	v := &l.values
	forWhom := raftdiag.NodeID(0)
	if l.subword(m.end) == "for" && !l.Tokens[l.subwords[m.end].token].isKey {
		if x, next := l.nodeAt(l.subwords[m.end].token + 1); next > 0 {
			forWhom = x
		}
	}
	campaigns := func() bool {
		e.Kind, e.Role, e.Set = raftdiag.State, raftdiag.Candidate, raftdiag.HasRole
		setField(e, raftdiag.HasTerm, &e.Term, &v[termKey])
		return true
	}
	answer := func(kind raftdiag.Kind, from, to raftdiag.NodeID, reject bool) bool {
		e.Kind, e.Type, e.Reject, e.Set = kind, raftdiag.MsgVoteResp, reject, raftdiag.HasType|raftdiag.HasReject
		l.setEnds(from, to, e)
		setField(e, raftdiag.HasTerm, &e.Term, &v[termKey])
		return true
	}
	asks := s.has(outgoing) && !s.has(granting) && !s.has(refusing)
	switch w := l.subword(m.start); {
	case asks && (from != 0 || to != 0):
		e.Kind, e.Type, e.Set = raftdiag.Sent, raftdiag.MsgVote, raftdiag.HasType
		if to == 0 {
			to = from
		}
		l.setEnds(0, to, e)
		setField(e, raftdiag.HasTerm, &e.Term, &v[termKey])
		return true
	case asks && w == "votes":
		return campaigns()
	case forWhom != 0 && forWhom == l.self, l.subword(m.end) == "for" && (l.subword(m.end+1) == "self" || l.subword(m.end+1) == "itself" || l.subword(m.end+1) == "myself"), l.subword(m.start-1) == "self":
		return campaigns()
	case forWhom != 0 && (w == "vote" || w == "votes" || w == "voted" || w == "voting"):
		*row |= Implied
		return answer(raftdiag.Sent, 0, forWhom, s.has(refusing))
	case to != 0 && (s.has(granting) || s.has(refusing)):
		*row |= Implied
		return answer(raftdiag.Sent, 0, to, s.has(refusing))
	case from != 0 && (s.has(incoming) || s.has(granting) || s.has(refusing)):
		return answer(raftdiag.Received, from, 0, s.has(refusing))
	case l.self != 0 && voteVerbs[l.subword(m.start-1)]: // "S1 grants vote": the earlier lines show to whom
		*row |= Implied
		return answer(raftdiag.Sent, 0, 0, s.has(refusing))
	}
	return false
}

// voteVerbs are the verbs of a node that decides on a vote.
var voteVerbs = map[string]bool{"grant": true, "grants": true, "granting": true, "deny": true, "denies": true, "denying": true, "reject": true, "rejects": true, "rejecting": true,
	"refuse": true, "refuses": true, "refusing": true}

var roleNames = map[string]raftdiag.Role{"leader": raftdiag.Leader, "follower": raftdiag.Follower, "candidate": raftdiag.Candidate, "precandidate": raftdiag.PreCandidate}

// roleChangeWords are words that announce a change of role.
var roleChangeWords = map[string]bool{"become": true, "becomes": true, "became": true, "becoming": true, "enter": true, "enters": true, "entering": true, "entered": true, "convert": true, "converts": true,
	"converted": true, "converting": true, "transition": true, "transitioning": true, "transitioned": true, "switch": true, "switches": true, "switched": true, "switching": true, "turn": true, "turns": true,
	"changed": true, "change": true, "elected": true, "won": true, "wins": true, "win": true, "now": true, "stepping": true, "steps": true, "step": true, "stepped": true, "am": true, "role": true, "state": true, "demoting": true, "running": true, "currently": true}

// findNewRole returns the role that the logging node takes.
func (l *Line) findNewRole() (raftdiag.Role, bool) {
	if v := &l.values[roleKey]; v.set && !v.isBare && (v.token >= l.afterSelf || l.afterSelf == 0) {
		if r, ok := parseRole(v.word); ok {
			if n := v.token + 1; n+1 < len(l.Tokens) && l.Tokens[n].Kind == '>' { // state: follower => candidate
				if to, ok := parseRole(l.tokenText(&l.Tokens[n+1])); ok {
					r = to
				}
			}
			return r, true
		}
	}
	turned, down, election, role := false, false, false, raftdiag.UnknownRole
	for i := range l.subwords {
		t := &l.Tokens[l.subwords[i].token]
		if l.subwords[i].token < l.afterSelf || t.isKey && t.Key != roleKey {
			continue
		}
		w := l.subword(i)
		r := roleNames[w]
		if r == raftdiag.Candidate && l.subword(i-1) == "pre" {
			r = raftdiag.PreCandidate
		}
		next := l.subwords[i].token + 1
		switch {
		case r != raftdiag.UnknownRole && next < len(l.Tokens) && l.Tokens[next].Kind == 'n', r != raftdiag.UnknownRole && t.HasNumber:
			return 0, false // leader 2: somebody else
		case r != raftdiag.UnknownRole && next < len(l.Tokens) && l.Tokens[next].Kind == '>': // candidate => leader
			turned = true
		case r != raftdiag.UnknownRole && turned && (role == raftdiag.UnknownRole || l.subword(i-1) == "to" || l.Tokens[max(l.subwords[i].token-1, 0)].Kind == '>'):
			role = r
		case roleChangeWords[w]:
			turned = true
			down = down || w[0] == 's' && w[1] == 't' && l.subword(i+1) == "down"
		case w == "election" && l.subword(i+1) == "timer" && !l.hasWord("timeout", "timed", "elapsed"): // followers start and reset it too
		case w == "election" || w == "campaign" || w == "campaigning" || w == "elections":
			election = true
		}
	}
	switch {
	case down:
		return raftdiag.Follower, true
	case role != raftdiag.UnknownRole:
		return role, true
	case election:
		for i := range l.subwords {
			switch w := l.subword(i); w {
			case "start", "starts", "starting", "started", "begin", "begins", "restarting", "kicking", "kick", "timeout", "elapsed", "timed", "triggering", "initiating", "new":
				return raftdiag.Candidate, true
			case "won", "wins", "win", "winning":
				return raftdiag.Leader, true
			}
		}
	}
	return 0, false
}

func parseRole(w []byte) (raftdiag.Role, bool) {
	w = bytes.ToLower(w)
	w = bytes.TrimPrefix(bytes.TrimPrefix(w, []byte("state")), []byte("role"))
	r, ok := roleNames[string(bytes.ReplaceAll(bytes.ReplaceAll(w, []byte("_"), nil), []byte("-"), nil))]
	return r, ok
}

// readState makes the event of a line that shows no message.
func (l *Line) readState(m messageName, said bool, e *raftdiag.Event, row *int) bool {
	v := &l.values
	s := l.findVerbs(m, false)
	if !said && l.readStateMessage(e) {
		return true
	}
	if !said && l.readHigherTerm(e, row) {
		return true
	}
	if l.readFailure(m, said, &s, e) {
		return true
	}
	if v[matchKey].set || v[nextKey].set {
		if l.readProgress(e) {
			return true
		}
	}
	state := func() {
		e.Kind = raftdiag.State
		if l.selfRole != raftdiag.UnknownRole {
			e.Role, e.Set = l.selfRole, raftdiag.HasRole
			if t := v[termKey].token + 1; e.Role == raftdiag.Leader && v[termKey].set && t < len(l.Tokens) && l.Tokens[t].Kind == '>' {
				e.Role = raftdiag.Follower // "leader[2]: changing term: 2 => 3": it led in the old one
			}
		}
		setField(e, raftdiag.HasTerm, &e.Term, &v[termKey])
		setField(e, raftdiag.HasCommit, &e.Commit, &v[commitKey])
		if x := &v[voteKey]; x.set && !x.isBare {
			if n := l.nodeOf(x); n != 0 {
				e.Vote, e.Set = n, e.Set|raftdiag.HasVote
			}
		}
		if x := &v[leaderKey]; x.set && !x.isBare {
			if n := l.nodeOf(x); n != 0 {
				e.Lead, e.Set = n, e.Set|raftdiag.HasLead
			}
		}
	}
	if r, ok := l.findNewRole(); ok && !said && (l.self != 0 || l.isShortRoleLine()) {
		state()
		e.Role, e.Set = r, e.Set|raftdiag.HasRole
		return true
	}
	if l.entryTerm > 0 && !said && l.hasWord("commit", "commits", "committed", "committing") { // "commits entry 7 of term 2"
		x := Fact{Event: raftdiag.Event{Kind: raftdiag.EntryCommitted, Set: raftdiag.HasTerm}}
		x.Event.Term = raftdiag.Term(l.entryTerm)
		*row |= HasRaftTerms
		if at := &v[commitKey]; at.set && at.isNum {
			setField(&x.Event, raftdiag.HasIndex, &x.Event.Index, at)
			l.Extra = append(l.Extra, x)
		} else if l.readReachedIndex(&x.Event) {
			*e = raftdiag.Event{Kind: x.Event.Kind, Set: x.Event.Set, Node: e.Node, Group: e.Group}
			e.Index, e.Term = x.Event.Index, x.Event.Term
			return true
		}
	}
	starts, stops, applies, asks, appends := false, false, false, false, false
	for i := range l.subwords {
		if t := l.subwords[i].token; l.Tokens[t].isKey && !l.isFollowedBySentence(t) {
			continue
		}
		switch w := l.subword(i); w {
		case "start", "starts", "started", "starting", "restarted", "booted", "boot", "created", "initialized", "recovered":
			starts = !l.hasWord("timer", "timeout") // "election timer started" is no restart
		case "shutdown", "killed", "stopped", "stopping":
			stops = i < 4
		case "shutting":
			stops = true
		case "apply", "applies", "applied", "applying", "applys":
			applies = true
		case "propose", "proposes", "proposed", "proposal", "proposing", "command", "cmd":
			asks = asks || l.subword(i+1) != "term"
		case "append", "appends", "appended", "appending", "persisted", "stored":
			appends = true
		}
	}
	has := func(list ...FieldKey) bool {
		for _, x := range list {
			if v[x].set && v[x].isNum {
				return true
			}
		}
		return false
	}
	switch {
	case stops && l.self != 0 && len(l.subwords) < 12:
		e.Kind = raftdiag.Stopped
	case starts && !asks && l.self != 0 && has(termKey, lastIndexKey, commitKey):
		e.Kind = raftdiag.Booted
		setField(e, raftdiag.HasTerm, &e.Term, &v[termKey])
		setField(e, raftdiag.HasCommit, &e.Commit, &v[commitKey])
		setField(e, raftdiag.HasLast, &e.Last, &v[lastIndexKey])
		setField(e, raftdiag.HasApplied, &e.Applied, &v[appliedKey])
		if !e.Has(raftdiag.HasLast) {
			l.readLogEnd(e)
		}
	case applies && has(indexKey, appliedKey):
		e.Kind = raftdiag.Applied
		setField(e, raftdiag.HasIndex, &e.Index, &v[indexKey])
		setField(e, raftdiag.HasIndex, &e.Index, &v[appliedKey])
	case applies && l.readReachedIndex(e):
		e.Kind = raftdiag.Applied
	case asks && has(indexKey):
		e.Kind = raftdiag.Proposed
		setField(e, raftdiag.HasIndex, &e.Index, &v[indexKey])
		setField(e, raftdiag.HasTerm, &e.Term, &v[termKey])
	case has(lastIndexKey) || l.readLogEnd(e):
		e.Kind = raftdiag.LogRow
		setField(e, raftdiag.HasLast, &e.Last, &v[lastIndexKey])
		setField(e, raftdiag.HasCommit, &e.Commit, &v[commitKey])
		setField(e, raftdiag.HasApplied, &e.Applied, &v[appliedKey])
	case has(commitKey) && !applies:
		state()
	case has(appliedKey):
		e.Kind = raftdiag.Applied
		setField(e, raftdiag.HasIndex, &e.Index, &v[appliedKey])
	case l.readNewEntries(e):
	case appends && has(indexKey):
		e.Kind = raftdiag.LogRow
		setField(e, raftdiag.HasLast, &e.Last, &v[indexKey])
	case v[leaderKey].set && l.nodeOf(&v[leaderKey]) != 0, v[voteKey].set && !v[voteKey].isBare && l.nodeOf(&v[voteKey]) != 0,
		has(termKey) && l.self != 0 && len(l.subwords) < 14:
		if x := &v[leaderKey]; x.set && l.nodeOf(x) != 0 {
			x.isBare = false
		}
		state()
	default:
		return false
	}
	return e.Kind != raftdiag.NoKind
}

// readProgress reads what a leader knows of a peer: "nextIndex[2]: 3, matchIndex[2]:
// 2", "Peer[id=1, nextIndex=3, matchIndex=2]".
func (l *Line) readProgress(e *raftdiag.Event) bool {
	v := &l.values
	peer := raftdiag.NodeID(0)
	switch {
	case v[nextKey].hasPeer:
		peer = NodeID(v[nextKey].peer)
	case v[matchKey].hasPeer:
		peer = NodeID(v[matchKey].peer)
	case v[peerKey].set:
		peer = l.nodeOf(&v[peerKey])
	case v[selfKey].set && v[selfKey].isNested:
		peer = l.nodeOf(&v[selfKey])
	}
	if peer == 0 {
		if from, to, _ := l.findEnds(); to != 0 && !v[nextKey].isBare {
			peer = to
		} else if from != 0 && !v[nextKey].isBare {
			peer = from
		}
	}
	if peer == 0 {
		for i := l.afterSelf; i < len(l.Tokens); i++ { // progress of follower 2
			if w := l.firstSubword(i); w == "of" || w == "for" || w == "peer" || w == "follower" {
				if x, next := l.nodeAt(i + 1); next > 0 {
					peer = x
					break
				}
			}
		}
	}
	if peer == 0 {
		return false
	}
	e.Kind, e.Peer, e.Set = raftdiag.ProgressRow, peer, raftdiag.HasPeer
	setField(e, raftdiag.HasMatch, &e.Match, &v[matchKey])
	setField(e, raftdiag.HasNext, &e.Next, &v[nextKey])
	return e.Set != raftdiag.HasPeer
}

// readLogEnd reads "log ends at 5" and "last log at 4".
func (l *Line) readLogEnd(e *raftdiag.Event) bool {
	for i := 0; i+2 < len(l.subwords); i++ {
		if l.subword(i) == "log" && (l.subword(i+1) == "ends" || l.subword(i+1) == "end") && (l.subword(i+2) == "at" || l.subword(i+2) == "is") {
			if next := l.subwords[i+2].token + 1; next < len(l.Tokens) && l.Tokens[next].Kind == 'n' {
				e.Last, e.Set = raftdiag.Index(l.Tokens[next].num), e.Set|raftdiag.HasLast
				return true
			}
		}
	}
	return false
}

// readReachedIndex reads "applied up to 5", "applies entry 5".
func (l *Line) readReachedIndex(e *raftdiag.Event) bool {
	l.readIndexAfterPreposition(e)
	if e.Has(raftdiag.HasIndex) {
		return true
	}
	for i := 1; i < len(l.Tokens); i++ {
		if t := &l.Tokens[i]; t.Kind == 'n' && t.HasNumber && (l.firstSubword(i-1) == "entry" || l.firstSubword(i-1) == "log") {
			e.Index, e.Set = raftdiag.Index(t.num), e.Set|raftdiag.HasIndex
			return true
		}
	}
	return false
}

// readFailure reads what did not work: a message that could not be sent, a write of
// the log, a proposal.
func (l *Line) readFailure(m messageName, said bool, s *verbSet, e *raftdiag.Event) bool {
	if !s.has(failing) && !s.has(refusing) {
		return false
	}
	asks, stores, late := false, false, false
	for i := range l.subwords {
		switch w := l.subword(i); w {
		case "propose", "proposal", "proposing", "command", "cmd", "client":
			asks = asks || l.subword(i+1) != "term"
		case "persist", "persisting", "save", "saving", "write", "writing", "fsync", "storage", "disk", "append":
			stores = !said && (stores || i < 8)
		case "timed", "timeout":
			late = true
		}
	}
	if x := l.values[indexKey]; !said && !asks && x.isNum && s.has(failing) && l.hasWord("commit", "apply", "applying", "committing", "applied") {
		e.Kind, e.Index, e.Set = raftdiag.ApplyFailed, raftdiag.Index(x.num), raftdiag.HasIndex|raftdiag.HasText
		e.Text = string(bytes.ToValidUTF8(l.text[:min(len(l.text), maxErrorText)], []byte("?")))
		return true
	}
	_, to, _ := l.findEnds()
	if to == 0 && l.values[peerKey].set {
		to = l.nodeOf(&l.values[peerKey])
	}
	text := l.text
	if i := bytes.Index(text, []byte(": ")); i > 0 && i < len(text)-2 {
		text = text[i+2:]
	}
	tell := func() {
		e.Text, e.Set = string(bytes.ToValidUTF8(text[:min(len(text), maxErrorText)], []byte("?"))), e.Set|raftdiag.HasText
	}
	switch trouble := l.Classify(l.text); {
	case to != 0 && s.has(failing) && (said || s.has(outgoing) || trouble > raftdiag.NoTrouble && trouble < raftdiag.UnclearTrouble):
		e.Kind, e.Peer, e.To, e.Set = raftdiag.SendFailed, to, to, raftdiag.HasPeer|raftdiag.HasTo
		if l.self != 0 {
			e.From, e.Set = l.self, e.Set|raftdiag.HasFrom
		}
		if said && !m.isProse {
			e.Type, e.Set = m.request, e.Set|raftdiag.HasType
			if m.isResponse {
				e.Type = ResponseTypes[m.request]
			}
		}
		tell()
	case asks && late:
		e.Kind = raftdiag.ProposalTimedOut
		tell()
	case asks && (!said || m.request == raftdiag.MsgProp):
		e.Kind = raftdiag.ProposalDropped
		tell()
	case stores && s.has(failing):
		e.Kind = raftdiag.StorageFailed
		tell()
	default:
		return false
	}
	return true
}

// readStateMessage reads a peer's state that came as a message: "message {term: 51,
// vote: 1, state: candidate} from 1". A candidate that votes for itself asks for
// votes; a follower's vote is its answer.
func (l *Line) readStateMessage(e *raftdiag.Event) bool {
	v := &l.values
	role, ok := parseRole(v[roleKey].word)
	from, to, _ := l.findEnds()
	if !ok || !v[roleKey].isNested || from == 0 || to != 0 || !v[termKey].isNested {
		return false
	}
	e.Kind, e.Set = raftdiag.Received, raftdiag.HasType
	switch vote := l.nodeOf(&v[voteKey]); {
	case role == raftdiag.Leader:
		e.Type = raftdiag.MsgHeartbeat
	case role == raftdiag.Candidate && vote == from:
		e.Type = raftdiag.MsgVote
	case role == raftdiag.Follower && vote != 0 && vote != from:
		e.Type, e.Set = raftdiag.MsgVoteResp, e.Set|raftdiag.HasReject
		to = vote
	default:
		return false
	}
	l.setEnds(from, to, e)
	setField(e, raftdiag.HasTerm, &e.Term, &v[termKey])
	return true
}

// hasWord reports whether one of words is a subword of the line.
func (l *Line) hasWord(words ...string) bool {
	for i := range l.subwords {
		if slices.Contains(words, l.subword(i)) {
			return true
		}
	}
	return false
}

// readHigherTerm reads "New term (7) discovered from candidate 2", and its like: a
// candidate's request brought the term.
func (l *Line) readHigherTerm(e *raftdiag.Event, row *int) bool {
	v := &l.values[termKey]
	from, _, _ := l.findEnds()
	if !v.isNum || from == 0 || !l.hasWord("discovered", "higher", "newer", "new", "greater", "larger", "bigger") {
		return false
	}
	*row |= HasRaftTerms
	e.Kind, e.Type, e.Set = raftdiag.Received, raftdiag.MsgVote, raftdiag.HasType
	if !l.hasWord("candidate", "vote") {
		e.Type = raftdiag.MsgApp
		if !l.hasWord("leader") {
			return false
		}
	}
	l.setEnds(from, 0, e)
	setField(e, raftdiag.HasTerm, &e.Term, v)
	return true
}

// readNewEntries reads "Persisting 3 new entries": what a Ready gives to store.
func (l *Line) readNewEntries(e *raftdiag.Event) bool {
	for i := 0; i+2 < len(l.Tokens); i++ {
		if t := &l.Tokens[i]; t.Kind == 'n' && t.HasNumber && l.firstSubword(i+1) == "new" && l.firstSubword(i+2) == "entries" {
			e.Kind, e.Entries, e.Set = raftdiag.Ready, t.num, raftdiag.HasEntries
			return true
		}
	}
	return false
}

// isShortRoleLine reports whether a line that names no node is short enough to be a log message
// and not prose: "Became leader for term 7".
func (l *Line) isShortRoleLine() bool {
	if len(l.subwords) > 14 {
		return false
	}
	for i := range min(len(l.subwords), 4) {
		if w := l.subword(i); roleChangeWords[w] || roleNames[w] != raftdiag.UnknownRole || w == "election" {
			return true
		}
	}
	return false
}
