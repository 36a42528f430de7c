# A member serves clients only after it has had a leader once since its start. So without a quorum,
# no step may rely on an answer from every member that runs.

- causes: [node-down]
  title: Start etcd on NODE again, with the old data directory and address
  not_when: "its log ends with a full disk or a damaged file: repair that first"
  keep: the data directory of NODE
  source: https://etcd.io/docs/v3.6/op-guide/failures/
  steps:
    - run: journalctl -u etcd -n 50
      does: "on NODE: shows why it ended (or read the log of its container)"
    - run: systemctl start etcd
      does: "on NODE: starts it with its data; do not empty its data directory"
    - run: etcdctl endpoint health --cluster
      does: "shows that it worked: every member is healthy"

- causes: [node-down, disk-failed]
  cluster: can-remove-voter
  title: "Only if the disk of NODE is lost: put a new member in its place"
  destroys: the copy of the data that NODE has
  not_when: "another member is down too: removing one then stops all writes"
  keep: the data of the members that run
  source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
  steps: &replace-member
    - run: etcdctl endpoint status --cluster -w table
      does: "on HEALTHY: shows that the others have a leader. If they have none, stop here"
    - run: etcdctl member list
      does: shows the members with their ids, names and peer URLs
    - run: etcdctl member remove NODE_ID
      does: takes NODE off the members; with 3 members there is no spare until the new one has caught up
    - run: systemctl stop etcd
      does: on NODE
    - run: mv DATA_DIR DATA_DIR.bad
      does: "on NODE: moves its data away; delete it when the new member has caught up"
    - run: etcdctl member add NODE --peer-urls=PEER_URL
      does: "on HEALTHY: prints the ETCD_INITIAL_CLUSTER that the next step needs"
    - does: "on NODE: start etcd with that --initial-cluster and with --initial-cluster-state existing"
    - run: etcdctl endpoint status --cluster -w table
      does: "shows that it worked: its RAFT INDEX follows the leader's"

