# Redpanda has one Raft group for each partition, and one for the controller.

- causes: [node-down, dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start Redpanda on MISSING with the existing disk; each partition needs a majority of its replicas
  keep: the data directory of every broker, since a wiped broker gets a new ID while its old one still counts toward the quorum
  source: https://docs.redpanda.com/current/manage/cluster-maintenance/nodewise-partition-recovery/
  steps:
    - run: rpk cluster health
      does: check which brokers are down and which partitions have no leader
    - run: systemctl start redpanda
      does: "on the missing brokers: start Redpanda"

- causes: [dead-voters, quorum-lost]
  cluster: several-voters
  title: "Only if the disks of most replicas are permanently lost: recover the partitions from the surviving replicas"
  destroys: the last records. Partitions with no surviving replica come back empty
  not_when: a lost broker could return under its ID. In that case, start it with its data, or shut it down permanently first
  keep: the disks of the lost brokers
  versions: 23.3 and later
  source: https://docs.redpanda.com/current/manage/cluster-maintenance/nodewise-partition-recovery/
  steps:
    - run: rpk cluster health
      does: check the IDs of the lost brokers
    - run: rpk cluster partitions unsafe-recover --from-nodes BROKER_IDS --dry
      does: check the recovery plan. This changes nothing
    - run: rpk cluster partitions unsafe-recover --from-nodes BROKER_IDS
      does: run the recovery, listing ALL lost brokers
      destroys: records missing from the surviving replicas

- causes: [quota-exceeded, disk-full]
  title: Free space on the broker whose disk is full
  keep: every file in the data directory
  steps:
    - run: df -h /var/lib/redpanda/data
      does: "on each broker: check the free space"
    - does: expand the volume, or add a broker so that partitions move there
