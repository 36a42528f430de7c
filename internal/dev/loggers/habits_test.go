package loggers

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"
)

// A habit is one way in which authors print the statements of the paper's Raft. It returns the lines of a statement.
type habit func(s statement) []string

// habits are those that lose nothing of the plain lines.
var habits = map[string]habit{
	"values in brackets":             printInBrackets,
	"keys before brackets":           printKeysBeforeBrackets,
	"numbers with a letter":          printTypedNumbers,
	"dotted events":                  printDottedEvents,
	"dotted texts in JSON":           printDottedTexts,
	"ideographs":                     printIdeographs,
	"id beside node_id":              printTwoIDs,
	"counter and role":               printCounterAndRole,
	"one struct with numbered types": printOneStruct,
	"tuples":                         printTuples,
	"remarks":                        printRemarks,
	"last index with each commit":    printLastIndexWithCommits,
}

func (s statement) peer() string    { return cmp.Or(s.get("to"), s.get("from"), s.get("peer")) }
func (s statement) isSent() bool    { return s.get("to") != "" }
func (s statement) isMessage() bool { return s.isSent() || s.get("from") != "" }
func (s statement) isReply() bool   { return strings.HasSuffix(s.text, "reply") }
func (s statement) isAppend() bool  { return s.get("prevLogIndex") != "" }

// name returns the type of a message, with a separator before "reply".
func (s statement) name(separator string) string {
	return strings.Join(strings.Fields(s.text)[1:], separator)
}

// join prints the fields with a format for a key and its value. The far end of a message is left out.
func (s statement) join(format, separator string) string {
	var list []string
	for _, f := range s.fields {
		if f.key != "to" && f.key != "from" && f.key != "peers" {
			list = append(list, fmt.Sprintf(format, f.key, strings.ReplaceAll(s.get(f.key), " ", "_")))
		}
	}
	return strings.Join(list, separator)
}

// way returns the first word if the statement is of a sent message, and otherwise the second.
func (s statement) way(sent, received string) string {
	return map[bool]string{true: sent, false: received}[s.isSent()]
}

// sentence returns the text, and the far end of a message.
func (s statement) sentence() string {
	if !s.isMessage() {
		return s.text
	}
	return fmt.Sprintf("%s %s %s", s.text, s.way("to", "from"), s.peer())
}

func (s statement) plain() string { return s.sentence() + " " + s.join("%s=%s", " ") }

// dated returns lines with the statement's time before each.
func (s statement) dated(lines ...string) []string {
	for i := range lines {
		lines[i] = s.at.Format("2006-01-02 15:04:05.000 ") + lines[i]
	}
	return lines
}

// printInBrackets names no writer, and knows nodes only by their addresses.
func printInBrackets(s statement) []string {
	switch {
	case s.text == "starting node":
		return s.dated(fmt.Sprintf("INFO bound to [%s]", address(s.node)), fmt.Sprintf("INFO link up [%s]", address(s.node%3+1)))
	case s.isMessage():
		return s.dated(fmt.Sprintf("INFO %s %s [%s]. %s", s.text, s.way("to", "from"), address(s.peer()), s.join("%s: [%s]", ", ")))
	case s.text == "progress":
		return s.dated(fmt.Sprintf("INFO progress of peer [%s]: matchIndex: [%s], nextIndex: [%s]", address(s.peer()), s.get("matchIndex"),
			s.get("nextIndex")))
	}
	return s.dated("INFO " + s.text + ", " + s.join("%s: [%s]", ", "))
}

// printKeysBeforeBrackets has a handler that repeats the request in its reply, and a term that is not the node's.
func printKeysBeforeBrackets(s statement) []string {
	head, fields := fmt.Sprintf("Server[%d] ", s.node), s.join("%s[%s]", " ")
	switch {
	case s.isReply() && s.isSent() && s.get("success") != "":
		return s.dated(fmt.Sprintf("%sReturning AppendEntries, leaderId[%s] prevLogTerm[1] %s", head, s.peer(), fields))
	case s.isMessage():
		return s.dated(fmt.Sprintf("%s%s, peer[%s] mode=[fast] %s", head, s.text, s.peer(), fields))
	case s.text == "became leader":
		return s.dated(head + "Candidate -> Leader, lowestTerm[0] currentTerm[" + s.get("term") + "]")
	}
	return s.dated(head + s.text + ", " + fields)
}

