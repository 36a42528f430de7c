# LXD keeps its database in dqlite, on some members of the cluster.

- causes: [node-down, dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start LXD on MISSING again, with the old database; a majority of the database members is enough
  keep: the database folder of every member
  source: https://documentation.ubuntu.com/lxd/latest/howto/cluster_recover/
  steps:
    - run: sudo lxd cluster list-database
      does: "on a member that runs: shows which members hold the database"
    - run: sudo snap start lxd
      does: on the missing ones
    - run: lxc cluster list
      does: shows that it worked

- causes: [dead-voters, quorum-lost]
  cluster: several-voters
  title: "Only if a majority of the database members is lost for good: recover from one that is left"
  destroys: the last changes that only the lost members had
  not_when: "two or more database members are left, or a lost one can be started: follow the page instead"
  keep: a copy of the database folder of every member
  source: https://documentation.ubuntu.com/lxd/latest/howto/cluster_recover/
  steps:
    - run: sudo snap stop lxd
      does: on the member that is left; copy /var/snap/lxd/common/lxd/database
    - run: sudo lxd cluster recover-from-quorum-loss
      does: on that member
      destroys: the database role of all others
    - run: sudo snap start lxd
      does: then look at `lxc cluster list`

- causes: [version-mismatch]
  title: Bring all members to the same version
  keep: the database folder of every member
  steps:
    - run: lxc cluster list
      does: "on a member that answers: shows which members are blocked or offline"
    - run: sudo snap refresh lxd --cohort="+"
      does: on each member with an older version. The others go on by themselves after the last
