# The server runs etcd and can reset the membership by itself. k3s has the same steps.
# The unit has KillMode=process, so etcd's static pod keeps running until rke2-killall.sh stops it.

- causes: [node-down]
  title: Start RKE2 on NODE with its existing data
  if: NODE {is|are} not running
  not_when: its log ends with a full disk or a corrupt file; fix that first
  keep: /var/lib/rancher/rke2/server on NODE
  source: https://docs.rke2.io/datastore/backup_restore
  steps:
    - run: journalctl -u rke2-server -n 50
      does: "on NODE: check why RKE2 exited. If no error is logged, it was killed or the machine went down"
    - run: systemctl start rke2-server
      does: "on NODE: start the service"
    - run: kubectl get nodes
      does: check that NODE is Ready

- causes: [dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start RKE2 on MISSING with the existing data to restore a quorum
  if: MISSING {is|are} not running
  keep: /var/lib/rancher/rke2/server on every server
  source: https://docs.rke2.io/datastore/backup_restore
  steps:
    - run: journalctl -u rke2-server -n 50
      does: "on MISSING: check why it exited. If it is running and waiting for the others, check ports 2379 and 2380 between the servers"
    - run: systemctl start --no-block rke2-server
      does: "on MISSING: start the service. It serves requests once a majority is running"
    - run: kubectl get nodes
      does: check that the API server responds

- causes: [dead-voters, quorum-lost, ghost-voters]
  cluster: cannot-remove-voter
  title: "Only if MISSING {is|are} permanently lost or never started: reset the cluster to NEWEST, then rejoin the others"
  destroys: the last changes in Kubernetes that only the lost servers had
  not_when: a majority of the servers can still be started with its data. In that case, start that majority instead
  keep: the backups of /var/lib/rancher/rke2/server, including the token, which is needed to restore a snapshot
  source: https://docs.rke2.io/datastore/backup_restore
  steps: &reset
    - run: systemctl stop rke2-server && rke2-killall.sh
      does: "on REMAINING: stop the service and all pods of the node, since etcd outlives the service. No server may run during the reset"
    - run: cp -a /var/lib/rancher/rke2/server ~/rke2-server.copy
      does: "on every server: back up the database, the token and the certificates"
    - run: rke2 server --cluster-reset
      does: "on NEWEST: remove the `server:` line from /etc/rancher/rke2/config.yaml, then reset the cluster to this one member. The command exits when it is done"
      destroys: the membership of all other servers, and any data that only they had
    - run: systemctl start rke2-server
      does: "on NEWEST: start the service, and wait until `kubectl get nodes` responds"
    - each: OTHERS
      run: mv /var/lib/rancher/rke2/server/db /var/lib/rancher/rke2/server/db.old
      does: "on NODE: move the old data aside. It must not be used again"
    - each: OTHERS
      run: systemctl start rke2-server
      does: "on NODE: make sure that config.yaml points to NEWEST (`server: https://HOST:9345`) and sets token to the content of /var/lib/rancher/rke2/server/token there, then start the service. Otherwise it bootstraps a separate cluster"

- causes: [log-lost, log-corrupt, cluster-id-mismatch]
  cluster: can-remove-voter
  title: "If the other servers have a leader: move the affected server's data aside and rejoin it"
  destroys: the replica on the affected server
  not_when: the others do not respond, or the affected server is the one that was just reset. In that case, keep its data, and see `raftdiag explain quorum-lost --system rke2`
  keep: the data of the servers that respond
  source: https://docs.rke2.io/datastore/backup_restore
  steps:
    - run: kubectl get nodes
      does: "on another server: check that the others have a leader. If the command does not respond, stop here"
    - run: systemctl stop rke2-server && rke2-killall.sh
      does: "on the affected server: stop the service and all pods of the node, since etcd outlives the service"
    - run: kubectl delete node ODD
      does: "on another server: delete the affected node (ODD), which also removes its etcd member"
    - run: mv /var/lib/rancher/rke2/server/db /var/lib/rancher/rke2/server/db.old
      does: "on the affected server only: move the data aside"
    - run: systemctl start rke2-server
      does: "on the affected server: make sure that config.yaml points to another server (`server: https://HOST:9345`) and sets token to the content of /var/lib/rancher/rke2/server/token there, then start the service. Otherwise it bootstraps a separate cluster"

- causes: [log-lost, log-corrupt, disk-failed]
  cluster: one-voter
  title: "This is the only server, with no peer to recover from: copy its data, then restore the latest snapshot"
  destroys: all changes since the snapshot
  not_when: other servers have the data. In that case, run raftdiag with their logs too, and rejoin this server instead
  keep: the backup of /var/lib/rancher/rke2/server, including the token
  source: https://docs.rke2.io/datastore/backup_restore
  steps:
    - run: ls -l /var/lib/rancher/rke2/server/db/snapshots
      does: check for snapshots, which are taken every 12 hours by default. If there is none, stop here
    - run: systemctl stop rke2-server && rke2-killall.sh
      does: stop the service and all pods, since etcd outlives the service. Each further start can damage the data more
    - run: cp -a /var/lib/rancher/rke2/server ~/rke2-server.copy
      does: "on every server: back up the database, the token and the certificates"
    - run: rke2 server --cluster-reset --cluster-reset-restore-path=SNAPSHOT
      does: restore the snapshot. The command exits when it is done
      destroys: all changes since the snapshot
    - run: systemctl start rke2-server
      does: "on that server: start the service, and wait until `kubectl get nodes` responds"

- causes: [log-lost, log-corrupt]
  cluster: all-damaged
  title: "Only if no server has intact data: restore the latest snapshot on one server, then rejoin the others"
  destroys: all changes since the snapshot
  not_when: any server can still be started with its data. In that case, start it, and see `raftdiag explain quorum-lost --system rke2`
  keep: the backups of /var/lib/rancher/rke2/server, including the token, which is needed to restore a snapshot
  source: https://docs.rke2.io/datastore/backup_restore
  steps:
    - run: ls -l /var/lib/rancher/rke2/server/db/snapshots
      does: "on every server: check for snapshots, and choose the server with the latest. If there is none here or in S3, stop here"
    - run: systemctl stop rke2-server && rke2-killall.sh && cp -a /var/lib/rancher/rke2/server ~/rke2-server.copy
      does: "on every server: stop etcd, and back up the database, the token and the certificates"
    - run: rke2 server --cluster-reset --cluster-reset-restore-path=SNAPSHOT
      does: "on the chosen server: remove any `server:` line from /etc/rancher/rke2/config.yaml, then restore the snapshot. The command exits when it is done"
      destroys: all changes since the snapshot
    - run: systemctl start rke2-server
      does: "on the chosen server: start the service, and wait until `kubectl get nodes` responds"
    - does: "on each other server: in config.yaml, set server to the restored server (https://HOST:9345) and token to the content of /var/lib/rancher/rke2/server/token there. Without both settings, it starts a separate, empty cluster"
    - run: mv /var/lib/rancher/rke2/server/db /var/lib/rancher/rke2/server/db.old && systemctl daemon-reload && systemctl start rke2-server
      does: "on each other server, one at a time: move the old data aside and start the service"

- causes: [wrong-peer-address, no-address]
  title: Restore the old address of NODE
  source: https://docs.rke2.io/datastore/backup_restore
  steps:
    - run: ip -brief address
      does: "on NODE: check its addresses against the one that the log says the cluster expects. If it has that address, set it as node-ip"
    - does: restore the machine's old address, or set it as node-ip in /etc/rancher/rke2/config.yaml, and restart the server

- causes: [wrong-peer-address]
  cluster: one-voter
  title: "If the old address cannot be restored: reset the membership of this single server"
  destroys: the old membership, but no data
  not_when: there are other servers. In that case, reset only the server with the newest data, and rejoin the others; see `raftdiag explain quorum-lost --system rke2`
  keep: the backup of /var/lib/rancher/rke2/server
  source: https://docs.rke2.io/datastore/backup_restore
  steps:
    - run: systemctl stop rke2-server && rke2-killall.sh
      does: stop the service and all pods, since etcd outlives the service
    - run: cp -a /var/lib/rancher/rke2/server ~/rke2-server.copy
      does: "on every server: back up the database, the token and the certificates"
    - run: rke2 server --cluster-reset
      does: reset the membership to use the new address. The command exits when it is done
    - run: systemctl start rke2-server
      does: "on that server: start the service, and wait until `kubectl get nodes` responds"

- causes: [tls-failure]
  title: Renew the certificates of RKE2, one server at a time
  not_when: the CA itself has expired. In that case, rotate the CA first, as the documentation for your version describes
  source: https://docs.rke2.io/security/certificates
  steps:
    - run: openssl x509 -noout -enddate -in /var/lib/rancher/rke2/server/tls/etcd/peer-ca.crt
      does: "on one server: check that the CA has not expired. If it has, stop here"
    - run: systemctl stop rke2-server
      does: "on one server: stop the service"
    - run: rke2 certificate rotate
      does: renew its certificates from the same CA
    - run: systemctl start rke2-server
      does: "on the same server: start the service, and wait until it is Ready before you move to the next one"

- causes: [join-incomplete, learner-stuck]
  title: Bring back or delete the unresponsive server, then retry the join of NODE
  not_when: the running servers have no leader; restore a quorum first
  keep: /var/lib/rancher/rke2/server on the running servers
  steps:
    - run: kubectl get nodes -o wide
      does: "on a healthy server: check which servers are not Ready. If all are Ready, check the token and the ports"
    - does: start each of them, or remove a permanently lost one with `kubectl delete node`. Check that the servers can reach each other on ports 2379 and 2380
    - run: systemctl restart rke2-server
      does: "on NODE: retry the join"

- causes: [wrong-peer-address]
  cluster: cannot-remove-voter
  title: "Only if the old addresses cannot be restored: reset the cluster to NEWEST, then rejoin the others"
  destroys: the last changes in Kubernetes, if NEWEST lacks them
  not_when: a majority can get its old addresses back. In that case, restore those addresses instead
  keep: the backups of /var/lib/rancher/rke2/server, including the token
  source: https://docs.rke2.io/datastore/backup_restore
  steps: *reset

- causes: [ghost-voters]
  title: Start the added server, or delete it while the cluster has a quorum
  source: https://docs.rke2.io/datastore/backup_restore
  steps:
    - run: kubectl get nodes
      does: "on REMAINING: check which servers are not Ready. If the command does not respond, there is no quorum and no server can be deleted"
    - does: start the missing server, or remove it with `kubectl delete node`
