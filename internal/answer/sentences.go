package answer

// sentences are all that derived answers say, but for the causes. The type values explains the holes.
var sentences = map[string]string{
	// Failure points, where Raft messages show them.
	"proposal-dropped":     "Proposals [are|were] dropped before they [become|became] log entries.",
	"no-leader":            "The cluster [has|had] no leader, so no write [commits|committed].",
	"no-leader/seen":       "[These logs end without a leader|These logs show a time without a leader].",
	"no-leader/several":    "The nodes [have|had] no common leader.",
	"no-broadcast":         "H1 no broadcast: {leader} [takes|took] proposals and [sends|sent] no MsgApp.",
	"no-broadcast/some":    "H1 no broadcast: {leader} [sends|sent] {who} no MsgApp with the new entries.",
	"no-response":          "H2 no response: {who} [{receives|receive}|received] MsgApp and [{sends|send}|sent] no MsgAppResp[| in time].",
	"no-delivery":          "H3 no delivery: Raft messages [do|did] not arrive[| in time].",
	"no-delivery/received": "H3 no delivery: MsgApp from {leader} [does|did] not reach {who}[| in time].",
	"no-delivery/heard":    "H3 no delivery: MsgAppResp from {who} [does|did] not reach {leader}[| in time].",
	"no-quorum":            "H4 no quorum: {leader} [counts|counted] no majority for its new entries[| in time].",
	"no-quorum/dead":       "H4 no quorum: {count} of {total} voters [{is|are}|{was|were}] down.",
	"no-quorum/leaderless": "H4 no quorum: no majority of the voters [works|worked] together.",
	"no-commit-advance":    "H5 no commit advance: the commit index of {leader} [does|did] not move.",
	"apply-stalled":        "Entries [commit|committed], and {who} [{is|are}|{was|were}] late to apply them or to reply.",

	// The same for operators, who do not ask at which step a write stops.
	"plain/no-broadcast":      "Writes [do|did] not commit, because the leader [does|did] not replicate them.",
	"plain/no-response":       "Writes [do|did] not commit, because too few members [store|stored] them.",
	"plain/no-delivery":       "Writes [do|did] not commit, because messages between the members [do|did] not arrive.",
	"plain/no-quorum":         "The cluster [has|had] no quorum, so writes [do|did] not commit.",
	"plain/no-quorum/dead":    "The cluster [has|had] no quorum: {count} of {total} voters [{is|are}|{was|were}] down.",
	"plain/no-commit-advance": "Writes [do|did] not commit, although a leader [is|was] there.",
	"plain/proposal-dropped":  "Writes [are|were] refused.",

	// Other states.
	"entry-stuck":     "Entry {index} [does|did] not commit, and the logs do not show where it [stops|stopped].",
	"entry-slow":      "Entry {index} committed late, and the logs do not show where it waited.",
	"minor-trouble":   "There [is|was] trouble, and no line shows that it [holds|held] up writes.",
	"trouble-open":    "These logs show trouble, and they do not show whether writes commit.",
	"fine":            "Nothing in {this|these} {count} {line|lines} shows a fault.",
	"fine-commits":    "Writes commit, and nothing in {this|these} {count} {line|lines} shows a fault.",
	"fine-status":     "No entry waited for its commit when the status was taken.",
	"still-out":       "Part of the trouble has ended, but {who} {is|are} still out.",
	"not-back":        "{who} {has|have} logged nothing since.",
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
	"suspects":        "The failure point is one of {who}.",

	// Steps.
	"probe":          "Run this on {who}. It only reads, and shows {what}.",
	"probe-read":     "Run this on {who}, and give the output to raftdiag beside the logs. It only reads.",
	"collect":        "This prints a script that gathers outputs and logs from all nodes.",
	"run-on":         "Run this on {who}.",
	"destroys":       "This destroys {what}.",
	"not-when":       "Do not do this if {what}.",
	"keep":           "Keep {what}.",
	"stop-writes":    "Stop writes to this group, and compare the nodes' logs before any restart.",
	"read-logs":      "Give raftdiag the logs of all nodes, from some minutes before the trouble.",
	"read-proof":     "Read the lines around the quoted ones, in the logs of all nodes.",
	"read-recovered": "Nothing needs repair now. Read the lines before the quoted ones to learn why it happened.",
	"read-test":      "Read the test's own message, and compare what it expects with the logs.",

	// For the author of a Raft: the rule behind a failure point.
	"rule/proposal-dropped":  "Only the leader appends proposals, and Raft does not resend one that is dropped. The client must retry (Raft paper, section 8).",
	"rule/no-leader":         "A candidate leads once a majority of the voters has voted for it in one term (Raft paper, section 5.2).",
	"rule/no-broadcast":      "A leader sends its new entries to every follower (Raft paper, section 5.3). With a library, the application must send every message of Ready.",
	"rule/no-response":       "A follower answers every append, also one that it rejects (Raft paper, figure 2). With a library, the application must pass it to Step and send every message of Ready.",
	"rule/no-delivery":       "An entry commits only if appends and their responses pass between the leader and a majority (Raft paper, section 5.3).",
	"rule/no-quorum":         "An entry commits once the leader knows that a majority of the voters has stored it (Raft paper, section 5.3).",
	"rule/no-commit-advance": "A leader commits an entry of its own term once matchIndex covers it on a majority (Raft paper, figure 2, Rules for Servers).",
	"rule/apply-stalled":     "Every server applies its committed entries, in order (Raft paper, figure 2, Rules for Servers).",

	// For the author of a Raft: where to look in the code, for causes whose remedies speak of machines.
	"code/packet-loss":        "Read the transport between the sender's Ready loop and the receiver's Step. Look for a filter by type, a size limit, or an error that is swallowed.",
	"code/no-address":         "Read the code that registers the peers' addresses. It must run before the first message, and at every change of members.",
	"code/election-storm":     "Check that every node gets its ticks, draws a random election timeout, and sends its vote responses at once.",
	"code/split-vote":         "Check that every node draws its election timeout at random, anew for each election.",
	"code/test-stops-nodes":   "Check whether the test stops these nodes, and whether it waits for a commit before a majority runs again.",
	"code/ghost-voters":       "Compare the voters that the program bootstraps or adds with the nodes that it starts.",
	"code/duplicate-id":       "Check where each node gets its id, and whether a node has its own address for a peer.",
	"code/one-node-groups":    "Read the bootstrap code. Every node must start with the same list of voters, or join a node that leads.",
	"code/wrong-peer-address": "Read the code that maps node ids to addresses.",

	// What a line shows, where the judge names only its gate.
	"gate/received": "{who} receives the append",
	"gate/answered": "{who} sends its response",
	"gate/heard":    "the response of {who} reaches the leader",
}

