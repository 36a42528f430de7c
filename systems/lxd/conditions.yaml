# yaml-language-server: $schema=../../docs/conditions.schema.json

waits-for-leader:
  like: long-without-leader
  rank: 31
  says: "{Node} {has|have} repeatedly failed to connect to the database leader."
  step: &list-database
    says: Check that a majority of the database members are running and can reach each other.
    run: [sudo lxd cluster list-database]
  unknown: Whether there is a leader. The logs of the other members would show that.
start-without-leader:
  like: start-failed
  rank: 46
  takes: []
  cause: quorum-lost
  certainty: likely
  says: "{Node} failed to start because the database has no leader."
  step: *list-database
waits-for-upgrade:
  like: wrong-version
  ends_process: false
  says: "{Node} is waiting for all members to run the same version."
  step:
    says: Compare the versions of all members, including offline ones. The cluster resumes once the last one is upgraded.
    run: [snap list lxd]
clock-differs:
  like: clocks-differ
  about: ""
  every: 0
  until: [alarm-off, started]
  says: The clock of {node} differs from the leader's. Raft does not depend on it, but LXD uses it to decide which members are offline.
