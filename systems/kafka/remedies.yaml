# Kafka keeps its metadata in the Raft group of the controllers.

- causes: [node-down, dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start the controllers on MISSING with the existing metadata directory to restore a quorum
  keep: the metadata.log.dir of every controller, and of the brokers, which also hold the metadata
  source: https://kafka.apache.org/documentation/#kraft
  steps:
    - run: cat METADATA_LOG_DIR/__cluster_metadata-0/quorum-state
      does: "on each controller: check its epoch and last known leader. `kafka-metadata-quorum.sh` fails until there is a leader"
    - does: "start the missing controllers with their existing data. Do not format one while another is down: a wiped voter can elect a leader that lacks metadata"
    - run: kafka-metadata-quorum.sh --bootstrap-controller HOST:9093 describe --replication
      does: check that there is a leader and that the lag drops to 0. Before 3.7, use --bootstrap-server with a broker's address

- causes: [cluster-id-mismatch]
  title: Find the node that was formatted with a different cluster ID
  keep: the directories of every node
  source: https://kafka.apache.org/documentation/#kraft
  steps:
    - run: grep cluster.id LOG_DIR/meta.properties
      does: "on each node: check the cluster ID of each directory"
    - does: if a startup script or a chart generated a new ID, set it back to the one in the directories

- causes: [data-dir-missing]
  title: Mount the old directory of NODE, or format a new node with the cluster's ID
  keep: the old volume of NODE
  source: https://kafka.apache.org/documentation/#kraft
  steps:
    - run: kafka-storage.sh info --config SERVER_PROPERTIES
      does: "on NODE: check which directories are formatted"
    - does: do not format a controller that had data unless a majority of the others are running and caught up
