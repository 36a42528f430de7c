# yaml-language-server: $schema=../../docs/system.schema.json
name: etcd
title: etcd
detect: [etcdserver, rafthttp, 'etcd[', 'etcd2[', etcdmain, embed/etcd.go, ' | raft: ']
writes: [etcd, etcd raft]
assumed_for: [etcd]
election_timeout: 1s  # --election-timeout
logging: '--log-level=debug adds rejected appends, progress and snapshots. No level prints messages. With journalctl -o json, add --all: without it, long lines become null.'
client: etcdctl
data_folder: member
settings:
  find_data_dir: journalctl -u etcd | grep -oP '("data-dir":"|data dir = )\K/[^"]+' | tail -n 1
probes:
  - run: for i in 1 2 3 4 5; do date -u +%FT%TZ; curl -sSm3 http://127.0.0.1:2379/debug/vars http://127.0.0.1:2379/metrics | grep -E 'raft.status|^etcd_server_(id|is_l|has_l|prop)'; sleep 1; done
    shows: the member's role, term, committed and applied index and, on the leader, each follower's progress
    where: every member, while a write hangs
    takes: 5 s
    decides: [no-leader, no-quorum, no-commit-advance, apply-stalled, state-machine-blocked, slow-apply, leader-unmatched, progress-broken, election-storm, split-vote]
    heed: a member that was restarted without a quorum does not respond until there is a leader. With TLS, use https:// and the same --cacert, --cert and --key as for etcdctl
    status: etcd /debug/vars
    script: 'get "$url/debug/vars" ''s/^.raft.status.: //p'''
  - run: etcdctl --endpoints=URL1,URL2,URL3 endpoint status -w json
    twice: true
    shows: which members respond, which is the leader, and each one's applied index
    where: one machine that can reach all members
    takes: 6 s, and 5 s for each unresponsive member
    decides: [no-leader, quorum-lost, dead-voters, apply-stalled, quota-exceeded, log-corrupt]
    heed: list the members in --endpoints, since --cluster needs a leader. A member that was restarted without a quorum is running but does not respond
    status: etcdctl endpoint status
    script: ask etcdctl --endpoints="$url" ${cacert:+--cacert "$cacert"} ${cert:+--cert "$cert"} ${key:+--key "$key"} endpoint status -w json
  - run: etcdctl --endpoints=URL1,URL2,URL3 endpoint health
    shows: whether writes succeed now
    where: one machine that can reach all members
    takes: 1 s, and 5 s for each unresponsive member
    decides: [proposal-dropped, quota-exceeded]
    heed: until 3.4 it only does a read, which shows only that there is a leader
    status: etcdctl endpoint health
    script: get "$url/health"
  - run: curl -sSm3 PEER_URL/members
    shows: the member list; a response proves that the process is running, even without a quorum
    where: every member
    takes: 1 s
    decides: [node-down, ghost-voters, wrong-peer-address, not-a-voter]
    heed: PEER_URL is one of the member's --listen-peer-urls. With TLS, take --cacert, --cert and --key from its --peer- flags
    status: etcdctl member list
    script: get_peer /members
  - run: for i in 1 2; do date -u +%FT%TZ; curl -sSm3 http://127.0.0.1:2379/metrics | grep -E '^etcd_(network_.*peer|server_(prop|heart))'; sleep 10; done
    shows: bytes sent to and received from each peer
    where: the leader and the affected follower
    takes: 20 s
    hints: [no-broadcast, no-delivery, no-response, partition, one-way-partition]
    heed: With TLS, use https:// and the same --cacert, --cert and --key as for etcdctl
    status: etcd /metrics
    script: get "$url/metrics" '/^(etcd_(server|disk|network|mvcc)|process_start)/p'
  - run: for i in 1 2; do date -u +%FT%TZ; curl -sSm3 http://127.0.0.1:2379/metrics | grep -E '^etcd_(disk|network_peer_round|server_(id|is_l|has_l))'; sleep 30; done
    shows: the disk's fsync latency and the round-trip time to each peer
    where: every member
    takes: 60 s
    decides: [slow-disk, slow-network]
    hints: [overloaded]
    heed: a hanging fsync is not counted until it returns, and round trips are recorded only every 30 s
    status: etcd /metrics
collect:
  via: ssh
  unit: etcd
  url: http://127.0.0.1:2379
  peer_url: http://127.0.0.1:2380
  namespace: default
  selector: app.kubernetes.io/name=etcd
