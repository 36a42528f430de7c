# Programs that elect a leader without Raft. A log in which nothing is read is told as the first
# program of which its first lines hold a text.
- name: Kafka with ZooKeeper
  detect: [kafka.zookeeper.ZooKeeperClient, kafka.zk.KafkaZkClient, kafka.controller.KafkaController, '[KafkaServer id=', '[Controller id=']
  says: This is a log of Kafka with ZooKeeper. Kafka uses Raft only in KRaft mode, so raftdiag cannot judge it.
  hint: Check ZooKeeper's quorum with its command srvr, and read controller.log on the active controller.
- name: ZooKeeper
  detect: [QuorumPeer, QuorumCnxManager, FastLeaderElection, org.apache.zookeeper.server, LearnerHandler, '[myid:']
  says: This is a log of ZooKeeper. It uses its own protocol, Zab, and not Raft, so raftdiag cannot judge it.
  hint: ZooKeeper's command srvr shows whether a server leads, follows or has no quorum.
- name: a Kubernetes controller
  detect: [leaderelection.go, leaderelection lost, leader election lost, leader lease, failed to renew lease, acquired lease, retrieving resource lock]
  says: This is a log of a Kubernetes controller. Its leader election is a lease in the API server, and not Raft.
  hint: "The API server keeps leases in etcd, so give etcd's log: kubectl -n kube-system logs etcd-NODE"
- name: Redis Sentinel
  detect: [+sdown, +odown, +vote-for-leader, +switch-master, +try-failover]
  says: This is a log of Redis Sentinel. It elects a leader for a failover, and has no Raft log.
  hint: SENTINEL CKQUORUM shows whether enough sentinels answer.
- name: Elasticsearch
  detect: [o.e.c.c.ClusterFormationFailureHelper, o.e.c.c.Coordinator, o.o.c.c.ClusterFormationFailureHelper, master not discovered, cluster-manager not discovered]
  says: This is a log of Elasticsearch or OpenSearch. They elect a master by their own protocol, so raftdiag cannot judge it.
  hint: The warning that no master was discovered lists the nodes that an election needs, and those that were found.
- name: Patroni
  detect: ['Lock owner: ', 'no action. I am (', patroni.dcs]
  says: This is a log of Patroni. It keeps its leader key in a store such as etcd or Consul.
  hint: Give the logs of that store's servers.
- name: Galera
  detect: ['WSREP: ', '[Galera]']
  says: This is a log of a Galera cluster. It uses group communication, and not Raft, so raftdiag cannot judge it.
  hint: The status variable wsrep_cluster_status shows whether a node is in the primary component.
- name: Corosync
  detect: ['[TOTEM ]', '[QUORUM] ', '[KNET  ]']
  says: This is a log of Corosync. It uses the Totem protocol, and not Raft, so raftdiag cannot judge it.
  hint: corosync-quorumtool shows the votes that a node has and needs.
