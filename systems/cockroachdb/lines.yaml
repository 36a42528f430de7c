# yaml-language-server: $schema=../../docs/lines.schema.json
shared:
  link-tags: &link-tags {rnode: peer=n, raddr: peer}

dialects:
  # CockroachDB's own words around etcd's raft library: node liveness, proposals and replicas that wait, breakers, disks,
  # connections, clocks. The tags name node, store and replica; a range is a group. A replica is called r12/1, since each range
  # counts its replicas from 1.
  - name: CockroachDB
    doc: >-
      CockroachDB 2.0 and later around etcd's raft library, whose own lines it holds as well: node liveness, slow proposals,
      replicas unavailable and their breakers, disks that stall, connections between nodes, clocks. Tags as [n1,s1,r12/1:...] name
      node, store, range and replica.
    family: CockroachDB
    applies: {envelope: CockroachDB log}
    keys: {replica: self}
    rules:
      # A process begins and ends.
      - text: starting cockroach node
        sign: started
        unverified: true
      - text: 'CockroachDB node starting at '
        sign: started
        unverified: true
      - text: structured event node_restart
        sign: started
        keys: {NodeID: self=n}
        samples:
          - line: 'I240506 10:10:00.000000 60 1@util/log/event_log.go:32 ⋮ [n1] 97 ={"Timestamp":1715000000000000000,"EventType":"node_restart","NodeID":1,"StartedAt":1715000000000000000,"LastUp":1714000000000000000}'
            means: 'symptom Symptom:started Self:n1'
      - text: structured event node_join
        sign: started
        keys: {NodeID: self=n}
        unverified: true
      - text: 'initialized store '
        sign: noise
        unverified: true
      - text: 'NodeDescriptor set to {text}'
        sign: self
        read:
          - {text: '{}node_id:{self=n:int}{}'}
          - {text: '{}address_field:"{self}"{}'}
        cases: [{clear: text}]
        samples:
          - line: 'I240506 10:10:00.000000 60 gossip/gossip.go:372 ⋮ [n1] 8  NodeDescriptor set to ‹node_id:1 address:<network_field:"tcp" address_field:"crdb-0.crdb:26257" > attrs:<> locality:<> ServerVersion:<major_val:21>›'
            means: 'symptom Symptom:self Self:n1=crdb-0.crdb:26257'
      - text: 'advertising CockroachDB node at {self:word}'
        sign: self
        samples:
          - line: 'I240506 10:10:00.000000 60 1@server/server.go:1500 ⋮ [n1] 9  advertising CockroachDB node at ‹crdb-0.crdb:26257›'
            means: 'symptom Symptom:self Self:n1=crdb-0.crdb:26257'
      - text: node connected via gossip
        sign: noise
        unverified: true
      - text: 'node startup completed:'
        sign: serving
        samples:
          - line: 'I250211 08:14:02.551209 40 cli/start.go:694  [n1] node startup completed:'
            means: 'symptom Symptom:serving Self:n1'
      - text: serving sql connections
        sign: serving
        unverified: true
      - text: initiating graceful shutdown of server
        sign: stopping
        quote: true
        samples:
          - line: 'I240506 10:10:00.000000 1 1@cli/start.go:570 ⋮ [n1] 12  initiating graceful shutdown of server'
            means: 'symptom Text:"initiating graceful shutdown of server" Symptom:stopping Self:n1'
      - text: "received signal '{text}'"
        sign: stopping
        unverified: true
      - text: server drained and shutdown completed
        sign: stopping
        quote: true
        unverified: true
      - text: structured event node_shutdown_
        sign: stopping
        quote: true
        unverified: true
      - text: 'clock synchronization error: {text}'
        sign: clock_skew
        cases: [{if: {level: fatal}, raises: cockroachdb/clock-offset}]
        hook: markFatalAsDeath
        samples:
          - line: 'F240506 10:10:00.000000 60 1@rpc/clock_offset.go:230 ⋮ [n1] 99  clock synchronization error: this node is more than 500ms away from at least half of the known nodes (0 of 2 are within the offset)'
            means: 'symptom Text:"clock synchronization error: this node is more than 500ms away from at least half of the known nodes (0 of 2 are within the offset)" Symptom:died Self:n1 What:clock_skew Condition:cockroachdb/clock-offset'
      - text: 'cockroach server exited with error: {err}'
        sign: died
        cases: [{if: {event.text: '{}is too old for running version{}'}, trouble: version_mismatch}]
        unverified: true
      - text: 'server startup failed: {err}'
        sign: died
        cases: [{if: {event.text: '{}is too old for running version{}'}, trouble: version_mismatch}]
        unverified: true

      # Node liveness.
      - text: 'failed node liveness heartbeat: {err}'
        sign: request_failed
        what: node liveness heartbeat
        samples:
          - line: 'W180213 20:38:20.093309 286 storage/node_liveness.go:342  [n5,hb] failed node liveness heartbeat: failed to send RPC: sending to all 3 replicas failed; last error: {<nil> rpc error: code = Unavailable desc = grpc: the connection is unavailable}'
            means: 'symptom Text:"failed to send RPC: sending to all 3 replicas failed; last error: {<nil> rpc error: code = Unavailable desc = grpc: the connection is unavailable}" Symptom:request_failed unavailable Self:n5 What:node liveness heartbeat'
      - text: 'slow heartbeat took {dur:word}; err=disk write failed {text}'
        sign: disk_slow
        what: node liveness heartbeat
        unverified: true
      - text: 'slow heartbeat took {dur:word}; err={err}'
        sign: request_slow
        what: node liveness heartbeat
        samples:
          - line: 'W240506 10:12:21.000000 60 kv/kvserver/liveness/liveness.go:690 ⋮ [n1,liveness-hb] 421  slow heartbeat took 4.5s; err=context deadline exceeded'
            means: 'symptom Duration:4.5s Text:"context deadline exceeded" Symptom:request_slow timed_out Self:n1 What:node liveness heartbeat'
      - text: 'slow heartbeat detected (latency={dur:word})'
        sign: request_slow
        what: node liveness heartbeat
        unverified: true
      - text: heartbeat failed on epoch increment
        sign: noise
        unverified: true
      - text: 'incremented n{peer=n:int} liveness epoch to '
        sign: contact_lost
        what: node liveness
        unverified: true
      - text: 'node n{peer=n:int} is not live'
        sign: contact_lost
        what: node liveness
        unverified: true
      - text: health alerts detected
        sign: noise
        unverified: true
      - text: drain remaining
        sign: noise
        unverified: true

      # Proposals and replicas.
      - text: 'have been waiting {dur:word}s for slow proposal {text}'
        sign: commit_stuck
        samples:
          - line: 'W240506 10:11:20.000000 98 kv/kvserver/replica_proposal.go:612 ⋮ [n1,s1,r12/1:‹/Table/5{0-1}›] 415  have been waiting 15.00s for slow proposal Put [/Table/50/1]'
            means: 'symptom Duration:15s Text:"Put [/Table/50/1]" Symptom:commit_stuck Self:n1=r12/1'
            group: r12
          - line: '{"channel_numeric":0,"channel":"DEV","timestamp":"1715000000.123456789","cluster_id":"1f0a","node_id":1,"severity_numeric":2,"severity":"WARNING","goroutine":98,"file":"kv/kvserver/replica_proposal.go","line":612,"entry_counter":415,"redactable":1,"tags":{"n":"1","s":"1","r":"12/1:‹/Table/5{0-1}›"},"message":"have been waiting 15.00s for slow proposal Put [‹/Table/50/1›]"}'
            means: 'symptom Duration:15s Text:"Put [/Table/50/1]" Symptom:commit_stuck Self:n1=r12/1'
            group: r12
      - text: 'have been waiting {dur:word}s for proposing command {text}'
        sign: commit_stuck
        samples:
          - line: 'W241103 09:06:03.265061 1341 storage/replica_write.go:199  [n2,s2,r2/4:/System/NodeLiveness{-Max}] have been waiting 60.00s for proposing command RequestLease'
            means: 'symptom Duration:1m0s Text:"RequestLease" Symptom:commit_stuck Self:n2=r2/4'
            group: 'r2'
      - text: 'have been waiting {dur:word} for slow proposal {text}'
        sign: commit_stuck
        unverified: true
      - text: 'have been waiting {dur:word} attempting to acquire lease'
        sign: request_slow
        what: lease
        unverified: true
      - text: 'have been waiting {dur:word} to acquire {what}'
        sign: request_slow
        unverified: true
      - text: 'slow range RPC: have been waiting {dur:word} {text}'
        sign: request_slow
        what: request to a range
        read: {message: '{} to r{group=r:int}{}'}
        samples:
          - line: 'W240506 10:10:00.000000 60 kv/kvclient/kvcoord/dist_sender.go:1600 ⋮ [n1,client=10.0.0.9:1,user=root] 98  slow range RPC: have been waiting 60.01s (1 attempts) for RPC Get [/Table/50/1] to r12:‹/Table/5{0-1}› [(n1,s1):1, (n2,s2):2, (n3,s3):3, next=4, gen=8]; resp: ‹(err: <nil>)›'
            means: 'symptom Duration:1m0.01s Text:"(1 attempts) for RPC Get [/Table/50/1] to r12:/Table/5{0-1} [(n1,s1):1, (n2,s2):2, (n3,s3):3, next=4, gen=8]; resp: (err: <nil>)" Symptom:request_slow Self:n1 What:request to a range'
            group: r12
      - text: 'slow replica RPC: have been waiting {dur:word} {text}'
        sign: request_slow
        what: request to a range
        read: {message: '{} to r{group=r:int}{}'}
        unverified: true
      - text: 'replica unavailable: {text}'
        sign: commit_stuck
        hook: readUnavailableReplica
        unverified: true
      - text: 'replica {text} unable to serve request to '
        sign: commit_stuck
        hook: readUnavailableReplica
        samples:
          - line: 'E240506 10:12:20.000000 98 kv/kvserver/replica_rangefeed.go:31 ⋮ [n1,s1,r12/1:‹/Table/5{0-1}›] 420  replica unavailable: (n1,s1):1 unable to serve request to r12:‹/Table/5{0-1}› [(n1,s1):1, (n2,s2):2, (n3,s3):3, next=4, gen=8]: lost quorum (down: (n2,s2):2,(n3,s3):3); raft status: {"id":"1","term":7,"vote":"1","commit":44,"lead":"1","raftState":"StateLeader","applied":44,"progress":{"2":{"match":44,"next":45,"state":"StateReplicate"}},"leadtransferee":"0"}'
            means: 'symptom Text:"lost quorum (down: (n2,s2):2,(n3,s3):3)" Symptom:quorum_lost Self:n1=r12/1 Members:n1=r12/1 n2=r12/2 n3=r12/3'
            group: r12
      - text: 'breaker: tripped with error: {err}'
        sign: commit_stuck
        hook: readUnavailableReplica
        samples:
          - line: 'E240506 10:10:00.000000 60 kv/kvserver/replica_circuit_breaker.go:160 ⋮ [n1,s1,r12/1:‹/Table/5{0-1}›] 98  breaker: tripped with error: replica unavailable: (n1,s1):1 unable to serve request to r12:‹/Table/5{0-1}› [(n1,s1):1, (n2,s2):2, (n3,s3):3, next=4, gen=8]: closed timestamp: 1715.1,0 (2024-05-06 10:09:00); raft status: {"id":"1","raftState":"StateFollower"}: have been waiting 62.00s for slow proposal RequestLease'
            means: 'symptom Duration:1m2s Text:"have been waiting 62.00s for slow proposal RequestLease" Symptom:commit_stuck Self:n1=r12/1 Members:n1=r12/1 n2=r12/2 n3=r12/3'
            group: r12
      - text: 'breaker: breaker reset'
        sign: noise
        unverified: true
      - text: 'breaker: probe '
        sign: noise
        unverified: true
      - text: '{}: tripped with error: {err}'
        sign: link_down
        hook: readBreakerPeer
        unverified: true
      - text: '{}: breaker reset'
        sign: link_up
        hook: readBreakerPeer
        unverified: true
      - text: 'circuitbreaker: rpc {} tripped: {err}'
        sign: link_down
        way: out
        hook: readBreakerPeer
        samples:
          - line: 'W210210 08:11:00.123456 322 vendor/github.com/cockroachdb/circuitbreaker/circuitbreaker.go:322 ⋮ [n1] 5  circuitbreaker: ‹rpc 10.0.0.1:26257->2› tripped: failed to grpc dial n2 at ‹10.0.0.2:26257›: ‹context deadline exceeded›'
            means: 'symptom Text:"failed to grpc dial n2 at 10.0.0.2:26257: context deadline exceeded" Symptom:link_down timed_out out Self:n1 Peer:n2'
      - text: 'circuitbreaker: gossip {} tripped: {err}'
        sign: link_down
        way: out
        what: gossip
        hook: readBreakerPeer
        unverified: true
      - text: 'circuitbreaker: rpc {} event: BreakerReset'
        sign: link_up
        way: out
        hook: readBreakerPeer
        unverified: true
      - text: 'circuitbreaker: {} event: '
        sign: noise
        unverified: true
      - text: 'proposing {text}'
        sign: noise
        unverified: true
      - text: change replicas (
        sign: noise
        unverified: true
      - text: 'removing replica '
        sign: noise
        unverified: true
      - text: 'transferring lease to '
        sign: noise
        unverified: true
      - text: 'transferring raft leadership to replica ID {peer:int}'
        sign: transfer
        unverified: true
      - text: 'transferring raft leadership to replica {peer:int}'
        sign: transfer
        unverified: true

      # The raft loop and its transport.
      - text: 'handle raft ready: {dur:word} [applied={}'
        sign: loop_slow
        quote: true
        samples:
          - line: 'W240506 10:10:00.000000 60 kv/kvserver/store_raft.go:500 ⋮ [n1,s1,r12/1:‹/Table/5{0-1}›,raft] 98  handle raft ready: 1.2s [applied=4, batches=1, state_assertions=0]; node might be overloaded'
            means: 'symptom Duration:1.2s Text:"handle raft ready: 1.2s [applied=4, batches=1, state_assertions=0]; node might be overloaded" Symptom:loop_slow Self:n1=r12/1'
            group: r12
      - text: 'handle raft ready: '
        sign: loop_slow
        quote: true
        unverified: true
      - text: raft ready (must-sync=
        sign: noise
        samples:
          - line: 'I240506 10:11:12.500000 231 kv/kvserver/replica_raft.go:1103 ⋮ [n2,s2,r12/2:‹/Table/5{0-1}›,raft] 410  raft ready (must-sync=true)'
            means: 'symptom Symptom:noise Self:n2=r12/2'
            group: r12
      - text: raft ready
        sign: noise
        samples:
          - line: 'W240506 10:11:20.000000 98 kv/kvserver/replica.go:612 ⋮ [n1,s1,r12/1:‹/Table/5{0-1}›] 415  raft ready'
            means: 'symptom Symptom:noise Self:n1=r12/1'
            group: r12
      - text: 'SoftState updated: {state}'
        sign: noise
        hook: readCockroachState
        samples:
          - line: 'W240506 10:11:20.000000 98 kv/kvserver/replica.go:612 ⋮ [n1,s1,r12/1:‹/Table/5{0-1}›] 415    SoftState updated: {Lead:1 RaftState:StateLeader}'
            means: 'state Role:Leader Lead:1'
            group: r12
      - text: 'HardState updated: {state}'
        sign: noise
        hook: readCockroachState
        samples:
          - line: 'W240506 10:11:20.000000 98 kv/kvserver/replica.go:612 ⋮ [n1,s1,r12/1:‹/Table/5{0-1}›] 415    HardState updated: {Term:7 Vote:1 Commit:43}'
            means: 'state Term:7 Vote:1 Commit:43'
            group: r12
      - text: 'Snapshot updated: '
        sign: noise
        samples:
          - line: 'W240506 10:11:20.000000 98 kv/kvserver/replica.go:612 ⋮ [n1,s1,r12/1:‹/Table/5{0-1}›] 415    Snapshot updated: 7'
            means: 'symptom Symptom:noise Self:n1=r12/1'
            group: r12
      - text: 'New Entry[{:int}]: {term:int}/{last:int} '
        sign: noise
        hook: convertToReplicaLog
        samples:
          - line: 'W240506 10:11:20.000000 98 kv/kvserver/replica.go:612 ⋮ [n1,s1,r12/1:‹/Table/5{0-1}›] 415    New Entry[7]: 7/44 EntryNormal [09abfc0112] [87]'
            means: 'log Last:44'
            group: r12
      - text: 'Committed Entry[{:int}]: {term:int}/{index:int} '
        sign: noise
        hook: convertToReplicaCommit
        samples:
          - line: 'W240506 10:11:20.000000 98 kv/kvserver/replica.go:612 ⋮ [n1,s1,r12/1:‹/Table/5{0-1}›] 415    Committed Entry[7]: 7/44 EntryNormal [09abfc0112] [87]'
            means: 'entry Term:7 Index:44'
            group: r12
      - text: 'incoming raft message:'
        sign: noise
        samples:
          - line: 'I240506 10:11:12.501000 231 kv/kvserver/replica_raft.go:640 ⋮ [n2,s2,r12/2:‹/Table/5{0-1}›,raft] 411  incoming raft message:'
            means: 'symptom Symptom:noise Self:n2=r12/2'
            group: r12
      - text: 'raft receive queue for r{group=r:int} is full'
        sign: overload
        trouble: buffer_full
        what: raft receive queue
        samples:
          - line: 'W240506 10:11:20.000000 98 kv/kvserver/replica.go:612 ⋮ [n1,s1,r12/1:‹/Table/5{0-1}›] 415  raft receive queue for r7 is full'
            means: 'symptom Symptom:overload buffer_full Self:n1=r12/1 What:raft receive queue'
            group: r12
      - text: 'raft send queue to n{peer=n:int} is full'
        sign: send_dropped
        trouble: buffer_full
        way: out
        samples:
          - line: 'W240506 10:12:21.000000 60 kv/kvserver/raft_transport.go:690 ⋮ [n1,s1] 421  raft send queue to n3 is full'
            means: 'symptom Symptom:send_dropped buffer_full out Self:n1 Peer:n3'
      - text: 'raft transport stream to node {peer=n:int} established'
        sign: link_up
        way: out
        samples:
          - line: 'W240506 10:11:20.000000 98 kv/kvserver/replica.go:612 ⋮ [n1,s1,r12/1:‹/Table/5{0-1}›] 415  raft transport stream to node 7 established'
            means: 'symptom Symptom:link_up out Self:n1=r12/1 Peer:n7'
            group: r12
      - text: 'raft transport stream to node {peer=n:int} failed: {err}'
        sign: link_down
        way: out
        samples:
          - line: 'W210506 10:11:12.123456 145 kv/kvserver/store.go:123  [n1,s1] 42  raft transport stream to node 2 failed: EOF'
            means: 'symptom Text:"EOF" Symptom:link_down closed out Self:n1 Peer:n2'
      - text: 'while processing outgoing Raft queue to node {peer=n:int}: {err}'
        sign: link_down
        way: out
        samples:
          - line: 'W240506 10:10:00.000000 60 kv/kvserver/raft_transport.go:500 ⋮ [n1] 98  while processing outgoing Raft queue to node 3: ‹rpc error: code = Unavailable desc = error reading from server: EOF›:'
            means: 'symptom Text:"rpc error: code = Unavailable desc = error reading from server: EOF:" Symptom:link_down closed out Self:n1 Peer:n3'
      - text: 'unable to accept Raft message from {text}: no handler registered for {}'
        sign: peer_refused
        trouble: peer_mismatch
        way: in
        hook: readCockroachReplica
        unverified: true
      - text: 'streamed {} to {text} with {} in {dur:word} @'
        sign: snapshot_sent
        hook: readCockroachReplica
        samples:
          - line: 'I240506 10:10:00.000000 60 kv/kvserver/store_snapshot.go:1500 ⋮ [n1,s1,r12/1:‹/Table/5{0-1}›] 98  streamed INITIAL snapshot 1fa2 to (n4,s4):4LEARNER with 12 MiB in 1.20s @ 10 MiB/s: kvs=12 rangeKVs=0, rate-limit: 32 MiB/s, queued: 0.00s'
            means: 'symptom Duration:1.2s Symptom:snapshot_sent Self:n1=r12/1 Peer:n4=r12/4'
            group: r12
      - text: 'streamed snapshot to {text}: {rest}'
        sign: snapshot_sent
        hook: readCockroachReplica
        unverified: true
      - text: 'sending {} snapshot '
        sign: noise
        unverified: true
      - text: 'applied {} snapshot {} from {text} at applied index {index:int}'
        sign: snapshot_applied
        hook: readCockroachReplica
        samples:
          - line: 'I240506 10:10:00.000000 60 kv/kvserver/replica_raftstorage.go:500 ⋮ [n4,s4,r12/4:‹/Table/5{0-1}›] 98  applied INITIAL snapshot 1fa2 from (n1,s1):1 at applied index 26 (total=2ms data=4.0 KiB)'
            means: 'symptom Index:26 Symptom:snapshot_applied Self:n4=r12/4 Peer:n1=r12/1'
            group: r12
      - text: 'applying {} snapshot {} from {text} at applied index {index:int}'
        sign: snapshot_arrived
        hook: readCockroachReplica
        unverified: true
      - text: "couldn't accept {}: {err}"
        sign: snapshot_send_failed
        way: in
        unverified: true
      - text: 'failed to send snapshot: {err}'
        sign: snapshot_send_failed
        way: out
        unverified: true

      # Connections between nodes.
      - text: connection is now healthy
        sign: link_up
        way: out
        keys: *link-tags
        samples:
          - line: 'I240506 10:12:21.000000 60 2@rpc/peer.go:613 ⋮ [T1,Vsystem,n1,rnode=2,raddr=‹10.0.0.2:26257›,class=default,rpc] 421  connection is now healthy'
            means: 'symptom Symptom:link_up out Self:n1 Peer:n2=10.0.0.2:26257'
      - text: connection is now ready
        sign: link_up
        way: out
        keys: *link-tags
        unverified: true
      - text: 'unable to connect (is the peer up and reachable?): {err}'
        sign: link_down
        way: out
        keys: *link-tags
        samples:
          - line: 'E240506 10:12:22.000000 60 2@rpc/peer.go:601 ⋮ [T1,Vsystem,n1,rnode=2,raddr=‹10.0.0.2:26257›,class=system,rpc] 422  unable to connect (is the peer up and reachable?): initial connection heartbeat failed: grpc: ‹connection error: desc = "transport: Error while dialing: dial tcp 10.0.0.2:26257: i/o timeout"› [code 14/Unavailable]'
            means: 'symptom Text:"initial connection heartbeat failed: grpc: connection error: desc = \"transport: Error while dialing: dial tcp 10.0.0.2:26257: i/o timeout\" [code 14/Unavailable]" Symptom:link_down timed_out out Self:n1 Peer:n2=10.0.0.2:26257'
      - text: 'unable to connect to n{peer=n:int}: {err}'
        sign: link_down
        way: out
        unverified: true
      - text: 'unable to connect to n{peer=n:int} at {peer2:word}: {err}'
        sign: link_down
        way: out
        unverified: true
      - text: 'connection heartbeat loop ended with err: {err}'
        sign: link_down
        way: out
        keys: *link-tags
        unverified: true
      - text: 'disconnected (was healthy for {}): {err}'
        sign: link_down
        way: out
        keys: *link-tags
        samples:
          - line: 'E240506 10:12:22.000000 60 2@rpc/peer.go:591 ⋮ [T1,Vsystem,n1,rnode=2,raddr=‹10.0.0.2:26257›,class=system,rpc] 422  disconnected (was healthy for 19m30.274s): grpc: ‹connection error: desc = "transport: Error while dialing: dial tcp 10.0.0.2:26257: connect: connection refused"› [code 14/Unavailable]'
            means: 'symptom Text:"grpc: connection error: desc = \"transport: Error while dialing: dial tcp 10.0.0.2:26257: connect: connection refused\" [code 14/Unavailable]" Symptom:link_down refused out Self:n1 Peer:n2=10.0.0.2:26257'
      - text: 'disconnected: {err}'
        sign: link_down
        way: out
        keys: *link-tags
        unverified: true
      - text: 'closing connection after: {err}'
        sign: link_down
        way: out
        keys: *link-tags
        unverified: true
      - text: 'connection failed: {err}'
        sign: link_down
        way: out
        keys: *link-tags
        unverified: true
      - text: 'dialing n{peer=n:int}: '
        sign: noise
        unverified: true
      - text: 'closing client to n{peer=n:int} ({peer2:word}): {err}'
        sign: link_down
        way: out
        what: gossip
        # Gossip closes these connections by choice.
        cases:
          - {if: {event.text: ['{}duplicate connection{}', '{}received forward{}', '{}stopping outgoing client{}', '{}culling{}', '{}canceled{}']}, sign: noise, clear: trouble}
        unverified: true
      - text: 'started gossip client to n{peer=n:int} ({peer2:word})'
        sign: link_up
        way: out
        what: gossip
        unverified: true
      - text: 'failed to start gossip client to {peer:word}: {err}'
        sign: link_down
        way: out
        what: gossip
        unverified: true
      - text: no incoming or outgoing connections
        sign: contact_lost
        what: gossip
        unverified: true
      - text: 'latency jump (prev avg {}, current {dur:word})'
        sign: link_slow
        keys: *link-tags
        unverified: true
      - text: 'grpc: addrConn.{} failed to connect to {text}. Err: {err}'
        sign: link_down
        way: out
        what: grpc
        hook: readGRPCAddress
        unverified: true
      - text: 'grpc: addrConn.{} failed to create client transport: {err}; Reconnecting to {text}'
        sign: link_down
        way: out
        what: grpc
        hook: readGRPCAddress
        unverified: true
      - text: '[core]{} failed to connect to {text}. Err: {err}'
        sign: link_down
        way: out
        what: grpc
        hook: readGRPCAddress
        samples:
          - line: 'W240506 10:10:00.000000 60 vendor/google.golang.org/grpc/grpclog/component.go:41 ⋮ [-] 98  ‹[core]›‹[Channel #9 SubChannel #10] grpc: addrConn.createTransport failed to connect to {Addr: "10.0.0.2:26257", ServerName: "10.0.0.2:26257", }. Err: connection error: desc = "transport: Error while dialing: dial tcp 10.0.0.2:26257: connect: connection refused"›'
            means: 'symptom Text:"connection error: desc = \"transport: Error while dialing: dial tcp 10.0.0.2:26257: connect: connection refused\"" Symptom:link_down refused out Peer:10.0.0.2:26257 What:grpc'

      # Clocks and disks.
      - text: 'backward time jump detected ({dur:word} seconds)'
        sign: clock_skew
        what: own clock
        quote: true
        unverified: true
      - text: backward time jump detected
        sign: clock_skew
        what: own clock
        quote: true
        unverified: true
      - text: 'remote wall time is too far ahead ({dur:word}) to be trustworthy'
        sign: clock_skew
        keys: *link-tags
        unverified: true
      - text: forward time jump detected
        sign: clock_skew
        what: own clock
        quote: true
        unverified: true
      - text: 'disk slowness detected: {what} on file {text} ({}) has been ongoing for {dur:word}'
        sign: disk_slow
        hook: markFatalAsDeath
        samples:
          - line: 'E240506 10:10:00.000000 60 storage/pebble.go:1390 ⋮ [n1,s1,pebble] 98  disk slowness detected: write on file ‹/data/000123.log› (4096 bytes) has been ongoing for 5.2s'
            means: 'symptom Duration:5.2s Text:"/data/000123.log" Symptom:disk_slow Self:n1 What:write'
      - text: 'disk slowness detected: {text}'
        sign: disk_slow
        hook: markFatalAsDeath
        unverified: true
      - text: 'disk stall detected: {text}'
        sign: disk_slow
        hook: readDiskStall
        samples:
          - line: 'F240506 10:10:00.000000 60 storage/pebble.go:1400 ⋮ [n1,s1,pebble] 99  disk stall detected: ‹disk slowness detected: sync on file /cockroach/cockroach-data/000123.log (0 bytes) has been ongoing for 20.0s›'
            means: 'symptom Duration:20s Text:"disk stall detected: disk slowness detected: sync on file /cockroach/cockroach-data/000123.log (0 bytes) has been ongoing for 20.0s" Symptom:died Self:n1 What:disk_slow'
      - text: 'file write stall detected: {text}'
        sign: disk_slow
        hook: readDiskStall
        unverified: true
      - text: 'slow non-blocking raft commit: {text}'
        sign: disk_slow
        what: raft log
        hook: readFirstDuration
        unverified: true
      - text: structured event disk_slowness_detected
        sign: disk_slow
        unverified: true
      - text: structured event disk_slowness_cleared
        sign: noise
        unverified: true
      - text: write stall beginning
        sign: overload
        what: write stall
        quote: true
        unverified: true
      - text: write stall ending
        sign: noise
        unverified: true
      - text: 'background error: {err}'
        sign: storage_broken
        unverified: true
    # A fatal line ends the process.
    otherwise:
      sign: died
      applies: {level: fatal}
      hook: readLastWords
      unverified: true
    samples:
      - line: 'I240506 10:11:12.600000 77 raft/raft.go:1100 ⋮ [n1,s1,r12/10:‹/Table/5{0-1}›] 412  a [logterm: 6, index: 44] sent MsgVote request to 2 at term 7'
        means: 'symptom Type:MsgVote Term:7 LogTerm:6 Index:44 Symptom:vote_asked Self:n1=r12/10 Peer:r12/2'
        group: r12
        as: etcd raft
      - line: '{"c":0,"t":"1715000000.123456789","sev":"I","g":77,"f":"raft/raft.go","l":1100,"n":412,"r":1,"tags":{"n":"1","s":"1","r":"12/1:{-}"},"message":"1 became leader at term 7"}'
        means: 'symptom Role:Leader Term:7 Symptom:role Self:n1=r12/1'
        group: r12
        as: etcd raft
