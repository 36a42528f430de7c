# yaml-language-server: $schema=../../docs/remedies.schema.json
# Weaviate's Raft holds the schema and other metadata, not the objects. The commands are for the StatefulSet of the Helm chart.

- causes: [node-down, dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start MISSING again, with the old volume and node name; a majority of the voters is enough
  keep: the volume of every node
  source: https://docs.weaviate.io/weaviate/release-notes/known-issues
  steps:
    - run: kubectl -n NAMESPACE get pods -l app=weaviate
      does: shows which pods do not run
    - run: kubectl -n NAMESPACE logs --previous -c weaviate POD
      does: "for each of them: shows why it ended"
    - does: >-
        if it ends with `could not open cloud meta store` and a deadline while it still loads its schema: raise RAFT_BOOTSTRAP_TIMEOUT
        (in seconds), and give the startup probe as much time
    - run: curl http://localhost:8080/v1/cluster/statistics
      does: "on any node: shows that it worked, by a leaderId"

- causes: [election-storm, leader-flapping]
  title: Raise RAFT_TIMEOUTS_MULTIPLIER on all nodes, and look for the load that delays the heartbeats
  not_when: a node is down or unreachable; longer timeouts only delay the next election then
  source: https://docs.weaviate.io/weaviate/release-notes/known-issues
  steps:
    - run: kubectl -n NAMESPACE top pods -l app=weaviate
      does: shows whether a node is short of processor or memory
    - run: kubectl -n NAMESPACE set env statefulset/weaviate -c weaviate RAFT_TIMEOUTS_MULTIPLIER=10
      does: makes the election timeout 10 s, and restarts the pods. Put the same under env in the Helm values
