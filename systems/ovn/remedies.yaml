# OVN has two clusters: the northbound and the southbound database. CTL is the control socket,
# such as /var/run/ovn/ovnnb_db.ctl, and DB the database, such as OVN_Northbound.

- causes: [node-down, dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start ovsdb-server on MISSING with the existing database file to restore a quorum
  keep: the database file of every server
  source: https://docs.openvswitch.org/en/latest/ref/ovsdb.7/
  steps:
    - run: ovs-appctl -t CTL cluster/status DB
      does: "on each server: check its role, term and server list. Do this for both databases, which are separate clusters"
    - does: "start the missing servers with their existing files. Do not delete a file: the server would join under a new ID while its old one still counts toward the quorum"

- causes: [node-down, log-lost, log-corrupt, disk-failed, ghost-voters, member-removed]
  cluster: can-remove-voter
  title: "If the other servers have a leader: kick the old ID, then join with a new file"
  destroys: this server's replica
  not_when: the others have no leader, since cluster/kick needs one. In that case, keep this file, and see `raftdiag explain quorum-lost --system ovn`
  keep: the moved file until the server is a member again
  source: https://docs.openvswitch.org/en/latest/ref/ovsdb.7/
  steps:
    - run: ovs-appctl -t CTL cluster/status DB
      does: "on another server: check that there is a leader. If not, stop here. Two IDs at one address mean that the file was deleted"
    - run: ovs-appctl -t CTL cluster/kick DB SERVER_ID
      does: "on another server: remove the old ID"
    - run: mv DB_FILE DB_FILE.old
      does: "on this server: stop ovsdb-server, then run this to move the file aside"
    - run: ovsdb-tool join-cluster DB_FILE DB tcp:OWN_IP:PORT tcp:HEALTHY_IP:PORT
      does: "on this server: join the cluster, then start ovsdb-server"

- causes: [dead-voters, quorum-lost]
  cluster: several-voters
  title: "Only if a majority of the files is permanently lost: create a new cluster from the newest file"
  destroys: transactions missing from this file, and the cluster and server IDs
  not_when: another server can be started with its file. In that case, start it instead
  keep: a backup of every file
  source: https://docs.openvswitch.org/en/latest/ref/ovsdb.7/
  steps:
    - does: stop ALL ovsdb-servers of this database and anything that restarts them, and back up every file
    - run: ovsdb-tool cluster-to-standalone standalone.db DB_FILE
      does: convert the file with the highest term and log index to a standalone database
    - run: mv DB_FILE DB_FILE.old
      does: "on that server: move the old file aside"
    - run: ovsdb-tool create-cluster DB_FILE standalone.db tcp:OWN_IP:PORT
      does: create the cluster, then start ovsdb-server there and check the row counts
      destroys: transactions missing from the file
    - run: ovsdb-tool join-cluster DB_FILE DB tcp:OWN_IP:PORT tcp:FIRST_IP:PORT
      does: "on every other server: move the old file aside, join the cluster, then start ovsdb-server"

- causes: [log-lost, log-corrupt, disk-failed]
  cluster: one-voter
  title: "This is the only server: copy its file, then try to convert it into a new database"
  destroys: transactions in the corrupt part
  not_when: you have not copied the file yet. In that case, stop the server and copy it first
  keep: the copy of the file
  source: https://docs.openvswitch.org/en/latest/ref/ovsdb.7/
  steps:
    - run: cp -a DB_FILE DB_FILE.copy
      does: stop ovsdb-server, then run this to copy the file
    - run: ovsdb-tool check-cluster DB_FILE.copy
      does: check the copy for errors
    - run: ovsdb-tool cluster-to-standalone standalone.db DB_FILE.copy
      does: export the readable data
    - run: mv DB_FILE DB_FILE.old
      does: move the old file aside
    - run: ovsdb-tool create-cluster DB_FILE standalone.db tcp:OWN_IP:PORT
      does: create the new database, then start ovsdb-server
      destroys: transactions that could not be read

- causes: [cluster-id-mismatch, one-node-groups]
  title: Find the cluster that holds the data, and join the other server to it
  destroys: rows that only the other cluster has
  not_when: a controller has populated both since; compare the rows first
  keep: the file of the cluster with the data, and a copy of the other
  source: https://docs.openvswitch.org/en/latest/ref/ovsdb.7/
  steps:
    - run: ovs-appctl -t CTL cluster/cid DB
      does: "on each server: check which cluster it belongs to"
    - run: ovsdb-client dump unix:DB_SOCKET DB
      does: "on each server: check its rows. A startup script may have created an empty cluster when the file was missing"
    - run: mv DB_FILE DB_FILE.odd
      does: "on the server with the newer, empty cluster: stop ovsdb-server, then run this to move the file aside"
    - run: ovsdb-tool join-cluster DB_FILE DB tcp:OWN_IP:PORT tcp:HEALTHY_IP:PORT
      does: "on that server: join the cluster and start ovsdb-server. Then kick its old ID from another server"

- causes: [election-storm, leader-flapping]
  title: Set the election timer above the duration of the longest transaction or compaction
  not_when: there is no leader, since only the leader can change the timer. In that case, stop the clients until a leader is elected
  versions: 2.12 and later
  source: https://docs.openvswitch.org/en/latest/ref/ovsdb-server.1/
  steps:
    - run: ovs-appctl -t CTL cluster/status DB
      does: check the Election timer. `Unreasonably long … poll interval` in the log shows how long the server was blocked
    - run: ovs-appctl -t CTL cluster/change-election-timer DB MILLISECONDS
      does: "on the leader: raise the timer, at most doubling it each time"

- causes: [wrong-peer-address]
  title: Remove this address's former ID from the server list
  destroys: the membership of the former server, whose file cannot be used again
  not_when: the cluster has no leader, or the former server could be started with its file. In that case, start the missing servers with their files first
  keep: the database file of every server
  source: https://docs.openvswitch.org/en/latest/ref/ovsdb.7/
  steps:
    - run: ovs-appctl -t CTL cluster/status DB
      does: "on the server at that address: check its own ID, and the other ID with the same address. If there is no leader, stop here"
    - run: ovs-appctl -t CTL cluster/kick DB SERVER_ID
      does: remove the other ID
      destroys: the membership of that ID
