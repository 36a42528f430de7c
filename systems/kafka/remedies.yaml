# Kafka keeps its metadata in the Raft group of the controllers. On a node that is also a broker, the same directory holds
# partitions, which Raft does not replicate.

- causes: [node-down, dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start Kafka on MISSING with the existing data
  if: MISSING {is|are} not running
  keep: the metadata.log.dir of every controller, and of the brokers, which also hold the metadata
  source: &kraft https://kafka.apache.org/documentation/#kraft
  tried: [Kafka 3.9, Kafka 4.3]
  steps:
    - run: systemctl start --no-block kafka
      does: "on MISSING: start Kafka. Do not format a controller while another is down"
    - run: kafka-metadata-quorum.sh --bootstrap-controller CONTROLLER:9093 describe --replication
      does: check that there is a leader and that the lag drops to 0. Before 3.7, use --bootstrap-server

- causes: [log-corrupt]
  errors: [Quorum status from the file]
  cluster: can-remove-voter
  title: "If the other controllers have a leader: move only the quorum-state file of NODE aside"
  if: the quorum-state file is empty or corrupt
  destroys: the last vote of NODE, but no metadata or partition
  not_when: the others have no leader, since NODE could then vote twice in one epoch. In that case, start the other controllers first
  keep: everything else in the directory, which also holds a broker's partitions
  tried: [Kafka 4.3]
  steps:
    - &find-config
      run: CONFIG_PATH=$(systemctl cat kafka | grep ^ExecStart= | grep -o '/[^ ]*\.properties' | tail -n 1); ls "$CONFIG_PATH"
      does: "on NODE: find Kafka's configuration file. If this fails, set CONFIG_PATH yourself"
    - &find-controllers
      run: &controllers CONTROLLER_LIST=$(sed -nE 's/[0-9]+@//g; s/^controller.quorum.(voters|bootstrap.servers)=//p' "$CONFIG_PATH" | grep -m 1 .)
      does: "on NODE: read the controllers' addresses from it"
    - run: METADATA_DIR=$(grep -E '^(metadata\.log\.dir|log\.dirs)=' "$CONFIG_PATH" | sort | tail -n 1 | cut -d= -f2 | cut -d, -f1); ls -d "$METADATA_DIR"
      does: "on NODE: read the metadata directory from it"
    - &check-others
      run: kafka-metadata-quorum.sh --bootstrap-controller "$CONTROLLER_LIST" describe --replication
      does: "on NODE: check that there is a leader and that all other voters have caught up. If not, stop here. With TLS or SASL, add --command-config"
    - &stop
      run: systemctl stop kafka
      does: "on NODE: stop Kafka"
    - run: mv "${METADATA_DIR:?}/__cluster_metadata-0/quorum-state" ~/quorum-state.bad
      does: "on NODE: move the file aside"
    - &start
      run: systemctl start --no-block kafka
      does: "on NODE: start Kafka"

- causes: [log-lost]
  errors: [requested truncation]
  title: Find the nodes that still have the original metadata
  if: controllers were formatted again
  keep: the metadata directory of every controller and broker
  source: *kraft
  steps:
    - run: ls -l METADATA_DIR/meta.properties METADATA_DIR/__cluster_metadata-0
      does: "on every node: check when it was formatted, and how large its metadata log is"
    - does: keep the brokers stopped until controllers with the original metadata have a leader. A broker can delete partitions that the metadata lacks

- causes: [membership-mismatch]
  errors: [voter key]
  title: "If the other controllers have a leader: replace the old directory ID of NODE in the voter set"
  if: NODE was formatted again
  not_when: its old disk can be mounted again. In that case, mount it instead
  versions: dynamic quorums, from 3.9
  source: *kraft
  tried: [Kafka 3.9, Kafka 4.3]
  steps:
    - *find-config
    - *find-controllers
    - run: &own-address grep -E '^(advertised\.)?listeners=' "$CONFIG_PATH" | sort | grep -o "$(sed -n 's/^controller.listener.names=//p' "$CONFIG_PATH" | cut -d, -f1)://[^,]*" | head -n 1 | grep -vE '://(localhost|127\.[0-9.]+|0\.0\.0\.0|\[::1?\])?:'
      does: "on NODE: check the address that it will register as a voter. If none is printed, stop here, and give the controller listener a host in advertised.listeners that the others can reach"
    - run: OLD_ID=$(kafka-metadata-quorum.sh --bootstrap-controller "$CONTROLLER_LIST" describe --replication | awk '$1 == "NODE" {id[$7] = $2} END{if (id["Observer"]) print id["Follower"]}' | grep .)
      does: "on NODE: get its old directory ID. This fails unless it is listed both as a follower and as an observer; then stop here"
    - run: kafka-metadata-quorum.sh --bootstrap-controller "$CONTROLLER_LIST" remove-controller --controller-id NODE --controller-directory-id="${OLD_ID:?}"
      does: "on NODE: remove the old voter"
    - run: &add-controller for i in 1 2 3 4 5 6; do sleep 10; kafka-metadata-quorum.sh --bootstrap-controller "$CONTROLLER_LIST" --command-config "$CONFIG_PATH" add-controller && break; done
      does: "on NODE: add it as a voter, once it has caught up"

- causes: [cluster-id-mismatch]
  title: Find the node that was formatted with a different cluster ID
  keep: the directories of every node
  source: *kraft
  steps:
    - run: grep cluster.id LOG_DIR/meta.properties
      does: "on each node: check the cluster ID of each directory"
    - does: if a node has the wrong volume, mount the right one. If a script or a chart generated a new ID, set it back. Do not edit meta.properties

- causes: [cluster-id-mismatch]
  cluster: can-remove-voter
  title: "Only if NODE {has|have} a different cluster ID than the majority: format it with the majority's ID"
  destroys: the metadata log of NODE, which is moved aside
  not_when: its directories hold partitions, or another controller is down or behind. In that case, mount the right volume, or first copy the partitions elsewhere and let the other controllers catch up
  keep: the moved files until you know which cluster they belong to
  source: *kraft
  tried: [Kafka 4.3]
  steps:
    - *find-config
    - *find-controllers
    - &find-directories
      run: &directories DIR_LIST=$(sed -nE 's/^(metadata\.log\.dir|log\.dirs)=//p' "$CONFIG_PATH" | tr , '\n' | sort -u); ls -d ${DIR_LIST:?}
      does: "on NODE: read the metadata and log directories from it. If one is missing, stop here, and mount or create it"
    - run: ls ${DIR_LIST:?} | awk '/-[0-9]+$/ && !/^__cluster_metadata/ {print; found = 1} END{exit found}'
      does: "on NODE: check that the directories hold no partitions. If this lists any, stop here"
    - *check-others
    - &find-cluster-id
      run: CLUSTER_ID=$(kafka-metadata-quorum.sh --bootstrap-controller "$CONTROLLER_LIST" describe --status | awk -v self="$(sed -n 's/^node.id=//p' "$CONFIG_PATH")" '/^ClusterId/ {id = $2} /^LeaderId/ && $2 != self {print id}' | grep .)
      does: "on NODE: get the cluster's ID from the leader, which must be another node. If this fails, stop here"
    - *stop
    - run: for d in ${DIR_LIST:?}; do aside=${d%/}.odd-$(date +%s); mkdir "$aside" && find "$d"/ -mindepth 1 -maxdepth 1 -exec mv -t "$aside" {} +; done
      does: "on NODE: move the files of every directory aside, since the format checks the ID in all of them"
    - &format
      run: kafka-storage.sh format --config "$CONFIG_PATH" --cluster-id="${CLUSTER_ID:?}" --ignore-formatted $(grep -q ^controller.quorum.voters=. "$CONFIG_PATH" || echo --no-initial-controllers) && for d in $DIR_LIST; do chown -R --reference="$d" "$d"; done
      does: "on NODE: format the directories. Never use --standalone or --initial-controllers here"
    - &rejoin
      run: systemctl start --no-block kafka
      does: "on NODE: start Kafka. Then run raftdiag again, since a dynamic quorum also needs its new directory ID"

- causes: [duplicate-id]
  title: Give the second broker a node.id of its own
  keep: the directories of both brokers
  source: *kraft
  steps:
    - run: grep node.id SERVER_PROPERTIES LOG_DIR/meta.properties
      does: "on both hosts: check the configured and the stored ID. Leave the registered broker running"
    - does: give the other one an unused node.id and new log.dirs, and format those with the cluster's ID

- causes: [data-dir-missing]
  title: Mount the old directory of NODE
  keep: the old volume of NODE
  source: *kraft
  steps:
    - run: kafka-storage.sh info --config SERVER_PROPERTIES
      does: "on NODE: check which directories are formatted"

- causes: [data-dir-missing]
  cluster: can-remove-voter
  title: "Only if the old directory cannot be restored: format NODE with the cluster's ID"
  destroys: a broker's partitions that had no other replica, which come back empty
  not_when: another controller is down or behind, since an empty voter can elect a leader that lacks metadata. In that case, start it, and let it catch up first
  keep: the directories of all other nodes
  source: *kraft
  tried: [Kafka 3.9]
  steps: [*find-config, *find-controllers, *find-directories, *check-others, *find-cluster-id, *stop, *format, *rejoin]

- causes: [one-node-groups]
  title: Compare the topics of the nodes, and choose the one to keep
  source: *kraft
  steps:
    - run: kafka-get-offsets.sh --bootstrap-server BROKER:9092
      does: "on each broker: check which topics and messages it has. Only one node may be formatted with --standalone"

- causes: [one-node-groups]
  title: "Only if the nodes were meant to be one cluster: keep one, and format the others to join it"
  destroys: the topics and messages of every other node, whose directories are moved aside
  not_when: you have not copied the messages that you need to the node that you keep. In that case, copy them first, for example with MirrorMaker
  keep: the moved directories, which hold both metadata and partitions
  versions: dynamic quorums, from 3.9
  source: *kraft
  tried: [Kafka 4.3]
  steps:
    - run: CONFIG_PATH=$(systemctl cat kafka | grep ^ExecStart= | grep -o '/[^ ]*\.properties' | tail -n 1); grep ^controller.quorum.bootstrap.servers= "$CONFIG_PATH"
      does: "on each node that you do not keep: find Kafka's configuration file. If the node that you keep is not listed, stop here"
    - run: *controllers
      does: "on each node that you do not keep: read the controllers' addresses from it"
    - run: *directories
      does: "on each node that you do not keep: read its directories from it"
    - run: *own-address
      does: "on each node that you do not keep: check the address that it will register as a voter. If none is printed, stop here, and give the controller listener a host in advertised.listeners that the others can reach"
    - run: kafka-metadata-quorum.sh --bootstrap-controller "$CONTROLLER_LIST" describe --status
      does: "on each node that you do not keep: check that the tool can reach a controller. If not, stop here. With TLS or SASL, add --command-config"
    - run: systemctl stop kafka
      does: "on each node that you do not keep: stop Kafka. Stop all of them before the next step"
    - run: CLUSTER_ID=$(kafka-metadata-quorum.sh --bootstrap-controller "$CONTROLLER_LIST" describe --status | awk '/^ClusterId/ {print $2}' | grep .)
      does: "on each node that you do not keep: get the ID of the remaining cluster, now the only one that responds"
    - run: test -n "$CLUSTER_ID" && for d in ${DIR_LIST:?}; do mkdir "${d%/}.old" && mv "$d"/* "${d%/}.old"; done
      does: "on each node that you do not keep: move the metadata and the partitions aside"
      destroys: its topics and messages
    - run: kafka-storage.sh format --config "$CONFIG_PATH" --cluster-id="${CLUSTER_ID:?}" --no-initial-controllers && for d in $DIR_LIST; do chown -R --reference="$d" "$d"; done
      does: "on each node that you do not keep: format the directories"
    - run: systemctl start --no-block kafka
      does: "on each node that you do not keep: start Kafka"
    - run: *add-controller
      does: "on each node that you do not keep: add it as a voter, one node at a time"
