package rules

import (
	"bytes"
	"strings"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// splitRatisMembers splits s1@group-1BB0->s2-GrpcLogAppender into node, group and peer.
func splitRatisMembers(l *line) bool {
	s := l.ev.Symptom
	for i, w := range s.Self {
		node, rest, ok := strings.Cut(w, "@group-")
		if !ok {
			continue
		}

		s.Self[i] = node
		group, peer, to := strings.Cut(rest, "->")
		if !to {
			group, _, _ = strings.Cut(group, "-")
			group = strings.TrimRight(group, ":")
		} else if peer = trimRatisClass(peer); peer != "" {
			l.fill("peer", []byte(peer))
		}

		if l.ev.Group == "" {
			l.ev.Group = "group-" + group
		}
	}

	for i, w := range s.Peer {
		if node, _, ok := strings.Cut(w, "@group-"); ok {
			s.Peer[i] = node
		}
	}
	return true
}

// trimRatisClass removes the class that follows a peer's id. The id may have hyphens of its own.
//
//	om-2-GrpcLogAppender-LogAppenderDaemon
func trimRatisClass(peer string) string {
	for _, class := range [...]string{"-GrpcLogAppender", "-LogAppender", "-AppendLog", "-InstallSnapshot"} {
		peer, _, _ = strings.Cut(peer, class)
	}
	return peer
}

// readRatisVote reads what a member replied to a candidate: s2<-s1#0:FAIL-t5.
func readRatisVote(l *line) bool {
	text := l.ev.Text
	l.ev.Set &^= model.HasText
	candidate, rest, ok := strings.Cut(text, "<-")
	_, how, ok2 := strings.Cut(rest, "#")
	if !ok || !ok2 || candidate == "" {
		return true
	}

	l.fill("peer", []byte(candidate))
	switch {
	case strings.Contains(how, ":OK-"):
		l.ev.Symptom.Sign = model.VoteGranted
	case strings.Contains(how, ":FAIL-"):
		l.ev.Symptom.Sign = model.VoteRefused
	}

	if _, term, ok := strings.Cut(how, "-t"); ok {
		if _, n := ascii.ReadUint([]byte(term)); n > 0 {
			l.fill("term", []byte(term[:n]))
		}
	}
	return true
}

// readRatisPeers reads the voters of a configuration. It skips a joint configuration, whose quorum needs both lists.
//
//	{index: 7, cur=peers:[s1|10.0.0.1:9872, s2|10.0.0.2:9872]|listeners:[], old=null}
func readRatisPeers(l *line) bool {
	_, rest, hasPeers := bytes.Cut(l.Msg, []byte("peers:["))
	list, _, isWhole := bytes.Cut(rest, []byte("]|listeners:"))
	if !hasPeers || !isWhole || !bytes.Contains(rest, []byte("old=null")) {
		return true
	}

	for peer := range bytes.SplitSeq(list, []byte(", ")) {
		id, _, _ := bytes.Cut(peer, []byte("|"))
		l.member(false, id)
	}
	return true
}
