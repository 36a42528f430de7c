- name: hashicorp-raft
  title: hashicorp/raft
  pack: hashicorp-raft
  repository: https://github.com/hashicorp/raft
  version: v1.7.3
  files: '^[^/]*\.go$'
  # The helpers for tests run in no server.
  except: '^testing'
  calls:
    - begins: &hclog '[lL]og(?:ger)?(?:\(\))?(?:\.Named\([^)]*\))?\.(?P<level>Warn|Error)\('
      holes: none
      prints: >-
        2025-10-20T12:00:00.250Z [{{upper .Level}}] raft: {{.Message}}{{if .Fields}}:{{end}}{{range .Fields}} {{.Key}}={{json .Value}}{{end}}
- name: raft-wal
  title: hashicorp/raft-wal
  pack: hashicorp-raft
  repository: https://github.com/hashicorp/raft-wal
  version: v0.4.2
  files: '\.go$'
  except: '^(bench|cmd|alice|integration)/'
  calls:
    - begins: *hclog
      holes: none
      prints: >-
        2025-10-20T12:00:00.250Z [{{upper .Level}}] wal: {{.Message}}{{if .Fields}}:{{end}}{{range .Fields}} {{.Key}}={{json .Value}}{{end}}
- name: raft-autopilot
  title: hashicorp/raft-autopilot
  pack: consul
  repository: https://github.com/hashicorp/raft-autopilot
  version: v0.3.0
  files: '\.go$'
  calls:
    - begins: *hclog
      holes: none
      prints: >-
        2025-10-20T12:00:00.250Z [{{upper .Level}}] agent.server.autopilot: {{.Message}}{{if .Fields}}:{{end}}{{range .Fields}} {{.Key}}={{json .Value}}{{end}}
- name: memberlist
  title: hashicorp/memberlist
  pack: consul
  repository: https://github.com/hashicorp/memberlist
  version: v0.6.0
  files: '^[^/]*\.go$'
  calls:
    - begins: &std-log '[lL]ogger\.Printf\(\s*"\[(?P<level>WARN|ERR)(?:OR)?\] (?:memberlist|serf): '
      holes: printf
      prints: >-
        2025-10-20T12:00:00.250Z [{{upper .Level}}] agent.server.memberlist.lan: memberlist: {{.Message}}
- name: serf
  title: hashicorp/serf
  pack: consul
  repository: https://github.com/hashicorp/serf
  version: v0.10.2
  # The rest is serf's own agent, which Consul and Nomad do not run.
  files: '^serf/.*\.go$'
  calls:
    - begins: *std-log
      holes: printf
      prints: >-
        2025-10-20T12:00:00.250Z [{{upper .Level}}] agent.server.serf.lan: serf: {{.Message}}
- name: vault
  title: Vault
  pack: vault
  repository: https://github.com/hashicorp/vault
  version: v1.21.4
  # Raft storage, the cluster port, the active role, initializing and unsealing. Mounts, leases, tokens,
  # identities, plugins, rekeying and the counting of clients work above the storage, and are left out.
  files: &vault-files '^physical/raft/.*\.go$|^vault/(cluster/.*|raft|ha|core|init|cluster|request_forwarding(_rpc)?|forwarding/.*|logical_system_raft|seal_autoseal)\.go$|^command/server\.go$'
  except: 'testing|inmem_layer'
  calls: &vault-calls
    - begins: *hclog
      holes: none
      prints: >-
        2025-10-20T12:00:00.250Z [{{upper .Level}}] {{if eq (dir .Path) "raft"}}storage.raft: {{else if eq (dir .Path) "cluster"}}core.cluster-listener: {{else if ne (dir .Path) "command"}}core: {{end}}{{.Message}}{{if .Fields}}:{{end}}{{range .Fields}} {{.Key}}={{json .Value}}{{end}}
- name: openbao
  title: OpenBao
  pack: vault
  repository: https://github.com/openbao/openbao
  version: v2.6.2
  files: *vault-files
  except: 'testing|inmem_layer'
  calls: *vault-calls
- name: consul
  title: Consul
  pack: consul
  repository: https://github.com/hashicorp/consul
  version: v1.22.0
  # The server, its gossip, its port, its leader loop and its state machine. The endpoints, the service mesh,
  # health checks, DNS and federation work above Raft, and are left out.
  files: '^agent/consul/(server|server_(serf|ce|lookup|log_verification|metadata)|leader(_log_verification|_registrator_v1)?|autopilot|raft_(rpc|handle)|rpc|stats_fetcher|merge|flood|snapshot_endpoint|operator_(raft|autopilot)_endpoint|client_serf|fsm/(fsm|snapshot))\.go$|^agent/retry_join\.go$|^command/agent/agent\.go$'
  calls:
    - begins: *hclog
      holes: none
      prints: >-
        2025-10-20T12:00:00.250Z [{{upper .Level}}] {{if eq (dir .Path) "agent"}}agent{{else if eq (stem .Path) "fsm" "rpc"}}agent.server.{{stem .Path}}{{else}}agent.server{{end}}: {{.Message}}{{if .Fields}}:{{end}}{{range .Fields}} {{.Key}}={{json .Value}}{{end}}
- name: nomad
  title: Nomad
  pack: nomad
  repository: https://github.com/hashicorp/nomad
  version: v2.0.5
  # The server, its gossip, its port, its leader loop and its state machine. The endpoints, the scheduler
  # and the client work above Raft, and are left out.
  files: '^nomad/(server|serf|leader|autopilot|raft_rpc|rpc|fsm|stats_fetcher|merge|operator_endpoint|log_verif.*)\.go$|^command/agent/(command|retry_join)\.go$|^helper/raftutil/.*\.go$'
  calls:
    - begins: *hclog
      holes: none
      prints: >-
        2025-10-20T12:00:00.250Z [{{upper .Level}}] {{if eq (dir .Path) "agent"}}agent{{else if eq (stem .Path) "fsm" "rpc"}}nomad.{{stem .Path}}{{else}}nomad{{end}}: {{.Message}}{{if .Fields}}:{{end}}{{range .Fields}} {{.Key}}={{json .Value}}{{end}}
