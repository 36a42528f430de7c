# yaml-language-server: $schema=../../docs/conditions.schema.json
lease-expired:
  like: late-heartbeat
  needs: 1
  every: 20
  until: [ready]
  says: "{Node} resigned as PD leader because it could not renew its etcd lease in time."
  unknown: Whether its disk was slow, it was short of CPU, or etcd had lost its leader.
  harmless: {}
cannot-lead:
  like: requests-fail
  rank: 22
  needs: 2
  until: [ready]
  says: "{Node} fails to become the PD leader or the TSO primary. Without one, clients get no timestamps."
  step:
    says: Read the quoted error, and list the members and their health.
    run: ["pd-ctl -u http://PD:2379 member", "pd-ctl -u http://PD:2379 health"]
  unknown: Whether another member is the leader.
name-known:
  like: started-empty
  certainty: likely
  says: "{Node} has no data and is trying to join under a name that is already in the member list."
earlier-join-open:
  like: cannot-join
  needs: 1
  every: 0
  certainty: proven
  says: "{Node} cannot join because a previously added member has never started."
  step:
    says: Check the member list for a member without a name.
    run: ["pd-ctl -u http://PD:2379 member"]
clock-went-back:
  layer: request
  effect: impaired
  rank: 27
  needs: 3
  every: 30
  cause: clock-step
  certainty: proven
  says: The clock of {node} jumped backward. Timestamps stay monotonic, but clients may have to wait for them.
  step:
    says: Check time synchronisation on {node}. It should slew the clock, not step it.
    run: [timedatectl]
  harmless: {kind: clock jumped backward, why: PD never issues an older timestamp, unless: it repeats or the step is large}
time-stamps-late:
  like: loop-slow
  needs: 5
  every: 20
  says: "{Node} updates its timestamps late[[, by up to {took}]]."
  unknown: Whether its disk is slow, it is short of CPU, or its clock jumps.
  harmless: {kind: late timestamp update, why: PD measures this against its own last update and not against other clocks, unless: it repeats or the leader changes}
