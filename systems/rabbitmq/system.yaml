# yaml-language-server: $schema=../../docs/system.schema.json
name: rabbitmq
title: RabbitMQ
assumed_for: [RabbitMQ]
election_timeout: 2s  # Ra has no single one: a candidate waits 0.1 to 5.1 s
probes:
  - run: rabbitmq-queues quorum_status QUEUE --vhost VHOST --formatter=json
    twice: true
    shows: state, last and committed index of each replica of one queue
    where: any running node
    takes: 10 to 20 s
    decides: [no-leader, no-quorum, quorum-lost, dead-voters, node-down, apply-stalled, state-machine-blocked]
    heed: a leader is still listed as the leader without a quorum, so count the replicas that respond
    status: rabbitmq-queues quorum_status
    group: # a queue of the default virtual host
      match: '^%2F_([0-9A-Za-z][0-9A-Za-z._-]*)$'
      fill: {QUEUE: $1, VHOST: /}
    script: |-
      for queue in ${group:-$(within "$patience" run rabbitmqctl -q list_queues name type | awk '$2 == "quorum" {print $1}' | head -n 20)}; do
      	ask rabbitmq-queues quorum_status "$queue" --formatter=json
      done
  - run: rabbitmq-diagnostics cluster_status
    shows: the running nodes, and alarms that block publishers
    where: any running node
    takes: 5 s
    decides: [proposal-dropped, overloaded, disk-full, node-down, partition]
    status: rabbitmq-diagnostics cluster_status
    script: ask rabbitmq-diagnostics cluster_status
collect:
  via: ssh
  files:
    - path: /var/log/rabbitmq/rabbit@*.log
  group_doc: the queues to query, separated by spaces; empty for the first 20
  namespace: default
  selector: app.kubernetes.io/component=rabbitmq
  container: rabbitmq
  log_container: rabbitmq
