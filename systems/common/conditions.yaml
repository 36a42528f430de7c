# What can be wrong with a Raft node, in any system. docs/FORMATS.md explains the keys.
# Times are multiples of the election timeout.

# Storage.

log-corrupt:
  layer: storage
  effect: blocked
  rank: 90
  ends_process: true
  until: [leader]
  certainty: proven
  cause: log-corrupt
  says: "{Node} cannot read its Raft log or database, and a restart will not help."
  step: &copy-first
    says: Copy the data directory of {node} before you change anything; each further start can damage it more.
log-lost:
  like: log-corrupt
  rank: 92
  cause: log-lost
  says: "{Node} lacks entries that it had acknowledged. Its data was emptied or replaced, or its last writes never reached the disk."
  step: &find-data
    says: Check whether the old data directory is only not mounted. If it is in place, its data is lost.
    run: [lsblk, df -h]
started-empty:
  like: log-corrupt
  rank: 92
  cause: log-lost
  says: "{Node} starts with an empty data directory, although the cluster already knows it as a member."
  step: *find-data
hard-state-lost:
  layer: storage
  effect: impaired
  rank: 75
  until: [leader]
  cause: hardstate-unpersisted
  certainty: proven
  says: "{Node} started with log entries but with term 0 and commit index 0, so {its|their} HardState was not restored."
  step:
    says: Check that the HardState (term, vote and commit index) is saved with the entries, and loaded at startup.
data-dir-missing:
  like: log-corrupt
  rank: 93
  cause: data-dir-missing
  says: "The data directory of {node} is gone or not mounted."
  step: *find-data
data-unusable:
  like: log-corrupt
  rank: 70
  certainty: likely
  takes: [disk, host]
  says: "{Node} cannot use its stored data."
storage-suspected:
  like: data-unusable
  rank: 40
  certainty: possible
  says: "The last error of {node} names its stored data."
data-damaged:
  like: log-corrupt
  effect: impaired
  rank: 88
  until: [snapshot-installed, alarm-off]
  every: 200
  says: "{Node} found damaged data in its storage."
log-gap:
  layer: storage
  effect: impaired
  rank: 60
  needs: 2
  every: 30
  ends_process: true
  cause: log-corrupt
  certainty: possible
  says: "{Node} cannot find an entry that is asked of its log."
  step: *copy-first
  harmless: {kind: an entry is not found, why: a follower needs entries that are compacted and gets a snapshot instead, unless: the node does not start or the follower stays behind}
storage-error:
  layer: storage
  effect: impaired
  rank: 65
  every: 100
  ends_process: true
  takes: [disk, host]
  cause: disk-failed
  certainty: possible
  says: "{Node} gets an error from its storage."
  step: &check-disk
    says: Check the free space, the mount and the kernel's log on {node}. If they are in order, check the owner of the files.
    run: [df -h, df -i, dmesg -T]
snapshot-not-saved:
  layer: storage
  effect: impaired
  rank: 55
  every: 100
  ends_process: true
  until: [snapshot-saved, snapshot-installed]
  takes: [disk, host]
  cause: snapshot-failed
  certainty: proven
  says: "{Node} cannot write, read or install a snapshot."
  step: *check-disk
quota:
  layer: storage
  effect: blocked
  rank: 89
  until: [alarm-off]
  cause: quota-exceeded
  certainty: proven
  says: "The data has reached a size limit, so writes are refused."
slow-disk:
  layer: storage
  effect: impaired
  rank: 62
  every: 60
  cause: slow-disk
  certainty: proven
  says: "The disk of {node} is slow[[: one write waited {took}]]."
  step: &watch-disk
    says: Watch the disk's wait time and the CPU on {node}, and find what else uses them. If both are idle now, look for jobs that ran at the time of the proof.
    run: [iostat -x 1 5, vmstat 1 5]

# Identity and membership.

