# yaml-language-server: $schema=../../docs/system.schema.json
name: vault
title: Vault
detect: ['vault[', storage.raft, Vault server, OpenBao server, raft_storage, storage of type raft, security barrier, raft challenge, join raft cluster, unseal core, 'core: vault is ', ':8201']
writes: [hashicorp/raft]
election_timeout: 5s  # performance_multiplier 5
logging: log_level = "debug" adds votes. No level prints messages.
settings:
  find_data_dir: sed -n '/^storage "raft"/,/^}/s/^ *path *= *"\(.*\)".*/\1/p' /etc/vault.d/*.hcl
probes:
  - run: vault status -format=json
    twice: true
    shows: whether the server is sealed, and its committed and applied index
    where: every server
    takes: 6 s
    decides: [no-leader, no-quorum, apply-stalled, quorum-lost, dead-voters]
    heed: a sealed server is running but does not participate, so count it as missing
    status: vault status
    script: ask vault status -format=json ${url:+"-address=$url"} ${cacert:+"-ca-cert=$cacert"} ${cert:+"-client-cert=$cert"} ${key:+"-client-key=$key"}
  - run: vault operator raft list-peers
    shows: the servers in the Raft configuration
    where: any unsealed server
    takes: 1 s
    decides: [ghost-voters, not-a-voter]
    heed: it needs a token and a leader
    status: consul operator raft list-peers
  - run: vault read -format=raw sys/metrics
    shows: the disk's write latency in the last 10 s and, on the active server, the round-trip time to each peer
    where: every server
    takes: 1 s
    decides: [slow-disk, slow-network]
    heed: it needs a token, and a standby returns the active server's metrics, unless its listener sets unauthenticated_metrics_access
    status: consul /v1/agent/metrics
    script: optional ask vault read -format=raw ${url:+"-address=$url"} ${cacert:+"-ca-cert=$cacert"} ${cert:+"-client-cert=$cert"} ${key:+"-client-key=$key"} sys/metrics
collect:
  via: ssh
  unit: vault
  namespace: vault
  selector: app.kubernetes.io/name=vault,component=server
  container: vault
  log_container: vault
