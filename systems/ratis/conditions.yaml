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
