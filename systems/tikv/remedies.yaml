# TiKV has one Raft group for each region.

- causes: [quota-exceeded]
  title: "Free disk space on NODE or enlarge its volume: TiKV refuses writes when its disk is nearly full"
  keep: everything in the data directory
  steps:
    - run: df -h
      does: "on NODE: shows the free space"
    - run: pd-ctl -u http://PD:2379 store
      does: shows capacity and available space of each store

- causes: [node-down, dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start TiKV on MISSING again, with the old data directory
  keep: the data directory of every store
  source: https://docs.pingcap.com/tidb/stable/online-unsafe-recovery
  steps:
    - run: pd-ctl -u http://PD:2379 member
      does: shows whether PD has a leader; if not, repair PD first
    - run: pd-ctl -u http://PD:2379 store
      does: shows which stores are down, with their ids
    - does: start them with their data. Within 30 minutes nothing is copied to other stores

- causes: [dead-voters, quorum-lost]
  cluster: several-voters
  title: "Only if most replicas of a region are lost for good: let PD rebuild the regions from the remaining ones"
  destroys: the last writes; regions without any replica come back empty, and indexes can disagree with their tables
  not_when: the disk of a lost store can be used in another machine, or PD has no leader
  keep: the disks of the lost stores
  versions: "6.1 on"
  source: https://docs.pingcap.com/tidb/stable/online-unsafe-recovery
  steps:
    - run: pd-ctl -u http://PD:2379 store
      does: shows the ids of the lost stores
    - run: pd-ctl -u http://PD:2379 unsafe remove-failed-stores STORE_ID1,STORE_ID2
      does: with ALL lost TiKV and TiFlash stores in one call; they can never start again
      destroys: writes that the remaining replicas lack
    - run: pd-ctl -u http://PD:2379 unsafe remove-failed-stores show
      does: shows the progress, until it has finished
    - does: "check each table that was affected in SQL: ADMIN CHECK TABLE"

- causes: [duplicate-id, wrong-peer-address]
  title: Give the old store its data directory back, or let the new store use another address
  keep: the data directory of the old store, if it still exists
  steps:
    - run: pd-ctl -u http://PD:2379 store
      does: shows the id, the address and the state of each store
    - does: if the old data directory exists, mount it and start TiKV with it. Otherwise start the new store on another port
