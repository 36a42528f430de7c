package events

import (
	"encoding/json"
	"slices"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

// flawKeys are the keys of events with their JSON types.
var flawKeys = append([]model.FieldInfo{{Key: "kind"}, {Key: "node", Type: "id"}, {Key: "time"}}, model.FieldList()...)

func flawOf(key string) item.Flaw {
	return item.Flaw(slices.IndexFunc(flawKeys, func(f model.FieldInfo) bool { return f.Key == key }) + 1)
}

// FlawKey is the key of the field that a flaw is about.
func FlawKey(f item.Flaw) string { return flawKeys[f-1].Key }

// requiredFields returns the fields without which an event cannot be followed.
func requiredFields(e *model.Event) model.Field {
	const header = model.HasType | model.HasFrom | model.HasTo
	switch e.Kind {
	case model.Appended, model.EntryCommitted, model.Applied:
		return model.HasIndex
	case model.Sent, model.Received:
		switch e.Type {
		case model.MsgApp:
			return header | model.HasTerm | model.HasIndex | model.HasEntries
		case model.MsgAppResp:
			return header | model.HasTerm | model.HasIndex | model.HasReject
		case model.MsgVote:
			return header | model.HasTerm
		case model.MsgVoteResp:
			return header | model.HasTerm | model.HasReject
		}
		return header
	}
	return 0
}

// findMissingField returns the first required field that an event lacks. An event with a position was
// exported from another log, which need not have printed everything.
func findMissingField(e *model.Event) item.Flaw {
	missing := requiredFields(e) &^ e.Set
	switch {
	case e.Pos.Line != 0, e.Kind == model.Called: // the pulse of a process has no node
	case missing != 0:
		return item.Flaw(slices.IndexFunc(flawKeys, func(f model.FieldInfo) bool { return missing&f.Bit != 0 }) + 1)
	case e.Node == 0 && e.Writer == "":
		return flawOf("node")
	}
	return 0
}

// findInvalidField returns the first field of an unreadable event whose value is invalid, or 0 if the line is cut off.
func findInvalidField(line []byte) (found item.Flaw) {
	if !gjson.ValidBytes(line) {
		return 0
	}

	kind := gjson.GetBytes(line, "kind").Raw
	gjson.ParseBytes(line).ForEach(func(k, v gjson.Result) bool {
		if json.Unmarshal([]byte(`{"kind":`+kind+`,`+k.Raw+`:`+v.Raw+`}`), new(model.Event)) != nil {
			found = flawOf(k.Str)
		}
		return found == 0
	})
	return found
}

// lacksKnownKind reports whether an object without a known kind is nevertheless an event. It must have only event keys,
// including a time, a node, and either a message header or a kind and an index.
func lacksKnownKind(line []byte) bool {
	mayBeEvent := scan.Mentions(line, `"node"`) && (scan.Mentions(line, `"term"`) || scan.Mentions(line, `"kind"`))
	if !mayBeEvent || !gjson.ValidBytes(line) {
		return false
	}

	has, isForeign := map[string]bool{}, false
	gjson.ParseBytes(line).ForEach(func(k, _ gjson.Result) bool {
		has[k.Str], isForeign = true, flawOf(k.Str) == 0 && meanings[k.Str].bit&seenTrace == 0
		return !isForeign
	})

	hasEventKeys := !isForeign && has["time"] && has["node"]
	isMessage, isEntry := has["type"] && has["from"] && has["to"], has["kind"] && has["index"]
	return hasEventKeys && (isMessage || isEntry)
}

// DescribeValue describes the valid values of a key, for error messages.
func DescribeValue(key string) string {
	switch key {
	case "kind":
		return "a known kind such as sent or received"
	case "time":
		return "an RFC 3339 timestamp or a tick count"
	case "type":
		return "a message type such as MsgApp"
	}

	switch f := flawOf(key); {
	case f == 0:
	case flawKeys[f-1].Type == "id":
		return "a numeric node ID"
	case flawKeys[f-1].Type == "integer":
		return "a non-negative integer"
	case flawKeys[f-1].Type == "boolean":
		return "true or false"
	}
	return "valid"
}

// UnknownKind is the flaw of a line whose kind is missing or unknown.
var UnknownKind = flawOf("kind")
