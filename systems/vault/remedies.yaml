# The secrets are in STORAGE_PATH/vault.db, beside the folder raft. STORAGE_PATH is emptied and not
# moved, so that it keeps its owner. A sealed server takes no part in Raft, and list-peers needs a leader.

- causes: [node-down]
  title: Start Vault on NODE again, with the old data directory and address, and unseal it
  if: NODE {does|do} not run
  not_when: "its log ends with a full disk or a damaged file: repair that first"
  keep: the data directory of NODE
  source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
  steps:
    - run: journalctl -u vault -n 50
      does: "on NODE: shows why it ended. If it shows no error, it was killed or the machine went down"
    - run: systemctl start vault
      does: "on NODE: starts it with its data"
    - run: vault operator unseal
      does: "on NODE, once for each key that is needed, unless it unseals itself: lets it take part"
    - &has-leader
      run: sleep 15; vault operator raft list-peers
      does: "shows that it worked: there is a leader"

- causes: [dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start Vault on MISSING again, with the old data, and unseal it; a majority of the servers is enough
  if: MISSING {does|do} not run
  keep: the data directory of every server
  source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
  tried: [Vault 2.0]
  steps:
    - run: vault status
      does: "on MISSING: shows whether it runs, and whether it is sealed. If it runs unsealed, check that the others reach its port 8201"
    - run: systemctl start vault
      does: "on MISSING: starts it. If it ends again, `journalctl -u vault -n 50` shows why"
    - run: vault operator unseal
      does: "on MISSING, once for each key that is needed, unless it unseals itself: lets it take part"
    - *has-leader

- causes: [dead-voters, quorum-lost, ghost-voters]
  cluster: cannot-remove-voter
  title: "Only if MISSING {is|are} lost for good: name the servers that still have their data in peers.json"
  destroys: the last writes that only the lost servers had. Writes that clients were told had failed may be there afterwards
  not_when: a lost server can be started with its data, or could come back by itself
  keep: the copies, until the cluster has been checked
  source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
  tried: [Vault 2.0]
  steps: &recover
    - run: systemctl stop vault && cp -a STORAGE_PATH STORAGE_PATH.copy-$(date +%s)
      does: "on REMAINING: stops it and copies its data. If this fails, stop here"
    - run: echo '[PEERS]' > STORAGE_PATH/raft/peers.json && chown --reference=STORAGE_PATH/raft STORAGE_PATH/raft/peers.json
      does: "on REMAINING: writes the new list of servers, with id, address (port 8201) and non_voter of each. A server that was started empty must not get the file or stand in it. The id is node_id of storage \"raft\""
    - run: systemctl start vault
      does: "on REMAINING: starts it. It reads the file only when it is unsealed"
    - run: vault operator unseal
      does: "on REMAINING, once for each key that is needed, unless it unseals itself: makes it log `raft recovery initiated` and delete the file"
    - run: sleep 15; vault operator raft list-peers
      does: "on REMAINING: shows that it worked: a leader, and only servers that exist. Then join empty and new servers, one at a time"

- causes: [not-a-voter]
  cluster: cannot-remove-voter
  title: "If no server leads since a recovery with peers.json: write that file again, with the right ids"
  destroys: the last writes that only servers outside the list had
  not_when: "another server has a leader: then this one only has to join it"
  keep: the copies, until the cluster has been checked
  source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
  steps: *recover

- causes: [ghost-voters]
  cluster: can-remove-voter
  title: Remove the servers that no longer exist from the voters
  not_when: the server is only restarting
  source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
  steps:
    - run: vault operator raft list-peers
      does: "on HEALTHY: shows the servers and their leader. If there is none, stop here"
    - run: vault operator raft remove-peer NODE
      does: "on HEALTHY: takes it off the voters. This needs a leader"

- causes: [log-lost, log-corrupt, disk-failed, cluster-id-mismatch]
  cluster: can-remove-voter
  title: "If the other servers have a leader: remove NODE, move its data away, and let it join again"
  destroys: the copy of the data that this server has
  not_when: the others have no leader
  keep: the data of the servers that have a leader
  source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
  tried: [Vault 2.0]
  steps:
    - run: vault operator raft list-peers
      does: "on HEALTHY: shows the servers and their leader. If there is none, stop here"
    - run: systemctl stop vault
      does: "on NODE: stops it"
    - each: NODE
      run: vault operator raft remove-peer NODE
      does: "on HEALTHY: takes it off the voters"
    - run: mkdir STORAGE_PATH.bad && mv STORAGE_PATH/* STORAGE_PATH.bad/ && systemctl start vault && sleep 5
      does: "on NODE: moves its data away and starts it. Without retry_join in its configuration, run `vault operator raft join` with the leader's address next"
    - run: vault operator unseal
      does: "on NODE, once for each key that is needed, unless it unseals itself: lets it join"
    - run: sleep 20; vault operator raft list-peers
      does: "on HEALTHY: shows that it worked: NODE is a voter again"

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
  title: Take the recovery file off a server that has no data, and correct it on one that has
  keep: the data directory of every server that has data
  source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
  steps:
    - run: ls -l STORAGE_PATH/raft
      does: "on NODE: shows a small, new raft.db if the server was started empty. If it has old data, write the file again as a JSON list with id, address (port 8201) and non_voter, and start the server"

- causes: [recovery-refused]
  title: "Only if NODE {was|were} started empty: start without the file; the server then gets its data from the others"
  source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
  steps:
    - run: mv STORAGE_PATH/raft/peers.json STORAGE_PATH/raft/peers.refused && systemctl restart vault
      does: "on NODE: starts it without the file"
    - run: vault operator unseal
      does: "on NODE, once for each key that is needed, unless it unseals itself: lets it take part"
    - *has-leader

- causes: [address-changed]
  title: Give the servers their old addresses back
  keep: the data directory of every server
  source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
  steps:
    - run: ip -brief address
      does: "on every server: shows its address. If it is the one that the others call, check the address that the server advertises"

- causes: [address-changed]
  cluster: cannot-remove-voter
  title: "Only if the old addresses are gone: name all servers with their new addresses in peers.json"
  destroys: no acknowledged write. Writes that clients were told had failed may be there afterwards
  not_when: a majority can have its old addresses back
  keep: the copies, until the cluster has been checked
  source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
  steps: *recover

- causes: [sealed]
  title: Unseal NODE, and every other server that is sealed
  if: NODE {is|are} sealed
  keep: the data directory of every server
  source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
  tried: [Vault 2.0]
  steps:
    - run: vault operator unseal
      does: "on every server, once for each key that is needed: unseals it, or changes nothing. A server with an automatic seal needs its key service instead, and tries again by itself"
    - *has-leader

- causes: [join-incomplete, empty-voters]
  title: Join NODE to the active server, and unseal it with the keys of that cluster
  not_when: "no server is initialized yet: run `vault operator init` on exactly one first"
  steps:
    - run: vault status
      does: "on the server to be joined: shows that it is initialized, unsealed and active. If it is not, mend that first"
    - run: vault operator raft join https://ACTIVE_HOST:8200
      does: on NODE, unless retry_join does that
    - run: vault operator unseal
      does: on NODE, once for each key that is needed, unless it unseals itself
    - run: vault operator raft list-peers
      does: "shows that it worked: NODE is listed. The active server must reach it at its cluster_addr"
