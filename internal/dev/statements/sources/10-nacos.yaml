- name: sofa-jraft
  title: SOFAJRaft
  pack: sofa-jraft
  repository: https://github.com/sofastack/sofa-jraft
  version: v1.4.0
  # The library and its gRPC transport. Left out are general helpers for threads and timers, the dumps
  # on a signal, RheaKV, and the log stores that Nacos cannot be set to use.
  files: '^jraft-core/src/main/|^jraft-extension/rpc-grpc-impl/src/main/|/LogExceptionHandler\.java$'
  except: '/util/([^L]|Log[ST])|SignalHandler\.java$|/storage/log/'
  calls:
    - begins: '\bLOG\.(?P<level>warn|error)\('
      holes: braces
      prints: &prints >-
        2025-10-20 12:00:00,250 {{upper .Level}} {{.Message}}
- name: nacos
  title: Nacos
  pack: sofa-jraft
  repository: https://github.com/alibaba/nacos
  version: 3.0.3
  # Raft, its snapshots, the list of members and the start. Distro, which copies ephemeral instances
  # without Raft, the clients' connections and SQL are left out.
  files: '^core/src/main/.*/core/(distributed/raft|cluster|listener)/|SnapshotOperation\.java$'
  calls:
    - begins: '\b(?:Loggers\.[A-Z_]+|LOGGER|LogUtil\.[A-Z_]+)\s*\.(?P<level>warn|error)\('
      holes: braces
      prints: *prints
