# The secrets are in STORAGE_PATH/vault.db, beside the folder raft. STORAGE_PATH is emptied and not
# moved, so that it keeps its owner. A sealed server takes no part in Raft, and list-peers needs a leader.

- causes: [node-down]
  title: Start Vault on NODE with its existing data directory and address, and unseal it
  if: NODE {is|are} not running
  not_when: its log ends with a full disk or a corrupt file; fix that first
  keep: the data directory of NODE
  source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
  steps:
    - run: journalctl -u vault -n 50
      does: "on NODE: check why Vault exited. If no error is logged, it was killed or the machine went down"
    - run: systemctl start vault
      does: "on NODE: start the service"
    - run: vault operator unseal
      does: "on NODE: unseal Vault, unless it uses auto-unseal. Repeat for each required key"
    - &has-leader
      run: sleep 15; vault operator raft list-peers
      does: check that there is a leader

- causes: [dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start Vault on MISSING with the existing data, and unseal it to restore a quorum
  if: MISSING {is|are} not running
  keep: the data directory of every server
  source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
  tried: [Vault 2.0]
  steps:
    - run: vault status
      does: "on MISSING: check whether Vault is running and whether it is sealed. If it is unsealed, check that the others can reach its port 8201"
    - run: systemctl start vault
      does: "on MISSING: start Vault. If it exits again, read `journalctl -u vault -n 50`"
    - run: vault operator unseal
      does: "on MISSING: unseal Vault, unless it uses auto-unseal. Repeat for each required key"
    - *has-leader

- causes: [dead-voters, quorum-lost, ghost-voters]
  cluster: cannot-remove-voter
  title: "Only if MISSING {is|are} permanently lost: recover the surviving servers with peers.json"
  destroys: the last writes that only the lost servers had. Writes reported as failed may appear afterwards
  not_when: a lost server can be started with its data, or could come back on its own. In that case, start it with its data, or shut it down permanently first
  keep: the backups until you have verified the cluster
  source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
  tried: [Vault 2.0]
  steps: &recover
    - run: systemctl stop vault && cp -a STORAGE_PATH STORAGE_PATH.copy-$(date +%s)
      does: "on REMAINING: stop the service and back up its data. If this fails, stop here"
    - run: echo '[PEERS]' > STORAGE_PATH/raft/peers.json && chown --reference=STORAGE_PATH/raft STORAGE_PATH/raft/peers.json
      does: 'on REMAINING: write the new server list, with each server''s id (node_id in storage "raft"), address (port 8201) and non_voter. A server that was started empty must not get the file or be listed in it'
    - run: systemctl start vault
      does: "on REMAINING: start Vault. It reads the file only once it is unsealed"
    - run: vault operator unseal
      does: "on REMAINING: unseal Vault with each required key, unless it uses auto-unseal. It then logs `raft recovery initiated` and deletes the file"
    - run: sleep 15; vault operator raft list-peers
      does: "on REMAINING: check that there is a leader and that only existing servers are listed. Then join empty and new servers one at a time"

- causes: [not-a-voter]
  cluster: cannot-remove-voter
  title: "If there has been no leader since a recovery with peers.json: write the file again with the correct IDs"
  destroys: the last writes that only unlisted servers had
  not_when: another server has a leader. In that case, just join this server to it
  keep: the backups until you have verified the cluster
  source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
  steps: *recover

- causes: [ghost-voters]
  cluster: can-remove-voter
  title: Remove the voters whose servers no longer exist
  not_when: the server is only restarting. In that case, wait until it is back
  source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
  steps:
    - run: vault operator raft list-peers
      does: "on HEALTHY: check the server list for a leader. If there is none, stop here"
    - run: vault operator raft remove-peer NODE
      does: "on HEALTHY: remove the voter. This needs a leader"

- causes: [log-lost, log-corrupt, disk-failed, cluster-id-mismatch]
  cluster: can-remove-voter
  title: "If the other servers have a leader: remove NODE, move its data aside, and rejoin it"
  destroys: this server's replica
  not_when: the others have no leader. In that case, back up its data, and see `raftdiag explain quorum-lost --system vault`
  keep: the data of the servers that have a leader
  source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
  tried: [Vault 2.0]
  steps:
    - run: vault operator raft list-peers
      does: "on HEALTHY: check the server list for a leader. If there is none, stop here"
    - run: systemctl stop vault
      does: "on NODE: stop the service"
    - each: NODE
      run: vault operator raft remove-peer NODE
      does: "on HEALTHY: remove NODE from the voters"
    - run: mkdir STORAGE_PATH.bad && mv STORAGE_PATH/* STORAGE_PATH.bad/ && systemctl start vault && sleep 5
      does: "on NODE: move the data aside and start Vault. Then, unless retry_join is configured, run `vault operator raft join` with the leader's address"
    - run: vault operator unseal
      does: "on NODE: unseal Vault so that it joins, unless it uses auto-unseal. Repeat for each required key"
    - run: sleep 20; vault operator raft list-peers
      does: "on HEALTHY: check that NODE is a voter again"

- causes: [log-lost, log-corrupt, disk-failed]
  cluster: one-voter
  title: "This is the only server, with no peer to recover from: copy its data directory, then restore a snapshot into a new server"
  destroys: all changes since the snapshot, or all data if there is no snapshot
  not_when: you have not copied its data yet. In that case, stop the service and copy it first
  keep: the copy of the data directory
  source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
  steps:
    - run: ls -l backup.snap
      does: check that the latest snapshot is here, and that you have the unseal keys that belong to it. If not, stop here
    - run: systemctl stop vault
      does: stop the service
    - run: mkdir STORAGE_PATH.bad && mv STORAGE_PATH/* STORAGE_PATH.bad/
      does: move the data aside
    - run: systemctl start vault
      does: start the service as an empty single-node cluster
    - run: vault operator init
      does: initialise Vault, which is required before a restore. The keys and root token that this prints are needed only for the next steps
    - run: vault operator unseal
      does: unseal Vault with the new keys, unless it uses auto-unseal. Repeat for each required key
    - run: vault login
      does: log in with the new root token
    - run: vault operator raft snapshot restore -force backup.snap
      does: restore the latest snapshot
      destroys: all changes since the snapshot
    - run: vault operator unseal
      does: once the restore has sealed Vault, unseal it with the OLD keys, which belong to the snapshot. The old tokens are valid again too

- causes: [log-corrupt]
  cluster: cannot-remove-voter
  title: Start any undamaged server that is down, and replace NODE only once there is a leader
  keep: the data directory of every server, since any of them may hold the newest data
  steps:
    - run: systemctl is-active vault
      does: "on INTACT: check that the service is running. If not, start it with its existing data"

- causes: [log-corrupt]
  cluster: cannot-remove-voter
  title: "Only if the undamaged servers are no majority: recover INTACT with peers.json, then rejoin NODE"
  destroys: the last writes that only NODE had. Writes reported as failed may appear afterwards
  not_when: a majority can still be started with its data. In that case, start that majority instead
  keep: the backups and the moved directories until you have verified the cluster
  source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
  steps:
    - run: systemctl stop vault && cp -a STORAGE_PATH STORAGE_PATH.copy-$(date +%s)
      does: "on REMAINING: stop the service and back up its data. If this fails, stop here"
    - run: echo '[PEERS]' > STORAGE_PATH/raft/peers.json && chown --reference=STORAGE_PATH/raft STORAGE_PATH/raft/peers.json && systemctl start vault
      does: "on INTACT: write the list of the undamaged servers, and start the service"
    - run: vault operator unseal
      does: "on INTACT: unseal Vault, unless it uses auto-unseal. Repeat for each required key"
    - run: sleep 20; vault operator raft list-peers
      does: "on INTACT: check that there is a leader. If not, stop here"
    - run: mkdir STORAGE_PATH.bad && mv STORAGE_PATH/* STORAGE_PATH.bad/ && systemctl start vault && sleep 5
      does: "on NODE: move the data aside and start the service. It rejoins automatically if retry_join lists the others"
    - run: vault operator unseal
      does: "on NODE: unseal Vault, unless it uses auto-unseal. Repeat for each required key"
    - *has-leader

- causes: [log-lost, log-corrupt]
  cluster: all-damaged
  title: "Only if no server has intact data: restore the latest snapshot into one new server, then join the others to it"
  destroys: all changes since the snapshot
  not_when: any server can still be started with its data, or you lack the snapshot or the unseal keys that belong to it. In that case, start that server and see `raftdiag explain quorum-lost --system vault`, or find the snapshot and its keys first
  keep: the moved directories until you have verified the cluster
  source: https://developer.hashicorp.com/vault/docs/sysadmin/snapshots/restore
  steps:
    - run: ls -l backup.snap
      does: "on one server: check that the latest snapshot is here, and that you have the unseal keys that belong to it. If not, stop here"
    - run: systemctl stop vault && mkdir STORAGE_PATH.bad && mv STORAGE_PATH/* STORAGE_PATH.bad/
      does: "on REMAINING: stop the service and move the data aside"
    - run: systemctl start vault && sleep 5 && vault operator init
      does: "on one server only: start and initialise Vault. The keys and root token that this prints are needed only for the restore"
    - run: vault operator unseal
      does: "on the same server: unseal Vault with the new keys, unless it uses auto-unseal. Repeat for each required key"
    - run: vault login && vault operator raft snapshot restore -force backup.snap
      does: "on the same server: log in with the new root token, and restore the latest snapshot"
      destroys: all changes since the snapshot
    - run: vault operator unseal
      does: "on the same server: once the restore has sealed Vault, unseal it with the OLD keys. The old tokens are valid again too"
    - run: systemctl start vault && sleep 5 && vault operator unseal
      does: "on each other server: start Vault and unseal it with the old keys. Unless retry_join is configured, run `vault operator raft join` with the first server's address before you unseal"
    - *has-leader

- causes: [one-node-groups]
  title: Keep the server that clients used, and join the others to it
  destroys: data that was written only to the others
  not_when: you do not know yet which server the clients used. In that case, stop the clients, and compare the data of the servers first
  keep: a snapshot of every server
  source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
  steps:
    - run: vault operator raft list-peers
      does: "on each server: check the peer list, which should contain only that server"
    - run: vault operator raft snapshot save backup.snap
      does: "on each server: save a snapshot"
    - run: systemctl stop vault
      does: "on the servers that you do not keep: stop the service"
    - run: mkdir STORAGE_PATH.old && mv STORAGE_PATH/* STORAGE_PATH.old/
      does: "on the same servers: move the data aside"
    - run: systemctl start vault
      does: "on the same servers: configure them to join the server that you keep instead of bootstrapping, then start them"
    - run: vault operator raft join https://LEADER_HOST:8200
      does: "on the emptied server: join the cluster, unless retry_join is configured"
    - run: vault operator unseal
      does: "on the emptied server: unseal it with the keys of the cluster that it joins"

- causes: [recovery-refused]
  title: Remove the recovery file from a server without data, or correct it on a server with data
  keep: the data directory of every server that has data
  source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
  steps:
    - run: ls -l STORAGE_PATH/raft
      does: "on NODE: check raft.db, which is small and new if the server was started empty. If it has old data, rewrite the file as a JSON list with id, address (port 8201) and non_voter, and start the server"

- causes: [recovery-refused]
  title: "Only if NODE {was|were} started empty: start without the file, so that the server replicates from the others"
  source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
  steps:
    - run: mv STORAGE_PATH/raft/peers.json STORAGE_PATH/raft/peers.refused && systemctl restart vault
      does: "on NODE: move the file aside and start the service"
    - run: vault operator unseal
      does: "on NODE: unseal Vault, unless it uses auto-unseal. Repeat for each required key"
    - *has-leader

- causes: [address-changed]
  title: Restore the servers' old addresses
  keep: the data directory of every server
  source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
  steps:
    - run: ip -brief address
      does: "on every server: check its address. If it is the one that the others dial, check the address that the server advertises"

- causes: [address-changed]
  cluster: cannot-remove-voter
  title: "Only if the old addresses cannot be restored: list all servers with their new addresses in peers.json"
  destroys: no acknowledged write. Writes reported as failed may appear afterwards
  not_when: a majority can get its old addresses back. In that case, restore those addresses instead
  keep: the backups until you have verified the cluster
  source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
  steps: *recover

- causes: [sealed]
  title: Unseal NODE and any other sealed server
  if: NODE {is|are} sealed
  keep: the data directory of every server
  source: https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum
  tried: [Vault 2.0]
  steps:
    - run: vault operator unseal
      does: "on every server: unseal Vault with each required key; this is harmless if it is already unsealed. With auto-unseal, restore access to the key service instead, and Vault retries automatically"
    - *has-leader

- causes: [join-incomplete, empty-voters]
  title: Join NODE to the active server, and unseal it with the keys of that cluster
  not_when: no server is initialized yet; run `vault operator init` on exactly one first
  steps:
    - run: vault status
      does: "on the active server: check that it is initialized, unsealed and active. If not, fix that first"
    - run: vault operator raft join https://ACTIVE_HOST:8200
      does: "on NODE: join the cluster, unless retry_join is configured"
    - run: vault operator unseal
      does: "on NODE: unseal Vault, unless it uses auto-unseal. Repeat for each required key"
    - run: vault operator raft list-peers
      does: check that NODE is listed. The active server must be able to reach its cluster_addr

- causes: [start-failed]
  errors: [permission denied]
  title: Give the data directory of NODE to Vault's user, and start Vault
  if: the quoted path is in the data directory and belongs to another user
  keep: the data directory of NODE
  tried: [Vault 2.0]
  steps:
    - run: chown -R "$(systemctl show -p User --value vault)" STORAGE_PATH
      does: "on NODE: change the owner. A start or a copy as root leaves files that the service cannot open"
    - run: systemctl start vault
      does: "on NODE: start the service"
    - &unseal
      run: vault operator unseal
      does: "on NODE: unseal Vault, unless it uses auto-unseal. Repeat for each required key"
    - *has-leader

- causes: [slow-disk, slow-network]
  of_leader: true
  title: Move leadership off NODE, since every write waits for the leader
  if: NODE is still slow
  steps:
    - run: vault operator step-down
      does: "on NODE: step down, so that a standby becomes active. Requests fail for a few seconds"
    - does: "on NODE: find what slows it, with `iostat -x 1 5` for the disk or `ping` for the link"

- causes: [disk-failed]
  errors: [read-only file system]
  title: Make the file system of NODE writable again, and start Vault with the existing data
  if: the file system is mounted read-only
  not_when: the kernel log shows I/O errors from the device. In that case, see `raftdiag explain disk-failed --system vault`
  keep: the data directory of NODE
  tried: [Vault 2.0]
  steps:
    - does: "on NODE: remount the volume read-write. If the kernel made it read-only after a file system error, run fsck first"
    - run: systemctl restart vault
      does: "on NODE: start the service"
    - *unseal
    - *has-leader

- causes: [disk-full]
  title: Free disk space outside the data directory
  keep: everything in the data directory, including raft.db and old snapshots
  tried: [Vault 2.0]
  steps:
    - run: df -h; df -i
      does: "on every server: check free space and inodes, even where no error is logged. If there is space, look for a disk quota on Vault's user"
    - does: delete old system logs, images and core dumps, or expand the volume
    - does: start and unseal any server that has exited

# A server whose disk filled up while it became active can win the next election and still stay a standby.
- causes: [disk-full]
  title: "If there is space again, but no server becomes active: restart and unseal Vault"
  not_when: you have neither the unseal keys nor auto-unseal. In that case, leave Vault running, and get the keys from their holders first
  tried: [Vault 2.0]
  steps:
    - run: systemctl restart vault && sleep 5
      does: "on every server: restart the service"
    - run: vault operator unseal
      does: "on every server: unseal Vault, unless it uses auto-unseal. Repeat for each required key"
    - *has-leader