func printTypedNumbers(s statement) []string {
	line := fmt.Sprintf("INFO kv::raft: %s node=N%d", s.text, s.node)
	for _, f := range s.fields {
		switch value := s.get(f.key); {
		case value == s.peer() && slices.Contains([]string{"to", "from", "peer"}, f.key):
			line += fmt.Sprintf(" %s=N%s", f.key, value)
		case strings.HasSuffix(strings.ToLower(f.key), "term"):
			line += fmt.Sprintf(" %s=T%s", f.key, value)
		case strings.HasSuffix(f.key, "Index"), f.key == "leaderCommit":
			line += fmt.Sprintf(" %s=I%s", f.key, value)
		case f.key != "peers":
			line += fmt.Sprintf(" %s=%q", f.key, value)
		}
	}
	return s.dated(line)
}

// printDottedEvents also has a reason in each reply, and the old value beside each new one.
func printDottedEvents(s statement) []string {
	head := fmt.Sprintf("[DEBUG] [node%d] ", s.node)
	event := "wire." + s.way("send", "recv") + "." + s.name(".")
	switch {
	case s.isReply():
		return s.dated(fmt.Sprintf("%s%s peer=node%s reply={%s Message:could not be better}", head, event, s.peer(), s.join("%s:%s", " ")))
	case s.isMessage():
		return s.dated(fmt.Sprintf("%s%s peer=node%s %s", head, event, s.peer(),
			strings.Replace(s.join("%s=%s", " "), "entries=", "len(args.Entries)=", 1)))
	case s.text == "progress":
		return s.dated(fmt.Sprintf("%stracker.set-match-index peer=node%s old=0 new=%s", head, s.peer(), s.get("matchIndex")))
	}
	return s.dated(head + s.plain())
}

// printDottedTexts has nothing but the name of an event as its text.
func printDottedTexts(s statement) []string {
	event := "raft." + strings.ReplaceAll(s.text, " ", ".")
	line := fmt.Sprintf(`{"timestamp":%q,"event":%q,"node":%d`, s.at.Format(time.RFC3339Nano), event, s.node)
	for _, f := range s.fields {
		value, _ := json.Marshal(f.value)
		line += fmt.Sprintf(",%q:%s", f.key, value)
	}
	return []string{line + "}"}
}

// printIdeographs has no word that a vocabulary in English knows, outside of the message itself.
func printIdeographs(s statement) []string {
	switch {
	case s.isMessage():
		return s.dated(fmt.Sprintf("INFO 本机[%s]%s[%s]，内容{'type': '%s', %s}", address(s.node), s.way("发往", "来自"), address(s.peer()),
			s.name(""), s.join("'%s': %s", ", ")))
	case s.text == "progress":
		return s.dated(fmt.Sprintf("INFO 对端[%s]的match_index变为%s", address(s.peer()), s.get("matchIndex")))
	case s.text == "starting node":
		return nil
	}
	return s.dated("INFO " + s.plain())
}

// printTwoIDs calls the writer id, and its peer node_id. Two more lines use those kinds of key for other nodes.
func printTwoIDs(s statement) []string {
	own := fmt.Sprintf("level=debug msg=%q id=%d ", s.text, s.node)
	stamp := "time=" + s.at.Format(time.RFC3339Nano) + " "
	switch {
	case s.text == "received RequestVote":
		return []string{stamp + own + "node_id=" + s.peer() + " " + s.join("%s=%s", " "),
			stamp + `level=info msg="next leader may be" term=` + s.get("term") + " id=" + s.peer(),
			stamp + `level=info msg="connection kept" term=` + s.get("term") + " node=" + address(s.peer())}
	case s.peer() != "":
		return []string{stamp + own + "node_id=" + s.peer() + " " + strings.Replace(s.join("%s=%s", " "), "peer="+s.peer(), "", 1)}
	}
	return []string{stamp + own + s.join("%s=%s", " ")}
}

// printCounterAndRole has the flag of a reply in a line about the call, and proposals that only their times identify.
func printCounterAndRole(s statement) []string {
	const tick = 100 * time.Microsecond
	role := "Follower"
	if s.isAppend() && s.isSent() || s.isReply() && !s.isSent() && s.get("success") != "" || s.text == "progress" || s.get("command") != "" {
		role = "Leader"
	} else if strings.Contains(s.text, "Vote") || strings.HasPrefix(s.text, "became") || !s.isMessage() {
		role = ""
	}

	head := fmt.Sprintf("%06d INFO S%d; ", s.at.Sub(s.at.Truncate(time.Minute))/tick, s.node)
	if role != "" {
		head += "mode(" + role + ") - "
	}
	switch {
	case s.isReply() && !s.isSent() && s.get("success") != "":
		return []string{fmt.Sprintf("%sdone with AppendEntries request to S%s - term: %s, success: %s", head, s.peer(), s.get("term"),
			s.get("success"))}
	case s.isAppend() && !s.isSent() && s.get("entries") != "0":
		return []string{head + s.plain(), head + "storing them, starting with term " + s.get("term")}
	case s.get("command") != "":
		return []string{head + "Submit received from outside: {1 2 {put a b}}"}
	}
	return []string{head + s.plain()}
}

