# yaml-language-server: $schema=../../docs/conditions.schema.json
disk-alarm:
  like: quota
  until: [alarm-off, started]
  says: "Free disk space has fallen below disk_free_limit, so RabbitMQ blocks all publishers."
  step:
    says: Free space outside the data directory of the node that the alarm names, or grow its volume. The alarm ends by itself.
    run: [rabbitmq-diagnostics alarms, df -h]
member-data-missing:
  like: started-empty
  effect: impaired
  every: 60
  ends_process: false
  certainty: likely
  says: "{Node} is a member of a quorum queue whose data it does not have, and starts that member empty."
waits-for-peers:
  like: cannot-join
  needs: 1
  every: 120
  until: [ready, started]
  takes: []
  says: "{Node} does not finish its boot, because it waits for the tables of a node that ran longer than it did."
  step:
    says: Start all other nodes without waiting for this one. On Kubernetes that needs the pod management policy Parallel. force_boot can lose changes.
peer-disagrees:
  like: members-differ
  until: [ready]
  says: "{Node} counts another node as a member of its cluster, and that node does not. One of them was reset, removed or started empty."
  step:
    says: Compare the lists of members on the nodes that run, before you reset any.
    run: [rabbitmq-diagnostics cluster_status]
other-cookie:
  like: other-cluster
  rank: 70
  until: [peer-answers, peer-removed]
  ends_process: false
  cause: bad-config
  says: "{Node} and {peer} have different Erlang cookies, so they cannot connect."
  step:
    says: Compare the hashes of the cookies, which each node logs at its start.
    run: [rabbitmq-diagnostics erlang_cookie_sources]
  unknown: ""
memory-alarm:
  like: quota
  rank: 80
  until: [memory-freed, started]
  cause: overloaded
  says: "A node uses more memory than vm_memory_high_watermark allows, so RabbitMQ blocks all publishers."
  step:
    says: See what uses the memory on the node that the alarm names, and let consumers empty its queues. The alarm ends by itself.
    run: [rabbitmq-diagnostics alarms, rabbitmq-diagnostics memory_breakdown]
wal-unusable:
  like: data-unusable
  until: [leader, ready]
  says: "{Node} cannot open or recover the WAL that its Raft members share."
wal-damaged:
  like: log-corrupt
  until: [leader, ready]
  says: "The WAL that the Raft members of {node} share is damaged, and a restart will not help."
member-not-started:
  layer: process
  effect: impaired
  rank: 40
  needs: 99
  every: 60
  takes: [disk, host]
  cause: start-failed
  certainty: possible
  says: "{Node} could not start its member of a queue or of another Raft group."
  step:
    says: List the queues that have no member to spare, and read the error in the proof line.
    run: [rabbitmq-queues check_if_node_is_quorum_critical]
leaders-do-not-answer:
  layer: request
  effect: impaired
  rank: 28
  every: 60
  cause: quorum-lost
  certainty: possible
  says: "A health check on {node} found quorum queues whose leader does not answer."
  step:
    says: Check that the nodes which hold the queues in the proof line run.
    run: [rabbitmq-diagnostics cluster_status]
forced-shrink:
  like: forced-new-cluster
  says: "A Raft group was forced down to its member on {node}, so it drops the other members and whatever only they had."
  step:
    says: Check which members the queue has now. It has no second copy until you add members again.
started-alone:
  layer: identity
  effect: impaired
  rank: 60
  until: [joined, peer-answers]
  cause: join-incomplete
  certainty: likely
  says: "{Node} found no node to join, and goes on as a cluster of its own."
  step:
    says: Compare the lists of members on all nodes before clients write to {node}. A join discards what it has stored.
    run: [rabbitmq-diagnostics cluster_status]
old-erlang:
  like: wrong-version
  says: "{Node} does not start, because its Erlang is too old for its RabbitMQ."
  step:
    says: Install the Erlang version that the proof line asks for. The data is not the problem.
# A timeout in these reports is that of a call between processes, and says nothing of the network.
boot-fails:
  like: start-failed
  until: [leader, ready]
  takes: [disk, host]
ra-crashed:
  like: unknown-error
  rank: 20
  every: 30
  takes: [disk, host]
  says: "A Raft process of {node} crashed."
