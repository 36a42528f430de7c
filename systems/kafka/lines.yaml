# yaml-language-server: $schema=../../docs/lines.schema.json
shared:
  # These contexts belong to a broker that uses ZooKeeper, which has no Raft.
  with-zookeeper: &with-zookeeper
    - {if: {kafka: [KafkaServer, Controller]}, skip: true}
dialects:
  # The words of Kafka's KRaft: an epoch is a term. Followers fetch, so a leader loses its quorum when too few do.
  - name: KRaft
    doc: >-
      Kafka's KRaft quorum (3.0 and later): transitions of its state, votes, quorums that do not fetch, controllers, connections
      between them. Epochs are terms.
    family: KRaft
    applies:
      - {logger: '{}kafka{}'}
      - {kafka: '{}'}
    rules:
      - text: 'Completed transition to Leader({text}'
        sign: role
        role: Leader
        hook: readKafkaState
        samples:
          - line: '[2024-05-06 10:11:12,123] INFO [RaftManager id=1] Completed transition to Leader(localReplicaKey=ReplicaKey(id=1, directoryId=Optional.empty), epoch=12, epochStartOffset=90, highWatermark=Optional.empty, voterStates={}) from CandidateState(localId=1, epoch=12) (org.apache.kafka.raft.QuorumState)'
            means: 'symptom Role:Leader Term:12 Symptom:role Self:1'
      - text: 'Completed transition to FollowerState({text}'
        sign: role
        role: Follower
        hook: readKafkaState
        samples:
          - line: '[2024-05-06 10:11:12,123] INFO [RaftManager id=2] Completed transition to FollowerState(fetchTimeoutMs=2000, epoch=12, leader=1, leaderEndpoints=Endpoints(), voters=[1, 2, 3], highWatermark=Optional.empty) from Unattached(epoch=12) (org.apache.kafka.raft.QuorumState)'
            means: 'symptom Role:Follower Term:12 Symptom:role Self:2 Peer:1'
      - text: 'Completed transition to CandidateState({text}'
        sign: role
        role: Candidate
        hook: readKafkaState
        unverified: true
      - text: 'Completed transition to ProspectiveState({text}'
        sign: role
        role: PreCandidate
        hook: readKafkaState
        unverified: true
      - text: 'Completed transition to Unattached({text}'
        sign: leader_lost
        hook: readKafkaState
        samples:
          - line: '[2024-05-06 10:11:12,123] INFO [RaftManager id=2] Completed transition to Unattached(epoch=13, votedKey=null, voters=[1, 2, 3], electionTimeoutMs=1200, highWatermark=Optional.empty) from FollowerState(epoch=12, leader=1) (org.apache.kafka.raft.QuorumState)'
            means: 'symptom Term:13 Symptom:leader_lost Self:2 Election:1.2s'
      - text: 'Completed transition to ResignedState({text}'
        sign: leader_lost
        hook: readKafkaState
        samples:
          - line: '[2024-05-06 10:11:12,123] INFO [RaftManager id=1] Completed transition to ResignedState(localId=1, epoch=4, voters=[1, 2, 3], electionTimeoutMs=1123) from Leader(localId=1, epoch=4) (org.apache.kafka.raft.QuorumState)'
            means: 'symptom Term:4 Symptom:leader_lost Self:1 Election:1.123s'
      - text: 'Completed transition to {text}'
        sign: noise
        hook: readKafkaState
        samples:
          - line: '[2024-05-06 10:11:12,123] INFO [RaftManager id=1] Completed transition to 7 from 7 (org.apache.kafka.raft.KafkaRaftClient)'
            means: 'symptom Symptom:noise Self:1'
      - text: 'Attempting durable transition to CandidateState({text}'
        sign: campaign
        hook: readKafkaState
        samples:
          - line: '[2024-05-06 10:11:12,123] INFO [RaftManager id=1] Attempting durable transition to CandidateState(localId=1, epoch=4, retries=1, electionTimeoutMs=1123) from Unattached(epoch=3) (org.apache.kafka.raft.QuorumState)'
            means: 'symptom Term:4 Symptom:campaign Self:1 Election:1.123s'
      - text: 'Attempting durable transition to '
        sign: noise
        samples:
          - line: '[2024-05-06 10:11:12,123] INFO [RaftManager id=1] Attempting durable transition to 7 from 7 (org.apache.kafka.raft.KafkaRaftClient)'
            means: 'symptom Symptom:noise Self:1'
      - text: "initializeNewPublishers: the loader is still catching up because we still don't know the high water mark yet"
        sign: no_leader
        what: high water mark
        samples:
          - line: "[2024-05-06 10:11:12,123] INFO [MetadataLoader id=1] initializeNewPublishers: the loader is still catching up because we still don't know the high water mark yet. (org.apache.kafka.image.loader.MetadataLoader)"
            means: 'symptom Symptom:no_leader Self:1 What:high water mark'
      - text: 'Vote request {text} with epoch {term:int} is granted'
        sign: vote_granted
        hook: readKafkaCandidate
        unverified: true
      - text: 'Vote request {text} with epoch {term:int} is rejected'
        sign: vote_refused
        hook: readKafkaCandidate
        samples:
          - line: "[2024-05-06 10:11:12,123] INFO [RaftManager id=2] Vote request VoteRequestData(clusterId='x', voterId=2, topics=[TopicData(topicName='__cluster_metadata', partitions=[PartitionData(partitionIndex=0, candidateEpoch=13, candidateId=3, lastOffsetEpoch=12, lastOffset=90)])]) with epoch 13 is rejected (org.apache.kafka.raft.KafkaRaftClient)"
            means: 'symptom Term:13 LogTerm:12 Index:90 Symptom:vote_refused Self:2 Peer:3'
      - text: 'Rejecting vote request from candidate ({text}) since {err}'
        sign: vote_refused
        hook: readKafkaCandidate
        unverified: true
      - text: Become candidate due to fetch timeout
        sign: campaign
        samples:
          - line: '[2024-05-06 10:11:12,123] INFO [RaftManager id=1] Become candidate due to fetch timeout (org.apache.kafka.raft.KafkaRaftClient)'
            means: 'symptom Symptom:campaign Self:1'
      - text: Beginning graceful shutdown
        sign: stopping
        samples:
          - line: '[2024-05-06 10:11:12,123] INFO [RaftManager id=1] Beginning graceful shutdown (org.apache.kafka.raft.KafkaRaftClient)'
            means: 'symptom Symptom:stopping Self:1'
      - text: '[SocketServer listenerType=CONTROLLER{}] Failed authentication with {} (SSL handshake failed)'
        sign: peer_refused
        trouble: tls_other
        samples:
          - line: '[2024-05-06 10:11:12,123] INFO [SocketServer listenerType=CONTROLLER, nodeId=1] Failed authentication with /10.0.0.2 (SSL handshake failed) (org.apache.kafka.common.network.Selector)'
            means: 'symptom Symptom:peer_refused tls_other'
      - text: 'Encountered fatal fault: {err}'
        sign: died
        what: server
        samples:
          - line: '[2024-05-06 10:11:12,123] ERROR Encountered fatal fault: the metadata log cannot be read (org.apache.kafka.server.fault.ProcessTerminatingFaultHandler)'
            means: 'symptom Text:"the metadata log cannot be read" Symptom:died unclear What:server'
      - text: Become prospective due to fetch timeout
        sign: campaign
        set: {type: MsgPreVote}
        unverified: true
      - text: Transitioning to Prospective state due to fetch timeout
        sign: campaign
        set: {type: MsgPreVote}
        unverified: true
      - text: 'Election timed out before receiving sufficient vote responses to become {:word}'
        sign: no_leader
        what: election
        unverified: true
      - text: 'Election has timed out, backing off for '
        sign: no_leader
        what: election
        samples:
          - line: '[2024-05-06 10:11:12,123] INFO [RaftManager id=1] Election has timed out, backing off for 7ms before becoming a candidate again (org.apache.kafka.raft.KafkaRaftClient)'
            means: 'symptom Symptom:no_leader Self:1 What:election'
      - text: Re-elect as candidate after election backoff has completed
        sign: campaign
        samples:
          - line: '[2024-05-06 10:11:12,123] INFO [RaftManager id=1] Re-elect as candidate after election backoff has completed (org.apache.kafka.raft.KafkaRaftClient)'
            means: 'symptom Symptom:campaign Self:1'
      - text: 'Insufficient remaining votes to become leader (rejected by {text})'
        sign: vote_denied
        unverified: true
      - text: 'Did not receive fetch request from the majority of the voters within {ms:int}ms. {text}'
        sign: quorum_lost
        samples:
          - line: '[2024-05-06 10:11:40,123] INFO [RaftManager id=1] Did not receive fetch request from the majority of the voters within 3000ms. Current fetched voters are [], and voters are [ReplicaKey(id=1, …), ReplicaKey(id=2, …)] (org.apache.kafka.raft.LeaderState)'
            means: 'symptom Duration:3s Text:"Current fetched voters are [], and voters are [ReplicaKey(id=1, …), ReplicaKey(id=2, …)]" Symptom:quorum_lost Self:1'
      - text: 'High watermark set to '
        sign: noise
        samples:
          - line: '[2024-05-06 10:11:12,123] INFO [RaftManager id=1] High watermark set to 7 from 7 for epoch 7 (org.apache.kafka.raft.KafkaRaftClient)'
            means: 'symptom Symptom:noise Self:1'
      - text: 'Leader high watermark updated to '
        sign: noise
        samples:
          - line: '[2024-05-06 10:11:12,123] INFO [RaftManager id=1] Leader high watermark updated to 7 (org.apache.kafka.raft.KafkaRaftClient)'
            means: 'symptom Symptom:noise Self:1'
      - text: 'Follower high watermark updated to '
        sign: noise
        samples:
          - line: '[2024-05-06 10:11:12,123] INFO [RaftManager id=1] Follower high watermark updated to 7 (org.apache.kafka.raft.KafkaRaftClient)'
            means: 'symptom Symptom:noise Self:1'
      - text: 'Truncated to offset {index:int} from Fetch response from leader {peer:int}'
        sign: log_conflict
        samples:
          - line: '[2024-05-06 10:11:12,123] INFO [RaftManager id=1] Truncated to offset 7 from Fetch response from leader 7 (org.apache.kafka.raft.KafkaRaftClient)'
            means: 'symptom Index:7 Symptom:log_conflict Self:1 Peer:7'
      - text: 'Fetching snapshot {} from Fetch response from leader {peer:int}'
        sign: snapshot_arrived
        samples:
          - line: '[2024-05-06 10:11:12,123] INFO [RaftManager id=1] Fetching snapshot 7 from Fetch response from leader 7 (org.apache.kafka.raft.KafkaRaftClient)'
            means: 'symptom Symptom:snapshot_arrived Self:1 Peer:7'
      - text: 'Sent outbound request: '
        sign: noise
        samples:
          - line: '[2024-05-06 10:11:12,123] INFO [RaftManager id=1] Sent outbound request: 7 (org.apache.kafka.raft.KafkaRaftClient)'
            means: 'symptom Symptom:noise Self:1'
      - text: 'Received inbound message '
        sign: noise
        samples:
          - line: '[2024-05-06 10:11:12,123] INFO [RaftManager id=1] Received inbound message 7 (org.apache.kafka.raft.KafkaRaftClient)'
            means: 'symptom Symptom:noise Self:1'
      - text: 'Sent response '
        sign: noise
        samples:
          - line: '[2024-05-06 10:11:12,123] INFO [RaftManager id=1] Sent response 7 to inbound request 7 (org.apache.kafka.raft.KafkaRaftClient)'
            means: 'symptom Symptom:noise Self:1'
      - text: 'Follower end offset updated to '
        sign: noise
        samples:
          - line: '[2024-05-06 10:11:12,123] INFO [RaftManager id=1] Follower end offset updated to 7 after append (org.apache.kafka.raft.KafkaRaftClient)'
            means: 'symptom Symptom:noise Self:1'
      - text: 'Leader appended records at base offset '
        sign: noise
        samples:
          - line: '[2024-05-06 10:11:12,123] INFO [RaftManager id=1] Leader appended records at base offset 7, new end offset is 7 (org.apache.kafka.raft.KafkaRaftClient)'
            means: 'symptom Symptom:noise Self:1'
      - text: 'Becoming the active controller at epoch {term:int}'
        sign: role
        role: Leader
        samples:
          - line: '[2024-05-06 10:11:12,123] INFO [QuorumController id=1] Becoming the active controller at epoch 12, next write offset 91. (org.apache.kafka.controller.QuorumController)'
            means: 'symptom Role:Leader Term:12 Symptom:role Self:1'
      - text: 'In the new epoch {term:int}, the leader is {peer:int}.'
        sign: leader
        samples:
          - line: '[2024-05-06 10:11:12,123] INFO [QuorumController id=2] In the new epoch 13, the leader is 3. (org.apache.kafka.controller.QuorumController)'
            means: 'symptom Term:13 Symptom:leader Self:2 Peer:3'
      - text: 'In the new epoch {term:int}, the leader is (none)'
        sign: leader_lost
        samples:
          - line: '[2024-05-06 10:11:12,123] INFO [QuorumController id=2] In the new epoch 12, the leader is (none). (org.apache.kafka.controller.QuorumController)'
            means: 'symptom Term:12 Symptom:leader_lost Self:2'
      - text: 'Recorded new KRaft controller, from now on will use node {peer2:word} (id: {peer:int} '
        sign: leader
        samples:
          - line: '[2024-05-06 10:11:12,123] INFO [broker-4-to-controller-heartbeat-channel-manager]: Recorded new KRaft controller, from now on will use node kafka-1:9093 (id: 1 rack: null isFenced: false) (kafka.server.NodeToControllerRequestThread)'
            means: 'symptom Symptom:leader Peer:kafka-1:9093=1'
      - text: 'Recorded new controller, from now on will use node {peer2:word} (id: {peer:int} '
        sign: leader
        unverified: true
      - text: 'Unexpected error INCONSISTENT_CLUSTER_ID in {what:name} response: {}source{}={peer:int}'
        sign: peer_refuses
        trouble: cluster_mismatch
        unverified: true
      - text: 'Unexpected error INCONSISTENT_CLUSTER_ID in {what:name} response'
        sign: peer_refuses
        trouble: cluster_mismatch
        unverified: true
      - text: 'Unexpected error {text:name} in {what:name} response'
        sign: request_failed
        unverified: true
      - text: 'Connection to node {peer:int} ({text}) could not be established'
        sign: link_down
        cases: *with-zookeeper
        way: out
        hook: readKafkaAddress
        samples:
          - line: '[2024-05-06 10:11:12,123] WARN [RaftManager id=1] Connection to node 2 (kafka-2/10.0.0.2:9093) could not be established. Node may not be available. (org.apache.kafka.clients.NetworkClient)'
            means: 'symptom Symptom:link_down out Self:1 Peer:2=kafka-2:9093'
      - text: 'Disconnecting from node {peer:int} due to socket connection setup timeout'
        sign: link_down
        cases: *with-zookeeper
        trouble: timed_out
        way: out
        samples:
          - line: '[2024-05-06 10:11:12,123] INFO [RaftManager id=1] Disconnecting from node 7 due to socket connection setup timeout (org.apache.kafka.raft.KafkaRaftClient)'
            means: 'symptom Symptom:link_down timed_out out Self:1 Peer:7'
      - text: 'Disconnecting from node {peer:int} due to request timeout'
        sign: link_down
        cases: *with-zookeeper
        trouble: timed_out
        way: out
        unverified: true
      - text: 'Node {peer:int} disconnected'
        sign: link_down
        cases: *with-zookeeper
        trouble: closed
        way: out
        unverified: true
      # The connection fails before a packet is sent. The reason is in the next line, and is nearly always the name.
      - text: 'Error connecting to node {peer2:word} (id: {peer:int} '
        sign: link_down
        way: out
        raises: kafka/cannot-dial
        cases: *with-zookeeper
        samples:
          - line: '[2024-05-06 10:11:12,123] WARN [RaftManager id=1] Error connecting to node kafka-2:9093 (id: 2 rack: null) (org.apache.kafka.clients.NetworkClient)'
            means: 'symptom Symptom:link_down out Self:1 Peer:kafka-2:9093=2 Condition:kafka/cannot-dial'
      - text: 'Connection to node {peer:int} ({}) failed authentication due to: {err}'
        sign: peer_refuses
        applies: {kafka: [RaftManager, '{}ToControllerChannelManager']}
        cases: [{if: {trouble: unclear}, raises: kafka/login-refused}]
        samples:
          - line: '[2024-05-06 10:11:12,123] ERROR [RaftManager id=1] Connection to node 2 (kafka-2/10.0.0.2:9093) failed authentication due to: SSL handshake failed (org.apache.kafka.clients.NetworkClient)'
            means: 'symptom Text:"SSL handshake failed" Symptom:peer_refuses tls_other Self:1 Peer:2'
          - line: '[2024-05-06 10:11:12,123] ERROR [RaftManager id=1] Connection to node 2 (kafka-2/10.0.0.2:9093) failed authentication due to: Authentication failed: Invalid username or password (org.apache.kafka.clients.NetworkClient)'
            means: 'symptom Text:"Authentication failed: Invalid username or password" Symptom:peer_refuses unclear Self:1 Peer:2 Condition:kafka/login-refused'
      # A broker registers with the active controller before it serves.
      - text: 'Unable to register broker {:int} because the controller returned error {text:name}'
        sign: join_failed
        cases:
          - {if: {text: INCONSISTENT_CLUSTER_ID}, sign: peer_refuses, trouble: cluster_mismatch}
          - {if: {text: UNSUPPORTED_VERSION}, sign: peer_refuses, trouble: version_mismatch}
          - {if: {text: DUPLICATE_BROKER_REGISTRATION}, raises: kafka/id-registered}
        samples:
          - line: '[2024-05-06 10:11:12,123] INFO [BrokerLifecycleManager id=4] Unable to register broker 4 because the controller returned error INCONSISTENT_CLUSTER_ID (kafka.server.BrokerLifecycleManager)'
            means: 'symptom Text:"INCONSISTENT_CLUSTER_ID" Symptom:peer_refuses cluster_mismatch Self:4'
          - line: '[2024-05-06 10:11:12,123] INFO [BrokerLifecycleManager id=4] Unable to register broker 4 because the controller returned error DUPLICATE_BROKER_REGISTRATION (kafka.server.BrokerLifecycleManager)'
            means: 'symptom Text:"DUPLICATE_BROKER_REGISTRATION" Symptom:join_failed Self:4 Condition:kafka/id-registered'
      - text: 'Unable to register the broker because the RPC got timed out before it could be sent'
        sign: request_failed
        what: registration
        raises: kafka/no-controller
        samples:
          - line: '[2024-05-06 10:11:12,123] INFO [BrokerLifecycleManager id=4] Unable to register the broker because the RPC got timed out before it could be sent. (kafka.server.BrokerLifecycleManager)'
            means: 'symptom Symptom:request_failed Self:4 What:registration Condition:kafka/no-controller'
      - text: 'Unable to send a heartbeat because the RPC got timed out before it could be sent'
        sign: request_failed
        what: heartbeat
        raises: kafka/no-controller
        samples:
          - line: '[2024-05-06 10:11:12,123] INFO [BrokerLifecycleManager id=4] Unable to send a heartbeat because the RPC got timed out before it could be sent. (kafka.server.BrokerLifecycleManager)'
            means: 'symptom Symptom:request_failed Self:4 What:heartbeat Condition:kafka/no-controller'
      - text: 'Successfully registered broker {:int} with broker epoch '
        sign: link_up
        what: joined
        samples:
          - line: '[2024-05-06 10:11:12,123] INFO [BrokerLifecycleManager id=4] Successfully registered broker 4 with broker epoch 310 (kafka.server.BrokerLifecycleManager)'
            means: 'symptom Symptom:link_up Self:4 What:joined'
      - text: 'Shutting down because we were unable to register with the controller quorum'
        sign: died
        what: server
        raises: kafka/registration-given-up
        quote: true
        samples:
          - line: '[2024-05-06 10:11:12,123] ERROR [BrokerLifecycleManager id=4] Shutting down because we were unable to register with the controller quorum. (kafka.server.BrokerLifecycleManager)'
            means: 'symptom Text:"Shutting down because we were unable to register with the controller quorum." Symptom:died Self:4 What:server Condition:kafka/registration-given-up'
      - text: 'Fatal error during {:name} startup. Prepare to shutdown'
        sign: died
        what: start
        applies: {kafka: [BrokerServer, ControllerServer]}
        quote: true
        samples:
          - line: '[2024-05-06 10:11:12,123] ERROR [BrokerServer id=4] Fatal error during broker startup. Prepare to shutdown (kafka.server.BrokerServer)'
            means: 'symptom Text:"Fatal error during broker startup. Prepare to shutdown" Symptom:died Self:4 What:start'
      - text: Starting controller
        sign: started
        unverified: true
      - text: Kafka Server started
        sign: serving
        samples:
          - line: '[2024-05-06 10:11:12,123] INFO [KafkaRaftServer nodeId=1] Kafka Server started (kafka.server.KafkaRaftServer)'
            means: 'symptom Symptom:serving Self:1'
      - text: shutting down
        sign: stopping
        unverified: true
      - text: 'Terminating process due to signal {text}'
        sign: stopping
        unverified: true
      - text: 'Encountered fatal fault: {text}'
        sign: died
        unverified: true
  # The reason for a failed start is an exception on a line of its own, without a stamp or a logger.
  - name: KRaft exceptions
    doc: 'the exceptions with which a Kafka node in KRaft mode refuses to start: its directories, ids and list of voters.'
    family: KRaft
    rules:
      - text: '{}Exception: Configured voter set: {} is different from the voter set read from the state file'
        sign: died
        what: members
        raises: kafka/voters-changed
        quote: true
        samples:
          - line: 'java.lang.IllegalStateException: Configured voter set: [1, 2, 3] is different from the voter set read from the state file: [1]. Check if the quorum configuration is up to date'
            means: 'symptom Text:"java.lang.IllegalStateException: Configured voter set: [1, 2, 3] is different from the voter set read from the state file: [1]. Check if the quorum configuration is up to date" Symptom:died What:members Condition:kafka/voters-changed'
      - text: '{}No `meta.properties` found in {} (have you run'
        sign: died
        what: start
        raises: kafka/not-formatted
        quote: true
        samples:
          - line: 'org.apache.kafka.common.KafkaException: No `meta.properties` found in /srv/kafka (have you run `kafka-storage.sh` to format the directory?)'
            means: 'symptom Text:"org.apache.kafka.common.KafkaException: No `meta.properties` found in /srv/kafka (have you run `kafka-storage.sh` to format the directory?)" Symptom:died What:start Condition:kafka/not-formatted'
      - text: '{}Exception: No readable meta.properties files found'
        sign: died
        what: start
        raises: kafka/not-formatted
        quote: true
        samples:
          - line: 'java.lang.RuntimeException: No readable meta.properties files found.'
            means: 'symptom Text:"java.lang.RuntimeException: No readable meta.properties files found." Symptom:died What:start Condition:kafka/not-formatted'
      - text: '{}Exception: Invalid cluster.id in: {}. Expected {}, but read '
        sign: died
        what: start
        raises: kafka/directory-of-other-cluster
        quote: true
        samples:
          - line: 'java.lang.RuntimeException: Invalid cluster.id in: /srv/kafka/meta.properties. Expected b2xkLWNsdXN0ZXItaWQtMQ, but read bmV3LWNsdXN0ZXItaWQtMg'
            means: 'symptom Text:"java.lang.RuntimeException: Invalid cluster.id in: /srv/kafka/meta.properties. Expected b2xkLWNsdXN0ZXItaWQtMQ, but read bmV3LWNsdXN0ZXItaWQtMg" Symptom:died What:start Condition:kafka/directory-of-other-cluster'
      - text: "{}Exception: Stored node id {:int} doesn't match previous node id "
        sign: died
        what: start
        raises: kafka/directory-of-other-node
        quote: true
        samples:
          - line: "java.lang.RuntimeException: Stored node id 2 doesn't match previous node id 1 in /srv/kafka/meta.properties."
            means: "symptom Text:\"java.lang.RuntimeException: Stored node id 2 doesn't match previous node id 1 in /srv/kafka/meta.properties.\" Symptom:died What:start Condition:kafka/directory-of-other-node"
      - text: '{}If process.roles contains {} be included in the set of voters'
        sign: died
        what: flags
        quote: true
        samples:
          - line: "java.lang.IllegalArgumentException: requirement failed: If process.roles contains the 'controller' role, the node id 4 must be included in the set of voters controller.quorum.voters=Set(1, 2, 3)"
            means: "symptom Text:\"java.lang.IllegalArgumentException: requirement failed: If process.roles contains the 'controller' role, the node id 4 must be included in the set of voters controller.quorum.voters=Set(1, 2, 3)\" Symptom:died What:flags"
      - text: '{}Exception: Inconsistent snapshot state: there must be a snapshot '
        sign: died
        what: snapshot
        quote: true
        samples:
          - line: 'java.lang.IllegalStateException: Inconsistent snapshot state: there must be a snapshot at an offset larger then the current log start offset 900, but the latest snapshot is Optional.empty'
            means: 'symptom Text:"java.lang.IllegalStateException: Inconsistent snapshot state: there must be a snapshot at an offset larger then the current log start offset 900, but the latest snapshot is Optional.empty" Symptom:died What:snapshot'
      - text: '{}Exception: Encountered I/O error in metadata log directory '
        sign: died
        what: storage
        raises: storage-error
        quote: true
        samples:
          - line: 'java.lang.RuntimeException: Encountered I/O error in metadata log directory /srv/kafka. Cannot continue.'
            means: 'symptom Text:"java.lang.RuntimeException: Encountered I/O error in metadata log directory /srv/kafka. Cannot continue." Symptom:died What:storage Condition:storage-error'
      - text: '{}KafkaException: Socket server failed to bind to {:word} {err}'
        sign: died
        what: listener
        samples:
          - line: 'Caused by: org.apache.kafka.common.KafkaException: Socket server failed to bind to 0.0.0.0:9093: Address already in use.'
            means: 'symptom Text:"Address already in use." Symptom:died port_in_use What:listener'
      - text: '{}KafkaException: Failed to acquire lock on file .lock in '
        sign: died
        what: start
        trouble: file_locked
        quote: true
        samples:
          - line: 'org.apache.kafka.common.KafkaException: Failed to acquire lock on file .lock in /srv/kafka. A Kafka instance in another process or thread is using this directory.'
            means: 'symptom Text:"org.apache.kafka.common.KafkaException: Failed to acquire lock on file .lock in /srv/kafka. A Kafka instance in another process or thread is using this directory." Symptom:died file_locked What:start'
harmless:
  - {text: the loader is still catching up, when: passing, why: a node that starts waits for its first leader, unless: it goes on after the start}
