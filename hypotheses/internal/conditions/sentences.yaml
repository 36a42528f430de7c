# The sentences of an answer that belong to no condition.

states:
  stopped: "{Node} {is|are} not running."
  stopped-in-trouble: "{Node} {was|were} stopped while in trouble, and {has|have} not started again."
  restarted: "{Node} failed and {has|have} started again, and no line shows that {it works|they work}."
  restarts: "{Node} fails each time that it is started."
  runs-after-crash: "{Node} logged a fatal error. Its process writes on, but no line shows that it works."
  same-elsewhere: "The same holds for {node}."
  quota-unsettled: Writes were refused for a size limit. None has been refused since the repair, and no line shows whether the alarm is still on.
  few-votes: Too few voters answer it.
  too-little: The logs end in trouble, and do not show whether it lasts.
  leaderless: "{Node} {has|have} no leader, so no write passes through {it|them}."
  group-leaderless: "{Node} {has|have} no leader for one of {its|their} Raft groups, so no write to that group passes through {it|them}."
  blocked: "{Node} {does|do} not serve writes."
  cluster-leaderless: The cluster has no leader, so no write passes.
  voters-down: "The cluster has no quorum, because {count} of its {voters} voters are out."
  named-voters-down: "The cluster has no quorum, because {count} of the {voters} voters that the lines name are out."
  member-out: "The cluster has a leader, but {node} {is|are} out."
  leader-just-lost: "{Node} {knows|know} no leader where the log ends, and these lines do not show whether that lasts."
  starting: "The log ends while {node} {starts|start}, before a line names a leader."
  separate-runs: "{Node} each led a single-node cluster, at different times by their clocks. No line shows a common cluster."
  leader-not-logged: No line identifies a leader, so these logs do not show whether the cluster works.
  recovered: There was trouble, and later lines show that it ended.
  lapsed: There was trouble. Its lines stop, and these logs do not show that all nodes work again.
  just-ended: There was trouble until just before the logs end, and they are too short to show that it is over.
  unexcused: "These logs do not show whether the cluster is healthy: no sign of health follows the last error of {node}."
  calm: Nothing in these lines shows a fault.
  calm-since: Nothing in the last {took} of these lines shows a fault.
  stopped-after-calm: "{Node} {was|were} stopped in order. Nothing in the {took} before that shows a fault."
  stopped-calmly: "{Node} {was|were} stopped in order. Nothing before that shows a fault."

unknown:
  cluster: Whether the other members have a leader.
  commits: Whether writes commit.
  lasts: Whether this goes on.

# Whether one line matters, for raftdiag explain: by the effect of its condition.
matters:
  "no": None. This line does not indicate a fault.
  stopped: The process exits or fails to start.
  leaderless: Writes through this node fail until a leader is elected.
  blocked: Writes fail on this node, and possibly across the cluster, until this is resolved.
  impaired: The cluster is impaired while this lasts, but may still accept writes.
  none: None by itself, but it can explain other errors in the same log.
  repeated-leaderless: Normal during an election. If it repeats and no leader is elected, writes through this node fail.
  repeated-blocked: Harmless if brief. If it keeps repeating, writes through this node fail.
  repeated-impaired: Harmless if brief, or during startup or shutdown. If it keeps repeating, the cluster is impaired.
  unclear: Unknown from this line alone. Check the surrounding lines and the other nodes' logs.
  seldom: "Often harmless:"
  unless: Investigate if

step:
  says: Run raftdiag again with the logs of all nodes, from some minutes before the trouble until now.

# A node has no leader, the others have one, and no line says why.
excluded:
  cause: unreachable
  certainty: possible
  says: "{Node} does not hear the leader."
  step: {says: "Check that {node} is in the leader's list of members, and that the two reach each other."}

# Nodes that were reported missing have logged since.
returned:
  cause: unreachable
  certainty: possible
  says: "{Node} {was|were} unreachable, but later lines show {it|them} running."
  step: {says: "Run raftdiag again with the later lines of these logs, to see whether {node} rejoined."}
