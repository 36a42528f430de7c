package parser

import "github.com/raftdiag/raftdiag"

// nodeNouns are what programs call a node, also cut short: S2, node-2, peer 2.
var nodeNouns = map[string]bool{"node": true, "server": true, "peer": true, "replica": true, "member": true, "raft": true, "s": true, "n": true, "p": true, "srv": true, "svr": true,
	"host": true, "instance": true, "voter": true, "follower": true, "leader": true, "candidate": true, "id": true, "r": true, "srvr": true, "raftserver": true, "raftnode": true, "me": true, "kv": true, "port": true}

// nodeNamed is a node's number as its program writes it; 0 is a node too.
func nodeNamed(n uint64) raftdiag.NodeID {
	if n == 0 {
		return raftdiag.NodeZero
	}
	return raftdiag.NodeID(n)
}

// nodeAt reads a node at a token: 2, S2, node-2, "node 2", #2, Member{id=2, ...}.
// It answers the token behind it, or 0 if there is none.
func (o *ownText) nodeAt(i int) (raftdiag.NodeID, int) {
	for ; i < len(o.tokens); i++ {
		switch t := &o.tokens[i]; {
		case t.kind == '#' || t.kind == '[' || t.kind == '(' || t.kind == ':' || t.kind == '=':
			continue
		case t.kind == 'n' && t.numbered:
			return nodeNamed(t.num), i + 1
		case t.kind != 'w':
			return 0, 0
		case t.numbered && (nodeNouns[o.said(t.from)] || t.to == t.from+1 && !notNodes[o.said(t.from)]):
			return nodeNamed(t.num), i + 1
		case o.opens(i):
			for k := i + 2; k < len(o.tokens) && k < i+8; k++ { // Member{id=2, ...}
				if s := o.tokens[k].key; s != selfSlot && s != peerSlot {
					continue
				}
				if v, n := o.valueAt(k + 1); n > 0 && v.isNum {
					return nodeNamed(v.num), n
				}
			}
			return 0, 0
		case t.to > t.from && (nodeNouns[o.said(t.to-1)] || articles[o.said(t.from)]):
			continue
		default:
			return 0, 0
		}
	}
	return 0, 0
}

var articles = map[string]bool{"the": true, "a": true, "raft": true, "new": true, "leader": true, "candidate": true}

// notNodes are words whose number is no node's: T5 is a term.
var notNodes = map[string]bool{"t": true, "term": true, "index": true, "i": true, "idx": true, "v": true, "entry": true, "log": true, "x": true}

// speaker finds the node that says so at the head of its line:
//
//	[2] ..., [node 2] ..., S2 ..., Node 2 ..., candidate[1]: ..., RaftServer{2-orders}
//
// and behind a counter and a topic. It answers the token behind it.
func (o *ownText) speaker() (n raftdiag.NodeID, behind int) {
	o.selfRole, o.selfTerm, o.faint = raftdiag.UnknownRole, 0, false
	i := 0
	for i < len(o.tokens) && i < 3 { // 012345 VOTE S2 ...
		t := &o.tokens[i]
		topic := t.kind == 'w' && t.end-t.at <= 5 && t.end-t.at >= 3 && upperCase(o.text[t.at:t.end]) && i+1 < len(o.tokens) && o.tokens[i+1].kind == 'w' &&
			(o.tokens[i+1].numbered || o.isNodeAndNumber(i+1))
		if !(i == 0 && t.kind == 'n' && i+1 < len(o.tokens) && o.tokens[i+1].kind == 'w') && !topic {
			break
		}
		i++
	}
	first := i
	for end := min(i+10, len(o.tokens)); i < end; i++ {
		t := &o.tokens[i]
		k := func(d int) *token {
			if i+d < len(o.tokens) {
				return &o.tokens[i+d]
			}
			return &token{}
		}
		switch {
		case t.kind == '[' || t.kind == '(':
			// [2], [node 2], [S2], [Port: 45501, ...]
			if id, next := o.nodeAt(i + 1); id != 0 && next > 0 && next < len(o.tokens) && (o.tokens[next].kind == ']' || o.tokens[next].kind == ')' || o.tokens[next].kind == ',') {
				o.faint = o.tokens[i+1].kind == 'n'
				return id, next + 1
			}
			continue
		case t.kind == ']' || t.kind == ')' || t.kind == '-' || t.kind == ':' || t.kind == '|' || t.kind == ',':
			continue
		case t.kind != 'w':
			return 0, 0
		case t.key == selfSlot && t.isKey:
			if v, next := o.valueAt(i + 1); next > 0 && v.isNum {
				return nodeNamed(v.num), next
			} else if next > 0 && v.token < len(o.tokens) && o.tokens[v.token].numbered {
				return nodeNamed(o.tokens[v.token].num), next
			}
			return 0, 0
		case t.numbered && nodeNouns[o.said(t.from)] && t.to == t.from+1:
			return nodeNamed(t.num), o.standing(i + 1)
		case (nodeNouns[o.said(t.to-1)] || t.key == roleSlot) && (k(1).kind == '[' || k(1).kind == '{' || k(1).kind == '(') && k(2).kind == 'n' && k(2).numbered:
			// candidate[1]: ..., RaftServer{2-orders}
			o.selfRole = roleNames[o.said(t.from)]
			for next := i + 3; next < len(o.tokens) && next < i+12; next++ {
				if c := o.tokens[next].kind; c == ']' || c == '}' || c == ')' {
					return nodeNamed(k(2).num), next + 1
				}
			}
			return nodeNamed(k(2).num), i + 3
		case i == first && o.isNodeAndNumber(i):
			return nodeNamed(k(1).num), i + 2
		case i > 0 && (o.tokens[i-1].kind == '[' || o.tokens[i-1].kind == '{'):
			continue // a word in brackets: a module, a thread
		default:
			return 0, 0
		}
	}
	return 0, 0
}

