# yaml-language-server: $schema=../../docs/remedies.schema.json
# Weaviate's Raft holds the schema and other metadata, not the objects. The commands are for the StatefulSet of the Helm chart.

- causes: [node-down, dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start MISSING with the existing volume and node name to restore a quorum
  keep: the volume of every node
  source: https://docs.weaviate.io/weaviate/release-notes/known-issues
  steps:
    - run: kubectl -n NAMESPACE get pods -l app=weaviate
      does: check which pods are not running
    - run: kubectl -n NAMESPACE logs --previous -c weaviate POD
      does: "for each of them: check why it exited"
    - does: >-
        if it exits with `could not open cloud meta store` and a deadline error while still loading its schema, raise
        RAFT_BOOTSTRAP_TIMEOUT (in seconds) and give the startup probe the same time
    - run: curl http://localhost:8080/v1/cluster/statistics
      does: "on any node: check that the response has a leaderId"

- causes: [election-storm, leader-flapping]
  title: Raise RAFT_TIMEOUTS_MULTIPLIER on all nodes, and look for the load that delays the heartbeats
  not_when: a node is down or unreachable, since longer timeouts would only delay the next election. In that case, start that node or restore its connection instead
  source: https://docs.weaviate.io/weaviate/release-notes/known-issues
  steps:
    - run: kubectl -n NAMESPACE top pods -l app=weaviate
      does: check whether a node is short of CPU or memory
    - run: kubectl -n NAMESPACE set env statefulset/weaviate -c weaviate RAFT_TIMEOUTS_MULTIPLIER=10
      does: set the election timeout to 10 s, which restarts the pods. Add the same setting under env in the Helm values
