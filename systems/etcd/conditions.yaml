# yaml-language-server: $schema=../../docs/conditions.schema.json
# The steps name no etcdctl: k3s, Talos and PD print the same lines and have other clients. The remedies have the commands.

# Data.

database-behind:
  like: log-corrupt
  rank: 96
  says: "The database file of {node} is missing or older than its last Raft snapshot, and a restart will not help."
hashes-differ:
  like: data-damaged
  says: "{Node} found that the members do not hold the same data."
  step:
    says: Copy the data directory of every member, then compare their hashes at one revision. The member that reports the difference need not be the damaged one.
  unknown: Which member has the wrong data.
corruption-alarm:
  like: hashes-differ
  effect: blocked
  rank: 91
  until: [alarm-off]
  says: The alarm CORRUPT is raised, because the members do not hold the same data. All of them refuse requests until it is cleared.
database-locked:
  like: start-failed
  every: 5
  until: [leader, ready, started]
  ends_process: false
  takes: []
  needs: 2
  certainty: possible
  says: "{Node} has waited ten seconds for its database file. Another process holds it, or it is large and still loads."
  step: {says: "Look for a second etcd process on {node}. Do not delete the file.", run: [lslocks]}
v2-data:
  like: wrong-version
  says: "The data of {node} still has keys or entries of the v2 API, which this version does not accept."
  step: {says: "Start {node} with the version that ran before, and remove the v2 data there before you upgrade. Keep the data directory."}

# Settings.

own-entry-wrong:
  like: bad-config
  takes: []
  says: "The --name and --initial-advertise-peer-urls of {node} are not an entry of its --initial-cluster."
  step: {says: "Make --initial-cluster hold NAME=URL with exactly that name, scheme, host and port, and start {node} again."}
set-twice:
  like: own-entry-wrong
  says: "A setting of {node} is given both as a flag and as an ETCD_ variable, which etcd refuses."
  step: {says: "Remove the flag or the variable that the proof line names. Under systemd, an EnvironmentFile sets such variables too."}
certificate-unreadable:
  like: own-entry-wrong
  rank: 86
  says: "{Node} cannot load a certificate or key that its settings name."
  step: {says: "Check that the file exists, that etcd's user may read it, and that key and certificate belong together. The data is not the problem."}
own-name-unresolved:
  like: own-entry-wrong
  cause: dns-failure
  says: "{Node} gave up its start, because the name in its own peer URL does not resolve."
  step: &resolve
    says: "Resolve the name in the proof line from {node}. On Kubernetes, check that the headless service publishes pods that are not ready."
name-unresolved:
  layer: link
  effect: blocked
  rank: 53
  every: 3
  until: [leader, ready]
  cause: dns-failure
  certainty: proven
  says: "{Node} cannot finish its start, because the name in a peer URL does not resolve."
  step: *resolve
reset-repeated:
  like: own-entry-wrong
  says: "{Node} is started with --cluster-reset again, although the reset is done."
  step: {says: "Take --cluster-reset out of the service's arguments and config.yaml, and start the server."}
other-token:
  like: own-entry-wrong
  says: "The token of {node} is not the one with which the data in its store is encrypted."
  step: {says: "Give {node} the token from the file server/token of the server that made the data or the snapshot. Do not delete the data."}
files-newer:
  like: own-entry-wrong
  says: "{Node} has certificates or credentials on disk that differ from those in its store and are newer."
  step: {says: "Copy the files that the proof line names to a safe place, and find out who changed them."}

# Joining.

list-differs:
  like: members-differ
  says: "The --initial-cluster of {node} is not the list of members that the running cluster has."
  step: {says: "List the members on a node that has a leader. --initial-cluster must name exactly those, and {node} must have been added before it starts."}
join-failed:
  like: cannot-join
  needs: 1
  every: 0
  takes: [tls, answer]
  certainty: proven
  says: "{Node} failed to join the cluster."
no-member-answers:
  like: join-failed
  takes: []
  says: "{Node} has no data and is told to join an existing cluster, but no member in its --initial-cluster gave it the list of members."
  step: {says: "Check that another member runs, and that {node} reaches its peer URL. Only a cluster that never ran starts with --initial-cluster-state new."}
  unknown: Why the members did not answer. The lines before this one have the errors.
join-refused:
  like: join-failed
  takes: []
  says: "{Node} is not let in, because a member that is already on the list does not answer."
  step: {says: "List the members, and look for one that is down, was deleted without being removed, or was never started."}
waits-for-members:
  like: join-refused
  needs: 3
  every: 10
  until: [leader, joined, ready]
other-learner:
  like: join-refused
  cause: learner-stuck
  certainty: likely
  says: "{Node} is not let in, because another new member has not been promoted yet."
  step: {says: "List the members, and read the log of the one that is a learner."}
waits-for-learner:
  like: other-learner
  needs: 3
  every: 10
  until: [leader, joined, ready]
address-taken:
  like: join-refused
  says: "{Node} is not let in, because the list of members already has its peer URL."
  step: &old-entry {says: "List the members, and check whether that entry is left from an earlier installation of this machine."}
node-name-taken:
  like: join-refused
  says: "{Node} is not let in, because the list of members already has a server with its node name."
  step: *old-entry
unstarted-member:
  like: member-change-refused
  certainty: likely
  cause: ghost-voters
  says: A change of members is refused, because too few of the members on the list were ever started.
learner-not-ready:
  like: learner-behind
  layer: link  # each join prints a few of these lines, and that is no trouble once it ends
  until: [joined, peer-removed]
server-removed:
  like: removed
  rank: 93
  says: "{Node} was removed from etcd. At its next start it sets its data aside and joins as a new member."

# Requests.

store-not-ready:
  layer: request
  effect: blocked
  rank: 20
  needs: 3
  every: 30
  until: [ready, leader]
  takes: [answer, tls]
  says: "The server on {node} waits for its etcd, which does not pass the test at the start."
  step: {says: "Read etcd's own lines, and check that a majority of the servers is started. RKE2 has those lines under /var/log/pods."}
  unknown: Whether etcd is down or has no leader.
store-not-listening:
  like: store-not-ready
  rank: 22
  takes: []
  cause: node-down
  certainty: likely
  says: "The server on {node} waits for its etcd, and nothing listens on etcd's port."
  unknown: Why etcd does not run.
not-ready-in-time:
  like: cannot-register
  says: "systemd gave up waiting for {node}. etcd reports that it is ready only once it has a leader."
  step: {says: "Check that a majority of the members is started at the same time, and that they reach each other."}
too-many-requests:
  like: apply-behind
  needs: 1
  says: etcd refuses requests, because it applies entries more slowly than they are committed.
  step: {says: "Watch the disk and the CPU of the members, and find the client that writes most.", run: [iostat -x 1 5]}
client-certificate:
  layer: request
  effect: impaired
  rank: 20
  needs: 3
  every: 30
  takes: [tls]
  cause: tls-failure
  certainty: likely
  says: "TLS handshakes between {node} and a client fail."
  step: {says: "Find the client by the remote address in the proof line, and check its certificate and its CA file."}
