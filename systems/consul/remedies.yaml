# All data of a server is in DATA_DIR/raft.

- causes: [node-down]
  title: Start Consul on NODE with its existing data directory and address
  if: NODE {is|are} not running
  not_when: its log ends with a full disk or a corrupt file; fix that first
  keep: the data directory of NODE
  source: https://developer.hashicorp.com/consul/tutorials/datacenter-operations/recovery-outage
  steps:
    - run: journalctl -u consul -n 50
      does: "on NODE: check why Consul exited. If no error is logged, it was killed or the machine went down"
    - run: systemctl start --no-block consul
      does: "on NODE: start the service"
    - &has-leader
      run: sleep 15; consul operator raft list-peers
      does: check that there is a leader

- causes: [dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start Consul on MISSING with the existing data to restore a quorum
  if: MISSING {is|are} not running
  keep: the data directory of every server
  source: https://developer.hashicorp.com/consul/tutorials/datacenter-operations/recovery-outage
  steps:
    - run: systemctl start --no-block consul
      does: "on MISSING: start Consul. If it exits again, read `journalctl -u consul -n 50`"
    - *has-leader

- causes: [dead-voters, quorum-lost, ghost-voters]
  cluster: cannot-remove-voter
  title: "Only if MISSING {is|are} permanently lost: recover the surviving servers with peers.json"
  destroys: the last writes that only the lost servers had. Writes reported as failed may appear afterwards
  not_when: a lost server can be started with its data, or could come back on its own. In that case, start it with its data, or shut it down permanently first
  keep: the backups until you have verified the cluster
  source: https://developer.hashicorp.com/consul/tutorials/datacenter-operations/recovery-outage
  tried: [Consul 1.7]
  steps: &recover
    - run: systemctl stop consul && cp -a DATA_DIR/raft DATA_DIR/raft.copy-$(date +%s)
      does: "on REMAINING: stop the service and back up its data. If this fails, stop here"
    - run: echo '[PEERS]' > DATA_DIR/raft/peers.json && chown --reference=DATA_DIR/raft DATA_DIR/raft/peers.json
      does: "on REMAINING: write the new server list, with each server's id (from DATA_DIR/node-id), address (port 8300) and non_voter. A server that was started empty must not get the file or be listed in it"
    - run: systemctl start --no-block consul
      does: "on REMAINING: start the service. It logs `found peers.json file` and deletes the file"
    - run: sleep 15; consul operator raft list-peers
      does: "on REMAINING: check that there is a leader and that only existing servers are listed. Then join empty and new servers one at a time"

- causes: [not-a-voter]
  cluster: cannot-remove-voter
  title: "If there has been no leader since a recovery with peers.json: write the file again with the correct IDs"
  destroys: the last writes that only unlisted servers had
  not_when: another server has a leader. In that case, just join this server to it
  keep: the backups until you have verified the cluster
  source: https://developer.hashicorp.com/consul/tutorials/datacenter-operations/recovery-outage
  steps: *recover

- causes: [ghost-voters]
  cluster: can-remove-voter
  title: Remove the voters whose servers no longer exist
  not_when: the server is only restarting. In that case, wait until it is back
  source: https://developer.hashicorp.com/consul/tutorials/datacenter-operations/recovery-outage
  steps:
    - run: consul operator raft list-peers
      does: "on HEALTHY: check the server list for a leader. If there is none, stop here"
    - run: consul force-leave NODE
      does: "on HEALTHY: mark the server as left. If it stays in the list, remove it by its ID"
    - run: consul operator raft remove-peer -id=NODE_ID
      does: "on HEALTHY: remove the voter. This needs a leader"

- causes: [log-lost, log-corrupt, disk-failed, cluster-id-mismatch]
  cluster: can-remove-voter
  title: "If the other servers have a leader: remove NODE, move its data aside, and rejoin it"
  destroys: this server's replica
  not_when: the others have no leader. In that case, back up its data, and see `raftdiag explain quorum-lost --system consul`
  keep: the data of the servers that have a leader
  source: https://developer.hashicorp.com/consul/tutorials/datacenter-operations/recovery-outage
  tried: [Consul 1.7]
  steps:
    - run: consul operator raft list-peers
      does: "on HEALTHY: check the server list for a leader. If there is none, stop here"
    - run: systemctl stop consul
      does: "on NODE: stop the service"
    - each: NODE
      run: consul force-leave NODE
      does: "on HEALTHY: mark NODE as left, so that the leader removes it from the voters"
    - run: mv DATA_DIR/raft DATA_DIR/raft.bad-$(date +%s) && systemctl start --no-block consul
      does: "on NODE: move the data aside and start the service. It rejoins automatically if retry_join lists the others"
    - run: sleep 20; consul operator raft list-peers
      does: "on HEALTHY: check that NODE is a voter again"

- causes: [log-lost, log-corrupt, disk-failed]
  cluster: one-voter
  title: "This is the only server, with no peer to recover from: copy its data directory, then restore a snapshot into a new server"
  destroys: all changes since the snapshot, or all data if there is no snapshot
  not_when: you have not copied its data yet. In that case, stop the service and copy it first
  keep: the copy of the data directory
  source: https://developer.hashicorp.com/consul/tutorials/datacenter-operations/recovery-outage
  steps:
    - run: consul snapshot inspect backup.snap
      does: check that the latest snapshot is here and readable. If not, stop here
    - run: systemctl stop consul
      does: stop the service
    - run: mv DATA_DIR/raft DATA_DIR/raft.bad
      does: move the data aside
    - run: systemctl start consul
      does: start the service as an empty single-node cluster
    - run: consul snapshot restore backup.snap
      does: restore the latest snapshot
      destroys: all changes since the snapshot

- causes: [log-corrupt]
  cluster: cannot-remove-voter
  title: Start any undamaged server that is down, and replace NODE only once there is a leader
  keep: the data directory of every server, since any of them may hold the newest data
  steps:
    - run: systemctl is-active consul
      does: "on INTACT: check that the service is running. If not, start it with its existing data"

- causes: [log-corrupt]
  cluster: cannot-remove-voter
  title: "Only if the undamaged servers are no majority: recover INTACT with peers.json, then rejoin NODE"
  destroys: the last writes that only NODE had. Writes reported as failed may appear afterwards
  not_when: a majority can still be started with its data. In that case, start that majority instead
  keep: the backups and the moved directories until you have verified the cluster
  source: https://developer.hashicorp.com/consul/tutorials/datacenter-operations/recovery-outage
  tried: [Consul 1.7]
  steps:
    - run: systemctl stop consul && cp -a DATA_DIR/raft DATA_DIR/raft.copy-$(date +%s)
      does: "on REMAINING: stop the service and back up its data. If this fails, stop here"
    - run: echo '[PEERS]' > DATA_DIR/raft/peers.json && chown --reference=DATA_DIR/raft DATA_DIR/raft/peers.json && systemctl start --no-block consul
      does: "on INTACT: write the list of the undamaged servers, and start the service"
    - run: sleep 20; consul operator raft list-peers
      does: "on INTACT: check that there is a leader. If not, stop here"
    - run: mv DATA_DIR/raft DATA_DIR/raft.bad-$(date +%s) && systemctl start --no-block consul
      does: "on NODE: move the data aside and start the service. It rejoins automatically if retry_join lists the others"
    - *has-leader

- causes: [log-lost, log-corrupt]
  cluster: all-damaged
  title: "Only if no server has intact data: bootstrap an empty cluster, and restore the latest snapshot into it"
  destroys: all changes since the snapshot
  not_when: any server can still be started with its data. In that case, start it, and see `raftdiag explain quorum-lost --system consul`
  keep: the moved directories until you have verified the cluster
  source: https://developer.hashicorp.com/consul/tutorials/datacenter-operations/recovery-outage
  tried: [Consul 1.7]
  steps:
    - does: copy the latest snapshot to ~/backup.snap on one server. Without a snapshot, this procedure gives an empty cluster
    - run: systemctl stop consul && mv DATA_DIR/raft DATA_DIR/raft.bad-$(date +%s)
      does: "on REMAINING: stop the service and move the data aside"
    - run: systemctl start --no-block consul
      does: "on REMAINING: start the service. The servers elect a leader once bootstrap_expect of them have joined"
    - run: sleep 20; consul snapshot restore ~/backup.snap
      does: restore the snapshot on the server that has it. With ACLs, run `consul acl bootstrap` first and use its token
      destroys: all changes since the snapshot
    - *has-leader

- causes: [one-node-groups]
  title: Keep the server that clients used, and join the others to it
  destroys: data that was written only to the others
  not_when: you do not know yet which server the clients used. In that case, stop the clients, and compare the data of the servers first
  keep: a snapshot of every server
  source: https://developer.hashicorp.com/consul/tutorials/datacenter-operations/recovery-outage
  steps:
    - run: consul operator raft list-peers -stale=true
      does: "on each server: check the peer list, which should contain only that server"
    - run: consul snapshot save -stale backup.snap
      does: "on each server: save a snapshot"
    - run: systemctl stop consul
      does: "on the servers that you do not keep: stop the service"
    - run: mv DATA_DIR/raft DATA_DIR/raft.old
      does: "on the same servers: move the data aside"
    - run: systemctl start consul
      does: "on the same servers: configure them to join the server that you keep instead of bootstrapping, then start them"

- causes: [committed-conflict]
  title: Stop writes, and save a snapshot of every server before any restart
  steps:
    - &save-side
      run: consul snapshot save -stale ~/side-$(date +%s).snap
      does: "on every server: save its own data. If this fails, stop here"

- causes: [committed-conflict]
  title: "Only if you keep the earlier data: save every side, then rejoin NODE as an empty server"
  destroys: the writes made through NODE, which remain only in its snapshot
  not_when: the other servers are no majority of the previous cluster. In that case, keep the snapshots, and see `raftdiag explain quorum-lost --system consul`
  keep: the snapshot of every server
  source: https://developer.hashicorp.com/consul/tutorials/datacenter-operations/recovery-outage
  tried: [Consul 1.7]
  steps:
    - *save-side
    - run: systemctl stop consul && mv DATA_DIR/raft DATA_DIR/raft.old-$(date +%s)
      does: "on NODE: stop the service and move the data aside"
    - run: sleep 30; consul operator raft list-peers
      does: "on HEALTHY: check that the other servers have elected a leader. If not, stop here"
    - does: "on NODE: remove bootstrap, set bootstrap_expect to the number of servers, and list them in retry_join"
    - run: systemctl start --no-block consul
      does: "on NODE: start the service"
    - *has-leader

- causes: [election-storm, leader-flapping]
  title: Check for a slow disk or CPU starvation, then raise the Raft timeouts
  source: https://developer.hashicorp.com/consul/docs/install/performance
  steps:
    - run: iostat -x 1 5
      does: "on the servers: check disk utilisation"
    - does: raise performance.raft_multiplier to the same value on all servers, with a rolling restart. 1 suits fast machines, 5 is the default, and 10 gives the longest election timeout

- causes: [recovery-refused]
  title: Remove the recovery file from a server without data, or correct it on a server with data
  keep: the data directory of every server that has data
  source: https://developer.hashicorp.com/consul/tutorials/datacenter-operations/recovery-outage
  steps:
    - run: ls -l DATA_DIR/raft
      does: "on NODE: check raft.db, which is small and new if the server was started empty. If it has old data, rewrite the file as a JSON list with id, address (port 8300) and non_voter, and start the server"

- causes: [recovery-refused]
  title: "Only if NODE {was|were} started empty: start without the file, so that the server replicates from the others"
  source: https://developer.hashicorp.com/consul/tutorials/datacenter-operations/recovery-outage
  tried: [Consul 1.7]
  steps:
    - run: mv DATA_DIR/raft/peers.json DATA_DIR/raft/peers.refused && systemctl restart --no-block consul
      does: "on NODE: move the file aside and start the service"
    - *has-leader

- causes: [address-changed]
  title: Restore the servers' old addresses; only a leader can record a new one
  keep: the data directory of every server
  source: https://developer.hashicorp.com/consul/tutorials/datacenter-operations/recovery-outage
  steps:
    - run: ip -brief address
      does: "on every server: check its address. If it is the one that the others dial, check the address that the server advertises"

- causes: [address-changed]
  cluster: cannot-remove-voter
  title: "Only if the old addresses cannot be restored: list all servers with their new addresses in peers.json"
  destroys: no acknowledged write. Writes reported as failed may appear afterwards
  not_when: a majority can get its old addresses back. In that case, restore those addresses instead
  keep: the backups until you have verified the cluster
  source: https://developer.hashicorp.com/consul/tutorials/datacenter-operations/recovery-outage
  steps: *recover

- causes: [join-incomplete, empty-voters]
  title: Make sure that the servers can discover each other; they elect a leader once bootstrap_expect servers have joined
  steps:
    - run: consul members
      does: "on each server: check which servers it has discovered. If all lists match, check the Raft port"
    - does: check that bootstrap_expect is the same on all servers and no larger than their number, and that retry_join uses the gossip port (8301, TCP and UDP)
    - run: consul join SERVER_IP
      does: "on NODE: join a running server"

- causes: [start-failed]
  errors: [permission denied]
  title: Give the data directory of NODE to Consul's user, and start Consul
  if: the quoted path is in the data directory and belongs to another user
  keep: the data directory of NODE
  steps:
    - run: chown -R "$(systemctl show -p User --value consul)" DATA_DIR
      does: "on NODE: change the owner. A start or a copy as root leaves files that the service cannot open"
    - run: systemctl start --no-block consul
      does: "on NODE: start the service"
    - *has-leader

- causes: [bad-config]
  errors: [No installed keys could decrypt]
  title: Give all agents the same gossip key, and restart those whose key you changed
  if: the servers have different gossip keys
  keep: the raft directory of every server; its data is not the problem
  source: https://developer.hashicorp.com/consul/docs/secure/encryption/gossip/enable
  tried: [Consul 1.7]
  steps:
    - run: sha256sum DATA_DIR/serf/local.keyring
      does: "on every server: check which keyrings differ. Keep the key that the client agents use"
    - does: set encrypt to that key on the servers that have another one
    - run: systemctl stop consul && for f in DATA_DIR/serf/*.keyring; do mv "$f" "$f.old"; done && systemctl start --no-block consul; sleep 15
      does: "on each server whose key changed, one at a time: restart Consul without its keyring files, which override the setting"
    - run: consul members
      does: check that all servers are alive

- causes: [slow-disk, slow-network]
  of_leader: true
  title: Move leadership off NODE, since every write waits for the leader
  if: NODE is still slow
  versions: 1.15 and later
  steps:
    - run: consul operator raft transfer-leader
      does: "on NODE: transfer leadership to another voter"
    - does: "on NODE: find what slows it, with `iostat -x 1 5` for the disk or `ping` for the link"

- causes: [disk-failed]
  errors: [read-only file system]
  title: Make the file system of NODE writable again, and start Consul with the existing data
  if: the file system is mounted read-only
  not_when: the kernel log shows I/O errors from the device. In that case, see `raftdiag explain disk-failed --system consul`
  keep: the data directory of NODE
  steps:
    - does: "on NODE: remount the volume read-write. If the kernel made it read-only after a file system error, run fsck first"
    - run: systemctl restart --no-block consul
      does: "on NODE: start the service"
    - *has-leader

- causes: [duplicate-id]
  errors: [Syncing node info failed]
  title: "If no other running agent has the same name: deregister the old node ID of NODE from the catalog"
  if: the catalog rejects the registration
  destroys: the sessions and locks of that node, and services that were registered on it without its agent
  not_when: two running agents have the same name; rename one instead
  keep: the data directory of NODE, including its node-id file
  source: https://developer.hashicorp.com/consul/api-docs/catalog
  tried: [Consul 1.7]
  steps:
    - each: NODE
      run: curl -fsS -XPUT -d '{"Node":"NODE"}' http://127.0.0.1:8500/v1/catalog/deregister
      does: "on NODE: remove the old entry. With ACLs, add a token that has node:write"
    - run: sleep 40; consul catalog nodes -detailed
      does: check that the agents have registered again, with their current IDs
