# yaml-language-server: $schema=../../docs/lines.schema.json
shared:
  # With an error of the disk, it is storage that failed.
  disk-error: &disk-error
    - {if: {trouble: [disk_full, disk_broken, corrupted, permission_denied]}, sign: storage_broken}
  # Two servers make several routes to one another, and both close those that are too many.
  route-closed: &route-closed
    - {if: {reason: [Duplicate Route, Route Removed, Server Shutdown]}, sign: noise}
    - {if: {reason: Client Closed, name: '{}'}, trouble: closed}
    - {if: {reason: Client Closed}, sign: noise, clear: trouble}
    - {if: {reason: Stale Connection}, trouble: timed_out}
    - {if: {reason: [Read Error, Write Error]}, trouble: reset}
    - {if: {reason: [Slow Consumer (Pending Bytes), Slow Consumer (Write Deadline)]}, trouble: buffer_full}
    - {if: {reason: TLS Handshake Failure}, trouble: tls_other}
    - {if: {reason: [Authentication Failure, Authentication Timeout, Authentication Expired]}, trouble: permission_denied}
    - {if: {reason: Cluster Name Conflict}, trouble: cluster_mismatch, raises: nats/other-cluster-name}
    - {if: {reason: Duplicate Server Name}, sign: id_conflict}
    - {trouble: unclear}

