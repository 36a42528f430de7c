# yaml-language-server: $schema=../../docs/conditions.schema.json
# The conditions of Consul, and those that Nomad, Vault and rqlite share with it.

recovery-without-data:
  like: recovery-refused
  says: "{Node} has a peers.json and no Raft data. Only a server that still has its old data can recover."
  step:
    says: Check that the data directory of {node} is the intended one. If the server is new or was emptied, it must start without the file.
recovery-file-invalid:
  like: recovery-refused
  says: "{Node} cannot read its peers.json."
  step:
    says: Compare the file with the error in the proof line. With Raft protocol 3 it is a JSON list of objects with id, address and non_voter.
offline-too-long:
  like: bad-config
  cause: start-failed
  says: "{Node} was off for longer than server_rejoin_age_max, and refuses to start."
  step:
    says: Check whether the other servers have a leader. If all were off, keep their data and raise server_rejoin_age_max.
    run: [consul operator raft list-peers -stale=true]
no-own-address:
  like: bad-config
  says: "{Node} cannot tell under which address the other servers reach it."
  step:
    says: Set the address that {node} advertises to one that its machine has and that the other servers reach.
    run: [ip addr]
entry-skipped:
  like: wrong-version
  effect: impaired
  ends_process: false
  until: [started]
  every: 200
  says: "{Node} skips entries of a type that its version does not know. A newer server wrote them."

same-node-id:
  like: name-conflict
  rank: 76
  certainty: proven
  says: "{Node} reports that two agents with different names have the same node id."
  step:
    says: Compare the file node-id in the data directories of the agents that the proof line names. A cloned or renamed machine keeps the old id.
name-lost:
  like: name-conflict
  effect: blocked
  every: 0
  until: [started]
  rank: 76
  certainty: proven
  says: "{Node} has left gossip, because the other agents know its name under another address."
own-entry-outdated:
  like: address-changed
  effect: impaired
  until: []
  every: 30
  ends_process: false
  certainty: likely
  says: "{Node} leads, but the list of members has it under another address or id."
  step:
    says: Compare the address and the node id of {node} with its entry in the list of Raft peers.
address-taken:
  like: own-entry-outdated
  rank: 70
  says: "{Node} cannot add a server, because the list of members has its address under another id."
  step:
    says: List the Raft peers. A server that was emptied comes back with a new id, while its old entry stays.

gossip-key-differs:
  layer: identity
  effect: impaired
  rank: 52
  every: 30
  cause: bad-config
  certainty: likely
  says: "{Node} and an agent that contacts it do not have the same gossip key."
  step: &compare-keys
    says: Compare the setting encrypt on both. A keyring file in the data directory goes before that setting.
  unknown: Whether that agent is one of the servers.
join-with-other-key:
  like: cannot-join
  rank: 75
  needs: 1
  takes: []
  cause: bad-config
  certainty: proven
  says: "{Node} cannot join, because it and the agent that it calls do not have the same gossip key."
  step: *compare-keys
other-datacenter:
  like: join-with-other-key
  says: "{Node} cannot join, because it and the agent that it calls have different datacenter names."
  step:
    says: Compare the setting datacenter on both. Servers of different datacenters join over the WAN port.
tls-on-one-side:
  like: handshake-fails
  takes: []
  rank: 62
  certainty: proven
  says: "{Node} turns connections away, because only one of the two sides uses TLS."
  step:
    says: Compare the TLS settings of {node} with those of the caller.
leader-not-in-gossip:
  layer: request
  effect: impaired
  rank: 20
  needs: 3
  every: 5
  cause: wrong-peer-address
  certainty: possible
  says: "{Node} follows a leader that is no live server in gossip, so it cannot pass requests on."
  step:
    says: Compare the leader's address in the list of Raft peers with its address and state in gossip.
    run: [consul operator raft list-peers -stale=true, consul members]
  unknown: Whether the leader has just failed, or has another address in gossip.
old-members-gone:
  layer: request
  effect: impaired
  rank: 8
  needs: 99
  every: 2
  until: [leader, joined, peer-gossips]
  cause: unreachable
  certainty: possible
  says: "{Node} has started, and reaches none of the agents that it knew before."
  step:
    says: Check whether the other servers run, and whether they still have their old addresses.
