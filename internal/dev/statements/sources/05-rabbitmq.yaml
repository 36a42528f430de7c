- name: ra
  title: Ra
  pack: rabbitmq
  repository: https://github.com/rabbitmq/ra
  version: v3.1.10
  files: '^src/.*\.erl$'
  except: 'ra_bench|ra_dbg'
  calls:
    - begins: '\?(?P<level>WARN|WARNING|ERR|ERROR)\('
      holes: erlang
      prints: &line >-
        2025-10-20 12:00:00.250000+00:00 [{{if eq .Level "warn"}}warning{{else if eq .Level "fatal"}}critical{{else}}error{{end}}] <0.812.0> {{.Message}}
- name: khepri
  title: Khepri
  pack: rabbitmq
  repository: https://github.com/rabbitmq/khepri
  version: v0.18.0
  files: '^src/.*\.erl$'
  calls: &logger
    - begins: '\?LOG_(?P<level>WARNING|ERROR|CRITICAL|ALERT|EMERGENCY)\('
      holes: erlang
      prints: *line
- name: rabbitmq
  title: RabbitMQ
  pack: rabbitmq
  repository: https://github.com/rabbitmq/rabbitmq-server
  version: v4.3.5
  # Quorum queues, the stream coordinator, the metadata store, clustering, alarms and boot. Client protocols,
  # classic queues, exchanges, users, policies and plugins use no Raft, and are left out.
  files: '^deps/rabbit/src/rabbit(_(quorum_.*|fifo|fifo_client|queue_type_ra|ra_.*|stream_coordinator|khepri|db|db_cluster|mnesia|node_monitor|nodes|peer_discovery.*|epmd_monitor|alarm|disk_monitor|maintenance|upgrade_preparation|ff_controller|prelaunch_(cluster|feature_flags|logging)))?\.erl$|^deps/rabbitmq_prelaunch/src/rabbit_prelaunch(_dist|_errors|_erlang_compat|_sighandler)?\.erl$'
  calls: *logger
