# A member serves clients only after it has had a leader once since its start. So without a quorum,
# no step may rely on an answer from every member that runs.

- causes: [node-down]
  title: Start etcd on NODE again, with the old data directory and address
  if: NODE {does|do} not run
  not_when: "its log ends with a full disk or a damaged file: repair that first"
  keep: the data directory of NODE
  source: https://etcd.io/docs/v3.6/op-guide/failures/
  tried: [etcd 3.6]
  steps:
    - run: journalctl -u etcd -n 50
      does: "on NODE: shows why it ended. If it shows no error, it was killed or the machine went down"
    - run: systemctl start --no-block etcd
      does: "on NODE: starts it with its data"
    - &healthy
      run: sleep 5; etcdctl endpoint health
      does: "shows that it worked: a write commits"

- causes: [node-down]
  cluster: can-remove-voter
  title: "Only if NODE {is|are} lost for good: take the lost member off the list, so that a new one can be added"
  destroys: the vote of NODE, and no data
  not_when: it can be started again
  keep: the data of the members that run
  source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
  steps:
    - &has-leader
      run: etcdctl endpoint health
      does: "on HEALTHY: shows that the others commit writes. If they do not, stop here"
    - each: NODE
      run: etcdctl member remove NODE_ID
      does: "on HEALTHY: takes NODE off the members"
    - does: add a new machine with `etcdctl member add`, and start it with the settings that this prints. Until then no member can be spared

