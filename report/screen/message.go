package screen

import (
	"regexp"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/model"
)

var (
	// numberedType matches the type of a message as encoding/json prints raftpb's, once the quote has flattened its fields.
	numberedType = regexp.MustCompile(`(?i) (?:\w+\.|msg_?|message_?)?type=([0-9]+)\b`)
	messageEnd   = regexp.MustCompile(`(?i)[ .](?:from|to)=`)

	// unusedField matches the fields of a raftpb.Message that most messages leave at their zero value, as %+v and JSON print them.
	unusedField = regexp.MustCompile(` (?:(?:Vote:0|Reject:false|RejectHint:0|vote=0|rejectHint=0)\b|` +
		`Snapshot:<nil>|(?:Context|Responses):\[\])`)
	printedMessage = regexp.MustCompile(`\{Type:Msg\w+ To:| logTerm=`)

	// These match a message of raft-rs, as its guide prints it.
	debugMessage     = regexp.MustCompile(`raft=Message \{ msg_type: (\w+), from: (\d+), to: (\d+), ([^{}]*) \}`)
	unusedDebugField = regexp.MustCompile(`, (?:log_term: 0|entries: 0|commit: 0|reject: false|reject_hint: 0)\b`)
	debugField       = regexp.MustCompile(`(\w+): (\w+),?`)
)

// TidyMessage makes the quote of a library's message readable. A numbered type gets its name, so type=8 becomes
// type=MsgHeartbeat. Unused fields are dropped: a quote is shortened from its start, so they would push out the type and the index.
// Other texts, and the numbers of other libraries, stay as they are.
func TidyMessage(library model.System, text string) string {
	if library != model.EtcdRaft && library != model.RaftRs {
		return text
	}

	if at := numberedType.FindStringSubmatchIndex(text); at != nil && messageEnd.MatchString(text) {
		if t, ok := model.MessageTypeByName(text[at[2]:at[3]]); ok {
			text = text[:at[2]] + answer.NameMessage(&model.Group{Library: library}, t) + text[at[3]:]
		}
	}

	if m := debugMessage.FindStringSubmatch(text); m != nil {
		fields := debugField.ReplaceAllString(unusedDebugField.ReplaceAllString(m[4], ""), "$1=$2")
		text = strings.Replace(text, m[0], "raft="+m[2]+"->"+m[3]+" "+m[1]+" "+fields, 1)
	}

	if printedMessage.MatchString(text) {
		text = unusedField.ReplaceAllString(text, "")
	}
	return text
}
