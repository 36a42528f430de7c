# For custom programs. Causes that are missing here fall back to the pack common or to the catalogue, which is written for such
# programs.

- causes: [dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start MISSING with the existing data to restore a quorum
  keep: the Raft directory of every server
  steps:
    - does: read the last 50 log lines of each unresponsive server to see why it exited
    - does: start these servers with their existing data and addresses

- causes: [dead-voters, quorum-lost]
  cluster: several-voters
  title: "Only if a majority of the servers is permanently lost: recover the survivors with a new configuration"
  destroys: the last writes that only the lost servers had. Writes reported as failed may appear afterwards
  not_when: a majority can still be started with its existing data. In that case, start that majority instead
  keep: a backup of every surviving server's Raft directory
  source: https://pkg.go.dev/github.com/hashicorp/raft#RecoverCluster
  steps:
    - does: stop ALL servers and back up their Raft directories
    - does: "on each surviving server: call RecoverCluster with the same Configuration, listing only these servers, then start it"
      destroys: the membership of the lost servers
