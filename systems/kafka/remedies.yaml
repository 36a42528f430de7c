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
