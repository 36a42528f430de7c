# For custom programs. Causes that are missing here fall back to the pack common or to the catalogue, which is written for such
# programs.

- causes: [log-lost]
  cluster: can-remove-voter
  title: "If the other nodes have a leader: remove the ID of NODE and add the node under a NEW ID, with empty storage"
  destroys: this node's replica
  not_when: the others have no leader. In that case, keep its storage, and start the other voters first
  keep: the data of the nodes that have a leader
  source: https://pkg.go.dev/go.etcd.io/raft/v3
  steps:
    - does: check that the other nodes have a leader. If not, stop here
    - does: propose a configuration change that removes the ID. Never reuse an ID
    - does: move its storage aside, and add the node under a new ID
    - does: change the program to write and sync entries and HardState before it sends the messages of the same Ready
