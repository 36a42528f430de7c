package freeform

import (
	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// NodeNouns are what programs call a node, also cut short: S2, node-2, peer 2.
var NodeNouns = map[string]bool{"node": true, "server": true, "peer": true, "replica": true, "member": true, "raft": true, "s": true, "n": true, "p": true, "srv": true, "svr": true,
	"host": true, "instance": true, "voter": true, "follower": true, "leader": true, "candidate": true, "id": true, "r": true, "srvr": true, "raftserver": true, "raftnode": true, "me": true, "kv": true, "port": true}

// NodeID converts a number that a program uses for a node. 0 is a node too.
func NodeID(n uint64) raftdiag.NodeID {
	if n == 0 {
		return raftdiag.NodeZero
	}
	return raftdiag.NodeID(n)
}

// nodeAt reads a node at a token: 2, S2, node-2, "node 2", #2, Member{id=2, ...}.
// It returns the token after it, or 0 if there is none.
func (l *Line) nodeAt(i int) (raftdiag.NodeID, int) {
	for ; i < len(l.Tokens); i++ {
		switch t := &l.Tokens[i]; {
		case t.Kind == '#' || t.Kind == '[' || t.Kind == '(' || t.Kind == ':' || t.Kind == '=':
			continue
		case t.Kind == 'n' && t.HasNumber:
			return NodeID(t.num), i + 1
		case t.Kind != 'w':
			return 0, 0
		case t.HasNumber && (NodeNouns[l.subword(t.FirstSubword)] || t.EndSubword == t.FirstSubword+1 && !nonNodeWords[l.subword(t.FirstSubword)]):
			return NodeID(t.num), i + 1
		case l.isFollowedByFields(i):
			for k := i + 2; k < len(l.Tokens) && k < i+8; k++ { // Member{id=2, ...}
				if s := l.Tokens[k].Key; s != selfKey && s != peerKey {
					continue
				}
				if v, n := l.valueAt(k + 1); n > 0 && v.isNum {
					return NodeID(v.num), n
				}
			}
			return 0, 0
		case t.EndSubword > t.FirstSubword && (NodeNouns[l.subword(t.EndSubword-1)] || articles[l.subword(t.FirstSubword)]):
			continue
		default:
			return 0, 0
		}
	}
	return 0, 0
}

var articles = map[string]bool{"the": true, "a": true, "raft": true, "new": true, "leader": true, "candidate": true}

// nonNodeWords are words whose number is no node's: T5 is a term.
var nonNodeWords = map[string]bool{"t": true, "term": true, "index": true, "i": true, "idx": true, "v": true, "entry": true, "log": true, "x": true}

// findSelf finds the logging node at the start of its line:
//
//	[2] ..., [node 2] ..., S2 ..., Node 2 ..., candidate[1]: ..., RaftServer{2-orders}
//
// and after a time of day, a counter and a topic. It returns the token after it.
func (l *Line) findSelf() (n raftdiag.NodeID, behind int) {
	l.selfRole, l.selfTerm, l.isSelfUncertain = raftdiag.UnknownRole, 0, false
	i := 0
	_, clockEnd := stamp.ReadTimeOfDay(l.text) // no envelope takes a time without a date
	for i < len(l.Tokens) && l.Tokens[i].Start < clockEnd {
		i++
	}
	for end := min(i+3, len(l.Tokens)); i < end; { // 012345 VOTE S2 ...
		t := &l.Tokens[i]
		topic := t.Kind == 'w' && t.End-t.Start <= 5 && t.End-t.Start >= 3 && isUpperCase(l.text[t.Start:t.End]) && i+1 < len(l.Tokens) && l.Tokens[i+1].Kind == 'w' &&
			(l.Tokens[i+1].HasNumber || l.isNodeAndNumber(i+1))
		if !(i == 0 && t.Kind == 'n' && i+1 < len(l.Tokens) && l.Tokens[i+1].Kind == 'w') && !topic {
			break
		}
		i++
	}
	first := i
	for end := min(i+10, len(l.Tokens)); i < end; i++ {
		t := &l.Tokens[i]
		k := func(d int) *Token {
			if i+d < len(l.Tokens) {
				return &l.Tokens[i+d]
			}
			return &Token{}
		}
		switch {
		case t.Kind == '[' || t.Kind == '(':
			// [2], [node 2], [S2], [Port: 45501, ...]
			if id, next := l.nodeAt(i + 1); id != 0 && next > 0 && next < len(l.Tokens) && (l.Tokens[next].Kind == ']' || l.Tokens[next].Kind == ')' || l.Tokens[next].Kind == ',') {
				l.isSelfUncertain = l.Tokens[i+1].Kind == 'n'
				return id, next + 1
			}
			continue
		case t.Kind == ']' || t.Kind == ')' || t.Kind == '-' || t.Kind == ':' || t.Kind == '|' || t.Kind == ',':
			continue
		case t.Kind != 'w':
			return 0, 0
		case t.Key == selfKey && t.isKey:
			if v, next := l.valueAt(i + 1); next > 0 && v.isNum {
				return NodeID(v.num), next
			} else if next > 0 && v.token < len(l.Tokens) && l.Tokens[v.token].HasNumber {
				return NodeID(l.Tokens[v.token].num), next
			}
			return 0, 0
		case t.HasNumber && NodeNouns[l.subword(t.FirstSubword)] && t.EndSubword == t.FirstSubword+1:
			return NodeID(t.num), l.readSelfRole(i + 1)
		case (NodeNouns[l.subword(t.EndSubword-1)] || t.Key == roleKey) && (k(1).Kind == '[' || k(1).Kind == '{' || k(1).Kind == '(') && k(2).Kind == 'n' && k(2).HasNumber:
			// candidate[1]: ..., RaftServer{2-orders}
			l.selfRole = roleNames[l.subword(t.FirstSubword)]
			for next := i + 3; next < len(l.Tokens) && next < i+12; next++ {
				if c := l.Tokens[next].Kind; c == ']' || c == '}' || c == ')' {
					return NodeID(k(2).num), next + 1
				}
			}
			return NodeID(k(2).num), i + 3
		case i == first && l.isNodeAndNumber(i):
			return NodeID(k(1).num), i + 2
		case i > 0 && (l.Tokens[i-1].Kind == '[' || l.Tokens[i-1].Kind == '{'):
			continue // a word in brackets: a module, a thread
		default:
			return 0, 0
		}
	}
	return 0, 0
}

// isNodeAndNumber reports whether the tokens from i on name a node as in "Server 2".
func (l *Line) isNodeAndNumber(i int) bool {
	t := &l.Tokens[i]
	return NodeNouns[l.subword(t.FirstSubword)] && t.EndSubword == t.FirstSubword+1 && i+1 < len(l.Tokens) && l.Tokens[i+1].Kind == 'n' && l.Tokens[i+1].HasNumber
}

func isUpperCase(s []byte) bool {
	for _, c := range s {
		if c >= 'a' && c <= 'z' || c == '_' {
			return false
		}
	}
	return true
}

// findEnds finds the sender and the receiver of a message: S1 -> S2, "to 2", "from node 3".
func (l *Line) findEnds() (from, to raftdiag.NodeID, arrow byte) {
	for i := range l.Tokens {
		t := &l.Tokens[i]
		if (t.Kind == '>' || t.Kind == '<') && i > 0 && !l.Tokens[i-1].isKey {
			left, right := raftdiag.NodeID(0), raftdiag.NodeID(0)
			if b := &l.Tokens[i-1]; b.Kind == 'w' && b.HasNumber && !nonNodeWords[l.subword(b.FirstSubword)] {
				left = NodeID(b.num)
			} else if b.Kind == 'n' && b.HasNumber && i < 6 {
				left = NodeID(b.num)
			} else if (b.Kind == ']' || b.Kind == ')') && i > 1 && l.Tokens[i-2].HasNumber {
				left = NodeID(l.Tokens[i-2].num)
			}
			if x, next := l.nodeAt(i + 1); next > 0 {
				right = x
			}
			if left == 0 && l.self != 0 && l.Tokens[min(i+1, len(l.Tokens)-1)].Kind != 'n' {
				left = l.self // [1] AppendEntries -> [2]
			}
			if left != 0 && right != 0 {
				if t.Kind == '<' {
					return right, left, '<'
				}
				return left, right, '>'
			}
		}
	}
	for i := range l.Tokens {
		t := &l.Tokens[i]
		if t.Kind != 'w' || t.EndSubword != t.FirstSubword+1 {
			continue
		}
		switch l.subword(t.FirstSubword) {
		case "to", "towards":
			if x, next := l.nodeAt(i + 1); next > 0 && to == 0 && !l.isNumberPreposition(i) {
				to = x
			}
		case "from", "by":
			if x, next := l.nodeAt(i + 1); next > 0 && from == 0 && !l.isNumberPreposition(i) {
				from = x
			}
		}
	}
	return from, to, 0
}

// isNumberPreposition reports whether "to" or "from" at i speaks of a number and not of a
// node: "from 4 to 5", "term to 7", "up to 3".
func (l *Line) isNumberPreposition(i int) bool {
	if b := l.firstSubword(i - 1); b == "up" || b == "equal" || b == "index" || b == "term" || b == "advanced" || b == "updated" || b == "changed" || b == "set" {
		return true
	}
	if i > 0 && l.Tokens[i-1].Kind == 'w' && l.Tokens[i-1].Key != noKey && !l.Tokens[i-1].isKey && l.Tokens[i-1].Key != errKey && l.Tokens[i-1].Key != voteKey && l.Tokens[i-1].Key != EntriesKey && l.Tokens[i-1].Key != commitKey {
		return true
	}
	if l.firstSubword(i) == "from" && i+3 < len(l.Tokens) && l.Tokens[i+1].Kind == 'n' && l.firstSubword(i+2) == "to" && l.Tokens[i+3].Kind == 'n' {
		return true
	}
	return l.firstSubword(i) == "to" && i > 1 && l.Tokens[i-1].Kind == 'n' && l.firstSubword(i-2) == "from"
}

// readSelfRole reads the logging node's role where it is after its name, "S2 [Leader:
// 16]", with its term, and returns the token after it.
func (l *Line) readSelfRole(i int) int {
	if i+2 >= len(l.Tokens) || !IsOpenBracket(l.Tokens[i].Kind) || l.Tokens[i+1].Kind != 'w' || roleNames[l.firstSubword(i+1)] == raftdiag.UnknownRole {
		return i
	}
	for end := i + 2; end < len(l.Tokens) && end < i+6; end++ {
		switch t := &l.Tokens[end]; t.Kind {
		case 'n':
			l.selfTerm = raftdiag.Term(t.num)
		case ']', ')', '}':
			l.selfRole = roleNames[l.firstSubword(i+1)]
			return end + 1
		}
	}
	return i
}
