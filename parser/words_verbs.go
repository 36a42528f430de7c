package parser

import "github.com/raftdiag/raftdiag"

// A mood is what a small word says of a message.
type mood uint8

const (
	noMood    mood = iota
	outgoing       // send, reply, broadcast
	incoming       // receive, handle
	granting       // grant, accept, succeed
	refusing       // reject, deny
	fails          // fail, could not, timed out
	answering      // reply, response: a message's name, or what is done
)

var moods = map[string]mood{
	"send": outgoing, "sends": outgoing, "sending": outgoing, "sent": outgoing, "snd": outgoing, "broadcast": outgoing, "broadcasts": outgoing, "broadcasting": outgoing,
	"dispatch": outgoing, "dispatching": outgoing, "transmit": outgoing, "emit": outgoing, "issue": outgoing, "issuing": outgoing, "asks": outgoing, "asking": outgoing, "ask": outgoing,
	"requesting": outgoing, "requests": outgoing, "requested": outgoing, "replicating": outgoing, "outgoing": outgoing, "outbound": outgoing,
	"got": incoming, "get": incoming, "gets": incoming, "getting": incoming, "rcv": incoming, "rcvd": incoming, "handle": incoming, "handles": incoming, "handling": incoming, "handled": incoming,
	"process": incoming, "processing": incoming, "processed": incoming, "incoming": incoming, "invoked": incoming, "inbound": incoming, "arrived": incoming, "arrives": incoming, "hear": incoming, "heard": incoming,
	"grant": granting, "grants": granting, "granted": granting, "granting": granting, "accept": granting, "accepts": granting, "accepted": granting, "accepting": granting,
	"success": granting, "succeeds": granting, "succeeded": granting, "succeed": granting, "successful": granting, "successfully": granting, "approve": granting, "approved": granting, "ok": granting,
	"reject": refusing, "rejects": refusing, "rejected": refusing, "rejecting": refusing, "rejection": refusing, "refuse": refusing, "refuses": refusing, "refused": refusing, "refusing": refusing,
	"deny": refusing, "denies": refusing, "denied": refusing, "denying": refusing, "decline": refusing, "declines": refusing, "declined": refusing, "mismatch": refusing, "conflict": refusing,
	"fail": fails, "fails": fails, "failed": fails, "failure": fails, "failing": fails, "error": fails, "cannot": fails, "unable": fails, "unreachable": fails, "timeout": fails, "dropped": fails, "dropping": fails,
	"reply": answering, "replies": answering, "replying": answering, "replied": answering, "response": answering, "responses": answering, "resp": answering, "respond": answering, "responds": answering,
	"responding": answering, "responded": answering, "result": answering, "results": answering, "ack": answering, "acks": answering, "acked": answering, "acknowledged": answering, "answer": answering, "answers": answering, "answering": answering,
}

// moodOf is the mood of a small word. Who types "recieve" or "recevie" means
// receive.
func moodOf(w string) mood {
	if m := moods[w]; m != noMood {
		return m
	}
	if len(w) >= 4 && len(w) <= 10 && w[:3] == "rec" {
		for _, c := range w[3:] {
			if c == 'v' {
				return incoming
			}
		}
	}
	return noMood
}

// A sentenceMood is what a line's small words say of a message.
type sentenceMood struct {
	said [answering + 1]int // the place of the first word of each mood, from 1; 0 for none
}

// A message's name in a line.
type messageName struct {
	of     raftdiag.MessageType // the request
	at     int                  // its first small word
	to     int                  // behind its last
	answer bool                 // it is the answer to it
	plain  bool                 // its words are those of a sentence: vote for 2
}

