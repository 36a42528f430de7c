# yaml-language-server: $schema=../../docs/system.schema.json
name: redisraft
title: RedisRaft
detect: ['<raftlib>', '<redisraft>']
logging: loglevel debug, raft.loglevel debug and raft.trace raftlib print messages.
probes:
  - run: redis-cli -h NODE_HOST INFO raft
    twice: true
    shows: role, term, last, committed and applied index of the node, and its connections
    where: every node
    takes: 6 s
    decides: [no-leader, no-quorum, apply-stalled, quorum-lost, dead-voters, election-storm]
    heed: last_conn_secs is the age of a connection, so a large value is good
    status: redis-cli INFO raft
    script: ask redis-cli INFO raft
collect:
  via: ssh
  unit: redis
  namespace: default
  selector: app.kubernetes.io/name=redis
  only_by_name: true  # most Redis pods run no Raft
  container: redis
  log_container: redis