- causes: [dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start etcd on MISSING again, with the old data; a majority of the members is enough
  if: MISSING {does|do} not run
  keep: the data directory of every member
  source: https://etcd.io/docs/v3.6/op-guide/failures/
  tried: [etcd 3.4, etcd 3.6]
  steps:
    - run: systemctl start --no-block etcd
      does: "on MISSING: starts it. If it ends again, `journalctl -u etcd -n 50` shows why"
    - *healthy

- causes: [dead-voters, quorum-lost, ghost-voters]
  cluster: cannot-remove-voter
  title: "Only if MISSING {is|are} lost for good or never ran: force a new cluster from NEWEST"
  destroys: the last writes, if NEWEST lacks them or does not know them as committed
  not_when: a majority can still be started with its old data
  keep: the copies, until the cluster has been checked, and keep the lost members off
  source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
  tried: [etcd 3.4, etcd 3.5, etcd 3.6]
  steps: &rebuild
    - &load
      unless: NEWEST
      run: systemctl restart --no-block etcd; sleep 10; journalctl -u etcd | grep newRaft | tail -n 1
      does: "on REMAINING: prints how far its log goes. The highest lastterm, then lastindex, is the newest; `endpoint status` may miss that member. Then run raftdiag again with the new logs, to have the names filled in"
    - &stop
      run: systemctl stop etcd
      does: "on REMAINING: stops it"
    - &copy
      run: cp -a DATA_DIR/member DATA_DIR.copy-$(date +%s)
      does: "on REMAINING: copies its data. If this fails, stop here"
    - &force
      each: NEWEST
      run: systemctl set-environment ETCD_FORCE_NEW_CLUSTER=true; systemctl start etcd; systemctl unset-environment ETCD_FORCE_NEW_CLUSTER; etcdctl member list
      does: "on NODE: starts it once as the only member, and lists that one. With --config-file, set force-new-cluster there for one start instead"
    - &empty-other
      each: OTHERS
      run: mv DATA_DIR/member DATA_DIR.old-$(date +%s)
      does: "on NODE: moves its data away"
    - &add-other
      each: OTHERS
      run: sleep 6; etcdctl member add NODE --learner --peer-urls=PEER_URL
      does: "on NEWEST: adds NODE without a vote, so that writes go on"
    - &set-other
      each: OTHERS
      run: printf '%s\n' ETCD_INITIAL_CLUSTER=JOINED ETCD_INITIAL_CLUSTER_STATE=existing > /run/etcd-join.env
      does: "on NODE: notes the members as `member add` printed them. If etcd gets these two settings from flags or --config-file, change them there instead"
    - &start-other
      each: OTHERS
      run: &start-joining mkdir -p /run/systemd/system/etcd.service.d && printf '[Service]\nEnvironmentFile=-/run/etcd-join.env\n' > /run/systemd/system/etcd.service.d/join.conf && systemctl daemon-reload && systemctl start etcd
      does: "on NODE: starts it with these settings; it copies the data"
    - &promote-other
      each: OTHERS
      run: sleep 2; etcdctl member promote $(etcdctl member list | grep 'true$' | cut -d, -f1)
      does: "on NEWEST: gives NODE its vote. If it has not caught up yet, repeat this"
    - &rebuilt
      run: etcdctl endpoint health --cluster
      does: "on NEWEST: shows that it worked: every member commits. Add new machines one at a time, with `etcdctl member add --learner`"

- causes: [dead-voters, quorum-lost]
  cluster: several-voters
  title: Where lost members could return, restore the newest copy into a cluster with a new id instead of forcing one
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

- causes: [log-lost, log-corrupt, disk-failed]
  cluster: can-remove-voter
  title: "If the other members have a leader: put a new member in the place of NODE"
  destroys: the copy of the data that NODE {has|have}
  not_when: "the others have no leader, or their data differs and nobody knows which is right: then copy every data directory first"
  keep: the data of the other members
  source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
  tried: [etcd 3.5, etcd 3.6]
  steps: &replace-member
    - *has-leader
    - run: etcdctl endpoint hashkv --cluster
      does: "on HEALTHY: shows a hash for each member that runs. If NODE {is|are} among those that agree, replace the one that differs instead"
    - each: NODE
      run: systemctl stop etcd && mv DATA_DIR/member DATA_DIR.bad-$(date +%s)
      does: "on NODE: moves its data away. If its disk has failed, replace that now"
    - each: NODE
      run: etcdctl member remove $(etcdctl member list | grep -wF NODE_ADDR | cut -d, -f1)
      does: "on HEALTHY: takes NODE off the members"
    - each: NODE
      run: sleep 6; etcdctl member add NODE --peer-urls=PEER_URL
      does: "on HEALTHY: adds it as a new member"
    - each: NODE
      run: printf '%s\n' ETCD_INITIAL_CLUSTER=MEMBERS ETCD_INITIAL_CLUSTER_STATE=existing > /run/etcd-join.env
      does: "on NODE: notes the members as `member add` printed them. If etcd gets these two settings from flags or --config-file, change them there instead"
    - each: NODE
      run: *start-joining
      does: "on NODE: starts it with these settings; it copies the data"
    - run: etcdctl endpoint health --cluster
      does: "on HEALTHY: shows that it worked: every member commits. If `etcdctl alarm list` shows CORRUPT, run `etcdctl alarm disarm`"

- causes: [log-lost, log-corrupt, forced-new-cluster]
  cluster: cannot-remove-voter
  title: "Copy the data of every member, and start none: NODE may lack writes that the others have"
  keep: every copy
  steps:
    - run: cp -a DATA_DIR/member DATA_DIR.copy-$(date +%s)
      does: "on REMAINING: copies its data"

- causes: [log-lost, log-corrupt, forced-new-cluster]
  cluster: cannot-remove-voter
  title: "Only if the writes that only NEWEST has must be kept: force a new cluster from NEWEST"
  destroys: the writes that only NODE {has|have}, but for those in the copies
  not_when: "what was written since matters more: then replace the other members instead"
  keep: the copies, until the cluster has been checked
  source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
  tried: [etcd 3.6]
  steps: *rebuild

- causes: [log-lost, log-corrupt, disk-failed]
  cluster: one-voter
  title: "This is the only member, there are no peers to copy from: keep its data, and find out which file is damaged"
  keep: the copy, until the number of keys has been checked
  tried: [etcd 3.6]
  steps:
    - run: systemctl stop etcd; cp -a DATA_DIR/member DATA_DIR.copy-$(date +%s)
      does: stops it and copies its data
    - run: etcdutl snapshot status DATA_DIR/member/snap/db
      does: "shows a hash if the database file is intact. If it fails or panics, or etcd's log names bbolt or a page, that file is damaged. On 3.4 the program is etcdctl"

- causes: [log-lost, log-corrupt, disk-failed]
  cluster: one-voter
  title: "Only if the database file is intact: make a new log for it"
  destroys: the last writes before the crash, which were only in the log
  not_when: the cluster has other members with the data
  keep: the copy, until the number of keys has been checked
  versions: --bump-revision and --mark-compacted exist from 3.4.27 and from 3.5.10 on; leave them out on older releases
  source: https://etcd.io/docs/v3.6/op-guide/recovery/
  tried: [etcd 3.6]
  steps:
    - run: etcdutl snapshot restore DATA_DIR/member/snap/db --skip-hash-check --data-dir DATA_DIR.new --name NODE --initial-cluster NODE=PEER_URL --initial-advertise-peer-urls PEER_URL --bump-revision 1000000000 --mark-compacted
      does: makes a new data directory, while etcd is stopped. Before 3.4.27 and 3.5.10, leave out the last two flags
    - run: chown -R --reference=DATA_DIR/member DATA_DIR.new && mv DATA_DIR/member DATA_DIR.bad-$(date +%s) && mv DATA_DIR.new/member DATA_DIR/ && systemctl start etcd
      does: puts it in the place of the old one, and starts etcd
    - &count-keys
      run: etcdctl get "" --prefix --count-only --write-out=fields
      does: "shows that it worked: Count is the number of keys that you expect. If it is not, restore a backup"

- causes: [log-corrupt]
  cluster: one-voter
  title: "Only if the database file is damaged: let etcd build it again from its log"
  destroys: the writes after any damage in the log
  not_when: "DATA_DIR/member/snap holds a .snap file: then only a backup helps, through `etcdutl snapshot restore`"
  keep: the copy, until the number of keys has been checked
  tried: [etcd 3.6]
  steps:
    - run: '! ls DATA_DIR/member/snap/*.snap'
      does: "shows no such file if the log reaches back to the first write. If it lists one, stop here"
    - run: mv DATA_DIR/member/snap/db DATA_DIR.db-$(date +%s) && systemctl start etcd
      does: moves the database of the stopped etcd away, and starts it; it applies its whole log to a new one
    - *count-keys

- causes: [ghost-voters, not-a-voter]
  cluster: can-remove-voter
  title: Start the member that was added and never started, or remove it from the members
  not_when: the id belongs to a machine that still has its data
  source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
  steps:
    - run: etcdctl member list
      does: shows a member that never ran as unstarted. If there is none, the missing member has run and has data
    - does: start it, with exactly the peer URL that was added and with --initial-cluster-state existing
    - run: etcdctl member remove NODE_ID
      does: removes it instead

- causes: [ghost-voters, not-a-voter]
  cluster: cannot-remove-voter
  title: Start the member that was added, with exactly that peer URL; without a quorum it cannot be removed
  steps:
    - does: "on its machine: start etcd with an empty data directory, all members in --initial-cluster, and --initial-cluster-state existing"

- causes: [member-removed]
  title: "If the removal was meant: stop etcd on NODE for good"
  not_when: "nobody removed it: then another member was started with --force-new-cluster, and NODE may have newer data. Copy it first"
  keep: the data directory of NODE, until the cluster has been checked
  source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
  steps:
    - run: etcdctl member list
      does: "on HEALTHY: shows the members. If NODE is among them, it was added again and must start with an empty data directory"
    - run: systemctl disable --now etcd
      does: "on NODE: stops it for good; with its old data it ends itself at each start"

- causes: [quota-exceeded]
  title: Compact the history, defragment one member after the other, then clear the alarm
  destroys: old revisions of keys, not their current values
  not_when: "the disk has less free room than the database is large: defragmenting writes a second copy"
  keep: a snapshot, if old revisions matter to you
  source: https://etcd.io/docs/v3.6/op-guide/maintenance/
  tried: [etcd 3.4, etcd 3.5, etcd 3.6]
  steps:
    - run: etcdctl endpoint status --cluster -w table
      does: shows the size of each database. If all are far below the quota, only clear the alarm
    - run: etcdctl compact --physical $(etcdctl endpoint status -w fields | awk '/"Revision"/ {print $3}')
      does: marks the history as free
      destroys: the revisions before the current one
    - run: etcdctl defrag --cluster --command-timeout=5m
      does: gives the room back; each member serves nothing during its turn
    - run: etcdctl alarm disarm
      does: allows writes again

- causes: [quota-exceeded]
  title: "Only if the keys themselves fill the quota, so that the database stays as large: raise it to 8 GiB"
  destroys: no data, and takes up to 8 GiB of memory and disk
  not_when: the quota is 8 GiB already, or keys can be deleted instead
  keep: the data directory of every member
  source: https://etcd.io/docs/v3.6/dev-guide/limit/
  tried: [etcd 3.6]
  steps:
    - run: mkdir -p /etc/systemd/system/etcd.service.d && echo ETCD_QUOTA_BACKEND_BYTES=8589934592 > /etc/etcd-quota.env && printf '[Service]\nEnvironmentFile=/etc/etcd-quota.env\n' > /etc/systemd/system/etcd.service.d/quota.conf && systemctl daemon-reload && systemctl restart etcd
      does: "on every member, one at a time: restarts it with the new quota. If a flag or --config-file sets the quota, change it there instead"
    - run: etcdctl alarm disarm && etcdctl endpoint health --cluster
      does: allows writes again

- causes: [cluster-id-mismatch]
  title: "Find the odd member first: compare the cluster id of every member"
  keep: the data of the members that agree with the majority
  source: https://etcd.io/docs/v3.6/faq/
  steps:
    - run: journalctl -u etcd | grep -oP '("cluster-id":"|member \w+ in cluster )\K\w+' | tail -n 1
      does: "on every member: shows its cluster id. If all agree, processes of another cluster use an old address of a member: stop those"

- causes: [cluster-id-mismatch]
  cluster: can-remove-voter
  title: "Only if NODE {has|have} another cluster id than the majority: let it join the others as a new member"
  destroys: writes that only NODE {has|have}
  not_when: the members are split evenly
  keep: the moved directory, until you know that nothing in it is needed
  source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
  tried: [etcd 3.6]
  steps: *replace-member

- causes: [one-node-groups]
  title: Keep the member that clients wrote to, and let the others join it
  destroys: keys that were written only to the others
  not_when: you do not know yet which member the clients used
  keep: a snapshot of every member
  source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
  steps:
    - run: etcdctl get "" --prefix --count-only --write-out=fields
      does: "on every member: shows its revision and number of keys. If only one has keys, that one stays"
    - run: etcdctl snapshot save backup.db
      does: "on every member: saves its data"
    - run: systemctl stop etcd
      does: on the members that do not stay
    - run: mv DATA_DIR DATA_DIR.old
      does: "on the same members: moves their data away"
    - run: etcdctl member add NAME --peer-urls=PEER_URL
      does: on the member that stays, for one of the others; start that one with --initial-cluster-state existing, wait, then add the next

- causes: [wrong-peer-address, no-address]
  cluster: with-quorum
  title: Give NODE {its|their} old address back, or correct the address in the list of members
  source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
  steps:
    - run: etcdctl member list
      does: "on HEALTHY: shows the peer URLs that the members use. If they are right, check that NODE listens there"
    - each: NODE
      run: etcdctl member update NODE_ID --peer-urls=PEER_URL
      does: "on HEALTHY: enters the URL that NODE has now. Restarting with other flags does not do that"

- causes: [wrong-peer-address, no-address]
  cluster: cannot-remove-voter
  title: Give the members their old addresses back; without a quorum the list of members cannot change
  source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
  steps:
    - run: ip -brief address
      does: "on every member: shows its address. If it is the one that the others call, check that etcd listens there"

- causes: [wrong-peer-address]
  cluster: cannot-remove-voter
  title: "Only if the old addresses are gone: force a new cluster from NEWEST, and add the others with their new addresses"
  destroys: the last writes, if NEWEST does not know them as committed
  not_when: a majority can have its old addresses back
  keep: the copies, until the cluster has been checked
  source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
  tried: [etcd 3.6]
  steps:
    - *load
    - *stop
    - *copy
    - *force
    - each: NEWEST
      run: etcdctl member update NODE_ID --peer-urls=PEER_URL
      does: "on NODE: enters its new address"
    - *empty-other
    - *add-other
    - *set-other
    - *start-other
    - *promote-other
    - *rebuilt

- causes: [slow-disk]
  title: Take other load off etcd's disk, or give the log a disk of its own
  source: https://etcd.io/docs/v3.6/faq/
  steps:
    - run: curl -s http://localhost:2379/metrics | grep -E 'wal_fsync_duration|backend_commit_duration'
      does: "on NODE: 99 % of the syncs should take less than 10 ms, of the commits less than 25 ms"
    - run: iostat -x 1 5
      does: "on NODE: shows how busy the disk is; look for backups, defragmentation and other programs on it"
    - does: "do not run `etcdctl check perf` or a disk benchmark while it serves: both write load"

- causes: [election-storm, leader-flapping, split-vote]
  title: Measure disk and network first; raise the election timeout only when both are in order
  source: https://etcd.io/docs/v3.6/tuning/
  steps:
    - run: curl -s http://localhost:2379/metrics | grep -E 'wal_fsync_duration|peer_round_trip_time|leader_changes_seen'
      does: "on every member: shows slow syncs, slow links and the number of leader changes"
    - does: set --heartbeat-interval to about the round trip and --election-timeout to ten times that, in milliseconds, equal on all members; restart one at a time

- causes: [disruptive-node]
  title: Turn on pre-vote on every member, and repair the link or disk of the one that campaigns
  versions: "3.4; from 3.5 on pre-vote is the default"
  source: https://etcd.io/docs/v3.6/tuning/
  steps:
    - run: etcdctl endpoint status -w table
      does: "on every member: shows its term. If none is higher than the leader's, the member is back"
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
  title: Make room, then start etcd again
  keep: "everything under DATA_DIR/member: old wal and snap files too"
  source: https://etcd.io/docs/v3.6/op-guide/maintenance/
  tried: [etcd 3.6]
  steps:
    - run: df -h DATA_DIR; df -i DATA_DIR
      does: "on every member: shows space and free inodes. If there is room, look for a disk quota of etcd's user"
    - does: "on NODE: delete old system logs, images and core dumps, or enlarge the volume"
    - run: systemctl start --no-block etcd
      does: "on NODE: starts it, if it ended. If the database itself fills the disk, see `raftdiag explain quota-exceeded --system etcd`"
    - *healthy

- causes: [join-incomplete, membership-mismatch]
  cluster: with-quorum
  title: Compare the list of members with the settings of NODE, and start it with the list that the cluster has
  keep: the data of the members that run
  source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
  steps:
    - run: etcdctl member list -w table
      does: "on HEALTHY: shows every member with its peer URL; one that was added and never ran is unstarted. If NODE is missing, add it with `etcdctl member add`"
    - does: "on NODE: give etcd exactly those members as --initial-cluster, and --initial-cluster-state existing"

- causes: [join-incomplete, membership-mismatch]
  cluster: with-quorum
  title: "Only if NODE was added with a wrong peer URL: correct its entry, and start it"
  source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
  tried: [etcd 3.6]
  steps:
    - run: etcdctl member update $(etcdctl member list | grep unstarted | cut -d, -f1) --peer-urls=PEER_URL
      does: "on HEALTHY: gives the unstarted member the URL of NODE"
    - run: systemctl start etcd
      does: "on NODE: starts it"
    - *healthy

- causes: [join-incomplete, membership-mismatch]
  cluster: cannot-remove-voter
  title: Bring a majority of the old members back first; without a quorum nobody can join
  keep: the data directory of every member
  steps:
    - does: start the members that have run before, with their data. If one was added to a cluster of one, start it with exactly the peer URL that was added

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
  cluster: with-quorum
  title: Take --force-new-cluster out of the settings of NODE, and keep the data of the old members
  keep: the data directory of every old member, until you know that NODE has all writes
  source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
  steps:
    - run: etcdctl member list -w table
      does: "on NODE: shows who is a member now. If the others are listed, they have joined since"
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
