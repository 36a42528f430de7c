# yaml-language-server: $schema=../../docs/system.schema.json
name: weaviate
title: Weaviate
detect: [build_wv_version, Serving weaviate at]
writes: [hashicorp/raft]
election_timeout: 5s  # 1 s times RAFT_TIMEOUTS_MULTIPLIER, which is 5 in current releases and 1 up to v1.32.0
logging: LOG_LEVEL=debug adds votes. No level prints messages.
probes:
  - run: curl -sm3 http://127.0.0.1:8080/v1/cluster/statistics
    twice: true
    shows: role, term, leader, and last, committed and applied index of each node in this node's gossip pool
    where: every node
    takes: 6 s
    decides: [no-leader, quorum-lost, apply-stalled]
    heed: with authentication enabled, pass an API key as a bearer token
    status: weaviate /v1/cluster/statistics
    script: get "$url/v1/cluster/statistics"
collect:  # as the Helm chart installs it
  via: kubectl
  unit: weaviate  # Weaviate ships no unit; this is for a binary that runs as a service
  url: http://127.0.0.1:8080
  namespace: weaviate
  selector: app=weaviate
  container: weaviate
  log_container: weaviate
