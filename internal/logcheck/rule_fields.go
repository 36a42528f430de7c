package logcheck

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/stage"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
)

// droppedFields finds a logger that prints the text of a statement without its fields, as Python's does with extra=.
//
//	INFO:raft:sending message
//
// Other code may log the same words, as a chat server does. So it takes a node whose messages are in no log, and both a message
// and another statement without node. Messages alone suffice if nothing follows their text, and the logs have no statement.
var droppedFields = &rule{name: "dropped-fields", find: findDroppedFields}

func findDroppedFields(in *logs) []Finding {
	var messages, others tally
	for _, b := range in.bad {
		switch {
		case !b.IsMissing || b.Key != stage.Node.String():
		case statementOfText(b.Text).IsMessage():
			messages.join(tally{lines: b.Lines, at: b.At})
		default:
			others.join(tally{lines: b.Lines, at: b.At})
		}
	}

	isUnread := func(s *stage.Stage) bool { return in.lines[s] == 0 || in.guessed[s] }
	lacksMessages := isUnread(stage.Sending) && isUnread(stage.Received) ||
		slices.ContainsFunc(in.groups, func(g *group) bool { return len(g.silentPeers(g.talkers)) > 0 })
	if !lacksMessages || messages.lines == 0 {
		return nil
	}

	isBare := strings.HasSuffix(strings.TrimRight(in.read.Text(messages.at), `"} `), " message")
	hasNoStatement := !slices.ContainsFunc(stage.All, func(s *stage.Stage) bool { return !isUnread(s) })
	if others.lines == 0 && !(isBare && hasNoStatement) {
		return nil
	}

	return []Finding{{
		Text:     fmt.Sprintf("The text of a statement is on %s without the field node.", countLines(messages.lines+others.lines)),
		Remedy:   "Pass node to each statement, and make the logger print its fields, or format them into the text as key=value.",
		Evidence: in.quote(messages.at),
	}}
}

// badValue finds a statement with a value of the wrong form, such as the entries in place of their number.
var badValue = &rule{name: "bad-value", find: findBadValues}

func findBadValues(in *logs) (found []Finding) {
	var keys []string
	for _, b := range in.bad {
		if b.IsMissing || slices.Contains(keys, b.Key) { // both ends of a message share the mistake
			continue
		}

		keys = append(keys, b.Key)
		found = append(found, Finding{ // the value is left to the quote, which masks payloads
			Text:     fmt.Sprintf("%q has an invalid value for %s on %s.", b.Text, b.Key, countLines(b.Lines)),
			Remedy:   fmt.Sprintf("Log %s as %s.", b.Key, b.Want),
			Evidence: in.quote(b.At),
		})
	}
	return found
}

// unreadLines points to lines with the text of a statement that the logs otherwise lack. They may be meant as that statement.
//
//	committed node=1 index=5
var unreadLines = &rule{name: "unread-lines", isHint: true, after: []*rule{droppedFields}, find: findUnreadLines}

func findUnreadLines(in *logs) (found []Finding) {
	var keys []string
	for _, b := range in.bad {
		isOtherwiseLogged := in.lines[statementOfText(b.Text)] > 0
		if !b.IsMissing || isOtherwiseLogged || slices.Contains(keys, b.Key) {
			continue
		}

		problem, remedy := "no field "+b.Key, "add "+b.Key
		if b.Key == stage.MessageType.String() {
			problem, remedy = "no type of Raft", "log "+b.Want
		}

		keys = append(keys, b.Key)
		found = append(found, Finding{
			Text:     fmt.Sprintf("%q is not read on %s with %s.", b.Text, countLines(b.Lines), problem),
			Remedy:   fmt.Sprintf("If that is meant as the statement, %s.", remedy),
			Evidence: in.quote(b.At),
		})
	}
	return found
}

// missingKeys points to the keys of appends and their replies that H1 to H5 use, and that no line of a statement has.
var missingKeys = &rule{name: "missing-keys", isHint: true, after: []*rule{badValue}, find: findMissingKeys}

func findMissingKeys(in *logs) []Finding {
	for s := range numSteps {
		keys := in.lackedKeys(s)
		if len(keys) == 0 {
			continue
		}

		var at raftdiag.Position
		for _, l := range in.lanes {
			for _, c := range l.channels() {
				if c.step == s && c.message == s.appendType().Message {
					at = cmp.Or(at, c.at)
				}
			}
		}
		return []Finding{{
			Text:     fmt.Sprintf("%s has no %s.", s.describe(), phrase.Or(keys)),
			Remedy:   fmt.Sprintf("Add %s at both ends.", phrase.Plural(len(keys), "it", "them")),
			Evidence: in.quote(at),
		}}
	}
	return nil
}

// lackedKeys returns the keys that no line of a step has. It returns none if the step has no lines.
func (in *logs) lackedKeys(s step) (keys []string) {
	type use struct {
		key   stage.Key
		field raftdiag.Field
	}

	uses := []use{{stage.Peer, raftdiag.HasFrom}, {stage.Term, raftdiag.HasTerm}}
	if s.isSend() {
		uses[0].field = raftdiag.HasTo
	}
	if s.isRequest() {
		uses = append(uses, use{stage.PrevLogIndex, raftdiag.HasIndex}, use{stage.Entries, raftdiag.HasEntries})
	} else {
		uses = append(uses, use{stage.Success, raftdiag.HasReject})
	}

	fields, hasLines := in.fields[channelKey{message: s.appendType().Message, step: s}]
	for _, u := range uses {
		if hasLines && !fields.Has(u.field) {
			keys = append(keys, u.key.String())
		}
	}
	return keys
}

func countLines(n int64) string {
	return phrase.Count(n) + " " + phrase.Plural(int(n), "line", "lines")
}
