# All data of a server is in DATA_DIR/server/raft.

- causes: [node-down]
  title: Start Nomad on NODE again, with the old data directory and address
  not_when: "its log ends with a full disk or a damaged file: repair that first"
  keep: DATA_DIR/server/raft on NODE
  source: https://developer.hashicorp.com/nomad/tutorials/manage-clusters/outage-recovery
  steps:
    - run: journalctl -u nomad -n 50
      does: "on NODE: shows why it ended"
    - run: systemctl start nomad
      does: "on NODE: starts it with its data"
    - run: nomad operator raft list-peers -stale
      does: "shows that it worked: there is a leader"

- causes: [dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start Nomad on MISSING again, with the old data; a majority of the servers is enough
  keep: DATA_DIR/server/raft on every server
  source: https://developer.hashicorp.com/nomad/tutorials/manage-clusters/outage-recovery
  steps:
    - run: nomad operator raft list-peers -stale
      does: shows the servers of the configuration; each must exist
    - run: journalctl -u nomad -n 50
      does: "on NODE: shows why it ended"
    - run: systemctl start nomad
      does: "on NODE: starts it with its data"
    - run: nomad operator raft list-peers -stale
      does: "shows that it worked: there is a leader"

- causes: [dead-voters, quorum-lost, ghost-voters]
  cluster: cannot-remove-voter
  title: "Only if a majority of the servers is lost for good: name those that still have their data in peers.json"
  destroys: the last writes that only the lost servers had. Writes that clients were told had failed may be there afterwards
  not_when: a lost server can be started with its data, or could come back by itself
  keep: a copy of DATA_DIR/server/raft of every server that has data
  source: https://developer.hashicorp.com/nomad/tutorials/manage-clusters/outage-recovery
  steps:
    - run: systemctl stop nomad
      does: on ALL servers that run
    - run: cp -a DATA_DIR/server/raft DATA_DIR/server/raft.copy
      does: "on every server, after it was stopped: copies its data"
    - run: echo '[{"id":"SERVER_ID","address":"SERVER_IP:4647","non_voter":false}]' > DATA_DIR/server/raft/peers.json
      does: "on EACH server that still has its old data the same file, with one object for each of them. A server that was started empty must not get the file or stand in it: it refuses to recover. The id is in the file DATA_DIR/server/node-id; a wrong one leaves the cluster without a voter"
      destroys: the membership of the lost servers
    - run: systemctl start nomad
      does: on the servers that got the file. The log says `found peers.json file, recovering Raft configuration`, and the file is gone
    - run: nomad operator raft list-peers -stale
      does: "shows that it worked: a leader, and only servers that exist. Then join the empty and new ones, one at a time"

- causes: [ghost-voters]
  cluster: can-remove-voter
  title: Remove the servers that no longer exist from the voters
  not_when: the server is only restarting
  source: https://developer.hashicorp.com/nomad/tutorials/manage-clusters/outage-recovery
  steps:
    - run: nomad operator raft list-peers -stale
      does: shows the servers of the configuration; each must exist
    - run: nomad server force-leave NODE
      does: "on HEALTHY: marks the server as gone for good; if it stays in the list, remove it by its id"
    - run: nomad operator raft remove-peer -peer-id=NODE_ID
      does: "on HEALTHY: takes it off the voters. This needs a leader"

- causes: [log-lost, log-corrupt, disk-failed, cluster-id-mismatch]
  cluster: can-remove-voter
  title: "If the other servers have a leader: remove NODE, move its data away, and let it join again"
  destroys: the copy of the data that this server has
  not_when: the others have no leader
  keep: the data of the servers that have a leader
  source: https://developer.hashicorp.com/nomad/tutorials/manage-clusters/outage-recovery
  steps:
    - run: nomad operator raft list-peers -stale
      does: shows the servers of the configuration; each must exist
    - run: systemctl stop nomad
      does: on NODE
    - run: nomad server force-leave NODE
      does: "on HEALTHY: marks the server as gone for good; if it stays in the list, remove it by its id"
    - run: nomad operator raft remove-peer -peer-id=NODE_ID
      does: "on HEALTHY: takes it off the voters. This needs a leader"
    - run: mv DATA_DIR/server/raft DATA_DIR/server/raft.bad
      does: "on NODE: moves its data away; do not delete it yet"
    - run: systemctl start nomad
      does: "on NODE: it joins by itself if its configuration names the others"
    - run: nomad operator raft list-peers -stale
      does: "shows that it worked: it is a voter again"

- causes: [log-lost, log-corrupt, disk-failed]
  cluster: one-voter
  title: "This is the only server, there are no peers to copy from: copy its data directory, then restore a snapshot into a new server"
  destroys: everything younger than the snapshot; without one, all data
  not_when: its data was not copied yet
  keep: the copy of the data directory
  source: https://developer.hashicorp.com/nomad/tutorials/manage-clusters/outage-recovery
  steps:
    - run: systemctl stop nomad
      does: stops it
    - run: mv DATA_DIR/server/raft DATA_DIR/server/raft.bad
      does: keeps the data as it is
    - run: systemctl start nomad
      does: starts it empty, as a cluster of one
    - run: nomad operator snapshot restore backup.snap
      does: restores the newest snapshot
      destroys: everything younger than the snapshot

- causes: [one-node-groups]
  title: Keep the server that clients used, and let the others join it
  destroys: data that was written only to the others
  not_when: you do not know yet which server the clients used
  keep: a snapshot of every server
  source: https://developer.hashicorp.com/nomad/tutorials/manage-clusters/outage-recovery
  steps:
    - run: nomad operator raft list-peers -stale
      does: "on each server: each shows only itself"
    - run: nomad operator snapshot save -stale backup.snap
      does: "on each server: saves its data"
    - run: systemctl stop nomad
      does: on the servers that do not stay
    - run: mv DATA_DIR/server/raft DATA_DIR/server/raft.old
      does: "on the same servers: moves their data away"
    - run: systemctl start nomad
      does: "on the same servers, after their configuration was changed: they join the one that stays, and do not bootstrap"

- causes: [recovery-refused]
  title: Correct the recovery file on a server that has data, and take it off a server that has none
  keep: DATA_DIR/server/raft on every server that has data
  source: https://developer.hashicorp.com/nomad/tutorials/manage-clusters/outage-recovery
  steps:
    - run: ls -l DATA_DIR/server/raft
      does: "on NODE: shows whether there is old data beside the file. A server that was started empty has a small, new raft.db"
    - does: "on a server with data: write the file again as a JSON list with id, address (port 4647) and non_voter, the same on all of them"
    - does: "on a server without data: delete only peers.json. It joins once the others have a leader"
    - run: systemctl restart nomad
      does: on NODE

- causes: [address-changed]
  title: Give NODE its old address back, or let a cluster that has a leader take the new one
  keep: DATA_DIR/server/raft on every server
  source: https://developer.hashicorp.com/nomad/tutorials/manage-clusters/outage-recovery
  steps:
    - run: nomad operator raft list-peers -stale
      does: shows the addresses that Raft calls
    - does: if the old addresses can be had again, give them back and restart the servers; nothing else is needed
    - does: if a majority has new addresses for good, no leader can correct the list. `raftdiag explain dead-voters --system nomad` shows how to write it anew

- causes: [join-incomplete, empty-voters]
  title: Let the servers find each other; they elect a leader once bootstrap_expect of them have joined
  steps:
    - run: nomad server members
      does: "on each server: shows whom it has found. All must show the same servers"
    - does: check that bootstrap_expect is the same on all servers and no larger than their number, and that retry_join names the gossip port (4648, TCP and UDP)
    - run: nomad server join SERVER_IP
      does: "on NODE: joins a server that runs"
