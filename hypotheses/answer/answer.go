package answer

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

func deref[T any](p *T) (v T) {
	if p != nil {
		v = *p
	}
	return v
}

func orNil(text string) *string {
	if text == "" {
		return nil
	}
	return &text
}

// orEmpty is for the lists that JSON has as arrays.
func orEmpty[T any](list []T) []T {
	if list == nil {
		return []T{}
	}
	return list
}

// JoinSentences joins those that are not empty.
func JoinSentences(sentences ...string) string {
	return strings.Join(slices.DeleteFunc(slices.Clone(sentences), func(s string) bool { return s == "" }), " ")
}

// IsFailing reports whether an answer is down or impaired.
func IsFailing(a *model.Answer) bool {
	return a.State == model.Down || a.State == model.Impaired
}

// IsAllClear reports whether an answer is fine or recovered.
func IsAllClear(a *model.Answer) bool {
	return a.State == model.Fine || a.State == model.Recovered
}

// CauseNodes are the nodes that an answer's remedy is for.
func CauseNodes(a *model.Answer) []string {
	if len(a.CauseNodes) > 0 {
		return a.CauseNodes
	}
	return a.Nodes
}
