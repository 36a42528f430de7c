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
  # A failed request counts if there was no leader or Raft rejected it. Other errors may not come from Raft.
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
  # Why an agent is rejected by the gossip pool.
  gossip-refused: &gossip-refused
    - {if: {message: &key-errors ['{}o installed keys could decrypt{}', '{}state is encrypted and encryption is not configured{}', '{}but remote state is not encrypted{}']}, sign: peer_refused, what: gossip, raises: consul/gossip-key-differs, quote: true}
    - {if: {message: '{}has conflicting node ID{}'}, sign: id_conflict, raises: consul/same-node-id, quote: true}
  # Why a join fails. The wide-area network does not affect Raft.
  join-error: &join-error
    - {if: {cluster: WAN}, sign: noise, clear: trouble}
    - {if: {event.text: *key-errors}, raises: consul/join-with-other-key}
    - {if: {event.text: '{}has conflicting node ID{}'}, sign: id_conflict, raises: consul/same-node-id}
    - {if: {event.text: '{}part of wrong datacenter{}'}, raises: consul/other-datacenter}
  vault-join-error: &vault-join-error
    - {if: {event.text: '{}waiting for unseal keys{}'}, raises: vault/join-needs-keys}
    - {if: {event.text: '{}incompatible seal types{}'}, trouble: unclear, raises: vault/seal-differs}
  # Why the leader cannot change the membership.
  change-error: &change-error
    - &own-entry {if: {event.text: '{}removing server with duplicate{}eed at least one voter in configuration{}'}, sign: membership_refused, raises: consul/own-entry-outdated}
    - &address-taken {if: {event.text: '{}ound duplicate address in configuration{}'}, sign: membership_refused, raises: consul/address-taken}
    - &name-taken {if: {event.text: ['{}is reserved by node{}', '{}ound duplicate ID in configuration{}']}, sign: id_conflict}
  # The first byte of a connection is missing if the client disconnects, or if the TLS handshake fails.
  first-byte: &first-byte
    - {if: {trouble: [tls_expired, tls_authority, tls_host, tls_other]}}
    - {if: {trouble: [closed, reset, timed_out]}, sign: noise, raises: port-check}
    - {skip: true}
  # Autopilot gives each server one second to respond. That is weaker evidence than Raft's own RPCs, so it is not weighed with them.
  health-error: &health-error
    - {if: {trouble: [refused, no_route, name_unknown, tls_expired, tls_authority, tls_host, tls_other]}, raises: peer-unreachable}
    - {if: {trouble: cancelled}, skip: true}
  not-a-new-cluster: &not-a-new-cluster
    - {if: {event.text: '{}only works on new clusters{}'}, sign: noise, clear: trouble}
  # A line that says nothing about Raft, unless its error does.
  harmless-error: &harmless
    - &leaderless {if: {event.text: ['{}o cluster leader{}', '{}active cluster node not found{}']}, sign: no_leader, clear: trouble}
    - &write-refused {if: {event.text: ['{}leadership lost while committing{}', '{}not the leader{}', '{}timed out enqueuing{}']}, sign: request_failed}
  # The error may come from a token, a key service or a client, so only a disk error indicates a fault of the node.
  other-error: &other-error
    - *leaderless
    - *write-refused
    - {if: {trouble: cancelled}, sign: noise}
    - {if: {trouble: [disk_full, disk_broken]}}
    - {trouble: unclear}
  # The error comes from another cluster or service.
  elsewhere: &elsewhere
    - {trouble: unclear}