// isNodeAndNumber reports whether the tokens from i on name a node as in "Server 2".
func (o *ownText) isNodeAndNumber(i int) bool {
	t := &o.tokens[i]
	return nodeNouns[o.said(t.from)] && t.to == t.from+1 && i+1 < len(o.tokens) && o.tokens[i+1].kind == 'n' && o.tokens[i+1].numbered
}

func upperCase(s []byte) bool {
	for _, c := range s {
		if c >= 'a' && c <= 'z' || c == '_' {
			return false
		}
	}
	return true
}

// ends finds who a message is from and to: S1 -> S2, "to 2", "from node 3", and
// fields that say so.
func (o *ownText) ends() (from, to raftdiag.NodeID, arrow byte) {
	for i := range o.tokens {
		t := &o.tokens[i]
		if (t.kind == '>' || t.kind == '<') && i > 0 && !o.tokens[i-1].isKey {
			left, right := raftdiag.NodeID(0), raftdiag.NodeID(0)
			if b := &o.tokens[i-1]; b.kind == 'w' && b.numbered && !notNodes[o.said(b.from)] {
				left = nodeNamed(b.num)
			} else if b.kind == 'n' && b.numbered && i < 6 {
				left = nodeNamed(b.num)
			} else if (b.kind == ']' || b.kind == ')') && i > 1 && o.tokens[i-2].numbered {
				left = nodeNamed(o.tokens[i-2].num)
			}
			if x, next := o.nodeAt(i + 1); next > 0 {
				right = x
			}
			if left == 0 && o.self != 0 && o.tokens[min(i+1, len(o.tokens)-1)].kind != 'n' {
				left = o.self // [1] AppendEntries -> [2]
			}
			if left != 0 && right != 0 {
				if t.kind == '<' {
					return right, left, '<'
				}
				return left, right, '>'
			}
		}
	}
	for i := range o.tokens {
		t := &o.tokens[i]
		if t.kind != 'w' || t.to != t.from+1 {
			continue
		}
		switch o.said(t.from) {
		case "to", "towards":
			if x, next := o.nodeAt(i + 1); next > 0 && to == 0 && !o.number(i) {
				to = x
			}
		case "from", "by":
			if x, next := o.nodeAt(i + 1); next > 0 && from == 0 && !o.number(i) {
				from = x
			}
		}
	}
	return from, to, 0
}

// number reports whether "to" or "from" at i speaks of a number and not of a
// node: "from 4 to 5", "term to 7", "up to 3".
func (o *ownText) number(i int) bool {
	if b := o.word1(i - 1); b == "up" || b == "equal" || b == "index" || b == "term" || b == "advanced" || b == "updated" || b == "changed" || b == "set" {
		return true
	}
	if i > 0 && o.tokens[i-1].kind == 'w' && o.tokens[i-1].key != noSlot && !o.tokens[i-1].isKey && o.tokens[i-1].key != errSlot && o.tokens[i-1].key != voteSlot && o.tokens[i-1].key != entriesSlot && o.tokens[i-1].key != commitSlot {
		return true
	}
	if o.word1(i) == "from" && i+3 < len(o.tokens) && o.tokens[i+1].kind == 'n' && o.word1(i+2) == "to" && o.tokens[i+3].kind == 'n' {
		return true
	}
	return o.word1(i) == "to" && i > 1 && o.tokens[i-1].kind == 'n' && o.word1(i-2) == "from"
}

// standing reads the speaker's role where it stands behind its name, "S2 [Leader:
// 16]", with its term, and answers the token behind it.
func (o *ownText) standing(i int) int {
	if i+2 >= len(o.tokens) || !isOpen(o.tokens[i].kind) || o.tokens[i+1].kind != 'w' || roleNames[o.word1(i+1)] == raftdiag.UnknownRole {
		return i
	}
	for end := i + 2; end < len(o.tokens) && end < i+6; end++ {
		switch t := &o.tokens[end]; t.kind {
		case 'n':
			o.selfTerm = raftdiag.Term(t.num)
		case ']', ')', '}':
			o.selfRole = roleNames[o.word1(i+1)]
			return end + 1
		}
	}
	return i
}
