# yaml-language-server: $schema=../../docs/conditions.schema.json
# The rules that raise these are in lines.yaml and ../consul/lines.yaml.

auto-unseal-fails:
  like: sealed
  until: [unsealed, ready, leader]
  says: "{Node} cannot auto-unseal, so it neither votes nor serves requests."
  step:
    says: Read the quoted error, and check that {node} can reach its key service and has permission to use the key.
    run: [vault status]
sealed-again:
  like: auto-unseal-fails
  rank: 58
  says: "{Node} has sealed itself, so it neither votes nor serves requests."
  step:
    says: Fix the last error before the seal in the log of {node}, then unseal it.
    run: [vault status]
# Vault always starts sealed. This only explains why its peers do not reach it.
not-unsealed:
  like: auto-unseal-fails
  effect: none
  rank: 30
  certainty: likely
  says: "{Node} has started, and the logs do not show it being unsealed. A sealed server does not vote."
  step: &check-seal
    says: Check whether {node} is sealed. Every server must be unsealed after each start.
    run: [vault status]
join-needs-keys:
  like: auto-unseal-fails
  rank: 79
  until: [unsealed, ready, leader, joined]
  says: "{Node} has contacted the cluster, and is waiting for the unseal keys to finish joining."
  step:
    says: Unseal {node} with the keys of the cluster that it joins. Do not initialize it.
    run: [vault status]
other-is-sealed:
  like: auto-unseal-fails
  effect: none
  rank: 49
  every: 10
  until: [unsealed, ready, leader, joined]
  certainty: likely
  says: A server that {node} contacts reports that it is sealed.
  step:
    says: Check each server. One must be initialized and unsealed before the others can join it.
    run: [vault status]
not-initialized:
  layer: election
  effect: blocked
  rank: 28
  needs: 3
  every: 10
  until: [unsealed, ready, leader, joined]
  cause: join-incomplete
  certainty: likely
  says: "{Node} has no data. It was not initialized, and has not joined a cluster."
  step:
    says: For a new cluster, initialize exactly one server and join the others to it. If {node} had data before, check its storage path first.
    run: [vault status]
  unknown: Whether {node} is new or has lost its data.
seal-differs:
  like: cannot-join
  rank: 78
  needs: 1
  takes: []
  cause: bad-config
  certainty: proven
  says: "{Node} cannot join because its seal type differs from the cluster's."
  step:
    says: Compare the seal configuration of {node} with that of the active server.
    run: [vault status]
raft-not-started:
  layer: identity
  effect: impaired
  rank: 44
  needs: 2
  every: 10
  until: [ready, leader]
  cause: join-incomplete
  certainty: likely
  says: "{Node} rejects connections from its Raft peers because it is sealed or has not finished joining. Its certificates are not at fault."
  step: *check-seal
peer-without-key:
  like: peer-unreachable
  layer: identity
  rank: 59
  takes: []
  cause: tls-failure
  says: "{Peer} {responds|respond} to {node} without the Raft TLS key. Vault distributes that key itself, so the configured certificates are not at fault."
  step:
    says: Check that {peer} {has|have} finished joining, {is|are} unsealed, and {shows|show} the same cluster ID as {node}.
    run: [vault status]
activation-fails:
  like: start-failed
  every: 30
  until: [ready]
  ends_process: false
  takes: [disk, host]
  says: "{Node} fails to become the active server."
no-mlock:
  like: bad-config
  says: "{Node} is not permitted to lock its memory, which Vault does to keep secrets out of swap."
  step:
    says: Grant the process the IPC_LOCK capability, or set disable_mlock.
key-not-confirmed:
  layer: request
  effect: impaired
  rank: 15
  needs: 99
  every: 60
  cause: follower-lagging
  certainty: possible
  says: "{Node} cannot rotate the Raft TLS key because some members have not confirmed the previous one."
  step:
    says: Look for a member that is down or far behind.
    run: [vault operator raft autopilot state]
core-stopped:
  like: auto-unseal-fails
  rank: 70
  until: [unsealed, ready, started]
  takes: [disk]
  cause: node-error-state
  says: "{Node} shut down after an error. Its process may still be running, but it neither votes nor serves requests."
  step:
    says: Fix the quoted error, then restart and unseal {node}.
    run: [vault status]
seal-migration:
  like: auto-unseal-fails
  says: "{Node} is waiting for a seal migration, and does not auto-unseal."
  step:
    says: If the migration is intended, unseal {node} with -migrate. If not, compare its seal block with the previous one.
    run: [vault status]
seal-type-differs:
  like: auto-unseal-fails
  rank: 80
  cause: bad-config
  says: "{Node} is configured with a different seal type than the one that protects its data."
  step: &compare-seal
    says: Compare the seal block of {node} with that of the server that was last active. Its data is not the problem.
seal-outdated:
  like: activation-fails
  rank: 80
  cause: bad-config
  says: "{Node} cannot become active because its seal configuration is older than the cluster's."
  step: *compare-seal
seal-unusable:
  like: start-failed
  rank: 80
  takes: []
  says: "{Node} does not start because it cannot use its seal's key service."
  step:
    says: Read the quoted error, and check that {node} can reach its key service and has permission to use the key.
cluster-port-closed:
  layer: process
  effect: impaired
  rank: 60
  until: [leader]
  takes: [host]
  cause: start-failed
  certainty: proven
  says: "{Node} is running but could not open its cluster port, so other servers cannot connect to it."
  step:
    says: Compare cluster_address in the listener of {node} with the addresses and open ports of its machine.
    run: [ip addr, ss -ltnp]
