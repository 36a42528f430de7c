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
defragmentation-failed:
  like: storage-error
  ends_process: false
  says: "{Node} could not defragment its database, which needs room for a second copy. The old file stays in use."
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
certificate-gone:
  like: handshake-fails
  takes: []
  says: "{Node} runs and cannot load its certificate or key, which it reads anew for each connection. New TLS connections fail."
  step: {says: "Check that the files in the proof line exist, that etcd's user may read them, and that key and certificate belong together."}
  unknown: ""
  harmless: {kind: a certificate is not loaded, why: its files were being replaced, unless: it repeats}

# Ends of the process.

certificate-not-made:
  like: start-failed
  rank: 60
  says: "{Node} cannot make the self-signed certificate that --auto-tls or --peer-auto-tls asks for."
write-failed:
  like: exited
  layer: storage
  rank: 68
  ends_process: true
  takes: [disk, host]
  cause: disk-failed
  certainty: possible
  says: "{Node} ended, because it could not write to its data directory."
  step: {says: "Check the free space, the mount and the kernel's log on {node}.", run: [df -h, df -i, dmesg -T]}
members-unusable:
  like: members-differ
  certainty: likely
  says: "{Node} ended, because its stored list of members cannot be read or does not fit a change in its log."
  step: {says: "Copy the data directory of {node}, and list the members on a node that has a leader."}
check-failed:
  like: exited
  rank: 40
  ends_process: true
  takes: []
  says: "{Node} ended, because one of etcd's internal checks failed. That points to a bug or to damaged data, not to a setting."
  step: {says: "Keep the stack trace, and copy the data directory of {node}. Then look for the proof line in the changelog of newer patch releases."}
too-many-learners:
  like: members-differ
  rank: 84
  says: "{Node} does not start, because its list of members has more learners than --max-learners allows."
  step: {says: "List the members on a node that runs. After an upgrade from 3.5, voters that once were learners may be stored as learners. Keep the data."}

# What programs around etcd report.

api-server-ended:
  like: client-cannot-connect
  rank: 24
  takes: [tls]
  until: [leader, ready]
  says: The Kubernetes API server ends at its start, because it gets no connection to etcd.
  step: {says: "Read etcd's own log, and compare --etcd-servers and the API server's certificates with etcd's.", run: [crictl ps -a --name etcd]}
member-unhealthy:
  layer: request
  effect: impaired
  rank: 21
  needs: 3
  every: 60
  takes: [tls]
  cause: unreachable
  certainty: possible
  says: OpenShift's etcd operator finds a member unhealthy.
  step: {says: "Read the log of the member that the proof line names.", run: [oc -n openshift-etcd get pods -l app=etcd]}
  unknown: Whether that member is down, slow, or being updated.
  harmless: {kind: a member fails a health check, why: a rolling update restarts one member at a time, unless: it lasts for more than a few minutes}
health-check-fails:
  layer: request
  effect: impaired
  rank: 20
  until: [ready, leader]
  takes: [answer, tls]
  says: "etcd on {node} fails the health check of Talos."
  step: {says: "Read etcd's own log, and list the members.", run: [talosctl logs etcd, talosctl etcd members]}
  unknown: Whether etcd is down or has no leader.
others-not-healthy:
  like: health-check-fails
  every: 60
  cause: quorum-lost
  certainty: possible
  says: "When {node} started, too few of the other members passed a health check."
  step: {says: "Check that the other pods run. If all of them were stopped, they must start together."}
  unknown: Whether they were down, or only starting too.
waits-for-healthy-cluster:
  like: cannot-join
  takes: []
  every: 45
  says: "{Node} has no data and waits to be added, but too few of the other members are healthy to add it."
  step: {says: "Check that a majority of the other pods runs. Only a cluster that never ran starts with ETCD_INITIAL_CLUSTER_STATE=new."}
waits-for-bootstrap:
  like: waits-for-healthy-cluster
  every: 90
  until: [leader, joined, ready]
  says: "{Node} has no etcd data, and finds no cluster to join."
  step: {says: "Check whether another control plane node runs etcd. Bootstrap only a cluster that never ran, and on one node only.", run: [talosctl etcd members]}
pods-not-in-dns:
  like: own-name-unresolved
  certainty: likely
  says: "{Node} gave up its start, because the headless service does not resolve to one address for each member."
  step: {says: "Check that all pods have an address, and that the service publishes pods that are not ready. Compare the cluster domain in the peer URLs with the real one."}
no-backup-found:
  like: own-entry-wrong
  says: "{Node} is set to start from a backup, and its script finds no snapshot file."
  step: {says: "Check the volume with the snapshots. Disaster recovery wants one whenever too few members answer at a start."}
restored-by-script:
  like: forced-new-cluster
  says: "The start script of {node} replaces its data with the latest backup, because too few members answered. Later writes are not in that backup."
  step: {says: "Copy the volume of every pod that has not restarted yet, since each does the same at its next start."}
no-member-id:
  like: join-failed
  takes: []
  cause: member-removed
  certainty: possible
  says: "A script on {node} passed etcdctl an empty member id, so it did not find this member. Bitnami's image then ends without starting etcd."
  step: {says: "List the members on a node that has a leader, and look for the peer URL of {node}."}
new-member-silent:
  like: join-failed
  takes: []
  says: "kubeadm gave up waiting for a majority of etcd's members to answer."
  step: {says: "Read the log of the etcd container on {node}, and check that ports 2379 and 2380 are open between the machines.", run: [crictl ps -a --name etcd]}
member-left-behind:
  like: member-change-refused
  cause: ghost-voters
  certainty: likely
  says: "kubeadm reset could not remove {node} from etcd, so the others may still count it as a voter."
not-promoted:
  like: learner-behind
  needs: 1
  every: 0
  until: [joined]
  says: "Talos gave up promoting {node}, so it stays a learner and has no vote."
  harmless: {}
learner-evicted:
  like: not-promoted
  every: 300
  says: A new member made no progress for five minutes, and was removed again.
