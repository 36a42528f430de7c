# yaml-language-server: $schema=../../docs/lines.schema.json
# The lines about joining and unsealing that decide most answers are in ../consul/lines.yaml.
shared:
  # Errors that come from Raft, whatever was being done.
  leader-errors:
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
  - name: Vault and OpenBao
    doc: the warnings and errors of Vault and OpenBao about Raft storage, the cluster port, the active role and the seal.
    family: hashicorp/raft
    applies:
      - {logger: [core, 'core.{}', 'storage.raft{}', 'ha.raft{}', autoseal, system, 'secrets.system.{}']}
      - {logger: '', envelope: [hclog]}
    keys: {error: err, err: err}
    rules:
      # Startup.
      - text: storage migration check error
        sign: unknown_error
        cases: *elsewhere
        note: Vault cannot read its storage at startup, and retries every two seconds. It does not start until that succeeds.
        source: command/server.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  storage migration check error: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: error configuring seal
        sign: unknown_error
        cases: *elsewhere
        note: One of several seals could not be set up. Vault continues if another one works.
        source: command/server.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] error configuring seal: name=n2 err="request to the key service failed"', means: 'symptom Text:"request to the key service failed" Symptom:unknown_error unclear'}]
      - text: 'no `api_addr` value specified in config or in'
        sign: noise
        note: Vault guesses the address to which standbys redirect clients. Raft uses cluster_addr instead.
        source: command/server.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  no `api_addr` value specified in config or in VAULT_API_ADDR; falling back to detection if possible, but this value should be manually set', means: 'symptom Symptom:noise'}]
      - text: raft_log_verification_interval is less than the minimum allowed, using default instead
        sign: noise
        note: &raft-log-verification A setting has an invalid value, so its default is used.
        source: physical/raft/config.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  storage.raft: raft_log_verification_interval is less than the minimum allowed, using default instead: given=10s minimum=10s default=10s', means: 'symptom Symptom:noise'}]
      - text: 'failed to parse VAULT_RAFT_MAX_BATCH_ENTRIES as an integer > 0. Using default value.'
        sign: noise
        note: *raft-log-verification
        source: physical/raft/raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  storage.raft: failed to parse VAULT_RAFT_MAX_BATCH_ENTRIES as an integer > 0. Using default value.: env_val=x1 default_used=7', means: 'symptom Symptom:noise'}]
      - text: 'failed to parse VAULT_RAFT_MAX_BATCH_SIZE_BYTES as an integer > 0. Using default value.'
        sign: noise
        note: *raft-log-verification
        source: physical/raft/raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  storage.raft: failed to parse VAULT_RAFT_MAX_BATCH_SIZE_BYTES as an integer > 0. Using default value.: env_val=x1 default_used=7', means: 'symptom Symptom:noise'}]
      - text: vault grpc max streams override must be an uint32 integer
        sign: noise
        note: *raft-log-verification
        source: vault/cluster/cluster.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core.cluster-listener: vault grpc max streams override must be an uint32 integer: value=x1', means: 'symptom Symptom:noise'}]
      - text: invalid log_requests_level
        sign: noise
        note: *raft-log-verification
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: invalid log_requests_level: level=x1', means: 'symptom Symptom:noise'}]
      - text: invalid value for VAULT_POSTUNSEAL_FUNC_CURRENCY, must be a positive integer
        sign: noise
        note: *raft-log-verification
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: invalid value for VAULT_POSTUNSEAL_FUNC_CURRENCY, must be a positive integer: error="internal error" value=x1', means: 'symptom Text:"internal error" Symptom:noise unclear'}]
      - text: Error parsing the environment variable VAULT_DISABLE_USER_LOCKOUT
        sign: noise
        note: *raft-log-verification
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: Error parsing the environment variable VAULT_DISABLE_USER_LOCKOUT: error="invalid data"', means: 'symptom Text:"invalid data" Symptom:noise unclear'}]
      - text: invalid value for BAO_POSTUNSEAL_FUNC_CURRENCY, must be a positive integer
        sign: noise
        note: *raft-log-verification
        source: vault/core.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: invalid value for BAO_POSTUNSEAL_FUNC_CURRENCY, must be a positive integer: error="internal error" value=x1', means: 'symptom Text:"internal error" Symptom:noise unclear'}]
      - text: raft FSM db file has wider permissions than needed
        sign: noise
        note: Other users on the machine can read the database file. Vault still works.
        source: physical/raft/fsm.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  storage.raft: raft FSM db file has wider permissions than needed: needed=x1 existing=x1', means: 'symptom Symptom:noise'}]
      - text: the MAP_POPULATE mmap flag has not been set before opening the
        sign: noise
        note: The database is not preloaded into memory, so startup may take longer.
        source: physical/raft/fsm.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  storage.raft: the MAP_POPULATE mmap flag has not been set before opening the FSM database. This may be due to the database file being larger than the available memory on the system, or due to the VAULT_RAFT_DISABLE_MAP_POPULATE environment variable being set. As a result, Vault may be slower to start up.', means: 'symptom Symptom:noise'}]
      - text: raft is configured to use raft-wal for storage but existing raft.db detected. raft-wal config will be ignored.
        sign: noise
        note: The server keeps its existing BoltDB log. The WAL backend is used only by a server that starts without one.
        source: physical/raft/raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  storage.raft: raft is configured to use raft-wal for storage but existing raft.db detected. raft-wal config will be ignored.', means: 'symptom Symptom:noise'}]
      - text: configuration for a Vault Enterprise feature has been ignored
        sign: noise
        note: &configuration-vault-enterprise A notice about how a setting is applied. It does not affect Raft.
        source: physical/raft/raft_util_stubs_oss.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  storage.raft: configuration for a Vault Enterprise feature has been ignored: field=x1', means: 'symptom Symptom:noise'}]
      - text: development cluster setting in config does not match that of the primary
        sign: noise
        note: *configuration-vault-enterprise
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: development cluster setting in config does not match that of the primary, updating to follow the primary config setting', means: 'symptom Symptom:noise'}]
      - text: disabling entities for local auth mounts through env var
        sign: noise
        note: *configuration-vault-enterprise
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: disabling entities for local auth mounts through env var: env=x1', means: 'symptom Symptom:noise'}]
      - text: failed to establish HCP connection
        sign: unknown_error
        cases: *elsewhere
        note: &establish-hcp-connection A service outside the cluster could not be reached. Raft does not depend on it.
        source: command/server.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] failed to establish HCP connection: error="context deadline exceeded"', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error unclear'}]
      - text: failed to re-download plugins
        sign: unknown_error
        cases: *elsewhere
        note: *establish-hcp-connection
        source: command/server.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] failed to re-download plugins: error="context deadline exceeded"', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error unclear'}]
      - text: error notifying systemd
        sign: unknown_error
        cases: *elsewhere
        note: &notifying-systemd systemd or the service registry was not notified of this server's state, so clients may be sent to the wrong one. Raft is not affected.
        source: command/server.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] error notifying systemd: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to notify unsealed status
        sign: unknown_error
        cases: *elsewhere
        note: *notifying-systemd
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: failed to notify unsealed status: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to notify initialized status
        sign: unknown_error
        cases: *elsewhere
        note: *notifying-systemd
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: failed to notify initialized status: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to notify sealed status
        sign: unknown_error
        cases: *elsewhere
        note: *notifying-systemd
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: failed to notify sealed status: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to notify standby status
        sign: unknown_error
        cases: *elsewhere
        note: *notifying-systemd
        source: vault/ha.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: failed to notify standby status: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to notify active status
        sign: unknown_error
        cases: *elsewhere
        note: *notifying-systemd
        source: vault/ha.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: failed to notify active status: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: notification of initialization failed
        sign: unknown_error
        cases: *elsewhere
        note: *notifying-systemd
        source: vault/init.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: notification of initialization failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: could not reload config
        sign: unknown_error
        cases: *elsewhere
        note: &reload-config A reload failed, so some or all of the old settings remain in effect. Correct them before the next restart.
        source: command/server.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] could not reload config: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: no config found at reload time
        sign: unknown_error
        quote: true
        note: *reload-config
        source: command/server.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] no config found at reload time', means: 'symptom Text:"no config found at reload time" Symptom:unknown_error'}]
      - text: error reloading raft config
        sign: unknown_error
        cases: *elsewhere
        note: *reload-config
        source: command/server.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  error reloading raft config: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: unknown log level found on reload
        sign: unknown_error
        quote: true
        note: *reload-config
        source: command/server.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] unknown log level found on reload: level=x1', means: 'symptom Text:"unknown log level found on reload" Symptom:unknown_error'}]
      - text: could not update seal information in storage
        sign: unknown_error
        cases: *elsewhere
        note: *reload-config
        source: command/server.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  could not update seal information in storage: err="invalid data"', means: 'symptom Text:"invalid data" Symptom:unknown_error unclear'}]
      - text: error serializing sanitized config
        sign: unknown_error
        cases: *elsewhere
        note: *reload-config
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: error serializing sanitized config: error="invalid data"', means: 'symptom Text:"invalid data" Symptom:unknown_error unclear'}]
      - text: Checking stacktrace path failed
        sign: noise
        note: &checking-stacktrace-path A requested stack dump, profile or trace was not written. The server keeps running.
        source: command/server.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] Checking stacktrace path failed: error="permission denied"', means: 'symptom Text:"permission denied" Symptom:noise permission_denied'}]
      - text: Could not create temporary directory for stacktrace
        sign: noise
        note: *checking-stacktrace-path
        source: command/server.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] Could not create temporary directory for stacktrace: error="permission denied"', means: 'symptom Text:"permission denied" Symptom:noise permission_denied'}]
      - text: Could not create stacktrace file
        sign: noise
        note: *checking-stacktrace-path
        source: command/server.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] Could not create stacktrace file: error="permission denied"', means: 'symptom Text:"permission denied" Symptom:noise permission_denied'}]
      - text: Could not write stacktrace to file
        sign: noise
        note: *checking-stacktrace-path
        source: command/server.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] Could not write stacktrace to file: error="permission denied"', means: 'symptom Text:"permission denied" Symptom:noise permission_denied'}]
      - text: Checking cli dump path failed
        sign: noise
        note: *checking-stacktrace-path
        source: command/server.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] Checking cli dump path failed: error="permission denied"', means: 'symptom Text:"permission denied" Symptom:noise permission_denied'}]
      - text: Could not create temporary directory for pprof
        sign: noise
        note: *checking-stacktrace-path
        source: command/server.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] Could not create temporary directory for pprof: error="permission denied"', means: 'symptom Text:"permission denied" Symptom:noise permission_denied'}]
      - text: error creating pprof file
        sign: noise
        note: *checking-stacktrace-path
        source: command/server.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] error creating pprof file: name=n2 error="permission denied"', means: 'symptom Text:"permission denied" Symptom:noise permission_denied'}]
      - text: error generating pprof data
        sign: noise
        note: *checking-stacktrace-path
        source: command/server.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] error generating pprof data: name=n2 error="permission denied"', means: 'symptom Text:"permission denied" Symptom:noise permission_denied'}]
      - text: could not start CPU profile
        sign: noise
        note: *checking-stacktrace-path
        source: command/server.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] could not start CPU profile:', means: 'symptom Symptom:noise'}]
      - text: failed to get raw config to check enable_post_unseal_trace
        sign: noise
        note: *checking-stacktrace-path
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: failed to get raw config to check enable_post_unseal_trace', means: 'symptom Symptom:noise'}]
      - text: failed to start post-unseal trace
        sign: noise
        note: *checking-stacktrace-path
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: failed to start post-unseal trace: error="permission denied"', means: 'symptom Text:"permission denied" Symptom:noise permission_denied'}]
      - text: failure when stopping post-unseal trace
        sign: noise
        note: *checking-stacktrace-path
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: failure when stopping post-unseal trace: error="permission denied"', means: 'symptom Text:"permission denied" Symptom:noise permission_denied'}]
      - text: Could not close stacktrace file
        sign: noise
        note: *checking-stacktrace-path
        source: command/server.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] Could not close stacktrace file: error="file already closed"', means: 'symptom Text:"file already closed" Symptom:noise unclear'}]
      - text: Checking pprof path failed
        sign: noise
        note: *checking-stacktrace-path
        source: command/server.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] Checking pprof path failed: error="permission denied"', means: 'symptom Text:"permission denied" Symptom:noise permission_denied'}]
      - text: error closing pprof file
        sign: noise
        note: *checking-stacktrace-path
        source: command/server.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] error closing pprof file: name=n2 error="file already closed"', means: 'symptom Text:"file already closed" Symptom:noise unclear'}]
      # Raft storage.
      - text: error proto unmarshaling log data
        sign: apply_broken
        note: &proto-unmarshaling-log The state machine cannot decode or record a committed entry, and the process panics.
        source: physical/raft/fsm.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] storage.raft: error proto unmarshaling log data: error="invalid data" data=x1', means: 'symptom Text:"invalid data" Symptom:apply_broken unclear'}]
      - text: unable to marshal latest index
        sign: apply_broken
        note: *proto-unmarshaling-log
        source: physical/raft/fsm.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] storage.raft: unable to marshal latest index: error="invalid data"', means: 'symptom Text:"invalid data" Symptom:apply_broken unclear'}]
      - text: unsupported transaction operation
        sign: apply_broken
        raises: consul/entry-skipped
        quote: true
        source: physical/raft/fsm.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] storage.raft: unsupported transaction operation: op=7', means: 'symptom Text:"unsupported transaction operation" Symptom:apply_broken Condition:consul/entry-skipped'}]
      - text: failed to close database file
        sign: storage_broken
        what: snapshot
        note: &close-database-file This server's database could not be replaced with a snapshot.
        source: physical/raft/fsm.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] storage.raft: failed to close database file: error="file already closed"', means: 'symptom Text:"file already closed" Symptom:storage_broken unclear What:snapshot'}]
      - text: failed to open new database file
        sign: storage_broken
        what: snapshot
        note: *close-database-file
        source: physical/raft/fsm.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] storage.raft: failed to open new database file: error="input/output error"', means: 'symptom Text:"input/output error" Symptom:storage_broken disk_broken What:snapshot'}]
      - text: failed to persist local node config from before the restore
        sign: storage_broken
        what: snapshot
        note: *close-database-file
        source: physical/raft/fsm.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] storage.raft: failed to persist local node config from before the restore: error="internal error"', means: 'symptom Text:"internal error" Symptom:storage_broken unclear What:snapshot'}]
      - text: 'snapshot write: failed to write transaction'
        sign: storage_broken
        what: snapshot
        note: *close-database-file
        source: physical/raft/snapshot.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] storage.raft: snapshot write: failed to write transaction: error="input/output error"', means: 'symptom Text:"input/output error" Symptom:storage_broken disk_broken What:snapshot'}]
      - text: error applying verification checkpoint
        sign: unknown_error
        cases: *other-error
        note: The leader could not append the checkpoint entry for Raft log verification. No corruption was found.
        source: physical/raft/raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] storage.raft: error applying verification checkpoint: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: verification skipped range, consider decreasing validation interval if this is frequent
        sign: noise
        note: Raft log verification could not keep up, and skipped some entries. It found no corruption.
        source: physical/raft/raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  storage.raft: verification skipped range, consider decreasing validation interval if this is frequent: rangeStart=7 rangeEnd=7', means: 'symptom Symptom:noise'}]
      - text: failed to upgrade local node configuration
        sign: unknown_error
        quote: true
        note: Raft does not start because the server could not update its stored suffrage (voter or non-voter).
        source: physical/raft/raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] storage.raft: failed to upgrade local node configuration', means: 'symptom Text:"failed to upgrade local node configuration" Symptom:unknown_error'}]
      - text: failed to reload raft config to set lower timeouts
        sign: unknown_error
        cases: *other-error
        note: The server keeps its longer startup election timeouts, so a failover takes longer.
        source: physical/raft/raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] storage.raft: failed to reload raft config to set lower timeouts: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to read raft configuration
        sign: unknown_error
        cases: *other-error
        note: &read-raft-configuration The Raft configuration could not be read, which is normal during shutdown.
        source: physical/raft/raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] storage.raft: failed to read raft configuration: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to check if node is removed
        sign: unknown_error
        cases: *other-error
        note: *read-raft-configuration
        source: physical/raft/raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] storage.raft: failed to check if node is removed: node ID=n2 error="internal error"', means: 'symptom Symptom:unknown_error unclear'}]
      - text: failed to get raft configuration when computing known servers
        sign: unknown_error
        cases: *other-error
        note: *read-raft-configuration
        source: physical/raft/raft_autopilot.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] storage.raft: failed to get raft configuration when computing known servers: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: could not check raft state
        sign: unknown_error
        cases: *other-error
        note: *read-raft-configuration
        source: vault/ha.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: could not check raft state: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: couldn't read raft config
        sign: unknown_error
        cases: *other-error
        note: *read-raft-configuration
        source: vault/raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: couldn''t read raft config: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to remove self
        sign: self_removed
        note: The server was removed, but could not record that on disk.
        source: physical/raft/raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] storage.raft: failed to remove self: node ID=n2 error="internal error"', means: 'symptom Symptom:self_removed'}]
      - text: retrieved entry value is too large, has raft's max_entry_size
        sign: noise
        note: A stored value exceeds the size limit for writes. It can be read, but not written again.
        source: physical/raft/raft.go v1.21.4
        samples: [{line: "2025-10-20T12:00:00.250Z [WARN]  storage.raft: retrieved entry value is too large, has raft's max_entry_size or max_mount_and_namespace_table_entry_size been reduced?: size=7 max_size=7", means: 'symptom Symptom:noise'}]
      - text: error stopping storage cluster
        sign: unknown_error
        cases: *other-error
        note: &stopping-storage-cluster Raft did not shut down cleanly. If the next unseal fails, restart the process.
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: error stopping storage cluster: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to stop raft
        sign: unknown_error
        cases: *other-error
        note: *stopping-storage-cluster
        source: vault/init.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to stop raft: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to stop raft server
        sign: unknown_error
        cases: *other-error
        note: *stopping-storage-cluster
        source: vault/raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to stop raft server: error="leadership lost while committing log"', means: 'symptom Text:"leadership lost while committing log" Symptom:request_failed unclear'}]
      - text: raft recovery initiated
        sign: membership
        what: recovery file
        note: The server found a peers.json, and replaces its member list with the one in that file.
        source: physical/raft/raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [INFO]  storage.raft: raft recovery initiated: recovery_file=peers.json', means: 'symptom Symptom:membership What:recovery file'}]
      # Autopilot.
      - text: failed to persist autopilot state
        sign: unknown_error
        cases: *other-error
        note: &persist-autopilot-state Autopilot's configuration or state could not be read or stored. It continues with its current values.
        source: physical/raft/raft_autopilot.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] storage.raft: failed to persist autopilot state: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to load autopilot config from storage when setting up cluster
        sign: unknown_error
        cases: *other-error
        note: *persist-autopilot-state
        source: vault/logical_system_raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] system: failed to load autopilot config from storage when setting up cluster; continuing since autopilot falls back to default config: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to load autopilot persisted state from storage
        sign: unknown_error
        cases: *other-error
        note: *persist-autopilot-state
        source: vault/raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to load autopilot persisted state from storage: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to fetch non-voters
        sign: unknown_error
        cases: *other-error
        note: *persist-autopilot-state
        source: physical/raft/raft_autopilot_delegate.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] storage.raft: failed to fetch non-voters: error="input/output error"', means: 'symptom Text:"input/output error" Symptom:unknown_error disk_broken'}]
      - text: failed to remove server from non-voters
        sign: unknown_error
        cases: *other-error
        note: *persist-autopilot-state
        source: physical/raft/raft_autopilot_delegate.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] storage.raft: failed to remove server from non-voters: server_id=n2 error="input/output error"', means: 'symptom Text:"input/output error" Symptom:unknown_error disk_broken'}]
      - text: failed to fetch non voters
        sign: unknown_error
        cases: *other-error
        note: *persist-autopilot-state
        source: physical/raft/raft_autopilot_delegate.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] storage.raft: failed to fetch non voters: error="input/output error"', means: 'symptom Text:"input/output error" Symptom:unknown_error disk_broken'}]
      - text: failed to unmarshal non-voters
        sign: unknown_error
        cases: *other-error
        note: *persist-autopilot-state
        source: physical/raft/raft_autopilot_delegate.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] storage.raft: failed to unmarshal non-voters: error="invalid data"', means: 'symptom Text:"invalid data" Symptom:unknown_error unclear'}]
      - text: failed to remove server
        sign: membership_refused
        keys: {server_id: peer}
        note: Autopilot could not remove a dead server, which remains a member.
        source: physical/raft/raft_autopilot.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] storage.raft: failed to remove server: server_id=n2 server_address=10.0.0.2:8300 server_name=n2 error="leadership lost while committing log"', means: 'symptom Text:"leadership lost while committing log" Symptom:membership_refused unclear Peer:n2'}]
      - text: failed to run cleanup
        sign: unknown_error
        cases: *other-error
        note: Autopilot removed a dead server, but could not clean up its records of it.
        source: physical/raft/raft_autopilot.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] storage.raft: failed to run cleanup: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: error getting HA members
        sign: unknown_error
        cases: *other-error
        note: &getting-ha-members The active server could not check or record that all servers support undo logs, and retries.
        source: vault/raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: error getting HA members: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: error parsing node version
        sign: unknown_error
        cases: *other-error
        note: *getting-ha-members
        source: vault/raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: error parsing node version: node version=1.9.0 node=n2 error="invalid data"', means: 'symptom Symptom:unknown_error unclear'}]
      - text: error parsing node cluster address
        sign: unknown_error
        cases: *other-error
        note: *getting-ha-members
        source: vault/raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: error parsing node cluster address: node=n2 error="invalid data"', means: 'symptom Text:"invalid data" Symptom:unknown_error unclear'}]
      - text: error persisting undo logs safety
        sign: unknown_error
        cases: *other-error
        note: *getting-ha-members
        source: vault/raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: error persisting undo logs safety: error="input/output error"', means: 'symptom Text:"input/output error" Symptom:unknown_error disk_broken'}]
      # Joining.
      - text: node must be sealed before joining
        sign: unknown_error
        quote: true
        note: &node-must-be A join was requested in the wrong state. A server joins while sealed if Raft is its storage, and while unsealed if Raft is used only for HA.
        source: vault/raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: node must be sealed before joining', means: 'symptom Text:"node must be sealed before joining" Symptom:unknown_error'}]
      - text: node must be unsealed before joining
        sign: unknown_error
        quote: true
        note: *node-must-be
        source: vault/raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: node must be unsealed before joining', means: 'symptom Text:"node must be unsealed before joining" Symptom:unknown_error'}]
      - text: failed to set desired suffrage for this node
        sign: unknown_error
        cases: *other-error
        note: The server could not store its desired suffrage, and has not joined.
        source: vault/raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to set desired suffrage for this node: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: error in retry_join stanza, will not use it for raft join
        sign: unknown_error
        cases: *elsewhere
        note: One retry_join block cannot be used. The server tries the others.
        source: vault/raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: error in retry_join stanza, will not use it for raft join: error="internal error" leader_api_addr=10.0.0.2:8300 auto_join=x1', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to list physical keys
        sign: unknown_error
        cases: *other-error
        note: &list-physical-keys The server has joined, but could not read the cluster's keys from what it received, so it stays sealed.
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to list physical keys: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to read master key
        sign: unknown_error
        cases: *other-error
        note: *list-physical-keys
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to read master key: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to read root key
        sign: unknown_error
        cases: *other-error
        note: *list-physical-keys
        source: vault/core.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to read root key: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      # The cluster port, which Raft shares with forwarded requests.
      - text: error starting listener
        sign: link_down
        way: in
        raises: vault/cluster-port-closed
        source: vault/cluster/tcp_layer.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core.cluster-listener: error starting listener: error="listen tcp 10.0.0.1:8201: bind: address already in use"', means: 'symptom Text:"listen tcp 10.0.0.1:8201: bind: address already in use" Symptom:link_down port_in_use in Condition:vault/cluster-port-closed'}]
      - text: clustering not disabled but no addresses to listen on
        sign: unknown_error
        quote: true
        note: The server has no address for its cluster port. Check cluster_address in its listener.
        source: vault/cluster.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: clustering not disabled but no addresses to listen on', means: 'symptom Text:"clustering not disabled but no addresses to listen on" Symptom:unknown_error'}]
      - text: no TLS certs found for ALPN
        sign: unknown_error
        quote: true
        note: &no-tls-certs This server has no certificate yet for a connection on the cluster port. Vault generates these itself, so the configured ones are not at fault.
        source: vault/cluster/cluster.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core.cluster-listener: no TLS certs found for ALPN: ALPN=[req_fw_sb-act_v1]', means: 'symptom Text:"no TLS certs found for ALPN" Symptom:unknown_error'}]
      - text: no client information found
        sign: unknown_error
        quote: true
        note: *no-tls-certs
        source: vault/cluster/cluster.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core.cluster-listener: no client information found', means: 'symptom Text:"no client information found" Symptom:unknown_error'}]
      - text: failed to get tls configuration when starting cluster listener
        sign: unknown_error
        cases: *other-error
        note: &get-tls-configuration The TLS settings of the cluster port could not be built, so servers cannot connect through it.
        source: vault/cluster/cluster.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core.cluster-listener: failed to get tls configuration when starting cluster listener: error="listen tcp 10.0.0.1:8201: bind: address already in use"', means: 'symptom Text:"listen tcp 10.0.0.1:8201: bind: address already in use" Symptom:unknown_error unclear'}]
      - text: failed to get tls configuration
        sign: unknown_error
        cases: *other-error
        note: *get-tls-configuration
        source: vault/cluster/cluster.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core.cluster-listener: failed to get tls configuration: error="tls: bad certificate"', means: 'symptom Text:"tls: bad certificate" Symptom:unknown_error unclear'}]
      - text: error handling cluster connection
        sign: unknown_error
        cases: *other-error
        note: One connection on the cluster port could not be handed to Raft or to request forwarding.
        source: vault/cluster/cluster.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core.cluster-listener: error handling cluster connection: error="read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout"', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout" Symptom:unknown_error unclear'}]
      - text: cluster listener is already started
        sign: noise
        note: The cluster port is open already.
        source: vault/cluster.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: cluster listener is already started', means: 'symptom Symptom:noise'}]
      - text: no key params found loading local cluster TLS information
        sign: unknown_error
        quote: true
        note: &no-key-params This standby cannot use the address or certificate that the active server has published, so it cannot forward requests. Raft has its own key.
        source: vault/cluster.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: no key params found loading local cluster TLS information', means: 'symptom Text:"no key params found loading local cluster TLS information" Symptom:unknown_error'}]
      - text: failed to parse local cluster key due to missing params
        sign: unknown_error
        quote: true
        note: *no-key-params
        source: vault/cluster.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to parse local cluster key due to missing params', means: 'symptom Text:"failed to parse local cluster key due to missing params" Symptom:unknown_error'}]
      - text: unknown local cluster key type
        sign: unknown_error
        quote: true
        note: *no-key-params
        source: vault/cluster.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: unknown local cluster key type: key_type=x1', means: 'symptom Text:"unknown local cluster key type" Symptom:unknown_error'}]
      - text: no local cluster cert found
        sign: unknown_error
        quote: true
        note: *no-key-params
        source: vault/cluster.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: no local cluster cert found', means: 'symptom Text:"no local cluster cert found" Symptom:unknown_error'}]
      - text: failed parsing local cluster certificate
        sign: unknown_error
        cases: *other-error
        note: *no-key-params
        source: vault/cluster.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed parsing local cluster certificate: error="invalid data"', means: 'symptom Text:"invalid data" Symptom:unknown_error unclear'}]
      - text: error parsing cluster address attempting to refresh forwarding connection
        sign: unknown_error
        cases: *other-error
        note: *no-key-params
        source: vault/request_forwarding.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: error parsing cluster address attempting to refresh forwarding connection: error="invalid data"', means: 'symptom Text:"invalid data" Symptom:unknown_error unclear'}]
      - text: no request forwarding cluster certificate found
        sign: unknown_error
        quote: true
        note: *no-key-params
        source: vault/request_forwarding.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: no request forwarding cluster certificate found', means: 'symptom Text:"no request forwarding cluster certificate found" Symptom:unknown_error'}]
      - text: no cluster listener configured
        sign: unknown_error
        quote: true
        note: *no-key-params
        source: vault/request_forwarding.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: no cluster listener configured', means: 'symptom Text:"no cluster listener configured" Symptom:unknown_error'}]
      - text: err setting up forwarding rpc client
        sign: unknown_error
        cases: *other-error
        note: *no-key-params
        source: vault/request_forwarding.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: err setting up forwarding rpc client: error="read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout"', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout" Symptom:unknown_error unclear'}]
      - text: error creating forwarding RPC request
        sign: unknown_error
        cases: *other-error
        note: &creating-forwarding-rpc One request could not be forwarded to the active server, or served there. Its client gets an error.
        source: vault/request_forwarding.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: error creating forwarding RPC request: error="read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout"', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout" Symptom:unknown_error unclear'}]
      - text: got nil forwarding RPC request
        sign: unknown_error
        quote: true
        note: *creating-forwarding-rpc
        source: vault/request_forwarding.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: got nil forwarding RPC request', means: 'symptom Text:"got nil forwarding RPC request" Symptom:unknown_error'}]
      - text: panic serving forwarded request
        sign: unknown_error
        cases: *other-error
        note: *creating-forwarding-rpc
        source: vault/request_forwarding_rpc.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: panic serving forwarded request: path=/data/raft error="read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout" stacktrace=x1', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout" Symptom:unknown_error unclear'}]
      - text: error closing rpc client connection
        sign: noise
        note: &closing-rpc-client A connection that was no longer needed could not be closed.
        source: vault/core.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: error closing rpc client connection: error="read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout"', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout" Symptom:noise timed_out'}]
      - text: failed to close tls connection
        sign: noise
        note: *closing-rpc-client
        source: vault/forwarding/request_forwarding.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: failed to close tls connection: error="tls: bad certificate"', means: 'symptom Text:"tls: bad certificate" Symptom:noise tls_other'}]
      - text: failed to set namespace keys
        sign: unknown_error
        cases: *other-error
        note: &set-namespace-keys The keys of sealed namespaces could not be passed between the active server and a standby. Raft does not depend on them.
        source: vault/forwarding/request_forwarding_rpc.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to set namespace keys: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: call to get namespace keys failed
        sign: unknown_error
        cases: *other-error
        note: *set-namespace-keys
        source: vault/forwarding/request_forwarding_rpc.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: call to get namespace keys failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: call to get namespace keys failed, but continuing with keys
        sign: unknown_error
        cases: *other-error
        note: *set-namespace-keys
        source: vault/forwarding/request_forwarding_rpc.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: call to get namespace keys failed, but continuing with keys: error="internal error" keys=x1', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: error sending namespace keys
        sign: unknown_error
        cases: *other-error
        note: *set-namespace-keys
        source: vault/forwarding/request_forwarding_rpc.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: error sending namespace keys: error="read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout"', means: 'symptom Text:"read tcp 10.0.0.1:8300->10.0.0.2:50112: i/o timeout" Symptom:unknown_error unclear'}]
      - text: error receiving namespace keys
        sign: unknown_error
        cases: *other-error
        note: *set-namespace-keys
        source: vault/forwarding/request_forwarding_rpc.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: error receiving namespace keys: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: raft tls periodic upgrade check failed
        sign: unknown_error
        cases: *other-error
        note: &raft-tls-periodic The shared Raft TLS key could not be stored or rotated. Investigate if this repeats, or if TLS handshakes between the servers fail.
        source: vault/ha.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: raft tls periodic upgrade check failed: error="tls: bad certificate"', means: 'symptom Text:"tls: bad certificate" Symptom:unknown_error unclear'}]
      - text: error marshaling raft TLS keyring
        sign: unknown_error
        cases: *other-error
        note: *raft-tls-periodic
        source: vault/raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: error marshaling raft TLS keyring: error="invalid data"', means: 'symptom Text:"invalid data" Symptom:unknown_error unclear'}]
      - text: error writing raft TLS keyring
        sign: unknown_error
        cases: *other-error
        note: *raft-tls-periodic
        source: vault/raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: error writing raft TLS keyring: error="tls: bad certificate"', means: 'symptom Text:"tls: bad certificate" Symptom:unknown_error unclear'}]
      - text: failed to rotate TLS key
        sign: unknown_error
        cases: *other-error
        note: *raft-tls-periodic
        source: vault/raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to rotate TLS key: error="tls: bad certificate"', means: 'symptom Text:"tls: bad certificate" Symptom:unknown_error unclear'}]
      - text: failed to activate TLS key
        sign: unknown_error
        cases: *other-error
        note: *raft-tls-periodic
        source: vault/raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to activate TLS key: error="tls: bad certificate"', means: 'symptom Text:"tls: bad certificate" Symptom:unknown_error unclear'}]
      # Becoming active, and stepping down.
      - text: failed to get cluster details
        sign: unknown_error
        cases: *other-error
        note: &get-cluster-details The server could not set up the name, ID or certificate of its cluster, which it needs to become active.
        source: vault/cluster.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to get cluster details: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to generate cluster name
        sign: unknown_error
        cases: *other-error
        note: *get-cluster-details
        source: vault/cluster.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to generate cluster name: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to generate cluster identifier
        sign: unknown_error
        cases: *other-error
        note: *get-cluster-details
        source: vault/cluster.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to generate cluster identifier: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to generate local cluster key
        sign: unknown_error
        cases: *other-error
        note: *get-cluster-details
        source: vault/cluster.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to generate local cluster key: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: error generating self-signed cert
        sign: unknown_error
        cases: *other-error
        note: *get-cluster-details
        source: vault/cluster.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: error generating self-signed cert: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: error parsing self-signed cert
        sign: unknown_error
        cases: *other-error
        note: *get-cluster-details
        source: vault/cluster.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: error parsing self-signed cert: error="invalid data"', means: 'symptom Text:"invalid data" Symptom:unknown_error unclear'}]
      - text: failed to encode cluster details
        sign: unknown_error
        cases: *other-error
        note: *get-cluster-details
        source: vault/cluster.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to encode cluster details: error="invalid data"', means: 'symptom Text:"invalid data" Symptom:unknown_error unclear'}]
      - text: failed to store cluster details
        sign: unknown_error
        cases: *other-error
        note: *get-cluster-details
        source: vault/cluster.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to store cluster details: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to marshal cluster name
        sign: unknown_error
        cases: *other-error
        note: *get-cluster-details
        source: vault/cluster.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to marshal cluster name: error="invalid data"', means: 'symptom Text:"invalid data" Symptom:unknown_error unclear'}]
      - text: failed to store cluster name
        sign: unknown_error
        cases: *other-error
        note: *get-cluster-details
        source: vault/cluster.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to store cluster name: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to clear cluster name
        sign: unknown_error
        cases: *other-error
        note: *get-cluster-details
        source: vault/cluster.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to clear cluster name: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: unknown cluster private key type
        sign: unknown_error
        quote: true
        note: *get-cluster-details
        source: vault/ha.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: unknown cluster private key type: key_type=x1', means: 'symptom Text:"unknown cluster private key type" Symptom:unknown_error'}]
      - text: failed to generate uuid
        sign: unknown_error
        cases: *other-error
        note: &generate-uuid The server could not acquire the HA lock that makes it active, and retries.
        source: vault/ha.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to generate uuid: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to create lock
        sign: unknown_error
        cases: *other-error
        note: *generate-uuid
        source: vault/ha.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to create lock: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed registering lock with fencing backend, giving up active state
        sign: unknown_error
        quote: true
        note: *generate-uuid
        source: vault/ha.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed registering lock with fencing backend, giving up active state', means: 'symptom Text:"failed registering lock with fencing backend, giving up active state" Symptom:unknown_error'}]
      - text: error performing key upgrades
        sign: noise
        raises: vault/core-stopped
        cases: [{if: {event.text: '{}context canceled{}'}, sign: request_failed, what: leadership, raises: requests-fail}]
        note: The server could not load the current encryption keys on becoming active.
        source: vault/ha.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: error performing key upgrades: error="internal error"', means: 'symptom Text:"internal error" Symptom:noise unclear Condition:vault/core-stopped'}]
      - text: seal configuration reload error
        sign: unknown_error
        cases: *other-error
        note: The server could not reload its seal on becoming active, and seals itself.
        source: vault/ha.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: seal configuration reload error: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: A newer seal generation was found in storage
        sign: noise
        raises: vault/seal-outdated
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: A newer seal generation was found in storage. The seal configuration in this node should be updated to match that of the previous active node, and this node should be restarted.', means: 'symptom Symptom:noise Condition:vault/seal-outdated'}]
      - text: stepping down from active operation to standby
        sign: noise
        note: An operator asked the active server to step down. Another one takes over.
        source: vault/ha.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: stepping down from active operation to standby', means: 'symptom Symptom:noise'}]
      - text: manual step-down operation already queued
        sign: noise
        note: &manual-step-down A step is skipped because the server is already sealing, is already unsealed, or has the same operation in progress.
        source: vault/ha.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: manual step-down operation already queued', means: 'symptom Symptom:noise'}]
      - text: grabbed HA lock but already sealed, exiting
        sign: noise
        note: *manual-step-down
        source: vault/ha.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: grabbed HA lock but already sealed, exiting', means: 'symptom Symptom:noise'}]
      - text: failed to check barrier status at upgrade cleanup time
        sign: noise
        note: *manual-step-down
        source: vault/ha.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: failed to check barrier status at upgrade cleanup time', means: 'symptom Symptom:noise'}]
      - text: barrier sealed at upgrade cleanup time
        sign: noise
        note: *manual-step-down
        source: vault/ha.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: barrier sealed at upgrade cleanup time', means: 'symptom Symptom:noise'}]
      - text: attempted unseal with stored keys, but vault is already unsealed
        sign: noise
        note: *manual-step-down
        source: vault/init.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: attempted unseal with stored keys, but vault is already unsealed', means: 'symptom Symptom:noise'}]
      - text: no active context, skipping this health check
        sign: noise
        note: *manual-step-down
        source: vault/seal_autoseal.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: no active context, skipping this health check', means: 'symptom Symptom:noise'}]
      - text: another namespace key synchronization is still running
        sign: noise
        note: *manual-step-down
        source: vault/forwarding/request_forwarding_rpc.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: another namespace key synchronization is still running', means: 'symptom Symptom:noise'}]
      - text: 'ignoring HA loop stop request: stop is already in progress'
        sign: noise
        note: *manual-step-down
        source: vault/ha.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: ignoring HA loop stop request: stop is already in progress', means: 'symptom Symptom:noise'}]
      - text: 'ignoring restart request: restart is already in progress'
        sign: noise
        note: *manual-step-down
        source: vault/ha.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: ignoring restart request: restart is already in progress', means: 'symptom Symptom:noise'}]
      - text: clearing leader advertisement failed
        sign: unknown_error
        cases: [{if: {event.text: ['{}not the leader{}', '{}leadership lost{}', '{}context canceled{}', '{}already shutdown{}']}, sign: noise}, {trouble: unclear}]
        note: &clearing-leader-advertisement The previously active server could not clear its leader entries. This is expected after losing leadership, and the next active server replaces them.
        source: vault/ha.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: clearing leader advertisement failed: error="node is not the leader"', means: 'symptom Text:"node is not the leader" Symptom:noise unclear'}]
      - text: unlocking HA lock failed
        sign: unknown_error
        cases: [{if: {event.text: ['{}not the leader{}', '{}leadership lost{}', '{}context canceled{}', '{}already shutdown{}']}, sign: noise}, {trouble: unclear}]
        note: *clearing-leader-advertisement
        source: vault/ha.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: unlocking HA lock failed: error="node is not the leader"', means: 'symptom Text:"node is not the leader" Symptom:noise unclear'}]
      - text: failed to cleanup upgrade
        sign: unknown_error
        cases: *other-error
        note: &cleanup-upgrade Stale entries from an earlier active server or key could not be cleaned up. They are harmless.
        source: vault/ha.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to cleanup upgrade: path=/data/raft error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to list entries in core/leader
        sign: unknown_error
        cases: *other-error
        note: *cleanup-upgrade
        source: vault/ha.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to list entries in core/leader: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: key rotation periodic upgrade check failed
        sign: unknown_error
        cases: *other-error
        note: &key-rotation-periodic A standby could not check for new encryption keys, and retries.
        source: vault/ha.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: key rotation periodic upgrade check failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: root keyring rotation periodic upgrade check failed
        sign: unknown_error
        cases: *other-error
        note: *key-rotation-periodic
        source: vault/ha.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: root keyring rotation periodic upgrade check failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: unexpected error in runHALoop
        sign: unknown_error
        cases: *other-error
        note: &unexpected-runhaloop A standby could not set itself up to serve reads.
        source: vault/ha.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: unexpected error in runHALoop: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: unable to grab state lock for standby
        sign: unknown_error
        cases: *other-error
        note: *unexpected-runhaloop
        source: vault/ha.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: unable to grab state lock for standby: err="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: read-only post-unseal setup failed
        sign: unknown_error
        cases: *other-error
        note: *unexpected-runhaloop
        source: vault/ha.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: read-only post-unseal setup failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to start replication resolver server
        sign: unknown_error
        cases: *other-error
        note: &start-replication-resolver A task above the storage layer failed. Raft does not depend on it.
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: failed to start replication resolver server: error="lookup n2: no such host"', means: 'symptom Text:"lookup n2: no such host" Symptom:unknown_error unclear'}]
      - text: error resetting quota manager
        sign: unknown_error
        cases: *other-error
        note: *start-replication-resolver
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: error resetting quota manager: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: error automatically rotating barrier key
        sign: unknown_error
        cases: *other-error
        note: *start-replication-resolver
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: error automatically rotating barrier key: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to find all MFA methods that exist in MFA enforcement configs
        sign: unknown_error
        cases: *other-error
        note: *start-replication-resolver
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to find all MFA methods that exist in MFA enforcement configs: configID=n2 namespaceID=n2 error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to remove stale MFA auth response
        sign: unknown_error
        cases: *other-error
        note: *start-replication-resolver
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to remove stale MFA auth response: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to run locked user entry updates
        sign: unknown_error
        cases: *other-error
        note: *start-replication-resolver
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to run locked user entry updates: error="context deadline exceeded"', means: 'symptom Text:"context deadline exceeded" Symptom:unknown_error unclear'}]
      # Sealing and unsealing.
      - text: shutting down core
        sign: noise
        raises: vault/core-stopped
        cases: [{if: {event.text: '{}has been removed{}'}, sign: self_removed, raises: removed}]
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: shutting down core: error="internal error"', means: 'symptom Text:"internal error" Symptom:noise unclear Condition:vault/core-stopped'}]
      - text: error unsealing core
        sign: noise
        raises: vault/auto-unseal-fails
        note: The server has stopped trying to auto-unseal, and does not retry until it is restarted.
        source: command/server.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] error unsealing core: error="internal error"', means: 'symptom Text:"internal error" Symptom:noise unclear Condition:vault/auto-unseal-fails'}]
      - text: vault still sealed after using stored unseal key
        sign: noise
        raises: vault/auto-unseal-fails
        source: vault/init.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: vault still sealed after using stored unseal key', means: 'symptom Symptom:noise Condition:vault/auto-unseal-fails'}]
      - text: failed to automatically unseal after initialization with no recovery keys
        sign: noise
        raises: vault/auto-unseal-fails
        source: vault/init.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to automatically unseal after initialization with no recovery keys: err="request to the key service failed"', means: 'symptom Text:"request to the key service failed" Symptom:noise unclear Condition:vault/auto-unseal-fails'}]
      - text: OpenBao is sealed
        sign: noise
        raises: vault/sealed-again
        source: vault/core.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: OpenBao is sealed', means: 'symptom Symptom:noise Condition:vault/sealed-again'}]
      - text: encryption keys have changed out from underneath us (possibly due to replication enabling)
        sign: noise
        raises: vault/sealed-again
        note: The cluster's encryption keys have changed, for example because replication was enabled.
        source: vault/ha.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: encryption keys have changed out from underneath us (possibly due to replication enabling), must be unsealed again', means: 'symptom Symptom:noise Condition:vault/sealed-again'}]
      - text: 'entering seal migration mode; Vault will not automatically unseal even if using an autoseal'
        sign: noise
        raises: vault/seal-migration
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: entering seal migration mode; Vault will not automatically unseal even if using an autoseal: from_barrier_type=awskms to_barrier_type=shamir', means: 'symptom Symptom:noise Condition:vault/seal-migration'}]
      - text: barrier seal type does not match loaded type
        sign: noise
        raises: vault/seal-type-differs
        source: vault/seal_autoseal.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: barrier seal type does not match loaded type: seal_type=awskms loaded_type=shamir', means: 'symptom Symptom:noise Condition:vault/seal-type-differs'}]
      - text: recovery seal type does not match loaded type
        sign: noise
        raises: vault/seal-type-differs
        source: vault/seal_autoseal.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: recovery seal type does not match loaded type: seal_type=awskms loaded_type=shamir', means: 'symptom Symptom:noise Condition:vault/seal-type-differs'}]
      - text: cluster setup failed
        sign: unknown_error
        cases: *other-error
        note: &cluster-setup The unseal failed at this step, so the server seals itself again.
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: cluster setup failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: seal migration error
        sign: unknown_error
        cases: *other-error
        note: *cluster-setup
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: seal migration error: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: root seal migration error
        sign: unknown_error
        cases: *other-error
        note: *cluster-setup
        source: vault/ha.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: root seal migration error: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to shutdown core
        sign: unknown_error
        cases: *other-error
        note: &shutdown-core The server could not seal itself cleanly. Restart the process before you unseal it.
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to shutdown core: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: pre-seal teardown failed
        sign: unknown_error
        cases: *other-error
        note: *shutdown-core
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: pre-seal teardown failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: error sealing barrier
        sign: unknown_error
        cases: *other-error
        note: *shutdown-core
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: error sealing barrier: error="leadership lost while committing log"', means: 'symptom Text:"leadership lost while committing log" Symptom:request_failed unclear'}]
      - text: failed to seal barrier
        sign: unknown_error
        cases: *other-error
        note: *shutdown-core
        source: vault/init.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to seal barrier: error="leadership lost while committing log"', means: 'symptom Text:"leadership lost while committing log" Symptom:request_failed unclear'}]
      - text: failed to seal node
        sign: unknown_error
        cases: *other-error
        note: *shutdown-core
        source: vault/logical_system_raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] system: failed to seal node: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: error shutting down core
        sign: unknown_error
        cases: *other-error
        note: *shutdown-core
        source: command/server.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] error shutting down core: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: error sealing barriers
        sign: unknown_error
        cases: *other-error
        note: *shutdown-core
        source: vault/core.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: error sealing barriers: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to seal all barriers
        sign: unknown_error
        cases: *other-error
        note: *shutdown-core
        source: vault/init.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to seal all barriers: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: 'vault cannot seal when in standby mode; please restart instead'
        sign: unknown_error
        quote: true
        note: &vault-cannot-seal A request to seal or step down was rejected, or its token could not be consumed. The cause is the request, not Raft.
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: vault cannot seal when in standby mode; please restart instead', means: 'symptom Text:"vault cannot seal when in standby mode; please restart instead" Symptom:unknown_error'}]
      - text: failed to audit request
        sign: unknown_error
        cases: *other-error
        note: *vault-cannot-seal
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to audit request: request_path=/data/raft error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: permission denied as the entity on the token is disabled
        sign: unknown_error
        quote: true
        note: *vault-cannot-seal
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: permission denied as the entity on the token is disabled', means: 'symptom Text:"permission denied as the entity on the token is disabled" Symptom:unknown_error'}]
      - text: permission denied as the entity on the token is invalid
        sign: unknown_error
        quote: true
        note: *vault-cannot-seal
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: permission denied as the entity on the token is invalid', means: 'symptom Text:"permission denied as the entity on the token is invalid" Symptom:unknown_error'}]
      - text: failed to use token
        sign: unknown_error
        cases: *other-error
        note: *vault-cannot-seal
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to use token: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: token needed revocation before seal but failed to revoke
        sign: unknown_error
        cases: *other-error
        note: *vault-cannot-seal
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: token needed revocation before seal but failed to revoke: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: token needed revocation before step-down but failed to revoke
        sign: unknown_error
        cases: *other-error
        note: *vault-cannot-seal
        source: vault/ha.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: token needed revocation before step-down but failed to revoke: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: cannot read existing seal generation info from storage
        sign: unknown_error
        cases: *other-error
        note: &cannot-read-existing The stored seal configuration or keys could not be read or updated. Keep the old seal available until this succeeds.
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: cannot read existing seal generation info from storage: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to store seal generation info
        sign: unknown_error
        cases: *other-error
        note: *cannot-read-existing
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to store seal generation info: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: post-unseal upgrade seal keys failed
        sign: unknown_error
        cases: *other-error
        note: *cannot-read-existing
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: post-unseal upgrade seal keys failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: post-unseal post seal migration failed
        sign: unknown_error
        cases: *other-error
        note: *cannot-read-existing
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: post-unseal post seal migration failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: 'failed to write {} seal configuration'
        sign: unknown_error
        cases: *other-error
        note: *cannot-read-existing
        source: vault/core.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to write dc1 seal configuration: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to read seal configuration
        sign: unknown_error
        cases: *other-error
        note: *cannot-read-existing
        source: vault/seal_autoseal.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to read seal configuration: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to read recovery seal configuration
        sign: unknown_error
        cases: *other-error
        note: *cannot-read-existing
        source: vault/seal_autoseal.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to read recovery seal configuration: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to write recovery seal configuration
        sign: unknown_error
        cases: *other-error
        note: *cannot-read-existing
        source: vault/seal_autoseal.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to write recovery seal configuration: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to write recovery key
        sign: unknown_error
        cases: *other-error
        note: *cannot-read-existing
        source: vault/seal_autoseal.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to write recovery key: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to read recovery key
        sign: unknown_error
        cases: *other-error
        note: *cannot-read-existing
        source: vault/seal_autoseal.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to read recovery key: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: no recovery key found
        sign: unknown_error
        quote: true
        note: *cannot-read-existing
        source: vault/seal_autoseal.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: no recovery key found', means: 'symptom Text:"no recovery key found" Symptom:unknown_error'}]
      - text: failed to read recovery configuration
        sign: unknown_error
        cases: *other-error
        note: *cannot-read-existing
        source: vault/init.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to read recovery configuration: err="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to decode seal configuration
        sign: unknown_error
        cases: *other-error
        note: *cannot-read-existing
        source: vault/seal_autoseal.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to decode seal configuration: seal_type=awskms error="invalid data"', means: 'symptom Text:"invalid data" Symptom:unknown_error unclear'}]
      - text: failed to write seal configuration
        sign: unknown_error
        cases: *other-error
        note: *cannot-read-existing
        source: vault/seal_autoseal.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to write seal configuration: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: sealed value not wrapped with all seals
        sign: unknown_error
        quote: true
        note: &sealed-value-wrapped One of the seal's key services is failing. Unsealed servers keep working, but one that restarts may stay sealed.
        source: vault/logical_system_raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  system: sealed value not wrapped with all seals: use=x1', means: 'symptom Text:"sealed value not wrapped with all seals" Symptom:unknown_error'}]
      - text: 'WARNING: running in degraded mode, one or more seals failed to configure at'
        sign: unknown_error
        quote: true
        note: *sealed-value-wrapped
        source: vault/seal_autoseal.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: WARNING: running in degraded mode, one or more seals failed to configure at', means: 'symptom Text:"WARNING: running in degraded mode, one or more seals failed to configure at" Symptom:unknown_error'}]
      - text: seal wrapper health check failed
        sign: unknown_error
        cases: *elsewhere
        note: *sealed-value-wrapped
        source: vault/seal_autoseal.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: seal wrapper health check failed: seal_name=awskms err="request to the key service failed"', means: 'symptom Text:"request to the key service failed" Symptom:unknown_error unclear'}]
      - text: seal backend is completely unhealthy (all seal wrappers all unhealthy)
        sign: unknown_error
        quote: true
        note: *sealed-value-wrapped
        source: vault/seal_autoseal.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: seal backend is completely unhealthy (all seal wrappers all unhealthy): downtime=10s', means: 'symptom Text:"seal backend is completely unhealthy (all seal wrappers all unhealthy)" Symptom:unknown_error'}]
      # Initializing.
      - text: barrier init check failed
        sign: unknown_error
        cases: *other-error
        note: The server could not read from its storage whether it is initialized.
        source: vault/init.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: barrier init check failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: stored keys supported on init, forcing shares/threshold to 1
        sign: noise
        note: The seal stores its single key itself, so the requested number of shares is ignored.
        source: vault/init.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [WARN]  core: stored keys supported on init, forcing shares/threshold to 1', means: 'symptom Symptom:noise'}]
      - text: invalid recovery configuration
        sign: unknown_error
        cases: *other-error
        note: &invalid-recovery-configuration A step of initialization failed, and the caller receives the error. Check the server's status before you retry.
        source: vault/init.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: invalid recovery configuration: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: invalid seal configuration
        sign: unknown_error
        cases: *other-error
        note: *invalid-recovery-configuration
        source: vault/init.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: invalid seal configuration: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to bootstrap raft
        sign: unknown_error
        cases: *other-error
        note: *invalid-recovery-configuration
        source: vault/init.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to bootstrap raft: error="leadership lost while committing log"', means: 'symptom Text:"leadership lost while committing log" Symptom:request_failed unclear'}]
      - text: failed to initialize seal
        sign: unknown_error
        cases: *other-error
        note: *invalid-recovery-configuration
        source: vault/init.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to initialize seal: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: error generating shares
        sign: unknown_error
        cases: *other-error
        note: *invalid-recovery-configuration
        source: vault/init.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: error generating shares: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to initialize barrier
        sign: unknown_error
        cases: *other-error
        note: *invalid-recovery-configuration
        source: vault/init.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to initialize barrier: error="leadership lost while committing log"', means: 'symptom Text:"leadership lost while committing log" Symptom:request_failed unclear'}]
      - text: failed to unseal barrier
        sign: unknown_error
        cases: *other-error
        note: *invalid-recovery-configuration
        source: vault/init.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to unseal barrier: error="leadership lost while committing log"', means: 'symptom Text:"leadership lost while committing log" Symptom:request_failed unclear'}]
      - text: failed to save barrier configuration
        sign: unknown_error
        cases: *other-error
        note: *invalid-recovery-configuration
        source: vault/init.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to save barrier configuration: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to write initialization flag to storage
        sign: unknown_error
        cases: *other-error
        note: *invalid-recovery-configuration
        source: vault/init.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to write initialization flag to storage: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to set seal key
        sign: unknown_error
        cases: *other-error
        note: *invalid-recovery-configuration
        source: vault/init.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to set seal key: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to store keys
        sign: unknown_error
        cases: *other-error
        note: *invalid-recovery-configuration
        source: vault/init.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to store keys: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: cluster setup failed during init
        sign: unknown_error
        cases: *other-error
        note: *invalid-recovery-configuration
        source: vault/init.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: cluster setup failed during init: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to save recovery configuration
        sign: unknown_error
        cases: *other-error
        note: *invalid-recovery-configuration
        source: vault/init.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to save recovery configuration: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to generate recovery shares
        sign: unknown_error
        cases: *other-error
        note: *invalid-recovery-configuration
        source: vault/init.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to generate recovery shares: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: root token generation failed
        sign: unknown_error
        cases: *other-error
        note: *invalid-recovery-configuration
        source: vault/init.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: root token generation failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: root token encryption failed
        sign: unknown_error
        cases: *other-error
        note: *invalid-recovery-configuration
        source: vault/init.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: root token encryption failed: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to create raft TLS keyring
        sign: unknown_error
        cases: *other-error
        note: *invalid-recovery-configuration
        source: vault/init.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to create raft TLS keyring: error="tls: bad certificate"', means: 'symptom Text:"tls: bad certificate" Symptom:unknown_error unclear'}]
      - text: Error clearing initialization flag
        sign: unknown_error
        cases: *other-error
        note: *invalid-recovery-configuration
        source: vault/init.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: Error clearing initialization flag: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: got error acquiring lock
        sign: unknown_error
        cases: *other-error
        note: *invalid-recovery-configuration
        source: vault/init.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: got error acquiring lock: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: failed to unlock initialization lock
        sign: unknown_error
        cases: *other-error
        note: *invalid-recovery-configuration
        source: vault/init.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to unlock initialization lock: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      - text: error generating barrier root key
        sign: unknown_error
        cases: *other-error
        note: *invalid-recovery-configuration
        source: vault/init.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: error generating barrier root key: error="internal error"', means: 'symptom Text:"internal error" Symptom:unknown_error unclear'}]
      # Backups.
      - text: 'raft snapshot restore: failed to write snapshot'
        sign: unknown_error
        cases: *other-error
        note: An uploaded backup could not be read or saved, so it was not restored.
        source: vault/logical_system_raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] system: raft snapshot restore: failed to write snapshot: error="input/output error"', means: 'symptom Text:"input/output error" Symptom:unknown_error disk_broken'}]
      - text: 'not applying snapshot; shutting down'
        sign: noise
        note: &applying-snapshot-shutting The server is shutting down, so it does not finish restoring the snapshot.
        source: vault/logical_system_raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] system: not applying snapshot; shutting down', means: 'symptom Symptom:noise'}]
      - text: 'did not apply snapshot; vault is shutting down'
        sign: noise
        note: *applying-snapshot-shutting
        source: vault/raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: did not apply snapshot; vault is shutting down', means: 'symptom Symptom:noise'}]
      - text: raft snapshot restore failed preSeal
        sign: unknown_error
        cases: *other-error
        note: &raft-snapshot-restore A snapshot restore failed at this step. The server may need a restart, and the unseal keys of the cluster that took the snapshot.
        source: vault/logical_system_raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] system: raft snapshot restore failed preSeal: error="input/output error"', means: 'symptom Text:"input/output error" Symptom:unknown_error disk_broken'}]
      - text: error while restoring raft snapshot
        sign: unknown_error
        cases: *other-error
        note: *raft-snapshot-restore
        source: vault/logical_system_raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] system: error while restoring raft snapshot: error="input/output error"', means: 'symptom Text:"input/output error" Symptom:unknown_error disk_broken'}]
      - text: raft snapshot restore failed postUnseal
        sign: unknown_error
        cases: *other-error
        note: *raft-snapshot-restore
        source: vault/logical_system_raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] system: raft snapshot restore failed postUnseal: error="input/output error"', means: 'symptom Text:"input/output error" Symptom:unknown_error disk_broken'}]
      - text: raft snapshot restore failed to get stored keys
        sign: unknown_error
        cases: *other-error
        note: *raft-snapshot-restore
        source: vault/raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: raft snapshot restore failed to get stored keys: error="request to the key service failed"', means: 'symptom Text:"request to the key service failed" Symptom:unknown_error unclear'}]
      - text: raft snapshot restore failed to seal barrier
        sign: unknown_error
        cases: *other-error
        note: *raft-snapshot-restore
        source: vault/raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: raft snapshot restore failed to seal barrier: error="input/output error"', means: 'symptom Text:"input/output error" Symptom:unknown_error disk_broken'}]
      - text: raft snapshot restore failed to unseal barrier
        sign: unknown_error
        cases: *other-error
        note: *raft-snapshot-restore
        source: vault/raft.go v1.21.4
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: raft snapshot restore failed to unseal barrier: error="input/output error"', means: 'symptom Text:"input/output error" Symptom:unknown_error disk_broken'}]
      - text: raft snapshot restore failed to seal all barriers
        sign: unknown_error
        cases: *other-error
        note: *raft-snapshot-restore
        source: vault/raft.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: raft snapshot restore failed to seal all barriers: error="input/output error"', means: 'symptom Text:"input/output error" Symptom:unknown_error disk_broken'}]
      - text: failed to close Raft snapshot
        sign: noise
        note: &close-raft-snapshot A temporary file of a backup could not be closed or deleted.
        source: physical/raft/snapshot/snapshot.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to close Raft snapshot: error="file already closed"', means: 'symptom Text:"file already closed" Symptom:noise unclear'}]
      - text: failed to clean up temp snapshot
        sign: noise
        note: *close-raft-snapshot
        source: physical/raft/snapshot/snapshot.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to clean up temp snapshot: error="input/output error"', means: 'symptom Text:"input/output error" Symptom:storage_broken disk_broken'}]
      - text: failed to close snapshot decompressor
        sign: noise
        note: *close-raft-snapshot
        source: physical/raft/snapshot/snapshot.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to close snapshot decompressor: error="invalid data"', means: 'symptom Text:"invalid data" Symptom:noise unclear'}]
      - text: failed to close temp snapshot
        sign: noise
        note: *close-raft-snapshot
        source: physical/raft/snapshot/snapshot.go OpenBao v2.6.2
        samples: [{line: '2025-10-20T12:00:00.250Z [ERROR] core: failed to close temp snapshot: error="file already closed"', means: 'symptom Text:"file already closed" Symptom:noise unclear'}]

  - name: Vault and OpenBao console
    doc: what the server prints outside its log at startup and shutdown.
    family: hashicorp/raft
    rules:
      - text: 'Version: Vault v{version:name}'
        sign: settings
        source: command/server.go v1.21.4
        samples: [{line: '                 Version: Vault v1.21.4, built 2026-03-04T10:00:00Z', means: 'symptom Symptom:settings'}]
      - text: 'Version: OpenBao v{version:name}'
        sign: settings
        source: command/server.go v2.6.2
        samples: [{line: '                 Version: OpenBao v2.6.2, built 2026-08-18T10:00:00Z', means: 'symptom Symptom:settings'}]
      - text: '==> OpenBao server started!'
        sign: started
        raises: vault/not-unsealed
        source: command/server.go v2.6.2
        samples: [{line: '==> OpenBao server started! Log data will stream in below:', means: 'symptom Symptom:started Condition:vault/not-unsealed'}]
      - text: '==> OpenBao shutdown triggered'
        sign: stopping
        source: command/server.go v2.6.2
        samples: [{line: '==> OpenBao shutdown triggered', means: 'symptom Symptom:stopping'}]
      - text: 'error parsing Seal configuration: {text}'
        sign: died
        what: start
        raises: vault/seal-unusable
        source: command/server.go v1.21.4
        samples: [{line: 'error parsing Seal configuration: error fetching AWS KMS wrapping key information: AccessDeniedException', means: 'symptom Text:"error fetching AWS KMS wrapping key information: AccessDeniedException" Symptom:died What:start Condition:vault/seal-unusable'}]
      - text: Vault is initialized but no Seal key could be loaded
        sign: died
        what: start
        raises: vault/seal-unusable
        quote: true
        source: command/server.go v1.21.4
        samples: [{line: 'Vault is initialized but no Seal key could be loaded', means: 'symptom Text:"Vault is initialized but no Seal key could be loaded" Symptom:died What:start Condition:vault/seal-unusable'}]
      - text: 'Failed to initiate raft retry join, {text}'
        sign: died
        what: start
        raises: bad-config
        source: command/server.go v1.21.4
        samples: [{line: 'Failed to initiate raft retry join, "failed to decode retry_join config"', means: 'symptom Text:"\"failed to decode retry_join config\"" Symptom:died What:start Condition:bad-config'}]
      - text: 'ERROR! Storage migration in progress'
        sign: died
        what: start
        quote: true
        note: Another process is migrating this storage, or a migration was interrupted.
        source: command/server.go v1.21.4
        samples: [{line: 'ERROR! Storage migration in progress (started: 2025-10-20T12:00:00Z). Server', means: 'symptom Text:"ERROR! Storage migration in progress (started: 2025-10-20T12:00:00Z). Server" Symptom:died What:start'}]