// printOneStruct has a name for its writer, and addresses for the ends of a message.
func printOneStruct(s statement) []string {
	head := fmt.Sprintf("node%d: ", s.node)
	if !s.isMessage() {
		return s.dated(head + strings.Replace(s.plain(), "peer="+s.peer(), "peer="+address(s.peer()), 1))
	}

	from, to := address(s.node), address(s.peer())
	if !s.isSent() {
		from, to = to, from
	}
	name, number, fields := s.name(""), 0, s.join("'%s': %s", ", ")
	switch {
	case s.get("success") != "":
		name, number, fields = "Acknowledgement", 7, fields+", 'prevLogIndex': 0, 'entries': None"
	case s.isAppend():
		number = 4
	}
	return s.dated(fmt.Sprintf("%s%s %s {'type': %d, 'sender': '%s', 'receiver': '%s', %s}", head, s.way("published", "got"), name, number,
		from, to, fields))
}

// printTuples has a logger before the level, and the entries in round brackets.
func printTuples(s statement) []string {
	head := fmt.Sprintf("main         INFO     node%d ", s.node)
	if s.get("command") != "" {
		return s.dated(head + "ProposeRPC(command=x)")
	}
	if !s.isAppend() {
		return s.dated(head + s.plain())
	}

	var n int
	fmt.Sscan(s.get("entries"), &n)
	fields := strings.Replace(s.join("%s=%s", ", "), "entries="+s.get("entries"), "entries=("+strings.Repeat("('x', 9), ", n)+")", 1)
	return s.dated(fmt.Sprintf("%s%s Args(%s)", head, s.sentence(), fields))
}

// printRemarks comments on its messages in words that other lines use for faults.
func printRemarks(s statement) []string {
	head := fmt.Sprintf("INFO node%d ", s.node)
	lines := []string{head + s.plain()}
	switch {
	case s.isAppend() && s.isSent():
		lines = append(lines, head+"heartbeat timeout, sending append entries to all",
			fmt.Sprintf("%ssending heartbeat to %s {term: %s, prevLogIndex: %s, pending: [1]}", head, s.peer(), s.get("term"),
				s.get("prevLogIndex")))
	case s.isAppend() && s.get("prevLogIndex") == "0":
		lines = append(lines, head+"consistency check failed for no entry so far")
	case s.get("success") != "" && !s.isSent():
		lines = append(lines, fmt.Sprintf("%sreceived AppendEntries response from %s, old, so ignored", head, s.peer()))
	case s.text == "sending RequestVote":
		lines = append(lines, fmt.Sprintf("%ssending election heartbeat to %s", head, s.peer()))
	}
	return s.dated(lines...)
}

func printLastIndexWithCommits(s statement) []string {
	head := fmt.Sprintf("INFO node%d ", s.node)
	if s.text == "committed" {
		return s.dated(head+s.plain(), head+"my last log index is "+s.get("commitIndex"))
	}
	return s.dated(head + s.plain())
}

func printWithoutTime(s statement) []string {
	return []string{fmt.Sprintf("node%d %s", s.node, s.plain())}
}

// printVotesUnreadably leaves only the term of each campaign.
func printVotesUnreadably(s statement) []string {
	head := fmt.Sprintf("INFO node%d ", s.node)
	switch {
	case s.text == "became candidate":
		return s.dated(head + "raised the current term to " + s.get("term"))
	case strings.Contains(s.text, "Vote"), s.text == "progress", s.isReply() && !s.isSent():
		return nil
	}
	return s.dated(head + s.plain())
}

// printUnjoinedNames knows peers only by addresses that nothing ties to a log.
func printUnjoinedNames(s statement) []string {
	if !s.isMessage() {
		return s.dated("INFO " + s.text + " " + strings.Replace(s.join("%s=%s", " "), "peer="+s.peer(), "", 1))
	}
	return s.dated(fmt.Sprintf("INFO %s peer=%s %s", s.text, address(s.node), s.join("%s=%s", " ")))
}
