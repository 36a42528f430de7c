# For systems that are not known, and for causes that are repaired in the same way everywhere.
# No command of any system belongs here.

- causes: [node-down]
  title: Start NODE again, with the old data directory and address
  if: NODE {does|do} not run
  not_when: "it ended because its disk is full or its log is damaged: repair that first"
  keep: the data directory of NODE
  steps:
    - does: "on NODE: read the last 50 lines of its log; they say why it ended"
    - run: df -h
      does: "on NODE: shows whether the disk is full"
    - does: start the process; do not empty its data directory, since the cluster has no spare member until it is back

- causes: [node-restart]
  title: Find out why NODE ended, unless the restart was planned
  steps:
    - does: "on NODE: read the lines before its last start; in a container, they are in the log of the previous run"
    - run: journalctl -k | grep -i 'killed process'
      does: "on NODE: shows whether the kernel ended it for lack of memory"

- causes: [dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start MISSING again, with the old data; a majority of the voters is enough
  if: MISSING {does|do} not run
  keep: the data directory of every voter
  steps:
    - does: "count the voters of the configuration, not the machines: of 3 voters 2 must run, of 5 voters 3"
    - does: start the missing ones with their old data and addresses; the disk of a broken machine can be put into another one that takes its address
    - does: "leave the membership as it is: no change of members can commit while the quorum is lost"

- causes: [dead-voters, quorum-lost]
  cluster: several-voters
  title: "Only if the data of a majority is lost for good: force a new cluster from the newest remaining copy"
  destroys: writes that only the lost voters had
  not_when: a majority can still be started with its old data
  keep: a copy of every remaining data directory, also of those that look old or damaged
  steps:
    - does: stop the remaining voters and copy their data directories
    - does: "compare the copies: the highest term of the last entry is the newest; if the terms are equal, the highest index"
    - does: look up how your system recovers from a lost quorum, and force that one voter
      destroys: writes that this copy lacks
    - does: move the other data directories away and let the others join as new members; an old member must not start again by itself

- causes: [packet-loss]
  title: Find out whether the network or the sending program loses the messages
  steps:
    - run: ping -c 100 -i 0.2 -s 1472 PEER_HOST
      does: "from the sender: shows whether the network loses large packets"
    - does: "if heartbeats arrive and one type of message never does, look at the program: does it pass each logged message to the transport, and is there a size limit?"

- causes: [partition, one-way-partition, connection-refused, flapping-link, no-delivery]
  title: Repair the network between the nodes, in both directions
  steps:
    - run: nc -vz PEER_HOST PEER_PORT
      does: "on HEALTHY: shows whether the port is refused (nothing listens) or packets are dropped (no answer). If it connects, try the other direction, then large packets with `ping -s 1472`"
    - does: "look at what lies between: firewall rules, security groups, network policies, routes, the MTU, the address that the peer listens on"
    - does: "leave the members running: a restart costs an election and repairs no network"

- causes: [overloaded]
  title: Find out whether processor, memory or disk is short on NODE, and take load off it
  steps:
    - run: vmstat 1 5; iostat -x 1 5
      does: "on NODE: shows waiting processes, swapping, and how long a write waits"
    - does: look for a limit on the container's processor, another program on the machine, and clients with large requests

- causes: [slow-disk]
  title: Take other load off the disk that holds the log
  steps:
    - run: iostat -x 1 5
      does: "on the slow node: shows how busy the disk is and how long a write waits"
    - does: look for a backup, a defragmentation or another program on the same disk, and for a limit on the processor
    - does: give the log a disk of its own; do not run a benchmark on the disk while it serves

- causes: [election-storm, split-vote, leader-flapping]
  title: Compare the election timeout with the round trip and the disk's sync time; it should be ten times both
  steps:
    - run: ping -c 20 PEER_HOST
      does: "between the voters: shows the round trip"
    - run: iostat -x 1 5
      does: "on each voter: shows how long a write to the disk waits"
    - does: repair the slow disk or link first. Only then raise the timeouts, to the same values on all voters, one restart at a time

- causes: [disk-full]
  title: Make room by deleting files that do not belong to the database, then start the node again
  keep: "everything in the data directory: old log and snapshot files are still needed"
  steps:
    - run: df -h; df -i
      does: "on every node, not only on the one that complains: shows space and free inodes. If there is room, look for a disk quota of the service's user"
    - does: delete old system logs, images and core dumps, or enlarge the volume
    - does: start the node, if it ended

- causes: [disk-failed]
  cluster: can-remove-voter
  title: Replace the disk, then add the node again as a new member
  destroys: the copy of the data on that disk
  not_when: "the other voters have no leader: then this disk may hold the newest data"
  keep: the old disk, until the new member has caught up
  steps:
    - run: dmesg -T | tail -n 50
      does: "on NODE: shows the errors of the disk and its controller"
    - does: see that the other voters have a leader
    - does: remove the node from the members, replace the disk, and add it as a new member with an empty data directory

- causes: [clock-step]
  title: Repair the time synchronisation and let the clock catch up slowly
  steps:
    - run: timedatectl
      does: "on every node: shows whether the clock is synchronised"
    - does: "do not set the clock back by hand: leases and certificates depend on it"

- causes: [tls-failure]
  title: Compare the certificates of both sides, and renew them from the same authority
  keep: the old authority in the trust list, until every node has a new certificate
  steps:
    - run: openssl s_client -connect NODE_ADDR </dev/null 2>/dev/null | openssl x509 -noout -dates -subject -issuer -ext subjectAltName
      does: shows validity, authority and host names. If they are right, look at the certificate of the other side, and at both clocks
    - does: renew with the authority that all nodes trust. A new authority goes into every trust list first, then the certificates are changed, then the old authority is taken out
    - does: do not create a new authority on one node, and do not turn the verification off

- causes: [duplicate-id]
  title: Stop the copy, keep the original
  destroys: the copied data directory, which is moved away
  not_when: you do not know which of the two is the original
  keep: the node whose address is in the list of members
  steps:
    - does: "on both hosts: compare data directory, node name and advertised address. Was a disk or a virtual machine cloned?"
    - does: "stop the copy now: two processes with one vote can elect two leaders"
    - does: move the copy's data directory away and let it join as a new member with an id of its own

- causes: [log-lost, log-corrupt, disk-failed]
  cluster: cannot-remove-voter
  title: Copy the data directory of NODE and of every other voter, then bring the others back first
  keep: "every data directory: without a quorum, each may hold the newest data"
  steps:
    - run: cp -a DATA_DIR DATA_DIR.copy
      does: on every voter, after it was stopped
    - does: start the undamaged voters with their data. Once they have a leader, NODE can be replaced

- causes: [log-lost, log-corrupt]
  cluster: can-remove-voter
  title: "If the other voters have a leader: remove NODE, move its data away, and add it as a new member"
  destroys: the copy of the data that NODE has
  not_when: the others have no leader, or the cluster has two voters
  keep: the moved directory, until the new member has caught up
  steps:
    - does: see that the other voters have a leader. If they have none, stop here and copy every data directory first
    - does: stop NODE; starting it again and again repairs nothing
    - run: mv DATA_DIR DATA_DIR.bad
      does: "on NODE: moves its data away; do not delete it yet"
    - does: remove NODE from the members, then add it again, as a new member with an empty data directory

- causes: [log-lost, log-corrupt, disk-failed]
  cluster: one-voter
  title: "This is the only voter, there are no peers to copy from: copy its data directory, then restore the newest backup or repair the copy"
  destroys: writes since the backup, or those that the damaged part held
  not_when: "the data directory was not copied yet: a further start can damage it more"
  keep: the untouched copy of the data directory
  steps:
    - does: stop the process
    - run: cp -a DATA_DIR DATA_DIR.copy
      does: copies the data before anything else is tried
    - does: restore the newest backup into an empty data directory; without a backup, look up how your system restores its state file, and try it on a second copy
      destroys: writes since the backup

- causes: [cluster-id-mismatch]
  title: "Find out which member is the odd one: ask every member for its cluster id"
  keep: the data of the members that agree with the majority
  steps:
    - does: "ask each member for its cluster id and compare: the majority is right. The log of one node cannot tell which side is odd"
    - does: if strangers use an old address of a member, stop those processes; no data is wrong then

- causes: [cluster-id-mismatch]
  cluster: several-voters
  title: Stop the odd member, move its data away, and let it join the others
  destroys: writes that only the odd member has
  not_when: the members are split evenly, or you have asked only one of them
  keep: the moved directory, until you know that nothing in it is needed
  steps:
    - run: mv DATA_DIR DATA_DIR.odd
      does: on the odd member, after it was stopped
    - does: add it to the others as a new member

- causes: [one-node-groups]
  title: Keep the node that clients wrote to, and let the others join it
  destroys: writes that went only to the other nodes
  not_when: you do not know yet which node the clients used
  keep: a backup of every node, taken before anything is joined
  steps:
    - does: compare the number of keys or records on each node
    - does: take a backup of every node, and copy what only the others have to the one that stays
    - does: stop the others and move their data directories away
    - does: let them join the node that stays; only one node may found the cluster

- causes: [ghost-voters]
  title: Start the missing voters, or remove their ids while a majority runs
  not_when: the id belongs to a machine that still has its data
  steps:
    - does: list the members and find those that have no process
    - does: start them, if they are meant to exist. Else remove their ids; this needs a majority that counts them

- causes: [member-removed]
  title: "If the removal was meant: stop NODE for good"
  not_when: "nobody removed it: then another member was forced to found a new cluster, and this data may be newer. Copy it first"
  keep: its data directory, until the cluster has been checked
  steps:
    - does: "ask another member for the list of members: is this one missing there?"
    - does: stop the process and keep it from starting again; with its old data it will always be refused

- causes: [no-address]
  title: Give the sender an address for each member, one that resolves
  steps:
    - does: compare the list of members with the addresses that the sender's transport knows
    - does: if a member has no process, start it, or remove it while a majority runs

- causes: [wrong-peer-address]
  title: Give NODE its old address back, or correct the address in the list of members
  steps:
    - does: compare the address in the list of members with the one that the node has today
    - does: if it changed, the old address is the quickest repair. Else change the list, one member at a time, while a majority runs

- causes: [quota-exceeded]
  title: Find out which quota is exceeded, make room below it or raise it
  steps:
    - does: look up the limit in the system's configuration, and how full it is
    - does: delete what is not needed through the system's own commands, not on the disk

# The catalogue's advice on the causes below is for the author of a Raft. Those who run a product cannot change its code.

- causes: [no-broadcast, progress-paused, inflight-full, snapshot-pending, ready-not-drained, dropped-before-send, leader-stalled, sender-blocked,
    no-commit-advance, wrong-quorum, leader-unmatched, log-regressed, hardstate-unpersisted, progress-uninitialised, progress-broken]
  products_only: true
  title: Find out whether the leader is stuck, and move the leadership to another member if it is
  steps:
    - run: vmstat 1 5; iostat -x 1 5
      does: "on the leader: shows whether it waits for its processor or its disk"
    - does: "if it does not, keep the logs of all members and report this to the product's maintainers: it points to a defect"
    - does: restart the leader alone, with its data, and only while all other members run

- causes: [no-response, log-mismatch, wrong-state, answer-not-sent, step-error, loop-stalled, rejected, stale-answer, term-mismatch]
  products_only: true
  title: Find out why NODE cannot follow the leader
  keep: the data directory of NODE
  steps:
    - does: "on NODE: read its log from its last start on, and check whether its data directory was replaced or emptied"
    - run: vmstat 1 5; iostat -x 1 5
      does: "on NODE: shows whether it waits for its processor or its disk"
    - does: if neither explains it, keep the logs of all members and report this to the product's maintainers

- causes: [apply-stalled, state-machine-blocked, slow-apply, waiter-not-notified, applied-ahead]
  products_only: true
  title: Find out what keeps NODE from applying entries
  steps:
    - does: "on NODE: read its log for an error that repeats, and for requests that take long"
    - run: vmstat 1 5; iostat -x 1 5
      does: "on NODE: shows whether it waits for its processor or its disk"

- causes: [proposal-dropped, not-leader, forward-lost, forwarding-disabled, transfer-in-progress, uncommitted-limit]
  products_only: true
  title: Find out which member leads, and whether it reaches the others
  steps:
    - does: let the clients retry, and give them the addresses of all members
    - does: if writes are still refused, read the leader's log for members that it cannot reach

- causes: [empty-voters, not-a-voter]
  products_only: true
  title: Compare the list of members that each node has with the nodes that should be members
  keep: the data directory of every node
  steps:
    - does: "on NODE: check its settings for joining, and whether it started with an empty data directory"
    - does: "let it join the existing cluster. Do not bootstrap it while other members have data: it would form a cluster of its own"

- causes: [disruptive-node]
  products_only: true
  title: Repair the link or the disk of the member that keeps starting elections
  steps:
    - run: ping -c 20 PEER_HOST
      does: "from the leader to that member: shows whether packets are lost or late"

- causes: [two-leaders, committed-conflict, double-vote, old-term-committed, stale-match, term-regressed, commit-regressed, applied-out-of-order]
  products_only: true
  title: Stop writes, and copy the data directory and the log of every member before any restart
  steps:
    - does: check whether a member was cloned, restored from an old copy, or has a disk that ignores syncs
    - does: if none was, report this to the product's maintainers, with the logs
