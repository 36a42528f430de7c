# The Placement Driver is one Raft group that manages all regions of TiKV.

- causes: [node-down, dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start PD on MISSING again, with the old data directory; a majority of the PD members is enough
  keep: the data directory of every PD member
  source: https://docs.pingcap.com/tidb/stable/pd-recover
  steps:
    - run: pd-ctl -u http://PD:2379 member
      does: shows the members and who leads
    - does: start the missing members with their data and old addresses; TiKV and TiDB wait for them

- causes: [dead-voters, quorum-lost]
  cluster: several-voters
  title: "Only if a majority of the PD members is lost for good: rebuild PD by its page"
  destroys: placement rules and settings that were changed last
  not_when: a majority can still be started
  keep: "the data directory of every remaining PD member, and the logs of PD: they hold the cluster id and the highest id given out"
  source: https://docs.pingcap.com/tidb/stable/pd-recover
  steps:
    - run: cp -a PD_DATA_DIR PD_DATA_DIR.copy
      does: on every remaining PD member, after it was stopped
    - does: follow the page of your version. An alloc-id that is too small gives ids twice and damages data
