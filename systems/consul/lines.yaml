# yaml-language-server: $schema=../../docs/lines.schema.json
shared:
  # The name in Go's print of a member: {n2 10.0.0.2 8301 map[dc:dc1] alive ...}.
  serf-member: &serf-member
    - {member: ['{{{peer} {}', '{peer} {}', '{{{peer}}', '{peer}']}
  # A failed request between servers is a broken link only if the network failed.
  failed-rpc: &failed-rpc
    - {if: {trouble: [none, unclear, no_leader, sealed, file_missing, permission_denied, cancelled, too_large, unavailable], event.text: ['{}o cluster leader{}', '{}active cluster node not found{}', '{}not the leader{}']}, sign: no_leader, clear: [trouble, way, what]}
    - {if: {trouble: [none, unclear, no_leader, sealed, file_missing, permission_denied, cancelled, too_large, unavailable], event.text: ['{}leadership lost while committing{}', '{}timed out enqueuing{}', '{}raft apply{}', '{}raft is already shutdown{}']}, sign: request_failed, clear: [way, what]}
    - {if: {trouble: [none, unclear, no_leader, sealed, file_missing, permission_denied, cancelled, too_large, unavailable]}, skip: true}
  peer-id: &peer-id {peer_id: peer}
  # A failed request counts if nobody led or if Raft refused it. Other errors need not be Raft's.
  no-leader: &no-leader
    - {if: {event.text: ['{}o cluster leader{}', '{}active cluster node not found{}', '{}not the leader{}']}, sign: no_leader, clear: trouble}
    - {if: {event.text: ['{}leadership lost while committing{}', '{}timed out enqueuing{}', '{}raft apply{}', '{}raft is already shutdown{}']}}
    - {skip: true}
  # Only these signals end the process.
  ending-signal: &ending-signal
    - {if: {signal: ['{}interrupt{}', '{}terminated{}']}}
    - {if: {signal: '{}'}, skip: true}
    - {if: {message: ['{}interrupt{}', '{}terminated{}']}}
    - {skip: true}
  # The error may say that there is no leader.
  or-no-leader: &or-no-leader
    - {if: {event.text: ['{}o cluster leader{}', '{}active cluster node not found{}']}, sign: no_leader, clear: trouble}
  server-fields: &server-fields {id: peer, name: peer2, address: peer3, node_to_add: peer}
  # Members of the wide-area network have other names.
  gossip-member: &gossip-member
    - {if: {logger: '{}.wan'}, sign: noise}
    - {if: {member: '{peer}'}}
  # Why a server does not start.
  start-error: &start-error
    - {if: {event.text: '{}refused to recover cluster with no initial state{}'}, raises: consul/recovery-without-data}
    - {if: {event.text: ['{}failed to parse peers.json{}', '{}failed to read peers file{}']}, trouble: unclear, raises: consul/recovery-file-invalid}
    - {if: {event.text: '{}server_rejoin_age_max{}'}, raises: consul/offline-too-long}
    - {if: {event.text: '{}downgrading Raft is not supported{}'}, raises: wrong-version}
    - {if: {event.text: ['{}Failed to start Raft: timeout', '{}failed to open bolt file: timeout{}']}, trouble: file_locked}
    - {if: {event.text: ['{}failed to get last log at index{}', '{}failed to find last log{}', '{}failed to load current term{}', '{}any of the available snapshots{}']}, raises: data-unusable}
    - {if: {event.text: ['{}bind address is not advertisable{}', '{}advertise address is not advertisable{}']}, raises: consul/no-own-address}
    - {if: {event.text: '{}has conflicting node ID{}'}, raises: consul/same-node-id}
  # Why an agent is turned away from gossip.
  gossip-refused: &gossip-refused
    - {if: {message: &key-errors ['{}o installed keys could decrypt{}', '{}state is encrypted and encryption is not configured{}', '{}but remote state is not encrypted{}']}, sign: peer_refused, what: gossip, raises: consul/gossip-key-differs, quote: true}
    - {if: {message: '{}has conflicting node ID{}'}, sign: id_conflict, raises: consul/same-node-id, quote: true}
  # Why a join fails. The wide-area network has no part in Raft.
  join-error: &join-error
    - {if: {cluster: WAN}, sign: noise, clear: trouble}
    - {if: {event.text: *key-errors}, raises: consul/join-with-other-key}
    - {if: {event.text: '{}has conflicting node ID{}'}, sign: id_conflict, raises: consul/same-node-id}
    - {if: {event.text: '{}part of wrong datacenter{}'}, raises: consul/other-datacenter}
  vault-join-error: &vault-join-error
    - {if: {event.text: '{}waiting for unseal keys{}'}, raises: vault/join-needs-keys}
    - {if: {event.text: '{}incompatible seal types{}'}, trouble: unclear, raises: vault/seal-differs}
  # Why the leader cannot change the list of members.
  change-error: &change-error
    - &own-entry {if: {event.text: '{}removing server with duplicate{}eed at least one voter in configuration{}'}, sign: membership_refused, raises: consul/own-entry-outdated}
    - &address-taken {if: {event.text: '{}ound duplicate address in configuration{}'}, sign: membership_refused, raises: consul/address-taken}
    - &name-taken {if: {event.text: ['{}is reserved by node{}', '{}ound duplicate ID in configuration{}']}, sign: id_conflict}
  # The first byte of a connection is missing if the caller hangs up, or if the TLS handshake fails.
  first-byte: &first-byte
    - {if: {trouble: [tls_expired, tls_authority, tls_host, tls_other]}}
    - {if: {trouble: [closed, reset, timed_out]}, sign: noise, raises: port-check}
    - {skip: true}
  # Autopilot gives each server one second to answer. That says less than Raft's own calls do, so it is not weighed with them.
  health-error: &health-error
    - {if: {trouble: [refused, no_route, name_unknown, tls_expired, tls_authority, tls_host, tls_other]}, raises: peer-unreachable}
    - {if: {trouble: cancelled}, skip: true}
  not-a-new-cluster: &not-a-new-cluster
    - {if: {event.text: '{}only works on new clusters{}'}, sign: noise, clear: trouble}

