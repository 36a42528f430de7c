# yaml-language-server: $schema=../../docs/lines.schema.json
# The samples are rendered from the statements in the source of Weaviate v1.32.0. Each group names its files.
dialects:
  - name: Weaviate
    doc: >-
      what Weaviate logs around hashicorp/raft: its name and address, joins, requests without a leader, failed startups and
      shutdowns.
    family: hashicorp/raft
    # Weaviate's formatter adds this field to every line. Many of the texts would match other programs too.
    applies: {build_wv_version: '{}'}
    keys: {error: err}
    rules:
      # cluster/store.go.
      - text: construct a new raft node
        sign: self
        keys: {name: self}
        samples:
          - line: '{"build_git_commit":"7cebee0","build_go_version":"go1.24.5","build_image_tag":"v1.32.0","build_wv_version":"1.32.0","level":"info","metadata_only_voters":false,"msg":"construct a new raft node","name":"weaviate-0","time":"2025-07-21T09:14:02Z"}'
            means: 'symptom Symptom:self Self:weaviate-0'
      - text: tcp transport
        sign: self
        keys: {address: self}
        samples:
          - line: '{"address":"10.8.0.10:8300","build_git_commit":"7cebee0","build_go_version":"go1.24.5","build_image_tag":"v1.32.0","build_wv_version":"1.32.0","level":"info","msg":"tcp transport","tcpMaxPool":3,"tcpTimeout":10000000000,"time":"2025-07-21T09:14:02Z"}'
            means: 'symptom Symptom:self Self:10.8.0.10:8300'
      - text: raft node constructed
        sign: noise
        samples:
          - line: '{"build_git_commit":"7cebee0","build_go_version":"go1.24.5","build_image_tag":"v1.32.0","build_wv_version":"1.32.0","last_snapshot_index":0,"last_store_applied_index_on_start":409,"level":"info","msg":"raft node constructed","raft_applied_index":0,"raft_last_index":412,"time":"2025-07-21T09:14:02Z"}'
            means: 'symptom Symptom:noise'
      - text: current Leader
        sign: leader
        keys: {address: peer}
        samples:
          - line: '{"address":"10.8.0.11:8300","build_git_commit":"7cebee0","build_go_version":"go1.24.5","build_image_tag":"v1.32.0","build_wv_version":"1.32.0","level":"info","msg":"current Leader","time":"2025-07-21T09:14:02Z"}'
            means: 'symptom Symptom:leader Peer:10.8.0.11:8300'
      - text: transferring leadership to another server
        sign: transfer
        samples:
          - line: '{"build_git_commit":"7cebee0","build_go_version":"go1.24.5","build_image_tag":"v1.32.0","build_wv_version":"1.32.0","level":"info","msg":"transferring leadership to another server","time":"2025-07-21T09:14:02Z"}'
            means: 'symptom Symptom:transfer'
      - text: successfully transferred leadership to another server
        sign: transferred
        samples:
          - line: '{"build_git_commit":"7cebee0","build_go_version":"go1.24.5","build_image_tag":"v1.32.0","build_wv_version":"1.32.0","level":"info","msg":"successfully transferred leadership to another server","time":"2025-07-21T09:14:02Z"}'
            means: 'symptom Symptom:transferred'
      - text: transferring leadership
        sign: transfer_failed
        samples:
          - line: '{"build_git_commit":"7cebee0","build_go_version":"go1.24.5","build_image_tag":"v1.32.0","build_wv_version":"1.32.0","error":"cannot find peer","level":"error","msg":"transferring leadership","time":"2025-07-21T09:14:02Z"}'
            means: 'symptom Text:"cannot find peer" Symptom:transfer_failed unclear'
      - text: cannot restore database
        sign: died
        what: start
        # A panic follows.
        samples:
          - line: '{"build_git_commit":"7cebee0","build_go_version":"go1.24.5","build_image_tag":"v1.32.0","build_wv_version":"1.32.0","error":"open /var/lib/weaviate/schema.db: permission denied","level":"error","msg":"cannot restore database","time":"2025-07-21T09:14:02Z"}'
            means: 'symptom Text:"open /var/lib/weaviate/schema.db: permission denied" Symptom:died permission_denied What:start'

      # cluster/raft.go and cluster/service.go.
      - text: starting raft sub-system
        sign: noise
        samples:
          - line: '{"build_git_commit":"7cebee0","build_go_version":"go1.24.5","build_image_tag":"v1.32.0","build_wv_version":"1.32.0","level":"info","msg":"starting raft sub-system ...","time":"2025-07-21T09:14:02Z"}'
            means: 'symptom Symptom:noise'
      - text: raft init
        sign: noise
        samples:
          - line: '{"build_git_commit":"7cebee0","build_go_version":"go1.24.5","build_image_tag":"v1.32.0","build_wv_version":"1.32.0","hasState":true,"level":"info","msg":"raft init","time":"2025-07-21T09:14:02Z"}'
            means: 'symptom Symptom:noise'
      - text: closing raft FSM store
        sign: stopping
        samples:
          - line: '{"build_git_commit":"7cebee0","build_go_version":"go1.24.5","build_image_tag":"v1.32.0","build_wv_version":"1.32.0","level":"info","msg":"closing raft FSM store ...","time":"2025-07-21T09:14:02Z"}'
            means: 'symptom Symptom:stopping'
      - text: shutting down raft sub-system
        sign: stopping
        samples:
          - line: '{"build_git_commit":"7cebee0","build_go_version":"go1.24.5","build_image_tag":"v1.32.0","build_wv_version":"1.32.0","level":"info","msg":"shutting down raft sub-system ...","time":"2025-07-21T09:14:02Z"}'
            means: 'symptom Symptom:stopping'
      - text: closing raft-
        sign: noise
        samples:
          - line: '{"build_git_commit":"7cebee0","build_go_version":"go1.24.5","build_image_tag":"v1.32.0","build_wv_version":"1.32.0","level":"info","msg":"closing raft-rpc client ...","time":"2025-07-21T09:14:02Z"}'
            means: 'symptom Symptom:noise'

      # cluster/bootstrap/bootstrap.go and cluster/store_cluster_rpc.go.
      - text: failed to join cluster
        sign: join_failed
        samples:
          - line: '{"action":"bootstrap","build_git_commit":"7cebee0","build_go_version":"go1.24.5","build_image_tag":"v1.32.0","build_wv_version":"1.32.0","error":"could not join a cluster from map[weaviate-0:10.8.0.10:8300 weaviate-1:10.8.0.11:8300]","level":"warning","msg":"failed to join cluster","servers":{"weaviate-0":"10.8.0.10:8300","weaviate-1":"10.8.0.11:8300"},"time":"2025-07-21T09:14:02Z","voter":true}'
            means: 'symptom Text:"could not join a cluster from map[weaviate-0:10.8.0.10:8300 weaviate-1:10.8.0.11:8300]" Symptom:join_failed unclear'
      - text: unable to resolve any node address to join
        sign: join_failed
        quote: true
        samples:
          - line: '{"action":"bootstrap","build_git_commit":"7cebee0","build_go_version":"go1.24.5","build_image_tag":"v1.32.0","build_wv_version":"1.32.0","join_list":{"weaviate-0":8300,"weaviate-1":8300},"level":"warning","msg":"unable to resolve any node address to join","time":"2025-07-21T09:14:02Z"}'
            means: 'symptom Text:"unable to resolve any node address to join" Symptom:join_failed'
      - text: failed to notify peers
        sign: join_failed
        what: bootstrap
        samples:
          - line: '{"action":"bootstrap","build_git_commit":"7cebee0","build_go_version":"go1.24.5","build_image_tag":"v1.32.0","build_wv_version":"1.32.0","error":"rpc error: code = DeadlineExceeded desc = context deadline exceeded","level":"error","msg":"failed to notify peers","servers":{"weaviate-0":"10.8.0.10:8300","weaviate-1":"10.8.0.11:8300"},"time":"2025-07-21T09:14:02Z"}'
            means: 'symptom Text:"rpc error: code = DeadlineExceeded desc = context deadline exceeded" Symptom:join_failed timed_out What:bootstrap'
      - text: could not bootstrapping cluster
        sign: join_failed
        what: bootstrap
        samples:
          - line: '{"action":"bootstrap","build_git_commit":"7cebee0","build_go_version":"go1.24.5","build_image_tag":"v1.32.0","build_wv_version":"1.32.0","error":"raft is already shutdown","level":"error","msg":"could not bootstrapping cluster","time":"2025-07-21T09:14:02Z"}'
            means: 'symptom Text:"raft is already shutdown" Symptom:join_failed closed What:bootstrap'
      - text: notified peers this node is ready to join as voter
        sign: noise
        samples:
          - line: '{"action":"bootstrap","build_git_commit":"7cebee0","build_go_version":"go1.24.5","build_image_tag":"v1.32.0","build_wv_version":"1.32.0","level":"info","msg":"notified peers this node is ready to join as voter","servers":{"weaviate-0":"10.8.0.10:8300","weaviate-1":"10.8.0.11:8300"},"time":"2025-07-21T09:14:02Z"}'
            means: 'symptom Symptom:noise'

      # cluster/bootstrap/joiner.go. Every start asks each member in turn, and only the leader accepts.
      - text: attempted to join and failed
        sign: noise
        samples:
          - line: '{"build_git_commit":"7cebee0","build_go_version":"go1.24.5","build_image_tag":"v1.32.0","build_wv_version":"1.32.0","level":"info","msg":"attempted to join and failed","remoteNode":"10.8.0.11:8300","status":8,"time":"2025-07-21T09:14:02Z"}'
            means: 'symptom Symptom:noise'

      # cluster/raft_apply_endpoints.go and cluster/raft_query_endpoints.go.
      - text: 'apply: could not find leader: {text}'
        sign: no_leader
        samples:
          - line: '{"build_git_commit":"7cebee0","build_go_version":"go1.24.5","build_image_tag":"v1.32.0","build_wv_version":"1.32.0","level":"warning","msg":"apply: could not find leader: leader not found, can not resolve nodes [weaviate-1,weaviate-2]","time":"2025-07-21T09:14:02Z"}'
            means: 'symptom Text:"leader not found, can not resolve nodes [weaviate-1,weaviate-2]" Symptom:no_leader'
      - text: 'query: failed to find leader after retries: {text}'
        sign: no_leader
        samples:
          - line: '{"build_git_commit":"7cebee0","build_go_version":"go1.24.5","build_image_tag":"v1.32.0","build_wv_version":"1.32.0","level":"warning","msg":"query: failed to find leader after retries: leader not found","time":"2025-07-21T09:14:02Z"}'
            means: 'symptom Text:"leader not found" Symptom:no_leader'
      - text: 'query: failed to query leader: {err}'
        sign: request_failed
        # Other errors are the leader's response to the query.
        cases:
          - {if: {trouble: [refused, timed_out, reset, no_route, unavailable]}}
          - {sign: noise, clear: trouble}
        samples:
          - line: '{"build_git_commit":"7cebee0","build_go_version":"go1.24.5","build_image_tag":"v1.32.0","build_wv_version":"1.32.0","leader":"10.8.0.11:8300","level":"error","msg":"query: failed to query leader: rpc error: code = DeadlineExceeded desc = context deadline exceeded","time":"2025-07-21T09:14:02Z"}'
            means: 'symptom Text:"rpc error: code = DeadlineExceeded desc = context deadline exceeded" Symptom:request_failed timed_out'

      # adapters/handlers/rest/configure_api.go.
      - text: could not open cloud meta store
        sign: died
        what: start
        samples:
          - line: '{"action":"startup","build_git_commit":"7cebee0","build_go_version":"go1.24.5","build_image_tag":"v1.32.0","build_wv_version":"1.32.0","error":"bootstrap: context deadline exceeded","level":"fatal","msg":"could not open cloud meta store","time":"2025-07-21T09:14:02Z"}'
            means: 'symptom Text:"bootstrap: context deadline exceeded" Symptom:died timed_out What:start'

      # raft.go and net_transport.go of hashicorp/raft v1.7.2, through cluster/log/logger.go.
      - text: failed to contact
        sign: contact_lost
        # logrus renames the library's field time.
        applies: {fields.time: '{}'}
        keys: {server-id: peer}
        read: {fields.time: ['{dur:ns}', '{dur}']}
        samples:
          - line: '{"action":"raft","build_git_commit":"7cebee0","build_go_version":"go1.24.5","build_image_tag":"v1.32.0","build_wv_version":"1.32.0","fields.time":2500412000,"level":"warning","msg":"failed to contact","server-id":"weaviate-2","time":"2025-07-21T09:14:02Z"}'
            means: 'symptom Duration:2.500412s Symptom:contact_lost Peer:weaviate-2'
      - text: failed to decode incoming command
        sign: noise
        # 71 and 80 are the first letters of GET and POST: a metrics scraper has called the Raft port.
        applies: {error: [unknown rpc type 71, unknown rpc type 80]}
        samples:
          - line: '{"action":"raft-net","build_git_commit":"7cebee0","build_go_version":"go1.24.5","build_image_tag":"v1.32.0","build_wv_version":"1.32.0","error":"unknown rpc type 71","level":"error","msg":"failed to decode incoming command","time":"2025-07-21T09:14:02Z"}'
            means: 'symptom Text:"unknown rpc type 71" Symptom:noise unclear'

harmless:
  - {text: failed to join cluster, when: passing, why: a new node tries to join until enough voters have started, unless: it continues after all voters have started}
