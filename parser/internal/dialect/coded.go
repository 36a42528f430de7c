package dialect

// A Format describes a dialect or an envelope.
type Format struct {
	Name    string
	Class   string // envelope or dialect
	Doc     string
	Samples []string
}

// CodedFormats lists the formats that are parsed by Go code instead of rules.
func CodedFormats() []Format {
	return []Format{
		{"readyloop", "dialect",
			"the lines that applications on raft-rs or go.etcd.io/raft log from their Ready loop: the state of each Ready, " +
				"peer progress, incoming and outgoing messages, and commits. A header line names the group, and each row below " +
				"belongs to the latest matching header. Message types are names (raft-rs's or etcd's) or numbers; any field may be missing.",
			[]string{
				"ready() HAS_READY for __meta-0: raft_state=Leader, term=1, commit=0, leader=2",
				"ready() EXTRACTING for __meta-0: immediate_msgs=2, persisted_msgs=0, entries=1, committed=0, soft_state=None, " +
					"hard_state=Some(HardState { term: 1, vote: 2, commit: 0 })",
				"Progress tracker for __meta-0:",
				"  Peer 1: matched=0, next_idx=1, state=Replicate, paused=false, pending_snapshot=0, recent_active=true",
				"Raft log for __meta-0: last_index=1, committed=0, applied=0, unstable_entries=1",
				"Outgoing messages from __meta-0: total=1",
				"  Msg[0]: type=3, from=2, to=1, term=1, log_term=0, index=0, commit=0, entries=1, reject=false",
				"Received Raft message for __meta-0: type=4, from=1, to=2, term=1, log_term=0, index=1, commit=0, entries=0, reject=false",
				"Committed entries ready for application node_id=2 topic=__meta partition=0 count=1 first_index=1 last_index=1",
				"  Committed[0]: index=1, term=1, type=0, data_len=123",
				"Proposed entry at index 1 to __meta-0, waiting for commit",
				"Failed to send message to peer 1: Configuration error: No address for peer 1",
				"thread 'main' panicked at to_commit 7 is out of range [last_index 1]",
			}},
		{"events", "dialect",
			"raftdiag's own events, one JSON object per line, as written by package rafttrace and raftdiag events " +
				"(docs/event.schema.json). The key=value form of slog.TextHandler also works.",
			[]string{
				`{"time":"2025-10-20T12:00:00.123456Z","node":2,"group":"__meta-0","kind":"sent","type":"MsgApp","from":2,"to":1,"term":1,"log_term":0,"index":0,"commit":0,"entries":1}`,
				`time=2025-10-20T12:00:00.123Z level=INFO msg=raft node=2 group=__meta-0 kind=log last=3 commit=2 applied=2`,
			}},
		{"DescribeMessage", "dialect",
			"the output of go.etcd.io/raft's Describe functions (messages, Ready, entries, states, snapshots, Progress, " +
				"Status), after any prefix, on one line or several; messages printed with %+v, as protobuf text or as JSON; " +
				"and the transcripts of its interaction tests. A message's direction is inferred from the text before it, " +
				"the list it is in, or the node that logged it.",
			[]string{
				`sending 1->2 MsgApp Term:1 Log:1/2 Commit:2 Entries:[1/3 EntryNormal "x=1"]`,
				`received 2->1 MsgAppResp Term:2 Log:1/9 Rejected (Hint: 4)`,
				"Ready MustSync=true:", "Lead:1 State:StateLeader", "HardState Term:2 Vote:1 Commit:4",
				"CommittedEntries:", `2/4 EntryNormal "x=1"`, "Messages:",
				"1: StateReplicate match=14 next=17 paused inflight=2[full]",
				`recv {Type:MsgAppResp To:1 From:2 Term:3 LogTerm:2 Index:11 Entries:[] Commit:0 Vote:0 Snapshot:<nil> Reject:true RejectHint:7 Context:[] Responses:[]}`,
				`send type:MsgApp to:2 from:1 term:3 logTerm:2 index:10 entries:<Term:3 Index:11 Data:"x=1" > commit:9`,
				`{"id":"1","term":2,"vote":"1","commit":9,"lead":"1","raftState":"StateLeader","applied":9,"progress":{"2":{"match":9,"next":10,"state":"StateReplicate"}},"leadtransferee":"0"}`,
				"> 2 receiving messages",
			}},
		{"fields", "dialect",
			"any program's structured records that have a Raft message's type and a peer. The other records of such a log " +
				"give the state, proposals, commits, applies and Progress. A missing field is unknown.",
			[]string{
				`{"time":"2025-10-20T12:00:00.123Z","msg":"sending message","node":1,"type":"MsgApp","to":2,"term":2,"index":16,"entries":1}`,
				`time=2025-10-20T12:00:00.123Z level=DEBUG msg="received AppendEntries" id=n2 peer=n1 term=2 prevLogIndex=16 entries=1`,
			}},
		{"state trace", "dialect",
			"the events of go.etcd.io/raft's state trace (build tag with_tla), bare or as the event field of a JSON log line. " +
				"The trace is recorded inside the library, so a message that the application drops later looks like network loss.",
			[]string{
				`{"level":"debug","ts":1715000000.75,"msg":"trace","tag":"trace","event":{"name":"SendAppendEntriesRequest","nid":"1","state":{"term":3,"vote":"1","commit":8},"role":"StateLeader","log":12,"conf":[["1","2","3"],[]],"msg":{"type":"MsgApp","term":3,"from":"1","to":"2","entries":1,"logTerm":3,"index":11,"commit":8,"vote":"0","reject":false,"rejectHint":0},"prop":{"match":11,"next":12}}}`,
			}},
		{"tracing", "envelope",
			"the format of Rust's tracing-subscriber, with or without colour, spans and threads; " +
				"also copies that lost only the ESC byte of the colour codes.",
			[]string{
				"2025-10-20T12:00:00.123456Z  INFO chronik_raft::replica: Raft log for __meta-0: last_index=1",
				"2025-10-20T12:00:00.123456Z  INFO ThreadId(02) replica{node=2}: chronik_raft::replica: Raft log for __meta-0: last_index=1",
				"\x1b[2m2025-10-20T12:00:00.123456Z\x1b[0m \x1b[32m INFO\x1b[0m \x1b[2mapp\x1b[0m\x1b[2m:\x1b[0m Raft log for __meta-0: last_index=1",
				"[2m2025-10-20T12:00:00.123456Z[0m [32m INFO[0m [2mapp[0m[2m:[0m Raft log for __meta-0: last_index=1",
			}},
		{"json", "envelope",
			"a JSON log line with a known message format in message, msg, log or MESSAGE, as written by tracing, zap, slog, " +
				"docker and journald. The time comes from timestamp, time, ts, @timestamp or __REALTIME_TIMESTAMP. " +
				"Other fields are treated as if they followed the message.",
			[]string{
				`{"timestamp":"2025-10-20T12:00:00.123456Z","level":"INFO","fields":{"message":"Raft log for __meta-0: last_index=1"},"target":"app"}`,
				`{"log":"2025-10-20T12:00:00.123456Z  INFO app: Raft log for __meta-0: last_index=1\n","stream":"stderr","time":"2025-10-20T12:00:01Z"}`,
			}},
		{"text", "envelope", "any logger that puts a date and time, a level, or a key such as msg= before the message.",
			[]string{
				"2025-10-20 12:00:00.123 Raft log for __meta-0: last_index=1",
				"2025/10/20 12:00:00 INFO Raft log for __meta-0: last_index=1",
				`time=2025-10-20T12:00:00.123Z level=INFO msg="Raft log for __meta-0: last_index=1"`,
			}},
		{"prefix", "envelope",
			"the prefix that log collectors add to each line. It distinguishes the nodes in one stream, " +
				"and serves as the node's name if there is no better one.",
			[]string{
				"node1  | Raft log for __meta-0: last_index=1",
				"[pod/raft-0/app] Raft log for __meta-0: last_index=1",
				"node1.log:12:Raft log for __meta-0: last_index=1",
				"raft-1 app 2025-10-20T12:00:00Z Raft log for __meta-0: last_index=1",
				"2025-10-20T12:00:00.123456789Z stdout F Raft log for __meta-0: last_index=1",
				"2025-10-20T12:00:00+0000 host1 app[1234]: Raft log for __meta-0: last_index=1",
			}},
		{"document", "envelope",
			"lines pasted from a document: indented, quoted, in lists, with comments after an arrow, or ending in an ellipsis.",
			[]string{
				`  LOG: "Raft log for __meta-0: last_index=1, committed=0"`,
				"- `Raft log for __meta-0: last_index=1, ...` <- should be 2",
			}},
	}
}
