# All data of a server is in DATA_DIR/raft.

- causes: [node-down]
  title: Start Consul on NODE again, with the old data directory and address
  if: NODE {does|do} not run
  not_when: "its log ends with a full disk or a damaged file: repair that first"
  keep: the data directory of NODE
  source: https://developer.hashicorp.com/consul/tutorials/datacenter-operations/recovery-outage
  steps:
    - run: journalctl -u consul -n 50
      does: "on NODE: shows why it ended. If it shows no error, it was killed or the machine went down"
    - run: systemctl start --no-block consul
      does: "on NODE: starts it with its data"
    - &has-leader
      run: sleep 15; consul operator raft list-peers
      does: "shows that it worked: there is a leader"

- causes: [dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start Consul on MISSING again, with the old data; a majority of the servers is enough
  if: MISSING {does|do} not run
  keep: the data directory of every server
  source: https://developer.hashicorp.com/consul/tutorials/datacenter-operations/recovery-outage
  steps:
    - run: systemctl start --no-block consul
      does: "on MISSING: starts it. If it ends again, `journalctl -u consul -n 50` shows why"
    - *has-leader

- causes: [dead-voters, quorum-lost, ghost-voters]
  cluster: cannot-remove-voter
  title: "Only if MISSING {is|are} lost for good: name the servers that still have their data in peers.json"
  destroys: the last writes that only the lost servers had. Writes that clients were told had failed may be there afterwards
  not_when: a lost server can be started with its data, or could come back by itself
  keep: the copies, until the cluster has been checked
  source: https://developer.hashicorp.com/consul/tutorials/datacenter-operations/recovery-outage
  tried: [Consul 1.7]
  steps: &recover
    - run: systemctl stop consul && cp -a DATA_DIR/raft DATA_DIR/raft.copy-$(date +%s)
      does: "on REMAINING: stops it and copies its data. If this fails, stop here"
    - run: echo '[PEERS]' > DATA_DIR/raft/peers.json && chown --reference=DATA_DIR/raft DATA_DIR/raft/peers.json
      does: "on REMAINING: writes the new list of servers, with id, address (port 8300) and non_voter of each. A server that was started empty must not get the file or stand in it. Each id is in the file DATA_DIR/node-id"
    - run: systemctl start --no-block consul
      does: "on REMAINING: starts it. It logs `found peers.json file`, and deletes the file"
    - run: sleep 15; consul operator raft list-peers
      does: "on REMAINING: shows that it worked: a leader, and only servers that exist. Then join empty and new servers, one at a time"

- causes: [not-a-voter]
  cluster: cannot-remove-voter
  title: "If no server leads since a recovery with peers.json: write that file again, with the right ids"
  destroys: the last writes that only servers outside the list had
  not_when: "another server has a leader: then this one only has to join it"
  keep: the copies, until the cluster has been checked
  source: https://developer.hashicorp.com/consul/tutorials/datacenter-operations/recovery-outage
  steps: *recover

- causes: [ghost-voters]
  cluster: can-remove-voter
  title: Remove the servers that no longer exist from the voters
  not_when: the server is only restarting
  source: https://developer.hashicorp.com/consul/tutorials/datacenter-operations/recovery-outage
  steps:
    - run: consul operator raft list-peers
      does: "on HEALTHY: shows the servers and their leader. If there is none, stop here"
    - run: consul force-leave NODE
      does: "on HEALTHY: marks the server as gone for good; if it stays in the list, remove it by its id"
    - run: consul operator raft remove-peer -id=NODE_ID
      does: "on HEALTHY: takes it off the voters. This needs a leader"

- causes: [log-lost, log-corrupt, disk-failed, cluster-id-mismatch]
  cluster: can-remove-voter
  title: "If the other servers have a leader: remove NODE, move its data away, and let it join again"
  destroys: the copy of the data that this server has
  not_when: the others have no leader
  keep: the data of the servers that have a leader
  source: https://developer.hashicorp.com/consul/tutorials/datacenter-operations/recovery-outage
  tried: [Consul 1.7]
  steps:
    - run: consul operator raft list-peers
      does: "on HEALTHY: shows the servers and their leader. If there is none, stop here"
    - run: systemctl stop consul
      does: "on NODE: stops it"
    - each: NODE
      run: consul force-leave NODE
      does: "on HEALTHY: marks it as gone, so that the leader takes it off the voters"
    - run: mv DATA_DIR/raft DATA_DIR/raft.bad-$(date +%s) && systemctl start --no-block consul
      does: "on NODE: moves its data away and starts it; it joins by itself if retry_join names the others"
    - run: sleep 20; consul operator raft list-peers
      does: "on HEALTHY: shows that it worked: NODE is a voter again"

- causes: [log-lost, log-corrupt, disk-failed]
  cluster: one-voter
  title: "This is the only server, there are no peers to copy from: copy its data directory, then restore a snapshot into a new server"
  destroys: everything younger than the snapshot; without one, all data
  not_when: its data was not copied yet
  keep: the copy of the data directory
  source: https://developer.hashicorp.com/consul/tutorials/datacenter-operations/recovery-outage
  steps:
    - run: systemctl stop consul
      does: stops it
    - run: mv DATA_DIR/raft DATA_DIR/raft.bad
      does: keeps the data as it is
    - run: systemctl start consul
      does: starts it empty, as a cluster of one
    - run: consul snapshot restore backup.snap
      does: restores the newest snapshot
      destroys: everything younger than the snapshot

- causes: [one-node-groups]
  title: Keep the server that clients used, and let the others join it
  destroys: data that was written only to the others
  not_when: you do not know yet which server the clients used
  keep: a snapshot of every server
  source: https://developer.hashicorp.com/consul/tutorials/datacenter-operations/recovery-outage
  steps:
    - run: consul operator raft list-peers -stale=true
      does: "on each server: each shows only itself"
    - run: consul snapshot save -stale backup.snap
      does: "on each server: saves its data"
    - run: systemctl stop consul
      does: on the servers that do not stay
    - run: mv DATA_DIR/raft DATA_DIR/raft.old
      does: "on the same servers: moves their data away"
    - run: systemctl start consul
      does: "on the same servers, after their configuration was changed: they join the one that stays, and do not bootstrap"

- causes: [election-storm, leader-flapping]
  title: Look for a slow disk or too little processor time; then give Raft longer timers
  source: https://developer.hashicorp.com/consul/docs/install/performance
  steps:
    - run: iostat -x 1 5
      does: "on the servers: shows how busy the disk is"
    - does: "look at raft_multiplier under performance in the configuration: 1 is for fast machines, 5 is the default, 10 waits longest before an election. Raise it on all servers alike, one restart at a time"

- causes: [recovery-refused]
  title: Take the recovery file off a server that has no data, and correct it on one that has
  keep: the data directory of every server that has data
  source: https://developer.hashicorp.com/consul/tutorials/datacenter-operations/recovery-outage
  steps:
    - run: ls -l DATA_DIR/raft
      does: "on NODE: shows a small, new raft.db if the server was started empty. If it has old data, write the file again as a JSON list with id, address (port 8300) and non_voter, and start the server"

- causes: [recovery-refused]
  title: "Only if NODE {was|were} started empty: start without the file; the server then gets its data from the others"
  source: https://developer.hashicorp.com/consul/tutorials/datacenter-operations/recovery-outage
  tried: [Consul 1.7]
  steps:
    - run: mv DATA_DIR/raft/peers.json DATA_DIR/raft/peers.refused && systemctl restart --no-block consul
      does: "on NODE: starts it without the file"
    - *has-leader

- causes: [address-changed]
  title: Give the servers their old addresses back; only a leader can enter a new one
  keep: the data directory of every server
  source: https://developer.hashicorp.com/consul/tutorials/datacenter-operations/recovery-outage
  steps:
    - run: ip -brief address
      does: "on every server: shows its address. If it is the one that the others call, check the address that the server advertises"

- causes: [address-changed]
  cluster: cannot-remove-voter
  title: "Only if the old addresses are gone: name all servers with their new addresses in peers.json"
  destroys: no acknowledged write. Writes that clients were told had failed may be there afterwards
  not_when: a majority can have its old addresses back
  keep: the copies, until the cluster has been checked
  source: https://developer.hashicorp.com/consul/tutorials/datacenter-operations/recovery-outage
  steps: *recover

- causes: [join-incomplete, empty-voters]
  title: Let the servers find each other; they elect a leader once bootstrap_expect of them have joined
  steps:
    - run: consul members
      does: "on each server: shows whom it has found. If all show the same servers, check their Raft port"
    - does: check that bootstrap_expect is the same on all servers and no larger than their number, and that retry_join names the gossip port (8301, TCP and UDP)
    - run: consul join SERVER_IP
      does: "on NODE: joins a server that runs"
