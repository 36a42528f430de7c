# yaml-language-server: $schema=../../docs/conditions.schema.json
lease-expired:
  like: late-heartbeat
  needs: 1
  every: 20
  until: [ready]
  says: "{Node} gave up the PD leadership, because it could not renew its lease in etcd in time."
  unknown: Whether its disk was slow, it lacked CPU, or etcd had lost its leader.
  harmless: {}
cannot-lead:
  like: requests-fail
  rank: 22
  needs: 2
  until: [ready]
  says: "{Node} tries to become the PD leader and fails. Without one, clients get no time stamps."
  step:
    says: Read the error in the proof line, and list the members with their health.
    run: ["pd-ctl -u http://PD:2379 member", "pd-ctl -u http://PD:2379 health"]
  unknown: Whether another member leads.
name-known:
  like: started-empty
  certainty: likely
  says: "{Node} has no data and wants to join under a name that the cluster already lists."
earlier-join-open:
  like: cannot-join
  needs: 1
  every: 0
  certainty: proven
  says: "{Node} cannot join, because a member that was added before has never started."
  step:
    says: Look in the list for a member without a name.
    run: ["pd-ctl -u http://PD:2379 member"]
clock-went-back:
  layer: request
  effect: impaired
  rank: 27
  needs: 3
  every: 30
  cause: clock-step
  certainty: proven
  says: "The clock of {node} was set back. Time stamps stay in order, but their clients may wait."
  step:
    says: Check the time synchronisation on {node}. It should slew the clock, not step it.
    run: [timedatectl]
  harmless: {kind: the clock is set back, why: PD never gives out an older time stamp, unless: it repeats or the step is large}
time-stamps-late:
  like: loop-slow
  needs: 5
  every: 20
  says: "{Node} advances its time stamps late[[, by up to {took}]]. It waits for its disk or lacks CPU, or its clock jumps."
  harmless: {kind: a late update of the time stamps, why: it compares PD with its own last update and not with other clocks, unless: it repeats or the leader changes}
