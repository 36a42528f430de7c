# TiKV has one Raft group for each region.

- causes: [quota-exceeded]
  title: Free disk space on NODE or expand its volume; TiKV rejects writes when its disk is nearly full
  keep: everything in the data directory
  steps:
    - run: df -h
      does: "on NODE: check the free space"
    - run: pd-ctl -u http://PD:2379 store
      does: check each store's capacity and available space

- causes: [node-down, dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start TiKV on MISSING with the existing data directory
  keep: the data directory of every store
  source: https://docs.pingcap.com/tidb/stable/online-unsafe-recovery
  steps:
    - run: pd-ctl -u http://PD:2379 member
      does: check whether PD has a leader. If not, fix PD first
    - run: pd-ctl -u http://PD:2379 store
      does: check which stores are down, and note their IDs
    - does: start them with their existing data. No data is re-replicated to other stores for the first 30 minutes

- causes: [dead-voters, quorum-lost]
  cluster: several-voters
  title: "Only if most replicas of a region are permanently lost: let PD rebuild the regions from the surviving replicas"
  destroys: the last writes. Regions with no surviving replica come back empty, and indexes can be inconsistent with their tables
  not_when: the disk of a lost store can be used in another machine, or PD has no leader. In that case, start the store from that disk, or restore PD's quorum first
  keep: the disks of the lost stores
  versions: "6.1 on"
  source: https://docs.pingcap.com/tidb/stable/online-unsafe-recovery
  steps:
    - run: pd-ctl -u http://PD:2379 store
      does: check the IDs of the lost stores
    - run: pd-ctl -u http://PD:2379 unsafe remove-failed-stores STORE_ID1,STORE_ID2
      does: remove ALL lost TiKV and TiFlash stores in one call. They can never start again
      destroys: writes missing from the surviving replicas
    - run: pd-ctl -u http://PD:2379 unsafe remove-failed-stores show
      does: check the progress until it has finished
    - does: run ADMIN CHECK TABLE in SQL on each affected table

- causes: [duplicate-id, wrong-peer-address]
  title: Restore the old store's data directory, or give the new store another address
  keep: the data directory of the old store, if it still exists
  steps:
    - run: pd-ctl -u http://PD:2379 store
      does: check each store's ID, address and state
    - does: if the old data directory exists, mount it and start TiKV with it. Otherwise start the new store on another port
