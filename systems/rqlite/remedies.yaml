# The data is in DATA_DIR itself. DATA_DIR/raft holds only peers.json and peers.info.

- causes: [node-down]
  title: Start rqlite on NODE with its existing data directory and address
  not_when: its log ends with a full disk or a corrupt file; fix that first
  keep: DATA_DIR on NODE
  source: https://rqlite.io/docs/clustering/general-guidelines/
  steps:
    - run: journalctl -u rqlite -n 50
      does: "on NODE: check why it exited"
    - run: systemctl start rqlite
      does: "on NODE: start the service"
    - run: curl 'http://localhost:4001/nodes?pretty'
      does: check that there is a leader

- causes: [dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start rqlite on MISSING with the existing data to restore a quorum
  keep: DATA_DIR on every server
  source: https://rqlite.io/docs/clustering/general-guidelines/
  steps:
    - run: curl 'http://localhost:4001/nodes?pretty'
      does: check that every server in the configuration exists
    - run: journalctl -u rqlite -n 50
      does: "on NODE: check why it exited"
    - run: systemctl start rqlite
      does: "on NODE: start the service"
    - run: curl 'http://localhost:4001/nodes?pretty'
      does: check that there is a leader

- causes: [dead-voters, quorum-lost, ghost-voters]
  cluster: cannot-remove-voter
  title: "Only if a majority of the servers is permanently lost: recover the survivors with peers.json"
  destroys: the last writes that only the lost servers had. Writes reported as failed may appear afterwards
  not_when: a lost server can be started with its data, or could come back on its own. In that case, start it with its data, or shut it down permanently first
  keep: a backup of DATA_DIR from every server that has data
  source: https://rqlite.io/docs/clustering/general-guidelines/
  steps:
    - run: systemctl stop rqlite
      does: "on ALL running servers: stop rqlite"
    - run: cp -a DATA_DIR DATA_DIR.copy
      does: "on every server: back up the data once rqlite has stopped"
    - run: mkdir -p DATA_DIR/raft && chown --reference=DATA_DIR DATA_DIR/raft
      does: "on each server that still has its old data: create the directory for peers.json"
    - run: echo '[{"id":"SERVER_ID","address":"SERVER_IP:4002","non_voter":false}]' > DATA_DIR/raft/peers.json
      does: "on EACH server that still has its old data: write the same file, with one object for each of them. A server that was started empty refuses to recover, and must not get the file or be listed in it. Take each id from HOST:4001/nodes; a wrong one leaves the cluster without a voter"
      destroys: the membership of the lost servers
    - run: systemctl start rqlite
      does: "on the servers that got the file: start rqlite. It logs `attempting node recovery using` and renames the file to peers.info"
    - run: curl 'http://localhost:4001/nodes?pretty'
      does: check that there is a leader and that only existing servers are listed. Then join empty and new servers one at a time

- causes: [ghost-voters]
  cluster: can-remove-voter
  title: Remove the voters whose servers no longer exist
  not_when: the server is only restarting. In that case, wait until it is back
  source: https://rqlite.io/docs/clustering/general-guidelines/
  steps:
    - run: curl 'http://localhost:4001/nodes?pretty'
      does: check which servers of the configuration exist. If there is no leader, stop here
    - run: 'curl -XDELETE http://localhost:4001/remove -d ''{"id": "NODE_ID"}'''
      does: "on HEALTHY: remove the voter. This needs a leader"

- causes: [log-lost, log-corrupt, disk-failed, cluster-id-mismatch]
  cluster: can-remove-voter
  title: "If the other servers have a leader: remove NODE, move its data aside, and rejoin it"
  destroys: this server's replica
  not_when: the others have no leader. In that case, back up its data, and see `raftdiag explain quorum-lost --system rqlite`
  keep: the data of the servers that have a leader
  source: https://rqlite.io/docs/clustering/general-guidelines/
  steps:
    - run: curl 'http://localhost:4001/nodes?pretty'
      does: "on HEALTHY: check the server list for a leader. If there is none, stop here"
    - run: systemctl stop rqlite
      does: "on NODE: stop the service"
    - run: 'curl -XDELETE http://localhost:4001/remove -d ''{"id": "NODE_ID"}'''
      does: "on HEALTHY: remove the voter. This needs a leader"
    - run: mkdir DATA_DIR.bad && mv DATA_DIR/* DATA_DIR.bad/
      does: "on NODE: move the data aside. Do not delete it yet"
    - run: systemctl start rqlite
      does: "on NODE: start rqlite. It rejoins automatically if its configuration lists the others"
    - run: curl 'http://localhost:4001/nodes?pretty'
      does: check that it is a voter again

- causes: [log-lost, log-corrupt, disk-failed]
  cluster: one-voter
  title: "This is the only server, with no peer to recover from: copy its data directory, then restore a snapshot into a new server"
  destroys: all changes since the snapshot, or all data if there is no snapshot
  not_when: you have not copied its data yet. In that case, stop the service and copy it first
  keep: the copy of the data directory
  source: https://rqlite.io/docs/clustering/general-guidelines/
  steps:
    - run: ls -l backup.sqlite3
      does: check that the latest backup is here. If not, stop here
    - run: systemctl stop rqlite
      does: stop the service
    - run: mkdir DATA_DIR.bad && mv DATA_DIR/* DATA_DIR.bad/
      does: move the data aside
    - run: systemctl start rqlite
      does: start the service as an empty single-node cluster
    - run: curl -XPOST http://localhost:4001/boot --upload-file backup.sqlite3
      does: restore the latest snapshot
      destroys: all changes since the snapshot

- causes: [one-node-groups]
  title: Keep the server that clients used, and join the others to it
  destroys: data that was written only to the others
  not_when: you do not know yet which server the clients used. In that case, stop the clients, and compare the data of the servers first
  keep: a snapshot of every server
  source: https://rqlite.io/docs/clustering/general-guidelines/
  steps:
    - run: curl 'http://localhost:4001/nodes?pretty'
      does: "on each server: check the peer list, which should contain only that server"
    - run: curl 'http://localhost:4001/db/backup?noleader' -o backup.sqlite3
      does: "on each server: save a snapshot"
    - run: systemctl stop rqlite
      does: "on the servers that you do not keep: stop the service"
    - run: mkdir DATA_DIR.old && mv DATA_DIR/* DATA_DIR.old/
      does: "on the same servers: move the data aside"
    - run: systemctl start rqlite
      does: "on the same servers: configure them to join the server that you keep instead of bootstrapping, then start them"

- causes: [recovery-refused]
  title: Correct the recovery file on a server with data, or remove it from a server without data
  keep: DATA_DIR on every server that has data
  source: https://rqlite.io/docs/clustering/general-guidelines/
  steps:
    - run: ls -l DATA_DIR DATA_DIR/raft
      does: "on NODE: check whether there is old data next to the file. A server that was started empty has a small, new raft.db"
    - does: "on a server with data: rewrite the file as a JSON list with id, address (port 4002) and non_voter, identical on all such servers"
    - does: "on a server without data: delete only peers.json. It joins once the others have a leader"
    - run: systemctl restart rqlite
      does: "on NODE: restart the service"

- causes: [address-changed]
  title: Restore the old address of NODE, or record the new one while the cluster has a leader
  keep: DATA_DIR on every server
  source: https://rqlite.io/docs/clustering/general-guidelines/
  steps:
    - run: curl 'http://localhost:4001/nodes?pretty'
      does: check the addresses that Raft dials
    - does: if you can, restore the old addresses and restart the servers. Nothing else is needed
    - does: if a majority has permanently changed address, no leader can update the list. See `raftdiag explain dead-voters --system rqlite` for how to rewrite it