dialects:
  # nats-server with JetStream. Raft's lines name nodes by ids of eight characters, which are hashes of the servers' names, so that
  # a name tells the id; a stream's and a consumer's lines outside of Raft name their group by account, stream and consumer. Of a
  # route the log often has only its address: one that came in has a passing port, which names nobody.
  - name: NATS
    doc: >-
      nats-server with JetStream, info and debug: the server's life, routes, Raft groups of the metadata, of streams and
      consumers, catching up, storage. Roles and votes need debug.
    family: NATS
    applies: {envelope: NATS log}
    hook: nameNATSServers
    rules:
      # The lines of JetStream about its streams and consumers: who leads them, what they cannot read, apply or place, and what they
      # run out of.
      # Streams and consumers.
      - text: "JetStream cluster new stream leader for '{group}'"
        sign: role
        role: Leader
        samples:
          - line: "[7] 2024/05/06 10:12:12.123458 [INF] JetStream cluster new stream leader for 'ACC > ORDERS'"
            means: 'symptom Role:Leader Symptom:role'
            group: 'ACC > ORDERS'
      - text: "JetStream cluster new consumer leader for '{group}'"
        sign: role
        role: Leader
        samples:
          - line: "[833] 2026/11/25 17:17:40.812106 [INF] JetStream cluster new consumer leader for '$G > ORDERS > billing'"
            means: 'symptom Role:Leader Symptom:role'
            group: '$G > ORDERS > billing'
      - text: "JetStream cluster stream '{group}' has NO quorum, stalled"
        sign: quorum_lost
        samples:
          - line: "[7] 2024/05/06 10:12:12.123456 [WRN] JetStream cluster stream 'ACC > ORDERS' has NO quorum, stalled"
            means: 'symptom Symptom:quorum_lost'
            group: 'ACC > ORDERS'
      - text: "JetStream cluster consumer '{group}' has NO quorum, stalled"
        sign: quorum_lost
        samples:
          - line: "[7] 2024/05/06 10:12:12.123457 [WRN] JetStream cluster consumer 'ACC > ORDERS > C' has NO quorum, stalled."
            means: 'symptom Symptom:quorum_lost'
            group: 'ACC > ORDERS > C'
      - text: "JetStream stream '{group}' has high message lag"
        sign: commit_stuck
        what: backlog
        samples:
          - line: "[7] 2026/03/02 09:10:11.100000 [WRN] JetStream stream '$G > ORDERS' has high message lag"
            means: 'symptom Symptom:commit_stuck What:backlog'
            group: '$G > ORDERS'
      - text: "Catchup for stream '{group}' complete"
        sign: noise
        unverified: true
      - text: "Catchup for stream '{group}' stalled"
        sign: snapshot_send_failed
        raises: nats/catchup-stalls
        way: in
        what: catchup
        samples:
          - line: "[7] 2024/05/06 10:12:12.123459 [WRN] Catchup for stream 'ACC > ORDERS' stalled"
            means: 'symptom Symptom:snapshot_send_failed in What:catchup Condition:nats/catchup-stalls'
            group: 'ACC > ORDERS'
      - text: "Catchup for stream '{group}' errored, {}: {err}"
        sign: snapshot_send_failed
        way: in
        what: catchup
        unverified: true
      - text: "Catchup for stream '{group}' errored: {err} (took {})"
        sign: snapshot_send_failed
        way: in
        what: catchup
        unverified: true
      - text: "Catchup for stream '{group}' was aborted on the remote due to: {text}"
        sign: snapshot_send_failed
        way: in
        what: catchup
        unverified: true
      - text: "Catchup for stream '{group}' skipped, {text}"
        sign: entries_lost
        what: catchup
        unverified: true
      - text: "Resetting stream cluster state for '{group}'"
        sign: log_conflict
        what: reset
        samples:
          - line: "[7] 2024/05/06 10:12:12.123460 [WRN] Resetting stream cluster state for 'ACC > ORDERS'"
            means: 'symptom Symptom:log_conflict What:reset'
            group: 'ACC > ORDERS'
      - text: "Detected bad stream state, resetting '{group}'"
        sign: log_conflict
        what: reset
        unverified: true
      - text: "Detected stream cluster node skew '{group}'"
        sign: noise
        unverified: true
      - text: "Detected consumer cluster node skew '{group}'"
        sign: noise
        unverified: true
      - text: "Error applying stream entries to '{group}': {text}"
        sign: apply_broken
        samples:
          - line: "[6081] 2026/11/25 17:54:11.027467 [ERR] Error applying stream entries to '$G > ORDERS': expected sequence does not match store"
            means: 'symptom Text:"expected sequence does not match store" Symptom:apply_broken'
            group: '$G > ORDERS'
      - text: "Error applying consumer entries to '{group}': {text}"
        sign: apply_broken
        unverified: true
      - text: "Failed to install snapshot for '{group}' {}: {err}"
        sign: storage_broken
        what: snapshot
        samples:
          - line: "[833] 2026/11/25 17:17:54.105666 [WRN] Failed to install snapshot for '$G > ORDERS > billing' [C-R3F-S854nLhs]: store is closed"
            means: 'symptom Text:"store is closed" Symptom:storage_broken unclear What:snapshot'
            group: '$G > ORDERS > billing'
      - text: "JetStream stream '{group}' critical write error: {err}"
        sign: storage_broken
        raises: nats/replica-failed
        samples:
          - line: "[7] 2024/05/06 10:12:12.123458 [ERR] JetStream stream 'ACC > ORDERS' critical write error: write /data/1.blk: input/output error"
            means: 'symptom Text:"write /data/1.blk: input/output error" Symptom:storage_broken disk_broken Condition:nats/replica-failed'
      - text: "JetStream consumer '{group}' critical write error: {err}"
        sign: storage_broken
        unverified: true
      - text: "Stream create failed for '{group}': {text}"
        sign: request_failed
        unverified: true
      - text: "Consumer create failed for '{group}': {text}"
        sign: request_failed
        unverified: true
      - text: "Stream update failed for '{group}': {text}"
        sign: request_failed
        unverified: true
      - text: "No RAFT group for '{group}'"
        sign: noise
        unverified: true

      # Resources.
      - text: JetStream out of Memory resources, will be DISABLED
        sign: quota_exceeded
        raises: nats/memory-used-up
        what: memory
        samples:
          - line: '[88] 2025/02/11 08:14:02.551209 [ERR] JetStream out of Memory resources, will be DISABLED'
            means: 'symptom Symptom:quota_exceeded What:memory Condition:nats/memory-used-up'
      - text: 'JetStream out of {what:word} resources, will be DISABLED'
        sign: storage_broken
        raises: nats/disabled
        trouble: disk_full
        samples:
          - line: '[7] 2024/05/06 10:12:12.123461 [ERR] JetStream out of File resources, will be DISABLED'
            means: 'symptom Symptom:storage_broken disk_full What:File Condition:nats/disabled'
      - text: JetStream out of resources, will be DISABLED
        sign: storage_broken
        raises: nats/disabled
        trouble: disk_full
        what: any write
        samples:
          - line: '[13550] 2026/11/25 17:31:53.583371 [ERR] JetStream out of resources, will be DISABLED'
            means: 'symptom Symptom:storage_broken disk_full What:any write Condition:nats/disabled'
      - text: 'Error writing term and vote file for {}: {err}'
        sign: storage_broken
        what: vote
        samples:
          - line: '[7] 2024/05/06 10:11:12.123456 [WRN] Error writing term and vote file for "_meta_": write tav.idx: no space left on device'
            means: 'symptom Text:"write tav.idx: no space left on device" Symptom:storage_broken disk_full What:vote'
      - text: 'STREAM: server became leader, performing'
        sign: role
        role: Leader
        samples:
          - line: '[7] 2024/05/06 10:11:12.123456 [INF] STREAM: server became leader, performing leader promotion actions'
            means: 'symptom Role:Leader Symptom:role'
      - text: 'STREAM: server lost leadership, performing'
        sign: role
        role: Follower
        samples:
          - line: '[7] 2024/05/06 10:11:12.123456 [INF] STREAM: server lost leadership, performing leader stepdown actions'
            means: 'symptom Role:Follower Symptom:role'
      - text: JetStream out of space, will be DISABLED
        sign: storage_broken
        raises: nats/disabled
        trouble: disk_full
        samples:
          - line: '[88] 2025/02/11 08:14:02.551209 [ERR] JetStream out of space, will be DISABLED'
            means: 'symptom Symptom:storage_broken disk_full Condition:nats/disabled'
      - text: 'Filesystem permission denied while writing msg, disabling JetStream: {text}'
        sign: storage_broken
        raises: nats/disabled
        trouble: permission_denied
        samples:
          - line: '[88] 2025/02/11 08:14:02.601209 [WRN] Filesystem permission denied while writing msg, disabling JetStream: open 4.blk: permission denied'
            means: 'symptom Text:"open 4.blk: permission denied" Symptom:storage_broken permission_denied Condition:nats/disabled'
      - text: 'JetStream {what:word} resource limits exceeded for server'
        sign: quota_exceeded
        raises: nats/limit-reached
        unverified: true
      - text: "JetStream account limits exceeded for '{text}'"
        sign: quota_exceeded
        raises: nats/account-limit-reached
        unverified: true
      - text: JetStream resource limits exceeded
        sign: quota_exceeded
        raises: nats/limit-reached
        unverified: true
      - text: File system permission denied while writing, disabling JetStream
        sign: storage_broken
        raises: nats/disabled
        trouble: permission_denied
        unverified: true
      # Indexes that a hard stop left behind are thrown away, and made anew from the blocks.
      - text: 'Filestore [{what}] Stream state {}'
        sign: noise
        samples:
          - line: '[3142] 2026/11/25 17:21:23.140832 [WRN] Filestore [_meta_] Stream state outdated, last block has additional entries, will rebuild'
            means: 'symptom Symptom:noise What:_meta_'
      - text: 'Filestore [{what}] Recovering stream state from index errored: {}'
        sign: noise
        samples:
          - line: '[3142] 2026/11/25 17:21:23.140834 [WRN] Filestore [_meta_] Recovering stream state from index errored: prior state file'
            means: 'symptom Symptom:noise What:_meta_'
      - text: 'Filestore [{what}] {} has no checksum present'
        sign: noise
        unverified: true
      - text: 'Filestore [{what}] {err}'
        sign: storage_broken
        cases:
          - {if: {trouble: [disk_full, disk_broken, corrupted, permission_denied]}}
          - {sign: noise}
        samples:
          - line: '[13550] 2026/11/25 17:31:53.583170 [ERR] Filestore [S-R3F-PDiExnjg] Critical write error: write /var/lib/raft/nats-1/jetstream/$SYS/_js_/S-R3F-PDiExnjg/msgs/2.blk: no space left on device'
            means: 'symptom Text:"Critical write error: write /var/lib/raft/nats-1/jetstream/$SYS/_js_/S-R3F-PDiExnjg/msgs/2.blk: no space left on device" Symptom:storage_broken disk_full What:S-R3F-PDiExnjg'
      - text: 'JetStream request queue has high pending count: {count:int}'
        sign: overload
        unverified: true
      - text: 'JetStream API queue limit reached, dropping {count:int} requests'
        sign: overload
        unverified: true
      - text: '{what} limit reached, dropping {count:int} requests'
        sign: overload
        unverified: true
      - text: 'Internal subscription on "{what}" took too long: {dur:word}'
        sign: loop_slow
        samples:
          - line: '[7] 2024/05/06 10:12:12.123462 [WRN] Internal subscription on "$SYS.REQ" took too long: 2.6s'
            means: 'symptom Duration:2.6s Symptom:loop_slow What:$SYS.REQ'
      - text: 'Readloop processing time: {dur:word}'
        sign: loop_slow
        unverified: true

      # Entries that cannot be read or applied.
      - text: "Error applying entries to '{group}': {err}"
        sign: apply_broken
        cases: *disk-error
        samples:
          - line: "[88] 2025/02/11 08:14:03.551209 [ERR] Error applying entries to 'SHOP > INVOICES': last sequence mismatch"
            means: 'symptom Text:"last sequence mismatch" Symptom:apply_broken unclear'
            group: 'SHOP > INVOICES'
      - text: "Error applying consumer entries to '{group}'"
        sign: apply_broken
        unverified: true
      - text: "JetStream cluster could not decode {what} for '{group}' ["
        sign: apply_broken
        trouble: corrupted
        samples:
          - line: "[88] 2025/02/11 08:14:03.551209 [ERR] JetStream cluster could not decode stream msg for 'SHOP > INVOICES' [S-R3F-k2LmQx9a]"
            means: 'symptom Symptom:apply_broken corrupted What:stream msg'
            group: 'SHOP > INVOICES'
      - text: 'JetStream cluster failed to decode {what}: '
        sign: apply_broken
        trouble: corrupted
        set: {group: _meta_}
        samples:
          - line: '[88] 2025/02/11 08:14:03.551209 [ERR] JetStream cluster failed to decode stream assignment: "\x01{"'
            means: 'symptom Symptom:apply_broken corrupted What:stream assignment'
            group: _meta_
      - text: "JetStream cluster failed to apply delete range {} for '{group}': {err}"
        sign: apply_broken
        cases: *disk-error
        unverified: true
      - text: "Consumer '{group}' error on store update from snapshot entry: {err}"
        sign: storage_broken
        what: consumer
        unverified: true
      - text: "Consumer '{group}' error on write store state from {}: {err}"
        sign: storage_broken
        what: consumer
        unverified: true
      - text: "Failed to flush pending data for '{group}'{}: {err}"
        sign: storage_broken
        what: flush
        samples:
          - line: "[88] 2025/02/11 08:14:04.551209 [ERR] Failed to flush pending data for 'SHOP > INVOICES' [S-R3F-k2LmQx9a]: sync 4.blk: input/output error"
            means: 'symptom Text:"sync 4.blk: input/output error" Symptom:storage_broken disk_broken What:flush'
            group: 'SHOP > INVOICES'
      - text: "Error preparing WAL replay recovery for stream '{group}': {err}"
        sign: storage_broken
        what: recovery
        samples:
          - line: "[88] 2025/02/11 08:14:04.551209 [WRN] Error preparing WAL replay recovery for stream 'SHOP > INVOICES': open 4.blk: permission denied"
            means: 'symptom Text:"open 4.blk: permission denied" Symptom:storage_broken permission_denied What:recovery'
            group: 'SHOP > INVOICES'
      - text: "Stream restore failed for '{group}': {err}"
        sign: request_failed
        what: restore
        unverified: true
      - text: "Error loading message for catchup '{group}': {err}"
        sign: apply_behind
        what: catchup
        unverified: true
      - text: 'Could not subscribe to stream catchup: {err}'
        sign: apply_behind
        what: catchup
        samples:
          - line: '[88] 2025/02/11 08:14:06.551209 [ERR] Could not subscribe to stream catchup: maximum subscriptions exceeded'
            means: 'symptom Text:"maximum subscriptions exceeded" Symptom:apply_behind unclear What:catchup'
      - text: "Catchup for stream '{group}' resetting first sequence: {}"
        sign: noise
        unverified: true

      # Placement: a stream or consumer that gets no peers has too few replicas, or none.
      - text: "Retrying cluster placement for stream '{group}' failed due to placement error: {text}"
        sign: membership_refused
        what: placement
        samples:
          - line: "[88] 2025/02/11 08:14:05.551209 [WRN] Retrying cluster placement for stream 'SHOP > INVOICES' failed due to placement error: no suitable peers for placement"
            means: 'symptom Text:"no suitable peers for placement" Symptom:membership_refused What:placement'
            group: 'SHOP > INVOICES'
      - text: "Retrying cluster placement for stream '{group}'"
        sign: membership_refused
        what: placement
        unverified: true
      - text: "Stream assignment for '{group}' rejected by assigned member: {text}"
        sign: membership_refused
        what: placement
        samples:
          - line: "[88] 2025/02/11 08:14:05.551209 [WRN] Stream assignment for 'SHOP > INVOICES' rejected by assigned member: insufficient resources (10023)"
            means: 'symptom Text:"insufficient resources (10023)" Symptom:membership_refused What:placement'
            group: 'SHOP > INVOICES'
      - text: "Consumer assignment for '{group}' rejected by assigned member: {text}"
        sign: membership_refused
        what: placement
        unverified: true
      - text: "JetStream cluster could not replace peer for stream '{group}'"
        sign: membership_refused
        what: placement
        samples:
          - line: "[88] 2025/02/11 08:14:05.551209 [WRN] JetStream cluster could not replace peer for stream 'SHOP > INVOICES'"
            means: 'symptom Symptom:membership_refused What:placement'
            group: 'SHOP > INVOICES'
      - text: "JetStream cluster rejected peer removal, no replacement available for stream '{group}'"
        sign: membership_refused
        what: removal
        unverified: true
      - text: 'Peer selection: discard {name}@{} ({}) {text}'
        sign: noise
        unverified: true
      - text: '{} MUST match replication ({}) of stream with interest'
        sign: noise
        unverified: true
      - text: "Stream assignment corrupt for stream '{group}'"  # it is given a new subject at once
        sign: noise
        unverified: true
      - text: "Scaling down '{group}' to {}"
        sign: membership
        what: scale
        unverified: true
      - text: "JetStream cluster detected stream remapping for '{group}' from {}"
        sign: noise
        unverified: true
      - text: "JetStream cluster detected consumer remapping for '{group}' from {}"
        sign: noise
        unverified: true
      - text: 'JetStream cluster detected duplicate assignment for stream {}'
        sign: noise
        unverified: true
      - text: 'JetStream cluster error updating stream "{what}" for account {}: {text}'
        sign: request_failed
        unverified: true
      - text: "Transfer of stream leader for '{group}' to '{name}'"
        sign: transfer
        samples:
          - line: "[88] 2025/02/11 08:14:07.551209 [INF] Transfer of stream leader for 'SHOP > INVOICES' to 'js-b'"
            means: 'symptom Symptom:transfer Peer:1GMihXEa=js-b'
            group: 'SHOP > INVOICES'
      - text: "Transfer of consumer leader for '{group}' to '{name}'"
        sign: transfer
        samples:
          - line: "[88] 2025/02/11 08:14:07.551209 [INF] Transfer of consumer leader for 'SHOP > INVOICES > mailer' to 'js-b'"
            means: 'symptom Symptom:transfer Peer:1GMihXEa=js-b'
            group: 'SHOP > INVOICES > mailer'

      # The metadata's own snapshots, for which its leader stands still.
      - text: 'Metalayer snapshot took {took:word} ('
        sign: loop_slow
        what: snapshot
        set: {group: _meta_}
        read: {took: ['{dur:s}ss', '{dur:s}', '{dur}']}
        samples:
          - line: '[88] 2025/02/11 08:14:06.551209 [WRN] Metalayer snapshot took 4.310s (streams: 812, consumers: 4001, marshal: 1.2s, s2: 0.9s, uncompressed: 9120011, compressed: 1200333)'
            means: 'symptom Duration:4.31s Symptom:loop_slow What:snapshot'
            group: _meta_
      - text: 'Metalayer blocking snapshot took {took:word} ('
        sign: loop_slow
        what: snapshot
        set: {group: _meta_}
        read: {took: ['{dur:s}ss', '{dur:s}', '{dur}']}
        samples:
          - line: '[965] 2026/11/25 17:17:54.124948 [WRN] Metalayer blocking snapshot took 0.004s (streams: 1, consumers: 1, compacted: 396 B)'
            means: 'symptom Duration:4ms Symptom:loop_slow What:snapshot'
            group: _meta_
      - text: 'Metalayer snapshot generation took {took:word} ('
        sign: loop_slow
        what: snapshot
        set: {group: _meta_}
        read: {took: ['{dur:s}ss', '{dur:s}', '{dur}']}
        unverified: true
      - text: 'Metalayer async snapshot took {took:word} ('
        sign: snapshot_made
        set: {group: _meta_}
        read: {took: ['{dur:s}ss', '{dur:s}', '{dur}']}
        samples:
          - line: '[88] 2025/02/11 08:14:06.551209 [WRN] Metalayer async snapshot took 4.310s (streams: 812, consumers: 4001, compacted: 12)'
            means: 'symptom Duration:4.31s Symptom:snapshot_made'
            group: _meta_
      - text: JetStream cluster metalayer log size has exceeded async threshold
        sign: noise
        unverified: true
      - text: 'Error generating JetStream cluster snapshot: {err}'
        sign: storage_broken
        what: snapshot
        set: {group: _meta_}
        unverified: true
      - text: 'Error adjusting JetStream cluster size: {text}'
        sign: membership_refused
        what: size
        set: {group: _meta_}
        samples:
          - line: '[88] 2025/02/11 08:14:06.551209 [WRN] Error adjusting JetStream cluster size: not current'
            means: 'symptom Text:"not current" Symptom:membership_refused What:size'
            group: _meta_
      - text: and waiting for leader election until first contact is not acceptable,
        sign: noise
        unverified: true
      - text: Temporary storage directory used, data could be lost on system reboot
        sign: noise
        unverified: true
      - text: Did not receive signal for successful shutdown of cluster routine
        sign: noise
        unverified: true
      - text: '{addr:name} - rid:{conn:int} - Producer was stalled for a total of {dur:word}'
        sign: link_slow
        what: route
        unverified: true
      - text: '{addr:name} - rid:{conn:int} - Error marshaling CONNECT to route: {err}'
        sign: link_down
        way: out
        what: route
        unverified: true

      # A stream that cannot be loaded at the start is left out, and the server goes on.
      - text: 'Error recreating stream "{what}": {err}'
        sign: storage_broken
        raises: nats/stream-not-loaded
        cases: [{if: {err: '{}insufficient {} resources{}'}, raises: nats/stream-over-limit}]
        samples:
          - line: '[7] 2024/05/06 10:12:12.123458 [WRN]   Error recreating stream "ORDERS": insufficient storage resources available (10047)'
            means: 'symptom Text:"insufficient storage resources available (10047)" Symptom:storage_broken unclear What:ORDERS Condition:nats/stream-over-limit'
      - text: 'Stream metafile "{}": checksums do not match'
        sign: storage_broken
        trouble: corrupted
        what: stream
        quote: true
        samples:
          - line: '[7] 2024/05/06 10:12:12.123458 [WRN]   Stream metafile "/data/jetstream/ACC/streams/ORDERS/meta.inf": checksums do not match "1f" vs "2e"'
            means: 'symptom Text:"Stream metafile \"/data/jetstream/ACC/streams/ORDERS/meta.inf\": checksums do not match \"1f\" vs \"2e\"" Symptom:storage_broken corrupted What:stream'
      - text: 'Error decrypting our stream metafile: {text}'
        sign: storage_broken
        what: stream
        raises: nats/wrong-key
        samples:
          - line: '[7] 2024/05/06 10:12:12.123458 [WRN]   Error decrypting our stream metafile: unable to recover keys'
            means: 'symptom Text:"unable to recover keys" Symptom:storage_broken What:stream Condition:nats/wrong-key'
      - text: "Detected unsupported stream '{}': {text}"
        sign: storage_broken
        trouble: version_mismatch
        what: stream
        raises: nats/stream-too-new
        samples:
          - line: "[7] 2024/05/06 10:12:12.123458 [WRN]   Detected unsupported stream 'ACC > ORDERS': unsupported - required API level: 2, current API level: 1"
            means: 'symptom Text:"unsupported - required API level: 2, current API level: 1" Symptom:storage_broken version_mismatch What:stream Condition:nats/stream-too-new'
      # The server.
      - text: Starting nats-server
        sign: started
        samples:
          - line: '[7] 2024/05/06 10:11:12.100000 [INF] Starting nats-server'
            means: 'symptom Symptom:started'
      - text: 'Name: {selfname}'
        sign: self
        samples:
          - line: '[7] 2024/05/06 10:11:12.100003 [INF]   Name:     n1'
            means: 'symptom Symptom:self Self:fjFyEjc1=n1'
      - text: 'Node: {self}'
        sign: self
        samples:
          - line: '[7] 2024/05/06 10:11:12.100004 [INF]   Node:     9Kzr4Vvz'
            means: 'symptom Symptom:self Self:9Kzr4Vvz'
      - text: 'ID: {id}'
        sign: noise
        samples:
          - line: '[833] 2026/11/25 17:17:25.494730 [INF]   ID:       NBTATASEGVLNMK65RWVOU45IU3BTLAJZKYGB5MNDJOX7ZRYZX5FBTLFM'
            means: 'symptom Symptom:noise'
      - text: 'Cluster: {what}'
        sign: noise
        samples:
          - line: '[7] 2024/05/06 10:11:12.100002 [INF]   Cluster:  C1'
            means: 'symptom Symptom:noise What:C1'
      - text: 'Version: {what}'
        sign: noise
        samples:
          - line: '[7] 2024/05/06 10:11:12.100001 [INF]   Version:  2.10.14'
            means: 'symptom Symptom:noise What:2.10.14'
      - text: 'Cluster name is {what}'
        sign: noise
        samples:
          - line: '[833] 2026/11/25 17:17:25.501843 [INF] Cluster name is nats'
            means: 'symptom Symptom:noise What:nats'
      - text: 'Cluster name updated to {what}'
        sign: noise
        unverified: true
      - text: 'Listening for route connections on {self}'
        sign: self
        samples:
          - line: '[7] 2024/05/06 10:11:12.100005 [INF] Listening for route connections on 10.0.0.1:6222'
            means: 'symptom Symptom:self Self:10.0.0.1:6222'
          - line: '[7] 2024/05/06 10:11:12.100006 [INF] Listening for route connections on 0.0.0.0:6222'
            means: 'symptom Symptom:self Self:0.0.0.0:6222'
      - text: Server is ready
        sign: serving
        samples:
          - line: '[7] 2024/05/06 10:11:12.100007 [INF] Server is ready'
            means: 'symptom Symptom:serving'
      - text: 'Trapped "{text}" signal'
        sign: stopping
        samples:
          - line: '[7] 2024/05/06 10:12:12.123463 [INF] Trapped "terminated" signal'
            means: 'symptom Text:"terminated" Symptom:stopping'
      - text: Entering lame duck mode
        sign: stopping
        what: lame duck mode
        unverified: true
      - text: Initiating Shutdown
        sign: stopping
        samples:
          - line: '[7] 2024/05/06 10:12:12.123464 [INF] Initiating Shutdown...'
            means: 'symptom Symptom:stopping'
      - text: Server Exiting
        sign: stopping
        samples:
          - line: '[7] 2024/05/06 10:12:12.123465 [INF] Server Exiting..'
            means: 'symptom Symptom:stopping'
      - text: Initiating JetStream Shutdown
        sign: noise
        samples:
          - line: '[833] 2026/11/25 17:17:54.092068 [INF] Initiating JetStream Shutdown...'
            means: 'symptom Symptom:noise'
      - text: JetStream Shutdown
        sign: noise
        samples:
          - line: '[833] 2026/11/25 17:17:54.116339 [INF] JetStream Shutdown'
            means: 'symptom Symptom:noise'
      - text: 'Error listening on router port: {err}'
        sign: died
        unverified: true
      - text: 'Error listening on port: {err}'
        sign: died
        unverified: true
      - text: "Can't start JetStream: {err}"
        sign: storage_broken
        cases:
          - {if: {level: fatal, err: '{} requires {}'}, sign: died, what: flags}
          - {if: {level: fatal}, sign: died, what: start}
        what: JetStream
        unverified: true
      - text: Starting JetStream
        sign: noise
        samples:
          - line: '[833] 2026/11/25 17:17:25.494955 [INF] Starting JetStream'
            means: 'symptom Symptom:noise'
      - text: Restarting JetStream
        sign: noise
        unverified: true
      - text: 'Took {} to start JetStream'
        sign: noise
        samples:
          - line: '[833] 2026/11/25 17:17:25.500018 [INF] Took 5.059591ms to start JetStream'
            means: 'symptom Symptom:noise'
      - text: Creating JetStream metadata controller
        sign: noise
        samples:
          - line: '[833] 2026/11/25 17:17:25.497137 [INF] Creating JetStream metadata controller'
            means: 'symptom Symptom:noise'
      - text: JetStream cluster bootstrapping
        sign: noise
        samples:
          - line: '[5885] 2026/11/25 17:25:19.329153 [INF] JetStream cluster bootstrapping'
            means: 'symptom Symptom:noise'
      - text: JetStream cluster recovering state
        sign: recovered
        set: {group: _meta_}
        samples:
          - line: '[7] 2024/05/06 10:11:12.100008 [INF] JetStream cluster recovering state'
            means: 'symptom Symptom:recovered'
            group: _meta_
      - text: JetStream cluster checking for stable cluster name and peers
        sign: noise
        samples:
          - line: '[7661] 2026/11/25 17:21:38.454514 [DBG] JetStream cluster checking for stable cluster name and peers'
            means: 'symptom Symptom:noise'
      # The peers that are known so far, of more.
      - text: 'JetStream cluster initial peers: {text}'
        sign: noise
        samples:
          - line: '[7661] 2026/11/25 17:21:38.464715 [DBG] JetStream cluster initial peers: [LWhxtZZD]'
            means: 'symptom Text:"[LWhxtZZD]" Symptom:noise'
      - text: 'Adjusting JetStream expected peer set size to {count:int} from original {}'
        sign: noise
        unverified: true
      - text: 'Turning JetStream metadata controller Observer Mode {what:word}'
        sign: noise
        unverified: true
      - text: Recovered JetStream cluster metadata
        sign: noise
        samples:
          - line: '[7661] 2026/11/25 17:21:38.581222 [DBG] Recovered JetStream cluster metadata'
            means: 'symptom Symptom:noise'
      - text: Checking JetStream cluster state
        sign: noise
        samples:
          - line: '[7661] 2026/11/25 17:21:39.479921 [DBG] Checking JetStream cluster state'
            means: 'symptom Symptom:noise'
      - text: Starting metadata monitor
        sign: noise
        samples:
          - line: '[7661] 2026/11/25 17:21:38.479011 [DBG] Starting metadata monitor'
            means: 'symptom Symptom:noise'
      - text: Exiting metadata monitor
        sign: noise
        unverified: true
      - text: Metalayer blocking snapshot
        sign: noise
        samples:
          - line: '[965] 2026/11/25 17:17:54.121394 [WRN] Metalayer blocking snapshot starting'
            means: 'symptom Symptom:noise'
      - text: Shutting down all raft nodes
        sign: noise
        unverified: true
      - text: Stepping down all leader raft nodes
        sign: noise
        unverified: true
      - text: Determining expected peer size for JetStream meta group
        sign: noise
        samples:
          - line: '[7661] 2026/11/25 17:21:38.464729 [DBG] Determining expected peer size for JetStream meta group'
            means: 'symptom Symptom:noise'
      - text: 'Adjusting expected peer set size to {count:int} with {} known'
        sign: noise
        samples:
          - line: '[7661] 2026/11/25 17:21:38.464731 [DBG] Adjusting expected peer set size to 3 with 1 known'
            means: 'symptom Count:3 Symptom:noise'
      - text: JetStream cluster checking for orphans
        sign: noise
        samples:
          - line: '[7661] 2026/11/25 17:22:08.582000 [DBG] JetStream cluster checking for orphans'
            means: 'symptom Symptom:noise'
      - text: JetStream cluster skipping check for orphans
        sign: noise
        samples:
          - line: '[7686] 2026/11/25 17:22:09.923569 [DBG] JetStream cluster skipping check for orphans, no meta-leader'
            means: 'symptom Symptom:noise'
      - text: "Starting stream monitor for '{group}'"
        sign: noise
        samples:
          - line: "[7661] 2026/11/25 17:21:40.695278 [DBG] Starting stream monitor for '$G > ORDERS' [S-R3F-qolwuYIb]"
            means: 'symptom Symptom:noise'
            group: '$G > ORDERS'
      - text: "Exiting stream monitor for '{group}'"
        sign: noise
        unverified: true
      - text: "Starting consumer monitor for '{group}'"
        sign: noise
        samples:
          - line: "[7661] 2026/11/25 17:21:40.758017 [DBG] Starting consumer monitor for '$G > ORDERS > billing' [C-R3F-NJ7wFIRQ]"
            means: 'symptom Symptom:noise'
            group: '$G > ORDERS > billing'
      - text: "Exiting consumer monitor for '{group}'"
        sign: noise
        unverified: true
      - text: 'Could not start metadata controller: {err}'
        sign: storage_broken
        set: {group: _meta_}
        unverified: true
      - text: "Starting restore for stream '{group}'"
        sign: noise
        samples:
          - line: "[833] 2026/11/25 17:17:25.496140 [INF]   Starting restore for stream '$G > ORDERS'"
            means: 'symptom Symptom:noise'
            group: '$G > ORDERS'
      - text: "Restored {} messages for stream '{group}'"
        sign: recovered
        samples:
          - line: "[965] 2026/11/25 17:17:33.629578 [INF]   Restored 257 messages for stream '$G > ORDERS' in 0s"
            means: 'symptom Symptom:recovered'
            group: '$G > ORDERS'
      - text: "Recovering {} consumers for stream - '{group}'"
        sign: noise
        samples:
          - line: "[833] 2026/11/25 17:17:25.496871 [INF]   Recovering 1 consumers for stream - '$G > ORDERS'"
            means: 'symptom Symptom:noise'
            group: '$G > ORDERS'

      # Routes. The address of one that came in has a passing port.
      - text: '{addr:name} - rid:{conn:int} - Route connection created'
        sign: link_up
        what: route
        samples:
          - line: '[7] 2024/05/06 10:11:12.200000 [INF] 10.0.0.2:6222 - rid:12 - Route connection created'
            means: 'symptom Symptom:link_up Peer:10.0.0.2:6222 What:route'
      - text: '{addr:name} - rid:{conn:int} - Router connection closed: {reason} - Remote: {name}'
        sign: link_down
        what: route
        read: {reason: '{text}'}
        cases: *route-closed
        samples:
          - line: '[7] 2024/05/06 10:11:12.200003 [INF] 10.0.0.2:6222 - rid:12 - Router connection closed: Stale Connection - Remote: n2'
            means: 'symptom Text:"Stale Connection" Symptom:link_down timed_out Peer:44jzkV9D=n2=10.0.0.2:6222 What:route'
          - line: '[7] 2024/05/06 10:11:12.200003 [INF] 10.0.0.2:6222 - rid:12 - Router connection closed: Client Closed - Remote: n2'
            means: 'symptom Text:"Client Closed" Symptom:link_down closed Peer:44jzkV9D=n2=10.0.0.2:6222 What:route'
      - text: '{addr:name} - rid:{conn:int} - Router connection closed: {reason}'
        sign: link_down
        what: route
        read: {reason: '{text}'}
        cases: *route-closed
        samples:
          - line: '[7] 2024/05/06 10:11:12.200001 [INF] 10.0.0.2:44112 - rid:13 - Router connection closed: Duplicate Route'
            means: 'symptom Text:"Duplicate Route" Symptom:noise What:route'
          - line: '[7] 2024/05/06 10:11:12.200002 [INF] 10.0.0.2:6222 - rid:12 - Router connection closed: Client Closed'
            means: 'symptom Text:"Client Closed" Symptom:noise Peer:10.0.0.2:6222 What:route'
      - text: '{addr:name} - rid:{conn:int} - Slow Consumer Recovered{}'
        sign: noise
        unverified: true
      - text: '{addr:name} - rid:{conn:int} - Slow Consumer {text}'
        sign: link_slow
        what: route
        samples:
          - line: '[7] 2024/05/06 10:11:12.300004 [INF] 10.0.0.2:6222 - rid:12 - Slow Consumer Detected: WriteDeadline of 10s exceeded with 3 chunks of 190000 total bytes.'
            means: 'symptom Text:"Detected: WriteDeadline of 10s exceeded with 3 chunks of 190000 total bytes." Symptom:link_slow Peer:10.0.0.2:6222 What:route'
      - text: '{addr:name} - rid:{conn:int} - Readloop processing time: {dur:word}'
        sign: loop_slow
        what: route
        samples:
          - line: '[7] 2024/05/06 10:11:12.300005 [WRN] 10.0.0.2:6222 - rid:12 - Readloop processing time: 2.5s'
            means: 'symptom Duration:2.5s Symptom:loop_slow Peer:10.0.0.2:6222 What:route'
      - text: '{addr:name} - rid:{conn:int} - Registering remote route "{}"'
        sign: noise
        samples:
          - line: '[7688] 2026/11/25 17:21:38.491056 [DBG] 127.0.0.1:55030 - rid:9 - Registering remote route "NDJTMKVEBO3YPJMTZRBL2H5P2M6GV3JFINYABA2JKIBHVYOAKRJY25AA"'
            means: 'symptom Symptom:noise'
      - text: '{addr:name} - rid:{conn:int} - Detected duplicate remote route'
        sign: noise
        samples:
          - line: '[7661] 2026/11/25 17:21:38.497315 [DBG] 127.0.0.1:48142 - rid:16 - Detected duplicate remote route "NABCAKVAJQGFNB6IUXBOXLOSRAIORAV5BFSMG2EYBF2QFNTEKGAJE4L7"'
            means: 'symptom Symptom:noise'
      - text: '{addr:name} - rid:{conn:int} - Route connect msg sent'
        sign: noise
        samples:
          - line: '[7661] 2026/11/25 17:21:38.481556 [DBG] 127.0.0.1:46423 - rid:8 - Route connect msg sent'
            means: 'symptom Symptom:noise'
      - text: '{addr:name} - rid:{conn:int} - Router Ping Timer'
        sign: noise
        samples:
          - line: '[7661] 2026/11/25 17:21:39.629574 [DBG] 127.0.0.1:43853 - rid:9 - Router Ping Timer'
            means: 'symptom Symptom:noise'
      - text: '{addr:name} - rid:{conn:int} - Stale Client Connection - Closing'
        sign: noise
        unverified: true
      - text: '{addr:name} - rid:{conn:int} - Rejecting connection, cluster name "{text}" does not match {}'
        sign: peer_refused
        raises: nats/other-cluster-name
        trouble: cluster_mismatch
        what: route
        samples:
          - line: '[7] 2024/05/06 10:11:12.300006 [ERR] 10.0.0.2:44112 - rid:13 - Rejecting connection, cluster name "C2" does not match "C1"'
            means: 'symptom Text:"C2" Symptom:peer_refused cluster_mismatch What:route Condition:nats/other-cluster-name'
      - text: "{addr:name} - rid:{conn:int} - Route Error '{text}'"
        sign: peer_refuses
        what: route
        hook: readNATSRouteError
        samples:
          - line: '[7] 2024/05/06 10:11:12.300007 [ERR] 10.0.0.2:6222 - rid:12 - Route Error ''Rejecting connection, cluster name "C1" does not match "C2"'''
            means: 'symptom Text:"Rejecting connection, cluster name \"C1\" does not match \"C2\"" Symptom:peer_refuses cluster_mismatch Peer:10.0.0.2:6222 What:route'
      - text: '{addr:name} - rid:{conn:int} - Remote server has a duplicate name: "{name}"'
        sign: id_conflict
        samples:
          - line: '[7] 2024/05/06 10:11:12.300010 [ERR] 10.0.0.2:44112 - rid:13 - Remote server has a duplicate name: "n1"'
            means: 'symptom Symptom:id_conflict Peer:fjFyEjc1=n1'
      - text: '{addr:name} - rid:{conn:int} - TLS {} handshake error: {err}'
        sign: link_down
        what: route
        cases:
          - {if: {message: '{}remote error{}'}, sign: peer_refuses}
          - {if: {message: '{}certificate{}'}, sign: peer_refused}
        samples:
          - line: '[7] 2024/05/06 10:11:12.300008 [ERR] 10.0.0.2:6222 - rid:12 - TLS route handshake error: tls: failed to verify certificate: x509: certificate signed by unknown authority'
            means: 'symptom Text:"tls: failed to verify certificate: x509: certificate signed by unknown authority" Symptom:peer_refused tls_authority Peer:10.0.0.2:6222 What:route'
          - line: '[7] 2024/05/06 10:11:12.300009 [ERR] 10.0.0.2:44112 - rid:13 - TLS route handshake error: remote error: tls: bad certificate'
            means: 'symptom Text:"remote error: tls: bad certificate" Symptom:peer_refuses tls_other What:route'
      - text: '{addr:name} - rid:{conn:int} - TLS {} handshake timeout'
        sign: link_down
        trouble: timed_out
        what: route
        unverified: true
      - text: '{addr:name} - rid:{conn:int} - TLS handshake complete'
        sign: noise
        unverified: true
      - text: '{addr:name} - rid:{conn:int} - Error flushing: {err}'
        sign: link_down
        way: out
        what: route
        samples:
          - line: '[7663] 2026/11/25 17:24:13.288553 [ERR] 127.0.0.1:37987 - rid:82 - Error flushing: writev tcp 127.0.0.1:60444->127.0.0.1:37987: writev: connection reset by peer'
            means: 'symptom Text:"writev tcp 127.0.0.1:60444->127.0.0.1:37987: writev: connection reset by peer" Symptom:link_down reset out What:route'
      - text: '{addr:name} - rid:{conn:int} - read error: {err}'
        sign: link_down
        way: in
        what: route
        unverified: true
      - text: '{addr:name} - rid:{conn:int} - authentication error{text}'
        sign: peer_refused
        trouble: permission_denied
        what: route
        unverified: true
      - text: '{addr:name} - rid:{conn:int} - authorization violation{text}'
        sign: peer_refused
        trouble: permission_denied
        what: route
        unverified: true
      - text: 'Error trying to connect to route (attempt {count:int}): {err}'
        sign: link_down
        way: out
        what: route
        hook: readDialledAddress
        samples:
          - line: '[7] 2024/05/06 10:11:12.300000 [ERR] Error trying to connect to route (attempt 1): dial tcp 10.0.0.2:6222: connect: connection refused'
            means: 'symptom Count:1 Text:"dial tcp 10.0.0.2:6222: connect: connection refused" Symptom:link_down refused out Peer:10.0.0.2:6222 What:route'
          - line: '[7] 2024/05/06 10:11:12.300001 [ERR] Error trying to connect to route (attempt 3): dial tcp 10.0.0.2:6222: i/o timeout'
            means: 'symptom Count:3 Text:"dial tcp 10.0.0.2:6222: i/o timeout" Symptom:link_down timed_out out Peer:10.0.0.2:6222 What:route'
          - line: '[7] 2024/05/06 10:11:12.300002 [ERR] Error trying to connect to route (attempt 1): lookup for host "nats-2": lookup nats-2: no such host'
            means: 'symptom Count:1 Text:"lookup for host \"nats-2\": lookup nats-2: no such host" Symptom:link_down name_unknown out Peer:nats-2 What:route'
      - text: 'Error trying to connect to route: {err}'
        sign: link_down
        way: out
        what: route
        hook: readDialledAddress
        samples:
          - line: '[7] 2024/05/06 10:11:12.123456 [ERR] Error trying to connect to route: dial tcp 10.0.0.2:6222: connect: connection refused'
            means: 'symptom Text:"dial tcp 10.0.0.2:6222: connect: connection refused" Symptom:link_down refused out Peer:10.0.0.2:6222 What:route'
      - text: 'Trying to connect to route on {}'
        sign: noise
        samples:
          - line: '[7661] 2026/11/25 17:21:38.481124 [DBG] Trying to connect to route on 127.0.0.1:43853 (127.0.0.1:43853)'
            means: 'symptom Symptom:noise'
      - text: 'Attempting reconnect for solicited route {}'
        sign: noise
        samples:
          - line: '[7661] 2026/11/25 17:21:38.497762 [DBG] Attempting reconnect for solicited route "nats-route://127.0.0.1:43853"'
            means: 'symptom Symptom:noise'
      - text: Not attempting reconnect for solicited route
        sign: noise
        unverified: true
      - text: Detected route to self, ignoring
        sign: noise
        samples:
          - line: '[7661] 2026/11/25 17:21:38.482400 [DBG] Detected route to self, ignoring "nats-route://127.0.0.1:46423"'
            means: 'symptom Symptom:noise'
      - text: 'Address "{what}" can not be resolved properly'
        sign: link_down
        trouble: name_unknown
        way: out
        unverified: true
      - text: 'Unable to get IP for {what:word}, will try with {}: {err}'
        sign: link_down
        way: out
        unverified: true
      - text: Waiting for routing to be established  # Raft does not run without a route
        sign: no_leader
        raises: nats/no-routes
        set: {group: _meta_}
        samples:
          - line: '[7] 2024/05/06 10:11:12.300003 [WRN] Waiting for routing to be established...'
            means: 'symptom Symptom:no_leader Condition:nats/no-routes'
            group: _meta_
      - text: '{addr:name} - rid:{conn:int} - Sent local subscriptions to route'
        sign: noise
        samples:
          - line: '[7661] 2026/11/25 17:21:38.490655 [DBG] 127.0.0.1:43853 - rid:9 - Sent local subscriptions to route'
            means: 'symptom Symptom:noise'
      - text: '{addr:name} - rid:{conn:int} - Removing {} subscriptions for account'
        sign: noise
        samples:
          - line: '[10527] 2026/11/25 17:18:50.824681 [DBG] 127.0.0.1:51572 - rid:23 - Removing 1 subscriptions for account "$G"'
            means: 'symptom Symptom:noise'
      - text: '{addr:name} - rid:{conn:int} - Route pool size reached, closing extra connection'
        sign: noise
        samples:
          - line: '[7661] 2026/11/25 17:21:39.483228 [DBG] 127.0.0.1:33647 - rid:22 - Route pool size reached, closing extra connection to "NDE3IZMQZXBGVX2JCHYOXZVLUWRW6RSUKMFU7X3Z4HDLRKGMQRJ6SUYT"'
            means: 'symptom Symptom:noise'
      - text: Route accept loop exiting
        sign: noise
        unverified: true

      # Leaders and members of the metadata.
      - text: Self is new JetStream cluster metadata leader
        sign: role
        role: Leader
        set: {group: _meta_}
        samples:
          - line: '[7] 2024/05/06 10:11:13.000000 [INF] Self is new JetStream cluster metadata leader'
            means: 'symptom Role:Leader Symptom:role'
            group: _meta_
      - text: 'JetStream cluster new metadata leader: {name}'
        sign: leader
        set: {group: _meta_}
        samples:
          - line: '[7] 2024/05/06 10:11:13.000001 [INF] JetStream cluster new metadata leader: n2/C1'
            means: 'symptom Symptom:leader Peer:44jzkV9D=n2'
            group: _meta_
      - text: JetStream cluster new remote metadata leader
        sign: noise
        unverified: true
      - text: JetStream cluster no metadata leader
        sign: leader_lost
        set: {group: _meta_}
        samples:
          - line: '[7] 2024/05/06 10:11:13.000002 [INF] JetStream cluster no metadata leader'
            means: 'symptom Symptom:leader_lost'
            group: _meta_
      - text: JetStream initiating meta leader transfer
        sign: transfer
        set: {group: _meta_}
        unverified: true
      - text: JetStream timeout waiting for meta leader transfer
        sign: transfer_failed
        trouble: timed_out
        set: {group: _meta_}
        unverified: true
      - text: JetStream being DISABLED, our server was removed from the cluster
        sign: self_removed
        set: {group: _meta_}
        unverified: true
      - text: 'JetStream cluster evicted peers {text}'
        sign: member_removed
        unverified: true
      - text: 'JetStream cluster meta group critical write error: {err}'
        sign: storage_broken
        set: {group: _meta_}
        unverified: true
      - text: 'Healthcheck failed: {text}'
        sign: apply_behind
        cases:
          - {if: {text: '{}has not established contact with a meta leader{}'}, sign: no_leader, set: {group: _meta_}}
          - {if: {text: '{}meta{}'}, set: {group: _meta_}}
          - {if: {text: '{}not current{}'}}
          - {sign: noise}
        samples:
          - line: '[7] 2024/05/06 10:11:13.000003 [WRN] Healthcheck failed: "JetStream has not established contact with a meta leader"'
            means: 'symptom Text:"\"JetStream has not established contact with a meta leader\"" Symptom:no_leader'
            group: _meta_
          - line: '[7] 2024/05/06 10:11:13.000004 [WRN] Healthcheck failed: "JetStream is not current with the meta leader"'
            means: 'symptom Text:"\"JetStream is not current with the meta leader\"" Symptom:apply_behind'
            group: _meta_
      - text: JetStream has not established contact with a meta leader
        sign: no_leader
        set: {group: _meta_}
        samples:
          - line: '[7] 2024/05/06 10:11:13.000003 [WRN] JetStream has not established contact with a meta leader'
            means: 'symptom Symptom:no_leader'
            group: _meta_
      - text: JetStream is not current with the meta leader
        sign: apply_behind
        set: {group: _meta_}
        samples:
          - line: '[7] 2026/05/06 10:11:13.000004 [WRN] JetStream is not current with the meta leader'
            means: 'symptom Symptom:apply_behind'
            group: _meta_
      - text: JetStream is still recovering meta layer
        sign: noise
        unverified: true
      - text: 'JetStream meta layer {what:word} error: {err}'
        sign: storage_broken
        set: {group: _meta_}
        unverified: true
      - text: 'Error snapshotting JetStream cluster state: {err}'
        sign: storage_broken
        what: snapshot
        set: {group: _meta_}
        unverified: true
      - text: 'Error applying JetStream cluster entries: {text}'
        sign: apply_broken
        set: {group: _meta_}
        unverified: true

      # Raft, warnings and errors.
      - text: Detected another leader with higher term, will stepdown
        logger: RAFT
        sign: higher_term
        samples:
          - line: '[7] 2024/05/06 10:11:12.131456 [WRN] RAFT [aB3dE5gH - _meta_] Detected another leader with higher term, will stepdown'
            means: 'symptom Symptom:higher_term Self:aB3dE5gH'
            group: _meta_
      - text: '{count:int} append entries pending'
        logger: RAFT
        sign: commit_stuck
        samples:
          - line: '[7] 2024/05/06 10:11:12.131456 [WRN] RAFT [aB3dE5gH - _meta_] 10000 append entries pending'
            means: 'symptom Count:10000 Symptom:commit_stuck Self:aB3dE5gH'
            group: _meta_
      - text: 'Falling behind in health check, commit {commit:int} != applied {applied:int}'
        logger: RAFT
        sign: apply_behind
        samples:
          - line: '[7] 2024/05/06 10:11:12.131456 [WRN] RAFT [aB3dE5gH - _meta_] Falling behind in health check, commit 900 != applied 12'
            means: 'symptom Commit:900 Applied:12 Symptom:apply_behind Self:aB3dE5gH'
            group: _meta_
      - text: Health check OK, no longer falling behind
        logger: RAFT
        sign: noise
        unverified: true
      - text: 'Quorum paused, falling behind: commit {commit:int} != applied {applied:int}, WAL size {what}'
        logger: RAFT
        sign: apply_behind
        samples:
          - line: '[7] 2024/05/06 10:11:12.131456 [WRN] RAFT [aB3dE5gH - _meta_] Quorum paused, falling behind: commit 900 != applied 12, WAL size 12 MB'
            means: 'symptom Commit:900 Applied:12 Symptom:apply_behind Self:aB3dE5gH What:12 MB'
            group: _meta_
      - text: 'Quorum resumed: {}'
        logger: RAFT
        sign: noise
        samples:
          - line: '[7] 2024/05/06 10:11:12.123456 [DBG] RAFT [aB3dE5gH - S-R3F-Zx12Cv34] Quorum resumed: commit 120, applied 119, WAL size 1.0 MB'
            means: 'symptom Symptom:noise Self:aB3dE5gH'
            group: S-R3F-Zx12Cv34
      - text: 'Leader falling behind, stepping down: pindex {last:int}, commit {commit:int}, applied {applied:int}, WAL size {what}'
        logger: RAFT
        sign: apply_behind
        samples:
          - line: '[7] 2024/05/06 10:11:12.123456 [DBG] RAFT [aB3dE5gH - S-R3F-Zx12Cv34] Leader falling behind, stepping down: pindex 130, commit 120, applied 10, WAL size 1.0 MB'
            means: 'symptom Last:130 Commit:120 Applied:10 Symptom:apply_behind Self:aB3dE5gH What:1.0 MB'
            group: S-R3F-Zx12Cv34
      - text: 'Error storing entry to WAL: {err}'
        logger: RAFT
        sign: storage_broken
        what: append
        samples:
          - line: '[7] 2024/05/06 10:11:12.131456 [WRN] RAFT [aB3dE5gH - _meta_] Error storing entry to WAL: write /data/x.blk: no space left on device'
            means: 'symptom Text:"write /data/x.blk: no space left on device" Symptom:storage_broken disk_full Self:aB3dE5gH What:append'
            group: _meta_
      - text: 'Critical write error: {err}'
        logger: RAFT
        sign: storage_broken
        raises: error-state
        what: append
        samples:
          - line: '[7] 2024/05/06 10:11:12.131456 [ERR] RAFT [aB3dE5gH - _meta_] Critical write error: write /data/x.blk: input/output error'
            means: 'symptom Text:"write /data/x.blk: input/output error" Symptom:storage_broken disk_broken Self:aB3dE5gH What:append Condition:error-state'
            group: _meta_
      - text: 'Resource not found: {}'
        logger: RAFT
        sign: noise
        samples:
          - line: '[88] 2025/02/11 08:14:08.551209 [WRN] RAFT [Qm3xWz8a - S-R3F-k2LmQx9a] Resource not found: no message found'
            means: 'symptom Symptom:noise Self:Qm3xWz8a'
            group: S-R3F-k2LmQx9a
      - text: 'Error writing term and vote file for {}: {err}'
        logger: RAFT
        sign: storage_broken
        what: vote
        unverified: true
      - text: 'Error writing peer state file for {}: {err}'
        logger: RAFT
        sign: storage_broken
        what: members
        unverified: true
      - text: 'Error writing commit file for {}: {err}'
        logger: RAFT
        sign: storage_broken
        what: commit
        unverified: true
      - text: 'Not granting vote for {}, could not persist term and vote: {err}'
        logger: RAFT
        sign: storage_broken
        what: vote
        unverified: true
      - text: 'Not requesting votes for {}, could not persist term and vote: {err}'
        logger: RAFT
        sign: storage_broken
        what: vote
        unverified: true
      - text: 'Error truncating WAL: {err}'
        logger: RAFT
        sign: storage_broken
        what: truncate
        unverified: true
      - text: 'Error reading snapshot: {err}'
        logger: RAFT
        sign: storage_broken
        what: snapshot
        unverified: true
      - text: 'Snapshot corrupt, {text}'
        logger: RAFT
        sign: storage_broken
        trouble: corrupted
        what: snapshot
        samples:
          - line: '[7] 2024/05/06 10:11:12.123456 [DBG] RAFT [aB3dE5gH - S-R3F-Zx12Cv34] Snapshot corrupt, checksums did not match'
            means: 'symptom Text:"checksums did not match" Symptom:storage_broken corrupted Self:aB3dE5gH What:snapshot'
            group: S-R3F-Zx12Cv34
      - text: Snapshot with last index 0 is invalid
        logger: RAFT
        sign: storage_broken
        trouble: corrupted
        what: snapshot
        unverified: true
      - text: 'Commit file corrupt, {text}'
        logger: RAFT
        sign: storage_broken
        trouble: corrupted
        what: commit
        unverified: true
      # At a start: what cannot be read is cut off, and comes again from the leader.
      - text: Corrupt WAL, will truncate
        logger: RAFT
        sign: recovered
        what: cut to what can be read
        samples:
          - line: '[7] 2024/05/06 10:11:12.123456 [DBG] RAFT [aB3dE5gH - S-R3F-Zx12Cv34] Corrupt WAL, will truncate'
            means: 'symptom Symptom:recovered Self:aB3dE5gH What:cut to what can be read'
            group: S-R3F-Zx12Cv34
      - text: Misaligned WAL, will truncate
        logger: RAFT
        sign: recovered
        what: cut to what can be read
        unverified: true
      - text: 'Error while looking for membership changes in WAL: {err}'
        logger: RAFT
        sign: storage_broken
        what: log
        unverified: true
      - text: Log contains uncommitted membership change
        logger: RAFT
        sign: noise
        unverified: true
      - text: 'Skipping reverted membership change {}'
        logger: RAFT
        sign: noise
        unverified: true
      - text: Clearing WAL
        logger: RAFT
        sign: noise
        unverified: true
      - text: 'Could not load {index:int} from WAL [{}]: {err}'
        logger: RAFT
        sign: storage_broken
        what: log
        unverified: true
      - text: 'Got an error loading {index:int} index: {err}'
        logger: RAFT
        sign: storage_broken
        cases: [{if: {message: '{} - will reset'}, raises: nats/log-reset}]
        what: log
        unverified: true
      - text: 'Got an error applying commit for {index:int}: {text}'
        logger: RAFT
        sign: apply_broken
        unverified: true
      - text: 'Got an error applying commit for {index:int}'
        logger: RAFT
        sign: apply_broken
        unverified: true
      - text: 'Wrong index, ae is {}, index stored was {index:int}, n.pindex is {last:int}'
        logger: RAFT
        sign: storage_broken
        trouble: corrupted
        what: log
        samples:
          - line: '[7] 2024/05/06 10:11:12.123456 [DBG] RAFT [aB3dE5gH - S-R3F-Zx12Cv34] Wrong index, ae is &{leader:jK7mN9pQ term:9}, index stored was 121, n.pindex is 119, will reset'
            means: 'symptom Index:121 Last:119 Symptom:storage_broken corrupted Self:aB3dE5gH What:log'
            group: S-R3F-Zx12Cv34
      - text: Resetting WAL
        logger: RAFT
        sign: log_conflict
        what: reset
        samples:
          - line: '[7] 2024/05/06 10:11:12.131456 [WRN] RAFT [aB3dE5gH - _meta_] Resetting WAL state'
            means: 'symptom Symptom:log_conflict Self:aB3dE5gH What:reset'
            group: _meta_
      - text: Clearing WAL state (no commits)
        logger: RAFT
        sign: log_conflict
        what: reset
        unverified: true
      - text: 'Learner overrun, truncating to snapshot {index:int}'
        logger: RAFT
        sign: log_conflict
        what: reset
        unverified: true
      - text: Draining and replaying snapshot
        logger: RAFT
        sign: snapshot_applied
        samples:
          - line: '[7] 2024/05/06 10:11:12.123456 [DBG] RAFT [aB3dE5gH - S-R3F-Zx12Cv34] Draining and replaying snapshot'
            means: 'symptom Symptom:snapshot_applied Self:aB3dE5gH'
            group: S-R3F-Zx12Cv34
      - text: Expected first catchup entry to be a snapshot and peerstate, will retry
        logger: RAFT
        sign: snapshot_send_failed
        way: in
        samples:
          - line: '[1512] 2026/11/25 17:23:42.419267 [WRN] RAFT [cnrtt3eg - S-R3F-jvygZbyS] Expected first catchup entry to be a snapshot and peerstate, will retry'
            means: 'symptom Symptom:snapshot_send_failed in Self:cnrtt3eg'
            group: S-R3F-jvygZbyS
      - text: 'Error sending snapshot to follower [{peer}]: {err}'
        logger: RAFT
        sign: snapshot_send_failed
        unverified: true
      - text: 'Request from follower for entry at index [{index:int}] errored for state {} - {text}'
        logger: RAFT
        sign: append_refused
        unverified: true
      - text: 'Could not find a starting entry for catchup request: {text}'
        logger: RAFT
        sign: append_refused
        unverified: true
      - text: 'Canceling catchup for "{peer}"'
        logger: RAFT
        sign: noise
        unverified: true
      - text: 'Evicted peers {text}, cluster size is now {count:int}'
        logger: RAFT
        sign: member_removed
        samples:
          - line: '[7] 2024/05/06 10:11:12.123456 [DBG] RAFT [aB3dE5gH - S-R3F-Zx12Cv34] Evicted peers [jK7mN9pQ], cluster size is now 2'
            means: 'symptom Count:2 Text:"[jK7mN9pQ]" Symptom:member_removed Self:aB3dE5gH'
            group: S-R3F-Zx12Cv34
      - text: 'Unsafe quorum rescue {text}'
        logger: RAFT
        sign: membership
        unverified: true
      - text: 'Error removing snapshots directory during reset: {err}'
        logger: RAFT
        sign: storage_broken
        what: snapshot
        unverified: true
      - text: 'Error recreating snapshots directory during reset: {err}'
        logger: RAFT
        sign: storage_broken
        what: snapshot
        unverified: true
      - text: Resetting Raft state
        logger: RAFT
        sign: log_conflict
        what: reset
        unverified: true
      - text: Could not load leader snapshot installed while not a member
        logger: RAFT
        sign: noise
        unverified: true
      - text: Could not parse snapshot peerstate correctly
        logger: RAFT
        sign: noise
        unverified: true
      - text: 'AppendEntry failed to be placed on internal channel: {}'
        logger: RAFT
        sign: noise
        unverified: true
      - text: 'Error subscribing to forwarded {}'
        logger: RAFT
        sign: noise
        unverified: true
      - text: 'Got an error re-encoding append entry: {}'
        logger: RAFT
        sign: noise
        unverified: true
      - text: 'Got error on apply commit during replay: {text}'
        logger: RAFT
        sign: apply_broken
        unverified: true
      - text: Node closed during health check
        logger: RAFT
        sign: noise
        unverified: true
      - text: 'Received invalid peer name for remove proposal: {}'
        logger: RAFT
        sign: noise
        unverified: true
      - text: "Removing snapshot, can't parse name: {}"
        logger: RAFT
        sign: noise
        unverified: true
      - text: Will start in observer mode due to lame duck status
        logger: RAFT
        sign: noise
        unverified: true
      - text: 'Received malformed {text}'
        logger: RAFT
        sign: unknown_error
        unverified: true

      # Raft, debug.
      - text: 'Started (cluster size {count:int}, quorum {})'
        logger: RAFT
        sign: started
        samples:
          - line: '[7] 2024/05/06 10:11:12.000000 [DBG] RAFT [aB3dE5gH - S-R3F-Zx12Cv34] Started (cluster size 3, quorum 2)'
            means: 'symptom Count:3 Symptom:started Self:aB3dE5gH'
            group: S-R3F-Zx12Cv34
      - text: Started
        logger: RAFT
        sign: started
        unverified: true
      - text: 'Replaying state of {count:int} entries'
        logger: RAFT
        sign: recovered
        unverified: true
      - text: Shutdown
        logger: RAFT
        sign: noise
        unverified: true
      - text: Deleted
        logger: RAFT
        sign: noise
        unverified: true
      - text: Switching to follower
        logger: RAFT
        sign: role
        role: Follower
        samples:
          - line: '[7] 2024/05/06 10:11:12.131456 [DBG] RAFT [aB3dE5gH - _meta_] Switching to follower'
            means: 'symptom Role:Follower Symptom:role Self:aB3dE5gH'
            group: _meta_
      - text: Switching to candidate
        logger: RAFT
        sign: role
        role: Candidate
        samples:
          - line: '[7] 2024/05/06 10:11:12.123456 [DBG] RAFT [aB3dE5gH - S-R3F-Zx12Cv34] Switching to candidate'
            means: 'symptom Role:Candidate Symptom:role Self:aB3dE5gH'
            group: S-R3F-Zx12Cv34
      - text: Switching to leader
        logger: RAFT
        sign: role
        role: Leader
        samples:
          - line: '[7] 2024/05/06 10:11:12.131456 [DBG] RAFT [aB3dE5gH - S-R3F-Zx12Cv34] Switching to leader'
            means: 'symptom Role:Leader Symptom:role Self:aB3dE5gH'
            group: S-R3F-Zx12Cv34
      - text: Starting campaign
        logger: RAFT
        sign: campaign
        samples:
          - line: '[7661] 2026/11/25 17:21:38.476596 [DBG] RAFT [LWhxtZZD - _meta_] Starting campaign'
            means: 'symptom Symptom:campaign Self:LWhxtZZD'
            group: _meta_
      - text: Starting transfer campaign
        logger: RAFT
        sign: campaign
        what: transfer
        unverified: true
      - text: 'Not switching to candidate, {what}'
        logger: RAFT
        sign: campaign_barred
        samples:
          - line: '[7] 2024/05/06 10:11:12.123456 [DBG] RAFT [aB3dE5gH - S-R3F-Zx12Cv34] Not switching to candidate, catching up'
            means: 'symptom Symptom:campaign_barred Self:aB3dE5gH What:catching up'
            group: S-R3F-Zx12Cv34
      - text: Not switching to candidate, no resources
        logger: RAFT
        sign: storage_broken
        trouble: disk_full
        samples:
          - line: '[7] 2024/05/06 10:11:12.123456 [DBG] RAFT [aB3dE5gH - _meta_] Not switching to candidate, no resources'
            means: 'symptom Symptom:storage_broken disk_full Self:aB3dE5gH'
            group: _meta_
      - text: 'Sending out voteRequest {vote}'
        logger: RAFT
        sign: campaign
        hook: readNATSVote
        samples:
          - line: '[7] 2024/05/06 10:11:12.123456 [DBG] RAFT [aB3dE5gH - S-R3F-Zx12Cv34] Sending out voteRequest &{term:9 lastTerm:8 lastIndex:120 candidate:aB3dE5gH reply:}'
            means: 'symptom Term:9 LogTerm:8 Index:120 Symptom:campaign Self:aB3dE5gH'
            group: S-R3F-Zx12Cv34
          - line: '[7] 2024/05/06 10:11:12.123456 [DBG] RAFT [aB3dE5gH - S-R3F-Zx12Cv34] Sending out voteRequest {term:9 lastTerm:8 lastIndex:120 candidate:aB3dE5gH reply:}'
            means: 'symptom Term:9 LogTerm:8 Index:120 Symptom:campaign Self:aB3dE5gH'
            group: S-R3F-Zx12Cv34
      - text: 'Re-sending voteRequest {vote}'
        logger: RAFT
        sign: campaign
        hook: readNATSVote
        unverified: true
      - text: 'Received a voteRequest {vote}'
        logger: RAFT
        sign: noise
        hook: readNATSVote
        samples:
          - line: '[7] 2024/05/06 10:11:12.123456 [DBG] RAFT [aB3dE5gH - S-R3F-Zx12Cv34] Received a voteRequest &{term:9 lastTerm:8 lastIndex:120 candidate:jK7mN9pQ reply:$NRG.R.Xy}'
            means: 'symptom Term:9 LogTerm:8 Index:120 Symptom:noise Self:aB3dE5gH Peer:jK7mN9pQ'
            group: S-R3F-Zx12Cv34
      - text: 'Received a voteResponse {vote}'
        logger: RAFT
        sign: vote_got
        hook: readNATSVote
        samples:
          - line: '[7] 2024/05/06 10:11:12.130456 [DBG] RAFT [aB3dE5gH - S-R3F-Zx12Cv34] Received a voteResponse &{term:9 peer:jK7mN9pQ granted:true}'
            means: 'symptom Term:9 Symptom:vote_got Self:aB3dE5gH Peer:jK7mN9pQ'
            group: S-R3F-Zx12Cv34
          - line: '[7] 2024/05/06 10:11:12.130456 [DBG] RAFT [aB3dE5gH - S-R3F-Zx12Cv34] Received a voteResponse &{term:9 peer:jK7mN9pQ granted:false empty:false}'
            means: 'symptom Term:9 Symptom:vote_denied Self:aB3dE5gH Peer:jK7mN9pQ'
            group: S-R3F-Zx12Cv34
      - text: 'Sending a voteResponse {vote} -> {}'
        logger: RAFT
        sign: vote_granted
        hook: readNATSVote
        samples:
          - line: '[7] 2024/05/06 10:11:12.130456 [DBG] RAFT [aB3dE5gH - S-R3F-Zx12Cv34] Sending a voteResponse &{term:9 peer:aB3dE5gH granted:true} -> "$NRG.R.Xy"'
            means: 'symptom Term:9 Symptom:vote_granted Self:aB3dE5gH'
            group: S-R3F-Zx12Cv34
      - text: Ignoring old vote response, we have stepped down
        logger: RAFT
        sign: noise
        unverified: true
      - text: 'Stepping down from candidate, detected higher term: {term:int} vs {}'
        logger: RAFT
        sign: higher_term
        samples:
          - line: '[7] 2024/05/06 10:11:12.131456 [DBG] RAFT [aB3dE5gH - _meta_] Stepping down from candidate, detected higher term: 12 vs 11'
            means: 'symptom Term:12 Symptom:higher_term Self:aB3dE5gH'
            group: _meta_
      - text: 'Stepping down from {} detected higher term: {term:int} vs {}'
        logger: RAFT
        sign: higher_term
        samples:
          - line: '[7661] 2026/11/25 17:22:09.970115 [DBG] RAFT [LWhxtZZD - _meta_] Stepping down from leader, detected higher term: 2 vs 1'
            means: 'symptom Term:2 Symptom:higher_term Self:LWhxtZZD'
            group: _meta_
      - text: Stepping down due to leadership transfer
        logger: RAFT
        sign: transfer
        unverified: true
      - text: Stepping down
        logger: RAFT
        sign: noise
        samples:
          - line: '[7661] 2026/11/25 17:22:09.970118 [DBG] RAFT [LWhxtZZD - _meta_] Stepping down'
            means: 'symptom Symptom:noise Self:LWhxtZZD'
            group: _meta_
      - text: Being asked to stepdown
        logger: RAFT
        sign: noise
        unverified: true
      - text: 'Selected "{peer}" for new leader'
        logger: RAFT
        sign: transfer
        samples:
          - line: '[7] 2024/05/06 10:11:12.131456 [DBG] RAFT [aB3dE5gH - _meta_] Selected "jK7mN9pQ" for new leader, stepping down due to leadership transfer'
            means: 'symptom Symptom:transfer Self:aB3dE5gH Peer:jK7mN9pQ'
            group: _meta_
      - text: 'Can not transfer to preferred peer "{peer}"'
        logger: RAFT
        sign: transfer_failed
        unverified: true
      - text: 'AppendEntry updating leader to "{peer}"'
        logger: RAFT
        sign: leader
        samples:
          - line: '[7] 2024/05/06 10:11:12.131456 [DBG] RAFT [aB3dE5gH - _meta_] AppendEntry updating leader to "jK7mN9pQ"'
            means: 'symptom Symptom:leader Self:aB3dE5gH Peer:jK7mN9pQ'
            group: _meta_
      - text: 'Received append entry from another leader, stepping down to "{peer}"'
        logger: RAFT
        sign: leader
        samples:
          - line: '[7] 2024/05/06 10:11:12.123456 [DBG] RAFT [aB3dE5gH - S-R3F-Zx12Cv34] Received append entry from another leader, stepping down to "jK7mN9pQ"'
            means: 'symptom Symptom:leader Self:aB3dE5gH Peer:jK7mN9pQ'
            group: S-R3F-Zx12Cv34
      - text: 'Received append entry in candidate state from "{peer}", converting to follower'
        logger: RAFT
        sign: leader
        samples:
          - line: '[23646] 2026/11/25 17:34:11.004634 [DBG] RAFT [S1Nunr6R - _meta_] Received append entry in candidate state from "yrzKKRBu", converting to follower'
            means: 'symptom Symptom:leader Self:S1Nunr6R Peer:yrzKKRBu'
            group: _meta_
      - text: 'Term higher than ours and we are not a follower: {}, stepping down to "{peer}"'
        logger: RAFT
        sign: higher_term
        unverified: true
      - text: 'Rejected AppendEntry from a leader ({peer}) with term {term:int} which is less than ours'
        logger: RAFT
        sign: lower_term
        samples:
          - line: '[7] 2024/05/06 10:11:12.131456 [DBG] RAFT [aB3dE5gH - _meta_] Rejected AppendEntry from a leader (jK7mN9pQ) with term 3 which is less than ours'
            means: 'symptom Term:3 Symptom:lower_term Self:aB3dE5gH Peer:jK7mN9pQ'
            group: _meta_
      - text: 'AppendEntry ignoring old {}'
        logger: RAFT
        sign: noise
        samples:
          - line: '[7688] 2026/11/25 17:22:09.956406 [DBG] RAFT [SRLRpmYS - S-R3F-qolwuYIb] AppendEntry ignoring old term from another leader'
            means: 'symptom Symptom:noise Self:SRLRpmYS'
            group: S-R3F-qolwuYIb
      - text: 'AppendEntry did not match [{logterm:int}:{index:int}] with [{}:{last:int}]'
        logger: RAFT
        sign: append_refused
        way: out
        samples:
          - line: '[7] 2024/05/06 10:11:12.131456 [DBG] RAFT [aB3dE5gH - _meta_] AppendEntry did not match [3:40] with [2:38]'
            means: 'symptom LogTerm:3 Index:40 Last:38 Symptom:append_refused out Self:aB3dE5gH'
            group: _meta_
      - text: 'AppendEntry did not match {logterm:int} {index:int} with {} {last:int}'
        logger: RAFT
        sign: append_refused
        way: out
        unverified: true
      - text: 'AppendEntry detected pindex less than{}'
        logger: RAFT
        sign: noise
        samples:
          - line: '[7] 2024/05/06 10:11:12.123456 [DBG] RAFT [aB3dE5gH - S-R3F-Zx12Cv34] AppendEntry detected pindex less than/equal to ours: [9:120] vs [9:121]'
            means: 'symptom Symptom:noise Self:aB3dE5gH'
            group: S-R3F-Zx12Cv34
      - text: 'AppendEntry pindex {index:int} {}, marking success'
        logger: RAFT
        sign: noise
        samples:
          - line: '[7] 2024/05/06 10:11:12.123456 [DBG] RAFT [aB3dE5gH - S-R3F-Zx12Cv34] AppendEntry pindex 12 below commit 13, marking success'
            means: 'symptom Index:12 Symptom:noise Self:aB3dE5gH'
            group: S-R3F-Zx12Cv34
      - text: 'AppendEntry not processing inbound, {text}'
        logger: RAFT
        sign: noise
        unverified: true
      - text: Proposal ignored, not leader
        logger: RAFT
        sign: request_failed
        what: proposal
        samples:
          - line: '[7] 2024/05/06 10:11:12.131456 [DBG] RAFT [aB3dE5gH - _meta_] Proposal ignored, not leader (state: Follower, cterm: 3, term: 4)'
            means: 'symptom Symptom:request_failed Self:aB3dE5gH What:proposal'
            group: _meta_
      - text: Direct proposal ignored, not leader
        logger: RAFT
        sign: request_failed
        what: proposal
        unverified: true
      - text: Multi proposal ignored, not leader
        logger: RAFT
        sign: request_failed
        what: proposal
        unverified: true
      - text: Ignoring forwarded proposal, not leader
        logger: RAFT
        sign: request_failed
        what: proposal
        samples:
          - line: '[7] 2024/05/06 10:11:12.123456 [DBG] RAFT [aB3dE5gH - S-R3F-Zx12Cv34] Ignoring forwarded proposal, not leader'
            means: 'symptom Symptom:request_failed Self:aB3dE5gH What:proposal'
            group: S-R3F-Zx12Cv34
      - text: 'Ignoring forwarded peer removal proposal, {text}'
        logger: RAFT
        sign: membership_refused
        unverified: true
      - text: 'Received forwarded remove peer proposal: {}'
        logger: RAFT
        sign: noise
        unverified: true
      - text: Not sending append entry, not leader
        logger: RAFT
        sign: noise
        samples:
          - line: '[7] 2024/05/06 10:11:12.123456 [DBG] RAFT [aB3dE5gH - S-R3F-Zx12Cv34] Not sending append entry, not leader'
            means: 'symptom Symptom:noise Self:aB3dE5gH'
            group: S-R3F-Zx12Cv34
      - text: 'Being asked to catch up follower: "{peer}"'
        logger: RAFT
        sign: append_refused
        samples:
          - line: '[7] 2024/05/06 10:11:12.131456 [DBG] RAFT [aB3dE5gH - _meta_] Being asked to catch up follower: "jK7mN9pQ"'
            means: 'symptom Symptom:append_refused Self:aB3dE5gH Peer:jK7mN9pQ'
            group: _meta_
      - text: 'Running catchup for "{peer}"'
        logger: RAFT
        sign: noise
        samples:
          - line: '[23167] 2026/11/25 17:34:11.004950 [DBG] RAFT [yrzKKRBu - _meta_] Running catchup for "S1Nunr6R" [0:0] to [1:5]'
            means: 'symptom Symptom:noise Self:yrzKKRBu Peer:S1Nunr6R'
            group: _meta_
      - text: 'Catching up for "{peer}" stalled'
        logger: RAFT
        sign: contact_lost
        what: catchup
        samples:
          - line: '[7] 2024/05/06 10:11:12.131456 [DBG] RAFT [aB3dE5gH - _meta_] Catching up for "jK7mN9pQ" stalled'
            means: 'symptom Symptom:contact_lost Self:aB3dE5gH Peer:jK7mN9pQ What:catchup'
            group: _meta_
      - text: Catching up canceled, no longer leader
        logger: RAFT
        sign: noise
        unverified: true
      - text: Catchup may be stalled, will request again
        logger: RAFT
        sign: apply_behind
        raises: nats/catchup-stalls
        what: catchup
        samples:
          - line: '[7] 2024/05/06 10:11:12.123456 [DBG] RAFT [aB3dE5gH - S-R3F-Zx12Cv34] Catchup may be stalled, will request again'
            means: 'symptom Symptom:apply_behind Self:aB3dE5gH What:catchup Condition:nats/catchup-stalls'
            group: S-R3F-Zx12Cv34
      - text: 'Catchup done for "{peer}", will add into peers'
        logger: RAFT
        sign: member_added
        samples:
          - line: '[7] 2024/05/06 10:11:12.123456 [DBG] RAFT [aB3dE5gH - S-R3F-Zx12Cv34] Catchup done for "jK7mN9pQ", will add into peers'
            means: 'symptom Symptom:member_added Self:aB3dE5gH Peer:jK7mN9pQ'
            group: S-R3F-Zx12Cv34
      - text: Need to send snapshot to follower
        logger: RAFT
        sign: noise
        samples:
          - line: '[23167] 2026/11/25 17:34:11.004822 [DBG] RAFT [yrzKKRBu - _meta_] Need to send snapshot to follower'
            means: 'symptom Symptom:noise Self:yrzKKRBu'
            group: _meta_
      - text: 'Snapshot sent, reset first catchup entry to {index:int}'
        logger: RAFT
        sign: snapshot_sent
        samples:
          - line: '[23167] 2026/11/25 17:34:11.004877 [DBG] RAFT [yrzKKRBu - _meta_] Snapshot sent, reset first catchup entry to 3'
            means: 'symptom Index:3 Symptom:snapshot_sent Self:yrzKKRBu'
            group: _meta_
      - text: Finished catching up
        logger: RAFT
        sign: noise
        samples:
          - line: '[23167] 2026/11/25 17:34:11.004962 [DBG] RAFT [yrzKKRBu - _meta_] Finished catching up'
            means: 'symptom Symptom:noise Self:yrzKKRBu'
            group: _meta_
      - text: 'Will cancel existing entry for catching up "{peer}"'
        logger: RAFT
        sign: noise
        unverified: true
      - text: Canceling catchup subscription since we are now up to date
        logger: RAFT
        sign: noise
        samples:
          - line: '[7661] 2026/11/25 17:22:09.970143 [DBG] RAFT [LWhxtZZD - _meta_] Canceling catchup subscription since we are now up to date'
            means: 'symptom Symptom:noise Self:LWhxtZZD'
            group: _meta_
      - text: 'Our first entry [{}:{last:int}] does not match request from follower [{logterm:int}:{index:int}]'
        logger: RAFT
        sign: append_refused
        samples:
          - line: '[7] 2024/05/06 10:11:12.131456 [DBG] RAFT [aB3dE5gH - _meta_] Our first entry [3:40] does not match request from follower [3:12]'
            means: 'symptom LogTerm:3 Index:12 Last:40 Symptom:append_refused Self:aB3dE5gH'
            group: _meta_
      - text: 'Installing snapshot of {} bytes [{logterm:int}:{index:int}]'
        logger: RAFT
        sign: snapshot_made
        samples:
          - line: '[7] 2024/05/06 10:11:12.131456 [DBG] RAFT [aB3dE5gH - _meta_] Installing snapshot of 1200 bytes [3:40]'
            means: 'symptom LogTerm:3 Index:40 Symptom:snapshot_made Self:aB3dE5gH'
            group: _meta_
      - text: 'Installing snapshot of {} bytes'
        logger: RAFT
        sign: snapshot_made
        unverified: true
      - text: 'Applying leader snapshot [{logterm:int}:{index:int}]'
        logger: RAFT
        sign: snapshot_applied
        unverified: true
      - text: 'Truncating and repairing WAL to Term {logterm:int} Index {index:int}'
        logger: RAFT
        sign: log_conflict
        samples:
          - line: '[7] 2024/05/06 10:11:12.131456 [DBG] RAFT [aB3dE5gH - _meta_] Truncating and repairing WAL to Term 3 Index 39'
            means: 'symptom LogTerm:3 Index:39 Symptom:log_conflict Self:aB3dE5gH'
            group: _meta_
      - text: Not current, no recent leader contact
        logger: RAFT
        sign: leader_lost
        samples:
          - line: '[7] 2024/05/06 10:11:12.131456 [DBG] RAFT [aB3dE5gH - _meta_] Not current, no recent leader contact'
            means: 'symptom Symptom:leader_lost Self:aB3dE5gH'
            group: _meta_
      - text: 'Not current, still catching up pindex={last:int}, cindex={index:int}'
        logger: RAFT
        sign: apply_behind
        what: catchup
        samples:
          - line: '[7] 2024/05/06 10:11:12.123456 [DBG] RAFT [aB3dE5gH - S-R3F-Zx12Cv34] Not current, still catching up pindex=10, cindex=20'
            means: 'symptom Index:20 Last:10 Symptom:apply_behind Self:aB3dE5gH What:catchup'
            group: S-R3F-Zx12Cv34
      - text: 'Not current, waiting to resume applies commit={applied:int}, hcommit={commit:int}'
        logger: RAFT
        sign: apply_behind
        unverified: true
      - text: 'Not current, {text}'
        logger: RAFT
        sign: noise
        samples:
          - line: '[7661] 2026/11/25 17:21:38.581269 [DBG] RAFT [LWhxtZZD - _meta_] Not current, no commits'
            means: 'symptom Text:"no commits" Symptom:noise Self:LWhxtZZD'
            group: _meta_
      - text: 'Added peer "{peer}"'
        logger: RAFT
        sign: member_added
        samples:
          - line: '[7] 2024/05/06 10:11:12.131456 [DBG] RAFT [aB3dE5gH - _meta_] Added peer "jK7mN9pQ"'
            means: 'symptom Symptom:member_added Self:aB3dE5gH Peer:jK7mN9pQ'
            group: _meta_
      - text: 'Removing peer "{peer}"'
        logger: RAFT
        sign: member_removed
        samples:
          - line: '[7] 2024/05/06 10:11:12.123456 [DBG] RAFT [aB3dE5gH - S-R3F-Zx12Cv34] Removing peer "jK7mN9pQ"'
            means: 'symptom Symptom:member_removed Self:aB3dE5gH Peer:jK7mN9pQ'
            group: S-R3F-Zx12Cv34
      - text: 'Committed membership change {what:word} peer "{peer}"'
        logger: RAFT
        sign: membership
        cases:
          - {if: {event.what: [AddPeer, EntryAddPeer]}, sign: member_added}
          - {if: {event.what: [RemovePeer, EntryRemovePeer]}, sign: member_removed}
        samples:
          - line: '[7] 2024/05/06 10:11:12.131456 [DBG] RAFT [aB3dE5gH - _meta_] Committed membership change RemovePeer peer "jK7mN9pQ"'
            means: 'symptom Symptom:member_removed Self:aB3dE5gH Peer:jK7mN9pQ What:RemovePeer'
            group: _meta_
      - text: 'Expanding our clustersize: {} -> {count:int}'
        logger: RAFT
        sign: membership
        samples:
          - line: '[7661] 2026/11/25 17:21:38.887949 [DBG] RAFT [LWhxtZZD - _meta_] Expanding our clustersize: 2 -> 3'
            means: 'symptom Count:3 Symptom:membership Self:LWhxtZZD'
            group: _meta_
      - text: 'Decreasing our clustersize: {} -> {count:int}'
        logger: RAFT
        sign: membership
        samples:
          - line: '[7661] 2026/11/25 17:21:38.852693 [DBG] RAFT [LWhxtZZD - _meta_] Decreasing our clustersize: 3 -> 2'
            means: 'symptom Count:2 Symptom:membership Self:LWhxtZZD'
            group: _meta_
      - text: 'Update peers from leader to {text}'
        logger: RAFT
        sign: noise
        samples:
          - line: '[7661] 2026/11/25 17:21:38.470276 [DBG] RAFT [LWhxtZZD - _meta_] Update peers from leader to map[LWhxtZZD:0x1ee497315950]'
            means: 'symptom Text:"map[LWhxtZZD:0x1ee497315950]" Symptom:noise Self:LWhxtZZD'
            group: _meta_
      - text: Pausing our apply channel
        logger: RAFT
        sign: noise
        unverified: true
      - text: Resuming our apply channel
        logger: RAFT
        sign: noise
        unverified: true
      - text: 'Resuming {count:int} replays'
        logger: RAFT
        sign: noise
        unverified: true
      - text: 'Paused, not applying {index:int}'
        logger: RAFT
        sign: noise
        unverified: true
      - text: 'Ignoring apply commit for {index:int}, already processed'
        logger: RAFT
        sign: noise
        unverified: true
      - text: 'Not snapshotting as {}'
        logger: RAFT
        sign: noise
        samples:
          - line: '[7661] 2026/11/25 17:21:38.581239 [DBG] RAFT [LWhxtZZD - _meta_] Not snapshotting as there are no applied entries'
            means: 'symptom Symptom:noise Self:LWhxtZZD'
            group: _meta_
      - text: Scale up complete
        logger: RAFT
        sign: noise
        unverified: true
      - text: "Subscribing in '{}'"
        logger: RAFT
        sign: noise
        unverified: true
      - text: Not saving to append entries pending
        logger: RAFT
        sign: noise
        unverified: true
      - text: 'Removing old snapshot{}'
        logger: RAFT
        sign: noise
        unverified: true
      - text: 'Not a member of the group, {text}'
        logger: RAFT
        sign: noise
        unverified: true
    samples:
      - line: '[7] 2024/05/06 10:11:12.131456 [DBG] 10.0.0.9:4112 - cid:5 - Client connection created'
        means: nothing

harmless:
  - text: Waiting for routing to be established
    when: passing
    why: the servers start one after the other
    unless: it goes on after the start
  - text: JetStream has not established contact with a meta leader
    when: passing
    why: the servers start one after the other
    unless: it goes on after the start
  - text: JetStream is not current with the meta leader
    when: passing
    why: the server catches up after its start
    unless: it goes on
  - text: JetStream cluster no metadata leader
    when: passing
    why: an election
    unless: no new leader follows
  - text: Error trying to connect to route
    when: passing
    why: the other server was not up yet
    unless: the attempts go on
  - text: has no checksum present
    when: always
    why: an index file is rebuilt from the messages
    unless: the replicas have different numbers of messages
