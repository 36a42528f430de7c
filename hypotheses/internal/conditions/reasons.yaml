# What the error in a line means, in any system: one row for each class of errors. A
# reason's cause, sentence and step go before those of the condition that takes it.
# docs/CONDITIONS.md explains the keys.

tls_expired:
  family: tls
  rank: 78
  certainty: proven
  cause: tls-failure
  says: A certificate has expired or is not valid yet.
  step:
    says: Compare the clock with the dates of the certificates on both sides. Renew them from the same authority.
    run: [date -u, "openssl s_client -connect {address} </dev/null | openssl x509 -noout -dates -issuer -ext subjectAltName"]
tls_authority:
  family: tls
  rank: 78
  certainty: proven
  cause: tls-failure
  says: A certificate is signed by an authority that the other side does not trust.
  step:
    says: Compare the CA files of both sides, and issue the odd certificate from the cluster's CA. Do not turn verification off.
    run: ["openssl s_client -connect {address} </dev/null | openssl x509 -noout -dates -issuer -ext subjectAltName"]
tls_host:
  family: tls
  rank: 78
  certainty: proven
  cause: tls-failure
  says: A certificate does not list the name or address that is used.
  step:
    says: Issue the certificate again from the same authority, with the name or address of the proof line.
    run: ["openssl s_client -connect {address} </dev/null | openssl x509 -noout -dates -issuer -ext subjectAltName"]
tls_other:
  family: tls
  rank: 59
  certainty: likely
  cause: tls-failure
  says: The TLS handshake fails, so the other side runs and is reachable.
  step:
    says: Read the exact reason in the other side's log, and check that both sides use TLS with the same authority.
    run: ["openssl s_client -connect {address} </dev/null | openssl x509 -noout -dates -issuer -ext subjectAltName"]

# The peer answered with an error, so it runs.
cluster_mismatch:
  family: answer
  rank: 80
  certainty: proven
  cause: cluster-id-mismatch
  says: The other side answers, and belongs to another cluster.
  step: {says: Compare the cluster ids of all members. Keep the data of the majority.}
version_mismatch:
  family: answer
  rank: 76
  certainty: likely
  cause: version-mismatch
  says: The other side answers, and runs a version that does not fit.
  step: {says: Compare the versions of all members.}
sealed:
  family: answer
  rank: 60
  certainty: proven
  cause: sealed
  says: The other side answers, and is sealed.
  step: {says: Unseal every node. A sealed node neither votes nor lets others join.}
no_leader:
  family: answer
  rank: 30
  certainty: likely
  cause: quorum-lost
  says: The server that answers has no leader.
  step: {says: Check that a majority of the voters runs and can reach each other.}

disk_full:
  family: disk
  rank: 95
  certainty: proven
  cause: disk-full
  says: The disk is full.
  step:
    says: Free space on {node} outside its data directory, or grow the volume. Delete nothing inside the data directory.
    run: [df -h, df -i]
disk_broken:
  family: disk
  rank: 95
  certainty: proven
  cause: disk-failed
  says: The disk or its file system returns errors.
  step:
    says: Read the kernel's log on {node} and check the mount. Copy the data directory before any repair.
    run: [dmesg -T, mount]
permission_denied:
  family: disk
  rank: 85
  certainty: likely
  cause: start-failed
  says: The process may not read or write a file. The data itself is not damaged.
  step: {says: Compare the owner of the file in the proof line with the user that the service runs as.}
corrupted:
  family: disk
  rank: 90
  certainty: proven
  cause: log-corrupt
  says: Its stored data is damaged or inconsistent.
  step: {says: "Copy the data directory of {node} before you change anything; each further start can damage it more."}

file_missing:
  family: host
  rank: 60
  certainty: possible
  cause: data-dir-missing
  says: A file or directory that it needs is not there.
  step:
    says: Check the path in the proof line, and the mount that should provide it.
    run: [df -h]
file_locked:
  family: host
  rank: 80
  certainty: likely
  cause: start-failed
  says: Another process holds the lock on its data.
  step: {says: Find the process that holds the lock and stop it. Do not delete the file., run: [lslocks]}
too_many_files:
  family: host
  rank: 80
  certainty: proven
  cause: overloaded
  says: The process has used up its file descriptors.
  step: {says: "Find who holds the connections, and raise the limit of open files.", run: [ss -tnp]}
out_of_memory:
  family: host
  rank: 80
  certainty: proven
  cause: out-of-memory
  says: Memory has run out.
  step: {says: "Raise the memory limit of {node}, and start it with its data.", run: [free -h]}
port_in_use:
  family: host
  rank: 85
  certainty: proven
  cause: port-in-use
  says: Another process already listens on its port.
  step: {says: "Find that process, which is often an older instance of the same server. The data is not the problem.", run: [ss -ltnp]}
address_not_local:
  family: host
  rank: 85
  certainty: proven
  cause: address-changed
  says: It is told to listen on an address that its machine does not have.
  step: {says: "Compare the addresses of {node} with its settings, and give it the old address back if you can.", run: [ip addr]}

name_unknown:
  family: net
  proves: true
  rank: 52
  certainty: proven
  cause: dns-failure
  says: "The {name does|names do} not resolve."
  step:
    says: Resolve the name from {node}. On Kubernetes, check that the pod exists and that its headless service publishes pods that are not ready.
    run: ["getent hosts {host}"]
refused:
  family: net
  proves: true
  rank: 50
  certainty: likely
  cause: node-down
  majority: dead-voters
  says: "Connections are refused, so nothing listens at {that address|those addresses}."
  step:
    says: Check whether {peer} {runs|run}, and read {its|their} last lines. If the port answers, {it is|they are} back.
    run: ["nc -vz {host} {port}"]
  unknown: Whether the process is down or listens at another address.
no_route:
  family: net
  proves: true
  rank: 50
  certainty: likely
  cause: unreachable
  majority: quorum-lost
  says: "There is no route to {that host|those hosts}."
  step:
    says: Check that a machine still has that address, and that no firewall rejects the port. If it answers, the route is back.
    run: ["nc -vz {host} {port}"]
  unknown: Whether the host is gone or a firewall rejects the connection.
timed_out:
  family: net
  rank: 48
  certainty: likely
  cause: unreachable
  majority: quorum-lost
  says: Connections time out.
  unknown: Whether the network is cut, or the peer is down or frozen.
