# For programs of one's own. Causes that are missing here are answered by the pack common or by
# the catalogue, which is written for such programs.

- causes: [dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start MISSING again, with the old data; a majority of the servers is enough
  keep: the Raft folder of every server
  steps:
    - does: read the last 50 lines of the log of each server that does not answer; they say why it ended
    - does: start these servers with their data and old addresses

- causes: [dead-voters, quorum-lost]
  cluster: several-voters
  title: "Only if a majority of the servers is lost for good: let the remaining ones recover with a new configuration"
  destroys: the last writes that only the lost servers had. Writes that clients were told had failed may be there afterwards
  not_when: a majority can still be started with its old data
  keep: a copy of the Raft folder of every remaining server
  source: https://pkg.go.dev/github.com/hashicorp/raft#RecoverCluster
  steps:
    - does: stop ALL servers and copy their Raft folders
    - does: on each remaining server, call RecoverCluster with the same Configuration, which names only these servers, then start them
      destroys: the membership of the lost servers
