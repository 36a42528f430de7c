# yaml-language-server: $schema=../../docs/conditions.schema.json
closed-after-pause:
  like: paused
  effect: blocked
  rank: 70
  every: 0
  until: [started, leader]
  ends_process: true
  says: "{Node} closed its Raft server, because the whole process was paused[[ for {took}]]. It stays closed until it is restarted."
  step:
    says: "Restart {node}. Then find what paused it: a suspended machine, swapping or garbage collection."
    run: [vmstat 1 5]
closed-after-error:
  like: error-state
  says: "{Node} closed a Raft group, because its state machine threw an exception."
  step:
    says: Read the exception after the proof line, and remove its cause before you restart {node}.
appender-failed:
  like: follower-lags
  needs: 1
  until: [peer-answers, peer-removed]
  says: "The thread of {node} that sends entries to {peer} ended with an exception."
  step:
    says: Read the exception after the proof line, and compare the last index of {peer} with the leader's.
log-closed:
  like: error-state
  says: "{Node} could not write its Raft log and has closed it, so it takes no part in that group until it is restarted."
  step:
    says: Read the exception after the proof line, and check the disk before you restart {node}.
    run: [df -h, dmesg -T]
directory-unusable:
  like: storage-error
  rank: 68
  until: [leader]
  cause: start-failed
  certainty: likely
  says: "{Node} cannot use the storage directory of a Raft group."
  step:
    says: Check the owner, the mount and the free space of the directory in the proof line. Keep its files as they are.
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
    says: Give that setting the same value on all members.
