# yaml-language-server: $schema=../../docs/bugs.schema.json
- says: A server cannot restore an earlier version's snapshot that contains service mesh proxies, so it does not start after the upgrade.
  affects: [{from: 1.13.0, fixed: 1.13.1}]
  signature: ['failed to restore snapshot{}object missing primary index']
  source: https://github.com/hashicorp/consul/issues/14107
- says: A snapshot cannot be restored if a health check spells its node's name in a different case.
  affects: [{from: 1.1.0, fixed: 1.11.4}]
  signature: ['restore snapshot{}check node{}does not match node']
  source: https://github.com/hashicorp/consul/pull/12444
- says: A server rejects Raft RPCs from a peer whose certificate chain has an intermediate CA that is missing from its own CA file.
  affects: [{from: 1.8.15, fixed: 1.8.16}, {from: 1.9.9, fixed: 1.9.10}, {from: 1.10.2, fixed: 1.10.3}]
  signature: ['AuthorizeServerConn failed certificate validation{}unknown authority']
  source: https://github.com/hashicorp/consul/pull/10964
