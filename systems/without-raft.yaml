# Programs that elect a leader without Raft. A log with no recognised lines is attributed to the first
# program whose detect text occurs in its first lines.
- name: Kafka with ZooKeeper
  detect: [kafka.zookeeper.ZooKeeperClient, kafka.zk.KafkaZkClient, kafka.controller.KafkaController, '[KafkaServer id=', '[Controller id=']
  says: This is a log of Kafka with ZooKeeper. Kafka uses Raft only in KRaft mode, so raftdiag cannot analyse it.
  hint: Check ZooKeeper's quorum with the srvr command, and read controller.log on the active controller.
- name: ZooKeeper
  detect: [QuorumPeer, QuorumCnxManager, FastLeaderElection, org.apache.zookeeper.server, LearnerHandler, '[myid:']
  says: This is a log of ZooKeeper. It uses its own protocol, Zab, not Raft, so raftdiag cannot analyse it.
  hint: Run ZooKeeper's srvr command to see whether a server is the leader, is a follower or has no quorum.
- name: a Kubernetes controller
  detect: [leaderelection.go, leaderelection lost, leader election lost, leader lease, failed to renew lease, acquired lease, retrieving resource lock]
  says: This is a log of a Kubernetes controller. Its leader election is a lease in the API server, not Raft.
  hint: "The API server stores leases in etcd, so analyse etcd's log instead: kubectl -n kube-system logs etcd-NODE"
- name: Redis Sentinel
  detect: [+sdown, +odown, +vote-for-leader, +switch-master, +try-failover]
  says: This is a log of Redis Sentinel. It elects a leader for a failover, and has no Raft log.
  hint: Run SENTINEL CKQUORUM to check whether enough sentinels respond.
- name: Elasticsearch
  detect: [o.e.c.c.ClusterFormationFailureHelper, o.e.c.c.Coordinator, o.o.c.c.ClusterFormationFailureHelper, master not discovered, cluster-manager not discovered]
  says: This is a log of Elasticsearch or OpenSearch. They elect a master with their own protocol, so raftdiag cannot analyse it.
  hint: The warning that no master was discovered lists the nodes that an election needs, and those that were found.
- name: Patroni
  detect: ['Lock owner: ', 'no action. I am (', patroni.dcs]
  says: This is a log of Patroni. It stores its leader key in a service such as etcd or Consul.
  hint: Analyse the logs of that service's servers instead.
- name: Galera
  detect: ['WSREP: ', '[Galera]']
  says: This is a log of a Galera cluster. It uses group communication, not Raft, so raftdiag cannot analyse it.
  hint: The status variable wsrep_cluster_status shows whether a node is in the primary component.
- name: Corosync
  detect: ['[TOTEM ]', '[QUORUM] ', '[KNET  ]']
  says: This is a log of Corosync. It uses the Totem protocol, and not Raft, so raftdiag cannot analyse it.
  hint: corosync-quorumtool shows the votes that a node has and needs.
