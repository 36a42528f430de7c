# LXD keeps its database in dqlite, on some members of the cluster.

- causes: [node-down, dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start LXD on MISSING with the existing database to restore a quorum
  keep: the database directory of every member
  source: https://documentation.ubuntu.com/lxd/latest/howto/cluster_recover/
  steps:
    - run: sudo lxd cluster list-database
      does: "on a running member: check which members hold the database"
    - run: sudo snap start lxd
      does: "on the missing members: start LXD"
    - run: lxc cluster list
      does: check that the API server responds

- causes: [dead-voters, quorum-lost]
  cluster: several-voters
  title: "Only if a majority of the database members is permanently lost: recover from a surviving one"
  destroys: the last changes that only the lost members had
  not_when: two or more database members survive, or a lost one can be started. In that case, follow the documentation instead
  keep: a backup of every member's database directory
  source: https://documentation.ubuntu.com/lxd/latest/howto/cluster_recover/
  steps:
    - run: sudo lxd cluster list-database
      does: "on a surviving member: check which members hold the database. If two or more of them survive, stop here"
    - run: sudo snap stop lxd
      does: "on the surviving member: stop LXD, then back up /var/snap/lxd/common/lxd/database"
    - run: sudo lxd cluster recover-from-quorum-loss
      does: "on that member: run the recovery"
      destroys: the database role of all other members
    - run: sudo snap start lxd
      does: start LXD, then check `lxc cluster list`

- causes: [version-mismatch]
  title: Bring all members to the same version
  keep: the database directory of every member
  steps:
    - run: lxc cluster list
      does: "on a responsive member: check which members are blocked or offline"
    - run: sudo snap refresh lxd --cohort="+"
      does: "on each member with an older version: upgrade LXD. The others resume automatically after the last upgrade"
