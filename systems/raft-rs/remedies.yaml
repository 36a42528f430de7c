# For programs of one's own. Causes that are missing here are answered by the pack common or by
# the catalogue, which is written for such programs.

- causes: [log-lost]
  cluster: can-remove-voter
  title: "If the other nodes have a leader: remove the id of NODE and add the node under a NEW id, with empty storage"
  destroys: the copy of the data that this node has
  not_when: the others have no leader
  keep: the data of the nodes that have a leader
  source: https://docs.rs/raft/latest/raft/
  steps:
    - does: propose a configuration change that removes the id; an id is used once and never again
    - does: move its storage away, and add the node under a new id
    - does: "in the program: write entries and HardState to disk, with a sync, before the messages of the same Ready leave"
