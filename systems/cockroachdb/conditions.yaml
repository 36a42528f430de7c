# yaml-language-server: $schema=../../docs/conditions.schema.json
clock-offset:
  layer: process
  effect: stopped
  rank: 70
  ends_process: true
  until: [leader, ready]
  cause: clock-skew
  certainty: proven
  says: "{Node} ended itself, because its clock is too far from those of at least half of the other nodes."
  step:
    says: Check the time synchronisation on all nodes before you start {node} again.
    run: [date -u, timedatectl]
clock-jumped:
  like: clock-offset
  cause: clock-step
  says: "{Node} ended itself, because its own clock jumped forward."
not-joined:
  like: cannot-join
  needs: 3
  until: [ready, leader, joined]
  says: "{Node} has an empty store, and its calls to the nodes in --join fail."
  step:
    says: Check that the nodes in --join run and can be reached. If {node} was a member before, check that its store is mounted.
awaits-init:
  like: not-joined
  rank: 47
  takes: []
  says: "{Node} has an empty store, and so has a node that it asks to join."
  step:
    says: For a new cluster, run cockroach init once. For an old one, do not; check that the stores are mounted.
    run: [lsblk, df -h]
start-waits:
  like: not-joined
  rank: 40
  needs: 1
  every: 0
  certainty: possible
  says: "{Node} has not finished its start, because it has not reached a working cluster."
  step:
    says: Check that the nodes in --join run and can be reached, and whether a new cluster still waits for cockroach init.
first-range-silent:
  like: requests-fail
  rank: 20
  until: [ready, leader]
  cause: quorum-lost
  certainty: possible
  says: "{Node} gets no gossip from the first range, through which all others are found."
  step:
    says: Check that a majority of the nodes runs, and that {node} reaches them.
  unknown: Whether that range has lost its majority, or this node is cut off.
  harmless: {kind: the first range is not heard, why: a node that starts has had no gossip yet, unless: it repeats or the start does not finish}
replicas-differ:
  like: data-damaged
  says: "{Node} found that the replicas of a range hold different data. The nodes in the minority end themselves."
  step: &keep-all-stores
    says: Keep the stores and their auxiliary/checkpoints folders on all nodes of the range. The majority is not always right, so replace no node yet.
replica-inconsistent:
  like: log-corrupt
  says: "{Node} ended itself, because its replica of a range differs from the others."
  step: *keep-all-stores
critical-alert:
  like: data-unusable
  says: "{Node} refuses to start, because an earlier run found an error in its data and left an alert file."
  step:
    says: Read auxiliary/_CRITICAL_ALERT.txt in the store of {node}, and copy the store. Do not delete that file.
range-check-failed:
  like: storage-suspected
  rank: 50
  says: "{Node} ended itself, because its records of a range contradict each other. That comes from a defect of CockroachDB, or from writes that its disk lost."
