# The secrets are in STORAGE_PATH/vault.db, beside the folder raft. STORAGE_PATH is emptied and not
# moved, so that it keeps its owner. A sealed server takes no part in Raft, and list-peers needs a leader.

- causes: [node-down]
  title: Start Vault on NODE again, with the old data directory and address, and unseal it
  not_when: "its log ends with a full disk or a damaged file: repair that first"
  keep: STORAGE_PATH on NODE
  source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
  steps:
    - run: journalctl -u vault -n 50
      does: "on NODE: shows why it ended"
    - run: systemctl start vault
      does: "on NODE: starts it with its data"
    - run: vault operator unseal
      does: "on NODE, once for each key that is needed, unless it unseals itself: a sealed server takes no part"
    - run: vault operator raft list-peers
      does: "shows that it worked: there is a leader"

- causes: [dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start Vault on MISSING again, with the old data, and unseal it; a majority of the servers is enough
  keep: STORAGE_PATH on every server
  source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
  steps:
    - run: vault status
      does: "on every server: shows whether it runs, and whether it is sealed"
    - run: systemctl start vault
      does: on the servers that do not run. If one ends again, `journalctl -u vault -n 50` shows why
    - run: vault operator unseal
      does: "on every sealed server, once for each key that is needed, unless it unseals itself: a sealed server takes no part"
    - run: vault operator raft list-peers
      does: "shows that it worked: there is a leader"

- causes: [dead-voters, quorum-lost, ghost-voters]
  cluster: cannot-remove-voter
  title: "Only if a majority of the servers is lost for good: name those that still have their data in peers.json"
  destroys: the last writes that only the lost servers had. Writes that clients were told had failed may be there afterwards
  not_when: a lost server can be started with its data, or could come back by itself
  keep: a copy of STORAGE_PATH of every server that has data
  source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
  steps:
    - run: systemctl stop vault
      does: on ALL servers that run
    - run: cp -a STORAGE_PATH STORAGE_PATH.copy
      does: "on every server, after it was stopped: copies its data"
    - run: echo '[{"id":"SERVER_ID","address":"SERVER_IP:8201","non_voter":false}]' > STORAGE_PATH/raft/peers.json
      does: 'on EACH server that still has its old data the same file, with one object for each of them. A server that was started empty must not get the file or stand in it: it refuses to recover. The id is in the configuration, as node_id of storage "raft", or else in the file STORAGE_PATH/node-id; a wrong one leaves the cluster without a voter'
      destroys: the membership of the lost servers
    - run: systemctl start vault
      does: on the servers that got the file. Vault reads it only when it is unsealed
    - run: vault operator unseal
      does: on the same servers, once for each key that is needed, unless they unseal themselves. The log then says `raft recovery initiated`, and the file is gone
    - run: vault operator raft list-peers
      does: "shows that it worked: a leader, and only servers that exist. Then join the empty and new ones, one at a time"

- causes: [ghost-voters]
  cluster: can-remove-voter
  title: Remove the servers that no longer exist from the voters
  not_when: the server is only restarting
  source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
  steps:
    - run: vault operator raft list-peers
      does: shows the servers of the configuration; each must exist
    - run: vault operator raft remove-peer NODE
      does: "on HEALTHY: takes it off the voters. This needs a leader"

- causes: [log-lost, log-corrupt, disk-failed, cluster-id-mismatch]
  cluster: can-remove-voter
  title: "If the other servers have a leader: remove NODE, move its data away, and let it join again"
  destroys: the copy of the data that this server has
  not_when: the others have no leader
  keep: the data of the servers that have a leader
  source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
  steps:
    - run: vault operator raft list-peers
      does: shows the servers of the configuration; each must exist
    - run: systemctl stop vault
      does: on NODE
    - run: vault operator raft remove-peer NODE
      does: "on HEALTHY: takes it off the voters. This needs a leader"
    - run: mkdir STORAGE_PATH.bad && mv STORAGE_PATH/* STORAGE_PATH.bad/
      does: "on NODE: moves its data away; do not delete it yet"
    - run: systemctl start vault
      does: "on NODE: it joins by itself if its configuration names the others"
    - run: vault operator raft join https://LEADER_HOST:8200
      does: on the emptied server, unless its configuration has retry_join
    - run: vault operator unseal
      does: on the emptied server, with the keys of the cluster that it joins
    - run: vault operator raft list-peers
      does: "shows that it worked: it is a voter again"

- causes: [log-lost, log-corrupt, disk-failed]
  cluster: one-voter
  title: "This is the only server, there are no peers to copy from: copy its data directory, then restore a snapshot into a new server"
  destroys: everything younger than the snapshot; without one, all data
  not_when: its data was not copied yet
  keep: the copy of the data directory
  source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
  steps:
    - run: systemctl stop vault
      does: stops it
    - run: mkdir STORAGE_PATH.bad && mv STORAGE_PATH/* STORAGE_PATH.bad/
      does: keeps the data as it is
    - run: systemctl start vault
      does: starts it empty, as a cluster of one
    - run: vault operator init
      does: an empty server takes no snapshot before this. It prints keys and a root token, which are needed only for the next steps
    - run: vault operator unseal
      does: with those new keys, once for each key that is needed, unless it unseals itself
    - run: vault login
      does: with the new root token
    - run: vault operator raft snapshot restore -force backup.snap
      does: restores the newest snapshot
      destroys: everything younger than the snapshot
    - run: vault operator unseal
      does: "when the restore has sealed it: with the OLD keys, those of the snapshot. The old tokens hold again too"

- causes: [one-node-groups]
  title: Keep the server that clients used, and let the others join it
  destroys: data that was written only to the others
  not_when: you do not know yet which server the clients used
  keep: a snapshot of every server
  source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
  steps:
    - run: vault operator raft list-peers
      does: "on each server: each shows only itself"
    - run: vault operator raft snapshot save backup.snap
      does: "on each server: saves its data"
    - run: systemctl stop vault
      does: on the servers that do not stay
    - run: mkdir STORAGE_PATH.old && mv STORAGE_PATH/* STORAGE_PATH.old/
      does: "on the same servers: moves their data away"
    - run: systemctl start vault
      does: "on the same servers, after their configuration was changed: they join the one that stays, and do not bootstrap"
    - run: vault operator raft join https://LEADER_HOST:8200
      does: on the emptied server, unless its configuration has retry_join
    - run: vault operator unseal
      does: on the emptied server, with the keys of the cluster that it joins

- causes: [recovery-refused]
  title: Correct the recovery file on a server that has data, and take it off a server that has none
  keep: STORAGE_PATH/raft on every server that has data
  source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
  steps:
    - run: ls -l STORAGE_PATH/raft
      does: "on NODE: shows whether there is old data beside the file. A server that was started empty has a small, new raft.db"
    - does: "on a server with data: write the file again as a JSON list with id, address (port 8201) and non_voter, the same on all of them"
    - does: "on a server without data: delete only peers.json. It joins once the others have a leader"
    - run: systemctl restart vault
      does: on NODE, and unseal it

- causes: [address-changed]
  title: Give NODE its old address back, or let a cluster that has a leader take the new one
  keep: STORAGE_PATH/raft on every server
  source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
  steps:
    - run: vault operator raft list-peers
      does: shows the addresses that Raft calls; this needs a leader
    - does: if the old addresses can be had again, give them back and restart the servers; nothing else is needed
    - does: if a majority has new addresses for good, no leader can correct the list. `raftdiag explain dead-voters --system vault` shows how to write it anew

- causes: [sealed]
  title: Unseal NODE, and every other server that is sealed
  keep: STORAGE_PATH on every server
  steps:
    - run: vault operator unseal
      does: on NODE, once for each key that is needed. A server with an automatic seal needs its key service instead, and tries again by itself
    - run: vault operator raft list-peers
      does: "shows that it worked: there is a leader"

- causes: [join-incomplete, empty-voters]
  title: Join NODE to the active server, and unseal it with the keys of that cluster
  not_when: "no server is initialized yet: run `vault operator init` on exactly one first"
  steps:
    - run: vault status
      does: "on the server to be joined: shows that it is initialized, unsealed and active"
    - run: vault operator raft join https://ACTIVE_HOST:8200
      does: on NODE, unless retry_join does that
    - run: vault operator unseal
      does: on NODE, once for each key that is needed, unless it unseals itself
    - run: vault operator raft list-peers
      does: "shows that it worked: NODE is listed. The active server must reach it at its cluster_addr"
