# yaml-language-server: $schema=../../docs/messages.schema.json
- text: context deadline exceeded
  means: A Go program timed out waiting for an operation. The message does not say why; the server may be unreachable, overloaded or without a leader.
  impact: The operation's outcome is unknown, since a write that timed out may still commit.
  step: {says: "Look for a more specific error in the same line, then read the servers' logs for the same minute."}
- text: connection refused
  means: The connection was actively rejected. Usually nothing is listening on that port, because the process is down or is bound to another address.
  impact: &link-impact This node cannot reach that address. The cluster keeps working while a majority of the voters can reach each other.
  step: {says: Check that the process at that address is running and listening. Read the end of its log., run: [ss -ltnp]}
  cause: node-down
- text: i/o timeout
  means: A network operation got no response in time. The peer may be down or paused, or a firewall or a network partition may be dropping packets.
  impact: *link-impact
  step: {says: "Check that the peer's machine is up, and test its port from this node."}
  cause: unreachable
- text: no route to host
  also: [network is unreachable]
  means: No machine responds at that address, there is no route to it, or a firewall rejects the connection.
  impact: *link-impact
- text: no such host
  means: The host name does not resolve. On Kubernetes, a headless service lists only ready pods unless publishNotReadyAddresses is set.
  impact: *link-impact
- text: "x509: certificate has expired or is not yet valid"
  means: The certificate is outside its validity period, or this machine's clock is wrong.
  impact: &tls-impact New connections that use this certificate fail. Established connections keep working, so an outage may begin only at the next restart.
- text: "x509: certificate signed by unknown authority"
  means: The other side's certificate was not issued by a CA that this side trusts. This often follows a partial CA rotation.
  impact: *tls-impact
- text: "x509: certificate is valid for"
  also: [doesn't contain any IP SANs]
  means: The host name or IP address used for the connection is not among the certificate's subject alternative names.
  impact: *tls-impact
- text: no space left on device
  means: The file system has run out of blocks or inodes.
  impact: A node that cannot write its Raft log stops accepting entries, and usually exits. Nodes with equal disks tend to fill up together.
- text: too many open files
  means: The process has reached its file descriptor limit.
  impact: The node cannot accept connections or open new log segments, and may exit.
- text: address already in use
  means: Another process is listening on the port, often a previous instance of the same server.
  impact: The server cannot start. Its data is not affected.
