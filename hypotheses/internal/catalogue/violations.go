package catalogue

var violationDocs = []entry{
	{"two-leaders", "", "two leaders in one term", "Two nodes lead one group in one term, and their voters overlap.", "Stop writes. Two nodes voted twice, or ids are shared: compare HardState and voters of all nodes before anything is restarted."},
	{"committed-conflict", "", "different entries were committed at one index", "Two nodes committed different entries at one index.", "Stop writes. State machines differ from here on; find the node that lost its log or voted twice, and rebuild from the side that clients saw."},
	{"double-vote", "", "a node voted for two candidates in one term", "Grants in one term go to different candidates.", "The vote was not on disk when it was sent, or was lost at a restart: save HardState before sending."},
	{"old-term-committed", "", "a leader commits an entry of an older term by counting replicas", "The commit index of a leader rises to an entry of an older term before any entry of its own term is committed.",
		"Advance commitIndex only to an entry whose term is currentTerm; older entries are committed with it. Else a later leader may replace what was committed."},
	{"stale-match", "", "a leader takes match from an answer of an older term", "A follower's match rises to the index of an answer whose term is below the leader's.",
		"Drop answers whose term is not currentTerm, and those to requests of an older term: the follower may have replaced these entries since. Else entries commit that no majority holds."},
	{"term-regressed", "", "a node's term fell", "The term falls within one run, or below one that the node voted in.", "HardState was lost. Take the node out before it votes twice."},
	{"commit-regressed", "", "a node's commit fell within one run", "The commit index falls on rows that follow one another in one run.", "The application or the storage puts an old HardState back. Stop the node and compare."},
	{"log-regressed", "no-commit-advance", "the leader's log is shorter than it was, or than its followers acknowledged", "last_index of a leader falls within its own term, or stays below a peer's match.", "The leader's storage loses entries: append Ready's entries before Advance."},
	{"log-lost", "", "acknowledged entries are gone", "last_index is below what the node acknowledged, or below its commit.", "Copy its data directory first. If the other voters have a leader: remove the node, move its data away, and add it as a new member."},
	{"leader-unmatched", "no-commit-advance", "the leader's own match stays behind its log", "The leader's own Progress row is behind what it has persisted, for longer than patience.", "Report the append as persisted (on_persist, or Advance after the append)."},
	{"progress-broken", "no-quorum", "next is not above match", "A Progress row of the leader has next at or below match.", "Look at what moves next back, such as a stale rejection; with a library, at what writes its progress from outside: next must be match + 1 at least."},
	{"applied-ahead", "apply-stalled", "applied is above commit", "One row shows applied above commit after the first commit of the run.", "The applied index is kept wrongly; compare it with the state machine's own."},
	{"wrong-peer-address", "no-delivery", "a message arrived at another node", "A received message is addressed to another node.", "Correct the address that the sender has."},
	{"duplicate-id", "no-leader", "a node received a message from its own id", "A received network message has the node itself as its sender.", "Give every node an id of its own, and look for a sender that has its own address for a peer."},
	{"applied-out-of-order", "", "entries are applied out of order", "An entry is applied before an earlier one, or twice; or the program's own check says so.",
		"Apply entries one after the other, from lastApplied + 1 to commitIndex, in one place only. Two threads that each apply a range take turns wrongly: hold a lock, or let one thread apply."},
}
