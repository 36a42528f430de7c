# The Placement Driver is one Raft group that manages all regions of TiKV.

- causes: [node-down, dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start PD on MISSING with the existing data directory to restore a quorum
  keep: the data directory of every PD member
  source: https://docs.pingcap.com/tidb/stable/pd-recover
  steps:
    - run: pd-ctl -u http://PD:2379 member
      does: check the members and the leader
    - does: start the missing members with their existing data and addresses. TiKV and TiDB wait for them

- causes: [dead-voters, quorum-lost]
  cluster: several-voters
  title: "Only if a majority of the PD members is permanently lost: rebuild PD as its documentation describes"
  destroys: the latest changes to placement rules and settings
  not_when: a majority can still be started. In that case, start that majority instead
  keep: the data directory of every surviving PD member, and PD's logs, which contain the cluster ID and the highest allocated ID
  source: https://docs.pingcap.com/tidb/stable/pd-recover
  steps:
    - run: cp -a PD_DATA_DIR PD_DATA_DIR.copy
      does: "on every surviving PD member: stop PD, then run this to back up its data"
    - does: follow the documentation for your version. An alloc-id that is too small reuses IDs and corrupts data
