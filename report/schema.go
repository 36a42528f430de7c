package report

import (
	"bytes"
	"encoding/json"
	"reflect"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

const draft = "https://json-schema.org/draft/2020-12/schema"

// An object is a JSON object whose keys keep their order.
type object []member

type member struct {
	key   string
	value any
}

// MarshalJSON writes the members in order.
func (o object) MarshalJSON() ([]byte, error) {
	var b bytes.Buffer
	b.WriteByte('{')
	for i, m := range o {
		if i > 0 {
			b.WriteByte(',')
		}
		if err := encode(&b, m.key); err != nil {
			return nil, err
		}
		b.WriteByte(':')
		if err := encode(&b, m.value); err != nil {
			return nil, err
		}
	}

	b.WriteByte('}')
	return b.Bytes(), nil
}

func encode(b *bytes.Buffer, v any) error {
	enc := json.NewEncoder(b)
	enc.SetEscapeHTML(false)
	if err := enc.Encode(v); err != nil {
		return err
	}
	b.Truncate(b.Len() - 1) // the newline
	return nil
}

func marshalIndented(o object) []byte {
	raw, err := o.MarshalJSON()
	if err != nil { // schemas are made of strings and numbers
		panic(err)
	}
	var b bytes.Buffer
	if err := json.Indent(&b, raw, "", "  "); err != nil {
		panic(err)
	}
	b.WriteByte('\n')
	return b.Bytes()
}

const maxUint64 = json.Number("18446744073709551615")

// EventSchema is docs/event.schema.json, made from the kinds and fields of
// package model. Keys that it does not name are allowed, and readers ignore
// them: a logger adds keys of its own.
func EventSchema() []byte {
	id := object{{"description", "a node id: etcd's exceed what a JSON number holds, so they are written as strings"},
		{"anyOf", []any{object{{"type", "string"}, {"pattern", "^[0-9]{1,20}$"}}, object{{"type", "integer"}, {"minimum", 0}, {"maximum", maxUint64}}}}}
	ids := object{{"type", "array"}, {"items", object{{"$ref", "#/$defs/id"}}}}
	config := object{{"type", "object"}, {"required", []string{"voters"}}, {"properties", object{
		{"voters", ids}, {"voters_outgoing", ids}, {"learners", ids}, {"learners_next", ids}, {"auto_leave", object{{"type", "boolean"}}}}}}

	props := object{
		{"time", object{{"description", "wall clock of the node that wrote the line; left out if it printed none"}, {"type", "string"}, {"format", "date-time"}}},
		{"node", object{{"description", "the node that states the fact"}, {"$ref", "#/$defs/id"}}},
		{"group", object{{"description", "the Raft group; without it the fact concerns every group of the node"}, {"type", "string"}}},
		{"writer", object{{"description", "what a prefix calls the process that wrote the line"}, {"type", "string"}}},
		{"kind", object{{"$ref", "#/$defs/kind"}}},
		{"source", object{{"description", "the input that the event was read from"}, {"type", "string"}}},
		{"line", object{{"description", "the line there, from 1"}, {"type", "integer"}, {"minimum", 1}}},
	}

	fields := model.FieldList()
	for _, f := range fields {
		v := object{{"description", f.Doc}}
		switch f.Type {
		case "integer":
			v = append(v, member{"type", "integer"})
			if f.Bit != model.HasDuration {
				v = append(v, member{"minimum", 0}, member{"maximum", maxUint64})
			}
		case "id", "config", "symptom", "status":
			v = append(v, member{"$ref", "#/$defs/" + f.Type})
		default:
			v = append(v, member{"type", f.Type})
		}
		props = append(props, member{f.Key, v})
	}

	props = append(props, member{"inferred", object{{"description", "keys of fields that the line omits, and that earlier lines of the node supply; also order, if the line may be logged just before or after its step"}, {"type", "array"}, {"items", object{{"type", "string"}}}}})
	props = append(props, traceSchema()...)
	props = append(props, member{"call", callSchema()})
	var names []string
	var kinds []any

	for _, k := range model.Kinds() {
		names = append(names, k.Name)
		sets := []string{}
		for _, f := range fields {
			if k.Fields.Has(f.Bit) {
				sets = append(sets, f.Key)
			}
		}
		doc := k.Doc
		if len(sets) > 0 {
			doc += " (may set " + strings.Join(sets, ", ") + ")"
		}
		kinds = append(kinds, object{{"title", k.Name}, {"description", doc}, {"const", k.Name}})
	}

	return marshalIndented(object{
		{"$schema", draft},
		{"$id", "https://github.com/raftdiag/raftdiag/docs/event.schema.json"},
		{"title", "raftdiag event"},
		{"description", "One fact that one node states, as one line of JSON. A field that is absent was not printed: it is unknown, not zero. Readers ignore keys that they do not know and fields that the kind does not set."},
		{"type", "object"},
		{"required", []string{"kind"}},
		{"properties", props},
		{"$defs", object{
			{"id", id},
			{"config", config},
			{"symptom", symptomSchema()},
			{"status", statusSchema()},
			{"kind", object{{"type", "string"}, {"enum", names}, {"oneOf", kinds}}},
		}},
	})
}

// traceSchema describes the keys that tracers add. They have no type, because an event stays valid
// if its logger uses one of these names for something else.
func traceSchema() (props object) {
	for _, key := range []member{
		{"seq", "integer: counts the events of one incarnation of the node, from 1 at its boot; in call, the lines of one process"},
		{"request", "integer from 1: the same on a request and its response, at both ends; unique per requester"},
		{"hash", "string of up to 16 hexadecimal digits: a hash of the command that is proposed or applied"},
		{"at", "string: FILE:LINE of the code that acted, with slashes and relative to the module root"},
		{"func", "string: the function that contains at"},
		{"guards", "array of strings: the functions that the condition around at calls"},
		{"tracer", "string, in boot: rafttrace, overlay, etcdtrace or hashicorptrace"},
		{"covers", "array of strings, in boot: which of term, vote, log, commit, apply, persist, propose, role, messages and faults are traced completely"},
		{"tracer_process", "integer, in boot: the same for the nodes of one input that run in one process, whose times are then compared without an offset"},
		{"names", "array of strings: the nodes whose IDs in this event are the 32-bit FNV-1a hashes of these names"},
		{"sites", "object, in boot: for each part of Raft, such as vote or commit, the at and func of its handler or loop"},
	} {
		props = append(props, member{key.key, object{{"description", key.value}}})
	}
	return props
}

// symptomSchema is the JSON of a symptom.
func symptomSchema() object {
	var signs []string
	var docs []any
	for _, s := range model.Signs() {
		signs = append(signs, s.Name)
		docs = append(docs, object{{"title", s.Name}, {"description", s.Doc}, {"const", s.Name}})
	}

	words := object{{"type", "array"}, {"items", object{{"type", "string"}}}}
	return object{{"type", "object"}, {"required", []string{"sign"}}, {"properties", object{
		{"sign", object{{"type", "string"}, {"enum", signs}, {"oneOf", docs}}},
		{"trouble", object{{"description", "the class of the error"}, {"type", "string"}, {"enum", model.Troubles()}}},
		{"level", object{{"type", "string"}}},
		{"way", object{{"description", "the direction of a link, seen from the node that speaks"}, {"type", "string"}, {"enum", []string{"out", "in"}}}},
		{"self", append(object{{"description", "what the line calls the node that wrote it, the best word first"}}, words...)},
		{"peer", append(object{{"description", "what the line calls the other node, the best word first"}}, words...)},
		{"members", object{{"description", "the nodes that a list of members names"}, {"type", "array"}, {"items", object{{"type", "object"}, {"required", []string{"words"}}, {"properties", object{
			{"words", words},
			{"learner", object{{"description", "it has no vote"}, {"type", "boolean"}}},
		}}}}}},
		{"condition", object{{"description", "the condition that the line raises, or the signal that it shows, where its sign does not say enough"}, {"type", "string"}}},
		{"what", object{{"description", "the link, file or step of which the line speaks"}, {"type", "string"}}},
		{"election_ns", object{{"description", "the election timeout of the node that wrote the line, where it prints it"}, {"type", "integer"}}},
		{"heartbeat_ns", object{{"description", "the heartbeat interval of the node that wrote the line, where it prints it"}, {"type", "integer"}}},
	}}}
}

// statusSchema is the JSON of what a status command printed.
func statusSchema() object {
	number := func(doc string) object { return object{{"description", doc}, {"type", "integer"}} }
	text := func(doc string) object { return object{{"description", doc}, {"type", "string"}} }
	yes := func(doc string) object { return object{{"description", doc}, {"type", "boolean"}} }
	words := func(doc string) object {
		return object{{"description", doc}, {"type", "array"}, {"items", object{{"type", "string"}}}}
	}
	index := func(doc string) object {
		return append(number(doc), member{"minimum", 0}, member{"maximum", maxUint64})
	}

	contact := object{{"type", "object"}, {"required", []string{"ago_ns"}}, {"properties", object{
		{"ago_ns", number("how long ago the node was heard")},
		{"never", yes("it was not heard since the start of the one who says so")},
	}}}

	return object{{"type", "object"}, {"required", []string{"system", "format", "begin"}}, {"properties", object{
		{"system", text("the system that was asked")},
		{"format", text("the command that prints such an output")},
		{"command", text("the line that was typed, without secrets, if it stands above the output")},
		{"typed", yes("that line was typed for this output alone")},
		{"begin", number("the line where the output begins; answers of one output share it")},
		{"self", words("the node that answered, the best word first")},
		{"leader", words("the leader that it knows")},
		{"no_leader", yes("it says that it knows none")},
		{"peers", object{{"description", "what it says of members"}, {"type", "array"}, {"items", object{{"type", "object"}, {"required", []string{"words"}}, {"properties", object{
			{"words", words("ids, names and addresses of the member")},
			{"self", yes("it is the node that answered")},
			{"learner", yes("it has no vote")},
			{"match", index("highest index known to be in its log")},
			{"last", index("the last index of its log, as it said itself")},
			{"next", index("index of the next entry to send to it")},
			{"state", text("the state of its progress, as the output calls it")},
			{"paused", yes("no appends are sent to it for now")},
			{"contact", contact},
			{"sent_bytes", number("bytes sent to it since the process started")},
			{"received_bytes", number("bytes received from it since the process started")},
			{"down", yes("there is no connection to it, or its process is gone")},
			{"vote", words("for whom it voted")},
			{"unknown", yes("it has never joined")},
			{"line", number("the line that says so")},
		}}}}}},
		{"complete", yes("the peers are all members of the group")},
		{"waiting", index("proposals that are accepted and not finished")},
		{"undone", index("committed entries, or batches of them, that wait for the state machine")},
		{"election_ns", number("its election timeout")},
		{"contact", contact},
		{"troubles", words("what it says is wrong, by the names of causes")},
		{"syncs", object{{"description", "how often it synced its log to the disk since the process started, and how often that took half a second or longer"}, {"type", "object"},
			{"properties", object{{"count", object{{"type", "integer"}}}, {"slow", object{{"type", "integer"}}}}}}},
		{"healthy", yes("it says that a proposal committed just then")},
		{"failed", text("why it gave no answer, in the words of the one who asked")},
		{"refused", yes("its address refuses connections")},
		{"cluster", text("the id of its cluster")},
		{"stored", object{{"description", "what a data directory shows; absent where a process answered"}, {"type", "object"}, {"properties", object{
			{"terms", object{{"description", "the newest terms of its log, each with its first and last index, a checksum of the entries and its line"}, {"type", "array"}, {"items", object{{"type", "object"}}}}},
			{"damage", text("what cannot be read")},
			{"damage_line", number("the line that says so")},
			{"partial", yes("the log may go on after the last entry that could be read")},
		}}}},
		{"leader_line", number("the line that tells of the leader, where it is another one than the event's")},
		{"lines", object{{"description", "the line of the last index, where it is another one than the event's"}, {"type", "array"}, {"items", object{{"type", "integer"}}}}},
		{"saved_ns", number("when the file was written, where the output has no time; nanoseconds since 1970")},
	}}}
}

// ReportSchema is docs/report.schema.json, made from the structs of the root
// package and the tables in schema_keys.go.
func ReportSchema() []byte {
	defs := object{}
	known := map[string]bool{}
	root := structSchema(reflect.TypeFor[model.Report](), &defs, known)
	top := object{
		{"$schema", draft},
		{"$id", "https://github.com/raftdiag/raftdiag/docs/report.schema.json"},
		{"title", "raftdiag report"},
	}
	return marshalIndented(append(append(top, root...), member{"$defs", defs}))
}

// structSchema returns the schema of a struct, and adds the structs that it uses to defs. Keys
// added after the first release are always written but not required, so that older reports still
// validate.
func structSchema(t reflect.Type, defs *object, known map[string]bool) object {
	props, required := object{}, []string{}
	for i := range t.NumField() {
		f := t.Field(i)
		key, opts, _ := strings.Cut(f.Tag.Get("json"), ",")
		if key == "-" {
			continue
		}
		if opts != "omitempty" && opts != "omitzero" && f.Tag.Get("schema") != "optional" {
			required = append(required, key)
		}
		v := object{{"description", docs[t.Name()+"."+key]}}
		props = append(props, member{key, append(v, fieldSchema(t.Name()+"."+key, f.Type, defs, known)...)})
	}
	return object{{"description", docs[t.Name()]}, {"type", "object"}, {"required", required}, {"properties", props}, {"additionalProperties", false}}
}

// fieldSchema returns the schema of a field.
func fieldSchema(path string, t reflect.Type, defs *object, known map[string]bool) object {
	if t.Kind() == reflect.Pointer {
		inner := fieldSchema(path, t.Elem(), defs, known)
		return object{{"anyOf", []any{inner, object{{"type", "null"}}}}}
	}
	if t == reflect.TypeFor[time.Time]() {
		return object{{"type", "string"}, {"format", "date-time"}}
	}

	switch t.Kind() {
	case reflect.Struct:
		if !known[t.Name()] {
			known[t.Name()] = true
			d := structSchema(t, defs, known)
			*defs = append(*defs, member{t.Name(), d})
		}
		return object{{"$ref", "#/$defs/" + t.Name()}}
	case reflect.Slice:
		out := object{{"type", "array"}, {"items", fieldSchema("", t.Elem(), defs, known)}}

		// A list of findings has every hypothesis. An answer has only its rows.
		if strings.HasSuffix(path, ".hypotheses") && t.Elem() == reflect.TypeFor[model.Finding]() {
			out = append(out, member{"minItems", len(hypothesisNames)}, member{"maxItems", len(hypothesisNames)})
		}
		return out
	case reflect.Map:
		return object{{"type", "object"}, {"additionalProperties", fieldSchema(path, t.Elem(), defs, known)}}
	case reflect.Bool:
		return object{{"type", "boolean"}}
	case reflect.Float64:
		return object{{"type", "number"}}
	case reflect.Uint64:
		return object{{"type", "integer"}, {"minimum", 0}, {"maximum", maxUint64}}
	case reflect.Int, reflect.Int64:
		if strings.HasSuffix(path, "_ns") {
			return object{{"type", "integer"}}
		}
		return object{{"type", "integer"}, {"minimum", 0}}
	}

	if set := enums[path]; len(set) > 0 {
		return object{{"enum", set}}
	}

	switch path {
	case "Input.first", "Input.last", "Input.last_line", "Episode.start", "Episode.end", "Quote.time", "Answer.since", "Answer.until",
		"Slowdown.since":
		return object{{"type", "string"}, {"format", "date-time"}}
	}
	return object{{"type", "string"}}
}
