# yaml-language-server: $schema=../../docs/conditions.schema.json
# The conditions of Consul, and those that Nomad, Vault and rqlite share with it.

recovery-without-data:
  like: recovery-refused
  says: "{Node} has a peers.json but no Raft data. Only a server that still has its old data can recover."
  step:
    says: Check that {node} uses the intended data directory. If the server is new or was wiped, start it without the file.
recovery-file-invalid:
  like: recovery-refused
  says: "{Node} cannot read its peers.json."
  step:
    says: Check the file against the quoted error. With Raft protocol 3, it must be a JSON list of objects with id, address and non_voter.
offline-too-long:
  like: bad-config
  cause: start-failed
  says: "{Node} was down for longer than server_rejoin_age_max, and refuses to start."
  step:
    says: Check whether the other servers have a leader. If all were down, keep their data and raise server_rejoin_age_max.
    run: [consul operator raft list-peers -stale=true]
no-own-address:
  like: bad-config
  says: "{Node} cannot determine which address to advertise to the other servers."
  step:
    says: Set the advertise address of {node} to one that its machine has and that the other servers can reach.
    run: [ip addr]
entry-skipped:
  like: wrong-version
  effect: impaired
  ends_process: false
  until: [started]
  every: 200
  says: "{Node} skips entries or operations of an unknown type, which usually come from a newer server."

same-node-id:
  like: name-conflict
  rank: 76
  certainty: proven
  says: "{Node} reports that two agents with different names have the same node ID."
  step:
    says: Compare the node-id file in the data directories of the agents in the quoted line. A cloned or renamed machine keeps the old ID.
name-reserved:
  like: name-conflict
  until: [leader]  # which "Synced node info" shows
  rank: 76
  certainty: proven
  says: "{Node} cannot register, because the catalog has {its name|their names} under another node ID."
  step:
    says: Compare the node-id file in the data directory of {node} with the IDs in the catalog. An agent that loses this file starts with a new ID.
    run: [consul catalog nodes -detailed]
name-lost:
  like: name-conflict
  effect: blocked
  every: 0
  until: [started]
  rank: 76
  certainty: proven
  says: "{Node} left the gossip pool because the other agents have a different address for its name."
own-entry-outdated:
  like: address-changed
  effect: impaired
  until: []
  every: 30
  ends_process: false
  certainty: likely
  says: "{Node} is the leader, but the member list has a different address or ID for it."
  step:
    says: Compare the address and node ID of {node} with its entry in the Raft peer list.
address-taken:
  like: own-entry-outdated
  rank: 70
  says: "{Node} cannot add a server because its address is already in the member list under another ID."
  step:
    says: List the Raft peers. A wiped server comes back with a new ID, while its old entry remains.

gossip-key-differs:
  layer: identity
  effect: impaired
  rank: 52
  every: 30
  until: [peer-gossips, started]  # with different keys, the error recurs within seconds
  cause: bad-config
  certainty: likely
  says: "{Node} and an agent that contacts it have different gossip keys."
  step: &compare-keys
    says: Compare the encrypt setting on both. A keyring file in the data directory overrides that setting.
  unknown: Whether that agent is one of the servers.
join-with-other-key:
  like: cannot-join
  rank: 75
  needs: 1
  takes: []
  cause: bad-config
  certainty: proven
  says: "{Node} cannot join because the agent that it contacts has a different gossip key."
  step: *compare-keys
other-datacenter:
  like: join-with-other-key
  says: "{Node} cannot join because the agent that it contacts is in a different datacenter."
  step:
    says: Compare the datacenter setting on both. Servers in different datacenters join over the WAN port.
tls-on-one-side:
  like: handshake-fails
  takes: []
  rank: 62
  certainty: proven
  says: "{Node} rejects connections because only one side uses TLS."
  step:
    says: Compare the TLS settings of {node} with those of the connecting side.
leader-not-in-gossip:
  layer: request
  effect: impaired
  rank: 20
  needs: 3
  every: 5
  cause: wrong-peer-address
  certainty: possible
  says: "{Node} cannot forward requests because its leader is not a live server in the gossip pool."
  step:
    says: Compare the leader's address in the Raft peer list with its address and state in the gossip pool.
    run: [consul operator raft list-peers -stale=true, consul members]
  unknown: Whether the leader has just failed, or has a different address in gossip.
old-members-gone:
  layer: request
  effect: impaired
  rank: 8
  needs: 99
  every: 2
  until: [leader, joined, peer-gossips]
  cause: unreachable
  certainty: possible
  says: "{Node} has started, but cannot reach any of its previously known agents."
  step:
    says: Check whether the other servers are running and still have their old addresses.
