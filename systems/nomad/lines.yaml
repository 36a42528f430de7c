# yaml-language-server: $schema=../../docs/lines.schema.json
# The lines that Nomad shares with Consul are in ../consul/lines.yaml.
shared:
  # A line that says nothing about Raft, unless its error does.
  harmless: &harmless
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
  - name: Nomad server
    doc: the warnings and errors of Nomad's servers about membership, the RPC port, the state machine, startup and shutdown.
    family: hashicorp/raft
    applies:
      - {logger: [nomad, 'nomad.{}', agent, agent.joiner]}
    keys: {error: err, err: err}
    rules:
      # Startup, reload and shutdown.
      - text: using deprecated retry_join fields. Upgrade configuration to use server_join
        sign: noise
        note: The join settings use a deprecated format. They still work.
        source: command/agent/command.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  agent: using deprecated retry_join fields. Upgrade configuration to use server_join', means: 'symptom Symptom:noise'}]
      - text: failed to reload the config
        sign: unknown_error
        cases: *elsewhere
        note: &reload-config A reload failed, so some or all of the old settings remain in effect. Correct them before the next restart.
        source: command/agent/command.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent: failed to reload the config: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to convert server config
        sign: unknown_error
        cases: *elsewhere
        note: *reload-config
        source: command/agent/command.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent: failed to convert server config: error="invalid data"', means: 'symptom Text:"invalid data" Symptom:unknown_error unclear'}]
      - text: reloading server config failed
        sign: unknown_error
        cases: *elsewhere
        note: *reload-config
        source: command/agent/command.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent: reloading server config failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to convert client config
        sign: unknown_error
        cases: *elsewhere
        note: *reload-config
        source: command/agent/command.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent: failed to convert client config: error="invalid data"', means: 'symptom Text:"invalid data" Symptom:unknown_error unclear'}]
      - text: failed to finalize client config
        sign: unknown_error
        cases: *elsewhere
        note: *reload-config
        source: command/agent/command.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent: failed to finalize client config: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: reloading client config failed
        sign: unknown_error
        cases: *elsewhere
        note: *reload-config
        source: command/agent/command.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent: reloading client config failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: reloading config failed
        sign: unknown_error
        cases: *elsewhere
        note: *reload-config
        source: command/agent/command.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent: reloading config failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: unable to reload configuration due to uninitialized rpc listener
        sign: unknown_error
        quote: true
        note: *reload-config
        source: nomad/server.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  nomad: unable to reload configuration due to uninitialized rpc listener', means: 'symptom Text:"unable to reload configuration due to uninitialized rpc listener" Symptom:unknown_error'}]
      - text: unable to create TLS configuration
        sign: unknown_error
        cases: *elsewhere
        note: *reload-config
        source: nomad/server.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: unable to create TLS configuration: error="tls: bad certificate"', means: 'symptom Text:"tls: bad certificate" Symptom:unknown_error unclear'}]
      - text: unable to reset TLS context
        sign: unknown_error
        cases: *elsewhere
        note: *reload-config
        source: nomad/server.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: unable to reset TLS context: error="tls: bad certificate"', means: 'symptom Text:"tls: bad certificate" Symptom:unknown_error unclear'}]
      - text: unable to close rpc listener
        sign: unknown_error
        cases: *elsewhere
        note: *reload-config
        source: nomad/server.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: unable to close rpc listener: error="listen tcp 10.0.0.1:8201: bind: address already in use"', means: 'symptom Text:"listen tcp 10.0.0.1:8201: bind: address already in use" Symptom:unknown_error unclear'}]
      - text: error checking whether to reload TLS configuration
        sign: unknown_error
        cases: *elsewhere
        note: *reload-config
        source: nomad/server.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: error checking whether to reload TLS configuration: error="tls: bad certificate"', means: 'symptom Text:"tls: bad certificate" Symptom:unknown_error unclear'}]
      - text: error reloading server TLS configuration
        sign: unknown_error
        cases: *elsewhere
        note: *reload-config
        source: nomad/server.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: error reloading server TLS configuration: error="tls: bad certificate"', means: 'symptom Text:"tls: bad certificate" Symptom:unknown_error unclear'}]
      - text: error reloading license
        sign: unknown_error
        cases: *elsewhere
        note: *reload-config
        source: nomad/server.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: error reloading license: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to start workers
        sign: died
        what: start
        source: nomad/server.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to start workers: error="internal error"', means: 'symptom Text:"internal error" Symptom:died unclear What:start'}]
      - text: failed to create server consul syncer
        sign: died
        what: start
        source: nomad/server.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to create server consul syncer: error="internal error"', means: 'symptom Text:"internal error" Symptom:died unclear What:start'}]
      - text: failed to create deployment watcher
        sign: died
        what: start
        source: nomad/server.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to create deployment watcher: error="internal error"', means: 'symptom Text:"internal error" Symptom:died unclear What:start'}]
      - text: failed to create volume watcher
        sign: died
        what: start
        source: nomad/server.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to create volume watcher: error="internal error"', means: 'symptom Text:"internal error" Symptom:died unclear What:start'}]
      - text: failed to initialize TLS listener
        sign: unknown_error
        note: The server could not open its RPC port, which Raft uses too.
        source: nomad/server.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to initialize TLS listener: error="listen tcp 10.0.0.1:8201: bind: address already in use"', means: 'symptom Text:"listen tcp 10.0.0.1:8201: bind: address already in use" Symptom:unknown_error port_in_use'}]
      - text: failed to leave Serf cluster
        sign: unknown_error
        cases: *other-error
        note: The server is leaving, but could not announce it. The others may list it as failed, and it may remain a voter.
        source: nomad/server.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to leave Serf cluster: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: no enabled schedulers
        sign: noise
        note: This server is configured to run no schedulers. It still votes and can be the leader.
        source: nomad/server.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  nomad: no enabled schedulers', means: 'symptom Symptom:noise'}]
      # Members.
      - text: discovering join addresses failed
        sign: unknown_error
        cases: *elsewhere
        note: &discovering-join-addresses Other servers could not be looked up in Consul or at the cloud provider, and the lookup is retried. The error comes from that service, and matters only for a server that has not joined yet.
        source: command/agent/retry_join.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] agent: discovering join addresses failed: join_config=x1 error="context deadline exceeded"', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error unclear'}]
      - text: failed to query Nomad service in Consul datacenter
        sign: unknown_error
        cases: *elsewhere
        note: *discovering-join-addresses
        source: nomad/server.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  nomad: failed to query Nomad service in Consul datacenter: service_name=n2 dc=dc2 error="context deadline exceeded"', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error unclear'}]
      - text: error looking up Nomad servers in Consul
        sign: unknown_error
        cases: *elsewhere
        note: *discovering-join-addresses
        source: nomad/server.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: error looking up Nomad servers in Consul: error="context deadline exceeded"', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error unclear'}]
      - text: could not remove failed server
        sign: unknown_error
        cases: *other-error
        note: Autopilot could not force a failed server out of gossip, so that server may remain in the member list.
        source: nomad/autopilot.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: could not remove failed server: server=n2 error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: Error parsing autopilot state
        sign: unknown_error
        cases: *other-error
        note: A request for the servers' health could not be served.
        source: nomad/autopilot.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: Error parsing autopilot state: error="invalid data"', means: 'symptom Text:"invalid data" Symptom:unknown_error unclear'}]
      - text: failed to get raft configuration
        sign: unknown_error
        cases: *other-error
        note: The Raft configuration could not be read, so a membership change is not made.
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to get raft configuration: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to get autopilot config
        sign: unknown_error
        cases: *other-error
        note: &get-autopilot-config The leader could not read or store autopilot's configuration. Until it can, dead servers may not be removed and new ones may not be promoted.
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to get autopilot config: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to initialize config
        sign: unknown_error
        cases: *other-error
        note: *get-autopilot-config
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to initialize config: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed applying AutoPilot configuration
        sign: unknown_error
        cases: *other-error
        note: *get-autopilot-config
        source: nomad/operator_endpoint.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed applying AutoPilot configuration: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: can't initialize until all servers are above minimum version
        sign: noise
        note: &can-t-initialize A feature waits until all servers run a version that supports it. That is normal during an upgrade.
        source: nomad/leader.go v2.0.5
        samples: [{line: "2025-10-20T12:00:00.250Z [WARN]  nomad: can't initialize until all servers are above minimum version: min_version=1.9.0", means: 'symptom Symptom:noise'}]
      - text: can't initialize scheduler config until all servers are above minimum version
        sign: noise
        note: *can-t-initialize
        source: nomad/leader.go v2.0.5
        samples: [{line: "2025-10-20T12:00:00.250Z [WARN]  nomad: can't initialize scheduler config until all servers are above minimum version: min_version=1.9.0", means: 'symptom Symptom:noise'}]
      - text: 'not all servers are >={}; initializing legacy keyring'
        sign: noise
        note: *can-t-initialize
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  nomad: not all servers are >="1.9.0"; initializing legacy keyring', means: 'symptom Symptom:noise'}]
      - text: cannot initialize cluster ID until all servers are above minimum version
        sign: noise
        note: *can-t-initialize
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  nomad: cannot initialize cluster ID until all servers are above minimum version: min_version=1.9.0', means: 'symptom Symptom:noise'}]
      - text: unhandled serf event
        sign: noise
        note: &unhandled-serf-event A gossip event or member that does not belong to a Nomad server is ignored.
        source: nomad/serf.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  nomad: unhandled serf event: event=x1', means: 'symptom Symptom:noise'}]
      - text: non-server in gossip pool
        sign: noise
        note: *unhandled-serf-event
        source: nomad/serf.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  nomad: non-server in gossip pool: member=n2', means: 'symptom Symptom:noise'}]
      - text: error resolving TCP address for server
        sign: unknown_error
        cases: *other-error
        note: Autopilot cannot resolve the address of a server, so it counts that server as unhealthy.
        source: nomad/stats_fetcher.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  nomad: error resolving TCP address for server: address=10.0.0.2:8300 error="lookup n2: no such host"', means: 'symptom Text:"lookup n2: no such host" Symptom:unknown_error unclear'}]
      # The server port.
      - text: rejecting client for exceeding maximum RPC connections
        sign: unknown_error
        quote: true
        note: &rejecting-client-exceeding One address has more connections open than the limit allows. The limit also applies to other servers, and to all clients behind one proxy.
        source: nomad/rpc.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.rpc: rejecting client for exceeding maximum RPC connections: remote_addr=10.0.0.2:8300 limit=7', means: 'symptom Text:"rejecting client for exceeding maximum RPC connections" Symptom:unknown_error'}]
      - text: rejecting client for exceeding maximum streaming RPC connections
        sign: unknown_error
        quote: true
        note: *rejecting-client-exceeding
        source: nomad/rpc.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.rpc: rejecting client for exceeding maximum streaming RPC connections: remote_addr=10.0.0.2:8300 stream_limit=7', means: 'symptom Text:"rejecting client for exceeding maximum streaming RPC connections" Symptom:unknown_error'}]
      - text: TLS connection attempting to establish inner TLS connection
        sign: unknown_error
        quote: true
        note: A client started TLS inside a TLS connection, which agents never do. A proxy in between may be adding TLS.
        source: nomad/rpc.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.rpc: TLS connection attempting to establish inner TLS connection: remote_addr=10.0.0.2:8300', means: 'symptom Text:"TLS connection attempting to establish inner TLS connection" Symptom:unknown_error'}]
      - text: expected TLS connection
        sign: unknown_error
        quote: true
        note: &expected-tls-connection A connection on the RPC port could not be set up, and is closed.
        source: nomad/rpc.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.rpc: expected TLS connection: got=x1', means: 'symptom Text:"expected TLS connection" Symptom:unknown_error'}]
      - text: multiplex failed to create yamux server
        sign: unknown_error
        cases: *other-error
        note: *expected-tls-connection
        source: nomad/rpc.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.rpc: multiplex failed to create yamux server: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: multiplex_v2 failed to create yamux server
        sign: unknown_error
        cases: *other-error
        note: *expected-tls-connection
        source: nomad/rpc.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.rpc: multiplex_v2 failed to create yamux server: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: multiplex_v2 unrecognized first RPC byte
        sign: unknown_error
        quote: true
        note: *expected-tls-connection
        source: nomad/rpc.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.rpc: multiplex_v2 unrecognized first RPC byte: byte=7', means: 'symptom Text:"multiplex_v2 unrecognized first RPC byte" Symptom:unknown_error'}]
      - text: multiplex conn accept failed
        sign: noise
        note: &multiplex-conn-accept A multiplexed connection from an agent or server broke, which is normal when that side shuts down. It then reconnects.
        source: nomad/rpc.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.rpc: multiplex conn accept failed: error="read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout"', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout" Symptom:noise timed_out'}]
      - text: multiplex_v2 conn accept failed
        sign: noise
        note: *multiplex-conn-accept
        source: nomad/rpc.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.rpc: multiplex_v2 conn accept failed: error="read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout"', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout" Symptom:noise timed_out'}]
      - text: multiplex_v2 failed to read first byte
        sign: noise
        note: *multiplex-conn-accept
        source: nomad/rpc.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.rpc: multiplex_v2 failed to read first byte: error="read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout"', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout" Symptom:noise timed_out'}]
      - text: RPC error
        sign: unknown_error
        cases: *other-error
        note: &rpc A request on the server port could not be read or responded to, and its connection is closed. The client retries. Raft has its own connections.
        source: nomad/rpc.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.rpc: RPC error: error="read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout" connection=x1', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout" Symptom:unknown_error unclear'}]
      - text: streaming RPC error
        sign: unknown_error
        cases: *other-error
        note: *rpc
        source: nomad/rpc.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.rpc: streaming RPC error: error="read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout" connection=x1', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout" Symptom:unknown_error unclear'}]
      - text: no path found to region
        sign: unknown_error
        quote: true
        note: A request is for a region in which this server knows no servers. Check the region in the request, and the federation.
        source: nomad/rpc.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  nomad.rpc: no path found to region: region=eu', means: 'symptom Text:"no path found to region" Symptom:unknown_error'}]
      # The leader's own work.
      - text: failed to fetch namespaces from authoritative region
        sign: unknown_error
        cases: *elsewhere
        note: &fetch-namespaces-from Replication from the authoritative region failed, and is retried. The error may come from that region. Raft in this region does not depend on it.
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to fetch namespaces from authoritative region: error="context deadline exceeded"', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error unclear'}]
      - text: failed to fetch node pools from authoritative region
        sign: unknown_error
        cases: *elsewhere
        note: *fetch-namespaces-from
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to fetch node pools from authoritative region: error="context deadline exceeded"', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error unclear'}]
      - text: failed to fetch policies from authoritative region
        sign: unknown_error
        cases: *elsewhere
        note: *fetch-namespaces-from
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to fetch policies from authoritative region: error="context deadline exceeded"', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error unclear'}]
      - text: failed to fetch tokens from authoritative region
        sign: unknown_error
        cases: *elsewhere
        note: *fetch-namespaces-from
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to fetch tokens from authoritative region: error="context deadline exceeded"', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error unclear'}]
      - text: failed to fetch ACL Roles from authoritative region
        sign: unknown_error
        cases: *elsewhere
        note: *fetch-namespaces-from
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to fetch ACL Roles from authoritative region: error="context deadline exceeded"', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error unclear'}]
      - text: failed to fetch ACL auth-methods from authoritative region
        sign: unknown_error
        cases: *elsewhere
        note: *fetch-namespaces-from
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to fetch ACL auth-methods from authoritative region: error="context deadline exceeded"', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error unclear'}]
      - text: failed to fetch ACL binding rules from authoritative region
        sign: unknown_error
        cases: *elsewhere
        note: *fetch-namespaces-from
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to fetch ACL binding rules from authoritative region: error="context deadline exceeded"', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error unclear'}]
      - text: failed to delete namespaces
        sign: unknown_error
        cases: *other-error
        note: &delete-namespaces The leader could not store what it replicated from the authoritative region, and retries.
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to delete namespaces: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to update namespaces
        sign: unknown_error
        cases: *other-error
        note: *delete-namespaces
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to update namespaces: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to delete node pools
        sign: unknown_error
        cases: *other-error
        note: *delete-namespaces
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to delete node pools: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to update node pools
        sign: unknown_error
        cases: *other-error
        note: *delete-namespaces
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to update node pools: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to delete policies
        sign: unknown_error
        cases: *other-error
        note: *delete-namespaces
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to delete policies: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to update policies
        sign: unknown_error
        cases: *other-error
        note: *delete-namespaces
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to update policies: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to delete tokens
        sign: unknown_error
        cases: *other-error
        note: *delete-namespaces
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to delete tokens: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to update tokens
        sign: unknown_error
        cases: *other-error
        note: *delete-namespaces
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to update tokens: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to delete ACL roles
        sign: unknown_error
        cases: *other-error
        note: *delete-namespaces
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to delete ACL roles: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to update ACL roles
        sign: unknown_error
        cases: *other-error
        note: *delete-namespaces
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to update ACL roles: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to delete ACL auth-methods
        sign: unknown_error
        cases: *other-error
        note: *delete-namespaces
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to delete ACL auth-methods: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to update ACL auth-methods
        sign: unknown_error
        cases: *other-error
        note: *delete-namespaces
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to update ACL auth-methods: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to delete ACL binding rules
        sign: unknown_error
        cases: *other-error
        note: *delete-namespaces
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to delete ACL binding rules: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to update ACL binding rules
        sign: unknown_error
        cases: *other-error
        note: *delete-namespaces
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to update ACL binding rules: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to add job to periodic dispatcher
        sign: unknown_error
        cases: *other-error
        note: &add-job-periodic A periodic job could not be scheduled after a leader change.
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to add job to periodic dispatcher: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to determine next periodic launch for job
        sign: unknown_error
        cases: *other-error
        note: *add-job-periodic
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to determine next periodic launch for job: job=x1 error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: force run of periodic job failed
        sign: unknown_error
        cases: *other-error
        note: *add-job-periodic
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: force run of periodic job failed: job=x1 error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: eval reached delivery limit, marking as failed
        sign: unknown_error
        quote: true
        note: The schedulers did not finish an evaluation in several attempts, and a later one replaces it. This affects one job.
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  nomad: eval reached delivery limit, marking as failed: eval=x1', means: 'symptom Text:"eval reached delivery limit, marking as failed" Symptom:unknown_error'}]
      - text: failed to update failed eval and create a follow-up
        sign: unknown_error
        cases: *other-error
        note: &update-eval-and The leader could not clean up failed or redundant evaluations.
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to update failed eval and create a follow-up: eval=x1 error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to read job for eval
        sign: unknown_error
        cases: *other-error
        note: *update-eval-and
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to read job for eval: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to update duplicate evals
        sign: unknown_error
        cases: *other-error
        note: *update-eval-and
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to update duplicate evals: evals=x1 error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: eval cancel failed
        sign: unknown_error
        cases: *other-error
        note: *update-eval-and
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  nomad: eval cancel failed: error="internal error" method=x1', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to determine state store's index
        sign: unknown_error
        cases: *other-error
        note: &determine-state-store The server could not read its in-memory state. A healthy server does not log this.
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to determine state store''s index: error="input/output error"', means: 'symptom Text:"input/output error" Symptom:unknown_error disk_broken'}]
      - text: failed to get state
        sign: unknown_error
        cases: *other-error
        note: *determine-state-store
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to get state: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to get job summaries
        sign: unknown_error
        cases: *other-error
        note: *determine-state-store
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to get job summaries: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: error getting job for summary
        sign: unknown_error
        cases: *other-error
        note: *determine-state-store
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: error getting job for summary: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to get job statuses
        sign: unknown_error
        cases: *other-error
        note: *determine-state-store
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to get job statuses: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to get scheduler config
        sign: unknown_error
        cases: *other-error
        note: *determine-state-store
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to get scheduler config: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to get cluster ID
        sign: unknown_error
        cases: *other-error
        note: *determine-state-store
        source: nomad/server.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to get cluster ID: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to get active key
        sign: unknown_error
        cases: *other-error
        note: &get-active-key The leader could not create the first encryption key, without which variables and workload identities do not work.
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to get active key: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: could not initialize keyring
        sign: unknown_error
        cases: *other-error
        note: *get-active-key
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: could not initialize keyring: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: could not add initial key to keyring
        sign: unknown_error
        cases: *other-error
        note: *get-active-key
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: could not add initial key to keyring: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to create cluster ID
        sign: unknown_error
        cases: *other-error
        note: &create-cluster-id The leader could not store a cluster setting.
        source: nomad/leader.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed to create cluster ID: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed applying Scheduler configuration
        sign: unknown_error
        cases: *other-error
        note: *create-cluster-id
        source: nomad/operator_endpoint.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad: failed applying Scheduler configuration: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: 'unexpected node port collision, refer to https://developer.hashicorp.com/nomad/s/port-plan-failure'
        sign: unknown_error
        quote: true
        note: The scheduler found a port allocated twice on a client, and may place nothing there. Raft is not affected.
        source: nomad/server.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  nomad: unexpected node port collision, refer to https://developer.hashicorp.com/nomad/s/port-plan-failure for more information: node_id=n2 reason=x1 event=x1', means: 'symptom Text:"unexpected node port collision, refer to https://developer.hashicorp.com/nomad/s/port-plan-failure for more information" Symptom:unknown_error'}]
      # The state machine.
      - text: token did not exist during node drain update
        sign: unknown_error
        quote: true
        note: A node drain was not applied on this server, so its state may differ from that of the others.
        source: nomad/fsm.go v1.7.6
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: token did not exist during node drain update', means: 'symptom Text:"token did not exist during node drain update" Symptom:unknown_error'}]
      - text: ClusterSetMetadata failed
        sign: unknown_error
        cases: *other-error
        note: &clustersetmetadata The state machine rejected a committed request, and the caller receives the error. Raft is not affected. Investigate if only some of the servers log it.
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: ClusterSetMetadata failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: UpsertNode failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: UpsertNode failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: DeleteNode failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: DeleteNode failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: UpdateNodeStatus failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: UpdateNodeStatus failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: looking up node failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: looking up node failed: node_id=n2 error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: apply drain update failed to lookup node
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: apply drain update failed to lookup node: node_id=n2 error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: UpdateNodeDrain failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: UpdateNodeDrain failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: apply batch drain update failed to lookup node
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: apply batch drain update failed to lookup node: node_id=n2 error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: BatchUpdateNodeDrain failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: BatchUpdateNodeDrain failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: UpdateNodeEligibility failed to lookup node
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: UpdateNodeEligibility failed to lookup node: node_id=n2 error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: UpdateNodeEligibility failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: UpdateNodeEligibility failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: UpsertNodePool failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: UpsertNodePool failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: DeleteNodePools failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: DeleteNodePools failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to check idempotency token
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: failed to check idempotency token: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: UpsertJob failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: UpsertJob failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: periodicDispatcher.Add failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: periodicDispatcher.Add failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: PeriodicLaunchByID failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: PeriodicLaunchByID failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: UpsertPeriodicLaunch failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: UpsertPeriodicLaunch failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: JobByID lookup for parent failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: JobByID lookup for parent failed: parent_id=n2 namespace=n2 error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: LaunchTime failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: LaunchTime failed: job=x1 error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: deregistering job failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: deregistering job failed: error="internal error" job=x1 namespace=n2', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: UpsertEvals failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: UpsertEvals failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: DeleteEvalsByFilter failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: DeleteEvalsByFilter failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: DeleteEval failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: DeleteEval failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: UpdateAllocFromClient failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: UpdateAllocFromClient failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: looking up quota associated with alloc failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: looking up quota associated with alloc failed: alloc_id=n2 error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: looking up followup eval failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: looking up followup eval failed: eval_id=n2 error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: UpdateAllocsDesiredTransitions failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: UpdateAllocsDesiredTransitions failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to add node events
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: failed to add node events: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: UpsertDeploymentStatusUpdate failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: UpsertDeploymentStatusUpdate failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: UpsertDeploymentPromotion failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: UpsertDeploymentPromotion failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: UpsertDeploymentAllocHealth failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: UpsertDeploymentAllocHealth failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: DeleteDeployment failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: DeleteDeployment failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: UpdateJobVersionTag failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: UpdateJobVersionTag failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: UpdateJobStability failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: UpdateJobStability failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: UpsertACLPolicies failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: UpsertACLPolicies failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: DeleteACLPolicies failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: DeleteACLPolicies failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: UpsertACLTokens failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: UpsertACLTokens failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: DeleteACLTokens failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: DeleteACLTokens failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: BootstrapACLToken failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: BootstrapACLToken failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: UpsertOneTimeToken failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: UpsertOneTimeToken failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: DeleteOneTimeTokens failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: DeleteOneTimeTokens failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: ExpireOneTimeTokens failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: ExpireOneTimeTokens failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: CSIVolumeRegister failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: CSIVolumeRegister failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: CSIVolumeDeregister failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: CSIVolumeDeregister failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: CSIVolumeClaim for batch failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: CSIVolumeClaim for batch failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: CSIVolumeClaim failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: CSIVolumeClaim failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: DeleteCSIPlugin failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: DeleteCSIPlugin failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: namespace lookup failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: namespace lookup failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: UpsertNamespaces failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: UpsertNamespaces failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: DeleteNamespaces failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: DeleteNamespaces failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: UpsertScalingEvent failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: UpsertScalingEvent failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: UpsertServiceRegistrations failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: UpsertServiceRegistrations failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: DeleteServiceRegistrationByID failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: DeleteServiceRegistrationByID failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: DeleteServiceRegistrationByNodeID failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: DeleteServiceRegistrationByNodeID failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: UpsertACLRoles failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: UpsertACLRoles failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: DeleteACLRolesByID failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: DeleteACLRolesByID failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: UpsertACLAuthMethods failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: UpsertACLAuthMethods failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: DeleteACLAuthMethods failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: DeleteACLAuthMethods failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: UpsertACLBindingRules failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: UpsertACLBindingRules failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: DeleteACLBindingRules failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: DeleteACLBindingRules failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: Invalid variable operation
        sign: unknown_error
        quote: true
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  nomad.fsm: Invalid variable operation: operation=x1', means: 'symptom Text:"Invalid variable operation" Symptom:unknown_error'}]
      - text: UpsertWrappedRootKeys failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: UpsertWrappedRootKeys failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: DeleteWrappedRootKeys failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: DeleteWrappedRootKeys failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: UpsertHostVolumes failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: UpsertHostVolumes failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: DeleteHostVolumes failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: DeleteHostVolumes failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: DeleteTaskGroupHostVolumeClaim failed
        sign: unknown_error
        cases: *other-error
        note: *clustersetmetadata
        source: nomad/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] nomad.fsm: DeleteTaskGroupHostVolumeClaim failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: 'failed to apply log; loading Enterprise data-dir in OSS binary?'
        sign: unknown_error
        quote: true
        note: A tool that reads a data directory found an entry that its edition does not know.
        source: helper/raftutil/fsm.go v2.0.5
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  nomad.fsm: failed to apply log; loading Enterprise data-dir in OSS binary?: index=7', means: 'symptom Text:"failed to apply log; loading Enterprise data-dir in OSS binary?" Symptom:unknown_error'}]

  - name: Nomad banner
    doc: the version that Nomad prints at startup. Other programs print the same words, so the line is not evidence of Raft.
    family: hashicorp/raft
    applies:
      - {message: ['Version: {:int}.{:int}.{:int}', 'Version: {:int}.{:int}.{:int}+ent']}
    rules:
      - text: 'Version: {version:name}'
        sign: other
        source: command/agent/command.go v2.0.5
        samples: [{line: '               Version: 2.0.5', means: 'symptom Symptom:other'}]
