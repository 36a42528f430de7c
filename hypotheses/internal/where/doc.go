// Package where decides the five hypotheses: at which step the writes of a group stop, and by which counts. It knows no cause.
//
//	h1_broadcast.go        H1: the leader does not send the entry
//	h2_response.go         H2: it arrives, and no response is sent
//	h3_delivery.go         H3: the entry or the response is sent, and does not arrive
//	h4_quorum.go           H4: no majority is running, or responses arrive and the leader counts no majority
//	h5_commit_advance.go   H5: the leader counts a majority, and its commit index stays below the entry
//
// Each of these files has the predicate of its hypothesis on a [timeline.Ledger], example lines, and its row.
//
// A write passes a series of gates, and each gate belongs to one hypothesis.
// A [Path] says what became of it at each gate, and [Path.Decide] gives the rows, the failure point and the open points (path.go,
// hypothesis.go). Who is running is decided before messages are followed, and the first break on the path leads.
//
// Each kind of input only fills a Path:
//
//	fill_entry.go    a stuck entry in the timelines, which entry.go follows to each voter and back
//	fill_report.go   an episode or the ledgers of a group
//	fill_trace.go    the last write of a trace, and a loss that the probes saw
//	fill_rule.go     the messages that a trace shows while a rule was broken
//
// A judge that has no entry to follow, as with a frozen loop or openraft's log, states in its episode where it sees writes stop.
// That only fails one gate of the episode's path. Decide confirms the hypothesis, or leaves it open if an earlier step is not shown.
//
// The other files:
//
//	patience.go      whether a step has been open for long enough to count
//	sending.go       whether a message that does not arrive was sent
//	other_steps.go   the rows before H1 and after H5
//	counts.go        the figures of a row
//
// # When each hypothesis holds
//
// A stall begins with the oldest proposal or entry that no commit covers, and continues across the elections that it causes.
// raftdiag counts how far the appends with that entry got on each link. For each voter that the leader has not matched, the first
// item from "down" to H3 that applies says where it stops. H4 and H5 concern the whole group. If a majority still commits, the
// state is IMPAIRED.
//
//   - down: The voter is known to have stopped. If no majority is left, that is H4.
//   - silent: Its log ends just as its responses stop, and the leader's goes on for two or three election timeouts, in which a
//     running voter would have campaigned. If no majority is left, that is likely H4.
//   - H1: Since the entry was appended, the leader has sent no entries that the voter lacks, no probe and no snapshot, and awaits
//     no response to an earlier one. Heartbeats, and empty appends that are not probes, do not rule it out.
//   - H3: Such messages are sent and do not arrive.
//   - H2: They arrive, and no response is sent.
//   - H3: The responses are sent and do not arrive.
//   - H4: Responses arrive, and the leader counts no majority: they are rejections, its match index does not move, or it keeps
//     resending accepted entries. Rejections that move the next index back are normal repair.
//   - H5: A majority, of both halves in a joint configuration, matches an entry of the leader's own term, and the commit index
//     stays below it.
//   - H4 or H5: Accepting responses arrive, and no line shows a match index. Log progress to decide.
//
// These rules decide the doubtful cases:
//
//   - The first failure on the entry's path is reported, and not its effects. After a lost append, a follower rightly rejects the
//     next one, and that is still H3. It becomes H4 only if the leader never sends the entry again, although a retry could arrive.
//     Likewise, a leader rightly stops sending when its inflight window is full, or while it awaits the response to a probe or a
//     snapshot. That is not H1: the first unanswered message decides between H2 and H3.
//   - Without a match index, etcd's raft, raft-rs and traces get H5, on the stated assumption that the leader passes each logged
//     response to its library. A leader on those libraries resends only after a heartbeat response, so if it gets none, H4 and H5
//     both stay open.
//   - A voter may have stopped without logging it. If its log ends early, but it is not silent as defined above, H3 and H4 stay
//     open. H1 still holds if the leader sends it only heartbeats, and stays open if the leader sends it nothing.
//   - A missing line counts only where it would have been logged: that log covers the stall without sampling, and shows the
//     statement for other messages.
//   - A missing field is unknown. Without the number of entries, an empty append looks like a full one. The indexes decide where
//     they can, and otherwise the step stays open.
//
// # Messages that never appear
//
// If no line shows a MsgAppResp, either none was sent or the program does not log that type. What raftdiag concludes depends on
// how the program logs:
//
//   - event lines in JSON, which have every type: a proven finding
//   - the event format, the raft-rs guide, or one statement that prints several types: a finding that says it assumes that every
//     type is logged; its cause is only possible
//   - debug prints, a format file, or a server with one statement per type: no finding; the report says which line to add
//
// Other lines override the assumption: a follower that responds has received the request. If no node logs commits, H5 also needs a
// failed test or a client timeout. If no node logs applies, apply-stalled needs a hung loop or client timeouts.
//
// # Imports
//
// Of the other groups of hypotheses/internal, this package may import only shared. A test for a cause belongs in why or accounts.
package where
