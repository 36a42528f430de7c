# NATS has one Raft group for the cluster and one for each stream and consumer.

- causes: [node-down, dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start nats-server on MISSING again, with the old store_dir and server_name; a majority of the servers is enough
  if: MISSING {does|do} not run
  not_when: "its store_dir is empty while the others are off: it could win the election"
  keep: the store_dir of every server
  source: https://docs.nats.io/running-a-nats-service/configuration/clustering/jetstream_clustering/administration
  tried: [NATS 2.15]
  steps:
    - run: systemctl start nats-server
      does: "on MISSING: starts it. If it ends again, `journalctl -u nats-server -n 50` shows why"
    - &has-leaders
      run: sleep 15; nats stream report
      does: "shows that it worked: every stream has a leader"

- causes: [dead-voters, quorum-lost]
  cluster: cannot-remove-voter
  title: "Only if MISSING {is|are} lost for good: add as many new servers, and move the streams to them"
  destroys: the last messages, and the streams whose only replicas were on the lost servers
  not_when: a lost server can be started with its data
  keep: the remaining servers running, and a copy of their store_dir
  tried: [NATS 2.15]
  steps:
    - does: start the new servers with new names, an empty store_dir, and the same cluster name and routes
    - run: nats --context sys request '$JS.API.META.RESCUE' '{"quorum_needed":1}' && sleep 20
      does: "lowers the quorum of the metadata for some minutes; sys is your context for the system account. Before 2.15 leave this out, and wait until a log names a new metadata leader"
    - each: NODE
      run: nats --context sys server cluster peer-remove --force NODE && sleep 5
      does: takes NODE off the cluster, and gives its replicas to the new servers
    - *has-leaders

- causes: [node-down, disk-failed]
  cluster: can-remove-voter
  title: "Only if NODE is lost for good: take it off the cluster, so that its streams are copied to other servers"
  destroys: streams whose only replica was on that server
  not_when: "the server is only restarting: its replicas would be moved away"
  keep: the store_dir of the other servers
  source: https://docs.nats.io/running-a-nats-service/configuration/clustering/jetstream_clustering/administration
  steps:
    - run: nats server report jetstream
      does: shows, to a user of the system account, that there is a meta leader. Without one, stop here
    - run: nats server cluster peer-remove NODE
      does: removes it; a new server joins under a NEW server_name
      destroys: its replicas

- causes: [log-lost, log-corrupt]
  cluster: can-remove-voter
  title: "If the other servers have a meta leader: start NODE with an empty store_dir and its old name; it copies its streams from the others"
  destroys: streams whose only replica is on that server
  not_when: a second server is down, or the streams have one replica
  keep: the moved store_dir, until all streams are current
  source: https://docs.nats.io/running-a-nats-service/configuration/clustering/jetstream_clustering/administration
  steps:
    - run: nats server report jetstream
      does: shows, to a user of the system account, that there is a meta leader. Without one, stop here
    - run: mv STORE_DIR STORE_DIR.bad
      does: on NODE, after the server was stopped
    - does: "start it with its old server_name. Do not run peer-remove for it: a removed server may not come back under its name"
    - run: nats stream info STREAM
      does: "shows that it worked: all replicas are current, and the number of messages is as before"

- causes: [log-lost, log-corrupt, disk-failed]
  cluster: one-voter
  title: "This is the only server: copy its store_dir, then restore the streams from a backup"
  destroys: messages since the backup
  not_when: its store_dir was not copied yet
  keep: the copy of the store_dir
  source: https://docs.nats.io/running-a-nats-service/nats_admin/jetstream_admin/disaster_recovery
  steps:
    - run: mv STORE_DIR STORE_DIR.bad
      does: "after the server was stopped: keeps the data as it is"
    - does: start the server
    - run: nats stream restore BACKUP_FOLDER
      does: for each stream
      destroys: messages since the backup

- causes: [leader-flapping, election-storm]
  title: Find the stream that loses its leader, and what its servers wait for
  source: https://docs.nats.io/running-a-nats-service/configuration/clustering/jetstream_clustering/administration
  steps:
    - run: nats stream report
      does: shows leader and replicas of each stream
    - run: nats stream cluster step-down STREAM
      does: elects another leader for one stream
    - run: iostat -x 1 5
      does: "on the servers: shows how busy the disks are"

- causes: [quota-exceeded, disk-full]
  title: "Make room for JetStream: free disk space, delete messages, or raise its limits"
  destroys: the messages that you purge, if you do
  not_when: the consumers have not read the messages yet
  keep: streams that somebody still reads
  source: https://docs.nats.io/running-a-nats-service/configuration/clustering/jetstream_clustering/administration
  steps:
    - run: df -h STORE_DIR
      does: "on each server: shows the free space. If there is room, a limit of JetStream is reached"
    - run: nats server report jetstream
      does: shows how much each server and account uses. If all are below their limits, look at the limits of the stream
    - run: nats stream purge STREAM --keep NUMBER
      does: deletes all but the newest messages of one stream
      destroys: the purged messages
    - does: or raise max_file_store in the configuration, or the account's limit. Restart a server whose log says that JetStream was disabled

- causes: [duplicate-id]
  title: Give each server a server_name of its own
  destroys: the store_dir of the renamed server, which is moved away
  not_when: you do not know which of the two has the data
  keep: the server that had the name first
  source: https://docs.nats.io/running-a-nats-service/configuration/clustering/jetstream_clustering/administration
  steps:
    - run: nats server ls
      does: shows the servers and their names
    - does: stop one of the two, give it a new server_name and an empty store_dir, and start it

- causes: [cluster-id-mismatch]
  title: Give all servers of one cluster the same cluster name
  keep: the store_dir of every server
  steps:
    - run: curl -s http://localhost:8222/varz
      does: "on each server: shows the name under cluster. If all agree, a route leads to another cluster"
    - does: correct cluster.name on the odd server and restart it, or remove the route if it leads to another cluster
