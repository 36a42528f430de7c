- name: nats
  title: NATS
  pack: nats
  repository: https://github.com/nats-io/nats-server
  version: v2.14.5
  # Raft, JetStream with its cluster and stores, routes and start-up. Left out are clients, accounts and authorisation, gateways,
  # leaf nodes, MQTT, WebSocket, OCSP, monitoring and reloading, and the handlers of JetStream's client API.
  files: '^server/(raft|jetstream|jetstream_cluster|jetstream_batching|filestore|memstore|store|stream|consumer|route|server)\.go$'
  calls:
    - begins: '\bn\.(?P<level>warn|error)\('
      holes: printf
      prints: '[7] 2025/10/20 12:00:00.250000 [{{if eq .Level "warn"}}WRN{{else}}ERR{{end}}] RAFT [yrzKKRBu - S-R3F-41Ynrujz] {{.Message}}'
    - begins: '\bfs\.(?P<level>warn|error)\('
      holes: printf
      prints: '[7] 2025/10/20 12:00:00.250000 [{{if eq .Level "warn"}}WRN{{else}}ERR{{end}}] Filestore [ORDERS] {{.Message}}'
    - begins: '\.(?:RateLimit|rateLimitFormat)?(?P<level>Warn|Fatal)f\(|\b(?:s|c|srv)\.Errorf\('
      holes: printf
      prints: '[7] 2025/10/20 12:00:00.250000 [{{if eq .Level "warn"}}WRN{{else if eq .Level "fatal"}}FTL{{else}}ERR{{end}}] {{.Message}}'
