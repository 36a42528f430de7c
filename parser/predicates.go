package parser

import (
	"bytes"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
)

// isExact reports whether d is a known format, as opposed to a heuristic parse or none.
func isExact(d dialect.ID) bool { return d != dialect.None && d != dialect.Freeform }

// isPreVote reports whether t is a pre-vote request or response. These may carry a term that the sender has not entered.
func isPreVote(t model.MessageType) bool {
	return t == model.MsgPreVote || t == model.MsgPreVoteResp
}

func isAppendOrHeartbeat(t model.MessageType) bool {
	return t == model.MsgApp || t == model.MsgHeartbeat
}

// hasNetworkSender reports whether a message has a sender and is not known to be local to its node.
func hasNetworkSender(e *model.Event) bool {
	return e.Has(model.HasFrom) && (!e.Has(model.HasType) || e.Type.IsNetwork())
}

// isSameWriter reports whether two events come from the same process in the same source.
func isSameWriter(a, b *model.Event) bool {
	return a.Writer == b.Writer && a.Pos.Source == b.Pos.Source
}

// isUnexplainedError reports whether y is an error for which no rule names a condition. y may be nil.
func isUnexplainedError(y *model.Symptom) bool {
	return y != nil && y.Sign == model.UnknownError && y.Condition == ""
}

func isOneOf(c byte, set string) bool { return strings.IndexByte(set, c) >= 0 }

func containsOneOf(text []byte, words ...string) bool {
	return slices.ContainsFunc(words, func(w string) bool { return bytes.Contains(text, ascii.Bytes(w)) })
}

// indexByLast is [bytes.Index] for a word whose last byte is rarer than its first.
func indexByLast(s []byte, word string) int {
	for end := 0; ; {
		n := bytes.IndexByte(s[end:], word[len(word)-1])
		if n < 0 {
			return -1
		}
		end += n + 1
		if ascii.HasSuffix(s[:end], word) {
			return end - len(word)
		}
	}
}
