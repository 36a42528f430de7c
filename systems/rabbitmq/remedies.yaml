# RabbitMQ has one Raft group for each quorum queue.

- causes: [node-down, dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start RabbitMQ on MISSING again, with the old data and the same node name; a majority of a queue's members is enough
  keep: the data directory of every node
  source: https://www.rabbitmq.com/docs/quorum-queues
  steps:
    - run: rabbitmq-diagnostics cluster_status
      does: shows which nodes run
    - run: rabbitmq-queues quorum_status QUEUE --vhost VHOST
      does: shows leader and members of one queue
    - does: start the missing nodes with their data

- causes: [log-lost, log-corrupt]
  cluster: can-remove-voter
  title: "Remove the queue's member on NODE and add it again: it copies the queue from the leader"
  destroys: that node's copy of the queue
  not_when: "the queue has no leader: start its other members first"
  keep: the data directory of every node
  source: https://www.rabbitmq.com/docs/quorum-queues
  steps:
    - run: rabbitmq-queues quorum_status QUEUE --vhost VHOST
      does: shows whether the queue has a leader
    - run: rabbitmq-queues delete_member QUEUE rabbit@HOST --vhost VHOST
      does: takes the member off the queue
      destroys: its copy of the queue
    - run: rabbitmq-queues add_member QUEUE rabbit@HOST --vhost VHOST
      does: adds it as an empty member

- causes: [node-down, disk-failed]
  cluster: can-remove-voter
  title: "Only if NODE is lost for good: add a new node, let the queues grow onto it, then forget the lost one"
  destroys: queues whose only copy was on that node
  not_when: the node can be started with its data, or the queues have lost their majority
  keep: the data of the nodes that run
  source: https://www.rabbitmq.com/docs/quorum-queues
  steps:
    - run: rabbitmq-queues check_if_node_is_quorum_critical
      does: "on each running node: says whether queues depend on it"
    - run: rabbitmq-queues grow rabbit@NEW_HOST all
      does: "after the new node has joined: copies the queues to it"
    - run: rabbitmqctl forget_cluster_node rabbit@OLD_HOST
      does: "last: takes the lost node off the cluster and its queues"
      destroys: its copies of the queues

- causes: [dead-voters, quorum-lost]
  cluster: several-voters
  title: "Only if a majority of a queue's members is lost for good: delete the queue and declare it again"
  destroys: all messages of that queue
  not_when: one more member can be started with its data
  keep: a copy of the data directory of every node that runs
  source: https://www.rabbitmq.com/docs/quorum-queues
  steps:
    - run: rabbitmq-queues quorum_status QUEUE --vhost VHOST
      does: shows whether the queue has lost its majority
    - run: rabbitmqctl delete_queue QUEUE --vhost VHOST
      does: deletes it; the application declares it again
      destroys: all messages of that queue

- causes: [quota-exceeded]
  title: End the alarm; publishers go on by themselves
  keep: the data directory of every node
  steps:
    - run: rabbitmq-diagnostics status
      does: "on the node with the alarm: shows free disk space and memory beside their limits"
    - does: free space or grow the volume, and let consumers empty the long queues
