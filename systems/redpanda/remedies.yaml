# Redpanda has one Raft group for each partition, and one for the controller.

- causes: [node-down, dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start Redpanda on MISSING again, with the old disk; a majority of a partition's replicas is enough
  keep: "the data directory of every broker: an emptied one gets a new id, and the old one goes on counting"
  source: https://docs.redpanda.com/current/manage/cluster-maintenance/nodewise-partition-recovery/
  steps:
    - run: rpk cluster health
      does: shows the brokers that are down and the partitions without a leader
    - run: systemctl start redpanda
      does: on the missing brokers

- causes: [dead-voters, quorum-lost]
  cluster: several-voters
  title: "Only if the disks of most replicas are lost for good: recover the partitions from the remaining ones"
  destroys: the last records; partitions without any replica come back empty
  not_when: a lost broker could return under its id
  keep: the disks of the lost brokers
  versions: "23.3 on"
  source: https://docs.redpanda.com/current/manage/cluster-maintenance/nodewise-partition-recovery/
  steps:
    - run: rpk cluster health
      does: shows the ids of the lost brokers
    - run: rpk cluster partitions unsafe-recover --from-nodes BROKER_IDS --dry
      does: shows the plan and changes nothing
    - run: rpk cluster partitions unsafe-recover --from-nodes BROKER_IDS
      does: "with ALL lost brokers: carries the plan out"
      destroys: records that the remaining replicas lack

- causes: [quota-exceeded, disk-full]
  title: Make room on the broker whose disk is full
  keep: every file in the data directory
  steps:
    - run: df -h /var/lib/redpanda/data
      does: "on each broker: shows the free space"
    - does: grow the volume, or add a broker so that partitions move there