// message finds the name of a message: AppendEntriesRequest, "append entries
// reply", VoteRequest, RequestVoteArgs, heartbeat, InstallSnapshot.
func (o *ownText) message() (m messageName, ok bool) {
	for i := 0; i < len(o.small); i++ {
		if t := o.small[i].token; t < o.behind || o.tokens[t].isKey && !o.opens(t) {
			continue // VOTE S1 ...: a topic is no message's name
		}
		w, next := o.said(i), o.joins(i)
		switch w {
		case "append", "log", "replicate", "replication", "entries":
			switch {
			case w == "append" && appendNouns[next]:
				m = messageName{of: raftdiag.MsgApp, at: i, to: i + 2}
			case w == "log" && (next == "append" || next == "replication"), w == "replicate" && appendNouns[next] && next != "log" && next != "logs",
				w == "replication" && (next == "request" || next == "response"):
				m = messageName{of: raftdiag.MsgApp, at: i, to: i + 2}
			}
		case "msg":
			if next == "app" {
				m = messageName{of: raftdiag.MsgApp, at: i, to: i + 2}
			}
		case "msgapp", "appendentries", "appendentry", "appendrequest":
			m = messageName{of: raftdiag.MsgApp, at: i, to: i + 1}
		case "ae":
			if next != "" && appendNouns[next] {
				m = messageName{of: raftdiag.MsgApp, at: i, to: i + 2}
			}
		case "heartbeat", "heartbeats":
			m = messageName{of: raftdiag.MsgHeartbeat, at: i, to: i + 1}
			if next == "timeout" || next == "interval" || next == "timer" || next == "quorum" || next == "thread" {
				m.of = 0
				continue
			}
		case "heart":
			if next == "beat" {
				m = messageName{of: raftdiag.MsgHeartbeat, at: i, to: i + 2}
			}
		case "install", "snapshot":
			if w == "install" && next == "snapshot" || w == "snapshot" && (next == "request" || next == "response" || next == "chunk") {
				m = messageName{of: raftdiag.MsgSnap, at: i, to: i + 2}
			}
		case "forward", "forwards", "forwarding", "forwarded":
			if forwards[next] {
				m = messageName{of: raftdiag.MsgProp, at: i, to: i + 2}
			}
		case "poll":
			if next == "request" || next == "response" {
				m = messageName{of: raftdiag.MsgPreVote, at: i, to: i + 1}
			}
		case "vote", "votes", "voting", "voted", "requestvote", "voterequest", "prevote":
			m = messageName{of: raftdiag.MsgVote, at: i, to: i + 1}
			if w == "prevote" {
				m.of = raftdiag.MsgPreVote
			}
			for before := o.said(m.at - 1); before == "pre" || before == "request" || before == "req"; before = o.said(m.at - 1) {
				if before == "pre" {
					m.of = raftdiag.MsgPreVote
				}
				m.at--
			}
			switch {
			case m.at < i, w == "requestvote", w == "voterequest", voteNouns[next]:
			default:
				m.plain = true
			}
		}
		if m.of != 0 {
			break
		}
	}
	if m.of == 0 {
		return m, false
	}
	m.answer = moodOf(o.said(m.to-1)) == answering
	for n := m.to; n < len(o.small) && n < m.to+2 && !m.answer; n++ {
		switch w := o.said(n); {
		case moodOf(w) == answering:
			m.answer = true
		case !messageTails[w]:
			return m, true
		}
		m.to = n + 1
	}
	return m, true
}

// joins is the small word behind i, if nothing but a blank or a hyphen parts them:
// /vote/request is a path.
func (o *ownText) joins(i int) string {
	if i+1 >= len(o.small) {
		return ""
	}
	for _, c := range o.text[o.small[i].end:o.small[i+1].at] {
		if c != ' ' && c != '_' && c != '-' {
			return ""
		}
	}
	return o.said(i + 1)
}

// opens reports whether a record's fields stand behind the token: msg:
// AppendEntries {...}.
func (o *ownText) opens(i int) bool {
	if i+2 < len(o.tokens) && (o.tokens[i+1].kind == ':' || o.tokens[i+1].kind == '=') {
		i++
	}
	return i+1 < len(o.tokens) && isOpen(o.tokens[i+1].kind)
}

// forwards are what a follower passes on to its leader.
var forwards = map[string]bool{"command": true, "commands": true, "cmd": true, "proposal": true, "proposals": true, "request": true, "req": true, "write": true, "entry": true}

var appendNouns = map[string]bool{"entries": true, "entry": true, "request": true, "req": true, "rpc": true, "response": true, "resp": true, "reply": true, "result": true,
	"args": true, "log": true, "logs": true, "msg": true, "message": true, "ack": true}

var voteNouns = map[string]bool{"request": true, "req": true, "requests": true, "rpc": true, "response": true, "resp": true, "reply": true, "result": true, "args": true, "ack": true, "msg": true}

// messageTails may stand within a message's name, before what says that it is an
// answer.
var messageTails = map[string]bool{"entries": true, "entry": true, "rpc": true, "request": true, "req": true, "args": true, "log": true, "msg": true, "message": true}

// mood notes what the line's small words say, but for those of the message's own
// name and of fields' names.
func (o *ownText) moods(m messageName, named bool) (s sentenceMood) {
	for i := range o.small {
		if t := o.small[i].token; named && i >= m.at && i < m.to || o.tokens[t].isKey && !o.tells(t) {
			continue
		}
		w := o.said(i)
		at := moodOf(w)
		if w == "not" && (moodOf(o.said(i+1)) == granting || o.said(i+1) == "grant") {
			at = refusing
		} else if at == granting && o.said(i-1) == "not" {
			continue
		} else if w == "timed" && o.said(i+1) == "out" || w == "could" && o.said(i+1) == "not" {
			at = fails
		}
		if at != noMood && s.said[at] == 0 {
			s.said[at] = i + 1
		}
	}
	return s
}

// tells reports whether a sentence or fields, and no value, follow the colon behind a token:
// "command refused: not the leader", "started: term=1".
func (o *ownText) tells(i int) bool {
	if i+3 >= len(o.tokens) || o.tokens[i+1].kind != ':' || o.tokens[i+2].kind != 'w' {
		return false
	}
	return o.tokens[i+2].isKey || o.tokens[i+3].kind == 'w' && !o.tokens[i+3].isKey
}

func (s *sentenceMood) has(m mood) bool { return s.said[m] > 0 }

// first reports whether the one mood is said, and before the other.
func (s *sentenceMood) first(a, b mood) bool {
	return s.said[a] > 0 && (s.said[b] == 0 || s.said[a] < s.said[b])
}
