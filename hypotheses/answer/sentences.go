package answer

import "github.com/raftdiag/raftdiag/internal/catalog/causes"

// CommitsUnknown is true of most logs without messages, so only the full report has it.
const CommitsUnknown = "These logs do not show whether writes commit."

// sentences holds the templates of derived answers, except those of causes. phrase.Values explains the placeholders.
var sentences = map[string]string{
	// Failure points, where Raft messages show them. Those of H1 to H5 are clauses, which follow the name of the hypothesis.
	causes.ProposalDropped:  "Proposals [are|were] dropped before they [become|became] log entries.",
	causes.NoLeader:         "No leader: writes [cannot|could not] commit.",
	"no-leader/seen":        "[No leader at the end of these logs|These logs show a period without a leader].",
	"no-leader/several":     "The nodes [do|did] not agree on a leader.",
	causes.NoBroadcast:      "{leader} [accepts|accepted] proposals but [sends|sent] no {append}.",
	"no-leader/unstable":    "No stable leader.",
	"no-broadcast/silent":   "each new leader [sends|sent] nothing until it [is|was] deposed.",
	"no-broadcast/deposed":  "{leader} did not send its new entries before it was deposed.",
	"no-broadcast/some":     "{leader} [sends|sent] {who} no {append} with the new entries.",
	"no-broadcast/empty":    "{leader} accepts proposals but sends no {append} with the new entries.",
	causes.NoResponse:       "{who} [{receives|receive}|received] {append} but [{sends|send}|sent] no {response}[| in time].",
	"no-response/some":      "{who} [{receives|receive}|received] the new entries but [{sends|send}|sent] no {response} for them.",
	causes.NoDelivery:       "Raft messages [do|did] not arrive[| in time].",
	"no-delivery/received":  "{append} from {leader} [does|did] not reach {who}[| in time].",
	"no-delivery/heard":     "{response} from {who} [does|did] not reach {leader}[| in time].",
	causes.NoQuorum:         "{leader} [has|had] no majority for its new entries[| in time].",
	"no-quorum/dead":        "{count} of {voters} voters [{is|are}|({who}) {was|were}] down.",
	"no-quorum/unreachable": "{count} of {voters} voters [{does|do}|({who}) did] not respond.",
	"no-quorum/progress":    "the leader [tracks|tracked] replication incorrectly.",
	"no-quorum/leaderless":  "no majority of the voters [is|was] connected.",
	causes.NoCommitAdvance:  "the commit index of {leader} [is|was] stuck.",
	causes.ApplyStalled:     "Apply stalled: entries [commit|committed], but {who} [{does|do}|did] not apply them or reply in time.",

	// The same for single members, while a quorum commits.
	"member/no-broadcast":  "{leader} [sends|sent] {who} no entries.",
	"member/no-response":   "{who} [{receives|receive}|received] the leader's messages but [{does|do}|did] not respond.",
	"member/no-delivery":   "messages between the leader and {who} [do|did] not arrive.",
	"member/no-quorum":     "{its|their} responses [arrive|arrived], but the match index [does|did] not advance.",
	"member/apply-stalled": "Apply stalled: entries [commit|committed], but {who} [{does|do}|did] not apply them.",

	// The appends to such a member arrive.
	"member/no-delivery/heard": "{response} from {who} [does|did] not reach the leader.",

	// The same for operators, who do not ask at which step a write stops.
	"plain/no-broadcast":          "Writes [fail|failed]: the leader [does|did] not replicate them.",
	"plain/no-response":           "Writes [fail|failed]: too few members [store|stored] them.",
	"plain/no-delivery":           "Writes [fail|failed]: messages between the members [do|did] not arrive.",
	"plain/no-quorum":             "No quorum: writes [cannot|could not] commit.",
	"plain/no-quorum/dead":        "No quorum: {count} of {voters} voters ({who}) [{is|are}|{was|were}] down.",
	"plain/no-quorum/unreachable": "No quorum: {count} of {voters} voters ({who}) [{does|do}|did] not respond.",
	"plain/no-commit-advance":     "Writes [do|did] not commit, although there [is|was] a leader.",
	"plain/proposal-dropped":      "Writes [are|were] rejected.",

	// Past incidents without Raft messages. {what} is the time.
	"past/incident":         "Incident[[ of {took}]] {what}.",
	"past/no-leader":        "No leader[[ for {took}]] {what}.",
	"past/unstable":         "No stable leader[[ for {took}]] {what}.",
	"past/no-quorum":        "No quorum[[ for {took}]] {what}.",
	"past/proposal-dropped": "Writes were rejected[[ for {took}]] {what}.",

	// Other states.
	"entry-stuck":      "Entry {index} [is|was] stuck, and the logs do not show at which stage.",
	"entry-pending":    "Entry {index} is still uncommitted when the logs end, too early to tell whether it is stuck.",
	"entry-slow":       "Entry {index} committed late, and the logs do not show which stage delayed it.",
	"minor-trouble":    "Errors [are|were] logged, with no sign that they [block|blocked] writes.",
	"trouble-open":     "These logs do not show whether writes commit after the quoted line.",
	"health-unknown":   "Some writes commit, but these logs do not show that the cluster is healthy.",
	"fine":             "No fault found in {this|these} {count} {line|lines}.",
	"fine-commits":     "Writes commit, and no fault was found in {this|these} {count} {line|lines}.",
	"fine-status":      "No entries were uncommitted when the status was taken.",
	"delayed-others":   "That has delayed the other nodes.",
	"still-absent":     "The incident has ended, but {who} {is|are} still down or unreachable.",
	"absent":           "{who} {is|are} down or unreachable, and these logs do not show why.",
	"not-responding":   "{who} {does|do} not respond: down, paused or partitioned.",
	"silent":           "{who} [{is|are}|{was|were}] stopped, paused or blocked.",
	"not-back":         "{who} {is|are} still down or unreachable.",
	"unverified":       "These logs show errors, but not whether the cluster is healthy.",
	"one-warning":      "These logs show one warning, but not whether a retry succeeded.",
	"other-program":    "These errors are from a program that is not a member, and do not show whether the cluster is healthy.",
	"truncated":        "The lines of these logs are truncated, and the missing text may show a fault.",
	"behind":           "{who} {has|have} not caught up yet.",
	"ceased":           "The errors stopped at {what}, but these logs do not confirm that all nodes recovered.",
	"no-end":           "These logs show errors, and no recovery after them.",
	"test-open":        "The Raft logs do not show why the test failed.",
	"test-timeout":     "The test timed out, and the Raft logs do not show why.",
	"test-stalls":      "They end during an incident that the test may have injected.",
	"test-other-cause": "The logs do not show that this is why the test failed.",
	"test-drops":       "The test may drop these messages on purpose.",
	"read-stacks":      "Read where the test waits in the stacks below its message. If it was only slow, raise -timeout.",
	"test-stops-node":  "{who} stopped, which the test may have intended.",

	// Details, other incidents, and what is not known.
	"entries-waited":  "Commit has been stuck at {index}[[ for at least {took}]], with at least {count} {entry|entries} waiting.",
	"entries-wait":    "Commit has been stuck at {index}[[ for {took}]], with at least {count} {entry|entries} waiting.",
	"entry-late":      "Entry {index} committed late.",
	"entry-replaced":  "Entry {index} was overwritten by another leader.",
	"served":          "Later writes committed.",
	"last-leader":     "The last known leader is {who}.",
	"other-incidents": "{count} other {incident|incidents} in these logs {has|have} ended.",
	"commits-unknown": CommitsUnknown,
	"end-unknown":     "No later line confirms a recovery.",
	"logs-missing":    "The {log|logs} of {who} {is|are} missing.",
	"unattributed":    "No line could be attributed to {who}.",
	"assumes":         "This assumes that {what}.",
	"heuristic":       "The quoted lines are from a log that was parsed heuristically.",
	"suspects":        "The failure point is one of {who}.",

	// Steps.
	"probe":            "On {who}, run this read-only command. It shows {what}.",
	"probe-read":       "On {who}, run this read-only command, and pass its output to raftdiag with the logs.",
	"collect":          "Generate a script that collects the status and logs of all nodes.",
	"read-exit":        "Unless the stop was intended, read what {who} logged before {it|they} stopped, and look for a panic or an exit.",
	"fix-exit":         "Find and fix the reason for the exit of {who} before starting {it|them} again.",
	"fix-crash":        "Fix the error in the quoted line before restarting {who}: {it has|they have} already failed after a restart.",
	"backup":           "Back up the data directory of every member that is still available.",
	"stop-writes":      "Stop writes to this group, and compare the nodes' logs before any restart.",
	"read-logs":        "Add the logs of all nodes, starting a few minutes before the incident.",
	"read-proof":       "Read the logs of all nodes around the quoted lines.",
	"test-stops-nodes": "Check whether the test stops these nodes, and whether it waits for a commit before a majority is running again.",
	"check-parsing":    "Check the quoted lines against the program's source, or describe the log in a format file (raftdiag explain format-files).",
	"read-test":        "Compare the test's failure message with the logs.",
}
