# The data is in DATA_DIR itself. DATA_DIR/raft holds only peers.json and peers.info.

- causes: [node-down]
  title: Start rqlite on NODE again, with the old data directory and address
  not_when: "its log ends with a full disk or a damaged file: repair that first"
  keep: DATA_DIR on NODE
  source: https://rqlite.io/docs/clustering/general-guidelines/
  steps:
    - run: journalctl -u rqlite -n 50
      does: "on NODE: shows why it ended"
    - run: systemctl start rqlite
      does: "on NODE: starts it with its data"
    - run: curl 'http://localhost:4001/nodes?pretty'
      does: "shows that it worked: there is a leader"

- causes: [dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start rqlite on MISSING again, with the old data; a majority of the servers is enough
  keep: DATA_DIR on every server
  source: https://rqlite.io/docs/clustering/general-guidelines/
  steps:
    - run: curl 'http://localhost:4001/nodes?pretty'
      does: shows the servers of the configuration; each must exist
    - run: journalctl -u rqlite -n 50
      does: "on NODE: shows why it ended"
    - run: systemctl start rqlite
      does: "on NODE: starts it with its data"
    - run: curl 'http://localhost:4001/nodes?pretty'
      does: "shows that it worked: there is a leader"

- causes: [dead-voters, quorum-lost, ghost-voters]
  cluster: cannot-remove-voter
  title: "Only if a majority of the servers is lost for good: name those that still have their data in peers.json"
  destroys: the last writes that only the lost servers had. Writes that clients were told had failed may be there afterwards
  not_when: a lost server can be started with its data, or could come back by itself
  keep: a copy of DATA_DIR of every server that has data
  source: https://rqlite.io/docs/clustering/general-guidelines/
  steps:
    - run: systemctl stop rqlite
      does: on ALL servers that run
    - run: cp -a DATA_DIR DATA_DIR.copy
      does: "on every server, after it was stopped: copies its data"
    - run: mkdir -p DATA_DIR/raft && chown --reference=DATA_DIR DATA_DIR/raft
      does: "on each server that still has its old data: makes the folder for peers.json"
    - run: echo '[{"id":"SERVER_ID","address":"SERVER_IP:4002","non_voter":false}]' > DATA_DIR/raft/peers.json
      does: "on EACH server that still has its old data the same file, with one object for each of them. A server that was started empty must not get the file or stand in it: it refuses to recover. The id is in the answer of HOST:4001/nodes; a wrong one leaves the cluster without a voter"
      destroys: the membership of the lost servers
    - run: systemctl start rqlite
      does: on the servers that got the file. The log says `attempting node recovery using`, and the file is renamed to peers.info
    - run: curl 'http://localhost:4001/nodes?pretty'
      does: "shows that it worked: a leader, and only servers that exist. Then join the empty and new ones, one at a time"

- causes: [ghost-voters]
  cluster: can-remove-voter
  title: Remove the servers that no longer exist from the voters
  not_when: the server is only restarting
  source: https://rqlite.io/docs/clustering/general-guidelines/
  steps:
    - run: curl 'http://localhost:4001/nodes?pretty'
      does: shows the servers of the configuration; each must exist
    - run: 'curl -XDELETE http://localhost:4001/remove -d ''{"id": "NODE_ID"}'''
      does: "on HEALTHY: takes it off the voters. This needs a leader"

- causes: [log-lost, log-corrupt, disk-failed, cluster-id-mismatch]
  cluster: can-remove-voter
  title: "If the other servers have a leader: remove NODE, move its data away, and let it join again"
  destroys: the copy of the data that this server has
  not_when: the others have no leader
  keep: the data of the servers that have a leader
  source: https://rqlite.io/docs/clustering/general-guidelines/
  steps:
    - run: curl 'http://localhost:4001/nodes?pretty'
      does: shows the servers of the configuration; each must exist
    - run: systemctl stop rqlite
      does: on NODE
    - run: 'curl -XDELETE http://localhost:4001/remove -d ''{"id": "NODE_ID"}'''
      does: "on HEALTHY: takes it off the voters. This needs a leader"
    - run: mkdir DATA_DIR.bad && mv DATA_DIR/* DATA_DIR.bad/
      does: "on NODE: moves its data away; do not delete it yet"
    - run: systemctl start rqlite
      does: "on NODE: it joins by itself if its configuration names the others"
    - run: curl 'http://localhost:4001/nodes?pretty'
      does: "shows that it worked: it is a voter again"

- causes: [log-lost, log-corrupt, disk-failed]
  cluster: one-voter
  title: "This is the only server, there are no peers to copy from: copy its data directory, then restore a snapshot into a new server"
  destroys: everything younger than the snapshot; without one, all data
  not_when: its data was not copied yet
  keep: the copy of the data directory
  source: https://rqlite.io/docs/clustering/general-guidelines/
  steps:
    - run: systemctl stop rqlite
      does: stops it
    - run: mkdir DATA_DIR.bad && mv DATA_DIR/* DATA_DIR.bad/
      does: keeps the data as it is
    - run: systemctl start rqlite
      does: starts it empty, as a cluster of one
    - run: curl -XPOST http://localhost:4001/boot --upload-file backup.sqlite3
      does: restores the newest snapshot
      destroys: everything younger than the snapshot

- causes: [one-node-groups]
  title: Keep the server that clients used, and let the others join it
  destroys: data that was written only to the others
  not_when: you do not know yet which server the clients used
  keep: a snapshot of every server
  source: https://rqlite.io/docs/clustering/general-guidelines/
  steps:
    - run: curl 'http://localhost:4001/nodes?pretty'
      does: "on each server: each shows only itself"
    - run: curl 'http://localhost:4001/db/backup?noleader' -o backup.sqlite3
      does: "on each server: saves its data"
    - run: systemctl stop rqlite
      does: on the servers that do not stay
    - run: mkdir DATA_DIR.old && mv DATA_DIR/* DATA_DIR.old/
      does: "on the same servers: moves their data away"
    - run: systemctl start rqlite
      does: "on the same servers, after their configuration was changed: they join the one that stays, and do not bootstrap"

- causes: [recovery-refused]
  title: Correct the recovery file on a server that has data, and take it off a server that has none
  keep: DATA_DIR on every server that has data
  source: https://rqlite.io/docs/clustering/general-guidelines/
  steps:
    - run: ls -l DATA_DIR DATA_DIR/raft
      does: "on NODE: shows whether there is old data beside the file. A server that was started empty has a small, new raft.db"
    - does: "on a server with data: write the file again as a JSON list with id, address (port 4002) and non_voter, the same on all of them"
    - does: "on a server without data: delete only peers.json. It joins once the others have a leader"
    - run: systemctl restart rqlite
      does: on NODE

- causes: [address-changed]
  title: Give NODE its old address back, or let a cluster that has a leader take the new one
  keep: DATA_DIR on every server
  source: https://rqlite.io/docs/clustering/general-guidelines/
  steps:
    - run: curl 'http://localhost:4001/nodes?pretty'
      does: shows the addresses that Raft calls
    - does: if the old addresses can be had again, give them back and restart the servers; nothing else is needed
    - does: if a majority has new addresses for good, no leader can correct the list. `raftdiag explain dead-voters --system rqlite` shows how to write it anew
