# RabbitMQ has one Raft group for each quorum queue.

- causes: [node-down, dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start RabbitMQ on MISSING with the existing data and node name; each queue needs a majority of its members
  if: MISSING {is|are} not running
  keep: the data directory of every node
  source: https://www.rabbitmq.com/docs/quorum-queues
  steps:
    - run: rabbitmq-diagnostics cluster_status
      does: check which nodes are running
    - run: rabbitmq-queues quorum_status QUEUE --vhost VHOST
      does: check the queue's leader and members
    - run: systemctl start --no-block rabbitmq-server
      does: "on MISSING: start RabbitMQ with its existing data"

- causes: [log-lost, log-corrupt]
  cluster: can-remove-voter
  title: Remove the queue's member on NODE and add it back, so that it replicates the queue from the leader
  destroys: that node's replica of the queue
  not_when: the queue has no leader; start its other members first
  keep: the data directory of every node
  source: https://www.rabbitmq.com/docs/quorum-queues
  steps:
    - run: rabbitmq-queues quorum_status QUEUE --vhost VHOST
      does: check that the queue has a leader. If not, stop here
    - run: rabbitmq-queues delete_member QUEUE rabbit@HOST --vhost VHOST
      does: remove the member from the queue
      destroys: its replica of the queue
    - run: rabbitmq-queues add_member QUEUE rabbit@HOST --vhost VHOST
      does: add it back as an empty member

- causes: [node-down, disk-failed]
  cluster: can-remove-voter
  title: "Only if NODE is permanently lost: add a new node, let the queues grow onto it, then forget the lost one"
  destroys: queues whose only replica was on that node
  not_when: the node can be started with its data, or the queues have lost their majority. In that case, start it, or see `raftdiag explain quorum-lost --system rabbitmq`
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

# The two commands that force a membership are in RabbitMQ's source, and not in its manual.
- causes: [dead-voters, quorum-lost]
  cluster: several-voters
  title: "Only if MISSING {is|are} permanently lost: shrink the metadata store and the quorum queues to the surviving node"
  destroys: only the last messages that had not reached the surviving node, and queues that have no replica on it
  not_when: >-
    a lost node can be started with its data, or a majority of the nodes still runs. In that case, start the lost node, or with a majority shrink only each affected queue, on a node that has a replica:
    rabbitmqctl eval 'rabbit_quorum_queue:force_shrink_member_to_current_member(<<"VHOST">>, <<"QUEUE">>).'
  keep: the backup until you have verified the queues, and keep the lost nodes shut down
  versions: 3.12 and later
  tried: [RabbitMQ 4.2]
  steps:
    - unless: NEWEST
      run: rabbitmq-queues quorum_status QUEUE --vhost VHOST
      does: check which surviving node has the highest log term, then index. If several survive, stop the others, and reset and rejoin them at the end
    - run: dir=$(rabbitmqctl eval 'io:format("~s", [rabbit:data_dir()]).' | sed 's/ok$//') && [ -d "$dir" ] && cp -a "$dir" "$dir.copy-$(date +%s)"
      does: "on NEWEST: back up the data directory. If this fails, stop here"
    - run: rabbitmqctl force_standalone_khepri_boot
      does: "on NEWEST: make this node the only member of the metadata store. Skip this with Mnesia, the default before 4.2"
    - run: rabbitmqctl eval 'rabbit_quorum_queue:force_all_queues_shrink_member_to_current_member().'
      does: "on NEWEST: make it the only member of every quorum queue. The messages are kept"
    - run: sleep 10; rabbitmqctl list_queues name state messages members
      does: "on NEWEST: check that the queues are running and have their messages. Then join new nodes, and add replicas with `rabbitmq-queues grow`"

- causes: [quota-exceeded]
  title: Clear the resource alarm; publishers resume automatically
  keep: the data directory of every node
  steps:
    - run: rabbitmq-diagnostics status
      does: "on the node with the alarm: check free disk space and memory against their limits"
    - does: free space or expand the volume, and let consumers drain the long queues
