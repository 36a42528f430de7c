# yaml-language-server: $schema=../../docs/conditions.schema.json
# The rules that raise these are in lines.yaml and ../consul/lines.yaml.

auto-unseal-fails:
  like: sealed
  until: [unsealed, ready, leader]
  says: "{Node} cannot unseal itself, so it neither votes nor serves."
  step:
    says: Read the error in the proof line, and check that {node} reaches its key service and may use the key.
    run: [vault status]
sealed-again:
  like: auto-unseal-fails
  rank: 58
  says: "{Node} has sealed itself, so it neither votes nor serves."
  step:
    says: Read the error before the proof line. Remove its cause, and unseal {node}.
    run: [vault status]
# Vault always starts sealed. This only explains why its peers do not reach it.
not-unsealed:
  like: auto-unseal-fails
  effect: none
  rank: 30
  certainty: likely
  says: "{Node} has started, and no line shows that it was unsealed. A sealed server does not vote."
  step: &check-seal
    says: Check whether {node} is sealed. Every server must be unsealed after each start.
    run: [vault status]
join-needs-keys:
  like: auto-unseal-fails
  rank: 79
  until: [unsealed, ready, leader, joined]
  says: "{Node} has reached the cluster, and waits for the unseal keys to finish its join."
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
  says: "A server that {node} calls answers that it is sealed."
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
    says: For a new cluster, initialize exactly one server and let the others join it. If {node} had data before, check its storage path first.
    run: [vault status]
  unknown: Whether {node} is new or has lost its data.
seal-differs:
  like: cannot-join
  rank: 78
  needs: 1
  takes: []
  cause: bad-config
  certainty: proven
  says: "{Node} cannot join, because it has another type of seal than the cluster."
  step:
    says: Compare the seal settings of {node} with those of the active server.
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
  says: "{Node} turns the calls of its Raft peers away, because it has not finished its join or is sealed. Its certificates are not at fault."
  step: *check-seal
peer-without-key:
  like: peer-unreachable
  layer: identity
  rank: 59
  takes: []
  cause: tls-failure
  says: "{Peer} {answers|answer} {node} without the TLS key of Raft. Vault hands out that key itself, so the configured certificates are not at fault."
  step:
    says: Check that {peer} {has|have} finished joining, {is|are} unsealed, and {shows|show} the same cluster id as {node}.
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
  says: "{Node} may not lock its memory, which Vault does to keep secrets out of swap."
  step:
    says: Give the process the capability IPC_LOCK, or set disable_mlock.
key-not-confirmed:
  layer: request
  effect: impaired
  rank: 15
  needs: 99
  every: 60
  cause: follower-lagging
  certainty: possible
  says: "{Node} cannot renew the TLS key of Raft, because not all members have confirmed the last one."
  step:
    says: Look for a member that is down or far behind.
    run: [vault operator raft autopilot state]
core-stopped:
  like: auto-unseal-fails
  rank: 70
  until: [unsealed, ready, started]
  takes: [disk]
  cause: node-error-state
  says: "{Node} has shut itself down after an error. Its process may still run, but it neither votes nor serves."
  step:
    says: Read the error in the proof line. Remove its cause, and then restart and unseal {node}.
    run: [vault status]
seal-migration:
  like: auto-unseal-fails
  says: "{Node} waits for a seal migration, and does not unseal itself."
  step:
    says: If the migration is intended, unseal {node} with the option -migrate. If not, compare its seal block with the one that it had before.
    run: [vault status]
seal-type-differs:
  like: auto-unseal-fails
  rank: 80
  cause: bad-config
  says: "{Node} is set up for another type of seal than the one that protects its data."
  step: &compare-seal
    says: Compare the seal block of {node} with that of the server that was last active. Its data is not the problem.
seal-outdated:
  like: activation-fails
  rank: 80
  cause: bad-config
  says: "{Node} cannot become active, because its seal settings are older than those of the cluster."
  step: *compare-seal
seal-unusable:
  like: start-failed
  rank: 80
  takes: []
  says: "{Node} does not start, because it cannot use the key service of its seal."
  step:
    says: Read the error in the proof line, and check that {node} reaches its key service and may use the key.
cluster-port-closed:
  layer: process
  effect: impaired
  rank: 60
  until: [leader]
  takes: [host]
  cause: start-failed
  certainty: proven
  says: "{Node} runs, but could not open its cluster port, so other servers cannot call it there."
  step:
    says: Compare cluster_address in the listener of {node} with the addresses and open ports of its machine.
    run: [ip addr, ss -ltnp]
