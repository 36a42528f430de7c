# The classes of errors, for all systems: the words that identify each, and what it means.
# internal/catalog/errclass/doc.go explains the keys and how words match. Run go generate ./systems after a change.

# The first class whose words occur in a text wins.
classes:
  - name: tls_expired
    label: certificate expired
    words: [certificate has exp*, not yet valid, expired certificate, certificate expired]
    in_transport: tls-failure
    family: tls
    rank: 78
    certainty: proven
    cause: tls-failure
    says: A certificate has expired or is not yet valid.
    step:
      says: Compare the clock with the certificates' validity dates on both sides. Renew them from the same CA.
      run: [date -u, "openssl s_client -connect {address} </dev/null | openssl x509 -noout -dates -issuer -ext subjectAltName"]
  - name: tls_authority
    label: certificate not trusted
    words: [unable to find valid certification path, does not chain with any of the trust anchors, unknown certificate authority,
      unknown authority, unknown issuer, unable to get local issuer]
    in_transport: tls-failure
    family: tls
    rank: 78
    certainty: proven
    cause: tls-failure
    says: A certificate is signed by a CA that the other side does not trust.
    step:
      says: Compare the CA files on both sides, and reissue the untrusted certificate from the cluster's CA. Do not disable verification.
      run: ["openssl s_client -connect {address} </dev/null | openssl x509 -noout -dates -issuer -ext subjectAltName"]
  - name: tls_host
    label: certificate for another host
    words: [no subject alternative, no name matching, certificate is valid for, doesn't contain any ip sans,
      does not match any of dnsnames, not valid for any names]
    in_transport: tls-failure
    family: tls
    rank: 78
    certainty: proven
    cause: tls-failure
    says: A certificate does not cover the host name or address in use.
    step:
      says: Check whether the name or address in the quoted error belongs to a member. If so, its certificate must list it as a SAN.
      run: ["openssl s_client -connect {address} </dev/null | openssl x509 -noout -dates -issuer -ext subjectAltName"]
  - name: tls_other
    label: TLS error
    words: [certificate, certificates, "x509:", "tls:", tls error, ssl handshake, tls handshake,
      server gave http response to https client, first record does not look like a tls, malformed http response]
    in_transport: tls-failure
    family: tls
    rank: 59
    certainty: likely
    cause: tls-failure
    says: The TLS handshake fails, usually because the settings or certificates do not match.
    step:
      says: Find the exact reason in the other side's log, and check that both sides use TLS with the same CA.
      run: ["openssl s_client -connect {address} </dev/null | openssl x509 -noout -dates -issuer -ext subjectAltName"]
  - name: cluster_mismatch
    label: cluster ID mismatch
    words: [cluster id mismatch*, cluster id is mismatch*, different cluster id, wrong cluster id, mismatched cluster id,
      inconsistent cluster id, cluster id does not match, doesn't match server cluster id]
    in_transport: cluster-id-mismatch
    family: answer
    rank: 80
    certainty: proven
    cause: cluster-id-mismatch
    says: The other side responds, but belongs to another cluster.
    step: {says: Compare the cluster IDs of all members. Keep the majority's data.}
  - name: peer_removed
    label: member removed
    words: [the member has been, permanently removed from the cluster, member has been permanently removed, was decommissioned,
      has been removed, not a member of the etcd cluster, store is tombstone]
    advice: >-
      Compare the member in the quoted error with the member list. Stop a removed member, and take it out of the others' settings.
      It cannot rejoin with its old data.
  - name: peer_mismatch
    label: node ID mismatch
    words: [doesn't match server node id, server id mismatch, unmatch*, wrong node]
  - name: version_mismatch
    label: version mismatch
    words: [incompatible, unsupported version, unsupported protocol, version mismatch, version compatibility check failed]
    family: answer
    rank: 76
    certainty: likely
    cause: version-mismatch
    says: The other side responds, but runs an incompatible version.
    step: {says: Compare the versions of all members.}
  # The peer responds, but does not run the Raft group that the message is for.
  - name: group_unknown
    trouble: unclear
    words: [replica not found, raft group not found, unknown raft group]
    in_transport: step-error
  - name: address_unknown
    label: address unknown
    words: [no address for, no address known, unknown peer, peer not found, no such peer, unknown address, address not found,
      no route for peer, no client for]
    in_transport: no-address
  # Go reports a locally cancelled dial as a failed lookup.
  - name: dial_cancelled
    trouble: cancelled
    words: [operation was canceled]
  # Before refused and timed_out: what follows "lookup" is about the name server, not the peer.
  - name: name_unknown
    label: DNS lookup failed
    words: ["dial tcp: lookup", no such host, host not found, failed to resolve host*, unable to resolve host*, could not resolve,
      nxdomain, name resolution, server misbehaving, name or service not known, unknown host, unresolved address,
      name resolver error, failed to lookup address, no address associated with, nodename nor servname]
    in_transport: no-address
    family: net
    proves: true
    rank: 52
    certainty: proven
    cause: dns-failure
    says: "The {name does|names do} not resolve."
    step:
      says: Resolve the name from {node}. On Kubernetes, check that the pod exists and that its headless service publishes pods that are not ready.
      run: ["getent hosts {host}"]
  - name: refused
    label: connection refused
    words: [connection refused, actively refused, error 111, econnrefused]
    in_transport: connection-refused
    family: net
    proves: true
    rank: 50
    certainty: likely
    cause: node-down
    majority: dead-voters
    says: Connections are refused, so nothing is listening at {that address|those addresses}.
    says_if_implied: Connections fail, usually because nothing is listening at {that address|those addresses}.
    step:
      says: Check whether {peer} {is|are} running, and read {its|their} last log lines. If the port is open, {it is|they are} back up.
      run: ["nc -vz {host} {port}"]
    unknown: Whether the process is down or listening on another address.
  - name: reset
    label: connection reset
    words: [connection reset, reset by peer, broken pipe, econnreset, connection aborted]
    in_transport: connection-refused
  - name: no_route
    label: no route to host
    words: [no route to host, network is unreachable, host is unreachable, host is down, ehostunreach]
    in_transport: partition
    family: net
    proves: true
    rank: 50
    certainty: likely
    cause: unreachable
    majority: quorum-lost
    says: "There is no route to {that host|those hosts}."
    step:
      says: Check that a machine still has that address, and that no firewall rejects the port. If the port is open, the route is back.
      run: ["nc -vz {host} {port}"]
    unknown: Whether the host is down or a firewall rejects the connection.
  - name: disk_full
    label: disk full
    words: [no space left, disk full, disk is full, storage full, disk quota, out of disk space, not enough space on the disk,
      enospc]
    in_storage: disk-full
    family: disk
    rank: 95
    certainty: proven
    cause: disk-full
    says: The disk is full.
    step:
      says: Free space on {node} outside {its|their} data directory, or expand the volume. Do not delete anything inside the data directory.
      run: [df -h, df -i]
  - name: disk_broken
    label: disk error
    words: [input/output error, read-only file system, stale file handle, erofs]
    family: disk
    rank: 95
    certainty: proven
    cause: disk-failed
    says: The disk or its file system returns errors.
    step:
      says: Read the kernel log on {node} and check the mount. Back up the data directory before any repair.
      run: [dmesg -T, mount]
  # SOFAJRaft and braft return this status after any failure of the log thread, including an exhausted heap.
  - name: log_status
    trouble: unclear
    words: [eio<1014>, corrupted log storage]
  - name: io_errno
    trouble: disk_broken
    words: [eio]
  # A configuration file or a request is malformed. The stored data is not.
  - name: bad_document
    trouble: unclear
    words: [parse peers.json, "json: cannot unmarshal", "yaml: unmarshal", unmarshaling json, unmarshaling yaml]
    in_transport: undecodable
  - name: corrupted
    label: corrupt data
    words: [checksum*, crc mismatch, bad crc, crc error, crc32*, corrupt*, torn write,
      invalid database, invalid page type, invalid freelist page, already freed, failed to get all reachable pages,
      but self identifies as, has unexpected type/flags, above high water mark, invalid meta pages, invalid page allocation,
      cannot free page 0 or 1, does not match with snapshot, recovering backend from snapshot, snapshot file doesn't exist,
      max entry size limit exceeded, irreparable wal, wal error cannot be repaired, failed to recover v3 backend,
      unexpected smaller revision, "wal: file not found", "wal: snapshot not found", "wal: slice bounds out of range",
      failed to load any existing snapshots, load closed segment, is past last snapshot, skips past expected index,
      but should have hash, but last log index is]
    in_transport: undecodable
    in_storage: log-corrupt
    family: disk
    rank: 90
    certainty: proven
    cause: log-corrupt
    says: Its stored data is corrupt or inconsistent.
    step: {says: "Back up the data directory of {node} before you change anything. Each start may modify it."}
  # The bytes may be a message or a setting. Only a rule that knows them to be stored data calls them corrupt.
  - name: undecodable
    trouble: unclear
    words: [illegal tag, "proto:", unmarshal*]
    in_transport: undecodable
    in_storage: log-corrupt
  - name: permission_denied
    label: permission denied
    words: [permission denied, access denied exception, access is denied, unauthorized, eacces]
    family: disk
    rank: 85
    certainty: likely
    cause: start-failed
    says: The process lacks a permission, usually for a file. That does not indicate corrupt data.
    step: {says: Compare the owner of the file in the quoted error with the user that the service runs as.}
  - name: port_in_use
    words: [address already in use, only one usage of each socket address, eaddrinuse]
    family: host
    rank: 85
    certainty: proven
    cause: port-in-use
    says: Another process is already listening on its port.
    step: {says: "Find that process, which is often an older instance of the same server. The data is not the problem.", run: [ss -ltnp]}
  - name: too_many_files
    words: [too many open files, emfile]
    family: host
    rank: 80
    certainty: proven
    cause: overloaded
    says: The process has run out of file descriptors.
    step: {says: "Find what holds the connections open, and raise the open file limit.", run: [ss -tnp]}
  - name: out_of_memory
    words: [cannot allocate memory, out of memory, enomem]
    family: host
    rank: 80
    certainty: proven
    cause: out-of-memory
    says: The process is out of memory.
    step: {says: "Raise the memory limit of {node}, and start it with its existing data.", run: [free -h]}
  - name: file_locked
    words: [file already locked, overlapping file lock]
    family: host
    rank: 80
    certainty: likely
    cause: start-failed
    says: Another process holds the lock on its data.
    step: {says: Find the process that holds the lock and stop it. Do not delete the file., run: [lslocks]}
  # A handshake that times out saw no certificate. The sentence and the cause apply only to a line about a peer or the network.
  # grpc-java adds the delay of name resolution to every exceeded deadline, also if it is zero.
  - name: timed_out
    label: timed out
    words: [timeout, timeouts, timed out, etimedout, deadline exceeded, deadline has elapsed, tls handshake timeout,
      tls handshake timed out, "tls: handshake timeout", "tls: handshake timed out", ssl handshake timeout,
      ssl handshake timed out, name resolution delay]
    in_transport: partition
    in_storage: slow-disk
    family: net
    rank: 48
    certainty: likely
    cause: unreachable
    majority: quorum-lost
    says: Connections time out.
    says_of_request: No response arrives in time.
    advice: >-
      Find out what the operation in the quoted error waited for: a leader, a peer or the disk. Raise its timeout only if it was
      making progress.
    unknown: Whether this is a network partition, or the peer is down or paused.
  - name: cancelled
    label: cancelled
    words: [cancelled, canceled, transport shutdown, rpc layer closed]
  - name: truncated
    trouble: closed
    words: [unexpected eof]
    in_transport: connection-refused
    in_storage: log-corrupt
  - name: closed
    label: connection closed
    words: [use of closed network connection, server closed, transport is closing, connection closed, socket closed,
      pipeline closed, stream closed, already shutdown, eof]
    in_transport: connection-refused
  - name: too_large
    label: too large
    words: [too large, too big, larger than max*, larger than the max*, exceeds max*, exceeds the max*, exceeded max size,
      size limit exceeded, size exceeds*, exceeds size limit, exceeds the size limit, maximum payload, max message size,
      maximum message size]
    advice: >-
      Compare the size in the quoted error with its limit. Send smaller messages or chunks, or raise the limit on both sides.
  - name: buffer_full
    label: queue full
    words: [buffer is full, buffer full, queue is full, queue full, channel is full, channel full, no available capacity,
      overloaded]
    in_transport: buffer-full
  # These contain, or come with, the words of a later class, and do not mean it.
  - name: unclear
    words: [failed to connect to all addresses, index is unavailable, "connect: cannot assign requested address"]
  - name: unavailable
    label: unavailable
    words: [connect exception, not running, unavailable]
    in_transport: connection-refused
  - name: address_not_local
    words: [cannot assign requested address, eaddrnotavail]
    family: host
    rank: 85
    certainty: proven
    cause: address-changed
    says: It is configured to listen on an address that its machine does not have.
    step: {says: "Compare the addresses of {node} with its configuration, and restore the old address if you can.", run: [ip addr]}
  - name: file_missing
    words: [no such file, cannot find the file specified, cannot find the path specified, enoent]
    family: host
    rank: 60
    certainty: possible
    cause: data-dir-missing
    says: A required file or directory is missing.
    step:
      says: Check the path in the quoted error, and the mount that should provide it.
      run: [df -h]
  - name: sealed
    words: [is sealed]
    family: answer
    rank: 60
    certainty: proven
    cause: sealed
    says: The other side responds, but is sealed.
    step: {says: Unseal every node. A sealed node neither votes nor accepts joins.}
  # Kafka keeps its ACLs in the Raft log, so only a super user is authorized before there is a leader.
  - name: not_authorized
    words: [authorizer not ready, cluster authorization failed, cluster authorization exception]
    family: access
    rank: 78
    certainty: likely
    cause: bad-config
    says: The sender's principal is not authorized.
    step:
      says: >-
        Add the principal of each controller to super.users on all controllers, and restart them. An ACL is not enough, since ACLs
        load only once there is a leader.
  - name: no_leader
    words: [no cluster leader, active cluster node not found, no leader]
    family: answer
    rank: 30
    certainty: likely
    cause: quorum-lost
    says: The responding server has no leader.
    step: {says: Check that a majority of the voters are running and can reach each other.}
  # The remaining words are too general for arbitrary lines. They identify a cause only in the error of a send or a write.
  - name: undecodable
    trouble: unclear
    words: [decod*, cannot parse, protobuf, malformed, invalid wire, can't find method, can't find service, unknown method,
      "gob:"]
    in_transport: undecodable
    in_storage: log-corrupt
  - name: handshake
    trouble: unclear
    words: [tls, handshake]
    in_transport: tls-failure
  - name: other_cluster
    trouble: unclear
    words: [cluster id]
    in_transport: cluster-id-mismatch
  - name: no_address
    trouble: unclear
    words: [no address, address not, missing port]
    in_transport: no-address
  - name: overflow
    trouble: unclear
    words: [would block, overflow*, sending buffer]
    in_transport: buffer-full
  - name: sender_blocked
    trouble: unclear
    words: [sender blocked, send blocked, blocked sending, blocked on send, sender is stuck, stream is stuck]
    in_transport: sender-blocked
  - name: not_connected
    trouble: unclear
    words: [not connected, refused]
    in_transport: connection-refused
  - name: unreachable
    trouble: unclear
    words: [unreachable, deadline]
    in_transport: partition
  - name: slow
    trouble: unclear
    words: [slow*, took, stall*]
    in_storage: slow-disk

# Words that show what an error is about.
about_storage: [wal, snapshot*, segment, segments, rocksdb, bolt*, bbolt, log store, raft log, raft.db, manifest, unstable.slice,
  start raft, high watermark, write ahead, snap file, keyindex]
about_network: [dial*, connect*, i/o timeout, tcp, socket, handshake, heartbeat*, append*, vote*, poll*, probe, ping, peer*,
  send*, join*]
about_connecting: [dial*, connect, connecting, connection timed out, connection timeout, handshake]

# The errors that a client gets for a write. A fault of its request is one of request_faults, or one of request_parts together with
# one of faults_of_part.
client_errors:
  redirects: [leader*, not leader, no leader, wrong leader, redirect*, follower*]
  request_faults: [cas, compare, comparison, precondition, already exists, bad request, validation, unauthorized, unauthorised,
    unauthenticated, forbidden, insufficient funds, insufficient balance, invalid argument, invalid input, invalid json, malformed json,
    invalid command, unknown command, invalid operation, unknown operation, unknown key]
  request_parts: [key, value, request, version, revision, user, lock, lease]
  faults_of_part: [invalid, malformed, empty, missing, duplicate, no such, not found, not exist, exists, too large, too long, too big,
    mismatch, conflict, held]

# The errors of a send that the peer itself has returned. A proxy returns 502 to 504 for a peer that is down, so those are none.
error_replies:
  of_handler: [internal server error, status 500, status code 500, http 500, http error 500,
    code = unknown desc, exception calling application]
  other: [status 4*, status code 4*, http 4*, http error 4*, payload too large, entity too large, bad request,
    unimplemented, unknown service, unknown method, method not found]
  # An error of no class that has none of these words, nor those of about_network, is not the transport's own.
  of_transport: [rpc, call*, fail*, drop*, lost, discard*, filter*, inject*, partition*, disconnect*, isolat*, block*, reply, response,
    request*, message*, network, link, transport, unreachable, unavailable, closed, cancel*, deadline, eof, down, dead, stopped, "false",
    "null", nil, none, undefined, unknown, error]
