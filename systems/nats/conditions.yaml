# yaml-language-server: $schema=../../docs/conditions.schema.json
disabled:
  like: storage-error
  effect: blocked
  rank: 80
  every: 0
  until: [started]
  certainty: likely
  says: "{Node} has turned JetStream off after a failed write. It stays off until the server is restarted."
memory-used-up:
  like: quota
  until: [started]
  says: "{Node} has turned JetStream off, because its memory store is used up. It stays off until the server is restarted."
  step: &report-usage
    says: Compare what JetStream uses with max_file_store, max_memory_store and the limits of the account.
    run: [nats server report jetstream]
# No line says that there is room again, so these lapse.
limit-reached:
  like: quota
  every: 15
  says: "JetStream on {node} has reached the server's storage limit, and refuses new messages."
  step: *report-usage
account-limit-reached:
  like: limit-reached
  effect: impaired
  says: "An account has reached its JetStream limit, so {node} refuses its new messages."
stream-not-loaded:
  like: storage-error
  every: 0
  until: [started]
  ends_process: false
  says: "{Node} could not load a stream at its start, and runs without it."
  step:
    says: Read the error in the proof line. Keep the stream's folder as it is.
stream-over-limit:
  like: stream-not-loaded
  cause: quota-exceeded
  certainty: proven
  says: "{Node} did not load a stream at its start, because the stream does not fit the storage limits."
  step: *report-usage
stream-too-new:
  like: stream-not-loaded
  cause: version-mismatch
  certainty: proven
  says: "{Node} keeps a stream offline, because the stream needs a newer version of the server."
  step:
    says: Start {node} with the version that it ran before. Keep the stream's folder as it is.
wrong-key:
  like: stream-not-loaded
  cause: bad-config
  certainty: likely
  says: "{Node} cannot decrypt a stream, and runs without it."
  step:
    says: Compare JetStream's key and cipher with those that {node} had before. Keep the stream's folder as it is.
log-reset:
  like: data-damaged
  rank: 66
  every: 30
  takes: [disk, host]
  certainty: likely
  says: "{Node} cannot read an entry of its own Raft log, and empties that log to get it from the leader again."
catchup-stalls:
  like: follower-lags
  about: ""
  every: 5
  says: "A replica is behind its leader, and its catch-up makes no progress."
  step:
    says: Compare the lag of the replicas twice, a minute apart, and look for slow consumers on the routes.
    run: [nats stream report]
  harmless: {kind: a catch-up stalls, why: the replica asks again, unless: it repeats}
other-cluster-name:
  like: other-cluster
  until: []
  says: "{Node} and another server have different cluster names, so they refuse the route between them."
  step:
    says: Compare cluster.name in the settings of all servers. Their data is not the problem.
  unknown: ""
no-routes:
  like: no-leader
  effect: none  # the same line raises no-leader
  rank: 36
  recurs: ""
  says: "{Node} has no route to any other server, so JetStream cannot elect a leader."
  step:
    says: Check that the other servers run, and that cluster.routes of {node} names their cluster port.
    run: ["curl -s http://localhost:8222/routez"]
  unknown: Whether the other servers are down or cannot be reached.
replica-failed:
  like: error-state
  effect: impaired
  until: [started]
  says: "A write to a stream failed on {node}, so its replica there takes no more messages and cannot lead."
  step:
    says: Check the free space and the kernel's log on {node}, and remove the cause before you restart it.
    run: [df -h, dmesg -T]
consumer-not-loaded:
  like: stream-not-loaded
  rank: 60
  says: "{Node} could not load a consumer at its start, and runs without it."
  step:
    says: Read the error in the proof line. Keep the consumer's folder as it is.
consumer-too-new:
  like: stream-too-new
  says: "{Node} keeps a consumer offline, because the consumer needs a newer version of the server."
stream-behind-consumer:
  like: data-damaged
  rank: 70
  cause: log-lost
  certainty: likely
  says: "A consumer on {node} has seen messages that its stream no longer has. The stream's last writes were lost, or it was made anew."
  step:
    says: Compare the stream's last sequence on all replicas, and check whether {node} lost power. By default the store is synced every two minutes.
    run: [nats stream report]
too-many-groups:
  like: limit-reached
  effect: impaired
  says: "A server has as many Raft groups as max_ha_assets allows, so no further replicated stream or consumer is placed on it."
  step:
    says: Compare the number of replicated streams and consumers on each server with max_ha_assets.
    run: [nats server report jetstream]
