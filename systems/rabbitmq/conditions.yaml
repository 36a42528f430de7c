# yaml-language-server: $schema=../../docs/conditions.schema.json
disk-alarm:
  like: quota
  until: [alarm-off, started]
  says: "Free disk space has fallen below disk_free_limit, so RabbitMQ blocks all publishers."
  step:
    says: Free space outside the data directory of the node that the alarm names, or grow its volume. The alarm ends by itself.
    run: [rabbitmq-diagnostics alarms, df -h]
member-data-missing:
  like: started-empty
  effect: impaired
  every: 60
  ends_process: false
  certainty: likely
  says: "{Node} is a member of a quorum queue whose data it does not have, and starts that member empty."
waits-for-peers:
  like: cannot-join
  needs: 1
  every: 120
  until: [ready, started]
  takes: []
  says: "{Node} does not finish its boot, because it waits for the tables of a node that ran longer than it did."
  step:
    says: Start all other nodes without waiting for this one. On Kubernetes that needs the pod management policy Parallel. force_boot can lose changes.
peer-disagrees:
  like: members-differ
  until: [ready]
  says: "{Node} counts another node as a member of its cluster, and that node does not. One of them was reset, removed or started empty."
  step:
    says: Compare the lists of members on the nodes that run, before you reset any.
    run: [rabbitmq-diagnostics cluster_status]
other-cookie:
  like: other-cluster
  rank: 70
  until: [peer-answers, peer-removed]
  ends_process: false
  cause: bad-config
  says: "{Node} and {peer} have different Erlang cookies, so they cannot connect."
  step:
    says: Compare the hashes of the cookies, which each node logs at its start.
    run: [rabbitmq-diagnostics erlang_cookie_sources]
  unknown: ""