removed:
  layer: identity
  effect: blocked
  rank: 92
  ends_process: true
  until: [leader]
  certainty: proven
  cause: member-removed
  says: "{Node} was removed from the cluster, and cannot rejoin with its old data."
  step: &list-members
    says: Compare the id and the address of {node} with the list of members, which a node without a leader logs at its start.
  unknown: Who removed it. The leader's log has the time.
told-removed:
  like: removed
  rank: 80
  needs: 2
  every: 20
  certainty: likely
  says: "A peer answers that {node} is not a member."
  unknown: ""
wrong-version:
  like: removed
  rank: 88
  cause: version-mismatch
  says: "{Node} runs a version that does not fit its data or its cluster."
  step:
    says: Compare the version of {node} with the one that ran before, and with those of the other members. Do not delete the data.
  unknown: ""
bad-config:
  like: removed
  rank: 80
  takes: [disk, host, tls]
  cause: bad-config
  says: "{Node} refuses its own settings."
  step:
    says: Correct the setting that the proof line names, and start {node} again. Its data is not the problem.
  unknown: ""
recovery-refused:
  like: removed
  rank: 86
  cause: recovery-refused
  says: "{Node} does not accept its recovery file."
  step:
    says: Check the file against the error in the proof line. It belongs only on servers that still have their data.
  unknown: ""
forced-new-cluster:
  like: removed
  effect: impaired
  rank: 94
  until: []
  every: 600
  ends_process: false
  cause: forced-new-cluster
  says: "{Node} was forced to form a new cluster, so it drops the other members and whatever only they had."
  step:
    says: Copy the data directory of every member before you remove or restart any, and compare their last indexes.
  unknown: Whether the other members held newer writes.
members-differ:
  like: removed
  rank: 82
  cause: membership-mismatch
  says: "{Node} has another list of members than the cluster that it is to be part of."
  unknown: ""
address-changed:
  like: removed
  rank: 84
  until: [leader, joined]
  cause: address-changed
  says: "{Node} has another address or name than the list of members has for it."
  unknown: ""
address-not-listed:
  like: address-changed
  effect: none
  certainty: likely
  says: "The address of {node} is not in its own list of members, so the others call it at an old one."
sealed:
  like: removed
  rank: 60
  ends_process: false
  until: [unsealed, leader]
  cause: sealed
  says: "{Node} is sealed, so it neither votes nor serves."
  step:
    says: Unseal {node}, or repair its access to the key that unseals it.
  unknown: ""
seals-itself:
  like: sealed
  layer: request
  effect: impaired
  needs: 99
  until: [unsealed, leader, started]
  certainty: possible
  says: "{Node} was sealed, and no line shows whether its process was stopped too."
  step:
    says: Check whether the process of {node} runs. If it does, unseal it.
error-state:
  like: removed
  layer: process
  rank: 70
  takes: [disk, host]
  cause: node-error-state
  says: "{Node} runs, but its Raft node is in an error state and refuses all work until it is restarted."
  step:
    says: Find the first error before this line in the log of {node}, and remove its cause before you restart it.
  unknown: ""
cannot-join:
  layer: identity
  effect: blocked
  rank: 45
  needs: 2
  every: 30
  ends_process: true
  until: [leader, joined]
  takes: [tls, answer, net]
  cause: join-incomplete
  certainty: likely
  says: "{Node} tries to join the cluster and fails."
  step:
    says: Check that the join address leads to a member of a cluster that has a leader.
no-members:
  layer: identity
  effect: none
  rank: 50
  until: [leader, joined]
  cause: empty-voters
  certainty: proven
  says: "{Node} has no list of members. It was never bootstrapped, and no leader has added it."
  step:
    says: For a new cluster, check that the expected number of servers see each other. For an old one, check the data directory of {node}.
not-a-voter:
  layer: identity
  effect: none
  rank: 55
  until: [leader]
  cause: not-a-voter
  certainty: proven
  says: "{Node} is not a voter in its own list of members, so it cannot campaign."
  step: *list-members
