# Kafka keeps its metadata in the Raft group of the controllers.

- causes: [node-down, dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start the controllers of MISSING again, with the old metadata directory; a majority is enough
  keep: "the metadata.log.dir of every controller, and of the brokers: they hold the metadata too"
  source: https://kafka.apache.org/documentation/#kraft
  steps:
    - run: kafka-metadata-quorum.sh --bootstrap-controller HOST:9093 describe --status
      does: shows the leader and the voters
    - does: "start the missing controllers with their data. Do not format one while another is down: an emptied voter can elect a leader that lacks metadata"
    - run: kafka-metadata-quorum.sh --bootstrap-controller HOST:9093 describe --replication
      does: "shows that it worked: the lag falls to 0"

- causes: [cluster-id-mismatch]
  title: Find the node that was formatted with another cluster id
  keep: the directories of every node
  source: https://kafka.apache.org/documentation/#kraft
  steps:
    - run: grep cluster.id LOG_DIR/meta.properties
      does: "on each node, for each directory: shows the id that it was formatted with"
    - does: if a start script or a chart made a new id, set it back to the one in the directories

- causes: [data-dir-missing]
  title: Mount the old directory of NODE, or format a new node with the id of the cluster
  keep: the old volume of NODE
  source: https://kafka.apache.org/documentation/#kraft
  steps:
    - run: kafka-storage.sh info --config SERVER_PROPERTIES
      does: "on NODE: shows the directories, and which of them are formatted"
    - does: format the directory of a controller that had data only while a majority of the others runs and has caught up
