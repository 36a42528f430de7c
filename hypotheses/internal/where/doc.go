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
//	fill_report.go   an episode or the ledgers of a group, also of a stored report
//	fill_trace.go    the last write of a trace, and a loss that the probes saw
//	fill_replay.go   the messages that a replay has counted while a rule was broken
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
package where