never-joined:
  layer: identity
  about: peer
  effect: none
  rank: 60
  costs_vote: true
  cause: ghost-voters
  certainty: proven
  says: "{Peer} {was|were} added as a voter and {has|have} never answered. A voter counts for the majority from the moment that it is added."
  step:
    says: Check that the address of {peer} is right, and that a server was started there to join this cluster.
    run: ["nc -vz {host} {port}"]
learner-behind:
  layer: identity
  effect: impaired
  rank: 40
  needs: 3
  every: 30
  cause: learner-stuck
  certainty: likely
  says: "A new member does not catch up, so it gets no vote."
  step:
    says: Read the log of the new member, and check that the leader reaches it.
  harmless: {kind: a new member is not ready, why: a new member gets its vote only after it has caught up, unless: it goes on for minutes}
bootstrap-conflict:
  layer: identity
  effect: impaired
  rank: 70
  every: 60
  cause: one-node-groups
  certainty: likely
  says: "The servers disagree about which of them founds the cluster."
  step:
    says: Compare the bootstrap settings of all servers, and check how many of them lead.
own-clusters:
  layer: identity
  effect: impaired
  rank: 72
  cause: one-node-groups
  certainty: likely
  says: "{Node} {leads|each lead} a separate single-node cluster, so a write to one is not replicated to the others."
  step:
    says: If these nodes should form one cluster, compare their member lists, and back up the data of each before you join them.
  unknown: Whether these nodes are meant to be one cluster.
name-conflict:
  layer: identity
  effect: impaired
  rank: 74
  every: 60
  ends_process: true
  cause: duplicate-id
  certainty: likely
  says: "{Node} reports that two nodes claim one name, id or address."
  step:
    says: Check whether both processes run, since a node that came back at a new address prints this too. If they do, give each its own name and id.
two-leaders-reported:
  layer: election
  effect: impaired
  rank: 60
  every: 60
  cause: duplicate-id
  certainty: possible
  says: "{Node} reports two leaders, or two votes of one node, in one term."
  step: *list-members
member-change-refused:
  layer: request
  effect: impaired
  rank: 40
  every: 30
  cause: node-down
  certainty: possible
  says: "A change of members is refused, because not all members answer."
  step:
    says: Look in the list of members for one that is down or was never started.
other-cluster:
  layer: identity
  about: peer
  effect: impaired
  rank: 86
  every: 20
  costs_vote: true
  ends_process: true
  until: [peer-removed]
  cause: cluster-id-mismatch
  certainty: proven
  says: "{Node} and {peer} belong to different clusters. One of them was founded anew, with empty or restored data."
  step:
    says: Compare the cluster ids of all members. Keep the data of the majority.
  unknown: Which side is the odd one.
peer-version:
  like: other-cluster
  rank: 78
  cause: version-mismatch
  says: "{Node} and {peer} run versions that cannot work together."
  step:
    says: Compare the versions of all members.
  unknown: ""
wrong-member:
  like: other-cluster
  rank: 58
  costs_vote: false
  ends_process: false
  until: [peer-removed, peer-answers]
  cause: wrong-peer-address
  certainty: likely
  says: "{Node} receives messages that are meant for another member, or that come from one that it does not know."
  step: *list-members
  unknown: ""
  harmless: {kind: a message of an unknown member, why: a peer called before this member had read the list of members, unless: it goes on}
removed-peer-calls:
  like: other-cluster
  rank: 52
  needs: 2
  costs_vote: false
  ends_process: false
  until: []
  cause: member-removed
  certainty: likely
  says: "{Peer} {is not a member, and still contacts|are not members, and still contact} {node}."
  step: *list-members
  unknown: ""
  harmless: {kind: a message of a removed member, why: a member that was just removed has not heard of it yet, unless: it goes on}
handshake-fails:
  layer: identity
  effect: impaired
  rank: 60
  needs: 2
  every: 10
  takes: [tls]
  cause: tls-failure
  certainty: likely
  says: "Connections to {node} end in the TLS handshake."
  step: &check-certificates
    says: Check the dates, the names and the authority of the certificates on both sides. If they are right, check that both sides use TLS.
    run: ["openssl s_client -connect {address} </dev/null | openssl x509 -noout -dates -issuer -ext subjectAltName"]
  unknown: Whether the caller is a member or a client.
