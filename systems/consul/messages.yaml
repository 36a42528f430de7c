# yaml-language-server: $schema=../../docs/messages.schema.json
- text: No cluster leader
  systems: [consul, nomad]
  means: >-
    The server that handled the request has no Raft leader. Either an election is in progress, a majority of the servers is down or
    unreachable, or a new cluster has not yet reached bootstrap_expect servers.
  impact: Writes and all but stale reads fail. A few seconds of this is normal during startup or a leader change.
  step:
    says: >-
      List the voters, and check that a majority of them is running and reachable on the RPC port (Consul 8300, Nomad 4647). Do not
      delete data or write peers.json before that.
    run: [consul operator raft list-peers -stale=true, nomad operator raft list-peers -stale=true]
  cause: quorum-lost
- text: No known Consul servers
  means: This agent has not discovered any server through gossip. It has not joined the cluster, or all servers are down.
  impact: Requests through this agent fail. The servers may be healthy.
  step:
    says: Check retry_join, the datacenter name and the gossip key, and that port 8301 is open for TCP and UDP.
    run: [consul members]
- text: Not ready to serve consistent reads
  systems: [consul, nomad]
  means: A new leader has been elected, but has not finished applying the log and taking over.
  impact: Consistent reads fail until it is ready. This is normal for a moment after an election.
  step: {says: "If it persists, check the leader's log for slow disk writes and repeated elections."}
