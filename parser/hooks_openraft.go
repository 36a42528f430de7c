package parser

import (
	"strings"

	"github.com/raftdiag/raftdiag"
)

// readOpenraftVote tells a vote from a refusal: the answer names the vote that the peer holds.
func readOpenraftVote(l *line) bool {
	if !strings.Contains(l.ev.Text, "-N"+string(l.get("vote"))+">") {
		l.ev.Symptom.Sign = raftdiag.VoteDenied
	}
	return true
}
