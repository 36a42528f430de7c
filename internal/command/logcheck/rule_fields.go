package logcheck

import (
	"bytes"
	"cmp"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
)

// droppedFields finds a logger that prints the text of a statement without its fields, as Python's does with extra=.
//
//	INFO:raft:sending message
//
// Other code may log the same words, as a chat server does. So it takes a node whose messages are in no log, and both a message
// and another statement without node. Messages alone suffice if nothing follows their text, and the logs have no statement.
// So do three statements that only occur with nothing after their text.
var droppedFields = &rule{name: "dropped-fields", find: findDroppedFields}

func findDroppedFields(in *logs) []Finding {
	if in.isMapped() { // its lines need no fields
		return nil
	}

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

	// The parser may have guessed a meaning for a text without fields, and then does not list it as bad.
	const sampleLines = 16384
	var bareMessages, bareOthers, unread int
	for s := range in.countBare(sampleLines) {
		if s.IsMessage() {
			bareMessages++
		} else {
			bareOthers++
		}
		if isUnread(s) {
			unread++
		}
	}

	endsInText := messages.lines > 0 && strings.HasSuffix(strings.TrimRight(in.read.Text(messages.at), `"} `), " message")
	hasNoStatement := !slices.ContainsFunc(stage.All, func(s *stage.Stage) bool { return !isUnread(s) })
	hasMessages, hasOthers := messages.lines > 0 || bareMessages > 0, others.lines > 0 || bareOthers > 0
	hasOnlyBareMessages := hasNoStatement && (endsInText || bareMessages > 0)
	areMessagesDropped := lacksMessages && hasMessages && (hasOthers || hasOnlyBareMessages)
	if !areMessagesDropped && unread < fewLines {
		return nil
	}

	// A line may be both bad and bare, so the higher count of each statement is taken.
	counts := in.countBare(math.MaxInt64)
	for _, b := range in.bad {
		if s := statementOfText(b.Text); b.IsMissing && b.Key == stage.Node.String() && b.Lines > counts[s].lines {
			counts[s] = tally{lines: b.Lines, at: b.At}
		}
	}

	var all tally
	for _, s := range slices.Concat([]*stage.Stage{stage.Sending, stage.Received}, stage.All) {
		if areMessagesDropped || isUnread(s) {
			all.join(counts[s])
		}
		delete(counts, s)
	}
	return []Finding{{
		Text:     fmt.Sprintf("The text of a statement is on %s without the field node.", countLines(all.lines)),
		Remedy:   "Pass node to each statement, and make the logger print its fields, or format them into the text as key=value.",
		Evidence: in.quote(all.at),
	}}
}

// countBare counts, among the first lines of each log, those that end in the text of a statement behind a logger's prefix.
func (in *logs) countBare(limit int64) map[*stage.Stage]tally {
	counts := map[*stage.Stage]tally{}
	for _, input := range in.read.Inputs {
		_ = in.read.Raw(input.Source, func(line int64, raw []byte) bool { // the first reading has reported any error
			if s := findBareText(raw); s != nil {
				t := counts[s]
				t.join(tally{lines: 1, at: model.Position{Source: input.Source, Line: line}})
				counts[s] = t
			}
			return line < limit
		})
	}
	return counts
}

// loggerPrefix matches what a logger prints before a text: nothing, or up to a separator, a time, a level or a level and a name.
// The start of a sentence, as in "entry 5 committed", does not match.
var loggerPrefix = regexp.MustCompile(`(?:^|[:|\]-]|(?:msg|message|event)"?[=:] ?"?|:\d\d[.,]\d+Z?|\b(?:INFO|DEBUG|TRACE)(?: +[a-z_.]+)?) *$`)

// namesNode matches a node in a logger's prefix, such as node=1.
var namesNode = regexp.MustCompile(`\bnode"?[=:] ?"?\w+[\s",\]]`)

// maxLoggerKeys allows for the time, the level, the text and the logger's name. Further keys may be fields in the author's words.
const maxLoggerKeys = 4

// recordText matches a JSON record up to its text.
var recordText = regexp.MustCompile(`^\{.*"(?:msg|message|event)": ?"[a-z ]+"`)

func findBareText(line []byte) *stage.Stage {
	if !bytes.Contains(line, []byte(`"node"`)) { // the logger's own keys may follow the text
		if record := recordText.Find(line); record != nil && bytes.Count(line, []byte(`":`)) <= maxLoggerKeys {
			line = record
		}
	}

	line = bytes.TrimRight(line, "\"} \r\n")
	for _, s := range stage.All {
		if prefix, ok := bytes.CutSuffix(line, []byte(s.Text)); ok && loggerPrefix.Match(prefix) && !namesNode.Match(prefix) {
			return s
		}
	}
	return nil
}

// badValue finds a statement with a value of the wrong form, such as the entries in place of their number.
var badValue = &rule{name: "bad-value", find: findBadValues}

func findBadValues(in *logs) (found []Finding) {
	var keys []string
	for _, b := range in.bad {
		if b.IsMissing {
			continue
		}
		if i := slices.Index(keys, b.Key); i >= 0 { // both ends of a message share the mistake
			found[i].statements = append(found[i].statements, statementOfText(b.Text))
			continue
		}

		keys = append(keys, b.Key)
		found = append(found, Finding{ // the value is left to the quote, which masks payloads
			Text:       fmt.Sprintf("%q has an invalid value for %s on %s.", b.Text, b.Key, countLines(b.Lines)),
			Remedy:     fmt.Sprintf("Log %s as %s.", b.Key, b.Want),
			Evidence:   in.quote(b.At),
			statements: []*stage.Stage{statementOfText(b.Text)},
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

		var at model.Position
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
		field model.Field
	}

	uses := []use{{stage.Peer, model.HasFrom}, {stage.Term, model.HasTerm}}
	if s.isSend() {
		uses[0].field = model.HasTo
	}
	if s.isRequest() {
		uses = append(uses, use{stage.PrevLogIndex, model.HasIndex}, use{stage.Entries, model.HasEntries})
	} else {
		uses = append(uses, use{stage.Success, model.HasReject})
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
