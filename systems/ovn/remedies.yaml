# OVN has two clusters: the northbound and the southbound database. CTL is the control socket,
# such as /var/run/ovn/ovnnb_db.ctl, and DB the database, such as OVN_Northbound.

- causes: [node-down, dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start ovsdb-server on MISSING again, with its database file; a majority of the servers is enough
  keep: the database file of every server
  source: https://docs.openvswitch.org/en/latest/ref/ovsdb.7/
  steps:
    - run: ovs-appctl -t CTL cluster/status DB
      does: "on each server: shows its role and term, and the servers that it counts. Look at both databases: they are two clusters"
    - does: "start the missing servers with their files; do not delete a file: the server would join under a new id, and its old one would go on counting"

- causes: [node-down, log-lost, log-corrupt, disk-failed, ghost-voters, member-removed]
  cluster: can-remove-voter
  title: "If the other servers have a leader: kick the old id, then join with a new file"
  destroys: the copy of the data that this server has
  not_when: "the others have no leader: cluster/kick fails then"
  keep: the moved file, until the server is a member again
  source: https://docs.openvswitch.org/en/latest/ref/ovsdb.7/
  steps:
    - run: ovs-appctl -t CTL cluster/status DB
      does: "on another server: shows the ids of the servers; two at one address mean that the file was deleted"
    - run: ovs-appctl -t CTL cluster/kick DB SERVER_ID
      does: "on another server: takes the old id off"
    - run: mv DB_FILE DB_FILE.old
      does: on this server, after ovsdb-server was stopped
    - run: ovsdb-tool join-cluster DB_FILE DB tcp:OWN_IP:PORT tcp:HEALTHY_IP:PORT
      does: on this server; then start ovsdb-server

- causes: [dead-voters, quorum-lost]
  cluster: several-voters
  title: "Only if a majority of the files is lost for good: found a new cluster from the best file"
  destroys: transactions that this file lacks, and the ids of cluster and servers
  not_when: one more server could be started with its file
  keep: a copy of every file
  source: https://docs.openvswitch.org/en/latest/ref/ovsdb.7/
  steps:
    - does: stop ALL ovsdb-servers of this database, also what restarts them, and copy every file
    - run: ovsdb-tool cluster-to-standalone standalone.db DB_FILE
      does: from the file with the highest term and log index
    - run: mv DB_FILE DB_FILE.old
      does: on that server
    - run: ovsdb-tool create-cluster DB_FILE standalone.db tcp:OWN_IP:PORT
      does: then start ovsdb-server there, and count the rows
      destroys: transactions that the file lacks
    - run: ovsdb-tool join-cluster DB_FILE DB tcp:OWN_IP:PORT tcp:FIRST_IP:PORT
      does: on every other server, after its old file was moved away; then start it

- causes: [log-lost, log-corrupt, disk-failed]
  cluster: one-voter
  title: "This is the only server: copy its file, then try to convert it into a new database"
  destroys: transactions that the damaged part held
  not_when: the file was not copied yet
  keep: the copy of the file
  source: https://docs.openvswitch.org/en/latest/ref/ovsdb.7/
  steps:
    - run: cp -a DB_FILE DB_FILE.copy
      does: after ovsdb-server was stopped
    - run: ovsdb-tool check-cluster DB_FILE.copy
      does: says what is wrong with it
    - run: ovsdb-tool cluster-to-standalone standalone.db DB_FILE.copy
      does: writes the data that can be read
    - run: mv DB_FILE DB_FILE.old
      does: makes room for the new one
    - run: ovsdb-tool create-cluster DB_FILE standalone.db tcp:OWN_IP:PORT
      does: then start ovsdb-server
      destroys: transactions that could not be read

- causes: [cluster-id-mismatch, one-node-groups]
  title: Find the cluster that holds the data, and join the other server to it
  destroys: rows that only the other cluster has
  not_when: "a controller has filled both since: compare the rows first"
  keep: the file of the cluster with the data, and a copy of the other
  source: https://docs.openvswitch.org/en/latest/ref/ovsdb.7/
  steps:
    - run: ovs-appctl -t CTL cluster/cid DB
      does: "on each server: shows which cluster it belongs to"
    - run: ovsdb-client dump unix:DB_SOCKET DB
      does: "on each server: shows its rows. A start script may have founded an empty cluster when the file was gone"
    - run: mv DB_FILE DB_FILE.odd
      does: on the server with the newer, empty cluster, after ovsdb-server was stopped
    - run: ovsdb-tool join-cluster DB_FILE DB tcp:OWN_IP:PORT tcp:HEALTHY_IP:PORT
      does: on that server; then start it, and kick its old id on another one

- causes: [election-storm, leader-flapping]
  title: Give the election timer more time than the longest transaction or compaction needs
  not_when: "there is no leader: the timer can be changed only by it"
  versions: "2.12 on"
  source: https://docs.openvswitch.org/en/latest/ref/ovsdb-server.1/
  steps:
    - run: ovs-appctl -t CTL cluster/status DB
      does: shows the Election timer. The log's `Unreasonably long … poll interval` shows how long the server was frozen
    - run: ovs-appctl -t CTL cluster/change-election-timer DB MILLISECONDS
      does: on the leader; at most double it each time

- causes: [wrong-peer-address]
  title: Take the former id of this address off the list of servers
  destroys: the membership of the former server; its file cannot be used again
  not_when: the cluster has no leader, or the former server could be started with its file
  keep: the database file of every server
  source: https://docs.openvswitch.org/en/latest/ref/ovsdb.7/
  steps:
    - run: ovs-appctl -t CTL cluster/status DB
      does: "on the server at that address: shows its own id, and the other id with the same address"
    - run: ovs-appctl -t CTL cluster/kick DB SERVER_ID
      does: takes the other id off
      destroys: the membership of that id
