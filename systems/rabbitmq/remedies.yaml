# RabbitMQ has one Raft group for each quorum queue.

- causes: [node-down, dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start RabbitMQ on MISSING with the existing data and node name; each queue needs a majority of its members
  keep: the data directory of every node
  source: https://www.rabbitmq.com/docs/quorum-queues
  steps:
    - run: rabbitmq-diagnostics cluster_status
      does: check which nodes are running
    - run: rabbitmq-queues quorum_status QUEUE --vhost VHOST
      does: check the queue's leader and members
    - does: start the missing nodes with their existing data

- causes: [log-lost, log-corrupt]
  cluster: can-remove-voter
  title: Remove the queue's member on NODE and add it back, so that it replicates the queue from the leader
  destroys: that node's replica of the queue
  not_when: the queue has no leader; start its other members first
  keep: the data directory of every node
  source: https://www.rabbitmq.com/docs/quorum-queues
  steps:
    - run: rabbitmq-queues quorum_status QUEUE --vhost VHOST
      does: check whether the queue has a leader
    - run: rabbitmq-queues delete_member QUEUE rabbit@HOST --vhost VHOST
      does: remove the member from the queue
      destroys: its replica of the queue
    - run: rabbitmq-queues add_member QUEUE rabbit@HOST --vhost VHOST
      does: add it back as an empty member

- causes: [node-down, disk-failed]
  cluster: can-remove-voter
  title: "Only if NODE is permanently lost: add a new node, let the queues grow onto it, then forget the lost one"
  destroys: queues whose only replica was on that node
  not_when: the node can be started with its data, or the queues have lost their majority
  keep: the data of the running nodes
  source: https://www.rabbitmq.com/docs/quorum-queues
  steps:
    - run: rabbitmq-queues check_if_node_is_quorum_critical
      does: "on each running node: check whether any queue's quorum depends on it"
    - run: rabbitmq-queues grow rabbit@NEW_HOST all
      does: once the new node has joined, replicate the queues to it
    - run: rabbitmqctl forget_cluster_node rabbit@OLD_HOST
      does: finally, remove the lost node from the cluster and its queues
      destroys: its replicas of the queues

- causes: [dead-voters, quorum-lost]
  cluster: several-voters
  title: "Only if a majority of a queue's members is permanently lost: delete the queue and declare it again"
  destroys: all messages of that queue
  not_when: another member can be started with its data
  keep: a backup of every running node's data directory
  source: https://www.rabbitmq.com/docs/quorum-queues
  steps:
    - run: rabbitmq-queues quorum_status QUEUE --vhost VHOST
      does: check whether the queue has lost its quorum
    - run: rabbitmqctl delete_queue QUEUE --vhost VHOST
      does: delete the queue, and let the application declare it again
      destroys: all messages of that queue

- causes: [quota-exceeded]
  title: Clear the resource alarm; publishers resume automatically
  keep: the data directory of every node
  steps:
    - run: rabbitmq-diagnostics status
      does: "on the node with the alarm: check free disk space and memory against their limits"
    - does: free space or expand the volume, and let consumers drain the long queues
