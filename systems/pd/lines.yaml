# yaml-language-server: $schema=../../docs/lines.schema.json
shared:
  # PD cancels its requests when it stops or steps down.
  cancelled: &cancelled
    - {if: {trouble: cancelled}, sign: noise}
  failed-join: &failed-join
    - {if: {error: '{}missing data or join a duplicated pd{}'}, raises: pd/name-known}
    - {if: {error: '{}has not joined successfully{}'}, raises: pd/earlier-join-open}
    - {if: {error: '{}join self is forbidden{}'}, what: flags}

dialects:
  - name: PD
    doc: >-
      TiKV's Placement Driver around its embedded etcd: startup and joins, the PD leader and its lease, requests to etcd,
      timestamps. The embedded server's lines are parsed as etcd's.
    family: etcd
    applies: {envelope: TiKV log}
    keys: {error: err}
    rules:
      # Startup and shutdown.
      - text: Welcome to Placement Driver
        sign: started
        source: pkg/versioninfo/versioninfo.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [INFO] [versioninfo.go:120] ["Welcome to Placement Driver (PD)"]', means: 'symptom Symptom:started'}]
      - text: got signal to exit
        sign: stopping
        quote: true
        source: cmd/pd-server/main.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [INFO] [main.go:120] ["got signal to exit"] [signal=terminated]', means: 'symptom Text:"got signal to exit" Symptom:stopping'}]
      - text: join meet error
        sign: died
        what: start
        cases: *failed-join
        note: PD could not join the members listed in --join.
        source: cmd/pd-server/main.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [main.go:259] ["join meet error"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:died timed_out What:start'}]
      - text: initialize logger error
        sign: died
        what: start
        source: cmd/pd-server/main.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [main.go:238] ["initialize logger error"] [error="open /data/pd: permission denied"]', means: 'symptom Text:"open /data/pd: permission denied" Symptom:died permission_denied What:start'}]
      - text: create server failed
        sign: died
        what: start
        source: cmd/pd-server/main.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [main.go:271] ["create server failed"] [error="open /data/pd: permission denied"]', means: 'symptom Text:"open /data/pd: permission denied" Symptom:died permission_denied What:start'}]
      - text: read the join config meet error
        sign: died
        what: start
        source: server/join/join.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [join.go:98] ["read the join config meet error"] [error="open /data/pd: permission denied"]', means: 'symptom Text:"open /data/pd: permission denied" Symptom:died permission_denied What:start'}]
      - text: marshal pd leader meet error
        sign: died
        raises: exited
        source: pkg/member/member.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [member.go:346] ["marshal pd leader meet error"] [error="proto: required field not set"]', means: 'symptom Text:"proto: required field not set" Symptom:died unclear What:server Condition:exited'}]
      - text: run server failed
        sign: died
        what: start
        applies: {error: '{}'}
        cases: [{if: {error: '{}etcd{}'}, skip: true}]
        source: cmd/pd-server/main.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [FATAL] [main.go:288] ["run server failed"] [error="listen tcp 10.0.0.1:2380: bind: address already in use"]', means: 'symptom Text:"listen tcp 10.0.0.1:2380: bind: address already in use" Symptom:died port_in_use What:start'}]
      - text: there is an abnormal joined member in the current member list
        sign: join_failed
        quote: true
        note: An earlier member was added but never started. No other member can join until it starts or is removed.
        source: server/join/join.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [join.go:139] ["there is an abnormal joined member in the current member list"]', means: 'symptom Text:"there is an abnormal joined member in the current member list" Symptom:join_failed'}]
      - text: failed to init cluster id
        sign: unknown_error
        note: PD could not read or create the cluster ID in its etcd, and cannot finish starting without it.
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [server.go:437] ["failed to init cluster id"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error timed_out'}]
      - text: etcd is not ready, retrying
        sign: unknown_error
        note: PD could not read or create the cluster ID in its etcd, and cannot finish starting without it.
        source: pkg/storage/endpoint/cluster_id.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [cluster_id.go:142] ["etcd is not ready, retrying"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error timed_out'}]
      - text: failed to get cluster from remote
        sign: noise
        note: At startup, PD requests the cluster ID from the other members, and one has not responded yet.
        source: pkg/utils/etcdutil/etcdutil.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [etcdutil.go:94] ["failed to get cluster from remote"] [error="connection refused"]', means: 'symptom Text:"connection refused" Symptom:noise refused'}]
      - text: cluster already bootstrapped
        sign: noise
        note: Several stores tried to bootstrap the first region, and another store won.
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [server.go:773] ["cluster already bootstrapped"]', means: 'symptom Symptom:noise'}]
      - text: save the bootstrap region failed
        sign: unknown_error
        note: The first region or keyspace of a new cluster could not be stored completely.
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [server.go:780] ["save the bootstrap region failed"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error timed_out'}]
      - text: flush the bootstrap region failed
        sign: unknown_error
        note: The first region or keyspace of a new cluster could not be stored completely.
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [server.go:784] ["flush the bootstrap region failed"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error timed_out'}]
      - text: bootstrapping keyspace manager failed
        sign: unknown_error
        note: The first region or keyspace of a new cluster could not be stored completely.
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [server.go:792] ["bootstrapping keyspace manager failed"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error timed_out'}]
      - text: close etcd client meet error
        sign: noise
        note: A connection or a file did not close cleanly while PD was shutting down, or after it was no longer needed.
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [server.go:561] ["close etcd client meet error"] [error="context canceled"]', means: 'symptom Text:"context canceled" Symptom:noise cancelled'}]
      - text: close election client meet error
        sign: noise
        note: A connection or a file did not close cleanly while PD was shutting down, or after it was no longer needed.
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [server.go:566] ["close election client meet error"] [error="context canceled"]', means: 'symptom Text:"context canceled" Symptom:noise cancelled'}]
      - text: close storage meet error
        sign: noise
        note: A connection or a file did not close cleanly while PD was shutting down, or after it was no longer needed.
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [server.go:582] ["close storage meet error"] [error="context canceled"]', means: 'symptom Text:"context canceled" Symptom:noise cancelled'}]
      - text: close hot region storage meet error
        sign: noise
        note: A connection or a file did not close cleanly while PD was shutting down, or after it was no longer needed.
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [server.go:587] ["close hot region storage meet error"] [error="context canceled"]', means: 'symptom Text:"context canceled" Symptom:noise cancelled'}]
      - text: close grpc client meet error
        sign: noise
        note: A connection or a file did not close cleanly while PD was shutting down, or after it was no longer needed.
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [server.go:602] ["close grpc client meet error"] [error="context canceled"]', means: 'symptom Text:"context canceled" Symptom:noise cancelled'}]
      - text: failed to close etcd healthy client
        sign: noise
        note: A connection or a file did not close cleanly while PD was shutting down, or after it was no longer needed.
        source: pkg/utils/etcdutil/health_checker.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [health_checker.go:442] ["failed to close etcd healthy client"] [endpoint=http://10.0.0.2:2379] [error="context canceled"]', means: 'symptom Text:"context canceled" Symptom:noise cancelled'}]
      - text: failed to terminate client stream
        sign: noise
        note: A connection or a file did not close cleanly while PD was shutting down, or after it was no longer needed.
        source: pkg/syncer/client.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [client.go:251] ["failed to terminate client stream"] [error="context canceled"]', means: 'symptom Text:"context canceled" Symptom:noise cancelled'}]
      - text: tso update physical interval is non-default
        sign: noise
        note: This line reports a setting.
        source: server/config/config.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [config.go:418] ["tso update physical interval is non-default"]', means: 'symptom Symptom:noise'}]
      - text: log level changed
        sign: noise
        note: This line reports a setting.
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [server.go:1560] ["log level changed"]', means: 'symptom Symptom:noise'}]

      # PD's own leader is the etcd leader, once it holds a key with a lease.
      - text: PD leader is ready to serve
        sign: serving
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [INFO] [server.go:120] ["PD leader is ready to serve"] [leader-name=pd-1]', means: 'symptom Symptom:serving'}]
      - text: PD cluster leader is ready to serve
        sign: serving
        source: server/server.go v6.5.0
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [INFO] [server.go:120] ["PD cluster leader is ready to serve"] [pd-leader-name=pd-1]', means: 'symptom Symptom:serving'}]
      - text: start to watch pd leader
        sign: serving
        note: This member follows the PD leader named in the line.
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [INFO] [server.go:120] ["start to watch pd leader"]', means: 'symptom Symptom:serving'}]
      - text: pd leader has changed, try to re-campaign a pd leader
        sign: noise
        note: PD leadership is being transferred, which happens after every etcd leader change.
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [INFO] [server.go:120] ["pd leader has changed, try to re-campaign a pd leader"]', means: 'symptom Symptom:noise'}]
      - text: etcd leader changed, resigns pd leadership
        sign: noise
        note: PD leadership is being transferred, which happens after every etcd leader change.
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [INFO] [server.go:120] ["etcd leader changed, resigns pd leadership"]', means: 'symptom Symptom:noise'}]
      - text: skip campaigning of pd leader and check later
        sign: noise
        note: PD leadership is being transferred, which happens after every etcd leader change.
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [INFO] [server.go:120] ["skip campaigning of pd leader and check later"]', means: 'symptom Symptom:noise'}]
      - text: no longer a leader because lease has expired, pd leader will step down
        sign: request_failed
        what: lease
        raises: pd/lease-expired
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [INFO] [server.go:120] ["no longer a leader because lease has expired, pd leader will step down"]', means: 'symptom Symptom:request_failed What:lease Condition:pd/lease-expired'}]
      - text: failed to pass pre-check, check pd leader later
        sign: no_leader
        what: PD
        note: PD's embedded etcd has no leader, so there can be no PD leader.
        source: pkg/member/member.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [member.go:234] ["failed to pass pre-check, check pd leader later"] [error="[PD:member:ErrEtcdLeaderNotFound]etcd leader not found"]', means: 'symptom Text:"[PD:member:ErrEtcdLeaderNotFound]etcd leader not found" Symptom:no_leader unclear What:PD'}]
      - text: no etcd leader, skip get leader priority
        sign: no_leader
        what: PD
        note: PD's embedded etcd has no leader, so there can be no PD leader.
        source: server/api/member.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [member.go:92] ["no etcd leader, skip get leader priority"]', means: 'symptom Symptom:no_leader What:PD'}]
      - text: 'campaign {} leader meets error due to etcd error'
        sign: request_failed
        what: PD leader
        raises: pd/cannot-lead
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [server.go:1704] ["campaign PD leader meets error due to etcd error"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:request_failed timed_out What:PD leader Condition:pd/cannot-lead'}]
      - text: failed to reload configuration
        sign: request_failed
        what: PD leader
        raises: pd/cannot-lead
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [server.go:1727] ["failed to reload configuration"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:request_failed timed_out What:PD leader Condition:pd/cannot-lead'}]
      - text: failed to load persistOptions from etcd
        sign: request_failed
        what: PD leader
        raises: pd/cannot-lead
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [server.go:1732] ["failed to load persistOptions from etcd"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:request_failed timed_out What:PD leader Condition:pd/cannot-lead'}]
      - text: failed to initialize encryption
        sign: request_failed
        what: PD leader
        raises: pd/cannot-lead
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [server.go:1737] ["failed to initialize encryption"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:request_failed timed_out What:PD leader Condition:pd/cannot-lead'}]
      - text: failed to execute leader callback function
        sign: request_failed
        what: PD leader
        raises: pd/cannot-lead
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [server.go:1744] ["failed to execute leader callback function"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:request_failed timed_out What:PD leader Condition:pd/cannot-lead'}]
      - text: failed to create raft cluster
        sign: request_failed
        what: PD leader
        raises: pd/cannot-lead
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [server.go:1751] ["failed to create raft cluster"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:request_failed timed_out What:PD leader Condition:pd/cannot-lead'}]
      - text: failed to sync id from etcd
        sign: request_failed
        what: PD leader
        raises: pd/cannot-lead
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [server.go:1759] ["failed to sync id from etcd"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:request_failed timed_out What:PD leader Condition:pd/cannot-lead'}]
      - text: campaign tso primary meets error due to etcd error
        sign: request_failed
        what: PD leader
        raises: pd/cannot-lead
        source: pkg/tso/global_allocator.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [global_allocator.go:609] ["campaign tso primary meets error due to etcd error"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:request_failed timed_out What:PD leader Condition:pd/cannot-lead'}]
      - text: failed to get the global tso allocator
        sign: request_failed
        what: PD leader
        raises: pd/cannot-lead
        source: pkg/tso/global_allocator.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [global_allocator.go:635] ["failed to get the global tso allocator"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:request_failed timed_out What:PD leader Condition:pd/cannot-lead'}]
      - text: failed to initialize the global tso allocator
        sign: request_failed
        what: PD leader
        raises: pd/cannot-lead
        source: pkg/tso/global_allocator.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [global_allocator.go:642] ["failed to initialize the global tso allocator"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:request_failed timed_out What:PD leader Condition:pd/cannot-lead'}]
      - text: prepare tso primary watch error
        sign: request_failed
        what: PD leader
        raises: pd/cannot-lead
        source: pkg/tso/global_allocator.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [global_allocator.go:656] ["prepare tso primary watch error"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:request_failed timed_out What:PD leader Condition:pd/cannot-lead'}]
      - text: the pd leader has not changed, delete and campaign again
        sign: noise
        note: The leader key still points to this member from its last term, so it deletes the key and campaigns again.
        source: pkg/member/member.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [member.go:253] ["the pd leader has not changed, delete and campaign again"] [error="unexpected EOF"]', means: 'symptom Text:"unexpected EOF" Symptom:noise closed'}]
      - text: lease keep alive failed
        sign: request_failed
        what: lease
        cases: *cancelled
        note: The PD leader could not renew its lease in etcd. It steps down if no renewal succeeds before the lease expires.
        source: pkg/election/lease.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [lease.go:176] ["lease keep alive failed"] [purpose="leader election"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:request_failed timed_out What:lease'}]
      - text: keep alive response ttl is zero
        sign: request_failed
        what: lease
        cases: *cancelled
        note: The PD leader could not renew its lease in etcd. It steps down if no renewal succeeds before the lease expires.
        source: pkg/election/lease.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [lease.go:187] ["keep alive response ttl is zero"] [purpose="leader election"]', means: 'symptom Symptom:request_failed What:lease'}]
      - text: revoke lease failed
        sign: noise
        note: The lease of a leader that stepped down could not be revoked, so it is left to expire.
        source: pkg/election/lease.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [lease.go:97] ["revoke lease failed"] [purpose="leader election"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:noise timed_out'}]
      - text: the interval between keeping alive lease is too long
        sign: unknown_error
        quote: true
        note: The lease renewal ran late, so the process was paused or is short of CPU.
        source: pkg/election/lease.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [lease.go:164] ["the interval between keeping alive lease is too long"]', means: 'symptom Text:"the interval between keeping alive lease is too long" Symptom:unknown_error'}]
      - text: lease grants too slow
        sign: request_slow
        what: PD
        keys: {cost: dur, error: '-'}
        note: A write to PD's embedded etcd was slow, usually because of the disk.
        source: pkg/election/lease.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [lease.go:73] ["lease grants too slow"] [cost=1.2s] [purpose="leader election"]', means: 'symptom Duration:1.2s Symptom:request_slow What:PD'}]
      - text: txn runs too slow
        sign: request_slow
        what: PD
        keys: {cost: dur, error: '-'}
        note: A write to PD's embedded etcd was slow, usually because of the disk.
        source: pkg/storage/kv/etcd_kv.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [etcd_kv.go:196] ["txn runs too slow"] [cost=1.2s] [error="unexpected EOF"]', means: 'symptom Duration:1.2s Symptom:request_slow What:PD'}]
      - text: failed to load leader priority
        sign: unknown_error
        note: The etcd leadership could not be transferred to the member with the higher priority, or that priority could not be read or changed.
        source: pkg/member/member.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [member.go:293] ["failed to load leader priority"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error timed_out'}]
      - text: failed to load etcd leader priority
        sign: unknown_error
        note: The etcd leadership could not be transferred to the member with the higher priority, or that priority could not be read or changed.
        source: pkg/member/member.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [member.go:298] ["failed to load etcd leader priority"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error timed_out'}]
      - text: failed to transfer etcd leader
        sign: unknown_error
        note: The etcd leadership could not be transferred to the member with the higher priority, or that priority could not be read or changed.
        source: pkg/member/member.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [member.go:304] ["failed to transfer etcd leader"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error timed_out'}]
      - text: save etcd leader priority failed, maybe not pd leader
        sign: unknown_error
        quote: true
        note: The etcd leadership could not be transferred to the member with the higher priority, or that priority could not be read or changed.
        source: pkg/member/member.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [member.go:406] ["save etcd leader priority failed, maybe not pd leader"]', means: 'symptom Text:"save etcd leader priority failed, maybe not pd leader" Symptom:unknown_error'}]
      - text: delete etcd leader priority failed, maybe not pd leader
        sign: unknown_error
        quote: true
        note: The etcd leadership could not be transferred to the member with the higher priority, or that priority could not be read or changed.
        source: pkg/member/member.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [member.go:420] ["delete etcd leader priority failed, maybe not pd leader"]', means: 'symptom Text:"delete etcd leader priority failed, maybe not pd leader" Symptom:unknown_error'}]
      - text: delete dc-location info failed, maybe not pd leader
        sign: unknown_error
        quote: true
        note: The etcd leadership could not be transferred to the member with the higher priority, or that priority could not be read or changed.
        source: pkg/member/member.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [member.go:434] ["delete dc-location info failed, maybe not pd leader"]', means: 'symptom Text:"delete dc-location info failed, maybe not pd leader" Symptom:unknown_error'}]
      - text: failed to move etcd leader
        sign: unknown_error
        note: The etcd leadership could not be transferred to the member with the higher priority, or that priority could not be read or changed.
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [server.go:1682] ["failed to move etcd leader"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error timed_out'}]

      # Requests to PD's embedded etcd.
      - text: getting pd leader meets error
        sign: request_failed
        what: PD
        cases: *cancelled
        note: A request from PD to its embedded etcd failed. This happens while etcd has no leader or is waiting for its disk.
        source: pkg/member/member.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [member.go:241] ["getting pd leader meets error"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:request_failed timed_out What:PD'}]
      - text: deleting pd leader key meets error
        sign: request_failed
        what: PD
        cases: *cancelled
        note: A request from PD to its embedded etcd failed. This happens while etcd has no leader or is waiting for its disk.
        source: pkg/member/member.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [member.go:256] ["deleting pd leader key meets error"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:request_failed timed_out What:PD'}]
      - text: save to etcd meet error
        sign: request_failed
        what: PD
        cases: *cancelled
        note: A request from PD to its embedded etcd failed. This happens while etcd has no leader or is waiting for its disk.
        source: pkg/storage/kv/etcd_kv.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [etcd_kv.go:115] ["save to etcd meet error"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:request_failed timed_out What:PD'}]
      - text: remove from etcd meet error
        sign: request_failed
        what: PD
        cases: *cancelled
        note: A request from PD to its embedded etcd failed. This happens while etcd has no leader or is waiting for its disk.
        source: pkg/storage/kv/etcd_kv.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [etcd_kv.go:132] ["remove from etcd meet error"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:request_failed timed_out What:PD'}]
      - text: load from etcd meet error
        sign: request_failed
        what: PD
        cases: *cancelled
        note: A request from PD to its embedded etcd failed. This happens while etcd has no leader or is waiting for its disk.
        source: pkg/utils/etcdutil/etcdutil.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [etcdutil.go:162] ["load from etcd meet error"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:request_failed timed_out What:PD'}]
      - text: save timestamp failed
        sign: request_failed
        what: PD
        cases: *cancelled
        note: A request from PD to its embedded etcd failed. This happens while etcd has no leader or is waiting for its disk.
        source: pkg/tso/tso.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [tso.go:387] ["save timestamp failed"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:request_failed timed_out What:PD'}]
      - text: try to update the global tso but failed
        sign: request_failed
        what: PD
        cases: *cancelled
        note: A request from PD to its embedded etcd failed. This happens while etcd has no leader or is waiting for its disk.
        source: pkg/tso/global_allocator.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [global_allocator.go:207] ["try to update the global tso but failed"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:request_failed timed_out What:PD'}]
      - text: failed to list members
        sign: request_failed
        what: PD
        cases: *cancelled
        note: A request from PD to its embedded etcd failed. This happens while etcd has no leader or is waiting for its disk.
        source: pkg/utils/etcdutil/health_checker.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [health_checker.go:455] ["failed to list members"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:request_failed timed_out What:PD'}]
      - text: reload config failed
        sign: request_failed
        what: PD
        cases: *cancelled
        note: A request from PD to its embedded etcd failed. This happens while etcd has no leader or is waiting for its disk.
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [server.go:1644] ["reload config failed"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:request_failed timed_out What:PD'}]
      - text: meet error when loading in watch loop
        sign: request_failed
        what: PD
        cases: *cancelled
        note: A request from PD to its embedded etcd failed. This happens while etcd has no leader or is waiting for its disk.
        source: pkg/utils/etcdutil/etcdutil.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [etcdutil.go:460] ["meet error when loading in watch loop"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:request_failed timed_out What:PD'}]
      - text: force load key failed in watch loop
        sign: request_failed
        what: PD
        cases: *cancelled
        note: A request from PD to its embedded etcd failed. This happens while etcd has no leader or is waiting for its disk.
        source: pkg/utils/etcdutil/etcdutil.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [etcdutil.go:525] ["force load key failed in watch loop"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:request_failed timed_out What:PD'}]
      - text: load failed in watch loop
        sign: request_failed
        what: PD
        cases: *cancelled
        note: A request from PD to its embedded etcd failed. This happens while etcd has no leader or is waiting for its disk.
        source: pkg/utils/etcdutil/etcdutil.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [etcdutil.go:637] ["load failed in watch loop"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:request_failed timed_out What:PD'}]
      - text: etcd endpoint is unhealthy
        sign: unknown_error
        quote: true
        note: PD's etcd client gets no healthy response from a member. That member is down or slow, or has no leader.
        source: pkg/utils/etcdutil/health_checker.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [health_checker.go:194] ["etcd endpoint is unhealthy"] [endpoint=http://10.0.0.2:2379] [took=1.2s]', means: 'symptom Text:"etcd endpoint is unhealthy" Symptom:unknown_error'}]
      - text: all etcd endpoints are evicted, use the picked endpoints directly
        sign: unknown_error
        quote: true
        note: PD's etcd client gets no healthy response from a member. That member is down or slow, or has no leader.
        source: pkg/utils/etcdutil/health_checker.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [health_checker.go:340] ["all etcd endpoints are evicted, use the picked endpoints directly"] [endpoints=10.0.0.9:2379]', means: 'symptom Text:"all etcd endpoints are evicted, use the picked endpoints directly" Symptom:unknown_error'}]
      - text: no available etcd endpoint returned by etcd cluster
        sign: unknown_error
        quote: true
        note: PD's etcd client gets no healthy response from a member. That member is down or slow, or has no leader.
        source: pkg/utils/etcdutil/health_checker.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [health_checker.go:351] ["no available etcd endpoint returned by etcd cluster"]', means: 'symptom Text:"no available etcd endpoint returned by etcd cluster" Symptom:unknown_error'}]
      - text: failed to create etcd healthy client
        sign: unknown_error
        note: PD's etcd client gets no healthy response from a member. That member is down or slow, or has no leader.
        source: pkg/utils/etcdutil/health_checker.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [health_checker.go:419] ["failed to create etcd healthy client"] [endpoint=http://10.0.0.2:2379] [error="unexpected EOF"]', means: 'symptom Text:"unexpected EOF" Symptom:unknown_error closed'}]
      - text: the connection is unhealthy for a while, exit leader watch loop
        sign: unknown_error
        quote: true
        note: PD's etcd client gets no healthy response from a member. That member is down or slow, or has no leader.
        source: pkg/election/leadership.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [leadership.go:287] ["the connection is unhealthy for a while, exit leader watch loop"] [purpose="leader election"]', means: 'symptom Text:"the connection is unhealthy for a while, exit leader watch loop" Symptom:unknown_error'}]
      - text: the connection maybe unhealthy, retry to watch later
        sign: unknown_error
        quote: true
        note: PD's etcd client gets no healthy response from a member. That member is down or slow, or has no leader.
        source: pkg/election/leadership.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [leadership.go:291] ["the connection maybe unhealthy, retry to watch later"] [purpose="leader election"]', means: 'symptom Text:"the connection maybe unhealthy, retry to watch later" Symptom:unknown_error'}]
      - text: error occurred while creating watch channel and retry it later in watch loop
        sign: noise
        note: A watch on etcd closed or fell behind, and PD reopens it.
        source: pkg/election/leadership.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [leadership.go:321] ["error occurred while creating watch channel and retry it later in watch loop"] [error="etcdserver: mvcc: required revision has been compacted"] [purpose="leader election"]', means: 'symptom Text:"etcdserver: mvcc: required revision has been compacted" Symptom:noise unclear'}]
      - text: failed to request progress in leader watch loop
        sign: noise
        note: A watch on etcd closed or fell behind, and PD reopens it.
        source: pkg/election/leadership.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [leadership.go:353] ["failed to request progress in leader watch loop"] [purpose="leader election"] [error="etcdserver: mvcc: required revision has been compacted"]', means: 'symptom Text:"etcdserver: mvcc: required revision has been compacted" Symptom:noise unclear'}]
      - text: watch channel is blocked for a long time, recreating a new one
        sign: noise
        note: A watch on etcd closed or fell behind, and PD reopens it.
        source: pkg/election/leadership.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [leadership.go:360] ["watch channel is blocked for a long time, recreating a new one"] [purpose="leader election"]', means: 'symptom Symptom:noise'}]
      - text: required revision has been compacted, use the compact revision
        sign: noise
        note: A watch on etcd closed or fell behind, and PD reopens it.
        source: pkg/election/leadership.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [leadership.go:373] ["required revision has been compacted, use the compact revision"] [purpose="leader election"] [error="etcdserver: mvcc: required revision has been compacted"]', means: 'symptom Text:"etcdserver: mvcc: required revision has been compacted" Symptom:noise unclear'}]
      - text: leadership watcher is canceled with
        sign: noise
        note: A watch on etcd closed or fell behind, and PD reopens it.
        source: pkg/election/leadership.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [leadership.go:379] ["leadership watcher is canceled with"] [purpose="leader election"] [error="etcdserver: mvcc: required revision has been compacted"]', means: 'symptom Text:"etcdserver: mvcc: required revision has been compacted" Symptom:noise unclear'}]
      - text: watcher canceled unexpectedly and a new watcher will start after a while for watch loop
        sign: noise
        note: A watch on etcd closed or fell behind, and PD reopens it.
        source: pkg/utils/etcdutil/etcdutil.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [etcdutil.go:418] ["watcher canceled unexpectedly and a new watcher will start after a while for watch loop"] [error="etcdserver: mvcc: required revision has been compacted"]', means: 'symptom Text:"etcdserver: mvcc: required revision has been compacted" Symptom:noise unclear'}]
      - text: error occurred while creating watch channel and retry it
        sign: noise
        note: A watch on etcd closed or fell behind, and PD reopens it.
        source: pkg/utils/etcdutil/etcdutil.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [etcdutil.go:505] ["error occurred while creating watch channel and retry it"] [error="etcdserver: mvcc: required revision has been compacted"]', means: 'symptom Text:"etcdserver: mvcc: required revision has been compacted" Symptom:noise unclear'}]
      - text: watch channel is blocked for a long time, recreating a new one in watch loop
        sign: noise
        note: A watch on etcd closed or fell behind, and PD reopens it.
        source: pkg/utils/etcdutil/etcdutil.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [etcdutil.go:544] ["watch channel is blocked for a long time, recreating a new one in watch loop"]', means: 'symptom Symptom:noise'}]
      - text: required revision has been compacted, use the compact revision in watch loop
        sign: noise
        note: A watch on etcd closed or fell behind, and PD reopens it.
        source: pkg/utils/etcdutil/etcdutil.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [etcdutil.go:557] ["required revision has been compacted, use the compact revision in watch loop"] [error="etcdserver: mvcc: required revision has been compacted"]', means: 'symptom Text:"etcdserver: mvcc: required revision has been compacted" Symptom:noise unclear'}]
      - text: watcher is canceled in watch loop
        sign: noise
        note: A watch on etcd closed or fell behind, and PD reopens it.
        source: pkg/utils/etcdutil/etcdutil.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [etcdutil.go:563] ["watcher is canceled in watch loop"] [error="etcdserver: mvcc: required revision has been compacted"]', means: 'symptom Text:"etcdserver: mvcc: required revision has been compacted" Symptom:noise unclear'}]
      - text: run pre event failed in watch loop
        sign: unknown_error
        note: PD could not use a change that it read from etcd.
        source: pkg/utils/etcdutil/etcdutil.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [etcdutil.go:572] ["run pre event failed in watch loop"] [error="unexpected EOF"]', means: 'symptom Text:"unexpected EOF" Symptom:unknown_error closed'}]
      - text: put failed in watch loop
        sign: unknown_error
        note: PD could not use a change that it read from etcd.
        source: pkg/utils/etcdutil/etcdutil.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [etcdutil.go:579] ["put failed in watch loop"] [error="unexpected EOF"]', means: 'symptom Text:"unexpected EOF" Symptom:unknown_error closed'}]
      - text: delete failed in watch loop
        sign: unknown_error
        note: PD could not use a change that it read from etcd.
        source: pkg/utils/etcdutil/etcdutil.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [etcdutil.go:589] ["delete failed in watch loop"] [error="unexpected EOF"]', means: 'symptom Text:"unexpected EOF" Symptom:unknown_error closed'}]
      - text: run post event failed in watch loop
        sign: unknown_error
        note: PD could not use a change that it read from etcd.
        source: pkg/utils/etcdutil/etcdutil.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [etcdutil.go:599] ["run post event failed in watch loop"] [error="unexpected EOF"]', means: 'symptom Text:"unexpected EOF" Symptom:unknown_error closed'}]
      - text: put failed in watch loop when loading
        sign: unknown_error
        note: PD could not use a change that it read from etcd.
        source: pkg/utils/etcdutil/etcdutil.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [etcdutil.go:664] ["put failed in watch loop when loading"] [error="unexpected EOF"]', means: 'symptom Text:"unexpected EOF" Symptom:unknown_error closed'}]
      - text: failed to load binary version
        sign: noise
        note: A detail of a member is missing from the list that a client asked for.
        source: server/api/member.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [member.go:85] ["failed to load binary version"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:noise timed_out'}]
      - text: failed to load deploy path
        sign: noise
        note: A detail of a member is missing from the list that a client asked for.
        source: server/api/member.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [member.go:89] ["failed to load deploy path"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:noise timed_out'}]
      - text: failed to load git hash
        sign: noise
        note: A detail of a member is missing from the list that a client asked for.
        source: server/api/member.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [member.go:103] ["failed to load git hash"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:noise timed_out'}]
      - text: failed to update keyspace config
        sign: unknown_error
        note: A configuration change could not be stored or rolled back. Read the configuration again before you rely on it.
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [server.go:998] ["failed to update keyspace config"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error timed_out'}]
      - text: failed to update micro service config
        sign: unknown_error
        note: A configuration change could not be stored or rolled back. Read the configuration again before you rely on it.
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [server.go:1020] ["failed to update micro service config"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error timed_out'}]
      - text: failed to update schedule config
        sign: unknown_error
        note: A configuration change could not be stored or rolled back. Read the configuration again before you rely on it.
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [server.go:1048] ["failed to update schedule config"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error timed_out'}]
      - text: failed to update rule count
        sign: unknown_error
        note: A configuration change could not be stored or rolled back. Read the configuration again before you rely on it.
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [server.go:1130] ["failed to update rule count"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error timed_out'}]
      - text: failed to roll back count of rule when update replication config
        sign: unknown_error
        note: A configuration change could not be stored or rolled back. Read the configuration again before you rely on it.
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [server.go:1146] ["failed to roll back count of rule when update replication config"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error timed_out'}]
      - text: failed to update replication config
        sign: unknown_error
        note: A configuration change could not be stored or rolled back. Read the configuration again before you rely on it.
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [server.go:1149] ["failed to update replication config"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error timed_out'}]
      - text: failed to update Audit config
        sign: unknown_error
        note: A configuration change could not be stored or rolled back. Read the configuration again before you rely on it.
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [server.go:1170] ["failed to update Audit config"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error timed_out'}]
      - text: failed to update rate limit config
        sign: unknown_error
        note: A configuration change could not be stored or rolled back. Read the configuration again before you rely on it.
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [server.go:1219] ["failed to update rate limit config"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error timed_out'}]
      - text: failed to update gRPC rate limit config
        sign: unknown_error
        note: A configuration change could not be stored or rolled back. Read the configuration again before you rely on it.
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [server.go:1268] ["failed to update gRPC rate limit config"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error timed_out'}]
      - text: failed to update PDServer config
        sign: unknown_error
        note: A configuration change could not be stored or rolled back. Read the configuration again before you rely on it.
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [server.go:1304] ["failed to update PDServer config"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error timed_out'}]
      - text: failed to update label property config
        sign: unknown_error
        note: A configuration change could not be stored or rolled back. Read the configuration again before you rely on it.
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [server.go:1320] ["failed to update label property config"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error timed_out'}]
      - text: failed to delete label property config
        sign: unknown_error
        note: A configuration change could not be stored or rolled back. Read the configuration again before you rely on it.
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [server.go:1355] ["failed to delete label property config"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error timed_out'}]
      - text: failed to update cluster version
        sign: unknown_error
        note: A configuration change could not be stored or rolled back. Read the configuration again before you rely on it.
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [server.go:1384] ["failed to update cluster version"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error timed_out'}]
      - text: failed to update replication mode config
        sign: unknown_error
        note: A configuration change could not be stored or rolled back. Read the configuration again before you rely on it.
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [server.go:1579] ["failed to update replication mode config"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error timed_out'}]
      - text: failed to update replication mode
        sign: unknown_error
        note: A configuration change could not be stored or rolled back. Read the configuration again before you rely on it.
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [server.go:1591] ["failed to update replication mode"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error timed_out'}]
      - text: failed to revert replication mode persistent config
        sign: unknown_error
        note: A configuration change could not be stored or rolled back. Read the configuration again before you rely on it.
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [server.go:1600] ["failed to revert replication mode persistent config"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error timed_out'}]
      - text: failed to replicate file
        sign: unknown_error
        quote: true
        note: A member has no client address, so the cross-data-centre replication state was not written to it.
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [server.go:1888] ["failed to replicate file"]', means: 'symptom Text:"failed to replicate file" Symptom:unknown_error'}]

      # Timestamps.
      - text: system time jump backward
        sign: clock_skew
        what: own clock
        raises: pd/clock-went-back
        source: pkg/systimemon/systimemon.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [systimemon.go:38] ["system time jump backward"] [error="incorrect system time"]', means: 'symptom Text:"incorrect system time" Symptom:clock_skew unclear What:own clock Condition:pd/clock-went-back'}]
      - text: system time jumps backward
        sign: clock_skew
        what: own clock
        raises: pd/clock-went-back
        source: server/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [server.go:618] ["system time jumps backward"] [error="incorrect system time"]', means: 'symptom Text:"incorrect system time" Symptom:clock_skew unclear What:own clock Condition:pd/clock-went-back'}]
      - text: system time may be incorrect
        sign: noise
        note: The new leader's clock is behind the last stored timestamp limit, so it continues from that limit. A few seconds are normal after a leader change.
        source: pkg/tso/tso.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [tso.go:217] ["system time may be incorrect"] [error="unexpected EOF"]', means: 'symptom Text:"unexpected EOF" Symptom:noise closed'}]
      - text: clock offset
        sign: loop_slow
        what: time stamps
        raises: pd/time-stamps-late
        keys: {jet-lag: dur}
        applies: {jet-lag: '{}'}
        source: pkg/tso/tso.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [tso.go:351] ["clock offset"] [jet-lag=310ms]', means: 'symptom Duration:310ms Symptom:loop_slow What:time stamps Condition:pd/time-stamps-late'}]
      - text: the logical time may be not enough
        sign: noise
        note: Many timestamps were issued within one millisecond, so PD advances to the next.
        source: pkg/tso/tso.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [tso.go:371] ["the logical time may be not enough"]', means: 'symptom Symptom:noise'}]
      - text: logical part outside of max logical interval, please check ntp time
        sign: unknown_error
        note: The timestamps for one interval are exhausted, so clients wait. The clock is behind, or the load is very high.
        source: pkg/tso/tso.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [tso.go:430] ["logical part outside of max logical interval, please check ntp time, or adjust config item `tso-update-physical-interval`"] [error="unexpected EOF"]', means: 'symptom Text:"unexpected EOF" Symptom:unknown_error closed'}]
      - text: estimated logical part outside of max logical interval, please check ntp time
        sign: unknown_error
        note: The timestamps for one interval are exhausted, so clients wait. The clock is behind, or the load is very high.
        source: pkg/tso/global_allocator.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [global_allocator.go:348] ["estimated logical part outside of max logical interval, please check ntp time"] [error="unexpected EOF"]', means: 'symptom Text:"unexpected EOF" Symptom:unknown_error closed'}]
      - text: parse timestamp window that from etcd failed
        sign: unknown_error
        note: The timestamp limit stored in etcd cannot be decoded.
        source: pkg/storage/endpoint/tso.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [tso.go:61] ["parse timestamp window that from etcd failed"] [error="unexpected EOF"]', means: 'symptom Text:"unexpected EOF" Symptom:unknown_error closed'}]
      - text: parse timestamp failed
        sign: unknown_error
        note: The timestamp limit stored in etcd cannot be decoded.
        source: pkg/storage/endpoint/tso.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [tso.go:83] ["parse timestamp failed"] [error="unexpected EOF"]', means: 'symptom Text:"unexpected EOF" Symptom:unknown_error closed'}]
      - text: global tso allocator estimates MaxTS failed
        sign: unknown_error
        note: The global timestamp could not be synchronised with the data centres' allocators. PD retries.
        source: pkg/tso/global_allocator.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [global_allocator.go:261] ["global tso allocator estimates MaxTS failed"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error timed_out'}]
      - text: global tso allocator synchronizes MaxTS failed
        sign: unknown_error
        note: The global timestamp could not be synchronised with the data centres' allocators. PD retries.
        source: pkg/tso/global_allocator.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [global_allocator.go:276] ["global tso allocator synchronizes MaxTS failed"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error timed_out'}]
      - text: global tso allocator gets the current global tso in memory failed
        sign: unknown_error
        note: The global timestamp could not be synchronised with the data centres' allocators. PD retries.
        source: pkg/tso/global_allocator.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [global_allocator.go:302] ["global tso allocator gets the current global tso in memory failed"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error timed_out'}]
      - text: global tso allocator update the global tso in memory failed
        sign: unknown_error
        note: The global timestamp could not be synchronised with the data centres' allocators. PD retries.
        source: pkg/tso/global_allocator.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [global_allocator.go:312] ["global tso allocator update the global tso in memory failed"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error timed_out'}]
      - text: sync max ts rpc failed, got an error
        sign: unknown_error
        note: The global timestamp could not be synchronised with the data centres' allocators. PD retries.
        source: pkg/tso/global_allocator.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [global_allocator.go:436] ["sync max ts rpc failed, got an error"] [error="context deadline exceeded"]', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error timed_out'}]

      # Followers copy the leader's list of regions. This is not Raft.
      - text: region sync with leader received error response
        sign: noise
        note: Region synchronisation between PD members was interrupted, which happens at every leader change. It is restarted.
        source: pkg/syncer/client.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [client.go:88] ["region sync with leader received error response"]', means: 'symptom Symptom:noise'}]
      - text: server sync index not match the leader
        sign: noise
        note: Region synchronisation between PD members was interrupted, which happens at every leader change. It is restarted.
        source: pkg/syncer/client.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [client.go:95] ["server sync index not match the leader"]', means: 'symptom Symptom:noise'}]
      - text: server failed to establish sync stream with leader
        sign: noise
        note: Region synchronisation between PD members was interrupted, which happens at every leader change. It is restarted.
        source: pkg/syncer/client.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [client.go:235] ["server failed to establish sync stream with leader"] [error="rpc error: code = Canceled desc = context canceled"]', means: 'symptom Text:"rpc error: code = Canceled desc = context canceled" Symptom:noise cancelled'}]
      - text: region sync with leader meet error
        sign: noise
        note: Region synchronisation between PD members was interrupted, which happens at every leader change. It is restarted.
        source: pkg/syncer/client.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [client.go:249] ["region sync with leader meet error"] [error="rpc error: code = Canceled desc = context canceled"]', means: 'symptom Text:"rpc error: code = Canceled desc = context canceled" Symptom:noise cancelled'}]
      - text: stop synchronizing with leader due to leader stepped down
        sign: noise
        note: Region synchronisation between PD members was interrupted, which happens at every leader change. It is restarted.
        source: pkg/syncer/client.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [client.go:275] ["stop synchronizing with leader due to leader stepped down"]', means: 'symptom Symptom:noise'}]
      - text: no history regions from index, the leader may be restarted
        sign: noise
        note: Region synchronisation between PD members was interrupted, which happens at every leader change. It is restarted.
        source: pkg/syncer/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [server.go:308] ["no history regions from index, the leader may be restarted"]', means: 'symptom Symptom:noise'}]
      - text: failed to wait rate limit
        sign: noise
        note: Region synchronisation between PD members was interrupted, which happens at every leader change. It is restarted.
        source: pkg/syncer/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [server.go:392] ["failed to wait rate limit"] [error="rpc error: code = Canceled desc = context canceled"]', means: 'symptom Text:"rpc error: code = Canceled desc = context canceled" Symptom:noise cancelled'}]
      - text: failed to send sync region response
        sign: noise
        note: Region synchronisation between PD members was interrupted, which happens at every leader change. It is restarted.
        source: pkg/syncer/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [ERROR] [server.go:397] ["failed to send sync region response"] [error="rpc error: code = Canceled desc = context canceled"]', means: 'symptom Text:"rpc error: code = Canceled desc = context canceled" Symptom:noise cancelled'}]
      - text: region syncer send data meet error
        sign: noise
        note: Region synchronisation between PD members was interrupted, which happens at every leader change. It is restarted.
        source: pkg/syncer/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [server.go:490] ["region syncer send data meet error"] [error="rpc error: code = Canceled desc = context canceled"]', means: 'symptom Text:"rpc error: code = Canceled desc = context canceled" Symptom:noise cancelled'}]
      - text: region syncer send data canceled
        sign: noise
        note: Region synchronisation between PD members was interrupted, which happens at every leader change. It is restarted.
        source: pkg/syncer/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [server.go:517] ["region syncer send data canceled"] [error="rpc error: code = Canceled desc = context canceled"]', means: 'symptom Text:"rpc error: code = Canceled desc = context canceled" Symptom:noise cancelled'}]
      - text: region syncer send data timeout
        sign: noise
        note: Region synchronisation between PD members was interrupted, which happens at every leader change. It is restarted.
        source: pkg/syncer/server.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [server.go:522] ["region syncer send data timeout"]', means: 'symptom Symptom:noise'}]
      - text: region syncer failed to load regions
        sign: unknown_error
        note: The local copy of the region list could not be read or written. The stores report their regions again.
        source: pkg/syncer/client.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [client.go:189] ["region syncer failed to load regions"] [error="leveldb: closed"]', means: 'symptom Text:"leveldb: closed" Symptom:unknown_error unclear'}]
      - text: load history index failed
        sign: unknown_error
        note: The local copy of the region list could not be read or written. The stores report their regions again.
        source: pkg/syncer/history_buffer.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [history_buffer.go:148] ["load history index failed"] [error="leveldb: closed"]', means: 'symptom Text:"leveldb: closed" Symptom:unknown_error unclear'}]
      - text: persist history index failed
        sign: unknown_error
        note: The local copy of the region list could not be read or written. The stores report their regions again.
        source: pkg/syncer/history_buffer.go v8.5.7
        samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [WARN] [history_buffer.go:164] ["persist history index failed"] [error="leveldb: closed"]', means: 'symptom Text:"leveldb: closed" Symptom:unknown_error unclear'}]
    # The line with the version says only "PD".
    otherwise:
      sign: settings
      applies: {message: PD, release-version: '{}'}
      read: {release-version: 'v{version:word}'}
      source: pkg/versioninfo/versioninfo.go v8.5.7
      samples: [{line: '[2025/10/20 12:00:00.250 +00:00] [INFO] [versioninfo.go:89] [PD] [release-version=v8.5.7]', means: 'symptom Symptom:settings'}]
