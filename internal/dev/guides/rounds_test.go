//go:build long

package guides

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// A round is one set of values for the variables of all statements.
type round struct {
	id, peer         any // an int or a string
	voters, learners []any
	isAccepted       bool // success and granted
	role             string
	err              string
	failure          string // the kind of the event of "proposal failed"
}

var (
	numbered = round{26, 27, []any{26, 27, 28}, []any{29}, true, "leader", "timeout after 2s", "proposal_timeout"}

	named    = round{"east", "west", []any{"east", "west"}, nil, false, "candidate", "dial \"west\":\nrefused", "replied"}
	fromZero = round{0, 1, []any{0, 1, 2}, nil, false, "candidate", `dial "west": refused`, "replied"}
)

// The values that all rounds share. They all differ, so that swapped arguments show.
const (
	group = "orders"

	term              = 9
	prevLogTerm       = 8
	lastLogTerm       = 7
	lastIncludedTerm  = 6
	entries           = 2
	lastIncludedIndex = 30
	commit            = 38
	prevLogIndex      = 40
	matchIndex        = 42
	nextIndex         = 43
	lastLogIndex      = 44
	lastIndex         = 45
	index             = 46
)

// The types of variables, beside bool and string.
type (
	number  int
	nodeID  struct{ value any }
	nodes   []any
	count   int // the length of a list of entries
	failure string
)

type variable struct {
	name  string // in snake case
	value any
}

func (r round) variables() []variable {
	return []variable{
		{"id", nodeID{r.id}}, {"peer", nodeID{r.peer}}, {"voters", nodes(r.voters)}, {"learners", nodes(r.learners)},
		{"group", group}, {"role", r.role}, {"message_type", "RequestVote"}, {"err", failure(r.err)},
		{"success", r.isAccepted}, {"granted", r.isAccepted}, {"entries", count(entries)},
		{"term", number(term)}, {"prev_log_term", number(prevLogTerm)}, {"last_log_term", number(lastLogTerm)},
		{"last_included_term", number(lastIncludedTerm)}, {"last_included_index", number(lastIncludedIndex)},
		{"commit", number(commit)}, {"prev_log_index", number(prevLogIndex)}, {"match_index", number(matchIndex)},
		{"next_index", number(nextIndex)}, {"last_log_index", number(lastLogIndex)}, {"last_index", number(lastIndex)},
		{"index", number(index)},
	}
}

// An event is a line of raftdiag events.
type event map[string]any

// events returns the event of each statement. It spells them out, so that it does not share a mistake with package stage.
func (r round) events() []event {
	id, peer := nodeOf(r.id), nodeOf(r.peer)
	config := event{"voters": nodesOf(r.voters)}
	if len(r.learners) > 0 {
		config["learners"] = nodesOf(r.learners)
	}

	all := []event{
		{"kind": "boot", "term": term, "last": lastIndex, "config": config},
		{"kind": "proposing"},
		{"kind": "progress", "peer": peer, "match": matchIndex, "next": nextIndex},
		{"kind": "committed", "commit": commit},
		{"kind": "committed", "commit": commit, "group": group},
		{"kind": "proposed", "index": index, "term": term},
		{"kind": "replied", "index": index},
		{"kind": r.failure, "index": index, "text": r.err},
		{"kind": "applied", "index": index},
		{"kind": "role", "role": strings.ToUpper(r.role[:1]) + r.role[1:], "term": term},
		{"kind": "send_failed", "from": id, "to": peer, "peer": peer, "type": "MsgVote", "text": r.err},
		{"kind": "config", "config": config},
		{"kind": "stop"},
	}

	reply := event{"type": "MsgAppResp", "reject": false, "index": matchIndex}
	if !r.isAccepted {
		reply = event{"type": "MsgAppResp", "reject": true, "hint": matchIndex}
	}
	messages := []event{
		{"type": "MsgApp", "index": prevLogIndex, "log_term": prevLogTerm, "entries": entries, "commit": commit},
		reply,
		{"type": "MsgVote", "index": lastLogIndex, "log_term": lastLogTerm},
		{"type": "MsgVoteResp", "reject": !r.isAccepted},
		{"type": "MsgPreVote", "index": lastLogIndex, "log_term": lastLogTerm},
		{"type": "MsgPreVoteResp", "reject": !r.isAccepted},
		{"type": "MsgSnap", "snapshot": lastIncludedIndex, "log_term": lastIncludedTerm},
		{"type": "MsgAppResp", "of_snapshot": true},
		{"type": "MsgHeartbeat"},
		{"type": "MsgHeartbeatResp"},
		{"type": "MsgTimeoutNow"},
	}
	for _, m := range messages {
		all = append(all, m.with(event{"kind": "sent", "from": id, "to": peer, "term": term}),
			m.with(event{"kind": "received", "from": peer, "to": id, "term": term}))
	}

	for _, e := range all {
		e["node"] = id
	}
	return all
}

// nodeOf returns an ID as events have it.
func nodeOf(id any) string {
	if name, ok := id.(string); ok {
		return fmt.Sprint(uint64(model.HashName(name)))
	}
	return fmt.Sprint(id)
}

func nodesOf(ids []any) (list []string) {
	for _, id := range ids {
		list = append(list, nodeOf(id))
	}
	slices.Sort(list)
	return list
}

func (e event) with(more event) event {
	e = maps.Clone(e)
	maps.Copy(e, more)
	return e
}

func (e event) String() string {
	text, _ := json.Marshal(e) // it has only numbers, strings and lists
	return string(text)
}

// matches reports whether got has exactly the values of e, apart from its time and position. Each language prints an error in its
// own way, so got needs only the first and the last word of the text.
func (e event) matches(got event) bool {
	got = got.with(nil)

	// A rejection gets its index from the request before it.
	if inferred, _ := got["inferred"].([]any); slices.Contains(inferred, "index") {
		delete(got, "index")
	}
	for _, key := range []string{"time", "source", "line", "writer", "names", "inferred"} {
		delete(got, key)
	}

	if want, ok := e["text"].(string); ok {
		words, text := strings.Fields(want), fmt.Sprint(got["text"])
		if strings.Contains(text, words[0]) && strings.Contains(text, words[len(words)-1]) {
			got["text"] = want
		}
	}
	return got.String() == e.String()
}
