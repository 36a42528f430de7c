package parser

import (
	"bytes"
	"slices"

	"github.com/raftdiag/raftdiag"
)

// vote reads a sentence about a vote: "votes for 2", "got vote from S0",
// "Requesting vote from node 1 for term 5".
func (o *ownText) vote(m messageName, s *sentenceMood, from, to raftdiag.NodeID, e *raftdiag.Event, row *int) bool {
	v := &o.values
	forWhom := raftdiag.NodeID(0)
	if o.said(m.to) == "for" && !o.tokens[o.small[m.to].token].isKey {
		if x, next := o.nodeAt(o.small[m.to].token + 1); next > 0 {
			forWhom = x
		}
	}
	campaigns := func() bool {
		e.Kind, e.Role, e.Set = raftdiag.State, raftdiag.Candidate, raftdiag.HasRole
		put(e, raftdiag.HasTerm, &e.Term, &v[termSlot])
		return true
	}
	answer := func(kind raftdiag.Kind, from, to raftdiag.NodeID, reject bool) bool {
		e.Kind, e.Type, e.Reject, e.Set = kind, raftdiag.MsgVoteResp, reject, raftdiag.HasType|raftdiag.HasReject
		o.between(from, to, e)
		put(e, raftdiag.HasTerm, &e.Term, &v[termSlot])
		return true
	}
	asks := s.has(outgoing) && !s.has(granting) && !s.has(refusing)
	switch w := o.said(m.at); {
	case asks && (from != 0 || to != 0):
		e.Kind, e.Type, e.Set = raftdiag.Sent, raftdiag.MsgVote, raftdiag.HasType
		if to == 0 {
			to = from
		}
		o.between(0, to, e)
		put(e, raftdiag.HasTerm, &e.Term, &v[termSlot])
		return true
	case asks && w == "votes":
		return campaigns()
	case forWhom != 0 && forWhom == o.self, o.said(m.to) == "for" && (o.said(m.to+1) == "self" || o.said(m.to+1) == "itself" || o.said(m.to+1) == "myself"), o.said(m.at-1) == "self":
		return campaigns()
	case forWhom != 0 && (w == "vote" || w == "votes" || w == "voted" || w == "voting"):
		*row |= implied
		return answer(raftdiag.Sent, 0, forWhom, s.has(refusing))
	case to != 0 && (s.has(granting) || s.has(refusing)):
		*row |= implied
		return answer(raftdiag.Sent, 0, to, s.has(refusing))
	case from != 0 && (s.has(incoming) || s.has(granting) || s.has(refusing)):
		return answer(raftdiag.Received, from, 0, s.has(refusing))
	case o.self != 0 && gives[o.said(m.at-1)]: // "S1 grants vote": to whom the lines before tell
		*row |= implied
		return answer(raftdiag.Sent, 0, 0, s.has(refusing))
	}
	return false
}

// gives are the words of somebody who decides on a vote.
var gives = map[string]bool{"grant": true, "grants": true, "granting": true, "deny": true, "denies": true, "denying": true, "reject": true, "rejects": true, "rejecting": true,
	"refuse": true, "refuses": true, "refusing": true}

var roleNames = map[string]raftdiag.Role{"leader": raftdiag.Leader, "follower": raftdiag.Follower, "candidate": raftdiag.Candidate, "precandidate": raftdiag.PreCandidate}

// turns are words by which somebody takes a role.
var turns = map[string]bool{"become": true, "becomes": true, "became": true, "becoming": true, "enter": true, "enters": true, "entering": true, "entered": true, "convert": true, "converts": true,
	"converted": true, "converting": true, "transition": true, "transitioning": true, "transitioned": true, "switch": true, "switches": true, "switched": true, "switching": true, "turn": true, "turns": true,
	"changed": true, "change": true, "elected": true, "won": true, "wins": true, "win": true, "now": true, "stepping": true, "steps": true, "step": true, "stepped": true, "am": true, "role": true, "state": true, "demoting": true, "running": true, "currently": true}