dialects:
  # The own lines of programs around hashicorp/raft: Consul, Nomad, Vault and rqlite, with serf and memberlist. They map names to IDs
  # and addresses, and show reachability through gossip. Gossip members need not be Raft members, and WAN members have different names.
  - name: Consul, Nomad, Vault, rqlite
    doc: >-
      what Consul, Nomad, Vault and rqlite log around hashicorp/raft: server names, IDs and addresses, joins and leaves, autopilot,
      and reachability as serf and memberlist see it.
    family: hashicorp/raft
    keys: {error: err, err: err}
    rules:
      # What Consul and Nomad servers log about their Raft group: bootstrap, failed leader operations and log verification. Nomad words
      # the same events differently. Bootstrap comes first.
      - text: Member has bootstrap mode. Expect disabled
        sign: membership_refused
        what: bootstrap
        read: *serf-member
        source: agent/consul/server_serf.go v1.22.0
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] agent.server: Member has bootstrap mode. Expect disabled.: member="{srv-b 10.7.0.5 8301 map[dc:west] alive 1 5 2 2 5 4}"'
            means: 'symptom Symptom:membership_refused Peer:srv-b What:bootstrap'
      - text: Member has a conflicting datacenter, ignoring
        sign: membership_refused
        what: datacenter
        read: *serf-member
        source: agent/consul/server_serf.go v1.22.0
        samples:
          - line: '2025-02-11T08:14:02.551Z [WARN]  agent.server: Member has a conflicting datacenter, ignoring: member="{srv-b 10.7.0.5 8301 map[dc:east] alive 1 5 2 2 5 4}"'
            means: 'symptom Symptom:membership_refused Peer:srv-b What:datacenter'
      - text: peer has a conflicting expect value
        sign: membership_refused
        what: bootstrap
        read: *serf-member
        source: nomad/serf.go Nomad v2.0.5
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] nomad: peer has a conflicting expect value. All nodes should expect the same number: member="{srv-b.global 10.7.0.5}"'
            means: 'symptom Symptom:membership_refused Peer:srv-b.global What:bootstrap'
      - text: peer has bootstrap mode. Expect disabled
        sign: membership_refused
        what: bootstrap
        read: *serf-member
        source: nomad/serf.go Nomad v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: peer has bootstrap mode. Expect disabled: member=n2', means: 'symptom Symptom:membership_refused Peer:n2 What:bootstrap'}]
      - text: failed to confirm peer status
        sign: link_down
        way: out
        what: rpc
        keys: {peer: peer}
        read: {server: '{peer:word}'}
        cases: *failed-rpc
        source: nomad/serf.go Nomad v2.0.5
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] nomad: failed to confirm peer status: peer=srv-b error="rpc error getting client: failed to get conn: dial tcp 10.7.0.5:4647: connect: no route to host" retry=1s'
            means: 'symptom Text:"rpc error getting client: failed to get conn: dial tcp 10.7.0.5:4647: connect: no route to host" Symptom:link_down no_route out Peer:srv-b What:rpc'
      - text: found expected number of peers, attempting to bootstrap cluster
        sign: membership
        keys: {peers: text}
        hook: readExpectedPeers
        source: nomad/serf.go Nomad v2.0.5
        samples:
          - line: '    2026-12-26T01:25:29.951Z [INFO]  nomad: found expected number of peers, attempting to bootstrap cluster...: peers="10.84.62.13:2380,10.84.62.12:2380,10.84.62.11:2380"'
            means: 'symptom Text:"10.84.62.13:2380,10.84.62.12:2380,10.84.62.11:2380" Symptom:membership Members:10.84.62.13:2380 10.84.62.12:2380 10.84.62.11:2380'
      - text: failed to bootstrap cluster
        sign: join_failed
        what: bootstrap
        cases: *not-a-new-cluster
        source: nomad/serf.go Nomad v2.0.5
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] nomad: failed to bootstrap cluster: error="bootstrap only works on new clusters"'
            means: 'symptom Text:"bootstrap only works on new clusters" Symptom:noise What:bootstrap'
      - text: disabling bootstrap mode because existing Raft peers being reported by peer
        sign: noise
        source: nomad/serf.go Nomad v2.0.5
        samples:
          - line: '    2026-12-26T01:23:44.472Z [INFO]  nomad: disabling bootstrap mode because existing Raft peers being reported by peer: peer_name=server-0.global peer_address=10.74.59.11:2380'
            means: 'symptom Symptom:noise'
      - text: skipping adding Raft peer because an existing peer is in bootstrap mode
        sign: membership_refused
        what: bootstrap
        keys: {joining_peer: peer}
        source: nomad/leader.go Nomad v2.0.5
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] nomad: skipping adding Raft peer because an existing peer is in bootstrap mode and only one server should be in bootstrap mode: existing_peer=srv-a joining_peer=srv-b'
            means: 'symptom Symptom:membership_refused Peer:srv-b What:bootstrap'
      - text: found peers.json file, recovering Raft configuration
        sign: membership
        what: recovery file
        source: agent/consul/server.go v1.22.0
        samples:
          - line: '2025-02-11T08:14:02.551Z [INFO]  agent.server: found peers.json file, recovering Raft configuration...'
            means: 'symptom Symptom:membership What:recovery file'
      - text: deleted peers.json file
        sign: noise
        source: agent/consul/server.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [INFO]  agent.server: deleted peers.json file (see peers.info for details)', means: 'symptom Symptom:noise'}]
      - text: unsupported minimum common raft protocol version
        sign: membership_refused
        trouble: version_mismatch
        source: nomad/operator_endpoint.go Nomad v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  nomad: unsupported minimum common raft protocol version: required=x1 3=x1 current=x1', means: 'symptom Symptom:membership_refused version_mismatch'}]

      # Members.
      - text: failed to add raft peer
        sign: membership_refused
        read: {message: '{}: {err}'}
        cases: *change-error
        source: nomad/leader.go Nomad v2.0.5
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] nomad: failed to add raft peer: error="leadership lost while committing log"'
            means: 'symptom Text:"leadership lost while committing log" Symptom:membership_refused unclear'
      - text: failed to remove raft peer
        sign: membership_refused
        keys: {id: peer}
        source: nomad/leader.go Nomad v2.0.5
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] nomad: failed to remove raft peer: id=6f0b error="node is not the leader"'
            means: 'symptom Text:"node is not the leader" Symptom:membership_refused unclear Peer:6f0b'
      - text: failed to remove Raft peer
        sign: membership_refused
        keys: *peer-id
        source: nomad/operator_endpoint.go Nomad v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  nomad: failed to remove Raft peer: peer_id=n2 error="leadership lost while committing log"', means: 'symptom Text:"leadership lost while committing log" Symptom:membership_refused unclear Peer:n2'}]
      - text: removed Raft peer
        sign: member_removed
        keys: *peer-id
        source: nomad/operator_endpoint.go Nomad v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  nomad: removed Raft peer: peer_id=n2', means: 'symptom Symptom:member_removed Peer:n2'}]
      - text: removing server by address
        sign: noise
        source: nomad/leader.go Nomad v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [INFO]  nomad: removing server by address: address=10.0.0.2:8300', means: 'symptom Symptom:noise'}]
      - text: failed to check raft peers during leave
        sign: unknown_error
        note: A leaving server could not read the Raft configuration. Check that it does not remain there as a dead voter.
        source: nomad/server.go Nomad v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to check raft peers during leave: error="leadership lost while committing log"', means: 'symptom Text:"leadership lost while committing log" Symptom:unknown_error unclear'}]
      - text: failed to remove ourself as raft peer
        sign: unknown_error
        note: A leaving leader could not remove itself from the Raft configuration. Check that it does not remain there as a dead voter.
        source: agent/consul/server.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server: failed to remove ourself as raft peer: error="leadership lost while committing log"', means: 'symptom Text:"leadership lost while committing log" Symptom:unknown_error unclear'}]

      # The process.
      - text: failed to start Raft
        sign: died
        what: start
        cases: *start-error
        source: nomad/server.go Nomad v2.0.5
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
        source: nomad/server.go Nomad v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to start RPC layer: error="read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout"', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout" Symptom:died timed_out What:start'}]
      - text: failed to start serf
        logger: nomad
        sign: died
        what: start
        source: nomad/server.go Nomad v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to start serf WAN: error="internal error"', means: 'symptom Text:"internal error" Symptom:died unclear What:start'}]
      - text: error starting agent
        logger: agent
        sign: died
        what: start
        cases: *start-error
        source: command/agent/command.go Nomad v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent: error starting agent: error="internal error"', means: 'symptom Text:"internal error" Symptom:died unclear What:start'}]
      - text: Error starting agent
        logger: agent
        sign: died
        what: start
        cases: *start-error
        source: command/agent/agent.go v1.22.0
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
        source: command/agent/agent.go v1.22.0
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] agent: Retry join failed: error="agent: max join LAN retry exhausted, exiting"'
            means: 'symptom Text:"agent: max join LAN retry exhausted, exiting" Symptom:died unclear What:start Condition:cannot-join'
      - text: max join retry exhausted, exiting
        sign: died
        what: start
        raises: cannot-join
        quote: true
        source: command/agent/retry_join.go Nomad v2.0.5
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] agent.joiner: max join retry exhausted, exiting'
            means: 'symptom Text:"max join retry exhausted, exiting" Symptom:died What:start Condition:cannot-join'
      - text: ignoring unknown message type, upgrade to newer version
        sign: apply_broken
        raises: consul/entry-skipped
        quote: true
        source: agent/consul/fsm/fsm.go v1.22.0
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
        source: nomad/leader.go Nomad v2.0.5
        samples:
          - line: '2025-02-11T08:14:02.551Z [WARN]  agent.server: cluster leadership gained and lost leadership immediately.  Could indicate network issues, memory paging, or high CPU load.'
            means: 'symptom Symptom:leader_lost What:gained and lost at once'
      - text: failed transferring leadership
        sign: transfer_failed
        source: nomad/operator_endpoint.go Nomad v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed transferring leadership: error="leadership lost while committing log"', means: 'symptom Text:"leadership lost while committing log" Symptom:transfer_failed unclear'}]
      - text: transferred leadership
        sign: transferred
        source: nomad/operator_endpoint.go Nomad v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [INFO]  nomad: transferred leadership', means: 'symptom Symptom:transferred'}]
      - text: attempted to start the leader loop while running
        sign: noise
        note: The server was notified twice of the same leadership change, and ignores the duplicate.
        source: agent/consul/leader.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server: attempted to start the leader loop while running', means: 'symptom Symptom:noise'}]
      - text: attempted to stop the leader loop while not running
        sign: noise
        note: The server was notified twice of the same leadership change, and ignores the duplicate.
        source: agent/consul/leader.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server: attempted to stop the leader loop while not running', means: 'symptom Symptom:noise'}]
      - text: failed to revoke leadership
        sign: request_failed
        what: leadership
        source: nomad/leader.go Nomad v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to revoke leadership: error="leadership lost while committing log"', means: 'symptom Text:"leadership lost while committing log" Symptom:request_failed unclear What:leadership'}]
      - text: failed to establish leadership
        logger: nomad
        sign: request_failed
        what: leadership
        unverified: true
      - text: failed to broadcast new leader event
        sign: noise
        note: The new leader was not announced through gossip. The agents discover it on their next request.
        source: agent/consul/leader.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server: failed to broadcast new leader event: error="internal error"', means: 'symptom Text:"internal error" Symptom:noise unclear'}]
      - text: heartbeat timer setup failed
        sign: request_failed
        what: leadership
        source: nomad/leader.go Nomad v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: heartbeat timer setup failed: error="read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout"', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout" Symptom:request_failed timed_out What:leadership'}]
      - text: clearing heartbeat timers failed
        sign: noise
        note: A server that lost leadership could not clear its clients' heartbeat timers.
        source: nomad/leader.go Nomad v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: clearing heartbeat timers failed: error="read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout"', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout" Symptom:noise timed_out'}]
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
        source: vault/ha.go Vault v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: leader advertisement setup failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:request_failed unclear What:leadership'}]
      - text: setting up raft cluster
        sign: noise
        source: physical/raft/raft.go Vault v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [TRACE] storage.raft: setting up raft cluster', means: 'symptom Symptom:noise'}]
      - text: applying raft config
        sign: noise
        source: physical/raft/raft.go Vault v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [TRACE] storage.raft: applying raft config: inputs=x1', means: 'symptom Symptom:noise'}]
      - text: lost contact with Nomad quorum
        sign: no_leader
        source: nomad/server.go Nomad v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [DEBUG] nomad: lost contact with Nomad quorum, falling back to Consul for server list', means: 'symptom Symptom:no_leader'}]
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
        source: nomad/rpc.go Nomad v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  nomad.rpc: attempting to apply large raft entry: raft_type=x1 bytes=7', means: 'symptom Symptom:overload too_large What:entry'}]
      - text: Attempting to apply large raft entry
        sign: overload
        trouble: too_large
        what: entry
        source: agent/consul/rpc.go v1.22.0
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
        note: A periodic check reads the first and last index of the Raft log. It changes nothing.
        source: nomad/server.go Nomad v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: raft logstore verifier: failed to get first index: error="input/output error"', means: 'symptom Text:"input/output error" Symptom:storage_broken disk_broken'}]
      - text: starting raft logstore verifier
        sign: noise
        source: nomad/server.go Nomad v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [INFO]  nomad: starting raft logstore verifier: interval=10s', means: 'symptom Symptom:noise'}]
      - text: failed to read last raft index
        sign: storage_broken
        source: nomad/serf.go Nomad v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to read last raft index: error="input/output error"', means: 'symptom Text:"input/output error" Symptom:storage_broken disk_broken'}]
      - text: Failed to read last raft index
        sign: storage_broken
        source: agent/consul/server_serf.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server: Failed to read last raft index: error="input/output error"', means: 'symptom Text:"input/output error" Symptom:storage_broken disk_broken'}]
      - text: failed to snapshot state
        logger: nomad
        sign: storage_broken
        what: snapshot
        unverified: true
      - text: failed to open a snapshot
        logger: nomad
        sign: storage_broken
        what: snapshot
        source: helper/raftutil/fsm.go Nomad v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  nomad.fsm: failed to open a snapshot: snapshot_id=n2 error="input/output error"', means: 'symptom Text:"input/output error" Symptom:storage_broken disk_broken What:snapshot'}]
      - text: failed to restore a snapshot
        logger: nomad
        sign: storage_broken
        what: snapshot
        source: helper/raftutil/fsm.go Nomad v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  nomad.fsm: failed to restore a snapshot: snapshot_id=n2 error="input/output error"', means: 'symptom Text:"input/output error" Symptom:storage_broken disk_broken What:snapshot'}]
      - text: failed to update snapshot state
        sign: noise
        unverified: true
      - text: 'setting up raft {} store'
        sign: noise
        source: nomad/server.go Nomad v2.0.5
        samples:
          - line: '    2026-12-26T01:26:36.550Z [INFO]  nomad: setting up raft bolt store: no_freelist_sync=false'
            means: 'symptom Symptom:noise'
      - text: error shutting down raft
        sign: noise
        note: Raft reported an error while the server was shutting down.
        source: agent/consul/server.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server: error shutting down raft: error="internal error"', means: 'symptom Text:"internal error" Symptom:noise unclear'}]
      - text: failed to close Raft store
        sign: noise
        note: The log store could not be closed after a failed startup. The startup error follows.
        source: agent/consul/server.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server: failed to close Raft store: error="file already closed"', means: 'symptom Text:"file already closed" Symptom:noise unclear'}]
      - text: Unable to read snapshot index from statestore
        sign: noise
        note: One metric is omitted.
        source: nomad/server.go Nomad v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  nomad: Unable to read snapshot index from statestore, metric will not be emitted: error="input/output error"', means: 'symptom Text:"input/output error" Symptom:storage_broken disk_broken'}]
      - text: failed to read server raft versions
        sign: noise
        note: The server could not determine the others' Raft protocol version, so it does not bootstrap yet.
        source: nomad/serf.go Nomad v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to read server raft versions: error="internal error"', means: 'symptom Text:"internal error" Symptom:noise unclear'}]
      - text: Failed to read server raft versions
        sign: noise
        unverified: true
      - text: unable to read Raft version file
        sign: noise
        note: The server cannot check whether its Raft protocol was downgraded, and starts anyway.
        source: nomad/server.go Nomad v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  nomad: unable to read Raft version file, x1: error="internal error"', means: 'symptom Text:"internal error" Symptom:noise unclear'}]
      - text: invalid Raft protocol version in Raft version file
        sign: noise
        note: The server cannot check whether its Raft protocol was downgraded, and starts anyway.
        source: nomad/server.go Nomad v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  nomad: invalid Raft protocol version in Raft version file, x1: error="internal error"', means: 'symptom Text:"internal error" Symptom:noise unclear'}]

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
        # A member asks to join at every start, also while a restarted cluster elects its leader.
        cases: [{if: {event.text: 'no leader{}'}, sign: no_leader, what: request, clear: trouble}]
        samples:
          - line: '[cluster-join] 2026/12/29 09:31:56 failed to join via node at 10.0.0.1:4002: no leader (did you forget to set -join-as?)'
            means: 'symptom Text:"no leader (did you forget to set -join-as?)" Symptom:no_leader What:request'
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
        cases: *not-a-new-cluster
        samples:
          - line: '[store] 2026/12/29 09:31:56 cluster bootstrap failed: bootstrap only works on new clusters'
            means: 'symptom Text:"bootstrap only works on new clusters" Symptom:noise What:bootstrap'
      - text: rqlite server stopped
        sign: stopping
        unverified: true
      - text: stepping down as Leader before shutdown
        sign: transfer
        unverified: true
      - text: 'received signal "{}"'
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
        # With -bootstrap-expect, each round is one attempt. The line before it has the reason.
        cases: [{if: {message: '{}after 1 attempt(s)'}, sign: noise}]
        samples:
          - line: '[cluster-join] 2026/12/29 09:31:56 failed to join cluster at [10.7.0.5:4002], after 1 attempt(s)'
            means: 'symptom Count:1 Symptom:noise'
          - line: '[cluster] 2025/02/11 08:14:02 failed to join cluster at [http://10.7.0.5:4001], after 5 attempt(s)'
            means: 'symptom Count:5 Symptom:join_failed'
      - text: 'failed to snapshot due to WAL threshold: {err}'
        sign: storage_broken
        what: snapshot
        # There was no reason for a snapshot, or a backup holds the lock.
        cases: [{if: {event.text: ['{}nothing new to snapshot{}', '{}CAS conflict{}']}, sign: noise, clear: trouble}]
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
        source: command/agent/agent.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [INFO]  agent: Consul agent running!', means: 'symptom Symptom:serving'}]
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
        source: agent/consul/server_serf.go v1.22.0
        samples:
          - line: '    2020-04-10T19:18:02.702Z [INFO]  agent.server: Adding LAN server: server="node3 (Addr: tcp/172.28.128.3:8300) (DC: envoy-lab)"'
            means: 'symptom Symptom:peer Peer:node3=172.28.128.3:8300'
          - line: '2018/05/06 10:11:12 [INFO] consul: Adding LAN server server2 (Addr: tcp/10.0.0.2:8300) (DC: dc1)'
            means: 'symptom Symptom:peer Peer:server2=10.0.0.2:8300'
      - text: Updating LAN server
        sign: peer
        hook: readConsulServer
        source: agent/consul/server_serf.go v1.22.0
        samples:
          - line: '    2026-12-26T01:21:31.938Z [INFO]  agent.server: Updating LAN server: server="consul-1 (Addr: tcp/10.115.58.11:2380) (DC: dc1)"'
            means: 'symptom Symptom:peer Peer:consul-1=10.115.58.11:2380'
      - text: Removing LAN server
        sign: noise
        hook: readConsulServer
        source: agent/consul/server_serf.go v1.22.0
        samples:
          - line: '    2026-12-26T02:01:44.159Z [INFO]  agent.server: Removing LAN server: server="consul-1 (Addr: tcp/10.70.10.11:2380) (DC: dc1)"'
            means: 'symptom Symptom:noise Peer:consul-1=10.70.10.11:2380'
      - text: adding server
        sign: peer
        hook: readConsulServer
        source: agent/consul/client_serf.go v1.22.0
        samples:
          - line: '2024-05-06T10:11:12.000Z [INFO]  nomad: adding server: name=n1.global addr=10.45.0.1:4647 dc=dc1'
            means: 'symptom Symptom:peer Peer:n1.global=10.45.0.1:4647'
          - line: '2024-05-06T10:11:12.000Z [INFO]  nomad: adding server: server="nomad-server.test-dc1 (Addr: 10.45.0.1:4647) (DC: test)"'
            means: 'symptom Symptom:peer Peer:nomad-server.test-dc1=10.45.0.1:4647'
      - text: removing server
        sign: noise
        hook: readConsulServer
        source: agent/consul/client_serf.go v1.22.0
        samples:
          - line: '{"@level":"info","@message":"removing server","@module":"nomad","@timestamp":"2026-12-26T01:29:15.431747Z","addr":{"IP":"10.83.240.12","Port":2380,"Zone":""},"dc":"dc1","name":"server-1.global"}'
            means: 'symptom Symptom:noise Peer:server-1.global={"IP":"10.83.240.12","Port":2380,"Zone":""}'
      - text: New leader elected
        logger: agent
        sign: leader
        keys: {payload: peer}
        applies: {event.peer: '{}'}
        source: agent/consul/client_serf.go v1.22.0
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
        source: agent/consul/leader.go v1.22.0
        samples:
          - line: '2024-05-06T10:11:12.000Z [INFO]  agent.server: cluster leadership acquired'
            means: 'symptom Symptom:noise Condition:leader'
      - text: cluster leadership lost
        sign: noise
        source: agent/consul/leader.go v1.22.0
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
        source: agent/consul/leader_registrator_v1.go v1.22.0
        samples:
          - line: '    2026-12-26T01:21:19.511Z [INFO]  agent.server: member joined, marking health alive: member=consul-2'
            means: 'symptom Symptom:noise'
      - text: member failed, marking health critical
        sign: noise
        source: agent/consul/leader_registrator_v1.go v1.22.0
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
        source: agent/consul/server_serf.go v1.22.0
        samples:
          - line: '2024-05-06T10:11:12.000Z [INFO]  agent.server: Found expected number of peers, attempting bootstrap: peers=10.0.0.1:8300,10.0.0.2:8300,10.0.0.3:8300'
            means: 'symptom Text:"10.0.0.1:8300,10.0.0.2:8300,10.0.0.3:8300" Symptom:membership Members:10.0.0.1:8300 10.0.0.2:8300 10.0.0.3:8300'
      - text: Existing Raft peers reported by
        sign: noise
        source: agent/consul/server_serf.go v1.22.0
        samples:
          - line: '    2026-12-26T01:21:14.431Z [INFO]  agent.server: Existing Raft peers reported by server, disabling bootstrap mode: server=consul-2'
            means: 'symptom Symptom:noise'
      - text: Raft data found, disabling bootstrap mode
        sign: noise
        source: agent/consul/server_serf.go v1.22.0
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
        source: agent/consul/leader.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server: Two nodes are in bootstrap mode. Only one node should be in bootstrap mode, not adding Raft peer.: node_to_add=n2 other=x1', means: 'symptom Symptom:membership_refused What:bootstrap'}]
      - text: Member has a conflicting expect value
        sign: membership_refused
        what: bootstrap
        source: agent/consul/server_serf.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server: Member has a conflicting expect value. All nodes should expect the same number.: member=n2', means: 'symptom Symptom:membership_refused What:bootstrap'}]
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
      # The server port, which Raft shares with client requests.
      - text: failed to read byte
        logger: rpc
        sign: peer_refused
        what: peer or client
        read: {message: '{}: {err}'}
        cases: *first-byte
        source: agent/consul/rpc.go v1.22.0
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] agent.server.rpc: failed to read byte: conn=from=10.7.0.5:40112 error="tls: failed to verify certificate: x509: certificate signed by unknown authority"'
            means: 'symptom Text:"tls: failed to verify certificate: x509: certificate signed by unknown authority" Symptom:peer_refused tls_authority What:peer or client'
          - line: '2018/02/11 08:14:02 [ERR] consul.rpc: failed to read byte: remote error: tls: bad certificate from=10.7.0.5:40112'
            means: 'symptom Text:"remote error: tls: bad certificate from=10.7.0.5:40112" Symptom:peer_refused tls_other What:peer or client'
      - text: failed to read first RPC byte
        sign: peer_refused
        what: peer or client
        cases: *first-byte
        source: nomad/rpc.go Nomad v2.0.5
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] nomad.rpc: failed to read first RPC byte: error="read tcp 10.7.0.4:4647->10.7.0.9:40112: read: connection reset by peer"'
            means: 'symptom Text:"read tcp 10.7.0.4:4647->10.7.0.9:40112: read: connection reset by peer" Symptom:noise reset What:peer or client Condition:port-check'
      - text: failed TLS handshake
        logger: nomad
        sign: peer_refused
        what: peer or client
        cases: *first-byte
        source: nomad/rpc.go Nomad v2.0.5
        samples:
          - line: '2025-02-11T08:14:02.551Z [WARN]  nomad.rpc: failed TLS handshake: remote_addr=10.7.0.5:40112 error="remote error: tls: bad certificate"'
            means: 'symptom Text:"remote error: tls: bad certificate" Symptom:peer_refused tls_other What:peer or client'
      - text: '{}on-TLS connection attempted with {} set'
        sign: peer_refused
        trouble: tls_other
        what: peer or client
        raises: consul/tls-on-one-side
        source: agent/consul/rpc.go v1.22.0
        samples:
          - line: '2025-02-11T08:14:02.551Z [WARN]  nomad.rpc: non-TLS connection attempted with RequireTLS set: remote_addr=10.7.0.5:40112'
            means: 'symptom Symptom:peer_refused tls_other What:peer or client Condition:consul/tls-on-one-side'
      - text: TLS connection attempted, server not configured for TLS
        sign: peer_refused
        trouble: tls_other
        what: peer or client
        raises: consul/tls-on-one-side
        source: nomad/rpc.go Nomad v2.0.5
        samples:
          - line: '2018/02/11 08:14:02 [WARN] consul.rpc: TLS connection attempted, server not configured for TLS from=10.7.0.5:40112'
            means: 'symptom Symptom:peer_refused tls_other What:peer or client Condition:consul/tls-on-one-side'
      - text: unrecognized RPC byte
        sign: peer_refused
        what: peer or client
        raises: hashicorp-raft/other-protocol
        source: agent/consul/rpc.go v1.22.0
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] agent.server.rpc: unrecognized RPC byte: byte=71 conn=from=10.7.0.9:40112'
            means: 'symptom Symptom:peer_refused What:peer or client Condition:hashicorp-raft/other-protocol'
      - text: failed to accept RPC conn
        sign: overload
        raises: hashicorp-raft/no-descriptors
        read: {message: '{}: {err}'}
        cases: [{if: {trouble: too_many_files}}, {skip: true}]
        source: agent/consul/rpc.go v1.22.0
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] agent.server.rpc: failed to accept RPC conn: error="accept tcp 10.7.0.4:8300: accept4: too many open files"'
            means: 'symptom Text:"accept tcp 10.7.0.4:8300: accept4: too many open files" Symptom:overload too_many_files Condition:hashicorp-raft/no-descriptors'
      - text: error getting server health
        sign: noise
        raises: peer-slow
        keys: {server: peer}
        applies: {event.peer: '{}'}
        cases: *health-error
        note: Autopilot got no response from this server within about a second. Investigate if it repeats.
        source: agent/consul/stats_fetcher.go v1.22.0
        samples:
          - line: '2025-02-11T08:14:02.551Z [WARN]  agent: error getting server health from server: server=srv-b error="context deadline exceeded"'
            means: 'symptom Text:"context deadline exceeded" Symptom:noise timed_out Peer:srv-b Condition:peer-slow'
      - text: 'error getting server health from "{peer}": {err}'
        sign: noise
        raises: peer-slow
        cases: *health-error
        note: Autopilot got no response from this server within about a second. Investigate if it repeats.
        samples:
          - line: '2018/02/11 08:14:02 [WARN] consul: error getting server health from "srv-b": rpc error getting client: failed to get conn: dial tcp 10.7.0.5:8300: connect: connection refused'
            means: 'symptom Text:"rpc error getting client: failed to get conn: dial tcp 10.7.0.5:8300: connect: connection refused" Symptom:noise refused Peer:srv-b Condition:peer-unreachable'
      - text: failed retrieving server health
        sign: noise
        raises: peer-slow
        keys: {server: peer}
        cases: *health-error
        note: Autopilot got no response from this server within about a second. Investigate if it repeats.
        source: nomad/stats_fetcher.go Nomad v2.0.5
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
      - text: initialized keyring
        logger: nomad.keyring
        sign: noise
        raises: leader
        samples:
          - line: '2026-12-26T01:23:46.481Z [INFO]  nomad.keyring: initialized keyring: id=a7fc325c-0c1c-0501-9a8f-1414ac490ae6'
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
        source: agent/consul/server_serf.go v1.22.0
        samples:
          - line: '2024-05-06T10:11:12.000Z [ERROR] agent.server: Failed to confirm peer status for server (will retry).: server=server2 nextRetryInterval=1s error="rpc error getting client: failed to get conn: dial tcp 10.0.0.1:0->10.0.0.2:8300: connect: connection refused"'
            means: 'symptom Text:"rpc error getting client: failed to get conn: dial tcp 10.0.0.1:0->10.0.0.2:8300: connect: connection refused" Symptom:link_down refused out Peer:server2 What:rpc'
      - text: RPC failed to server
        sign: link_down
        way: out
        what: rpc
        read: {server: '{peer:word}'}
        cases: *failed-rpc
        source: agent/consul/rpc.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.rpc: RPC failed to server in DC: server=n2 datacenter=dc2 method=x1 error="read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout"', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout" Symptom:link_down timed_out out Peer:n2 What:rpc'}]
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
        source: agent/consul/leader.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server: failed to reconcile: error="leadership lost while committing log"', means: 'symptom Text:"leadership lost while committing log" Symptom:request_failed unclear'}]
      - text: failed to reconcile member
        sign: request_failed
        read: {message: '{}: {err}'}
        cases:
          - *own-entry
          - *address-taken
          - *name-taken
          - {skip: true}
        source: agent/consul/leader.go v1.22.0
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] agent.server: failed to reconcile member: member="{srv-a 10.7.0.14 8301}" error="error removing server with duplicate ID \"6f0b\": need at least one voter in configuration: {[]}"'
            means: 'symptom Text:"error removing server with duplicate ID \"6f0b\": need at least one voter in configuration: {[]}" Symptom:membership_refused unclear Condition:consul/own-entry-outdated'
      - text: Syncing node info failed
        sign: request_failed
        read: {message: '{}. {err}'}
        cases: [{if: {event.text: '{}is reserved by node{}'}, sign: id_conflict, raises: consul/name-reserved}, {skip: true}]
        samples:
          - line: '2025-02-11T08:14:02.551Z [WARN]  agent: Syncing node info failed.: error="failed inserting node: Node name srv-b is reserved by node 6f0b with name srv-b (10.7.0.5)"'
            means: 'symptom Text:"failed inserting node: Node name srv-b is reserved by node 6f0b with name srv-b (10.7.0.5)" Symptom:id_conflict unclear Condition:consul/name-reserved'
      - text: failed to wait for barrier
        sign: request_failed
        cases: *no-leader
        source: agent/consul/leader.go v1.22.0
        samples:
          - line: '    2026-12-26T01:26:05.131Z [ERROR] nomad: failed to wait for barrier: error="leadership lost while committing log"'
            means: 'symptom Text:"leadership lost while committing log" Symptom:request_failed unclear'
      - text: failed to establish leadership
        sign: request_failed
        what: leadership
        cases: *or-no-leader
        unverified: true
      - text: failed to transfer leadership
        sign: transfer_failed
        source: agent/consul/leader.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server: failed to transfer leadership: error="leadership lost while committing log"', means: 'symptom Text:"leadership lost while committing log" Symptom:transfer_failed unclear'}]
      - text: failed to transfer leadership attempt, will retry
        sign: transfer_failed
        source: agent/consul/leader.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server: failed to transfer leadership attempt, will retry: attempt=x1 retry_limit=7 error="leadership lost while committing log"', means: 'symptom Text:"leadership lost while committing log" Symptom:transfer_failed unclear'}]
      - text: successfully transferred leadership
        sign: transferred
        source: agent/consul/leader.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [INFO]  agent.server: successfully transferred leadership: attempt=x1 retry_limit=7', means: 'symptom Symptom:transferred'}]
      - text: Join cluster failed, will retry
        sign: join_failed
        cases: *join-error
        source: agent/retry_join.go v1.22.0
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
        source: command/agent/retry_join.go Nomad v2.0.5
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
        source: agent/retry_join.go v1.22.0
        samples:
          - line: '    2026-12-26T01:21:14.345Z [INFO]  agent: Joining cluster...: cluster=LAN'
            means: 'symptom Symptom:noise'
      - text: Join cluster completed
        sign: link_up
        what: joined
        source: agent/retry_join.go v1.22.0
        samples:
          - line: '    2026-12-26T01:21:14.347Z [INFO]  agent: Join cluster completed. Synced with initial agents: cluster=LAN num_agents=1'
            means: 'symptom Symptom:link_up What:joined'
      - text: retry join completed
        sign: link_up
        what: joined
        source: command/agent/retry_join.go Nomad v2.0.5
        samples:
          - line: '2024-05-06T10:11:12.000Z [INFO]  agent.joiner: retry join completed: agent_mode=server initial_servers=3'
            means: 'symptom Symptom:link_up What:joined'
      - text: Failed to bootstrap cluster
        sign: join_failed
        what: bootstrap
        read: {message: '{}: {err}'}
        cases: *not-a-new-cluster
        source: agent/consul/server_serf.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server: Failed to bootstrap cluster: error="leadership lost while committing log"', means: 'symptom Text:"leadership lost while committing log" Symptom:join_failed unclear What:bootstrap'}]
      - text: server starting leave
        sign: stopping
        source: agent/consul/server.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [INFO]  agent.server: server starting leave', means: 'symptom Symptom:stopping'}]
      - text: Gracefully shutting down agent
        sign: stopping
        source: command/agent/agent.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [INFO]  agent: Gracefully shutting down agent...', means: 'symptom Symptom:stopping'}]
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
        source: agent/consul/server.go v1.22.0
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
        note: The server is shutting down without having seen its own removal. Check that it does not remain in the Raft configuration as a dead voter.
        source: agent/consul/server.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server: failed to leave raft configuration gracefully, timeout', means: 'symptom Symptom:noise'}]
      - text: Raft has a leader but other tracking of the node would indicate that the node is unhealthy
        sign: noise
        raises: consul/leader-not-in-gossip
        note: Raft has a leader, but gossip does not list it as a live server. This is normal for a few seconds after a leader fails.
        source: agent/consul/rpc.go v1.22.0
        samples:
          - line: '2025-02-11T08:14:02.551Z [WARN]  agent.server: Raft has a leader but other tracking of the node would indicate that the node is unhealthy or does not exist. The network may be misconfigured.: leader=10.7.0.5:8300'
            means: 'symptom Symptom:noise Condition:consul/leader-not-in-gossip'

      # Vault.
      - text: creating Raft
        sign: self
        hook: readVaultConfig
        source: physical/raft/raft.go Vault v1.21.4
        samples:
          - line: '2024-05-06T10:11:12.000Z [INFO]  storage.raft: creating Raft: config="&raft.Config{HeartbeatTimeout:15000000000, LeaderLeaseTimeout:2500000000, LocalID:\"v1\"}"'
            means: 'symptom Symptom:self Self:v1 Election:5s'
          - line: '2024-05-06T10:11:12.000Z [INFO]  storage.raft: creating Raft: config="&raft.Config{ProtocolVersion:3, HeartbeatTimeout:5000000000, LocalID:\"vault1\", NotifyCh:(chan<- bool)(0x40000ba150), skipStartup:false}"'
            means: 'symptom Symptom:self Self:vault1 Election:5s'
      - text: vault is unsealed
        logger: core
        sign: serving
        source: vault/core.go Vault v1.21.4
        samples:
          - line: '2024-05-06T10:11:12.000Z [INFO]  core: vault is unsealed'
            means: 'symptom Symptom:serving'
      - text: marked as sealed
        logger: core
        sign: stopping
        what: sealed
        source: vault/core.go Vault v1.21.4
        samples:
          - line: '2026-12-26T01:29:17.041Z [INFO]  core: marked as sealed'
            means: 'symptom Symptom:stopping What:sealed'
      - text: security barrier initialized  # Raft stops after init, and starts at unseal
        logger: core
        sign: stopping
        what: sealed
        source: vault/init.go Vault v1.21.4
        samples:
          - line: '2026-12-26T01:32:31.552Z [INFO]  core: security barrier initialized: stored=1 shares=1 threshold=1'
            means: 'symptom Symptom:stopping What:sealed'
      - text: vault is sealed
        logger: core
        sign: stopping
        what: sealed
        cases: [{if: {level: warn}, sign: noise, clear: what, raises: vault/sealed-again}]  # an unseal has failed
        source: vault/core.go Vault v1.21.4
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
        source: vault/ha.go Vault v1.21.4
        samples:
          - line: '2024-05-06T10:11:12.000Z [INFO]  core: entering standby mode'
            means: 'symptom Symptom:noise'
      - text: acquired lock, enabling active operation
        logger: core
        sign: noise
        source: vault/ha.go Vault v1.21.4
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
        note: This server lost leadership, and becomes a standby. The preceding Raft lines give the reason.
        source: vault/ha.go Vault v1.21.4
        samples:
          - line: '2026-12-26T01:30:00.339Z [WARN]  core: leadership lost, stopping active operation'
            means: 'symptom Symptom:noise'
      - text: step-down detected, waiting to retry leadership
        sign: noise
        unverified: true
      - text: attempting to join possible raft leader node
        sign: noise
        source: vault/raft.go Vault v1.21.4
        samples:
          - line: '2026-12-26T01:32:23.241Z [INFO]  core: attempting to join possible raft leader node: leader_addr=http://10.75.58.11:2379'
            means: 'symptom Symptom:noise'
      - text: successfully joined the raft cluster
        sign: link_up
        what: joined
        source: vault/raft.go Vault v1.21.4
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
        source: vault/cluster/cluster.go Vault v1.21.4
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
        source: vault/raft.go Vault v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to join raft cluster: error="internal error"', means: 'symptom Text:"internal error" Symptom:join_failed unclear'}]
      - text: failed to retry join raft cluster
        sign: join_failed
        cases: *vault-join-error
        source: vault/raft.go Vault v1.21.4
        samples:
          - line: '2024-05-06T10:11:12.000Z [ERROR] core: failed to retry join raft cluster: retry=2s err="failed to get raft challenge"'
            means: 'symptom Text:"failed to get raft challenge" Symptom:join_failed unclear'
          - line: '2025-02-11T08:14:02.551Z [ERROR] core: failed to retry join raft cluster: retry=2s err="waiting for unseal keys to be supplied"'
            means: 'symptom Text:"waiting for unseal keys to be supplied" Symptom:join_failed unclear Condition:vault/join-needs-keys'
      - text: failed to get raft challenge
        sign: join_failed
        cases: *vault-join-error
        source: vault/raft.go Vault v1.21.4
        samples:
          - line: '2026-12-26T01:32:23.243Z [ERROR] core: failed to get raft challenge: leader_addr=http://10.75.58.11:2379'
            means: 'symptom Symptom:join_failed'
      # A multi-line error follows its message.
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
        source: vault/seal_autoseal.go Vault v1.21.4
        samples:
          - line: '2025-02-11T08:14:02.551Z [INFO]  core: seal configuration missing, not initialized'
            means: 'symptom Symptom:noise Condition:vault/not-initialized'
      - text: security barrier not initialized
        logger: core
        sign: noise
        raises: vault/not-initialized
        source: vault/init.go Vault v1.21.4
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
        source: command/server.go Vault v1.21.4
        samples:
          - line: '2025-02-11T08:14:02.551Z [WARN]  failed to unseal core: error="fetching stored unseal keys failed: the key service denies access"'
            means: 'symptom Text:"fetching stored unseal keys failed: the key service denies access" Symptom:noise unclear Condition:vault/auto-unseal-fails'
          - line: '2025-02-11T08:14:02.551Z [WARN]  failed to unseal core: error="stored unseal keys are supported, but none were found"'
            means: 'symptom Text:"stored unseal keys are supported, but none were found" Symptom:noise unclear Condition:vault/not-initialized'
      - text: unsealed with stored key
        sign: noise
        raises: unsealed
        source: vault/init.go Vault v1.21.4
        samples:
          - line: '2025-02-11T08:14:02.551Z [INFO]  core: unsealed with stored key'
            means: 'symptom Symptom:noise Condition:unsealed'
      - text: post-unseal setup complete
        sign: noise
        raises: ready
        source: vault/core.go Vault v1.21.4
        samples:
          - line: '2025-02-11T08:14:02.551Z [INFO]  core: post-unseal setup complete'
            means: 'symptom Symptom:noise Condition:ready'
      - text: post-unseal setup failed
        sign: request_failed
        what: leadership
        cases:
          - {if: {event.text: ['{}leadership lost{}', '{}not the leader{}', '{}timed out enqueuing{}', '{}context canceled{}']}}
          - {raises: vault/activation-fails}
        source: vault/core.go Vault v1.21.4
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] core: post-unseal setup failed: error="failed to setup audit table"'
            means: 'symptom Text:"failed to setup audit table" Symptom:request_failed unclear What:leadership Condition:vault/activation-fails'
      - text: failed to acquire lock
        logger: core
        sign: request_failed
        what: leadership
        cases: *no-leader
        source: vault/ha.go Vault v1.21.4
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] core: failed to acquire lock: error="leadership lost while committing log"'
            means: 'symptom Text:"leadership lost while committing log" Symptom:request_failed unclear What:leadership'
      - text: failed to store data
        logger: raft
        sign: storage_broken
        what: database
        source: physical/raft/fsm.go Vault v1.21.4
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] storage.raft.fsm: failed to store data: error="write /vault/data/vault.db: no space left on device"'
            means: 'symptom Text:"write /vault/data/vault.db: no space left on device" Symptom:storage_broken disk_full What:database'
      - text: skipping new raft TLS config creation, keys are pending
        sign: noise
        raises: vault/key-not-confirmed
        source: vault/raft.go Vault v1.21.4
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
      - text: '{}initializing storage of type raft: {err}'
        sign: died
        what: storage
        samples:
          - line: 'Error initializing storage of type raft: failed to open bolt file: invalid database'
            means: 'symptom Text:"failed to open bolt file: invalid database" Symptom:died corrupted What:storage'
      - text: error during forwarded RPC request
        sign: request_failed
        cases: *or-no-leader
        source: vault/request_forwarding.go Vault v1.21.4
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
        source: physical/raft/fsm.go Vault v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [INFO]  storage.raft: installing snapshot to FSM', means: 'symptom Symptom:noise'}]
      - text: snapshot installed
        sign: noise
        source: physical/raft/fsm.go Vault v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [INFO]  storage.raft: snapshot installed', means: 'symptom Symptom:noise'}]

      # Autopilot.
      - text: Promoting server
        sign: member_promoted
        keys: *server-fields
        source: reconcile.go raft-autopilot v0.3.0
        samples:
          - line: '2024-05-06T10:11:12.000Z [INFO]  agent.server.autopilot: Promoting server: id=c1f6fcb5-b2f4-a2c1-a2a5-3d0a2a5a8f70 address=10.0.0.3:8300 name=server3'
            means: 'symptom Symptom:member_promoted Peer:c1f6fcb5-b2f4-a2c1-a2a5-3d0a2a5a8f70=10.0.0.3:8300=server3'
      - text: Demoting server
        sign: membership
        what: demotion
        keys: *server-fields
        source: reconcile.go raft-autopilot v0.3.0
        samples: [{line: '2025-10-20T12:00:00.250Z [INFO]  agent.server.autopilot: Demoting server: id=n2 address=10.0.0.2:8300 name=n2', means: 'symptom Symptom:membership Peer:n2=10.0.0.2:8300 What:demotion'}]
      - text: Attempting removal of failed server node
        sign: noise
        keys: *server-fields
        samples:
          - line: '    2026-12-26T01:21:36.597Z [INFO]  agent.server.autopilot: Attempting removal of failed server node: name=consul-2'
            means: 'symptom Symptom:noise Peer:consul-2'
      - text: removing server by ID
        sign: noise
        keys: *server-fields
        source: nomad/leader.go Nomad v2.0.5
        samples:
          - line: '    2026-12-26T01:21:36.597Z [INFO]  agent.server: removing server by ID: id=add47989-9625-62e2-269a-924acb89d8d6'
            means: 'symptom Symptom:noise Peer:add47989-9625-62e2-269a-924acb89d8d6'
      - text: removed server
        sign: member_removed
        keys: *server-fields
        applies: {event.peer: '{}'}
        source: nomad/leader.go Nomad v2.0.5
        samples:
          - line: '2024-05-06T10:11:12.000Z [INFO]  agent.server.autopilot: removed server: id=c1f6fcb5-b2f4-a2c1-a2a5-3d0a2a5a8f70'
            means: 'symptom Symptom:member_removed Peer:c1f6fcb5-b2f4-a2c1-a2a5-3d0a2a5a8f70'
      - text: removed server with duplicate address
        sign: member_removed
        keys: *server-fields
        source: nomad/leader.go Nomad v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [INFO]  nomad: removed server with duplicate address: address=10.0.0.2:8300', means: 'symptom Symptom:member_removed Peer:10.0.0.2:8300'}]
      - text: failed to remove raft server
        sign: membership_refused
        keys: *server-fields
        source: raft.go raft-autopilot v0.3.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.autopilot: failed to remove raft server: id=n2 error="leadership lost while committing log"', means: 'symptom Text:"leadership lost while committing log" Symptom:membership_refused unclear Peer:n2'}]
      - text: 'failed to add raft {} peer'
        sign: membership_refused
        keys: *server-fields
        cases: *change-error
        source: raft.go raft-autopilot v0.3.0
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] agent.server.autopilot: failed to add raft non-voting peer: id=6f0b address=10.7.0.5:8300 error="found duplicate address in configuration: 10.7.0.5:8300"'
            means: 'symptom Text:"found duplicate address in configuration: 10.7.0.5:8300" Symptom:membership_refused unclear Peer:6f0b=10.7.0.5:8300 Condition:consul/address-taken'
      - text: failed to demote raft peer
        sign: membership_refused
        keys: *server-fields
        source: raft.go raft-autopilot v0.3.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.autopilot: failed to demote raft peer: id=n2 error="leadership lost while committing log"', means: 'symptom Text:"leadership lost while committing log" Symptom:membership_refused unclear Peer:n2'}]
      - text: Transferring leadership to new server
        sign: transfer
        keys: *server-fields
        source: raft.go raft-autopilot v0.3.0
        samples: [{line: '2025-10-20T12:00:00.250Z [INFO]  agent.server.autopilot: Transferring leadership to new server: id=n2 address=10.0.0.2:8300', means: 'symptom Symptom:transfer Peer:n2=10.0.0.2:8300'}]
      - text: Failed to reconcile current state with the desired state
        sign: unknown_error
        cases: &leader-changed [{if: {event.text: ['{}leadership {}', '{}not the leader{}', '{}already shutdown{}']}, sign: noise}]
        note: Autopilot could not promote or demote a server, and retries. An earlier line identifies the server.
        source: run.go raft-autopilot v0.3.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.autopilot: Failed to reconcile current state with the desired state: error="leadership lost while committing log"', means: 'symptom Text:"leadership lost while committing log" Symptom:noise unclear'}]
      - text: Failed to prune dead servers
        sign: unknown_error
        cases: *leader-changed
        note: Autopilot could not remove a dead server, and retries.
        source: run.go raft-autopilot v0.3.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.autopilot: Failed to prune dead servers: error="leadership lost while committing log"', means: 'symptom Text:"leadership lost while committing log" Symptom:noise unclear'}]
      - text: Error when computing next state
        sign: noise
        cases: [{if: {event.text: '{}cannot detect the current leader server id from its address: {:name}'}, raises: consul/own-entry-outdated}]
        note: Autopilot could not compute the servers' state this time, which is normal while there is no known leader.
        source: state.go raft-autopilot v0.3.0
        samples:
          - line: '    2026-12-26T01:24:27.052Z [ERROR] nomad.autopilot: Error when computing next state: error="context deadline exceeded"'
            means: 'symptom Text:"context deadline exceeded" Symptom:noise timed_out'
          - line: '2025-02-11T08:14:02.551Z [ERROR] storage.raft.autopilot: Error when computing next state: error="cannot detect the current leader server id from its address: 10.7.0.14:8201"'
            means: 'symptom Text:"cannot detect the current leader server id from its address: 10.7.0.14:8201" Symptom:noise unclear Condition:consul/own-entry-outdated'
      - text: 'Ignoring {}motion of '
        sign: noise
        source: reconcile.go raft-autopilot v0.3.0
        samples: [{line: '2025-10-20T12:00:00.250Z [DEBUG] agent.server.autopilot: Ignoring promotion of server as it is not in the autopilot state: id=n2', means: 'symptom Symptom:noise'}]
      - text: Not promoting server
        sign: noise
        source: reconcile.go raft-autopilot v0.3.0
        samples: [{line: '2025-10-20T12:00:00.250Z [DEBUG] agent.server.autopilot: Not promoting server that already has voting rights: id=n2', means: 'symptom Symptom:noise'}]
      - text: will not remove server
        sign: noise
        source: reconcile.go raft-autopilot v0.3.0
        samples: [{line: '2025-10-20T12:00:00.250Z [DEBUG] agent.server.autopilot: will not remove server node as it would leave less voters than the minimum number allowed: id=n2 min=x1', means: 'symptom Symptom:noise'}]
      - text: 'reconciliation now {}abled'
        sign: noise
        source: autopilot.go raft-autopilot v0.3.0
        samples: [{line: '2025-10-20T12:00:00.250Z [INFO]  agent.server.autopilot: reconciliation now enabled', means: 'symptom Symptom:noise'}]
      - text: 'autopilot is now {}'
        sign: noise
        source: run.go raft-autopilot v0.3.0
        samples: [{line: '2025-10-20T12:00:00.250Z [DEBUG] agent.server.autopilot: autopilot is now running', means: 'symptom Symptom:noise'}]
      - text: 'state update routine is now {}'
        sign: noise
        source: run.go raft-autopilot v0.3.0
        samples: [{line: '2025-10-20T12:00:00.250Z [DEBUG] agent.server.autopilot: state update routine is now running', means: 'symptom Symptom:noise'}]

      # serf and memberlist.
      - text: 'EventMemberJoin: {member:word}'
        sign: link_up
        what: gossip
        cases: *gossip-member
        source: serf/serf.go serf v0.10.2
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
        source: serf/serf.go serf v0.10.2
        samples:
          - line: '    2026-12-26T01:20:47.295Z [INFO]  agent.server.serf.lan: serf: EventMemberLeave (forced): consul-0 10.112.29.11'
            means: 'symptom Symptom:noise Peer:consul-0'
      - text: EventMemberReap
        sign: noise
        source: serf/serf.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [INFO]  agent.server.serf.lan: serf: EventMemberReap (forced): n2 10.0.0.2:8300', means: 'symptom Symptom:noise'}]
      - text: EventMemberUpdate
        sign: noise
        source: serf/serf.go serf v0.10.2
        samples:
          - line: '    2026-12-26T01:26:50.391Z [INFO]  nomad: serf: EventMemberUpdate: server-1.global'
            means: 'symptom Symptom:noise'
      - text: 'Suspect {member:word} has failed, no acks received'
        sign: contact_lost
        what: gossip
        cases: *gossip-member
        source: state.go memberlist v0.6.0
        samples:
          - line: '{"@level":"info","@message":"memberlist: Suspect n2.global has failed, no acks received","@module":"nomad","@timestamp":"2024-05-06T10:11:12.000000Z"}'
            means: 'symptom Symptom:contact_lost Peer:n2.global What:gossip'
          - line: '2024-05-06T10:11:12.000Z [INFO]  agent.server.memberlist.lan: memberlist: Suspect server2 has failed, no acks received'
            means: 'symptom Symptom:contact_lost Peer:server2 What:gossip'
      - text: 'Marking {member:word} as failed, suspect timeout reached'
        sign: contact_lost
        what: gossip
        cases: *gossip-member
        source: state.go memberlist v0.6.0
        samples:
          - line: '2024-05-06T10:11:12.000Z [INFO]  agent.server.memberlist.lan: memberlist: Marking server2 as failed, suspect timeout reached (2 peer confirmations)'
            means: 'symptom Symptom:contact_lost Peer:server2 What:gossip'
      - text: 'Failed UDP ping: {member:word} (timeout reached)'
        sign: contact_lost
        what: gossip
        cases: *gossip-member
        source: state.go memberlist v0.6.0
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
        source: state.go memberlist v0.6.0
        samples:
          - line: '2024-05-06T10:11:12.000Z [ERROR] agent.server.memberlist.lan: memberlist: Push/Pull with server2 failed: dial tcp 10.0.0.2:8301: i/o timeout'
            means: 'symptom Text:"dial tcp 10.0.0.2:8301: i/o timeout" Symptom:link_down timed_out out Peer:server2 What:gossip'
      - text: 'Was able to connect to {member:word} over TCP but UDP probes failed'
        sign: noise
        cases: *gossip-member
        note: UDP packets to this agent are lost, but TCP works. Gossip continues, and Raft uses only TCP.
        source: state.go memberlist v0.6.0
        samples:
          - line: '    2026-12-26T01:26:46.058Z [WARN]  nomad: memberlist: Was able to connect to server-2.global over TCP but UDP probes failed, network may be misconfigured'
            means: 'symptom Symptom:noise Peer:server-2.global'
      - text: 'Was able to reach {member:word} via TCP but not UDP'
        sign: noise
        cases: *gossip-member
        unverified: true
      - text: 'Refuting a {} message (from: {})'
        sign: noise
        note: Another agent's probe of this one failed, and this agent announces that it is alive.
        source: state.go memberlist v0.6.0
        samples:
          - line: '2024-05-06T10:11:12.000Z [WARN]  agent.server.memberlist.lan: memberlist: Refuting a suspect message (from: server2)'
            means: 'symptom Symptom:noise'
      - text: 'Failed fallback {}ping: {}'
        sign: noise
        note: A gossip probe failed over UDP and over TCP. If the agent is really down, it is marked as failed soon after.
        source: state.go memberlist v0.6.0
        samples:
          - line: '    2026-12-26T01:27:53.235Z [ERROR] nomad: memberlist: Failed fallback TCP ping: timeout 5s: read tcp 10.66.222.11:58696->10.66.222.12:4648: i/o timeout'
            means: 'symptom Symptom:noise'
      - text: 'Failed to send gossip to {}'
        sign: noise
        note: One gossip packet was not sent, and gossip retransmits its messages. Raft does not use them.
        source: state.go memberlist v0.6.0
        samples:
          - line: '2024-05-06T10:11:12.000Z [ERROR] agent.server.memberlist.lan: memberlist: Failed to send gossip to 10.0.0.2:8301: write udp 10.0.0.1:8301->10.0.0.2:8301: sendto: network is unreachable'
            means: 'symptom Symptom:noise'
      - text: 'Failed to send UDP {}'
        sign: noise
        note: One gossip packet was not sent, and gossip retransmits its messages. Raft does not use them.
        source: state.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: Failed to send UDP ping: read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout', means: 'symptom Symptom:noise'}]
      - text: 'Failed to send ping: {}'
        sign: noise
        note: One gossip packet was not sent, and gossip retransmits its messages. Raft does not use them.
        unverified: true
      - text: 'Failed to send indirect {}'
        sign: noise
        note: One gossip packet was not sent, and gossip retransmits its messages. Raft does not use them.
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: Failed to send indirect ping: read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout from=10.0.0.2:8301', means: 'symptom Symptom:noise'}]
      - text: 'Failed to send ack: {}'
        sign: noise
        note: One gossip packet was not sent, and gossip retransmits its messages. Raft does not use them.
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: Failed to send ack: read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout from=10.0.0.2:8301', means: 'symptom Symptom:noise'}]
      - text: 'Failed to receive: {}'
        logger: memberlist
        sign: noise
        cases: *gossip-refused
        note: A gossip connection closed before its message was read, which a TCP health check can cause. Investigate if the error mentions encryption.
        unverified: true
      - text: 'failed to receive: {}'
        logger: memberlist
        sign: noise
        cases: *gossip-refused
        note: A gossip connection closed before its message was read, which a TCP health check can cause. Investigate if the error mentions encryption.
        source: net.go memberlist v0.6.0
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] agent.server.memberlist.lan: memberlist: failed to receive: No installed keys could decrypt the message from=10.7.0.5:40112'
            means: 'symptom Text:"failed to receive: No installed keys could decrypt the message from=10.7.0.5:40112" Symptom:peer_refused What:gossip Condition:consul/gossip-key-differs'
      - text: 'Failed push/pull merge: {}'
        sign: noise
        cases: *gossip-refused
        note: Another agent's member list was rejected. Investigate if the error mentions a key or a node ID.
        source: net.go memberlist v0.6.0
        samples:
          - line: '2025-02-11T08:14:02.551Z [ERROR] agent.server.memberlist.lan: memberlist: Failed push/pull merge: Member ''srv-b'' has conflicting node ID ''6f0b'' with this agent''s ID from=10.7.0.5:40112'
            means: 'symptom Text:"Failed push/pull merge: Member ''srv-b'' has conflicting node ID ''6f0b'' with this agent''s ID from=10.7.0.5:40112" Symptom:id_conflict Condition:consul/same-node-id'
      - text: 'Decrypt packet failed: {}'
        logger: memberlist
        sign: noise
        cases: *gossip-refused
        note: A gossip packet could not be decrypted. Investigate if no installed key matches, since the sender then has a different key.
        source: net.go memberlist v0.6.0
        samples:
          - line: '2018/02/11 08:14:02 [ERR] memberlist: Decrypt packet failed: No installed keys could decrypt the message from=10.7.0.5:8301'
            means: 'symptom Text:"Decrypt packet failed: No installed keys could decrypt the message from=10.7.0.5:8301" Symptom:peer_refused What:gossip Condition:consul/gossip-key-differs'
      - text: 'ignoring alive message for {}'
        sign: noise
        cases: *gossip-refused
        note: An agent is not admitted to the gossip pool, for the reason in the line. Investigate if that mentions a node ID.
        source: state.go memberlist v0.6.0
        samples:
          - line: '2018/02/11 08:14:02 [WARN] memberlist: ignoring alive message for ''srv-b'': Member ''srv-b'' has conflicting node ID ''6f0b'' with member ''srv-c'''
            means: 'symptom Text:"ignoring alive message for ''srv-b'': Member ''srv-b'' has conflicting node ID ''6f0b'' with member ''srv-c''" Symptom:id_conflict Condition:consul/same-node-id'
      - text: minority in name conflict resolution, quiting
        sign: id_conflict
        raises: consul/name-lost
        quote: true
        source: serf/serf.go serf v0.10.2
        samples:
          - line: '2018/02/11 08:14:02 [WARN] serf: minority in name conflict resolution, quiting [0 / 2]'
            means: 'symptom Text:"minority in name conflict resolution, quiting [0 / 2]" Symptom:id_conflict Condition:consul/name-lost'
      - text: 'Initiating push/pull sync with: {}'
        sign: noise
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [DEBUG] agent.server.memberlist.lan: memberlist: Initiating push/pull sync with: n2 10.0.0.2:8300', means: 'symptom Symptom:noise'}]
      - text: 'Stream connection from={}'
        sign: noise
        unverified: true
      - text: 'Got ping for unexpected node {}'
        sign: peer_refused
        trouble: peer_mismatch
        what: gossip
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server.memberlist.lan: memberlist: Got ping for unexpected node n2 from=10.0.0.2:8301', means: 'symptom Symptom:peer_refused peer_mismatch What:gossip'}]
      - text: 'Conflicting address for {member:word}. {text}'
        sign: id_conflict
        cases: *gossip-member
        source: state.go memberlist v0.6.0
        samples:
          - line: '2024-05-06T10:11:12.000Z [ERROR] agent.server.memberlist.lan: memberlist: Conflicting address for server2. Mine: 10.0.0.2:8301 Theirs: 10.0.0.4:8301 Old state: 0'
            means: 'symptom Text:"Mine: 10.0.0.2:8301 Theirs: 10.0.0.4:8301 Old state: 0" Symptom:id_conflict Peer:server2'
      - text: "Name conflict for '{member}' {text}"
        sign: id_conflict
        cases: *gossip-member
        source: serf/serf.go serf v0.10.2
        samples: [{line: "2025-10-20T12:00:00.250Z [WARN]  agent.server.serf.lan: serf: Name conflict for 'n2' both 10.0.0.2:8300:8301 and 10.0.0.2:8300:8301 are claiming", means: 'symptom Text:"both 10.0.0.2:8300:8301 and 10.0.0.2:8300:8301 are claiming" Symptom:id_conflict Peer:n2'}]
      - text: 'Node name conflicts with another node at {text}. Names must be unique!'
        sign: id_conflict
        source: serf/serf.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: Node name conflicts with another node at 10.0.0.2:8300:8301. Names must be unique! (Resolution enabled: n2)', means: 'symptom Text:"10.0.0.2:8300:8301" Symptom:id_conflict'}]
      - text: handler queue full, dropping message
        sign: overload
        what: gossip
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server.memberlist.lan: memberlist: handler queue full, dropping message (7) from=10.0.0.2:8301', means: 'symptom Symptom:overload What:gossip'}]
      - text: '{} queue depth ({}) exceeds limit ({}), dropping messages!'
        sign: overload
        what: gossip
        unverified: true
      - text: 'attempting reconnect to {}'
        sign: noise
        source: serf/serf.go serf v0.10.2
        samples:
          - line: '    2026-12-26T02:01:51.165Z [INFO]  agent.server.serf.lan: serf: attempting reconnect to consul-2 10.70.10.12:8301'
            means: 'symptom Symptom:noise'
      - text: 'Attempting re-join to previously known node: {}'
        sign: noise
        source: serf/serf.go serf v0.10.2
        samples:
          - line: '    2026-12-26T01:27:14.260Z [INFO]  nomad: serf: Attempting re-join to previously known node: server-2.global: 10.89.23.13:4648'
            means: 'symptom Symptom:noise'
      - text: 'Re-joined to previously known node: {}'
        sign: noise
        source: serf/serf.go serf v0.10.2
        samples:
          - line: '    2026-12-26T01:27:14.262Z [INFO]  nomad: serf: Re-joined to previously known node: server-2.global: 10.89.23.13:4648'
            means: 'symptom Symptom:noise'
      - text: Failed to re-join any previously known node
        sign: join_failed
        raises: consul/old-members-gone
        source: serf/serf.go serf v0.10.2
        samples:
          - line: '    2026-12-26T01:26:42.737Z [WARN]  nomad: serf: Failed to re-join any previously known node'
            means: 'symptom Symptom:join_failed Condition:consul/old-members-gone'
      - text: Shutdown without a Leave
        sign: noise
        note: A server that shuts down remains a member, so that it can come back as a voter.
        source: serf/serf.go serf v0.10.2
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

  - name: Consul server
    doc: the other warnings and errors of Consul's servers about membership, the server port, startup and shutdown.
    family: hashicorp/raft
    applies:
      - {logger: [agent, 'agent.server{}', agent.client, agent.fsm, agent.leader, '{}autopilot']}
    keys: {error: err, err: err}
    rules:
      # Members.
      - text: failed to remove server
        sign: unknown_error
        cases: *other-error
        note: Autopilot could not force a failed server out of gossip, so that server may remain in the member list.
        source: agent/consul/autopilot.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server: failed to remove server: name=n2 id=n2 error="leadership lost while committing log"', means: 'symptom Text:"leadership lost while committing log" Symptom:request_failed unclear'}]
      - text: Error parsing server info
        sign: unknown_error
        cases: *other-error
        note: A server's gossip tags cannot be parsed, so autopilot ignores that server.
        source: agent/consul/autopilot.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server: Error parsing server info: name=n2 error="invalid data"', means: 'symptom Text:"invalid data" Symptom:unknown_error unclear'}]
      - text: failed to get config
        sign: unknown_error
        cases: *other-error
        note: &get-config The leader could not read or store autopilot's configuration. Until it can, dead servers may not be removed and new ones may not be promoted.
        source: agent/consul/autopilot.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server: failed to get config: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to initialize config
        sign: unknown_error
        cases: *other-error
        note: *get-config
        source: agent/consul/leader.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server: failed to initialize config: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to get raft configuration
        sign: unknown_error
        cases: *other-error
        note: The Raft configuration could not be read, so a membership change is not made.
        source: raft.go raft-autopilot v0.3.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.autopilot: failed to get raft configuration: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: 'server has joined the wrong cluster: wrong datacenter'
        sign: unknown_error
        quote: true
        note: A server from another datacenter is in this gossip pool. This client does not use it; check the join addresses of both.
        source: agent/consul/client_serf.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server: server has joined the wrong cluster: wrong datacenter: server=n2 datacenter=dc2', means: 'symptom Text:"server has joined the wrong cluster: wrong datacenter" Symptom:unknown_error'}]
      - text: Unable to look up node with name
        sign: unknown_error
        cases: *other-error
        note: The leader could not look up a node that has left gossip, and retries on its next pass.
        source: agent/consul/leader.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server: Unable to look up node with name: name=n2 error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: skipping reconcile of node
        sign: noise
        note: The leader omits a gossip member from another datacenter or partition from its catalog.
        source: agent/consul/leader.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server: skipping reconcile of node: member=n2 partition=x1', means: 'symptom Symptom:noise'}]
      - text: deregistering self should be done by follower
        sign: noise
        note: The leader is leaving. The next leader removes it from the catalog.
        source: agent/consul/leader_registrator_v1.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server: deregistering self should be done by follower: name=n2 partition=x1', means: 'symptom Symptom:noise'}]
      - text: Failed to remove Raft server
        sign: membership_refused
        keys: {address: peer}
        source: agent/consul/operator_raft_endpoint.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server: Failed to remove Raft server: address=10.0.0.2:8300 error="leadership lost while committing log"', means: 'symptom Text:"leadership lost while committing log" Symptom:membership_refused unclear Peer:10.0.0.2:8300'}]
      - text: Failed to remove Raft peer with id
        sign: membership_refused
        keys: *peer-id
        source: agent/consul/operator_raft_endpoint.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server: Failed to remove Raft peer with id: peer_id=n2 error="leadership lost while committing log"', means: 'symptom Text:"leadership lost while committing log" Symptom:membership_refused unclear Peer:n2'}]
      - text: Removed Raft server
        sign: member_removed
        keys: {address: peer}
        note: &removed-raft-server An operator removed this server from the Raft configuration.
        source: agent/consul/operator_raft_endpoint.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server: Removed Raft server: address=10.0.0.2:8300', means: 'symptom Symptom:member_removed Peer:10.0.0.2:8300'}]
      - text: Removed Raft peer with id
        sign: member_removed
        keys: *peer-id
        note: *removed-raft-server
        source: agent/consul/operator_raft_endpoint.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server: Removed Raft peer with id: peer_id=n2', means: 'symptom Symptom:member_removed Peer:n2'}]
      - text: error resolving TCP address for server
        sign: unknown_error
        cases: *other-error
        note: Autopilot cannot resolve the address of a server, so it counts that server as unhealthy.
        source: agent/consul/stats_fetcher.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server: error resolving TCP address for server: address=10.0.0.2:8300 error="lookup n2: no such host"', means: 'symptom Text:"lookup n2: no such host" Symptom:unknown_error unclear'}]
      - text: Cannot discover address
        sign: unknown_error
        cases: *elsewhere
        note: A join address could not be looked up at the cloud provider. The agent tries the others, then retries all of them.
        source: agent/retry_join.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent: Cannot discover address: address=10.0.0.2:8300 error="context deadline exceeded"', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error unclear'}]
      - text: "(WAN) couldn't join: Err: Must be a server to join WAN cluster"
        sign: unknown_error
        quote: true
        note: &wan-couldn-t This concerns the WAN link to other datacenters, which does not affect this datacenter's Raft group.
        source: agent/retry_join.go v1.22.0
        samples: [{line: "2025-10-20T12:00:00.250Z [WARN]  agent: (WAN) couldn't join: Err: Must be a server to join WAN cluster", means: 'symptom Text:"(WAN) couldn''t join: Err: Must be a server to join WAN cluster" Symptom:unknown_error'}]
      - text: Refreshing mesh gateways failed, will retry
        sign: unknown_error
        cases: *elsewhere
        note: *wan-couldn-t
        source: agent/retry_join.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent: Refreshing mesh gateways failed, will retry: retry_interval=10s error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      # Gossip events.
      - text: number of queued serf events above warning threshold
        sign: noise
        note: This client processes gossip events more slowly than they arrive, for example after many agents join at once.
        source: agent/consul/client_serf.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server: number of queued serf events above warning threshold: queued_events=7 warning_threshold=7', means: 'symptom Symptom:noise'}]
      - text: unhandled LAN Serf Event
        sign: noise
        note: &unhandled-lan-serf A gossip event of a type that this version does not use is ignored.
        source: agent/consul/client_serf.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server: unhandled LAN Serf Event: event=x1', means: 'symptom Symptom:noise'}]
      - text: Unhandled local event
        sign: noise
        note: *unhandled-lan-serf
        source: agent/consul/client_serf.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server: Unhandled local event: event=x1', means: 'symptom Symptom:noise'}]
      - text: Unhandled LAN Serf Event
        sign: noise
        note: *unhandled-lan-serf
        source: agent/consul/server_serf.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server: Unhandled LAN Serf Event: event=x1', means: 'symptom Symptom:noise'}]
      # The leader's own work.
      - text: ignoring enterprise message as part of downgrade to CE
        sign: noise
        note: An Enterprise entry is skipped because the operator requested a downgrade.
        source: agent/consul/fsm/fsm.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server.fsm: ignoring enterprise message as part of downgrade to CE: type=7', means: 'symptom Symptom:noise'}]
      - text: Configuring a non-UUID management token is deprecated
        sign: noise
        note: A token in the configuration has a deprecated format. It still works.
        source: agent/consul/leader.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server: Configuring a non-UUID management token is deprecated', means: 'symptom Symptom:noise'}]
      - text: ACL replication error (will retry if still leader)
        sign: unknown_error
        cases: *elsewhere
        note: ACL replication from the primary datacenter failed, and is retried. The error may come from that datacenter.
        source: agent/consul/leader.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server: ACL replication error (will retry if still leader): error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to reap tombstones up to index
        sign: unknown_error
        cases: *other-error
        note: The leader could not reap the tombstones of deleted keys. A later pass reaps them.
        source: agent/consul/leader.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server: failed to reap tombstones up to index: index=7 error="input/output error"', means: 'symptom Text:"input/output error" Symptom:unknown_error disk_broken'}]
      - text: sending verification checkpoint failed
        sign: unknown_error
        cases: *other-error
        note: The leader could not append the checkpoint entry for Raft log verification. No corruption was found.
        source: agent/consul/leader_log_verification.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server: sending verification checkpoint failed: err="read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout"', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout" Symptom:unknown_error unclear'}]
      - text: verification skipped range, consider decreasing validation interval if this is frequent
        sign: noise
        note: Raft log verification could not keep up, and skipped some entries. It found no corruption.
        source: agent/consul/server_log_verification.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server: verification skipped range, consider decreasing validation interval if this is frequent: rangeStart=7 rangeEnd=7', means: 'symptom Symptom:noise'}]
      - text: Failed to watch AutoEncrypt CARoot
        sign: unknown_error
        cases: *other-error
        note: &watch-autoencrypt-caroot The server could not load the CA certificates that it uses to verify clients under auto_encrypt.
        source: agent/consul/server.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server: Failed to watch AutoEncrypt CARoot: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: Failed to update AutoEncrypt CAPems
        sign: unknown_error
        cases: *other-error
        note: *watch-autoencrypt-caroot
        source: agent/consul/server.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server: Failed to update AutoEncrypt CAPems: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      # The server port.
      - text: rejecting RPC conn from because rpc_max_conns_per_client exceeded
        sign: unknown_error
        quote: true
        note: One address has more connections open than the limit allows. The limit also applies to other servers, and to all clients behind one proxy.
        source: agent/consul/rpc.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.rpc: rejecting RPC conn from because rpc_max_conns_per_client exceeded: conn=from=10.0.0.2:50112', means: 'symptom Text:"rejecting RPC conn from because rpc_max_conns_per_client exceeded" Symptom:unknown_error'}]
      - text: failed to read first byte
        sign: peer_refused
        what: peer or client
        cases: *first-byte
        source: agent/consul/rpc.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.rpc: failed to read first byte: conn=from=10.0.0.2:50112 error="read: connection reset by peer"', means: 'symptom Text:"read: connection reset by peer" Symptom:noise reset What:peer or client Condition:port-check'}]
      - text: TLS handshake failed
        sign: peer_refused
        what: peer or client
        cases: *first-byte
        source: agent/consul/rpc.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.rpc: TLS handshake failed: conn=from=10.0.0.2:50112 error="tls: bad certificate"', means: 'symptom Text:"tls: bad certificate" Symptom:peer_refused tls_other What:peer or client'}]
      - text: TLS connection attempting to establish inner TLS connection
        sign: unknown_error
        quote: true
        note: A client started TLS inside a TLS connection, which agents never do. A proxy in between may be adding TLS.
        source: agent/consul/rpc.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.rpc: TLS connection attempting to establish inner TLS connection: conn=from=10.0.0.2:50112', means: 'symptom Text:"TLS connection attempting to establish inner TLS connection" Symptom:unknown_error'}]
      - text: failed to ingest RPC
        sign: unknown_error
        cases: *elsewhere
        note: &ingest-rpc A connection that came through a mesh gateway could not be served. That concerns the link to other datacenters.
        source: agent/consul/rpc.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.rpc: failed to ingest RPC: sni=x1 protocol=x1 conn=from=10.0.0.2:50112 error="read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout"', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout" Symptom:unknown_error unclear'}]
      - text: discarding RPC for unknown negotiated protocol
        sign: unknown_error
        quote: true
        note: *ingest-rpc
        source: agent/consul/rpc.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.rpc: discarding RPC for unknown negotiated protocol: protocol=x1 conn=from=10.0.0.2:50112', means: 'symptom Text:"discarding RPC for unknown negotiated protocol" Symptom:unknown_error'}]
      - text: multiplex conn accept failed
        sign: noise
        note: &multiplex-conn-accept A multiplexed connection from an agent or server broke, which is normal when that side shuts down. It then reconnects.
        source: agent/consul/rpc.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.rpc: multiplex conn accept failed: conn=from=10.0.0.2:50112 error="read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout"', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout" Symptom:noise timed_out'}]
      - text: Problem peeking connection
        sign: noise
        note: *multiplex-conn-accept
        source: agent/consul/rpc.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.rpc: Problem peeking connection: conn=from=10.0.0.2:50112 err="read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout"', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout" Symptom:noise timed_out'}]
      - text: RPC error
        sign: unknown_error
        cases: *other-error
        note: &rpc A request on the server port could not be read or responded to, and its connection is closed. The client retries. Raft has its own connections.
        source: agent/consul/rpc.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.rpc: RPC error: conn=from=10.0.0.2:50112 error="read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout"', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout" Symptom:unknown_error unclear'}]
      - text: INSECURERPC error
        sign: unknown_error
        cases: *other-error
        note: *rpc
        source: agent/consul/rpc.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.rpc: INSECURERPC error: conn=from=10.0.0.2:50112 error="read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout"', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout" Symptom:unknown_error unclear'}]
      - text: Snapshot RPC error
        sign: unknown_error
        cases: *other-error
        note: A request to save or restore a backup failed. Raft's automatic snapshots do not use this path.
        source: agent/consul/rpc.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.rpc: Snapshot RPC error: conn=from=10.0.0.2:50112 error="read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout"', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout" Symptom:unknown_error unclear'}]
      - text: RPC request to DC is currently failing as no server can be reached
        sign: unknown_error
        quote: true
        note: &rpc-request-dc A request for another datacenter finds no server there. The Raft group of this datacenter is not affected.
        source: agent/consul/rpc.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server.rpc: RPC request to DC is currently failing as no server can be reached: datacenter=dc2', means: 'symptom Text:"RPC request to DC is currently failing as no server can be reached" Symptom:unknown_error'}]
      - text: RPC request for DC is currently failing as no path was found
        sign: unknown_error
        quote: true
        note: *rpc-request-dc
        source: agent/consul/rpc.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server.rpc: RPC request for DC is currently failing as no path was found: datacenter=dc2 method=x1', means: 'symptom Text:"RPC request for DC is currently failing as no path was found" Symptom:unknown_error'}]
      - text: Failed to resolve identity from token
        sign: noise
        cases: *harmless
        note: A request's token could not be resolved, so the response does not indicate whether ACLs filtered it.
        source: agent/consul/rpc.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.rpc: Failed to resolve identity from token: err="lookup n2: no such host"', means: 'symptom Text:"lookup n2: no such host" Symptom:noise name_unknown'}]
      - text: gRPC server failed
        sign: unknown_error
        cases: *other-error
        note: The internal gRPC service has stopped, so streaming and peering requests fail. Raft does not use it.
        source: agent/consul/server.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server: gRPC server failed: error="read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout"', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout" Symptom:unknown_error unclear'}]
      # Startup, reload and shutdown.
      - text: "BoltDB file raft.db found, IGNORING raft_logstore.backend which is set to 'wal'"
        sign: noise
        note: The server keeps its existing BoltDB log. The WAL backend is used only by a server that starts without one.
        source: agent/consul/server.go v1.22.0
        samples: [{line: "2025-10-20T12:00:00.250Z [WARN]  agent.server: BoltDB file raft.db found, IGNORING raft_logstore.backend which is set to 'wal'", means: 'symptom Symptom:noise'}]
      - text: error removing WAN area
        sign: noise
        note: &removing-wan-area A resource could not be closed after use. No data is affected.
        source: agent/consul/server.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server: error removing WAN area: error="internal error"', means: 'symptom Text:"internal error" Symptom:noise unclear'}]
      - text: failed to stop gRPC server
        sign: noise
        note: *removing-wan-area
        source: agent/consul/server.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server: failed to stop gRPC server: error="read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout"', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout" Symptom:noise timed_out'}]
      - text: Failed to close snapshot
        sign: noise
        note: *removing-wan-area
        source: agent/consul/server.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server: Failed to close snapshot: error="file already closed"', means: 'symptom Text:"file already closed" Symptom:noise unclear'}]
      - text: failed to check raft peers
        sign: unknown_error
        cases: *other-error
        note: &check-raft-peers The server is leaving, but could not announce it. The others may list it as failed, and it may remain a voter.
        source: agent/consul/server.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server: failed to check raft peers: error="leadership lost while committing log"', means: 'symptom Text:"leadership lost while committing log" Symptom:request_failed unclear'}]
      - text: failed to leave WAN Serf cluster
        sign: unknown_error
        cases: *other-error
        note: *check-raft-peers
        source: agent/consul/server.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server: failed to leave WAN Serf cluster: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to leave LAN Serf cluster
        sign: unknown_error
        cases: *other-error
        note: *check-raft-peers
        source: agent/consul/server.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server: failed to leave LAN Serf cluster: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: Error on leave
        sign: unknown_error
        cases: *other-error
        note: *check-raft-peers
        source: command/agent/agent.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent: Error on leave: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: 'endpoint injected; this should only be used for testing'
        sign: noise
        note: A test has replaced an endpoint.
        source: agent/consul/server.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server: endpoint injected; this should only be used for testing', means: 'symptom Symptom:noise'}]
      - text: Failed to check for updates
        sign: noise
        note: &check-updates This comes from the update check, which does not affect the cluster.
        source: command/agent/agent.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent: Failed to check for updates: error="context deadline exceeded"', means: 'symptom Text:"context deadline exceeded" Symptom:noise timed_out'}]
      - text: Bulletin
        sign: noise
        note: *check-updates
        source: command/agent/agent.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent: Bulletin: alert_level=x1 alert_message=x1 alert_URL=x1', means: 'symptom Symptom:noise'}]
      - text: Reload config failed
        sign: unknown_error
        cases: *elsewhere
        note: The new configuration was rejected, and the agent keeps running with the old one. It may fail to start with the new one.
        source: command/agent/agent.go v1.22.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent: Reload config failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]

  - name: serf and memberlist
    doc: the other warnings and errors of the gossip libraries.
    family: hashicorp/raft
    applies:
      - {logger: ['{}memberlist{}', '{}serf{}', nomad]}
    rules:
      # Messages that cannot be read.
      - text: 'failed to receive and remove the stream label header: {err}'
        sign: noise
        note: &receive-and-remove A gossip message cannot be parsed, and is dropped. Port scanners cause this, and Raft does not use gossip. Investigate if it repeats and the sender is a member.
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: failed to receive and remove the stream label header: read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout from=10.0.0.2:8301', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout from=10.0.0.2:8301" Symptom:noise timed_out'}]
      - text: 'Failed to decode ping: {err}'
        sign: noise
        note: *receive-and-remove
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: Failed to decode ping: invalid data from=10.0.0.2:8301', means: 'symptom Text:"invalid data from=10.0.0.2:8301" Symptom:noise unclear'}]
      - text: 'Received invalid msgType ({})'
        sign: noise
        note: *receive-and-remove
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: Received invalid msgType (7) from=10.0.0.2:8301', means: 'symptom Symptom:noise'}]
      - text: 'Got invalid checksum for UDP packet: {},'
        sign: noise
        note: *receive-and-remove
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server.memberlist.lan: memberlist: Got invalid checksum for UDP packet: 7, 7', means: 'symptom Symptom:noise'}]
      - text: missing message type byte
        sign: noise
        note: *receive-and-remove
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: missing message type byte from=10.0.0.2:8301', means: 'symptom Symptom:noise'}]
      - text: 'msg type ({}) not supported'
        sign: noise
        note: *receive-and-remove
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: msg type (7) not supported from=10.0.0.2:8301', means: 'symptom Symptom:noise'}]
      - text: 'Message type ({}) not supported {} (packet handler)'
        sign: noise
        note: *receive-and-remove
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: Message type (7) not supported from=10.0.0.2:8301 (packet handler)', means: 'symptom Symptom:noise'}]
      - text: 'Failed to decode compound request: {err}'
        sign: noise
        note: *receive-and-remove
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: Failed to decode compound request: invalid data from=10.0.0.2:8301', means: 'symptom Text:"invalid data from=10.0.0.2:8301" Symptom:noise unclear'}]
      - text: 'Compound request had {} truncated messages'
        sign: noise
        note: *receive-and-remove
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server.memberlist.lan: memberlist: Compound request had 7 truncated messages from=10.0.0.2:8301', means: 'symptom Symptom:noise'}]
      - text: 'Failed to decode ping request: {err}'
        sign: noise
        note: *receive-and-remove
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: Failed to decode ping request: invalid data from=10.0.0.2:8301', means: 'symptom Text:"invalid data from=10.0.0.2:8301" Symptom:noise unclear'}]
      - text: 'Failed to decode indirect ping request: {err}'
        sign: noise
        note: *receive-and-remove
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: Failed to decode indirect ping request: invalid data from=10.0.0.2:8301', means: 'symptom Text:"invalid data from=10.0.0.2:8301" Symptom:noise unclear'}]
      - text: 'Failed to decode ack response: {err}'
        sign: noise
        note: *receive-and-remove
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: Failed to decode ack response: invalid data from=10.0.0.2:8301', means: 'symptom Text:"invalid data from=10.0.0.2:8301" Symptom:noise unclear'}]
      - text: 'Failed to decode nack response: {err}'
        sign: noise
        note: *receive-and-remove
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: Failed to decode nack response: invalid data from=10.0.0.2:8301', means: 'symptom Text:"invalid data from=10.0.0.2:8301" Symptom:noise unclear'}]
      - text: 'Failed to decode suspect message: {err}'
        sign: noise
        note: *receive-and-remove
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: Failed to decode suspect message: invalid data from=10.0.0.2:8301', means: 'symptom Text:"invalid data from=10.0.0.2:8301" Symptom:noise unclear'}]
      - text: 'Failed to decode alive message: {err}'
        sign: noise
        note: *receive-and-remove
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: Failed to decode alive message: invalid data from=10.0.0.2:8301', means: 'symptom Text:"invalid data from=10.0.0.2:8301" Symptom:noise unclear'}]
      - text: 'Failed to decode dead message: {err}'
        sign: noise
        note: *receive-and-remove
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: Failed to decode dead message: invalid data from=10.0.0.2:8301', means: 'symptom Text:"invalid data from=10.0.0.2:8301" Symptom:noise unclear'}]
      - text: 'Failed to decompress payload: {err}'
        sign: noise
        note: *receive-and-remove
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: Failed to decompress payload: invalid data from=10.0.0.2:8301', means: 'symptom Text:"invalid data from=10.0.0.2:8301" Symptom:noise unclear'}]
      - text: 'UDP packet too short ({} bytes)'
        sign: noise
        note: *receive-and-remove
        source: net_transport.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: UDP packet too short (7 bytes) from=10.0.0.2:8301', means: 'symptom Symptom:noise'}]
      - text: 'Error decoding leave message: {err}'
        sign: noise
        note: *receive-and-remove
        source: serf/delegate.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: Error decoding leave message: invalid data', means: 'symptom Text:"invalid data" Symptom:noise unclear'}]
      - text: 'Error decoding join message: {err}'
        sign: noise
        note: *receive-and-remove
        source: serf/delegate.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: Error decoding join message: invalid data', means: 'symptom Text:"invalid data" Symptom:noise unclear'}]
      - text: 'Error decoding user event message: {err}'
        sign: noise
        note: *receive-and-remove
        source: serf/delegate.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: Error decoding user event message: invalid data', means: 'symptom Text:"invalid data" Symptom:noise unclear'}]
      - text: 'Error decoding query message: {err}'
        sign: noise
        note: *receive-and-remove
        source: serf/delegate.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: Error decoding query message: invalid data', means: 'symptom Text:"invalid data" Symptom:noise unclear'}]
      - text: 'Error decoding query response message: {err}'
        sign: noise
        note: *receive-and-remove
        source: serf/delegate.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: Error decoding query response message: invalid data', means: 'symptom Text:"invalid data" Symptom:noise unclear'}]
      - text: 'Error decoding relay header: {err}'
        sign: noise
        note: *receive-and-remove
        source: serf/delegate.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: Error decoding relay header: invalid data', means: 'symptom Text:"invalid data" Symptom:noise unclear'}]
      - text: Received message of unknown type
        sign: noise
        note: *receive-and-remove
        source: serf/delegate.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server.serf.lan: serf: Received message of unknown type: 7', means: 'symptom Symptom:noise'}]
      - text: Remote state is zero bytes
        sign: noise
        note: *receive-and-remove
        source: serf/delegate.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: Remote state is zero bytes', means: 'symptom Symptom:noise'}]
      - text: Remote state has bad type prefix
        sign: noise
        note: *receive-and-remove
        source: serf/delegate.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: Remote state has bad type prefix: x1', means: 'symptom Symptom:noise'}]
      - text: 'Failed to decode remote state: {err}'
        sign: noise
        note: *receive-and-remove
        source: serf/delegate.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: Failed to decode remote state: invalid data', means: 'symptom Text:"invalid data" Symptom:noise unclear'}]
      - text: 'Failed to decode key request: {err}'
        sign: noise
        note: *receive-and-remove
        source: serf/internal_query.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: Failed to decode key request: invalid data', means: 'symptom Text:"invalid data" Symptom:noise unclear'}]
      - text: Unsupported ping version
        sign: noise
        note: *receive-and-remove
        source: serf/ping_delegate.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: Unsupported ping version: x1', means: 'symptom Symptom:noise'}]
      - text: 'Failed to decode coordinate from ping: {err}'
        sign: noise
        note: *receive-and-remove
        source: serf/ping_delegate.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: Failed to decode coordinate from ping: invalid data', means: 'symptom Text:"invalid data" Symptom:noise unclear'}]
      - text: 'failed to decode filterNodeType: {err}'
        sign: noise
        note: *receive-and-remove
        source: serf/query.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server.serf.lan: serf: failed to decode filterNodeType: invalid data', means: 'symptom Text:"invalid data" Symptom:noise unclear'}]
      - text: 'failed to decode filterTagType: {err}'
        sign: noise
        note: *receive-and-remove
        source: serf/query.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server.serf.lan: serf: failed to decode filterTagType: invalid data', means: 'symptom Text:"invalid data" Symptom:noise unclear'}]
      - text: query has unrecognized filter type
        sign: noise
        note: *receive-and-remove
        source: serf/query.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server.serf.lan: serf: query has unrecognized filter type: 7', means: 'symptom Symptom:noise'}]
      - text: Invalid conflict query response type
        sign: noise
        note: *receive-and-remove
        source: serf/serf.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: Invalid conflict query response type: [1 5 2]', means: 'symptom Symptom:noise'}]
      - text: 'Failed to decode conflict query response: {err}'
        sign: noise
        note: *receive-and-remove
        source: serf/serf.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: Failed to decode conflict query response: invalid data', means: 'symptom Text:"invalid data" Symptom:noise unclear'}]
      - text: 'Failed to decode tags: {err}'
        sign: noise
        note: *receive-and-remove
        source: serf/serf.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: Failed to decode tags: invalid data', means: 'symptom Text:"invalid data" Symptom:noise unclear'}]
      - text: unexpected double stream label header
        sign: unknown_error
        quote: true
        note: &unexpected-double-stream A gossip message has the label of another pool, and is dropped. If the sender is meant to be a member, it is contacting the wrong pool.
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: unexpected double stream label header: from=10.0.0.2:8301', means: 'symptom Text:"unexpected double stream label header" Symptom:unknown_error'}]
      - text: 'discarding stream with unacceptable label {}'
        sign: unknown_error
        quote: true
        note: *unexpected-double-stream
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: discarding stream with unacceptable label "dc1": from=10.0.0.2:8301', means: 'symptom Text:"discarding stream with unacceptable label \"dc1\"" Symptom:unknown_error'}]
      - text: unexpected double packet label header
        sign: unknown_error
        quote: true
        note: *unexpected-double-stream
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: unexpected double packet label header: from=10.0.0.2:8301', means: 'symptom Text:"unexpected double packet label header" Symptom:unknown_error'}]
      - text: 'discarding packet with unacceptable label {}'
        sign: unknown_error
        quote: true
        note: *unexpected-double-stream
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: discarding packet with unacceptable label "dc1": from=10.0.0.2:8301', means: 'symptom Text:"discarding packet with unacceptable label \"dc1\"" Symptom:unknown_error'}]
      - text: "Ignoring an alive message for '{}' ({}:{}) because protocol version(s) are wrong: {} <= {} <= {} should be >0"
        sign: noise
        note: An agent announces invalid protocol versions, and is not admitted to the gossip pool.
        source: state.go memberlist v0.6.0
        samples: [{line: "2025-10-20T12:00:00.250Z [WARN]  agent.server.memberlist.lan: memberlist: Ignoring an alive message for 'n2' (10.0.0.2:8301) because protocol version(s) are wrong: 7 <= 7 <= 7 should be >0", means: 'symptom Symptom:noise'}]
      - text: 'Rejected node {} ({}): {err}'
        sign: unknown_error
        cases: *other-error
        note: &rejected-node The address of an agent is outside the networks that this gossip pool allows, so that agent cannot join.
        source: state.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server.memberlist.lan: memberlist: Rejected node n2 (10.0.0.2): internal error', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: 'Rejected IP update from {} to {} for node {}: {err}'
        sign: unknown_error
        cases: *other-error
        note: *rejected-node
        source: state.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server.memberlist.lan: memberlist: Rejected IP update from n2 to 10.0.0.2 for node 10.0.0.2: internal error', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      # Messages that cannot be written or sent.
      - text: 'Failed to encode message for broadcast: {err}'
        sign: unknown_error
        cases: *other-error
        note: &encode-message-broadcast This agent could not build a gossip message, and did not send it. A healthy agent does not log this; Raft does not use gossip.
        source: broadcast.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: Failed to encode message for broadcast: invalid data', means: 'symptom Text:"invalid data" Symptom:unknown_error unclear'}]
      - text: 'Failed to encode error response: {err}'
        sign: unknown_error
        cases: *other-error
        note: *encode-message-broadcast
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: Failed to encode error response: invalid data', means: 'symptom Text:"invalid data" Symptom:unknown_error unclear'}]
      - text: 'Failed to encode ack: {err}'
        sign: unknown_error
        cases: *other-error
        note: *encode-message-broadcast
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: Failed to encode ack: invalid data', means: 'symptom Text:"invalid data" Symptom:unknown_error unclear'}]
      - text: 'Failed to parse address {}: {err}'
        sign: unknown_error
        cases: *other-error
        note: *encode-message-broadcast
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: Failed to parse address "10.0.0.2:8300": invalid data', means: 'symptom Text:"invalid data" Symptom:unknown_error unclear'}]
      - text: 'Encryption of message failed: {err}'
        sign: unknown_error
        cases: *other-error
        note: *encode-message-broadcast
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: Encryption of message failed: internal error', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: 'Failed to encrypt local state: {err}'
        sign: unknown_error
        cases: *other-error
        note: *encode-message-broadcast
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: Failed to encrypt local state: internal error', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: 'Failed to encode UDP ping message: {err}'
        sign: unknown_error
        cases: *other-error
        note: *encode-message-broadcast
        source: state.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: Failed to encode UDP ping message: invalid data', means: 'symptom Text:"invalid data" Symptom:unknown_error unclear'}]
      - text: 'Failed to encode suspect message: {err}'
        sign: unknown_error
        cases: *other-error
        note: *encode-message-broadcast
        source: state.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: Failed to encode suspect message: invalid data', means: 'symptom Text:"invalid data" Symptom:unknown_error unclear'}]
      - text: 'Failed to encode local state: {err}'
        sign: unknown_error
        cases: *other-error
        note: *encode-message-broadcast
        source: serf/delegate.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: Failed to encode local state: invalid data', means: 'symptom Text:"invalid data" Symptom:unknown_error unclear'}]
      - text: 'Failed to encode conflict query response: {err}'
        sign: unknown_error
        cases: *other-error
        note: *encode-message-broadcast
        source: serf/internal_query.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: Failed to encode conflict query response: invalid data', means: 'symptom Text:"invalid data" Symptom:unknown_error unclear'}]
      - text: 'Failed to encode key response: {err}'
        sign: unknown_error
        cases: *other-error
        note: *encode-message-broadcast
        source: serf/internal_query.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: Failed to encode key response: invalid data', means: 'symptom Text:"invalid data" Symptom:unknown_error unclear'}]
      - text: 'Failed to encode coordinate: {err}'
        sign: unknown_error
        cases: *other-error
        note: *encode-message-broadcast
        source: serf/ping_delegate.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: Failed to encode coordinate: invalid data', means: 'symptom Text:"invalid data" Symptom:unknown_error unclear'}]
      - text: 'failed to format ack: {err}'
        sign: unknown_error
        cases: *other-error
        note: *encode-message-broadcast
        source: serf/serf.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: failed to format ack: invalid data', means: 'symptom Text:"invalid data" Symptom:unknown_error unclear'}]
      - text: 'Failed to compress payload: {err}'
        sign: noise
        note: The gossip message is sent uncompressed.
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server.memberlist.lan: memberlist: Failed to compress payload: internal error', means: 'symptom Text:"internal error" Symptom:noise unclear'}]
      - text: 'Failed to send error: {err}'
        sign: noise
        note: &send One gossip exchange failed, and gossip retransmits its messages. If the other agent is really down, lines about its failed probes follow.
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: Failed to send error: read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout from=10.0.0.2:8301', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout from=10.0.0.2:8301" Symptom:noise timed_out'}]
      - text: 'Failed to receive user message: {err}'
        sign: noise
        note: *send
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: Failed to receive user message: read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout from=10.0.0.2:8301', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout from=10.0.0.2:8301" Symptom:noise timed_out'}]
      - text: 'Failed to read remote state: {err}'
        sign: noise
        note: *send
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: Failed to read remote state: read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout from=10.0.0.2:8301', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout from=10.0.0.2:8301" Symptom:noise timed_out'}]
      - text: 'Failed to push local state: {err}'
        sign: noise
        note: *send
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: Failed to push local state: read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout from=10.0.0.2:8301', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout from=10.0.0.2:8301" Symptom:noise timed_out'}]
      - text: 'Failed to forward ack: {err}'
        sign: noise
        note: *send
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: Failed to forward ack: read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout from=10.0.0.2:8301', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout from=10.0.0.2:8301" Symptom:noise timed_out'}]
      - text: 'Failed to send nack: {err}'
        sign: noise
        note: *send
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: Failed to send nack: read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout from=10.0.0.2:8301', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout from=10.0.0.2:8301" Symptom:noise timed_out'}]
      - text: 'Error reading UDP packet: {err}'
        sign: noise
        note: *send
        source: net_transport.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: Error reading UDP packet: internal error', means: 'symptom Text:"internal error" Symptom:noise unclear'}]
      - text: 'Error forwarding message to {}: {err}'
        sign: noise
        note: *send
        source: serf/delegate.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: Error forwarding message to 10.0.0.2:8300: read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout" Symptom:noise timed_out'}]
      - text: 'Failed to respond to conflict query: {err}'
        sign: noise
        note: *send
        source: serf/internal_query.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: Failed to respond to conflict query: read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout" Symptom:noise timed_out'}]
      - text: 'Failed to respond to key query: {err}'
        sign: noise
        note: *send
        source: serf/internal_query.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: Failed to respond to key query: read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout" Symptom:noise timed_out'}]
      - text: 'Failed to broadcast join intent: {err}'
        sign: noise
        note: *send
        source: serf/serf.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server.serf.lan: serf: Failed to broadcast join intent: internal error', means: 'symptom Text:"internal error" Symptom:noise unclear'}]
      - text: 'failed to send ack: {err}'
        sign: noise
        note: *send
        source: serf/serf.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: failed to send ack: read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout" Symptom:noise timed_out'}]
      - text: 'failed to relay ack: {err}'
        sign: noise
        note: *send
        source: serf/serf.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: failed to relay ack: read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout" Symptom:noise timed_out'}]
      - text: 'Error accepting TCP connection: {err}'
        sign: unknown_error
        cases: [{if: {trouble: too_many_files}, sign: overload, raises: hashicorp-raft/no-descriptors}]
        note: The gossip port could not accept a connection, and retries.
        source: net_transport.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: Error accepting TCP connection: read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout" Symptom:unknown_error timed_out'}]
      - text: Too many pending push/pull requests
        sign: overload
        what: gossip
        note: Too many agents are syncing their member lists with this one at once, so it rejects one.
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.memberlist.lan: memberlist: Too many pending push/pull requests', means: 'symptom Symptom:overload What:gossip'}]
      - text: 'Remote node state size is ({}) limit is ({})'
        sign: noise
        note: Another agent's member list is approaching gossip's size limit. It is still accepted.
        source: net.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server.memberlist.lan: memberlist: Remote node state size is (7) limit is (7)', means: 'symptom Symptom:noise'}]
      - text: 'Binding to public address without encryption!'
        sign: noise
        note: Gossip is not encrypted, on an address that may be public. This is a security risk, not a cluster failure.
        source: memberlist.go memberlist v0.6.0
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server.memberlist.lan: memberlist: Binding to public address without encryption!', means: 'symptom Symptom:noise'}]
      - text: "Refuting an alive message for '{}' ({}:{}) meta:({} VS {}), vsn:({} VS {})"
        sign: noise
        note: Other agents are still gossiping what this agent announced before a restart or a tag change, and it corrects them.
        source: state.go memberlist v0.6.0
        samples: [{line: "2025-10-20T12:00:00.250Z [WARN]  agent.server.memberlist.lan: memberlist: Refuting an alive message for 'n2' (10.0.0.2:8301) meta:([1 5 2] VS [1 5 2]), vsn:([1 5 2] VS [1 5 2])", means: 'symptom Symptom:noise'}]
      - text: '{} queue depth'
        sign: noise
        note: Gossip messages are queueing up. None has been dropped yet.
        source: serf/serf.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server.serf.lan: serf: Event queue depth: 7', means: 'symptom Symptom:noise'}]
      # Leaving, and names.
      - text: Leave but we're not in the node map.
        sign: noise
        note: &leave-but-we A leave was not confirmed in gossip. The other agents may list that agent as failed instead of left.
        source: memberlist.go memberlist v0.6.0
        samples: [{line: "2025-10-20T12:00:00.250Z [WARN]  agent.server.memberlist.lan: memberlist: Leave but we're not in the node map.", means: 'symptom Symptom:noise'}]
      - text: timeout while waiting for graceful leave
        sign: noise
        note: *leave-but-we
        source: serf/serf.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server.serf.lan: serf: timeout while waiting for graceful leave', means: 'symptom Symptom:noise'}]
      - text: 'timeout waiting for leave broadcast: {err}'
        sign: noise
        note: *leave-but-we
        source: serf/serf.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server.serf.lan: serf: timeout waiting for leave broadcast: internal error', means: 'symptom Text:"internal error" Symptom:noise unclear'}]
      - text: Bad state when leave
        sign: noise
        note: *leave-but-we
        source: serf/serf.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server.serf.lan: serf: Bad state when leave: 7', means: 'symptom Symptom:noise'}]
      - text: 'Failed to start name resolution query: {err}'
        sign: unknown_error
        cases: *other-error
        note: &start-name-resolution Two agents claim the same name, and this one could not resolve the conflict.
        source: serf/serf.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: Failed to start name resolution query: internal error', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: 'Failed to shutdown: {err}'
        sign: unknown_error
        cases: *other-error
        note: *start-name-resolution
        source: serf/serf.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: Failed to shutdown: internal error', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      # Events and queries.
      - text: "Unhandled internal query '{}'"
        sign: noise
        note: &unhandled-internal-query A gossip event or query is late or not understood, and is ignored. Raft does not use them.
        source: serf/internal_query.go serf v0.10.2
        samples: [{line: "2025-10-20T12:00:00.250Z [WARN]  agent.server.serf.lan: serf: Unhandled internal query 'n2'", means: 'symptom Symptom:noise'}]
      - text: 'failed to compile filter regex ({}): {err}'
        sign: noise
        note: *unhandled-internal-query
        source: serf/query.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server.serf.lan: serf: failed to compile filter regex (x1): internal error', means: 'symptom Text:"internal error" Symptom:noise unclear'}]
      - text: 'received old event {} from time {} (current: {})'
        sign: noise
        note: *unhandled-internal-query
        source: serf/serf.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server.serf.lan: serf: received old event n2 from time 10s (current: 7)', means: 'symptom Symptom:noise'}]
      - text: 'received old query {} from time {} (current: {})'
        sign: noise
        note: *unhandled-internal-query
        source: serf/serf.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server.serf.lan: serf: received old query n2 from time 10s (current: 7)', means: 'symptom Symptom:noise'}]
      - text: 'reply for non-running query (LTime: {}, ID: {}) From'
        sign: noise
        note: *unhandled-internal-query
        source: serf/serf.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server.serf.lan: serf: reply for non-running query (LTime: 10s, ID: 7) From: n2', means: 'symptom Symptom:noise'}]
      - text: 'query reply ID mismatch (Local: {}, Response: {})'
        sign: noise
        note: *unhandled-internal-query
        source: serf/serf.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server.serf.lan: serf: query reply ID mismatch (Local: 7, Response: 7)', means: 'symptom Symptom:noise'}]
      - text: Unknown event to snapshot
        sign: noise
        note: *unhandled-internal-query
        source: serf/snapshot.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: Unknown event to snapshot: x1', means: 'symptom Symptom:noise'}]
      - text: No keyring to modify (encryption not enabled)
        sign: unknown_error
        quote: true
        note: &no-keyring-modify A gossip keyring command failed on this agent. List the keys of all agents before you remove the old one.
        source: serf/internal_query.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: No keyring to modify (encryption not enabled)', means: 'symptom Text:"No keyring to modify (encryption not enabled)" Symptom:unknown_error'}]
      - text: 'Failed to install key: {err}'
        sign: unknown_error
        cases: *other-error
        note: *no-keyring-modify
        source: serf/internal_query.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: Failed to install key: internal error', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: 'Failed to write keyring file: {err}'
        sign: unknown_error
        cases: *other-error
        note: *no-keyring-modify
        source: serf/internal_query.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: Failed to write keyring file: permission denied', means: 'symptom Text:"permission denied" Symptom:unknown_error unclear'}]
      - text: 'Failed to change primary key: {err}'
        sign: unknown_error
        cases: *other-error
        note: *no-keyring-modify
        source: serf/internal_query.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: Failed to change primary key: internal error', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: 'Failed to remove key: {err}'
        sign: unknown_error
        cases: *other-error
        note: *no-keyring-modify
        source: serf/internal_query.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: Failed to remove key: internal error', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: Keyring is empty (encryption not enabled)
        sign: unknown_error
        quote: true
        note: *no-keyring-modify
        source: serf/internal_query.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: Keyring is empty (encryption not enabled)', means: 'symptom Text:"Keyring is empty (encryption not enabled)" Symptom:unknown_error'}]
      # serf's snapshot is a list of known agents, not a Raft snapshot.
      - text: 'failed to flush leave to snapshot: {err}'
        sign: unknown_error
        cases: *other-error
        note: &flush-leave-snapshot The gossip snapshot, which lists the other agents, could not be written. It is not a Raft snapshot, but is usually on the same disk.
        source: serf/snapshot.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: failed to flush leave to snapshot: input/output error', means: 'symptom Text:"input/output error" Symptom:unknown_error disk_broken'}]
      - text: 'failed to sync leave to snapshot: {err}'
        sign: unknown_error
        cases: *other-error
        note: *flush-leave-snapshot
        source: serf/snapshot.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: failed to sync leave to snapshot: input/output error', means: 'symptom Text:"input/output error" Symptom:unknown_error disk_broken'}]
      - text: 'failed to flush snapshot: {err}'
        sign: unknown_error
        cases: *other-error
        note: *flush-leave-snapshot
        source: serf/snapshot.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: failed to flush snapshot: input/output error', means: 'symptom Text:"input/output error" Symptom:unknown_error disk_broken'}]
      - text: 'failed to sync snapshot: {err}'
        sign: unknown_error
        cases: *other-error
        note: *flush-leave-snapshot
        source: serf/snapshot.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: failed to sync snapshot: input/output error', means: 'symptom Text:"input/output error" Symptom:unknown_error disk_broken'}]
      - text: 'Failed to update snapshot: {err}'
        sign: unknown_error
        cases: *other-error
        note: *flush-leave-snapshot
        source: serf/snapshot.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: Failed to update snapshot: input/output error', means: 'symptom Text:"input/output error" Symptom:unknown_error disk_broken'}]
      - text: 'Compaction failed, will reattempt after {}: {err}'
        sign: unknown_error
        cases: *other-error
        note: *flush-leave-snapshot
        source: serf/snapshot.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent.server.serf.lan: serf: Compaction failed, will reattempt after 10s: input/output error', means: 'symptom Text:"input/output error" Symptom:unknown_error disk_broken'}]
      - text: Failed to parse address
        sign: noise
        note: &parse-address A line in the gossip snapshot, which lists the other agents, is skipped. At worst, this agent needs its join addresses to find them.
        source: serf/snapshot.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server.serf.lan: serf: Failed to parse address: x1', means: 'symptom Symptom:noise'}]
      - text: 'Failed to convert clock time: {err}'
        sign: noise
        note: *parse-address
        source: serf/snapshot.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server.serf.lan: serf: Failed to convert clock time: invalid data', means: 'symptom Text:"invalid data" Symptom:noise unclear'}]
      - text: 'Failed to convert event clock time: {err}'
        sign: noise
        note: *parse-address
        source: serf/snapshot.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server.serf.lan: serf: Failed to convert event clock time: invalid data', means: 'symptom Text:"invalid data" Symptom:noise unclear'}]
      - text: 'Failed to convert query clock time: {err}'
        sign: noise
        note: *parse-address
        source: serf/snapshot.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server.serf.lan: serf: Failed to convert query clock time: invalid data', means: 'symptom Text:"invalid data" Symptom:noise unclear'}]
      - text: Unrecognized snapshot line
        sign: noise
        note: *parse-address
        source: serf/snapshot.go serf v0.10.2
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent.server.serf.lan: serf: Unrecognized snapshot line: x1', means: 'symptom Symptom:noise'}]

  - name: Consul banner
    doc: the version that Consul prints at startup.
    family: hashicorp/raft
    rules:
      - text: "Version: '{version}'"
        sign: settings
        source: command/agent/agent.go v1.22.0
        samples: [{line: "           Version: '1.22.0'", means: 'symptom Symptom:settings'}]

harmless:
  - text: 'Refuting a {} message'
    when: rarely
    why: a gossip probe was missed, and this agent announces that it is alive
    unless: it repeats, which indicates packet loss or CPU starvation
  - text: over TCP but UDP probes failed
    when: passing
    why: gossip falls back to TCP, and Raft does not use UDP
    unless: it continues, which means that a firewall drops UDP on the gossip port
  - text: Shutdown without a Leave
    when: always
    why: a server that shuts down remains a member, so that it can come back as a voter
    unless: the server is permanently lost but still a voter
