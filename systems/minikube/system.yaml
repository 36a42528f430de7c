# yaml-language-server: $schema=../../docs/system.schema.json
name: minikube
title: minikube
runs: etcd
# It is set up by kubeadm, but keeps its certificates and data elsewhere, so kubeadm's commands do not work.
detect: [/var/lib/minikube/]
adopts: [quota-exceeded]  # etcd's documented maintenance; it drops old revisions and moves no files
client_setup:
  run: alias etcdctl='crictl exec $(crictl ps --name etcd -q) etcdctl --cacert /var/lib/minikube/certs/etcd/ca.crt --cert /var/lib/minikube/certs/etcd/server.crt --key /var/lib/minikube/certs/etcd/server.key'
  does: "on a control-plane node: after minikube ssh, as root, alias etcdctl to run inside the container. This works while the API server is down"
probes:
  - run: for i in 1 2 3 4 5; do date -u +%FT%TZ; curl -sSm3 --cacert /var/lib/minikube/certs/etcd/ca.crt --cert /var/lib/minikube/certs/etcd/server.crt --key /var/lib/minikube/certs/etcd/server.key https://127.0.0.1:2379/debug/vars https://127.0.0.1:2379/metrics | grep -E 'raft.status|^etcd_server_(id|is_l|has_l|prop)'; sleep 1; done
    shows: the member's role, term, committed and applied index and, on the leader, each follower's progress
    where: every member, while a write hangs
    takes: 5 s
    decides: [no-leader, no-quorum, no-commit-advance, apply-stalled, state-machine-blocked, slow-apply, leader-unmatched, progress-broken, election-storm, split-vote]
    heed: a member that was restarted without a quorum does not respond until there is a leader. Run it as root
    status: etcd /debug/vars
    script: 'get "$url/debug/vars" ''s/^.raft.status.: //p'''
  - run: etcdctl --endpoints=URL1,URL2,URL3 --cacert /var/lib/minikube/certs/etcd/ca.crt --cert /var/lib/minikube/certs/etcd/server.crt --key /var/lib/minikube/certs/etcd/server.key endpoint status -w json
    twice: true
    shows: which members respond, which is the leader, and each one's applied index
    where: one machine that can reach all members
    takes: 6 s, and 5 s for each unresponsive member
    decides: [no-leader, quorum-lost, dead-voters, apply-stalled, quota-exceeded, log-corrupt]
    heed: list the members in --endpoints, since --cluster needs a leader. A member that was restarted without a quorum is running but does not respond
    status: etcdctl endpoint status
    script: ask etcdctl --endpoints="$url" ${cacert:+--cacert "$cacert"} ${cert:+--cert "$cert"} ${key:+--key "$key"} endpoint status -w json
  - run: etcdctl --endpoints=URL1,URL2,URL3 --cacert /var/lib/minikube/certs/etcd/ca.crt --cert /var/lib/minikube/certs/etcd/server.crt --key /var/lib/minikube/certs/etcd/server.key endpoint health
    shows: whether writes succeed now
    where: one machine that can reach all members
    takes: 1 s, and 5 s for each unresponsive member
    decides: [proposal-dropped, quota-exceeded]
    heed: until 3.4 it only does a read, which shows only that there is a leader
    status: etcdctl endpoint health
    script: get "$url/health"
  - run: curl -sSm3 --cacert /var/lib/minikube/certs/etcd/ca.crt --cert /var/lib/minikube/certs/etcd/peer.crt --key /var/lib/minikube/certs/etcd/peer.key https://NODE_IP:2380/members
    shows: the member list; a response proves that the process is running, even without a quorum
    where: every member
    takes: 1 s
    decides: [node-down, ghost-voters, wrong-peer-address, not-a-voter]
    heed: Run it as root. This port listens on the node's own address only, not on 127.0.0.1
    status: etcdctl member list
    script: get_peer /members
  - run: for i in 1 2; do date -u +%FT%TZ; curl -sSm3 --cacert /var/lib/minikube/certs/etcd/ca.crt --cert /var/lib/minikube/certs/etcd/server.crt --key /var/lib/minikube/certs/etcd/server.key https://127.0.0.1:2379/metrics | grep -E '^etcd_(network_.*peer|server_(prop|heart))'; sleep 10; done
    shows: bytes sent to and received from each peer
    where: the leader and the affected follower
    takes: 20 s
    hints: [no-broadcast, no-delivery, no-response, partition, one-way-partition]
    heed: Run it as root
    status: etcd /metrics
    script: get "$url/metrics" '/^(etcd_(server|disk|network|mvcc)|process_start)/p'
  - run: for i in 1 2; do date -u +%FT%TZ; curl -sSm3 --cacert /var/lib/minikube/certs/etcd/ca.crt --cert /var/lib/minikube/certs/etcd/server.crt --key /var/lib/minikube/certs/etcd/server.key https://127.0.0.1:2379/metrics | grep -E '^etcd_(disk|network_peer_round|server_(id|is_l|has_l))'; sleep 30; done
    shows: the disk's fsync latency and the round-trip time to each peer
    where: every member
    takes: 60 s
    decides: [slow-disk, slow-network]
    hints: [overloaded]
    heed: a hanging fsync is not counted until it returns, and round trips are recorded only every 30 s
    status: etcd /metrics
    script: get_forwarded 2381 /metrics '/^etcd_(server|disk|network|mvcc)/p'
collect:
  via: ssh
  files:
    - path: /var/log/pods/kube-system_etcd-*/etcd/*.log
  url: https://127.0.0.1:2379
  peer_url: https://127.0.0.1:2380
  tls:
    cacert: /var/lib/minikube/certs/etcd/ca.crt
    cert: /var/lib/minikube/certs/etcd/server.crt
    key: /var/lib/minikube/certs/etcd/server.key
  peer_tls:
    cacert: /var/lib/minikube/certs/etcd/ca.crt
    cert: /var/lib/minikube/certs/etcd/peer.crt
    key: /var/lib/minikube/certs/etcd/peer.key
  client_in_container: true
  namespace: kube-system
  selector: component=etcd
  only_by_name: true  # its pods look like kubeadm's
  container: etcd
  log_container: etcd
