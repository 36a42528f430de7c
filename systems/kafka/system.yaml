# yaml-language-server: $schema=../../docs/system.schema.json
name: kafka
title: Kafka in KRaft mode
assumed_for: [KRaft]
election_timeout: 2s  # controller.quorum.fetch.timeout.ms
probes:
  - run: kafka-metadata-quorum.sh --bootstrap-controller CONTROLLER:9093 describe --replication; kafka-metadata-quorum.sh --bootstrap-controller CONTROLLER:9093 describe --status
    twice: true
    shows: each controller's log position and last fetch time
    where: any machine that can reach the controllers
    takes: 30 s
    decides: [no-leader, no-quorum, no-response, quorum-lost, dead-voters, node-down]
    heed: before 3.7, use --bootstrap-server, which needs a responsive broker. A wrong address looks like a cluster without a leader
    status: kafka-metadata-quorum describe --replication
    script: |-
      ask "$bin/kafka-metadata-quorum.sh" --bootstrap-controller "$address" describe --replication
      ask "$bin/kafka-metadata-quorum.sh" --bootstrap-controller "$address" describe --status
collect:
  via: ssh
  unit: kafka
  address: "127.0.0.1:9093"
  bin: /opt/kafka/bin
  namespace: kafka
  selector: strimzi.io/controller-role=true
  container: kafka
  log_container: kafka