// role finds the role that the speaker takes, and the word that says so.
func (o *ownText) role() (raftdiag.Role, bool) {
	if v := &o.values[roleSlot]; v.set && !v.loose && (v.token >= o.behind || o.behind == 0) {
		if r, ok := roleIn(v.word); ok {
			if n := v.token + 1; n+1 < len(o.tokens) && o.tokens[n].kind == '>' { // state: follower => candidate
				if to, ok := roleIn(o.plain(&o.tokens[n+1])); ok {
					r = to
				}
			}
			return r, true
		}
	}
	turned, down, election, role := false, false, false, raftdiag.UnknownRole
	for i := range o.small {
		t := &o.tokens[o.small[i].token]
		if o.small[i].token < o.behind || t.isKey && t.key != roleSlot {
			continue
		}
		w := o.said(i)
		r := roleNames[w]
		if r == raftdiag.Candidate && o.said(i-1) == "pre" {
			r = raftdiag.PreCandidate
		}
		next := o.small[i].token + 1
		switch {
		case r != raftdiag.UnknownRole && next < len(o.tokens) && o.tokens[next].kind == 'n', r != raftdiag.UnknownRole && t.numbered:
			return 0, false // leader 2: somebody else
		case r != raftdiag.UnknownRole && next < len(o.tokens) && o.tokens[next].kind == '>': // candidate => leader
			turned = true
		case r != raftdiag.UnknownRole && turned && (role == raftdiag.UnknownRole || o.said(i-1) == "to" || o.tokens[max(o.small[i].token-1, 0)].kind == '>'):
			role = r
		case turns[w]:
			turned = true
			down = down || w[0] == 's' && w[1] == 't' && o.said(i+1) == "down"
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
		for i := range o.small {
			switch w := o.said(i); w {
			case "start", "starts", "starting", "started", "begin", "begins", "restarting", "kicking", "kick", "timeout", "elapsed", "timed", "triggering", "initiating", "new":
				return raftdiag.Candidate, true
			case "won", "wins", "win", "winning":
				return raftdiag.Leader, true
			}
		}
	}
	return 0, false
}

func roleIn(w []byte) (raftdiag.Role, bool) {
	w = bytes.ToLower(w)
	w = bytes.TrimPrefix(bytes.TrimPrefix(w, []byte("state")), []byte("role"))
	r, ok := roleNames[string(bytes.ReplaceAll(bytes.ReplaceAll(w, []byte("_"), nil), []byte("-"), nil))]
	return r, ok
}

// fact makes the event of a line that shows no message.
func (o *ownText) fact(m messageName, said bool, e *raftdiag.Event, row *int, more *[]item) bool {
	v := &o.values
	s := o.moods(m, false)
	if !said && o.stateMessage(e) {
		return true
	}
	if !said && o.higher(e, row) {
		return true
	}
	if o.failure(m, said, &s, e) {
		return true
	}
	if v[matchSlot].set || v[nextSlot].set {
		if o.progress(e) {
			return true
		}
	}
	state := func() {
		e.Kind = raftdiag.State
		if o.selfRole != raftdiag.UnknownRole {
			e.Role, e.Set = o.selfRole, raftdiag.HasRole
			if t := v[termSlot].token + 1; e.Role == raftdiag.Leader && v[termSlot].set && t < len(o.tokens) && o.tokens[t].kind == '>' {
				e.Role = raftdiag.Follower // "leader[2]: changing term: 2 => 3": it led in the old one
			}
		}
		put(e, raftdiag.HasTerm, &e.Term, &v[termSlot])
		put(e, raftdiag.HasCommit, &e.Commit, &v[commitSlot])
		if x := &v[voteSlot]; x.set && !x.loose {
			if n := o.nodeIn(x); n != 0 {
				e.Vote, e.Set = n, e.Set|raftdiag.HasVote
			}
		}
		if x := &v[leaderSlot]; x.set && !x.loose {
			if n := o.nodeIn(x); n != 0 {
				e.Lead, e.Set = n, e.Set|raftdiag.HasLead
			}
		}
	}
	if r, ok := o.role(); ok && !said && (o.self != 0 || o.brief()) {
		state()
		e.Role, e.Set = r, e.Set|raftdiag.HasRole
		return true
	}
	if o.entryTerm > 0 && !said && o.speaksOf("commit", "commits", "committed", "committing") { // "commits entry 7 of term 2"
		x := item{ev: raftdiag.Event{Kind: raftdiag.EntryCommitted, Set: raftdiag.HasTerm}}
		x.ev.Term = raftdiag.Term(o.entryTerm)
		*row |= paperWords
		if at := &v[commitSlot]; at.set && at.isNum {
			put(&x.ev, raftdiag.HasIndex, &x.ev.Index, at)
			*more = append(*more, x)
		} else if o.reaches(&x.ev) {
			*e = raftdiag.Event{Kind: x.ev.Kind, Set: x.ev.Set, Node: e.Node, Group: e.Group}
			e.Index, e.Term = x.ev.Index, x.ev.Term
			return true
		}
	}
	starts, stops, applies, asks, appends := false, false, false, false, false
	for i := range o.small {
		if t := o.small[i].token; o.tokens[t].isKey && !o.tells(t) {
			continue
		}
		switch w := o.said(i); w {
		case "start", "starts", "started", "starting", "restarted", "booted", "boot", "created", "initialized", "recovered":
			starts = true
		case "shutdown", "killed", "stopped", "stopping":
			stops = i < 4
		case "shutting":
			stops = true
		case "apply", "applies", "applied", "applying", "applys":
			applies = true
		case "propose", "proposes", "proposed", "proposal", "proposing", "command", "cmd":
			asks = asks || o.said(i+1) != "term"
		case "append", "appends", "appended", "appending", "persisted", "stored":
			appends = true
		}
	}
	has := func(list ...slot) bool {
		for _, x := range list {
			if v[x].set && v[x].isNum {
				return true
			}
		}
		return false
	}
	switch {
	case stops && o.self != 0 && len(o.small) < 12:
		e.Kind = raftdiag.Stopped
	case starts && !asks && o.self != 0 && has(termSlot, lastIndexSlot, commitSlot):
		e.Kind = raftdiag.Booted
		put(e, raftdiag.HasTerm, &e.Term, &v[termSlot])
		put(e, raftdiag.HasCommit, &e.Commit, &v[commitSlot])
		put(e, raftdiag.HasLast, &e.Last, &v[lastIndexSlot])
		put(e, raftdiag.HasApplied, &e.Applied, &v[appliedSlot])
		if !e.Has(raftdiag.HasLast) {
			o.endOfLog(e)
		}
	case applies && has(indexSlot, appliedSlot):
		e.Kind = raftdiag.Applied
		put(e, raftdiag.HasIndex, &e.Index, &v[indexSlot])
		put(e, raftdiag.HasIndex, &e.Index, &v[appliedSlot])
	case applies && o.reaches(e):
		e.Kind = raftdiag.Applied
	case asks && has(indexSlot):
		e.Kind = raftdiag.Proposed
		put(e, raftdiag.HasIndex, &e.Index, &v[indexSlot])
		put(e, raftdiag.HasTerm, &e.Term, &v[termSlot])
	case has(lastIndexSlot) || o.endOfLog(e):
		e.Kind = raftdiag.LogRow
		put(e, raftdiag.HasLast, &e.Last, &v[lastIndexSlot])
		put(e, raftdiag.HasCommit, &e.Commit, &v[commitSlot])
		put(e, raftdiag.HasApplied, &e.Applied, &v[appliedSlot])
	case has(commitSlot) && !applies:
		state()
	case has(appliedSlot):
		e.Kind = raftdiag.Applied
		put(e, raftdiag.HasIndex, &e.Index, &v[appliedSlot])
	case o.newEntries(e):
	case appends && has(indexSlot):
		e.Kind = raftdiag.LogRow
		put(e, raftdiag.HasLast, &e.Last, &v[indexSlot])
	case v[leaderSlot].set && o.nodeIn(&v[leaderSlot]) != 0, v[voteSlot].set && !v[voteSlot].loose && o.nodeIn(&v[voteSlot]) != 0,
		has(termSlot) && o.self != 0 && len(o.small) < 14:
		if x := &v[leaderSlot]; x.set && o.nodeIn(x) != 0 {
			x.loose = false
		}
		state()
	default:
		return false
	}
	return e.Kind != raftdiag.NoKind
}

// progress reads what a leader knows of a peer: "nextIndex[2]: 3, matchIndex[2]:
// 2", "Peer[id=1, nextIndex=3, matchIndex=2]".
func (o *ownText) progress(e *raftdiag.Event) bool {
	v := &o.values
	peer := raftdiag.NodeID(0)
	switch {
	case v[nextSlot].isOf:
		peer = nodeNamed(v[nextSlot].of)
	case v[matchSlot].isOf:
		peer = nodeNamed(v[matchSlot].of)
	case v[peerSlot].set:
		peer = o.nodeIn(&v[peerSlot])
	case v[selfSlot].set && v[selfSlot].deep:
		peer = o.nodeIn(&v[selfSlot])
	}
	if peer == 0 {
		if from, to, _ := o.ends(); to != 0 && !v[nextSlot].loose {
			peer = to
		} else if from != 0 && !v[nextSlot].loose {
			peer = from
		}
	}
	if peer == 0 {
		for i := o.behind; i < len(o.tokens); i++ { // progress of follower 2
			if w := o.word1(i); w == "of" || w == "for" || w == "peer" || w == "follower" {
				if x, next := o.nodeAt(i + 1); next > 0 {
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
	put(e, raftdiag.HasMatch, &e.Match, &v[matchSlot])
	put(e, raftdiag.HasNext, &e.Next, &v[nextSlot])
	return e.Set != raftdiag.HasPeer
}

// endOfLog reads "log ends at 5" and "last log at 4".
func (o *ownText) endOfLog(e *raftdiag.Event) bool {
	for i := 0; i+2 < len(o.small); i++ {
		if o.said(i) == "log" && (o.said(i+1) == "ends" || o.said(i+1) == "end") && (o.said(i+2) == "at" || o.said(i+2) == "is") {
			if next := o.small[i+2].token + 1; next < len(o.tokens) && o.tokens[next].kind == 'n' {
				e.Last, e.Set = raftdiag.Index(o.tokens[next].num), e.Set|raftdiag.HasLast
				return true
			}
		}
	}
	return false
}

// reaches reads "applied up to 5", "applies entry 5".
func (o *ownText) reaches(e *raftdiag.Event) bool {
	o.upTo(e)
	if e.Has(raftdiag.HasIndex) {
		return true
	}
	for i := 1; i < len(o.tokens); i++ {
		if t := &o.tokens[i]; t.kind == 'n' && t.numbered && (o.word1(i-1) == "entry" || o.word1(i-1) == "log") {
			e.Index, e.Set = raftdiag.Index(t.num), e.Set|raftdiag.HasIndex
			return true
		}
	}
	return false
}

// failure reads what did not work: a message that could not be sent, a write of
// the log, a proposal.
func (o *ownText) failure(m messageName, said bool, s *sentenceMood, e *raftdiag.Event) bool {
	if !s.has(fails) && !s.has(refusing) {
		return false
	}
	asks, stores, late := false, false, false
	for i := range o.small {
		switch w := o.said(i); w {
		case "propose", "proposal", "proposing", "command", "cmd", "client":
			asks = asks || o.said(i+1) != "term"
		case "persist", "persisting", "save", "saving", "write", "writing", "fsync", "storage", "disk", "append":
			stores = !said && (stores || i < 8)
		case "timed", "timeout":
			late = true
		}
	}
	if x := o.values[indexSlot]; !said && !asks && x.isNum && s.has(fails) && o.speaksOf("commit", "apply", "applying", "committing", "applied") {
		e.Kind, e.Index, e.Set = raftdiag.ApplyFailed, raftdiag.Index(x.num), raftdiag.HasIndex|raftdiag.HasText
		e.Text = string(bytes.ToValidUTF8(o.text[:min(len(o.text), maxText)], []byte("?")))
		return true
	}
	_, to, _ := o.ends()
	if to == 0 && o.values[peerSlot].set {
		to = o.nodeIn(&o.values[peerSlot])
	}
	text := o.text
	if i := bytes.Index(text, []byte(": ")); i > 0 && i < len(text)-2 {
		text = text[i+2:]
	}
	tell := func() {
		e.Text, e.Set = string(bytes.ToValidUTF8(text[:min(len(text), maxText)], []byte("?"))), e.Set|raftdiag.HasText
	}
	switch trouble := troubleOf(o.text); {
	case to != 0 && s.has(fails) && (said || s.has(outgoing) || trouble > raftdiag.NoTrouble && trouble < raftdiag.UnclearTrouble):
		e.Kind, e.Peer, e.To, e.Set = raftdiag.SendFailed, to, to, raftdiag.HasPeer|raftdiag.HasTo
		if o.self != 0 {
			e.From, e.Set = o.self, e.Set|raftdiag.HasFrom
		}
		if said && !m.plain {
			e.Type, e.Set = m.of, e.Set|raftdiag.HasType
			if m.answer {
				e.Type = answers[m.of]
			}
		}
		tell()
	case asks && late:
		e.Kind = raftdiag.ProposalTimedOut
		tell()
	case asks && (!said || m.of == raftdiag.MsgProp):
		e.Kind = raftdiag.ProposalDropped
		tell()
	case stores && s.has(fails):
		e.Kind = raftdiag.StorageFailed
		tell()
	default:
		return false
	}
	return true
}

// stateMessage reads a peer's state that came as a message: "message {term: 51,
// vote: 1, state: candidate} from 1". A candidate that votes for itself asks for
// votes; a follower's vote is its answer.
func (o *ownText) stateMessage(e *raftdiag.Event) bool {
	v := &o.values
	role, ok := roleIn(v[roleSlot].word)
	from, to, _ := o.ends()
	if !ok || !v[roleSlot].deep || from == 0 || to != 0 || !v[termSlot].deep {
		return false
	}
	e.Kind, e.Set = raftdiag.Received, raftdiag.HasType
	switch vote := o.nodeIn(&v[voteSlot]); {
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
	o.between(from, to, e)
	put(e, raftdiag.HasTerm, &e.Term, &v[termSlot])
	return true
}

// speaksOf reports whether one of the small words stands in the line.
func (o *ownText) speaksOf(words ...string) bool {
	for i := range o.small {
		if slices.Contains(words, o.said(i)) {
			return true
		}
	}
	return false
}

// higher reads "New term (7) discovered from candidate 2", and its like: a
// candidate's request brought the term.
func (o *ownText) higher(e *raftdiag.Event, row *int) bool {
	v := &o.values[termSlot]
	from, _, _ := o.ends()
	if !v.isNum || from == 0 || !o.speaksOf("discovered", "higher", "newer", "new", "greater", "larger", "bigger") {
		return false
	}
	*row |= paperWords
	e.Kind, e.Type, e.Set = raftdiag.Received, raftdiag.MsgVote, raftdiag.HasType
	if !o.speaksOf("candidate", "vote") {
		e.Type = raftdiag.MsgApp
		if !o.speaksOf("leader") {
			return false
		}
	}
	o.between(from, 0, e)
	put(e, raftdiag.HasTerm, &e.Term, v)
	return true
}

// newEntries reads "Persisting 3 new entries": what a Ready gives to store.
func (o *ownText) newEntries(e *raftdiag.Event) bool {
	for i := 0; i+2 < len(o.tokens); i++ {
		if t := &o.tokens[i]; t.kind == 'n' && t.numbered && o.word1(i+1) == "new" && o.word1(i+2) == "entries" {
			e.Kind, e.Entries, e.Set = raftdiag.Ready, t.num, raftdiag.HasEntries
			return true
		}
	}
	return false
}

// brief reports whether a line without a speaker is short enough to be a log's
// and no tale: "Became leader for term 7".
func (o *ownText) brief() bool {
	if len(o.small) > 14 {
		return false
	}
	for i := range min(len(o.small), 4) {
		if w := o.said(i); turns[w] || roleNames[w] != raftdiag.UnknownRole || w == "election" {
			return true
		}
	}
	return false
}