dialects:
  # What programs around hashicorp/raft say of their own: Consul, Nomad, Vault, rqlite, with serf and memberlist. It ties names to
  # ids and addresses and shows reachability by gossip. Members of gossip need not be members of Raft, and those of a wide-area
  # network have other names.
  - name: Consul, Nomad, Vault, rqlite
    doc: >-
      what Consul, Nomad, Vault and rqlite print around hashicorp/raft: servers by name, id and address, joining and leaving,
      autopilot, and the reachability that serf and memberlist see.
    family: hashicorp/raft
    keys: {error: err, err: err}
    rules:
      # The lines of the servers of Consul and Nomad about their own Raft group: who may found it, what the leader cannot do, and
      # the log's checks. Nomad words the same things its own way.
      # Founding the group.
      - text: Member has bootstrap mode. Expect disabled
        sign: membership_refused
        what: bootstrap
        read: *serf-member
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] agent.server: Member has bootstrap mode. Expect disabled.: member="{srv-b 10.7.0.5 8301 map[dc:west] alive 1 5 2 2 5 4}"'
            means: 'symptom Symptom:membership_refused Peer:srv-b What:bootstrap'
      - text: Member has a conflicting datacenter, ignoring
        sign: membership_refused
        what: datacenter
        read: *serf-member
        samples:
          - line: '2025-02-11T08:14:02.551Z [WARN]  agent.server: Member has a conflicting datacenter, ignoring: member="{srv-b 10.7.0.5 8301 map[dc:east] alive 1 5 2 2 5 4}"'
            means: 'symptom Symptom:membership_refused Peer:srv-b What:datacenter'
      - text: peer has a conflicting expect value
        sign: membership_refused
        what: bootstrap
        read: *serf-member
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] nomad: peer has a conflicting expect value. All nodes should expect the same number: member="{srv-b.global 10.7.0.5}"'
            means: 'symptom Symptom:membership_refused Peer:srv-b.global What:bootstrap'
      - text: peer has bootstrap mode. Expect disabled
        sign: membership_refused
        what: bootstrap
        read: *serf-member
        unverified: true
      - text: failed to confirm peer status
        sign: link_down
        way: out
        what: rpc
        keys: {peer: peer}
        read: {server: '{peer:word}'}
        cases: *failed-rpc
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] nomad: failed to confirm peer status: peer=srv-b error="rpc error getting client: failed to get conn: dial tcp 10.7.0.5:4647: connect: no route to host" retry=1s'
            means: 'symptom Text:"rpc error getting client: failed to get conn: dial tcp 10.7.0.5:4647: connect: no route to host" Symptom:link_down no_route out Peer:srv-b What:rpc'
      - text: found expected number of peers, attempting to bootstrap cluster
        sign: membership
        keys: {peers: text}
        hook: readExpectedPeers
        samples:
          - line: '    2026-12-26T01:25:29.951Z [INFO]  nomad: found expected number of peers, attempting to bootstrap cluster...: peers="10.84.62.13:2380,10.84.62.12:2380,10.84.62.11:2380"'
            means: 'symptom Text:"10.84.62.13:2380,10.84.62.12:2380,10.84.62.11:2380" Symptom:membership Members:10.84.62.13:2380 10.84.62.12:2380 10.84.62.11:2380'
      - text: failed to bootstrap cluster
        sign: join_failed
        what: bootstrap
        cases: *not-a-new-cluster
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] nomad: failed to bootstrap cluster: error="bootstrap only works on new clusters"'
            means: 'symptom Text:"bootstrap only works on new clusters" Symptom:noise What:bootstrap'
      - text: disabling bootstrap mode because existing Raft peers being reported by peer
        sign: noise
        samples:
          - line: '    2026-12-26T01:23:44.472Z [INFO]  nomad: disabling bootstrap mode because existing Raft peers being reported by peer: peer_name=server-0.global peer_address=10.74.59.11:2380'
            means: 'symptom Symptom:noise'
      - text: skipping adding Raft peer because an existing peer is in bootstrap mode
        sign: membership_refused
        what: bootstrap
        keys: {joining_peer: peer}
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] nomad: skipping adding Raft peer because an existing peer is in bootstrap mode and only one server should be in bootstrap mode: existing_peer=srv-a joining_peer=srv-b'
            means: 'symptom Symptom:membership_refused Peer:srv-b What:bootstrap'
      - text: found peers.json file, recovering Raft configuration
        sign: membership
        what: recovery file
        samples:
          - line: '2025-02-11T08:14:02.551Z [INFO]  agent.server: found peers.json file, recovering Raft configuration...'
            means: 'symptom Symptom:membership What:recovery file'
      - text: deleted peers.json file
        sign: noise
        unverified: true
      - text: unsupported minimum common raft protocol version
        sign: membership_refused
        trouble: version_mismatch
        unverified: true

      # Members.
      - text: failed to add raft peer
        sign: membership_refused
        read: {message: '{}: {err}'}
        cases: *change-error
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] nomad: failed to add raft peer: error="leadership lost while committing log"'
            means: 'symptom Text:"leadership lost while committing log" Symptom:membership_refused unclear'
      - text: failed to remove raft peer
        sign: membership_refused
        keys: {id: peer}
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] nomad: failed to remove raft peer: id=6f0b error="node is not the leader"'
            means: 'symptom Text:"node is not the leader" Symptom:membership_refused unclear Peer:6f0b'
      - text: failed to remove Raft peer
        sign: membership_refused
        keys: *peer-id
        unverified: true
      - text: removed Raft peer
        sign: member_removed
        keys: *peer-id
        unverified: true
      - text: removing server by address
        sign: noise
        unverified: true
      - text: failed to check raft peers during leave
        sign: noise
        unverified: true
      - text: failed to remove ourself as raft peer
        sign: noise
        unverified: true

      # The process.
      - text: failed to start Raft
        sign: died
        what: start
        cases: *start-error
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] nomad: failed to start Raft: error="recovery failed to parse peers.json: unexpected end of JSON input"'
            means: 'symptom Text:"recovery failed to parse peers.json: unexpected end of JSON input" Symptom:died unclear What:start Condition:consul/recovery-file-invalid'
      - text: Failed to start Raft
        sign: died
        what: start
        read: {message: '{}: {err}'}
        cases: *start-error
        unverified: true
      - text: failed to start RPC layer
        logger: nomad
        sign: died
        what: start
        unverified: true
      - text: failed to start serf
        logger: nomad
        sign: died
        what: start
        unverified: true
      - text: error starting agent
        logger: agent
        sign: died
        what: start
        cases: *start-error
        unverified: true
      - text: Error starting agent
        logger: agent
        sign: died
        what: start
        cases: *start-error
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] agent: Error starting agent: error="Failed to start Consul server: Failed to start Raft: recovery failed: refused to recover cluster with no initial state, this is probably an operator error"'
            means: 'symptom Text:"Failed to start Consul server: Failed to start Raft: recovery failed: refused to recover cluster with no initial state, this is probably an operator error" Symptom:died unclear What:start Condition:consul/recovery-without-data'
          - line: '2025-02-11T08:14:02.551Z [ERROR] agent: Error starting agent: error="Failed to start Consul server: Failed to start Raft: failed to get last log at index 812: log not found"'
            means: 'symptom Text:"Failed to start Consul server: Failed to start Raft: failed to get last log at index 812: log not found" Symptom:died unclear What:start Condition:data-unusable'
      - text: '==> Error starting agent: {err}'
        sign: died
        what: start
        cases: *start-error
        samples:
          - line: 'Feb 11 08:14:02 n1 nomad[52]: ==> Error starting agent: server setup failed: Failed to start Raft: recovery failed to parse peers.json: json: cannot unmarshal string into Go value of type raft.configEntry'
            means: 'symptom Text:"server setup failed: Failed to start Raft: recovery failed to parse peers.json: json: cannot unmarshal string into Go value of type raft.configEntry" Symptom:died unclear What:start Condition:consul/recovery-file-invalid'
      - text: '{}Failed to start Raft: open {err}'
        sign: died
        what: storage
        samples:
          - line: '==> Error starting agent: Failed to start Consul server: Failed to start Raft: open /consul/raft/raft.db: permission denied'
            means: 'symptom Text:"/consul/raft/raft.db: permission denied" Symptom:died permission_denied What:storage'
      - text: '{}Failed to start Raft: {}any of the available snapshots'
        sign: died
        what: snapshot
        unverified: true
      - text: '{}Failed to start Raft: failed to load any existing snapshots'
        sign: died
        what: snapshot
        unverified: true
      - text: '{}refusing to rejoin cluster because server has been offline'
        sign: died
        what: start
        raises: consul/offline-too-long
        quote: true
        samples:
          - line: '==> refusing to rejoin cluster because server has been offline for more than the configured server_rejoin_age_max (168h0m0s)'
            means: 'symptom Text:"==> refusing to rejoin cluster because server has been offline for more than the configured server_rejoin_age_max (168h0m0s)" Symptom:died What:start Condition:consul/offline-too-long'
      - text: startup error
        logger: agent
        sign: died
        what: start
        cases: *start-error
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] agent: startup error: error="refusing to rejoin cluster because server has been offline for more than the configured server_rejoin_age_max (168h0m0s)"'
            means: 'symptom Text:"refusing to rejoin cluster because server has been offline for more than the configured server_rejoin_age_max (168h0m0s)" Symptom:died unclear What:start Condition:consul/offline-too-long'
      - text: '==> Multiple {} addresses found. Please configure one with ''bind'''
        sign: died
        what: start
        raises: consul/no-own-address
        quote: true
        samples:
          - line: '==> Multiple private IPv4 addresses found. Please configure one with ''bind'' and/or ''advertise''.'
            means: 'symptom Text:"==> Multiple private IPv4 addresses found. Please configure one with ''bind'' and/or ''advertise''." Symptom:died What:start Condition:consul/no-own-address'
      - text: '==> No private IPv4 address found'
        sign: died
        what: start
        raises: consul/no-own-address
        quote: true
        samples:
          - line: '==> No private IPv4 address found'
            means: 'symptom Text:"==> No private IPv4 address found" Symptom:died What:start Condition:consul/no-own-address'
      - text: Retry join failed
        logger: agent
        sign: died
        what: start
        raises: cannot-join
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] agent: Retry join failed: error="agent: max join LAN retry exhausted, exiting"'
            means: 'symptom Text:"agent: max join LAN retry exhausted, exiting" Symptom:died unclear What:start Condition:cannot-join'
      - text: max join retry exhausted, exiting
        sign: died
        what: start
        raises: cannot-join
        quote: true
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] agent.joiner: max join retry exhausted, exiting'
            means: 'symptom Text:"max join retry exhausted, exiting" Symptom:died What:start Condition:cannot-join'
      - text: ignoring unknown message type, upgrade to newer version
        sign: apply_broken
        raises: consul/entry-skipped
        quote: true
        samples:
          - line: '2025-02-11T08:14:02.551Z [WARN]  agent.server.fsm: ignoring unknown message type, upgrade to newer version: type=45'
            means: 'symptom Text:"ignoring unknown message type, upgrade to newer version" Symptom:apply_broken Condition:consul/entry-skipped'
      - text: shutdown complete
        logger: agent
        sign: stopping
        samples:
          - line: '    2026-12-26T01:19:44.905Z [INFO]  agent: shutdown complete'
            means: 'symptom Symptom:stopping'

      # Leadership.
      - text: cluster leadership gained and lost leadership immediately
        sign: leader_lost
        what: gained and lost at once
        samples:
          - line: '2025-02-11T08:14:02.551Z [WARN]  agent.server: cluster leadership gained and lost leadership immediately.  Could indicate network issues, memory paging, or high CPU load.'
            means: 'symptom Symptom:leader_lost What:gained and lost at once'
      - text: failed transferring leadership
        sign: transfer_failed
        unverified: true
      - text: transferred leadership
        sign: transferred
        unverified: true
      - text: attempted to start the leader loop while running
        sign: noise
        unverified: true
      - text: attempted to stop the leader loop while not running
        sign: noise
        unverified: true
      - text: failed to revoke leadership
        sign: request_failed
        what: leadership
        unverified: true
      - text: failed to establish leadership
        logger: nomad
        sign: request_failed
        what: leadership
        unverified: true
      - text: failed to broadcast new leader event
        sign: noise
        unverified: true
      - text: heartbeat timer setup failed
        sign: request_failed
        what: leadership
        unverified: true
      - text: clearing heartbeat timers failed
        sign: noise
        unverified: true
      - text: heartbeat reset failed
        sign: request_failed
        cases: *no-leader
        unverified: true
      - text: failed to sign node identity claims, will retry on next heartbeat
        sign: noise
        unverified: true
      - text: failed to apply plan
        logger: nomad
        sign: request_failed
        cases: *no-leader
        unverified: true
      - text: ApplyPlan failed
        logger: nomad
        sign: request_failed
        cases: *no-leader
        unverified: true
      - text: raft message failed
        logger: nomad
        sign: request_failed
        unverified: true
      - text: error waiting for Raft index
        logger: nomad
        sign: request_failed
        what: index
        unverified: true
      - text: 'worker: failed to dequeue evaluation: {err}'
        sign: request_failed
        cases: *no-leader
        unverified: true
      - text: 'failed to dequeue evaluation: {err}'
        sign: request_failed
        cases: *no-leader
        samples:
          - line: '    2016/02/11 08:14:02 [ERR] worker: failed to dequeue evaluation: No cluster leader'
            means: 'symptom Text:"No cluster leader" Symptom:no_leader'
      - text: failed to dequeue evaluation
        sign: request_failed
        cases: *no-leader
        samples:
          - line: '    2026-12-26T01:26:19.056Z [ERROR] worker: failed to dequeue evaluation: worker_id=e44acc71-74c3-2c42-4c57-aae248a66152 error="No cluster leader"'
            means: 'symptom Text:"No cluster leader" Symptom:no_leader'
      - text: 'failed to sync remote state: {err}'
        sign: request_failed
        cases: *no-leader
        unverified: true
      - text: 'Request {what}, error: {err}'
        sign: request_failed
        cases: *no-leader
        unverified: true
      - text: leader advertisement setup failed
        sign: request_failed
        what: leadership
        unverified: true
      - text: setting up raft cluster
        sign: noise
        unverified: true
      - text: applying raft config
        sign: noise
        unverified: true
      - text: lost contact with Nomad quorum
        sign: no_leader
        unverified: true
      - text: 'Register failed: {err}'
        sign: request_failed
        cases: *no-leader
        unverified: true
      - text: 'rpc error: {err}'
        sign: request_failed
        cases: *no-leader
        unverified: true
      - text: 'Request {what} error: {err} from='
        logger: http
        sign: request_failed
        cases: *no-leader
        unverified: true

      # Heartbeats wait behind an entry that takes long to send.
      - text: attempting to apply large raft entry
        sign: overload
        trouble: too_large
        what: entry
        unverified: true
      - text: Attempting to apply large raft entry
        sign: overload
        trouble: too_large
        what: entry
        samples:
          - line: '2025-02-11T08:14:02.551Z [WARN]  agent.server.rpc: Attempting to apply large raft entry: size_in_bytes=2411080'
            means: 'symptom Symptom:overload too_large What:entry'

      # Storage. The verifier compares what the leader wrote with what is read here.
      - text: 'verification checksum FAILED: storage corruption'
        sign: storage_broken
        trouble: corrupted
        what: log
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] agent.server.raft.verifier: verification checksum FAILED: storage corruption: rangeStart=4101 rangeEnd=8190 leaderChecksum=9f3a01bc readChecksum=11c02d4e'
            means: 'symptom Symptom:storage_broken corrupted What:log'
      - text: 'verification checksum FAILED: in-flight corruption'
        sign: link_down
        trouble: corrupted
        way: in
        what: append
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] agent.server.raft.verifier: verification checksum FAILED: in-flight corruption: rangeStart=4101 rangeEnd=8190 leaderChecksum=9f3a01bc followerWriteChecksum=11c02d4e'
            means: 'symptom Symptom:link_down corrupted in What:append'
      - text: verification checksum OK
        sign: noise
        unverified: true
      - text: 'raft logstore verifier: {}'
        sign: noise
        unverified: true
      - text: starting raft logstore verifier
        sign: noise
        unverified: true
      - text: failed to read last raft index
        sign: storage_broken
        unverified: true
      - text: Failed to read last raft index
        sign: storage_broken
        unverified: true
      - text: failed to snapshot state
        logger: nomad
        sign: storage_broken
        what: snapshot
        unverified: true
      - text: failed to open a snapshot
        logger: nomad
        sign: storage_broken
        what: snapshot
        unverified: true
      - text: failed to restore a snapshot
        logger: nomad
        sign: storage_broken
        what: snapshot
        unverified: true
      - text: failed to update snapshot state
        sign: noise
        unverified: true
      - text: 'setting up raft {} store'
        sign: noise
        samples:
          - line: '    2026-12-26T01:26:36.550Z [INFO]  nomad: setting up raft bolt store: no_freelist_sync=false'
            means: 'symptom Symptom:noise'
      - text: error shutting down raft
        sign: noise
        unverified: true
      - text: failed to close Raft store
        sign: noise
        unverified: true
      - text: Unable to read snapshot index from statestore
        sign: noise
        unverified: true
      - text: failed to read server raft versions
        sign: noise
        unverified: true
      - text: Failed to read server raft versions
        sign: noise
        unverified: true
      - text: unable to read Raft version file
        sign: noise
        unverified: true
      - text: invalid Raft protocol version in Raft version file
        sign: noise
        unverified: true

      # What rqlite prints around hashicorp/raft.
      - text: 'this node (ID={self:word}, addr={self2}) is now Leader'
        sign: role
        role: Leader
        samples:
          - line: '[store] 2024/05/06 10:11:12 this node (ID=n2, addr=10.0.0.2:4002) is now Leader'
            means: 'symptom Role:Leader Symptom:role Self:n2=10.0.0.2:4002'
      - text: 'node {peer:word} at {peer2:word} is now Leader'
        sign: leader
        samples:
          - line: '[store] 2024/05/06 10:11:12 node n1 at 10.0.0.1:4002 is now Leader'
            means: 'symptom Symptom:leader Peer:n1=10.0.0.1:4002'
      - text: 'node {peer:word} is now Leader'
        sign: leader
        samples:
          - line: '[store] 2024/05/06 10:11:12 node n1 is now Leader'
            means: 'symptom Symptom:leader Peer:n1'
      - text: Leader is now unknown
        sign: leader_lost
        samples:
          - line: '[store] 2024/05/06 10:11:12 Leader is now unknown'
            means: 'symptom Symptom:leader_lost'
      - text: 'opening store with node ID {self:word}, listening on {self2}'
        sign: started
        samples:
          - line: '[store] 2024/05/06 10:11:12 opening store with node ID n2, listening on 10.0.0.2:4002'
            means: 'symptom Symptom:started Self:n2=10.0.0.2:4002'
      - text: 'store closed with node ID {self:word}, listening on {self2}'
        sign: stopping
        unverified: true
      - text: 'raft log is {} bytes at open, indexes are: first {index:int}, last {last:int}'
        sign: recovered
        unverified: true
      - text: 'first log applied since node start, log at index {index:int}'
        sign: noise
        unverified: true
      - text: 'node with ID {peer:word}, at {peer2:word}, joined successfully as voter'
        sign: member_added
        samples:
          - line: '[store] 2024/05/06 10:11:12 node with ID n3, at 10.0.0.3:4002, joined successfully as voter'
            means: 'symptom Symptom:member_added Peer:n3=10.0.0.3:4002'
      - text: 'node with ID {peer:word}, at {peer2:word}, joined successfully as {what}'
        sign: member_added
        unverified: true
      - text: 'node {peer:word} at {peer2:word} already member of cluster, ignoring join request'
        sign: peer
        unverified: true
      - text: 'node {peer:word} removed successfully'
        sign: member_removed
        unverified: true
      - text: 'removed node {peer:word} prior to rejoin with changed ID or address'
        sign: member_removed
        unverified: true
      - text: 'received request to remove node {peer:word}'
        sign: noise
        unverified: true
      - text: 'failed to remove node {peer:word}: {text}'
        sign: membership_refused
        unverified: true
      - text: 'successfully reaped {} {peer:word}'
        sign: member_removed
        unverified: true
      - text: 'failed to join via node at {}: {err}'
        sign: join_failed
        samples:
          - line: '[cluster-join] 2024/05/06 10:11:12 failed to join via node at 10.0.0.1:4002: dial tcp 10.0.0.1:4002: connect: connection refused'
            means: 'symptom Text:"dial tcp 10.0.0.1:4002: connect: connection refused" Symptom:join_failed refused'
      - text: 'failed to join cluster at {}: {err}'
        sign: join_failed
        unverified: true
      - text: 'failed to join cluster at {}, sleeping {} before retry'
        sign: join_failed
        unverified: true
      - text: 'succeeded directly joining cluster via node at {} as {}'
        sign: noise
        unverified: true
      - text: 'reached expected bootstrap count of {}, starting cluster bootstrap'
        sign: noise
        unverified: true
      - text: 'cluster bootstrap successful, servers: {servers}'
        sign: membership
        hook: readRqliteServers
        samples:
          - line: '[store] 2024/05/06 10:11:12 cluster bootstrap successful, servers: [{Voter n1 10.0.0.1:4002} {Voter n2 10.0.0.2:4002}]'
            means: 'symptom Symptom:membership Members:n1=10.0.0.1:4002 n2=10.0.0.2:4002'
      - text: 'cluster bootstrap failed: {text}'
        sign: join_failed
        what: bootstrap
        unverified: true
      - text: rqlite server stopped
        sign: stopping
        unverified: true
      - text: stepping down as Leader before shutdown
        sign: transfer
        unverified: true
      - text: 'received signal "{}", shutting down'
        sign: stopping
        applies: {logger: rqlited}
        samples:
          - line: '[rqlited] 2025/02/11 08:14:02 received signal "terminated", shutting down'
            means: 'symptom Symptom:stopping'
      - text: successfully joined cluster at
        sign: link_up
        what: joined
        applies: {logger: rqlited}
        samples:
          - line: '[rqlited] 2025/02/11 08:14:02 successfully joined cluster at 10.7.0.5:4002'
            means: 'symptom Symptom:link_up What:joined'
      - text: 'failed to open store: {err}'
        sign: died
        what: start
        applies: [{logger: rqlited}, {event.text: 'new raft: {}'}]
        cases: *start-error
        samples:
          - line: '[rqlited] 2025/02/11 08:14:02 failed to open store: failed to read peers file: unexpected end of JSON input'
            means: 'symptom Text:"failed to read peers file: unexpected end of JSON input" Symptom:died unclear What:start Condition:consul/recovery-file-invalid'
      - text: 'failed to listen on {:word}: {err}'
        sign: died
        what: start
        applies: {logger: rqlited}
        samples:
          - line: '[rqlited] 2025/02/11 08:14:02 failed to listen on 10.7.0.4:4002: listen tcp 10.7.0.4:4002: bind: address already in use'
            means: 'symptom Text:"listen tcp 10.7.0.4:4002: bind: address already in use" Symptom:died port_in_use What:start'
      - text: 'clustering failure: {err}'
        sign: died
        what: start
        applies: {logger: rqlited}
        cases: [{if: {event.text: ['failed to join cluster{}', 'boot timeout{}']}, raises: cannot-join}]
        samples:
          - line: '[rqlited] 2025/02/11 08:14:02 clustering failure: failed to join cluster: failed to join cluster'
            means: 'symptom Text:"failed to join cluster: failed to join cluster" Symptom:died unclear What:start Condition:cannot-join'
      # orchestrator.
      - text: '{}failed to open raft store: {err}'
        sign: died
        what: start
        cases: *start-error
        samples:
          - line: '2025-02-11 08:14:02 ERROR failed to open raft store: local bind address is not advertisable'
            means: 'symptom Text:"local bind address is not advertisable" Symptom:died unclear What:start Condition:consul/no-own-address'

      - text: 'fatal snapshot integrity error, exiting process: {err}'
        sign: died
        trouble: corrupted
        what: snapshot
        samples:
          - line: '[snapshot] 2025/02/11 08:14:02 fatal snapshot integrity error, exiting process: CRC32 mismatch in 5-1190-1739261642551'
            means: 'symptom Text:"CRC32 mismatch in 5-1190-1739261642551" Symptom:died corrupted What:snapshot'
      - text: 'failure during incremental snapshot, exiting process: {err}'
        sign: died
        what: snapshot
        samples:
          - line: '[store] 2025/02/11 08:14:02 failure during incremental snapshot, exiting process: write wal: no space left on device'
            means: 'symptom Text:"write wal: no space left on device" Symptom:died disk_full What:snapshot'
      - text: 'failed to join cluster at {}, after {count:int} attempt(s)'
        sign: join_failed
        samples:
          - line: '[cluster] 2025/02/11 08:14:02 failed to join cluster at [http://10.7.0.5:4001], after 5 attempt(s)'
            means: 'symptom Count:5 Symptom:join_failed'
      - text: 'failed to snapshot due to WAL threshold: {err}'
        sign: storage_broken
        what: snapshot
        # There was no reason for a snapshot.
        cases: [{if: {event.text: '{}nothing new to snapshot{}'}, sign: noise, clear: trouble}]
        samples:
          - line: '[store] 2025/02/11 08:14:02 failed to snapshot due to WAL threshold: nothing new to snapshot'
            means: 'symptom Text:"nothing new to snapshot" Symptom:noise What:snapshot'
      - text: 'failed to generate {} snapshot: {err}'
        sign: storage_broken
        what: snapshot
        unverified: true
      - text: 'failed to persist {} snapshot {}: {err}'
        sign: storage_broken
        what: snapshot
        unverified: true
      - text: 'failed to persist snapshot {}: {err}'
        sign: storage_broken
        what: snapshot
        unverified: true
      - text: 'failed to checkpoint and truncate database for incremental snapshot: {err}'
        sign: storage_broken
        what: snapshot
        unverified: true
      - text: 'pre-close snapshot failed: {err}'
        sign: noise
        unverified: true
      - text: 'failed to set {} after snapshot: {err}'
        sign: storage_broken
        what: database
        unverified: true
      - text: 'AppendEntriesRxHandler error: {err}'
        sign: storage_broken
        what: append
        unverified: true
      - text: 'failed to check WAL size: {err}'
        sign: noise
        unverified: true
      - text: 'node {peer:word} (failing heartbeat) is not present in configuration'
        sign: noise
        unverified: true
      - text: 'stepping down from leadership, transferring to node {peer:word} at {peer2:word}'
        sign: transfer
        unverified: true
      - text: stepping down from leadership, transferring to any available node
        sign: transfer
        unverified: true
      - text: 'TimeoutNowRequest received on this node ({self}) from node {} at {}'
        sign: transfer
        unverified: true
      - text: 'initiating node restore on node ID {self:word}'
        sign: snapshot_arrived
        unverified: true
      - text: '{} snapshot created in {} on node ID {self:word}'
        sign: snapshot_made
        unverified: true
      - text: 'persisting {} snapshot did not succeed on node ID {self:word}'
        sign: noise
        unverified: true
      - text: 'persisting {} snapshot was not invoked on node ID {self:word}'
        sign: noise
        unverified: true
      - text: Persisting snapshot did not succeed, full snapshot needed
        sign: noise
        unverified: true
      - text: 'persisted {}snapshot {}'
        sign: snapshot_made
        unverified: true
      - text: "snapshot's last index is {index:int}, last index written to log is {last:int}"
        sign: recovered
        unverified: true
      - text: '{count:int} preexisting snapshots present'
        sign: noise
        unverified: true
      - text: 'attempting node recovery using {}'
        sign: membership
        what: recovery file
        unverified: true
      - text: 'node recovered successfully using {}'
        sign: noise
        unverified: true
      - text: 'recovery {} snapshot'
        sign: noise
        unverified: true
      - text: 'recovery snapshot {}'
        sign: noise
        unverified: true
      - text: 'clean snapshot {}'
        sign: noise
        unverified: true
      - text: 'warning: failed to remove clean snapshot marker file: {}'
        sign: noise
        unverified: true
      - text: 'failed to read clean snapshot {}'
        sign: noise
        unverified: true
      - text: 'failed to read mod time from clean snapshot {}'
        sign: noise
        unverified: true
      - text: falling back to IEEE CRC32 calculation for clean snapshot check
        sign: noise
        unverified: true
      - text: detected successful prior snapshot operation, skipping restore
        sign: noise
        unverified: true
      - text: 'snapshot-on-close took {}'
        sign: noise
        unverified: true
      - text: 'failed to set full {} needed'
        sign: noise
        unverified: true
      - text: 'failed to set full needed after snapshot processing failure: '
        sign: noise
        unverified: true
      - text: 'failed to get raft configuration: '
        sign: noise
        unverified: true
      - text: 'error closing {}snapshot reader'
        sign: noise
        unverified: true
      - text: 'snapshot reader idle for {}, forcing close'
        sign: noise
        unverified: true
      - text: 'autoreap complete in {}'
        sign: noise
        unverified: true
      - text: 'reaped snapshot {}'
        sign: noise
        unverified: true
      - text: 'completed CRC32 check of {} snapshot directories'
        sign: noise
        unverified: true
      - text: 'checking consistency of snapshot store at {}'
        sign: noise
        unverified: true
      - text: different node became leader, not performing auto-restore
        sign: noise
        unverified: true
      - text: 'this node is now leader, auto-restoring from {}'
        sign: noise
        unverified: true
      - text: 'failed to get leader: {err}'
        logger: disco
        sign: join_failed
        what: discovery
        unverified: true
      - text: 'failed to initialize as Leader: {err}'
        logger: disco
        sign: join_failed
        what: discovery
        unverified: true
      - text: 'failed to update discovery service with Leader details: {}'
        sign: noise
        unverified: true
      - text: 'updated Leader API address to {}'
        sign: noise
        unverified: true

      # Consul and Nomad.
      - text: '==> Starting Consul agent'
        sign: started
        samples:
          - line: '==> Starting Consul agent...'
            means: 'symptom Symptom:started'
      - text: '==> Starting Nomad agent'
        sign: started
        samples:
          - line: '==> Starting Nomad agent...'
            means: 'symptom Symptom:started'
      - text: '==> Vault server started!'
        sign: started
        raises: vault/not-unsealed
        samples:
          - line: '==> Vault server started! Log data will stream in below:'
            means: 'symptom Symptom:started Condition:vault/not-unsealed'
      - text: '==> Consul agent running!'
        sign: serving
        samples:
          - line: '==> Consul agent running!'
            means: 'symptom Symptom:serving'
      - text: '==> Nomad agent started!'
        sign: serving
        samples:
          - line: '==> Nomad agent started! Log data will stream in below:'
            means: 'symptom Symptom:serving'
      - text: 'Consul agent running!'
        sign: serving
        unverified: true
      - text: "Node ID: '{self}'"
        sign: self
        samples:
          - line: "           Node ID: '67aae0e2-3545-4641-ea61-21696bda8704'"
            means: 'symptom Symptom:self Self:67aae0e2-3545-4641-ea61-21696bda8704'
      - text: "Node name: '{self}'"
        sign: self
        samples:
          - line: "         Node name: 'node3'"
            means: 'symptom Symptom:self Self:node3'
      - text: 'Advertise Addrs: HTTP: {}; RPC: {self}; Serf: '
        sign: self
        samples:
          - line: '       Advertise Addrs: HTTP: 10.45.0.1:4646; RPC: 10.45.0.1:4647; Serf: 10.45.0.1:4648'
            means: 'symptom Symptom:self Self:10.45.0.1:4647'
      - text: Adding LAN server
        sign: peer
        hook: readConsulServer
        samples:
          - line: '    2020-04-10T19:18:02.702Z [INFO]  agent.server: Adding LAN server: server="node3 (Addr: tcp/172.28.128.3:8300) (DC: envoy-lab)"'
            means: 'symptom Symptom:peer Peer:node3=172.28.128.3:8300'
          - line: '2018/05/06 10:11:12 [INFO] consul: Adding LAN server server2 (Addr: tcp/10.0.0.2:8300) (DC: dc1)'
            means: 'symptom Symptom:peer Peer:server2=10.0.0.2:8300'
      - text: Updating LAN server
        sign: peer
        hook: readConsulServer
        samples:
          - line: '    2026-12-26T01:21:31.938Z [INFO]  agent.server: Updating LAN server: server="consul-1 (Addr: tcp/10.115.58.11:2380) (DC: dc1)"'
            means: 'symptom Symptom:peer Peer:consul-1=10.115.58.11:2380'
      - text: Removing LAN server
        sign: noise
        hook: readConsulServer
        samples:
          - line: '    2026-12-26T02:01:44.159Z [INFO]  agent.server: Removing LAN server: server="consul-1 (Addr: tcp/10.70.10.11:2380) (DC: dc1)"'
            means: 'symptom Symptom:noise Peer:consul-1=10.70.10.11:2380'
      - text: adding server
        sign: peer
        hook: readConsulServer
        samples:
          - line: '2024-05-06T10:11:12.000Z [INFO]  nomad: adding server: name=n1.global addr=10.45.0.1:4647 dc=dc1'
            means: 'symptom Symptom:peer Peer:n1.global=10.45.0.1:4647'
          - line: '2024-05-06T10:11:12.000Z [INFO]  nomad: adding server: server="nomad-server.test-dc1 (Addr: 10.45.0.1:4647) (DC: test)"'
            means: 'symptom Symptom:peer Peer:nomad-server.test-dc1=10.45.0.1:4647'
      - text: removing server
        sign: noise
        hook: readConsulServer
        samples:
          - line: '{"@level":"info","@message":"removing server","@module":"nomad","@timestamp":"2026-12-26T01:29:15.431747Z","addr":{"IP":"10.83.240.12","Port":2380,"Zone":""},"dc":"dc1","name":"server-1.global"}'
            means: 'symptom Symptom:noise Peer:server-1.global={"IP":"10.83.240.12","Port":2380,"Zone":""}'
      - text: New leader elected
        logger: agent
        sign: leader
        keys: {payload: peer}
        applies: {event.peer: '{}'}
        samples:
          - line: '2024-05-06T10:11:12.000Z [INFO]  agent.server: New leader elected: payload=server1'
            means: 'symptom Symptom:leader Peer:server1'
      - text: 'New leader elected: {peer:word}'
        logger: consul
        sign: leader
        samples:
          - line: '2018/05/06 10:11:12 [INFO] consul: New leader elected: server1'
            means: 'symptom Symptom:leader Peer:server1'
      - text: cluster leadership acquired
        sign: noise
        raises: leader
        samples:
          - line: '2024-05-06T10:11:12.000Z [INFO]  agent.server: cluster leadership acquired'
            means: 'symptom Symptom:noise Condition:leader'
      - text: cluster leadership lost
        sign: noise
        samples:
          - line: '    2026-12-26T01:26:11.880Z [INFO]  nomad: cluster leadership lost'
            means: 'symptom Symptom:noise'
      - text: Handled event for server in area
        sign: noise
        samples:
          - line: '    2026-12-26T01:21:14.345Z [INFO]  agent.server: Handled event for server in area: event=member-join server=consul-1.dc1 area=wan'
            means: 'symptom Symptom:noise'
      - text: 'Handled member-{} event for server'
        sign: noise
        unverified: true
      - text: member joined, marking health alive
        sign: noise
        samples:
          - line: '    2026-12-26T01:21:19.511Z [INFO]  agent.server: member joined, marking health alive: member=consul-2'
            means: 'symptom Symptom:noise'
      - text: member failed, marking health critical
        sign: noise
        samples:
          - line: '    2026-12-26T01:21:31.765Z [INFO]  agent.server: member failed, marking health critical: member=consul-2'
            means: 'symptom Symptom:noise'
      - text: "member '{}' joined, marking health alive"
        sign: noise
        unverified: true
      - text: "member '{}' failed, marking health critical"
        sign: noise
        unverified: true
      - text: Found expected number of peers, attempting bootstrap
        sign: membership
        keys: {peers: text}
        hook: readExpectedPeers
        samples:
          - line: '2024-05-06T10:11:12.000Z [INFO]  agent.server: Found expected number of peers, attempting bootstrap: peers=10.0.0.1:8300,10.0.0.2:8300,10.0.0.3:8300'
            means: 'symptom Text:"10.0.0.1:8300,10.0.0.2:8300,10.0.0.3:8300" Symptom:membership Members:10.0.0.1:8300 10.0.0.2:8300 10.0.0.3:8300'
      - text: Existing Raft peers reported by
        sign: noise
        samples:
          - line: '    2026-12-26T01:21:14.431Z [INFO]  agent.server: Existing Raft peers reported by server, disabling bootstrap mode: server=consul-2'
            means: 'symptom Symptom:noise'
      - text: Raft data found, disabling bootstrap mode
        sign: noise
        samples:
          - line: '    2026-12-26T01:21:31.929Z [INFO]  agent.server: Raft data found, disabling bootstrap mode'
            means: 'symptom Symptom:noise'
      - text: AuthorizeServerConn failed certificate validation
        sign: peer_refused
        trouble: tls_host
        unverified: true
      - text: Two nodes are in bootstrap mode
        sign: membership_refused
        what: bootstrap
        unverified: true
      - text: Member has a conflicting expect value
        sign: membership_refused
        what: bootstrap
        unverified: true
      - text: '{} are both in bootstrap mode. Only one node should be in bootstrap mode'
        sign: membership_refused
        what: bootstrap
        samples:
          - line: '2018/02/11 08:14:02 [ERR] consul: ''srv-a'' and ''srv-b'' are both in bootstrap mode. Only one node should be in bootstrap mode, not adding Raft peer.'
            means: 'symptom Symptom:membership_refused What:bootstrap'
      - text: 'Member {} has a conflicting expect value'
        sign: membership_refused
        what: bootstrap
        samples:
          - line: '2018/02/11 08:14:02 [ERR] consul: Member {srv-b 10.7.0.5 8301} has a conflicting expect value. All nodes should expect the same number.'
            means: 'symptom Symptom:membership_refused What:bootstrap'
      - text: 'Member {} has bootstrap mode. Expect disabled'
        sign: membership_refused
        what: bootstrap
        samples:
          - line: '2018/02/11 08:14:02 [ERR] consul: Member {srv-b 10.7.0.5 8301} has bootstrap mode. Expect disabled.'
            means: 'symptom Symptom:membership_refused What:bootstrap'
      # The port of the servers, which Raft shares with the requests of clients.
      - text: failed to read byte
        logger: rpc
        sign: peer_refused
        what: peer or client
        read: {message: '{}: {err}'}
        cases: *first-byte
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] agent.server.rpc: failed to read byte: conn=from=10.7.0.5:40112 error="tls: failed to verify certificate: x509: certificate signed by unknown authority"'
            means: 'symptom Text:"tls: failed to verify certificate: x509: certificate signed by unknown authority" Symptom:peer_refused tls_authority What:peer or client'
          - line: '2018/02/11 08:14:02 [ERR] consul.rpc: failed to read byte: remote error: tls: bad certificate from=10.7.0.5:40112'
            means: 'symptom Text:"remote error: tls: bad certificate from=10.7.0.5:40112" Symptom:peer_refused tls_other What:peer or client'
      - text: failed to read first RPC byte
        sign: peer_refused
        what: peer or client
        cases: *first-byte
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] nomad.rpc: failed to read first RPC byte: error="read tcp 10.7.0.4:4647->10.7.0.9:40112: read: connection reset by peer"'
            means: 'symptom Text:"read tcp 10.7.0.4:4647->10.7.0.9:40112: read: connection reset by peer" Symptom:noise reset What:peer or client Condition:port-check'
      - text: failed TLS handshake
        logger: nomad
        sign: peer_refused
        what: peer or client
        cases: *first-byte
        samples:
          - line: '2025-02-11T08:14:02.551Z [WARN]  nomad.rpc: failed TLS handshake: remote_addr=10.7.0.5:40112 error="remote error: tls: bad certificate"'
            means: 'symptom Text:"remote error: tls: bad certificate" Symptom:peer_refused tls_other What:peer or client'
      - text: '{}on-TLS connection attempted with {} set'
        sign: peer_refused
        trouble: tls_other
        what: peer or client
        raises: consul/tls-on-one-side
        samples:
          - line: '2025-02-11T08:14:02.551Z [WARN]  nomad.rpc: non-TLS connection attempted with RequireTLS set: remote_addr=10.7.0.5:40112'
            means: 'symptom Symptom:peer_refused tls_other What:peer or client Condition:consul/tls-on-one-side'
      - text: TLS connection attempted, server not configured for TLS
        sign: peer_refused
        trouble: tls_other
        what: peer or client
        raises: consul/tls-on-one-side
        samples:
          - line: '2018/02/11 08:14:02 [WARN] consul.rpc: TLS connection attempted, server not configured for TLS from=10.7.0.5:40112'
            means: 'symptom Symptom:peer_refused tls_other What:peer or client Condition:consul/tls-on-one-side'
      - text: unrecognized RPC byte
        sign: peer_refused
        what: peer or client
        raises: hashicorp-raft/other-protocol
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] agent.server.rpc: unrecognized RPC byte: byte=71 conn=from=10.7.0.9:40112'
            means: 'symptom Symptom:peer_refused What:peer or client Condition:hashicorp-raft/other-protocol'
      - text: failed to accept RPC conn
        sign: overload
        raises: hashicorp-raft/no-descriptors
        read: {message: '{}: {err}'}
        cases: [{if: {trouble: too_many_files}}, {skip: true}]
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] agent.server.rpc: failed to accept RPC conn: error="accept tcp 10.7.0.4:8300: accept4: too many open files"'
            means: 'symptom Text:"accept tcp 10.7.0.4:8300: accept4: too many open files" Symptom:overload too_many_files Condition:hashicorp-raft/no-descriptors'
      - text: error getting server health
        sign: noise
        raises: peer-slow
        keys: {server: peer}
        applies: {event.peer: '{}'}
        cases: *health-error
        samples:
          - line: '2025-02-11T08:14:02.551Z [WARN]  agent: error getting server health from server: server=srv-b error="context deadline exceeded"'
            means: 'symptom Text:"context deadline exceeded" Symptom:noise timed_out Peer:srv-b Condition:peer-slow'
      - text: 'error getting server health from "{peer}": {err}'
        sign: noise
        raises: peer-slow
        cases: *health-error
        samples:
          - line: '2018/02/11 08:14:02 [WARN] consul: error getting server health from "srv-b": rpc error getting client: failed to get conn: dial tcp 10.7.0.5:8300: connect: connection refused'
            means: 'symptom Text:"rpc error getting client: failed to get conn: dial tcp 10.7.0.5:8300: connect: connection refused" Symptom:noise refused Peer:srv-b Condition:peer-unreachable'
      - text: failed retrieving server health
        sign: noise
        raises: peer-slow
        keys: {server: peer}
        cases: *health-error
        samples:
          - line: '2025-02-11T08:14:02.551Z [WARN]  nomad.stats_fetcher: failed retrieving server health: server=srv-b.global error="context deadline exceeded"'
            means: 'symptom Text:"context deadline exceeded" Symptom:noise timed_out Peer:srv-b.global Condition:peer-slow'
      # Only a leader confirms what an agent registers.
      - text: Synced node info
        logger: agent
        sign: noise
        raises: leader
        samples:
          - line: '2025-02-11T08:14:02.551Z [INFO]  agent: Synced node info'
            means: 'symptom Symptom:noise Condition:leader'
      - text: node registration complete
        logger: client
        sign: noise
        raises: leader
        samples:
          - line: '2025-02-11T08:14:02.551Z [INFO]  client: node registration complete'
            means: 'symptom Symptom:noise Condition:leader'
      - text: 'Failed to confirm peer status for '
        sign: link_down
        way: out
        what: rpc
        read: {server: '{peer:word}'}
        cases: *failed-rpc
        samples:
          - line: '2024-05-06T10:11:12.000Z [ERROR] agent.server: Failed to confirm peer status for server (will retry).: server=server2 nextRetryInterval=1s error="rpc error getting client: failed to get conn: dial tcp 10.0.0.1:0->10.0.0.2:8300: connect: connection refused"'
            means: 'symptom Text:"rpc error getting client: failed to get conn: dial tcp 10.0.0.1:0->10.0.0.2:8300: connect: connection refused" Symptom:link_down refused out Peer:server2 What:rpc'
      - text: RPC failed to server
        sign: link_down
        way: out
        what: rpc
        read: {server: '{peer:word}'}
        cases: *failed-rpc
        unverified: true
      - text: failed to sync remote state
        sign: request_failed
        cases: *no-leader
        samples:
          - line: '2024-05-06T10:11:12.000Z [ERROR] agent.anti_entropy: failed to sync remote state: error="No cluster leader"'
            means: 'symptom Text:"No cluster leader" Symptom:no_leader'
      - text: Failed to sync remote state
        sign: request_failed
        cases: *no-leader
        unverified: true
      - text: Coordinate update error
        sign: request_failed
        cases: *no-leader
        samples:
          - line: '    2026-12-26T01:20:53.120Z [ERROR] agent: Coordinate update error: error="No cluster leader"'
            means: 'symptom Text:"No cluster leader" Symptom:no_leader'
      - text: coordinate update error
        sign: request_failed
        cases: *no-leader
        unverified: true
      - text: Raft apply failed
        logger: agent
        sign: request_failed
        cases: *no-leader
        samples:
          - line: '2024-05-06T10:11:12.000Z [ERROR] agent.server.kvs: Raft apply failed: error="leadership lost while committing log"'
            means: 'symptom Text:"leadership lost while committing log" Symptom:request_failed unclear'
      - text: Request error
        sign: request_failed
        cases: *no-leader
        samples:
          - line: '2024-05-06T10:11:12.000Z [ERROR] agent.http: Request error: method=PUT url=/v1/kv/x from=10.0.0.9:41222 error="leadership lost while committing log"'
            means: 'symptom Text:"leadership lost while committing log" Symptom:request_failed unclear'
      - text: request failed
        sign: request_failed
        cases: *no-leader
        samples:
          - line: '    2026-12-26T01:25:26.113Z [ERROR] http: request failed: method=PUT path=/v1/var/key-2-41 error="raft apply failed: leadership lost while committing log" code=500'
            means: 'symptom Text:"raft apply failed: leadership lost while committing log" Symptom:request_failed unclear'
      - text: error registering
        sign: request_failed
        cases: *no-leader
        unverified: true
      - text: error heartbeating
        sign: request_failed
        cases: *no-leader
        unverified: true
      - text: failed to reconcile
        sign: request_failed
        cases: *no-leader
        unverified: true
      - text: failed to reconcile member
        sign: request_failed
        read: {message: '{}: {err}'}
        cases:
          - *own-entry
          - *address-taken
          - *name-taken
          - {skip: true}
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] agent.server: failed to reconcile member: member="{srv-a 10.7.0.14 8301}" error="error removing server with duplicate ID \"6f0b\": need at least one voter in configuration: {[]}"'
            means: 'symptom Text:"error removing server with duplicate ID \"6f0b\": need at least one voter in configuration: {[]}" Symptom:membership_refused unclear Condition:consul/own-entry-outdated'
      - text: Syncing node info failed
        sign: request_failed
        read: {message: '{}. {err}'}
        cases: [*name-taken, {skip: true}]
        samples:
          - line: '2025-02-11T08:14:02.551Z [WARN]  agent: Syncing node info failed.: error="failed inserting node: Node name srv-b is reserved by node 6f0b with name srv-b (10.7.0.5)"'
            means: 'symptom Text:"failed inserting node: Node name srv-b is reserved by node 6f0b with name srv-b (10.7.0.5)" Symptom:id_conflict unclear'
      - text: failed to wait for barrier
        sign: request_failed
        cases: *no-leader
        samples:
          - line: '    2026-12-26T01:26:05.131Z [ERROR] nomad: failed to wait for barrier: error="leadership lost while committing log"'
            means: 'symptom Text:"leadership lost while committing log" Symptom:request_failed unclear'
      - text: failed to establish leadership
        sign: request_failed
        cases: *no-leader
        unverified: true
      - text: failed to transfer leadership
        sign: transfer_failed
        unverified: true
      - text: failed to transfer leadership attempt, will retry
        sign: transfer_failed
        unverified: true
      - text: successfully transferred leadership
        sign: transferred
        unverified: true
      - text: Join cluster failed, will retry
        sign: join_failed
        cases: *join-error
        samples:
          - line: '2024-05-06T10:11:12.000Z [WARN]  agent: Join cluster failed, will retry: cluster=LAN retry_interval=30s error="1 error occurred: Failed to join 10.0.0.2: dial tcp 10.0.0.2:8301: connect: connection refused"'
            means: 'symptom Text:"1 error occurred: Failed to join 10.0.0.2: dial tcp 10.0.0.2:8301: connect: connection refused" Symptom:join_failed refused'
          - line: '2025-02-11T08:14:02.551Z [WARN]  agent: Join cluster failed, will retry: cluster=WAN retry_interval=30s error="Failed to join 10.8.0.2: dial tcp 10.8.0.2:8302: i/o timeout"'
            means: 'symptom Text:"Failed to join 10.8.0.2: dial tcp 10.8.0.2:8302: i/o timeout" Symptom:noise'
      - text: "(LAN) couldn't join"
        sign: join_failed
        cases: *join-error
        unverified: true
      - text: 'Join failed: {err}'
        sign: join_failed
        cases: *join-error
        unverified: true
      - text: 'join failed: {err}'
        sign: join_failed
        cases: *join-error
        unverified: true
      - text: join failed
        logger: joiner
        sign: join_failed
        applies: {retry: '{}'}
        cases: *join-error
        samples:
          - line: '2025-02-11T08:14:02.551Z [WARN]  agent.joiner: join failed: error="Failed to join 10.7.0.5: No installed keys could decrypt the message" retry=30s'
            means: 'symptom Text:"Failed to join 10.7.0.5: No installed keys could decrypt the message" Symptom:join_failed unclear Condition:consul/join-with-other-key'
      - text: 'Join LAN failed: {err}'
        sign: join_failed
        cases: *join-error
        samples:
          - line: '2018/02/11 08:14:02 [WARN] agent: Join LAN failed: Failed to join 10.7.0.5: Member ''srv-b'' part of wrong datacenter ''east'', retrying in 30s'
            means: 'symptom Text:"Failed to join 10.7.0.5: Member ''srv-b'' part of wrong datacenter ''east'', retrying in 30s" Symptom:join_failed unclear Condition:consul/other-datacenter'
      - text: Join LAN completed
        sign: link_up
        what: joined
        samples:
          - line: '2018/02/11 08:14:02 [INFO] agent: Join LAN completed. Synced with 2 initial agents'
            means: 'symptom Symptom:link_up What:joined'
      - text: Join completed. Synced with
        sign: link_up
        what: joined
        samples:
          - line: '2018/02/11 08:14:02 [INFO] agent: Join completed. Synced with 2 initial agents'
            means: 'symptom Symptom:link_up What:joined'
      - text: '(LAN) joined'
        sign: noise
        samples:
          - line: '    2026-12-26T01:21:14.347Z [INFO]  agent: (LAN) joined: number_of_nodes=1'
            means: 'symptom Symptom:noise'
      - text: '(LAN) joining'
        sign: noise
        samples:
          - line: '    2026-12-26T01:22:57.688Z [INFO]  agent: (LAN) joining: lan_addresses=[10.80.55.11, 10.80.55.12, 10.80.55.13]'
            means: 'symptom Symptom:noise'
      - text: '(WAN) {}'
        logger: agent
        sign: noise
        unverified: true
      - text: Joining cluster...
        sign: noise
        samples:
          - line: '    2026-12-26T01:21:14.345Z [INFO]  agent: Joining cluster...: cluster=LAN'
            means: 'symptom Symptom:noise'
      - text: Join cluster completed
        sign: link_up
        what: joined
        samples:
          - line: '    2026-12-26T01:21:14.347Z [INFO]  agent: Join cluster completed. Synced with initial agents: cluster=LAN num_agents=1'
            means: 'symptom Symptom:link_up What:joined'
      - text: retry join completed
        sign: link_up
        what: joined
        samples:
          - line: '2024-05-06T10:11:12.000Z [INFO]  agent.joiner: retry join completed: agent_mode=server initial_servers=3'
            means: 'symptom Symptom:link_up What:joined'
      - text: Failed to bootstrap cluster
        sign: join_failed
        what: bootstrap
        read: {message: '{}: {err}'}
        cases: *not-a-new-cluster
        unverified: true
      - text: server starting leave
        sign: stopping
        unverified: true
      - text: Gracefully shutting down agent
        sign: stopping
        unverified: true
      - text: Requesting shutdown
        sign: stopping
        samples:
          - line: '    2026-12-26T01:19:44.899Z [INFO]  agent: Requesting shutdown'
            means: 'symptom Symptom:stopping'
      - text: requesting shutdown
        sign: stopping
        samples:
          - line: '    2026-12-26T01:23:57.687Z [INFO]  agent: requesting shutdown'
            means: 'symptom Symptom:stopping'
      - text: requesting server shutdown
        sign: stopping
        unverified: true
      - text: shutting down server
        sign: stopping
        samples:
          - line: '    2026-12-26T01:23:57.687Z [INFO]  nomad: shutting down server'
            means: 'symptom Symptom:stopping'
      - text: consul server down
        sign: stopping
        samples:
          - line: '    2026-12-26T01:19:44.905Z [INFO]  agent: consul server down'
            means: 'symptom Symptom:stopping'
      - text: Graceful shutdown completed
        sign: stopping
        samples:
          - line: '2024-05-06T10:11:12.000Z [INFO]  agent: Graceful shutdown completed'
            means: 'symptom Symptom:stopping'
      - text: 'Caught: signal={}'
        sign: stopping
        cases: *ending-signal
        unverified: true
      - text: Caught
        logger: agent
        sign: stopping
        cases: *ending-signal
        samples:
          - line: '2024-05-06T10:11:12.000Z [INFO]  agent: Caught: signal=terminated'
            means: 'symptom Symptom:stopping'
      - text: '==> Caught signal: {}'
        sign: stopping
        cases: *ending-signal
        samples:
          - line: '==> Caught signal: terminated'
            means: 'symptom Symptom:stopping'
      - text: failed to leave raft configuration gracefully
        sign: noise
        unverified: true
      - text: Raft has a leader but other tracking of the node would indicate that the node is unhealthy
        sign: noise
        raises: consul/leader-not-in-gossip
        samples:
          - line: '2025-02-11T08:14:02.551Z [WARN]  agent.server: Raft has a leader but other tracking of the node would indicate that the node is unhealthy or does not exist. The network may be misconfigured.: leader=10.7.0.5:8300'
            means: 'symptom Symptom:noise Condition:consul/leader-not-in-gossip'

      # Vault.
      - text: creating Raft
        sign: self
        hook: readVaultConfig
        samples:
          - line: '2024-05-06T10:11:12.000Z [INFO]  storage.raft: creating Raft: config="&raft.Config{HeartbeatTimeout:15000000000, LeaderLeaseTimeout:2500000000, LocalID:\"v1\"}"'
            means: 'symptom Symptom:self Self:v1 Election:5s'
          - line: '2024-05-06T10:11:12.000Z [INFO]  storage.raft: creating Raft: config="&raft.Config{ProtocolVersion:3, HeartbeatTimeout:5000000000, LocalID:\"vault1\", NotifyCh:(chan<- bool)(0x40000ba150), skipStartup:false}"'
            means: 'symptom Symptom:self Self:vault1 Election:5s'
      - text: vault is unsealed
        logger: core
        sign: serving
        samples:
          - line: '2024-05-06T10:11:12.000Z [INFO]  core: vault is unsealed'
            means: 'symptom Symptom:serving'
      - text: marked as sealed
        logger: core
        sign: stopping
        what: sealed
        samples:
          - line: '2026-12-26T01:29:17.041Z [INFO]  core: marked as sealed'
            means: 'symptom Symptom:stopping What:sealed'
      - text: security barrier initialized  # Raft stops after init, and starts at unseal
        logger: core
        sign: stopping
        what: sealed
        samples:
          - line: '2026-12-26T01:32:31.552Z [INFO]  core: security barrier initialized: stored=1 shares=1 threshold=1'
            means: 'symptom Symptom:stopping What:sealed'
      - text: vault is sealed
        logger: core
        sign: stopping
        what: sealed
        cases: [{if: {level: warn}, sign: noise, clear: what, raises: vault/sealed-again}]  # an unseal has failed
        samples:
          - line: '2026-12-26T01:29:17.642Z [INFO]  core: vault is sealed'
            means: 'symptom Symptom:stopping What:sealed'
          - line: '2025-02-11T08:14:02.551Z [WARN]  core: vault is sealed'
            means: 'symptom Symptom:noise Condition:vault/sealed-again'
      - text: '==> Vault shutdown triggered'
        sign: stopping
        samples:
          - line: '==> Vault shutdown triggered'
            means: 'symptom Symptom:stopping'
      - text: entering standby mode
        logger: core
        sign: noise
        samples:
          - line: '2024-05-06T10:11:12.000Z [INFO]  core: entering standby mode'
            means: 'symptom Symptom:noise'
      - text: acquired lock, enabling active operation
        logger: core
        sign: noise
        samples:
          - line: '2026-12-26T01:32:31.703Z [INFO]  core: acquired lock, enabling active operation'
            means: 'symptom Symptom:noise'
      - text: stopping active operation
        logger: core
        sign: noise
        unverified: true
      - text: leadership lost, stopping active operation
        logger: core
        sign: noise
        samples:
          - line: '2026-12-26T01:30:00.339Z [WARN]  core: leadership lost, stopping active operation'
            means: 'symptom Symptom:noise'
      - text: step-down detected, waiting to retry leadership
        sign: noise
        unverified: true
      - text: attempting to join possible raft leader node
        sign: noise
        samples:
          - line: '2026-12-26T01:32:23.241Z [INFO]  core: attempting to join possible raft leader node: leader_addr=http://10.75.58.11:2379'
            means: 'symptom Symptom:noise'
      - text: successfully joined the raft cluster
        sign: link_up
        what: joined
        samples:
          - line: '2026-12-26T01:32:35.679Z [INFO]  core: successfully joined the raft cluster: leader_addr=http://10.75.58.11:2379'
            means: 'symptom Symptom:link_up What:joined'
      - text: no TLS config found for ALPN
        sign: peer_refused
        trouble: tls_other
        what: peer or client
        # Every standby refuses connections for request forwarding.
        cases:
          - {if: {ALPN: '{}raft_storage{}'}, raises: vault/raft-not-started}
          - {sign: noise}
        samples:
          - line: '2026-12-26T01:29:39.279Z [WARN]  core.cluster-listener: no TLS config found for ALPN: ALPN=["raft_storage_v1"]'
            means: 'symptom Symptom:peer_refused tls_other What:peer or client Condition:vault/raft-not-started'
      - text: join attempt failed
        sign: join_failed
        cases: *vault-join-error
        unverified: true
      - text: failed to join raft cluster
        sign: join_failed
        cases: *vault-join-error
        unverified: true
      - text: failed to retry join raft cluster
        sign: join_failed
        cases: *vault-join-error
        samples:
          - line: '2024-05-06T10:11:12.000Z [ERROR] core: failed to retry join raft cluster: retry=2s err="failed to get raft challenge"'
            means: 'symptom Text:"failed to get raft challenge" Symptom:join_failed unclear'
          - line: '2025-02-11T08:14:02.551Z [ERROR] core: failed to retry join raft cluster: retry=2s err="waiting for unseal keys to be supplied"'
            means: 'symptom Text:"waiting for unseal keys to be supplied" Symptom:join_failed unclear Condition:vault/join-needs-keys'
      - text: failed to get raft challenge
        sign: join_failed
        cases: *vault-join-error
        samples:
          - line: '2026-12-26T01:32:23.243Z [ERROR] core: failed to get raft challenge: leader_addr=http://10.75.58.11:2379'
            means: 'symptom Symptom:join_failed'
      # An error of several lines stands under its message.
      - text: '| error during raft bootstrap init call: {err}'
        sign: join_failed
        samples:
          - line: '  | error during raft bootstrap init call: Put "https://vault-a:8200/v1/sys/storage/raft/bootstrap/challenge": dial tcp: lookup vault-a: no such host'
            means: 'symptom Text:"Put \"https://vault-a:8200/v1/sys/storage/raft/bootstrap/challenge\": dial tcp: lookup vault-a: no such host" Symptom:join_failed name_unknown'
      - text: '| * Vault is sealed'
        sign: request_failed
        raises: vault/other-is-sealed
        samples:
          - line: '  | * Vault is sealed'
            means: 'symptom Symptom:request_failed Condition:vault/other-is-sealed'
      - text: '* Vault is sealed"'
        sign: request_failed
        raises: vault/other-is-sealed
        samples:
          - line: '* Vault is sealed"'
            means: 'symptom Symptom:request_failed Condition:vault/other-is-sealed'
      - text: seal configuration missing, not initialized
        logger: core
        sign: noise
        raises: vault/not-initialized
        samples:
          - line: '2025-02-11T08:14:02.551Z [INFO]  core: seal configuration missing, not initialized'
            means: 'symptom Symptom:noise Condition:vault/not-initialized'
      - text: security barrier not initialized
        logger: core
        sign: noise
        raises: vault/not-initialized
        samples:
          - line: '2025-02-11T08:14:02.551Z [INFO]  core: security barrier not initialized'
            means: 'symptom Symptom:noise Condition:vault/not-initialized'
      - text: failed to unseal core
        sign: noise
        raises: vault/auto-unseal-fails
        cases:
          - {if: {event.text: '{}but none were found{}'}, raises: vault/not-initialized}
          - {if: {event.text: '{}refused to recover cluster with no initial state{}'}, raises: consul/recovery-without-data}
          - {if: {event.text: '{}raft recovery failed to parse{}'}, trouble: unclear, raises: consul/recovery-file-invalid}
          - {if: {event.text: ['{}failed to get last log at index{}', '{}failed to load any existing snapshots{}']}, sign: storage_broken, raises: data-unusable}
        samples:
          - line: '2025-02-11T08:14:02.551Z [WARN]  failed to unseal core: error="fetching stored unseal keys failed: the key service denies access"'
            means: 'symptom Text:"fetching stored unseal keys failed: the key service denies access" Symptom:noise unclear Condition:vault/auto-unseal-fails'
          - line: '2025-02-11T08:14:02.551Z [WARN]  failed to unseal core: error="stored unseal keys are supported, but none were found"'
            means: 'symptom Text:"stored unseal keys are supported, but none were found" Symptom:noise unclear Condition:vault/not-initialized'
      - text: unsealed with stored key
        sign: noise
        raises: unsealed
        samples:
          - line: '2025-02-11T08:14:02.551Z [INFO]  core: unsealed with stored key'
            means: 'symptom Symptom:noise Condition:unsealed'
      - text: post-unseal setup complete
        sign: noise
        raises: ready
        samples:
          - line: '2025-02-11T08:14:02.551Z [INFO]  core: post-unseal setup complete'
            means: 'symptom Symptom:noise Condition:ready'
      - text: post-unseal setup failed
        sign: request_failed
        what: leadership
        cases:
          - {if: {event.text: ['{}leadership lost{}', '{}not the leader{}', '{}timed out enqueuing{}', '{}context canceled{}']}}
          - {raises: vault/activation-fails}
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] core: post-unseal setup failed: error="failed to setup audit table"'
            means: 'symptom Text:"failed to setup audit table" Symptom:request_failed unclear What:leadership Condition:vault/activation-fails'
      - text: failed to acquire lock
        logger: core
        sign: request_failed
        what: leadership
        cases: *no-leader
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] core: failed to acquire lock: error="leadership lost while committing log"'
            means: 'symptom Text:"leadership lost while committing log" Symptom:request_failed unclear What:leadership'
      - text: failed to store data
        logger: raft
        sign: storage_broken
        what: database
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] storage.raft.fsm: failed to store data: error="write /vault/data/vault.db: no space left on device"'
            means: 'symptom Text:"write /vault/data/vault.db: no space left on device" Symptom:storage_broken disk_full What:database'
      - text: skipping new raft TLS config creation, keys are pending
        sign: noise
        raises: vault/key-not-confirmed
        samples:
          - line: '2025-02-11T08:14:02.551Z [WARN]  core.raft: skipping new raft TLS config creation, keys are pending'
            means: 'symptom Symptom:noise Condition:vault/key-not-confirmed'
      - text: Cluster address must be set when using raft storage
        sign: died
        what: start
        raises: bad-config
        quote: true
        samples:
          - line: 'Cluster address must be set when using raft storage'
            means: 'symptom Text:"Cluster address must be set when using raft storage" Symptom:died What:start Condition:bad-config'
      - text: 'Error initializing listener of type {:word}: {err}'
        sign: died
        what: start
        samples:
          - line: 'Error initializing listener of type tcp: listen tcp 10.7.0.4:8200: bind: address already in use'
            means: 'symptom Text:"listen tcp 10.7.0.4:8200: bind: address already in use" Symptom:died port_in_use What:start'
      - text: 'Error initializing core: {err}'
        sign: died
        what: start
        cases: [{if: {event.text: '{}Failed to lock memory{}'}, trouble: unclear, raises: vault/no-mlock}]
        samples:
          - line: 'Error initializing core: Failed to lock memory: cannot allocate memory'
            means: 'symptom Text:"Failed to lock memory: cannot allocate memory" Symptom:died unclear What:start Condition:vault/no-mlock'
      # bbolt has only one timeout, that of its file lock.
      - text: 'Error initializing storage of type raft: {}failed to open bolt file: timeout'
        sign: died
        trouble: file_locked
        what: start
        quote: true
        samples:
          - line: 'Error initializing storage of type raft: failed to create fsm: failed to open bolt file: timeout'
            means: 'symptom Text:"Error initializing storage of type raft: failed to create fsm: failed to open bolt file: timeout" Symptom:died file_locked What:start'
      - text: error during forwarded RPC request
        sign: request_failed
        cases: *or-no-leader
        samples:
          - line: '2024-05-06T10:11:12.000Z [ERROR] core: error during forwarded RPC request: error="local node not active but active cluster node not found"'
            means: 'symptom Text:"local node not active but active cluster node not found" Symptom:no_leader'
      - text: forward request error
        sign: request_failed
        cases: *or-no-leader
        samples:
          - line: '2026-12-26T01:32:32.870Z [ERROR] core: forward request error: error="error during forwarding RPC request"'
            means: 'symptom Text:"error during forwarding RPC request" Symptom:request_failed unclear'
      - text: error while forwarding request
        sign: request_failed
        cases: *or-no-leader
        unverified: true
      - text: installing snapshot to FSM
        sign: noise
        unverified: true
      - text: snapshot installed
        sign: noise
        unverified: true

      # Autopilot.
      - text: Promoting server
        sign: member_promoted
        keys: *server-fields
        samples:
          - line: '2024-05-06T10:11:12.000Z [INFO]  agent.server.autopilot: Promoting server: id=c1f6fcb5-b2f4-a2c1-a2a5-3d0a2a5a8f70 address=10.0.0.3:8300 name=server3'
            means: 'symptom Symptom:member_promoted Peer:c1f6fcb5-b2f4-a2c1-a2a5-3d0a2a5a8f70=10.0.0.3:8300=server3'
      - text: Demoting server
        sign: membership
        what: demotion
        keys: *server-fields
        unverified: true
      - text: Attempting removal of failed server node
        sign: noise
        keys: *server-fields
        samples:
          - line: '    2026-12-26T01:21:36.597Z [INFO]  agent.server.autopilot: Attempting removal of failed server node: name=consul-2'
            means: 'symptom Symptom:noise Peer:consul-2'
      - text: removing server by ID
        sign: noise
        keys: *server-fields
        samples:
          - line: '    2026-12-26T01:21:36.597Z [INFO]  agent.server: removing server by ID: id=add47989-9625-62e2-269a-924acb89d8d6'
            means: 'symptom Symptom:noise Peer:add47989-9625-62e2-269a-924acb89d8d6'
      - text: removed server
        sign: member_removed
        keys: *server-fields
        applies: {event.peer: '{}'}
        samples:
          - line: '2024-05-06T10:11:12.000Z [INFO]  agent.server.autopilot: removed server: id=c1f6fcb5-b2f4-a2c1-a2a5-3d0a2a5a8f70'
            means: 'symptom Symptom:member_removed Peer:c1f6fcb5-b2f4-a2c1-a2a5-3d0a2a5a8f70'
      - text: removed server with duplicate address
        sign: member_removed
        keys: *server-fields
        unverified: true
      - text: failed to remove raft server
        sign: membership_refused
        keys: *server-fields
        unverified: true
      - text: 'failed to add raft {} peer'
        sign: membership_refused
        keys: *server-fields
        cases: *change-error
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] agent.server.autopilot: failed to add raft non-voting peer: id=6f0b address=10.7.0.5:8300 error="found duplicate address in configuration: 10.7.0.5:8300"'
            means: 'symptom Text:"found duplicate address in configuration: 10.7.0.5:8300" Symptom:membership_refused unclear Peer:6f0b=10.7.0.5:8300 Condition:consul/address-taken'
      - text: failed to demote raft peer
        sign: membership_refused
        keys: *server-fields
        unverified: true
      - text: Transferring leadership to new server
        sign: transfer
        keys: *server-fields
        unverified: true
      - text: Failed to reconcile current state with the desired state
        sign: noise
        unverified: true
      - text: Failed to prune dead servers
        sign: noise
        unverified: true
      - text: Error when computing next state
        sign: noise
        cases: [{if: {event.text: '{}cannot detect the current leader server id from its address: {:name}'}, raises: consul/own-entry-outdated}]
        samples:
          - line: '    2026-12-26T01:24:27.052Z [ERROR] nomad.autopilot: Error when computing next state: error="context deadline exceeded"'
            means: 'symptom Text:"context deadline exceeded" Symptom:noise timed_out'
          - line: '2025-02-11T08:14:02.551Z [ERROR] storage.raft.autopilot: Error when computing next state: error="cannot detect the current leader server id from its address: 10.7.0.14:8201"'
            means: 'symptom Text:"cannot detect the current leader server id from its address: 10.7.0.14:8201" Symptom:noise unclear Condition:consul/own-entry-outdated'
      - text: 'Ignoring {}motion of '
        sign: noise
        unverified: true
      - text: Not promoting server
        sign: noise
        unverified: true
      - text: will not remove server
        sign: noise
        unverified: true
      - text: 'reconciliation now {}abled'
        sign: noise
        unverified: true
      - text: 'autopilot is now {}'
        sign: noise
        unverified: true
      - text: 'state update routine is now {}'
        sign: noise
        unverified: true

      # serf and memberlist.
      - text: 'EventMemberJoin: {member:word}'
        sign: link_up
        what: gossip
        cases: *gossip-member
        samples:
          - line: '    2020-04-10T19:18:02.697Z [INFO]  agent.server.serf.wan: serf: EventMemberJoin: node3.envoy-lab 172.28.128.3'
            means: 'symptom Symptom:noise What:gossip'
          - line: '    2020-04-10T19:18:02.698Z [INFO]  agent.server.serf.lan: serf: EventMemberJoin: node3 172.28.128.3'
            means: 'symptom Symptom:link_up Peer:node3 What:gossip'
      - text: 'EventMemberFailed: {member:word}'
        sign: contact_lost
        what: gossip
        cases: *gossip-member
        samples:
          - line: '2024-05-06T10:11:12.000Z [INFO]  agent.server.serf.lan: serf: EventMemberFailed: server2 10.0.0.2'
            means: 'symptom Symptom:contact_lost Peer:server2 What:gossip'
          - line: '2024-05-06T10:11:12.000Z [INFO]  agent.server.serf.wan: serf: EventMemberFailed: server2.dc1 10.0.0.2'
            means: 'symptom Symptom:noise What:gossip'
      - text: 'EventMemberLeave: {member:word}'
        sign: noise
        cases: *gossip-member
        samples:
          - line: '    {"@level":"info","@message":"serf: EventMemberLeave: consul-1.dc1 10.93.119.11","@module":"agent.server.serf.wan","@timestamp":"2026-12-26T01:23:28.296364Z"}'
            means: 'symptom Symptom:noise'
      - text: 'EventMemberLeave (forced): {member:word}'
        sign: noise
        cases: *gossip-member
        samples:
          - line: '    2026-12-26T01:20:47.295Z [INFO]  agent.server.serf.lan: serf: EventMemberLeave (forced): consul-0 10.112.29.11'
            means: 'symptom Symptom:noise Peer:consul-0'
      - text: EventMemberReap
        sign: noise
        unverified: true
      - text: EventMemberUpdate
        sign: noise
        samples:
          - line: '    2026-12-26T01:26:50.391Z [INFO]  nomad: serf: EventMemberUpdate: server-1.global'
            means: 'symptom Symptom:noise'
      - text: 'Suspect {member:word} has failed, no acks received'
        sign: contact_lost
        what: gossip
        cases: *gossip-member
        samples:
          - line: '{"@level":"info","@message":"memberlist: Suspect n2.global has failed, no acks received","@module":"nomad","@timestamp":"2024-05-06T10:11:12.000000Z"}'
            means: 'symptom Symptom:contact_lost Peer:n2.global What:gossip'
          - line: '2024-05-06T10:11:12.000Z [INFO]  agent.server.memberlist.lan: memberlist: Suspect server2 has failed, no acks received'
            means: 'symptom Symptom:contact_lost Peer:server2 What:gossip'
      - text: 'Marking {member:word} as failed, suspect timeout reached'
        sign: contact_lost
        what: gossip
        cases: *gossip-member
        samples:
          - line: '2024-05-06T10:11:12.000Z [INFO]  agent.server.memberlist.lan: memberlist: Marking server2 as failed, suspect timeout reached (2 peer confirmations)'
            means: 'symptom Symptom:contact_lost Peer:server2 What:gossip'
      - text: 'Failed UDP ping: {member:word} (timeout reached)'
        sign: contact_lost
        what: gossip
        cases: *gossip-member
        samples:
          - line: '2024-05-06T10:11:12.000Z [DEBUG] agent.server.memberlist.lan: memberlist: Failed UDP ping: server2 (timeout reached)'
            means: 'symptom Symptom:contact_lost Peer:server2 What:gossip'
      - text: 'Failed ping: {member:word} (timeout reached)'
        sign: contact_lost
        what: gossip
        cases: *gossip-member
        unverified: true
      - text: 'Push/Pull with {member:word} failed: {err}'
        sign: link_down
        way: out
        what: gossip
        cases: *gossip-member
        samples:
          - line: '2024-05-06T10:11:12.000Z [ERROR] agent.server.memberlist.lan: memberlist: Push/Pull with server2 failed: dial tcp 10.0.0.2:8301: i/o timeout'
            means: 'symptom Text:"dial tcp 10.0.0.2:8301: i/o timeout" Symptom:link_down timed_out out Peer:server2 What:gossip'
      - text: 'Was able to connect to {member:word} over TCP but UDP probes failed'
        sign: noise
        cases: *gossip-member
        samples:
          - line: '    2026-12-26T01:26:46.058Z [WARN]  nomad: memberlist: Was able to connect to server-2.global over TCP but UDP probes failed, network may be misconfigured'
            means: 'symptom Symptom:noise Peer:server-2.global'
      - text: 'Was able to reach {member:word} via TCP but not UDP'
        sign: noise
        cases: *gossip-member
        unverified: true
      - text: 'Refuting a {} message (from: {})'
        sign: noise
        samples:
          - line: '2024-05-06T10:11:12.000Z [WARN]  agent.server.memberlist.lan: memberlist: Refuting a suspect message (from: server2)'
            means: 'symptom Symptom:noise'
      - text: 'Failed fallback {}ping: {}'
        sign: noise
        samples:
          - line: '    2026-12-26T01:27:53.235Z [ERROR] nomad: memberlist: Failed fallback TCP ping: timeout 5s: read tcp 10.66.222.11:58696->10.66.222.12:4648: i/o timeout'
            means: 'symptom Symptom:noise'
      - text: 'Failed to send gossip to {}'
        sign: noise
        samples:
          - line: '2024-05-06T10:11:12.000Z [ERROR] agent.server.memberlist.lan: memberlist: Failed to send gossip to 10.0.0.2:8301: write udp 10.0.0.1:8301->10.0.0.2:8301: sendto: network is unreachable'
            means: 'symptom Symptom:noise'
      - text: 'Failed to send UDP {}'
        sign: noise
        unverified: true
      - text: 'Failed to send ping: {}'
        sign: noise
        unverified: true
      - text: 'Failed to send indirect {}'
        sign: noise
        unverified: true
      - text: 'Failed to send ack: {}'
        sign: noise
        unverified: true
      - text: 'Failed to receive: {}'
        logger: memberlist
        sign: noise
        cases: *gossip-refused
        unverified: true
      - text: 'failed to receive: {}'
        logger: memberlist
        sign: noise
        cases: *gossip-refused
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] agent.server.memberlist.lan: memberlist: failed to receive: No installed keys could decrypt the message from=10.7.0.5:40112'
            means: 'symptom Text:"failed to receive: No installed keys could decrypt the message from=10.7.0.5:40112" Symptom:peer_refused What:gossip Condition:consul/gossip-key-differs'
      - text: 'Failed push/pull merge: {}'
        sign: noise
        cases: *gossip-refused
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] agent.server.memberlist.lan: memberlist: Failed push/pull merge: Member ''srv-b'' has conflicting node ID ''6f0b'' with this agent''s ID from=10.7.0.5:40112'
            means: 'symptom Text:"Failed push/pull merge: Member ''srv-b'' has conflicting node ID ''6f0b'' with this agent''s ID from=10.7.0.5:40112" Symptom:id_conflict Condition:consul/same-node-id'
      - text: 'Decrypt packet failed: {}'
        logger: memberlist
        sign: noise
        cases: *gossip-refused
        samples:
          - line: '2018/02/11 08:14:02 [ERR] memberlist: Decrypt packet failed: No installed keys could decrypt the message from=10.7.0.5:8301'
            means: 'symptom Text:"Decrypt packet failed: No installed keys could decrypt the message from=10.7.0.5:8301" Symptom:peer_refused What:gossip Condition:consul/gossip-key-differs'
      - text: 'ignoring alive message for {}'
        sign: noise
        cases: *gossip-refused
        samples:
          - line: '2018/02/11 08:14:02 [WARN] memberlist: ignoring alive message for ''srv-b'': Member ''srv-b'' has conflicting node ID ''6f0b'' with member ''srv-c'''
            means: 'symptom Text:"ignoring alive message for ''srv-b'': Member ''srv-b'' has conflicting node ID ''6f0b'' with member ''srv-c''" Symptom:id_conflict Condition:consul/same-node-id'
      - text: minority in name conflict resolution, quiting
        sign: id_conflict
        raises: consul/name-lost
        quote: true
        samples:
          - line: '2018/02/11 08:14:02 [WARN] serf: minority in name conflict resolution, quiting [0 / 2]'
            means: 'symptom Text:"minority in name conflict resolution, quiting [0 / 2]" Symptom:id_conflict Condition:consul/name-lost'
      - text: 'Initiating push/pull sync with: {}'
        sign: noise
        unverified: true
      - text: 'Stream connection from={}'
        sign: noise
        unverified: true
      - text: 'Got ping for unexpected node {}'
        sign: peer_refused
        trouble: peer_mismatch
        what: gossip
        unverified: true
      - text: 'Conflicting address for {member:word}. {text}'
        sign: id_conflict
        cases: *gossip-member
        samples:
          - line: '2024-05-06T10:11:12.000Z [ERROR] agent.server.memberlist.lan: memberlist: Conflicting address for server2. Mine: 10.0.0.2:8301 Theirs: 10.0.0.4:8301 Old state: 0'
            means: 'symptom Text:"Mine: 10.0.0.2:8301 Theirs: 10.0.0.4:8301 Old state: 0" Symptom:id_conflict Peer:server2'
      - text: "Name conflict for '{member}' {text}"
        sign: id_conflict
        cases: *gossip-member
        unverified: true
      - text: 'Node name conflicts with another node at {text}. Names must be unique!'
        sign: id_conflict
        unverified: true
      - text: handler queue full, dropping message
        sign: overload
        what: gossip
        unverified: true
      - text: '{} queue depth ({}) exceeds limit ({}), dropping messages!'
        sign: overload
        what: gossip
        unverified: true
      - text: 'attempting reconnect to {}'
        sign: noise
        samples:
          - line: '    2026-12-26T02:01:51.165Z [INFO]  agent.server.serf.lan: serf: attempting reconnect to consul-2 10.70.10.12:8301'
            means: 'symptom Symptom:noise'
      - text: 'Attempting re-join to previously known node: {}'
        sign: noise
        samples:
          - line: '    2026-12-26T01:27:14.260Z [INFO]  nomad: serf: Attempting re-join to previously known node: server-2.global: 10.89.23.13:4648'
            means: 'symptom Symptom:noise'
      - text: 'Re-joined to previously known node: {}'
        sign: noise
        samples:
          - line: '    2026-12-26T01:27:14.262Z [INFO]  nomad: serf: Re-joined to previously known node: server-2.global: 10.89.23.13:4648'
            means: 'symptom Symptom:noise'
      - text: Failed to re-join any previously known node
        sign: join_failed
        raises: consul/old-members-gone
        samples:
          - line: '    2026-12-26T01:26:42.737Z [WARN]  nomad: serf: Failed to re-join any previously known node'
            means: 'symptom Symptom:join_failed Condition:consul/old-members-gone'
      - text: Shutdown without a Leave
        sign: noise
        samples:
          - line: '    2026-12-26T01:23:57.688Z [WARN]  nomad: serf: Shutdown without a Leave'
            means: 'symptom Symptom:noise'
    # The line of any component whose error says that there is no leader.
    otherwise:
      sign: request_failed
      applies:
        - {level: [none, warn, error, fatal], message: ['{}o cluster leader{}', '{}active cluster node not found{}']}
        - {level: [none, warn, error, fatal], error: ['{}o cluster leader{}', '{}active cluster node not found{}']}
      read: {message: '{err}'}
      cases: *no-leader
      samples:
        - line: '2024-05-06T10:11:12.000Z [ERROR] agent: failed to sync changes: error="No cluster leader"'
          means: 'symptom Text:"No cluster leader" Symptom:no_leader'
        - line: '2018/05/06 10:11:12 [ERR] dns: lookup failed: No cluster leader'
          means: 'symptom Text:"lookup failed: No cluster leader" Symptom:no_leader'
    samples:
      - line: '    2020-04-10T19:18:02.695Z [INFO]  agent.server.raft: initial configuration: index=0 servers=[]'
        means: 'symptom Index:0 Symptom:started What:ends silently'
      - line: '2024-05-06T10:11:12.000Z [INFO]  agent: Caught: signal=hangup'
        means: nothing
      - line: '2024-05-06T10:11:12.000Z [INFO]  storage.raft: entering follower state: follower="Node at vault1 [Follower]" leader-address= leader-id='
        means: 'symptom Role:Follower Symptom:role Self:vault1'
      - line: '[raft] 2024/05/06 10:11:12 [WARN]  heartbeat timeout reached, starting election: last-leader-addr=10.0.0.1:4002 last-leader-id=n1'
        means: 'symptom Symptom:leader_lost Peer:n1=10.0.0.1:4002'
      - line: '2024-05-06T10:11:12.000Z [ERROR] agent.http: Request error: method=GET url=/v1/kv/x from=10.0.0.9:41222 error="Permission denied"'
        means: nothing

harmless:
  - text: 'Refuting a {} message'
    when: rarely
    why: a gossip probe was missed, and this agent tells the others that it runs
    unless: it repeats, which means lost packets or too little processor time
  - text: over TCP but UDP probes failed
    when: passing
    why: gossip falls back to TCP, and Raft does not use UDP
    unless: it goes on, which means that a firewall drops UDP on the gossip port
  - text: Shutdown without a Leave
    when: always
    why: a server that stops stays a member, so that it can come back with its vote
    unless: the server is gone for good and is still a voter
