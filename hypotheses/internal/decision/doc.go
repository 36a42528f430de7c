// Package decision gives each group its verdict, and the findings from which its answer is made.
//
// [Combine] makes a group, with its verdict, from what the judges found in its messages, states and calls (combine*.go).
// The Merge functions add the results of the other judges (merge_*.go). No other package writes a verdict (verdict.go).
// [Allow] sets aside what the user has accepted (allow.go).
//
// The findings of a group have one of two sources:
//
//   - [Weigh] ranks those of server logs, status outputs and stored data by the table precedence (precedence*.go).
//   - For any other group they come from its breaches, violations, episodes, trace, calls or failed test (find_*.go).
//
// Package verify checks their claims against the events, and imports no judge. A finding that says more than its evidence is left out,
// and the next one is chosen (supported.go). [Decider.Fill] then hands them to answer.Choose, with what raftdiag stress observed
// (stress.go) and the function that gives the rows H1 to H5 (rows.go). Nothing changes that answer. It raises the verdict, from which the
// exit code and the levels of all CI formats follow. Findings are fine only under a verdict that passes (verdict_answer.go).
//
// This is the highest group of hypotheses/internal. It may import all the others, and none of them may import it.
//
// A new kind of evidence needs a basis for its claim, a row in the table precedence and a case in TestRank.
//
// # Which cause wins
//
// If there are several findings, these rules choose the headline, in order:
//
//  1. A proven safety violation comes first. If earlier damage led to it, such as a lost log, that damage is the cause. One
//     exception: if a hand-written Raft had a double vote or two leaders in a past term, the state is UNSAFE, and the headline
//     still explains why the test failed.
//  2. The state depends on whether writes commit at the end. One node's panic is IMPAIRED if the others go on committing.
//  3. A cause must concern the failed write, last until the failure, and be enough to explain it.
//  4. A recorded error outranks its symptom. If a store rejects every command and elections follow, the store is the cause. If
//     messages are lost and the program keeps printing a transport error, that error is the likely cause.
//  5. If nothing explains a failed test, the screen's Pending line lists the oldest unfinished work with its age: a proposal, a
//     read, a Ready, a commit or an apply. It may just have been in flight.
//
// For example, is each of these findings the cause?
//
//   - The transport altered a heartbeat, and writes still committed. No, only a hint.
//   - An entry was never applied. Yes: the state machine stays wrong.
//   - One voter of three has stopped, and the quorum is lost. No: the other two are a majority.
//   - A failed run never had a leader, and a node is never ticked or has no voters. Yes, proven.
//
// The screen's section "Program output" quotes the program's first panic, and the errors that it printed most often while it was
// stuck. That period runs from the last successful write, or from the start of the oldest unfinished work if that is earlier, to
// the failure. An error without a usable time counts if it is among the last 20 lines, or if no write ever committed.
//
// For the trace of a hand-written Raft, the headline is the first of these:
//
//  1. the panic, hang or data race in the test's stacks;
//  2. the earliest deviation that led to a lost or conflicting entry, or to two leaders;
//  3. a safety violation that concerns entries;
//  4. the earliest deviation that can cause the stall of the last 2 to 10 seconds;
//  5. lost messages that still block a write, unless the test injected the loss, or an entry that a majority has acknowledged and
//     that does not commit.
//
// # Weak evidence
//
// Some lines prove less than they seem to:
//
//   - A failed assertion, such as "tocommit is out of range", proves only that two values disagree. Data counts as corrupt only if
//     another line says so, or if the assertion fails again after a restart. A log counts as lost if the node was a member before
//     its last start, unless another address or a second log shows that the process may be a copy.
//   - A heuristically parsed line supports at most likely. One misread number could suggest a duplicate ID or a safety violation,
//     so such a line does not prove either. The log of a known library is not parsed heuristically. It counts as one if the
//     library reports a role, an election or a message there, and at least one other line.
package decision
