package loggers

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"go.etcd.io/raft/v3/raftpb"

	"github.com/raftdiag/raftdiag/model"
)

// A style is one program's way of logging.
type style struct {
	Logger    string
	Keys      map[string]string // by the key of the event format
	Case      string
	Nesting   string
	IDs       string
	Prefix    string
	Direction string
	IsRaftRs  bool   // it has the type names of raft-rs
	Without   string // a key that no line has
}

func pick[T any](rng *rand.Rand, choices ...T) T { return choices[rng.IntN(len(choices))] }

func drawStyle(rng *rand.Rand) style {
	s := style{
		Logger:    pick(rng, loggerNames...),
		Case:      pick(rng, "snake", "camel", "pascal", "kebab"),
		Nesting:   pick(rng, "flat", "flat", "peer", "dotted", "object", "raftpb", "%v", "%+v", "protobuf"),
		IDs:       pick(rng, "%d", "%d", "0x%x", "n%d", "node-%d", "10.0.0.%d:7000"),
		Prefix:    pick(rng, "", "", "merged", "kv%d-1  | ", "[pod/kv-%d/app] "),
		Direction: pick(rng, "text", "text", "field", "writer"),
		IsRaftRs:  rng.IntN(3) == 0,
		Keys: map[string]string{
			"node":    pick(rng, "node", "node_id", "id", "server", "self", "replica"),
			"type":    pick(rng, "type", "msg_type", "message_type", "rpc"),
			"from":    pick(rng, "from", "src", "sender"),
			"to":      pick(rng, "to", "dst", "recipient"),
			"index":   pick(rng, "index", "idx", "log_index"),
			"commit":  pick(rng, "commit", "commit_index"),
			"entries": pick(rng, "entries", "num_entries", "entry_count"),
			"reject":  pick(rng, "reject", "rejected"),
			"match":   pick(rng, "match", "match_index"),
		},
	}

	if s.isWhole() {
		s.IDs = "%d"
	}
	if s.Nesting == "peer" && s.Direction == "writer" {
		s.Direction = "field"
	}
	return s
}

func (s *style) isWhole() bool {
	return slices.Contains([]string{"raftpb", "%v", "%+v", "protobuf"}, s.Nesting)
}

type pair struct {
	key   string
	value any
}

// pairs returns alternating keys and values in the style's spelling.
func (s *style) pairs(list ...any) (out []pair) {
	for kv := range slices.Chunk(list, 2) {
		key, value := kv[0].(string), kv[1]
		if key == s.Without || key == "hint" && s.Without == "reject" {
			continue
		}

		if id, ok := value.(model.NodeID); ok {
			value = uint64(id)
			if s.IDs != "%d" && id != 0 {
				value = fmt.Sprintf(s.IDs, uint64(id))
			}
		}
		out = append(out, pair{s.spell(key), value})
	}
	return out
}

func (s *style) spell(key string) string {
	if own, ok := s.Keys[key]; ok {
		key = own
	}

	words := strings.Split(key, "_")
	for i, w := range words {
		if s.Case == "pascal" || s.Case == "camel" && i > 0 {
			words[i] = strings.ToUpper(w[:1]) + w[1:]
		}
	}
	return strings.Join(words, map[string]string{"snake": "_", "kebab": "-"}[s.Case])
}

// record returns the text and the fields of an event, or no text if an ordinary program would not log it.
func (s *style) record(e *model.Event) (text string, fields []pair) {
	switch e.Kind {
	case model.Sent, model.Received:
		return s.message(e)
	case model.Booted:
		if e.Config == nil {
			return "", nil
		}
		var voters []any
		for _, id := range e.Config.Voters {
			voters = append(voters, s.pairs("voter", id)[0].value)
		}
		return "node started", s.pairs("voters", voters, "term", e.Term, "commit", e.Commit, "last_index", e.Last, "applied", e.Applied)
	case model.Stopped:
		return "node stopped", nil
	case model.State:
		return "status", s.pairs("role", e.Role.String(), "term", e.Term, "leader", e.Lead, "commit", e.Commit, "applied", e.Applied)
	case model.ProgressRow:
		return "progress", s.pairs("peer", e.Peer, "match", e.Match, "next", e.Next, "state", e.State.String(), "paused", e.Paused,
			"inflight", e.Inflight, "recent_active", e.RecentActive)
	case model.Proposing:
		return "proposing", nil
	case model.Proposed:
		return "proposed", s.pairs("index", e.Index, "term", e.Term)
	case model.ProposalDropped:
		return "proposal dropped", s.pairs("error", e.Text)
	case model.ProposalTimedOut:
		return "proposal timed out", nil
	case model.Committed:
		return "committed", s.pairs("commit", max(e.Commit, e.Last))
	case model.Applied:
		return "applied", s.pairs("index", e.Index)
	}
	return "", nil
}

var raftRsNames = strings.NewReplacer("MsgApp", "MsgAppend", "MsgVote", "MsgRequestVote", "MsgPreVote", "MsgRequestPreVote",
	"MsgProp", "MsgPropose", "MsgSnap", "MsgSnapshot", "Resp", "Response")

func (s *style) message(e *model.Event) (text string, fields []pair) {
	verb, way, peer := "sending", "out", e.To
	if e.Kind == model.Received {
		verb, way, peer = "received", "in", e.From
	}

	text = "raft traffic"
	switch s.Direction {
	case "text":
		text = verb + " message"
	case "field":
		fields = s.pairs("direction", way)
	}
	if s.isWhole() {
		return text, append(fields, s.pairs("raft_msg", s.whole(e))...)
	}

	name := e.Type.String()
	if s.IsRaftRs {
		name = raftRsNames.Replace(name)
	}

	ends := s.pairs("from", e.From, "to", e.To)
	if s.Nesting == "peer" {
		ends = s.pairs("peer", peer)
	}
	header := slices.Concat(s.pairs("type", name), ends, s.pairs("term", e.Term, "log_term", e.LogTerm, "index", e.Index,
		"commit", e.Commit, "entries", e.Entries, "reject", e.Reject, "hint", e.Hint))

	switch s.Nesting {
	case "dotted":
		for i := range header {
			header[i].key = "raft.msg." + header[i].key
		}
	case "object":
		object := map[string]any{}
		for _, p := range header {
			object[p.key] = p.value
		}
		header = s.pairs("raft_msg", object)
	}
	return text, append(fields, header...)
}

func (s *style) whole(e *model.Event) any {
	m := raftpb.Message{Type: raftpb.MessageType(e.Type), From: uint64(e.From), To: uint64(e.To), Term: uint64(e.Term),
		LogTerm: uint64(e.LogTerm), Index: uint64(e.Index), Commit: uint64(e.Commit), Reject: e.Reject, RejectHint: uint64(e.Hint)}
	for i := range e.Entries {
		m.Entries = append(m.Entries, raftpb.Entry{Term: uint64(e.EntryTerm), Index: m.Index + i + 1, Data: []byte("to=9 }")})
	}

	switch s.Nesting {
	case "protobuf":
		return m.String()
	case "raftpb":
		return m
	}
	return fmt.Sprintf(s.Nesting, m)
}

func (s style) String() string {
	text, _ := json.Marshal(s)
	return string(text)
}
