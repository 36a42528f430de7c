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
