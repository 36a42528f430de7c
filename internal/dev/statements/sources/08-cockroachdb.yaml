# This version is old; no newer one could be had as a whole. The rules for statements of
# current versions come from single files, and are not measured.
- name: cockroachdb
  title: CockroachDB
  pack: cockroachdb
  repository: https://github.com/cockroachdb/cockroach
  version: v20.1.17
  # Left out: SQL, transactions and their evaluation, the placement of replicas, and the admin API.
  files: '^pkg/(kv/kvserver/(node_liveness|raft[a-z_]*|store|store_(raft|snapshot|init|create_replica|remove_replica)|stores|replica_(raft[a-z_]*|application[a-z_]*|proposal[a-z_]*|init|destroy|corruption|consistency|sideload[a-z_]*|range_lease|write))|(rpc|rpc/nodedialer|gossip|util/hlc)/[a-z_]+|server/(server|node|init|config)|cli/start)\.go$'
  calls:
    - begins: '\blog\.(?P<level>Warning|Error|Fatal)f?\('
      holes: printf
      prints: >-
        {{printf "%.1s" (upper .Level)}}251020 12:00:00.250000 60 {{slice .Path 4}}:{{.Line}}  [n1,s1,r12/1:/Table/5] {{.Message}}
