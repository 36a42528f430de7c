# yaml-language-server: $schema=../../docs/conditions.schema.json
long-poll:
  like: loop-slow
  cause: overloaded
  says: "The main loop of {node} was busy[[ for up to {took}]], and sent and read no heartbeat meanwhile."
  step:
    says: Compare that time with the election timer, and look for large transactions, compactions and CPU limits.
    run: &status [ovs-appctl -t CTL cluster/status DB]
  unknown: What kept the loop busy.
misrouted:
  like: wrong-member
  needs: 1
  says: "{Node} receives messages for another server id. That server had this address before, and the sender still counts it as a member."
  step:
    says: Look in the list of servers for two ids at one address.
    run: *status
  harmless: {}
cannot-listen:
  like: start-failed
  effect: impaired
  every: 60
  until: [started]
  ends_process: false
  takes: [host]
  cause: bad-config
  certainty: possible
  says: "{Node} cannot listen on its Raft address, so other servers cannot connect to it."
  step:
    says: Compare the address in the database file with those of the machine.
    run: [ovsdb-tool db-local-address DB_FILE, ip addr]
