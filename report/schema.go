package report

import (
	"bytes"
	"encoding/json"
	"reflect"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag"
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

// EventSchema is docs/event.schema.json, made from the kinds and fields of the
// root package. Keys that it does not name are allowed, and readers ignore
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
	fields := raftdiag.FieldList()
	for _, f := range fields {
		v := object{{"description", f.Doc}}
		switch f.Type {
		case "integer":
			v = append(v, member{"type", "integer"})
			if f.Bit != raftdiag.HasDuration {
				v = append(v, member{"minimum", 0}, member{"maximum", maxUint64})
			}
		case "id", "config", "symptom", "status":
			v = append(v, member{"$ref", "#/$defs/" + f.Type})
		default:
			v = append(v, member{"type", f.Type})
		}
		props = append(props, member{f.Key, v})
	}
	props = append(props, member{"inferred", object{{"description", "keys of fields that the line leaves out, and that earlier lines of the node tell"}, {"type", "array"}, {"items", object{{"type", "string"}}}}})
	props = append(props, traceSchema()...)
	var names []string
	var kinds []any
	for _, k := range raftdiag.Kinds() {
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
		{"seq", "integer: counts the events of one incarnation of the node, from 1 at its boot"},
		{"request", "integer from 1: the same on a request and its response, at both ends; unique per requester"},
		{"hash", "string of up to 16 hexadecimal digits: a hash of the command that is proposed or applied"},
		{"at", "string: FILE:LINE of the code that acted, with slashes and relative to the module root"},
		{"func", "string: the function that contains at"},
		{"guards", "array of strings: the functions that the condition around at calls"},
		{"tracer", "string, in boot: rafttrace, overlay, etcdtrace or hashicorptrace"},
		{"covers", "array of strings, in boot: which of term, vote, log, commit, apply, persist, propose, role, messages and faults are traced completely"},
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
	for _, s := range raftdiag.Signs() {
		signs = append(signs, s.Name)
		docs = append(docs, object{{"title", s.Name}, {"description", s.Doc}, {"const", s.Name}})
	}
	words := object{{"type", "array"}, {"items", object{{"type", "string"}}}}
	return object{{"type", "object"}, {"required", []string{"sign"}}, {"properties", object{
		{"sign", object{{"type", "string"}, {"enum", signs}, {"oneOf", docs}}},
		{"trouble", object{{"description", "the class of the error"}, {"type", "string"}, {"enum", raftdiag.Troubles()}}},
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

// enums are the closed sets of values, by type and key.
var enums = map[string][]string{
	"Report.schema":         {raftdiag.ReportSchema},
	"Report.verdict":        verdictNames(),
	"Group.verdict":         verdictNames(),
	"TestRun.outcome":       {string(raftdiag.TestUnfinished), string(raftdiag.TestPassed), string(raftdiag.TestFailed)},
	"Finding.id":            {"H1", "H2", "H3", "H4", "H5"},
	"Finding.name":          hypothesisNames,
	"Finding.verdict":       {string(raftdiag.Confirmed), string(raftdiag.RuledOut), string(raftdiag.Unknown)},
	"Violation.name":        stateNames,
	"Suspect.name":          hypothesisNames,
	"Place.gate":            gateNames,
	"Place.status":          {"passed", "late", "blocked", "unknown", "down"},
	"Life.end":              {"runs", "stopped", "died"},
	"RoleTime.role":         {"leader", "candidate"},
	"MessageRow.fate":       {"delivered", "lost", "duplicated", "reordered", "in_flight", "superseded", "not_sent", "unseen_send", "unknown"},
	"Episode.impact":        {string(raftdiag.NoImpact), string(raftdiag.SlowedBy), string(raftdiag.Blocked), string(raftdiag.Lost)},
	"Episode.failure_point": hypothesisNames,
	"Episode.gate":          gateNames,
	"Answer.state":          {string(raftdiag.Down), string(raftdiag.Impaired), string(raftdiag.Open), string(raftdiag.Recovered), string(raftdiag.Fine)},
	"Answer.scope":          {string(raftdiag.NodeScope), string(raftdiag.ClusterScope)},
	"Answer.certainty":      {string(raftdiag.Proven), string(raftdiag.Likely), string(raftdiag.Possible)},
	"Answer.failure_point":  hypothesisNames,
	"MemberState.status": {string(raftdiag.MemberRunning), string(raftdiag.MemberDown), string(raftdiag.MemberStopped),
		string(raftdiag.MemberUnreachable), string(raftdiag.MemberUnknown)},
	"MemberState.joint": {"old", "new"},
	"MemberState.role":  {"leader", "follower", "candidate", "pre-candidate"},
	"Data.risk":         {string(raftdiag.NoRisk), string(raftdiag.DataLost), string(raftdiag.DataDiverged), string(raftdiag.DataForced)},
}

func verdictNames() []string {
	var out []string
	for _, v := range runVerdicts {
		out = append(out, string(v))
	}
	return out
}

// docs say what each key of the report means, by type and key.
var docs = map[string]string{
	"Report":                "everything that one analysis found",
	"Report.schema":         "version of this form",
	"Report.verdict":        "the worst of the groups' verdicts; null if no input yielded a Raft event",
	"Report.summary":        "the worst finding, in one sentence",
	"Report.inputs":         "what was read",
	"Report.groups":         "the findings of each Raft group",
	"Report.system":         "the system that wrote the logs; empty if unknown, or if there are several",
	"Report.harmless":       "lines that look alarming and are not the cause, the most alarming first",
	"Report.healthy_groups": "with more than 1,000 groups, the healthy ones except the first; these are omitted from groups",
	"Report.notes":          "remarks on the inputs as a whole",
	"Report.headline":       "the worst finding in a few words",
	"Report.ongoing":        "whether an episode is still in progress when the logs end",

	"Report.answer": "the answer of the worst affected group; null if no input yielded a Raft event",
	"Group.test":    "the Go test that failed, where these are its logs; else absent",
	"Group.answer":  "the answer for this group; absent in reports of older releases",

	"Answer":               "whether the cluster is down at the end of the logs, why, and what to do",
	"Answer.state":         "down: writes fail, or the node is down; impaired: writes succeed, but a problem persists; open (UNKNOWN): the logs are inconclusive; recovered: a line shows that the incident ended; fine (OK): no line shows a fault",
	"Answer.scope":         "whether the lines prove the state of the answer's nodes only, or of the cluster",
	"Answer.group":         "the Raft group; empty where the system names none",
	"Answer.nodes":         "the nodes that the state is about",
	"Answer.cause":         "a cause that raftdiag explain knows, or null; later releases may add names",
	"Answer.cause_nodes":   "the nodes that the cause concerns; if empty, those of nodes",
	"Answer.certainty":     "how well the logs support the cause; without a cause, the state",
	"Answer.failure_point": "the hypothesis that is confirmed, else null",
	"Answer.unsafe":        "whether the cause is a broken safety property; true only with the verdict unsafe",
	"Answer.episode":       "the index, among the episodes of its group, of the one that the answer is about; its first cause is that of the answer",
	"Answer.headline":      "the state, in whole sentences",
	"Answer.because":       "the cause, in whole sentences; empty if there is none, or the headline has it",
	"Answer.detail":        "figures, such as the commit index; may be empty",
	"Answer.rule":          "the rule of the Raft paper or of the library that is broken, for the author of a Raft; else empty",
	"Answer.also":          "other problems, which the cause does not explain",
	"Answer.unknown":       "what the logs do not show",
	"Answer.start_unknown": "the logs do not show the state before since, so the incident may be older",
	"Answer.since":         "the time of the first line of the incident, RFC 3339; null if unknown",
	"Answer.until":         "the time of the line that shows its end; null while it lasts, and without timestamps",
	"Answer.proof":         "the evidence, strongest first",
	"Answer.harmless":      "lines that look alarming and are not the cause",
	"Answer.means":         "what the first line of proof means, if its rule has a note; in the report's answer only",
	"Answer.bugs":          "documented bugs of the version that a log prints, of which the report quotes a line; in the report's answer only",
	"Answer.unknown_error": "the last unrecognised error in a server's log; in the report's answer only",
	"KnownBug":             "a documented defect of a release",
	"KnownBug.product":     "the system that has it",
	"KnownBug.version":     "the version that the log prints",
	"KnownBug.fixed":       "the first later version without it",
	"KnownBug.says":        "what goes wrong",
	"KnownBug.loses_data":  "it can lose or change committed data",
	"KnownBug.source":      "the URL of the project's changelog entry, advisory or fix",
	"KnownBug.shown":       "the line that has its signature",
	"ErrorLine":            "an unrecognised line at level error or above",
	"ErrorLine.lines":      "how many such lines its log has",
	"ErrorLine.last":       "the last of them",
	"ErrorLine.message":    "its message, with its error",
	"ErrorLine.reason":     "what an error of its class means; may be empty",
	"WithoutRaft":          "a program that elects a leader without Raft",
	"WithoutRaft.program":  "its name",
	"WithoutRaft.says":     "what it does in place of Raft",
	"WithoutRaft.hint":     "where to look instead",
	"Answer.steps":         "what to do, in order; the first destroys nothing unless the cause is proven",
	"Answer.data":          "whose data to keep; absent if no node is affected, or the inputs show nothing about the nodes' data",

	"Data":       "what the nodes have stored, compared",
	"Data.risk":  "lost: the nodes that serve lack committed entries that they once had; diverged: nodes hold different entries at one index, or belong to different clusters; forced: a node was forced to form a cluster, and others hold entries that it lacks",
	"Data.keep":  "the nodes that each have every entry of the compared nodes; empty if that cannot be determined",
	"Data.says":  "whose data to keep and why, in whole sentences",
	"Data.nodes": "one row for each node",

	"NodeData":               "what one node has stored, by its log, a status output or its data directory; null is unknown",
	"NodeData.node":          "its name",
	"NodeData.last_term":     "the term of its last entry",
	"NodeData.last_index":    "the index of its last entry",
	"NodeData.commit":        "the newest commit index that it shows",
	"NodeData.applied":       "the newest entry that its database shows as applied",
	"NodeData.current":       "whether last_index holds at the end; else the node may have got more entries since",
	"NodeData.cluster_id":    "the id of its cluster; empty if unknown",
	"NodeData.started_empty": "whether it started without data after the group had had a leader",
	"NodeData.forced":        "whether it was forced to form a cluster, by a flag or a recovery file",
	"NodeData.damage":        "what cannot be read or is missing; empty if nothing shows any",
	"NodeData.out":           "whether it has exited or is unreachable",
	"NodeData.stored":        "whether the figures were read from its data directory",
	"NodeData.from":          "the line that gives last_index",

	"AnswerStep":              "one action or check; words in capitals are placeholders for values that the logs do not show",
	"AnswerStep.says":         "what to do, in whole sentences",
	"AnswerStep.run":          "the commands as typed, without remarks",
	"AnswerStep.on":           "where to run them; null for anywhere",
	"AnswerStep.when":         "the condition under which to take the step; null for always",
	"AnswerStep.destroys":     "whether it moves or deletes data, or is part of a repair that does",
	"AnswerStep.heading":      "set on the step that introduces a procedure; says has the same facts as sentences",
	"AnswerStep.in_procedure": "whether it belongs to the procedure of the last heading before it",
	"AnswerStep.backup":       "whether it copies the data of every member before any other step",
	"AnswerStep.read_only":    "whether its commands are known to change nothing",

	"Heading":          "what a procedure does, and what it risks",
	"Heading.title":    "an imperative sentence, without its condition",
	"Heading.destroys": "what is lost even if all goes well",
	"Heading.not_when": "when not to do it",
	"Heading.keep":     "whose data must stay",
	"Heading.versions": "the versions of the system that it is for",
	"Heading.origin":   "whether it was tested, and on what",
	"Heading.source":   "address of the page that describes it",

	"Input":              "one source and what was read from it",
	"Input.source":       "file name as given or found, or - for standard input",
	"Input.node":         "the node that wrote it; null if unknown or several",
	"Input.format":       "how it was read; empty if not recognised",
	"Input.lines":        "lines read",
	"Input.events":       "facts read from them",
	"Input.garbled":      "lines that begin like a Raft line and cannot be read",
	"Input.unattributed": "events that could not be attributed to a node",
	"Input.first":        "earliest time, RFC 3339; null without times",
	"Input.last":         "latest time",
	"Input.last_line":    "time of the last line, if unrelated lines follow the last Raft event",
	"Input.date_guessed": "its lines print no year, or no date",
	"Input.incarnations": "runs of the process",
	"Input.error":        "why nothing, or not all, was read; null if all went well",
	"Input.heuristic":    "set if no exact rule recognised a line: all its events were parsed heuristically",
	"Input.passed_over":  "it belongs to another program, and was skipped",
	"Input.without_raft": "set if nothing was read, and the log is of a known program without Raft",
	"Input.missed":       "how many of its first 8192 lines mention Raft and were not recognised; counted only if fewer than a third of all lines were recognised, else 0",
	"Input.system":       "the system that wrote it, or the distribution that runs it (raftdiag explain systems); empty if unknown; later releases may add names",

	"Group":            "the findings of one Raft group",
	"Group.group":      "its name; may be empty",
	"Group.verdict":    "the worst of what was found in it",
	"Group.summary":    "the same in one sentence",
	"Group.alike":      "how many groups with the same finding it represents, including itself; 0 or 1 for itself only",
	"Group.voters":     "the voters, as far as known",
	"Group.nodes":      "the state of each node at the end of its log",
	"Group.hypotheses": "all eight, in the order of the gates, over the whole log",
	"Group.violations": "impossible states",
	"Group.episodes":   "stalls, in order of time",
	"Group.history":    "the incidents and events of logs without messages by kind, the newest first; absent if there are none",
	"Group.notes":      "observations that are not faults",
	"Group.ledgers":    "message counts, elections, membership and clock offsets",
	"Group.headline":   "the worst finding in a few words",
	"Group.ongoing":    "whether an episode is still in progress when the logs end",
	"Group.to_decide":  "what would decide the hypotheses that are unknown; absent if none is",

	"Group.lanes": "the activity of each node over time; only for the worst affected group, from raftdiag analyze, and if the logs have timestamps",

	"Group.messages":         "up to 200 messages around the beginning of the incident, where lanes are and the logs show messages",
	"MessageRow":             "one message between two nodes; times are RFC 3339, by the clocks of the sender and of the receiver",
	"MessageRow.type":        "its type, as raft calls it",
	"MessageRow.from":        "the sender",
	"MessageRow.to":          "the receiver",
	"MessageRow.term":        "its term, null if the logs do not show it",
	"MessageRow.index":       "its index, null if the logs do not show it",
	"MessageRow.sent":        "when it was sent, null if no line shows it",
	"MessageRow.received":    "when it was received, null if no line shows it",
	"MessageRow.sent_at":     "the line that shows it sent",
	"MessageRow.received_at": "the line that shows it received",
	"MessageRow.fate":        "what became of it",

	"Lane":          "what one node did while the logs last; times are RFC 3339, by the clock of the node",
	"Lane.node":     "the node",
	"Lane.lives":    "runs of its process, in order",
	"Lane.roles":    "when it was leader or candidate; otherwise it was a follower",
	"Lane.paused":   "when the process was paused, if that is a cause; else null",
	"Lane.troubles": "the problems that its log reports",

	"Life":           "one run of a process",
	"Life.from":      "when it began, or its log",
	"Life.to":        "when it ended, or the logs",
	"Life.last_line": "its last line",
	"Life.end":       "whether it is running when the logs end, shut down cleanly, or crashed",

	"RoleTime":           "a time as leader or candidate",
	"RoleTime.from":      "since when",
	"RoleTime.to":        "until when",
	"RoleTime.role":      "the role",
	"RoleTime.term":      "the last term of it; 0 if unknown",
	"RoleTime.campaigns": "elections that a candidate began, one after the other",

	"Span":      "a time interval",
	"Span.from": "since when",
	"Span.to":   "until when",

	"Complaint":       "a problem that the log of a node reports",
	"Complaint.from":  "when it began",
	"Complaint.to":    "the last line that reports it",
	"Complaint.until": "when the logs show that it was over",
	"Complaint.kind":  "link, or the sign of an event (event.schema.json); later releases may add kinds",
	"Complaint.peers": "the nodes that a link leads to",
	"Complaint.times": "how many lines report it",
	"Complaint.says":  "the problem in a few words",

	"NodeState":              "the state of a node at the end of its log",
	"NodeState.node":         "the node",
	"NodeState.unread_log":   "an input that is named after it, and in which no line was recognised",
	"NodeState.logged":       "whether its own log is among the inputs",
	"NodeState.role":         "its Raft role, or Unknown",
	"NodeState.term":         "its term",
	"NodeState.commit":       "its commit index",
	"NodeState.last_index":   "its last index",
	"NodeState.applied":      "its applied index",
	"NodeState.summary":      "further remarks",
	"NodeState.also":         "its other names: IDs and addresses",
	"NodeState.sources":      "the inputs that it wrote, if their content shows that",
	"NodeState.own_words":    "the names, IDs and addresses that it logged for itself, the latest last",
	"NodeState.data_dir":     "the data directory with which it started last",
	"NodeState.peer_scheme":  "the scheme of its peer URL",
	"NodeState.zone_seconds": "how far its timestamps are ahead of the others', because of a time zone, a guessed year or clock skew; the report's times are corrected for it",

	"Quote":        "a line of an input",
	"Quote.source": "the input",
	"Quote.line":   "the line, from 1",
	"Quote.text":   "the line's text, made safe and capped in length",
	"Quote.says":   "what it proves",
	"Quote.time":   "when it was logged, RFC 3339; absent if the line prints no time",
	"Quote.node":   "the node that logged it; absent if unknown",

	"Finding":             "the verdict on one hypothesis",
	"Finding.id":          "H1 to H5, or null",
	"Finding.name":        "the hypothesis",
	"Finding.verdict":     "the verdict",
	"Finding.summary":     "why",
	"Finding.evidence":    "the lines that show it",
	"Finding.missing":     "what would settle it, if it is unknown",
	"Finding.consequence": "set if it is ruled out only because what the logs show of it follows from an impossible state",
	"Finding.ask":         "what to do so that it can be settled",

	"Violation":               "an impossible state",
	"Violation.name":          "its name",
	"Violation.nodes":         "the nodes involved",
	"Violation.summary":       "the details of this case",
	"Violation.evidence":      "the lines that show it",
	"Violation.unsafe":        "whether it breaks a safety property of Raft",
	"Violation.remedy":        "what to do now",
	"Violation.mistake":       "as in an episode",
	"Violation.self_reported": "the program's own check found it; absent otherwise",
	"Violation.rule":          "the rule of the Raft paper that code with this finding breaks; absent for other findings",
	"Violation.title":         "what the name means",

	"Cause":           "the reason for a failure point",
	"Cause.name":      "a cause that raftdiag explain knows; later releases may add names",
	"Cause.nodes":     "the nodes that it concerns",
	"Cause.summary":   "the details of this case",
	"Cause.evidence":  "the lines that show it",
	"Cause.remedy":    "what to do about it",
	"Cause.rule":      "the rule of the Raft paper that code with this finding breaks; absent for other findings",
	"Cause.title":     "what the name means",
	"Cause.suggested": "the evidence fits it and other causes equally; absent otherwise",
	"Cause.proven":    "a line proves it, also where the failure point stays open",

	"Suspect":       "a hypothesis that was not ruled out",
	"Suspect.name":  "the hypothesis",
	"Suspect.score": "comparable within one episode; no probability",

	"Place":          "how far the stuck entry got on one voter",
	"Place.node":     "the voter",
	"Place.leader":   "whether it is the leader",
	"Place.voter":    "whether it has a vote",
	"Place.logged":   "whether its own log is among the inputs",
	"Place.gate":     "the stage at which the entry stopped, or matched",
	"Place.status":   "the outcome of that stage",
	"Place.summary":  "why",
	"Place.passed":   "the gates that it passed, in order",
	"Place.evidence": "the lines that show it",
	"Place.traffic":  "the messages between the leader and this follower; absent for the leader, and without the leader's log",

	"Traffic":                     "message counts while the entry waited; a count is null if no log would show it",
	"Traffic.appends_sent":        "MsgApp created by the leader",
	"Traffic.appends_held":        "those of them that were never passed to the transport",
	"Traffic.appends_received":    "MsgApp received by the follower",
	"Traffic.snapshots_sent":      "MsgSnap created by the leader",
	"Traffic.responses_sent":      "MsgAppResp created by the follower",
	"Traffic.responses_held":      "those of them that were never passed to the transport",
	"Traffic.responses_received":  "MsgAppResp received by the leader",
	"Traffic.rejections":          "those of them that reject the append",
	"Traffic.heartbeat_responses": "MsgHeartbeatResp received by the leader",
	"Traffic.match":               "the follower's match index on the leader, at the end",

	"Where":        "a line without its text",
	"Where.source": "the input",
	"Where.line":   "the line, from 1",

	"Episode":               "one stall, from the first stuck entry to its commit or the end",
	"Episode.start":         "RFC 3339, or null without clocks",
	"Episode.end":           "RFC 3339, or null without clocks or while it lasts",
	"Episode.start_at":      "the line at which it begins",
	"Episode.end_at":        "the line at which it ends; null while it lasts",
	"Episode.leader":        "the leader whose entry is stuck",
	"Episode.term":          "the term",
	"Episode.index":         "the index of the first stuck entry",
	"Episode.impact":        "what it cost",
	"Episode.failure_point": "a hypothesis that is confirmed, else null",
	"Episode.gate":          "the gate at which the quorum is lost; it gives no-delivery its direction",
	"Episode.summary":       "what happened, in one sentence",
	"Episode.remedy":        "what to do now, or what would decide",
	"Episode.suspects":      "hypotheses not ruled out, best first",
	"Episode.causes":        "causes, best first",
	"Episode.hypotheses":    "all eight, in the order of the gates",
	"Episode.followers":     "each voter's place",
	"Episode.system":        "the system whose logs show it; empty if unknown",
	"Episode.headline":      "what happened, in a few words",
	"Episode.ongoing":       "whether it is still in progress when the logs end",
	"Episode.member_point":  "the hypothesis that holds for single members, where a quorum commits without them; failure_point is then null",
	"Episode.assumes":       "what the program must log for the episode to hold, where it rests on a kind of line that the logs never show; absent if the lines prove it",
	"Episode.mistake":       "what a program on a Raft library did wrong, such as snapshot-not-restored; absent if only the cause is known",
	"Episode.tentative":     "set if its entry is not committed where the logs end, and has not been shown to wait for too long",
	"Episode.served":        "a line that shows a commit or a served write after the episode began, if it blocked no write; null if there is none, in which case it is unknown whether writes continued",
	"Episode.remedies":      "ways to repair its causes in that system, the safest first",
	"Episode.to_decide":     "what would name the failure point; absent if it is confirmed, or if the episode cost nothing",

	"Question":         "what would settle an undecided verdict; words in capitals are placeholders",
	"Question.logs":    "the log, the lines or the log level that would decide, as a request",
	"Question.run":     "a command that only reads, as typed; empty where no command decides",
	"Question.shows":   "what its output has",
	"Question.decides": "the hypotheses and causes that the output confirms or rules out",
	"Question.on":      "where to run it",
	"Question.takes":   "how long it takes if the nodes respond",
	"Question.heed":    "pitfalls; empty if there are none",
	"Question.read":    "whether raftdiag reads the output, given beside the logs",
	"Question.collect": "the command that prints a script which gathers such outputs and the logs of all nodes; empty if none does",

	"Remedy":              "one way to repair a cause; words in capitals are placeholders",
	"Remedy.cause":        "the cause, by its name in the catalogue; empty for what helps to find one",
	"Remedy.title":        "what is done, in one line",
	"Remedy.destroys":     "what is lost even if all goes well; empty if nothing",
	"Remedy.not_when":     "when not to do it",
	"Remedy.keep":         "whose data must stay",
	"Remedy.steps":        "what to do, in order",
	"Remedy.versions":     "the versions of the system that it is for; empty if all",
	"Remedy.if":           "what must be true for it, where its cause is not proven",
	"Remedy.tried":        "the servers on which a drill has run it; absent if none has",
	"Remedy.when":         "the condition in its title",
	"Remedy.action":       "the rest of a title that has a condition",
	"Remedy.special_case": "whether another remedy is the usual one",
	"Remedy.source":       "address of the page that describes it; empty if no official page does",

	"RemedyStep":           "one action or check",
	"RemedyStep.run":       "the command as typed; empty where there is none",
	"RemedyStep.does":      "what it does, and where to run it",
	"RemedyStep.place":     "where and how to take the step",
	"RemedyStep.on":        "the nodes of that place",
	"RemedyStep.action":    "the rest of a text that has a place",
	"RemedyStep.read_only": "whether the command changes nothing",
	"RemedyStep.destroys":  "what this step destroys; empty if nothing",

	"Group.library":      "the Raft library of an instrumented program; absent if unknown",
	"Group.instrumented": "the program logs Raft messages or proposals, and the advice is about its code; absent otherwise",
	"Group.test_run":     "the run of a Go test that wrote these logs; absent for other logs",
	"TestRun":            "one run of a Go test",
	"TestRun.outcome":    "failed includes a panic and a timeout; unfinished is still running, skipped or cut off",
	"TestRun.package":    "the test's package; absent if unknown",
	"TestRun.name":       "the test or subtest; absent if unknown",
	"TestRun.number":     "which run of the test this is, from 1; absent unless the output shows several",
	"TestRun.runs":       "how many runs of the test the output shows; likewise",
	"TestRun.last_line":  "time of the run's last log line; absent unless the report is on several runs",
	"TestRun.failures":   "how many of them failed; absent if none did",
	"TestRun.failure":    "why the run failed; absent unless the test's output shows it",

	"Answer.deviations": "the rules that a hand-written Raft broke, best first; absent for other logs",
	"Group.replay":      "absent unless the logs are the trace of a hand-written Raft",

	"Replay":            "the result of checking a trace against the rules of the Raft paper",
	"Replay.deviations": "best first",
	"Replay.scene":      "of the first deviation; absent if that is a panic or only a hint",
	"Replay.untraced":   "the fields whose trace failed its self-check; the rules that need them were skipped",
	"Replay.incomplete": "lines are missing from the trace",

	"Deviation":           "one rule that nodes broke at one place in the code",
	"Deviation.rule":      "a name that raftdiag explain knows",
	"Deviation.parts":     "the rule's part of Raft, and possibly the handler that was running or a part that looks the same in a trace",
	"Deviation.node":      "of the occurrence that is described; empty for a panic",
	"Deviation.must":      "the rule protects safety; any other is needed for progress",
	"Deviation.count":     "how often it occurred",
	"Deviation.location":  "the code that acted, or should have; null if the trace does not say",
	"Deviation.proof":     "the lines that prove it, in the order of the trace",
	"Deviation.nodes":     "all nodes that broke the rule there",
	"Deviation.unsafe":    "the trace proves a safety violation",
	"Deviation.explains":  "it leads to the failure at the end of the trace",
	"Deviation.cause":     "the name of the catalogue that fits it, or null",
	"Deviation.summary":   "what happened, as a sentence",
	"Deviation.earlier":   "the first occurrence of a violation, if that reads differently",
	"Deviation.next_step": "how to meet the rule, with its place in the Raft paper",

	"Scene":                   "the cluster at the moment of a deviation",
	"Scene.nodes":             "their states right after the offending step",
	"Scene.steps":             "about twenty messages and the offending step, in order",
	"SceneNode":               "the state of one node",
	"SceneNode.node":          "its name",
	"SceneNode.role":          "leader, candidate, follower or stopped",
	"SceneNode.term":          "its current term",
	"SceneNode.log":           "the terms of its entries; absent if the trace does not show them",
	"SceneNode.commit":        "its commit index",
	"SceneNode.commit_before": "its commit index before the step",
	"SceneNode.injected":      "what the test did to it: disconnected or crashed",
	"EntryRange":              "a range of log entries of one term",
	"EntryRange.first":        "the first index",
	"EntryRange.last":         "the last index",
	"EntryRange.term":         "null if the trace does not show it",
	"SceneStep":               "a message, or an action of one node",
	"SceneStep.from":          "the node that sends or acts",
	"SceneStep.to":            "the receiver; absent for an action",
	"SceneStep.label":         "its type, term and index",
	"SceneStep.at":            "its line",
	"SceneStep.rejection":     "it is a response that refuses",
	"SceneStep.lost":          "no line shows that it arrived",
	"SceneStep.offending":     "it is the deviation, or the step that obliged the node to act",

	"TestFailure":          "the reason that a failed test printed",
	"TestFailure.message":  "the test's message, the line of log.Fatal, or the panic",
	"TestFailure.is_panic": "the process ended in a panic or a fatal error of the Go runtime, other than the timeout of go test",
	"TestFailure.location": "the top frame of a panic in the user's code; otherwise absent",
	"TestFailure.shown":    "the line of the output",

	"Location":          "a line in the source of the traced program",
	"Location.file":     "path with slashes; relative to the module root, if that is known",
	"Location.line":     "line number, from 1",
	"Location.function": "the enclosing function; empty if unknown",
	"Location.guards":   "the functions that the guarding condition calls; absent if none are known",
	"Location.source":   "the text of the line; absent unless it is in the module under test, and with --redact",

	"Answer.members":         "the member table of the answer's group; in the report's answer only",
	"Group.members":          "the status of each member at the end of the logs; of more than 16 groups, healthy ones but for the first have none",
	"Answer.claim":           "what the headline states beyond the state; absent if it states nothing more",
	"Answer.withdrawn":       "the claims that the events did not support, which the answer no longer makes; absent if there are none",
	"Claim":                  "one statement of an answer, in a form that can be checked against the events",
	"Claim.kind":             "what it states, such as down, no-leader or recovered; later releases may add kinds",
	"Claim.nodes":            "the nodes that it is about",
	"Claim.count":            "the figure that it states",
	"Claim.reason":           "why it does not hold; only for a withdrawn claim",
	"MemberState":            "one member at the end of the logs",
	"MemberState.name":       "its name",
	"MemberState.status":     "down: it logged a fatal error or refuses connections; stopped: it shut down cleanly; unreachable: it does not respond",
	"MemberState.role":       "its Raft role; null if unknown, or if it is not running",
	"MemberState.voter":      "whether it has a vote",
	"MemberState.joint":      "for a voter of only one half of a joint configuration, which; else absent",
	"MemberState.last_index": "the last index of its Raft log; null if unknown",
	"MemberState.last_line":  "the last line of its own log; null without one",
	"MemberState.evidence":   "the newest line that shows the status; null if that is unknown",
	"LineTime":               "the position of a line, with its time",
	"LineTime.source":        "the input",
	"LineTime.line":          "the line, from 1",
	"LineTime.time":          "RFC 3339; absent if the log prints none",

	"HealthyGroup":         "a healthy group among more than 1,000",
	"HealthyGroup.group":   "its name",
	"HealthyGroup.summary": "the finding in a sentence",
	"Harmless":             "a kind of line that looks alarming and is not the cause here",
	"Harmless.system":      "the system that writes it; empty if unknown",
	"Harmless.kind":        "the words by which the line is known",
	"Harmless.level":       "the level at which it was logged; empty if none was printed",
	"Harmless.times":       "how often it occurs in the logs",
	"Harmless.first":       "its first occurrence",
	"Harmless.why":         "why it is harmless here",
	"Harmless.unless":      "when to investigate it",

	"HistoryRow":           "the incidents of one cause, or the events of one kind, over the whole logs",
	"HistoryRow.kind":      "a cause; or incident, outage, leader-change, handover, start, restart, stop, member-added, member-retired, backup, defragmentation or upgrade",
	"HistoryRow.routine":   "whether it is normal operation",
	"HistoryRow.count":     "how often it happened",
	"HistoryRow.says":      "the cause of incidents, as a sentence",
	"HistoryRow.certainty": "of the least certain of the incidents",
	"HistoryRow.first":     "when the first began; null where the logs print no times",
	"HistoryRow.last":      "when the newest began",
	"HistoryRow.last_at":   "the line of the newest",
	"HistoryRow.days":      "the days on which it happened, in order",
	"HistoryRow.nodes":     "the nodes that it concerns, the most frequent first; for a leader change, the old leader",
	"DayCount":             "how often something happened on one day",
	"DayCount.day":         "the date, in UTC",
	"DayCount.count":       "how often",
	"NodeCount":            "how often something happened to one node",
	"NodeCount.node":       "its name",
	"NodeCount.count":      "how often",

	"Note":          "an observation that is not a fault",
	"Note.name":     "its name",
	"Note.summary":  "the details of this case",
	"Note.evidence": "the lines that show it",

	"Ledgers":            "message counts, elections, membership and clock offsets of a group",
	"Ledgers.pairs":      "messages between two nodes, by type",
	"Ledgers.leadership": "elections and leaders, by term",
	"Ledgers.membership": "the voters according to each node",
	"Ledgers.clocks":     "how far the nodes' clocks differ",

	"PairRow":           "the messages of one type between two nodes",
	"PairRow.from":      "sender",
	"PairRow.to":        "receiver",
	"PairRow.type":      "message type, as raftpb names it",
	"PairRow.sent":      "sends shown",
	"PairRow.delivered": "sends paired with a receipt",
	"PairRow.lost":      "sends proven lost",
	"PairRow.open":      "sends whose outcome the logs do not show",
	"PairRow.refused":   "sends that the transport could not deliver",
	"PairRow.first":     "the first",
	"PairRow.last":      "the last",

	"TermRow":            "one term's election and leadership",
	"TermRow.term":       "the term",
	"TermRow.leader":     "who led, or null",
	"TermRow.candidates": "who campaigned",
	"TermRow.grants":     "voter for candidate, as 2 for 1",
	"TermRow.refusals":   "refused votes, and why",
	"TermRow.ended":      "how it ended",
	"TermRow.at":         "where it begins",
	"TermRow.from":       "since when the leader is known to lead, RFC 3339",
	"TermRow.to":         "until when it led, or believed that it did; absent at the end of the logs",

	"MemberRow":        "the voters according to one node",
	"MemberRow.node":   "the node",
	"MemberRow.voters": "its voters",
	"MemberRow.from":   "where that shows: config, progress or seen",
	"MemberRow.at":     "the line",

	"ClockRow":           "how far the clock of one node is ahead of another's",
	"ClockRow.from":      "the node with the reference clock",
	"ClockRow.to":        "whose clock is measured",
	"ClockRow.low_ns":    "at least so far ahead, in nanoseconds; null if unbounded",
	"ClockRow.high_ns":   "at most so far ahead",
	"ClockRow.drift_ppm": "drift in parts per million",
	"ClockRow.grade":     "accurate, approximate, one-way, none or contradictory",
	"ClockRow.pairs":     "paired messages that it rests on",
	"ClockRow.steps":     "clock jumps found",
}

// ReportSchema is docs/report.schema.json, made from the structs of the root
// package and the tables above.
func ReportSchema() []byte {
	defs := object{}
	known := map[string]bool{}
	root := structSchema(reflect.TypeFor[raftdiag.Report](), &defs, known)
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
		if strings.HasSuffix(path, ".hypotheses") {
			out = append(out, member{"minItems", len(hypothesisNames)}, member{"maxItems", len(hypothesisNames)})
		}
		return out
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
	case "Input.first", "Input.last", "Input.last_line", "Episode.start", "Episode.end", "Quote.time", "Answer.since", "Answer.until":
		return object{{"type", "string"}, {"format", "date-time"}}
	}
	return object{{"type", "string"}}
}
