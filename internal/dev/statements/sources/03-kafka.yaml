- name: kafka
  title: Kafka KRaft 4.3.1
  pack: kafka
  repository: https://github.com/apache/kafka
  version: 26b251a451ce
  # The Raft client, the controller and the metadata loader; the start, registration and end of brokers
  # and controllers; their connections; and the log classes, which also store the metadata log.
  # Topic partitions, consumer groups, transactions and tiered storage do not use Raft, and are left out.
  files: >-
    ^(raft|metadata)/src/main/|/kafka/(Kafka|raft/\w+|network/SocketServer)\.scala$|/server/(Broker(Server|LifecycleManager|Features)|Controller\w+|SharedServer|KafkaRaftServer|NodeToController\w+|metadata/BrokerMetadataPublisher)\.|/(NetworkClient|network/Selector|KafkaEventQueue|EndpointReadyFutures|FutureUtils|ShutdownableThread|InterBrokerSendThread|SnapshotRegistry)\.java$|/log/(LocalLog|LogLoader|LogSegment|LogDirFailureChannel)\.java$
  # ACLs, credentials and quotas are data of clients. ReplicationControlManager assigns topic partitions.
  except: '/authorizer/|/(Acl|Scram|DelegationToken|Dynamic\w+Quota)\w+\.java$|/ReplicationControlManager\.java$'
  calls:
    - begins: '\b(?:log|logger|LOG|LOGGER)\.(?P<level>warn|error)\('
      holes: braces
      prints: &prints >-
        [2025-10-20 12:00:00,250] {{upper .Level}} {{.Message}} (org.apache.kafka.{{dir .Path}}.{{stem .Path}})
    - begins: '(?m)(?:^|=>|\))\s*(?P<level>warn|error|fatal)\('
      holes: scala
      prints: *prints
    # A fault handler logs the text behind words of its own.
    - begins: '\.handleFault\('
      holes: scala
      prints: >-
        [2025-10-20 12:00:00,250] ERROR Encountered metadata loading fault: {{.Message}} (org.apache.kafka.server.fault.LoggingFaultHandler)
