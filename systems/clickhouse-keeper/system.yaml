# yaml-language-server: $schema=../../docs/system.schema.json
name: clickhouse-keeper
title: ClickHouse Keeper
detect: [clickhouse-keeper, KeeperServer, KeeperStateMachine, KeeperLogStore, RaftInstance]
writes: [NuRaft]  # its lines are in ../nuraft/lines.yaml
election_timeout: 1s  # election_timeout_lower_bound_ms
probes:
  - run: for c in lgif mntr; do echo $c | nc -w 3 127.0.0.1 9181; echo; done
    twice: true
    shows: the last, committed and applied index and, on the leader, how many followers are in sync
    where: every node
    takes: 6 s
    decides: [no-leader, no-quorum, apply-stalled, quorum-lost, state-machine-blocked]
    heed: the commands must be listed in four_letter_word_allow_list. The port is often 2181
    status: keeper lgif
    script: |-
      for word in lgif mntr srvr; do
      	ask sh -c "echo $word | nc -w 3 127.0.0.1 9181"
      done
collect:
  via: ssh
  files:
    - path: /var/log/clickhouse-keeper/clickhouse-keeper.log
  namespace: default
  selector: app=clickhouse-keeper
