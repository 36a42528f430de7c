# yaml-language-server: $schema=../../docs/system.schema.json
name: nomad
title: Nomad
detect: ['nomad[', 'nomad: ', nomad.raft, Nomad agent, ':4647']
writes: [hashicorp/raft]
election_timeout: 1s  # raft_multiplier 1
logging: log_level = "debug" adds votes. No level prints messages.
data_folder: server/raft
settings:
  find_data_dir: grep -rhoP '^\s*"?data_dir\W+?"\K/[^"]+' /etc/nomad.d | tail -n 1
  id_file: DATA_DIR/server/node-id
probes:
  - run: nomad agent-info
    twice: true
    shows: the server's role, term, last and committed index, and its last contact with the leader
    where: every server
    takes: 6 s
    decides: [no-leader, no-quorum, quorum-lost, dead-voters, node-down, election-storm, state-machine-blocked]
    hints: [apply-stalled, no-commit-advance]
    heed: the output does not identify its server, so save one file per server
    status: consul info
    script: ask nomad agent-info ${url:+"-address=$url"} ${cacert:+"-ca-cert=$cacert"} ${cert:+"-client-cert=$cert"} ${key:+"-client-key=$key"}
  - run: nomad operator raft list-peers -stale=true
    shows: the voters
    where: any server
    takes: 1 s
    decides: [ghost-voters, not-a-voter, wrong-peer-address]
    heed: the Commit Index column is each server's last index, not its commit index
    status: consul operator raft list-peers
    script: ask nomad operator raft list-peers -stale=true ${url:+"-address=$url"} ${cacert:+"-ca-cert=$cacert"} ${cert:+"-client-cert=$cert"} ${key:+"-client-key=$key"}
  - run: curl -sSm3 http://127.0.0.1:4646/v1/metrics
    shows: the disk's write latency in the last 10 s and, on the leader, the round-trip time to each peer
    where: every server
    takes: 1 s
    decides: [slow-disk, slow-network]
    heed: the output does not identify its server, so name each file after it
    status: consul /v1/agent/metrics
    script: optional get "${url:-http://127.0.0.1:4646}/v1/metrics"
collect:
  via: ssh
  unit: nomad
  namespace: default
  selector: app.kubernetes.io/name=nomad
