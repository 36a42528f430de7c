# Where order matters among the packs. A new pack need not be listed.

# The order in which raftdiag lists the systems. Others follow.
systems:
  - etcd
  - kubeadm
  - k3s
  - rke2
  - openshift
  - talos
  - kubespray
  - minikube
  - swarm
  - consul
  - nomad
  - vault
  - nats
  - ovn
  - rabbitmq
  - pd
  - tikv
  - cockroachdb
  - nacos
  - clickhouse-keeper
  - kafka
  - rqlite
  - redpanda
  - redisraft
  - lxd
  - microk8s
  - canonical-kubernetes
  - fabric
  - etcd-raft
  - raft-rs
  - hashicorp-raft
  - dragonboat

# Of two rules with equally much text, that of the earlier dialect is tried first. Others come before these.
dialects:
  - etcd raft
  - etcd
  - etcd before 3.5
  - clients of etcd
  - hashicorp/raft
  - Consul, Nomad, Vault, rqlite
  - NATS
  - raft-rs
  - raft-rs before 0.6
  - TiKV
  - CockroachDB
  - dragonboat
  - RabbitMQ
  - dqlite
  - openraft
  - Redpanda
  - KRaft
  - NuRaft
  - Ratis
  - SOFAJRaft
  - ovsdb-server
  - braft
  - DLedger
  - Atomix
  - NebulaGraph
  - programs around Raft
  - starts that fail
  - systemd and the kernel
  - RedisRaft
  - CCF
  - Kudu

# Of the texts under detect that a log holds, the first one counts whose system writes such lines. Others come before these.
# A row is a system with all its texts, or a system and one of its texts. A distribution comes before the system that it runs.
detection:
  - rke2
  - k3s
  - openshift
  - talos
  - kubespray
  - kubeadm
  - pd
  - swarm
  - fabric
  - etcd-raft
  - etcd
  - consul
  - nomad
  - vault
  - 'hashicorp-raft hraftd'
  - rqlite
  - 'vault raft_storage'
  - hashicorp-raft
  - 'consul :8300'
  - 'nomad :4647'
  - 'vault :8201'
  - 'rqlite :4002'
  - ovn
  - redisraft
  - microk8s
  - lxd
  - canonical-kubernetes
  - nacos
  - dqlite
  - sofa-jraft
  - clickhouse-keeper
  - raft-rs
  - tikv
  - cockroachdb
