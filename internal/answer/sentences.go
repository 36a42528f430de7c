package answer

// CommitsUnknown is true of most logs without messages, so only the full report has it.
const CommitsUnknown = "These logs do not show whether writes commit."

// sentences are all that derived answers say, but for the causes. phrase.Values explains the holes.
var sentences = map[string]string{
	// Failure points, where Raft messages show them.
	"proposal-dropped":      "Proposals [are|were] dropped before they [become|became] log entries.",
	"no-leader":             "The cluster [has|had] no leader, so no write [commits|committed].",
	"no-leader/seen":        "[These logs end without a leader|These logs show a time without a leader].",
	"no-leader/several":     "The nodes [have|had] no common leader.",
	"no-broadcast":          "H1 no broadcast: {leader} [takes|took] proposals and [sends|sent] no MsgApp.",
	"no-leader/unstable":    "The cluster [has|had] no stable leader.",
	"no-broadcast/silent":   "H1 no broadcast: each new leader [sends|sent] nothing until it [is|was] deposed.",
	"no-broadcast/some":     "H1 no broadcast: {leader} [sends|sent] {who} no MsgApp with the new entries.",
	"no-response":           "H2 no response: {who} [{receives|receive}|received] MsgApp and [{sends|send}|sent] no MsgAppResp[| in time].",
	"no-delivery":           "H3 no delivery: Raft messages [do|did] not arrive[| in time].",
	"no-delivery/received":  "H3 no delivery: MsgApp from {leader} [does|did] not reach {who}[| in time].",
	"no-delivery/heard":     "H3 no delivery: MsgAppResp from {who} [does|did] not reach {leader}[| in time].",
	"no-quorum":             "H4 no quorum: {leader} [counts|counted] no majority for its new entries[| in time].",
	"no-quorum/dead":        "H4 no quorum: {count} of {voters} voters [{is|are}|{was|were}] down.",
	"no-quorum/unreachable": "H4 no quorum: {count} of {voters} voters {does|do} not respond.",
	"no-quorum/leaderless":  "H4 no quorum: no majority of the voters [works|worked] together.",
	"no-commit-advance":     "H5 no commit advance: the commit index of {leader} [does|did] not move.",
	"apply-stalled":         "Apply stalled: entries [commit|committed], and {who} [{does|do}|did] not apply them or reply in time.",

	// The same for single members, while a quorum commits.
	"member/no-broadcast":  "H1 no broadcast: {leader} [sends|sent] {who} no entries.",
	"member/no-response":   "H2 no response: {who} [{receives|receive}|received] the leader's messages and [{does|do}|did] not respond.",
	"member/no-delivery":   "H3 no delivery: messages between the leader and {who} [do|did] not arrive.",
	"member/no-quorum":     "H4 for {who}: {its|their} responses [arrive|arrived], and the leader's match index [does|did] not advance.",
	"member/apply-stalled": "Apply stalled: entries [commit|committed], and {who} [{does|do}|did] not apply them.",

	// The same for operators, who do not ask at which step a write stops.
	"plain/no-broadcast":          "Writes [do|did] not commit, because the leader [does|did] not replicate them.",
	"plain/no-response":           "Writes [do|did] not commit, because too few members [store|stored] them.",
	"plain/no-delivery":           "Writes [do|did] not commit, because messages between the members [do|did] not arrive.",
	"plain/no-quorum":             "The cluster [has|had] no quorum, so writes [do|did] not commit.",
	"plain/no-quorum/dead":        "The cluster [has|had] no quorum: {count} of {voters} voters [{is|are}|{was|were}] down.",
	"plain/no-quorum/unreachable": "The cluster has no quorum: {count} of {voters} voters {does|do} not respond.",
	"plain/no-commit-advance":     "Writes [do|did] not commit, although a leader [is|was] there.",
	"plain/proposal-dropped":      "Writes [are|were] refused.",

	// Other states.
	"entry-stuck":     "Entry {index} [does|did] not commit, and the logs do not show where it [stops|stopped].",
	"entry-pending":   "Entry {index} is not yet committed where the logs end. They do not show whether it is stuck.",
	"entry-slow":      "Entry {index} committed late, and the logs do not show where it waited.",
	"minor-trouble":   "There [is|was] trouble, and no line shows that it [holds|held] up writes.",
	"trouble-open":    "These logs show trouble, and they do not show whether writes commit.",
	"fine":            "Nothing in {this|these} {count} {line|lines} shows a fault.",
	"fine-commits":    "Writes commit, and nothing in {this|these} {count} {line|lines} shows a fault.",
	"fine-status":     "No entry waited for its commit when the status was taken.",
	"still-absent":    "The incident has ended, but {who} {is|are} still down or unreachable.",
	"absent":          "{who} {is|are} down or unreachable, and these logs do not show why.",
	"not-responding":  "{who} {does|do} not respond: down, paused or partitioned.",
	"not-back":        "{who} {is|are} still down or unreachable.",
	"unverified":      "These logs show errors, but not whether the cluster is healthy.",
	"one-warning":     "These logs show one warning, and not whether the operation succeeded when it was retried.",
	"other-program":   "These errors are from a program that is not a member, and do not show whether the cluster is healthy.",
	"behind":          "{who} {has|have} not caught up since.",
	"no-end":          "There was trouble, and no line shows that it ended.",
	"test-open":       "The Raft logs do not show why the test failed.",
	"test-stops-node": "{who} stopped, which the test may have intended.",

	// Details, other trouble, and what is not known.
	"entries-wait":    "Commit stands at {index}, and {count} {entry waits|entries wait}.",
	"entry-late":      "Entry {index} committed late.",
	"entry-replaced":  "Entry {index} was replaced by another leader's.",
	"served":          "Writes committed after that.",
	"last-leader":     "The last leader is {who}.",
	"other-incidents": "{count} other {incident|incidents} in these logs {is|are} over.",
	"commits-unknown": "These lines do not show whether writes commit.",
	"end-unknown":     "No later line shows that it works again.",
	"logs-missing":    "The {log|logs} of {who} {is|are} not here.",
	"unattributed":    "No line could be attributed to {who}.",
	"assumes":         "This assumes that {what}.",
	"suspects":        "The failure point is one of {who}.",

	// Steps.
	"probe":            "Run this on {who}. It only reads, and shows {what}.",
	"probe-read":       "Run this on {who}, and give the output to raftdiag beside the logs. It only reads.",
	"collect":          "This prints a script that gathers outputs and logs from all nodes.",
	"run-on":           "Run this on {who}.",
	"destroys":         "This destroys {what}.",
	"if-not":           "If not, run raftdiag again with the new logs.",
	"not-when":         "Do not do this if {what}.",
	"keep":             "Keep {what}.",
	"stop-writes":      "Stop writes to this group, and compare the nodes' logs before any restart.",
	"read-logs":        "Give raftdiag the logs of all nodes, from some minutes before the trouble.",
	"read-proof":       "Read the lines around the quoted ones, in the logs of all nodes.",
	"test-stops-nodes": "Check whether the test stops these nodes, and whether it waits for a commit before a majority runs again.",
	"read-test":        "Read the test's own message, and compare what it expects with the logs.",

	// What a line shows, where the judge names only its gate.
	"gate/received": "{who} receives the append",
	"gate/answered": "{who} sends its response",
	"gate/heard":    "the response of {who} reaches the leader",
}