// A trait is what code asks of a cause.
type trait uint8

const (
	isInferred      trait = 1 << iota // messages fit it and do not state it
	nodeIsOut                         // its nodes do not run
	nodeStops                         // a process ends, for whatever reason
	stopsNode                         // its nodes cannot go on until it is repaired
	remedyMovesData                   // the catalogue's remedy moves or deletes data
)

type cause struct {
	sentence string
	traits   trait
}

func (c cause) has(anyOf trait) bool { return c.traits&anyOf != 0 }

// causes are the causes and impossible states of the catalogue. The nodes of a link's cause may be one end of it or both.
var causes = map[string]cause{
	"election-storm":       {"Elections [repeat|repeated], and no candidate [wins|won].", isInferred},
	"split-vote":           {"Candidates split the votes, so none [gets|got] a majority.", isInferred},
	"disruptive-node":      {"{who} [{deposes|depose}|deposed] the leader with a higher term.", isInferred},
	"quorum-lost":          {"Too few voters [respond|responded] to elect a leader.", isInferred},
	"leader-flapping":      {"The leader [changes|changed] again and again.", 0},
	"not-leader":           {"Proposals [go|went] to {who}, which [{does|do}|did] not lead.", 0},
	"forward-lost":         {"Forwarded proposals [do|did] not reach the leader.", 0},
	"forwarding-disabled":  {"{who} [{does|do}|did] not forward proposals to the leader.", 0},
	"transfer-in-progress": {"The leader [refuses|refused] proposals during a leadership transfer.", 0},
	"uncommitted-limit":    {"{who} [{has|have}|had] reached the limit of uncommitted entries.", 0},
	"duplicate-id":         {"Two processes [use|used] the id of {who}.", remedyMovesData},
	"empty-voters":         {"The configuration of {who} [has|had] no voters.", 0},
	"one-node-groups":      {"Each node [has|had] formed a cluster of its own.", remedyMovesData},

	"progress-paused":     {"The leader [has|had] paused its Progress of {who}.", 0},
	"inflight-full":       {"The leader's window of unanswered appends to {who} [is|was] full.", 0},
	"not-a-voter":         {"{who} [{is|are}|{was|were}] missing from the list of members.", 0},
	"snapshot-pending":    {"The leader [waits|waited] for the report on a snapshot to {who}.", 0},
	"ready-not-drained":   {"The application on {who} [does|did] not process all of Ready.", 0},
	"dropped-before-send": {"Appends for {who} [are|were] created and not handed to the transport.", 0},
	"leader-stalled":      {"The leader's Raft loop [is|was] stuck.", 0},

	"no-address":          {"The sender [has|had] no address for its peer.", 0},
	"wrong-peer-address":  {"Messages [go|went] to a wrong address.", 0},
	"connection-refused":  {"Connections to or from {who} [are|were] refused.", isInferred},
	"partition":           {"Network links of {who} [are|were] cut in both directions.", isInferred},
	"one-way-partition":   {"Network links of {who} [are|were] cut in one direction.", isInferred},
	"packet-loss":         {"Some messages to or from {who} [are|were] lost while others [arrive|arrived].", 0},
	"slow-network":        {"Messages to or from {who} [arrive|arrived] late.", isInferred},
	"flapping-link":       {"Connections to or from {who} [break and return|broke and returned].", isInferred},
	"tls-failure":         {"TLS handshakes of {who} [fail|failed].", 0},
	"cluster-id-mismatch": {"The nodes [do|did] not all have the same cluster id.", remedyMovesData},
	"undecodable":         {"The receiver [cannot|could not] decode the messages.", 0},
	"buffer-full":         {"The transport [drops|dropped] messages because its send buffer [is|was] full.", 0},
	"sender-blocked":      {"The sender's transport [is|was] stuck.", isInferred},

	"term-mismatch":   {"{who} [{is|are}|{was|were}] in another term than the leader.", 0},
	"log-mismatch":    {"{who} [{lacks|lack}|lacked] the entry before the append, and [{sends|send}|sent] no rejection.", isInferred},
	"wrong-state":     {"{who} [{is|are}|{was|were}] not in the follower state when the append [arrives|arrived].", isInferred},
	"answer-not-sent": {"{who} [{stores|store}|stored] the entry, and the response [is|was] not handed to the transport.", 0},
	"step-error":      {"On {who}, the append [is|was] not passed to Raft, or Step [fails|failed].", 0},
	"loop-stalled":    {"The Raft loop of {who} [is|was] stuck.", isInferred},

	"rejected":               {"{who} [{rejects|reject}|rejected] the leader's appends.", 0},
	"stale-answer":           {"The responses of {who} [do|did] not cover the entry.", 0},
	"progress-uninitialised": {"The leader [does|did] not process the responses of {who}.", isInferred},
	"dead-voters":            {"{who} [{is|are}|{was|were}] down.", nodeIsOut | nodeStops},
	"ghost-voters":           {"The configuration [counts|counted] {who}, which never {appears|appear} in the logs.", isInferred},
	"joint-half":             {"One half of a joint configuration [has|had] no majority.", 0},

	"wrong-quorum":          {"A majority [has|had] the entry, and the leader [counts|counted] other voters.", isInferred},
	"leader-unmatched":      {"The leader [does|did] not count its own copy of the entry.", 0},
	"log-regressed":         {"The leader's log lost entries during its own term.", 0},
	"hardstate-unpersisted": {"The commit index [is|was] not persisted.", 0},
	"state-machine-blocked": {"The state machine [does|did] not apply committed entries.", 0},
	"slow-apply":            {"{who} [{applies|apply}|applied] entries more slowly than they [commit|committed].", 0},
	"waiter-not-notified":   {"{who} [{applies|apply}|applied] the entry, and its client [gets|got] no reply.", 0},

	"node-down":      {"{who} [{is|are}|went] down.", nodeIsOut | nodeStops},
	"node-restart":   {"{who} {was|were} restarted.", nodeStops},
	"stopped":        {"{who} {was|were} stopped.", nodeStops},
	"process-paused": {"{who} {was|were} frozen.", isInferred},
	"overloaded":     {"{who} [{is|are}|{was|were}] overloaded.", isInferred},
	"slow-disk":      {"The storage of {who} [is|was] slow.", 0},
	"disk-failed":    {"The storage of {who} [returns|returned] errors.", stopsNode},
	"disk-full":      {"The storage of {who} [is|was] full.", stopsNode},
	"log-lost":       {"{who} lost entries that {it|they} had acknowledged.", stopsNode | remedyMovesData},
	"log-corrupt":    {"The stored data of {who} [is|was] corrupt.", stopsNode | remedyMovesData},
	"member-removed": {"{who} {was|were} removed from the cluster.", 0},
	"member-added":   {"{who} {was|were} added to the cluster.", 0},
	"snapshot-loop":  {"Snapshots [are|were] sent again and again.", 0},
	"clock-step":     {"The clock of {who} jumped.", 0},
	"quota-exceeded": {"The store [is|was] over its quota.", 0},

	"unreachable":         {"{who} [{does|do}|did] not answer.", 0},
	"dns-failure":         {"The name of {who} [does|did] not resolve.", 0},
	"address-changed":     {"The address of {who} [is|was] not the one that the cluster has stored.", 0},
	"port-in-use":         {"A port of {who} [is|was] in use.", stopsNode},
	"sealed":              {"{who} [{is|are}|{was|were}] sealed.", 0},
	"data-dir-missing":    {"The data directory of {who} [is|was] missing.", stopsNode},
	"join-incomplete":     {"{who} [{has|have}|had] not finished joining.", 0},
	"learner-stuck":       {"A new member [does|did] not catch up.", 0},
	"membership-mismatch": {"The nodes [disagree|disagreed] on who is a member.", 0},
	"forced-new-cluster":  {"{who} {was|were} forced to form a new cluster.", 0},
	"recovery-refused":    {"{who} refused a recovery file.", 0},
	"snapshot-failed":     {"A snapshot [fails|failed].", 0},
	"follower-lagging":    {"A follower [is|was] far behind.", 0},
	"version-mismatch":    {"The versions [do|did] not fit together.", 0},
	"clock-skew":          {"The clocks [differ|differed].", 0},
	"stale-lease":         {"{who} [{ignores|ignore}|ignored] vote requests for the sake of a leader that [is|was] gone.", 0},
	"node-error-state":    {"The Raft node of {who} [is|was] in an error state.", stopsNode},
	"out-of-memory":       {"{who} ran out of memory.", 0},
	"bad-config":          {"{who} refused {its|their} settings.", stopsNode},
	"start-failed":        {"{who} failed to start.", stopsNode},

	"two-leaders":          {"Two nodes led in the same term.", 0},
	"committed-conflict":   {"Different entries were committed at the same index.", 0},
	"double-vote":          {"{who} voted for two candidates in the same term.", 0},
	"old-term-committed":   {"A leader committed an entry of an older term by counting replicas.", 0},
	"stale-match":          {"A leader took a follower's match from a response of an older term.", 0},
	"term-regressed":       {"The term of {who} fell.", 0},
	"commit-regressed":     {"The commit index of {who} fell without a restart.", 0},
	"progress-broken":      {"The leader's next index for a follower is not above its match index.", 0},
	"applied-ahead":        {"The applied index of {who} is above the commit index.", 0},
	"applied-out-of-order": {"{who} applied entries out of order.", 0},
}
