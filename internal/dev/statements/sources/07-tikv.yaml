- name: tikv
  title: TiKV
  pack: tikv
  repository: https://github.com/tikv/tikv
  version: v8.5.7
  # Left out: transactions, the coprocessors, garbage collection, the status and debug servers,
  # and the experimental second raftstore (raftstore-v2, server2.rs, tablet_snap.rs, client_v2.rs).
  files: '^components/(raftstore/src/(store/|router)|server/src/|pd_client/src/|raft_log_engine/src/|engine_rocks/src/event_listener).*rs$|^src/server/(raft_client|raft_server|snap|resolve|server|transport|raftkv/.*)\.rs$'
  # These choose split keys, compact RocksDB, serve backups or change settings at run time.
  except: '(server2|client_v2|simple_write|split_check|split_controller|compact|compaction_guard|snapshot_backup|refresh_config)\.rs$'
  calls:
    - &slog
      begins: '\b(?P<level>warn|error|crit|fatal|panic)!\('
      holes: braces
      prints: >-
        [2025/10/20 12:00:00.250 +00:00] [{{if eq .Level "panic"}}FATAL{{else}}{{upper .Level}}{{end}}] [{{base .Path}}:{{.Line}}] [{{json .Message}}]{{range .Fields}} [{{.Key}}={{json .Value}}]{{end}}
- name: raft-rs
  title: raft-rs
  pack: raft-rs
  repository: https://github.com/tikv/raft-rs
  version: aafb07c
  files: '^src/.*\.rs$'
  # The storage in memory is for tests and examples, and lib.rs holds only the manual.
  except: '^src/(storage|lib)\.rs$'
  calls:
    - begins: '\b(?P<level>warn|error|fatal|panic)!\('
      holes: braces
      prints: >-
        [2025/10/20 12:00:00.250 +00:00] [{{if eq .Level "panic"}}FATAL{{else}}{{upper .Level}}{{end}}] [{{base .Path}}:{{.Line}}] [{{json .Message}}]{{range .Fields}} [{{.Key}}={{json .Value}}]{{end}} [raft_id=5] [region_id=4]
- name: raft-engine
  title: Raft Engine of TiKV
  pack: tikv
  repository: https://github.com/tikv/raft-engine
  version: ef932c4
  files: '^src/.*\.rs$'
  calls: [*slog]
- name: pd
  title: PD
  pack: pd
  repository: https://github.com/tikv/pd
  version: v8.5.7
  # Left out: the scheduling of regions and stores, the HTTP and gRPC handlers, keyspaces,
  # the separate microservices, and the allocators of local time stamps.
  files: '^cmd/pd-server/|^server/(server\.go|join/|config/config\.go|api/member\.go)|^pkg/(election/|member/member\.go|tso/(tso|global_allocator)\.go|utils/etcdutil/|storage/kv/etcd_kv\.go|storage/endpoint/(tso|cluster_id)\.go|systimemon/|syncer/)'
  calls:
    - begins: '\blog\.(?P<level>Warn|Error|Fatal|Panic)\('
      holes: none
      prints: >-
        [2025/10/20 12:00:00.250 +00:00] [{{upper .Level}}] [{{base .Path}}:{{.Line}}] [{{json .Message}}]{{range .Fields}} [{{.Key}}={{json .Value}}]{{end}}
