# yaml-language-server: $schema=../../docs/conditions.schema.json
closed-after-pause:
  like: paused
  effect: blocked
  rank: 70
  every: 0
  until: [started, leader]
  ends_process: true
  says: "{Node} closed its Raft server because the process was paused[[ for {took}]]. It stays closed until it is restarted."
  step:
    says: "Restart {node}. Then find what paused it: a suspended machine, swapping or garbage collection."
    run: [vmstat 1 5]
closed-after-error:
  like: error-state
  says: "{Node} closed a Raft group because its state machine threw an exception."
  step:
    says: Read the exception after the quoted line, and fix its cause before you restart {node}.
appender-failed:
  like: follower-lags
  needs: 1
  until: [peer-answers, peer-removed]
  says: The thread on {node} that replicates entries to {peer} terminated with an exception.
  step:
    says: Read the exception after the quoted line, and compare the last index of {peer} with the leader's.
log-closed:
  like: error-state
  says: "{Node} closed its Raft log after a failed write, so it does not participate in that group until it is restarted."
  step:
    says: Read the exception after the quoted line, and check the disk before you restart {node}.
    run: [df -h, dmesg -T]
directory-unusable:
  like: storage-error
  rank: 68
  until: [leader]
  cause: start-failed
  certainty: likely
  says: "{Node} cannot use the storage directory of a Raft group."
  step:
    says: Check the owner, mount and free space of the directory in the quoted line. Leave its files unchanged.
    run: [df -h]
snapshot-modes-differ:
  like: bad-config
  effect: impaired
  ends_process: false
  every: 60
  until: [snapshot-installed]
  takes: []
  says: "A leader and its follower differ in raft.server.log.appender.install.snapshot.enabled, so no snapshot can be installed."
  step:
    says: Use the same value for that setting on all members.