message-refused:
  layer: link
  effect: impaired
  rank: 20
  needs: 3
  every: 10
  takes: [answer]
  says: "{Node} refuses messages or connections of a peer."
  step:
    says: Read the error in the proof line, and the log of the sender for the same minute.
port-check:
  layer: request
  effect: none
  harmless: {kind: a connection is rejected, why: something opens the port and hangs up as a TCP health check does, unless: the remote address is a member's}

# The process.

start-failed:
  layer: process
  effect: blocked
  rank: 45
  ends_process: true
  until: [leader]
  takes: [disk, host, tls, net, answer]
  cause: start-failed
  certainty: proven
  says: "{Node} fails while it starts."
  step:
    says: Read the error in the proof line. Keep the data directory as it is.
out-of-memory:
  layer: process
  effect: stopped
  rank: 70
  until: [leader]
  cause: out-of-memory
  certainty: proven
  says: "{Node} ran out of memory and was ended."
  step: &raise-memory
    says: Raise the memory limit of {node}, and start it with its data.
    run: [free -h]
exited:
  layer: process
  effect: stopped
  rank: 30
  until: [leader]
  takes: [disk, host, tls]
  cause: node-down
  certainty: proven
  says: "The process of {node} ended with an error."
  step:
    says: Read the last lines of {node} before its end, and copy its data directory before you change anything.
stopped:
  layer: process
  effect: none
  rank: 15
  until: [started]
  cause: stopped
  certainty: proven
  says: "{Node} {was|were} stopped in order, by a signal or a command."
  step:
    says: "Find what stopped {node}: a liveness probe, the service manager or a person."
paused:
  layer: process
  effect: impaired
  rank: 55
  every: 60
  until: [leader]
  cause: process-paused
  certainty: proven
  says: "The whole process of {node} was paused[[ for {took}]]."
  step:
    says: Check garbage collection, swapping and CPU limits on {node}. If none shows, look for a paused or migrated virtual machine.
    run: [vmstat 1 5]
late-heartbeat:
  layer: process
  effect: impaired
  rank: 44
  needs: 2
  every: 60
  cause: slow-disk
  certainty: possible
  says: "{Node} sends heartbeats late[[, by up to {took}]]. It waits for its disk, or lacks CPU."
  step: *watch-disk
  unknown: Whether the disk or the CPU is slow.
  harmless: {kind: a late heartbeat, why: one late heartbeat does no harm, unless: it repeats or the leader changes}
loop-slow:
  like: late-heartbeat
  rank: 42
  needs: 3
  says: "The Raft loop of {node} is slow[[: one step took {took}]]."
  harmless: {kind: a slow step, why: one slow step does no harm, unless: it repeats or the leader changes}
slow-requests:
  like: late-heartbeat
  layer: request
  rank: 31
  needs: 3
  says: "Requests on {node} are slow[[: one took {took}]]."
  harmless: {kind: a slow request, why: a few slow requests do no harm, unless: they are many or take seconds}
brief-waits:
  layer: request
  effect: none
  needs: 1000000
  harmless: {kind: a short wait, why: waits below a quarter of the election timeout cost no leader, unless: clients need faster answers or the waits grow}
overloaded:
  like: late-heartbeat
  rank: 43
  needs: 2
  every: 30
  cause: overloaded
  certainty: likely
  says: "{Node} cannot keep up, and drops or refuses work."
  unknown: ""
  harmless: {}
apply-fails:
  layer: process
  effect: impaired
  rank: 56
  every: 60
  ends_process: true
  takes: [disk, host]
  cause: state-machine-blocked
  certainty: likely
  says: "{Node} cannot apply a committed entry."
  step: &read-error
    says: Read the error in the proof line, and the lines before it in the log of {node}.
apply-behind:
  layer: process
  effect: impaired
  rank: 46
  needs: 2
  every: 30
  cause: slow-apply
  certainty: likely
  says: "{Node} has applied far less than is committed."
  step: *watch-disk

# Links.

no-majority:
  layer: link
  effect: none
  rank: 58
  takes: [tls, answer, net]
  cause: quorum-lost
  certainty: likely
  says: "{Node} gets no answer from {peer}, which leaves it without a majority."
  step: &check-peer
    says: Check whether {node} can reach {peer}. If the port answers, read {its log|their logs} for the same minute.
    run: ["nc -vz {host} {port}"]
  unknown: "Why {peer} {does|do} not answer. {Its log|Their logs} would show that."
peer-unreachable:
  layer: link
  about: peer
  effect: impaired
  rank: 36
  needs: 2
  every: 10
  costs_vote: true
  until: [peer-answers, peer-removed]
  takes: [tls, answer, net]
  recurs: link-flaps
  cause: unreachable
  certainty: likely
  says: "{Node} cannot reach {peer}."
  step: *check-peer
calls-fail:
  like: peer-unreachable
  rank: 35
  certainty: possible
  says: "Calls from {node} to {peer} fail."
  step:
    says: Read the error in the proof line, and the log of {peer} for the same minute.
connection-lost:
  like: peer-unreachable
  rank: 34
  needs: 1
  every: 0
  says: "{Node} has lost its connection to {peer}."
link-broke:
  like: peer-unreachable
  rank: 26
  needs: 3
  certainty: possible
  says: "Connections of {node} with {peer} break."
  harmless: {kind: a connection is closed, why: a connection that ends once is opened again, unless: it repeats or the peer stays away}
peer-slow:
  like: peer-unreachable
  rank: 25
  needs: 3
  costs_vote: false
  takes: []
  recurs: ""
  cause: slow-network
  certainty: possible
  says: "{Peer} {answers|answer} {node} late or not at all."
  step:
    says: Measure the round trip to {peer}, and check the CPU and the disk there, before you raise any timeout.
    run: ["ping -c 10 {host}"]
  unknown: Whether the network or the peer is slow.
  harmless: {kind: a late answer, why: one late answer does no harm, unless: it repeats or the leader steps down}
messages-dropped:
  like: peer-unreachable
  rank: 28
  costs_vote: false
  takes: []
  recurs: ""
  cause: buffer-full
  says: "{Node} drops messages to {peer}, because they are not taken fast enough."
no-address:
  like: peer-unreachable
  rank: 38
  takes: []
  cause: no-address
  says: "{Node} has no address for {peer}."
  step: *list-members
gossip-lost:
  like: peer-unreachable
  rank: 20
  every: 15
  costs_vote: false
  until: [peer-gossips, peer-answers, peer-removed]
  certainty: possible
  says: "Gossip gets no answer from {peer}."
  harmless: {kind: a missed probe, why: one missed gossip probe does no harm, unless: it repeats}
link-flaps:
  like: peer-unreachable
  rank: 40
  needs: 3
  costs_vote: false
  until: [peer-removed]
  takes: []
  recurs: ""
  cause: flapping-link
  says: "{Node} lost contact with {peer} {count} times."
  step:
    says: See in the log of {peer} whether it restarts. If it does not, look for packet loss, or a proxy that cuts long connections.
    run: ["ping -c 100 -i 0.2 {host}"]
clocks-differ:
  layer: request
  about: peer
  effect: impaired
  rank: 27
  every: 30
  cause: clock-skew
  certainty: proven
  says: "The clocks of {node} and {peer} differ[[ by {took}]]. Raft does not depend on them, but leases and certificates do."
  step:
    says: Check the time synchronisation on both. If the clocks agree, the link between them is slow.
    run: [date -u, timedatectl]
snapshot-not-sent:
  like: peer-unreachable
  rank: 41
  needs: 1
  every: 60
  costs_vote: false
  until: [peer-removed]
  takes: [disk, answer]
  recurs: ""
  cause: snapshot-failed
  certainty: proven
  says: "A snapshot transfer between {node} and {peer} fails."
  step:
    says: Check the free disk space of the receiver, and whether the transfer takes longer than a timeout or a proxy allows.
snapshot-repeats:
  layer: link
  effect: impaired
  rank: 45
  needs: 3
  every: 60
  cause: snapshot-loop
  certainty: likely
  says: "{Node} installed {count} snapshots, so it falls behind again after each."
  step:
    says: Compare the time that a snapshot takes with the time that the leader's log covers.
  harmless: {kind: a snapshot is installed, why: a snapshot is how a new or long absent member catches up, unless: it repeats}
entries-rejected:
  layer: link
  about: peer
  effect: impaired
  rank: 37
  needs: 3
  every: 5
  until: [peer-removed, snapshot-installed]
  cause: rejected
  certainty: likely
  says: "A follower rejects the leader's entries."
  step:
    says: Read that follower's log for an error of its storage, and compare its last index with the leader's.
  harmless: {kind: entries are rejected, why: the leader is finding where a follower's log ends, unless: it does not stop}
follower-lags:
  layer: link
  about: peer
  effect: impaired
  rank: 35
  needs: 2
  every: 30
  until: [peer-removed]
  cause: follower-lagging
  certainty: likely
  says: "A follower is far behind the leader."
  step:
    says: Compare that follower's last index with the leader's twice, a minute apart.

# Elections.

no-leader:
  layer: election
  effect: leaderless
  rank: 30
  needs: 2
  every: 20
  until: [leader]
  recurs: leader-changes
  cause: quorum-lost
  certainty: likely
  says: "{Node} {gets|get} no majority for an election, and {hears|hear} no leader."
  step: &check-voters
    says: Check that a majority of the voters runs and can reach each other. Do not delete data or force a new cluster before that.
lost-majority:
  layer: election
  effect: none
  rank: 32
  until: [leader]
  cause: quorum-lost
  certainty: proven
  says: "{Node} reports that it has lost its quorum."
  step: *check-voters
  unknown: Whether other voters are down, cut off or slow.
long-without-leader:
  like: no-leader
  needs: 1
  recurs: ""
  says: "{Node} {has|have} waited for a leader for longer than an election takes."
election-runs:
  layer: election
  effect: leaderless
  rank: 10
  needs: 99
  every: 1
  until: [leader]
  says: "An election has begun, and no line names its winner."
  step: &add-later-lines
    says: Run raftdiag again with the later lines of these logs.
no-campaign:
  like: election-runs
  rank: 31
  cause: no-tick
  certainty: likely
  says: "No voter has campaigned since it started, and no line identifies a leader."
  step:
    says: If the program ran for longer than its election timeout, check that it calls Tick at a fixed interval on every node.
no-voters-listed:
  like: no-campaign
  cause: empty-voters
  says: "No line lists a voter, and no node has campaigned since it started."
  step:
    says: If the voters are configured, check that the program calls Tick at a fixed interval on every node.
votes-lost:
  layer: link
  effect: none
  rank: 45
  cause: dropped-before-send
  certainty: possible
  says: "All voters are running, connected and campaigning, but none of them receives a vote request."
  step:
    says: Check that every message of Ready is passed to the transport, and that the receiver passes it to Step.
leader-is-new:
  like: election-runs
  rank: 12
  cause: leader-flapping
  certainty: possible
  says: "The leader changed {count} times, and the logs end too soon to show that the last one stays."
old-leader-unaware:
  like: election-runs
  rank: 14
  cause: partition
  certainty: possible
  says: "{Node} was replaced as the leader, and its own log goes on without a word of that."
  step: {says: "Check whether {node} and the other members reach each other."}
votes-split:
  layer: election
  effect: none
  rank: 41
  needs: 2
  every: 10
  until: [leader]
  cause: split-vote
  certainty: likely
  says: "The candidates reach each other, but campaign in the same terms and vote for themselves."
  step: *check-voters
votes-denied:
  like: votes-split
  rank: 33
  needs: 1
  cause: election-storm
  says: "At least one peer answers the vote requests of {node}, and refuses them."
  unknown: Whether that peer has a leader.
outsider-campaigns:
  layer: election
  about: peer
  effect: impaired
  rank: 32
  needs: 3
  every: 2
  until: [peer-answers]
  cause: disruptive-node
  certainty: possible
  says: "{Peer} {asks|ask} {node} for votes, so {it does|they do} not hear a leader."
  step:
    says: Check that {peer} is in the list of members, and that the leader can reach it. If both hold, look at its disk and CPU.
    run: ["nc -vz {host} {port}"]
stranger-campaigns:
  layer: identity
  about: peer
  effect: impaired
  rank: 48
  needs: 2
  every: 10
  cause: membership-mismatch
  certainty: likely
  says: "{Peer} {asks|ask} for votes, and {node} does not have {it|them} in its list of members."
  step: *list-members
stale-lease:
  layer: election
  effect: none
  rank: 45
  needs: 2
  every: 10
  until: [leader]
  cause: stale-lease
  certainty: likely
  says: "{Node} ignores vote requests for the sake of a leader that it no longer has."
  step: *check-voters
leader-changes:
  layer: election
  effect: impaired
  rank: 35
  needs: 3
  every: 5
  cause: leader-flapping
  certainty: likely
  says: "{Node} lost its leader {count} times, and writes stop each time until the next is elected."
  step:
    says: Check the disk, the CPU and the round trip on the members that led. Raise the timeouts only after that.
    run: [iostat -x 1 5]
leader-flaps:
  like: leader-changes
  rank: 46
  says: "The cluster elected a new leader {count} times up to the end of the logs, and writes stop at each election."

# Requests.

cannot-register:
  layer: request
  effect: blocked
  rank: 24
  every: 15
  until: [leader, ready]
  cause: quorum-lost
  certainty: possible
  says: "{Node} has started and cannot commit its first write, so it serves no client."
  step: *check-voters
start-waits:
  layer: request
  effect: blocked
  rank: 8
  needs: 10
  every: 30
  until: [leader, ready, started]
  says: "The start of {node} waits for its Raft server or for other members."
  step: {says: "Read the lines of the Raft server on {node}, and check that a majority of the members has been started."}
commits-wait:
  layer: request
  effect: blocked
  rank: 26
  needs: 2
  every: 30
  cause: quorum-lost
  certainty: likely
  says: "Writes on {node} wait for their commit[[, one for {took}]]."
  step: *check-voters
write-given-up:
  layer: request
  effect: impaired
  rank: 13
  needs: 3
  every: 30
  until: [leader]
  says: "Clients of {node} gave up waiting for their writes."
  step: *check-voters
reads-wait:
  layer: request
  effect: impaired
  rank: 14
  needs: 3
  every: 10
  until: [leader]
  cause: slow-network
  certainty: possible
  says: "{Node} waits too long for the leader to confirm reads."
  step: *check-voters
  unknown: Whether the leader is slow or missing.
  harmless: {kind: a delayed read, why: one delayed read does no harm, unless: it goes on}
requests-fail:
  layer: request
  effect: impaired
  rank: 12
  needs: 3
  every: 5
  until: [leader]
  takes: [answer, tls]
  says: "Requests on {node} fail or time out."
  step:
    says: Read the logs of all servers for the same minute, and check that they have a leader.
  unknown: Whether the leader is missing or slow.
client-cannot-connect:
  layer: link
  effect: impaired
  rank: 18
  every: 30
  takes: [tls, net]
  cause: unreachable
  certainty: possible
  says: "A client cannot connect to the server."
  step:
    says: Read the server's own log. It is not running, not serving yet, or not reachable.
  unknown: How the cluster is. These are a client's lines.
unknown-error:
  layer: request
  effect: impaired
  rank: 5
  needs: 99
  every: 4
  until: [leader]
  takes: [disk, host, tls, net, answer]
  says: "{Node} logs an error that does not show the state of the cluster."
  step: *read-error
