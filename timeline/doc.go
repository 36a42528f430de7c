// Package timeline stores the events of Raft nodes, pairs their messages across logs,
// and measures where replication stalls.
//
// A [Store] takes events from any number of sources and builds one [Timeline] for each
// group and life of the cluster. A life lasts from one bootstrap to the next.
//
//	s := timeline.New()
//	add := s.Open("node1.log", 0) // one per source; each may have its own goroutine
//	add(&event)                   // in line order
//	...
//	all := s.Finish(identity) // identity supplies the node of events that have none
//	for _, group := range all.Groups() {
//		for _, t := range all.Build(group) { ... }
//	}
//
// The prefix of a file names its stage:
//
//	store_   encodes the events as they arrive, and spills them to disk
//	lane_    builds and indexes the log of one node in one group
//	group_   joins the lanes of a group: its leaders, voters and clocks
//	pair_    matches each receive to its send, and gives each message a fate
//	absence  decides whether a missing line counts
//	ledger_  finds a stall, and how far its entry got on each link
//	fault_   measures the other faults, such as a pause or a stalled apply
//	view_    answers the queries of the outputs: tables, transcripts and latencies
//
// # The store
//
//	store.go         sources write to strips, one per writer, group and node
//	store_strip.go   the compact encoding of rows until their group is built
//	store_spill.go   the temporary file for rows beyond the limit in store_allocator.go
//	store_column.go  the layout of a row; store_wide.go and store_extension.go hold what does not fit
//	store_shard.go   the groups of one cluster, divided among several stores
//
// Symptoms from servers' own logs belong to no lane, because they refer to nodes by IDs,
// names and addresses that are resolved later. They are kept per process, in a [Speaker]
// (store_symptoms.go). Repeats in long logs are aggregated (store_fold.go, store_flapping.go).
// The lines of openraft also update the state of each of its nodes (store_openraft.go).
//
// # Lanes
//
// A [Lane] holds one node's events for one group, in log order, as 64-byte rows that are
// unpacked on demand ([Lane.Event]). A position is the index of a row, and a [Proof] is a
// lane and a position. Lanes are independent, so they are filled concurrently.
//
//	lane_merge.go        merges a node's strips into a lane and drops duplicates
//	lane_numbered.go     does the same for a trace, by the numbers of its lines
//	lane_concurrent.go   finds two logs of one node that two processes have written at the same time
//	lane_incarnation.go  finds process restarts; lane_life.go finds repeated bootstraps
//	lane_instance.go     drops what a stopped instance logs after its successor has started
//	lane_walk.go         indexes a lane in one pass; lane_scan.go and lane_lookup.go query the result
//	lane_memo.go         keeps what depends on a whole lane, so that no stall has to scan one
//	lane_coverage.go     whether a lane would log a type of message
//	lane_loose.go        what a statement proves that is logged near its step, and not atomically with it
//
// # Groups
//
// A Timeline correlates the lanes of a group by terms and indexes. Timestamps measure
// durations within one log. A [Clock] bounds the offset between two logs, for display.
//
//	group.go              builds the lanes of a group
//	group_tenure.go       the leader of each term
//	group_voters.go       the voting membership
//	group_clock.go        clock offsets ([Timeline.Clock])
//	group_disturbance.go  the periods between which all voters are in step ([Timeline.Periods])
//	group_window.go       a part of a timeline, as a timeline of its own ([Timeline.Window])
//
// # Pairs
//
//	pair.go           matches receives to sends ([Timeline.Pair]); pair_search.go queries the result
//	pair_dialogue.go  ties responses to requests by counting, for view_line.go and view_writes_link.go
//	pair_delivery.go  the messages that are proven lost ([Timeline.LostSends])
//	pair_loss.go      the lines that a log lacks, as opposed to lost messages
//	pair_fate.go      the outcome of each message, and the reason for it
//
// # The ledger
//
// A [Ledger] counts how far the appends with a stuck entry got on the link to one voter. It assumes no library.
//
//	ledger_announced.go         the commit index that messages state
//	ledger_demand.go            when a stall begins and ends ([Timeline.Stalls])
//	ledger_response.go          pairs responses with their appends, within one log
//	ledger_exchange.go          joins both logs: an append is sent, received, responded to, and its response received
//	ledger_exchange_answers.go  pairs the voter's later responses once for all stalls
//	ledger_select.go            the exchanges that concern the entry; ledger_echo.go drops those that only follow from a break
//	ledger_passage.go           a stage that has lines; ledger_handover.go tells a created message from a sent one
//	ledger_trust.go             a stage that has none
//	ledger_match.go             the leader's match index
//	ledger_running.go           voters that are stopped or silent
//	ledger_delay.go             an entry that committed late; ledger_transit.go measures round trips
//	ledger_place.go             a ledger as one mark for each gate
//
// # Other faults
//
//	fault_apply.go           an applied index that lags; fault_unapplied.go finds that at the end of a lane
//	fault_down.go            a process that is down; fault_pause.go and fault_freeze.go find a paused process and a frozen loop
//	fault_leaderless.go      the periods in which a node knows no leader
//	fault_liveness.go        the checks that apply even when no entry awaits commit
//	fault_orphan.go          the stalls of a leader whose log is missing
//	fault_unsent.go          a leader that receives proposals and sends no new entry
//	fault_contradictions.go  rows that contradict each other; fault_restart.go compares them across a restart
//
// # Views
//
//	view_summary.go      the summary tables of a group ([Timeline.Summary])
//	view_links.go        the fates and the latency of each channel ([Timeline.Links])
//	view_transcript.go   messages in causal order; view_proposals.go follows each entry
//	view_line.go         the exchange that a line belongs to ([Timeline.ExchangeOf])
//	view_writes.go       the time of each write ([Timeline.Writes])
//	view_writes_link.go  the lines of a write; view_writes_split.go divides its time into steps
//
// # Exact traces
//
// Logs need repairs: duplicates are dropped, clock offsets are estimated, and roles are inferred from messages. Each repair is
// skipped where the tracer of a lane guarantees the fact itself (lane_exact.go). A trace with a missing line guarantees only its clock.
//
// # Evaluation
//
// Package hypotheses chooses causes and verdicts, and new checks belong there. The
// evaluations below also draw conclusions, most of them by comparing a wait with a
// [Patience].
//
//   - The gate at which an entry stopped, with a sentence for each [Mark]:
//     [Timeline.Place], [Timeline.trips].
//   - Entries that do not commit: [Tenure.Stalls], [Stall.After], [Tenure.Behind],
//     [Tenure.Unsent], [Timeline.Orphans], [Timeline.Replaced], [Timeline.CommittedLater],
//     [Timeline.CommitLag], [Timeline.Unanswered], [Lane.TimesOut].
//   - Entries that are not applied, or whose clients get no reply: [Lane.ApplyStall],
//     [Lane.ClientsWait], [Timeline.Unapplied], [Lane.Untold].
//   - Nodes that are down, paused, slow or leaderless: [Timeline.DownProof],
//     [Timeline.Refusal], [Timeline.Pause], [Timeline.Freezes], [Timeline.Hang],
//     [Tenure.Absences], [Lane.Turns], [Lane.RepeatsReady], [Lane.Vacancies].
//   - Rows that contradict each other: [Lane.BrokenRows], [Lane.TakenBack], [Lane.OwnMatchBehind],
//     [Timeline.BelowMatch], [Timeline.RestartOf]. The audit of package hypotheses decides what they prove.
//   - Messages that were lost or never sent: [Timeline.LostSends], [Timeline.LossRuns],
//     [Timeline.HasLeft], [Lane.HeldBack], and the fates in [Timeline.Transcript] and
//     [Timeline.Summary].
//
// # Missing lines
//
// Only [Timeline.ProveAbsence] decides whether a missing line counts, for the ledger and for every judge. Its proof needs a line that
// made the missing one due, a log that covers the wait without a dropped or unread line, the same statement for other messages, and
// no exit or uncaught error in between. Otherwise the result is unknown.
//
//	node1.log   sent 1->2 MsgApp Log:1/1 Entries:1
//	node1.log   sent 1->2 MsgApp Log:1/2 Entries:1
//	node2.log   received 1->2 MsgApp Log:1/2 Entries:1   the first one is lost
//	node2.log   (no received MsgApp at all)              nothing is known
package timeline
