# yaml-language-server: $schema=../../docs/conditions.schema.json
locked:
  like: sealed
  ends_process: true
  says: "The swarm is locked on {node}, so this manager neither votes nor serves."
  step: {says: "Find the unlock key, and give it to `docker swarm unlock` on {node}. With autolock, each restart of Docker on a manager needs it."}
not-reached-back:
  like: cannot-join
  needs: 1
  takes: []
  certainty: proven
  says: The new manager reaches the leader, but the leader cannot connect back to the address that it advertises.
  step: {says: "Check the --advertise-addr of the new manager, and that the leader reaches its port 2377."}
