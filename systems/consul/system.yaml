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
  - run: for i in 1 2; do date -u +%FT%TZ; curl -sm3 http://127.0.0.1:8500/v1/agent/metrics; sleep 10; done
    shows: the number of appends and heartbeats sent to each peer
    where: the leader
    takes: 20 s
    hints: [no-broadcast, no-delivery, no-response]
collect:
  via: ssh
  unit: consul
  namespace: consul
  selector: app=consul,component=server
  container: consul
  log_container: consul