- causes: [dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start etcd on MISSING again, with the old data; a majority of the members is enough
  keep: the data directory of every member
  source: https://etcd.io/docs/v3.6/op-guide/failures/
  steps:
    - run: etcdctl --endpoints URL1,URL2,URL3 endpoint status -w table
      does: shows which members answer, who leads, and how far each is (RAFT INDEX). A member that was restarted after the quorum was lost runs, but does not answer
    - run: journalctl -u etcd -n 50
      does: "on each member that does not answer: shows whether it runs, or why it ended"
    - run: systemctl start etcd
      does: "on the members that do not run. 2 of 3 are enough, 3 of 5. Leave the membership as it is: without a quorum it cannot change"
    - run: etcdctl endpoint health --cluster
      does: shows that it worked

- causes: [dead-voters, quorum-lost]
  cluster: several-voters
  title: "Only if the disks of a majority are lost for good: start a new cluster from the newest remaining member"
  destroys: the last writes before the outage; leases and watches restart
  not_when: a majority can still be started with its old data
  keep: the data directory of every remaining member, until the new cluster has been checked
  versions: --bump-revision and --mark-compacted exist from 3.4.27 and from 3.5.10 on; leave them out on older releases
  source: https://etcd.io/docs/v3.6/op-guide/recovery/
  steps:
    - run: systemctl stop etcd
      does: on every remaining member
    - run: cp -a DATA_DIR DATA_DIR.copy
      does: "on every remaining member: copies its data"
    - run: systemctl start --no-block etcd
      does: "on every remaining member: it reads its log and prints how far that goes. Wait half a minute"
    - run: journalctl -u etcd | grep newRaft | tail -n 1
      does: "on every remaining member: the one with the highest commit has the newest data. Do not choose by `endpoint status`: the newest member may be one that does not answer"
    - run: systemctl stop etcd
      does: on every remaining member
    - run: cp DATA_DIR/member/snap/db backup.db
      does: on the member with the newest data; then copy backup.db to every machine of the new cluster
    - run: mv DATA_DIR DATA_DIR.old
      does: "on every member: moves the old data away; do not delete it"
    - run: etcdutl snapshot restore backup.db --skip-hash-check --name NAME --data-dir DATA_DIR --initial-advertise-peer-urls PEER_URL --initial-cluster NAME1=PEER_URL1,NAME2=PEER_URL2,NAME3=PEER_URL3 --initial-cluster-token NEW_TOKEN --bump-revision 1000000000 --mark-compacted
      does: on every member, from the same file. On 3.4 it is called etcdctl
      destroys: writes that the saved member lacks
    - run: "chown -R ETCD_USER: DATA_DIR"
      does: "on every member: gives the new directory to the user that runs etcd (User= in `systemctl cat etcd`, mostly etcd)"
    - run: systemctl start etcd
      does: on every member
    - run: etcdctl endpoint status --cluster -w table
      does: "shows that it worked: one leader, equal RAFT INDEX. Write a test key too"

- causes: [dead-voters, quorum-lost, ghost-voters]
  cluster: cannot-remove-voter
  title: "Only if the missing members can never run: make the newest remaining member a cluster of one, in its own data directory"
  destroys: the membership of all other members, and writes that this member does not know as committed
  not_when: "another member runs or could start again: the cluster id stays the same, so its newer writes would be lost"
  keep: the copy of every data directory, until the cluster has been checked
  source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
  steps:
    - run: systemctl stop etcd
      does: on every remaining member
    - run: cp -a DATA_DIR DATA_DIR.copy
      does: "on every remaining member: copies its data"
    - run: systemctl start --no-block etcd
      does: "on every remaining member: it reads its log and prints how far that goes. Wait half a minute"
    - run: journalctl -u etcd | grep newRaft | tail -n 1
      does: "on every remaining member: the one with the highest commit has the newest data. Do not choose by `endpoint status`: the newest member may be one that does not answer"
    - run: systemctl stop etcd
      does: on every remaining member
    - run: systemctl disable etcd
      does: "on all other members: they must not come back with their old data"
    - does: "on the member with the newest data: start etcd with its usual flags and --force-new-cluster"
      destroys: writes that this member does not know as committed
    - run: etcdctl member list
      does: "shows that it worked: one member"
    - does: "take --force-new-cluster out and restart etcd: with that flag, each start removes all other members again"
    - run: etcdctl member add NAME --learner --peer-urls=PEER_URL
      does: for one new member at a time. Start it with an empty data directory and --initial-cluster-state existing, then run `etcdctl member promote` with its id

- causes: [log-lost]
  cluster: can-remove-voter
  title: "If the other members have a leader: put a new member in the place of NODE"
  destroys: the copy of the data that NODE has
  not_when: "the others have no leader: then copy every data directory first, NODE's too"
  keep: the data of the members that have a leader
  source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
  steps: *replace-member

- causes: [log-corrupt]
  cluster: can-remove-voter
  title: "If the other members have a leader: put a new member in the place of NODE"
  destroys: the copy of the data that NODE has
  not_when: the others have no leader, or two members disagree and nobody knows which is right
  keep: the data of the members that agree
  source: https://etcd.io/docs/v3.6/op-guide/data_corruption/
  steps:
    - run: etcdctl endpoint hashkv --cluster
      does: shows which member's data differs from the others'
    - run: etcdctl endpoint status --cluster -w table
      does: "on HEALTHY: shows that the others have a leader. If they have none, stop here"
    - run: etcdctl member list
      does: shows the members with their ids, names and peer URLs
    - run: etcdctl member remove NODE_ID
      does: takes NODE off the members; with 3 members there is no spare until the new one has caught up
    - run: systemctl stop etcd
      does: on NODE
    - run: mv DATA_DIR DATA_DIR.bad
      does: "on NODE: moves its data away; delete it when the new member has caught up"
    - run: etcdctl member add NODE --peer-urls=PEER_URL
      does: "on HEALTHY: prints the ETCD_INITIAL_CLUSTER that the next step needs"
    - does: "on NODE: start etcd with that --initial-cluster and with --initial-cluster-state existing"
    - run: etcdctl endpoint status --cluster -w table
      does: "shows that it worked: its RAFT INDEX follows the leader's"
    - run: etcdctl alarm disarm
      does: clears the alarm CORRUPT, if `etcdctl alarm list` shows one

- causes: [log-lost, log-corrupt, disk-failed]
  cluster: one-voter
  title: "This is the only member, there are no peers to copy from: copy its data directory, then restore from a backup or, if that file is intact, from its own database file"
  destroys: writes since the backup; from its own database file, the last ones before the crash
  not_when: the cluster has other members with the data
  keep: DATA_DIR.bad, until the number of keys has been checked
  versions: --bump-revision and --mark-compacted exist from 3.4.27 and from 3.5.10 on; leave them out on older releases
  source: https://etcd.io/docs/v3.6/op-guide/recovery/
  steps:
    - run: systemctl stop etcd
      does: stops it; each further start can damage the data more
    - run: mv DATA_DIR DATA_DIR.bad
      does: keeps the data as it is
    - run: etcdutl snapshot status DATA_DIR.bad/member/snap/db
      does: "checks the database file. If this fails or panics, or etcd's log names bbolt or a page, that file is the damaged one: do not restore from it. On 3.4 it is called etcdctl"
    - run: etcdutl snapshot restore DATA_DIR.bad/member/snap/db --skip-hash-check --name NAME --data-dir DATA_DIR --initial-cluster NAME=PEER_URL --initial-advertise-peer-urls PEER_URL --bump-revision 1000000000 --mark-compacted
      does: makes a new data directory from its database file; with a backup give that file instead, without --skip-hash-check
      destroys: writes that were only in the log
    - run: chown -R --reference=DATA_DIR.bad DATA_DIR
      does: gives the new directory to the user that runs etcd
    - run: systemctl start etcd
      does: starts it with the new data directory
    - run: etcdctl get "" --prefix --count-only --write-out=fields
      does: "shows the number of keys: compare it with what you expect"

- causes: [log-corrupt]
  cluster: one-voter
  title: "If the database file is the damaged one, and etcd has made no snapshot yet: let it build the database again from its log"
  destroys: nothing if the log is intact; else the writes after the damage in the log
  not_when: "DATA_DIR/member/snap holds a .snap file: then only a backup helps"
  keep: DATA_DIR.copy, until the number of keys has been checked
  steps:
    - run: systemctl stop etcd
      does: stops it. If its data directory was moved away, move it back
    - run: cp -a DATA_DIR DATA_DIR.copy
      does: copies its data
    - run: ls DATA_DIR/member/snap
      does: "if this lists a .snap file, stop here: etcd reads its log only from that snapshot on"
    - run: mv DATA_DIR/member/snap/db DATA_DIR.db.bad
      does: moves the damaged database away
    - run: systemctl start etcd
      does: it applies its whole log to a new database
    - run: etcdctl get "" --prefix --count-only --write-out=fields
      does: "shows the number of keys: compare it with what you expect"

- causes: [ghost-voters, not-a-voter]
  title: Start the member that was added and never started, or remove it from the members
  not_when: the id belongs to a machine that still has its data
  source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
  steps:
    - run: etcdctl member list
      does: shows a member that never ran as unstarted
    - does: start it, with exactly the peer URL that was added and with --initial-cluster-state existing
    - run: etcdctl member remove NODE_ID
      does: "or remove it. This needs a majority that counts it: a cluster of one is stuck from the `member add` on"

- causes: [member-removed]
  title: "If the removal was meant: stop etcd on NODE for good"
  not_when: "nobody removed it: then another member was started with --force-new-cluster, and NODE may have newer data. Copy it first"
  keep: the data directory of NODE, until the cluster has been checked
  source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
  steps:
    - run: etcdctl member list
      does: "on another member: NODE is missing there if it was removed"
    - run: systemctl disable --now etcd
      does: "on NODE: stops it for good; with its old data it ends itself at each start"

- causes: [quota-exceeded]
  title: Compact the history, defragment one member after the other, then clear the alarm
  destroys: old revisions of keys, not their current values
  not_when: "the disk has less free room than the database is large: defragmenting writes a second copy"
  keep: a snapshot, if old revisions matter to you
  source: https://etcd.io/docs/v3.6/op-guide/maintenance/
  steps:
    - run: etcdctl endpoint status --cluster -w json
      does: shows the size of each database and the current revision
    - run: etcdctl compact REVISION
      does: marks older history as free
      destroys: the history before that revision
    - run: etcdctl --endpoints ONE_URL defrag
      does: "gives the room back. One member at a time, the leader last: a member serves nothing meanwhile"
    - run: etcdctl alarm disarm
      does: allows writes again. By itself, without the steps before, the alarm comes back with the next write
    - run: etcdctl alarm list
      does: "shows that it worked: it prints nothing"

- causes: [cluster-id-mismatch]
  title: "Find the odd member first: compare the cluster id of every member"
  keep: the data of the members that agree with the majority
  source: https://etcd.io/docs/v3.6/faq/
  steps:
    - run: etcdctl --endpoints URL1,URL2,URL3 endpoint status -w json
      does: "shows cluster_id for each member: the one that differs from the majority is odd. The log of one member cannot tell"
    - does: if processes of another cluster use an old address of a member, stop them; no data is wrong then

- causes: [cluster-id-mismatch]
  cluster: can-remove-voter
  title: Then move the odd member's data away and let it join as a new one
  destroys: writes that only the odd member has
  not_when: the members are split evenly, or only one of them was asked
  keep: the moved directory, until you know that nothing in it is needed
  source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
  steps:
    - run: systemctl stop etcd
      does: on the odd member
    - run: mv DATA_DIR DATA_DIR.odd
      does: "on the odd member: moves its data away; do not delete it"
    - run: etcdctl member remove ODD_ID
      does: on one of the others, if `etcdctl member list` has the odd one
    - run: etcdctl member add ODD_NAME --peer-urls=PEER_URL
      does: "on one of the others: prints the ETCD_INITIAL_CLUSTER that the next step needs"
    - does: "on the odd member: start etcd with that --initial-cluster and with --initial-cluster-state existing"

- causes: [one-node-groups]
  title: Keep the member that clients wrote to, and let the others join it
  destroys: keys that were written only to the others
  not_when: you do not know yet which member the clients used
  keep: a snapshot of every member
  source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
  steps:
    - run: etcdctl --endpoints URL get "" --prefix --count-only --write-out=fields
      does: "for each member: shows its revision and number of keys"
    - run: etcdctl --endpoints URL snapshot save NAME.db
      does: "for each member: saves its data"
    - run: systemctl stop etcd
      does: on the members that do not stay
    - run: mv DATA_DIR DATA_DIR.old
      does: "on the same members: moves their data away"
    - run: etcdctl member add NAME --peer-urls=PEER_URL
      does: on the member that stays, for one of the others; start that one with --initial-cluster-state existing, wait, then add the next

- causes: [wrong-peer-address, no-address]
  title: Give NODE its old address back, or correct its address in the list of members
  not_when: "several addresses changed at once: without a quorum the list cannot be changed, so give the old ones back"
  source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
  steps:
    - run: etcdctl member list
      does: shows the peer URLs that the members use for one another. Restarting with other flags does not change them
    - run: etcdctl member update NODE_ID --peer-urls=PEER_URL
      does: corrects one address; then restart that member, and wait before the next one

- causes: [slow-disk]
  title: Take other load off etcd's disk, or give the log a disk of its own
  source: https://etcd.io/docs/v3.6/faq/
  steps:
    - run: curl -s METRICS_URL/metrics | grep -E 'wal_fsync_duration|backend_commit_duration'
      does: "on NODE: 99 % of the syncs should take less than 10 ms, of the commits less than 25 ms"
    - run: iostat -x 1 5
      does: "on NODE: shows how busy the disk is; look for backups, defragmentation and other programs on it"
    - does: "do not run `etcdctl check perf` or a disk benchmark while it serves: both write load"

- causes: [election-storm, leader-flapping, split-vote]
  title: Measure disk and network first; raise the election timeout only when both are in order
  source: https://etcd.io/docs/v3.6/tuning/
  steps:
    - run: curl -s METRICS_URL/metrics | grep -E 'wal_fsync_duration|peer_round_trip_time|leader_changes_seen'
      does: "on every member: shows slow syncs, slow links and the number of leader changes"
    - does: set --heartbeat-interval to about the round trip and --election-timeout to ten times that, in milliseconds, equal on all members; restart one at a time

- causes: [disruptive-node]
  title: Turn on pre-vote on every member, and repair the link or disk of the one that campaigns
  versions: "3.4; from 3.5 on pre-vote is the default"
  source: https://etcd.io/docs/v3.6/tuning/
  steps:
    - run: etcdctl --endpoints URL1,URL2,URL3 endpoint status -w table
      does: shows which members answer, who leads, and how far each is (RAFT INDEX). A member that was restarted after the quorum was lost runs, but does not answer
    - does: start every member with --pre-vote=true, one restart at a time

- causes: [snapshot-loop]
  title: Keep more log behind each snapshot, so that the member can catch up
  not_when: "memory is short: the entries are kept there"
  source: https://etcd.io/docs/v3.6/op-guide/configuration/
  steps:
    - does: "write less until the member has caught up: that needs no restart"
    - does: else raise --snapshot-catchup-entries (5000 by default) on the other members and restart one at a time. On 3.5 it is called --experimental-snapshot-catchup-entries. --snapshot-count keeps more log only up to 3.5
    - run: etcdctl endpoint status --cluster -w table
      does: "shows that it worked: the RAFT INDEX of NODE follows the leader's"

- causes: [disk-full]
  title: Make room by deleting files that are not etcd's, then start etcd and compact
  keep: "everything under DATA_DIR/member: old wal and snap files too"
  source: https://etcd.io/docs/v3.6/op-guide/maintenance/
  steps:
    - run: df -h DATA_DIR; df -i DATA_DIR
      does: "on every member: shows space and free inodes"
    - does: delete old system logs, images and core dumps, or enlarge the volume
    - run: systemctl start etcd
      does: on NODE, if it ended
    - run: etcdctl endpoint status --cluster -w table
      does: "shows whether the database itself is large (DB SIZE). Then compact and defragment it: raftdiag explain quota-exceeded --system etcd"

- causes: [join-incomplete, membership-mismatch]
  title: Compare the list of members with the settings of NODE, and start it with the list that the cluster has
  not_when: "the members that run have no leader: bring a majority back first"
  keep: the data of the members that run
  source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
  steps:
    - run: etcdctl member list -w table
      does: "on HEALTHY: shows every member with its peer URL. One that was added and never ran is unstarted"
    - run: etcdctl endpoint health --cluster
      does: "on HEALTHY: shows which members answer. etcd adds no member while one of them does not"
    - does: "on NODE, once it is on the list: start etcd with exactly those members as --initial-cluster, and with --initial-cluster-state existing"

- causes: [learner-stuck]
  title: Find out why the learner does not catch up, and promote it when it has
  source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
  steps:
    - run: etcdctl endpoint status --cluster -w table
      does: "on HEALTHY: shows whether the learner answers, and how far its RAFT INDEX is behind"
    - does: "on the learner: check that etcd runs, and that the leader reaches its peer URL"
    - run: etcdctl member promote LEARNER_ID
      does: gives it a vote. etcd refuses this until the learner has caught up

- causes: [version-mismatch]
  title: Start NODE with the version that it ran before, then upgrade one minor version at a time
  keep: the data directory of NODE
  source: https://etcd.io/docs/v3.6/upgrades/
  steps:
    - run: etcdctl endpoint status --cluster -w table
      does: "on HEALTHY: shows the version of each member that runs"
    - does: "on NODE: install the minor version that the others run, and start it with its data"

- causes: [dns-failure]
  title: Make the names in the peer URLs resolve on every member
  source: https://etcd.io/docs/v3.6/op-guide/clustering/
  steps:
    - run: getent hosts PEER_HOST
      does: "on the member that logs the error: shows whether the name resolves there"
    - does: "repair the DNS record or the hosts file. On Kubernetes, set publishNotReadyAddresses: true on the headless service, since no member is ready without a leader"

- causes: [forced-new-cluster]
  title: Take --force-new-cluster out of the settings of NODE, and keep the data of the old members
  keep: the data directory of every old member, until you know that NODE has all writes
  source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
  steps:
    - run: etcdctl member list -w table
      does: "on NODE: shows who is a member now"
    - does: "on NODE: remove the flag, since each start with it removes all other members again"
    - does: "on the old members: leave etcd stopped and copy their data directories. They may hold writes that NODE lacks"

- causes: [bad-config, port-in-use, start-failed]
  title: Once the error is mended, start NODE again with its old data
  keep: the data directory of NODE
  steps:
    - does: "on NODE: start it, and watch its log for `ready to serve client requests`. That line comes only when a majority of the members runs"

- causes: [data-dir-missing]
  title: Bring the data directory of NODE back before you start it
  not_when: "the directory is lost for good: then see raftdiag explain log-lost"
  keep: the data of the other members
  steps:
    - does: "on NODE: mount the volume again, or move the directory back. Do not start it with an empty directory under its old name"
