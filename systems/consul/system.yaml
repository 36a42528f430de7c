# yaml-language-server: $schema=../../docs/system.schema.json
name: consul
title: Consul
detect: [agent.server, agent.anti_entropy, 'consul[', 'consul: ', Consul agent, ':8300']
election_timeout: 5s  # raft_multiplier 5
logging: log_level = "debug" adds votes. No level prints messages.
data_folder: raft
settings:
  find_data_dir: grep -rhoP '^\s*"?data_dir\W+?"\K/[^"]+' /etc/consul.d | tail -n 1
  id_file: DATA_DIR/node-id
probes:
  - run: consul info
    twice: true
    shows: the server's role, term, last and committed index, and its last contact with the leader
    where: every server
    takes: 6 s
    decides: [no-leader, no-quorum, quorum-lost, dead-voters, node-down, election-storm, state-machine-blocked]
    hints: [apply-stalled, no-commit-advance]
    heed: the output does not identify its server, so save one file per server
    status: consul info
    script: ask consul info ${url:+"-http-addr=$url"} ${cacert:+"-ca-file=$cacert"} ${cert:+"-client-cert=$cert"} ${key:+"-client-key=$key"}
  - run: consul operator raft list-peers -stale=true
    shows: the voters
    where: any server
    takes: 1 s
    decides: [ghost-voters, not-a-voter, wrong-peer-address]
    heed: the Commit Index column is each server's last index, not its commit index
    status: consul operator raft list-peers
    script: ask consul operator raft list-peers -stale=true ${url:+"-http-addr=$url"} ${cacert:+"-ca-file=$cacert"} ${cert:+"-client-cert=$cert"} ${key:+"-client-key=$key"}
  - run: curl -sSm3 http://127.0.0.1:8500/v1/agent/metrics
    shows: the disk's write latency in the last 10 s and, on the leader, the heartbeats and round-trip time to each peer
    where: every server
    takes: 1 s
    decides: [slow-disk, slow-network]
    hints: [no-broadcast, no-delivery, no-response]
    heed: with ACLs, pass a token with agent:read in the X-Consul-Token header. Name each file after its server
    status: consul /v1/agent/metrics
    script: optional get "${url:-http://127.0.0.1:8500}/v1/agent/metrics"
collect:
  via: ssh
  unit: consul
  namespace: consul
  selector: app=consul,component=server
  container: consul
  log_container: consul
