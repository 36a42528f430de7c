# yaml-language-server: $schema=../../docs/lines.schema.json
shared:
  # The disk refuses writes until its status is Normal again.
  disk-status: &disk-status
    - {if: {now: 'Normal{}'}, sign: quota_cleared}
    - {trouble: disk_full, raises: tikv/disk-nearly-full}
  # With an error of the disk, it is storage that failed.
  disk-error: &disk-error
    - {if: {trouble: [disk_full, disk_broken, corrupted, permission_denied]}, sign: storage_broken, what: snapshot}
  pd-fields: &pd-fields {error: err, endpoints: text}
  store-fields: &store-fields {store_id: peer=store-, addr: peer, to_addr: peer, receiver_err: err, sink_error: err, sink_err: err}
  snapshot-fields: &snapshot-fields {to_addr: peer, addr: peer, duration: dur}

dialects:
  # The words of TiKV around raft-rs: the raftstore, the transport between stores, snapshots and slow writes. Peers and stores have
  # numbers from one sequence; the parser spells them tikv-peer-12 and store-4.
  - name: TiKV
    doc: >-
      TiKV 3.0 and later around raft-rs: starts and deaths, connections between stores, leaders that are missing, proposals that
      do not commit, snapshots, slow writes and applies. A region is a group; a node is a store, and a peer in each region.
    family: TiKV
    applies:
      - {envelope: TiKV log}
      - {message: '[region {}'}
      - {envelope: JSON, region_id: '{}'}
      - {envelope: JSON, store_id: '{}'}
      - {envelope: JSON, thread_id: '{}'}
    keys: {region_id: group=region-, peer_id: self=tikv-peer-, err: err, term: term}
    finish: addTiKVStore
    rules:
      # TiKV's lines about what its stores run out of, what is damaged, and how they come back when a majority is lost.
      # Disks. Almost full and already full refuse writes.
      - text: 'disk usage {}->{now:name}'
        sign: quota_exceeded
        cases: *disk-status
        samples:
          - line: '[2025/02/11 08:14:02.551 +00:00] [WARN] [server.rs:1552] ["disk usage Normal->AlmostFull (raft engine usage: Normal, kv engine usage: AlmostFull), seperated raft"] [thread_id=0x5]'
            means: 'symptom Symptom:quota_exceeded disk_full Condition:tikv/disk-nearly-full'
      - text: 'reported disk usage changes {} -> {now:name}'
        sign: quota_exceeded
        cases: *disk-status
        unverified: true
      - text: no enough disk space left to create the place holder file
        sign: storage_broken
        trouble: disk_full
        samples:
          - line: '[2025/02/11 08:14:02.551 +00:00] [WARN] [common.rs:220] ["no enough disk space left to create the place holder file"] [thread_id=0x5]'
            means: 'symptom Symptom:storage_broken disk_full'
      - text: 'fail-fast probe: disk still not responsive'
        sign: disk_slow
        what: probe
        samples:
          - line: '[2025/02/11 08:14:02.551 +00:00] [ERROR] [disk.rs:88] ["fail-fast probe: disk still not responsive"] [thread_id=0x5]'
            means: 'symptom Symptom:disk_slow What:probe'
      - text: failed to inspect disk io latency
        sign: disk_slow
        what: probe
        unverified: true
      - text: 'get disk stat for {what} failed'
        sign: storage_broken
        unverified: true
      - text: 'get auxiliary disk stat for {what} failed'
        sign: storage_broken
        unverified: true

      # Damage.
      - text: detected damaged regions overlapping damaged file ranges
        sign: storage_broken
        trouble: corrupted
        what: region
        samples:
          - line: '[2025/02/11 08:14:02.551 +00:00] [WARN] [store.rs:990] ["detected damaged regions overlapping damaged file ranges"] [thread_id=0x5]'
            means: 'symptom Symptom:storage_broken corrupted What:region'
      - text: mark the region damaged on applying snapshot
        sign: storage_broken
        trouble: corrupted
        what: region
        unverified: true
      - text: Damaged region overlapped and reject to create peer
        sign: storage_broken
        trouble: corrupted
        what: region
        unverified: true
      - text: failed to pass block checksum verification
        sign: storage_broken
        trouble: corrupted
        what: snapshot
        unverified: true
      - text: snapshot is corrupted, will rebuild
        sign: snapshot_send_failed
        trouble: corrupted
        samples:
          - line: '[2025/02/11 08:14:02.551 +00:00] [ERROR] [snap.rs:853] ["snapshot is corrupted, will rebuild"] [err="Other(\"checksum\")"] [region_id=40] [thread_id=0x5]'
            means: 'symptom Text:"Other(\"checksum\")" Symptom:snapshot_send_failed corrupted'
            group: region-40
      - text: corrupted snapshot detected, generate again
        sign: snapshot_send_failed
        trouble: corrupted
        unverified: true
      - text: failed to decode snapshot, it may be corrupted
        sign: storage_broken
        trouble: corrupted
        what: snapshot
        unverified: true
      - text: failed to load snapshot
        sign: storage_broken
        what: snapshot
        unverified: true
      - text: 'failed to generate snap!!!'
        sign: snapshot_send_failed
        cases: *disk-error
        samples:
          - line: '[2025/02/11 08:14:02.551 +00:00] [ERROR] [snap_gen.rs:147] ["failed to generate snap!!!"] [err="Io(Os { code: 5, kind: Uncategorized, message: \"Input/output error\" })"] [region_id=40] [thread_id=0x5]'
            means: 'symptom Text:"Io(Os { code: 5, kind: Uncategorized, message: \"Input/output error\" })" Symptom:storage_broken disk_broken What:snapshot'
            group: region-40
      - text: failed to generate snapshot
        sign: snapshot_send_failed
        cases: *disk-error
        unverified: true
      - text: schedule snapshot failed
        sign: snapshot_send_failed
        cases: *disk-error
        unverified: true
      - text: failed to apply snapshot
        sign: storage_broken
        what: snapshot
        unverified: true
      - text: apply tablet snapshot completely
        sign: snapshot_applied
        unverified: true
      - text: received all tablet snapshot file
        sign: snapshot_arrived
        unverified: true
      - text: begin to send snapshot file
        sign: snapshot_sent
        unverified: true
      - text: reporting snapshot to peer fails
        sign: snapshot_send_failed
        keys: {to_peer_id: peer=tikv-peer-, to_store_id: peer=store-}
        unverified: true
      - text: 'Too many sending snapshot tasks, drop Send Snap[to: {peer=store-:int}'
        sign: snapshot_send_failed
        trouble: buffer_full
        samples:
          - line: '[2025/02/11 08:14:02.551 +00:00] [WARN] [tablet_snap.rs:942] ["Too many sending snapshot tasks, drop Send Snap[to: 4, snap: 40_7_4410]"] [thread_id=0x5]'
            means: 'symptom Symptom:snapshot_send_failed buffer_full Peer:store-4'
      - text: Too many sending snapshot tasks, drop Send Snap
        sign: snapshot_send_failed
        trouble: buffer_full
        unverified: true

      # A majority was lost, and an operator makes a minority go on.
      - text: Unsafe recovery, enter pre force leader state
        sign: quorum_lost
        what: unsafe recovery
        unverified: true
      - text: Unsafe recovery, enter force leader state
        sign: quorum_lost
        what: unsafe recovery
        samples:
          - line: '[2025/02/11 08:14:02.551 +00:00] [INFO] [force_leader.rs:146] ["Unsafe recovery, enter force leader state"] [region_id=40] [peer_id=43] [thread_id=0x5]'
            means: 'symptom Symptom:quorum_lost Self:tikv-peer-43 What:unsafe recovery'
            group: region-40
      - text: exit force leader state
        sign: membership
        what: unsafe recovery
        samples:
          - line: '[2025/02/11 08:14:02.551 +00:00] [INFO] [force_leader.rs:203] ["exit force leader state"] [region_id=40] [peer_id=43] [thread_id=0x5]'
            means: 'symptom Symptom:membership Self:tikv-peer-43 What:unsafe recovery'
            group: region-40
      - text: Unsafe recovery, demoting failed voters
        sign: membership
        what: unsafe recovery
        unverified: true
      - text: Unsafe recovery, demoting failed voters failed
        sign: membership_refused
        what: unsafe recovery
        unverified: true

      # The process, and PD.
      - text: 'receive signal {}, starting graceful shutdown'
        sign: stopping
        quote: true
        samples:
          - line: '[2025/02/11 08:14:02.551 +00:00] [INFO] [signal_handler.rs:44] ["receive signal 15, starting graceful shutdown..."] [thread_id=0x5]'
            means: 'symptom Text:"receive signal 15, starting graceful shutdown..." Symptom:stopping'
      - text: 'Graceful shutdown timeout reached with {count:int} leaders remaining'
        sign: transfer_failed
        trouble: timed_out
        what: shutdown
        unverified: true
      - text: 'send raft msg to raft store fail: {err}'
        sign: overload
        cases: [{if: {err: ['{}due to full{}', '{}Full{}']}, raises: tikv/queue-full}]
        what: raftstore
        unverified: true
      - text: connect pd failed
        sign: link_down
        raises: tikv/pd-unreachable
        way: out
        what: PD
        keys: *pd-fields
        samples:
          - line: '[2025/02/11 08:14:02.551 +00:00] [ERROR] [util.rs:698] ["connect pd failed"] [endpoints=10.7.0.4:2379] [error="Grpc(RpcFailure(RpcStatus { code: 14-UNAVAILABLE, message: \"no route to host\", details: [] }))"] [thread_id=0x5]'
            means: 'symptom Text:"10.7.0.4:2379" Symptom:link_down no_route out What:PD Condition:tikv/pd-unreachable'
      - text: failed to connect pd
        sign: link_down
        raises: tikv/pd-unreachable
        way: out
        what: PD
        keys: *pd-fields
        unverified: true
      - text: failed to reconnect pd
        sign: link_down
        raises: tikv/pd-unreachable
        way: out
        what: PD
        keys: *pd-fields
        samples:
          - line: '[2025/02/11 08:14:02.551 +00:00] [WARN] [util.rs:562] ["failed to reconnect pd"] [err="Grpc(RpcFailure(RpcStatus { code: 14-UNAVAILABLE, message: \"connection refused\", details: [] }))"] [thread_id=0x5]'
            means: 'symptom Text:"Grpc(RpcFailure(RpcStatus { code: 14-UNAVAILABLE, message: \"connection refused\", details: [] }))" Symptom:link_down refused out What:PD Condition:tikv/pd-unreachable'
      - text: failed to connect to PD member
        sign: link_down
        raises: tikv/pd-unreachable
        way: out
        what: PD
        keys: *pd-fields
        unverified: true
      - text: validate PD endpoints failed
        sign: link_down
        raises: tikv/pd-unreachable
        way: out
        what: PD
        keys: *pd-fields
        unverified: true
      - text: Graceful shutdown completed
        sign: stopping
        unverified: true
      - text: HealthChecker shutdown complete
        sign: noise
        unverified: true
      - text: 'fail to send {:name} peer message for recovery'
        sign: noise
        unverified: true
      - text: force report store heartbeat failed
        sign: link_down
        way: out
        what: PD
        unverified: true
      - text: unexpected request with different cluster id is received
        sign: peer_refused
        trouble: cluster_mismatch
        unverified: true
      - text: store id not match
        sign: peer_refused
        raises: tikv/other-store
        trouble: peer_mismatch
        keys: {my_store_id: self=store-, to_store_id: text}
        samples:
          - line: '[2025/02/11 08:14:02.551 +00:00] [ERROR] [service.rs:680] ["store id not match"] [to_store_id=4] [my_store_id=9]'
            means: 'symptom Text:"4" Symptom:peer_refused peer_mismatch Self:store-9 Condition:tikv/other-store'

      # Members and commands.
      - text: failed to apply conf change
        sign: membership_refused
        unverified: true
      - text: can't add duplicated peer
        sign: membership_refused
        unverified: true
      - text: ignore remove unmatched peer
        sign: membership_refused
        unverified: true
      - text: remove missing peer
        sign: membership_refused
        unverified: true
      - text: can't remove voter directly
        sign: membership_refused
        unverified: true
      - text: raft step error
        sign: noise
        unverified: true
      - text: execute raft command
        sign: noise
        unverified: true
      - text: not leader, skip
        sign: noise
        unverified: true
      - text: '{} handle timeout {}'
        sign: loop_slow
        applies: {message: '[store {}'}
        read: {takes: ['{ms:int}', '{dur}']}
        unverified: true

      # Regions and snapshots that come and go.
      - text: TiKV running in Snapshot Recovery Mode
        sign: noise
        unverified: true
      - text: All leaders evicted, completing graceful shutdown
        sign: noise
        unverified: true
      - text: Waiting for leader eviction
        sign: noise
        unverified: true
      - text: 'check: raftdb-path'
        sign: noise
        unverified: true
      - text: peer not found, ignore snapshot status
        sign: noise
        unverified: true
      - text: cancel generating snapshot because it's already destroyed
        sign: noise
        unverified: true
      - text: delay generating snapshot as there are still dirty data
        sign: noise
        unverified: true
      - text: requesting new snapshot
        sign: noise
        unverified: true
      - text: snapshot epoch is stale
        sign: noise
        unverified: true
      - text: snapshot is canceled
        sign: noise
        unverified: true
      - text: snapshot is staled, skip
        sign: noise
        unverified: true
      - text: The raft log replay completed
        sign: noise
        unverified: true
      - text: step down in force leader state
        sign: noise
        unverified: true
      - text: removing or demoting leader
        sign: noise
        unverified: true
      - text: 'Unsafe recovery, {}'
        sign: noise
        unverified: true
      - text: skip exiting force leader state
        sign: noise
        unverified: true
      - text: heartbeat sender and receiver are stale, refreshing
        sign: noise
        unverified: true
      - text: PD client refresh region heartbeat
        sign: noise
        unverified: true
      - text: updating commit index
        sign: noise
        unverified: true
      - text: applied index is larger than recorded commit index
        sign: noise
        unverified: true
      - text: failed to find peer
        sign: noise
        unverified: true
      - text: finish clear peer meta
        sign: noise
        unverified: true
      - text: 'stale peer is {} snapshot, will destroy next time'
        sign: noise
        unverified: true
      - text: 'notify leader the {} is available'
        sign: noise
        unverified: true
      - text: meta changed in applying snapshot
        sign: noise
        unverified: true
      - text: failed to encode transfer leader context
        sign: noise
        unverified: true
      - text: not ready to transfer leader, transferee has an unapplied conf change
        sign: noise
        unverified: true
      - text: leadership changed, aborting syncer because required
        sign: noise
        unverified: true
      - text: 'snapshot {:name} wait apply {}'
        sign: noise
        unverified: true
      - text: failed to load existent snapshot meta when try to build snapshot
        sign: noise
        unverified: true
      - text: failed to delete snapshot
        sign: noise
        unverified: true
      - text: failed to delete corrupted snapshot
        sign: noise
        unverified: true
      - text: 'set_snapshot_meta total cf files count: {}'
        sign: noise
        unverified: true
      - text: stale deregister snapshot
        sign: noise
        unverified: true
      - text: skip to delete snapshot
        sign: noise
        unverified: true
      - text: delete snapshot failed
        sign: noise
        unverified: true
      - text: Election timeout ticks needs to be same across all the cluster
        sign: noise
        unverified: true
      - text: local region epoch is greater the region epoch in PD
        sign: noise
        unverified: true
      - text: 'send StoreMsg::GcSnapshotFinish failed'
        sign: noise
        unverified: true
      - text: failed to notify snap result, leadership may have changed
        sign: noise
        unverified: true
      - text: this peer is never vote before or pending remove
        sign: noise
        unverified: true
      - text: target peer id is smaller, msg maybe stale
        sign: noise
        unverified: true
      - text: snapshot doesn't contain to peer, skip
        sign: noise
        unverified: true
      - text: atomic snapshot is applying, skip
        sign: noise
        unverified: true
      - text: source region destroy due to target region's snapshot
        sign: noise
        unverified: true
      - text: skip destroy uninitialized peer
        sign: noise
        unverified: true
      - text: peer has destroyed, clean up for incoming overlapped snapshot
        sign: noise
        unverified: true
      - text: 'the local target peer {}'
        sign: noise
        unverified: true
      - text: failed to load target peer's RegionLocalState
        sign: noise
        unverified: true
      - text: region changed after persisting snapshot
        sign: noise
        unverified: true
      - text: failed to request snapshot
        sign: noise
        unverified: true
      - text: tombstone peer receives a stale message
        sign: noise
        unverified: true
      - text: send check stale peer response message failed
        sign: noise
        unverified: true
      - text: 'ServerReadiness: Raft pending peers have caught up applying logs'
        sign: noise
        unverified: true
      - text: target region is not found, drop proposals
        sign: noise
        unverified: true
      - text: region is removed before taking snapshot
        sign: noise
        unverified: true
      - text: snapshot generated
        sign: noise
        unverified: true
      - text: begin to receive tablet snapshot files
        sign: noise
        unverified: true
      - text: receive tablet snapshot aborted
        sign: noise
        unverified: true
      - text: snapshot file already exists, skip receiving
        sign: noise
        unverified: true
      - text: call CheckLeader failed
        sign: noise
        unverified: true
      - text: required to send detailed report in the next heartbeat
        sign: noise
        unverified: true
      - text: asked to delete peer
        sign: noise
        unverified: true
      - text: creating a peer
        sign: noise
        unverified: true
      - text: transfer leader with pending conf on current leader
        sign: noise
        samples:
          - line: '[2025/02/11 08:14:02.551 +00:00] [INFO] [peer.rs:4203] ["transfer leader with pending conf on current leader"] [region_id=40] [peer_id=43] [thread_id=0x5]'
            means: 'symptom Symptom:noise Self:tikv-peer-43'
            group: region-40
      - text: raftstore.max-entry-cache-warmup-duration is too large
        sign: noise
        unverified: true

      # A process begins and ends.
      - text: Welcome to TiKV
        sign: started
        unverified: true
      - text: start raft store thread
        sign: self
        keys: {store_id: self=store-}
        samples:
          - line: '[2020/08/14 11:08:20.056 +08:00] [INFO] [node.rs:386] ["start raft store thread"] [store_id=7]'
            means: 'symptom Symptom:self Self:store-7'
      - text: start store
        sign: started
        keys: {store_id: self=store-}
        samples:
          - line: '[2020/08/14 11:08:20.056 +08:00] [INFO] [store.rs:942] ["start store"] [takes=109.632µs] [merge_count=0] [applying_count=0] [tombstone_count=0] [region_count=0] [store_id=7]'
            means: 'symptom Symptom:started Self:store-7'
      - text: put store to PD
        sign: self
        hook: readTiKVStore
        samples:
          - line: '[2020/08/14 11:08:20.054 +08:00] [INFO] [node.rs:173] ["put store to PD"] [store="id: 7 address: \"127.0.0.1:10929\" labels { key: \"host\" value: \"tikv3\" } version: \"4.1.0-alpha\" status_address: \"127.0.0.1:20183\" git_hash: \"df2fab45b19b5d067ff55ff5074819c50eef3ea2\" start_timestamp: 1597374500 deploy_path: \"/Users/x/work/tikv/target/debug\""]'
            means: 'symptom Symptom:self Self:store-7=127.0.0.1:10929'
      - text: associated store labels
        sign: noise
        samples:
          - line: '[2020/08/14 11:08:20.056 +08:00] [INFO] [replication_mode.rs:51] ["associated store labels"] [labels="[key: \"host\" value: \"tikv3\"]"] [store_id=7]'
            means: 'symptom Symptom:noise'
      - text: TiKV is ready to serve
        sign: serving
        samples:
          - line: '[2020/08/14 11:08:20.081 +08:00] [INFO] [server.rs:244] ["TiKV is ready to serve"]'
            means: 'symptom Symptom:serving'
      - text: 'receive signal {}, stopping server'
        sign: stopping
        quote: true
        samples:
          - line: '[2024/05/06 10:11:13.000 +00:00] [INFO] [signal_handler.rs:21] ["receive signal 15, stopping server..."]'
            means: 'symptom Text:"receive signal 15, stopping server..." Symptom:stopping'
      - text: stop raft store thread
        sign: stopping
        keys: {store_id: self=store-}
        quote: true
        unverified: true
      - text: '[region {group=region-:int}] {self=tikv-peer-:int} unexpected raft log index: last_index {last:int} < applied_index {index:int}'
        sign: died
        quote: true
        samples:
          - line: '[2024/05/06 10:11:12.123 +00:00] [FATAL] [lib.rs:509] ["[region 20] 22 unexpected raft log index: last_index 5 < applied_index 7"] [backtrace=x]'
            means: 'symptom Index:7 Last:5 Text:"[region 20] 22 unexpected raft log index: last_index 5 < applied_index 7" Symptom:died Self:tikv-peer-22'
            group: region-20
      - text: '{} unexpected raft log index: last_index {last:int} < applied_index {index:int}'
        sign: died
        quote: true
        unverified: true
      - text: 'cluster ID mismatch, local {} != remote {}'
        sign: died
        trouble: cluster_mismatch
        quote: true
        unverified: true

      # Leaders and proposals.
      - text: 'leader missing longer than {}_leader_missing_duration'
        sign: leader_lost
        keys: {expect: dur}
        samples:
          - line: '[2024/05/06 10:11:13.000 +00:00] [WARN] [peer.rs:700] ["leader missing longer than abnormal_leader_missing_duration"] [expect=10m] [peer_id=12] [region_id=10]'
            means: 'symptom Duration:10m0s Symptom:leader_lost Self:tikv-peer-12'
            group: region-10
      - text: '[region {group=region-:int}] {self=tikv-peer-:int} leader missing longer than {}_leader_missing_duration {dur:word}'
        sign: leader_lost
        samples:
          - line: '2018/02/11 08:14:02.551 WARN store.rs:2816: [region 14] 15 leader missing longer than abnormal_leader_missing_duration 600s'
            means: 'symptom Duration:10m0s Symptom:leader_lost Self:tikv-peer-15'
            group: region-14
      - text: found long uncommitted proposals
        sign: commit_stuck
        keys: {progress: text}
        read: {cache_first_index: ['Some({index})', '{index}']}
        samples:
          - line: '[2024/05/06 10:12:13.004 +00:00] [WARN] [peer.rs:3380] ["found long uncommitted proposals"] [next_turn_threshold=20s] [cache_first_index=Some(93)] [progress="[(12, 0, 120), (13, 0, 92), (14, 0, 92)]"] [peer_id=12] [region_id=10]'
            means: 'symptom Index:93 Text:"[(12, 0, 120), (13, 0, 92), (14, 0, 92)]" Symptom:commit_stuck Self:tikv-peer-12'
            group: region-10
      - text: skip proposal
        sign: request_failed
        what: proposal
        unverified: true
      - text: failed to propose
        sign: request_failed
        what: proposal
        unverified: true
      - text: entry is too large
        sign: request_failed
        trouble: too_large
        what: proposal
        unverified: true
      - text: 'min_matched < min_committed, this is likely caused by disk IO jitters'
        sign: append_slow
        quote: true
        samples:
          - line: '[2024/05/06 10:11:13.000 +00:00] [WARN] [peer.rs:3000] ["min_matched < min_committed, this is likely caused by disk IO jitters"] [min_committed=93] [min_matched=90] [peer_id=12] [region_id=10]'
            means: 'symptom Text:"min_matched < min_committed, this is likely caused by disk IO jitters" Symptom:append_slow Self:tikv-peer-12'
            group: region-10
      - text: become follower for new logs
        sign: noise
        unverified: true
      - text: transfer leader
        sign: transfer
        hook: readTiKVPeer
        samples:
          - line: '[2024/05/06 10:11:13.000 +00:00] [INFO] [peer.rs:3000] ["transfer leader"] [peer="id: 13 store_id: 4"] [peer_id=12] [region_id=10]'
            means: 'symptom Symptom:transfer Self:tikv-peer-12 Peer:tikv-peer-13=store-4'
            group: region-10
      - text: reject transferring leader
        sign: transfer_failed
        keys: {reason: text}
        hook: readTiKVRecipient
        unverified: true
      - text: reject to transfer leader
        sign: transfer_failed
        keys: {reason: text}
        hook: readTiKVRecipient
        unverified: true
      - text: ack transfer leader
        sign: noise
        unverified: true
      - text: try to transfer leader
        sign: noise
        unverified: true
      - text: Removing or demoting leader
        sign: noise
        unverified: true
      - text: leader lease is expired
        sign: noise
        unverified: true
      - text: becomes leader with lease
        sign: noise
        unverified: true
      - text: update leader info
        sign: noise
        unverified: true
      - text: execute admin command
        sign: noise
        samples:
          - line: '[2020/08/14 11:08:30.882 +08:00] [INFO] [apply.rs:1261] ["execute admin command"] [command="cmd_type: ChangePeer change_peer { peer { id: 8 store_id: 7 } }"] [index=12] [term=8] [peer_id=8] [region_id=2]'
            means: 'symptom Term:8 Symptom:noise Self:tikv-peer-8'
            group: region-2

      # Members of a region. PD moves peers all the time.
      - text: replicate peer
        sign: noise
        samples:
          - line: '[2020/08/14 11:08:30.130 +08:00] [INFO] [peer.rs:219] ["replicate peer"] [peer_id=8] [region_id=2]'
            means: 'symptom Symptom:noise Self:tikv-peer-8'
            group: region-2
      - text: create peer
        sign: noise
        unverified: true
      - text: destroy peer
        sign: noise
        unverified: true
      - text: begin to destroy
        sign: noise
        unverified: true
      - text: peer destroy itself
        sign: noise
        unverified: true
      - text: target peer id is larger, destroying self
        sign: noise
        unverified: true
      - text: stale delegate detected, skip
        sign: noise
        unverified: true
      - text: add peer successfully
        sign: member_added
        hook: readTiKVPeer
        samples:
          - line: '[2020/08/14 11:08:30.882 +08:00] [INFO] [apply.rs:1648] ["add peer successfully"] [region="id: 2 region_epoch { conf_ver: 4 version: 1 } peers { id: 3 store_id: 1 } peers { id: 6 store_id: 5 } peers { id: 8 store_id: 7 is_learner: true }"] [peer="id: 8 store_id: 7"] [peer_id=8] [region_id=2]'
            means: 'symptom Symptom:member_added Self:tikv-peer-8=store-7 Peer:tikv-peer-8=store-7'
            group: region-2
      - text: add learner successfully
        sign: member_added
        what: learner
        hook: readTiKVPeer
        unverified: true
      - text: remove peer successfully
        sign: member_removed
        hook: readTiKVPeer
        unverified: true
      - text: conf change successfully
        sign: membership
        hook: readTiKVCurrentRegion
        unverified: true
      - text: exec ConfChange
        sign: noise
        unverified: true
      - text: propose conf change peer
        sign: noise
        unverified: true
      - text: notify pd with change peer region
        sign: noise
        unverified: true
      - text: there is a pending conf change, try later
        sign: membership_refused
        quote: true
        unverified: true
      - text: rejects unsafe conf chang
        sign: membership_refused
        quote: true
        unverified: true

      # Between stores.
      - text: resolve store address ok
        sign: peer
        keys: {store_id: peer=store-, addr: peer}
        samples:
          - line: '[2020/08/14 11:08:30.133 +08:00] [INFO] [transport.rs:145] ["resolve store address ok"] [addr=127.0.0.1:10927] [store_id=1]'
            means: 'symptom Symptom:peer Peer:127.0.0.1:10927=store-1'
      - text: resolve store address failed
        sign: link_down
        way: out
        what: address
        keys: {store_id: peer=store-}
        samples:
          - line: '[2024/05/06 10:11:13.000 +00:00] [ERROR] [raft_client.rs:800] ["resolve store address failed"] [err_code=KV:Unknown] [err="Other(\"store 4 has been removed\")"] [store_id=4]'
            means: 'symptom Text:"Other(\"store 4 has been removed\")" Symptom:link_down peer_removed out Peer:store-4 What:address'
      - text: store is not found in PD, retrying resolve
        sign: link_down
        trouble: address_unknown
        way: out
        what: address
        keys: {store_id: peer=store-}
        unverified: true
      - text: 'server: new connection with tikv endpoint'
        sign: peer
        keys: {store_id: peer=store-, addr: peer}
        samples:
          - line: '[2020/08/14 11:08:30.133 +08:00] [INFO] [raft_client.rs:49] ["server: new connection with tikv endpoint"] [addr=127.0.0.1:10927]'
            means: 'symptom Symptom:peer Peer:127.0.0.1:10927'
      - text: connection established
        sign: link_up
        way: out
        keys: *store-fields
        unverified: true
      - text: wait connect timeout
        sign: link_down
        trouble: timed_out
        way: out
        keys: *store-fields
        samples:
          - line: '[2024/05/06 10:12:14.000 +00:00] [WARN] [raft_client.rs:920] ["wait connect timeout"] [addr=10.0.0.3:20160] [store_id=3]'
            means: 'symptom Symptom:link_down timed_out out Peer:10.0.0.3:20160=store-3'
      - text: connection aborted
        sign: link_down
        way: out
        keys: *store-fields
        samples:
          - line: '[2024/05/06 10:12:14.000 +00:00] [WARN] [raft_client.rs:585] ["connection aborted"] [addr=10.0.0.3:20160] [receiver_err="Some(RpcFailure(RpcStatus { code: 14-UNAVAILABLE, message: \"failed to connect to all addresses\", details: [] }))"] [sink_error="Some(RpcFinished(Some(RpcStatus { code: 14-UNAVAILABLE, message: \"Connection timed out\", details: [] })))"] [store_id=3]'
            means: 'symptom Text:"Some(RpcFinished(Some(RpcStatus { code: 14-UNAVAILABLE, message: \"Connection timed out\", details: [] })))" Symptom:link_down timed_out out Peer:10.0.0.3:20160=store-3'
      - text: connection abort
        sign: link_down
        way: out
        keys: *store-fields
        unverified: true
      - text: connection fail
        sign: link_down
        way: out
        keys: *store-fields
        unverified: true
      - text: connection close
        sign: noise
        keys: *store-fields
        unverified: true
      - text: channel is unavailable, failed to schedule snapshot
        sign: snapshot_send_failed
        keys: *store-fields
        unverified: true
      - text: broadcasting unreachable
        sign: link_down
        way: out
        keys: {store_id: self=store-, unreachable_store_id: peer=store-}
        samples:
          - line: '[2024/05/06 10:12:14.100 +00:00] [INFO] [store.rs:2512] ["broadcasting unreachable"] [unreachable_store_id=3] [store_id=1]'
            means: 'symptom Symptom:link_down out Self:store-1 Peer:store-3'
      - text: RPC batch_raft fail
        sign: link_down
        way: out
        keys: *store-fields
        unverified: true
      - text: RPC raft fail
        sign: link_down
        way: out
        keys: *store-fields
        unverified: true
      - text: batch_raft RPC finally fail
        sign: link_down
        way: out
        keys: *store-fields
        unverified: true
      - text: raft RPC finally fail
        sign: link_down
        way: out
        keys: *store-fields
        unverified: true
      - text: batch_raft/raft RPC finally fail
        sign: link_down
        way: out
        keys: *store-fields
        unverified: true
      - text: failed to send msg to other peer
        sign: send_dropped
        way: out
        keys: {target_peer_id: peer=tikv-peer-, target_store_id: peer=store-}
        unverified: true
      - text: handle raft message err
        sign: peer_refused
        way: in
        keys: {from_peer_id: peer=tikv-peer-, from_store_id: peer=store-, msg_region_id: group=region-, msg_type: type}
        samples:
          - line: '[2024/05/06 10:11:13.000 +00:00] [WARN] [store.rs:600] ["handle raft message err"] [err_code=KV:Raftstore:RegionNotFound] [err="RegionNotFound(10, None)"] [msg_type=MsgAppend] [msg_region_id=10] [from_peer_id=13] [from_store_id=4]'
            means: 'symptom Type:MsgApp Text:"RegionNotFound(10, None)" Symptom:peer_refused unclear in Peer:tikv-peer-13=store-4'
            group: region-10
      - text: send raft msg
        sign: noise
        samples:
          - line: '[2024/05/06 10:11:13.003 +00:00] [DEBUG] [peer.rs:1952] ["send raft msg"] [disk_usage=Normal] [to=13] [msg_size=64] [msg_type=MsgAppend] [peer_id=12] [region_id=10]'
            means: 'symptom Symptom:noise Self:tikv-peer-12'
            group: region-10
      - text: handle raft message
        sign: noise
        keys: {err: '-'}
        samples:
          - line: '[2024/05/06 10:11:13.004 +00:00] [DEBUG] [peer.rs:2864] ["handle raft message"] [is_initialized_peer=true] [to_peer_id=13] [from_peer_id=12] [message_type=MsgAppend] [peer_id=13] [region_id=10]'
            means: 'symptom Symptom:noise Self:tikv-peer-13'
            group: region-10
      - text: dispatch raft msg from gRPC to raftstore fail
        sign: peer_refused
        way: in
        unverified: true
      - text: 'KvService::{} send response fail'
        sign: link_down
        way: in
        unverified: true
      - text: batch_raft RPC is called, new gRPC stream established
        sign: link_up
        way: in
        keys: {source_store_id: peer=store-}
        samples:
          - line: '[2020/08/14 11:08:30.129 +08:00] [INFO] [kv.rs:615] ["batch_raft RPC is called, new gRPC stream established"]'
            means: 'symptom Symptom:link_up in'
      - text: raft RPC is called, new gRPC stream established
        sign: link_up
        way: in
        keys: {source_store_id: peer=store-}
        unverified: true
      - text: store not match, ignore it
        sign: peer_refused
        raises: tikv/other-store
        trouble: peer_mismatch
        way: in
        keys: {store_id: self=store-}
        unverified: true
      - text: missing epoch in raft message, ignore it
        sign: noise
        unverified: true
      - text: raft message is stale
        sign: noise
        unverified: true
      - text: failed to look up recipient peer
        sign: noise
        unverified: true
      - text: 'Handshake failed with fatal error {err}'
        sign: link_down
        cases: [{if: {trouble: unclear}, trouble: tls_other}]
        samples:
          - line: '[2024/05/06 10:11:13.000 +00:00] [ERROR] [<unknown>] ["Handshake failed with fatal error SSL_ERROR_SSL: error:1000007d:SSL routines:OPENSSL_internal:CERTIFICATE_VERIFY_FAILED."]'
            means: 'symptom Text:"SSL_ERROR_SSL: error:1000007d:SSL routines:OPENSSL_internal:CERTIFICATE_VERIFY_FAILED." Symptom:link_down tls_other'
      - text: PD failed to respond
        sign: request_failed
        what: PD
        unverified: true
      - text: request failed, retry
        sign: request_failed
        what: PD
        unverified: true

      # Snapshots.
      - text: requesting snapshot
        sign: noise
        unverified: true
      - text: start sending snapshot
        sign: snapshot_sent
        keys: *snapshot-fields
        unverified: true
      - text: sent snapshot
        sign: snapshot_sent
        keys: *snapshot-fields
        unverified: true
      - text: scan snapshot
        sign: noise
        unverified: true
      - text: saving snapshot file
        sign: snapshot_arrived
        samples:
          - line: '[2020/08/14 11:08:30.155 +08:00] [INFO] [snap.rs:224] ["saving snapshot file"] [file=/Users/x/db3/snap/rev_2_8_11_(default|lock|write).sst] [snap_key=2_8_11]'
            means: 'symptom Symptom:snapshot_arrived'
      - text: saving all snapshot files
        sign: snapshot_arrived
        unverified: true
      - text: report snapshot status
        sign: snapshot_sent
        cases: [{if: {status: '{}Fail{}'}, sign: snapshot_send_failed}]
        hook: readTiKVRecipient
        samples:
          - line: '[2024/05/06 10:11:13.000 +00:00] [INFO] [peer.rs:3000] ["report snapshot status"] [status=Failure] [to="id: 13 store_id: 4"] [peer_id=12] [region_id=10]'
            means: 'symptom Symptom:snapshot_send_failed Self:tikv-peer-12 Peer:tikv-peer-13=store-4'
            group: region-10
      - text: begin to apply snapshot
        sign: snapshot_arrived
        samples:
          - line: '[2020/08/14 11:08:30.169 +08:00] [INFO] [peer_storage.rs:1079] ["begin to apply snapshot"] [peer_id=8] [region_id=2]'
            means: 'symptom Symptom:snapshot_arrived Self:tikv-peer-8'
            group: region-2
      - text: begin apply snap data
        sign: noise
        unverified: true
      - text: apply new data
        sign: noise
        unverified: true
      - text: apply snapshot with state ok
        sign: snapshot_applied
        read: {state: '{}applied_index: {index:int}{}'}
        samples:
          - line: '[2020/08/14 11:08:30.169 +08:00] [INFO] [peer_storage.rs:1122] ["apply snapshot with state ok"] [state="applied_index: 11 truncated_state { index: 11 term: 8 }"] [region="id: 2 region_epoch { conf_ver: 4 version: 1 } peers { id: 3 store_id: 1 } peers { id: 6 store_id: 5 } peers { id: 8 store_id: 7 is_learner: true }"] [peer_id=8] [region_id=2]'
            means: 'symptom Index:11 Symptom:snapshot_applied Self:tikv-peer-8=store-7'
            group: region-2
      - text: snapshot is applied
        sign: membership
        hook: readTiKVRegion
        samples:
          - line: '[2020/08/14 11:08:30.170 +08:00] [INFO] [peer.rs:2766] ["snapshot is applied"] [region="id: 2 region_epoch { conf_ver: 4 version: 1 } peers { id: 3 store_id: 1 } peers { id: 6 store_id: 5 } peers { id: 8 store_id: 7 is_learner: true }"] [peer_id=8] [region_id=2]'
            means: 'symptom Config:voters=(3 6) learners=(8) Symptom:membership Self:tikv-peer-8=store-7'
            group: region-2
      - text: snapshot is persisted
        sign: noise
        unverified: true
      - text: snapshot is stale, generate again
        sign: noise
        unverified: true
      - text: too many recving snapshot tasks, ignore
        sign: overload
        what: snapshots
        unverified: true
      - text: 'too many sending snapshot tasks, drop Send Snap[to: {peer=store-:int}'
        sign: snapshot_send_failed
        trouble: buffer_full
        unverified: true
      - text: too many sending snapshot tasks, drop Send Snap
        sign: snapshot_send_failed
        trouble: buffer_full
        unverified: true
      - text: failed to send snap
        sign: snapshot_send_failed
        way: out
        keys: *snapshot-fields
        samples:
          - line: '[2024/05/06 10:11:13.000 +00:00] [WARN] [snap.rs:700] ["failed to send snap"] [err="Grpc(RpcFailure(RpcStatus { code: 14-UNAVAILABLE, message: \"Socket closed\", details: [] }))"] [region_id=10] [to_addr=10.0.0.3:20160]'
            means: 'symptom Text:"Grpc(RpcFailure(RpcStatus { code: 14-UNAVAILABLE, message: \"Socket closed\", details: [] }))" Symptom:snapshot_send_failed closed out Peer:10.0.0.3:20160'
            group: region-10
      - text: failed to recv snapshot
        sign: snapshot_send_failed
        way: in
        unverified: true
      - text: failed to try generating snapshot
        sign: snapshot_send_failed
        unverified: true
      - text: 'failed to apply snap!!!'
        sign: storage_broken
        what: snapshot
        unverified: true
      - text: applying snapshot is aborted
        sign: noise
        unverified: true
      - text: '{} applying snapshot failed'
        sign: storage_broken
        what: snapshot
        unverified: true

      # What is slow, and what is broken.
      - text: '[store {self=store-:int}] async write too slow, {text}'
        sign: disk_slow
        what: raft log
        read: {takes: ['{ms:int}', '{dur}']}
        samples:
          - line: '[2024/05/06 10:13:14.000 +00:00] [WARN] [write.rs:812] ["[store 1] async write too slow, write_kv: 0s, write_raft: 2.1s, send: 0s, callback: 0s thread: store-writer-0"] [takes=2103]'
            means: 'symptom Duration:2.103s Text:"write_kv: 0s, write_raft: 2.1s, send: 0s, callback: 0s thread: store-writer-0" Symptom:disk_slow Self:store-1 What:raft log'
      - text: '[store {self=store-:int}] handle {} store messages'
        sign: loop_slow
        read: {takes: ['{ms:int}', '{dur}']}
        unverified: true
      - text: '[region {group=region-:int}] {self=tikv-peer-:int} handle {} peer messages'
        sign: loop_slow
        read: {takes: ['{ms:int}', '{dur}']}
        unverified: true
      - text: '[region {group=region-:int}] {self=tikv-peer-:int} handle ready {count:int} committed entries'
        sign: apply_slow
        read: {takes: ['{ms:int}', '{dur}']}
        samples:
          - line: '[2024/05/06 10:11:13.000 +00:00] [WARN] [peer.rs:700] ["[region 10] 12 handle ready 731 committed entries"] [takes=1840]'
            means: 'symptom Count:731 Duration:1.84s Symptom:apply_slow Self:tikv-peer-12'
            group: region-10
      - text: '{} handle {} pending peers include {text}'
        sign: loop_slow
        read: {takes: ['{ms:int}', '{dur}']}
        unverified: true
      - text: peer is busy on applying logs
        sign: apply_behind
        keys: {last_commit_idx: commit, last_applied_idx: applied}
        unverified: true
      - text: peer completes applying logs
        sign: noise
        unverified: true
      - text: check store is busy on apply
        sign: noise
        unverified: true
      - text: detected rocksdb background error
        sign: storage_broken
        what: RocksDB
        samples:
          - line: '[2024/05/06 10:11:13.000 +00:00] [WARN] [store.rs:243] ["detected rocksdb background error"] [err="Corruption: block checksum mismatch: stored = 2981909476, computed = 324654415"] [sst=/38457359.sst]'
            means: 'symptom Text:"Corruption: block checksum mismatch: stored = 2981909476, computed = 324654415" Symptom:storage_broken corrupted What:RocksDB'
      - text: raft log is committed
        sign: noise
        unverified: true
      - text: async apply finish
        sign: noise
        unverified: true
      - text: handle raft ready
        sign: noise
        unverified: true
      - text: peer start pending
        sign: noise
        unverified: true
      - text: peer has caught up logs
        sign: noise
        unverified: true
      - text: scheduling raft log gc task
        sign: noise
        unverified: true
    # A fatal line ends the process.
    otherwise:
      sign: died
      applies: {level: fatal, envelope: TiKV log}
      cases:
        - {if: {message: '{}duplicated store address{}'}, sign: id_conflict, raises: tikv/address-registered}
        - {if: {message: 'panic_mark_file {}'}, raises: tikv/panic-mark}
        - {if: {message: '{}maybe another instance is using this directory{}'}, trouble: file_locked}
        - {if: {message: '{}maybe another instance is binding with this address{}'}, trouble: port_in_use}
        - {if: {message: ['invalid configuration{}', 'unknown configuration options{}', 'failed to validate {}config{}']}, raises: bad-config}
      hook: readLastWords
      samples:
        - line: '[2023/12/27 04:42:01.909 +08:00] [FATAL] [lib.rs:509] ["Failed to recover sst file: /38457359.sst, error: file still exists"] [backtrace="   0: tikv_util"] [location=components/x.rs:1] [thread_name=store]'
          means: 'symptom Text:"Failed to recover sst file: /38457359.sst, error: file still exists" Symptom:died What:server'
        - line: '[2024/05/06 10:11:12.123 +00:00] [FATAL] [server.rs:1100] ["failed to start node: Grpc(RpcFailure(RpcStatus { code: 2-UNKNOWN, message: \"duplicated store address: id:4 address:\\\"10.0.0.1:20160\\\" , already registered by id:1\", details: [] }))"]'
          means: 'symptom Text:"failed to start node: Grpc(RpcFailure(RpcStatus { code: 2-UNKNOWN, message: \"duplicated store address: id:4 address:\\\"10.0.0.1:20160\\\" , already registered by id:1\", details: [] }))" Symptom:id_conflict Condition:tikv/address-registered'
