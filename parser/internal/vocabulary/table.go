package vocabulary

import "github.com/raftdiag/raftdiag/model"

// table is the whole vocabulary. Spellings are in lower case and without separators, so prevlogindex stands for
// prev_log_index, prevLogIndex and prev.log.index.
var table = struct {
	fields   [NumFields]fieldRow
	scopes   map[Scope]string
	prefixes string
	around   map[qualifier]string
	types    map[model.MessageType]typeRow
	roles    map[model.Role]string
	words    map[Class]string
}{
	fields: [NumFields]fieldRow{
		Ignored: {name: "ignore", keys: `level levelname lvl severity loglevel logger loggername caller command cmd value key responses
			thread threadname func function fn handler module file stack stacktrace msgid messageid rpcid requestid reqid
			errortype entrytype servicetype eventkind`},
		Time: {name: "time", keys: "time timestamp ts asctime"},
		Text: {name: "text", keys: "msg message event eventaction eventname formattedmessage shortmessage log body text m"},
		Type: {name: "type", keys: "type typ mtype mt kind rpc rpcname procedure method variant typename op operation action eventtype"},
		Way:  {name: "direction", keys: "direction dir way flow io stage phase"},

		Self: {name: "node", keys: `node nodeid self selfid me server serverid myid raftid localid local localnode localmemberid
			nodename servername replica replicaid nid thisnode`, inPrints: "port"},
		ID: {name: "id", keys: "id serviceinstanceid instance instanceid"},
		From: {name: "from", keys: `from src sender fromid senderid frompeer fromnode fromnodeid srcid sourceid srcnode sourcenode
			frm`, weak: "source origin"},
		To: {name: "to", keys: `to dst dest toid receiver topeer destination tonode tonodeid dstid destid destinationid targetid
			receiverid recipient recipientid dstnode destnode targetnode`, weak: "target"},
		Peer: {name: "peer", keys: "peerid followerid voterid remoteid remotepeerid peernodeid",
			weak: "peer follower voter remote peername peernode remotenode remotepeer"},
		Member:    {name: "member", keys: "member memberid"},
		Leader:    {name: "leader", keys: "leaderid lead currentleader newleader", weak: "leader", inPrints: "leaderaddr"},
		Candidate: {name: "candidate", keys: "candidateid cand", weak: "candidate", inPrints: "candidateaddr"},
		Vote:      {name: "vote", keys: "votedfor vote votefor votedforid"},
		Voters:    {name: "voters", keys: "voters", weak: "members"},
		Peers:     {name: "peers", keys: "peers peerids"},
		Group:     {name: "group", keys: "group groupid raftgroup gid shard shardid region regionid partition partitionid rangeid"},

		Term:    {name: "term", keys: "term newterm raftterm leaderterm candidateterm"},
		OwnTerm: {name: "current_term", keys: "currentterm curterm myterm localterm"},
		Index:   {name: "index", keys: "index idx logindex entryindex logid logidx"},
		LogTerm: {name: "log_term", keys: "logterm lterm entryterm"},
		PrevIndex: {name: "prev_log_index", keys: `prevlogindex previndex previouslogindex previousindex prevlogidx previdx pli
			prevlogid prevlogidindex prevlogentry baseindex lastlogidsent`, inPrints: "base"},
		PrevTerm: {name: "prev_log_term", keys: "prevlogterm prevterm plt previouslogterm prevlogidterm baseterm lastlogtermsent"},
		LastIndex: {name: "last_index", keys: "lastlogindex lastindex lastlogidx lastidx lli lastlogid lastentryindex loglastindex",
			inPrints: "last lastlog logends logend"},
		LastTerm: {name: "last_term", keys: "lastlogterm lastterm llt lastentryterm"},
		Entries: {name: "entries", keys: `entries nentries numentries logentries entrycount entriescount entrieslen lenentries
			entrieslength entriesnum ents nents numents`, inPrints: "n"},
		Commit: {name: "commit", keys: `leadercommit leadercommitindex lc newcommit newcommitindex`,
			weak: "commitindex commit committed committedindex commitidx committedlogid"},
		Applied:  {name: "applied", keys: "lastapplied applied appliedindex lastappliedindex appliedidx"},
		Match:    {name: "match", keys: "matchindex matchindexes matchindices match matched matchidx matchedindex ackindex"},
		Next:     {name: "next", keys: "nextindex next nextidx"},
		Inflight: {name: "inflight", keys: "inflight inflights"},
		Hint:     {name: "hint", keys: "conflictindex xindex rejecthint hint firstconflictindex conflictidx nextindexhint"},
		Snapshot: {name: "snapshot", keys: "lastincludedindex snapshotindex lii snapindex metadataindex"},

		Success: {name: "success", keys: "success succeeded successful ok accepted accept", weak: "result response outcome"},
		Granted: {name: "granted", keys: "votegranted granted voted grant isgranted"},
		Reject:  {name: "reject", keys: "reject rejected rejection rej isreject isrejected rejectindex", inPrints: "conflict"},
		Paused:  {name: "paused", keys: "paused ispaused msgappflowpaused"},
		Active:  {name: "recent_active", keys: "recentactive"},
		Learner: {name: "learner", keys: "learner islearner"},
		Role:    {name: "role", keys: "newrole newstate torole tostate progressstate", weak: "role state raftstate raftrole status"},
		Error:   {name: "error", keys: "err error errormessage errmessage exception"},
	},

	scopes: map[Scope]string{
		OfMessage: "msg message m raftmsg raftmessage rpc req request args resp response reply",
		OfRecord:  "fields attributes attrs labels extra raft mdc kvplist properties",
		OfContext: "span spans state status hardstate softstate snapshot kubernetes resource cloud",
	},

	prefixes: "raft message msg rpc request req args response resp reply",
	around: map[qualifier]string{
		beforeAny:    "new current cur my our own local leader candidate follower rf",
		afterNode:    "id node name peer server",
		afterEntries: "size len length count num",
		beforeValue:  "is now at to from was updated advanced changed has been set number up through until",
	},

	types: map[model.MessageType]typeRow{
		model.MsgApp:           {"msgappend", "appendentries appendentry", "append app ae logappend replicateentries replicationrequest"},
		model.MsgVote:          {"msgrequestvote", "requestvote", "vote rv campaign reqvote votingrequest"},
		model.MsgPreVote:       {"msgrequestprevote", "requestprevote", "prevote pollrequest"},
		model.MsgSnap:          {"msgsnapshot", "installsnapshot", "snap snapshot"},
		model.MsgHeartbeat:     {"", "", "heartbeat heartbeats hb"},
		model.MsgTimeoutNow:    {"", "", "timeoutnow"},
		model.MsgProp:          {"msgpropose", "", "prop"},
		model.MsgAppResp:       {"msgappendresponse", "appendentriesresponse appendentriesreply", "appresp"},
		model.MsgVoteResp:      {"msgrequestvoteresponse", "requestvoteresponse requestvotereply", "voteresp"},
		model.MsgPreVoteResp:   {"msgrequestprevoteresponse", "requestprevoteresponse", "prevoteresp"},
		model.MsgHeartbeatResp: {"msgheartbeatresponse", "", "heartbeatresp"},
	},

	roles: map[model.Role]string{
		model.Leader: "leader", model.Follower: "follower", model.Candidate: "candidate", model.PreCandidate: "precandidate",
	},

	words: map[Class]string{
		Sends: `send sends sent sending snd resend resent resending outgoing outbound egress tx transmit transmitting transmitted
			replying replied responding responded publish published publishing ->`,
		Receives: `recv recvd rcv rcvd receive receives received receiving incoming inbound ingress rx got step steps stepping stepped
			arrived arrives heard <-`,
		MaySend: `out dispatch dispatching dispatched broadcast broadcasts broadcasting replicating calling requesting requests requested
			ask asks asking issue issuing emit return returning retry retrying`,
		MayReceive: "in handle handles handling handled process processing processed get gets getting invoked",
		Queues:     "ready queue queued queueing queuing enqueue enqueued outbox",
		Retries:    "retry retrying retried resend resent resending retransmit retransmitting",
		Request:    "request req args requesting requests requested ask asks asking",
		Response: `response responses resp res rsp reply replies result ack acked acknowledge acknowledged acknowledgement answer answers
			answering replying replied respond responds responding responded`,
		Accepts: `grant grants granted granting accept accepts accepted accepting success succeeds succeeded successful successfully ok
			approve approved`,
		Rejects: `reject rejects rejected rejecting rejection deny denies denied denying refuse refuses refused refusing decline declines
			declined mismatch conflict nack`,
		Fails:     "fail fails failed failing failure error cannot couldn could unable not never unreachable refused lost",
		Drops:     "drop drops dropped dropping discard discarded discarding skip skipped skipping ignore ignored ignoring",
		TimesOut:  "timeout timed deadline",
		Waits:     "wait waits waiting awaiting pending",
		Redirects: "redirect redirected redirecting forward forwarded forwarding",

		Proposal: "propose proposes proposing proposed proposal proposals submit submits submitted submitting",
		Write:    "write put command commands cmd client",
		Commits:  "commit commits committed committing",
		Applies:  "apply applies applied applying",
		Appends:  "appends appended appending persisted persisting stored",
		Finishes: "done finished completed complete succeeded ok",
		Becomes: `become becomes became becoming enter entering entered converted converting transition transitioned
			transitioning switch switches switched switching convert converts enters turn turns turning reverting demoting elected`,
		Elects:     "election elections campaigning",
		Wins:       "won win wins winning",
		Changes:    "role state change changed changes changing now am running currently",
		Starts:     "start starts started starting begin begins restarted restarting boot booted initiating attempting",
		Stops:      "stop stopped stopping shutdown shutting killed",
		Listens:    "listen listens listening bind binding bound serving",
		Node:       "node server peer replica member raft n s srv raftserver raftnode",
		Filler:     "down up is the new received got entry value to has been at with rpc",
		Occasional: "conf config configuration confchange membership noop empty took slow",
		OtherTopic: `timer interval ticker read lease transaction txn offset migration compaction compacted compacting
			truncated truncating stats metrics query tick`,
		Asserts: `error panic assert assertion violation violated unexpected invariant requirement illegal must should check fatal bug
			impossible inconsistent`,
		Compares: "higher greater larger bigger beyond exceeds above less smaller lower below ahead newer < >",
	},
}

// RequestPrefixes begin the values of the key id that identify a request and not the writer, as in id=req-7.
var RequestPrefixes = []string{"req", "rpc", "msg"}
