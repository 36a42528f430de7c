# yaml-language-server: $schema=../../docs/conditions.schema.json

waits-for-leader:
  like: long-without-leader
  rank: 31
  says: "{Node} {has|have} asked again and again for the leader of the database, and no member names one."
  step: &list-database
    says: Check that a majority of the members that hold the database runs, and that they reach each other.
    run: [sudo lxd cluster list-database]
  unknown: Why there is no leader. The logs of the other members would show that.
start-without-leader:
  like: start-failed
  rank: 46
  takes: []
  cause: quorum-lost
  certainty: likely
  says: "{Node} gave up its start, because the database has no leader."
  step: *list-database
waits-for-upgrade:
  like: wrong-version
  ends_process: false
  says: "{Node} waits until all members run the same version."
  step:
    says: Compare the versions of all members, including those that are offline. The cluster goes on when the last one is upgraded.
    run: [snap list lxd]
clock-differs:
  like: clocks-differ
  about: ""
  every: 0
  until: [alarm-off, started]
  says: "The clock of {node} differs from that of the leader. Raft does not depend on it, but LXD judges by it which members are offline."
