package guess

import (
	"bytes"
	"regexp"
	"strconv"

	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// harnessRules are the lines in which the test harness of the MIT 6.824 (6.5840) labs states that an
// invariant is broken. They are exact rules: the whole wording must match. The group names say which
// field of the event a number is.
var harnessRules = [...]struct {
	literal   string // every matching line contains it
	pattern   *regexp.Regexp
	violation string
}{
	{"apply error: ", regexp.MustCompile(`apply error: commit index=(?P<index>\d+) server=(?P<node>\d+) .* != server=(?P<peer>\d+) `),
		causes.CommittedConflict},
	{" apply out of order", regexp.MustCompile(`\bserver (?P<node>\d+) apply out of order(?:, expected index \d+, got)? (?P<index>\d+)`),
		causes.AppliedOutOfOrder},
	{"committed values do not match", regexp.MustCompile(`committed values do not match: index (?P<index>\d+), `), causes.CommittedConflict},
	{" (>1) leaders", regexp.MustCompile(`\bterm (?P<term>\d+) has \d+ \(>1\) leaders`), causes.TwoLeaders},
}

// ReadHarnessLine sets it to the violation that a test harness states in text, and reports whether there is one.
func (p *Reader) ReadHarnessLine(text []byte, it *item.Item) bool {
	e := &it.Event
	for _, rule := range harnessRules {
		if !bytes.Contains(text, []byte(rule.literal)) {
			continue
		}

		match := rule.pattern.FindSubmatch(text)
		if match == nil {
			continue
		}

		it.Dialect, it.Role = dialect.Freeform, item.HarnessLine
		*e = model.Event{Kind: model.RuleBroken, Text: rule.violation, Set: model.HasText}
		for i, field := range rule.pattern.SubexpNames() {
			switch n, err := strconv.ParseUint(string(match[i]), 10, 64); {
			case err != nil:
			case field == "node":
				e.Node = vocabulary.NodeID(n)
			case field == "peer":
				e.Peer, e.Set = vocabulary.NodeID(n), e.Set|model.HasPeer
			case field == "index":
				e.Index, e.Set = model.Index(n), e.Set|model.HasIndex
			case field == "term":
				e.Term, e.Set = model.Term(n), e.Set|model.HasTerm
			}
		}
		return true
	}
	return false
}
