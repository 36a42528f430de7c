# yaml-language-server: $schema=../../docs/conditions.schema.json
locked:
  like: sealed
  ends_process: true
  says: The swarm is locked on {node}, so this manager neither votes nor serves requests.
  step: {says: "Run `docker swarm unlock` on {node} and enter the unlock key. With autolock, a manager needs it after every Docker restart."}
not-reached-back:
  like: cannot-join
  needs: 1
  takes: []
  certainty: proven
  says: The new manager can reach the leader, but the leader cannot connect back to its advertised address.
  step: {says: "Check the --advertise-addr of the new manager, and that the leader can reach its port 2377."}
start-timed-out:
  like: requests-fail
  says: The swarm component on {node} did not start in time.
